//! Enrolments at the school: certificates that are pre-authorised, and the results that make them pickups.

mod erasure;

use std::collections::BTreeMap;

use knackmesh_protocol::{
    enrolment::{Enrol, Progress},
    growth::has_levels,
    id::{Id, NodeId},
    key::PublicKey,
    limits::{OPEN_ENROLMENTS_MAX, PICKUP_CODE_TTL_MAX_MS},
    notice::Announced,
    role::Offer,
    skill::{Level, SkillId},
    text::shown,
    time::Timestamp,
    vocabulary::licence,
    wire,
};
use serde::{Deserialize, Serialize};

use super::pickups::recipient;
use crate::{
    api::{
        Error,
        issuer::{mailing::NoticeKind, pickup::Certificate},
        jobs::enrolments::{
            CourseCertificate, CourseResult, EnrolledClass, NewResult, ResultReceipt, ResultStatus, Student,
        },
        workspace::Concerned,
    },
    clock::now,
    open_home::OpenHome,
    store::{
        StoreError,
        events::{EventData, EventKind},
        records::{self, Prefix},
    },
};

/// By the digest of each, so that editing a course changes nothing for those who have enrolled.
const CERTIFICATES: Prefix<CourseCertificate> = records::COURSE_CERTIFICATES.of();
const STUDENTS: Prefix<Record> = records::STUDENTS.of();

#[derive(Serialize, Deserialize)]
struct Record {
    /// As the student states it.
    since: Timestamp,
    /// When it arrived, or got its result.
    changed: Timestamp,
    stage: Stage,
    /// In a hosted workspace: the hub's number for the member who has enrolled.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    party: Option<u64>,
}

/// With a result, the name and the address are kept only in the pickup.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Stage {
    Open { certificate: Id, name: String, email: String },
    Passed { pickup: u64 },
    Failed,
    Declined,
}

impl Record {
    /// Its key names the student and the course. This also names the attempt, so that a repeated result cannot end a later one.
    fn id(&self, key: &str) -> Id {
        Id::of(&wire::encode(&(key, self.since)))
    }

    fn result(&self) -> Option<CourseResult> {
        match self.stage {
            Stage::Open { .. } => None,
            Stage::Passed { .. } => Some(CourseResult::Passed),
            Stage::Failed => Some(CourseResult::Failed),
            Stage::Declined => Some(CourseResult::Declined),
        }
    }

    fn pickup(&self) -> Option<u64> {
        if let Stage::Passed { pickup } = self.stage { Some(pickup) } else { None }
    }

    fn event(&self, key: &str) -> EventData {
        EventData { enrolment: Some(self.id(key)), pickup: self.pickup(), ..EventData::default() }
    }
}

impl CourseCertificate {
    /// A certificate states one level, so it is the lowest that the course promises.
    fn of(offer: &Offer) -> CourseCertificate {
        let name = |id: &SkillId| {
            let is_own = licence::slug_id(offer.title()).as_ref() == Some(id);
            let title = if is_own { Some(shown(offer.title())) } else { licence::credential_name(id) };
            title.map_or_else(|| id.to_string(), |name| format!("credential:{name}"))
        };
        let levels = offer.gains().iter().filter(|gain| has_levels(&gain.skill)).map(|gain| gain.level);
        CourseCertificate {
            title: shown(offer.title()),
            skills: offer.gains().iter().map(|gain| name(&gain.skill)).collect(),
            level: levels.min().unwrap_or(Level::MIN),
        }
    }

    fn issued_to(&self, name: &str, email: &str) -> Certificate {
        Certificate {
            batch: Some(month()),
            skills: self.skills.clone(),
            level: Some(self.level),
            code_valid_for_ms: Some(PICKUP_CODE_TTL_MAX_MS),
            ..Certificate::new(name, email, &self.title)
        }
    }
}

fn key_of(student: &NodeId, course: &PublicKey) -> String {
    Id::of(&[student.as_bytes(), course.as_bytes()].concat()).to_string()
}

