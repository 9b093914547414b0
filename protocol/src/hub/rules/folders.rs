//! Folders: the shares and status lists that a hub serves for its members.
//!
//! A folder outlasts its owner's mailbox, because printed certificates name the hub. Whoever has its key can still revoke and end.

use serde::{Deserialize, Serialize};

use super::{
    Failure, Hub, MailEvent, Result, mail,
    mailboxes::Account,
    node_key, require,
    restoration::{Replay, kind},
    tables::{ALL, Table},
};
use crate::{
    credential::{
        Credential,
        status::{StatusList, StatusListError},
    },
    did::{Documents, page::KeyPage},
    hub::{
        request::{Denial, Response},
        storage::Storage,
    },
    id::{Id, NodeId},
    key::PublicKey,
    limits::{
        FOLDER_BYTES_MAX, FOLDER_PAGE_MAX, HOSTED_STATUS_LIST_BYTES_MAX, MAIL_CODES_PER_DAY, SHARE_BYTES_MAX,
        SHARE_STATUS_BYTES_MAX, SHARE_TTL_MAX_MS, UPLOADS_AT_ONCE_MAX,
    },
    share::{FolderKey, Upload, Uploaded, status_list_id},
    time::Timestamp,
    wire,
};

/// What the rows of a file count for besides its bytes.
const ROW_BYTES: u64 = 256;

#[derive(Serialize, Deserialize)]
struct File {
    folder: String,
    id: Id,
    /// Empty once a share is ended.
    #[serde(with = "wire::bytes")]
    bytes: Vec<u8>,
    until: Timestamp,
    /// What stays of an ended certificate: its encrypted status entries.
    #[serde(default, with = "wire::bytes", skip_serializing_if = "Vec::is_empty")]
    status: Vec<u8>,
    /// The encrypted address of a certificate's recipient, until its share is ended.
    #[serde(default, with = "wire::bytes", skip_serializing_if = "Vec::is_empty")]
    recipient: Vec<u8>,
    /// Whether the operator has ended it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_barred: bool,
}

/// Apart by kind, so that nobody can take the place of another's status list with a share.
#[derive(Clone, Copy)]
enum Kind {
    Share = 0,
    StatusList = 1,
}

fn file_key(kind: Kind, id: Id) -> Vec<u8> {
    Table::File.key(&[&[kind as u8], &id.0])
}

fn folder_key(folder: &str) -> Vec<u8> {
    Table::Folder.key(&[folder.as_bytes()])
}

fn entry_key(folder: &str, id: Id) -> Vec<u8> {
    Table::FolderEntry.key(&[folder.as_bytes(), &id.0])
}

fn owner_key(owner: &NodeId) -> Vec<u8> {
    Table::FolderOwner.key(&[&node_key(owner)])
}

/// A token's payload, unverified.
pub(super) fn claims(text: &str) -> Option<serde_json::Value> {
    serde_json::from_slice(&crate::jose::decode(text.split('.').nth(1)?)?).ok()
}

/// The encoded entries of a status list, as a credential or a token.
fn entries(bytes: &[u8]) -> Option<String> {
    let text = std::str::from_utf8(bytes).ok()?;
    let list: serde_json::Value = serde_json::from_str(text).ok().or_else(|| claims(text))?;
    list["credentialSubject"]["encodedList"]
        .as_str()
        .or(list["status_list"]["lst"].as_str())
        .map(str::to_owned)
}

/// Whether two status lists have the same entries, although they were signed at different times.
fn says_the_same(one: &[u8], other: &[u8]) -> bool {
    entries(one).is_some_and(|one| Some(one) == entries(other))
}

/// A purpose, then a series and a number: never the name of a DID document or of a well-known file.
fn is_list_name(name: &str) -> bool {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || c == '-';
    name.split_once('-').is_some_and(|(purpose, rest)| {
        ["revocation", "suspension", "token", "copy"].contains(&purpose)
            && rest.len() <= 80
            && rest.chars().all(is_plain)
    })
}

/// Whether a text has entries, and no verifier would take a key from it.
fn has_form_of_list(text: &str) -> bool {
    entries(text.as_bytes()).is_some() && KeyPage::read(text, "https://hub.example/status/list").is_err()
}

/// A list that verifies. The hub cannot resolve a `did:web` here, so that one's signature is left to verifiers.
fn is_status_list(text: &str) -> bool {
    let token = claims(text).filter(|claims| claims["status_list"].is_object()).unwrap_or_default();
    let own_url = token["sub"].as_str().map(|url| (url, Timestamp::EPOCH));
    has_form_of_list(text)
        && match StatusList::verify(text, own_url, &Documents::default()) {
            Ok(_) => true,
            Err(StatusListError::Unverified(_)) => {
                let issuer = Credential::parse(text).ok().map(|list| list.issuer().to_owned());
                let stated = [issuer.as_deref(), token["iss"].as_str()];
                stated.into_iter().flatten().any(|issuer| issuer.starts_with("did:web:"))
            }
            Err(_) => false,
        }
}

