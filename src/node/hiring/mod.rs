//! Saved jobs: storing them, posting links, and the events of the webhook.

pub mod api;
pub(crate) mod applications;
mod by_words;
pub(crate) mod candidates;
pub(crate) mod exports;
pub mod fit;
pub(crate) mod marks;
pub(crate) mod matching;
pub(crate) mod node;
mod order;
pub(crate) mod pipeline;
mod reading;
mod rescoring;

use std::collections::BTreeMap;

use knackmesh_protocol::{
    growth::Need,
    id::Id,
    key::PublicKey,
    limits::{PURPOSE_BYTES_MAX, SAVED_JOB_BYTES_MAX, SAVED_JOBS_MAX},
    place::Within,
    terms::WorkMode,
    time::Timestamp,
};
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::{
    api::{
        Code, Error, Exit,
        hiring::{JobDraft, MATCHED_EVENT, SavedJob, StageCounts},
        inquiry::delivery::Event,
        workspace::{Subject, Topic},
    },
    clock::now,
    open_home::OpenHome,
    store::{StoreError, hiring_totals::HiringTotals},
};

/// A saved job as it is stored.
#[derive(Serialize, Deserialize)]
struct Record {
    draft: JobDraft,
    /// Every key under which it was posted, the latest last.
    postings: Vec<PublicKey>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    posting_ends: Option<Timestamp>,
    searched: Option<Timestamp>,
    filled: Option<Timestamp>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_partial: bool,
    has_more: bool,
    farther_away: usize,
    #[serde(default)]
    reading: reading::LastReading,
}

#[knackmesh_macros::operations]
impl OpenHome {
    #[operation(Computer, role = Recruiter, logs = "job-saved")]
    fn save_job(&mut self, draft: JobDraft) -> Result<SavedJob, Error> {
        let job = self.put_job(None, draft)?;
        if let Some(activity) = &mut self.activity {
            activity.subject = Some(Subject::Job(job.number));
        }
        Ok(job)
    }

    #[operation(Computer, role = Recruiter, logs = "job-edited", job = number)]
    fn replace_job(&self, number: u64, draft: JobDraft) -> Result<SavedJob, Error> {
        self.put_job(Some(number), draft)
    }

    fn put_job(&self, number: Option<u64>, draft: JobDraft) -> Result<SavedJob, Error> {
        check(&draft)?;
        let number = match number {
            Some(number) => {
                self.put_record(number, &Record { draft, ..self.open_record(number)? })?;
                number
            }
            None if self.store.saved_jobs().numbers(false)?.len() >= SAVED_JOBS_MAX => {
                let message = format!("this home already has {SAVED_JOBS_MAX} saved jobs");
                let hint = "delete one: `knack job saved delete N`";
                return Err(Error::new(Exit::Refused, message, hint).with_code(Code::SAVED_JOBS_FULL));
            }
            None => {
                let postings = Vec::new();
                let record = Record {
                    draft,
                    postings,
                    posting_ends: None,
                    searched: None,
                    filled: None,
                    is_partial: false,
                    has_more: false,
                    farther_away: 0,
                    reading: Default::default(),
                };
                self.store.saved_jobs().add(&encoded(&record)?)?
            }
        };
        self.note_author(&Topic::Job(number))?;
        Ok(self.saved_job(number)?.0)
    }

    #[operation(name = ListJobs)]
    pub(crate) fn saved_jobs(&self) -> Result<Vec<SavedJob>, Error> {
        let numbers = self.store.saved_jobs().numbers(false)?;
        numbers.into_iter().map(|number| Ok(self.saved_job(number)?.0)).collect()
    }

    #[operation(name = GetJob, Computer)]
    pub(crate) fn saved_job(&self, number: u64) -> Result<(SavedJob, JobDraft), Error> {
        let record = self.job_record(number)?;
        let counts = self.stage_counts(number)?;
        Ok((self.job_row(number, &record, counts), record.draft))
    }

    /// Its conversations remain. Everybody who waits for a decision, or has not replied yet, is told that it has closed.
    #[operation(Computer, role = Recruiter, logs = "job-deleted", job = number)]
    pub(crate) fn delete_job(&mut self, number: u64) -> Result<(), Error> {
        self.forget_paused(&self.job_record(number)?.postings)?;
        self.close_applications(number)?;
        Ok(self.store.saved_jobs().delete(number)?)
    }

