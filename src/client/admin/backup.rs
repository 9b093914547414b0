//! Backing a home up, and restoring it.

use std::{
    fs,
    io::{self, Read, Write},
    path::Path,
    time::Instant,
};

use knackmesh_protocol::{key::SecretKey, limits::PAGE_BODY_BYTES_MAX, time::Timestamp};
use tempfile::{NamedTempFile, TempPath};

use super::{
    Admin, BackupReport, LOCK_POLL, LostCvRow, RestoreReport, did,
    hub_restore::{HubRestore, unreachable},
};
use crate::{
    PATIENCE,
    api::{
        Code, Error, Exit,
        admin::{Archived, GetCondition, NoteBackedUp, WriteArchive},
    },
    backup::{self, BackupError, PASSPHRASE_CHARACTERS_MIN},
    clock::now,
    connection::FolderLock,
    home::{CVS, Home, HomeError, PROFILES},
    hub_settings::HubSettings,
    node::random_number,
    storage::is_outage,
    store::{FindLog, Store, StoreError, add_to_archive, lost_cvs, parts_folder, replica, unpack_with},
    system::{self, control},
    writing::PARTIAL,
};

/// How far a hub's restore reaches.
#[derive(Default)]
pub(super) struct Reach {
    pub made: Option<Timestamp>,
    pub log_until: Option<Timestamp>,
    pub journal_until: Option<Timestamp>,
}

