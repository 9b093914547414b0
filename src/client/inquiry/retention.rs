//! How long an employer keeps a conversation, and extending that.

use std::collections::BTreeMap;

use knackmesh_protocol::{hub::request::Action, id::NodeId, limits::MAILBOX_IDLE_MS, time::Timestamp};

use super::{Inquiries, Retention};
use crate::{
    api::{Code, Error, hub::ListMemberships, inquiry::Track, publication::GetLastRetention},
    clock::now,
    duties::Pass,
};

#[knackmesh_macros::boxed]
impl Inquiries<'_> {
    /// How long the employer keeps a conversation; `None` before the candidate's acceptance, and after an erasure.
    ///
    /// # Errors
    /// When there is no such inquiry.
    pub async fn retention(&self, number: u64) -> Result<Option<Retention>, Error> {
        self.show(number, true).await?;
        Ok(self.client.call(Track(vec![number])).await?.of(number).details.retention)
    }

    /// Has the owner's hubs keep her mailbox for as long as an employer may write, or as her vault.
    /// `kept` is what each was told.
    pub(crate) async fn mailbox_pass(
        self,
        pass: &mut Pass<'_>,
        kept: &mut BTreeMap<NodeId, Timestamp>,
    ) -> Result<(), Error> {
        let mut hubs = self.client.call(ListMemberships {}).await?;
        hubs.retain(|one| one.is_used() && !one.is_lost);
        if hubs.is_empty() {
            return Ok(());
        }
        let last = self.client.call(GetLastRetention {}).await?;
        let Some(until) = last.filter(|until| until.since_ms(now()) > MAILBOX_IDLE_MS) else { return Ok(()) };
        hubs.retain(|one| kept.get(&one.hub.node) != Some(&until));
        for one in hubs {
            let view = self.client.home()?.keys()?.view;
            match self.client.hub().order(&one.hub, &view, Action::Keep { until }).await {
                Err(error) if error.code != Code::HUB_NOT_MEMBER => pass.problems.push(error),
                _ => _ = kept.insert(one.hub.node, until),
            }
        }
        Ok(())
    }
}
