//! What the words of a job search mean: work, a place, hours, or only themselves.

use super::{Sense, Spellings, Term};
use crate::{
    place::{self, Hours, Lookup},
    query::{Run, Tree},
    skill::SkillId,
    terms::Region,
    titles,
    vocabulary::{Kind, Meaning, Vocabulary, licence},
    wording::{self, Key, Words},
};

/// Words of a title or a place.
const NAME_WORDS: usize = 4;
/// A smaller town is a word like any other, which still finds its jobs. Many are named like a product or a firm.
const TOWN_INHABITANTS: u32 = 20_000;
const CITY_INHABITANTS: u32 = 300_000;
/// Letters from which a word counts inside a compound.
const PART_LETTERS: usize = 5;

const FILTERS: [(Sense, &[&str]); 3] = [
    (Sense::Hours(Hours::PartTime), &["part time", "parttime", "teilzeit"]),
    (Sense::Hours(Hours::FullTime), &["full time", "fulltime", "vollzeit"]),
    (Sense::Remote, &["remote", "remotely", "work from home", "working from home", "wfh", "homeoffice"]),
];
/// The keys of words for what every result is.
const JOBS: [&str; 8] =
    ["job", "vacancy", "position", "role", "stelle", "stellen", "stellenangebot", "stellenangebote"];
/// The keys of words that lead to a place or a title, besides the [links](wording::is_link).
const LEADING: [&str; 4] = ["near", "around", "bei", "als"];
const BEFORE_PLACE: [&str; 4] = ["in", "near", "around", "bei"];
/// How the name of a field ends, and how the words for those who work in it may.
const FIELDS: [(&str, &[&str]); 12] = [
    ("ing", &["e", "er", "or", "ant", "ist", ""]),
    ("ment", &["r", "er"]),
    ("ion", &["or", "ionist"]),
    ("ancy", &["ant"]),
    ("ery", &["er", "eon"]),
    ("ifery", &["ife"]),
    ("ry", &["er"]),
    ("stry", &["st"]),
    ("nry", &["n"]),
    ("y", &["ist", "er"]),
    ("al", &["ian"]),
    ("ung", &["er"]),
];
/// What follows a German word for a person so that it means everybody.
const GENDER_ENDINGS: [&str; 6] = ["in", "innen", "r", "e", "frau", "mann"];

#[derive(Clone, Copy)]
pub(super) struct Reader {
    /// Whether a word that names nothing may be a part of a word.
    pub has_fragments: bool,
}

impl Reader {
    pub fn whole(self, outline: &Tree<Run>) -> Tree<Term> {
        listed(vec![self.outline(outline)])
    }

    fn outline(self, outline: &Tree<Run>) -> Tree<Term> {
        match outline {
            Tree::All(parts) => {
                let (mut read, mut parts) = (Vec::new(), parts.iter().peekable());
                while let Some(part) = parts.next() {
                    let joined = parts.peek().and_then(|next| self.excluded_filter(part, next));
                    if joined.is_some() {
                        parts.next();
                    }
                    read.push(joined.unwrap_or_else(|| self.outline(part)));
                }
                all(read)
            }
            Tree::Any(parts) => any(parts.iter().map(|part| self.outline(part)).collect()),
            Tree::Not(part) => not(self.outline(part)),
            Tree::Term(run) if run.is_quoted => all(Vec::from_iter(exact(&run.text).map(|words| {
                let (text, words) = (run.text.trim().to_owned(), vec![Spellings(vec![words.keys()])]);
                Tree::Term(Term {
                    text,
                    sense: Sense::Words,
                    words,
                    in_heading: Vec::new(),
                    in_text: Vec::new(),
                })
            }))),
            Tree::Term(run) => self.run(&run.text),
        }
    }

    /// NOT binds one word, but in `NOT part time` and `NOT New York` the filter goes on.
    fn excluded_filter(self, part: &Tree<Run>, next: &Tree<Run>) -> Option<Tree<Term>> {
        let (Tree::Not(first), Tree::Term(rest)) = (part, next) else { return None };
        let Tree::Term(first) = &**first else { return None };
        let mut terms = self.terms(&format!("{} {}", first.text, rest.text)).into_iter();
        let goes_on = |one: &Tree<Term>| matches!(one, Tree::Term(term) if term.text.starts_with(&format!("{} ", first.text)));
        let filter = terms
            .next()
            .filter(|one| is_filter(one) && goes_on(one) && !first.is_quoted && !rest.is_quoted)?;
        Some(all([not(filter)].into_iter().chain(terms).collect()))
    }

