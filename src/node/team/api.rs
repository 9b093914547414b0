//! What sponsors and members of teams ask of their nodes, and what they are told.

use std::{fmt, str::FromStr};

use knackmesh_protocol::{
    growth::{Gain, Need},
    id::{Id, NodeId},
    key::Did,
    skill::{Level, SkillId},
    team::{State, Why},
    time::Timestamp,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{Code, Standing, rfc3339, schemas};

crate::api::method::operations! {
    team::contract, team::contract::awards, team::contract::completion, team::contract::report, team::node,
    team::replication, team::sponsorship,
}

impl Code {
    /// The home holds no such contract.
    pub const CONTRACT_NOT_FOUND: Code = Code::new("contract_not_found");
    /// The contract has not arrived from the sponsor's node yet.
    pub const CONTRACT_PENDING: Code = Code::new("contract_pending");
    /// The state of the contract, or the owner's position in it, does not allow the step.
    pub const CONTRACT_STEP_REFUSED: Code = Code::new("contract_step_refused");
    /// No credential of the holder proves what a seat needs.
    pub const SEAT_UNPROVEN: Code = Code::new("seat_unproven");
}

/// What a sponsor proposes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Proposal {
    /// What is to be done.
    pub title: String,
    /// Seats: a name, what it needs, and what it gives.
    pub seats: Vec<(String, Vec<Need>, Vec<Gain>)>,
    /// Whose credentials count.
    pub issuers: Vec<Did>,
    /// How many members must agree that it succeeded.
    pub quorum: u8,
    /// Until when.
    pub ends: Timestamp,
}

/// By what somebody finds a contract: its id, and a node that holds it. It is written `ID@PEER`.
///
/// A member's ends in `/HUB`, which `Hubs::note_invitation` reads.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Invitation {
    /// The contract.
    pub contract: Id,
    /// The node.
    pub node: NodeId,
}

/// Not an invitation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("an invitation is what `knack team new` printed: ID@PEER, whole")]
pub struct NotAnInvitation;

impl fmt::Display for Invitation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}@{}", self.contract, self.node)
    }
}

impl FromStr for Invitation {
    type Err = NotAnInvitation;

    fn from_str(text: &str) -> Result<Self, NotAnInvitation> {
        let (contract, node) = text.trim().split_once('@').ok_or(NotAnInvitation)?;
        let contract = contract.parse().map_err(|_| NotAnInvitation)?;
        Ok(Invitation {
            contract,
            node: crate::api::hub::requests::node_and_hub(node).ok_or(NotAnInvitation)?.0,
        })
    }
}

/// A contract in short.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct ContractRow {
    /// Its id.
    #[schemars(with = "String")]
    pub id: Id,
    /// What is to be done.
    pub title: String,
    /// What the owner of this home is in it.
    pub own: Position,
    /// How it stands.
    #[schemars(with = "schemas::ContractState")]
    pub state: State,
    /// Seats that hold.
    pub filled: usize,
    /// All seats.
    pub seats: usize,
    /// Until when it can succeed.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub ends: Timestamp,
}

/// What somebody is in a contract.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[schemars(rename = "ContractPosition")]
pub enum Position {
    /// Who signed it.
    Sponsor,
    /// Who has a seat.
    Member,
    /// Who asks for one.
    Applicant,
    /// Who has read it.
    Invited,
}

impl fmt::Display for Position {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(match self {
            Position::Sponsor => "sponsor",
            Position::Member => "member",
            Position::Applicant => "applicant",
            Position::Invited => "invited",
        })
    }
}

/// How a contract stands, and why.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Contract")]
pub struct ContractReport {
    /// In short.
    #[serde(flatten)]
    pub row: ContractRow,
    /// What its state means, and what to do next.
    pub because: String,
    /// Who signed it.
    #[schemars(with = "String")]
    pub sponsor: Did,
    /// Whose credentials count: DIDs, and names by the own trust list.
    pub issuers: Vec<Named>,
    /// How many members must agree that it succeeded.
    pub quorum: usize,
    /// Whether the sponsor has said that it is done.
    pub finished: bool,
    /// Who agreed.
    #[schemars(with = "Vec<String>")]
    pub agreed: Vec<Did>,
    /// The seats.
    pub places: Vec<Seating>,
    /// By what others join.
    pub invitation: String,
    /// What the owner of this home was awarded, by the ids of credentials.
    #[schemars(with = "Vec<String>")]
    pub awarded: Vec<Id>,
}

/// Somebody, and what the owner of this home calls them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "NamedDid")]
pub struct Named {
    /// Who.
    #[schemars(with = "String")]
    pub did: Did,
    /// The name.
    pub name: Option<String>,
}

