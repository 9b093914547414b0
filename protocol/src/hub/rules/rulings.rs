//! The operator's rulings: each is checked, carried out, told to the parties and logged, with what undoes it.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::{
    Effect, Hub, Result, admission, cases, hosting, issuers,
    mailboxes::Account,
    organisations, succession,
    tables::{ALL, Table},
};
use crate::{
    hub::{
        cases::{Decision, Ground, Outcome, Report, Reported},
        directory::{Blocklist, Kind},
        moderation::{
            Case, Entry, Matter, Measure, Named, Objection, OrganisationRecord, Ruled, Ruling, Status, Target,
        },
        storage::{Storage, StorageError},
    },
    id::{Id, NodeId},
    key::{Did, PublicKey},
    limits::{DIRECTORY_ORGANISATIONS_MAX, HEADER_VALUE_BYTES_MAX, MODERATION_LOG_TTL_MS, REASON_BYTES_MAX},
    notice::Notice,
    share::ShareKey,
    signed::Signed,
    skill::SkillId,
    summary::Summary,
    text::shown,
    time::Timestamp,
    vocabulary::licence,
};

/// What undoes a measure.
#[derive(Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Reversal {
    #[default]
    Impossible,
    /// Only its cases are reopened, and its parties told.
    Words,
    /// As it was, and the status that it got.
    Organisation(Box<OrganisationRecord>, Status),
    /// Those that it was named for, and those that it got.
    Licences(Did, Option<Vec<SkillId>>, Vec<SkillId>),
    Approval(PublicKey),
    Posting(Box<Signed<Notice>>),
    Invitation(admission::Ended),
    /// With the status that her organisation had.
    Member(PublicKey, Option<Status>),
    /// Each DID that it covered, as it was.
    Bar(Vec<OrganisationRecord>),
    /// The same for a bar that was lifted.
    Lift(Vec<OrganisationRecord>),
    Profile(PublicKey),
}

#[derive(Serialize, Deserialize)]
struct Logged {
    entry: Entry,
    reversal: Reversal,
    parties: Vec<PublicKey>,
    cases: Vec<u64>,
}

/// What a measure has done.
#[derive(Default)]
struct Done {
    action: String,
    subject: String,
    reversal: Reversal,
    /// What its parties are told.
    outcome: Option<Outcome>,
    parties: Vec<PublicKey>,
    addresses: BTreeSet<String>,
    effects: Vec<Effect>,
    restored: Option<Signed<Notice>>,
}

impl Done {
    fn new(action: &str, subject: &str, reversal: Reversal) -> Done {
        Done { action: action.to_owned(), subject: shown(subject), reversal, ..Done::default() }
    }

    fn telling(self, outcome: Outcome, parties: Vec<PublicKey>) -> Done {
        Done { outcome: Some(outcome), parties, ..self }
    }
}

