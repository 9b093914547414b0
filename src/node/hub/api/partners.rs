//! A hub's partners: the operator's choices, and the steps of a greeting.

use knackmesh_protocol::{
    hub::{
        HubAddress,
        federation::{Greeting, Update},
        moderation::{Partner, PartnerTerms},
    },
    key::PublicKey,
    version::OtherVersion,
};
use serde::{Deserialize, Serialize};

use crate::api::{carried::Cbor, method::methods};

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PartnerChange {
    Choose { address: HubAddress, name: String, terms: PartnerTerms },
    Terms { hub: PublicKey, terms: PartnerTerms },
    Exclude { hub: PublicKey, keeps_partners: bool },
    Readmit { hub: PublicKey },
}

methods! {
    /// Partners, requests and exceptions, with the addresses that the hub may dial.
    ListKnownHubs "console.known_hubs" {} -> Vec<Partner> where Computer, WithoutIndex => |node, _| node.known_hubs();
    ChangePartner "console.change_partner" { change: PartnerChange } -> () where Computer, WithoutIndex
        => |node, p| node.change_partner(p.change).await;
    GetGreeting "console.greeting" {} -> Greeting where Computer, WithoutIndex => |node, _| node.moderate(|hub, table| hub.greeting(table));
    /// Takes greetings that are due. After a start, all are.
    BeginGreetings "console.begin_greetings" { most: usize, is_start: bool } -> Vec<(Partner, Greeting)>
        where Computer, WithoutIndex, Internal => |node, p| node.begin_greetings(p.most, p.is_start).await;
    /// With the answer, if there was one.
    TakeUpdate "console.take_update" { from: PublicKey, update: Option<Cbor<Update>> } -> () where Computer, WithoutIndex
        => |node, p| node.take_update(&p.from, p.update).await;
    NotePartnerVersion "console.note_partner_version" { hub: PublicKey, version: OtherVersion } -> () where Computer, WithoutIndex, Internal
        => |node, p| node.moderate(|hub, table| hub.note_version(table, &p.hub, p.version));
    NotePartnerAlarm "console.note_partner_alarm" { hub: PublicKey } -> () where Computer, WithoutIndex, Internal
        => |node, p| node.moderate(|hub, table| hub.note_alarm(table, &p.hub));
}
