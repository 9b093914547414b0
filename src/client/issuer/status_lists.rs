//! Exporting status lists, and checking the published copies.

use std::{
    cmp::Reverse,
    path::{Path, PathBuf},
};

use base64::{Engine, prelude::BASE64_URL_SAFE_NO_PAD};
use knackmesh_protocol::{
    credential::{Credential, Format},
    time::Timestamp,
};
use serde_json::Value;

use super::{ExportedList, Issuer};
use crate::{
    Client,
    api::{
        Error, Exit, PublishedList, StatusListRow,
        issuer::{ExportedLists, SetStatusUrl, SignStatusList},
        tlog::EnterInLog,
    },
    clock::now,
    fetch::{FetchConfig, FetchError, Fetcher, Freshness, Kind},
    home::Home,
    inconsistent,
    verify::{Asker, Question},
    wallet::{File, source},
    writing::{absolute, folder, write_whole},
};

/// Days before its end from which on a published list should be replaced.
const SOON_MS: u64 = 7 * 24 * 60 * 60 * 1000;

/// Where and how status lists are exported. The defaults are those of `knack issuer status-list export`.
#[derive(Clone, Debug)]
pub struct StatusExport {
    /// The folder to write into.
    pub out: PathBuf,
    /// Folders or URLs where the lists are published now. A restored home takes over the revocations in them.
    pub from: Vec<String>,
    /// Export a list whose published copy is not found. Whatever only that copy revokes becomes valid again.
    pub allow_missing: bool,
    /// How the lists are secured. Default: Data Integrity over canonical JSON.
    pub format: Format,
}

impl StatusExport {
    /// An export into the folder `out`.
    pub fn new(out: impl Into<PathBuf>) -> Self {
        StatusExport { out: out.into(), from: Vec::new(), allow_missing: false, format: Format::Jcs }
    }
}

/// How a list is published.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Health {
    /// As it is here, until then.
    Good(Option<Timestamp>),
    /// As it is here, and about to end, or ended.
    Ending(Timestamp),
    /// It says something else than the list here.
    Behind,
    /// There is nothing, or nothing that is a list.
    Missing,
    /// The website could not be asked.
    Unknown(String),
}

