//! Saved jobs and their candidates.

use knackmesh_protocol::summary::CareerStage;
use schemars::JsonSchema;
use serde::Deserialize;

use super::input::{Body, Page, Path, query_parameters, vocabulary};
use crate::{
    api::{
        Error, InquiryRow,
        hiring::{
            ForgetExports, ListExports, MoveCandidates, RateCandidates, SetShortlisted,
            applicants::FilledPosition,
        },
        place, schemas,
    },
    client::{
        Client,
        hiring::{
            CandidatePage, Contact, Export, ExportFormat, ExportRecord, Exported, Filter, JobDraft,
            Milestone, Order, SavedJob, Selection, Stage, Step, Support,
        },
        jobs::{ConditionDecision, Input},
        search::Thumb,
    },
    words::Language,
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
    /// The name of the occupation. An advert in which no skill is found needs it.
    occupation: Option<String>,
    town: Option<String>,
    distance_km: Option<u32>,
    /// Match people wherever they live.
    #[serde(default)]
    anywhere: bool,
    /// For how many days applications are kept after the job closes, 30 to 365; by default as before, or 180.
    keep_days: Option<u32>,
    /// The employer's own page, to which Apply leads. The posted job then takes no applications here.
    #[serde(default)]
    apply_url: String,
}

/// A decision about one of a job's `conditions`.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct ConditionSettlement {
    /// Its `text`.
    text: String,
    decision: ConditionDecision,
    /// With `require`: the skills, licences or words that it means, of which any one is enough. In a single entry, `;`
    /// separates requirements and `or` their alternatives.
    #[serde(default)]
    skills: Vec<String>,
    /// With `ask`: the question, which must not be about age, health, family, religion, origin or present pay. It can be
    /// left out if the requirement is recognisably about the work, and then has its words.
    question: Option<String>,
}

