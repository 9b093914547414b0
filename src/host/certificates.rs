//! TLS certificates of a public server: PEM files, and the account and certificate that ACME keeps in the home.

use std::{
    fs::File,
    io::{self, Read},
    path::{Path, PathBuf},
    sync::Arc,
};

use knackmesh_protocol::time::Timestamp;
use rustls::{
    RootCertStore,
    crypto::CryptoProvider,
    pki_types::{CertificateDer, PrivateKeyDer, ServerName, pem::PemObject},
    server::ParsedCertificate,
    sign::CertifiedKey,
};

use crate::home::{ACME_ACCOUNT, ACME_CERTIFICATE, Home, private_dir};

/// Larger than any chain or bundle of authorities.
const PEM_BYTES_MAX: u64 = 4 * 1024 * 1024;

/// Why a certificate cannot be used.
#[derive(Debug, thiserror::Error)]
#[error("{}: {reason}", .file.display())]
pub struct CertificateError {
    file: PathBuf,
    reason: String,
}

impl CertificateError {
    fn new(file: &Path, reason: impl ToString) -> Self {
        CertificateError { file: file.to_owned(), reason: reason.to_string() }
    }
}

/// A certificate chain with its private key.
#[derive(Clone, Debug)]
pub struct ServerCertificate {
    pub key: Arc<CertifiedKey>,
    pub begins: Timestamp,
    pub expires: Timestamp,
}

impl ServerCertificate {
    /// Reads a chain and its key, which must belong together and be for `domain`. An expired one is read too.
    pub fn read(cert: &Path, key: &Path, domain: &str) -> Result<Self, CertificateError> {
        Self::parse((cert, &read_pem(cert)?), (key, &read_pem(key)?), domain)
    }

    fn parse(
        (cert, chain): (&Path, &[u8]),
        (key, secret): (&Path, &[u8]),
        domain: &str,
    ) -> Result<Self, CertificateError> {
        let chain = parse_chain(cert, chain)?;
        let Some(leaf) = chain.first() else {
            return Err(CertificateError::new(cert, "it holds no certificate"));
        };
        let (begins, expires) =
            validity(leaf).ok_or_else(|| CertificateError::new(cert, "it is not an X.509 certificate"))?;
        if !is_for(leaf, domain) {
            return Err(CertificateError::new(cert, format!("the certificate is not for {domain}")));
        }
        let secret = PrivateKeyDer::from_pem_slice(secret)
            .map_err(|_| CertificateError::new(key, "it holds no unencrypted private key in PEM format"))?;
        let certified = CertifiedKey::from_der(chain, secret, &provider())
            .map_err(|e| CertificateError::new(key, format!("the key does not fit the certificate ({e})")))?;
        Ok(ServerCertificate { key: Arc::new(certified), begins, expires })
    }
}

pub fn provider() -> Arc<CryptoProvider> {
    Arc::new(rustls::crypto::ring::default_provider())
}

/// The authorities in a PEM file.
pub fn read_authorities(file: &Path) -> Result<RootCertStore, CertificateError> {
    let mut roots = RootCertStore::empty();
    for certificate in read_chain(file)? {
        roots.add(certificate).map_err(|e| CertificateError::new(file, e))?;
    }
    if roots.is_empty() { Err(CertificateError::new(file, "it holds no certificate")) } else { Ok(roots) }
}

fn read_pem(file: &Path) -> Result<Vec<u8>, CertificateError> {
    let mut pem = Vec::new();
    let read = File::open(file).and_then(|opened| opened.take(PEM_BYTES_MAX + 1).read_to_end(&mut pem));
    if read.map_err(|e| CertificateError::new(file, e))? as u64 > PEM_BYTES_MAX {
        return Err(CertificateError::new(file, "it is too large for a PEM file"));
    }
    Ok(pem)
}

pub fn read_chain(file: &Path) -> Result<Vec<CertificateDer<'static>>, CertificateError> {
    parse_chain(file, &read_pem(file)?)
}

