//! `knack log`.

mod cosigners;
mod disavow;
mod entries;
mod export;
mod publish;
mod recover;
mod serve;

use std::process::ExitCode;

use clap::{Subcommand, builder::NonEmptyStringValueParser};
use knackmesh_protocol::{
    credential::Credential,
    id::Id,
    log::{Policy, Proof, SignedCheckpoint, VerifierKey},
    text::shown,
};
use serde::Serialize;

use self::{
    cosigners::{Cosigners, Place},
    entries::Entries,
};
use super::{
    Client, Outcome, Screen, client, mismatch, source,
    writing::{Written, write_whole},
};
use crate::{
    api::{Error, Exit, LogOrder, LogReply, LogState, Reply, Request},
    files::Found,
    home::Home,
    node::id_of,
};

/// Keep a log of what you issue that nobody can rewrite, and cosign those of others
///
/// Each credential becomes an entry that says nothing to others. Cosigners sign the state of the log, each with its own time. A holder
/// has a proof beside the credential, which anybody checks offline: when it was issued at the latest, whatever date it states.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack log start school.example/log/1 --cosigner VKEY --cosigner VKEY --cosigner VKEY --quorum 2
  knack log publish --out /var/www/school.example/log
  knack log cosign VKEY --name chamber.example/cosigner")]
pub struct Args {
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, Subcommand)]
enum Action {
    /// Begin the log of what this home issues
    #[command(after_help = "\
Examples:
  knack log start school.example/log/1 --cosigner VKEY --cosigner VKEY --cosigner VKEY --quorum 2
  knack log start school.example/log/2 --cosigner VKEY@https://chamber.example/cosigner --after")]
    Start {
        /// What it is called: a part of your website, which need not lead anywhere
        #[arg(value_name = "NAME")]
        name: String,
        /// A cosigner, by the key that it gave you; and where it is asked, if not at https://ITS-NAME: a URL, its node's id, or its node's
        /// address. May be repeated
        #[arg(long, value_name = "VKEY[@WHERE]", value_parser = cosigner)]
        cosigner: Vec<(VerifierKey, Option<String>)>,
        /// How many of them must sign before holders get their proofs [default: more than half]
        #[arg(long, value_name = "N")]
        quorum: Option<usize>,
        /// End the log that there is, and go on in this one. Proofs that were given out stay good
        #[arg(long)]
        after: bool,
    },
    Publish(publish::Args),
    /// See whether all of the log is yours, and whether cosigners know of more
    #[command(after_help = "Example:\n  knack log check")]
    Check,
    /// Write the proofs of credentials anew, each beside its credential
    #[command(after_help = "Example:\n  knack log proof rust.json")]
    Proof {
        /// Files with one credential each
        #[arg(value_name = "FILE", required = true)]
        files: Vec<String>,
    },
    /// Forget to whom a credential was issued. Its entry stays, and can be tied to nobody
    #[command(after_help = "Example:\n  knack log erase rust.json")]
    Erase {
        /// A file with one credential
        #[arg(value_name = "FILE")]
        file: String,
    },
    Recover(recover::Args),
    Disavow(disavow::Args),
    /// Cosign the log of another issuer from now on, and print the key by which you do
    #[command(after_help = "\
Examples:
  knack log cosign --name chamber.example/cosigner    your key, for `knack log start` of others
  knack log cosign VKEY                               sign the log with this key from now on")]
    Cosign {
        /// The log's key, which `knack log start` printed
        #[arg(value_name = "VKEY")]
        log: Option<VerifierKey>,
        /// What you are called as a cosigner; it cannot be changed later [default: knackmesh/YOUR-KEY]
        #[arg(long, value_name = "NAME", value_parser = NonEmptyStringValueParser::new())]
        name: Option<String>,
        /// Keep a copy of the log, 32 bytes an entry, from which its owner recovers it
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
        return Err("it is the key of a log, and not of a cosigner: `knack log cosign` prints one".to_owned());
    }
    url.as_deref().map(str::parse::<Place>).transpose()?;
    Ok((key, url))
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let session = client(home);
        match self.action {
            Action::Start { name, cosigner, quorum, after } => {
                let least = quorum.unwrap_or(cosigner.len() / 2 + 1);
                let policy = Policy::any_of(least, &cosigner).map_err(|e| {
                    Error::new(
                        Exit::Usage,
                        e.to_string(),
                        "name each cosigner once, and a quorum that they can reach",
                    )
                })?;
                start(&session, name, &policy, after, screen).await
            }
            Action::Publish(args) => args.run(&session, home, screen).await,
            Action::Check => check(&session, home, screen).await,
            Action::Proof { files } => proofs(&session, &files, screen).await,
            Action::Erase { file } => erase(&session, &file, screen).await,
            Action::Recover(args) => args.run(&session, home, screen).await,
            Action::Disavow(args) => args.run(&session, home, screen).await,
            Action::Cosign { log, name, copy } => cosign(&session, log, name, copy, screen).await,
            Action::Export(args) => args.run(&session, screen).await,
            Action::Serve(args) => args.run(home, screen).await,
        }
    }
}

