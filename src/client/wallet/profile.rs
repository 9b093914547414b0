//! Changing what the holder states without a credential.

use knackmesh_node::{names, publication::words};
use knackmesh_protocol::{
    extraction::{Merged, is_stray_acronym},
    keywords::{OwnWords, is_same},
    skill::{Level, Rating, SkillId},
    summary::{CareerStage, Introduction, Terms},
    terms::{Language, Region, WorkMode},
    time::Day,
    titles,
    vocabulary::{Meaning, Vocabulary, licence},
};

use super::{Wallet, particulars::ParticularsEdit, word_list::ListEdit};
use crate::{
    api::{
        Error, ProfileOrder, ProfileReport,
        place::GetPlace,
        publication::{GetIntroduction, GetOwnWords, SetIntroduction, SetOwnWords},
    },
    taxonomies,
};

pub const LEVEL_HINT: &str = "write SKILL=LEVEL, such as haskell=3";

/// Changes to single terms and claims. What is not set stays.
#[derive(Clone, Debug, Default)]
pub struct ProfileEdit {
    /// `Some(None)` removes the region.
    pub region: Option<Option<Region>>,
    /// Replaces the languages, unless it is empty.
    pub languages: Vec<Language>,
    /// Replaces the work modes, unless it is empty.
    pub modes: Vec<WorkMode>,
    /// Experience, education and wishes.
    pub particulars: ParticularsEdit,
    /// When the holder can start.
    pub available: Option<Day>,
    /// By name or URI. Each has a level only if its owner states one.
    pub claim: Vec<(String, Rating)>,
    /// The claims, own job titles and keywords to remove, by name or URI. An own word goes before a claim of its name.
    pub drop: Vec<String>,
    /// Own job titles to add, the latest first. They are published as free text, so their owner must have confirmed each.
    pub titles: Vec<String>,
    /// Keywords to add, likewise.
    pub keywords: Vec<String>,
    /// Further words that a strict search finds. Everybody reads them only if the publication's `public_fields` name them.
    pub words: Vec<String>,
    /// Removes each of those terms that has one of these words or phrases.
    pub drop_words: Vec<String>,
    /// Removes all of them first.
    pub clear_words: bool,
    /// Replaces the introduction, which is published as free text; an empty one removes it.
    pub introduction: Option<String>,
    /// `Some(None)` removes the career stage.
    pub career: Option<Option<CareerStage>>,
}

/// Changes to the own words: those in `drop` go, then the others are added.
#[derive(Clone, Debug, Default)]
pub struct WordsEdit {
    pub titles: Vec<String>,
    pub keywords: Vec<String>,
    pub drop: Vec<String>,
}

/// How a claim was read, where it is not a skill's exact name.
#[derive(Clone, Copy, Debug)]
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
    /// As a keyword, since it is written as a name and the taxonomy lacks it.
    Keyword(&'a str),
}

