//! What users name to be verified or taken in: files and addresses; and how commands ask others about it.

use std::{fs::File, io::Read, path::Path};

use knackmesh_protocol::{
    credential::import::{self, Form, ImportError, Opened},
    limits::{BAKED_BYTES_MAX, FETCH_STATUS_LIST_BYTES_MAX},
    log::{Disavowal, Policy, Proof},
    text::shown,
};

use super::{Screen, ask, mismatch};
use crate::{
    api::{Error, Exit, Reply, Request, TrustOrder, TrustRow},
    fetch::{FetchConfig, FetchError, Fetcher, Kind},
    files::{
        self, Found, encoding,
        pieces::{advice, reason},
    },
    home::{Home, HomeError},
    verify::{Asker, Badge, Question, prefetch},
};

/// A home that is set up; `None` when there is none, and nothing that is asked of it is known.
pub(super) fn settled(home: &Home) -> Option<&Home> {
    (!matches!(home.keys(), Err(HomeError::Missing(_)))).then_some(home)
}

/// The trust list of a home; nobody is on that of none.
pub(super) async fn trust_of(home: Option<&Home>) -> Result<Vec<TrustRow>, Error> {
    let Some(home) = home else { return Ok(Vec::new()) };
    let Reply::Trust(report) = ask(home, Request::Trust(TrustOrder::List)).await? else {
        return Err(mismatch());
    };
    Ok(report.entries)
}

/// Fetches as a home's settings allow, and keeps copies in it; with no home, by default settings and without copies.
pub(super) fn fetcher(home: Option<&Home>, offline: bool) -> Result<Fetcher, Error> {
    let settings = match home {
        Some(home) => FetchConfig::from(&home.config()?.fetch),
        None => FetchConfig::default(),
    };
    let config = FetchConfig { offline, ..settings };
    Fetcher::new(&config, home.map(Home::cache)).map_err(|e| not_fetched(&e))
}

/// Says whom a command asks, before it does.
pub(super) fn announce(question: &Question<'_>, screen: &Screen) {
    let what = match question.kind {
        Kind::Credential => "a credential",
        Kind::DidDocument => "its DID document",
        Kind::Keys => "what it publishes about keys",
        Kind::DidConfiguration => "the list of its DIDs",
        Kind::StatusList => "a status list",
        Kind::Badge => "a part of a badge",
    };
    screen.say(&format!("asking {} for {what}; it learns that somebody verifies", question.host()));
}

/// What a command could not be had.
pub(super) fn not_fetched(e: &FetchError) -> Error {
    let exit = match e {
        FetchError::Url { .. } => Exit::Usage,
        FetchError::Authorities { .. } => Exit::Failed,
        _ => Exit::Network,
    };
    Error::new(exit, e.to_string(), e.hint())
}

/// Opens a file, or what is served at an address, that holds one thing.
pub(super) async fn open(source: &str, asker: &Asker<'_>) -> Result<Opened, Error> {
    let Found { mut parts, .. } = open_all(source, asker).await?;
    match (parts.pop(), parts.len()) {
        (Some(part), 0) => part.opened.map_err(|e| refusal(source, &e)),
        (_, more) => {
            let message = format!("{source}: it holds {} credentials", more + 1);
            Err(Error::new(Exit::Usage, message, "name a file with one of them"))
        }
    }
}

/// Opens a file, or what is served at an address, with all that it holds.
pub(super) async fn open_all(source: &str, asker: &Asker<'_>) -> Result<Found, Error> {
    let bytes = if source.starts_with("https://") || source.starts_with("http://") {
        let fetched = asker.get(source, Kind::Credential, 0).await.map_err(|e| not_fetched(&e))?;
        fetched.bytes
    } else if let Some((scheme, _)) = source.split_once("://").filter(|_| !Path::new(source).exists()) {
        let message = format!("{}: {} is not fetched, https is", shown(source), shown(scheme));
        return Err(Error::new(Exit::Usage, message, "give an https URL, or a file"));
    } else {
        bytes_of(Path::new(source))?
    };
    files::open(&bytes).map_err(|e| refusal(source, &e))
}

