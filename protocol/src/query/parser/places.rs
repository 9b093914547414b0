//! Places in the text of a query: `within:"Bremen + 30 km"`, and a town at the end of plain words.

use super::{Parser, error, filter::shown, jobs};
use crate::{
    limits::QUERY_NODES_MAX,
    place::{self, Lookup, Town, Within},
    query::{
        Expr, QueryError, QueryErrorKind,
        lexer::{self, Span, Token, TokenKind},
        places,
    },
    titles,
    vocabulary::Vocabulary,
};

/// The key under which a place stands among the tokens, typed or not.
pub(super) const WITHIN: &str = "within";
/// Words of a town with its state and country.
const TOWN_WORDS: usize = 8;
/// Inhabitants from which a word in lower case, or one that several towns share, is taken for a town.
const WELL_KNOWN: u32 = 100_000;
/// Towns that an error lists.
const CHOICES: usize = 8;
const PREPOSITIONS: [&str; 5] = ["in", "near", "around", "bei", "um"];

/// The places of a query as tokens, and its text with spaces for them, so that no job title includes one.
pub(super) fn take<'s>(source: &'s str, vocabulary: &Vocabulary) -> (Vec<Token<'s>>, String) {
    let plain = jobs::without_marks(source);
    let mut tokens = lexer::tokens(&plain).unwrap_or_default();
    if tokens.len() > 4 * QUERY_NODES_MAX {
        tokens.clear();
    }
    let text = |span: Span| &source[span.at..span.end()];
    let (mut found, mut rest) = (Vec::new(), source.to_owned());
    let mut blank = |from: usize, to: usize| rest.replace_range(from..to, &" ".repeat(to - from));
    // Filters that a client appended to a title.
    while let [.., before, Token { kind: TokenKind::Filter { key, value_span, .. }, span }] = tokens[..]
        && [WITHIN, "hours"].contains(&key)
        && before.kind != TokenKind::Not
    {
        let (key, value) =
            (text(Span { at: span.at, length: key.len() }), text(value_span).trim_matches('"'));
        found.push(Token { kind: TokenKind::Filter { key, value, value_span }, span });
        blank(span.at, span.end());
        tokens.pop();
    }
    let is_word = |at: usize| matches!(tokens.get(at).map(|token| token.kind), Some(TokenKind::Word(_)));
    for last in (0..tokens.len()).filter(|at| is_word(*at) && !is_word(at + 1)) {
        let mut first = (0..last).rev().find(|at| !is_word(*at)).map_or(0, |at| at + 1);
        let before = first.checked_sub(1).map(|at| tokens[at].kind);
        first +=
            usize::from(matches!(before, Some(TokenKind::Not | TokenKind::Tilde | TokenKind::Compare(_))));
        let has_level = matches!(tokens.get(last + 1).map(|token| token.kind), Some(TokenKind::Compare(_)));
        let words = &tokens[first..=last];
        let Some(start) = town_start(words, source, vocabulary).filter(|_| !has_level) else { continue };
        let span = words[start].span.through(tokens[last].span);
        found.push(Token {
            kind: TokenKind::Filter { key: WITHIN, value: text(span), value_span: span },
            span,
        });
        let has_preposition = start > 0 && PREPOSITIONS.contains(&text(words[start - 1].span));
        let kept = (first + start - usize::from(has_preposition)).checked_sub(1);
        blank(kept.map_or(0, |at| tokens[at].span.end()), span.end());
    }
    (found, rest)
}

/// The word at which a town begins that ends these words. A name that also belongs to a skill or a title is none, unless a
/// distance follows.
fn town_start(words: &[Token<'_>], source: &str, vocabulary: &Vocabulary) -> Option<usize> {
    let (begin, end) = (words.first()?.span.at, words.last()?.span.end());
    let distance = place::split_distance(&source[begin..end]).filter(|_| source[begin..end].ends_with("km"));
    let town_end = distance.map_or(end, |(town, _)| begin + town.len());
    let count = words.iter().take_while(|word| word.span.at < town_end).count();
    let from = |at: usize| &source[words[at].span.at..town_end];
    let mut starts = count.saturating_sub(TOWN_WORDS)..count;
    if distance.is_some() {
        // After a plus, an unknown town is an error.
        let unknown = count.checked_sub(1).filter(|_| source[town_end..end].contains('+'));
        return starts.find(|at| place::by_own_name(from(*at)).is_some()).or(unknown);
    }
    // Asked first, since it spares most queries the gazetteer.
    if starts.clone().any(|at| vocabulary.meaning(from(at)).is_some()) {
        return None;
    }
    let is_ordinary = |name: &str| {
        vocabulary.meaning(name).is_some()
            || titles::is_title_word(name)
            || !vocabulary.about(name).is_empty()
    };
    starts.find(|at| {
        let is_capitalised = from(*at).starts_with(char::is_uppercase);
        let town = match place::by_own_name(from(*at)) {
            Some(Lookup::Found(town)) if is_capitalised => {
                Some(town).filter(|town| is_meant(from(*at), *town))
            }
            Some(Lookup::Found(town)) => Some(town).filter(|town| town.inhabitants() >= WELL_KNOWN),
            Some(Lookup::Ambiguous(towns)) => {
                towns.first().copied().filter(|town| town.inhabitants() >= WELL_KNOWN)
            }
            _ => None,
        };
        let is_announced = *at > 0
            && is_capitalised
            && PREPOSITIONS.iter().any(|word| words[at - 1].kind == TokenKind::Word(word));
        town.is_some_and(|town| is_announced || !is_ordinary(town.name(false)) && !titles::is_known(from(0)))
    })
}

/// Whether a name among plain words means this town. Yorkshire is a small town in Virginia, and Surrey a city in Canada.
fn is_meant(name: &str, town: Town) -> bool {
    let is_region_elsewhere =
        || place::country(name).found().is_some_and(|region| !town.region().contains(&region));
    name.contains(',') || town.inhabitants() >= place::INHABITANTS_ALONE && !is_region_elsewhere()
}

impl Parser<'_> {
    /// People whose area is near a town.
    pub(super) fn within(&mut self, value: &str, span: Span) -> Result<Expr, QueryError> {
        let refuse = |found: String, towns: &[Town], hint: &str| QueryError {
            kind: QueryErrorKind::Value,
            expected: towns.iter().take(CHOICES).map(|town| format!("within:\"{town}\"")).collect(),
            ..error(span, &found, &[], hint)
        };
        let (name, km) = match place::split_distance(value) {
            Some((name, digits)) => (name, digits.parse().unwrap_or(u32::MAX)),
            None => (value, Within::KM_DEFAULT),
        };
        if km > Within::KM_MAX {
            let found = format!("a distance of more than {} km", Within::KM_MAX);
            return Err(refuse(found, &[], "a smaller distance, or a country such as region:DE"));
        }
        let town = match place::find(name) {
            Lookup::Found(town) => town,
            Lookup::Ambiguous(towns) => {
                let found = format!("`{}` is the name of {} towns", shown(name), towns.len());
                return Err(refuse(found, &towns, "one of these, or add the state or country"));
            }
            Lookup::Unknown(similar) => {
                let found = format!("`{}` is no known town", shown(name));
                return Err(refuse(
                    found,
                    &similar,
                    "the nearest larger town, as in within:\"Bremen + 30 km\"",
                ));
            }
        };
        self.notes
            .push(format!("lives within about {km} km of {town}; people who publish no area are left out"));
        Ok(places::within(Within::new(town, km)))
    }
}
