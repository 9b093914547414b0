//! German names of occupations and of common skills, which come with the program. `german/README.md` has their sources.

use std::{
    borrow::Cow,
    collections::HashMap,
    sync::{LazyLock, OnceLock},
};

use knackmesh_protocol::{
    asset,
    id::Id,
    skill::{OCCUPATION, SkillId},
    vocabulary::{Kind, Resolution, Vocabulary, licence},
};
use unicode_normalization::UnicodeNormalization;

/// Words in the longest name that a text is searched for.
const NAME_WORDS_MAX: usize = 5;
const KEY_BYTES: usize = 8;

/// Names and what they stand for. Of two equal names, the one added first counts.
#[derive(Debug, Default)]
pub struct Glossary {
    rows: Vec<(SkillId, [Cow<'static, str>; 3])>,
    /// Sorted: the [`key`] of a folded name, then its row as a little-endian number.
    by_name: OnceLock<Cow<'static, [[u8; KEY_BYTES + 4]]>>,
    /// The rows that have a label.
    by_id: OnceLock<HashMap<SkillId, usize>>,
    /// The folded name, the name as it is written, and its row.
    names: OnceLock<Vec<(String, String, usize)>>,
}

/// A skill that a text names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mention {
    pub id: SkillId,
    /// As written in the text.
    pub words: String,
}

pub static SKILLS: LazyLock<Glossary> = LazyLock::new(|| {
    let vocabulary = Vocabulary::standard();
    let read = |line: &'static str| {
        let (english, names) = line.split_once('\t')?;
        let licence = licence::named(english).filter(|licence| licence.label == english);
        let id = match licence
            .map(|licence| Resolution::Unique(licence.id.clone()))
            .or_else(|| vocabulary.exact(english))?
        {
            Resolution::Unique(id) => id,
            Resolution::Ambiguous(ids) => ids
                .into_iter()
                .find(|id| vocabulary.get(id).is_some_and(|skill| skill.kind != Kind::Group))?,
            Resolution::Unknown { .. } => return None,
        };
        let (label, others) = names.split_once('|').unwrap_or((names, ""));
        Some((id, [label, others, ""]))
    };
    Glossary::of(&rows(include_str!("german/skills.tsv")).filter_map(read).collect::<Vec<_>>())
});

pub static OCCUPATIONS: LazyLock<Glossary> = LazyLock::new(|| {
    let read = |line: &'static str| {
        let mut cells = line.split('\t');
        let id = SkillId::known([OCCUPATION, cells.next()?].concat());
        Some((id, std::array::from_fn(|_| cells.next().unwrap_or_default().into())))
    };
    // A browser computes the index, which spares the download.
    let (table, by_name) = if cfg!(target_os = "wasi") {
        (asset::loaded_text("de/occupations.tsv"), OnceLock::new())
    } else {
        let index = Cow::Borrowed(include_bytes!("german/occupations.index").as_chunks().0);
        (include_str!("german/occupations.tsv"), index.into())
    };
    Glossary { rows: rows(table).filter_map(read).collect(), by_name, ..Glossary::default() }
});

fn rows(table: &str) -> impl Iterator<Item = &str> {
    table.lines().filter(|line| !line.starts_with('#'))
}

impl Glossary {
    /// Each row has a label, everyday names and further names, the last two separated by `|`. They count in this order.
    pub fn of(rows: &[(SkillId, [&str; 3])]) -> Glossary {
        let rows = rows.iter().map(|(id, cells)| (id.clone(), cells.map(|cell| cell.to_owned().into())));
        Glossary { rows: rows.collect(), ..Glossary::default() }
    }

    /// How many skills or occupations have a label.
    pub fn count(&self) -> usize {
        self.by_id().len()
    }

    pub fn label(&self, id: &SkillId) -> Option<&str> {
        self.by_id().get(id).map(|row| &*self.rows[*row].1[0])
    }

    /// What a name means, whatever its case, punctuation and spelling of umlauts.
    pub fn find(&self, name: &str) -> Option<&SkillId> {
        let (entries, key) = (self.by_name.get_or_init(|| self.index().into()), key(&fold(name)));
        let entry = entries[entries.binary_search_by(|entry| entry[..KEY_BYTES].cmp(&key)).ok()?];
        Some(&self.rows[u32::from_le_bytes(*entry.last_chunk()?) as usize].0)
    }

    /// Names that hold a text, with their meanings: first those that begin with it. A short text must begin a word.
    pub fn holding(&self, text: &str, most: usize) -> Vec<(&str, &SkillId)> {
        let wanted = fold(text);
        let inner = if wanted.len() < 5 { format!(" {wanted}") } else { wanted.clone() };
        let names = || self.names().iter().filter(|_| !wanted.is_empty());
        let begun = names().filter(|(folded, ..)| folded.starts_with(&wanted));
        let mut found: Vec<(&str, &SkillId)> = Vec::new();
        for (_, name, row) in begun.chain(names().filter(|(folded, ..)| folded.contains(&inner))) {
            if found.len() == most {
                break;
            }
            let id = &self.rows[*row].0;
            if found.iter().all(|(_, known)| *known != id) {
                found.push((name, id));
            }
        }
        found
    }