#[knackmesh_macros::boxed]
impl Admin<'_> {
    /// Writes the whole home, with all its profiles, into one encrypted file, in place of an earlier one. A node may run meanwhile. The passphrase is trimmed
    /// and normalised to NFC.
    ///
    /// # Errors
    /// When the passphrase is too short, or the file cannot be written or exists and is not a backup.
    pub async fn backup(&self, file: impl AsRef<Path>, passphrase: &str) -> Result<BackupReport, Error> {
        let file = file.as_ref().to_owned();
        let is_replacing = Self::check_backup_target(&file)?;
        check_passphrase(passphrase)?;
        let home = self.client.home()?;
        if !system::is_browser() && is_hub(home) {
            return self.client.hub().write_backup(&file, passphrase).await;
        }
        let write = move |plain: &Path, phrase, lost_cvs: usize| {
            let kept = (is_replacing && lost_cvs > 0).then(|| keep_earlier(&file, lost_cvs)).transpose()?;
            Ok((seal(plain, &file, phrase)?, kept))
        };
        let ((bytes, earlier_backup), report) = self.archive(passphrase, write).await?;
        Ok(BackupReport { bytes, earlier_backup, ..report })
    }

    /// Refuses to overwrite anything but an empty file or an age file. Returns whether `file` is an earlier backup.
    #[doc(hidden)]
    pub fn check_backup_target(file: &Path) -> Result<bool, Error> {
        if !fs::metadata(file).is_ok_and(|found| found.is_file() && found.len() > 0) {
            return Ok(false);
        }
        let cause = match backup::is_age(file) {
            Ok(true) => return Ok(true),
            Ok(false) => "is not a backup (an age file)".to_owned(),
            Err(e) => format!("cannot be read ({e})"),
        };
        let message = format!("{} exists and {cause}, so it was not replaced", file.display());
        Err(Error::new(Exit::Failed, message, "name another file, or remove this one first"))
    }

    /// The same backup in memory, for a download. A hub's may be larger than the memory, or than the web UI can restore.
    #[doc(hidden)]
    pub async fn backup_bytes(&self, passphrase: &str) -> Result<(Vec<u8>, BackupReport), Error> {
        if !system::is_browser()
            && is_hub(self.client.home()?)
            && (self.client.call(GetCondition {}).await?.store_bytes > PAGE_BODY_BYTES_MAX as u64
                || !self.client.hosting().list().await?.is_empty())
        {
            let message = format!(
                "this hub has workspaces, or more than the {} MiB of a download",
                PAGE_BODY_BYTES_MAX >> 20
            );
            return Err(Error::new(
                Exit::Refused,
                message,
                "write the backup to a file: `knack node backup FILE`",
            ));
        }
        check_passphrase(passphrase)?;
        let in_memory = |plain: &Path, phrase, _| {
            let mut sealed = NamedTempFile::new().map_err(no_room)?;
            backup::seal(plain, sealed.as_file_mut(), phrase).map_err(no_room)?;
            fs::read(sealed.path()).map_err(no_room)
        };
        let (bytes, mut report) = self.archive(passphrase, in_memory).await?;
        report.bytes = bytes.len() as u64;
        Ok((bytes, report))
    }

    /// Archives the home, has `seal` encrypt the archive, and records the time. `seal` also gets the number of lost CVs.
    /// The report lacks the size.
    async fn archive<T: Send + 'static>(
        &self,
        passphrase: &str,
        seal: impl FnOnce(&Path, String, usize) -> Result<T, Error> + Send + 'static,
    ) -> Result<(T, BackupReport), Error> {
        let (homes, profiles) = (self.client.home()?.profiles()?, self.client.profiles());
        let main = profiles.switch_to(&homes[0]).await?;
        let Archived { path, credentials, issued } = main.call(WriteArchive {}).await?;
        // It is readable by whoever can read the home, and goes when this ends.
        let (path, phrase) = (TempPath::try_from_path(path).map_err(no_room)?, passphrase.to_owned());
        main.release().await;
        let mut lost_cvs = cvs_left_out(&homes[0], &path)?;
        for (home, part) in self.profile_archives().await? {
            lost_cvs.extend(cvs_left_out(&home, &part)?);
            let folder = home.dir().file_name().unwrap_or_default().to_string_lossy();
            add_to_archive(&path, &format!("{PROFILES}/{folder}"), &fs::read(part).map_err(no_room)?)?;
        }
        let lost = lost_cvs.len();
        let sealed = self.blocking(move |_| seal(&path, phrase, lost)).await?;
        for home in &homes {
            profiles.switch_to(home).await?.call(NoteBackedUp {}).await?;
        }
        Ok((sealed, BackupReport { bytes: 0, credentials, issued, lost_cvs, earlier_backup: None }))
    }

    /// The archive of each further profile.
    async fn profile_archives(&self) -> Result<Vec<(Home, TempPath)>, Error> {
        let mut parts = Vec::new();
        for home in self.client.home()?.profiles()?.iter().skip(1) {
            let profile = self.client.profiles().switch_to(home).await?;
            let Archived { path, .. } = profile.call(WriteArchive {}).await?;
            profile.release().await;
            parts.push((home.clone(), TempPath::try_from_path(path).map_err(no_room)?));
        }
        Ok(parts)
    }

    /// Replaces an unused home, such as that of [`Client::init`](crate::Client::init), with a backup. Nothing is published from it
    /// until its owner publishes again. A hub goes on from the end of its journal, or else replays its log of endings. For a hub, `file` may
    /// also be its replica: a folder, or `s3://BUCKET/PREFIX`.
    ///
    /// # Errors
    /// [`Code::WRONG_PASSPHRASE`], [`Code::NOT_A_BACKUP`], [`Code::BACKUP_UNREADABLE`], [`Code::HOME_NOT_BLANK`]; or when a node runs.
    pub async fn restore(&self, file: impl AsRef<Path>, passphrase: &str) -> Result<RestoreReport, Error> {
        self.restore_as(file.as_ref(), passphrase, HubRestore::default()).await
    }

    /// The same with a say in how a hub is restored.
    #[doc(hidden)]
    pub async fn restore_as(
        &self,
        source: &Path,
        passphrase: &str,
        how: HubRestore,
    ) -> Result<RestoreReport, Error> {
        let (source, phrase) = (source.to_owned(), passphrase.to_owned());
        self.restore_by(move |home| how.restore(home, &source, &phrase)).await
    }

    /// Replaces an unused home with the archive that `read` writes into its folder.
    pub(super) async fn restore_from(
        &self,
        read: impl FnOnce(&Home) -> Result<NamedTempFile, Error> + Send + 'static,
    ) -> Result<RestoreReport, Error> {
        self.restore_by(|home| adopt(home, read(home)?, &mut |_, _| None).map(|_| Reach::default())).await
    }

    async fn restore_by(
        &self,
        fill: impl FnOnce(&Home) -> Result<Reach, Error> + Send + 'static,
    ) -> Result<RestoreReport, Error> {
        self.client.release().await;
        self.blocking(move |home| {
            home.make()?;
            let _lock = reserve(home)?;
            vacate(home)?;
            let Reach { made, log_until, journal_until } = fill(home)?;
            let store = Store::open(home)?;
            store.seal(home);
            Ok(RestoreReport {
                made: made.or(store.restored()?.map(|restored| restored.made)),
                credentials: store.credential_count()?,
                issued: store.issued.count()?,
                has_candidates: !store.inquiries.all(true)?.is_empty()
                    || !store.shortlist.all(now())?.is_empty(),
                log_until,
                journal_until,
                ..empty(home)?
            })
        })
        .await
    }

    /// Makes a home with the DID of this root key, and nothing else.
    pub fn restore_key(&self, root: &SecretKey) -> Result<RestoreReport, Error> {
        let home = self.client.home()?;
        vacate(home)?;
        home.init_with_root_key(root)?;
        empty(home)
    }

    /// The first step of restoring, for callers who want its error before they ask for a secret.
    #[doc(hidden)]
    pub fn vacate(&self) -> Result<(), Error> {
        vacate(self.client.home()?)
    }

    /// Decrypts a backup into the folder of an unused home whose node runs. [`Admin::adopt`] takes it once the node has stopped.
    #[doc(hidden)]
    pub async fn stage(
        &self,
        sealed: impl AsRef<[u8]> + Send + 'static,
        passphrase: &str,
    ) -> Result<NamedTempFile, Error> {
        self.require_blank().await?;
        let phrase = passphrase.to_owned();
        self.blocking(move |home| decrypt(home, Ok(Box::new(sealed.as_ref())), &phrase)).await
    }

    pub(super) async fn require_blank(&self) -> Result<(), Error> {
        if self.status().await?.blank {
            return Ok(());
        }
        let hint = "restore the backup into a new home: `knack node restore`";
        Err(Error::new(Exit::Refused, "this home has been used already", hint)
            .with_code(Code::HOME_NOT_BLANK))
    }

    /// Replaces an unused home with a staged backup. Blocks while commands are at work in the home.
    #[doc(hidden)]
    pub fn adopt(&self, staged: NamedTempFile) -> Result<(), Error> {
        let home = self.client.home()?;
        let _lock = reserve(home)?;
        vacate(home)?;
        if !system::is_browser() && replica::is_base(staged.path()) {
            return HubRestore::new(None, false, true).adopt(home, staged, None, false).map(drop);
        }
        adopt(home, staged, &mut |_, _| None).map(drop)
    }
}

