//! The occupation of a title on a payroll. Once grades and abbreviations are gone, it must have the words of a trusted name.
//! The title reader's likeness only suggests.

mod families;
mod fields;
mod spelling;

use std::{collections::BTreeMap, sync::LazyLock};

use knackmesh_files::is_in;
use knackmesh_protocol::{
    keywords::rarities, linking::Embedding, skill::SkillId, titles, vocabulary::Vocabulary,
};

pub use self::{families::Family, spelling::Speller};
use crate::german;

/// The overlap of a preferred or everyday title, and the least of any known one.
const PREFERRED: u32 = 1000;
const KNOWN: u32 = 880;
/// The cosine of occupations in one field.
const SAME_FIELD: i32 = 550;
/// The weight from which the first reading of a title in another language than English is taken.
const DOMINANT: u32 = 270;
const CODE_LETTERS: usize = 4;

const GRADES: &str = "i ii iii iv v vi vii viii ix x a b c d e f g h senior sr snr junior jr principal lead head staff journey \
    journeyman trainee apprentice recruit intern probationary hourly salaried seasonal temporary temp contract contractual \
    acting interim grade level class group step band tier ft pt prn advanced certified the \
    substitute sub standby hrly higher eo heo";
/// Grades only before or after a title that stands by itself.
const DEPUTIES: &str = "associate assistant deputy chief supervising adjunct visiting";
/// Words for a person that say nothing without their field.
const VAGUE: &str = "engineer specialist technician analyst coordinator assistant associate aide officer operator worker \
    representative administrator supervisor director inspector consultant advisor scientist attendant agent instructor \
    mechanic driver therapist technologist counselor leader superintendent planner designer executive professional \
    commissioner research field";
/// Words for the terms of employment.
const NO_WORK: &str =
    "employee employees general student stnt stdt part time short term other help worker instructional";
const RANKS: &str = "sergeant lieutenant captain corporal major colonel commander chief";
/// Words of departments that have ranks, by their beginnings.
const SERVICES: [(&str, &str); 5] = [
    ("polic", "police"),
    ("sheriff", "sheriff"),
    ("fire", "fire"),
    ("correction", "correction"),
    ("patrol", "police"),
];
/// Single words that name the same work whatever stands beside them, as do those in `-ist` and `-ian`.
const TRADES: &str = "accountant auditor lawyer solicitor attorney paralegal carpenter plumber welder painter conservator curator \
    photographer cashier cook chef cleaner gardener firefighter paramedic lifeguard forester buyer recruiter translator nurse \
    prosecutor groundskeeper locksmith bookkeeper interpreter janitor telecommunicator";
/// Occupations that are the same in every field.
const TRANSVERSAL: [&str; 9] = [
    "project manager",
    "programme manager",
    "project support officer",
    "policy officer",
    "policy manager",
    "administrative assistant",
    "executive assistant",
    "business analyst",
    "data analyst",
];
/// Occupations whose names mean other work after a further word: a radio maintenance technician is no handyman.
const GENERAL: [&str; 16] = [
    "intelligence officer",
    "loan officer",
    "business consultant",
    "medical administrative assistant",
    "legal administrative assistant",
    "business manager",
    "service manager",
    "operations manager",
    "department manager",
    "resource manager",
    "information manager",
    "office manager",
    "handyman",
    "excavator operator",
    "civil engineering technician",
    "chief executive officer",
];

struct Tables {
    abbreviations: BTreeMap<&'static str, &'static str>,
    /// The words that payrolls shorten, shortest first.
    usual: Vec<&'static str>,
    /// The label of the occupation of each ending.
    endings: BTreeMap<&'static str, &'static str>,
    /// Titles that mean different work at different employers, with the labels to suggest.
    doubtful: BTreeMap<&'static str, &'static str>,
}

static TABLES: LazyLock<Tables> = LazyLock::new(|| {
    let lines = || include_str!("job_titles.tsv").lines().filter(|line| !line.starts_with('#'));
    let titled = || {
        let all = lines().filter_map(|line| line.split_once('='));
        all.flat_map(|(label, all)| all.split('|').map(move |one| (one, label)))
    };
    let long = lines().filter_map(|line| line.split_once('\t')).flat_map(|(_, long)| long.split(' '));
    let mut usual: Vec<&str> = long.chain(VAGUE.split(' ')).collect();
    usual.sort_by_key(|word| word.len());
    Tables {
        usual,
        abbreviations: lines().filter_map(|line| line.split_once('\t')).collect(),
        endings: titled().filter(|(_, label)| !label.starts_with('?')).collect(),
        doubtful: titled().filter_map(|(one, labels)| Some((one, labels.strip_prefix('?')?))).collect(),
    }
});

