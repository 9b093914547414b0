//! `fidelity = "index_hubs"`: index hubs under churn, omission and floods.
//!
//! Index hubs, hubs and laptops are real peers. Each minute people join and withdraw at their hubs, index hubs fail and return, and
//! every laptop and hub searches. There is no gossip and no DHT, so whatever is found was found through an index hub.

mod network;

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    consent::{Consent, Present},
    key::{PublicKey, SecretKey},
    limits::{LEADS_MAX, LEASE_MAX_MS},
    message::Item,
    peer::{Change, Index as _},
    query::{Expr, Query, SkillTerm},
    signed::Signed,
    skill::Level,
    summary::{Reach, Summary, Tombstone},
};
use rand_chacha::ChaCha20Rng;

use self::network::{Kind, Network};
use crate::{
    index::Store,
    population::Population,
    scenario::{START, Scenario},
    streams::{below, entry, place},
    traffic::Count,
};

pub(crate) const MINUTE_MS: u64 = 60_000;
/// One in so many people joins, and one in so many withdraws, each minute.
const TURNOVER: u32 = 100;

/// A network, and what happens to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    /// Names the run.
    pub seed: u64,
    /// Members at the beginning, spread evenly over the hubs.
    pub people: u32,
    /// Honest hubs. They keep only their own members.
    pub hubs: u32,
    /// Index hubs, the liars among them. Each has room for three times the people.
    pub index_hubs: u32,
    /// Searchers who have joined no hub, and store nobody.
    pub laptops: u32,
    /// How long it is measured.
    pub minutes: u32,
    /// The chance in a thousand that an index hub is down in a minute. It returns with its feed positions of a minute before.
    pub down_permille: u32,
    /// Index hubs that call themselves complete and leave out half of all people.
    pub liars: u32,
    /// Further hubs, each with twice as many fake members as there are people.
    pub flooders: u32,
    /// New items that an index hub takes from one hub in a day.
    pub quota: u32,
}

impl Settings {
    /// A calm network, whose quota is twice a hub's members.
    pub fn new(people: u32, hubs: u32, index_hubs: u32) -> Self {
        let (hubs, quota) = (hubs.max(1), 2 * people / hubs.max(1));
        let (down_permille, liars, flooders) = (0, 0, 0);
        Settings {
            seed: 1,
            people,
            hubs,
            index_hubs,
            laptops: 10,
            minutes: 10,
            down_permille,
            liars,
            flooders,
            quota,
        }
    }
}

/// What the searches of one kind of searcher came to.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Searches {
    /// How many there were.
    pub count: usize,
    /// People who matched, and had been members for most of a minute; for each search at most `LEADS_MAX`.
    pub wanted: usize,
    /// Those of them who were found.
    pub found: usize,
    /// Results who had withdrawn.
    pub withdrawn: usize,
    /// Searches that said that they may be partial.
    pub partial: usize,
    /// Searches that missed somebody and did not say so.
    pub silently_partial: usize,
}

impl Searches {
    /// The share of the wanted who were found.
    pub fn recall(&self) -> f64 {
        self.found as f64 / self.wanted.max(1) as f64
    }

    fn add(&mut self, search: &Search) {
        self.count += 1;
        self.wanted += search.wanted();
        self.found += search.found();
        self.withdrawn += search.withdrawn;
        self.partial += usize::from(!search.is_complete);
        self.silently_partial += usize::from(search.is_complete && search.found() < search.wanted());
    }
}

/// One search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Search {
    /// When it began, in milliseconds since the run began.
    pub at_ms: u64,
    /// Who searched. Index hubs are numbered first, then hubs, flooding hubs and laptops.
    pub node: u32,
    /// The name of the skill.
    pub skill: String,
    /// How long the answer took, if one came.
    pub latency_ms: Option<u64>,
    /// Members who match.
    pub relevant: usize,
    /// People in the answer, fakes included.
    pub results: usize,
    /// Results who are relevant.
    pub hits: usize,
    /// Results who had withdrawn.
    pub withdrawn: usize,
    /// Whether the answer claimed to be complete.
    pub is_complete: bool,
}

impl Search {
    /// Recall at `LEADS_MAX`, the number of results asked for; `None` without an answer, or if nobody matches.
    pub fn recall(&self) -> Option<f64> {
        (self.latency_ms.is_some() && self.relevant > 0).then(|| self.found() as f64 / self.wanted() as f64)
    }

