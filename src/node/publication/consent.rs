//! The holder's record of consent: nothing is published or presented without an entry, and each can be ended.
//!
//! An entry holds a signed record in the terms of the W3C's Data Privacy Vocabulary. Records of publications are
//! signed by the pseudonym, the others by the holder's own key, so that none ties the two to each other.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    consent::Readers,
    credential::Credential,
    hub::series::signed_at,
    id::{Id, NodeId},
    inquiry::{OrText, Purpose, contact_line},
    key::{PublicKey, SecretKey},
    limits::{
        DISCLOSED_ROWS_MAX, DISCLOSURES_MAX, INVITATION_CLOCK_SKEW_MAX_MS, LETTER_DELIVERY_MS,
        RETENTION_DAYS_MAX,
    },
    peer::{Change, Publication, Withdrawn},
    recall,
    request::Request as PeerRequest,
    retention,
    text::shown,
    time::Timestamp,
};
use serde_json::json;

use super::consent_record::record;
use crate::{
    api::{
        Code, ConsentRow, ConsentState, DeletionRow, DeletionsReport, Error, Exit,
        publication::report::ErasureReport,
    },
    clock::now,
    inquiry::delivery::TIMED_OUT,
    open_home::OpenHome,
    store::{Act, Consent, Deletion, NETWORK, Parcel, Progress, Recipient, Shared, StoreError},
};

const DAY_MS: u64 = 24 * 3600 * 1000;

/// A bound on what is kept from an instant on. A deletion date comes from [`retention::end`].
pub(crate) fn kept_until(at: Timestamp, retention_days: u32) -> Timestamp {
    at.plus_ms(u64::from(retention_days) * DAY_MS)
}

/// What an entry says besides what the home knows itself.
pub(crate) struct Given {
    pub act: Act,
    pub audience: String,
    pub purpose: OrText<Purpose>,
    pub contact: String,
    pub host: Option<String>,
    pub items: Vec<Shared>,
    pub until: Option<Timestamp>,
    pub recipient: Option<Recipient>,
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// Keeps what the peer did for the holder, with the entry that it rests on.
    pub(crate) fn keep_change(&mut self, change: &Change) -> Result<(), StoreError> {
        match change {
            Change::Publication { publication, .. } => {
                if publication.is_none() {
                    self.keep_expired_series()?;
                }
                self.note_publication(publication.as_deref())?;
            }
            Change::Disclosed { seeker, purpose, contact, retention_days, node, credentials, at } => {
                self.note(Given {
                    act: Act::Answered,
                    audience: seeker.did().to_string(),
                    purpose: purpose.clone(),
                    contact: contact.clone(),
                    // A hosted seeker gets nothing unless the holder accepts.
                    host: None,
                    items: self.names_of(credentials)?,
                    until: Some(retention::end(*at, *retention_days)),
                    recipient: Some(Recipient { seeker: *seeker, node: node.clone() }),
                })?;
            }
            Change::Recalled { recall, at } => self.erase_on_request(recall, *at)?,
            _ => {}
        }
        self.store.apply(change, &self.identity.view.public())
    }

    /// What credentials are called.
    pub(crate) fn names_of(&self, ids: &[Id]) -> Result<Vec<Shared>, StoreError> {
        let name = |id: &Id| {
            let kept = self.store.credential(id)?;
            let title = kept.and_then(|kept| Some(Credential::parse(&kept.text).ok()?.title()));
            Ok(Shared::Title(title.unwrap_or_else(|| id.to_string())))
        };
        ids.iter().map(name).collect()
    }

    /// Adds an entry that begins now.
    pub(crate) fn note(&self, given: Given) -> Result<(), StoreError> {
        let at = now();
        let name = json!([given.act, given.audience, given.items, at.unix_ms()]).to_string();
        self.write_record(
            format!("urn:knackmesh:consent:{}", Id::of(name.as_bytes())),
            given,
            at,
            &self.identity.root,
        )
    }

    fn write_record(
        &self,
        id: String,
        given: Given,
        at: Timestamp,
        subject: &SecretKey,
    ) -> Result<(), StoreError> {
        let replaces = self.store.consents.last(&given.audience)?.map(|last| last.id);
        let Given { act, audience, purpose, contact, host, items, until, recipient } = given;
        let mut consent = Consent {
            id,
            act,
            audience,
            purpose,
            contact,
            host,
            items,
            at,
            until,
            replaces,
            recipient,
            record: String::new(),
        };
        consent.record = record(&consent, subject);
        self.store.consents.add(&consent)
    }

