//! The policy file: a [`Policy`], and upper thresholds for measures where lower is better.

use std::{fs, path::Path};

use knackmesh_protocol::{
    evidence::{MalformedPolicy, Measure, Policy, Speaks, Threshold},
    id::Id,
    limits::{POLICY_BYTES_MAX, POLICY_LINES_MAX},
    text::shown,
    wire,
};
use serde::Deserialize;

use crate::api::{Exit, Refusal};

/// A policy with the `at_most` thresholds, for which the released [`Measure`] has no field.
#[derive(Clone, Debug, Default)]
pub struct Rules {
    pub policy: Policy,
    maxima: Vec<(String, f64)>,
}

/// What is left out is taken from the built-in policy, so a file may hold thresholds alone.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    version: Option<u32>,
    levels: Option<Vec<Threshold>>,
    lines_a_commit_max: Option<u32>,
    speaks: Option<Vec<Speaks>>,
    #[serde(default)]
    measures: Vec<Bounds>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Bounds {
    measure: String,
    at_least: Option<f64>,
    at_most: Option<f64>,
}

impl Bounds {
    fn is_sound(&self) -> bool {
        let stated: Vec<f64> = self.at_least.into_iter().chain(self.at_most).collect();
        !stated.is_empty() && stated.iter().all(|value| value.is_finite()) && stated.is_sorted()
    }
}

impl From<Policy> for Rules {
    fn from(policy: Policy) -> Self {
        Rules { policy, maxima: Vec::new() }
    }
}

impl Rules {
    /// The rules in a file; without one, the built-in policy.
    pub fn read(file: Option<&Path>) -> Result<Self, Refusal> {
        let Some(file) = file else { return Ok(Rules::default()) };
        let name = file.display().to_string();
        Self::parse(&fs::read_to_string(file).map_err(|e| refusal(&name, &e.to_string()))?, &name)
    }

    /// The rules in a text that is called `name`.
    pub fn parse(text: &str, name: &str) -> Result<Self, Refusal> {
        let refuse = |why: &str| refusal(name, &format!("{} (policy-malformed)", why.trim_end()));
        if text.len() > POLICY_BYTES_MAX {
            return Err(refuse("too long for a policy"));
        }
        // An empty file is more likely a failed download than a wish to sign everything.
        if text.trim().is_empty() {
            return Err(refuse("it is empty"));
        }
        let file: File = toml::from_str(text).map_err(|e| refuse(&e.to_string()))?;
        if let Some(bounds) = file.measures.iter().find(|bounds| !bounds.is_sound()) {
            let measure = shown(&bounds.measure);
            return Err(refuse(&format!(
                "the measure `{measure}` needs a number for `at_least`, for `at_most`, or for both with the lower one in `at_least`"
            )));
        }
        let minimum = |one: &Bounds| Some(Measure { measure: one.measure.clone(), at_least: one.at_least? });
        let built_in = Policy::default();
        let policy = Policy {
            version: file.version.unwrap_or(built_in.version),
            levels: file.levels.unwrap_or(built_in.levels),
            lines_a_commit_max: file.lines_a_commit_max.unwrap_or(built_in.lines_a_commit_max),
            speaks: file.speaks.unwrap_or(built_in.speaks),
            measures: file.measures.iter().filter_map(minimum).collect(),
        };
        if policy.check().is_err() || policy.speaks.len() + file.measures.len() > POLICY_LINES_MAX {
            return Err(refuse(&MalformedPolicy.to_string()));
        }
        let maxima = file.measures.into_iter().filter_map(|one| Some((one.measure, one.at_most?))).collect();
        Ok(Rules { policy, maxima })
    }

    /// The built-in policy as a file to edit.
    pub fn template() -> Result<String, toml::ser::Error> {
        // `measures = []` would clash with a `[[measures]]` table that is added below it.
        let policy = toml::to_string(&Policy::default())?.replace("measures = []\n", "");
        Ok(format!(
            "{policy}\n# A result in a table counts only if its measure has a threshold: at_least, at_most or both.\n\
             # [[measures]]\n# measure = \"seams passing X-ray (%)\"\n# at_least = 95"
        ))
    }

    /// The policy alone, unless a threshold would be lost.
    pub(super) fn into_policy(self, name: &str) -> Result<Policy, Refusal> {
        if self.maxima.is_empty() {
            return Ok(self.policy);
        }
        Err(refusal(name, "`at_most` is read only by `knack` and the web UI (policy-malformed)"))
    }

    /// The digest by which a credential names them.
    pub(super) fn digest(&self) -> Id {
        if self.maxima.is_empty() {
            return self.policy.digest();
        }
        let maxima: Vec<_> = self.maxima.iter().map(|(measure, most)| (measure, most.to_string())).collect();
        Id::of(&wire::encode(&(self.policy.digest(), maxima)))
    }

    /// Whether a value meets the threshold of its measure, and that threshold in words. `None` if there is none.
    pub(super) fn judge(&self, measure: &str, value: f64) -> Option<(bool, String)> {
        let is_it = |name: &str| name.eq_ignore_ascii_case(measure.trim());
        let least = self.policy.measures.iter().find(|one| is_it(&one.measure)).map(|one| one.at_least);
        let most = self.maxima.iter().find(|(name, _)| is_it(name)).map(|(_, most)| *most);
        let threshold = match (least, most) {
            (None, None) => return None,
            (Some(least), None) => format!("at least {least}"),
            (None, Some(most)) => format!("at most {most}"),
            (Some(least), Some(most)) => format!("{least} to {most}"),
        };
        let is_enough = least.is_none() || self.policy.counts(measure, value);
        Some((is_enough && most.is_none_or(|most| value <= most), threshold))
    }
}

fn refusal(name: &str, why: &str) -> Refusal {
    Refusal::new(
        Exit::Usage,
        format!("{name}: {why}"),
        "`knack issuer evidence policy` prints a starting point",
    )
}
