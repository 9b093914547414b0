//! The titles of the owner's credentials, and the choice between a certified and a higher self-declared level.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{skill::SkillId, summary::Content, vocabulary::licence};

use super::Publication;
use crate::api::{Error, publication::GetTitles};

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
}
