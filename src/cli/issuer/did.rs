//! `knack issuer did`.

use std::{path::PathBuf, process::ExitCode};

use clap::Subcommand;

use crate::{
    Outcome, Screen, client,
    client::issuer::did::{Web, pretty},
    home::Home,
    screen::counted,
};

/// Show this home's DIDs, and write the did:web documents for your domain
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack issuer did show
  knack issuer did web school.example
  knack issuer did web school.example --out /var/www/school.example")]
pub struct Args {
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, Subcommand)]
enum Action {
    /// Show the DIDs that this home issues with
    #[command(after_help = "Example:\n  knack issuer did show --json")]
    Show,
    /// Print did.json for did:web:DOMAIN with this home's keys, and did-configuration.json for domain linkage
    ///
    /// With --out both files are written. Keys of other homes in an existing did.json are kept, as are entries of
    /// other DIDs in did-configuration.json. A did.json of another DID, or a file that is not such a document, is
    /// overwritten only with --replace.
    #[command(after_help = "\
Examples:
  knack issuer did web school.example
  knack issuer did web school.example/department --out /var/www/school.example")]
    Web {
        /// A host with optional port and path, or the did:web itself
        #[arg(value_name = "DOMAIN")]
        domain: String,
        /// The web server's document root, to write both files into
        #[arg(long, value_name = "DIR")]
        out: Option<PathBuf>,
        /// Overwrite both files whatever they contain; this also removes the keys of other homes
        #[arg(long, requires = "out")]
        replace: bool,
    },
}

impl Args {
    pub fn run(self, home: &Home, screen: &Screen) -> Outcome {
        match self.action {
            Action::Show => {
                let shown = client(home).issuer().identifiers()?;
                screen.show(&shown, || {
                    data!("issuer   {}", shown.issuer);
                    data!("Ed25519  {}", shown.ed25519);
                    data!("P-256    {}", shown.p256);
                });
            }
            Action::Web { domain, out, replace } => {
                let web = client(home).issuer().did_web(&domain, out.as_deref(), replace)?;
                screen.show(&web, || print(&web, screen));
            }
        }
        Ok(ExitCode::SUCCESS)
    }
}

fn print(web: &Web, screen: &Screen) {
    for place in [&web.did_document, &web.did_configuration] {
        match &place.file {
            Some(file) => screen.say(&format!("wrote {file}, which must appear at {}", place.url)),
            None => {
                screen.say(&format!("at {}:", place.url));
                data!("{}", pretty(&place.content));
            }
        }
    }
    if web.others > 0 {
        screen.say(&format!("it keeps {} of other homes", counted(web.others, "key")));
    }
    if !web.is_configured {
        screen.say(&format!(
            "to issue as {0}, set `did = \"{0}\"` under [issuer] in the home's config.toml",
            web.did
        ));
    }
}