    fn wanted(&self) -> usize {
        self.relevant.min(LEADS_MAX)
    }

    fn found(&self) -> usize {
        self.hits.min(LEADS_MAX)
    }
}

/// The result of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Figures {
    /// The searches that hubs ran for their clients.
    pub clients: Searches,
    /// Those of the laptops.
    pub laptops: Searches,
    /// The search requests that the laptops sent.
    pub requests: usize,
    /// Pairs of a hub and a liar that it has noticed.
    pub liars_noticed: usize,
    /// Pairs of a hub and an honest index hub that it takes for a liar.
    pub wrongly_accused: usize,
    /// The most fakes that an index hub holds at the end.
    pub fakes: usize,
}

/// A run in progress: a minute of warm-up, then the measured minutes.
pub struct Run {
    settings: Settings,
    now_ms: u64,
    figures: Figures,
    searches: Vec<Search>,
    scenario: Scenario,
    population: Population,
    network: Network,
    choices: ChaCha20Rng,
    hubs: Vec<usize>,
    /// People and fakes so far.
    made: u32,
    /// Everybody who is to be found, as one index.
    truth: Store,
    members: BTreeMap<PublicKey, (usize, SecretKey)>,
    withdrawn: BTreeSet<PublicKey>,
}

impl Run {
    /// A run in which everybody has joined a hub, and no time has passed.
    pub fn new(settings: &Settings) -> Self {
        let (seed, professionals) = (settings.seed, u32::MAX / 2);
        let scenario = Scenario {
            seed,
            employers: 0,
            professionals,
            skills: 400,
            zipf_thousandths: 300,
            ..Scenario::default()
        };
        let population = Population::new(&scenario);
        let network = Network::new(settings, population.vocabulary.clone());
        let mut run = Run {
            truth: Store::new(population.vocabulary.clone(), START),
            hubs: network.nodes_of(|kind| kind == Kind::Hub),
            choices: entry(seed, "index hubs", 0),
            scenario,
            population,
            network,
            settings: settings.clone(),
            now_ms: 0,
            figures: Figures::default(),
            searches: Vec::new(),
            made: 0,
            members: BTreeMap::new(),
            withdrawn: BTreeSet::new(),
        };
        (0..settings.people).for_each(|_| run.join());
        for flooder in run.network.nodes_of(|kind| kind == Kind::Flooder) {
            (0..2 * settings.people).for_each(|_| drop(run.lease(flooder)));
        }
        run
    }

    /// Lets time pass until `until_ms`, or to the end if that is earlier. A minute is simulated once it has passed in full.
    pub fn advance(&mut self, until_ms: u64) {
        let until_ms = until_ms.clamp(self.now_ms, self.duration_ms());
        for minute in self.now_ms / MINUTE_MS..until_ms / MINUTE_MS {
            match minute {
                0 => self.network.run_until(START.plus_ms(MINUTE_MS)),
                _ => self.minute(),
            }
        }
        self.now_ms = until_ms;
    }

    /// What it was started with.
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    /// Milliseconds since the run began.
    pub fn now_ms(&self) -> u64 {
        self.now_ms
    }

    /// Whether its time is over.
    pub fn is_over(&self) -> bool {
        self.now_ms >= self.duration_ms()
    }

    /// Inputs that the peers have handled.
    pub fn events(&self) -> u64 {
        self.network.inputs
    }

    /// The searches so far.
    pub fn searches(&self) -> &[Search] {
        &self.searches
    }

    /// Messages sent so far, by kind: `search`, which includes audits, and `indexing`.
    pub fn traffic(&self) -> impl Iterator<Item = (&'static str, Count)> {
        self.network.traffic.iter().map(|(kind, sent)| (*kind, *sent))
    }

    /// One hash over the time, sender and size of every message.
    pub fn trace_hash(&self) -> [u8; 32] {
        *self.network.trace.finalize().as_bytes()
    }

    /// The figures so far.
    pub fn figures(&self) -> Figures {
        let (liars_noticed, wrongly_accused) = self.network.accusations();
        let is_fake = |view: &PublicKey| !self.members.contains_key(view) && !self.withdrawn.contains(view);
        let (requests, fakes) = (self.network.requests, self.network.most_held(is_fake));
        Figures { requests, liars_noticed, wrongly_accused, fakes, ..self.figures }
    }

