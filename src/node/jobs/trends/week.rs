//! The counts of one week, within its size limits. Weeks begin on Monday, in UTC.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    limits::{TREND_EMPLOYER_BYTES_MAX, TREND_WEEK_BYTES_MAX},
    skill::SkillId,
    terms::Region,
    time::{Day, Timestamp},
};
use serde::{Deserialize, Serialize};

/// What the parts of the counts take on disk, rounded up.
const POSTING_BYTES: usize = 56;
const GROUP_BYTES: usize = 72;
const COUNT_BYTES: usize = 8;

/// 1970-01-01 was a Thursday.
const DAYS_AFTER_MONDAY: u32 = 3;
const DAY_MS: u64 = 86_400_000;

/// A posting that is to be counted.
#[derive(Default)]
pub(super) struct Posting {
    pub tag: u64,
    /// Equal for the copies of a job that have keys of their own.
    pub fingerprint: Option<u64>,
    pub employer: u64,
    /// The tag of the DID, where `employer` is that of a name.
    pub signer: Option<u64>,
    pub occupation: Option<SkillId>,
    /// Whether it may use the half of a week that strangers cannot fill.
    pub is_recognised: bool,
    pub week: u32,
    pub regions: Vec<Region>,
    pub skills: BTreeSet<SkillId>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct WeekCounts {
    /// The skills that groups refer to by position.
    pub skills: Vec<SkillId>,
    pub groups: Vec<Group>,
    /// Whether a recognised employer's posting was refused for lack of room.
    pub lacks_recognised: bool,
    pub lacks_strangers: bool,
}

/// The postings of one employer for the same regions, and at a hub for the same occupation.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Group {
    pub employer: u64,
    pub regions: Vec<Region>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub signer: Option<u64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub occupation: Option<SkillId>,
    pub postings: u32,
    /// A skill's position, and how many of the postings ask for it.
    pub skills: Vec<(usize, u32)>,
    /// What these postings have added to the week's size.
    bytes: usize,
}

impl Group {
    pub fn is_in(&self, region: Option<&Region>) -> bool {
        region.is_none_or(|wanted| self.regions.iter().any(|place| wanted.contains(place)))
    }
}

impl WeekCounts {
    /// Returns whether there was room.
    pub fn add(&mut self, posting: &Posting) -> bool {
        let is_own = |group: &Group| group.employer == posting.employer;
        let at = self.groups.iter().position(|group| {
            is_own(group)
                && group.regions == posting.regions
                && group.signer == posting.signer
                && group.occupation == posting.occupation
        });
        let positions: Vec<Option<usize>> =
            posting.skills.iter().map(|skill| self.skills.iter().position(|known| known == skill)).collect();

        let counted = at.map_or(&[][..], |at| &self.groups[at].skills[..]);
        let skill_bytes = posting.skills.iter().zip(&positions).map(|(skill, position)| match position {
            Some(position) if counted.iter().any(|(known, _)| known == position) => 0,
            Some(_) => COUNT_BYTES,
            None => COUNT_BYTES + skill.as_str().len() + 3,
        });
        let of_hub = posting.signer.map_or(0, |_| 4 * COUNT_BYTES)
            + posting.occupation.as_ref().map_or(0, |id| id.as_str().len());
        let group_bytes =
            if at.is_some() { 0 } else { GROUP_BYTES + COUNT_BYTES * posting.regions.len() + of_hub };
        let tags = 1 + usize::from(posting.fingerprint.is_some());
        let bytes = tags * POSTING_BYTES + group_bytes + skill_bytes.sum::<usize>();
        let of_week: usize = self.groups.iter().map(|group| group.bytes).sum();
        let of_employer: usize =
            self.groups.iter().filter(|group| is_own(group)).map(|group| group.bytes).sum();
        let room = if posting.is_recognised { TREND_WEEK_BYTES_MAX } else { TREND_WEEK_BYTES_MAX / 2 };
        if of_week + bytes > room || of_employer + bytes > TREND_EMPLOYER_BYTES_MAX {
            self.lacks_recognised |= posting.is_recognised;
            self.lacks_strangers |= !posting.is_recognised;
            return false;
        }

        let at = at.unwrap_or_else(|| {
            let (employer, regions) = (posting.employer, posting.regions.clone());
            let (signer, occupation) = (posting.signer, posting.occupation.clone());
            self.groups.push(Group {
                employer,
                regions,
                signer,
                occupation,
                postings: 0,
                skills: Vec::new(),
                bytes: 0,
            });
            self.groups.len() - 1
        });
        let group = &mut self.groups[at];
        group.postings += 1;
        group.bytes += bytes;
        for (skill, position) in posting.skills.iter().zip(positions) {
            let position = position.unwrap_or_else(|| {
                self.skills.push(skill.clone());
                self.skills.len() - 1
            });
            match group.skills.iter_mut().find(|(known, _)| *known == position) {
                Some((_, count)) => *count += 1,
                None => group.skills.push((position, 1)),
            }
        }
        true
    }
}

pub(super) fn week_of(day: Day) -> u32 {
    (day.days() + DAYS_AFTER_MONDAY) / 7
}

pub(super) fn monday_of(week: u32) -> Day {
    day_of(week, 0)
}

pub(super) fn sunday_of(week: u32) -> Day {
    day_of(week, 6)
}

fn day_of(week: u32, weekday: u64) -> Day {
    let days = (u64::from(week) * 7 + weekday).saturating_sub(u64::from(DAYS_AFTER_MONDAY));
    Day::in_utc(Timestamp::from_unix_ms(days * DAY_MS))
}
