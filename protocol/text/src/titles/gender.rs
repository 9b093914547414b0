//! Gender forms of job titles. Both forms are read as the masculine one, which the classifications know best, and are
//! offered in a neutral one.
//!
//! Specification: `spec/extraction.md`, "Job titles".

use std::sync::LazyLock;

use knackmesh_occupations::{GENDERS, LANGUAGES};

use super::{ENGLISH, Title, is_among, language};
use crate::{asset, stems::normalised, vocabulary::Vocabulary};

/// English words: the masculine form, the neutral one, and further forms. Others in -woman and -man follow a rule.
const ENGLISH_FORMS: [(&str, &str, &str); 33] = [
    ("actor", "actor", "actress"),
    ("author", "author", "authoress"),
    ("barman", "bartender", "barmaid barwoman"),
    ("busboy", "busser", "busgirl"),
    ("cameraman", "camera operator", "camerawoman cameraperson"),
    ("chairman", "chairperson", "chairwoman chairperson chairlady"),
    ("comedian", "comedian", "comedienne"),
    ("conductor", "conductor", "conductress"),
    ("dinnerman", "catering assistant", "dinnerlady"),
    ("doorman", "door attendant", "doorwoman"),
    ("fireman", "firefighter", "firewoman"),
    ("fisherman", "fisher", "fisherwoman"),
    ("headmaster", "head teacher", "headmistress"),
    ("host", "host", "hostess"),
    ("housemaster", "house parent", "housemistress"),
    ("instructor", "instructor", "instructress"),
    ("landlord", "landlord", "landlady"),
    ("launderer", "launderer", "laundress"),
    ("mailman", "mail carrier", "mailwoman"),
    ("manager", "manager", "manageress"),
    ("masseur", "massage therapist", "masseuse"),
    ("policeman", "police officer", "policewoman"),
    ("postman", "postal worker", "postwoman postlady"),
    ("postmaster", "post office manager", "postmistress"),
    ("proprietor", "proprietor", "proprietress"),
    ("salesman", "salesperson", "saleswoman salesperson saleslady salesgirl"),
    ("schoolmaster", "school teacher", "schoolmistress"),
    ("sculptor", "sculptor", "sculptress"),
    ("seamster", "garment sewer", "seamstress"),
    ("steward", "steward", "stewardess"),
    ("tailor", "tailor", "tailoress"),
    ("usher", "usher", "usherette"),
    ("waiter", "waiter", "waitress waitperson"),
];
/// What precedes -man, -woman and -person in other English titles. Elsewhere -man ends a name, or "human".
const STEMS: &str = "business clergy counter crafts crew delivery draughts drafts fore grounds handy herds journey line lines \
    middle ombuds repair sea service spokes sports stock store trades warehouse watch weather work yard";
/// The gender mark of job adverts in each language.
const MARKS: [&str; 9] = ["", "(m/w/d)", "(h/m)", "(H/F)", "(m/f)", "(m/v/x)", "(k/m)", "(m/f)", "(m/f)"];
/// What inclusive spellings append: `Entwickler/in`, `enfermero/a`.
const ENDINGS: &str = "in innen r e a as ra ere euse trice rice ne se ka czka ster oare";
/// Words after which a title names its subject, not the person. `occupations/genders.py` has the same list.
const PREPOSITIONS: &str =
    "de del des du d en di da della dei do dos das em in im fur fuer van voor w na ds la pentru";
/// A compound is read by its last part, if that has so many letters.
const PART_LETTERS: usize = 4;

static TEXT: LazyLock<String> = LazyLock::new(|| asset::text(asset!("occupations/genders.tsv.gz", GENDERS)));
/// Sorted: a language and a normalised word, and its masculine form.
static FORMS: LazyLock<Vec<((&str, &str), &str)>> = LazyLock::new(|| {
    let read = |line: &'static str| {
        let mut cells = line.split('\t');
        Some(((cells.next()?, cells.next()?), cells.next()?))
    };
    let mut forms: Vec<_> = TEXT.lines().filter_map(read).collect();
    forms.sort_unstable();
    forms
});

/// A job title without a gender: `Headmistress` is `Head Teacher`, and `Köchin` is `Koch (m/w/d)`.
pub fn neutral(title: &str) -> String {
    let title = without_gender_marks(title).replace(" / ", "/");
    // The name of an occupation needs no table of titles, which a phone would have to download.
    let is_title = |name: &str| name.eq_ignore_ascii_case(&title);
    let vocabulary = Vocabulary::standard();
    let is_name = vocabulary
        .occupations()
        .iter()
        .any(|one| is_title(&one.label) || one.alternatives.iter().any(is_title));
    // An abbreviation does not make `A/R Specialist` Dutch.
    let is_abbreviated = title.split_once(' ').is_some_and(|(first, head)| {
        !first.contains(char::is_lowercase) && super::is_head_word(ENGLISH, &normalised(head))
    });
    neutral_in(&title, if is_name || is_abbreviated { ENGLISH } else { Title::new(&title, None).language })
}

/// The same of a title without marks, in a known language.
pub(super) fn neutral_in(title: &str, language: usize) -> String {
    let title = replacing(&masculine(title, language), |word| {
        let listed = ENGLISH_FORMS.iter().find(|(his, ..)| *his == word).map(|(_, any, _)| (*any).to_owned());
        listed.or_else(|| Some(format!("{}person", word.strip_suffix("man").filter(|s| is_among(STEMS, s))?)))
    });
    let is_gendered = language::words(&title).any(|word| is_person(word, language));
    if is_gendered { format!("{title} {}", MARKS[language]) } else { title }
}

