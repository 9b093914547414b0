//! The words by which a strict search finds the holder: those that a CV proposes, and her changes to them.

use knackmesh_protocol::{
    keywords::Offers,
    limits::WORD_LIST_TERM_WORDS_MAX,
    vocabulary::namesakes::has_words,
    wording::{self, WordList, Words},
};

use super::{Wallet, draft::ProfileDraft};
use crate::api::{
    Error,
    publication::{GetDeclined, GetWordList, SetDeclined, SetWordList},
    wallet::words::Declined,
};

/// Stands for all words of a CV among what its owner has left out.
pub const ALL_WORDS: &str = "urn:knackmesh:word-list";

/// Changes to the list: first it is cleared, then a CV's words join it, then terms go, then hers are added.
#[derive(Clone, Debug, Default)]
pub struct ListEdit {
    pub clear: bool,
    pub proposed: WordList,
    /// Terms to remove.
    pub remove: Vec<String>,
    /// Names that she has left out elsewhere. Each term that has one is removed.
    pub unsay: Vec<String>,
    /// Terms that she has typed or ticked.
    pub add: Vec<String>,
}

/// A list that is ready to be stored.
pub(crate) struct EditedList {
    list: WordList,
    declined: Vec<(String, bool)>,
}

impl ProfileDraft {
    /// The words that are proposed. A job that only its owner ticks is not among them; a licence's name is.
    pub fn word_list(&self) -> WordList {
        let is_said = |title: &str| {
            self.offers.titles.first().is_some_and(|main| has_words(main, title))
                || self.jobs.iter().any(|job| job.is_stated && has_words(&job.title, title))
        };
        let unsaid = self.jobs.iter().map(|job| job.title.as_str()).filter(|title| !is_said(title));
        let mut list = self.offers.words.clone();
        // An employer may follow the comma.
        unsay(&mut list, unsaid.filter_map(|title| title.split(',').next()));
        list
    }

    /// The same without what its owner has left out before.
    pub fn word_list_without(&self, declined: &Declined) -> WordList {
        let mut list = self.word_list();
        list.retain(|term| !declined.has(&entry(term)));
        let skills = self.skills.iter().filter(|one| declined.has(one.skill.as_str())).map(|one| &one.name);
        let keywords = self.offers.keywords.iter().filter(|keyword| declined.has(keyword));
        unsay(&mut list, skills.chain(keywords).map(String::as_str));
        list
    }

    /// Takes the tools and tasks that somebody without a CV has typed. The first of them are proposed as keywords.
    #[must_use]
    pub fn with_tools(mut self, typed: &str) -> ProfileDraft {
        let all =
            Offers { titles: vec![self.own_title.clone()], keywords: terms(typed), ..Offers::default() };
        self.offers.keywords = all.proposed(1).keywords().to_vec();
        self.offers.words.fill(all.keywords.iter().filter(|text| !self.offers.keywords.contains(text)));
        self
    }
}

/// The terms of a typed text: its items between commas, a long one in pieces.
pub fn terms(typed: &str) -> Vec<String> {
    let pieces = |item: &str| {
        let places = Vec::from_iter(wording::words(item).map(|word| word.place));
        let piece = |row: &[std::ops::Range<usize>]| item[row[0].start..row[row.len() - 1].end].to_owned();
        match places.len() {
            1..=WORD_LIST_TERM_WORDS_MAX => vec![item.trim().to_owned()],
            _ => places.chunks(WORD_LIST_TERM_WORDS_MAX).map(piece).collect(),
        }
    };
    typed.split([',', ';', '\n']).flat_map(pieces).collect()
}

/// What stands for a term among the things that are left out. A keyword of the same name is another matter.
fn entry(term: &str) -> String {
    format!("{ALL_WORDS}:{term}")
}

fn unsay<'n>(list: &mut WordList, names: impl Iterator<Item = &'n str>) {
    let names = Vec::from_iter(names.filter_map(|name| Words::plain(name).ok()));
    list.retain(|term| !names.iter().any(|name| name.occur_in(term)));
}

#[knackmesh_macros::boxed]
impl Wallet<'_> {
    /// Changes the list. What is published changes with the next publication.
    #[doc(hidden)]
    pub async fn edit_word_list(&self, edit: &ListEdit) -> Result<(), Error> {
        let edited = self.edited_list(edit).await?;
        self.store_list(edited).await
    }

    /// `None` if the edit changes nothing.
    pub(crate) async fn edited_list(&self, edit: &ListEdit) -> Result<Option<EditedList>, Error> {
        let before = self.client.call(GetWordList {}).await?;
        let mut list = edit.proposed.clone();
        list.fill(before.terms().filter(|_| !edit.clear));
        let mut declined = Vec::from_iter(edit.clear.then(|| (ALL_WORDS.to_owned(), true)));
        let all = list.clone();
        list.retain(|term| !edit.remove.iter().any(|gone| gone == term));
        unsay(&mut list, edit.unsay.iter().map(String::as_str));
        let gone = all.terms().filter(|term| !list.terms().any(|kept| kept == *term));
        declined.extend(gone.map(|term| (entry(term), true)));
        let added = WordList::new(&edit.add)?;
        declined.extend(added.terms().map(|term| (entry(term), false)));
        let list = WordList::new(list.terms().chain(added.terms()))?;
        Ok((list != before).then_some(EditedList { list, declined }))
    }

    pub(crate) async fn store_list(&self, edited: Option<EditedList>) -> Result<(), Error> {
        let Some(EditedList { list, declined }) = edited else { return Ok(()) };
        self.note_declined(&declined).await?;
        self.client.call(SetWordList { list }).await
    }

    /// Remembers of each URI or word whether it was left out.
    pub(super) async fn note_declined(&self, decided: &[(String, bool)]) -> Result<(), Error> {
        let before = self.client.call(GetDeclined {}).await?;
        let mut declined = before.clone();
        decided.iter().for_each(|(text, is_declined)| declined.note(text, *is_declined));
        if declined == before { Ok(()) } else { self.client.call(SetDeclined { declined }).await }
    }
}
