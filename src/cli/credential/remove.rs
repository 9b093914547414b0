//! `knack credential remove`.

use std::process::ExitCode;

use crate::{Outcome, Screen, api::wallet::ForgetCredentials, client, home::Home};

/// Remove credentials from this home
///
/// This does not change your publication: run `knack publish` again, or `knack withdraw`. Keep the original files if
/// you may want to import them again.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  knack credential list        # shows the ids\n  knack credential remove 4f1c9a02"
)]
pub struct Args {
    /// An id or id prefix from `knack credential list`, or the credential's own id (urn:uuid:...)
    #[arg(value_name = "ID", required = true)]
    ids: Vec<String>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let rows = client(home).call(ForgetCredentials { names: self.ids }).await?;
        screen.show(&rows, || {
            for row in &rows {
                data!(
                    "forgot {} {}",
                    &row.id[..row.id.len().min(8)],
                    row.name.as_deref().unwrap_or_default()
                );
            }
        });
        Ok(ExitCode::SUCCESS)
    }
}