#[derive(Debug, thiserror::Error)]
enum Failure {
    #[error("the ruling is refused")]
    Refused(Objection),
    #[error(transparent)]
    Storage(#[from] StorageError),
}

impl From<Objection> for Failure {
    fn from(objection: Objection) -> Self {
        Failure::Refused(objection)
    }
}

fn require(condition: bool, otherwise: Objection) -> Result<(), Objection> {
    if condition { Ok(()) } else { Err(otherwise) }
}

/// The latest come first.
fn entry_key(number: u64) -> Vec<u8> {
    Table::Log.key(&[&(!number).to_be_bytes()])
}

fn keep(storage: &mut dyn Storage, logged: &Logged) -> Result<()> {
    storage.write(
        &entry_key(logged.entry.number),
        logged,
        Some(logged.entry.at.plus_ms(MODERATION_LOG_TTL_MS)),
    )
}

/// Logs what the hub has done by itself about an organisation.
pub(super) fn log_own(
    storage: &mut dyn Storage,
    at: Timestamp,
    action: &str,
    record: &OrganisationRecord,
) -> Result<()> {
    let entry = Entry {
        number: cases::next_number(storage, b"log")?,
        at,
        by: String::new(),
        action: action.to_owned(),
        subject: shown(
            &record
                .domain
                .as_ref()
                .map_or(record.name.clone(), |domain| format!("{} ({domain})", record.name)),
        ),
        reason: String::new(),
        recipients: Vec::new(),
        can_be_undone: false,
        undone_by: None,
    };
    keep(storage, &Logged { entry, reversal: Reversal::Impossible, parties: Vec::new(), cases: Vec::new() })
}

/// The present record of an organisation, if it still has the status that it got `at` that time.
fn unchanged(
    storage: &dyn Storage,
    did: &Did,
    (given, at): (Status, Timestamp),
) -> Result<Option<OrganisationRecord>> {
    let did = succession::lineage(storage, did)?.swap_remove(0);
    Ok(organisations::load(storage, &did)?.filter(|record| (record.status, record.since) == (given, at)))
}

/// Whether an entry can be undone now. One that a later decision has replaced cannot.
fn is_reversible(storage: &dyn Storage, Logged { entry, reversal, .. }: &Logged) -> Result<bool> {
    let any_has = |all: &[OrganisationRecord], given: Status| -> Result<bool> {
        all.iter()
            .try_fold(false, |any, one| Ok(any || unchanged(storage, &one.did, (given, entry.at))?.is_some()))
    };
    let is_removed = |digest| storage.contains(&organisations::removed_key(digest));
    Ok(entry.can_be_undone
        && match reversal {
            Reversal::Impossible => false,
            Reversal::Words | Reversal::Invitation(_) | Reversal::Member(..) => true,
            Reversal::Organisation(before, given) => {
                unchanged(storage, &before.did, (*given, entry.at))?.is_some()
            }
            Reversal::Bar(all) => any_has(all, Status::Barred)?,
            Reversal::Lift(all) => any_has(all, Status::Declined)?,
            Reversal::Licences(did, _, given) => {
                organisations::load(storage, did)?.is_some_and(|one| one.licences.as_ref() == Some(given))
            }
            Reversal::Approval(key) => hosting::ends(storage, key)?.is_some(),
            Reversal::Posting(lease) => is_removed(Id::of(lease.body().view().as_bytes()))?,
            Reversal::Profile(view) => is_removed(Blocklist::profile_digest(view))?,
        })
}

/// Whether a measure answers a report, also one that it was not made for.
fn answers(measure: &Measure, reversal: &Reversal, case: &Case) -> bool {
    match (measure, case.target()) {
        (Measure::Bar(did), Some(Target::Organisation(accused))) => {
            *did == accused
                || matches!(reversal, Reversal::Bar(all) if all.iter().any(|one| one.did == accused))
        }
        (Measure::Hide { profile, .. }, Some(Target::Member(accused))) => profile.body().view() == accused,
        (Measure::Remove(view) | Measure::Erase(view), Some(Target::Member(accused))) => *view == accused,
        (Measure::EndLink(key), Some(Target::Link(reported))) => *key == reported,
        (Measure::TakeDown(key), _) => case.posting().is_some_and(|lease| lease.body().view() == *key),
        _ => false,
    }
}

/// The address at which an organisation that has joined the hub reads its e-mail.
fn address_of(record: &OrganisationRecord) -> BTreeSet<String> {
    Some(record.contact.clone())
        .filter(|contact| !record.keys.is_empty() && super::mail::is_address(contact))
        .into_iter()
        .collect()
}

impl Hub {
    /// Carries out a ruling.
    #[doc(hidden)]
    pub fn rule(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        ruling: &Ruling,
    ) -> Result<Result<Ruled, Objection>> {
        match self.try_ruling(storage, now, ruling) {
            Ok(ruled) => Ok(Ok(ruled)),
            Err(Failure::Refused(objection)) => Ok(Err(objection)),
            Err(Failure::Storage(error)) => Err(error),
        }
    }

    /// A page of the log, the latest first.
    #[doc(hidden)]
    pub fn log(&self, storage: &dyn Storage, before: Option<u64>, limit: usize) -> Result<Vec<Entry>> {
        let rows =
            storage.rows_after::<Logged>(&Table::Log.key(&[]), before.map(entry_key).as_deref(), limit)?;
        let present = |logged: Logged| -> Result<Entry> {
            Ok(Entry { can_be_undone: is_reversible(storage, &logged)?, ..logged.entry })
        };
        rows.into_iter().map(|(_, logged)| present(logged)).collect()
    }

