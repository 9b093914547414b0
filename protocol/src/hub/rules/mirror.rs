//! Status lists between partners: an index by issuer of all that a hub has, and its copies of other hubs' lists.
//!
//! A URL belongs to the issuer whose list was kept first, until that list expires. Only a later list replaces it.
//!
//! Specification: `spec/status.md`, "Mirrors".

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{
    Failure, Hub, Result, deposits, folders,
    mailboxes::Account,
    partners, require,
    tables::{ALL, Table},
};
use crate::{
    credential::status::hosted_at,
    hub::{
        mirror::{ListsWanted, tag_of, verify_copy},
        request::{Denial, Response},
        storage::Storage,
    },
    id::Id,
    key::{Did, PublicKey},
    limits::{
        CLOCK_SKEW_MAX_MS, DATED_STATUS_WARNING_MS, HOSTED_STATUS_LIST_VALID_MS, MIRROR_BYTES_MAX,
        MIRROR_HUB_BYTES_MAX, MIRROR_HUB_LISTS_MAX, MIRROR_ISSUER_LISTS_MAX, MIRROR_PAGE_BYTES_MAX,
        MIRROR_PAGE_MAX, STATUS_LIST_STALE_MS, STATUS_URL_BYTES_MAX,
    },
    retrieval::Tag,
    share::status_list_id,
    time::Timestamp,
    vocabulary::licence,
};

/// A row of the index.
#[derive(Serialize, Deserialize)]
struct Head {
    issuer: Did,
    url: String,
    tag: Tag,
    bytes: u64,
    /// When a copy was signed, and when it ends. `None` for a list in one of this hub's folders.
    period: Option<(Timestamp, Timestamp)>,
}

impl Head {
    /// What a list at a hub states, unverified.
    fn stated(text: &str) -> Option<Head> {
        let list: Value = serde_json::from_str(text).ok().or_else(|| folders::claims(text))?;
        let issuer: Did = list["issuer"].as_str().or(list["iss"].as_str())?.parse().ok()?;
        let url = list["id"].as_str().or(list["sub"].as_str())?.to_owned();
        let is_fit =
            issuer.method() == "key" && url.len() <= STATUS_URL_BYTES_MAX && hosted_at(&url).is_some();
        is_fit.then(|| Head { issuer, url, tag: tag_of(text), bytes: text.len() as u64, period: None })
    }

    /// Of a file that is where its URL says. Any member can upload another's list to a folder of her own.
    fn of_file(id: Id, bytes: &[u8]) -> Option<Head> {
        let head = Head::stated(std::str::from_utf8(bytes).ok()?)?;
        let (_, folder, name) = hosted_at(&head.url)?;
        (status_list_id(folder, name) == id).then_some(head)
    }

    fn id(&self) -> Id {
        Id::of(self.url.as_bytes())
    }

    fn key(&self) -> Vec<u8> {
        [issuer_key(&self.issuer), self.id().0.to_vec()].concat()
    }
}

fn issuer_key(issuer: &Did) -> Vec<u8> {
    Table::ListHead.key(&[&Id::of(issuer.as_str().as_bytes()).0])
}

fn copy_key(url: Id) -> Vec<u8> {
    Table::Mirrored.key(&[&url.0])
}

fn changes_key(hub: &PublicKey) -> Vec<u8> {
    Table::State.key(&[b"status changes of ", hub.as_bytes()])
}

fn count_change(storage: &mut dyn Storage, hub: &PublicKey) -> Result<()> {
    let count = storage.read::<u64>(&changes_key(hub))?.unwrap_or(0);
    storage.write(&changes_key(hub), &(count + 1), None)
}

fn heads(storage: &dyn Storage, issuers: &BTreeSet<Did>) -> Result<Vec<Head>> {
    let mut all = Vec::new();
    for issuer in issuers {
        let rows = storage.rows::<Head>(&issuer_key(issuer), MIRROR_ISSUER_LISTS_MAX)?;
        all.extend(rows.into_iter().map(|(_, head)| head));
    }
    all.truncate(MIRROR_HUB_LISTS_MAX);
    Ok(all)
}

pub(super) fn index(storage: &mut dyn Storage, file: Id, bytes: &[u8]) -> Result<()> {
    Head::of_file(file, bytes).map_or(Ok(()), |head| storage.write(&head.key(), &head, None))
}

pub(super) fn unindex(storage: &mut dyn Storage, file: Id, bytes: &[u8]) -> Result<()> {
    Head::of_file(file, bytes).map_or(Ok(()), |head| storage.remove(&head.key()).map(drop))
}

/// The copy of the list whose URL has this hash.
pub(super) fn text(storage: &dyn Storage, url: Id) -> Result<Option<String>> {
    storage.read(&copy_key(url))
}

