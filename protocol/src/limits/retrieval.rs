//! The bounds of ranked retrieval from shards.

limits! {
    /// Entries of one ranking.
    RANKING_ENTRIES_MAX: usize = 10_000;
    /// The CBOR of a ranking's query, inflated.
    RANK_QUERY_BYTES_MAX: usize = 32 * 1024;
    /// Job terms to which a replica adds the reach terms for one request.
    RANK_JOBS_MAX: usize = 4;
    /// Summaries asked for by id in one request. So many of the largest fit into `LEADS_BYTES_MAX`.
    SUMMARY_IDS_MAX: usize = 60;
}
