//! Ranked retrieval from shards: replicas name their best candidates by id and score, and the searcher fetches each of the
//! best summaries once.
//!
//! Specification: `spec/cell.md`, "Ranked retrieval".

use std::collections::BTreeSet;

use flate2::{Compress, Compression, FlushCompress};
use serde::{Deserialize, Serialize};

use crate::{
    cell::{Cell, Descriptor},
    consent::Present,
    credential::inflate::{Wrapping, inflate},
    id::Id,
    limits::RANK_QUERY_BYTES_MAX,
    message::Envelope,
    query::Query,
    ranking::Standing,
    skill::Tier,
    summary::Summary,
    vocabulary::Vocabulary,
    wire,
};

/// Asks a replica of a shard for its best candidates.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Rank {
    /// The shard. A node that does not keep it refuses.
    pub cell: Cell,
    /// At most so many entries.
    pub limit: u16,
    pub(crate) query: PackedQuery,
}

/// A replica's best candidates. Nothing in it is verified.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Ranking {
    /// Best first.
    pub best: Vec<Entry>,
    /// How many matched, listed or not.
    pub matched: u32,
    /// How many summaries the replica holds.
    pub held: u32,
    /// What it says of the shard.
    pub cell: Descriptor,
    /// The best matching cards, at most [`LEAD_CARDS_MAX`](crate::limits::LEAD_CARDS_MAX). `matched` does not count them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub cards: Vec<Envelope>,
}

/// A summary's id, its attainable score, and whether it belongs to the shard that was asked for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry(pub Id, pub u32, pub bool);

/// Asks for summaries that a [`Ranking`] named.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetSummaries {
    /// At most [`SUMMARY_IDS_MAX`](crate::limits::SUMMARY_IDS_MAX).
    pub ids: Vec<Id>,
}

/// The first eight bytes of a summary's id, by which a repeated search and its answer name what the searcher has.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Tag(#[serde(with = "wire::fixed_bytes")] [u8; 8]);

impl Tag {
    /// The tag of a summary's id.
    pub fn of(id: &Id) -> Tag {
        let [a, b, c, d, e, f, g, h, ..] = id.0;
        Tag([a, b, c, d, e, f, g, h])
    }

    /// The tag that stands in an answer in place of a summary, if this is one.
    pub fn referenced_by(envelope: &Envelope) -> Option<Tag> {
        envelope.0.as_slice().try_into().ok().map(Tag)
    }

    pub(crate) fn reference(self) -> Envelope {
        Envelope(self.0.to_vec())
    }
}

/// Repeats a search. Of the summaries that the searcher has, the answer holds only the tags.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Refresh {
    pub(crate) query: PackedQuery,
    /// At most so many leads.
    pub limit: u16,
    /// At most [`KNOWN_LEADS_MAX`](crate::limits::KNOWN_LEADS_MAX).
    pub known: BTreeSet<Tag>,
}

/// A query as every replica of a search gets it: a job's 16 KB become a few hundred bytes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct PackedQuery {
    #[serde(with = "wire::bytes")]
    deflated: Vec<u8>,
    /// The room for the reach of jobs, which the replica adds; 0 where the query is whole.
    reach: u16,
}

impl PackedQuery {
    pub fn new(query: &Query, vocabulary: &Vocabulary) -> Self {
        let bare = query.without_reach(vocabulary);
        let (query, room) = bare.as_ref().map_or((query, 0), |(bare, room)| (bare, *room));
        let bytes = wire::encode(query);
        // What does not compress grows by five bytes for each block.
        let mut deflated = Vec::with_capacity(bytes.len() + bytes.len() / 100 + 64);
        let done = Compress::new(Compression::best(), false).compress_vec(
            &bytes,
            &mut deflated,
            FlushCompress::Finish,
        );
        debug_assert!(matches!(done, Ok(flate2::Status::StreamEnd)), "{done:?}");
        PackedQuery { deflated, reach: u16::try_from(room).unwrap_or(u16::MAX) }
    }