pub(super) fn delete(storage: &mut dyn Storage, key: &[u8]) -> Result<()> {
    let Some(text) = storage.read::<String>(key)? else { return Ok(()) };
    storage.remove(key)?;
    if let Some(head) = Head::stated(&text) {
        storage.remove(&head.key())?;
    }
    storage.add_to_total(Table::Mirrored, -(text.len() as u64).cast_signed())
}

/// Keeps a copy that verifies and is later than the one held. Returns when it was signed.
///
/// Lists state whole seconds, so only the hub that hosts one can tell the order of two within a second.
fn keep(
    storage: &mut dyn Storage,
    now: Timestamp,
    head: Head,
    text: &str,
    is_from_host: bool,
) -> Result<Option<Timestamp>> {
    let (key, earlier) = (copy_key(head.id()), storage.read::<Head>(&head.key())?);
    let list = verify_copy(text, &head.url).filter(|list| list.issuer() == Some(&head.issuer));
    let Some((signed, until)) = list.and_then(|list| Some((list.as_of(), list.valid_until()?))) else {
        return Ok(None);
    };
    let (until, used) =
        (until.min(signed.plus_ms(HOSTED_STATUS_LIST_VALID_MS)), storage.total(Table::Mirrored)?);
    let is_taken = match earlier {
        Some(earlier) => {
            earlier.tag != head.tag
                && earlier.period.is_some_and(|(at, _)| at < signed || (at == signed && is_from_host))
                && used + head.bytes <= 2 * MIRROR_BYTES_MAX + earlier.bytes
        }
        None => !storage.contains(&key)? && used + head.bytes <= MIRROR_BYTES_MAX,
    };
    if !is_taken || until <= now || signed > now.plus_ms(CLOCK_SKEW_MAX_MS) {
        return Ok(None);
    }
    delete(storage, &key)?;
    storage.write(&key, &text, Some(until))?;
    storage.add_to_total(Table::Mirrored, head.bytes.cast_signed())?;
    let head = Head { period: Some((signed, until)), ..head };
    storage.write(&head.key(), &head, None)?;
    Ok(Some(signed))
}

#[doc(hidden)]
impl Hub {
    /// How often the lists of this hub's issuers have changed, or a partner has said that its own have.
    pub fn status_changes(&self, storage: &dyn Storage, hub: &PublicKey) -> Result<u64> {
        Ok(storage.read(&changes_key(hub))?.unwrap_or(0))
    }

    /// The lists that are held of a partner's issuers; `None` if it has no issuers.
    pub fn mirrored_tags(&self, storage: &dyn Storage, hub: &PublicKey) -> Result<Option<Vec<Tag>>> {
        let issuers = self.mirrored_issuers(storage, hub)?;
        let tags = Vec::from_iter(heads(storage, &issuers)?.iter().map(|head| head.tag));
        Ok((!issuers.is_empty()).then_some(tags))
    }

    /// Takes a page of the lists of a partner's issuers. Returns the URL, the date and the text of each that is kept.
    pub fn mirror_lists(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        hub: &PublicKey,
        sender: &PublicKey,
        lists: Vec<String>,
    ) -> Result<Vec<(String, Timestamp, String)>> {
        let Some(partner) = partners::followed(storage, hub)? else { return Ok(Vec::new()) };
        let site = partner.address.url.filter(|url| Some(url) != self.settings.address.url.as_ref());
        let issuers = self.mirrored_issuers(storage, hub)?;
        let held = heads(storage, &issuers)?;
        let (mut count, mut bytes) = (held.len(), held.iter().map(|head| head.bytes).sum::<u64>());
        let mut kept = Vec::new();
        for text in lists.into_iter().take(MIRROR_PAGE_MAX) {
            let Some(head) = Head::stated(&text).filter(|head| issuers.contains(&head.issuer)) else {
                continue;
            };
            let is_at_site = hosted_at(&head.url).map(|(origin, ..)| origin) == site.as_deref();
            if !storage.contains(&head.key())? {
                (count, bytes) = (count + 1, bytes + head.bytes);
                let of_issuer =
                    storage.rows::<Head>(&issuer_key(&head.issuer), MIRROR_ISSUER_LISTS_MAX)?.len();
                let has_room = of_issuer < MIRROR_ISSUER_LISTS_MAX
                    && count <= MIRROR_HUB_LISTS_MAX
                    && bytes <= MIRROR_HUB_BYTES_MAX;
                if !is_at_site || !has_room || self.settings.is_disk_low {
                    continue;
                }
            }
            let url = head.url.clone();
            let signed = keep(storage, now, head, &text, is_at_site && sender == hub)?;
            kept.extend(signed.map(|signed| (url, signed, text)));
        }
        Ok(kept)
    }

