//! Reads a school's file into offers, drafts that lack a price or a duration, and notes on all that was left out.

use std::path::Path;

use knackmesh_protocol::{
    extraction::{Genre, Proposal, extract},
    limits::OFFER_GAINS_MAX,
    linking::Linker,
    role::{Cost, Currency},
    skill::{Level, Tier},
    summary::Terms,
    text::shown,
    vocabulary::Vocabulary,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{
    catalogue,
    course_files::{GainLine, OfferFile, OfferLine},
    courses::{self, Course},
    inputs::{Input, known_as, need},
    job_files::{NeedLine, usual_level},
    money,
};
use crate::{
    api::{Code, Error, Exit, schemas},
    files::encoding,
    node::skill_named,
};

/// What was read from a file. `knack course new` prints and saves this, and reads it again.
#[derive(Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "CourseDrafts")]
pub struct OfferDrafts {
    pub offers: Vec<OfferLine>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub incomplete: Vec<Draft>,
    /// Each course that is no offer, with the reason.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub left_out: Vec<String>,
    /// What else was skipped or assumed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub notes: Vec<String>,
}

/// A course that becomes an offer once its `cost` and `days` can be read.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "IncompleteCourse")]
pub struct Draft {
    pub title: String,
    provider: Option<String>,
    pub gains: Vec<GainLine>,
    #[serde(default)]
    pub needs: Vec<NeedLine>,
    pub cost: Option<Stated>,
    pub days: Option<Stated>,
    register: Option<String>,
}

/// A price or a duration as a school fills it in.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[serde(untagged)]
#[schemars(rename = "StatedAmount")]
pub enum Stated {
    Text(String),
    Number(f64),
    Cost(#[schemars(with = "schemas::Cost")] Cost),
}

impl Stated {
    pub fn text(&self) -> String {
        match self {
            Stated::Text(text) => text.clone(),
            Stated::Number(number) => number.to_string(),
            Stated::Cost(cost) => cost.to_string(),
        }
    }
}

/// The currency that the user named, or else the euro.
pub(crate) fn currency_or_default(named: Option<&Currency>) -> Result<Currency, Error> {
    let currency = named.cloned().map_or_else(|| "EUR".parse(), Ok);
    currency.map_err(|_| Error::new(Exit::Failed, "no default currency", "name one: --currency CODE"))
}

impl OfferDrafts {
    /// Reads a file. Amounts without a currency are in `currency`, or else in EUR with a note.
    pub fn read(input: &Input, currency: Option<&Currency>, vocabulary: &Vocabulary) -> Result<Self, Error> {
        let file = &input.name;
        let mut reader = Reader {
            found: OfferDrafts::default(),
            usual: currency_or_default(currency)?,
            assumed: 0,
            vocabulary,
            linker: None,
        };
        reader.read(&input.bytes).map_err(|why| refuse(file, &why))?;
        let Reader { mut found, usual, assumed, .. } = reader;
        if assumed > 0 && currency.is_none() {
            let code = usual.as_str();
            found.notes.push(format!("prices without a currency ({assumed}) were read as {code}; state it in the file, or use --currency"));
        }
        if found.offers.is_empty() && found.incomplete.is_empty() {
            return Err(found.refusal(file));
        }
        Ok(found)
    }

    /// The same for callers that need at least one complete offer.
    pub fn read_complete(
        input: &Input,
        currency: Option<&Currency>,
        vocabulary: &Vocabulary,
    ) -> Result<Self, Error> {
        let found = Self::read(input, currency, vocabulary)?;
        if found.offers.is_empty() { Err(found.refusal(&input.name)) } else { Ok(found) }
    }

    /// Also names under `left_out` the courses that could not be posted.
    pub fn with_faults(mut self, vocabulary: &Vocabulary) -> Self {
        self.left_out.extend(self.file().faults(vocabulary));
        self
    }

    /// Accepts the guessed skills.
    pub fn confirm(&mut self) {
        let drafted = self.incomplete.iter_mut().flat_map(|draft| &mut draft.gains);
        self.offers
            .iter_mut()
            .flat_map(|offer| &mut offer.gains)
            .chain(drafted)
            .for_each(|gain| gain.guessed = false);
    }

    /// The complete offers.
    pub fn file(&self) -> OfferFile {
        OfferFile { offers: self.offers.clone() }
    }

    fn refusal(&self, file: &Path) -> Error {
        refuse(file, self.left_out.first().map_or("it contains no course", String::as_str))
    }
}

fn refuse(file: &Path, why: &str) -> Error {
    let hint = "write a table with the columns title, gains, cost and days; `knack course new --help` has an example";
    Error::new(Exit::Usage, format!("{}: {why}", file.display()), hint).with_code(Code::INVALID_CATALOGUE)
}

struct Reader<'v> {
    found: OfferDrafts,
    usual: Currency,
    /// How many prices named no currency.
    assumed: usize,
    vocabulary: &'v Vocabulary,
    linker: Option<Linker>,
}

impl Reader<'_> {
    fn read(&mut self, bytes: &[u8]) -> Result<(), String> {
        // Workbooks and office documents are no text; the catalogue reads them.
        let text = encoding::decode(bytes, None).map(|decoded| decoded.text).unwrap_or_default();
        if text.trim_start().starts_with('{') && text.contains("\"offers\"") && !text.contains("\"@type\"") {
            courses::check_size(&text)?;
            let saved: OfferDrafts =
                serde_json::from_str(&text).map_err(|e| format!("not a list of courses: {e}"))?;
            self.found.offers = saved.offers;
            saved.incomplete.into_iter().for_each(|draft| self.add(draft, None));
            return Ok(());
        }
        let mut courses = courses::read(&text, &mut self.found.notes)?;
        if courses.is_empty() {
            courses = catalogue::read(bytes, &mut self.found.notes)?;
        }
        for (at, course) in courses.iter().enumerate() {
            match self.draft(course) {
                Ok(draft) => self.add(draft, course.decimal_mark),
                Err(why) if course.title.is_empty() => {
                    self.found.left_out.push(format!("course {}: {why}", at + 1))
                }
                Err(why) => self.found.left_out.push(format!("{}: {why}", shown(&course.title))),
            }
        }
        // A path compares offers of one currency, so free courses take that of the others.
        let (free, paid): (Vec<_>, Vec<_>) =
            self.found.offers.iter_mut().map(|offer| &mut offer.cost).partition(|cost| cost.amount == 0);
        if let Some(first) =
            paid.first().filter(|first| paid.iter().all(|cost| cost.currency == first.currency))
        {
            free.into_iter().for_each(|cost| cost.currency = first.currency.clone());
        }
        Ok(())
    }

    fn add(&mut self, mut draft: Draft, mark: Option<char>) {
        let time =
            draft.days.as_ref().map(Stated::text).ok_or("it does not say how many days it takes".to_owned());
        let days = time.and_then(|time| {
            money::days(&time).ok_or_else(|| format!("`{}` is not a number of days", shown(&time)))
        });
        match (self.cost(&draft, mark), days) {
            (Ok(cost), Ok(days)) => {
                let Draft { title, provider, gains, needs, register, .. } = draft;
                self.found.offers.push(OfferLine {
                    title,
                    provider,
                    gains,
                    needs,
                    cost,
                    days,
                    terms: Terms::default(),
                    register,
                });
            }
            (cost, days) => {
                let reasons: Vec<String> = cost.clone().err().into_iter().chain(days.err()).collect();
                self.found.left_out.push(format!("{}: {}", shown(&draft.title), reasons.join("; ")));
                draft.cost = cost.ok().map(Stated::Cost).or(draft.cost);
                self.found.incomplete.push(draft);
            }
        }
    }

    fn cost(&mut self, draft: &Draft, mark: Option<char>) -> Result<Cost, String> {
        let text = match draft.cost.as_ref().ok_or("it states no price; write 0 where it is free")? {
            Stated::Cost(cost) => return Ok(cost.clone()),
            other => other.text(),
        };
        let price =
            money::price(&text, &self.usual, mark).map_err(|why| format!("`{}` {why}", shown(&text)))?;
        self.assumed += usize::from(price.is_currency_assumed);
        if price.mentions_tax {
            self.note(
                &draft.title,
                &format!("`{}` was read as {}; no tax was added", shown(&text), price.cost),
            );
        }
        Ok(price.cost)
    }

    fn draft(&mut self, course: &Course) -> Result<Draft, String> {
        if let Some(fault) = &course.fault {
            return Err(fault.clone());
        }
        if course.title.is_empty() {
            return Err("it has no title".to_owned());
        }
        let gains = self.gains(course)?;
        let needs = self.skills(course, &course.needs)?.into_iter().map(|skill| {
            let need = need(&skill.skill, &[], skill.level, Tier::Claimed, self.vocabulary)
                .map_err(|e| e.message)?;
            Ok(NeedLine::of(&need, None, self.vocabulary))
        });
        let needs = needs.collect::<Result<_, String>>()?;
        let mut register = course.url.clone();
        if let Some(url) = register.take_if(|url| !url.starts_with("https://")) {
            self.note(&course.title, &format!("`{}` is not an https address and was left out", shown(&url)));
        }
        Ok(Draft {
            title: shown(&course.title),
            provider: course.provider.as_deref().map(shown),
            gains,
            needs,
            cost: course.price.clone().map(Stated::Text),
            days: course.duration.clone().map(Stated::Text),
            register,
        })
    }

    fn gains(&mut self, course: &Course) -> Result<Vec<GainLine>, String> {
        let mut gains = self.skills(course, &course.teaches)?;
        if gains.is_empty() {
            let text = format!("{}\n{}\n{}", course.title, course.teaches.join("\n"), course.description);
            gains = guessed(&text, self.linker.get_or_insert_with(Linker::new), self.vocabulary);
            if gains.len() > OFFER_GAINS_MAX {
                let rest: Vec<String> =
                    gains.drain(OFFER_GAINS_MAX..).filter_map(|gain| gain.label).collect();
                let (title, rest) = (shown(&course.title), rest.join("; "));
                self.found
                    .left_out
                    .push(format!("{title}: past the limit of {OFFER_GAINS_MAX} skills: {rest}"));
            }
        }
        gains.dedup_by(|a, b| a.skill == b.skill);
        if gains.is_empty() { Err("it names no skill that it teaches".to_owned()) } else { Ok(gains) }
    }

    /// The skills with these names. Beside a description, names are often prose: an unknown one is only noted.
    fn skills(&mut self, course: &Course, names: &[String]) -> Result<Vec<GainLine>, String> {
        let mut skills = Vec::new();
        for name in
            names.iter().filter(|name| !["none", "n/a", "-", "keine"].contains(&name.to_lowercase().as_str()))
        {
            match levelled(name, self.vocabulary) {
                Ok(skill) => skills.push(skill),
                Err(why) if course.description.is_empty() => return Err(why),
                Err(_) => {
                    self.note(&course.title, &format!("`{}` names no skill and was left out", shown(name)))
                }
            }
        }
        Ok(skills)
    }

    fn note(&mut self, title: &str, note: &str) {
        self.found.notes.push(format!("{}: {note}", shown(title)));
    }
}

/// A skill as a cell names it: `SQL`, or with a level `SQL=4`.
fn levelled(text: &str, vocabulary: &Vocabulary) -> Result<GainLine, String> {
    let split = text.rsplit_once('=').and_then(|(name, level)| {
        Some((name.trim(), level.trim().parse::<u8>().ok().and_then(|n| Level::try_from(n).ok())?))
    });
    let (name, level) = split.unwrap_or((text, usual_level()));
    let skill = skill_named(name, vocabulary).map_err(|e| format!("{}; {}", e.message, e.hint))?;
    let skill = known_as(skill, vocabulary);
    let label = Some(vocabulary.label(&skill).to_owned());
    Ok(GainLine { skill: skill.to_string(), label, level, guessed: false })
}

/// What a description seems to teach.
fn guessed(text: &str, linker: &mut Linker, vocabulary: &Vocabulary) -> Vec<GainLine> {
    let line = |found: Proposal| GainLine {
        label: Some(vocabulary.label(&found.skill).to_owned()),
        skill: found.skill.to_string(),
        level: found.level.unwrap_or_else(usual_level),
        guessed: true,
    };
    extract(text, Genre::Course, linker, vocabulary).skills.into_iter().map(line).collect()
}
