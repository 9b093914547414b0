//! Notices at a node: what others announce is kept and passed on, what the owner announces is durable before it leaves.

pub(crate) mod reposting;

use knackmesh_protocol::{
    advert::{self, GetAdvert},
    hub::postings::Renewal,
    key::PublicKey,
    limits::{LEASE_MAX_MS, OWN_NOTICES_MAX},
    message::Refusal,
    notice::{Announced, IllegalNotice, Notice, NoticeItem, Posting, TOPIC},
    peer::{Act, Contact, Failure, RequestId, Verdict},
    request::TypedRequest,
    signed::Signed,
    summary::Tombstone,
    text::shown,
    time::Timestamp,
};
use tracing::warn;

use crate::{
    api::{
        Code, Error, Exit, NoticeRow,
        carried::Bytes,
        jobs::{
            Posted,
            hosting::ListCursor,
            postings::{Listing, PostingOptions},
        },
        workspace::{Access, Concerned},
    },
    clock::{now, zone},
    jobs::postings::{Own, OwnNotice, SETTING, naming_hub, retention_terms},
    network,
    runtime::{Node, NodeError},
    store::StoreError,
};

/// The highest bit that is set in the tokens of requests about notices.
const NOTICES: u64 = 1 << 59;

#[knackmesh_macros::operations]
impl Node {
    /// Takes up what the owner had announced before the start.
    pub(crate) fn resume_notices(&mut self) -> Result<(), StoreError> {
        let at = now();
        for own in self.own.own_notices()?.notices {
            self.notices.announce(at, &NoticeItem::Notice(own.notice));
        }
        Ok(())
    }

    /// Announces roles and offers for as long as `lease_ms`, each in the place of what has its title.
    #[operation(WithoutIndex, role = Staff)]
    pub(crate) fn announce(&mut self, contents: Vec<Announced>, lease_ms: u64) -> Result<Posted, Error> {
        self.own.require_trusted_clock()?;
        let at = now();
        let mut own = self.open_notices(at)?;
        let (mut signed, hub) = (Vec::new(), self.own.posting_hub()?);
        for content in contents {
            let earlier = own.notices.iter().position(|own| has_title_of(own, &content));
            self.answer_for(&content, "postings")?;
            let posting = naming_hub(content.into(), hub.as_ref());
            signed.push(self.sign_notice(&mut own, earlier, posting, lease_ms, at)?);
        }
        self.publish_notices(&own, &signed, at)?;
        let notices = signed.iter().map(|notice| NoticeRow::new(notice, true)).collect();
        Ok(Posted { notices, announced: self.network.is_some() })
    }

    /// Posts jobs or courses with details.
    /// Output: The postings, and whether a node runs.
    #[operation(name = Post, Computer, WithoutIndex, role = Staff)]
    pub(crate) fn post_with_details(
        &mut self,
        contents: Vec<Announced>,
        mut options: PostingOptions,
    ) -> Result<(Vec<Listing>, bool), Error> {
        self.own.require_trusted_clock()?;
        let at = now();
        options.text = advert::plain(&options.text);
        let left_ms = options.closes.map_or(u64::MAX, |day| zone().end_of(day).since_ms(at));
        if left_ms == 0 {
            return Err(Error::new(
                Exit::Usage,
                "the closing date has passed",
                "choose today or a later day",
            )
            .with_code(Code::CLOSING_DATE_PASSED));
        }
        let lease_ms = options.lease_ms.unwrap_or(LEASE_MAX_MS).min(left_ms);
        let closes = options.closes.map_or(at.plus_ms(lease_ms), |day| zone().end_of(day));
        PostingOptions::check_keep_days(options.keep_days)?;
        let (mut own, organisation) = (self.open_notices(at)?, self.own.organisation_profile()?);
        let mut signed = Vec::new();
        for content in contents {
            let is_edited = |own: &OwnNotice| signed.is_empty() && Some(own.key()) == options.replaces;
            let place_in = |list: &[OwnNotice], spares_saved_jobs: bool| {
                let is_same = |own: &OwnNotice| {
                    has_title_of(own, &content)
                        && (options.town.is_none() || own.details().town() == options.town)
                        && !(spares_saved_jobs
                            && matches!(self.own.store.saved_jobs().job_of_posting(&own.key()), Ok(Some(_))))
                };
                list.iter().position(is_edited).or_else(|| list.iter().position(is_same))
            };
            let open = place_in(&own.notices, options.spares_saved_jobs);
            let paused = place_in(&own.paused, true).filter(|_| open.is_none());
            let earlier = open.or_else(|| paused.map(|place| own.resume(place)));
            // A tombstone covers every sequence up to the millisecond in which it was signed.
            let delay_ms = u64::from(paused.is_some());
            let (at, lease_ms) = (at.plus_ms(delay_ms), lease_ms.min(left_ms - delay_ms));
            self.answer_for(
                &content,
                if content.is_role() && open.is_none() { "job-posted" } else { "postings" },
            )?;
            let posted = earlier.and_then(|place| own.notices[place].details().posted).unwrap_or(at);
            let (keep_days, days) =
                retention_terms(earlier.map(|place| &own.notices[place]), options.keep_days, closes);
            let posting =
                self.own.with_details(content, &options, organisation.as_ref(), (posted, keep_days, days))?;
            if options.board == Some(true) {
                self.own.check_for_board(&posting.content, &posting.details)?;
            }
            signed.push(self.sign_notice(&mut own, earlier, posting, lease_ms, at)?);
            let place = earlier.unwrap_or(own.notices.len() - 1);
            own.notices[place].board = options.board.unwrap_or(own.notices[place].board);
            own.notices[place].keep_days = keep_days;
        }
        self.keep_advert(&own, &signed, &options.text)
            .and_then(|()| self.publish_notices(&own, &signed, at))
            .inspect_err(|_| self.own.store.undo())?;
        Ok((signed.iter().map(|notice| Listing::new(notice, true)).collect(), self.network.is_some()))
    }

