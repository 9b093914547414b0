//! `knack hub directory`, `report` and `confirm-licence`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::{
    hub::cases::Ground, key::PublicKey, skill::SkillId, text::shown, vocabulary::licence,
};
use serde_json::json;

use crate::{
    Outcome, Screen,
    api::{Code, Error, Exit, hub::ListAssociations, wallet::ListHeldBadges},
    client,
    client::{
        association::{CheckState, Choice, Complaint},
        console::decision_text,
        lifetimes,
        wallet::File,
    },
    home::Home,
    language::Language,
    screen::{counted, instant},
};

/// Show your hub's directory and its operator's decisions, or stop following it
///
/// The directory names the organisations that the operator has confirmed or barred. Your own trust list overrides it.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  knack hub directory\n  knack hub directory --follow\n  knack hub directory --hear anybody"
)]
pub struct Directory {
    /// Follow it
    #[arg(long, conflicts_with = "stop")]
    follow: bool,

    /// Stop following it
    #[arg(long)]
    stop: bool,

    /// Only this hub, by its name
    #[arg(long, value_name = "NAME")]
    hub: Option<String>,

    /// Whose requests are in the main list and cause e-mails
    #[arg(long, value_name = "WHO", value_parser = ["confirmed", "anybody"])]
    hear: Option<String>,
}

impl Directory {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let knack = client(home);
        let associations = knack.associations();
        for (hub, known) in
            knack.call(ListAssociations {}).await?.0.iter().filter(|_| self.follow || self.stop)
        {
            if self.hub.as_ref().is_none_or(|name| name.eq_ignore_ascii_case(&known.name)) {
                associations.follow(hub, self.follow).await?;
            }
        }
        if let Some(who) = &self.hear {
            associations.hear_anybody(who == "anybody").await?;
        }
        knack.hub().with_any_route(associations.refresh()).await?;
        let ((all, hears_anybody), checks) =
            (knack.call(ListAssociations {}).await?, associations.checks().await?);
        let hubs = all.iter().map(|(hub, known)| {
            let decisions = known.decisions.iter().map(|one| {
                json!({ "at": one.at.to_rfc3339_seconds(), "outcome": one.outcome, "subject": one.subject, "reason": one.reason })
            });
            json!({ "hub": hub.to_string(), "name": known.name, "choice": known.choice, "confirmed": known.confirmed, "decisions": decisions.collect::<Vec<_>>() })
        });
        let licences: Vec<_> =
            checks.iter().map(|(check, state)| json!({ "licence": check.licence, "check": state })).collect();
        screen.show(&json!({ "hubs": hubs.collect::<Vec<_>>(), "hears_anybody": hears_anybody, "licences": licences }), || {
            if all.is_empty() {
                screen.say("this home uses no hub");
            }
            for (_, known) in &all {
                match known.choice {
                    Choice::Follows => data!("{}: followed, {} confirmed", known.name, counted(known.confirmed, "organisation")),
                    _ => data!("{}: not followed (`knack hub directory --follow`)", known.name),
                }
                for one in &known.decisions {
                    data!("{}  {}", instant(one.at), decision_text(Language::English, one, (&known.name, &known.contact)).join(" "));
                }
            }
            for (check, state) in &checks {
                match state {
                    CheckState::Waiting => data!("{}: being checked", label(&check.licence)),
                    CheckState::Lapsed => data!("{}: the hub no longer has your request; send it again", label(&check.licence)),
                    _ => {}
                }
            }
        });
        warn_of_expiry(&knack, screen).await;
        if let Some(last) =
            all.iter().flat_map(|(_, known)| known.unread()).map(|one| one.at).max().filter(|_| !screen.json)
        {
            associations.mark_read(last).await?;
        }
        Ok(ExitCode::SUCCESS)
    }
}

fn label(id: &SkillId) -> String {
    licence::get(id).map_or_else(
        || licence::credential_name(id).unwrap_or_else(|| id.to_string()),
        |known| known.label.clone(),
    )
}

async fn warn_of_expiry(knack: &crate::client::Client, screen: &Screen) {
    for (licence, until) in
        screen.part("the confirmations that end", knack.associations().expiring().await).unwrap_or_default()
    {
        screen.say(&format!(
            "{}: confirmed until {}; renew it with `knack hub confirm-licence`",
            label(&licence),
            until.to_rfc3339_seconds()
        ));
    }
}

/// Points to unread decisions, and to a directory that the owner has not decided about.
pub(crate) async fn remind(home: &Home, screen: &Screen) {
    warn_of_expiry(&client(home), screen).await;
    for one in screen.part("what ends soon", client(home).lifetimes().ending_soon().await).unwrap_or_default()
    {
        // Those two have reminders that name their commands.
        if !matches!(one.kind, lifetimes::Kind::Confirmation | lifetimes::Kind::Retention) {
            screen.say(&lifetimes::sentence(Language::English, &one));
        }
    }
    let listed = screen.part("the decisions of hubs", client(home).call(ListAssociations {}).await);
    for (_, known) in listed.map(|(all, _)| all).unwrap_or_default() {
        if let Some(last) = known.unread().last() {
            screen.say(&format!(
                "{} See `knack hub directory`.",
                decision_text(Language::English, last, (&known.name, "")).join(" ")
            ));
        } else if known.choice == Choice::Unasked && known.confirmed > 0 {
            screen.say(&format!(
                "{} confirms employers and schools: `knack hub directory --follow`, or --stop",
                known.name
            ));
        }
    }
}

