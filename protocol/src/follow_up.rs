//! Extensions of a conversation: the file that follows an acceptance, a last message to an unanswered invitation, and a
//! request for the letters that a restore has lost.
//!
//! Specification: `spec/letter.md`, "Attachments", "Last message" and "After a restore".

use serde::{Deserialize, Serialize};

use crate::{
    extension::Extension,
    id::Id,
    key::PublicKey,
    letter::Letter,
    limits::{ATTACHMENT_BYTES_MAX, ATTACHMENT_PART_BYTES, HEADER_VALUE_BYTES_MAX},
    signed::{Signed, Statement},
    time::Timestamp,
    wire,
};

/// A part of a file, signed by the view that accepted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct Part {
    /// The file.
    pub file: File,
    /// Where in the file the part begins.
    pub offset: usize,
    /// Its content.
    #[serde(with = "wire::bytes")]
    pub bytes: Vec<u8>,
}

/// What every part says of its file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct File {
    /// The inquiry.
    pub inquiry: Id,
    /// The letter that accepted it.
    pub acceptance: Id,
    /// The view, which signs.
    pub from: PublicKey,
    /// The sender's name for the file; see [`safe_name`].
    pub name: String,
    /// Its length in bytes.
    pub size: usize,
}

impl File {
    /// The file that follows an acceptance.
    pub fn after(acceptance: &Signed<Letter>, name: String, size: usize) -> File {
        let letter = acceptance.body();
        File { inquiry: letter.inquiry(), acceptance: acceptance.id(), from: letter.from(), name, size }
    }

    /// The part at `offset`, if file and part are legal.
    pub fn part(&self, offset: usize, bytes: Vec<u8>) -> Option<Part> {
        Some(Part { file: self.clone(), offset, bytes }).filter(Part::is_legal)
    }
}

impl Part {
    /// Whether the file is within its bounds, and this is one of its parts.
    pub fn is_legal(&self) -> bool {
        let File { name, size, .. } = &self.file;
        (1..=HEADER_VALUE_BYTES_MAX).contains(&name.len())
            && *size <= ATTACHMENT_BYTES_MAX
            && self.offset < *size
            && self.offset.is_multiple_of(ATTACHMENT_PART_BYTES)
            && self.bytes.len() == ATTACHMENT_PART_BYTES.min(size - self.offset)
    }
}

impl Statement for Part {
    const DOMAIN: &'static str = "attachment";
    const BYTES_MAX: usize = ATTACHMENT_PART_BYTES + 1024;

    fn signer(&self) -> PublicKey {
        self.file.from
    }
}

impl Extension for Signed<Part> {
    const NAME: &'static str = "attachment";
    type Response = ();
}

/// A `wrote` letter that ends an invitation which may not have been answered.
impl Extension for Signed<Letter> {
    const NAME: &'static str = "last-message";
    type Response = ();
}

/// A restored searcher's request for the letters that it lacks. It travels only in a sealed message, which proves its sender.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct Resend {
    /// The id of the inquiry.
    pub inquiry: Id,
    /// When the searcher was restored.
    pub restored: Timestamp,
    /// The holder's letters that it has.
    pub held: Vec<Id>,
}

impl Resend {
    /// Asks for all letters of an inquiry but those `held`.
    pub fn new(inquiry: Id, restored: Timestamp, held: Vec<Id>) -> Resend {
        Resend { inquiry, restored, held }
    }
}

impl Extension for Resend {
    const NAME: &'static str = "resend";
    type Response = ();
}

/// Endings of documents and pictures. Any other could start a program or a script when the file is opened.
const HARMLESS: [&str; 11] = ["pdf", "docx", "doc", "odt", "rtf", "txt", "md", "json", "png", "jpg", "jpeg"];

/// A name under which a stranger's file can be saved: ASCII letters, digits, `-` and `_`, and one harmless ending.
pub fn safe_name(name: &str) -> String {
    let name = name.rsplit(['/', '\\']).next().unwrap_or_default();
    let known = |(stem, ending): (_, &str)| {
        HARMLESS.into_iter().find(|known| known.eq_ignore_ascii_case(ending)).map(|ending| (stem, ending))
    };
    let (stem, ending) = name.rsplit_once('.').and_then(known).unwrap_or((name, "bin"));
    let plain = |c: char| if c.is_ascii_alphanumeric() || c == '-' { c } else { '_' };
    let stem: String = stem.chars().take(80).map(plain).collect();
    let stem = stem.trim_matches(['_', '-']);
    format!("{}.{ending}", if stem.is_empty() { "cv" } else { stem })
}
