//! `knack hub use`, `confirm`, `list` and `leave`.

use std::process::ExitCode;

use crate::{
    Outcome, Screen,
    api::hub::membership::{HubChange, HubRole, HubRow, UseHub, caveat_text},
    client,
    client::Client,
    client::partial::Partial,
    home::Home,
    language::Language,
    screen::instant,
};

/// Use a hub, so that you are found and contacted while your computer is off
///
/// The hub keeps sealed messages for you and announces what you publish. It holds none of your keys, and employers no
/// longer see your IP address. It sees that address, when you connect, who writes to your pseudonym, and your searches.
/// A second hub is the standby. For a hub that you use already, this changes the e-mail address.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack hub use 'https://guild.example/join#CODE'
  knack hub use guild.example --mail ada@example.org
  knack hub use /ip4/203.0.113.7/tcp/4001/p2p/12D3KooW...")]
pub struct Use {
    /// An invitation link, a domain, or the hub's addresses; the last two may end in #CODE
    #[arg(required = true, value_name = "ADDRESS|LINK|DOMAIN")]
    hub: Vec<String>,

    /// Get an e-mail when something waits for you, which tells the operator who you are; `none` ends that
    #[arg(long, value_name = "ADDRESS")]
    mail: Option<String>,

    /// The language of those e-mails
    #[arg(long, value_name = "LANGUAGE", value_parser = ["en", "de"], default_value = "en")]
    language: String,
}

impl Use {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let mut request = UseHub::new(self.hub.join(" "));
        if let Some(address) = self.mail {
            request =
                request.with_mail(if address == "none" { String::new() } else { address }, self.language);
        }
        let read = super::trial::heed(home, &request.address, screen).await?;
        let progress = screen.progress("asking the hub");
        let joined = client(home).hub().use_hub(&request).await;
        progress.finish_and_clear();
        let joined = joined?;
        screen.show(&joined, || {
            let hub = &joined.hub;
            data!("{} is your {}", hub.name, if hub.role == HubRole::Standby { "standby" } else { "hub" });
            hub.caveats.difference(&read).for_each(|one| screen.say(&caveat_text(*one, Language::English)));
            screen.say("it sees your IP address, your searches and who writes to you, and what you publish shows that you are its member");
            screen.say("you see which employers it has confirmed, and not what it has barred: `knack hub directory`");
            screen.detail("it sees when you connect; it cannot act as you, or read sealed messages except with employers that it hosts; it can delay or drop them, and ignore a withdrawal");
            if let Some(address) = hub.unconfirmed_mail() {
                screen.say("the e-mail address tells its operator who your pseudonym is");
                screen.say(&format!("next: a code is sent to {address}; enter it with `knack hub confirm CODE`"));
            } else if joined.published_until.is_none() {
                screen.say("next: `knack publish` to be found, or `knack job save FILE` to hire");
            }
        });
        Ok(conclude(&joined, screen))
    }
}

/// Confirm your e-mail address with the code that the hub sent
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack hub confirm 40719358")]
pub struct Confirm {
    /// The code from the e-mail
    code: String,
}

impl Confirm {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let client = client(home);
        let is_employers =
            client.hub().joined().await?.iter().any(|hub| !hub.mail.is_empty() && !hub.mail_confirmed);
        match client.hub().confirm_mail(&self.code).await {
            Ok(hub) => screen.show(&hub, || data!("{} notifies {}", hub.name, hub.mail)),
            Err(_) if is_employers => {
                let hub = client.hub().confirm_joined_mail(&self.code).await?;
                screen.show(&hub, || data!("{} notifies {}", hub.name, hub.mail));
            }
            Err(error) => return Err(error),
        }
        Ok(ExitCode::SUCCESS)
    }
}

/// List the hubs that you use, and when each last answered
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack hub list --json")]
pub struct List {}

impl List {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        list(home, screen).await
    }
}

pub(crate) async fn list(home: &Home, screen: &Screen) -> Outcome {
    let list = client(home).hub().list().await?;
    screen.show(&list, || {
        if list.hubs.is_empty() {
            screen.say("you use no hub: `knack join LINK` joins one");
        }
        for hub in &list.hubs {
            print(hub);
            detail!(screen, "  peer id  {}", hub.node);
            if !hub.contact.is_empty() {
                data!("  operator {}", hub.contact);
            }
            if let Some(address) = &hub.mail_ended {
                data!("  e-mail   {address} was unsubscribed, or the hub was restored; name one: `knack hub use HUB --mail ADDRESS`");
            }
            if !hub.mail.is_empty() {
                let state = if hub.mail_confirmed { "" } else { ", not confirmed: `knack hub confirm CODE`" };
                let refused = if hub.mail_refused { ", refused by the mail server; the hub keeps trying" } else { "" };
                data!("  e-mail   {}{state}{refused}", hub.mail);
            }
            if let Some(address) = &hub.mail_next {
                data!("  e-mail   {address} replaces it once confirmed: `knack hub confirm CODE`");
            }
        }
    });
    Ok(ExitCode::SUCCESS)
}

/// Leave a hub, even one that is down
///
/// What you published moves to your other hub; without one, your node announces it itself, and others see its IP
/// address again. The old mailbox is still emptied for 30 days, and then closed.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack hub leave
  knack hub use new.example && knack hub leave old.example")]
