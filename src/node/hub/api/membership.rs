//! The hubs that a home uses, and what goes wrong with any hub.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    hub::{
        HubAddress,
        request::{Caveat, Denial},
    },
    limits::{HUB_TRIAL_ACCOUNTS_MAX, STANDBY_SILENCE_MS},
    time::Timestamp,
    version::OtherVersion,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::observed::{Clocks, Observed};
use crate::{
    api::{ClockRow, Code, Error, Exit, rfc3339, schemas},
    language::{Language, Translate},
};

impl Code {
    /// The invitation works only for the e-mail address that it was sent to.
    pub const INVITATION_ADDRESS: Code = Code::new("invitation_address");
    /// The hub has sent a link for this home to the invitation's e-mail address.
    pub const INVITATION_MAILED: Code = Code::new("invitation_mailed");
    /// The hub did not answer.
    pub const HUB_UNREACHABLE: Code = Code::new("hub_unreachable");
    /// Another hub answers at the hub's address.
    pub const HUB_IDENTITY: Code = Code::new("hub_identity");
    /// An invitation or confirmation code is missing, wrong, used up or expired.
    pub const HUB_CODE: Code = Code::new("hub_code");
    /// The hub has no mailbox for this home, or has not admitted it.
    pub const HUB_NOT_MEMBER: Code = Code::new("hub_not_member");
    /// The hub refuses this copy of a profile's keys, because their owner has signed out her other devices.
    pub const HUB_SIGNED_OUT: Code = Code::new("hub_signed_out");
    /// The hub is over a rate limit.
    pub const HUB_BUSY: Code = Code::new("hub_busy");
    /// The hub or the mailbox is full.
    pub const HUB_FULL: Code = Code::new("hub_full");
    /// The hub is a trial, and admits no further account.
    pub const HUB_TRIAL: Code = Code::new("hub_trial");
    /// The hub is a trial, and takes no member list.
    pub const HUB_TRIAL_LIST: Code = Code::new("hub_trial_list");
    /// That is not the code of the hub's test e-mail.
    pub const HUB_TRIAL_CODE: Code = Code::new("hub_trial_code");
    /// The hub has sent no test e-mail with a code.
    pub const HUB_TRIAL_UNSENT: Code = Code::new("hub_trial_unsent");
    /// A message is too large for the hub.
    pub const HUB_TOO_LARGE: Code = Code::new("hub_too_large");
    /// The hub does not offer this, or the node is no hub.
    pub const HUB_UNSUPPORTED: Code = Code::new("hub_unsupported");
    /// The hub does not accept the request.
    pub const HUB_ILLEGAL: Code = Code::new("hub_illegal");
    /// The home uses no such hub.
    pub const HUB_NONE: Code = Code::new("hub_none");
    /// A text is no address, link or domain of a hub.
    pub const HUB_ADDRESS: Code = Code::new("hub_address");
    /// The home has a first hub and a standby already.
    pub const HUB_LIMIT: Code = Code::new("hub_limit");
    /// A member's node does not do this.
    pub const HUB_MEMBER: Code = Code::new("hub_member");
    /// A text is no e-mail address.
    pub const HUB_MAIL_ADDRESS: Code = Code::new("hub_mail_address");
    /// The hub's mail relay refuses an address.
    pub const HUB_MAIL_REFUSED: Code = Code::new("hub_mail_refused");
}

