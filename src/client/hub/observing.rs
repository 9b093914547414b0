//! A member's checks at a hub: whether the clocks agree, and whether another computer uses the mailbox.

use std::time::Duration;

use futures::future::join_all;
use knackmesh_protocol::{
    hub::request::{Action, Info, Response},
    text::shown,
};
use tokio::time::timeout;
use tracing::debug;

use super::Hubs;
use crate::{
    admin::diagnosis::{good, row},
    api::{
        CheckRow, Code, Error, State,
        admin::GetTrustedTime,
        hub::{
            ChangeMembership, GetCheckInToken, IsForeignToken, ListMemberships,
            membership::{Change, HubRow, Membership},
            observed::Clocks,
        },
        publication::GetPublication,
    },
    clock::now,
    system::is_browser,
};

/// How long a command waits for these checks.
const PATIENCE: Duration = Duration::from_secs(3);

/// A smaller change of the clocks' difference is not written.
const CLOCK_CHANGE_MS: u64 = 10_000;

impl Hubs<'_> {
    /// Runs both checks at every hub in use. One that does not answer soon keeps its last results.
    pub(crate) async fn observe_all(&self) -> Result<(), Error> {
        let mut hubs = self.client.call(ListMemberships {}).await?;
        hubs.retain(Membership::is_used);
        let checks = hubs.iter().map(|one| timeout(PATIENCE, Box::pin(self.observe(one))));
        for error in join_all(checks).await.into_iter().flatten().filter_map(Result::err) {
            debug!(%error, "a hub was not checked");
        }
        Ok(())
    }

    /// Runs both checks, and returns what the hub says of itself.
    pub(super) async fn observe(&self, one: &Membership) -> Result<Info, Error> {
        let asked = now();
        let info = self.info(&one.hub).await?;
        // The hub read its clock at some instant of the request.
        let clocks = Clocks { own: info.challenge.at.min(now()).max(asked), hub: info.challenge.at };
        let change_ms = |known: Clocks| known.difference().ahead_ms.abs_diff(clocks.difference().ahead_ms);
        if one.observed.clocks.is_none_or(|known| change_ms(known) >= CLOCK_CHANGE_MS)
            || (!is_browser() && !self.client.call(GetTrustedTime {}).await?.is_settled())
        {
            self.client
                .call(ChangeMembership { hub: one.hub.node.clone(), change: Change::Clocks(clocks) })
                .await?;
        }
        Box::pin(self.follow_site(&one.hub, &info)).await?;
        match self.check_in(one).await {
            // A lost mailbox is reported elsewhere.
            Err(error) if error.code != Code::HUB_NOT_MEMBER => {
                debug!(%error, "no check-in at a hub");
            }
            _ => {}
        }
        Ok(info)
    }

    async fn check_in(&self, one: &Membership) -> Result<(), Error> {
        let (token, view) = (self.client.call(GetCheckInToken {}).await?, self.client.home()?.keys()?.view);
        let asked = now();
        let Response::Preceded { token, ago_ms } =
            self.order(&one.hub, &view, Action::CheckIn { token }).await?
        else {
            return Ok(());
        };
        let at = asked.minus_ms(ago_ms);
        if self.client.call(IsForeignToken { token, at }).await? {
            self.client
                .call(ChangeMembership { hub: one.hub.node.clone(), change: Change::OtherComputer(at) })
                .await?;
        }
        Ok(())
    }

    /// Adds a member's checks to those of `knack doctor`. A member's node hears the time from its hubs alone.
    pub(crate) async fn diagnose_membership(&self, checks: &mut Vec<CheckRow>) -> Result<(), Error> {
        self.observe_all().await?;
        let (memberships, list) = (self.client.call(ListMemberships {}).await?, self.list().await?);
        let is_compared = memberships.iter().any(|one| one.is_used() && one.observed.clocks.is_some());
        checks.retain(|check| check.check != "time");
        checks.push(match list.used().find_map(HubRow::clock_notice) {
            Some(notice) => {
                row("time", State::Wrong, notice, "set the clock that is wrong, and have it kept right (NTP)")
            }
            None if is_compared => good("time", "as on your hub, at the last contact"),
            None => row("time", State::Skipped, "no hub has named its time yet", "knack up"),
        });
        if let Some(notice) = list.used().find_map(HubRow::other_computer_notice) {
            checks.push(row("one-computer", State::Weak, notice, HubRow::OTHER_COMPUTER_HINT));
        }
        if let Some(obstacle) = self.client.call(GetPublication).await?.obstacle {
            checks.push(row("visible", State::Weak, shown(&obstacle.to_string()), "see `knack status`"));
        }
        Ok(())
    }
}
