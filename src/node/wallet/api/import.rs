//! What became of the files of an import.

use knackmesh_protocol::{
    career::{Education, Experience, Fluency},
    keywords::Offers,
    place::{self, Hours, Town},
    skill::{Level, Rating, SkillId},
    terms::Language,
    titles::Employers,
    vocabulary::{Kind, Vocabulary, licence},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize, Serializer};

use crate::api::{Error, ImportedRow, Label, schemas};

/// What became of the files of an import.
#[derive(Clone, Debug, Default, Serialize)]
pub struct ImportReport {
    /// One row for each credential, CV, or part that was refused, in the order of the files.
    pub rows: Vec<ImportOutcome>,
    /// What was left out without being an error.
    pub passed_over: Vec<PassedOver>,
}

impl ImportReport {
    /// The errors of all that was refused.
    pub fn errors(&self) -> impl Iterator<Item = &Error> {
        self.rows.iter().filter_map(|row| match row {
            ImportOutcome::Refused { reason, .. } => Some(reason),
            ImportOutcome::Imported(_) | ImportOutcome::Claims(_) => None,
        })
    }
}

/// What became of a file, or of a credential in it.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[allow(clippy::large_enum_variant, reason = "a released variant cannot be boxed")]
pub enum ImportOutcome {
    /// A credential or a badge is stored.
    Imported(Box<Imported>),
    /// A CV claims skills.
    Claims(Claims),
    /// Nothing is stored.
    Refused {
        /// The file's name, with the place in it where it holds several things.
        file: String,
        /// Why.
        reason: Error,
    },
}

/// A credential or a badge that was stored.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct Imported {
    /// The file's name, with the place in it where it holds several things.
    pub file: String,
    /// The credential, and the skills that its texts name.
    #[serde(flatten)]
    pub row: ImportedRow,
    /// What the file held and is not kept.
    pub dropped: Vec<String>,
}

impl Imported {
    /// Whether it is an authentic badge that is bound to no DID.
    #[doc(hidden)]
    pub fn is_foreign(&self) -> bool {
        let checks = &self.row.credential.checks;
        checks.verified && checks.labels.contains(&Label::HolderNotProven)
    }

    /// The skills that such a badge states or mentions. A licence beside its title would outlive it.
    #[doc(hidden)]
    pub fn offered_skills(&self) -> Vec<SkillId> {
        let stated = self.row.credential.skills.iter().map(|one| &one.skill);
        let all = stated.chain(self.row.suggestions.iter().map(|one| &one.skill));
        all.filter(|id| self.is_foreign() && !id.is_occupation() && !licence::is_exact(id)).cloned().collect()
    }
}

/// Parts of a file that are no credentials: other files in an archive, attachments, scanned pages.
#[derive(Clone, Debug, Serialize)]
pub struct PassedOver {
    /// The file's name.
    pub file: String,
    /// The parts.
    pub parts: Vec<String>,
}

/// The skills that a CV claims.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[schemars(rename = "CvClaims")]
pub struct Claims {
    /// The file's name.
    pub file: String,
    /// `json-resume`, `europass`, `reactive-resume`, `linkedin` or `text`.
    pub format: &'static str,
    #[schemars(with = "Vec<Label>")]
    #[doc(hidden)]
    pub labels: [Label; 1],
    /// Occupations, listed skills, then skills from prose.
    pub skills: Vec<Claim>,
    /// Whether it may claim more than was looked at.
    pub cut: bool,
    /// What the file held and is not kept.
    pub dropped: Vec<String>,
    /// Whether they were taken into the profile.
    pub claimed: bool,
    /// Lines of its skills section in which nothing was recognised.
    pub unread: Vec<String>,
    /// Job titles and keywords that its owner may confirm. An import stores them only with `words`.
    #[serde(skip_serializing_if = "Offers::is_empty")]
    #[schemars(with = "schemas::Offers", default)]
    pub offers: Offers,
    /// What it says of its owner's name, age, family, health, religion, origin or union. No claim comes from these.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub ignored: Vec<String>,
    /// The language of its text.
    pub language: &'static str,
    /// The town of its address. Like the following, it is reported and not stored.
    #[serde(serialize_with = "town_label", skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    pub town: Option<Town>,
    /// How far its owner would travel.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub travel_km: Option<u32>,
    /// The hours that its owner is looking for.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    pub hours: Option<Hours>,
    /// The languages that its owner can work in.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schemars(with = "Vec<String>")]
    pub languages: Vec<Language>,
    /// What it suggests of its owner's career.
    #[serde(skip_serializing_if = "Career::is_empty")]
    #[schemars(default)]
    pub career: Career,
    /// What it states, if it is a certificate on paper and no CV.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub certificate: Option<super::paper::PaperCertificate>,
    /// Whether that certificate's expiry was calculated, is ambiguous, or could not be read. The notes say which.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_expiry_uncertain: bool,
    /// Whether the owner's language model read the certificate. An import never takes it into the profile.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_drafted: bool,
    /// What that model read, what of it was discarded, and why it failed.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub model_notes: Vec<String>,
    /// Where its two latest jobs are different work: the occupation of the one that was not taken as the main one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    pub other_work: Option<SkillId>,
    /// What its owner should check against the paper.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub notes: Vec<String>,
}

