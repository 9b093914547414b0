//! A node's first step with new keys: its postings move to them, in the transaction that retires the old ones.

use knackmesh_protocol::{
    limits::NOTICE_URL_BYTES_MAX,
    notice::{Notice, NoticeItem},
    posting::Details,
    signed::Signed,
    summary::Tombstone,
    text::shown,
    time::Timestamp,
};

use crate::{
    api::{
        Error, Exit,
        jobs::hosting::{HostingState, WithdrawnPosting},
    },
    clock::now,
    node::Node,
    service::jobs::postings::Own,
    system::IS_BROWSER_BUILD,
};

#[knackmesh_macros::operations]
impl Node {
    /// Brings the store up to date with keys that were replaced while the home was closed.
    ///
    /// Does nothing unless the keys were replaced since it last ran.
    #[operation(Computer, WithoutIndex)]
    pub(crate) fn adopt_keys(&mut self) -> Result<(), Error> {
        let generation = self.own.former.len();
        if IS_BROWSER_BUILD || generation == 0 || self.own.replacement()?.generation == generation {
            return Ok(());
        }
        self.own.retire_keys()?;
        let at = now();
        let (mut own, mut signed, mut tombstones) = (self.open_notices(at)?, Vec::new(), Vec::new());
        // A new key must not bring back what the operator has taken down.
        own.notices.retain(|old| old.receipt.as_ref().is_none_or(|one| one.state != HostingState::Removed));
        for (place, old) in own.notices.clone().into_iter().enumerate() {
            let Some(root) = self.own.former_root(old.notice.body().by()) else { continue };
            let (posting, last, ends) = (old.key(), old.ceiling(), old.ends());
            tombstones
                .push(Signed::sign(Tombstone::up_to(posting, last, ends, at), &root.of_notice(old.number)));
            if let Some(hub) = old.details().hub_node {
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
        let mut content = old.notice.body().content().clone();
        let (page, mut details) = Details::split(old.notice.body().content().page().unwrap_or_default());
        if details.node.is_some() {
            details.node = Some(self.own.identity.node_id.clone());
            // The earlier contact may be the person who has the old key.
            if let Some(profile) = self.own.read_organisation(false)?.filter(|_| details.contact.is_some()) {
                let mut current = details.clone();
                current.contact = Some(self.own.signed_contact(&profile.contact)?);
                if current.join(page).len() <= NOTICE_URL_BYTES_MAX {
                    details = current;
                }
            }
            content = content
                .with_page(details.join(page))
                .map_err(|e| Error::new(Exit::Failed, e.to_string(), "withdraw that posting"))?;
        }
        let text = details.text.map(|digest| store.own_advert(digest, at)).transpose()?.flatten();
        let signed = self.sign_notice(own, Some(place), content, old.replacement_ms(at), at)?;
        if let Some(job) = store.saved_jobs().job_of_posting(&old.key())? {
            self.own.relink_posting(job, old.key(), signed.body().view())?;
        }
        store.move_applicants(&old.key(), &signed.body().view())?;
        self.keep_advert(own, std::slice::from_ref(&signed), &text.unwrap_or_default())?;
        Ok(signed)
    }
}