    /// Moves a posting's closing date to the default of a new one, and returns its end. Its terms stay, as in an edit.
    #[operation(Computer, WithoutIndex, role = Staff)]
    pub(crate) fn extend_posting(&mut self, key: &str) -> Result<Timestamp, Error> {
        let (at, usual) = (now(), PostingOptions::usual_closing_date());
        let mut own = self.open_notices(at)?;
        let place = own.notices.iter().position(|own| own.key().to_string() == key).ok_or_else(|| {
            Error::new(Exit::Usage, "this posting has closed", "post it again")
                .with_code(Code::POSTING_NOT_FOUND)
        })?;
        let (key, mut posting) = (own.notices[place].key(), own.notices[place].notice.body().posting());
        self.answer_for(&posting.content, "renewed")?;
        let closes = posting.details.closes.map_or(usual, |day| day.max(usual));
        posting.details.close_on(closes, zone().offset_ending(closes));
        let text =
            posting.details.text.map(|digest| self.own.store.own_advert(digest, at)).transpose()?.flatten();
        let signed = [self.sign_notice(&mut own, Some(place), posting, LEASE_MAX_MS, at)?];
        self.keep_advert(&own, &signed, &text.unwrap_or_default())
            .and_then(|()| self.own.move_closing_date(&key, closes))
            .and_then(|()| self.publish_notices(&own, &signed, at))
            .inspect_err(|_| self.own.store.undo())?;
        Ok(zone().end_of(closes))
    }

    /// Stores the text and the closing date of the postings that were just signed, in their transaction.
    fn keep_advert(&self, own: &Own, signed: &[Signed<Notice>], text: &str) -> Result<(), Error> {
        for posting in own.notices.iter().filter(|own| signed.contains(&own.notice)) {
            self.own.set_posting_end(&posting.key(), posting.ends())?;
            if let Some(digest) = posting.details().text {
                self.own.store.set_own_advert(&posting.key(), digest, posting.ends(), text)?;
            }
        }
        Ok(())
    }

    /// The response to a request for the text of an own posting, or of one that the node has as a hub.
    pub(crate) fn answer_advert(&self, request: GetAdvert) -> Vec<u8> {
        let cached =
            self.hub_server.as_ref().and_then(|server| server.advert(&self.own.store, request.digest));
        if cached.is_some() {
            return GetAdvert::response(Ok(cached));
        }
        GetAdvert::response(self.own.store.own_advert(request.digest, now()).map_err(|error| {
            warn!(%error, "the text of a posting was not read");
            Refusal::Busy
        }))
    }

