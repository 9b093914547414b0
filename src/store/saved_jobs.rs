//! Saved jobs, the published summaries that match them, and the inquiries that were sent for them.

pub(super) mod applications;
pub(super) mod conversion;
pub(crate) mod scores;

use std::collections::BTreeMap;

use knackmesh_protocol::hub::rules::TrustedTime;
use knackmesh_protocol::{
    hub::series,
    id::Id,
    key::PublicKey,
    limits::SERIES_MAX_MS,
    ranking::{ScoreLine, Term},
    signed::Signed,
    summary::{CareerStage, Summary},
    time::Timestamp,
    wire,
};
use rusqlite::params;
use serde::{Deserialize, Serialize};

use self::scores::RankedMatch;
use super::{Store, StoreError, database::Database, decode, integer, natural};

pub(super) const TABLES: &str = "
    create table saved_jobs (
        number integer primary key autoincrement, is_open integer not null, value text not null
    ) strict;
    create table job_matches (
        job integer not null, view text not null, rank integer not null, is_nearby integer not null,
        expires integer not null, found integer not null, seen integer, is_announced integer not null,
        value blob not null, primary key (job, view)
    ) strict;
    create index job_matches_view on job_matches (view);
    create index job_matches_expires on job_matches (expires);
    create index job_matches_order on job_matches (job, rank, view, is_nearby, expires, seen);
    create index job_matches_unannounced on job_matches (job, found, view) where is_announced = 0;
    create table job_members (
        job integer not null, digest text not null, sequence integer not null, expires integer not null,
        found integer not null, seen integer, primary key (job, digest)
    ) strict;
    create index job_members_digest on job_members (digest);
    create index job_members_expires on job_members (expires);
    create table job_inquiries (
        inquiry integer primary key, job integer not null, is_shortlisted integer not null
    ) strict;
    create index job_inquiries_job on job_inquiries (job);";

/// People whom the search found, and who are no matches, are kept after them. They are neither new nor announced.
pub(super) const FURTHER: &str = "
    alter table job_matches add column is_further integer not null default 0;
    drop index job_matches_order;
    create index job_matches_order on job_matches (job, is_further, rank, view, is_nearby, expires, seen);";

pub struct SavedJobs<'a>(pub(crate) &'a Database);

/// A summary that matches a job, with its score.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Match {
    pub summary: Signed<Summary>,
    pub points: i64,
    pub terms: Vec<Term>,
    /// The terms as data; empty in a row of a release before 0.4.0.
    #[serde(default)]
    pub lines: Vec<ScoreLine>,
    /// False if the job has a place and the summary states no area.
    pub is_nearby: bool,
    /// The default in a row of an earlier release, until the job is searched again.
    #[serde(default)]
    pub facts: MatchFacts,
}

/// What filters and other orders need of a match.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct MatchFacts {
    /// How many required skills it meets.
    pub met: usize,
    /// What orders its band before the points do, the highest first.
    #[serde(default)]
    pub precedence: u16,
    pub km: Option<u32>,
    /// Whether a certificate stands behind something that the job asks for, and whether one is verified.
    pub has_certificate: bool,
    pub has_verified: bool,
    pub career: Option<CareerStage>,
    pub updated: Timestamp,
    /// The band of the score, before licences are considered.
    #[serde(default)]
    pub band: Option<knackmesh_protocol::ranking::Band>,
    /// The band that its row shows.
    #[serde(default)]
    pub shown_band: Option<knackmesh_protocol::ranking::Band>,
    #[serde(default)]
    pub is_further: bool,
    /// Whether it has a required licence of the job's trade.
    #[serde(default)]
    pub is_licensed: bool,
}

/// What counting and sorting need of a match.
#[derive(Clone, Debug)]
pub struct MatchHead {
    pub view: String,
    pub is_nearby: bool,
    pub is_further: bool,
    /// When the owner first looked at the job after it was found.
    pub seen: Option<Timestamp>,
}

fn digest(view: &PublicKey) -> String {
    wire::hex(&Id::of(view.as_bytes()).0)
}

