//! `knack profile new`, `list`, `renew`, `copy` and `remove`.

use std::process::ExitCode;

use knackmesh_protocol::text::counted;
use serde_json::json;

use super::{
    Outcome, Screen, client,
    node::erase,
    screen::{instant, short, table},
};
use crate::{
    client::profiles::{CreatedProfile, NewProfile, ProfileRow},
    home::Home,
};

#[derive(Debug, clap::Subcommand)]
pub(super) enum Action {
    /// Create another profile, with its own pseudonym, claims, lease and inbox
    ///
    /// It needs a hub, and uses yours unless you name another. It starts with your trust list and your rules for
    /// inquiries. `--profile NAME` selects it for any command, and `knack up` runs all profiles.
    #[command(after_help = "\
Examples:
  knack profile new translator --credential 3f2a
  knack --profile translator profile --claim translator --language pl")]
    New {
        /// What you call it; it is never published
        name: String,

        /// A credential that it gets, by its id in `knack credential list`; may be repeated
        #[arg(long, value_name = "ID")]
        credential: Vec<String>,

        #[command(flatten)]
        options: Options,
    },
    /// List your profiles, with their unread messages
    #[command(after_help = "Examples:\n  knack profile list")]
    List,
    /// Replace a profile by one with the same claims and a fresh pseudonym
    ///
    /// The old one is hidden and keeps its conversations. Nobody's shortlist has the new one, but whoever compares
    /// claims can still recognise you.
    #[command(
        after_help = "Examples:\n  knack profile renew\n  knack --profile translator profile renew --discreet yes"
    )]
    Renew {
        /// What you call the new one [default: the old name with a number]
        name: Option<String>,

        #[command(flatten)]
        options: Options,
    },
    /// Give another profile credentials of this one
    #[command(after_help = "Examples:\n  knack profile copy 3f2a --to translator")]
    Copy {
        /// Their ids in `knack credential list`
        #[arg(value_name = "ID", required = true)]
        credentials: Vec<String>,

        /// The profile that gets them
        #[arg(long, value_name = "NAME")]
        to: String,
    },
    /// Erase one further profile, as `knack node erase` does with everything
    #[command(after_help = "Examples:\n  knack profile remove translator")]
    Remove {
        /// Its name
        name: String,

        #[command(flatten)]
        options: erase::Options,
    },
}

// No documentation here: clap would take it for that of the command.
#[derive(Debug, clap::Args)]
pub(super) struct Options {
    /// A hub's invitation, instead of your present hub
    #[arg(long, value_name = "LINK")]
    hub: Option<String>,

    /// Leave out what a staff file holds [default: as the present profile does]
    #[arg(long, value_name = "yes|no", value_parser = clap::builder::BoolishValueParser::new(), hide_possible_values = true)]
    discreet: Option<bool>,
}

impl Options {
    fn named(self, name: String, credentials: Vec<String>) -> NewProfile {
        NewProfile { name, credentials, hub: self.hub, discreet: self.discreet }
    }
}

impl Action {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        if let Action::New { options, .. } | Action::Renew { options, .. } = &self
            && let Some(invitation) = &options.hub
        {
            crate::hub::trial::heed(home, invitation, screen).await?;
        }
        let session = client(home);
        match self {
            Action::New { name, credential, options } => {
                created(&session.profiles().create(options.named(name, credential)).await?, screen);
            }
            Action::Renew { name, options } => {
                created(
                    &session.profiles().renew(options.named(name.unwrap_or_default(), Vec::new())).await?,
                    screen,
                );
                screen.say(&format!(
                    "{} stays hidden, and keeps its conversations and the words of your CV, which would link the two; whoever compares claims can still recognise you",
                    home.profile_file().name
                ));
            }
            Action::List => {
                let rows = session.profiles().list().await?;
                screen.show(&rows, || list(&rows));
            }
            Action::Copy { credentials, to } => {
                session.profiles().copy_credentials(&credentials, &to).await?;
                let count = counted(credentials.len(), "credential");
                screen.show(&json!({ "copied": credentials.len() }), || {
                    data!("copied {count}; publish that profile to show it")
                });
                screen.say("a credential that two profiles publish links them, unless one is discreet");
            }
            Action::Remove { name, options } => {
                if let Ok(profile) = session.profiles().open(&name) {
                    erase::warn_of(
                        &screen
                            .part("what this affects", profile.privacy().affected_by_erasure(None).await)
                            .unwrap_or_default(),
                        screen,
                    );
                    screen.say("this deletes the profile with its conversations, and the credentials that only it has");
                }
                let report = session.profiles().remove(&name, options.confirmed()?).await?;
                return Ok(erase::tell(
                    &report,
                    "the profile is erased; earlier backups still hold it",
                    screen,
                ));
            }
        }
        Ok(ExitCode::SUCCESS)
    }
}

fn created(created: &CreatedProfile, screen: &Screen) {
    let ProfileRow { name, view, credentials, .. } = &created.profile;
    screen.show(created, || data!("created {name} with {}, as {view}", counted(credentials, "credential")));
    created.problems.iter().for_each(|problem| screen.advise(problem));
    let name = if name.contains(' ') { format!("\"{name}\"") } else { name.clone() };
    screen.say(&format!("next: `knack --profile {name} preview`, then `knack --profile {name} publish`"));
    screen.say("it has no e-mail notifications yet; your hub, and whoever is shown credentials of both, can link your profiles");
}

fn list(rows: &[ProfileRow]) {
    let mut lines = table(["profile", "pseudonym", "state", "credentials", "unread"]);
    for row in rows {
        let state = match (&row.replaced_by, row.needed_until, row.published_until) {
            (.., Some(until)) if row.discreet => format!("discreet, until {}", instant(until)),
            (.., Some(until)) => format!("published until {}", instant(until)),
            (Some(by), Some(until), _) => format!("replaced by {by}; in use until {}", instant(until)),
            (Some(by), None, _) => format!("replaced by {by}; not in use"),
            (None, ..) if row.recovered => "withdrawn: it is newer than the backup".to_owned(),
            (None, ..) => "hidden".to_owned(),
        };
        lines.add_row([
            row.name.clone(),
            short(&row.view),
            state,
            row.credentials.to_string(),
            row.news.to_string(),
        ]);
    }
    data!("{lines}");
}