/// The class of those who pass now.
fn month() -> String {
    crate::clock::today().to_string().chars().take("2027-01".len()).collect()
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// Answers a student whose key the transport has checked. The caller commits.
    pub(crate) fn answer_enrolment(&mut self, student: &NodeId, request: &Enrol) -> Result<Progress, Error> {
        let key = key_of(student, &request.course);
        let setting = STUDENTS.at(&key);
        let kept: Option<Record> = self.store.get(&setting)?;
        let waiting = kept.as_ref().filter(|kept| kept.result().is_none()).map(|kept| kept.event(&key));
        match kept {
            Some(kept) if request.since < kept.since => Ok(Progress::Closed),
            _ if request.cancels => {
                if let Some(cancelled) = waiting {
                    self.store.record_event(EventKind::EnrolmentCancelled, cancelled)?;
                    self.store.remove(&setting)?;
                    self.store.put(records::OPEN_ENROLMENTS, &self.open_enrolments()?.saturating_sub(1))?;
                }
                Ok(Progress::Closed)
            }
            Some(kept) if request.since == kept.since => Ok(match kept.stage {
                Stage::Open { .. } => Progress::Enrolled,
                Stage::Passed { pickup } => {
                    let record = self.pickup_record(pickup)?;
                    self.expect_student(&record, student)?;
                    Progress::Passed(record.secret)
                }
                Stage::Failed => Progress::Failed,
                Stage::Declined => Progress::Closed,
            }),
            _ => {
                let open = self.open_enrolments()? + usize::from(waiting.is_none());
                if open > OPEN_ENROLMENTS_MAX {
                    return Ok(Progress::Unavailable);
                }
                let Some(stage) = self.pre_authorise(request)? else { return Ok(Progress::Closed) };
                if let Some(replaced) = waiting {
                    self.store.record_event(EventKind::EnrolmentCancelled, replaced)?;
                }
                let record = Record { since: request.since, changed: now(), stage, party: None };
                self.store.record_event(EventKind::EnrolmentReceived, record.event(&key))?;
                self.store.put(&setting, &record)?;
                self.store.put(records::OPEN_ENROLMENTS, &open)?;
                let received = self.store.get(records::ENROLMENTS_RECEIVED)?.unwrap_or(0);
                self.store.put(records::ENROLMENTS_RECEIVED, &(received + 1))?;
                Ok(Progress::Enrolled)
            }
        }
    }

    /// Signs the course's certificate on trial, so that a pass cannot fail on its content. `None` if the enrolment is refused.
    fn pre_authorise(&mut self, request: &Enrol) -> Result<Option<Stage>, Error> {
        let notices = self.own_notices()?.notices;
        let posting = notices.iter().find(|own| own.key() == request.course);
        let posting = posting.filter(|own| own.is_open(now()) && own.details().takes_enrolments);
        let (Some(Announced::Offer(offer)), Ok((name, email))) =
            (posting.map(|own| own.notice.body().content()), recipient(&request.name, &request.email))
        else {
            return Ok(None);
        };
        let certificate = CourseCertificate::of(offer);
        self.draft_pickup(certificate.issued_to(&name, &email))?;
        let id = Id::of(&wire::encode(&certificate));
        self.store.put(&CERTIFICATES.at(id), &certificate)?;
        Ok(Some(Stage::Open { certificate: id, name, email }))
    }

    #[operation(name = CountOpenEnrolments, Computer)]
    pub(crate) fn open_enrolments(&self) -> Result<usize, Error> {
        Ok(self.store.get(records::OPEN_ENROLMENTS)?.unwrap_or(0))
    }

    fn course_certificate(&self, id: Id) -> Result<CourseCertificate, StoreError> {
        self.store.get(&CERTIFICATES.at(id))?.ok_or(StoreError::Entry("settings"))
    }

    #[operation(name = ListEnrolledClasses, Computer, role = Issuer)]
    pub(crate) fn enrolled_classes(&self) -> Result<Vec<EnrolledClass>, Error> {
        let mut students = BTreeMap::<Id, Vec<Student>>::new();
        for (key, record) in self.store.settings_under(STUDENTS)? {
            let id = record.id(&key);
            if let Stage::Open { certificate, name, email } = record.stage {
                students.entry(certificate).or_default().push(Student {
                    id,
                    name,
                    email,
                    enrolled: record.changed,
                    is_duplicate: false,
                });
            }
        }
        let mut classes = Vec::new();
        for (id, mut students) in students {
            students.sort_by_cached_key(|student| student.name.to_lowercase());
            let certificate = self.course_certificate(id)?;
            let mut listed = BTreeMap::<String, usize>::new();
            let keys = |one: &Student| {
                [one.name.to_lowercase(), one.email.clone()].into_iter().filter(|key| !key.is_empty())
            };
            students.iter().flat_map(keys).for_each(|key| *listed.entry(key).or_default() += 1);
            for one in &mut students {
                let earlier = self.store.pickups().of_person(&one.name, &one.email, &month())?;
                one.is_duplicate = keys(one).any(|key| listed.get(&key) > Some(&1))
                    || earlier.iter().any(|pickup| pickup.achievement == certificate.title);
            }
            classes.push(EnrolledClass { id, certificate, students });
        }
        classes.sort_by(|one, other| one.certificate.title.cmp(&other.certificate.title));
        Ok(classes)
    }

    /// Records a result for those of these students who have none.
    /// Output: The numbers of the new pickups.
    #[operation(Computer, Capacity, role = Issuer, logs = "results")]
    pub(crate) fn mark_results(&mut self, students: &[Id], passed: bool) -> Result<Vec<u64>, Error> {
        let result = if passed { CourseResult::Passed } else { CourseResult::Failed };
        let results = Vec::from_iter(students.iter().map(|&enrolment| NewResult { enrolment, result }));
        let receipts = self.record_results(&results)?.into_iter();
        Ok(receipts.filter(|one| one.status == ResultStatus::Recorded).filter_map(|one| one.pickup).collect())
    }

    /// Results are deleted once their codes have expired.
    #[operation(tuple, Computer, Capacity, role = Issuer, logs = "results")]
    pub(crate) fn record_results(&mut self, results: &[NewResult]) -> Result<Vec<ResultReceipt>, Error> {
        let (time, mut known) = (self.trusted_time()?, BTreeMap::new());
        for (key, record) in self.store.settings_under(STUDENTS)? {
            if record.result().is_some() && time.get().since_ms(record.changed) > PICKUP_CODE_TTL_MAX_MS {
                self.store.remove(&STUDENTS.at(key))?;
            } else {
                known.insert(record.id(&key), (key, record));
            }
        }
        let mut receipts = Vec::new();
        for &NewResult { enrolment, result } in results {
            let (status, pickup) = match known.get_mut(&enrolment) {
                Some((key, record)) => (self.record_result(key, record, result)?, record.pickup()),
                None => (ResultStatus::Unknown, None),
            };
            receipts.push(ResultReceipt { enrolment, status, pickup });
        }
        Ok(receipts)
    }

    /// Each student who passes gets a pickup of her own, also a namesake.
    fn record_result(
        &mut self,
        key: &str,
        record: &mut Record,
        result: CourseResult,
    ) -> Result<ResultStatus, Error> {
        let Stage::Open { certificate, name, email } = &record.stage else {
            let is_same = record.result() == Some(result);
            return Ok(if is_same { ResultStatus::Repeated } else { ResultStatus::Conflict });
        };
        let (stage, kind) = match result {
            CourseResult::Passed => {
                let certificate = self.course_certificate(*certificate)?.issued_to(name, email);
                let mut pickup = self.draft_pickup(certificate)?;
                self.new_check_link(&mut pickup)?;
                self.store.pickups().put(&mut pickup)?;
                self.admit_pickup(&pickup)?;
                self.concerns(Concerned::Recipient(pickup.number));
                (Stage::Passed { pickup: pickup.number }, EventKind::EnrolmentPassed)
            }
            CourseResult::Failed => (Stage::Failed, EventKind::EnrolmentFailed),
            CourseResult::Declined => (Stage::Declined, EventKind::EnrolmentDeclined),
        };
        // Whoever passes gets the certificate's e-mail.
        if result != CourseResult::Passed {
            let notice =
                if result == CourseResult::Failed { NoticeKind::Failed } else { NoticeKind::Declined };
            self.notify_student(key, notice, self.course_certificate(*certificate)?.title, email)?;
        }
        (record.stage, record.changed) = (stage, now());
        self.store.put(&STUDENTS.at(key), &*record)?;
        self.store.put(records::OPEN_ENROLMENTS, &self.open_enrolments()?.saturating_sub(1))?;
        self.store.record_event(kind, record.event(key))?;
        Ok(ResultStatus::Recorded)
    }
}