    /// Words without an operator between them.
    pub fn run(self, text: &str) -> Tree<Term> {
        let parts = text.split([',', ';']).flat_map(|part| part.split(" oder "));
        listed(parts.map(|part| all(self.terms(part))).collect())
    }

    /// The longest name at each place, or else the word.
    fn terms(self, text: &str) -> Vec<Tree<Term>> {
        let typed = text.split_whitespace().map(without_gender);
        let words = Vec::from_iter(typed.filter(|word| wording::words(word).next().is_some()));
        let (mut terms, mut at) = (Vec::new(), 0);
        while at < words.len() {
            let rest = &words[at..];
            // `in Reading`, `nurse Bath`
            let is_last = rest.len() == 1 && rest[0].starts_with(char::is_uppercase);
            let is_place =
                at > 0 && (is_last || BEFORE_PLACE.contains(&words[at - 1].to_lowercase().as_str()));
            let named = |length: usize| Some((length, name(&rest[..length], is_place)?));
            if let Some((length, term)) = (1..=NAME_WORDS.min(rest.len())).rev().find_map(named) {
                terms.push(Tree::Term(term));
                at += length;
                continue;
            }
            if !is_ignored(&words, at) {
                terms.push(self.word(&words, at));
            }
            at += 1;
        }
        terms
    }

    /// A word that is no name as a whole.
    fn word(self, words: &[&str], at: usize) -> Tree<Term> {
        let word = words[at];
        if !word.contains('/') {
            let mut term = term(words, at..at + 1, Sense::Words);
            if self.has_fragments && Vocabulary::standard().meaning(word).is_none() {
                term.in_heading.extend(inside(word));
            }
            return Tree::Term(term);
        }
        let parts = Vec::from_iter(word.split('/').map(|part| self.run(part)));
        let is_known = |part: &Tree<Term>| matches!(part, Tree::Term(term) if term.sense != Sense::Words || is_product(&term.text));
        if parts.iter().all(is_known) { any(parts) } else { all(parts) }
    }
}

/// The term of some words, if together they name something. `is_place` says that they stand where a town does.
fn name(words: &[&str], is_place: bool) -> Option<Term> {
    let text = words.join(" ");
    let plain = Words::plain(&text).ok().filter(|_| !text.contains(['*', '/']))?;
    if let Some((sense, names)) = FILTERS.into_iter().find(|(_, names)| names.contains(&plain.as_str())) {
        let spellings = names.iter().filter_map(|name| exact(name)).map(|name| name.keys());
        return Some(Term {
            text,
            sense,
            words: vec![Spellings(spellings.collect())],
            in_heading: Vec::new(),
            in_text: Vec::new(),
        });
    }
    if is_filler(words.first()?) || is_filler(words.last()?) {
        return None;
    }
    let whole = |sense| term(words, 0..words.len(), sense);
    let ids = work(words);
    if !ids.is_empty() || words.len() == 1 && is_person(&text) {
        let vocabulary = Vocabulary::standard();
        let labels = ids.iter().filter(|id| id.is_occupation()).map(|id| vocabulary.label(id));
        // A physio is a physiotherapist, whatever else a title says.
        let nouns = Vec::from_iter(labels.filter(|label| !label.contains(' ')).map(wording::key));
        let mut title = whole(Sense::Work(ids));
        title.in_heading.extend(nouns.into_iter().map(Key::Whole));
        title.in_text = if words.len() > 1 { plain.keys() } else { Vec::new() };
        return Some(title);
    }
    if let Some(sense) = place_named(&text, is_place) {
        return Some(whole(sense));
    }
    let people = if words.len() == 1 { people_in(&text) } else { Vec::new() };
    let mut field = whole(Sense::Work(people.iter().flat_map(|word| titles::named(word)).collect()));
    field.in_heading.extend(people.iter().map(|word| Key::Whole(wording::key(word))));
    (!people.is_empty()).then_some(field)
}

