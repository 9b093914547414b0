//! Licences and credentials that a query requires by name. They match exactly, at any level.

use super::{Parser, error, filter::shown, lexer::Span};
use crate::{
    extraction::certificates::{self, Sign},
    query::{Expr, Mistake, QueryError, SkillTerm, TermKind},
    skill::{Level, SkillId},
    vocabulary::{Vocabulary, licence},
};

impl Parser<'_> {
    /// `credential:"NAME"`.
    pub(super) fn credential(&mut self, name: &str, span: Span) -> Result<Expr, QueryError> {
        let id = licence::credential_id(name).ok_or_else(|| {
            error(span, Mistake::NamelessCredential, &[], "credential:\"Senior Project Lead\"")
        })?;
        self.holders(name, &id)
    }

    /// The holders of a licence or named credential.
    pub(super) fn holders(&mut self, name: &str, id: &SkillId) -> Result<Expr, QueryError> {
        let what = match self.vocabulary.get(id) {
            Some(entry) => format!("the licence or certificate {}", entry.label),
            None => "a credential with exactly this name".to_owned(),
        };
        let ignored = if self.levels()? == (Level::MIN, Level::MAX) {
            ""
        } else {
            "; it has no levels, so the level is ignored"
        };
        self.read.take_for(TermKind::Licence, vec![id.clone()], self.vocabulary);
        self.read.notes.push(format!("`{}`: {what}{ignored}", shown(name)));
        Ok(Expr::Skill(SkillTerm { any_of: licence::accepted_for(id), min: Level::MIN, max: Level::MAX }))
    }
}

/// Whether unquoted words are plainly one credential's name: `Cloud Security Certification`.
pub(super) fn is_name(name: &str, vocabulary: &Vocabulary) -> bool {
    licence::is_proper_name(name)
        && !vocabulary.occupations().is_empty()
        && certificates::read(name, vocabulary).is_some_and(|title| title.sign < Sign::Capitals)
        && licence::find_in(name).is_empty()
}