    /// The members with a published claim that soon stops verifying, each with its issuer's name and that instant.
    pub fn ending_statuses(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        member: Option<PublicKey>,
    ) -> Result<Vec<(PublicKey, String, Timestamp)>> {
        let ending = self.ending_issuers(storage, now)?;
        let (mut views, mut found) = (Vec::from_iter(member), BTreeSet::new());
        if ending.is_empty() {
            return Ok(Vec::new());
        } else if member.is_none() {
            let accounts = storage.rows::<Account>(&Table::Mailbox.key(&[]), ALL)?;
            views.extend(accounts.iter().filter(|(_, one)| one.recipient.is_some()).map(|(_, one)| one.view));
        }
        for view in views {
            let Some(lease) = deposits::lease_at(storage, now, &view)? else { continue };
            for claim in lease.body().content().claims() {
                if let Some((name, end)) = claim.backing().and_then(|backing| ending.get(&backing.issuer))
                    && !licence::is_statutory(claim.skill())
                {
                    found.insert((view, name.clone(), *end));
                }
            }
        }
        Ok(found.into_iter().collect())
    }

    /// The issuers whose lists are not renewed, and whose last list expires soon.
    fn ending_issuers(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
    ) -> Result<BTreeMap<Did, (String, Timestamp)>> {
        let (mut silent, mut ending) = (BTreeMap::new(), BTreeMap::<Did, (String, Timestamp)>::new());
        for (_, head) in storage.rows::<Head>(&Table::ListHead.key(&[]), ALL)? {
            if let Some((_, until)) =
                head.period.filter(|(signed, _)| now.since_ms(*signed) >= STATUS_LIST_STALE_MS)
            {
                let last = silent.entry(head.issuer).or_insert(until);
                *last = until.max(*last);
            }
        }
        silent.retain(|_, end| now < *end && *end <= now.plus_ms(DATED_STATUS_WARNING_MS));
        if silent.is_empty() {
            return Ok(ending);
        }
        for (hub, _) in self.directory_times(storage)? {
            let Some(directory) = self.directory(storage, &hub)? else { continue };
            for (issuer, entry) in directory.body().recognised().iter().filter(|(_, entry)| !entry.distrusted)
            {
                if let Some(until) = silent.get(issuer) {
                    let name = entry.name.clone().unwrap_or_else(|| issuer.to_string());
                    ending.entry(issuer.clone()).or_insert((name, *until));
                }
            }
        }
        Ok(ending)
    }

    /// The issuers that a hub recognises, without those that it or this hub has barred.
    fn mirrored_issuers(&self, storage: &dyn Storage, hub: &PublicKey) -> Result<BTreeSet<Did>> {
        let Some(theirs) = self.directory(storage, hub)? else { return Ok(BTreeSet::new()) };
        let (recognised, own) = (theirs.body().recognised(), self.directory(storage, &self.node.public())?);
        let is_barred =
            |did: &Did| own.iter().chain([&theirs]).any(|one| one.body().blocklist.barred.contains(did));
        let counted = recognised.iter().filter(|(did, entry)| !entry.distrusted && !is_barred(did));
        Ok(counted.map(|(did, _)| did.clone()).collect())
    }

    pub(super) fn serve_status_lists(
        &self,
        storage: &mut dyn Storage,
        signer: &PublicKey,
        wanted: &ListsWanted,
    ) -> Result<Response, Failure> {
        require(wanted.held.len() <= 2 * MIRROR_HUB_LISTS_MAX, Denial::Illegal)?;
        let is_partner = partners::followed(storage, signer)?.is_some();
        require(is_partner || self.settings.board, Denial::NotMember)?;
        if is_partner && wanted.changed {
            count_change(storage, signer)?;
        }
        let (held, issuers) =
            (BTreeSet::from_iter(wanted.held.iter().copied()), self.mirrored_issuers(storage, &wanted.hub)?);
        let (mut lists, mut bytes) = (Vec::new(), 0);
        for head in heads(storage, &issuers)?.into_iter().filter(|head| !held.contains(&head.tag)) {
            bytes += head.bytes;
            if lists.len() == MIRROR_PAGE_MAX || bytes > MIRROR_PAGE_BYTES_MAX as u64 {
                return Ok(Response::StatusLists { lists, more: true });
            }
            lists.extend(match hosted_at(&head.url).filter(|_| head.period.is_none()) {
                Some((_, folder, name)) => self.status_list(storage, folder, name)?,
                None => text(storage, head.id())?,
            });
        }
        Ok(Response::StatusLists { lists, more: false })
    }

    /// An issuer that has moved here from a partner still signs for its old URLs, and so renews their copies.
    pub(super) fn note_uploaded_list(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        bytes: &[u8],
        is_news: bool,
    ) -> Result<()> {
        let (text, own) = (String::from_utf8_lossy(bytes), self.node.public());
        let Some(head) = Head::stated(&text) else { return Ok(()) };
        if is_news && self.mirrored_issuers(storage, &own)?.contains(&head.issuer) {
            count_change(storage, &own)?;
        }
        if storage.contains(&copy_key(head.id()))? {
            keep(storage, now, head, &text, false)?;
        }
        Ok(())
    }
}
