//! A query's text as tokens, each with its place.

use super::{
    Mistake,
    error::{QueryError, error},
};
use crate::titles;

/// Any of these opens a phrase, and any closes it.
const QUOTES: [char; 7] = ['"', '“', '”', '„', '‟', '«', '»'];
/// Word processors put the others in place of the first.
const DASHES: [char; 4] = ['-', '–', '—', '−'];

/// A piece of the text, in bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Span {
    pub at: usize,
    pub length: usize,
}

impl Span {
    pub(super) const fn end(self) -> usize {
        self.at + self.length
    }

    /// From the beginning of this to the end of `last`.
    pub(super) const fn through(self, last: Span) -> Span {
        Span { at: self.at, length: last.end().saturating_sub(self.at) }
    }
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Token<'a> {
    pub kind: TokenKind<'a>,
    pub span: Span,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum TokenKind<'a> {
    Open,
    Close,
    And,
    Or,
    /// `NOT`, or a dash right before a term.
    Not,
    /// A comma or a semicolon.
    Comma,
    /// `+` right before a term.
    Plus,
    /// A dash before a space, which only a job title may have.
    Dash,
    /// `~` right before a skill.
    Tilde,
    Word(&'a str),
    /// The text between quotation marks.
    Phrase(&'a str),
    /// The text between angle brackets.
    Uri(&'a str),
    Compare(Comparison),
    /// `key:value`; the value may be a phrase.
    Filter {
        key: &'a str,
        value: &'a str,
        value_span: Span,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Comparison {
    AtLeast,
    Above,
    Equal,
    AtMost,
    Below,
}

impl TokenKind<'_> {
    pub(super) const fn is_word(self) -> bool {
        matches!(self, TokenKind::Word(_))
    }

    pub(super) const fn begins_term(self) -> bool {
        use TokenKind::{Filter, Phrase, Tilde, Uri, Word};
        matches!(self, Tilde | Word(_) | Phrase(_) | Uri(_) | Filter { .. })
    }

    /// The operator that a word is, unless it is part of a name.
    pub(super) fn spelled(self) -> Option<Self> {
        let TokenKind::Word(word) = self else { return None };
        match word.to_ascii_lowercase().as_str() {
            "and" | "&" | "&&" | "+" => Some(TokenKind::And),
            "or" => Some(TokenKind::Or),
            "not" => Some(TokenKind::Not),
            _ => None,
        }
    }
}

/// Reads the whole text.
pub(super) fn tokens(source: &str) -> Result<Vec<Token<'_>>, QueryError> {
    Lexer { source, at: 0, has_filters: true }.all()
}

/// The same for a text without filters and levels, whose signs are then parts of words.
pub(super) fn plain_tokens(source: &str) -> Result<Vec<Token<'_>>, QueryError> {
    Lexer { source, at: 0, has_filters: false }.all()
}

/// The tokens without the punctuation that a job title or a place may have; none if it cannot be read.
pub(super) fn unmarked_tokens(source: &str) -> Vec<Token<'_>> {
    let mut tokens = tokens(source).unwrap_or_default();
    tokens.retain(|token| !matches!(token.kind, TokenKind::Comma | TokenKind::Dash));
    tokens
}

/// Makes operators of the words that [spell](TokenKind::spelled) one.
pub(super) fn spell_operators(tokens: &mut [Token<'_>]) {
    tokens.iter_mut().for_each(|token| token.kind = token.kind.spelled().unwrap_or(token.kind));
}

/// The text with spaces for its gender marks, such as `F/H`.
pub(super) fn without_gender_marks(source: &str) -> String {
    let blank = |word: &str| {
        if titles::is_gender_mark(word.trim_end()) { " ".repeat(word.len()) } else { word.to_owned() }
    };
    source.split_inclusive(' ').map(blank).collect()
}

struct Lexer<'a> {
    source: &'a str,
    at: usize,
    has_filters: bool,
}

impl<'a> Lexer<'a> {
    fn all(mut self) -> Result<Vec<Token<'a>>, QueryError> {
        let mut tokens = Vec::new();
        while let Some(token) = self.next()? {
            tokens.push(token);
        }
        Ok(tokens)
    }