query_parameters! {
    struct StageFilter {
        /// `matches` if it is left out.
        stage: Option<Stage>,
        /// Those who list at least so many required skills.
        meets: Option<usize>,
        /// Those with at least this behind something that the job asks for.
        proof: Option<Support>,
        /// Those who live within so many kilometres.
        within_km: Option<u32>,
        /// Those at this career stage.
        #[schemars(with = "Option<schemas::CareerStage>")]
        career: Option<CareerStage>,
        /// Those whose application has this milestone.
        #[schemars(with = "Option<schemas::Milestone>")]
        milestone: Option<Milestone>,
        /// Leave out those who answered no to a screening question.
        without_no: Option<bool>,
        /// The order; `new` if it is left out.
        order: Option<Order>,
    }
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct CandidateRating {
    /// Their pseudonyms.
    people: Vec<String>,
    /// `up` for a good fit, `down` for not a fit. Without it, their verdict is taken back.
    fit: Option<Thumb>,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct CandidateNote {
    /// Their pseudonym.
    person: String,
    note: String,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct ShortlistExport {
    #[serde(default)]
    format: ExportFormat,
    /// Only the shortlist of this saved job.
    job: Option<u64>,
    /// German headings.
    #[serde(default)]
    german: bool,
    /// The name under which it is recorded, such as where you store it.
    file: Option<String>,
}

#[derive(Deserialize, JsonSchema)]
pub(super) struct ExportNumber {
    /// The number of the export.
    number: u64,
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

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct ApplicantMove {
    /// Their pseudonyms.
    people: Vec<String>,
    to: Step,
}

impl JobAdvert {
    fn draft(self, client: &Client) -> Result<JobDraft, Error> {
        let input = Input::new("advert.txt", self.advert.as_bytes())?;
        let mut draft = JobDraft::new(client.jobs().read_advert_as(
            &input,
            self.occupation.as_deref(),
            &vocabulary(client)?,
        )?);
        draft.advert.check_searchable()?;
        draft.advert.title = self.title.unwrap_or(draft.advert.title);
        draft.advert.town = self.town.as_deref().map(place::town).transpose()?.or(draft.advert.town);
        draft.distance_km = self.distance_km.or(draft.distance_km).filter(|_| !self.anywhere);
        draft.advert.keep_days = self.keep_days;
        draft.advert.apply_url = crate::client::jobs::PostingOptions::read_apply_url(&self.apply_url)?;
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

pub(super) async fn settle(
    client: Client,
    Path(at): Path<JobNumber>,
    Body(asked): Body<ConditionSettlement>,
) -> Result<SavedJob, Error> {
    if let (ConditionDecision::Ask, Some(question)) = (asked.decision, &asked.question) {
        return client.hiring().ask_applicants(at.number, &asked.text, question).await;
    }
    client.hiring().settle(at.number, &asked.text, asked.decision, &asked.skills).await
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
    let selection = Selection {
        skip: page.start(),
        most: Page::ROWS,
        filter: Filter {
            meets: filter.meets.unwrap_or(0),
            proof: filter.proof,
            within_km: filter.within_km,
            career: filter.career,
            milestone: filter.milestone,
            without_no: filter.without_no.unwrap_or_default(),
        },
        order: filter.order.unwrap_or_default(),
        ..Selection::of(filter.stage.unwrap_or_default())
    };
    client.hiring().candidates(at.number, &selection).await
}

pub(super) async fn contact(
    client: Client,
    Path(at): Path<JobNumber>,
    Body(asked): Body<JobContact>,
) -> Result<Vec<InquiryRow>, Error> {
    let default = Contact::new(asked.people);
    let contact = Contact {
        message: asked.message,
        reply_by_ms: asked.reply_by_ms.unwrap_or(default.reply_by_ms),
        retention_days: asked.retention_days.unwrap_or(default.retention_days),
        ..default
    };
    client.hiring().contact(at.number, contact).await
}

pub(super) async fn shortlist(
    client: Client,
    Path(at): Path<JobNumber>,
    Body(change): Body<ShortlistChange>,
) -> Result<SavedJob, Error> {
    match change.remove {
        true => {
            client.call(SetShortlisted { number: at.number, view: change.person.clone(), note: None }).await?
        }
        false => client.hiring().shortlist(at.number, &change.person, &change.note).await?,
    }
    client.hiring().job(at.number).await
}

pub(super) async fn rate(
    client: Client,
    Path(at): Path<JobNumber>,
    Body(rating): Body<CandidateRating>,
) -> Result<SavedJob, Error> {
    client.call(RateCandidates { number: at.number, people: rating.people, fit: rating.fit }).await?;
    client.hiring().job(at.number).await
}

pub(super) async fn note(
    client: Client,
    Path(at): Path<JobNumber>,
    Body(note): Body<CandidateNote>,
) -> Result<SavedJob, Error> {
    client.hiring().set_note(at.number, &note.person, &note.note).await?;
    client.hiring().job(at.number).await
}

pub(super) async fn move_to(
    client: Client,
    Path(at): Path<JobNumber>,
    Body(asked): Body<ApplicantMove>,
) -> Result<SavedJob, Error> {
    client.call(MoveCandidates { number: at.number, people: asked.people, to: asked.to }).await?;
    client.hiring().job(at.number).await
}

pub(super) async fn reopen(client: Client, Path(at): Path<JobNumber>) -> Result<SavedJob, Error> {
    client.hiring().reopen(at.number).await
}

pub(super) async fn copy(client: Client, Path(at): Path<JobNumber>) -> Result<SavedJob, Error> {
    client.hiring().copy(at.number).await
}

pub(super) async fn export(client: Client, Body(asked): Body<ShortlistExport>) -> Result<Exported, Error> {
    let ShortlistExport { format, job, german, file } = asked;
    let language = if german { Language::German } else { Language::English };
    client.hiring().export(Export { format, job, language, file }).await
}

pub(super) async fn forget_export(
    client: Client,
    Path(at): Path<ExportNumber>,
) -> Result<Vec<ExportRecord>, Error> {
    client.call(ForgetExports { numbers: [at.number].into() }).await?;
    client.call(ListExports {}).await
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
) -> Result<FilledPosition, Error> {
    let ended = client.hiring().fill(at.number, filled.message.as_deref(), filled.hired).await?;
    let hires = client.hiring().hires(&client.hiring().job(at.number).await?).await?;
    Ok(FilledPosition { ended, hired: hires.into_iter().map(|one| one.view).collect() })
}

pub(super) async fn delete(client: Client, Path(at): Path<JobNumber>) -> Result<Vec<SavedJob>, Error> {
    client.hiring().delete(at.number).await?;
    client.hiring().list().await
}
