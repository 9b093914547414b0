//! How partners keep their lists current: the hub's own manifest, the greetings that it sends, and its answers.

use serde::Serialize;

use super::{
    Failure, Hub, Result,
    partners::{self, is_later, manifest_key},
    require, succession,
    tables::Table,
};
use crate::{
    hub::{
        HubAddress,
        federation::{Greeting, Manifest, Update, Version},
        moderation::{Alarm, Partner, Relation},
        request::{Denial, Response},
        storage::Storage,
    },
    id::NodeId,
    key::PublicKey,
    limits::{
        HUB_ORDER_BYTES_MAX, MANIFEST_SUCCESSORS_MAX, PARTNER_GREETING_MS, PARTNER_POLL_MS,
        PARTNER_READING_POLL_MS, PARTNER_REQUEST_MAILS_PER_DAY, PARTNER_REQUESTS_MAX,
        PARTNER_REQUESTS_PER_DAY,
    },
    peer::{Contact, party::Party},
    signed::Signed,
    time::Timestamp,
    version::OtherVersion,
    wire,
};

/// The first pause after a failed greeting.
const RETRY_MS: u64 = 60_000;

/// Its row has the time and the address of the hub's own manifest.
fn heading_key() -> Vec<u8> {
    Table::State.key(&[b"manifest"])
}

fn heading(storage: &dyn Storage) -> Result<Option<(Timestamp, HubAddress)>> {
    storage.read(&heading_key())
}

/// A partner that does not answer is tried each minute at first, and daily in the end.
fn retry_ms(partner: &Partner, now: Timestamp) -> u64 {
    let Some(last) = partner.last_contact.or(partner.issued) else { return PARTNER_POLL_MS };
    (now.since_ms(last).saturating_sub(PARTNER_GREETING_MS) / 4).clamp(RETRY_MS, 4 * PARTNER_GREETING_MS)
}

/// Adds a list to an answer that has `room` bytes left. False if it does not fit.
fn pack<T: Serialize>(list: Option<T>, into: &mut Vec<T>, room: &mut usize) -> bool {
    let Some(list) = list else { return true };
    let Some(left) = room.checked_sub(wire::encode(&list).len()) else { return false };
    into.push(list);
    *room = left;
    true
}

impl Hub {
    /// The hub's own manifest, or a partner's.
    #[doc(hidden)]
    pub fn manifest(&self, storage: &dyn Storage, hub: &PublicKey) -> Result<Option<Signed<Manifest>>> {
        storage.read(&manifest_key(hub))
    }

    /// The versions of its own lists, then of its partners'.
    #[doc(hidden)]
    pub fn versions(&self, storage: &dyn Storage) -> Result<Vec<Version>> {
        let own = (self.node.public(), self.directory_issued(storage)?, heading(storage)?.map(|row| row.0));
        let others = self
            .partners(storage)?
            .into_iter()
            .filter_map(|one| Some((one.key()?, one.issued, one.manifest)));
        Ok([own].into_iter().chain(others).collect())
    }

    /// A hub that does not run knows none of its addresses, and keeps those that it had.
    fn present_address(&self, earlier: Option<&HubAddress>) -> HubAddress {
        let mut address = self.settings.address.clone();
        if let Some(earlier) = earlier.filter(|_| address.addresses.is_empty()) {
            address.addresses.clone_from(&earlier.addresses);
        }
        address
    }

    /// Signs the first manifest, and another when the hub has moved.
    pub(super) fn tend_manifest(&self, storage: &mut dyn Storage, now: Timestamp) -> Result<()> {
        match heading(storage)? {
            Some((_, address)) if address == self.present_address(Some(&address)) => Ok(()),
            _ => self.publish_manifest(storage, now),
        }
    }

    /// Signs the manifest if it has changed.
    pub(super) fn publish_manifest(&self, storage: &mut dyn Storage, now: Timestamp) -> Result<()> {
        let hub = self.node.public();
        let earlier = self.manifest(storage, &hub)?;
        let earlier = earlier.as_ref().map(Signed::body);
        let direct = self.known_hubs(storage)?.into_iter().filter(|one| one.relation == Relation::Direct);
        let mut manifest = Manifest {
            hub,
            issued: earlier.map_or(now, |earlier| earlier.issued),
            address: self.present_address(earlier.map(|earlier| &earlier.address)),
            partners: direct.filter_map(|one| Some((one.key()?, one.terms.partners))).collect(),
            successors: succession::all(storage)?.into_iter().take(MANIFEST_SUCCESSORS_MAX).collect(),
        };
        match earlier {
            Some(earlier) if *earlier == manifest => return Ok(()),
            Some(earlier) => manifest.issued = now.max(earlier.issued.plus_ms(1)),
            None => self.index_partners(storage)?,
        }
        storage.write(&heading_key(), &(manifest.issued, &manifest.address), None)?;
        storage.write(&manifest_key(&hub), &Signed::sign(manifest, &self.node), None)?;
        self.greet_soon(storage, |_| true)
    }

