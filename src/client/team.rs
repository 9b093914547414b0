//! Team contracts.

mod awards;
pub mod issuers;
mod upkeep;

use std::time::Duration;

use knackmesh_protocol::{credential::Credential, key::Did, vocabulary::Vocabulary};
use tokio::time::Instant;

use super::{Client, jobs::Input};
pub use crate::api::team::{
    AwardRow, Completion, ContractDetails, ContractReport, ContractRow, Invitation, Proposal, ResultOrder,
    StatedResult,
};
use crate::{
    api::{
        Code, Error, Exit, InquiryState, NotAnInvitation, Position,
        hub::ListBadgeIssuers,
        team::{
            AgreeToFinish, AssignSeats, FinishContract, FollowContract, ForgetContract, GetCompletion,
            GetContract, GetStaffing, JoinContract, ListContractCredentials, ListContracts, ProposeContract,
            StateResult,
        },
    },
    clock::now,
};

/// How long to wait for a contract that another node holds.
const PATIENCE: Duration = Duration::from_secs(20);

/// Team contracts.
///
/// A contract is named by its id, a prefix of it, or its invitation. The empty name means the only one that the home holds.
///
/// ```no_run
/// # mod knackmesh { pub use knackmesh_client::{self as client, Client}; pub use knackmesh_node::*; }
/// # async fn example(invitation: &str) -> Result<(), knackmesh::api::Error> {
/// let knack = knackmesh::Client::open("home")?;
/// let contract = knack.team().fetch(invitation, || eprintln!("waiting for the sponsor")).await?;
/// knack.team().join(invitation, &contract.places[0].name).await?;
/// # Ok(())
/// # }
/// ```
#[derive(Clone, Copy, Debug)]
pub struct Team<'a> {
    pub(super) client: &'a Client,
}

