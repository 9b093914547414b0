//! Signs and words that are operators unless they belong to a name: `and`, `&`, a slash, a comma.

use super::{
    jobs,
    names::{NAME_WORDS_MAX, spelling},
};
use crate::{
    extraction::phrased,
    limits::QUERY_NODES_MAX,
    query::lexer::{self, Span, Token, TokenKind},
    titles,
    vocabulary::{Meaning, Vocabulary},
    wording,
};

/// Words and marks of the longest labels.
const LABEL_TOKENS_MAX: usize = 24;

/// The tokens in which every operator is one.
pub(super) fn read<'a>(
    mut tokens: Vec<Token<'a>>,
    source: &'a str,
    vocabulary: &Vocabulary,
) -> Vec<Token<'a>> {
    // So many are refused as too many terms, and are not worth looking up.
    if tokens.len() > 4 * QUERY_NODES_MAX {
        lexer::spell_operators(&mut tokens);
        return tokens;
    }
    let reader = Reader { source, vocabulary };
    reader.join_names(&mut tokens);
    reader.keep_in_titles(&mut tokens);
    lexer::spell_operators(&mut tokens);
    reader.commas(&reader.slashes(&tokens))
}

/// Whether an operator, a quotation mark or a star applies to words. Filters may stand beside a job title in any way.
pub(super) fn is_strict(tokens: &[Token<'_>]) -> bool {
    let kinds = tokens.iter().map(|token| token.kind);
    let kinds = kinds.filter(|kind| !matches!(kind, TokenKind::Open | TokenKind::Close | TokenKind::Comma));
    let kinds: Vec<TokenKind<'_>> = kinds.collect();
    let is_filter = |kind: Option<&TokenKind<'_>>| matches!(kind, Some(TokenKind::Filter { .. }));
    (0..kinds.len()).any(|at| {
        let before = kinds[..at].last();
        let after = || kinds[at + 1..].iter().find(|kind| **kind != TokenKind::Not);
        match kinds[at] {
            TokenKind::Word(word) => word.contains('*'),
            TokenKind::Phrase(_) => before != Some(&TokenKind::Tilde),
            TokenKind::Not | TokenKind::Plus => !is_filter(after()),
            TokenKind::And => !is_filter(before) && !is_filter(after()),
            TokenKind::Or => !(is_filter(before) && is_filter(after())),
            _ => false,
        }
    })
}

struct Reader<'a, 'v> {
    source: &'a str,
    vocabulary: &'v Vocabulary,
}

impl<'a> Reader<'a, '_> {
    fn text(&self, from: usize, to: usize) -> &'a str {
        self.source[from..to].trim()
    }

    fn word(&self, from: usize, to: usize) -> Token<'a> {
        Token { kind: TokenKind::Word(self.text(from, to)), span: Span { at: from, length: to - from } }
    }

    /// Makes one word of each name that holds such a sign or word, or is long: `health and safety`, `Go (programming)`.
    fn join_names(&self, tokens: &mut Vec<Token<'a>>) {
        let is_mark =
            |token: &Token<'_>| matches!(token.kind, TokenKind::Comma | TokenKind::Open | TokenKind::Close);
        let is_link = |token: &Token<'_>| is_mark(token) || token.kind.spelled().is_some();
        let mut first = 0;
        while first < tokens.len() {
            let run = tokens[first..].iter().take_while(|token| token.kind.is_word() || is_mark(token));
            let run = &tokens[first..first + run.take(LABEL_TOKENS_MAX).count()];
            let last = (2..run.len()).rev().find(|last| {
                !is_link(&run[0])
                    && (!is_link(&run[*last]) || run[*last].kind == TokenKind::Close)
                    && (*last >= NAME_WORDS_MAX || run[..*last].iter().any(is_link))
                    && self.is_one_name(&run[..=*last])
            });
            if let Some(last) = last {
                let word = self.word(run[0].span.at, run[last].span.end());
                tokens.drain(first + 1..=first + last);
                tokens[first] = word;
            }
            first += 1;
        }
    }

    /// Drops each AND that only joins two fields of one job, as in `Manager - Risk & Compliance`. It stays beside a whole title or
    /// a product.
    fn keep_in_titles(&self, tokens: &mut Vec<Token<'a>>) {
        let is_and = |token: &Token<'_>| token.kind.spelled() == Some(TokenKind::And);
        let is_plain = |token: &Token<'_>| token.kind.is_word() && token.kind.spelled().is_none();
        let is_in_title = |token: &Token<'_>| {
            use TokenKind::{Close, Comma, Dash, Open};
            is_plain(token) || is_and(token) || matches!(token.kind, Comma | Dash | Open | Close)
        };
        let length = tokens.iter().take_while(|token| is_in_title(token)).count();
        let (title, rest) = tokens.split_at(length);
        let is_field = |at: usize| {
            let left = &title[at - title[..at].iter().rev().take_while(|token| is_plain(token)).count()..at];
            let right =
                &title[at + 1..][..title[at + 1..].iter().take_while(|token| is_plain(token)).count()];
            let is_part = |side: &str| !titles::is_known(side) && !jobs::has_product(side, self.vocabulary);
            self.words(left).is_some_and(|left| !titles::ends_in_person(left) && is_part(left))
                && self.words(right).is_some_and(is_part)
        };
        let ands: Vec<usize> = (0..length).filter(|at| is_and(&title[*at])).collect();
        let is_job = |text: &str| titles::has_english_head(text) && jobs::names_job(text, self.vocabulary);
        if self.vocabulary.ranks_jobs()
            && !ands.is_empty()
            && !is_strict(rest)
            && ands.iter().all(|at| is_field(*at))
            && self.words(title).is_some_and(is_job)
        {
            ands.into_iter().rev().for_each(|at| _ = tokens.remove(at));
        }
    }

    /// The text from the first of some tokens to the last.
    fn words(&self, tokens: &[Token<'_>]) -> Option<&'a str> {
        Some(self.text(tokens.first()?.span.at, tokens.last()?.span.end()))
    }

    fn is_one_name(&self, run: &[Token<'_>]) -> bool {
        let Some(text) = self.words(run) else { return false };
        let name = spelling(text);
        if self.vocabulary.meaning(&name).is_some() {
            return true;
        }
        // Titles and phrases are known in any order and without small words: `chef not pastry` would be one.
        let is_plain = |token: &Token<'_>| {
            token.kind.is_word() && token.kind.spelled().is_none_or(|kind| kind == TokenKind::And)
        };
        let is_title = || {
            titles::is_known(&name) && name.to_lowercase().split(" and ").any(|side| !titles::is_title(side))
        };
        let is_listed = || {
            phrased(&name, self.vocabulary).is_some()
                || self.vocabulary.licence_named(&name).is_some()
                || is_title()
        };
        run.len() <= NAME_WORDS_MAX
            && run.iter().all(is_plain)
            && (wording::words(text).count() == 1 || self.vocabulary.ranks_jobs() && is_listed())
    }

    fn is_title(&self, name: &str) -> bool {
        self.vocabulary.ranks_jobs() && jobs::is_known_title(name, self.vocabulary)
    }

    fn is_skill(&self, name: &str) -> bool {
        matches!(self.vocabulary.meaning(name), Some(Meaning::Skill(_) | Meaning::OneOf(_)))
            || phrased(name, self.vocabulary).is_some()
    }

    fn is_known(&self, name: &str) -> bool {
        !name.is_empty() && (self.is_skill(name) || self.is_title(name))
    }

    /// A slash between two known names is OR, and binds them alone: `Java/Python SQL`. Any other is a space.
    fn slashes(&self, tokens: &[Token<'a>]) -> Vec<Token<'a>> {
        let (mut read, mut rest) = (Vec::new(), tokens);
        while let [token, after @ ..] = rest {
            rest = after;
            match self.slash(*token, &mut read, after) {
                Some(taken) => rest = &after[taken..],
                None => read.extend(Some(*token).filter(|token| token.kind != TokenKind::Word("/"))),
            }
        }
        read
    }

    /// Adds the alternatives that the slashes of a word divide, and says how many of the following tokens they took.
    fn slash(&self, token: Token<'a>, read: &mut Vec<Token<'a>>, after: &[Token<'a>]) -> Option<usize> {
        let TokenKind::Word(word) = token.kind else { return None };
        let slashes: Vec<usize> = word.match_indices('/').map(|(at, _)| token.span.at + at).collect();
        let (first, last) = (*slashes.first()?, *slashes.last()?);
        let is_plain =
            |token: &&Token<'_>| matches!(token.kind, TokenKind::Word(word) if !word.contains('/'));
        let before = read.iter().rev().take_while(is_plain).take(NAME_WORDS_MAX).count();
        let following = after.iter().take_while(is_plain).take(NAME_WORDS_MAX).count();
        let start = |words: usize| if words == 0 { token.span.at } else { read[read.len() - words].span.at };
        let end = |words: usize| if words == 0 { token.span.end() } else { after[words - 1].span.end() };
        let is_whole = |left: usize| {
            let is_name = |name: &str| {
                self.vocabulary.meaning(name).is_some() || phrased(name, self.vocabulary).is_some()
            };
            (0..=following).any(|right| is_name(self.text(start(left), end(right))))
        };
        if word != "/" && (0..=before).any(is_whole)
            || !slashes.windows(2).all(|two| self.is_known(self.text(two[0] + 1, two[1])))
        {
            return None;
        }
        let is_chained = word.starts_with('/') && read.last().is_some_and(is_implied_close);
        let left = (0..=before).rev().find(|words| self.is_known(self.text(start(*words), first)));
        // In `Java/Python developer` the choice is between the skills.
        let is_of_skills = left.is_some_and(|words| !self.is_title(self.text(start(words), first)));
        let rights = || (0..=following).rev().map(|words| (words, self.text(last + 1, end(words))));
        let skill = rights().find(|(_, name)| is_of_skills && self.is_skill(name));
        let (right, _) = skill.or_else(|| rights().find(|(_, name)| self.is_known(name)))?;
        let end = end(right);
        if is_chained {
            read.pop();
        } else {
            let (left, from) = (left?, start(left?));
            read.truncate(read.len() - left);
            read.extend([implied(TokenKind::Open, from), self.word(from, first)]);
        }
        for (at, to) in slashes.iter().zip(slashes[1..].iter().chain([&end])) {
            read.extend([implied(TokenKind::Or, *at), self.word(at + 1, *to)]);
        }
        read.push(implied(TokenKind::Close, end));
        Some(right)
    }

    /// A comma between job titles is OR, and binds them alone: `nurse, midwife -agency`.
    fn commas(&self, tokens: &[Token<'a>]) -> Vec<Token<'a>> {
        let is_title = |words: &[Token<'_>]| self.words(words).is_some_and(|text| self.is_title(text));
        let (mut read, mut rest, mut ends_in_title) = (Vec::new(), tokens, false);
        while let [token, after @ ..] = rest {
            let before = read.iter().rev().take_while(|token: &&Token<'_>| token.kind.is_word()).count();
            let (start, (right, beyond)) =
                (read.len() - before, after.split_at(after.iter().take_while(|t| t.kind.is_word()).count()));
            ends_in_title = token.kind == TokenKind::Comma
                && (ends_in_title || is_title(&read[start..]))
                && is_title(right);
            if !ends_in_title {
                read.push(*token);
                rest = after;
                continue;
            }
            if before > 0 || read.pop_if(|last| is_implied_close(last)).is_none() {
                read.insert(start, implied(TokenKind::Open, read[start].span.at));
            }
            read.push(implied(TokenKind::Or, token.span.at));
            read.extend(right);
            read.extend(right.last().map(|last| implied(TokenKind::Close, last.span.end())));
            rest = beyond;
        }
        read
    }
}

/// A token that nobody typed.
const fn implied(kind: TokenKind<'_>, at: usize) -> Token<'_> {
    Token { kind, span: Span { at, length: 0 } }
}

fn is_implied_close(token: &Token<'_>) -> bool {
    token.kind == TokenKind::Close && token.span.length == 0
}
