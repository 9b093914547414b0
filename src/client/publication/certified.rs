//! The titles of the owner's credentials, and the choice between a certified and a higher self-declared level.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{skill::SkillId, summary::Content, vocabulary::licence};

use super::Publication;
use crate::api::{
    Error,
    publication::certified::{ChooseLevel, GetLevelChoices, GetOwnLevels, GetTitles, LevelChoice},
};

#[knackmesh_macros::boxed]
impl Publication<'_> {
    /// The titles of the owner's credentials that `claims` name, as their issuers wrote them.
    #[doc(hidden)]
    pub async fn titles(&self, claims: Vec<SkillId>) -> Result<BTreeMap<SkillId, String>, Error> {
        let names: BTreeSet<SkillId> = claims.into_iter().filter(licence::is_named_credential).collect();
        if names.is_empty() { Ok(BTreeMap::new()) } else { self.client.call(GetTitles(names)).await }
    }

    /// The same for all claims of these summaries.
    #[doc(hidden)]
    pub async fn titles_in(&self, contents: &[Option<&Content>]) -> Result<BTreeMap<SkillId, String>, Error> {
        let claims = contents.iter().flatten().flat_map(|content| content.claims());
        let claims: Vec<SkillId> = claims.map(|claim| claim.skill().clone()).collect();
        self.titles(claims).await
    }

    /// The skills whose credential states a lower level than the profile.
    pub async fn level_choices(&self) -> Result<Vec<LevelChoice>, Error> {
        self.client.call(GetLevelChoices).await
    }

    /// The skills whose self-declared level the owner prefers.
    #[doc(hidden)]
    pub async fn own_levels(&self) -> Result<BTreeSet<SkillId>, Error> {
        self.client.call(GetOwnLevels).await
    }

    /// Chooses the level for later publications.
    pub async fn choose_level(&self, choice: ChooseLevel) -> Result<(), Error> {
        self.client.call(choice).await
    }
}
