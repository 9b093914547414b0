//! Whether a course fits a goal: by its subject and its audience. Only fitting courses are compared by price.
//!
//! Cosines are in thousandths. Reasons: `docs/dev/decisions/reading.md`.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    growth::{By, Course, Gain, Holding, Need, Path, path},
    keywords::rarities,
    linking::Embedding,
    role::Offer,
    skill::SkillId,
    terms::Language,
    titles,
    vocabulary::{Vocabulary, licence},
};

/// The cosine of a title with a skill from which the course is about it, and the same for one word of the title.
const ABOUT: i32 = 450;
const WORD_ABOUT: i32 = 620;
/// The cosine of a title with the goal from which the course is for that work.
const FOR_GOAL: i32 = 400;
/// A word names a field if it is so near to some occupation, and another field if it is less near to all of the goal.
const FIELD: i32 = 500;
const OWN_FIELD: i32 = 220;
/// The same for a word that no occupation or skill is named with, such as `bioconductor`.
const JARGON: i32 = 380;
const JARGON_LETTERS: usize = 9;
/// A course with at most so many skills teaches each. One with more closes no more gaps, or one for so many days.
const FOCUSED: usize = 3;
const DAYS_A_GAP: u32 = 3;
/// With more fitting courses for a skill, only those within this band of the nearest are compared by price.
const FEW: usize = 3;
const BAND: i32 = 200;
/// A language is usual where one course in so many is in it.
const USUAL: usize = 3;
/// Words of titles that are near to some occupation, and say nothing about an audience.
const NEUTRAL: &str = "academy advanced analysis analytics applications applied business career certificate certification class college \
    complete corporate course courses design development digital diploma evening exam examination executive foundation foundations \
    learn learning management manager managers managing master online organizations organisations people planning data green practical practice \
    professional program programme project projects school science seminar services specialization strategic strategies strategy \
    study systems team teams techniques technology test tools training university work workplace workshop \
    chain evaluation information measurement products risk system \
    beginners bootcamp camp crash fundamentals home human intensive masterclass morning night refresher spring summer weekend winter";
/// How or where a course is delivered.
pub const DELIVERY: &str = "elearning online classroom virtual blended hybrid remote distance asynchronous synchronous webinar \
    webinars paced live onsite inhouse campus mooc zoom";

/// Why a course counts for a skill, best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fit {
    /// Its title is about the skill.
    Subject,
    /// It lists the skill, and is for the goal's kind of work.
    Work,
    /// It lists the skill, and few others.
    Listed,
}

/// Why it does not.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Misfit {
    /// This word of its title names a field that the goal is not in.
    OtherField(String),
    /// Its title is in another script, or it is taught in a language that is neither the goal's nor the usual one.
    OtherLanguage,
    SideTopic,
    TooShort,
}

/// Whether a title is about a skill.
pub fn is_about(title: &str, skill: &SkillId, vocabulary: &Vocabulary) -> bool {
    // A course may be near to a licence and not award it.
    if licence::is_exact(skill) {
        let words: Vec<&str> = title.split([' ', '(', ')', ':', ',']).collect();
        let mut phrases = (1..=words.len()).flat_map(|count| words.windows(count));
        return phrases.any(|phrase| licence::named(&phrase.join(" ")).is_some_and(|one| one.id == *skill));
    }
    let (skill, label) = (Embedding::of_concept(skill, vocabulary), vocabulary.label(skill));
    let name = format!(" {} ", plain(label.split(" (").next().unwrap_or(label)));
    let mut parts = title.split([':', '(', '|', '–']).flat_map(|part| part.split(" - ")).chain([title]);
    format!(" {} ", plain(title)).contains(&name)
        || parts.any(|part| Embedding::of_text(part).cosine(&skill) >= ABOUT)
        || rarities(title).iter().any(|(word, _)| Embedding::of_text(word).cosine(&skill) >= WORD_ABOUT)
}

/// Whether a title has a word that occupations or skills are named with.
pub fn names_subject(title: &str) -> bool {
    rarities(title).iter().any(|(word, rarity)| rarity.is_some() && word.len() > 2 && !is_neutral(word))
}

fn is_neutral(word: &str) -> bool {
    NEUTRAL.split(' ').any(|neutral| neutral == word)
}

/// A title without the words on its delivery, however they are joined: `in-house`, `in house`, `inhouse`.
fn without_delivery(title: &str) -> String {
    let is_delivery = |word: &str| DELIVERY.split(' ').any(|known| known.eq_ignore_ascii_case(word));
    let (mut kept, mut last) = (String::new(), "");
    for part in title.split_inclusive(|c: char| !c.is_alphanumeric()) {
        let word = part.trim_end_matches(|c: char| !c.is_alphanumeric());
        let is_left_out = is_delivery(word) || is_delivery(&format!("{last}{word}"));
        kept += if is_left_out { &part[word.len()..] } else { part };
        last = word;
    }
    kept
}

