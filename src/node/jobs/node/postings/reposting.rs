//! A node's first step with new keys: its postings move to them, in the transaction that retires the old ones.

use knackmesh_protocol::{
    notice::{Notice, NoticeItem},
    signed::Signed,
    summary::Tombstone,
    text::shown,
    time::Timestamp,
};

use crate::{
    api::{
        Error,
        jobs::hosting::{HostingState, WithdrawnPosting},
    },
    clock::now,
    jobs::postings::Own,
    runtime::Node,
    system::IS_BROWSER_BUILD,
};

#[knackmesh_macros::operations]
impl Node {
    /// Brings the store up to date with keys that were replaced while the home was closed.
    ///
    /// Does nothing unless the keys were replaced since it last ran.
    #[operation(Computer, WithoutIndex, role = Owner)]
    pub(crate) fn adopt_keys(&mut self) -> Result<(), Error> {
        let generation = self.own.former.len();
        if IS_BROWSER_BUILD || generation == 0 || self.own.replacement()?.generation == generation {
            return Ok(());
        }
        self.own.retire_keys()?;
        let at = now();
        let (mut own, mut signed, mut tombstones) = (self.open_notices(at)?, Vec::new(), Vec::new());
        own.paused.clear();
        // A new key must not bring back what the operator has taken down.
        own.notices.retain(|old| old.receipt.as_ref().is_none_or(|one| one.state != HostingState::Removed));
        for (place, old) in own.notices.clone().into_iter().enumerate() {
            let Some(root) = self.own.former_root(old.notice.body().by()) else { continue };
            let (posting, last, ends) = (old.key(), old.ceiling(), old.ends());
            tombstones
                .push(Signed::sign(Tombstone::up_to(posting, last, ends, at), &root.of_notice(old.number)));
            if let Some(hub) = old.details().hub_node.clone() {
                let title = shown(old.notice.body().content().title());
                own.withdrawn.push(WithdrawnPosting { hub, posting, title, ends, last, is_confirmed: false });
            }
            signed.push(self.repost(&mut own, place, at)?);
        }
        self.publish_notices(&own, &signed, at)?;
        for tombstone in tombstones {
            self.notices.announce(at, &NoticeItem::Tombstone(tombstone));
        }
        Ok(())
    }

    /// The new posting has the old one's terms, advert, applicants and saved job.
    fn repost(&self, own: &mut Own, place: usize, at: Timestamp) -> Result<Signed<Notice>, Error> {
        let (old, store) = (own.notices[place].clone(), &self.own.store);
        let mut posting = old.notice.body().posting();
        let details = &mut posting.details;
        if details.node.is_some() {
            details.node = Some(self.own.identity.node_id.clone());
            // The earlier contact may be the person who has the old key.
            let profile = self.own.read_organisation(false)?.filter(|profile| !profile.contact.is_empty());
            if let Some(profile) = profile.filter(|_| details.contact.is_some()) {
                (details.contact, details.host) = (Some(profile.contact), self.own.host()?);
            }
        }
        let text = details.text.map(|digest| store.own_advert(digest, at)).transpose()?.flatten();
        let signed = self.sign_notice(own, Some(place), posting, old.replacement_ms(at), at)?;
        if let Some(job) = store.saved_jobs().job_of_posting(&old.key())? {
            self.own.relink_posting(job, old.key(), signed.body().view())?;
        }
        store.move_applicants(&old.key(), &signed.body().view())?;
        self.keep_advert(own, std::slice::from_ref(&signed), &text.unwrap_or_default())?;
        Ok(signed)
    }
}
