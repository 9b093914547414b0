//! `knack consent audience` and `knack consent seen-by`, and the audience's options and lines of `publish` and `preview`.

use std::process::ExitCode;

use clap::{ValueEnum, builder::BoolishValueParser};
use knackmesh_protocol::{
    consent::Readers,
    hub::audience::Hidden,
    text::{counted, shown},
};

use super::{Outcome, Screen, client, lease, screen::short};
use crate::{
    api::{
        Code, Error, Exit,
        hub::series::HubReceipt,
        publication::{GetPublication, visibility::SightingRow},
    },
    client::{
        Client,
        publication::{Field, HiddenMatch, Publish, Visibility, Withheld},
    },
    home::Home,
};

/// Show or change who may read your profile, and whom you hide from
///
/// The hide list, and any choice that shows less, reach your hubs at once. A choice that shows more applies from your next
/// `knack publish`.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack consent audience
  knack consent audience --hide-from lakeside.example --hide-from 'Sample Care'
  knack consent audience --show-to 'Sample Care'")]
pub struct Args {
    #[command(flatten)]
    choice: Choice,
}

/// List the employers that have received your profile from your hubs in the last 90 days
///
/// An employer receives the profiles that its searches find, and need not have opened yours. Nothing records who reads a
/// profile for everybody.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack consent seen-by")]
pub struct SeenBy {}

// No documentation here: clap would take it for that of the command.
#[derive(Debug, clap::Args)]
#[group(id = "audience-options")]
pub(super) struct Choice {
    /// Who can read your profile [default: the previous choice; at first employers, or everybody without a hub]
    #[arg(long, value_name = "WHO")]
    audience: Option<Audience>,

    /// Hide from an organisation, such as your employer, by name, domain or DID; without a hub this only blocks its inquiries
    #[arg(long, value_name = "NAME|DOMAIN", value_delimiter = ',')]
    hide_from: Vec<String>,

    /// Remove what this name, domain or DID covers from your hide list
    #[arg(long, value_name = "NAME|DOMAIN", value_delimiter = ',')]
    show_to: Vec<String>,

    /// Let agencies read your profile although you hide from somebody, for whom they may work
    #[arg(long, value_name = "yes|no", num_args = 0..=1, default_missing_value = "yes", hide_possible_values = true)]
    #[arg(value_parser = BoolishValueParser::new())]
    allow_agencies: Option<bool>,

    /// Give strangers no card: your occupation, country and a few skills, under another key
    #[arg(long)]
    no_card: bool,

    /// Give them one again
    #[arg(long, conflicts_with = "no_card")]
    card: bool,

    /// Name the issuer of a credential although you hide from it, which reveals where you work: a title or id, or `none`
    #[arg(long, value_name = "CREDENTIAL")]
    reveal: Vec<String>,

    /// The fields that a profile for everybody has: experience, latest-role, education, pay, wishes, start, sponsor, fluency,
    /// words, `all` or `none` [default: the previous choice, initially none]
    #[arg(long, value_name = "FIELD", value_delimiter = ',')]
    public_fields: Vec<String>,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum Audience {
    /// Employers that your hub or its partners have confirmed
    Employers,
    /// Only those that your hub has confirmed
    OwnEmployers,
    /// Every node of the network
    Everybody,
}

impl Choice {
    /// The stored choice with these options; `None` without any.
    pub(super) async fn applied(&self, session: &Client) -> Result<Option<Visibility>, Error> {
        let lists = [&self.hide_from, &self.show_to, &self.reveal, &self.public_fields];
        let has_switch =
            self.audience.is_some() || self.allow_agencies.is_some() || self.card || self.no_card;
        if !has_switch && lists.iter().all(|list| list.is_empty()) {
            return Ok(None);
        }
        let mut visibility = session.publication().visibility_with(&self.hide_from, &self.show_to).await?;
        visibility.readers = match self.audience {
            Some(Audience::Employers) => Readers::Employers,
            Some(Audience::OwnEmployers) => Readers::OwnEmployers,
            Some(Audience::Everybody) => Readers::Everybody,
            None => visibility.readers,
        };
        visibility.allows_agencies = self.allow_agencies.unwrap_or(visibility.allows_agencies);
        visibility.card = self.card || (visibility.card && !self.no_card);
        match self.public_fields.as_slice() {
            [] => {}
            [word] if word == "all" => visibility.public_fields = Field::ALL.to_vec(),
            [word] if word == "none" => visibility.public_fields.clear(),
            names => {
                let unknown = |name: &String, hint: String| {
                    Error::new(Exit::Usage, format!("there is no field `{}`", shown(name)), hint)
                };
                let fields =
                    names.iter().map(|name| name.parse::<Field>().map_err(|hint| unknown(name, hint)));
                visibility.public_fields = fields.collect::<Result<_, _>>()?;
            }
        }
        if self.reveal == ["none"] {
            visibility.shown_anyway.clear();
        } else if !self.reveal.is_empty() {
            let draft = Publish { visibility: Some(visibility.clone()), ..Publish::default() };
            let withheld = session.publication().withheld(draft).await?;
            for name in &self.reveal {
                let credential = named(&withheld, name)?.credential;
                visibility.shown_anyway.retain(|known| *known != credential);
                visibility.shown_anyway.push(credential);
            }
        }
        Ok(Some(visibility))
    }

