//! OpenID4VP at the wallet: reading a verifier's request, and writing the response.

use base64::{Engine, prelude::BASE64_URL_SAFE_NO_PAD};
use knackmesh_protocol::{
    credential::Format,
    dcql,
    did::{self, Documents, Relationship},
    jose::{
        Jws,
        jwe::{self, EphemeralKey},
        jwt,
    },
    json,
    key::{Did, VerifyingKey},
    limits::{CLOCK_SKEW_MAX_MS, WALLET_LINK_BYTES_MAX},
    text::shown,
    time::Timestamp,
    x509::Chain,
};
use serde_json::{Map, Value, json};
use sha2::{Digest, Sha256};

use super::{
    REQUEST_TYPE,
    link::{self, Parameters},
    malformed, texts, unsupported,
};
use crate::api::{Code, Error, Exit};

/// A request whose signature was not checked yet.
#[derive(Debug)]
pub struct Unverified {
    client_id: String,
    claims: Value,
    signed: Option<Jws>,
    link: String,
}

impl Unverified {
    /// `object` is the request object that the link carries or names.
    pub fn read(parameters: &Parameters, object: Option<&str>) -> Result<Self, Error> {
        let client_id =
            parameters.get("client_id").ok_or_else(|| link::invalid("the link has no `client_id`"))?;
        let Some(object) = object.map(str::trim) else {
            let mut claims = Map::new();
            for (name, text) in parameters.iter() {
                let value = match name {
                    "dcql_query" | "client_metadata" => json::parse(text, WALLET_LINK_BYTES_MAX)
                        .map_err(|e| link::invalid(format!("the link's `{name}`: {e}")))?,
                    _ => json!(text),
                };
                claims.insert(name.to_owned(), value);
            }
            let link = link::request(&parameters.iter().collect::<Vec<_>>());
            return Ok(Unverified {
                client_id: client_id.to_owned(),
                claims: claims.into(),
                signed: None,
                link,
            });
        };
        let (claims, signed) = match unsigned_claims(object) {
            Some(claims) => (claims, None),
            None => {
                let jws = Jws::parse(object).map_err(|e| not_authentic(&e.to_string()))?;
                if jws.typ() != Some(REQUEST_TYPE) {
                    return Err(not_authentic(&format!("its `typ` is not {REQUEST_TYPE}")));
                }
                (Value::Object(jws.claims().map_err(|e| not_authentic(&e.to_string()))?), Some(jws))
            }
        };
        if claims["client_id"] != client_id {
            return Err(not_authentic("the link and the request name different verifiers"));
        }
        let link = link::request(&[("client_id", client_id), ("request", object)]);
        Ok(Unverified { client_id: client_id.to_owned(), claims, signed, link })
    }

    /// The DID that must have signed.
    pub fn did(&self) -> Option<Did> {
        self.client_id.strip_prefix("decentralized_identifier:").unwrap_or(&self.client_id).parse().ok()
    }

    pub fn verify(self, documents: &Documents, now: Timestamp) -> Result<Request, Error> {
        let claims = &self.claims;
        check_supported(claims)?;
        let response_uri = claims["response_uri"].as_str().or(self.client_id.strip_prefix("redirect_uri:"));
        let response_uri = response_uri.unwrap_or_default();
        let host =
            link::host(response_uri).ok_or_else(|| malformed("the request has no valid `response_uri`"))?;
        self.authenticate(response_uri, host, documents, now)?;
        let expires = claims.as_object().map(|claims| jwt::date(claims, "exp")).transpose();
        let expires = expires.map_err(|e| malformed(format!("the request: {e}")))?.flatten();
        if expires.is_some_and(|end| end.plus_ms(CLOCK_SKEW_MAX_MS) < now) {
            let error =
                Error::new(Exit::Refused, "the request has expired", "ask the verifier for a new link");
            return Err(error.with_code(Code::ASK_CLOSED));
        }
        dcql::Query::from_value(&claims["dcql_query"]).map_err(|e| malformed(format!("the request: {e}")))?;
        let nonce = claims["nonce"].as_str().filter(|nonce| !nonce.is_empty());
        let metadata = &claims["client_metadata"];
        let suites = texts(&metadata["vp_formats_supported"]["ldp_vc"]["cryptosuite_values"]);
        let takes = |kind: &str| suites.iter().any(|suite| suite.contains(kind));
        let is_encrypted = claims["response_mode"] == "direct_post.jwt";
        Ok(Request {
            host: host.to_owned(),
            name: metadata["client_name"].as_str().map(shown).filter(|name| !name.is_empty()),
            response_uri: response_uri.to_owned(),
            dcql: claims["dcql_query"].clone(),
            nonce: nonce.ok_or_else(|| malformed("the request has no `nonce`"))?.to_owned(),
            proof: if takes("-jcs-") && !takes("-rdfc-") { Format::Jcs } else { Format::Rdfc },
            state: claims["state"].as_str().map(str::to_owned),
            encryption: is_encrypted.then(|| Encryption::read(metadata)).transpose()?,
            client_id: self.client_id,
            link: self.link,
        })
    }

