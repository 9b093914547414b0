//! Licences, certificates and credentials that are required by name.
//!
//! Both travel as ordinary claims. A licence of the built-in table has the id `urn:knackmesh:licence:<id>`; any other
//! credential has `urn:knackmesh:credential:<slug of its name>`. They match exactly and at any level.
//!
//! Specification: `spec/skills.md`, "Licences and named credentials".

use std::{collections::BTreeMap, ops::Range, sync::LazyLock};

use super::{Framework, IDF_UNKNOWN, Kind, Names, Skill, standard};
use crate::{id::Id, limits::SKILL_ID_BYTES_MAX, percent, skill::SkillId, stems};

mod mentions;
mod words;

const LICENCE: &str = "urn:knackmesh:licence:";
const CREDENTIAL: &str = "urn:knackmesh:credential:";

/// A licence or certificate of the built-in table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Licence {
    /// Its URI.
    pub id: SkillId,
    /// The preferred name.
    pub label: String,
    /// The ISO 3166 code of its country; `None` where several countries have it.
    pub country: Option<&'static str>,
    /// The ESCO occupations that it qualifies for.
    pub occupations: Vec<SkillId>,
    /// The skills that it implies.
    pub skills: Vec<SkillId>,
    /// Whether the law requires it for the work.
    pub is_statutory: bool,
}

/// A line of `assets/licences.tsv`. Unlike a [`Licence`], it can be read without loading the taxonomy.
struct Row {
    /// The licence as a vocabulary entry; `broader` lists the licences that it includes.
    entry: Skill,
    country: &'static str,
    is_statutory: bool,
    names: &'static str,
    occupations: &'static str,
    skills: &'static str,
}

/// Sorted by id.
static ROWS: LazyLock<Vec<Row>> = LazyLock::new(|| {
    let lines = knackmesh_assets::LICENCES.lines();
    let mut rows: Vec<Row> = lines.filter(|line| !line.starts_with('#')).map(Row::read).collect();
    rows.sort_by(|a, b| a.entry.id.cmp(&b.entry.id));
    rows
});

/// In the order of [`ROWS`].
static LICENCES: LazyLock<Vec<Licence>> = LazyLock::new(|| {
    let table = standard::table();
    let skills = table.skills.iter().filter(|skill| skill.kind != Kind::Group);
    let skills = ids_by_label(|row| row.skills, skills.map(|skill| (&skill.label, &skill.id)));
    let occupations =
        ids_by_label(|row| row.occupations, table.occupations.iter().map(|o| (&o.label, &o.id)));
    let licence = |row: &Row| Licence {
        id: row.entry.id.clone(),
        label: row.entry.label.clone(),
        country: Some(row.country).filter(|code| !code.is_empty()),
        occupations: list(row.occupations).filter_map(|label| occupations[label].cloned()).collect(),
        skills: list(row.skills).filter_map(|label| skills[label].cloned()).collect(),
        is_statutory: row.is_statutory,
    };
    ROWS.iter().map(licence).collect()
});

/// Every licence, by ascending id.
pub fn all() -> &'static [Licence] {
    &LICENCES
}

/// The licence with this id.
pub fn get(id: &SkillId) -> Option<&'static Licence> {
    position(id).map(|at| &LICENCES[at])
}

/// The preferred name of a licence, which unlike [`get`] does not load the taxonomy; of anything else, its URI.
#[doc(hidden)]
pub fn label(id: &SkillId) -> &str {
    entry(id).map_or(id.as_str(), |entry| &entry.label)
}

/// The licence that the whole of `name` means, in any case: `rn`, `valid driver's license`, but not `PMP exam preparation`.
pub fn named(name: &str) -> Option<&'static Licence> {
    mentions::whole(name).map(|at| &LICENCES[at])
}

/// The licences that a sentence of an advert or a title mentions, each once, with the bytes of its first mention. Another
/// person's licence ("reported to the RN") and one that is not yet held ("studying for ACCA") are left out.
pub fn find_in(sentence: &str) -> Vec<(&'static Licence, Range<usize>)> {
    mentions::within(sentence).into_iter().map(|(at, bytes)| (&LICENCES[at], bytes)).collect()
}