    /// Keeps somebody without a hub from publishing in the belief that she is hidden.
    pub(super) fn check_hiding(&self, has_hub: bool) -> Result<(), Error> {
        if has_hub || self.hide_from.is_empty() || self.audience.is_some() {
            return Ok(());
        }
        let message =
            "nothing was published: without a hub everybody can read your profile, also those you hide from";
        let hint = "join a hub with `knack join LINK`; or add `--audience everybody`, which only blocks their inquiries";
        Err(Error::new(Exit::Refused, message, hint).with_code(Code::HIDING_NEEDS_EMPLOYERS))
    }
}

fn named<'w>(withheld: &'w [Withheld], name: &str) -> Result<&'w Withheld, Error> {
    let is_meant = |one: &&Withheld| {
        one.title.to_lowercase() == name.to_lowercase()
            || (name.len() > 3 && one.credential.to_string().starts_with(name))
    };
    let mut meant = withheld.iter().filter(is_meant);
    match (meant.next(), meant.next()) {
        (Some(one), None) => Ok(one),
        _ => {
            let message = format!("`{}` is not exactly one of your withheld credentials", shown(name));
            Err(Error::new(Exit::Usage, message, "`knack preview` lists them with their ids"))
        }
    }
}

/// Who can read a profile.
pub(super) fn readers(readers: Readers) -> &'static str {
    match readers {
        Readers::Everybody => "everybody",
        Readers::Employers => "the confirmed employers of your hub and its partners",
        Readers::OwnEmployers => "the confirmed employers of your hub",
    }
}

/// What a hide list does for this audience; `None` if it is empty.
pub(super) fn hiding(readers: Readers, hidden: &[Hidden]) -> Option<String> {
    let names = hidden.iter().map(|one| shown(&one.to_string())).collect::<Vec<_>>().join(", ");
    (!hidden.is_empty()).then(|| match readers {
        Readers::Everybody => {
            format!("inquiries from {names} are blocked; without a hub, they can still read your profile")
        }
        _ => format!("hidden from {names}"),
    })
}

/// Whom the entries of a hide list mean today, where their own words do not say it.
pub(super) async fn tell_matches(
    session: &Client,
    visibility: &Visibility,
    screen: &Screen,
) -> Result<(), Error> {
    let hidden = &visibility.hidden;
    for HiddenMatch { entry, listed, similar } in session.publication().match_hidden(hidden).await? {
        let name = shown(&entry.to_string());
        if listed.is_empty() {
            screen.say(&format!("`{name}` is not at your hub yet; hidden if it joins"));
        } else if listed.iter().any(|one| *one != name) {
            screen.say(&format!("`{name}` covers {}", listed.join("; ")));
        }
        for other in similar {
            let text = other.to_string();
            let is_hidden = visibility.means(&other) || hidden.iter().any(|one| one.covers(None, &text, &[]));
            screen.say(&match is_hidden {
                true => {
                    format!("`{name}` is close to `{text}`, so you hide from that too; --show-to undoes it")
                }
                false => {
                    format!("`{name}` is close to `{text}`, which can read your profile; --hide-from adds it")
                }
            });
        }
    }
    Ok(())
}

