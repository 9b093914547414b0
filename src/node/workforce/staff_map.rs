//! The employer's side of a live staff map: its link, the consents that it holds, and their counts.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    id::{Id, NodeId},
    key::PublicKey,
    limits::{
        MAILBOX_MESSAGE_TTL_MS, STAFF_CONSENTS_BYTES_MAX, STAFF_TICKETS_AT_ONCE_MAX, SURVEY_PEOPLE_MAX,
    },
    staff_map::{Invitation, Receipt, StaffConsent, StatusTicket, Token, start_of_day},
    time::Timestamp,
    wire,
};
use serde::{Deserialize, Serialize};

use super::staff_counts::SkillList;
use crate::{
    api::{
        Error,
        staff_map::{StaffChange, StaffCounts},
    },
    clock::now,
    hub_settings::HubSettings,
    open_home::{OpenHome, random_id},
    store::records::{self, Key, Prefix},
};

const SETTINGS: Key<Settings> = records::STAFF_MAP.of();
/// By a hash of the pseudonym.
const CONSENTS: Prefix<Held> = records::STAFF_CONSENTS.of();
/// By the hash of a ticket: when the hub was asked, and whether it is revoked.
const TICKETS: Key<BTreeMap<Id, (Timestamp, bool)>> = records::STAFF_TICKETS.of();
/// An answer is reused for a second for each ticket of the map, and at most this long, so that a large map opens quickly.
const ANSWER_AGE_MAX_MS: u64 = 3_600_000;

#[derive(Default, Serialize, Deserialize)]
struct Settings {
    /// Drawn at random when the link is replaced.
    generation: Option<Id>,
    omits_issued: bool,
    /// What the consents take of their quota.
    bytes: usize,
}

#[derive(Serialize, Deserialize)]
struct Held {
    /// The employer's key. Its staff have other pseudonyms for a new one, and would be counted twice.
    key: PublicKey,
    consent: StaffConsent,
    /// A withdrawal is kept for as long as an earlier version may still arrive.
    kept_until: Timestamp,
}

impl Held {
    fn bytes(&self) -> usize {
        wire::encode(self).len().max(STAFF_CONSENTS_BYTES_MAX / SURVEY_PEOPLE_MAX)
    }
}

