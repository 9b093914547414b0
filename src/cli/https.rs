//! The options by which a public server gets its certificate, and sends e-mail.

use std::{net::SocketAddr, path::PathBuf};

use crate::{
    api::{Error, hub::site::CertificateSource},
    client::issuer::openid4vci::WalletSetUp,
    mail::MailSettings,
};

#[derive(Debug, clap::Args)]
pub(super) struct HttpsOptions {
    /// Get the certificate from Let's Encrypt (the default; undoes the options below)
    #[arg(long, group = "certificate")]
    lets_encrypt: bool,

    /// Get the certificate from another ACME authority, and accept its terms
    #[arg(long, value_name = "URL", group = "certificate")]
    acme_directory: Option<String>,

    /// A PEM file with the authorities to trust for --acme-directory
    #[arg(long, value_name = "FILE", requires = "acme_directory", conflicts_with_all = ["lets_encrypt", "cert", "behind_proxy"])]
    acme_ca: Option<PathBuf>,

    /// Use your own certificate chain (PEM); it is reloaded when it changes
    #[arg(long, value_name = "FILE", group = "certificate", requires = "key")]
    cert: Option<PathBuf>,

    /// The private key of --cert (PEM)
    #[arg(long, value_name = "FILE", requires = "cert", conflicts_with_all = ["lets_encrypt", "acme_directory", "behind_proxy"])]
    key: Option<PathBuf>,

    /// Serve plain HTTP on loopback for a reverse proxy, which must add X-Forwarded-For
    #[arg(long, group = "certificate")]
    behind_proxy: bool,

    /// Where the web server listens [default: port 443 of every address; behind a proxy 127.0.0.1:8080]
    #[arg(long, value_name = "ADDRESS:PORT")]
    pub listen: Option<SocketAddr>,
}

impl HttpsOptions {
    /// `None` if no option names one.
    pub fn certificate(self) -> Option<CertificateSource> {
        match (self.acme_directory, self.cert.zip(self.key)) {
            (Some(directory), _) => Some(CertificateSource::Acme { directory, ca: self.acme_ca }),
            (None, Some((cert, key))) => Some(CertificateSource::Files { cert, key }),
            (None, None) if self.behind_proxy => Some(CertificateSource::Proxy),
            (None, None) => self.lets_encrypt.then(CertificateSource::lets_encrypt),
        }
    }
}

#[derive(Debug, clap::Args)]
pub(super) struct WalletOptions {
    /// Where wallets reach this machine: https://DOMAIN, or http://127.0.0.1:PORT for a trial [default: that of wallets.toml]
    #[arg(long, value_name = "URL")]
    public_url: Option<String>,

    /// Your e-mail address, for the certificate authority
    #[arg(long, value_name = "EMAIL")]
    contact: Option<String>,

    #[command(flatten)]
    https: HttpsOptions,
}

impl WalletOptions {
    pub fn set_up(self) -> WalletSetUp {
        let WalletOptions { public_url: url, contact, https } = self;
        WalletSetUp { url, contact, listen: https.listen, certificate: https.certificate() }
    }
}

#[derive(Debug, clap::Args)]
pub(super) struct MailOptions {
    /// The SMTP relay for e-mails
    #[arg(long, value_name = "URL", requires = "mail_from")]
    smtp: Option<String>,

    /// The sender of e-mails
    #[arg(long, value_name = "ADDRESS", requires = "smtp")]
    mail_from: Option<String>,

    /// A file with the password of the relay's user [default: ask for it]
    #[arg(long, value_name = "FILE", requires = "smtp", conflicts_with = "smtp_token_command")]
    smtp_password_file: Option<PathBuf>,

    /// The authority of the relay's certificate, in PEM, if the system does not know it
    #[arg(long, value_name = "FILE", requires = "smtp")]
    smtp_ca: Option<PathBuf>,

    /// A command that prints an OAuth access token, which replaces the relay's password
    #[arg(long, value_name = "COMMAND", requires = "smtp")]
    smtp_token_command: Option<String>,
}

impl MailOptions {
    pub fn settings(self) -> Result<Option<MailSettings>, Error> {
        let Some((url, from)) = self.smtp.zip(self.mail_from) else { return Ok(None) };
        let mut mail = MailSettings::smtp(url, from).with_token_command(self.smtp_token_command.as_deref());
        mail.ca = self.smtp_ca;
        crate::secret::relay_password(mail, self.smtp_password_file.as_deref()).map(Some)
    }
}
