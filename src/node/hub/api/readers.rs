//! Who reads members' profiles at a hub, and how much.

use knackmesh_protocol::{hub::directory::Hires, key::Did, time::Timestamp};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{rfc3339, schemas};

/// Who reads members' profiles at a hub.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct HubReaders {
    /// Those that the hub lists, and those of partners that are at a limit, have a raised one or have read in 30 days.
    pub organisations: Vec<ReadingOrganisation>,
    /// The hubs that it follows.
    pub partners: Vec<ReadingPartner>,
}

/// An organisation as a reader of profiles.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ReadingOrganisation {
    /// Its DID.
    #[schemars(with = "String")]
    pub did: Did,
    /// Its name.
    pub name: String,
    /// For whom it hires.
    #[schemars(with = "schemas::Hires")]
    pub hires: Hires,
    /// Whether the operator has yet to say that.
    pub is_unanswered: bool,
    /// Whether it may read profiles.
    pub reads: bool,
    /// The partner on whose word it reads; null if the hub has confirmed it, or nobody.
    pub confirmed_by: Option<String>,
    /// By how much its limits are multiplied.
    pub factor: u32,
    /// New profiles that it has received in 30 days.
    pub received: u64,
    /// Until when a limit holds it back; null if none does.
    #[serde(with = "rfc3339::optional")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub limit_until: Option<Timestamp>,
}

/// The employers that a partner has confirmed, as readers of profiles.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ReadingPartner {
    /// The partner's peer id.
    pub peer_id: String,
    /// Its name.
    pub name: String,
    /// Whether they may read profiles.
    pub reads: bool,
    /// By how much the limit for all of them is multiplied.
    pub factor: u32,
    /// New profiles that they have received in 30 days.
    pub received: u64,
    /// Until when that limit holds them back; null if it does not.
    #[serde(with = "rfc3339::optional")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub limit_until: Option<Timestamp>,
}
