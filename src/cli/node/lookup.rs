//! `knack node lookup`.

use std::process::ExitCode;

use knackmesh_protocol::key::Did;

use crate::{
    Outcome, Screen,
    api::{Exit, search::LookUpRecord},
    client,
    home::Home,
    screen::instant,
};

/// Look up a pseudonym's newest record in the DHT
///
/// Exits 4 when the holder has withdrawn, 1 when there is no record.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack node lookup did:key:z6Mk...")]
pub struct Args {
    /// The pseudonym, as query results show it
    #[arg(value_name = "VIEW")]
    view: Did,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let bar = screen.progress("querying the DHT");
        let answer = client(home).call(LookUpRecord { view: self.view }).await;
        bar.finish_and_clear();
        let record = answer?;
        screen.show(&record, || match (&record.record, record.expires) {
            (Some(kind), Some(expires)) => {
                let headline = record.content.as_ref().map(|c| c.headline_with_words()).unwrap_or_default();
                data!("{kind} until {}: {headline}", instant(expires));
            }
            _ => data!("no record"),
        });
        Ok(match record.record.as_deref() {
            Some("tombstone") => ExitCode::from(Exit::NoConsent as u8),
            Some(_) => ExitCode::SUCCESS,
            None => ExitCode::from(Exit::Failed as u8),
        })
    }
}
