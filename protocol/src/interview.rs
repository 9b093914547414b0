//! Agreeing on an interview, by readable lines at the start of a letter.
//!
//! It travels as the text of a message. Specification: `spec/letter.md`, "Interviews".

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
#[derive(Clone, Debug, PartialEq, Eq)]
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

    /// The text of a letter that takes this step, followed by a message.
    pub fn write(&self, step: Step, message: &str) -> String {
        let (Slot { round, minutes, place, .. }, time) = (self, self.time().unwrap_or_default());
        let mut text = format!("Interview {} ({round}): {time}, {minutes} minutes", step.as_str());
        for (lead, part) in [("\nWhere: ", place.as_str()), ("\n\n", message)] {
            if !part.is_empty() {
                text = [&text, lead, part].concat();
            }
        }
        text
    }

    /// The step that a letter's text takes, and the message after it.
    pub fn read(text: &str) -> Option<(Step, Slot, &str)> {
        let (head, message) = text.split_once("\n\n").unwrap_or((text, ""));
        let (line, place) = head.split_once("\nWhere: ").unwrap_or((head, ""));
        let (name, rest) = line.strip_prefix("Interview ")?.split_once(" (")?;
        let step =
            [Step::Proposed, Step::Accepted, Step::Cancelled].into_iter().find(|one| one.as_str() == name)?;
        let (round, rest) = rest.split_once("): ")?;
        let (time, minutes) = rest.strip_suffix(" minutes")?.split_once(", ")?;
        let (local, offset) = time.split_once(" UTC")?;
        let start = Timestamp::nearest(&format!("{local}:00{offset}"))?;
        let offset_ms =
            i128::from(Timestamp::nearest(&format!("{local}:00Z"))?.unix_ms()) - i128::from(start.unix_ms());
        let slot = Slot::new(
            round.parse().ok()?,
            start,
            i32::try_from(offset_ms / 60_000).ok()?,
            minutes.parse().ok()?,
            place,
        )?;
        // Only one spelling counts, so that every reader sees the same.
        (slot.write(step, "") == head).then_some((step, slot, message))
    }

    /// Its start as a letter states it: `2027-01-14 16:30 UTC+01:00`.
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
    /// From the texts of the letters, each with whether the employer wrote it. Letters that crossed give both parties one result.
    pub fn of<'t>(letters: impl Iterator<Item = (bool, &'t str)>) -> Option<Agreement> {
        let steps: Vec<_> = letters.filter_map(|(by, text)| Some((by, Slot::read(text)?))).collect();
        let proposals = steps.iter().filter(|(_, (step, ..))| *step == Step::Proposed);
        let (is_employers, (_, slot, _)) = proposals.max_by_key(|(by, (_, slot, _))| (slot.round, *by))?;
        let counts = |by: bool, step: Step| step != Step::Accepted || by != *is_employers;
        let taken = steps.iter().filter(|(by, (step, other, _))| other == slot && counts(*by, *step));
        let step = taken.map(|(_, (step, ..))| *step).max()?;
        Some(Agreement { slot: slot.clone(), is_employers: *is_employers, step })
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
    /// From the letters as for [`Agreement::of`], each with the time at which it was written.
    pub fn of<'t>(letters: impl Iterator<Item = (bool, Timestamp, &'t str)>) -> Occasion {
        let steps: Vec<_> = letters.filter_map(|(by, at, text)| Some((by, at, Slot::read(text)?))).collect();
        let mut proposals: Vec<_> = steps.iter().filter(|(.., (step, ..))| *step == Step::Proposed).collect();
        // Of two proposals that crossed, the employer's counts.
        proposals.sort_by_key(|(by, ..)| *by);
        let rounds: BTreeMap<_, _> =
            proposals.into_iter().map(|(by, at, (_, slot, _))| (slot.round, (*by, *at, slot))).collect();
        let (mut occasion, mut agreed) = (Occasion { first_round: 1, replaced: None }, None);
        for (round, (proposer, written, slot)) in rounds {
            match agreed {
                Some(start) if start <= written => occasion = Occasion { first_round: round, replaced: None },
                Some(start) => occasion.replaced = Some(start),
                None => {}
            }
            let is_accepted = steps
                .iter()
                .any(|(by, _, (step, other, _))| *step == Step::Accepted && other == slot && *by != proposer);
            agreed = is_accepted.then_some(slot.start);
        }
        occasion
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use proptest::prelude::*;

    use super::{Step::*, *};

    fn slot(round: u32, hour: u64) -> Slot {
        Slot::new(round, Timestamp::from_unix_ms(1_799_884_800_000 + hour * 3_600_000), 60, 45, "Ward 3")
            .unwrap()
    }

    #[test]
    fn a_proposal_is_readable_as_text() {
        let text =
            "Interview proposed (1): 2027-01-14 10:00 UTC+01:00, 45 minutes\nWhere: Ward 3\n\nAsk for us.";
        assert_eq!(slot(1, 9).write(Proposed, "Ask for us."), text);
        assert_eq!(Slot::read(text), Some((Proposed, slot(1, 9), "Ask for us.")));
        for (from, to) in
            [("(1)", "(01)"), ("45", "0"), ("01-14", "02-30"), ("Ward 3", "Ward\n3"), ("+01:00", "")]
        {
            assert_eq!(Slot::read(&text.replace(from, to)), None, "{to}");
        }
    }

    #[test]
    fn both_parties_reach_one_result_in_any_order() {
        let result = |letters: &[(bool, Step, u32, u64)]| {
            let texts: Vec<_> = letters
                .iter()
                .map(|(by, step, round, hour)| (*by, slot(*round, *hour).write(*step, "")))
                .collect();
            let letters = texts.iter().map(|(by, text)| (*by, text.as_str()));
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
            let texts: Vec<_> = letters
                .iter()
                .map(|(by, now, step, round, hour)| (*by, at(*now), slot(*round, *hour).write(*step, "")))
                .collect();
            let letters = texts.iter().map(|(by, now, text)| (*by, *now, text.as_str()));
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
        assert_eq!(
            Slot::read(&longest.write(Proposed, "")).unwrap().1.place.len(),
            INTERVIEW_PLACE_BYTES_MAX
        );
        assert_eq!(place(INTERVIEW_PLACE_BYTES_MAX + 1), None);
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..Default::default() })]

        #[test]
        fn what_is_written_is_read(
            ms in 1_000_000_000_000..9_000_000_000_000_u64, offset in -1439..1440, minutes in 1..1441_u32,
            place in "[ -~ü\n]{0,60}", message in "[ -~\n]{0,60}", cut in 0..90_usize,
        ) {
            let slot = Slot::new(3, Timestamp::from_unix_ms(ms), offset, minutes, &place).unwrap();
            let text = slot.write(Accepted, &message);
            prop_assert_eq!(Slot::read(&text), Some((Accepted, slot.clone(), message.as_str())));
            let start: String = text.chars().take(cut).collect();
            prop_assert!(Slot::read(&start).is_none_or(|(_, read, _)| read.start == slot.start));
        }
    }
}
