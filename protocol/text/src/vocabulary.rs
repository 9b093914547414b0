//! The names of skills: what a person types, and the URI that it means.
//!
//! A vocabulary is one table, however large. Only its owner needs it, since queries and summaries carry URIs. The
//! hierarchy is a graph that others wrote: a skill may have several broader ones, and a cycle ends no walk here badly.
//! A large table is read when something of it is first asked for.
//!
//! Specification: `spec/skills.md`.

use std::{
    borrow::Cow,
    collections::BTreeSet,
    fmt,
    str::FromStr,
    sync::{Arc, OnceLock},
};

use crate::{id::Id, skill::SkillId};

pub mod import;
pub mod licence;
mod names;
#[doc(hidden)]
pub mod namesakes;
mod nearest;
mod occupation;
mod precomputed;
mod related;
mod standard;
mod supplement;
mod table;
mod tsv;
pub mod usual;
pub mod worded;

pub(crate) use self::standard::{esco_row, esco_skill, names_file};
use self::{
    import::{Entry, Taxonomy},
    names::{NameIndex, fold, unqualified},
    table::Table,
};
pub use self::{names::Names, occupation::Occupation, related::Relation};

/// The weight of a skill that a vocabulary does not hold, in thousandths of a nat: as rare as a
/// technology that one of the 923 O*NET occupations with technologies names, 1000 ln(924 / 2).
pub const IDF_UNKNOWN: u32 = 6136;

/// A table of skills with their names, hierarchy and weights.
#[derive(Clone)]
pub struct Vocabulary {
    table: OnceLock<Arc<Table>>,
    /// The digest of a table that is there; that of the standard one is reckoned when it is asked for.
    digest: Option<Id>,
    weights: u32,
    /// What was imported beside the standard table, as it is kept.
    imported: Arc<[String]>,
}

/// One row of a vocabulary.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Skill {
    /// What it is known by on the network.
    pub id: SkillId,
    /// Who defined it.
    pub framework: Framework,
    /// What sort of thing it is.
    pub kind: Kind,
    /// The preferred label.
    pub label: String,
    /// Further names.
    pub alternatives: Names,
    /// Broader skills of the same vocabulary, sorted.
    pub broader: Vec<SkillId>,
    /// Inverse document frequency over occupations, in thousandths of a nat, at most
    /// [`VOCABULARY_IDF_MAX`](crate::limits::VOCABULARY_IDF_MAX): the rarer the skill, the greater.
    pub idf: u32,
    /// How many of the further names people say; they come first.
    everyday: usize,
    /// Whether the first releases knew it.
    pub(crate) is_first: bool,
}

/// Sorts of skills.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Kind {
    /// Something that a person can do.
    Skill,
    /// Something that a person knows.
    Knowledge,
    /// A language.
    Language,
    /// A program or a tool.
    Technology,
    /// A heading over others.
    Group,
    /// The table does not say.
    Unstated,
}

impl Skill {
    /// Whether it is one of the widely claimed skills, which have everyday names.
    #[doc(hidden)]
    pub const fn is_common(&self) -> bool {
        self.everyday > 0 || self.is_first
    }

    /// One that an imported classification adds.
    fn imported(id: SkillId) -> Skill {
        Skill {
            id,
            framework: Framework::Other,
            kind: Kind::Skill,
            label: String::new(),
            alternatives: Names::default(),
            broader: Vec::new(),
            idf: IDF_UNKNOWN,
            everyday: 0,
            is_first: false,
        }
    }

    /// Takes what a classification says of it. A label that it has stays, and another becomes a name that people say.
    fn learn(&mut self, entry: &Entry) {
        if self.label.is_empty() {
            self.label.clone_from(&entry.label);
        }
        let is_new = !entry.label.is_empty() && entry.label != self.label;
        let names = entry.names.iter().map(String::as_str);
        self.alternatives = self.alternatives.with(is_new.then_some(entry.label.as_str()), names);
        self.everyday += usize::from(is_new);
        self.broader.extend(entry.broader.iter().cloned());
        self.broader.sort();
        self.broader.dedup();
    }
}

