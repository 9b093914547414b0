//! An association's member roll: who is confirmed for what, and until when. It holds no key or pseudonym of a member.

use knackmesh_protocol::{hub::rules::TrustedTime, time::Timestamp, wire};
use rusqlite::{Params, params};
use serde::{Deserialize, Serialize};

use super::{Store, StoreError, database::Database, integer, natural};

/// `due` is when the entry's pickup must next be brought in line with it.
pub(super) const TABLES: &str = "
    create table roll (
        id integer primary key autoincrement, subject text not null, email text not null, pickup integer,
        lapses integer not null, due integer, value blob not null
    ) strict;
    create index roll_email on roll (email);
    create index roll_pickup on roll (pickup);
    create index roll_lapses on roll (lapses, subject);
    create index roll_due on roll (due);";

/// What a member list says of one person.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Member {
    pub number: String,
    pub name: String,
    /// In lower case; may be empty.
    pub email: String,
    pub grade: String,
    pub until: Timestamp,
    /// When the confirmation is suspended: `until`, plus any grace period.
    pub lapses: Timestamp,
}

/// One person's confirmation of one licence, or of membership.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct RollRecord {
    /// From 1; 0 until it is stored.
    pub id: u64,
    pub subject: String,
    pub member: Member,
    pub pickup: Option<u64>,
    /// Whether the pickup's suspension is the roll's, and not a person's.
    pub has_suspended: bool,
    /// Whether the pickup still lacks this name and grade, or has an expiry.
    pub needs_revision: bool,
    /// Whether it still lacks this address.
    pub needs_address: bool,
    /// The end that its check page states.
    #[serde(default)]
    pub stated_end: Option<Timestamp>,
}

impl RollRecord {
    /// An entry that is not stored yet. An existing pickup is revised.
    pub fn new(subject: &str, member: Member, pickup: Option<u64>) -> Self {
        RollRecord {
            id: 0,
            subject: subject.to_owned(),
            member,
            pickup,
            has_suspended: false,
            needs_revision: pickup.is_some(),
            needs_address: pickup.is_some(),
            stated_end: None,
        }
    }
}

pub struct Roll<'s>(&'s Database);

impl Store {
    #[doc(hidden)]
    pub fn roll(&self) -> Roll<'_> {
        Roll(&self.database)
    }
}

fn ms(at: Timestamp) -> i64 {
    integer(at.unix_ms())
}

fn instant(ms: i64) -> Timestamp {
    Timestamp::from_unix_ms(natural(ms))
}

