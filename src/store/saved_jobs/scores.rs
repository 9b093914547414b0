//! What a workspace's job remembers of its last search, so that only new summaries are scored. All of it can be recomputed.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{id::Id, key::PublicKey, retrieval::Tag, time::Timestamp, wire};
use rusqlite::params;
use serde::{Deserialize, Serialize};

use super::{Match, SavedJobs};
use crate::{StoreError, integer};

pub(crate) const TABLES: &str = "
    create table job_scores (job integer primary key, search blob not null, verdicts blob not null) strict;";

/// The inputs of a job's stored verdicts.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct LastSearch {
    /// A digest of the job, the ratings, the trusted issuers and the program's version.
    pub basis: Id,
    /// The version of the hub's index, if that held everybody.
    pub index: Option<Id>,
    /// When every candidate was last scored.
    pub scored: Timestamp,
    /// The inquiries that had a presentation.
    pub presented: BTreeSet<u64>,
    /// Matches whose proofs together name every status list that any match needs, and a digest of those lists.
    pub samples: Vec<PublicKey>,
    pub statuses: Id,
}

/// What scoring made of a summary.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    Unfit,
    TooFar,
    /// With its rank and, if it has proofs, a digest of the names of the documents that verify them.
    Fit(i64, Option<Tag>),
    /// The same for somebody who is listed after the matches.
    Further(i64, Option<Tag>),
}

/// A match in its place.
pub struct RankedMatch {
    pub view: PublicKey,
    /// A sort key, lowest first. It is no position, so a new match leaves the other rows as they are.
    pub rank: i64,
    /// `None` keeps the stored row.
    pub scored: Option<Match>,
}

impl SavedJobs<'_> {
    pub fn last_search(&self, job: u64) -> Result<Option<LastSearch>, StoreError> {
        self.0.record("job_scores", "select search from job_scores where job = ?1", [integer(job)])
    }

    /// By the tags of the summaries.
    pub fn verdicts(&self, job: u64) -> Result<BTreeMap<Tag, Verdict>, StoreError> {
        let sql = "select verdicts from job_scores where job = ?1";
        let verdicts: Option<Vec<(Tag, Verdict)>> = self.0.record("job_scores", sql, [integer(job)])?;
        Ok(verdicts.into_iter().flatten().collect())
    }

    pub fn put_scores(
        &self,
        job: u64,
        search: &LastSearch,
        verdicts: &[(Tag, Verdict)],
    ) -> Result<(), StoreError> {
        let sql = "insert or replace into job_scores (job, search, verdicts) values (?1, ?2, ?3)";
        self.0.execute(sql, params![integer(job), wire::encode(search), wire::encode(&verdicts)])
    }

    /// Has the next search of a job, or of every job, score all candidates.
    pub fn clear_scores(&self, job: Option<u64>) -> Result<(), StoreError> {
        self.delete_any("job_scores where ?1 is null or job = ?1", params![job.map(integer)]).map(drop)
    }
}
