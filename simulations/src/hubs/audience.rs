//! Profiles at hubs: members publish for everybody or for employers, and employers search every hub.
//!
//! What a hub delivers and announces is compared with what each member chose, by rules that are written again here.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    consent::Readers,
    hub::{
        HubAddress,
        audience::{Hidden, HideList},
        card::Card,
        directory::Kind,
        moderation::{Measure, Named, PartnerTerms, Ruling},
        profiles::Scan,
        request::{Action, Response, Search},
        rules::Errand,
        signing::Plan,
        storage::StorageError,
    },
    id::NodeId,
    key::{Did, PublicKey, SecretKey},
    limits::{CARD_GROUP_MIN, LEADS_MAX, SERIES_MAX_MS},
    peer::{Contact, Identity},
    query::{Expr, Query, SkillTerm},
    signed::Signed,
    skill::{Level, SkillId},
    summary::{Content, Summary, Terms},
    time::Timestamp,
    vocabulary::Vocabulary,
};

use super::Server;
use crate::{
    checks::Violation,
    plan::{Choices, Share},
    population::identity,
    scenario::START,
    streams::{below, stream},
};

/// How often partners compare their directories.
const GREET_MS: u64 = 3_600_000;

/// For how long a profile outlasts the run.
const MARGIN_MS: u64 = 2 * 86_400_000;

/// What the searches of a run have come to.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Readings {
    /// Profiles for employers that hubs delivered.
    pub delivered: usize,
    /// Those that the searcher was not to get, and did not.
    pub withheld: usize,
    /// Those that it was to get, and did not: a limit was reached.
    pub missed: usize,
    /// Public profiles that hubs have announced.
    pub public: usize,
    /// Cards that hubs have announced.
    pub cards: usize,
}

/// What a member chose.
struct Member {
    holder: u32,
    hub: usize,
    readers: Readers,
    hides_from: Option<u32>,
    card: Option<PublicKey>,
}

pub(super) struct Audience {
    seed: u64,
    choices: Choices,
    end: Timestamp,
    vocabulary: Vocabulary,
    /// Everybody has this occupation, so that every search matches every profile.
    occupation: SkillId,
    /// Each employer, and the hub that has confirmed it.
    employers: Vec<(Did, Option<usize>)>,
    members: BTreeMap<PublicKey, Member>,
    /// The keys of what hubs have announced. The open network loses nothing.
    announced: BTreeSet<PublicKey>,
    pub readings: Readings,
}

/// Hubs are partners in pairs.
fn partner_of(hub: usize) -> usize {
    hub ^ 1
}

impl Audience {
    /// Has the hubs confirm their employers and choose their partners.
    pub fn new(
        seed: u64,
        choices: Choices,
        employers: u32,
        duration_ms: u64,
        servers: &mut [Server],
    ) -> Result<Self, Violation> {
        let failed = |error: StorageError| violation(seed, 0, error.to_string());
        let confirmer = |employer: u32| {
            let is_confirmed =
                below(&mut stream(seed, employer, "confirmed"), Share::WHOLE.0) < choices.confirmed.0;
            (identity(seed, employer).root.did(), is_confirmed.then_some(employer as usize % servers.len()))
        };
        let employers = Vec::from_iter((0..employers).map(confirmer));
        let addresses = Vec::from_iter(servers.iter().map(|server| HubAddress::of(server.id.clone())));
        for (at, Server { hub, storage, .. }) in servers.iter_mut().enumerate() {
            hub.settings_mut().name = format!("Sample Hub {at}");
            hub.resume();
            hub.tend_directory(storage, START).map_err(failed)?;
            if let Some(partner) = addresses.get(partner_of(at)) {
                let terms = PartnerTerms::new(true, true, true);
                _ = hub
                    .choose_partner(storage, START, partner.clone(), "Sample Partner", terms)
                    .map_err(failed)?;
            }
        }
        for (number, (did, hub)) in employers.iter().enumerate() {
            let Some(hub) = hub else { continue };
            let named = Named::new(format!("Sample Employer {number}"), Kind::Employer);
            let ruling = Ruling {
                measure: Measure::Confirm(did.clone(), named),
                by: "Sample Operator".to_owned(),
                reason: "A sample reason".to_owned(),
                subject: String::new(),
                case: None,
            };
            let Server { hub, storage, .. } = &mut servers[*hub];
            // An employer that finds the directory full reads nothing, and its profiles count as missed.
            _ = hub.rule(storage, START, &ruling).map_err(failed)?;
        }
        let vocabulary = Vocabulary::standard();
        Ok(Audience {
            seed,
            choices,
            end: START.plus_ms(duration_ms + MARGIN_MS),
            occupation: vocabulary.occupations()[0].id.clone(),
            vocabulary,
            employers,
            members: BTreeMap::new(),
            announced: BTreeSet::new(),
            readings: Readings::default(),
        })
    }

