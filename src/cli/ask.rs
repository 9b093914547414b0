//! `knack ask`.

use std::{path::PathBuf, process::ExitCode, time::Duration};

use knackmesh_protocol::{text::shown, time::Timestamp};
use serde::Serialize;

use super::{
    Outcome, Screen, client,
    ending::Ending,
    https::WalletOptions,
    issue::Deadline,
    screen::{BAD, GOOD, STRONG, WEAK, instant, print_checks, short},
    source::read,
};
use crate::{
    api::{
        Error, Exit,
        openid4vp::{self, Ask, ForgetAsk, Received},
        rfc3339,
    },
    client::{
        Client,
        openid4vp::{Question, Wanted},
    },
    clock::now,
    home::Home,
    http::wallets::{Scope, WalletServer},
    openid::link,
    qr, taxonomies,
    wallet_settings::Served,
};

/// How often the home is asked for the outcome.
const POLL: Duration = Duration::from_millis(400);

/// Ask a phone wallet for proof of skills, by QR code
///
/// Prints a QR code and a link (OpenID4VP 1.0), waits for one answer, and prints its checks. To contact people whom a
/// search found, use `knack inquiry send`. The wallet must reach this machine: through `knack node serve wallets` if that
/// runs, otherwise this command serves --public-url while it waits. Issuers are asked for their status lists.
///
/// Exits with 0 if verified credentials meet the request, 3 if they do not, 5 if the holder declined, and 6 if nobody
/// answered. With --json, a line with the links comes before the result.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack ask 'rust>=3'
  knack ask 'welding AND (forklift OR crane)' --encrypt --by 2d
  knack ask --dcql query.json --public-url https://employer.example --behind-proxy")]
pub struct Args {
    /// Skills, licences, occupations and credential:"TITLE" as in `knack query`, with levels, AND, OR and issuer:
    #[arg(value_name = "QUERY", required_unless_present = "dcql")]
    query: Vec<String>,

    /// Ask for other credentials: a file with a DCQL query
    #[arg(long, value_name = "FILE", conflicts_with = "query")]
    dcql: Option<PathBuf>,

    /// Have the wallet encrypt its answer, so that a proxy cannot read it (direct_post.jwt)
    #[arg(long)]
    encrypt: bool,

    /// How long to wait, at most 7d [default: 1h]
    #[arg(long, value_name = "DURATION", value_parser = Deadline::read)]
    by: Option<Deadline>,

    #[command(flatten)]
    server: WalletOptions,
}

/// The links of an open request.
#[derive(Serialize)]
struct Links {
    /// The interaction URL, for a browser or a wallet.
    url: String,
    /// The `openid4vp:` link.
    request: String,
    #[serde(with = "rfc3339")]
    expires: Timestamp,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let client = client(home);
        let wanted = match &self.dcql {
            Some(file) => Wanted::Dcql(read(file)?),
            None => Wanted::Text(self.query.join(" ")),
        };
        let mut question = Question::new(wanted, &taxonomies::vocabulary(home))?;
        question.encrypted = self.encrypt;
        question.valid_for_ms = self.by.as_ref().map_or(Ok(question.valid_for_ms), |by| by.ms(home))?;
        let (mut ending, options) = (Ending::new()?, self.server.set_up());
        let is_meant =
            |url: &str| options.url.as_ref().is_none_or(|named| named.trim_end_matches('/') == url);
        let (url, mut server) = match Served::running(home)?.filter(|running| is_meant(&running.url)) {
            Some(running) => (running.url, None),
            None => {
                let settings = client.issuer().plan_wallet_server(options)?;
                super::node::serve::announce(&settings, screen);
                let server = WalletServer::start(home, client.clone(), settings, Scope::Asking).await?;
                (server.settings.url.clone(), Some(server))
            }
        };
        let ask = client.asks().open(question, &url).await?;
        print_links(&ask, screen)?;
        let maintained = async {
            match &mut server {
                Some(server) => server.maintain(|line| screen.say(line)).await,
                None => std::future::pending().await,
            }
        };
        let outcome = tokio::select! {
            outcome = wait(&client, &ask, screen) => outcome,
            () = ending.asked() => Ok(None),
            () = maintained => Ok(None),
        };
        if let Some(server) = server {
            server.stop().await;
        }
        if let Err(error) = client.call(ForgetAsk { id: ask.id.clone() }).await {
            screen.say(&format!("the request stays in the home until it expires: {error}"));
        }
        let outcome = outcome?.ok_or_else(|| Error::new(Exit::Network, "no wallet answered", "ask again"))?;
        screen.show(&outcome, || print(&ask, &outcome, screen));
        Ok(match outcome {
            openid4vp::Outcome { meets: true, .. } => ExitCode::SUCCESS,
            openid4vp::Outcome { declined: Some(_), .. } => ExitCode::from(Exit::Refused as u8),
            _ => ExitCode::from(Exit::NotVerified as u8),
        })
    }
}

