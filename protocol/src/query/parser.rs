//! From text to a query: names become URIs here, and nowhere later.

use super::{
    Expr, IllegalQuery, JobFields, JobTerm, Mistake, Query, ReadTerm, Reading, SkillTerm, StrictTerm,
    TermKind, Tree,
    error::{QueryError, QueryErrorKind, check_length, error, too_large},
    filter::{self, shown},
    grammar::{self, Place},
    job_term,
    lexer::{self, Comparison, Span, Token, TokenKind},
    simplify::is_positive,
};
use crate::{
    limits::{JOB_REACH_MAX, QUERY_EXPANSION_MAX, SEARCH_CELLS_MAX},
    place,
    skill::{Level, SkillId},
    terms::Region,
    time::Timestamp,
    vocabulary::{Resolution, Vocabulary},
};

mod credentials;
mod jobs;
mod names;
mod operators;
mod places;
mod preferences;
mod settings;
mod strict;

use self::settings::Settings;

/// URIs that one job may add to a query; one skill may add a quarter as many. A query that gets too large is read again with less.
pub(super) const ROOMS: [usize; 8] = [JOB_REACH_MAX, 164, 140, 96, 60, 36, 18, 6];

/// What [`parse`] made of a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Parsed {
    /// The query.
    pub query: Query,
    /// How each term was understood.
    pub reading: Reading,
    /// Whether some `~skill` has more narrower skills than [`QUERY_EXPANSION_MAX`], so that some were left out.
    pub cut: bool,
}

/// Reads a query. `now` is the day that `available:now` means.
///
/// # Errors
/// [`QueryError`] says what is wrong, where, and what to try.
pub fn parse(source: &str, vocabulary: &Vocabulary, now: Timestamp) -> Result<Parsed, QueryError> {
    parse_with(source, vocabulary, now, &|_| None)
}

/// The same with further names of skills, such as those of another language. They count where the vocabulary has no such name.
///
/// # Errors
/// As [`parse`].
pub fn parse_with(
    source: &str,
    vocabulary: &Vocabulary,
    now: Timestamp,
    other_names: &dyn Fn(&str) -> Option<SkillId>,
) -> Result<Parsed, QueryError> {
    check_length(source)?;
    let text = Text { source, is_plain: false, vocabulary, other_names, now };
    if !vocabulary.ranks_jobs() {
        return text.parse(operators::read(lexer::tokens(source)?, source, vocabulary));
    }
    let unmarked = lexer::without_gender_marks(source);
    let (places, rest) = places::take(&unmarked, vocabulary);
    let tokens = operators::read(in_order(lexer::tokens(&rest)?, &places), &rest, vocabulary);
    // That of an `OR Nurse` is an operating room.
    let has_operator = operators::is_strict(&tokens[usize::from(rest.starts_with("OR "))..]);
    let text = Text { is_plain: !has_operator, ..text };
    // Only a title has a dash alone: `Executive/Representative - Health`.
    let is_marked = |token: &Token<'_>| token.kind == TokenKind::Dash;
    if has_operator && (!tokens.iter().any(is_marked) || operators::is_strict(&lexer::tokens(&rest)?)) {
        return text.parse(tokens);
    }
    let with_titles = |titles: &[Span]| {
        let mut others = rest.clone();
        titles.iter().for_each(|span| others.replace_range(span.at..span.end(), &" ".repeat(span.length)));
        let mut tokens = lexer::tokens(&others)?;
        tokens.extend(titles.iter().map(|&span| Token {
            kind: TokenKind::Filter { key: jobs::TITLE, value: &rest[span.at..span.end()], value_span: span },
            span,
        }));
        text.parse(operators::read(in_order(tokens, &places), &others, vocabulary))
    };
    let mut titles = jobs::title_spans(&rest, vocabulary);
    let is_skill = |name: &str| {
        names::is_skill_phrase(name, vocabulary)
            || other_names(name).is_some() && !crate::titles::is_known(name)
    };
    titles.retain(|span| !is_skill(&rest[span.at..span.end()]));
    with_titles(&titles).or_else(|refusal| {
        // A title is never refused for its punctuation: "(Senior) Buyer, Metals".
        let title = rest.trim_end();
        match !title.contains(['<', '>', '=', '~', ':', '"']) && jobs::names_job(title, vocabulary) {
            true => with_titles(&[Span { at: 0, length: title.len() }]),
            false => Err(refusal),
        }
    })
}

