//! Requirements of an advert that no profile is compared with, and what the recruiter decides about each.

use knackmesh_protocol::{
    extraction::{is_about_person, is_about_work},
    growth::Need,
    limits::{ROLE_NEEDS_MAX, SCREENING_QUESTION_CHARS_MAX, SCREENING_QUESTIONS_MAX},
    screening,
    skill::SkillId,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Advert;
use crate::api::{Code, Error, Exit};

const NOT_ASKED: &str = "applicants are not asked about age, health, family, religion, origin or present pay";

/// A requirement that was not read as a skill or a licence, such as a degree or years of experience.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct JobCondition {
    /// The advert's words.
    pub text: String,
    /// What the recruiter decided.
    pub decision: ConditionDecision,
    /// With `require`: the skills or licences that it means, of which any one is enough.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(with = "Vec<String>")]
    pub skills: Vec<SkillId>,
    /// With `require`: what it requires besides `skills`, each with its alternatives.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(with = "Vec<Vec<String>>")]
    pub further_skills: Vec<Vec<SkillId>>,
    /// The names in its words that no taxonomy has, each with its alternatives. They are required once the recruiter says so.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub names: Vec<Vec<String>>,
    /// With `ask`: what applicants are asked.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub question: Option<String>,
}

impl JobCondition {
    /// Its [names](JobCondition::names) as they are typed to require them: `Mirth; Sage or Xero`.
    pub fn offer(&self) -> String {
        Vec::from_iter(self.names.iter().map(|any_of| any_of.join(" or "))).join("; ")
    }

    /// All that it was decided to require, each with its alternatives.
    pub fn required(&self) -> impl Iterator<Item = &[SkillId]> {
        [&self.skills]
            .into_iter()
            .chain(&self.further_skills)
            .filter(|ids| !ids.is_empty())
            .map(Vec::as_slice)
    }

    fn reopen(&mut self) {
        (self.decision, self.question) = (ConditionDecision::Open, None);
        (self.skills, self.further_skills) = (Vec::new(), Vec::new());
    }

    /// Whether its words are offered as a question for applicants. Only a line that is recognisably about the work is.
    pub fn is_offered(&self) -> bool {
        is_about_work(&self.text) && screening::are_legal([&self.text])
    }

    /// Whether the recruiter may write a question about it: not if it is known to be about age, health, family, religion,
    /// origin or present pay.
    pub fn may_be_asked(&self) -> bool {
        !is_about_person(&self.text)
    }
}

/// What a recruiter decides about a requirement that was not compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum ConditionDecision {
    /// Nothing yet.
    Open,
    /// It means skills, licences or words, which the job requires.
    Require,
    /// Applicants answer a question about it by yes or no.
    Ask,
    /// Candidates are asked about it at the interview.
    Interview,
    /// The job does without it.
    NotNeeded,
}

/// A condition as it is stored with its job.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct StoredCondition {
    condition: JobCondition,
    /// The requirement that its decision added, and whether that was a preferred one before.
    added: Option<(Need, bool)>,
    /// The same for its further requirements.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    further: Vec<(Need, bool)>,
    /// The requirements of its own words to which the decision added an alternative, as they were.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    widened: Vec<Need>,
}

impl ConditionDecision {
    /// Its name in JSON.
    pub const fn as_str(self) -> &'static str {
        match self {
            ConditionDecision::Open => "open",
            ConditionDecision::Require => "require",
            ConditionDecision::Ask => "ask",
            ConditionDecision::Interview => "interview",
            ConditionDecision::NotNeeded => "not-needed",
        }
    }
}

impl StoredCondition {
    pub fn open(text: String) -> StoredCondition {
        let condition = JobCondition {
            text,
            decision: ConditionDecision::Open,
            skills: Vec::new(),
            further_skills: Vec::new(),
            names: Vec::new(),
            question: None,
        };
        StoredCondition { condition, added: None, further: Vec::new(), widened: Vec::new() }
    }

    fn note(&mut self, added: (Need, bool)) {
        if self.added.is_none() {
            self.added = Some(added);
        } else {
            self.further.push(added);
        }
    }
}

