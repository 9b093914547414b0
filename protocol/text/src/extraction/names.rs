//! Names of the vocabulary that stand in a clause. A name that is also an ordinary word needs context.

use std::ops::Range;

use super::{
    Importance,
    clauses::Clause,
    mentions::{Mention, Source},
    patterns::PHRASES,
    words::{self, Word},
};
use crate::{
    limits::SUGGESTION_WORDS_MAX,
    linking::is_piece,
    skill::SkillId,
    vocabulary::{Framework, IDF_UNKNOWN, Kind, Resolution, Skill, Vocabulary, licence},
};

/// Names of so few characters must be written as the vocabulary writes them: `Go` is a language, `go` is a word.
const SHORT_NAME_CHARS: usize = 3;

/// O*NET puts the vendor before a product's name; people leave it out.
pub(super) const VENDORS: [&str; 11] = [
    "Microsoft",
    "Adobe",
    "Apache",
    "Atlassian",
    "Autodesk",
    "Amazon",
    "Intuit",
    "Oracle",
    "IBM",
    "Apple",
    "MathWorks",
];

/// Product names that mean the product even at the start of a sentence or in lower case.
pub(super) const UNMISTAKABLE: &str = "python java linux unix sql html php android ios rust";

/// Names that CVs and adverts use for employers, profiles or something else far more often than for a skill.
const MISLEADING: &str = "linkedin facebook twitter instagram youtube google skype webinar source ts ml plan energy history database migration consultation logic logging assembly dies hair literature";

/// The longest name at each position.
pub(super) fn find(clause: &Clause<'_>, vocabulary: &Vocabulary, is_english: bool) -> Vec<Mention> {
    let (mut found, mut start) = (Vec::new(), 0);
    while start < clause.words.len() {
        let ends = start + 1..=clause.words.len().min(start + SUGGESTION_WORDS_MAX);
        let mention = ends.rev().find_map(|end| named(clause, start..end, vocabulary, is_english));
        start = mention.as_ref().map_or(start + 1, |mention| mention.span().end);
        found.extend(mention);
    }
    found
}

/// The skill that an entry of a structured skill list names. ESCO's one-word alternative labels are too loose for that:
/// `reporting` is one of `journalism`.
#[doc(hidden)]
pub fn listed<'v>(name: &str, vocabulary: &'v Vocabulary) -> Option<&'v Skill> {
    let skill = skill(name, vocabulary).filter(|skill| skill.kind != Kind::Group)?;
    let is_alternative = skill.framework == Framework::Esco
        && skill.kind != Kind::Unstated
        && !unqualified(&skill.label).eq_ignore_ascii_case(name);
    let is_loose = matches!(words::split(name).as_slice(), [word] if (is_alternative && is_common(word)) || is_activity(word, skill));
    (!is_loose && !super::is_stray_acronym(name, skill, vocabulary)).then_some(skill)
}

/// The skill that the extractor reads in `text`, if all of it is an everyday phrase: `venepuncture` is *take blood samples*.
/// Queries and claims use it to agree with imported documents.
pub fn phrased<'v>(text: &str, vocabulary: &'v Vocabulary) -> Option<&'v Skill> {
    if vocabulary.occupations().is_empty() || text.contains('*') {
        return None;
    }
    let words = words::split(text);
    let whole = PHRASES.find(&words).into_iter().filter(|found| found.words.len() == words.len());
    skill(whole.min_by_key(|found| found.pattern.is_ambiguous)?.pattern.label, vocabulary)
}

/// The skills whose labels are everyday phrases for `skill`: a CV that says "apply wound dressings" claims *carry out wound
/// care*, so whoever claims the former by its name has the latter.
#[doc(hidden)]
pub fn namesakes(skill: &SkillId, vocabulary: &Vocabulary) -> Vec<SkillId> {
    let named = PHRASES
        .literals(vocabulary.label(skill))
        .flat_map(|text| [format!("{text}s"), text])
        .filter_map(|text| {
            self::skill(&text, vocabulary)
                .filter(|other| other.label == text && other.kind == Kind::Skill && other.id != *skill)
        });
    named.map(|other| other.id.clone()).collect()
}

/// The one skill of a name.
pub(super) fn skill<'v>(name: &str, vocabulary: &'v Vocabulary) -> Option<&'v Skill> {
    let ids = match vocabulary.exact(name)? {
        Resolution::Unique(id) => return vocabulary.get(&id),
        Resolution::Ambiguous(ids) => ids,
        Resolution::Unknown { .. } => return None,
    };
    ids.iter().filter_map(|id| vocabulary.get(id)).find(|skill| skill.label == name)
}

