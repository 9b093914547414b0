//! Operators and parentheses, whatever the terms are: recursive descent that goes no deeper than [`QUERY_DEPTH_MAX`].

use super::{
    Mistake, Tree,
    error::{QueryError, error, too_large},
    lexer::{Span, Token, TokenKind},
};
use crate::limits::{QUERY_DEPTH_MAX, QUERY_NODES_MAX};

pub(super) const TERMS: [&str; 4] = ["a skill", "a filter such as region:DE", "text in quotation marks", "("];
const OPERATORS: [&str; 3] = ["AND", "OR", "another term"];

/// Where a term begins.
#[derive(Clone, Copy)]
pub(super) struct Place<'a> {
    pub token: Token<'a>,
    /// The index of the token after that.
    pub next: usize,
    /// Whether the term excludes.
    pub is_negated: bool,
    /// How many parentheses are open.
    pub depth: usize,
}

/// The alternatives of a text. `term` reads a term, and returns it with the index of the token after it.
pub(super) fn read<'a, T>(
    tokens: &[Token<'a>],
    term: &mut dyn FnMut(Place<'a>) -> Result<(T, usize), QueryError>,
) -> Result<Vec<(Tree<T>, Span)>, QueryError> {
    let mut grammar = Grammar { tokens, term, next: 0, terms: 0, is_negated: false };
    let alternatives = grammar.alternatives(0)?;
    match grammar.peek() {
        None => Ok(alternatives),
        Some(token) => Err(error(token.span, Mistake::UnopenedParenthesis, &[], "")),
    }
}

/// One tree of alternatives.
pub(super) fn one_of<T>(alternatives: Vec<(Tree<T>, Span)>) -> Tree<T> {
    Tree::joined(alternatives.into_iter().map(|(tree, _)| tree).collect(), Tree::Any)
}

struct Grammar<'g, 'a, T> {
    tokens: &'g [Token<'a>],
    term: &'g mut dyn FnMut(Place<'a>) -> Result<(T, usize), QueryError>,
    next: usize,
    terms: usize,
    is_negated: bool,
}

impl<'a, T> Grammar<'_, 'a, T> {
    fn peek(&self) -> Option<Token<'a>> {
        self.tokens.get(self.next).copied()
    }

    fn advance_if(&mut self, kind: TokenKind<'_>) -> bool {
        let is_next = self.peek().is_some_and(|token| token.kind == kind);
        self.next += usize::from(is_next);
        is_next
    }

    /// Terms side by side must all be met, so these add nothing.
    fn skip_marks(&mut self) {
        while self.advance_if(TokenKind::Comma) || self.advance_if(TokenKind::Plus) {}
    }

    /// Where the next token is, or the end.
    fn here(&self) -> Span {
        let end = Span { at: self.tokens.last().map_or(0, |token| token.span.end()), length: 0 };
        self.peek().map_or(end, |token| token.span)
    }

    fn unexpected(&self, expected: &[&str]) -> QueryError {
        let (found, hint) = match self.peek().map(|token| token.kind) {
            None if self.tokens.is_empty() => (Mistake::Empty, "rust>=3 AND kubernetes region:DE"),
            None => (Mistake::EndsEarly, "rust>=3 AND kubernetes region:DE"),
            Some(TokenKind::Compare(_)) if self.next == 0 => (Mistake::ComparisonFirst, "rust>=3"),
            Some(TokenKind::Compare(_)) => (Mistake::StrayComparison, "rust>=3, or a range: rust=2..4"),
            Some(TokenKind::Close) => (Mistake::EarlyParenthesis, ""),
            Some(TokenKind::Dash) => {
                return error(self.here(), Mistake::DashAlone, &[], "-java, or NOT java");
            }
            Some(_) => (Mistake::OperatorFirst, "rust OR go; in quotation marks it is a word"),
        };
        error(self.here(), found, expected, hint)
    }

    /// `conjunction { OR conjunction }`
    fn alternatives(&mut self, depth: usize) -> Result<Vec<(Tree<T>, Span)>, QueryError> {
        let mut found = vec![self.conjunction(depth)?];
        while self.advance_if(TokenKind::Or) {
            found.push(self.conjunction(depth)?);
        }
        Ok(found)
    }

    /// `term { [AND] term }`
    fn conjunction(&mut self, depth: usize) -> Result<(Tree<T>, Span), QueryError> {
        let start = self.here();
        let mut parts = vec![self.negation(depth)?];
        loop {
            self.skip_marks();
            match self.peek().map(|token| token.kind) {
                None | Some(TokenKind::Or | TokenKind::Close) => break,
                Some(TokenKind::Compare(_)) => return Err(self.unexpected(&OPERATORS)),
                Some(kind) => self.next += usize::from(kind == TokenKind::And),
            }
            parts.push(self.negation(depth)?);
        }
        let last = self.tokens.get(self.next.saturating_sub(1)).map_or(start, |token| token.span);
        Ok((Tree::joined(parts, Tree::All), start.through(last)))
    }

    /// `{ NOT } ( parentheses | term )`
    fn negation(&mut self, depth: usize) -> Result<Tree<T>, QueryError> {
        self.skip_marks();
        let mut negated = false;
        while self.advance_if(TokenKind::Not) {
            negated = !negated;
        }
        self.is_negated ^= negated;
        let tree = self.operand(depth)?;
        self.is_negated ^= negated;
        Ok(if negated { Tree::Not(Box::new(tree)) } else { tree })
    }

    fn operand(&mut self, depth: usize) -> Result<Tree<T>, QueryError> {
        let Some(token) = self.peek() else { return Err(self.unexpected(&TERMS)) };
        if token.kind == TokenKind::Open {
            return self.parentheses(token.span, depth + 1);
        }
        if !token.kind.begins_term() {
            return Err(self.unexpected(&TERMS));
        }
        self.terms += 1;
        if self.terms > QUERY_NODES_MAX {
            return Err(too_large(token.span, Mistake::ManyTerms));
        }
        let (term, next) =
            (self.term)(Place { token, next: self.next + 1, is_negated: self.is_negated, depth })?;
        self.next = next;
        Ok(Tree::Term(term))
    }

    fn parentheses(&mut self, opened: Span, depth: usize) -> Result<Tree<T>, QueryError> {
        if depth > QUERY_DEPTH_MAX {
            return Err(too_large(opened, Mistake::ManyParentheses));
        }
        self.next += 1;
        let alternatives = self.alternatives(depth)?;
        match self.advance_if(TokenKind::Close) {
            true => Ok(one_of(alternatives)),
            false => Err(error(opened, Mistake::UnclosedParenthesis, &[], "(rust OR go)")),
        }
    }
}
