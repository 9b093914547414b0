//! The occupations that a CV states, from the job titles in it.

use std::collections::BTreeMap;

use super::{
    CENTRED_ROWS, CLEAR_GIST, CLEAR_OVERLAP, ENGLISH, NO_HEADS, PRIORS, SAME_FIELD, TOPIC_ROWS, Title,
    TitleIndex, best, heaviest, is_among, is_head_word,
    language::{self, words},
    without_noise,
};
use crate::{
    limits::{OCCUPATIONS_MAX, TITLE_BYTES_MAX},
    linking::{Embedding, occupation_id},
    skill::{Level, SkillId},
    stems::normalised,
};

/// Titles that count: the n-th counts 1/n^1.5, so later ones change nothing.
const TITLES: u32 = 8;
/// Lines at the top of a CV, where people state what they are.
const HEAD_LINES: usize = 3;
/// Lines from which a text is a whole CV.
const FULL_LINES: usize = 10;
/// The first title without a date counts as much as the one in this place with a date.
const UNDATED_PLACE: u32 = 3;
/// Words of a piece of a line that may be a title.
const TITLE_WORDS: usize = 7;
/// Points behind the best at which a second reading of a title weighs nothing, and the same for a preferred title.
const SPAN: i32 = 600;
const EXACT_SPAN: i32 = 300;
/// The cosine from which a profile of one line, such as "Public Relations", states an occupation.
const CLEAR_HEADLINE: i32 = 550;
/// Readings of one title that count.
const READINGS: usize = 3;
/// How far a later reading's cosine with the whole CV may fall below that of the first.
const SUPPORT_MARGIN: i32 = 180;

/// Common surnames that are also trades, normalised.
const SURNAMES: &str = "archer baker barber bishop brewer butcher butler carpenter carter carver chandler cook cooper dean draper \
    dyer farmer fisher forester fowler fuller gardener glazier glover goldsmith hunter judge marshal mason merchant miller painter \
    porter potter priest sawyer sergeant shepherd shoemaker singer skinner slater smith steward tailor tanner thatcher turner \
    usher walker weaver backer bauer bergmann fischer fleischer forster gartner gerber jager kaufmann kellner koch maurer metzger \
    muller richter schafer schlosser schmied schneider schreiner schuster tischler weber zimmermann barbero herrero pastor sastre \
    zapatero berger boucher boulanger charpentier couturier marchand meunier fabbro muratore pastore bakker boer brouwer kok \
    kuiper molenaar schipper smid timmerman visser ciesla gornik kowal krawiec rybak ferreiro cioban dulgher morar";

/// Words that end a title: those of dates, and those before an employer.
const SEPARATORS: &str = "jan january feb february mar march apr april may jun june jul july aug august sep sept september oct \
    october nov november dec december present current today now since at with bei chez presso bij seit heute depuis desde";

/// An occupation that a CV states.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Held {
    /// The occupation.
    pub occupation: SkillId,
    /// Its part of the work history, in thousandths.
    pub weight: u32,
    /// The level at which to claim it: 3 for the main occupation, less for earlier and lesser ones.
    pub level: Level,
    /// The job title that it was read from. Empty if the CV has none, and it was inferred from the whole text.
    pub line: String,
}