    fn by_id(&self) -> &HashMap<SkillId, usize> {
        self.by_id.get_or_init(|| {
            let labelled = self.rows.iter().enumerate().filter(|(_, (_, cells))| !cells[0].is_empty());
            labelled.map(|(row, (id, _))| (id.clone(), row)).collect()
        })
    }

    fn names(&self) -> &[(String, String, usize)] {
        self.names.get_or_init(|| {
            let mut names = Vec::new();
            for column in 0..3 {
                for (row, (_, cells)) in self.rows.iter().enumerate() {
                    let written = cells[column].split('|').filter(|name| !name.is_empty());
                    names.extend(written.map(|name| (fold(name), name.to_owned(), row)));
                }
            }
            names
        })
    }

    fn index(&self) -> Vec<[u8; KEY_BYTES + 4]> {
        let mut rows: Vec<_> =
            self.names().iter().map(|(folded, _, row)| (key(folded), *row as u32)).collect();
        rows.sort_by_key(|(key, _)| u64::from_be_bytes(*key));
        rows.dedup_by_key(|(key, _)| *key);
        let bytes: Vec<u8> =
            rows.iter().flat_map(|(key, row)| [&key[..], &row.to_le_bytes()].concat()).collect();
        bytes.as_chunks().0.to_vec()
    }
}

/// The beginning of a folded name's hash.
fn key(folded: &str) -> [u8; KEY_BYTES] {
    Id::of(folded.as_bytes()).0.first_chunk().copied().unwrap_or_default()
}

/// The skill of a German name.
pub fn skill(name: &str) -> Option<&'static SkillId> {
    SKILLS.find(name)
}

/// The occupation of a German job title, in either gender, with or without marks such as `*in` and `(m/w/d)`.
pub fn occupation(name: &str) -> Option<&'static SkillId> {
    OCCUPATIONS.find(name).or_else(|| {
        let folded = fold(name);
        let words = folded.split(' ').filter(|word| !["in", "r", "m", "w", "d", "f"].contains(word));
        let title = words.collect::<Vec<_>>().join(" ");
        OCCUPATIONS.find(&title).or_else(|| OCCUPATIONS.find(title.strip_suffix("in")?))
    })
}

/// The German name of a skill or an occupation.
pub fn label(id: &SkillId) -> Option<&'static str> {
    if id.as_str().contains("/esco/occupation/") { OCCUPATIONS.label(id) } else { SKILLS.label(id) }
}

/// The skills that a German text names, each once, in the order of the text. A longer name beats its parts.
pub fn skills_in(text: &str) -> Vec<Mention> {
    static STEMMED: LazyLock<HashMap<String, &'static SkillId>> = LazyLock::new(|| {
        let stemmed =
            |name: &str| words(name).into_iter().map(|(.., stem)| stem).collect::<Vec<_>>().join(" ");
        SKILLS.names().iter().rev().map(|(_, name, row)| (stemmed(name), &SKILLS.rows[*row].0)).collect()
    });
    let text: String = text.nfc().collect();
    let mut found: Vec<Mention> = Vec::new();
    for phrase in text.split(['\n', ',', ';', ':', '|']) {
        let words = words(phrase);
        // `Fleisch- und Fischgerichte`: the first word has the end of the third.
        for (at, (start, end, _)) in
            words.iter().enumerate().filter(|(_, (_, end, _))| phrase[*end..].starts_with("- "))
        {
            let Some((_, to, last)) = words.get(at + 2) else { continue };
            let first = fold(&phrase[*start..*end]);
            let id = last
                .char_indices()
                .skip(3)
                .find_map(|(cut, _)| STEMMED.get(&format!("{first}{}", &last[cut..])));
            if let Some(id) = id.filter(|id| found.iter().all(|known| known.id != ***id)) {
                found.push(Mention { id: (*id).clone(), words: phrase[*start..*to].to_owned() });
            }
        }
        let mut at = 0;
        while at < words.len() {
            let longest = (1..=NAME_WORDS_MAX.min(words.len() - at)).rev().find_map(|count| {
                let stems: Vec<&str> = words[at..at + count].iter().map(|(.., stem)| stem.as_str()).collect();
                Some((count, *STEMMED.get(&stems.join(" "))?))
            });
            if let Some((count, id)) = longest.filter(|(_, id)| found.iter().all(|known| known.id != **id)) {
                let words = phrase[words[at].0..words[at + count - 1].1].to_owned();
                found.push(Mention { id: id.clone(), words });
            }
            at += longest.map_or(1, |(count, _)| count);
        }
    }
    found
}

