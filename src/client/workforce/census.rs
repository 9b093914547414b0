//! The numbers of one organisation, from either kind of map; and the file of a map that the employer built from its own data.

use std::collections::BTreeMap;

use knackmesh_node::workforce::tally::{Tally, covering};
use knackmesh_protocol::{
    limits::STAFF_NAMES_MAX,
    skill::{Level, SkillId},
    text::shown,
    time::Timestamp,
    vocabulary::{Kind, Vocabulary, licence},
    workforce::{Claim, Map},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    api::{
        rfc3339, schemas,
        workforce::{NameKind, Sense, SettledName, name_key},
    },
    batch::proficiency::Rating,
    clock::now,
    readers::staff::{
        export::{Export, PEOPLE_MAX},
        naming::{NameRow, NameState, Namer},
    },
};

/// What marks the file. It is JSON and unsigned, so no reader of consented maps accepts it.
pub(super) const FORMAT: &str = "knackmesh-employer-map/1";
pub(crate) const EMPLOYER_NOTICE: &str =
    "the employer's own data: not consented to by the staff, and not verified";

/// Where the numbers come from. The reader sets it; no file can state it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[schemars(rename = "MapSource")]
pub enum Source {
    /// Employees consented, and a surveyor counted and signed.
    Consent,
    /// The employer's own export.
    Employer,
}

impl Source {
    pub const fn words(self) -> &'static str {
        match self {
            Source::Consent => "consented survey",
            Source::Employer => "employer's own data",
        }
    }
}

/// An organisation in a report.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[schemars(rename = "MappedStaff")]
pub struct Side {
    /// A DID in a consented map, else a name.
    pub organisation: String,
    pub source: Source,
    pub people: u32,
    /// Numbers are rounded down to multiples of this; 1 where they are exact.
    pub k: u32,
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub issued: Timestamp,
}

/// The people with one job title in one department. A consented map is one group.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Group {
    pub department: String,
    pub title: String,
    pub job: Option<SkillId>,
    pub people: u32,
    pub skills: Tally,
    /// The counts with narrower skills and substitutes, where they are greater.
    pub pooled: Tally,
    /// What each row of an export states. A map has none, since its file is stored and handed on.
    #[serde(skip)]
    pub profiles: Vec<Profile>,
}

/// The people of one row of an export, without a name.
#[derive(Clone, Debug)]
pub(super) struct Profile {
    pub people: u32,
    pub claims: Vec<Claim>,
}

impl Group {
    pub fn occupation(&self) -> Option<&SkillId> {
        self.job.as_ref().filter(|job| job.is_occupation())
    }
}

#[derive(Clone, Debug)]
pub struct Census {
    pub side: Side,
    /// The names that are counted as they are written.
    pub(super) own_names: BTreeMap<SkillId, String>,
    pub(super) groups: Vec<Group>,
    /// For each skill of the profiles, all that it counts for.
    pub(super) covering: BTreeMap<SkillId, Vec<SkillId>>,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    format: String,
    notice: String,
    organisation: String,
    #[serde(with = "rfc3339")]
    issued: Timestamp,
    own_names: BTreeMap<SkillId, String>,
    groups: Vec<Group>,
}

impl Census {
    pub fn of_map(map: &Map) -> Census {
        let (people, organisation) = (map.people(), map.organisation().to_string());
        Census {
            side: Side { organisation, source: Source::Consent, people, k: map.k(), issued: map.issued() },
            own_names: BTreeMap::new(),
            groups: vec![Group { people, skills: Tally::of_rows(map.rows()), ..Group::default() }],
            covering: BTreeMap::new(),
        }
    }