fn in_order<'a>(mut tokens: Vec<Token<'a>>, places: &[Token<'a>]) -> Vec<Token<'a>> {
    tokens.extend(places);
    tokens.sort_by_key(|token| token.span.at);
    tokens
}

/// A text, and what it is read with.
#[derive(Clone, Copy)]
struct Text<'a> {
    source: &'a str,
    /// Whether it has no operator, quotation mark or star.
    is_plain: bool,
    vocabulary: &'a Vocabulary,
    other_names: &'a dyn Fn(&str) -> Option<SkillId>,
    now: Timestamp,
}

impl Text<'_> {
    /// Reads its tokens as widely as the limits on a query's size and on shards allow.
    fn parse(self, mut tokens: Vec<Token<'_>>) -> Result<Parsed, QueryError> {
        let settings = Settings::take(&mut tokens, self.vocabulary)?;
        let read = |room| self.parse_with_room(&tokens, &settings, room);
        let fits = |outcome: &Result<Parsed, QueryError>| match outcome {
            Ok(parsed) => parsed
                .query
                .covering_skills(|id| self.vocabulary.idf(id))
                .is_none_or(|shards| shards.len() <= SEARCH_CELLS_MAX),
            Err(refusal) => refusal.kind != QueryErrorKind::TooLarge,
        };
        let rooms = ROOMS.into_iter().filter(|_| settings.reads_jobs && !settings.is_exact);
        rooms.map(read).find(fits).unwrap_or_else(|| read(0))
    }

    fn parse_with_room(
        self,
        tokens: &[Token<'_>],
        settings: &Settings<'_>,
        room: usize,
    ) -> Result<Parsed, QueryError> {
        let Text { source, is_plain, vocabulary, other_names, now } = self;
        let whole = Span { at: 0, length: source.len() };
        let mut parser = Parser {
            source,
            tokens,
            settings,
            is_plain,
            room,
            is_negated: false,
            used_strikes: Vec::new(),
            next: 0,
            vocabulary,
            other_names,
            now,
            read: ReadTerm::new("", 0, TermKind::Filter),
            topic: None,
            cut: false,
            nested_constraint: None,
        };
        let alternatives = grammar::read(tokens, &mut |place| parser.term(place))?;
        if let Some((_, span)) = alternatives.iter().find(|(tree, _)| !is_positive(&expression(tree))) {
            return Err(error(*span, Mistake::OnlyExcludes, &[], "rust -java"));
        }
        if let Some((name, span)) =
            settings.struck.iter().find(|(_, span)| !parser.used_strikes.contains(span))
        {
            return Err(error(
                *span,
                Mistake::NothingStruck(shown(name)),
                &[],
                "a name that --explain shows; to exclude people, write -NAME",
            ));
        }
        let tree = grammar::one_of(alternatives);
        let query = Query::new(expression(&tree)).map_err(|illegal| match illegal {
            IllegalQuery::BindsNothing => error(
                parser.nested_constraint.unwrap_or(whole),
                Mistake::BindsNothing,
                &[],
                "rust tier:issuer, (rust issuer:A) OR (rust tier:peer), or issuer:A|B",
            ),
            IllegalQuery::Condition => {
                error(whole, Mistake::NegatedCondition, &[], "ask for what the job needs: experience:3")
            }
            other => too_large(whole, Mistake::Illegal(other)),
        })?;
        Ok(Parsed { query, reading: tree.map(&|(_, read)| read.clone()), cut: parser.cut })
    }
}

fn expression(tree: &Tree<(Expr, ReadTerm)>) -> Expr {
    match tree {
        Tree::All(parts) => Expr::And(parts.iter().map(expression).collect()),
        Tree::Any(parts) => Expr::Or(parts.iter().map(expression).collect()),
        Tree::Not(part) => Expr::Not(Box::new(expression(part))),
        Tree::Term((expr, _)) => expr.clone(),
    }
}

