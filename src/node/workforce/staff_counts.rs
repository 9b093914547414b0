//! Disclosure control for the staff map: the only way from consents to numbers.
//!
//! Every count is rounded down to a multiple of [`STAFF_CONSENTS_MIN`]. Rounding alone would show the person who
//! completes a multiple, so the counts are also a stored snapshot, which is replaced only when that many lists differ
//! from it.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    id::Id,
    limits::{STAFF_CONSENTS_MIN, STAFF_EXPIRING_MS},
    skill::SkillId,
    staff_map::Certified,
    time::Timestamp,
    wire,
    workforce::{Claim, Row, count},
};
use serde::{Deserialize, Serialize};

use super::tally::covering;
use crate::{
    api::{Error, staff_map::SourceCounts},
    open_home::OpenHome,
    store::records::{self, Key},
};

const SNAPSHOT: Key<Snapshot> = records::STAFF_SNAPSHOT.of();

#[derive(Default, Serialize, Deserialize)]
struct Snapshot {
    /// The digest of each counted list, by the name of its consent's row. A deleted list has none.
    lists: BTreeMap<String, Option<Id>>,
    counts: SourceCounts,
}

/// What one person adds to the counts.
#[derive(Serialize)]
pub(super) struct SkillList {
    all: Vec<Claim>,
    certified: Vec<Claim>,
    stated: Vec<Claim>,
    expiring: Vec<Claim>,
}

impl SkillList {
    pub(super) fn new(stated: &[Claim], certificates: &[Certified], now: Timestamp) -> SkillList {
        let valid_at = |at: Timestamp| {
            let valid = certificates.iter().filter(|one| one.until.is_none_or(|until| at < until));
            Vec::from_iter(BTreeSet::from_iter(valid.flat_map(|one| one.claims.clone())))
        };
        let without = |claims: &[Claim], others: &[Claim]| {
            let skills = BTreeSet::from_iter(others.iter().map(|one| &one.skill));
            Vec::from_iter(claims.iter().filter(|one| !skills.contains(&one.skill)).cloned())
        };
        let certified = valid_at(now);
        SkillList {
            all: [stated, certified.as_slice()].concat(),
            stated: without(stated, &certified),
            expiring: without(&certified, &valid_at(now.plus_ms(STAFF_EXPIRING_MS))),
            certified,
        }
    }
}

impl OpenHome {
    /// Counts in multiples of `step`. `pools` adds the counts with narrower skills and substitutes.
    pub(super) fn count_lists(&self, lists: &[&SkillList], step: u32, pools: bool) -> SourceCounts {
        let rows = |part: fn(&SkillList) -> &[Claim]| -> Vec<Row> {
            count(lists.iter().map(|list| part(list)), |skill: &SkillId| [skill.clone()], step).rows
        };
        let all = Vec::from_iter(lists.iter().filter(|_| pools).map(|list| list.all.as_slice()));
        let covered = covering(&all, &self.vocabulary);
        let counted_as = |skill: &SkillId| covered.get(skill).cloned().unwrap_or_default();
        SourceCounts {
            people: lists.len() as u32 / step * step,
            all: rows(|list| list.all.as_slice()),
            certified: rows(|list| list.certified.as_slice()),
            stated: rows(|list| list.stated.as_slice()),
            expiring: rows(|list| list.expiring.as_slice()),
            pooled: count(all.iter().copied(), counted_as, step).rows,
        }
    }

    /// The counts that the employer may see of these lists.
    pub(super) fn disclosed_counts(
        &self,
        lists: &BTreeMap<String, SkillList>,
    ) -> Result<SourceCounts, Error> {
        let last = self.store.get(SNAPSHOT)?.unwrap_or_default();
        let digests: BTreeMap<String, Option<Id>> =
            lists.iter().map(|(name, list)| (name.clone(), Some(Id::of(&wire::encode(list))))).collect();
        let changed = digests.iter().filter(|(name, digest)| last.lists.get(*name) != Some(*digest)).count();
        let gone = last.lists.keys().filter(|name| !digests.contains_key(*name)).count();
        // A snapshot that is not stored would be made again at each load.
        if changed + gone < STAFF_CONSENTS_MIN || self.store.is_read_only() {
            return Ok(last.counts);
        }
        self.store.expedite();
        if lists.len() < STAFF_CONSENTS_MIN {
            self.store.remove(SNAPSHOT)?;
            return Ok(SourceCounts::default());
        }
        let counts = self.count_lists(&Vec::from_iter(lists.values()), STAFF_CONSENTS_MIN as u32, true);
        let next = Snapshot { lists: digests, counts };
        self.store.set_muted(SNAPSHOT, &next)?;
        Ok(next.counts)
    }

    /// Deletes the digests of deleted lists, from which a short one could be guessed.
    pub(super) fn forget_staff_lists(&self, names: &[String]) -> Result<(), Error> {
        let Some(mut snapshot) = self.store.get(SNAPSHOT)? else { return Ok(()) };
        let mut is_changed = false;
        for name in names {
            is_changed |= snapshot.lists.get_mut(name).and_then(Option::take).is_some();
        }
        if snapshot.lists.values().all(Option::is_none) {
            self.store.remove(SNAPSHOT)?;
        } else if is_changed {
            self.store.set_muted(SNAPSHOT, &snapshot)?;
        }
        Ok(())
    }
}