#[knackmesh_macros::boxed]
impl Team<'_> {
    /// Signs a new contract as its sponsor.
    ///
    /// # Errors
    /// When the proposal is invalid or has ended.
    pub async fn propose(&self, proposal: Proposal) -> Result<ContractReport, Error> {
        self.client.call(ProposeContract(proposal)).await?.ok_or_else(pending)
    }

    /// Signs a contract that is written in TOML or JSON. Issuers may be named as on the trust list. `on_note` is told of pages that
    /// were not read.
    ///
    /// # Errors
    /// When the file is invalid, with the line; and as for [`Team::propose`].
    pub async fn propose_from(
        &self,
        input: &Input,
        vocabulary: &Vocabulary,
        on_note: impl FnMut(&str),
    ) -> Result<ContractReport, Error> {
        let trusted = self.client.trust().list().await?;
        let text = input.source(on_note)?;
        let badges = crate::readers::contract::BadgeIssuers {
            accepted: self.client.call(ListBadgeIssuers {}).await?,
            checkers: self.client.call(crate::api::hub::ListCheckers {}).await?,
        };
        self.propose(crate::readers::contract::parse_with(
            &text,
            &input.name,
            &trusted.entries,
            &badges,
            now(),
            vocabulary,
        )?)
        .await
    }

    /// Asks the inviting node for a contract and replicates it from then on. Does not wait for it.
    ///
    /// # Errors
    /// When the home cannot be written.
    pub async fn follow(&self, invitation: Invitation) -> Result<(), Error> {
        self.client.call(FollowContract(invitation)).await
    }

    /// Like [`Team::status`], but follows an invitation and waits for its contract. `on_wait` is called when the wait begins.
    ///
    /// # Errors
    /// [`Code::CONTRACT_PENDING`] when no node runs, or the contract does not arrive within 20 seconds.
    pub async fn fetch(&self, contract: &str, on_wait: impl FnOnce()) -> Result<ContractReport, Error> {
        if !contract.contains('@') {
            return self.status(contract).await;
        }
        let invitation = invitation(contract)?;
        self.client.hub().note_invitation(contract).await?;
        self.follow(invitation).await?;
        on_wait();
        self.client.hub().catch_up().await?;
        let (until, is_running) = (Instant::now() + PATIENCE, self.client.admin().status().await?.running);
        loop {
            if let Some(report) = self.get(contract).await? {
                return Ok(report);
            }
            if !is_running || Instant::now() > until {
                return Err(pending());
            }
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    }

    /// The contracts that the home holds.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn list(&self) -> Result<Vec<ContractRow>, Error> {
        self.client.call(ListContracts {}).await
    }

    /// The state of a contract; `None` while it is followed and has not arrived.
    ///
    /// # Errors
    /// [`Code::CONTRACT_NOT_FOUND`], or when the name is ambiguous.
    pub async fn get(&self, contract: &str) -> Result<Option<ContractReport>, Error> {
        self.client.call(GetContract { contract: contract.to_owned() }).await
    }

    /// The state of a contract that has arrived.
    ///
    /// # Errors
    /// [`Code::CONTRACT_PENDING`], and as for [`Team::get`].
    pub async fn status(&self, contract: &str) -> Result<ContractReport, Error> {
        self.get(contract).await?.ok_or_else(pending)
    }

    /// Applies for a seat, by name or number. This discloses the DID and the credentials that the seat needs to the team.
    ///
    /// # Errors
    /// [`Code::SEAT_UNPROVEN`], [`Code::HOST_WOULD_KNOW`], or when the contract is over.
    pub async fn join(&self, contract: &str, seat: &str) -> Result<ContractReport, Error> {
        self.join_with(contract, seat, false).await
    }

    /// The same; `host_may_know` lets a discreet profile apply although its own hub hosts the sponsor.
    ///
    /// # Errors
    /// As for [`Team::join`].
    pub async fn join_with(
        &self,
        contract: &str,
        seat: &str,
        host_may_know: bool,
    ) -> Result<ContractReport, Error> {
        if !host_may_know && self.client.privacy().is_discreet().await? {
            let id = self.status(contract).await?.row.id;
            // With a reply to the sponsor, she has agreed already.
            if let Some((number, host)) = self.client.call(GetStaffing { contract: id }).await?.request
                && self.client.inquiry().show(number, true).await?.row.state != InquiryState::Accepted
            {
                self.client.privacy().require_unexposed(host.as_deref()).await?;
            }
        }
        self.refresh_own().await?;
        self.client
            .call(JoinContract { contract: contract.to_owned(), seat: seat.to_owned() })
            .await?
            .ok_or_else(pending)
    }

    /// Gives each seat to an applicant, or frees it. With no seat named, every free seat goes to an applicant who fits.
    ///
    /// # Errors
    /// When the owner is not the sponsor; when a DID has not applied, does not fit, or would have two seats; and when the sponsor
    /// has finished, and a seat that holds would change.
    pub async fn assign(
        &self,
        contract: &str,
        seats: Vec<(String, Option<Did>)>,
    ) -> Result<ContractReport, Error> {
        self.assign_with(contract, seats, false).await
    }

    /// The same; `reopen` allows another team after the sponsor has finished, which voids the result and the agreements to it.
    ///
    /// # Errors
    /// As for [`Team::assign`].
    pub async fn assign_with(
        &self,
        contract: &str,
        seats: Vec<(String, Option<Did>)>,
        reopen: bool,
    ) -> Result<ContractReport, Error> {
        self.refresh_seats().await?;
        self.client
            .call(AssignSeats { contract: contract.to_owned(), seats, reopen })
            .await?
            .ok_or_else(pending)
    }

    /// States, as the sponsor, that the work is done.
    ///
    /// # Errors
    /// When the owner is not the sponsor, or the contract is not active.
    pub async fn finish(&self, contract: &str) -> Result<ContractReport, Error> {
        self.prepare_awards(contract).await?;
        self.client.call(FinishContract { contract: contract.to_owned() }).await?.ok_or_else(pending)
    }

    /// Like [`Team::finish`], and states how it went. That replaces an earlier result until the members have agreed to one. Members
    /// whose release knows no results cannot agree to it; an empty `result` finishes without one.
    ///
    /// # Errors
    /// As for [`Team::finish`]; also when the text is too long, or the contract was finished without a result.
    pub async fn finish_with(&self, contract: &str, result: ResultOrder) -> Result<ContractReport, Error> {
        self.prepare_awards(contract).await?;
        self.client.call(StateResult { contract: contract.to_owned(), result }).await
    }

    /// The node awards by itself, and can name only a hub that is known to keep status lists.
    async fn prepare_awards(&self, contract: &str) -> Result<(), Error> {
        if self.get(contract).await?.is_some_and(|report| report.row.own == Position::Sponsor) {
            self.refresh_seats().await?;
            self.client.shares().confirm_site().await?;
        }
        Ok(())
    }

    /// Adds the stated result and the awards to a report. [`Issuer::revoke`](crate::issuer::Issuer::revoke) takes an award's id.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn details(&self, report: ContractReport) -> Result<ContractDetails, Error> {
        let completion = self.client.call(GetCompletion { contract: report.row.id }).await?;
        Ok(ContractDetails::new(report, completion))
    }

    /// Confirms, as a member, that the work is done.
    ///
    /// # Errors
    /// When the sponsor has not finished, or the owner has no seat. A stated result takes `AgreeToResult`.
    pub async fn agree(&self, contract: &str) -> Result<ContractReport, Error> {
        self.client.call(AgreeToFinish { contract: contract.to_owned() }).await?.ok_or_else(pending)
    }

    /// Deletes a contract and what others presented for it. Awards stay in the wallet.
    ///
    /// # Errors
    /// As for [`Team::get`].
    pub async fn forget(&self, contract: &str) -> Result<(), Error> {
        self.client.call(ForgetContract { contract: contract.to_owned() }).await
    }

    /// What the owner's contracts hold on the person with these DIDs, for her data request.
    pub(crate) async fn data_on(&self, dids: &[String]) -> Result<Vec<serde_json::Value>, Error> {
        let (is_hers, mut all) = (|did: &Did| dids.iter().any(|own| own == did.as_str()), Vec::new());
        for row in self.list().await? {
            let id = row.id.to_string();
            let ContractDetails { report, mut completion, .. } =
                self.details(self.status(&id).await?).await?;
            let mut presented = self.client.call(ListContractCredentials { contract: id.clone() }).await?;
            presented
                .retain(|text| Credential::parse(text).is_ok_and(|one| one.subject().is_some_and(is_hers)));
            completion.awards.retain(|award| is_hers(&award.to.did));
            for seat in report.places {
                let is_member = seat.member.is_some_and(|member| is_hers(&member.did));
                if is_member || seat.applicants.iter().any(|one| is_hers(&one.who.did)) {
                    all.push(serde_json::json!({
                        "project": row.title, "state": row.state, "position": seat.name, "assigned": is_member,
                        "presented": presented, "awards": completion.awards,
                    }));
                }
            }
        }
        Ok(all)
    }
}

/// Parses `ID@PEER`.
pub fn invitation(text: &str) -> Result<Invitation, Error> {
    text.parse()
        .map_err(|e: NotAnInvitation| Error::new(Exit::Usage, e.to_string(), "copy the line once more"))
}

/// The first invitation in a text that somebody pastes, such as a whole e-mail, with the hub that a member's names.
pub fn invitation_as_written(text: &str) -> Option<&str> {
    let is_one = |word: &&str| word.parse::<Invitation>().is_ok();
    let mut words = text.split(|c: char| !c.is_ascii_alphanumeric() && !"@/".contains(c));
    words.find_map(|word| Some(word).filter(is_one).or_else(|| word.split('/').find(is_one)))
}

fn pending() -> Error {
    let hint = "keep your node running (`knack up`), and try again when the sponsor has been online; without a hub, both nodes must run at once";
    Error::new(Exit::Network, "the contract has not come yet", hint).with_code(Code::CONTRACT_PENDING)
}
