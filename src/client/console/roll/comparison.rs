//! A member list against the roll: which row is which person, and what becomes of each.

use std::collections::{BTreeSet, HashMap};

use knackmesh_protocol::{
    limits::{ROLL_GRADE_CHARS_MAX, ROLL_UNDATED_MONTHS, SHOWN_TEXT_BYTES_MAX},
    text::shown,
    time::Timestamp,
};
use schemars::JsonSchema;
use serde::Serialize;

use super::RollOptions;
use crate::{
    api::{
        issuer::roll::{Hold, Member, RollEntry, RollTarget},
        table::Listed,
    },
    batch::{Expiry, flaw, people::is_email},
    clock::zone,
};

/// What a list means for one person. What needs attention comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum RollChange {
    /// The row may be somebody on the roll. Neither changes until that is answered.
    Unsure,
    /// The row's name is empty, too long or garbled.
    BadName,
    /// The row's e-mail address is invalid.
    BadAddress,
    /// The list says that the person no longer counts.
    Ended,
    /// The person is not in the list, and ends if that is complete.
    Missing,
    /// The confirmation was revoked, and stays so.
    Revoked,
    /// The confirmation was suspended by hand, and stays so.
    Suspended,
    /// The name, the address or the grade differs, or the end is earlier. The list's dates apply.
    Changed,
    /// The person gets a confirmation.
    New,
    /// The confirmation holds for longer, or again.
    Renewed,
    /// The confirmation stays as it is.
    Unchanged,
    /// The row's end has passed, so it is left out.
    Expired,
    /// The row does not count, or repeats another.
    Excluded,
}

impl RollChange {
    /// Its name in JSON.
    pub fn name(self) -> String {
        serde_json::json!(self).as_str().unwrap_or_default().to_owned()
    }
}

/// One person of a preview.
#[derive(Clone, Debug)]
pub struct RollRow {
    pub change: RollChange,
    /// In the spreadsheet.
    pub row: Option<u64>,
    pub member: Member,
    /// What the roll has.
    pub before: Option<Member>,
    pub gets_mail: bool,
    /// `None` if nothing is written.
    pub(super) target: Option<RollTarget>,
}

/// Member number, name and address, as they are compared.
type Key = [String; 3];
const NUMBER: usize = 0;
const NAME: usize = 1;
const ADDRESS: usize = 2;

fn key(member: &Member) -> Key {
    let name = member.name.to_lowercase();
    let mut words: Vec<&str> = name.split([' ', ',', '.']).filter(|word| !word.is_empty()).collect();
    words.sort_unstable();
    // Spreadsheets drop leading zeros.
    [member.number.trim_start_matches('0').to_lowercase(), words.join(" "), member.email.clone()]
}

/// For each row, the entry that it continues, and whether that is certain.
///
/// Two of number, name and address identify a person. One alone is a question: numbers are reused, addresses are shared
/// or handed on, and people have namesakes.
fn pair(rows: &[Key], entries: &[RollEntry]) -> Vec<Option<(usize, bool)>> {
    let known: Vec<Key> = entries.iter().map(|entry| key(&entry.member)).collect();
    let (mut pairs, mut is_taken) = (vec![None; rows.len()], vec![false; known.len()]);
    let rounds: [&[usize]; 7] = [
        &[NUMBER, NAME, ADDRESS],
        &[NUMBER, NAME],
        &[NAME, ADDRESS],
        &[NUMBER, ADDRESS],
        &[ADDRESS],
        &[NUMBER],
        &[NAME],
    ];
    for parts in rounds {
        // The first round also pairs those who have only a name.
        let text = |key: &Key| {
            let cells: Vec<&str> = parts.iter().map(|part| key[*part].as_str()).collect();
            (parts.len() == 3 || !cells.contains(&"")).then(|| cells.join("\n"))
        };
        let mut free = HashMap::<String, Vec<usize>>::new();
        for (at, text) in
            (0..known.len()).rev().filter(|at| !is_taken[*at]).filter_map(|at| Some((at, text(&known[at])?)))
        {
            free.entry(text).or_default().push(at);
        }
        for (row, pair) in rows.iter().zip(&mut pairs).filter(|(_, pair)| pair.is_none()) {
            let is_namesake =
                |at: usize| parts == [NAME] && !row[NUMBER].is_empty() && !known[at][NUMBER].is_empty();
            if let Some(at) = text(row).and_then(|text| free.get_mut(&text)?.pop_if(|at| !is_namesake(*at))) {
                is_taken[at] = true;
                *pair = Some((at, parts.len() > 1 && matches!(entries[at].target, RollTarget::Entry(_))));
            }
        }
    }
    pairs
}

