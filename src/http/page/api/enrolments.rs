//! The students who have enrolled in a school's courses, and their results.

use knackmesh_protocol::{id::Id, time::Timestamp};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{
    Failure,
    input::{Body, Page, Path, invalid, language, query_parameters},
    notes::Notes,
};
use crate::{
    api::{
        Error,
        issuer::ListEnrolledClasses,
        jobs::enrolments::{NewResult, ResultReceipt},
        rfc3339, schemas,
    },
    client::Client,
};

query_parameters! {
    struct Waiting {
        /// Only the course with this title.
        course: Option<String>,
        /// The `next` of the last response.
        #[schemars(with = "Option<String>")]
        after: Option<Id>,
    }
}

#[derive(Deserialize, JsonSchema)]
pub(super) struct EnrolmentId {
    /// The enrolment's id.
    id: String,
}

/// An enrolment that waits for its result.
#[derive(Serialize, JsonSchema)]
pub(super) struct OpenEnrolment {
    /// A student who enrols again gets another.
    #[schemars(with = "String")]
    id: Id,
    /// The title of the course and of its certificate.
    course: String,
    /// As the student typed it.
    name: String,
    /// As the student typed it, unconfirmed; may be empty.
    email: String,
    /// When it arrived.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    enrolled: Timestamp,
    /// Whether somebody of this name or address is listed twice, or got the certificate this month.
    is_duplicate: bool,
}

#[derive(Serialize, JsonSchema)]
pub(super) struct EnrolmentPage {
    /// At most 256, sorted by id.
    enrolments: Vec<OpenEnrolment>,
    /// The next request's `after`; null on the last page.
    next: Option<String>,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct NewResults {
    /// At most 256.
    results: Vec<NewResult>,
    /// The language of the e-mails: `en` or `de`.
    language: Option<String>,
}

async fn open(client: &Client) -> Result<Vec<OpenEnrolment>, Error> {
    let mut all = Vec::new();
    for class in client.call(ListEnrolledClasses {}).await? {
        let course = class.certificate.title;
        all.extend(class.students.into_iter().map(|one| OpenEnrolment {
            id: one.id,
            course: course.clone(),
            name: one.name,
            email: one.email,
            enrolled: one.enrolled,
            is_duplicate: one.is_duplicate,
        }));
    }
    Ok(all)
}

/// Pages go by id, since recording a page's results would shift an offset.
pub(super) async fn list(client: Client, Waiting { course, after }: Waiting) -> Result<EnrolmentPage, Error> {
    let mut enrolments = open(&client).await?;
    enrolments.retain(|one| Some(one.id) > after && course.as_ref().is_none_or(|title| *title == one.course));
    enrolments.sort_by_key(|one| one.id);
    let has_more = enrolments.len() > Page::ROWS;
    enrolments.truncate(Page::ROWS);
    let next = enrolments.last().filter(|_| has_more).map(|last| last.id.to_string());
    Ok(EnrolmentPage { enrolments, next })
}

pub(super) async fn show(client: Client, Path(at): Path<EnrolmentId>) -> Result<OpenEnrolment, Failure> {
    let id = at.id.parse::<Id>().ok();
    open(&client).await?.into_iter().find(|one| Some(one.id) == id).ok_or_else(Failure::not_found)
}

pub(super) async fn record(
    client: Client,
    Body(new): Body<NewResults>,
    notes: Notes,
) -> Result<Vec<ResultReceipt>, Error> {
    if new.results.len() > Page::ROWS {
        return Err(invalid("results", format!("send at most {} at once", Page::ROWS)));
    }
    let (issuer, language) = (client.issuer(), language(new.language.as_deref())?);
    let receipts = issuer.record_results(&new.results).await?;
    // Repeated results too, since the first request may have ended here. An e-mail that was sent is not queued again.
    let pickups: Vec<u64> = receipts.iter().filter_map(|one| one.pickup).collect();
    if issuer.relay().await?.is_some() {
        issuer.queue_emails(&pickups, language, false).await?;
    } else if !pickups.is_empty() {
        notes.add("no mail server is set up: students get their certificates when they next open Knack");
    }
    Ok(receipts)
}
