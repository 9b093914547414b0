//! Cards: what strangers get of a hub's members. They are no results.

use knackmesh_protocol::{skill::SkillId, terms::Region};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The cards of one hub whose profiles the searcher did not read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct HubCards {
    /// The hub's peer id.
    pub node: String,
    /// Its name or domain if this home knows it, else the end of its peer id.
    pub label: String,
    /// Its cards that match, best first.
    pub cards: Vec<CardRow>,
}

/// A member's occupation, country and a few skills, all self-declared. It does not lead to her profile.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "MemberCard")]
pub struct CardRow {
    /// Its key, by which it is invited to apply.
    pub card: String,
    /// The occupation, licences and skills, as URIs.
    #[schemars(with = "Vec<String>")]
    pub skills: Vec<SkillId>,
    /// Their labels, in the same order.
    pub labels: Vec<String>,
    /// Her country.
    #[schemars(with = "Option<String>")]
    pub region: Option<Region>,
}