    /// Notes a publication, or its end before its time.
    fn note_publication(&self, publication: Option<&Publication>) -> Result<(), StoreError> {
        let last = self.store.consents.last(NETWORK)?;
        let of_network = |act, items, until| Given {
            act,
            audience: NETWORK.to_owned(),
            purpose: OrText::Value(Purpose::Recruitment),
            contact: String::new(),
            host: None,
            items,
            until,
            recipient: None,
        };
        let view = &self.identity.view;
        match publication {
            Some(publication) => {
                let consent = &publication.consent;
                let id = format!("urn:knackmesh:consent:{}", consent.id());
                if last.is_some_and(|last| last.id == id) {
                    return Ok(());
                }
                let content = self.published_content(publication)?;
                let claims = content.claims().iter();
                let titles = claims.map(|claim| self.vocabulary.display_name(claim.skill()).into_owned());
                let words = (!content.word_list().is_empty()).then_some(Shared::Words);
                let items = titles.map(Shared::Title).chain(words).collect();
                self.store.consents.forget_published()?;
                let mut given = of_network(Act::Published, items, Some(consent.body().expires()));
                if !publication.is_series() {
                    return self.write_record(id, given, consent.body().issued(), view);
                }
                given.contact = self.names_of_hubs()?;
                given.purpose = OrText::Value(match consent.body().audience().readers() {
                    Readers::Everybody => Purpose::Recruitment,
                    Readers::Employers => Purpose::AmongEmployers,
                    Readers::OwnEmployers => Purpose::AmongOwnEmployers,
                });
                if self.stored_series()?.series.is_some_and(|series| series.has_card) {
                    given.items.push(Shared::Card);
                }
                self.write_record(id, given, signed_at(publication.summary.body()).min(now()), view)
            }
            None => {
                let is_early = |last: &Consent| last.until.is_some_and(|until| until > now());
                let Some(last) = last.filter(|last| last.act == Act::Published && is_early(last)) else {
                    return Ok(());
                };
                let id = format!("{}:withdrawn", last.id);
                self.write_record(id, of_network(Act::Withdrawn, last.items, None), now(), view)
            }
        }
    }

    /// Whether this pseudonym was ever published for everybody.
    pub(crate) fn was_public(&self) -> Result<bool, StoreError> {
        let is_public = |one: &Consent| {
            let is_restricted = matches!(
                one.purpose.value(),
                Some(Purpose::AmongMembers | Purpose::AmongEmployers | Purpose::AmongOwnEmployers)
            );
            one.audience == NETWORK && one.act == Act::Published && !is_restricted
        };
        Ok(self.store.consents.newest(None, DISCLOSURES_MAX)?.iter().any(|(_, one)| is_public(one)))
    }

    /// The hubs of the last series, each by its name and peer id.
    fn names_of_hubs(&self) -> Result<String, StoreError> {
        let known = self.memberships().unwrap_or_default();
        let name = |node: &NodeId| match known.iter().find(|one| one.hub.node == *node) {
            Some(one) => format!("hub {} ({node})", one.label()),
            None => format!("hub {node}"),
        };
        let hubs = self.stored_series()?.series.map(|series| series.hubs).unwrap_or_default();
        Ok(hubs.iter().map(name).collect::<Vec<_>>().join(", "))
    }

    /// Keeps who was asked to delete what was published, so that those who were away are asked again.
    pub(crate) fn note_withdrawal(&mut self, withdrawn: &Withdrawn) -> Result<(), StoreError> {
        let id = withdrawn.tombstone.id();
        let since = now();
        let asked = Deletion { seeker: None, since, confirmed: None, trouble: None };
        self.store.consents.forget_published()?;
        for word in &withdrawn.acknowledgements {
            let node = NodeId::of(&word.body().node);
            self.store.consents.ask(id, &node, &Deletion { confirmed: Some(since), ..asked.clone() })?;
        }
        let until = withdrawn.tombstone.body().kept_until();
        for node in &withdrawn.waiting {
            self.store.consents.ask(id, node, &asked)?;
            let request = PeerRequest::Withdraw(withdrawn.tombstone.clone()).encode();
            self.post(&Parcel { to: node.clone(), request, inquiry: id, until })?;
        }
        self.store.flush()
    }

    /// Newest first. With `shown`, only what was shown to somebody by name.
    #[operation(name = ListConsents)]
    pub(crate) fn consents(&self, most: usize, shown: bool) -> Result<Vec<ConsentRow>, Error> {
        let mut rows = self.consent_rows()?;
        rows.retain(|(row, _)| !shown || (row.to != NETWORK && row.act != Act::Withdrawn));
        Ok(rows.into_iter().map(|(row, _)| row).take(most.min(DISCLOSED_ROWS_MAX)).collect())
    }

    /// One entry, with its signed record.
    #[operation(name = GetConsent)]
    pub(crate) fn consent(&self, number: u64) -> Result<ConsentRow, Error> {
        let found = self.consent_rows()?.into_iter().find(|(row, _)| row.number == number);
        let (row, consent) = found.ok_or_else(|| missing(&number.to_string()))?;
        Ok(ConsentRow { record: serde_json::from_str(&consent.record).ok(), ..row })
    }