/// The occupations in the lines of a CV, the main one first. `gist` is that of an English CV.
pub fn held(lines: &[&str], gist: Option<&Embedding>) -> Vec<Held> {
    let language = if gist.is_some() { ENGLISH } else { language::of_document(lines.iter().copied()) };
    let topical: Vec<i32> =
        gist.iter().flat_map(|gist| TOPIC_ROWS.iter().map(|row| gist.cosine(row))).collect();
    let mut found: BTreeMap<usize, (u32, String)> = BTreeMap::new();
    // Titles beside a date or at the top are jobs. Others may be a skill, a course or somebody else's job, and count less.
    let mut places = [0, UNDATED_PLACE - 1];
    let (mut doubtful, mut has_name) = (None, false);
    for (at, line) in lines.iter().enumerate() {
        let is_job =
            at < HEAD_LINES || lines[at - 1..lines.len().min(at + 2)].iter().any(|line| has_year(line));
        let place = &mut places[usize::from(!is_job)];
        let Some((written, title)) = (*place < TITLES).then(|| title_in(line, language, is_job)).flatten()
        else {
            continue;
        };
        let is_dated = has_year(line) || is_job && at >= HEAD_LINES;
        if !is_dated && may_be_name(&title) {
            // "Baker" alone is a headline only if the CV states no other job.
            doubtful = doubtful.or(title.is_exact().then_some((written, title)));
            has_name = true;
            continue;
        }
        *place += 1;
        let (mut points, percent) = (title.points(), title.gist_percent());
        points.iter_mut().zip(&topical).for_each(|(points, cosine)| *points += cosine * percent / 100);
        let span = if title.is_exact() { EXACT_SPAN } else { SPAN };
        let mut readings = plausible(best(&points, READINGS, span), &topical);
        // Further readings of a title that is like no known one are guesses about a person.
        if title.overlaps.best < CLEAR_OVERLAP && lines.len() >= FULL_LINES && !topical.is_empty() {
            readings.truncate(1);
        }
        for (number, weight) in readings {
            found.entry(number).or_insert_with(|| (0, written.clone())).0 +=
                100 * weight / (10_000 * place.pow(3)).isqrt();
        }
    }
    if let Some((written, title)) = doubtful.filter(|_| found.is_empty()) {
        found.insert(title.overlaps.exact[0], (1000, written));
    }
    let least = match lines {
        [only] if !only.contains(',') && !has_name => CLEAR_HEADLINE,
        _ if lines.len() >= FULL_LINES => CLEAR_GIST,
        _ => i32::MAX,
    };
    if found.is_empty() && topical.iter().any(|cosine| *cosine >= least) {
        let points: Vec<i32> =
            topical.iter().zip(PRIORS).map(|(cosine, prior)| 2 * cosine + i32::from(*prior)).collect();
        found.extend(
            best(&points, 1, SPAN).into_iter().map(|(number, weight)| (number, (weight, String::new()))),
        );
    }
    let parts =
        heaviest(found.iter().map(|(number, (weight, _))| (*number, *weight)).collect(), OCCUPATIONS_MAX);
    let main = parts.first().map_or(1, |(_, weight)| (*weight).max(1));
    let held = |(place, (number, weight)): (usize, (usize, u32))| {
        let level = match 100 * weight / main {
            _ if place == 0 => 3,
            35.. => 2,
            15.. => 1,
            _ => return None,
        };
        let line = found.remove(&number)?.1;
        Some(Held { occupation: occupation_id(number), weight, level: Level::try_from(level).ok()?, line })
    };
    parts.into_iter().enumerate().filter_map(held).collect()
}

/// The readings that are in the field of the first, or that the whole CV supports about as well.
fn plausible(mut readings: Vec<(usize, u32)>, topical: &[i32]) -> Vec<(usize, u32)> {
    if let Some(&(first, _)) = readings.first() {
        readings.retain(|(number, _)| {
            CENTRED_ROWS[*number].cosine(&CENTRED_ROWS[first]) >= SAME_FIELD
                || topical.get(*number).is_some_and(|cosine| 3 * cosine >= 2 * topical[first])
        });
    }
    if let Some(&(first, _)) = readings.first().filter(|_| !topical.is_empty()) {
        readings.retain(|(number, _)| topical[*number] >= topical[first] - SUPPORT_MARGIN);
    }
    heaviest(readings, READINGS)
}

/// Whether what looks like a title may be a person's name. As an occupation it would publish their surname.
fn may_be_name(title: &Title) -> bool {
    if title.overlaps.is_known && title.text.contains(' ') {
        return false;
    }
    let index = TitleIndex::of(title.language);
    let is_given_name = |word: &str| word.len() <= 9 && !index.has_word(word);
    words(&title.text).any(|word| is_among(SURNAMES, word))
        || matches!(words(&title.text).collect::<Vec<_>>()[..], [first, _] if is_given_name(first))
}