fn count(storage: &mut dyn Storage, file: &File, sign: i64) -> Result<()> {
    let bytes = ROW_BYTES + (file.bytes.len() + file.status.len() + file.recipient.len()) as u64;
    let (key, change) = (folder_key(&file.folder), sign * bytes.cast_signed());
    match storage.read::<u64>(&key)?.unwrap_or(0).saturating_add_signed(change) {
        0 => _ = storage.remove(&key)?,
        bytes => storage.write(&key, &bytes, None)?,
    }
    storage.add_to_total(Table::File, change)
}

fn put(storage: &mut dyn Storage, kind: Kind, file: &File) -> Result<()> {
    let key = file_key(kind, file.id);
    delete(storage, &key)?;
    storage.write(&key, file, Some(file.until))?;
    storage.write(
        &entry_key(&file.folder, file.id),
        &Uploaded { id: file.id, ended: file.bytes.is_empty(), barred: file.is_barred },
        None,
    )?;
    if matches!(kind, Kind::StatusList) {
        super::mirror::index(storage, file.id, &file.bytes)?;
    }
    count(storage, file, 1)
}

pub(super) fn delete(storage: &mut dyn Storage, key: &[u8]) -> Result<()> {
    let Some(file) = storage.read::<File>(key)? else { return Ok(()) };
    storage.remove(key)?;
    storage.remove(&entry_key(&file.folder, file.id))?;
    if key == file_key(Kind::StatusList, file.id) {
        super::mirror::unindex(storage, file.id, &file.bytes)?;
    }
    count(storage, &file, -1)
}

/// Deletes the files of the folders whose names begin with `folder`. Ended shares stay ended.
fn clear(storage: &mut dyn Storage, folder: &str) -> Result<()> {
    for (_, entry) in storage.rows::<Uploaded>(&Table::FolderEntry.key(&[folder.as_bytes()]), ALL)? {
        if !entry.ended {
            delete(storage, &file_key(Kind::Share, entry.id))?;
            delete(storage, &file_key(Kind::StatusList, entry.id))?;
        }
    }
    Ok(())
}

pub(super) fn clear_all(storage: &mut dyn Storage) -> Result<()> {
    clear(storage, "")
}

/// Deletes the folder of an owner whom the operator removes.
pub(super) fn remove_of(storage: &mut dyn Storage, owner: &NodeId) -> Result<()> {
    let Some(folder) = storage.read::<String>(&owner_key(owner))? else { return Ok(()) };
    for (_, entry) in storage.rows::<Uploaded>(&Table::FolderEntry.key(&[folder.as_bytes()]), ALL)? {
        delete(storage, &file_key(Kind::Share, entry.id))?;
        delete(storage, &file_key(Kind::StatusList, entry.id))?;
    }
    storage.remove(&owner_key(owner)).map(drop)
}

pub(super) fn name_of(storage: &dyn Storage, owner: &NodeId) -> Result<Option<String>> {
    storage.read(&owner_key(owner))
}

pub(super) fn assign(storage: &mut dyn Storage, now: Timestamp, owner: &NodeId, folder: &str) -> Result<()> {
    storage.write(&owner_key(owner), &folder, Some(now.plus_ms(SHARE_TTL_MAX_MS)))
}

/// Whether a folder has neither a file nor an owner.
pub(super) fn is_unused(storage: &dyn Storage, folder: &str) -> Result<bool> {
    Ok(!storage.contains(&folder_key(folder))?
        && storage.rows::<String>(&Table::FolderOwner.key(&[]), ALL)?.iter().all(|(_, own)| own != folder))
}

/// Moves the shares, ended ones too. Status lists stay, since their URLs name the folder.
pub(super) fn move_shares(storage: &mut dyn Storage, from: &str, to: &str) -> Result<()> {
    for (_, entry) in storage.rows::<Uploaded>(&Table::FolderEntry.key(&[from.as_bytes()]), ALL)? {
        let file = storage.read::<File>(&file_key(Kind::Share, entry.id))?;
        if let Some(file) = file.filter(|file| file.folder == from) {
            put(storage, Kind::Share, &File { folder: to.to_owned(), ..file })?;
        }
    }
    Ok(())
}

