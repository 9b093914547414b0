//! A hub's backups and its replica: when a backup is written, and what `knack doctor` says of them.

use std::{
    collections::BTreeMap,
    io,
    path::{self, Path, PathBuf},
    sync::{Mutex, PoisonError},
    time::{Duration, SystemTime},
};

use knackmesh_protocol::{limits::HUB_BACKUP_EVERY_MS, text::counted, time::Timestamp};
use tracing::{debug, info};

use super::Hubs;
use crate::{
    admin::{
        BackupReport,
        diagnosis::{good, row},
        partial_file,
    },
    api::{
        CheckRow, Error, Exit, State,
        admin::NoteBackedUp,
        hub::{
            BeginBackup, BeginDailyBackup, ConfigureReplica, GetEndingsState, GetReplica, IsBackupDone,
            ProveBackup, backups::ReplicaStatus,
        },
    },
    backup::BackupKey,
    clock::now,
    duties::Pass,
    hub_settings::HubSettings,
    node::random_number,
    storage::Destination,
    store::replica::{self, DailyBackup, Occasion, Repaired, Replica, Target},
    system,
};

const POLL: Duration = Duration::from_millis(100);
/// A shorter outage of the replica is not worth the operator's attention.
const OUTAGE_MS: u64 = 30_000;
const HINT: &str = "name a folder on another disk, or a bucket: `knack hub set-up DOMAIN --backup-to FOLDER`";
const UNREACHABLE: &str = "check that the storage is mounted or reachable, and has room";

pub(super) async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> io::Result<T> + Send + 'static,
) -> Result<T, Error> {
    let done = system::spawn_blocking(work).await.map_err(io::Error::other).and_then(|done| done);
    done.map_err(|e| Error::new(Exit::Failed, e.to_string(), UNREACHABLE))
}

async fn new_key(passphrase: String) -> Result<BackupKey, Error> {
    blocking(move || BackupKey::generate(&passphrase).map_err(io::Error::other)).await
}

fn latest(destination: &Destination, prefix: &str) -> io::Result<Option<DailyBackup>> {
    replica::newest(&destination.open()?, prefix)
}

/// Reads a backup to its end, unless this process has done so since the file changed.
///
/// The duty reads only a file that changes: a new one was read back when it was written, which can take minutes.
fn check_once(target: &Target, folder: &Path, name: &str, is_duty: bool) -> io::Result<()> {
    type Checked = BTreeMap<(PathBuf, bool), (String, (SystemTime, u64), Result<(), String>)>;
    static CHECKED: Mutex<Checked> = Mutex::new(BTreeMap::new());
    let checked = || CHECKED.lock().unwrap_or_else(PoisonError::into_inner);
    let stamp = folder.join(name).metadata().and_then(|file| Ok((file.modified()?, file.len())))?;
    let key = (folder.to_owned(), is_duty);
    let known = checked().get(&key).filter(|(seen, ..)| seen == name).cloned();
    let result = match known {
        Some((_, seen, result)) if seen == stamp => result,
        None if is_duty => Ok(()),
        _ => replica::check(&target.destination.open()?, name, &target.key).map_err(|e| e.to_string()),
    };
    checked().insert(key, (name.to_owned(), stamp, result.clone()));
    result.map_err(io::Error::other)
}

