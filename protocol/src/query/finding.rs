//! Which terms of a query a person meets, and how.
//!
//! Specification: `spec/query.md`, "Strict terms".

use serde::{Deserialize, Serialize};

use super::{Expr, Profile, Query, SkillTerm, StrictTerm, matching::Scope};
use crate::{
    skill::{Level, SkillId, Tier},
    vocabulary::{Vocabulary, licence},
};

/// How a person whom a query finds meets it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    /// False for somebody who is found only through a claim near a term. How near a job is, its band says.
    pub is_match: bool,
    /// The words and skills that are asked for, in order; no jobs, filters or exclusions.
    pub terms: Vec<TermMet>,
    /// How many of them only a self-declared claim of another name meets. Who wrote the very words comes first.
    pub by_other_name: usize,
}

/// One term, and what meets it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TermMet {
    /// Its words in lower case, or the name of the skill that it asks for.
    pub term: String,
    /// `None` if the person has nothing for it.
    pub by: Option<MetBy>,
    /// Whether it stands beside a job title, so that a match may lack it.
    #[serde(default)]
    pub is_preferred: bool,
}

/// What a person has for a term.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum MetBy {
    /// A claim of which the term is a name.
    Claim {
        /// What is claimed.
        skill: SkillId,
        /// Its name.
        label: String,
        /// Own words that have the term, where that name has not.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        text: Option<String>,
    },
    /// The person's main occupation, whose name has the words.
    Occupation {
        /// What is claimed.
        skill: SkillId,
        /// Its name.
        label: String,
    },
    /// Own words.
    Words {
        /// The title, keyword or term that has them.
        text: String,
    },
    /// Own words that name a licence, which the person does not claim.
    UnstatedLicence {
        /// The title, keyword or term that has them.
        text: String,
    },
    /// A related skill or a similar occupation. It does not meet the term.
    Related {
        /// What is claimed.
        skill: SkillId,
        /// Its name.
        label: String,
    },
}

impl Finding {
    /// Whether some term that is more than preferred is met by words alone, which nothing proves.
    pub fn rests_on_words(&self) -> bool {
        let mut ways =
            self.terms.iter().filter(|term| !term.is_preferred).filter_map(|term| term.by.as_ref());
        ways.any(|by| !matches!(by, MetBy::Claim { .. } | MetBy::Related { .. }))
    }

    /// How many of the terms are met.
    pub fn met(&self) -> usize {
        self.terms.iter().filter(|term| term.is_met()).count()
    }
}

impl TermMet {
    /// Whether the person has more than something related.
    pub fn is_met(&self) -> bool {
        !matches!(self.by, None | Some(MetBy::Related { .. }))
    }
}

impl Query {
    /// Which terms the person meets, and how.
    pub fn finding(&self, profile: &Profile<'_>, vocabulary: &Vocabulary) -> Finding {
        let mut finder = Finder { profile, vocabulary, terms: Vec::new(), by_other_name: 0 };
        finder.add(&self.0, &Scope::default());
        let is_near = finder.terms.iter().any(|term| matches!(term.by, Some(MetBy::Related { .. })));
        let is_match = if is_near { self.without_near().matches(profile) } else { self.matches(profile) };
        Finding { is_match, terms: finder.terms, by_other_name: finder.by_other_name }
    }
}

struct Finder<'a> {
    profile: &'a Profile<'a>,
    vocabulary: &'a Vocabulary,
    terms: Vec<TermMet>,
    by_other_name: usize,
}

impl Finder<'_> {
    fn add<'q>(&mut self, expr: &'q Expr, scope: &Scope<'q>) {
        let (is_preferred, expr) = (expr.preferred().is_some(), expr.preferred().unwrap_or(expr));
        let (term, by) = match expr {
            Expr::And(parts) => {
                let scope = scope.narrowed_by(parts);
                return parts.iter().for_each(|part| self.add(part, &scope));
            }
            // What stands beside a job here is another reading of its title.
            Expr::Or(parts) => {
                let has_job = parts.iter().any(|part| matches!(part, Expr::Job(_)));
                let parts = parts.iter().filter(|part| !has_job || part.has_strict_term());
                return parts.for_each(|part| self.add(part, scope));
            }
            Expr::Term(term) => {
                let name = term.words().first().map(ToString::to_string);
                (name.unwrap_or_else(|| self.name(term.named())), self.strict(term, scope))
            }
            Expr::Skill(term) if !term.is_collection() => {
                let SkillTerm { any_of, min, max } = term;
                let ids = &any_of[usize::from(term.is_topic())..];
                let claim = self.claim(ids, (*min, *max), scope);
                (self.name(any_of), claim.map(|(skill, label)| MetBy::Claim { skill, label, text: None }))
            }
            Expr::Text(words) => {
                let texts = &self.profile.texts;
                (words.to_string(), texts.has(words).then(|| MetBy::Words { text: texts.quote(words) }))
            }
            _ => return,
        };
        let met = TermMet { term, by, is_preferred };
        if !self.terms.contains(&met) {
            self.terms.push(met);
        }
    }

    fn strict(&mut self, term: &StrictTerm, scope: &Scope<'_>) -> Option<MetBy> {
        let (Profile { texts, claims, .. }, vocabulary) = (self.profile, self.vocabulary);
        let text = term.words().iter().find(|words| texts.has_own(words)).map(|words| texts.quote(words));
        let mut ids = claims.iter().map(|claim| claim.skill);
        let occupation = text
            .as_deref()
            .and_then(|text| ids.find(|id| id.is_occupation() && vocabulary.label(id) == text));
        if let Some((skill, label)) = self.claim(term.named(), term.levels(), scope) {
            let is_other_name = term.words().first().is_some_and(|words| !words.occur_in(&label));
            let is_backed = claims.iter().any(|claim| *claim.skill == skill && claim.tier > Tier::Claimed);
            self.by_other_name +=
                usize::from(is_other_name && text.is_none() && !is_backed && !licence::is_exact(&skill));
            return Some(MetBy::Claim {
                skill,
                label,
                text: text.filter(|_| is_other_name && occupation.is_none()),
            });
        }
        if let Some(text) = text {
            let is_licence = |id: &SkillId| licence::is_exact(id) && !licence::is_named_credential(id);
            return Some(match occupation {
                _ if term.named().first().is_some_and(is_licence) => MetBy::UnstatedLicence { text },
                Some(skill) => MetBy::Occupation { skill: skill.clone(), label: text },
                None => MetBy::Words { text },
            });
        }
        self.claim(term.near(), term.levels(), scope).map(|(skill, label)| MetBy::Related { skill, label })
    }

    /// The first of `ids` of which a claim counts, with its name.
    fn claim(
        &self,
        ids: &[SkillId],
        (min, max): (Level, Level),
        scope: &Scope<'_>,
    ) -> Option<(SkillId, String)> {
        let claims = &self.profile.claims;
        let id = ids.iter().find(|id| {
            claims.iter().any(|c| c.skill == *id && Level::is_within(c.level, min, max) && scope.admits(c))
        })?;
        Some((id.clone(), self.vocabulary.display_name(id).into_owned()))
    }

    fn name(&self, ids: &[SkillId]) -> String {
        ids.first().map(|id| self.vocabulary.display_name(id).into_owned()).unwrap_or_default()
    }
}
