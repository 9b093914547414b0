//! `knack issuer list`.

use std::process::ExitCode;

use clap::builder::{PossibleValuesParser, TypedValueParser};
use knackmesh_protocol::text::shown;

use crate::{
    Outcome, Screen,
    api::{Error, Exit, IssuedRow, Registered, Standing},
    client,
    client::issuer::Filter,
    clock::zone,
    home::Home,
    screen::{counted, short, table},
};

/// List the credentials that this home has issued, with their status
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack issuer list
  knack issuer list ada
  knack issuer list --batch 2026 --standing revoked --json")]
pub struct Args {
    /// Only those whose id, achievement or holder contains this text: a name, an address, a DID
    #[arg(value_name = "TEXT")]
    text: Option<String>,

    /// Only those of the batch with this name
    #[arg(long, value_name = "NAME")]
    batch: Option<String>,

    /// Only those with this status
    #[arg(long, value_name = "STANDING", value_parser = standings())]
    standing: Option<Standing>,
}

fn standings() -> impl TypedValueParser<Value = Standing> {
    PossibleValuesParser::new(["good", "suspended", "revoked", "no_status"])
        .try_map(|name| name.parse::<Standing>())
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let client = client(home);
        let mut rows = client.issuer().register(&Filter::default()).await?;
        let all = rows.len();
        let filter = Filter { text: self.text, batch: self.batch, standing: self.standing };
        rows.retain(|row| filter.matches(row));
        screen.show(&rows, || {
            if rows.is_empty() {
                match (filter.standing, all) {
                    (Some(standing), 1..) if filter.text.is_none() && filter.batch.is_none() => {
                        let all = counted(all, "credential");
                        screen.say(&format!("{all} issued, and none has the status: {standing}"));
                    }
                    (_, 1..) => {
                        screen.say(&format!("{} issued, and none matches", counted(all, "credential")))
                    }
                    _ => screen.say("nothing was issued: `knack issue` issues a credential"),
                }
                return;
            }
            let mut lines = table(["issued", "id", "name", "holder", "standing"]);
            for row in &rows {
                lines.add_row([
                    zone().local(row.issued).to_rfc3339_seconds(),
                    row.id.clone(),
                    row.name.clone().unwrap_or_else(|| "-".to_owned()),
                    holder(row),
                    row.standing.to_string(),
                ]);
            }
            data!("{lines}");
        });
        if let Err(doubt @ Error { exit: Exit::Refused, .. }) = client.issuer().require_current_status().await
        {
            screen.say(&format!("{}; {}", doubt.message, doubt.hint));
        }
        Ok(ExitCode::SUCCESS)
    }
}

/// Whom it is about, as the issuer knows them.
fn holder(row: &IssuedRow) -> String {
    let Registered { name, email, .. } = &row.registered;
    let known: Vec<&str> = [name, email].into_iter().flatten().map(String::as_str).collect();
    match (known.is_empty(), &row.subject) {
        (false, _) => shown(&known.join(", ")),
        (true, Some(did)) => short(did),
        (true, None) => "-".to_owned(),
    }
}
