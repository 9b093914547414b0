//! Terms that change how the rest of a query is read, wherever they stand: `match:` and `without:NAME`.

use super::error;
use crate::{
    query::{
        Mistake, QueryError,
        lexer::{Span, Token, TokenKind},
    },
    vocabulary::Vocabulary,
};

pub(super) struct Settings<'a> {
    /// Whether the vocabulary's ranking knows jobs and related skills.
    pub reads_jobs: bool,
    /// Whether related skills and similar occupations are left out.
    pub is_exact: bool,
    /// Whether own words are left out too.
    pub are_claims_only: bool,
    /// Occupations and skills to strike out of every job.
    pub struck: Vec<(&'a str, Span)>,
}

impl<'a> Settings<'a> {
    /// Takes these terms out of `tokens`.
    pub fn take(tokens: &mut Vec<Token<'a>>, vocabulary: &Vocabulary) -> Result<Self, QueryError> {
        let mut settings = Settings {
            reads_jobs: vocabulary.ranks_jobs(),
            is_exact: false,
            are_claims_only: false,
            struck: Vec::new(),
        };
        for token in std::mem::take(tokens) {
            match token.kind {
                TokenKind::Filter { key, value, value_span } if key.eq_ignore_ascii_case("match") => {
                    let is_claims = value.eq_ignore_ascii_case("claims");
                    if !is_claims && !value.eq_ignore_ascii_case("exact") {
                        return Err(error(
                            value_span,
                            Mistake::UnknownMatch,
                            &["exact", "claims"],
                            "match:exact",
                        ));
                    }
                    settings.is_exact = true;
                    settings.are_claims_only |= is_claims;
                }
                TokenKind::Filter { key, value, value_span } if key.eq_ignore_ascii_case("without") => {
                    settings.struck.push((value, value_span));
                }
                _ => {
                    tokens.push(token);
                    continue;
                }
            }
            if tokens.last().is_some_and(|before| matches!(before.kind, TokenKind::Not | TokenKind::Tilde)) {
                return Err(error(token.span, Mistake::NegatedSetting, &[], "write it on its own"));
            }
            tokens.pop_if(|before| before.kind == TokenKind::And);
        }
        Ok(settings)
    }
}