fn print_links(ask: &Ask, screen: &Screen) -> Result<(), Error> {
    let links =
        Links { url: link::interaction(&ask.url, &ask.id), request: ask.link(), expires: ask.expires };
    if screen.json {
        data!("{}", crate::api::method::encode(&links)?);
        return Ok(());
    }
    screen.say(&format!("asking for {}", ask.description));
    qr::terminal(&links.request).iter().for_each(|code| screen.say(code));
    data!("{}\n{}", links.request, links.url);
    screen.say(&format!(
        "have the QR code scanned with a wallet, or send the last link; waiting until {}",
        instant(ask.expires)
    ));
    Ok(())
}

async fn wait(client: &Client, ask: &Ask, screen: &Screen) -> Result<Option<openid4vp::Outcome>, Error> {
    let mut told = None;
    loop {
        // The wallet server needs the home meanwhile.
        client.release().await;
        tokio::time::sleep(POLL).await;
        let is_over = ask.expires <= now();
        let Some(current) = client.asks().get(&ask.id).await? else { return Ok(None) };
        if current.outcome.is_some() || is_over {
            return Ok(current.outcome);
        }
        if let Some(why) = current.refused.filter(|why| told.as_ref() != Some(why)) {
            screen.say(&format!("an answer was not accepted: {why}; still waiting"));
            told = Some(why);
        }
    }
}

fn print(ask: &Ask, outcome: &openid4vp::Outcome, screen: &Screen) {
    if let Some(error) = &outcome.declined {
        return data!(
            "{BAD}declined{BAD:#}: the wallet has nothing that fits, or its holder said no ({error})"
        );
    }
    outcome.presentations.iter().for_each(|one| print_received(one, screen));
    let mut holders = outcome.presentations.iter().map(|one| &one.report.presentation.holder);
    if holders.next().is_some_and(|first| holders.any(|other| other != first)) {
        data!(
            "{WEAK}note: they are bound to different keys, so nothing proves that they are one person's{WEAK:#}"
        );
    }
    let asked = &ask.description;
    match (outcome.meets, outcome.recognised) {
        (true, true) => data!("{GOOD}meets{GOOD:#} {asked}, by issuers on your trust list"),
        (true, false) => {
            data!("{GOOD}meets{GOOD:#} {asked}, but not by issuers on your trust list: anybody can issue")
        }
        (false, _) => data!("{BAD}does not meet{BAD:#} {asked}"),
    }
}

fn print_received(Received { report, stated, .. }: &Received, screen: &Screen) {
    for (row, stated) in report.credentials.iter().zip(stated) {
        let name = stated
            .issuer_name
            .as_ref()
            .map(|name| format!(", which calls itself {name}"))
            .unwrap_or_default();
        data!("{STRONG}{}{STRONG:#} (issuer {}{name}; {})", row.credential, short(&row.issuer), row.format);
        if !stated.skills.is_empty() {
            data!(
                "  states {}",
                stated.skills.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")
            );
        }
        for (claim, value) in stated.claims.iter().flatten() {
            data!("  {WEAK}{}{WEAK:#}", shown(&format!("{claim}: {value}")));
        }
        print_checks(row, screen);
        if !row.recognised && row.verified {
            data!("  {WEAK}its issuer is {}{WEAK:#}", shown(&row.issuer));
        }
    }
    super::screen::print_fetched(&report.sources.fetched, screen);
}
