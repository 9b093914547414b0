//! The list of hubs that an employer has joined.

use knackmesh_protocol::{id::NodeId, limits::JOINED_HUBS_MAX};

use crate::{
    api::{
        Error, Exit,
        hub::employer::{Admission, Subscription},
    },
    open_home::OpenHome,
    store::records::{self, Key},
};

const SETTING: Key<Vec<Admission>> = records::JOINED_HUBS.of();

#[knackmesh_macros::operations]
impl OpenHome {
    /// Those of them that have admitted this node by a code.
    #[operation(name = ListJoinedHubs)]
    pub(crate) fn joined_hubs(&self) -> Result<Vec<Admission>, Error> {
        Ok(self.all_joined_hubs()?.into_iter().filter(|joined| !joined.is_guest).collect())
    }

    /// Those, and the hubs that it has joined as a guest.
    #[operation(name = ListAllJoinedHubs)]
    pub(crate) fn all_joined_hubs(&self) -> Result<Vec<Admission>, Error> {
        Ok(self.store.get(SETTING)?.unwrap_or_default())
    }

    pub(crate) fn note_offer_of_mail(&self, node: &NodeId, offers_mail: bool) -> Result<(), Error> {
        let mut hubs = self.all_joined_hubs()?;
        for known in hubs.iter_mut().filter(|known| known.hub.node == *node) {
            known.offers_mail = offers_mail;
        }
        Ok(self.store.put(SETTING, &hubs)?)
    }

    /// Adds a hub, or updates its name and addresses.
    pub(crate) fn add_joined_hub(&self, admission: Admission) -> Result<(), Error> {
        let mut hubs = self.all_joined_hubs()?;
        if !admission.is_guest
            && hubs.iter().all(|known| known.is_guest || known.hub.node != admission.hub.node)
        {
            self.follow_on_joining(&admission.hub.node)?;
        }
        match hubs.iter_mut().find(|known| known.hub.node == admission.hub.node) {
            Some(known) => *known = Admission { joined: known.joined, mail: known.mail.clone(), ..admission },
            None => hubs.push(admission),
        }
        if hubs.len() > JOINED_HUBS_MAX {
            let message = format!("an employer joins at most {JOINED_HUBS_MAX} hubs");
            return Err(Error::new(Exit::Refused, message, "leave one with `knack hub join --leave HUB`"));
        }
        Ok(self.store.put(SETTING, &hubs)?)
    }

    #[operation(Computer)]
    pub(crate) fn set_subscription(&self, node: NodeId, mail: Subscription) -> Result<(), Error> {
        let mut hubs = self.all_joined_hubs()?;
        hubs.iter_mut().filter(|known| known.hub.node == node).for_each(|known| known.mail = mail.clone());
        Ok(self.store.put(SETTING, &hubs)?)
    }

    pub(crate) fn remove_joined_hub(&self, node: &NodeId) -> Result<(), Error> {
        let mut hubs = self.all_joined_hubs()?;
        hubs.retain(|known| known.hub.node != *node);
        Ok(self.store.put(SETTING, &hubs)?)
    }
}
