//! The arguments that a handler can take after the client: [`Path`], [`Body`], [`Notes`], and structs of
//! [`query_parameters`]; and the fields that bodies share.

use std::{collections::BTreeMap, fmt::Display, str::FromStr};

pub(super) use axum::extract::Path;
use axum::{
    body::Bytes,
    extract::{FromRequest, FromRequestParts, Request},
    http::{Method, request::Parts},
};
use base64::{Engine, prelude::BASE64_STANDARD};
use knackmesh_protocol::{key::Did, text::shown, vocabulary::Vocabulary};
use schemars::JsonSchema;
use serde::{Deserialize, de::DeserializeOwned};

use super::{Failure, notes::Notes, openapi::Signature};
use crate::{
    api::{
        Error, Exit,
        table::{ListAnswers, TableChoices},
    },
    client::{Client, jobs, wallet::File},
    page::sent::Sent,
    taxonomies,
    words::Language,
};

/// An argument of a handler: how it is read from a request, and how it is documented.
pub(super) trait Input: Sized + Send {
    fn read(received: &mut Received) -> impl Future<Output = Result<Self, Failure>> + Send;

    fn describe(signature: &mut Signature<'_>);
}

/// An authorized request.
pub(super) struct Received {
    parts: Parts,
    pub query: Sent,
    /// Empty unless the method is POST.
    body: Bytes,
    pub notes: Notes,
}

impl Received {
    pub async fn read(request: Request) -> Result<Received, Error> {
        let (parts, body) = request.into_parts();
        let query = Sent::of(parts.uri.query().unwrap_or_default().as_bytes())?;
        if parts.method != Method::POST {
            return Ok(Received { parts, query, body: Bytes::new(), notes: Notes::default() });
        }
        // The extensions carry the size limit.
        let request = Request::from_parts(parts.clone(), body);
        let body = Bytes::from_request(request, &()).await.map_err(|e| invalid_body(&e))?;
        Ok(Received { parts, query, body, notes: Notes::default() })
    }

    /// The content of every [`Upload`] in the body.
    pub fn files(&self) -> Vec<Vec<u8>> {
        let (mut files, mut values) = (Vec::new(), Vec::from_iter(json::<serde_json::Value>(&self.body)));
        while let Some(value) = values.pop() {
            // serde also takes a struct as the array of its fields, of which the fourth is `columns`.
            let field = |at: usize| value.get(at).filter(|_| value[3].is_array());
            let text = |name, at| value.get(name).or(field(at)).and_then(serde_json::Value::as_str);
            let encoded = text("bytes", 2).map(|text| text.replace(|c: char| c.is_ascii_whitespace(), ""));
            files.extend(
                encoded.and_then(|text| BASE64_STANDARD.decode(text).ok()).or(text("text", 1).map(Vec::from)),
            );
            match value {
                serde_json::Value::Array(items) => values.extend(items),
                serde_json::Value::Object(fields) => values.extend(fields.into_values()),
                _ => {}
            }
        }
        files
    }
}

/// `T` is a struct with a field for each `{parameter}` of the path. A value of the wrong type names no resource: 404.
impl<T: DeserializeOwned + JsonSchema + Send> Input for Path<T> {
    async fn read(received: &mut Received) -> Result<Self, Failure> {
        Path::from_request_parts(&mut received.parts, &()).await.map_err(|_| Failure::not_found())
    }

    fn describe(signature: &mut Signature<'_>) {
        signature.parameters::<T>("path");
    }
}

/// A JSON body, whatever its content type. An empty body counts as `{}`.
pub(super) struct Body<T>(pub T);

impl<T: DeserializeOwned + JsonSchema + Send> Input for Body<T> {
    async fn read(received: &mut Received) -> Result<Self, Failure> {
        Ok(Body(json(&received.body)?))
    }

    fn describe(signature: &mut Signature<'_>) {
        signature.body::<T>();
    }
}

/// A struct whose fields are the numbers in the path, and the members of a JSON body.
pub(super) struct Fields<T>(pub T);

impl<T: DeserializeOwned + JsonSchema + Send> Input for Fields<T> {
    async fn read(received: &mut Received) -> Result<Self, Failure> {
        let Path(numbers) = <Path<BTreeMap<String, u64>> as Input>::read(received).await?;
        let mut fields: serde_json::Map<String, serde_json::Value> = json(&received.body)?;
        for (name, number) in numbers {
            if fields.insert(name.clone(), number.into()).is_some() {
                return Err(invalid(&name, "the path states it").into());
            }
        }
        Ok(Fields(serde_json::from_value(fields.into()).map_err(|e| invalid_body(&e))?))
    }

