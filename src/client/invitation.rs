//! The kinds of text that people are handed to join something, told apart without asking anybody.

use knackmesh_protocol::{pickup::has_code, wire};

use crate::{
    api::SurveyCode,
    hub::{employer::is_employer_code, location},
    openid::link::Link,
    team::invitation_as_written,
};

/// What a pasted text invites to. It may be a whole command or e-mail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InvitationKind<'t> {
    /// A certificate's collection code.
    Collection,
    /// An issuer's or a verifier's link for wallets.
    Wallet { is_request: bool },
    /// A skills survey, with its code.
    Survey(&'t str),
    /// A team, with its invitation.
    Team(&'t str),
    /// A hub, with a code for employers.
    HubEmployer,
    /// A hub, with a code for members.
    HubMember,
    /// A hub's URL without a code.
    HubSite,
    /// Anything else: addresses of a node, or a domain.
    Network,
}

/// What separates an invitation from the collection code in the link that an association sends to its members.
pub const BEFORE_CODE: char = '~';

/// What separates the invitation in such a link from the address that it was sent to, which follows in hex.
const BEFORE_ADDRESS: char = '.';

/// An invitation's code with the address that it is sent to, so that the app need not ask for it.
pub(crate) fn with_address(invitation: &str, address: &str) -> String {
    format!("{invitation}{BEFORE_ADDRESS}{}", wire::hex(address.as_bytes()))
}

/// The code alone, and the address if it has one.
pub fn without_address(invitation: &str) -> (&str, Option<String>) {
    match invitation.split_once(BEFORE_ADDRESS) {
        Some((code, hex)) => (code, wire::unhex(hex).and_then(|bytes| String::from_utf8(bytes).ok())),
        None => (invitation, None),
    }
}

/// The hub's invitation link that such a link holds.
pub fn beside_code(text: &str) -> Option<String> {
    let marker = format!("{}/collect#", knackmesh_protocol::vault::APP_PATH);
    let (before, fragment) = text.split_whitespace().find_map(|word| word.split_once(&marker))?;
    let origin = &before[before.find("http")?..];
    Some(format!(
        "{origin}{}#{}",
        crate::api::hub::site::JOIN_PATH,
        without_address(fragment.split_once(BEFORE_CODE)?.0).0
    ))
}

impl<'t> InvitationKind<'t> {
    pub fn of(text: &'t str) -> Self {
        let mut words = text.split_whitespace().map(|word| word.trim_matches(|c: char| !c.is_alphanumeric()));
        if has_code(text) {
            Self::Collection
        } else if Link::is_in(text) {
            Self::Wallet { is_request: matches!(Link::find(text), Ok(Link::Request(_))) }
        } else if let Some(code) = words.find(|word| word.parse::<SurveyCode>().is_ok()) {
            Self::Survey(code)
        } else if let Some(invitation) = invitation_as_written(text) {
            Self::Team(invitation)
        } else if let Some(damaged) = text.split_whitespace().find_map(Self::damaged) {
            damaged
        } else {
            match location::Location::parse(text) {
                Some(hub) if is_employer_code(&hub.code) => Self::HubEmployer,
                Some(hub) if !hub.code.is_empty() => Self::HubMember,
                Some(_) if location::link_in(text).is_some() => Self::HubSite,
                _ => Self::Network,
            }
        }
    }

    /// A word that begins like a survey's or a team's code, so that its own command says what is wrong with it.
    fn damaged(word: &'t str) -> Option<Self> {
        let (head, _) = word.split_once('@')?;
        let is_id = head.len() > 32 && head.bytes().all(|byte| byte.is_ascii_hexdigit());
        is_id.then_some(Self::Team(word)).or(head.starts_with("did:").then_some(Self::Survey(word)))
    }
}
