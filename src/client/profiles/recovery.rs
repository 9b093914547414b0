//! Profiles that were made after the backup from which a home was restored. Their keys derive from the main profile's, so their
//! mailboxes can be found.

use knackmesh_protocol::{hub::HubAddress, limits::PROFILES_LOST_MAX, time::Timestamp};
use tracing::debug;

use super::Profiles;
use crate::{
    admin::Admin,
    api::{
        Error,
        profiles::{GetProfileNumbers, NoteProfiles},
        publication::GetRecordGap,
    },
    home::{Home, ProfileFile},
    system::is_browser,
};

impl Profiles<'_> {
    /// As [`Profiles::recover`], for a caller that goes on while a hub is not reached.
    pub(crate) async fn try_to_recover(&self) {
        if !is_browser()
            && let Err(error) = Box::pin(self.recover()).await
        {
            debug!(%error, "lost profiles are looked for later");
        }
    }

    /// The main profile's node looks for them.
    pub(crate) async fn recovery_pass(self) -> Result<(), Error> {
        if self.client.home()?.is_profile() { Ok(()) } else { self.recover().await }
    }

    /// Adds each as `recovered-N`, and withdraws it. After one success it does nothing until the next restore.
    async fn recover(self) -> Result<(), Error> {
        let home = self.client.home()?.main();
        let main = self.switch_to(&home).await?;
        let numbers = main.call(GetProfileNumbers {}).await?.unwrap_or_default();
        let Some(first) = numbers.lost_from else { return Ok(()) };
        let (keys, hubs) = (home.parent_keys()?, main.publication().hubs().await?);
        let known: Vec<_> =
            home.profiles()?.iter().flat_map(Home::keys).map(|keys| keys.view.public()).collect();
        let search = async {
            let mut found = Vec::new();
            for number in first..numbers.next.saturating_add(PROFILES_LOST_MAX) {
                let (view, mut at) = (Home::profile_keys(&keys, number).view, Vec::new());
                for one in hubs.iter().filter(|_| !known.contains(&view.public())) {
                    at.extend(main.hub().has_mailbox(&one.hub, &view).await?.then(|| one.hub.clone()));
                }
                found.extend((!at.is_empty()).then_some((number, at)));
            }
            // The main profile may be found too, by what it published since.
            main.hub().deliver_series().await.map(|_| found)
        };
        let found = if hubs.is_empty() { Vec::new() } else { main.hub().with_node(Box::pin(search)).await? };
        let made = main.call(GetRecordGap).await?;
        main.release().await;
        for (number, hubs) in &found {
            Box::pin(self.adopt(&home, made, *number, hubs)).await?;
        }
        let next = found.last().map_or(0, |(number, _)| number + 1);
        main.call(NoteProfiles { next, has_searched: true }).await
    }

    async fn adopt(
        &self,
        main: &Home,
        made: Option<Timestamp>,
        number: u32,
        hubs: &[HubAddress],
    ) -> Result<(), Error> {
        let name = format!("recovered-{}", number + 1);
        let home = main.profile_named(&name).ok_or_else(|| super::not_found(&name))?;
        let file = ProfileFile { name, replaces: Vec::new(), is_incomplete: true, is_recovered: true };
        if home.is_profile() && !home.profile_file().is_incomplete {
            return Ok(());
        }
        if home.is_profile() {
            home.delete()?;
        }
        home.write_profile_file(&file)?;
        home.init_as_profile(&main.parent_keys()?, number)?;
        Admin::mark_as_old(&home, made)?;
        let client = self.client_of(&home)?;
        let withdraw = async {
            for hub in hubs {
                client.hub().reopen(hub).await?;
            }
            client.publication().withdraw().await
        };
        let withdrawn = client.hub().with_node(Box::pin(withdraw)).await;
        client.release().await;
        withdrawn?;
        Ok(home.write_profile_file(&ProfileFile { is_incomplete: false, ..file })?)
    }
}