/// The start, the end and the stem of each word.
fn words(text: &str) -> Vec<(usize, usize, String)> {
    let (mut found, mut start) = (Vec::new(), 0);
    for part in text.split_inclusive(|c: char| !c.is_alphanumeric()) {
        let word = part.trim_end_matches(|c: char| !c.is_alphanumeric());
        if !word.is_empty() {
            found.push((start, start + word.len(), stem(&fold(word)).to_owned()));
        }
        start += part.len();
    }
    found
}

/// A word without its case ending. `deutsche` stays, since it does not name the language.
fn stem(word: &str) -> &str {
    let mut stems =
        ["en", "er", "es", "em", "e", "n", "s"].into_iter().filter_map(|end| word.strip_suffix(end));
    stems.next().filter(|stem| stem.len() >= 5 && !stem.ends_with("sch")).unwrap_or(word)
}

/// Lower case, umlauts spelled out, and one space between words.
fn fold(name: &str) -> String {
    let mut folded = String::with_capacity(name.len());
    let mut push = |letter: char| {
        match letter {
            'ä' => folded.push_str("ae"),
            'ö' => folded.push_str("oe"),
            'ü' => folded.push_str("ue"),
            'ß' => folded.push_str("ss"),
            // The dots of a decomposed umlaut.
            '\u{308}' => folded.push('e'),
            'a'..='z' | '+' | '#' => folded.push(letter),
            _ if letter.is_alphanumeric() => folded.push(letter),
            _ if folded.is_empty() || folded.ends_with(' ') => {}
            _ => folded.push(' '),
        }
    };
    for letter in name.chars() {
        if letter.is_ascii() {
            push(letter.to_ascii_lowercase())
        } else {
            letter.to_lowercase().for_each(&mut push)
        }
    }
    folded.truncate(folded.trim_end().len());
    folded
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn every_label_is_of_a_known_concept_and_means_it() {
        let vocabulary = Vocabulary::standard();
        assert_eq!(SKILLS.count(), rows(include_str!("german/skills.tsv")).count());
        assert!(SKILLS.count() > 300 && OCCUPATIONS.count() > 2900);
        for (id, [name, ..]) in &SKILLS.rows {
            assert_eq!((skill(name), label(id)), (Some(id), Some(&**name)));
        }
        for (id, [name, ..]) in OCCUPATIONS.rows.iter().filter(|(_, cells)| !cells[0].is_empty()) {
            assert!(vocabulary.occupation(id).is_some(), "{name}");
            assert_eq!((occupation(name), label(id)), (Some(id), Some(&**name)));
        }
    }

    #[test]
    fn the_precomputed_index_is_that_of_the_names() {
        let index = OCCUPATIONS.index();
        if std::env::var_os("KNACK_BLESS").is_some() {
            let path = concat!(env!("CARGO_MANIFEST_DIR"), "/german/occupations.index");
            return std::fs::write(path, index.as_flattened()).unwrap();
        }
        assert!(**OCCUPATIONS.by_name.get().unwrap() == *index, "KNACK_BLESS=1 rewrites occupations.index");
    }

    #[test]
    fn a_title_is_found_in_each_of_its_spellings() {
        let nurse = occupation("Pflegefachkraft").unwrap();
        for title in ["Krankenpflegerin", "krankenpfleger*in (m/w/d)", "Gesundheits- und Krankenpflegerin"] {
            assert_eq!(occupation(title), Some(nurse), "{title}");
        }
        let cook = occupation("Köchin").unwrap();
        assert_eq!([occupation("Koechin"), occupation("Ko\u{308}chin")], [Some(cook); 2]);
        assert_eq!([occupation(""), occupation("in"), occupation("Wundversorgung")], [None; 3]);
    }

    #[test]
    fn a_text_gives_each_skill_once_with_its_words() {
        let text = "- Überwachung der Vitalzeichen\n- Gabe von Medikamenten bei der Deutschen Bahn\nErste Hilfe, Vitalzeichen";
        let words: Vec<String> = skills_in(text).into_iter().map(|found| found.words).collect();
        assert_eq!(words, ["Überwachung der Vitalzeichen", "Gabe von Medikamenten", "Erste Hilfe"]);
    }

    #[test]
    fn whatever_is_found_stands_in_the_text() {
        let parts = ["Erste", "Hilfe", "Hygiene", " ", " ", "-", "ß", "İ", "\n", ",", "😀", "Schweißen"];
        for seed in 0..300u32 {
            let hash = blake3::hash(&seed.to_le_bytes());
            let text: String =
                hash.as_bytes().iter().map(|byte| parts[usize::from(*byte) % parts.len()]).collect();
            assert!(skills_in(&text).iter().all(|found| text.contains(&found.words)), "{text}");
        }
    }
}
