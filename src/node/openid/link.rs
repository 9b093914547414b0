//! Links that wallets open: those that we write, and those that a holder pastes.

use std::collections::BTreeMap;

use base64::{Engine, prelude::BASE64_URL_SAFE_NO_PAD};
use knackmesh_protocol::{limits::WALLET_LINK_BYTES_MAX, pickup::Secret, text::shown};

use crate::api::{Code, Error, Exit};

const OFFER_SCHEME: &str = "openid-credential-offer:";
const REQUEST_SCHEME: &str = "openid4vp:";
const INTERACTION_SCHEME: &str = "interaction:";

/// The parameters of a query or a form, each of which may occur once (RFC 6749 section 3.1).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Parameters(BTreeMap<String, String>);

impl Parameters {
    /// The error is the name of a repeated parameter.
    pub fn parse(form: &[u8]) -> Result<Self, String> {
        let mut all = BTreeMap::new();
        for (name, value) in form_urlencoded::parse(form) {
            if all.insert(name.to_string(), value.into_owned()).is_some() {
                return Err(shown(&name));
            }
        }
        Ok(Parameters(all))
    }

    /// An empty value counts as none.
    pub fn get(&self, name: &str) -> Option<&str> {
        self.0.get(name).map(String::as_str).filter(|value| !value.is_empty())
    }

    pub fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.iter().map(|(name, value)| (name.as_str(), value.as_str()))
    }
}

/// What a link asks of a wallet. Wallets register schemes of their own, so the parameters decide.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Link {
    Offer(Parameters),
    Request(Parameters),
    /// A URL that names the protocols which its server speaks.
    Interaction(String),
}

impl Link {
    /// Whether a text, which may be a whole e-mail, holds something that is meant as such a link.
    pub fn is_in(text: &str) -> bool {
        candidates(text).next().is_some()
    }

    /// The one link in a text.
    pub fn find(text: &str) -> Result<Link, Error> {
        if text.len() > WALLET_LINK_BYTES_MAX {
            return Err(invalid(format!("the text is over {} KiB", WALLET_LINK_BYTES_MAX >> 10)));
        }
        let mut all = candidates(text);
        let first = all.next().ok_or_else(|| invalid("this is not a link for a wallet"))?;
        if all.any(|other| other != first) {
            return Err(invalid("this text holds several links for wallets"));
        }
        // Some issuers leave the JSON of an offer unencoded, with its blanks.
        let whole = Some(text.trim()).filter(|text| text.starts_with(first) && first.contains("={"));
        Link::parse(whole.unwrap_or(first))
    }

    fn parse(link: &str) -> Result<Link, Error> {
        if let Some(url) = link.strip_prefix(INTERACTION_SCHEME) {
            let decoded = || Some(form_urlencoded::parse(url.as_bytes()).next()?.0.into_owned());
            let url = if url.contains("://") { url.to_owned() } else { decoded().unwrap_or_default() };
            return Ok(Link::Interaction(url));
        }
        let query = link.split_once('?').map_or("", |(_, query)| query);
        let query = if query.contains("={") { query } else { query.split('#').next().unwrap_or_default() };
        let parameters = Parameters::parse(query.as_bytes())
            .map_err(|name| invalid(format!("the link repeats its parameter `{name}`")))?;
        let has = |names: &[&str]| names.iter().any(|name| parameters.get(name).is_some());
        if has(&["credential_offer", "credential_offer_uri"]) {
            Ok(Link::Offer(parameters))
        } else if has(&["request", "request_uri", "response_type"]) {
            Ok(Link::Request(parameters))
        } else if has(&["iuv"]) {
            Ok(Link::Interaction(link.to_owned()))
        } else {
            Err(invalid("the link is incomplete: it names neither an offer nor a request"))
        }
    }
}

fn candidates(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split_whitespace().map(|word| {
        word.trim_start_matches(['<', '(', '"', '\'']).trim_end_matches(['>', ')', '"', '\'', '.', ',', ';'])
    });
    words.filter(|word| {
        let has = |name: &str| ["?", "&"].iter().any(|before| word.contains(&format!("{before}{name}=")));
        let is_marked = || {
            ["credential_offer", "credential_offer_uri", "iuv"].into_iter().any(has)
                || (has("client_id") && ["request", "request_uri", "dcql_query"].into_iter().any(has))
        };
        [OFFER_SCHEME, REQUEST_SCHEME, "interaction:http"].iter().any(|scheme| word.starts_with(scheme))
            || (word.contains("://") && is_marked())
    })
}

pub fn invalid(message: impl Into<String>) -> Error {
    Error::new(Exit::Usage, message, "copy the whole link; in a terminal, put it in single quotes")
        .with_code(Code::WALLET_LINK_INVALID)
}

pub(crate) fn form(pairs: &[(&str, &str)]) -> String {
    form_urlencoded::Serializer::new(String::new()).extend_pairs(pairs).finish()
}

pub fn offer(pairs: &[(&str, &str)]) -> String {
    format!("{OFFER_SCHEME}//?{}", form(pairs))
}

pub fn request(pairs: &[(&str, &str)]) -> String {
    format!("{REQUEST_SCHEME}//?{}", form(pairs))
}

/// The one URL of a pickup or a presentation request.
pub fn interaction(url: &str, id: &str) -> String {
    format!("{url}/interactions/{id}?iuv=1")
}

/// Random bytes as a part of a URL.
pub fn token(random: impl AsRef<[u8]>) -> String {
    BASE64_URL_SAFE_NO_PAD.encode(random)
}

/// What may be stored or shown in place of a secret.
pub fn digest(secret: &str) -> String {
    token(&blake3::derive_key("knackmesh/1 wallet server secret", secret.as_bytes())[..16])
}

/// The secret in the link of a pickup.
pub fn secret(id: &str) -> Option<Secret> {
    let (secret, code) = id.split_once('.').unwrap_or((id, ""));
    let bytes = BASE64_URL_SAFE_NO_PAD.decode(secret).ok()?.try_into().ok()?;
    code.bytes().all(|sign| sign.is_ascii_hexdigit() || sign == b'-').then(|| Secret::new(bytes))
}

/// The id of a link that also proves the pickup's address, if `typed` is the right code. It is never e-mailed.
pub fn with_address_code(id: &str, typed: &str) -> Option<String> {
    Some(format!(
        "{}.{}",
        token(secret(id)?.as_bytes()),
        knackmesh_protocol::pickup::AddressCode::read(typed)?
    ))
}

/// The code in such an id.
pub fn address_code(id: &str) -> &str {
    id.split_once('.').map_or("", |(_, code)| code)
}

/// The host of a URL, with its port. `None` if it names a user, who could pass for the host.
pub fn host(url: &str) -> Option<&str> {
    let rest = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://"))?;
    let is_legal = |c: char| c.is_ascii_alphanumeric() || ".-_:[]".contains(c);
    rest.split(['/', '?', '#']).next().filter(|host| !host.is_empty() && host.chars().all(is_legal))
}
