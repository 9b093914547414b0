//! The scenario keys for hubs and index hubs, and the settings that the two engines get from them.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Amount, Full};
use crate::{
    hubs::Failure,
    index_hubs::{MINUTE_MS, Settings},
    plan::units::{Duration, Share},
};

/// Hubs that end for good, their members who move, and who may read them. For `fidelity = "hubs"`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub(in crate::plan) struct Hubs {
    /// Hubs that end and lose their messages: a number, or a share of `population.hubs`.
    pub ending: Amount,
    /// When they end; halfway through the run by default.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub end_at: Option<Duration>,
    /// The probability that one of their members moves to a remaining hub.
    pub moving: Share,
    /// A member moves when first online this long after the end.
    pub move_after: Duration,
    /// With this table, members publish profiles, and employers search for them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub audience: Option<Audience>,
}

/// Who may read the members' profiles.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Audience {
    /// The probability that a member publishes for employers, and not for everybody.
    pub restricted: Share,
    /// The probability that such a member admits the employers of her hub's partner. Hubs are partners in pairs.
    pub partners: Share,
    /// The probability that she hides from one drawn employer.
    pub hiding: Share,
    /// The probability that a hub has confirmed an employer. Employers are spread evenly over the hubs.
    pub confirmed: Share,
}

impl Default for Audience {
    fn default() -> Self {
        Audience {
            restricted: Share::WHOLE,
            partners: Share::WHOLE,
            hiding: Share(0),
            confirmed: Share::WHOLE,
        }
    }
}

impl Default for Hubs {
    fn default() -> Self {
        Hubs {
            ending: Amount::Number(0),
            end_at: None,
            moving: Share::WHOLE,
            move_after: Duration(86_400_000),
            audience: None,
        }
    }
}

/// Index hubs that fail, omit people or are flooded. For `fidelity = "index_hubs"`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub(in crate::plan) struct IndexHubs {
    /// The probability that an index hub is down in a given minute, in steps of 0.1 %.
    pub down: Share,
    /// Index hubs that omit half of all people and claim to be complete: a number, or a share of `population.index_hubs`.
    pub omitting: Amount,
    /// Further hubs, each with twice as many fake members as there are professionals.
    pub flooding_hubs: u32,
    /// New items that an index hub takes from one hub in a day; twice a hub's members by default.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quota: Option<u32>,
}

impl Default for IndexHubs {
    fn default() -> Self {
        IndexHubs { down: Share(0), omitting: Amount::Number(0), flooding_hubs: 0, quota: None }
    }
}

impl Full {
    pub(crate) fn hub_count(&self) -> u32 {
        self.population.hubs.unwrap_or(1)
    }

    pub(crate) fn hub_failure(&self) -> Failure {
        let Hubs { ending, end_at, moving, move_after, .. } = self.hubs.unwrap_or_default();
        Failure {
            hubs: ending.of_total(self.hub_count()),
            at_ms: end_at.map_or(self.duration.0 / 2, |at| at.0),
            moving,
            move_after_ms: move_after.0,
        }
    }

    pub(crate) fn audience_choices(&self) -> Option<Audience> {
        self.hubs?.audience
    }

    /// What [`crate::index_hubs::Run`] takes. The first minute of `duration` is the warm-up.
    pub fn index_hub_settings(&self, seed: u64) -> Settings {
        let IndexHubs { down, omitting, flooding_hubs, quota } = self.index_hubs.unwrap_or_default();
        let count = self.population.index_hubs.unwrap_or(2);
        let calm = Settings::new(self.population.professionals, self.hub_count(), count);
        Settings {
            seed,
            laptops: self.population.employers,
            minutes: u32::try_from(self.duration.0 / MINUTE_MS).unwrap_or(u32::MAX).saturating_sub(1),
            down_permille: down.0 / 1000,
            liars: omitting.of_total(count),
            flooders: flooding_hubs,
            quota: quota.unwrap_or(calm.quota),
            ..calm
        }
    }
}
