//! What people save: files in any encoding, archives, backups of wallets, documents of word processors.
//!
//! What a text is, the protocol tells ([`import::open`]). Here a file becomes the texts that are in it, each with a name. Whether
//! any of them is true is not asked.

mod archive;
mod bundle;
pub mod document;
pub mod encoding;
pub mod pieces;
pub(crate) mod table;

pub use self::archive::pack;
use self::document::{Document, DocumentError, Format, pdf};
use knackmesh_protocol::credential::{
    baked::BakedError,
    cv::CvFormat,
    import::{self, Form, ImportError, Opened},
};

/// What was found in a file.
#[derive(Clone, Debug)]
pub struct Found {
    /// Each thing by itself: at least one, at most [`knackmesh_protocol::limits::BUNDLED_MAX`].
    pub parts: Vec<Part>,
    /// Files in an archive that are no credentials, badges or presentations, where others are.
    pub passed_over: Vec<String>,
}

/// One thing that was in a file.
#[derive(Clone, Debug)]
pub struct Part {
    /// Where in the file it was, such as `badges/rust.json` or `3`; nothing when it is the whole file.
    pub place: Option<String>,
    /// What it is, or why it is of no use.
    pub opened: Result<Opened, ImportError>,
}

impl Part {
    fn whole(opened: Opened) -> Self {
        Part { place: None, opened: Ok(opened) }
    }

    /// Its name, in a file called `file`.
    pub fn name(&self, file: &str) -> String {
        match &self.place {
            Some(place) => format!("{file}#{place}"),
            None => file.to_owned(),
        }
    }

    /// Whether it is neither a credential nor anything like it, nor meant to be.
    fn is_other(&self) -> bool {
        match &self.opened {
            Ok(opened) => matches!(opened.form, Form::Curriculum(_)),
            Err(ImportError::Baked(e)) => *e == BakedError::NothingBaked,
            Err(ImportError::Credential(_) | ImportError::Assertion(_) | ImportError::Jose(_)) => false,
            Err(_) => true,
        }
    }
}

/// Opens a file.
///
/// # Errors
/// [`ImportError`] when nothing in it is of use.
pub fn open(bytes: &[u8]) -> Result<Found, ImportError> {
    let parts = if archive::is_one(bytes) { archive::open(bytes)? } else { open_one(bytes)? };
    let (others, wanted): (Vec<Part>, Vec<Part>) = parts.into_iter().partition(Part::is_other);
    Ok(match wanted.is_empty() {
        true => Found { parts: others, passed_over: Vec::new() },
        false => Found {
            parts: wanted,
            passed_over: others.iter().filter_map(|other| other.place.clone()).collect(),
        },
    })
}

/// What is in a file that is no archive.
fn open_one(bytes: &[u8]) -> Result<Vec<Part>, ImportError> {
    if pdf::is_one(bytes) {
        return match pdf::attachments(bytes).iter().find_map(|file| import::open(file).ok()) {
            Some(attached) => Ok(vec![Part::whole(attached)]),
            None => as_cv(document::read(bytes)),
        };
    }
    let Ok(encoding::Decoded { text, .. }) = encoding::decode(bytes, None) else {
        return match import::open(bytes) {
            Ok(opened) => Ok(vec![Part::whole(opened)]),
            Err(refusal @ ImportError::Baked(_)) => Err(refusal),
            Err(refusal) => cv_or(refusal, bytes),
        };
    };
    let refusal = match import::open(text.as_bytes()) {
        Ok(opened) if matches!(opened.form, Form::Presentation) => {
            return Ok(bundle::unproven(&opened.text).unwrap_or_else(|| vec![Part::whole(opened)]));
        }
        Ok(opened) => return Ok(vec![Part::whole(opened)]),
        Err(refusal) => refusal,
    };
    let text = text.trim();
    let parts = match refusal {
        ImportError::Several(_) => bundle::lines(text),
        _ => bundle::inside(text),
    };
    if parts.is_empty() { cv_or(refusal, bytes) } else { Ok(parts) }
}

