//! What an operator asks of the hub.

use knackmesh_protocol::{
    hub::{
        moderation::{Measure, Ruling},
        rules::Invited,
    },
    key::PublicKey,
};

use super::server::Server;
use crate::{
    api::{
        Error, Exit,
        hub::operation::{HubStatus, Invitation},
    },
    clock::now,
    home::HomeError,
    hub_settings::HubSettings,
    runtime::Node,
    socket,
    store::Store,
};

#[knackmesh_macros::operations]
impl Node {
    /// The hub of this home, also while its node does not run.
    pub(super) fn operated_hub(&mut self) -> Result<(&mut Server, &Store), Error> {
        if self.hub_server.is_none() && self.network.is_none() {
            self.load_hub()?;
        }
        Ok((self.hub_server.as_mut().ok_or_else(no_hub)?, &self.own.store))
    }

    pub(super) fn require_running_hub(&self) -> Result<(), Error> {
        self.network.as_ref().ok_or_else(socket::stopped)?;
        self.hub_server.as_ref().map(drop).ok_or_else(no_hub)
    }

    /// Applies `hub.toml`.
    #[operation(Computer, Capacity, role = Owner)]
    pub(crate) async fn reload_hub(&mut self) -> Result<(), Error> {
        let settings = HubSettings::load(&self.own.home)?.ok_or_else(no_hub)?;
        self.own.store.seal(&self.own.home);
        if self.network.is_some() && self.serves_index() != settings.index.serve {
            let message =
                "the settings are saved, but a running node cannot begin or cease to be an index hub";
            return Err(Error::new(Exit::Refused, message, "restart the node"));
        }
        self.apply_hub_settings(settings);
        if self.network.is_some() {
            self.set_index_role();
        }
        self.refresh_hub_addresses().await;
        self.post.exchange.reset();
        self.ring_workspaces()
    }

    #[operation(name = GetHubStatus, Computer, role = Issuer)]
    pub(crate) async fn hub_status(&mut self) -> Result<HubStatus, Error> {
        let running = self.network.is_some();
        let turned_away = self.turned_away().await.0;
        let (index, index_hubs) = (self.index_status(), self.index_hub_rows());
        let (server, store) = self.operated_hub()?;
        Ok(HubStatus { turned_away, index, index_hubs, ..server.status(store, running)? })
    }

    #[operation(Computer, role = Owner)]
    pub(crate) fn create_invitation(
        &mut self,
        uses: u32,
        valid_ms: u64,
        for_employers: bool,
    ) -> Result<Invitation, Error> {
        let (server, store) = self.operated_hub()?;
        if uses == 0 || valid_ms == 0 {
            let hint = "allow at least one use, for some time";
            return Err(Error::new(Exit::Usage, "nobody could use this invitation", hint));
        }
        let mut random = [0; 16];
        crate::system::random::fill(&mut random).map_err(HomeError::Random)?;
        let invited = if for_employers { Invited::Employers } else { Invited::Members };
        let expires = now().plus_ms(valid_ms);
        let code = server.transact(store, |hub, table| hub.invite(table, random, invited, uses, expires))?;
        Ok(Invitation { code, uses, expires, for_employers })
    }

    #[operation(Computer, role = Owner)]
    pub(crate) async fn remove_mailbox(&mut self, member: PublicKey) -> Result<(), Error> {
        let (server, store) = self.operated_hub()?;
        if !server.hub.has_mailbox(&store.mailboxes(), &member)? {
            let hint = "name the member's pseudonym, as search results show it";
            return Err(Error::new(Exit::Refused, "this hub has no such mailbox", hint));
        }
        let subject = crate::api::search::number::person(&member.to_string());
        self.rule(&Ruling { subject, ..by_command(Measure::Erase(member)) }).await.map(drop)
    }
}

/// A ruling by a method of an earlier release, which has no reason.
pub(super) fn by_command(measure: Measure) -> Ruling {
    Ruling { measure, by: String::new(), reason: String::new(), subject: String::new(), case: None }
}

fn no_hub() -> Error {
    let hint = "set one up with `knack hub set-up DOMAIN`, or restart the node with `knack up --hub`";
    Error::new(Exit::Usage, "this home runs no hub", hint)
}
