//! OpenID4VCI at the wallet: reading an offer and its issuer's metadata, and what is sent back.

use knackmesh_protocol::{key::Algorithm, limits::OFFERED_CREDENTIALS_MAX, text::shown};
use serde_json::{Value, json};

use super::{PRE_AUTHORIZED, link, malformed, texts, unsupported};
use crate::api::{Error, openid4vci::KeyBinding};

/// The formats that can be stored.
const FORMATS: [&str; 5] = ["ldp_vc", "dc+sd-jwt", "vc+sd-jwt", "jwt_vc_json", "jwt_vc_json-ld"];

/// What this wallet calls itself where a server takes no anonymous client.
const CLIENT_ID: &str = "knackmesh";

/// A credential offer with a pre-authorized code.
#[derive(Clone, Debug)]
pub struct Offer {
    /// The issuer's identifier.
    pub issuer: String,
    /// The host of the issuer, which TLS authenticates.
    pub host: String,
    /// Whether a transaction code is needed, with what the issuer says about it.
    pub pin: Option<String>,
    /// The offer by value, since its URI may work only once.
    pub link: String,
    configurations: Vec<String>,
    code: String,
    server: Option<String>,
}

impl Offer {
    #[doc(hidden)]
    pub fn read(offer: &Value) -> Result<Self, Error> {
        let issuer = offer["credential_issuer"].as_str().unwrap_or_default();
        let host = link::host(issuer).ok_or_else(|| malformed("the offer names no `credential_issuer`"))?;
        let configurations = texts(&offer["credential_configuration_ids"]);
        if configurations.is_empty() {
            return Err(unsupported(
                "the offer has no `credential_configuration_ids`: it is older than OpenID4VCI 1.0",
            ));
        }
        if configurations.len() > OFFERED_CREDENTIALS_MAX {
            return Err(unsupported(format!(
                "the offer has more than {OFFERED_CREDENTIALS_MAX} credentials"
            )));
        }
        let grant = &offer["grants"][PRE_AUTHORIZED];
        let code = grant["pre-authorized_code"].as_str().ok_or_else(|| {
            unsupported(
                "the offer needs a login at the issuer (the authorization code flow), which is not supported",
            )
        })?;
        let about_pin = || shown(grant["tx_code"]["description"].as_str().unwrap_or_default());
        Ok(Offer {
            issuer: issuer.to_owned(),
            host: host.to_owned(),
            pin: grant["tx_code"].is_object().then(about_pin),
            link: link::offer(&[("credential_offer", &offer.to_string())]),
            configurations: configurations.into_iter().map(str::to_owned).collect(),
            code: code.to_owned(),
            server: grant["authorization_server"].as_str().map(str::to_owned),
        })
    }

    #[doc(hidden)]
    pub fn token_request(&self, server: &Server, pin: Option<&str>) -> String {
        let mut pairs = vec![("grant_type", PRE_AUTHORIZED), ("pre-authorized_code", self.code.as_str())];
        pairs.extend(pin.filter(|_| self.pin.is_some()).map(|pin| ("tx_code", pin)));
        pairs.extend(server.client_id.map(|id| ("client_id", id)));
        link::form(&pairs)
    }
}

/// Where the metadata of an identifier is: the standard's place first, then that of earlier drafts and OpenID Connect.
pub fn well_known(identifier: &str, names: &[&str]) -> Vec<String> {
    let identifier = identifier.trim_end_matches('/');
    let end = identifier.match_indices('/').nth(2).map_or(identifier.len(), |(at, _)| at);
    let (origin, path) = identifier.split_at(end);
    let places =
        |name| [format!("{origin}/.well-known/{name}{path}"), format!("{identifier}/.well-known/{name}")];
    let mut urls: Vec<String> = names.iter().flat_map(places).collect();
    urls.dedup();
    urls
}

/// What an issuer's metadata says of an offer.
#[derive(Clone, Debug)]
pub struct Issuer {
    /// What it calls itself.
    pub name: Option<String>,
    pub credential_endpoint: String,
    pub nonce_endpoint: Option<String>,
    /// The identifier of its authorization server.
    pub server: String,
    pub credentials: Vec<Configuration>,
    /// What is offered and cannot be collected, each with the reason.
    pub skipped: Vec<String>,
}

