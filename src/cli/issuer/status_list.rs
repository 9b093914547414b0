//! `knack issuer status-list`.

use std::{path::PathBuf, process::ExitCode};

use clap::Subcommand;
use knackmesh_node::verify::Question;
use knackmesh_protocol::{
    credential::{Format, token_status::MEDIA_TYPE},
    limits::STATUS_LIST_VALID_MS,
};

use crate::{
    Outcome, Screen,
    api::issuer::{copy_purpose, token_purpose},
    client,
    client::issuer::StatusExport,
    home::Home,
    issue::formats,
    screen::table,
    source,
};

/// How lists are signed.
const LISTS: [Format; 3] = [Format::Jcs, Format::Rdfc, Format::VcJwt];

/// Publish which of your credentials are revoked or suspended
///
/// Each list is signed when it is exported and is valid for 30 days, so export at least once a month, and after each
/// change.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack issuer status-list export --out /var/www/school.example/status")]
pub struct Args {
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, Subcommand)]
enum Action {
    /// Write the signed lists as static files
    #[command(after_help = "\
Examples:
  knack issuer status-list export --out /var/www/school.example/status
  knack issuer status-list export --out status --format vc-jwt")]
    Export {
        /// The folder to write into
        #[arg(long, value_name = "DIR")]
        out: PathBuf,
        #[command(flatten)]
        published: Published,
        /// The proof format
        #[arg(long, value_name = "FORMAT", default_value_t = Format::Jcs, value_parser = formats(&LISTS))]
        format: Format,
    },
    /// Publish the status lists and check pages of a hub that you have left at your present hub or site
    #[command(after_help = "Example:\n  knack issuer status-list move")]
    Move,
}

#[derive(Debug, clap::Args)]
struct Published {
    /// For a restored home, where the lists are published: revocations since the backup are merged; may be repeated
    #[arg(long, value_name = "DIR|URL")]
    from: Vec<String>,
    /// Export lists whose published copy is not found: whatever only that copy revokes becomes valid again
    #[arg(long)]
    allow_missing: bool,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let Action::Export { out, published: Published { from, allow_missing }, format } = self.action else {
            return move_here(home, screen).await;
        };
        let export = StatusExport { from, allow_missing, format, ..StatusExport::new(out) };
        let ask = |question: &Question<'_>| source::announce(question, screen);
        let bar = screen.progress("signing status lists");
        let rows =
            client(home).issuer().export_status_lists_with(&export, &ask, &|note| screen.say(note)).await;
        bar.finish_and_clear();
        let rows = rows?;
        screen.show(&rows, || {
            if rows.is_empty() {
                screen.say("there is no status list: `knack issue --status` creates one");
                return;
            }
            let mut lines = table(["file", "must appear at", "credentials", "set"]);
            for row in &rows {
                let counts = [row.credentials.to_string(), row.set.to_string()];
                lines.add_row([row.file.clone(), row.url.clone()].into_iter().chain(counts));
            }
            data!("{lines}");
            let kind = if format == Format::VcJwt { "application/vc+jwt" } else { "application/vc" };
            let has_token = rows.iter().any(|row| [token_purpose(), copy_purpose()].contains(&row.purpose));
            let tokens =
                if has_token { format!(", and the token lists as {MEDIA_TYPE}") } else { String::new() };
            screen.say(&format!("serve them as {kind}{tokens}"));
            let days = STATUS_LIST_VALID_MS / 86_400_000;
            screen.say(&format!("export them again within {days} days, and whenever a status changes"));
        });
        Ok(ExitCode::SUCCESS)
    }
}

async fn move_here(home: &Home, screen: &Screen) -> Outcome {
    let moved = client(home).shares().move_here().await?;
    screen.show(&moved, || {
        if moved.from.is_empty() {
            return screen.say("nothing was moved: leave the closed hub first, with `knack hub leave HUB`");
        }
        data!(
            "{} moved from {} to {}",
            crate::screen::counted(moved.links, "link"),
            moved.from.join(", "),
            moved.origin
        );
        screen.say(&format!(
            "a printed link works with the new domain, and the status lists are below {}",
            moved.status_url
        ));
    });
    Ok(ExitCode::SUCCESS)
}
