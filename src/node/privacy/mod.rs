//! Who holds the owner's data, and what this home holds on a candidate.

pub mod api;
pub(crate) mod custodians;

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    inquiry::Purpose,
    key::{Did, PublicKey},
    text::shown,
};
use serde_json::json;
use serde_json::{Map, Value};

use super::share::READERS;
use crate::{
    api::{
        Code, ConsentState, Error, Exit, JoinedReport,
        privacy::{CandidateRecord, Recipient},
        search::number::person,
    },
    clock::now,
    open_home::OpenHome,
    store::{Act, NETWORK, Shared},
};

fn key_of(did: &str) -> Option<PublicKey> {
    did.parse::<Did>().ok()?.public_key()
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// All who have neither confirmed a deletion nor reached the end of their retention period.
    #[operation(name = ListRecipients)]
    pub(crate) fn recipients(&self) -> Result<Vec<Recipient>, Error> {
        let (names, surveys) = (self.store.inquiries.stated_names()?, self.store.joined_surveys()?);
        let is_counted_by = |did: &str| {
            let mut of_them = surveys.iter().filter(|one| one.survey.body().surveyor().did().as_str() == did);
            of_them.any(|one| !(one.survey.body().is_leave() && one.is_delivered))
        };
        let (profile, mut all) = (self.home.profile_file().name, BTreeMap::new());
        for (row, consent) in self.consent_rows()? {
            let is_survey = row.purpose_kind == Some(Purpose::Workforce);
            let is_over = row.deleted.is_some() || row.until.is_some_and(|until| until <= now());
            let is_nobody = row.to == NETWORK || row.act == Act::Withdrawn || row.to.starts_with(READERS);
            if is_over || is_nobody || (is_survey && !is_counted_by(&row.to)) {
                continue;
            }
            let reachable = is_survey || consent.recipient.is_some();
            let one = all.entry((row.to.clone(), reachable)).or_insert_with(|| Recipient {
                profile: profile.clone(),
                name: names.get(&row.to).cloned(),
                to: row.to,
                contact: row.contact,
                reachable,
                asked: true,
                ..Recipient::default()
            });
            one.knows_did |= !is_survey && !row.items.contains(&Shared::NoCredential);
            one.asked &= row.state != ConsentState::Given;
            one.entries.push(row.number);
        }
        Ok(all.into_values().collect())
    }

    #[operation(name = ListJoinedSurveys)]
    pub(crate) fn survey_consents(&self) -> Result<Vec<JoinedReport>, Error> {
        let joined = self.store.joined_surveys()?;
        Ok(joined
            .iter()
            .map(|one| self.joined_report(one.survey.body(), !one.survey.body().is_leave()))
            .collect())
    }

    /// `who` is the number of an inquiry, a candidate number, a pseudonym or a DID. It looks wherever an erasure request would.
    #[operation(Computer, role = Recruiter)]
    pub(crate) fn find_candidate(&self, who: &str) -> Result<CandidateRecord, Error> {
        let unknown = || {
            let message = format!(
                "`{}` is no inquiry, candidate number, pseudonym or DID that this home has data on",
                shown(who)
            );
            Error::new(Exit::Usage, message, "to go by a name, find its number in `knack inquiry list`")
                .with_code(Code::CANDIDATE_UNKNOWN)
        };
        let (threads, listed) = (self.store.inquiries.all(true)?, self.store.shortlist.all(now())?);
        let results = self.last_query()?.map(|report| report.results).unwrap_or_default();
        let of_number = threads.iter().find(|(number, _)| number.to_string() == who.trim());
        let mut known = BTreeSet::from_iter(threads.iter().map(|(_, thread)| thread.inquiry.body().view()));
        known.extend(
            listed.iter().map(|(_, one)| one.view).chain(results.iter().filter_map(|one| key_of(&one.view))),
        );
        for job in self.store.saved_jobs().numbers(false)? {
            known.extend(
                self.store.saved_jobs().match_heads(job, now())?.iter().filter_map(|head| key_of(&head.view)),
            );
        }
        known.retain(|view| person(&view.to_string()).eq_ignore_ascii_case(who.trim()));
        if known.len() > 1 {
            let message = format!("several candidates have the number {}", shown(who));
            return Err(Error::new(
                Exit::Usage,
                message,
                "give a number of `knack inquiry list`, or the pseudonym",
            ));
        }
        let named = of_number.map(|(_, thread)| thread.inquiry.body().view()).or(known.pop_first());
        let named = named.or_else(|| key_of(who.trim())).ok_or_else(unknown)?;
        // Each pseudonym with the DID that it has shown, or with itself.
        let mut links = Vec::from_iter(listed.iter().map(|(_, one)| (one.view, one.holder.clone())));
        links.extend(results.iter().filter_map(|one| Some((key_of(&one.view)?, one.holder.clone()))));
        for (number, thread) in &threads {
            let shown = self.store.inquiries.presented(*number)?;
            links.extend(
                shown.map(|(shown, _)| (thread.inquiry.body().view(), shown.link.body().subject.to_string())),
            );
        }
        links.retain(|(view, did)| view.did().as_str() != did);
        let is_meant = |(view, did): &&(PublicKey, String)| *view == named || did == named.did().as_str();
        let dids: BTreeSet<String> = links.iter().filter(is_meant).map(|(_, did)| did.clone()).collect();
        let mut views: BTreeSet<PublicKey> =
            links.iter().filter(|(_, did)| dids.contains(did)).map(|(view, _)| *view).collect();
        if views.is_empty() {
            views.insert(named);
        }

        let mut record = CandidateRecord { dids: dids.into_iter().collect(), ..CandidateRecord::default() };
        for (number, thread) in
            threads.into_iter().filter(|(_, one)| views.contains(&one.inquiry.body().view()))
        {
            record.inquiries.push(number);
            record.summaries.extend(thread.summary.map(|summary| summary.body().content().clone()));
        }
        record
            .shortlist
            .extend(listed.iter().filter(|(_, one)| views.contains(&one.view)).map(|(number, _)| number));
        for one in results.iter().filter(|one| key_of(&one.view).is_some_and(|view| views.contains(&view))) {
            record.results.push(json!({ "result": one, "feedback": self.thumb_of(one.rank)? }));
        }
        for job in self.store.saved_jobs().numbers(false)? {
            for view in &views {
                if let Some(one) = self.store.saved_jobs().application(job, &view.to_string())? {
                    record.matches.push(json!({
                        "job": self.saved_job(job)?.0.title, "good_fit": one.is_good_fit, "note": one.note,
                        "shortlisted": one.is_shortlisted, "milestone": one.milestone,
                    }));
                }
                let Some(found) = self.store.saved_jobs().matched(job, &view.to_string())? else { continue };
                let title = self.saved_job(job)?.0.title;
                record.matches.push(json!({ "job": title, "points": found.points, "reasons": found.lines }));
                record.summaries.push(found.summary.body().content().clone());
            }
        }
        record.summaries.dedup();
        let people: Vec<String> = views.iter().map(ToString::to_string).chain(record.dids.clone()).collect();
        let exports = self.exports_with(&people, false)?.into_iter();
        record.exports.extend(
            exports.map(|one| json!({ "at": one.at.to_string(), "until": one.delete_by.to_string() })),
        );
        record.views = views.into_iter().collect();
        let held =
            record.inquiries.len() + record.shortlist.len() + record.results.len() + record.matches.len();
        if held == 0 { Err(unknown()) } else { Ok(record) }
    }

    #[operation]
    fn get_preferences(&mut self) -> Result<Map<String, Value>, Error> {
        Ok(self.store.preferences()?)
    }
}