impl Kind {
    /// The sort in words.
    pub const fn name(self) -> &'static str {
        match self {
            Kind::Skill | Kind::Unstated => "skill",
            Kind::Knowledge => "knowledge",
            Kind::Language => "language",
            Kind::Technology => "technology",
            Kind::Group => "group",
        }
    }
}

/// Who defined a skill.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Framework {
    /// European Skills, Competences, Qualifications and Occupations.
    Esco,
    /// The Occupational Information Network's technology examples.
    Onet,
    /// This project, for skills that neither of the others has.
    Knack,
    /// Somebody whose classification was imported.
    Other,
}

/// Not a framework's name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a framework is ESCO, ONET or KNACK")]
pub struct NotAFramework;

/// What a name means.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Resolution {
    /// One skill.
    Unique(SkillId),
    /// Several skills, by equally good names; sorted.
    Ambiguous(Vec<SkillId>),
    /// No skill.
    Unknown {
        /// Labels of skills with a similar name, most similar first, at most [`Vocabulary::NEAREST_MAX`].
        nearest: Vec<String>,
    },
}

/// What a person may mean by a name, as far as a vocabulary knows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Meaning<'a> {
    /// One skill, by a name that is its own.
    Skill(&'a Skill),
    /// Several skills that have the name beside others of their own; sorted by id.
    OneOf(Vec<&'a Skill>),
    /// An occupation.
    Occupation(&'a Occupation),
    /// Several occupations; sorted by id.
    Occupations(Vec<&'a Occupation>),
}

/// Why a table is no vocabulary.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("line {line}: {reason}")]
pub struct VocabularyError {
    /// The offending line, from 1; 0 for the table as a whole.
    pub line: usize,
    /// What is wrong with it.
    pub reason: String,
}

impl Vocabulary {
    /// The version of the canonical table that [`Vocabulary::digest`] hashes.
    pub const VERSION: u32 = 1;
    /// Similar labels that an unknown name is answered with.
    pub const NEAREST_MAX: usize = 5;

    /// The taxonomy that comes with the program: every skill of ESCO 1.1.1 in English, the technologies of O*NET, and
    /// occupations with their skills. It is read when something of it is first asked for, once in a process.
    pub fn standard() -> Vocabulary {
        Vocabulary { table: OnceLock::new(), digest: None, weights: 4, imported: Arc::default() }
    }

    /// The same with classifications that were imported, each as [`Taxonomy::to_text`] writes it, the most important first.
    pub fn extended(imported: Vec<String>) -> Vocabulary {
        let standard = Vocabulary::standard();
        if imported.is_empty() {
            return standard;
        }
        let digests: Vec<u8> = imported.iter().flat_map(|text| Id::of(text.as_bytes()).0).collect();
        let digest = Id::of(&[&standard.digest().0[..], &digests].concat());
        Vocabulary { digest: Some(digest), imported: imported.into(), ..standard }
    }

    /// The table of the first releases, parsed anew: about 500 skills. It never changes, so that what was reckoned with it
    /// (simulations, vectors, score statements) can be reckoned again.
    ///
    /// # Panics
    /// Never: that the embedded table is legal is a test.
    pub fn sample() -> Vocabulary {
        match Vocabulary::from_tsv(include_str!("vocabulary/default.tsv")) {
            Ok(vocabulary) => vocabulary,
            Err(e) => panic!("the embedded vocabulary: {e}"),
        }
    }

    /// The embedded vocabulary of this digest.
    pub fn of_digest(digest: &Id) -> Option<Vocabulary> {
        [Vocabulary::standard, Vocabulary::sample].iter().map(|v| v()).find(|v| v.digest() == *digest)
    }

    /// Reads a table: one skill a line, in six columns that tabs separate: URI, framework (`ESCO`, `ONET`,
    /// `KNACK`), preferred label, alternative labels, broader URIs (both separated by `|`), weight. Lines
    /// that are empty or begin with `#` are skipped.
    ///
    /// # Errors
    /// [`VocabularyError`] names the first line that breaks a rule or a bound of `spec/skills.md`.
    pub fn from_tsv(table: &str) -> Result<Vocabulary, VocabularyError> {
        let rows = tsv::read(table)?;
        let is_known = |id: &SkillId| rows.binary_search_by(|(_, skill)| skill.id.cmp(id)).is_ok();
        for (line, skill) in &rows {
            if let Some(lacking) = skill.broader.iter().find(|id| !is_known(id)) {
                return Err(refuse(*line, format!("no row for the broader skill {lacking}")));
            }
        }
        let skills: Vec<Skill> = rows.into_iter().map(|(_, skill)| skill).collect();
        let digest = Id::of(tsv::canonical(Vocabulary::VERSION, &skills).as_bytes());
        let table = OnceLock::from(Arc::new(Table::new(skills, Vec::new())));
        Ok(Vocabulary { table, digest: Some(digest), weights: 1, imported: Arc::default() })
    }

    fn table(&self) -> &Table {
        self.table.get_or_init(|| {
            let taxonomies: Vec<Taxonomy> =
                self.imported.iter().map(|text| Taxonomy::from_text(text)).collect();
            if taxonomies.is_empty() {
                standard::table()
            } else {
                Arc::new(standard::table().with(&taxonomies))
            }
        })
    }

    /// The skill or licence of this id.
    pub fn get(&self, id: &SkillId) -> Option<&Skill> {
        let table = self.table();
        let successor = || table.same(id).iter().find_map(|id| table.position(id));
        table
            .position(id)
            .or_else(successor)
            .map(|at| &table.skills[at])
            .or_else(|| licence::entry(id).or_else(|| supplement::get(id)))
    }

    /// Every skill, by ascending id.
    pub fn skills(&self) -> &[Skill] {
        &self.table().skills
    }

    /// What `name` means, without regard to case and to the width of spaces. A preferred label beats an
    /// alternative one, and that a label whose qualifier in parentheses is left out.
    pub fn resolve(&self, name: &str) -> Resolution {
        self.exact(name).unwrap_or_else(|| Resolution::Unknown { nearest: self.similar(name) })
    }

    /// As [`Vocabulary::resolve`], without a search for similar names: `None` for a name that is not here.
    pub fn exact(&self, name: &str) -> Option<Resolution> {
        self.exact_skill(name).or_else(|| Some(Resolution::Unique(self.extra_named(name)?.id.clone())))
    }

    /// As [`Vocabulary::exact`], without licences.
    #[doc(hidden)]
    pub fn exact_skill(&self, name: &str) -> Option<Resolution> {
        let table = self.table();
        let (_, places) = table.skills_named(&fold(name))?;
        let mut ids: Vec<SkillId> = places.into_iter().map(|at| table.skills[at].id.clone()).collect();
        Some(if ids.len() == 1 { Resolution::Unique(ids.remove(0)) } else { Resolution::Ambiguous(ids) })
    }

    /// What a person may mean by `name`, which may be an occupation as well. A label, or a name that people say, beats one
    /// that a classification merely lists; of equals the skill counts. A licence is a [`Meaning::Skill`]. It never takes a
    /// skill's name, and of an occupation's names only an abbreviation: `RN`, but not `registered nurse`.
    pub fn meaning(&self, name: &str) -> Option<Meaning<'_>> {
        match self.classified(name) {
            skill @ Some(Meaning::Skill(_) | Meaning::OneOf(_)) => skill,
            title @ Some(_) if name.trim().contains([' ', '-']) => title,
            other => self.extra_named(name).map(Meaning::Skill).or(other),
        }
    }

    /// Licences extend the standard taxonomy only: a custom table defines all of its own names.
    #[doc(hidden)]
    pub fn licence_named(&self, name: &str) -> Option<&'static Skill> {
        if self.occupations().is_empty() { None } else { licence::entry_named(name) }
    }

    /// The skills that extend the standard taxonomy.
    fn supplement(&self) -> &'static [Skill] {
        if self.occupations().is_empty() { &[] } else { supplement::all() }
    }

    /// The supplementary skill or the licence of this name.
    fn extra_named(&self, name: &str) -> Option<&'static Skill> {
        let skill = self.supplement().iter().find(|skill| skill.label.eq_ignore_ascii_case(name.trim()));
        skill.or_else(|| self.licence_named(name))
    }

    /// The skills, then the licences.
    fn entries(&self) -> impl Iterator<Item = &Skill> {
        let has_licences = !self.occupations().is_empty();
        self.skills()
            .iter()
            .chain(self.supplement())
            .chain(licence::entries().take_while(move |_| has_licences))
    }

    /// The meaning of `name` among skills and occupations.
    fn classified(&self, name: &str) -> Option<Meaning<'_>> {
        let (table, folded) = (self.table(), fold(name));
        let plain = folded.replace('-', " ");
        let skills = table.skills_named(&folded).or_else(|| table.skills_named(&plain));
        let singular = plain.strip_suffix('s').filter(|word| word.len() > 3);
        let occupations = table
            .occupations_named(&folded)
            .or_else(|| table.occupations_named(&plain))
            .or_else(|| table.occupations_named(singular?));
        // A skill's own name comes first, then an occupation, then what is merely listed somewhere.
        let is_own =
            |found: &Option<(u8, Vec<usize>)>| found.as_ref().is_some_and(|(rank, _)| table::is_own(*rank));
        if let Some((_, places)) = occupations.filter(|_| !is_own(&skills)) {
            let mut found: Vec<_> = places.into_iter().map(|at| &table.occupations[at]).collect();
            return Some(match found.as_slice() {
                [_] => Meaning::Occupation(found.remove(0)),
                _ => Meaning::Occupations(found),
            });
        }
        let (_, places) = skills?;
        let mut found: Vec<_> = places.into_iter().map(|at| &table.skills[at]).collect();
        Some(if found.len() == 1 { Meaning::Skill(found.remove(0)) } else { Meaning::OneOf(found) })
    }

    /// Skills whose labels have all the words of a text, in whatever form, the closest first. None where the vocabulary
    /// knows no occupations, and so does not say what belongs together.
    pub fn about(&self, text: &str) -> Vec<&Skill> {
        let table = self.table();
        let places = if table.occupations.is_empty() { Vec::new() } else { table.about(text) };
        places.into_iter().map(|at| &table.skills[at]).collect()
    }

    /// Skills that have a word which begins with `beginning`, in their labels or in names that people say; the shortest first.
    pub fn beginning_with(&self, beginning: &str) -> Vec<&Skill> {
        let wanted = fold(beginning);
        let begins = |name: &str| {
            let name = fold(name);
            name.match_indices(wanted.as_str()).any(|(at, _)| !name[..at].ends_with(char::is_alphanumeric))
        };
        let names = |skill: &&Skill| {
            let said = skill.alternatives.iter().take(skill.everyday);
            std::iter::once(skill.label.as_str()).chain(said).any(begins)
        };
        let mut found: Vec<&Skill> = self.entries().filter(names).collect();
        found.sort_by_key(|skill| (skill.kind == Kind::Group, skill.label.len()));
        found
    }

    /// What a name was most likely meant to be, where that is clear: one skill or occupation has a name that a slip or two turn
    /// into it, and no other is as near. Only where the vocabulary knows occupations.
    pub fn misspelled(&self, name: &str) -> Option<Meaning<'_>> {
        let table = self.table();
        if table.occupations.is_empty() {
            return None;
        }
        let skills = table.skills.iter().map(|skill| (&skill.label, &skill.alternatives));
        let occupations =
            table.occupations.iter().map(|occupation| (&occupation.label, &occupation.alternatives));
        let names = skills.chain(occupations).enumerate().flat_map(|(at, (label, more))| {
            std::iter::once(label.as_str()).chain(more.iter()).map(move |name| (name, at))
        });
        self.meaning(&nearest::meant(&fold(name), names)?)
    }

    /// The skill's preferred label, or an occupation's, or the last part of the URI of what is not here.
    pub fn label<'a>(&'a self, id: &'a SkillId) -> &'a str {
        if let Some(skill) = self.get(id) {
            return &skill.label;
        }
        match self.occupation(id) {
            Some(occupation) => &occupation.label,
            None => id.as_str().rsplit(['/', ':', '#']).find(|part| !part.is_empty()).unwrap_or(id.as_str()),
        }
    }

    /// As [`Vocabulary::label`], with a named credential or required words as text instead of a slug.
    pub fn display_name<'a>(&'a self, id: &'a SkillId) -> Cow<'a, str> {
        licence::credential_name(id)
            .or_else(|| worded::text(id))
            .map_or_else(|| self.label(id).into(), Cow::Owned)
    }

    /// The name of a requirement. A named credential is marked, so that it is not mistaken for a skill.
    pub fn need_name(&self, id: &SkillId) -> String {
        licence::credential_name(id)
            .map_or_else(|| self.display_name(id).into_owned(), |name| format!("{name} (credential)"))
    }

    /// Further ids of the same skill: those that it replaced or that replaced it, and those of other classifications.
    pub fn same(&self, id: &SkillId) -> impl Iterator<Item = &SkillId> {
        self.table().same(id).iter()
    }

    /// The skill and those below it, nearest first, at most `max`; and whether some were cut off.
    pub fn narrower(&self, id: &SkillId, max: usize) -> (Vec<SkillId>, bool) {
        let table = self.table();
        let Some(start) = table.position(id) else {
            return (Vec::from_iter((max > 0).then(|| id.clone())), max == 0);
        };
        let (found, cut) = table.narrower(start, max);
        (found.into_iter().map(|at| table.skills[at].id.clone()).collect(), cut)
    }

    /// Whether `a` is `b` or lies below it.
    pub fn is_narrower_or_equal(&self, a: &SkillId, b: &SkillId) -> bool {
        self.above(a).contains(b)
    }

    /// The skill and all that it lies below.
    pub fn above<'a>(&'a self, skill: &'a SkillId) -> BTreeSet<&'a SkillId> {
        let (mut seen, mut queue) = (BTreeSet::from([skill]), vec![skill]);
        while let Some(id) = queue.pop() {
            let broader = self.get(id).map_or(&[][..], |skill| &skill.broader);
            queue.extend(broader.iter().filter(|parent| seen.insert(*parent)));
        }
        seen
    }

    /// The skill's weight; [`IDF_UNKNOWN`] for a skill that is not here.
    pub fn idf(&self, id: &SkillId) -> u32 {
        self.get(id).map_or(IDF_UNKNOWN, |skill| skill.idf)
    }

    /// The hash by which a score says what weights it used. Of a table that somebody wrote it is the hash of its canonical
    /// form: a first line with [`Vocabulary::VERSION`], then the rows by ascending id, without comments.
    pub fn digest(&self) -> Id {
        self.digest.unwrap_or_else(standard::digest)
    }

    /// The version of the ranking's weights and signals that scores with this table are reckoned by.
    pub fn weights(&self) -> u32 {
        self.weights
    }

    /// Whether that version knows jobs and related skills.
    #[doc(hidden)]
    pub const fn ranks_jobs(&self) -> bool {
        self.weights >= 4
    }

    /// The same table under another version of the ranking: 1, 2 or 4, or 5 to score jobs with words as version 5 did.
    pub fn weighing(self, weights: u32) -> Vocabulary {
        Vocabulary { weights, ..self }
    }

    /// Labels of skills with a similar name, most similar first, at most [`Vocabulary::NEAREST_MAX`].
    pub fn similar(&self, name: &str) -> Vec<String> {
        let skills: Vec<&Skill> = self.entries().collect();
        let names = skills.iter().enumerate().flat_map(|(at, skill)| {
            let names = std::iter::once(skill.label.as_str()).chain(skill.alternatives.iter());
            names.flat_map(|name| std::iter::once(name).chain(unqualified(name))).map(move |name| (name, at))
        });
        let found = nearest::positions(&fold(name), names, Self::NEAREST_MAX);
        found.into_iter().map(|at| skills[at].label.clone()).collect()
    }
}

impl fmt::Debug for Vocabulary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Vocabulary").field(&self.digest()).finish()
    }
}

fn refuse(line: usize, reason: String) -> VocabularyError {
    VocabularyError { line, reason }
}

impl Framework {
    /// The name that tables use.
    pub const fn name(self) -> &'static str {
        match self {
            Framework::Esco => "ESCO",
            Framework::Onet => "ONET",
            Framework::Knack => "KNACK",
            Framework::Other => "IMPORTED",
        }
    }
}

impl fmt::Display for Framework {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.name())
    }
}

impl FromStr for Framework {
    type Err = NotAFramework;

    fn from_str(s: &str) -> Result<Self, NotAFramework> {
        [Framework::Esco, Framework::Onet, Framework::Knack]
            .into_iter()
            .find(|framework| framework.name() == s)
            .ok_or(NotAFramework)
    }
}

#[cfg(test)]
mod tests;
