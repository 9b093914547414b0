//! What a browser sent with a request: fields of a form, and files.

use axum::{
    body::Bytes,
    extract::{FromRequest, Multipart, Request},
    http::header,
};
use knackmesh_protocol::{
    limits::{PAGE_BODY_BYTES_MAX, PAGE_FIELDS_MAX},
    text::shown,
};

use crate::api::{Code, Error, Exit};

/// A file.
#[derive(Clone, Debug)]
pub struct Upload {
    /// The field in which it was chosen.
    pub field: String,
    /// What it is called on the reader's machine.
    pub name: String,
    pub bytes: Bytes,
}

/// Fields, in their order, and files.
#[derive(Clone, Debug, Default)]
pub struct Sent {
    fields: Vec<(String, String)>,
    pub files: Vec<Upload>,
    /// Where a form was sent.
    pub(super) address: String,
}

impl Sent {
    /// The ticked claims, and the hidden ones that name the issuers of the badges among them.
    pub(crate) fn claims(&self, field: &str) -> Vec<String> {
        let ticked: Vec<knackmesh_protocol::skill::SkillId> =
            self.all(field).filter_map(|id| id.parse().ok()).collect();
        let origins = self.all("origin").filter(|id| {
            id.parse().is_ok_and(|id| crate::api::hub::confirmations::origin::is_of_any(&id, ticked.iter()))
        });
        self.all(field).chain(origins).map(str::to_owned).collect()
    }

    /// Reads fields as they stand in an address or in the body of a form.
    pub fn of(text: &[u8]) -> Result<Self, Error> {
        let fields: Vec<_> = form_urlencoded::parse(text).into_owned().take(PAGE_FIELDS_MAX + 1).collect();
        if fields.len() > PAGE_FIELDS_MAX {
            let message = format!("the form has more than {PAGE_FIELDS_MAX} fields, so nothing was done");
            return Err(Error::new(Exit::Usage, message, "choose fewer items at once")
                .with_code(Code::FORM_TOO_LARGE));
        }
        Ok(Sent { fields, ..Sent::default() })
    }

    /// Reads the body of a request.
    pub(crate) async fn read(request: Request) -> Result<Self, Error> {
        let address = request.uri().path_and_query().map_or("/", |address| address.as_str()).to_owned();
        let kind = request.headers().get(header::CONTENT_TYPE).and_then(|kind| kind.to_str().ok());
        if !kind.unwrap_or_default().starts_with("multipart/form-data") {
            let body = Bytes::from_request(request, &()).await.map_err(|_| too_much())?;
            return Ok(Sent { address, ..Sent::of(&body)? });
        }
        let mut parts = Multipart::from_request(request, &()).await.map_err(|_| too_much())?;
        let mut sent = Sent { address, ..Sent::default() };
        while let Some(part) = parts.next_field().await.map_err(|_| too_much())? {
            if sent.fields.len() + sent.files.len() >= PAGE_FIELDS_MAX {
                return Err(too_much());
            }
            let (name, file) =
                (part.name().unwrap_or_default().to_owned(), part.file_name().map(str::to_owned));
            let bytes = part.bytes().await.map_err(|_| too_much())?;
            match file {
                // A field for files that was left empty is sent as a file without a name.
                Some(file) if file.is_empty() && bytes.is_empty() => {}
                Some(file) => sent.files.push(Upload { field: name, name: file, bytes }),
                None => sent.fields.push((name, String::from_utf8_lossy(&bytes).into_owned())),
            }
        }
        Ok(sent)
    }

    /// The first field of a name, without spaces around it; empty when there is none.
    pub fn get(&self, name: &str) -> &str {
        self.verbatim(name).trim()
    }

    /// The first field of a name, as it was typed.
    pub(super) fn verbatim(&self, name: &str) -> &str {
        self.fields.iter().find(|(found, _)| found == name).map_or("", |(_, value)| value)
    }

    /// The value of an optional field. One that is filled in must be valid.
    pub(super) fn parsed<T: std::str::FromStr>(&self, name: &str) -> Result<Option<T>, Error> {
        let text = self.get(name);
        let invalid = |_| {
            Error::new(
                Exit::Usage,
                format!("`{}` is not valid for `{name}`", shown(text)),
                "correct it, or leave it out",
            )
        };
        (!text.is_empty()).then(|| text.parse().map_err(invalid)).transpose()
    }

    /// A field that names a path of this site.
    pub(super) fn local_path(&self, name: &str) -> Option<&str> {
        Some(self.get(name)).filter(|path| is_local_path(path))
    }

    /// Replaces the values of a field by one.
    pub fn set(&mut self, name: &str, value: impl Into<String>) {
        self.remove(name);
        self.push(name, value);
    }

    pub(super) fn remove(&mut self, name: &str) {
        self.fields.retain(|(found, _)| found != name);
    }

    /// Adds a value to a field.
    pub(super) fn push(&mut self, name: &str, value: impl Into<String>) {
        self.fields.push((name.to_owned(), value.into()));
    }

    /// The rest of the name and the value of every field whose name begins so.
    pub(super) fn prefixed<'s>(&'s self, start: &'s str) -> impl Iterator<Item = (&'s str, &'s str)> {
        self.fields.iter().filter_map(move |(name, value)| Some((name.strip_prefix(start)?, value.trim())))
    }

    /// Every field's name and value, as it was typed.
    pub(super) fn fields(&self) -> impl Iterator<Item = (&str, &str)> {
        self.fields.iter().map(|(name, value)| (name.as_str(), value.as_str()))
    }

    /// Every field of a name.
    pub fn all<'s>(&'s self, name: &'s str) -> impl Iterator<Item = &'s str> {
        self.fields.iter().filter(move |(found, _)| found == name).map(|(_, value)| value.trim())
    }
}

/// `//` and `/\` would name another site.
pub(super) fn is_local_path(path: &str) -> bool {
    path.starts_with('/')
        && !path.starts_with("//")
        && path.bytes().all(|b| b.is_ascii_graphic() && b != b'\\')
}

fn too_much() -> Error {
    let most = PAGE_BODY_BYTES_MAX >> 20;
    Error::new(
        Exit::Usage,
        format!("what was sent is damaged, or more than {most} MiB or {PAGE_FIELDS_MAX} files at once"),
        "send fewer files at once",
    )
    .with_code(Code::FORM_TOO_LARGE)
}