/// A credential that can be collected.
#[derive(Clone, Debug)]
pub struct Configuration {
    pub name: String,
    /// The key that it is bound to; `None` if the issuer binds it to none.
    pub key: Option<(Algorithm, KeyBinding)>,
    id: String,
    format: String,
    scope: Option<String>,
}

impl Issuer {
    pub fn read(metadata: &Value, offer: &Offer) -> Result<Self, Error> {
        check_identifier(&metadata["credential_issuer"], &offer.issuer)?;
        let endpoint = metadata["credential_endpoint"].as_str();
        let endpoint =
            endpoint.ok_or_else(|| malformed("the issuer's metadata has no `credential_endpoint`"))?;
        let encryptions = ["credential_request_encryption", "credential_response_encryption"];
        if encryptions.iter().any(|name| metadata[name]["encryption_required"] == true) {
            return Err(unsupported(
                "the issuer requires encrypted credential messages, which are not supported",
            ));
        }
        let servers = texts(&metadata["authorization_servers"]);
        let server = match offer.server.as_deref() {
            Some(named) if named == offer.issuer || servers.contains(&named) => named,
            Some(_) => {
                return Err(malformed("the offer names an authorization server that its issuer does not"));
            }
            None => servers.first().copied().unwrap_or(&offer.issuer),
        };
        let (mut credentials, mut skipped) = (Vec::<Configuration>::new(), Vec::new());
        for id in &offer.configurations {
            match Configuration::read(id, &metadata["credential_configurations_supported"][id]) {
                Ok(one) if credentials.iter().any(|earlier| earlier.is_alternative_to(&one)) => {}
                Ok(one) => credentials.push(one),
                Err(why) => skipped.push(format!("{}: {why}", shown(id))),
            }
        }
        if credentials.is_empty() {
            return Err(unsupported(format!(
                "nothing in the offer can be collected: {}",
                skipped.join("; ")
            )));
        }
        Ok(Issuer {
            name: display_name(&metadata["display"]),
            credential_endpoint: endpoint.to_owned(),
            nonce_endpoint: metadata["nonce_endpoint"].as_str().map(str::to_owned),
            server: server.to_owned(),
            credentials,
            skipped,
        })
    }
}

impl Configuration {
    fn read(id: &str, configuration: &Value) -> Result<Self, String> {
        let format = configuration["format"].as_str().ok_or("the issuer's metadata does not describe it")?;
        if !FORMATS.contains(&format) {
            return Err(format!("its format {} is not supported", shown(format)));
        }
        let name = display_name(&configuration["credential_metadata"]["display"]);
        Ok(Configuration {
            name: name.or_else(|| display_name(&configuration["display"])).unwrap_or_else(|| shown(id)),
            key: choose_key(configuration, format)?,
            id: id.to_owned(),
            format: format.to_owned(),
            scope: configuration["scope"].as_str().map(str::to_owned),
        })
    }

    /// Whether both are one credential, or one in two formats.
    fn is_alternative_to(&self, other: &Configuration) -> bool {
        let is_same = self.scope.is_some() && (&self.scope, &self.name) == (&other.scope, &other.name);
        self.id == other.id || (is_same && self.format != other.format)
    }

    /// A request for each credential that the token response grants under this configuration, without its proof.
    pub fn requests(&self, token: &Value) -> Vec<Value> {
        let details = token["authorization_details"].as_array().into_iter().flatten();
        let details = details.filter(|detail| detail["credential_configuration_id"] == self.id.as_str());
        let identifiers: Vec<&str> =
            details.flat_map(|detail| texts(&detail["credential_identifiers"])).collect();
        match identifiers.is_empty() {
            true => vec![json!({"credential_configuration_id": self.id})],
            false => identifiers.iter().map(|id| json!({"credential_identifier": id})).collect(),
        }
    }
}

