//! Whether a person is a match for a job, and which of its requirements they meet.
//!
//! A job query returns anybody with one typical skill, such as a cook who works shifts. She is listed after the matches: see
//! `docs/dev/decisions/hiring.md`.

use std::{cmp::Reverse, collections::BTreeSet, sync::OnceLock};

use knackmesh_protocol::{
    growth::{Coverage, Holding, Need, RequirementCount},
    keywords::OwnWords,
    limits::{QUERY_EXPANSION_MAX, ROLE_NEEDS_MAX},
    linking::Embedding,
    query::Expr,
    ranking::Band,
    skill::{Rating, SkillId},
    summary::Summary,
    vocabulary::{Vocabulary, licence, worded},
    wording::{WordList, WordSet},
};

pub use super::by_words::Person;
use super::by_words::{Named, NeedNames};
use crate::api::{
    ClaimRow,
    hiring::{CandidateClaim, RequirementFit, Support, is_skill},
    jobs::Advert,
    search::{candidate::Candidate, proof::ClaimProof},
};

/// The cosine, in thousandths, from which an occupation is the same kind of work.
const SIMILAR_OCCUPATION: i32 = 700;
/// The cosine from which an occupation is in the job's field.
const SAME_FIELD: i32 = 500;
/// The cosine from which required skills make up for another occupation. Office software is required everywhere.
const RELATED_FIELD: i32 = 400;
/// The cosine from which a skill is typical of an occupation.
const TYPICAL_SKILL: i32 = 250;
/// The cosine from which a skill is shown beside a requirement that it does not meet.
const SIMILAR_SKILL: i32 = 750;
/// The points that nobody exceeds without proof.
const UNPROVEN_POINTS_MAX: i64 = 260_000;

/// Where somebody stands in a job's list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Placement {
    /// Everybody else is listed under "Further people".
    pub is_match: bool,
    /// Whether they hold a required licence of the job's trade, which puts them first in their band.
    pub is_licensed: bool,
    /// The band that is shown.
    pub band: Option<Band>,
}

/// A part of a list, the lowest first. Within a part the score decides.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Group {
    /// Whether its people are no matches.
    pub is_further: bool,
    band: Reverse<Option<Band>>,
    is_unlicensed: bool,
    precedence: Reverse<u16>,
}

/// Judges people for one job.
pub struct Criteria<'a> {
    advert: &'a Advert,
    vocabulary: &'a Vocabulary,
    work: Option<(Need, Embedding)>,
    names: OnceLock<NeedNames<'a>>,
}

impl<'a> Criteria<'a> {
    pub fn new(advert: &'a Advert, vocabulary: &'a Vocabulary) -> Self {
        let work = advert.occupation.as_ref().map(|id| Embedding::of_concept(id, vocabulary));
        Criteria { advert, vocabulary, work: advert.occupation_need().zip(work), names: OnceLock::new() }
    }

