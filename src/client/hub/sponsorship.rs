//! The first hubs of a further profile: those of the profile that creates it, by an invitation where they need one.

use knackmesh_node::profiles::needs_hub;
use knackmesh_protocol::hub::{
    HubAddress,
    request::{Action, Response},
};

use super::{Hubs, UseHub};
use crate::{
    Client,
    api::{Code, Error, Exit, hub::ListMemberships},
};

impl Hubs<'_> {
    /// Uses a hub at which the profile has a mailbox already. A node has to run.
    pub(crate) async fn reopen(&self, hub: &HubAddress) -> Result<(), Error> {
        self.become_member(hub.clone(), String::new(), UseHub::new("")).await.map(drop)
    }

    /// Uses the named hub, or else the sponsor's. Returns what failed after the first mailbox was opened.
    pub(crate) async fn join_for_profile(
        &self,
        named: Option<&str>,
        sponsor: &Client,
    ) -> Result<Vec<Error>, Error> {
        if let Some(address) = named {
            return Ok(self.use_hub(&UseHub::new(address)).await?.problems);
        }
        let (mut problems, mut has_one) = (Vec::new(), false);
        for one in sponsor.publication().hubs().await? {
            let join = |code| self.with_node(self.become_member(one.hub.clone(), code, UseHub::new("")));
            let joined = match join(String::new()).await {
                Err(error) if error.code == Code::HUB_CODE => match invitation(sponsor, &one.hub).await? {
                    Some(code) => join(code).await,
                    None => Err(needs_invitation(&one.label())),
                },
                joined => joined,
            };
            match joined {
                Ok(joined) => problems.extend(joined.problems),
                // The standby is no substitute for the first hub.
                Err(error) if !has_one => return Err(error),
                Err(error) => problems.push(error),
            }
            has_one = true;
        }
        if has_one { Ok(problems) } else { Err(needs_hub()) }
    }
}

/// From the sponsor's mailbox, or from that of any other profile which has this month's left.
async fn invitation(sponsor: &Client, hub: &HubAddress) -> Result<Option<String>, Error> {
    for home in [vec![sponsor.home()?.clone()], sponsor.profiles().others()?].concat() {
        let member = sponsor.profiles().switch_to(&home).await?;
        let hubs = member.hub();
        if member.call(ListMemberships {}).await?.iter().any(|one| one.is_used() && one.hub.node == hub.node)
            && let Ok(Response::Invitation(code)) =
                hubs.with_node(hubs.order_as_member(hub, Action::Invite)).await
        {
            return Ok(Some(code));
        }
    }
    Ok(None)
}

fn needs_invitation(hub: &str) -> Error {
    let message = format!("the hub {hub} needs an invitation for another profile, and has none for you now");
    Error::new(Exit::Refused, message, "ask its operator for a link, and give it with --hub")
        .with_code(Code::PROFILE_NEEDS_INVITATION)
}
