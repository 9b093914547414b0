//! The end of the work: the sponsor says that it is done and how it went, and members agree to what they have read.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    id::Id,
    signed::Signed,
    team::{Agree, Finish, Held, Part, TeamResult},
    time::Timestamp,
};

use crate::{
    api::{Code, ContractReport, Error, Exit, team::ResultOrder},
    clock::now,
    open_home::OpenHome,
};

pub(super) fn refused(message: impl Into<String>, hint: &str) -> Error {
    Error::new(Exit::Refused, message.into(), hint).with_code(Code::CONTRACT_STEP_REFUSED)
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// A result that was stated stays.
    #[operation(name = FinishContract, role = Recruiter, logs = "project")]
    pub(crate) async fn finish_team(&mut self, contract: &str) -> Result<Option<ContractReport>, Error> {
        let (contract, held) = self.having(contract).await?;
        self.check_sponsor(&held)?;
        if held.result().is_none() {
            self.declare(&held, ResultOrder::default())?;
        }
        self.current_report(contract).await
    }

    /// Replaces an earlier result, until the members have agreed to one.
    #[operation(Computer, role = Recruiter, logs = "project")]
    pub(crate) async fn state_result(
        &mut self,
        contract: &str,
        result: ResultOrder,
    ) -> Result<ContractReport, Error> {
        let (_, held) = self.having(contract).await?;
        self.check_sponsor(&held)?;
        self.declare(&held, result)?;
        self.report_on(contract).await
    }

    fn declare(&mut self, held: &Held, order: ResultOrder) -> Result<(), Error> {
        let (contract, terms) = (held.contract().id(), held.contract().body());
        let seats = 0..terms.seats().len();
        let mut levels: BTreeMap<_, _> =
            seats.clone().filter_map(|seat| Some((seat, order.level?))).collect();
        for (seat, level) in &order.seats {
            levels.insert(Self::seat(terms, seat)?, *level);
        }
        let text = order.text.split_whitespace().collect::<Vec<_>>().join(" ");
        let (is_bare, earlier) = (text.is_empty() && levels.is_empty(), held.result());
        let is_same = |one: &TeamResult| {
            one.text() == text && seats.clone().all(|seat| one.level(seat) == levels.get(&seat).copied())
        };
        if earlier.map_or(is_bare && held.finish().is_some(), is_same) {
            return Ok(());
        }
        self.check_active(held)?;
        if held.finish().is_some() {
            let hint = "members may have agreed to that already, so it cannot be changed";
            return Err(refused("you have declared it finished without a result", hint));
        }
        let Some(roster) = held.roster() else { return Ok(()) };
        // The newest counts, also after the clock was set back.
        let at = now().max(earlier.map_or(Timestamp::EPOCH, |one| one.finish().at.plus_ms(1)));
        let finish = Finish { contract, sponsor: self.identity.root.public(), roster: roster.id(), at };
        if is_bare {
            return self.say(contract, &[Part::Finish(Signed::sign(finish, &self.identity.root))]);
        }
        if !held.has_room_for_result() {
            let hint = "keep the present one, or finish without any: `knack team finish ID --result ''`";
            return Err(refused("this contract has no room for another result", hint));
        }
        let result = TeamResult::new(finish, text, &levels)
            .map_err(|e| Error::new(Exit::Usage, e.to_string(), "shorten it, or type it again"))?;
        self.say(contract, &[Part::Result(Signed::sign(result, &self.identity.root))])
    }

    #[operation(role = Recruiter, logs = "project")]
    pub(crate) async fn agree_to_result(
        &mut self,
        contract: &str,
        result: Id,
    ) -> Result<ContractReport, Error> {
        self.agree(contract, Some(result)).await?;
        self.report_on(contract).await
    }

    /// `read` is the result that the owner was shown. A caller that knows no results names none, and so agrees to none.
    pub(super) async fn agree(&mut self, name: &str, read: Option<Id>) -> Result<Id, Error> {
        let (contract, held) = self.having(name).await?;
        let own = self.identity.root.public();
        let Some(finish) = held.result().map(TeamResult::id).or(held.finish().map(Signed::id)) else {
            let hint = "wait until the sponsor runs `knack team finish`";
            return Err(refused("the sponsor has not declared it finished", hint));
        };
        if held.agreed(finish).contains(&own) {
            return Ok(contract);
        }
        self.check_active(&held)?;
        let seated = held.roster().into_iter().flat_map(|roster| roster.body().joins().flatten());
        let members: BTreeSet<_> = held.joins().map(|join| (join.id(), join.body().member())).collect();
        if !seated.into_iter().any(|join| members.contains(&(join, own))) {
            return Err(refused("you have no seat on this team", "see `knack team status ID`"));
        }
        if read != held.result().map(TeamResult::id) {
            let message = match read {
                None => "the sponsor has stated a result, which you have not been shown",
                Some(_) => "the sponsor has changed the result since you read it",
            };
            return Err(refused(message, "`knack team agree ID` shows it, and asks you"));
        }
        let agree = Signed::sign(Agree { contract, member: own, finish }, &self.identity.root);
        self.say(contract, &[Part::Agree(agree)])?;
        Ok(contract)
    }

    async fn report_on(&mut self, name: &str) -> Result<ContractReport, Error> {
        let (_, held) = self.having(name).await?;
        self.contract_report(&held)
    }
}
