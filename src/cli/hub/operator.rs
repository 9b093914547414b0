//! `knack hub invite`, `status`, `remove`, `end-link` and `test-mail`.

use std::{process::ExitCode, time::Duration};

use knackmesh_protocol::{
    hub::{
        directory::Kind,
        moderation::{InvitationRecord, Measure},
        rules::Safeguard,
    },
    share::ShareKey,
};
use serde_json::json;

use super::moderation::{BY, Reason, conclude, tell};
use crate::{
    Outcome, Screen,
    api::{
        Code, Error, Exit,
        hub::{GetDesk, site::InvitationLink},
        share::EndShare,
    },
    client,
    client::{
        console::{Desk, named},
        partial::Partial,
    },
    home::Home,
    hub_settings::HubSettings,
    invite::qr_code,
    lasting_ms,
    screen::{counted, instant, table},
};

/// Print an invitation link for the hub that you run
///
/// One link serves many people, so that you cannot tell who is behind a mailbox. The hub need not be running.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack hub invite --uses 500 --for 30d --qr
  knack hub invite --name 'Sample Lakeside Hospital'
  knack hub invite --list
  knack hub invite --end 3f2a91c0")]
pub struct Invite {
    /// How many people may use it [default: 500, or 1 with --employer]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
    uses: Option<u32>,

    /// How long it is valid
    #[arg(long = "for", value_name = "DURATION", default_value = "30d", value_parser = lasting_ms)]
    valid_ms: u64,

    /// Invite employers or schools, to post jobs, find members or open a workspace; they get no mailbox
    #[arg(long)]
    employer: bool,

    /// Invite one employer, who is then confirmed under this name
    #[arg(long, value_name = "NAME", conflicts_with = "uses")]
    name: Option<String>,

    /// It is a school, whose certificates members and employers then recognise
    #[arg(long, requires = "name")]
    school: bool,

    /// For whom it hires, and so whether it reads members' profiles [default: itself, or no for a school]
    #[arg(long, value_name = "WHOM", requires = "name", value_parser = crate::hub::readers::hires_parser())]
    hires: Option<knackmesh_protocol::hub::directory::Hires>,

    /// List the valid invitations instead
    #[arg(long, conflicts_with_all = ["name", "employer", "uses", "end"])]
    list: bool,

    /// End an invitation instead, by its link or its id in the list. Those who have used it stay
    #[arg(long, value_name = "LINK|ID", conflicts_with_all = ["name", "employer", "uses"])]
    end: Option<String>,

    /// Print it as a QR code as well
    #[arg(long)]
    qr: bool,
}

impl Invite {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let (knack, valid_for) = (client(home), Duration::from_millis(self.valid_ms));
        let console = knack.console(BY);
        if let Some(which) = &self.end {
            return conclude(&console.end_invitation(which, "").await?, screen);
        }
        if self.list {
            return list_invitations(&knack.call(GetDesk {}).await?.invitations, screen);
        }
        let named = self.name.as_ref().map(|name| named(name, self.school)).transpose()?;
        let hires = crate::hub::readers::hires_or_asked(self.hires, named.is_some() && !self.school)?;
        let named = named.map(|named| named.hiring(hires));
        let uses = self.uses.unwrap_or(if self.employer { 1 } else { 500 });
        let link = console.invite(uses, valid_for, self.employer, named).await?;
        screen.show(&link, || print_invitation(&link, self.qr, screen));
        Ok(ExitCode::SUCCESS)
    }
}

fn list_invitations(all: &[InvitationRecord], screen: &Screen) -> Outcome {
    let name = |one: &InvitationRecord| one.named.as_ref().map(|named| named.name.clone());
    let row = |one: &InvitationRecord| json!({ "id": one.id, "for_employers": one.for_employers, "name": name(one), "uses_left": one.uses_left, "expires": one.expires.to_rfc3339_seconds() });
    screen.show(&all.iter().map(row).collect::<Vec<_>>(), || {
        let mut rows = table(["id", "for", "uses left", "until"]);
        for one in all {
            let shared = if one.for_employers { "any employer" } else { "members" };
            rows.add_row([
                one.id.clone(),
                name(one).unwrap_or_else(|| shared.to_owned()),
                one.uses_left.to_string(),
                instant(one.expires),
            ]);
        }
        if all.is_empty() { data!("no invitation is valid") } else { data!("{rows}") }
    });
    Ok(ExitCode::SUCCESS)
}

