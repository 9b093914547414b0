//! How conversations travel through hubs: where a searcher finds the member, and under which key a member answers.
//!
//! A conversation without a route is delivered directly.

use knackmesh_protocol::{
    hub::HubAddress,
    id::{Id, NodeId},
    inquiry::Inquiry,
    key::PublicKey,
    signed::Signed,
    time::Timestamp,
    wire,
};
use rusqlite::params;
use serde::{Deserialize, Serialize, de::DeserializeOwned};

use crate::{Inquiries, Parcel, StoreError, integer, natural};

/// `other` is the other party's key. A route outlives its inquiry until `kept_until`, for erasure requests.
pub(crate) const TABLES: &str = "
    create table routes (
        number integer primary key, inquiry blob not null unique, sent integer not null, other blob not null,
        kept_until integer not null, value blob not null
    ) strict;
    create index routes_by_other on routes (other);";

/// What lets one conversation be handled without reading the others.
pub(crate) const INDEXES: &str = "
    alter table parcels add column inquiry blob;
    create index parcels_by_inquiry on parcels (inquiry);
    create index if not exists inquiries_unread on inquiries (sent, waits) where news = 1;";

/// Where a summary says that its holder is reached.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Location {
    pub sequence: u64,
    pub node: NodeId,
    pub is_hub: bool,
}

/// The route of an inquiry that this home sent.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SearcherRoute {
    pub inquiry: Id,
    pub view: PublicKey,
    /// The hubs of the member's last message; before that, the first hub that a summary named.
    pub hubs: Vec<HubAddress>,
    /// By the view's newest summary.
    pub newest: Location,
    /// Until when an answer or a message is expected.
    pub open_until: Timestamp,
    /// Until when anything can come, such as an erasure request.
    pub until: Timestamp,
    /// When the member last asked for erasure, by the member's clock.
    pub withdrawn: Option<Timestamp>,
}

impl SearcherRoute {
    /// Every hub at which the member may be.
    pub fn all_hubs(&self) -> Vec<HubAddress> {
        let Location { node, is_hub, .. } = &self.newest;
        let is_new = *is_hub && self.hubs.iter().all(|hub| hub.node != *node);
        self.hubs.iter().cloned().chain(is_new.then(|| HubAddress::of(node.clone()))).collect()
    }
}

/// The route of an inquiry that this home received.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MemberRoute {
    pub inquiry: Id,
    pub searcher: PublicKey,
    /// The searcher's node.
    pub node: NodeId,
    /// The hub through which the searcher last wrote, or that it was last told of.
    pub hub: NodeId,
    /// The hubs at which the searcher's node takes requests.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub searcher_hubs: Vec<NodeId>,
    /// Absent until the searcher has sent a sealed message.
    pub conversation: Option<PublicKey>,
    /// Whether the inquiry reached the hub unsealed.
    pub came_unsealed: bool,
    /// Until when the searcher may hold something that the owner wrote; absent before the first answer.
    pub kept_until: Option<Timestamp>,
    /// When a hub last took an erasure request.
    pub erasure_at_hub: Option<Timestamp>,
}

impl MemberRoute {
    /// The route of an inquiry that came through `hub`; `None` for one that invites no answer.
    pub fn of(inquiry: &Signed<Inquiry>, hub: NodeId) -> Option<MemberRoute> {
        Some(MemberRoute {
            inquiry: inquiry.id(),
            searcher: inquiry.body().seeker(),
            node: inquiry.body().invitation()?.node.clone(),
            hub,
            searcher_hubs: Vec::new(),
            conversation: None,
            came_unsealed: false,
            kept_until: None,
            erasure_at_hub: None,
        })
    }
}

impl MemberRoute {
    /// Whether answers wait until the searcher has upgraded, and repeats its inquiry sealed.
    pub fn is_unsealed(&self) -> bool {
        self.came_unsealed && self.conversation.is_none()
    }
}