    /// The query, if it is a legal one.
    pub fn open(&self, vocabulary: &Vocabulary) -> Option<Query> {
        let (bytes, taken) = inflate(&self.deflated, Wrapping::None, RANK_QUERY_BYTES_MAX).ok()?;
        let query: Query = wire::decode(&bytes, RANK_QUERY_BYTES_MAX).ok()?;
        match self.reach {
            _ if taken < self.deflated.len() => None,
            0 => Some(query),
            room => query.with_reach(room.into(), vocabulary),
        }
    }
}

/// Lowers `stated` claims to what a search can find proven. A holder who decides on each inquiry presents nothing during a
/// search, so only their published proofs count.
pub(crate) fn attainable(summary: &Summary, mut stated: Vec<Standing>) -> Vec<Standing> {
    if summary.present() != Present::Anyone {
        let claims = summary.content().claims().iter().zip(&mut stated);
        for (_, standing) in claims.filter(|(claim, _)| claim.proof().is_none()) {
            (standing.tier, standing.named) = (Tier::Claimed, standing.award.take().is_some());
        }
    }
    stated
}

/// A score as an [`Entry`] states it.
pub(crate) fn entry_points(points: i64) -> u32 {
    u32::try_from(points.max(0)).unwrap_or(u32::MAX)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use proptest::prelude::*;

    use super::*;
    use crate::{query::parse, time::Timestamp};

    fn query(text: &str, vocabulary: &Vocabulary) -> Query {
        parse(text, vocabulary, Timestamp::from_unix_ms(1_790_000_000_000)).unwrap().query
    }

    #[test]
    fn a_packed_query_is_small_and_opens_as_itself() {
        let vocabulary = Vocabulary::standard();
        for text in [
            "nurse",
            "nurse within:\"Bremen + 30 km\" lang:de",
            "nurse match:exact",
            "title:\"software developer\" OR title:\"electrician\"",
            "\"software developer\" OR electrician",
            "electrician AND python NOT chef",
            "python",
        ] {
            let query = query(text, &vocabulary);
            let packed = PackedQuery::new(&query, &vocabulary);
            assert!(packed.deflated.len() < 1000, "{text}: {} bytes", packed.deflated.len());
            assert_eq!(packed.open(&vocabulary), Some(query), "{text}");
        }
    }

    #[test]
    fn a_query_that_inflates_past_its_bound_or_asks_for_any_room_is_refused() {
        let vocabulary = Vocabulary::sample();
        let mut deflated = Vec::with_capacity(4096);
        let zeros = vec![0; RANK_QUERY_BYTES_MAX + 1];
        Compress::new(Compression::best(), false)
            .compress_vec(&zeros, &mut deflated, FlushCompress::Finish)
            .unwrap();
        assert_eq!(PackedQuery { deflated, reach: 0 }.open(&vocabulary), None);
        let packed = PackedQuery::new(&query("rust", &vocabulary), &vocabulary);
        assert_eq!(PackedQuery { reach: 1000, ..packed }.open(&vocabulary), None);
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), cases: 64, ..ProptestConfig::default() })]

        #[test]
        fn a_changed_query_is_refused_or_legal(at in any::<prop::sample::Index>(), flip in 1..=255_u8, cut in any::<bool>()) {
            static VOCABULARY: std::sync::LazyLock<Vocabulary> = std::sync::LazyLock::new(Vocabulary::sample);
            let mut packed = PackedQuery::new(&query("<urn:a|urn:b>>=2 region:DE", &VOCABULARY), &VOCABULARY);
            let at = at.index(packed.deflated.len());
            if cut {
                packed.deflated.truncate(at);
                prop_assert_eq!(packed.open(&VOCABULARY), None);
            } else {
                packed.deflated[at] ^= flip;
                if let Some(opened) = packed.open(&VOCABULARY) {
                    prop_assert_eq!(Query::new(opened.expr().clone()), Ok(opened));
                }
            }
        }
    }
}
