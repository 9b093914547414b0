//! How members hand each other what they hold: who asks names what it has, and is given the rest.

use serde::{Deserialize, Serialize};

use super::{
    result::TeamResult,
    statements::{About, Agree, Contract, Finish, Join, Roster},
};
use crate::{
    id::{Id, NodeId},
    key::SecretKey,
    limits::{TEAM_NODES_MAX, TEAM_PARTS_MAX, TEAM_TEXT_BYTES_MAX},
    signed::Signed,
};

/// The key under which a contract waits at a hub for its invitees. Whoever knows the contract's id can derive it.
pub fn invitation_key(contract: Id) -> SecretKey {
    SecretKey::from_seed(blake3::derive_key("knackmesh/1 team invitation key", &contract.0))
}

/// One thing that is held of a contract.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Part {
    /// The contract itself.
    Contract(Signed<Contract>),
    /// Somebody asks for a seat.
    Join(Signed<Join>),
    /// Who has which seat.
    Roster(Signed<Roster>),
    /// It is done.
    Finish(Signed<Finish>),
    /// It is done, and this is how it went.
    Result(Signed<TeamResult>),
    /// A member says so, too.
    Agree(Signed<Agree>),
    /// What somebody shows for a seat, made for this contract.
    Presentation(String),
    /// What an issuer says of credentials that were shown or awarded.
    StatusList(String),
    /// What a member was awarded.
    Outcome(String),
}

impl Part {
    /// That of a signed statement, or blake3 of a text.
    pub fn id(&self) -> Id {
        match self {
            Part::Contract(signed) => signed.id(),
            Part::Join(signed) => signed.id(),
            Part::Roster(signed) => signed.id(),
            Part::Finish(signed) => signed.id(),
            Part::Result(signed) => signed.id(),
            Part::Agree(signed) => signed.id(),
            Part::Presentation(text) | Part::StatusList(text) | Part::Outcome(text) => {
                Id::of(text.as_bytes())
            }
        }
    }

    /// The contract that it names; `None` for texts.
    pub fn contract(&self) -> Option<Id> {
        match self {
            Part::Contract(signed) => Some(signed.id()),
            Part::Join(signed) => Some(signed.body().contract()),
            Part::Roster(signed) => Some(signed.body().contract()),
            Part::Finish(signed) => Some(signed.body().contract()),
            Part::Result(signed) => Some(signed.body().finish().contract),
            Part::Agree(signed) => Some(signed.body().contract()),
            Part::Presentation(_) | Part::StatusList(_) | Part::Outcome(_) => None,
        }
    }

    /// In which order parts are read: what a later one is about comes first.
    pub fn rank(&self) -> u8 {
        match self {
            Part::Contract(_) => 0,
            Part::Join(_) | Part::Presentation(_) => 1,
            Part::Roster(_) => 2,
            Part::Finish(_) | Part::Result(_) => 3,
            Part::Agree(_) => 4,
            Part::Outcome(_) => 5,
            Part::StatusList(_) => 6,
        }
    }

    /// Whether it may travel.
    fn is_legal(&self) -> bool {
        match self {
            Part::Presentation(text) | Part::StatusList(text) | Part::Outcome(text) => {
                text.len() <= TEAM_TEXT_BYTES_MAX
            }
            _ => true,
        }
    }
}

/// What one who holds, or wants, a contract asks another.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "ExchangeDraft")]
pub struct Exchange {
    /// Which contract: whoever knows its id may ask for it.
    pub contract: Id,
    /// What the asking node has.
    pub has: Vec<Id>,
    /// What the other one lacked when it was asked before.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub parts: Vec<Part>,
    /// Nodes that hold this contract, as far as the asking one knows.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub nodes: Vec<NodeId>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ExchangeDraft {
    contract: Id,
    has: Vec<Id>,
    #[serde(default)]
    parts: Vec<Part>,
    #[serde(default)]
    nodes: Vec<NodeId>,
}

/// The answer.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "AnswerDraft")]
pub struct Answer {
    /// What the asking node lacks, as many as fit.
    pub parts: Vec<Part>,
    /// What the answering node lacks of that which the asking one has.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub lacks: Vec<Id>,
    /// Nodes that hold this contract, as far as the answering one knows.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub nodes: Vec<NodeId>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct AnswerDraft {
    parts: Vec<Part>,
    #[serde(default)]
    lacks: Vec<Id>,
    #[serde(default)]
    nodes: Vec<NodeId>,
}

/// Too much of something.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("of a contract there are at most {TEAM_PARTS_MAX} parts and {TEAM_NODES_MAX} nodes")]
pub struct TooMuch;

fn bounded(ids: &[Id], parts: &[Part], nodes: &[NodeId]) -> Result<(), TooMuch> {
    let is_bounded =
        ids.len() <= TEAM_PARTS_MAX && parts.len() <= TEAM_PARTS_MAX && nodes.len() <= TEAM_NODES_MAX;
    if is_bounded && parts.iter().all(Part::is_legal) { Ok(()) } else { Err(TooMuch) }
}

impl TryFrom<ExchangeDraft> for Exchange {
    type Error = TooMuch;

    fn try_from(ExchangeDraft { contract, has, parts, nodes }: ExchangeDraft) -> Result<Self, TooMuch> {
        bounded(&has, &parts, &nodes)?;
        Ok(Exchange { contract, has, parts, nodes })
    }
}

impl TryFrom<AnswerDraft> for Answer {
    type Error = TooMuch;

    fn try_from(AnswerDraft { parts, lacks, nodes }: AnswerDraft) -> Result<Self, TooMuch> {
        bounded(&lacks, &parts, &nodes)?;
        Ok(Answer { parts, lacks, nodes })
    }
}
