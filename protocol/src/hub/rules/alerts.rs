//! Job alerts: who has one, when each is due, and what it has reported. The hub's node does the matching.
//!
//! An alert exists only while its account has a confirmed address.

use super::{
    Errand, Failure, Hub, MailEvent, Outcome, Result, Work, deposits, listing, mail,
    mailboxes::Account,
    require,
    restoration::Replay,
    tables::{ALL, Table},
};
use crate::{
    hub::{
        alerts::{Alert, Digest, JobRequest, Subscription},
        postings::PostingPage,
        request::{Denial, Response},
        storage::Storage,
    },
    id::Id,
    key::PublicKey,
    limits::{
        ALERT_EVERY_MS, ALERT_FIRST_MS, ALERT_REPORTED_MAX, HUB_POSTINGS_PAGE_MAX, JOB_SEARCH_BYTES_MAX,
        SUGGESTED_OCCUPATIONS_MAX, TREND_ROWS_MAX,
    },
    time::Timestamp,
    wire,
};

const MAIL_SLOT: &str = "jobs";
/// In the log of endings: an alert was ended or changed.
const ENDED: &str = "ended alert";

fn key(view: &PublicKey) -> Vec<u8> {
    Table::Alert.key(&[b"v", view.as_bytes()])
}

fn token_key(token: &str) -> Vec<u8> {
    Table::Alert.key(&[b"t", &Id::of(token.as_bytes()).0])
}

fn save(storage: &mut dyn Storage, subscription: &Subscription) -> Result<()> {
    storage.write(&key(&subscription.view), subscription, Some(subscription.due))
}

/// Deletes an alert with its unsent e-mail, and says whether there was one.
pub(super) fn delete(storage: &mut dyn Storage, view: &PublicKey) -> Result<bool> {
    let Some(subscription) = storage.read::<Subscription>(&key(view))? else { return Ok(false) };
    storage.remove(&token_key(&subscription.token))?;
    mail::cancel(storage, view, MAIL_SLOT)?;
    storage.remove(&key(view))
}

#[doc(hidden)]
impl Hub {
    pub fn job_alert(&self, storage: &dyn Storage, view: &PublicKey) -> Result<Option<Subscription>> {
        storage.read(&key(view))
    }

    /// Whose alerts are due, each with the language of its e-mail.
    pub fn due_alerts(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        limit: usize,
    ) -> Result<Vec<(PublicKey, String)>> {
        let mut due = Vec::new();
        for (_, Subscription { view, .. }) in storage.due_rows::<Subscription>(Work::Alerts, now, limit)? {
            let recipient = Account::load(storage, &view)?.and_then(|account| account.recipient);
            due.push((view, recipient.map(|to| to.language).unwrap_or_default()));
        }
        Ok(due)
    }

    /// Makes an alert due again in a week. `current` has the hashes of all that there is to report. The digest is
    /// queued if any of them is new.
    pub fn settle_alert(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        view: &PublicKey,
        mut current: Vec<u64>,
        mut digest: Digest,
    ) -> Result<()> {
        let Some(mut subscription) = self.job_alert(storage, view)? else { return Ok(()) };
        if self.settings.mail && current.iter().any(|hash| !subscription.reported.contains(hash)) {
            let end = deposits::load(storage, view)?.map(|deposit| deposit.expires);
            digest.profile_ends = end.filter(|end| now < *end && end.since_ms(now) <= 2 * ALERT_EVERY_MS);
            digest.token.clone_from(&subscription.token);
            digest.words.clone_from(&subscription.alert.words);
            mail::queue(storage, now, view, MAIL_SLOT, MailEvent::Jobs(Box::new(digest)))?;
            subscription.reported.retain(|hash| !current.contains(hash));
            current.append(&mut subscription.reported);
            current.truncate(ALERT_REPORTED_MAX);
            subscription.reported = current;
        }
        subscription.due = now.plus_ms(ALERT_EVERY_MS);
        save(storage, &subscription)
    }

    /// Whose alert the token of an e-mail ends.
    pub fn alert_of_token(&self, storage: &dyn Storage, token: &str) -> Result<Option<PublicKey>> {
        storage.read(&token_key(token))
    }

