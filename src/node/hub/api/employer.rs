//! The hubs that an employer has joined.

use knackmesh_protocol::{hub::HubAddress, text::shown, time::Timestamp};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{Code, rfc3339, schemas};

impl Code {
    /// The hub notifies only employers whom it has invited, or is too old to notify any.
    pub const HUB_MAIL_UNINVITED: Code = Code::new("hub_mail_uninvited");
}

/// A hub that this home has joined as an employer, by an invitation or by its domain.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct JoinedHub {
    /// Its peer id.
    pub node: String,
    /// The name that its operator gave it; may be empty.
    pub name: String,
    /// Its name, else its domain, else the end of its peer id.
    #[serde(default)]
    pub label: String,
    /// Its multiaddresses.
    pub addresses: Vec<String>,
    /// When it was joined.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub joined: Timestamp,
    /// Whether it was joined by its domain, without a code. Such a hub searches only while the node is not connected to it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub guest: bool,
    /// The address that it notifies of replies and applications; empty for none.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub mail: String,
    /// Whether that address is confirmed.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub mail_confirmed: bool,
    /// An address that it has deleted: its mail server refused it, its owner unsubscribed, or the hub was restored.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mail_ended: Option<String>,
}

/// An employer's address at a hub.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Subscription {
    #[default]
    None,
    Unconfirmed(String),
    Confirmed(String),
    Ended(String),
}

/// A joined hub as it is stored.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Admission {
    pub hub: HubAddress,
    pub name: String,
    pub joined: Timestamp,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_guest: bool,
    #[serde(default)]
    pub mail: Subscription,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub offers_mail: bool,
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
    fn from(admission: Admission) -> Self {
        let (label, Admission { hub, name, joined, is_guest, mail, .. }) = (admission.label(), admission);
        let mail_confirmed = matches!(mail, Subscription::Confirmed(_));
        let (mail, mail_ended) = match mail {
            Subscription::Unconfirmed(address) | Subscription::Confirmed(address) => (address, None),
            Subscription::Ended(address) => (String::new(), Some(address)),
            Subscription::None => (String::new(), None),
        };
        JoinedHub {
            mail,
            mail_confirmed,
            mail_ended,
            label,
            node: hub.node.to_string(),
            name: shown(&name),
            addresses: hub.addresses,
            joined,
            guest: is_guest,
        }
    }
}
