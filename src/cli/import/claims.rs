//! The skills that a curriculum vitae claims: printed for the holder to confirm, or confirmed at once.

use knackmesh_protocol::{
    credential::cv::{ClaimedSkill, Curriculum, CvFormat, Review},
    extraction::{Merged, SHOWN},
    limits::{CLAIMS_MAX, OCCUPATIONS_MAX},
    skill::{Level, SkillId},
    text::shown,
    vocabulary::{Vocabulary, licence},
};
use serde::Serialize;

use crate::{
    api::{Label, ProfileOrder, ProfileReport},
    cli::{
        screen::{GOOD, STRONG, WEAK},
        skills::language_note,
    },
    service::names,
};

/// The skills that a file claims.
#[derive(Serialize)]
pub(super) struct Claims {
    file: String,
    format: &'static str,
    labels: [Label; 1],
    skills: Vec<Claim>,
    /// Whether it may claim more than was looked at.
    cut: bool,
    /// What the file held and is not kept.
    dropped: Vec<String>,
    /// Whether they were taken into the profile.
    pub claimed: bool,
    /// Lines of its skills section in which nothing was recognised.
    unread: Vec<String>,
    language: &'static str,
}

/// One of them.
#[derive(Serialize)]
struct Claim {
    name: String,
    /// The skill that the vocabulary knows by this name; null when it knows none.
    skill: Option<SkillId>,
    /// What the vocabulary calls that skill.
    label: Option<String>,
    /// How well it is said to be mastered; null when that is not said, or not understood.
    level: Option<Level>,
    /// What is said of that and not understood.
    #[serde(skip_serializing_if = "Option::is_none")]
    unclear_level: Option<String>,
    place: String,
    /// The sentence that mentions it; null for an entry of a structured list.
    sentence: Option<String>,
    /// Whether `knack profile --claim` takes its label for this very skill.
    #[serde(skip)]
    is_label_unique: bool,
    /// What `--claim-all` did with it.
    #[serde(skip_serializing_if = "Option::is_none")]
    outcome: Option<Outcome>,
}

/// [`Merged`] as it is reported.
#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case", tag = "result", content = "level")]
enum Outcome {
    Claimed(Level),
    Kept(Level),
    NoRoom,
}

impl Claims {
    pub fn new(file: &str, review: Review, vocabulary: &Vocabulary) -> Self {
        let Curriculum { format, skills, is_cut, dropped } = review.curriculum;
        let claim = |ClaimedSkill { name, skill, place, level, unclear_level }| {
            let label = skill.as_ref().map(|skill| vocabulary.label(skill).to_owned());
            let is_label_unique =
                label.as_ref().is_some_and(|label| names::claim(label, vocabulary).ok() == skill);
            let sentence = skill.as_ref().and_then(|skill| review.sentences.get(skill)).cloned();
            Claim {
                name,
                skill,
                label,
                level,
                unclear_level,
                place,
                sentence,
                is_label_unique,
                outcome: None,
            }
        };
        Claims {
            file: file.to_owned(),
            format: match format {
                CvFormat::JsonResume => "json-resume",
                CvFormat::Europass | CvFormat::EuropassXml => "europass",
                CvFormat::ReactiveResume => "reactive-resume",
                CvFormat::LinkedIn => "linkedin",
                CvFormat::Text => "text",
            },
            labels: [Label::ClaimedOnly],
            skills: skills.into_iter().map(claim).collect(),
            cut: is_cut,
            dropped,
            claimed: false,
            unread: review.unread,
            language: review.language,
        }
    }

    /// The order that takes them into a profile. Notes the outcome of each.
    pub fn order(&mut self, profile: &ProfileReport) -> ProfileOrder {
        let known = self.skills.iter().filter_map(|claim| Some((claim.skill.clone()?, claim.level)));
        let (order, outcomes) = profile.import(&known.collect::<Vec<_>>());
        for (claim, merged) in self.skills.iter_mut().filter(|claim| claim.skill.is_some()).zip(outcomes) {
            claim.outcome = Some(match merged {
                Merged::Claimed(level) => Outcome::Claimed(level),
                Merged::Kept(level) => Outcome::Kept(level),
                _ => Outcome::NoRoom,
            });
        }
        order
    }

    pub fn print(&self, all: bool) {
        let (known, unknown): (Vec<&Claim>, Vec<&Claim>) =
            self.skills.iter().partition(|claim| claim.skill.is_some());
        if self.claimed {
            self.print_claimed(&known);
        } else {
            self.print_proposed(&known, all);
        }
        if let Some(note) = language_note(self.language) {
            data!("  {WEAK}{note}{WEAK:#}");
        }
        if !self.unread.is_empty() {
            data!("  {WEAK}not understood: {}{WEAK:#}", self.unread.join("; "));
        }
        if !unknown.is_empty() {
            let names: Vec<&str> = unknown.iter().map(|claim| claim.name.as_str()).collect();
            data!("  {WEAK}not in the vocabulary: {}{WEAK:#}", names.join(", "));
        }
        if self.cut {
            data!("  {WEAK}it may claim more: it is longer than what is looked at{WEAK:#}");
        }
        if !self.dropped.is_empty() {
            data!("  {WEAK}not looked at, or not kept: {}{WEAK:#}", self.dropped.join(", "));
        }
    }

