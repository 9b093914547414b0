//! Erasing a candidate's data, on request or when retention ends.
//!
//! A searcher's home holds it in inquiries with their outbox, the shortlist, the matches of saved jobs, and the last query.
//! Specification: `spec/letter.md`, "Recall".

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use knackmesh_protocol::{
    hub::rules::TrustedTime,
    id::Id,
    key::{Did, PublicKey},
    recall::Recall,
    signed::Signed,
    time::Timestamp,
    wire,
};
use sha2::{Digest, Sha256};
use tracing::warn;

use crate::{
    api::{
        Error,
        inquiry::retention::Retention,
        privacy::ErasedMember,
        search::candidate::{Candidate, SearchReport},
    },
    clock::now,
    open_home::OpenHome,
    publication::consent::kept_until,
    store::{Erasure, Listed, StoreError},
    workspace::erased_members::Lookup,
};

/// How often a running node checks whether a retention period has ended.
pub(crate) const SWEEP_INTERVAL: Duration = Duration::from_secs(5);
/// How often at most a home without due erasures reads the record of its clock.
const WATCH_EVERY_MS: u64 = 1000;

/// What erasures have left to do.
#[derive(Default)]
pub(crate) struct Erasures {
    /// Who asked for erasure while a search was running, whose results are not stored yet.
    pub during_search: BTreeSet<PublicKey>,
    /// Whether the webhook and open pages have yet to be woken.
    pub is_unannounced: bool,
    /// Whether an interrupted backup may have what was erased.
    has_erased: bool,
    /// Whether the file or its log may have deleted rows, for a running node to remove soon.
    pub has_stale_copies: bool,
    /// At a hub: the members who want to know which workspaces have them in a register.
    pub lookups: BTreeMap<PublicKey, Lookup>,
    /// The count of the store's changes when no sweep was due, and when the next one is.
    checked: Option<(u64, Option<Timestamp>)>,
    /// When the record of the clock was last read.
    watched: Timestamp,
}

impl Erasures {
    pub fn filter(&self, report: &mut SearchReport) {
        for holder in &self.during_search {
            report.results.retain(|row| !is_of(row, &holder.did()));
        }
    }
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// Erases everything of the request's signer. No date is compared: the two clocks need not agree.
    ///
    /// A repeat, from another hub or a restored outbox, does not erase what she has sent since.
    pub(crate) fn erase_on_request(
        &mut self,
        recall: &Signed<Recall>,
        at: Timestamp,
    ) -> Result<(), StoreError> {
        if self.store.inquiries.is_carried_out(recall.id())? {
            return Ok(());
        }
        let erasure = self.erase_candidate(recall.body().holder, at)?;
        self.store.inquiries.note_carried_out(recall.id(), &erasure.views)?;
        // A request to our DID is reported even if nothing was left here: other systems may have copies.
        if erasure.views.is_empty()
            && erasure.exports.is_empty()
            && recall.body().seeker != self.root_for(recall.body().seeker).public()
        {
            return Ok(());
        }
        self.report_erasure(recall.id(), &erasure)
    }

    /// The same for somebody who has left for good, so that open inquiries and their summaries go too. It commits.
    pub(crate) fn erase_leaver(&mut self, holder: PublicKey) -> Result<(), StoreError> {
        let mut erasure = self.erase_candidate(holder, now())?;
        self.store.inquiries.erase_rest(&mut erasure)?;
        // Her erasure request usually came first, and was reported.
        if !(erasure.inquiries.is_empty() && erasure.shortlist.is_empty()) {
            self.report_erasure(Id::of(&wire::encode(&erasure)), &erasure)?;
        }
        self.erasures.has_erased |= !erasure.views.is_empty();
        self.commit_erasure()
    }

    /// Erases a member whose erasure this workspace's hub has passed on.
    #[operation(tuple, Computer, Internal)]
    pub(crate) fn erase_member(&mut self, member: &ErasedMember) -> Result<(), Error> {
        self.forget_member_as_issuer(member)?;
        if member.own_request.is_some() {
            return Ok(self.commit_erasure()?);
        }
        self.erasures.has_erased |= self.erase_member_from_contracts(member)?;
        Ok(self.erase_leaver(member.view)?)
    }