/// Whether a skill is a product. ESCO lists these as knowledge, under a capitalised name.
pub(super) fn is_product(skill: &Skill) -> bool {
    let is_proper = unqualified(&skill.label).split(' ').all(|word| word.contains(char::is_uppercase));
    skill.kind == Kind::Technology || (skill.kind != Kind::Language && is_proper)
}

/// Whether a text is the name of a product or of a large vendor.
pub(crate) fn names_product(name: &str, vocabulary: &Vocabulary) -> bool {
    let is_one = |name: &str| skill(name, vocabulary).is_some_and(is_product);
    is_one(name) || VENDORS.iter().any(|vendor| *vendor == name || is_one(&format!("{vendor} {name}")))
}

pub(super) fn unqualified(label: &str) -> &str {
    label.split_once(" (").map_or(label, |(name, _)| name)
}

fn named(
    clause: &Clause<'_>,
    span: Range<usize>,
    vocabulary: &Vocabulary,
    is_english: bool,
) -> Option<Mention> {
    let (text, first) = (clause.text_of(&span), &clause.words[span.start]);
    let is_item = words::is_item(&clause.words, &span);
    let with_vendor = || {
        let may_be_product = first.is_capitalised()
            && span.len() <= 2
            && text.contains(char::is_lowercase)
            && text.len() > SHORT_NAME_CHARS
            && (span.len() == 2 || !is_common(first));
        VENDORS
            .iter()
            .filter(|_| may_be_product)
            .find_map(|vendor| skill(&format!("{vendor} {text}"), vocabulary))
    };
    // `Python (computer programming)` is one name, not two.
    let closed = || text.contains('(').then(|| skill(&format!("{text})"), vocabulary))?;
    let Some(skill) = skill(text, vocabulary).or_else(closed).or_else(with_vendor) else {
        let may_be_short =
            is_item && clause.is_listed && first.is_capitalised() && !is_common(first) && text.len() > 4;
        let skill = may_be_short.then(|| shortened(text, vocabulary))??;
        return Some(Mention { skill: skill.id.clone(), words: span.collect(), source: Source::Name });
    };
    let is_short = text.chars().nth(SHORT_NAME_CHARS).is_none();
    if skill.kind == Kind::Group || licence::is_exact(&skill.id) || (is_short && is_glued(clause, &span)) {
        return None;
    }
    let is_label = unqualified(&skill.label).eq_ignore_ascii_case(unqualified(text));
    let source = if skill.kind == Kind::Unstated || skill.framework == Framework::Other {
        let is_written_so =
            unqualified(&skill.label) == text || skill.alternatives.iter().any(|name| name == text);
        (!is_short || is_written_so || clause.words.len() == 1).then_some(Source::Name)?
    } else if span.len() == 1 && first.is_in(MISLEADING) {
        return None;
    } else if skill.kind == Kind::Language {
        let is_spoken = clause.words.iter().any(|word| word.is_form_of("speak spoken fluent fluency fluently language native bilingual written write level command proficiency proficient"));
        (is_label
            && first.is_capitalised()
            && (is_item || is_spoken || (clause.is_listed && clause.words.len() <= 4)))
            .then_some(Source::Name)?
    } else if is_product(skill) {
        product(clause, &span, skill)?
    } else if !is_english {
        // Imported translations of ESCO are alternative names.
        (is_item && (span.len() > 1 || !is_common(first)) && !is_short).then_some(Source::Name)?
    } else {
        match (is_label, span.len()) {
            (true, _) if is_item && (clause.is_listed || span.len() == clause.words.len()) => Source::Label,
            _ if super::support::is_false_friend(skill) => return None,
            (true, 1) if is_common(first) && !is_item && !is_asked_for(clause, &span) => return None,
            (true, 1) => Source::Ambiguous,
            (true, _) => Source::Label,
            (false, 2..) if is_item => Source::Synonym,
            (false, _) => return None,
        }
    };
    Some(Mention { skill: skill.id.clone(), words: span.collect(), source })
}

/// Whether these words are all that a requirement asks for: `a background in finance`.
fn is_asked_for(clause: &Clause<'_>, span: &Range<usize>) -> bool {
    let nouns = "experience knowledge background understanding expertise proficiency command familiarity";
    clause.importance == Importance::Required
        && matches!(&clause.words[..span.start], [.., noun, link] if noun.is_in(nouns) && link.is_in("in of with"))
        && clause.words.get(span.end).is_none_or(|next| next.follows_break || next.is_in("and or"))
}

