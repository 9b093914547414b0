//! A hub's node for its operator: the lists, and what follows from a ruling.

use std::net::IpAddr;

use knackmesh_protocol::{
    advert,
    hub::{
        cases::{Outcome, Report, Reported},
        moderation::{
            Entry, Matter, Measure, MemberRecord, Named, Objection, OrganisationRecord, Partner,
            PostingRecord, Ruled, Ruling, Status, Target,
        },
        rules::Hub,
        storage::StorageError,
    },
    id::{Id, NodeId},
    key::{Did, PublicKey},
    limits::DIRECTORY_RENEWAL_MS,
    notice::NoticeItem,
    share::ShareKey,
    time::Timestamp,
};
use tracing::warn;

use super::server::contact_at;
use crate::{
    api::{
        Error,
        carried::Cbor,
        hub::{
            confirmations::Requester,
            console::{CaseFile, CaseKind, CaseRow, Desk, PassedPosting, RuledReport, Visit},
        },
        jobs::postings::Listing,
        search::number::person,
        workspace::Access,
    },
    clock::now,
    runtime::Node,
    store::Mailboxes,
};

/// Postings in one answer.
const PAGE: usize = 200;
/// How often an organisation's website is checked.
const CHECK_EVERY_MS: u64 = 86_400_000;

#[knackmesh_macros::operations]
impl Node {
    /// One call of the hub's rules, in one transaction.
    pub(crate) fn moderate<T>(
        &mut self,
        call: impl FnOnce(&Hub, &mut Mailboxes) -> Result<T, StorageError>,
    ) -> Result<T, Error> {
        let (server, store) = self.operated_hub()?;
        let tended = server.transact(store, |hub, table| {
            table.draw_on_reserve();
            hub.tend_directory(table, now())
        });
        // The console must open on a disk that takes nothing.
        if let Err(error) = tended {
            tracing::debug!(%error, "the directory is signed later");
        }
        Ok(server.transact(store, |hub, table| call(hub, table))?)
    }

    #[operation(Computer, WithoutIndex, role = Issuer)]
    pub(crate) async fn rule(&mut self, ruling: &Ruling) -> Result<RuledReport, Error> {
        // An issuer decides licence checks. `case_file` refuses her any other case.
        match (&ruling.measure, ruling.case) {
            (Measure::Close(Outcome::LicenceConfirmed | Outcome::LicenceDeclined, _), Some(case)) => {
                self.case_file(case).map(drop)?
            }
            (Measure::Record(_), None) => {}
            _ => self.own.require(Access::Owner)?,
        }
        let Ruled { entry, letters, effects, restored } = self.record_ruling(ruling)?;
        self.carry_out_effects(effects);
        self.change_directories(|_| Ok(true)).await?;
        if let Some(lease) = restored {
            self.notices.announce_for(now(), &NoticeItem::Notice(lease.clone()), &lease.body().view());
            self.settle_notices().await?;
        }
        // The listing of a hub that does not run has to follow at once too.
        while self.has_unlisted_postings() {
            self.tend_hub_postings()?;
        }
        self.ring_workspaces()?;
        if matches!(ruling.measure, Measure::ReplaceKey(_)) {
            // The supervisor restarts the workspace.
            self.change_register(|_| Ok(()))?;
        }
        Ok(RuledReport { entry, letters })
    }

    pub(super) fn ring_workspaces(&mut self) -> Result<(), Error> {
        let nodes: Vec<NodeId> =
            self.own.hosted_workspaces()?.into_values().map(|hosted| hosted.node).collect();
        self.doorbell.note(nodes);
        Ok(())
    }

