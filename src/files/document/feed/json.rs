//! Feeds in JSON: the lists of Greenhouse and Lever, and `JobPosting`s in a file or a page.

use knackmesh_protocol::limits::TREND_FILE_VALUES_MAX;
use serde_json::{Value, json};

use super::{DAMAGED, DocumentError, FeedEntry, NO_FEED, html, lines, mode};
use crate::document::{
    listing::{self, Nodes},
    posting::{self, Posting, each, prose},
};

pub(super) fn entries(source: &str) -> Result<Vec<FeedEntry>, DocumentError> {
    if source.matches([',', '[', '{']).nth(TREND_FILE_VALUES_MAX).is_some() {
        return Err(DocumentError::TooLarge);
    }
    let (mut entries, mut is_empty_list) = (Vec::new(), false);
    for value in listing::values(&lines::with_line_feeds(source)).map_err(|_| DAMAGED)? {
        let jobs = each(value.get("jobs").unwrap_or(&value));
        is_empty_list |= jobs.is_empty();
        let listed: Vec<FeedEntry> =
            jobs.iter().filter_map(|job| greenhouse(job).or_else(|| lever(job))).collect();
        entries.extend(if listed.is_empty() { job_postings(&value) } else { listed });
    }
    if entries.is_empty() && !is_empty_list { Err(NO_FEED) } else { Ok(entries) }
}

/// The `JobPosting`s of a page. One without a URL leads to that page.
pub(super) fn embedded(page: &str) -> Result<Vec<FeedEntry>, DocumentError> {
    let mut all = Vec::new();
    for script in html::linked_data(page).iter().filter(|script| script.contains("JobPosting")) {
        all.extend(entries(script)?);
    }
    all.iter_mut().filter(|entry| entry.link.is_empty()).for_each(|entry| entry.link.push('#'));
    if all.is_empty() { Err(NO_FEED) } else { Ok(all) }
}

fn greenhouse(job: &Value) -> Option<FeedEntry> {
    let link = literal(job.get("absolute_url")?);
    let (employer, closes) = (prose(&job["company_name"]), literal(&job["application_deadline"]));
    Some(FeedEntry { link, employer, closes, ..entry(job, posting::greenhouse(job)?) })
}

fn lever(job: &Value) -> Option<FeedEntry> {
    let (mut read, range) = (entry(job, posting::lever(job)?), &job["salaryRange"]);
    read.headings.extend(each(&job["lists"]).iter().map(|list| lines::normalise(&prose(&list["text"]))));
    // `per-year-salary`
    let unit =
        range["interval"].as_str().and_then(|interval| interval.strip_prefix("per-")?.split('-').next());
    let amount = json!({ "currency": range["currency"], "minValue": range["min"], "maxValue": range["max"], "unitText": unit });
    Some(FeedEntry {
        link: literal(&job["hostedUrl"]),
        mode: mode(&literal(&job["workplaceType"])),
        hours: prose(&job["categories"]["commitment"]),
        pay: unit.and(posting::salary(&amount)).unwrap_or_default(),
        ..read
    })
}

fn job_postings(value: &Value) -> Vec<FeedEntry> {
    let mut objects = Vec::new();
    listing::collect_objects(value, &mut objects);
    let nodes = Nodes::of(&objects);
    let mut entries = Vec::new();
    for object in objects.iter().filter(|object| object.get("@type").is_some_and(posting::is_job_posting)) {
        let job = Value::Object((*object).clone());
        let Some(posting) = posting::schema_org(&job) else { continue };
        entries.push(FeedEntry {
            id: literal(job["identifier"].get("value").unwrap_or(&job["identifier"])),
            link: literal(&job["url"]),
            employer: object.get("hiringOrganization").map(|one| nodes.name(one)).unwrap_or_default(),
            mode: mode(&literal(&job["jobLocationType"])),
            ..entry(&job, posting)
        });
    }
    entries
}

fn entry(job: &Value, Posting { title, facts, body }: Posting) -> FeedEntry {
    let fact = |name: &str| {
        facts.iter().find(|(label, _)| *label == name).map(|(_, value)| value.clone()).unwrap_or_default()
    };
    let mut entry = FeedEntry {
        id: literal(&job["id"]),
        title,
        places: fact("Location").split(';').map(|place| place.trim().to_owned()).collect(),
        pay: fact("Salary"),
        hours: fact("Job type"),
        closes: fact("Closing date"),
        description: body,
        headings: ["Responsibilities", "Requirements", "Additional information"].map(str::to_owned).into(),
        ..FeedEntry::default()
    };
    for member in ["content", "description", "additional"] {
        entry.note_headings(job[member].as_str().unwrap_or_default());
    }
    entry
}

/// A string or a number that is no prose.
fn literal(value: &Value) -> String {
    match value {
        Value::String(text) => text.trim().to_owned(),
        Value::Number(number) => number.to_string(),
        _ => String::new(),
    }
}
