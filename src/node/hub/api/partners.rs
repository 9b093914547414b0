//! A hub's partners: the operator's choices, and the steps of a greeting.

use knackmesh_protocol::{
    hub::{HubAddress, moderation::PartnerTerms},
    key::PublicKey,
};
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PartnerChange {
    Choose { address: HubAddress, name: String, terms: PartnerTerms },
    Terms { hub: PublicKey, terms: PartnerTerms },
    Exclude { hub: PublicKey, keeps_partners: bool },
    Readmit { hub: PublicKey },
}
