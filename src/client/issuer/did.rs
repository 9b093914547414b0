//! The issuer's DIDs, and the documents of a `did:web`.

use std::path::{Path, PathBuf};

use knackmesh_protocol::{
    credential::Signer,
    did::{
        linkage::{self, ConfigurationError, Entry, Statement},
        method_of, web,
    },
    jose::{Header, Jws},
    json,
    key::{Algorithm, Did},
    limits::{DID_DOCUMENT_BYTES_MAX, LINKAGE_TTL_MS},
    text::shown,
};
use serde::Serialize;
use serde_json::{Map, Value};

use super::{Issuer, status_lists::found};
use crate::{
    api::{Error, Exit},
    clock::now,
    home::IssuerSettings,
    node::signer,
    writing::{folder, write_whole},
};

/// The DIDs of a home.
#[derive(Serialize)]
pub struct Identifiers {
    /// As whom this home issues.
    pub issuer: String,
    /// The `did:key` of the Ed25519 key.
    pub ed25519: String,
    /// The `did:key` of the P-256 key, for ES256.
    pub p256: String,
}

/// The two documents of a `did:web`.
#[derive(Serialize)]
pub struct Web {
    /// The DID of the domain.
    pub did: Did,
    /// Whether the home's settings name this DID.
    #[serde(skip)]
    pub is_configured: bool,
    /// Keys of other homes that stay in the document.
    #[serde(skip_serializing_if = "is_none")]
    pub others: usize,
    /// Its keys.
    pub did_document: Place,
    /// The proof that it controls the domain.
    pub did_configuration: Place,
}

/// A document, and where it must appear.
#[derive(Serialize)]
pub struct Place {
    /// Where the web server must serve it.
    pub url: String,
    /// Where it was written.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub file: Option<String>,
    /// The document.
    pub content: Map<String, Value>,
}

impl Issuer<'_> {
    /// The DIDs that this home issues with.
    pub fn identifiers(&self) -> Result<Identifiers, Error> {
        let home = self.client.home()?;
        let (root, settings) = (home.keys()?.root, home.config()?.issuer);
        let as_key = |algorithm| signer(&root, &IssuerSettings::default(), None, algorithm);
        Ok(Identifiers {
            issuer: signer(&root, &settings, None, Algorithm::EdDsa)?.controller().to_string(),
            ed25519: as_key(Algorithm::EdDsa)?.controller().to_string(),
            p256: as_key(Algorithm::Es256)?.controller().to_string(),
        })
    }

    /// The DID document and the DID configuration for `domain`. With `out`, both are merged into the files there, or `replace` them.
    pub fn did_web(&self, domain: &str, out: Option<&Path>, replace: bool) -> Result<Web, Error> {
        let home = self.client.home()?;
        let (root, settings) = (home.keys()?.root, home.config()?.issuer);
        let did = did_of(domain)?;
        // Fragments are named as the settings have it for this DID; for another they mean nothing.
        let named = settings.did.as_ref() == Some(&did);
        let settings = if named { settings } else { IssuerSettings::default() };
        let signers = [
            signer(&root, &settings, Some(&did), Algorithm::EdDsa)?,
            signer(&root, &settings, Some(&did), Algorithm::Es256)?,
        ];
        let mut web = documents(&did, &signers, named)?;
        if let Some(dir) = out {
            let files = [&web.did_document, &web.did_configuration].map(|place| place.below(dir));
            // Both are looked at before either is written.
            if !replace && let Some(there) = found_document(&files[0], &did)? {
                web.others = join(&mut web.did_document.content, &there, &files[0])?;
            }
            web.did_configuration.content = merged(&files[1], &web, replace)?;
            for (place, file) in [&mut web.did_document, &mut web.did_configuration].into_iter().zip(files) {
                folder(file.parent().unwrap_or(dir))?;
                write_whole(&file, (pretty(&place.content) + "\n").as_bytes())?;
                place.file = Some(file.display().to_string());
            }
        }
        Ok(web)
    }
}

impl Place {
    /// The file below the folder that a web server serves.
    fn below(&self, dir: &Path) -> PathBuf {
        dir.join(self.url.splitn(4, '/').nth(3).unwrap_or_default())
    }
}

#[allow(clippy::trivially_copy_pass_by_ref, reason = "serde hands a reference")]
fn is_none(others: &usize) -> bool {
    *others == 0
}

/// The document of `did` that is there. What is another is not replaced.
fn found_document(file: &Path, did: &Did) -> Result<Option<Map<String, Value>>, Error> {
    let Some(text) = found(file)? else { return Ok(None) };
    let document = json::parse(&text, DID_DOCUMENT_BYTES_MAX).ok();
    let document = document.and_then(|document| document.as_object().cloned());
    match document.as_ref().and_then(|document| document.get("id")?.as_str()) {
        Some(id) if id == did.as_str() => Ok(document),
        Some(id) => Err(not_replaced(file, &format!("the document of {}", shown(id)))),
        None => Err(not_replaced(file, "not a DID document")),
    }
}

