//! The employers that a CV names, for its owner to hide from. Hiding from one too many is the safe error.

use serde::{Deserialize, Serialize};

use super::{Period, entry::pieces, is_among, language::words, own::JOINING};
use crate::{limits::CV_TITLES_MAX, place, stems::normalised, text::shown};

/// Words of an employer's name.
const NAME_WORDS: usize = 8;
/// Lines between a job and its employer. A name that is not sure must be nearer.
const REACH: usize = 3;
/// The longest word before a dot that is taken for an abbreviation.
const ABBREVIATION_BYTES: usize = 4;
/// Names that are offered as the latest employer.
const LATEST: usize = 4;
/// What stands beside a job title and names nobody, normalised.
const NO_NAMES: &str = "company name city state employer remote hybrid freelance self employed full part time contract \
    permanent temporary internship to and till until date ongoing responsibilities duties achievements \
    description position role designation title duration period organisation organization location years \
    year months month held job from industry subject e mail professional work worked working currently presently \
    experience vollzeit teilzeit bis";
/// The legal forms that end the names of organisations, in lower case and without dots.
#[doc(hidden)]
pub const LEGAL_FORMS: &str = "ab ag bv cic co corp corporation eg ev gbr ggmbh gmbh inc incorporated kg kgaa limited llc llp \
    lp ltd mbh nv ohg oy plc pty sa sarl sas se srl ug";
/// Further parts of legal forms.
const FORM_PARTS: &str = "pvt pte wll";
/// Other words of organisations' names.
const ORGANISATIONS: &str = "group trust hospital bank university council";
/// Prepositions and labels after which an employer stands.
const INTRODUCERS: &str =
    "at bei chez presso bij company organisation organization employer arbeitgeber firma";

/// Guesses at a CV's employers. They quote the document, so they are never stored.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Employers {
    /// Each name that may be the present or last employer's.
    pub latest: Vec<String>,
    /// The others, the later first.
    pub earlier: Vec<String>,
}

/// Where a CV states a job, by its title or only by its dates.
pub(super) struct Anchor<'c> {
    pub line: usize,
    pub title: &'c str,
    pub period: Period,
}

/// How far a text is from surely naming an organisation.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Doubt {
    /// It has a legal form or the like, or is introduced as an employer.
    Sure,
    Name,
    /// `Investment Compliance`
    PerhapsDepartment,
}

struct Candidate {
    name: String,
    doubt: Doubt,
    /// In lines from its job.
    distance: usize,
}

impl Employers {
    /// Those of a structured CV's entries. Where no entry has dates, the first is the latest.
    pub fn listed(entries: &[(String, Option<Period>)]) -> Employers {
        let (mut employers, last) = (Employers::default(), entries.iter().filter_map(|one| one.1).max());
        for (at, (name, period)) in entries.iter().enumerate() {
            let is_latest = last.zip(*period).map_or(at == 0, |(last, own)| !last.ends_after(own));
            employers.add(name.clone(), is_latest);
        }
        employers
    }