async fn ask(session: &Client, order: LogOrder) -> Result<LogReply, Error> {
    match session.request(Request::Log(order)).await? {
        Reply::Log(reply) => Ok(reply),
        _ => Err(mismatch()),
    }
}

async fn state(session: &Client, order: LogOrder) -> Result<LogState, Error> {
    match ask(session, order).await? {
        LogReply::State(state) => Ok(*state),
        _ => Err(mismatch()),
    }
}

async fn start(session: &Client, name: String, policy: &Policy, after: bool, screen: &Screen) -> Outcome {
    let reply = ask(session, LogOrder::Start { name, policy: policy.to_string(), after }).await?;
    let LogReply::Started { key, recovery_words } = reply else { return Err(mismatch()) };
    #[derive(Serialize)]
    struct Report {
        log: String,
        recovery_words: String,
    }
    let report = Report { log: key, recovery_words };
    screen.show(&report, || {
        data!("{}", report.log);
        data!("{}", report.recovery_words);
        screen.say("write these 24 words down, in this order: they are kept nowhere, and the log commits to them for the day its key is stolen");
        match policy.cosigners().count() {
            0 => screen.say("nobody cosigns this log, so its dates are your own word"),
            _ => screen.say("give the first line to your cosigners: `knack log cosign VKEY`"),
        }
        screen.say("what you issue from now on names this log; `knack log publish --out DIR` writes the proofs");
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
    let order = LogOrder::Cosign { log: log.as_ref().map(ToString::to_string), name, copy };
    let LogReply::Cosigns { cosigner, node } = ask(session, order).await? else { return Err(mismatch()) };
    #[derive(Serialize)]
    struct Report {
        log: Option<String>,
        cosigner: String,
        /// What `knack log start --cosigner` takes to ask this home's node.
        at_node: String,
    }
    let report =
        Report { log: log.map(|log| log.name().to_owned()), at_node: format!("{cosigner}@{node}"), cosigner };
    screen.show(&report, || {
        data!("{}", report.cosigner);
        let Some(log) = report.log.as_deref().map(shown) else {
            screen.say(&format!("the owner of a log reaches your node with: --cosigner {}", report.at_node));
            return screen.say("get the key of the log in return: `knack log cosign VKEY`");
        };
        screen.say(&format!("{log} is cosigned from now on, while `knack up` or `knack log serve` runs"));
        if copy {
            screen.say("its entries come with its next publication");
        }
    });
    Ok(ExitCode::SUCCESS)
}

async fn check(session: &Client, home: &Home, screen: &Screen) -> Outcome {
    let LogReply::Checked { mut wrong, unrecorded } = ask(session, LogOrder::Check).await? else {
        return Err(mismatch());
    };
    let state = state(session, LogOrder::State).await?;
    let (last, entries) = (publish::signed(&state)?, Entries::own(session, state.size).await?);
    let heard = Cosigners::new(home, &state)?.ask(&last, last.state().size, &entries.tree, screen).await;
    wrong.extend(heard.ahead);
    #[derive(Serialize)]
    struct Report {
        log: String,
        entries: u64,
        pending: u64,
        /// Cosigners who said now that they know of nothing newer.
        cosigners: Vec<String>,
        wrong: Vec<String>,
        /// Entries that are no padding, and of which this home has no record.
        unrecorded: usize,
    }
    let report = Report {
        log: state.key,
        entries: state.size,
        pending: state.pending,
        cosigners: heard.signed,
        wrong,
        unrecorded,
    };
    screen.show(&report, || {
        data!("{}: {} entries, {} issued since", shown(&report.log), report.entries, report.pending);
        data!("cosigners that know of nothing newer: {}", report.cosigners.len());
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

/// The one credential in a file.
fn credential(file: &str) -> Result<Credential, Error> {
    let Found { mut parts, .. } = source::open_file(file.as_ref())?;
    let refuse = |why: String| {
        Error::new(Exit::Usage, format!("{file}: {why}"), "name a file with one credential that you issued")
    };
    let part = parts
        .pop()
        .filter(|_| parts.is_empty())
        .ok_or_else(|| refuse("it holds several documents".to_owned()))?;
    let opened = part.opened.map_err(|e| refuse(e.to_string()))?;
    Credential::parse(&opened.text).map_err(|e| refuse(e.to_string()))
}

async fn proofs(session: &Client, files: &[String], screen: &Screen) -> Outcome {
    let size = state(session, LogOrder::State).await?.size;
    let tree = Entries::own(session, size).await?.tree;
    let mut written = Vec::new();
    for file in files {
        let id = credential(file)?.id();
        let LogReply::Found { opening, checkpoint } = ask(session, LogOrder::Find { credential: id }).await?
        else {
            return Err(mismatch());
        };
        let refuse = |what: &str, hint: &str| Error::new(Exit::Failed, format!("{file}: {what}"), hint);
        let opening = opening
            .ok_or_else(|| refuse("it has no entry in the log", "issue it, then `knack log publish`"))?;
        let checkpoint = checkpoint.ok_or_else(|| {
            refuse("too few cosigners have signed a state with it", "run `knack log publish` again")
        })?;
        let proof = prove(opening.entry, &opening.salt, &checkpoint, &tree)?;
        let path = beside(file);
        write_whole(path.as_ref(), proof.to_string().as_bytes())?;
        written.push(Written { file: path });
    }
    screen
        .show(&written, || written.iter().for_each(|written| screen.say(&format!("wrote {}", written.file))));
    Ok(ExitCode::SUCCESS)
}

/// The proof of an entry in a signed state.
fn prove(
    entry: u64,
    salt: &Id,
    checkpoint: &str,
    tree: &knackmesh_protocol::log::Tree,
) -> Result<Proof, Error> {
    let checkpoint = SignedCheckpoint::parse(checkpoint).map_err(|_| mismatch())?;
    let path = tree.inclusion(entry, checkpoint.state().size).ok_or_else(mismatch)?;
    Ok(Proof { salt: salt.0, index: entry, path, checkpoint })
}

/// Where the proof of the credential in a file is.
pub(super) fn beside(file: &str) -> String {
    format!("{file}.tlog-proof")
}

async fn erase(session: &Client, file: &str, screen: &Screen) -> Outcome {
    let credential = credential(file)?;
    let order = LogOrder::Erase { credential: credential.id(), id: id_of(&credential) };
    let LogReply::Erased(erased) = ask(session, order).await? else { return Err(mismatch()) };
    #[derive(Serialize)]
    struct Report {
        erased: bool,
    }
    screen.show(&Report { erased }, || {
        screen.say(match erased {
            true => "erased: whoever holds the credential and its proof can still show both",
            false => "there was nothing to erase",
        });
    });
    Ok(ExitCode::SUCCESS)
}
