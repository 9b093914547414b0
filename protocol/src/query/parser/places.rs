//! Places in the text of a query: `within:"Bremen + 30 km"`, and a town at the end of plain words, with or without a distance.

use super::{Parser, error, filter::shown};
use crate::{
    limits::QUERY_NODES_MAX,
    place::{self, Distance, Lookup, Radius, Town, Within},
    query::{
        Expr, Mistake, QueryError,
        lexer::{self, Span, Token, TokenKind},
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
/// Towns after a preposition. Alone, they are also direct current or Salesforce.
const INITIALS: [&str; 3] = ["DC", "LA", "SF"];
/// Towns even without one, although they have such initials.
const WITH_INITIALS: [&str; 3] = ["SF Bay Area", "Washington DC", "Washington, DC"];
/// Cities whose names occur in some skill or title, but hardly ever mean that. Model-labelled.
const CITIES: &str = "Accra|Austin|Bologna|Boston|Bradford|Graz|Hagen|Hamm|London|Madison|Manhattan|Memphis|Munich|\
    Oslo|Oxford|Paris|Seattle|Vienna";

/// The places of a query as tokens, and its text with spaces for them, so that no job title includes one.
pub(super) fn take<'s>(source: &'s str, vocabulary: &Vocabulary) -> (Vec<Token<'s>>, String) {
    let mut tokens = lexer::unmarked_tokens(source);
    // Other words that spell an operator may belong to a place: `Brighton and Hove + 10 miles`.
    for token in tokens.iter_mut().filter(|token| token.kind.spelled() == Some(TokenKind::Not)) {
        token.kind = TokenKind::Not;
    }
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
    // The state of `Portland, OR` is no operator.
    let end = tokens.last().map_or(0, |last| last.span.end());
    for token in tokens.iter_mut().filter(|token| token.kind == TokenKind::Or) {
        let after = source[token.span.end()..end].trim();
        let is_last =
            after.is_empty() || Radius::in_text(after).is_some_and(|radius| radius.before.is_empty());
        if is_last && source[..token.span.at].trim_end().ends_with(',') {
            token.kind = TokenKind::Word("OR");
        }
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

/// The word at which a place begins that ends these words. A name that also belongs to a skill or a title is none, unless it
/// has a distance.
fn town_start(words: &[Token<'_>], source: &str, vocabulary: &Vocabulary) -> Option<usize> {
    let (begin, end) = (words.first()?.span.at, words.last()?.span.end());
    let text = &source[begin..end];
    let radius = Radius::in_text(text)
        .filter(|radius| !radius.after.is_empty() || !text.ends_with(|c: char| c.is_ascii_digit()));
    let town_end = radius.as_ref().map_or(end, |radius| begin + radius.before.len());
    let count = words.iter().take_while(|word| word.span.at < town_end).count();
    let from = |at: usize| &source[words[at].span.at..town_end];
    let mut starts = count.saturating_sub(TOWN_WORDS)..count;
    let is_ordinary = |name: &str| {
        vocabulary.meaning(name).is_some()
            || titles::is_title_word(name)
            || !vocabulary.about(name).is_empty()
    };
    match radius {
        Some(Radius { after: "", .. }) => {
            // After a plus, an unknown town is an error.
            let unknown = count.checked_sub(1).filter(|_| source[town_end..end].contains('+'));
            let is_place = |name: &str| {
                place::by_own_name(name).is_some()
                    || is_clearly_postcode(name)
                    || place::is_name(name) && !is_ordinary(name)
            };
            return starts.find(|at| is_place(from(*at))).or(unknown);
        }
        Some(Radius { after, is_announced, .. }) => {
            return Some(count)
                .filter(|count| *count < words.len() && (is_announced || place::is_name(after)));
        }
        None => {}
    }
    let follows_preposition =
        |at: usize| at > 0 && PREPOSITIONS.iter().any(|word| words[at - 1].kind == TokenKind::Word(word));
    let is_short = |name: &str| INITIALS.contains(&name) || is_clearly_postcode(name);
    let is_certain =
        |at: &usize| WITH_INITIALS.contains(&from(*at)) || follows_preposition(*at) && is_short(from(*at));
    if let Some(at) = starts.clone().find(is_certain) {
        return Some(at);
    }
    // Asked first, since it spares most queries the gazetteer.
    if starts.clone().any(|at| vocabulary.meaning(from(at)).is_some()) {
        return None;
    }
    starts.find(|at| {
        let is_capitalised = from(*at).starts_with(char::is_uppercase);
        let town = match place::by_own_name(from(*at)) {
            Some(Lookup::Found(town)) if is_capitalised => {
                Some(town).filter(|town| is_meant(from(*at), *town))
            }
            Some(Lookup::Found(town)) => Some(town).filter(|town| town.inhabitants() >= WELL_KNOWN),
            // Alone, `Cypress` is more likely a product than one of several towns.
            Some(Lookup::Ambiguous(towns)) if *at > 0 => {
                towns.first().copied().filter(|town| town.inhabitants() >= WELL_KNOWN)
            }
            _ => None,
        };
        let is_announced = is_capitalised && follows_preposition(*at);
        let is_distinct = |name: &str| CITIES.split('|').any(|city| city == name) || !is_ordinary(name);
        town.is_some_and(|town| is_announced || is_distinct(town.name(false)) && !titles::is_known(from(0)))
    })
}

/// `10115` or `SW1A 1AA`, but not `S3`, `2024` or `EN 1090`.
fn is_clearly_postcode(text: &str) -> bool {
    let is_mixed = |word: &str| word.contains(char::is_numeric) && word.contains(char::is_alphabetic);
    let is_clear = match text.split_once(' ') {
        Some((first, second)) => is_mixed(first) && is_mixed(second) && second.starts_with(char::is_numeric),
        None => text.len() >= 5 && !text.contains(char::is_alphabetic),
    };
    is_clear && place::is_postcode(text)
}

/// Whether a name among plain words means this town. Yorkshire is a small town in Virginia, and Surrey a city in Canada.
fn is_meant(name: &str, town: Town) -> bool {
    let is_region_elsewhere =
        || place::country(name).found().is_some_and(|region| !town.region().contains(&region));
    name.contains(',') || town.inhabitants() >= place::INHABITANTS_ALONE && !is_region_elsewhere()
}

/// The town that canonical text names by its GeoNames id, as in `#2944388`.
fn by_id(name: &str) -> Option<Town> {
    Town::by_id(name.strip_prefix('#')?.parse().ok()?)
}

impl Parser<'_> {
    /// People whose area is near a town.
    pub(super) fn within(&mut self, value: &str, span: Span) -> Result<Expr, QueryError> {
        let refuse = |found: Mistake, towns: &[Town], hint: &str| QueryError {
            expected: towns.iter().take(CHOICES).map(|town| format!("within:\"{town}\"")).collect(),
            ..error(span, found, &[], hint)
        };
        let (name, distance) = match Radius::in_text(value) {
            Some(
                Radius { before: name, after: "", distance, .. }
                | Radius { before: "", after: name, distance, .. },
            ) => (name, distance),
            _ => (value, Distance::of_km(Within::KM_DEFAULT)),
        };
        if distance.km > Within::KM_MAX {
            return Err(refuse(Mistake::TooFar, &[], "a smaller distance, or a country such as region:DE"));
        }
        let town = match by_id(name).map_or_else(|| place::find(name), Lookup::Found) {
            Lookup::Found(town) => town,
            Lookup::Ambiguous(towns) => {
                let found = Mistake::AmbiguousTown(shown(name), towns.len());
                return Err(refuse(found, &towns, "one of these, or add the state or country"));
            }
            Lookup::Unknown(_) if place::is_postcode(name) => {
                let found = Mistake::Postcode(shown(name));
                return Err(refuse(found, &[], "the name of the town, as in within:\"Bremen + 30 km\""));
            }
            Lookup::Unknown(similar) => {
                let found = Mistake::UnknownTown(shown(name));
                return Err(refuse(
                    found,
                    &similar,
                    "the nearest larger town, as in within:\"Bremen + 30 km\"",
                ));
            }
        };
        self.read.notes.push(format!(
            "lives within about {distance} of {town}; people who publish no area are left out"
        ));
        Ok(Expr::Within(Within::new(town, distance.km)))
    }
}
