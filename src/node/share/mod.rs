//! Shares: where this home's links are served, what its hubs lack of them, and what its own site shows.

pub mod api;
pub(crate) mod portfolio;

use std::collections::BTreeMap;

use knackmesh_protocol::{
    hub::rules::{Hub, Settings},
    id::{Id, NodeId},
    limits::{
        CHECK_LINK_RENEWAL_MS, FOLDER_PAGE_MAX, HOSTED_STATUS_LIST_VALID_MS, SHARE_BYTES_MAX,
        SHARE_TTL_MAX_MS, STATUS_LIST_STALE_MS, STATUS_LIST_VALID_MS, UPLOADS_AT_ONCE_MAX,
    },
    peer::Identity,
    share::{ControlKey, FolderKey, ShareKey, Upload, Uploaded, status_list_id},
    time::Timestamp,
};

use crate::{
    api::{
        Error, Exit,
        carried::Cbor,
        share::{CheckLink, DueUploads, FolderHub, LinkState, MovedShares, ShareSite},
    },
    clock::now,
    hub_settings::HubSettings,
    issuer::issuance::is_status_url,
    open_home::OpenHome,
    store::{
        StoreError,
        records::{self, Key},
        shares::{Replaced, ShareRecord},
    },
    verify::status_stub,
    wallet_settings::{STATUS_PATH, WalletSettings},
};

/// How the audience in the consent record of a portfolio begins.
pub(super) const READERS: &str = "readers of portfolio";
const HUBS: Key<Vec<FolderHub>> = records::FOLDER_HUBS.of();
/// How often a status list that has not changed is signed again.
const LIST_RENEWAL_MS: u64 = 24 * 3600 * 1000;

/// `None` for a portfolio that is only a file.
pub(super) fn link_of(record: &ShareRecord) -> Option<CheckLink> {
    let key = record.control.key();
    let state = match (record.text.is_some() && now() < record.until, record.is_due) {
        (true, true) => LinkState::Pending,
        (true, false) => LinkState::Active,
        (false, true) => LinkState::Ending,
        (false, false) => LinkState::Ended,
    };
    Some(CheckLink {
        url: key.link(record.site.as_ref()?),
        number: key.to_string(),
        state,
        is_barred: record.is_barred,
    })
}