impl From<Denial> for Error {
    fn from(denial: Denial) -> Self {
        let (exit, hint, code) = match denial {
            Denial::Stale | Denial::Busy => (Exit::Network, "try again in a few minutes", Code::HUB_BUSY),
            Denial::Full => (Exit::Network, "try again later, or tell its operator", Code::HUB_FULL),
            Denial::Trial => (
                Exit::Refused,
                "ask its operator to finish the set-up, and then use the same invitation",
                Code::HUB_TRIAL,
            ),
            Denial::TooLarge => (Exit::Refused, "send less", Code::HUB_TOO_LARGE),
            Denial::Code => {
                (Exit::Refused, "copy the whole code or link, or ask for a new one", Code::HUB_CODE)
            }
            Denial::Unproven => (Exit::Refused, "use that address", Code::INVITATION_ADDRESS),
            Denial::NotMember => (Exit::Refused, "ask its operator for an invitation", Code::HUB_NOT_MEMBER),
            Denial::SignedOut => (
                Exit::Refused,
                "use your new sign-in link, or a backup that was made since",
                Code::HUB_SIGNED_OUT,
            ),
            Denial::Unsupported => (Exit::Refused, "ask its operator", Code::HUB_UNSUPPORTED),
            Denial::Unreachable => (Exit::Network, "try again later", Code::PEER_UNREACHABLE),
            _ => (Exit::Refused, "check your clock with `knack doctor`", Code::HUB_ILLEGAL),
        };
        Error::new(exit, denial.to_string(), hint).with_code(code)
    }
}

/// A hub's caveat, as every front end words it.
pub fn caveat_text(caveat: Caveat, language: Language) -> String {
    let name = match caveat {
        Caveat::Trial => "hub-caveat-trial",
        Caveat::NoBackup => "hub-caveat-no-backup",
        Caveat::NoMail => "hub-caveat-no-mail",
    };
    language.with(name, [("most", HUB_TRIAL_ACCOUNTS_MAX.into())])
}

/// A hub that the home uses, or has left lately.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Membership {
    pub hub: HubAddress,
    pub name: String,
    pub contact: String,
    pub members_only: bool,
    pub offers_mail: bool,
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub caveats: BTreeSet<Caveat>,
    /// Empty for none.
    pub mail: String,
    pub mail_confirmed: bool,
    /// An address that the hub has deleted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mail_ended: Option<String>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub mail_refused: bool,
    /// Whether she has unsubscribed, or removed her confirmed address.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub mail_stopped: bool,
    /// Whether the hub has given it a mailbox without an invitation, and so publishes nothing of it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_visitor: bool,
    /// An address that replaces the confirmed one when its code is entered.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mail_next: Option<String>,
    /// Whether the hub has yet to be told to pass her erasure on to its issuers.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_erasure_due: bool,
    pub joined: Timestamp,
    /// From then on the mailbox is only drained.
    pub left: Option<Timestamp>,
    pub last_contact: Option<Timestamp>,
    /// Whether the hub says that it has no such mailbox.
    #[serde(default)]
    pub is_lost: bool,
    #[serde(default)]
    pub observed: Observed,
}

impl Membership {
    /// For how long a mailbox is drained after its hub was left.
    pub const DRAIN_MS: u64 = 30 * 86_400_000;

    pub fn is_used(&self) -> bool {
        self.left.is_none()
    }

    /// Whether the operator has removed her, and she has not come back.
    pub fn is_removed(&self) -> bool {
        self.is_lost && self.observed.was_removed
    }

    /// The address that waits for its code.
    pub fn unconfirmed_mail(&self) -> Option<&str> {
        self.mail_next
            .as_deref()
            .or((!self.mail_confirmed && !self.mail.is_empty()).then_some(self.mail.as_str()))
    }

    /// Its name, else its domain, else the end of its peer id.
    pub fn label(&self) -> String {
        label_of(&self.hub, &self.name)
    }

    pub(crate) fn domain_or_name(&self) -> String {
        domain_of(&self.hub).map_or_else(|| self.label(), str::to_owned)
    }

    /// Whether the owner may mean this hub by a text.
    pub fn is_named(&self, text: &str) -> bool {
        let id = self.hub.node.to_string();
        text.eq_ignore_ascii_case(&self.label())
            || domain_of(&self.hub).is_some_and(|domain| text.eq_ignore_ascii_case(domain))
            || self.hub.url.as_deref() == Some(text.trim_end_matches('/'))
            || text.rsplit("/p2p/").next() == Some(id.as_str())
    }
}

