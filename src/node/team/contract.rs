//! Contracts of teams: a sponsor proposes and assigns, people join, and both say when it is done.

pub(crate) mod awards;
pub(crate) mod completion;
pub(crate) mod report;

use std::collections::BTreeSet;

use knackmesh_protocol::{
    credential::{
        Credential, Format, Known, Signer, data_integrity::Binding, presentation, status::StatusList,
    },
    id::Id,
    inquiry::Nonce,
    key::Did,
    limits::TEAM_TEXT_BYTES_MAX,
    matter::ProjectInvitation,
    signed::Signed,
    skill::SkillId,
    team::{Contract, ContractDraft, Held, Join, Part, Roster, Seat, State, binding},
    text::shown,
    vocabulary::licence,
};

use self::completion::refused;
use crate::{
    api::{Code, ContractReport, Error, Exit, Invitation, Proposal},
    clock::now,
    home::HomeError,
    open_home::OpenHome,
    publication::consent::Given,
    store::{Act, Disclosed, Recipient, StoreError, Team},
};

fn not_arrived() -> Error {
    let hint = "start your node with `knack up`, and wait until the sponsor's node is also running";
    Error::new(Exit::Network, "the contract has not arrived yet", hint).with_code(Code::CONTRACT_PENDING)
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// A contract is named by its id or the beginning of it. Its report is `None` until it has arrived.
    #[operation(tuple, role = Recruiter, logs = "project")]
    pub(crate) async fn propose_contract(
        &mut self,
        proposal: Proposal,
    ) -> Result<Option<ContractReport>, Error> {
        let contract = self.propose(proposal)?;
        self.current_report(contract).await
    }

    #[operation(role = Recruiter)]
    pub(crate) async fn get_contract(&mut self, contract: &str) -> Result<Option<ContractReport>, Error> {
        let contract = self.contract_named(contract)?;
        self.current_report(contract).await
    }

    /// The texts of the credentials that were presented for a contract.
    #[operation(name = ListContractCredentials, role = Recruiter)]
    pub(crate) fn contract_credentials(&self, contract: &str) -> Result<Vec<String>, Error> {
        let shown = self.shown_for(self.contract_named(contract)?)?;
        Ok(shown.iter().map(|credential| credential.text().to_owned()).collect())
    }

    /// Gives each seat to a DID, or frees it. Without any, every free seat goes to an applicant who fits.
    ///
    /// Another team voids the sponsor's result and the agreements to it. So once it has finished, a seat that holds changes
    /// only with `reopen`.
    #[operation(role = Recruiter, logs = "project")]
    pub(crate) async fn assign_seats(
        &mut self,
        contract: &str,
        seats: Vec<(String, Option<Did>)>,
        reopen: bool,
    ) -> Result<Option<ContractReport>, Error> {
        let contract = self.assign(contract, seats, reopen).await?;
        self.current_report(contract).await
    }

    #[operation(role = Recruiter, logs = "project")]
    pub(crate) async fn agree_to_finish(&mut self, contract: &str) -> Result<Option<ContractReport>, Error> {
        let contract = self.agree(contract, None).await?;
        self.current_report(contract).await
    }

    #[operation(name = ForgetContract, role = Recruiter, logs = "project")]
    pub(crate) fn forget_named_contract(&mut self, contract: &str) -> Result<(), Error> {
        self.forget_contract(self.contract_named(contract)?)?;
        Ok(())
    }

    /// `None` until the contract has arrived.
    async fn current_report(&mut self, contract: Id) -> Result<Option<ContractReport>, Error> {
        let Some(held) = self.hold(contract).await? else { return Ok(None) };
        // The report says which requirements the owner meets, by status lists that may have just been fetched.
        let accepted = held.contract().body().issuers();
        let mut own = Vec::from_iter(self.own()?.into_iter().map(|(_, credential)| credential));
        own.retain(|one| one.issuer_did().is_some_and(|did| accepted.contains(did)));
        self.recall(&own).await?;
        Ok(Some(self.contract_report(&held)?))
    }

    /// The contract of that id, or of an id that begins so.
    fn contract_named(&self, name: &str) -> Result<Id, Error> {
        // An invitation names it as well.
        let name = name.split('@').next().unwrap_or_default().trim().to_lowercase();
        let all = self.store.teams.all()?.into_iter().map(|(id, _)| id);
        let found: Vec<Id> = all.filter(|id| id.to_string().starts_with(&name)).collect();
        match found.as_slice() {
            [one] => Ok(*one),
            [] if name.is_empty() => {
                let hint = "`knack team new FILE` creates one, `knack team join` fetches one";
                Err(Error::new(Exit::Usage, "this home has no contract", hint)
                    .with_code(Code::CONTRACT_NOT_FOUND))
            }
            [] => {
                let message = format!("this home has no contract `{}`", shown(&name));
                Err(Error::new(Exit::Usage, message, "see `knack team status`")
                    .with_code(Code::CONTRACT_NOT_FOUND))
            }
            _ if name.is_empty() => {
                let message = format!("this home holds {} contracts", found.len());
                Err(Error::new(Exit::Usage, message, "name one: `knack team status` lists them"))
            }
            _ => {
                let message = format!("{} contracts begin with `{}`", found.len(), shown(&name));
                Err(Error::new(Exit::Usage, message, "give a longer id prefix"))
            }
        }
    }

    /// What is held of a contract, with what was fetched about the credentials in it, and this home's part done; `None` until it has
    /// come.
    pub(super) async fn hold(&mut self, contract: Id) -> Result<Option<Held>, Error> {
        let shown = self.shown_for(contract)?;
        self.recall(&shown).await?;
        let lists = &self.knowledge.own().status_lists;
        let lists: BTreeSet<&str> = shown.iter().flat_map(|credential| credential.staples(lists)).collect();
        let lists: Vec<Part> = lists.into_iter().map(|text| Part::StatusList(text.to_owned())).collect();
        if !self.store.is_read_only() {
            if self.take_parts(contract, &lists)? {
                self.untold.insert(contract);
            }
            self.conclude(contract)?;
        }
        self.learn_statuses(contract)?;
        Ok(self.held(contract)?)
    }

    /// What other members brought about the owner's credentials is known from then on wherever these are shown.
    fn learn_statuses(&mut self, contract: Id) -> Result<(), Error> {
        let own = self.own()?;
        let mut known = Known::new();
        for part in self.store.teams.parts(contract)? {
            let Part::StatusList(text) = part else { continue };
            if let Ok(list) = StatusList::verify(&text, None, &self.knowledge.own().documents)
                && own.iter().any(|(_, credential)| list.word_on(credential).is_some())
            {
                // Without room the credential counts as unchecked.
                let _ = known.status_lists.insert(list);
            }
        }
        self.knowledge.learn(known);
        Ok(())
    }

    /// Tells other members what was fetched of credentials that were shown for contracts.
    pub(crate) fn hand_on_statuses(&mut self) {
        let hand_on = |home: &mut Self| -> Result<(), Error> {
            for (contract, _) in home.store.teams.all()? {
                let shown = home.shown_for(contract)?;
                let lists = &home.knowledge.own().status_lists;
                let lists = shown.iter().flat_map(|credential| credential.staples(lists));
                let lists: Vec<Part> = lists.map(|text| Part::StatusList(text.to_owned())).collect();
                if home.take_parts(contract, &lists)? {
                    home.untold.insert(contract);
                }
            }
            Ok(home.store.flush()?)
        };
        if let Err(error) = hand_on(self) {
            tracing::warn!(%error, "credential statuses were not sent to other members");
            self.store.undo();
        }
    }

    /// Every credential that was shown for a contract that this home holds.
    pub(crate) fn shown_for_teams(&self) -> Result<Vec<Credential>, Error> {
        let all = self.store.teams.all()?;
        let shown = all.into_iter().map(|(contract, _)| self.shown_for(contract));
        Ok(shown.collect::<Result<Vec<_>, _>>()?.into_iter().flatten().collect())
    }

    /// The credentials that were shown for a contract, verified or not.
    fn shown_for(&self, contract: Id) -> Result<Vec<Credential>, Error> {
        let parts = self.store.teams.parts(contract)?;
        let presentations = parts.iter().filter_map(|part| match part {
            Part::Presentation(text) => presentation::credentials(text).ok(),
            _ => None,
        });
        Ok(presentations.flatten().collect())
    }

    /// What is held of a contract that must have come.
    async fn having(&mut self, name: &str) -> Result<(Id, Held), Error> {
        let contract = self.contract_named(name)?;
        let held = self.hold(contract).await?.ok_or_else(not_arrived)?;
        Ok((contract, held))
    }

    /// The invitation to one of the home's contracts, for a request or a message.
    pub(crate) fn project_invitation(&self, name: &str) -> Result<ProjectInvitation, Error> {
        let contract = self.contract_named(name)?;
        let title = shown(self.held(contract)?.ok_or_else(not_arrived)?.contract().body().title());
        let (node, hub) = (self.identity.node_id.clone(), self.inviting_hub()?);
        Ok(ProjectInvitation { contract, node, hub, title })
    }

    /// Adds what the owner signed, and has the others told.
    fn say(&mut self, contract: Id, parts: &[Part]) -> Result<(), Error> {
        for part in parts {
            if !self.store.teams.add(contract, part)? && self.store.teams.part(contract, part.id())?.is_none()
            {
                let hint = "make a new contract for what is left to do";
                return Err(Error::new(Exit::Refused, "this contract has reached its storage limit", hint));
            }
        }
        self.untold.insert(contract);
        Ok(())
    }

    fn propose(&mut self, proposal: Proposal) -> Result<Id, Error> {
        let Proposal { title, seats, issuers, quorum, ends } = proposal;
        if ends <= now() {
            return Err(Error::new(
                Exit::Usage,
                "the contract's end date has passed",
                "choose a later end date",
            ));
        }
        let is_private = self.home.host().is_some() || !self.workspace_team()?.accounts.is_empty();
        for gain in seats.iter().flat_map(|(.., gains)| gains) {
            let refusal = if licence::get(&gain.skill).is_some() {
                "a project cannot award a licence"
            } else if is_private && licence::is_exact(&gain.skill) {
                // A recruiter would otherwise sign what only the workspace's issuers may.
                "a workspace's project cannot award a named certificate"
            } else {
                continue;
            };
            return Err(Error::new(Exit::Usage, refusal, "name skills as its gains"));
        }
        let mut nonce = [0; 32];
        crate::system::random::fill(&mut nonce).map_err(HomeError::Random)?;
        let seats = seats.into_iter().map(|(name, needs, gains)| Seat { name, needs, gains }).collect();
        let (sponsor, nonce) = (self.identity.root.public(), Nonce(nonce));
        let draft = ContractDraft { sponsor, title, seats, issuers, quorum, ends, nonce };
        let contract = Contract::try_from(draft)
            .map_err(|e| Error::new(Exit::Usage, e.to_string(), "see `knack team new --help`"))?;
        let contract = Signed::sign(contract, &self.identity.root);
        self.store.teams.put(contract.id(), &Team { since: now(), ..Team::default() })?;
        self.change_sponsorship(contract.id(), |own| own.is_private = is_private)?;
        self.say(contract.id(), &[Part::Contract(contract.clone())])?;
        Ok(contract.id())
    }

    /// Asks a node for a contract, and holds it from then on.
    #[operation(tuple, role = Recruiter)]
    pub(crate) fn follow_contract(&mut self, invitation: &Invitation) -> Result<(), Error> {
        let mut team =
            self.store.teams.get(invitation.contract)?.unwrap_or(Team { since: now(), ..Team::default() });
        if invitation.node != self.identity.node_id && !team.nodes.contains(&invitation.node) {
            team.nodes.insert(0, invitation.node.clone());
        }
        self.store.teams.put(invitation.contract, &team)?;
        self.untold.insert(invitation.contract);
        Ok(())
    }

    /// The seat of that name or number.
    fn seat(contract: &Contract, name: &str) -> Result<usize, Error> {
        let is_it = |seat: &Seat| seat.name.to_lowercase() == name.trim().to_lowercase();
        let numbered = name.trim().parse::<usize>().ok().and_then(|number| number.checked_sub(1));
        let found = contract.seats().iter().position(is_it);
        found.or(numbered.filter(|at| *at < contract.seats().len())).ok_or_else(|| {
            let names: Vec<String> = contract.seats().iter().map(|seat| shown(&seat.name)).collect();
            let message = format!("the contract has no seat `{}`", shown(name));
            Error::new(Exit::Usage, message, format!("it has {}", names.join(", ")))
        })
    }

    /// `seat` is a name or a number.
    ///
    /// Signs for a seat, and shows what it needs and no more.
    #[operation(name = JoinContract, role = Recruiter, logs = "project")]
    pub(crate) async fn join_team(
        &mut self,
        contract: &str,
        seat: &str,
    ) -> Result<Option<ContractReport>, Error> {
        let (contract, held) = self.having(contract).await?;
        let terms = held.contract().body();
        let seat = Self::seat(terms, seat)?;
        if !matches!(held.standing(now()).state, State::Open | State::Active | State::Suspended) {
            return Err(refused("the contract is over", "see `knack team status`"));
        }
        self.require_unbarred(&terms.sponsor().did(), None)?;
        let mut chosen: Vec<(Credential, Vec<SkillId>)> = Vec::new();
        let proofs = self.proofs_for(terms, seat).await?;
        for (need, proof) in terms.seats()[seat].needs.iter().zip(proofs) {
            let (credential, skill) = proof.ok_or_else(|| {
                let message = format!("no credential of yours proves {}", self.need_in_words(need));
                let hint = "the contract lists the accepted issuers: `knack team status ID`; import one with `knack import FILE`, \
                            and have a badge confirmed with `knack hub confirm-licence`";
                Error::new(Exit::Refused, message, hint).with_code(Code::SEAT_UNPROVEN)
            })?;
            match chosen.iter_mut().find(|(known, _)| *known == credential) {
                Some((_, skills)) => skills.push(skill),
                None => chosen.push((credential, vec![skill])),
            }
        }
        // Of a credential that allows it, nothing but what the seat needs is shown.
        let chosen: Vec<Credential> = chosen.iter().map(|(one, skills)| one.disclosing(skills)).collect();
        let chosen: Vec<&Credential> = chosen.iter().collect();
        let ids: Vec<Id> = chosen.iter().map(|credential| credential.id()).collect();
        let (challenge, domain) = binding(held.contract());
        let holder = Signer::from(&self.identity.root);
        let presented = presentation::sign(
            &holder,
            &chosen,
            &Binding::presentation(&challenge, &domain),
            Format::Jcs,
            now(),
        );
        let presented = presented.ok().filter(|text| text.len() <= TEAM_TEXT_BYTES_MAX).ok_or_else(|| {
            let message = format!("the credentials for this seat exceed {} kB", TEAM_TEXT_BYTES_MAX / 1024);
            Error::new(Exit::Refused, message, "ask your issuer for credentials without pictures in them")
        })?;
        let number = u32::try_from(seat).unwrap_or(u32::MAX);
        let join = Join::new(contract, self.identity.root.public(), number, ids.clone()).map_err(|e| {
            Error::new(Exit::Refused, e.to_string(), "apply for a seat with fewer requirements")
        })?;
        let purpose = format!("a seat on the team: {}", terms.title());
        let request = self.request_from(terms.sponsor())?.map(|(_, inquiry)| inquiry);
        let node = request.as_ref().and_then(|one| Some(one.invitation()?.node.clone()));
        self.note(Given {
            act: Act::Presented,
            audience: domain.clone(),
            purpose: purpose.as_str().into(),
            contact: request.as_ref().map(|one| one.undertaking().contact.clone()).unwrap_or_default(),
            host: request.and_then(|one| one.undertaking().host.clone()),
            items: self.names_of(&ids)?,
            until: None,
            recipient: node.map(|node| Recipient { seeker: terms.sponsor(), node }),
        })?;
        self.store.disclosed(&Disclosed {
            seeker: None,
            verifier: Some(domain),
            purpose,
            contact: None,
            credentials: ids,
            at: now(),
        })?;
        let known = &self.knowledge.own().status_lists;
        let lists: BTreeSet<String> =
            chosen.iter().flat_map(|credential| credential.staples(known)).map(str::to_owned).collect();
        let join = Signed::sign(join, &self.identity.root);
        self.say(contract, &[Part::Join(join), Part::Presentation(presented)])?;
        let lists: Vec<Part> = lists.into_iter().map(Part::StatusList).collect();
        self.take_parts(contract, &lists)?;
        self.current_report(contract).await
    }

    /// For each need of a seat the own credential that proves it, and by which skill. One that proves several is taken for all.
    async fn proofs_for(
        &mut self,
        contract: &Contract,
        seat: usize,
    ) -> Result<Vec<Option<(Credential, SkillId)>>, Error> {
        let own: Vec<Credential> = self.own()?.into_iter().map(|(_, credential)| credential).collect();
        self.recall(&own).await?;
        let is_listed = |c: &Credential| c.issuer_did().is_some_and(|did| contract.issuers().contains(did));
        let own = own.into_iter().filter(is_listed);
        let verified: Vec<Credential> =
            own.filter_map(|c| c.verified(&self.verifier()).ok()).map(|c| c.credential().clone()).collect();
        let needs = contract.seats().get(seat).map(|seat| seat.needs.as_slice()).unwrap_or_default();
        let count =
            |credential: &Credential| needs.iter().filter(|need| proves(credential, need).is_some()).count();
        let proof = |need| {
            let fitting = verified.iter().filter(|credential| proves(credential, need).is_some());
            let best = fitting.max_by_key(|credential| {
                let proven = credential.issuer_did().zip(proves(credential, need));
                let is_named =
                    proven.is_some_and(|(issuer, skill)| !self.trust.list.withholds(issuer, &skill));
                (is_named, count(credential), credential.valid_until().is_none(), credential.valid_until())
            });
            best.and_then(|credential| Some((credential.clone(), proves(credential, need)?)))
        };
        Ok(needs.iter().map(proof).collect())
    }

    /// The sponsor alone says who has which seat, and when it is done.
    fn check_sponsor(&self, held: &Held) -> Result<(), Error> {
        if held.contract().body().sponsor() == self.identity.root.public() {
            return Ok(());
        }
        let hint = "members run `knack team join` and `knack team agree`";
        Err(Error::new(Exit::Refused, "only the sponsor can do that", hint)
            .with_code(Code::CONTRACT_STEP_REFUSED))
    }

    async fn assign(
        &mut self,
        name: &str,
        wanted: Vec<(String, Option<Did>)>,
        reopen: bool,
    ) -> Result<Id, Error> {
        let (contract, held) = self.having(name).await?;
        self.check_sponsor(&held)?;
        let (terms, standing) = (held.contract().body(), held.standing(now()));
        if !matches!(standing.state, State::Open | State::Active | State::Suspended) {
            return Err(refused("the contract is over", "see `knack team status`"));
        }
        let before: Vec<Option<Id>> =
            held.roster().map(|roster| roster.body().joins().collect()).unwrap_or_default();
        let mut joins = before.clone();
        joins.resize(terms.seats().len(), None);
        let join = |id: &Id| held.joins().find(|join| join.id() == *id);
        if wanted.is_empty() {
            for seat in 0..joins.len() {
                let current = joins[seat].as_ref().and_then(join);
                if current.is_some_and(|join| {
                    held.unfit_under(join.body(), seat, now(), &self.trust.list).is_none()
                }) {
                    continue;
                }
                let seated: BTreeSet<_> =
                    joins.iter().flatten().filter_map(join).map(|join| join.body().member()).collect();
                let own = current.map(|join| join.body().member());
                // Who has a seat keeps it, and may show something better for it.
                let is_free = |member| own.map_or(!seated.contains(&member), |own| own == member);
                let mut fitting = held.joins().filter(|join| {
                    is_free(join.body().member())
                        && held.unfit_under(join.body(), seat, now(), &self.trust.list).is_none()
                });
                if let Some(found) = fitting.next() {
                    joins[seat] = Some(found.id());
                }
            }
        }
        let mut named = Vec::new();
        for (seat, who) in wanted {
            let seat = Self::seat(terms, &seat)?;
            let chosen = who.map(|did| self.fitting_join(&held, seat, &did)).transpose()?;
            joins[seat] = chosen.map(Signed::id);
            named.extend(chosen.map(|join| join.body().member()));
        }
        let members =
            Vec::from_iter(joins.iter().flatten().filter_map(join).map(|join| join.body().member()));
        if let Some(twice) =
            named.iter().find(|one| members.iter().filter(|member| member == one).count() > 1)
        {
            let message = format!("{} would have two seats", twice.did());
            return Err(refused(
                message,
                "give the other seat to somebody else, or vacate it with SEAT=nobody",
            ));
        }
        let is_finished = held.result().is_some() || held.finish().is_some();
        let mut changes = before.iter().zip(&joins).zip(&standing.seats);
        if is_finished && !reopen && changes.any(|((old, new), why)| old != new && why.is_none()) {
            let message =
                "you have declared it finished; another team would void the result and the agreements to it";
            return Err(refused(message, "to do that, add --reopen, and finish again afterwards"));
        }
        if joins != before && (joins.iter().any(Option::is_some) || !before.is_empty()) {
            let roster = self.next_roster(&held, joins)?;
            self.say(contract, roster.as_slice())?;
        }
        Ok(contract)
    }

    /// Somebody's application for a seat, if it proves all that the seat needs.
    fn fitting_join<'h>(&self, held: &'h Held, seat: usize, did: &Did) -> Result<&'h Signed<Join>, Error> {
        let name = shown(&held.contract().body().seats()[seat].name);
        let unfit = |join: &Signed<Join>| held.unfit_under(join.body(), seat, now(), &self.trust.list);
        let asked =
            held.joins().filter(|join| join.body().member().did() == *did && join.body().seat() == seat);
        let chosen = asked.max_by_key(|join| unfit(join).is_none()).ok_or_else(|| {
            let hint = "people apply for a seat with `knack team join`; `knack team status ID` lists them";
            refused(format!("{did} has not applied for the seat {name}"), hint)
        })?;
        match unfit(chosen) {
            None => Ok(chosen),
            why if why != held.unfit(chosen.body(), seat, now()) => {
                let message =
                    format!("the licence of {did} is from an issuer that your hub has not named for it");
                let hint = "to accept it, recognise that issuer yourself: `knack trust add DID`";
                Err(Error::new(Exit::Refused, message, hint).with_code(Code::SEAT_UNPROVEN))
            }
            why => {
                let message = format!("{did} cannot fill the seat {name}: {}", report::why_in_words(why));
                Err(refused(message, "choose an applicant who fits: `knack team status ID` lists them"))
            }
        }
    }

    /// `None` unless `joins` has a legal number of seats.
    pub(super) fn next_roster(
        &self,
        held: &Held,
        joins: Vec<Option<Id>>,
    ) -> Result<Option<Part>, StoreError> {
        // A home that was restored may have signed others since the backup, and no two may have one number.
        let restored = self.store.restored()?.map_or(0, |restored| restored.at.unix_ms());
        let last = held.roster().map_or(0, |roster| roster.body().sequence());
        let sequence = last.max(restored).max(self.store.lost_tail()?.at.unix_ms()) + 1;
        let roster = Roster::new(held.contract(), sequence, joins).ok();
        Ok(roster.map(|roster| Part::Roster(Signed::sign(roster, &self.identity.root))))
    }

    /// Nobody says that it is done but while every seat holds.
    fn check_active(&self, held: &Held) -> Result<(), Error> {
        let standing = held.standing(now());
        if standing.state == State::Active {
            return Ok(());
        }
        let seats = held.contract().body().seats().iter().zip(&standing.seats);
        let broken = seats.filter_map(|(seat, why)| {
            why.map(|why| format!("{}: {}", shown(&seat.name), report::why_in_words(Some(why))))
        });
        let broken: Vec<String> = broken.collect();
        let message = format!("the contract is {}: {}", standing.state.name(), broken.join("; "));
        Err(Error::new(Exit::Refused, message, "see `knack team status ID`")
            .with_code(Code::CONTRACT_STEP_REFUSED))
    }

    #[operation]
    fn has_contracts(&mut self) -> Result<bool, Error> {
        Ok(self.store.teams.has_any()?)
    }
}

/// The skill, licence or name by which a credential meets a need.
fn proves(credential: &Credential, need: &knackmesh_protocol::growth::Need) -> Option<SkillId> {
    let mut attained = credential.attainments().into_iter();
    attained
        .find(|(skill, level)| licence::satisfies(skill, need.any_of()) && *level >= need.level())
        .map(|(skill, _)| skill)
}
