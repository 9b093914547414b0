//! People: issuers, professionals with real Open Badges, employers with trust lists.

mod market;

use std::{collections::BTreeMap, rc::Rc};

use knackmesh_protocol::{
    consent::Present,
    credential::{
        Check, Credential, Format, TrustEntry, TrustList, VerifiedCredential, Verifier,
        copy::{self, Template},
        open_badge::{AlignedSkill, Issuance},
    },
    id::{Id, NodeId},
    key::{Did, SecretKey},
    peer::{Identity, Wallet},
    place::Area,
    published::{self, Attachable},
    skill::{Level, SkillId},
    summary::{Backing, Content, Opening, Selection, Terms},
    terms::Region,
    time::Timestamp,
    vocabulary::Vocabulary,
};
use rand_chacha::ChaCha20Rng;

use self::market::{Career, Market};
use crate::{
    attacks::{Attack, Behaviour, forge},
    scenario::{Occupation, Profiles, Role, Scenario},
    streams::{Weights, below, bytes, place, stream},
};

const MONTH_MS: u64 = 30 * 24 * 3600 * 1000;
const COUNTRIES: [&str; 4] = ["DE", "AT", "FR", "NL"];
/// Of a hundred people with ESCO profiles, those who hold credentials.
const CERTIFIED_PERCENT: u32 = 40;

/// What all people of a run have in common.
pub struct Population {
    /// Labels, weights and hierarchy of skills.
    pub vocabulary: Rc<Vocabulary>,
    /// The skills in use, commonest first.
    pub skills: Vec<SkillId>,
    zipf: Weights,
    /// Where profiles are drawn from ESCO.
    pub(crate) market: Option<Market>,
    publishes_proofs: bool,
    levels_permille: Option<[u32; 5]>,
    occupations: Vec<Occupation>,
    issuers: Vec<SecretKey>,
    trust: Rc<TrustList>,
    seed: u64,
}

/// One node's person.
pub struct Person {
    /// Its keys.
    pub identity: Identity,
    /// The DID of its root key.
    pub did: Did,
    /// Its credentials.
    pub purse: Purse,
    /// Whom it recognises.
    pub trust: Rc<TrustList>,
    /// What it would publish; employers have nothing to.
    pub content: Option<(Content, Vec<Opening>)>,
    /// Who gets a presentation at once.
    pub present: Present,
    /// What its credentials truly prove, for checks.
    pub awards: BTreeMap<SkillId, (Level, Did)>,
}

/// A person's credentials.
#[derive(Default)]
pub struct Purse(Vec<Credential>);

impl Wallet for Purse {
    fn credential(&self, id: &Id) -> Option<Credential> {
        self.0.iter().find(|credential| credential.id() == *id).cloned()
    }
}

impl Population {
    /// The population of a scenario.
    pub fn new(scenario: &Scenario) -> Self {
        Population::with(scenario, Profiles::Sample)
    }

    /// The population of a scenario, with profiles drawn from ESCO.
    pub fn of_esco(scenario: &Scenario) -> Self {
        Population::with(scenario, Profiles::Esco)
    }

    /// The query for a drawn occupation, if profiles are drawn from ESCO.
    pub fn job_title(&self, rng: &mut ChaCha20Rng) -> Option<String> {
        Some(self.market.as_ref()?.title(rng))
    }

    /// The query for a drawn advert, if profiles are drawn from ESCO.
    pub fn job_advert(&self, rng: &mut ChaCha20Rng) -> Option<String> {
        Some(self.market.as_ref()?.advert(|rng| self.skill(rng), rng))
    }

    /// The population of a scenario, with these profiles.
    pub(crate) fn with(scenario: &Scenario, profiles: Profiles) -> Self {
        let sample = Vocabulary::sample();
        let mut skills: Vec<_> = sample.skills().iter().map(|s| (s.idf, s.id.clone())).collect();
        skills.sort();
        let skills: Vec<SkillId> =
            skills.into_iter().take(scenario.skills.max(4)).map(|(_, id)| id).collect();
        let zipf = zipf(skills.len(), scenario.zipf_thousandths);
        let is_esco = profiles.are_of_esco();
        let vocabulary = Rc::new(if is_esco { Vocabulary::standard() } else { sample });
        let market = is_esco.then(|| Market::new(scenario, vocabulary.clone()));
        let issuers: Vec<SecretKey> = (0..scenario.issuers.max(1))
            .map(|n| SecretKey::from_seed(bytes(&mut stream(scenario.seed, n, "issuer"))))
            .collect();
        let trust = Rc::new(trust(&issuers));
        let (levels_permille, occupations) = (scenario.levels_permille, scenario.occupations.clone());
        let seed = scenario.seed;
        let publishes_proofs = profiles == Profiles::Members;
        Population {
            publishes_proofs,
            vocabulary,
            skills,
            zipf,
            market,
            levels_permille,
            occupations,
            issuers,
            trust,
            seed,
        }
    }

