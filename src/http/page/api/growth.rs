//! What a job requires, how the holder fits it, and the courses that close the gap. All of it is computed locally.

use knackmesh_protocol::{
    growth::By,
    key::PublicKey,
    role::{Currency, Role},
    skill::Level,
    terms::WorkMode,
    vocabulary::Vocabulary,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{
    input::{Body, Page, Upload, blocking, invalid, vocabulary},
    notes::Notes,
};
use crate::{
    api::{Error, NoticeRow, place, schemas},
    client::{
        Client,
        jobs::{Assumed, GapReport, Input, LearningPath, PathRequest, RoleEdit, RoleFile, postings},
    },
};

/// As many as `knack job matches` shows.
const MATCHES_DEFAULT: usize = 20;

/// Where a job's requirements come from.
#[derive(Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
enum JobSource {
    /// The text of an advert, or of a job file.
    Advert(String),
    /// An advert as a document, or a job file.
    File(Upload),
    /// An occupation or job title, or the title or id of a posted job.
    Name(String),
    /// The key of a posted job, as in `GET /jobs`.
    Posting(#[schemars(with = "String")] PublicKey),
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
struct SkillLevel {
    /// By name or URI.
    skill: String,
    #[schemars(with = "schemas::Level")]
    level: Level,
}

/// Skills to assume for this computation. The profile does not change.
#[derive(Default, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
struct Assumption {
    /// The skills of this occupation count instead of the home's.
    occupation: Option<String>,
    /// These count too.
    #[serde(default)]
    skills: Vec<SkillLevel>,
}

/// A job, and changes to it. Nothing is stored.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct DraftJob {
    job: JobSource,
    title: Option<String>,
    /// Required skills to add.
    #[serde(default)]
    must: Vec<SkillLevel>,
    /// Optional skills to add.
    #[serde(default)]
    nice: Vec<SkillLevel>,
    /// Skills to remove.
    #[serde(default)]
    drop: Vec<String>,
    /// A country or subdivision, by name or ISO 3166 code.
    region: Option<String>,
    /// Working languages, by name or BCP 47 code.
    #[serde(default)]
    languages: Vec<String>,
    #[serde(default)]
    #[schemars(with = "Vec<schemas::WorkMode>")]
    modes: Vec<WorkMode>,
    /// The application URL.
    apply: Option<String>,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct ShowJob {
    job: JobSource,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct FindMatches {
    /// Only jobs in this country or subdivision.
    region: Option<String>,
    /// How many jobs: 20 unless given, at most 256.
    #[schemars(range(max = 256))]
    top: Option<usize>,
    assume: Option<Assumption>,
}

/// A posted job, and how it fits.
#[derive(Serialize, JsonSchema)]
pub(super) struct JobMatch {
    notice: NoticeRow,
    gap: GapReport,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct FindGap {
    job: JobSource,
    assume: Option<Assumption>,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct FindPath {
    job: JobSource,
    /// Tables, course pages or course files. Default: the courses posted by issuers on the trust list.
    #[serde(default)]
    catalogues: Vec<Upload>,
    /// Include the posted courses of any issuer.
    #[serde(default)]
    any_issuer: bool,
    /// Count the skills that are guessed from the descriptions in `catalogues`.
    #[serde(default)]
    confirm: bool,
    /// What to minimise first. Default: `cost`.
    by: Option<Minimised>,
    /// Use only courses in this currency; it also applies to amounts without one.
    #[schemars(with = "Option<String>")]
    currency: Option<Currency>,
    assume: Option<Assumption>,
}

#[derive(Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
enum Minimised {
    Cost,
    Days,
}

impl JobSource {
    async fn read(
        self,
        client: &Client,
        vocabulary: &Vocabulary,
        notes: &Notes,
    ) -> Result<(Role, RoleFile), Error> {
        let jobs = client.jobs();
        let input = match self {
            JobSource::Advert(text) => Input::new("advert.txt", text.as_bytes())?,
            JobSource::File(upload) => upload.input()?,
            JobSource::Name(name) => {
                let read = jobs.role_for(&name, vocabulary);
                return jobs.role_or_posted(&name, read, vocabulary, |note| notes.add(note)).await;
            }
            JobSource::Posting(key) => {
                let board = jobs.board_of_key(key).await?;
                let job = board.job_by_key(key).ok_or_else(postings::closed)?;
                return Ok((job.role.clone(), RoleFile::announced(job, vocabulary)));
            }
        };
        let read = jobs.role_in(&input, vocabulary)?;
        read.notes.iter().for_each(|note| notes.add(note));
        Ok((read.role.role(vocabulary)?, read.role))
    }
}

fn levels(skills: Vec<SkillLevel>) -> Vec<(String, Level)> {
    skills.into_iter().map(|one| (one.skill, one.level)).collect()
}

fn assumed(assumption: Option<Assumption>) -> Assumed {
    let Assumption { occupation, skills } = assumption.unwrap_or_default();
    Assumed { occupation, skills: levels(skills) }
}

/// Runs a workflow that reads documents or plans between its requests, which would stall the node's other tasks.
async fn computed<T: Send + 'static>(
    client: Client,
    work: impl AsyncFnOnce(&Client, &Vocabulary) -> Result<T, Error> + Send + 'static,
) -> Result<T, Error> {
    blocking(move || crate::system::block_on(work(&client, &vocabulary(&client)?))).await
}

pub(super) async fn draft(
    client: Client,
    Body(body): Body<DraftJob>,
    notes: Notes,
) -> Result<RoleFile, Error> {
    let edit = RoleEdit {
        title: body.title,
        must: levels(body.must),
        nice: levels(body.nice),
        drop: body.drop,
        region: body.region.as_deref().map(place::region).transpose()?,
        languages: body.languages.iter().map(|name| place::language(name)).collect::<Result<_, _>>()?,
        modes: body.modes,
        apply: body.apply,
    };
    let job = body.job;
    computed(client, async move |client: &Client, vocabulary: &Vocabulary| {
        let draft = edit.apply_to(job.read(client, vocabulary, &notes).await?.1, vocabulary)?;
        draft.role(vocabulary)?;
        Ok(draft)
    })
    .await
}

pub(super) async fn show(client: Client, Body(body): Body<ShowJob>, notes: Notes) -> Result<RoleFile, Error> {
    computed(client, async move |client: &Client, vocabulary: &Vocabulary| {
        Ok(body.job.read(client, vocabulary, &notes).await?.1)
    })
    .await
}

pub(super) async fn matches(
    client: Client,
    Body(body): Body<FindMatches>,
    notes: Notes,
) -> Result<Vec<JobMatch>, Error> {
    let region = body.region.as_deref().map(place::region).transpose()?;
    let (top, assumed) = (body.top.unwrap_or(MATCHES_DEFAULT), assumed(body.assume));
    if top > Page::ROWS {
        return Err(invalid("top", format!("at most {}", Page::ROWS)));
    }
    computed(client, async move |client: &Client, vocabulary: &Vocabulary| {
        let holdings = client.jobs().holdings_with(&assumed, vocabulary, |note| notes.add(note)).await?;
        let matches = client.jobs().matches(region.as_ref(), &holdings, top, vocabulary).await?;
        Ok(matches
            .fits()
            .into_iter()
            .map(|fit| JobMatch { notice: fit.notice.clone(), gap: fit.gap })
            .collect())
    })
    .await
}

pub(super) async fn gap(client: Client, Body(body): Body<FindGap>, notes: Notes) -> Result<GapReport, Error> {
    let FindGap { job, assume } = body;
    computed(client, async move |client: &Client, vocabulary: &Vocabulary| {
        let (role, _) = job.read(client, vocabulary, &notes).await?;
        client.jobs().gap(&role, &assumed(assume), vocabulary, |note| notes.add(note)).await
    })
    .await
}

pub(super) async fn path(
    client: Client,
    Body(body): Body<FindPath>,
    notes: Notes,
) -> Result<LearningPath, Error> {
    let request = PathRequest {
        catalogues: body.catalogues.into_iter().map(Upload::input).collect::<Result<_, _>>()?,
        any_issuer: body.any_issuer,
        confirm: body.confirm,
        by: match body.by {
            None | Some(Minimised::Cost) => By::Cost,
            Some(Minimised::Days) => By::Days,
        },
        currency: body.currency,
        assumed: assumed(body.assume),
        ..PathRequest::default()
    };
    let job = body.job;
    computed(client, async move |client: &Client, vocabulary: &Vocabulary| {
        let (role, _) = job.read(client, vocabulary, &notes).await?;
        client.jobs().explained_path(&role, &request, vocabulary, |note| notes.add(note)).await
    })
    .await
}
