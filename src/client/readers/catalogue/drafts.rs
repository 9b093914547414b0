//! Reads a school's file into offers, drafts that lack a price or a duration, and notes on all that was left out.

use std::{collections::BTreeMap, path::Path, sync::Arc};

use knackmesh_protocol::{
    extraction::{
        Genre, Proposal,
        certificates::{self, Sign},
        extract,
    },
    limits::{CSV_FAULTS_MAX, OFFER_GAINS_MAX},
    linking::{Embedding, Linker},
    role::{Cost, Currency, Offer},
    skill::{Level, SkillId, Tier},
    summary::Terms,
    terms::Language,
    text::{counted, shown},
    titles,
    vocabulary::{Vocabulary, licence},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{
    file::{GainLine, GroupPrice, OfferFile, OfferLine},
    introductory, schema_org as courses,
    schema_org::Course,
    subject, table as catalogue,
};
use crate::{
    api::{Code, Error, Exit, schemas, table::TableReading},
    batch::unquoted,
    drafting::{self, Drafted, Model},
    files::encoding,
    jobs::inputs::{Input, known_as, need},
    node::skill_named,
    readers::{
        job_file::{NeedLine, usual_level},
        money,
        staff::naming::sure_skill,
    },
    taxonomies::relevance::{is_about, names_subject},
};

/// In a description of at most so many words, tools count beside the subject, and so do skills with this cosine to the
/// title, in thousandths.
const BRIEF_WORDS: usize = 60;
const NEAR_TITLE: i32 = 250;
/// A description names its subject within so many words.
const OPENING_WORDS: usize = 150;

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
    /// How a table was read.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reading: Option<TableReading>,
}

/// What counts for the courses of a file that do not state it.
#[derive(Clone, Debug, Default)]
pub struct Defaults {
    /// The currency of amounts that have none; otherwise EUR, with a note.
    pub currency: Option<Currency>,
    pub price: Option<String>,
    pub duration: Option<String>,
    /// It reads the descriptions in which the rules find no subject.
    pub model: Option<Arc<Model>>,
}

/// What the rows of catalogues leave open, which an offer cannot say. Courses are told apart by title and price.
#[derive(Debug, Default)]
pub(crate) struct Omissions(BTreeMap<(String, u64), Omitted>);

#[derive(Debug, Default)]
pub(crate) struct Omitted {
    /// The cell that stands in place of its level.
    pub(crate) level: Option<String>,
    /// Whether it has no duration, and counts as one day.
    pub(crate) days: bool,
}

impl Omissions {
    pub(crate) fn of(&self, offer: &Offer) -> Option<&Omitted> {
        self.0.get(&(offer.title().to_owned(), offer.cost().amount))
    }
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
    /// Present if the cost is that of a group.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    group: Option<GroupPrice>,
    pub days: Option<Stated>,
    register: Option<String>,
    /// The language of its description, unless that is English.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    language: Option<Language>,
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
    /// Reads a file.
    pub fn read(input: &Input, defaults: &Defaults, vocabulary: &Vocabulary) -> Result<Self, Error> {
        Self::read_with(input, defaults, None, vocabulary)
    }