pub struct Leave {
    /// Its domain, name or peer id; needed if you use two
    hub: Option<String>,
}

impl Leave {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let session = client(home);
        let progress = screen.progress("leaving");
        let left = session.hub().leave(self.hub.as_deref()).await;
        progress.finish_and_clear();
        let (left, is_member) = (left?, session.hub().is_member().await?);
        let has_links = session.shares().has_folder_at(&left.hub.node).await?;
        screen.show(&left, || {
            print(&left.hub);
            if has_links {
                screen.say("check links and status lists stay at that hub; you can still revoke certificates and end links");
            }
            if !is_member {
                screen.say("you use no hub now: you are reached only while your node runs, and others see its IP address");
            }
        });
        Ok(conclude(&left, screen))
    }
}

/// A hub's line in `knack status` and `knack hub list`.
pub(crate) fn print(hub: &HubRow) {
    let contact =
        hub.last_contact.map_or("no contact yet".to_owned(), |at| format!("last contact {}", instant(at)));
    let role = if hub.role == HubRole::Standby { "standby" } else { "hub    " };
    let label =
        if hub.label == hub.name { hub.name.clone() } else { format!("{} ({})", hub.name, hub.label) };
    match hub.closes {
        Some(at) => data!("left       {label}; its mailbox is emptied until {}", instant(at)),
        None if hub.removed => {
            data!(
                "{role}    {label} has removed you, so employers do not find you there; its operator can undo that"
            )
        }
        None if hub.lost => {
            data!("{role}    {label} no longer has your mailbox: `knack hub use` opens it again")
        }
        None if hub.silent => data!("{role}    {label}, silent: {contact}"),
        None => data!("{role}    {label}, {contact}"),
    }
    if hub.closes.is_some() {
        return;
    }
    hub.other_version.iter().for_each(|version| data!("version    the hub {version}"));
    hub.caveats.iter().for_each(|one| data!("caveat     {}", caveat_text(*one, Language::English)));
    hub.clock_notice().iter().for_each(|notice| data!("clock      {notice}"));
    if let Some(notice) = hub.other_computer_notice() {
        data!("computers  {notice}");
        data!("           {}", HubRow::OTHER_COMPUTER_HINT);
    }
}

/// Exchanges messages with the hubs, and says what failed.
pub(crate) async fn catch_up(home: &Home, screen: &Screen) {
    let troubles = client(home).hub().catch_up().await;
    report(troubles, home, screen).await;
}

/// The same for a command that only shows what the home has.
pub(crate) async fn catch_up_briefly(home: &Home, screen: &Screen) {
    let troubles = client(home).hub().catch_up_briefly().await;
    report(troubles, home, screen).await;
}

async fn report(troubles: Result<Vec<String>, knackmesh_node::Error>, home: &Home, screen: &Screen) {
    // What the home has is shown all the same.
    for trouble in troubles.unwrap_or_else(|error| vec![error.message]) {
        screen.say(&format!("{trouble}; `knack up` keeps trying"));
    }
    let hubs = client(home).hub().list().await.or_log("hubs").unwrap_or_default();
    if let Some(notice) = hubs.used().find_map(HubRow::other_computer_notice) {
        screen.say(&format!("{notice}; {}", HubRow::OTHER_COMPUTER_HINT));
    }
}

/// Without a running node, leaves what was signed at the home's hub, or else says when `effect` happens.
pub(crate) async fn send_or_say(session: &Client, effect: &str, screen: &Screen) -> Outcome {
    if session.admin().status().await?.running {
        return Ok(ExitCode::SUCCESS);
    }
    let is_member = session.hub().is_member().await?;
    let troubles = if is_member { session.hub().catch_up().await? } else { Vec::new() };
    troubles.iter().for_each(|trouble| screen.say(trouble));
    screen.say(&match is_member && troubles.is_empty() {
        true => {
            "your hub keeps what is for others until they are online; `knack up` fetches their answers".into()
        }
        false => format!("no node runs for this home: {effect} when you start one with `knack up`"),
    });
    Ok(ExitCode::SUCCESS)
}

/// Whom a command may dial directly.
pub(crate) fn dialled_by(command: &str) -> Option<&'static str> {
    match command {
        "team" => Some("the other members of a team"),
        "workforce" => Some("whoever runs a survey that you join"),
        "inquiry send" | "job contact" => Some("those whom you contact, or their hubs"),
        _ => None,
    }
}

/// Tells a member that a command connects to other nodes itself.
pub(crate) async fn warn_of_direct(home: &Home, screen: &Screen, whom: &str) {
    // The command reports a home that cannot be read.
    if client(home).hub().is_member().await.or_log("memberships").unwrap_or(false) {
        screen.say(&format!(
            "not only through your hub: your node connects directly to {whom}, who can see its IP address"
        ));
    }
}

/// Says what followed from a change of hubs.
fn conclude(change: &HubChange, screen: &Screen) -> ExitCode {
    change.notes.iter().for_each(|note| screen.say(note));
    for problem in &change.problems {
        screen.say(&format!("saved, but: {problem}"));
        screen.advise(problem);
    }
    change.problems.first().map_or(ExitCode::SUCCESS, |problem| ExitCode::from(problem.exit as u8))
}