/// Reads one term after another.
struct Parser<'a> {
    source: &'a str,
    tokens: &'a [Token<'a>],
    settings: &'a Settings<'a>,
    is_plain: bool,
    /// One of [`ROOMS`], or 0.
    room: usize,
    /// Whether the term at hand excludes people.
    is_negated: bool,
    /// The `without:` terms that struck something out.
    used_strikes: Vec<Span>,
    next: usize,
    vocabulary: &'a Vocabulary,
    other_names: &'a dyn Fn(&str) -> Option<SkillId>,
    now: Timestamp,
    /// How the term at hand is read.
    read: ReadTerm,
    /// Words side by side that labels have together, and the index of the token after them.
    topic: Option<(String, usize)>,
    cut: bool,
    /// The first tier or issuer in parentheses.
    nested_constraint: Option<Span>,
}

impl<'a> Parser<'a> {
    fn peek(&self) -> Option<Token<'a>> {
        self.tokens.get(self.next).copied()
    }

    fn has_levels(&self) -> bool {
        matches!(self.peek().map(|token| token.kind), Some(TokenKind::Compare(_)))
    }

    fn has_filter(&self, name: &str) -> bool {
        self.tokens.iter().any(
            |token| matches!(token.kind, TokenKind::Filter { key, .. } if key.eq_ignore_ascii_case(name)),
        )
    }

    /// A term with its reading, and the index of the token after it.
    fn term(
        &mut self,
        Place { token, next, is_negated, depth }: Place<'a>,
    ) -> Result<((Expr, ReadTerm), usize), QueryError> {
        (self.next, self.is_negated) = (next, is_negated);
        let expr = self.meaning(token, depth)?;
        let Span { at, length } = token.span.through(self.tokens[self.next - 1].span);
        let typed = match token.kind {
            TokenKind::Phrase(phrase) if self.next == next => phrase,
            _ => self.source[at..at + length].trim(),
        };
        let read = std::mem::replace(&mut self.read, ReadTerm::new("", 0, TermKind::Filter));
        Ok(((expr, ReadTerm { typed: typed.to_owned(), at, length, ..read }), self.next))
    }

    fn meaning(&mut self, token: Token<'a>, depth: usize) -> Result<Expr, QueryError> {
        match token.kind {
            TokenKind::Word(name) => self.words(name, token.span),
            TokenKind::Phrase(name) => self.named(name, token.span, true),
            TokenKind::Uri(list) => {
                let any_of = read_uris(list, token.span)?;
                let note = self.listed(&any_of);
                self.skill(any_of, note)
            }
            TokenKind::Filter { key, value, value_span } => match key.to_ascii_lowercase().as_str() {
                "credential" => self.credential(value, token.span),
                jobs::TITLE => self.title(value, value_span),
                job_term::KEY if value.contains('=') => self.canonical_job(value, value_span),
                super::strict::KEY => self.canonical_term(value, value_span),
                "near" => self.near(value, value_span),
                places::WITHIN => self.within(value, value_span),
                _ => {
                    if let Some(known) = self.address(token.span) {
                        return known;
                    }
                    // Like job titles, names of countries belong to the standard vocabulary, not to the grammar.
                    let is_name = self.settings.reads_jobs
                        && key.eq_ignore_ascii_case("region")
                        && value.parse::<Region>().is_err();
                    let country = is_name.then(|| place::country(value).found()).flatten();
                    let value = country.as_ref().map_or(value, Region::as_str);
                    let (expr, note) = filter::read(key, value, token.span, value_span, self.now)?;
                    if depth > 0 && expr.constrains_claims() {
                        self.nested_constraint.get_or_insert(token.span);
                    }
                    if matches!(expr, Expr::Text(_)) {
                        self.read.kind = TermKind::Words;
                    }
                    self.read.notes.push(note);
                    Ok(expr)
                }
            },
            _ => self.expanded_skill(token.span),
        }
    }

    fn canonical_job(&mut self, value: &str, span: Span) -> Result<Expr, QueryError> {
        let fields = read_job(value, span)?;
        let term = JobTerm::from(fields.clone());
        self.read_as_job(term.job());
        let (min, max) = self.noted_levels(term.job().describe(!fields.near.is_empty(), self.vocabulary))?;
        Ok(JobFields { min, max, ..fields }.into())
    }

    fn canonical_term(&mut self, value: &str, span: Span) -> Result<Expr, QueryError> {
        let term = StrictTerm::read(value, self.levels()?)
            .ok_or_else(|| error(span, Mistake::WrongTerm, &[], "words in quotation marks"))?;
        let kind = if term.named().is_empty() { TermKind::Words } else { TermKind::Skill };
        self.read.take_for(kind, term.named().to_vec(), self.vocabulary);
        let words = term.words().first().map(|words| format!("\"{words}\" among their own words"));
        let claims =
            (!term.named().is_empty()).then(|| format!("a claim of {}", names::some_of(&self.read.names)));
        self.read.notes.push(claims.into_iter().chain(words).collect::<Vec<_>>().join(", or "));
        Ok(term.into())
    }

    /// What follows `~`: a skill and those below it.
    fn expanded_skill(&mut self, tilde: Span) -> Result<Expr, QueryError> {
        let token = self.peek().filter(|token| token.span.at == tilde.end());
        self.next += usize::from(token.is_some());
        let (name, id) = match token.map(|token| (token.kind, token.span)) {
            Some((TokenKind::Word(first), span)) => {
                let unique = |name: &str| match self.vocabulary.exact(name) {
                    Some(Resolution::Unique(id)) => Some(id),
                    _ => None,
                };
                let mut runs = self.runs(first).into_iter();
                match runs.find_map(|(name, _, more)| unique(&name).map(|id| (name, id, more))) {
                    Some((name, id, more)) => {
                        self.next += more;
                        (name, id)
                    }
                    None => (first.to_owned(), self.one_skill(first, span)?),
                }
            }
            Some((TokenKind::Phrase(name), span)) => (name.to_owned(), self.one_skill(name, span)?),
            Some((TokenKind::Uri(list), span)) => match read_uris(list, span)?.as_slice() {
                [id] => (list.to_owned(), id.clone()),
                _ => return Err(error(span, Mistake::TildeOfSeveral, &["one skill"], "(~rust OR ~go)")),
            },
            Some((TokenKind::Filter { key: job_term::KEY, value, value_span }, span)) => {
                let job = JobTerm::from(read_job(value, value_span)?).job().clone();
                return self.job(job, "", span);
            }
            _ => {
                return Err(error(tilde, Mistake::TildeAlone, &[], "~\"computer programming\""));
            }
        };
        let (any_of, cut) = self.vocabulary.narrower(&id, QUERY_EXPANSION_MAX);
        self.cut |= cut;
        let narrower = any_of.len().saturating_sub(1);
        let more = if cut { "; it has more, which are left out" } else { "" };
        let label = self.vocabulary.label(&id);
        let note =
            format!("`~{}`: the skill {label} or one of {narrower} narrower skills{more}", shown(&name));
        self.with_related(any_of, note)
    }

    fn one_skill(&self, name: &str, span: Span) -> Result<SkillId, QueryError> {
        match self.vocabulary.resolve(name) {
            Resolution::Unique(id) => Ok(id),
            Resolution::Ambiguous(ids) => Err(self.ambiguous(name, span, &ids)),
            Resolution::Unknown { nearest } => Err(unknown(name, span, nearest)),
        }
    }

    fn skill(&mut self, mut any_of: Vec<SkillId>, note: String) -> Result<Expr, QueryError> {
        self.read.take_for(TermKind::Skill, any_of.iter().take(1).cloned().collect(), self.vocabulary);
        // A claim may name the skill as an earlier or a later version of its classification does.
        let same: Vec<SkillId> = any_of.iter().flat_map(|id| self.vocabulary.same(id)).cloned().collect();
        any_of.extend(same.into_iter().take(QUERY_EXPANSION_MAX.saturating_sub(any_of.len())));
        let (min, max) = self.noted_levels(note)?;
        Ok(Expr::Skill(SkillTerm { any_of, min, max }))
    }

    /// URIs that the term at hand may add. An exclusion adds none.
    const fn room(&self) -> usize {
        if self.is_negated { 0 } else { self.room }
    }

    /// Reads the levels of a term, and notes them with how it was understood.
    fn noted_levels(&mut self, note: String) -> Result<(Level, Level), QueryError> {
        let (min, max) = self.levels()?;
        self.read.notes.push(match (min, max) {
            (Level::MIN, Level::MAX) => note,
            (min, Level::MAX) => format!("{note} at level {min} or above"),
            (min, max) if min == max => format!("{note} at level {min}"),
            (min, max) => format!("{note} at level {min} to {max}"),
        });
        Ok((min, max))
    }

    /// `[ comparison level ]`
    fn levels(&mut self) -> Result<(Level, Level), QueryError> {
        let Some(Token { kind: TokenKind::Compare(comparison), span }) = self.peek() else {
            return Ok((Level::MIN, Level::MAX));
        };
        self.next += 1;
        let Some(Token { kind: TokenKind::Word(text), span: level_span }) = self.peek() else {
            let at = self.peek().map_or(span, |token| token.span);
            return Err(no_level(at, Mistake::MissingLevel));
        };
        let range = match (comparison, text.split_once("..")) {
            (Comparison::Equal, Some((min, max))) => read_digit(min).zip(read_digit(max)),
            (_, Some(_)) => None,
            (_, None) => read_digit(text).map(|n| match comparison {
                Comparison::AtLeast => (n, 5),
                Comparison::Above => (n + 1, 5),
                Comparison::Equal => (n, n),
                Comparison::AtMost => (1, n),
                Comparison::Below => (1, n.saturating_sub(1)),
            }),
        };
        let levels = range.and_then(|(min, max)| Level::try_from(min).ok().zip(Level::try_from(max).ok()));
        match levels.filter(|(min, max)| min <= max) {
            Some(levels) => {
                self.next += 1;
                Ok(levels)
            }
            None => Err(no_level(level_span, Mistake::NoLevel(shown(text)))),
        }
    }

    fn ambiguous(&self, name: &str, span: Span, ids: &[SkillId]) -> QueryError {
        let choices = ids.iter().take(Vocabulary::NEAREST_MAX);
        QueryError {
            expected: choices.map(|id| format!("<{id}> ({})", self.vocabulary.label(id))).collect(),
            ..error(span, Mistake::AmbiguousSkill(shown(name), ids.len()), &[], "one of these")
        }
    }
}