fn cvs_left_out(home: &Home, archive: &Path) -> Result<Vec<LostCvRow>, StoreError> {
    let row = |(serial, inquiry): (u64, u64)| {
        let file = home.dir().join(CVS).join(serial.to_string()).display().to_string();
        LostCvRow { inquiry, file }
    };
    Ok(lost_cvs(archive)?.into_iter().map(row).collect())
}

fn check_passphrase(passphrase: &str) -> Result<(), Error> {
    if backup::normalised(passphrase).chars().count() < PASSPHRASE_CHARACTERS_MIN {
        let message = format!("a passphrase has at least {PASSPHRASE_CHARACTERS_MIN} characters");
        return Err(Error::new(Exit::Usage, message, "take five or six words that do not belong together")
            .with_code(Code::PASSPHRASE_TOO_SHORT));
    }
    Ok(())
}

/// Encrypts the file at `plain` into `file`: whole, or not at all. Returns its size.
fn seal(plain: &Path, file: &Path, phrase: String) -> Result<u64, Error> {
    let (refused, mut sealed) = (|e: &dyn std::fmt::Display| unwritable(file, e), partial_file(file)?);
    backup::seal(plain, sealed.as_file_mut(), phrase).map_err(|e| refused(&e))?;
    sealed.as_file().sync_all().map_err(|e| refused(&e))?;
    let bytes = sealed.as_file().metadata().map_err(|e| refused(&e))?.len();
    sealed.persist(file).map_err(|e| refused(&e.error))?;
    Ok(bytes)
}

