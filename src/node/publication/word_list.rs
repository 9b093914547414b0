//! Which words of her CV a publication must leave out: those that name a claim or an organisation that she does not show.

use knackmesh_protocol::{
    extraction::phrased,
    hub::audience::Hidden,
    skill::SkillId,
    summary::Selection,
    titles,
    vocabulary::Meaning,
    wording::{self, WordList, Words},
};

use crate::{
    api::{publication::Visibility, wallet::words::Declined},
    open_home::OpenHome,
    store::StoreError,
};

impl OpenHome {
    /// Removes the terms that name somebody on her hide list. They would tell every other reader where she works.
    pub(super) fn remove_hidden_names(&self, list: &mut WordList, visibility: &Visibility) {
        if list.is_empty() {
            return;
        }
        let is_ordinary = |word: &str| titles::is_title_word(word) || !self.vocabulary.about(word).is_empty();
        for entry in &visibility.hidden {
            let listed = match entry {
                Hidden::Organisation { did, .. } => self.party(did, None).name.map(Hidden::Name),
                Hidden::Name(_) | Hidden::Domain(_) => None,
            };
            for name in listed.iter().chain([entry]) {
                name.remove_from(list, &is_ordinary);
            }
        }
    }

    /// Remembers the claims that she has dropped.
    pub(super) fn note_dropped(&self, dropped: &[SkillId]) -> Result<(), StoreError> {
        if dropped.is_empty() {
            return Ok(());
        }
        let mut declined = self.declined_entries()?;
        dropped.iter().for_each(|id| declined.note(id.as_str(), true));
        self.set_declined_entries(&declined)
    }

    /// Removes the terms that name a claim which she has unticked or dropped, and does not have now.
    pub(super) fn remove_declined(&self, list: &mut WordList, claims: &Selection) -> Result<(), StoreError> {
        let declined = self.declined_entries()?;
        if declined != Declined::default() {
            list.retain(|term| !self.names_any(term, &|id| declined.has(id.as_str()), claims));
        }
        Ok(())
    }

    /// Removes the terms that give away a claim, or a title or keyword, that this publication leaves out.
    pub(super) fn remove_revealing(
        &self,
        list: &mut WordList,
        hidden: &[SkillId],
        unsaid: &[String],
        shown: &Selection,
    ) {
        if hidden.is_empty() && unsaid.is_empty() {
            return;
        }
        let names = hidden.iter().map(|id| self.short_label(id)).chain(unsaid.iter().cloned());
        let names = Vec::from_iter(names.filter_map(|name| Words::plain(&name).ok()));
        let has_occupation = hidden.iter().any(SkillId::is_occupation);
        let is_hidden_job = |term: &str| {
            titles::ends_in_person(term)
                && titles::read(term, None).occupations.first().is_some_and(|(id, _)| hidden.contains(id))
        };
        list.retain(|term| {
            let reveals = names.iter().any(|name| name.occur_in(term))
                || self.names_any(term, &|id| hidden.contains(id), shown)
                || (has_occupation && is_hidden_job(term));
            !reveals
        });
    }

    /// Whether some words in a row of a term are a name of an unwanted claim, and of none that is shown.
    fn names_any(&self, term: &str, is_unwanted: &dyn Fn(&SkillId) -> bool, shown: &Selection) -> bool {
        let places = Vec::from_iter(wording::words(term).map(|word| word.place));
        places.iter().enumerate().any(|(at, first)| {
            places[at..].iter().any(|last| {
                let name = &term[first.start..last.end];
                let mut meant = self.meanings_of(name);
                // A list spells "Node.js" with a hyphen.
                if name.contains('-') {
                    meant.extend(self.meanings_of(&name.replace('-', ".")));
                }
                meant.iter().any(is_unwanted) && !meant.iter().any(|id| shown.contains(id))
            })
        })
    }

    fn meanings_of(&self, name: &str) -> Vec<SkillId> {
        let mut meant = match self.vocabulary.meaning(name) {
            Some(Meaning::Skill(skill)) => vec![skill.id.clone()],
            Some(Meaning::OneOf(skills)) => skills.iter().map(|skill| skill.id.clone()).collect(),
            Some(Meaning::Occupation(occupation)) => vec![occupation.id.clone()],
            Some(Meaning::Occupations(several)) => several.iter().map(|one| one.id.clone()).collect(),
            None => Vec::new(),
        };
        let others = [phrased(name, &self.vocabulary), self.vocabulary.licence_named(name)];
        meant.extend(others.into_iter().flatten().map(|skill| skill.id.clone()));
        meant
    }
}
