//! Offers from files: what `knack offer new` wrote, a table, or the courses on a school's page.
//!
//! A skill counts where it is named by its URI or by a name that means it alone. What else a course says of itself is free text:
//! its skills are drafted for the school to confirm, and count for nobody's path until then.

use std::path::Path;

use knackmesh_protocol::{
    extraction::{Genre, Proposal, extract},
    growth::{Course, Gain, Need},
    limits::OFFER_GAINS_MAX,
    linking::Linker,
    notice::Announced,
    role::{Cost, Currency, Offer, OfferDraft},
    skill::{Level, Tier},
    summary::Terms,
    text::shown,
    vocabulary::Vocabulary,
};
use serde::{Deserialize, Serialize};

use super::{
    courses, known_as, money, need, read,
    roles::{NeedLine, usual_level},
    source_of,
};
use crate::{
    batch::Table,
    control::{Exit, Refusal},
    files::document::{self, Format},
    node::skill_named,
};

/// Columns of a table of offers.
const COLUMNS: [&str; 9] =
    ["title", "description", "gains", "needs", "cost", "days", "provider", "register", "currency"];

/// Offers as they are written to a file and printed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OfferFile {
    /// Each by itself.
    pub offers: Vec<OfferLine>,
}

/// An offer with its names.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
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
    pub cost: Cost,
    /// How many days it takes.
    pub days: u32,
    /// Where, in what languages and how.
    #[serde(default)]
    pub terms: Terms,
    /// The page on which people register.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub register: Option<String>,
}

/// A skill that an offer leads to.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GainLine {
    /// The skill: its URI, or a name of it.
    pub skill: String,
    /// What it is called. Nothing is read from it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub label: Option<String>,
    /// To which level.
    #[serde(default = "usual_level")]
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
}

impl OfferFile {
    /// Reads offers from a file; and says what was left out, and why. Amounts without a currency are in `usual`.
    ///
    /// # Errors
    /// [`Refusal`] where nothing in the file is an offer.
    pub fn read(
        file: &Path,
        usual: &Currency,
        vocabulary: &Vocabulary,
    ) -> Result<(Self, Vec<String>), Refusal> {
        let bytes = read(file)?;
        let text = source_of(&bytes, file).unwrap_or_default();
        let is_own =
            text.trim_start().starts_with('{') && text.contains("\"offers\"") && !text.contains("\"@type\"");
        if is_own {
            let read =
                serde_json::from_str(&text).map_err(|e| refuse(file, &format!("no list of offers: {e}")))?;
            return Ok((read, Vec::new()));
        }
        let courses = courses::read(&text);
        let rows = if courses.is_empty() { table(&bytes, file)? } else { courses };
        let (mut offers, mut left_out, mut linker) = (Vec::new(), Vec::new(), None);
        for (at, row) in rows.iter().enumerate() {
            match line(row, usual, vocabulary, &mut linker) {
                Ok(mut line) => {
                    if line.gains.get(OFFER_GAINS_MAX).is_some_and(|gain| gain.guessed) {
                        let rest: Vec<String> =
                            line.gains.drain(OFFER_GAINS_MAX..).filter_map(|gain| gain.label).collect();
                        left_out.push(format!(
                            "{}: past the limit of {OFFER_GAINS_MAX} skills: {}",
                            line.title,
                            rest.join("; ")
                        ));
                    }
                    offers.push(line);
                }
                Err(why) if row.title.is_empty() => left_out.push(format!("offer {}: {why}", at + 1)),
                Err(why) => left_out.push(format!("{}: {why}", shown(&row.title))),
            }
        }
        if offers.is_empty() {
            return Err(refuse(file, left_out.first().map_or("no offer is in it", String::as_str)));
        }
        Ok((OfferFile { offers }, left_out))
    }

    /// Takes what was guessed for right.
    pub fn confirm(&mut self) {
        self.offers.iter_mut().flat_map(|offer| &mut offer.gains).for_each(|gain| gain.guessed = false);
    }

    /// What is wrong with offers that could not be taken even if what was guessed were confirmed.
    pub fn faults(&self, vocabulary: &Vocabulary) -> Vec<String> {
        let mut confirmed = self.clone();
        confirmed.confirm();
        confirmed.offers(vocabulary).1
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
        let (found, left_out) = self.offers(vocabulary);
        (found.into_iter().map(|offered| Announced::Offer(Box::new(offered.offer))).collect(), left_out)
    }

    /// The offers that can be taken; and what was left out, and why.
    pub fn offers(&self, vocabulary: &Vocabulary) -> (Vec<Offered>, Vec<String>) {
        let (mut found, mut left_out) = (Vec::new(), Vec::new());
        for line in &self.offers {
            match line.offer(vocabulary) {
                Ok(offer) => found.push(Offered { provider: line.provider.clone(), offer }),
                Err(why) => left_out.push(format!("{}: {why}", shown(&line.title))),
            }
        }
        (found, left_out)
    }
}

