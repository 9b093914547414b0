//! The posting index: of each posting the few fields that select and rank it, with skills and organisations as numbers.
//!
//! It is derived data in memory. A node brings it up to date before each query; a home without a node builds it from the store.

mod queries;
mod searching;
pub(crate) mod stored;
#[cfg(test)]
mod tests;

use std::{collections::HashMap, str::FromStr, sync::OnceLock};

use knackmesh_protocol::{
    growth::NeedTerm,
    id::Id,
    job_search::JobKeys,
    key::{Did, PublicKey},
    money::Pay,
    notice::Outline,
    peer::Notices,
    place::Hours,
    skill::SkillId,
    terms::Region,
    time::Timestamp,
};

pub(crate) use self::stored::{PostingSource, StoredPostings};
use self::{queries::Postings, searching::Texts};

/// The postings of a home, by ascending key.
#[derive(Default)]
pub(crate) struct PostingIndex {
    entries: Vec<Entry>,
    skills: Table<SkillId>,
    organisations: Table<Did>,
    /// Entries that were removed since the tables last held only what entries refer to.
    removed: usize,
    texts: Texts,
}

/// A selected job that is not decoded.
pub(crate) struct Hit {
    pub key: PublicKey,
    /// Of its key, which edits and renewals keep.
    pub digest: u64,
}

struct Entry {
    key: PublicKey,
    id: Id,
    by: usize,
    posted: Timestamp,
    expires: Timestamp,
    is_job: bool,
    is_remote: bool,
    title: Box<str>,
    organisation: Option<String>,
    /// The GeoNames id.
    town: Option<u32>,
    region: Option<Region>,
    hours: Option<Hours>,
    pay: Option<Pay>,
    must: Box<[NeedTerm]>,
    /// The digest of its advert.
    text: Option<Id>,
    /// The first search computes them.
    keys: OnceLock<Box<JobKeys>>,
}

/// Distinct values, numbered in the order of their arrival.
struct Table<T> {
    values: Vec<T>,
    numbers: HashMap<Box<str>, usize>,
}

impl PostingIndex {
    /// The postings that a node holds. Only those that changed since the last call are read.
    pub fn of<'p>(&'p mut self, notices: &'p Notices) -> Postings<'p> {
        self.follow(notices);
        Postings::new(self, |key| notices.encoded(key))
    }

    fn follow(&mut self, notices: &Notices) {
        if notices.ids().eq(self.entries.iter().map(|entry| (entry.key, entry.id))) {
            return;
        }
        self.texts.outdate();
        self.removed += self.entries.len();
        let mut earlier =
            std::mem::replace(&mut self.entries, Vec::with_capacity(notices.count())).into_iter().peekable();
        for (key, id) in notices.ids() {
            while earlier.next_if(|entry| entry.key < key).is_some() {}
            let entry = match earlier.next_if(|entry| entry.id == id) {
                Some(unchanged) => {
                    self.removed -= 1;
                    Some(unchanged)
                }
                None => notices
                    .encoded(&key)
                    .and_then(|item| self.entry(key, id, &Outline::read(Outline::body(&item)?)?)),
            };
            self.entries.extend(entry);
        }
        if self.removed > self.entries.len() {
            self.compact();
        }
    }

    fn entry(&mut self, key: PublicKey, id: Id, outline: &Outline<'_>) -> Option<Entry> {
        let mut must = Vec::with_capacity(outline.must().map(|(skills, ..)| skills.len()).sum());
        for (skills, level, tier) in outline.must() {
            let length = must.len() + skills.len();
            must.extend(NeedTerm::of(skills.iter().map_while(|uri| self.skills.number(uri)), level, tier));
            (must.len() == length).then_some(())?;
        }
        Some(Entry {
            key,
            id,
            by: self.organisations.number(outline.by)?,
            posted: outline.posted.map_or(outline.issued, |posted| posted.min(outline.issued)),
            expires: outline.expires,
            is_job: outline.is_role,
            is_remote: outline.is_remote,
            title: outline.title.into(),
            organisation: outline.organisation.clone(),
            town: outline.town_id,
            region: outline.region.clone(),
            hours: outline.hours,
            pay: outline.pay.clone(),
            must: must.into(),
            text: outline.text,
            keys: OnceLock::new(),
        })
    }

    /// Drops the skills and organisations of postings that are gone, of which peers can send any number over time.
    fn compact(&mut self) {
        self.skills
            .retain(self.entries.iter_mut().flat_map(|entry| &mut entry.must).map(|term| &mut term.skill));
        self.organisations.retain(self.entries.iter_mut().map(|entry| &mut entry.by));
        self.removed = 0;
    }
}

impl<T> Default for Table<T> {
    fn default() -> Self {
        Table { values: Vec::new(), numbers: HashMap::new() }
    }
}

impl<T: FromStr + Clone> Table<T> {
    /// `None` if the text is no legal value.
    fn number(&mut self, text: &str) -> Option<usize> {
        if let Some(number) = self.numbers.get(text) {
            return Some(*number);
        }
        self.values.push(text.parse().ok()?);
        self.numbers.insert(text.into(), self.values.len() - 1);
        Some(self.values.len() - 1)
    }

    /// Keeps only the values that are `used`, and renumbers them.
    fn retain<'n>(&mut self, used: impl Iterator<Item = &'n mut usize>) {
        let earlier = std::mem::take(&mut self.values);
        let mut renumbered = vec![None; earlier.len()];
        for number in used {
            *number = *renumbered[*number].get_or_insert_with(|| {
                self.values.push(earlier[*number].clone());
                self.values.len() - 1
            });
        }
        self.numbers.retain(|_, number| renumbered[*number].map(|new| *number = new).is_some());
    }
}
