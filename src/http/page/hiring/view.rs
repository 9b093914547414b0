//! What the address of a job's screen says: the stage, filters and order, who is open, and who is selected.
//!
//! Every button posts these with its own field, and is led back to them. So the screen keeps its place without a script.

use knackmesh_protocol::time::Timestamp;
use maud::{Markup, html};

use super::sent::Sent;
use crate::client::hiring::{Filter, Order, Selection, Stage, Support};

/// People on one page.
pub(super) const ROWS: usize = 50;
pub(super) const ORDERS: [(&str, Order); 5] = [
    ("best", Order::Best),
    ("new", Order::New),
    ("nearest", Order::Nearest),
    ("updated", Order::Updated),
    ("good", Order::GoodFits),
];
pub(super) const FILTERS: [&str; 6] = ["meets", "proof", "km", "career", "reached", "answers"];
/// `since` is the start of the visit: new matches keep their mark during it.
const KEPT: [&str; 10] =
    ["since", "tab", "meets", "proof", "km", "career", "reached", "answers", "sort", "page"];

pub(super) struct View<'s> {
    pub number: u64,
    pub sent: &'s Sent,
}

impl View<'_> {
    pub fn stage(&self) -> Stage {
        self.sent.get("tab").parse().unwrap_or_default()
    }

    pub fn is_of_matches(&self) -> bool {
        matches!(self.stage(), Stage::Matches | Stage::NotAFit)
    }

    pub fn is_of_applicants(&self) -> bool {
        matches!(self.stage(), Stage::Interested | Stage::Shortlist)
    }

    pub fn selection(&self) -> Selection {
        let sent = self.sent;
        let proofs = [("certificate", Support::OnRequest), ("verified", Support::Certificate)];
        let filter = Filter {
            meets: sent.get("meets").parse().unwrap_or(0),
            proof: proofs
                .into_iter()
                .find(|(name, _)| *name == sent.get("proof"))
                .map(|(_, support)| support),
            within_km: sent.get("km").parse().ok(),
            career: sent.get("career").parse().ok(),
            milestone: sent.get("reached").parse().ok(),
            without_no: sent.get("answers") == "yes",
        };
        Selection {
            skip: usize::from(sent.get("page").parse::<u16>().unwrap_or(1).saturating_sub(1)) * ROWS,
            most: ROWS,
            since: sent.get("since").parse().ok().map(Timestamp::from_unix_ms),
            order: ORDERS
                .into_iter()
                .find(|(name, _)| *name == sent.get("sort"))
                .map_or(if self.is_of_matches() { Order::Best } else { Order::New }, |(_, order)| order),
            filter,
            ..Selection::of(self.stage())
        }
    }

    pub fn is_filtered(&self) -> bool {
        FILTERS.iter().any(|name| !self.sent.get(name).is_empty())
    }

    fn kept<'v>(&'v self, without: &'v [&str]) -> impl Iterator<Item = (&'v str, &'v str)> {
        let names = KEPT.into_iter().filter(move |name| !without.contains(name));
        names.map(|name| (name, self.sent.get(name))).filter(|(_, value)| !value.is_empty())
    }

    /// The address of this view without some of its parameters, and with others.
    pub fn address(&self, without: &[&str], with: &[(&str, &str)]) -> String {
        self.address_of("", without, with)
    }

    /// The same for a screen below the job's, which leads back to this view.
    pub fn address_of(&self, screen: &str, without: &[&str], with: &[(&str, &str)]) -> String {
        let mut query = form_urlencoded::Serializer::new(String::new());
        let query = query.extend_pairs(self.kept(without)).extend_pairs(with).finish();
        format!("/hire/{}{screen}{}{query}", self.number, if query.is_empty() { "" } else { "?" })
    }

    /// Another stage of the same visit.
    pub fn tab(&self, stage: Stage) -> String {
        self.address(&KEPT[1..], &[("tab", stage.as_str())])
    }

    pub fn hidden(&self, without: &[&str]) -> Markup {
        html! { @for (name, value) in self.kept(without) { input type="hidden" name=(name) value=(value); } }
    }
}