    /// Counts an export, and says how each of its names was read.
    pub fn of_export(
        organisation: &str,
        export: &Export,
        settled: &[SettledName],
        vocabulary: &Vocabulary,
    ) -> Result<(Census, Vec<NameRow>), String> {
        let (mut namer, mut own_names) = (Namer::new(settled, vocabulary), BTreeMap::new());
        // Departments and titles are spelt as in their first row.
        let mut departments = BTreeMap::new();
        let mut groups: BTreeMap<_, (Group, Rows)> = BTreeMap::new();
        for person in &export.people {
            let (mut claims, heads) = (Vec::<Claim>::new(), person.heads());
            for (name, rating) in &person.skills {
                let level = match rating {
                    Rating::Level(level) => *level,
                    Rating::Unknown(word) => match namer.read(NameKind::Level, word, heads).means {
                        Sense::Level(level) => level,
                        _ => continue,
                    },
                    _ => Level::UNSTATED,
                };
                let skill = concept(namer.read(NameKind::Skill, name, heads), &mut own_names);
                claims.extend(skill.map(|skill| Claim { skill, level }));
            }
            // A forklift licence in one firm is the skill "forklift" in another.
            let licences = claims.iter().filter_map(|claim| licence::get(&claim.skill));
            let implied: Vec<&SkillId> = licences.flat_map(|licence| &licence.skills).collect();
            for skill in implied {
                if claims.iter().all(|claim| claim.skill != *skill) {
                    claims.push(Claim { skill: skill.clone(), level: Level::UNSTATED });
                }
            }
            let job = Some(&person.title).filter(|title| !title.is_empty());
            let job = job.and_then(|title| {
                concept(namer.read_title(title, &person.department, heads), &mut own_names)
            });
            if namer.count() > STAFF_NAMES_MAX {
                return Err(format!(
                    "it has more than {STAFF_NAMES_MAX} different names; is a column of free text headed `Skill`?"
                ));
            }
            let title = if job.is_some() { person.title.clone() } else { String::new() };
            let department: &String =
                departments.entry(name_key(&person.department)).or_insert_with(|| person.department.clone());
            let (group, rows) = groups.entry((name_key(department), name_key(&title))).or_insert_with(|| {
                (Group { department: department.clone(), title, job, ..Group::default() }, Rows::new())
            });
            group.people += heads;
            rows.entry(heads).or_default().push(claims);
        }
        let everybody: Vec<&[Claim]> =
            groups.values().flat_map(|(_, rows)| rows.values().flatten()).map(Vec::as_slice).collect();
        let mut covering = covering(&everybody, vocabulary);
        covering.values_mut().for_each(|skills| skills.retain(|skill| !is_group(skill, vocabulary)));
        let count = |(group, rows): (Group, Rows)| {
            let skills = tally(&rows, &|skill| vec![skill.clone()]);
            let mut pooled = tally(&rows, &|skill| covering.get(skill).cloned().unwrap_or_default());
            pooled.0.retain(|skill, counts| skills.0.get(skill) != Some(counts));
            let profiles = rows
                .into_iter()
                .flat_map(|(people, rows)| rows.into_iter().map(move |claims| Profile { people, claims }));
            Group { skills, pooled, profiles: profiles.collect(), ..group }
        };
        let census =
            Census::of_employer(organisation, now(), own_names, groups.into_values().map(count).collect());
        Ok((Census { covering, ..census }, namer.rows()))
    }

    /// Reads the job titles again. Unless the map `is_own`, the meanings of its maker stay, and only answers are added.
    pub(super) fn read_titles(
        &mut self,
        is_own: bool,
        settled: &[SettledName],
        vocabulary: &Vocabulary,
    ) -> Vec<NameRow> {
        let mut namer = Namer::new(settled, vocabulary);
        let applies = |row: &NameRow| is_own || matches!(row.state, NameState::Settled | NameState::Open);
        for group in &mut self.groups {
            if !group.title.is_empty()
                && (is_own || group.occupation().is_none())
                && namer.count() < STAFF_NAMES_MAX
            {
                let row = namer.read_title(&group.title, &group.department, group.people);
                if applies(row) {
                    group.job = concept(row, &mut self.own_names);
                }
            }
        }
        namer.rows().into_iter().filter(applies).collect()
    }

    /// The most people that it can stand for, since a survey's number is rounded down.
    pub(super) fn people_at_most(&self) -> u32 {
        self.side.people.saturating_add(self.side.k - 1)
    }

    /// Whether it has job titles, and states no skill of their holders.
    pub(super) fn has_titles_only(&self) -> bool {
        let mut titled = self.groups.iter().filter(|group| group.job.is_some()).peekable();
        titled.peek().is_some() && titled.all(|group| group.skills.0.is_empty())
    }