/// As [`find_in`] for a CV: whoever holds them, and whether or not they are held.
pub(crate) fn mentioned_in(sentence: &str) -> Vec<(&'static Licence, Range<usize>)> {
    mentions::in_cv(sentence).into_iter().map(|(at, bytes)| (&LICENCES[at], bytes)).collect()
}

/// Every name of a licence in a text with its bytes, whatever it means there.
#[doc(hidden)]
pub fn names_in(text: &str) -> Vec<(&'static SkillId, Range<usize>)> {
    mentions::names(text).into_iter().map(|(at, bytes)| (&ROWS[at].entry.id, bytes)).collect()
}

/// Whether some name of a licence has this word, in this case.
pub(crate) fn has_word(word: &str) -> bool {
    let mut names = ROWS.iter().flat_map(|row| [row.names, &row.entry.label]);
    names.any(|name| name.split(|c: char| !c.is_alphanumeric()).any(|other| other == word))
}

/// Whether `id` is a licence or a named credential: no related skill counts for it, and its level is ignored.
pub fn is_exact(id: &SkillId) -> bool {
    id.as_str().starts_with(LICENCE) || is_named_credential(id)
}

/// Whether `id` is a credential outside the table, identified by its name.
pub fn is_named_credential(id: &SkillId) -> bool {
    id.as_str().starts_with(CREDENTIAL)
}

/// The licence that `id` is, or names in full as a credential's title, if the law requires it or one that it includes.
pub fn statutory(id: &SkillId) -> Option<&'static SkillId> {
    // A slug has lost the punctuation by which a label such as `A&P` is recognised.
    static SLUGS: LazyLock<BTreeMap<SkillId, usize>> = LazyLock::new(|| {
        entries().enumerate().filter_map(|(at, entry)| Some((slug_id(&entry.label)?, at))).collect()
    });
    let titled = |name: String| SLUGS.get(id).copied().or_else(|| mentions::whole(&name));
    let row = &ROWS[position(id).or_else(|| titled(credential_name(id)?))?];
    let includes_one = || row.entry.broader.iter().filter_map(position).any(|at| ROWS[at].is_statutory);
    (row.is_statutory || includes_one()).then_some(&row.entry.id)
}

/// Whether `id` is a [`statutory`] licence, which counts only from an issuer that was named for it.
pub fn is_statutory(id: &SkillId) -> bool {
    statutory(id).is_some()
}

/// The claims that satisfy a requirement for `id`: itself, then the licences that include it. A Class A CDL is a CDL.
pub fn accepted_for(id: &SkillId) -> Vec<SkillId> {
    let including = entries().filter(|entry| entry.broader.contains(id));
    std::iter::once(id).chain(including.map(|entry| &entry.id)).cloned().collect()
}

/// Whether `held` is one of `required`, or a licence that includes one of them.
pub fn satisfies(held: &SkillId, required: &[SkillId]) -> bool {
    required.contains(held)
        || entry(held).is_some_and(|entry| entry.broader.iter().any(|id| required.contains(id)))
}

/// The id under which a credential called `name` is claimed and required; `None` for a name without a letter or digit.
pub fn credential_id(name: &str) -> Option<SkillId> {
    entry_named(name).map(|entry| entry.id.clone()).or_else(|| slug_id(name))
}

/// Whether `name` says that it names a credential, by a word such as "certification", "licence" or "diploma".
pub fn is_credential_name(name: &str) -> bool {
    let words = words::of(name);
    words.len() > 1
        && words.iter().any(|word| word.is_document() || word.is_in("diploma badge degree qualification"))
}

/// Whether `name` has several words and is capitalised like a proper name: `Senior Project Lead`.
pub fn is_proper_name(name: &str) -> bool {
    let words = words::of(name);
    words.len() > 1 && words.iter().all(|word| !word.text.starts_with(char::is_lowercase))
}