pub fn member_of(listed: &Listed, options: &RollOptions, grace_days: u16, now: Timestamp) -> Member {
    let (zone, undated) = (zone(), Expiry::After { months: ROLL_UNDATED_MONTHS, days: 0 });
    let end = |expiry: Expiry| expiry.end(zone.local(now)).instant;
    let fixed = listed.ends.into_iter().chain(options.expiry.map(end)).min();
    let paid = listed.paid_until.or(fixed).unwrap_or_else(|| end(undated));
    let bounded = |at: Timestamp| fixed.map_or(at, |fixed| fixed.min(at));
    let short = |text: &str| shown(text).chars().take(ROLL_GRADE_CHARS_MAX).collect::<String>();
    Member {
        number: short(&listed.number),
        name: shown(&listed.name),
        email: shown(&listed.email).to_lowercase(),
        grade: Some(short(&listed.grade)).filter(|grade| flaw(grade).is_none()).unwrap_or_default(),
        until: bounded(paid),
        lapses: bounded(zone.through(zone.ending(paid).day().plus_days(grace_days.into())).instant),
    }
}

fn is_name(text: &str) -> bool {
    text.len() <= SHOWN_TEXT_BYTES_MAX && !shown(text).is_empty() && flaw(text).is_none()
}

fn ended(entry: &RollEntry, change: RollChange, row: Option<u64>, now: Timestamp) -> RollRow {
    let member = Member { until: now.min(entry.member.until), lapses: now, ..entry.member.clone() };
    RollRow { change, row, member, before: None, gets_mail: false, target: Some(entry.target) }
}

