//! `knack credential disclosures`.

use std::process::ExitCode;

use knackmesh_protocol::text::shown;

use knackmesh_protocol::limits::DISCLOSED_ROWS_MAX;

use crate::{
    Outcome, Screen,
    api::wallet::ListDisclosures,
    client,
    home::Home,
    screen::{instant, short, table},
};

/// List the presentations that this home has made
///
/// Every presentation is recorded here before it is released: your node's answers to inquiries, and those made with
/// `knack credential present`. Only you can read this record.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  knack credential disclosures\n  knack credential disclosures --newest 1000 --json"
)]
pub struct Args {
    /// Maximum number of entries, newest first
    #[arg(long, value_name = "N", default_value_t = 100)]
    newest: usize,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let mut rows = client(home).call(ListDisclosures { newest: self.newest.saturating_add(1) }).await?;
        if rows.len() > self.newest || rows.len() == DISCLOSED_ROWS_MAX {
            rows.truncate(self.newest);
            screen.say(&format!(
                "only the newest {} are listed; --newest N lists up to {DISCLOSED_ROWS_MAX}",
                rows.len()
            ));
        }
        screen.show(&rows, || {
            if rows.is_empty() {
                screen.say("nothing has been presented to anybody");
                return;
            }
            let mut lines = table(["when", "to", "because of", "for", "answers for it at", "credentials"]);
            for row in &rows {
                let names =
                    row.credentials.iter().map(|shown| shown.name.clone().unwrap_or(shown.id.clone()));
                lines.add_row([
                    instant(row.at),
                    row.to.as_deref().map_or_else(|| "-".to_owned(), |to| short(&shown(to))),
                    row.occasion.to_string(),
                    row.purpose.as_deref().map_or_else(|| "-".to_owned(), shown),
                    row.contact.as_deref().map_or_else(|| "-".to_owned(), shown),
                    names.collect::<Vec<_>>().join(", "),
                ]);
            }
            data!("{lines}");
        });
        Ok(ExitCode::SUCCESS)
    }
}
