//! How much one employer, and all employers of one partner, read at a hub, and the record of who received a profile.
//!
//! The counts and the operator's choices are marks that the log of endings carries, so that a restore resets none.
//!
//! Specification: `spec/hub-audience.md`.

use std::cmp::Reverse;

use super::{
    Failure, Hub, Result, hiding,
    marks::{Allowance, DAY_MS},
    partners,
    readers::{Lookup, Reader, was_members_only},
    require, restoration,
    tables::{ALL, Table},
};
use crate::{
    hub::{
        audience::Sighting,
        directory::Blocklist,
        moderation::{Limit, LimitReached, Objection, PartnerReading},
        request::Denial,
        storage::Storage,
    },
    id::Id,
    key::{Did, PublicKey},
    limits::{
        FIRST_MESSAGES_PER_DAY, PARTNER_PROFILES_PER_PERIOD, PROFILES_PER_DAY, PROFILES_PER_PERIOD,
        READER_SEARCHES_PER_DAY, READING_DAYS, READING_FACTOR_MAX, SIGHTING_DAYS, SIGHTINGS_MAX,
    },
    time::{Day, Timestamp},
};

/// The profiles that a reader gets of those that it asked for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Delivery {
    /// In the order in which they were asked for.
    pub views: Vec<PublicKey>,
    /// If a limit has withheld some: from when the reader gets new ones again.
    pub limit_until: Option<Timestamp>,
}

impl Reader {
    /// Whose limits it spends. Like a bar, they reach over the DIDs that one hub has confirmed under one name.
    pub(super) fn account(&self) -> Id {
        let hub = self.partner.as_ref().map_or([0; 32], |partner| *partner.as_bytes());
        Id::of(&[hub, Blocklist::name_digest(&self.name).0].concat())
    }
}

/// A count of the last days, today's first, and the most that their sum may be.
struct Budget {
    limit: Limit,
    days: Vec<u64>,
    most: u64,
}

impl Budget {
    fn left(&self) -> u64 {
        self.most.saturating_sub(self.days.iter().sum())
    }

    /// In how many days something is left again.
    fn days_to_wait(&self) -> u32 {
        let has_room = |wait: &usize| self.days[..self.days.len() - wait].iter().sum::<u64>() < self.most;
        (1..=self.days.len()).find(has_room).and_then(|wait| u32::try_from(wait).ok()).unwrap_or(READING_DAYS)
    }
}

fn start_of(day: Day) -> Timestamp {
    Timestamp::from_unix_ms(u64::from(day.days()) * DAY_MS)
}

/// Writes a mark that a restored hub has too.
fn keep_for_good(storage: &mut dyn Storage, mark: &[u8], value: u64) -> Result<()> {
    storage.write(mark, &value, None)?;
    restoration::record(storage, mark, value, u64::MAX)
}

impl Hub {
    fn count_mark(&self, payer: &[u8; 32], day: Day) -> Vec<u8> {
        self.mark("profiles read", &[payer, &day.days().to_be_bytes()])
    }

    fn counts(&self, storage: &dyn Storage, payer: &[u8; 32], today: Day) -> Result<Vec<u64>> {
        let count =
            |ago| Ok(storage.read::<u64>(&self.count_mark(payer, today.minus_days(ago)))?.unwrap_or(0));
        (0..READING_DAYS).map(count).collect()
    }

    /// Whether an organisation's account, or a partner's key, has received profiles in the period.
    pub(super) fn has_read(&self, storage: &dyn Storage, payer: &[u8; 32]) -> Result<bool> {
        storage.contains(&self.mark("has read", &[payer]))
    }

    fn factor_mark(&self, of: &[u8]) -> Vec<u8> {
        self.mark("reading factor", &[of])
    }

    fn factor(&self, storage: &dyn Storage, of: &[u8]) -> Result<Option<u32>> {
        Ok(storage.read::<u64>(&self.factor_mark(of))?.and_then(|factor| u32::try_from(factor).ok()))
    }

