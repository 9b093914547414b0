//! A labour market drawn from ESCO: people's occupations, skills and towns, and the jobs that employers search for.

use std::{cell::OnceCell, rc::Rc};

use knackmesh_protocol::{
    linking::Embedding,
    place::{Town, Within},
    query::Job,
    skill::SkillId,
    titles,
    vocabulary::{Occupation, Vocabulary},
};
use rand_chacha::ChaCha20Rng;

use super::{COUNTRIES, zipf};
use crate::{
    scenario::Scenario,
    streams::{Weights, below, entry, place},
};

/// Skills of a person that are typical of their occupations: the least and the most.
const TYPICAL_SKILLS: (u32, u32) = (8, 25);
/// Requirements of an advert.
const REQUIREMENTS: (u32, u32) = (5, 20);
/// Relative weights of an advert's occupations, of which it has one to three.
const ADVERT_WEIGHTS: [u32; 3] = [600, 250, 150];
/// Of a hundred people, those who state a second occupation.
const SECOND_OCCUPATION_PERCENT: u32 = 30;
/// Related occupations are drawn from so many that are nearest to the main one.
const RELATED: usize = 8;
/// The smallest town that people live in or that a search names.
const INHABITANTS_MIN: u32 = 20_000;

pub(crate) struct Market {
    vocabulary: Rc<Vocabulary>,
    /// Positions in the vocabulary's occupations, the most common first. The seed decides the order.
    ranked: Vec<usize>,
    by_rank: Weights,
    /// By position in the vocabulary's occupations.
    related: Vec<OnceCell<Vec<SkillId>>>,
    towns: Vec<Town>,
    by_inhabitants: Weights,
}

/// What one person does, and where.
pub(crate) struct Career {
    pub occupations: Vec<SkillId>,
    pub skills: Vec<SkillId>,
    pub town: Town,
}

impl Market {
    pub(super) fn new(scenario: &Scenario, vocabulary: Rc<Vocabulary>) -> Self {
        let rng = &mut entry(scenario.seed, "occupations", 0);
        let mut ranked: Vec<usize> = (0..vocabulary.occupations().len()).collect();
        (1..ranked.len()).for_each(|last| ranked.swap(last, place(rng, last + 1)));
        let large = Town::all().filter(|town| town.inhabitants() >= INHABITANTS_MIN);
        let towns: Vec<Town> = large.filter(|town| COUNTRIES.contains(&town.region().country())).collect();
        Market {
            by_rank: zipf(ranked.len(), scenario.zipf_thousandths),
            related: vec![OnceCell::new(); ranked.len()],
            by_inhabitants: Weights::of(towns.iter().map(|town| town.inhabitants())),
            vocabulary,
            ranked,
            towns,
        }
    }

    /// A career in the `main` occupation, or in a drawn one.
    pub fn career(&self, main: Option<&SkillId>, rng: &mut ChaCha20Rng) -> Career {
        let count = 1 + usize::from(below(rng, 100) < SECOND_OCCUPATION_PERCENT);
        let main = main.and_then(|id| self.vocabulary.occupation(id)).unwrap_or_else(|| self.occupation(rng));
        let occupations = self.occupations(main, count, rng);
        Career {
            skills: self.typical(&occupations, between(rng, TYPICAL_SKILLS), rng),
            occupations: occupations.iter().map(|occupation| occupation.id.clone()).collect(),
            town: self.town(rng),
        }
    }

    /// The query for an occupation by its job title.
    pub fn title(&self, rng: &mut ChaCha20Rng) -> String {
        format!("title:\"{}\"", self.occupation(rng).label)
    }

    /// The query that a node makes of an advert. One requirement in five is a skill that `common` draws.
    pub fn advert(&self, common: impl Fn(&mut ChaCha20Rng) -> SkillId, rng: &mut ChaCha20Rng) -> String {
        let count = 1 + place(rng, ADVERT_WEIGHTS.len());
        let occupations = self.occupations(self.occupation(rng), count, rng);
        let mut skills = self.typical(&occupations, between(rng, REQUIREMENTS), rng);
        for at in (4..skills.len()).step_by(5) {
            let skill = common(rng);
            if !skills.contains(&skill) {
                skills[at] = skill;
            }
        }
        let requirements = skills.into_iter().map(|skill| (vec![skill], 1 + below(rng, 3))).collect();
        let weighted = occupations.iter().map(|occupation| occupation.id.clone()).zip(ADVERT_WEIGHTS);
        match Job::of_parts(weighted.collect(), requirements) {
            Some(job) => job.to_string(),
            None => unreachable!("an advert has an occupation"),
        }
    }

    /// The filter for people near a town.
    pub fn place(&self, rng: &mut ChaCha20Rng) -> String {
        Within::new(self.town(rng), Within::KM_DEFAULT).term()
    }

    fn town(&self, rng: &mut ChaCha20Rng) -> Town {
        self.towns[self.by_inhabitants.draw(rng)]
    }

    fn occupation(&self, rng: &mut ChaCha20Rng) -> &Occupation {
        &self.vocabulary.occupations()[self.ranked[self.by_rank.draw(rng)]]
    }

    /// An occupation, then related ones.
    fn occupations<'m>(
        &'m self,
        main: &'m Occupation,
        count: usize,
        rng: &mut ChaCha20Rng,
    ) -> Vec<&'m Occupation> {
        let mut drawn = vec![main];
        let mut related = if count > 1 { self.related(drawn[0]) } else { Vec::new() };
        while drawn.len() < count && !related.is_empty() {
            drawn.push(related.swap_remove(place(rng, related.len())));
        }
        drawn
    }

    fn related(&self, to: &Occupation) -> Vec<&Occupation> {
        let at = self.vocabulary.occupations().partition_point(|other| other.id < to.id);
        let ids = self.related[at].get_or_init(|| {
            let work = Embedding::of_concept(&to.id, &self.vocabulary);
            titles::nearest(&work, 0).filter(|id| *id != to.id).take(RELATED).collect()
        });
        ids.iter().filter_map(|id| self.vocabulary.occupation(id)).collect()
    }

    /// `count` different skills of these occupations, two in three of them essential. Where ESCO lists too few, related
    /// occupations supply the rest.
    fn typical(&self, occupations: &[&Occupation], count: usize, rng: &mut ChaCha20Rng) -> Vec<SkillId> {
        let mut skills = Vec::new();
        self.add_typical(&mut skills, occupations, count, rng);
        if let (true, Some(main)) = (skills.len() < count, occupations.first()) {
            self.add_typical(&mut skills, &self.related(main), count, rng);
        }
        skills
    }

    fn add_typical(
        &self,
        skills: &mut Vec<SkillId>,
        of: &[&Occupation],
        count: usize,
        rng: &mut ChaCha20Rng,
    ) {
        let vocabulary = &self.vocabulary;
        let mut essential: Vec<_> = of.iter().flat_map(|one| vocabulary.essential(one)).collect();
        let mut useful: Vec<_> =
            of.iter().flat_map(|one| vocabulary.optional(one).chain(vocabulary.tools(one))).collect();
        while skills.len() < count && !(essential.is_empty() && useful.is_empty()) {
            let is_essential = useful.is_empty() || !essential.is_empty() && below(rng, 3) < 2;
            let pool = if is_essential { &mut essential } else { &mut useful };
            let skill = &pool.swap_remove(place(rng, pool.len())).id;
            if !skills.contains(skill) {
                skills.push(skill.clone());
            }
        }
    }
}

fn between(rng: &mut ChaCha20Rng, (least, most): (u32, u32)) -> usize {
    (least + below(rng, most - least + 1)) as usize
}