/// A title with the masculine form of each word for the person, and each person once: `Koch/Köchin` is `Koch`.
pub(super) fn masculine(title: &str, language: usize) -> String {
    let (mut words, mut is_subject) = (Vec::<String>::new(), false);
    for word in title.split_whitespace() {
        is_subject |= language != ENGLISH && is_among(PREPOSITIONS, &normalised(word));
        let mut forms: Vec<String> = Vec::new();
        for form in word.split(['/', '*', '·']) {
            // Not so in `A/R`.
            let is_ending = forms.first().is_some_and(|first| first.len() > 1)
                && is_among(ENDINGS, &normalised(form.trim_start_matches('-')));
            let form = match language == ENGLISH || is_subject {
                true => in_english(form),
                false => replacing(form, |word| foreign(word, language)),
            };
            if forms.is_empty() || !(is_ending || forms.iter().any(|known| known.eq_ignore_ascii_case(&form)))
            {
                forms.push(form);
            }
        }
        words.push(forms.join("/"));
    }
    // `infirmier en chef / infirmière en chef`
    let text = words.join(" ");
    let twice = text.split_once('/').filter(|(first, second)| {
        first.contains(' ')
            && !second.contains('/')
            && masculine(second, language).eq_ignore_ascii_case(first.trim())
    });
    twice.map_or(text.as_str(), |(first, _)| first.trim()).to_owned()
}

/// Any text with the masculine form of each English job title.
pub(crate) fn in_english(text: &str) -> String {
    let of_singular = |word: &str| {
        let listed = ENGLISH_FORMS.iter().find(|(.., others)| is_among(others, word));
        let stem = word.strip_suffix("woman").or(word.strip_suffix("person")).filter(|s| is_among(STEMS, s));
        listed.map(|(his, ..)| (*his).to_owned()).or_else(|| Some(format!("{}man", stem?)))
    };
    replacing(text, |word| {
        let of_plural = || of_singular(word.strip_suffix("es")?).map(|his| his + "s");
        let women = || Some(format!("{}men", word.strip_suffix("women").filter(|s| is_among(STEMS, s))?));
        // The shortest of them is "actress".
        (word.len() > 6).then(|| of_singular(word).or_else(of_plural).or_else(women))?
    })
}

/// Whether a word in lower case is the masculine form of an English title that has a neutral one.
pub(crate) fn is_gendered(word: &str) -> bool {
    ENGLISH_FORMS.iter().any(|(his, any, _)| *his == word && his != any)
        || word.strip_suffix("man").is_some_and(|stem| is_among(STEMS, stem))
}

/// Whether a word of another language than English names a person, and has a form for each gender.
pub(super) fn is_person(word: &str, language: usize) -> bool {
    foreign(word, language).is_some()
}

/// The masculine form of such a word in the language of this tag, in lower case.
pub(crate) fn masculine_word(word: &str, tag: &str) -> Option<String> {
    foreign(word, LANGUAGES.iter().position(|known| *known == tag)?)
}

/// Whether a word is a gender mark of job adverts: `(m/w/d)`, `F/H/X`, `(gn)`.
pub fn is_gender_mark(word: &str) -> bool {
    let letters = word.trim_matches(['(', ')', '[', ']', ',']).to_lowercase();
    let parts = || letters.split('/');
    letters == "gn" && word.starts_with('(')
        || letters.contains('/')
            && parts().all(|one| is_among("m f w d x h v k gn nb div", one))
            && parts().any(|one| is_among("m f", one))
}

/// A title without its gender marks.
pub fn without_gender_marks(title: &str) -> String {
    let title = title.replace('(', " (").replace("(all genders)", "");
    let words = title.split_whitespace().map(|word| match is_gender_mark(word) {
        true if word.ends_with(',') => ",",
        true => "",
        false => word,
    });
    words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ").replace(" ,", ",")
}

/// The masculine form of a word for a person in another language, in lower case.
fn foreign(word: &str, language: usize) -> Option<String> {
    let (tag, word) = (LANGUAGES[language], word.to_lowercase());
    let starts =
        if matches!(tag, "de" | "nl") { word.chars().count().saturating_sub(PART_LETTERS) } else { 0 };
    word.char_indices().take(if language == ENGLISH { 0 } else { starts + 1 }).find_map(|(at, _)| {
        let part = normalised(&word[at..]);
        let found = FORMS.binary_search_by_key(&(tag, part.as_str()), |(key, _)| *key).ok()?;
        Some(format!("{}{}", &word[..at], FORMS[found].1))
    })
}

/// Replaces the words for which `by`, given them in lower case, has another. Capitals stay.
pub(crate) fn replacing(text: &str, by: impl Fn(&str) -> Option<String>) -> String {
    let capitalised = |word: &str| {
        let mut letters = word.chars();
        letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect::<String>()
    };
    let mut replaced = String::with_capacity(text.len());
    for piece in text.split_inclusive(|c: char| !c.is_alphabetic()) {
        let word = piece.trim_end_matches(|c: char| !c.is_alphabetic());
        match Some(word).filter(|word| !word.is_empty()).and_then(|word| by(&word.to_lowercase())) {
            None => replaced.push_str(word),
            Some(new) if !word.contains(char::is_lowercase) => replaced.push_str(&new.to_uppercase()),
            Some(new) if word.starts_with(char::is_uppercase) => {
                replaced.push_str(&new.split(' ').map(capitalised).collect::<Vec<_>>().join(" "));
            }
            Some(new) => replaced.push_str(&new),
        }
        replaced.push_str(&piece[word.len()..]);
    }
    replaced
}