impl Hubs<'_> {
    /// Has the hub write its backup, while it goes on.
    pub(crate) async fn write_backup(&self, file: &Path, passphrase: &str) -> Result<BackupReport, Error> {
        let file = path::absolute(file).unwrap_or_else(|_| file.to_owned());
        let sealed = partial_file(&file)?;
        let folder = match HubSettings::load(self.client.home()?)?.and_then(|hub| hub.backup) {
            Some(named) => named.destination().folder().map(Path::to_owned),
            None => file.parent().map(Path::to_owned),
        };
        let key = Some(new_key(passphrase.to_owned()).await?);
        let begin =
            BeginBackup { file: sealed.path().to_owned(), passphrase: passphrase.to_owned(), key, folder };
        let (credentials, issued) = self.client.call(begin.clone()).await?;
        self.await_backup(begin.file).await?;
        let keep =
            move || sealed.as_file().sync_all().and_then(|()| Ok(sealed.persist(file)?.metadata()?.len()));
        let bytes = blocking(keep).await?;
        self.note_backup().await?;
        Ok(BackupReport { bytes, credentials, issued, lost_cvs: Vec::new(), earlier_backup: None })
    }

    async fn await_backup(&self, file: PathBuf) -> Result<(), Error> {
        while !self.client.call(IsBackupDone { file: file.clone() }).await? {
            tokio::time::sleep(POLL).await;
        }
        Ok(())
    }

    async fn note_backup(&self) -> Result<(), Error> {
        for home in self.client.home()?.profiles()? {
            if let Err(error) = self.client.profiles().switch_to(&home).await?.call(NoteBackedUp {}).await {
                debug!(%error, "the time of the backup was not recorded");
            }
        }
        Ok(())
    }

    /// The log of endings that a restore of this hub needs, once it has been backed up.
    #[doc(hidden)]
    pub async fn log_file(&self) -> Result<Option<PathBuf>, Error> {
        Ok(self.client.call(GetEndingsState {}).await?.file)
    }

    /// Makes the journal follow `[backup]` in `hub.toml`.
    pub(crate) async fn configure_replica(&self) -> Result<(), Error> {
        if let Some(passphrase) = self.client.call(ConfigureReplica { key: None }).await? {
            self.client.call(ConfigureReplica { key: Some(new_key(passphrase).await?) }).await?;
        }
        Ok(())
    }

    /// Begins the replica anew from this copy of the hub, with a new backup. Any other copy stops replicating.
    #[doc(hidden)]
    pub async fn restart_replica(&self, discards_other_copy: bool) -> Result<(), Error> {
        self.configure_replica().await?;
        self.back_up(if discards_other_copy { Occasion::Takeover } else { Occasion::Restart }).await
    }

    /// Replaces the damaged stores of a stopped hub by their copies in the replica.
    #[doc(hidden)]
    pub async fn repair_stores(&self) -> Result<Vec<Repaired>, Error> {
        let (home, series) = (self.client.home()?.clone(), random_number()?);
        let has_replica = Target::of(&home).is_some();
        // Without a replica, damaged CVs can still be given up.
        if !has_replica && !crate::store::replica::damaged_homes(&home).is_ok_and(|all| !all.is_empty()) {
            return Err(Error::new(
                Exit::Usage,
                "this home has no replica",
                "restore a backup: `knack node restore FILE`",
            ));
        }
        self.client.release().await;
        let hint = match has_replica {
            true => "stop the hub first, and check that its replica is mounted or reachable",
            false => {
                "without a replica only CVs are repaired, in a stopped hub; for a store, restore a backup: `knack node restore FILE`"
            }
        };
        blocking(move || Replica::of(&home).repair(series))
            .await
            .map_err(|error| Error::new(Exit::Failed, error.message, hint))
    }

    async fn back_up(&self, occasion: Occasion) -> Result<(), Error> {
        self.await_backup(self.client.call(BeginDailyBackup { occasion }).await?).await?;
        info!("the hub is backed up");
        self.client.call(ProveBackup {}).await?;
        self.note_backup().await
    }

    /// Writes a backup when the last is a day old, or the journal needs one.
    pub(crate) async fn backups_pass(self, pass: &mut Pass<'_>) -> Result<(), Error> {
        if !HubSettings::path(self.client.home()?).exists() {
            return Ok(());
        }
        self.configure_replica().await?;
        let Some((status, target)) =
            self.client.call(GetReplica {}).await?.zip(Target::of(self.client.home()?))
        else {
            return Ok(());
        };
        // The hub may have stopped just after a backup.
        self.client.call(ProveBackup {}).await?;
        // One that is dated in the future says nothing about its age.
        let is_recent = |made: &Timestamp| *made <= now() && now().since_ms(*made) < HUB_BACKUP_EVERY_MS;
        // If the storage is down the backup fails too, and the checks report that.
        let made = blocking(move || latest(&target.destination, &target.prefix)).await;
        let made = made.map_or(status.backed_up, |one| one.map(|one| one.made)).filter(is_recent);
        pass.again_at(Some(made.unwrap_or(now()).plus_ms(HUB_BACKUP_EVERY_MS)));
        match made {
            None => self.back_up(Occasion::Due).await,
            Some(_) if status.needs_backup => self.back_up(Occasion::Repair).await,
            Some(_) => Ok(()),
        }
    }

    /// The checks `hub-backup`, `hub-replica` and `hub-log`. They send no request to a bucket.
    pub(super) async fn diagnose_backups(
        &self,
        settings: &HubSettings,
        is_duty: bool,
    ) -> Result<Vec<CheckRow>, Error> {
        let log = self.client.call(GetEndingsState {}).await?;
        let status = self.client.call(GetReplica {}).await?.unwrap_or_default();
        let mut checks = vec![match &settings.backup {
            Some(settings) => self
                .backup_check(settings.destination(), log.prefix.clone(), &status, is_duty)
                .await
                .unwrap_or_else(|error| {
                    row(
                        "hub-backup",
                        State::Wrong,
                        format!("{}: {}", settings.destination(), error.message),
                        error.hint,
                    )
                }),
            None => row("hub-backup", State::Weak, "the hub does not back itself up", HINT),
        }];
        checks.extend(settings.backup.as_ref().map(|_| replica_check(&status)));
        checks.extend(status.lacks_room.then(|| {
            let found = "replication has stopped, since the hub's reserve on its full disk does not suffice";
            row(
                "hub-reserve",
                State::Wrong,
                found,
                "free some space now: revocations and sign-ins may fail until then",
            )
        }));
        checks.extend(log.file.map(|file| match log.failure {
            failure if file.starts_with("s3:") => bucket_log_check(&file, failure),
            Some((since, cause)) => {
                let (lacking, since) = (counted(log.waiting, "ending"), since.to_rfc3339_seconds());
                let found =
                    format!("{} lacks {lacking}, and is not written since {since}: {cause}", file.display());
                row(
                    "hub-log",
                    State::Wrong,
                    found,
                    "mount its folder, and the hub catches up by itself; after a change of disk, run `knack node backup FILE`",
                )
            }
            None if file.is_file() => good("hub-log", file.display().to_string()),
            None => row(
                "hub-log",
                State::Weak,
                format!("{} is missing", file.display()),
                "mount its folder, or back the hub up: `knack node backup FILE`",
            ),
        }));
        Ok(checks)
    }

    async fn backup_check(
        &self,
        destination: Destination,
        prefix: String,
        status: &ReplicaStatus,
        is_duty: bool,
    ) -> Result<CheckRow, Error> {
        const CHECK: &str = "hub-backup";
        if let Some(cause) = &status.backup_failure {
            return Ok(row(
                CHECK,
                State::Wrong,
                format!("the daily backup failed: {cause}"),
                "remove the cause; the hub tries again by itself",
            ));
        }
        let (home, folder) = (self.client.home()?, destination.folder().map(Path::to_owned));
        let mut newest = status
            .backed_up
            .map(|made| (made, format!("the backup of {} is in {destination}", made.to_rfc3339_seconds())));
        if let Some(folder) = folder.clone() {
            // An earlier backup may have another key.
            let target = status.backed_up.and(Target::of(home));
            let check = move || {
                let Some(DailyBackup { name, made, .. }) = latest(&destination, &prefix)? else {
                    return Ok(None);
                };
                Ok(Some((
                    made,
                    folder.join(&name),
                    target.map(|target| check_once(&target, &folder, &name, is_duty)),
                )))
            };
            newest = match blocking(check).await? {
                Some((_, _, Some(Err(error)))) => {
                    return Ok(row(
                        CHECK,
                        State::Wrong,
                        error.to_string(),
                        "write another: `knack hub replica --restart`",
                    ));
                }
                Some((made, file, Some(Ok(())))) => Some((made, format!("{} opens", file.display()))),
                Some((made, file, None)) => Some((made, format!("{} exists", file.display()))),
                None => None,
            };
        }
        Ok(match newest {
            None if status.backed_up.is_some() => row(
                CHECK,
                State::Wrong,
                "the backups are gone from their folder",
                "mount it, or write another: `knack hub replica --restart`",
            ),
            None => row(CHECK, State::Weak, "there is none yet", "the hub writes one when it starts"),
            Some((made, found)) if now().since_ms(made) > 2 * HUB_BACKUP_EVERY_MS => row(
                CHECK,
                State::Wrong,
                format!("{found}, but is over two days old"),
                "a running hub writes one every day",
            ),
            Some((_, found)) if folder.is_some_and(|folder| system::is_same_disk(&folder, home.dir())) => {
                row(CHECK, State::Weak, format!("{found}, but is on the hub's own disk"), HINT)
            }
            Some((_, found)) => good(CHECK, found),
        })
    }
}