/// The CV that a file is. Damaged data keeps its `refusal`, and is never read as prose.
fn cv_or(refusal: ImportError, bytes: &[u8]) -> Result<Vec<Part>, ImportError> {
    match document::read(bytes) {
        Ok(Document { format: Format::Json | Format::Xml, .. })
        | Err(document::BINARY | DocumentError::TooLarge | DocumentError::TextBeforeJson) => Err(refusal),
        Err(DocumentError::NoText) if matches!(refusal, ImportError::OtherFile(_)) => Err(refusal),
        Ok(Document { format: Format::Text, text }) if !is_prose(&text) => Err(refusal),
        read => as_cv(read),
    }
}

/// Whether a text is more than an address, a broken token or the remains of a JSON object.
fn is_prose(text: &str) -> bool {
    let is_member = |line: &str| line.trim_start_matches('{').starts_with('"') && line.contains("\":");
    let is_data = text.trim_start_matches('"').starts_with("eyJ")
        || (text.contains('}') && text.lines().any(is_member));
    !is_data && text.split_whitespace().nth(1).is_some()
}

fn as_cv(read: Result<Document, DocumentError>) -> Result<Vec<Part>, ImportError> {
    match read.map_err(|error| ImportError::OtherFile(error.description()))? {
        Document { format: Format::JobPosting, .. } => Err(ImportError::OtherFile("a job advert")),
        Document { text, .. } => {
            Ok(vec![Part::whole(Opened { form: Form::Curriculum(CvFormat::Text), text, baked: None })])
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use lopdf::dictionary;

    use super::*;

    #[test]
    fn prose_is_a_cv_and_damaged_data_is_not() {
        for cv in [
            "- Rust\n- SQL",
            "[NAME]\nWelder",
            "\"Jo\" Sample, welder",
            "<p>Rust and SQL</p>",
            r"{\rtf1 Rust and SQL}",
        ] {
            let found = open(cv.as_bytes()).unwrap();
            assert!(
                matches!(found.parts[0].opened.as_ref().unwrap().form, Form::Curriculum(CvFormat::Text)),
                "{cv}"
            );
        }
        for other in [
            "{\"a\": 1",
            "// mine\n{\"a\": \"Rust and SQL\"}",
            "\"a\": \"Rust\"\n}",
            "eyJh bc",
            "<a>Rust and</b>",
            "https://a.example/badge.json",
        ] {
            assert!(open(other.as_bytes()).is_err(), "{other}");
        }
    }

    #[test]
    fn a_cv_attached_to_a_pdf_counts_before_its_text() {
        let resume = br#"{"basics": {}, "skills": [{"name": "Rust"}]}"#.to_vec();
        let mut file = lopdf::Document::with_version("1.7");
        file.add_object(lopdf::Stream::new(dictionary! { "Type" => "EmbeddedFile" }, resume));
        let catalog = file.add_object(dictionary! { "Type" => "Catalog" });
        file.trailer.set("Root", catalog);
        let mut bytes = Vec::new();
        file.save_to(&mut bytes).unwrap();
        let found = open(&bytes).unwrap();
        assert!(matches!(
            found.parts[0].opened.as_ref().unwrap().form,
            Form::Curriculum(CvFormat::JsonResume)
        ));
    }

    #[test]
    fn a_file_is_what_it_holds_in_whatever_encoding() {
        let resume = r#"{"basics": {}, "skills": [{"name": "Krankenpflege für Ältere"}]}"#;
        let utf_16: Vec<u8> = format!("\u{feff}{resume}").encode_utf16().flat_map(u16::to_le_bytes).collect();
        let windows = encoding::named("windows-1252").unwrap().encode(resume).0.into_owned();
        for bytes in [resume.as_bytes(), &utf_16, &windows] {
            let found = open(bytes).unwrap();
            assert_eq!(found.parts[0].opened.as_ref().unwrap().text, resume);
        }
        let notes = open(b"I know Rust and SQL.").unwrap();
        assert!(matches!(notes.parts[0].opened.as_ref().unwrap().form, Form::Curriculum(CvFormat::Text)));
        for (bytes, code) in
            [(&b""[..], "empty"), (b"{\"a\": 1,}", "json-syntax"), (b"\x00\x01\xff", "not-text")]
        {
            assert_eq!(open(bytes).unwrap_err().code(), code);
        }
    }
}
