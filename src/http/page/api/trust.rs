//! Verifying documents, and changing the trust list.

use knackmesh_protocol::limits::STATUS_AGE_DEFAULT_MS;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::input::{Body, Upload, did, invalid};
use crate::{
    api::{Error, TrustRow, VerificationReport},
    client::{
        Client,
        trust::{Entry, Examined, Verify, VerifyReport},
    },
};

/// A credential, badge, learner record or presentation to verify, or a bundle of them.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct VerifyFile {
    file: Upload,
    /// Fetch missing DID documents and status lists; their hosts learn that somebody is verifying. Otherwise only
    /// cached documents are used.
    #[serde(default)]
    fetch: bool,
    /// The maximum age of a status; an older one is STALE. Default: 24 hours.
    max_status_age_ms: Option<u64>,
    /// Copies of the issuer's status lists.
    #[serde(default)]
    status_lists: Vec<Upload>,
    /// Inclusion proofs from the issuer's transparency log.
    #[serde(default)]
    proofs: Vec<Upload>,
    /// The challenge that a presentation must answer; needs `domain`.
    challenge: Option<String>,
    /// The domain that a presentation must be made for; needs `challenge`.
    domain: Option<String>,
}

/// The checks of one document, or of each in a bundle. `passed` is the verdict.
#[derive(Serialize, JsonSchema)]
#[serde(untagged)]
pub(super) enum Verification {
    Document(VerificationReport),
    Bundle(VerifyReport),
}

/// An issuer to recognise or distrust. An existing entry keeps the name and skills that are left out.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct NewTrust {
    /// Its DID.
    issuer: String,
    /// Your name for it.
    name: Option<String>,
    /// Recognise it only for these skills, by name or URI.
    #[serde(default)]
    skills: Vec<String>,
    /// Distrust it: its credentials fail `trusted_issuer`.
    #[serde(default)]
    distrust: bool,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct TrustedIssuer {
    /// Its DID.
    issuer: String,
}

pub(super) async fn verify(client: Client, Body(body): Body<VerifyFile>) -> Result<Verification, Error> {
    let binding = match (body.challenge, body.domain) {
        (None, None) => None,
        (Some(challenge), Some(domain)) if !challenge.is_empty() && !domain.is_empty() => {
            Some((challenge, domain))
        }
        _ => return Err(invalid("challenge", "it and `domain` need each other, and neither may be empty")),
    };
    let files = |field: &str, uploads: Vec<Upload>| {
        let file = |upload: Upload| {
            let file = upload.file()?;
            file.text().map_err(|e| invalid(field, e))?;
            Ok(file)
        };
        uploads.into_iter().map(file).collect::<Result<Vec<_>, Error>>()
    };
    let options = Verify {
        offline: !body.fetch,
        status_age_max_ms: body.max_status_age_ms.unwrap_or(STATUS_AGE_DEFAULT_MS),
        status_lists: files("status_lists", body.status_lists)?,
        proofs: files("proofs", body.proofs)?,
        binding,
        ..Verify::default()
    };
    let bundle = client.trust().verify(vec![body.file.file()?], options).await?;
    Ok(match bundle.documents.as_slice() {
        [Examined::Report { report, .. }] if bundle.is_single && bundle.passed_over.is_empty() => {
            Verification::Document(report.clone())
        }
        _ => Verification::Bundle(bundle),
    })
}

pub(super) async fn add(client: Client, Body(new): Body<NewTrust>) -> Result<Vec<TrustRow>, Error> {
    if new.distrust && !new.skills.is_empty() {
        return Err(invalid("skills", "an issuer is distrusted for every skill"));
    }
    let entry = Entry { name: new.name, skills: new.skills, distrusted: new.distrust };
    Ok(client.trust().add(did("issuer", &new.issuer)?, entry).await?.entries)
}

pub(super) async fn remove(client: Client, Body(entry): Body<TrustedIssuer>) -> Result<Vec<TrustRow>, Error> {
    let issuer = entry.issuer.parse().map_err(|e| invalid("issuer", e))?;
    // The client reports this as a failure of the home, which would be a 503.
    if client.trust().list().await?.entries.iter().all(|row| row.issuer != issuer) {
        return Err(invalid("issuer", "it is not on the trust list"));
    }
    Ok(client.trust().remove(issuer).await?.entries)
}