    fn print_claimed(&self, known: &[&Claim]) {
        let (left, taken): (Vec<&Claim>, Vec<&Claim>) =
            known.iter().partition(|claim| claim.outcome == Some(Outcome::NoRoom));
        data!(
            "{GOOD}claimed{GOOD:#} {}: {} skills are in your profile, as your own word",
            shown(&self.file),
            taken.len()
        );
        for claim in taken {
            let (level, why) = match (claim.outcome, &claim.unclear_level) {
                (Some(Outcome::Kept(level)), _) => (level, ", as you claimed before".to_owned()),
                (Some(Outcome::Claimed(level)), _) if claim.level.is_some() || claim.is_licence() => {
                    (level, String::new())
                }
                (_, Some(said)) => {
                    (Level::UNSTATED, format!(", since `{said}` is not understood as a level"))
                }
                _ => (Level::UNSTATED, ", since no level is stated".to_owned()),
            };
            data!("  {} {level}{WEAK}{why}  ({}){WEAK:#}", claim.title(), claim.source());
        }
        if !left.is_empty() {
            let names: Vec<&str> = left.iter().map(|claim| claim.title()).collect();
            data!(
                "  {} more were left out, since {CLAIMS_MAX} claims can be published, {OCCUPATIONS_MAX} of them occupations: {}",
                left.len(),
                names.join("; ")
            );
            data!("  {WEAK}`knack profile --drop NAME` makes room{WEAK:#}");
        }
    }

    fn print_proposed(&self, known: &[&Claim], all: bool) {
        data!("{STRONG}claims{STRONG:#} {}: nothing was taken yet", shown(&self.file));
        if known.is_empty() {
            data!(
                "  it names no skill that the vocabulary knows; `knack profile --claim 'NAME=LEVEL'` claims one"
            );
            return;
        }
        data!("  claim those that are yours, or all of them by --claim-all:");
        let count = if all {
            known.len()
        } else {
            SHOWN + known.iter().filter(|claim| claim.is_occupation()).count()
        };
        for claim in known.iter().take(count) {
            let Some(skill) = &claim.skill else { continue };
            let command = command(
                if claim.is_label_unique { claim.title() } else { skill.as_str() },
                skill,
                claim.level,
            );
            let label =
                if command.contains(claim.title()) { String::new() } else { format!("{}; ", claim.title()) };
            data!("    {command}  {WEAK}({label}{}){WEAK:#}", claim.source());
        }
        if known.len() > count {
            data!("  {} more were found; --all shows them", known.len() - count);
        }
        if known.iter().any(|claim| claim.level.is_none() && !claim.is_licence()) {
            data!(
                "  {WEAK}LEVEL is 1 to 5; where none is stated, --claim-all takes {}{WEAK:#}",
                Level::UNSTATED
            );
        }
    }
}

impl Claim {
    fn title(&self) -> &str {
        self.label.as_deref().unwrap_or(&self.name)
    }

    fn is_occupation(&self) -> bool {
        self.skill.as_ref().is_some_and(SkillId::is_occupation)
    }

    fn is_licence(&self) -> bool {
        self.skill.as_ref().is_some_and(licence::is_exact)
    }

    /// Where it stands, and in which words.
    fn source(&self) -> String {
        let kind = if self.is_occupation() { "occupation; " } else { "" };
        match self.sentence.as_deref().unwrap_or(&self.name) {
            "" => format!("{kind}inferred from the whole text"),
            text if text.eq_ignore_ascii_case(self.title()) => format!("{kind}{}", self.place),
            text => format!("{kind}{}: {text}", self.place),
        }
    }
}

/// The command that claims a skill, by its name where a shell takes that as it is, by its URI otherwise.
pub(super) fn command(name: &str, skill: &SkillId, level: Option<Level>) -> String {
    let is_plain = |c: char| c.is_alphanumeric() || " .+#/_-(),'&".contains(c);
    let name = if name.chars().all(is_plain) { name } else { skill.as_str() };
    let level = match level {
        _ if licence::is_exact(skill) => String::new(),
        Some(level) => format!("={level}"),
        None => "=LEVEL".to_owned(),
    };
    let quote = if name.contains('\'') && name.chars().all(is_plain) { '"' } else { '\'' };
    format!("knack profile --claim {quote}{name}{level}{quote}")
}
