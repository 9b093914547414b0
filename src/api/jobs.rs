//! What is announced: roles and offers, one's own and those of others.

use knackmesh_protocol::{
    id::Id,
    key::Did,
    notice::{Announced, Notice},
    signed::Signed,
    time::Timestamp,
};
use serde::{Deserialize, Serialize};

use crate::api::{Code, rfc3339};

impl Code {
    /// A job title names no occupation.
    pub const UNKNOWN_OCCUPATION: Code = Code::new("unknown_occupation");
    /// A job advert names no known skill.
    pub const ADVERT_WITHOUT_SKILLS: Code = Code::new("advert_without_skills");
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
}

/// The result of posting jobs or courses.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Posted {
    /// The postings.
    pub notices: Vec<NoticeRow>,
    /// Whether a node runs. Without one, others learn of the postings when it starts.
    pub announced: bool,
}

/// A role or an offer that is announced now.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct NoticeRow {
    /// Its id.
    pub id: Id,
    /// Whose it is.
    pub by: Did,
    /// Whether that is certain: the DID states the key that signed it.
    pub vouched: bool,
    /// Whether this home announced it.
    pub own: bool,
    /// When it ends, unless it is announced again.
    #[serde(with = "rfc3339")]
    pub expires: Timestamp,
    /// What it says.
    pub content: Announced,
}

impl NoticeRow {
    /// A notice as it is listed.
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

    /// The beginning of its id, by which commands take it.
    pub fn short_id(&self) -> String {
        self.id.to_string().chars().take(8).collect()
    }
}