    fn try_ruling(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        ruling: &Ruling,
    ) -> Result<Ruled, Failure> {
        let Ruling { measure, by, reason, .. } = ruling;
        require(reason.len() <= REASON_BYTES_MAX, Objection::Illegal)?;
        let case = ruling.case.map(|number| self.case(storage, number)).transpose()?;
        let case = case.map(|found| found.ok_or(Objection::Unknown)).transpose()?;
        require(case.as_ref().is_none_or(|case| case.closed.is_none()), Objection::Settled)?;
        self.tend_directory(storage, now)?;
        let done = self.take(storage, now, ruling, case.as_ref())?;
        let number = cases::next_number(storage, b"log")?;
        if let Measure::Undo(undone) = measure
            && let Some(mut logged) = storage.read::<Logged>(&entry_key(*undone))?
        {
            (logged.entry.can_be_undone, logged.entry.undone_by) = (false, Some(number));
            keep(storage, &logged)?;
        }
        let subject = if done.subject.is_empty() { shown(&ruling.subject) } else { done.subject.clone() };
        let decision = |outcome| Decision {
            at: now,
            outcome,
            subject: subject.clone(),
            reason: reason.clone(),
            case: None,
            code: None,
        };

        let mut letters = Vec::new();
        if let Some(outcome) = done.outcome {
            // What the log calls a member is not what she calls herself.
            let told = Decision { subject: done.subject.clone(), ..decision(outcome) };
            done.parties.iter().try_for_each(|party| self.tell(storage, party, &told))?;
            letters.extend(done.addresses.into_iter().map(|address| (address, told.clone())));
        }
        let mut closed = self.open_cases(storage)?;
        closed.retain(|other| Some(other.number) == ruling.case || answers(measure, &done.reversal, other));
        for case in &mut closed {
            let told = match measure {
                Measure::Close(outcome, code) => Decision { code: code.clone(), ..decision(*outcome) },
                _ => decision(Outcome::Upheld),
            };
            let told = Decision { case: Some(case.id), ..told };
            case.sender.map_or(Ok(()), |sender| self.tell(storage, &sender, &told))?;
            letters.extend((!case.email.is_empty()).then(|| (case.email.clone(), told.clone())));
            case.closed = Some((number, told));
            cases::save(storage, case)?;
        }
        self.publish(storage, now)?;

        let entry = Entry {
            number,
            at: now,
            by: shown(by),
            action: done.action,
            subject,
            reason: reason.clone(),
            recipients: match measure {
                Measure::RecordRecipients(_, numbers) => numbers.clone(),
                _ => Vec::new(),
            },
            can_be_undone: !matches!(done.reversal, Reversal::Impossible),
            undone_by: None,
        };
        let cases = closed.iter().map(|case| case.number).collect();
        keep(
            storage,
            &Logged { entry: entry.clone(), reversal: done.reversal, parties: done.parties, cases },
        )?;
        Ok(Ruled { entry, letters, effects: done.effects, restored: done.restored })
    }

