//! A job's candidates, and moving them through its stages.
//!
//! A stage is not stored. It follows from the matches, the conversations and the shortlist, so whatever erases those
//! also changes the pipeline.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use knackmesh_protocol::{
    key::PublicKey,
    ranking::{ScoreLine, Term},
    summary::Summary,
    time::Timestamp,
};

use super::{
    Record,
    fit::{Criteria, holdings},
};
use crate::{
    api::{
        Code, Error, Exit, InquiryState, SkillRow,
        hiring::{
            Candidate, CandidateClaim, CandidatePage, CandidateProfile, CandidateState, Stage, StageCounts,
            Support,
            methods::{ContactMatches, FillPosition, ListCandidates, SetShortlisted},
        },
    },
    clock::now,
    service::OpenHome,
};

/// Everybody who has to do with a job, by pseudonym.
pub(super) struct Pipeline(BTreeMap<String, Entry>);

struct Entry {
    /// Without its profile.
    candidate: Candidate,
    /// For a match: whether it is nearby, and its rank.
    matched: Option<(bool, usize)>,
    was_accepted: bool,
}

impl Pipeline {
    pub fn counts(&self) -> StageCounts {
        let count =
            |is_meant: &dyn Fn(&Entry) -> bool| self.0.values().filter(|entry| is_meant(entry)).count();
        let [matches, contacted, interested, shortlist, closed] =
            Stage::ALL.map(|stage| count(&|entry| entry.is_at(stage)));
        let (new, unread) = (count(&|entry| entry.candidate.is_new), count(&|entry| entry.candidate.unread));
        StageCounts { matches, new, contacted, interested, shortlist, closed, unread }
    }

    pub fn is_erased(&self, view: &str) -> bool {
        self.0.get(view).is_some_and(|entry| entry.candidate.state == CandidateState::Erased)
    }

    fn entry(&self, view: &str) -> Result<&Entry, Error> {
        self.0.get(view).ok_or_else(not_a_candidate)
    }

    fn at(&self, stage: Stage) -> Vec<&Entry> {
        let mut entries: Vec<_> = self.0.values().filter(|entry| entry.is_at(stage)).collect();
        entries.sort_by_key(|Entry { candidate, matched, .. }| {
            match matched.filter(|_| stage == Stage::Matches) {
                Some((is_nearby, rank)) => {
                    (!candidate.can_be_contacted, !is_nearby, !candidate.is_new, rank, None)
                }
                None => (!candidate.unread, false, false, 0, candidate.inquiry.map(Reverse)),
            }
        });
        entries
    }
}

impl Entry {
    fn new(view: String) -> Entry {
        let candidate = Candidate {
            view,
            name: None,
            state: CandidateState::Matched,
            is_new: false,
            can_be_contacted: false,
            inquiry: None,
            unread: false,
            note: None,
            profile: None,
        };
        Entry { candidate, matched: None, was_accepted: false }
    }

    fn is_at(&self, stage: Stage) -> bool {
        if stage == Stage::Matches { self.matched.is_some() } else { self.candidate.state.stage() == stage }
    }
}

