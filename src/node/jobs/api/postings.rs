//! Postings with their details: posting, renewing and listing them.

use knackmesh_protocol::{
    key::{Did, PublicKey},
    limits::{KEEP_DAYS_MIN, POSTING_OPEN_MS, RETENTION_DAYS_MAX},
    notice::Notice,
    place::{Hours, Town},
    posting::Details,
    role::Pay,
    signed::Signed,
    time::{Day, Timestamp},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{ApplicationState, NoticeRow, PostingAtHub};
use crate::api::{Code, Error, Exit, inquiry::retention::ApplicationStatus, rfc3339, schemas};

/// How jobs or courses are posted.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct PostingOptions {
    /// Where the work or the course is.
    pub town: Option<Town>,
    /// Full or part time.
    pub hours: Option<Hours>,
    /// The last day (UTC). A running node renews the posting until then.
    pub closes: Option<Day>,
    /// The length of one lease; seven days when absent.
    pub lease_ms: Option<u64>,
    /// The posting to edit. Otherwise one with the same title and town is replaced. A job that was withdrawn counts
    /// until its closing date, so it keeps its address when it is posted again.
    pub replaces: Option<PublicKey>,
    /// The text of a job's advert, which the node gives to everybody who asks; empty for none.
    #[serde(default)]
    pub text: String,
    /// Whether the job board of the home's hub shows the job. When absent, an edit keeps that and a new job is not shown.
    #[serde(default)]
    pub board: Option<bool>,
    /// Whether a course with a registration page of its own also takes enrolments through the network. One without always does.
    #[serde(default)]
    pub takes_enrolments: bool,
    /// For how many days applications are kept after the closing date. When absent, an edit
    /// keeps the posting's terms, and a new job has [`PostingOptions::KEEP_DAYS`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub keep_days: Option<u32>,
    /// The employer's own page, to which Apply leads. Such a job takes no applications through the network.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub apply_url: Option<String>,
    /// Whether the posting of a saved job is replaced only if `replaces` names it.
    #[doc(hidden)]
    #[serde(default)]
    pub spares_saved_jobs: bool,
    /// As [`Advert::pay_wording`](super::Advert::pay_wording).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pay_wording: Option<String>,
    /// What applicants are asked, to answer by yes or no.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub questions: Vec<String>,
    #[doc(hidden)]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub wordings: Vec<(Vec<knackmesh_protocol::skill::SkillId>, String)>,
}

impl PostingOptions {
    /// The default of [`PostingOptions::keep_days`].
    pub const KEEP_DAYS: u32 = 180;

    #[doc(hidden)]
    pub fn check_keep_days(days: Option<u32>) -> Result<(), Error> {
        if days.is_none_or(|days| (KEEP_DAYS_MIN..=RETENTION_DAYS_MAX).contains(&days)) {
            return Ok(());
        }
        let message = format!(
            "applications are kept for {KEEP_DAYS_MIN} to {RETENTION_DAYS_MAX} days after a job closes"
        );
        Err(Error::new(Exit::Usage, message, "choose another period").with_code(Code::RETENTION_INVALID))
    }

    /// A typed [`PostingOptions::apply_url`]; none if it is blank.
    #[doc(hidden)]
    pub fn read_apply_url(text: &str) -> Result<Option<String>, Error> {
        let url = text.trim();
        let host = url
            .strip_prefix("https://")
            .and_then(|rest| rest.split(['/', '?', '#']).next())
            .unwrap_or_default();
        if url.is_empty()
            || !host.is_empty() && !host.contains('@') && url.bytes().all(|byte| byte.is_ascii_graphic())
        {
            return Ok((!url.is_empty()).then(|| url.to_owned()));
        }
        let error = Error::new(
            Exit::Usage,
            "the application link is no https URL",
            "copy it from the browser's address bar",
        );
        Err(error.with_code(Code::APPLY_LINK_INVALID))
    }

    /// Thirty days from today.
    #[doc(hidden)]
    pub fn usual_closing_date() -> Day {
        crate::clock::zone().day_at(crate::clock::now().plus_ms(POSTING_OPEN_MS))
    }
}

