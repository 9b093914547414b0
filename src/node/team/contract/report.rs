//! How a contract stands, for people: who has which seat, why somebody fits or does not, and what to do next.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    credential::{Achieved, Credential},
    growth::Need,
    id::Id,
    key::{Did, PublicKey},
    matter::Matter,
    signed::Signed,
    skill::Level,
    team::{Held, Join, State, TeamResult, Why},
    text::shown,
    vocabulary::licence,
};

use super::awards::{awards_for, gains_of, standing_of};
use crate::{
    api::{
        Applicant, ContractReport, ContractRow, Error, Invitation, Named, NeedRow, Position, Seating,
        Standing,
        team::{AwardRow, Completion, Staffing, StatedResult},
    },
    clock::now,
    issuer::issuance::id_of,
    open_home::OpenHome,
};

/// Why a seat does not hold, or that it does.
pub(crate) fn why_in_words(why: Option<Why>) -> &'static str {
    match why {
        None => "every requirement is proven",
        Some(Why::Suspended) => "a credential is suspended by its issuer",
        Some(Why::Revoked) => "a credential was revoked by its issuer",
        Some(Why::Expired) => "a credential has expired",
        Some(Why::Vacant) => "it is vacant",
        Some(Why::JoinUnknown) => "its member is not known here yet",
        Some(Why::MemberTwice) => "its member has another seat already",
        Some(Why::JoinOtherSeat) => "its member applied for another seat",
        Some(Why::PresentationUnknown) => "a credential named for it was not shown yet",
        Some(Why::NotTheSubject) => "a credential shown for it is about somebody else",
        Some(Why::NeedUnproven) => "no presented credential from an accepted issuer proves all requirements",
        Some(Why::SponsorContradicts) => "the sponsor signed two different lists of members",
        Some(Why::Ended) => "the contract has expired",
    }
}

#[knackmesh_macros::operations]
impl OpenHome {
    #[operation(name = ListContracts)]
    pub(crate) fn contract_rows(&self) -> Result<Vec<ContractRow>, Error> {
        let mut rows = Vec::new();
        for (contract, _) in self.store.teams.all()? {
            if let Some(held) = self.held(contract)? {
                rows.push(self.contract_row(&held));
            }
        }
        rows.sort_by_key(|row| (row.ends, row.id));
        Ok(rows)
    }

    #[operation(name = GetStaffing, role = Recruiter)]
    pub(crate) fn staffing(&self, contract: Id) -> Result<Staffing, Error> {
        let mut staffing = Staffing::default();
        let Some(held) = self.held(contract)? else { return Ok(staffing) };
        staffing.seats = held.contract().body().seats().to_vec();
        staffing.seats.iter_mut().enumerate().for_each(|(at, seat)| seat.gains = gains_of(&held, at));
        staffing.is_published = self.has_published_awards(&held)?;
        let request = self.request_from(held.contract().body().sponsor())?;
        staffing.request = request.map(|(number, one)| (number, one.undertaking().host.clone()));
        let applicants: BTreeSet<Did> = held.joins().map(|join| join.body().member().did()).collect();
        if applicants.is_empty() {
            return Ok(staffing);
        }
        for (number, thread) in self.store.inquiries.all(true)? {
            let Some((disclosure, _)) = self.store.inquiries.presented(number)? else { continue };
            let did = &disclosure.link.body().subject;
            // Only the verified presentation shows that the pseudonym controls the DID that it names.
            if applicants.contains(did)
                && self
                    .presented(number, &thread)?
                    .is_some_and(|report| report.holder == did.as_str() && !report.checks.is_empty())
            {
                staffing.views.insert(did.to_string(), thread.other().did().to_string());
                let in_letters = thread.matters().filter_map(|(_, matter)| match matter {
                    Matter::Project(project) => Some(project),
                    _ => None,
                });
                let in_request = thread.inquiry.body().invitation().and_then(|one| one.project.as_ref());
                if in_letters.chain(in_request).any(|project| project.contract == contract) {
                    staffing.names.extend(thread.stated_name().map(|name| (did.to_string(), name)));
                }
            }
        }
        Ok(staffing)
    }

    #[operation(name = GetCompletion)]
    pub(crate) fn completion(&self, contract: Id) -> Result<Completion, Error> {
        let Some(held) = self.held(contract)? else { return Ok(Completion::default()) };
        let result = held.result().map(|result| StatedResult {
            id: result.id(),
            text: result.text().to_owned(),
            levels: (0..held.contract().body().seats().len()).map(|seat| result.level(seat)).collect(),
        });
        let is_sponsor = self.position(&held) == Position::Sponsor;
        let is_finished = result.is_some() || held.finish().is_some();
        let revocable = is_sponsor.then(|| self.awards_are_revocable(!is_finished)).transpose()?;
        Ok(Completion { result, awards: self.award_rows(&held)?, revocable })
    }