    /// The person of `node`, whose credentials were all signed before `now`.
    pub fn person(&self, scenario: &Scenario, node: u32, now: Timestamp) -> Person {
        self.person_with(scenario, node, now, None)
    }

    /// The same person, whose claims a behaviour may change.
    pub(crate) fn person_with(
        &self,
        scenario: &Scenario,
        node: u32,
        now: Timestamp,
        mut behaviour: Option<&mut Box<dyn Behaviour>>,
    ) -> Person {
        let identity = identity(self.seed, node);
        let mut rng = stream(self.seed, node, "person");
        let present = match scenario.ask_every {
            0 => Present::Anyone,
            n if node % n == n - 1 => Present::Ask,
            _ => Present::Anyone,
        };
        let mut person = Person {
            did: identity.root.did(),
            identity,
            purse: Purse::default(),
            trust: self.trust.clone(),
            content: None,
            present,
            awards: BTreeMap::new(),
        };
        let mut qualify = |person: &mut Person| match &self.market {
            Some(market) => {
                self.employ(person, market.career(None, &mut rng), &mut rng, now, behaviour.take())
            }
            None => {
                let occupation = self.occupation(&mut stream(self.seed, node, "occupation"));
                self.qualify(person, occupation, &mut rng, now, behaviour.take());
            }
        };
        match scenario.role(node) {
            Role::Employer => {}
            Role::Professional => qualify(&mut person),
            Role::Hostile(attack) => {
                person.present = Present::Anyone;
                qualify(&mut person);
                if attack == Attack::Tamper {
                    self.tamper(&mut person, &mut rng, now);
                }
            }
        }
        if self.publishes_proofs {
            self.attach_copies(&mut person, now);
        }
        person
    }

    /// Gets the copies that a member's node fetches from each issuer, and attaches those that fit.
    fn attach_copies(&self, person: &mut Person, now: Timestamp) {
        person.present = Present::Ask;
        let Some((content, openings)) = person.content.take() else { return };
        let view = &person.identity.view;
        let copies = |original: &Credential| {
            let issuer = self.issuers.iter().find(|issuer| original.issuer_did() == Some(&issuer.did()))?;
            let key = copy::key(view, original.id());
            let texts = Template::of(original, now)?.sign(key.public(), None, &issuer.into())?;
            let backed = openings.iter().filter(|opening| opening.credential == original.id());
            let backed: Vec<SkillId> = backed.map(|opening| opening.skill.clone()).collect();
            let copies = texts.into_iter().filter_map(|text| Credential::parse(&text).ok());
            Some(copies.map(move |copy| Attachable::new(copy, key.clone().into(), Some(backed.clone()))))
        };
        // An issuer copies nothing that was tampered with.
        let is_genuine =
            |one: &&Credential| one.verify(&Verifier::new(now, &self.trust)).untampered == Check::Pass;
        let copies: Vec<_> = person.purse.0.iter().filter(is_genuine).filter_map(copies).flatten().collect();
        person.content = Some((published::attach(content, &copies, &view.public(), now).0, openings));
    }

    /// A skill by Zipf's law.
    pub(crate) fn skill(&self, rng: &mut ChaCha20Rng) -> SkillId {
        self.skills[self.zipf.draw(rng)].clone()
    }

    /// An occupation by the shares; none is what is left of them.
    fn occupation(&self, rng: &mut ChaCha20Rng) -> Option<&Occupation> {
        let mut drawn = below(rng, 1000);
        self.occupations.iter().find(|occupation| match drawn.checked_sub(occupation.share_permille) {
            Some(left) => {
                drawn = left;
                false
            }
            None => true,
        })
    }

