//! An employer's record of one person for one job: stage, rating and note, and the conversations that belong to it.
//!
//! The key is a digest of the pseudonym, so that a rating can outlast the lease of a match.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    decision::Decision, hub::rules::TrustedTime, id::Id, interview::Step, key::PublicKey,
    limits::CANDIDATE_MARK_TTL_MS, time::Timestamp, wire,
};
use rusqlite::params;
use serde::{Deserialize, Serialize};

use super::SavedJobs;
use crate::{
    Inquiries, StoreError, Thread,
    events::{EventData, EventKind},
    integer, natural,
};

/// `job_totals` counts the erased applications by their last milestone.
pub(crate) const TABLES: &str = "
    create table job_applications (
        job integer not null, person text not null, value blob not null, primary key (job, person)
    ) strict;
    create index job_applications_person on job_applications (person);
    create table job_conversations (inquiry integer primary key, job integer not null, person text not null) strict;
    create index job_conversations_job on job_conversations (job, person);
    create table job_totals (
        job integer not null, milestone blob not null, count integer not null, primary key (job, milestone)
    ) strict;
    alter table shortlist add column inquiry integer;
    create index shortlist_inquiry on shortlist (inquiry);";

/// Finds the saved job that was posted under a key.
pub(super) const JOB_OF_POSTING: &str = "select number from saved_jobs where instr(value, ?1)
    and exists (select 1 from json_each(saved_jobs.value, '$.postings') where atom = ?1) order by is_open desc, number desc";

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Application {
    pub is_good_fit: Option<bool>,
    pub note: String,
    /// When the recruiter last changed it.
    pub at: Timestamp,
    /// Whether there is a conversation, which a withdrawal of the profile does not end.
    pub is_asked: bool,
    pub is_shortlisted: bool,
    pub milestone: Option<Milestone>,
    /// When the hire was counted, so that undoing it corrects that month.
    pub hired: Option<Timestamp>,
}

/// How far an application has come after the candidate's yes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Milestone {
    /// An interview was agreed.
    Interview,
    /// The job was offered.
    Offer,
    /// They got the job.
    Hired,
    /// They were turned down.
    Rejected,
}

impl std::fmt::Display for Milestone {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.pad(&format!("{self:?}").to_lowercase())
    }
}

impl std::str::FromStr for Milestone {
    type Err = serde::de::value::Error;

    fn from_str(text: &str) -> Result<Milestone, Self::Err> {
        Milestone::deserialize(serde::de::value::StrDeserializer::new(text))
    }
}

impl Application {
    /// Takes in what a conversation shows. An interview replaces no later milestone, and nothing replaces a hire.
    pub(super) fn reach(&mut self, reached: Option<Milestone>) {
        self.milestone = match (self.milestone, reached) {
            (held @ Some(Milestone::Hired), _) => held,
            (_, Some(Milestone::Rejected)) => reached,
            (held, _) => held.or(reached),
        };
    }
}

impl Thread {
    /// What the letters of a sent inquiry show.
    pub(super) fn milestone(&self) -> Option<Milestone> {
        self.acceptance().filter(|_| self.sent)?;
        if self.decision() == Some(Decision::NotSelected) {
            return Some(Milestone::Rejected);
        }
        (self.agreement()?.step == Step::Accepted).then_some(Milestone::Interview)
    }
}

/// Those of one job.
#[derive(Default)]
pub struct Applications(BTreeMap<String, Application>);

