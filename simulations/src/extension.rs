//! Attacks, latency models and metrics that another crate adds.
//!
//! A program registers its extensions before it reads a scenario. A scenario file then names them, and a name that is not
//! registered is refused like any unknown key.
//!
//! ```
//! use knackmesh_simulations::{
//!     extension::Extension,
//!     plan::{File, Plan},
//!     run::Run,
//! };
//!
//! Extension::metric("online", "nodes online at the end", |run| Some(run.world.running() as f64)).register();
//! let text = r#"
//!     title = "Five nodes"
//!     duration = "5 s"
//!     population = { employers = 2, professionals = 3 }
//!     extensions = { metrics = ["online"] }
//! "#;
//! let File::Full(file) = Plan::read(text, &[])?.file else { unreachable!() };
//! let mut run = Run::new(&file, 1);
//! run.advance(u64::MAX)?;
//! assert_eq!(run.added_metrics(), [("online", Some(5.0))]);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! An extension must be deterministic: it draws only from the generator that it is handed, and reads no clock.

mod inflation;

use std::{
    collections::BTreeMap,
    sync::{LazyLock, PoisonError, RwLock},
};

use crate::{
    attacks::{Attack, Behaviour},
    latency::{Model, Transmission},
    world::World,
};

static REGISTERED: LazyLock<RwLock<Vec<Extension>>> = LazyLock::new(|| {
    let unchanged = Extension::latency("none", |_| Box::new(Unchanged));
    RwLock::new(inflation::extensions().into_iter().chain([unchanged]).collect())
});

/// A named attack, latency model or metric.
#[derive(Clone, Debug)]
#[must_use = "an extension takes effect once it is registered"]
pub struct Extension {
    pub(crate) name: &'static str,
    pub(crate) hook: Hook,
    /// Names and defaults.
    pub(crate) parameters: Vec<(&'static str, i64)>,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Hook {
    Attack { behaviour: fn(&Values) -> Box<dyn Behaviour>, placed_like: Attack },
    Latency(fn(&Values) -> Box<dyn Model>),
    Metric { label: &'static str, of: fn(&Finished<'_>) -> Option<f64> },
}

/// Each kind of extension has its own names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Attack,
    Latency,
    Metric,
}

/// The built-in attack whose nodes have ordinary ids, people and neighbours.
pub(crate) const ORDINARY_PLACEMENT: Attack = Attack::Censor;

impl Extension {
    /// An attack, named under `[adversaries]`. `behaviour` is called once for each of its nodes.
    pub fn attack(name: &'static str, behaviour: fn(&Values) -> Box<dyn Behaviour>) -> Self {
        Extension::new(name, Hook::Attack { behaviour, placed_like: ORDINARY_PLACEMENT })
    }

    /// A latency model, named by `extensions.latency`. `model` is called once for each run.
    pub fn latency(name: &'static str, model: fn(&Values) -> Box<dyn Model>) -> Self {
        Extension::new(name, Hook::Latency(model))
    }

