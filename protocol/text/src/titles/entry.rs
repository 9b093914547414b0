//! The job title in a line of a CV.

use super::{
    ENGLISH, GRADES, KNOWN, LANGUAGES, NO_HEADS, Title, history::LEARNERS, is_among, is_head_word,
    language::words, without_noise,
};
use crate::{limits::TITLE_BYTES_MAX, stems::normalised};

/// Words of a piece of a line that may be a title.
const TITLE_WORDS: usize = 7;
/// Words of an unknown title in another language than English.
const FOREIGN_WORDS: usize = 4;
/// The length from which a German or Dutch word is a compound.
const COMPOUND_BYTES: usize = 12;
/// The overlap from which the singular of a plural is a title.
const PLURAL_OVERLAP: u32 = 600;
const LABEL: &str = "job title ";
/// How degrees begin, normalised and without dots.
const DEGREES: &str = "btech mtech bsc msc beng meng bcom mcom bed barch bpharm bba mba bca mca phd dipl diploma diplom diplome bachelor \
    bachelors masters certificate";

/// Words for a student or a degree, normalised. Outside English the subject follows, and that is no job.
const STUDENTS: &str = "master student studentin studierende studierender studium estudiante etudiant etudiante studente studentessa \
    studentka estudante studenta";

/// Words that end a title: those of dates, and those before an employer.
const SEPARATORS: &str = "jan january feb february mar march apr april may jun june jul july aug august sep sept september oct \
    october nov november dec december present current today now since at with bei chez presso bij seit heute depuis desde";

/// The first short piece of a line that names a person at work. Away from a date it must be half of a known title.
pub(super) fn title_in(line: &str, language: usize, is_job: bool) -> Option<(String, Title)> {
    let is_short = |piece: &String| piece.len() <= TITLE_BYTES_MAX && words(piece).count() <= TITLE_WORDS;
    // A form's label may have lost its colon.
    let line = line
        .split_at_checked(LABEL.len())
        .filter(|(start, _)| start.eq_ignore_ascii_case(LABEL))
        .map_or(line, |(_, rest)| rest);
    let candidates = pieces(line).into_iter().take(3).flat_map(|piece| {
        // "Manager, Investments" is a title as a whole; in "Staff nurse, Northgate Infirmary" the first part is.
        let parts: Vec<&str> =
            piece.split([',', '–', '—']).flat_map(|part| part.split(" - ")).map(str::trim).collect();
        let mut readings: Vec<String> = Vec::new();
        for (at, part) in parts.iter().enumerate().take(if parts.len() > 5 { 0 } else { 3 }) {
            if let (1, Some(next)) = (words(&without_noise(part)).count(), parts.get(at + 1))
                && ends_in_head(part, language)
                && needs_field(&Title::new(part, Some(language)))
            {
                readings.push(format!("{part}, {next}"));
                // Of several fields, which make it too long, the first.
                let first = next.split_once(" and ").or(next.split_once(" AND ")).or(next.split_once(" & "));
                readings.extend(first.map(|(first, _)| format!("{part}, {first}")));
            }
            readings.push((*part).to_owned());
        }
        readings
    });
    candidates.filter(is_short).find_map(|piece| {
        // `2019 - 2023 Nurse. North Clinic`
        let is_alone =
            |bare: &&str| is_job && !bare.contains(' ') && Title::new(bare, Some(language)).is_exact();
        let piece = piece.strip_suffix('.').filter(is_alone).map_or(piece.clone(), str::to_owned);
        let is_prose =
            piece.starts_with(char::is_lowercase) && !piece.starts_with("iOS") || piece.ends_with('.');
        let is_other =
            ["reporting to", "reported to"].iter().any(|start| piece.to_lowercase().starts_with(start))
                || is_among("advisor adviser supervisor mentor", &piece.to_lowercase())
                    && line.contains(&format!("{piece}:"))
                || line.contains(&format!(" with {piece}"))
                || piece.contains(" by ")
                || language != ENGLISH
                    && words(&normalised(&piece)).next().is_some_and(|first| is_among(STUDENTS, first))
                || is_duty(&piece, line)
                || is_degree(&piece);
        // `Dynamic leader with ten years of` praises, and names no work.
        let is_praise = piece.rsplit_once(' ').is_some_and(|(before, last)| {
            words(&normalised(before)).all(|word| word == "and" || is_among(super::own::PRAISE, word))
                && last.starts_with(char::is_lowercase)
                && !Title::new(last, Some(language)).overlaps.is_known
        });
        let piece = is_job.then(|| singular(&piece, language)).flatten().unwrap_or(piece);
        let title = (!is_prose && !is_other && !is_praise).then(|| Title::new(&piece, Some(language)))?;
        // Among several words, a short one may be a surname.
        let is_compound = |word: &str| {
            let is_long = word.len() >= COMPOUND_BYTES && is_among("de nl", LANGUAGES[language]);
            names_person(word, language) && (word == title.text || is_long || is_head_word(language, word))
        };
        let is_one = title.is_exact()
            || (title.overlaps.best >= 500 || is_job && is_written_as_title(&piece))
                && ends_in_head(&piece, title.language)
            || is_job
                && title.language == ENGLISH
                && super::has_borrowing_head(&piece)
                && ends_in_head(&title.text, ENGLISH)
            || is_job && title.overlaps.is_known && has_agent_suffix(&title.text)
            // A compound that no classification has: `Frontendentwickler`, `Ambulanter Pflegeassistent`.
            || is_job && words(&title.text).count() <= FOREIGN_WORDS && words(&title.text).any(is_compound);
        // The classifications of other languages also list fields of work, and a trainee may learn anything.
        let is_one = is_one && (title.language == ENGLISH || is_foreign_job(&title));
        // A single word is a title only if it is a known one, and no chance abbreviation.
        let is_one = is_one
            && (title.text.contains(' ')
                || title.is_exact()
                || title.overlaps.is_known && piece.len() > 3
                || is_job && title.overlaps.best >= 300 && super::gender::is_person(&title.text, language)
                || piece.len() > 12);
        is_one.then_some((piece, title))
    })
}

