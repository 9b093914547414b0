//! Keeps the store's index of sent conversations current, and reads pages from it.

use serde::{Deserialize, Serialize};

use crate::{
    api::{
        Error,
        hiring::{CandidateState, Stage, applicants::Milestone},
        inquiry::{
            details::Standing,
            inbox::{Conversation, ConversationPage, ConversationQuery, DeliveryState},
        },
        search::number::person,
    },
    clock::now,
    open_home::OpenHome,
    store::listing::{Listing, ListingFilter, ListingRow},
};

/// How soon a message that has timed out is counted as undelivered. Its row says so at once.
const DELIVERY_RECHECK_MS: u64 = 3_600_000;

/// What a job's pipeline needs of a conversation.
#[derive(Serialize, Deserialize)]
pub(crate) struct Head {
    pub standing: Standing,
    pub state: CandidateState,
}

/// In the order of `Folder::ALL`.
fn folders(one: &Conversation) -> u8 {
    let is_in = [
        true,
        one.is_your_turn || one.inquiry.news,
        !one.is_your_turn
            && one.milestone != Some(Milestone::Hired)
            && one.stage.is_some_and(|state| state.stage() != Stage::Closed),
        matches!(one.delivery, Some(DeliveryState::Queued | DeliveryState::Failed)),
    ];
    is_in.into_iter().rev().fold(0, |bits, is_in| bits << 1 | u8::from(is_in))
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// Reads only the conversations that have changed since the last call.
    pub(crate) fn conversation_index(&self) -> Result<Listing<'_>, Error> {
        let (listing, at) = (self.store.listing()?, now());
        let stale = listing.stale(at)?;
        if stale.is_empty() {
            return Ok(listing);
        }
        let mut reader = self.conversation_reader()?;
        for number in stale {
            let thread = self.thread(number)?;
            let (one, standing) = reader.read(number, &thread)?;
            let is_underway = matches!(one.delivery, Some(DeliveryState::Queued | DeliveryState::AtHub));
            let changes = [
                Some(one.inquiry.reply_by),
                self.store.inquiries.retention_end(number, &thread)?,
                one.interview.as_ref().map(|interview| interview.start),
                is_underway.then(|| at.plus_ms(DELIVERY_RECHECK_MS)),
            ];
            let (role, view) = (&one.inquiry.role, &one.inquiry.with);
            let texts =
                [&one.name, &one.note].into_iter().flatten().chain(one.last.iter().map(|last| &last.text));
            let words = texts.chain([role]).fold(person(view), |all, text| all + "\n" + text);
            let until = changes.into_iter().flatten().filter(|change| at < *change).min();
            let row = ListingRow {
                number,
                until,
                at: one.at,
                folders: folders(&one),
                job: one.saved_job,
                role,
                view,
                words: &words,
            };
            listing.put(&row, &Head { standing, state: one.stage.unwrap_or(CandidateState::Ended) })?;
        }
        Ok(listing)
    }

    #[operation(name = PageConversations, tuple, Computer, role = Reviewer)]
    pub(crate) fn conversation_page(&self, query: &ConversationQuery) -> Result<ConversationPage, Error> {
        let (listing, jobs) = (self.conversation_index()?, query.jobs.as_deref());
        let filter = ListingFilter { jobs, role: &query.role, words: &query.words };
        let (counts, numbers) = listing.page(&filter, query.folder as usize, (query.skip, query.most))?;
        let mut reader = self.conversation_reader()?;
        let read = |number| Ok(reader.read(number, &self.thread(number)?)?.0);
        let conversations = numbers.into_iter().map(read).collect::<Result<_, Error>>()?;
        Ok(ConversationPage { conversations, counts, roles: listing.roles(jobs)? })
    }
}