    /// Signs a new lease for each posting that is due or names another hub than the home's, and says when the next one is.
    pub(crate) fn renew_postings(&mut self) -> Result<Option<Timestamp>, Error> {
        self.adopt_keys()?;
        let at = now();
        let (mut own, mut signed) = (self.open_notices(at)?, Vec::new());
        let hub = self.own.posting_hub()?;
        for place in 0..own.notices.len() {
            let posting = &own.notices[place];
            let has_moved = posting.details().hub_node != hub;
            // Unless a restored home is behind what the network holds.
            let is_next =
                |renewal: &Renewal| !has_moved && self.notices.sequence(&posting.key()) <= renewal.sequence;
            if let Some(renewal) = posting.hosted_renewal(at).filter(is_next)
                && let Ok(notice) = renewal.sign(
                    posting.notice.body(),
                    &self.own.identity.root,
                    &self.own.notice_key(posting.number),
                )
            {
                signed.push(notice.clone());
                own.notices[place].notice = notice;
                continue;
            }
            let moved_ms = has_moved.then(|| posting.replacement_ms(at)).filter(|ms| *ms > 0);
            let Some(lease_ms) = posting.renewal_ms(at).or(moved_ms) else { continue };
            let renewed = naming_hub(posting.notice.body().posting(), hub.as_ref());
            signed.push(self.sign_notice(&mut own, Some(place), renewed, lease_ms, at)?);
        }
        if !signed.is_empty() {
            self.publish_notices(&own, &signed, at)?;
        }
        Ok(own.notices.iter().filter_map(OwnNotice::renews_at).min())
    }

    /// Renews the postings that are due.
    /// Output: When the next one is due.
    ///
    /// Renews the postings. While its hub bars a workspace they count as withdrawn, and afterwards they are signed again.
    #[operation(name = RenewPostings, tuple, Computer, WithoutIndex, Internal, role = Anyone)]
    pub(crate) async fn tend_postings(&mut self) -> Result<Option<Timestamp>, Error> {
        let next = self.renew_postings()?;
        if self.host.is_none() && self.is_hosted {
            return Ok(next);
        }
        // A tombstone covers every sequence up to the millisecond in which it was signed.
        let at = now().plus_ms(1);
        let (mut own, mut signed) = (self.open_notices(at)?, Vec::new());
        if own.notices.is_empty() && !own.is_suspended {
            return Ok(next);
        }
        self.ask_about_bar().await?;
        if own.is_suspended != self.is_barred() {
            own.is_suspended = self.is_barred();
            let returning = if own.is_suspended { 0 } else { own.notices.len() };
            for place in 0..returning {
                let posting = &own.notices[place];
                let (same, lease_ms) = (posting.notice.body().posting(), posting.replacement_ms(at));
                signed.push(self.sign_notice(&mut own, Some(place), same, lease_ms, at)?);
            }
            self.own.store.expedite();
            self.publish_notices(&own, &signed, at)?;
        }
        Ok(next)
    }

    fn open_notices(&self, at: Timestamp) -> Result<Own, StoreError> {
        let mut own = self.own.own_notices()?;
        let at = at.min(self.own.trusted_time()?.get());
        own.notices.retain(|own| own.is_open(at));
        own.paused.retain(|own| own.is_open(at));
        Ok(own)
    }

    fn publish_notices(&mut self, own: &Own, signed: &[Signed<Notice>], at: Timestamp) -> Result<(), Error> {
        if own.notices.len() > OWN_NOTICES_MAX {
            let message = format!("a home can post at most {OWN_NOTICES_MAX} jobs and courses");
            return Err(Error::new(Exit::Refused, message, "withdraw some of them, or use another home"));
        }
        self.keep_notices(own)?;
        for notice in signed {
            self.notices.announce(at, &NoticeItem::Notice(notice.clone()));
        }
        Ok(())
    }