    /// For a caller that takes `omissions`, a course needs no duration.
    fn read_with(
        input: &Input,
        defaults: &Defaults,
        omissions: Option<&mut Omissions>,
        vocabulary: &Vocabulary,
    ) -> Result<Self, Error> {
        let (file, usual) = (&input.name, currency_or_default(defaults.currency.as_ref())?);
        let price = defaults
            .price
            .iter()
            .find_map(|text| Some((text, money::price(&money::per_group(text).0, &usual, None).err()?)));
        let duration = defaults.duration.iter().find(|text| money::days(text).is_none());
        if let Some((text, why)) = price.or(duration.map(|text| (text, "is not a duration".to_owned()))) {
            let hint = "write a price such as 49 USD, or a duration such as 4 weeks";
            return Err(Error::new(Exit::Usage, format!("`{}` {why}", shown(text)), hint));
        }
        let mut reader = Reader {
            found: OfferDrafts::default(),
            usual,
            defaults,
            omissions,
            assumed: 0,
            remarks: BTreeMap::new(),
            names: BTreeMap::new(),
            vocabulary,
            linker: None,
        };
        reader.read(input).map_err(|why| refuse(file, &why))?;
        let Reader { mut found, usual, assumed, remarks, .. } = reader;
        let mut remarks: Vec<_> = remarks.into_iter().collect();
        remarks.sort_by_key(|(_, (_, courses))| std::cmp::Reverse(*courses));
        let more = remarks.len().saturating_sub(CSV_FAULTS_MAX);
        found.notes.extend(remarks.into_iter().take(CSV_FAULTS_MAX).map(|(remark, (title, courses))| {
            match courses {
                1 => format!("{title}: {remark}"),
                _ => format!("{title} and {}: {remark}", counted(courses - 1, "more course")),
            }
        }));
        found.notes.extend((more > 0).then(|| format!("{} of this kind", counted(more, "more note"))));
        if assumed > 0 && defaults.currency.is_none() {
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
        Self::read_usable(input, currency, None, vocabulary)
    }

    pub(crate) fn read_usable(
        input: &Input,
        currency: Option<&Currency>,
        omissions: Option<&mut Omissions>,
        vocabulary: &Vocabulary,
    ) -> Result<Self, Error> {
        let defaults = Defaults { currency: currency.cloned(), ..Defaults::default() };
        let found = Self::read_with(input, &defaults, omissions, vocabulary)?;
        let hint =
            "complete the courses: `knack course new --from FILE --price AMOUNT --duration TIME --out FILE`";
        if found.offers.is_empty() {
            Err(Error { hint: hint.to_owned(), ..found.refusal(&input.name) })
        } else {
            Ok(found)
        }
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
    defaults: &'v Defaults,
    omissions: Option<&'v mut Omissions>,
    /// How many prices named no currency.
    assumed: usize,
    /// Each note, with the first course that it is about and the number of all.
    remarks: BTreeMap<String, (String, usize)>,
    /// The skill of each name that was looked up.
    names: BTreeMap<String, Option<SkillId>>,
    vocabulary: &'v Vocabulary,
    linker: Option<Linker>,
}

impl Reader<'_> {
    fn read(&mut self, Input { bytes, choices, .. }: &Input) -> Result<(), String> {
        // Workbooks and office documents are no text; the catalogue reads them.
        let text = encoding::decode(bytes, None).map(|decoded| decoded.text).unwrap_or_default();
        if text.trim_start().starts_with('{') && text.contains("\"offers\"") && !text.contains("\"@type\"") {
            courses::check_size(&text)?;
            let saved: OfferDrafts =
                serde_json::from_str(&text).map_err(|e| format!("not a list of courses: {e}"))?;
            self.found.offers = saved.offers;
            saved.incomplete.into_iter().for_each(|draft| self.add(draft, None, None));
            return Ok(());
        }
        let mut courses = courses::read(&text, &mut self.found.notes)?;
        if courses.is_empty() {
            (courses, self.found.reading) = catalogue::read(bytes, choices, &mut self.found.notes)?;
        }
        for (at, course) in courses.iter().enumerate() {
            match self.draft(course) {
                Ok(draft) => self.add(draft, course.decimal_mark, unread_level(course)),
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

    fn add(&mut self, mut draft: Draft, mark: Option<char>, unread_level: Option<String>) {
        if draft.gains.is_empty()
            && let Some(own) = certificates::of_course(&draft.title)
        {
            self.note(
                &draft.title,
                "it names no skill that is known, so it gives only a certificate with its title",
            );
            let label = Some(draft.title.clone());
            draft.gains.push(GainLine { skill: own.to_string(), label, level: Level::MIN, guessed: false });
        }
        let (cost, days) = (self.cost(&mut draft, mark), self.days(&draft));
        let is_undated = days.is_err() && self.omissions.is_some();
        match (cost, if is_undated { Ok(1) } else { days }) {
            (Ok(cost), Ok(days)) if !draft.gains.is_empty() => {
                if let Some(omissions) =
                    self.omissions.as_mut().filter(|_| is_undated || unread_level.is_some())
                {
                    let omitted = omissions.0.entry((draft.title.clone(), cost.amount)).or_default();
                    omitted.days |= is_undated;
                    omitted.level = omitted.level.take().or(unread_level);
                }
                let Draft { title, provider, gains, needs, register, language, group, .. } = draft;
                self.found.offers.push(OfferLine {
                    title,
                    provider,
                    gains,
                    needs,
                    cost,
                    group,
                    days,
                    terms: Terms { languages: language.into_iter().collect(), ..Terms::default() },
                    register,
                });
            }
            (cost, days) => {
                let unskilled = draft.gains.is_empty().then(|| "it names no skill that is known".to_owned());
                let reasons: Vec<String> =
                    cost.clone().err().into_iter().chain(days.err()).chain(unskilled).collect();
                self.found.left_out.push(format!("{}: {}", shown(&draft.title), reasons.join("; ")));
                draft.cost = cost.ok().map(Stated::Cost).or(draft.cost);
                self.found.incomplete.push(draft);
            }
        }
    }

    fn days(&mut self, draft: &Draft) -> Result<u32, String> {
        let text = draft.days.as_ref().map(Stated::text);
        if let Some(days) = text.as_deref().and_then(money::days) {
            return Ok(days);
        }
        let usual = || self.defaults.duration.as_deref().and_then(money::days);
        match (text.as_deref().and_then(money::span).or_else(usual), text) {
            (Some(days), Some(text)) => {
                self.note(&draft.title, &format!("`{}` was read as {}", shown(&text), counted(days, "day")));
                Ok(days)
            }
            (Some(days), None) => Ok(days),
            (None, Some(text)) => Err(format!("`{}` is not a number of days", shown(&text))),
            (None, None) => Err("it does not say how many days it takes".to_owned()),
        }
    }

    /// Also marks the draft if the price is that of a group.
    fn cost(&mut self, draft: &mut Draft, mark: Option<char>) -> Result<Cost, String> {
        let text = match &draft.cost {
            Some(Stated::Cost(cost)) => return Ok(cost.clone()),
            Some(other) => other.text(),
            None => self.defaults.price.clone().ok_or("it states no price; write 0 where it is free")?,
        };
        let (amount, group) = money::per_group(&text);
        draft.group = draft.group.or(group);
        let price = money::price(&amount, &self.usual, mark).or_else(|why| {
            // Of several amounts, only one may be that of a group.
            let price =
                money::highest_price(&amount, &self.usual).filter(|_| group.is_none()).unwrap_or(Err(why))?;
            self.note(&draft.title, &format!("`{}` was read as {}", shown(&text), price.cost));
            Ok(price)
        });
        let price = price.map_err(|why: String| format!("`{}` {why}", shown(&text)))?;
        self.assumed += usize::from(price.is_currency_assumed);
        if price.mentions_tax {
            self.note(
                &draft.title,
                &format!("`{}` was read as {}; no tax was added", shown(&text), price.cost),
            );
        }
        if draft.group.is_some_and(|group| group.size.is_none()) {
            self.note(
                &draft.title,
                "its price is per group and no group size is stated, so one group takes everybody",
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
        let needs = self.skills(course, &course.needs, None).into_iter().map(|skill| {
            let need = need(&skill.skill, &[], skill.level, Tier::Claimed, self.vocabulary)
                .map_err(|e| e.message)?;
            Ok(NeedLine::of(&need, None, self.vocabulary))
        });
        let needs = needs.collect::<Result<_, String>>()?;
        let mut register = course.url.clone();
        if let Some(url) = register.take_if(|url| !url.starts_with("https://")) {
            self.note(&course.title, &format!("`{}` is not an https address and was left out", shown(&url)));
        }
        let language = Some(titles::language(&course.description)).filter(|language| *language != "en");
        if let Some(language) = language {
            self.note(&course.title, &format!("its language was taken from its description: {language}"));
        }
        let group = course.price.as_deref().and_then(|price| money::per_group(price).1);
        let group = match (group, &course.group_size) {
            (Some(GroupPrice { size: None }), Some(text)) => {
                let size = money::group_size(text)
                    .ok_or_else(|| format!("`{}` is not a group size", shown(text)))?;
                Some(GroupPrice { size: Some(size) })
            }
            (group, _) => group,
        };
        Ok(Draft {
            group,
            language: language.and_then(|code| code.parse().ok()),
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
        let level = course.level.or_else(|| introductory::level(&course.title));
        let mut gains = self.skills(course, &course.teaches, level);
        if gains.is_empty() {
            let text = format!("{}\n{}\n{}", course.title, course.teaches.join("\n"), course.description);
            gains = self.described(&course.title, &text);
            gains.iter_mut().for_each(|gain| gain.level = level.unwrap_or(gain.level));
        }
        if course.level.is_none() && gains.iter().any(|gain| Some(gain.level) == level) {
            self.note(
                &course.title,
                "it is for beginners, so its skills count at level 1 unless they state another",
            );
        }
        if let Some(cell) = unread_level(course) {
            self.note(&course.title, &format!("`{cell}` is no level from 1 to 5, so its level is a guess"));
        }
        let mut seen = std::collections::BTreeSet::new();
        gains.retain(|gain| seen.insert(gain.skill.clone()));
        if gains.len() > OFFER_GAINS_MAX {
            let rest: Vec<String> = gains.drain(OFFER_GAINS_MAX..).filter_map(|gain| gain.label).collect();
            let (title, rest) = (shown(&course.title), rest.join("; "));
            self.found.left_out.push(format!("{title}: past the limit of {OFFER_GAINS_MAX} skills: {rest}"));
        }
        if gains.is_empty()
            && course.teaches.is_empty()
            && self.found.reading.is_none()
            && course.price.is_none()
        {
            Err("it names no skill that it teaches".to_owned())
        } else {
            Ok(gains)
        }
    }

    /// The guessed skills of a description: by the rules, or else by the owner's model, or else the title's subject.
    fn described(&mut self, title: &str, text: &str) -> Vec<GainLine> {
        let (vocabulary, linker) = (self.vocabulary, self.linker.get_or_insert_with(Linker::new));
        let (mut gains, side) = guessed(title, text, linker, vocabulary);
        let mut notes = Vec::new();
        if licence::find_in(title)
            .iter()
            .any(|(named, _)| Some(&named.id) != certificates::of_course(title).as_ref())
        {
            notes.push(
                "a licence is never guessed; if the course awards it, list it among its skills".to_owned(),
            );
        }
        if let Some(model) = self.defaults.model.as_deref().filter(|_| gains.is_empty()) {
            let document = (text, drafting::Genre::Course);
            for Drafted { skill, passage } in
                drafting::skills(model, document, linker, vocabulary, &mut notes)
                    .into_iter()
                    .filter(|one| !licence::is_exact(&one.skill))
            {
                let label = vocabulary.label(&skill);
                notes.push(format!("{model} drafted {label} from: {}", shown(&passage)));
                gains.push(guess(&skill, None, vocabulary));
            }
        }
        if gains.is_empty() {
            gains.extend(subject::of(title, linker, vocabulary).map(|skill| guess(&skill, None, vocabulary)));
        }
        notes.extend(
            (!side.is_empty())
                .then(|| format!("side topics of its description do not count: {}", side.join("; "))),
        );
        notes.iter().for_each(|note| self.note(title, note));
        gains
    }

    /// The skills with these names. A text that is no name is tried as a list, and an unknown name is noted.
    fn skills(&mut self, course: &Course, names: &[String], level: Option<Level>) -> Vec<GainLine> {
        let mut skills = Vec::new();
        for whole in names {
            if let Some(skill) = self.levelled(whole, level) {
                skills.push(skill);
                continue;
            }
            let is_named =
                |name: &&str| !["", "none", "n/a", "-", "keine"].contains(&name.to_lowercase().as_str());
            for name in
                whole.split([',', '•']).flat_map(|part| part.split("  ")).map(unquoted).filter(is_named)
            {
                match self.levelled(name, level) {
                    Some(skill) => skills.push(skill),
                    None => self
                        .note(&course.title, &format!("`{}` names no skill and was left out", shown(name))),
                }
            }
        }
        skills
    }

    /// A skill as a cell names it: `SQL`, or with a level `SQL=4`.
    fn levelled(&mut self, text: &str, level: Option<Level>) -> Option<GainLine> {
        let split = text.rsplit_once('=').and_then(|(name, level)| {
            Some((name.trim(), level.trim().parse::<u8>().ok().and_then(|n| Level::try_from(n).ok())?))
        });
        let ((name, level), vocabulary) =
            (split.unwrap_or((text, level.unwrap_or_else(usual_level))), self.vocabulary);
        let look_up = || {
            // A refusal searches for similar names, which is too slow for each line of a catalogue.
            let is_named = name.starts_with("credential:") || vocabulary.meaning(name).is_some();
            let named = is_named.then(|| skill_named(name, vocabulary).ok()).flatten();
            let skill = name.parse().ok().or(named).or_else(|| sure_skill(name, vocabulary));
            let title = || {
                let may_be = (licence::is_credential_name(name) || certificates::unquoted(name) != name)
                    && certificates::split(name).len() == 1;
                let title = may_be.then(|| certificates::read(name, vocabulary))??;
                (title.sign == Sign::Explicit).then_some(title.id)
            };
            skill.or_else(title).map(|skill| known_as(skill, vocabulary))
        };
        let skill = self.names.entry(name.to_owned()).or_insert_with(look_up).as_ref()?;
        Some(GainLine {
            skill: skill.to_string(),
            label: Some(vocabulary.display_name(skill).into_owned()),
            level,
            guessed: false,
        })
    }

    fn note(&mut self, title: &str, note: &str) {
        self.remarks.entry(note.to_owned()).or_insert_with(|| (shown(title), 0)).1 += 1;
    }
}

/// The cell that stands in place of a course's level, unless each of its skills states its own.
fn unread_level(course: &Course) -> Option<String> {
    let is_needed = course.teaches.is_empty() || course.teaches.iter().any(|name| !name.contains('='));
    course.unread_level.as_deref().filter(|_| is_needed).map(shown)
}

/// What a description seems to teach, and the labels of its side topics.
fn guessed(
    title: &str,
    text: &str,
    linker: &mut Linker,
    vocabulary: &Vocabulary,
) -> (Vec<GainLine>, Vec<String>) {
    let is_brief = text.split_whitespace().nth(BRIEF_WORDS).is_none();
    let end = text.match_indices(' ').nth(OPENING_WORDS).map_or(text.len(), |(at, _)| at);
    let mut found = extract(&text[..end], Genre::Course, linker, vocabulary).skills;
    found.retain(|one| !subject::is_delivery(&one.words, title));
    // A course that mentions a licence may only prepare for it.
    let own = certificates::of_course(title);
    found.retain(|one| !licence::is_exact(&one.skill) || Some(&one.skill) == own.as_ref());
    // `Evening class B` names no subject, so its description alone tells.
    let is_untitled = !names_subject(title);
    let is_main = |Proposal { skill, words, .. }: &Proposal| {
        // `Incident response`, on `cyber security incidents`
        let qualifies =
            |word: &str| word.len() > 4 && text.contains(&format!("{words} {}", word.to_lowercase()));
        // `IFRS update`
        let is_acronym = |word: &&str| word.len() > 2 && word.chars().all(char::is_uppercase);
        let initials: String = words.split(' ').filter_map(|word| word.chars().next()).collect();
        let is_abbreviated =
            words.split(' ').chain([&*initials]).filter(is_acronym).any(|word| title.contains(word));
        let is_tool = vocabulary.label(skill).starts_with(char::is_uppercase);
        let is_near =
            || Embedding::of_text(title).cosine(&Embedding::of_concept(skill, vocabulary)) >= NEAR_TITLE;
        is_about(title, skill, vocabulary)
            || is_brief
                && (is_untitled || is_abbreviated || title.split(' ').any(qualifies) || is_tool || is_near())
    };
    let (main, side): (Vec<Proposal>, Vec<Proposal>) = found.into_iter().partition(is_main);
    let main = main.into_iter().map(|found| guess(&found.skill, found.level, vocabulary)).collect();
    (main, side.iter().map(|found| vocabulary.label(&found.skill).to_owned()).collect())
}

fn guess(skill: &SkillId, level: Option<Level>, vocabulary: &Vocabulary) -> GainLine {
    let label = Some(vocabulary.label(skill).to_owned());
    GainLine { label, skill: skill.to_string(), level: level.unwrap_or_else(usual_level), guessed: true }
}