    /// Reads what [`Census::file`] wrote.
    pub(super) fn of_file(text: &str) -> Result<Census, String> {
        let mut file: File = serde_json::from_str(text).map_err(|e| shown(&e.to_string()))?;
        if file.format != FORMAT {
            return Err(format!("its format is `{}`", shown(&file.format)));
        }
        let is_possible = |group: &Group| {
            let mut counts = group.skills.0.values().chain(group.pooled.0.values());
            counts.all(|counts| counts[0] <= group.people && counts.is_sorted_by(|a, b| a >= b))
        };
        let people: u64 = file.groups.iter().map(|group| u64::from(group.people)).sum();
        if !(1..=u64::from(PEOPLE_MAX)).contains(&people) || !file.groups.iter().all(is_possible) {
            return Err("its numbers contradict each other".to_owned());
        }
        let texts = file.groups.iter_mut().flat_map(|group| [&mut group.department, &mut group.title]);
        texts.chain(file.own_names.values_mut()).for_each(|text| *text = shown(text));
        Ok(Census::of_employer(&file.organisation, file.issued, file.own_names, file.groups))
    }

    fn of_employer(
        name: &str,
        issued: Timestamp,
        own_names: BTreeMap<SkillId, String>,
        groups: Vec<Group>,
    ) -> Census {
        let people = groups.iter().map(|group| group.people).sum();
        Census {
            side: Side { organisation: shown(name), source: Source::Employer, people, k: 1, issued },
            own_names,
            groups,
            covering: BTreeMap::new(),
        }
    }

    /// The file of an employer's map.
    pub fn file(&self) -> String {
        let file = File {
            format: FORMAT.to_owned(),
            notice: EMPLOYER_NOTICE.to_owned(),
            organisation: self.side.organisation.clone(),
            issued: self.side.issued,
            own_names: self.own_names.clone(),
            groups: self.groups.clone(),
        };
        // Texts, numbers and maps with texts as keys always have a JSON form.
        serde_json::to_string(&file).unwrap_or_default() + "\n"
    }

    /// The skills of all groups, without occupations and groups of skills.
    pub(super) fn skills(&self, vocabulary: &Vocabulary) -> Tally {
        let mut all = Tally::default();
        self.groups.iter().for_each(|group| all.add(&group.skills));
        all.0.retain(|skill, _| !skill.is_occupation() && !is_group(skill, vocabulary));
        all
    }

    /// How many people have each job. In a consented map they claim it as they do a skill.
    pub(super) fn jobs(&self) -> Tally {
        let mut all = Tally::default();
        for group in &self.groups {
            let claimed = group
                .skills
                .0
                .iter()
                .filter(|(id, _)| id.is_occupation())
                .map(|(id, counts)| (id, counts[0]));
            let jobs = group.job.iter().map(|job| (job, group.people)).chain(claimed);
            all.add(&Tally(jobs.map(|(job, people)| (job.clone(), [people; 5])).collect()));
        }
        all
    }
}

/// The claims of each row of a group, by the number of people that the row stands for.
type Rows = BTreeMap<u32, Vec<Vec<Claim>>>;

fn tally(rows: &Rows, counted_as: &dyn Fn(&SkillId) -> Vec<SkillId>) -> Tally {
    let mut all = Tally::default();
    for (heads, rows) in rows {
        let mut some = Tally::count(&Vec::from_iter(rows.iter().map(Vec::as_slice)), counted_as);
        some.0.values_mut().flatten().for_each(|count| *count *= heads);
        all.add(&some);
    }
    all
}

/// The id under which a name is counted. Equal names of two exports get the same one.
fn concept(row: &NameRow, own_names: &mut BTreeMap<SkillId, String>) -> Option<SkillId> {
    match &row.means {
        Sense::Concept(id) => Some(id.clone()),
        Sense::Own => {
            let id = own_id(&row.name)?;
            own_names.entry(id.clone()).or_insert_with(|| row.name.clone());
            Some(id)
        }
        _ => None,
    }
}

pub(super) fn own_id(name: &str) -> Option<SkillId> {
    format!("urn:knackmesh:own:{}", &blake3::hash(name_key(name).as_bytes()).to_hex()[..32]).parse().ok()
}

/// The name of a skill or a job in any of these maps.
pub(super) fn label(id: &SkillId, maps: &[&Census], vocabulary: &Vocabulary) -> String {
    maps.iter()
        .find_map(|map| map.own_names.get(id).cloned())
        .unwrap_or_else(|| shown(&vocabulary.display_name(id)))
}

pub(super) fn is_group(skill: &SkillId, vocabulary: &Vocabulary) -> bool {
    vocabulary.get(skill).is_some_and(|known| known.kind == Kind::Group)
}