impl OfferLine {
    fn offer(&self, vocabulary: &Vocabulary) -> Result<Offer, String> {
        if self.gains.iter().any(|gain| gain.guessed) {
            let hint = "`knack offer new --from FILE` shows them";
            return Err(format!(
                "its skills were guessed from its description, and nobody confirmed them; {hint}"
            ));
        }
        let gain = |line: &GainLine| {
            let skill = skill_named(&line.skill, vocabulary).map_err(|e| e.message)?;
            Ok(Gain { skill: known_as(skill, vocabulary), level: line.level })
        };
        let draft = OfferDraft {
            title: self.title.clone(),
            gains: self.gains.iter().map(gain).collect::<Result<_, String>>()?,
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

/// The offers as input to a path: each also gains what its skills stand in for.
pub(super) fn courses_of(offers: &[Offered], vocabulary: &Vocabulary) -> Vec<Course> {
    offers.iter().enumerate().map(|(at, offer)| offer.course(at).with_substitutes(vocabulary)).collect()
}

fn refuse(file: &Path, why: &str) -> Refusal {
    let hint =
        "write a table with the columns title, gains, cost and days; `knack offer new --help` has an example";
    Refusal::new(Exit::Usage, format!("{}: {why}", file.display()), hint)
}

/// A row of a table, in the form of a course.
fn table(bytes: &[u8], file: &Path) -> Result<Vec<courses::Course>, Refusal> {
    // The reader gives the tables of a document as tab-separated rows. A PDF does not show its empty cells.
    let document = document::read(bytes).ok().filter(|document| {
        matches!(document.format, Format::Office | Format::Rtf | Format::Html | Format::Markdown)
    });
    let in_document =
        document.and_then(|document| Table::read(document.text.as_bytes(), &COLUMNS, None).ok());
    let table = match Table::read(bytes, &COLUMNS, None) {
        Ok(table) if table.texts("title").is_some() => Ok(table),
        other => in_document.map_or(other, Ok),
    };
    let table = table.map_err(|fault| refuse(file, &fault.message))?;
    let Some(titles) = table.texts("title") else { return Err(refuse(file, "there is no column `title`")) };
    let column = |name: &str| table.texts(name).unwrap_or_default();
    let [gains, needs, cost, days, provider, register, currency] =
        ["gains", "needs", "cost", "days", "provider", "register", "currency"].map(column);
    let description = column("description");
    let at =
        |cells: &[&str], row: usize| cells.get(row).map(|cell| cell.trim()).unwrap_or_default().to_owned();
    let given = |text: String| (!text.is_empty()).then_some(text);
    let several = |text: String| {
        let names = text.split([';', '|', '\n']).map(str::trim).filter(|name| !name.is_empty());
        names.map(str::to_owned).collect()
    };
    let course = |(row, title): (usize, &&str)| courses::Course {
        title: title.trim().to_owned(),
        provider: given(at(&provider, row)),
        teaches: several(at(&gains, row)),
        // Only a row without named skills is guessed, so that a misspelt name is still reported.
        description: if at(&gains, row).is_empty() { at(&description, row) } else { String::new() },
        needs: several(at(&needs, row)),
        price: given(format!("{} {}", at(&cost, row), at(&currency, row)).trim().to_owned()),
        duration: given(at(&days, row)),
        url: given(at(&register, row)),
    };
    let is_row = |row: &courses::Course| !row.title.is_empty() || !row.teaches.is_empty();
    Ok(titles.iter().enumerate().map(course).filter(is_row).collect())
}

fn line(
    row: &courses::Course,
    usual: &Currency,
    vocabulary: &Vocabulary,
    linker: &mut Option<Linker>,
) -> Result<OfferLine, String> {
    if row.title.is_empty() {
        return Err("it has no title".to_owned());
    }
    let price = row.price.as_deref().ok_or("it states no price; write 0 where it is free")?;
    let cost = money::cost(price, usual).ok_or_else(|| format!("`{}` is no price", shown(price)))?;
    let time = row.duration.as_deref().ok_or("it does not say how many days it takes")?;
    let days = money::days(time).ok_or_else(|| format!("`{}` is no number of days", shown(time)))?;
    let (mut gains, mut unknown) = (Vec::new(), Vec::new());
    for name in &row.teaches {
        match levelled(name, vocabulary) {
            Ok(gain) => gains.push(gain),
            Err(_) if !row.description.is_empty() => unknown.push(name.as_str()),
            Err(why) => return Err(why),
        }
    }
    if gains.is_empty() {
        let text = format!("{}\n{}\n{}", row.title, unknown.join("\n"), row.description);
        gains = guessed(&text, linker.get_or_insert_with(Linker::new), vocabulary);
    }
    if gains.is_empty() {
        return Err("it names no skill that it leads to".to_owned());
    }
    gains.dedup_by(|a, b| a.skill == b.skill);
    let needs = row.needs.iter().filter_map(|name| {
        let gain = levelled(name, vocabulary);
        // Prerequisites of a page are mostly prose, which nobody can check.
        let gain = if row.description.is_empty() { gain } else { Ok(gain.ok()?) };
        Some(gain.and_then(|gain| {
            let need: Need =
                need(&gain.skill, &[], gain.level, Tier::Claimed, vocabulary).map_err(|e| e.message)?;
            Ok(NeedLine::of(&need, None, vocabulary))
        }))
    });
    Ok(OfferLine {
        title: shown(&row.title),
        provider: row.provider.as_deref().map(shown),
        needs: needs.collect::<Result<_, String>>()?,
        gains,
        cost,
        days,
        terms: Terms::default(),
        register: row.url.clone().filter(|url| url.starts_with("https://")),
    })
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
