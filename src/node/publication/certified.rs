//! The titles of the owner's credentials, and the choice between a certified and a higher self-declared level.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    skill::{Rating, SkillId},
    summary::Content,
    text::shown,
    vocabulary::licence,
};

use crate::{
    api::{
        Error, Exit,
        publication::certified::{ChooseLevel, LevelChoice},
    },
    open_home::OpenHome,
    store::records,
};

#[knackmesh_macros::operations]
impl OpenHome {
    /// Asks for the titles of the owner's credentials that these claims name.
    #[operation(name = GetTitles, tuple)]
    pub(crate) async fn titles(
        &mut self,
        mut names: BTreeSet<SkillId>,
    ) -> Result<BTreeMap<SkillId, String>, Error> {
        let digests = self.digests().await?;
        let named = digests.iter().filter(|one| one.name.as_ref().is_some_and(|name| names.remove(name)));
        let credentials = self.read_credentials(named.map(|one| one.id).collect::<Vec<_>>())?;
        let titles = credentials.iter().map(|(_, credential)| shown(&credential.title()));
        let mut titles: BTreeMap<SkillId, String> =
            titles.filter_map(|title| Some((licence::credential_id(&title)?, title))).collect();
        if !names.is_empty() {
            let badges = self.held_badges().await?.into_iter().filter(|one| names.contains(&one.claim));
            titles.extend(badges.map(|one| (one.claim, shown(&one.title))));
        }
        Ok(titles)
    }

    /// Asks for the skills whose self-declared level the owner prefers. It verifies nothing.
    #[operation(name = GetOwnLevels, tuple)]
    pub(crate) fn own_levels(&self) -> Result<BTreeSet<SkillId>, Error> {
        Ok(self.store.get(records::OWN_LEVELS)?.unwrap_or_default())
    }

    /// Asks for every [`LevelChoice`].
    #[operation(name = GetLevelChoices, tuple)]
    pub(crate) async fn level_choices(&mut self) -> Result<Vec<LevelChoice>, Error> {
        let (declared, own) = (self.claimed()?, self.own_levels()?);
        let mut best = BTreeMap::new();
        for digest in self.digests().await? {
            let Ok(tier) = digest.tier else { continue };
            for (skill, stated) in digest.skills.iter().filter(|(skill, _)| !licence::is_exact(skill)) {
                let Some(declared) = declared.get(skill).and_then(|own| own.level()) else { continue };
                let rank = (tier, stated.unwrap_or(declared), declared);
                let known = best.entry(skill.clone()).or_insert(rank);
                *known = rank.max(*known);
            }
        }
        let choices = best.into_iter().map(|(skill, (_, certified, declared))| LevelChoice {
            own: own.contains(&skill),
            skill,
            declared,
            certified,
        });
        Ok(choices.filter(|choice| choice.certified < choice.declared).collect())
    }

    #[operation]
    pub(crate) fn choose_level(&self, choice: &ChooseLevel) -> Result<(), Error> {
        let (declared, mut own) = (self.claimed()?, self.own_levels()?);
        let skill = self.own_claim(&choice.skill, |id| declared.contains_key(id))?;
        if declared.get(&skill).is_none_or(|own| own.level().is_none()) {
            let message = format!("your profile states no level for `{}`", shown(&choice.skill));
            return Err(Error::new(Exit::Usage, message, "claim one: `knack profile --claim NAME=LEVEL`"));
        }
        own.retain(|known| *known != skill && declared.contains_key(known));
        own.extend(choice.own.then_some(skill));
        Ok(self.store.put(records::OWN_LEVELS, &own)?)
    }

    /// A line for each self-declared level that gives way to a credential's lower one.
    pub(super) fn lowered(&self, content: &Content, declared: &[(SkillId, Rating)]) -> Vec<String> {
        let line = |(skill, own): &(SkillId, Rating)| {
            let own = own.level()?;
            let certified = content.claim(skill)?.level().filter(|level| *level < own)?;
            let name = self.vocabulary.display_name(skill);
            Some(format!(
                "your level {own} of {name}: its credential states {certified}; \
                 `knack profile --own-level NAME` publishes yours instead, without proof"
            ))
        };
        declared.iter().filter(|(skill, _)| !licence::is_exact(skill)).filter_map(line).collect()
    }
}