    #[operation(name = GetDesk, Computer, WithoutIndex, role = Issuer)]
    pub(crate) fn desk(&mut self) -> Result<Desk, Error> {
        let mut desk = self.moderate(|hub, table| {
            Ok(Desk {
                organisations: hub.organisations(table)?,
                cases: hub.open_cases(table)?.iter().map(CaseRow::from).collect(),
                invitations: hub.invitations(table, now())?,
                partners: hub.partners(table)?,
                members: hub.statistics(table)?.mailboxes,
            })
        })?;
        desk.cases.iter_mut().for_each(|case| self.name_signer(case));
        Ok(desk)
    }

    fn name_signer(&self, case: &mut CaseRow) {
        if let Some(Target::Organisation(did)) = &case.target {
            case.confirmed = Some(self.own.party(did, None)).filter(|party| party.is_backed());
            if case.kind == crate::api::hub::console::CaseKind::General {
                case.title = self.own.party(did, None).name.unwrap_or_default();
            }
        }
    }

    #[operation(name = GetCase, Computer, WithoutIndex, role = Issuer)]
    pub(crate) fn case_file(&mut self, number: u64) -> Result<Option<CaseFile>, Error> {
        let mut file = self.moderate(|hub, table| {
            let Some(case) = hub.case(table, number)? else { return Ok(None) };
            let mut row = CaseRow::from(&case);
            if let Some(digest) = case.posting().and_then(|lease| lease.body().details().text) {
                row.text = hub.advert(table, digest)?.map(|text| advert::plain(&text)).unwrap_or_default();
            }
            let summary = if let Some(Reported::Profile(summary)) = case.item() {
                Some((**summary).clone())
            } else {
                None
            };
            let sealed = hub.licence_check(table, &case)?.map(Cbor);
            let requester = requester(hub, table, case.sender.filter(|_| case.matter == Matter::Licence))?;
            let behind = case.item().map_or(Ok(Vec::new()), |item| hub.hubs_behind(table, item))?;
            let other_hubs = behind.into_iter().map(|(_, name)| name).collect();
            Ok(Some(CaseFile {
                row,
                summary,
                other_hubs,
                sealed,
                item: case.item().cloned().map(Cbor),
                requester,
            }))
        })?;
        if file.as_ref().is_some_and(|file| file.row.kind != CaseKind::Licence) {
            self.own.require(Access::Owner)?;
        }
        file.iter_mut().for_each(|file| self.name_signer(&mut file.row));
        Ok(file)
    }

    /// The open licence checks, each with its number and its time.
    #[operation(name = ListLicenceCases, Computer, WithoutIndex, Internal, role = Issuer)]
    pub(crate) fn licence_cases(&mut self) -> Result<Vec<(u64, Timestamp, Option<Requester>)>, Error> {
        self.moderate(|hub, table| {
            let checks = hub.open_cases(table)?.into_iter().filter(|case| case.matter == Matter::Licence);
            checks.map(|case| Ok((case.number, case.at, requester(hub, table, case.sender)?))).collect()
        })
    }

    #[operation(name = GetRequester, Computer, WithoutIndex, Internal, role = Issuer)]
    pub(crate) fn requester(&mut self, view: PublicKey) -> Result<Option<Requester>, Error> {
        self.moderate(|hub, table| requester(hub, table, Some(view)))
    }

    pub(super) fn passed(
        &self,
        PostingRecord { lease, is_hosted, is_on_board, awaits_approval, revision }: PostingRecord,
    ) -> PassedPosting {
        let listing = Listing::new(&lease, false);
        PassedPosting {
            party: self.own.poster(&listing),
            listing,
            is_hosted,
            is_on_board,
            awaits_approval,
            revision,
        }
    }

    /// A page, and where the next begins.
    #[operation(name = ListPassedPostings, Computer, WithoutIndex, role = Owner)]
    pub(crate) fn passed_postings(
        &mut self,
        after: Option<PublicKey>,
    ) -> Result<(Vec<PassedPosting>, Option<PublicKey>), Error> {
        let (records, next) = self.moderate(|hub, table| {
            let (keys, mut records) = (hub.listed(table, after.as_ref(), PAGE)?, Vec::new());
            for key in &keys {
                records.extend(hub.posting(table, now(), key)?);
            }
            Ok((records, keys.last().copied().filter(|_| keys.len() == PAGE)))
        })?;
        Ok((records.into_iter().map(|record| self.passed(record)).collect(), next))
    }

