//! The lines of a score as data. Their English text is what a [`ScoreStatement`](super::ScoreStatement) signs, so it is fixed by
//! `spec/ranking.md`.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::{Recognition, Score, Term};
use crate::skill::{Level, SkillId, Tier};

/// One line of a score: the data that a [`Term`] states in English.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScoreLine {
    /// The claim that the line is about, if it is about one.
    pub skill: Option<SkillId>,
    /// That claim's name, or the words that were searched for.
    pub label: String,
    /// What the points are for.
    pub reason: Reason,
    /// For a job: the signals that are already part of the points. Other queries have a line for each signal.
    pub signals: Vec<Reason>,
    /// Points added or, when negative, subtracted.
    pub points: i64,
}

/// Why a score gains or loses points.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum Reason {
    /// The claim meets a term of the query, and earns its share.
    Covered,
    /// The claim's level is above the one asked for.
    Level {
        /// The claim's level.
        level: Level,
        /// The query's level; `None` for a job.
        asked: Option<Level>,
    },
    /// The claim states no level, and counts as one in the middle.
    NoLevel,
    /// Only the holder says so.
    Claimed,
    /// The holder names an issuer, and shows the proof on request.
    IssuerNamed,
    /// A credential proves the claim.
    Proven {
        /// How well.
        tier: Tier,
    },
    /// The credential's age.
    Age {
        /// Months since the award.
        months: u32,
    },
    /// What the searcher's trust list says of the issuer.
    Issuer {
        /// Listed, unlisted or distrusted.
        recognition: Recognition,
    },
    /// The table of related skills lets the claim count for another skill.
    CountsFor {
        /// The name of the skill that was asked for.
        asked: String,
        /// What the claim is to it, in English: "a tool for it".
        relation: String,
    },
    /// The claim is narrower than, broader than or akin to what was asked for.
    Related,
    /// A second issuer proved a similar skill.
    FurtherIssuer,
    /// The words occur in the profile (weights of version 1).
    Text,
    /// The words occur in the profile, and no claim that has them earns more.
    StatedText,
    /// The stated occupation resembles the job.
    Occupation {
        /// How much.
        percent: i32,
        /// Whether several stated occupations were taken together.
        with_others: bool,
    },
    /// No occupation is stated, and the skills together resemble the job.
    Skills {
        /// How much.
        percent: i32,
    },
    /// A credential proves this kind of work.
    ProofOfWork,
    /// The skill is typical of the job.
    Typical,
    /// The job asks for the claim.
    AskedFor,
    /// An own job title, or the label of an occupation, resembles the job's title.
    Title {
        /// How much.
        percent: i32,
    },
    /// These words of the job are among the person's.
    SameWords,
    /// The person's words together resemble the job's.
    LikeWords {
        /// How much.
        percent: i32,
    },
    /// A reason of another version, which this one does not know.
    #[serde(other)]
    Other,
}

impl ScoreLine {
    /// A line without a claim and without signals.
    pub fn new(label: impl Into<String>, reason: Reason, points: i64) -> Self {
        ScoreLine { skill: None, label: label.into(), reason, signals: Vec::new(), points }
    }

    pub(super) fn of_claim(skill: &SkillId, label: &str, reason: Reason, points: i64) -> Self {
        ScoreLine { skill: Some(skill.clone()), ..ScoreLine::new(label, reason, points) }
    }
}

impl From<&[ScoreLine]> for Score {
    fn from(lines: &[ScoreLine]) -> Score {
        let term = |line: &ScoreLine| Term { term: line.to_string(), points: line.points };
        Score { points: lines.iter().map(|line| line.points).sum(), terms: lines.iter().map(term).collect() }
    }
}

impl fmt::Display for ScoreLine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ScoreLine { label, reason, signals, .. } = self;
        match reason {
            Reason::Text => write!(f, "text {label}")?,
            Reason::StatedText => write!(f, "text {label}: {reason}")?,
            Reason::Skills { .. } => write!(f, "all skills: {reason}")?,
            Reason::Title { .. } => write!(f, "title {label}: {reason}")?,
            Reason::SameWords => write!(f, "words {label}: {reason}")?,
            Reason::LikeWords { .. } => write!(f, "all words: {reason}")?,
            Reason::Other => f.write_str(label)?,
            _ => write!(f, "{label}: {reason}")?,
        }
        for (at, signal) in signals.iter().enumerate() {
            write!(f, "{}{signal}", if at == 0 { " (" } else { "; " })?;
        }
        if signals.is_empty() { Ok(()) } else { f.write_str(")") }
    }
}

impl fmt::Display for Reason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Reason::Covered => f.write_str("covered"),
            Reason::Level { level, asked: Some(asked) } => write!(f, "level {level}, asked {asked}"),
            Reason::Level { level, asked: None } => write!(f, "level {level}"),
            Reason::NoLevel => f.write_str("no level stated"),
            Reason::Claimed => f.write_str("claimed, not proven"),
            Reason::IssuerNamed => f.write_str("claimed, an issuer is named, and the proof can be asked for"),
            Reason::Proven { tier } => write!(f, "proven, tier {tier}"),
            Reason::Age { months } => write!(f, "awarded {months} months ago"),
            Reason::Issuer { recognition: Recognition::Listed } => f.write_str("issuer recognised"),
            Reason::Issuer { recognition: Recognition::Unlisted } => {
                f.write_str("issuer not on the trust list")
            }
            Reason::Issuer { recognition: Recognition::Distrusted } => f.write_str("issuer distrusted"),
            Reason::CountsFor { asked, relation } => write!(f, "counts for {asked}, as {relation}"),
            Reason::Related => f.write_str("related to what was asked"),
            Reason::FurtherIssuer => f.write_str("another issuer proved something like it"),
            Reason::Text => f.write_str("found in the text"),
            Reason::StatedText => f.write_str("stated, not proven"),
            Reason::Occupation { percent, with_others } => {
                let others = if *with_others { " together with their others" } else { "" };
                write!(f, "stated occupation,{others} {percent} % like the job")
            }
            Reason::Skills { percent } => write!(f, "{percent} % like the job, no occupation stated"),
            Reason::ProofOfWork => f.write_str("proof of this work"),
            Reason::Typical => f.write_str("typical of this work"),
            Reason::AskedFor => f.write_str("asked for"),
            Reason::Title { percent } => write!(f, "stated, {percent} % like the job's"),
            Reason::SameWords => f.write_str("stated, as in the job"),
            Reason::LikeWords { percent } => write!(f, "{percent} % like the job's"),
            Reason::Other => f.write_str("another reason"),
        }
    }
}

/// A score before it is put into words.
#[derive(Default)]
pub(super) struct Scored {
    pub points: i64,
    pub lines: Vec<ScoreLine>,
}

impl Scored {
    pub fn add(&mut self, line: ScoreLine) {
        self.points += line.points;
        self.lines.push(line);
    }
}
