//! What a person's own words say of a job's requirements.
//!
//! Specification: `spec/skills.md`, "Words as a requirement".

use knackmesh_protocol::{
    extraction,
    growth::{Coverage, Holding, Need},
    keywords::OwnWords,
    skill::{SkillId, Tier},
    vocabulary::{Meaning, Vocabulary, licence, worded},
    wording::{WordList, WordSet, Words},
};

use crate::api::jobs::Advert;

/// Somebody as one job sees her.
pub struct Person<'p> {
    /// Her claims, then what her words meet besides.
    pub(super) holdings: Vec<Holding>,
    claimed: usize,
    pub(super) words: &'p OwnWords,
    pub(super) named: Vec<Named>,
}

/// Something that a job asks for, and that she names without claiming it.
pub(super) struct Named {
    pub skill: SkillId,
    pub text: String,
    /// The claim that has these words in its name, if they are not her own.
    pub claim: Option<SkillId>,
}

/// The names by which each need of a job is looked for.
pub(super) struct NeedNames<'a>(Vec<(&'a Need, Vec<Asked<'a>>)>);

struct Asked<'a> {
    skill: &'a SkillId,
    /// Each as it is written and as it is compared.
    names: Vec<(String, Words)>,
}

impl Person<'_> {
    /// Her claims, then what her words meet besides.
    pub fn into_holdings(self) -> Vec<Holding> {
        self.holdings
    }

    pub(super) fn claims(&self) -> &[Holding] {
        &self.holdings[..self.claimed]
    }

    pub(super) fn naming(&self, skill: &SkillId) -> Option<&Named> {
        self.named.iter().find(|one| one.skill == *skill)
    }
}

impl<'a> NeedNames<'a> {
    pub fn of(advert: &'a Advert, vocabulary: &Vocabulary) -> Self {
        let of_need = |need: &'a Need| {
            let wording = advert.wording(need).filter(|_| need.any_of().len() == 1);
            let asked = need.any_of().iter().filter(|skill| !skill.is_occupation());
            (
                need,
                Vec::from_iter(asked.map(|skill| Asked { skill, names: names(skill, wording, vocabulary) })),
            )
        };
        NeedNames(advert.required.iter().chain(&advert.preferred).map(of_need).collect())
    }

    pub fn person<'p>(
        &self,
        mut holdings: Vec<Holding>,
        (words, list): (&'p OwnWords, &WordList),
        vocabulary: &Vocabulary,
    ) -> Person<'p> {
        let (claimed, named) = (holdings.len(), self.named(&holdings, words, list, vocabulary));
        let meeting = named.iter().filter(|one| !licence::is_exact(&one.skill));
        holdings.extend(meeting.map(|one| Holding::new(one.skill.clone(), None, Tier::Claimed)));
        Person { holdings, claimed, words, named }
    }

    /// At most one for each need that no claim meets. A claim at too low a level is her last word on that skill.
    fn named(
        &self,
        held: &[Holding],
        own: &OwnWords,
        list: &WordList,
        vocabulary: &Vocabulary,
    ) -> Vec<Named> {
        if self.0.is_empty() {
            return Vec::new();
        }
        let coverage = Coverage::new(held, vocabulary);
        let mut open = self.0.iter().filter(|(need, _)| coverage.meeting(need).is_none()).peekable();
        if open.peek().is_none() {
            return Vec::new();
        }
        let keywords = || own.keywords().iter().map(String::as_str);
        let (titles, terms): (WordSet, WordSet) =
            (own.titles().iter().map(String::as_str).collect(), keywords().chain(list.terms()).collect());
        let meant = Vec::from_iter(keywords().map(|keyword| (keyword, meanings(keyword, vocabulary))));
        let find = |Asked { skill, names }: &Asked<'_>| {
            let found = |text: &str, claim| Named { skill: (*skill).clone(), text: text.to_owned(), claim };
            // A payroll officer's title does not say that she has the skill of that name.
            let reads_titles = worded::is_worded(skill) || licence::is_exact(skill);
            let by_name =
                names.iter().find(|(_, words)| terms.has(words) || reads_titles && titles.has(words));
            let by_claim = || {
                let (text, words) = names.first().filter(|_| worded::is_worded(skill))?;
                let claim = held.iter().find(|one| words.occur_in(&vocabulary.display_name(&one.skill)))?;
                Some(found(text, Some(claim.skill.clone())))
            };
            let by_keyword =
                || meant.iter().find(|(_, ids)| ids.contains(skill)).map(|(text, _)| found(text, None));
            by_claim().or_else(by_keyword).or_else(|| by_name.map(|(text, _)| found(text, None)))
        };
        let is_unclaimed = |asked: &&Asked<'_>| held.iter().all(|one| one.skill != *asked.skill);
        open.filter_map(|(_, asked)| asked.iter().filter(is_unclaimed).find_map(find)).collect()
    }
}