    /// Each arm checks before it writes.
    fn take(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        ruling: &Ruling,
        case: Option<&Case>,
    ) -> Result<Done, Failure> {
        Ok(match &ruling.measure {
            Measure::Confirm(did, named) => self.set_status(storage, now, (did, Status::Confirmed), named)?,
            Measure::Authorise(did, licences) => self.authorise(storage, did, licences.clone())?,
            Measure::Hires(answers) => {
                Done::new("hires", &organisations::set_hires(storage, answers)??, Reversal::Impossible)
            }
            Measure::Bar(did) => self.bar(storage, now, did, &ruling.subject)?,
            Measure::Lift(did) => self.lift(storage, now, did)?,
            Measure::Decline(did) => self.set_status(
                storage,
                now,
                (did, Status::Declined),
                &Named::new(&ruling.subject, Kind::Employer),
            )?,
            Measure::Warn(Target::Organisation(did)) => {
                let record = organisations::load(storage, did)?.filter(|record| !record.keys.is_empty());
                let record = record.ok_or(Objection::Unknown)?;
                let done = Done::new("warn", &record.name, Reversal::Words);
                Done { addresses: address_of(&record), ..done.telling(Outcome::Warned, record.keys) }
            }
            Measure::Warn(Target::Member(view)) => {
                require(self.has_mailbox(storage, view)?, Objection::Unknown)?;
                Done::new("warn", "", Reversal::Words).telling(Outcome::Warned, vec![*view])
            }
            Measure::Warn(Target::Link(_)) => return Err(Objection::Unknown.into()),
            Measure::Approve(key, read) => {
                let hosted = self.hosted_posting(storage, now, key)?.ok_or(Objection::Unknown)?;
                let present = hosting::revision(hosted.lease.body());
                require(read.is_none_or(|read| read == present), Objection::Changed)?;
                require(self.awaits_approval(storage, now, key)?, Objection::Settled)?;
                hosting::approve(storage, hosted.lease.body(), hosted.ends)?;
                let done =
                    Done::new("approve", hosted.lease.body().content().title(), Reversal::Approval(*key));
                done.telling(Outcome::Approved, vec![hosted.owner])
            }
            Measure::TakeDown(key) => {
                let reported =
                    case.and_then(Case::posting).filter(|lease| lease.body().view() == *key).cloned();
                let lease = self.posting(storage, now, key)?.map(|found| found.lease).or(reported);
                self.take_down(storage, now, lease.ok_or(Objection::Unknown)?)?
            }
            Measure::ReplaceKey(proposal) => {
                Done::new("replace_key", &self.replace_key(storage, now, proposal)??, Reversal::Impossible)
            }
            Measure::EndInvitation(id) => {
                let ended = self.end_invitation(storage, id)?.ok_or(Objection::Unknown)?;
                Done::new("end_invitation", &ended.label(), Reversal::Invitation(ended))
            }
            Measure::Remove(view) | Measure::Erase(view) => {
                let account = Account::load(storage, view)?;
                let erases_vault = matches!(ruling.measure, Measure::Erase(_))
                    && self.vault_record(storage, view)?.is_some();
                require(account.is_some() || erases_vault, Objection::Unknown)?;
                let mut effects = Vec::from_iter(self.withdraw_deposit(storage, now, view)?);
                effects.push(Effect::Closed(*view));
                let action = match ruling.measure {
                    Measure::Erase(_) => self.remove(storage, now, view).map(|_| "erase")?,
                    _ => self.suspend(storage, now, view).map(|()| "remove")?,
                };
                // Her postings would return from the network.
                let posted_as = organisations::of_node(storage, &NodeId::of(view))?;
                if let Some(record) = posted_as.clone().filter(|record| record.status != Status::Barred) {
                    organisations::save(storage, &record.decided(Status::Barred, now))?;
                }
                let done =
                    Done::new(action, "", Reversal::Member(*view, posted_as.map(|record| record.status)))
                        .telling(Outcome::Removed, vec![*view]);
                Done {
                    effects,
                    addresses: account
                        .and_then(|account| Some(account.recipient?.address))
                        .into_iter()
                        .collect(),
                    ..done
                }
            }
            Measure::EndLink(key) => {
                let id = key.parse::<ShareKey>().map_err(|_| Objection::Unknown)?.id();
                let owners = self.owners_of_share(storage, id)?;
                require(self.end_or_bar_share(storage, id, true)?, Objection::Unknown)?;
                Done::new("end_link", key, Reversal::Impossible).telling(Outcome::TakenDown, owners)
            }
            Measure::Close(outcome, _) => match &case.ok_or(Objection::Unknown)?.matter {
                Matter::Report(_) => Done::new(outcome.name(), "", Reversal::Words),
                Matter::Request { named, .. } if *outcome == Outcome::Declined => {
                    Done::new("decline", &named.name, Reversal::Words)
                }
                Matter::Request { named, .. } => Done::new("confirm", &named.name, Reversal::Impossible),
                Matter::Licence => Done::new(outcome.name(), "", Reversal::Impossible),
            },
            Measure::Hide { profile, tells_hub } => {
                self.hide_profile(storage, now, profile, tells_hub.then_some(ruling.reason.as_str()), case)?
            }
            Measure::PassOn(number) => {
                let hubs = self.refer_case(storage, now, *number, &ruling.reason)??;
                Done::new("pass_on", &hubs.join(", "), Reversal::Impossible)
            }
            Measure::Record(action) | Measure::RecordRecipients(action, _) => {
                Done::new(action, "", Reversal::Impossible)
            }
            Measure::Undo(number) => self.undo(storage, now, *number)?,
        })
    }

