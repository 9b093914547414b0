//! The document reader: a CV, a job advert or any other document becomes plain text.
//!
//! The content decides the format, never the file name. A document that is damaged or exceeds a limit is refused, not cut.
//! `docs/files.md` says what is read from each format, and `docs/dev/decisions/reading.md` why.

pub mod feed;
mod html;
mod lines;
pub mod listing;
mod markdown;
mod office;
pub(crate) mod pdf;
mod plain;
mod posting;
mod rtf;
mod signature;
#[cfg(test)]
mod tests;

use knackmesh_protocol::{
    limits::{DOCUMENT_BYTES_MAX, IMPORT_BYTES_MAX},
    time::Timestamp,
};

#[doc(hidden)]
pub use self::lines::item as list_item;
use super::encoding;

/// The text of a document.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Document {
    /// One paragraph, heading, list item (`- `) or table row (cells separated by tabs) per line, in reading order.
    /// The title of a job advert is the first line.
    pub text: String,
    /// The format that it was read from.
    pub format: Format,
    /// The pages of a PDF, counted from 1, that are pictures or whose fonts map to no characters.
    pub unread_pages: Vec<usize>,
}

impl Document {
    /// The pages whose text is missing, as a noun phrase.
    #[doc(hidden)]
    pub fn omission(&self) -> Option<String> {
        let pages: Vec<String> = self.unread_pages.iter().map(usize::to_string).collect();
        let noun = if pages.len() == 1 { "page" } else { "pages" };
        (!pages.is_empty())
            .then(|| format!("{noun} {} (scanned or without readable text; run OCR)", pages.join(", ")))
    }
}

/// The format of a document.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// PDF.
    Pdf,
    /// Office Open XML (`.docx`) or OpenDocument (`.odt`).
    Office,
    /// Rich Text Format.
    Rtf,
    /// A web page or a fragment of one.
    Html,
    /// A job advert as structured data: schema.org `JobPosting`, Greenhouse, Lever or Workday.
    JobPosting,
    /// Markdown.
    Markdown,
    /// Plain text.
    Text,
    /// Any other JSON, valid or not. The text is its source, with surrounding comments blanked.
    Json,
    /// Any other XML. The text is its source.
    Xml,
}

/// Why a file cannot be read as a document.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("it is {}", self.description())]
pub enum DocumentError {
    /// A format that is not read, with its description.
    Unsupported(&'static str),
    /// A file that breaks the rules of its format, with its description.
    Damaged(&'static str),
    /// It cannot be opened without a password.
    Encrypted,
    /// A PDF whose pages are pictures.
    Scanned,
    /// A PDF whose glyphs cannot be mapped to characters.
    UnmappedFonts,
    /// A web page or an office document without text.
    NoText,
    /// It exceeds a limit on bytes, pages, elements or operators.
    TooLarge,
    /// A job board's listing.
    SeveralPostings,
    /// A job posting that has only a title.
    NoDescription,
    /// JSON that follows a line of other text.
    TextBeforeJson,
}

impl DocumentError {
    /// What the file is, as a noun phrase.
    pub(super) const fn description(self) -> &'static str {
        match self {
            Self::Unsupported(what) | Self::Damaged(what) => what,
            Self::Encrypted => "a document that needs a password",
            Self::Scanned => "a PDF document without text, such as a scan",
            Self::UnmappedFonts => "a PDF document whose fonts do not say which letters they draw",
            Self::NoText => "a document without text",
            Self::TooLarge => {
                "too large: more than 4 MiB of text, 16 MiB of data or 1,000 pages, too much drawing, or nested too deeply"
            }
            Self::SeveralPostings => "a list of several job adverts",
            Self::NoDescription => "a job advert without its description",
            Self::TextBeforeJson => "JSON with other text above it",
        }
    }

    /// What to do about it.
    pub const fn advice(self) -> &'static str {
        match self {
            Self::Unsupported(_) => "save the document as .docx, PDF with text, or plain text",
            Self::Damaged(_) => "download or export the file again",
            Self::Encrypted => "save a copy without the password",
            Self::Scanned | Self::UnmappedFonts => {
                "use the original document, or run text recognition (OCR) on it"
            }
            Self::NoText | Self::NoDescription => "copy the text into a text file",
            Self::TooLarge => "split it, or save it without pictures",
            Self::SeveralPostings => "save one advert in a file of its own",
            Self::TextBeforeJson => "remove the lines above the opening brace",
        }
    }
}