/// A rank with its service, if only the department names that: `Lieutenant (fire)`.
pub fn with_service(title: &str, department: &str) -> Option<String> {
    let words = parts(title).concat();
    let is_rank =
        words.first().is_some_and(|word| is_in(word, RANKS)) && words.len() <= 2 && service(title).is_none();
    Some(format!("{title} ({})", service(department).filter(|_| is_rank)?))
}

/// The occupation of a title that names no field, such as `Analyst`, in a department that does.
pub fn in_department(title: &str, department: &str, vocabulary: &Vocabulary) -> Option<SkillId> {
    let words = parts(title).concat();
    // An assistant to a director does not do the department's work.
    if title.to_lowercase().contains(" to ") {
        return None;
    }
    let field = parts(department).join(&"and".to_owned());
    labelled(fields::occupation(&field, without_deputies(&words))?, vocabulary)
}

/// Whether a title means different work at different employers.
pub fn is_doubtful(title: &str) -> bool {
    doubts(&parts(title).concat()).is_some()
}

/// What a title without a sure occupation may mean, best first.
pub fn suggestions(title: &str, vocabulary: &Vocabulary) -> Vec<SkillId> {
    let parts = parts(title);
    let whole = parts.concat();
    match doubts(&whole) {
        Some(labels) => labels.split(';').filter_map(|label| labelled(label, vocabulary)).collect(),
        None => readings(&whole).collect(),
    }
}

fn doubts(words: &[String]) -> Option<&'static str> {
    let of = |words: &[String]| TABLES.doubtful.get(words.join(" ").as_str()).copied();
    of(words).or_else(|| of(without_deputies(words)))
}

fn without_deputies(words: &[String]) -> &[String] {
    // A chief finance officer is no finance officer.
    let is_chief = |word: &str| word == "chief" && words.last().is_some_and(|last| last == "officer");
    let start = words.iter().position(|word| !is_in(word, DEPUTIES) || is_chief(word));
    &words[start.unwrap_or(words.len().saturating_sub(1))..]
}

fn service(text: &str) -> Option<&'static str> {
    let text = text.to_lowercase();
    let has = |start: &str| text.split(|c: char| !c.is_alphabetic()).any(|word| word.starts_with(start));
    SERVICES.iter().find(|(start, _)| has(start)).map(|(_, name)| *name)
}

/// The title in full words, without its grades.
pub fn plain(title: &str) -> String {
    parts(title).concat().join(" ")
}

/// The occupation, or `None` if the owner should be asked.
pub fn occupation(title: &str, vocabulary: &Vocabulary) -> Option<SkillId> {
    let parts = parts(title);
    let (whole, first) = (parts.concat(), parts.first()?);
    if let Some(id) = labelled(title, vocabulary).filter(|_| !is_in(&whole.join(" "), RANKS)) {
        return Some(id);
    }
    if whole.iter().all(|word| is_in(word, NO_WORK))
        || doubts(&whole).is_some() && listed(&whole, vocabulary).is_none()
    {
        return None;
    }
    // `Secretary, Administrative`
    let inverted = [parts.get(1).map_or(&[][..], Vec::as_slice), first].concat();
    if let Some(rank) = whole.iter().find(|word| is_in(word, RANKS)) {
        let ranked =
            service(title).and_then(|service| listed(&[service.to_owned(), rank.clone()], vocabulary));
        if ranked.is_some() || first[..] == [rank.clone()] && rank != "chief" {
            return ranked;
        }
    }
    // In `Building/Construction Inspector` the first part is no title.
    let first = if titles::is_title(&first.join(" ")) { first } else { &whole };
    // `Maintenance Mechanic (Plumber)`
    let trade = parts.iter().skip(1).find(|words| matches!(&words[..], [only] if is_in(only, TRADES)));
    let trade = trade
        .filter(|_| listed(first, vocabulary).is_some_and(|id| GENERAL.contains(&vocabulary.label(&id))));
    let forms = [&whole[..], &inverted, trade.unwrap_or(first)];
    let as_known = |words: &[String]| known(words, vocabulary);
    let stands_alone = |words: &[String]| match words {
        [only] => is_in(only, TRADES) || only.ends_with("ist") || only.ends_with("ian"),
        _ => true,
    };
    // `Utility Plumber`: an ending may be known, if the whole is in its field.
    let by_ending = || {
        let is_ruled = first.iter().any(|word| is_in(word, "of for chief"));
        let mut endings = (1..first.len()).map(|start| &first[start..]).filter(|_| !is_ruled);
        let (ending, id) = endings.find_map(|ending| Some((ending, as_known(ending)?)))?;
        let label = vocabulary.label(&id);
        let is_supported =
            || readings(first).take(2).any(|other| cosine(&other, &id, vocabulary) >= SAME_FIELD);
        // An `Application and Training Manager` has two fields.
        let is_joined = first[first.len() - ending.len() - 1] == "and";
        let is_same = TRANSVERSAL.contains(&label)
            || !is_joined && (listed(ending, vocabulary).is_some() || is_supported());
        (stands_alone(ending) && !GENERAL.contains(&label) && is_same).then_some(id)
    };
    // `Carpenter Convention Center`
    let by_start = || {
        let end = first.iter().rposition(|word| titles::is_title(word) || is_in(word, VAGUE))? + 1;
        Some(&first[..end]).filter(|start| end < first.len() && stands_alone(start)).and_then(as_known)
    };
    forms
        .iter()
        .find_map(|words| as_known(words).or_else(|| as_known(without_deputies(words))))
        .or_else(by_ending)
        .or_else(by_start)
        .or_else(|| foreign(title))
}

