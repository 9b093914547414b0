//! The highest completed education that a CV states.

use super::sections::{Outline, Part, Section};
use crate::{career::Education, stems::normalised, text::shown, titles::Period};

/// Names of qualifications, normalised and without dots. One that ends in `*` may go on.
const NAMES: [(Education, &str); 5] = [
    (
        Education::Doctorate,
        "phd|ph d|dphil|doctorate|doctor of|doctoral degree|doctorat|doctorado|dottorato|doutorado|edd|pharmd|\
        dr rer|dr ing|dr med",
    ),
    (
        Education::Master,
        "master of|master in|master s|masters of|masters in|masters degree|master degree|master en|master 2|msc|m sc|mba|meng|m eng|mtech|\
        m tech|mca|mcom|m com|mphil|mres|llm|msn|msw|mph|mfa|magister|laurea magistrale|mestrado|\
        dipl ing",
    ),
    (
        Education::Bachelor,
        "bachelor*|bsc|b sc|beng|b eng|btech|b tech|bca|bcom|b com|bba|bsn|bfa|bsba|bsee|bsme|llb|bpharm|\
        b pharm|barch|grado en|licenciatura|laurea triennale|licencjat|bacharel*",
    ),
    (
        Education::School,
        "high school|secondary school|higher secondary|ged|gcse*|a level*|abitur|fachabitur|\
        fachhochschulreife|realschul*|hauptschul*|mittlere reife|matura|baccalaureat|bachillerato|hsc|ssc|\
        havo|vwo",
    ),
    (
        Education::Vocational,
        "associate of|associate in|associate s|associates|associate degree|aas|apprenticeship|nvq|svq|btec|\
        hnc|hnd|city guilds|city and guilds|vocational|ausbildung zu*|ausbildung als|berufsausbildung|\
        lehre als|lehre zu*|gesellen*|meisterbrief|meisterprufung|bts|dut|formacion profesional|\
        grado superior|grado medio|mbo|iti",
    ),
];
/// Abbreviations that are also states and products.
const SHORT: [(Education, &str); 3] = [
    (Education::Master, "MA MS ME MEd"),
    (Education::Bachelor, "BA BS BE BEd"),
    (Education::Vocational, "AA"),
];
/// What says that it is not completed.
const UNFINISHED: &str = "expected|anticipated|pursuing|candidate|in progress|ongoing|currently|enrolled|incomplete|unfinished|\
    not completed|did not|dropped out|towards|toward|some college|credits|student|reading for|undergraduate|voraussichtlich|abgebrochen|ohne abschluss|\
    en cours|en curso|cursando|in corso";
/// Where somebody may have earned a degree that is not understood.
const UNIVERSITIES: &str =
    "universit*|universid*|hochschule|fachhochschule|studium|degree|postgraduate|post graduate";

/// The highest completed education in the entries of a CV's education, with its line. `year` is the present one.
///
/// A school or a vocational qualification is the answer only if no university may have given more.
pub fn highest_education(lines: &[&str], year: Option<u16>) -> Option<(Education, String)> {
    let plain: Vec<String> = lines.iter().map(|line| plain(line)).collect();
    let named: Vec<Option<Education>> =
        lines.iter().zip(&plain).map(|(line, plain)| named(line, plain)).collect();
    let is_open = |at: usize| {
        has(&plain[at], UNFINISHED) || Period::of(lines[at]).is_some_and(|period| period.lasts_beyond(year))
    };
    let is_finished = |at: usize| {
        let is_own = |near: &usize| *near < lines.len() && named[*near].is_none();
        // Dates stand on its line, or else on the nearest ones.
        let near = [Some(at + 1), at.checked_sub(1), Some(at + 2)].into_iter().flatten().filter(is_own);
        let dated = [at].into_iter().chain(near).find(|at| Period::of(lines[*at]).is_some());
        !is_open(at) && !dated.is_some_and(is_open)
    };
    let finished = (0..lines.len()).filter_map(|at| named[at].filter(|_| is_finished(at)).zip(Some(at)));
    let (education, at) = finished.rev().max_by_key(|(education, _)| *education)?;
    let is_unexplained = |at: usize| {
        let near = &named[at.saturating_sub(1)..lines.len().min(at + 2)];
        has(&plain[at], UNIVERSITIES) && near.iter().flatten().all(|one| *one == Education::School)
    };
    (education >= Education::Bachelor || !(0..lines.len()).any(is_unexplained))
        .then(|| (education, shown(lines[at])))
}

