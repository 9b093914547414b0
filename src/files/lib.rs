//! What people save: files in any encoding, archives, backups of wallets, documents of word processors.
//!
//! What a text is, the protocol tells ([`import::open`]). Here a file becomes the texts that are in it, each with a name. Whether
//! any of them is true is not asked.
//!
//! This crate is internal and promises nothing. The stable API is what `knackmesh` re-exports.

#![allow(missing_docs, reason = "only the re-exported items need them")]

mod archive;
mod bundle;
pub mod calendar;
pub mod date;
pub mod document;
pub mod encoding;
pub mod layout;
mod linkedin;
pub mod mail;
pub mod ocr;
pub mod picture;
pub mod pieces;
mod quota;
mod rendercv;
pub mod table;
mod unchecked;

pub use self::archive::{pack, pack_bytes};
use self::{
    document::{Document, DocumentError, Format, pdf},
    quota::Quota,
};
use knackmesh_protocol::{
    credential::{
        baked::BakedError,
        cv::CvFormat,
        import::{self, Form, ImportError, Opened},
    },
    json::JsonError,
    text::shown,
};

/// Whether a word is in a list of words with spaces between them.
pub fn is_in(word: &str, list: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

/// What was found in a file.
#[derive(Clone, Debug)]
pub struct Found {
    /// Each thing by itself: at least one. After [`knackmesh_protocol::limits::BUNDLED_MAX`], an error stands for the rest.
    pub parts: Vec<Part>,
    /// What was left out without being an error: other files in an archive, attachments, scanned pages.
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
    fn passed_over(name: String) -> Self {
        Part { place: Some(name), opened: Err(ImportError::OtherFile("another kind of file")) }
    }

    /// Whether it is a CV, and no credential.
    pub fn is_cv(&self) -> bool {
        matches!(self.opened, Ok(Opened { form: Form::Curriculum(_), .. }))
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
            Ok(_) => self.is_cv(),
            Err(ImportError::Baked(e)) => *e == BakedError::NothingBaked,
            Err(e @ ImportError::OtherFile(_)) => unchecked::advice(e).is_none(),
            Err(ImportError::Json(e)) => matches!(e, JsonError::Syntax(_)),
            Err(e) => matches!(
                e,
                ImportError::Empty
                    | ImportError::NotText
                    | ImportError::NotAnObject
                    | ImportError::NoAward(_)
            ),
        }
    }
}

/// Opens a file.
///
/// # Errors
/// [`ImportError`] when nothing in it is of use.
pub fn open(bytes: &[u8]) -> Result<Found, ImportError> {
    let quota = &mut Quota::default();
    let parts = if archive::is_one(bytes) {
        archive::open(bytes, quota)?
    } else if pdf::is_one(bytes) {
        open_pdf(bytes, quota)?
    } else {
        open_one(bytes, quota)?
    };
    let has_credentials = parts.iter().any(|part| part.opened.is_ok() && !part.is_cv());
    let is_useless = parts.iter().all(|part| part.is_other() && !part.is_cv());
    let (parts, others): (Vec<Part>, Vec<Part>) = parts
        .into_iter()
        .partition(|part| is_useless || !part.is_other() || (part.is_cv() && !has_credentials));
    Ok(Found { parts, passed_over: others.into_iter().filter_map(|other| other.place).collect() })
}

/// The attachments of a PDF, and its text unless a credential or a structured CV is attached.
fn open_pdf(bytes: &[u8], quota: &mut Quota) -> Result<Vec<Part>, ImportError> {
    let mut parts = Vec::new();
    for pdf::Attachment { name, content } in pdf::attachments(bytes).map_err(unchecked::of_pdf)? {
        let counted = quota.member(content.as_ref().map_or(0, Vec::len));
        let inner = counted
            .and(
                content
                    .map_err(|e| if e == pdf::DAMAGED { unchecked::DAMAGED } else { unchecked::of_pdf(e) }),
            )
            .and_then(|bytes| match pdf::is_one(&bytes) {
                true if pdf::attachments(&bytes).map_err(unchecked::of_pdf)?.is_empty() => {
                    Err(ImportError::OtherFile("a PDF document"))
                }
                true => Err(unchecked::NESTED),
                false => open_member(&name, &bytes, quota),
            });
        parts.extend(within(&name, inner).into_iter().map(|part| match part.opened {
            Ok(Opened { form: Form::Curriculum(CvFormat::Text), .. }) => Part::passed_over(shown(&name)),
            _ => part,
        }));
        if quota.is_exceeded() {
            return Ok(parts);
        }
    }
    if parts.iter().all(|part| part.opened.is_err()) {
        match as_cv(document::read(bytes), quota) {
            Ok(text) => drop(parts.splice(..0, text)),
            Err(refusal) => parts.insert(0, Part { place: None, opened: Err(refusal) }),
        }
    } else if let [only] =
        &mut parts.iter_mut().filter(|part| part.is_cv() || !part.is_other()).collect::<Vec<_>>()[..]
    {
        only.place = None;
        // Europass attaches less than it prints.
        if let Ok(Opened { form: Form::Curriculum(CvFormat::EuropassXml), text, .. }) = &mut only.opened
            && let Ok(page) = document::read(bytes)
            && text.len() + page.text.len() < knackmesh_protocol::limits::IMPORT_BYTES_MAX
        {
            text.extend(["\u{c}", &page.text]);
        }
    }
    match parts.as_slice() {
        [Part { place: None, opened: Err(refusal) }] => Err(refusal.clone()),
        _ => Ok(parts),
    }
}

