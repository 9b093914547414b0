//! How a search judges what it found of one person.

use std::collections::BTreeSet;

use super::Proof;
use crate::{
    published::{ProofState, Published},
    query::{Query, Requirement},
    ranking::{self, JobScorer, Recognition, SCALE, Standing},
    skill::{SkillId, Tier},
    summary::Summary,
    vocabulary::Vocabulary,
};

/// The claims that a query has a use for.
pub(super) struct Asked<'a> {
    skills: Vec<&'a SkillId>,
    /// Whether it has neither a skill nor a job.
    names_nothing: bool,
    jobs: Vec<JobScorer>,
    pub vocabulary: &'a Vocabulary,
}

impl<'a> Asked<'a> {
    pub fn of(query: &'a Query, vocabulary: &'a Vocabulary) -> Self {
        let jobs = query.jobs().filter(|_| vocabulary.ranks_jobs());
        let jobs = jobs.map(|term| JobScorer::new(term, SCALE, vocabulary)).collect();
        let names_nothing = query.requirements().iter().all(|asked| asked.claims().is_none());
        Asked { skills: query.skills(), names_nothing, jobs, vocabulary }
    }

    /// A job gives points for claims that its terms do not list.
    fn counts_for_job(&self, skill: &SkillId) -> bool {
        self.jobs.iter().any(|job| job.relevance(skill, self.vocabulary).counts())
    }
}

/// The skills asked for that the summary says a credential stands behind; all such skills when the query names none.
pub(super) fn provable(summary: &Summary, asked: &Asked<'_>) -> Vec<SkillId> {
    let backed = summary.content().claims().iter().filter(|c| c.backing().is_some());
    let is_asked = |s: &SkillId| asked.names_nothing || asked.skills.contains(&s) || asked.counts_for_job(s);
    backed.map(|c| c.skill().clone()).filter(is_asked).collect()
}

/// Verified: every skill that meets a requirement is proven, there is one, and no strict term is met by words alone.
/// Recognised: by listed issuers only.
pub(super) fn verdict(
    query: &Query,
    asked: &Asked<'_>,
    summary: &Summary,
    standing: &[Standing],
) -> (bool, bool) {
    let mut met: Vec<&Standing> = Vec::new();
    for requirement in query.requirements() {
        if let Some(term) = requirement.claims() {
            let meets = |s: &&Standing| term.is_met_by(&s.skill, s.level);
            // Of a skill that is proven without a level, the holder's word for the level counts where the proof does not do.
            // Nor does a bare claim of a related skill spoil the proof of the skill asked for.
            let wanted = term.any_of.first().filter(|_| matches!(requirement, Requirement::Skill(_)));
            let is_wanted = |o: &Standing| asked.vocabulary.ranks_jobs() && wanted == Some(&o.skill);
            let is_better = |s: &Standing| {
                standing.iter().filter(meets).any(|o| (o.skill == s.skill || is_wanted(o)) && o.tier > s.tier)
            };
            met.extend(standing.iter().filter(meets).filter(|s| !is_better(s)));
        }
    }
    let is_best = |s: &&Standing| !standing.iter().any(|o| o.skill == s.skill && o.tier > s.tier);
    met.extend(standing.iter().filter(|s| asked.counts_for_job(&s.skill)).filter(is_best));
    if asked.names_nothing {
        met.extend(standing.iter().filter(|s| s.tier > Tier::Claimed));
    }
    let rests_on_words = || {
        query.expr().has_strict_term()
            && ranking::finding(query, summary, standing, asked.vocabulary).rests_on_words()
    };
    let verified = !met.is_empty() && met.iter().all(|s| s.award.is_some()) && !rests_on_words();
    let listed = |s: &&Standing| s.award.as_ref().is_some_and(|a| a.recognition == Recognition::Listed);
    (verified, verified && met.iter().all(listed))
}

pub(super) fn why_withheld(proof: &Proof, published: &Published) -> String {
    let open = published.claims().iter().filter(|claim| claim.state != ProofState::Proven);
    let open: BTreeSet<&str> = open.map(|claim| claim.state.text()).collect();
    let open: String = open.into_iter().map(|state| format!("; {state}")).collect();
    let reason = match proof {
        Proof::Presented(proven) => {
            let failed: Vec<String> = [proven.failures(), proven.unchecked()].concat();
            if failed.is_empty() {
                "what was presented proves less than was stated".into()
            } else {
                failed.join("; ")
            }
        }
        Proof::NotAsked(reason) | Proof::Awaited(reason) => format!("not proven: {reason}"),
        Proof::Refused(reason) => format!("presentation refused: {reason}"),
    };
    reason + &open
}
