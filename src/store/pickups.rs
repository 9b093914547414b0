//! Pickups: credentials that wait for their holder. A record holds no signed document.

use knackmesh_host::clock::LocalTime;
use knackmesh_protocol::{
    credential::Format,
    id::Id,
    key::{Algorithm, Did},
    pickup::Secret,
    skill::Level,
    time::{Offsets, Timestamp},
    wire,
};
use rusqlite::{Params, Row, params};
use serde::{Deserialize, Serialize};

use super::{IssuedRecord, Place, Store, StoreError, database::Database, decode, integer, natural};

/// `pickup_codes` keeps replaced codes too, so that they are refused by name.
pub(super) const TABLES: &str = "
    create table pickups (
        number integer primary key, batch text not null, achievement text not null, email text not null,
        stage integer not null, expires integer not null, credential blob, search text not null, value blob not null,
        name text not null
    ) strict;
    create index pickups_class on pickups (batch, achievement, stage);
    create index pickups_email on pickups (email);
    create index pickups_name on pickups (name);
    create index pickups_credential on pickups (credential);
    create table pickup_codes (id blob primary key, number integer not null) strict, without rowid;";

/// The pickups whose holder lacks the current version. `due` is when she is e-mailed; null once that is queued, or for never.
pub(super) const UPDATES: &str = "
    create table pickup_updates (pickup integer primary key, due integer) strict;
    create index pickup_updates_due on pickup_updates (due) where due is not null;";

/// How far a pickup has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Stage {
    #[default]
    Waiting = 0,
    /// It was waiting in the backup that this home was restored from.
    Restored = 1,
    Collected = 2,
    Revoked = 3,
}

/// What the issuer decided, and what became of it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct PickupRecord {
    /// From 1; 0 until it is stored.
    #[serde(skip)]
    pub number: u64,
    #[serde(skip)]
    pub stage: Stage,
    pub name: String,
    /// In lower case; empty if the person has none.
    pub email: String,
    pub batch: String,
    pub achievement: String,
    pub description: Option<String>,
    pub criteria: Option<String>,
    /// URIs, or `credential:NAME`.
    pub skills: Vec<String>,
    /// The names of those that are not the achievement itself.
    pub labels: Vec<String>,
    pub level: Level,
    pub issuer_name: String,
    pub awarded: Timestamp,
    pub valid_until: Option<Timestamp>,
    /// In which these two are written.
    #[serde(default, skip_serializing_if = "Offsets::are_utc")]
    pub offsets: Offsets,
    pub status: bool,
    /// For wallets that leave the choice to the issuer.
    pub preferred: (Format, Option<Algorithm>),
    pub secret: Secret,
    pub expires: Timestamp,
    pub collected: Option<Collected>,
    pub revocation_reason: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pin: Option<Pin>,
    /// The first and the last day, if it is an employment reference.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub employment: Option<(Timestamp, Option<Timestamp>)>,
    /// The share of its check link.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub share: Option<Id>,
    /// The status entries of the credentials that were behind its links.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub places: Vec<Place>,
    /// The hours of training, in hundredths.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub centihours: Option<u32>,
    /// The name, the counts and the quotations of each skill, if it is work evidence.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub evidence: Vec<(String, String, Vec<String>)>,
    /// The secret of the code for its newest version. To the first code, a hub would repeat its stored answer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub update_secret: Option<Secret>,
    /// The holder's other account, which may collect it again. If that is the holder, it has done so.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub successor: Option<Did>,
}

impl PickupRecord {
    /// When it was awarded, as the certificate states it.
    pub fn beginning(&self) -> LocalTime {
        LocalTime::new(self.awarded, self.offsets.from)
    }

    /// When it expires, as the certificate states it.
    pub fn end(&self) -> Option<LocalTime> {
        self.valid_until.map(|until| LocalTime::new(until, self.offsets.until))
    }

    /// The secrets of its valid codes.
    pub fn secrets(&self) -> impl Iterator<Item = Secret> + use<> {
        std::iter::once(self.secret).chain(self.update_secret)
    }

    /// Whether it waits for its successor.
    pub fn is_released(&self) -> bool {
        self.successor.as_ref().zip(self.collected.as_ref()).is_some_and(|(next, one)| *next != one.holder)
    }

    pub fn hours(&self) -> Option<f64> {
        self.centihours.map(|hundredths| f64::from(hundredths) / 100.0)
    }
}

/// A transaction code.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Pin {
    pub digits: String,
    /// How often a wrong one was given.
    pub failures: u8,
}

/// How a wallet collected at the wallet server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Channel {
    Openid4vci,
    Exchange,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Collected {
    pub at: Timestamp,
    pub holder: Did,
    /// The credential's `id`.
    pub credential: String,
    /// `None` for a collection code.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<Channel>,
}

