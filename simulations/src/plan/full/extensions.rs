//! The extensions that a scenario names.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Amount;
use crate::extension::{self, Extension, Kind, Values};

/// A latency model and metrics that the program has registered, and the parameters of all extensions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub(in crate::plan) struct Extensions {
    /// They stand under `[adversaries]`, beside the built-in attacks.
    #[serde(skip)]
    pub attacks: BTreeMap<String, Amount>,
    /// A latency model, which changes what `network.latency` gives each message; `none` changes nothing.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub latency: Option<String>,
    /// Metrics beside the built-in ones.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub metrics: Vec<String>,
    /// Whole numbers, by the names that the extensions declare.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub parameters: BTreeMap<String, i64>,
}

impl Extensions {
    /// Whether a file needs no table `[extensions]`.
    pub fn is_empty(&self) -> bool {
        self.latency.is_none() && self.metrics.is_empty() && self.parameters.is_empty()
    }

    /// The kind, the name and the key of each.
    pub fn named(&self) -> impl Iterator<Item = (Kind, &str, String)> {
        let attacks = self.attacks.keys().map(|name| (Kind::Attack, name, format!("adversaries.{name}")));
        let latency = self.latency.iter().map(|name| (Kind::Latency, name, "extensions.latency".to_owned()));
        let metrics = self.metrics.iter().enumerate();
        let metrics = metrics.map(|(n, name)| (Kind::Metric, name, format!("extensions.metrics.{n}")));
        attacks.chain(latency).chain(metrics).map(|(kind, name, key)| (kind, name.as_str(), key))
    }

    /// Those of one kind, in the order of the file's attacks or metrics, with the values of their parameters.
    ///
    /// # Panics
    /// If one is not registered; a plan has refused that.
    pub fn resolved(&self, kind: Kind) -> Vec<(Extension, Values)> {
        let resolve = |(_, name, _): (Kind, &str, String)| {
            let found = extension::find(kind, name).unwrap_or_else(|| panic!("`{name}` is not registered"));
            let values = found.values(&self.parameters);
            (found, values)
        };
        self.named().filter(|(of, ..)| *of == kind).map(resolve).collect()
    }
}
