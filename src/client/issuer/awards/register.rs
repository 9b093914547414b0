//! An issuer's register, indexed by credential and by person.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::key::Did;

use crate::{
    api::{Error, IssuedRow, Registered},
    batch::is_same_achievement,
    issuer::{Filter, Issuer},
};

#[derive(Debug)]
pub(crate) struct Register {
    rows: Vec<IssuedRow>,
    by_id: BTreeMap<String, usize>,
    /// By batch, and by DID or lower-case e-mail address.
    by_person: BTreeMap<(Option<String>, String), Vec<usize>>,
}

#[knackmesh_macros::boxed]
impl Register {
    pub async fn read(issuer: Issuer<'_>) -> Result<Self, Error> {
        let rows = issuer.register(&Filter::default()).await?;
        let by_id = rows.iter().enumerate().map(|(at, row)| (row.id.clone(), at)).collect();
        let mut by_person = BTreeMap::<_, Vec<usize>>::new();
        for (at, row) in rows.iter().enumerate() {
            for key in keys(row.subject.as_deref(), &row.registered) {
                by_person.entry(key).or_default().push(at);
            }
        }
        Ok(Register { rows, by_id, by_person })
    }

    pub fn get(&self, id: &str) -> Option<&IssuedRow> {
        self.by_id.get(id).map(|at| &self.rows[*at])
    }

    /// A person's latest badge for an achievement of a batch, found by DID or by e-mail address.
    pub fn latest(&self, did: Option<&Did>, person: &Registered, achievement: &str) -> Option<&IssuedRow> {
        self.latest_first(did, person, achievement, 1).into_iter().next()
    }

    /// The same for up to `most` badges.
    pub fn latest_first(
        &self,
        did: Option<&Did>,
        person: &Registered,
        achievement: &str,
        most: usize,
    ) -> Vec<&IssuedRow> {
        let did = did.map(Did::as_str);
        let differ = |a: Option<&str>, b: Option<&str>| a.zip(b).is_some_and(|(a, b)| a != b);
        let is_meant = |at: &&usize| {
            let row = &self.rows[**at];
            // Siblings and colleagues can share an address.
            let is_somebody_else = differ(did, row.subject.as_deref())
                && differ(person.name.as_deref(), row.registered.name.as_deref());
            !is_somebody_else && row.name.as_ref().is_some_and(|name| is_same_achievement(name, achievement))
        };
        let mut found = BTreeSet::<usize>::new();
        for all in keys(did, person).filter_map(|key| self.by_person.get(&key)) {
            found.extend(all.iter().rev().filter(is_meant).take(most));
        }
        found.into_iter().rev().take(most).map(|at| &self.rows[at]).collect()
    }

    /// From now on, only such badges are found by person.
    pub fn narrow(&mut self, is_such: impl Fn(&IssuedRow) -> bool) {
        for all in self.by_person.values_mut() {
            all.retain(|at| is_such(&self.rows[*at]));
        }
    }
}

fn keys(did: Option<&str>, person: &Registered) -> impl Iterator<Item = (Option<String>, String)> {
    // A column of addresses also holds placeholders such as "none".
    let email = person.email.as_deref().filter(|email| email.contains('@')).map(str::to_lowercase);
    did.map(str::to_owned).into_iter().chain(email).map(|key| (person.batch.clone(), key))
}