/// What becomes of a credential of a hidden issuer.
pub(super) fn withheld(one: &Withheld) -> String {
    let Withheld { credential, title, issuer, shown } = one;
    match shown {
        true => format!("{title} names {issuer}, which reveals where you work; `--reveal none` withholds it"),
        false => {
            let id: String = credential.to_string().chars().take(8).collect();
            format!(
                "{title} is from {issuer}, so its skills show as self-declared; `--reveal {id}` names the issuer"
            )
        }
    }
}

pub(super) fn warn_of_unconfirmed(hidden: &[Hidden], hubs: &[HubReceipt], screen: &Screen) {
    if !hidden.is_empty() && hubs.iter().any(|hub| !hub.confirmed) {
        screen.say(
            "until every hub has confirmed, those you have just added to your hide list may still find you",
        );
    }
}

/// What has followed from hiding.
pub(super) fn tell_changes(was_narrowed: bool, offers_new_number: bool, screen: &Screen) {
    if was_narrowed {
        screen.say("a profile for everybody cannot be hidden, so yours is now for confirmed employers");
    }
    if offers_new_number {
        screen.say("this pseudonym was public, and others may have kept a copy: `knack profile renew` gives you a fresh one");
    }
}

/// What a member with a hide list should know of the discreet switch.
pub(super) async fn tell_discretion(session: &Client, screen: &Screen) -> Result<(), Error> {
    let visibility = session.publication().visibility().await?;
    if visibility.readers != Readers::Everybody && session.privacy().is_discreet().await? {
        screen.say(match visibility.hidden.is_empty() {
            true => "your profile stays reduced: hide from your employer instead, with `knack consent audience --hide-from NAME`",
            false => "your profile stays reduced: if your hide list is complete, `knack profile --discreet no` shows the others all of it",
        });
    }
    Ok(())
}

fn print(visibility: &Visibility) {
    data!("readers    {}", readers(visibility.readers));
    hiding(visibility.readers, &visibility.hidden).iter().for_each(|line| data!("hide list  {line}"));
    if visibility.readers == Readers::Everybody {
        let fields = visibility.public_fields.iter().map(|field| field.name()).collect::<Vec<_>>().join(", ");
        data!("fields     {}", if fields.is_empty() { "none of the optional ones" } else { fields.as_str() });
    } else if visibility.hidden.is_empty() {
        data!("card       {}", if visibility.card { "yes, where your hub announces cards" } else { "no" });
    } else {
        data!("agencies   {}", if visibility.allows_agencies { "can read it" } else { "cannot read it" });
        data!("card       none while you hide from anybody");
    }
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let session = client(home);
        let Some(visibility) = self.choice.applied(&session).await? else {
            let visibility = session.publication().visibility().await?;
            screen.show(&serde_json::json!({ "visibility": visibility }), || print(&visibility));
            tell_matches(&session, &visibility, screen).await?;
            return Ok(ExitCode::SUCCESS);
        };
        let report = session.publication().set_visibility(visibility).await?;
        screen.show(&report, || {
            print(&report.visibility);
            lease::print_receipts(&report.hubs, "has confirmed");
        });
        tell_matches(&session, &report.visibility, screen).await?;
        warn_of_unconfirmed(&report.visibility.hidden, &report.hubs, screen);
        tell_changes(report.was_narrowed, report.offers_new_number, screen);
        if let Some(notice) = lease::draft_notice(&session, &session.call(GetPublication).await?).await {
            screen.say(notice);
        }
        Ok(if report.hubs.iter().all(|hub| hub.confirmed) { ExitCode::SUCCESS } else { ExitCode::FAILURE })
    }
}

impl SeenBy {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let session = client(home);
        let rows: Vec<SightingRow> =
            session.publication().seen_by().await?.into_iter().map(Into::into).collect();
        screen.show(&rows, || {
            for SightingRow { did, name, confirmed_by, day } in &rows {
                let hub =
                    if confirmed_by.is_empty() { "a hub without a name" } else { confirmed_by.as_str() };
                data!("{day}  {name} ({}), confirmed by {hub}", short(did));
            }
        });
        if session.publication().visibility().await?.readers == Readers::Everybody {
            screen.say("nothing records who reads a profile for everybody");
        } else if rows.is_empty() {
            screen.say("no employer has received your profile in the last 90 days");
        } else {
            screen.say(&format!(
                "{} received your profile; `knack consent audience --hide-from NAME` hides you from one",
                counted(rows.len(), "employer")
            ));
        }
        Ok(ExitCode::SUCCESS)
    }
}