/// What people call a hub.
pub(crate) fn label_of(hub: &HubAddress, name: &str) -> String {
    let id = hub.node.to_string();
    match Some(name).filter(|name| !name.trim().is_empty()).or(domain_of(hub)) {
        Some(label) => label.to_owned(),
        None => format!("hub-{}", &id[id.len().saturating_sub(6)..]),
    }
}

pub fn domain_of(hub: &HubAddress) -> Option<&str> {
    Some(hub.url.as_deref()?.split_once("://")?.1)
}

/// What happens to a membership.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Change {
    /// The hub carried out an order.
    Contact,
    /// The hub speaks another version, or this one again.
    Version(Option<OtherVersion>),
    /// The hub described itself.
    Described {
        addresses: Vec<String>,
        name: String,
        contact: String,
    },
    Offers {
        members_only: bool,
        mail: bool,
        caveats: BTreeSet<Caveat>,
    },
    Mail {
        address: String,
        confirmed: bool,
    },
    /// The hub no longer has the confirmed address.
    MailEnded,
    /// Whether its relay refused the last e-mail to that address.
    MailRefused(bool),
    MailStopped(bool),
    Visitor(bool),
    Lost(bool),
    /// The operator has removed her, or undone that.
    Removed(bool),
    ErasureDue(bool),
    Clocks(Clocks),
    /// Another computer used the mailbox at that time.
    OtherComputer(Timestamp),
    /// The hub has lost the series, together with the e-mail address.
    SeriesLost,
    /// A restored hub knows of no removal and no withdrawal.
    Resumed,
    /// The hub's site has this origin now.
    Moved(String),
    /// The owner has published.
    Published,
    Leave,
    Forget,
}

/// What a hub is to a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum HubRole {
    /// It announces the member's profile.
    First,
    /// It takes over when the first is silent.
    Standby,
    /// Its mailbox is drained, and then closed.
    Left,
}

/// A hub that the home uses, or has left lately.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct HubRow {
    /// Its peer id.
    pub node: String,
    /// Its domain, or else its name. Unlike the name, its operator cannot choose the domain freely.
    pub label: String,
    /// Its name, or else its domain.
    #[serde(default)]
    pub name: String,
    /// What it is to this home.
    pub role: HubRole,
    /// Where its operator is reached; may be empty.
    pub contact: String,
    /// Whether it announces no cards and no public profiles.
    pub members_only: bool,
    /// Whether it can send e-mail notifications.
    pub offers_mail: bool,
    /// Why its members cannot fully rely on it: `trial`, `no_backup` or `no_mail`.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    #[schemars(with = "BTreeSet<String>")]
    pub caveats: BTreeSet<Caveat>,
    /// The address for notifications; empty for none.
    pub mail: String,
    /// Whether that address is confirmed.
    pub mail_confirmed: bool,
    /// Whether the hub's mail server refused the last e-mail to that address. The hub keeps trying.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub mail_refused: bool,
    /// An address that the hub no longer notifies, because its owner unsubscribed or the hub was restored.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mail_ended: Option<String>,
    /// An address that replaces the confirmed one when its code is entered.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mail_next: Option<String>,
    /// When it last answered, to the minute.
    #[serde(with = "rfc3339::optional")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub last_contact: Option<Timestamp>,
    /// Whether that is more than six hours ago.
    pub silent: bool,
    /// `older` if the hub must be upgraded before it can be used again, and `newer` if this program must.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    pub other_version: Option<OtherVersion>,
    /// Whether it has no mailbox for this home any more.
    pub lost: bool,
    /// Whether that is because its operator has removed the owner.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub removed: bool,
    /// When the mailbox of a hub that was left is closed.
    #[serde(with = "rfc3339::optional")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub closes: Option<Timestamp>,
    /// How far this machine's clock is from the hub's, where that matters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub clock: Option<ClockRow>,
    /// When another computer with the same keys used the mailbox, within the last week.
    #[serde(default, with = "rfc3339::optional", skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub other_computer: Option<Timestamp>,
}

