//! The subject of a course by its title, apart from its format, its level and how it is delivered.

use knackmesh_protocol::{
    linking::{Embedding, Linker},
    skill::SkillId,
    vocabulary::{Vocabulary, licence},
};

use crate::{
    readers::{money::has, staff::naming::sure_skill},
    taxonomies::relevance::DELIVERY,
};

/// Words that only complete those of [`DELIVERY`]: `e-learning`, `self-paced`.
const OF_DELIVERY: &str = "e learning self and or";
/// In a title with one of these, the delivery of courses is the subject.
const TEACHING: &str = "teach teaching teacher teachers tutor tutors trainer trainers educators instructional design designing \
    create creating develop developing authoring facilitating";
/// Words of titles that name no subject.
const FORMAT: &str = "a an the of to in for with on from your you how what is introduction intro introductory fundamentals \
    essentials basics basic foundations foundation principles beginner beginners intermediate advanced complete guide course \
    courses class classes training workshop seminar bootcamp masterclass certificate diploma post programme program module \
    part level learn understanding mastering getting started practical evening weekend summer refresher crash day days week \
    weeks lesson lessons school i ii iii b c";
/// Words of labels that do not narrow a subject: `play the piano` is what a piano course teaches, `tune pianos` is not.
const GENERAL: &str = "use apply perform provide manage play operate conduct create prepare management analysis activities \
    techniques methods operations processes staff persons";
/// Words of a skill's name, and the linker's candidates that are compared.
const NAME_WORDS: usize = 4;
const CANDIDATES: usize = 40;
/// Words are compared by so many letters, which makes `finance` and `financial` one.
const ROOT_LETTERS: usize = 5;
/// The cosine with the subject, in thousandths, from which a skill is guessed.
const SAME_SUBJECT: i32 = 450;

pub(super) fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric() && !"+#".contains(c)).filter(|word| !word.is_empty())
}

pub(super) fn is_in(list: &str, word: &str) -> bool {
    has(list, &word.to_lowercase())
}

/// Whether a phrase only says how the course with this title is delivered.
pub(super) fn is_delivery(phrase: &str, title: &str) -> bool {
    words(phrase).all(|word| is_in(DELIVERY, word) || is_in(OF_DELIVERY, word))
        && !words(title).any(|word| is_in(TEACHING, word))
}

/// The skill that a title names, or else the one nearest to its subject. Never a licence, which a title does not award.
pub(super) fn of(title: &str, linker: &mut Linker, vocabulary: &Vocabulary) -> Option<SkillId> {
    let is_subject = |word: &&str| {
        word.contains(char::is_alphabetic)
            && ![FORMAT, DELIVERY, OF_DELIVERY].iter().any(|list| is_in(list, word))
    };
    let subject: Vec<&str> = words(title).filter(is_subject).collect();
    if subject.is_empty() || vocabulary.occupations().is_empty() {
        return None;
    }
    let text = subject.join(" ");
    let gist = Embedding::of_text(&text);
    let nearness = |skill: &SkillId| gist.cosine(&Embedding::of_concept(skill, vocabulary));
    let is_skill = |skill: &SkillId| !licence::is_exact(skill) && vocabulary.get(skill).is_some();
    let windows = (1..=subject.len().min(NAME_WORDS)).rev().flat_map(|count| subject.windows(count));
    let named = |name: &[&str]| sure_skill(&name.join(" "), vocabulary).filter(is_skill);
    let is_near = |skill: &SkillId| nearness(skill) >= SAME_SUBJECT;
    let is_same = |a: &str, b: &str| {
        let shared = a.chars().zip(b.chars()).take_while(|(a, b)| a.eq_ignore_ascii_case(b)).count();
        shared >= ROOT_LETTERS
            || shared == a.len().min(b.len()) && (shared + 1 == ROOT_LETTERS || a.len() == b.len())
    };
    let is_said = |skill: &SkillId| {
        let mut own =
            words(vocabulary.label(skill)).filter(|word| !is_in(GENERAL, word) && !is_in(FORMAT, word));
        own.all(|word| subject.iter().any(|said| is_same(said, word)))
    };
    let linked = || {
        let all = linker.link(&text, CANDIDATES).into_iter().map(|linked| linked.skill);
        all.filter(|skill| is_skill(skill) && is_said(skill) && is_near(skill)).max_by_key(nearness)
    };
    // `Angular directives`: the embeddings know little of products.
    let product =
        || named(&subject[..1]).filter(|skill| vocabulary.label(skill).starts_with(char::is_uppercase));
    named(&subject).or_else(|| windows.filter_map(named).find(is_near)).or_else(linked).or_else(product)
}
