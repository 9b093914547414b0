//! Changing what the holder states without a credential.

use knackmesh_protocol::{
    extraction::Merged,
    skill::{Level, SkillId},
    summary::Terms,
    terms::{Availability, Language, Region, WorkMode},
    text::shown,
    vocabulary::{Vocabulary, licence},
};

use super::Wallet;
use crate::{
    api::{Error, Exit, ProfileOrder, ProfileReport},
    service::names,
    taxonomies,
};

pub const LEVEL_HINT: &str = "write SKILL=LEVEL, such as haskell=3";

/// Changes to single terms and claims. What is not set stays.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct ProfileEdit {
    /// `Some(None)` removes the region.
    pub region: Option<Option<Region>>,
    /// Replaces the languages, unless it is empty.
    pub languages: Vec<Language>,
    /// Replaces the work modes, unless it is empty.
    pub modes: Vec<WorkMode>,
    /// When the holder can start.
    pub available: Option<Availability>,
    /// By name or URI. An occupation or a licence needs no level.
    pub claim: Vec<(String, Option<Level>)>,
    /// The claims to remove, by name or URI.
    pub drop: Vec<String>,
}

/// How a claim was read, where it is not a skill's exact name.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum Reading<'a> {
    /// As the `occupation`, `credential` or `skill` with this label.
    As {
        /// What was typed.
        name: &'a str,
        /// One of the three words.
        kind: &'static str,
        /// The taxonomy's name.
        label: &'a str,
    },
    /// Not as the licence with this label, which has that name too.
    NotLicence(&'a str),
}

impl Wallet<'_> {
    /// Changes single terms and claims, and returns the profile.
    pub async fn edit_profile(
        &self,
        edit: ProfileEdit,
        on_reading: &(dyn Fn(Reading<'_>) + Sync),
    ) -> Result<ProfileReport, Error> {
        let before = self.profile(ProfileOrder::default()).await?.terms;
        let terms = edit.terms(before.clone());
        let vocabulary = taxonomies::vocabulary(self.client.home()?);
        let claims = edit.claim.iter().map(|(name, level)| read(name, *level, &vocabulary, on_reading));
        let claim = claims.collect::<Result<_, _>>()?;
        self.profile(ProfileOrder { terms: (terms != before).then_some(terms), claim, drop: edit.drop }).await
    }

    /// Claims skills by the rules of an import, or none of them if they do not all fit. Returns how many are too many.
    #[doc(hidden)]
    pub async fn claim_all_or_none(&self, skills: &[(SkillId, Option<Level>)]) -> Result<usize, Error> {
        let (order, outcomes) = self.profile(ProfileOrder::default()).await?.import(skills);
        let excess = outcomes.iter().filter(|outcome| **outcome == Merged::NoRoom).count();
        if excess == 0 {
            self.profile(order).await?;
        }
        Ok(excess)
    }
}

impl ProfileEdit {
    fn terms(&self, mut terms: Terms) -> Terms {
        if let Some(region) = &self.region {
            terms.region.clone_from(region);
        }
        if !self.languages.is_empty() {
            terms.languages.clone_from(&self.languages);
        }
        if !self.modes.is_empty() {
            terms.modes.clone_from(&self.modes);
        }
        terms.available = self.available.or(terms.available);
        terms
    }
}

/// The occupation or credential of this name, and the level at which it is claimed. `None` for a skill, which needs a level.
pub fn claim_without_level(name: &str) -> Option<(knackmesh_protocol::skill::SkillId, Level)> {
    let id = names::requirement(name, &Vocabulary::standard()).ok()?.into_iter().next()?;
    names::without_level(name, id)
}

/// Resolves a claim, and reports any reading other than a skill's exact name.
fn read(
    name: &str,
    level: Option<Level>,
    vocabulary: &Vocabulary,
    on_reading: &dyn Fn(Reading<'_>),
) -> Result<(String, Level), Error> {
    let id = names::claim(name, vocabulary)?;
    let (id, level) = match level {
        Some(level) => (id, level),
        None => names::without_level(name, id).ok_or_else(|| {
            Error::new(Exit::Usage, format!("the skill `{}` needs a level", shown(name)), LEVEL_HINT)
        })?,
    };
    let kind = if id.is_occupation() {
        Some("occupation")
    } else if licence::is_exact(&id) {
        Some("credential")
    } else {
        (names::resolve(name, vocabulary).ok().as_ref() != Some(&id)).then_some("skill")
    };
    if let Some(kind) = kind {
        on_reading(Reading::As { name, kind, label: &vocabulary.display_name(&id) });
    }
    if let Some(licence) = licence::named(name).filter(|licence| licence.id != id) {
        on_reading(Reading::NotLicence(&licence.label));
    }
    Ok((id.to_string(), level))
}
