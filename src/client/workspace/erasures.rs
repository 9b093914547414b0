//! A hosted workspace follows its hub's erasures. It is not in the network, so it hears of no withdrawal by itself.
//!
//! This is no duty, since the hub's bell for those would wake all others at every withdrawal in the network.

use std::time::Duration;

use tokio::{
    sync::watch,
    time::{Instant, sleep},
};
use tracing::debug;

use super::{Tenancy, Workspace};
use crate::api::{
    Error,
    hub::{FindWithdrawn, ListHeldProfiles},
    inquiry::{EraseMember, ForgetWithdrawn, ListFoundViews},
    issuer::FindInRegister,
    workspace::{SettleErasedMembers, SettleLookups},
};

const PAUSE_MIN: Duration = Duration::from_secs(2);
const RETRY: Duration = Duration::from_secs(60);
/// How many times as long as a comparison with the hub its pause is, so that many workspaces leave their hub time.
const PAUSE_FACTOR: u32 = 20;

#[knackmesh_macros::boxed]
impl Workspace<'_> {
    /// Runs for as long as it is polled.
    pub(super) async fn follow_erasures(&self, tenancy: &Tenancy, mut members: watch::Receiver<()>) {
        let mut withdrawals = members.clone();
        let erasing = async {
            loop {
                let result = self.erase_members(tenancy).await;
                pause(result, PAUSE_MIN, &mut members).await;
            }
        };
        let forgetting = async {
            loop {
                let began = Instant::now();
                let result = self.forget_withdrawn(tenancy).await;
                pause(result, (began.elapsed() * PAUSE_FACTOR).clamp(PAUSE_MIN, RETRY), &mut withdrawals)
                    .await;
            }
        };
        tokio::select! {
            () = erasing => {}
            () = forgetting => {}
        }
    }

    async fn erase_members(&self, tenancy: &Tenancy) -> Result<(), Error> {
        let answer = |answers| SettleLookups { id: tenancy.workspace_id().to_owned(), answers };
        for (view, addresses) in tenancy.hub().call(answer(Vec::new())).await? {
            let found = self.client.call(FindInRegister(addresses)).await?;
            tenancy.hub().call(answer(vec![(view, found)])).await?;
        }
        let settle = |done| SettleErasedMembers { id: tenancy.workspace_id().to_owned(), done };
        for member in tenancy.hub().call(settle(Vec::new())).await? {
            let done = vec![member.view];
            self.client.call(EraseMember(member)).await?;
            tenancy.hub().call(settle(done)).await?;
        }
        Ok(())
    }

    async fn forget_withdrawn(&self, tenancy: &Tenancy) -> Result<(), Error> {
        let found = self.client.call(ListFoundViews {}).await?;
        if !found.is_empty() {
            let withdrawn = tenancy.hub().call(FindWithdrawn(found)).await?;
            self.client.call(ForgetWithdrawn(withdrawn)).await?;
        }
        // Whoever hides from this employer goes in the same moment as whoever withdraws.
        let mut held = self.client.call(ListHeldProfiles { only_shortlist: false }).await?;
        held.retain(|_, one| one.hub.as_ref().is_some_and(|hub| tenancy.is_host(hub)));
        self.client.hub().check_profiles(held).await.map(drop)
    }
}

/// Waits for the hub's next news, or to try again.
async fn pause(result: Result<(), Error>, least: Duration, news: &mut watch::Receiver<()>) {
    if let Err(error) = result {
        debug!(%error, "the hub's erasures are followed later");
        return sleep(RETRY).await;
    }
    sleep(least).await;
    // The sender lives as long as the tenancy.
    let _ = news.changed().await;
}
