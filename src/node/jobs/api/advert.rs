//! A job as its advert describes it.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    growth::Need,
    inquiry::{self, OrText},
    place::{Hours, Town},
    posting::Details,
    query::Job,
    retention,
    role::{Pay, Role, RoleDraft},
    skill::SkillId,
    summary::{CareerStage, Terms},
    terms::{Language, WorkMode},
    text::shown,
    time::Day,
    titles,
    vocabulary::{Vocabulary, worded},
};
use serde::{Deserialize, Serialize};

use super::{
    PostingOptions,
    conditions::StoredCondition,
    question::{AdvertAnswer, AdvertQuestion, Doubt, pay_text},
};
use crate::api::{Code, Error, Exit};

/// What was read from a job advert, for the employer to correct.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Advert {
    /// The job title, without department and town. It keeps `(m/f/d)` and a grade.
    pub title: String,
    /// The occupation that the title names. It is not repeated among the requirements.
    pub occupation: Option<SkillId>,
    /// Where the work is.
    pub town: Option<Town>,
    /// What it pays.
    pub pay: Option<Pay>,
    /// The pay as it is written, where `pay` cannot state it: a minimum, a maximum, or words that were not all understood.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pay_wording: Option<String>,
    /// Full or part time.
    pub hours: Option<Hours>,
    /// The last day for applications.
    pub closes: Option<Day>,
    /// As [`PostingOptions::keep_days`]. It also covers people who are contacted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub keep_days: Option<u32>,
    /// As [`PostingOptions::apply_url`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub apply_url: Option<String>,
    /// The advert's text. It is public while the job is posted.
    pub text: String,
    /// What candidates must have: skills, licences, or [words](Advert::need_of_words).
    pub required: Vec<Need>,
    /// What is welcome besides, and the skills that its duties name.
    pub preferred: Vec<Need>,
    /// The working languages.
    pub languages: Vec<Language>,
    /// Remote, hybrid or on site.
    pub modes: Vec<WorkMode>,
    /// Requirement lines in which nothing was recognised, and what else was left out.
    pub unread: Vec<String>,
    /// What the text leaves in doubt. None of it is in the other fields until it is answered.
    #[serde(default)]
    pub questions: Vec<AdvertQuestion>,
    /// Where in the text each value was read.
    #[serde(default)]
    pub sources: AdvertSources,
    /// The career stage that the job is meant for, if it is for beginners. It filters nobody by itself.
    #[serde(default)]
    pub career: Option<CareerStage>,
    #[doc(hidden)]
    #[serde(default)]
    pub weights: Weights,
    /// The advert's words for each need, by its skills.
    #[doc(hidden)]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub wordings: Vec<(Vec<SkillId>, String)>,
    #[doc(hidden)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stored_conditions: Option<Vec<StoredCondition>>,
}

/// The lines of an advert's text that its values come from, counted from 1.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct AdvertSources {
    /// That of the title.
    pub title: Option<usize>,
    /// That of the town.
    pub town: Option<usize>,
    /// That of the pay.
    pub pay: Option<usize>,
    /// That of the hours.
    pub hours: Option<usize>,
    /// That of the mode of work.
    pub mode: Option<usize>,
    /// That of the closing date.
    pub closes: Option<usize>,
    /// That of each required or preferred skill.
    pub skills: BTreeMap<SkillId, usize>,
}

/// How much the text stresses what it names. The fields of the [`Advert`] decide, so an edit need not change this.
#[doc(hidden)]
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Weights {
    /// The title with its department, which often says more: `Manager, Clinical Trials`.
    pub headline: String,
    /// The occupation as it was read, with those that do as well.
    pub occupation: Option<Need>,
    /// Every reading of the title, also one too doubtful to require.
    pub occupations: Vec<(SkillId, u32)>,
    /// The occupations that an ambiguous title may mean. Each counts until one is chosen.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub meanings: Vec<SkillId>,
    pub skills: BTreeMap<SkillId, u32>,
    /// Languages as skills, which rank and are never required. With its code, one counts while the job has that language.
    pub languages: Vec<(SkillId, u32, Option<Language>)>,
}

impl Advert {
    /// The retention period of a request about this job today: its open days, and the employer's period.
    #[doc(hidden)]
    pub fn retention_days(&self) -> u32 {
        let closes =
            crate::clock::zone().end_of(self.closes.unwrap_or_else(PostingOptions::usual_closing_date));
        retention::days(crate::clock::now(), closes, self.keep_days.unwrap_or(PostingOptions::KEEP_DAYS))
    }

    /// A requirement of a skill at any level.
    pub fn need(skill: SkillId) -> Need {
        Need::of(skill)
    }

