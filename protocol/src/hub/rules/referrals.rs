//! Reports that a hub passes on to the hubs that confirm or host their subjects. None holds anything of its reporter.
//!
//! Specification: `spec/hub-directory.md`, "Passing a report on".

use serde::{Deserialize, Serialize};

use super::{
    Hub, Result, cases,
    marks::DAY_MS,
    partners,
    tables::{ALL, Table},
};
use crate::{
    hub::{
        HubAddress,
        cases::{Report, Reported},
        moderation::{Attempt, Matter, Objection, Partner, Referral},
        series::hub_of,
        storage::Storage,
    },
    id::{Id, NodeId},
    key::Did,
    limits::{REFERRAL_REPEAT_MS, REFERRAL_RETRY_MAX_MS, REFERRAL_TTL_MS, REFERRALS_MAX},
    time::Timestamp,
};

/// The pause after the first failure; it doubles with each further one.
const FIRST_RETRY_MS: u64 = 60_000;

#[derive(Serialize, Deserialize)]
struct Schedule {
    reference: Id,
    /// The receiver's name.
    name: String,
    case: Option<u64>,
    due: Timestamp,
    until: Timestamp,
    failures: u32,
}

fn followed(storage: &dyn Storage, hub: &NodeId) -> Result<Option<Partner>> {
    hub.key().map_or(Ok(None), |key| partners::followed(storage, &key))
}

impl Hub {
    /// The other hubs that confirm, list or host an item's author, each with its name.
    #[doc(hidden)]
    pub fn hubs_behind(&self, storage: &dyn Storage, item: &Reported) -> Result<Vec<(HubAddress, String)>> {
        let (did, host) = match item {
            Reported::Posting(lease) => {
                let notice = lease.body();
                (notice.is_vouched().then(|| notice.by().clone()), notice.details().hub_node.clone())
            }
            Reported::Request { inquiry, .. } => (Some(inquiry.body().seeker().did()), None),
            Reported::Profile(summary) => (None, hub_of(summary.body()).cloned()),
            Reported::Link(_) | Reported::Nothing | Reported::Sender(_) => (None, None),
        };
        let listing = did.map_or(Ok(Vec::new()), |did| self.partners_listing(storage, &did))?;
        let mut hubs = Vec::from_iter(listing.into_iter().map(|partner| (partner.address, partner.name)));
        if let Some(host) =
            host.filter(|host| *host != self.id && hubs.iter().all(|(hub, _)| hub.node != *host))
        {
            hubs.push(match followed(storage, &host)? {
                Some(partner) => (partner.address, partner.name),
                None => (HubAddress::of(host), String::new()),
            });
        }
        for (hub, name) in hubs.iter_mut().filter(|(_, name)| name.is_empty()) {
            *name = hub.node.to_string();
        }
        Ok(hubs)
    }

    /// Those that confirm a DID, or else those that have invited it or barred it.
    fn partners_listing(&self, storage: &dyn Storage, did: &Did) -> Result<Vec<Partner>> {
        let mut listing = partners::confirming(storage, did)?;
        if listing.is_empty() {
            listing = partners::barring(storage, did)?;
            for partner in self.partners(storage)? {
                let signed = partner.key().map_or(Ok(None), |hub| self.directory(storage, &hub))?;
                let lists =
                    signed.is_some_and(|all| all.body().organisations.iter().any(|one| one.did == *did));
                listing.extend(lists.then_some(partner));
            }
        }
        Ok(listing)
    }

    /// Passes a case's report on, with the operator's `note` in place of the reporter's. Returns the receivers' names.
    pub(super) fn refer_case(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        number: u64,
        note: &str,
    ) -> Result<Result<Vec<String>, Objection>> {
        let Some(mut case) = self.case(storage, number)? else { return Ok(Err(Objection::Unknown)) };
        let Matter::Report(report) = &case.matter else { return Ok(Err(Objection::Unknown)) };
        let report = Report::new(report.ground, note.to_owned(), report.item.clone());
        let names = self.refer(storage, now, (Some(number), case.at), report)?;
        case.passed_to.extend(names.iter().flatten().map(|name| (name.clone(), false)));
        cases::save(storage, &case).map(|()| names)
    }

