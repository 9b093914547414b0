//! The invented people and organisations of the sample network.

use knackmesh_protocol::{
    place::{self, Hours, Town},
    skill::Level,
    summary::CareerStage,
};
use serde::Deserialize;

use crate::{api::Error, demo::broken};

/// The level that every sample course certifies.
pub(super) const COURSE_LEVEL: u8 = 4;

/// A row of `people.tsv`.
#[derive(Clone, Debug, Deserialize)]
pub struct Person {
    pub name: String,
    pub occupation: String,
    pub level: u8,
    pub town: String,
    pub hours: Hours,
    languages: String,
    skills: String,
    pub answer: Answer,
    pub stage: Stage,
    pub career: Option<CareerStage>,
    pub introduction: Option<String>,
}

/// What a person says to a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Answer {
    Yes,
    No,
    Silent,
    /// The visitor answers for her.
    Visitor,
}

/// How far a person is in the recruiter's first job at the start.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Stage {
    None,
    /// Published after the recruiter last looked.
    New,
    Contacted,
    Shortlisted,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Organisations {
    pub employers: Vec<Employer>,
    pub school: School,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Employer {
    pub name: String,
    pub contact: String,
    pub adverts: Vec<String>,
    /// The name of a credential that the recruiter adds to the first job.
    pub credential: Option<String>,
    pub standing: Standing,
    /// Whether the nurse works there, and hides from it.
    #[serde(default)]
    pub employs_visitor: bool,
}

/// What the association knows of an employer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Standing {
    Confirmed,
    /// It has joined, and waits for the operator.
    Invited,
    /// It has not joined, and the nurse has reported its job.
    Reported,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct School {
    pub name: String,
    pub contact: String,
    pub town: String,
    pub courses: Vec<Course>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Course {
    pub title: String,
    pub skill: String,
    pub euros: u64,
    pub days: u32,
    #[serde(default)]
    pub students: Vec<String>,
}

impl Person {
    pub(super) fn is_contacted(&self) -> bool {
        matches!(self.stage, Stage::Contacted | Stage::Shortlisted)
    }

    /// Whether their certificates are verified in the recruiter's list, before any reply.
    pub(super) fn publishes_proofs(&self) -> bool {
        !self.is_contacted() && self.answer != Answer::Visitor
    }

    pub(super) fn languages(&self) -> impl Iterator<Item = &str> {
        self.languages.split(';')
    }

    pub(super) fn skills(&self) -> impl Iterator<Item = &str> {
        self.skills.split(';')
    }

    pub(super) fn cv(&self) -> String {
        let Person { name, occupation, town, .. } = self;
        let skills: Vec<&str> = self.skills().collect();
        format!(
            "SAMPLE CV: this person is invented.\n\n{name}\n{town}\n{}\n\nExperience\n{occupation}\n\nSkills\n- {}\n",
            email(name),
            skills.join("\n- ")
        )
    }
}

pub fn people() -> Result<Vec<Person>, Error> {
    let table = include_str!("people.tsv").as_bytes();
    let mut reader =
        csv::ReaderBuilder::new().delimiter(b'\t').comment(Some(b'#')).flexible(true).from_reader(table);
    reader.deserialize().collect::<Result<_, _>>().map_err(invalid)
}

pub fn organisations() -> Result<Organisations, Error> {
    toml::from_str(include_str!("organisations.toml")).map_err(invalid)
}

pub(super) fn email(name: &str) -> String {
    format!("{}@example.org", name.to_lowercase().replace(' ', "."))
}

pub fn town(name: &str) -> Result<Town, Error> {
    place::find(name).found().ok_or_else(|| invalid(format!("{name} is not one town")))
}

pub fn level(number: u8) -> Result<Level, Error> {
    Level::try_from(number).map_err(invalid)
}

pub(super) fn invalid(reason: impl std::fmt::Display) -> Error {
    broken("the sample data", &format!("is not valid: {reason}"))
}
