//! Licences and credentials that a query requires by name. They match exactly, at any level.

use super::{Parser, error, filter::shown, lexer::Span};
use crate::{
    extraction::certificates::{self, Sign},
    query::{Expr, QueryError, QueryErrorKind, SkillTerm, lexer::TokenKind},
    skill::{Level, SkillId},
    vocabulary::{Meaning, licence},
};

impl Parser<'_> {
    /// `credential:"NAME"`, or a name that can mean nothing else.
    pub(super) fn credential(&mut self, name: &str, span: Span) -> Result<Expr, QueryError> {
        let id = licence::credential_id(name).ok_or_else(|| QueryError {
            kind: QueryErrorKind::Value,
            ..error(span, "a credential without a name", &[], "credential:\"Senior Project Lead\"")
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
        self.notes.push(format!("`{}`: {what}{ignored}", shown(name)));
        Ok(Expr::Skill(SkillTerm { any_of: licence::accepted_for(id), min: Level::MIN, max: Level::MAX }))
    }

    /// Adds the certificate that shares a skill's name, such as `CPR`, as an alternative to the skill.
    pub(super) fn or_certificate(&mut self, name: &str, skill: Expr) -> Result<Expr, QueryError> {
        match self.vocabulary.licence_named(name) {
            Some(entry) => Ok(Expr::Or(vec![skill, self.holders(name, &entry.id)?])),
            None => Ok(skill),
        }
    }

    /// Unquoted words that are plainly one credential's name: `Cloud Security Certification`.
    pub(super) fn credential_words(&mut self, first: &str, span: Span) -> Option<Result<Expr, QueryError>> {
        let (name, end, more) = self.runs(first).into_iter().next()?;
        let is_name = licence::is_proper_name(&name)
            && !self.vocabulary.occupations().is_empty()
            && certificates::read(&name, self.vocabulary).is_some_and(|title| title.sign < Sign::Capitals)
            && licence::find_in(&name).is_empty();
        is_name.then(|| {
            self.next += more;
            self.credential(&name, span.through(end))
        })
    }

    /// A quoted phrase. If it may be a credential's name, that credential counts besides the phrase's usual meaning.
    pub(super) fn phrase(&mut self, name: &str, span: Span) -> Result<Expr, QueryError> {
        let is_explicit = licence::is_credential_name(name);
        let has_level = matches!(self.peek().map(|token| token.kind), Some(TokenKind::Compare(_)));
        let has_issuer = self.has_filter("issuer");
        let may_be_credential = match self.vocabulary.meaning(name) {
            _ if self.vocabulary.occupations().is_empty() => false,
            Some(Meaning::Skill(_) | Meaning::OneOf(_)) => false,
            Some(_) => has_issuer && !has_level,
            None if is_explicit && self.vocabulary.about(name).is_empty() => {
                return self.credential(name, span);
            }
            None => {
                !has_level
                    && (is_explicit || has_issuer || licence::is_proper_name(name))
                    && self.vocabulary.misspelled(name).is_none()
            }
        };
        let notes = self.notes.len();
        match self.named(name, span)? {
            usual if !may_be_credential => Ok(usual),
            // Text is not bound to an issuer or a tier: as an alternative it would let unproven people through.
            Expr::Text(_) if has_issuer || self.has_filter("tier") => {
                self.notes.truncate(notes);
                self.credential(name, span)
            }
            usual => Ok(Expr::Or(vec![usual, self.credential(name, span)?])),
        }
    }

    pub(super) fn has_filter(&self, name: &str) -> bool {
        self.tokens.iter().any(
            |token| matches!(token.kind, TokenKind::Filter { key, .. } if key.eq_ignore_ascii_case(name)),
        )
    }
}
