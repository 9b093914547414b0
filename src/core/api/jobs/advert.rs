//! A job as its advert describes it.

use knackmesh_protocol::{
    growth::Need,
    place::{Hours, Town},
    role::Pay,
    skill::SkillId,
    terms::{Availability, Language, WorkMode},
};
use serde::{Deserialize, Serialize};

/// What was read from a job advert, for the employer to correct.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Advert {
    /// The job title, without `(m/f/d)`, department and town.
    pub title: String,
    /// The occupation that the title names. It is not repeated among the requirements.
    pub occupation: Option<SkillId>,
    /// Where the work is.
    pub town: Option<Town>,
    /// What it pays.
    pub pay: Option<Pay>,
    /// Full or part time.
    pub hours: Option<Hours>,
    /// The last day for applications.
    pub closes: Option<Availability>,
    /// The advert's text. It is public while the job is posted.
    pub text: String,
    /// What candidates must have: what the advert requires, and its main duties up to five in all.
    pub required: Vec<Need>,
    /// What is welcome besides.
    pub preferred: Vec<Need>,
    /// The working languages.
    pub languages: Vec<Language>,
    /// Remote, hybrid or on site.
    pub modes: Vec<WorkMode>,
    /// Requirement lines in which nothing was recognised, and what else was left out.
    pub unread: Vec<String>,
}

impl Advert {
    /// A requirement of a skill at any level.
    pub fn need(skill: SkillId) -> Need {
        Need::of(skill)
    }
}
