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
    privacy::{EraseMember, FindWithdrawn, ForgetWithdrawn, ListFoundViews, SettleErasedMembers},
};

const PAUSE_MIN: Duration = Duration::from_secs(2);
const RETRY: Duration = Duration::from_secs(60);
/// How much longer than a pass its pause is at least, so that many workspaces leave their hub time.
const PAUSE_FACTOR: u32 = 100;

#[knackmesh_macros::boxed]
impl Workspace<'_> {
    /// Runs for as long as it is polled.
    pub(super) async fn follow_erasures(&self, tenancy: &Tenancy, mut news: watch::Receiver<()>) {
        loop {
            let began = Instant::now();
            if let Err(error) = self.erase_as_hub_has(tenancy).await {
                debug!(%error, "the hub's erasures are followed later");
                sleep(RETRY).await;
                continue;
            }
            sleep((began.elapsed() * PAUSE_FACTOR).clamp(PAUSE_MIN, RETRY)).await;
            // The sender lives as long as the tenancy.
            let _ = news.changed().await;
        }
    }

    async fn erase_as_hub_has(&self, tenancy: &Tenancy) -> Result<(), Error> {
        let settle = |done| SettleErasedMembers { id: tenancy.workspace_id().to_owned(), done };
        for member in tenancy.hub().call(&settle(Vec::new())).await? {
            let done = vec![member.view];
            self.client.call(&EraseMember(member)).await?;
            tenancy.hub().call(&settle(done)).await?;
        }
        let found = self.client.call(&ListFoundViews {}).await?;
        if found.is_empty() {
            return Ok(());
        }
        let withdrawn = tenancy.hub().call(&FindWithdrawn(found)).await?;
        self.client.call(&ForgetWithdrawn(withdrawn)).await
    }
}