/// A seat, and who has it or asks for it.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Seat")]
pub struct Seating {
    /// What it is called.
    pub name: String,
    /// What it needs.
    pub needs: Vec<NeedRow>,
    /// What it gives, as `Skill 4`.
    pub gains: Vec<String>,
    /// Who has it.
    pub member: Option<Named>,
    /// Why it does not hold; null where it does.
    #[schemars(with = "Option<schemas::SeatFault>")]
    pub why: Option<Why>,
    /// The same in words.
    pub because: String,
    /// Who asks for it, those who fit first.
    pub applicants: Vec<Applicant>,
}

/// What a seat needs.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "SeatNeed")]
pub struct NeedRow {
    /// As `Skill 4`, or `One or Other 4`.
    pub need: String,
    /// The credential of the owner's that proves it, where one does.
    pub yours: Option<String>,
}

/// Who asks for a seat.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "SeatApplicant")]
pub struct Applicant {
    /// Who.
    pub who: Named,
    /// The credentials shown.
    pub shows: Vec<String>,
    /// Why they do not do; null where they do.
    #[schemars(with = "Option<schemas::SeatFault>")]
    pub why: Option<Why>,
    /// The same in words.
    pub because: String,
}

/// How it went, as a sponsor states it. With nothing stated, the seats give what the contract says.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ResultOrder {
    /// The result in words, which the awards repeat.
    pub text: String,
    /// The level that every member reached.
    pub level: Option<Level>,
    /// Seats, by name or number, whose members reached another.
    pub seats: Vec<(String, Level)>,
}

/// A contract, and how it went.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct ContractDetails {
    /// How it stands.
    #[serde(flatten)]
    pub report: ContractReport,
    /// How it went.
    #[serde(flatten)]
    pub completion: Completion,
}

impl ContractDetails {
    #[doc(hidden)]
    pub fn new(report: ContractReport, completion: Completion) -> Self {
        ContractDetails { report, completion }
    }
}

/// A contract's result, and its awards.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "ContractCompletion")]
pub struct Completion {
    /// What the members are asked to agree to, or have agreed to; null where the sponsor has stated none.
    pub result: Option<StatedResult>,
    /// The credentials that the sponsor has issued.
    pub awards: Vec<AwardRow>,
    /// For the sponsor, whether awards that it issues now can be revoked. That takes a site or a hub for status lists.
    pub revocable: Option<bool>,
}

/// How it went, by the sponsor's word.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "ContractResult")]
pub struct StatedResult {
    /// What a member names to agree to it.
    #[schemars(with = "String")]
    pub id: Id,
    /// In words; it may be empty.
    pub text: String,
    /// For each seat the level that its member reached; null where the contract's levels apply.
    #[schemars(with = "Vec<Option<schemas::Level>>")]
    pub levels: Vec<Option<Level>>,
}

/// A credential that a member was awarded.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "ContractAward")]
pub struct AwardRow {
    /// The id by which its sponsor revokes it.
    pub id: String,
    /// The seat's name.
    pub seat: String,
    /// The member.
    pub to: Named,
    /// What it states, as `Skill 4`.
    pub gains: Vec<String>,
    /// The URIs of those skills.
    #[serde(default)]
    #[schemars(with = "Vec<String>")]
    pub skills: Vec<SkillId>,
    /// The level that it states for all of them.
    #[serde(default)]
    #[schemars(with = "Option<schemas::Level>")]
    pub level: Option<Level>,
    /// Whether it is revoked, as far as this home knows.
    pub standing: Standing,
}

/// What a front end needs to show a contract in its reader's language.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Staffing {
    pub seats: Vec<knackmesh_protocol::team::Seat>,
    /// By an applicant's DID, the pseudonym that proved to be theirs in answer to an inquiry of this home.
    pub views: std::collections::BTreeMap<String, String>,
    /// By an applicant's DID, the name that they gave in a conversation that invited them to this project.
    pub names: std::collections::BTreeMap<String, String>,
    /// The number of the sponsor's newest request to the owner, and the host that it names.
    pub request: Option<(u64, Option<String>)>,
    /// Whether the owner's awards are in her published profile.
    pub is_published: bool,
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn an_invitation_is_read_as_it_is_written_and_never_in_part() {
        let text = format!("{}@12D3KooWJWoaqZhDaoEFshF7Rh1bpY9ohihFhzcW6d69Lr2NASuq", Id([7; 32]));
        let invitation: Invitation = text.parse().unwrap();
        assert_eq!(invitation.to_string(), text);
        assert_eq!(format!(" {text}\n").parse::<Invitation>().unwrap(), invitation);
        for at in 0..text.len() {
            assert!(text[..at].parse::<Invitation>().is_err(), "{at}");
            assert!(text[at + 1..].parse::<Invitation>().is_err(), "{at}");
        }
    }
}
