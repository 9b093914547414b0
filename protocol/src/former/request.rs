//! Requests and responses that wait in an outbox, in a vault, or sealed at a hub. Format 1 put some in an envelope:
//! `{"extension": {"body": bytes, "name": text}}`, answered by `{"extension": any}`.

use serde::Serialize;

use crate::{
    id::Id,
    wire::{self, Cursor},
};

/// How an envelope begins: a map of one entry, its name.
const ENVELOPE: &[u8] = b"\xa1\x69extension";

/// The requests that were stored. The others passed only between connected nodes.
const STORED: [&str; 13] = [
    "advert",
    "application",
    "apply",
    "attachment",
    "copies",
    "enrol",
    "forget",
    "last-message",
    "moved",
    "pickup",
    "reissue",
    "resend",
    "staff",
];

/// The name and the encoded body of a request.
pub(crate) fn parts(request: &[u8]) -> Option<(&[u8], &[u8])> {
    let fields = request.strip_prefix(ENVELOPE).filter(|fields| wire::check_canonical(fields).is_ok())?;
    let (mut name, mut body) = (None, None);
    Cursor::new(fields).fields(|key, value| {
        match key {
            b"name" => name = Some(value.text()?),
            b"body" => body = Some(value.bytes()?),
            _ => return None,
        }
        Some(())
    })?;
    Some((name.filter(|name| STORED.contains(name))?.as_bytes(), body?))
}

/// The encoded body of a response.
pub(crate) fn answer(response: &[u8]) -> Option<&[u8]> {
    response.strip_prefix(ENVELOPE)
}

/// The id by which a sealed response names this request.
pub(crate) fn id(name: &str, body: &[u8]) -> Id {
    #[derive(Serialize)]
    struct Fields<'a> {
        name: &'a str,
        #[serde(with = "wire::bytes")]
        body: &'a [u8],
    }
    Id::of(&[ENVELOPE, wire::encode(&Fields { name, body }).as_slice()].concat())
}