    fn factor_of(&self, storage: &dyn Storage, reader: &Reader) -> Result<u64> {
        for did in [reader.did()].into_iter().chain(&reader.identity.earlier) {
            if let Some(factor) = self.factor(storage, did.as_str().as_bytes())? {
                return Ok(factor.into());
            }
        }
        Ok(1)
    }

    /// Every reader, by how much its limits are multiplied, and how many new profiles it has received in their period.
    #[doc(hidden)]
    pub fn readings(&self, storage: &dyn Storage, now: Timestamp) -> Result<Vec<(Reader, u32, u64)>> {
        let mut all = Vec::new();
        for reader in Lookup::new(self, storage, now)?.all_readers()? {
            // Most employers of partners have never asked.
            let has_read = self.has_read(storage, &reader.account().0)?;
            let counts = if has_read || reader.is_own() {
                self.counts(storage, &reader.account().0, Day::in_utc(now))?
            } else {
                Vec::new()
            };
            let factor = u32::try_from(self.factor_of(storage, &reader)?).unwrap_or(READING_FACTOR_MAX);
            all.push((reader, factor, counts.iter().sum()));
        }
        Ok(all)
    }

    /// How many new profiles the employers of a partner have received in that period.
    #[doc(hidden)]
    pub fn received_through(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        partner: &PublicKey,
    ) -> Result<u64> {
        Ok(self.counts(storage, partner.as_bytes(), Day::in_utc(now))?.iter().sum())
    }

    /// Multiplies the limits of an organisation that may read.
    #[doc(hidden)]
    pub fn set_reading_factor(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        did: &Did,
        factor: u32,
    ) -> Result<Result<(), Objection>> {
        let Some(reader) = self.find_reader(storage, now, did)? else { return Ok(Err(Objection::Unknown)) };
        if !(1..=READING_FACTOR_MAX).contains(&factor) {
            return Ok(Err(Objection::Illegal));
        }
        keep_for_good(storage, &self.factor_mark(did.as_str().as_bytes()), factor.into())?;
        storage.remove(&self.reached_key(&reader.account().0)).map(|_| Ok(()))
    }

    /// Whether and how much the employers that a partner has confirmed read.
    #[doc(hidden)]
    pub fn partner_reading(&self, storage: &dyn Storage, partner: &PublicKey) -> Result<PartnerReading> {
        let reads = match storage.read::<u64>(&self.mark("partner reads", &[partner.as_bytes()]))? {
            Some(reads) => reads == 1,
            None => !was_members_only(storage)?,
        };
        Ok(PartnerReading { reads, factor: self.factor(storage, partner.as_bytes())?.unwrap_or(1) })
    }

    /// Changes that for a followed hub. It stays so if the hub is removed and followed again.
    #[doc(hidden)]
    pub fn set_partner_reading(
        &self,
        storage: &mut dyn Storage,
        partner: &PublicKey,
        reading: PartnerReading,
    ) -> Result<Result<(), Objection>> {
        if partners::followed(storage, partner)?.is_none() {
            return Ok(Err(Objection::Unknown));
        }
        if !(1..=READING_FACTOR_MAX).contains(&reading.factor) {
            return Ok(Err(Objection::Illegal));
        }
        keep_for_good(storage, &self.mark("partner reads", &[partner.as_bytes()]), reading.reads.into())?;
        keep_for_good(storage, &self.factor_mark(partner.as_bytes()), reading.factor.into())?;
        storage.remove(&self.reached_key(partner.as_bytes()))?;
        hiding::note_change(
            storage,
            &[partner.as_bytes().as_slice(), [u8::from(reading.reads)].as_slice()].concat(),
        )
        .map(Ok)
    }

    /// Counts a search of a reader.
    pub(super) fn charge_reading(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        reader: &Reader,
    ) -> Result<(), Failure> {
        let most = READER_SEARCHES_PER_DAY * self.factor_of(storage, reader)?;
        let is_spent = storage.spend(&[self.allowance(now, "readings", &[&reader.account().0], most)])?;
        if !is_spent {
            self.note_reached(storage, reader, Limit::Searches, start_of(Day::in_utc(now).plus_days(1)))?;
        }
        Ok(require(is_spent, Denial::Busy)?)
    }

