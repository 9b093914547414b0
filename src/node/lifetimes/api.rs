//! What ends soon, its renewal, and the record of warnings.

use crate::clock::zone;
use knackmesh_protocol::time::{Day, Timestamp};
use serde::{Deserialize, Serialize};

crate::api::method::operations! {
    lifetimes,
}

/// What an owner is warned of.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// The confirmation of the owner's licence or badge.
    Confirmation,
    Portfolio,
    Job,
    Course,
    /// A contract of the owner that is not complete.
    Project,
    /// A job that the operator has posted for an employer.
    OperatorJob,
    /// The retention period of an application.
    Retention,
    /// Status lists whose uploads fail.
    StatusList,
    /// The last status list of the issuer of the owner's certificates.
    DatedStatus,
    CheckLink,
    /// The verification file on the organisation's website.
    Linkage,
    /// A workspace that is paused for its move.
    Move,
    /// A confirmation that the association gave on request.
    IssuedConfirmation,
    /// Entries of the member roll.
    Roll,
    LicenceRequest,
    /// The owner's consent to an employer's staff map.
    StaffConsent,
}

/// Something that ends.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ending {
    pub kind: Kind,
    /// Identifies it within its kind. Those without an id share one warning a week.
    pub id: String,
    pub label: String,
    /// Whom it concerns. No e-mail shows this.
    pub person: Option<String>,
    pub at: Timestamp,
    /// The day that people are told.
    pub last_day: Day,
}

impl Ending {
    pub fn new(kind: Kind, id: impl ToString, label: impl ToString, at: Timestamp) -> Ending {
        Ending {
            kind,
            id: id.to_string(),
            label: label.to_string(),
            person: None,
            at,
            last_day: zone().last_day(at),
        }
    }
}
