//! What people are shown in place of a job's points: a band, and how many requirements are stated.
//!
//! Specification: `spec/ranking.md`, "Bands".

use std::fmt;

use serde::{Deserialize, Serialize};

use super::{JobScorer, Phrase, Relevance, STATED, Unproven};
use crate::{
    query::NAMESAKE_SHARE,
    ranking::{SCALE, signals::BARE_WORD},
    skill::{SkillId, Tier},
    summary::Content,
    vocabulary::{Vocabulary, licence},
};

/// The percentages of what words can earn from which a match is close, and partial.
const CLOSE: u64 = 60;
const PARTIAL: u64 = 40;
/// The factor from which a related skill counts as the one that is asked for.
const MET: u64 = 800;

/// How near somebody's work is to a job. It does not say who is better at it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Band {
    /// Other work.
    Distant,
    /// Related work.
    Partial,
    /// The same work.
    Close,
}

/// How a summary fits a job by what it states. Proof changes the rank, and not this.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Closeness {
    /// How near the work is.
    pub band: Band,
    /// How many of the job's requirements it states.
    pub met: usize,
    /// How many the job has, the preferred ones included.
    pub requirements: usize,
}

impl fmt::Display for Band {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Band::Distant => "distant",
            Band::Partial => "partial",
            Band::Close => "close",
        })
    }
}

impl JobScorer {
    pub(in crate::ranking) fn closeness(
        &self,
        content: &Content,
        relevance: impl Fn(&SkillId) -> Relevance,
        vocabulary: &Vocabulary,
    ) -> Closeness {
        let relevances: Vec<Relevance> = content.claims().iter().map(|one| relevance(one.skill())).collect();
        let claims = relevances.iter().zip(content.claims()).map(|(relevance, claim)| {
            relevance.claimed(claim.counted_level().get(), Tier::Claimed, SCALE * BARE_WORD / 1000)
        });
        let (mut earned, required) =
            (self.points(&claims.collect::<Vec<_>>()), self.requirements.iter().sum::<u64>());
        let mut most = (self.rest + required) * BARE_WORD / 1000;
        if let Some(words) = &self.words {
            earned += words.points(words.fits(&Phrase::cached(content, vocabulary)).into_iter());
            if self.unproven == Unproven::Flat {
                most = self.stated_share + words.most() + required * STATED / SCALE;
            }
        }
        let band = match 100 * earned / most.max(1) {
            CLOSE.. => Band::Close,
            PARTIAL.. => Band::Partial,
            _ => Band::Distant,
        };
        // A skill that only has the job's name is no requirement.
        let is_namesake = 1000 * required <= u64::from(NAMESAKE_SHARE) * (self.rest + required);
        let requirements = if is_namesake { 0 } else { self.requirements.len() };
        let meetings = || relevances.iter().flat_map(|one| &one.meetings);
        let is_met = |at: &usize| meetings().any(|one| one.requirement == *at && one.factor >= MET);
        // A title says nothing of the kind of work, so its holders are judged by the requirements alone.
        let titles = self.meeting.iter().filter(|(id, _)| licence::is_named_credential(id));
        let titled =
            Vec::from_iter(titles.flat_map(|(id, all)| all.iter().map(move |one| (id, one.requirement))));
        let is_certified = titled.iter().any(|(id, _)| content.claim(id).is_some())
            && titled.iter().all(|(_, at)| is_met(at))
            && 100 * (0..requirements).filter(is_met).map(|at| self.requirements[at]).sum::<u64>()
                >= CLOSE * required;
        let band = if is_certified { Band::Close } else { band };
        Closeness { band, met: (0..requirements).filter(is_met).count(), requirements }
    }
}
