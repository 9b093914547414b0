//! What a client reads before it asks hubs, and what it reports of their answers.

use std::time::Duration;

use knackmesh_protocol::id::NodeId;
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use crate::{
    api::{
        Error,
        hub::{
            employer::Admission,
            membership::{Change, Membership},
        },
    },
    open_home::OpenHome,
};

/// For how long a hub that has answered over HTTPS counts as connected. It is greeted twice in that time.
pub(crate) const HTTPS_CONTACT: Duration = Duration::from_secs(11 * 60);

/// The hubs of a home: all that is needed to choose the route and the key of an order.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct OwnHubs {
    pub memberships: Vec<Membership>,
    pub joined: Vec<Admission>,
}

/// What a request has shown of a hub.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum HubNote {
    Membership(Change),
    /// Whether a joined hub sends e-mails.
    OffersMail(bool),
    /// Whether it answers over HTTPS.
    Https(bool),
    /// It did not answer an employer in time.
    Silent,
}

#[knackmesh_macros::operations]
impl OpenHome {
    #[operation(name = GetOwnHubs)]
    pub(crate) fn own_hubs(&self) -> Result<OwnHubs, Error> {
        Ok(OwnHubs { memberships: self.memberships()?, joined: self.all_joined_hubs()? })
    }

    #[operation(role = Anyone)]
    pub(crate) fn note_hubs(&mut self, notes: Vec<(NodeId, HubNote)>) -> Result<(), Error> {
        for (hub, note) in notes {
            match note {
                HubNote::Membership(change) => self.change_membership(&hub, change)?,
                HubNote::OffersMail(offers_mail) => self.note_offer_of_mail(&hub, offers_mail)?,
                HubNote::Silent => self.note_silence(hub)?,
                HubNote::Https(is_reached) => {
                    self.over_https.retain(|other, at| *other != hub && at.elapsed() < HTTPS_CONTACT);
                    self.over_https.extend(is_reached.then(|| (hub, Instant::now())));
                }
            }
        }
        Ok(())
    }
}