    /// All entries, newest first, each with how it stands.
    pub(crate) fn consent_rows(&self) -> Result<Vec<(ConsentRow, Consent)>, StoreError> {
        let requests = self.erasure_requests()?;
        let mut replaced: BTreeSet<String> = BTreeSet::new();
        let mut rows = Vec::new();
        for (number, consent) in self.store.consents.newest(None, DISCLOSURES_MAX)? {
            // A presentation does not take the place of another one; its withdrawal ends them all.
            let is_ended = replaced.contains(&consent.audience);
            if consent.act == Act::Withdrawn || consent.audience == NETWORK {
                replaced.insert(consent.audience.clone());
            }
            let is_over = consent.until.is_some_and(|until| until <= now());
            let state = match (is_ended || consent.act == Act::Withdrawn, is_over) {
                (true, _) => ConsentState::Ended,
                (false, true) => ConsentState::Over,
                (false, false) => ConsentState::Given,
            };
            let rounds = consent.recipient.as_ref().and_then(|recipient| requests.get(&recipient.seeker));
            let mut later = rounds.into_iter().flat_map(|rounds| rounds.range(consent.at..));
            let deleted =
                later.find_map(|(_, round)| round.confirmed).filter(|_| state == ConsentState::Ended);
            rows.push((
                ConsentRow {
                    number,
                    act: consent.act,
                    to: shown(&consent.audience),
                    purpose: shown(&consent.purpose.to_string()),
                    purpose_kind: consent.purpose.value().copied(),
                    contact: contact_line(&shown(&consent.contact), consent.host.as_deref()),
                    contact_address: shown(&consent.contact),
                    hosted_by: consent.host.clone(),
                    shown: consent.items.iter().map(Shared::to_string).collect(),
                    items: consent.items.clone(),
                    at: consent.at,
                    until: consent.until,
                    state,
                    deleted,
                    record: None,
                },
                consent,
            ));
        }
        Ok(rows)
    }

    /// Erasure requests by recipient and time. Those made together, one for each key, are confirmed when all of them are.
    fn erasure_requests(&self) -> Result<BTreeMap<PublicKey, BTreeMap<Timestamp, Deletion>>, StoreError> {
        let mut all: BTreeMap<_, BTreeMap<_, _>> = BTreeMap::new();
        for (_, deletion) in self.store.consents.deletions()? {
            let Some(seeker) = deletion.seeker else { continue };
            let round = all.entry(seeker).or_default().entry(deletion.since).or_insert(deletion.clone());
            if deletion.confirmed.is_none() {
                *round = deletion;
            }
        }
        Ok(all)
    }

    /// Ends the consent to what was shown. `from` is an entry's number or a DID; without it, every recipient is meant.
    ///
    /// Ends the consent to what was presented, and asks those who have it to delete it.
    #[operation(name = RequestErasure)]
    pub(crate) fn recall_shown(&mut self, from: Option<&str>) -> Result<ErasureReport, Error> {
        let is_meant =
            |row: &ConsentRow| from.is_none_or(|from| row.to == from || row.number.to_string() == from);
        let mut given = self.consent_rows()?;
        let requests = self.erasure_requests()?;
        let last_request =
            |consent: &Consent| requests.get(&consent.recipient.as_ref()?.seeker)?.values().next_back();
        given.retain(|(row, consent)| {
            // A recipient who is named is asked again: they may have restored a backup.
            let is_repeated = from.is_some() && consent.recipient.is_some();
            let has_failed = row.deleted.is_none() && last_request(consent).and_then(failure).is_some();
            row.to != NETWORK
                && row.act != Act::Withdrawn
                && (row.state == ConsentState::Given || has_failed || is_repeated)
        });
        let (mut asked, mut not_reached) = (Vec::new(), Vec::new());
        let (mut told, mut surveyors) = (BTreeSet::new(), BTreeSet::new());
        for (row, consent) in given.iter().filter(|(row, _)| is_meant(row)).cloned() {
            if row.purpose_kind == Some(Purpose::Workforce) {
                if self.leave_surveys_of(&consent.audience)? {
                    surveyors.insert(consent.audience);
                    asked.push(row);
                    continue;
                } else if surveyors.contains(&consent.audience) {
                    continue;
                }
            }
            if !told.insert(consent.audience.clone()) {
                continue;
            }
            if let Some(recipient) = &consent.recipient {
                let to_them = given.iter().filter(|(_, other)| other.audience == consent.audience);
                // The own clock may have been set back since the consent.
                let since = to_them.clone().map(|(_, other)| other.at).fold(now(), Timestamp::max);
                let kinds: BTreeSet<bool> =
                    to_them.map(|(_, other)| other.items.contains(&Shared::NoCredential)).collect();
                for is_pseudonymous in kinds {
                    self.request_erasure(recipient, is_pseudonymous, since)?;
                }
                asked.push(row);
            } else {
                self.end_portfolio_for(&consent.audience)?;
                not_reached.push(row);
            }
            let Consent { audience, purpose, contact, host, items, recipient, .. } = consent;
            self.note(Given {
                act: Act::Withdrawn,
                audience,
                purpose,
                contact,
                host,
                items,
                until: None,
                recipient,
            })?;
        }
        match from {
            Some(from) if asked.is_empty() && not_reached.is_empty() => Err(missing(from)),
            _ => {
                let unrecorded_since = self.record_gap()?.filter(|_| from.is_none());
                Ok(ErasureReport { asked, not_reached, unrecorded_since })
            }
        }
    }

