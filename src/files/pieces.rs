//! What of an opened file is taken in by itself, and what cannot be.

use knackmesh_protocol::{
    credential::{
        Credential, Securing,
        baked::BakedError,
        clr::HeldCredential,
        import::{Form, ImportError, Opened},
        presentation,
    },
    json::JsonError,
    text::counted,
};

use super::unchecked;

/// A credential or a badge of a file.
#[derive(Clone, Debug)]
pub struct Piece {
    /// The file's name, with a number where it holds several.
    pub name: String,
    /// Its text.
    pub text: String,
    /// What of the file is not kept.
    pub dropped: Vec<String>,
}

/// Something in a file that cannot be taken in.
#[derive(Clone, Debug)]
pub struct Unread {
    /// Why.
    pub reason: String,
    /// What to do.
    pub hint: &'static str,
}

/// What of a file that is no curriculum is taken in by itself, and what of it cannot be.
pub fn pieces(file: &str, opened: Opened) -> (Vec<Piece>, Vec<Unread>) {
    let image = opened.baked.map(|_| "the image".to_owned());
    let numbered = |texts: Vec<String>, dropped: &[String]| {
        let pieces = texts.into_iter().zip(1..);
        let piece = |(text, n)| Piece { name: format!("{file}#{n}"), text, dropped: dropped.to_vec() };
        pieces.map(piece).collect::<Vec<_>>()
    };
    match opened.form {
        Form::Presentation => match presentation::credentials(&opened.text) {
            Ok(shown) => {
                // Without the key binding, which was made for somebody else as well.
                let unbound = |credential: &Credential| match (credential.securing(), credential.text()) {
                    (Securing::SdJwt(_), text) => text[..text.rfind('~').map_or(0, |at| at + 1)].to_owned(),
                    (_, text) => text.to_owned(),
                };
                let texts = shown.iter().map(unbound).collect();
                (
                    numbered(texts, &["the presentation, which was made for somebody else".to_owned()]),
                    Vec::new(),
                )
            }
            Err(e) => {
                let unread = Unread { reason: e.to_string(), hint: "import the credentials themselves" };
                (Vec::new(), vec![unread])
            }
        },
        Form::LearnerRecord(_, record) => {
            let mut dropped: Vec<String> = image.into_iter().collect();
            dropped.push("the record around it".to_owned());
            if !record.associations.is_empty() {
                dropped.push(format!(
                    "{} between achievements",
                    counted(record.associations.len(), "association")
                ));
            }
            let texts = record.credentials.iter().map(HeldCredential::text).map(str::to_owned).collect();
            let pieces = numbered(texts, &dropped);
            let reason = match record.unread {
                1 => "one of the things it holds is no credential, or too long for one".to_owned(),
                n => format!("{n} of the things it holds are no credentials, or too long for one"),
            };
            let unread = (record.unread > 0).then_some(Unread { reason, hint: "ask their issuers for them" });
            let empty = (pieces.is_empty() && record.unread == 0).then(|| Unread {
                reason: "it is a learner record, and holds no credentials".to_owned(),
                hint: "ask its publisher for another",
            });
            (pieces, unread.into_iter().chain(empty).collect())
        }
        _ => {
            let dropped = image.into_iter().collect();
            (vec![Piece { name: file.to_owned(), text: opened.text, dropped }], Vec::new())
        }
    }
}

/// Why a file, or a part of one, was not read.
pub fn reason(e: &ImportError) -> String {
    match e {
        ImportError::OtherFile(what) if unchecked::advice(e).is_some() || *e == crate::OTHER_JSON => {
            format!("it is {what}")
        }
        e => e.to_string(),
    }
}

/// What to do about a file that holds nothing that is read.
pub fn advice(e: &ImportError) -> &'static str {
    if let Some(advice) = unchecked::advice(e) {
        return advice;
    }
    match e {
        _ if *e == crate::OTHER_JSON => "if it is a CV, export it as a PDF and use that",
        ImportError::Empty => "fetch or export the file again",
        ImportError::TooLong(_) | ImportError::Baked(BakedError::TooLong(_)) => {
            "name a credential alone, not a bundle"
        }
        ImportError::Several(_) => "name files with one of them each",
        ImportError::OtherFile(_) | ImportError::NotText => {
            "a credential comes as JSON, as a token, or baked into a PNG or SVG image; save a CV as .docx, .odt, RTF, \
             HTML, plain text or PDF with text, without a password"
        }
        ImportError::Baked(BakedError::NothingBaked) => {
            "download the badge from where it was issued: copies made by messengers and image programs lose it"
        }
        ImportError::Baked(_) => "download the image again from where it was issued",
        ImportError::NoAward(_) => "name the badge that was awarded",
        ImportError::Json(JsonError::Syntax(_)) => {
            "the file is incomplete, or was changed by hand: mend what is named, or export it again"
        }
        ImportError::Json(_)
        | ImportError::Jose(_)
        | ImportError::NotAnObject
        | ImportError::Credential(_)
        | ImportError::Assertion(_) => "ask its issuer for a W3C Verifiable Credential or an Open Badge 3.0",
    }
}
