//! The shortlist: people who were verified or accepted an inquiry, until the end of what was undertaken towards them.

use knackmesh_protocol::{
    hub::series::hub_of, signed::Signed, skill::Tier, summary::Summary, time::Timestamp, wire,
};

use super::verdicts::Grounds;
use crate::{
    api::{
        Code, Error, Exit, FoundRow, InquiryState, PresentedReport, ScoreFile, SkillRow,
        search::candidate::Candidate,
    },
    clock::now,
    open_home::OpenHome,
    store::{Listed, StoreError, Thread},
};

/// For how long a query's results are kept where it did not say so.
pub(crate) const RETENTION_DAYS: u32 = 30;

#[knackmesh_macros::operations]
impl OpenHome {
    /// An entry as it verifies today.
    pub(crate) fn reverified<'t>(
        &self,
        listed: &Listed,
        asked: impl Iterator<Item = &'t (u64, Thread)>,
        current: Option<&Signed<Summary>>,
    ) -> Result<FoundRow, Error> {
        let found: FoundRow =
            serde_json::from_str(&listed.found).map_err(|_| StoreError::Entry("shortlist"))?;
        for (number, thread) in asked.filter(|_| !found.checks.is_empty()) {
            if let Some(PresentedReport { skills, recognised, checks, .. }) =
                self.presented(*number, thread)?
                && found.checks.iter().all(|old| checks.iter().any(|new| new.id == old.id))
            {
                return Ok(FoundRow {
                    skills,
                    recognised,
                    checks,
                    explanation: found.explanation.clone(),
                    ..found
                });
            }
        }
        self.found_again(listed, found, current)
    }

    pub(crate) fn shortlist_accepted(&self, inquiry: u64, note: &str) -> Result<(), Error> {
        self.list_accepted(inquiry, given(note))
    }

    pub(crate) fn remove_from_shortlist(&self, number: u64) -> Result<(), Error> {
        let listed =
            self.store.shortlist.all(Timestamp::EPOCH)?.into_iter().find(|(entry, _)| *entry == number);
        let Some(view) = listed.map(|(_, listed)| listed.view.to_string()) else {
            let message = format!("there is no number {number} on the shortlist");
            return Err(Error::new(Exit::Usage, message, "see `knack shortlist list`")
                .with_code(Code::NOT_SHORTLISTED));
        };
        for (job, _) in self.store.saved_jobs().applications_of(&view)? {
            self.store.saved_jobs().change_application(job, &view, |one| one.is_shortlisted = false)?;
        }
        Ok(self.store.shortlist.remove(number).map(drop)?)
    }

    /// Takes somebody off a job's shortlist, and off the whole one unless another job has them.
    pub(crate) fn unlist(&self, job: u64, view: &str) -> Result<(), Error> {
        let mut was_listed = false;
        self.store
            .saved_jobs()
            .change_application(job, view, |one| was_listed = std::mem::take(&mut one.is_shortlisted))?;
        if was_listed && !self.relist(view)? {
            for (entry, listed) in self.store.shortlist.all(now())? {
                if listed.view.to_string() == view {
                    self.store.shortlist.remove(entry)?;
                }
            }
        }
        Ok(())
    }

    /// Makes a person's entry from an application that is still shortlisted. Returns whether there is one.
    pub(crate) fn relist(&self, view: &str) -> Result<bool, StoreError> {
        let jobs = self.store.saved_jobs();
        for (job, one) in jobs.applications_of(view)?.into_iter().filter(|(_, one)| one.is_shortlisted) {
            let is_listed = |inquiry| self.list_accepted(inquiry, Some(one.note.clone())).is_ok();
            if jobs.conversations_of(job, view)?.into_iter().any(is_listed) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    pub(crate) fn list_found(&self, rank: usize, note: &str) -> Result<(), Error> {
        let (report, summary) = self.found_at(rank)?;
        let sought = report.wording();
        let until = self.query_retention_end(&report)?;
        let row = report.results.into_iter().find(|row| row.rank == rank && has_proof(row));
        let Some(row) = row else {
            let message = format!("number {rank} has not proven anything to you");
            let hint = format!(
                "ask them first: `knack inquiry send {rank} --role JOB --contact EMAIL`; then `knack shortlist add --inquiry N`"
            );
            return Err(Error::new(Exit::NotVerified, message, hint));
        };
        let (found, contact) = (found_of(&row), None);
        let has_grounds = |presented: &Option<_>| presented.is_some() || row.checks.is_empty();
        let grounds =
            Some(self.presented_at(rank)?).filter(has_grounds).map(|one| Grounds::new(summary.body(), one));
        self.list(row.holder, &summary, until, sought, contact, given(note), (&found, grounds)).map(drop)
    }

    /// Also puts the person on the shortlist of the saved job that the inquiry belongs to. Without a note, an earlier one stays.
    pub(crate) fn list_accepted(&self, number: u64, note: Option<String>) -> Result<(), Error> {
        let (report, thread) = self.inquiry(number)?;
        let job = self.store.saved_jobs().job_of(number)?;
        let retention_end = self.store.inquiries.retention_end(number, &thread)?;
        let acceptance = report.letters.iter().find(|letter| !letter.own && letter.kind == "accepted");
        let (Some(acceptance), Some(summary), InquiryState::Accepted) =
            (acceptance, thread.summary, report.row.state)
        else {
            let message = format!("nobody has accepted inquiry {number}");
            return Err(Error::new(Exit::NotVerified, message, "see `knack inquiry list`")
                .with_code(Code::CANDIDATE_UNVERIFIED));
        };
        let unproven = FoundRow {
            skills: Vec::new(),
            recognised: false,
            score: None,
            explanation: Vec::new(),
            checks: Vec::new(),
        };
        let (holder, until, found) = match report.presented {
            Some(PresentedReport { holder, kept_until, skills, recognised, checks, .. })
                if checks.iter().any(|row| !row.has_failed()) =>
            {
                (holder, kept_until, FoundRow { skills, recognised, checks, ..unproven })
            }
            Some(_) if job.is_none() => {
                let message = format!("what was presented for inquiry {number} does not verify");
                return Err(Error::new(
                    Exit::NotVerified,
                    message,
                    format!("see `knack inquiry show {number}`"),
                )
                .with_code(Code::CANDIDATE_UNVERIFIED));
            }
            _ => (report.row.with, retention_end.unwrap_or_default(), unproven),
        };
        if until <= now() {
            let message = format!("the retention period of inquiry {number} has ended");
            return Err(Error::new(Exit::NotVerified, message, "send a new inquiry"));
        }
        let mut note = note;
        if let Some(job) = job {
            self.store.saved_jobs().change_application(job, &summary.body().view().to_string(), |one| {
                (one.is_asked, one.is_shortlisted, one.at) = (true, true, now());
                note = note.take().or_else(|| given(&one.note));
                one.note = note.clone().unwrap_or_default();
            })?;
        }
        let contact = acceptance.contact.clone();
        // An entry that keeps the contact details of another conversation goes on following that one.
        if self
            .list(holder.clone(), &summary, until, report.row.role, contact.clone(), note, (&found, None))?
            .contact
            == contact
        {
            self.store.shortlist.follow(&holder, number)?;
        }
        Ok(())
    }

    #[expect(clippy::too_many_arguments, reason = "each is a column")]
    fn list(
        &self,
        holder: String,
        summary: &Signed<Summary>,
        until: Timestamp,
        sought: String,
        contact: Option<String>,
        note: Option<String>,
        (found, grounds): (&FoundRow, Option<Grounds>),
    ) -> Result<Listed, Error> {
        let found = serde_json::to_string(found).unwrap_or_default();
        let grounds = grounds.as_ref().map(wire::encode).unwrap_or_default();
        // An application's summary has no lease: its consent lasts for the retention period.
        let is_application = summary.body().application().is_some();
        let (view, published_until) =
            (summary.body().view(), if is_application { until } else { summary.body().expires() });
        let (keeps_note, note) = (note.is_none(), note.unwrap_or_default());
        let hub = hub_of(summary.body()).filter(|_| !is_application).cloned();
        let mut listed = Listed {
            is_restricted: hub.is_some() && summary.is_restricted(),
            hub,
            holder,
            view,
            published_until,
            at: now(),
            until,
            sought,
            contact,
            note,
            found,
            grounds,
        };
        let mut all = self.store.shortlist.all(now())?.into_iter();
        if let Some((_, earlier)) = all.find(|(_, earlier)| earlier.holder == listed.holder) {
            if keeps_note {
                listed.note = earlier.note;
            }
            // Contact details were given for a role, and for no longer than its retention period.
            if listed.contact.is_none() && earlier.contact.is_some() {
                (listed.contact, listed.sought) = (earlier.contact, earlier.sought);
                listed.until = listed.until.min(earlier.until);
            }
        }
        self.store.shortlist.put(&listed)?;
        Ok(listed)
    }

    /// Lets the entries of members follow what these publish now.
    pub(crate) fn follow_on_shortlist(&self, profiles: &[Signed<Summary>]) -> Result<(), StoreError> {
        let of_conversations = self.store.shortlist.followed()?;
        for (number, listed) in self.store.shortlist.all(now())? {
            let Some(profile) = profiles.iter().find(|one| one.body().view() == listed.view) else {
                continue;
            };
            let is_of_search = !of_conversations.contains_key(&number);
            // An applicant's entry does not depend on what she publishes.
            if listed.hub.is_none() && !is_of_search {
                continue;
            }
            let mut later = Listed {
                hub: hub_of(profile.body()).cloned(),
                is_restricted: profile.is_restricted(),
                published_until: profile.body().expires(),
                ..listed.clone()
            };
            if is_of_search && Grounds::of(&listed).is_none_or(|grounds| grounds.is_substitute) {
                later.grounds = wire::encode(&Grounds::substitute(profile.body()));
            }
            if later != listed {
                self.store.shortlist.put(&later)?;
            }
        }
        Ok(())
    }

    /// All that the score of a result was made from.
    #[operation(name = GetScoreFile, Computer, role = Recruiter)]
    pub(crate) fn score_file(&self, rank: usize) -> Result<ScoreFile, Error> {
        let (report, summary) = self.found_at(rank)?;
        let found = report.results.into_iter().find(|row| row.rank == rank).ok_or_else(|| {
            let message = format!("number {rank} has no score: nothing was proven");
            Error::new(Exit::Usage, message, "name a rank of the results")
        })?;
        Ok(ScoreFile { statement: found.statement, summary: wire::hex(&summary.encode()) })
    }
}

fn given(note: &str) -> Option<String> {
    (!note.is_empty()).then(|| note.to_owned())
}

/// Whether anything is proven, if only as of an old status list.
fn has_proof(row: &Candidate) -> bool {
    row.claims.iter().any(|claim| claim.proven)
        || row.checks.iter().any(|row| row.unrevoked_as_of().is_some())
}

fn found_of(row: &Candidate) -> FoundRow {
    let proven = row.claims.iter().filter(|claim| claim.proven);
    let skill = |claim: &crate::api::ClaimRow| SkillRow {
        skill: claim.skill.clone(),
        label: claim.label.clone(),
        level: claim.level,
        evidence: claim.tier == Tier::Evidence,
    };
    FoundRow {
        skills: proven.map(skill).collect(),
        recognised: row.recognised,
        score: Some(row.score),
        explanation: row.explanation.clone(),
        checks: row.checks.clone(),
    }
}
