//! Who of a batch holds a badge of it already, and who gets one.
//!
//! An award is known by its name ([`Batch::order`]), so the home says of each whether it was issued. Of badges that were revoked or
//! replaced there is a next one, under the next number. Whoever's latest badge is revoked or suspended is skipped.

pub(crate) mod register;

use std::collections::BTreeSet;

use knackmesh_protocol::{
    credential::{Credential, status::Purpose},
    limits::ISSUE_AT_ONCE_MAX,
    skill::Level,
    text::shown,
};
use serde_json::{Map, Value};

use self::register::Register;
use super::{Issuer, SkipReason, Skipped};
use crate::{
    api::{
        Code, Error, Exit, IssueOrder, Issued, Standing, StatusOrder,
        issuer::{SetStatus, batch::Rejection},
    },
    batch::{Batch, Row, TableFault},
    clock::LocalTime,
};

/// Badges of one award, of which all but the last were revoked or replaced.
const REISSUED_MAX: usize = 64;

/// What to do about people who were awarded before.
#[derive(Clone, Copy)]
pub(crate) struct Repeat {
    /// Replace badges that are in good standing.
    pub reissue: bool,
    /// Award again where the badge was revoked.
    pub award_revoked: bool,
}

/// The plan for a table.
#[derive(Debug)]
pub(crate) struct Awards {
    /// Rows that get or keep a badge, in their order.
    pub granted: Vec<(Row, Award)>,
    pub skipped: Vec<Skipped>,
    /// Notes on people's valid badges for the same achievement with another skill or DID.
    superseded: Vec<String>,
    register: Register,
}

fn skipped_row(row: &Row, order: &IssueOrder, id: &str, reason: SkipReason) -> Skipped {
    let address = order.registered.email.as_deref().or(order.to.as_ref().map(|did| did.as_str()));
    let person: Vec<String> =
        order.registered.name.as_deref().into_iter().chain(address).map(shown).collect();
    Skipped::new(row.line, person.join(", "), id.to_owned(), reason)
}

/// What a row gets.
#[derive(Debug, Default)]
pub(crate) struct Award {
    /// The credential's id.
    pub id: String,
    /// Whom it is for: a DID, or an address.
    pub person: String,
    /// Whether it was issued before.
    pub is_held: bool,
    /// The level of that earlier badge, where the table has another.
    pub held_level: Option<Level>,
    number: usize,
    by_name: bool,
    /// Badges that it takes the place of, and when the first of them was awarded.
    replaced: Vec<String>,
    awarded: Option<LocalTime>,
    /// The latest badge that was issued for this very award.
    latest: Option<String>,
    is_settled: bool,
}

impl Award {
    /// What the home is asked for.
    pub fn order(&self, batch: &Batch, row: &Row) -> IssueOrder {
        // A row that was good is so still.
        let order = batch
            .order(row, self.number, self.by_name)
            .unwrap_or_else(|| unreachable!("the row was read before"));
        IssueOrder { awarded: order.awarded.or(self.awarded), ..order }
    }

    /// Takes in what the home says of the order.
    fn learn(&mut self, issued: Issued, batch: &Batch, row: &Row, reissue: bool) {
        let held = issued.before.then(|| Credential::parse(&issued.text).ok()).flatten();
        let is_other = |held: &Credential| held.name().is_some_and(|name| !batch.is_achievement(row, &name));
        if !self.by_name && self.number == 0 && held.as_ref().is_some_and(is_other) {
            self.by_name = true;
            return;
        }
        if issued.before {
            self.latest = Some(issued.id.clone());
        }
        if issued.before && issued.revoked {
            self.number += 1;
        } else if issued.before && reissue {
            self.awarded = self.awarded.or(held.as_ref().and_then(LocalTime::beginning_of));
            self.replaced.push(issued.id);
            self.number += 1;
        } else {
            let level = held.and_then(|held| held.skills().first()?.level);
            self.held_level = level.filter(|level| *level != self.order(batch, row).level);
            (self.is_held, self.id, self.is_settled) = (issued.before, issued.id, true);
            // A reissue that was interrupted has given out the new badge, and not revoked the old.
            if !issued.before && self.replaced.len() > 1 {
                self.number -= 1;
                self.id = self.replaced.pop().unwrap_or_default();
                self.is_held = true;
            }
        }
    }
}