impl Applications {
    pub fn of(&self, view: &str) -> Option<&Application> {
        if self.0.is_empty() { None } else { self.0.get(&person(view)) }
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

pub(crate) fn person(view: &str) -> String {
    wire::hex(&Id::of(view.as_bytes()).0)
}

impl SavedJobs<'_> {
    /// Those of one person, or of all.
    pub fn applications(&self, job: u64, view: Option<&str>) -> Result<Applications, StoreError> {
        let sql = "select person, unseal(value) from job_applications where job = ?1 and person between ?2 and ?2 || '~'";
        let rows = self.0.keyed(
            "job_applications",
            sql,
            params![integer(job), view.map(person).unwrap_or_default()],
        )?;
        Ok(Applications(rows.into_iter().collect()))
    }

    pub fn application(&self, job: u64, view: &str) -> Result<Option<Application>, StoreError> {
        Ok(self.applications(job, Some(view))?.0.into_values().next())
    }

    /// A person's applications by job, the newest job first.
    pub fn applications_of(&self, view: &str) -> Result<Vec<(u64, Application)>, StoreError> {
        let sql = "select job, unseal(value) from job_applications where person = ?1 order by job desc";
        self.0.numbered("job_applications", sql, [person(view)])
    }

    /// Changes or makes an application. One that says nothing is deleted.
    pub fn change_application(
        &self,
        job: u64,
        view: &str,
        change: impl FnOnce(&mut Application),
    ) -> Result<(), StoreError> {
        let mut one = self.application(job, view)?.unwrap_or_default();
        let before = one.milestone;
        change(&mut one);
        if one.milestone != before
            && let Some(number) = self.conversations_of(job, view)?.first()
        {
            let (conversation, job, stage) = (Some(*number), Some(job), one.milestone);
            self.0.record_event(
                EventKind::ApplicationMoved,
                EventData { conversation, job, stage, ..EventData::default() },
            )?;
        }
        let was_hired = before == Some(Milestone::Hired);
        let is_hired = one.milestone == Some(Milestone::Hired);
        if is_hired && !was_hired {
            one.hired = Some(one.at);
            self.0.change_hiring_totals(one.at, |month| month.hires += 1)?;
        } else if let Some(at) = one.hired.take_if(|_| !is_hired) {
            self.0.change_hiring_totals(at, |month| month.hires = month.hires.saturating_sub(1))?;
        }
        if !one.is_asked && one.is_good_fit.is_none() && one.note.is_empty() {
            return self.delete_application(job, &person(view));
        }
        let sql = "insert into job_applications values (?1, ?2, seal(?3))
            on conflict do update set value = excluded.value";
        self.0.execute(sql, params![integer(job), person(view), wire::encode(&one)])
    }

    /// Adds a new conversation to a person's application, which lifts a dismissal or a rejection.
    pub fn link(&self, job: u64, inquiry: u64, view: &str) -> Result<(), StoreError> {
        if self.job_of(inquiry)?.is_some() {
            return Ok(());
        }
        let sql = "insert into job_conversations values (?1, ?2, ?3)";
        self.0.execute(sql, params![integer(inquiry), integer(job), person(view)])?;
        self.change_application(job, view, |one| {
            one.is_asked = true;
            one.is_good_fit.take_if(|is_good| !*is_good);
            one.is_shortlisted &= one.milestone.take_if(|one| *one == Milestone::Rejected).is_none();
        })
    }

    pub fn job_of(&self, inquiry: u64) -> Result<Option<u64>, StoreError> {
        Ok(self
            .0
            .cell("select job from job_conversations where inquiry = ?1", [integer(inquiry)])?
            .map(natural))
    }

    pub fn job_of_posting(&self, posting: &PublicKey) -> Result<Option<u64>, StoreError> {
        Ok(self.0.cell(JOB_OF_POSTING, [posting.to_string()])?.map(natural))
    }

    /// The conversations of an application, the newest first.
    pub fn conversations_of(&self, job: u64, view: &str) -> Result<Vec<u64>, StoreError> {
        let sql =
            "select inquiry from job_conversations where job = ?1 and person = ?2 order by inquiry desc";
        self.0.rows(sql, params![integer(job), person(view)], |row| row.get(0).map(natural))
    }

    /// How many erased applications had each milestone.
    pub fn erased_totals(&self, job: u64) -> Result<Vec<(u64, Milestone)>, StoreError> {
        self.0.numbered(
            "job_totals",
            "select count, milestone from job_totals where job = ?1",
            [integer(job)],
        )
    }

    /// Deletes old ratings and notes on people who have no conversation, and are not among the `current` candidates.
    pub fn tidy_applications(
        &self,
        job: u64,
        current: &[String],
        time: TrustedTime,
    ) -> Result<(), StoreError> {
        let mut old = self.applications(job, None)?.0;
        old.retain(|_, one| !one.is_asked && time.has_reached(one.at.plus_ms(CANDIDATE_MARK_TTL_MS)));
        for view in current {
            if !old.is_empty() {
                old.remove(&person(view));
            }
        }
        old.keys().try_for_each(|person| self.delete_application(job, person))
    }

    /// Deletes the ratings and notes on all who have no conversation.
    pub(super) fn clear_unasked(&self, job: u64) -> Result<(), StoreError> {
        let sql = "delete from job_applications where job = ?1
            and person not in (select person from job_conversations where job = ?1)";
        self.0.execute(sql, [integer(job)])
    }

    /// Returns whether any was deleted.
    pub(super) fn forget_applications(&self, view: &str, with_asked: bool) -> Result<bool, StoreError> {
        let mut all = self.applications_of(view)?;
        all.retain(|(_, one)| with_asked || !one.is_asked);
        all.iter().try_for_each(|(job, _)| self.erase_application(*job, view))?;
        if with_asked {
            self.forget_authors(view)?;
        }
        Ok(!all.is_empty())
    }

    /// Only its milestone remains, in the job's totals.
    fn erase_application(&self, job: u64, view: &str) -> Result<(), StoreError> {
        if let Some(milestone) = self.application(job, view)?.and_then(|one| one.milestone) {
            let sql = "insert into job_totals values (?1, ?2, 1) on conflict do update set count = count + 1";
            self.0.execute(sql, params![integer(job), wire::encode(&milestone)])?;
        }
        self.delete_application(job, &person(view))?;
        if self.applications_of(view)?.is_empty() { self.forget_authors(view) } else { Ok(()) }
    }

    fn forget_authors(&self, view: &str) -> Result<(), StoreError> {
        let authors = crate::records::AUTHORS.name().to_owned() + &crate::workspace::authors_of(view);
        self.delete_any("settings where name > ?1 and name < ?1 || '~'", params![authors]).map(drop)
    }

    fn delete_application(&self, job: u64, person: &str) -> Result<(), StoreError> {
        self.delete_any("job_applications where job = ?1 and person = ?2", params![integer(job), person])
            .map(drop)
    }
}

impl Inquiries {
    /// Records the milestone that a conversation reaches by this change, before that is stored.
    pub(crate) fn note_milestone(&self, number: u64, thread: &Thread) -> Result<(), StoreError> {
        let (jobs, reached) = (SavedJobs(&self.0), thread.milestone());
        if reached.is_some()
            && let Some(job) = jobs.job_of(number)?
            && self.get(number)?.is_some_and(|before| before.milestone() != reached)
        {
            jobs.change_application(job, &thread.other().to_string(), |one| {
                one.is_asked = true;
                one.reach(reached);
            })?;
        }
        Ok(())
    }

    /// Erases the application of an erased conversation, unless another of its conversations may still be kept.
    pub(crate) fn erase_application(&self, number: u64, thread: &Thread) -> Result<(), StoreError> {
        let (jobs, view) = (SavedJobs(&self.0), thread.other().to_string());
        let Some(job) = jobs.job_of(number)? else { return Ok(()) };
        for other in jobs.conversations_of(job, &view)? {
            if other != number && self.get(other)?.is_some_and(|other| other.acceptance().is_some()) {
                return Ok(());
            }
        }
        jobs.erase_application(job, &view)
    }

    /// Deletes the applications whose conversations were all forgotten.
    pub(crate) fn delete_orphaned_applications(&self) -> Result<(), StoreError> {
        let sql = "delete from job_applications where (job, person) in (
            select job, person from job_conversations left join inquiries on number = inquiry
            group by job, person having count(number) = 0)";
        self.0.execute(sql, [])?;
        self.0
            .execute("delete from job_conversations where inquiry not in (select number from inquiries)", [])
    }
}
