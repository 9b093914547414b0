//! Enrolling in a posted course: the school pre-authorises its certificate, which becomes a pickup when the student passes.
//!
//! Specification: `spec/enrolment.md`.

use serde::{Deserialize, Serialize};

use crate::{key::PublicKey, pickup::Secret, time::Timestamp};

/// A student's enrolment. Sending it again asks for the result. The student is whoever sealed it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Enrol {
    /// The key of the course's posting.
    pub course: PublicKey,
    /// When the student enrolled. A later enrolment replaces an earlier one.
    pub since: Timestamp,
    /// The student's name, for the class list and the printed certificate.
    pub name: String,
    /// Where the school writes to; may be empty.
    pub email: String,
    /// Whether the student cancels the enrolment.
    pub cancels: bool,
}

impl Enrol {
    /// An enrolment that begins now.
    pub fn new(course: PublicKey, name: String, email: String, now: Timestamp) -> Enrol {
        Enrol { course, since: now, name, email, cancels: false }
    }
}

/// The school's answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Progress {
    /// The certificate is pre-authorised, and no result is recorded yet.
    Enrolled,
    /// The student has passed. This is the secret of the pickup.
    Passed(Secret),
    /// The student has not passed, and gets no certificate.
    Failed,
    /// The course takes no enrolments, or this one was cancelled or replaced.
    Closed,
    /// The school cannot record it now.
    Unavailable,
}