    /// Signs a notice under the key of the one at `earlier`, which it replaces, or under a new key.
    fn sign_notice(
        &self,
        own: &mut Own,
        earlier: Option<usize>,
        posting: Posting,
        lease_ms: u64,
        at: Timestamp,
    ) -> Result<Signed<Notice>, Error> {
        crate::profiles::require_main(&self.own.home, "post jobs and courses")?;
        let title = shown(posting.content.title());
        // Applications for a posting that a restore has lost must not reach another under the same key.
        let lost_tails = self.own.store.lost_tail()?.count;
        own.next += lost_tails.saturating_sub(own.lost_tails) * OWN_NOTICES_MAX as u32;
        own.lost_tails = lost_tails;
        let number = earlier.map_or(own.next, |place| own.notices[place].number);
        own.next = own.next.max(number.saturating_add(1));
        let view = self.own.notice_key(number);
        let ceiling = earlier.map_or(0, |place| own.notices[place].ceiling());
        let sequence = at.unix_ms().max(ceiling.max(self.notices.sequence(&view.public())).saturating_add(1));
        let signed = Notice::sign(posting, &self.own.identity.root, &view, sequence, lease_ms, at);
        let notice = signed.map_err(|e| {
            let hint = match e {
                IllegalNotice::Details(_) => "correct it, and post again",
                IllegalNotice::TooLong => "remove some requirements",
                _ => "give an application or registration URL, and a duration of at most seven days",
            };
            Error::new(Exit::Usage, format!("{title}: {e}"), hint)
        })?;
        let board = earlier.is_some_and(|place| own.notices[place].board);
        let keep_days = earlier.and_then(|place| own.notices[place].keep_days);
        let kept = OwnNotice { number, notice: notice.clone(), board, keep_days, receipt: None };
        match earlier {
            Some(place) => own.notices[place] = kept,
            None => own.notices.push(kept),
        }
        Ok(notice)
    }

    /// `names` are titles or the beginnings of ids. `of_roles` limits titles to those of jobs, or of courses.
    ///
    /// Ends notices of the owner's, by their titles or the beginnings of their ids.
    #[operation(name = Unannounce, WithoutIndex, role = Staff)]
    pub(crate) fn withdraw_notices(
        &mut self,
        names: &[String],
        of_roles: Option<bool>,
    ) -> Result<Vec<NoticeRow>, Error> {
        let is_named = |own: &OwnNotice| {
            let (id, content) = (own.notice.id().to_string(), own.notice.body().content());
            let is_of_kind = of_roles.is_none_or(|roles| roles == content.is_role());
            names.iter().any(|name| {
                (is_of_kind && content.title().eq_ignore_ascii_case(name))
                    || (name.len() >= 4 && id.starts_with(name))
            })
        };
        let ended = self.end_notices(is_named)?;
        if ended.is_empty() {
            let hint = "list your postings: `knack job list --own`, `knack course list --own`";
            return Err(Error::new(Exit::Usage, "you have no posting of that name", hint));
        }
        Ok(ended.iter().map(|own| NoticeRow::new(&own.notice, true)).collect())
    }

    /// Withdraws a posting, unless it has ended.
    #[operation(tuple, Computer, WithoutIndex, role = Staff)]
    pub(crate) fn withdraw_posting(&mut self, key: PublicKey) -> Result<(), Error> {
        self.end_notices(|own| own.key() == key).map(drop)
    }

    /// Jobs are a recruiter's, and courses an issuer's. The activity log names each.
    fn answer_for(&mut self, content: &Announced, action: &str) -> Result<(), Error> {
        self.own.require(if content.is_role() { Access::Recruiter } else { Access::Issuer })?;
        self.own.log_as(action);
        self.own.concerns(Concerned::Named(knackmesh_protocol::text::shown(content.title())));
        Ok(())
    }

    fn end_notices(&mut self, is_meant: impl Fn(&OwnNotice) -> bool) -> Result<Vec<OwnNotice>, Error> {
        let (at, mut own) = (now(), self.own.own_notices()?);
        let ended: Vec<OwnNotice> = own.notices.extract_if(.., |own| is_meant(own)).collect();
        ended.iter().try_for_each(|own| self.answer_for(own.notice.body().content(), "withdrew"))?;
        own.withdrawn.extend(ended.iter().filter_map(OwnNotice::withdrawal));
        own.paused.extend(ended.iter().filter(|own| own.notice.body().content().is_role()).cloned());
        own.paused.drain(..own.paused.len().saturating_sub(OWN_NOTICES_MAX));
        if !ended.is_empty() {
            self.own.store.expedite();
            ended.iter().try_for_each(|own| self.own.set_posting_end(&own.key(), own.ends().min(at)))?;
            self.keep_notices(&own)?;
        }
        for own in &ended {
            let view = self.own.notice_key(own.number);
            // A hub may have announced later leases.
            let until =
                if own.details().hub_node.is_some() { own.ends() } else { own.notice.body().expires() };
            let ceiling = own.ceiling().max(self.notices.sequence(&view.public()));
            let tombstone = Tombstone::up_to(view.public(), ceiling, until, at);
            self.notices.announce(at, &NoticeItem::Tombstone(Signed::sign(tombstone, &view)));
        }
        Ok(ended)
    }