    /// So many skills of one occupation, which the shares draw: different ones, as long as it has more. None where nobody
    /// has an occupation.
    pub(crate) fn skills_together(&self, count: usize, rng: &mut ChaCha20Rng) -> Vec<SkillId> {
        let shares: u32 = self.occupations.iter().map(|occupation| occupation.share_permille).sum();
        let mut drawn = below(rng, shares.max(1));
        let occupation = self.occupations.iter().find(|occupation| {
            let within = drawn < occupation.share_permille;
            drawn = drawn.saturating_sub(occupation.share_permille);
            within
        });
        let all = occupation.map_or(&[] as &[SkillId], |occupation| &occupation.skills);
        let mut left = Vec::new();
        let mut together = Vec::new();
        while together.len() < count && !all.is_empty() {
            if left.is_empty() {
                left = all.to_vec();
            }
            together.push(left.swap_remove(place(rng, left.len())));
        }
        together
    }

    /// A skill of somebody with such an occupation, or with none.
    fn skill_of(&self, occupation: Option<&Occupation>, rng: &mut ChaCha20Rng) -> SkillId {
        match occupation {
            Some(occupation) => occupation.skills[place(rng, occupation.skills.len())].clone(),
            None => self.skill(rng),
        }
    }

    fn level(&self, rng: &mut ChaCha20Rng) -> Level {
        let Some(shares) = self.levels_permille else { return level(1 + below(rng, 5)) };
        let drawn = below(rng, shares.iter().sum::<u32>().max(1));
        let sums = shares.iter().scan(0, |sum, share| {
            *sum += share;
            Some(*sum)
        });
        level((1..).zip(sums).find(|(_, sum)| drawn < *sum).map_or(1, |(level, _)| level))
    }

    /// One or two credentials for up to three skills each, and one skill that is only claimed.
    fn qualify(
        &self,
        person: &mut Person,
        occupation: Option<&Occupation>,
        rng: &mut ChaCha20Rng,
        now: Timestamp,
        behaviour: Option<&mut Box<dyn Behaviour>>,
    ) {
        let verified = self.certify(person, |rng| self.skill_of(occupation, rng), rng, now);
        let bare = vec![(self.skill_of(occupation, rng), self.level(rng))];
        let region = COUNTRIES[place(rng, COUNTRIES.len())].parse().ok();
        self.draft(person, &verified, bare, (region, None), behaviour);
    }

    /// Claims of the career's occupations and skills and of one to three common skills. Some people hold credentials for a few.
    fn employ(
        &self,
        person: &mut Person,
        career: Career,
        rng: &mut ChaCha20Rng,
        now: Timestamp,
        behaviour: Option<&mut Box<dyn Behaviour>>,
    ) {
        let Career { occupations, skills, town } = career;
        let mut verified = Vec::new();
        if below(rng, 100) < CERTIFIED_PERCENT && !skills.is_empty() {
            verified = self.certify(person, |rng| skills[place(rng, skills.len())].clone(), rng, now);
        }
        let common: Vec<SkillId> = (0..=below(rng, 3)).map(|_| self.skill(rng)).collect();
        let claimed = occupations.into_iter().chain(skills).chain(common);
        let bare: Vec<(SkillId, Level)> = claimed.map(|skill| (skill, self.level(rng))).collect();
        self.draft(person, &verified, bare, (Some(town.region()), Some(town.area())), behaviour);
    }

    /// Gives a person one or two credentials, for up to three drawn skills each.
    fn certify(
        &self,
        person: &mut Person,
        skill: impl Fn(&mut ChaCha20Rng) -> SkillId,
        rng: &mut ChaCha20Rng,
        now: Timestamp,
    ) -> Vec<VerifiedCredential> {
        let mut verified = Vec::new();
        for _ in 0..=below(rng, 2) {
            let skills = (0..=below(rng, 3)).map(|_| skill(rng)).collect();
            let credential = self.issue(&person.identity, skills, rng, now);
            let Some(issuer) = credential.issuer_did() else { continue };
            for achieved in credential.skills() {
                let award = (achieved.proven_level(), issuer.clone());
                let best = person.awards.entry(achieved.skill).or_insert_with(|| award.clone());
                *best = award.max(best.clone());
            }
            person.purse.0.push(credential.clone());
            verified.extend(credential.verified(&Verifier::new(now, &TrustList::default())).ok());
        }
        verified
    }

    /// Sets what a person would publish. A behaviour that leaves no claim has nothing to publish.
    fn draft(
        &self,
        person: &mut Person,
        verified: &[VerifiedCredential],
        mut bare: Vec<(SkillId, Level)>,
        (region, area): (Option<Region>, Option<Area>),
        behaviour: Option<&mut Box<dyn Behaviour>>,
    ) {
        if let Some(behaviour) = behaviour {
            behaviour.claim(&mut bare, &self.vocabulary);
        }
        let mut selection = Selection::new(verified, &bare, &self.vocabulary, &person.identity.view);
        selection.set_place(area, None);
        selection.truncate();
        let terms = Terms { languages: "en".parse().into_iter().collect(), region, ..Terms::default() };
        person.content = selection.content(terms, &self.vocabulary).ok();
    }

