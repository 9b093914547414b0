//! Scenario files: from a text to a plan that an engine can run, or to a refusal that says where and why.
//!
//! A plan is never half true. Each key does something in the engine that the file names, or is refused: an unknown key with
//! the nearest one that is known, a value without its unit, a node that is not there, a time after the end. Reading needs no
//! clock and opens no file: those that a scenario names are lent to it. The same text, files and settings give the same plan.

mod ask;
mod churn_rate;
mod error;
mod exponent;
mod file;
mod full;
mod lent;
mod overlay;
mod sense;
mod settings;
mod shipped;
mod units;
mod who;
mod world;

use knackmesh_protocol::time::Timestamp;

pub(crate) use self::full::Choices;
pub use self::{
    ask::{Ask, NotAsked, Skill},
    churn_rate::ChurnRate,
    error::{PlanError, Position},
    exponent::Exponent,
    file::{Exponential, File, Lifetime, Setting, Weibull},
    full::{
        Aims, Amount, Arrival, Churn, Full, Gossip, Graph, Latency, Line, Matrix, Measured, Mesh, Metrics,
        Nat, Network, Occupation, Outage, Partition, Population, Publications, Queries, Regions, Regular,
        Replica, Uniform, Withdrawals,
    },
    lent::{
        Attached, GRAPH_EDGES_MAX, GRAPH_NODES_MAX, HOSTS_MAX, Input, LENT_BYTES_MAX, Lending, STAYS_MAX,
        Stays,
    },
    overlay::Overlay,
    settings::{Assignment, NotAnAssignment},
    shipped::{SHIPPED, Shipped, TOPICS, Topic},
    units::{Bandwidth, Duration, Rate, Share, UnitError},
    who::{Kind, NotWho, Which, Who},
};
use crate::{
    extension::{self, Finished, Hook, Search},
    overlay::Settings,
    scenario::{Parameters, Scenario},
    world::World,
};

/// Longest scenario file, in bytes.
pub const FILE_BYTES_MAX: usize = 256 * 1024;

/// What an engine runs.
#[derive(Clone, Debug, PartialEq)]
pub struct Plan {
    /// The file, with every default filled in and every setting applied.
    pub file: File,
}

impl Plan {
    /// Reads a scenario file that names no others, with settings that replace what it says.
    ///
    /// # Errors
    /// The first thing that is wrong, with the place in the text where it stands there.
    pub fn read(text: &str, settings: &[Assignment]) -> Result<Self, PlanError> {
        Plan::read_lent(text, settings, &Lending::nothing())
    }

    /// As [`Plan::read`], with the files that the scenario names.
    ///
    /// # Errors
    /// The first thing that is wrong, with the place in the text, or in a file that it names, where it stands there.
    pub fn read_lent(text: &str, settings: &[Assignment], lending: &Lending<'_>) -> Result<Self, PlanError> {
        if text.len() > FILE_BYTES_MAX {
            return Err(PlanError::TooLong);
        }
        // The text by itself comes first: only it has lines.
        let mut file = settings::read(text)?;
        if !settings.is_empty() {
            file = settings::apply(text, settings)?;
        }
        sense::complete(&mut file, lending).map_err(|refused| refused.located(text, settings))?;
        Ok(Plan { file })
    }

    /// The plan as a file that reads back to it.
    pub fn to_toml(&self) -> String {
        // Keys and values of the grammar have a TOML form.
        toml::to_string(&self.file).unwrap_or_default()
    }

    /// The JSON Schema of scenario files.
    pub fn schema() -> schemars::Schema {
        let mut schema = schemars::schema_for!(File);
        schema.insert("$id".to_owned(), "scenario.schema.json".into());
        schema
    }
}

impl Full {
    /// The world of a seed.
    pub fn scenario(&self, seed: u64) -> Scenario {
        world::scenario(self, seed)
    }

    /// What [`World::with`](crate::world::World::with) takes beside it. Extensions are in neither: see [`Full::world`].
    pub fn parameters(&self) -> Parameters {
        world::parameters(self)
    }

    /// The world of a seed with the file's extensions, at its start.
    ///
    /// # Panics
    /// If an extension is not registered. A [`Plan`] refuses such a file.
    pub fn world(&self, seed: u64, start: Timestamp) -> World {
        world::world(self, seed, start)
    }

    /// The metrics that extensions add.
    pub(crate) fn measure(&self, world: &World, searches: &[Search]) -> Vec<(&'static str, Option<f64>)> {
        let metrics = self.extensions.resolved(extension::Kind::Metric).into_iter();
        let measured = metrics.filter_map(|(metric, values)| {
            let Hook::Metric { of, .. } = metric.hook else { return None };
            let value = of(&Finished { world, searches, values: &values });
            Some((metric.name, value.filter(|value| value.is_finite())))
        });
        measured.collect()
    }
}

impl Overlay {
    /// What the engine runs.
    pub fn engine(&self) -> Settings {
        self.settings()
    }
}

#[cfg(test)]
mod tests;
