//! The scenarios that ship with the simulator: `simulations/scenarios/`, one a file and a line here, with the files that it names.

use super::{Assignment, Lending, Plan, PlanError};

/// A scenario that runs as it is, and a beginning for one's own.
#[derive(Clone, Copy, Debug)]
pub struct Shipped {
    /// Its name, and its file's without the ending.
    pub name: &'static str,
    /// The file.
    pub text: &'static str,
    /// The files that it names, and what they hold.
    pub files: &'static [(&'static str, &'static str)],
}

/// Shipped scenarios about one subject.
#[derive(Clone, Copy, Debug)]
pub struct Topic {
    /// A stable name.
    pub name: &'static str,
    /// Its heading.
    pub title: &'static str,
    /// The name of each scenario, and the question that it answers.
    questions: &'static [(&'static str, &'static str)],
}

macro_rules! shipped {
    ($($topic:literal, $title:literal { $($name:literal $(with $file:literal)? => $question:literal,)* })*) => {
        /// Every shipped scenario; the first is the one to begin with.
        pub static SHIPPED: &[Shipped] = &[$($(
            Shipped {
                name: $name,
                text: include_str!(concat!("../../scenarios/", $name, ".toml")),
                files: &[$(($file, include_str!(concat!("../../scenarios/", $file))))?],
            },
        )*)*];

        /// The same scenarios by topic.
        pub static TOPICS: &[Topic] = &[$(Topic { name: $topic, title: $title, questions: &[$(($name, $question)),*] },)*];
    };
}

shipped! {
    "basics", "Getting started" {
        "first-steps" => "How soon is a new profile found, and what does that cost?",
        "withdrawal" => "How soon do other nodes drop a withdrawn profile?",
        "hubs" with "evenings.csv" => "How many inquiries are answered if the two sides are seldom online together?",
    }
    "market", "Labour market" {
        "labour-market" => "Who reaches the top ten as more people inflate their claims?",
        "occupations" => "Are people found by two skills of one occupation?",
        "adverts" => "Does an advert find the best people among 100,000 nodes, and at what cost?",
    }
    "faults", "Churn and network faults" {
        "loss" => "How much does packet loss delay a new profile?",
        "partition" => "How soon do two halves agree after a partition heals?",
        "partition-regions" => "Whom do employers miss while a region is cut off?",
        "newcomers" => "How soon has a new or restarted node caught up?",
        "churn" => "Does recall hold while nodes come and go behind NATs?",
        "churn-trace" with "stays.csv" => "What does your own trace of sessions do to recall?",
    }
    "latency", "Latency and gossip" {
        "latency-king" with "round-trips.csv" => "How long do searches take with latencies between measured hosts?",
        "latency-gml" with "graph.gml" => "How long do searches take over a topology with a lossy link?",
        "mesh" => "What does a wider mesh cost, and how much faster is it?",
    }
    "hubs", "Hubs and index hubs" {
        "hub-failure" with "evenings.csv" => "How many inquiries are lost when one of several hubs ends?",
        "audiences" => "Does a profile for employers reach only those whom its member chose?",
        "index-hubs" => "Is everybody found while index hubs fail or omit people?",
        "index-hubs-flood" => "Does a quota keep fake members from filling an index hub?",
    }
    "shards", "Sharded index" {
        "cells" => "Is everybody found if each node stores only some shards?",
        "cells-split" => "How many nodes does a search ask once popular shards split?",
        "cells-large" => "How do recall and load change up to 100,000 nodes?",
        "cells-censor" => "Does comparing two replica groups find the people whom one hides?",
        "cells-flood" => "How much of a flood do rate limits per subnet stop?",
    }
    "lookups", "DHT lookups" {
        "kademlia-lookups" => "How do hops and requests grow with the number of nodes?",
        "kademlia-churn" => "How many lookups succeed while nodes leave or lie?",
        "kademlia-paths" => "How much do disjoint paths help against colluding nodes?",
        "kademlia-regions" => "How long does a lookup take between distant regions?",
        "kademlia-graph" with "graph.gml" => "How many timeouts does one lossy link cause?",
    }
    "forgery", "Attacks on trust and privacy" {
        "attack-forge" => "Can an attacker publish or withdraw in another person's name?",
        "attack-replay" => "Can an attacker bring back a withdrawn profile?",
        "attack-impostor" => "Does a presentation made for one employer convince another?",
        "attack-tamper" => "Does a credential count after its level was changed?",
        "attack-pry" => "Can an attacker get credentials that their holder did not agree to present?",
        "attack-scrape" => "How soon does one node collect every published profile?",
    }
    "denial", "Attacks on availability" {
        "attack-garbage" => "Do random and corrupted messages lower recall?",
        "attack-frames" => "Can oversized requests overload a node?",
        "attack-endless" => "Can slow sessions keep a node from catching up?",
        "attack-flood" => "How many real people do fake profiles push out of the top ten?",
        "attack-censor" => "Can nodes hide people by leaving them out of their answers?",
        "attack-flash" => "Does recall drop when nodes that behaved well all stop answering?",
        "attack-sybil" => "Can many identities around a node isolate it?",
        "attack-eclipse" => "What does a node find if all its connections are hostile?",
        "attack-cold-boot" => "Does a node recover if its first peers are all hostile?",
    }
    "validation", "Validation against real nodes" {
        "validation" => "Does the model agree with real nodes on publications and searches?",
        "validation-look-ups" => "Does the model agree with real nodes on lookups?",
    }
}

impl Topic {
    /// Its scenarios, each with the question that it answers.
    pub fn scenarios(&self) -> impl Iterator<Item = (&'static Shipped, &'static str)> + use<> {
        self.questions.iter().filter_map(|(name, question)| Some((Shipped::named(name)?, *question)))
    }
}

impl Shipped {
    /// Its title.
    pub fn title(&self) -> String {
        let table: toml::Table = self.text.parse().unwrap_or_default();
        table.get("title").and_then(toml::Value::as_str).unwrap_or(self.name).to_owned()
    }

    /// Its plan, with settings that replace what it says.
    ///
    /// # Errors
    /// When a setting is refused.
    pub fn plan(&self, settings: &[Assignment]) -> Result<Plan, PlanError> {
        Plan::read_lent(self.text, settings, &Lending::new(|name| self.lend(name)))
    }

    /// What a file that it names holds.
    ///
    /// # Errors
    /// When it names no such file.
    pub fn lend(&self, name: &str) -> Result<String, String> {
        let file = self.files.iter().find(|(known, _)| *known == name);
        file.map(|(_, text)| (*text).to_owned())
            .ok_or_else(|| "no such file ships with this scenario".to_owned())
    }

    /// The shipped scenario of a name.
    pub fn named(name: &str) -> Option<&'static Shipped> {
        SHIPPED.iter().find(|shipped| shipped.name == name)
    }

    /// The one whose name is nearest.
    pub fn nearest(name: &str) -> Option<&'static Shipped> {
        SHIPPED.iter().min_by_key(|shipped| strsim::damerau_levenshtein(shipped.name, name))
    }
}
