//! Roles as files that people can change, and what is read as a role: such a file, a job's text, or an occupation.

use std::path::Path;

use knackmesh_protocol::{
    growth::{Need, has_levels},
    key::Did,
    linking::Linker,
    role::{Draft, Drafted, Pay, Role, RoleDraft},
    skill::{Level, Tier},
    summary::Terms,
    terms::{Language, Region, WorkMode},
    text::shown,
    titles,
    vocabulary::{Meaning, Occupation, Vocabulary},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::advert::Reading;
use crate::{
    api::{Code, Error, Exit, jobs::Advert, schemas},
    jobs::{
        inputs::{Input, need},
        postings::Job,
    },
};

/// A role as it is written to a file and printed. Skills may be named or stated by their URIs.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "JobFile")]
pub struct RoleFile {
    /// What the job is called.
    pub title: String,
    /// Whose it is, where that is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
    /// What somebody must have.
    pub must: Vec<NeedLine>,
    /// What is welcome besides.
    #[serde(default)]
    pub nice: Vec<NeedLine>,
    /// Issuers whose word the employer takes.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(with = "Vec<String>")]
    pub accepts: Vec<Did>,
    /// Where, in what languages, how and from when.
    #[serde(default)]
    #[schemars(with = "schemas::Terms")]
    pub terms: Terms,
    /// What is paid.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<schemas::PayRange>")]
    pub pay: Option<Pay>,
    /// The page on which people apply.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub apply: Option<String>,
}

/// A need with its names.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NeedLine {
    /// The skill: its URI, or a name of it.
    pub skill: String,
    /// What it is called. Nothing is read from it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub label: Option<String>,
    /// Others that do as well.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub or: Vec<String>,
    /// The least level.
    #[serde(default = "usual_level")]
    #[schemars(with = "schemas::Level")]
    pub level: Level,
    /// The least tier.
    #[serde(default = "claimed")]
    #[schemars(with = "schemas::Tier")]
    pub tier: Tier,
    /// The words that it was read from. Nothing is read from it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub because: Option<String>,
}

pub fn usual_level() -> Level {
    Level::try_from(3).unwrap_or(Level::MIN)
}

const fn claimed() -> Tier {
    Tier::Claimed
}

impl NeedLine {
    /// A need as it is written.
    pub fn of(need: &Need, because: Option<String>, vocabulary: &Vocabulary) -> Self {
        NeedLine {
            skill: need.skill().to_string(),
            label: Some(vocabulary.need_name(need.skill())),
            or: need.any_of()[1..].iter().map(ToString::to_string).collect(),
            level: need.level(),
            tier: need.tier(),
            because,
        }
    }

    /// A need of the skill that is called so.
    ///
    /// # Errors
    /// [`Error`] where none is, or more than one.
    pub fn named(name: &str, level: Level, vocabulary: &Vocabulary) -> Result<Self, Error> {
        Ok(Self::of(&need(name, &[], level, Tier::Claimed, vocabulary)?, None, vocabulary))
    }

    #[doc(hidden)]
    pub fn need(&self, vocabulary: &Vocabulary) -> Result<Need, Error> {
        need(&self.skill, &self.or, self.level, self.tier, vocabulary)
    }

    /// Whether its level matters.
    #[doc(hidden)]
    pub fn has_level(&self) -> bool {
        self.skill.parse().ok().is_none_or(|skill| has_levels(&skill))
    }

    /// What its skills are called.
    pub fn called(&self, vocabulary: &Vocabulary) -> String {
        let label =
            |skill: &String| skill.parse().map_or_else(|_| skill.clone(), |id| vocabulary.need_name(&id));
        let names: Vec<String> = std::iter::once(&self.skill).chain(&self.or).map(label).collect();
        names.join(" or ")
    }
}

impl RoleFile {
    /// A draft as it is written.
    pub fn drafted(draft: Draft, vocabulary: &Vocabulary) -> Self {
        let line = |one: Drafted| NeedLine::of(&one.need, Some(one.because), vocabulary);
        RoleFile {
            title: draft.title,
            must: draft.must.into_iter().map(line).collect(),
            nice: draft.nice.into_iter().map(line).collect(),
            ..RoleFile::default()
        }
    }

    /// An announced role as it is written.
    pub fn announced(Job { notice, role, .. }: Job<'_>, vocabulary: &Vocabulary) -> Self {
        let lines = |needs: &[Need]| needs.iter().map(|need| NeedLine::of(need, None, vocabulary)).collect();
        RoleFile {
            title: role.title().to_owned(),
            by: Some(notice.by.to_string()),
            must: lines(role.must()),
            nice: lines(role.nice()),
            accepts: role.accepts().to_vec(),
            terms: role.terms().clone(),
            pay: role.pay().cloned(),
            apply: notice.page().map(str::to_owned),
        }
    }

