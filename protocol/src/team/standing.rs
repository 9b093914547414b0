//! How a contract stands: a function of what is held, and of an instant.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::{
    held::{Held, Proof},
    result::TeamResult,
    statements::{Finish, Join, Roster},
};
use crate::{
    credential::{TrustList, status::Purpose},
    id::Id,
    key::PublicKey,
    limits::CLOCK_SKEW_MAX_MS,
    signed::Signed,
    time::Timestamp,
    vocabulary::licence,
};

/// How a contract stands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Standing {
    /// As a whole.
    pub state: State,
    /// Why each seat does not hold; `None` where it does.
    pub seats: Vec<Option<Why>>,
    /// What is due to whom.
    pub outcomes: Vec<Outcome>,
}

/// What a member is due at the end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Outcome {
    /// The seat, from 0.
    pub seat: usize,
    /// Who had it.
    pub to: PublicKey,
}

/// How a contract stands as a whole.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum State {
    /// A seat is not filled.
    Open,
    /// All are filled, and every need is proven.
    Active,
    /// All are filled, and a credential without which a need fails holds no more.
    Suspended,
    /// It succeeded. That is final.
    Complete,
    /// Its time is over.
    Ended,
    /// The sponsor signed two rosters of one sequence.
    Void,
}

impl State {
    /// Its name.
    pub const fn name(self) -> &'static str {
        match self {
            State::Open => "open",
            State::Active => "active",
            State::Suspended => "suspended",
            State::Complete => "complete",
            State::Ended => "ended",
            State::Void => "void",
        }
    }
}

/// Why a seat does not hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Why {
    /// The credential is suspended for now. Of several causes the first listed here counts.
    Suspended,
    /// Its issuer took it back.
    Revoked,
    /// Its time is over.
    Expired,
    /// Nobody has it.
    Vacant,
    /// The join that the roster names is not held here.
    JoinUnknown,
    /// Somebody has another seat already.
    MemberTwice,
    /// The join asks for another seat.
    JoinOtherSeat,
    /// A credential that the join names was not shown.
    PresentationUnknown,
    /// A credential is about somebody else.
    NotTheSubject,
    /// No credential that was shown proves a need.
    NeedUnproven,
    /// The sponsor signed two rosters of one sequence.
    SponsorContradicts,
    /// The contract's time is over.
    Ended,
}

impl Why {
    /// Whether the seat is filled all the same: the credential may come back, or be replaced.
    const fn is_filled(self) -> bool {
        matches!(self, Why::Suspended | Why::Revoked | Why::Expired)
    }
}

impl Held {
    /// How the contract stands at `now`: the same for whoever holds the same.
    pub fn standing(&self, now: Timestamp) -> Standing {
        let seats = self.contract.body().seats().len();
        let all = |state, why: Option<Why>| Standing { state, seats: vec![why; seats], outcomes: Vec::new() };
        if let Some((roster, _)) = self.success() {
            return Standing { outcomes: self.due(roster), ..all(State::Complete, None) };
        }
        if self.contradiction().is_some() {
            return all(State::Void, Some(Why::SponsorContradicts));
        }
        if now >= self.contract.body().ends() {
            return all(State::Ended, Some(Why::Ended));
        }
        let seats = self.seated(now);
        let state = if seats.iter().flatten().any(|why| !why.is_filled()) {
            State::Open
        } else if seats.iter().any(Option::is_some) {
            State::Suspended
        } else {
            State::Active
        };
        Standing { state, seats, outcomes: Vec::new() }
    }

    /// The result that the members agreed to. Until the contract is complete, the one that they are asked to agree to: the newest
    /// about the roster that counts, unless the sponsor has signed a finish without one.
    pub fn result(&self) -> Option<&TeamResult> {
        if let Some((_, result)) = self.success() {
            return result;
        }
        let roster = self.roster().filter(|_| self.finish().is_none())?.id();
        let current = self.results.values().filter(|result| result.finish().roster == roster);
        current.max_by_key(|result| result.finish().at)
    }

    /// The team that succeeded, and with which result. The sponsor signs the finish of the one result by which it awards, so a
    /// signed finish comes before a result whose agreements arrive later.
    fn success(&self) -> Option<(&Signed<Roster>, Option<&TeamResult>)> {
        let results = || {
            let results = self.results.iter();
            results.filter_map(|(id, result)| Some((self.succeeded(*id, result.finish())?, Some(result))))
        };
        let is_signed = |result: &TeamResult| self.finishes.contains_key(&result.finish_id());
        let finishes = self.finishes.iter();
        (results().filter(|(_, result)| result.is_some_and(is_signed)))
            .chain(finishes.filter_map(|(id, finish)| Some((self.succeeded(*id, finish.body())?, None))))
            .chain(results())
            .next()
    }