#[knackmesh_macros::boxed]
impl Awards {
    /// Asks the home about every row, and issues nothing. The faults are those that only the home can find.
    pub async fn look(
        issuer: Issuer<'_>,
        batch: &Batch,
        rows: &[Row],
        repeat: Repeat,
        progress: impl Fn(u64),
    ) -> Result<(Self, Vec<TableFault>), Error> {
        let mut awards: Vec<Award> = rows.iter().map(|_| Award::default()).collect();
        let mut refusals: Vec<(usize, Rejection)> = Vec::new();
        let mut open: Vec<usize> = (0..rows.len()).collect();
        while !open.is_empty() {
            for some in open.chunks(ISSUE_AT_ONCE_MAX) {
                let orders: Vec<IssueOrder> =
                    some.iter().map(|at| awards[*at].order(batch, &rows[*at])).collect();
                let person = |order: &IssueOrder| {
                    order.to.as_ref().map(ToString::to_string).or_else(|| order.email.clone())
                };
                let named: Vec<String> =
                    orders.iter().map(|order| person(order).unwrap_or_default()).collect();
                for ((at, person), one) in some.iter().zip(named).zip(issuer.check_badges(orders).await?) {
                    let award = &mut awards[*at];
                    award.person = person;
                    match if award.number > REISSUED_MAX { Err(too_often()) } else { one } {
                        Ok(issued) => award.learn(issued, batch, &rows[*at], repeat.reissue),
                        Err(refusal) => {
                            award.is_settled = true;
                            refusals.push((*at, refusal));
                        }
                    }
                    progress(u64::from(award.is_settled));
                }
            }
            open.retain(|at| !awards[*at].is_settled);
        }
        let register = Register::read(issuer).await?;
        let mut plan = Awards { granted: Vec::new(), skipped: Vec::new(), superseded: Vec::new(), register };
        for (row, award) in rows.iter().zip(awards) {
            plan.add(batch, row, award, repeat);
        }
        let mut faults = faults(batch, rows, &refusals);
        if faults.is_empty() {
            faults = plan.correct(batch, repeat.reissue);
        }
        if plan.granted.iter().any(|(_, award)| !award.replaced.is_empty()) {
            issuer.require_current_status().await?;
        }
        Ok((plan, faults))
    }

    /// Finds people's valid badges that the table does not list, since a skill or a DID was changed. With `reissue`, each new
    /// badge replaces one. One that is left beside a new badge is a fault: only the issuer knows whether it is wrong.
    fn correct(&mut self, batch: &Batch, reissue: bool) -> Vec<TableFault> {
        // A table may award one person several skills.
        let listed = self.granted.iter().flat_map(|(_, award)| award.replaced.iter().chain([&award.id]));
        let listed: BTreeSet<&String> = listed.chain(self.skipped.iter().map(|one| &one.id)).collect();
        self.register.narrow(|badge| badge.standing != Standing::Revoked && !listed.contains(&badge.id));
        let (mut replaced, mut unlisted) = (BTreeSet::<String>::new(), Vec::new());
        for (row, award) in &mut self.granted {
            let order = award.order(batch, row);
            let Some(name) = &order.achievement else { continue };
            let others = self.register.latest_first(order.to.as_ref(), &order.registered, name, REISSUED_MAX);
            let is_new = !award.is_held && award.replaced.is_empty();
            if reissue
                && is_new
                && let Some(other) = others.iter().find(|other| !replaced.contains(&other.id))
            {
                replaced.insert(other.id.clone());
                award.replaced.push(other.id.clone());
                self.superseded.push(format!("line {}: it replaces the badge {}", row.line, other.id));
            }
            for other in others {
                // A badge for an address stays true when its holder gains a DID.
                let has_gained_did = other.subject.is_none() && order.to.is_some();
                let is_open = is_new && other.standing != Standing::NoStatus && !has_gained_did;
                unlisted.push((row.line, &other.id, is_open));
            }
        }
        let mut faults = Vec::new();
        for (line, id, is_open) in unlisted.into_iter().filter(|(_, id, _)| !replaced.contains(*id)) {
            let found = "an earlier badge of this batch has another skill or DID";
            if is_open {
                let advice =
                    "to replace it, run this person's rows with --reissue; to keep it, list its row too";
                faults.push(TableFault::of_line(
                    Code::TABLE_ROW_CHANGED,
                    line,
                    format!("{found} ({id}): {advice}"),
                ));
            } else {
                self.superseded.push(format!("line {line}: {found}, and stays valid: {id}"));
            }
        }
        faults
    }