/// Which pickups are listed. `None` matches all.
#[derive(Debug, Default)]
pub struct PickupQuery<'a> {
    pub batch: Option<&'a str>,
    pub achievement: Option<&'a str>,
    pub text: Option<&'a str>,
    pub stage: Option<Stage>,
    pub without_email: bool,
    /// Whether the code has expired by this instant.
    pub expired: Option<(bool, Timestamp)>,
}

/// The pickups of one achievement and batch: the newest one's number, how many there are, are collected, are revoked.
pub type ClassCounts = [u64; 4];

pub struct Pickups<'s>(&'s Database);

impl Store {
    #[doc(hidden)]
    pub fn pickups(&self) -> Pickups<'_> {
        Pickups(&self.database)
    }
}

impl Pickups<'_> {
    /// Stores a record and its code. A new one gets its number.
    pub fn put(&self, record: &mut PickupRecord) -> Result<(), StoreError> {
        let number = integer(if record.number > 0 { record.number } else { self.0.last_pickup()? + 1 });
        let credential = record.collected.as_ref().map(|one| Id::of(one.credential.as_bytes()).0);
        let search = format!("{}\n{}\n{}", record.name, record.email, record.achievement).to_lowercase();
        let number = self.0.write(|c| {
            c.prepare_cached(
                "insert or replace into pickups
                values (?1, ?2, ?3, seal(?4), ?5, ?6, ?7, seal(?8), seal(?9), seal(?10))",
            )?
            .execute(params![
                number,
                record.batch,
                record.achievement,
                record.email,
                record.stage as i64,
                integer(record.expires.unix_ms()),
                credential,
                search,
                wire::encode(&*record),
                record.name.to_lowercase()
            ])?;
            let number = c.last_insert_rowid();
            for secret in record.secrets() {
                c.prepare_cached("insert or ignore into pickup_codes values (?1, ?2)")?
                    .execute(params![secret.id().0, number])?;
            }
            Ok(number)
        })?;
        record.number = natural(number);
        Ok(())
    }

    pub fn get(&self, number: u64) -> Result<Option<PickupRecord>, StoreError> {
        Ok(self.select("number = ?1", [integer(number)])?.pop())
    }

    /// The newest whose number is at most this one.
    pub fn last_up_to(&self, number: u64) -> Result<Option<PickupRecord>, StoreError> {
        Ok(self.select("number <= ?1 order by number desc limit 1", [integer(number)])?.pop())
    }

    /// The pickup that has, or once had, this secret.
    pub fn of_secret(&self, secret: &Secret) -> Result<Option<PickupRecord>, StoreError> {
        Ok(self.select("number = (select number from pickup_codes where id = ?1)", [secret.id().0])?.pop())
    }

    /// The pickup that this credential was issued for.
    pub fn of_credential(&self, id: &str) -> Result<Option<PickupRecord>, StoreError> {
        Ok(self.select("credential = ?1", [Id::of(id.as_bytes()).0])?.pop())
    }

    /// The pickups that this DID has collected.
    pub fn of_holder(&self, holder: &Did) -> Result<Vec<PickupRecord>, StoreError> {
        let mut all = self.select("instr(unseal(value), ?1)", [wire::encode(holder)])?;
        all.retain(|record| record.collected.as_ref().is_some_and(|one| one.holder == *holder));
        Ok(all)
    }

    /// The pickups for this address, which is in lower case.
    pub fn of_address(&self, email: &str) -> Result<Vec<PickupRecord>, StoreError> {
        self.select("email = nullif(seal(?1), '')", [email])
    }

    /// A person's pickups of a batch, newest first. Where either lacks an address, the name decides.
    pub fn of_person(&self, name: &str, email: &str, batch: &str) -> Result<Vec<PickupRecord>, StoreError> {
        let same = "number in (select number from pickups where email = nullif(seal(?2), '')
            union select number from pickups where name = seal(?1) and (?2 = '' or +email = ''))
            and +batch = ?3 order by number desc";
        self.select(same, [name.to_lowercase().as_str(), email, batch])
    }

    /// Some of those that match, newest first, and how many match.
    pub fn list(
        &self,
        query: &PickupQuery<'_>,
        skip: u64,
        most: u64,
    ) -> Result<(Vec<PickupRecord>, u64), StoreError> {
        const MATCHES: &str = "(?1 is null or batch = ?1) and (?2 is null or achievement = ?2)
            and (?3 is null or instr(unseal(search), ?3)) and (?4 is null or stage = ?4)
            and (?5 is null or (expires <= ?6) = ?5) and (not ?7 or email = '')";
        let PickupQuery { batch, achievement, without_email, .. } = query;
        let (text, stage) = (query.text.map(str::to_lowercase), query.stage.map(|stage| stage as i64));
        let (expired, at) = query.expired.map(|(is, at)| (is, integer(at.unix_ms()))).unzip();
        let total = self.0.scalar(
            &format!("select count(*) from pickups where {MATCHES}"),
            params![batch, achievement, text, stage, expired, at, without_email],
        )?;
        let records = self.select(
            &format!("{MATCHES} order by number desc limit ?8 offset ?9"),
            params![
                batch,
                achievement,
                text,
                stage,
                expired,
                at,
                without_email,
                integer(most),
                integer(skip)
            ],
        )?;
        Ok((records, natural(total)))
    }

    /// Classes, newest first.
    pub fn classes(&self, skip: u64, most: u64) -> Result<Vec<ClassCounts>, StoreError> {
        let sql = "select max(number), count(*), sum(stage = ?1), sum(stage = ?2) from pickups
            group by batch, achievement order by 1 desc limit ?3 offset ?4";
        let counts = |row: &Row<'_>| Ok([row.get(0)?, row.get(1)?, row.get(2)?, row.get(3)?].map(natural));
        let bound = [Stage::Collected as i64, Stage::Revoked as i64, integer(most), integer(skip)];
        self.0.rows(sql, bound, counts)
    }

    /// Marks the pickup that this credential was issued for, if there is one.
    pub fn credential_revoked(&self, id: &str) -> Result<(), StoreError> {
        let (sql, id) = ("update pickups set stage = ?1 where credential = ?2", Id::of(id.as_bytes()));
        self.0.execute(sql, params![Stage::Revoked as i64, id.0])
    }

    /// Records that the holder lacks the current version. An earlier `due` stays.
    pub fn add_update(&self, number: u64, due: Option<Timestamp>) -> Result<(), StoreError> {
        let sql = "insert into pickup_updates values (?1, ?2)
            on conflict (pickup) do update set due = coalesce(min(due, ?2), due, ?2)";
        self.0.execute(sql, params![integer(number), due.map(|at| integer(at.unix_ms()))])
    }

    pub fn has_update(&self, number: u64) -> Result<bool, StoreError> {
        let count =
            self.0.scalar("select count(*) from pickup_updates where pickup = ?1", [integer(number)])?;
        Ok(natural(count) > 0)
    }

    pub fn remove_update(&self, number: u64) -> Result<(), StoreError> {
        self.0.execute("delete from pickup_updates where pickup = ?1", [integer(number)])
    }

    /// The pickup whose holder is e-mailed next, and when.
    pub fn next_update(&self) -> Result<Option<(u64, Timestamp)>, StoreError> {
        let sql = "select pickup, due from pickup_updates where due is not null order by due limit 1";
        let mut rows: Vec<(i64, i64)> = self.0.rows(sql, [], |row| row.try_into())?;
        Ok(rows.pop().map(|(number, due)| (natural(number), Timestamp::from_unix_ms(natural(due)))))
    }

    pub fn note_update_mailed(&self, number: u64) -> Result<(), StoreError> {
        self.0.execute("update pickup_updates set due = null where pickup = ?1", [integer(number)])
    }

    /// Stops every waiting code: it may have been collected, replaced or revoked since the backup was made.
    pub fn restored(&self) -> Result<(), StoreError> {
        let sql = "update pickups set stage = ?1 where stage = ?2";
        self.0.execute(sql, [Stage::Restored as i64, Stage::Waiting as i64])
    }

    /// Records of credentials that were issued without a pickup, with numbers below `before`, newest first.
    pub fn issued_directly(&self, before: u64, most: u64) -> Result<Vec<(u64, IssuedRecord)>, StoreError> {
        let sql = "select number, unseal(value) from issued where number < ?1
            and not exists (select 1 from pickups where credential = issued.id) order by number desc limit ?2";
        self.0.numbered("issued", sql, [integer(before), integer(most)])
    }

    fn select(&self, condition: &str, bound: impl Params) -> Result<Vec<PickupRecord>, StoreError> {
        let sql = format!("select number, stage, unseal(value) from pickups where {condition}");
        let rows: Vec<(i64, i64, Vec<u8>)> = self.0.rows(&sql, bound, |row| row.try_into())?;
        let read = |(number, stage, value): (i64, i64, Vec<u8>)| {
            let stages = [Stage::Waiting, Stage::Restored, Stage::Collected, Stage::Revoked];
            let stage =
                stages.into_iter().find(|one| *one as i64 == stage).ok_or(StoreError::Entry("pickups"))?;
            Ok(PickupRecord { number: natural(number), stage, ..decode(&value, "pickups")? })
        };
        rows.into_iter().map(read).collect()
    }
}
