//! Maps of organisations as files and tables, and two of them side by side.

use knackmesh_protocol::{
    growth::Need,
    key::Did,
    limits::MAP_BYTES_MAX,
    role::Cost,
    signed::Signed,
    skill::{Level, SkillId},
    text::shown,
    time::Timestamp,
    vocabulary::Vocabulary,
    workforce::{Map, Row},
};
use schemars::JsonSchema;
use serde::Serialize;

use super::{
    analysis::Analysis,
    census::{Census, is_group},
    chart,
    shortfall::{Shortfall, Want},
    training::{Booking, Optimality},
};
use crate::{
    api::{Error, Exit, rfc3339, schemas},
    readers::catalogue::{drafts::Omissions, file::Offered},
};

/// What a map says, with names.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct MapReport {
    /// Whose staff was counted.
    #[schemars(with = "String")]
    pub organisation: Did,
    /// By whom.
    #[schemars(with = "String")]
    pub surveyor: Did,
    /// Every number is a multiple of this.
    pub k: u32,
    /// How many people were counted, at least.
    pub people: u32,
    /// When.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub issued: Timestamp,
    /// What they can do, what most can first.
    pub rows: Vec<MapRow>,
}

/// How many can do something, at least.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct MapRow {
    /// The skill.
    #[schemars(with = "String")]
    pub skill: SkillId,
    /// What it is called.
    pub label: String,
    /// Whether it stands for many.
    pub group: bool,
    /// At this level, or above.
    #[schemars(with = "schemas::Level")]
    pub level: Level,
    /// How many.
    pub people: u32,
}

/// The map in the bytes of a file that is called so.
///
/// # Errors
/// [`Error`] when the file is no map, or was changed.
pub fn map_in(bytes: &[u8], name: &str) -> Result<Signed<Map>, Error> {
    let found = if bytes.len() <= MAP_BYTES_MAX + 128 { Signed::decode(bytes).ok() } else { None };
    found.ok_or_else(|| {
        let message = format!("{} is not a signed map, or was changed", shown(name));
        Error::new(Exit::NotVerified, message, "ask the surveyor for what `knack workforce export` wrote")
    })
}

impl MapReport {
    /// A map with the names of skills.
    pub fn new(map: &Map, vocabulary: &Vocabulary) -> Self {
        let row = |row: &Row| MapRow {
            label: vocabulary.label(&row.skill).to_owned(),
            group: is_group(&row.skill, vocabulary),
            skill: row.skill.clone(),
            level: row.level,
            people: row.people,
        };
        let mut rows: Vec<MapRow> = map.rows().iter().map(row).collect();
        rows.sort_by(|a, b| {
            (a.group, std::cmp::Reverse(a.people), &a.label, a.level).cmp(&(
                b.group,
                std::cmp::Reverse(b.people),
                &b.label,
                b.level,
            ))
        });
        MapReport {
            organisation: map.organisation().clone(),
            surveyor: map.surveyor().did(),
            k: map.k(),
            people: map.people(),
            issued: map.issued(),
            rows,
        }
    }

    /// As a table for spreadsheets.
    pub fn csv(&self) -> String {
        let row = |row: &MapRow| {
            vec![row.label.clone(), row.skill.to_string(), row.level.to_string(), row.people.to_string()]
        };
        csv(&["skill", "uri", "level", "people_at_least"], self.rows.iter().map(row))
    }
}

/// Two organisations side by side.
#[derive(Clone, Debug, Serialize)]
pub struct WhatIfReport {
    /// The first.
    pub first: Staff,
    /// The second.
    pub second: Staff,
    /// From which level on skills are compared.
    pub level: Level,
    /// How much they have in common, in percent, by the share of each staff that has each skill.
    pub overlap_percent: u64,
    /// Each skill that one of them has.
    pub skills: Vec<SkillRow>,
    /// Places for which there are too few people in both together.
    pub lacking: Vec<LackingRow>,
    /// What would teach it; nothing where no offers were named.
    pub courses: Vec<CourseRow>,
    /// What that costs, for all places.
    pub cost: Option<Cost>,
    /// Whether no cheaper plan can exist.
    pub is_proven: bool,
    /// Needs that no offer leads to.
    pub unoffered: Vec<String>,
}

