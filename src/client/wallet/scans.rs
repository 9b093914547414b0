//! Certificates and CVs on paper: by the rules first, and then by the owner's model.

use knackmesh_protocol::{credential::cv::CvFormat, vocabulary::Vocabulary};

use super::{Claims, PaperCertificate};
use crate::{
    api::{Code, Error, Exit},
    drafting::{self, Model},
    files::{
        layout::Layout,
        ocr::{self, OcrError, Segmentation},
    },
    readers::{
        certificate as paper,
        certificate::{Reading, Source, WORDS_MAX},
    },
};

/// A picture that yields fewer claims is not taken for a CV.
const CV_CLAIMS_MIN: usize = 4;
const RETAKE: &str =
    "photograph it flat and in even light as a JPEG, or type it: `knack profile --certificate TITLE`";

pub(super) struct Scans<'a> {
    pub model: Option<&'a Model>,
    pub vocabulary: &'a Vocabulary,
}

impl Scans<'_> {
    /// The certificate that a document is.
    pub fn document(&self, name: &str, text: &str, bytes: &[u8]) -> Option<Claims> {
        let layout = text.split_whitespace().nth(WORDS_MAX).is_none().then(|| Layout::of_pdf(bytes))?;
        let is_wide = layout.as_ref().is_some_and(|page| page.width > page.height);
        let reading =
            paper::read(text, if is_wide { Source::Landscape } else { Source::Document }, layout.as_ref());
        if has_title(reading.as_ref()) || reading.is_none() && !is_wide {
            return super::claims::of_paper(name, reading?, self.vocabulary);
        }
        self.with_model(name, (text, None), reading, &mut Vec::new())
    }

    /// Each picture that is a certificate, or else all as one CV; and what was passed over.
    pub fn read(&self, name: &str, pictures: &[Vec<u8>]) -> Result<(Vec<Claims>, Vec<String>), Error> {
        let (mut found, mut passed_over, mut texts, mut notes) =
            (Vec::new(), Vec::new(), Vec::new(), Vec::new());
        let (mut untitled, mut failure) = (Vec::new(), None);
        for (picture, number) in pictures.iter().zip(1..) {
            let page = if pictures.len() == 1 { name.to_owned() } else { format!("{name}#{number}") };
            let (text, reading) = match recognised(picture) {
                Ok(recognised) => recognised,
                Err(error @ OcrError::NotInstalled) if self.model.is_some_and(Model::has_vision) => {
                    failure = Some(not_recognised(name, &error));
                    Default::default()
                }
                Err(error) => return Err(not_recognised(name, &error)),
            };
            match reading {
                Some(reading) if has_title(Some(&reading)) => {
                    found.extend(super::claims::of_paper(&page, reading, self.vocabulary))
                }
                reading => untitled.push((page, number, reading)),
            }
            texts.push(text);
        }
        if found.is_empty() && untitled.iter().all(|(.., reading)| reading.is_none()) {
            let cv = super::claims::read(name, CvFormat::Text, &texts.join("\n"), self.vocabulary).ok();
            if let Some(mut claims) = cv.filter(|cv| cv.skills.len() >= CV_CLAIMS_MIN) {
                claims.notes.push("it was read as a CV by text recognition, which misses words".to_owned());
                return Ok((vec![claims], Vec::new()));
            }
        }
        for (page, number, reading) in untitled {
            match self.with_model(
                &page,
                (&texts[number - 1], Some(&pictures[number - 1])),
                reading,
                &mut notes,
            ) {
                Some(claims) => found.push(claims),
                None => passed_over.push(format!("picture {number} (no certificate was recognised)")),
            }
        }
        if found.is_empty() {
            let message = format!("{name}: neither a certificate nor a CV was recognised in the picture");
            let error = Error::new(Exit::NotVerified, message, RETAKE).with_code(Code::PICTURE_UNREADABLE);
            return Err(with_notes(failure.unwrap_or(error), &notes));
        }
        Ok((found, passed_over))
    }

    /// A certificate whose title the rules did not find. If there is none, `notes` say what the model did.
    fn with_model(
        &self,
        name: &str,
        (text, picture): (&str, Option<&[u8]>),
        reading: Option<Reading>,
        notes: &mut Vec<String>,
    ) -> Option<Claims> {
        let drafted = self.model.and_then(|model| {
            let picture = picture
                .filter(|_| model.has_vision())
                .and_then(|bytes| Some((bytes, ocr::media_type(bytes)?)));
            let seen = picture.and_then(|picture| drafting::transcription(model, picture, notes));
            let text = seen.as_deref().unwrap_or(text);
            let by_rules = seen.as_ref().and_then(|text| paper::read(text, Source::Picture, None));
            let title = by_rules.map(|reading| reading.certificate.title).filter(|title| !title.is_empty());
            let title = title.or_else(|| drafting::certificate_title(model, text, notes))?;
            notes.push(format!("{model} read the title: compare it with the paper, and add it yourself"));
            Some(title)
        });
        let is_drafted = drafted.is_some();
        let reading = match (drafted, reading) {
            (Some(title), reading) => {
                let blank = || PaperCertificate { title: String::new(), issuer: None, expires: None };
                let (certificate, notes) =
                    reading.map_or_else(|| (blank(), Vec::new()), |one| (one.certificate, one.notes));
                Reading {
                    subject: title.clone(),
                    certificate: PaperCertificate { title, ..certificate },
                    notes,
                }
            }
            (None, reading) => reading?,
        };
        let mut claims = Claims { is_drafted, ..super::claims::of_paper(name, reading, self.vocabulary)? };
        claims.model_notes.append(notes);
        Some(claims)
    }
}

fn has_title(reading: Option<&Reading>) -> bool {
    reading.is_some_and(|reading| !reading.certificate.title.is_empty())
}

/// The text of a picture, and the certificate that it is. A short text without a title gets a second pass.
fn recognised(picture: &[u8]) -> Result<(String, Option<Reading>), OcrError> {
    let unlisted = crate::system::unlisted_tesseract();
    let (text, layout) = ocr::recognise(picture, Segmentation::Page, unlisted.as_deref())?;
    let reading = paper::read(&text, Source::Picture, Some(&layout));
    if has_title(reading.as_ref()) || text.split_whitespace().nth(WORDS_MAX).is_some() {
        return Ok((text, reading));
    }
    let (sparse, layout) = ocr::recognise(picture, Segmentation::Sparse, unlisted.as_deref())?;
    let second =
        paper::read(&sparse, Source::Picture, Some(&layout)).filter(|second| has_title(Some(second)));
    Ok((text, second.or(reading)))
}

pub(super) fn with_notes(error: Error, notes: &[String]) -> Error {
    Error {
        message: notes.iter().fold(error.message.clone(), |message, note| format!("{message}; {note}")),
        ..error
    }
}

pub(super) fn not_recognised(name: &str, error: &OcrError) -> Error {
    let (hint, code) = match error {
        OcrError::NotInstalled => (ocr::INSTALL, Code::OCR_MISSING),
        _ => (RETAKE, Code::PICTURE_UNREADABLE),
    };
    Error::new(Exit::NotVerified, format!("{name}: {error}"), hint).with_code(code)
}
