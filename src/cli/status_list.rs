//! `knack status-list`.

use std::{
    cmp::Reverse,
    path::{Path, PathBuf},
    process::ExitCode,
};

use clap::Subcommand;
use knackmesh_protocol::{
    credential::{Credential, Format, status::Purpose},
    limits::STATUS_LIST_VALID_MS,
};
use serde::Serialize;

use super::{
    Client, Outcome, Screen, client,
    issue::{absolute, formats},
    mismatch,
    screen::table,
    source,
    writing::{folder, write_whole},
};
use crate::{
    api::{Error, Exit, LogOrder, PublishedList, Reply, Request, StatusListRow, exports::ExportedLists},
    fetch::{FetchError, Kind},
    home::Home,
    verify::{Asker, Question},
};

/// How lists are signed.
const LISTS: [Format; 3] = [Format::Jcs, Format::Rdfc, Format::VcJwt];

/// Publish which of your credentials are revoked or suspended
///
/// Each list is signed when it is exported and holds for 30 days, so export at least once a month, and after each change.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack status-list export --out /var/www/school.example/status")]
pub struct Args {
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, Subcommand)]
enum Action {
    /// Write the signed lists as files for any web server
    #[command(after_help = "\
Examples:
  knack status-list export --out /var/www/school.example/status
  knack status-list export --out status --format vc-jwt")]
    Export {
        /// The folder to write into
        #[arg(long, value_name = "DIR")]
        out: PathBuf,
        #[command(flatten)]
        published: Published,
        /// How they are signed
        #[arg(long, value_name = "FORMAT", default_value_t = Format::Jcs, value_parser = formats(&LISTS))]
        format: Format,
    },
}

#[derive(Debug, clap::Args)]
struct Published {
    /// Where the lists are published now, for a home that was restored: what was revoked since the backup is taken over; may be repeated
    #[arg(long, value_name = "DIR|URL")]
    from: Vec<String>,
    /// Export lists whose published copy is not found: whatever only that copy revokes becomes valid again
    #[arg(long)]
    allow_missing: bool,
}

#[derive(Serialize)]
struct Row {
    name: String,
    url: String,
    file: String,
    purpose: Purpose,
    credentials: u64,
    set: u64,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let Action::Export { out, published, format } = self.action;
        let session = client(home);
        let bar = screen.progress("signing status lists");
        let lists = lists(&session, &out, &published, format, home, screen).await;
        bar.finish_and_clear();
        let lists = lists?;
        if !lists.is_empty() {
            folder(&out)?;
        }
        let mut rows = Vec::new();
        for list in lists {
            let file = out.join(&list.name);
            write_whole(&file, list.text.as_bytes())?;
            // So a revocation that is taken back later shows: the list that had it has an entry.
            if let Ok(signed) = Credential::parse(&list.text) {
                let order = LogOrder::Enter { credential: signed.id(), file: absolute(&file) };
                session.request(Request::Log(order)).await?;
            }
            let file = file.display().to_string();
            let (name, url, purpose) = (list.name, list.url, list.purpose);
            rows.push(Row { name, url, file, purpose, credentials: list.credentials, set: list.set });
        }
        session
            .call_if_known(&ExportedLists { add: rows.iter().map(|row| row.url.clone()).collect() })
            .await?;
        screen.show(&rows, || {
            if rows.is_empty() {
                screen.say("there is no status list: `knack issue --status` begins one");
                return;
            }
            let mut lines = table(["file", "must appear at", "credentials", "set"]);
            for row in &rows {
                let counts = [row.credentials.to_string(), row.set.to_string()];
                lines.add_row([row.file.clone(), row.url.clone()].into_iter().chain(counts));
            }
            data!("{lines}");
            let kind = if format == Format::VcJwt { "application/vc+jwt" } else { "application/vc" };
            screen.say(&format!("serve them as {kind}"));
            let days = STATUS_LIST_VALID_MS / 86_400_000;
            screen.say(&format!("export them again within {days} days, and whenever a status changes"));
        });
        Ok(ExitCode::SUCCESS)
    }
}

/// The lists, signed after what is published now was read: what `out` has, and what is at `from`.
async fn lists(
    session: &Client,
    out: &Path,
    Published { from, allow_missing }: &Published,
    format: Format,
    home: &Home,
    screen: &Screen,
) -> Result<Vec<StatusListRow>, Error> {
    let mut lists = signed(session, format, Vec::new()).await?;
    let exported = session.call_if_known(&ExportedLists::default()).await?;
    let (mut rounds, mut missing) = (vec![Vec::new(); from.len() + 1], Vec::new());
    for list in &lists {
        let mut copies = Vec::new();
        for place in from {
            copies.extend(published_at(place, &list.name, home, screen).await?);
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
            rounds[0].extend(copies.is_empty().then(|| PublishedList { url: list.url.clone(), text: None }));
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
        screen.say(&format!("{url} was not found: it is exported with the revocations that this home knows"));
    }
    for published in rounds.into_iter().filter(|round| !round.is_empty()) {
        lists = signed(session, format, published).await?;
    }
    Ok(lists)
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

async fn signed(
    session: &Client,
    format: Format,
    published: Vec<PublishedList>,
) -> Result<Vec<StatusListRow>, Error> {
    match session.request(Request::StatusLists { format, published }).await? {
        Reply::StatusLists(lists) => Ok(lists),
        _ => Err(mismatch()),
    }
}

/// The list of that name in a folder or below a URL; `None` where there is none.
async fn published_at(from: &str, name: &str, home: &Home, screen: &Screen) -> Result<Option<String>, Error> {
    if !from.starts_with("https://") && !from.starts_with("http://") {
        return match Path::new(from).is_dir() {
            true => found(&Path::new(from).join(name)),
            false => {
                Err(Error::new(Exit::Usage, format!("{from} is no folder"), "name one, or an https URL"))
            }
        };
    }
    let url = format!("{}/{name}", from.trim_end_matches('/'));
    let fetcher = source::fetcher(Some(home), false)?;
    let tell = |question: &Question<'_>| source::announce(question, screen);
    match Asker::new(&fetcher, &tell).get(&url, Kind::StatusList, 0).await {
        Ok(fetched) => Ok(Some(String::from_utf8_lossy(&fetched.bytes).into_owned())),
        Err(FetchError::Status { status: 404 | 410, .. }) => Ok(None),
        Err(e) => Err(source::not_fetched(&e)),
    }
}

fn found(file: &Path) -> Result<Option<String>, Error> {
    let text = file.exists().then(|| source::read(file)).transpose()?;
    Ok(text.filter(|text| !text.trim().is_empty()))
}