/// Adds to a document what the one in `file` has besides: without the keys of other homes, nothing that these signed is verified any
/// more. Returns how many keys that are.
fn join(document: &mut Map<String, Value>, there: &Map<String, Value>, file: &Path) -> Result<usize, Error> {
    let id = |entry: &Value| entry.as_str().or_else(|| entry.get("id")?.as_str()).map(str::to_owned);
    let mut others = 0;
    for (name, value) in there {
        let Some(own) = document.get_mut(name) else {
            document.insert(name.clone(), value.clone());
            continue;
        };
        let (Some(own), Some(entries)) = (own.as_array_mut(), value.as_array()) else { continue };
        for entry in entries {
            match own.iter().find(|own| id(own) == id(entry)) {
                None => {
                    own.push(entry.clone());
                    others += usize::from(name == "verificationMethod");
                }
                Some(own) if name == "verificationMethod" && own != entry => {
                    let message = format!(
                        "{} has another key as {}",
                        file.display(),
                        shown(&id(entry).unwrap_or_default())
                    );
                    let hint = "give this home's key another name: `key` and `p256_key` under [issuer] in config.toml";
                    return Err(Error::new(Exit::Refused, message, hint));
                }
                Some(_) => {}
            }
        }
    }
    Ok(others)
}

/// The configuration with the entries of other DIDs that the file has; with `replace`, what is no configuration goes.
fn merged(file: &Path, web: &Web, replace: bool) -> Result<Map<String, Value>, Error> {
    let Some(text) = found(file)? else { return Ok(web.did_configuration.content.clone()) };
    let own = web.did_configuration.content.get("linked_dids").and_then(Value::as_array);
    let own = own
        .into_iter()
        .flatten()
        .filter_map(|entry| entry.as_str().map(|token| Entry::Jwt(token.to_owned())))
        .collect();
    match linkage::with_entries(&text, &web.did, own) {
        Ok(merged) => Ok(merged),
        Err(e @ ConfigurationError::TooMany) => {
            let message = format!("{}: {e}", file.display());
            Err(Error::new(Exit::Refused, message, "remove entries of DIDs that are no longer in use"))
        }
        Err(_) if replace => Ok(web.did_configuration.content.clone()),
        Err(e) => Err(not_replaced(file, &format!("not a list of linked DIDs ({e})"))),
    }
}

fn not_replaced(file: &Path, what: &str) -> Error {
    let message = format!("{} is {what}, and is not replaced", file.display());
    Error::new(Exit::Refused, message, "name another folder with --out DIR, or add --replace")
}

/// The DID that a person means by a domain.
fn did_of(domain: &str) -> Result<Did, Error> {
    let refuse = |e: String| {
        let hint = "name a host that you control, such as school.example, or school.example/department";
        Error::new(Exit::Usage, format!("`{}`: {e}", knackmesh_protocol::text::shown(domain)), hint)
    };
    let text = if domain.starts_with("did:") {
        domain.to_owned()
    } else {
        let bare = domain.strip_prefix("https://").unwrap_or(domain).trim_end_matches('/');
        format!("did:web:{}", bare.replace(':', "%3A").replace('/', ":"))
    };
    let did: Did = text.parse().map_err(|e: knackmesh_protocol::key::NotADid| refuse(e.to_string()))?;
    web::url_of(&did).map_err(|e| refuse(e.to_string()))?;
    Ok(did)
}

fn refuse(e: web::WebError) -> Error {
    Error::new(Exit::Usage, e.to_string(), "name a host that you control")
}

/// The document of `did` with the keys of `signers`.
pub(crate) fn document(did: &Did, signers: &[Signer]) -> Result<Map<String, Value>, Error> {
    let origin = web::origin_of(did).map_err(refuse)?;
    let keys: Vec<_> = signers.iter().map(|signer| signer.key().public()).collect();
    let mut document = web::document(did, &keys, std::slice::from_ref(&origin)).map_err(refuse)?;
    for (signer, key) in signers.iter().zip(&keys) {
        document.values_mut().for_each(|value| rename(value, &method_of(did, key), signer.method()));
    }
    Ok(document)
}

fn documents(did: &Did, signers: &[Signer], is_configured: bool) -> Result<Web, Error> {
    let origin = web::origin_of(did).map_err(refuse)?;
    let document = document(did, signers)?;
    let statement = Statement {
        did: did.clone(),
        origin: origin.clone(),
        valid_from: now(),
        valid_until: now().plus_ms(LINKAGE_TTL_MS),
    };
    let entries = signers.iter().take(1).map(|signer| {
        // The specification wants `alg` and `kid` in the header, and nothing else.
        let header = Header { kid: Some(signer.method().to_owned()), ..Header::default() };
        let claims = Value::Object(statement.claims()).to_string();
        Entry::Jwt(Jws::sign(&header, claims.as_bytes(), signer.key()))
    });
    let configuration = linkage::configuration(entries.collect());
    Ok(Web {
        did: did.clone(),
        is_configured,
        others: 0,
        did_document: Place { url: web::url_of(did).map_err(refuse)?, file: None, content: document },
        did_configuration: Place { url: origin.configuration_url(), file: None, content: configuration },
    })
}

/// Replaces a text wherever it stands.
fn rename(value: &mut Value, from: &str, to: &str) {
    match value {
        Value::String(text) if text == from => *text = to.to_owned(),
        Value::Array(items) => items.iter_mut().for_each(|item| rename(item, from, to)),
        Value::Object(members) => members.values_mut().for_each(|member| rename(member, from, to)),
        _ => {}
    }
}

pub fn pretty(document: &Map<String, Value>) -> String {
    serde_json::to_string_pretty(document).unwrap_or_default()
}
