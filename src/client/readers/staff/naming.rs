//! What the skill names, job titles and proficiency words of an export mean. A name without a sure reading is counted as it is
//! written, with suggestions, until the owner settles it.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_node::names;
use knackmesh_protocol::{
    extraction::phrased,
    linking::{Confidence, Linker},
    skill::{Level, SkillId},
    text::shown,
    titles,
    vocabulary::{Kind, Meaning, Vocabulary},
};
use schemars::JsonSchema;
use serde::Serialize;

use crate::{
    api::{
        Error, Exit,
        workforce::{NameKind, Sense, SettledName, name_key},
    },
    batch::proficiency,
    taxonomies::{german, job_titles},
};

const SUGGESTIONS: usize = 4;
/// Open names that get suggestions, the most frequent first. Each costs a search of the taxonomy.
const SUGGESTED: usize = 200;
/// The overlap with a known title from which the owner's own name for an occupation is understood.
const KNOWN_TITLE: u32 = 880;

/// How a name got its meaning.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum NameState {
    /// It has no sure reading, and is counted as it is written.
    Open,
    /// It is another name of a skill or an occupation.
    Read,
    /// The owner said so.
    Settled,
    /// It is the taxonomy's own name.
    Exact,
}

/// A name of an export, and what it is counted as.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct NameRow {
    pub kind: NameKind,
    pub name: String,
    /// The department that decides what this job title means.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub department: Option<String>,
    /// Otherwise, the departments that have the title. It can be settled for one of them.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    #[schemars(with = "Vec<String>")]
    pub departments: BTreeSet<String>,
    pub state: NameState,
    /// A URI, a level, `own` or `omit`.
    #[schemars(with = "String")]
    pub means: Sense,
    /// The same in words.
    pub label: String,
    /// How often the export has it. A row with a count has it so many times.
    pub count: usize,
    /// What an open name may mean, best first.
    pub suggestions: Vec<String>,
}

impl NameRow {
    /// The name, with the department that decides its meaning.
    pub fn place(&self) -> String {
        placed(&self.name, self.department.as_deref())
    }
}

/// `Analyst in Finance`.
pub fn placed(name: &str, department: Option<&str>) -> String {
    department.map_or_else(|| shown(name), |department| shown(&format!("{name} in {department}")))
}

/// As [`SettledName::key`].
type Key = (NameKind, String, Option<String>);

/// Reads each distinct name once.
pub struct Namer<'v> {
    settled: BTreeMap<Key, Sense>,
    rows: BTreeMap<Key, NameRow>,
    /// The name under which a title is read in a department, and whether the department decides.
    titles: BTreeMap<(String, String), (String, bool)>,
    vocabulary: &'v Vocabulary,
}

impl<'v> Namer<'v> {
    pub fn new(settled: &[SettledName], vocabulary: &'v Vocabulary) -> Self {
        let settled = settled.iter().map(|one| (one.key(), one.means.clone())).collect();
        Namer { settled, rows: BTreeMap::new(), titles: BTreeMap::new(), vocabulary }
    }

    pub fn count(&self) -> usize {
        self.rows.len()
    }

    /// The job title of `people`. The owner's word for the department comes first, then that for all, then the department.
    pub fn read_title(&mut self, title: &str, department: &str, people: u32) -> &NameRow {
        let entry = self.titles.entry((name_key(title), name_key(department)));
        let is_new = matches!(entry, std::collections::btree_map::Entry::Vacant(_));
        let (name, is_local) = entry
            .or_insert_with_key(|(key, place)| {
                let is_settled = |place| self.settled.contains_key(&(NameKind::Title, key.clone(), place));
                let is_local = is_settled(Some(place.clone()));
                if is_local || is_settled(None) {
                    return (title.to_owned(), is_local);
                }
                match job_titles::with_service(title, department) {
                    Some(ranked) => (ranked, false),
                    None => (
                        title.to_owned(),
                        job_titles::in_department(title, department, self.vocabulary).is_some(),
                    ),
                }
            })
            .clone();
        let row = self.row(NameKind::Title, &name, is_local.then_some(department), people);
        if is_new && !is_local && !department.is_empty() && name_key(&name) == name_key(title) {
            row.departments.insert(department.to_owned());
        }
        row
    }

