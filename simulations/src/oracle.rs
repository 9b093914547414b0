//! The oracle: the best candidates by exhaustive ranking of all live summaries, which recall is measured against.

use std::{cmp::Reverse, collections::BTreeSet};

use knackmesh_protocol::{
    consent::Present,
    credential::TrustList,
    key::PublicKey,
    query::Query,
    ranking::{self, Ranker, Standing},
    skill::Tier,
};

use crate::{ledger::Truth, world::World};

/// The top k of a ranking, with everybody who ties for its last place.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Best {
    /// Candidates who score more than the last place.
    above: BTreeSet<PublicKey>,
    /// Candidates who score exactly as much.
    tied: BTreeSet<PublicKey>,
    /// k, or fewer if fewer people match.
    pub places: usize,
}

impl Best {
    /// The top `k` of candidates that come with their points, best first.
    fn of(ranked: impl Iterator<Item = (i64, PublicKey)>, k: usize) -> Self {
        let (mut best, mut last) = (Best::default(), None);
        for (points, view) in ranked {
            if last != Some(points) {
                if best.places == k {
                    break;
                }
                best.above.append(&mut best.tied);
                last = Some(points);
            }
            best.tied.insert(view);
            best.places = k.min(best.places + 1);
        }
        best
    }

    /// How many places `found` fills. Any tied candidate fills a tied place, but not that of a better candidate.
    pub fn hits(&self, found: &[PublicKey]) -> usize {
        let among = |views: &BTreeSet<PublicKey>| found.iter().filter(|view| views.contains(view)).count();
        among(&self.above) + among(&self.tied).min(self.places - self.above.len())
    }
}

impl World {
    /// The `k` results that `searcher` would get now if it held all of `matching` and could ask each for a presentation.
    pub(crate) fn best(
        &self,
        searcher: u32,
        query: &Query,
        matching: &BTreeSet<PublicKey>,
        k: usize,
    ) -> Best {
        let scene = self.scene();
        let (ranker, trust) =
            (Ranker::new(query, scene.vocabulary, self.now), &self.node(searcher).person.trust);
        let rate = |truth: &Truth| {
            let standing = self.provable(truth, trust);
            (ranker.points(truth.summary.body(), &standing), standing)
        };
        let truths = matching.iter().filter_map(|view| scene.ledger.current(view));
        let mut ranked: Vec<_> = truths.map(|truth| (rate(truth), truth.summary.body())).collect();
        ranked.sort_by_key(|((points, _), _)| Reverse(*points));
        let kept = ranked
            .iter()
            .filter(|((_, standing), summary)| ranking::matches(query, summary, standing, scene.vocabulary));
        Best::of(kept.map(|((points, _), summary)| (*points, summary.view())), k)
    }

    /// A person's claims as they count after a request for a presentation. A claim is proven only if it was really awarded, and
    /// its holder is online and presents to anyone.
    fn provable(&self, truth: &Truth, trust: &TrustList) -> Vec<Standing> {
        let (summary, awards) = (truth.summary.body(), &self.node(truth.node).person.awards);
        let decides = truth.present() != Present::Anyone;
        let mut standing = ranking::stated(summary, trust);
        for claim in standing.iter_mut().filter(|claim| claim.award.is_some()) {
            let is_awarded = awards.get(&claim.skill).is_some_and(|(level, _)| claim.level <= Some(*level));
            if decides || !is_awarded || !self.runs(truth.node) {
                (claim.tier, claim.award) = (Tier::Claimed, None);
            }
        }
        if decides && self.population().vocabulary.weights() > ranking::WEIGHTS_VERSION {
            ranking::name_issuers(&mut standing, summary);
        }
        standing
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::population::identity;

    #[test]
    fn a_tied_candidate_fills_a_tied_place_but_not_that_of_a_better_one() {
        let views: Vec<PublicKey> = (0..6).map(|node| identity(1, node).view.public()).collect();
        let best = |k| Best::of([9, 7, 5, 5, 5, 1].into_iter().zip(views.iter().copied()), k);
        let hits = |k, found: &[usize]| best(k).hits(&found.iter().map(|at| views[*at]).collect::<Vec<_>>());
        assert_eq!([hits(3, &[0, 1, 2]), hits(3, &[0, 1, 4])], [3, 3]);
        assert_eq!([hits(3, &[2, 3, 4]), hits(3, &[0, 1, 5]), hits(2, &[0, 2])], [1, 2, 1]);
        assert_eq!((best(3).places, best(10).places, hits(10, &[5, 0])), (3, 6, 2));
        assert_eq!(Best::of(std::iter::empty(), 10).hits(&views), 0);
    }
}