/// An organisation.
#[derive(Clone, Debug, Serialize)]
pub struct Staff {
    /// Which.
    pub organisation: Did,
    /// How many people were counted, at least.
    pub people: u32,
    /// Every number of it is a multiple of this.
    pub k: u32,
    /// When.
    #[serde(with = "rfc3339")]
    pub issued: Timestamp,
}

/// A skill in both.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[schemars(rename = "ComparedSkill")]
pub struct SkillRow {
    /// The skill.
    #[schemars(with = "String")]
    pub skill: SkillId,
    /// What it is called.
    pub label: String,
    /// How many have it in the first, at least.
    pub first: u32,
    /// How many in the second.
    pub second: u32,
}

/// Places that cannot be filled.
#[derive(Clone, Debug, Serialize)]
pub struct LackingRow {
    /// For which work.
    pub role: String,
    /// What it needs.
    pub need: String,
    /// How many people it takes.
    pub wanted: u32,
    /// How many have it, at least.
    pub had: u32,
    /// How many are lacking, at most.
    pub lacking: u32,
    /// How many of those the staff is too small to supply.
    pub hires: u32,
}

/// A course, and how many people have to take it.
#[derive(Clone, Debug, Serialize)]
pub struct CourseRow {
    /// What it is called.
    pub title: String,
    /// Who offers it.
    pub provider: Option<String>,
    /// How many places.
    pub places: u32,
    /// What all of them cost.
    pub cost: Cost,
    /// How many days it takes.
    pub days: u32,
}

/// Work that is planned: what it is called, what it needs, and how many people it takes.
pub type Planned = (String, Vec<Need>, u32);

impl WhatIfReport {
    /// Compares two maps, and both together with what is planned. Offers are all in the currency of `nothing`.
    pub fn new(
        maps: [&Map; 2],
        level: Level,
        planned: &[Planned],
        offers: &[Offered],
        nothing: Cost,
        vocabulary: &Vocabulary,
    ) -> Self {
        let want = |(title, must, people): &Planned| Want {
            title: title.clone(),
            typed: String::new(),
            must: must.clone(),
            people: *people,
        };
        let wants: Vec<Want> = planned.iter().map(want).collect();
        let [first, second] = maps.map(Census::of_map);
        let analysis = Analysis::new(
            (&first, Some(&second)),
            &[],
            level,
            &wants,
            (offers, &Omissions::default()),
            nothing,
            vocabulary,
        );
        let [first, second] = maps.map(|map| Staff {
            organisation: map.organisation().clone(),
            people: map.people(),
            k: map.k(),
            issued: map.issued(),
        });
        let lacking = |Shortfall { role, need, wanted, had, lacking, hires, .. }| LackingRow {
            role,
            need,
            wanted,
            had,
            lacking,
            hires,
        };
        let course = |Booking { title, provider, places, cost, days, .. }| CourseRow {
            title,
            provider,
            places,
            cost,
            days: days.unwrap_or_default(),
        };
        WhatIfReport {
            first,
            second,
            level,
            overlap_percent: analysis.overlap_percent.unwrap_or_default(),
            skills: analysis.skills,
            lacking: analysis.lacking.into_iter().map(lacking).collect(),
            courses: analysis.courses.into_iter().map(course).collect(),
            cost: analysis.cost,
            is_proven: analysis.optimality == Optimality::Proven,
            unoffered: analysis.unoffered,
        }
    }

    /// The skills as a table for spreadsheets.
    pub fn csv(&self) -> String {
        csv(&["skill", "uri", "first_at_least", "second_at_least"], self.skills.iter().map(SkillRow::cells))
    }

    /// The skills that most people have, as a drawing: a bar for each organisation.
    pub fn svg(&self) -> String {
        chart::bars(
            &self.skills,
            &[&self.first, &self.second].map(|staff| staff.organisation.to_string()),
            self.level,
        )
    }
}

impl SkillRow {
    pub(super) fn cells(&self) -> Vec<String> {
        vec![self.label.clone(), self.skill.to_string(), self.first.to_string(), self.second.to_string()]
    }
}

pub fn csv<const N: usize>(columns: &[&str; N], rows: impl Iterator<Item = Vec<String>>) -> String {
    crate::files::table::writer::csv(std::iter::once(columns.map(String::from).to_vec()).chain(rows))
}