    /// The rules of each client identifier prefix (OpenID4VP section 5.9.3).
    fn authenticate(
        &self,
        response_uri: &str,
        host: &str,
        documents: &Documents,
        now: Timestamp,
    ) -> Result<(), Error> {
        let (prefix, name) = self.client_id.split_once(':').unwrap_or(("pre-registered", ""));
        let key = match (prefix, &self.signed) {
            ("redirect_uri", None) if name == response_uri => return Ok(()),
            ("redirect_uri", None) => {
                return Err(not_authentic("it sends the answer elsewhere than to its verifier"));
            }
            ("redirect_uri", Some(_)) => {
                return Err(not_authentic("a verifier named by its URL has no key to sign with"));
            }
            ("decentralized_identifier" | "did" | "x509_san_dns" | "x509_hash", None) => {
                return Err(not_authentic("it is not signed"));
            }
            ("decentralized_identifier" | "did", Some(jws)) => self.key_of_did(jws, documents)?,
            ("x509_san_dns" | "x509_hash", Some(jws)) => {
                let chain = Chain::of_header(jws.header()).map_err(|e| not_authentic(&e.to_string()))?;
                let chain = chain.ok_or_else(|| not_authentic("it has no certificate"))?;
                // No authority vouches for the certificate here, so the answer may go only to the host that it names.
                let domain = host.split(':').next().unwrap_or_default();
                let is_named =
                    |one: &String| one.eq_ignore_ascii_case(name) && one.eq_ignore_ascii_case(domain);
                let fits = match prefix {
                    "x509_hash" => link::token(Sha256::digest(chain.leaf_der())) == name,
                    _ => chain.dns_names().iter().any(is_named),
                };
                if !fits || !chain.is_valid_at(now) {
                    return Err(not_authentic("its certificate is not that of the verifier, or has expired"));
                }
                chain.key().clone()
            }
            _ => {
                return Err(unsupported(format!(
                    "verifiers of the kind `{}` are not supported",
                    shown(prefix)
                )));
            }
        };
        self.signed.iter().try_for_each(|jws| jws.verify(&key)).map_err(|e| not_authentic(&e.to_string()))
    }

    fn key_of_did(&self, jws: &Jws, documents: &Documents) -> Result<VerifyingKey, Error> {
        let did = self.did().ok_or_else(|| not_authentic("its `client_id` is no DID"))?;
        let kid = jws.kid().ok_or_else(|| not_authentic("it does not name its key"))?;
        let method = if kid.starts_with('#') { format!("{did}{kid}") } else { kid.to_owned() };
        if did::controller_of(&method).ok().as_ref() != Some(&did) {
            return Err(not_authentic("it is signed with another's key"));
        }
        let resolve = |relationship| did::verification_key(&method, relationship, documents);
        let resolved =
            resolve(Relationship::Authentication).or_else(|_| resolve(Relationship::AssertionMethod));
        Ok(resolved.map_err(|e| not_authentic(&e.to_string()))?.key)
    }
}

/// The claims of a request object that is plain JSON or an unsecured JWT. It counts as a request by value.
fn unsigned_claims(object: &str) -> Option<Value> {
    let parse = |text: &str| json::parse(text, WALLET_LINK_BYTES_MAX).ok().filter(Value::is_object);
    let decode = |part: &str| parse(std::str::from_utf8(&BASE64_URL_SAFE_NO_PAD.decode(part).ok()?).ok()?);
    match object.strip_suffix('.').and_then(|token| token.split_once('.')) {
        Some((header, claims)) if decode(header)?["alg"] == "none" => decode(claims),
        _ => parse(object),
    }
}