impl OpenHome {
    pub(super) fn pipeline(
        &self,
        number: u64,
        record: &Record,
        since: Option<Timestamp>,
    ) -> Result<Pipeline, Error> {
        let mut asked: BTreeMap<u64, bool> = self.store.saved_jobs().inquiries(number)?.into_iter().collect();
        let mut notes = BTreeMap::new();
        if asked.values().any(|is_shortlisted| *is_shortlisted) {
            let listed = self.store.shortlist.all(now())?.into_iter();
            notes.extend(listed.map(|(_, listed)| (listed.view.to_string(), listed.note)));
        }
        let mut applications = BTreeSet::new();
        for key in &record.postings {
            applications.extend(self.applicants(Some(*key))?.iter().map(|applicant| applicant.inquiry));
        }
        for inquiry in &applications {
            asked.entry(*inquiry).or_default();
        }

        let mut entries = BTreeMap::<String, Entry>::new();
        for standing in self.standings(&asked.keys().copied().collect::<Vec<_>>())? {
            let is_flagged = asked.get(&standing.number) == Some(&true) && !standing.erased;
            let note = notes.get(&standing.with).filter(|_| is_flagged).cloned();
            let state = match standing.state {
                _ if standing.erased => CandidateState::Erased,
                InquiryState::Underway => CandidateState::Queued,
                InquiryState::Waiting => CandidateState::Waiting,
                InquiryState::Undeliverable => CandidateState::Undeliverable,
                InquiryState::Unanswered => CandidateState::Unanswered,
                InquiryState::Accepted if note.is_some() => CandidateState::Shortlisted,
                InquiryState::Accepted if applications.contains(&standing.number) => CandidateState::Applied,
                InquiryState::Accepted => CandidateState::Interested,
                InquiryState::Declined => CandidateState::Declined,
                InquiryState::Ended => CandidateState::Ended,
            };
            let entry =
                entries.entry(standing.with.clone()).or_insert_with(|| Entry::new(standing.with.clone()));
            // Of two conversations with one person the later counts, unless only the earlier is shortlisted.
            if entry.candidate.state != CandidateState::Shortlisted {
                entry.was_accepted = standing.was_accepted;
                let candidate = &mut entry.candidate;
                (candidate.state, candidate.name, candidate.note) = (state, standing.name, note);
                (candidate.inquiry, candidate.unread) =
                    (Some(standing.number), standing.unread && !standing.erased);
            }
        }
        for (rank, head) in self.store.saved_jobs().match_heads(number, now())?.into_iter().enumerate() {
            let Entry { candidate, matched, .. } =
                entries.entry(head.view.clone()).or_insert_with(|| Entry::new(head.view.clone()));
            if candidate.state != CandidateState::Erased {
                *matched = Some((head.is_nearby, rank));
                let is_unseen = head.seen.is_none_or(|seen| since.is_some_and(|since| seen >= since));
                candidate.is_new = is_unseen && candidate.inquiry.is_none();
                candidate.can_be_contacted =
                    matches!(candidate.state, CandidateState::Matched | CandidateState::Undeliverable);
            }
        }
        Ok(Pipeline(entries))
    }

    pub(crate) fn candidates(
        &self,
        ListCandidates { number, selection }: ListCandidates,
        has_withdrawn: impl Fn(&PublicKey) -> bool,
    ) -> Result<CandidatePage, Error> {
        let record = self.job_record(number)?;
        let pipeline = self.pipeline(number, &record, selection.since)?;
        let entries = match selection.people.as_slice() {
            [] => pipeline.at(selection.stage),
            people => people.iter().map(|view| pipeline.entry(view)).collect::<Result<_, _>>()?,
        };
        let criteria = Criteria::new(&record.draft.advert, &self.vocabulary);
        let mut candidates = Vec::new();
        for entry in entries.iter().skip(selection.skip).take(selection.most) {
            let mut candidate = entry.candidate.clone();
            let (mut offered, mut proven) = (None, Vec::new());
            if let Some(inquiry) = candidate.inquiry.filter(|_| candidate.state != CandidateState::Erased) {
                let thread = self.thread(inquiry)?;
                proven.extend(self.presented(inquiry, &thread)?.into_iter().flat_map(|report| report.skills));
                offered = thread.summary;
            }
            let kept =
                self.store.saved_jobs().matched(number, &candidate.view)?.filter(|_| entry.matched.is_some());
            let shown = kept
                .map(|kept| (kept.summary, (kept.terms, kept.lines)))
                .or(offered.map(|summary| (*summary, Default::default())));
            // With a yes, the profile may be kept for the retention period.
            let may_show = |summary: &Summary| {
                entry.was_accepted || (summary.is_current(now()) && !has_withdrawn(&summary.view()))
            };
            candidate.profile =
                shown.filter(|(summary, _)| may_show(summary.body())).map(|(summary, terms)| {
                    self.candidate_profile(&record, &criteria, summary.body(), &proven, terms)
                });
            candidates.push(candidate);
        }
        Ok(CandidatePage {
            job: self.job_row(number, &record, pipeline.counts()),
            total: entries.len(),
            candidates,
        })
    }

    fn candidate_profile(
        &self,
        record: &Record,
        criteria: &Criteria<'_>,
        summary: &Summary,
        presented: &[SkillRow],
        (explanation, score_lines): (Vec<Term>, Vec<ScoreLine>),
    ) -> CandidateProfile {
        let content = summary.content();
        let claim = |standing: knackmesh_protocol::ranking::Standing| {
            let shown = presented.iter().find(|row| row.skill == standing.skill);
            CandidateClaim {
                label: shown.map_or_else(
                    || content.label(&standing.skill, &self.vocabulary),
                    |row| row.label.clone(),
                ),
                level: shown.and_then(|row| row.level).unwrap_or(standing.level),
                support: match standing.named {
                    _ if shown.is_some() || standing.award.is_some() => Support::Certificate,
                    true => Support::OnRequest,
                    false => Support::SelfDeclared,
                },
                skill: standing.skill,
            }
        };
        let claims: Vec<_> = self.published_standing(summary).into_iter().map(claim).collect();
        let [required, preferred] = criteria.fits(&holdings(summary), &claims);
        CandidateProfile {
            claims,
            terms: content.terms().clone(),
            area: content.area(),
            distance_km: content.area().zip(record.draft.advert.town).map(|(area, town)| area.km_from(town)),
            hours: content.hours(),
            confirmed: crate::api::search::confirmation::of(summary),
            required,
            preferred,
            explanation,
            score_lines,
            own_words: content.own_words(),
        }
    }