    fn award_rows(&self, held: &Held) -> Result<Vec<AwardRow>, Error> {
        let mut rows = Vec::new();
        for due in held.standing(now()).outcomes {
            let Some(seat) = held.contract().body().seats().get(due.seat) else { continue };
            for award in awards_for(held, due) {
                let gain =
                    |one: &Achieved| leveled(&shown(self.vocabulary.label(&one.skill)), one.proven_level());
                let id = id_of(award);
                let registered = self.issued_row(&id)?.map(|row| row.standing);
                rows.push(AwardRow {
                    seat: shown(&seat.name),
                    to: self.person(due.to.did()),
                    gains: award.skills().iter().map(gain).collect(),
                    skills: award.skills().iter().map(|one| one.skill.clone()).collect(),
                    level: award.skills().first().map(Achieved::proven_level),
                    standing: match standing_of(held, award) {
                        Some(Standing::Revoked) => Standing::Revoked,
                        known => registered.or(known).unwrap_or(Standing::Good),
                    },
                    id: shown(&id),
                });
            }
        }
        Ok(rows)
    }

    fn contract_row(&self, held: &Held) -> ContractRow {
        let standing = held.standing(now());
        let contract = held.contract().body();
        ContractRow {
            id: held.contract().id(),
            title: shown(contract.title()),
            own: self.position(held),
            state: standing.state,
            filled: standing.seats.iter().filter(|why| why.is_none()).count(),
            seats: contract.seats().len(),
            ends: contract.ends(),
        }
    }

    fn position(&self, held: &Held) -> Position {
        let own = self.identity.root.public();
        let mut joined = held.joins().filter(|join| join.body().member() == own).map(Signed::id).peekable();
        let seated: BTreeSet<_> =
            held.roster().into_iter().flat_map(|r| r.body().joins().flatten()).collect();
        if held.contract().body().sponsor() == own {
            Position::Sponsor
        } else if joined.peek().is_none() {
            Position::Invited
        } else if joined.any(|join| seated.contains(&join)) {
            Position::Member
        } else {
            Position::Applicant
        }
    }

    fn person(&self, did: Did) -> Named {
        let name = self.trust.list.get(&did).and_then(|entry| entry.name.as_deref()).map(shown);
        Named { did, name }
    }

    /// A need by the names of its skills.
    pub(crate) fn need_in_words(&self, need: &Need) -> String {
        let names: Vec<String> =
            need.any_of().iter().map(|id| shown(&self.vocabulary.need_name(id))).collect();
        let names = names.join(" or ");
        if need.any_of().iter().all(licence::is_exact) { names } else { leveled(&names, need.level()) }
    }

    pub(crate) fn contract_report(&self, held: &Held) -> Result<ContractReport, Error> {
        let row = self.contract_row(held);
        let contract = held.contract().body();
        let finish = held.result().map(TeamResult::id).or(held.finish().map(Signed::id));
        let agreed = finish.map(|finish| held.agreed(finish)).unwrap_or_default();
        let invitation = Invitation { contract: row.id, node: self.identity.node_id.clone() };
        let own = self.identity.root.public();
        let awards = self.award_rows(held)?.into_iter().filter(|award| award.to.did == own.did());
        let progress = Progress {
            is_finished: finish.is_some(),
            has_result: held.result().is_some(),
            has_agreed: agreed.contains(&own),
            awards: awards.map(|award| award.standing).collect(),
        };
        Ok(ContractReport {
            because: because(&row, &progress),
            sponsor: contract.sponsor().did(),
            issuers: contract.issuers().iter().map(|did| self.person(did.clone())).collect(),
            quorum: contract.quorum(),
            finished: finish.is_some(),
            agreed: agreed.iter().map(PublicKey::did).collect(),
            places: (0..contract.seats().len())
                .map(|seat| self.seating(held, seat))
                .collect::<Result<_, _>>()?,
            invitation: self.invitation_text(&invitation)?,
            awarded: self.store.teams.get(row.id)?.unwrap_or_default().awarded,
            row,
        })
    }

