//! Issuing to DIDs, and changing the status of what was issued.

use axum::http::StatusCode;
use knackmesh_protocol::{
    credential::{Credential, Format},
    key::Algorithm,
    skill::Level,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{
    Failure,
    input::{Body, Upload, blocking, did, invalid},
};
use crate::{
    api::{Error, Exit, StatusListRow, schemas},
    batch::{Expiry, TableFault, Template},
    client::{
        Client,
        issuer::{Badge, BatchOptions, BatchReport, Roster, StatusChange},
    },
    clock::now,
    node::id_of,
};

/// An Open Badge 3.0 for one person. What is left out is as for `knack issue`.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct NewBadge {
    /// The holder's DID.
    to: String,
    /// Skills, licences or occupations, by name or URI.
    #[serde(default)]
    skills: Vec<String>,
    /// The level of all of them; required for skills.
    #[schemars(with = "Option<schemas::Level>")]
    level: Option<Level>,
    /// The achievement's name; required without skills.
    achievement: Option<String>,
    issuer_name: Option<String>,
    #[serde(default)]
    #[schemars(with = "schemas::Format")]
    format: Format,
    /// `EdDSA` or `ES256`.
    #[schemars(with = "Option<String>")]
    algorithm: Option<Algorithm>,
    /// Make it revocable at the configured status URL. Where a hub or site serves status lists, every badge is revocable.
    #[serde(default)]
    status: bool,
    /// How long it is valid, or its last day: `2y`, `2030-12-31`.
    expires: Option<String>,
}

#[derive(Serialize, JsonSchema)]
pub(super) struct SignedBadge {
    /// The id by which it is revoked.
    id: String,
    #[schemars(with = "schemas::Format")]
    format: Format,
    /// The credential's text, which is the content of its file.
    credential: String,
}

/// Badges for everybody in a table. If a row is invalid, none is issued. Repeating it returns the same badges.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct NewBatch {
    /// CSV or a workbook. The column `did` names the holders, and the others fill the template.
    table: Upload,
    /// A template, as `knack issuer template new` writes it.
    template: Upload,
    /// Report what would be issued, and issue nothing.
    #[serde(default)]
    dry_run: bool,
    /// Issue to the e-mail address of people without a DID.
    #[serde(default)]
    by_email: bool,
    /// Also for people whose badge of this batch was revoked.
    #[serde(default)]
    award_revoked: bool,
}

/// A batch. The node writes no folder, so `out` is empty.
#[derive(Serialize, JsonSchema)]
pub(super) struct SignedBatch {
    #[serde(flatten)]
    report: BatchReport,
    /// One for each of `credentials`; none in a dry run.
    files: Vec<BadgeFile>,
}

#[derive(Serialize, JsonSchema)]
struct BadgeFile {
    name: String,
    text: String,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct StatusReason {
    /// The credential's id, as in `GET /issued`.
    id: String,
    /// For your own records; it is not published.
    reason: Option<String>,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct IssuedId {
    /// The credential's id, as in `GET /issued`.
    id: String,
}

pub(super) async fn issue(client: Client, Body(new): Body<NewBadge>) -> Result<SignedBadge, Error> {
    if new.skills.is_empty() && new.achievement.is_none() {
        return Err(invalid("skills", "name a skill, or an `achievement`"));
    }
    let algorithm = new.algorithm.unwrap_or(Algorithm::EdDsa);
    if ![Algorithm::EdDsa, Algorithm::Es256].contains(&algorithm) {
        return Err(invalid("algorithm", format!("it must be EdDSA or ES256, not {}", algorithm.name())));
    }
    let expires = new.expires.map(|text| text.parse::<Expiry>()?.ahead(None, now()));
    let badge = Badge {
        skills: new.skills,
        level: new.level,
        achievement: new.achievement,
        issuer_name: new.issuer_name,
        format: new.format,
        algorithm,
        status: new.status,
        valid_until: expires.transpose().map_err(|why| invalid("expires", why))?,
        ..Badge::blank(did("to", &new.to)?)
    };
    let credential = client.issuer().issue(badge).await?;
    let signed =
        Credential::parse(&credential).map_err(|e| Error::new(Exit::Failed, e.to_string(), "report this"))?;
    Ok(SignedBadge { id: id_of(&signed), format: new.format, credential })
}

pub(super) async fn batch(client: Client, Body(new): Body<NewBatch>) -> Result<SignedBatch, Failure> {
    let template = new.template.file()?.text().map_err(|e| invalid("template", e))?;
    let template = Template::read(&template).map_err(|e| invalid("template", e))?;
    let table = new.table.table(&client).await?;
    let options =
        BatchOptions { by_email: new.by_email, award_revoked: new.award_revoked, ..BatchOptions::default() };
    let read =
        blocking(move || Ok(Roster::read_with(template, &table.bytes, options, &table.choices))).await?;
    let roster = read.map_err(|fault| faulty(vec![fault], None))?;
    if !new.dry_run {
        client.remember_columns(&roster.reading()).await?;
    }
    let plan = client
        .issuer()
        .check_table(&roster, |_| {})
        .await?
        .map_err(|faults| faulty(faults, Some(&roster)))?;
    let files = if new.dry_run { Vec::new() } else { client.issuer().issue_batch(&plan, |_| {}).await? };
    Ok(SignedBatch {
        report: plan.report(plan.file_names(), new.dry_run),
        files: files.into_iter().map(|(name, text)| BadgeFile { name, text }).collect(),
    })
}

fn faulty(faults: Vec<TableFault>, roster: Option<&Roster>) -> Failure {
    let message = "the table, the template or the home's settings have faults; nothing was issued";
    let error = Error::new(Exit::Failed, message, "correct what `faults` lists, and send it again");
    Failure {
        status: StatusCode::UNPROCESSABLE_ENTITY,
        error,
        faults,
        reading: roster.map(|roster| Box::new(roster.reading())),
    }
}

pub(super) async fn revoke(client: Client, Body(which): Body<StatusReason>) -> Result<StatusChange, Error> {
    client.issuer().revoke(&which.id, which.reason.as_deref()).await
}

pub(super) async fn suspend(client: Client, Body(which): Body<StatusReason>) -> Result<StatusChange, Error> {
    client.issuer().suspend(&which.id, which.reason.as_deref()).await
}

pub(super) async fn reinstate(client: Client, Body(which): Body<IssuedId>) -> Result<StatusChange, Error> {
    client.issuer().reinstate(&which.id).await
}

pub(super) async fn status_lists(client: Client) -> Result<Vec<StatusListRow>, Error> {
    client.issuer().export_status_texts().await
}