/// What a CV suggests of its owner's career. What it does not clearly state is left out.
#[derive(Clone, Debug, Default, PartialEq, Serialize, JsonSchema)]
#[schemars(rename = "CvCareer")]
pub struct Career {
    /// The years in the main work.
    #[schemars(with = "Option<Suggested<String>>")]
    pub experience: Option<Suggested<Experience>>,
    /// The title of the latest job.
    pub latest_role: Option<Suggested<String>>,
    /// The highest completed education.
    #[schemars(with = "Option<Suggested<String>>")]
    pub education: Option<Suggested<Education>>,
    /// The working languages whose command is stated.
    #[schemars(with = "Vec<(String, String)>")]
    pub fluency: Vec<(Language, Fluency)>,
    /// To hide from: the names that may be the `latest` employer's, and the `earlier` ones. No profile has them.
    #[schemars(with = "std::collections::BTreeMap<String, Vec<String>>")]
    pub employers: Employers,
}

impl Career {
    fn is_empty(&self) -> bool {
        *self == Career::default()
    }
}

/// A value for its owner to confirm.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct Suggested<T> {
    /// The value.
    pub value: T,
    /// The line of the CV that it comes from.
    pub line: String,
}

fn town_label<S: Serializer>(town: &Option<Town>, serializer: S) -> Result<S::Ok, S::Error> {
    town.map(|town| town.label(false)).serialize(serializer)
}

/// One of them.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[schemars(rename = "CvClaim")]
pub struct Claim {
    /// What the CV calls it.
    pub name: String,
    /// The skill that the vocabulary knows by this name; null when it knows none.
    #[schemars(with = "Option<String>")]
    pub skill: Option<SkillId>,
    /// What the vocabulary calls that skill.
    pub label: Option<String>,
    /// How well it is said to be mastered; null when that is not said, or not understood.
    #[schemars(with = "Option<schemas::Level>")]
    pub level: Option<Level>,
    /// 1 or 2 for an occupation that is earlier or lesser work. It is no level.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<schemas::Level>")]
    pub weight: Option<Level>,
    /// What is said of that and not understood.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unclear_level: Option<String>,
    /// Where in the CV it stands.
    pub place: String,
    /// The sentence that mentions it; null for an entry of a structured list.
    pub sentence: Option<String>,
    /// Whether a claim by its label means this very skill.
    #[serde(skip)]
    #[doc(hidden)]
    pub is_label_unique: bool,
    /// What became of it, if the claims were taken into the profile.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub outcome: Option<ClaimOutcome>,
    /// Whether the owner's language model drafted it. An import never takes it into the profile.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_drafted: bool,
    /// Whether the CV mentions it without saying that it is its owner's. An import never takes it into the profile.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_guess: bool,
}

impl Claim {
    /// Its level or its weight.
    pub fn rating(&self) -> Rating {
        Rating::new(self.level, self.weight)
    }

    /// Whether the CV itself says that its owner has it.
    pub fn is_stated(&self) -> bool {
        !self.is_drafted && !self.is_guess
    }

    /// The language that it names, unless the CV says that it is known only a little.
    #[doc(hidden)]
    pub fn working_language(&self, vocabulary: &Vocabulary) -> Option<Language> {
        let skill = vocabulary.get(self.skill.as_ref()?).filter(|skill| skill.kind == Kind::Language)?;
        place::language(&skill.label)
            .found()
            .filter(|_| self.level.is_none_or(|level| level >= Level::UNSTATED))
    }
}

/// What became of a claim that was to be taken into the profile.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case", tag = "result", content = "level")]
pub enum ClaimOutcome {
    /// It is claimed at this level; null where none is stated.
    Claimed(#[schemars(with = "Option<schemas::Level>")] Option<Level>),
    /// It was claimed before at this level, which stays.
    Kept(#[schemars(with = "Option<schemas::Level>")] Option<Level>),
    /// The profile is full.
    NoRoom,
}
