//! Suggestions for a picker, as data for the script.

use serde_json::json;

use super::{
    labels::{Labels, Wanted},
    sent::Sent,
    site::{Answer, Outcome, Site},
    words::Language,
};

pub(super) async fn suggest(site: &Site, language: Language, asked: &Sent) -> Outcome {
    let wanted = match (asked.get("jobs"), asked.get("people")) {
        ("", "") => Wanted::Skill,
        ("", _) => Wanted::Either,
        _ => Wanted::Occupation,
    };
    let typed = asked.get("q").to_owned();
    let offers =
        site.work_on(typed.len(), move |site| Labels::new(site, language).offers(&typed, wanted)).await?;
    Ok(Answer::Data(offers.iter().map(|(name, also)| json!({ "name": name, "also": also })).collect()))
}
