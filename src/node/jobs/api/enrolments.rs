//! Enrolments in posted courses, at the student and at the school.

use knackmesh_protocol::{
    enrolment::Enrol,
    id::{Id, NodeId},
    key::{Did, PublicKey},
    skill::Level,
    time::Timestamp,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::Code;

impl Code {
    /// The course is not posted, or takes no enrolments through the network.
    pub const COURSE_CLOSED: Code = Code::new("course_closed");
    /// Too many enrolments of this home wait for a result.
    pub const ENROLMENTS_FULL: Code = Code::new("enrolments_full");
}

/// The owner's enrolment in a course.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Enrolment {
    pub request: Enrol,
    pub title: String,
    pub school: Did,
    /// The name that the school states.
    pub school_name: Option<String>,
    pub node: NodeId,
    pub state: EnrolmentState,
    /// Whether the certificate is to be added to the published profile.
    pub publishes: bool,
    /// The id of the certificate's collection, once the student has passed.
    pub collection: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum EnrolmentState {
    /// The school has not answered yet.
    Sent,
    Enrolled,
    /// The school has not confirmed the cancellation yet.
    Cancelling,
    /// The certificate is being collected.
    Passed,
    /// It is in the wallet.
    Certified,
    /// It is in the published profile too.
    Published,
    Failed,
    Closed,
}

impl EnrolmentState {
    /// Whether the school's answer is awaited.
    pub const fn is_open(self) -> bool {
        matches!(self, Self::Sent | Self::Enrolled | Self::Cancelling)
    }
}

/// The certificate that a school has pre-authorised for the students of a course.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct CourseCertificate {
    pub title: String,
    /// URIs, or `credential:NAME`.
    pub skills: Vec<String>,
    pub level: Level,
}

/// The students who wait for the result of one course, by name.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct EnrolledClass {
    pub id: Id,
    pub certificate: CourseCertificate,
    pub students: Vec<Student>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Student {
    pub id: Id,
    pub name: String,
    pub email: String,
    pub enrolled: Timestamp,
    /// Whether somebody of this name or address is listed twice, or got the certificate this month.
    pub is_duplicate: bool,
}

/// How a school ends an enrolment. It cannot be changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum CourseResult {
    /// The student gets the certificate.
    Passed,
    /// The student did not pass.
    Failed,
    /// The school does not take the student.
    Declined,
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct NewResult {
    /// The enrolment's id.
    #[schemars(with = "String")]
    pub enrolment: Id,
    pub result: CourseResult,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum ResultStatus {
    /// This request recorded it.
    Recorded,
    /// The enrolment already had this result.
    Repeated,
    /// The enrolment has another result, which stays.
    Conflict,
    /// There is no such enrolment: the student may have cancelled, or enrolled again.
    Unknown,
}

/// What became of a result.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct ResultReceipt {
    /// The enrolment's id.
    #[schemars(with = "String")]
    pub enrolment: Id,
    pub status: ResultStatus,
    /// The number of the certificate's pickup, if the student has passed.
    pub pickup: Option<u64>,
}

/// Replaces the enrolment in a course, or deletes it, unless its state is no longer `from`.
#[derive(Clone, Serialize, Deserialize)]
pub struct ChangeEnrolment {
    pub course: PublicKey,
    pub from: EnrolmentState,
    pub to: Option<Enrolment>,
}