/// What is in a member of an archive or in an attachment. A broken credential is told apart from an unrelated file.
fn open_member(name: &str, bytes: &[u8], quota: &mut Quota) -> Result<Vec<Part>, ImportError> {
    if archive::is_office_document(bytes) {
        return Err(ImportError::OtherFile("an office document"));
    }
    if archive::is_any_kind(bytes) {
        return Err(unchecked::NESTED);
    }
    if pdf::is_one(bytes) {
        return open_pdf(bytes, quota);
    }
    let opened = open_one(bytes, quota);
    let is_unparsed = match &opened {
        Ok(parts) => matches!(
            parts[..],
            [Part { opened: Ok(Opened { form: Form::Curriculum(CvFormat::Text), .. }), .. }]
        ),
        Err(e) => {
            matches!(e, ImportError::Empty | ImportError::NotText | ImportError::Json(JsonError::Syntax(_)))
        }
    };
    // macOS stores the attributes of `a.json` as `._a.json`, in AppleDouble format.
    let is_named_so =
        [".json", ".jsonld", ".jwt", ".jws", ".sd-jwt"].iter().any(|end| name.to_lowercase().ends_with(end))
            && !bytes.starts_with(b"\0\x05\x16\x07");
    let is_meant =
        || is_named_so || (opened.is_err() && bundle::mentions_credential(&String::from_utf8_lossy(bytes)));
    if is_unparsed && is_meant() { Err(unchecked::DAMAGED) } else { opened }
}

/// The parts of the member called `name`, or its refusal as one.
fn within(name: &str, inner: Result<Vec<Part>, ImportError>) -> Vec<Part> {
    let parts = inner.unwrap_or_else(|refusal| vec![Part { place: None, opened: Err(refusal) }]);
    parts.into_iter().map(|part| Part { place: Some(part.name(&shown(name))), ..part }).collect()
}

/// What is in a file that is neither an archive nor a PDF.
fn open_one(bytes: &[u8], quota: &mut Quota) -> Result<Vec<Part>, ImportError> {
    let Ok(encoding::Decoded { text, .. }) = encoding::decode(bytes, None) else {
        return match import::open(bytes) {
            Ok(opened) => Ok(vec![quota.part(None, Ok(opened))]),
            Err(refusal @ ImportError::Baked(_)) => Err(refusal),
            Err(refusal) => cv_or(refusal, bytes, quota),
        };
    };
    let refusal = match import::open(text.as_bytes()) {
        Ok(opened) if matches!(opened.form, Form::Presentation) => {
            return Ok(
                bundle::unproven(&opened.text, quota).unwrap_or_else(|| vec![quota.part(None, Ok(opened))])
            );
        }
        Ok(opened) => return Ok(vec![quota.part(None, Ok(opened))]),
        Err(refusal) => refusal,
    };
    if let Some(text) = rendercv::as_resume(&text) {
        return Ok(vec![
            quota.part(None, Ok(Opened { form: Form::Curriculum(CvFormat::JsonResume), text, baked: None })),
        ]);
    }
    let text = text.trim();
    let parts = match refusal {
        ImportError::Several(_) => bundle::lines(text, quota),
        _ => bundle::inside(text, quota),
    };
    if parts.is_empty() { cv_or(refusal, bytes, quota) } else { Ok(parts) }
}

const OTHER_JSON: ImportError =
    ImportError::OtherFile("JSON that is neither a credential nor a CV of a known format");

/// The CV that a file is. Damaged data keeps its `refusal`, and is never read as prose.
fn cv_or(refusal: ImportError, bytes: &[u8], quota: &mut Quota) -> Result<Vec<Part>, ImportError> {
    // Such as the `batch.json` beside a batch of badges.
    let has_key =
        |key: &&str| bytes.contains(&0) || bytes.windows(key.len()).any(|window| window == key.as_bytes());
    if matches!(refusal, ImportError::Credential(_))
        && !["@context", "redential", "issuer", "proof", "eyJ"].iter().any(has_key)
    {
        return Err(OTHER_JSON);
    }
    match document::read(bytes) {
        Ok(Document { format: Format::Json | Format::Xml, .. })
        | Err(document::BINARY | DocumentError::TooLarge | DocumentError::TextBeforeJson) => Err(refusal),
        Err(DocumentError::NoText) if matches!(refusal, ImportError::OtherFile(_)) => Err(refusal),
        Ok(Document { format: Format::Text, text, .. }) if !is_prose(&text) => Err(refusal),
        read => as_cv(read, quota),
    }
}

/// Whether a text is more than an address, a broken token or the remains of a JSON object.
fn is_prose(text: &str) -> bool {
    let is_member = |line: &str| line.trim_start_matches('{').starts_with('"') && line.contains("\":");
    let is_data = text.trim_start_matches('"').starts_with("eyJ")
        || (text.contains('}') && text.lines().any(is_member));
    !is_data && text.split_whitespace().nth(1).is_some()
}

fn as_cv(read: Result<Document, DocumentError>, quota: &mut Quota) -> Result<Vec<Part>, ImportError> {
    match read.map_err(|error| ImportError::OtherFile(error.description()))? {
        Document { format: Format::JobPosting, .. } => Err(ImportError::OtherFile("a job advert")),
        document if linkedin::is_about_others(&document.text) => {
            Err(ImportError::OtherFile("LinkedIn's list of your contacts; import the whole archive"))
        }
        document => {
            let omitted = document.omission().map(Part::passed_over);
            let cv = Opened { form: Form::Curriculum(CvFormat::Text), text: document.text, baked: None };
            Ok([quota.part(None, Ok(cv))].into_iter().chain(omitted).collect())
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