/// The advert of a posted job.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, JsonSchema)]
pub struct PostedAdvert {
    /// The job title.
    pub title: String,
    /// The text that the posting was signed with, as plain text.
    pub text: String,
}

/// One of the home's own postings.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct OwnPosting {
    /// Names it across renewals and edits.
    #[schemars(with = "String")]
    pub key: PublicKey,
    /// Its title.
    pub title: String,
    /// Whether it is a job, and not a course.
    pub is_job: bool,
    /// When its present lease ends.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub expires: Timestamp,
    /// The last day until which it is renewed, in days since 1970-01-01.
    #[schemars(with = "Option<u32>")]
    pub closes: Option<Day>,
    /// For how many days from its arrival an application is kept at most.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub retention_days: Option<u32>,
    /// How it stands at the home's hub, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hub: Option<PostingAtHub>,
}

/// A posted job, and how the holder fits it.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct JobRow {
    /// Names it across renewals and edits.
    #[schemars(with = "String")]
    pub key: PublicKey,
    /// The job title.
    pub title: String,
    /// The employer's DID.
    #[schemars(with = "String")]
    pub by: Did,
    /// Whether it is certain that the posting is that DID's.
    pub vouched: bool,
    /// Whether this home posted it.
    pub own: bool,
    /// The name that the employer states.
    pub organisation: Option<String>,
    /// Where the work is, as a GeoNames id.
    #[schemars(with = "Option<u32>")]
    pub town: Option<Town>,
    /// How far that is from the holder's town.
    pub distance_km: Option<u32>,
    /// Whether the work is remote.
    pub is_remote: bool,
    /// Whether it is remote, or within the distance that the holder would travel.
    pub is_near: bool,
    /// What it pays.
    #[schemars(with = "Option<PaySchema>")]
    pub pay: Option<Pay>,
    /// The pay as the advert words it, if it is no exact amount or range.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pay_wording: Option<String>,
    /// `full-time`, `part-time` or `either`.
    #[schemars(with = "Option<String>")]
    pub hours: Option<Hours>,
    /// Requirements that the holder meets.
    pub met: usize,
    /// Requirements, without the occupation.
    pub required: usize,
    /// Those among them that the holder has not been asked about. They are neither met nor missing.
    #[serde(default)]
    pub unanswered: usize,
    /// Whether the job is in the holder's occupation.
    pub is_own_occupation: bool,
    /// When it was first posted.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub posted: Timestamp,
    /// Whether that was in the last three days, and the holder has not applied.
    pub is_new: bool,
    /// The state of the holder's application.
    pub application: Option<ApplicationState>,
    /// What has become of the holder's last application that was sent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub application_status: Option<ApplicationStatus>,
    /// The employer, and who stands behind its name.
    pub party: crate::api::party::Party,
}

/// What a job pays, in the smallest unit of the currency.
#[derive(JsonSchema)]
#[schemars(rename = "Pay")]
#[expect(dead_code, reason = "it only describes `Pay`")]
struct PaySchema {
    currency: String,
    from: u64,
    to: u64,
    /// `hour`, `day`, `month` or `year`.
    per: String,
}

/// A posting with what [`NoticeRow`] has no field for.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Listing {
    pub row: NoticeRow,
    pub key: PublicKey,
    pub issued: Timestamp,
    pub details: Box<Details>,
    /// Only in the list of the home's own postings.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hub: Option<PostingAtHub>,
}

impl Listing {
    pub fn new(notice: &Signed<Notice>, own: bool) -> Listing {
        let body = notice.body();
        let details = Box::new(body.details().clone());
        Listing {
            row: NoticeRow::new(notice, own),
            key: body.view(),
            issued: body.issued(),
            details,
            hub: None,
        }
    }

    pub fn into_own(self) -> OwnPosting {
        OwnPosting {
            key: self.key,
            title: self.row.content.title().to_owned(),
            is_job: self.row.content.is_role(),
            expires: self.row.expires,
            closes: self.details.closes,
            retention_days: self.details.retention_days,
            hub: self.hub,
        }
    }
}