/// The occupation that has just these words as a listed, preferred or everyday name, or as its field and role.
///
/// The classifications' alternative titles do not count: they make a company secretary a receptionist.
fn known(words: &[String], vocabulary: &Vocabulary) -> Option<SkillId> {
    let text = words.join(" ");
    let preferred = || {
        let is_person = words.last().is_some_and(|last| titles::is_title(last)) && !is_vague(words);
        is_person
            .then(|| titles::look_up(&text))
            .filter(|reading| reading.overlap >= PREFERRED && reading.language == "en")?;
        // The overlap compares stems, and `production` has that of `product`. So the words must be the same too.
        let same = words.iter().skip_while(|word| *word == "and");
        let same: Vec<String> =
            same.map(|word| if word == "it" { "ict".to_owned() } else { word.clone() }).collect();
        let spelt = with_plurals(words).chain(with_plurals(&same)).find(|text| titles::is_preferred(text))?;
        labelled(&spelt, vocabulary)
            .or_else(|| Some(titles::look_up(&spelt).occupations.into_iter().next()?.0))
    };
    let lecturer = || {
        let subject = text.strip_suffix(" professor").or_else(|| text.strip_prefix("professor of "))?;
        labelled(&format!("{subject} lecturer"), vocabulary)
    };
    listed(words, vocabulary).or_else(lecturer).or_else(|| {
        if doubts(words).is_some() || is_in(&text, RANKS) {
            return None;
        }
        labelled(&text, vocabulary)
            .or_else(preferred)
            .or_else(|| labelled(fields::composed(words)?, vocabulary))
    })
}

/// The title, and then the same with one word changed between singular and plural.
fn with_plurals(words: &[String]) -> impl Iterator<Item = String> {
    let changed = (0..words.len()).map(move |at| {
        let mut other = words.to_vec();
        other[at] = words[at].strip_suffix('s').map_or_else(|| format!("{}s", words[at]), str::to_owned);
        other.join(" ")
    });
    std::iter::once(words.join(" ")).chain(changed)
}

/// A known title in another language than English.
fn foreign(title: &str) -> Option<SkillId> {
    if titles::look_up(title).language == "en" {
        return german::occupation(title).filter(|_| !titles::is_title(title)).cloned();
    }
    let reading = titles::read(title, None);
    let best = reading.occupations.into_iter().next();
    let best = best.filter(|(_, weight)| reading.overlap >= KNOWN && *weight >= DOMINANT);
    best.map(|(id, _)| id).or_else(|| german::occupation(title).cloned())
}

/// The parts of a title between commas, dashes, slashes and brackets, each as full words without grades and unit codes.
fn parts(title: &str) -> Vec<Vec<String>> {
    let title = title.to_lowercase().replace("'s", "").replace(['.', '\''], "").replace('&', " and ");
    let phrases = TABLES.abbreviations.iter().filter(|(short, _)| short.contains(' '));
    let title = phrases.fold(title, |title, (short, long)| title.replace(short, long));
    let all =
        title.split([',', '/', '(', ')', '–', ';', ':']).flat_map(|text| text.split("- ")).flat_map(suffixed);
    let mut parts: Vec<Vec<String>> = all.map(part).filter(|words| !words.is_empty()).collect();
    let first = parts.first().cloned();
    let is_grade = |words: &[String]| matches!(words, [only] if is_in(only, DEPUTIES) || only == "principal");
    parts.retain(|words| Some(words) == first.as_ref() || !is_grade(words));
    parts
}

