//! The wire form of a summary, for making one without credentials or consent.

use knackmesh_protocol::{
    consent::Present,
    former::Format2,
    id::Id,
    key::PublicKey,
    place::Area,
    skill::{Level, SkillId, Tier},
    summary::{Backing, Reach, Terms},
    time::Timestamp,
};
use serde::Serialize;

#[derive(Serialize)]
pub struct SummaryDraft {
    pub format: Format2,
    pub view: PublicKey,
    pub sequence: u64,
    pub issued: Timestamp,
    pub expires: Timestamp,
    pub content: ContentDraft,
    pub reach: Reach,
    pub present: Present,
    pub consent: Id,
}

#[derive(Serialize)]
pub struct ContentDraft {
    pub claims: Vec<ClaimDraft>,
    pub headline: String,
    pub terms: Terms,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub area: Option<Area>,
}

#[derive(Serialize)]
pub struct ClaimDraft {
    pub skill: SkillId,
    pub level: Level,
    pub tier: Tier,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub backing: Option<Backing>,
}