    /// A requirement of words, which a profile meets if its titles, keywords or word list have them.
    ///
    /// # Errors
    /// [`Code::INVALID_ROLE`] when the text has no words, or too many.
    pub fn need_of_words(text: &str) -> Result<Need, Error> {
        let wrong = |e| {
            Error::new(Exit::Usage, format!("`{}` cannot be required: {e}", shown(text)), "write a few words")
        };
        worded::id(text).map(Need::of).map_err(|e| wrong(e).with_code(Code::INVALID_ROLE))
    }

    /// A posted job's title, requirements and pay, with the words that its `text` has for them. No table is loaded.
    pub fn posted(role: &Role, details: &Details, text: &str) -> Advert {
        let quoted = role.must().iter().chain(role.nice()).zip(&details.quotations);
        let wordings =
            quoted.filter_map(|(need, at)| Some((need.any_of().to_vec(), shown(text.get(at.clone())?))));
        Advert {
            pay_wording: details.pay_wording.clone(),
            text: text.to_owned(),
            wordings: wordings.filter(|(_, words)| !words.is_empty()).collect(),
            ..Advert::of_role(role)
        }
    }

    #[doc(hidden)]
    pub fn of_role(role: &Role) -> Advert {
        let mut required = role.must().to_vec();
        let occupation =
            required.iter().position(|need| need.skill().is_occupation()).map(|at| required.remove(at));
        Advert {
            title: role.title().to_owned(),
            occupation: occupation.as_ref().map(|need| need.skill().clone()),
            pay: role.pay().cloned(),
            required,
            preferred: role.nice().to_vec(),
            languages: role.terms().languages.clone(),
            modes: role.terms().modes.clone(),
            weights: Weights { occupation, ..Weights::default() },
            ..Advert::default()
        }
    }

    /// The advert's own words for a requirement, if it has short ones.
    pub fn wording(&self, need: &Need) -> Option<&str> {
        self.wordings.iter().find(|(skills, _)| skills == need.any_of()).map(|(_, words)| words.as_str())
    }

    /// The pay in English, or else as it is written.
    pub fn pay_text(&self) -> Option<String> {
        self.pay.as_ref().map(pay_text).or_else(|| self.pay_wording.clone())
    }

    /// What a request about this job states. The town is named in English.
    #[doc(hidden)]
    pub fn stated_job(&self) -> inquiry::Job {
        inquiry::Job {
            place: self.town.map(|town| town.name(false).to_owned()).unwrap_or_default(),
            remote: self.modes.contains(&WorkMode::Remote),
            hours: self.hours.map(OrText::Value),
            pay: self.pay.clone().map(OrText::Value).or_else(|| self.pay_wording.clone().map(OrText::Text)),
            questions: self.screening_questions(),
            ..inquiry::Job::default()
        }
    }

    /// `options` with what the advert says of its posting.
    #[doc(hidden)]
    pub fn posting_options(&self, options: PostingOptions) -> PostingOptions {
        let Advert { town, hours, closes, text, keep_days, pay_wording, wordings, apply_url, .. } =
            self.clone();
        PostingOptions {
            town,
            hours,
            closes,
            text,
            keep_days,
            pay_wording,
            wordings,
            apply_url,
            questions: self.screening_questions(),
            ..options
        }
    }

    /// Asks for the occupation if there is nothing to search for.
    #[doc(hidden)]
    pub fn check_searchable(&self) -> Result<(), Error> {
        if self.occupation.is_some() || !self.required.is_empty() || !self.preferred.is_empty() {
            return Ok(());
        }
        let asked = self.questions.iter().find(|one| one.doubt == Doubt::Occupation);
        let question = asked.map_or_else(|| Doubt::Occupation.to_string(), ToString::to_string);
        let hint = "name it: `knack job save FILE --occupation NAME`, or `occupation` in the HTTP API";
        Err(Error::new(Exit::Usage, format!("no skill was found in the advert. {question}"), hint)
            .with_code(Code::ADVERT_WITHOUT_SKILLS))
    }

    /// A line of its text, counted from 1.
    pub fn line(&self, number: usize) -> Option<&str> {
        self.text.lines().nth(number.checked_sub(1)?).map(str::trim)
    }