pub(super) fn print_invitation(link: &InvitationLink, with_qr_code: bool, screen: &Screen) {
    data!("{}", link.link);
    match with_qr_code.then(|| qr_code(&link.link)) {
        Some(Ok(code)) => data!("{code}"),
        Some(Err(error)) => screen.say(&error.message),
        None => {}
    }
    let invitation = &link.invitation;
    let kind = if invitation.for_employers { "employer" } else { "member" };
    let people = counted(invitation.uses, kind);
    let until = instant(invitation.expires);
    screen.say(&format!("this link admits {people} until {until}, in the web UI or with `knack join LINK`"));
    if invitation.for_employers {
        screen.detail("on a hub that hosts workspaces, the link opens one in a browser");
    }
}

/// Show the hub that you run, or else the hubs that you use
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack hub status\n  knack hub status --json")]
pub struct Status {}

impl Status {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let Some(settings) = HubSettings::load(home)? else { return super::member::list(home, screen).await };
        let client = client(home);
        let status = client.hub().status().await?;
        let desk =
            if screen.json { None } else { screen.part("the open cases", client.call(GetDesk {}).await) };
        screen.show(&status, || {
            let line = |name: &str, value: &str| data!("{name:<12} {value}");
            line("hub", if status.running { "running" } else { "not running" });
            detail!(screen, "{:<12} {}", "peer id", status.peer_id);
            settings.url.iter().chain(&status.addresses).for_each(|address| line("address", address));
            line("mailboxes", &format!("{} of {}", status.mailboxes, status.mailboxes_max));
            status
                .trial_notice()
                .iter()
                .for_each(|notice| line("trial", &format!("{notice}; see `knack hub trial`")));
            super::trial::declined(&status).for_each(|text| line("declined", &text));
            line("findable", &status.series.to_string());
            if let Some(desk) = &desk {
                line("employers", &format!("{} confirmed", desk.confirmed(Kind::Employer)));
                line("schools", &format!("{} confirmed", desk.confirmed(Kind::School)));
            }
            let is_own = |desk: &Desk| desk.confirmed(Kind::Association) > 0;
            let own = if desk.as_ref().is_some_and(is_own) { ", including the association" } else { "" };
            line("admitted", &format!("{}{own}", counted(status.employers, "organisation")));
            line(
                "messages",
                &format!("{}, in {} of {} MiB", status.messages, status.bytes >> 20, status.bytes_max >> 20),
            );
            line("on disk", &format!("{} MiB", status.store_bytes >> 20));
            if let Some(index) = &status.index {
                let state = if index.complete { "complete" } else { "not complete: starting, or full" };
                let held = format!("{} of {} profiles", index.summaries, index.summaries_max);
                line(
                    "index",
                    &format!("{held}, pulling from {}; {state}", crate::screen::counted(index.hubs, "hub")),
                );
            }
            for hub in &status.index_hubs {
                line(
                    "index hub",
                    &format!(
                        "{}: {}, {}",
                        hub.label,
                        hub.state.text(),
                        crate::screen::counted(hub.summaries, "profile")
                    ),
                );
            }
            status
                .denials
                .iter()
                .chain(&status.turned_away)
                .for_each(|(reason, count)| line("turned away", &format!("{count} {reason}")));
            if status.mails_sent + status.mails_waiting > 0 {
                line("e-mails", &format!("{} sent, {} waiting", status.mails_sent, status.mails_waiting));
            }
            status.mail_outage.iter().for_each(|outage| line("mail error", outage));
            status
                .mail_failures
                .iter()
                .for_each(|(reason, count)| line("mail tries", &format!("{count} failed: {reason}")));
            status.disk_error.iter().for_each(|error| line("disk error", error));
            status.notices().iter().for_each(|notice| line("warning", notice));
        });
        Ok(ExitCode::SUCCESS)
    }
}

/// Prints each warning of the hub that the home runs once. Never ends.
pub(crate) async fn warn(home: &Home, screen: &Screen) {
    let mut said = Vec::new();
    loop {
        if HubSettings::path(home).exists()
            && let Some(status) = client(home).hub().status().await.or_log("the hub's state")
        {
            let notices = status.notices();
            notices.iter().filter(|notice| !said.contains(*notice)).for_each(|notice| screen.say(notice));
            said = notices;
        }
        crate::clock::poll(std::time::Duration::from_secs(30)).await;
    }
}

