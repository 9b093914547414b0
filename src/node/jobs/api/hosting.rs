//! Postings at hubs: how the home's own stand there, what a hub lists, and the hub's job board.

use knackmesh_protocol::{
    hub::postings::{Hosted, suits_board},
    id::NodeId,
    key::{Did, PublicKey},
    notice::Announced,
    posting::Details,
    terms::Region,
    time::Timestamp,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::postings::Listing;
use crate::api::{Code, Error, Exit, party::Party, rfc3339, schemas};

impl Code {
    /// A posting is saved, but the hub through which the home is reached does not have it.
    pub const POSTING_NOT_HOSTED: Code = Code::new("posting_not_hosted");
    /// A posting is withdrawn, but its hub has not confirmed that.
    pub const POSTING_STILL_HOSTED: Code = Code::new("posting_still_hosted");
    /// The home has no hub, or the hub has no job board.
    pub const BOARD_UNAVAILABLE: Code = Code::new("board_unavailable");
    /// A posting lacks what a job board needs.
    pub const BOARD_INCOMPLETE: Code = Code::new("board_incomplete");
}

/// How a posting stands at its hub.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct PostingAtHub {
    /// The hub's domain, or else its name.
    pub hub: String,
    /// Whether the hub has it.
    pub state: HostingState,
    /// Why it does not.
    pub problem: Option<String>,
    /// Whether the home is reached through hubs alone, so that nobody can respond to a posting that the hub lacks.
    pub is_required: bool,
    /// Whether the hub's job board shows it.
    pub board: BoardState,
    /// Its page on that board.
    pub board_url: Option<String>,
}

/// Whether a hub has a posting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum HostingState {
    /// The hub renews it and serves its advert.
    Hosted,
    /// The hub was not reached yet. A running node tries again.
    #[serde(alias = "unsupported")]
    Waiting,
    /// The hub refused it. A running node tries again.
    Refused,
    /// The hub's operator removed it.
    Removed,
}

/// Whether a hub's job board shows a posting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum BoardState {
    /// Its owner has not asked for that.
    Off,
    /// It does.
    Shown,
    /// It will once the hub has the posting.
    Waiting,
    /// The posting lacks an advert, an organisation's name, or a town or region although it is not remote.
    Incomplete,
    /// The hub has turned its board off, or has no web site.
    Unavailable,
    /// It will once the hub's operator has approved it.
    Held,
}

impl PostingAtHub {
    /// Whether the posting fails its purpose for now.
    pub fn is_blocked(&self) -> bool {
        self.is_required && self.state != HostingState::Hosted
    }

    /// What its owner must be told in place of success, if anything.
    pub fn error(&self) -> Option<Error> {
        let (hub, problem) = (&self.hub, self.problem.as_deref().unwrap_or("it was not asked yet"));
        if self.is_blocked() {
            let (exit, hint) = match self.state {
                HostingState::Waiting => (Exit::Network, "a running node keeps trying: `knack up`"),
                _ => (Exit::Refused, "ask the hub's operator, or use another hub"),
            };
            let message = format!("the posting is saved, but not posted at {hub}: {problem}");
            return Some(Error::new(exit, message, hint).with_code(Code::POSTING_NOT_HOSTED));
        }
        match self.board {
            BoardState::Unavailable => {
                let message = format!("{hub} has no job board: it has turned it off, or has no web site");
                let error = Error::new(Exit::Refused, message, "the job is posted, but on no board");
                Some(error.with_code(Code::BOARD_UNAVAILABLE))
            }
            BoardState::Incomplete => Some(incomplete(
                "a job with its advert, your organisation's name, and a town, a region or remote work",
            )),
            BoardState::Off | BoardState::Shown | BoardState::Waiting | BoardState::Held => None,
        }
    }
}

/// What keeps a posting off a job board.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BoardNeed {
    Advert,
    Organisation,
    Place,
}

impl BoardNeed {
    /// The first thing that a posting lacks.
    pub fn of(content: &Announced, details: &Details) -> Option<BoardNeed> {
        let has_advert = content.is_role() && details.text.is_some();
        (!suits_board(content, details)).then(|| BoardNeed::first(has_advert, details.organisation.is_some()))
    }

    /// The same, for a job that is known to lack something.
    pub fn first(has_advert: bool, has_organisation: bool) -> BoardNeed {
        match (has_advert, has_organisation) {
            (false, _) => BoardNeed::Advert,
            (_, false) => BoardNeed::Organisation,
            _ => BoardNeed::Place,
        }
    }

