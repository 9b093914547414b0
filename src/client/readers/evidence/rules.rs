//! The policy file: a [`Policy`], and what tables of results need beyond it.

use std::{collections::BTreeMap, fs, path::Path};

use knackmesh_protocol::{
    evidence::{MalformedPolicy, Measure, Policy, Speaks, Threshold},
    id::Id,
    limits::{POLICY_BYTES_MAX, POLICY_LINES_MAX},
    skill::Level,
    text::shown,
    wire,
};
use serde::{Deserialize, Serialize};

use super::{PassMark, findings::Tally};
use crate::{
    api::{Error, Exit},
    batch::outcome,
};

/// The percentage of results that must pass for levels 1, 2 and 3.
const PASS_PERCENT: [usize; 3] = [0, 75, 90];

/// A policy with the settings for which the released [`Policy`] and [`Measure`] have no field.
#[derive(Clone, Debug, Default)]
pub struct Rules {
    pub policy: Policy,
    maxima: Vec<(String, f64)>,
    links: Vec<Link>,
    pass_percent: Option<[usize; 3]>,
}

/// The skill that a measure shows, and the words by which it is passed.
#[derive(Clone, Debug, Serialize)]
struct Link {
    measure: String,
    skill: Option<String>,
    pass: Vec<String>,
}

/// What is left out is taken from the built-in policy, so a file may hold thresholds alone.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    version: Option<u32>,
    levels: Option<Vec<Threshold>>,
    lines_a_commit_max: Option<u32>,
    speaks: Option<Vec<Speaks>>,
    pass_percent: Option<[usize; 3]>,
    #[serde(default)]
    measures: Vec<Bounds>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Bounds {
    measure: String,
    at_least: Option<f64>,
    at_most: Option<f64>,
    skill: Option<String>,
    #[serde(default)]
    pass: Vec<String>,
}

impl Bounds {
    fn is_sound(&self) -> bool {
        let stated: Vec<f64> = self.at_least.into_iter().chain(self.at_most).collect();
        (self.link().is_some() || !stated.is_empty())
            && stated.iter().all(|value| value.is_finite())
            && stated.is_sorted()
    }

    fn link(&self) -> Option<Link> {
        let link = Link { measure: self.measure.clone(), skill: self.skill.clone(), pass: self.pass.clone() };
        (link.skill.is_some() || !link.pass.is_empty()).then_some(link)
    }
}

impl From<Policy> for Rules {
    fn from(policy: Policy) -> Self {
        Rules { policy, ..Rules::default() }
    }
}

impl Rules {
    /// The rules in a file; without one, the built-in policy.
    pub fn read(file: Option<&Path>) -> Result<Self, Error> {
        let Some(file) = file else { return Ok(Rules::default()) };
        let name = file.display().to_string();
        Self::parse(&fs::read_to_string(file).map_err(|e| refusal(&name, &e.to_string()))?, &name)
    }

    /// The rules in a text that is called `name`.
    pub fn parse(text: &str, name: &str) -> Result<Self, Error> {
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
        if file.pass_percent.is_some_and(|percent| !percent.is_sorted() || percent[2] > 100) {
            return Err(refuse("`pass_percent` needs three rising percentages, for levels 1 to 3"));
        }
        let links = file.measures.iter().filter_map(Bounds::link).collect();
        let maxima = file.measures.into_iter().filter_map(|one| Some((one.measure, one.at_most?))).collect();
        Ok(Rules { policy, maxima, links, pass_percent: file.pass_percent })
    }

    /// The built-in policy with pass marks, by the names of their measures.
    pub(super) fn of_marks(marks: &BTreeMap<String, PassMark>) -> Self {
        let mut rules = Rules::default();
        for (measure, mark) in marks {
            rules
                .policy
                .measures
                .extend(mark.at_least.map(|at_least| Measure { measure: measure.clone(), at_least }));
            rules.maxima.extend(mark.at_most.map(|most| (measure.clone(), most)));
            let skill = mark.skill.as_ref().map(ToString::to_string);
            rules.links.push(Link { measure: measure.clone(), skill, pass: mark.words.clone() });
        }
        rules
    }