fn has_year(line: &str) -> bool {
    let mut numbers = line.split(|c: char| !c.is_ascii_digit());
    numbers.any(|number| number.len() == 4 && (number.starts_with("19") || number.starts_with("20")))
}

/// The first short piece of a line that names a person at work and is half of a known title.
fn title_in(line: &str, language: usize, is_job: bool) -> Option<(String, Title)> {
    let is_short = |piece: &String| piece.len() <= TITLE_BYTES_MAX && words(piece).count() <= TITLE_WORDS;
    let candidates = pieces(line).into_iter().take(3).flat_map(|piece| {
        // "Manager, Investments" is a title as a whole; in "Staff nurse, Northgate Infirmary" the first part is.
        let parts: Vec<&str> =
            piece.split([',', '–', '—']).flat_map(|part| part.split(" - ")).map(str::trim).collect();
        let mut readings: Vec<String> = Vec::new();
        for (at, part) in parts.iter().enumerate().take(if parts.len() > 5 { 0 } else { 3 }) {
            if let (1, Some(next)) = (words(&without_noise(part)).count(), parts.get(at + 1))
                && ends_in_head(part, language)
                && !Title::new(part, Some(language)).is_exact()
            {
                readings.push(format!("{part}, {next}"));
            }
            readings.push((*part).to_owned());
        }
        readings
    });
    candidates.filter(is_short).find_map(|piece| {
        let is_prose =
            piece.starts_with(char::is_lowercase) && !piece.starts_with("iOS") || piece.ends_with('.');
        let is_other =
            ["associate of", "associate in", "master of", "doctor of", "reporting to", "reported to"]
                .iter()
                .any(|start| piece.to_lowercase().starts_with(start))
                || is_among("advisor adviser supervisor mentor", &piece.to_lowercase())
                    && line.contains(&format!("{piece}:"))
                || line.contains(&format!(" with {piece}"));
        let title = (!is_prose && !is_other).then(|| Title::new(&piece, Some(language)))?;
        let is_one = title.is_exact()
            || title.overlaps.best >= 500 && ends_in_head(&piece, title.language)
            || is_job && title.overlaps.is_known && has_agent_suffix(&title.text);
        // A single word is a title only if it is a known one, and no chance abbreviation.
        let is_one = is_one
            && (title.text.contains(' ')
                || title.is_exact()
                || title.overlaps.is_known && piece.len() > 3
                || piece.len() > 12);
        is_one.then_some((piece, title))
    })
}

/// Whether a word for a person at work stands where a title has it. In English that is last, or before "of" or a comma.
fn ends_in_head(piece: &str, language: usize) -> bool {
    piece.split([',', '/', '&', '-']).map(without_noise).any(|part| {
        let words: Vec<&str> = words(&part).collect();
        let is_last = |at: usize| words.get(at + 1).is_none_or(|next| is_among("of for in and", next));
        words
            .iter()
            .enumerate()
            .any(|(at, word)| (language != ENGLISH || is_last(at)) && is_head_word(language, word))
    })
}

/// Whether it ends as English words for people do. "Server" and "processor" are jobs only within a known title.
fn has_agent_suffix(text: &str) -> bool {
    ["ist", "man", "er", "or"].iter().any(|end| text.ends_with(end)) && !is_among(NO_HEADS, text)
}

/// A line cut at dates, column gaps and separators.
fn pieces(line: &str) -> Vec<String> {
    let is_separator = |word: &&str| {
        word.chars().filter(char::is_ascii_digit).count() > 1
            || is_among(SEPARATORS, &normalised(word.trim_matches(|c: char| !c.is_alphabetic())))
    };
    let mut found = Vec::new();
    for cell in line.split(['|', '(', ')', ':', ';', '\t', '•', '·', '@']).flat_map(|cell| cell.split("  "))
    {
        for run in cell.split_whitespace().collect::<Vec<_>>().split(is_separator) {
            let piece = run.join(" ");
            let piece = piece.trim_matches(|c: char| !c.is_alphanumeric() && c != '.');
            if piece.len() > 2 || piece.len() == 2 && piece.chars().all(char::is_uppercase) {
                found.push(piece.to_owned());
            }
        }
    }
    found
}