impl Roll<'_> {
    pub fn put(&self, record: &RollRecord, due: Option<Timestamp>) -> Result<(), StoreError> {
        let RollRecord { id, subject, member, pickup, .. } = record;
        let (id, pickup) = ((*id > 0).then(|| integer(*id)), pickup.map(integer));
        self.0.execute(
            "insert or replace into roll values (?1, ?2, seal(?3), ?4, ?5, ?6, seal(?7))",
            params![id, subject, member.email, pickup, ms(member.lapses), due.map(ms), wire::encode(record)],
        )
    }

    pub fn get(&self, id: u64) -> Result<Option<RollRecord>, StoreError> {
        Ok(self.select("id = ?1", [integer(id)])?.pop())
    }

    pub fn of_pickup(&self, number: u64) -> Result<Option<RollRecord>, StoreError> {
        Ok(self.select("pickup = ?1", [integer(number)])?.pop())
    }

    pub fn of_address(&self, email: &str) -> Result<Vec<RollRecord>, StoreError> {
        self.select("email = seal(?1)", [email])
    }

    pub fn page(&self, subject: &str, after: u64, most: usize) -> Result<Vec<RollRecord>, StoreError> {
        let bound = params![subject, integer(after), integer(most as u64)];
        self.select("subject = ?1 and id > ?2 order by id limit ?3", bound)
    }

    /// Entries that are due. Lapsed ones come first and alone, so that a failure to sign delays no suspension.
    pub fn due(&self, time: TrustedTime, most: usize) -> Result<Vec<RollRecord>, StoreError> {
        let bound = [ms(time.get()), integer(most as u64)];
        let lapsed = self.select("lapses <= ?1 and +due <= ?1 limit ?2", bound)?;
        if lapsed.is_empty() { self.select("due <= ?1 order by due limit ?2", bound) } else { Ok(lapsed) }
    }

    /// Makes the entries due that were taken for lapsed by a clock that was ahead. Every current entry has a due time.
    pub fn recall_current(&self, time: TrustedTime) -> Result<(), StoreError> {
        // A small correction of the clock reinstates nobody.
        let after = ms(time.get().plus_ms(knackmesh_protocol::limits::HUB_CLOCK_JUMP_MS));
        let any = "select exists (select 1 from roll where due is null and lapses > ?1)";
        if time.is_settled() && self.0.scalar::<bool>(any, [after])? {
            self.0.execute(
                "update roll set due = ?2 where due is null and lapses > ?1",
                [after, ms(time.get())],
            )?;
        }
        Ok(())
    }

    /// Makes every entry due that has not lapsed, and those that have and whose pickup still waits.
    pub fn recall_all(&self, time: TrustedTime) -> Result<(), StoreError> {
        let sql = "update roll set due = ?1
            where due is not null or pickup in (select number from pickups where stage < 2)";
        self.0.execute(sql, [ms(time.get())])
    }

    pub fn next_due(&self) -> Result<Option<Timestamp>, StoreError> {
        Ok(self.0.scalar::<Option<i64>>("select min(due) from roll", [])?.map(instant))
    }

    /// The instants within a period at which entries lapse, in order, and how many do. Revoked ones do not count.
    pub fn lapses(&self, after: Timestamp, until: Timestamp) -> Result<Vec<(Timestamp, u64)>, StoreError> {
        let sql = "select lapses, count(*) from roll left join pickups on pickups.number = pickup
            where lapses > ?1 and lapses <= ?2 and stage is not 3 group by 1 order by 1";
        self.0.rows(sql, [ms(after), ms(until)], |row| Ok((instant(row.get(0)?), natural(row.get(1)?))))
    }

    /// For each subject: how many entries are current, how many of those are collected, how many have ended, and are due.
    pub fn totals(&self, now: Timestamp) -> Result<Vec<(String, [u64; 4])>, StoreError> {
        let sql = "select subject, sum(lapses > ?1 and stage is not 3), sum(lapses > ?1 and stage is 2),
            sum(lapses <= ?1 or stage is 3), sum((due <= ?1) is true)
            from roll left join pickups on pickups.number = pickup group by 1";
        self.0.rows(sql, [ms(now)], |row| {
            Ok((row.get(0)?, [row.get(1)?, row.get(2)?, row.get(3)?, row.get(4)?].map(natural)))
        })
    }

    /// The numbers of the pickups without an entry whose batch matches a `GLOB` pattern, newest first.
    pub fn other_pickups(&self, batch: &str) -> Result<Vec<u64>, StoreError> {
        let sql = "select number from pickups where batch glob ?1
            and not exists (select 1 from roll where pickup = pickups.number) order by 1 desc";
        self.0.rows(sql, [batch], |row| row.get(0).map(natural))
    }

    pub fn is_empty(&self) -> Result<bool, StoreError> {
        self.0.scalar("select not exists (select 1 from roll)", [])
    }

    fn select(&self, condition: &str, bound: impl Params) -> Result<Vec<RollRecord>, StoreError> {
        let rows = self.0.numbered(
            "roll",
            &format!("select id, unseal(value) from roll where {condition}"),
            bound,
        )?;
        Ok(rows.into_iter().map(|(id, record)| RollRecord { id, ..record }).collect())
    }
}
