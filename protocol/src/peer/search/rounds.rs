//! Reading the profiles that several hubs keep for employers: each hub states its best scores, and only the best of all are fetched.
//!
//! Specification: `spec/hub-federation.md`, "One search".

use std::cmp::Reverse;

use crate::{
    hub::request::Found,
    id::NodeId,
    limits::LEADS_MAX,
    published,
    signed::{self, Kept, Signed},
    summary::Summary,
    time::Timestamp,
    wire,
};

/// The second round of a search: which hub is asked for how many profiles.
#[derive(Clone, Debug)]
pub struct Rounds {
    offers: Vec<Offer>,
    /// How many profiles are still to be delivered.
    wanted: usize,
}

#[derive(Clone, Debug)]
struct Offer {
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
        let mut open = Vec::new();
        for (hub, offer) in self.offers.iter().enumerate().filter(|(_, offer)| !offer.is_closed) {
            let left = offer.best.iter().enumerate().skip(offer.delivered);
            open.extend(left.map(|(place, points)| (Reverse(*points), place, hub)));
        }
        open.sort_unstable();
        open.truncate(self.wanted);
        let share = |(hub, offer): (usize, &Offer)| {
            let take = u16::try_from(open.iter().filter(|(.., of)| *of == hub).count()).ok()?;
            (take > 0).then_some(Share { hub, skip: u16::try_from(offer.delivered).ok()?, take })
        };
        self.offers.iter().enumerate().filter_map(share).collect()
    }

    /// Counts the profiles that a hub has delivered for its share. Unless it `goes_on`, the next best take the place of its others.
    pub fn settle(&mut self, share: Share, delivered: usize, goes_on: bool) {
        let delivered = delivered.min(share.take.into());
        self.wanted = self.wanted.saturating_sub(delivered);
        if let Some(offer) = self.offers.get_mut(share.hub) {
            offer.delivered += delivered;
            offer.is_closed = !goes_on || delivered == 0;
        }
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
    summaries.retain(|one| {
        let summary = one.body();
        summary.reach().node() == hub
            && summary.is_current(now)
            && !summary.is_card()
            && (is_host || published::verify(summary).is_ok())
    });
    summaries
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
        rounds.settle(shares[0], 0, false);
        rounds.settle(shares[1], 1, true);
        assert_eq!(taken(&rounds), [(1, 1, 2), (2, 0, 1)]);
        rounds.shares().into_iter().for_each(|share| rounds.settle(share, 100, true));
        assert_eq!((taken(&rounds), rounds.has_more()), (Vec::new(), true));
    }
}
