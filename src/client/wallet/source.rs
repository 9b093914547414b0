//! What is verified or imported: files and URLs; and fetching what their verification needs.

use std::{
    fmt, fs,
    io::Read,
    path::{Path, PathBuf},
};

use knackmesh_protocol::{
    credential::import::{self, Form, ImportError, Opened},
    limits::{BAKED_BYTES_MAX, FETCH_STATUS_LIST_BYTES_MAX},
    log::{Disavowal, Policy, Proof},
    pickup::has_code,
    share::ShareKey,
    text::shown,
};

use crate::{
    api::{Code, Error, Exit, share::Validity},
    fetch::{FetchConfig, FetchError, Fetcher, Kind},
    files::{
        self, Found, encoding,
        pieces::{advice, reason},
    },
    home::Home,
    openid::link::Link,
    verify::{Asker, Badge, Question, prefetch},
};

/// The extension of a file with inclusion proofs.
const PROOF_EXTENSION: &str = "tlog-proof";

/// A file's content, with the name by which reports refer to it.
///
/// The format is detected from the content. Only inclusion proofs are known by their name, which ends in `.tlog-proof`.
#[derive(Clone)]
pub struct File {
    /// Its name.
    pub name: String,
    /// Its content.
    pub bytes: Vec<u8>,
}

impl File {
    /// A file that is in memory.
    pub fn new(name: impl Into<String>, bytes: impl Into<Vec<u8>>) -> Self {
        File { name: name.into(), bytes: bytes.into() }
    }

    /// Reads a file from disk.
    ///
    /// # Errors
    /// When it cannot be read, or is larger than any file that is supported.
    pub fn read(path: impl AsRef<Path>) -> Result<Self, Error> {
        let name = path.as_ref().display().to_string();
        let fail = |e: std::io::Error| {
            Error::new(Exit::Failed, format!("{name}: {e}"), "name a file that you may read")
        };
        let mut bytes = Vec::new();
        let input = fs::File::open(path).map_err(fail)?;
        input.take(BAKED_BYTES_MAX as u64 + 1).read_to_end(&mut bytes).map_err(fail)?;
        if bytes.len() > BAKED_BYTES_MAX {
            let message = format!("{name}: more than {} MiB, which is not read", BAKED_BYTES_MAX >> 20);
            let error = Error::new(Exit::NotVerified, message, "name a credential alone, not a bundle");
            return Err(error.with_code(Code::UNREADABLE_FILE));
        }
        Ok(File { name, bytes })
    }

    /// All that it holds.
    pub(crate) fn open(&self) -> Result<Found, Error> {
        files::open(&self.bytes).map_err(|e| refusal(&self.name, &e))
    }

    /// The text of a saved e-mail that holds a collection code or a link for a wallet, for [`Wallet::collect`](super::Wallet::collect).
    pub fn invitation(&self) -> Option<String> {
        files::mail::text(&self.bytes).filter(|text| has_code(text) || Link::is_in(text))
    }

    /// Reads it as text.
    #[doc(hidden)]
    pub fn text(&self) -> Result<String, Error> {
        let refuse = |why| Error::new(Exit::Failed, format!("{}: {why}", self.name), "name another file");
        if self.bytes.len() > FETCH_STATUS_LIST_BYTES_MAX {
            return Err(refuse("too large for a document of its kind"));
        }
        encoding::decode(&self.bytes, None).map(|decoded| decoded.text).map_err(|_| refuse("not a text file"))
    }

    /// Reads it as a witness policy.
    pub(crate) fn policy(&self) -> Result<Policy, Error> {
        self.text()?.parse().map_err(|e| {
            let hint =
                "write a line `witness NAME VKEY` for each witness, `group NAME K NAME..` and `quorum NAME`";
            Error::new(Exit::Usage, format!("{}: {e}", self.name), hint)
        })
    }

    /// Reads it as inclusion proofs: one, or several after each other.
    pub(crate) fn proofs(&self) -> Result<Vec<Proof>, Error> {
        Proof::parse_all(&self.signed_lines()?).map_err(|e| {
            let hint = "ask the issuer for the proof again: `knack issuer log proof` writes it";
            Error::new(Exit::NotVerified, format!("{}: {e}", self.name), hint).with_code(Code::DAMAGED_PROOF)
        })
    }