    /// `holder` is a pseudonym, or the key of a DID.
    fn erase_candidate(&mut self, holder: PublicKey, at: Timestamp) -> Result<Erasure, StoreError> {
        let did = holder.did();
        let signer_sha256 = Some(wire::hex(&Sha256::digest(did.as_str())));
        let mut erasure = Erasure { at, signer_sha256, ..Erasure::default() };
        self.erasures.during_search.insert(holder);
        self.knowledge.note_erasure(holder);
        self.erase_results(&mut erasure, |row| is_of(row, &did))?;
        self.erase_shortlisted(&mut erasure, |listed| {
            listed.holder == did.as_str() || listed.view == holder
        })?;
        self.store.inquiries.erase_holder(holder, &mut erasure)?;
        self.note_recalls(&erasure.inquiries)?;
        self.erasures.has_erased |= self.erase_from_contracts(holder)?;
        // Entries without the DID are known to be this person's only now.
        let views = erasure.views.clone();
        self.erase_results(&mut erasure, |row| view_of(row).is_some_and(|view| views.contains(&view)))?;
        self.erase_shortlisted(&mut erasure, |listed| views.contains(&listed.view))?;
        for view in views.iter().chain([&holder]) {
            self.erasures.has_stale_copies |=
                self.store.saved_jobs().forget(view, u64::MAX)? | self.drop_result_of(view, u64::MAX)?;
        }
        let people: Vec<String> = views.iter().chain([&holder]).map(ToString::to_string).collect();
        erasure.exports = self.exports_with(&people, true)?.into_iter().map(|export| export.file).collect();
        Ok(erasure)
    }

    /// The pseudonyms of which searches have left a summary here.
    #[operation(name = ListFoundViews, Computer, Internal)]
    pub(crate) fn found_views(&self) -> Result<Vec<PublicKey>, Error> {
        let matched =
            [self.store.saved_jobs().matched_views()?, self.store.shortlist.found_holders()?].concat();
        let mut views = BTreeSet::from_iter(matched.iter().filter_map(|view| view.parse::<PublicKey>().ok()));
        views.extend(self.queried_views()?);
        Ok(views.into_iter().collect())
    }

    /// A hub may know of a withdrawal, and not of the later summary that a search has found elsewhere.
    #[operation(name = ForgetWithdrawn, tuple, Computer, Internal)]
    pub(crate) fn forget_withdrawn_at_hub(
        &mut self,
        mut withdrawn: Vec<(PublicKey, u64)>,
    ) -> Result<(), StoreError> {
        let (jobs, mut later) = (self.store.saved_jobs(), BTreeSet::new());
        for (view, ceiling) in &withdrawn {
            for job in jobs.numbers(false)? {
                let found = jobs.matched(job, &view.to_string())?;
                later.extend(found.filter(|one| one.summary.body().sequence() > *ceiling).map(|_| *view));
            }
        }
        // A shortlist entry has no sequence. Whether a profile for employers stands is asked separately.
        if !withdrawn.is_empty() {
            let listed = self.store.shortlist.all(now())?.into_iter();
            later.extend(listed.filter_map(|(_, listed)| listed.is_restricted.then_some(listed.view)));
        }
        withdrawn.retain(|(view, _)| !later.contains(view));
        self.forget_withdrawn(&withdrawn)
    }

    /// Deletes withdrawn summaries from all that searches have left, and commits. Each view comes with its ceiling.
    pub(crate) fn forget_withdrawn(&mut self, withdrawn: &[(PublicKey, u64)]) -> Result<(), StoreError> {
        let mut has_any = false;
        for (view, ceiling) in withdrawn {
            has_any |=
                self.store.saved_jobs().forget(view, *ceiling)? | self.drop_result_of(view, *ceiling)?;
            // An entry with a presentation names her DID instead.
            has_any |= self.store.shortlist.remove_found(view.did().as_str())?;
        }
        self.erasures.has_stale_copies |= has_any;
        if has_any { self.store.flush_erased() } else { Ok(()) }
    }

    /// Repeats the erasure of a candidate whom a restore has brought back.
    pub(crate) fn erase_again(&mut self, inquiry: u64) -> Result<(), StoreError> {
        let Some(thread) = self.store.inquiries.get(inquiry)? else { return Ok(()) };
        let (view, mut erasure) = (thread.inquiry.body().view(), Erasure { at: now(), ..Erasure::default() });
        self.store.inquiries.erase(inquiry, thread, now())?;
        self.erase_results(&mut erasure, |row| view_of(row) == Some(view))?;
        self.erase_shortlisted(&mut erasure, |listed| listed.view == view)?;
        self.store.saved_jobs().forget(&view, u64::MAX)?;
        self.drop_result_of(&view, u64::MAX)?;
        self.exports_with(&[view.to_string()], true)?;
        self.erasures.has_erased = true;
        Ok(())
    }

    /// Erases what is past its retention period. If the disk refuses, the next call tries again.
    pub(crate) fn enforce_retention(&mut self) {
        // Calls come in bursts, and the trusted time is never ahead of the clock.
        if crate::clock::age_ms(self.erasures.watched) < WATCH_EVERY_MS && self.is_nothing_due(now()) {
            return;
        }
        self.erasures.watched = now();
        if !self.store.is_read_only()
            && let Err(error) = self.store.watch_clock(&self.home).and_then(|time| self.sweep(time))
        {
            warn!(%error, "data past its retention period is not erased yet");
            self.store.undo();
        }
    }