    /// Keeps encoded `NoticeItem`s, and then the cursor.
    ///
    /// Keeps what a hub has listed. The cursor moves only once that is on the disk.
    #[operation(WithoutIndex, role = Anyone)]
    pub(crate) async fn take_listed(&mut self, items: Vec<Bytes>, cursor: ListCursor) -> Result<(), Error> {
        self.take_postings(&items).await?;
        self.own.set_list_cursor(cursor)
    }

    /// Takes postings that a hub has sent apart from its list.
    #[operation(role = Anyone)]
    pub(crate) async fn take_postings(&mut self, items: &[Bytes]) -> Result<(), Error> {
        for item in items.iter().filter_map(|Bytes(item)| NoticeItem::decode(item).ok()) {
            self.notices.learn(now(), &item);
        }
        if !items.is_empty() {
            self.settle_notices().await?;
            self.shelf.items.flush()?;
        }
        Ok(())
    }

    /// Asks for a page of all postings.
    #[operation(name = ListPostings, WithoutIndex)]
    pub(crate) fn listings(&self, skip: usize, most: usize) -> Result<Vec<Listing>, Error> {
        let own = self.own.own_posting_ids()?;
        let listings = self.notices.alive(now(), skip, most).filter_map(|item| match item {
            NoticeItem::Notice(notice) => Some(Listing::new(&notice, own.contains(&notice.id()))),
            NoticeItem::Tombstone(_) => None,
        });
        Ok(listings.collect())
    }

    /// What the owner did is on the disk before anything follows from it.
    fn keep_notices(&mut self, own: &Own) -> Result<(), Error> {
        let store = &self.own.store;
        let with_text = own.notices.iter().filter(|own| own.details().text.is_some()).map(OwnNotice::key);
        let kept = store.retain_own_adverts(&with_text.collect()).and_then(|()| store.put(SETTING, own));
        let kept = kept.and_then(|()| self.own.store.flush());
        if kept.is_err() {
            self.own.store.undo();
        }
        Ok(kept?)
    }

    /// Deals with what the network tells about notices; gives back all else.
    pub(crate) async fn of_notices(
        &mut self,
        event: network::Event,
    ) -> Result<Option<network::Event>, NodeError> {
        match event {
            network::Event::Gossip { message, from, topic, bytes } if topic == TOPIC => {
                self.notice_gossiped(message, &from, &bytes).await?;
            }
            network::Event::Response { token, group, result } if token / NOTICES == 1 => {
                let result = result.map(|bytes| (group, bytes)).map_err(|_| Failure::Unreachable);
                self.notices.answered(now(), RequestId(token % NOTICES), result);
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
    pub(crate) async fn settle_notices(&mut self) -> Result<(), NodeError> {
        for act in self.notices.take_acts() {
            match act {
                Act::Keep(item) => {
                    self.uncounted.insert(item.view());
                    self.note_posting_for_hub(item.view());
                    self.kept_notice(self.shelf.items.keep_notice(&item));
                }
                Act::Forget(view) => {
                    self.uncounted.remove(&view);
                    self.note_posting_for_hub(view);
                    self.kept_notice(self.shelf.items.forget_notice(&view));
                }
                Act::Gossip(bytes) => {
                    self.send(network::Command::Gossip { topic: TOPIC.to_owned(), bytes }).await?;
                }
                Act::Send { request, to, bytes } => {
                    let (token, addresses) = (NOTICES | request.0, Vec::new());
                    self.send(network::Command::Request { token, peer: to, addresses, bytes }).await?;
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

    /// Asks for the `job_digest` of each job that others posted.
    #[operation(WithoutIndex, role = Anyone)]
    fn list_job_digests(&mut self) -> Result<Vec<u64>, Error> {
        self.posting_index.of(&self.notices).job_digests(&self.own)
    }
}

fn has_title_of(own: &OwnNotice, content: &Announced) -> bool {
    let known = own.notice.body().content();
    known.title() == content.title() && known.is_role() == content.is_role()
}
