//! Hubs: using one as a member, writing to its members, and running one.

mod account_mails;
mod alerts;
mod backups;
pub(crate) mod contacts;
pub(crate) mod diagnosis;
pub(crate) mod employer;
pub(crate) mod errand;
pub(crate) mod exchange;
pub(crate) mod gateway;
pub(crate) mod health;
mod held;
#[doc(hidden)]
pub mod hiring_contact;
pub(crate) mod location;
pub(crate) mod mail_texts;
mod membership;
mod moves;
mod notifications;
mod observing;
mod operation;
pub(crate) mod outbox;
mod outside;
pub(super) mod pacing;
mod phone;
mod postings;
pub(crate) mod reading;
mod recovery;
pub(crate) mod relocation;
pub(crate) mod requests;
mod search;
mod series;
pub mod set_up;
mod sponsorship;
pub(crate) mod stopped;
mod subscription;
mod syndication;
#[doc(hidden)]
pub mod systemd;
pub(crate) mod transport;
mod trends;
mod trial;
pub(crate) mod unit;

pub(crate) use self::set_up::{Origin, is_mail_address, plan_https};
pub(crate) use self::unit::write_service;
use super::Client;
pub use crate::api::hub::{
    employer::JoinedHub,
    membership::{HubChange, HubJoined, HubLeft, HubList, HubRole, HubRow, UseHub},
    operation::{HubStatus, Invitation},
    search::{HubOutcome, HubSearch},
    series::{HubReceipt, SignedAnew},
    site::{CertificateSource, InvitationLink, SetUp, SetUpReport},
};
pub use crate::api::jobs::hosting::HostedPostingRow;

/// Using a hub, and running one.
///
/// ```no_run
/// # mod knackmesh { pub use knackmesh_client::{self as client, Client}; pub use knackmesh_node::*; }
/// # async fn example(client: knackmesh::Client) -> Result<(), knackmesh::api::Error> {
/// use knackmesh::client::hub::UseHub;
///
/// let joined = client.hub().use_hub(&UseHub::new("https://guild.example/join#CODE")).await?;
/// println!("{} keeps your messages", joined.hub.name);
/// # Ok(()) }
/// ```
#[derive(Clone, Copy, Debug)]
pub struct Hubs<'a> {
    pub(super) client: &'a Client,
}
