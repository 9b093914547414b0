//! What is announced: roles and offers, one's own and those of others.

mod advert;
pub mod alerts;
pub mod applications;
mod conditions;
pub mod enrolments;
pub mod hosting;
pub mod postings;
mod printed;
mod question;
pub mod selection;
pub mod trends;

use knackmesh_protocol::{
    id::Id,
    key::Did,
    notice::{Announced, Notice},
    signed::Signed,
    time::Timestamp,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

pub use self::{
    advert::{Advert, AdvertSources},
    applications::{Applicant, ApplicationPreview, ApplicationRow, ApplicationState},
    conditions::{ConditionDecision, JobCondition},
    hosting::{BoardState, HostingState, PostingAtHub},
    postings::{JobRow, OwnPosting, PostedAdvert, PostingOptions},
    question::{AdvertAnswer, AdvertQuestion, Doubt, pay_text},
};
use crate::api::{Code, rfc3339, schemas};

crate::api::method::operations! {
    jobs::applicants, jobs::applications, jobs::checklist, jobs::enrolments, jobs::holdings, jobs::hosting,
    jobs::index::stored, jobs::node::applications, jobs::node::postings, jobs::node::postings::reposting,
    jobs::invitations, jobs::postings, jobs::trends,
}

impl Code {
    /// A job title names no occupation.
    pub const UNKNOWN_OCCUPATION: Code = Code::new("unknown_occupation");
    /// A job advert names no known skill and no occupation. Name the occupation.
    pub const ADVERT_WITHOUT_SKILLS: Code = Code::new("advert_without_skills");
    /// An advert is XML or JSON of a kind that is not read.
    pub const ADVERT_MARKUP: Code = Code::new("advert_markup");
    /// A role file cannot be parsed.
    pub const INVALID_ROLE: Code = Code::new("invalid_role");
    /// A file holds no course that can be read.
    pub const INVALID_CATALOGUE: Code = Code::new("invalid_catalogue");
    /// None of the courses is complete enough to be posted.
    pub const NO_COURSE_TO_POST: Code = Code::new("no_course_to_post");
    /// No credential of the holder proves a skill that the job asks for.
    pub const JOB_UNPROVEN: Code = Code::new("job_unproven");
    /// The home has no such posting.
    pub const POSTING_NOT_FOUND: Code = Code::new("posting_not_found");
    /// A card's hub does not list the job, so it took no invitation. A new job takes a minute to reach it.
    pub const POSTING_NOT_AT_HUB: Code = Code::new("posting_not_at_hub");
    /// A posting needs the organisation's name and contact, and the home has none.
    pub const ORGANISATION_NEEDED: Code = Code::new("organisation_needed");
    /// The closing date of a posting is in the past.
    pub const CLOSING_DATE_PASSED: Code = Code::new("closing_date_passed");
    /// The page on which people apply or register is no https URL, or too long.
    pub const POSTING_URL_INVALID: Code = Code::new("posting_url_invalid");
    /// The job is no longer posted.
    pub const POSTING_CLOSED: Code = Code::new("posting_closed");
    /// The text of an advert is longer than a posting's may be.
    pub const ADVERT_TOO_LONG: Code = Code::new("advert_too_long");
    /// The job was posted without the text of its advert.
    pub const ADVERT_NOT_POSTED: Code = Code::new("advert_not_posted");
    /// The employer's node did not give the text that the posting names.
    pub const ADVERT_CHANGED: Code = Code::new("advert_changed");
    /// The employer's node, which keeps the text of the advert, was not reached.
    pub const EMPLOYER_OFFLINE: Code = Code::new("employer_offline");
    /// The posting takes no applications through the network.
    pub const POSTING_EXTERNAL: Code = Code::new("posting_external");
    /// The posting or the profile is not what the applicant was shown.
    pub const APPLICATION_CHANGED: Code = Code::new("application_changed");
    /// The applicant would not hear of the answer. Confirm an e-mail address at the hub.
    pub const APPLICATION_NEEDS_ADDRESS: Code = Code::new("application_needs_address");
    /// The home has applied to this job already.
    pub const ALREADY_APPLIED: Code = Code::new("already_applied");
    /// No application to this job is waiting to be sent.
    pub const APPLICATION_NOT_WAITING: Code = Code::new("application_not_waiting");
    /// Too many applications are waiting to be sent.
    pub const APPLICATIONS_FULL: Code = Code::new("applications_full");
}

/// The result of posting jobs or courses.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Posted {
    /// The postings.
    pub notices: Vec<NoticeRow>,
    /// Whether a node runs. Without one, others learn of the postings when it starts.
    pub announced: bool,
}

/// A role or an offer that is announced now.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Posting")]
pub struct NoticeRow {
    /// Its id.
    #[schemars(with = "String")]
    pub id: Id,
    /// Whose it is.
    #[schemars(with = "String")]
    pub by: Did,
    /// Whether that is certain: the DID states the key that signed it.
    pub vouched: bool,
    /// Whether this home announced it.
    pub own: bool,
    /// When it ends, unless it is announced again.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub expires: Timestamp,
    /// What it says.
    #[serde(with = "printed")]
    #[schemars(with = "schemas::Announced")]
    pub content: Announced,
}

impl NoticeRow {
    /// A notice as it is listed, without its details.
    pub fn new(notice: &Signed<Notice>, own: bool) -> Self {
        let body = notice.body();
        NoticeRow {
            id: notice.id(),
            by: body.by().clone(),
            vouched: body.is_vouched(),
            own,
            expires: body.expires(),
            content: body.content().clone(),
        }
    }

    /// The page on which people apply or register, if the organisation has one.
    pub fn page(&self) -> Option<&str> {
        self.content.page()
    }

    /// The beginning of its id, by which commands take it.
    pub fn short_id(&self) -> String {
        self.id.to_string().chars().take(8).collect()
    }
}