    fn set_status(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        (did, status): (&Did, Status),
        named: &Named,
    ) -> Result<Done, Failure> {
        let (known, name) = (organisations::load(storage, did)?, shown(&named.name));
        require(!succession::is_replaced(storage, did)?, Objection::Settled)?;
        require(known.is_some() || status != Status::Declined, Objection::Unknown)?;
        let before = known.unwrap_or_else(|| OrganisationRecord {
            name: name.clone(),
            ..organisations::blank(did.clone(), now)
        });
        require(before.kind != Kind::Association && named.kind != Kind::Association, Objection::Illegal)?;
        require(before.status != Status::Barred, Objection::Barred)?;
        let mut record = before.clone().decided(status, now);
        if status == Status::Confirmed {
            require((1..=HEADER_VALUE_BYTES_MAX).contains(&name.len()), Objection::Illegal)?;
            require(before.is_listed() || self.has_place_in_directory(storage)?, Objection::Full)?;
            record.take_named(Named { name, ..named.clone() });
        }
        require(
            (before.status, &before.name, before.kind, before.hires(), &before.confirmed_with)
                != (status, &record.name, record.kind, record.hires(), &record.confirmed_with),
            Objection::Settled,
        )?;
        organisations::save(storage, &record)?;
        self.relist(storage, now)?;
        let (action, outcome) = match status {
            Status::Confirmed => ("confirm", Outcome::Confirmed),
            _ => ("decline", Outcome::Declined),
        };
        let done = Done::new(action, &record.name, Reversal::Organisation(Box::new(before), status));
        Ok(Done { addresses: address_of(&record), ..done.telling(outcome, record.keys) })
    }

    /// Bars every DID of an organisation.
    fn bar(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        did: &Did,
        stated: &str,
    ) -> Result<Done, Failure> {
        // A stolen key is barred already, and what its thief does must not end its successor.
        let is_stolen = succession::all(storage)?.iter().any(|one| one.old == *did && !one.is_lost);
        require(!is_stolen, Objection::Settled)?;
        let did = succession::lineage(storage, did)?.swap_remove(0);
        let outside = self.outside_name(storage, now, &did)?;
        let first = organisations::load(storage, &did)?.unwrap_or_else(|| OrganisationRecord {
            name: shown(outside.as_deref().unwrap_or(stated)),
            ..organisations::blank(did, now)
        });
        require(first.kind != Kind::Association, Objection::Illegal)?;
        let mut all = self.whole_organisation(storage, first)?;
        all.retain(|one| one.status != Status::Barred);
        require(!all.is_empty(), Objection::Settled)?;
        for one in all.iter().cloned() {
            let mut barred = one.decided(Status::Barred, now);
            barred.only_states_name &= outside.is_none();
            organisations::save(storage, &barred)?;
        }
        self.relist(storage, now)?;
        // The log must not read as if its namesake were barred.
        let is_known = outside.is_some() || all.iter().any(|one| one.status == Status::Confirmed);
        let action = if is_known { "bar" } else { "bar_unconfirmed" };
        let names = Vec::from_iter(BTreeSet::from_iter(all.iter().map(|one| one.name.as_str()))).join(", ");
        let addresses = all.iter().flat_map(address_of).collect();
        let keys = all.iter().flat_map(|one| one.keys.clone()).collect();
        Ok(Done { addresses, ..Done::new(action, &names, Reversal::Bar(all)).telling(Outcome::Barred, keys) })
    }