/// A temporary file that can take the place of `file`.
pub(crate) fn partial_file(file: &Path) -> Result<NamedTempFile, Error> {
    let dir = file.parent().filter(|dir| !dir.as_os_str().is_empty()).unwrap_or(Path::new("."));
    tempfile::Builder::new().prefix(PARTIAL).tempfile_in(dir).map_err(|e| unwritable(file, &e))
}

fn unwritable(file: &Path, cause: &dyn std::fmt::Display) -> Error {
    Error::new(
        Exit::Failed,
        format!("{}: {cause}", file.display()),
        "name a place where you may write and that has room",
    )
}

/// Keeps other clients out of the home, and waits up to [`PATIENCE`] for those that have it open. It does not wait for a node.
pub(crate) fn reserve(home: &Home) -> Result<FolderLock, Error> {
    let (end, mut lock) = (Instant::now() + PATIENCE, None);
    let is_open = || home.is_kept() && matches!(Store::open(home), Err(StoreError::Locked(_)));
    loop {
        lock = lock.or_else(|| FolderLock::try_take(home));
        if let Some(lock) = lock.take_if(|_| !is_open()) {
            return Ok(lock);
        }
        check_stopped(home)?;
        if Instant::now() >= end {
            return Err(StoreError::Locked(home.own()).into());
        }
        std::thread::sleep(LOCK_POLL);
    }
}

/// Refuses to restore into a home whose node is running.
fn check_stopped(home: &Home) -> Result<(), Error> {
    if !control::is_listening(&home.socket()) {
        return Ok(());
    }
    let message = format!("{}, and its node is running", HomeError::Occupied(home.dir().to_owned()));
    let hint =
        "restore into another folder with --home DIR; if this home is unused, run `knack down` and try again";
    Err(Error::new(Exit::Failed, message, hint))
}

fn is_hub(home: &Home) -> bool {
    HubSettings::path(home).exists()
}

/// Makes room in a home in which nothing was done yet, and refuses to replace another.
fn vacate(home: &Home) -> Result<(), Error> {
    if home.is_kept() {
        check_stopped(home)?;
        if is_hub(home) || home.is_profile() || !Store::open(home)?.is_blank()? {
            return Err(
                Error::from(HomeError::Occupied(home.dir().to_owned())).with_code(Code::HOME_NOT_BLANK)
            );
        }
        let own = home.own();
        fs::remove_file(&own).map_err(|e| HomeError::Io(own, e))?;
    }
    Ok(())
}

/// Decrypts a backup into the home's folder.
pub(super) fn decrypt(
    home: &Home,
    sealed: io::Result<Box<dyn Read + '_>>,
    phrase: &str,
) -> Result<NamedTempFile, Error> {
    let mut plain = tempfile::Builder::new().prefix("restoring-").tempfile_in(home.dir()).map_err(no_room)?;
    let opened = sealed
        .map_err(BackupError::from)
        .and_then(|mut sealed| backup::open_from(&mut sealed, plain.as_file_mut(), phrase));
    opened.map_err(|e| {
        let (code, hint) = match &e {
            BackupError::Passphrase => {
                (Code::WRONG_PASSPHRASE, "try again; without the passphrase nobody can read it")
            }
            BackupError::Io(cause) if is_outage(cause) => return unreachable(cause),
            BackupError::Io(_) => (
                Code::BACKUP_UNREADABLE,
                "name a file that `knack node backup` wrote, and see that there is room for it",
            ),
            _ => (Code::NOT_A_BACKUP, "name a file that `knack node backup` wrote"),
        };
        Error::new(Exit::Failed, e.to_string(), hint).with_code(code)
    })?;
    Ok(plain)
}

/// Makes a home of an archive that lies in its folder, decrypted. Says whether a hub's log was replayed.
pub(super) fn adopt(home: &Home, plain: NamedTempFile, find_log: FindLog<'_>) -> Result<bool, Error> {
    adopt_if(home, plain, find_log, &|_| Ok(()))
}

