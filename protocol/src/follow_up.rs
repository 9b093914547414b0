//! Further requests of a conversation: the file that follows an acceptance, a last message to an unanswered invitation, and a
//! request for the letters that a restore has lost.
//!
//! Specification: `spec/letter.md`, "Attachments", "Last message" and "After a restore".

use serde::{Deserialize, Serialize};

use crate::{
    id::Id,
    key::PublicKey,
    letter::Letter,
    limits::{ATTACHMENT_BYTES_MAX, ATTACHMENT_PART_BYTES, HEADER_VALUE_BYTES_MAX},
    signed::{Signed, Statement},
    text::is_visible,
    time::Timestamp,
    wire,
};

/// A part of a file, signed by the view that accepted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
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
    /// It cannot be sent again after a restore, so only its name comes: in one part without bytes.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_lost: bool,
}

impl File {
    /// The file that follows an acceptance.
    pub fn after(acceptance: &Signed<Letter>, name: String, size: usize) -> File {
        let letter = acceptance.body();
        File {
            inquiry: letter.inquiry(),
            acceptance: acceptance.id(),
            from: letter.from(),
            name,
            size,
            is_lost: false,
        }
    }

    /// The notice that stands for it once no copy is left.
    pub fn lost(self) -> File {
        File { size: 0, is_lost: true, ..self }
    }

    /// The part at `offset`, if file and part are legal.
    pub fn part(&self, offset: usize, bytes: Vec<u8>) -> Option<Part> {
        Some(Part { file: self.clone(), offset, bytes }).filter(Part::is_legal)
    }
}

impl Part {
    /// Whether the file is within its bounds, and this is one of its parts.
    pub fn is_legal(&self) -> bool {
        let File { name, size, is_lost, .. } = &self.file;
        let is_within = if *is_lost { (self.offset, *size) == (0, 0) } else { self.offset < *size };
        (1..=HEADER_VALUE_BYTES_MAX).contains(&name.len())
            && *size <= ATTACHMENT_BYTES_MAX
            && is_within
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

/// A restored searcher's request for the letters that it lacks. It travels only in a sealed message, which proves its sender.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Resend {
    /// The id of the inquiry.
    pub inquiry: Id,
    /// When the searcher was restored.
    pub restored: Timestamp,
    /// The holder's letters that it has.
    pub held: Vec<Id>,
    /// Whether it has the whole file that followed the acceptance.
    pub has_file: bool,
}

impl Resend {
    /// Asks for all letters of an inquiry but those `held`, and for its file.
    pub fn new(inquiry: Id, restored: Timestamp, held: Vec<Id>) -> Resend {
        Resend { inquiry, restored, held, has_file: false }
    }
}

/// Endings of documents and pictures. Any other could start a program or a script when the file is opened.
const HARMLESS: [&str; 11] = ["pdf", "docx", "doc", "odt", "rtf", "txt", "md", "json", "png", "jpg", "jpeg"];

/// Whether a file's name ends as that of a document or a picture.
pub fn is_document(name: &str) -> bool {
    name.rsplit_once('.')
        .is_some_and(|(_, ending)| HARMLESS.iter().any(|one| one.eq_ignore_ascii_case(ending)))
}

/// A name under which a stranger's file can be saved on any system. An ordinary name, in any script, stays as it is.
///
/// It names no folder and no hidden file, has no invisible character, and ends as a [document](is_document) or in `.bin`.
pub fn safe_name(name: &str) -> String {
    let name = name.rsplit(['/', '\\']).next().unwrap_or_default();
    let name = name.replace(|c: char| !is_visible(c) || "<>:\"|?*\u{2028}\u{2029}".contains(c), "_");
    let known = name.rsplit_once('.').filter(|(_, ending)| *ending == "bin" || is_document(&name));
    let (stem, ending) = known.unwrap_or((name.as_str(), "bin"));
    let stem = stem.trim_start_matches(|c: char| c == '.' || c.is_whitespace());
    let room = HEADER_VALUE_BYTES_MAX - ending.len() - 1;
    let stem: String =
        stem.char_indices().take_while(|(at, c)| at + c.len_utf8() <= room).map(|(_, c)| c).collect();
    format!("{}.{ending}", if stem.is_empty() { "cv" } else { stem.as_str() })
}