/// A bucket fails some requests in normal operation.
fn bucket_log_check(log: &Path, failure: Option<(Timestamp, String)>) -> CheckRow {
    let log = log.with_extension("");
    match failure.filter(|(since, _)| now().since_ms(*since) > OUTAGE_MS) {
        Some((since, cause)) => {
            let found =
                format!("{} is not written since {}: {cause}", log.display(), since.to_rfc3339_seconds());
            row("hub-log", State::Wrong, found, format!("{UNREACHABLE}; the hub then catches up by itself"))
        }
        None => good("hub-log", log.display().to_string()),
    }
}

fn replica_check(status: &ReplicaStatus) -> CheckRow {
    const CHECK: &str = "hub-replica";
    let place = &status.destination;
    let behind = |since: Timestamp, cause: &str| {
        let state = if now().since_ms(since) > OUTAGE_MS { State::Wrong } else { State::Weak };
        let found = format!("{place} lacks the changes since {}: {cause}", since.to_rfc3339_seconds());
        row(
            CHECK,
            state,
            found,
            format!(
                "{UNREACHABLE}; the hub then catches up by itself. If it was emptied or replaced: `knack hub replica --restart`"
            ),
        )
    };
    match (&status.failure, status.busy_since) {
        _ if status.is_overtaken => row(
            CHECK,
            State::Wrong,
            format!(
                "a second copy of this hub has written changes to {place} that this one lacks, so this one does not replicate"
            ),
            "if members reach the other copy, stop this one for good; otherwise stop the other, and run `knack hub replica --restart --discard-other-copy`",
        ),
        _ if status.has_second_copy => row(
            CHECK,
            State::Wrong,
            format!("a second copy of this hub has tried to write to {place}, which follows this one"),
            "if members reach this copy, stop the other for good, and run `knack hub replica --restart` here",
        ),
        (Some((since, cause)), _) => behind(*since, cause),
        (None, Some(since)) if now().since_ms(since) > OUTAGE_MS => behind(since, "a write has not ended"),
        _ if status.backed_up.is_none() => row(
            CHECK,
            State::Weak,
            "the journal begins with the next backup",
            "the hub writes one when it starts",
        ),
        _ => good(CHECK, format!("changes go to {place} every second")),
    }
}