    /// Somebody with these claims and words.
    pub fn person<'p>(&self, holdings: Vec<Holding>, words: &'p OwnWords, list: &WordList) -> Person<'p> {
        let names = self.names.get_or_init(|| NeedNames::of(self.advert, self.vocabulary));
        names.person(holdings, (words, list), self.vocabulary)
    }

    /// The same of a summary's owner.
    pub fn person_of<'p>(&self, holdings: Vec<Holding>, summary: &'p Summary) -> Person<'p> {
        self.person(holdings, summary.content().own_words(), summary.content().word_list())
    }

    /// Places somebody by their claims and the band of their score.
    pub fn place(&self, person: &Person<'_>, band: Option<Band>) -> Placement {
        let (coverage, holdings) = (Coverage::new(&person.holdings, self.vocabulary), person.claims());
        let held = Vec::from_iter(self.licences().filter(|need| coverage.meeting(need).is_some()));
        let is_in_field = |id: &SkillId| self.likeness(id) >= Some(SAME_FIELD);
        let is_licensed =
            held.iter().flat_map(|need| trades(need)).any(|id| self.work.is_none() || is_in_field(id));
        // A licence that names no trade may be one that anybody has.
        let is_qualified = held.iter().any(|need| trades(need).next().is_some())
            || (!held.is_empty() && main_occupations(holdings).any(is_in_field));
        let is_match = is_qualified || self.does_the_work(&coverage, holdings, band);
        let least =
            if is_qualified || (is_match && self.work.is_some()) { Band::Partial } else { Band::Distant };
        let most = if held.len() < self.licences().count() { Band::Partial } else { Band::Close };
        Placement { is_match, is_licensed, band: band.map(|band| band.clamp(least, most)) }
    }

    /// The band that is shown. It also takes account of the person's own title, which makes nobody a match.
    pub fn band(&self, person: &Person<'_>, band: Option<Band>) -> Option<Band> {
        match self.place(person, band).band? {
            Band::Partial if self.has_the_title(person) => self.place(person, Some(Band::Close)).band,
            Band::Close if self.has_another_speciality(person.claims(), person.words) => Some(Band::Partial),
            band => Some(band),
        }
    }

    /// The part of a search's list in which somebody stands.
    pub fn group(&self, person: &Person<'_>, band: Option<Band>, points: i64) -> Group {
        let Placement { is_match, is_licensed, .. } = self.place(person, band);
        let shown = self.band(person, band);
        Group {
            is_further: !is_match,
            band: Reverse(shown),
            is_unlicensed: !is_licensed,
            precedence: Reverse(self.precedence(person, shown, points)),
        }
    }

    /// What orders a band before the points do, the highest first. Among close matches and in the job's occupation the
    /// requirements decide, and not how a title is worded or filed. They decide for everybody if some are words, which earn no
    /// points. Proof of the work stays ahead, so that copying the advert does not beat it.
    pub fn precedence(&self, person: &Person<'_>, shown: Option<Band>, points: i64) -> u16 {
        let is_own = |id: &SkillId| self.work.as_ref().is_some_and(|(need, _)| need.any_of().contains(id));
        if points > UNPROVEN_POINTS_MAX {
            u16::MAX
        } else if shown == Some(Band::Close)
            || main_occupations(person.claims()).any(is_own)
            || self.worded().next().is_some()
        {
            let counts = [self.met(person), self.words_met(person)];
            u16::from_be_bytes(counts.map(|count| u8::try_from(count).unwrap_or(u8::MAX)))
        } else {
            0
        }
    }

    /// Marks a query's result if it is no match, and gives it the band that is shown.
    pub fn judge(&self, row: &mut Candidate) -> Placement {
        let (held, band) = (in_force(result_holdings(row), &row.proofs), row.closeness.map(|one| one.band));
        let person = self.person(held, &row.own_words, &row.words);
        let (placement, shown) = (self.place(&person, band), self.band(&person, band));
        row.is_further |= !placement.is_match;
        if let Some((closeness, band)) = row.closeness.as_mut().zip(shown) {
            closeness.band = band;
        }
        placement
    }

    /// An accountant has the title of a staff accountant, unless the skills that she lists are others. So has a carpenter
    /// who has what a joiner's post requires.
    fn has_the_title(&self, person: &Person<'_>) -> bool {
        let (holdings, words) = (person.claims(), person.words);
        let occupation = main_occupations(holdings).find(|id| Some(*id) == self.advert.occupation.as_ref());
        let label = occupation.map(|id| self.vocabulary.label(id));
        let Some(own) = words.titles().first().map(String::as_str).or(label).map(words_of) else {
            return false;
        };
        let asked = words_of(&self.advert.title);
        // The text of an advert may file the very title elsewhere than she did.
        if occupation.is_none() && own != asked {
            return false;
        }
        let lists_skills = holdings.iter().any(|held| is_skill(&held.skill));
        let met = self.met(person);
        let is_same_work = own.is_subset(&asked) || met > 0 && !self.has_another_speciality(holdings, words);
        is_same_work && (!lists_skills || 2 * (met + 1) >= self.advert.required.len())
    }

    /// An English teacher for a biology teacher's post: the taxonomy knows the job's speciality, and she never names it.
    fn has_another_speciality(&self, holdings: &[Holding], words: &OwnWords) -> bool {
        let Some(title) = words.titles().first() else { return false };
        let (asked, noun) =
            (words_of(&self.advert.title), words_of(title.rsplit(' ').next().unwrap_or_default()));
        if noun.is_disjoint(&asked) || words_of(title).is_subset(&asked) {
            return false;
        }
        let labels = holdings.iter().map(|held| self.vocabulary.label(&held.skill));
        let own = words.titles().iter().chain(words.keywords()).map(String::as_str);
        let stated = BTreeSet::from_iter(labels.chain(own).flat_map(words_of));
        let readings =
            self.advert.weights.occupations.iter().map(|(id, _)| id).chain(&self.advert.occupation);
        readings.map(|id| words_of(self.vocabulary.label(id))).any(|label| {
            noun.is_subset(&label) && label.intersection(&asked).any(|word| !stated.contains(word))
        })
    }

    fn licences(&self) -> impl Iterator<Item = &'a Need> + use<'a> {
        self.advert.required.iter().filter(|need| need.is_licence())
    }

    /// A query for people whose score may be too low to find them: the holders of the required licences that alone make a
    /// match, and those who have the words that the job asks for.
    pub fn holders_query(&self) -> Option<String> {
        let needs = self.licences().filter(|need| trades(need).next().is_some());
        let ids = BTreeSet::from_iter(needs.flat_map(Need::any_of).flat_map(licence::accepted_for));
        let ids = Vec::from_iter(ids.iter().take(QUERY_EXPANSION_MAX).map(SkillId::as_str));
        let mut terms = Vec::from_iter((!ids.is_empty()).then(|| format!("<{}>", ids.join("|"))));
        let words = self.worded().filter_map(worded::words).take(ROLE_NEEDS_MAX);
        terms.extend(words.map(|words| Expr::Text(words).to_string()));
        if terms.len() > 1 { Some(format!("({})", terms.join(" OR "))) } else { terms.pop() }
    }

    /// The requirements that are words, the required ones first.
    fn worded(&self) -> impl Iterator<Item = &'a SkillId> + use<'a> {
        let needs = self.advert.required.iter().chain(&self.advert.preferred);
        needs.flat_map(Need::any_of).filter(|id| worded::is_worded(id))
    }

    /// How many of the required and preferred words somebody has. Her score does not see them.
    pub fn words_met(&self, person: &Person<'_>) -> usize {
        self.worded().filter(|id| person.holdings.iter().any(|held| held.skill == **id)).count()
    }

    /// The requirements that are words and stand in a CV, each with its words.
    pub fn worded_in(&self, cv: &str) -> Vec<(SkillId, String)> {
        let mut text = WordSet::default();
        if self.worded().next().is_some() {
            text.add_prose(cv);
        }
        let found = self.worded().filter(|id| worded::words(id).is_some_and(|words| text.has(&words)));
        found.filter_map(|id| Some((id.clone(), worded::text(id)?))).collect()
    }

    fn does_the_work(&self, coverage: &Coverage<'_>, holdings: &[Holding], band: Option<Band>) -> bool {
        let meanings = &self.advert.weights.meanings;
        if band > Some(Band::Distant) && (self.work.is_some() || !meanings.is_empty()) {
            return true;
        }
        let asks_more = self.work.is_some() || !self.advert.required.iter().all(is_general_licence);
        let telling = |needs: &[Need]| {
            let needs = needs.iter().filter(|need| !asks_more || !is_general_licence(need));
            coverage.count(&Vec::from_iter(needs.cloned()))
        };
        let RequirementCount { met, required, .. } = telling(&self.advert.required);
        let meets_any = met + telling(&self.advert.preferred).met > 0;
        let Some((occupation, work)) = &self.work else {
            return main_occupations(holdings).any(|id| meanings.contains(id))
                || meets_any && (2 * met >= required || band > Some(Band::Distant));
        };
        let cosine = |held: &&Holding| work.cosine(&Embedding::of_concept(&held.skill, self.vocabulary));
        let (occupations, skills): (Vec<_>, Vec<_>) =
            holdings.iter().partition(|held| held.skill.is_occupation());
        let likeness = main_occupations(holdings).filter_map(|id| self.likeness(id)).max();
        let does_the_work = if occupations.is_empty() {
            let typical = skills.iter().filter(|held| cosine(held) >= TYPICAL_SKILL).count();
            // A title alone asks for no skill, so more of the person's own must point to it.
            let is_borne_out = meets_any || (required + self.advert.preferred.len() == 0 && typical >= 2);
            is_borne_out && 2 * typical >= skills.len()
        } else {
            likeness >= Some(SIMILAR_OCCUPATION)
        };
        let has_the_skills =
            met >= 2 && 3 * met >= 2 * required && likeness.is_none_or(|cosine| cosine >= RELATED_FIELD);
        does_the_work || has_the_skills || coverage.meeting(occupation).is_some()
    }

    /// How many requirements somebody meets by claims or words, match or not.
    pub fn met(&self, person: &Person<'_>) -> usize {
        Coverage::new(&person.holdings, self.vocabulary).count(&self.advert.required).met
    }

    /// The cosine of an occupation and the job's.
    fn likeness(&self, occupation: &SkillId) -> Option<i32> {
        Some(self.work.as_ref()?.1.cosine(&Embedding::of_concept(occupation, self.vocabulary)))
    }

    /// The claims that meet something which the job asks for; all of them if it asks for no skill.
    pub fn relevant(&self, person: &Person<'_>) -> Vec<SkillId> {
        let (Advert { required, preferred, .. }, holdings) = (self.advert, person.claims());
        if required.is_empty() && preferred.is_empty() {
            return holdings.iter().map(|held| held.skill.clone()).collect();
        }
        let coverage = Coverage::new(holdings, self.vocabulary);
        let needs = required.iter().chain(preferred).chain(self.work.iter().map(|(need, _)| need));
        let meeting = needs.filter_map(|need| Some(coverage.meeting(need)?.held.skill.clone()));
        meeting.chain(person.named.iter().filter_map(|one| one.claim.clone())).collect()
    }

    /// The required and the preferred skills, each with the claim that meets it.
    pub fn fits(&self, person: &Person<'_>, claims: &[CandidateClaim]) -> [Vec<RequirementFit>; 2] {
        let coverage = Coverage::new(&person.holdings, self.vocabulary);
        let claim_of = |skill: &SkillId| {
            let named = person.naming(skill).filter(|_| !licence::is_exact(skill));
            let claimed = named.and_then(|one| one.claim.as_ref()).unwrap_or(skill);
            let own = claims.iter().find(|claim| claim.skill == *claimed).cloned();
            own.or_else(|| named.map(|one| self.as_claim(one)))
        };
        let fit = |need: &Need| {
            let credit = coverage.meeting(need);
            let asked = Embedding::of_concept(need.skill(), self.vocabulary);
            let others = claims.iter().filter(|claim| credit.is_none() && !claim.skill.is_occupation());
            let others = others
                .map(|claim| (asked.cosine(&Embedding::of_concept(&claim.skill, self.vocabulary)), claim));
            let similar =
                others.filter(|(cosine, _)| *cosine >= SIMILAR_SKILL).max_by_key(|(cosine, _)| *cosine);
            let named = need.any_of().iter().find_map(|skill| person.naming(skill));
            let is_exact = licence::is_exact(need.skill()) || worded::is_worded(need.skill());
            // Her words state no level.
            let unlevelled = named.filter(|_| credit.is_none()).and_then(|one| claim_of(&one.skill));
            RequirementFit {
                skill: need.skill().clone(),
                label: self.vocabulary.need_name(need.skill()),
                wording: self.advert.wording(need).map(str::to_owned),
                alternatives: need.any_of()[1..].to_vec(),
                met_by: credit.and_then(|credit| claim_of(&credit.held.skill)),
                similar: unlevelled.or_else(|| similar.filter(|_| !is_exact).map(|(_, claim)| claim.clone())),
                in_words: named.filter(|one| one.claim.is_none()).map(|one| one.text.clone()),
            }
        };
        [&self.advert.required, &self.advert.preferred].map(|needs| needs.iter().map(fit).collect())
    }

    fn as_claim(&self, named: &Named) -> CandidateClaim {
        CandidateClaim {
            skill: named.skill.clone(),
            label: self.vocabulary.display_name(&named.skill).into_owned(),
            level: None,
            weight: None,
            support: Support::SelfDeclared,
            proof: None,
            quote: None,
        }
    }
}

