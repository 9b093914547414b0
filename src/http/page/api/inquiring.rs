//! Inquiries by scripts: what commands of the same names do.

use serde::{Deserialize, de::DeserializeOwned};
use serde_json::Value;

use super::{value, wrong};
use crate::{
    api::{Error, InquiryOrder, InviteOrder, inquiry::delivery::Track},
    http::page::{inbox, site::Site},
    store::Askers,
};

/// Paths to which orders are posted.
pub(super) const PATHS: [&str; 7] = ["inquire", "accept", "decline", "message", "end", "block", "rules"];

const DAY_MS: u64 = 24 * 60 * 60 * 1000;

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
    #[serde(default = "hiring")]
    purpose: String,
    #[serde(default = "week")]
    reply_by_ms: u64,
    #[serde(default = "thirty")]
    retention_days: u32,
    #[serde(default)]
    organisation: Option<String>,
}

fn hiring() -> String {
    "hiring".to_owned()
}
const fn week() -> u64 {
    7 * DAY_MS
}
const fn thirty() -> u32 {
    30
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
struct Rules {
    #[serde(default)]
    from: Option<Askers>,
    #[serde(default)]
    a_day: Option<u32>,
    #[serde(default)]
    hide_from: Vec<String>,
    #[serde(default)]
    show_to: Vec<String>,
}

/// What a path to be read asks for. A script that looks leaves the news to the owner.
pub(super) fn read(path: &str) -> Option<InquiryOrder> {
    match path {
        "inquiries" => Some(InquiryOrder::List { sent: true }),
        "inbox" => Some(InquiryOrder::List { sent: false }),
        "rules" => order(path, &Value::Object(serde_json::Map::new())).ok(),
        _ => {
            let number = path.strip_prefix("inquiries/").or(path.strip_prefix("inbox/"))?;
            Some(InquiryOrder::Show { number: number.parse().ok()?, quietly: true })
        }
    }
}

fn fields<T: DeserializeOwned>(body: &Value) -> Result<T, Error> {
    T::deserialize(body).map_err(|e| wrong(&e))
}

/// What a body posted to one of [`PATHS`] orders.
pub(super) fn order(path: &str, body: &Value) -> Result<InquiryOrder, Error> {
    Ok(match path {
        "inquire" => {
            let asked: Question = fields(body)?;
            InquiryOrder::Inquire(InviteOrder {
                ranks: asked.ranks,
                people: asked.people,
                purpose: asked.purpose,
                role: asked.role,
                text: asked.message,
                retention_days: asked.retention_days,
                contact: asked.contact,
                reply_by_ms: asked.reply_by_ms,
                organisation: asked.organisation,
            })
        }
        "accept" => {
            let Yes { number, share, bare, contact, message } = fields(body)?;
            InquiryOrder::Accept { number, share, bare, contact, text: message }
        }
        "decline" => {
            let No { number, reason } = fields(body)?;
            InquiryOrder::Decline { number, reason }
        }
        "message" => {
            let Message { number, text } = fields(body)?;
            InquiryOrder::Write { number, text }
        }
        "end" => InquiryOrder::End { number: fields::<Number>(body)?.number },
        "block" => {
            let Block { who, undo } = fields(body)?;
            InquiryOrder::Block { who, blocked: !undo }
        }
        _ => {
            let Rules { from, a_day, hide_from, show_to } = fields(body)?;
            InquiryOrder::Rules { from, a_day, hide_from, show_to }
        }
    })
}

pub(super) async fn answer(site: &Site, order: InquiryOrder) -> Result<Option<Value>, Error> {
    let reply = inbox::order(site, order).await?;
    value(site.call(&Track::of(&reply)).await?.to_json(&reply))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use serde_json::json;

    use super::*;

    #[test]
    fn bodies_say_what_is_ordered_and_nothing_unknown() {
        let asked =
            order("inquire", &json!({ "ranks": [1], "role": "Nurse", "contact": "a@b.example" })).unwrap();
        assert!(
            matches!(asked, InquiryOrder::Inquire(order) if order.reply_by_ms == 7 * DAY_MS && order.ranks == [1])
        );
        assert!(matches!(order("end", &json!({ "number": 3 })), Ok(InquiryOrder::End { number: 3 })));
        for (path, body) in
            [("inquire", json!({})), ("end", json!({ "number": 3, "now": true })), ("accept", json!([]))]
        {
            assert!(order(path, &body).is_err(), "{path}");
        }
        assert!(matches!(read("inbox/7"), Some(InquiryOrder::Show { number: 7, quietly: true })));
        assert!(read("inbox/x").is_none() && read("status").is_none());
    }
}