    /// Reads it as what the owner of a log wrote after a theft.
    pub(crate) fn disavowal(&self) -> Result<Disavowal, Error> {
        Disavowal::parse(&self.signed_lines()?).map_err(|e| {
            let hint = "name the file that `knack issuer log disavow` wrote";
            Error::new(Exit::Usage, format!("{}: {e}", self.name), hint)
        })
    }

    /// Reads a text of a log as it was signed, whatever mail or an editor did to the ends of its lines.
    pub(crate) fn signed_lines(&self) -> Result<String, Error> {
        Ok(self.text()?.trim().lines().flat_map(|line| [line.trim_end(), "\n"]).collect())
    }
}

impl fmt::Debug for File {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("File").field("name", &self.name).field("len", &self.bytes.len()).finish()
    }
}

/// Whether a file of this name holds inclusion proofs.
pub(crate) fn is_proof(name: impl AsRef<Path>) -> bool {
    name.as_ref().extension().is_some_and(|extension| extension == PROOF_EXTENSION)
}

/// Where the inclusion proofs of a file belong.
pub fn proof_beside(file: impl AsRef<Path>) -> PathBuf {
    let mut name = file.as_ref().as_os_str().to_owned();
    name.push(format!(".{PROOF_EXTENSION}"));
    name.into()
}

/// Where credentials are read from.
#[derive(Debug)]
pub enum Source {
    File(File),
    /// A path or a URL, as a user wrote it.
    Location(String),
}

#[knackmesh_macros::boxed]
impl Source {
    pub(crate) fn name(&self) -> &str {
        match self {
            Source::File(file) => &file.name,
            Source::Location(location) => location,
        }
    }

    /// Opens a source that holds one thing.
    pub async fn open(&self, asker: &Asker<'_>) -> Result<Opened, Error> {
        let Found { mut parts, .. } = self.open_all(asker).await?;
        match (parts.pop(), parts.len()) {
            (Some(part), 0) => part.opened.map_err(|e| refusal(self.name(), &e)),
            (_, more) => {
                let message = format!("{}: it holds {} credentials", self.name(), more + 1);
                Err(Error::new(Exit::Usage, message, "name a file with one of them"))
            }
        }
    }

    /// Opens it with all that it holds.
    pub(crate) async fn open_all(&self, asker: &Asker<'_>) -> Result<Found, Error> {
        let source = match self {
            Source::File(file) => return file.open(),
            Source::Location(location) => location.as_str(),
        };
        if source.starts_with("https://") || source.starts_with("http://") {
            let is_link = source.rsplit_once("/c/").is_some_and(|(_, key)| key.parse::<ShareKey>().is_ok());
            let fetched = match asker.get(source, Kind::Credential, 0).await {
                Err(FetchError::Status { status: 404, .. }) if is_link => {
                    return Err(why_ended(source, asker).await);
                }
                fetched => fetched.map_err(|e| not_fetched(&e))?,
            };
            File::new(source, fetched.bytes).open()
        } else if let Some((scheme, _)) = source.split_once("://").filter(|_| !Path::new(source).exists()) {
            let message = format!("{}: {} is not fetched, https is", shown(source), shown(scheme));
            Err(Error::new(Exit::Usage, message, "give an https URL, or a file"))
        } else {
            File::read(source)?.open()
        }
    }
}

/// What the site says of a check link that has no document.
async fn why_ended(link: &str, asker: &Asker<'_>) -> Error {
    let validity = match asker.get(&format!("{link}/status"), Kind::Credential, 0).await {
        Ok(fetched) => match serde_json::from_slice(&fetched.bytes) {
            Ok(validity @ (Validity::Revoked | Validity::Suspended)) => Some(validity),
            _ => {
                let message =
                    "this link shows no certificate, and its site's answer about a revocation is unreadable";
                return Error::new(Exit::Network, message, "do not rely on it; ask its issuer");
            }
        },
        Err(FetchError::Status { status: 404, .. }) => None,
        Err(e) => return not_fetched(&e),
    };
    let message = match validity {
        Some(Validity::Revoked) => "Revoked: the link was ended, and the issuer has revoked its certificate",
        Some(Validity::Suspended) => {
            "Suspended: the link was ended, and the issuer has suspended its certificate"
        }
        _ => {
            let message = "this link does not work: it was ended, is mistyped, or is not at its site yet";
            return Error::new(Exit::Network, message, "ask the person who gave it to you")
                .with_code(Code::SHARE_NOT_FOUND);
        }
    };
    Error::new(Exit::NotVerified, message, "do not rely on it; ask its issuer").with_code(Code::SHARE_REVOKED)
}