/// The occupations for which a licence qualifies.
fn trades(need: &Need) -> impl Iterator<Item = &SkillId> {
    need.any_of().iter().filter_map(licence::get).flat_map(|licence| &licence.occupations)
}

/// Such as a car licence or first aid, which say nothing of somebody's work.
fn is_general_licence(need: &Need) -> bool {
    need.any_of().iter().all(|id| licence::get(id).is_some_and(|licence| licence.occupations.is_empty()))
}

fn words_of(title: &str) -> BTreeSet<String> {
    let words = title.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    words.map(|word| word.to_lowercase().trim_end_matches('s').to_owned()).collect()
}

fn main_occupations(holdings: &[Holding]) -> impl Iterator<Item = &SkillId> {
    let occupations = holdings.iter().filter(|held| held.skill.is_occupation());
    let level = occupations.clone().map(|held| held.level).max();
    occupations.filter(move |held| Some(held.level) == level).map(|held| &held.skill)
}

/// The claims without the licences that are suspended, revoked or expired.
pub fn in_force<'p>(
    mut holdings: Vec<Holding>,
    proofs: impl IntoIterator<Item = &'p ClaimProof>,
) -> Vec<Holding> {
    for proof in proofs.into_iter().filter(|proof| proof.voids_claim()) {
        holdings.retain(|held| held.skill != proof.skill);
    }
    holdings
}

