//! The end of a search: every lead is judged, those that can be results are scored, and only the results are explained and signed.

use std::cmp::Reverse;

use serde::{Deserialize, Serialize};

use super::{
    Found, Lead, Outcome, Proof, Search, Withheld,
    judging::{Asked, provable, verdict, why_withheld},
};
use crate::{
    consent::Present,
    former::Format2,
    key::SecretKey,
    peer::{CommandId, Lent, Peer},
    published::Published,
    query::Query,
    ranking::{self, Ranker, ScoreStatement, Standing},
    signed::Signed,
    summary::Summary,
    time::Timestamp,
    vocabulary::Vocabulary,
};

/// A result whose score is not explained or signed yet.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Ranked {
    /// What the holder published.
    pub summary: Signed<Summary>,
    /// Claims as they count.
    pub standing: Vec<Standing>,
    /// What the proofs in the summary come to.
    pub published: Published,
    /// How the request for a presentation ended. It is not serialised: explain a result with a presentation before storing it.
    #[serde(skip, default = "unrecorded")]
    pub proof: Proof,
}

fn unrecorded() -> Proof {
    Proof::NotAsked("not recorded")
}

/// How the results of one search were scored.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Scoring {
    format: Format2,
    /// What was asked.
    pub query: Query,
    /// When the search ended.
    pub time: Timestamp,
    #[serde(with = "crate::wire::fixed_bytes")]
    seed: [u8; 32],
}

impl Scoring {
    pub(crate) fn new(query: Query, time: Timestamp, seed: [u8; 32]) -> Self {
        Scoring { format: Format2, query, time, seed }
    }

    /// Explains the scores of some results, and signs them with the seeker's key.
    pub fn explain(&self, results: Vec<Ranked>, vocabulary: &Vocabulary, seeker: &SecretKey) -> Vec<Found> {
        if results.is_empty() {
            return Vec::new();
        }
        let ranker = Ranker::new(&self.query, vocabulary, self.time);
        self.explain_with(results, &ranker, &Asked::of(&self.query, vocabulary), seeker)
    }

    fn explain_with(
        &self,
        results: Vec<Ranked>,
        ranker: &Ranker<'_>,
        asked: &Asked<'_>,
        seeker: &SecretKey,
    ) -> Vec<Found> {
        let explain = |Ranked { summary, standing, published, proof }| {
            let score = ranker.score(summary.body(), &standing);
            let (verified, recognised) = verdict(&self.query, asked, summary.body(), &standing);
            let statement = ScoreStatement {
                format: Format2,
                seeker: seeker.public(),
                query: self.query.clone(),
                weights: ranking::version_for(&self.query, &standing, asked.vocabulary),
                idf: asked.vocabulary.digest(),
                time: self.time,
                seed: self.seed,
                summary: summary.id(),
                standing: standing.clone(),
                points: u64::try_from(score.points).unwrap_or(0),
                terms: score.terms.clone(),
            };
            let statement = Signed::sign(statement, seeker);
            let holder =
                if let Proof::Presented(proven) = &proof { Some(proven.holder.clone()) } else { None };
            Found { summary, holder, standing, proof, published, score, verified, recognised, statement }
        };
        results.into_iter().map(explain).collect()
    }
}

/// Where scoring can stop among the own index's leads that count just as the index scored them, and so come best first.
struct Cutoff {
    top: usize,
    points: Vec<i64>,
}

impl Cutoff {
    fn new(top: usize) -> Self {
        Cutoff { top, points: Vec::new() }
    }

    /// Whether `top` leads are strictly better than the last one. Never with an index that is seen to order otherwise.
    fn is_reached(&self) -> bool {
        self.points.get(self.top.saturating_sub(1)) > self.points.last()
            && self.points.is_sorted_by(|a, b| a >= b)
    }
}