/// The occupations of a title or a licence. A word that only narrows a title is left out of it, so that it is required.
fn work(words: &[&str]) -> Vec<SkillId> {
    let text = words.join(" ");
    if let Some(named) = licence::named(&text).filter(|named| !named.occupations.is_empty()) {
        let including = licence::accepted_for(&named.id).into_iter().filter_map(|id| licence::get(&id));
        return including.flat_map(|one| one.occupations.iter().chain([&one.id])).cloned().collect();
    }
    let ids = titles::named(&text);
    if ids.is_empty() || words.len() == 1 {
        return ids;
    }
    let vocabulary = Vocabulary::standard();
    let is_label = ids.iter().any(|id| wording::key(vocabulary.label(id)) == wording::key(&text));
    let is_same = |rest: &[&str]| titles::named(&rest.join(" ")) == ids;
    let is_narrowed = words.iter().any(|word| is_product(word))
        || (1..words.len()).any(|at| is_same(&words[at..]) || is_same(&words[..at]));
    if is_narrowed && !is_label { Vec::new() } else { ids }
}

fn is_person(word: &str) -> bool {
    wording::words(word).count() == 1 && titles::ends_in_person(&wording::key(word))
}

fn is_product(word: &str) -> bool {
    let vocabulary = Vocabulary::standard();
    match vocabulary.meaning(word) {
        Some(Meaning::Skill(skill)) => skill.kind == Kind::Technology || !titles::is_title_word(word),
        _ => false,
    }
}

/// The words for those who work in a field: `nurse` for `nursing`.
fn people_in(field: &str) -> Vec<String> {
    let (field, mut people) = (field.to_lowercase(), Vec::new());
    for (ending, others) in FIELDS {
        if let Some(stem) = field.strip_suffix(ending).filter(|stem| stem.len() > 2) {
            people.extend(others.iter().map(|other| format!("{stem}{other}")));
        }
    }
    people.retain(|word| is_person(word) || !titles::named(word).is_empty());
    people
}

fn place_named(text: &str, is_place: bool) -> Option<Sense> {
    // Shorter words are mostly acronyms, and `IT` is not Italy.
    let is_short = text.chars().count() < 4 && !["uk", "us", "usa"].contains(&text.to_lowercase().as_str());
    let is_skill = || match Vocabulary::standard().meaning(text) {
        Some(Meaning::Skill(skill)) => skill.kind == Kind::Technology || !is_place,
        Some(Meaning::OneOf(_)) => !is_place,
        other => other.is_some(),
    };
    if is_short || text.contains(char::is_numeric) || is_skill() {
        return None;
    }
    let region = place::country(text).found();
    if let Some(country) = region.as_ref().filter(|region| region.country() == region.as_str()) {
        return Some(Sense::Region(country.clone()));
    }
    let is_title_word = titles::is_title_word(text);
    if is_title_word && !is_place {
        return None;
    }
    let mut towns = match place::by_own_name(text) {
        Some(Lookup::Found(town)) => vec![town],
        Some(Lookup::Ambiguous(towns)) => towns,
        _ => Vec::new(),
    };
    towns.retain(|town| town.inhabitants() >= TOWN_INHABITANTS && !place::is_word(*town));
    // Kent is a county, although a town elsewhere has its name. Portland is a city, and not the parish.
    let is_elsewhere = |region: &Region| {
        towns
            .iter()
            .all(|town| town.region().country() != region.country() && town.inhabitants() < CITY_INHABITANTS)
    };
    match region.filter(|region| !is_title_word && is_elsewhere(region)) {
        Some(region) => Some(Sense::Region(region)),
        None => (!towns.is_empty()).then_some(Sense::Town(towns)),
    }
}

/// The term of some of the words. Each is also found when it is written as one with its neighbour: `front end`.
fn term(words: &[&str], own: std::ops::Range<usize>, sense: Sense) -> Term {
    let spellings = |at: usize| {
        let joined = |row: Option<&[&str]>| exact(&row?.concat().replace(['-', '‐', '‑'], ""));
        let before = at.checked_sub(1).and_then(|before| words.get(before..=at));
        let written =
            [exact(words[at]), joined(words.get(at..=at)), joined(before), joined(words.get(at..at + 2))];
        let mut keys = Vec::from_iter(written.into_iter().flatten().map(|words| words.keys()));
        keys.dedup();
        Spellings(keys)
    };
    let text = words[own.clone()].join(" ");
    // German writes a title as one word: `Pflege` is in `Altenpflegerin`.
    let is_part = own.len() == 1 && text.chars().count() >= PART_LETTERS;
    let parts = if is_part { titles::german_forms(&text) } else { Vec::new() };
    Term {
        words: own.filter(|at| !is_filler(words[*at])).map(spellings).collect(),
        in_heading: parts.iter().flat_map(|part| inside(part)).collect(),
        in_text: Vec::new(),
        text,
        sense,
    }
}