    /// Asks for the date of the backup that this home was restored from, while recipients unknown to it may hold data.
    #[operation(name = GetRecordGap, tuple)]
    pub(crate) fn record_gap(&self) -> Result<Option<Timestamp>, StoreError> {
        let restored = self.store.restored()?;
        Ok(restored
            .filter(|restored| now() < kept_until(restored.at, RETENTION_DAYS_MAX))
            .map(|restored| restored.made))
    }

    /// Queues an erasure request, signed by the key that the recipient knows: one who saw no credential must not learn the DID.
    pub(super) fn request_erasure(
        &mut self,
        recipient: &Recipient,
        is_pseudonymous: bool,
        since: Timestamp,
    ) -> Result<(), StoreError> {
        let Recipient { seeker, node } = recipient;
        // What has not left yet need not be disclosed at all.
        for (number, parcel) in self.store.inquiries.outbox()? {
            let Some((_, thread)) = self.store.inquiries.of_inquiry(parcel.inquiry)? else { continue };
            if !thread.sent && thread.state == Progress::Accepted && thread.inquiry.body().seeker() == *seeker
            {
                self.store.inquiries.settle(
                    number,
                    &parcel,
                    Err("you withdrew it before delivery was confirmed"),
                )?;
            }
        }
        if !is_pseudonymous {
            self.leave_contracts_of(*seeker)?;
        }
        let key = if is_pseudonymous { &self.identity.view } else { &self.identity.root };
        // Earlier releases keep what arrived after this date by their own clock.
        let recall = recall::sign(key, *seeker, now().plus_ms(INVITATION_CLOCK_SKEW_MAX_MS));
        let deletion = Deletion { seeker: Some(*seeker), since, confirmed: None, trouble: None };
        self.store.consents.ask(recall.id(), node, &deletion)?;
        let (inquiry, until) = (recall.id(), now().plus_ms(LETTER_DELIVERY_MS));
        let request = PeerRequest::Recall(recall).encode();
        self.post(&Parcel { to: node.clone(), request, inquiry, until })
    }

    #[operation(name = ListDeletions)]
    pub(crate) fn deletions(&self) -> Result<DeletionsReport, StoreError> {
        let mut rows = Vec::from_iter(self.unrecorded_deletion()?);
        let hubs: BTreeSet<NodeId> = self.memberships()?.into_iter().map(|one| one.hub.node).collect();
        for (node, deletion) in self.store.consents.deletions()? {
            // A restored home of an earlier release asked its hubs as if they were recipients.
            if hubs.contains(&node) && deletion.seeker.is_some_and(|seeker| NodeId::of(&seeker) == node) {
                continue;
            }
            let (trouble, Deletion { seeker, since, confirmed, .. }) = (failure(&deletion), deletion);
            let what = if seeker.is_some() { "presented" } else { "published" }.to_owned();
            let to =
                seeker.filter(|seeker| NodeId::of(seeker) != node).map(|seeker| seeker.did().to_string());
            rows.push(DeletionRow { node: node.to_string(), what, to, since, confirmed, trouble });
        }
        rows.sort_by_key(|row| (row.since, row.node.clone()));
        let (confirmed, waiting) = rows.into_iter().partition(|row| row.confirmed.is_some());
        Ok(DeletionsReport { confirmed, waiting })
    }
}

/// Why a request was given up. It also times out while no node runs.
fn failure(deletion: &Deletion) -> Option<String> {
    let is_overdue = deletion.confirmed.is_none() && deletion.since.plus_ms(LETTER_DELIVERY_MS) <= now();
    deletion.trouble.clone().or_else(|| is_overdue.then(|| TIMED_OUT.to_owned()))
}

fn missing(which: &str) -> Error {
    let message = format!("`{}` names no recipient of your data", shown(which));
    Error::new(Exit::Usage, message, "see `knack consent recipients` and `knack consent list`")
        .with_code(Code::CONSENT_NOT_FOUND)
}