/// That of a CV's text. Without a heading for its education, only lines that begin with a degree count.
pub(super) fn of(outline: &Outline) -> Option<(Education, String)> {
    let mut lines: Vec<&str> = outline
        .sentences
        .iter()
        .filter(|one| one.part == Part::Education)
        .map(|one| one.text.as_str())
        .collect();
    if lines.is_empty() {
        let begins_with_degree = |text: &&str| {
            let start = Vec::from_iter(text.split(' ').take(2)).join(" ");
            named(&start, &plain(&start)).is_some_and(|education| education >= Education::Bachelor)
        };
        let outside = outline.sentences.iter().filter(|one| one.section != Section::Skills);
        lines = outside.map(|one| one.text.as_str()).filter(begins_with_degree).collect();
    }
    highest_education(&lines, outline.year)
}

/// Its words without dots, each between spaces.
fn plain(line: &str) -> String {
    let text = normalised(line).replace('.', "");
    let words = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    words.fold(" ".to_owned(), |all, word| all + word + " ")
}

fn has(plain: &str, names: &str) -> bool {
    names.split('|').any(|name| plain.contains(&format!(" {}", format!("{name} ").trim_end_matches("* "))))
}

fn named(line: &str, plain: &str) -> Option<Education> {
    let long = NAMES.iter().filter(|(_, names)| has(plain, names)).map(|(education, _)| *education).max();
    let diploma = || has(plain, "diploma in|diploma of").then_some(Education::Vocational);
    let long = long.or_else(|| diploma().filter(|_| !has(plain, "graduate|postgraduate|pg")));
    // A form's field may hold the one word.
    let alone = line
        .split([',', ':'])
        .next()
        .filter(|first| ["master", "masters"].contains(&first.trim().to_lowercase().as_str()))
        .map(|_| Education::Master);
    let words: Vec<&str> =
        line.split([' ', '(', ')', ':', '|', '/']).filter(|word| !word.is_empty()).collect();
    let short = |(at, word): (usize, &&str)| {
        let (bare, next) = (word.replace(['.', ','], ""), words.get(at + 1).copied().unwrap_or_default());
        let follows_town = at > 0 && words[at - 1].ends_with(',') && next != "in" && bare.starts_with('M');
        let is_product = ["Office", "Excel", "Word", "Project", "SQL", "Access"]
            .contains(&next.trim_end_matches([',', '.']));
        let is_meant = word.trim_end_matches(['.', ',']).contains('.') || !follows_town && !is_product;
        let known = SHORT.iter().find(|(_, names)| is_meant && names.split(' ').any(|name| name == bare));
        known.map(|(education, _)| *education)
    };
    long.or(alone).max(words.iter().enumerate().filter_map(short).max())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_is_completed_counts() {
        use Education::{Bachelor, Doctorate, Master, School, Vocational};
        for (text, expected) in [
            ("Ph.D. in Chemistry, 2019\nB.S. Chemistry, 2014", Some(Doctorate)),
            ("MSc Nursing (expected 2028)\nBSc (Hons) Nursing, 2019", Some(Bachelor)),
            ("Master of Science\nSample University\n2025 - present\nBA History\n2020", Some(Bachelor)),
            ("MS in Statistics, Sample University", Some(Master)),
            ("BS Biology, Sample College, Boston, MA", Some(Bachelor)),
            ("High School Diploma\nMS Office course", Some(School)),
            ("High School Diploma\nMS Office, Tally", Some(School)),
            ("Masters : Administration\nB.S. Business", Some(Master)),
            ("NVQ Level 3 Electrical Installation\n8 GCSEs", Some(Vocational)),
            ("Ausbildung zur Pflegefachfrau, 2015 - 2018", Some(Vocational)),
            ("Physics\nSample University\n2010\nLeeds\nHigh School Diploma", None),
            ("Scrum Master course", None),
        ] {
            let found = highest_education(&Vec::from_iter(text.lines()), Some(2027));
            assert_eq!(found.map(|(education, _)| education), expected, "{text}");
        }
    }
}
