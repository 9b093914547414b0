//! The operator's queues, and the decisions that wait for the parties.
//!
//! Each queue has its own bound, and a full one refuses the newcomer: no flood hides an earlier case, or another queue's.

use super::{
    Failure, Hub, Result, mail, node_key, organisations, partners, require,
    tables::{ALL, Table, damaged},
};
use crate::{
    hub::{
        cases::{Decision, Decisions, Outcome, Submission},
        moderation::{Case, Matter, Named},
        request::Denial,
        sealed::Sealed,
        storage::Storage,
    },
    id::{Id, NodeId},
    key::PublicKey,
    limits::{
        CASES_OPEN_MAX, CASES_PER_DAY, DECISION_TTL_MS, DECISIONS_MAX, HEADER_VALUE_BYTES_MAX,
        LICENCE_CHECK_TTL_MS, LICENCE_CHECKS_OWN_MAX, REFERRAL_TTL_MS, REPORT_BYTES_MAX,
    },
    peer::{Contact, party::Party},
    time::Timestamp,
};

/// The second byte of a case's key. The numbers are stored.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Queue {
    Reports = 0,
    VisitorsReports = 1,
    Requests = 2,
    Licences = 3,
    Closed = 4,
    PartnersReports = 5,
}

const OPEN: [Queue; 5] =
    [Queue::Reports, Queue::PartnersReports, Queue::VisitorsReports, Queue::Requests, Queue::Licences];

impl Queue {
    fn of(case: &Case) -> Queue {
        match case.matter {
            _ if case.closed.is_some() => Queue::Closed,
            Matter::Report(_) if case.sender.is_some() => Queue::Reports,
            Matter::Report(_) if case.from_hub.is_some() => Queue::PartnersReports,
            Matter::Report(_) => Queue::VisitorsReports,
            Matter::Request { .. } => Queue::Requests,
            Matter::Licence => Queue::Licences,
        }
    }

    fn key(self, number: u64) -> Vec<u8> {
        Table::Case.key(&[&[self as u8], &number.to_be_bytes()])
    }

    fn count(self, storage: &dyn Storage) -> Result<usize> {
        let keys = [0, 1].map(|next| Table::OpenCase.key(&[&[self as u8 + next]]));
        Ok(storage.range(&keys[0], &keys[1], ALL)?.len())
    }
}

fn new_case(id: Id, at: Timestamp, matter: Matter) -> Case {
    let (email, passed_to) = Default::default();
    Case { number: 0, id, at, matter, sender: None, email, closed: None, from_hub: None, passed_to }
}

fn document_key(number: u64) -> Vec<u8> {
    Table::Document.key(&[&number.to_be_bytes()])
}

fn own_prefix(sender: &PublicKey) -> Vec<u8> {
    Table::OwnCase.key(&[sender.as_bytes()])
}

/// The small rows that count an open case and list it for its sender.
fn index_keys(case: &Case) -> impl Iterator<Item = Vec<u8>> + use<> {
    let own = case.sender.map(|sender| [own_prefix(&sender), case.id.0.to_vec()].concat());
    [Table::OpenCase.key(&[&[Queue::of(case) as u8], &case.number.to_be_bytes()])].into_iter().chain(own)
}

fn decisions_prefix(key: &PublicKey) -> Vec<u8> {
    Table::Decision.key(&[&node_key(&NodeId::of(key))])
}

/// The next number of a counter, from 1.
pub(super) fn next_number(storage: &mut dyn Storage, counter: &[u8]) -> Result<u64> {
    let key = Table::State.key(&[counter]);
    let number = storage.read::<u64>(&key)?.unwrap_or(0) + 1;
    storage.write(&key, &number, None).map(|()| number)
}

/// Moves a case into the queue that it now belongs to.
pub(super) fn save(storage: &mut dyn Storage, case: &Case) -> Result<()> {
    let open = Case { closed: None, ..case.clone() };
    for key in index_keys(&open).chain([Queue::of(&open).key(case.number), Queue::Closed.key(case.number)]) {
        storage.remove(&key)?;
    }
    if let Some((_, decision)) = &case.closed {
        storage.remove(&document_key(case.number))?;
        return storage.write(
            &Queue::Closed.key(case.number),
            case,
            Some(decision.at.plus_ms(DECISION_TTL_MS)),
        );
    }
    let is_licence = case.matter == Matter::Licence;
    let due = is_licence.then(|| case.at.plus_ms(LICENCE_CHECK_TTL_MS));
    index_keys(case).try_for_each(|key| storage.write(&key, &(case.id, is_licence), due))?;
    storage.write(&Queue::of(case).key(case.number), case, due)
}