    /// Makes a greeting due for these partners.
    #[doc(hidden)]
    pub fn greet_soon(&self, storage: &mut dyn Storage, is_meant: impl Fn(&Partner) -> bool) -> Result<()> {
        let mut meant = self.partners(storage)?.into_iter().filter(|one| one.due.is_some() && is_meant(one));
        meant.try_for_each(|one| partners::save(storage, &Partner { due: None, ..one }))
    }

    /// What it tells a direct partner.
    #[doc(hidden)]
    pub fn greeting(&self, storage: &dyn Storage) -> Result<Greeting> {
        let (address, name) = (self.settings.address.clone(), self.settings.name.clone());
        Ok(Greeting { address, name, asks: true, versions: self.versions(storage)? })
    }

    /// Takes up to `most` of the greetings that are due, for direct partners first. Each is due again unless
    /// [`Hub::take_update`] gets its answer.
    #[doc(hidden)]
    pub fn begin_greetings(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        most: usize,
    ) -> Result<Vec<(Partner, Greeting)>> {
        let mut due = self.partners(storage)?;
        due.retain(|one| one.due <= Some(now));
        due.sort_by_key(|one| (one.is_silent(now), one.relation != Relation::Direct));
        if due.is_empty() {
            return Ok(Vec::new());
        }
        let (greeting, mut all) = (self.greeting(storage)?, Vec::new());
        for mut one in due.into_iter().take(most) {
            one.due = Some(now.plus_ms(retry_ms(&one, now)));
            partners::save(storage, &one)?;
            let asks = one.relation == Relation::Direct;
            // The address of another comes with its lists.
            if asks || one.issued.is_some() || one.manifest.is_some() {
                all.push((one, Greeting { asks, ..greeting.clone() }));
            }
        }
        Ok(all)
    }

    /// Takes a partner's answer to a greeting, or notes that there was none.
    #[doc(hidden)]
    pub fn take_update(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        from: &PublicKey,
        update: Option<&Update>,
    ) -> Result<()> {
        let Some(mut partner) = partners::followed(storage, from)? else { return Ok(()) };
        let Some(update) = update else {
            if partner.relation == Relation::Direct && partner.alarm == Alarm::Off && partner.is_silent(now) {
                partner.alarm = Alarm::Due;
            }
            return partners::save(storage, &partner);
        };
        let reports = update.follows && (partner.manifest.is_some() || !update.manifests.is_empty());
        let pause_ms = match reports {
            true => PARTNER_GREETING_MS,
            false if self.has_read(storage, from.as_bytes())? => PARTNER_READING_POLL_MS,
            false => PARTNER_POLL_MS,
        };
        // A change since the greeting left has made the next one due at once.
        partner.due = partner.due.map(|_| now.plus_ms(pause_ms));
        (partner.is_mutual, partner.last_contact, partner.alarm) = (update.follows, Some(now), Alarm::Off);
        partner.other_version = None;
        partners::save(storage, &partner)?;
        let mut has_news = false;
        for signed in &update.manifests {
            has_news |= partners::take_manifest(storage, now, signed)?;
        }
        for signed in &update.directories {
            has_news |= partners::take_directory(storage, now, signed)?;
        }
        if !has_news {
            return Ok(());
        }
        self.greet_soon(storage, |one| match one.address.node == partner.address.node {
            true => update.more,
            false => one.relation == Relation::Direct && !one.is_silent(now),
        })?;
        self.settle_partners(storage, now)
    }