fn check_supported(claims: &Value) -> Result<(), Error> {
    let mode = claims["response_mode"].as_str().unwrap_or("fragment");
    let needs = if claims["response_type"] != "vp_token" {
        "another response type than vp_token".to_owned()
    } else if !["direct_post", "direct_post.jwt"].contains(&mode) {
        format!("the response mode {}", shown(mode))
    } else if !claims["transaction_data"].is_null() {
        "a signature over transaction data".to_owned()
    } else if claims["dcql_query"].is_null() {
        "another query language than DCQL, as drafts before OpenID4VP 1.0 did".to_owned()
    } else {
        return Ok(());
    };
    Err(unsupported(format!("the verifier wants {needs}, which is not supported")))
}

fn not_authentic(why: &str) -> Error {
    let message = format!("the request is not authentic: {why}");
    Error::new(Exit::NotVerified, message, "do not answer it; ask the verifier for a new link")
        .with_code(Code::REQUEST_NOT_AUTHENTIC)
}

/// A request that may be put to the holder.
#[derive(Clone, Debug)]
pub struct Request {
    /// Where the answer goes. TLS authenticates it, so it is what the holder is shown.
    pub host: String,
    /// What the verifier calls itself.
    pub name: Option<String>,
    /// The verifier's identifier.
    pub client_id: String,
    #[doc(hidden)]
    pub response_uri: String,
    /// What it asks for.
    pub dcql: Value,
    #[doc(hidden)]
    pub nonce: String,
    /// The form of Data Integrity proofs that the verifier takes.
    #[doc(hidden)]
    pub proof: Format,
    /// The request by value, since its URI may work only once.
    pub link: String,
    state: Option<String>,
    encryption: Option<Encryption>,
}

#[derive(Clone, Debug)]
struct Encryption {
    key: VerifyingKey,
    kid: Option<String>,
    algorithm: &'static str,
}

impl Encryption {
    fn read(metadata: &Value) -> Result<Self, Error> {
        let is_usable = |jwk: &&Value| {
            let is = |name: &str, value: &str| jwk.get(name).is_none_or(|stated| stated == value);
            jwk["crv"] == "P-256" && is("alg", jwe::ALGORITHM) && is("use", "enc")
        };
        let jwk = metadata["jwks"]["keys"].as_array().and_then(|keys| keys.iter().find(is_usable));
        let key = jwk.and_then(|jwk| VerifyingKey::from_jwk(jwk.as_object()?).ok());
        let offered = texts(&metadata["encrypted_response_enc_values_supported"]);
        let algorithm = jwe::ENCRYPTIONS.into_iter().find(|one| offered.is_empty() || offered.contains(one));
        let kid = jwk.and_then(|jwk| jwk["kid"].as_str()).map(str::to_owned);
        let found = key.zip(algorithm).map(|(key, algorithm)| Encryption { key, kid, algorithm });
        found.ok_or_else(|| {
            unsupported("the verifier wants another encryption than ECDH-ES on P-256 with AES-GCM")
        })
    }
}

impl Request {
    /// The form to post: presentations, each with its part of the query, or without any a refusal. `seed` is secret and random.
    #[doc(hidden)]
    pub fn response(&self, presentations: &[(&str, &str)], seed: [u8; 32]) -> Result<String, Error> {
        let mut token = Map::new();
        for (part, text) in presentations {
            // A W3C presentation travels as an object, a token as text.
            let presentation = serde_json::from_str(text).unwrap_or_else(|_| json!(text));
            if let Value::Array(all) = token.entry(*part).or_insert_with(|| json!([])) {
                all.push(presentation);
            }
        }
        let mut members = Map::new();
        match token.is_empty() {
            true => members.insert("error".into(), json!("access_denied")),
            false => members.insert("vp_token".into(), token.into()),
        };
        members.extend(self.state.as_ref().map(|state| ("state".into(), json!(state))));
        let Some(Encryption { key, kid, algorithm }) = &self.encryption else {
            let text = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
            let pairs = members.iter().map(|(name, value)| (name, text(value)));
            return Ok(form_urlencoded::Serializer::new(String::new()).extend_pairs(pairs).finish());
        };
        let (plaintext, party_info) = (Value::Object(members).to_string(), [b"", self.nonce.as_bytes()]);
        let token = EphemeralKey::from_seed(seed).encrypt(
            plaintext.as_bytes(),
            (key, kid.as_deref()),
            algorithm,
            party_info,
        );
        Ok(link::form(&[("response", &token.map_err(|e| unsupported(e.to_string()))?)]))
    }
}
