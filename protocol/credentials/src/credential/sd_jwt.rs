//! Credentials as SD-JWT VC: what can be shown skill by skill.
//!
//! The claims are those of an Open Badge's subject, without the rubric that the data model wants: `achievement` with an
//! `alignment` for each skill, and `result`. Every alignment, what the achievement is called and says, its identifier and its
//! subject can be withheld; issuer, dates, status and the holder's key cannot.
//!
//! Specification: `spec/credential.md`, "SD-JWT VC".

use std::collections::BTreeSet;

use rand_chacha::ChaCha20Rng;
use rand_core::SeedableRng;
use serde_json::{Map, Value, json};

use super::{
    Credential, CredentialError, IssuanceError, Kind, Securing, Signer, alignment::Alignment, logged,
    open_badge::Issuance, vcdm,
};
use crate::{
    claim_path::ClaimPath,
    did::{self, Documents, Relationship},
    id::Id,
    jose::{
        Header,
        sd_jwt::{Disclosure, Issuance as SdJwtIssuance, SdJwt, vc::SdJwtVc},
    },
    json::items,
    key::{Did, VerifyingKey},
    limits::CREDENTIAL_BYTES_MAX,
    log::VerifierKey,
    skill::SkillId,
    time::Offsets,
};

/// What kind of credential it is, where we issue it.
pub const VCT: &str = "urn:knackmesh:vct:achievement:1";

/// The member of an achievement that repeats its alignments, each under its `targetUrl`. Many wallets disclose members of
/// objects one by one, but no element of an array.
pub const ALIGNMENT_BY_URL: &str = "alignmentByUrl";

/// Digests of an object, and of an array, come in multiples of this, so that their number does not tell how many skills are withheld.
const DIGESTS_MULTIPLE: usize = 4;

/// Reads a credential in this form, as issued or as presented.
pub(super) fn parse(text: &str) -> Result<Credential, CredentialError> {
    if text.len() > CREDENTIAL_BYTES_MAX {
        return Err(crate::json::JsonError::TooLong { actual: text.len(), max: CREDENTIAL_BYTES_MAX }.into());
    }
    let vc = SdJwtVc::parse(text)?;
    if vc.is_of_data_model() {
        return parse_document(text, vc).map(Credential::with_token_certificates);
    }
    // Where no issuer is stated, the certificate of its key says who it is.
    let issuer = match vc.issuer() {
        Some(issuer) if !vcdm::is_url(issuer) => return Err(CredentialError::Issuer),
        issuer => issuer.unwrap_or_default().to_owned(),
    };
    if vc.valid_from().zip(vc.valid_until()).is_some_and(|(from, until)| until < from) {
        return Err(CredentialError::ValidityReversed);
    }
    let subject = match vc.subject().map(str::parse) {
        Some(Ok(did)) => Some(did),
        // A subject that is no DID is known by the key that it is bound to.
        Some(Err(_)) | None => holder_of(vc.sd_jwt()),
    };
    let kind = match vc.sd_jwt().claims() {
        claims if vcdm::has_type(claims, super::copy::ENDORSEMENT_TYPE) => Kind::Endorsement,
        claims if claims.contains_key("achievement") => Kind::Achievement,
        _ => Kind::Other,
    };
    Ok(Credential {
        // Whatever is withheld, it is the same credential; and a signature by P-256 has two forms.
        id: Id::of(vc.sd_jwt().token().signing_input().as_bytes()),
        text: text.to_owned(),
        kind,
        version: vcdm::Version::V2,
        issuer_did: issuer.parse().ok(),
        issuer,
        subject,
        valid_from: vc.valid_from().or(vc.issued()),
        valid_until: vc.valid_until(),
        content: super::Content::new(Map::new()),
        certified: None,
        securing: Securing::SdJwt(Box::new(vc)),
    }
    .with_token_certificates())
}

