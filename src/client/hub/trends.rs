//! Reads the trends that a hub has counted.

use std::time::Duration;

use knackmesh_protocol::hub::{
    alerts::JobRequest,
    request::{Action, Response},
    trends::{TrendQuery, Trends},
};

use super::{
    Hubs,
    transport::{unexpected, unreachable},
};
use crate::{
    api::{Code, Error, Exit, hub::GetHubTrends},
    hub_settings::HubSettings,
    system::is_browser,
};

/// How long a screen or a command waits for the hub.
const PATIENCE: Duration = Duration::from_secs(10);

#[knackmesh_macros::boxed]
impl Hubs<'_> {
    /// From the hub that this home runs, or else from the first that it uses.
    pub(crate) async fn trends(&self, query: TrendQuery) -> Result<Trends, Error> {
        let home = self.client.home()?;
        if !is_browser() && HubSettings::path(home).exists() {
            return self.client.call(GetHubTrends { query }).await;
        }
        let own = self.gateways().await?.into_iter().next().ok_or_else(|| {
            Error::new(Exit::Usage, "you use no hub", "`knack join LINK` joins one").with_code(Code::HUB_NONE)
        })?;
        let (key, action) = (own.key(home.keys()?), Action::Jobs(JobRequest::Trends(query)));
        let asking = Box::pin(async {
            let answer = tokio::time::timeout(PATIENCE, self.order(&own.hub, &key, action)).await;
            answer.unwrap_or_else(|_| Err(unreachable("it did not answer in time")))
        });
        let needs_node = !is_browser() && own.hub.url.is_none();
        let answer = if needs_node { self.with_node(asking).await } else { asking.await };
        match answer {
            Ok(Response::Trends(trends)) if trends.is_legal() => Ok(*trends),
            Ok(_) => Err(unexpected()),
            Err(error) => Err(error),
        }
    }
}
