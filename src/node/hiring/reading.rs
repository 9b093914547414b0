//! What a saved job remembers of reading profiles at hubs.

use knackmesh_protocol::{
    limits::SAVED_JOB_PARTNERS_EVERY_MS, signed::Signed, summary::Summary, time::Timestamp,
};
use serde::{Deserialize, Serialize};

use crate::{
    api::{
        Error,
        hub::search::{HubAnswers, HubOutcome, HubSearch},
    },
    clock::now,
    open_home::OpenHome,
};

/// A job's searches come a little early or late, which must not cost a whole turn.
const EARLY_MS: u64 = SAVED_JOB_PARTNERS_EVERY_MS / 12;

#[derive(Default, Serialize, Deserialize)]
pub(super) struct LastReading {
    pub hubs: Vec<HubSearch>,
    pub has_more: bool,
    partners_asked: Option<Timestamp>,
}

impl LastReading {
    pub fn is_partial(&self) -> bool {
        self.hubs.iter().any(HubSearch::lacks_profiles)
    }
}

/// Whether a match stays although this search has not brought it. One for employers goes when its hub says so, or with its lease.
pub(super) fn outlasts(former: &Signed<Summary>, answers: &HubAnswers) -> bool {
    // A lease of 0.6.0 looks public, and only its hub has it.
    let hub = former.body().reach().node().to_string();
    let is_awaited =
        |one: &HubSearch| one.node == hub && one.lacks_profiles() && one.outcome != HubOutcome::Refused;
    former.is_restricted() || answers.skipped.contains(&hub) || answers.hubs.iter().any(is_awaited)
}

impl OpenHome {
    pub(crate) fn are_partners_due(&self, number: u64) -> Result<bool, Error> {
        let is_recent =
            |at: Timestamp| (at..at.plus_ms(SAVED_JOB_PARTNERS_EVERY_MS - EARLY_MS)).contains(&now());
        Ok(!self.open_record(number)?.reading.partners_asked.is_some_and(is_recent))
    }

    pub(super) fn make_partners_due(&self, number: u64) -> Result<(), Error> {
        let mut record = self.open_record(number)?;
        record.reading.partners_asked = None;
        self.put_record(number, &record)
    }

    /// For a search that asks nobody: it has skipped the hubs of the last one.
    pub(crate) fn no_answers(&self, number: u64) -> Result<HubAnswers, Error> {
        let skipped = self.open_record(number)?.reading.hubs.into_iter().map(|hub| hub.node).collect();
        Ok(HubAnswers { skipped, ..HubAnswers::default() })
    }

    /// A hub that was skipped keeps its last answer.
    pub(super) fn note_reading(&self, number: u64, answers: &HubAnswers) -> Result<(), Error> {
        let mut record = self.open_record(number)?;
        let last = &mut record.reading;
        let asked = Vec::from_iter(answers.hubs.iter().filter(|hub| hub.profiles.is_some()).cloned());
        if asked.is_empty() && last.hubs.iter().all(|hub| answers.skipped.contains(&hub.node)) {
            return Ok(());
        }
        last.hubs.retain(|hub| answers.skipped.contains(&hub.node));
        last.hubs = [asked, std::mem::take(&mut last.hubs)].concat();
        if answers.skipped.is_empty() {
            (last.has_more, last.partners_asked) = (answers.has_more, Some(now()));
        }
        self.put_record(number, &record)
    }
}