impl Peer {
    pub(super) fn conclude(
        &mut self,
        now: Timestamp,
        id: CommandId,
        search: Search,
        lent: &Lent<'_>,
    ) -> Outcome {
        let Search { specification, started, leads, routing, mut coverage, seed, .. } = search;
        let query = specification.query;
        // The own index may have matched more than it nominated; others may have known more than it held.
        coverage.matched = coverage.matched.max(leads.len()).max(routing.matched());
        coverage.cells = routing.coverage();
        coverage.index_age_ms = self.reconciled().map(|at| now.since_ms(at));
        let (mut matching, mut withheld) = (Vec::new(), Vec::new());
        let elapsed_ms = now.since_ms(started);
        if leads.is_empty() {
            return Outcome { query, results: Vec::new(), withheld, coverage, elapsed_ms };
        }
        let asked = Asked::of(&query, lent.vocabulary);
        let ranker = Ranker::new(&query, lent.vocabulary, now);
        let earlier = lent.wallet.presented(&|view| leads.contains_key(view));
        let is_deferred = self.delegation.is_deferred(id);
        let is_contested = is_deferred || leads.len() > specification.top;
        for (view, lead) in leads {
            let summary = lead.summary.body();
            if !self.catalogue.is_believed(&lead.summary, now) {
                let reason = "withdrawn or expired while the search ran".into();
                withheld.push(Withheld { view, reason, can_be_asked: None });
                continue;
            }
            let proven = match &lead.proof {
                Proof::Presented(proven) => Some(proven.as_ref()),
                _ => None,
            };
            let is_accepted = |shown: &_| lent.wallet.objection(&view, shown, &[]).is_none();
            let published = lead.proofs().judge(summary, &lent.verifier(now), is_accepted);
            let mut standing = ranking::standing(summary, proven, &published, lent.trust);
            proven.iter().for_each(|proven| proven.demote_doubted(&mut standing));
            ranking::add_presented(&mut standing, earlier.get(&view).map_or(&[], Vec::as_slice));
            // Who decides on each inquiry could not be asked yet; whoever could and proved nothing has nothing to name.
            let decides = summary.present() != Present::Anyone;
            if decides && lent.vocabulary.weights() > ranking::WEIGHTS_VERSION {
                ranking::name_issuers(&mut standing, summary);
                ranking::unname_void(&mut standing, &published);
            }
            if !ranking::matches(&query, summary, &standing, lent.vocabulary) {
                let reason = why_withheld(&lead.proof, &published);
                let can_be_asked = decides && !provable(summary, &asked).is_empty();
                let can_be_asked = can_be_asked.then(|| Box::new(lead.summary.clone()));
                withheld.push(Withheld { view, reason, can_be_asked });
                continue;
            }
            matching.push((lead, standing, published));
        }
        matching.sort_by_key(|(lead, ..)| lead.own_place);
        let (mut found, mut cutoff) = (Vec::new(), Cutoff::new(specification.top));
        for (lead, standing, published) in matching {
            let summary = lead.summary.body();
            let is_in_order = lead.own_place.is_some() && standing == ranking::stated_for_anyone(summary);
            if is_in_order && cutoff.is_reached() {
                continue;
            }
            let points = if is_contested { ranker.points(summary, &standing) } else { 0 };
            cutoff.points.extend(is_in_order.then_some(points));
            found.push(((Reverse(points), ranking::tie_break(&seed, summary)), lead, standing, published));
        }
        found.sort_by_key(|(place, ..)| *place);
        let best = found.into_iter().take(specification.top);
        let ranked = best.map(|(_, Lead { summary, proof, .. }, standing, published)| Ranked {
            summary,
            standing,
            published,
            proof,
        });
        let scoring = Scoring::new(query.clone(), now, seed);
        let mut results = Vec::new();
        if is_deferred {
            self.delegation.keep_ranked(id, scoring, ranked.collect());
        } else {
            results = scoring.explain_with(ranked.collect(), &ranker, &asked, &self.identity.root);
        }
        // Stable, so that equals stay in the order of the tie break.
        results.sort_by_key(|found| Reverse(found.score.points));
        drop(ranker);
        Outcome { query, results, withheld, coverage, elapsed_ms }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn scoring_goes_on_through_ties_and_disorder() {
        let is_reached = |points: &[i64]| Cutoff { top: 2, points: points.to_vec() }.is_reached();
        for open in [&[][..], &[9], &[9, 8], &[9, 8, 8], &[8, 9, 7]] {
            assert!(!is_reached(open), "{open:?}");
        }
        assert!(is_reached(&[9, 8, 7]) && is_reached(&[9, 8, 8, 7]));
    }
}