    fn seating(&self, held: &Held, at: usize) -> Result<Seating, Error> {
        let contract = held.contract().body();
        let seat = &contract.seats()[at];
        let why = held.standing(now()).seats.get(at).copied().flatten();
        let seated = held.roster().and_then(|roster| roster.body().joins().nth(at).flatten());
        let has_it = seated.and_then(|id| held.joins().find(|join| join.id() == id));
        let asks = held.joins().filter(|join| join.body().seat() == at && Some(join.id()) != seated);
        let mut applicants: Vec<Applicant> = asks.map(|join| self.applicant(held, join, at)).collect();
        applicants.sort_by_key(|one| (one.why.is_some(), one.who.did.clone()));
        let own: Vec<Credential> = self.own()?.into_iter().map(|(_, credential)| credential).collect();
        let proves = |need: &Need| {
            let found = own.iter().find(|credential| {
                let is_listed = credential.issuer_did().is_some_and(|did| contract.issuers().contains(did));
                is_listed
                    && crate::team::contract::proves(credential, need).is_some()
                    && (*credential).clone().verified(&self.verifier()).is_ok()
            });
            found.map(Credential::title)
        };
        let need = |need: &Need| NeedRow { need: self.need_in_words(need), yours: proves(need) };
        let gain = |gain: &knackmesh_protocol::growth::Gain| {
            leveled(&shown(self.vocabulary.label(&gain.skill)), gain.level)
        };
        Ok(Seating {
            name: shown(&seat.name),
            needs: seat.needs.iter().map(need).collect(),
            gains: gains_of(held, at).iter().map(gain).collect(),
            member: has_it.map(|join| self.person(join.body().member().did())),
            why,
            because: why_in_words(why).to_owned(),
            applicants,
        })
    }

    fn applicant(&self, held: &Held, join: &Signed<Join>, seat: usize) -> Applicant {
        let why = held.unfit_under(join.body(), seat, now(), &self.trust.list);
        let shown = join.body().credentials().iter().filter_map(|id| held.credentials().get(id));
        Applicant {
            who: self.person(join.body().member().did()),
            shows: shown.map(Credential::title).collect(),
            why,
            because: why_in_words(why).to_owned(),
        }
    }
}

fn leveled(name: &str, level: Level) -> String {
    format!("{name} {level}")
}

/// How far the end of a contract has come for the owner.
struct Progress {
    is_finished: bool,
    has_result: bool,
    has_agreed: bool,
    /// The owner's awards that have arrived.
    awards: Vec<Standing>,
}

/// What the state means for the owner, and what to do next.
fn because(row: &ContractRow, progress: &Progress) -> String {
    let next = match (row.state, row.own, progress.is_finished) {
        (State::Open, Position::Sponsor, _) => {
            "send the invitation; assign seats to applicants with `knack team assign ID`"
        }
        (State::Open, Position::Invited, _) => "apply for a seat: `knack team join ID --seat NAME`",
        (State::Open, ..) => "the sponsor assigns the seats",
        (State::Active, Position::Sponsor, false) => "when the work is done, run `knack team finish ID`",
        (State::Active, Position::Member, true) if !progress.has_agreed => {
            "the sponsor has declared it finished; confirm with `knack team agree ID`"
        }
        (State::Active, Position::Sponsor, true) if progress.has_result => {
            "not enough members have agreed to your result yet"
        }
        (State::Active, _, true) => {
            "the sponsor has declared it finished; not enough members have agreed yet"
        }
        (State::Active, ..) => "every seat is validly filled",
        (State::Suspended, ..) => {
            "a credential is no longer valid: its member presents another with `knack team join`, or the sponsor reassigns the seat"
        }
        (State::Complete, Position::Member, _) if progress.awards.is_empty() => {
            "it succeeded; your award waits for the sponsor, and arrives once the sponsor's node and then yours have run"
        }
        (State::Complete, Position::Member, _) if progress.awards.contains(&Standing::Revoked) => {
            "it succeeded, but the sponsor has revoked an award of yours"
        }
        (State::Complete, Position::Member, _) if progress.awards.contains(&Standing::Suspended) => {
            "it succeeded, but the sponsor has suspended an award of yours"
        }
        (State::Complete, Position::Member, _) => {
            "it succeeded; what you earned is among your credentials, and is published with `knack publish`"
        }
        (State::Complete, ..) => "it succeeded, and its members are awarded the skills of their seats",
        (State::Ended, ..) => "it has expired; nothing is awarded",
        (State::Void, ..) => {
            "the sponsor told different members different things; the two signed lists prove it"
        }
    };
    next.to_owned()
}
