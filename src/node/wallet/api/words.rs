//! The owner's own job titles, keywords and introduction.

use knackmesh_protocol::{
    id::Id, keywords::OwnWordsError, limits::PROFILE_DECLINED_MAX, summary::IntroductionError,
    wording::WordListError,
};
use serde::{Deserialize, Serialize};

use crate::api::{Code, Error, Exit};

impl Code {
    /// A job title or keyword is too long, or has characters that are not allowed.
    pub const OWN_WORD_INVALID: Code = Code::new("own_word_invalid");
    /// There are more job titles or keywords than a profile holds.
    pub const OWN_WORDS_FULL: Code = Code::new("own_words_full");
    /// The introduction is too long, or there is no such career stage.
    pub const INTRODUCTION_INVALID: Code = Code::new("introduction_invalid");
}

/// What the owner has left out of the profile, so that another CV does not bring it back. It holds digests, and quotes no CV.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Declined(Vec<u32>);

impl Declined {
    /// Whether a claim's URI, a title or a keyword was left out.
    pub fn has(&self, text: &str) -> bool {
        self.0.contains(&digest(text))
    }

    /// Records a choice. The oldest are forgotten.
    pub fn note(&mut self, text: &str, is_declined: bool) {
        let digest = digest(text);
        self.0.retain(|known| *known != digest);
        if is_declined {
            self.0.insert(0, digest);
            self.0.truncate(PROFILE_DECLINED_MAX);
        }
    }
}

fn digest(text: &str) -> u32 {
    let [a, b, c, d, ..] = *blake3::hash(text.to_lowercase().as_bytes()).as_bytes();
    u32::from_le_bytes([a, b, c, d])
}

/// Reads a CV's text with the tables that a running node has loaded. `None` if its vocabulary has another digest.
#[derive(Clone, Serialize, Deserialize)]
pub struct ReviewCv {
    pub text: String,
    pub year: Option<u16>,
    pub vocabulary: Id,
}

impl From<IntroductionError> for Error {
    fn from(error: IntroductionError) -> Error {
        Error::new(Exit::Usage, error.to_string(), "see `knack profile --help`")
            .with_code(Code::INTRODUCTION_INVALID)
    }
}

impl From<OwnWordsError> for Error {
    fn from(error: OwnWordsError) -> Error {
        let (code, hint) = match error {
            OwnWordsError::NoRoom(_) => {
                (Code::OWN_WORDS_FULL, "state fewer, or remove one: `knack profile --drop WORD`")
            }
            _ => (Code::OWN_WORD_INVALID, "write one title or keyword at a time, such as `Primavera P6`"),
        };
        Error::new(Exit::Usage, error.to_string(), hint).with_code(code)
    }
}

impl From<WordListError> for Error {
    fn from(error: WordListError) -> Error {
        let (code, hint) = match error {
            WordListError::TooLarge => {
                (Code::OWN_WORDS_FULL, "remove some: `knack profile --drop-word WORD`")
            }
            _ => (
                Code::OWN_WORD_INVALID,
                "write one word or short phrase at a time, such as `accounts payable`",
            ),
        };
        Error::new(Exit::Usage, error.to_string(), hint).with_code(code)
    }
}
