//! Agreeing on an interview, by steps that messages state.
//!
//! Specification: `spec/letter.md`, "Interviews".

use std::collections::BTreeMap;

use jiff::tz::Offset;
use serde::{Deserialize, Serialize};

use crate::{
    letter::line,
    limits::{INTERVIEW_MINUTES_MAX, INTERVIEW_PLACE_BYTES_MAX, INTERVIEW_ROUND_MAX},
    time::Timestamp,
};

/// What a letter says about a slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Step {
    /// One party proposes it.
    Proposed,
    /// The other accepts it.
    Accepted,
    /// Either calls it off.
    Cancelled,
}

impl Step {
    /// Its name in letters and in JSON.
    pub const fn as_str(self) -> &'static str {
        match self {
            Step::Proposed => "proposed",
            Step::Accepted => "accepted",
            Step::Cancelled => "cancelled",
        }
    }
}

/// A proposed time and place.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Slot {
    /// The number of the proposal in its conversation, from 1.
    pub round: u32,
    /// When it begins.
    pub start: Timestamp,
    /// How far the proposer's clock is ahead of UTC then.
    pub offset_minutes: i32,
    /// How long it lasts.
    pub minutes: u32,
    /// An address or a link; may be empty.
    pub place: String,
}

impl Slot {
    /// A slot that begins on a whole minute; `None` when a value is out of bounds.
    pub fn new(round: u32, start: Timestamp, offset_minutes: i32, minutes: u32, place: &str) -> Option<Slot> {
        let start = start.minus_ms(start.unix_ms() % 60_000);
        let slot = Slot { round, start, offset_minutes, minutes, place: line(place) };
        let is_legal = (1..=INTERVIEW_ROUND_MAX).contains(&round)
            && (1..=INTERVIEW_MINUTES_MAX).contains(&minutes)
            && offset_minutes.unsigned_abs() < 24 * 60
            && place.trim().len() <= INTERVIEW_PLACE_BYTES_MAX;
        (is_legal && slot.time().is_some()).then_some(slot)
    }

    /// Whether [`Slot::new`] makes it.
    pub(crate) fn is_legal(&self) -> bool {
        Slot::new(self.round, self.start, self.offset_minutes, self.minutes, &self.place).as_ref()
            == Some(self)
    }

    /// Its start by the proposer's clock: `2027-01-14 16:30 UTC+01:00`.
    pub fn time(&self) -> Option<String> {
        let instant = jiff::Timestamp::from_millisecond(i64::try_from(self.start.unix_ms()).ok()?).ok()?;
        let local = Offset::from_seconds(self.offset_minutes.checked_mul(60)?).ok()?.to_datetime(instant);
        let (sign, ahead) = (if self.offset_minutes < 0 { '-' } else { '+' }, self.offset_minutes.abs());
        let (date, hour, minute) = (local.date(), local.hour(), local.minute());
        Some(format!("{date} {hour:02}:{minute:02} UTC{sign}{:02}:{:02}", ahead / 60, ahead % 60))
    }
}

/// The proposal that counts in a conversation, and what became of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Agreement {
    /// The proposal.
    pub slot: Slot,
    /// Whether the employer made it.
    pub is_employers: bool,
    /// The furthest step that was taken on it.
    pub step: Step,
}

impl Agreement {
    /// From the steps taken, each with whether the employer took it. Letters that crossed give both parties one result.
    pub fn of<'s>(steps: impl Iterator<Item = (bool, Step, &'s Slot)>) -> Option<Agreement> {
        let steps = Vec::from_iter(steps);
        let proposals = steps.iter().filter(|(_, step, _)| *step == Step::Proposed);
        let (is_employers, _, slot) = *proposals.max_by_key(|(by, _, slot)| (slot.round, *by))?;
        let counts = |by: bool, step: Step| step != Step::Accepted || by != is_employers;
        let taken = steps.iter().filter(|(by, step, other)| *other == slot && counts(*by, *step));
        let step = taken.map(|(_, step, _)| *step).max()?;
        Some(Agreement { slot: slot.clone(), is_employers, step })
    }
}

/// The interview that the latest proposal is for. A proposal moves an interview, unless its agreed time had already come.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Occasion {
    /// The round of its first proposal, which tells it from the conversation's other interviews.
    pub first_round: u32,
    /// The start that was last agreed for it before the latest proposal.
    pub replaced: Option<Timestamp>,
}

