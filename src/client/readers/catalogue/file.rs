//! Offers from files: what `knack course new` wrote, a table, or the courses on a school's page.
//!
//! A skill counts where it is named by its URI or by a name that means it alone. What else a course says of itself is free text:
//! its skills are drafted for the school to confirm, and count for nobody's path until then.

use knackmesh_protocol::{
    growth::{Course, Gain},
    notice::Announced,
    role::{Cost, Offer, OfferDraft},
    skill::Level,
    summary::Terms,
    text::shown,
    vocabulary::Vocabulary,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    api::{Code, Error, Exit, schemas},
    jobs::inputs::known_as,
    node::skill_named,
    readers::job_file::{NeedLine, usual_level},
};

/// Offers as they are written to a file and printed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OfferFile {
    /// Each by itself.
    pub offers: Vec<OfferLine>,
}

/// An offer with its names.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "CourseLine")]
pub struct OfferLine {
    /// What it is called.
    pub title: String,
    /// Who offers it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub provider: Option<String>,
    /// What whoever completes it can.
    pub gains: Vec<GainLine>,
    /// What must be met to take it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub needs: Vec<NeedLine>,
    /// What it costs, in the currency's smallest unit.
    #[schemars(with = "schemas::Cost")]
    pub cost: Cost,
    /// Present if that is the price of a group, and not of one person.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub group: Option<GroupPrice>,
    /// How many days it takes.
    pub days: u32,
    /// Where, in what languages and how.
    #[serde(default)]
    #[schemars(with = "schemas::Terms")]
    pub terms: Terms,
    /// The page on which people register.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub register: Option<String>,
}

/// The terms of a price per group.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct GroupPrice {
    /// The most people in one group. Without it, one group takes everybody.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub size: Option<u32>,
}

impl GroupPrice {
    pub(crate) fn seats(self) -> u32 {
        self.size.unwrap_or(u32::MAX).max(1)
    }
}

/// A skill that an offer leads to.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct GainLine {
    /// The skill: its URI, or a name of it.
    pub skill: String,
    /// What it is called. Nothing is read from it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub label: Option<String>,
    /// To which level.
    #[serde(default = "usual_level")]
    #[schemars(with = "schemas::Level")]
    pub level: Level,
    /// Whether it was guessed from a description, and waits for somebody to confirm it by taking this away.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub guessed: bool,
}

/// An offer that can be taken.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offered {
    /// Who offers it.
    pub provider: Option<String>,
    /// The offer.
    pub offer: Offer,
    /// Present if its cost is that of a group. A posted course has none.
    pub group: Option<GroupPrice>,
}

impl OfferFile {
    /// Takes what was guessed for right.
    pub fn confirm(&mut self) {
        self.offers.iter_mut().flat_map(|offer| &mut offer.gains).for_each(|gain| gain.guessed = false);
    }

    /// What is wrong with offers that could not be posted even if what was guessed were confirmed.
    pub fn faults(&self, vocabulary: &Vocabulary) -> Vec<String> {
        let mut confirmed = self.clone();
        confirmed.confirm();
        confirmed.announced(None, vocabulary).1
    }

    /// The offers to announce, with the page `register` where one names none; and what was left out, and why.
    pub fn announced(
        mut self,
        register: Option<&str>,
        vocabulary: &Vocabulary,
    ) -> (Vec<Announced>, Vec<String>) {
        for offer in &mut self.offers {
            offer.register = offer.register.take().or_else(|| register.map(str::to_owned));
        }
        let (found, mut left_out) = self.offers(vocabulary);
        let (grouped, found): (Vec<_>, Vec<_>) = found.into_iter().partition(|one| one.group.is_some());
        left_out.extend(grouped.iter().map(|one| {
            format!(
                "{}: its price is per group; to post it, state the price of one place",
                shown(one.offer.title())
            )
        }));
        (found.into_iter().map(|offered| Announced::Offer(Box::new(offered.offer))).collect(), left_out)
    }

    /// As [`OfferFile::announced`], but at least one course must be left.
    #[doc(hidden)]
    pub fn to_post(
        &self,
        register: Option<&str>,
        vocabulary: &Vocabulary,
        on_left_out: impl FnMut(String),
    ) -> Result<Vec<Announced>, Error> {
        let (contents, left_out) = self.clone().announced(register, vocabulary);
        left_out.into_iter().for_each(on_left_out);
        if contents.is_empty() {
            let hint = "`knack course new --from FILE` shows what is read from a file";
            return Err(
                Error::new(Exit::Usage, "no course can be posted", hint).with_code(Code::NO_COURSE_TO_POST)
            );
        }
        Ok(contents)
    }

    /// The offers that can be taken; and what was left out, and why.
    pub fn offers(&self, vocabulary: &Vocabulary) -> (Vec<Offered>, Vec<String>) {
        let (mut found, mut left_out) = (Vec::new(), Vec::new());
        for line in &self.offers {
            match line.offer(vocabulary) {
                Ok(offer) => {
                    found.push(Offered { provider: line.provider.clone(), offer, group: line.group })
                }
                Err(why) => left_out.push(format!("{}: {why}", shown(&line.title))),
            }
        }
        (found, left_out)
    }
}

impl OfferLine {
    fn offer(&self, vocabulary: &Vocabulary) -> Result<Offer, String> {
        if self.gains.iter().any(|gain| gain.guessed) {
            let hint = "`knack course new --from FILE` shows them";
            return Err(format!(
                "its skills were guessed from its title or description, and nobody confirmed them; {hint}"
            ));
        }
        let gain = |line: &GainLine| {
            let skill = skill_named(&line.skill, vocabulary).map_err(|e| e.message)?;
            Ok(Gain { skill: known_as(skill, vocabulary), level: line.level })
        };
        let mut gains: Vec<Gain> = self.gains.iter().map(gain).collect::<Result<_, String>>()?;
        if gains.is_empty() {
            gains.extend(Gain::of_title(&self.title));
        }
        let draft = OfferDraft {
            title: self.title.clone(),
            gains,
            needs: self
                .needs
                .iter()
                .map(|line| line.need(vocabulary))
                .collect::<Result<_, _>>()
                .map_err(|e| e.message)?,
            cost: self.cost.clone(),
            days: self.days,
            also: None,
            terms: self.terms.clone(),
            register: self.register.clone(),
        };
        Offer::try_from(draft).map_err(|e| e.to_string())
    }
}

impl Offered {
    /// The offer as a course on a path; `at` is its place among all.
    pub fn course(&self, at: usize) -> Course {
        Course {
            id: format!("{at:06}"),
            gains: self.offer.gains().to_vec(),
            needs: self.offer.needs().to_vec(),
            cost: self.offer.cost().amount,
            days: self.offer.days(),
        }
    }
}

/// The offers as input to a path: each also gains its title, and what its skills stand in for.
pub(crate) fn courses_of(offers: &[Offered], vocabulary: &Vocabulary) -> Vec<Course> {
    let course = |(at, offered): (usize, &Offered)| {
        let mut course = offered.course(at);
        course.gains.extend(offered.offer.certificate());
        course.with_substitutes(vocabulary)
    };
    offers.iter().enumerate().map(course).collect()
}