    /// The name of an employer whose jobs the hub itself lists under this DID.
    fn outside_name(&self, storage: &dyn Storage, now: Timestamp, did: &Did) -> Result<Option<String>> {
        for key in self.hosted_postings(storage, None, ALL)? {
            if let Some(hosted) = self.hosted_posting(storage, now, &key)?
                && let notice = hosted.lease.body()
                && notice.by() == did
                && notice.details().is_endorsed(did)
            {
                return Ok(notice.details().organisation.clone());
            }
        }
        Ok(None)
    }

    /// Ends the bar of every DID of an organisation.
    fn lift(&self, storage: &mut dyn Storage, now: Timestamp, did: &Did) -> Result<Done, Failure> {
        let first = organisations::load(storage, did)?.ok_or(Objection::Unknown)?;
        require(first.status == Status::Barred, Objection::Settled)?;
        let name = first.name.clone();
        let mut all = self.whole_organisation(storage, first)?;
        all.retain(|one| one.status == Status::Barred);
        for one in all.iter().cloned() {
            organisations::save(storage, &one.decided(Status::Declined, now))?;
        }
        self.release_held(storage)?;
        self.relist(storage, now)?;
        let addresses = all.iter().flat_map(address_of).collect();
        let keys = all.iter().flat_map(|one| one.keys.clone()).collect();
        Ok(Done {
            addresses,
            ..Done::new("lift", &name, Reversal::Lift(all)).telling(Outcome::Reversed, keys)
        })
    }

    /// Puts back the records that still have the status that they were `given` then: a later decision stands. Returns their addresses.
    fn revert(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        earlier: Vec<OrganisationRecord>,
        given: (Status, Timestamp),
    ) -> Result<BTreeSet<String>, Failure> {
        let mut listed = self.organisations(storage)?.iter().filter(|one| one.is_listed()).count();
        let mut reverted = Vec::new();
        for before in earlier {
            if let Some(record) = unchanged(storage, &before.did, given)? {
                listed += usize::from(before.is_listed() && !record.is_listed());
                reverted.push(record.decided_as(before));
            }
        }
        require(listed <= DIRECTORY_ORGANISATIONS_MAX, Objection::Full)?;
        reverted.iter().try_for_each(|record| organisations::save(storage, record))?;
        self.release_held(storage)?;
        self.relist(storage, now)?;
        Ok(reverted.iter().flat_map(address_of).collect())
    }

    /// With a `note`, the profile's hub gets a report.
    fn hide_profile(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        profile: &Signed<Summary>,
        note: Option<&str>,
        case: Option<&Case>,
    ) -> Result<Done, Failure> {
        let view = profile.body().view();
        let digest = Blocklist::profile_digest(&view);
        // A member is removed instead, and told why.
        require(!self.has_mailbox(storage, &view)?, Objection::Illegal)?;
        require(!storage.contains(&organisations::removed_key(digest))?, Objection::Settled)?;
        if let Some(note) = note {
            let report =
                Report::new(Ground::Other, note.to_owned(), Reported::Profile(Box::new(profile.clone())));
            match case {
                Some(case) => self.refer_case(storage, now, case.number, note)??,
                None => self.refer(storage, now, (None, now), report)??,
            };
        }
        storage.write(&organisations::removed_key(digest), &(now, digest), None)?;
        Ok(Done::new(if note.is_some() { "hide_and_tell" } else { "hide" }, "", Reversal::Profile(view)))
    }

    fn authorise(
        &self,
        storage: &mut dyn Storage,
        did: &Did,
        mut licences: Vec<SkillId>,
    ) -> Result<Done, Failure> {
        let before = organisations::load(storage, did)?.ok_or(Objection::Unknown)?;
        require(before.status == Status::Confirmed && before.kind != Kind::Association, Objection::Illegal)?;
        require(licences.iter().all(|id| licence::statutory(id) == Some(id)), Objection::Illegal)?;
        licences.sort();
        licences.dedup();
        self.save_licences(
            storage,
            &OrganisationRecord { licences: Some(licences.clone()), ..before.clone() },
        )?;
        let (action, subject) = match Vec::from_iter(licences.iter().map(licence::label)).as_slice() {
            [] => ("no_licences", before.name),
            labels => ("allow_licences", format!("{}: {}", before.name, labels.join("; "))),
        };
        Ok(Done::new(action, &subject, Reversal::Licences(did.clone(), before.licences, licences)))
    }