fn read_uris(list: &str, span: Span) -> Result<Vec<SkillId>, QueryError> {
    if list.split('|').count() > QUERY_EXPANSION_MAX {
        return Err(too_large(span, Mistake::ManySkills));
    }
    list.split('|').map(str::parse).collect::<Result<_, _>>().map_err(|e| {
        let expected = ["the URI of a skill"];
        error(span, Mistake::WrongAddress(format!("{e}")), &expected, "<urn:example:skill>")
    })
}

fn read_job(value: &str, span: Span) -> Result<JobFields, QueryError> {
    JobFields::read(value)
        .ok_or_else(|| error(span, Mistake::WrongJob, &[], "a job title, as in title:\"head baker\""))
}

/// One decimal digit.
fn read_digit(text: &str) -> Option<u8> {
    match text.as_bytes() {
        [digit @ b'0'..=b'9'] => Some(digit - b'0'),
        _ => None,
    }
}

fn no_level(span: Span, found: Mistake) -> QueryError {
    let expected = ["a level from 1 (novice) to 5 (expert)"];
    error(span, found, &expected, "rust>=3, or rust=2..4")
}

fn unknown(name: &str, span: Span, nearest: Vec<String>) -> QueryError {
    if filter::is_protected(name) {
        return filter::refuse_protected(name, span);
    }
    let hint = if filter::is_key(name) {
        format!("{}: with a colon", name.to_ascii_lowercase())
    } else if let Some(first) = nearest.first() {
        format!("\"{first}\"")
    } else {
        "a known skill's name, or its URI in angle brackets".into()
    };
    QueryError { expected: nearest, ..error(span, Mistake::UnknownSkill(shown(name)), &[], &hint) }
}
