//! A scenario as its file has it, which serde and the schema read.
//!
//! It differs from [`Full`] in two ways: the numbers of nodes may follow from a total, and `[adversaries]` holds the attacks of
//! extensions beside the built-in ones.

use std::{borrow::Cow, collections::BTreeMap};

use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::{Deserialize, Serialize};

use super::{
    Aims, Amount, Arrival, Churn, Full, FullName, Keeping, Line, Metrics, Nat, Network, Occupation, Outage,
    Partition, Publications, Queries, Withdrawals,
    extensions::Extensions,
    headcount::{Headcount, Professionals},
    hubs::{Hubs, IndexHubs},
};
use crate::{
    attacks::Attack,
    plan::{
        exponent::Exponent,
        file::Setting,
        units::{Duration, Share},
    },
    scenario::Profiles,
};

/// The program's own peers, unchanged, over a modelled network; every promise is checked.
#[derive(Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "a scenario")]
pub(super) struct Written {
    /// What the scenario shows, in one line.
    title: String,
    /// Says that this is the grammar.
    #[serde(default)]
    fidelity: FullName,
    /// How long the run lasts, in the world's time.
    duration: Duration,
    /// Who is there.
    #[serde(default)]
    population: Population,
    /// Hubs that end, and members who move.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    hubs: Option<Hubs>,
    /// Index hubs that fail, omit people or are flooded.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    index_hubs: Option<IndexHubs>,
    /// How they are connected.
    #[serde(default)]
    network: Network,
    /// How much each node keeps of what is published.
    #[serde(default)]
    keeping: Keeping,
    /// Who is behind a NAT.
    #[serde(default)]
    nat: Nat,
    /// Kinds of lines; none is no limit of bandwidth.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    lines: Vec<Line>,
    /// How nodes come and go by themselves.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    churn: Option<Churn>,
    /// How many nodes attack, by attack: a number, or a share of `population.nodes`, or without that of the honest nodes.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    adversaries: BTreeMap<String, Amount>,
    /// What attackers are told.
    #[serde(default)]
    aims: Aims,
    /// Who starts later than the others.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    arrivals: Vec<Arrival>,
    /// Who publishes, and when.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    publications: Vec<Publications>,
    /// Who withdraws, and when.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    withdrawals: Vec<Withdrawals>,
    /// Who searches, when, and for what.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    queries: Vec<Queries>,
    /// Who crashes, and for how long.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    outages: Vec<Outage>,
    /// When the network falls apart, and when it heals.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    partitions: Vec<Partition>,
    /// What is measured.
    #[serde(default)]
    metrics: Metrics,
    /// What extensions add, beside attacks.
    #[serde(default, skip_serializing_if = "Extensions::is_empty")]
    extensions: Extensions,
    /// Which keys `knack sim sweep` varies, and over which values: each with each.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    sweep: BTreeMap<String, Vec<Setting>>,
}

/// Who is there.
#[derive(Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
struct Population {
    /// All nodes, adversaries included. Employers are the rest, or professionals if only `employers` is set.
    #[serde(skip_serializing_if = "Option::is_none")]
    nodes: Option<u32>,
    /// Nodes whose people only search; 20 without `nodes`.
    #[serde(skip_serializing_if = "Option::is_none")]
    employers: Option<u32>,
    /// Nodes whose people hold credentials: a number, or a share of `nodes`; 100 if nothing else decides it.
    #[serde(skip_serializing_if = "Option::is_none")]
    professionals: Option<Professionals>,
    /// Hubs, over which the professionals are spread evenly; 1 by default. For the fidelities `hubs` and `index_hubs`.
    #[serde(skip_serializing_if = "Option::is_none")]
    hubs: Option<u32>,
    /// Index hubs; 2 by default. For the fidelity `index_hubs`.
    #[serde(skip_serializing_if = "Option::is_none")]
    index_hubs: Option<u32>,
    /// What people publish.
    #[serde(skip_serializing_if = "is_sample")]
    profiles: Profiles,
    /// Signers of credentials; employers recognise all of them but the last.
    issuers: u32,
    /// How many skills are drawn by Zipf's law: the commonest of the embedded vocabulary.
    skills: u32,
    /// The exponent of that law, from 0 to 4 in steps of 0.001: with 0 each skill is as common as another. ESCO's occupations
    /// follow it too.
    zipf: Exponent,
    /// How many credentials are of level 1, 2, 3, 4 and 5, in steps of 0.1 %, together all of them; without it as many of one
    /// level as of another.
    #[serde(skip_serializing_if = "Option::is_none")]
    levels: Option<[Share; 5]>,
    /// People whose skills go together; all others have theirs by Zipf's law.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    occupations: Vec<Occupation>,
    /// Every so many professionals decide on each inquiry themselves, the others present to anyone; 0 is none.
    ask_every: u32,
}

