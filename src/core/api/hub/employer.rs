//! The hubs that an employer has joined.

use knackmesh_protocol::{hub::HubAddress, id::NodeId, text::shown, time::Timestamp};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{method::methods, rfc3339, schemas};

/// A hub that this home has joined as an employer, by an invitation or by its domain.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct JoinedHub {
    /// Its peer id.
    pub node: String,
    /// The name that its operator gave it; may be empty.
    pub name: String,
    /// Its multiaddresses.
    pub addresses: Vec<String>,
    /// When it was joined.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub joined: Timestamp,
    /// Whether it was joined by its domain, without a code. Such a hub searches only while the node is not connected to it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub guest: bool,
}

/// A joined hub as it is stored.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Admission {
    pub hub: HubAddress,
    pub name: String,
    pub joined: Timestamp,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_guest: bool,
}

impl Admission {
    pub fn is_at(&self, domain: &str) -> bool {
        super::membership::domain_of(&self.hub).is_some_and(|own| own.eq_ignore_ascii_case(domain))
    }

    /// Its name, else its domain, else the end of its peer id.
    pub fn label(&self) -> String {
        shown(&super::membership::label_of(&self.hub, &self.name))
    }
}

impl From<Admission> for JoinedHub {
    fn from(Admission { hub, name, joined, is_guest }: Admission) -> Self {
        JoinedHub {
            node: hub.node.to_string(),
            name: shown(&name),
            addresses: hub.addresses,
            joined,
            guest: is_guest,
        }
    }
}

methods! {
    /// The joined hubs, oldest first.
    ListAllJoinedHubs "list_all_joined_hubs" {} -> Vec<Admission>;
    /// Those of them that have admitted this node by a code.
    ListJoinedHubs "list_joined_hubs" {} -> Vec<Admission>;
    /// Remembers a hub that has admitted this node, and connects to it.
    AddJoinedHub "add_joined_hub" { admission: Admission } -> ();
    /// Forgets a joined hub.
    RemoveJoinedHub "remove_joined_hub" { node: NodeId } -> ();
}
