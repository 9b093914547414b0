//! How many nodes there are of each kind, where a file states their total.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Amount, Population};
use crate::plan::units::Share;

/// The numbers of nodes as a file states them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::plan) struct Headcount {
    pub nodes: Option<u32>,
    pub employers: Option<u32>,
    pub professionals: Option<Professionals>,
}

/// A number of nodes, or a share of `population.nodes`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(untagged, expecting = "a number of nodes, or a share of `population.nodes` such as \"5 %\"")]
pub(in crate::plan) enum Professionals {
    /// So many.
    Number(u32),
    /// So many of all nodes, rounded to the nearest.
    Share(Share),
}

/// Numbers that do not add up.
pub(in crate::plan) struct Contradiction {
    pub key: &'static str,
    pub message: String,
}

impl Headcount {
    /// The numbers of employers and of professionals. Whichever the file leaves out are the rest of the total.
    pub fn resolve<'a>(
        &self,
        adversaries: impl Iterator<Item = &'a Amount>,
    ) -> Result<(u32, u32), Contradiction> {
        let usual = Population::default();
        let professionals = match (self.professionals, self.nodes) {
            (None, _) => None,
            (Some(Professionals::Number(number)), _) => Some(number),
            (Some(Professionals::Share(share)), Some(nodes)) => Some(Amount::Share(share).of_total(nodes)),
            (Some(Professionals::Share(share)), None) => {
                let message = format!("{share} is a share of `population.nodes`, which is not set");
                return Err(Contradiction { key: "population.professionals", message });
            }
        };
        let Some(nodes) = self.nodes else {
            return Ok((
                self.employers.unwrap_or(usual.employers),
                professionals.unwrap_or(usual.professionals),
            ));
        };
        let hostile = adversaries.fold(0_u32, |sum, amount| sum.saturating_add(amount.of_total(nodes)));
        let is_default = self.employers.is_none() && professionals.is_none();
        let professionals = professionals.or(is_default.then_some(usual.professionals));
        let parts = [
            (self.employers, "employers"),
            (professionals, if is_default { "professionals (the default)" } else { "professionals" }),
            ((hostile > 0).then_some(hostile), "adversaries"),
        ];
        let sum: u64 = parts.iter().filter_map(|(count, _)| *count).map(u64::from).sum();
        let rest = u64::from(nodes).checked_sub(sum).and_then(|rest| u32::try_from(rest).ok());
        match (self.employers, professionals, rest) {
            (Some(employers), Some(professionals), Some(0)) => Ok((employers, professionals)),
            (None, Some(professionals), Some(rest)) => Ok((rest, professionals)),
            (Some(employers), None, Some(rest)) => Ok((employers, rest)),
            _ => {
                let named = parts.iter().filter_map(|(count, name)| Some(format!("{} {name}", (*count)?)));
                let named = named.collect::<Vec<_>>().join(" and ");
                let advice = match rest {
                    Some(_) => "leave out `employers`, who are then the rest",
                    None => "raise the total, or lower these",
                };
                let message = format!("the total is {nodes}, but {named} make {sum}: {advice}");
                Err(Contradiction { key: "population.nodes", message })
            }
        }
    }
}

impl Amount {
    /// How many of `nodes` that is.
    pub(in crate::plan) fn of_total(self, nodes: u32) -> u32 {
        match self {
            Amount::Number(number) => number,
            Amount::Share(share) => u32::try_from(share.of(nodes as usize)).unwrap_or(nodes),
        }
    }
}
