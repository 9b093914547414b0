//! Which requirements are recognisably about the work, so that they can be offered as a question for applicants.
//!
//! There is no end to the ways of asking about a person, so the rule is the other way round: every word must be accounted
//! for. A word that these lists lack costs the recruiter some typing.

use std::ops::Range;

use super::words::Word;

/// When and where the work is done, and what permits it.
const TERMS: &str = "shift rota dawn night evening morning weekend weekday holiday overtime hour time schedule call start \
    available availability monday tuesday wednesday thursday friday saturday sunday office site onsite remote remotely \
    hybrid travel travelling commute relocate relocation drive driving driver car vehicle transport transportation permit \
    right eligible eligibility authorised authorisation schicht schichten schichtarbeit schichtdienst nachtdienst \
    nachtschicht wochenende wochenenden wochenendarbeit wochenenddienst rufbereitschaft vollzeit teilzeit \
    reisebereitschaft dienstreisen pkw arbeitserlaubnis";
const LICENCES: &str = "licence license licensure fuhrerschein fahrerlaubnis";
const EXPERIENCE: &str = "experience erfahrung berufserfahrung";
/// What else is had in a subject.
const ATTAINMENTS: &str = "degree bachelor master phd diploma qualification certification certified knowledge \
    understanding expertise proficiency proficient familiarity familiar experienced skilled ausbildung \
    berufsausbildung studium kenntnisse";
/// What is done in a place.
const MOVES: &str = "work travel commute relocate office";
const YEARS: &str = "year month jahr jahre";
/// Words that say nothing of a person. No negation and no word for "recent" is among them.
const NEUTRAL: &str = "and or to of in on at with as for from per is are be have has hold possess must should will you your \
    can able ability willing willingness required preferred preferably ideally essential desirable necessary needed \
    plus advantage advantageous beneficial minimum least more one two three four five six seven eight nine ten valid \
    current full part clean own reliable access legally flexible occasional occasionally regular rotating early late \
    including work working day week am pm class category b c ce d previous prior proven demonstrated relevant related \
    similar equivalent professional practical hands strong solid good excellent extensive basic advanced field \
    discipline role position high school college university associate ged up that may might include duties company \
    und oder zu zur zum im am mit als der die das von ein eine einen zwei drei funf mindestens mehrjahrige gute \
    fundierte abgeschlossene abgeschlossenes gultige gultiger klasse bereitschaft arbeit erforderlich";
/// A longer run of unknown words is more than the name of a subject.
const SUBJECT_WORDS: usize = 2;
/// From here on, a number may be an age.
const WORKING_AGE: u32 = 16;

/// Whether the words of `text` name a term of the work or an attainment, and nothing else but its subject.
pub(super) fn is_about_work(text: &str, words: &[Word<'_>]) -> bool {
    let has = |list: &str| words.iter().any(|word| is_of(word, list));
    let is_known = |word: &Word<'_>| {
        number(word).is_some()
            || [TERMS, LICENCES, EXPERIENCE, ATTAINMENTS, YEARS, NEUTRAL].iter().any(|list| is_of(word, list))
    };
    let mut at = 0;
    while let Some(word) = words.get(at) {
        let unknown = words[at..].iter().take_while(|word| !is_known(word)).count();
        let is_amount = text[word.at.end..].trim_start().starts_with('%')
            || words.get(at + 1).is_some_and(|next| is_of(next, "hour stunden"));
        if unknown > 0 && !is_subject(words, at..at + unknown)
            || number(word).is_some_and(|number| number >= WORKING_AGE && !is_amount)
        {
            return false;
        }
        at += unknown.max(1);
    }
    // Years of anything else, or "up to" some, may stand for an age.
    let is_duration_fair = !has(YEARS) || has(EXPERIENCE) && !has("up");
    is_duration_fair && [TERMS, LICENCES, EXPERIENCE, ATTAINMENTS].into_iter().any(has)
}

/// Whether these words stand where only a subject can: `degree in …`, `travel to …`, `years of … experience`, `… licence`.
fn is_subject(words: &[Word<'_>], run: Range<usize>) -> bool {
    let before =
        |back: usize, list: &str| run.start.checked_sub(back).is_some_and(|at| is_of(&words[at], list));
    let next = words.get(run.end).filter(|next| !next.follows_break);
    let precedes = |list: &str| next.is_some_and(|next| is_of(next, list));
    // "Experience of" is as often had in life as at work.
    let is_object = before(2, EXPERIENCE) && before(1, "in with as im mit als")
        || before(2, ATTAINMENTS) && before(1, "in with of im mit als")
        || before(2, MOVES) && before(1, "in to");
    let is_counted = before(1, YEARS) || before(2, YEARS) && before(1, "of");
    let is_kind = run.len() == 1 && (precedes(LICENCES) || precedes("driving office"));
    run.len() <= SUBJECT_WORDS
        && words[run.clone()].iter().all(|word| !word.follows_break)
        && next.is_none_or(|next| number(next).is_none())
        && (is_object || is_counted && precedes(EXPERIENCE) || is_kind)
}

/// Also in the plural. Other base forms would make a `car` of `caring`.
fn is_of(word: &Word<'_>, list: &str) -> bool {
    let singular = word.key.strip_suffix('s');
    list.split(' ').any(|listed| listed == word.key || listed.len() > 2 && Some(listed) == singular)
}

/// The number with which a word starts: `3+`, `6am`.
fn number(word: &Word<'_>) -> Option<u32> {
    word.key.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok()
}
