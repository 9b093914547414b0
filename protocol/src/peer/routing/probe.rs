//! One replica group of a shard during a search: who was asked, what they answered, and how two groups compare.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use crate::{
    cell::{Cell, Descriptor, Path},
    limits::{CROWD_TRIES_MAX, SEARCH_TRIES_MAX},
    peer::{Contact, crowding::Crowd},
    time::Timestamp,
};

/// One half of a cell that is asked.
pub(super) struct Probe {
    pub cell: Cell,
    pub candidates: VecDeque<Contact>,
    /// How many are to answer; more than one where nodes crowd around it.
    pub wanted: usize,
    pub crowd: Crowd,
    pub witness: Witness,
    /// How many witnesses were asked.
    pub witnesses: usize,
    /// The candidates were remembered from another search, and may be gone.
    pub from_memory: bool,
    /// Who was asked and has not answered, and when the next one is asked as well.
    pub asked: Vec<(Contact, Timestamp)>,
    pub tries: usize,
    pub answers: Vec<Answer>,
    pub is_over: bool,
    /// It was asked again since its answer differed from the other half's.
    pub is_compared: bool,
    /// It is asked only if the other half is crowded or fails.
    pub is_reserve: bool,
    /// Its candidates are those of a narrow lookup.
    pub is_narrow: bool,
    /// Nodes that said that nothing was stored in the shard.
    pub denials: usize,
}

/// Another node that is to keep the cell, beside the one whose answer is taken.
pub(super) enum Witness {
    /// None was asked, or it said nothing, or no more than the other.
    None,
    /// It has not answered, and is waited for so long.
    Asked(Timestamp),
    /// How many it would name.
    Says(Contact, usize),
    /// Its own ranking, which serves as an answer when another is needed.
    Ranked(Answer),
}

pub(super) struct Answer {
    pub contact: Contact,
    pub count: u32,
    pub parts: Vec<Path>,
    /// How many match, where replicas of one shard should agree on that.
    pub matched: usize,
    /// The views that it named; of a ranking, the ids of the shard's summaries with their scores.
    pub named: BTreeMap<[u8; 32], u32>,
    /// The entries of a ranking, those of other shards included.
    pub listed: usize,
    /// The score at which a ranking was cut off.
    pub cutoff: Option<u32>,
}

impl Answer {
    pub fn empty(contact: Contact, Descriptor { count, parts }: Descriptor) -> Self {
        Answer { contact, count, parts, matched: 0, named: BTreeMap::new(), listed: 0, cutoff: None }
    }
}

/// What one half says of its cell: one node, or all that answered where nodes crowd.
pub(super) struct Word<'a> {
    count: u32,
    matched: usize,
    named: BTreeMap<&'a [u8; 32], u32>,
    cutoff: Option<u32>,
}

impl Probe {
    pub fn new(cell: Cell, is_reserve: bool) -> Self {
        Probe {
            cell,
            candidates: VecDeque::new(),
            wanted: 1,
            crowd: Crowd::None,
            witness: Witness::None,
            witnesses: 0,
            from_memory: false,
            asked: Vec::new(),
            tries: 0,
            answers: Vec::new(),
            is_over: is_reserve,
            is_compared: false,
            is_reserve,
            is_narrow: false,
            denials: 0,
        }
    }

    /// Whether most of the nodes asked say that the shard has nobody.
    pub fn is_empty(&self) -> bool {
        2 * self.denials > self.tries + self.witnesses
    }

    pub fn is_crowded(&self) -> bool {
        self.wanted > 1
    }

    pub fn tries_max(&self) -> usize {
        if self.is_crowded() { CROWD_TRIES_MAX } else { SEARCH_TRIES_MAX }
    }

    /// How many people were named, and not only counted: a number is said easily.
    pub fn named(&self) -> usize {
        let named = self.answers.iter().flat_map(|answer| answer.named.keys()).collect::<BTreeSet<_>>();
        self.answers.iter().map(|answer| answer.listed).fold(named.len(), usize::max)
    }

    /// What was said before the halves were compared.
    pub fn first_word(&self) -> Option<Word<'_>> {
        Word::of(if self.is_crowded() { &self.answers } else { self.answers.get(..1)? })
    }

    /// What another replica of the same half said.
    pub fn second_word(&self) -> Option<Word<'_>> {
        match &self.witness {
            Witness::Ranked(answer) => Word::of(std::slice::from_ref(answer)),
            _ => Word::of(self.answers.get(1..2)?),
        }
    }

    /// What was said last.
    pub fn last_word(&self) -> Option<Word<'_>> {
        let from = if self.is_crowded() { 0 } else { self.answers.len().checked_sub(1)? };
        Word::of(self.answers.get(from..)?)
    }

    /// Whether it is over, and its witness has been heard or was waited for.
    pub fn is_settled(&self) -> bool {
        self.is_over && !matches!(self.witness, Witness::Asked(_))
    }

    pub fn witness_until(&self) -> Option<Timestamp> {
        match self.witness {
            Witness::Asked(until) => Some(until),
            Witness::None | Witness::Says(..) | Witness::Ranked(_) => None,
        }
    }

    pub fn wait_until(&self) -> Option<Timestamp> {
        let waits = !self.is_over && !self.candidates.is_empty() && self.tries < self.tries_max();
        self.asked.iter().map(|(_, until)| *until).max().filter(|_| waits)
    }
}

impl<'a> Word<'a> {
    fn of(answers: &'a [Answer]) -> Option<Self> {
        Some(Word {
            count: answers.iter().map(|answer| answer.count).max()?,
            matched: answers.iter().map(|answer| answer.matched).max()?,
            named: answers.iter().flat_map(|a| &a.named).map(|(name, points)| (name, *points)).collect(),
            cutoff: answers.iter().map(|answer| answer.cutoff).min()?,
        })
    }

    /// Whom it names among those that both would name if they held the same.
    fn beside(&self, other: &Word<'_>) -> BTreeSet<&'a [u8; 32]> {
        let cutoff = self.cutoff.max(other.cutoff);
        self.named.iter().filter(|(_, points)| Some(**points) > cutoff).map(|(name, _)| *name).collect()
    }

    pub fn names_others_than(&self, other: &Word<'_>) -> bool {
        self.beside(other) != other.beside(self)
    }

    /// How many neither of two answers has, if each misses people by chance (the estimate of Lincoln and Petersen, as used for
    /// animals that are caught twice); `None` where they have nobody in common.
    pub fn missing_beside(&self, other: &Word<'_>) -> Option<usize> {
        let (here, there) = (self.beside(other), other.beside(self));
        let both = here.intersection(&there).count();
        let (only_here, only_there) = (here.len() - both, there.len() - both);
        match only_here * only_there {
            0 => Some(0),
            product => product.checked_div(both).map(|missing| missing + usize::from(product % both > 0)),
        }
    }

    fn differs_from(&self, other: &Word<'_>) -> bool {
        self.matched != other.matched || self.names_others_than(other)
    }
}

/// Which of the two halves of a cell knows less, when their answers differ and neither was asked again before.
pub(super) fn less_informed(one: &Probe, other: &Probe) -> Option<usize> {
    let (here, there) = (one.last_word()?, other.last_word()?);
    let is_open = here.differs_from(&there) && !one.is_compared && !other.is_compared;
    let knows = |word: &Word<'_>, other: &Word<'_>| (word.beside(other).len(), word.count);
    is_open.then(|| usize::from(knows(&here, &there) > knows(&there, &here)))
}
