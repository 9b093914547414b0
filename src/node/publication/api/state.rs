//! What this home has published, as opposed to its draft.

use std::fmt;

use knackmesh_protocol::{
    consent::Readers,
    skill::SkillId,
    summary::{Claim, Content},
    time::Timestamp,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{StatusReport, hub::series::HubReceipt, rfc3339, schemas};

/// What is published, and the state of its lease.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
pub struct PublicationState {
    /// What others can read now.
    #[schemars(with = "Option<schemas::Content>")]
    pub published: Option<Content>,
    /// Whether other nodes may hold a copy: this node was connected while it was published.
    pub shared: bool,
    /// The hubs that are to announce it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub deposited_at: Vec<HubReceipt>,
    /// Who can read it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<schemas::Readers>")]
    pub readers: Option<Readers>,
    /// Whether she has allowed a card for strangers with it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_card: bool,
    /// The number of entries in her hide list.
    #[serde(default)]
    pub hides_from: usize,
    /// Her hubs that have yet to confirm that list, or a choice that shows less.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub hiding_pending_at: Vec<String>,
    /// Whether her next publication has other readers, other hubs or a card.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_audience_changed: bool,
    /// Whether she has yet to see its audience on a preview: it goes back to an earlier release, or to a time without a hub.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_audience_unconfirmed: bool,
    /// The credential whose expiry ends it before the chosen end.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ends_with: Option<String>,
    /// The credentials whose claims leave it before they expire.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub expiring: Vec<String>,
    /// The revoked or expired credentials whose claims were taken out since the owner last published.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub removed: Vec<String>,
    /// Own claims for which it had no room in 0.6.0 or earlier. The next publication includes them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(with = "Vec<String>")]
    pub crowded_out: Vec<SkillId>,
    /// Whether it was withdrawn because no claim was left. It returns if a credential does, unless the owner withdraws it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub paused: bool,
    /// Why a search would not find it now.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub obstacle: Option<Obstacle>,
    /// When the publication ends, once it is in its last quarter and its last week.
    #[serde(with = "rfc3339::optional")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub lease_ending: Option<Timestamp>,
    /// When the last lease ran out, unless it was renewed or withdrawn.
    #[serde(with = "rfc3339::optional")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub lease_ended: Option<Timestamp>,
}

/// Why a search would not find what is published.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(tag = "reason", rename_all = "snake_case")]
pub enum Obstacle {
    /// The hub has not confirmed it.
    Unconfirmed,
    /// The hub has closed the mailbox.
    MailboxLost,
    /// The hub has lost it, and the owner may have been hidden or removed in between.
    HubRestored,
    /// By the clocks of others it has not begun, or has ended.
    Clock,
    /// It begins later, after something that was signed by a fast clock.
    NotBegun {
        /// When.
        #[serde(with = "rfc3339")]
        #[schemars(with = "schemas::DateTime")]
        begins: Timestamp,
    },
    /// The hub was not heard from for longer than a lease lasts, so nothing is known.
    NoContact,
}

impl fmt::Display for Obstacle {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Obstacle::Unconfirmed => "no hub has confirmed it",
            Obstacle::MailboxLost => "your hub has closed your mailbox; `knack hub use` opens it again",
            Obstacle::HubRestored => {
                "your hub has lost your profile, and you may have been hidden or removed since; `knack publish` confirms it"
            }
            Obstacle::Clock => "this machine's clock and those of others differ too much; see `knack doctor`",
            Obstacle::NotBegun { begins } => return write!(f, "it begins at {}", begins.to_rfc3339_seconds()),
            Obstacle::NoContact => "there was no contact with your hub for over a week; `knack up` asks it",
        })
    }
}

/// A difference between the draft and what is published.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    Added(SkillId),
    Removed(SkillId),
    /// Its level, or the credential behind it.
    Altered(SkillId),
    /// The area or the region.
    Place,
    Hours,
    Languages,
    Modes,
    Available,
    /// Own job titles, keywords, or the words of her CV.
    Words,
    /// The introduction or the career stage.
    Introduction,
    /// Experience, education or wishes.
    Particulars,
    /// The readers, the hubs or the card.
    Audience,
    /// Proofs have arrived from an issuer on whom the owner has not decided.
    Proofs,
}

impl PublicationState {
    /// Whether something is published, and it is not this draft.
    #[doc(hidden)]
    pub fn differs_from(&self, draft: &Content) -> bool {
        !self.changes(Some(draft)).is_empty()
    }

    /// How a draft differs from what is published; `None` is an empty draft. Proofs are attached only when publishing.
    #[doc(hidden)]
    pub fn changes(&self, draft: Option<&Content>) -> Vec<Change> {
        let Some(old) = &self.published else { return Vec::new() };
        let stated = |claim: &Claim| (claim.level(), claim.tier(), claim.backing().map(|b| b.issuer.clone()));
        let of_claim = |claim: &Claim| match draft.and_then(|new| new.claim(claim.skill())) {
            None => Some(Change::Removed(claim.skill().clone())),
            Some(new) => (stated(new) != stated(claim)).then(|| Change::Altered(claim.skill().clone())),
        };
        let mut changes: Vec<Change> = old.claims().iter().filter_map(of_claim).collect();
        let Some(new) = draft else { return changes };
        let added = new.claims().iter().filter(|claim| old.claim(claim.skill()).is_none());
        let added = added.filter(|claim| !self.crowded_out.contains(claim.skill()));
        changes.extend(added.map(|claim| Change::Added(claim.skill().clone())));
        let (was, is) = (old.terms(), new.terms());
        let terms = [
            (Change::Place, old.area() != new.area() || was.region != is.region),
            (Change::Audience, self.is_audience_changed),
            (Change::Hours, old.hours() != new.hours()),
            (Change::Languages, was.languages != is.languages),
            (Change::Modes, was.modes != is.modes),
            (Change::Available, was.available != is.available),
            (Change::Words, (old.own_words(), old.word_list()) != (new.own_words(), new.word_list())),
            (Change::Introduction, old.introduction() != new.introduction()),
            (Change::Particulars, old.particulars() != new.particulars()),
        ];
        changes.extend(terms.into_iter().filter_map(|(change, differs)| differs.then_some(change)));
        changes
    }
}

/// The state of the node and of its publication.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "Status")]
pub struct FullStatus<N = StatusReport, P = PublicationState> {
    #[serde(flatten)]
    pub node: N,
    #[serde(flatten)]
    pub publication: P,
    /// The hubs that the home uses or has left lately.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schemars(default)]
    pub hubs: Vec<crate::api::hub::membership::HubRow>,
}

/// How the owner renews a publication through a hub.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Renewal {
    /// The period that she last chose.
    pub period_ms: Option<u64>,
    pub at_every_visit: bool,
    /// Whether the last series can be signed again without a review.
    pub is_possible: bool,
}
