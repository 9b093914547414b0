//! What is held of contracts of teams, and of surveys.

use std::sync::Arc;

use knackmesh_protocol::{
    id::{Id, NodeId},
    key::{Did, PublicKey},
    limits::{SURVEY_PEOPLE_MAX, TEAM_BYTES_MAX, TEAM_PARTS_MAX, TEAMS_MAX},
    signed::Signed,
    team::Part,
    time::Timestamp,
    wire,
    workforce::{Map, Survey},
};
use rusqlite::params;
use serde::{Deserialize, Serialize};

use super::{Store, StoreError, database::Database, integer, natural, records};

pub(super) const TABLES: &str = "
    create table teams (id blob primary key, value blob not null) strict, without rowid;
    create table team_parts (
        contract blob, id blob, rank integer not null, value blob not null, primary key (contract, id)
    ) strict, without rowid;
    create table surveyed (
        organisation text, employee blob, until integer not null, value blob not null,
        primary key (organisation, employee)
    ) strict, without rowid;";

/// Contracts that this home holds, with all that belongs to them, and employees that it counts.
pub struct Teams(Arc<Database>);

/// What this home knows of a contract besides its parts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Team {
    /// Nodes that hold it, too.
    pub nodes: Vec<NodeId>,
    /// Since when it is held.
    pub since: Timestamp,
    /// What its owner was awarded, by the ids in the home.
    pub awarded: Vec<Id>,
}

/// A survey that this home makes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OwnSurvey {
    /// Of whose staff.
    pub organisation: Did,
    /// By how many people numbers are rounded down.
    pub k: u32,
    /// Who is in the last map.
    pub counted: Vec<PublicKey>,
    /// The last map.
    pub map: Option<Signed<Map>>,
}

/// A survey in which the owner of this home is counted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Joined {
    /// The last consent, or its end.
    pub survey: Signed<Survey>,
    /// The surveyor's node.
    pub node: NodeId,
    /// Whether the surveyor has it.
    pub is_delivered: bool,
}

impl Teams {
    pub(super) fn of(database: &Arc<Database>) -> Self {
        Teams(database.clone())
    }

    /// Every contract.
    ///
    /// # Errors
    /// When an entry is damaged.
    pub fn all(&self) -> Result<Vec<(Id, Team)>, StoreError> {
        let teams = self.0.keyed("teams", "select id, value from teams", [])?;
        Ok(teams.into_iter().map(|(id, team)| (Id(id), team)).collect())
    }

    #[doc(hidden)]
    pub fn has_any(&self) -> Result<bool, StoreError> {
        Ok(natural(self.0.scalar("select count(*) from teams", [])?) > 0)
    }

    /// One of them.
    ///
    /// # Errors
    /// When the entry is damaged.
    pub fn get(&self, contract: Id) -> Result<Option<Team>, StoreError> {
        let sql = "select value from teams where id = ?1";
        self.0.record("teams", sql, [&contract.0[..]])
    }

    /// Keeps what is known of one.
    ///
    /// # Errors
    /// [`StoreError::TeamsFull`] when there are too many.
    pub fn put(&self, contract: Id, team: &Team) -> Result<(), StoreError> {
        if self.get(contract)?.is_none() && self.all()?.len() >= TEAMS_MAX {
            return Err(StoreError::TeamsFull);
        }
        let sql = "insert into teams (id, value) values (?1, ?2) on conflict (id) do update set value = ?2";
        let row = params![&contract.0[..], wire::encode(team)];
        self.0.execute(sql, row)
    }

    /// What is held of a contract, in the order in which it is read.
    ///
    /// # Errors
    /// When an entry is damaged.
    pub fn parts(&self, contract: Id) -> Result<Vec<Part>, StoreError> {
        let sql = "select unseal(value) from team_parts where contract = ?1 order by rank, id";
        self.0.records("team_parts", sql, [&contract.0[..]])
    }

