//! The member roll of a hub's association.

use std::collections::BTreeSet;

use axum::http::StatusCode;
use schemars::JsonSchema;
use serde::Deserialize;

use super::{
    Failure,
    input::{Body, Upload, invalid},
};
use crate::{
    client::{
        Client,
        console::roll::{MEMBERSHIP, RollOptions, RollReport, licence_named},
    },
    words::Language,
};

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct NewMemberList {
    /// The list.
    table: Upload,
    /// `membership`, or a licence by its name or id.
    confirms: String,
    /// Whether to apply the changes and send the e-mails. Otherwise they are only reported.
    #[serde(default)]
    apply: bool,
    /// Whether the list has everybody, so that those who are not in it end.
    #[serde(default)]
    complete: bool,
    /// Days for which a confirmation outlasts the membership. Default: as last time, at first 60.
    grace_days: Option<u16>,
    /// No confirmation holds for longer. Default: as the list says, else a year.
    valid_for_ms: Option<std::num::NonZeroU64>,
    /// Rows that are the person on the roll whom they resemble.
    #[serde(default)]
    same: BTreeSet<u64>,
    /// Rows that get a new confirmation, although they resemble somebody or theirs was revoked.
    #[serde(default)]
    as_new: BTreeSet<u64>,
    /// The language of confirmations and e-mails: `en` or `de`.
    language: Option<String>,
}

pub(super) async fn upload(client: Client, Body(new): Body<NewMemberList>) -> Result<RollReport, Failure> {
    let (roll, table) = (client.roll().await?, new.table.input()?);
    let language = Language::of_tag(new.language.as_deref().unwrap_or("en"));
    let language = language.ok_or_else(|| invalid("language", "it must be en or de"))?;
    let options = RollOptions {
        licence: (new.confirms != MEMBERSHIP).then(|| licence_named(&new.confirms)).transpose()?,
        valid_for_ms: new.valid_for_ms.map(u64::from),
        grace_days: new.grace_days,
        same: new.same,
        as_new: new.as_new,
        choices: table.choices,
    };
    let plan = roll.preview(table.bytes.into(), options).await?;
    if let Some(error) = plan.question {
        let reading = Some(Box::new(plan.reading));
        return Err(Failure { status: StatusCode::UNPROCESSABLE_ENTITY, error, faults: Vec::new(), reading });
    }
    if new.apply {
        roll.apply(&plan, new.complete, language).await?;
    }
    Ok(plan.report(new.complete, new.apply))
}