/// Fetches what the verification of a credential or a badge needs, for the node to find it: status lists of at most this age.
pub(super) async fn fetch(text: &str, status_age_max_ms: u64, asker: &Asker<'_>) -> Result<(), Error> {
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

/// Fetches what the issuers of these credentials say now, and says of whom nothing came.
pub(super) async fn fetch_all(texts: &[String], fetcher: &Fetcher, screen: &Screen) {
    let tell = |question: &Question<'_>| announce(question, screen);
    for text in texts {
        let asker = Asker::new(fetcher, &tell);
        if let Err(refusal) = fetch(text, 0, &asker).await {
            screen.advise(&refusal);
        }
        for problem in asker.fetched().into_iter().filter_map(|row| row.problem) {
            screen.say(&problem.reason);
        }
    }
}

/// Opens a file.
pub(super) fn open_file(path: &Path) -> Result<Found, Error> {
    let bytes = bytes_of(path)?;
    files::open(&bytes).map_err(|e| refusal(&path.display().to_string(), &e))
}

/// Reads a text file.
pub(super) fn read(path: &Path) -> Result<String, Error> {
    let bytes = bytes_of(path)?;
    if bytes.len() > FETCH_STATUS_LIST_BYTES_MAX {
        let message = format!("{}: too large for a document of its kind", path.display());
        return Err(Error::new(Exit::Failed, message, "name another file"));
    }
    encoding::decode(&bytes, None).map(|decoded| decoded.text).map_err(|_| {
        Error::new(Exit::Failed, format!("{}: not a text file", path.display()), "name another file")
    })
}

/// Reads a policy that names cosigners.
pub(super) fn policy(path: &Path) -> Result<Policy, Error> {
    read(path)?.parse().map_err(|e| {
        let hint =
            "write a line `witness NAME VKEY` for each cosigner, `group NAME K NAME..` and `quorum NAME`";
        Error::new(Exit::Usage, format!("{}: {e}", path.display()), hint)
    })
}

/// Reads proofs that credentials are in logs: one, or several after each other.
pub(super) fn proofs(path: &Path) -> Result<Vec<Proof>, Error> {
    Proof::parse_all(&signed_lines(path)?).map_err(|e| {
        let hint = "ask the issuer for the proof again: `knack log proof` writes it";
        Error::new(Exit::NotVerified, format!("{}: {e}", path.display()), hint)
    })
}

/// Reads what the owner of a log wrote after a theft.
pub(super) fn disavowal(path: &Path) -> Result<Disavowal, Error> {
    Disavowal::parse(&signed_lines(path)?).map_err(|e| {
        Error::new(
            Exit::Usage,
            format!("{}: {e}", path.display()),
            "name the file that `knack log disavow` wrote",
        )
    })
}

/// Reads a text of a log as it was signed, whatever mail or an editor did to the ends of its lines.
pub(super) fn signed_lines(path: &Path) -> Result<String, Error> {
    Ok(read(path)?.trim().lines().flat_map(|line| [line.trim_end(), "\n"]).collect())
}

/// Reads a file of at most the bound of what is read of any.
fn bytes_of(path: &Path) -> Result<Vec<u8>, Error> {
    let fail = |e: std::io::Error| {
        Error::new(Exit::Failed, format!("{}: {e}", path.display()), "name a file that you may read")
    };
    let mut bytes = Vec::new();
    let file = File::open(path).map_err(fail)?;
    file.take(BAKED_BYTES_MAX as u64 + 1).read_to_end(&mut bytes).map_err(fail)?;
    if bytes.len() > BAKED_BYTES_MAX {
        let message =
            format!("{}: more than {} MiB, which is not read", path.display(), BAKED_BYTES_MAX >> 20);
        return Err(Error::new(Exit::NotVerified, message, "name a credential alone, not a bundle"));
    }
    Ok(bytes)
}

/// Why a file holds nothing that knack reads, and what to do.
pub(super) fn refusal(name: &str, e: &ImportError) -> Error {
    Error::new(Exit::NotVerified, format!("{name}: {}", reason(e)), advice(e))
}
