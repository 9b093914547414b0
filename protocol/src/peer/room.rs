//! Whose the room is, once there is none left.
//!
//! Nobody is refused while there is room. Once it is used up, those for whom a recognised issuer vouches go first, up to a share
//! for each issuer; the rest is shared evenly by the parties that brought the others. Whoever brought most makes room for whoever
//! brought less, so that a flood drowns itself.
//!
//! A hub brings many people and is one party, so that it would lose nearly all of them. Leases of hubs therefore keep a share of the
//! room together, which the parties that brought them divide evenly. Anybody can sign such leases, so the share is small.

use std::collections::{BTreeMap, BTreeSet};

use super::party::Party;
use crate::{
    key::Did,
    limits::{HOSTED_PART, ISSUER_PART},
};

/// Where a summary comes from.
#[derive(Clone, Debug)]
pub(super) struct Origin {
    /// Who brought it; nobody where it is our own.
    pub party: Option<Party>,
    /// A recognised issuer whose proof it carries.
    pub issuer: Option<Did>,
}

impl Origin {
    /// Our own.
    pub const OWN: Origin = Origin { party: None, issuer: None };

    /// Brought by a party, vouched for by nobody.
    pub fn brought(party: Party) -> Self {
        Origin { party: Some(party), issuer: None }
    }
}

/// By what right a summary is held.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Standing {
    Own,
    /// Vouched for by a recognised issuer, which stands at this place among them.
    Vouched(u32),
    Brought(Party),
    /// The same, for a lease of a hub's member.
    Hosted(Party),
}

/// How the room for summaries is shared.
#[derive(Clone, Debug)]
pub(super) struct Room {
    /// Summaries for which there is room.
    pub summaries_max: usize,
    /// Recognised issuers, and for how many summaries each vouches.
    issuers: Vec<(Did, usize)>,
    /// What each party brought; counted from when there is no room until there is some again.
    pressure: Option<Pressure>,
}

#[derive(Clone, Debug, Default)]
struct Pressure {
    plain: Counts,
    hosted: Counts,
}

impl Pressure {
    fn change(&mut self, standing: Standing, by: i32) {
        match standing {
            Standing::Own | Standing::Vouched(_) => {}
            Standing::Brought(party) => self.plain.change(party, by),
            Standing::Hosted(party) => self.hosted.change(party, by),
        }
    }
}

#[derive(Clone, Debug, Default)]
struct Counts {
    brought: BTreeMap<Party, u32>,
    by_count: BTreeSet<(u32, Party)>,
    total: usize,
}

impl Counts {
    fn of(&self, party: Party) -> u32 {
        self.brought.get(&party).copied().unwrap_or(0)
    }

    fn change(&mut self, party: Party, by: i32) {
        self.total = self.total.saturating_add_signed(by as isize);
        let count = self.brought.entry(party).or_default();
        self.by_count.remove(&(*count, party));
        *count = count.saturating_add_signed(by);
        if *count > 0 {
            self.by_count.insert((*count, party));
        } else {
            self.brought.remove(&party);
        }
    }
}

impl Room {
    pub fn new(summaries_max: usize) -> Self {
        Room { summaries_max, issuers: Vec::new(), pressure: None }
    }

    /// By what right a summary of this origin would be held.
    pub fn standing(&self, origin: &Origin) -> Standing {
        let Some(party) = origin.party else { return Standing::Own };
        let place = origin.issuer.as_ref().map(|issuer| {
            let known = self.issuers.iter().position(|(known, _)| known == issuer);
            known.unwrap_or(self.issuers.len())
        });
        let share = self.summaries_max / ISSUER_PART;
        let has_share = |place: &usize| self.issuers.get(*place).is_none_or(|(_, count)| *count < share);
        match place.filter(has_share).and_then(|place| u32::try_from(place).ok()) {
            Some(place) => Standing::Vouched(place),
            None => Standing::Brought(party),
        }
    }

    /// Counts, from now on, who brought what. `held` is everything that is held.
    pub fn begin_pressure(&mut self, held: impl Iterator<Item = Standing>) {
        if self.pressure.is_some() {
            return;
        }
        let mut pressure = Pressure::default();
        held.for_each(|standing| pressure.change(standing, 1));
        self.pressure = Some(pressure);
    }

    pub fn is_pressed(&self) -> bool {
        self.pressure.is_some()
    }

    /// Who makes room for a summary: whoever brought most, if the newcomer's party has brought less. Leases within their share give way
    /// only to each other.
    pub fn yields_to(&self, newcomer: Standing) -> Option<Standing> {
        let Pressure { plain, hosted } = self.pressure.as_ref()?;
        let share = self.summaries_max / HOSTED_PART;
        let is_lease = matches!(newcomer, Standing::Hosted(_));
        let of_plain = plain.by_count.last().map(|(most, party)| (*most, Standing::Brought(*party)));
        if is_lease && hosted.total < share && of_plain.is_some() {
            return of_plain.map(|(_, standing)| standing);
        }
        let of_hosted = hosted.by_count.last().map(|(most, party)| (*most, Standing::Hosted(*party)));
        let of_hosted = of_hosted.filter(|_| is_lease || hosted.total > share);
        let (most, largest) = of_plain.into_iter().chain(of_hosted).max_by_key(|(most, _)| *most)?;
        let own = match newcomer {
            Standing::Own | Standing::Vouched(_) => return Some(largest),
            Standing::Brought(own) => plain.of(own),
            Standing::Hosted(own) => hosted.of(own),
        };
        (own + 1 < most).then_some(largest)
    }

    pub fn enter(&mut self, origin: &Origin, standing: Standing) {
        match standing {
            Standing::Own => {}
            Standing::Vouched(place) => match (self.issuers.get_mut(place as usize), &origin.issuer) {
                (Some((_, count)), _) => *count += 1,
                (None, Some(issuer)) => self.issuers.push((issuer.clone(), 1)),
                (None, None) => {}
            },
            Standing::Brought(_) | Standing::Hosted(_) => self.change(standing, 1),
        }
    }

    /// A summary left; `held` is how many are still held.
    pub fn leave(&mut self, standing: Standing, held: usize) {
        match standing {
            Standing::Own => {}
            Standing::Vouched(place) => {
                if let Some((_, count)) = self.issuers.get_mut(place as usize) {
                    *count = count.saturating_sub(1);
                }
            }
            Standing::Brought(_) | Standing::Hosted(_) => self.change(standing, -1),
        }
        if held.saturating_mul(10) < self.summaries_max.saturating_mul(9) {
            self.pressure = None;
        }
    }

    fn change(&mut self, standing: Standing, by: i32) {
        if let Some(pressure) = &mut self.pressure {
            pressure.change(standing, by);
        }
    }
}