fn is_sample(profiles: &Profiles) -> bool {
    *profiles == Profiles::Sample
}

impl Population {
    fn of(population: super::Population) -> Self {
        let Headcount { nodes, employers, professionals } = population.headcount.unwrap_or(Headcount {
            nodes: None,
            employers: Some(population.employers),
            professionals: Some(Professionals::Number(population.professionals)),
        });
        Population {
            nodes,
            employers,
            professionals,
            hubs: population.hubs,
            index_hubs: population.index_hubs,
            profiles: population.profiles,
            issuers: population.issuers,
            skills: population.skills,
            zipf: population.zipf,
            levels: population.levels,
            occupations: population.occupations,
            ask_every: population.ask_every,
        }
    }

    fn counted(self, adversaries: &BTreeMap<String, Amount>) -> super::Population {
        let headcount =
            Headcount { nodes: self.nodes, employers: self.employers, professionals: self.professionals };
        // A plan refuses a contradiction, with its place in the file.
        let resolved = headcount.resolve(adversaries.values()).ok();
        let headcount = (self.nodes.is_some() || resolved.is_none()).then_some(headcount);
        let (employers, professionals) = resolved.unwrap_or_default();
        super::Population {
            employers,
            professionals,
            headcount,
            hubs: self.hubs,
            index_hubs: self.index_hubs,
            profiles: self.profiles,
            issuers: self.issuers,
            skills: self.skills,
            zipf: self.zipf,
            levels: self.levels,
            occupations: self.occupations,
            ask_every: self.ask_every,
        }
    }
}

impl Default for Population {
    fn default() -> Self {
        let usual = Population::of(super::Population::default());
        Population { employers: None, professionals: None, ..usual }
    }
}

impl From<Written> for Full {
    fn from(file: Written) -> Self {
        let population = file.population.counted(&file.adversaries);
        let (mut adversaries, mut extensions) = (BTreeMap::new(), file.extensions);
        for (name, amount) in file.adversaries {
            match Attack::named(&name) {
                Some(attack) => adversaries.insert(attack, amount),
                None => extensions.attacks.insert(name, amount),
            };
        }
        Full {
            title: file.title,
            fidelity: file.fidelity,
            duration: file.duration,
            population,
            hubs: file.hubs,
            index_hubs: file.index_hubs,
            network: file.network,
            keeping: file.keeping,
            nat: file.nat,
            lines: file.lines,
            churn: file.churn,
            adversaries,
            aims: file.aims,
            arrivals: file.arrivals,
            publications: file.publications,
            withdrawals: file.withdrawals,
            queries: file.queries,
            outages: file.outages,
            partitions: file.partitions,
            metrics: file.metrics,
            extensions,
            sweep: file.sweep,
        }
    }
}

impl From<Full> for Written {
    fn from(file: Full) -> Self {
        let adversaries = file.attackers();
        Written {
            title: file.title,
            fidelity: file.fidelity,
            duration: file.duration,
            population: Population::of(file.population),
            hubs: file.hubs,
            index_hubs: file.index_hubs,
            network: file.network,
            keeping: file.keeping,
            nat: file.nat,
            lines: file.lines,
            churn: file.churn,
            adversaries,
            aims: file.aims,
            arrivals: file.arrivals,
            publications: file.publications,
            withdrawals: file.withdrawals,
            queries: file.queries,
            outages: file.outages,
            partitions: file.partitions,
            metrics: file.metrics,
            extensions: file.extensions,
            sweep: file.sweep,
        }
    }
}

impl JsonSchema for Full {
    fn schema_name() -> Cow<'static, str> {
        "Full".into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        Written::json_schema(generator)
    }
}