    /// A member deposits her profile, with a card and a hide list where these belong to it.
    pub fn publish(
        &mut self,
        now_ms: u64,
        (holder, view, from): (u32, &SecretKey, &Contact),
        (hub, server): (usize, &mut Server),
    ) -> Option<()> {
        let (now, mut rng) = (START.plus_ms(now_ms), stream(self.seed, holder, "audience"));
        let Choices { restricted, partners, hiding, .. } = self.choices;
        let [is_restricted, partners, hides] =
            [restricted, partners, hiding].map(|share| below(&mut rng, Share::WHOLE.0) < share.0);
        let readers = match (is_restricted, partners) {
            (false, _) => Readers::Everybody,
            (true, true) => Readers::Employers,
            (true, false) => Readers::OwnEmployers,
        };
        let count = u32::try_from(self.employers.len()).ok()?;
        let hides_from = (is_restricted && hides && count > 0).then(|| below(&mut rng, count));
        let hidden = hides_from.map(|employer| {
            let did = self.employers[employer as usize].0.clone();
            let entries = vec![Hidden::Organisation { did, name: String::new() }];
            Signed::sign(
                HideList {
                    view: view.public(),
                    issued: now,
                    entries,
                    not_meant: Vec::new(),
                    allows_agencies: false,
                },
                view,
            )
        });

        let terms = Terms { region: "GB".parse().ok(), ..Terms::default() };
        let claims = [(self.occupation.clone(), Level::MAX)];
        let (content, _) = Content::draft(&[], &claims, terms, &self.vocabulary, view).ok()?;
        let end = self.end.min(now.plus_ms(SERIES_MAX_MS));
        let series =
            Plan { readers, ..Plan::new(content, vec![server.id.clone()], end) }.sign(view, now).ok()?;
        let (leases, tombstones) = (series.leases[0].clone(), series.tombstones);
        // She sends one even if she hides or publishes for everybody: the hub must not announce it.
        let card = Card::sign(view, &leases, &self.vocabulary);
        let member = Member { holder, hub, readers, hides_from, card: card.as_ref().map(Card::key) };
        let partners = partners && is_restricted;
        let deposit =
            Action::Deposit { leases, tombstones, standby_for: None, standby: None, partners, hidden, card };
        server.order(now_ms, from, view, deposit)?;
        self.members.insert(view.public(), member);
        Some(())
    }

    /// Lets partners compare their lists, and hubs announce what is due.
    pub fn tend(&mut self, now_ms: u64, servers: &mut [Server]) -> Result<(), Violation> {
        let seed = self.seed;
        let failed = |error: StorageError| violation(seed, now_ms, error.to_string());
        if now_ms.is_multiple_of(GREET_MS) {
            // A hub passes on in the second round what it has signed in the first.
            (0..2 * servers.len())
                .try_for_each(|turn| greet(now_ms, turn % servers.len(), servers))
                .map_err(failed)?;
        }
        for (at, server) in servers.iter_mut().enumerate().filter(|(_, server)| !server.has_ended(now_ms)) {
            let (Server { hub, storage, .. }, now) = (server, START.plus_ms(now_ms));
            let profiles = hub.announcements(storage, now, &|_| 0, LEADS_MAX).map_err(failed)?;
            let cards = hub.card_news(storage, now, &|_| 0, LEADS_MAX).map_err(failed)?;
            for lease in profiles.iter().chain(&cards.leases) {
                self.check_announced(at, lease).map_err(|detail| violation(seed, now_ms, detail))?;
                if self.announced.insert(lease.body().view()) {
                    let is_card = lease.body().is_card();
                    self.readings.cards += usize::from(is_card);
                    self.readings.public += usize::from(!is_card);
                }
            }
        }
        Ok(())
    }

    /// An employer asks every hub for all of its profiles. Returns the holders whom it finds there or in the open network.
    pub fn search(
        &mut self,
        now_ms: u64,
        (employer, identity): (u32, &Identity),
        servers: &mut [Server],
    ) -> Result<Vec<u32>, Violation> {
        let mut found = BTreeSet::new();
        for (at, server) in servers.iter_mut().enumerate().filter(|(_, server)| !server.has_ended(now_ms)) {
            let delivered = self.read(now_ms, identity, server).unwrap_or_default();
            for view in &delivered {
                let member =
                    self.members.get(view).filter(|one| one.hub == at && self.may_read(employer, one));
                let detail = || format!("hub {at} gave employer {employer} a profile that is not for it");
                found.insert(member.ok_or_else(|| violation(self.seed, now_ms, detail()))?.holder);
            }
            let restricted =
                self.members.values().filter(|one| one.hub == at && one.readers != Readers::Everybody);
            let (due, withheld): (Vec<_>, Vec<_>) = restricted.partition(|one| self.may_read(employer, one));
            let (due, withheld) = (due.len(), withheld.len());
            self.readings.delivered += delivered.len();
            self.readings.withheld += withheld;
            self.readings.missed += due.saturating_sub(delivered.len());
        }
        let public = self.members.iter().filter(|(view, _)| self.announced.contains(view));
        found.extend(public.map(|(_, member)| member.holder));
        Ok(found.into_iter().collect())
    }