    fn rest(&self) -> &'a str {
        &self.source[self.at..]
    }

    fn next(&mut self) -> Result<Option<Token<'a>>, QueryError> {
        self.at = self.source.len() - self.rest().trim_start().len();
        let start = self.at;
        let mut chars = self.rest().chars();
        let (Some(first), second) = (chars.next(), chars.next()) else { return Ok(None) };
        let is_attached = second.is_some_and(|c| !c.is_whitespace());
        let kind = match first {
            '(' => self.take(1, TokenKind::Open),
            ')' => self.take(1, TokenKind::Close),
            ',' | ';' => self.take(1, TokenKind::Comma),
            '|' => self.take(if second == Some('|') { 2 } else { 1 }, TokenKind::Or),
            // Before a digit it is that of `Leeds +10 miles`.
            '+' if is_attached && !second.is_some_and(|c| c.is_ascii_digit()) => {
                self.take(1, TokenKind::Plus)
            }
            _ if DASHES.contains(&first) => {
                self.take(first.len_utf8(), if is_attached { TokenKind::Not } else { TokenKind::Dash })
            }
            _ if QUOTES.contains(&first) => TokenKind::Phrase(self.enclosed(&QUOTES)?.trim()),
            _ if !self.has_filters => self.word()?,
            '~' => self.take(1, TokenKind::Tilde),
            // A URI begins with a letter, a level does not.
            '<' if second.is_some_and(|c| c.is_ascii_alphabetic()) => TokenKind::Uri(self.enclosed(&['>'])?),
            '<' if second == Some('=') => self.take(2, TokenKind::Compare(Comparison::AtMost)),
            '<' => self.take(1, TokenKind::Compare(Comparison::Below)),
            '>' if second == Some('=') => self.take(2, TokenKind::Compare(Comparison::AtLeast)),
            '>' => self.take(1, TokenKind::Compare(Comparison::Above)),
            '=' => self.take(1, TokenKind::Compare(Comparison::Equal)),
            _ => self.word()?,
        };
        Ok(Some(Token { kind, span: Span { at: start, length: self.at - start } }))
    }

    fn take(&mut self, bytes: usize, kind: TokenKind<'a>) -> TokenKind<'a> {
        self.at += bytes;
        kind
    }

    /// The text from after the opening mark up to one of `closing`.
    fn enclosed(&mut self, closing: &[char]) -> Result<&'a str, QueryError> {
        let opening = Span { at: self.at, length: self.rest().chars().next().map_or(0, char::len_utf8) };
        let inside = &self.source[opening.end()..];
        match inside.match_indices(closing).next() {
            Some((length, mark)) => {
                self.at = opening.end() + length + mark.len();
                Ok(&inside[..length])
            }
            None if closing == ['>'] => {
                Err(error(opening, Mistake::UnclosedAddress, &[], "<URI of a skill>, or rust<3"))
            }
            None => Err(error(opening, Mistake::UnclosedQuotation, &[], "\"machine learning\"")),
        }
    }

    fn word(&mut self) -> Result<TokenKind<'a>, QueryError> {
        let (rest, start, has_filters) = (self.rest(), self.at, self.has_filters);
        // The value of a filter may be a list: `issuer:A|B`.
        let mut is_value = false;
        let ends = |c: char| {
            is_value |= has_filters && c == ':';
            c.is_whitespace()
                || QUOTES.contains(&c)
                || "(),;".contains(c)
                || has_filters && "<>=".contains(c)
                || c == '|' && !is_value
        };
        let word = &rest[..rest.find(ends).unwrap_or(rest.len())];
        self.at += word.len();
        match word {
            "AND" | "UND" => return Ok(TokenKind::And),
            "OR" | "ODER" => return Ok(TokenKind::Or),
            "NOT" | "NICHT" => return Ok(TokenKind::Not),
            _ => {}
        }
        let Some((key, value)) = word.split_once(':').filter(|(key, _)| has_filters && !key.is_empty())
        else {
            return Ok(TokenKind::Word(word));
        };
        let value_at = start + key.len() + 1;
        if value.is_empty() && self.rest().starts_with(QUOTES) {
            // Canonical text has straight marks, and a job's words may hold others.
            let is_straight = self.rest().strip_prefix('"').is_some_and(|inside| inside.contains('"'));
            let value = self.enclosed(if is_straight { &QUOTES[..1] } else { &QUOTES })?;
            let value_span = Span { at: value_at, length: self.at - value_at };
            return Ok(TokenKind::Filter { key, value, value_span });
        }
        Ok(TokenKind::Filter { key, value, value_span: Span { at: value_at, length: value.len() } })
    }
}
