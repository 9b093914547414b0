//! `knack issuer log`.

mod disavow;
mod export;
mod publish;
mod recover;
mod serve;

use std::{process::ExitCode, sync::Mutex};

use clap::{Subcommand, builder::NonEmptyStringValueParser};
use knackmesh_protocol::{
    log::VerifierKey,
    text::{counted, shown},
};
use serde::Serialize;

use crate::{
    Client, Outcome, Screen,
    api::{Exit, LogState},
    client,
    client::tlog::{Place, Progress, Start},
    home::Home,
    writing::Written,
};

/// Keep a transparency log of what you issue, and witness the logs of others
///
/// Each credential becomes an entry that reveals nothing to others. Witnesses cosign the log's checkpoints, each
/// with its own timestamp. The holder gets an inclusion proof with the credential, which anybody can verify offline:
/// it shows the latest time at which the credential was issued, whatever date it states.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack issuer log start school.example/log/1 --cosigner VKEY --cosigner VKEY --cosigner VKEY --quorum 2
  knack issuer log publish --out /var/www/school.example/log
  knack issuer log cosign VKEY --name chamber.example/cosigner")]
pub struct Args {
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, Subcommand)]
enum Action {
    /// Start a transparency log of the credentials that this home issues
    #[command(after_help = "\
Examples:
  knack issuer log start school.example/log/1 --cosigner VKEY --cosigner VKEY --cosigner VKEY --quorum 2
  knack issuer log start school.example/log/2 --cosigner VKEY@https://chamber.example/cosigner --after")]
    Start {
        /// The log's name (origin): a URL on your website without the scheme, which need not resolve
        #[arg(value_name = "NAME")]
        name: String,
        /// A witness's verifier key; if it is not at https://ITS-NAME, append @ and a URL, its peer id or its node's address.
        /// May be repeated
        #[arg(long, value_name = "VKEY[@WHERE]", value_parser = cosigner)]
        cosigner: Vec<(VerifierKey, Option<String>)>,
        /// The number of witnesses that must cosign before holders get their proofs [default: a majority]
        #[arg(long, value_name = "N")]
        quorum: Option<usize>,
        /// Close the current log and continue in this one. Existing proofs stay valid
        #[arg(long)]
        after: bool,
    },
    Publish(publish::Args),
    /// Audit the log against your records, and ask witnesses for newer checkpoints
    #[command(after_help = "Example:\n  knack issuer log check")]
    Check,
    /// Write the inclusion proofs of credentials again, each beside its credential
    #[command(after_help = "Example:\n  knack issuer log proof rust.json")]
    Proof {
        /// Files with one credential each
        #[arg(value_name = "FILE", required = true)]
        files: Vec<String>,
    },
    /// Erase the record of a credential's recipient. Its log entry remains, but cannot be linked to anybody
    #[command(after_help = "Example:\n  knack issuer log erase rust.json")]
    Erase {
        /// A file with one credential
        #[arg(value_name = "FILE")]
        file: String,
    },
    Recover(recover::Args),
    Disavow(disavow::Args),
    /// Become a witness of another issuer's log, and print your witness key
    #[command(after_help = "\
Examples:
  knack issuer log cosign --name chamber.example/cosigner    print your key, for the owners of logs
  knack issuer log cosign VKEY                               cosign the log with this key from now on")]
    Cosign {
        /// The log's key, which `knack issuer log start` printed
        #[arg(value_name = "VKEY")]
        log: Option<VerifierKey>,
        /// Your name as a witness; it cannot be changed later [default: knackmesh/YOUR-KEY]
        #[arg(long, value_name = "NAME", value_parser = NonEmptyStringValueParser::new())]
        name: Option<String>,
        /// Mirror the log (32 bytes per entry), so that its owner can recover it
        #[arg(long, requires = "log")]
        copy: bool,
    },
    Export(export::Args),
    Serve(serve::Args),
}

