//! Saved jobs and their candidates.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::input::{Body, Page, Path, query_parameters};
use crate::{
    api::{Error, InquiryRow, place},
    client::{
        Client,
        hiring::{CandidatePage, Contact, JobDraft, SavedJob, Selection, Stage},
        jobs::Input,
    },
};

#[derive(Deserialize, JsonSchema)]
pub(super) struct JobNumber {
    /// The number of the saved job.
    number: u64,
}

/// A job to save. What is left out is read from the advert.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct JobAdvert {
    /// The text of the advert.
    advert: String,
    title: Option<String>,
    town: Option<String>,
    distance_km: Option<u32>,
    /// Match people wherever they live.
    #[serde(default)]
    anywhere: bool,
}

query_parameters! {
    struct StageFilter {
        /// `matches` if it is left out.
        stage: Option<Stage>,
    }
}

/// A request to matches. What is left out is as for `knack job contact`.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct JobContact {
    /// Their pseudonyms.
    people: Vec<String>,
    message: Option<String>,
    reply_by_ms: Option<u64>,
    retention_days: Option<u32>,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct ShortlistChange {
    /// The pseudonym of somebody who said yes.
    person: String,
    #[serde(default)]
    note: String,
    /// Take them off the shortlist instead.
    #[serde(default)]
    remove: bool,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct PostingChange {
    /// Withdraw the posting instead.
    #[serde(default)]
    withdraw: bool,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct PositionFilled {
    /// The pseudonyms of those who got the job. Their conversations stay open.
    #[serde(default)]
    hired: Vec<String>,
    message: Option<String>,
}

#[derive(Serialize, JsonSchema)]
pub(super) struct EndedInquiries {
    /// The numbers of the inquiries that were ended.
    ended: Vec<u64>,
}

impl JobAdvert {
    fn draft(self, client: &Client) -> Result<JobDraft, Error> {
        let mut draft = client.hiring().read(&Input::new("advert.txt", self.advert.as_bytes())?)?;
        draft.advert.title = self.title.unwrap_or(draft.advert.title);
        draft.advert.town = self.town.as_deref().map(place::town).transpose()?.or(draft.advert.town);
        draft.distance_km = self.distance_km.or(draft.distance_km).filter(|_| !self.anywhere);
        Ok(draft)
    }
}

pub(super) async fn list(client: Client) -> Result<Vec<SavedJob>, Error> {
    client.hiring().list().await
}

pub(super) async fn save(client: Client, Body(job): Body<JobAdvert>) -> Result<SavedJob, Error> {
    client.hiring().save(job.draft(&client)?).await
}

pub(super) async fn edit(
    client: Client,
    Path(at): Path<JobNumber>,
    Body(job): Body<JobAdvert>,
) -> Result<SavedJob, Error> {
    client.hiring().edit(at.number, job.draft(&client)?).await
}

pub(super) async fn search(client: Client, Path(at): Path<JobNumber>) -> Result<SavedJob, Error> {
    client.hiring().search(at.number).await
}

pub(super) async fn candidates(
    client: Client,
    Path(at): Path<JobNumber>,
    filter: StageFilter,
    page: Page,
) -> Result<CandidatePage, Error> {
    let selection = update!(Selection {
        skip: page.start(),
        most: Page::ROWS,
        ..Selection::of(filter.stage.unwrap_or_default())
    });
    client.hiring().candidates(at.number, &selection).await
}

pub(super) async fn contact(
    client: Client,
    Path(at): Path<JobNumber>,
    Body(asked): Body<JobContact>,
) -> Result<Vec<InquiryRow>, Error> {
    let default = Contact::new(asked.people);
    let contact = update!(Contact {
        message: asked.message,
        reply_by_ms: asked.reply_by_ms.unwrap_or(default.reply_by_ms),
        retention_days: asked.retention_days.unwrap_or(default.retention_days),
        ..default
    });
    client.hiring().contact(at.number, contact).await
}

pub(super) async fn shortlist(
    client: Client,
    Path(at): Path<JobNumber>,
    Body(change): Body<ShortlistChange>,
) -> Result<SavedJob, Error> {
    match change.remove {
        true => client.hiring().remove_from_shortlist(at.number, &change.person).await?,
        false => client.hiring().shortlist(at.number, &change.person, &change.note).await?,
    }
    client.hiring().job(at.number).await
}

pub(super) async fn posting(
    client: Client,
    Path(at): Path<JobNumber>,
    Body(change): Body<PostingChange>,
) -> Result<SavedJob, Error> {
    match change.withdraw {
        true => client.hiring().withdraw_posting(at.number).await?,
        false => client.hiring().post(at.number).await.map(drop)?,
    }
    client.hiring().job(at.number).await
}

pub(super) async fn fill(
    client: Client,
    Path(at): Path<JobNumber>,
    Body(filled): Body<PositionFilled>,
) -> Result<EndedInquiries, Error> {
    Ok(EndedInquiries {
        ended: client.hiring().fill(at.number, filled.message.as_deref(), filled.hired).await?,
    })
}

pub(super) async fn delete(client: Client, Path(at): Path<JobNumber>) -> Result<Vec<SavedJob>, Error> {
    client.hiring().delete(at.number).await?;
    client.hiring().list().await
}