#[knackmesh_macros::boxed]
impl Issuer<'_> {
    /// Sets the URL below which status lists are published, and creates the first lists. Without a scheme, it is https. `None`
    /// removes it. Credentials that were issued before keep their URL.
    ///
    /// # Errors
    /// [`Code::STATUS_URL_INVALID`](crate::api::Code::STATUS_URL_INVALID);
    /// [`Code::STATUS_URL_NEEDED`](crate::api::Code::STATUS_URL_NEEDED) for `None` while pickups with a status are open.
    pub async fn set_status_url(&self, url: Option<&str>) -> Result<(), Error> {
        let whole = |url: &str| if url.contains("://") { url.to_owned() } else { format!("https://{url}") };
        self.client.call(SetStatusUrl { url: url.map(str::trim).map(whole) }).await
    }

    /// Signs every status list, and writes each as a file for a web server. A list is valid for 30 days.
    ///
    /// # Errors
    /// When a published list that may hold revocations unknown to this home is not found, or a file cannot be read or written.
    pub async fn export_status_lists(&self, export: &StatusExport) -> Result<Vec<ExportedList>, Error> {
        self.export_status_lists_with(export, &|_| {}, &|note| tracing::warn!(note)).await
    }

    /// The same. `ask` is called before a server is asked, and `note` for each list that is exported although it was not found.
    #[doc(hidden)]
    pub async fn export_status_lists_with(
        &self,
        export: &StatusExport,
        ask: &(dyn Fn(&Question<'_>) + Sync),
        note: &(dyn Fn(&str) + Sync),
    ) -> Result<Vec<ExportedList>, Error> {
        let (lists, out) = (self.reconciled(export, ask, note).await?, &export.out);
        if !lists.is_empty() {
            folder(out)?;
        }
        let mut rows = Vec::new();
        for list in lists {
            let file = out.join(&list.name);
            write_whole(&file, list.text.as_bytes())?;
            self.record_export(&list.url, &list.text, Some(&file)).await?;
            let file = file.display().to_string();
            let (name, url, purpose) = (list.name, list.url, list.purpose);
            rows.push(ExportedList {
                name,
                url,
                file,
                purpose,
                credentials: list.credentials,
                set: list.set,
            });
        }
        Ok(rows)
    }

    /// Exports one list for a download, and returns its text.
    #[doc(hidden)]
    pub async fn export_status_list(&self, name: &str) -> Result<String, Error> {
        let text = self.client.call(SignStatusList { name: name.to_owned(), format: Format::Jcs }).await?;
        let list = document(&text).unwrap_or_default();
        let url = list["id"].as_str().or(list["sub"].as_str()).ok_or_else(inconsistent)?;
        self.record_export(url, &text, None).await?;
        Ok(text)
    }

    /// Exports every list for a caller that publishes the texts itself.
    #[doc(hidden)]
    pub async fn export_status_texts(&self) -> Result<Vec<StatusListRow>, Error> {
        self.require_current_status().await?;
        let lists = self.status_lists(Format::Jcs, Vec::new()).await?;
        for list in &lists {
            self.record_export(&list.url, &list.text, None).await?;
        }
        Ok(lists)
    }

    /// Enters a signed list in the transparency log, so that a revocation that is taken back later shows. Records its URL, so that
    /// later exports insist on its published copy.
    async fn record_export(&self, url: &str, text: &str, file: Option<&Path>) -> Result<(), Error> {
        if let Ok(signed) = Credential::parse(text) {
            let file = file.map(absolute).unwrap_or_default();
            self.client.call(EnterInLog { credential: signed.id(), file }).await?;
        }
        self.client.call(ExportedLists { add: vec![url.to_owned()] }).await.map(drop)
    }

    /// Asks the issuer's website for each of its lists, in the order of [`Issuer::status_lists`].
    #[doc(hidden)]
    pub async fn check_published(&self) -> Result<Vec<Health>, Error> {
        let lists = self.status_lists(Format::Jcs, Vec::new()).await?;
        let fetcher = fetcher(self.client.home()?)?;
        let mut found = Vec::new();
        for list in lists {
            found.push(match fetcher.get(&list.url, Kind::StatusList, Freshness { max_age_ms: 0 }).await {
                Ok(there) => judge(&list.text, &String::from_utf8_lossy(&there.bytes), now()),
                Err(FetchError::Status { status: 404 | 410, .. }) => Health::Missing,
                Err(e) => Health::Unknown(e.to_string()),
            });
        }
        Ok(found)
    }

    /// The lists, signed after what is published now was read: what `out` has, and what is at `from`.
    async fn reconciled(
        &self,
        export: &StatusExport,
        ask: &(dyn Fn(&Question<'_>) + Sync),
        note: &(dyn Fn(&str) + Sync),
    ) -> Result<Vec<StatusListRow>, Error> {
        let StatusExport { ref out, ref from, allow_missing, format } = *export;
        let mut lists = self.status_lists(format, Vec::new()).await?;
        let exported = self.client.call(ExportedLists { add: Vec::new() }).await?;
        let (mut rounds, mut missing) = (vec![Vec::new(); from.len() + 1], Vec::new());
        for list in lists.iter().filter(|list| !list.is_token()) {
            let mut copies = Vec::new();
            for place in from {
                copies.extend(published_at(place, &list.name, self.client, ask).await?);
            }
            let is_absent = !from.is_empty() && copies.is_empty();
            copies.extend(found(&out.join(&list.name))?);
            // A backup cannot know what was exported after it, and `out` may be as old as the backup.
            let is_missing = match list.outdated {
                true => is_absent || copies.is_empty(),
                false => is_absent && copies.is_empty() && exported.contains(&list.url),
            };
            if is_missing {
                missing.push(list.url.as_str());
                rounds[0]
                    .extend(copies.is_empty().then(|| PublishedList { url: list.url.clone(), text: None }));
            }
            // The newest copy decides on suspensions. Revocations count from every copy.
            copies.sort_by_cached_key(|text| {
                Reverse(Credential::parse(text).ok().and_then(|copy| copy.valid_from()))
            });
            for (round, text) in rounds.iter_mut().zip(copies) {
                round.push(PublishedList { url: list.url.clone(), text: Some(text) });
            }
        }
        if !missing.is_empty() && !allow_missing {
            return Err(not_found(&missing, from));
        }
        for url in missing {
            note(&format!("{url} was not found: it is exported with the revocations that this home knows"));
        }
        for published in rounds.into_iter().filter(|round| !round.is_empty()) {
            lists = self.status_lists(format, published).await?;
        }
        Ok(lists)
    }
}

fn not_found(urls: &[&str], from: &[String]) -> Error {
    let urls = urls.join(", ");
    let message = match from {
        [] => format!(
            "this home was restored from a backup, and these lists may have gained revocations since: {urls}"
        ),
        _ => {
            format!("{} lacks lists that may hold revocations unknown to this home: {urls}", from.join(", "))
        }
    };
    let hint = "name the folder that holds the lists themselves with --from DIR|URL; if they were never published, add --allow-missing";
    Error::new(Exit::Refused, message, hint)
}

/// The list of that name in a folder or below a URL; `None` where there is none.
async fn published_at(
    from: &str,
    name: &str,
    client: &Client,
    ask: &(dyn Fn(&Question<'_>) + Sync),
) -> Result<Option<String>, Error> {
    if !from.starts_with("https://") && !from.starts_with("http://") {
        return match Path::new(from).is_dir() {
            true => found(&Path::new(from).join(name)),
            false => {
                Err(Error::new(Exit::Usage, format!("{from} is no folder"), "name one, or an https URL"))
            }
        };
    }
    let url = format!("{}/{name}", from.trim_end_matches('/'));
    let fetcher = source::fetcher(Some(client.home()?), false)?;
    match Asker::new(&fetcher, ask).get(&url, Kind::StatusList, 0).await {
        Ok(fetched) => Ok(Some(String::from_utf8_lossy(&fetched.bytes).into_owned())),
        Err(FetchError::Status { status: 404 | 410, .. }) => Ok(None),
        Err(e) => Err(source::not_fetched(&e)),
    }
}

/// What a file holds; nothing when there is none, or nothing in it.
pub(super) fn found(file: &Path) -> Result<Option<String>, Error> {
    let text = file.exists().then(|| File::read(file)?.text()).transpose()?;
    Ok(text.filter(|text| !text.trim().is_empty()))
}

/// The credential in a text, also where that is a token.
fn document(text: &str) -> Option<Value> {
    if let Ok(value) = serde_json::from_str(text) {
        return Some(value);
    }
    let payload = text.trim().split('.').nth(1)?;
    serde_json::from_slice(&BASE64_URL_SAFE_NO_PAD.decode(payload).ok()?).ok()
}

/// What a published text says, held against the list as it is here.
pub fn judge(own: &str, published: &str, now: Timestamp) -> Health {
    let (Some(own), Some(there)) = (document(own), document(published)) else { return Health::Missing };
    let bits = |list: &Value| {
        list["credentialSubject"]["encodedList"]
            .as_str()
            .or(list["status_list"]["lst"].as_str())
            .map(str::to_owned)
    };
    let Some(found) = bits(&there) else { return Health::Missing };
    if Some(found) != bits(&own) {
        return Health::Behind;
    }
    let until = there["validUntil"].as_str().and_then(|until| until.parse::<Timestamp>().ok());
    match until.or_else(|| Some(Timestamp::from_unix_ms(there["exp"].as_u64()?.checked_mul(1000)?))) {
        Some(until) if until.since_ms(now) < SOON_MS => Health::Ending(until),
        until => Health::Good(until),
    }
}

fn fetcher(home: &Home) -> Result<Fetcher, Error> {
    let failed = |e: FetchError| Error::new(Exit::Failed, e.to_string(), "mend config.toml in the home");
    Fetcher::new(&FetchConfig::from(&home.config()?.fetch), None).map_err(failed)
}