impl Occasion {
    /// From the steps as for [`Agreement::of`], each with the time at which its letter was written.
    pub fn of<'s>(steps: impl Iterator<Item = (bool, Timestamp, Step, &'s Slot)>) -> Occasion {
        let steps = Vec::from_iter(steps);
        let mut proposals: Vec<_> = steps.iter().filter(|(.., step, _)| *step == Step::Proposed).collect();
        // Of two proposals that crossed, the employer's counts.
        proposals.sort_by_key(|(by, ..)| *by);
        let rounds: BTreeMap<_, _> =
            proposals.into_iter().map(|(by, at, _, slot)| (slot.round, (*by, *at, *slot))).collect();
        let (mut occasion, mut agreed) = (Occasion { first_round: 1, replaced: None }, None);
        for (round, (proposer, written, slot)) in rounds {
            match agreed {
                Some(start) if start <= written => occasion = Occasion { first_round: round, replaced: None },
                Some(start) => occasion.replaced = Some(start),
                None => {}
            }
            let is_accepted = steps
                .iter()
                .any(|(by, _, step, other)| *step == Step::Accepted && *other == slot && *by != proposer);
            agreed = is_accepted.then_some(slot.start);
        }
        occasion
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::{Step::*, *};

    fn slot(round: u32, hour: u64) -> Slot {
        Slot::new(round, Timestamp::from_unix_ms(1_799_884_800_000 + hour * 3_600_000), 60, 45, "Ward 3")
            .unwrap()
    }

    #[test]
    fn both_parties_reach_one_result_in_any_order() {
        let result = |letters: &[(bool, Step, u32, u64)]| {
            let steps: Vec<_> =
                letters.iter().map(|(by, step, round, hour)| (*by, *step, slot(*round, *hour))).collect();
            let letters = steps.iter().map(|(by, step, slot)| (*by, *step, slot));
            assert_eq!(Agreement::of(letters.clone()), Agreement::of(letters.clone().rev()));
            Agreement::of(letters).map(|one| (one.slot, one.step))
        };
        let first = (true, Proposed, 1, 9);
        assert_eq!(result(&[first, (false, Accepted, 1, 9)]), Some((slot(1, 9), Accepted)));
        assert_eq!(result(&[first, (true, Accepted, 1, 9)]), Some((slot(1, 9), Proposed)));
        assert_eq!(result(&[first, (false, Accepted, 1, 10)]), Some((slot(1, 9), Proposed)));
        assert_eq!(result(&[first, (false, Proposed, 1, 10)]), Some((slot(1, 9), Proposed)));
        assert_eq!(
            result(&[first, (false, Accepted, 1, 9), (true, Proposed, 2, 11)]),
            Some((slot(2, 11), Proposed))
        );
        assert_eq!(
            result(&[first, (false, Accepted, 1, 9), (true, Cancelled, 1, 9)]),
            Some((slot(1, 9), Cancelled))
        );
        assert_eq!(result(&[(false, Accepted, 1, 9)]), None);
    }

    #[test]
    fn a_proposal_moves_an_interview_until_its_agreed_time_has_come() {
        let at = |hour| slot(1, hour).start;
        // By the employer or not, written at which hour, the step, its round and its hour.
        let result = |letters: &[(bool, u64, Step, u32, u64)]| {
            let steps: Vec<_> = letters
                .iter()
                .map(|(by, now, step, round, hour)| (*by, at(*now), *step, slot(*round, *hour)))
                .collect();
            let letters = steps.iter().map(|(by, now, step, slot)| (*by, *now, *step, slot));
            assert_eq!(Occasion::of(letters.clone()), Occasion::of(letters.clone().rev()));
            let Occasion { first_round, replaced } = Occasion::of(letters);
            (first_round, replaced)
        };
        let (first, yes) = ((true, 1, Proposed, 1, 9), (false, 2, Accepted, 1, 9));
        let (moved, second) = ((true, 8, Proposed, 2, 20), (false, 9, Proposed, 2, 20));
        assert_eq!(result(&[first, yes]), (1, None));
        assert_eq!(result(&[first, yes, moved]), (1, Some(at(9))));
        assert_eq!(result(&[first, yes, moved, (true, 12, Proposed, 3, 30)]), (1, Some(at(9))));
        assert_eq!(result(&[first, second]), (1, None), "nobody had agreed");
        assert_eq!(result(&[first, yes, second]), (2, None));
        assert_eq!(result(&[first, yes, second, moved]), (1, Some(at(9))), "the letters crossed");
        let later = [(true, 10, Accepted, 2, 20), (true, 11, Proposed, 3, 30)];
        assert_eq!(result(&[first, yes, second, later[0], later[1]]), (2, Some(at(20))));
    }

    #[test]
    fn a_place_is_whole_or_refused() {
        let place = |bytes| Slot::new(1, slot(1, 9).start, 0, 45, &"a".repeat(bytes));
        let longest = place(INTERVIEW_PLACE_BYTES_MAX).unwrap();
        assert!(longest.is_legal() && longest.place.len() == INTERVIEW_PLACE_BYTES_MAX);
        assert_eq!(place(INTERVIEW_PLACE_BYTES_MAX + 1), None);
    }
}