/// When each request of an organisation was granted, the name that it asked for, and its address.
pub(super) fn granted_requests(storage: &dyn Storage) -> Result<Vec<(Timestamp, Named, String)>> {
    let granted = |(_, case): (Vec<u8>, Case)| match (case.matter, case.closed) {
        (Matter::Request { named, .. }, Some((_, decision))) if decision.outcome == Outcome::Confirmed => {
            Some((decision.at, named, case.email))
        }
        _ => None,
    };
    Ok(storage
        .rows::<Case>(&Table::Case.key(&[&[Queue::Closed as u8]]), ALL)?
        .into_iter()
        .filter_map(granted)
        .collect())
}

pub(super) fn decisions_of(storage: &dyn Storage, key: &PublicKey) -> Result<Vec<Decision>> {
    Ok(storage.rows(&decisions_prefix(key), DECISIONS_MAX)?.into_iter().rev().map(|(_, one)| one).collect())
}

impl Hub {
    /// Keeps a decision for a key, and makes an e-mail due.
    pub(super) fn tell(&self, storage: &mut dyn Storage, key: &PublicKey, decision: &Decision) -> Result<()> {
        let number = next_number(storage, b"decisions")?;
        let row = [decisions_prefix(key), (!number).to_be_bytes().to_vec()].concat();
        storage.write(&row, decision, Some(decision.at.plus_ms(DECISION_TTL_MS)))?;
        self.arrived(storage, decision.at, key, Some(super::MailEvent::Decision)).map(drop)
    }

    /// A member's or an employer's case. A stranger's report joins the visitors' queue.
    pub(super) fn submit(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        from: &Contact,
        signer: &PublicKey,
        submission: Submission,
    ) -> Result<(), Failure> {
        let (id, own) = (submission.id(), storage.rows::<(Id, bool)>(&own_prefix(signer), ALL)?);
        let is_decided = decisions_of(storage, signer)?.iter().any(|decision| decision.case == Some(id));
        if is_decided || own.iter().any(|(_, (open, _))| *open == id) {
            return Ok(());
        }
        let is_known = self.require_owner(storage, signer).is_ok();
        let is_shared = is_known && matches!(submission, Submission::SharedReport(_));
        let (matter, sealed) = match submission {
            Submission::Report(report) | Submission::SharedReport(report) => (Matter::Report(report), None),
            Submission::Referral { report, .. } => {
                return self.take_referral(storage, from, signer, new_case(id, now, Matter::Report(report)));
            }
            Submission::Licence(sealed) => {
                require(self.has_mailbox(storage, signer)?, Denial::NotMember)?;
                let checks = own.iter().filter(|(_, (_, is_licence))| *is_licence).count();
                require(
                    checks < LICENCE_CHECKS_OWN_MAX && self.has_room(storage, sealed.as_bytes().len())?,
                    Denial::Full,
                )?;
                (Matter::Licence, Some(sealed))
            }
        };
        let party = if is_known { Party::view(signer) } else { Party::of(from) };
        let sender = is_known.then_some(*signer);
        let number = self.open_case(storage, party, Case { sender, ..new_case(id, now, matter) })?;
        if is_shared {
            // Her own operator has the report even if no other hub gets it.
            let _ = self.refer_case(storage, now, number, "")?;
        }
        let until = Some(now.plus_ms(LICENCE_CHECK_TTL_MS));
        Ok(sealed.map_or(Ok(()), |sealed| {
            storage.write(&document_key(number), &self.masked(id, &sealed)?, until)
        })?)
    }

    /// A hub that this one does not follow counts as a visitor.
    fn take_referral(
        &self,
        storage: &mut dyn Storage,
        from: &Contact,
        signer: &PublicKey,
        case: Case,
    ) -> Result<(), Failure> {
        let (taken, until) = (self.mark("referred", &[&case.id.0]), case.at.plus_ms(REFERRAL_TTL_MS));
        if !storage.contains(&taken)? {
            let from_hub = partners::followed(storage, signer)?.map(|partner| partner.name);
            let party = if from_hub.is_some() { Party::view(signer) } else { Party::of(from) };
            self.open_case(storage, party, Case { from_hub, ..case })?;
            storage.remember(&taken, until)?;
        }
        Ok(())
    }

    /// Deletes an open case of the signer, with its document.
    pub(super) fn withdraw_case(&self, storage: &mut dyn Storage, signer: &PublicKey, id: Id) -> Result<()> {
        if !storage.contains(&[own_prefix(signer), id.0.to_vec()].concat())? {
            return Ok(());
        }
        for (key, case) in storage.rows::<Case>(&Table::Case.key(&[&[Queue::Licences as u8]]), ALL)? {
            if (case.id, case.sender) == (id, Some(*signer)) {
                index_keys(&case)
                    .chain([key, document_key(case.number)])
                    .try_for_each(|key| storage.remove(&key).map(drop))?;
            }
        }
        Ok(())
    }