    pub(crate) fn error(self) -> Error {
        incomplete(match self {
            BoardNeed::Advert => "a job with its advert",
            BoardNeed::Organisation => "your organisation's name",
            BoardNeed::Place => "the town or region of a job that is not remote",
        })
    }
}

fn incomplete(needs: &str) -> Error {
    let message = format!("a job board needs {needs}");
    Error::new(Exit::Usage, message, "add what is missing, and post it again: `knack job save FILE --town TOWN --replace N`, `knack inquiry organisation`")
        .with_code(Code::BOARD_INCOMPLETE)
}

/// A posting that the hub of this home hosts.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct HostedPostingRow {
    /// Names it across renewals and edits.
    #[schemars(with = "String")]
    pub key: PublicKey,
    /// Its title.
    pub title: String,
    /// Whether it is a job, and not a course.
    pub is_job: bool,
    /// The name that its organisation states.
    pub organisation: Option<String>,
    /// That organisation's DID.
    #[schemars(with = "String")]
    pub by: Did,
    /// The member's pseudonym, or the employer's node key.
    #[schemars(with = "String")]
    pub owner: PublicKey,
    /// When the hub's last lease of it ends.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub ends: Timestamp,
    /// Whether the job board shows it.
    pub is_on_board: bool,
}

/// A part of a hub's job board.
#[derive(Debug, Serialize, Deserialize)]
pub struct BoardPage {
    pub jobs: Vec<Listing>,
    /// The employer of each.
    #[serde(default)]
    pub parties: Vec<Party>,
    /// When each was posted or last edited.
    #[serde(default)]
    pub edited: Vec<Timestamp>,
    /// Where the next page begins, if there is one.
    pub next: Option<PublicKey>,
}

/// All that a hub's board depends on. Members' requests do not change it.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BoardRevision {
    pub postings: u64,
    /// Of the hub's own home, which has the trust list.
    pub home: u64,
    pub approval: knackmesh_protocol::hub::moderation::Approval,
    /// Partners' directories expire by the day.
    pub day: u64,
}

/// A job on a hub's board.
#[derive(Debug, Serialize, Deserialize)]
pub struct BoardJob {
    pub listing: Listing,
    #[serde(default)]
    pub party: Party,
    pub text: String,
    /// The partner from whose board it is.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub partner: Option<PartnerBoard>,
}

/// A partner's job board.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct PartnerBoard {
    pub name: String,
    /// The origin of its site.
    pub site: String,
}

/// A part of the partners' jobs on a hub's board, in no order.
#[derive(Debug, Serialize, Deserialize)]
pub struct PartnerJobs {
    pub jobs: Vec<(Listing, Party, PartnerBoard)>,
    /// Where the next part begins, if there is one.
    pub next: Option<(PublicKey, PublicKey)>,
}

/// What a hub should have of an own posting.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct HostingDuty {
    pub hub: NodeId,
    pub version: Version,
    /// Whether the hub's operator has removed this version.
    pub is_removed: bool,
}

/// [`Hosted`], as its owner computes it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Version {
    pub posting: PublicKey,
    pub last: u64,
    pub board: bool,
}

impl From<&Hosted> for Version {
    fn from(hosted: &Hosted) -> Self {
        Version { posting: hosted.posting, last: hosted.last, board: hosted.board }
    }
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct HostingDuties {
    /// Whether the home has ever posted anything.
    pub has_posted: bool,
    pub open: Vec<HostingDuty>,
    pub withdrawn: Vec<WithdrawnPosting>,
}

/// A posting that is withdrawn, and that its hub may still renew or its readers still hold.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WithdrawnPosting {
    pub hub: NodeId,
    pub posting: PublicKey,
    pub title: String,
    pub ends: Timestamp,
    /// The greatest sequence that was signed for it.
    #[serde(default)]
    pub last: u64,
    /// Whether its hub has stopped hosting it.
    #[serde(default)]
    pub is_confirmed: bool,
}

/// What a hub answered about a version of a posting.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HostingReceipt {
    pub version: Version,
    pub state: HostingState,
    pub problem: Option<String>,
    /// The origin of the hub's site, if that has a job board.
    pub site: Option<String>,
    /// Whether it waits for the operator's approval.
    #[serde(default)]
    pub is_held: bool,
}

/// How far a hub's list of postings was read.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ListCursor {
    pub hub: NodeId,
    pub region: Option<Region>,
    pub after: u64,
    /// When the list was begun from its start.
    pub begun: Timestamp,
    /// When the hub was last asked.
    pub asked: Timestamp,
    /// Whether that reached the end of the list.
    pub is_complete: bool,
    /// Whether the hub did not answer.
    pub has_failed: bool,
}
