//! What an export of the shortlist is made from, and the record of the files that were made.
//!
//! A record holds digests of pseudonyms and DIDs. It outlasts the people's data, since the files do.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{id::Id, limits::EXPORTS_MAX, time::Timestamp};
use serde::{Deserialize, Serialize};

use crate::{
    api::{
        Code, Error, Exit,
        hiring::{
            CandidateState,
            export::{Background, ExportRecord},
        },
    },
    clock::{now, today},
    inquiry::listing::Head,
    open_home::OpenHome,
    store::{
        StoreError,
        records::{self, Key},
    },
};

const SETTING: Key<Exports> = records::SHORTLIST_EXPORTS.of();

#[derive(Default, Serialize, Deserialize)]
struct Exports {
    last_number: u64,
    files: Vec<(ExportRecord, BTreeSet<Id>)>,
}

fn digest(person: &str) -> Id {
    Id::of(person.as_bytes())
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// By their numbers on the shortlist: of all on it, or of those of one job.
    #[operation(name = GetBackgrounds, Computer, role = Recruiter)]
    pub(crate) fn backgrounds(&self, job: Option<u64>) -> Result<BTreeMap<u64, Background>, Error> {
        let index = self.conversation_index()?;
        let mut heads: Vec<Head> = match job {
            Some(job) => self.job_record(job).and_then(|_| Ok(index.of_job(job, None)?))?,
            None => index.all()?,
        };
        // What she gave in another conversation stays there.
        let followed = BTreeSet::from_iter(self.store.shortlist.followed()?.into_values());
        heads.retain(|Head { standing, state, .. }| match job {
            Some(_) => *state == CandidateState::Shortlisted,
            None => followed.contains(&standing.number) && !standing.erased,
        });
        heads.sort_by_key(|head| (head.state == CandidateState::Shortlisted, head.standing.has_cv));
        let latest: BTreeMap<_, _> =
            heads.into_iter().map(|head| (head.standing.with.clone(), head.standing)).collect();
        let mut all = BTreeMap::new();
        for (number, listed) in self.store.shortlist.all(now())? {
            let mut background = Background { view: listed.view.to_string(), ..Background::default() };
            if let Some(standing) = latest.get(&background.view) {
                let thread = self.thread(standing.number)?;
                (background.name, background.inquiry) = (standing.name.clone(), Some(standing.number));
                background.kept_until = self.store.inquiries.retention_end(standing.number, &thread)?;
                let letters = self.inquiry(standing.number)?.0.letters;
                background.contact = letters.into_iter().rev().find_map(|letter| letter.contact);
                background.issuers = self.presented_issuers(standing.number)?;
                if let Some(summary) = &thread.summary {
                    let mut reader = self.proof_reader(&|view| *view == listed.view);
                    background.claims = self.claims_in(&mut reader, summary.body(), Some(standing.number))?;
                    background.content = Some(summary.body().content().clone());
                }
            }
            if let Some(job) = job {
                background.note =
                    self.store.saved_jobs().application(job, &background.view)?.map(|one| one.note);
            }
            if job.is_none() || background.inquiry.is_some() {
                all.insert(number, background);
            }
        }
        Ok(all)
    }

    /// Records a file with these entries of the shortlist. Without a name it gets one with this extension.
    #[operation(Computer, role = Recruiter)]
    pub(crate) fn record_export(
        &self,
        entries: Vec<u64>,
        delete_by: Option<Timestamp>,
        file: Option<String>,
        extension: String,
    ) -> Result<ExportRecord, Error> {
        let mut listed = self.store.shortlist.all(now())?;
        listed.retain(|(number, _)| entries.contains(number));
        let Some(until) = delete_by.filter(|_| listed.len() == entries.len()) else {
            let error =
                Error::new(Exit::Refused, "the shortlist has changed, so nothing was exported", "try again");
            return Err(error.with_code(Code::NOT_SHORTLISTED));
        };
        let people = listed.iter().flat_map(|(_, one)| [one.view.to_string(), one.holder.clone()]).collect();
        let name = |number| file.unwrap_or_else(|| format!("shortlist-{}-{number}.{}", today(), extension));
        self.note_export(name, people, listed.len(), until)
    }

    /// Records a file with data on one candidate, if that has a retention period.
    #[operation(Computer, role = Reviewer)]
    pub(crate) fn record_copy(&self, who: String, file: String) -> Result<(), Error> {
        let (candidate, mut ends) = (self.find_candidate(&who)?, Vec::new());
        for number in candidate.inquiries {
            ends.extend(self.store.inquiries.retention_end(number, &self.thread(number)?)?);
        }
        let Some(end) = ends.into_iter().filter(|end| now() < *end).min() else { return Ok(()) };
        let people = candidate.views.iter().map(ToString::to_string).chain(candidate.dids).collect();
        self.note_export(|_| file, people, 1, end).map(drop)
    }

    /// `people` are pseudonyms and DIDs. A file of the same name and people is recorded once.
    pub(crate) fn note_export(
        &self,
        name: impl FnOnce(u64) -> String,
        people: Vec<String>,
        count: usize,
        delete_by: Timestamp,
    ) -> Result<ExportRecord, Error> {
        let mut exports = self.stored_exports()?;
        exports.last_number += 1;
        let (number, digests) = (exports.last_number, people.iter().map(|one| digest(one)).collect());
        let file = name(number);
        exports.files.retain(|(old, of)| old.file != file || *of != digests || old.erasure_requested);
        if exports.files.len() >= EXPORTS_MAX {
            let message = format!("{EXPORTS_MAX} exports are recorded and not deleted");
            let hint = "delete some, and say so: `knack shortlist exports --deleted N`";
            return Err(Error::new(Exit::Refused, message, hint).with_code(Code::EXPORTS_FULL));
        }
        let record = ExportRecord {
            number,
            file,
            at: now(),
            people: count,
            delete_by,
            erasure_requested: false,
            is_due: false,
        };
        exports.files.push((record.clone(), digests));
        self.store.put(SETTING, &exports)?;
        Ok(record)
    }

    #[operation(name = ListExports, Computer, role = Recruiter)]
    pub(crate) fn exports(&self) -> Result<Vec<ExportRecord>, StoreError> {
        let row = |(record, _): (ExportRecord, _)| ExportRecord {
            is_due: record.erasure_requested || record.delete_by <= now(),
            ..record
        };
        Ok(self.stored_exports()?.files.into_iter().rev().map(row).collect())
    }

    #[operation(Computer, role = Recruiter, logs = "export-deleted")]
    pub(crate) fn forget_exports(&self, numbers: BTreeSet<u64>) -> Result<(), Error> {
        let mut exports = self.stored_exports()?;
        for number in numbers {
            if exports.files.extract_if(.., |(record, _)| record.number == number).count() == 0 {
                let error = Error::new(
                    Exit::Usage,
                    format!("there is no export {number}"),
                    "see `knack shortlist exports`",
                );
                return Err(error.with_code(Code::EXPORT_NOT_FOUND));
            }
        }
        Ok(self.store.put(SETTING, &exports)?)
    }

    /// The exports that hold any of these pseudonyms or DIDs. With `is_requested` they must be deleted from now on.
    pub(crate) fn exports_with(
        &self,
        people: &[String],
        is_requested: bool,
    ) -> Result<Vec<ExportRecord>, StoreError> {
        let (mut exports, mut found) = (self.stored_exports()?, Vec::new());
        let people: BTreeSet<Id> = people.iter().map(|one| digest(one)).collect();
        for (record, _) in exports.files.iter_mut().filter(|(_, of)| !of.is_disjoint(&people)) {
            record.erasure_requested |= is_requested;
            found.push(record.clone());
        }
        if is_requested && !found.is_empty() {
            self.store.put(SETTING, &exports)?;
        }
        Ok(found)
    }

    fn stored_exports(&self) -> Result<Exports, StoreError> {
        Ok(self.store.get(SETTING)?.unwrap_or_default())
    }
}