    /// Strikes out a skill.
    ///
    /// # Errors
    /// [`Error`] where the role does not name it.
    pub fn strike_out(&mut self, name: &str, vocabulary: &Vocabulary) -> Result<(), Error> {
        // A label as the role shows it comes first: `chef` is an occupation and a program.
        let has_label = |line: &&NeedLine| line.label.as_deref() == Some(name);
        let skill = match self.must.iter().chain(&self.nice).find(has_label) {
            Some(line) => line.skill.clone(),
            None => NeedLine::named(name, Level::MIN, vocabulary)?.skill,
        };
        let before = self.must.len() + self.nice.len();
        for list in [&mut self.must, &mut self.nice] {
            list.retain(|line| line.skill != skill);
        }
        if self.must.len() + self.nice.len() < before {
            return Ok(());
        }
        let message = format!("the job does not ask for `{name}`");
        Err(Error::new(Exit::Usage, message, "see what it asks for: `knack job show ROLE`"))
    }

    /// The same with every skill by its URI and label.
    fn by_uri(mut self, vocabulary: &Vocabulary) -> Result<Self, Error> {
        for line in self.must.iter_mut().chain(&mut self.nice) {
            *line = NeedLine::of(&line.need(vocabulary)?, line.because.take(), vocabulary);
        }
        Ok(self)
    }

    /// The role that it states.
    ///
    /// # Errors
    /// [`Error`] names what is not known or not allowed.
    pub fn role(&self, vocabulary: &Vocabulary) -> Result<Role, Error> {
        let needs = |lines: &[NeedLine]| -> Result<Vec<Need>, Error> {
            lines.iter().map(|line| line.need(vocabulary)).collect()
        };
        let draft = RoleDraft {
            title: if self.title.is_empty() { "Role".to_owned() } else { self.title.clone() },
            must: needs(&self.must)?,
            nice: needs(&self.nice)?,
            accepts: self.accepts.clone(),
            terms: self.terms.clone(),
            pay: self.pay.clone(),
            apply: self.apply.clone(),
        };
        Role::try_from(draft).map_err(|e| {
            let hint = "change the job: `knack job new --help` shows how";
            Error::new(Exit::Usage, format!("this is not a valid job: {e}"), hint)
        })
    }
}

/// Changes to a drafted role. What is empty stays as it is.
#[derive(Clone, Debug, Default)]
pub struct RoleEdit {
    /// The job title.
    pub title: Option<String>,
    /// Required skills to add, by name.
    pub must: Vec<(String, Level)>,
    /// Welcome skills to add, by name.
    pub nice: Vec<(String, Level)>,
    /// Skills to remove first.
    pub drop: Vec<String>,
    /// Where the work is.
    pub region: Option<Region>,
    /// The working languages.
    pub languages: Vec<Language>,
    /// Remote, hybrid or on site.
    pub modes: Vec<WorkMode>,
    /// The page on which people apply.
    pub apply: Option<String>,
}

impl RoleEdit {
    /// The role with these changes.
    ///
    /// # Errors
    /// When a skill is unknown, or one that is to be removed is not in the role.
    pub fn apply_to(self, mut role: RoleFile, vocabulary: &Vocabulary) -> Result<RoleFile, Error> {
        for name in &self.drop {
            role.strike_out(name, vocabulary)?;
        }
        for (list, added) in [(&mut role.must, &self.must), (&mut role.nice, &self.nice)] {
            for (name, level) in added {
                let line = NeedLine::named(name, *level, vocabulary)?;
                list.retain(|known| known.skill != line.skill);
                list.push(line);
            }
        }
        role.title = self.title.unwrap_or(role.title);
        role.apply = self.apply.or(role.apply);
        let Terms { region, languages, modes, available } = role.terms;
        role.terms = Terms {
            region: self.region.or(region),
            languages: if self.languages.is_empty() { languages } else { self.languages },
            modes: if self.modes.is_empty() { modes } else { self.modes },
            available,
        };
        Ok(role)
    }
}

/// A role, and what its reader should know about how it was read.
#[derive(Clone, Debug)]
pub struct Noted {
    /// The role.
    pub role: RoleFile,
    /// What was left out or assumed.
    pub notes: Vec<String>,
    /// Whether a job title was taken for the likeliest of several occupations.
    pub is_guess: bool,
}

/// Titles have dots and slashes too: `Sr. Accountant`, `Nurse (m/f/d)`.
pub fn is_file_name(named: &str) -> bool {
    let file = Path::new(named);
    let extension = file.extension().and_then(|end| end.to_str()).unwrap_or_default();
    let has_extension =
        (1..=5).contains(&extension.len()) && extension.bytes().all(|b| b.is_ascii_alphanumeric());
    let is_path = || file.has_root() || file.parent().is_some_and(Path::exists) || !titles::is_title(named);
    named == "-" || file.exists() || has_extension || (named.contains(['/', '\\']) && is_path())
}

/// The role in a file, or one that is drafted from the job's text in it.
pub fn role_in(input: &Input, vocabulary: &Vocabulary) -> Result<Noted, Error> {
    Ok(reviewed(input, vocabulary, &|_| Ok(()))?.0)
}

/// What an employer does to the reading of an advert before it counts.
pub type Review<'r> = &'r (dyn Fn(&mut Advert) -> Result<(), Error> + Sync);