pub(super) fn list(storage: &dyn Storage, key: &FolderKey, after: Option<Id>) -> Result<Response> {
    let folder = key.name();
    let (prefix, after) =
        (Table::FolderEntry.key(&[folder.as_bytes()]), after.map(|id| entry_key(&folder, id)));
    let rows = storage.rows_after::<Uploaded>(&prefix, after.as_deref(), FOLDER_PAGE_MAX)?;
    Ok(Response::Folder(rows.into_iter().map(|(_, entry)| entry).collect()))
}

/// A status list that an upload has stored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredList {
    /// Where the hub's site serves it.
    pub path: String,
    /// As its issuer signed it.
    pub text: String,
    /// Whether it replaces one with other entries.
    pub is_changed: bool,
}

impl Hub {
    /// The encrypted document of a share, unless it was ended or has expired.
    pub fn share(&self, storage: &dyn Storage, now: Timestamp, id: Id) -> Result<Option<Vec<u8>>> {
        let file = storage.read::<File>(&file_key(Kind::Share, id))?;
        Ok(file.filter(|file| now < file.until && !file.bytes.is_empty()).map(|file| file.bytes))
    }

    /// The owner and the end of each share that ends by `until`: of one member, or of all who have an address.
    #[doc(hidden)]
    pub fn ending_shares(
        &self,
        storage: &dyn Storage,
        member: Option<PublicKey>,
        until: Timestamp,
    ) -> Result<Vec<(PublicKey, Timestamp)>> {
        let (mut views, mut found) = (Vec::from_iter(member), Vec::new());
        if member.is_none() {
            let accounts = storage.rows::<Account>(&Table::Mailbox.key(&[]), ALL)?;
            views.extend(accounts.iter().filter(|(_, one)| one.recipient.is_some()).map(|(_, one)| one.view));
        }
        for view in views {
            let Some(folder) = storage.read::<String>(&owner_key(&NodeId::of(&view)))? else { continue };
            for (_, entry) in
                storage.rows::<Uploaded>(&Table::FolderEntry.key(&[folder.as_bytes()]), FOLDER_PAGE_MAX)?
            {
                let file = storage.read::<File>(&file_key(Kind::Share, entry.id))?;
                found.extend(
                    file.filter(|file| !entry.ended && file.until <= until).map(|file| (view, file.until)),
                );
            }
        }
        Ok(found)
    }

    /// Queues a warning that something of a member ends, and says whether she has an address.
    #[doc(hidden)]
    pub fn warn_member(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        view: &PublicKey,
        digest: Id,
        event: MailEvent,
    ) -> Result<bool> {
        mail::queue(storage, now, view, &format!("ending {}", digest.short()), event)
    }

    /// The encrypted address that a share's personal link needs a proof of.
    #[doc(hidden)]
    pub fn share_recipient(&self, storage: &dyn Storage, id: Id) -> Result<Option<Vec<u8>>> {
        let file = storage.read::<File>(&file_key(Kind::Share, id))?;
        Ok(file.map(|file| file.recipient).filter(|sealed| !sealed.is_empty()))
    }

    /// Counts an e-mail with the code for that address, and says whether it is within the day's limit.
    #[doc(hidden)]
    pub fn count_share_code(&self, storage: &mut dyn Storage, now: Timestamp, id: Id) -> Result<bool> {
        storage.spend(&[self.allowance(now, "codes of share", &[&id.0], MAIL_CODES_PER_DAY.into())])
    }

    /// The name of the folder that holds a share.
    pub fn folder_of_share(&self, storage: &dyn Storage, id: Id) -> Result<Option<String>> {
        Ok(storage.read::<File>(&file_key(Kind::Share, id))?.map(|file| file.folder))
    }

    /// Ends a share for good, and says whether the hub knows it.
    pub fn end_share(&self, storage: &mut dyn Storage, id: Id) -> Result<bool> {
        self.end_or_bar_share(storage, id, false)
    }

    /// With `bars` the operator ends it, which its owner learns from the folder. A barred share stays so.
    pub(super) fn end_or_bar_share(&self, storage: &mut dyn Storage, id: Id, bars: bool) -> Result<bool> {
        let Some(file) = storage.read::<File>(&file_key(Kind::Share, id))? else { return Ok(false) };
        let is_barred = bars || file.is_barred;
        self.note_lasting(storage, kind::SHARE, &id.0, is_barred.into())?;
        let ended = File { bytes: Vec::new(), recipient: Vec::new(), is_barred, ..file };
        put(storage, Kind::Share, &ended).map(|()| true)
    }