/// The one product whose longer name has these words: `Hibernate` is O*NET's `Hibernate ORM`.
fn shortened<'v>(text: &str, vocabulary: &'v Vocabulary) -> Option<&'v Skill> {
    let has_words = |skill: &Skill| {
        format!(" {} ", skill.label.to_lowercase()).contains(&format!(" {} ", text.to_lowercase()))
    };
    match vocabulary.about(text)[..] {
        [only] if only.kind == Kind::Technology && has_words(only) => Some(only),
        _ => None,
    }
}

fn product(clause: &Clause<'_>, span: &Range<usize>, skill: &Skill) -> Option<Source> {
    let (text, own) = (clause.text_of(span), &clause.words[span.clone()]);
    let is_popular = skill.framework != Framework::Onet || skill.idf < IDF_UNKNOWN - 1000 || skill.is_first;
    let is_written_so = skill.label.contains(text);
    // ESCO lists neighbouring products and plain words as alternative labels.
    if skill.framework == Framework::Esco
        && !skill.label.to_lowercase().contains(&text.to_lowercase())
        && !text.contains(unqualified(&skill.label))
    {
        return None;
    }
    let [word] = own else {
        // O*NET also lists categories, such as `Billing software`.
        let is_category = skill.framework == Framework::Onet
            && skill.label.split(' ').nth(1).is_some_and(|w| w.starts_with(char::is_lowercase))
            && !skill.is_first;
        let is_plain = own.iter().all(is_common) && !is_popular && !VENDORS.contains(&own[0].text);
        return (!is_category
            && !is_plain
            && (is_written_so || skill.label.eq_ignore_ascii_case(text) || skill.is_first))
            .then_some(Source::Name);
    };
    let is_short = text.len() <= SHORT_NAME_CHARS && text.chars().all(char::is_alphabetic);
    let is_acronym = text.len() > 2 && !text.contains(char::is_lowercase);
    let is_item = clause.is_listed && words::is_item(&clause.words, span);
    if word.is_in(UNMISTAKABLE) && (word.is_capitalised() || !word.is_in("rust")) {
        return Some(Source::Name);
    }
    // `20 inches or less`, `from scratch`, and the `c.` that numbers an item.
    let is_plain = word.text == "less"
        || word.is_in("scratch") && span.start > 0 && clause.words[span.start - 1].is_in("from")
        || word.text.len() == 1 && !word.is_capitalised() && clause.text[word.at.end..].starts_with('.');
    if is_activity(word, skill) || is_plain {
        return None;
    }
    if !is_common(word) && !is_short {
        return (is_popular || (is_written_so && !is_acronym)).then_some(Source::Name);
    }
    let next = clause.words.get(span.end).filter(|next| !next.follows_break);
    let is_graded = span.start > 0
        && clause.words[span.start - 1].is_in("class category grade series type level hepatitis vitamin");
    let is_verb = span.start == 0 && next.is_some_and(|next| next.is_in("to in at quickly"));
    if !is_popular
        || is_graded
        || is_verb
        || next.is_some_and(Word::is_year)
        || !(word.is_capitalised() || is_item)
    {
        return None;
    }
    let is_other_word = !skill.label.contains(char::is_lowercase) && !is_written_so && !is_item;
    let is_clear = is_item || word.is_in("excel sap aws git");
    (!is_other_word).then_some(if is_clear && !word.is_in("chef salt") {
        Source::Name
    } else {
        Source::Homonym
    })
}

/// Whether a product's name is that of an activity: O*NET shortens `Budgeting software` to `Budgeting`.
fn is_activity(word: &Word<'_>, skill: &Skill) -> bool {
    skill.framework == Framework::Onet
        && !skill.is_first
        && word.key.len() > 7
        && ["tion", "ment", "ing", "ics"].iter().any(|ending| word.key.ends_with(ending))
        && !skill.label.chars().skip(1).any(char::is_uppercase)
}

/// Whether the word model has it as a whole word, as it has the 20,000 or so most frequent in English.
pub(super) fn is_common(word: &Word<'_>) -> bool {
    word.forms.iter().any(|form| is_piece(form)) || is_piece(&word.text.to_lowercase())
}

/// Whether a name is part of a longer word: `C` in `C-section` or `C's`.
fn is_glued(clause: &Clause<'_>, span: &Range<usize>) -> bool {
    let joins = |beyond: &mut dyn Iterator<Item = char>| {
        matches!(beyond.next(), Some('-' | '_' | '\'' | '’'))
            && beyond.next().is_some_and(char::is_alphanumeric)
    };
    let (before, after) = (
        &clause.text[..clause.words[span.start].at.start],
        &clause.text[clause.words[span.end - 1].at.end..],
    );
    joins(&mut before.chars().rev()) || (joins(&mut after.chars()) && !after.starts_with("-based"))
}