/// The same after a review, with the advert unless the file is a role.
pub fn reviewed(
    input: &Input,
    vocabulary: &Vocabulary,
    review: Review<'_>,
) -> Result<(Noted, Option<Advert>), Error> {
    let (text, _) = input.advert()?;
    if is_role_json(&text) {
        let role = parsed(&text, &input.name, vocabulary)?;
        return Ok((Noted { role, notes: Vec::new(), is_guess: false }, None));
    }
    let mut reading = Reading::of(input, &mut Linker::new(), vocabulary)?;
    review(&mut reading.advert)?;
    reading.advert.check_searchable()?;
    let role = reading.role_file(vocabulary);
    Ok((Noted { role, notes: reading.notes, is_guess: false }, Some(reading.advert)))
}

/// A damaged role, such as one under a comment, must be refused and not read as prose.
pub(crate) fn is_role_json(text: &str) -> bool {
    let has_key = text.split("\"must\"").skip(1).any(|rest| rest.trim_start().starts_with(':'));
    text.trim_start().starts_with('{') || (has_key && text.contains('{'))
}

/// What is usually asked of people in an occupation.
///
/// # Errors
/// [`Error`] where `name` is no job title.
pub(crate) fn titled_role(title: &str, vocabulary: &Vocabulary) -> Result<Noted, Error> {
    let (occupation, guess) = occupation(title, vocabulary)?;
    let draft = Draft::from_occupation(occupation, vocabulary);
    let (is_guess, mut notes) = (guess.is_some(), Vec::from_iter(guess));
    let (kept, all) = (draft.must.len().saturating_sub(1), vocabulary.essential(occupation).count());
    if kept < all {
        notes.push(format!(
            "{}: the {kept} most specific of its {all} essential skills are used",
            occupation.label
        ));
    }
    Ok(Noted { role: RoleFile::drafted(draft, vocabulary), notes, is_guess })
}

pub(crate) fn nothing_in(file: &Path) -> Error {
    let message = format!("no skill was found in {}", file.display());
    Error::new(Exit::Usage, message, "see what is read from it: `knack skill extract FILE --all`")
        .with_code(Code::ADVERT_WITHOUT_SKILLS)
}

pub(crate) fn parsed(text: &str, file: &Path, vocabulary: &Vocabulary) -> Result<RoleFile, Error> {
    let role: RoleFile = serde_json::from_str(text).map_err(|e| {
        let message = format!("{} is not a job file: {e}", file.display());
        Error::new(Exit::Usage, message, "make one: `knack job new --from JOB_TEXT --out role.json`")
            .with_code(Code::INVALID_ROLE)
    })?;
    role.by_uri(vocabulary)
}

/// The occupation that a job title most likely means; and, unless it is the only one of that name, a note that says so.
pub(crate) fn occupation<'v>(
    title: &str,
    vocabulary: &'v Vocabulary,
) -> Result<(&'v Occupation, Option<String>), Error> {
    let wanted = title.trim().to_lowercase();
    let is_it = |text: &str| text.to_lowercase() == wanted;
    let all = || vocabulary.occupations().iter();
    // Some are called like a program, or like a skill.
    if let Some(occupation) = all().find(|one| is_it(&one.label)) {
        return Ok((occupation, None));
    }
    let called: Vec<&Occupation> = all().filter(|one| one.alternatives.iter().any(is_it)).collect();
    let meaning = vocabulary.meaning(title);
    let is_title = !called.is_empty() || titles::is_title(title);
    let reading = is_title.then(|| titles::read(title, None));
    let read = reading.iter().flat_map(|reading| &reading.occupations);
    let likely: Vec<&Occupation> = read.filter_map(|(id, _)| vocabulary.occupation(id)).collect();
    if let ([occupation], _) | ([], Some(Meaning::Occupation(occupation))) = (called.as_slice(), &meaning) {
        // An everyday title overrides ESCO's alternative labels, as in a query: a van driver drives no lorry.
        let is_everyday = reading.as_ref().is_some_and(|reading| reading.overlap == 1000);
        return Ok((likely.first().filter(|_| is_everyday).unwrap_or(occupation), None));
    }
    let title = shown(title);
    if let Some((best, others)) = likely.split_first().or(called.split_first()) {
        let others: Vec<&str> = others.iter().map(|other| other.label.as_str()).collect();
        let others = if others.is_empty() {
            String::new()
        } else {
            format!("; it may also mean: {}", others.join(", "))
        };
        return Ok((best, Some(format!("`{title}` was read as {}{others}", best.label))));
    }
    let (message, hint) = if matches!(meaning, Some(Meaning::Skill(_) | Meaning::OneOf(_))) {
        let hint = "name an occupation, such as `electrician`, or a file with a job's text";
        (format!("`{title}` is a skill, not an occupation"), hint)
    } else {
        let hint = "find its name: `knack skill search WORDS`, or name a file with a job's text";
        (format!("no file and no occupation is called `{title}`"), hint)
    };
    Err(Error::new(Exit::Usage, message, hint).with_code(Code::UNKNOWN_OCCUPATION))
}
