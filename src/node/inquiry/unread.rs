//! The replies, erasures and enrolments that wait for an organisation, as e-mails tell of them.

use knackmesh_protocol::{
    id::{Id, NodeId},
    key::PublicKey,
    limits::UNREACHED_NOTICE_MS,
    time::Timestamp,
    wire,
};

use crate::{
    api::{Error, workspace::Waiting},
    clock::now,
    open_home::OpenHome,
    store::{StoreError, records},
};

#[knackmesh_macros::operations]
impl OpenHome {
    /// The replies and enrolments that wait.
    ///
    /// A further reply or enrolment is another item, also while an earlier one waits.
    #[operation(name = ListUnread, Computer, Internal)]
    pub(crate) fn unread_news(&self) -> Result<Vec<Waiting>, StoreError> {
        let digest = |reply: (u64, Timestamp)| {
            Id::of(&wire::encode(&reply))
                .0
                .iter()
                .take(8)
                .fold(0_u64, |all, byte| all << 8 | u64::from(*byte))
        };
        let mut all =
            Vec::from_iter(self.unread_replies()?.into_iter().map(digest).map(Waiting::Conversation));
        all.extend(self.recent_recalls()?.into_iter().map(digest).map(Waiting::Recall));
        if self.store.get(records::OPEN_ENROLMENTS)? > Some(0) {
            all.push(Waiting::Enrolment(self.store.get(records::ENROLMENTS_RECEIVED)?.unwrap_or(0)));
        }
        Ok(all)
    }

    /// Each conversation with news, and when its candidate was last heard from.
    fn unread_replies(&self) -> Result<Vec<(u64, Timestamp)>, StoreError> {
        let inquiries = &self.store.inquiries;
        let heard = |number| Ok((number, inquiries.journal(number)?.heard.unwrap_or_default()));
        inquiries.unread_sent()?.into_iter().map(heard).collect()
    }

    /// The conversations that were lately erased for their candidates, and when. Nothing in them is left to read.
    fn recent_recalls(&self) -> Result<Vec<(u64, Timestamp)>, StoreError> {
        let mut all = self.store.get(records::RECENT_RECALLS)?.unwrap_or_default();
        all.retain(|(_, at)| now().since_ms(*at) < UNREACHED_NOTICE_MS);
        Ok(all)
    }

    pub(super) fn note_recalls(&self, conversations: &[u64]) -> Result<(), StoreError> {
        if conversations.is_empty() {
            return Ok(());
        }
        let mut all = self.recent_recalls()?;
        all.extend(conversations.iter().map(|number| (*number, now())));
        self.store.put(records::RECENT_RECALLS, &all)
    }

    /// When the last unread reply came that none of these hubs has e-mailed about.
    ///
    /// A hub e-mails by itself about an application, and about the replies of its own members.
    #[operation(name = GetUnannouncedReply, Computer, Internal)]
    pub(crate) fn unannounced_reply(&self, hubs: &[NodeId]) -> Result<Option<Timestamp>, StoreError> {
        let (inquiries, mut last) = (&self.store.inquiries, None);
        let announced = self.store.get(records::REPLIES_ANNOUNCED)?.unwrap_or_default();
        let news = [self.unread_replies()?, self.recent_recalls()?].concat();
        for (number, heard) in news.into_iter().filter(|(_, heard)| announced < *heard) {
            let Some(thread) = inquiries.get(number)? else { continue };
            let is_watched = inquiries.searcher_route(thread.inquiry.id())?.is_some_and(|route| {
                route.newest.is_hub && route.all_hubs().iter().any(|hub| hubs.contains(&hub.node))
            });
            let is_application = thread.letters.len() == 1 && self.store.is_answer_to_application(number)?;
            if !is_watched && !is_application && (!thread.letters.is_empty() || thread.recalled.is_some()) {
                last = last.max(Some(heard));
            }
        }
        Ok(last)
    }

    #[operation(Computer, Internal)]
    pub(crate) fn note_announced(&self, until: Timestamp) -> Result<(), StoreError> {
        self.store.put(records::REPLIES_ANNOUNCED, &until)
    }

    /// Asks a hub whether a member needs no e-mail from a workspace; `None` without a mailbox.
    #[operation(Computer, Internal)]
    fn is_notified(&mut self, view: PublicKey) -> Result<Option<bool>, Error> {
        Ok(self.hub_rules().is_notified(&self.store.mailboxes(), &view)?)
    }
}
