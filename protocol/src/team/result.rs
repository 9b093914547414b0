//! How it went, by the sponsor's word.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::statements::Finish;
use crate::{
    id::Id,
    key::PublicKey,
    limits::{SHOWN_TEXT_BYTES_MAX, TEAM_SEATS_MAX, TEAM_STATEMENT_BYTES_MAX},
    signed::Statement,
    skill::Level,
    text::shown,
    wire,
};

/// A finish that also says how it went. Members agree to its [id](TeamResult::id).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "ResultDraft")]
pub struct TeamResult {
    finish: Finish,
    text: String,
    levels: Vec<SeatLevel>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ResultDraft {
    finish: Finish,
    text: String,
    levels: Vec<SeatLevel>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct SeatLevel {
    seat: u32,
    level: Level,
}

/// Why something is no result.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NotAResult {
    /// Members could not be shown all of its text.
    #[error("a result is one line of at most {SHOWN_TEXT_BYTES_MAX} bytes, without invisible characters")]
    Text,
    /// A seat is named twice or out of order, or no contract has it.
    #[error("a result names each of at most {TEAM_SEATS_MAX} seats once, in their order")]
    Seats,
}

impl TryFrom<ResultDraft> for TeamResult {
    type Error = NotAResult;

    fn try_from(ResultDraft { finish, text, levels }: ResultDraft) -> Result<Self, NotAResult> {
        if shown(&text) != text {
            return Err(NotAResult::Text);
        }
        let is_seat = |one: &SeatLevel| usize::try_from(one.seat).is_ok_and(|seat| seat < TEAM_SEATS_MAX);
        if !levels.is_sorted_by(|a, b| a.seat < b.seat) || !levels.iter().all(is_seat) {
            return Err(NotAResult::Seats);
        }
        Ok(TeamResult { finish, text, levels })
    }
}

impl TeamResult {
    /// A seat in `levels`, by its number from 0, is awarded its gains at that level instead of the contract's.
    ///
    /// # Errors
    /// [`NotAResult`] says what is wrong.
    pub fn new(finish: Finish, text: String, levels: &BTreeMap<usize, Level>) -> Result<Self, NotAResult> {
        let level = |(seat, level): (&usize, &Level)| SeatLevel {
            seat: u32::try_from(*seat).unwrap_or(u32::MAX),
            level: *level,
        };
        ResultDraft { finish, text, levels: levels.iter().map(level).collect() }.try_into()
    }

    /// The id that it has when it is signed.
    pub fn id(&self) -> Id {
        Id::of(&wire::encode(self))
    }

    /// The finish that the sponsor signs with the awards. It settles which result counts if members agreed to several.
    pub fn finish(&self) -> &Finish {
        &self.finish
    }

    /// The id that this finish has when it is signed.
    pub fn finish_id(&self) -> Id {
        Id::of(&wire::encode(&self.finish))
    }

    /// How it went, in the sponsor's words. It may be empty.
    pub fn text(&self) -> &str {
        &self.text
    }

    /// The level that a seat's member reached, where the sponsor states one.
    pub fn level(&self, seat: usize) -> Option<Level> {
        self.levels.iter().find(|one| usize::try_from(one.seat) == Ok(seat)).map(|one| one.level)
    }
}

impl Statement for TeamResult {
    const DOMAIN: &'static str = "result";
    const BYTES_MAX: usize = TEAM_STATEMENT_BYTES_MAX;

    fn signer(&self) -> PublicKey {
        self.finish.sponsor
    }
}
