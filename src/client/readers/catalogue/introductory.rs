//! What a course's title says of its level. The words are model-labelled.

use knackmesh_protocol::skill::Level;

use super::subject::{is_in, words};
use crate::batch::proficiency;

/// Words that name the audience.
const BEGINNERS: &str = "beginner beginners novice novices anfänger anfängerkurs einsteiger einsteigerkurs";
/// Words that only suggest a low level: many a thorough course is called an introduction.
const OPENINGS: &str =
    "introduction introductory intro basic basics fundamentals taster 101 einführung grundlagen grundkurs";

/// The lowest level, if the title names beginners.
pub(super) fn level(title: &str) -> Option<Level> {
    among(title, BEGINNERS).map(|_| Level::MIN)
}

/// A word by which the course may end below the usual level.
pub(crate) fn word(title: &str) -> Option<&str> {
    among(title, BEGINNERS).or_else(|| among(title, OPENINGS))
}

/// None in a title that names a higher level too: `From beginner to expert`.
fn among<'t>(title: &'t str, list: &str) -> Option<&'t str> {
    let goes_on = words(title).filter_map(proficiency::word).any(|level| level >= Level::UNSTATED);
    words(title).find(|word| !goes_on && is_in(list, word))
}
