//! The owner's own job titles and keywords, and which of them a publication must leave out.

use knackmesh_protocol::{
    keywords::{OwnWords, is_same},
    query::Words,
    skill::SkillId,
    summary::Introduction,
    titles, wire,
    wording::WordList,
};

use crate::{
    api::wallet::words::Declined,
    names,
    open_home::OpenHome,
    store::{
        StoreError,
        records::{self, Key},
    },
};

const DECLINED: Key<Declined> = records::PROFILE_DECLINED.of();

#[knackmesh_macros::operations]
impl OpenHome {
    #[operation(name = GetDeclined)]
    pub(crate) fn declined_entries(&self) -> Result<Declined, StoreError> {
        Ok(self.store.get(DECLINED)?.unwrap_or_default())
    }

    #[operation(name = SetDeclined)]
    pub(crate) fn set_declined_entries(&self, declined: &Declined) -> Result<(), StoreError> {
        self.store.put(DECLINED, declined)
    }

    #[operation]
    pub(crate) fn set_introduction(&self, introduction: &Introduction) -> Result<(), StoreError> {
        self.store.put(records::INTRODUCTION, introduction)
    }

    /// The own words.
    #[operation(name = GetOwnWords)]
    pub(crate) fn own_words(&self) -> Result<OwnWords, StoreError> {
        Ok(self.store.get(records::OWN_WORDS)?.unwrap_or_default())
    }

    /// Replaces them.
    #[operation]
    pub(crate) fn set_own_words(&self, words: OwnWords) -> Result<OwnWords, StoreError> {
        self.store.put(records::OWN_WORDS, &words)?;
        self.store.flush()?;
        Ok(words)
    }

    /// The words of her CV that she has kept. A draft has those that its readers may get.
    #[operation(name = GetWordList)]
    pub(crate) fn word_list(&self) -> Result<WordList, StoreError> {
        Ok(self.store.get(records::WORD_LIST)?.unwrap_or_default())
    }

    /// Replaces them. What is published changes with the next publication.
    #[operation]
    pub(crate) fn set_word_list(&self, list: &WordList) -> Result<(), StoreError> {
        self.store.put(records::WORD_LIST, list)
    }

    #[operation(name = GetIntroduction)]
    pub(crate) fn introduction(&self) -> Result<Introduction, StoreError> {
        Ok(self.store.get(records::INTRODUCTION)?.unwrap_or_default())
    }

    /// The introduction without its text, if that names a claim or a word which is left out.
    pub(super) fn introduction_without(
        &self,
        hidden: &[SkillId],
        unsaid: &[String],
    ) -> Result<Option<Introduction>, StoreError> {
        let whole = self.introduction()?;
        let mut names = hidden.iter().map(|id| self.short_label(id)).chain(unsaid.iter().cloned());
        let reveals = names.any(|name| Words::plain(&name).is_ok_and(|words| words.occur_in(whole.text())));
        Ok(reveals.then(|| Introduction::new("", whole.career()).unwrap_or_default()))
    }

    /// Whether a name is the label of a claim.
    pub(super) fn is_called(&self, id: &SkillId, name: &str) -> bool {
        is_same(&self.short_label(id), name)
    }

    /// A label without its remark in parentheses.
    pub(super) fn short_label(&self, id: &SkillId) -> String {
        self.vocabulary.display_name(id).split(" (").next().unwrap_or_default().to_owned()
    }

    /// Whether a title or keyword would give away a claim that is left out, as "Python Developer" does Python.
    pub(super) fn reveals(&self, text: &str, is_title: bool, hidden: &[SkillId]) -> bool {
        let occurs = |part: &str, whole: &str| Words::plain(part).is_ok_and(|words| words.occur_in(whole));
        let meant =
            names::everyday(text, &self.vocabulary).or_else(|| names::concept(text, &self.vocabulary).ok());
        let is_named = |id: &SkillId| {
            let label = self.short_label(id);
            occurs(&label, text) || occurs(text, &label) || meant.as_ref() == Some(id)
        };
        let has_occupation = is_title && hidden.iter().any(SkillId::is_occupation);
        let is_meant =
            || titles::read(text, None).occupations.first().is_some_and(|(id, _)| hidden.contains(id));
        hidden.iter().any(is_named) || has_occupation && is_meant()
    }
}

/// What stands for a title or keyword among the claims that are left out.
pub(super) fn id(text: &str) -> Option<SkillId> {
    format!("urn:knackmesh:own-word:{}", wire::hex(text.as_bytes())).parse().ok()
}

/// The title or keyword that a typed name means.
pub fn named<'w>(words: &'w OwnWords, name: &str) -> Option<&'w str> {
    let is_title = |title: &&String| is_same(title, name) || is_same(title, &titles::neutral(name));
    let keyword = || words.keywords().iter().find(|keyword| is_same(keyword, name));
    words.titles().iter().find(is_title).or_else(keyword).map(String::as_str)
}