fn is_latin(title: &str) -> bool {
    title
        .chars()
        .filter(|c| c.is_alphabetic() && *c > '\u{2ff}' && !('\u{1e00}'..='\u{1eff}').contains(c))
        .count()
        < 3
}

fn plain(text: &str) -> String {
    let words =
        text.split(|c: char| !c.is_alphanumeric() && !"+#".contains(c)).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join(" ").to_lowercase()
}

/// The work that courses are chosen for.
pub struct Goal<'v> {
    vocabulary: &'v Vocabulary,
    /// Its title, its occupations and its skills.
    parts: Vec<Embedding>,
    /// The first two alone.
    work: Vec<Embedding>,
    needs: Vec<Need>,
    is_latin: bool,
    /// The languages that the work is known to be in.
    languages: Vec<String>,
}

/// The courses to take, and how each course that teaches an open need was judged for it.
pub struct Choice {
    pub path: Path,
    /// The courses with only the gains that count.
    pub courses: Vec<Course>,
    pub verdicts: Verdicts,
}

/// By the positions of the need and of the course.
pub type Verdicts = BTreeMap<(usize, usize), Result<Fit, Misfit>>;

impl<'v> Goal<'v> {
    /// `needs` are all that the work asks for, met or not.
    pub fn new<'n>(
        title: &str,
        needs: impl IntoIterator<Item = &'n Need>,
        vocabulary: &'v Vocabulary,
    ) -> Self {
        let needs: Vec<Need> = needs.into_iter().cloned().collect();
        let concepts = |are_occupations: bool| {
            let ids =
                needs.iter().flat_map(Need::any_of).filter(move |id| id.is_occupation() == are_occupations);
            ids.map(|id| Embedding::of_concept(id, vocabulary))
        };
        let work: Vec<Embedding> = [Embedding::of_text(title)].into_iter().chain(concepts(true)).collect();
        Goal {
            parts: work.iter().cloned().chain(concepts(false)).collect(),
            work,
            needs,
            is_latin: is_latin(title),
            languages: vec!["en".to_owned(), titles::language(title).to_owned()],
            vocabulary,
        }
    }

    /// Also accepts courses in these languages.
    pub fn in_languages<'l>(mut self, languages: impl IntoIterator<Item = &'l Language>) -> Self {
        self.languages.extend(languages.into_iter().map(ToString::to_string));
        self
    }

    /// Judges each course for the open needs that it teaches. `courses` are `offers` with their substitutes.
    pub fn verdicts(
        &self,
        needs: &[Need],
        holdings: &[Holding],
        (offers, courses): (&[&Offer], &[Course]),
    ) -> Verdicts {
        let mut verdicts = BTreeMap::new();
        let mut stated = BTreeMap::<&Language, usize>::new();
        offers
            .iter()
            .flat_map(|offer| &offer.terms().languages)
            .for_each(|one| *stated.entry(one).or_default() += 1);
        let is_understood =
            |one: &Language| USUAL * stated[one] >= offers.len() || self.languages.contains(&one.to_string());
        let open = || needs.iter().enumerate().filter(|(_, need)| !need.is_met(holdings));
        for (at, (offer, course)) in offers.iter().zip(courses).enumerate() {
            let taught =
                open().filter(|(_, need)| course.gains.iter().any(|gain| need.is_met_by(&gain.holding())));
            let languages = &offer.terms().languages;
            let is_foreign = !languages.is_empty() && !languages.iter().any(is_understood);
            let judge = |need| if is_foreign { Err(Misfit::OtherLanguage) } else { self.judge(offer, need) };
            let mut judged: Vec<_> = taught.map(|(place, need)| (place, judge(need))).collect();
            judged.sort_by_key(|(_, verdict)| verdict.as_ref().ok().copied().ok_or(()));
            let room = FOCUSED.max((offer.days() / DAYS_A_GAP) as usize);
            for (rank, (place, verdict)) in judged.into_iter().enumerate() {
                verdicts.insert(
                    (place, at),
                    verdict.and_then(|fit| if rank < room { Ok(fit) } else { Err(Misfit::TooShort) }),
                );
            }
        }
        verdicts
    }

    /// The cheapest or quickest path over the courses that fit each need best.
    pub fn choose(
        &self,
        needs: &[Need],
        holdings: &[Holding],
        (offers, courses): (&[&Offer], &[Course]),
        by: By,
    ) -> Choice {
        let verdicts = self.verdicts(needs, holdings, (offers, courses));
        let open = || needs.iter().enumerate().filter(|(_, need)| !need.is_met(holdings));
        // Of many courses on a subject, the nearest are compared. The others are taken if none of these can be.
        let mut preferred = BTreeSet::new();
        for (place, need) in open() {
            let fitting = verdicts
                .range((place, 0)..(place + 1, 0))
                .filter_map(|((_, at), verdict)| Some((*at, *verdict.as_ref().ok()?)));
            let rated: Vec<(usize, Fit, i32)> =
                fitting.map(|(at, fit)| (at, fit, self.nearness(offers[at].title(), need))).collect();
            let best = rated.iter().map(|(.., nearness)| *nearness).max().unwrap_or_default();
            let is_near = |(_, fit, nearness): &&(usize, Fit, i32)| match rated.len() > FEW {
                true => *nearness >= best - BAND,
                false => *fit < Fit::Listed,
            };
            preferred.extend(rated.iter().filter(is_near).map(|(at, ..)| (place, *at)));
        }
        let mut lenient = BTreeSet::new();
        loop {
            let mut courses = courses.to_vec();
            for ((place, at), verdict) in &verdicts {
                if verdict.is_err() || !(preferred.contains(&(*place, *at)) || lenient.contains(place)) {
                    courses[*at].gains.retain(|gain| !needs[*place].is_met_by(&gain.holding()));
                }
            }
            let path = path(needs, holdings, &courses, by);
            let before = lenient.len();
            lenient.extend(open().filter(|(_, need)| path.unoffered.contains(need)).map(|(place, _)| place));
            if lenient.len() == before {
                return Choice { path, courses, verdicts };
            }
        }
    }

    /// How near a title is to a need, and half as much to the work.
    fn nearness(&self, title: &str, need: &Need) -> i32 {
        let title = Embedding::of_text(title);
        let to_skills =
            need.any_of().iter().map(|id| title.cosine(&Embedding::of_concept(id, self.vocabulary)));
        to_skills.max().unwrap_or_default()
            + self.work.iter().map(|work| title.cosine(work)).max().unwrap_or_default() / 2
    }

    fn judge(&self, offer: &Offer, need: &Need) -> Result<Fit, Misfit> {
        let (title, vocabulary) = (offer.title(), self.vocabulary);
        // A vocabulary of one's own has no embeddings.
        if vocabulary.occupations().is_empty() {
            return Ok(Fit::Subject);
        }
        if offer.certificate().is_some_and(|own| licence::satisfies(&own.skill, need.any_of())) {
            return Ok(Fit::Subject);
        }
        let gains = offer.gains();
        let counts = |gain: &Gain, need: &Need| {
            let stands_in =
                |id: &SkillId| vocabulary.counts_for(&gain.skill, id).is_some_and(|one| one.is_substitute());
            need.any_of().iter().any(|id| *id == gain.skill || stands_in(id))
        };
        let taught: Vec<&SkillId> =
            gains.iter().filter(|gain| counts(gain, need)).map(|gain| &gain.skill).collect();
        if is_latin(title) != self.is_latin {
            return Err(Misfit::OtherLanguage);
        }
        // A licence is the same whoever else sits in the class.
        if let Some(word) = self.other_field(title, &taught).filter(|_| !need.is_licence()) {
            return Err(Misfit::OtherField(word));
        }
        let wanted = gains.iter().filter(|gain| self.needs.iter().any(|need| counts(gain, need))).count();
        let is_for_work = || self.work.iter().any(|work| work.cosine(&Embedding::of_text(title)) >= FOR_GOAL);
        match () {
            () if taught.iter().any(|skill| is_about(title, skill, vocabulary)) => Ok(Fit::Subject),
            () if wanted > 1 && 2 * wanted >= gains.len() || wanted == gains.len() => Ok(Fit::Work),
            () if gains.len() <= FOCUSED => Ok(Fit::Listed),
            () if is_for_work() => Ok(Fit::Work),
            () => Err(Misfit::SideTopic),
        }
    }

    /// A word of the title that names a field of work which neither the goal nor the skill is in.
    fn other_field(&self, title: &str, taught: &[&SkillId]) -> Option<String> {
        let skills: Vec<Embedding> =
            taught.iter().map(|id| Embedding::of_concept(id, self.vocabulary)).collect();
        let is_other = |(word, rarity): &(String, Option<_>)| {
            let least = if rarity.is_none() && word.len() >= JARGON_LETTERS { JARGON } else { FIELD };
            let vector = Embedding::of_text(word);
            word.len() > 2
                && !is_neutral(word)
                && self.parts.iter().chain(&skills).all(|part| part.cosine(&vector) < OWN_FIELD)
                && titles::nearest(&vector, least).next().is_some()
        };
        rarities(&without_delivery(title)).into_iter().find(is_other).map(|(word, _)| word)
    }
}