    /// The same, and keeps a certificate's encrypted status entries.
    #[doc(hidden)]
    pub fn retire_share(&self, storage: &mut dyn Storage, id: Id, status: Vec<u8>) -> Result<bool> {
        let file = storage.read::<File>(&file_key(Kind::Share, id))?;
        if let Some(file) =
            file.filter(|file| !file.bytes.is_empty() && status.len() <= SHARE_STATUS_BYTES_MAX)
        {
            put(storage, Kind::Share, &File { status, ..file })?;
        }
        self.end_share(storage, id)
    }

    /// The encrypted status entries of a certificate whose share was ended.
    #[doc(hidden)]
    pub fn retired_share(&self, storage: &dyn Storage, now: Timestamp, id: Id) -> Result<Option<Vec<u8>>> {
        let file = storage.read::<File>(&file_key(Kind::Share, id))?;
        Ok(file.filter(|file| now < file.until && !file.status.is_empty()).map(|file| file.status))
    }

    /// A list that has changed is deleted, so that its credentials' status is unknown until their issuer uploads it.
    /// So is a share that was replaced.
    pub(super) fn replay_folders(&self, storage: &mut dyn Storage, replay: &Replay) -> Result<()> {
        for (_, Uploaded { id, .. }) in storage.rows(&Table::FolderEntry.key(&[]), ALL)? {
            if let Some(ending) = replay.get(&self.mark(kind::SHARE, &[&id.0])) {
                self.end_or_bar_share(storage, id, *ending == 1)?;
            } else if replay.contains_key(&self.mark(kind::REPLACED, &[&id.0])) {
                delete(storage, &file_key(Kind::Share, id))?;
            }
            if replay.contains_key(&self.mark(kind::LIST, &[&id.0])) {
                delete(storage, &file_key(Kind::StatusList, id))?;
            }
        }
        Ok(())
    }

    /// A status list, by the names of its folder and itself.
    pub fn status_list(&self, storage: &dyn Storage, folder: &str, name: &str) -> Result<Option<String>> {
        if folder == crate::hub::mirror::MIRROR_FOLDER {
            return name.parse().map_or(Ok(None), |id| super::mirror::text(storage, id));
        }
        let file = storage.read::<File>(&file_key(Kind::StatusList, status_list_id(folder, name)))?;
        // An earlier release stored any text under any name.
        let text = file.filter(|_| is_list_name(name)).and_then(|file| String::from_utf8(file.bytes).ok());
        Ok(text.filter(|text| has_form_of_list(text)))
    }

    /// The keys of the members and employers whose folder holds a share.
    pub(super) fn owners_of_share(&self, storage: &dyn Storage, id: Id) -> Result<Vec<PublicKey>> {
        let Some(folder) = self.folder_of_share(storage, id)? else { return Ok(Vec::new()) };
        let members = self.members(storage, |view, _| {
            matches!(storage.read::<String>(&owner_key(&NodeId::of(view))), Ok(Some(own)) if own == folder)
        })?;
        let mut owners: Vec<PublicKey> = members.iter().map(|member| member.view).collect();
        for (_, node) in storage.rows::<NodeId>(&Table::Employer.key(&[]), ALL)? {
            if storage.read::<String>(&owner_key(&node))?.as_ref() == Some(&folder) {
                owners.extend(node.key());
            }
        }
        Ok(owners)
    }