/// Reads a document of any supported format.
///
/// # Errors
/// [`DocumentError`] when its text cannot be read in full. Binary data is never taken for text.
pub fn read(bytes: &[u8]) -> Result<Document, DocumentError> {
    let mut unread_pages = Vec::new();
    let (format, text) = if pdf::is_one(bytes) {
        (Format::Pdf, pdf::text(bytes, &mut unread_pages)?)
    } else if bytes.starts_with(b"PK\x03\x04") {
        (Format::Office, office::text(bytes)?)
    } else if rtf::is_one(bytes) {
        (Format::Rtf, rtf::text(bytes)?)
    } else {
        from_source(&decode(bytes)?)?
    };
    if text.len() > IMPORT_BYTES_MAX {
        return Err(DocumentError::TooLarge);
    }
    let text = if matches!(format, Format::Json | Format::Xml) { text } else { lines::normalise(&text) };
    match format {
        Format::Pdf if text.is_empty() => Err(DocumentError::Scanned),
        Format::Office | Format::Rtf | Format::Html if text.is_empty() => Err(DocumentError::NoText),
        _ => Ok(Document { text, format, unread_pages }),
    }
}

/// The start of the day on which a PDF was made or an office document last saved, by its own metadata.
pub fn saved(bytes: &[u8]) -> Option<Timestamp> {
    let stated = if pdf::is_one(bytes) { pdf::saved(bytes) } else { office::saved(bytes) }?;
    // `D:20260630…` in a PDF, `2026-06-30T…` elsewhere.
    let digits: String = stated.chars().filter(char::is_ascii_digit).take(8).collect();
    format!("{}-{}-{}T00:00:00Z", digits.get(..4)?, digits.get(4..6)?, digits.get(6..)?).parse().ok()
}

/// Whether the first bytes of a stream are plain UTF-8 text, which can be read line by line without this reader.
pub fn starts_as_text(start: &[u8]) -> bool {
    let is_utf_8 = str::from_utf8(start).err().is_none_or(|error| error.error_len().is_none());
    let is_marked_up =
        pdf::is_one(start) || rtf::is_one(start) || html::is_page(&String::from_utf8_lossy(start));
    is_utf_8 && !start.contains(&0) && !is_marked_up
}

/// The error for a ZIP archive that is not a document.
pub(super) const ARCHIVE: DocumentError = DocumentError::Unsupported("a ZIP archive");
/// The error for bytes of no known format.
pub(super) const BINARY: DocumentError = DocumentError::Unsupported("a binary file of an unknown format");

fn decode(bytes: &[u8]) -> Result<String, DocumentError> {
    if bytes.len() > DOCUMENT_BYTES_MAX {
        return Err(DocumentError::TooLarge);
    }
    if let Some(format) = signature::unsupported(bytes) {
        return Err(DocumentError::Unsupported(format));
    }
    let mut decoded = encoding::decode(bytes, None)
        .or_else(|_| encoding::decode(bytes, Some(encoding_rs::UTF_8)))
        .map_err(|_| BINARY)?;
    if let Some(declared) = decoded.guessed.and_then(|_| html::charset(&decoded.text)) {
        decoded = encoding::decode(bytes, Some(declared)).unwrap_or(decoded);
    }
    // Text copied out of a PDF has a few control characters where the icons were.
    let controls = decoded.text.chars().filter(|c| c.is_control() && !c.is_whitespace()).count();
    if controls > 1 + decoded.text.len() / 20 { Err(BINARY) } else { Ok(decoded.text) }
}

fn from_source(source: &str) -> Result<(Format, String), DocumentError> {
    if html::is_page(source) {
        return html::page(source);
    }
    if source.len() > IMPORT_BYTES_MAX {
        return Err(DocumentError::TooLarge);
    }
    if rtf::is_one(source.as_bytes()) {
        return Ok((Format::Rtf, rtf::text(source.as_bytes())?));
    }
    if let Some(json) = plain::json(source)? {
        return Ok(match posting::only(std::slice::from_ref(&json))? {
            Some(posting) => (Format::JobPosting, posting.text()),
            None => (Format::Json, json),
        });
    }
    let source = &lines::with_line_feeds(source);
    if markdown::is_one(source) {
        Ok((Format::Markdown, markdown::text(source)))
    } else if html::is_fragment(source) {
        html::page(source)
    } else if plain::is_xml(source) {
        Ok(office::flat_text(source)
            .map_or_else(|| (Format::Xml, source.clone()), |text| (Format::Office, text)))
    } else {
        Ok((Format::Text, plain::unwrapped(source)))
    }
}