/// `Police Officer-Diver` is a title and its assignment, but `Part-Time Custodian` is one title.
fn suffixed(text: &str) -> Vec<&str> {
    let is_title = |start: &&str| start.trim().contains(' ') && titles::is_title(&part(start).join(" "));
    text.split_once('-')
        .filter(|(start, _)| is_title(start))
        .map_or(vec![text], |(start, rest)| vec![start, rest])
}

fn part(text: &str) -> Vec<String> {
    let words = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    // `Scientist2`
    let words = words.map(|word| {
        Some(word.trim_end_matches(char::is_numeric)).filter(|rest| rest.len() > 3).unwrap_or(word)
    });
    let words: Vec<&str> = words.take_while(|word| !is_in(word, "per to")).collect();
    let is_grade =
        |word: &str| is_in(word, GRADES) || word.contains(|c: char| c.is_ascii_digit()) && word != "911";
    let mut full: Vec<&str> = words.iter().flat_map(|word| in_full(word).split(' ')).collect();
    // `Systems Admin`, but `Admin Assistant`.
    let last = full.iter_mut().rfind(|word| !is_grade(word));
    if let Some(last) = last.filter(|last| **last == "administrative" && !words.contains(&"administrative")) {
        *last = "administrator";
    }
    // `Paralegal SAO`
    let is_code = |at: usize| {
        full[at].len() <= CODE_LETTERS && !is_word(full[at]) && titles::is_title(&full[..at].join(" "))
    };
    let is_kept =
        |at: &usize| if is_grade(full[*at]) { is_meant(&full, *at) } else { *at == 0 || !is_code(*at) };
    (0..full.len()).filter(is_kept).map(|at| full[at].to_owned()).collect()
}

fn is_word(word: &str) -> bool {
    is_in(word, "of and for in it")
        || word.len() > 3 && rarities(word).iter().any(|(_, rarity)| rarity.is_some())
}

/// The word that an abbreviation stands for: a listed one, or the usual word that has its letters in order.
fn in_full(word: &str) -> &str {
    let word = ["iii", "ii"]
        .iter()
        .find_map(|grade| word.strip_suffix(grade))
        .filter(|rest| rest.len() > 3)
        .unwrap_or(word);
    let shortens = |full: &&str| {
        let mut letters = full.chars();
        full.get(..1) == word.get(..1) && word.chars().all(|c| letters.any(|own| own == c))
    };
    let usual = || TABLES.usual.iter().copied().find(shortens).filter(|_| word.len() > 3 && !is_word(word));
    TABLES.abbreviations.get(word).copied().or_else(usual).unwrap_or(word)
}

/// Whether a word that is usually a grade names the work here: `school principal`, `head of sales`, `staff assistant`.
fn is_meant(words: &[&str], at: usize) -> bool {
    let (before, next) = (at.checked_sub(1).map(|at| words[at]), words.get(at + 1).copied());
    match words[at] {
        "principal" => {
            next.is_none_or(|word| is_in(word, "elementary middle high"))
                && before.is_none_or(|word| is_in(word, "school assistant vice elementary secondary"))
        }
        "head" => next.map_or(before.is_none(), |word| is_in(word, "of chef teacher waiter")),
        "staff" => next == Some("assistant"),
        "contract" => {
            next.is_some_and(|word| is_in(word, "manager administrator specialist officer analyst"))
        }
        _ => false,
    }
}

fn is_vague(words: &[String]) -> bool {
    words.iter().all(|word| is_in(word, VAGUE) || is_in(word, DEPUTIES))
}

/// The occupation that the table of payroll titles gives.
fn listed(words: &[String], vocabulary: &Vocabulary) -> Option<SkillId> {
    labelled(TABLES.endings.get(words.join(" ").as_str())?, vocabulary)
}

/// The occupation with this label.
pub fn labelled(label: &str, vocabulary: &Vocabulary) -> Option<SkillId> {
    let found = vocabulary.occupations().iter().find(|one| one.label.eq_ignore_ascii_case(label));
    found.map(|one| one.id.clone())
}