/// Erase a member from the hub that you run, or bar an organisation
///
/// A member's messages, e-mail address, phone app data, check links and status lists are deleted, and the profile is withdrawn.
/// Hosted workspaces erase the member too, except in the registers of issuers, who are asked.
/// It cannot join again for 120 days, even with an invitation, unless you undo that: see `knack hub log`.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:
  knack hub remove C1F-KE
  knack hub remove did:key:z6Mk...")]
pub struct Remove {
    /// A member's code as recruiters see it, e-mail address or pseudonym; or an organisation's name or DID
    #[arg(value_name = "MAILBOX")]
    mailbox: String,

    #[command(flatten)]
    why: Reason,
}

impl Remove {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let knack = client(home);
        let console = knack.console(BY);
        let (measure, subject, removed) = match (
            console.member(&self.mailbox).await,
            console.organisation(&self.mailbox).await,
        ) {
            (Ok((member, subject)), _) => (Measure::Erase(member.view), subject, member.view.to_string()),
            (Err(error), _) if error.code != Code::MODERATION_UNKNOWN => return Err(error),
            (_, Ok(Some(known))) => (Measure::Bar(known.did.clone()), known.name, known.did.to_string()),
            (_, Err(error)) => return Err(error),
            (_, Ok(None)) => {
                let hint = "name a member's code or address; to stop a sender: `knack hub organisation DID --bar --reason TEXT`";
                return Err(Error::new(Exit::Refused, "this hub has no such mailbox", hint));
            }
        };
        let is_member = matches!(measure, Measure::Erase(_));
        let decided = console.decide_plainly(measure, &self.why.reason, &subject).await?;
        screen.show(&json!({ "removed": removed }), || {
            data!("removed {}", self.mailbox);
            if is_member {
                screen.say("hosted employers and schools erase this member too, and the check links of their certificates end");
                screen.say("hosted issuers keep the name in their registers, and are asked");
                screen.say("projects, staff maps and organisations that you do not host are not reached");
            }
            tell(&decided, screen);
        });
        Ok(ExitCode::SUCCESS)
    }
}

/// End a check link or a portfolio's link at the hub that you run, for good
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack hub end-link https://guild.example/c/7Q4M-K9XD-2HTW-B6RF-0101")]
pub struct EndLink {
    /// The link, or its last part
    #[arg(value_name = "LINK", value_parser = |link: &str| link.rsplit('/').next().unwrap_or(link).parse::<ShareKey>())]
    link: ShareKey,

    #[command(flatten)]
    why: Reason,
}

impl EndLink {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let knack = client(home);
        // A wallet server has links, and no log.
        let is_logged = HubSettings::path(home).exists()
            && knack
                .console(BY)
                .decide_plainly(Measure::EndLink(self.link.to_string()), &self.why.reason, "")
                .await
                .inspect_err(|error| {
                    if error.code != Code::MODERATION_UNKNOWN {
                        screen.say(&format!("this is not entered in the hub's log: {}", error.message));
                    }
                })
                .is_ok();
        if !is_logged && !knack.call(EndShare { key: self.link.to_string() }).await? {
            let error = Error::new(
                Exit::Refused,
                "this site has no such link",
                "name a link that begins with its address and /c/",
            );
            return Err(error.with_code(Code::SHARE_NOT_FOUND));
        }
        screen.show(&json!({ "ended": self.link.to_string() }), || data!("ended {}", self.link));
        Ok(ExitCode::SUCCESS)
    }
}

/// Send a test e-mail with the mail settings of the hub that you run
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack hub test-mail office@guild.example")]
pub struct TestMail {
    /// The recipient
    #[arg(value_name = "ADDRESS")]
    address: String,
}

impl TestMail {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let client = client(home);
        client.hub().test_mail(&self.address).await?;
        let runs = client.admin().node_status().await?.is_some();
        let awaits_code = runs && client.hub().status().await?.trial_lacks.contains(&Safeguard::Mail);
        screen.show(&json!({ "sent_to": self.address }), || {
            data!("sent to {}", self.address);
            screen.say("check that it arrives, and not as spam");
            if !runs {
                screen.say("the hub does not run, so this command sent it; test again once the hub runs");
            } else if awaits_code {
                screen.say("next: enter its code with `knack hub trial --code CODE`");
            }
        });
        Ok(ExitCode::SUCCESS)
    }
}