/// What happens while issuers are asked.
#[derive(Clone, Copy, Debug)]
pub enum Fetching<'a> {
    /// A server is about to be asked.
    Asking(&'a Question<'a>),
    /// Why nothing of use came from one.
    Problem(&'a str),
    /// Why nobody could be asked about a credential.
    Failed(&'a Error),
}

/// Fetches as a home's settings allow, and keeps copies in it; with no home, by default settings and without copies.
pub fn fetcher(home: Option<&Home>, offline: bool) -> Result<Fetcher, Error> {
    let settings = match home {
        Some(home) => FetchConfig::from(&home.config()?.fetch),
        None => FetchConfig::default(),
    };
    let config = FetchConfig { offline, ..settings };
    let ledgers = home.map(Home::ledgers).transpose()?.unwrap_or_default();
    Ok(Fetcher::new(&config, home.map(Home::cache)).map_err(|e| not_fetched(&e))?.with_ledgers(ledgers))
}

/// The error of a fetch that failed.
pub(crate) fn not_fetched(e: &FetchError) -> Error {
    let exit = match e {
        FetchError::Url { .. } => Exit::Usage,
        FetchError::Authorities { .. } => Exit::Failed,
        _ => Exit::Network,
    };
    Error::new(exit, e.to_string(), e.hint())
}

/// Fetches what the verification of a credential or a badge needs, for the node to find it: status lists of at most this age.
pub(crate) async fn fetch(text: &str, status_age_max_ms: u64, asker: &Asker<'_>) -> Result<(), Error> {
    match import::form(text) {
        Ok(Form::Credential(credential)) => prefetch(&[*credential], status_age_max_ms, asker).await,
        Ok(form @ (Form::Assertion(_) | Form::SignedAssertion(_) | Form::HostedAt(_))) => {
            Badge::open(&form, text, asker).await?.gather(status_age_max_ms, asker).await;
        }
        // The node says what is wrong with anything else.
        _ => {}
    }
    Ok(())
}

/// The same within the bounds of one verification, and says of whom nothing came.
pub(super) async fn fetch_one(
    text: &str,
    status_age_max_ms: u64,
    fetcher: &Fetcher,
    on_fetch: &(dyn Fn(Fetching<'_>) + Sync),
) -> Result<(), Error> {
    let tell = |question: &Question<'_>| on_fetch(Fetching::Asking(question));
    let asker = Asker::new(fetcher, &tell);
    fetch(text, status_age_max_ms, &asker).await?;
    for problem in asker.fetched().into_iter().filter_map(|row| row.problem) {
        on_fetch(Fetching::Problem(&problem.reason));
    }
    Ok(())
}

/// Fetches what the issuers of these credentials say now, and says of whom nothing came.
pub async fn fetch_all(texts: &[String], fetcher: &Fetcher, on_fetch: &(dyn Fn(Fetching<'_>) + Sync)) {
    let tell = |question: &Question<'_>| on_fetch(Fetching::Asking(question));
    for text in texts {
        let asker = Asker::new(fetcher, &tell);
        if let Err(error) = fetch(text, 0, &asker).await {
            on_fetch(Fetching::Failed(&error));
        }
        for problem in asker.fetched().into_iter().filter_map(|row| row.problem) {
            on_fetch(Fetching::Problem(&problem.reason));
        }
    }
}

/// Why a file holds nothing that knack reads, and what to do.
pub(crate) fn refusal(name: &str, e: &ImportError) -> Error {
    Error::new(Exit::NotVerified, format!("{name}: {}", reason(e)), advice(e))
        .with_code(Code::UNREADABLE_FILE)
}
