//! What an advert leaves in doubt, and the values that would settle it.

use std::fmt;

use knackmesh_protocol::{
    place::Town, role::Pay, skill::SkillId, terms::WorkMode, time::Day, vocabulary::Vocabulary,
};
use serde::{Deserialize, Serialize};

/// A question for the employer. Without an answer, the job lacks that value.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct AdvertQuestion {
    /// What is in doubt.
    pub doubt: Doubt,
    /// The line of the advert that raises it, from 1.
    pub line: Option<usize>,
    /// The values that may be meant, the likeliest first. There may be none.
    pub answers: Vec<AdvertAnswer>,
}

/// What a question is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Doubt {
    /// The advert names no town, several, or one that has namesakes.
    Town,
    /// An amount may be the pay.
    Pay,
    /// An amount seems to be paid on top.
    Premium,
    /// A sign such as `$` fits several currencies.
    Currency,
    /// The pay is by the week, which a posting cannot state.
    Week,
    /// Only its prose mentions remote work.
    Remote,
    /// The order of day and month is unknown.
    Closes,
    /// The title names no occupation for certain.
    Occupation,
}

/// A value of an advert.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum AdvertAnswer {
    /// Where the work is.
    Town(Town),
    /// What it pays.
    Pay(Pay),
    /// Remote or hybrid.
    Mode(WorkMode),
    /// The last day for applications.
    Closes(Day),
    /// The occupation.
    Occupation(SkillId),
    /// The pay as it is written.
    #[serde(rename = "pay_wording")]
    PayWording(String),
}

impl Doubt {
    /// Its name in JSON.
    pub const fn as_str(self) -> &'static str {
        match self {
            Doubt::Town => "town",
            Doubt::Pay => "pay",
            Doubt::Premium => "premium",
            Doubt::Currency => "currency",
            Doubt::Week => "week",
            Doubt::Remote => "remote",
            Doubt::Closes => "closes",
            Doubt::Occupation => "occupation",
        }
    }

    #[doc(hidden)]
    pub const fn is_about_pay(self) -> bool {
        matches!(self, Doubt::Pay | Doubt::Premium | Doubt::Currency | Doubt::Week)
    }

    pub(super) const fn is_settled_by(self, answer: &AdvertAnswer) -> bool {
        match answer {
            AdvertAnswer::Town(_) => matches!(self, Doubt::Town),
            AdvertAnswer::Pay(_) | AdvertAnswer::PayWording(_) => self.is_about_pay(),
            AdvertAnswer::Occupation(_) => matches!(self, Doubt::Occupation),
            AdvertAnswer::Mode(_) => matches!(self, Doubt::Remote),
            AdvertAnswer::Closes(_) => matches!(self, Doubt::Closes),
        }
    }
}

/// The question in English.
impl fmt::Display for Doubt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Doubt::Town => "Where is the work?",
            Doubt::Pay => "Is this the pay?",
            Doubt::Premium => "This seems to be paid on top. Is it the whole pay?",
            Doubt::Currency => "In which currency is the pay?",
            Doubt::Week => "A posting cannot state weekly pay. Post it as 52 weeks?",
            Doubt::Remote => "Is the job remote?",
            Doubt::Closes => "Which day is the closing date?",
            Doubt::Occupation => "Which occupation is this job?",
        })
    }
}

impl fmt::Display for AdvertAnswer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            AdvertAnswer::Town(town) => town.fmt(f),
            AdvertAnswer::Pay(pay) => f.write_str(&pay_text(pay)),
            AdvertAnswer::Mode(mode) => f.write_str(mode.name()),
            AdvertAnswer::Closes(day) => day.fmt(f),
            AdvertAnswer::Occupation(id) => f.write_str(Vocabulary::standard().label(id)),
            AdvertAnswer::PayWording(words) => f.write_str(words),
        }
    }
}

/// The question with its answers.
impl fmt::Display for AdvertQuestion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.doubt)?;
        self.answers.iter().zip(1..).try_for_each(|(answer, number)| write!(f, " ({number}) {answer}"))
    }
}

/// In English, as a request states it.
pub fn pay_text(pay: &Pay) -> String {
    pay.to_string()
}