    fn describe(signature: &mut Signature<'_>) {
        signature.fields::<T>();
    }
}

pub fn json<T: DeserializeOwned>(body: &[u8]) -> Result<T, Error> {
    serde_json::from_slice(if body.is_empty() { b"{}" } else { body }).map_err(|e| invalid_body(&e))
}

fn invalid_body(e: &dyn Display) -> Error {
    Error::new(Exit::Usage, format!("the body will not do: {e}"), "see /api/v1/openapi.json")
}

/// The error for a field of the body.
pub(super) fn invalid(field: &str, why: impl Display) -> Error {
    invalid_body(&format!("`{field}`: {why}"))
}

/// An optional field that is text in JSON.
pub(super) fn parsed<T: FromStr<Err: Display>>(
    field: &str,
    text: Option<String>,
) -> Result<Option<T>, Error> {
    text.map(|text| text.parse().map_err(|e| invalid(field, e))).transpose()
}

/// A DID that is checked as far as its method allows, so that nothing is signed for a mistyped one.
pub(super) fn did(field: &str, text: &str) -> Result<Did, Error> {
    let did: Did = text.parse().map_err(|e| invalid(field, e))?;
    knackmesh_protocol::did::check(&did).map_err(|e| invalid(field, e))?;
    Ok(did)
}

/// The field `language`, which is English by default.
pub(super) fn language(tag: Option<&str>) -> Result<Language, Error> {
    Language::of_tag(tag.unwrap_or("en")).ok_or_else(|| invalid("language", "it must be en or de"))
}

/// Some workflows take an empty list for "all".
pub(super) fn at_least_one<T>(field: &str, items: Vec<T>) -> Result<Vec<T>, Error> {
    if items.is_empty() { Err(invalid(field, "it is empty")) } else { Ok(items) }
}

/// The content of a file, as either `text` or `bytes`. Its format is detected from the content.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct Upload {
    /// What reports and errors call it. It is never opened as a path.
    name: Option<String>,
    /// The content of a text file.
    text: Option<String>,
    /// The content of any file, in base64.
    bytes: Option<String>,
    /// For a table: roles of columns, as `HEADING=ROLE`. They are remembered for tables with the same headings.
    #[serde(default)]
    columns: Vec<String>,
    /// For a table: the rows that count, such as `Result=Pass,Merit` or `Score>=50`.
    #[serde(default)]
    only: Vec<String>,
    /// For a list of people: the other answers to the questions in `reading`.
    #[serde(default)]
    answers: ListAnswers,
    /// For a table: the row of its headings.
    headings_row: Option<u64>,
    /// For a workbook: the name of its sheet.
    sheet: Option<String>,
}

impl Upload {
    pub fn input(self) -> Result<jobs::Input, Error> {
        let name = self.name.as_deref().map_or_else(|| "file".to_owned(), shown);
        let bytes = match (self.text, self.bytes) {
            (Some(text), None) => text.into_bytes(),
            (None, Some(mut encoded)) => {
                // `base64` and MIME encoders wrap their lines.
                encoded.retain(|c| !c.is_ascii_whitespace());
                BASE64_STANDARD
                    .decode(encoded)
                    .map_err(|e| invalid(&name, format!("`bytes` is not base64: {e}")))?
            }
            _ => return Err(invalid(&name, "give its content as either `text` or `bytes`")),
        };
        let choices = TableChoices {
            headings_row: self.headings_row,
            sheet: self.sheet,
            answers: self.answers,
            ..TableChoices::new(self.columns, self.only)
        };
        Ok(jobs::Input::new(name, bytes.as_slice())?.with_choices(choices))
    }

    /// The same, with the roles of columns that the home remembers.
    pub async fn table(self, client: &Client) -> Result<jobs::Input, Error> {
        let input = self.input()?;
        let choices = client.table_choices(input.choices.clone()).await?;
        Ok(input.with_choices(choices))
    }

    pub fn file(self) -> Result<File, Error> {
        let jobs::Input { name, bytes, .. } = self.input()?;
        Ok(File::new(name.display().to_string(), bytes))
    }
}

pub(super) fn vocabulary(client: &Client) -> Result<Vocabulary, Error> {
    Ok(taxonomies::vocabulary(client.home()?))
}

/// Does what takes a while off the threads that serve connections.
pub(super) async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, Error> + Send + 'static,
) -> Result<T, Error> {
    crate::system::spawn_blocking(work)
        .await
        .map_err(|e| Error::new(Exit::Failed, e.to_string(), "report this"))?
}

/// Declares a struct of optional query parameters, each read with `FromStr`. An empty value counts as absent.
macro_rules! query_parameters {
    (struct $name:ident { $($(#[$attribute:meta])* $field:ident: Option<$kind:ty>,)* }) => {
        #[derive(schemars::JsonSchema)]
        pub(super) struct $name {
            $($(#[$attribute])* $field: Option<$kind>,)*
        }

        impl super::input::Input for $name {
            async fn read(received: &mut super::input::Received) -> Result<Self, super::Failure> {
                Ok($name { $($field: received.query.parsed(stringify!($field))?,)* })
            }

            fn describe(signature: &mut super::openapi::Signature<'_>) {
                signature.parameters::<Self>("query");
            }
        }
    };
}
pub(super) use query_parameters;

query_parameters! {
    struct Page {
        /// How many rows to skip; a response has at most 256.
        from: Option<usize>,
    }
}

impl Page {
    pub const ROWS: usize = 256;

    pub fn start(&self) -> usize {
        self.from.unwrap_or(0)
    }

    pub fn end(&self) -> usize {
        self.start().saturating_add(Page::ROWS)
    }

    /// This page of a list that begins with its first row.
    pub fn of<T>(&self, rows: Vec<T>) -> Vec<T> {
        rows.into_iter().skip(self.start()).take(Page::ROWS).collect()
    }
}
