//! `knack credential portfolio`.

use std::{path::PathBuf, process::ExitCode};

use clap::Subcommand;

use crate::{
    Outcome, Screen,
    api::{Error, Exit, Label, share::GetPortfolio},
    client,
    client::{
        Client,
        lifetimes::Kind,
        share::{LinkState, Portfolio, PortfolioDraft},
        wallet::File,
        writing::write_copy,
    },
    duration_ms,
    home::Home,
    screen::{instant, table},
};

/// Share chosen credentials and your own words, as a link, a signed file and a page to print
///
/// Readers see two sections: what issuers confirm, and your own words. The link needs a hub with a web site, which
/// stores the portfolio encrypted and reads it whenever somebody opens the link.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack credential portfolio create --name 'Ada Voigt' --all --narrative-file about.txt
  knack credential portfolio end 3f2a")]
pub struct Args {
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, Subcommand)]
enum Action {
    /// Sign a portfolio, and print its link
    #[command(
        after_help = "Example:\n  knack credential portfolio create 3f2a 9c01 --name 'Ada Voigt' --out portfolio.json"
    )]
    Create(Create),
    /// List your portfolios
    #[command(after_help = "Example:\n  knack credential portfolio list")]
    List,
    /// Write a portfolio's signed file or its page again
    #[command(after_help = "Example:\n  knack credential portfolio export 3f2a --page portfolio.html")]
    Export {
        /// The portfolio's id, or the beginning of it
        id: String,
        #[command(flatten)]
        files: Files,
    },
    /// Keep a portfolio's link for 90 days from now
    #[command(after_help = "Example:\n  knack credential portfolio renew 3f2a")]
    Renew {
        /// The portfolio's id, or the beginning of it
        id: String,
    },
    /// End a portfolio's link; copies that readers have saved stay valid
    #[command(after_help = "Example:\n  knack credential portfolio end 3f2a")]
    End {
        /// The portfolio's id, or the beginning of it
        id: String,
    },
}

#[derive(Debug, clap::Args)]
struct Create {
    /// Credentials by id, or the beginning of it, in the order to show them
    #[arg(value_name = "ID")]
    credentials: Vec<String>,
    /// Every credential that is bound to you and has not ended
    #[arg(long, conflicts_with = "credentials")]
    all: bool,
    /// Your name
    #[arg(long)]
    name: String,
    /// Your own words
    #[arg(long, value_name = "TEXT")]
    narrative: Option<String>,
    /// A text file with your own words
    #[arg(long, value_name = "FILE", conflicts_with = "narrative")]
    narrative_file: Option<PathBuf>,
    /// A qualification that no issuer confirms, such as a certificate on paper; may be repeated
    #[arg(long, value_name = "TEXT")]
    claim: Vec<String>,
    /// How long the link works [default: 90d]
    #[arg(long = "for", value_name = "DURATION", value_parser = duration_ms)]
    valid_for: Option<u64>,
    /// Make no link, even if you use a hub
    #[arg(long)]
    no_link: bool,
    #[command(flatten)]
    files: Files,
}

#[derive(Debug, clap::Args)]
struct Files {
    /// Write the signed presentation, which `knack verify` checks
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// Write a page to print; this fetches the status of the credentials from their issuers
    #[arg(long, value_name = "FILE")]
    page: Option<PathBuf>,
    /// The language of that page
    #[arg(long, value_name = "LANGUAGE", default_value = "en", value_parser = crate::issuer::pickup::languages())]
    language: crate::client::issuer::PaperLanguage,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let client = client(home);
        match self.action {
            Action::Create(create) => create.run(&client, screen).await?,
            Action::List => {
                let all = client.shares().portfolios().await?;
                screen.show(&all, || list(&all, screen));
            }
            Action::Export { id, files } if files.out.is_none() && files.page.is_none() => {
                data!("{}", client.call(GetPortfolio { id: id.clone() }).await?);
            }
            Action::Export { id, files } => files.write(&client, &id, screen).await?,
            Action::Renew { id } => {
                let until = instant(client.lifetimes().renew(Kind::Portfolio, &id).await?);
                screen.show(&serde_json::json!({ "id": id, "until": until }), || {
                    data!("the link works until {until}")
                });
            }
            Action::End { id } => {
                let is_ended = client.shares().end_portfolio(&id).await?;
                screen.show(&serde_json::json!({ "id": id, "ended": is_ended }), || {});
                if !is_ended {
                    let hint = "run `knack up`, which tries again";
                    return Err(Error::new(
                        Exit::Network,
                        "the hub was not reached, so the link still works",
                        hint,
                    ));
                }
                screen.say("ended; copies that readers have saved stay valid");
            }
        }
        Ok(ExitCode::SUCCESS)
    }
}

