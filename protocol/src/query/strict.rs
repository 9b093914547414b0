//! A term of a strict search: met by a person's own words, or by a claim of which it is a name.
//!
//! Specification: `spec/query.md`, "Strict terms".

use std::{collections::BTreeSet, fmt};

use serde::{Deserialize, Serialize, Serializer};

use super::{Expr, Levels, SkillTerm, Words};
use crate::{
    limits::{QUERY_EXPANSION_MAX, QUERY_NAMES_MAX},
    skill::{Level, SkillId},
};

/// The filter that is its text form.
pub(super) const KEY: &str = "term";

/// Words, the claims that they name, and claims near these. Who has only a near claim is found, but is no match.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(from = "Fields")]
pub struct StrictTerm {
    fields: Fields,
    claims: Option<SkillTerm>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Fields {
    words: Vec<Words>,
    named: Vec<SkillId>,
    near: Vec<SkillId>,
    min: Level,
    max: Level,
}

impl StrictTerm {
    /// The first of `words` is what was typed, and the first of `named` what it chiefly means. The levels bind the claims.
    pub fn new(
        words: Vec<Words>,
        named: Vec<SkillId>,
        near: Vec<SkillId>,
        (min, max): (Level, Level),
    ) -> StrictTerm {
        Fields { words, named, near, min, max }.into()
    }

    /// A term that no claim meets.
    pub fn of_words(words: Vec<Words>) -> StrictTerm {
        StrictTerm::new(words, Vec::new(), Vec::new(), (Level::MIN, Level::MAX))
    }

    /// Any of these among a person's own words meets it.
    pub fn words(&self) -> &[Words] {
        &self.fields.words
    }

    /// The skills, licences and occupations of which it is a name.
    pub fn named(&self) -> &[SkillId] {
        &self.fields.named
    }

    /// Related skills and similar occupations.
    pub fn near(&self) -> &[SkillId] {
        &self.fields.near
    }

    /// The least and the greatest level of a claim that counts.
    pub const fn levels(&self) -> (Level, Level) {
        (self.fields.min, self.fields.max)
    }

    /// The claims by which somebody is found, named and near; `None` if there are none.
    pub const fn claims(&self) -> Option<&SkillTerm> {
        self.claims.as_ref()
    }

    pub(super) fn without_near(&self) -> StrictTerm {
        Fields { near: Vec::new(), ..self.fields.clone() }.into()
    }

    /// Whether somebody can match it, and it is within its bounds.
    pub(super) fn is_legal(&self) -> bool {
        let Fields { words, named, near, min, max } = &self.fields;
        !(words.is_empty() && named.is_empty())
            && words.len() <= QUERY_NAMES_MAX
            && named.len() + near.len() < QUERY_EXPANSION_MAX
            && min <= max
    }

    /// Reads the value of `term:`; `None` unless that is a legal term.
    pub(super) fn read(text: &str, levels: (Level, Level)) -> Option<StrictTerm> {
        let ids = |list: &str| list.split('|').map(|id| id.parse().ok()).collect::<Option<Vec<SkillId>>>();
        let (mut words, mut named, mut near) = (Vec::new(), Vec::new(), Vec::new());
        for part in text.split_whitespace() {
            match part.split_once('=')? {
                ("words", list) => words.push(list.replace('|', " ").parse().ok()?),
                ("is", list) => named.extend(ids(list)?),
                ("near", list) => near.extend(ids(list)?),
                _ => return None,
            }
        }
        Some(StrictTerm::new(words, named, near, levels)).filter(StrictTerm::is_legal)
    }
}

impl From<Fields> for StrictTerm {
    fn from(mut fields: Fields) -> StrictTerm {
        let (mut words, mut ids) = (BTreeSet::new(), BTreeSet::new());
        fields.words.retain(|one| words.insert(one.clone()));
        fields.named.retain(|id| ids.insert(id.clone()));
        fields.near.retain(|id| ids.insert(id.clone()));
        fields.near.sort();
        let any_of: Vec<SkillId> = fields.named.iter().chain(&fields.near).cloned().collect();
        let claims = SkillTerm { any_of, min: fields.min, max: fields.max };
        // An occupation in the first place would ask for as many as possible of the others.
        let claims = match claims.is_collection() || fields.named.is_empty() {
            _ if claims.any_of.is_empty() => None,
            true => Some(claims.evenly()),
            false => Some(claims),
        };
        StrictTerm { fields, claims }
    }
}

impl From<StrictTerm> for Expr {
    fn from(term: StrictTerm) -> Expr {
        Expr::Term(Box::new(term))
    }
}

impl Serialize for StrictTerm {
    fn serialize<S: Serializer>(&self, s: S) -> Result<S::Ok, S::Error> {
        self.fields.serialize(s)
    }
}

impl fmt::Display for StrictTerm {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Fields { words, named, near, min, max } = &self.fields;
        let mut parts: Vec<String> =
            words.iter().map(|one| format!("words={}", one.as_str().replace(' ', "|"))).collect();
        for (name, ids) in [("is", named), ("near", near)] {
            let ids: Vec<&str> = ids.iter().map(SkillId::as_str).collect();
            parts.extend((!ids.is_empty()).then(|| format!("{name}={}", ids.join("|"))));
        }
        write!(f, "{KEY}:\"{}\"{}", parts.join(" "), Levels(*min, *max))
    }
}