    /// The ids of all that.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn ids(&self, contract: Id) -> Result<Vec<Id>, StoreError> {
        let sql = "select id from team_parts where contract = ?1 order by rank, id";
        self.0.rows(sql, [&contract.0[..]], |row| Ok(Id(row.get(0)?)))
    }

    /// One part.
    ///
    /// # Errors
    /// When the entry is damaged.
    pub fn part(&self, contract: Id, id: Id) -> Result<Option<Part>, StoreError> {
        let sql = "select unseal(value) from team_parts where contract = ?1 and id = ?2";
        self.0.record("team_parts", sql, [&contract.0[..], &id.0[..]])
    }

    /// Keeps a part that was verified. Without room for it nothing is changed.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn add(&self, contract: Id, part: &Part) -> Result<bool, StoreError> {
        let value = wire::encode(part);
        let is_new = self.0.write(|c| {
            let sql = "select count(*), coalesce(sum(length(value) - length(seal(x''))), 0)
                from team_parts where contract = ?1";
            let row = |row: &rusqlite::Row<'_>| Ok((row.get::<_, i64>(0)?, row.get::<_, i64>(1)?));
            let (count, bytes) = c.prepare_cached(sql)?.query_row([&contract.0[..]], row)?;
            let has_room = natural(count) < TEAM_PARTS_MAX as u64
                && natural(bytes).saturating_add(value.len() as u64) <= TEAM_BYTES_MAX as u64;
            if !has_room {
                return Ok(false);
            }
            let sql =
                "insert or ignore into team_parts (contract, id, rank, value) values (?1, ?2, ?3, seal(?4))";
            let row = params![&contract.0[..], &part.id().0[..], part.rank(), value];
            Ok(c.prepare_cached(sql)?.execute(row)? > 0)
        })?;
        if is_new {
            self.0.record_project_event(contract, part)?;
        }
        Ok(is_new)
    }

    /// Forgets a part.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn drop_part(&self, contract: Id, id: Id) -> Result<(), StoreError> {
        let sql = "delete from team_parts where contract = ?1 and id = ?2";
        self.0.execute(sql, [&contract.0[..], &id.0[..]])
    }

    /// Forgets a contract, and all that belongs to it.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn forget(&self, contract: Id) -> Result<(), StoreError> {
        self.0.write(|c| {
            c.execute("delete from team_parts where contract = ?1", [&contract.0[..]])?;
            c.execute("delete from teams where id = ?1", [&contract.0[..]]).map(drop)
        })
    }

    /// Keeps the latest word of an employee. One that takes the earlier ones back replaces them, and stays until `until`, so that an
    /// earlier one that comes later counts for nothing.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn survey(&self, survey: &Signed<Survey>, until: Timestamp) -> Result<bool, StoreError> {
        let body = survey.body();
        let (organisation, employee) = (body.organisation().as_str(), body.employee());
        let sql = "select value from surveyed where organisation = ?1 and employee = ?2";
        let key = params![organisation, &employee.as_bytes()[..]];
        let before: Option<Signed<Survey>> = self.0.record("surveyed", sql, key)?;
        if before.as_ref().is_some_and(|before| before.body().issued() >= body.issued()) {
            return Ok(false);
        }
        match before.as_ref().map(Signed::body) {
            None if self.surveyed(organisation)? >= SURVEY_PEOPLE_MAX as u64 => return Ok(false),
            Some(before) if !before.is_leave() && !body.is_leave() && before.claims() != body.claims() => {
                let mut changed = self.changed(body.organisation())?;
                if let Err(at) = changed.binary_search(&employee) {
                    changed.insert(at, employee);
                    self.set_changed(body.organisation(), &changed)?;
                }
            }
            _ => {}
        }
        let sql =
            "insert or replace into surveyed (organisation, employee, until, value) values (?1, ?2, ?3, ?4)";
        let row =
            params![organisation, &employee.as_bytes()[..], integer(until.unix_ms()), wire::encode(survey)];
        self.0.execute(sql, row)?;
        Ok(true)
    }

    fn surveyed(&self, organisation: &str) -> Result<u64, StoreError> {
        let sql = "select count(*) from surveyed where organisation = ?1";
        Ok(natural(self.0.scalar(sql, [organisation])?))
    }

    /// The employees whose claims have changed since the last map, sorted.
    #[doc(hidden)]
    pub fn changed(&self, organisation: &Did) -> Result<Vec<PublicKey>, StoreError> {
        Ok(self.0.setting(&records::SURVEY_CHANGES.at(organisation))?.unwrap_or_default())
    }

    #[doc(hidden)]
    pub fn set_changed(&self, organisation: &Did, employees: &[PublicKey]) -> Result<(), StoreError> {
        self.0.set(&records::SURVEY_CHANGES.at(organisation), &employees.to_vec())
    }

    /// The latest words of an organisation's employees.
    ///
    /// # Errors
    /// When an entry is damaged.
    pub fn surveys(&self, organisation: &Did) -> Result<Vec<Signed<Survey>>, StoreError> {
        let sql = "select value from surveyed where organisation = ?1 order by employee";
        self.0.records("surveyed", sql, [organisation.as_str()])
    }

    /// Forgets claims whose time is over.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn tidy(&self, now: Timestamp) -> Result<(), StoreError> {
        let sql = "delete from surveyed where until <= ?1";
        self.0.execute(sql, [integer(now.unix_ms())])
    }
}