    /// The first messages that the reader in a conversation may send today, if it is one. The operator learns of their end.
    pub(super) fn first_messages(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        conversation: &PublicKey,
    ) -> Result<Option<Allowance>> {
        let Some(did) = storage.read::<Did>(&self.introducer_key(conversation))? else { return Ok(None) };
        let Some(reader) = self.find_reader(storage, now, &did)? else { return Ok(None) };
        let most = FIRST_MESSAGES_PER_DAY * self.factor_of(storage, &reader)?;
        let allowance = self.allowance(now, "first messages", &[&reader.account().0], most);
        if !storage.allows(std::slice::from_ref(&allowance))? {
            self.note_reached(storage, &reader, Limit::Messages, start_of(Day::in_utc(now).plus_days(1)))?;
        }
        Ok(Some(allowance))
    }

    fn sighting_key(&self, view: &PublicKey, did: &Did) -> Vec<u8> {
        Table::Sighting.key(&[
            view.as_bytes(),
            &self.keyed("sighting", &[view.as_bytes(), did.as_str().as_bytes()]).0[..16],
        ])
    }

    /// Records that a reader receives the profiles of these views, as far as its limits allow.
    ///
    /// # Errors
    /// When the storage fails.
    pub fn deliver(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        reader: &Reader,
        views: &[PublicKey],
    ) -> Result<Delivery> {
        let (today, account, factor) =
            (Day::in_utc(now), reader.account().0, self.factor_of(storage, reader)?);
        let days = self.counts(storage, &account, today)?;
        let mut budgets = vec![
            Budget { limit: Limit::ProfilesOfDay, days: days[..1].to_vec(), most: PROFILES_PER_DAY * factor },
            Budget { limit: Limit::Profiles, days, most: PROFILES_PER_PERIOD * factor },
        ];
        if let Some(partner) = &reader.partner {
            let most =
                PARTNER_PROFILES_PER_PERIOD * u64::from(self.partner_reading(storage, partner)?.factor);
            budgets.push(Budget {
                limit: Limit::Partner,
                days: self.counts(storage, partner.as_bytes(), today)?,
                most,
            });
        }
        let left = budgets.iter().map(Budget::left).min().unwrap_or(0);
        let (name, confirmed_by) = (reader.name.clone(), reader.confirmed_by.clone());
        let sighting = Sighting { did: reader.did().clone(), name, confirmed_by, day: today };
        let (mut delivery, mut new, mut withholds) = (Delivery::default(), 0, false);
        for view in views {
            let key = self.sighting_key(view, reader.did());
            let last = storage.read::<Sighting>(&key)?;
            let is_new = last.as_ref().is_none_or(|last| last.day.plus_days(READING_DAYS) <= today);
            if is_new && new == left {
                withholds = true;
                continue;
            }
            new += u64::from(is_new);
            // The row ends with the mailbox, so there is none without one.
            if last.as_ref() != Some(&sighting) && self.has_mailbox(storage, view)? {
                storage.write(&key, &sighting, Some(start_of(today.plus_days(SIGHTING_DAYS))))?;
            }
            delivery.views.push(*view);
        }
        if let Some(partner) = reader.partner.filter(|_| !delivery.views.is_empty()) {
            // From now on the hub must learn of that partner's bars quickly.
            if !self.has_read(storage, partner.as_bytes())? {
                self.greet_soon(storage, |one| one.key() == Some(partner) && !one.is_mutual)?;
            }
            storage.remember(
                &self.mark("has read", &[partner.as_bytes()]),
                start_of(today.plus_days(READING_DAYS)),
            )?;
        }
        for payer in
            [&account].into_iter().chain(reader.partner.as_ref().map(PublicKey::as_bytes)).filter(|_| new > 0)
        {
            let (mark, until) = (self.count_mark(payer, today), start_of(today.plus_days(READING_DAYS)));
            let count = storage.read::<u64>(&mark)?.unwrap_or(0) + new;
            storage.write(&mark, &count, Some(until))?;
            storage.remember(&self.mark("has read", &[payer]), until)?;
            restoration::record_routine(storage, &mark, count, until.since_ms(now))?;
        }
        budgets.iter_mut().for_each(|budget| budget.days[0] += new);
        let spent = budgets.iter().filter(|budget| withholds && budget.left() == 0);
        if let Some(longest) = spent.max_by_key(|budget| budget.days_to_wait()) {
            let until = start_of(today.plus_days(longest.days_to_wait()));
            self.note_reached(storage, reader, longest.limit, until)?;
            delivery.limit_until = Some(until);
        }
        Ok(delivery)
    }

