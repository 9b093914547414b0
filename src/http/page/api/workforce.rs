//! Workforce maps: from an employer's exports, and from consented surveys.

use base64::{Engine, prelude::BASE64_STANDARD};
use knackmesh_protocol::{key::Did, signed::Signed, skill::Level, workforce::Map};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{
    input::{Body, Upload, blocking, did, invalid, parsed, query_parameters, vocabulary},
    notes::Notes,
};
use crate::{
    api::{
        Error, JoinedReport, SurveyCode, SurveyReport, schemas,
        workforce::{JoinSurvey, NameKind, SettledName},
    },
    client::{
        Client,
        readers::staff::naming,
        workforce::{
            MapReport,
            analysis::Analysis,
            sources::{MapView, Mapped, Question, StaffFile, Wanted},
        },
    },
};

const YEAR_MS: u64 = 365 * 24 * 60 * 60 * 1000;

query_parameters! {
    struct WhoseMap {
        /// The organisation's DID, if the home has several surveys.
        organisation: Option<String>,
    }
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct StaffExport {
    /// CSV or a workbook.
    export: Upload,
    /// The organisation's name. Default: that of the file.
    name: Option<String>,
    /// The worst and the best proficiency number, such as `1-4`.
    scale: Option<String>,
}

#[derive(Serialize, JsonSchema)]
pub(super) struct BuiltMap {
    map: MapView,
    /// The text of the map's file.
    file: String,
    /// How the export was read.
    reading: Option<crate::api::table::TableReading>,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct MapFile {
    /// A signed map, an employer's map, or a staff export.
    file: Upload,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct WhatIf {
    /// One or two signed maps, employer's maps or staff exports.
    #[serde(default)]
    maps: Vec<Upload>,
    /// Take the live staff map as the first of them.
    #[serde(default)]
    staff_map: bool,
    #[serde(default)]
    want: Vec<Headcount>,
    /// Course catalogues for the training plan. Posted courses count too.
    #[serde(default)]
    catalogues: Vec<Upload>,
    /// Default: 3.
    #[schemars(with = "Option<schemas::Level>")]
    level: Option<Level>,
    /// As in ISO 4217. Default: that of all courses, else EUR.
    currency: Option<String>,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
struct Headcount {
    /// An occupation or a skill.
    name: Option<String>,
    /// Or a job file or advert.
    file: Option<Upload>,
    people: u32,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct NameChanges {
    #[serde(default)]
    settle: Vec<NameMeaning>,
    #[serde(default)]
    forget: Vec<String>,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
struct NameMeaning {
    kind: NameKind,
    name: String,
    /// A skill or an occupation by name or URI, a level, `own` or `omit`.
    means: String,
    /// The only department in which a job title means this.
    department: Option<String>,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct NewSurvey {
    /// The organisation's DID.
    organisation: String,
    /// Counts are rounded down to multiples of this, 5 to 1000. Default: 5.
    k: Option<u32>,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct SurveyConsent {
    invitation: String,
    /// Default: a year.
    valid_for_ms: Option<u64>,
    /// Skills that are not counted.
    #[serde(default)]
    leave_out: Vec<String>,
    /// Count the present skills only, and send none that are learnt later.
    #[serde(default)]
    fixed: bool,
    /// Only report what would be counted.
    #[serde(default)]
    dry_run: bool,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct WhichSurvey {
    /// The organisation's DID, if there are several.
    organisation: Option<String>,
}

#[derive(Serialize, JsonSchema)]
pub(super) struct SignedMap {
    map: MapReport,
    /// The signed file, in base64.
    bytes: String,
}

#[derive(Serialize, JsonSchema)]
pub(super) struct Participation {
    organisation: String,
    surveyor: String,
    claims: Vec<CountedSkill>,
    #[schemars(with = "schemas::DateTime")]
    until: String,
    /// Whether the owner is counted from now on.
    counted: bool,
}

#[derive(Serialize, JsonSchema)]
struct CountedSkill {
    skill: String,
    label: String,
    level: u8,
}

impl From<JoinedReport> for Participation {
    fn from(report: JoinedReport) -> Self {
        let claims = report.claims.into_iter();
        Participation {
            organisation: report.organisation.to_string(),
            surveyor: report.surveyor.to_string(),
            claims: claims
                .map(|(label, claim)| CountedSkill {
                    skill: claim.skill.to_string(),
                    label,
                    level: claim.level.get(),
                })
                .collect(),
            until: report.until.to_string(),
            counted: report.counted,
        }
    }
}

pub(super) async fn build(client: Client, Body(body): Body<StaffExport>) -> Result<BuiltMap, Error> {
    let (vocabulary, settled) = (vocabulary(&client)?, client.workforce().settled_names().await?);
    let input = body.export.table(&client).await?;
    let built = blocking(move || {
        let file =
            StaffFile::export(&input, body.name.as_deref(), parsed("scale", body.scale)?, &vocabulary)?;
        let Mapped { census, view, .. } = file.mapped(&settled, &vocabulary)?;
        Ok(BuiltMap { map: view, file: census.file(), reading: file.reading().cloned() })
    })
    .await?;
    if let Some(reading) = &built.reading {
        client.remember_columns(reading).await?;
    }
    Ok(built)
}

pub(super) async fn show(client: Client, Body(MapFile { file }): Body<MapFile>) -> Result<MapView, Error> {
    let (vocabulary, settled) = (vocabulary(&client)?, client.workforce().settled_names().await?);
    let input = file.table(&client).await?;
    blocking(move || Ok(StaffFile::read(&input, None, &vocabulary)?.mapped(&settled, &vocabulary)?.view))
        .await
}

pub(super) async fn whatif(
    client: Client,
    notes: Notes,
    Body(body): Body<WhatIf>,
) -> Result<Analysis, Error> {
    if !(1..=2).contains(&(body.maps.len() + usize::from(body.staff_map))) {
        return Err(invalid("maps", "give one or two"));
    }
    let (vocabulary, settled) = (vocabulary(&client)?, client.workforce().settled_names().await?);
    let live = match body.staff_map {
        true => Some(
            client.workforce().live_census().await?.ok_or_else(|| invalid("staff_map", "there is none"))?,
        ),
        false => None,
    };
    let posted = client.jobs().bookable_courses(crate::words::Language::English).await?;
    let (mut files, mut catalogues) = (Vec::new(), Vec::new());
    for (uploads, inputs) in [(body.maps, &mut files), (body.catalogues, &mut catalogues)] {
        for upload in uploads {
            inputs.push(upload.table(&client).await?);
        }
    }
    blocking(move || {
        let mapped = |input| StaffFile::read(input, None, &vocabulary)?.mapped(&settled, &vocabulary);
        let live = live.map(|census| Ok(Mapped::of_stored(census, &settled, &vocabulary)));
        let maps = live.into_iter().chain(files.iter().map(mapped)).collect::<Result<Vec<_>, Error>>()?;
        let wanted = |Headcount { name, file, people }| match (name, file) {
            (Some(name), None) => Ok((Wanted::Named(name), people)),
            (None, Some(file)) => Ok((Wanted::Described(Upload::input(file)?), people)),
            _ => Err(invalid("want", "give either `name` or `file`")),
        };
        let question = Question {
            level: body.level,
            wanted: body.want.into_iter().map(wanted).collect::<Result<_, Error>>()?,
            catalogues,
            posted,
            currency: parsed("currency", body.currency)?,
        };
        question.answer(&maps, &settled, &vocabulary, |note| notes.add(note))
    })
    .await
}

pub(super) async fn names(client: Client) -> Result<Vec<SettledName>, Error> {
    client.workforce().settled_names().await
}

pub(super) async fn settle(
    client: Client,
    Body(NameChanges { settle, forget }): Body<NameChanges>,
) -> Result<Vec<SettledName>, Error> {
    let vocabulary = vocabulary(&client)?;
    let read = move || {
        settle
            .iter()
            .map(|one| {
                naming::settlement(one.kind, &one.name, one.department.as_deref(), &one.means, &vocabulary)
            })
            .collect()
    };
    client.workforce().settle(blocking(read).await?, forget).await
}

pub(super) async fn survey(client: Client, Body(body): Body<NewSurvey>) -> Result<SurveyReport, Error> {
    client.workforce().survey(did("organisation", &body.organisation)?, body.k).await
}

pub(super) async fn consent(client: Client, Body(body): Body<SurveyConsent>) -> Result<Participation, Error> {
    let survey: SurveyCode = body.invitation.parse().map_err(|e| invalid("invitation", e))?;
    let (workforce, lease_ms) = (client.workforce(), body.valid_for_ms.unwrap_or(YEAR_MS));
    if !body.dry_run {
        client.hub().note_invitation(&body.invitation).await?;
    }
    let report = match (body.dry_run, body.fixed) {
        (true, _) => client.call(JoinSurvey { survey, lease_ms, leave_out: body.leave_out, dry: true }).await,
        (false, true) => workforce.join(survey, lease_ms, body.leave_out).await,
        (false, false) => workforce.join_and_follow(survey, lease_ms, body.leave_out).await,
    };
    Ok(report?.into())
}

pub(super) async fn leave(client: Client, Body(body): Body<WhichSurvey>) -> Result<Participation, Error> {
    Ok(client.workforce().leave(organisation(body.organisation)?).await?.into())
}

pub(super) async fn count(client: Client, Body(body): Body<WhichSurvey>) -> Result<SignedMap, Error> {
    signed(&client, client.workforce().build(organisation(body.organisation)?).await?).await
}

pub(super) async fn last_map(client: Client, which: WhoseMap) -> Result<SignedMap, Error> {
    signed(&client, client.workforce().map(organisation(which.organisation)?).await?).await
}

fn organisation(text: Option<String>) -> Result<Option<Did>, Error> {
    text.map(|text| did("organisation", &text)).transpose()
}

async fn signed(client: &Client, map: Signed<Map>) -> Result<SignedMap, Error> {
    let vocabulary = vocabulary(client)?;
    blocking(move || {
        Ok(SignedMap {
            map: MapReport::new(map.body(), &vocabulary),
            bytes: BASE64_STANDARD.encode(map.encode()),
        })
    })
    .await
}