impl Advert {
    /// The requirements that were not read as skills, in the advert's order. One whose skill was removed from the job is open
    /// again.
    pub fn conditions(&self) -> Vec<JobCondition> {
        let current = |StoredCondition { mut condition, .. }| {
            if condition.required().any(|skills| self.need_of(skills).is_none()) {
                condition.reopen();
            }
            condition
        };
        self.stored().into_iter().map(current).collect()
    }

    /// The words of the [conditions](Advert::conditions) that are not settled.
    pub fn uncompared(&self) -> Vec<String> {
        let open = self.conditions().into_iter().filter(|one| one.decision == ConditionDecision::Open);
        open.map(|one| one.text).collect()
    }

    /// What applicants are asked, in the advert's order.
    pub fn screening_questions(&self) -> Vec<String> {
        self.stored().into_iter().filter_map(|one| one.condition.question).collect()
    }

    /// Has applicants answer `question` about the condition with the words `text`.
    ///
    /// # Errors
    /// [`Code::SAVED_JOB_INVALID`] when there is no such condition, [`Code::SCREENING_ABOUT_PERSON`] when it or the question
    /// is about the person and not the work, and [`Code::SCREENING_FULL`] or [`Code::SCREENING_INVALID`] when the questions
    /// would be out of bounds.
    pub fn ask_applicants(&mut self, text: &str, question: &str) -> Result<(), Error> {
        let question = Vec::from_iter(question.split_whitespace()).join(" ");
        if is_about_person(text) || is_about_person(&question) {
            return Err(invalid(NOT_ASKED).with_code(Code::SCREENING_ABOUT_PERSON));
        }
        let mut edited = self.clone();
        edited.settle(text, ConditionDecision::Open, None)?;
        if let Some(one) =
            edited.stored_conditions.iter_mut().flatten().find(|one| one.condition.text == text)
        {
            (one.condition.decision, one.condition.question) = (ConditionDecision::Ask, Some(question));
        }
        let questions = edited.screening_questions();
        if questions.len() > SCREENING_QUESTIONS_MAX {
            let message = format!("a job has at most {SCREENING_QUESTIONS_MAX} questions");
            return Err(invalid(&message).with_code(Code::SCREENING_FULL));
        }
        if !screening::are_legal(&questions) {
            let message = format!(
                "a question has 1 to {SCREENING_QUESTION_CHARS_MAX} visible characters, and is asked only once"
            );
            return Err(invalid(&message).with_code(Code::SCREENING_INVALID));
        }
        *self = edited;
        Ok(())
    }

    /// Decides the condition with these words, and undoes an earlier decision about it. `need` goes with
    /// [`ConditionDecision::Require`].
    ///
    /// # Errors
    /// [`Code::SAVED_JOB_INVALID`] when there is no such condition, `need` does not go with the decision, or the job would
    /// have too many requirements. [`ConditionDecision::Ask`] takes the words as the question, and fails with
    /// [`Code::SCREENING_INVALID`] unless they [are offered](JobCondition::is_offered).
    pub fn settle(
        &mut self,
        text: &str,
        decision: ConditionDecision,
        need: Option<Need>,
    ) -> Result<(), Error> {
        self.settle_all(text, decision, Vec::from_iter(need))
    }

