//! What a hub's operator sees and decides, and how the hub's site looks.

use knackmesh_protocol::{
    hub::{
        cases::{Decision, Ground, Reported},
        directory::Kind,
        moderation::{
            Case, Entry, InvitationRecord, Matter, Named, Objection, OrganisationRecord, Partner, Status,
            Target,
        },
        sealed::Sealed,
    },
    id::Id,
    key::PublicKey,
    letter::Tidings,
    signed::Signed,
    summary::Summary,
    text::shown,
    time::Timestamp,
};
use serde::{Deserialize, Serialize};

use crate::api::{Code, Error, Exit, carried::Cbor, jobs::postings::Listing, party::Party, rfc3339};

impl Code {
    /// The hub knows no such organisation, posting, invitation, member, link, report or log entry.
    pub const MODERATION_UNKNOWN: Code = Code::new("moderation_unknown");
    /// It was decided already, or cannot be undone.
    pub const MODERATION_SETTLED: Code = Code::new("moderation_settled");
    /// A decision lacks its reason or a name, or is against the association itself.
    pub const MODERATION_INVALID: Code = Code::new("moderation_invalid");
    /// The organisation is barred, so it cannot be confirmed or declined.
    pub const MODERATION_BARRED: Code = Code::new("moderation_barred");
    /// The posting has changed since it was read, so it was not approved.
    pub const POSTING_CHANGED: Code = Code::new("posting_changed");
    /// Several members have that label or address.
    pub const MEMBER_AMBIGUOUS: Code = Code::new("member_ambiguous");
    /// The association's name is empty or too long.
    pub const SITE_NAME_INVALID: Code = Code::new("site_name_invalid");
    /// The site's headline, imprint or rules are too long.
    pub const SITE_TEXT_TOO_LONG: Code = Code::new("site_text_too_long");
    /// The address of the public register is no https URL, or is too long.
    pub const REGISTER_LINK_INVALID: Code = Code::new("register_link_invalid");
    /// The site's colour has too little contrast, or looks like a warning.
    pub const COLOUR_UNFIT: Code = Code::new("colour_unfit");
}

impl From<Objection> for Error {
    fn from(objection: Objection) -> Self {
        let (code, message, hint) = match objection {
            Objection::Unknown => (
                Code::MODERATION_UNKNOWN,
                "this hub knows nothing of that name",
                "look it up in the hub's lists",
            ),
            Objection::Settled => (
                Code::MODERATION_SETTLED,
                "that was decided already, or cannot be undone",
                "see `knack hub log`",
            ),
            Objection::Illegal => (
                Code::MODERATION_INVALID,
                "a name or a reason is missing or too long, or this would act on the association itself",
                "correct it; nothing was changed",
            ),
            Objection::Barred => (
                Code::MODERATION_BARRED,
                "that organisation is barred",
                "read why in `knack hub log`; `knack hub organisation NAME --lift` ends the bar",
            ),
            Objection::Changed => (
                Code::POSTING_CHANGED,
                "the advert has changed",
                "read it again: `knack hub jobs --show KEY`",
            ),
            Objection::Full => (
                Code::HUB_FULL,
                "the hub's directory is full",
                "decline organisations or remove partners that you no longer need",
            ),
        };
        Error::new(Exit::Refused, message, hint).with_code(code)
    }
}

/// All that the operator's lists show, except postings and the log.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Desk {
    pub organisations: Vec<OrganisationRecord>,
    pub cases: Vec<CaseRow>,
    pub invitations: Vec<InvitationRecord>,
    pub partners: Vec<Partner>,
    pub members: u64,
}

impl Desk {
    /// How many organisations of a kind are confirmed.
    pub fn confirmed(&self, kind: Kind) -> usize {
        self.organisations.iter().filter(|one| one.status == Status::Confirmed && one.kind == kind).count()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CaseKind {
    /// Reports, by their item.
    Posting,
    Message,
    Profile,
    Link,
    General,
    /// An organisation asks to be confirmed.
    Request,
    Licence,
}

/// A case in words. Strangers wrote all of them.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct CaseRow {
    pub number: u64,
    #[serde(with = "rfc3339")]
    pub at: Timestamp,
    pub kind: CaseKind,
    pub ground: Option<Ground>,
    pub note: String,
    /// Whether a member or an employer of the hub sent it, and not a visitor.
    pub is_from_member: bool,
    /// The partner that has passed it on. The note is then its operator's.
    #[serde(default)]
    pub from_hub: Option<String>,
    /// The hubs to which it is passed on, and whether each has it.
    #[serde(default)]
    pub passed_to: std::collections::BTreeMap<String, bool>,
    /// A visitor's address.
    pub email: String,
    pub title: String,
    /// The signed text; for a request, the website.
    pub text: String,
    /// The organisation's name, as the item states it.
    pub stated: Option<String>,
    /// The organisation that signed the item, if the hub or a partner stands behind its name.
    #[serde(default)]
    pub confirmed: Option<Party>,
    pub target: Option<Target>,
    pub posting: Option<PublicKey>,
    pub named: Option<Named>,
    /// The log entry that closed it, and its outcome.
    pub closed: Option<(u64, Decision)>,
}

impl CaseKind {
    pub fn is_request(self) -> bool {
        self == CaseKind::Request
    }

