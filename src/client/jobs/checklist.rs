//! "Which of these can you do?": what to ask the owner, and saving her answers.
//!
//! A requirement is met, missing or unanswered. Reasons: `docs/dev/decisions/hiring.md`.

mod core_skills;

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use futures::future::join_all;
use knackmesh_protocol::{
    growth::{Coverage, Holding, Need, has_levels},
    role::Role,
    skill::{Level, SkillId, Tier},
    vocabulary::Vocabulary,
};

use super::{Assumed, Job, Jobs, job_list::Market};
pub use crate::api::wallet::checklist::{Question, SaveAnswers};
use crate::{
    api::{
        Error,
        jobs::{ListAnswered, selection::Selection},
    },
    readers::job_file::usual_level,
};

/// Questions about an occupation.
const QUESTIONS: usize = 15;
/// The newest jobs of an occupation whose requirements are counted.
const JOBS: usize = 200;

/// The questions that the owner has answered.
#[derive(Clone, Debug, Default)]
pub struct Answered(Vec<Question>);

impl Answered {
    /// The needs about which neither the profile nor an answer says anything.
    pub fn unanswered(&self, needs: &[Need], coverage: &Coverage<'_>) -> Vec<Need> {
        needs.iter().filter(|need| !self.questions_for(need, coverage, None).is_empty()).cloned().collect()
    }

    /// What is left to ask about a job's requirements, each skill once.
    pub fn questions(
        &self,
        needs: &[Need],
        coverage: &Coverage<'_>,
        wording: &BTreeMap<Need, String>,
    ) -> Vec<Question> {
        let mut seen = BTreeSet::new();
        let all = needs.iter().flat_map(|need| self.questions_for(need, coverage, wording.get(need)));
        all.filter(|question| seen.insert(question.skill.clone())).collect()
    }

    /// The answers that can be changed, each with whether it is yes. A certificate settles its skills.
    pub fn answers(&self, holdings: &[Holding]) -> Vec<(Question, bool)> {
        let answer = |question: &Question| {
            let tier = holdings
                .iter()
                .filter(|held| held.skill == question.skill && held.level >= question.level)
                .map(|held| held.tier)
                .max();
            (tier <= Some(Tier::Claimed)).then(|| (question.clone(), tier.is_some()))
        };
        self.0.iter().filter_map(answer).collect()
    }

    /// Each alternative is a question of its own, because a yes to "Python or Go" would not say which to claim.
    fn questions_for(&self, need: &Need, coverage: &Coverage<'_>, wording: Option<&String>) -> Vec<Question> {
        let reaches = |level: Level| {
            let mut credits = coverage.credits(need.any_of());
            credits.any(|one| one.can_meet() && (one.held.level >= level || !has_levels(&one.held.skill)))
        };
        if reaches(need.level()) {
            return Vec::new();
        }
        let question = |skill: &SkillId| Question {
            skill: skill.clone(),
            level: if has_levels(skill) { need.level().max(usual_level()) } else { Level::MIN },
            wording: wording.filter(|_| need.any_of().len() == 1).cloned(),
        };
        // A no to an expert's level leaves the usual level open, and a yes to the usual level leaves higher ones open.
        let is_open = |new: &Question| {
            !self.0.iter().any(|old| old.skill == new.skill && old.level <= new.level && !reaches(old.level))
        };
        need.any_of().iter().filter(|skill| !skill.is_occupation()).map(question).filter(is_open).collect()
    }
}