    /// Until when a reader gets no new profiles, if a limit has withheld some.
    pub(super) fn reading_limit(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        reader: &Reader,
    ) -> Result<Option<Timestamp>> {
        let mut until = None;
        for payer in [&reader.account().0].into_iter().chain(reader.partner.as_ref().map(PublicKey::as_bytes))
        {
            let reached = storage.read::<LimitReached>(&self.reached_key(payer))?;
            let reached = reached.filter(|one| !matches!(one.limit, Limit::Searches | Limit::Messages));
            until = until.max(reached.map(|one| one.until));
        }
        Ok(until.filter(|until| now < *until))
    }

    /// The organisations that have received a member's profile, the latest first.
    pub(super) fn seen_by(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        view: &PublicKey,
    ) -> Result<Vec<Sighting>> {
        let rows = storage.rows::<Sighting>(&Table::Sighting.key(&[view.as_bytes()]), ALL)?;
        let mut all = Vec::from_iter(rows.into_iter().map(|(_, sighting)| sighting));
        all.retain(|one| Day::in_utc(now) < one.day.plus_days(SIGHTING_DAYS));
        all.sort_by_cached_key(|one| (Reverse(one.day), one.name.clone()));
        all.truncate(SIGHTINGS_MAX);
        Ok(all)
    }

    fn reached_key(&self, payer: &[u8; 32]) -> Vec<u8> {
        Table::LimitReached.key(&[&self.keyed("limit reached", &[payer]).0[..16]])
    }

    /// The row outlasts the limit, so that the operator is told once about somebody who reaches it every day.
    fn note_reached(
        &self,
        storage: &mut dyn Storage,
        reader: &Reader,
        limit: Limit,
        until: Timestamp,
    ) -> Result<()> {
        let partner = reader.partner.filter(|_| limit == Limit::Partner);
        let key = self.reached_key(&partner.map_or(reader.account().0, |partner| *partner.as_bytes()));
        let known = storage.read::<LimitReached>(&key)?;
        let reached = LimitReached {
            did: reader.did().clone(),
            name: reader.name.clone(),
            confirmed_by: reader.confirmed_by.clone(),
            partner,
            limit,
            until,
            is_told: known.as_ref().is_some_and(|known| known.is_told),
        };
        match known {
            Some(known) if known.until >= until => Ok(()),
            _ => storage.write(&key, &reached, Some(until.plus_ms(7 * DAY_MS))),
        }
    }

    /// The employers and partners that are at a limit, or were in the last week.
    #[doc(hidden)]
    pub fn limits_reached(&self, storage: &dyn Storage) -> Result<Vec<LimitReached>> {
        Ok(storage.rows(&Table::LimitReached.key(&[]), ALL)?.into_iter().map(|(_, one)| one).collect())
    }

    /// Notes that the operator was told of one of those.
    #[doc(hidden)]
    pub fn note_limit_told(&self, storage: &mut dyn Storage, told: &LimitReached) -> Result<()> {
        for (key, one) in storage.rows::<LimitReached>(&Table::LimitReached.key(&[]), ALL)? {
            if (&one.did, one.partner) == (&told.did, told.partner) {
                storage.rewrite(&key, &LimitReached { is_told: true, ..one })?;
            }
        }
        Ok(())
    }
}