    /// Checks every change before it makes the first.
    pub(super) fn upload(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        (signer, key): (&PublicKey, &FolderKey),
        uploads: Vec<Upload>,
    ) -> Result<Vec<StoredList>, Failure> {
        require(uploads.len() <= UPLOADS_AT_ONCE_MAX, Denial::Illegal)?;
        let (folder, latest) = (key.name(), now.plus_ms(SHARE_TTL_MAX_MS));
        let (mut changes, mut added, mut has_new) = (Vec::new(), 0, false);
        let (mut lists, mut recipients) = (Vec::new(), Vec::new());
        for upload in uploads {
            let replaces = matches!(upload, Upload::Replace { .. });
            let list = if let Upload::StatusList { name, text } = &upload {
                Some((name.clone(), text.clone()))
            } else {
                None
            };
            let mut status = Vec::new();
            let (kind, id, mut bytes, until) = match upload {
                Upload::Share { id, sealed, until } | Upload::Replace { id, sealed, until } => {
                    require((1..=SHARE_BYTES_MAX).contains(&sealed.len()), Denial::TooLarge)?;
                    (Kind::Share, id, sealed, until.min(latest))
                }
                Upload::Recipient { id, sealed } => {
                    require(sealed.len() <= SHARE_STATUS_BYTES_MAX, Denial::TooLarge)?;
                    recipients.push((id, sealed));
                    continue;
                }
                Upload::End(id) => (Kind::Share, id, Vec::new(), latest),
                Upload::Retire { id, sealed } => {
                    require(sealed.len() <= SHARE_STATUS_BYTES_MAX, Denial::TooLarge)?;
                    status = sealed;
                    (Kind::Share, id, Vec::new(), latest)
                }
                Upload::StatusList { name, text } => {
                    require((1..=HOSTED_STATUS_LIST_BYTES_MAX).contains(&text.len()), Denial::TooLarge)?;
                    require(is_list_name(&name) && is_status_list(&text), Denial::Illegal)?;
                    (Kind::StatusList, status_list_id(&folder, &name), text.into_bytes(), latest)
                }
            };
            let earlier = storage.read::<File>(&file_key(kind, id))?;
            let until = match (&earlier, kind) {
                (None, _) if bytes.is_empty() => continue,
                (Some(earlier), _) if earlier.folder != folder || earlier.bytes.is_empty() => continue,
                (Some(earlier), Kind::Share) if bytes.is_empty() => earlier.until,
                (Some(earlier), Kind::Share) if !replaces || earlier.bytes == bytes => {
                    if until <= earlier.until {
                        continue;
                    }
                    bytes.clone_from(&earlier.bytes);
                    until
                }
                _ => until,
            };
            // A revocation and an ending need neither a mailbox nor room.
            if earlier.is_none() || replaces {
                (added, has_new) = (added + ROW_BYTES + bytes.len() as u64, true);
            }
            let is_changed = earlier
                .as_ref()
                .is_some_and(|earlier| earlier.bytes != bytes && !says_the_same(&earlier.bytes, &bytes));
            let ending = match kind {
                Kind::Share => self.recalled(storage, kind::SHARE, &id.0)?,
                Kind::StatusList => None,
            };
            if ending.is_some() {
                bytes.clear();
            }
            lists.extend(list.map(|(name, text)| StoredList {
                path: format!("{}/{name}", key.status_url("")),
                text,
                is_changed,
            }));
            let recipient =
                earlier.as_ref().filter(|_| !bytes.is_empty()).map(|earlier| earlier.recipient.clone());
            let growth =
                earlier.map_or(0, |earlier| (bytes.len() + status.len()).saturating_sub(earlier.bytes.len()));
            changes.push((
                kind,
                File {
                    folder: folder.clone(),
                    id,
                    bytes,
                    until,
                    status,
                    recipient: recipient.unwrap_or_default(),
                    is_barred: ending == Some(1),
                },
                is_changed,
                growth as u64,
            ));
        }
        let used = storage.read::<u64>(&folder_key(&folder))?.unwrap_or(0);
        let grown: u64 = changes.iter().map(|(.., growth)| growth).sum();
        let named: u64 = recipients.iter().map(|(_, sealed)| sealed.len() as u64).sum();
        require(used + grown + named <= 2 * FOLDER_BYTES_MAX, Denial::Full)?;
        if has_new {
            self.require_owner(storage, signer)?;
            let owner = owner_key(&NodeId::of(signer));
            require(storage.read::<String>(&owner)?.is_none_or(|own| own == folder), Denial::Illegal)?;
            require(
                used + added <= FOLDER_BYTES_MAX && self.has_room(storage, added as usize)?,
                Denial::Full,
            )?;
            // Files last for years, so half of the quota stays for messages.
            require(storage.total(Table::File)? + added <= self.settings.bytes_max / 2, Denial::Full)?;
            storage.write(&owner, &folder, Some(latest))?;
        }
        for (kind, file, is_changed, _) in &changes {
            match kind {
                Kind::Share if file.bytes.is_empty() => {
                    self.note_lasting(storage, kind::SHARE, &file.id.0, file.is_barred.into())?
                }
                Kind::Share if *is_changed => self.note(storage, kind::REPLACED, &[&file.id.0], 0)?,
                Kind::StatusList if *is_changed => self.note(storage, kind::LIST, &[&file.id.0], 0)?,
                _ => {}
            }
            if matches!(kind, Kind::StatusList) {
                let is_news = *is_changed || !storage.contains(&file_key(*kind, file.id))?;
                self.note_uploaded_list(storage, now, &file.bytes, is_news)?;
            }
            put(storage, *kind, file)?;
        }
        for (id, recipient) in recipients {
            let file = storage.read::<File>(&file_key(Kind::Share, id))?;
            if let Some(file) = file.filter(|file| file.folder == folder && !file.bytes.is_empty()) {
                put(storage, Kind::Share, &File { recipient, ..file })?;
            }
        }
        Ok(lists)
    }
}