impl Store {
    #[doc(hidden)]
    pub fn saved_jobs(&self) -> SavedJobs<'_> {
        SavedJobs(&self.database)
    }
}

impl SavedJobs<'_> {
    /// Stores a job as JSON, and returns its number.
    pub fn add(&self, value: &str) -> Result<u64, StoreError> {
        self.0.write(|c| {
            c.prepare_cached("insert into saved_jobs (is_open, value) values (1, ?1)")?.execute([value])?;
            Ok(natural(c.last_insert_rowid()))
        })
    }

    pub fn put(&self, job: u64, is_open: bool, value: &str) -> Result<(), StoreError> {
        let sql = "update saved_jobs set is_open = ?2, value = ?3 where number = ?1";
        self.0.execute(sql, params![integer(job), is_open, value])
    }

    pub fn get(&self, job: u64) -> Result<Option<String>, StoreError> {
        self.0.cell("select value from saved_jobs where number = ?1", [integer(job)])
    }

    /// Open jobs first, each group newest first.
    pub fn numbers(&self, only_open: bool) -> Result<Vec<u64>, StoreError> {
        let sql = "select number from saved_jobs where is_open >= ?1 order by is_open desc, number desc";
        self.0.rows(sql, [only_open], |row| row.get(0).map(natural))
    }

    pub fn delete(&self, job: u64) -> Result<(), StoreError> {
        self.0.expedite();
        self.clear_matches(job)?;
        for table in ["job_applications", "job_conversations", "job_totals"] {
            self.0.execute(&format!("delete from {table} where job = ?1"), [integer(job)])?;
        }
        self.0.execute("delete from saved_jobs where number = ?1", [integer(job)])
    }

    /// Replaces the matches of a job. Those that it had keep their history. Returns whether any is new.
    pub fn set_matches(
        &self,
        job: u64,
        matches: &[RankedMatch],
        now: Timestamp,
        has_webhook: bool,
    ) -> Result<bool, StoreError> {
        let sql = "select view, rank, is_further from job_matches where job = ?1";
        let known = self.0.rows(sql, [integer(job)], |row| Ok((row.get(0)?, (row.get(1)?, row.get(2)?))))?;
        let (mut former, mut has_new): (BTreeMap<String, (i64, bool)>, _) =
            (known.into_iter().collect(), false);
        let sql =
            "insert into job_matches (job, view, rank, is_nearby, expires, found, is_announced, value, seen, is_further)
            values (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10)
            on conflict (job, view) do update set rank = ?3, is_nearby = ?4, expires = ?5, value = ?8";
        let delete = |view: &str| {
            self.0
                .execute("delete from job_matches where job = ?1 and view = ?2", params![integer(job), view])
        };
        for RankedMatch { view, rank, scored } in matches {
            let view = view.to_string();
            let (former_rank, was_further) = former.remove(&view).unzip();
            let Some(one) = scored else {
                if former_rank != Some(*rank) {
                    self.set_rank(job, &view, *rank)?;
                }
                continue;
            };
            let (is_further, expires) = (one.facts.is_further, one.summary.body().expires());
            if was_further == Some(!is_further) {
                delete(&view)?;
            }
            let history = if is_further { None } else { self.remember_member(job, one.summary.body(), now)? };
            has_new |= !is_further && was_further != Some(false) && history.is_none();
            let (found, seen) = history.unwrap_or((integer(now.unix_ms()), None));
            let (expires, value) = (integer(expires.unix_ms()), wire::encode(one));
            let is_announced = is_further || !has_webhook || history.is_some();
            self.0.execute(
                sql,
                params![
                    integer(job),
                    view,
                    rank,
                    one.is_nearby,
                    expires,
                    found,
                    is_announced,
                    value,
                    seen,
                    is_further
                ],
            )?;
        }
        former.keys().try_for_each(|view| delete(view))?;
        Ok(has_new)
    }

    /// When a hub's member was found and seen, if that was before. A lease may end while this node is off, and the next one is no
    /// new person; so a digest of the pseudonym is kept for as long as the series can last.
    fn remember_member(
        &self,
        job: u64,
        summary: &Summary,
        now: Timestamp,
    ) -> Result<Option<(i64, Option<i64>)>, StoreError> {
        if series::hub_of(summary).is_none() {
            return Ok(None);
        }
        let (job, digest) = (integer(job), digest(&summary.view()));
        let sql = "select found, seen from job_members where job = ?1 and digest = ?2";
        let history = self.0.rows(sql, params![job, digest], |row| row.try_into())?.pop();
        let sql =
            "insert into job_members (job, digest, sequence, expires, found) values (?1, ?2, ?3, ?4, ?5)
            on conflict (job, digest) do update set sequence = ?3, expires = ?4";
        let expires = integer(series::signed_at(summary).plus_ms(SERIES_MAX_MS).unix_ms());
        self.0.execute(
            sql,
            params![job, digest, integer(summary.sequence()), expires, integer(now.unix_ms())],
        )?;
        Ok(history)
    }

    pub fn set_rank(&self, job: u64, view: &str, rank: i64) -> Result<(), StoreError> {
        let sql = "update job_matches set rank = ?3 where job = ?1 and view = ?2 and rank != ?3";
        self.0.execute(sql, params![integer(job), view, rank])
    }

    /// By pseudonym. No summary is decoded.
    pub fn match_facts(&self, job: u64) -> Result<Vec<(String, MatchFacts)>, StoreError> {
        #[derive(Deserialize)]
        struct Facts {
            #[serde(default)]
            facts: MatchFacts,
        }
        let sql = "select view, value from job_matches where job = ?1";
        let rows: Vec<(String, Vec<u8>)> = self.0.rows(sql, [integer(job)], |row| row.try_into())?;
        rows.into_iter()
            .map(|(view, value)| Ok((view, decode::<Facts>(&value, "job_matches")?.facts)))
            .collect()
    }

    /// Their ratings and notes go too. Applications with a conversation stay.
    pub fn clear_matches(&self, job: u64) -> Result<(), StoreError> {
        self.clear_unasked(job)?;
        self.0.execute("delete from job_members where job = ?1", [integer(job)])?;
        self.clear_scores(Some(job))?;
        self.0.execute("delete from job_matches where job = ?1", [integer(job)])
    }

    /// The matches that have not expired, best first.
    pub fn match_heads(&self, job: u64, now: Timestamp) -> Result<Vec<MatchHead>, StoreError> {
        self.match_heads_of(job, None, now)
    }

    /// The same of one person, or of all.
    pub fn match_heads_of(
        &self,
        job: u64,
        view: Option<&str>,
        now: Timestamp,
    ) -> Result<Vec<MatchHead>, StoreError> {
        let rows = if view.is_some() { "view = ?3" } else { "?3 is null order by is_further, rank, view" };
        let sql = format!(
            "select view, is_nearby, seen, is_further from job_matches where job = ?1 and expires > ?2 and {rows}"
        );
        self.0.rows(&sql, params![integer(job), integer(now.unix_ms()), view], |row| {
            let seen = row.get::<_, Option<i64>>(2)?.map(|at| Timestamp::from_unix_ms(natural(at)));
            Ok(MatchHead { view: row.get(0)?, is_nearby: row.get(1)?, is_further: row.get(3)?, seen })
        })
    }

    pub fn matched(&self, job: u64, view: &str) -> Result<Option<Match>, StoreError> {
        let sql = "select value from job_matches where job = ?1 and view = ?2";
        let value: Option<Vec<u8>> = self.0.cell(sql, params![integer(job), view])?;
        value.map(|value| decode(&value, "job_matches")).transpose()
    }

    pub fn mark_seen(&self, job: u64, now: Timestamp) -> Result<(), StoreError> {
        let sql = "update job_members set seen = ?2 where job = ?1 and seen is null";
        self.0.execute(sql, [integer(job), integer(now.unix_ms())])?;
        let sql = "update job_matches set seen = ?2 where job = ?1 and seen is null";
        self.0.execute(sql, [integer(job), integer(now.unix_ms())])
    }

    /// Deletes a pseudonym from the matches of all jobs; the greatest ceiling stands for an erasure. Returns whether it was there, and writes nothing otherwise.
    pub fn forget(&self, view: &PublicKey, ceiling: u64) -> Result<bool, StoreError> {
        if ceiling == u64::MAX {
            self.clear_scores(None)?;
        }
        let withdrawn = "job_members where digest = ?1 and sequence <= ?2";
        let was_member = self.delete_any(withdrawn, params![digest(view), integer(ceiling)])?;
        let was_marked = self.forget_applications(&view.to_string(), ceiling == u64::MAX)?;
        Ok(self.delete_any("job_matches where view = ?1", params![view.to_string()])?
            || was_member
            || was_marked)
    }

    /// The pseudonyms among the matches of all jobs.
    pub fn matched_views(&self) -> Result<Vec<String>, StoreError> {
        self.0.column("select distinct view from job_matches", [])
    }

    /// For each of those, the summary that expires first.
    pub fn oldest_matches(&self) -> Result<Vec<Signed<Summary>>, StoreError> {
        #[derive(Deserialize)]
        struct Matched {
            summary: Signed<Summary>,
        }
        let sql = "select value from job_matches where rowid in
            (select id from (select rowid as id, min(expires) from job_matches group by view))";
        let values: Vec<Vec<u8>> = self.0.rows(sql, [], |row| row.get(0))?;
        values.iter().map(|value| Ok(decode::<Matched>(value, "job_matches")?.summary)).collect()
    }

    /// When the next match expires.
    pub fn next_expiry(&self) -> Result<Option<Timestamp>, StoreError> {
        let sql = "select min(at) from
            (select min(expires) as at from job_matches union all select min(expires) from job_members)";
        Ok(self.0.scalar::<Option<i64>>(sql, [])?.map(natural).map(Timestamp::from_unix_ms))
    }

    /// Deletes the matches that have expired. Returns whether there were any, and writes nothing otherwise.
    pub fn forget_expired(&self, time: TrustedTime) -> Result<bool, StoreError> {
        let now = integer(time.get().unix_ms());
        let had_members = self.delete_any("job_members where expires <= ?1", params![now])?;
        Ok(self.delete_any("job_matches where expires <= ?1", params![now])? || had_members)
    }

    /// Deletes the addressee of an inquiry from the matches of the job that it was sent for.
    pub fn forget_asked(&self, inquiry: u64, view: &PublicKey) -> Result<(), StoreError> {
        let sql = "delete from job_members where digest = ?2 and job = (select job from job_conversations where inquiry = ?1)";
        self.0.execute(sql, params![integer(inquiry), digest(view)])?;
        self.job_of(inquiry)?.map_or(Ok(()), |job| self.clear_scores(Some(job)))?;
        let sql = "delete from job_matches where view = ?2 and job = (select job from job_conversations where inquiry = ?1)";
        self.0.execute(sql, params![integer(inquiry), view.to_string()])
    }

    /// The matches that the webhook has not accepted: job, time found and pseudonym, in that order.
    pub fn unannounced(&self) -> Result<Vec<(u64, Timestamp, String)>, StoreError> {
        let sql = "select job, found, view from job_matches where is_announced = 0 order by job, found, view";
        self.0.rows(sql, [], |row| {
            Ok((natural(row.get(0)?), Timestamp::from_unix_ms(natural(row.get(1)?)), row.get(2)?))
        })
    }

    pub fn mark_announced(&self, job: u64, found: Timestamp) -> Result<(), StoreError> {
        let sql = "update job_matches set is_announced = 1 where job = ?1 and found = ?2";
        self.0.execute(sql, [integer(job), integer(found.unix_ms())])
    }

    fn delete_any(&self, rows: &str, values: &[&dyn rusqlite::ToSql]) -> Result<bool, StoreError> {
        let found: Option<i64> = self.0.cell(&format!("select 1 from {rows} limit 1"), values)?;
        if found.is_some() {
            self.0.execute(&format!("delete from {rows}"), values)?;
        }
        Ok(found.is_some())
    }
}