/// Reads a credential of the data model whose issuer lets parts of it be withheld (VC-JOSE-COSE, "With SD-JWT").
fn parse_document(text: &str, vc: SdJwtVc) -> Result<Credential, CredentialError> {
    let id = Id::of(vc.sd_jwt().token().signing_input().as_bytes());
    let document = Value::Object(vc.sd_jwt().claims().clone());
    let (from, until) = (vc.valid_from(), vc.valid_until());
    let read = Credential::from_parts(text.to_owned(), document, id, Securing::SdJwt(Box::new(vc)))?;
    Ok(Credential {
        valid_from: read.valid_from.max(from),
        valid_until: read.valid_until.into_iter().chain(until).min(),
        ..read
    })
}

/// The DID of the key that a token is bound to, or that its binding names; `None` when it is bound to none, or in a way that
/// is not read here, which takes nothing from what its issuer signed.
pub(super) fn holder_of(token: &SdJwt) -> Option<Did> {
    let named = || did::controller_of(confirmed_method(token)?).ok();
    token.holder_key().ok().flatten().and_then(|key: VerifyingKey| key.did_key()).or_else(named)
}

/// The name of the key that a token is bound to, where it is not stated itself (RFC 7800 section 3.4).
fn confirmed_method(token: &SdJwt) -> Option<&str> {
    token.claims().get("cnf")?.get("kid")?.as_str()
}

/// The key with which the holder of `credential` binds presentations: that of its subject, or of the token's `cnf`.
pub(super) fn holder_key(token: &SdJwt, subject: Option<&Did>, known: &Documents) -> Option<VerifyingKey> {
    if let Ok(Some(key)) = token.holder_key() {
        return Some(key);
    }
    let resolve = |method: &str| {
        did::verification_key(method, Relationship::Authentication, known).ok().map(|resolved| resolved.key)
    };
    if let Some(method) = confirmed_method(token) {
        return resolve(method);
    }
    let subject = subject?;
    let method = match subject.method() {
        "key" => format!("{subject}#{}", subject.as_str().trim_start_matches("did:key:")),
        "jwk" => format!("{subject}#0"),
        _ => return None,
    };
    resolve(&method)
}

/// Who receives a credential in this form.
#[derive(Clone, Copy)]
pub(super) enum Recipient<'a> {
    /// A file or a node.
    Plain,
    /// Another's wallet, with the `kid` of its key proof, if that had one.
    Wallet(Option<&'a str>),
}

