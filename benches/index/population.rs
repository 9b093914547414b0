//! Seeded people, and queries by the same laws.

use std::{collections::BTreeMap, sync::Arc};

use knackmesh_protocol::{
    consent::{Consent, Present},
    former::Format2,
    id::{Id, NodeId},
    key::{Did, PublicKey, SecretKey},
    limits::{LEASE_DEFAULT_MS, QUERY_EXPANSION_MAX, SUMMARY_BYTES_MAX},
    place::{Town, Within},
    query::{Expr, Job, Query, SkillTerm, parse},
    signed::Signed,
    skill::{Level, SkillId, Tier},
    summary::{Backing, Content, Month, Reach, Summary, Terms},
    terms::WorkMode,
    time::Day,
    vocabulary::Vocabulary,
    wire,
    wording::WordList,
};

use super::{
    drafts::{ClaimDraft, ContentDraft, SummaryDraft},
    now,
};

pub const SEED: u64 = 7;
/// Skills that people of any occupation claim: those that most occupations need.
const COMMON: usize = 200;
/// German towns that people live in.
const TOWNS: usize = 300;

/// SplitMix64 (Steele, Lea, Flood 2014).
pub struct Random(pub u64);

impl Random {
    fn next(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let n = (self.0 ^ self.0 >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let n = (n ^ n >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
        n ^ n >> 31
    }

    pub fn below(&mut self, n: usize) -> usize {
        (self.next() % n as u64) as usize
    }

    /// From 0 to below 1.
    pub fn fraction(&mut self) -> f64 {
        (self.next() >> 11) as f64 / (1u64 << 53) as f64
    }
}

/// Draws places 0, 1, 2, .. with weights 1, 1/2, 1/3, ..
struct Zipf(Vec<f64>);

impl Zipf {
    fn new(n: usize) -> Self {
        let mut sum = 0.0;
        Zipf(
            (1..=n)
                .map(|rank| {
                    sum += 1.0 / rank as f64;
                    sum
                })
                .collect(),
        )
    }

    fn draw(&self, random: &mut Random) -> usize {
        let at = random.fraction() * self.0[self.0.len() - 1];
        self.0.partition_point(|sum| *sum <= at)
    }
}

pub struct Population {
    pub vocabulary: Arc<Vocabulary>,
    random: Random,
    /// The most frequent first.
    skills: Vec<SkillId>,
    by_skill: Zipf,
    issuers: Vec<Did>,
    by_issuer: Zipf,
    /// The skills of each occupation, the most frequent first; none where skills are drawn one by one.
    occupations: Vec<Vec<SkillId>>,
    /// Where each stands in the vocabulary.
    order: Vec<usize>,
    /// The occupations that need a skill.
    needing: BTreeMap<SkillId, Vec<usize>>,
    common: Vec<SkillId>,
    by_common: Zipf,
    towns: Vec<Town>,
    by_town: Zipf,
    /// Claims of a hundred that an issuer backs.
    backed_percent: usize,
    by_occupation: Zipf,
    /// The occupation whose skills are drawn.
    at_hand: usize,
}

impl Population {
    pub fn new(vocabulary: &Arc<Vocabulary>, backed_percent: usize) -> Self {
        let mut random = Random(SEED);
        let mut skills: Vec<(u64, SkillId)> =
            vocabulary.skills().iter().map(|s| (random.next(), s.id.clone())).collect();
        skills.sort();
        let skills: Vec<SkillId> = skills.into_iter().map(|(_, id)| id).collect();
        let issuers: Vec<Did> = (0..300).map(|i| format!("did:web:i{i}.example").parse().unwrap()).collect();
        let (by_skill, by_issuer) = (Zipf::new(skills.len()), Zipf::new(issuers.len()));
        let named = vocabulary.occupations().iter().enumerate();
        let mut order: Vec<(u64, usize)> = named.map(|(at, _)| (random.next(), at)).collect();
        order.sort_unstable();
        let order: Vec<usize> = order.into_iter().map(|(_, at)| at).collect();
        let skills_of = |at: &usize| {
            let occupation = &vocabulary.occupations()[*at];
            let skills = vocabulary.essential(occupation).chain(vocabulary.optional(occupation));
            skills.map(|skill| skill.id.clone()).collect()
        };
        let occupations: Vec<Vec<SkillId>> = order.iter().map(skills_of).collect();
        let mut needing: BTreeMap<SkillId, Vec<usize>> = BTreeMap::new();
        for (at, skills) in occupations.iter().enumerate() {
            skills.iter().for_each(|skill| needing.entry(skill.clone()).or_default().push(at));
        }
        let mut common = skills.clone();
        common.sort_by_key(|skill| vocabulary.idf(skill));
        common.truncate(COMMON);
        Population {
            needing,
            by_common: Zipf::new(common.len()),
            common,
            towns: Town::all().filter(|town| town.region().country() == "DE").take(TOWNS).collect(),
            by_town: Zipf::new(TOWNS),
            backed_percent,
            vocabulary: vocabulary.clone(),
            random,
            skills,
            by_skill,
            issuers,
            by_issuer,
            occupations,
            by_occupation: Zipf::new(order.len()),
            order,
            at_hand: 0,
        }
    }

    pub fn has_occupations(&self) -> bool {
        !self.occupations.is_empty()
    }

    /// Starts another sequence, so that queries do not depend on how many people were drawn.
    pub fn reseed(&mut self, seed: u64) {
        self.random = Random(seed);
    }

    pub fn summary(&mut self) -> Summary {
        let mut view = [0; 32];
        view.chunks_mut(8).for_each(|chunk| chunk.copy_from_slice(&self.random.next().to_le_bytes()));
        self.of_view(PublicKey::from_bytes(view))
    }

    pub fn of_view(&mut self, view: PublicKey) -> Summary {
        let draft = SummaryDraft {
            format: Format2,
            view,
            sequence: 1,
            issued: now(),
            expires: now().plus_ms(LEASE_DEFAULT_MS),
            content: self.content(),
            reach: Reach::Direct(NodeId::from_bytes(vec![0; 34]).unwrap()),
            present: Present::Ask,
            consent: Id([0; 32]),
        };
        wire::decode(&wire::encode(&draft), SUMMARY_BYTES_MAX).unwrap()
    }

    /// A person with the list of words that `list` makes from the labels of her claims.
    pub fn with_words(&mut self, number: usize, list: impl FnOnce(&[&str]) -> WordList) -> Summary {
        let content: Content = wire::decode(&wire::encode(&self.content()), SUMMARY_BYTES_MAX).unwrap();
        let list =
            list(&Vec::from_iter(content.claims().iter().map(|claim| self.vocabulary.label(claim.skill()))));
        let key = SecretKey::from_seed(Id::of(&number.to_le_bytes()).0);
        let content = content.with_word_list(list);
        let consent = Consent::give(key.public(), content, Present::Ask, now(), LEASE_DEFAULT_MS).unwrap();
        Summary::new(&Signed::sign(consent, &key), 1, Reach::Direct(NodeId::of(&key.public())), now())
            .unwrap()
    }

    fn content(&mut self) -> ContentDraft {
        self.change_occupation();
        let mut claims: Vec<ClaimDraft> = Vec::new();
        for skill in self.claimed() {
            if claims.iter().all(|c| c.skill != skill) {
                claims.push(self.claim(skill));
            }
        }
        let mut headline = String::new();
        for claim in &claims {
            let label = self.vocabulary.label(&claim.skill);
            if headline.len() + label.len() > 190 {
                break;
            }
            headline = if headline.is_empty() { label.to_owned() } else { headline + ", " + label };
        }
        let area = self.has_occupations().then(|| self.town().area());
        ContentDraft { claims, headline, terms: self.terms(), area }
    }

    /// As in a CV: up to three occupations, skills of the first, and a few that anybody may have. Some are drawn twice.
    fn claimed(&mut self) -> Vec<SkillId> {
        if !self.has_occupations() {
            return (0..3 + self.random.below(10)).map(|_| self.skill()).collect();
        }
        let stated = [0, 1, 1, 1, 2, 2, 3][self.random.below(7)];
        let mut claimed = self.career(stated);
        claimed.extend((0..3 + self.random.below(20)).map(|_| self.skill()));
        claimed.extend((0..self.random.below(4)).map(|_| self.common_skill()));
        claimed
    }

    /// The occupation at hand, then others that share a skill with it.
    fn career(&mut self, count: usize) -> Vec<SkillId> {
        let one = |place| {
            let skill = self.skill();
            let related = &self.needing[&skill];
            let at = if place == 0 { self.at_hand } else { related[self.random.below(related.len())] };
            self.vocabulary.occupations()[self.order[at]].id.clone()
        };
        (0..count).map(one).collect()
    }

    fn common_skill(&mut self) -> SkillId {
        self.common[self.by_common.draw(&mut self.random)].clone()
    }

    fn town(&mut self) -> Town {
        self.towns[self.by_town.draw(&mut self.random)]
    }

    fn change_occupation(&mut self) {
        if !self.occupations.is_empty() {
            self.at_hand = self.by_occupation.draw(&mut self.random);
        }
    }

    fn skill(&mut self) -> SkillId {
        if let Some(skills) = self.occupations.get(self.at_hand) {
            return skills[self.random.below(skills.len())].clone();
        }
        self.skills[self.by_skill.draw(&mut self.random)].clone()
    }

    fn claim(&mut self, skill: SkillId) -> ClaimDraft {
        let level = [1, 2, 2, 3, 3, 3, 4, 4, 5][self.random.below(9)].try_into().unwrap();
        let is_backed = self.random.below(100) < self.backed_percent;
        let tier = if is_backed { [1, 2, 3, 3, 3, 4][self.random.below(6)] } else { 0 };
        let backing = (tier > 0).then(|| Backing {
            issuer: self.issuers[self.by_issuer.draw(&mut self.random)].clone(),
            awarded: self.month(),
            commitment: Id([0; 32]),
        });
        ClaimDraft { skill, level, tier: Tier::ALL[tier], backing }
    }

    fn month(&mut self) -> Month {
        let ago = self.random.below(72) as u64;
        Month::of(now().minus_ms(ago * 30 * 86_400_000))
    }

    fn terms(&mut self) -> Terms {
        let regions = ["DE-BE", "DE-BY", "DE", "AT-9", "FR-IDF", "ES", "PL", "IT-25", "NL", "PT-11"];
        let languages = ["en", "de", "fr", "es", "pl"];
        let region = regions[self.random.below(regions.len())].parse().unwrap();
        let first = self.random.below(languages.len());
        let spoken = 1 + self.random.below(2);
        let day = Day::in_utc(now()).days() + self.random.below(180) as u32;
        Terms {
            languages: (first..first + spoken).map(|i| languages[i % 5].parse().unwrap()).collect(),
            region: (self.random.below(10) > 0).then_some(region),
            modes: WorkMode::ALL.into_iter().filter(|_| self.random.below(2) == 0).collect(),
            available: (self.random.below(2) == 0).then(|| day.try_into().unwrap()),
        }
    }

    /// Reads a query, each `{}` a skill by the same law.
    pub fn read(&mut self, pattern: &str) -> Query {
        self.change_occupation();
        let mut source = String::new();
        for (i, part) in pattern.split("{}").enumerate() {
            if i > 0 {
                source += &format!("<{}>", self.skill());
            }
            source += part;
        }
        self.parsed(&source)
    }

    pub fn parsed(&self, source: &str) -> Query {
        parse(source, &self.vocabulary, now()).unwrap().query
    }

    /// The name of an occupation, as a recruiter types it.
    pub fn occupation(&mut self) -> String {
        loop {
            self.change_occupation();
            let name = format!("title:\"{}\"", self.vocabulary.occupations()[self.order[self.at_hand]].label);
            // A few are also the name of a skill.
            if self.parsed(&name).skills().iter().any(|id| id.is_occupation()) {
                return name;
            }
        }
    }

    /// An advert as the extractor gives it: one to three occupations, and 5 to 20 requirements, a few of them common.
    pub fn advert(&mut self) -> String {
        self.change_occupation();
        let count = 1 + self.random.below(3);
        let occupations = self.career(count).into_iter().zip([6, 2, 1]).collect();
        let count = 5 + self.random.below(16);
        let requirement = |_| {
            let skill = if self.random.below(6) == 0 { self.common_skill() } else { self.skill() };
            (vec![skill], 1 + self.random.below(3) as u32)
        };
        Job::of_parts(occupations, (0..count).map(requirement).collect()).unwrap().to_string()
    }

    /// Twenty skills of one occupation, as release e268c98 asks for an advert.
    pub fn role(&mut self) -> String {
        self.change_occupation();
        knackmesh_protocol::query::role(&(0..20).map(|_| self.skill()).collect::<Vec<_>>()).unwrap()
    }

    /// The default radius around a town.
    pub fn place(&mut self) -> String {
        Within::new(self.town(), Within::KM_DEFAULT).term()
    }

    pub fn narrower(&mut self) -> Query {
        loop {
            let skill = self.skills[self.random.below(self.skills.len())].clone();
            let (any_of, _) = self.vocabulary.narrower(&skill, QUERY_EXPANSION_MAX);
            if any_of.len() >= 8 {
                return Query::new(Expr::Skill(SkillTerm { any_of, min: Level::MIN, max: Level::MAX }))
                    .unwrap();
            }
        }
    }

    /// The label of a skill, as often as people claim it.
    pub fn name_of_skill(&mut self) -> String {
        self.change_occupation();
        let skill = if self.random.below(8) == 0 { self.common_skill() } else { self.skill() };
        self.vocabulary.label(&skill).to_owned()
    }

    /// Consecutive words of a skill's label.
    pub fn words(&mut self, count: usize) -> Query {
        loop {
            self.change_occupation();
            let skill = self.skill();
            let words: Vec<&str> = self.vocabulary.label(&skill).split_whitespace().collect();
            if words.len() >= count {
                let at = self.random.below(words.len() - count + 1);
                if let Ok(words) = words[at..at + count].join(" ").parse() {
                    return Query::new(Expr::Text(words)).unwrap();
                }
            }
        }
    }
}
