//! `knack node token`.

use std::process::ExitCode;

use clap::{
    Subcommand,
    builder::{PossibleValue, PossibleValuesParser, TypedValueParser},
};
use serde::Serialize;

use crate::{
    Outcome, Screen,
    api::{Error, Exit},
    home::Home,
    http::page::tokens::{self, Permission},
    screen::{instant, table},
    webhook,
};

/// Manage the access tokens of the HTTP API
///
/// The API is served at the web UI's address, under /api/v1, and returns the same objects as --json.
/// /api/v1/openapi.json describes it. Fix the port with `knack node config set page.listen 127.0.0.1:8090`. A token
/// is shown only once; anyone who has it has its permissions.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack node token new --for report --may read
  knack node token new --for tracking-system --may read,query,inquire
  knack node token remove report")]
pub struct Args {
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, Subcommand)]
enum Action {
    /// Create a token, replacing one with the same name
    New {
        /// The token's name, such as its purpose
        #[arg(long = "for", value_name = "NAME")]
        name: String,

        /// Its permissions
        #[arg(long, value_name = "PERMISSION", value_delimiter = ',', required = true, value_parser = permission())]
        may: Vec<Permission>,
    },
    /// List the tokens
    List,
    /// Print the secret that signs the events sent to `page.webhook`
    Webhook,
    /// Revoke a token immediately
    Remove {
        /// Its name
        #[arg(value_name = "NAME")]
        name: String,
    },
}

fn permission() -> impl TypedValueParser<Value = Permission> {
    let values = Permission::ALL.iter().map(|may| PossibleValue::new(may.name()).help(may.allows()));
    PossibleValuesParser::new(values).try_map(|name| Permission::named(&name).ok_or("no such permission"))
}

#[derive(Serialize)]
struct Made {
    name: String,
    token: String,
}

#[derive(Serialize)]
struct Signing {
    secret: String,
}

/// A token as it is listed, without anything of its secret.
#[derive(Serialize)]
struct Row {
    name: String,
    may: Vec<Permission>,
    since: String,
    last_used: Option<String>,
}

impl Args {
    pub fn run(self, home: &Home, screen: &Screen) -> Outcome {
        home.keys()?;
        match self.action {
            Action::New { name, may } => {
                let made = Made { token: tokens::make(home, &name, &may)?, name };
                screen.show(&made, || data!("{}", made.token));
                screen.say("it is not shown again; send it as `Authorization: Bearer TOKEN`");
            }
            Action::List => {
                let row = |token: tokens::Token| Row {
                    last_used: tokens::last_use(home, &token).map(instant),
                    may: token.may,
                    name: token.name,
                    since: instant(token.since),
                };
                let rows: Vec<Row> = tokens::all(home)?.into_iter().map(row).collect();
                screen.show(&rows, || {
                    let mut lines = table(["name", "may", "since", "last used"]);
                    for row in &rows {
                        let may: Vec<&str> = row.may.iter().map(|may| may.name()).collect();
                        lines.add_row([
                            row.name.clone(),
                            may.join(", "),
                            row.since.clone(),
                            row.last_used.clone().unwrap_or_default(),
                        ]);
                    }
                    data!("{lines}");
                });
            }
            Action::Webhook => {
                let secret = webhook::secret(home)?;
                let signing = Signing { secret };
                screen.show(&signing, || data!("{}", signing.secret));
            }
            Action::Remove { name } => {
                if !tokens::remove(home, &name)? {
                    return Err(Error::new(
                        Exit::Usage,
                        format!("no token is called {name}"),
                        "see `knack node token list`",
                    ));
                }
                screen.say("removed");
            }
        }
        Ok(ExitCode::SUCCESS)
    }
}
