//! What a hub does for a member's browser, which can neither fetch from other sites nor dial.

use knackmesh_protocol::hub::{
    request::{Denial, DocumentKind, Found, Response},
    rules::Errand,
};
use tracing::debug;

use super::server::Requester;
use crate::{
    api::{carried::Cbor, jobs::selection::Selection},
    fetch::{FetchConfig, FetchError, Fetcher, Freshness, Kind},
    network::Command,
    runtime::Node,
};

impl Node {
    pub(super) async fn run_errand(&mut self, errand: Errand, requester: Requester) {
        let Some(server) = &self.hub_server else { return };
        match (errand, requester) {
            (Errand::Dial(node), requester) => {
                let suffix = format!("/p2p/{}", node.node);
                let named = |address: &String| format!("{}{suffix}", address.trim_end_matches(&suffix));
                let addresses = server.dialable(node.addresses.iter().map(named).collect());
                if let Err(error) = self.send(Command::Dial { addresses }).await {
                    debug!(%error, "a node is not dialled");
                }
                self.respond_as_hub(requester, Response::Done).await;
            }
            (Errand::FindSummaries(views), requester) => {
                let found = Found { summaries: self.public_summaries(&views), ..Found::default() };
                self.respond_as_hub(requester, Response::Found(found)).await;
            }
            (Errand::Read(reading), requester) => {
                let response = self.read_profiles(&reading);
                self.respond_as_hub(requester, response).await;
            }
            (Errand::SuggestJobs(member), requester) => {
                let response = self.suggest_jobs(&member).unwrap_or(Response::Denied(Denial::Busy));
                self.respond_as_hub(requester, response).await;
            }
            (Errand::ListJobs(occupations), requester) => {
                let response = self
                    .first_jobs(&[Selection::Requiring(occupations)])
                    .unwrap_or(Response::Denied(Denial::Busy));
                self.respond_as_hub(requester, response).await;
            }
            (Errand::SearchAdverts(text), requester) => {
                let by_text = self.search_adverts(text).ok().flatten();
                let response = by_text.map_or(Response::Denied(Denial::Busy), Response::ByText);
                self.respond_as_hub(requester, response).await;
            }
            (Errand::ReportTrends(query, member), requester) => {
                let trends = self.report_trends(query, member).map(Box::new);
                self.respond_as_hub(
                    requester,
                    trends.map_or(Response::Denied(Denial::Busy), Response::Trends),
                )
                .await;
            }
            (Errand::Fetch(url, kind), Requester::Http(sender)) => {
                let Ok(permit) = server.fetches.clone().try_acquire_owned() else {
                    return self
                        .respond_as_hub(Requester::Http(sender), Response::Denied(Denial::Busy))
                        .await;
                };
                let config = self.own.home.config().map(|config| FetchConfig::from(&config.fetch));
                tokio::spawn(async move {
                    let response = fetch(&config.unwrap_or_default(), &url, kind).await;
                    sender.send(Ok(Cbor(response)));
                    drop(permit);
                });
            }
            (Errand::SendSignInCode { address, language, code, may_wait }, requester) => {
                self.queue_sign_in(address, language, code, may_wait, requester).await;
            }
            (_, requester) => self.respond_as_hub(requester, Response::Denied(Denial::Unsupported)).await,
        }
    }
}

/// Nothing is cached, so the hub keeps no trace of whose certificates its members hold.
async fn fetch(config: &FetchConfig, url: &str, kind: DocumentKind) -> Response {
    let named = Kind::OF_HUBS.into_iter().find(|(_, name)| *name == kind);
    let (Some((asked, _)), Ok(fetcher)) = (named, Fetcher::new(config, None)) else {
        return Response::Denied(Denial::Unsupported);
    };
    match fetcher.get(url, asked, Freshness { max_age_ms: 0 }).await {
        Ok(fetched) if kind.admits(&fetched.bytes) => Response::Forwarded(fetched.bytes),
        Ok(_) => Response::Denied(Denial::Illegal),
        Err(FetchError::Status { status: 404 | 410, .. }) => Response::Absent,
        // One answer for all, which tells nothing about the hub's own network.
        Err(_) => Response::Denied(Denial::Unreachable),
    }
}