#[knackmesh_macros::boxed]
impl Wallet<'_> {
    /// Changes single terms and claims, and returns the profile.
    pub async fn edit_profile(
        &self,
        edit: ProfileEdit,
        on_reading: &(dyn Fn(Reading<'_>) + Sync),
    ) -> Result<ProfileReport, Error> {
        let ProfileReport { terms: before, particulars: stated, .. } =
            self.profile(ProfileOrder::default()).await?;
        let (mut terms, travel_km) =
            (edit.terms(before.clone()), self.client.call(GetPlace).await?.travel_km);
        let mut particulars = edit.particulars.apply(stated.clone(), travel_km, &mut terms.languages)?;
        // There is one start: a date, or how soon.
        if edit.available.is_some() {
            particulars.start = None;
        } else if edit.particulars.start.is_some() {
            terms.available = None;
        }
        let particulars = (particulars != stated).then_some(particulars);
        let vocabulary = taxonomies::vocabulary(self.client.home()?);
        let introduction = self.edited_introduction(edit.introduction.as_deref(), edit.career).await?;
        let ProfileEdit {
            claim: typed,
            mut drop,
            titles,
            mut keywords,
            words: add,
            drop_words: mut unsay,
            clear_words: clear,
            ..
        } = edit;
        let mut claim = Vec::new();
        for (name, rating) in typed {
            if rating.weight().is_none() && is_keyword(&name, &vocabulary) {
                on_reading(Reading::Keyword(&name));
                keywords.push(name);
            } else {
                claim.push(read(&name, rating, &vocabulary, on_reading)?);
            }
        }
        let own = self.client.call(GetOwnWords {}).await?;
        let edited = self.edited_words(&WordsEdit { titles, keywords, drop: drop.clone() }).await?;
        unsay.extend(drop.iter().filter_map(|name| words::named(&own, name)).map(str::to_owned));
        let list = self.edited_list(&ListEdit { clear, unsay, add, ..ListEdit::default() }).await?;
        // A claim of the same name stays, until it is dropped too.
        drop.retain(|name| words::named(&own, name).is_none());
        let report = self
            .profile(ProfileOrder { terms: (terms != before).then_some(terms), particulars, claim, drop })
            .await?;
        self.store_words(edited).await?;
        self.store_list(list).await?;
        self.store_introduction(introduction).await?;
        Ok(report)
    }

    /// `None` if the edit changes nothing.
    pub(super) async fn edited_introduction(
        &self,
        text: Option<&str>,
        career: Option<Option<CareerStage>>,
    ) -> Result<Option<Introduction>, Error> {
        let before = self.client.call(GetIntroduction {}).await?;
        let after = Introduction::new(text.unwrap_or(before.text()), career.unwrap_or(before.career()))?;
        Ok((after != before).then_some(after))
    }

    pub(super) async fn store_introduction(&self, introduction: Option<Introduction>) -> Result<(), Error> {
        let Some(introduction) = introduction else { return Ok(()) };
        self.client.call(SetIntroduction { introduction }).await
    }

    /// The own words after an edit; `None` if it changes nothing. New titles come first, and new keywords last.
    pub(super) async fn edited_words(&self, edit: &WordsEdit) -> Result<Option<OwnWords>, Error> {
        let before = self.client.call(GetOwnWords {}).await?;
        let mut kept = before.clone();
        kept.retain(|text| {
            !edit.drop.iter().any(|name| words::named(&before, name) == Some(text) || is_same(name, text))
        });
        let after = OwnWords::new(
            &[&edit.titles, kept.titles()].concat(),
            &[kept.keywords(), &edit.keywords].concat(),
        )?;
        Ok((after != before).then_some(after))
    }

    pub(super) async fn store_words(&self, words: Option<OwnWords>) -> Result<(), Error> {
        match words {
            Some(words) => self.client.call(SetOwnWords { words }).await.map(drop),
            None => Ok(()),
        }
    }

    /// Claims skills by the rules of an import, or none of them if they do not all fit. Returns how many are too many.
    #[doc(hidden)]
    pub async fn claim_all_or_none(&self, skills: &[(SkillId, Rating)]) -> Result<usize, Error> {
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

/// Whether a claim is kept as a keyword: it is written as a name, such as `Bluebeam` or `SAP FICO`, and is neither in the
/// taxonomy nor a slip of something in it.
pub fn is_keyword(name: &str, vocabulary: &Vocabulary) -> bool {
    let is_code = name.split(' ').any(|word| !word.contains(char::is_lowercase));
    name.contains(char::is_uppercase)
        && vocabulary.meaning(name).is_none_or(
            |meant| matches!(meant, Meaning::Skill(skill) if is_stray_acronym(name, skill, vocabulary)),
        )
        && names::everyday(name, vocabulary).is_none()
        && !licence::is_credential_name(name)
        && OwnWords::new(&[], &[name.to_owned()]).is_ok()
        && (is_code || vocabulary.misspelled(name).is_none())
        && (is_code && !titles::is_title(name) || names::claim(name, vocabulary).is_err())
}

/// Resolves a claim, and reports any reading other than a skill's exact name.
fn read(
    name: &str,
    rating: Rating,
    vocabulary: &Vocabulary,
    on_reading: &dyn Fn(Reading<'_>),
) -> Result<(String, Rating), Error> {
    let id = names::claim(name, vocabulary)?;
    // Without a level, a name that a licence has too means the licence.
    let id =
        names::without_level(name, id.clone()).filter(|_| rating.level().is_none()).map_or(id, |(id, _)| id);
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
    Ok((id.to_string(), rating))
}