    fn issue(
        &self,
        identity: &Identity,
        skills: Vec<SkillId>,
        rng: &mut ChaCha20Rng,
        now: Timestamp,
    ) -> Credential {
        let issuer = &self.issuers[place(rng, self.issuers.len())];
        let valid_from = now.minus_ms(MONTH_MS * u64::from(1 + below(rng, 36)));
        let label = |skill: &SkillId| self.vocabulary.label(skill).to_owned();
        let align = |skill: SkillId| AlignedSkill { label: label(&skill), skill, framework: None };
        let issuance = Issuance {
            nonce: bytes(rng),
            issuer: issuer.did(),
            issuer_name: Some("An academy".into()),
            subject: identity.root.did(),
            name: "Proof of practice".into(),
            description: "Passed a supervised examination.".into(),
            criteria: None,
            skills: skills.into_iter().map(align).collect(),
            level: self.level(rng),
            valid_from,
            valid_until: Some(now.plus_ms(60 * MONTH_MS)),
            offsets: Default::default(),
            status: Vec::new(),
        };
        match issuance.sign(&issuer.into(), Format::Jcs, valid_from) {
            Ok(credential) => credential,
            Err(error) => unreachable!("a credential of the model cannot be issued: {error}"),
        }
    }

    /// Changes a credential's level to the highest after it was signed, and a content that commits to the result.
    fn tamper(&self, person: &mut Person, rng: &mut ChaCha20Rng, now: Timestamp) {
        let skill = self.skills[0].clone();
        let mut honest = self.issue(&person.identity, vec![skill.clone()], rng, now);
        while honest.skills().iter().any(|achieved| achieved.proven_level() == Level::MAX) {
            honest = self.issue(&person.identity, vec![skill.clone()], rng, now);
        }
        let Some((credential, opening, backing)) = raise(&honest, &person.identity, &skill) else { return };
        person.content = forge::content(&skill, backing).map(|content| (content, vec![opening]));
        person.purse = Purse(vec![credential]);
        person.awards.clear();
    }
}

/// The credential with the rubric's lowest level renamed to its highest, and what commits to it.
fn raise(
    honest: &Credential,
    identity: &Identity,
    skill: &SkillId,
) -> Option<(Credential, Opening, Backing)> {
    use knackmesh_protocol::summary::{Month, Salt};
    let achieved = honest.skills().first()?.proven_level();
    let was = format!(r#""level":"{achieved}""#);
    let credential = Credential::parse(&honest.text().replace(&was, r#""level":"5""#)).ok()?;
    let salt = Salt::of(&identity.view, credential.id());
    let backing = Backing {
        issuer: credential.issuer_did()?.clone(),
        awarded: Month::of(credential.valid_from()?),
        commitment: salt.commit(credential.id()),
    };
    let opening = Opening { skill: skill.clone(), credential: credential.id(), salt };
    Some((credential, opening, backing))
}

/// Every issuer but the last, so that both kinds of issuer occur.
fn trust(issuers: &[SecretKey]) -> TrustList {
    let mut trust = TrustList::default();
    let listed = issuers.len().saturating_sub(1).max(1);
    for issuer in issuers.iter().take(listed) {
        // A list of a handful is not full.
        let _ = trust.add(issuer.did(), TrustEntry::default());
    }
    trust
}

/// The keys of `node`.
pub fn identity(seed: u64, node: u32) -> Identity {
    let key = |purpose| SecretKey::from_seed(bytes(&mut stream(seed, node, purpose)));
    let (root, view, node_key) = (key("root key"), key("view key"), key("node key"));
    Identity { node_id: NodeId::of(&node_key.public()), root, view, node: node_key }
}

/// The weights of `count` ranks by Zipf's law, in millionths of the first.
fn zipf(count: usize, exponent_thousandths: u32) -> Weights {
    Weights::of((1..).take(count).map(|rank: u32| match exponent_thousandths {
        1000 => 1_000_000 / rank,
        _ => (1e6 / libm::pow(f64::from(rank), f64::from(exponent_thousandths) / 1000.0)) as u32,
    }))
}

fn level(number: u32) -> Level {
    u8::try_from(number).ok().and_then(|n| Level::try_from(n).ok()).unwrap_or(Level::MIN)
}