impl Inquiries {
    /// The queued messages of one conversation, oldest first.
    #[doc(hidden)]
    pub fn parcels_of(&self, inquiry: Id) -> Result<Vec<(u64, Parcel)>, StoreError> {
        let sql = "select number, unseal(value) from parcels where inquiry = ?1 order by number";
        self.0.numbered("parcels", sql, [&inquiry.0[..]])
    }

    /// The numbers of the sent inquiries that have news.
    #[doc(hidden)]
    pub fn unread_sent(&self) -> Result<Vec<u64>, StoreError> {
        self.0.rows("select number from inquiries where news = 1 and sent = 1", [], |row| {
            row.get(0).map(natural)
        })
    }

    #[doc(hidden)]
    pub fn searcher_route(&self, inquiry: Id) -> Result<Option<SearcherRoute>, StoreError> {
        Ok(self.routes("sent = 1 and inquiry = ?1", [&inquiry.0[..]])?.pop())
    }

    #[doc(hidden)]
    pub fn member_route(&self, inquiry: Id) -> Result<Option<MemberRoute>, StoreError> {
        Ok(self.routes("sent = 0 and inquiry = ?1", [&inquiry.0[..]])?.pop())
    }

    /// The routes of all sent inquiries, oldest first.
    #[doc(hidden)]
    pub fn searcher_routes(&self) -> Result<Vec<SearcherRoute>, StoreError> {
        self.routes("sent = 1", [])
    }

    #[doc(hidden)]
    pub fn routes_to_view(&self, view: &PublicKey) -> Result<Vec<SearcherRoute>, StoreError> {
        self.routes("sent = 1 and other = ?1", [&view.as_bytes()[..]])
    }

    /// The routes of the received inquiries that the owner has answered.
    #[doc(hidden)]
    pub fn answered_routes(&self) -> Result<Vec<MemberRoute>, StoreError> {
        self.routes("sent = 0 and kept_until > 0", [])
    }

    /// Those of one searcher.
    #[doc(hidden)]
    pub fn answered_routes_to(&self, searcher: &PublicKey) -> Result<Vec<MemberRoute>, StoreError> {
        self.routes("sent = 0 and kept_until > 0 and other = ?1", [&searcher.as_bytes()[..]])
    }

    fn routes<T: Serialize + DeserializeOwned>(
        &self,
        condition: &str,
        key: impl rusqlite::Params,
    ) -> Result<Vec<T>, StoreError> {
        let sql = format!("select value from routes where {condition} order by number");
        self.0.records("routes", &sql, key)
    }

    #[doc(hidden)]
    pub fn put_searcher_route(&self, route: &SearcherRoute) -> Result<(), StoreError> {
        self.put_route(route.inquiry, true, &route.view, None, &wire::encode(route))
    }

    #[doc(hidden)]
    pub fn put_member_route(&self, route: &MemberRoute) -> Result<(), StoreError> {
        self.put_route(route.inquiry, false, &route.searcher, route.kept_until, &wire::encode(route))
    }

    fn put_route(
        &self,
        inquiry: Id,
        sent: bool,
        other: &PublicKey,
        kept_until: Option<Timestamp>,
        value: &[u8],
    ) -> Result<(), StoreError> {
        let sql = "insert into routes (inquiry, sent, other, kept_until, value) values (?1, ?2, ?3, ?4, ?5)
            on conflict (inquiry) do update set kept_until = ?4, value = ?5 where sent = ?2";
        let kept_until = integer(kept_until.map_or(0, Timestamp::unix_ms));
        let row = params![&inquiry.0[..], sent, &other.as_bytes()[..], kept_until, value];
        self.0.execute(sql, row)
    }

    /// Deletes the routes of inquiries that are gone, unless an erasure request may still need them.
    #[doc(hidden)]
    pub fn tidy_routes(&self, now: Timestamp) -> Result<(), StoreError> {
        let sql = "delete from routes where kept_until <= ?1 and inquiry not in (select id from inquiries)";
        self.0.execute(sql, [integer(now.unix_ms())])
    }
}