    /// The same for a condition that means several requirements.
    ///
    /// # Errors
    /// As for [`Advert::settle`].
    pub fn settle_all(
        &mut self,
        text: &str,
        decision: ConditionDecision,
        needs: Vec<Need>,
    ) -> Result<(), Error> {
        let mut stored = self.stored();
        let Some(at) = stored.iter().position(|one| one.condition.text == text) else {
            return Err(invalid("the job has no such requirement to settle"));
        };
        if decision == ConditionDecision::Ask && needs.is_empty() {
            if stored[at].condition.is_offered() {
                return self.ask_applicants(text, text);
            }
            let message =
                format!("this requirement is not offered as a question: write your own; {NOT_ASKED}");
            return Err(invalid(&message).with_code(Code::SCREENING_INVALID));
        }
        if needs.is_empty() == (decision == ConditionDecision::Require) {
            return Err(invalid(
                "`require` needs a skill, a licence or words, and no other decision takes any",
            ));
        }
        let (mut required, mut preferred) = (self.required.clone(), self.preferred.clone());
        stored[at].condition.reopen();
        let undone = Vec::from_iter(
            stored[at].added.take().into_iter().chain(std::mem::take(&mut stored[at].further)),
        );
        for (added, was_preferred) in undone {
            let shares =
                |one: &&mut StoredCondition| one.condition.required().any(|ids| ids == added.any_of());
            if let Some(other) = stored.iter_mut().find(shares) {
                other.note((added, was_preferred));
            } else if remove(&mut required, &added) && was_preferred && preferred.len() < ROLE_NEEDS_MAX {
                preferred.push(added);
            }
        }
        for need in std::mem::take(&mut stored[at].widened) {
            required.extend((!required.contains(&need)).then_some(need));
        }
        let mut lists = needs.iter().map(|need| need.any_of().to_vec());
        stored[at].condition.skills = lists.next().unwrap_or_default();
        stored[at].condition.further_skills = lists.collect();
        for need in needs {
            if required.iter().any(|known| known.any_of() == need.any_of()) {
                continue;
            }
            // Of `Sage or Moorepay`, only Sage was read.
            let is_widened = |known: &mut Need| {
                known.any_of().iter().all(|id| need.any_of().contains(id))
                    && self.wording(known).is_some_and(|words| text.contains(words))
            };
            stored[at].widened.extend(required.extract_if(.., is_widened));
            if required.len() + usize::from(self.occupation.is_some()) >= ROLE_NEEDS_MAX {
                return Err(invalid("the job has too many requirements: remove one first"));
            }
            stored[at].note((need.clone(), remove(&mut preferred, &need)));
            required.push(need);
        }
        stored[at].condition.decision = decision;
        (self.required, self.preferred, self.stored_conditions) = (required, preferred, Some(stored));
        Ok(())
    }

    /// Takes over the decisions of an earlier version of the job, for the conditions that it still has.
    #[doc(hidden)]
    pub fn keep_decisions(&mut self, earlier: &Advert) -> Result<(), Error> {
        let undecided = self.uncompared();
        for one in earlier.conditions().into_iter().filter(|one| one.decision != ConditionDecision::Open) {
            if undecided.contains(&one.text) {
                match &one.question {
                    Some(question) => self.ask_applicants(&one.text, question)?,
                    None => {
                        let needs = one.required().filter_map(|skills| earlier.need_of(skills)).cloned();
                        self.settle_all(&one.text, one.decision, needs.collect())?;
                    }
                }
            }
        }
        Ok(())
    }

    /// Replaces the conditions. Those with the same words keep their decisions.
    #[doc(hidden)]
    pub fn set_conditions(&mut self, texts: Vec<String>) {
        let (earlier, mut all) = (self.stored(), Vec::<StoredCondition>::new());
        for text in texts {
            if all.iter().all(|one| one.condition.text != text) {
                let same = earlier.iter().find(|one| one.condition.text == text).cloned();
                all.push(same.unwrap_or_else(|| StoredCondition::open(text)));
            }
        }
        self.stored_conditions = Some(all);
    }

    /// Offers names as what the condition with these words requires.
    #[doc(hidden)]
    pub fn offer_names(&mut self, text: &str, names: Vec<Vec<String>>) {
        if let Some(one) = self.stored_conditions.iter_mut().flatten().find(|one| one.condition.text == text)
        {
            one.condition.names = names;
        }
    }

    /// A job that an earlier release saved has only its unread lines.
    fn stored(&self) -> Vec<StoredCondition> {
        let unread = || {
            self.unread
                .iter()
                .map(|line| StoredCondition::open(line.trim_end_matches('.').to_owned()))
                .collect()
        };
        self.stored_conditions.clone().unwrap_or_else(unread)
    }

    fn need_of(&self, skills: &[SkillId]) -> Option<&Need> {
        self.required.iter().find(|need| need.any_of() == skills)
    }
}

/// Whether the list had it, at any level.
fn remove(needs: &mut Vec<Need>, need: &Need) -> bool {
    needs.extract_if(.., |known| known.any_of() == need.any_of()).count() > 0
}

fn invalid(message: &str) -> Error {
    Error::new(Exit::Usage, message, "see the job's requirements: `knack job saved settle N`")
        .with_code(Code::SAVED_JOB_INVALID)
}
