//! Postings and applications by scripts.

use knackmesh_protocol::{id::NodeId, key::PublicKey, time::Day};
use schemars::JsonSchema;
use serde::Deserialize;

use super::input::{Body, blocking, query_parameters, vocabulary};
use crate::{
    api::{
        Error, Exit,
        inquiry::details::{Acceptance, Attachment},
    },
    client::{
        Client,
        jobs::{ApplicationRow, Input, JobRow, OwnPosting, PostedAdvert},
    },
};

/// Jobs in one answer.
const JOBS_MAX: usize = 256;

#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct NewPosting {
    /// The text of a job advert, or of a job file.
    advert: String,
    /// The name of the occupation; by default that of the advert's title.
    occupation: Option<String>,
    /// The closing date, as `YYYY-MM-DD`; by default the advert's, else in 30 days.
    until: Option<String>,
    /// The text that everybody can read; by default the advert, and empty for none.
    text: Option<String>,
    /// Whether the job board of the home's hub shows it; by default as before, and not for a new job.
    board: Option<bool>,
    /// For how many days applications are kept after the job closes, 30 to 365; by default as before, or 180.
    keep_days: Option<u32>,
    /// The employer's own page, to which Apply leads. The posted job then takes no applications here.
    #[serde(default)]
    apply_url: String,
}

#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct PostingKey {
    /// The key of the posting.
    #[schemars(with = "String")]
    posting: PublicKey,
}

#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct NewApplication {
    /// The key of the posting.
    #[schemars(with = "String")]
    posting: PublicKey,
    #[serde(default)]
    name: String,
    #[serde(default)]
    contact: String,
    #[serde(default)]
    message: String,
    cv: Option<Attachment>,
    /// Skills to prove; when empty, those that the job asks for.
    #[serde(default)]
    share: Vec<String>,
    /// Send no credential.
    #[serde(default)]
    bare: bool,
    /// Show each credential with the name that its issuer has checked. Default: if `name` is given, unless discreet.
    checked_name: Option<bool>,
    /// Answers to the screening questions, each with its question. Any may be left out.
    #[serde(default)]
    #[schemars(with = "Vec<crate::api::schemas::ScreeningAnswer>")]
    answers: Vec<knackmesh_protocol::screening::Answer>,
    /// Send it although the profile is discreet and its hub hosts the employer.
    #[serde(default)]
    host_may_know: bool,
}

#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct CardInvitation {
    /// The key of the posted job.
    #[schemars(with = "String")]
    posting: PublicKey,
    /// The card, as a search lists it.
    #[schemars(with = "String")]
    card: PublicKey,
    /// The peer id of the card's hub.
    hub: String,
}

/// Answers with the job. The hub does not say whether anybody got the invitation.
pub(super) async fn invite(
    client: Client,
    Body(asked): Body<CardInvitation>,
) -> Result<Option<OwnPosting>, Error> {
    let hub =
        asked.hub.parse::<NodeId>().map_err(|e| Error::new(Exit::Usage, e.to_string(), "correct `hub`"))?;
    client.jobs().invite_card(hub, asked.card, asked.posting).await?;
    Ok(client.jobs().own_postings().await?.into_iter().find(|own| own.key == asked.posting))
}

pub(super) async fn invitations(client: Client) -> Result<Vec<JobRow>, Error> {
    client.jobs().invitations(&vocabulary(&client)?).await
}

query_parameters! {
    struct JobQuery {
        /// A search, as for `knack job search`.
        q: Option<String>,
    }
}

pub(super) async fn list(client: Client, JobQuery { q }: JobQuery) -> Result<Vec<JobRow>, Error> {
    let filter = client.jobs().filter(q.as_deref().unwrap_or_default()).await?;
    Ok(client.jobs().list_part((None, &filter), 0, JOBS_MAX, &vocabulary(&client)?).await?.rows)
}

pub(super) async fn advert(client: Client, Body(key): Body<PostingKey>) -> Result<PostedAdvert, Error> {
    client.jobs().posted_advert(key.posting).await
}

pub(super) async fn postings(client: Client) -> Result<Vec<OwnPosting>, Error> {
    client.jobs().own_postings().await
}

pub(super) async fn post(client: Client, Body(new): Body<NewPosting>) -> Result<OwnPosting, Error> {
    let until = new.until.map(|day| day.parse::<Day>()).transpose();
    let until = until.map_err(|e| Error::new(Exit::Usage, e.to_string(), "correct `until`"))?;
    let (input, reader) = (Input::new("advert.txt", new.advert.as_bytes())?, client.clone());
    let mut advert = blocking(move || {
        reader.jobs().read_advert_as(&input, new.occupation.as_deref(), &vocabulary(&reader)?)
    })
    .await?;
    advert.check_searchable()?;
    advert.closes = until.or(advert.closes);
    advert.keep_days = new.keep_days;
    advert.apply_url = crate::client::jobs::PostingOptions::read_apply_url(&new.apply_url)?;
    advert.text = new.text.unwrap_or(advert.text);
    client.jobs().post_advert_with(&advert, None, new.board).await
}

/// Answers with the postings that are left.
pub(super) async fn withdraw(client: Client, Body(key): Body<PostingKey>) -> Result<Vec<OwnPosting>, Error> {
    client.jobs().withdraw_posting(key.posting).await?;
    client.jobs().own_postings().await
}

pub(super) async fn applications(client: Client) -> Result<Vec<ApplicationRow>, Error> {
    client.jobs().applications().await
}

pub(super) async fn apply(client: Client, Body(new): Body<NewApplication>) -> Result<ApplicationRow, Error> {
    let NewApplication {
        posting,
        name,
        contact,
        message,
        cv,
        share,
        bare,
        checked_name,
        answers,
        host_may_know,
    } = new;
    let reply =
        Acceptance { name, contact, text: message, cv, share, bare, checked_name, answers, host_may_know };
    client.jobs().send_application(posting, reply, None).await
}

pub(super) async fn cancel(client: Client, Body(key): Body<PostingKey>) -> Result<ApplicationRow, Error> {
    client.jobs().cancel_application(key.posting).await
}
