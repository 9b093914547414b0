//! What is asked in a search: a query with gaps. `{skill}` is a skill drawn by Zipf's law, `{skill 1}` the commonest,
//! `{occupation skill}` one of an occupation, the same occupation for all gaps of a search. With ESCO profiles,
//! `{occupation}` is a job title, `{advert}` the query of a job advert, and `{place}` a filter by town.

use std::str::FromStr;

use knackmesh_protocol::skill::SkillId;
use rand_chacha::ChaCha20Rng;

use crate::population::Population;

/// A query with gaps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ask(Vec<Part>);

#[derive(Clone, Debug, PartialEq, Eq)]
enum Part {
    Text(String),
    Gap(Skill),
    Job(JobGap),
}

/// A gap that the labour market fills.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum JobGap {
    Occupation,
    Advert,
    Place,
}

impl JobGap {
    const ALL: [JobGap; 3] = [JobGap::Occupation, JobGap::Advert, JobGap::Place];

    fn name(self) -> &'static str {
        match self {
            JobGap::Occupation => "occupation",
            JobGap::Advert => "advert",
            JobGap::Place => "place",
        }
    }
}

/// The skill for a gap.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Skill {
    /// Drawn anew for each gap of each search.
    Drawn,
    /// The one that is so common, counted from 1.
    Rank(u32),
    /// One of an occupation that is drawn for the search by the shares, another for each gap.
    OfOccupation,
}

/// A gap that cannot be filled.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error(
    "`{0}` is no gap: write {{skill}} for a drawn skill, {{skill 1}} for the commonest, {{occupation skill}} for one of an occupation, {{occupation}} or {{advert}} for a job, or {{place}} for a town"
)]
pub struct NotAsked(String);

impl Part {
    fn text(&self, skill: impl FnOnce(Skill) -> SkillId) -> String {
        match self {
            Part::Text(text) => text.clone(),
            Part::Gap(gap) => format!("<{}>", skill(*gap)),
            Part::Job(gap) => format!("{{{}}}", gap.name()),
        }
    }
}

impl FromStr for Ask {
    type Err = NotAsked;

    fn from_str(text: &str) -> Result<Self, NotAsked> {
        let mut parts = Vec::new();
        let mut rest = text;
        while let Some((before, after)) = rest.split_once('{') {
            let (gap, after) = after.split_once('}').ok_or_else(|| NotAsked(format!("{{{after}")))?;
            let not = || NotAsked(format!("{{{gap}}}"));
            let part = match gap {
                "skill" => Part::Gap(Skill::Drawn),
                "occupation skill" => Part::Gap(Skill::OfOccupation),
                other => match other.strip_prefix("skill ").and_then(|rank| rank.parse().ok()) {
                    Some(rank) if rank > 0 => Part::Gap(Skill::Rank(rank)),
                    _ => Part::Job(JobGap::ALL.into_iter().find(|job| job.name() == other).ok_or_else(not)?),
                },
            };
            parts.push(Part::Text(before.to_owned()));
            parts.push(part);
            rest = after;
        }
        parts.push(Part::Text(rest.to_owned()));
        Ok(Ask(parts))
    }
}

impl Ask {
    /// The query, its gaps for skills filled with what `skill` gives. Gaps for jobs and places stay as they are.
    pub fn fill(&self, mut skill: impl FnMut(Skill) -> SkillId) -> String {
        self.0.iter().map(|part| part.text(&mut skill)).collect()
    }

    /// The query, with every gap drawn from a population.
    pub(crate) fn draw(&self, population: &Population, rng: &mut ChaCha20Rng) -> String {
        let mut together = Vec::new();
        if self.together() > 0 {
            together = population.skills_together(self.together(), rng);
        }
        let drawn = |part: &Part| match (part, &population.market) {
            (Part::Job(JobGap::Occupation), Some(market)) => market.title(rng),
            (Part::Job(JobGap::Advert), Some(market)) => market.advert(|rng| population.skill(rng), rng),
            (Part::Job(JobGap::Place), Some(market)) => market.place(rng),
            _ => part.text(|skill| match skill {
                Skill::Drawn => population.skill(rng),
                Skill::Rank(rank) => population.skills[rank as usize - 1].clone(),
                // As many were drawn as there are gaps, unless nobody has an occupation, which a plan refuses.
                Skill::OfOccupation => together.pop().unwrap_or_else(|| population.skill(rng)),
            }),
        };
        self.0.iter().map(drawn).collect()
    }

    /// The name of the first gap that needs ESCO profiles.
    pub(super) fn job_gap(&self) -> Option<&'static str> {
        self.0.iter().find_map(|part| if let Part::Job(gap) = part { Some(gap.name()) } else { None })
    }

    /// How many gaps are for skills of one occupation.
    pub fn together(&self) -> usize {
        self.0.iter().filter(|part| **part == Part::Gap(Skill::OfOccupation)).count()
    }

    /// The rarest skill that a gap names.
    pub fn rank_max(&self) -> Option<u32> {
        let rank = |part: &Part| if let Part::Gap(Skill::Rank(rank)) = part { Some(*rank) } else { None };
        self.0.iter().filter_map(rank).max()
    }
}