    /// The views of the profiles that a hub delivers; `None` if it refuses.
    fn read(&self, now_ms: u64, identity: &Identity, server: &mut Server) -> Option<Vec<PublicKey>> {
        let term = SkillTerm { any_of: vec![self.occupation.clone()], min: Level::MIN, max: Level::MAX };
        let search = Search::new(Query::new(Expr::Skill(term)).ok()?, LEADS_MAX, 1000);
        let action = Action::Profiles { take: search.top, search, skip: 0 };
        let from: Contact = NodeId::of(&identity.node.public()).into();
        let Errand::Read(reading) = server.outcome(now_ms, &from, &identity.root, action)?.errand? else {
            return None;
        };
        let (Server { hub, storage, .. }, now) = (server, START.plus_ms(now_ms));
        let index = Scan::of(hub, &*storage, now, &self.vocabulary).ok()?;
        let Response::Found(found) = hub.read(storage, now, &reading, &index).ok()? else { return None };
        let leases =
            found.summaries.iter().filter_map(|envelope| Signed::<Summary>::decode(&envelope.0).ok());
        Some(leases.map(|lease| lease.body().view()).collect())
    }

    fn may_read(&self, employer: u32, member: &Member) -> bool {
        let confirmer = self.employers[employer as usize].1;
        let is_admitted = match member.readers {
            Readers::Everybody => false,
            Readers::Employers => confirmer == Some(member.hub) || confirmer == Some(partner_of(member.hub)),
            Readers::OwnEmployers => confirmer == Some(member.hub),
        };
        is_admitted && member.hides_from != Some(employer)
    }

    fn check_announced(&self, hub: usize, lease: &Signed<Summary>) -> Result<(), String> {
        let key = lease.body().view();
        if !lease.body().is_card() {
            let is_public = self.members.get(&key).is_some_and(|one| one.readers == Readers::Everybody);
            return if is_public {
                Ok(())
            } else {
                Err(format!("hub {hub} announced a profile for employers"))
            };
        }
        let has_card =
            |one: &&Member| one.hub == hub && one.readers != Readers::Everybody && one.hides_from.is_none();
        let group = Vec::from_iter(self.members.values().filter(has_card).filter_map(|one| one.card));
        match (group.contains(&key), group.len() >= CARD_GROUP_MIN) {
            (false, _) => Err(format!("hub {hub} announced the card of somebody who must have none")),
            (_, false) => Err(format!("hub {hub} announced one of only {} cards", group.len())),
            _ => Ok(()),
        }
    }
}

fn violation(seed: u64, at_ms: u64, detail: String) -> Violation {
    Violation { seed, at_ms, check: "audience", detail }
}

/// A hub renews its directory, and greets its partner if that is due.
fn greet(now_ms: u64, at: usize, servers: &mut [Server]) -> Result<(), StorageError> {
    let (now, key) = (START.plus_ms(now_ms), servers[at].key.clone());
    if servers[at].has_ended(now_ms) {
        return Ok(());
    }
    let Server { hub, storage, id, .. } = &mut servers[at];
    hub.tend_directory(storage, now)?;
    let from: Contact = id.clone().into();
    for (partner, greeting) in hub.begin_greetings(storage, now, usize::MAX)? {
        let other = servers.iter_mut().find(|other| other.id == partner.address.node);
        let update = match other.and_then(|other| other.order(now_ms, &from, &key, Action::Greet(greeting))) {
            Some(Response::Update(update)) => Some(update),
            _ => None,
        };
        let Some(partner) = partner.key() else { continue };
        let Server { hub, storage, .. } = &mut servers[at];
        hub.take_update(storage, now, &partner, update.as_ref())?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use crate::{
        hubs::Run,
        plan::{File, Shipped},
    };

    #[test]
    fn the_check_notices_a_reader_whom_the_members_did_not_choose() {
        let File::Full(file) = Shipped::named("audiences").unwrap().plan(&[]).unwrap().file else { panic!() };
        let mut run = Run::new(&file, 1);
        // The hubs have confirmed employers of whom the check knows nothing.
        run.audience.as_mut().unwrap().employers.iter_mut().for_each(|(_, hub)| *hub = None);
        run.advance(u64::MAX);
        assert!(run.violation().unwrap().detail.contains("a profile that is not for it"));
    }
}