/// A cosigner, and where it is asked.
fn cosigner(text: &str) -> Result<(VerifierKey, Option<String>), String> {
    // A name may have an @ in it, and ends at the first plus sign.
    let (key, url) = match text.find('+').and_then(|name| Some(name + text[name..].find('@')?)) {
        Some(at) => (&text[..at], Some(text[at + 1..].to_owned())),
        None => (text, None),
    };
    let key: VerifierKey = key.parse().map_err(|e: knackmesh_protocol::log::LogError| e.to_string())?;
    if !key.is_cosigner() {
        return Err("this is a log's key, not a witness key: `knack issuer log cosign` prints one".to_owned());
    }
    url.as_deref().map(str::parse::<Place>).transpose()?;
    Ok((key, url))
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let session = client(home);
        match self.action {
            Action::Start { name, cosigner, quorum, after } => {
                start(&session, Start { cosigners: cosigner, quorum, after, ..Start::new(name) }, screen)
                    .await
            }
            Action::Publish(args) => args.run(&session, screen).await,
            Action::Check => check(&session, screen).await,
            Action::Proof { files } => proofs(&session, &files, screen).await,
            Action::Erase { file } => erase(&session, &file, screen).await,
            Action::Recover(args) => args.run(&session, screen).await,
            Action::Disavow(args) => args.run(&session, screen).await,
            Action::Cosign { log, name, copy } => cosign(&session, log, name, copy, screen).await,
            Action::Export(args) => args.run(&session, screen).await,
            Action::Serve(args) => args.run(home, screen).await,
        }
    }
}

/// Shows a spinner while witnesses are asked, and prints warnings.
fn observer(screen: &Screen) -> impl Fn(Progress) + Sync {
    let spinner = Mutex::new(None);
    move |progress| match (progress, spinner.lock()) {
        (Progress::Warning(line), _) => screen.say(&line),
        (Progress::Asking, Ok(mut bar)) => *bar = Some(screen.progress("contacting witnesses")),
        (Progress::Asked, Ok(mut bar)) => bar.take().iter().for_each(|bar| bar.finish_and_clear()),
        _ => {}
    }
}

async fn start(session: &Client, start: Start, screen: &Screen) -> Outcome {
    let cosigners = start.cosigners.len();
    let report = session.tlog().start(start).await?;
    screen.show(&report, || {
        data!("{}", report.log);
        data!("{}", report.recovery_words);
        screen.say("write these 24 words down, in this order: they are stored nowhere, and you need them to sign a key-compromise notice if the log's key is stolen");
        match cosigners {
            0 => screen.say("this log has no witnesses, so its dates are self-asserted"),
            _ => screen.say("give the first line to your witnesses: `knack issuer log cosign VKEY`"),
        }
        screen.say("what you issue from now on names this log; `knack issuer log publish --out DIR` writes the proofs");
    });
    Ok(ExitCode::SUCCESS)
}

async fn cosign(
    session: &Client,
    log: Option<VerifierKey>,
    name: Option<String>,
    copy: bool,
    screen: &Screen,
) -> Outcome {
    let report = session.tlog().cosign(log.as_ref(), name, copy).await?;
    screen.show(&report, || {
        data!("{}", report.cosigner);
        let Some(log) = report.log.as_deref().map(shown) else {
            screen.say(&format!("the owner of a log reaches your node with: --cosigner {}", report.at_node));
            return screen.say("get the key of the log in return: `knack issuer log cosign VKEY`");
        };
        screen.say(&format!(
            "{log} is cosigned from now on, while `knack up` or `knack issuer log serve` runs"
        ));
        if copy {
            screen.say("its entries come with its next publication");
        }
    });
    Ok(ExitCode::SUCCESS)
}

async fn check(session: &Client, screen: &Screen) -> Outcome {
    let report = session.tlog().check(observer(screen)).await?;
    let unrecorded = report.unrecorded;
    screen.show(&report, || {
        data!(
            "{}: {}, {} issued since",
            shown(&report.log),
            counted(report.entries, "entry"),
            report.pending
        );
        data!("witnesses with no newer checkpoint: {}", report.cosigners.len());
        if unrecorded > 0 {
            data!(
                "entries without a record: {unrecorded} (erased here, or made by another copy of this home)"
            );
        }
        report.wrong.iter().for_each(|wrong| data!("wrong: {wrong}"));
    });
    if report.wrong.is_empty() {
        return Ok(ExitCode::SUCCESS);
    }
    screen.say(LogState::BEHIND);
    Ok(ExitCode::from(Exit::Failed as u8))
}

async fn proofs(session: &Client, files: &[String], screen: &Screen) -> Outcome {
    let written = session.tlog().write_proofs(files).await?;
    let written: Vec<_> = written.into_iter().map(|file| Written { file }).collect();
    screen
        .show(&written, || written.iter().for_each(|written| screen.say(&format!("wrote {}", written.file))));
    Ok(ExitCode::SUCCESS)
}

async fn erase(session: &Client, file: &str, screen: &Screen) -> Outcome {
    let erased = session.tlog().erase(file).await?;
    #[derive(Serialize)]
    struct Report {
        erased: bool,
    }
    screen.show(&Report { erased }, || {
        screen.say(match erased {
            true => "erased: anyone who holds the credential and its proof can still show both",
            false => "there was nothing to erase",
        });
    });
    Ok(ExitCode::SUCCESS)
}