    pub fn end_alert(&self, storage: &mut dyn Storage, view: &PublicKey) -> Result<()> {
        if delete(storage, view)? { self.note(storage, ENDED, &[view.as_bytes()], 0) } else { Ok(()) }
    }

    /// What the hub lists of these postings.
    pub fn page_of_postings(&self, storage: &dyn Storage, postings: &[PublicKey]) -> Result<Response> {
        let items = postings.iter().filter_map(|posting| listing::item_of(storage, posting).transpose());
        Ok(Response::Postings(PostingPage { items: items.collect::<Result<_>>()?, next: 0, more: false }))
    }
}

impl Hub {
    pub(super) fn answer_jobs(
        &mut self,
        storage: &mut dyn Storage,
        now: Timestamp,
        client: &super::gateway::Client,
        account: Result<Account, Denial>,
        request: JobRequest,
    ) -> Result<Outcome, Failure> {
        let by_node =
            |errand| Outcome { errand: Some(errand), ..Outcome::from(Response::Denied(Denial::Unsupported)) };
        Ok(match request {
            JobRequest::Posting(posting) => self.page_of_postings(storage, &[posting])?.into(),
            JobRequest::Board { after } => {
                Response::Board(self.board(storage, after.as_ref(), HUB_POSTINGS_PAGE_MAX)?).into()
            }
            JobRequest::Requiring(occupations) => {
                account?;
                require(occupations.len() <= SUGGESTED_OCCUPATIONS_MAX, Denial::Illegal)?;
                by_node(Errand::ListJobs(occupations))
            }
            JobRequest::Suggestions => by_node(Errand::SuggestJobs(account?.view)),
            JobRequest::Search(text) => {
                require(text.len() <= JOB_SEARCH_BYTES_MAX, Denial::Illegal)?;
                self.admit_reader(storage, now, client)?;
                by_node(Errand::SearchAdverts(text))
            }
            JobRequest::Invitations => {
                let invitations = self.card_invitations(storage, &account?.view)?;
                let postings = Vec::from_iter(invitations.iter().map(|one| one.posting));
                self.page_of_postings(storage, &postings)?.into()
            }
            JobRequest::Trends(query) => {
                require(usize::from(query.top) <= TREND_ROWS_MAX, Denial::Illegal)?;
                let may_read = self.settings.board || self.is_admitted(storage, &client.contact.node)?;
                require(may_read, Denial::NotMember)?;
                self.admit_reader(storage, now, client)?;
                by_node(Errand::ReportTrends(query, account.ok().map(|one| one.view)))
            }
            JobRequest::Alert => {
                let found = self.job_alert(storage, &account?.view)?;
                found.map_or(Response::Absent, |one| Response::Alert(one.alert)).into()
            }
            JobRequest::Subscribe(alert) => {
                let account = account?;
                require(alert.is_legal(), Denial::Illegal)?;
                require(self.settings.mail && account.recipient.is_some(), Denial::Unsupported)?;
                self.set_alert(storage, now, account.view, alert)?;
                Response::Done.into()
            }
            JobRequest::Unsubscribe => {
                self.end_alert(storage, &account?.view)?;
                Response::Done.into()
            }
        })
    }

    /// A change keeps the day of the week, and what was reported.
    fn set_alert(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        view: PublicKey,
        alert: Alert,
    ) -> Result<()> {
        if let Some(earlier) = self.job_alert(storage, &view)? {
            let is_search = earlier.is_search || earlier.alert.words != alert.words;
            if earlier.alert != alert {
                self.note(storage, ENDED, &[view.as_bytes()], 0)?;
            }
            return save(storage, &Subscription { alert, is_search, ..earlier });
        }
        let token = wire::hex(&self.keyed("alert token", &[view.as_bytes()]).0[..16]);
        storage.write(&token_key(&token), &view, None)?;
        let due = now.plus_ms(ALERT_FIRST_MS);
        save(storage, &Subscription { view, alert, token, reported: Vec::new(), due, is_search: true })
    }

    pub(super) fn replay_alerts(&self, storage: &mut dyn Storage, replay: &Replay) -> Result<()> {
        for (_, one) in storage.rows::<Subscription>(&Table::Alert.key(&[b"v"]), ALL)? {
            if replay.contains_key(&self.mark(ENDED, &[one.view.as_bytes()])) {
                delete(storage, &one.view)?;
            }
        }
        Ok(())
    }
}
