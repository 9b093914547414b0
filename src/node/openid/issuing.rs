//! OpenID4VCI at the issuer: metadata, offers, and the requests of wallets.

use knackmesh_protocol::{
    credential::{Format, VCT},
    did::{self, Documents, Relationship},
    jose::{Jws, jwt},
    json,
    key::{Did, VerifyingKey},
    limits::{CLOCK_SKEW_MAX_MS, WALLET_MESSAGE_BYTES_MAX, WALLET_TICKET_TTL_MS},
    time::Timestamp,
};
use serde_json::{Value, json};

use super::{
    Denial, PRE_AUTHORIZED, PROOF_TYPE,
    link::{self, Parameters},
};
use crate::language::{Language, Translate};

/// The credential configurations, by their identifiers.
pub const SD_JWT: &str = "certificate-sd-jwt";
pub const LDP: &str = "certificate-open-badge";

/// Digits of a transaction code.
pub(crate) const PIN_DIGITS: usize = 6;

/// The link to a pickup's offer: of one configuration, or of both for a wallet that chooses.
pub fn offer_link(url: &str, id: &str, configuration: Option<&str>) -> String {
    let which = configuration.map(|one| format!("/{one}")).unwrap_or_default();
    link::offer(&[("credential_offer_uri", &format!("{url}/offers/{id}{which}"))])
}

pub fn offer(url: &str, configurations: &[&str], code: &str, has_pin: bool) -> Value {
    let mut grant = json!({"pre-authorized_code": code});
    if has_pin {
        let description = "The PIN that the issuer gave you separately";
        grant["tx_code"] = json!({"input_mode": "numeric", "length": PIN_DIGITS, "description": description});
    }
    json!({"credential_issuer": url, "credential_configuration_ids": configurations, "grants": {PRE_AUTHORIZED: grant}})
}

/// Has the wallet ask for the code that was sent to an address.
pub fn ask_for_address_code(offer: &mut Value, address: &str) {
    let description = format!("The code that was just e-mailed to {address}");
    offer["grants"][PRE_AUTHORIZED]["tx_code"] = json!({"input_mode": "text", "description": description});
}

pub fn issuer_metadata(url: &str, name: Option<&str>) -> Value {
    let names =
        |id| json!(Language::ALL.map(|language| json!({"name": language.say(id), "locale": language.tag()})));
    let claims = |within: &[&str]| {
        let claim = |name: &str, display: Value| json!({"path": ([within, &["achievement", name]].concat()), "display": display});
        [
            claim("name", names("certificate-claim-title")),
            claim("description", names("certificate-claim-description")),
        ]
    };
    let display = names("certificate-kind");
    let proofs = json!({"jwt": {"proof_signing_alg_values_supported": ["ES256", "EdDSA"]}});
    let mut metadata = json!({
        "credential_issuer": url,
        "credential_endpoint": format!("{url}/credential"),
        "nonce_endpoint": format!("{url}/nonce"),
        "credential_configurations_supported": {
            SD_JWT: {
                "format": "dc+sd-jwt",
                "scope": "certificate",
                "vct": VCT,
                "cryptographic_binding_methods_supported": ["jwk", "did:key", "did:jwk"],
                "credential_signing_alg_values_supported": ["ES256"],
                "proof_types_supported": proofs,
                "credential_metadata": {"display": display, "claims": claims(&[])},
            },
            LDP: {
                "format": "ldp_vc",
                "scope": "certificate",
                "credential_definition": {
                    "@context": [
                        "https://www.w3.org/ns/credentials/v2",
                        "https://purl.imsglobal.org/spec/ob/v3p0/context-3.0.3.json",
                    ],
                    "type": ["VerifiableCredential", "OpenBadgeCredential"],
                },
                // No `credential_signing_alg_values_supported`: walt.id rejects all metadata whose `ldp_vc` has it.
                "cryptographic_binding_methods_supported": ["did:key", "did:jwk", "jwk"],
                "proof_types_supported": proofs,
                "credential_metadata": {"display": display, "claims": claims(&["credentialSubject"])},
            },
        },
    });
    if let Some(name) = name {
        metadata["display"] = json!([{"name": name}]);
    }
    metadata
}

pub fn server_metadata(url: &str) -> Value {
    json!({
        "issuer": url,
        "token_endpoint": format!("{url}/token"),
        // RFC 8414 requires it and walt.id checks it, although there is no authorization endpoint.
        "response_types_supported": ["code"],
        "grant_types_supported": [PRE_AUTHORIZED],
        "token_endpoint_auth_methods_supported": ["none"],
        "pre-authorized_grant_anonymous_access_supported": true,
    })
}

/// A request to the token endpoint. Parameters of earlier drafts are ignored.
#[derive(Debug)]
pub struct TokenRequest {
    pub code: String,
    pub pin: Option<String>,
}

impl TokenRequest {
    pub fn parse(form: &[u8]) -> Result<Self, Denial> {
        let form =
            Parameters::parse(form).map_err(|name| Denial::invalid_request(format!("{name} is repeated")))?;
        let required =
            |name| form.get(name).ok_or_else(|| Denial::invalid_request(format!("{name} is missing")));
        if required("grant_type")? != PRE_AUTHORIZED {
            return Err(Denial::new("unsupported_grant_type", "only the pre-authorized code is supported"));
        }
        let code = required("pre-authorized_code")?.to_owned();
        Ok(TokenRequest { code, pin: form.get("tx_code").map(str::to_owned) })
    }
}

pub fn token_response(access_token: &str) -> Value {
    json!({"access_token": access_token, "token_type": "Bearer", "expires_in": WALLET_TICKET_TTL_MS / 1000})
}