/// A summary's claims as they are stated.
pub fn holdings(summary: &Summary) -> Vec<Holding> {
    let claims = summary.content().claims().iter();
    claims.map(|claim| Holding::new(claim.skill().clone(), claim.rating(), claim.tier())).collect()
}

/// The same of a query's result.
pub fn result_holdings(row: &Candidate) -> Vec<Holding> {
    let holding = |claim: &ClaimRow| {
        Holding::new(claim.skill.clone(), Rating::new(claim.level, claim.weight), claim.stated_tier)
    };
    row.claims.iter().map(holding).collect()
}

#[cfg(test)]
mod tests {
    use knackmesh_protocol::skill::{Level, Tier};

    use super::*;
    use crate::names::resolve;

    #[test]
    fn a_shared_skill_does_not_make_a_cook_a_nurse() {
        let vocabulary = Vocabulary::standard();
        let skill = |name: &str| resolve(name, &vocabulary).expect("a known skill");
        let title = |name: &str| knackmesh_protocol::titles::read(name, None).occupations[0].0.clone();
        let required = ["carry out wound care", "infection control", "work in shifts"];
        let advert = Advert {
            occupation: Some(title("nurse responsible for general care")),
            required: required.map(|name| Advert::need(skill(name))).to_vec(),
            ..Advert::default()
        };
        let judge = |occupation: Option<&str>, skills: &[&str]| {
            let ids = occupation.map(title).into_iter().chain(skills.iter().map(|name| skill(name)));
            let held: Vec<_> = ids.map(|skill| Holding::new(skill, Level::MAX, Tier::Claimed)).collect();
            let criteria = Criteria::new(&advert, &vocabulary);
            let words = OwnWords::default();
            let person = criteria.person(held, &words, &WordList::default());
            criteria.place(&person, None).is_match.then(|| criteria.met(&person))
        };
        assert_eq!(judge(Some("specialist nurse"), &[]), Some(0));
        assert_eq!(judge(None, &["carry out wound care", "nursing science"]), Some(1));
        assert_eq!(judge(Some("cook"), &["work in shifts"]), None);
        assert_eq!(judge(None, &["work in shifts", "welding techniques", "operate forklift"]), None);
        assert_eq!(judge(Some("physiotherapist"), &required), Some(3));
    }