    fn duration_ms(&self) -> u64 {
        (u64::from(self.settings.minutes) + 1) * MINUTE_MS
    }

    fn lease(&mut self, hub: usize) -> Option<(Signed<Summary>, SecretKey)> {
        let now = self.network.now();
        let person = self.population.person(&self.scenario, self.made, now);
        self.made += 1;
        let view = person.identity.view;
        let consent =
            Consent::give(view.public(), person.content?.0, Present::Ask, now, LEASE_MAX_MS).ok()?;
        let reach = Reach::Direct(self.network.id(hub).clone());
        // A lease of a series has a sequence just below its time of issue.
        let summary = Summary::new(&Signed::sign(consent, &view), now.unix_ms() - 1, reach, now).ok()?;
        let lease = Signed::sign(summary, &view);
        self.network.with_peer(hub, |peer| peer.host(now, &lease));
        Some((lease, view))
    }

    fn join(&mut self) {
        let hub = self.hubs[self.made as usize % self.hubs.len()];
        let Some((lease, view)) = self.lease(hub) else { return };
        self.truth.apply(Change::Keep(Item::Summary(lease)));
        self.members.insert(view.public(), (hub, view));
    }

    fn withdraw(&mut self) {
        let at = place(&mut self.choices, self.members.len().max(1));
        let view = self.members.keys().nth(at).copied();
        let Some((view, (hub, key))) = view.and_then(|view| self.members.remove_entry(&view)) else { return };
        let now = self.network.now();
        let tombstone =
            Signed::sign(Tombstone::up_to(view, now.unix_ms(), now.plus_ms(LEASE_MAX_MS), now), &key);
        self.network.with_peer(hub, |peer| peer.apply_tombstone(now, &tombstone, true));
        self.truth.apply(Change::Forget(view));
        self.withdrawn.insert(view);
    }

    /// The name of a drawn skill, a query for it, and everybody who has it.
    fn query(&mut self) -> Option<(String, Query, BTreeSet<PublicKey>)> {
        let skill = self.population.skills[place(&mut self.choices, self.population.skills.len())].clone();
        let name = self.population.vocabulary.label(&skill).to_owned();
        let term = SkillTerm { any_of: vec![skill], min: Level::MIN, max: Level::MAX };
        let query = Query::new(Expr::Skill(term)).ok()?;
        let wanted = self.truth.nominate(&query, usize::MAX, self.network.now()).summaries;
        Some((name, query, wanted.iter().map(|summary| summary.body().view()).collect()))
    }

    fn minute(&mut self) {
        let began = self.network.now();
        for node in self.network.nodes_of(Kind::is_index) {
            let is_down = below(&mut self.choices, 1000) < self.settings.down_permille;
            self.network.set_down(node, is_down);
        }
        for _ in 0..self.settings.people.div_ceil(TURNOVER) {
            self.join();
            self.withdraw();
        }
        self.network.run_until(began.plus_ms(MINUTE_MS * 3 / 4));
        let searchers = self.network.nodes_of(|kind| matches!(kind, Kind::Hub | Kind::Laptop));
        let (at_ms, mut asked) = (self.network.now().since_ms(START), Vec::new());
        for node in searchers {
            let Some((skill, query, wanted)) = self.query() else { continue };
            asked.push((node, skill, self.network.search(node, query), wanted));
        }
        self.network.run_until(began.plus_ms(MINUTE_MS));
        for (node, skill, command, wanted) in asked {
            let answer = self.network.take_answer(command);
            let search = Search {
                at_ms,
                node: u32::try_from(node).unwrap_or(u32::MAX),
                skill,
                latency_ms: answer.at_ms.map(|answered_ms| answered_ms - at_ms),
                relevant: wanted.len(),
                results: answer.views.len(),
                hits: wanted.intersection(&answer.views).count(),
                withdrawn: self.withdrawn.intersection(&answer.views).count(),
                is_complete: answer.is_complete,
            };
            let totals =
                if self.hubs.contains(&node) { &mut self.figures.clients } else { &mut self.figures.laptops };
            totals.add(&search);
            self.searches.push(search);
        }
    }
}

/// Carries out a run. The same settings give the same figures.
pub fn run(settings: &Settings) -> Figures {
    let mut run = Run::new(settings);
    run.advance(u64::MAX);
    run.figures()
}