    /// The built-in policy as a file to edit.
    pub fn template() -> Result<String, toml::ser::Error> {
        // `measures = []` would clash with a `[[measures]]` table that is added below it.
        let policy = toml::to_string(&Policy::default())?.replace("measures = []\n", "");
        Ok(format!(
            "# The percentage of results that must pass for levels 1, 2 and 3.\n# pass_percent = {PASS_PERCENT:?}\n{policy}\n\
             # A result in a table counts only if its measure has a threshold: at_least, at_most or both.\n\
             # [[measures]]\n# measure = \"seams passing X-ray (%)\"\n# at_least = 95\n\
             # Where the table has no column `skill`, and where it has words instead of numbers:\n\
             # skill = \"welding\"\n# pass = [\"accepted\"]"
        ))
    }

    /// The policy alone, unless a threshold would be lost.
    pub(super) fn into_policy(self, name: &str) -> Result<Policy, Error> {
        if self.maxima.is_empty() && self.links.is_empty() && self.pass_percent.is_none() {
            return Ok(self.policy);
        }
        Err(refusal(
            name,
            "`skill`, `pass`, `pass_percent` or `at_most` is read only by `knack` and the web UI (policy-malformed)",
        ))
    }

    /// The digest by which a credential names them.
    pub(super) fn digest(&self) -> Id {
        let mut digest = self.policy.digest();
        if !self.maxima.is_empty() {
            let maxima: Vec<_> =
                self.maxima.iter().map(|(measure, most)| (measure, most.to_string())).collect();
            digest = Id::of(&wire::encode(&(digest, maxima)));
        }
        if !self.links.is_empty() || self.pass_percent.is_some() {
            digest = Id::of(&wire::encode(&(digest, &self.links, self.pass_percent)));
        }
        digest
    }

    fn link(&self, measure: &str) -> Option<&Link> {
        self.links.iter().find(|link| is_same(&link.measure, measure))
    }

    /// Whether they say anything of a measure.
    pub(super) fn names(&self, measure: &str) -> bool {
        self.link(measure).is_some() || self.judge(measure, 0.0).is_some()
    }

    /// The name of the skill that a measure shows.
    pub(super) fn skill(&self, measure: &str) -> Option<&str> {
        self.link(measure)?.skill.as_deref()
    }

    /// The highest level that a rate of passing allows.
    pub(super) fn level_at_most(&self, tally: Tally) -> Option<Level> {
        let reached = self
            .pass_percent
            .unwrap_or(PASS_PERCENT)
            .iter()
            .filter(|least| tally.percent() >= **least)
            .count();
        u8::try_from(reached).ok()?.try_into().ok()
    }

    /// Whether a word passes, and by which rule. An unknown word does not.
    pub(super) fn judge_word(&self, measure: &str, word: &str) -> (bool, String) {
        match self.link(measure).filter(|link| !link.pass.is_empty()) {
            Some(link) => (link.pass.iter().any(|own| is_same(own, word)), shown(&link.pass.join(" or "))),
            None => (outcome::verdict(word) == Some(true), "a known word for a pass".to_owned()),
        }
    }

    /// Whether a value meets the threshold of its measure, and that threshold in words. `None` if there is none.
    pub(super) fn judge(&self, measure: &str, value: f64) -> Option<(bool, String)> {
        let is_it = |name: &str| is_same(name, measure);
        let least = self.policy.measures.iter().find(|one| is_it(&one.measure)).map(|one| one.at_least);
        let most = self.maxima.iter().find(|(name, _)| is_it(name)).map(|(_, most)| *most);
        let threshold = match (least, most) {
            (None, None) => return None,
            (Some(least), None) => format!("at least {least}"),
            (None, Some(most)) => format!("at most {most}"),
            (Some(least), Some(most)) => format!("{least} to {most}"),
        };
        let is_enough = least.is_none_or(|least| value >= least);
        Some((is_enough && most.is_none_or(|most| value <= most), threshold))
    }
}

/// Whether two texts are the same but for case and spacing.
pub(super) fn is_same(a: &str, b: &str) -> bool {
    // Each cell is compared with each measure, and most differ at once.
    let [start, other] = [a, b]
        .map(|text| text.chars().flat_map(char::to_lowercase).filter(char::is_ascii_alphanumeric).take(16));
    start.eq(other) && shown(a).to_lowercase() == shown(b).to_lowercase()
}

fn refusal(name: &str, why: &str) -> Error {
    Error::new(
        Exit::Usage,
        format!("{name}: {why}"),
        "`knack issuer evidence policy` prints a starting point",
    )
}
