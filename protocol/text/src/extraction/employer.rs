//! The employer's own name in an advert, which is no skill although a product may have it.

use std::ops::Range;

use super::{
    clauses::Clause,
    layout::Line,
    patterns::Cues,
    words::{self, Word},
};

/// The most words of a name, and of a line that heads an advert with it.
const NAME_WORDS: usize = 4;
const HEAD_WORDS: usize = 8;
/// Names that are kept. An advert has one or two.
const NAMES_MAX: usize = 8;

/// What an advert calls the employer: the keys of each name's words.
#[derive(Clone, Default)]
pub(super) struct Employer(Vec<Vec<String>>);

impl Employer {
    pub fn of(lines: &[Line]) -> Employer {
        let mut names = Vec::new();
        for (at, line) in lines.iter().enumerate().filter(|(_, line)| !line.is_bullet) {
            for name in line.text.split(". ").filter_map(|sentence| named_in(sentence, at)) {
                names.extend((names.len() < NAMES_MAX && !names.contains(&name)).then_some(name));
            }
        }
        Employer(names)
    }

    /// Whether a word is a whole name.
    pub fn is_called(&self, word: &Word<'_>) -> bool {
        self.0.iter().any(|name| matches!(name.as_slice(), [only] if *only == word.key))
    }

    /// Whether these words of a clause are the employer. They are the product where it is listed or asked for.
    pub fn is_meant(&self, clause: &Clause<'_>, span: &Range<usize>) -> bool {
        let (all, nouns) = (&clause.words, "experience knowledge proficiency proficient familiarity skills");
        let is_name = |name: &Vec<String>| {
            all[span.clone()].iter().all(|word| word.is_capitalised() && name.contains(&word.key))
        };
        let is_asked = || {
            matches!(&all[..span.start], [.., noun, link] if noun.is_in(nouns) && link.is_in("in of with using"))
                || all.get(span.end).is_some_and(|next| next.is_in(nouns))
                || clause.is_listed && words::is_item(all, span)
        };
        self.0.iter().any(is_name) && !is_asked()
    }
}

/// The name in `At Acme we`, `About Acme`, `Company: Acme`, `Acme is hiring`, `Clerk at Acme`, or below the title.
fn named_in(sentence: &str, line: usize) -> Option<Vec<String>> {
    let words = words::split(super::prefix(sentence, crate::limits::EXTRACTION_SENTENCE_BYTES_MAX));
    let is_short = words.len() <= HEAD_WORDS;
    let start = match words.as_slice() {
        [first, ..] if first.is_in("at join") => 1,
        [first, ..] if is_short && first.is_in("about why company employer") => 1,
        [first, second, ..] if first.is_in("here life working") && second.is_in("at") => 2,
        _ if line == 0 && is_short => words.iter().position(|word| word.is_in("at"))? + 1,
        _ => 0,
    };
    let goes_on =
        |(at, word): &(usize, &Word<'_>)| word.is_capitalised() && (*at == 0 || !word.follows_break);
    let count = words[start..].iter().enumerate().take(NAME_WORDS).take_while(goes_on).count();
    let (name, rest) = words[start..].split_at(count);
    let is_subject = || {
        let cues = Cues::of(&rest[..rest.len().min(NAME_WORDS)]);
        rest.first().is_some_and(|verb| verb.is_in("is are")) && (cues.has("blurb") || cues.has("seeks"))
    };
    let is_below_title = line == 1
        && is_short
        && !sentence.contains(':')
        && rest.first().is_none_or(|next| next.follows_break);
    (count > 0 && (start > 0 || is_below_title || is_subject()))
        .then(|| name.iter().map(|word| word.key.clone()).collect())
}