    #[test]
    fn in_the_job_s_occupation_who_meets_more_requirements_is_not_ranked_lower() {
        let vocabulary = Vocabulary::standard();
        let skill = |name: &str| resolve(name, &vocabulary).expect("a known skill");
        let carpenter = knackmesh_protocol::titles::read("carpenter", None).occupations.remove(0).0;
        let required = ["install wood elements in structures", "create wood joints"];
        let advert = Advert {
            title: "Joiner".to_owned(),
            occupation: Some(carpenter.clone()),
            required: required.map(|name| Advert::need(skill(name))).to_vec(),
            ..Advert::default()
        };
        let criteria = Criteria::new(&advert, &vocabulary);
        let group = |title: &str, skills: &[&str], band, points| {
            let ids = skills.iter().map(|name| skill(name)).chain([carpenter.clone()]);
            let held = Vec::from_iter(ids.map(|skill| Holding::new(skill, Level::MAX, Tier::Claimed)));
            let words = OwnWords::new(&[title.to_owned()], &[]).expect("a title");
            criteria.group(&criteria.person(held, &words, &WordList::default()), Some(band), points)
        };
        let best_first = [
            group("Joiner", &[], Band::Close, 600_000),
            group("Carpenter", &required, Band::Partial, 110_000),
            group("Joiner", &[], Band::Close, 200_000),
            group("Carpenter", &[], Band::Partial, 100_000),
        ];
        assert!(best_first.is_sorted_by(|a, b| a < b), "{best_first:?}");

        // A close match that is filed under other work loses no place by that.
        let work = knackmesh_protocol::titles::read("cabinet maker", None).occupations.remove(0).0;
        let ids = required.map(skill).into_iter().chain([work]);
        let held = Vec::from_iter(ids.map(|skill| Holding::new(skill, Level::MAX, Tier::Claimed)));
        let words = OwnWords::default();
        let other =
            criteria.group(&criteria.person(held, &words, &WordList::default()), Some(Band::Close), 0);
        assert!(other < group("Joiner", &required[..1], Band::Close, 200_000), "{other:?}");
    }
}