impl Store {
    /// Surveys that this home makes.
    ///
    /// # Errors
    /// When the entry is damaged.
    pub fn own_surveys(&self) -> Result<Vec<OwnSurvey>, StoreError> {
        Ok(self.get(records::SURVEYS)?.unwrap_or_default())
    }

    /// Surveys in which the owner is counted, or was.
    ///
    /// # Errors
    /// When the entry is damaged.
    pub fn joined_surveys(&self) -> Result<Vec<Joined>, StoreError> {
        Ok(self.get(records::SURVEYS_JOINED)?.unwrap_or_default())
    }

    /// A surveyor has a consent, or its end. What has ended is of no use any more.
    #[doc(hidden)]
    pub fn survey_delivered(&self, survey: Id) -> Result<(), StoreError> {
        let mut joined = self.joined_surveys()?;
        let Some(one) = joined.iter_mut().find(|one| one.survey.id() == survey) else { return Ok(()) };
        one.is_delivered = true;
        joined.retain(|one| !(one.is_delivered && one.survey.body().is_leave()));
        self.put(records::SURVEYS_JOINED, &joined)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use knackmesh_protocol::{key::SecretKey, workforce::Claim};

    use super::*;
    use crate::tests::open;

    #[test]
    fn who_leaves_a_survey_is_not_brought_back_by_what_comes_late() {
        let (_dir, store) = open();
        let [employee, surveyor, organisation] = [1, 2, 3].map(|seed| SecretKey::from_seed([seed; 32]));
        let (organisation, now) = (organisation.did(), Timestamp::from_unix_ms(1000));
        let claims = vec![Claim { skill: "urn:a".parse().unwrap(), level: 3.try_into().unwrap() }];
        let join = Survey::join(
            employee.public(),
            surveyor.public(),
            organisation.clone(),
            claims,
            now,
            now.plus_ms(5000),
        );
        let join = Signed::sign(join.unwrap(), &employee);
        let leave = Signed::sign(join.body().leave(now), &employee);
        let keep = |survey| store.teams.survey(survey, now.plus_ms(5000)).unwrap();
        assert_eq!([keep(&join), keep(&join), keep(&leave), keep(&join)], [true, false, true, false]);
        assert_eq!(store.teams.surveys(&organisation).unwrap(), [leave]);
        store.teams.tidy(now.plus_ms(5000)).unwrap();
        assert_eq!(store.teams.surveys(&organisation).unwrap(), []);
    }

    #[test]
    fn a_contract_goes_with_all_that_belongs_to_it() {
        let (_dir, store) = open();
        let contract = Id([1; 32]);
        store.teams.put(contract, &Team::default()).unwrap();
        let part = Part::Outcome("{}".into());
        assert!(store.teams.add(contract, &part).unwrap());
        assert!(!store.teams.add(contract, &part).unwrap(), "it is there already");
        assert_eq!(store.teams.ids(contract).unwrap(), [part.id()]);
        assert_eq!(store.teams.part(contract, part.id()).unwrap(), Some(part));
        store.teams.forget(contract).unwrap();
        assert!(store.teams.ids(contract).unwrap().is_empty() && store.teams.all().unwrap().is_empty());
    }
}