/// The home's own DID where the issuer allows it, since only credentials about that back a published claim.
fn choose_key(configuration: &Value, format: &str) -> Result<Option<(Algorithm, KeyBinding)>, String> {
    let proofs = &configuration["proof_types_supported"];
    let methods = texts(&configuration["cryptographic_binding_methods_supported"]);
    if proofs.is_null() && methods.is_empty() {
        return Ok(None);
    }
    if !proofs.is_null() && proofs["jwt"].is_null() {
        return Err("the issuer takes no key proof of the type jwt".to_owned());
    }
    if !proofs["jwt"]["key_attestations_required"].is_null() {
        return Err("the issuer requires a certified wallet (a key attestation)".to_owned());
    }
    let algorithms = texts(&proofs["jwt"]["proof_signing_alg_values_supported"]);
    let algorithm =
        [Algorithm::EdDsa, Algorithm::Es256].into_iter().find(|one| algorithms.contains(&one.name()));
    let algorithm = algorithm.or(algorithms.is_empty().then_some(Algorithm::Es256));
    let algorithm = algorithm.ok_or("the issuer takes neither EdDSA nor ES256 keys")?;
    let (jwk, did_key) = (("jwk", KeyBinding::Jwk), ("did:key", KeyBinding::DidKey));
    let preferred = if format.ends_with("sd-jwt") { [jwk, did_key] } else { [did_key, jwk] };
    let mut bindings =
        preferred.into_iter().chain([("did", KeyBinding::DidKey), ("did:jwk", KeyBinding::DidJwk)]);
    let binding = bindings.find(|(name, _)| methods.is_empty() || methods.contains(name));
    Ok(Some((algorithm, binding.ok_or("the issuer binds it to none of jwk, did:key and did:jwk")?.1)))
}

/// An authorization server.
#[derive(Clone, Debug)]
pub struct Server {
    pub token_endpoint: String,
    pub client_id: Option<&'static str>,
}

impl Server {
    pub fn read(metadata: &Value, identifier: &str) -> Result<Self, Error> {
        check_identifier(&metadata["issuer"], identifier)?;
        let endpoint = metadata["token_endpoint"].as_str();
        let endpoint = endpoint.ok_or_else(|| malformed("the server's metadata has no `token_endpoint`"))?;
        let is_anonymous = metadata["pre-authorized_grant_anonymous_access_supported"] == true;
        Ok(Server { token_endpoint: endpoint.to_owned(), client_id: (!is_anonymous).then_some(CLIENT_ID) })
    }
}

/// The bearer token of a token response.
pub fn access_token(response: &Value) -> Result<&str, Error> {
    if let Some(kind) = response["token_type"].as_str().filter(|kind| !kind.eq_ignore_ascii_case("bearer")) {
        return Err(unsupported(format!(
            "the issuer's access token is of the type {}, not Bearer",
            shown(kind)
        )));
    }
    let token = response["access_token"].as_str().filter(|token| token.bytes().all(|b| b.is_ascii_graphic()));
    token.ok_or_else(|| malformed("the issuer's answer has no `access_token`"))
}

/// The texts of the credentials in a credential response.
pub fn credentials(response: &Value) -> Result<Vec<String>, Error> {
    let listed = response["credentials"].as_array().into_iter().flatten();
    let all = listed.map(|one| one.get("credential").unwrap_or(one)).chain(response.get("credential"));
    let all: Vec<String> =
        all.map(|one| one.as_str().map_or_else(|| one.to_string(), str::to_owned)).collect();
    match all.len() {
        0 if response.get("transaction_id").is_some() => Err(unsupported(
            "the issuer will issue the credential later (deferred issuance), which is not supported",
        )),
        1..=OFFERED_CREDENTIALS_MAX => Ok(all),
        count => Err(malformed(format!("the issuer's answer holds {count} credentials"))),
    }
}

/// Metadata counts only for the identifier that it was fetched for (RFC 8414 section 3.3).
fn check_identifier(stated: &Value, expected: &str) -> Result<(), Error> {
    match stated.as_str().unwrap_or_default() {
        stated if stated.trim_end_matches('/') == expected.trim_end_matches('/') => Ok(()),
        stated => {
            Err(malformed(format!("the metadata of {} is that of `{}`", shown(expected), shown(stated))))
        }
    }
}

/// The English name, else the first.
fn display_name(display: &Value) -> Option<String> {
    let all = display.as_array()?;
    let english =
        all.iter().find(|one| one["locale"].as_str().is_some_and(|locale| locale.starts_with("en")));
    Some(shown(english.or(all.first())?["name"].as_str()?)).filter(|name| !name.is_empty())
}