/// A star that cannot stand for letters is punctuation: `5* hotel`.
fn exact(text: &str) -> Option<Words> {
    text.parse().or_else(|_| Words::plain(text)).ok()
}

fn inside(word: &str) -> Vec<Key> {
    format!("*{word}*").parse().map(|words: Words| words.keys()).unwrap_or_default()
}

/// `Erzieher` of `Erzieher/-in` and `Erzieher*innen`.
fn without_gender(word: &str) -> &str {
    let is_ending = |(_, ending): &(&str, &str)| GENDER_ENDINGS.contains(&ending.trim_start_matches('-'));
    word.rsplit_once(['/', '*', ':', '_']).filter(is_ending).map_or(word, |(stem, _)| stem)
}

fn is_filler(word: &str) -> bool {
    let key = wording::key(word);
    wording::is_link(&key) || LEADING.contains(&key.as_str())
}

/// Whether a word says nothing of the job: in `porter jobs near me` all but the first. A job coach keeps his word.
fn is_ignored(words: &[&str], at: usize) -> bool {
    let key = wording::key(words[at]);
    let ends_phrase = || {
        words.get(at + 1).is_none_or(|next| {
            is_filler(next) || name(&[*next], false).is_some_and(|term| !matches!(term.sense, Sense::Work(_)))
        })
    };
    is_filler(words[at])
        || key == "me" && at > 0 && is_filler(words[at - 1])
        || JOBS.contains(&key.as_str()) && (words[at].ends_with(['s', 'S']) || ends_phrase())
}

/// In a list, kinds of work are alternatives. So are towns, and hours. Filters and exclusions hold for all of it.
fn listed(items: Vec<Tree<Term>>) -> Tree<Term> {
    let (mut kinds, mut rest): (Vec<Tree<Term>>, Vec<Tree<Term>>) = Default::default();
    for item in items {
        let terms = if let Tree::All(terms) = item { terms } else { vec![item] };
        let (common, own): (Vec<_>, Vec<_>) =
            terms.into_iter().partition(|term| is_filter(term) || matches!(term, Tree::Not(_)));
        if own.iter().any(names_work) {
            kinds.push(all(own));
        } else {
            rest.extend(own);
        }
        rest.extend(common);
    }
    let towns = any(rest.extract_if(.., |term| matches!(sense(term), Some(Sense::Town(_)))).collect());
    let hours = any(rest.extract_if(.., |term| matches!(sense(term), Some(Sense::Hours(_)))).collect());
    all([any(kinds)].into_iter().chain(rest).chain([towns, hours]).collect())
}

fn names_work(search: &Tree<Term>) -> bool {
    match search {
        Tree::All(parts) | Tree::Any(parts) => parts.iter().any(names_work),
        Tree::Not(_) => false,
        Tree::Term(term) => matches!(term.sense, Sense::Work(_)),
    }
}

fn is_filter(search: &Tree<Term>) -> bool {
    match search {
        Tree::Any(parts) => parts.iter().all(is_filter),
        _ => sense(search).is_some_and(Sense::is_filter),
    }
}

pub(super) fn is_empty(search: &Tree<Term>) -> bool {
    matches!(search, Tree::All(parts) if parts.is_empty())
}

fn sense(search: &Tree<Term>) -> Option<&Sense> {
    if let Tree::Term(term) = search { Some(&term.sense) } else { None }
}

fn all(parts: Vec<Tree<Term>>) -> Tree<Term> {
    let flat = parts.into_iter().flat_map(|part| match part {
        Tree::All(inner) => inner,
        other => vec![other],
    });
    let mut parts: Vec<Tree<Term>> = flat.collect();
    if parts.len() == 1 { parts.remove(0) } else { Tree::All(parts) }
}

fn any(mut parts: Vec<Tree<Term>>) -> Tree<Term> {
    parts.retain(|part| !is_empty(part));
    if parts.len() < 2 { all(parts) } else { Tree::Any(parts) }
}

fn not(part: Tree<Term>) -> Tree<Term> {
    if is_empty(&part) { part } else { Tree::Not(Box::new(part)) }
}
