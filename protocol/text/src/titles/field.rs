//! The field of an unknown title, from the skills that it names. In "Data Pipeline Developer" the first two words belong
//! together, and say more than "pipeline" does alone.

use super::{CENTRED_ROWS, ENGLISH, Title, is_among, language::words};
use crate::{
    extraction::phrased,
    linking::{Embedding, occupation_number},
    vocabulary::{Kind, Meaning, Skill, Vocabulary},
};

/// Words of a skill's name within a title.
const NAME_WORDS: usize = 3;
/// The least cosine of a product's occupations with their mixture. Office software has no field.
const FOCUSED: i32 = 500;
/// The ids of O*NET's development environments, which include its programming languages.
const DEVELOPMENT_TOOLS: &str = "urn:knackmesh:onet:43232402:";

/// `software developer` for an unknown title whose programming language is also an everyday word, as in "Rust Engineer".
pub(super) fn of_programmer(title: &Title) -> Option<Title> {
    let (first, head) = title.text.split_once(' ')?;
    let is_tool = || {
        matches!(Vocabulary::standard().meaning(first),
            Some(Meaning::Skill(skill)) if skill.id.as_str().starts_with(DEVELOPMENT_TOOLS))
    };
    let is_unknown = title.language == ENGLISH && !title.overlaps.is_known;
    (is_unknown
        && is_among("developer engineer programmer", head)
        && super::is_title_word(first)
        && is_tool())
    .then(|| Title::new("software developer", Some(ENGLISH)))
}

/// The mixture of the occupations that need a skill which a normalised title names; `None` if it names none.
pub(super) fn of(title: &str) -> Option<Embedding> {
    let (vocabulary, words) = (Vocabulary::standard(), Vec::from_iter(words(title)));
    let runs = (1..=NAME_WORDS).flat_map(|length| words.windows(length));
    let named = runs.filter(|run| run.len() < words.len()).filter_map(|run| {
        let name = run.join(" ");
        let skill = match vocabulary.meaning(&name) {
            Some(Meaning::Skill(skill)) => skill,
            None if run.len() > 1 => phrased(&name, &vocabulary)?,
            _ => return None,
        };
        let is_product = skill.kind == Kind::Technology && !super::is_title_word(&name);
        (run.len() > 1 || is_product).then(|| of_skill(skill, &vocabulary))?
    });
    let fields: Vec<Embedding> = named.collect();
    (!fields.is_empty()).then(|| Embedding::mixture(fields.iter().map(|field| (field, 1))))
}

fn of_skill(skill: &Skill, vocabulary: &Vocabulary) -> Option<Embedding> {
    let users = vocabulary.occupations().iter().filter(|one| {
        let mut needed =
            vocabulary.essential(one).chain(vocabulary.optional(one)).chain(vocabulary.tools(one));
        needed.any(|other| std::ptr::eq(other, skill))
    });
    let rows: Vec<&Embedding> =
        users.filter_map(|one| Some(&CENTRED_ROWS[occupation_number(&one.id)?])).collect();
    if rows.is_empty() {
        return (skill.kind != Kind::Technology).then(|| Embedding::of_concept(&skill.id, vocabulary));
    }
    let field = Embedding::mixture(rows.iter().map(|row| (*row, 1)));
    let focus = rows.iter().map(|row| field.cosine(row)).sum::<i32>() / rows.len() as i32;
    (focus >= FOCUSED).then_some(field)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        extraction::{Genre, extract},
        linking::Linker,
    };

    #[test]
    fn a_programming_language_is_not_read_as_the_everyday_word() {
        let vocabulary = Vocabulary::standard();
        let is_programmer = |title: &str| {
            vocabulary.label(&super::super::read(title, None).occupations[0].0) == "software developer"
        };
        for title in ["Rust Developer", "Senior Rust Engineer", "Go Engineer"] {
            assert!(is_programmer(title), "{title}");
        }
        for title in ["Rust Proofer", "Jet Engineer", "Property Developer"] {
            assert!(!is_programmer(title), "{title}");
        }
        let cv = "Sample CV\n\nExperience\nRust Developer, Sample Works, 2019 to now\n";
        let found = extract(cv, Genre::Cv, &mut Linker::new(), &vocabulary);
        assert_eq!(vocabulary.label(&found.occupations[0].skill), "software developer");
    }
}