/// The same, unless `agree` objects. It learns whether the log was replayed, before the home is touched.
pub(super) fn adopt_if(
    home: &Home,
    plain: NamedTempFile,
    find_log: FindLog<'_>,
    agree: &dyn Fn(bool) -> Result<(), Error>,
) -> Result<bool, Error> {
    let (files, is_replayed) = unpack_with(plain.path(), now(), random_number()?, find_log)?;
    agree(is_replayed)?;
    home.put(&files)?;
    // A profile's own archive holds no further ones.
    for (name, bytes) in files.iter().filter(|_| !home.is_profile()) {
        let folder = name.strip_prefix(PROFILES).and_then(|rest| rest.strip_prefix('/'));
        let Some(profile) = folder.and_then(|folder| home.profile_named(folder)).filter(|one| one != home)
        else {
            continue;
        };
        // An interrupted restore has left it.
        if profile.is_profile() {
            profile.delete()?;
        }
        profile.make()?;
        let mut part =
            tempfile::Builder::new().prefix("restoring-").tempfile_in(profile.dir()).map_err(no_room)?;
        part.write_all(bytes).map_err(no_room)?;
        adopt(&profile, part, &mut |_, _| None)?;
    }
    adopt_workspaces(home, &parts_folder(plain.path()))?;
    // With this file the home is one.
    let refused = |e: io::Error, hint: &str| Error::new(Exit::Failed, e.to_string(), hint);
    plain.as_file().sync_all().map_err(|e| refused(e, "check the disk"))?;
    // WASI's `linkat` can resolve both of its paths into one buffer, and a browser has no second process.
    let moved =
        if system::is_browser() { plain.persist(home.own()) } else { plain.persist_noclobber(home.own()) };
    moved.map_err(|e| refused(e.error, "restore into an empty home"))?;
    home.init()?;
    // This encrypts what a backup of an earlier format holds, and moves the CVs out.
    Store::open(home)?;
    Ok(is_replayed)
}

/// Restores the workspaces of a hub from the archives that its backup held. Each replays its endings when it starts.
fn adopt_workspaces(hub: &Home, parts: &Path) -> Result<(), Error> {
    for part in fs::read_dir(parts).into_iter().flatten() {
        let part = part.map_err(no_room)?;
        let Some(home) = hub.workspace(&part.file_name().to_string_lossy()) else { continue };
        // An interrupted restore has left it.
        if home.dir().exists() {
            fs::remove_dir_all(home.dir()).map_err(no_room)?;
        }
        home.make()?;
        let file = fs::File::options().write(true).open(part.path()).map_err(no_room)?;
        let archive = NamedTempFile::from_parts(file, TempPath::try_from_path(part.path()).map_err(no_room)?);
        adopt(&home, archive, &mut |_, _| None)?;
    }
    // Most backups have no such folder.
    let _ = fs::remove_dir(parts);
    Ok(())
}

/// The report of a home that has only its keys.
fn empty(home: &Home) -> Result<RestoreReport, Error> {
    let (home, did) = (home.dir().display().to_string(), did(home)?);
    Ok(RestoreReport {
        home,
        did,
        made: None,
        credentials: 0,
        issued: 0,
        has_candidates: false,
        log_until: None,
        journal_until: None,
    })
}

pub(super) fn no_room(e: impl std::fmt::Display) -> Error {
    Error::new(Exit::Failed, e.to_string(), "free some space and try again")
}

/// Copies a backup that may have the only good copy of a lost CV. Later backups with as many losses keep the first copy.
fn keep_earlier(file: &Path, lost_cvs: usize) -> Result<String, Error> {
    let kept = format!("{}.before-cv-loss-{lost_cvs}", file.display());
    if !Path::new(&kept).exists() {
        let partial = format!("{kept}{PARTIAL}");
        let copied = fs::copy(file, &partial).and_then(|_| system::sync(Path::new(&partial)));
        copied.and_then(|()| fs::rename(&partial, &kept)).map_err(no_room)?;
    }
    Ok(kept)
}