    /// Whether the last check still holds at that time.
    fn is_nothing_due(&self, at: Timestamp) -> bool {
        let holds = |(changes, next): (u64, Option<Timestamp>)| {
            changes == self.store.changes() && next.is_none_or(|next| at < next)
        };
        self.erasures.checked.is_some_and(holds)
    }

    fn sweep(&mut self, time: TrustedTime) -> Result<(), StoreError> {
        let at = time.get();
        if self.is_nothing_due(at) {
            return Ok(());
        }
        self.convert_earlier_query()?;
        let next = self.store.next_sweep()?;
        if next.is_none_or(|next| at < next) {
            self.erasures.checked = Some((self.store.changes(), next));
            return Ok(());
        }
        // It stays due until the write-ahead log is truncated, in case the process is killed in between.
        self.store.schedule_sweep(Timestamp::EPOCH)?;
        self.store.record_clock()?;
        let mut erasure = Erasure { at, ..Erasure::default() };
        let mut next = kept_until(at, 1);
        next = self.erase_ended_asks(time)?.map_or(next, |end| end.min(next));
        let mut expiring = Vec::new();
        for (number, thread) in self.store.inquiries.all(true)? {
            let Some(end) = self.store.inquiries.retention_end(number, &thread)? else { continue };
            // An earlier release computed another end.
            self.store.inquiries.retime_shortlisted(number)?;
            let (thread, due) = self.close_if_due(number, thread, end, time)?;
            if at < end {
                next = next.min(due);
                expiring.extend(
                    (Retention::warning_at(end) <= at && thread.acceptance().is_some()).then_some(number),
                );
                continue;
            }
            erasure.views.insert(thread.inquiry.body().view());
            erasure.inquiries.push(number);
            self.store.saved_jobs().forget_asked(number, &thread.inquiry.body().view())?;
            self.store.inquiries.erase(number, thread, at)?;
        }
        self.set_expiring(expiring)?;
        match self.last_query_head()?.map(|report| self.query_retention_end(&report)).transpose()? {
            Some(end) if end <= at => self.erase_results(&mut erasure, |_| true)?,
            Some(end) => next = next.min(end),
            None => {}
        }
        self.erase_shortlisted(&mut erasure, |listed| listed.until <= at)?;
        erasure.views.iter().try_for_each(|view| self.relist(&view.to_string()).map(drop))?;
        self.store.inquiries.tidy(at)?;
        if !erasure.views.is_empty() {
            let people: Vec<String> = erasure.views.iter().map(ToString::to_string).collect();
            erasure.exports =
                self.exports_with(&people, false)?.into_iter().map(|export| export.file).collect();
            self.report_erasure(Id::of(&wire::encode(&erasure)), &erasure)?;
        }
        self.commit_erasure()?;
        self.store.schedule_sweep(next)?;
        self.store.flush()
    }

    /// Commits, and leaves the erased data in no file.
    pub(crate) fn commit_erasure(&mut self) -> Result<(), StoreError> {
        self.store.flush_erased()?;
        if self.erasures.has_erased {
            // An interrupted backup leaves a copy of the store. Usually there is none.
            for dir in self.home.scratch_folders() {
                let _ = std::fs::remove_file(dir.join(crate::home::ARCHIVE));
            }
            self.erasures.has_erased = false;
        }
        Ok(())
    }

    fn report_erasure(&mut self, id: Id, erasure: &Erasure) -> Result<(), StoreError> {
        self.erasures.is_unannounced = true;
        self.erasures.has_erased |= !erasure.views.is_empty();
        match self.home.config() {
            Ok(config) if config.page.webhook.is_none() => Ok(()),
            _ => self.store.queue_erasure(id, erasure),
        }
    }

    fn erase_shortlisted(
        &self,
        erasure: &mut Erasure,
        is_meant: impl Fn(&Listed) -> bool,
    ) -> Result<(), StoreError> {
        for (number, listed) in self.store.shortlist.all(Timestamp::EPOCH)? {
            if is_meant(&listed) {
                self.store.shortlist.remove(number)?;
                erasure.views.insert(listed.view);
                erasure.shortlist.push(number);
            }
        }
        Ok(())
    }

    /// Removes results of the last query. The others keep their ranks.
    fn erase_results(
        &self,
        erasure: &mut Erasure,
        is_meant: impl Fn(&Candidate) -> bool,
    ) -> Result<(), StoreError> {
        self.erase_query_results(&mut erasure.views, |row| {
            view_of(row).filter(|_| is_personal(row) && is_meant(row))
        })
    }
}

/// Whether a result holds a DID or credentials.
fn is_personal(row: &Candidate) -> bool {
    row.holder != row.view || !row.checks.is_empty()
}

fn is_of(row: &Candidate, did: &Did) -> bool {
    row.holder == did.as_str() || row.view == did.as_str()
}

fn view_of(row: &Candidate) -> Option<PublicKey> {
    row.view.parse::<Did>().ok()?.public_key()
}