fn readings(words: &[String]) -> impl Iterator<Item = SkillId> + use<> {
    titles::read(&words.join(" "), None).occupations.into_iter().map(|(id, _)| id)
}

fn cosine(a: &SkillId, b: &SkillId, vocabulary: &Vocabulary) -> i32 {
    Embedding::of_concept(a, vocabulary).cosine(&Embedding::of_concept(b, vocabulary))
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    #[test]
    fn titles_resolve_without_grades_and_doubtful_ones_do_not() {
        let vocabulary = Vocabulary::standard();
        for (title, department, expected) in [
            ("Sr. Network Engineer II", "", "ICT network engineer"),
            ("ADMINISTRATIVE ASST III", "", "administrative assistant"),
            ("Accountant, Associate", "", "accountant"),
            ("Systems Admin, Principal", "", "ICT system administrator"),
            ("RN - PRN", "", "nurse responsible for general care"),
            ("POOL MOTOR TRUCK DRIVER", "", "cargo vehicle driver"),
            ("Professor, Law", "", "law lecturer"),
            ("Executive Assistant", "", "executive assistant"),
            ("LIEUTENANT", "POLICE", "police inspector"),
            ("LIEUTENANT-EMT", "Fire Department", "firefighter"),
            ("Pol Ofcr-Diver", "", "police officer"),
            ("PUBLIC HEALTH OFFICE ASSISTANT2", "", "administrative assistant"),
            ("Assistant Director of CCM-U", "", ""),
            ("Senior Engineer", "", ""),
            ("Research Scientist", "", ""),
            ("Asst to the Alderman", "", ""),
            ("Line 4", "", ""),
            ("Analyst II", "Finance Department", "financial analyst"),
            ("Deputy Director", "HR", "human resources manager"),
            ("Architect", "Information Technology", "ICT system architect"),
            ("Architect", "Estates", "architect"),
            ("Analyst", "Finance and IT", ""),
            ("Manager", "Visitor Services", ""),
            ("Assistant to the Director", "Finance", ""),
            ("Head of Procurement", "Finance", "procurement department manager"),
            ("Chief Finance Officer", "", "financial manager"),
            ("Training Officer", "", "corporate trainer"),
            ("HEO - Photographer", "", "photographer"),
            ("Physicist - Band G", "", "physicist"),
            ("Maint Mech (Plumber)", "", "plumber"),
            ("Principal Elementary", "", "headteacher"),
            ("Company Secretary", "", ""),
            ("Teacher", "", ""),
            ("Interlibrary Loan Officer", "", ""),
            ("Head of Commissioning", "", ""),
            ("Information Center Ambassador", "", ""),
            ("RADIO MAINT TECH II", "", ""),
            ("Production Manager", "Production", "industrial production manager"),
            ("Production Manager", "Plant", "industrial production manager"),
            ("Product Manager", "Production", "product manager"),
            ("Communications Manager", "", "communication manager"),
            ("IT Quality Assurance Manager", "", "ICT quality assurance manager"),
            ("Management and Budget Analyst II", "", "budget analyst"),
            ("Buchhalterin", "", "bookkeeper"),
        ] {
            let title = with_service(title, department).unwrap_or_else(|| title.to_owned());
            let found =
                in_department(&title, department, &vocabulary).or_else(|| occupation(&title, &vocabulary));
            assert_eq!(found.as_ref().map_or("", |id| vocabulary.label(id)), expected, "{title}");
        }
    }

    #[test]
    fn every_listed_title_has_an_occupation() {
        let vocabulary = Vocabulary::standard();
        for ending in TABLES.endings.keys() {
            assert!(listed(&[(*ending).to_owned()], &vocabulary).is_some(), "{ending}");
        }
        for label in TABLES
            .doubtful
            .values()
            .flat_map(|labels| labels.split(';'))
            .chain(fields::labels())
            .chain(TRANSVERSAL)
            .chain(GENERAL)
        {
            assert!(labelled(label, &vocabulary).is_some(), "{label}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(56), ..ProptestConfig::with_cases(64) })]

        #[test]
        fn a_grade_changes_no_occupation(title in "(Accountant|Web Developer|Lab Tech|Clerk|[a-zé/,(-]{0,6})", grade in "(II|IV|Sr\\.|3)") {
            let vocabulary = Vocabulary::standard();
            prop_assert_eq!(occupation(&format!("{title}, {grade}"), &vocabulary), occupation(&title, &vocabulary));
        }
    }
}
