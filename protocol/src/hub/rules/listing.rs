//! The postings that the hub has seen, listed for clients without libp2p, and the cache of their adverts.

use serde::{Deserialize, Serialize};

use super::{
    Hub, Result, Work, hosting, syndication,
    tables::{ALL, Table, damaged},
};
use crate::{
    advert::GetAdvert,
    hub::{postings::PostingPage, request::Response, storage::Storage},
    id::{Id, NodeId},
    key::PublicKey,
    limits::{
        HUB_ADVERT_RETRY_MIN_MS, HUB_ADVERTS_MAX, HUB_POSTINGS_PAGE_MAX, HUB_RELAY_RETRY_MAX_MS,
        LEADS_BYTES_MAX, NOTICES_MAX,
    },
    notice::{Announced, Notice, NoticeItem},
    request::TypedRequest,
    signed::Signed,
    terms::Region,
    time::Timestamp,
    wire,
};

/// Postings with one advert that are looked at for one that is listed.
const ADVERT_COPIES_READ: usize = 16;

/// The newest item of a posting's key. It expires with that item, as do its entry and its advert.
#[derive(Serialize, Deserialize)]
struct Seen {
    /// The number of its entry.
    number: u64,
    /// A notice's sequence, or a tombstone's ceiling.
    sequence: u64,
    is_withdrawn: bool,
    digest: Option<Id>,
    expires: Timestamp,
}

#[derive(Serialize, Deserialize)]
struct Entry {
    number: u64,
    /// `None` for a posting of every region, and for a tombstone.
    region: Option<Region>,
    #[serde(with = "wire::bytes")]
    item: Vec<u8>,
}

/// An advert that is not cached yet. It is due at its next attempt.
#[derive(Serialize, Deserialize)]
struct Missing {
    posting: PublicKey,
    digest: Id,
    /// They are asked in turn.
    sources: Vec<NodeId>,
    pause_ms: u64,
}

/// A request for an advert that the hub wants to cache.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AdvertFetch {
    /// The posting's key.
    pub posting: PublicKey,
    /// Whom to ask; the hub's own node for one of its operator's postings.
    pub to: NodeId,
    /// The request.
    pub request: GetAdvert,
}

fn seen_key(posting: &PublicKey) -> Vec<u8> {
    Table::Seen.key(&[posting.as_bytes()])
}

fn entry_key(number: u64) -> Vec<u8> {
    Table::Listed.key(&[&number.to_be_bytes()])
}

fn advert_key(digest: Id, posting: &PublicKey) -> Vec<u8> {
    Table::Advert.key(&[&digest.0, posting.as_bytes()])
}

fn missing_key(posting: &PublicKey) -> Vec<u8> {
    Table::MissingAdvert.key(&[posting.as_bytes()])
}

/// Whether the hub has seen a withdrawal of the lease `first`, or a later lease than `last`.
pub(super) fn supersedes(storage: &dyn Storage, posting: &PublicKey, first: u64, last: u64) -> Result<bool> {
    let seen = storage.read::<Seen>(&seen_key(posting))?;
    Ok(seen.is_some_and(|seen| if seen.is_withdrawn { seen.sequence >= first } else { seen.sequence > last }))
}

/// The sequence of a posting's newest lease or the ceiling of its tombstone, or 0.
pub(super) fn sequence_of(storage: &dyn Storage, posting: &PublicKey) -> Result<u64> {
    Ok(storage.read::<Seen>(&seen_key(posting))?.map_or(0, |seen| seen.sequence))
}

pub(super) fn keep_advert(
    storage: &mut dyn Storage,
    posting: &PublicKey,
    digest: Id,
    text: &str,
    until: Timestamp,
) -> Result<()> {
    storage.remove(&missing_key(posting))?;
    storage.write(&advert_key(digest, posting), &text, Some(until))
}

/// The listed lease or tombstone of a posting.
pub(super) fn item_of(storage: &dyn Storage, posting: &PublicKey) -> Result<Option<NoticeItem>> {
    let Some(seen) = storage.read::<Seen>(&seen_key(posting))? else { return Ok(None) };
    let Some(entry) = storage.read::<Entry>(&entry_key(seen.number))? else { return Ok(None) };
    Ok(Some(NoticeItem::decode_kept(&entry.item).map_err(damaged)?))
}

/// The listed lease of a posting.
pub(super) fn lease_of(storage: &dyn Storage, posting: &PublicKey) -> Result<Option<Signed<Notice>>> {
    match item_of(storage, posting)? {
        Some(NoticeItem::Notice(lease)) => Ok(Some(lease)),
        _ => Ok(None),
    }
}

/// Stops listing a posting, and deletes its advert.
pub(super) fn forget(storage: &mut dyn Storage, posting: &PublicKey) -> Result<()> {
    unlist(storage, posting, false)
}