    /// Notes that a partner speaks another version. The operator is told once, if it is a direct partner.
    #[doc(hidden)]
    pub fn note_version(
        &self,
        storage: &mut dyn Storage,
        hub: &PublicKey,
        version: OtherVersion,
    ) -> Result<()> {
        let news = partners::followed(storage, hub)?.filter(|one| one.other_version != Some(version));
        let Some(one) = news else { return Ok(()) };
        let alarm = if one.relation == Relation::Direct { Alarm::Due } else { one.alarm };
        partners::save(storage, &Partner { other_version: Some(version), alarm, ..one })
    }

    /// Notes that the operator was told of a hub's request or silence.
    #[doc(hidden)]
    pub fn note_alarm(&self, storage: &mut dyn Storage, hub: &PublicKey) -> Result<()> {
        let due = partners::load(storage, hub)?.filter(|one| one.alarm == Alarm::Due);
        due.map_or(Ok(()), |one| partners::save(storage, &Partner { alarm: Alarm::Sent, ..one }))
    }

    pub(super) fn answer_greeting(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        (from, signer): (&Contact, &PublicKey),
        greeting: Greeting,
    ) -> Result<Update, Failure> {
        let sender = NodeId::of(signer);
        require(
            greeting.is_legal() && greeting.address.node == sender && sender != self.id,
            Denial::Illegal,
        )?;
        self.tend_directory(storage, now)?;
        let known = partners::load(storage, signer)?;
        let mut update =
            Update { follows: known.as_ref().is_some_and(Partner::is_followed), ..Update::default() };
        let held = if update.follows || self.settings.board { self.versions(storage)? } else { Vec::new() };
        let (mut room, mut is_behind) = (HUB_ORDER_BYTES_MAX, false);
        for (hub, directory, manifest) in held {
            let Some(theirs) = greeting.versions.iter().find(|version| version.0 == hub) else { continue };
            is_behind |= hub != self.node.public()
                && (is_later(theirs.1, directory, now) || is_later(theirs.2, manifest, now));
            if theirs.2 < manifest && !update.more {
                update.more = !pack(self.manifest(storage, &hub)?, &mut update.manifests, &mut room);
            }
            if theirs.1 < directory && !update.more {
                update.more = !pack(self.directory(storage, &hub)?, &mut update.directories, &mut room);
            }
        }
        match known {
            Some(mut one) if one.is_followed() => {
                one.due = (!is_behind).then(|| now.plus_ms(PARTNER_GREETING_MS));
                (one.is_mutual, one.last_contact, one.alarm) = (true, Some(now), Alarm::Off);
                one.other_version = None;
                partners::save(storage, &one)?;
            }
            Some(one) if one.relation == Relation::Requested && greeting.asks => {
                partners::save(storage, &Partner { last_contact: Some(now), ..one })?;
            }
            None if greeting.asks => self.note_request(storage, now, from, greeting)?,
            _ => {}
        }
        Ok(update)
    }

    /// A request for which there is no room is dropped. Its sender repeats it.
    fn note_request(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        from: &Contact,
        greeting: Greeting,
    ) -> Result<()> {
        let waiting =
            self.known_hubs(storage)?.iter().filter(|one| one.relation == Relation::Requested).count();
        let party = Party::of(from).number().to_be_bytes();
        let today = self.allowance(now, "partner requests", &[&party], PARTNER_REQUESTS_PER_DAY.into());
        if waiting >= PARTNER_REQUESTS_MAX || !storage.spend(&[today])? {
            return Ok(());
        }
        let mails = self.allowance(now, "partner request mails", &[], PARTNER_REQUEST_MAILS_PER_DAY.into());
        let alarm = if storage.spend(&[mails])? { Alarm::Due } else { Alarm::Sent };
        let new = partners::blank(greeting.address, &greeting.name, Relation::Requested);
        partners::save(storage, &Partner { is_mutual: true, last_contact: Some(now), alarm, ..new })
    }

    /// A hub without a board shows its lists only to members, employers and partners.
    pub(super) fn require_reader(&self, storage: &dyn Storage, signer: &PublicKey) -> Result<(), Failure> {
        if !self.settings.board && partners::followed(storage, signer)?.is_none() {
            self.require_owner(storage, signer)?;
        }
        Ok(())
    }

    pub(super) fn serve_manifest(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        signer: &PublicKey,
        hub: &PublicKey,
    ) -> Result<Response, Failure> {
        self.require_reader(storage, signer)?;
        self.tend_directory(storage, now)?;
        Ok(self
            .manifest(storage, hub)?
            .map_or(Response::Absent, |signed| Response::Manifest(Box::new(signed))))
    }
}