/// Everybody in the list and everybody who is confirmed, sorted by what becomes of them.
pub fn compare(
    list: &[Listed],
    entries: &[RollEntry],
    options: &RollOptions,
    grace_days: u16,
    now: Timestamp,
) -> Vec<RollRow> {
    let members: Vec<Member> = list.iter().map(|one| member_of(one, options, grace_days, now)).collect();
    let keys: Vec<Key> = members.iter().map(key).collect();
    let is_confirmed = |entry: &RollEntry| now < entry.member.lapses && entry.hold != Some(Hold::Revoked);
    let (mut is_listed, mut seen, mut rows) = (vec![false; entries.len()], BTreeSet::new(), Vec::new());
    for (((listed, mut member), pair), key) in list.iter().zip(members).zip(pair(&keys, entries)).zip(&keys) {
        let as_new = options.as_new.contains(&listed.row);
        // A family may share number and address, so another first name is a question.
        let is_relative = |at: usize| {
            let first = |one: &Member| one.name.split_whitespace().next().map(str::to_lowercase);
            let old = &entries[at].member;
            first(&member).is_some() && first(&member) != first(old) && key[NAME] != self::key(old)[NAME]
        };
        let pair =
            pair.map(|(at, is_sure)| (at, is_sure && !is_relative(at) || options.same.contains(&listed.row)));
        let pair = pair.filter(|(_, is_sure)| *is_sure || !as_new);
        let (entry, is_unsure) =
            (pair.map(|(at, _)| &entries[at]), pair.is_some_and(|(_, is_sure)| !is_sure));
        let (was_confirmed, is_repeated) = (entry.is_some_and(is_confirmed), !seen.insert(key));
        // A grace period continues a confirmation, and begins none.
        let counts = listed.counts && now < if was_confirmed { member.lapses } else { member.until };
        // If a doubtful row does not count, a complete list ends the entry whatever the answer is.
        if let Some((at, _)) = pair.filter(|_| counts || !is_unsure) {
            is_listed[at] = true;
        }
        let (change, target) = match entry {
            _ if !counts && !was_confirmed => {
                (if listed.counts { RollChange::Expired } else { RollChange::Excluded }, None)
            }
            _ if is_unsure => (RollChange::Unsure, None),
            Some(entry) if !counts => {
                rows.push(ended(entry, RollChange::Ended, Some(listed.row), now));
                continue;
            }
            _ if !is_name(&listed.name) => (RollChange::BadName, None),
            _ if !member.email.is_empty() && !is_email(&member.email) => (RollChange::BadAddress, None),
            None if is_repeated => (RollChange::Excluded, None),
            None => (RollChange::New, Some(RollTarget::New)),
            Some(entry) => continued(entry, &mut member, as_new, now),
        };
        let needs_link = |RollEntry { is_collected, member: old, .. }: &RollEntry| match is_collected {
            // A certificate with her former grade is revoked, so she is asked to fetch the new one.
            true => options.licence.is_none() && !old.grade.is_empty() && old.grade != member.grade,
            false => !was_confirmed || old.email != member.email,
        };
        let gets_mail = target.is_some()
            && change != RollChange::Revoked
            && !member.email.is_empty()
            && (change == RollChange::New || entry.is_some_and(needs_link));
        let before = entry.map(|entry| entry.member.clone());
        rows.push(RollRow { change, row: Some(listed.row), member, before, gets_mail, target });
    }
    for (entry, is_listed) in entries.iter().zip(is_listed) {
        // A licence that was confirmed on request does not depend on a list.
        let depends = options.licence.is_none() || matches!(entry.target, RollTarget::Entry(_));
        if !is_listed && is_confirmed(entry) && depends {
            rows.push(ended(entry, RollChange::Missing, None, now));
        }
    }
    rows.sort_by_key(|row| row.change);
    rows
}

/// What becomes of an entry whose person still counts. What the list leaves empty stays.
fn continued(
    entry: &RollEntry,
    new: &mut Member,
    as_new: bool,
    now: Timestamp,
) -> (RollChange, Option<RollTarget>) {
    let old = &entry.member;
    for (new, old) in
        [(&mut new.number, &old.number), (&mut new.email, &old.email), (&mut new.grade, &old.grade)]
    {
        if new.is_empty() {
            new.clone_from(old);
        }
    }
    let day = |member: &Member| zone().ending(member.until).day();
    let differs =
        old.name != new.name || old.email != new.email || !old.grade.is_empty() && old.grade != new.grade;
    let change = match (entry.hold, entry.target) {
        (Some(Hold::Revoked), RollTarget::Entry(id)) if as_new => {
            return (RollChange::New, Some(RollTarget::Replacement(id)));
        }
        (Some(Hold::Revoked), _) if as_new => return (RollChange::New, Some(RollTarget::New)),
        // The roll remembers who she is, so that the next list does not ask again.
        (Some(Hold::Revoked), RollTarget::Pickup(_)) => return (RollChange::Revoked, Some(entry.target)),
        (Some(Hold::Revoked), _) => return (RollChange::Revoked, None),
        (Some(Hold::Suspended), _) => RollChange::Suspended,
        _ if differs || day(new) < day(old) => RollChange::Changed,
        _ if day(new) > day(old) || old.lapses <= now => RollChange::Renewed,
        _ => RollChange::Unchanged,
    };
    (change, (*old != *new).then_some(entry.target))
}