fn ticket_id(ticket: &StatusTicket) -> Id {
    Id::of(&wire::encode(ticket))
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// The fragment of the link, for the hub with this key. `None` while the organisation has no name.
    #[operation(name = GetStaffCode, Computer, role = Recruiter)]
    pub(crate) fn staff_code(&self, hub: PublicKey) -> Result<Option<String>, Error> {
        let Some(organisation) = self.read_organisation(false)? else { return Ok(None) };
        let invitation = Invitation {
            key: self.identity.root.public(),
            node: self.identity.node.public(),
            hub,
            name: organisation.name,
            host: HubSettings::of_host(&self.home)?.as_ref().and_then(HubSettings::domain).map(str::to_owned),
            issuer: self.home.config()?.issuer.did,
            token: self.staff_token(&self.staff_settings()?),
        };
        Ok(invitation.code(&self.identity.root))
    }

    #[operation(tuple, Computer, role = Recruiter, logs = "staff-map")]
    pub(crate) fn change_staff_map(&mut self, change: StaffChange) -> Result<(), Error> {
        let (mut settings, erases) = (self.staff_settings()?, matches!(change, StaffChange::ReplaceLink));
        match change {
            StaffChange::Table(Some(file)) => self.store.put(records::STAFF_TABLE, &file)?,
            StaffChange::Table(None) => self.store.remove(records::STAFF_TABLE)?,
            StaffChange::CountIssued(counts) => settings.omits_issued = !counts,
            StaffChange::ReplaceLink => {
                (settings.generation, settings.bytes) = (Some(Id::of(&random_id()?)), 0);
                let held = self.store.settings_under(CONSENTS)?;
                self.forget_staff_lists(&Vec::from_iter(held.into_iter().map(|(name, _)| name)))?;
                self.store.remove_between(CONSENTS, "", "~")?;
                self.store.remove(TICKETS)?;
            }
        }
        self.store.expedite();
        self.store.put(SETTINGS, &settings)?;
        if erases {
            self.store.flush_erased()?;
        }
        Ok(())
    }

    /// Takes a consent or its withdrawal from a pseudonym that the transport has checked. The caller commits.
    pub(crate) fn record_staff_consent(
        &mut self,
        from: &NodeId,
        consent: StaffConsent,
    ) -> Result<Receipt, Error> {
        let name = Id::of(from.as_bytes()).to_string();
        let (row, key) = (CONSENTS.at(&name), self.identity.root.public());
        let (earlier, mut settings) = (self.store.get(&row)?, self.staff_settings()?);
        let is_withdrawal = consent.until.is_none();
        let is_invited = blake3::hash(&consent.token.0) == blake3::hash(&self.staff_token(&settings).0);
        let is_counted = earlier.as_ref().is_some_and(|held| self.is_counted(held));
        if earlier.as_ref().is_some_and(|held| held.consent.version > consent.version)
            || (is_withdrawal && earlier.is_none())
        {
            return Ok(Receipt::Recorded);
        } else if !consent.is_legal(now()) || !(is_invited || is_counted || is_withdrawal) {
            return Ok(Receipt::Refused);
        }
        let kept_until = consent.until.unwrap_or_else(|| start_of_day(now()).plus_ms(MAILBOX_MESSAGE_TTL_MS));
        let held = Held { key, consent: StaffConsent { token: Token(Vec::new()), ..consent }, kept_until };
        settings.bytes =
            settings.bytes.saturating_sub(earlier.as_ref().map_or(0, Held::bytes)) + held.bytes();
        if settings.bytes > STAFF_CONSENTS_BYTES_MAX {
            return Ok(Receipt::Unavailable);
        }
        self.store.put(&row, &held)?;
        self.store.put(SETTINGS, &settings)?;
        if is_withdrawal {
            self.forget_staff_lists(&[name])?;
            self.store.expedite();
            self.store.flush_erased()?;
        }
        Ok(Receipt::Recorded)
    }

    #[operation(Computer, Internal)]
    pub(crate) fn erase_expired_staff(&mut self) -> Result<(), Error> {
        let (time, mut erased) = (self.trusted_time()?, Vec::new());
        for (name, held) in self.store.settings_under(CONSENTS)? {
            if time.has_reached(held.kept_until) || held.key != self.identity.root.public() {
                let mut settings = self.staff_settings()?;
                settings.bytes = settings.bytes.saturating_sub(held.bytes());
                self.store.put(SETTINGS, &settings)?;
                self.store.remove(&CONSENTS.at(&name))?;
                erased.push(name);
            }
        }
        if !erased.is_empty() {
            self.forget_staff_lists(&erased)?;
            self.store.flush_erased()?;
        }
        Ok(())
    }

    /// The status tickets to ask the hub about, each with its hash.
    ///
    /// Those whose answers are oldest come first.
    #[operation(name = ListDueTickets, Computer, role = Recruiter)]
    pub(crate) fn due_tickets(&self) -> Result<Vec<(Id, StatusTicket)>, Error> {
        let (tickets, known) = (self.held_tickets()?, self.store.get(TICKETS)?.unwrap_or_default());
        let age_ms = (tickets.len() as u64 * 1000).min(ANSWER_AGE_MAX_MS);
        let asked = |id: &Id| known.get(id).map_or(Timestamp::EPOCH, |(at, _)| *at);
        let mut due = Vec::from_iter(tickets.iter().filter(|(id, _)| now().since_ms(asked(id)) >= age_ms));
        due.sort_by_key(|(id, _)| asked(id));
        Ok(due.into_iter().take(STAFF_TICKETS_AT_ONCE_MAX).map(|(id, one)| (*id, one.clone())).collect())
    }

    /// Records whether each is revoked, where the hub knew.
    #[operation(Computer, role = Recruiter)]
    pub(crate) fn note_tickets(&self, answers: &[(Id, Option<bool>)]) -> Result<(), Error> {
        let (tickets, mut known) = (self.held_tickets()?, self.store.get(TICKETS)?.unwrap_or_default());
        for (id, is_revoked) in answers {
            let was_revoked = known.get(id).is_some_and(|(_, was)| *was);
            known.insert(*id, (now(), is_revoked.unwrap_or(was_revoked)));
        }
        known.retain(|id, _| tickets.contains_key(id));
        Ok(self.store.set_muted(TICKETS, &known)?)
    }

    #[operation(Computer, role = Recruiter)]
    pub(crate) fn count_staff(&self, pools: bool) -> Result<StaffCounts, Error> {
        let (known, counts_issued) =
            (self.store.get(TICKETS)?.unwrap_or_default(), !self.staff_settings()?.omits_issued);
        let is_revoked = |ticket: &StatusTicket| known.get(&ticket_id(ticket)).is_some_and(|(_, is)| *is);
        let mut lists = BTreeMap::new();
        for (name, StaffConsent { stated, mut certificates, .. }) in self.counted_consents()? {
            certificates.retain(|one| !one.ticket.as_ref().is_some_and(is_revoked));
            lists.insert(name, SkillList::new(&stated, &certificates, now()));
        }
        let own = if counts_issued { self.certificates_by_holder()? } else { Vec::new() };
        let own = Vec::from_iter(own.iter().map(|certificates| SkillList::new(&[], certificates, now())));
        Ok(StaffCounts {
            organisation: self.read_organisation(false)?.map(|own| own.name).unwrap_or_default(),
            table: self.store.get(records::STAFF_TABLE)?,
            counts_issued,
            issued: self.count_lists(&Vec::from_iter(&own), 1, pools),
            consented: self.disclosed_counts(&lists)?,
        })
    }

    fn staff_settings(&self) -> Result<Settings, Error> {
        Ok(self.store.get(SETTINGS)?.unwrap_or_default())
    }

    fn staff_token(&self, settings: &Settings) -> Token {
        let context = [self.identity.root.seed(), settings.generation.map_or([0; 32], |id| id.0)].concat();
        Token(blake3::derive_key("knackmesh/1 staff link token", &context)[..16].to_vec())
    }

    fn is_counted(&self, held: &Held) -> bool {
        held.key == self.identity.root.public() && held.consent.until.is_some_and(|until| now() < until)
    }

    fn counted_consents(&self) -> Result<Vec<(String, StaffConsent)>, Error> {
        let all = self.store.settings_under(CONSENTS)?.into_iter();
        Ok(all.filter(|(_, held)| self.is_counted(held)).map(|(name, held)| (name, held.consent)).collect())
    }

    fn held_tickets(&self) -> Result<BTreeMap<Id, StatusTicket>, Error> {
        let certificates = self.counted_consents()?.into_iter().flat_map(|(_, consent)| consent.certificates);
        Ok(certificates.filter_map(|one| one.ticket).map(|ticket| (ticket_id(&ticket), ticket)).collect())
    }
}