    pub fn is_report(self) -> bool {
        !matches!(self, CaseKind::Request | CaseKind::Licence)
    }
}

impl From<&Case> for CaseRow {
    fn from(case: &Case) -> Self {
        let mut row = CaseRow {
            number: case.number,
            at: case.at,
            kind: CaseKind::Licence,
            ground: None,
            note: String::new(),
            is_from_member: case.sender.is_some(),
            from_hub: case.from_hub.clone(),
            passed_to: case.passed_to.clone(),
            email: case.email.clone(),
            title: String::new(),
            text: String::new(),
            stated: None,
            confirmed: None,
            target: case.target(),
            posting: case.posting().map(|lease| lease.body().view()),
            named: None,
            closed: case.closed.clone().map(|(entry, decision)| (entry, without_code(decision))),
        };
        match &case.matter {
            Matter::Licence => {}
            Matter::Request { named, website } => {
                (row.kind, row.title, row.text) = (CaseKind::Request, shown(&named.name), shown(website));
                row.named = Some(named.clone());
            }
            Matter::Report(report) => {
                (row.ground, row.note) = (Some(report.ground), report.note.clone());
                row.describe(&report.item);
            }
        }
        row
    }
}

fn without_code(mut decision: Decision) -> Decision {
    decision.code = None;
    decision
}

impl CaseRow {
    /// The name that the item states, unless that is its signer's confirmed one.
    pub fn unconfirmed_name(&self) -> Option<&str> {
        self.stated
            .as_deref()
            .filter(|_| self.confirmed.as_ref().is_none_or(|party| party.name != self.stated))
    }

    fn describe(&mut self, item: &Reported) {
        match item {
            Reported::Posting(lease) => {
                let content = lease.body().content();
                let details = lease.body().details();
                (self.kind, self.title) = (CaseKind::Posting, shown(content.title()));
                self.stated = details.organisation.as_deref().map(shown);
            }
            Reported::Request { inquiry, letter } => {
                let invitation = inquiry.body().invitation();
                let text = invitation.map_or("", |invitation| &invitation.text);
                (self.kind, self.text) = (CaseKind::Message, text.to_owned());
                self.title = shown(invitation.map_or("", |invitation| &invitation.role));
                self.stated = invitation.map(|one| shown(&one.job.employer)).filter(|name| !name.is_empty());
                if let Some(tidings @ Tidings::Wrote { .. }) = letter.as_ref().map(|one| one.body().tidings())
                {
                    self.text = format!("{}\n\n{}", self.text, tidings.to_text());
                }
            }
            Reported::Profile(summary) => {
                (self.kind, self.title) = (
                    CaseKind::Profile,
                    crate::api::search::number::person(&summary.body().view().to_string()),
                );
            }
            Reported::Link(key) => (self.kind, self.title) = (CaseKind::Link, key.clone()),
            _ => self.kind = CaseKind::General,
        }
    }
}

/// A case with what only its own screen shows.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct CaseFile {
    pub row: CaseRow,
    pub summary: Option<Signed<Summary>>,
    /// The other hubs that confirm or host its subject.
    #[serde(default)]
    pub other_hubs: Vec<String>,
    /// A licence check.
    pub sealed: Option<Cbor<Sealed>>,
    /// The signed item, for authorities.
    pub item: Option<Cbor<Reported>>,
    /// Who sent a licence check, while she has a mailbox.
    #[serde(default)]
    pub requester: Option<super::confirmations::Requester>,
}

/// A posting that the hub hosts or passes on.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct PassedPosting {
    pub listing: Listing,
    pub party: Party,
    pub is_hosted: bool,
    pub is_on_board: bool,
    pub awaits_approval: bool,
    /// What an approval names.
    pub revision: Id,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct RuledReport {
    pub entry: Entry,
    /// Decisions for e-mail addresses.
    pub letters: Vec<(String, Decision)>,
}

/// How the hub's site looks, and what its operator has written for it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Appearance {
    pub headline: String,
    /// `#rrggbb`, or empty.
    pub colour: String,
    /// A PNG in base64, or empty.
    pub logo: String,
    pub imprint: String,
    pub rules: String,
    /// The public register in which licences are looked up.
    pub register: String,
}

/// What a visitor of the hub's site sends.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Visit {
    /// About a posting's key, a link's key, or nothing.
    Report {
        ground: Ground,
        note: String,
        about: String,
    },
    Request {
        named: Named,
        website: String,
    },
}