    /// Records under which key a job is posted.
    #[operation(Computer, role = Recruiter)]
    pub(crate) fn link_posting(&self, number: u64, key: PublicKey) -> Result<(), Error> {
        let mut record = self.open_record(number)?;
        record.postings.retain(|known| *known != key);
        record.postings.push(key);
        let own = self.own_notices()?;
        record.posting_ends = own.notices.iter().find(|own| own.key() == key).map(|own| own.ends());
        self.put_record(number, &record)?;
        let early = self.store.answers(Some(&key))?;
        Ok(early.iter().try_for_each(|(inquiry, key)| self.store.link_applicant(*inquiry, key))?)
    }

    /// The home forgets a posting that has ended, so its job keeps the time.
    pub(crate) fn set_posting_end(&self, posting: &PublicKey, end: Timestamp) -> Result<(), Error> {
        let Some(number) = self.store.saved_jobs().job_of_posting(posting)? else { return Ok(()) };
        let record = self.job_record(number)?;
        if record.postings.last() != Some(posting) {
            return Ok(());
        }
        self.put_record(number, &Record { posting_ends: Some(end), ..record })
    }

    pub(crate) fn relink_posting(&self, number: u64, old: PublicKey, new: PublicKey) -> Result<(), Error> {
        let mut record = self.job_record(number)?;
        record.postings.iter_mut().filter(|key| **key == old).for_each(|key| *key = new);
        self.put_record(number, &record)
    }

    #[operation(name = MarkSeen, Computer, role = Reviewer, job = number)]
    pub(crate) fn mark_job_seen(&self, number: u64) -> Result<(), Error> {
        self.job_record(number)?;
        if !self.store.is_read_only() {
            self.store.saved_jobs().mark_seen(number, now())?;
        }
        Ok(())
    }

    /// By its number, the pseudonym of each entry of the shortlist, and the name given in the conversation that it is from.
    #[operation(Computer, role = Recruiter)]
    pub(crate) fn shortlist_people(&self) -> Result<BTreeMap<u64, (String, Option<String>)>, Error> {
        let (followed, mut people) = (self.store.shortlist.followed()?, BTreeMap::new());
        for (number, listed) in self.store.shortlist.all(now())? {
            let thread =
                followed.get(&number).map(|one| self.store.inquiries.get(*one)).transpose()?.flatten();
            people.insert(number, (listed.view.to_string(), thread.and_then(|one| one.stated_name())));
        }
        Ok(people)
    }

    /// One event for the new matches of each search, until the webhook accepts it.
    #[operation(name = ListMatchEvents, Computer)]
    pub(crate) fn match_events(&self) -> Result<Vec<Event>, Error> {
        let mut events = Vec::new();
        for ((job, found), views) in self.unannounced_matches()? {
            let data =
                json!({ "job": job, "title": self.job_record(job)?.draft.advert.title, "views": views });
            let body = json!({ "type": MATCHED_EVENT, "timestamp": found.to_string(), "data": data });
            events.push(Event { id: event_id(job, found), body });
        }
        Ok(events)
    }

    #[operation(Computer)]
    pub(crate) fn acknowledge_match_event(&self, id: Id) -> Result<(), StoreError> {
        let meant = self.unannounced_matches()?.into_keys().find(|(job, found)| event_id(*job, *found) == id);
        meant.map_or(Ok(()), |(job, found)| self.store.saved_jobs().mark_announced(job, found))
    }

    fn unannounced_matches(&self) -> Result<BTreeMap<(u64, Timestamp), Vec<String>>, StoreError> {
        let mut searches = BTreeMap::<_, Vec<_>>::new();
        for (job, found, view) in self.store.saved_jobs().unannounced()? {
            searches.entry((job, found)).or_default().push(view);
        }
        Ok(searches)
    }

    fn job_record(&self, number: u64) -> Result<Record, Error> {
        let text = self.store.saved_jobs().get(number)?.ok_or_else(|| {
            Error::new(Exit::Usage, format!("there is no saved job {number}"), "see `knack job saved`")
                .with_code(Code::SAVED_JOB_NOT_FOUND)
        })?;
        Ok(serde_json::from_str(&text).map_err(|_| StoreError::Entry("saved_jobs"))?)
    }