    pub fn read(&mut self, kind: NameKind, name: &str, people: u32) -> &NameRow {
        self.row(kind, name, None, people)
    }

    fn row(&mut self, kind: NameKind, name: &str, department: Option<&str>, people: u32) -> &mut NameRow {
        let row =
            self.rows.entry((kind, name_key(name), department.map(name_key))).or_insert_with_key(|key| {
                let sure = || match (kind, department) {
                    (NameKind::Skill, _) => sure_skill(name, self.vocabulary),
                    (NameKind::Title, Some(department)) => {
                        job_titles::in_department(name, department, self.vocabulary)
                    }
                    (NameKind::Title, None) => job_titles::occupation(name, self.vocabulary),
                    _ => None,
                };
                let (state, means) = match self.settled.get(key).cloned().ok_or_else(sure) {
                    Ok(means) => (NameState::Settled, means),
                    Err(Some(id)) if is_called(self.vocabulary.label(&id), name) => {
                        (NameState::Exact, Sense::Concept(id))
                    }
                    Err(Some(id)) => (NameState::Read, Sense::Concept(id)),
                    Err(None) if kind == NameKind::Level => (NameState::Open, Sense::Level(Level::MIN)),
                    Err(None) => (NameState::Open, Sense::Own),
                };
                let label = label(&means, self.vocabulary);
                NameRow {
                    kind,
                    name: name.to_owned(),
                    department: department.map(str::to_owned),
                    departments: BTreeSet::new(),
                    state,
                    means,
                    label,
                    count: 0,
                    suggestions: Vec::new(),
                }
            });
        row.count = row.count.saturating_add(people as usize);
        row
    }

    /// Open names first, then by frequency.
    pub fn rows(self) -> Vec<NameRow> {
        let mut rows: Vec<NameRow> = self.rows.into_values().collect();
        rows.sort_by_key(|row| (row.state, std::cmp::Reverse(row.count)));
        let mut linker = None;
        for row in rows.iter_mut().take(SUGGESTED).filter(|row| row.state == NameState::Open) {
            let ids = match row.kind {
                NameKind::Skill => {
                    like_skill(&row.name, linker.get_or_insert_with(Linker::new), self.vocabulary)
                }
                NameKind::Title => job_titles::suggestions(&row.name, self.vocabulary),
                _ => Vec::new(),
            };
            for label in ids.iter().map(|id| self.vocabulary.label(id).to_owned()) {
                if row.suggestions.len() < SUGGESTIONS && !row.suggestions.contains(&label) {
                    row.suggestions.push(label);
                }
            }
        }
        rows
    }
}

/// Whether a label is the name, apart from a qualifier: `Python (computer programming)`.
pub fn is_called(label: &str, name: &str) -> bool {
    [label, label.split(" (").next().unwrap_or(label)].iter().any(|label| name_key(label) == name_key(name))
}

/// A meaning in words.
pub fn label(means: &Sense, vocabulary: &Vocabulary) -> String {
    match means {
        Sense::Concept(id) => shown(&vocabulary.display_name(id)),
        Sense::Level(level) => format!("level {level}"),
        Sense::Own => "its own name".to_owned(),
        _ => "left out".to_owned(),
    }
}

/// The skill or licence that a name means beyond doubt. The linker only suggests.
pub(crate) fn sure_skill(name: &str, vocabulary: &Vocabulary) -> Option<SkillId> {
    let listed = || match vocabulary.meaning(name)? {
        Meaning::Skill(skill) if skill.kind != Kind::Group && !names::is_loose(name, skill, vocabulary) => {
            Some(skill.id.clone())
        }
        _ => None,
    };
    let everyday = || names::everyday(name, vocabulary).filter(|id| !id.is_occupation());
    let phrase = || phrased(name, vocabulary).map(|skill| skill.id.clone());
    let translated = || german::skill(name).filter(|id| vocabulary.get(id).is_some()).cloned();
    // `R Programming`
    let language = || {
        sure_skill(name.strip_suffix("rogramming")?.strip_suffix(['p', 'P'])?.strip_suffix(' ')?, vocabulary)
    };
    let is_language = |id: &SkillId| {
        vocabulary.get(id).is_some_and(|skill| skill.kind == Kind::Technology || skill.label.len() == 1)
    };
    name.parse()
        .ok()
        .or_else(everyday)
        .or_else(listed)
        .or_else(phrase)
        .or_else(translated)
        .or_else(|| language().filter(is_language))
}

