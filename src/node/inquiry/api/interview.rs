//! Interviews that the parties of a conversation propose, accept and call off.

use jiff::tz::TimeZone;
use knackmesh_protocol::{interview::Step, text::shown, time::Timestamp};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{Code, Error, Exit, rfc3339, schemas};

impl Code {
    /// The time of an interview is not readable or has passed, or its length or place is out of bounds.
    pub const INTERVIEW_INVALID: Code = Code::new("interview_invalid");
    /// There is no such proposal to answer: it was replaced or called off, is your own, or its time has passed.
    pub const INTERVIEW_NOT_OPEN: Code = Code::new("interview_not_open");
}

/// The latest proposal of a conversation, and what became of it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Interview {
    /// `proposed`, `accepted` or `cancelled`. Ending the conversation cancels one that is still to come.
    #[schemars(with = "String")]
    pub state: Step,
    /// The number of the proposal, by which it is answered.
    pub round: u32,
    /// Whether this home proposed it.
    pub is_own: bool,
    /// Whether this home can accept it now.
    pub can_be_accepted: bool,
    /// When it begins.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub start: Timestamp,
    /// How far the proposer's clock is ahead of UTC then.
    pub offset_minutes: i32,
    /// How long it lasts.
    pub minutes: u32,
    /// An address or a link; may be empty.
    pub place: String,
    /// The start that was agreed before, if this proposal moved the interview.
    #[serde(default, with = "rfc3339::optional", skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub replaced_start: Option<Timestamp>,
}

/// A time for an interview. It replaces an earlier one, also one that was accepted.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Proposal {
    /// When it begins.
    pub start: Timestamp,
    /// How far the proposer's clock is ahead of UTC then.
    pub offset_minutes: i32,
    /// How long it lasts.
    pub minutes: u32,
    /// An address or a link; may be empty.
    pub place: String,
    /// A message; may be empty.
    pub message: String,
}

impl Proposal {
    /// The length of an interview, unless another is given.
    pub const MINUTES: u32 = 45;

    /// At a time such as `2027-01-14 10:00`, in this machine's time zone unless it ends with an offset.
    ///
    /// # Errors
    /// When it is no such time, or the clocks skip or repeat it.
    pub fn at(time: &str) -> Result<Proposal, Error> {
        let read = || {
            let pieces = jiff::fmt::temporal::Pieces::parse(time.trim()).ok()?;
            let local = pieces.date().to_datetime(pieces.time()?);
            let zone = pieces.to_numeric_offset().map_or_else(TimeZone::system, TimeZone::fixed);
            let start = zone.to_ambiguous_timestamp(local).unambiguous().ok()?;
            Some((Timestamp::nearest_unix_ms(start.as_millisecond())?, zone.to_offset(start).seconds() / 60))
        };
        let (start, offset_minutes) = read().ok_or_else(|| {
            let message = format!("`{}` is no day with a time, or the clocks change then", shown(time));
            Error::new(Exit::Usage, message, "write it as 2027-01-14 10:00")
                .with_code(Code::INTERVIEW_INVALID)
        })?;
        Ok(Proposal {
            start,
            offset_minutes,
            minutes: Proposal::MINUTES,
            place: String::new(),
            message: String::new(),
        })
    }
}