    /// A metric, named in `extensions.metrics`. `of` returns `None` if a run has nothing to measure.
    ///
    /// The label includes the unit. One with `(share)` is plotted between 0 and 1.
    pub fn metric(name: &'static str, label: &'static str, of: fn(&Finished<'_>) -> Option<f64>) -> Self {
        Extension::new(name, Hook::Metric { label, of })
    }

    /// Declares a parameter, which a scenario may set or sweep as `extensions.parameters.NAME`.
    pub fn parameter(mut self, name: &'static str, default: i64) -> Self {
        self.parameters.push((name, default));
        self
    }

    /// Gives an attack's nodes the ids and neighbours of a built-in attack, such as [`Attack::Sybil`] or [`Attack::Eclipse`].
    ///
    /// # Panics
    /// If this is no attack.
    pub fn placed_like(mut self, attack: Attack) -> Self {
        let Hook::Attack { placed_like, .. } = &mut self.hook else { panic!("`{}` is no attack", self.name) };
        *placed_like = attack;
        self
    }

    /// Makes it known to all scenarios that this process reads from now on.
    ///
    /// # Panics
    /// If its name is taken, or a name is not made of lower-case letters, digits and `_`.
    pub fn register(self) {
        for name in self.parameters.iter().map(|(name, _)| *name).chain([self.name]) {
            assert!(is_name(name), "`{name}`: a name has only lower-case letters, digits and `_`");
        }
        let mut all = REGISTERED.write().unwrap_or_else(PoisonError::into_inner);
        let is_built_in = self.kind() == Kind::Attack && Attack::named(self.name).is_some();
        let is_taken = all.iter().any(|other| (other.kind(), other.name) == (self.kind(), self.name));
        assert!(!is_built_in && !is_taken, "the name `{}` is taken", self.name);
        all.push(self);
    }

    fn new(name: &'static str, hook: Hook) -> Self {
        Extension { name, hook, parameters: Vec::new() }
    }

    fn kind(&self) -> Kind {
        match self.hook {
            Hook::Attack { .. } => Kind::Attack,
            Hook::Latency(_) => Kind::Latency,
            Hook::Metric { .. } => Kind::Metric,
        }
    }

    /// Its defaults, replaced by what a scenario sets.
    pub(crate) fn values(&self, set: &BTreeMap<String, i64>) -> Values {
        let value = |(name, default): &(&'static str, i64)| (*name, *set.get(*name).unwrap_or(default));
        Values(self.parameters.iter().map(value).collect())
    }
}

/// Whether an extension can have this name. Names become names of files.
pub fn is_name(name: &str) -> bool {
    !name.is_empty() && name.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'_'))
}

/// The name and the label of a registered metric.
pub fn metric(name: &str) -> Option<(&'static str, &'static str)> {
    let extension = find(Kind::Metric, name)?;
    let Hook::Metric { label, .. } = extension.hook else { return None };
    Some((extension.name, label))
}

pub(crate) fn all(kind: Kind) -> Vec<Extension> {
    let all = REGISTERED.read().unwrap_or_else(PoisonError::into_inner);
    all.iter().filter(|extension| extension.kind() == kind).cloned().collect()
}

pub(crate) fn is_registered(name: &str) -> bool {
    let all = REGISTERED.read().unwrap_or_else(PoisonError::into_inner);
    all.iter().any(|extension| extension.name == name)
}

pub(crate) fn find(kind: Kind, name: &str) -> Option<Extension> {
    all(kind).into_iter().find(|extension| extension.name == name)
}

/// The values of an extension's parameters in one run.
#[derive(Clone, Debug)]
pub struct Values(BTreeMap<&'static str, i64>);

impl Values {
    /// The value of a parameter.
    ///
    /// # Panics
    /// If the extension did not [declare](Extension::parameter) it.
    #[track_caller]
    pub fn get(&self, name: &str) -> i64 {
        let Some(value) = self.0.get(name) else {
            panic!("this extension reads the parameter `{name}`, but does not declare it")
        };
        *value
    }
}

/// What a metric sees at the end of a run.
pub struct Finished<'a> {
    /// The nodes, their people and their traffic.
    pub world: &'a World,
    /// The searches that were answered, in the order of their answers.
    pub searches: &'a [Search],
    /// The metric's parameters.
    pub values: &'a Values,
}

/// An answered search.
#[derive(Clone, Debug, PartialEq)]
pub struct Search {
    /// When it began, in milliseconds since the start of the run.
    pub at_ms: u64,
    /// The searcher's node.
    pub node: u32,
    /// The query.
    pub query: String,
    /// How long the answer took.
    pub elapsed_ms: u64,
    /// Its recall, if anybody matched.
    pub recall: Option<f64>,
    /// The nodes of its first `metrics.recall_at` results, best first. `None` is a profile that an attacker invented.
    pub top: Vec<Option<u32>>,
}

/// The baseline of a sweep over latency models.
struct Unchanged;

impl Model for Unchanged {
    fn latency_ms(&mut self, transmission: Transmission<'_>) -> u64 {
        transmission.base_ms
    }
}