/// Stops listing a posting that is taken down. The advert of a hosted one stays, for an undo.
pub(super) fn hide(storage: &mut dyn Storage, posting: &PublicKey) -> Result<()> {
    let is_hosted = hosting::ends(storage, posting)?.is_some();
    unlist(storage, posting, is_hosted)
}

fn unlist(storage: &mut dyn Storage, posting: &PublicKey, keeps_advert: bool) -> Result<()> {
    let Some(seen) = storage.read::<Seen>(&seen_key(posting))? else { return Ok(()) };
    let advert = seen.digest.filter(|_| !keeps_advert).map(|digest| advert_key(digest, posting));
    for key in [seen_key(posting), entry_key(seen.number), missing_key(posting)].into_iter().chain(advert) {
        storage.remove(&key)?;
    }
    Ok(())
}

/// Stops listing the postings that the hub does not host, and deletes their adverts. Withdrawals stay.
pub(super) fn forget_open(storage: &mut dyn Storage) -> Result<()> {
    let unhosted = |storage: &dyn Storage, key: &[u8]| {
        let posting =
            PublicKey::from_bytes(*key.last_chunk::<32>().ok_or_else(|| damaged("a key is too short"))?);
        Ok::<_, crate::hub::storage::StorageError>(
            hosting::ends(storage, &posting)?.is_none().then_some(posting),
        )
    };
    for (key, seen) in storage.rows::<Seen>(&Table::Seen.key(&[]), ALL)? {
        if let Some(posting) = unhosted(storage, &key)?.filter(|_| !seen.is_withdrawn) {
            forget(storage, &posting)?;
        }
    }
    // The advert of a hosted posting outlasts its listed lease.
    for (key, _) in storage.rows::<String>(&Table::Advert.key(&[]), ALL)? {
        if unhosted(storage, &key)?.is_some() {
            storage.remove(&key)?;
        }
    }
    Ok(())
}

/// The numbers follow the clock, so that clients miss nothing after the hub was restored from a backup.
fn next_number(storage: &mut dyn Storage, now: Timestamp) -> Result<u64> {
    let key = Table::State.key(&[b"last listed"]);
    let number = storage.read::<u64>(&key)?.unwrap_or(0).max(now.unix_ms().saturating_mul(1000)) + 1;
    storage.write(&key, &number, None)?;
    Ok(number)
}

pub(super) fn page(storage: &dyn Storage, region: Option<&Region>, after: u64) -> Result<Response> {
    let prefix = Table::Listed.key(&[]);
    let rows = storage.rows_after::<Entry>(&prefix, Some(&entry_key(after)), HUB_POSTINGS_PAGE_MAX)?;
    let mut page = PostingPage { items: Vec::new(), next: after, more: rows.len() == HUB_POSTINGS_PAGE_MAX };
    let mut room = LEADS_BYTES_MAX;
    for (_, entry) in rows {
        let both = region.zip(entry.region.as_ref());
        if both.is_none_or(|(wanted, place)| wanted.contains(place) || place.contains(wanted)) {
            let Some(left) = room.checked_sub(entry.item.len()) else {
                page.more = true;
                break;
            };
            room = left;
            page.items.push(NoticeItem::decode_kept(&entry.item).map_err(damaged)?);
        }
        page.next = entry.number;
    }
    Ok(Response::Postings(page))
}

impl Hub {
    /// Takes note of a posting or a withdrawal that the hub's node holds. It ends the hosting of what it replaces.
    pub fn saw_posting(&self, storage: &mut dyn Storage, now: Timestamp, item: &NoticeItem) -> Result<()> {
        if self.bypasses_workspace(storage, item)? {
            return Ok(());
        }
        let (posting, expires) = (item.view(), item.expires());
        let is_hosted = self.outlasts(storage, item)?;
        let (sequence, notice) = match item {
            NoticeItem::Notice(notice) => (notice.body().sequence(), Some(notice.body())),
            NoticeItem::Tombstone(tombstone) => (tombstone.body().ceiling(), None),
        };
        let (is_withdrawn, earlier) = (notice.is_none(), storage.read::<Seen>(&seen_key(&posting))?);
        let is_new = match &earlier {
            Some(seen) => (sequence, is_withdrawn) > (seen.sequence, seen.is_withdrawn),
            None if is_hosted => true,
            None => !self.settings.is_disk_low && storage.total(Table::Seen)? < 2 * NOTICES_MAX as u64,
        };
        if !is_new || !item.is_current(now) {
            return Ok(());
        }
        let details = notice.map(|notice| notice.details().clone()).unwrap_or_default();
        let text = details.text.map(|digest| storage.read::<String>(&advert_key(digest, &posting)));
        let text = text.transpose()?.flatten();
        forget(storage, &posting)?;
        if notice.map(|notice| self.is_removed(storage, notice)).transpose()? == Some(true) {
            return Ok(());
        }
        syndication::note_posting(storage, now, details.hub_node.as_ref())?;
        let number = next_number(storage, now)?;
        let seen = Seen { number, sequence, is_withdrawn, digest: details.text, expires };
        storage.write(&seen_key(&posting), &seen, Some(expires))?;
        let region = notice.and_then(|notice| match notice.content() {
            Announced::Role(role) => role.terms().region.clone(),
            Announced::Offer(offer) => offer.terms().region.clone(),
        });
        storage.write(&entry_key(number), &Entry { number, region, item: item.encode() }, Some(expires))?;
        match (details.text, text) {
            (Some(digest), Some(text)) => {
                let until = hosting::ends(storage, &posting)?.unwrap_or(expires);
                keep_advert(storage, &posting, digest, &text, until)
            }
            // The owner of a posting that names this hub brings the text.
            (Some(digest), None) if details.hub_node.as_ref() != Some(&self.id) => {
                let sources = details.hub_node.into_iter().chain(details.node);
                let missing = Missing {
                    posting,
                    digest,
                    sources: sources.collect(),
                    pause_ms: HUB_ADVERT_RETRY_MIN_MS,
                };
                storage.write(&missing_key(&posting), &missing, Some(now))
            }
            _ => Ok(()),
        }
    }

