//! A consent record of format 1. It differs in its content, which is that of a summary.

use serde::{Deserialize, Serialize};

use super::{Format2, summary::Content1};
use crate::{
    consent::{Consent, Draft, Present, Purpose, Scope},
    key::PublicKey,
    limits::CONSENT_BYTES_MAX,
    time::Timestamp,
    wire,
};

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Consent1 {
    view: PublicKey,
    purpose: Purpose,
    audience: Scope,
    present: Present,
    content: Content1,
    issued: Timestamp,
    expires: Timestamp,
}

pub(crate) fn lift(bytes: &[u8]) -> Option<Consent> {
    let Consent1 { view, purpose, audience, present, content, issued, expires } =
        wire::decode(bytes, CONSENT_BYTES_MAX).ok()?;
    let content = content.lift()?;
    Draft { format: Format2, view, purpose, audience, present, content, issued, expires }.try_into().ok()
}
