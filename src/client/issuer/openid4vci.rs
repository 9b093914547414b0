//! Handing pickups to phone wallets, and where those reach this home.

use std::net::SocketAddr;

use super::Issuer;
use crate::{
    api::{Code, Error, Exit, hub::site::CertificateSource, issuer::CheckPin},
    hub::set_up::{Origin, is_mail_address, plan_https},
    hub_settings::HubSettings,
    wallet_settings::WalletSettings,
};

/// How to serve wallets. An option that is `None` keeps its value from `wallets.toml`, or has its default.
#[derive(Clone, Debug, Default)]
pub struct WalletSetUp {
    pub url: Option<String>,
    pub contact: Option<String>,
    pub certificate: Option<CertificateSource>,
    pub listen: Option<SocketAddr>,
}

#[knackmesh_macros::boxed]
impl Issuer<'_> {
    /// The settings of a wallet server, checked. Nothing is written.
    #[doc(hidden)]
    pub fn plan_wallet_server(&self, options: WalletSetUp) -> Result<WalletSettings, Error> {
        let home = self.client.home()?;
        home.keys()?;
        let (earlier, usage) =
            (WalletSettings::load(home)?, |message: &str, hint: &str| Error::new(Exit::Usage, message, hint));
        let url = options.url.or_else(|| Some(earlier.as_ref()?.url.clone())).ok_or_else(|| {
            let hint = "add --public-url https://DOMAIN, or for a trial on this machine --public-url http://127.0.0.1:8080";
            usage("wallets need a URL at which they reach this machine", hint).with_code(Code::WALLET_SERVER_NEEDED)
        })?;
        let contact = options.contact.or_else(|| Some(earlier.as_ref()?.contact.clone())).unwrap_or_default();
        if !contact.is_empty() && !is_mail_address(&contact) {
            return Err(usage("the contact is no e-mail address", "write --contact office@school.example"));
        }
        let (url, has_options) =
            (url.trim().trim_end_matches('/'), options.certificate.is_some() || options.listen.is_some());
        let without_https = |url: &str, why: &str| match has_options {
            true => Err(usage(why, "leave out --listen and the options for certificates")),
            false => Ok(WalletSettings { url: url.to_owned(), contact: contact.clone(), https: None }),
        };
        if WalletSettings::trial_address(url).is_some() {
            return without_https(url, "a trial listens at its URL, without TLS");
        }
        let origin = Origin::parse(url).map_err(|_| {
            let hint =
                "write https://DOMAIN without a path, or for a trial on this machine http://127.0.0.1:PORT";
            usage(&format!("wallets cannot be served at `{}`", knackmesh_protocol::text::shown(url)), hint)
        })?;
        let hub = HubSettings::load(home)?.filter(|hub| hub.https.is_some());
        if hub.as_ref().is_some_and(|hub| hub.url == Some(origin.url())) {
            return without_https(&origin.url(), "this home's hub serves that URL, with its own certificate");
        }
        let kept =
            earlier.as_ref().and_then(|earlier| Some((earlier.https.as_ref()?, earlier.url == origin.url())));
        let (certificate, https) = plan_https(&origin, options.certificate.as_ref(), options.listen, kept)?;
        let is_hubs_acme = hub.and_then(|hub| hub.https?.acme_directory).is_some();
        if is_hubs_acme && matches!(certificate, CertificateSource::Acme { .. }) {
            let hint = "name the hub's URL with --public-url, or use --cert or --behind-proxy";
            return Err(usage("a home keeps one ACME certificate, and that is its hub's", hint));
        }
        if let Some(obstacle) = certificate.obstacle(&origin.domain) {
            return Err(usage(&obstacle, "name your own domain, or use --cert or --behind-proxy"));
        }
        Ok(WalletSettings { url: origin.url(), contact, https: Some(https) })
    }

    /// Checks that the pickup waits, and that `pin` is its transaction code or it has none.
    #[doc(hidden)]
    pub async fn check_pin(&self, id: &str, pin: Option<String>) -> Result<(), Error> {
        self.client.call(CheckPin { id: id.to_owned(), pin }).await?
    }
}