/// Whether a word alone says too little, so that its field may follow a comma: `Director, Marketing`.
fn needs_field(title: &Title) -> bool {
    !title.is_exact() || title.text == "director"
}

/// Whether a word in another language than English names a person at work, other than one who learns it.
fn names_person(text: &str, language: usize) -> bool {
    // Adjectives have gender forms too: `Akademische Ausbildung`.
    let is_adjective =
        |word: &str| ["ische", "liche"].iter().any(|end| word.trim_end_matches('r').ends_with(end));
    words(text).any(|word| {
        super::gender::is_person(word, language) && !is_adjective(word) && !is_among(LEARNERS, word)
    })
}

/// Whether it is a verb and somebody else's title: `Supported Chief Operating Officer with reports`.
fn is_duty(piece: &str, line: &str) -> bool {
    piece.split_once(' ').is_some_and(|(verb, other)| {
        verb.ends_with("ed")
            && line.starts_with(&format!("{piece} with "))
            && !line.contains("year")
            && !verb.contains('-')
            && !is_among(super::own::PRAISE, &normalised(verb))
            && !crate::vocabulary::licence::has_word(verb)
            && super::is_preferred(other)
            && !super::is_known(piece)
    })
}

fn is_foreign_job(title: &Title) -> bool {
    let is_learner = |word: &str| is_among(LEARNERS, word);
    let is_head = |word: &str| !is_learner(word) && is_head_word(ENGLISH, word);
    names_person(&title.text, title.language)
        || words(&title.text).any(is_head)
        || title.overlaps.best >= KNOWN && !words(&title.text).all(is_learner)
}

/// Whether it begins as a degree does: `B.Tech`, `M. Tech`, `Dipl.-Ing.`.
pub(super) fn is_degree(piece: &str) -> bool {
    let plain = normalised(piece).replace(". ", "").replace('.', "");
    if plain == "master"
        || ["associate of", "associate in", "master of", "master in", "doctor of"]
            .iter()
            .any(|start| plain.starts_with(start))
    {
        return true;
    }
    let plain = ["b ", "m "]
        .iter()
        .find_map(|grade| Some(format!("{}{}", grade.trim(), plain.strip_prefix(grade)?)))
        .unwrap_or(plain);
    words(&plain).next().is_some_and(|first| is_among(DEGREES, first))
}

/// `Roofer` for `Roofers`, as classifications and official forms name a job.
pub(super) fn singular(piece: &str, language: usize) -> Option<String> {
    let singular =
        piece.strip_suffix(['s', 'S']).filter(|rest| language == ENGLISH && !rest.ends_with(['s', 'S']))?;
    let is_task = words(piece).next().is_some_and(|first| first.ends_with("ed") || first.ends_with("ing"));
    let last = normalised(words(singular).last()?);
    let is_one =
        !is_task && (is_head_word(ENGLISH, &last) || has_agent_suffix(&last) && singular.len() == last.len());
    let title = is_one.then(|| Title::new(singular, Some(language)))?;
    let is_title =
        if title.text.contains(' ') { title.overlaps.best >= PLURAL_OVERLAP } else { title.is_exact() };
    is_title.then(|| singular.to_owned())
}

/// Whether two to four words are capitalised, the last of which is an English word for a person.
fn is_written_as_title(piece: &str) -> bool {
    let words: Vec<&str> = piece.split(' ').collect();
    (2..=4).contains(&words.len())
        && !piece.contains(',')
        && words.iter().all(|word| word.starts_with(char::is_uppercase))
        && super::ends_in_person(piece)
        && !super::history::is_surname(words[words.len() - 1])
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
pub(super) fn pieces(line: &str) -> Vec<String> {
    let is_separator = |word: &&str| {
        word.chars().filter(char::is_ascii_digit).count() > 1
            || is_among(SEPARATORS, &normalised(word.trim_matches(|c: char| !c.is_alphabetic())))
    };
    let mut found = Vec::new();
    for cell in line.split(['|', '(', ')', ':', ';', '\t', '•', '·', '@']).flat_map(|cell| cell.split("  "))
    {
        for run in cell.split_whitespace().collect::<Vec<_>>().split(is_separator) {
            // `Grade 11`
            let is_grade = |word: &&str| is_among(GRADES, &word.to_lowercase());
            let piece =
                run.split_last().filter(|(last, _)| is_grade(last)).map_or(run, |(_, rest)| rest).join(" ");
            let piece = piece.trim_matches(|c: char| !c.is_alphanumeric() && c != '.');
            if piece.len() > 2 || piece.len() == 2 && piece.chars().all(char::is_uppercase) {
                found.push(piece.to_owned());
            }
        }
    }
    found
}
