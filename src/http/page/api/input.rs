//! The arguments that a handler can take after the client: [`Path`], [`Body`], and structs of [`query_parameters`].

pub(super) use axum::extract::Path;
use axum::{
    body::Bytes,
    extract::{FromRequest, FromRequestParts, Request},
    http::{Method, request::Parts},
};
use schemars::JsonSchema;
use serde::de::DeserializeOwned;

use super::{Failure, openapi::Signature};
use crate::{
    api::{Error, Exit},
    http::page::sent::Sent,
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
}

impl Received {
    pub async fn read(request: Request) -> Result<Received, Error> {
        let (parts, body) = request.into_parts();
        let query = Sent::of(parts.uri.query().unwrap_or_default().as_bytes())?;
        if parts.method != Method::POST {
            return Ok(Received { parts, query, body: Bytes::new() });
        }
        // The extensions carry the size limit.
        let request = Request::from_parts(parts.clone(), body);
        let body = Bytes::from_request(request, &()).await.map_err(|e| invalid_body(&e))?;
        Ok(Received { parts, query, body })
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

pub(super) fn json<T: DeserializeOwned>(body: &[u8]) -> Result<T, Error> {
    serde_json::from_slice(if body.is_empty() { b"{}" } else { body }).map_err(|e| invalid_body(&e))
}

fn invalid_body(e: &dyn std::fmt::Display) -> Error {
    Error::new(Exit::Usage, format!("the body will not do: {e}"), "see /api/v1/openapi.json")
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
