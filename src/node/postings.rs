//! Notices at a node: what others announce is kept and passed on, what the owner announces is durable before it leaves.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    id::Id,
    limits::OWN_NOTICES_MAX,
    notice::{Announced, Notice, NoticeItem, TOPIC},
    peer::{Act, Contact, Failure, RequestId, Verdict},
    signed::Signed,
    summary::Tombstone,
    text::shown,
    time::Timestamp,
};
use tracing::warn;

use super::{Node, NodeError};
use crate::{
    api::{Error, Exit, NoticeRow, Reply},
    clock::now,
    network,
    service::{
        Answer,
        jobs::postings::{Own, OwnNotice, SETTING},
    },
    store::StoreError,
};

impl Node {
    /// Takes up what the owner had announced before the start.
    pub(super) fn resume_notices(&mut self) -> Result<(), StoreError> {
        let at = now();
        for own in self.own.own_notices()?.notices {
            self.notices.announce(at, &NoticeItem::Notice(own.notice));
        }
        Ok(())
    }

    /// Announces roles and offers for as long as `lease_ms`, each in the place of what has its title.
    pub(super) fn announce(&mut self, contents: Vec<Announced>, lease_ms: u64) -> Answer {
        let at = now();
        let mut own = self.own.own_notices()?;
        own.notices.retain(|own| at < own.notice.body().expires());
        let mut signed = Vec::new();
        for content in contents {
            let notice = self.sign_notice(&mut own, content, lease_ms, at)?;
            signed.push(notice);
        }
        if own.notices.len() > OWN_NOTICES_MAX {
            let message = format!("a home can post at most {OWN_NOTICES_MAX} jobs and courses");
            return Err(Error::new(Exit::Refused, message, "withdraw some of them, or use another home"));
        }
        self.keep_notices(&own)?;
        for notice in &signed {
            self.notices.announce(at, &NoticeItem::Notice(notice.clone()));
        }
        let notices = signed.iter().map(|notice| NoticeRow::new(notice, true)).collect();
        Ok(Reply::Announced { notices, announced: self.network.is_some() })
    }

    fn sign_notice(
        &self,
        own: &mut Own,
        content: Announced,
        lease_ms: u64,
        at: Timestamp,
    ) -> Result<Signed<Notice>, Error> {
        let title = shown(content.title());
        let is_same = |own: &OwnNotice| {
            let known = own.notice.body().content();
            known.title() == content.title() && known.is_role() == content.is_role()
        };
        let number = match own.notices.iter().position(is_same) {
            Some(place) => own.notices.remove(place).number,
            None => own.next,
        };
        own.next = own.next.max(number.saturating_add(1));
        let view = self.own.notice_key(number);
        let sequence = at.unix_ms().max(self.notices.sequence(&view.public()).saturating_add(1));
        let signed = Notice::sign(content, &self.own.identity.root, &view, sequence, lease_ms, at);
        let notice = signed.map_err(|e| {
            let hint = "give an application or registration URL, and a duration of at most seven days";
            Error::new(Exit::Usage, format!("{title}: {e}"), hint)
        })?;
        own.notices.push(OwnNotice { number, notice: notice.clone() });
        Ok(notice)
    }

    /// Ends notices of the owner's, by their titles or the beginnings of their ids.
    pub(super) fn withdraw_notices(&mut self, names: &[String], of_roles: Option<bool>) -> Answer {
        let at = now();
        let mut own = self.own.own_notices()?;
        let is_named = |notice: &Signed<Notice>| {
            let (id, title) = (notice.id().to_string(), notice.body().content().title());
            let is_of_kind = of_roles.is_none_or(|roles| roles == notice.body().content().is_role());
            names.iter().any(|name| {
                (is_of_kind && title.eq_ignore_ascii_case(name)) || (name.len() >= 4 && id.starts_with(name))
            })
        };
        let (ended, left): (Vec<OwnNotice>, _) =
            own.notices.into_iter().partition(|own| is_named(&own.notice));
        own.notices = left;
        if ended.is_empty() {
            let hint = "list your postings: `knack job list --own`, `knack course list --own`";
            return Err(Error::new(Exit::Usage, "you have no posting of that name", hint));
        }
        self.keep_notices(&own)?;
        for OwnNotice { number, notice } in &ended {
            let view = self.own.notice_key(*number);
            let body = notice.body();
            let tombstone = Tombstone::up_to(view.public(), body.sequence(), body.expires(), at);
            self.notices.announce(at, &NoticeItem::Tombstone(Signed::sign(tombstone, &view)));
        }
        Ok(Reply::Notices(ended.iter().map(|own| NoticeRow::new(&own.notice, true)).collect()))
    }