/// What `issuance` says, signed in this form.
pub(super) fn issue(
    issuance: &Issuance,
    log: Option<&VerifierKey>,
    status: Option<&super::token_status::Reference>,
    signer: &Signer,
    recipient: Recipient<'_>,
) -> Result<Credential, IssuanceError> {
    let mut claims = Map::new();
    claims.insert("iss".into(), json!(issuance.issuer));
    claims.insert("vct".into(), json!(VCT));
    claims.insert("iat".into(), json!(issuance.valid_from.unix_ms() / 1000));
    claims.insert("nbf".into(), json!(issuance.valid_from.unix_ms() / 1000));
    if let Some(until) = issuance.valid_until {
        claims.insert("exp".into(), json!(until.unix_ms() / 1000));
    }
    // A number has no offset, so it would name the day in UTC.
    let Offsets { from, until } = issuance.offsets;
    if !from.is_utc() {
        claims.insert("validFrom".into(), json!(from.write(issuance.valid_from)));
    }
    if let Some(end) = issuance.valid_until.filter(|_| !until.is_utc()) {
        claims.insert("validUntil".into(), json!(until.write(end)));
    }
    if let Some(name) = &issuance.issuer_name {
        claims.insert("issuer_name".into(), json!(name));
    }
    claims.insert("id".into(), json!(issuance.id()));
    claims.insert("sub".into(), json!(issuance.subject));
    let alignment: Vec<Value> = issuance.skills.iter().map(|skill| skill.alignment()).collect();
    let mut achievement = json!({
        "name": issuance.name, "description": issuance.description, "alignment": alignment,
    });
    if let Some(criteria) = &issuance.criteria {
        achievement["criteria"] = json!({"narrative": criteria});
    }
    claims.insert("achievement".into(), achievement);
    claims.insert("result".into(), json!([{"value": issuance.level.get().to_string()}]));
    if let [entry] = issuance.status.as_slice() {
        claims.insert("credentialStatus".into(), entry.to_value());
    } else if !issuance.status.is_empty() {
        let entries = issuance.status.iter().map(|entry| entry.to_value()).collect();
        claims.insert("credentialStatus".into(), Value::Array(entries));
    }
    claims.extend(status.map(|status| ("status".to_owned(), status.claim())));

    if let Some(log) = log {
        claims.insert(logged::CLAIM.into(), json!(log.to_string()));
    }

    let root = ClaimPath::default;
    let of_achievement = |name: &str| root().member("achievement").member(name);
    let mut disclosable = BTreeSet::from([root().member("id"), root().member("sub")]);
    disclosable.extend(["name", "description"].map(of_achievement));
    if issuance.criteria.is_some() {
        disclosable.insert(of_achievement("criteria"));
    }
    disclosable.extend((0..issuance.skills.len()).map(|n| of_achievement("alignment").element(n)));
    let mut holder = subject_key(&issuance.subject);
    if let Recipient::Wallet(kid) = recipient {
        let by_url: Map<String, Value> =
            issuance.skills.iter().map(|one| (one.skill.to_string(), one.alignment())).collect();
        disclosable.extend(by_url.keys().map(|url| of_achievement(ALIGNMENT_BY_URL).member(url)));
        claims["achievement"][ALIGNMENT_BY_URL] = by_url.into();
        if let Some(kid) = kid {
            claims.insert("cnf".into(), json!({"kid": kid}));
            holder = None;
        }
    }
    let unsigned = SdJwtIssuance {
        claims,
        disclosable,
        holder,
        digests_multiple: DIGESTS_MULTIPLE,
        ..SdJwtIssuance::default()
    };
    // The nonce is secret and used once, so what derives from it can salt.
    let seed = blake3::derive_key("knackmesh/1 sd-jwt salts", &issuance.nonce);
    let header = Header { kid: Some(signer.method().to_owned()), ..Header::default() };
    let signed = SdJwtVc::issue(unsigned, header, signer.key(), &mut ChaCha20Rng::from_seed(seed));
    let signed = signed.map_err(CredentialError::from)?;
    Ok(parse(signed.sd_jwt().text())?)
}

/// The key that a subject's DID states itself.
fn subject_key(subject: &Did) -> Option<VerifyingKey> {
    let fragment = match subject.method() {
        "key" => subject.as_str().trim_start_matches("did:key:").to_owned(),
        "jwk" => "0".to_owned(),
        _ => return None,
    };
    let method = format!("{subject}#{fragment}");
    let resolved = did::verification_key(&method, Relationship::Authentication, &Documents::new());
    resolved.ok().map(|resolved| resolved.key)
}

/// The credential with what it takes to show `skills` and no more; `None` when it is not of this form.
pub(super) fn disclosing(credential: &Credential, skills: &[SkillId]) -> Option<Credential> {
    let Securing::SdJwt(vc) = credential.securing() else { return None };
    let achievement = credential.statements().get("achievement");
    let alignments = items(achievement.and_then(|achievement| achievement.get("alignment")));
    let path = |n: usize| ClaimPath::default().member("achievement").member("alignment").element(n);
    let mut wanted: Vec<ClaimPath> = (0..)
        .zip(alignments)
        .filter(|(_, alignment)| {
            let target = Alignment::read(alignment).and_then(|alignment| alignment.skill());
            target.is_some_and(|target| skills.contains(&target))
        })
        .map(|(n, _)| path(n))
        .collect();
    let is_aligned = |id: &SkillId| credential.skills().iter().any(|achieved| achieved.skill == *id);
    if credential.name_ids().iter().any(|id| skills.contains(id) && !is_aligned(id)) {
        let root = ClaimPath::default;
        wanted.extend([root().member("achievement").member("name"), root().member("name")]);
    }
    let is_wanted = |disclosure: &Disclosure| wanted.iter().any(|path| disclosure.path().starts_with(path));
    parse(vc.sd_jwt().select(is_wanted).text()).ok()
}