impl Create {
    async fn run(self, client: &Client, screen: &Screen) -> Result<(), Error> {
        let mut credentials = self.credentials;
        if self.all {
            for row in client.wallet().credentials().await?.into_iter().filter(|row| row.copy.is_none()) {
                match (row.checks.labels.contains(&Label::HolderNotProven), row.checks.has_failed()) {
                    (false, false) => credentials.push(row.checks.id),
                    (true, _) => {
                        screen.say(&format!("left out: {}, which is not bound to you", row.checks.credential))
                    }
                    (_, true) => screen.say(&format!("left out: {}, which has ended", row.checks.credential)),
                }
            }
        }
        let from_file = self.narrative_file.map(|path| File::read(path)?.text()).transpose()?;
        let draft = PortfolioDraft {
            name: self.name,
            narrative: self.narrative.or(from_file).unwrap_or_default(),
            credentials,
            claims: self.claim,
            valid_for_ms: self.valid_for,
            is_file_only: self.no_link,
        };
        let portfolio = client.shares().create_portfolio(draft).await?;
        screen.show(&portfolio, || portfolio.link.iter().for_each(|link| data!("{}", link.url)));
        self.files.write(client, &portfolio.id, screen).await?;
        let Portfolio { id, until, .. } = &portfolio;
        screen.say(&match &portfolio.link {
            Some(link) if link.state == LinkState::Pending => {
                format!(
                    "portfolio {id}: the hub was not reached, so the link works only after `knack up` has run"
                )
            }
            Some(_) => format!(
                "portfolio {id}: anybody who has the link can read it until {}, and so can its site; \
                 `knack credential portfolio end {id}` ends it",
                instant(*until)
            ),
            None if self.files.out.is_some() => {
                format!("portfolio {id} is a file; a link needs a hub with a web site")
            }
            None => format!(
                "portfolio {id} has no link, which needs a hub with a web site; \
                 `knack credential portfolio export {id} --out FILE` writes it"
            ),
        });
        if portfolio.matches_profile {
            screen.say("a reader could recognise your published profile by these skills and issuers");
        }
        Ok(())
    }
}

impl Files {
    async fn write(&self, client: &Client, id: &str, screen: &Screen) -> Result<(), Error> {
        if let Some(path) = &self.out {
            write_copy(path, client.call(GetPortfolio { id: id.to_owned() }).await?.as_bytes())?;
        }
        if let Some(path) = &self.page {
            write_copy(
                path,
                crate::http::check::portfolio_page(client, id, self.language).await?.as_bytes(),
            )?;
        }
        self.out.iter().chain(&self.page).for_each(|path| screen.say(&format!("wrote {}", path.display())));
        Ok(())
    }
}

fn list(all: &[Portfolio], screen: &Screen) {
    if all.is_empty() {
        return screen.say("you have no portfolio: `knack credential portfolio create` makes one");
    }
    let mut lines = table(["id", "credentials", "until", "link"]);
    for one in all {
        let link = one.link.as_ref().map(|link| match link.state {
            LinkState::Active => link.url.clone(),
            LinkState::Pending => format!("{} (not at the hub yet)", link.url),
            _ => "works until the hub is reached".to_owned(),
        });
        lines.add_row([
            one.id.clone(),
            one.credentials.join(", "),
            instant(one.until),
            link.unwrap_or_default(),
        ]);
    }
    data!("{lines}");
}
