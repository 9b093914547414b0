//! How a search was read. Pages, `--explain` and JSON all show this.

use serde::{Deserialize, Serialize};

use crate::{skill::SkillId, vocabulary::Vocabulary};

/// Terms under their operators, as they were typed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Tree<T> {
    /// All of these.
    All(Vec<Tree<T>>),
    /// One of these.
    Any(Vec<Tree<T>>),
    /// Not this.
    Not(Box<Tree<T>>),
    /// One term.
    Term(T),
}

/// How a search was read.
pub type Reading = Tree<ReadTerm>;

/// How one term was read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReadTerm {
    /// As it was typed; a phrase without its quotation marks.
    pub typed: String,
    /// Where it begins, in bytes of the text.
    pub at: usize,
    /// How many bytes it spans.
    pub length: usize,
    /// What it was taken for.
    pub kind: TermKind,
    /// The occupations, skills or licences that it names, the likeliest first.
    pub ids: Vec<SkillId>,
    /// Their names.
    pub names: Vec<String>,
    /// Whether a person's own words can meet it besides these.
    pub counts_words: bool,
    /// For a job title: the skills and other words beside it, as they were typed. Who has them comes first.
    pub preferred: Vec<String>,
    /// The likely spelling, to put in its place. It was not searched for.
    pub correction: Option<String>,
    /// For a job title: what to put in its place to search for its exact words.
    pub exact: Option<String>,
    /// For a job title: the name at its end that may be a county, which narrows nothing.
    pub unsearched_place: Option<String>,
    /// The same in English sentences, with all details.
    pub notes: Vec<String>,
}

/// What a term was taken for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum TermKind {
    /// Work like this, ranked by how near it is.
    Job,
    /// A job title in a strict search: these words, or the occupation that they name.
    Title,
    /// These words, or the skill that they name.
    Skill,
    /// A licence or credential.
    Licence,
    /// These words.
    Words,
    /// A word that begins so.
    Start,
    /// A word that contains this.
    Inside,
    /// A place, a language, a term of work, or what narrows the claims that count.
    Filter,
}

impl ReadTerm {
    /// A term that names nothing, and has no notes.
    pub fn new(typed: impl Into<String>, at: usize, kind: TermKind) -> ReadTerm {
        let typed = typed.into();
        let (length, names, notes) = (typed.len(), Vec::new(), Vec::new());
        ReadTerm {
            typed,
            at,
            length,
            kind,
            ids: Vec::new(),
            names,
            counts_words: false,
            preferred: Vec::new(),
            correction: None,
            exact: None,
            unsearched_place: None,
            notes,
        }
    }

    pub(super) fn take_for(&mut self, kind: TermKind, ids: Vec<SkillId>, vocabulary: &Vocabulary) {
        self.names = ids.iter().map(|id| vocabulary.display_name(id).into_owned()).collect();
        (self.kind, self.ids) = (kind, ids);
    }
}

impl<T> Tree<T> {
    /// The terms in order, each with whether it excludes.
    pub fn terms(&self) -> Vec<(&T, bool)> {
        match self {
            Tree::All(parts) | Tree::Any(parts) => parts.iter().flat_map(Tree::terms).collect(),
            Tree::Not(part) => part.terms().into_iter().map(|(term, is_not)| (term, !is_not)).collect(),
            Tree::Term(term) => vec![(term, false)],
        }
    }

    /// The same operators over other terms.
    pub fn map<U>(&self, each: &dyn Fn(&T) -> U) -> Tree<U> {
        match self {
            Tree::All(parts) => Tree::All(parts.iter().map(|part| part.map(each)).collect()),
            Tree::Any(parts) => Tree::Any(parts.iter().map(|part| part.map(each)).collect()),
            Tree::Not(part) => Tree::Not(Box::new(part.map(each))),
            Tree::Term(term) => Tree::Term(each(term)),
        }
    }

    /// The only part, or else `operator` over all.
    pub(super) fn joined(mut parts: Vec<Tree<T>>, operator: fn(Vec<Tree<T>>) -> Tree<T>) -> Tree<T> {
        if parts.len() == 1 { parts.remove(0) } else { operator(parts) }
    }
}

impl Reading {
    /// How each term was understood, in order and in English.
    pub fn notes(&self) -> Vec<String> {
        let mut notes = Vec::new();
        for (term, is_negated) in self.terms() {
            notes.extend(
                term.notes.iter().map(|note| format!("{}{note}", if is_negated { "not " } else { "" })),
            );
        }
        notes
    }
}