    /// Those of a text. `anchors` are in order, the latest first, and `history` are the lines of the work history.
    pub(super) fn of(anchors: &[Anchor<'_>], lines: &[&str], history: &[usize]) -> Employers {
        let mut employers = Employers::default();
        for anchor in anchors {
            let is_latest = !anchors.iter().any(|other| other.period.ends_after(anchor.period));
            let near = candidates(anchor.line, anchor.title, anchors, lines);
            // Of the latest job all are offered, unless another is as near and as sure, and better in one respect.
            let is_best = |one: &&Candidate| {
                let (own, mut others) =
                    ((one.doubt, one.distance), near.iter().map(|it| (it.doubt, it.distance)));
                !others.any(|other| other != own && other.0 <= own.0 && other.1 <= own.1)
            };
            for one in near.iter().filter(is_best).take(if is_latest { LATEST } else { 1 }) {
                employers.add(one.name.clone(), is_latest);
            }
        }
        // The present job may have no dates that can be read: `Currently working at`, `Jan '21 - till date`.
        let sure = |at: usize| {
            candidates(at, "", anchors, lines).into_iter().next().filter(|one| one.doubt == Doubt::Sure)
        };
        let is_free = |at: &usize| anchors.iter().all(|anchor| anchor.line != *at);
        let present = (0..lines.len()).filter(is_free).filter(|at| speaks_of_present(lines[*at]));
        for one in present.take(CV_TITLES_MAX).filter_map(sure).filter(|one| one.distance < REACH) {
            employers.add(one.name, true);
        }
        // Most CVs begin with the latest job. The heading of the work history may be an unknown one.
        let anywhere = (0..lines.len()).filter(|_| employers.latest.is_empty());
        let first =
            history.iter().copied().chain(anywhere).find_map(|at| sure_names(lines[at]).into_iter().next());
        if let Some(name) =
            first.filter(|name| employers.latest.is_empty() || !employers.earlier.contains(name))
        {
            employers.add(name, true);
        }
        employers
    }

    /// Adds a name unless it is known. An earlier one may become a latest.
    pub fn add(&mut self, name: String, is_latest: bool) {
        if self.latest.contains(&name) {
            return;
        }
        if is_latest && self.latest.len() < LATEST {
            self.earlier.retain(|known| *known != name);
            self.latest.push(name);
        } else if !self.earlier.contains(&name) {
            self.earlier.push(name);
        }
    }

    /// All names, the latest first.
    pub fn names(&self) -> impl Iterator<Item = &String> {
        self.latest.iter().chain(&self.earlier)
    }
}

/// The names on and around a line, up to the next jobs. The surest come first, and of these the nearest.
fn candidates(line: usize, title: &str, anchors: &[Anchor<'_>], lines: &[&str]) -> Vec<Candidate> {
    let is_free = |at: &usize| *at < lines.len() && anchors.iter().all(|other| other.line != *at);
    let below = (line + 1..=line + REACH).take_while(is_free);
    let above = (line.saturating_sub(REACH)..line).rev().take_while(is_free);
    let mut found = Vec::new();
    for at in [line].into_iter().chain(below).chain(above) {
        let distance = at.abs_diff(line);
        let text = if title.is_empty() { lines[at].to_owned() } else { lines[at].replacen(title, "|", 1) };
        let sure = sure_names(&text).into_iter();
        found.extend(sure.map(|name| Candidate { name, doubt: Doubt::Sure, distance }));
        if distance == 0 || distance < REACH && !is_duty(&text) {
            for name in parts(&text)
                .into_iter()
                .filter(|part| is_name(part) && !ends_sentence(part) && !super::is_title(part))
            {
                found.push(Candidate { doubt: doubt(&name), name: shown(&name), distance });
            }
        }
    }
    found.sort_by_key(|one| (one.doubt, one.distance));
    found
}

/// The runs of capitalised words in a line that end in a legal form, or are introduced as an employer.
fn sure_names(line: &str) -> Vec<String> {
    let mut found = Vec::new();
    for part in parts(line) {
        let all: Vec<&str> = part.split(' ').collect();
        let is_break = |at: usize| {
            let word = bare(all[at]);
            let is_prose = !all[at].contains(char::is_uppercase) && !word.is_empty();
            is_among("as from by m/s", &word)
                || is_among("in for", &word) && leads_to_employer(at.checked_sub(1).map(|at| all[at]))
                || is_prose && !is_among(JOINING, &word) && !is_legal_form(all[at])
        };
        let breaks = (0..all.len()).filter(|at| is_break(*at)).chain([all.len()]);
        let mut start = 0;
        for end in breaks {
            let run = &all[std::mem::replace(&mut start, end + 1)..end];
            let Some(first) = run.iter().position(|word| word.contains(char::is_uppercase)) else { continue };
            let form = run.iter().rposition(|word| is_legal_form(word)).filter(|at| *at > first);
            let last = form.or_else(|| run.iter().rposition(|word| word.contains(char::is_uppercase)));
            let name = run[first..=last.unwrap_or(first)].join(" ");
            let is_introduced = || line.find(&name).is_some_and(|at| introduces(&line[..at]));
            if (form.is_some() || is_introduced()) && is_name(&name) {
                found.push(shown(&name));
            }
        }
    }
    found
}

/// A line cut at dates, separators, commas, dashes and quotation marks.
fn parts(line: &str) -> Vec<String> {
    let pieces = pieces(line);
    let parts = pieces.iter().flat_map(|piece| piece.split([',', '–', '—', '“', '”', '"']));
    let parts = parts.flat_map(|part| part.split(" - "));
    parts.map(|part| part.trim_matches([' ', '-']).trim_start_matches("to ").to_owned()).collect()
}

/// Whether an employer's name follows these words.
fn introduces(before: &str) -> bool {
    let plain = normalised(before);
    let told = words(&plain).filter(|word| !is_among("name m s", word) && word.parse::<u8>().is_err());
    let mut told = Vec::from_iter(told).into_iter().rev();
    told.next().is_some_and(|last| {
        is_among(INTRODUCERS, last) || is_among("with for in", last) && leads_to_employer(told.next())
    })
}

/// `worked in`, `Engineer with`, but not `Partners in Health` or `liaised with`.
fn leads_to_employer(before_preposition: Option<&str>) -> bool {
    before_preposition.is_none_or(|word| {
        ["work", "employ"].iter().any(|start| bare(word).starts_with(start)) || super::ends_in_person(word)
    })
}

fn speaks_of_present(line: &str) -> bool {
    let plain = normalised(line);
    let is_work = words(&plain).any(|word| word.starts_with("work") || is_among(INTRODUCERS, word));
    Period::of(line).is_some_and(Period::is_ongoing)
        || ["till date", "to date", "to present", "- present", "– present"]
            .iter()
            .any(|end| plain.contains(end))
        || is_work && words(&plain).any(|word| is_among("current currently present presently", word))
}

/// Whether a line describes work: `Managed the stock`.
pub(super) fn is_duty(line: &str) -> bool {
    line.split(' ').filter(|word| word.len() > 3 && word.chars().all(char::is_lowercase)).count() > 1
}

/// `Supervise Cast Members.`, but not `Sample Engg.`
fn ends_sentence(text: &str) -> bool {
    let last = text.rsplit(' ').next().and_then(|word| word.strip_suffix('.'));
    last.is_some_and(|word| word.len() > ABBREVIATION_BYTES && !word.contains('.'))
}

/// Whether it is written as a name, and is neither a label nor a place.
fn is_name(text: &str) -> bool {
    let all: Vec<&str> = text.split(' ').filter(|word| word.contains(char::is_alphabetic)).collect();
    let capitalised =
        all.iter().filter(|word| word.contains(char::is_uppercase) || is_legal_form(word)).count();
    let is_place =
        || text.len() == 2 || place::country(text).found().is_some() || place::find(text).found().is_some();
    (1..=NAME_WORDS).contains(&all.len())
        && all[0].contains(char::is_uppercase)
        && 2 * capitalised > all.len()
        && !words(&normalised(text)).all(|word| is_among(NO_NAMES, word) || is_of_organisation(word))
        && !is_place()
}

fn doubt(name: &str) -> Doubt {
    let plain = normalised(name);
    let is_department = || words(&plain).all(|word| word == "and" || super::is_title_word(word));
    match words(&plain).skip(1).any(|word| is_among(ORGANISATIONS, word)) {
        // With a legal form, the sure name is a part of this one.
        true if !words(&plain).any(is_legal_form) => Doubt::Sure,
        _ if is_department() => Doubt::PerhapsDepartment,
        _ => Doubt::Name,
    }
}

fn is_of_organisation(word: &str) -> bool {
    is_legal_form(word) || is_among(ORGANISATIONS, word)
}

/// Also `L.L.C.` and `Pvt.Ltd.`
fn is_legal_form(word: &str) -> bool {
    let word = bare(word);
    is_among(LEGAL_FORMS, &word) || is_among(FORM_PARTS, &word) || word.ends_with("ltd")
}

/// A word in lower case, without dots and without the marks around it.
fn bare(word: &str) -> String {
    word.replace('.', "").trim_matches(|c: char| !c.is_alphanumeric()).to_lowercase()
}