#[knackmesh_macros::boxed]
impl Jobs<'_> {
    #[doc(hidden)]
    pub async fn answered(&self) -> Result<Answered, Error> {
        if self.client.is_home_missing() {
            return Ok(Answered::default());
        }
        Ok(Answered(self.client.call(ListAnswered {}).await?))
    }

    /// The unanswered requirements of each job. An assumed occupation stands for another person, who has none.
    #[doc(hidden)]
    pub async fn unanswered(
        &self,
        roles: &[&Role],
        assumed: &Assumed,
        vocabulary: &Vocabulary,
    ) -> Result<Vec<Vec<Need>>, Error> {
        if assumed.occupation.is_some() || self.client.is_home_missing() {
            return Ok(vec![Vec::new(); roles.len()]);
        }
        let (holdings, answered) =
            (self.holdings_for(roles, assumed, vocabulary, |_| ()).await?, self.answered().await?);
        let coverage = Coverage::new(&holdings, vocabulary);
        Ok(roles.iter().map(|role| answered.unanswered(role.must(), &coverage)).collect())
    }

    /// The open questions for an occupation, by default the profile's main one: what most employers require, else its core
    /// skills. Skills that are `listed` elsewhere on the screen are left out.
    #[doc(hidden)]
    pub async fn checklist(
        &self,
        occupation: Option<&SkillId>,
        listed: &[SkillId],
        vocabulary: &Vocabulary,
    ) -> Result<Vec<Question>, Error> {
        let mut market = self.market().await?;
        let main =
            market.holdings.iter().filter(|held| held.skill.is_occupation()).max_by_key(|held| held.level);
        let Some(occupation) = occupation.or(main.map(|held| &held.skill)).cloned() else {
            return Ok(Vec::new());
        };
        let similar =
            vocabulary.covered_by(&occupation).filter(|(id, how)| id.is_occupation() && how.is_substitute());
        let occupations = Vec::from_iter(similar.map(|(id, _)| id.clone()).chain([occupation.clone()]));
        self.select_for(&mut market, Selection::Requiring(occupations), 0, JOBS).await?;

        // The list is cut before answered questions leave it, so that answering it does not bring the next fifteen.
        let required = most_required(&market);
        let mut needs = Vec::from_iter(required.iter().map(|(need, _)| (*need).clone()));
        if needs.is_empty() && listed.len() < QUESTIONS {
            needs.extend(core_skills::of(&occupation, vocabulary).into_iter().take(QUESTIONS).map(Need::of));
        }
        needs.retain(|need| !need.any_of().iter().any(|skill| listed.contains(skill)));
        let coverage = Coverage::new(&market.holdings, vocabulary);
        let needs = market.answered.unanswered(&needs, &coverage);

        let quoted = required.iter().filter(|(need, _)| needs.contains(need));
        let quoted = BTreeMap::from_iter(quoted.map(|(_, job)| (job.notice.id, *job)));
        let mut reading = Vec::new();
        for job in quoted.into_values() {
            reading.push(self.advert_and_wording(&market.board, job));
        }
        let mut wording = BTreeMap::new();
        for read in join_all(reading).await {
            wording.extend(read?.1);
        }
        Ok(market.answered.questions(&needs, &coverage, &wording))
    }
}

/// The requirements of the board's jobs that most employers share, each with a job that states it.
fn most_required(market: &Market) -> Vec<(&Need, Job<'_>)> {
    let (board, mut found) = (&market.board, BTreeMap::new());
    for job in board.jobs(market.place.country().as_ref()) {
        let Job { notice, role, .. } = job;
        if !notice.vouched || market.names.poster_of(notice, &board.details(notice)).is_apart {
            continue;
        }
        for need in role.must().iter().filter(|need| !need.is_occupation()) {
            let first = (found.len(), need, job, BTreeMap::new());
            found.entry(need.skill()).or_insert(first).3.insert(&notice.by, board.recognises(notice));
        }
    }
    let mut ranked = Vec::from_iter(found.into_values());
    // Keys cost nothing, so recognised employers count first.
    ranked.sort_by_key(|(position, .., employers)| {
        (
            Reverse((employers.values().filter(|is_recognised| **is_recognised).count(), employers.len())),
            *position,
        )
    });
    let mut questions = 0;
    let has_room = |(need, _): &(&Need, Job<'_>)| {
        questions += need.any_of().len();
        questions <= QUESTIONS
    };
    ranked.into_iter().map(|(_, need, job, _)| (need, job)).take_while(has_room).collect()
}