fn parse_chain(file: &Path, pem: &[u8]) -> Result<Vec<CertificateDer<'static>>, CertificateError> {
    let chain: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(pem).collect();
    chain.map_err(|e| CertificateError::new(file, e))
}

fn validity(certificate: &CertificateDer<'_>) -> Option<(Timestamp, Timestamp)> {
    let (_, parsed) = x509_parser::parse_x509_certificate(certificate.as_ref()).ok()?;
    let at = |seconds: i64| Timestamp::nearest_unix_ms(seconds.saturating_mul(1000));
    at(parsed.validity().not_before.timestamp()).zip(at(parsed.validity().not_after.timestamp()))
}

fn is_for(certificate: &CertificateDer<'_>, domain: &str) -> bool {
    match (ParsedCertificate::try_from(certificate), ServerName::try_from(domain)) {
        (Ok(parsed), Ok(name)) => rustls::client::verify_server_name(&parsed, &name).is_ok(),
        _ => false,
    }
}

/// What a home keeps of ACME for one domain and one authority. Files are private, and written whole or not at all.
#[derive(Clone, Debug)]
pub struct AcmeFiles {
    home: Home,
    domain: String,
    /// The first line of the certificate's file. A certificate for another domain, or from another authority, is not used.
    heading: String,
    file: &'static str,
}

impl AcmeFiles {
    pub fn new(home: &Home, domain: &str, directory: &str) -> Self {
        let heading = format!("# {domain} from {directory}\n");
        AcmeFiles { home: home.clone(), domain: domain.to_owned(), heading, file: ACME_CERTIFICATE }
    }

    /// The same for the host name of a hub's workspaces, which has a certificate of its own.
    pub fn of_workspaces(self) -> Self {
        AcmeFiles { file: "acme/workspaces.pem", ..self }
    }

    /// The account's key, as PKCS #8.
    pub fn account(&self) -> io::Result<Option<Vec<u8>>> {
        self.read(ACME_ACCOUNT)
    }

    pub fn save_account(&self, key: &[u8]) -> io::Result<()> {
        self.write(ACME_ACCOUNT, key)
    }

    /// The private key and the chain, as PEM.
    pub fn pem(&self) -> io::Result<Option<Vec<u8>>> {
        let kept = self.read(self.file)?;
        Ok(kept.and_then(|kept| kept.strip_prefix(self.heading.as_bytes()).map(<[u8]>::to_vec)))
    }

    pub fn save_pem(&self, pem: &[u8]) -> io::Result<()> {
        self.write(self.file, &[self.heading.as_bytes(), pem].concat())
    }

    /// The certificate; `None` before the first order has succeeded.
    pub fn certificate(&self) -> Result<Option<ServerCertificate>, CertificateError> {
        let file = self.home.dir().join(self.file);
        let pem = self.pem().map_err(|e| CertificateError::new(&file, e))?;
        pem.map(|pem| self.parse(&pem)).transpose()
    }

    /// A private key and a chain, as [`AcmeFiles::save_pem`] takes them.
    pub fn parse(&self, pem: &[u8]) -> Result<ServerCertificate, CertificateError> {
        let file = self.home.dir().join(self.file);
        ServerCertificate::parse((&file, pem), (&file, pem), &self.domain)
    }

    fn read(&self, name: &str) -> io::Result<Option<Vec<u8>>> {
        match self.home.read_secret(&self.home.dir().join(name)) {
            Err(e) if e.kind() == io::ErrorKind::NotFound => Ok(None),
            read => read.map(Some),
        }
    }

    fn write(&self, name: &str, bytes: &[u8]) -> io::Result<()> {
        let file = self.home.dir().join(name);
        let folder = file.parent().unwrap_or(self.home.dir());
        private_dir(folder).and_then(|()| self.home.write_secret(&file, bytes)).map_err(io::Error::other)
    }
}
