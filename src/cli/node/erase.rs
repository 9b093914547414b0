//! `knack node erase`, and what it shares with removing a profile.

use std::process::ExitCode;

use knackmesh_protocol::text::{counted, shown};

use crate::{
    Outcome, Screen,
    api::{Error, Exit},
    client,
    client::privacy::{Erase, EraseReport, Privacy, Recipient, Step, Unconfirmed},
    duration_ms,
    home::Home,
    screen::{instant, typed},
};

/// Erase everything: your profiles, your data at employers and hubs, your keys and files
///
/// Withdraws every profile and posting, asks every recipient, school and issuer to delete your data, ends the links of
/// your portfolios and certificates, and closes your mailboxes. Then it stops the node and deletes the home. Your credentials become unusable; backups and
/// exports remain. If somebody has not confirmed, it names them, deletes nothing and exits with 6: run it again later.
/// After an interruption, run it again.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack node erase\n  knack node erase --yes --wait 5m")]
pub struct Args {
    #[command(flatten)]
    options: Options,
}

// No documentation here: clap would take it for that of the command.
#[derive(Debug, clap::Args)]
pub(crate) struct Options {
    /// Do not ask for confirmation
    #[arg(long)]
    yes: bool,

    /// Delete the keys although somebody has not confirmed, or the home is a hub's or an issuer's
    #[arg(long)]
    force: bool,

    /// How long to wait for confirmations [default: 10s]
    #[arg(long, value_name = "DURATION", value_parser = duration_ms)]
    wait: Option<u64>,
}

impl Options {
    /// The order, once the owner has agreed to it.
    pub fn confirmed(&self) -> Result<Erase, Error> {
        confirm(self.yes, "erase")?;
        let wait_ms = self.wait.unwrap_or(Erase::default().wait_ms);
        Ok(Erase { force: self.force, wait_ms })
    }
}

/// Has the owner type a word, unless `--yes` was given.
pub(crate) fn confirm(is_given: bool, word: &str) -> Result<(), Error> {
    if is_given
        || typed(&format!("type {word} to continue: ")).is_some_and(|typed| typed.eq_ignore_ascii_case(word))
    {
        return Ok(());
    }
    Err(Error::new(
        Exit::Usage,
        "not confirmed, so nothing was changed",
        "to go ahead without a question, add --yes",
    ))
}

/// Says which conversations of other profiles an erasure request ends too.
pub(crate) fn warn_of(along: &[Recipient], screen: &Screen) {
    for one in along {
        screen.say(&format!(
            "{} knows your DID from your profile {} too, and will delete that conversation as well",
            shown(one.label()),
            one.profile
        ));
    }
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        if home.is_profile() {
            let hint = "to erase one, run `knack profile remove NAME`; for all of them, leave out --profile";
            return Err(Error::new(Exit::Usage, "this command erases every profile", hint));
        }
        let force = self.options.force;
        let erase = if home.is_erased() {
            Erase::default()
        } else {
            Privacy::check_erasable(home, force)?;
            match client(home).privacy().erase_plan().await {
                // The error of a damaged home must not keep its owner from deleting it.
                Err(error) if force => screen.say(&format!("this erases {}: {error}", home.dir().display())),
                plan => {
                    let plan = plan?;
                    if !force {
                        plan.refuse_dependants()?;
                    }
                    screen.say(&format!(
                        "this erases {}: {} ({}), and the keys without which {} cannot be used",
                        home.dir().display(),
                        counted(plan.profiles.len(), "profile"),
                        plan.profiles.join(", "),
                        if plan.credentials == 0 {
                            "your DID".to_owned()
                        } else {
                            counted(plan.credentials, "credential")
                        },
                    ));
                    if plan.profiles.len() > 1 {
                        screen.say("profiles that disappear together can be linked by that: you can withdraw them on different days first");
                    }
                    for one in plan.recipients.iter().filter(|one| one.reachable) {
                        screen.say(&format!("{} is asked to delete your data", shown(one.label())));
                    }
                    if plan.issuers.iter().any(|one| one.reachable) || !plan.incomplete_hubs.is_empty() {
                        screen.say("the check links of your certificates end, and with them the QR codes on your papers");
                    }
                    plan.issuers.iter().for_each(|one| screen.say(&register_of(one)));
                    plan.incomplete_hubs.iter().for_each(|hub| screen.say(&incomplete(hub)));
                }
            }
            screen.say(
                "it cannot be undone; backups and exports remain, and `knack node export` saves a copy first",
            );
            self.options.confirmed()?
        };
        let bar = screen.progress("waiting for confirmations");
        let report = client(home).privacy().erase(erase).await;
        bar.finish_and_clear();
        Ok(tell(
            &report?,
            "erased: keys and files are deleted; delete your backups and exports yourself",
            screen,
        ))
    }
}

pub(crate) fn tell(report: &EraseReport, done: &str, screen: &Screen) -> ExitCode {
    screen.show(report, || {
        data!("{}", if report.erased { done } else { "not erased yet; not confirmed:" });
        if report.erased && !report.unconfirmed.is_empty() {
            data!("not confirmed, and Knack cannot ask again:");
        }
        report
            .unconfirmed
            .iter()
            .for_each(|one| data!("  {} (profile {})", shown(&unconfirmed(one)), one.profile));
        for one in &report.contact_yourself {
            data!("ask {} yourself, since their node is unknown {}", shown(one.label()), one.contact);
        }
        report.issuers.iter().for_each(|one| data!("{}", register_of(one)));
        report.incomplete_hubs.iter().for_each(|hub| data!("{}", incomplete(hub)));
        if let Some(since) = report.unrecorded_since {
            data!(
                "this home was restored from a backup of {}: ask later recipients yourself",
                instant(since)
            );
        }
        report
            .left
            .iter()
            .for_each(|path| data!("not deleted, since it is not in Knack's own files: {}", shown(path)));
    });
    if report.erased {
        return ExitCode::SUCCESS;
    }
    screen.say("your keys are kept, so that the requests can be repeated and confirmed");
    screen.say("try: run this again later; --force deletes the keys without waiting for that");
    ExitCode::from(Exit::Network as u8)
}

fn register_of(issuer: &Recipient) -> String {
    let rest = match issuer.reachable {
        true => "it is asked to delete the entry, and may be obliged to keep it",
        false => "ask it yourself to delete the entry and to end any check link",
    };
    format!("{} keeps you in its register: {rest}", shown(issuer.label()))
}

fn incomplete(hub: &str) -> String {
    format!(
        "the list of issuers is incomplete: the hub {} has not named all that it hosts, and asks them as soon as it has your request",
        shown(hub)
    )
}

fn unconfirmed(Unconfirmed { step, name, contact, .. }: &Unconfirmed) -> String {
    match step {
        Step::Network => "the withdrawal: other nodes may show you until your lease ends".to_owned(),
        Step::Withdrawal => format!("the withdrawal at the hub {name}, which may still show you"),
        Step::Deletion if contact.is_empty() => format!("the deletion by {name}"),
        Step::Deletion => format!("the deletion by {name}, {contact}"),
        Step::Link => format!("the end of the link {name}"),
        Step::Posting => format!("the withdrawal of the posting {name}"),
        Step::Application => {
            format!("the cancellation of your application as {name}, which a hub may still deliver")
        }
        Step::Mailbox => format!("closing your mailbox at the hub {name}"),
        Step::Issuers => {
            format!("the request that the hub {name} asks its issuers; its operator can erase you there")
        }
        _ => name.clone(),
    }
}
