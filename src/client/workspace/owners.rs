//! Reaching an organisation through its current owners, whoever opened its workspace.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    hub::{
        cases::{Decision, Outcome},
        moderation::{Measure, Target},
    },
    key::Did,
};

use super::{AccountState, Hosting, Team, Workspace};
use crate::{
    Client,
    api::{Error, workspace::GetTeam},
};

/// The accounts that have the role, also while their sign-in is being reset.
pub(super) fn numbers(team: &Team) -> BTreeSet<u64> {
    let owners = team.accounts.iter().filter(|one| one.roles.owner && one.state != AccountState::Removed);
    owners.map(|one| one.number).collect()
}

#[knackmesh_macros::boxed]
impl Workspace<'_> {
    /// Makes an owner the organisation's contact, if that is the address of a colleague who was removed.
    pub async fn replace_removed_contact(&self) -> Result<(), Error> {
        let team = self.client.call(GetTeam {}).await?;
        let mut removed = team.accounts.clone();
        removed.retain(|one| one.state == AccountState::Removed);
        let owner = team.owners().next().map(|owner| owner.email.clone());
        if let Some(owner) = owner.filter(|_| !removed.is_empty())
            && let Some(mut profile) = self.client.inquiry().organisation().await?
            && removed.iter().any(|one| one.email.eq_ignore_ascii_case(&profile.contact))
        {
            profile.contact = owner;
            // An owner who has removed herself has no role left.
            let is_owner = team.owners().any(|one| Some(one.number) == self.client.actor);
            let client = if is_owner { self.client.clone() } else { self.client.without_account() };
            client.inquiry().set_organisation(profile).await?;
        }
        Ok(())
    }
}

#[knackmesh_macros::boxed]
impl Hosting<'_> {
    /// The addresses of a hosted organisation's owners, and the former owners who have downloaded its key.
    pub async fn owners_of(&self, did: &Did) -> Result<(Vec<String>, Vec<String>), Error> {
        let Some((hosted, _)) = self.workspace_of(did).await? else { return Ok(Default::default()) };
        let own = Client::open(self.home_of(&hosted.id)?.dir())?;
        let owners = own.call(GetTeam {}).await?.owners().map(|owner| owner.email.clone()).collect();
        Ok((owners, own.key_replacement().exposed_to().await?))
    }

    /// Sends a decision about a hosted organisation to its owners, in place of the contact that it states.
    pub(crate) async fn readdress(
        &self,
        measure: &Measure,
        letters: &mut Vec<(String, Decision)>,
    ) -> Result<(), Error> {
        let (Measure::Confirm(did, _)
        | Measure::Decline(did)
        | Measure::Bar(did)
        | Measure::Lift(did)
        | Measure::Warn(Target::Organisation(did))) = measure
        else {
            return Ok(());
        };
        let Some(known) = self.client.console("").organisation(did.as_str()).await? else { return Ok(()) };
        let (owners, _) = self.owners_of(did).await?;
        let own = letters
            .iter()
            .position(|(to, decision)| *to == known.contact && decision.outcome != Outcome::Upheld);
        if let Some(at) = own.filter(|_| !owners.is_empty()) {
            let (_, decision) = letters.remove(at);
            letters.extend(owners.into_iter().map(|owner| (owner, decision.clone())));
        }
        Ok(())
    }
}