    #[operation(name = GetPassedPosting, Computer, WithoutIndex, role = Owner)]
    pub(crate) fn passed_posting(
        &mut self,
        key: PublicKey,
    ) -> Result<Option<(PassedPosting, String)>, Error> {
        let Some(record) = self.moderate(|hub, table| hub.posting(table, now(), &key))? else {
            return Ok(None);
        };
        let posting = self.passed(record);
        let digest = posting.listing.details.text;
        let text = self.moderate(|hub, table| digest.map_or(Ok(None), |digest| hub.advert(table, digest)))?;
        Ok(Some((posting, text.map(|text| advert::plain(&text)).unwrap_or_default())))
    }

    /// By pseudonym, label or e-mail address.
    #[operation(Computer, WithoutIndex, role = Owner)]
    pub(crate) fn find_members(&mut self, query: &str) -> Result<Vec<MemberRecord>, Error> {
        let query = query.trim();
        let (label, key) = (query.rsplit(' ').next().unwrap_or_default(), query.parse::<PublicKey>().ok());
        let is_meant = |view: &PublicKey, address: Option<&str>| match key {
            Some(key) => key == *view,
            None if query.contains('@') => {
                address.is_some_and(|address| address.to_lowercase() == query.to_lowercase())
            }
            None => person(&view.to_string()).eq_ignore_ascii_case(label),
        };
        self.moderate(|hub, table| {
            hub.members(table, |view, address| {
                is_meant(view, address) || hub.reference_of(view).eq_ignore_ascii_case(query)
            })
        })
    }

    #[operation(Computer, WithoutIndex)]
    pub(crate) fn open_visitor_case(
        &mut self,
        from: IpAddr,
        token: Id,
        visit: Visit,
        email: String,
    ) -> Result<u64, Error> {
        let from = contact_at(from).ok_or(Objection::Illegal)?;
        let opened = self.moderate(|hub, table| {
            let matter = match visit {
                Visit::Request { named, website } => Matter::Request { named, website },
                Visit::Report { ground, note, about } => {
                    let posting =
                        about.parse().ok().map(|key| hub.posting(table, now(), &key)).transpose()?.flatten();
                    let item = match (posting, about.parse::<ShareKey>()) {
                        (Some(posting), _) => Reported::Posting(Box::new(posting.lease)),
                        (None, Ok(key)) if hub.share(table, now(), key.id())?.is_some() => {
                            Reported::Link(key.to_string())
                        }
                        _ => Reported::Nothing,
                    };
                    Matter::Report(Report::new(ground, note, item))
                }
            };
            hub.visitor_case(table, now(), &from, token, (matter, email))
        })?;
        Ok(opened?)
    }

    /// Renews the directory. Returns the organisations whose websites are due for a check, and the partners.
    #[operation(Computer, WithoutIndex, role = Owner)]
    pub(crate) async fn tend_directory(&mut self) -> Result<(Vec<(Did, String)>, Vec<Partner>), Error> {
        let issuers = self.own.trust.own_list().clone();
        let (fits, organisations, partners, issued) = self.moderate(|hub, table| {
            Ok((
                hub.set_issuers(table, now(), &issuers)?,
                hub.organisations(table)?,
                hub.partners(table)?,
                hub.directory_times(table)?,
            ))
        })?;
        let server = self.hub_server.as_mut();
        let applied = server.map(|server| std::mem::replace(&mut server.applied_directories, issued.clone()));
        if applied != Some(issued) {
            if !fits {
                warn!("the hub's trust list is too long for its directory, which keeps the earlier one");
            }
            self.change_directories(|_| Ok(true)).await?;
            // Not only rulings change them: a named invitation, a proven website and a partner do too.
            self.ring_workspaces()?;
        }
        let is_due = |one: &OrganisationRecord| next_check(one).is_some_and(|at| at <= now());
        Ok((organisations.into_iter().filter(is_due).map(|one| (one.did, one.website)).collect(), partners))
    }