/// A request to the credential endpoint whose key proof holds. The caller checks the nonce.
#[derive(Debug)]
pub struct CredentialRequest {
    pub format: Format,
    pub holder: Did,
    /// The holder's verification method, if the proof named its key by `kid`.
    pub kid: Option<String>,
    pub nonce: String,
}

impl CredentialRequest {
    pub fn verify(body: &[u8], issuer: &str, now: Timestamp) -> Result<Self, Denial> {
        let invalid = |why: &str| Denial::new("invalid_credential_request", why);
        let request = json::parse(&String::from_utf8_lossy(body), WALLET_MESSAGE_BYTES_MAX);
        let request = request.map_err(|e| invalid(&e.to_string()))?;
        let format = match request["credential_configuration_id"].as_str() {
            Some(SD_JWT) => Format::SdJwt,
            Some(LDP) => Format::Rdfc,
            Some(other) => {
                return Err(Denial::new(
                    "unknown_credential_configuration",
                    format!("{other} is not offered"),
                ));
            }
            None => {
                return Err(invalid("credential_configuration_id is missing, which OpenID4VCI 1.0 requires"));
            }
        };
        if !request["credential_response_encryption"].is_null() {
            return Err(Denial::new("invalid_encryption_parameters", "responses are not encrypted"));
        }
        let proof = match request["proofs"]["jwt"].as_array().map(Vec::as_slice) {
            Some([Value::String(proof)]) => Ok(proof.as_str()),
            Some([_, _, ..]) => return Err(invalid("one credential is issued, so send one proof")),
            // The form of draft 15, which wallets keep beside the new one.
            _ => request["proof"]["jwt"]
                .as_str()
                .ok_or_else(|| "a key proof of the type jwt is missing".to_owned()),
        };
        let proven = proof.and_then(|proof| verify_proof(proof, issuer, now));
        let (holder, kid, nonce) = proven.map_err(|why| Denial::new("invalid_proof", why))?;
        Ok(CredentialRequest { format, holder, kid, nonce })
    }

    pub fn response(&self, credential: String) -> Value {
        let credential = match self.format {
            Format::SdJwt => Value::String(credential),
            _ => serde_json::from_str(&credential).unwrap_or(Value::String(credential)),
        };
        json!({"credentials": [{"credential": credential}]})
    }
}

/// The DID of the key that signed, its `kid`, and the nonce (OpenID4VCI appendix F.4).
fn verify_proof(proof: &str, issuer: &str, now: Timestamp) -> Result<(Did, Option<String>, String), String> {
    let jws = Jws::parse(proof).map_err(|e| e.to_string())?;
    if jws.typ() != Some(PROOF_TYPE) {
        return Err(format!("the typ of the proof must be {PROOF_TYPE}"));
    }
    let (holder, kid, key) = proof_key(&jws)?;
    jws.verify(&key).map_err(|e| e.to_string())?;
    let claims = jws.claims().map_err(|e| e.to_string())?;
    if claims.get("aud").is_none_or(|audience| audience != issuer && *audience != json!([issuer])) {
        return Err(format!("the aud of the proof must be {issuer}"));
    }
    // The nonce proves freshness, so a phone's clock may be off by as long as that lasts.
    let (issued, skew_ms) =
        (jwt::date(&claims, "iat").ok().flatten(), WALLET_TICKET_TTL_MS + CLOCK_SKEW_MAX_MS);
    if issued.is_none_or(|at| at.since_ms(now).max(now.since_ms(at)) > skew_ms) {
        return Err("the iat of the proof is missing or not recent; check the clock".to_owned());
    }
    let nonce = claims.get("nonce").and_then(Value::as_str).ok_or("the proof has no nonce")?;
    Ok((holder, kid, nonce.to_owned()))
}

fn proof_key(jws: &Jws) -> Result<(Did, Option<String>, VerifyingKey), String> {
    if let Some(name) =
        ["key_attestation", "x5c", "trust_chain"].iter().find(|name| jws.header().contains_key(**name))
    {
        return Err(format!("a proof with {name} is not supported; name the key by jwk or kid"));
    }
    match (jws.jwk(), jws.kid()) {
        (Some(key), None) => Ok((key.did_key().ok_or("RSA keys are not supported")?, None, key.clone())),
        (None, Some(kid)) if kid.starts_with("did:key:") || kid.starts_with("did:jwk:") => {
            let (method, key) = resolve(kid)?;
            Ok((did::controller_of(&method).map_err(|e| e.to_string())?, Some(method), key))
        }
        (None, Some(_)) => Err("the kid of the proof must be of a did:key or a did:jwk".to_owned()),
        _ => Err("the proof must have exactly one of jwk and kid".to_owned()),
    }
}

/// The verification method and the key of a `did:key` or `did:jwk`. These have one key, which some wallets do not name.
fn resolve(kid: &str) -> Result<(String, VerifyingKey), String> {
    let method = match kid.strip_prefix("did:key:") {
        _ if kid.contains('#') => kid.to_owned(),
        Some(key) => format!("{kid}#{key}"),
        None => format!("{kid}#0"),
    };
    let resolved = did::verification_key(&method, Relationship::Authentication, &Documents::new());
    Ok((method, resolved.map_err(|e| e.to_string())?.key))
}

/// Whether two DIDs are of one key, as its `did:key` and its `did:jwk` are.
pub(crate) fn is_same_key(one: &Did, other: &Did) -> bool {
    let key = |did: &Did| resolve(did.as_str()).ok().map(|(_, key)| key);
    one == other || key(one).is_some_and(|one| Some(one) == key(other))
}
