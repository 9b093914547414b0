//! The names of staff exports whose meaning the owner has settled.

use knackmesh_protocol::{
    limits::STAFF_SETTLED_BYTES_MAX, skill::SkillId, text::shown, vocabulary::Meaning, wire,
};

use crate::{
    api::{
        Error, Exit,
        workforce::{NameKind, Sense, SettledName, name_key},
    },
    names,
    open_home::OpenHome,
    store::records::{self, Key},
};

const SETTING: Key<Vec<SettledName>> = records::WORKFORCE_NAMES.of();

#[knackmesh_macros::operations]
impl OpenHome {
    #[operation(name = ListSettledNames, Computer)]
    pub(crate) fn settled_names(&self) -> Result<Vec<SettledName>, Error> {
        Ok(self.store.get(SETTING)?.unwrap_or_default())
    }

    /// Forgets some names, remembers others, and returns all.
    #[operation(Computer, role = Recruiter)]
    pub(crate) fn settle_names(
        &self,
        names: Vec<SettledName>,
        forget: Vec<String>,
    ) -> Result<Vec<SettledName>, Error> {
        let mut all = self.settled_names()?;
        for name in forget {
            let (key, before) = (name_key(&name), all.len());
            all.retain(|known| name_key(&known.name) != key);
            if all.len() == before {
                let message = format!("`{}` is not among the settled names", shown(&name));
                return Err(Error::new(Exit::Usage, message, "list them: `knack workforce names`"));
            }
        }
        // The sort is stable, so the newest meaning of a name stays.
        let mut all: Vec<SettledName> = names.into_iter().rev().chain(all).collect();
        all.sort_by_cached_key(SettledName::key);
        all.dedup_by_key(|one| one.key());
        if wire::encode(&all).len() > STAFF_SETTLED_BYTES_MAX {
            let hint = "remove some: `knack workforce names --forget NAME`";
            return Err(Error::new(Exit::Usage, "this home cannot remember more names", hint));
        }
        self.store.put(SETTING, &all)?;
        Ok(all)
    }

    /// The skill that an issuer means by `name`. A credential is never signed for a loose reading.
    pub(crate) fn issued_skill(&self, name: &str) -> Result<SkillId, Error> {
        let key = name_key(name);
        let is_it = |one: &SettledName| one.kind == NameKind::Skill && name_key(&one.name) == key;
        let hint = || {
            format!(
                "name the skill exactly, or settle it: `knack workforce names --skill '{}=SKILL'`",
                shown(name)
            )
        };
        let message = match (self.settled_names()?.into_iter().find(is_it), self.vocabulary.meaning(name)) {
            (Some(SettledName { means: Sense::Concept(id), .. }), _) => return Ok(id),
            (_, Some(Meaning::Skill(skill))) if names::is_loose(name, skill, &self.vocabulary) => {
                format!("`{}` is ambiguous: the taxonomy lists it under `{}`", shown(name), skill.label)
            }
            _ => return self.skill(name),
        };
        Err(Error::new(Exit::Usage, message, hint()))
    }
}