    /// The roster that a finish names, when it was in time and enough of its members agreed to `statement`.
    fn succeeded(&self, statement: Id, finish: &Finish) -> Option<&Signed<Roster>> {
        let roster = self.rosters.get(&finish.roster)?;
        let members: BTreeSet<PublicKey> = self.due(roster).iter().map(|outcome| outcome.to).collect();
        let agreed = self.agreed(statement).intersection(&members).count();
        let contract = self.contract.body();
        (finish.at < contract.ends() && agreed >= contract.quorum()).then_some(roster)
    }

    fn due(&self, roster: &Signed<Roster>) -> Vec<Outcome> {
        let joins = roster.body().joins().flatten().filter_map(|join| self.joins.get(&join));
        joins.map(|join| Outcome { seat: join.body().seat(), to: join.body().member() }).collect()
    }

    /// Two rosters of one sequence: whoever has both can show that the sponsor told different things to different people.
    pub fn contradiction(&self) -> Option<[&Signed<Roster>; 2]> {
        let mut rosters: Vec<_> = self.rosters.values().collect();
        rosters.sort_by_key(|roster| roster.body().sequence());
        let twice = rosters.windows(2).find(|pair| pair[0].body().sequence() == pair[1].body().sequence())?;
        Some([twice[0], twice[1]])
    }

    /// Why each seat does not hold, by the newest roster.
    fn seated(&self, now: Timestamp) -> Vec<Option<Why>> {
        let mut why = vec![Some(Why::Vacant); self.contract.body().seats().len()];
        let mut members = BTreeSet::new();
        let joins = self.roster().into_iter().flat_map(|roster| roster.body().joins());
        for (seat, (why, join)) in why.iter_mut().zip(joins).enumerate() {
            let Some(join) = join else { continue };
            *why = match self.joins.get(&join) {
                None => Some(Why::JoinUnknown),
                Some(join) if !members.insert(join.body().member()) => Some(Why::MemberTwice),
                Some(join) => self.unfit(join.body(), seat, now),
            };
        }
        why
    }

    /// Why a join does not do for a seat; `None` where it does.
    pub fn unfit(&self, join: &Join, seat: usize, now: Timestamp) -> Option<Why> {
        self.unfit_under(join, seat, now, &TrustList::default())
    }

    /// The same for the sponsor who chooses. A contract lists its issuers without scopes, so `trust` says which of them are
    /// not named for a statutory licence.
    #[doc(hidden)]
    pub fn unfit_under(&self, join: &Join, seat: usize, now: Timestamp, trust: &TrustList) -> Option<Why> {
        if join.seat() != seat {
            return Some(Why::JoinOtherSeat);
        }
        let proof = |id: &Id| self.proofs.get(id);
        let Some(shown) = join.credentials().iter().map(proof).collect::<Option<Vec<&Proof>>>() else {
            return Some(Why::PresentationUnknown);
        };
        let member = join.member().did();
        if shown.iter().any(|proof| proof.subject != member) {
            return Some(Why::NotTheSubject);
        }
        let contract = self.contract.body();
        let mut worst = None;
        for need in contract.seats().get(seat).iter().flat_map(|seat| &seat.needs) {
            let proves = |proof: &&&Proof| {
                let states = |(skill, level): &(_, _)| {
                    licence::satisfies(skill, need.any_of())
                        && *level >= need.level()
                        && !trust.withholds(&proof.issuer, skill)
                };
                contract.issuers().contains(&proof.issuer)
                    && proof.from.is_none_or(|from| from <= now.plus_ms(CLOCK_SKEW_MAX_MS))
                    && proof.skills.iter().any(states)
            };
            let faults: Vec<Option<Why>> =
                shown.iter().filter(proves).map(|proof| proof.fault(now)).collect();
            // Of several that would do, the best-standing counts.
            match faults.into_iter().min() {
                None => return Some(Why::NeedUnproven),
                Some(fault) => worst = worst.or(fault),
            }
        }
        worst
    }
}

impl Proof {
    /// Why the credential holds no more at `now`. Of the lists of one URL the newest counts for a suspension, and any for a
    /// revocation, which is for good: whoever hides a list gains nothing once one member has it.
    pub fn fault(&self, now: Timestamp) -> Option<Why> {
        if self.until.is_some_and(|until| now >= until) {
            return Some(Why::Expired);
        }
        let known = || self.marks.iter().filter(|mark| mark.as_of <= now);
        if known().any(|mark| mark.set == Some(Purpose::Revocation)) {
            return Some(Why::Revoked);
        }
        let newest = |url: &str| known().filter(|mark| mark.list == url).map(|mark| mark.as_of).max();
        let suspends = |mark: &super::Mark| {
            mark.set == Some(Purpose::Suspension) && newest(&mark.list) == Some(mark.as_of)
        };
        known().any(suspends).then_some(Why::Suspended)
    }
}
