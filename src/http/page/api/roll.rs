//! The member roll of a hub's association.

use std::collections::BTreeSet;

use axum::http::StatusCode;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{
    Failure,
    input::{Body, Upload, language, query_parameters},
};
use crate::{
    api::{
        Error,
        issuer::roll::{Hold, Member, RollEntry},
        schemas,
    },
    batch::Expiry,
    client::{
        Client,
        console::roll::{MEMBERSHIP, RollOptions, RollReport, licence_named},
    },
    clock::{LocalTime, now, zone},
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

query_parameters! {
    struct RollPart {
        /// `membership`, which is the default, or a licence by its name or id.
        confirms: Option<String>,
        /// The `next` of the last response.
        after: Option<u64>,
    }
}

#[derive(Serialize, JsonSchema)]
pub(super) struct RollPage {
    /// The last page also has those who were confirmed on request.
    members: Vec<RollMember>,
    /// The next request's `after`; null on the last page.
    next: Option<u64>,
}

/// One person's confirmation.
#[derive(Serialize, JsonSchema)]
struct RollMember {
    /// The member number; may be empty.
    number: String,
    name: String,
    /// May be empty.
    email: String,
    /// May be empty.
    grade: String,
    /// The end, without the grace period.
    #[schemars(with = "schemas::DateTime")]
    until: LocalTime,
    state: RollState,
    /// Whether the member has collected it.
    is_collected: bool,
}

#[derive(Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
enum RollState {
    /// It is valid, or in its grace period.
    Current,
    /// It has ended. A list can renew it.
    Lapsed,
    /// It was suspended by hand.
    Suspended,
    /// It was revoked.
    Revoked,
}

impl From<RollEntry> for RollMember {
    fn from(RollEntry { member, hold, is_collected, .. }: RollEntry) -> Self {
        let Member { number, name, email, grade, until, lapses } = member;
        let state = match hold {
            Some(Hold::Revoked) => RollState::Revoked,
            Some(Hold::Suspended) => RollState::Suspended,
            None if lapses <= now() => RollState::Lapsed,
            None => RollState::Current,
        };
        RollMember { number, name, email, grade, until: zone().ending(until), state, is_collected }
    }
}

pub(super) async fn list(client: Client, RollPart { confirms, after }: RollPart) -> Result<RollPage, Error> {
    let licence = confirms.as_deref().filter(|name| *name != MEMBERSHIP).map(licence_named).transpose()?;
    let options = RollOptions { licence, ..RollOptions::default() };
    let (entries, next) = client.roll().await?.page(options.subject(), after.unwrap_or(0)).await?;
    Ok(RollPage { members: entries.into_iter().map(RollMember::from).collect(), next })
}

pub(super) async fn upload(client: Client, Body(new): Body<NewMemberList>) -> Result<RollReport, Failure> {
    let (roll, table) = (client.roll().await?, new.table.input()?);
    let language = language(new.language.as_deref())?;
    let options = RollOptions {
        licence: (new.confirms != MEMBERSHIP).then(|| licence_named(&new.confirms)).transpose()?,
        expiry: new.valid_for_ms.map(|ms| Expiry::AfterMs(ms.get())),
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
