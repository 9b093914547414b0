//! What a node keeps, and the index over it: every summary is asked, so that nothing hides behind a clever index.
//!
//! Items are shared among nodes, since each is decoded once (`messages::Memo`): ten thousand replicas of one summary are one
//! summary.

use std::{
    collections::{BTreeMap, BTreeSet},
    rc::Rc,
};

use knackmesh_protocol::{
    cell::Cell,
    key::PublicKey,
    message::{Item, Response},
    peer::{Change, Index, Memory, Nominated, Publication},
    query::Query,
    request::Request,
    signed::Signed,
    skill::SkillId,
    summary::Summary,
    time::Timestamp,
    vocabulary::Vocabulary,
};

use crate::{messages::Memo, scores::required_skills};

/// What survives a node's restart.
pub struct Store {
    items: BTreeMap<PublicKey, Item>,
    cells: BTreeSet<Cell>,
    publication: Option<Publication>,
    last_sequence: u64,
    greatest_expiry: Timestamp,
    /// Presentations given.
    pub disclosures: u64,
    vocabulary: Rc<Vocabulary>,
    memo: Rc<Memo>,
    /// The instant as of which the index scores.
    pub now: Timestamp,
}

impl Store {
    /// An empty one.
    pub fn new(vocabulary: Rc<Vocabulary>, now: Timestamp) -> Self {
        Store {
            items: BTreeMap::new(),
            cells: BTreeSet::new(),
            publication: None,
            last_sequence: 0,
            greatest_expiry: Timestamp::EPOCH,
            disclosures: 0,
            vocabulary,
            memo: Rc::default(),
            now,
        }
    }

    /// Shares what other nodes have read.
    pub fn reading(self, memo: Rc<Memo>) -> Self {
        Store { memo, ..self }
    }

    /// Makes a change durable.
    pub fn apply(&mut self, change: Change) {
        match change {
            Change::Keep(item) => {
                self.items.insert(item.view(), item);
            }
            Change::Forget(view) => {
                self.items.remove(&view);
            }
            Change::KeepCell(cell) => {
                self.cells.insert(cell);
            }
            Change::ForgetCell(cell) => {
                self.cells.remove(&cell);
            }
            Change::Publication { publication, last_sequence, greatest_expiry } => {
                self.publication = publication.map(|p| *p);
                self.last_sequence = last_sequence;
                self.greatest_expiry = greatest_expiry;
            }
            Change::Disclosed { .. } => self.disclosures += 1,
            // Nobody writes to anybody in a simulation.
            Change::Invited { .. }
            | Change::Letter { .. }
            | Change::Recalled { .. }
            | Change::Team { .. }
            | Change::Survey { .. } => {}
        }
    }

    /// What a restarted peer remembers.
    pub fn memory(&self) -> Memory {
        Memory {
            publication: self.publication.clone(),
            last_sequence: self.last_sequence,
            greatest_expiry: self.greatest_expiry,
            items: self.items.values().cloned().collect(),
            cells: self.cells.iter().cloned().collect(),
        }
    }

    /// The items kept.
    pub fn items(&self) -> impl Iterator<Item = &Item> {
        self.items.values()
    }

    fn summaries(&self) -> impl Iterator<Item = &Signed<Summary>> {
        self.items().filter_map(|item| match item {
            Item::Summary(summary) => Some(summary),
            Item::Tombstone(_) => None,
        })
    }
}

impl Index for Store {
    fn nominate(&self, query: &Query, limit: usize, now: Timestamp) -> Nominated {
        // Most of what is held claims none of these.
        let required = required_skills(query, &self.vocabulary);
        let claims_one = |summary: &&Signed<Summary>| {
            let claim = |skill: &&SkillId| summary.body().content().claim(skill).is_some();
            required.as_ref().is_none_or(|skills| skills.iter().any(claim))
        };
        let candidates = self.summaries().filter(claims_one);
        let mut matching = self.memo.scores.matching(query, candidates, &self.vocabulary, now);
        // Stable: equal scores stay in the order of their views.
        matching.sort_by_key(|(points, _)| -points);
        Nominated::among(matching.into_iter().map(|(_, summary)| summary), limit)
    }

    fn summary(&self, view: &PublicKey) -> Option<Signed<Summary>> {
        match self.items.get(view) {
            Some(Item::Summary(summary)) => Some(summary.clone()),
            _ => None,
        }
    }

    fn verified(&self, bytes: &[u8]) -> Option<Item> {
        self.memo.read(bytes)
    }

    fn verified_lead(&self, envelope: &[u8]) -> Option<Signed<Summary>> {
        self.memo.lead(envelope)
    }

    fn request(&self, bytes: &[u8]) -> Option<Request> {
        self.memo.request(bytes)
    }

    fn response(&self, bytes: &[u8]) -> Option<Response> {
        self.memo.response(bytes)
    }
}