    /// What is announced, some at a time.
    pub(super) fn list_notices(&self, skip: usize, most: usize) -> Answer {
        let own: BTreeSet<Id> = self.own.own_notices()?.notices.iter().map(|own| own.notice.id()).collect();
        let rows = self.notices.alive(now(), skip, most).filter_map(|item| match item {
            NoticeItem::Notice(notice) => Some(NoticeRow::new(&notice, own.contains(&notice.id()))),
            NoticeItem::Tombstone(_) => None,
        });
        Ok(Reply::Notices(rows.collect()))
    }

    /// What the owner did is on the disk before anything follows from it.
    fn keep_notices(&mut self, own: &Own) -> Result<(), Error> {
        let kept = self.own.store.set(SETTING, own).and_then(|()| self.own.store.flush());
        if kept.is_err() {
            self.own.store.undo();
        }
        Ok(kept?)
    }

    /// Deals with what the network tells about notices; gives back all else.
    pub(super) async fn of_notices(
        &mut self,
        event: network::Event,
    ) -> Result<Option<network::Event>, NodeError> {
        match event {
            network::Event::Gossip { message, from, topic, bytes } if topic == TOPIC => {
                self.notice_gossiped(message, &from, &bytes).await?;
            }
            network::Event::NoticesAsked { from, reply, bytes } => {
                let bytes = self.notices.respond(now(), &from, &bytes);
                self.send(network::Command::Respond { to: reply, bytes }).await?;
            }
            network::Event::NoticesAnswered { token, result } => {
                let result = result.map_err(|_| Failure::Unreachable);
                self.notices.answered(now(), RequestId(token), result);
            }
            other => {
                match &other {
                    network::Event::Connected { peer } => self.notices.connected(now(), peer.clone()),
                    network::Event::Disconnected { peer } => self.notices.disconnected(peer),
                    _ => {}
                }
                return Ok(Some(other));
            }
        }
        Ok(None)
    }

    async fn notice_gossiped(
        &mut self,
        message: network::GossipId,
        from: &Contact,
        bytes: &[u8],
    ) -> Result<(), NodeError> {
        let verdict = match self.notices.gossiped(now(), from, bytes) {
            Verdict::Accept => network::Verdict::Accept,
            Verdict::Ignore => network::Verdict::Ignore,
            Verdict::Reject => network::Verdict::Reject,
        };
        self.send(network::Command::GossipVerdict { message, verdict }).await
    }

    /// Carries out what follows for notices.
    pub(super) async fn settle_notices(&mut self) -> Result<(), NodeError> {
        for act in self.notices.take_acts() {
            match act {
                Act::Keep(item) => self.kept_notice(self.shelf.items.keep_notice(&item)),
                Act::Forget(view) => self.kept_notice(self.shelf.items.forget_notice(&view)),
                Act::Gossip(bytes) => {
                    self.send(network::Command::Gossip { topic: TOPIC.to_owned(), bytes }).await?;
                }
                Act::Send { request, to, bytes } => {
                    self.send(network::Command::AskNotices { token: request.0, peer: to, bytes }).await?;
                }
            }
        }
        Ok(())
    }

    /// What others announce can be fetched again.
    fn kept_notice(&self, kept: Result<(), StoreError>) {
        if let Err(error) = kept {
            warn!(%error, "a posting was not saved, and will be lost on restart");
        }
    }
}