    /// When the directory is to be renewed or a website checked.
    #[operation(name = GetDirectoryDue, Computer, WithoutIndex, Internal)]
    pub(crate) fn directory_due_at(&mut self) -> Result<Option<Timestamp>, Error> {
        let (organisations, issued) =
            self.moderate(|hub, table| Ok((hub.organisations(table)?, hub.directory_times(table)?)))?;
        let renewals = issued.iter().map(|(_, at)| at.plus_ms(DIRECTORY_RENEWAL_MS)).filter(|at| now() < *at);
        Ok(organisations.iter().filter_map(next_check).chain(renewals).min())
    }

    /// An issuer gets only the decisions about licence checks.
    #[operation(Computer, WithoutIndex, role = Issuer)]
    fn get_log(&mut self, before: Option<u64>, most: usize) -> Result<Vec<Entry>, Error> {
        let mut entries = self.moderate(|hub, table| hub.log(table, before, most))?;
        if !self.own.allows(Access::Owner) {
            let checks = [Outcome::LicenceConfirmed, Outcome::LicenceDeclined].map(|outcome| outcome.name());
            entries.retain(|entry| checks.contains(&entry.action.as_str()));
        }
        Ok(entries)
    }

    #[operation(Computer, WithoutIndex)]
    fn get_visitor_case(&mut self, token: Id) -> Result<Option<CaseRow>, Error> {
        self.moderate(|hub, table| Ok(hub.case_of_token(table, token)?.as_ref().map(Into::into)))
    }

    #[operation(Computer, WithoutIndex, role = Owner)]
    fn name_invitation(&mut self, code: String, named: Named) -> Result<(), Error> {
        self.moderate(|hub, table| hub.name_invitation(table, &code, named))
    }

    #[operation(Computer, WithoutIndex, role = Owner)]
    fn address_invitation(&mut self, code: String, address: String) -> Result<(), Error> {
        self.moderate(|hub, table| hub.address_invitation(table, &code, address))
    }

    #[operation(Computer, WithoutIndex, role = Owner)]
    fn get_invited_address(&mut self, code: String) -> Result<Option<String>, Error> {
        self.moderate(|hub, table| hub.invited_address(table, crate::clock::now(), &code))
    }

    #[operation(Computer, WithoutIndex, role = Owner)]
    fn get_invited_name(&mut self, code: String) -> Result<Option<Named>, Error> {
        self.moderate(|hub, table| hub.named_by(table, crate::clock::now(), &code))
    }

    #[operation(Computer, WithoutIndex, role = Owner)]
    fn note_domain(&mut self, did: Did, domain: Option<String>) -> Result<(), Error> {
        self.moderate(|hub, table| hub.note_domain(table, crate::clock::now(), &did, domain))
    }
}

fn requester(
    hub: &Hub,
    table: &Mailboxes,
    view: Option<PublicKey>,
) -> Result<Option<Requester>, StorageError> {
    let Some(view) = view else { return Ok(None) };
    Ok(hub.owner_of_mailbox(table, &view)?.map(|(address, is_visitor)| Requester {
        view,
        address,
        is_visitor,
    }))
}

/// When an organisation's website is checked next.
fn next_check(one: &OrganisationRecord) -> Option<Timestamp> {
    // The verification file is uploaded some time after the website is stated.
    let every_ms = if one.domain.is_some() { CHECK_EVERY_MS } else { CHECK_EVERY_MS / 48 };
    (!one.website.is_empty() && one.status != Status::Barred)
        .then(|| one.checked.map_or(Timestamp::EPOCH, |at| at.plus_ms(every_ms)))
}