    /// Sets a value, and removes the questions about it. A town also settles which dollar is meant.
    pub fn answer(&mut self, answer: AdvertAnswer) {
        let line = self.questions.iter().find(|one| one.answers.contains(&answer)).and_then(|one| one.line);
        self.questions.retain(|one| !one.doubt.is_settled_by(&answer));
        match answer {
            AdvertAnswer::Town(town) => {
                (self.town, self.sources.town) = (Some(town), line);
                let is_local = |one: &&AdvertAnswer| matches!(one, AdvertAnswer::Pay(pay) if pay.currency.as_str().starts_with(town.region().country()));
                let currencies = self.questions.iter().filter(|one| one.doubt == Doubt::Currency);
                if let Some(pay) = currencies.flat_map(|one| &one.answers).find(is_local).cloned() {
                    self.answer(pay);
                }
            }
            AdvertAnswer::Pay(pay) => {
                (self.pay, self.pay_wording, self.sources.pay) = (Some(pay), None, line)
            }
            AdvertAnswer::PayWording(words) => {
                (self.pay, self.pay_wording, self.sources.pay) = (None, Some(words), line)
            }
            AdvertAnswer::Occupation(id) => {
                if self.title.is_empty() {
                    self.title = Vocabulary::standard().label(&id).to_owned();
                }
                self.occupation = Some(id);
            }
            AdvertAnswer::Mode(mode) => (self.modes, self.sources.mode) = (vec![mode], line),
            AdvertAnswer::Closes(day) => (self.closes, self.sources.closes) = (Some(day), line),
        }
    }

    /// The role that is posted for it: the occupation and the required skills are its musts.
    ///
    /// # Errors
    /// [`Code::INVALID_ROLE`] when it has no title or requires nothing, or a part exceeds its limit.
    pub fn role(&self) -> Result<Role, Error> {
        Role::try_from(self.draft()).map_err(|e| {
            let hint = "give the job a title, and an occupation or a required skill";
            Error::new(Exit::Usage, format!("this is not a valid job: {e}"), hint)
                .with_code(Code::INVALID_ROLE)
        })
    }

    /// The same, which need not be valid yet.
    #[doc(hidden)]
    pub fn draft(&self) -> RoleDraft {
        let region = self.town.map(|town| town.region());
        let (languages, modes) = (self.languages.clone(), self.modes.clone());
        RoleDraft {
            title: self.title.clone(),
            must: self.occupation_need().into_iter().chain(self.required.iter().cloned()).collect(),
            nice: self.preferred.clone(),
            terms: Terms { region, languages, modes, available: None },
            pay: self.pay.clone(),
            ..RoleDraft::default()
        }
    }

    /// The query of every search for the job; `None` if it asks for nothing.
    ///
    /// A required skill weighs twice as much as a preferred one. One that was added weighs like the text's heaviest, and without
    /// a text skills weigh by rarity.
    #[doc(hidden)]
    pub fn query(&self, vocabulary: &Vocabulary) -> Option<Job> {
        let Weights { headline, occupation, occupations, skills, languages, .. } = &self.weights;
        let is_as_read = self.occupation.as_ref() == occupation.as_ref().map(Need::skill);
        let mut occupations = if is_as_read { occupations.clone() } else { Vec::new() };
        // A typed title counts with all its readings, as in a query.
        if occupations.is_empty() && self.text.is_empty() && titles::is_title(&self.title) {
            let read = titles::read(&self.title, None).occupations;
            let is_meant = read.first().map(|(id, _)| id) == self.occupation.as_ref();
            occupations.extend(
                read.into_iter()
                    .filter(|_| is_meant && self.required.iter().all(|need| !need.skill().is_occupation())),
            );
        }
        let (own, mut requirements) = (self.occupation_need().filter(|_| occupations.is_empty()), Vec::new());
        let required = own.iter().chain(&self.required).map(|need| (need, 2));
        for (need, factor) in required.chain(self.preferred.iter().map(|need| (need, 1))) {
            if need.any_of().iter().all(SkillId::is_occupation) {
                let weight = |id: &SkillId| if id == need.skill() { 2 * factor } else { factor };
                occupations.extend(need.any_of().iter().map(|id| (id.clone(), weight(id))));
            } else {
                let weight = skills.get(need.skill()).or(skills.values().max()).copied();
                let weight = weight.unwrap_or_else(|| vocabulary.idf(need.skill()));
                requirements.push((need.any_of().to_vec(), weight.saturating_mul(factor)));
            }
        }
        let spoken = languages
            .iter()
            .filter(|(.., code)| code.as_ref().is_none_or(|code| self.languages.contains(code)));
        requirements.extend(spoken.map(|(skill, weight, _)| (vec![skill.clone()], *weight)));
        let title = if is_as_read && headline.starts_with(&self.title) { headline } else { &self.title };
        Some(Job::of_parts(occupations, requirements)?.with_words(title, &self.text, vocabulary))
    }

    pub(crate) fn occupation_need(&self) -> Option<Need> {
        let id = self.occupation.as_ref()?;
        Some(
            self.weights
                .occupation
                .clone()
                .filter(|read| read.skill() == id)
                .unwrap_or_else(|| Need::of(id.clone())),
        )
    }
}