    /// Queues a report for each hub behind its item. `opened` tells it from others with the same content.
    pub(super) fn refer(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        (case, opened): (Option<u64>, Timestamp),
        mut report: Report,
    ) -> Result<Result<Vec<String>, Objection>> {
        let hubs = self.hubs_behind(storage, &report.item)?;
        if let Reported::Request { inquiry, .. } = &report.item {
            report.item = Reported::Sender(inquiry.body().seeker().did());
        }
        if hubs.is_empty() {
            return Ok(Err(Objection::Unknown));
        }
        if !report.is_legal() {
            return Ok(Err(Objection::Illegal));
        }
        if storage.rows::<Schedule>(&Table::Referral.key(&[]), ALL)?.len() + hubs.len() > REFERRALS_MAX {
            return Ok(Err(Objection::Full));
        }
        let until = now.plus_ms(REFERRAL_TTL_MS);
        for (to, name) in hubs.iter().cloned() {
            let reference =
                self.keyed("referral", &[&crate::wire::encode(&(case, opened, &to.node, &report))]);
            let schedule = Schedule { reference, name, case, due: now, until, failures: 0 };
            storage.write(&Table::Referral.key(&[&reference.0]), &schedule, Some(until))?;
            let referral = Referral { reference, to, report: report.clone() };
            storage.write(&Table::ReferralBody.key(&[&reference.0]), &referral, Some(until))?;
        }
        Ok(Ok(hubs.into_iter().map(|(_, name)| name).collect()))
    }

    /// At most `limit` referrals that are due, and when the first of all is.
    #[doc(hidden)]
    pub fn due_referrals(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        limit: usize,
    ) -> Result<(Vec<Referral>, Option<Timestamp>)> {
        let (mut all, mut due) = (storage.rows::<Schedule>(&Table::Referral.key(&[]), ALL)?, Vec::new());
        all.retain(|(_, one)| now.max(one.due) < one.until);
        all.sort_by_key(|(_, one)| one.due);
        for (_, one) in all.iter().filter(|(_, one)| one.due <= now).take(limit) {
            if let Some(referral) = storage.read::<Referral>(&Table::ReferralBody.key(&[&one.reference.0]))? {
                // A partner may have moved meanwhile.
                let moved = followed(storage, &referral.to.node)?.map(|partner| partner.address);
                due.push(Referral { to: moved.unwrap_or(referral.to), ..referral });
            }
        }
        Ok((due, all.first().map(|(_, one)| one.due)))
    }

    /// Schedules what follows an attempt.
    #[doc(hidden)]
    pub fn note_referral(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        reference: Id,
        attempt: Attempt,
    ) -> Result<()> {
        let key = Table::Referral.key(&[&reference.0]);
        let Some(mut one) = storage.read::<Schedule>(&key)? else { return Ok(()) };
        if attempt == Attempt::Failed {
            one.due = now.plus_ms(REFERRAL_RETRY_MAX_MS.min(FIRST_RETRY_MS << one.failures.min(16)));
            one.failures += 1;
        } else {
            (one.due, one.until) = (now.plus_ms(DAY_MS), one.until.min(now.plus_ms(REFERRAL_REPEAT_MS)));
            storage.reschedule(&Table::ReferralBody.key(&[&reference.0]), one.until)?;
            if let Some(mut case) = one.case.take().map_or(Ok(None), |number| self.case(storage, number))? {
                case.passed_to.insert(one.name.clone(), true);
                cases::save(storage, &case)?;
            }
        }
        storage.write(&key, &one, Some(one.until))
    }
}