    /// The hub's node no longer holds anything of a posting. One that the hub hosts stays listed.
    pub fn lost_posting(&self, storage: &mut dyn Storage, posting: &PublicKey) -> Result<()> {
        if hosting::ends(storage, posting)?.is_some() { Ok(()) } else { forget(storage, posting) }
    }

    /// The advert with a digest, if an open posting states it and the hub has it.
    pub fn advert(&self, storage: &dyn Storage, digest: Id) -> Result<Option<String>> {
        for (key, text) in storage.rows(&Table::Advert.key(&[&digest.0]), ADVERT_COPIES_READ)? {
            let posting = key.last_chunk().map(|bytes| PublicKey::from_bytes(*bytes));
            // A posting that is taken down is not listed.
            if posting.map_or(Ok(false), |posting| storage.contains(&seen_key(&posting)))? {
                return Ok(Some(text));
            }
        }
        Ok(None)
    }

    /// A page of the keys of all listed postings and withdrawals, in their order.
    #[doc(hidden)]
    pub fn listed(
        &self,
        storage: &dyn Storage,
        after: Option<&PublicKey>,
        limit: usize,
    ) -> Result<Vec<PublicKey>> {
        let rows =
            storage.rows_after::<Seen>(&Table::Seen.key(&[]), after.map(seen_key).as_deref(), limit)?;
        Ok(rows
            .iter()
            .filter_map(|(key, _)| key.last_chunk().map(|bytes| PublicKey::from_bytes(*bytes)))
            .collect())
    }

    /// Answers a request that a member wants forwarded, if it asks for an advert that the hub has.
    pub(super) fn answer_from_cache(
        &self,
        storage: &dyn Storage,
        request: &[u8],
    ) -> Result<Option<Response>> {
        let asked = GetAdvert::from_request(request);
        let text = asked.map(|asked| self.advert(storage, asked.digest)).transpose()?.flatten();
        Ok(text.map(|text| Response::Forwarded(GetAdvert::response(Ok(Some(text))))))
    }

    /// The requests for adverts that are due, of at most `limit` postings. The next attempt of each is scheduled.
    pub fn due_adverts(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        limit: usize,
    ) -> Result<Vec<AdvertFetch>> {
        let mut due = Vec::new();
        for (key, mut missing) in storage.due_rows::<Missing>(Work::Adverts, now, limit)? {
            let is_open = storage.contains(&seen_key(&missing.posting))?;
            let Some(to) = missing.sources.first().filter(|_| is_open).cloned() else {
                storage.remove(&key)?;
                continue;
            };
            if self.has_room_for_advert(storage)? {
                let request = GetAdvert::new(missing.digest);
                due.push(AdvertFetch { posting: missing.posting, to, request });
            }
            let next = now.plus_ms(missing.pause_ms);
            missing.sources.rotate_left(1);
            missing.pause_ms = HUB_RELAY_RETRY_MAX_MS.min(2 * missing.pause_ms);
            storage.write(&key, &missing, Some(next))?;
        }
        Ok(due)
    }

    /// Caches the text in a response, if it is the one that the posting states.
    pub fn fetched_advert(
        &self,
        storage: &mut dyn Storage,
        posting: &PublicKey,
        response: &[u8],
    ) -> Result<()> {
        let Ok(Some(text)) = GetAdvert::read_response(response) else { return Ok(()) };
        match storage.read::<Seen>(&seen_key(posting))? {
            Some(Seen { digest: Some(digest), expires, .. })
                if GetAdvert::new(digest).accept(&text).is_some() && self.has_room_for_advert(storage)? =>
            {
                keep_advert(storage, posting, digest, &text, expires)
            }
            _ => Ok(()),
        }
    }

    fn has_room_for_advert(&self, storage: &dyn Storage) -> Result<bool> {
        Ok(storage.total(Table::Advert)? < HUB_ADVERTS_MAX as u64 && self.has_room(storage, 0)?)
    }
}