    /// Unconfirmed organisations count against the bound too, so that confirming one again cannot exceed it.
    fn save_licences(&self, storage: &mut dyn Storage, record: &OrganisationRecord) -> Result<(), Failure> {
        let all = self.organisations(storage)?;
        let changed = all.iter().filter(|other| other.did != record.did).chain([record]);
        require(issuers::with_licences(&issuers::own(storage)?, changed).is_some(), Objection::Full)?;
        Ok(organisations::save(storage, record)?)
    }

    fn take_down(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        lease: Signed<Notice>,
    ) -> Result<Done, Failure> {
        let notice = lease.body();
        let known = organisations::load(storage, notice.by())?.filter(|_| notice.is_vouched());
        let owner = self.hosted_posting(storage, now, &notice.view())?.map(|hosted| hosted.owner);
        // Only the undo of the first decision brings it back.
        let is_down = storage.contains(&organisations::removed_key(Id::of(notice.view().as_bytes())))?;
        self.set_removed(storage, now, notice, true)?;
        let by = notice.details().organisation.as_ref().map(|name| format!(" ({name})")).unwrap_or_default();
        let done = Done::new(
            "take_down",
            &format!("{}{by}", notice.content().title()),
            if is_down { Reversal::Impossible } else { Reversal::Posting(Box::new(lease)) },
        );
        let addresses = known.iter().flat_map(address_of).collect();
        let parties = owner.map(|owner| vec![owner]).or(known.map(|record| record.keys)).unwrap_or_default();
        Ok(Done { addresses, ..done.telling(Outcome::TakenDown, parties) })
    }

    fn undo(&self, storage: &mut dyn Storage, now: Timestamp, number: u64) -> Result<Done, Failure> {
        let logged: Logged = storage.read(&entry_key(number))?.ok_or(Objection::Unknown)?;
        require(is_reversible(storage, &logged)?, Objection::Settled)?;
        let Logged { entry, reversal, parties, cases } = logged;
        let mut done =
            Done::new("undo", &entry.subject, Reversal::Impossible).telling(Outcome::Reversed, parties);
        match reversal {
            Reversal::Impossible | Reversal::Words => {}
            Reversal::Organisation(before, given) => {
                done.addresses = self.revert(storage, now, vec![*before], (given, entry.at))?
            }
            Reversal::Bar(all) => {
                done.addresses = self.revert(storage, now, all, (Status::Barred, entry.at))?
            }
            Reversal::Lift(all) => {
                done.addresses = self.revert(storage, now, all, (Status::Declined, entry.at))?;
                done.outcome = Some(Outcome::Barred);
            }
            Reversal::Profile(view) => {
                storage.remove(&organisations::removed_key(Blocklist::profile_digest(&view)))?;
            }
            Reversal::Licences(did, licences, _) => {
                let record = organisations::load(storage, &did)?;
                self.save_licences(
                    storage,
                    &OrganisationRecord { licences, ..record.ok_or(Objection::Settled)? },
                )?;
            }
            Reversal::Approval(key) => hosting::disapprove(storage, &key)?,
            Reversal::Posting(lease) => {
                self.set_removed(storage, now, lease.body(), false)?;
                done.restored = Some(*lease);
            }
            Reversal::Invitation(ended) => self.reopen_invitation(storage, ended)?,
            Reversal::Member(view, status) => {
                // A bar that the operator has decided apart from the removal stays.
                if let Some((record, status)) =
                    organisations::of_node(storage, &NodeId::of(&view))?.zip(status)
                    && (record.status, record.since) == (Status::Barred, entry.at)
                {
                    organisations::save(storage, &OrganisationRecord { status, ..record })?;
                }
                self.reinstate(storage, now, &view)?;
                done.outcome = Some(Outcome::Reinstated);
            }
        }
        for number in cases {
            if let Some(case) = self.case(storage, number)? {
                cases::save(storage, &Case { closed: None, ..case })?;
            }
        }
        Ok(done)
    }
}
