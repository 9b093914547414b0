//! What a holder's wishes decide: for which places she is near, and which jobs are sent to her.
//!
//! Specification: `spec/summary.md`, "Wishes".

use serde::{Deserialize, Serialize};

use super::{Content, Contract, Particulars};
use crate::{
    money::Pay,
    place::{Area, Hours, Within},
    terms::Region,
};

/// Travel distances are compared in steps of so many kilometres, rounded up. An area is twice as wide.
const TRAVEL_STEP_KM: u32 = 10;

/// What decides which jobs are sent to somebody. A job passes in whatever it does not state.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Wishes {
    /// Her other titles, kinds of engagement, pay and whether she would move.
    pub particulars: Particulars,
    /// Her hours.
    pub hours: Option<Hours>,
}

impl Wishes {
    /// Those of a published profile.
    pub fn of(content: &Content) -> Wishes {
        Wishes { particulars: content.particulars().clone(), hours: content.hours() }
    }

    /// Whether a job's title has all words of a title that she wants.
    pub fn name(&self, title: &str) -> bool {
        self.particulars.wanted_titles.iter().any(|wanted| {
            let title = words(title);
            words(wanted).iter().all(|word| title.contains(word))
        })
    }

    /// Whether nothing that a job states goes against them.
    pub fn allow(&self, title: &str, hours: Option<Hours>, pay: Option<&Pay>) -> bool {
        let Particulars { contracts, pay: wish, .. } = &self.particulars;
        let is_of_kind = || {
            let kinds = Contract::in_title(title);
            kinds.is_empty() || kinds.iter().any(|kind| contracts.contains(kind))
        };
        self.hours.and_then(Hours::opposite).is_none_or(|unwanted| hours != Some(unwanted))
            && wish.as_ref().zip(pay).is_none_or(|(wish, pay)| wish.is_within(pay))
            && (contracts.is_empty() || is_of_kind())
    }
}

impl Particulars {
    /// Whether somebody who lives so is near for a search around a town.
    ///
    /// Her travel distance takes the place of the search's radius. If she would move, she is near in all of her country.
    pub fn is_near(&self, area: Option<Area>, region: Option<&Region>, within: Within) -> bool {
        let km = self.travel_km.map_or(within.km, |km| Particulars::travel_steps(km) * TRAVEL_STEP_KM);
        area.is_some_and(|area| Within::new(within.town, km).reaches(area))
            || (self.would_move && region.is_none_or(|own| own.country() == within.town.region().country()))
    }

    /// The steps that a distance takes.
    #[doc(hidden)]
    pub fn travel_steps(km: u32) -> u32 {
        km.div_ceil(TRAVEL_STEP_KM)
    }
}

impl Contract {
    /// The kinds that a job's title names, in English or German.
    pub fn in_title(title: &str) -> Vec<Contract> {
        let words = words(title);
        let has = |names: &[&str]| words.iter().any(|word| names.contains(&word.as_str()));
        let is_named = |kind: &Contract| {
            match kind {
            Contract::Permanent => has(&["permanent", "unbefristet", "festanstellung"]),
            Contract::FixedTerm => {
                has(&["ftc", "temporary", "befristet", "elternzeitvertretung"])
                    || words.windows(2).any(|pair| matches!(pair, [a, b] if a == "fixed" && b == "term" || a == "maternity" && b == "cover"))
            }
            // A contract manager's work is contracts, and a "fixed-term contract" is employment.
            Contract::Contract => {
                has(&["freelance", "freelancer", "freiberuflich"])
                    || (words.last().is_some_and(|last| last == "contract") && !has(&["term", "permanent", "temporary"]))
            }
            Contract::Locum => has(&["locum", "honorararzt", "honorarärztin"]),
        }
        };
        Contract::ALL.into_iter().filter(is_named).collect()
    }
}

fn words(text: &str) -> Vec<String> {
    let words = text.split(|c: char| !c.is_alphanumeric() && !"+#".contains(c));
    words.filter(|word| !word.is_empty()).map(str::to_lowercase).collect()
}