/// Report a job, a request or a profile to your hub's operator
///
/// The operator gets that one signed item, your note, and your pseudonym. Its sender is not told who reported it.
#[derive(Debug, clap::Args)]
#[command(group = clap::ArgGroup::new("item").required(true), after_help = "\
Examples:
  knack hub report --inquiry 3 --ground scam --note 'It asks for a deposit'
  knack hub report --job 'Remote nurse reviewer' --ground impersonation")]
pub struct Report {
    /// A job, by its title or its id as `knack job list` shows it
    #[arg(long, value_name = "TITLE|ID", group = "item")]
    job: Option<String>,

    /// A received inquiry, by its number
    #[arg(long, value_name = "N", group = "item")]
    inquiry: Option<u64>,

    /// A profile that a search has found, by its pseudonym
    #[arg(long, value_name = "DID", group = "item")]
    candidate: Option<PublicKey>,

    /// What is wrong
    #[arg(long, value_parser = clap::builder::PossibleValuesParser::new(Ground::ALL.iter().map(|(_, name)| *name)), default_value = "other")]
    ground: String,

    /// Your own words
    #[arg(long, value_name = "TEXT", default_value = "", hide_default_value = true)]
    note: String,

    /// Also tell another hub that has confirmed or hosts it, without your pseudonym, your note or any message
    #[arg(long)]
    pass_on: bool,
}

impl Report {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let knack = client(home);
        let about = match (self.inquiry, self.candidate, self.job.unwrap_or_default()) {
            (Some(number), ..) => Complaint::Inquiry(number),
            (_, Some(view), _) => Complaint::Profile(view),
            (.., name) => {
                let board = knack.jobs().postings_of_kind(true, false).await?;
                let is_meant = |row: &&crate::api::NoticeRow| {
                    row.content.title().eq_ignore_ascii_case(&name)
                        || (name.len() >= 4 && row.id.to_string().starts_with(&name))
                };
                let keys: Vec<PublicKey> = board
                    .notices
                    .iter()
                    .filter(is_meant)
                    .filter_map(|row| Some(board.particulars(row)?.key))
                    .collect();
                let [key] = keys[..] else {
                    let message = format!(
                        "{} is called `{}`",
                        if keys.is_empty() { "no job" } else { "more than one job" },
                        shown(&name)
                    );
                    return Err(Error::new(Exit::Usage, message, "name one by its id: `knack job list`")
                        .with_code(Code::POSTING_NOT_FOUND));
                };
                Complaint::Posting(key)
            }
        };
        let (hub, is_shared) = knack
            .associations()
            .report_with(
                about,
                Ground::named(&self.ground).unwrap_or(Ground::Other),
                &self.note,
                self.pass_on,
            )
            .await?;
        screen.show(&json!({ "reported_to": hub, "pass_on": is_shared }), || {
            data!("reported to {hub}");
            if self.pass_on && !is_shared {
                screen.say("this hub does not pass your report on");
            }
            screen.say("`knack hub directory` will show its decision");
        });
        Ok(ExitCode::SUCCESS)
    }
}

/// Ask your association to confirm a licence on paper, or a badge from another system
///
/// It then knows which profile is yours. What you send is deleted with its decision, or after 14 days. The confirmation
/// arrives by itself, as a certificate. A confirmed badge is kept, to be checked daily for revocation.
/// Without --number or --file, the imported badge of that title is sent.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  knack hub confirm-licence 'Registered Nurse' --name 'Dana Sample' --number 'RN 000000'"
)]
pub struct ConfirmLicence {
    /// The licence, by name or URI, or the badge's title
    #[arg(value_name = "LICENCE")]
    licence: String,

    /// The name on it
    #[arg(long, value_name = "NAME")]
    name: String,

    /// Its number
    #[arg(long, value_name = "NUMBER")]
    number: Option<String>,

    /// A JPEG or PNG photo of it, or another issuer's badge or its https address
    #[arg(long, value_name = "FILE")]
    file: Option<PathBuf>,
}

impl ConfirmLicence {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let knack = client(home);
        let file = match self.file.as_deref().map(|path| (path, path.to_string_lossy())) {
            Some((_, link)) if link.starts_with("https://") => knack.wallet().download(&link).await?.bytes,
            Some((path, _)) => File::read(path)?.bytes,
            None => Vec::new(),
        };
        let held = knack.call(ListHeldBadges {}).await?;
        // Without a document, an unknown name is more likely a misspelt licence than a title.
        let title = licence::credential_id(&self.licence)
            .filter(|id| !file.is_empty() || held.iter().any(|one| one.claim == *id));
        let title = held.iter().find(|one| one.title == self.licence).map(|one| one.claim.clone()).or(title);
        let licence = crate::client::console::roll::licence_named(&self.licence).or_else(|error| {
            title.ok_or_else(|| {
                Error::new(
                    Exit::Usage,
                    error.message,
                    format!("{}; for a badge, import it first or add --file", error.hint),
                )
            })
        })?;
        let hub = knack
            .associations()
            .ask_for_check(licence, (&self.name, &self.number.unwrap_or_default()), &file)
            .await?;
        screen.show(&json!({ "sent_to": hub }), || {
            data!("sent to {hub}, which now knows which profile is yours");
            screen.say("`knack hub directory` will show its decision");
        });
        Ok(ExitCode::SUCCESS)
    }
}