/// A named credential's name, as far as its id preserves it: `Senior Project Lead`.
pub fn credential_name(id: &SkillId) -> Option<String> {
    let slug = percent::decode(id.as_str().strip_prefix(CREDENTIAL)?)?;
    let capitalised = |word: &str| match word.split_at_checked(1) {
        Some((first, rest)) => first.to_ascii_uppercase() + rest,
        None => word.to_owned(),
    };
    let words: Vec<String> = slug.split('-').map(capitalised).collect();
    Some(crate::text::shown(&words.join(" ")))
}

/// The id of `name` regardless of the table, which later releases may extend.
#[doc(hidden)]
pub fn slug_id(name: &str) -> Option<SkillId> {
    let plain = stems::normalised(name).to_lowercase().replace('&', " and ").replace(['\'', '’'], "");
    let words =
        plain.split(|c: char| !c.is_alphanumeric() && !"+#".contains(c)).filter(|word| !word.is_empty());
    let words: Vec<&str> = words.map(|word| if word == "license" { "licence" } else { word }).collect();
    let slug = words.join("-");
    let mut id = CREDENTIAL.to_owned() + &percent::encode(&slug, |byte| byte.is_ascii() && byte != b'#');
    if id.len() > SKILL_ID_BYTES_MAX {
        id = format!("{CREDENTIAL}{}", Id::of(slug.as_bytes()));
    }
    slug.contains(char::is_alphanumeric).then(|| SkillId::known(id))
}

pub(super) fn entries<'a>() -> impl Iterator<Item = &'a Skill> {
    ROWS.iter().map(|row| &row.entry)
}

pub(super) fn entry(id: &SkillId) -> Option<&'static Skill> {
    position(id).map(|at| &ROWS[at].entry)
}

pub(crate) fn entry_named(name: &str) -> Option<&'static Skill> {
    mentions::whole(name).map(|at| &ROWS[at].entry)
}

/// The URI of an id in the table's first column.
#[doc(hidden)]
pub fn uri(id: &str) -> SkillId {
    SkillId::known(format!("{LICENCE}{id}"))
}

fn position(id: &SkillId) -> Option<usize> {
    id.as_str().strip_prefix(LICENCE)?;
    ROWS.binary_search_by(|row| row.entry.id.cmp(id)).ok()
}

impl Row {
    fn read(line: &'static str) -> Row {
        let mut cells = line.split('\t');
        let [id, country, sort, label, names, occupations, skills, includes] =
            std::array::from_fn(|_| cells.next().unwrap_or_default());
        let complete = list(names).filter(|name| !name.starts_with('*'));
        let complete: Vec<&str> = complete.map(|name| name.trim_start_matches('?')).collect();
        let mut broader: Vec<SkillId> = list(includes).map(uri).collect();
        broader.sort();
        let entry = Skill {
            id: uri(id),
            framework: Framework::Knack,
            kind: Kind::Unstated,
            label: label.to_owned(),
            alternatives: Names::of(&complete.join("|")),
            broader,
            idf: IDF_UNKNOWN,
            everyday: complete.len(),
            is_first: false,
        };
        Row { entry, country, is_statutory: sort == "s", names, occupations, skills }
    }
}

/// The ids of the labels that one column uses.
fn ids_by_label<'a>(
    column: fn(&Row) -> &'static str,
    concepts: impl Iterator<Item = (&'a String, &'a SkillId)>,
) -> BTreeMap<&'static str, Option<&'a SkillId>> {
    let mut ids: BTreeMap<_, _> = ROWS.iter().map(column).flat_map(list).map(|label| (label, None)).collect();
    for (label, id) in concepts {
        if let Some(slot) = ids.get_mut(label.as_str()) {
            slot.get_or_insert(id);
        }
    }
    ids
}

fn list(cell: &'static str) -> impl Iterator<Item = &'static str> {
    cell.split('|').filter(|item| !item.is_empty())
}