impl HubRow {
    /// The address that waits for its code.
    #[doc(hidden)]
    pub fn unconfirmed_mail(&self) -> Option<&str> {
        self.mail_next
            .as_deref()
            .or((!self.mail_confirmed && !self.mail.is_empty()).then_some(self.mail.as_str()))
    }

    #[doc(hidden)]
    pub const OTHER_COMPUTER_HINT: &str = "use Knack on one computer only; to move, restore a fresh backup on the new one and delete the old home";

    #[doc(hidden)]
    pub fn clock_notice(&self) -> Option<String> {
        Some(format!("{} that of hub {}", self.clock?.offset(), self.name))
    }

    #[doc(hidden)]
    pub fn other_computer_notice(&self) -> Option<String> {
        Some(format!(
            "another computer used your mailbox at {} on {}: each message reaches only the computer that fetches it first",
            self.name,
            self.other_computer?.to_rfc3339_seconds()
        ))
    }
}

/// The hubs of a home.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
pub struct HubList {
    /// The first hub, the standby, then those that were left.
    pub hubs: Vec<HubRow>,
}

impl HubList {
    #[doc(hidden)]
    pub fn of(memberships: &[Membership], now: Timestamp) -> HubList {
        let row = |(at, one): (usize, &Membership)| HubRow {
            node: one.hub.node.to_string(),
            label: one.domain_or_name(),
            name: one.label(),
            role: match (one.left, at) {
                (Some(_), _) => HubRole::Left,
                (None, 0) => HubRole::First,
                (None, _) => HubRole::Standby,
            },
            contact: one.contact.clone(),
            members_only: one.members_only,
            offers_mail: one.offers_mail,
            caveats: one.caveats.clone(),
            mail: one.mail.clone(),
            mail_confirmed: one.mail_confirmed,
            mail_ended: one.mail_ended.clone(),
            mail_refused: one.mail_refused && one.mail_confirmed,
            mail_next: one.mail_next.clone(),
            last_contact: one.last_contact,
            silent: now.since_ms(one.last_contact.unwrap_or(one.joined)) > STANDBY_SILENCE_MS,
            other_version: one.observed.other_version,
            lost: one.is_lost,
            removed: one.is_removed(),
            closes: one.left.map(|left| left.plus_ms(Membership::DRAIN_MS)),
            clock: one.observed.wrong_clock().map(Into::into),
            other_computer: one.observed.other_computer(now),
        };
        HubList { hubs: memberships.iter().enumerate().map(row).collect() }
    }

    /// The first hub and the standby.
    pub fn used(&self) -> impl Iterator<Item = &HubRow> {
        self.hubs.iter().filter(|row| row.role != HubRole::Left)
    }
}

/// A request to use a hub.
#[derive(Clone, Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct UseHub {
    /// An invitation link, a domain, or multiaddresses; the last two may end in `#CODE`.
    pub address: String,
    /// An address for notifications, which tells the operator who the pseudonym is; empty to end them.
    #[serde(default)]
    pub mail: Option<String>,
    /// The language of those e-mails: `en`, which is the default, or `de`.
    #[serde(default)]
    pub language: Option<String>,
}

impl UseHub {
    /// Without notifications.
    pub fn new(address: impl Into<String>) -> Self {
        UseHub { address: address.into(), mail: None, language: None }
    }

    /// With notifications to an address, in a language.
    #[must_use]
    pub fn with_mail(self, address: impl Into<String>, language: impl Into<String>) -> Self {
        UseHub { mail: Some(address.into()), language: Some(language.into()), ..self }
    }
}

/// A hub that was joined or left, and what followed.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct HubChange {
    /// The hub.
    pub hub: HubRow,
    /// Until when the profile is published now.
    #[serde(with = "rfc3339::optional")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub published_until: Option<Timestamp>,
    /// What became of the publication.
    pub notes: Vec<String>,
    /// Steps that failed after the change was saved.
    pub problems: Vec<Error>,
}

/// The result of using a hub.
pub type HubJoined = HubChange;
/// The result of leaving one.
pub type HubLeft = HubChange;
