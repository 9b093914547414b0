//! An employer's own map, by department.

use std::collections::BTreeMap;

use knackmesh_node::workforce::tally::Tally;
use knackmesh_protocol::{
    limits::MAP_K_MIN,
    skill::{Level, SkillId},
    vocabulary::Vocabulary,
};
use schemars::JsonSchema;
use serde::Serialize;

use super::{
    census::{Census, EMPLOYER_NOTICE, Group, Side, Source, label},
    maps::csv,
};
use crate::readers::staff::naming::NameRow;

/// A map of the employer's own data. Its numbers are exact.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct StaffReport {
    #[serde(flatten)]
    pub side: Side,
    pub notice: &'static str,
    pub departments: Vec<Department>,
    /// How each name of the export was read. Of a map file, only the job titles that it left without an occupation.
    pub names: Vec<NameRow>,
    /// People in the export who have left, and are not counted.
    pub leavers: usize,
    /// The sum of the export's column of headcounts or FTE. `people` counts a part of a post as a whole person.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub posts: Option<f64>,
    /// What was skipped or assumed.
    pub notes: Vec<String>,
}

#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct Department {
    /// Empty for people without one.
    pub name: String,
    pub people: u32,
    pub jobs: Vec<JobCount>,
    /// The most common first.
    pub skills: Vec<SkillCount>,
}

#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct JobCount {
    pub title: String,
    /// The occupation that the title was read as.
    #[schemars(with = "Option<String>")]
    pub occupation: Option<SkillId>,
    pub people: u32,
}

#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct SkillCount {
    #[schemars(with = "String")]
    pub skill: SkillId,
    pub label: String,
    pub people: u32,
    /// How many are at levels 1 to 5, or above.
    #[schemars(with = "Vec<u32>")]
    pub at_least: [u32; 5],
}

impl SkillCount {
    pub fn at(&self, level: Level) -> u32 {
        self.at_least[usize::from(level.get()) - 1]
    }
}

impl StaffReport {
    pub fn new(census: &Census, vocabulary: &Vocabulary) -> StaffReport {
        let mut groups: BTreeMap<&str, Vec<&Group>> = BTreeMap::new();
        census.groups.iter().for_each(|group| groups.entry(&group.department).or_default().push(group));
        let department = |(name, groups): (&str, Vec<&Group>)| {
            let mut tally = Tally::default();
            groups.iter().for_each(|group| tally.add(&group.skills));
            let skill = |(skill, at_least): (SkillId, [u32; 5])| SkillCount {
                label: label(&skill, &[census], vocabulary),
                skill,
                people: at_least[0],
                at_least,
            };
            let mut skills: Vec<SkillCount> = tally.0.into_iter().map(skill).collect();
            skills.sort_by_cached_key(|row| (std::cmp::Reverse(row.at_least), row.label.to_lowercase()));
            let job = |group: &&Group| JobCount {
                title: group.title.clone(),
                occupation: group.job.clone().filter(SkillId::is_occupation),
                people: group.people,
            };
            let mut jobs: Vec<JobCount> =
                groups.iter().filter(|group| group.job.is_some()).map(job).collect();
            jobs.sort_by_key(|job| std::cmp::Reverse(job.people));
            Department {
                name: name.to_owned(),
                people: groups.iter().map(|group| group.people).sum(),
                jobs,
                skills,
            }
        };
        let mut departments: Vec<Department> = groups.into_iter().map(department).collect();
        departments.sort_by_key(|department| std::cmp::Reverse(department.people));
        let few: u32 =
            census.groups.iter().map(|group| group.people).filter(|people| *people < MAP_K_MIN).sum();
        let warning = format!(
            "people whose job has fewer than {MAP_K_MIN} holders in their department ({few}) can be recognised: \
             treat the map as personnel data"
        );
        let notes = Vec::from_iter((few > 0).then_some(warning));
        StaffReport {
            side: census.side.clone(),
            notice: EMPLOYER_NOTICE,
            departments,
            names: Vec::new(),
            leavers: 0,
            posts: None,
            notes,
        }
    }

    /// The posts, if some are parts, so that there are more people.
    pub fn partial_posts(&self) -> Option<f64> {
        self.posts.filter(|posts| *posts < f64::from(self.side.people))
    }

    /// As a table for spreadsheets.
    pub fn csv(&self) -> String {
        let rows = self.departments.iter().flat_map(|department| {
            let row = |kind: &str, name: &str, uri: &str, counts: &[u32]| {
                let texts =
                    [Source::Employer.words(), department.name.as_str(), kind, name, uri].map(str::to_owned);
                texts
                    .into_iter()
                    .chain((0..5).map(|at| counts.get(at).map(u32::to_string).unwrap_or_default()))
                    .collect::<Vec<_>>()
            };
            let jobs = department.jobs.iter();
            let jobs = jobs.map(|job| {
                row("job", &job.title, job.occupation.as_ref().map_or("", SkillId::as_str), &[job.people])
            });
            let skills = department
                .skills
                .iter()
                .map(|skill| row("skill", &skill.label, skill.skill.as_str(), &skill.at_least));
            jobs.chain(skills).collect::<Vec<_>>()
        });
        let columns = [
            "source",
            "department",
            "kind",
            "name",
            "uri",
            "people",
            "level_2_up",
            "level_3_up",
            "level_4_up",
            "level_5",
        ];
        csv(&columns, rows)
    }
}
