//! The bounds of retrieval from shards.

limits! {
    /// Entries of one ranking.
    RANKING_ENTRIES_MAX: usize = 10_000;
    /// The CBOR of a ranking's query, inflated.
    RANK_QUERY_BYTES_MAX: usize = 32 * 1024;
    /// Jobs to which a replica adds their reach for one request.
    RANK_JOBS_MAX: usize = 4;
    /// Summaries asked for by id in one request. So many of the largest fit into a message.
    SUMMARY_IDS_MAX: usize = 60;
    /// Summaries that fit into `LEADS_BYTES_MAX`, however large they are.
    LEADS_FITTING_MIN: usize = super::LEADS_BYTES_MAX / super::SUMMARY_ENVELOPE_BYTES_MAX;
    /// Nodes that a lookup finds for a shard whose people are also in other shards of the search.
    NARROW_LOOKUP_NODES: usize = 3;
    /// How long one lookup answers for all keys of a k-bucket that is not full.
    SURVEY_MS: u64 = 600_000;
    /// How long a completed reconciliation is evidence that a full replica is complete.
    REPLICA_FRESH_MS: u64 = 600_000;
}