/// The occupation that the owner means by a name. The answer is shown, so any known title will do.
fn meant_occupation(name: &str, vocabulary: &Vocabulary) -> Option<SkillId> {
    job_titles::labelled(name, vocabulary).or_else(|| job_titles::occupation(name, vocabulary)).or_else(
        || {
            let reading = Some(titles::read(name, None)).filter(|reading| reading.overlap >= KNOWN_TITLE)?;
            Some(reading.occupations.into_iter().next().filter(|_| !job_titles::is_doubtful(name))?.0)
        },
    )
}

fn like_skill(name: &str, linker: &mut Linker, vocabulary: &Vocabulary) -> Vec<SkillId> {
    let listed = match vocabulary.meaning(name).or_else(|| vocabulary.misspelled(name)) {
        Some(Meaning::Skill(skill)) => vec![skill],
        Some(Meaning::OneOf(skills)) => skills,
        _ => Vec::new(),
    };
    let (loose, listed): (Vec<_>, Vec<_>) =
        listed.into_iter().partition(|skill| names::is_loose(name, skill, vocabulary));
    let linked =
        linker.link(name, SUGGESTIONS).into_iter().filter(|linked| linked.confidence > Confidence::Low);
    let linked = linked.map(|linked| linked.skill).filter(|id| loose.iter().all(|skill| skill.id != *id));
    let about = vocabulary
        .about(name)
        .into_iter()
        .filter(|skill| skill.kind != Kind::Group)
        .map(|skill| skill.id.clone());
    listed.into_iter().map(|skill| skill.id.clone()).chain(linked).chain(about).collect()
}

/// The owner's word that `name` means `meaning`: a skill, an occupation or a level, or `own` or `omit`. A job title can mean it in one
/// `department` alone.
pub fn settlement(
    kind: NameKind,
    name: &str,
    department: Option<&str>,
    meaning: &str,
    vocabulary: &Vocabulary,
) -> Result<SettledName, Error> {
    let (name, meaning) = (shown(name), meaning.trim());
    let department = department.map(shown);
    if department.as_ref().is_some_and(|department| department.is_empty() || kind != NameKind::Title) {
        let hint = "name a department with a job title, or none";
        return Err(Error::new(Exit::Usage, format!("`{name}` cannot be settled for this department"), hint));
    }
    let refuse =
        |what: &str, hint: &str| Error::new(Exit::Usage, format!("`{}` is not {what}", shown(meaning)), hint);
    let means = match (kind, meaning.parse::<Sense>()) {
        _ if name.is_empty() => {
            return Err(Error::new(Exit::Usage, "the name to settle is empty", "write NAME=MEANING"));
        }
        (_, Ok(Sense::Omit)) => Sense::Omit,
        (NameKind::Level, Ok(level @ Sense::Level(_))) => level,
        (NameKind::Level, _) => Sense::Level(
            proficiency::word(meaning).ok_or_else(|| refuse("a level", "write 1 to 5, or omit"))?,
        ),
        (_, Ok(Sense::Own)) => Sense::Own,
        (NameKind::Skill, _) => Sense::Concept(match sure_skill(meaning, vocabulary) {
            Some(id) => id,
            None => names::resolve(meaning, vocabulary)?,
        }),
        (NameKind::Title, Ok(Sense::Concept(id))) if id.is_occupation() => Sense::Concept(id),
        _ => Sense::Concept(meant_occupation(meaning, vocabulary).ok_or_else(|| {
            let near = job_titles::suggestions(meaning, vocabulary);
            let near: Vec<&str> = near.iter().take(3).map(|id| vocabulary.label(id)).collect();
            let hint = if near.is_empty() {
                "find its name: `knack skill search WORDS`".to_owned()
            } else {
                format!("write one of: {}", near.join("; "))
            };
            refuse("the name of one occupation", &hint)
        })?),
    };
    Ok(SettledName { kind, name, means, department })
}
