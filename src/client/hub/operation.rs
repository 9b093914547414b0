//! Running a hub.

use std::{net::IpAddr, time::Duration};

use knackmesh_protocol::{key::PublicKey, wire};

use super::Hubs;
use crate::{
    api::{
        Error, Exit,
        carried::Bytes,
        hub::{
            AnswerRequest, CreateInvitation, GetHubStatus, ListMemberships, ReloadHub, RemoveMailbox,
            SettleMail,
            membership::Membership,
            operation::{HubStatus, Invitation, MailOutcome},
        },
    },
    clock::Zone,
    hub_settings::HubSettings,
};

#[knackmesh_macros::boxed]
impl Hubs<'_> {
    /// Makes this home a hub, or changes its settings. A running node applies them at once, except for `https` and `audience`.
    ///
    /// # Errors
    /// When a setting is out of bounds, the home is a member of a hub, or the audience of a running node changes.
    pub async fn serve(&self, settings: &HubSettings) -> Result<(), Error> {
        self.require_no_membership().await?;
        settings.save(self.client.home()?)?;
        self.client.home()?.follow_hub_zone();
        self.client.call(ReloadHub {}).await
    }

    /// Makes this home a hub with the default settings from the next start of its node, unless it is one.
    #[doc(hidden)]
    pub async fn serve_by_default(&self) -> Result<(), Error> {
        let home = self.client.home()?;
        if HubSettings::load(home)?.is_none() {
            self.require_no_membership().await?;
            let time_zone = Some(Zone::of_machine()).filter(Zone::is_regional);
            HubSettings { time_zone, ..HubSettings::default() }.save(home)?;
        }
        Ok(())
    }

    /// A member's node listens nowhere.
    async fn require_no_membership(&self) -> Result<(), Error> {
        if self.client.call(ListMemberships {}).await?.iter().any(Membership::is_used) {
            let hint = "give the hub a home of its own with --home DIR";
            return Err(Error::new(Exit::Refused, "this home is a member of a hub, and cannot be one", hint));
        }
        Ok(())
    }

    /// How the hub of this home stands.
    ///
    /// # Errors
    /// When the home is no hub.
    pub async fn status(&self) -> Result<HubStatus, Error> {
        self.client.call(GetHubStatus {}).await
    }

    /// Creates a code with which `uses` members, or employers, can join.
    ///
    /// # Errors
    /// When the home is no hub, or the code could never be used.
    pub async fn invite(
        &self,
        uses: u32,
        valid_for: Duration,
        for_employers: bool,
    ) -> Result<Invitation, Error> {
        let valid_ms = u64::try_from(valid_for.as_millis()).unwrap_or(u64::MAX);
        self.client.call(CreateInvitation { uses, valid_ms, for_employers }).await
    }

    /// Deletes a member's mailbox and leases.
    ///
    /// # Errors
    /// When the home is no hub, or has no such mailbox.
    pub async fn remove(&self, member: PublicKey) -> Result<(), Error> {
        self.client.call(RemoveMailbox { member }).await
    }

    /// The response to the body of `POST /hub/2`.
    #[doc(hidden)]
    pub async fn answer(&self, request: &[u8], from: IpAddr) -> Result<Vec<u8>, Error> {
        let asked = AnswerRequest { request: Bytes(request.to_vec()), from };
        Ok(wire::encode(&self.client.call(asked).await?.0))
    }

    pub(crate) async fn settle_mail(&self, number: u64, outcome: MailOutcome) -> Result<(), Error> {
        let is_sent = matches!(outcome, MailOutcome::Sent);
        self.client.call(SettleMail { number, is_sent, outcome: Some(outcome) }).await
    }
}