/// The record without its document.
fn ended(record: ShareRecord) -> ShareRecord {
    let status = record.text.as_deref().and_then(status_stub).or(record.status);
    ShareRecord { text: None, status, recipient: None, ..record }
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// The home's own site, else the first of its hubs that is known to keep folders, else the hubs to ask.
    pub(crate) fn share_site(&self) -> Result<Result<ShareSite, Vec<FolderHub>>, Error> {
        let of_hub = HubSettings::load(&self.home)?.filter(|hub| hub.https.is_some()).and_then(|hub| hub.url);
        let own = WalletSettings::load(&self.home)?.map(|wallets| wallets.url).or(of_hub);
        if let Some(origin) = own.filter(|origin| is_status_url(origin)) {
            return Ok(Ok(ShareSite { status_url: format!("{origin}{STATUS_PATH}"), origin, hub: None }));
        }
        let used = self.used_hubs()?.into_iter().filter(|one| !one.is_lost).map(|one| (one.hub, true));
        let hubs: Vec<FolderHub> = used
            .chain(self.joined_hubs()?.into_iter().map(|one| (one.hub, false)))
            .filter_map(|(hub, is_member)| Some(FolderHub { origin: hub.url.clone()?, hub, is_member }))
            .filter(|one| is_status_url(&one.origin))
            .collect();
        let known: Vec<FolderHub> = self.store.get(HUBS)?.unwrap_or_default();
        let is_known = |one: &&FolderHub| {
            known.iter().any(|old| old.hub.node == one.hub.node && old.origin == one.origin)
        };
        Ok(match hubs.iter().find(is_known) {
            Some(FolderHub { hub, origin, .. }) => Ok(ShareSite {
                status_url: self.folder_key(&hub.node).status_url(origin),
                origin: origin.clone(),
                hub: Some(hub.node.clone()),
            }),
            None => Err(hubs),
        })
    }

    fn folder_key(&self, hub: &NodeId) -> FolderKey {
        let Identity { root, view, .. } = &self.identity;
        FolderKey::new(self.home.folder_secret(root, view), hub)
    }

    /// Those that the home has left too, since their links go on working.
    #[operation(name = ListFolderHubs)]
    pub(crate) fn folder_hubs(&self) -> Result<Vec<FolderHub>, Error> {
        let mut hubs: Vec<FolderHub> = self.store.get(HUBS)?.unwrap_or_default();
        for one in &mut hubs {
            if let Some(used) = self.used_hubs()?.into_iter().find(|used| used.hub.node == one.hub.node) {
                (one.hub, one.is_member) = (used.hub, true);
            } else if let Some(joined) =
                self.joined_hubs()?.into_iter().find(|joined| joined.hub.node == one.hub.node)
            {
                (one.hub, one.is_member) = (joined.hub, false);
            }
        }
        Ok(hubs)
    }

    #[operation(role = Staff)]
    pub(crate) fn add_folder_hub(&self, hub: FolderHub) -> Result<(), Error> {
        let mut hubs = self.folder_hubs()?;
        if hubs.iter().any(|old| old.hub.node == hub.hub.node && old.origin != hub.origin) {
            for record in self.store.shares().of_hub(&hub.hub.node)? {
                self.store.shares().put(&ShareRecord { site: Some(hub.origin.clone()), ..record })?;
            }
        }
        hubs.retain(|old| old.hub.node != hub.hub.node);
        hubs.push(hub);
        Ok(self.store.put(HUBS, &hubs)?)
    }

    /// Gives the present site the links and status lists of every hub that the home has left.
    #[operation(Computer, role = Staff)]
    pub(crate) fn move_shares(&self) -> Result<MovedShares, Error> {
        let hint = "join another hub first: `knack join LINK`";
        let site = self
            .share_site()?
            .map_err(|_| Error::new(Exit::Refused, "this home has no site for its links", hint))?;
        let present: Vec<NodeId> = (self.used_hubs()?.into_iter().map(|one| one.hub.node))
            .chain(self.joined_hubs()?.into_iter().map(|one| one.hub.node))
            .collect();
        let (kept, left): (Vec<_>, Vec<_>) =
            self.folder_hubs()?.into_iter().partition(|one| present.contains(&one.hub.node));
        let mut moved = MovedShares {
            origin: site.origin.clone(),
            status_url: site.status_url,
            from: Vec::new(),
            links: 0,
        };
        for FolderHub { hub, origin, .. } in left {
            for record in self.store.shares().of_hub(&hub.node)? {
                let is_open = record.text.is_some();
                let (is_due, hub) = (is_open && site.hub.is_some(), site.hub.clone());
                self.store.shares().put(&ShareRecord {
                    site: Some(site.origin.clone()),
                    hub,
                    is_due,
                    ..record
                })?;
                moved.links += usize::from(is_open);
            }
            if let Some(heir) = &site.hub {
                self.store.put(
                    &records::MOVED_FOLDERS.at(heir),
                    &[self.folders_at(heir)?, self.folders_at(&hub.node)?].concat(),
                )?;
            }
            moved.from.push(origin);
        }
        self.store.put(HUBS, &kept)?;
        Ok(moved)
    }

    /// The folders that are named in the status lists which a hub serves: its own, and those that moved there.
    fn folders_at(&self, hub: &NodeId) -> Result<Vec<String>, StoreError> {
        Ok(self
            .store
            .get(&records::MOVED_FOLDERS.at(hub))?
            .unwrap_or_else(|| vec![self.folder_key(hub).name()]))
    }

    /// The folder at this home's hub that holds a share; `None` for one of the home's own.
    #[operation(name = GetShareFolder, Computer)]
    pub(crate) fn folder_of_share(&self, key: &str) -> Result<Option<String>, Error> {
        let Ok(key) = key.parse::<ShareKey>() else { return Ok(None) };
        Ok(self.hub_rules().folder_of_share(&self.store.mailboxes(), key.id())?)
    }

    /// Keeps a signed document as a share at `site`, or as a file without one.
    pub(super) fn add_share(
        &self,
        (control, text): (ControlKey, String),
        site: Option<ShareSite>,
        until: Timestamp,
        portfolio: Option<Vec<String>>,
    ) -> Result<ShareRecord, Error> {
        let (site, hub) = site.map_or((None, None), |site| (Some(site.origin), site.hub));
        let record = ShareRecord {
            control,
            site,
            is_due: hub.is_some(),
            hub,
            text: Some(text),
            status: None,
            recipient: None,
            created: now(),
            until,
            portfolio,
            replaced: None,
            successor: None,
            is_barred: false,
        };
        self.store.shares().put(&record)?;
        Ok(record)
    }

    /// Gives the check links that end next their whole lifetime again, and returns their new end.
    #[operation(name = RenewCheckLinks, Computer, role = Issuer, logs = "renewed")]
    pub(crate) fn extend_check_links(&self) -> Result<Timestamp, Error> {
        let (shares, until) = (self.store.shares(), now().plus_ms(SHARE_TTL_MAX_MS));
        let last = now().plus_ms(CHECK_LINK_RENEWAL_MS);
        while let Some(record) = shares.check_links_after(now(), 1)?.pop().filter(|one| one.until <= last) {
            shares.put(&ShareRecord { until, is_due: record.hub.is_some(), ..record })?;
        }
        Ok(until)
    }

    /// The roll's confirmations have no expiry, so their lists bound the error if this home stops.
    pub(super) fn hosted_list_valid_ms(&self) -> Result<u64, StoreError> {
        Ok(if self.store.roll().is_empty()? { HOSTED_STATUS_LIST_VALID_MS } else { STATUS_LIST_VALID_MS })
    }

    /// The sites that have missed several renewals of a status list, and when that list expires.
    pub(super) fn stale_lists(&self) -> Result<Vec<(String, Timestamp)>, Error> {
        let mut stale = Vec::new();
        for FolderHub { hub, origin, .. } in self.folder_hubs()? {
            let uploaded = self.store.get(&records::UPLOADED_LISTS.at(&hub.node))?.unwrap_or_default();
            let oldest = uploaded.values().map(|(_, at)| *at).min();
            if let Some(at) = oldest.filter(|at| now().since_ms(*at) >= STATUS_LIST_STALE_MS) {
                stale.push((origin, at.plus_ms(self.hosted_list_valid_ms()?)));
            }
        }
        Ok(stale)
    }

    /// Deletes the document of an own share.
    pub(super) fn end_own_share(&self, record: ShareRecord) -> Result<(), StoreError> {
        let is_due = record.hub.is_some() && (record.is_due || record.text.is_some());
        self.store.expedite();
        self.store.shares().put(&ShareRecord { is_due, ..ended(record) })
    }

    /// Ends a share that a hub's operator has switched off, and those that took its place before this home knew.
    fn bar_share(&self, hub: &NodeId, id: Id) -> Result<(), StoreError> {
        let shares = self.store.shares();
        let mut next = shares.get(id)?.filter(|record| record.hub.as_ref() == Some(hub));
        while let Some(record) = next.filter(|record| !record.is_barred) {
            next = record.successor.map(|id| shares.get(id)).transpose()?.flatten();
            let is_due = record.id() != id && record.hub.is_some();
            shares.put(&ShareRecord { is_barred: true, is_due, ..ended(record) })?;
        }
        Ok(())
    }

    /// As much as one order holds. Changed lists go alone and first, so that a full folder holds no revocation up.
    #[operation(name = ListDueUploads, role = Staff)]
    pub(crate) fn due_uploads(&mut self, hub: &NodeId) -> Result<DueUploads, Error> {
        let uploaded = self.store.get(&records::UPLOADED_LISTS.at(hub))?.unwrap_or_default();
        let is_current = |name: &str, digest: Id| {
            uploaded.get(name).is_some_and(|(known, at)| {
                *known == digest && now().unix_ms().abs_diff(at.unix_ms()) < LIST_RENEWAL_MS
            })
        };
        let mut due = DueUploads::default();
        if let Some((digest, list)) =
            self.next_hosted_list(&self.folders_at(hub)?, is_current, &mut due.outdated)?
        {
            due.lists.push((list.name.clone(), digest));
            due.uploads.push(Cbor(Upload::StatusList { name: list.name, text: list.text }));
            return Ok(due);
        }
        let mut room = SHARE_BYTES_MAX;
        for record in self.store.shares().due(hub, UPLOADS_AT_ONCE_MAX / 2)? {
            let (id, until) = (record.id(), record.until);
            let sealed = record.text.and_then(|text| record.control.key().seal(&text));
            let status = record.status.and_then(|stub| record.control.key().seal(&stub));
            let recipient = record.recipient.and_then(|address| record.control.seal_address(&address));
            let bytes = sealed.as_ref().or(status.as_ref()).map_or(0, Vec::len);
            let Some(left) = room.checked_sub(bytes) else { break };
            room = left.saturating_sub(recipient.as_ref().map_or(0, Vec::len));
            due.shares.push((id, sealed.is_none()));
            let upload = match (sealed, record.replaced) {
                (None, _) => status.map_or(Upload::End(id), |sealed| Upload::Retire { id, sealed }),
                (Some(sealed), None) => Upload::Share { id, sealed, until },
                (Some(sealed), Some(replaced)) => {
                    due.replaced.push(replaced);
                    Upload::Replace { id, sealed, until }
                }
            };
            let uploads = [Some(upload), recipient.map(|sealed| Upload::Recipient { id, sealed })];
            due.uploads.extend(uploads.into_iter().flatten().map(Cbor));
        }
        Ok(due)
    }

    /// Each share with whether it was uploaded as ended.
    #[operation(role = Staff)]
    pub(crate) fn note_uploaded(
        &self,
        hub: NodeId,
        shares: Vec<(Id, bool)>,
        lists: Vec<(String, Id)>,
        replaced: Option<Vec<Replaced>>,
    ) -> Result<(), Error> {
        for (id, is_ended) in shares {
            // A document that was replaced during the upload stays due.
            let current = self.store.shares().get(id)?.and_then(|record| record.replaced);
            if is_ended || current.is_none_or(|one| replaced.as_ref().is_none_or(|sent| sent.contains(&one)))
            {
                self.store.shares().set_due(id, is_ended, false)?;
            }
        }
        let mut uploaded = self.store.get(&records::UPLOADED_LISTS.at(&hub))?.unwrap_or_default();
        uploaded.extend(lists.into_iter().map(|(name, digest)| (name, (digest, now()))));
        Ok(self.store.set_muted(&records::UPLOADED_LISTS.at(&hub), &uploaded)?)
    }

    /// Compares a page of a hub's folder with what the hub should have.
    ///
    /// Takes over what was ended at the hub, and makes due what the hub has lost.
    #[operation(role = Staff)]
    pub(crate) fn compare_folder(
        &self,
        hub: NodeId,
        after: Option<Id>,
        entries: Vec<Uploaded>,
    ) -> Result<(), Error> {
        let last = entries
            .last()
            .filter(|_| entries.len() >= FOLDER_PAGE_MAX)
            .map_or(Id([u8::MAX; 32]), |one| one.id);
        entries.iter().filter(|one| one.barred).try_for_each(|one| self.bar_share(&hub, one.id))?;
        let there: BTreeMap<Id, bool> = entries.into_iter().map(|one| (one.id, one.ended)).collect();
        let shares = self.store.shares();
        for (id, is_ended) in shares.at_hub(&hub, (after, last), now())? {
            match (is_ended, there.get(&id)) {
                (false, Some(true)) => {
                    let ended =
                        shares.get(id)?.map(|record| ShareRecord { is_due: false, ..self::ended(record) });
                    ended.iter().try_for_each(|record| shares.put(record))?;
                }
                (false, None) | (true, Some(false)) => shares.set_due(id, is_ended, true)?,
                _ => {}
            }
        }
        let mut uploaded = self.store.get(&records::UPLOADED_LISTS.at(&hub))?.unwrap_or_default();
        let (folder, before) = (self.folder_key(&hub).name(), uploaded.len());
        uploaded.retain(|name, _| {
            let id = status_list_id(&folder, name);
            Some(id) <= after || id > last || there.contains_key(&id)
        });
        if uploaded.len() < before {
            self.store.put(&records::UPLOADED_LISTS.at(&hub), &uploaded)?;
        }
        Ok(())
    }

    /// A share that this home's site serves: its own, or a member's. `key` is a `ShareKey`.
    #[operation(Computer)]
    pub(crate) fn open_share(&self, key: &str) -> Result<Option<String>, Error> {
        let Ok(key) = key.parse::<ShareKey>() else { return Ok(None) };
        if let Some(own) = self.served_share(key)? {
            return Ok(own.text.filter(|_| now() < own.until));
        }
        let sealed = self.hub_rules().share(&self.store.mailboxes(), now(), key.id())?;
        Ok(sealed.and_then(|sealed| key.open(&sealed)))
    }

    /// What stays of a certificate's share once it is ended.
    ///
    /// The status entries of a certificate whose link was ended.
    #[operation(Computer)]
    pub(crate) fn open_ended_share(&self, key: &str) -> Result<Option<String>, Error> {
        let Ok(key) = key.parse::<ShareKey>() else { return Ok(None) };
        if let Some(own) = self.served_share(key)? {
            return Ok(own.status.filter(|_| now() < own.until));
        }
        let sealed = self.hub_rules().retired_share(&self.store.mailboxes(), now(), key.id())?;
        Ok(sealed.and_then(|sealed| key.open(&sealed)))
    }

    /// The address behind a personal link of this home's site, if its certificate has one.
    pub(super) fn share_recipient(&self, control: ControlKey) -> Result<Option<String>, Error> {
        if let Some(own) = self.served_share(control.key())? {
            return Ok(own.recipient);
        }
        let sealed = self.hub_rules().share_recipient(&self.store.mailboxes(), control.key().id())?;
        Ok(sealed.and_then(|sealed| control.open_address(&sealed)))
    }

    #[operation]
    pub(crate) fn end_share(&mut self, key: &str) -> Result<bool, Error> {
        let Ok(key) = key.parse::<ShareKey>() else { return Ok(false) };
        if let Some(own) = self.served_share(key)? {
            return Ok(self.end_own_share(own).map(|()| true)?);
        }
        let stub = self.open_share(&key.to_string())?.as_deref().and_then(status_stub);
        let sealed = stub.and_then(|stub| key.seal(&stub)).unwrap_or_default();
        let mut table = self.store.mailboxes();
        let is_known = self.hub_rules().retire_share(&mut table, key.id(), sealed)?;
        table.commit()?;
        self.tend_log();
        Ok(is_known)
    }

    #[operation(name = GetHostedStatusList, Computer)]
    pub(crate) fn hosted_status_list(&self, folder: &str, name: &str) -> Result<Option<String>, Error> {
        Ok(self.hub_rules().status_list(&self.store.mailboxes(), folder, name)?)
    }

    fn served_share(&self, key: ShareKey) -> Result<Option<ShareRecord>, StoreError> {
        Ok(self.store.shares().get(key.id())?.filter(|record| record.site.is_some() && record.hub.is_none()))
    }

    /// Reading and ending shares depends on no setting of the hub, and on nothing that it keeps in memory.
    pub(super) fn hub_rules(&self) -> Hub {
        let address = knackmesh_protocol::hub::HubAddress::of(self.identity.node_id.clone());
        Hub::new(self.identity.node.clone(), Settings::new(address))
    }

    /// The site, or else the hubs that could become it.
    #[operation(role = Staff)]
    fn get_share_site(&mut self) -> Result<Option<Result<ShareSite, Vec<FolderHub>>>, Error> {
        self.share_site().map(Some)
    }
}

fn not_found(id: &str) -> Error {
    let message = format!("this home has no portfolio {}", knackmesh_protocol::text::shown(id));
    Error::new(Exit::Failed, message, "see `knack credential portfolio list`")
        .with_code(crate::api::Code::SHARE_NOT_FOUND)
}