    fn open_record(&self, number: u64) -> Result<Record, Error> {
        let record = self.job_record(number)?;
        record.filled.map_or(Ok(record), |_| Err(filled(number)))
    }

    fn put_record(&self, number: u64, record: &Record) -> Result<(), Error> {
        Ok(self.store.saved_jobs().put(number, record.filled.is_none(), &encoded(record)?)?)
    }

    fn job_row(&self, number: u64, record: &Record, counts: StageCounts) -> SavedJob {
        let advert = &record.draft.advert;
        let name = |need: &Need| {
            need.any_of().iter().map(|id| self.vocabulary.need_name(id)).collect::<Vec<_>>().join(" or ")
        };
        let names = |needs: &[Need]| needs.iter().map(name).collect();
        SavedJob {
            number,
            title: advert.title.clone(),
            town: advert.town.map(|town| town.label(false)),
            is_remote: advert.modes == [WorkMode::Remote],
            distance_km: record.draft.within().map(|within| within.km),
            filters: record
                .draft
                .search()
                .map(str::to_owned)
                .into_iter()
                .chain(record.draft.filter_terms())
                .collect(),
            required: names(&advert.required),
            preferred: names(&advert.preferred),
            unread: advert.unread.clone(),
            wordings: advert
                .required
                .iter()
                .chain(&advert.preferred)
                .filter_map(|need| Some((name(need), advert.wording(need)?.to_owned())))
                .collect(),
            conditions: advert.conditions(),
            pay: advert.pay_text(),
            questions: advert.questions.iter().map(ToString::to_string).collect(),
            posting: record.postings.last().map(ToString::to_string),
            posting_ends: record.posting_ends,
            searched: record.searched,
            filled: record.filled,
            counts,
            partial: (record.is_partial || record.reading.is_partial()) && record.filled.is_none(),
            hubs: record.reading.hubs.clone(),
            unconfirmed: record.filled.is_none() && self.is_unconfirmed(&record.reading.hubs),
            has_more: record.has_more || record.reading.has_more,
            farther_away: record.farther_away,
        }
    }

    #[operation(role = Anyone)]
    fn job_of_inquiry(&mut self, inquiry: u64) -> Result<Option<u64>, Error> {
        Ok(self.store.saved_jobs().job_of(inquiry)?)
    }

    #[operation(Computer, Internal)]
    fn get_hiring_totals(&mut self) -> Result<HiringTotals, Error> {
        Ok(self.store.hiring_totals()?)
    }
}

pub fn filled(number: u64) -> Error {
    let message = format!("the position of saved job {number} is filled");
    Error::new(Exit::Refused, message, format!("reopen it: `knack job saved reopen {number}`"))
        .with_code(Code::POSITION_FILLED)
}

/// Whether a job can be saved.
pub fn check(draft: &JobDraft) -> Result<(), Error> {
    let advert = &draft.advert;
    crate::api::jobs::PostingOptions::check_keep_days(advert.keep_days)?;
    let title = advert.title.trim();
    let message = if title.is_empty() {
        "no job title was found: enter one, or put it on the advert's first line".to_owned()
    } else if advert.title.len() > PURPOSE_BYTES_MAX || title.contains(char::is_control) {
        format!("the job title must be one line of 1 to {PURPOSE_BYTES_MAX} bytes")
    } else if advert.occupation.is_none()
        && advert.required.is_empty()
        && advert.preferred.is_empty()
        && draft.search().is_none()
    {
        "the job names no occupation and no skill".to_owned()
    } else if draft.distance_km.is_some_and(|km| !(1..=Within::KM_MAX).contains(&km)) {
        format!("the distance must be 1 to {} km", Within::KM_MAX)
    } else if encoded(draft)?.len() > SAVED_JOB_BYTES_MAX {
        format!("the job has more than {} KiB", SAVED_JOB_BYTES_MAX / 1024)
    } else {
        return Ok(());
    };
    Err(Error::new(Exit::Usage, message, "see `knack job save --help`").with_code(Code::SAVED_JOB_INVALID))
}

fn encoded(value: &impl Serialize) -> Result<String, Error> {
    serde_json::to_string(value).map_err(|e| Error::new(Exit::Failed, e.to_string(), "report this"))
}

fn event_id(job: u64, found: Timestamp) -> Id {
    Id::of(format!("{MATCHED_EVENT} {job} {}", found.unix_ms()).as_bytes())
}