    fn add(&mut self, batch: &Batch, row: &Row, award: Award, repeat: Repeat) {
        let order = award.order(batch, row);
        let earlier = match &award.latest {
            Some(id) => self.register.get(id),
            // The row may have gained a DID, or the template a skill.
            None => order
                .achievement
                .as_ref()
                .and_then(|name| self.register.latest(order.to.as_ref(), &order.registered, name)),
        };
        match earlier.and_then(|earlier| Some((earlier, SkipReason::of(earlier, repeat.award_revoked)?))) {
            Some((earlier, reason)) => self.skipped.push(skipped_row(row, &order, &earlier.id, reason)),
            None => self.granted.push((row.clone(), award)),
        }
    }

    /// A note for each row whose level, skill or DID was changed after its badge was issued.
    pub fn outdated(&self) -> impl Iterator<Item = String> {
        let others = self.superseded.iter().cloned();
        self.granted.iter().filter_map(|(row, award)| {
            Some(format!("line {}: the badge issued before has level {}, unlike the table, and stays until it is reissued", row.line, award.held_level?))
        }).chain(others)
    }

    /// Skips the badges that this home has no record of, although they `exist`.
    pub fn skip_unregistered(&mut self, batch: &Batch, exist: impl Fn(&str) -> bool) {
        for (row, award) in self.granted.extract_if(.., |(_, award)| !award.is_held && exist(&award.id)) {
            self.skipped.push(skipped_row(
                &row,
                &award.order(batch, &row),
                &award.id,
                SkipReason::Unregistered,
            ));
        }
        self.skipped.sort_by_key(|skipped| skipped.line);
    }

    /// What the first badge says that would be issued.
    pub async fn first_new(
        &self,
        issuer: Issuer<'_>,
        batch: &Batch,
    ) -> Result<Option<Map<String, Value>>, Error> {
        let Some((row, award)) = self.granted.iter().find(|(_, award)| !award.is_held) else {
            return Ok(None);
        };
        let issued = issuer.issue_many(vec![award.order(batch, row)], true).await?;
        Ok(issued.into_iter().flatten().next().and_then(|one| one.unsigned))
    }

    /// Revokes the badges that others took the place of, and adds them to `revoked`; how many have no status, and cannot be.
    pub async fn revoke_replaced(
        &self,
        issuer: Issuer<'_>,
        revoked: &mut Vec<String>,
    ) -> Result<usize, Error> {
        let mut kept = 0;
        for id in self.granted.iter().flat_map(|(_, award)| &award.replaced) {
            if self.register.get(id).is_some_and(|row| row.standing == Standing::NoStatus) {
                kept += 1;
                continue;
            }
            let reason = Some("replaced by a new one".to_owned());
            let order = StatusOrder { id: id.clone(), purpose: Purpose::Revocation, set: true, reason };
            issuer.client.call(SetStatus(order)).await?;
            revoked.push(id.clone());
        }
        Ok(kept)
    }
}

fn too_often() -> Rejection {
    let message = format!("this badge was already reissued {REISSUED_MAX} times");
    Rejection { error: Error::new(Exit::Refused, message, "change `batch` in the template"), skill: None }
}

/// What the home says is wrong. What it says of every row and of no cell is told once: the template or the home's settings are at fault.
fn faults(batch: &Batch, rows: &[Row], refusals: &[(usize, Rejection)]) -> Vec<TableFault> {
    let fault = |(at, Rejection { error, skill }): &(usize, Rejection)| {
        let message = format!("{} ({})", error.message, error.hint);
        let code = if skill.is_some() { Code::TABLE_SKILL_UNKNOWN } else { error.code.clone() };
        batch.fault_of_entry(&rows[*at], &message, |entry| skill.as_deref() == Some(entry)).with_code(code)
    };
    let faults: Vec<TableFault> = refusals.iter().map(fault).collect();
    match faults.as_slice() {
        [first, others @ ..]
            if faults.len() == rows.len()
                && first.column.is_none()
                && others.iter().all(|other| other.column.is_none() && other.message == first.message) =>
        {
            vec![TableFault::of_all(first.code.clone(), &first.message)]
        }
        _ => faults,
    }
}
