//! The register's valid certificates by person, for the staff map.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    credential::status::Purpose, skill::SkillId, staff_map::Certified, vocabulary::licence, workforce::Claim,
};

use super::issuance::credential_title;
use crate::{
    api::{Error, workforce::name_key},
    clock::now,
    open_home::OpenHome,
    store::pickups::{PickupQuery, PickupRecord, Stage},
};

impl OpenHome {
    /// Collected or not. Employment references are left out, since they go to people who leave.
    pub(crate) fn certificates_by_holder(&self) -> Result<Vec<Vec<Certified>>, Error> {
        let (records, _) = self.store.pickups().list(&PickupQuery::default(), 0, u32::MAX.into())?;
        let addressed = records.iter().filter(|record| !record.email.is_empty());
        let addresses = BTreeMap::from_iter(addressed.map(|record| (name_key(&record.name), &record.email)));
        let mut people = BTreeMap::<String, Vec<Certified>>::new();
        for record in records.iter().filter(|record| record.employment.is_none()) {
            if record.stage == Stage::Revoked
                || record.valid_until.is_some_and(|until| until <= now())
                || self.pickup_mark(record, &Purpose::Revocation)?.is_some()
                || self.pickup_mark(record, &Purpose::Suspension)?.is_some()
            {
                continue;
            }
            // Without an address, the name decides.
            let name = name_key(&record.name);
            let address =
                if record.email.is_empty() { addresses.get(&name).copied() } else { Some(&record.email) };
            let certified = Certified { claims: claims_of(record), until: record.valid_until, ticket: None };
            people.entry(address.cloned().unwrap_or(name)).or_default().push(certified);
        }
        Ok(people.into_values().collect())
    }
}

/// Its skills, and its title unless that only lists them.
fn claims_of(record: &PickupRecord) -> Vec<Claim> {
    let mut skills = BTreeSet::<SkillId>::new();
    for written in &record.skills {
        skills.extend(credential_title(written).map_or_else(|| written.parse().ok(), licence::credential_id));
    }
    if record.achievement != record.labels.join(", ") {
        skills.extend(licence::credential_id(&record.achievement).filter(|id| !licence::is_statutory(id)));
    }
    skills.into_iter().map(|skill| Claim { skill, level: record.level }).collect()
}
