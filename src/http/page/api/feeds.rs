//! A hub's job feeds, and the jobs that its operator posts for employers.

use knackmesh_protocol::{key::PublicKey, time::Day};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::input::{Body, invalid};
use crate::{
    api::{Error, hub::ListFeeds, place},
    client::{
        Client,
        console::feeds::{EmployerJob, FIRST_JOBS, Feed, PostedForEmployer},
        jobs::Input,
    },
};

/// Who the operator's log names.
const BY: &str = "API";

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct NewFeed {
    /// A feed, or a careers page at Greenhouse, Lever or Personio.
    url: String,
    /// The employer of the jobs for which the feed names none.
    #[serde(default)]
    employer: String,
    /// Whether all its jobs are remote.
    #[serde(default)]
    remote: bool,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct FeedName {
    /// Its id or URL.
    feed: String,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct NewBoardJob {
    /// The employer's name.
    employer: String,
    /// The page on which people apply.
    apply_url: String,
    /// The text of the job advert.
    advert: String,
    /// By default the advert's.
    town: Option<String>,
    /// The closing date, as `YYYY-MM-DD`; by default the advert's, else in 30 days.
    until: Option<String>,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct BoardJobKey {
    /// The key of the posting.
    #[schemars(with = "String")]
    posting: PublicKey,
}

#[derive(Serialize, JsonSchema)]
pub(super) struct ClosedBoardJob {
    /// The key of the posting.
    closed: String,
}

pub(super) async fn list(client: Client) -> Result<Vec<Feed>, Error> {
    client.operated_hub().await?.call(ListFeeds {}).await
}

pub(super) async fn add(client: Client, Body(new): Body<NewFeed>) -> Result<Feed, Error> {
    client.operated_hub().await?.console(BY).add_feed(&new.url, &new.employer, new.remote, FIRST_JOBS).await
}

pub(super) async fn read(client: Client, Body(name): Body<FeedName>) -> Result<Feed, Error> {
    client.operated_hub().await?.console(BY).read_feed(&name.feed, FIRST_JOBS).await
}

/// Answers with the feeds that are left.
pub(super) async fn remove(client: Client, Body(name): Body<FeedName>) -> Result<Vec<Feed>, Error> {
    client.operated_hub().await?.console(BY).remove_feed(&name.feed).await?;
    list(client).await
}

pub(super) async fn post(client: Client, Body(new): Body<NewBoardJob>) -> Result<PostedForEmployer, Error> {
    let closes = new.until.map(|day| day.parse::<Day>()).transpose();
    let job = EmployerJob {
        employer: new.employer,
        apply_url: new.apply_url,
        advert: Input::new("advert.txt", new.advert.as_bytes())?,
        town: new.town.as_deref().map(place::town).transpose()?,
        closes: closes.map_err(|_| invalid("until", "it must be YYYY-MM-DD"))?,
    };
    client.operated_hub().await?.console(BY).post_for_employer(job).await
}

pub(super) async fn close(client: Client, Body(key): Body<BoardJobKey>) -> Result<ClosedBoardJob, Error> {
    client.operated_hub().await?.console(BY).close_posted_job(key.posting).await?;
    Ok(ClosedBoardJob { closed: key.posting.to_string() })
}
