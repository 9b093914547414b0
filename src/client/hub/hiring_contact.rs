//! Where an employer who has found a hub's cards asks that hub for a confirmation.

use knackmesh_protocol::{hub::HubAddress, id::NodeId, text::shown};
use serde::Serialize;

use super::Hubs;
use crate::api::Error;

/// What a hub says of itself. Nobody has checked it.
#[doc(hidden)]
#[derive(Clone, Debug, Serialize)]
pub struct HiringContact {
    /// Its name, or else its peer id.
    pub name: String,
    /// Where its operator is reached; may be empty.
    pub contact: String,
    /// The page of its site on which employers ask.
    pub form: Option<String>,
}

#[knackmesh_macros::boxed]
impl Hubs<'_> {
    /// Asks a hub of which only the peer id is known.
    #[doc(hidden)]
    pub async fn hiring_contact(&self, hub: NodeId) -> Result<HiringContact, Error> {
        let address = HubAddress::of(hub);
        let info = self.with_node(Box::pin(self.info_by_any_route(&address))).await?;
        let is_host = |host: &str| host.chars().all(|c| c.is_ascii_alphanumeric() || ".-:[]".contains(c));
        let site = info.address.url.filter(|url| url.strip_prefix("https://").is_some_and(is_host));
        Ok(HiringContact {
            name: if info.name.is_empty() { address.node.to_string() } else { shown(&info.name) },
            contact: shown(&info.contact),
            form: site.map(|origin| format!("{origin}/hire")),
        })
    }
}