fn names(skill: &SkillId, wording: Option<&str>, vocabulary: &Vocabulary) -> Vec<(String, Words)> {
    if let Some(own) = worded::text(skill).zip(worded::words(skill)) {
        return vec![own];
    }
    let texts = match vocabulary.get(skill) {
        Some(entry) => {
            let wording = wording.filter(|name| extraction::is_plain_name(name, entry)).map(str::to_owned);
            wording.into_iter().chain(extraction::plain_names(entry, vocabulary)).collect()
        }
        None => Vec::from_iter(licence::credential_name(skill)),
    };
    texts.into_iter().filter_map(|text| Words::plain(&text).ok().map(|words| (text, words))).collect()
}

/// The skills that a whole keyword names. She chose it, so `Spring` is the product.
fn meanings<'v>(keyword: &str, vocabulary: &'v Vocabulary) -> Vec<&'v SkillId> {
    let mut skills = match vocabulary.meaning(keyword) {
        Some(Meaning::OneOf(skills)) => skills,
        _ => Vec::from_iter(extraction::listed(keyword, vocabulary)),
    };
    skills.extend(extraction::phrased(keyword, vocabulary));
    skills.into_iter().map(|skill| &skill.id).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{hiring::fit::Criteria, names::requirement_or_words};

    #[test]
    fn her_words_meet_skills_and_words_and_no_licence() {
        let vocabulary = Vocabulary::standard();
        // What is required, her title, her keyword, a term of her list; whether it is met, and whether her words name it.
        let cases = [
            ("Apache Kafka", "Developer", "Kafka", "other", true, true),
            ("Apache Kafka", "Developer", "Other", "kafka streams", true, true),
            ("Apache Kafka", "Developer", "Other", "other", false, false),
            ("Microsoft Access", "Clerk", "Other", "access", false, false),
            ("Microsoft Access", "Clerk", "Other", "microsoft access", true, true),
            ("Zellis ResourceLink", "Clerk", "Other", "zellis resourcelink", true, true),
            ("Zellis ResourceLink", "Clerk", "Zellis", "resourcelink", false, false),
            ("Moorepay", "Moorepay Administrator", "Other", "other", true, true),
            ("degree in computer science", "Developer", "Degree", "computer science", true, true),
            ("CPA", "Accountant", "Other", "cpa", false, true),
        ];
        let judged = cases.map(|(name, title, keyword, term, ..)| {
            let skill = requirement_or_words(name, &vocabulary).expect("words").remove(0);
            let advert = Advert { required: vec![Need::of(skill)], ..Advert::default() };
            let words = OwnWords::new(&[title.to_owned()], &[keyword.to_owned()]).expect("own words");
            let criteria = Criteria::new(&advert, &vocabulary);
            let person = criteria.person(Vec::new(), &words, &WordList::new([term]).expect("a list"));
            let [required, _] = criteria.fits(&person, &[]);
            assert_eq!(criteria.met(&person), usize::from(required[0].is_met()));
            (name, title, keyword, term, required[0].is_met(), required[0].in_words.is_some())
        });
        assert_eq!(judged, cases);
    }
}
