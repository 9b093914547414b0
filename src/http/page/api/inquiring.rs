//! Inquiries by scripts: what commands of the same names do.

use serde::Deserialize;

use super::{Input, Json, value};
use crate::{
    api::{InquiryReport, InviteOrder},
    client::{
        Client,
        inquiry::{Accept, Askers, Rules},
    },
};

/// A question to people whom the last query found, by rank or by pseudonym.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Question {
    #[serde(default)]
    ranks: Vec<usize>,
    #[serde(default)]
    people: Vec<String>,
    role: String,
    contact: String,
    #[serde(default)]
    message: String,
    purpose: Option<String>,
    reply_by_ms: Option<u64>,
    retention_days: Option<u32>,
    organisation: Option<String>,
}

impl From<Question> for InviteOrder {
    fn from(asked: Question) -> Self {
        let default = InviteOrder::new(asked.role, asked.contact);
        InviteOrder {
            ranks: asked.ranks,
            people: asked.people,
            purpose: asked.purpose.unwrap_or(default.purpose),
            text: asked.message,
            retention_days: asked.retention_days.unwrap_or(default.retention_days),
            reply_by_ms: asked.reply_by_ms.unwrap_or(default.reply_by_ms),
            organisation: asked.organisation,
            ..default
        }
    }
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Yes {
    number: u64,
    #[serde(default)]
    share: Vec<String>,
    #[serde(default)]
    bare: bool,
    #[serde(default)]
    contact: String,
    #[serde(default)]
    message: String,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct No {
    number: u64,
    #[serde(default)]
    reason: Option<String>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Message {
    number: u64,
    text: String,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Number {
    number: u64,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Block {
    who: String,
    #[serde(default)]
    undo: bool,
}

#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
struct NewRules {
    #[serde(default)]
    from: Option<Askers>,
    #[serde(default)]
    a_day: Option<u32>,
    #[serde(default)]
    hide_from: Vec<String>,
    #[serde(default)]
    show_to: Vec<String>,
}

pub(super) async fn sent(client: &Client, _: &Input) -> Json {
    list(client, true).await
}

pub(super) async fn received(client: &Client, _: &Input) -> Json {
    list(client, false).await
}

async fn list(client: &Client, sent: bool) -> Json {
    let rows = client.inquiry().list(sent).await?;
    let numbers = rows.iter().map(|row| row.number).collect();
    Ok(client.inquiry().track(numbers).await?.annotate(&rows))
}

/// A script that looks leaves the news to the owner.
pub(super) async fn show(client: &Client, input: &Input) -> Json {
    let report = client.inquiry().show(input.number, true).await?;
    Ok(client.inquiry().track(vec![input.number]).await?.of(input.number).annotate(&report))
}

pub(super) async fn inquire(client: &Client, input: &Input) -> Json {
    let mut rows = client.inquiry().send(input.json::<Question>()?.into()).await?;
    let dispatch = client.inquiry().await_sent(&mut rows).await?;
    Ok(dispatch.tracked.annotate(&rows))
}

pub(super) async fn accept(client: &Client, input: &Input) -> Json {
    let Yes { number, share, bare, contact, message } = input.json()?;
    let accept = Accept { share, bare, contact, text: message };
    answered(client, client.inquiry().accept(number, accept).await?).await
}

pub(super) async fn decline(client: &Client, input: &Input) -> Json {
    let No { number, reason } = input.json()?;
    answered(client, client.inquiry().decline(number, reason.as_deref()).await?).await
}

pub(super) async fn message(client: &Client, input: &Input) -> Json {
    let Message { number, text } = input.json()?;
    answered(client, client.inquiry().write(number, &text).await?).await
}

pub(super) async fn end(client: &Client, input: &Input) -> Json {
    let Number { number } = input.json()?;
    answered(client, client.inquiry().end(number).await?).await
}

async fn answered(client: &Client, report: InquiryReport) -> Json {
    let dispatch = client.inquiry().await_answer(&report).await?.unwrap_or_default();
    Ok(dispatch.tracked.of(report.row.number).annotate(&report))
}

pub(super) async fn block(client: &Client, input: &Input) -> Json {
    let Block { who, undo } = input.json()?;
    value(client.inquiry().block(&who, !undo).await?)
}

pub(super) async fn rules(client: &Client, _: &Input) -> Json {
    value(client.inquiry().rules(Rules::default()).await?)
}

pub(super) async fn change_rules(client: &Client, input: &Input) -> Json {
    let NewRules { from, a_day, hide_from, show_to } = input.json()?;
    value(client.inquiry().rules(Rules { from, a_day, hide_from, show_to }).await?)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use axum::http::Method;

    use super::{super::route, *};

    fn posted(body: &'static str) -> Input {
        Input { body: body.into(), ..Input::default() }
    }

    #[test]
    fn bodies_say_what_is_ordered_and_nothing_unknown() {
        let question = posted(r#"{ "ranks": [1], "role": "Nurse", "contact": "a@b.example" }"#);
        let asked = InviteOrder::from(question.json::<Question>().unwrap());
        assert_eq!((asked.reply_by_ms, asked.ranks), (7 * 24 * 3600 * 1000, vec![1]));
        assert_eq!(posted(r#"{ "number": 3 }"#).json::<Number>().unwrap().number, 3);
        assert!(posted("{}").json::<Question>().is_err());
        assert!(posted(r#"{ "number": 3, "now": true }"#).json::<Number>().is_err());
        assert!(posted("[]").json::<Yes>().is_err());
        assert_eq!(route(&Method::GET, "inbox/7").unwrap().1, 7);
        assert!(route(&Method::GET, "inbox/x").is_none() && route(&Method::POST, "status").is_none());
    }
}
