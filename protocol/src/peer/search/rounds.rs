//! Reading the profiles that several hubs keep for employers: each hub states its best scores, and only the best of all are fetched.
//!
//! Specification: `spec/hub-federation.md`, "One search".

use std::{cmp::Reverse, collections::BTreeSet};

use crate::{
    hub::request::Found,
    id::NodeId,
    limits::{LEADS_FITTING_MIN, LEADS_MAX},
    published,
    query::Query,
    ranking::{self, Ranker},
    signed::{self, Kept, Signed},
    summary::Summary,
    time::Timestamp,
    vocabulary::Vocabulary,
    wire,
};

/// The second round of a search: which hub is asked for how many profiles.
#[derive(Clone, Debug)]
pub struct Rounds {
    offers: Vec<Offer>,
    wanted: usize,
}

#[derive(Clone, Debug)]
struct Offer {
    /// Descending. They are the hub's word until it delivers.
    best: Vec<u32>,
    delivered: usize,
    is_closed: bool,
}

/// What one hub is asked for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Share {
    /// Its position among the scores.
    pub hub: usize,
    /// How many of its best it has delivered already.
    pub skip: u16,
    /// How many more it is to deliver.
    pub take: u16,
}

impl Rounds {
    /// From each hub's best scores, which are empty for one that did not answer.
    pub fn new(scores: impl IntoIterator<Item = Vec<u32>>, wanted: usize) -> Self {
        let offer = |mut best: Vec<u32>| {
            best.truncate(LEADS_MAX);
            best.sort_unstable_by_key(|points| Reverse(*points));
            Offer { best, delivered: 0, is_closed: false }
        };
        Rounds { offers: scores.into_iter().map(offer).collect(), wanted }
    }

    /// What to ask for next; empty when the round is over. Hubs with equal scores take turns.
    pub fn shares(&self) -> Vec<Share> {
        let mut places = Vec::new();
        for (hub, offer) in self.offers.iter().enumerate() {
            let standing = if offer.is_closed { offer.delivered } else { offer.best.len() };
            let best = offer.best.iter().take(standing).enumerate();
            places.extend(best.map(|(place, points)| (Reverse(*points), place, hub)));
        }
        places.sort_unstable();
        places.truncate(self.wanted);
        let share = |(hub, offer): (usize, &Offer)| {
            let open = places.iter().filter(|(_, place, of)| *of == hub && *place >= offer.delivered);
            let take = u16::try_from(open.count()).ok()?;
            (take > 0).then_some(Share { hub, skip: u16::try_from(offer.delivered).ok()?, take })
        };
        self.offers.iter().enumerate().filter_map(share).collect()
    }

    /// Takes the searcher's own [`points_of`] the profiles that a hub has delivered for its share. A hub sends its best first, so
    /// each caps all that it has stated from there on. Unless it `goes_on`, the next best take the place of its others.
    pub fn settle(&mut self, share: Share, points: &[u32], goes_on: bool) {
        let Some(offer) = self.offers.get_mut(share.hub) else { return };
        let take = usize::from(share.take);
        let (mut own, mut cap) = (points.iter().take(take), u32::MAX);
        for stated in offer.best.iter_mut().skip(offer.delivered) {
            cap = own.next().map_or(cap, |points| cap.min(*points));
            *stated = cap.min(*stated);
        }
        offer.delivered += points.len().min(take);
        // So many fit into any answer.
        offer.is_closed = !goes_on || points.len() < take.min(LEADS_FITTING_MIN);
    }

    /// Whether a hub that still delivers has profiles beyond those.
    pub fn has_more(&self) -> bool {
        self.offers.iter().any(|offer| !offer.is_closed && offer.delivered < offer.best.len())
    }
}

/// The profiles in a hub's answer that count: they are current, verify, and name that hub. So no hub passes on another's.
///
/// What the hub in the searcher's own process (`is_host`) has verified is not verified again.
pub fn delivered_by(hub: &NodeId, found: &Found, is_host: bool, now: Timestamp) -> Vec<Signed<Summary>> {
    let envelopes: Vec<&[u8]> = found.summaries.iter().take(LEADS_MAX).map(|one| &one.0[..]).collect();
    let mut summaries: Vec<Signed<Summary>> = match is_host {
        true => envelopes.into_iter().flat_map(wire::decode_kept).map(|Kept(one)| one).collect(),
        false => signed::decode_all::<Summary>(&envelopes).into_iter().flatten().collect(),
    };
    let mut ids = BTreeSet::new();
    summaries.retain(|one| {
        let summary = one.body();
        summary.reach().node() == hub
            && summary.is_current(now)
            && !summary.is_card()
            && ids.insert(one.id())
            && (is_host || published::verify(summary).is_ok())
    });
    summaries
}

/// The points that a hub must state for each of these profiles.
pub fn points_of(
    profiles: &[Signed<Summary>],
    query: &Query,
    vocabulary: &Vocabulary,
    now: Timestamp,
) -> Vec<u32> {
    let ranker = Ranker::new(query, vocabulary, now);
    let points = |profile: &Summary| {
        let stated = ranking::stated_for_anyone(profile);
        match ranking::matches(query, profile, &stated, vocabulary) {
            true => u32::try_from(ranker.points(profile, &stated).max(0)).unwrap_or(u32::MAX),
            false => 0,
        }
    };
    profiles.iter().map(Signed::body).map(points).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn taken(rounds: &Rounds) -> Vec<(usize, u16, u16)> {
        rounds.shares().iter().map(|share| (share.hub, share.skip, share.take)).collect()
    }

    #[test]
    fn only_the_best_of_all_hubs_are_fetched_and_equals_take_turns() {
        let rounds = Rounds::new([vec![9, 5, 5, 5], Vec::new(), vec![8, 5, 5, 1], vec![2]], 4);
        assert_eq!(taken(&rounds), [(0, 0, 2), (2, 0, 2)]);
    }

    #[test]
    fn a_hub_that_does_not_deliver_gives_way_to_the_next_best() {
        let mut rounds = Rounds::new([vec![9, 9, 9], vec![8, 7, 3], vec![6, 2]], 4);
        let shares = rounds.shares();
        rounds.settle(shares[0], &[], false);
        rounds.settle(shares[1], &[8], true);
        assert_eq!(taken(&rounds), [(1, 1, 2), (2, 0, 1)]);
        rounds.shares().into_iter().for_each(|share| rounds.settle(share, &[9; 100], true));
        assert_eq!((taken(&rounds), rounds.has_more()), (Vec::new(), true));
    }

    #[test]
    fn a_hub_that_overstates_keeps_only_the_places_that_its_profiles_earn() {
        let mut rounds = Rounds::new([vec![99; 6], vec![8, 7, 3], vec![6, 2]], 4);
        assert_eq!(taken(&rounds), [(0, 0, 4)]);
        rounds.settle(rounds.shares()[0], &[9, 4, 4, 4], true);
        assert_eq!(taken(&rounds), [(1, 0, 2), (2, 0, 1)]);
        rounds.shares().into_iter().for_each(|share| rounds.settle(share, &[8, 7], true));
        assert!(rounds.shares().is_empty());
    }

    #[test]
    fn a_hub_cannot_hold_its_places_by_delivering_one_at_a_time() {
        let mut rounds = Rounds::new([vec![99; 6], vec![8, 7, 3]], 3);
        rounds.settle(rounds.shares()[0], &[9], true);
        assert_eq!(taken(&rounds), [(1, 0, 2)]);
    }
}