    fn open_case(&self, storage: &mut dyn Storage, party: Party, mut case: Case) -> Result<u64, Failure> {
        let is_legal = match &case.matter {
            Matter::Report(report) => report.is_legal(),
            Matter::Request { named, website } => {
                [&named.name, website].iter().all(|text| (1..=HEADER_VALUE_BYTES_MAX).contains(&text.len()))
            }
            Matter::Licence => true,
        };
        require(is_legal && (case.email.is_empty() || mail::is_address(&case.email)), Denial::Illegal)?;
        let today =
            [self.allowance(case.at, "cases", &[&party.number().to_be_bytes()], CASES_PER_DAY.into())];
        require(storage.allows(&today)?, Denial::Busy)?;
        let has_place = Queue::of(&case).count(storage)? < CASES_OPEN_MAX;
        require(has_place && self.has_room(storage, REPORT_BYTES_MAX)?, Denial::Full)?;
        storage.spend(&today)?;
        case.number = next_number(storage, b"cases")?;
        save(storage, &case)?;
        Ok(case.number)
    }

    /// Opens the case of a visitor of the hub's site. `token` is the secret by which she reads the outcome.
    #[doc(hidden)]
    pub fn visitor_case(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        from: &Contact,
        token: Id,
        (matter, email): (Matter, String),
    ) -> Result<Result<u64, Denial>> {
        let case = Case { email, ..new_case(Id::of(&token.0), now, matter) };
        match self.open_case(storage, Party::of(from), case) {
            Ok(number) => {
                let until = Some(now.plus_ms(2 * DECISION_TTL_MS));
                storage.write(&self.mark("case", &[&token.0]), &number, until).map(|()| Ok(number))
            }
            Err(Failure::Denied(denial)) => Ok(Err(denial)),
            Err(Failure::Storage(error)) => Err(error),
        }
    }

    /// A visitor's case.
    #[doc(hidden)]
    pub fn case_of_token(&self, storage: &dyn Storage, token: Id) -> Result<Option<Case>> {
        storage.read(&self.mark("case", &[&token.0]))?.map_or(Ok(None), |number| self.case(storage, number))
    }

    /// An open or a closed case.
    #[doc(hidden)]
    pub fn case(&self, storage: &dyn Storage, number: u64) -> Result<Option<Case>> {
        for queue in OPEN.into_iter().chain([Queue::Closed]) {
            if let Some(case) = storage.read(&queue.key(number))? {
                return Ok(Some(case));
            }
        }
        Ok(None)
    }

    /// The open cases: members', partners' and visitors' reports, requests and licence checks, each oldest first.
    #[doc(hidden)]
    pub fn open_cases(&self, storage: &dyn Storage) -> Result<Vec<Case>> {
        let mut all = Vec::new();
        for queue in OPEN {
            all.extend(
                storage.rows(&Table::Case.key(&[&[queue as u8]]), ALL)?.into_iter().map(|(_, case)| case),
            );
        }
        Ok(all)
    }

    /// The sealed licence check of an open case.
    #[doc(hidden)]
    pub fn licence_check(&self, storage: &dyn Storage, case: &Case) -> Result<Option<Sealed>> {
        storage.read(&document_key(case.number))?.map(|sealed| self.masked(case.id, &sealed)).transpose()
    }

    /// Deletes the licence checks of a backup, which cannot open their documents. Their senders are told to repeat them.
    pub(super) fn forget_checks(&self, storage: &mut dyn Storage) -> Result<()> {
        for (_, case) in storage.rows::<Case>(&Table::Case.key(&[&[Queue::Licences as u8]]), ALL)? {
            case.sender.map_or(Ok(()), |sender| self.withdraw_case(storage, &sender, case.id))?;
        }
        Ok(())
    }

    /// Encrypts or decrypts a sealed check once more, with a key that is in no backup.
    fn masked(&self, id: Id, sealed: &Sealed) -> Result<Sealed> {
        let mut bytes = vec![0; sealed.as_bytes().len()];
        blake3::Hasher::new_keyed(&self.settings.document_key).update(&id.0).finalize_xof().fill(&mut bytes);
        bytes.iter_mut().zip(sealed.as_bytes()).for_each(|(mask, byte)| *mask ^= byte);
        Sealed::from_bytes(bytes).map_err(damaged)
    }

    pub(super) fn decisions(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        signer: &PublicKey,
    ) -> Result<Decisions> {
        self.tend_directory(storage, now)?;
        let organisation = organisations::of_node(storage, &NodeId::of(signer))?;
        Ok(Decisions {
            decisions: decisions_of(storage, signer)?,
            open: storage
                .rows::<(Id, bool)>(&own_prefix(signer), ALL)?
                .into_iter()
                .map(|(_, (id, _))| id)
                .collect(),
            held: self.held_of(storage, now, signer)?,
            introduced: organisation.is_some(),
            stated: organisation.map(|one| [one.name, one.website, one.contact]),
            directories: self
                .directory_times(storage)?
                .into_iter()
                .take(1 + crate::limits::DIRECTORY_PARTNERS_MAX)
                .collect(),
        })
    }
}