    /// Sends a request to each of `invite.people`, or to nobody.
    pub(crate) fn contact_matches(&mut self, order: ContactMatches) -> Result<Vec<u64>, Error> {
        let ContactMatches { number, mut invite, details } = order;
        let pipeline = self.pipeline(number, &self.open_record(number)?, None)?;
        let (mut named, mut summaries) = (BTreeSet::new(), Vec::new());
        for view in std::mem::take(&mut invite.people).into_iter().filter(|view| named.insert(view.clone())) {
            if !pipeline.entry(&view)?.candidate.can_be_contacted {
                let message = format!("{view} was already contacted about this job");
                let hint = "nothing was sent; leave that person out";
                return Err(Error::new(Exit::Refused, message, hint).with_code(Code::ALREADY_CONTACTED));
            }
            summaries
                .push(self.store.saved_jobs().matched(number, &view)?.ok_or_else(not_a_candidate)?.summary);
        }
        if summaries.is_empty() {
            return Err(Error::new(
                Exit::Usage,
                "there is nobody to contact",
                "see `knack job candidates N`",
            ));
        }
        let inquiries = self.invite_all(&summaries, &invite, &details)?;
        for inquiry in &inquiries {
            self.store.saved_jobs().link(number, *inquiry, false)?;
        }
        Ok(inquiries)
    }

    pub(crate) fn set_shortlisted(
        &self,
        SetShortlisted { number, view, note }: SetShortlisted,
    ) -> Result<(), Error> {
        let pipeline = self.pipeline(number, &self.job_record(number)?, None)?;
        let inquiry = pipeline.entry(&view)?.candidate.inquiry.ok_or_else(|| {
            Error::new(Exit::NotVerified, "this person has not said yes", "contact them first")
                .with_code(Code::CANDIDATE_UNVERIFIED)
        })?;
        if note.is_some() {
            return self.list_accepted(inquiry, note);
        }
        self.store.saved_jobs().link(number, inquiry, false)?;
        let others = self.standings(&self.store.saved_jobs().shortlisted()?)?;
        if others.iter().all(|other| other.with != view) {
            for (entry, listed) in self.store.shortlist.all(now())? {
                if listed.view.to_string() == view {
                    self.store.shortlist.remove(entry)?;
                }
            }
        }
        Ok(())
    }

    /// Ends every open conversation but those with the people hired, and deletes the matches.
    pub(crate) fn fill_position(&mut self, order: FillPosition) -> Result<Vec<u64>, Error> {
        let FillPosition { number, message, hired } = order;
        let mut record = self.open_record(number)?;
        let pipeline = self.pipeline(number, &record, None)?;
        hired.iter().try_for_each(|view| pipeline.entry(view).map(drop))?;
        let mut inquiries: BTreeSet<u64> =
            self.store.saved_jobs().inquiries(number)?.into_iter().map(|(inquiry, _)| inquiry).collect();
        for key in &record.postings {
            inquiries.extend(self.applicants(Some(*key))?.iter().map(|applicant| applicant.inquiry));
        }
        let mut open = self.standings(&Vec::from_iter(inquiries))?;
        open.retain(|one| {
            matches!(one.state, InquiryState::Underway | InquiryState::Waiting | InquiryState::Accepted)
                && !one.erased
                && !hired.contains(&one.with)
        });
        let ended = self.close_inquiries(&open.iter().map(|one| one.number).collect::<Vec<_>>(), &message)?;
        (record.filled, record.has_more, record.farther_away) = (Some(now()), false, 0);
        self.put_record(number, &record)?;
        self.store.saved_jobs().clear_matches(number)?;
        Ok(ended)
    }
}

fn not_a_candidate() -> Error {
    let message = "this person is not a candidate of the job, or has withdrawn their profile";
    Error::new(Exit::Refused, message, "see `knack job candidates N`").with_code(Code::NOT_A_CANDIDATE)
}
