//! A welder hides from her employer. Another finds and asks her while her computer is off, and she answers through a hub.

use std::{path::Path, time::Duration};

use knackmesh_protocol::{hub::audience::Hidden, limits::SERIES_DEFAULT_MS, skill::Level};
use serde::Serialize;
use tokio::time::Instant;

use super::{Actor, PATIENCE, broken, inquiries, question, sample::association::admit};
use crate::{
    api::{Error, Exit, InquiryState, ProfileOrder},
    client::{hub::UseHub, inquiry::Accept},
    hub_settings::HubSettings,
};

/// The hub, its member and her employer.
pub(super) const NODES: usize = 3;
const NAME: &str = "Pia";
const HER_EMPLOYER: &str = "Sample Shipyard";
const SKILL: &str = "welding";
const PAUSE: Duration = Duration::from_millis(200);

/// Who answered after being offline.
#[derive(Clone, Debug, Serialize)]
pub struct OfflineAnswer {
    pub who: &'static str,
    pub answer: String,
    /// Her employer, whom the hub has confirmed too, and whose search did not find her.
    pub hidden_from: &'static str,
}

pub(super) async fn answered(
    employer: &Actor,
    dir: &Path,
    bootstrap: &[String],
) -> Result<OfflineAnswer, Error> {
    let known = employer.status().await?.index.summaries;
    let hub = Actor::start(dir, "Hub", bootstrap).await?;
    hub.named(hub.client.hub().serve(&HubSettings::default()).await)?;
    hub.knows(known).await?;
    let hers = Actor::start(dir, HER_EMPLOYER, &hub.node.listen).await?;
    admit(&hub, employer, Some(false)).await?;
    admit(&hub, &hers, Some(false)).await?;

    let member = Actor::start(dir, NAME, &[]).await?;
    let joining = UseHub::new(hub.node.listen.join(" "));
    retrying(|| async { member.named(member.client.hub().use_hub(&joining).await) }).await?;
    let claim = vec![(SKILL.to_owned(), Level::UNSTATED)];
    member.named(member.client.wallet().profile(ProfileOrder::claiming(claim)).await)?;
    member.named(member.client.publication().hide_from(Hidden::Name(HER_EMPLOYER.to_owned())).await)?;
    member.publish(SERIES_DEFAULT_MS, None).await?;
    let view = member.view.clone();
    member.node.stop().await?;

    let rank = retrying(|| async {
        let found = employer.query(question(SKILL.to_owned())).await?;
        let rank = found.results.iter().find(|row| row.view == view).map(|row| row.rank);
        rank.ok_or_else(|| Error::new(Exit::Network, format!("{NAME} was not found"), "try again"))
    })
    .await?;
    if hers.query(question(SKILL.to_owned())).await?.results.iter().any(|row| row.view == view) {
        return Err(broken(NAME, "was found by her employer"));
    }
    hers.node.stop().await?;
    let sent =
        employer.named(employer.client.inquiry().send(inquiries::invitation(vec![rank], "Welder")).await)?;
    let number = sent.first().map_or(0, |row| row.number);
    exchanging(employer, inquiries::settled(employer, number, InquiryState::Waiting)).await?;

    let member = Actor::start(dir, NAME, &[]).await?;
    let answering = async {
        let received = inquiries::arrived(&member).await?;
        let accept = Accept { text: "I just saw this. Yes, gladly.".to_owned(), ..Accept::default() };
        member.named(member.client.inquiry().accept(received, accept).await)?;
        let fetching = async {
            loop {
                employer.client.hub().fetch_soon().await;
                tokio::time::sleep(PAUSE).await;
            }
        };
        tokio::select! {
            report = exchanging(employer, inquiries::settled(employer, number, InquiryState::Accepted)) => report,
            never = fetching => never,
        }
    };
    let report = exchanging(&member, answering).await?;
    tokio::try_join!(member.node.stop(), hub.node.stop())?;
    let answer = report.letters.first().map(|letter| letter.text.clone()).unwrap_or_default();
    Ok(OfflineAnswer { who: NAME, answer, hidden_from: HER_EMPLOYER })
}

/// Repeats a request that failed in the network. On a busy machine the hub can answer after the timeout.
pub async fn retrying<T, F>(request: impl Fn() -> F) -> Result<T, Error>
where
    F: Future<Output = Result<T, Error>>,
{
    let until = Instant::now() + PATIENCE;
    loop {
        match request().await {
            Err(refusal) if refusal.exit == Exit::Network && Instant::now() < until => {}
            result => return result,
        }
        tokio::time::sleep(PAUSE).await;
    }
}

/// Does `work` while the actor sends and fetches messages, as `knack up` would.
async fn exchanging<T>(actor: &Actor, work: impl Future<Output = Result<T, Error>>) -> Result<T, Error> {
    tokio::select! {
        result = work => result,
        () = actor.client.hub().exchange_messages() => Err(broken(&actor.name, "stopped fetching messages")),
    }
}
