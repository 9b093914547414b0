//! A hub's backups: writing one, the daily ones with their rotation, and what `knack doctor` says of them.

use std::{
    fs, io,
    path::{self, Path, PathBuf},
    time::Duration,
};

use knackmesh_protocol::{
    limits::{HUB_BACKUP_EVERY_MS, HUB_BACKUPS_KEPT},
    text::counted,
    time::Timestamp,
};
use tracing::{debug, info, warn};

use super::Hubs;
use crate::{
    admin::{
        BackupReport,
        diagnosis::{good, row},
        partial_file,
    },
    api::{
        CheckRow, Error, Exit, Request, State,
        hub::backups::{BeginBackup, GetEndingsState, IsBackupDone},
    },
    backup,
    clock::now,
    duties::Pass,
    hub_settings::{BackupSettings, HubSettings},
    system,
    writing::PARTIAL,
};

const POLL: Duration = Duration::from_millis(100);
const HINT: &str = "name a folder on another disk: `knack hub set-up DOMAIN --backup-to FOLDER`";

/// A file name has no colon.
fn name_of(prefix: &str, at: Timestamp) -> String {
    format!("{prefix}-{}.age", at.to_rfc3339_seconds().replace(':', "."))
}

/// The automatic backups in a folder, the newest first.
async fn listed(folder: &Path, prefix: &str) -> Result<Vec<(Timestamp, PathBuf)>, Error> {
    let (dir, prefix) = (folder.to_owned(), format!("{prefix}-"));
    let list = move || {
        let dated = |path: PathBuf| {
            let name = path.file_name()?.to_str()?.strip_prefix(&prefix)?.strip_suffix(".age")?;
            Some((name.replace('.', ":").parse().ok()?, path))
        };
        let mut all = Vec::from_iter(fs::read_dir(dir)?.flatten().filter_map(|entry| dated(entry.path())));
        all.sort_by(|a, b| b.cmp(a));
        Ok(all)
    };
    in_folder(folder, list).await
}

async fn in_folder<T: Send + 'static>(
    folder: &Path,
    work: impl FnOnce() -> io::Result<T> + Send + 'static,
) -> Result<T, Error> {
    let done = system::spawn_blocking(work).await.map_err(io::Error::other).and_then(|done| done);
    let hint = "check that the folder is mounted and has room";
    done.map_err(|e| Error::new(Exit::Failed, format!("{}: {e}", folder.display()), hint))
}

/// What a kill left of a backup a day ago.
fn remove_partial(folder: &Path) -> io::Result<()> {
    for entry in fs::read_dir(folder)?.flatten() {
        let age = entry.metadata().and_then(|found| found.modified()).ok().and_then(|at| at.elapsed().ok());
        if entry.file_name().to_string_lossy().starts_with(PARTIAL)
            && age > Some(Duration::from_millis(HUB_BACKUP_EVERY_MS))
        {
            fs::remove_file(entry.path())?;
        }
    }
    Ok(())
}

impl Hubs<'_> {
    /// Has the hub write its backup, while it goes on. `None` if its node is of an earlier release.
    pub(crate) async fn write_backup(
        &self,
        file: &Path,
        passphrase: &str,
    ) -> Result<Option<BackupReport>, Error> {
        let file = path::absolute(file).unwrap_or_else(|_| file.to_owned());
        let (beside, sealed) = (file.parent().unwrap_or(&file).to_owned(), partial_file(&file)?);
        let named = HubSettings::load(self.client.home()?)?.and_then(|hub| hub.backup);
        let (partial, folder) =
            (sealed.path().to_owned(), named.map_or(beside.clone(), |named| named.folder));
        let parts = self.client.admin().profile_archives().await?;
        let profiles = parts.iter().map(|(name, part)| (name.clone(), part.to_path_buf())).collect();
        let hosted = self.client.hosting().archives().await?;
        let workspaces = hosted.iter().map(|(id, part)| (id.clone(), part.to_path_buf())).collect();
        let begin = BeginBackup {
            file: partial.clone(),
            passphrase: passphrase.to_owned(),
            folder,
            profiles,
            workspaces,
        };
        let Some((credentials, issued)) = self.client.call_if_known(&begin).await? else { return Ok(None) };
        while !self.client.call(&IsBackupDone { file: partial.clone() }).await? {
            tokio::time::sleep(POLL).await;
        }
        let keep =
            move || sealed.as_file().sync_all().and_then(|()| Ok(sealed.persist(file)?.metadata()?.len()));
        let bytes = in_folder(&beside, keep).await?;
        for home in self.client.home()?.profiles()? {
            if let Err(error) =
                self.client.profiles().switch_to(&home).await?.request(Request::BackedUp).await
            {
                debug!(%error, "the time of the backup was not recorded");
            }
        }
        Ok(Some(build!(BackupReport { bytes, credentials, issued })))
    }

    /// The log of endings that a restore of this hub needs, once it has been backed up.
    #[doc(hidden)]
    pub async fn log_file(&self) -> Result<Option<PathBuf>, Error> {
        Ok(self.client.call_if_known(&GetEndingsState {}).await?.file)
    }

    /// Writes the day's backup if it is due, and deletes the oldest.
    pub(crate) async fn backups_pass(self, pass: &mut Pass<'_>) -> Result<(), Error> {
        let Some(settings) = HubSettings::load(self.client.home()?)?.and_then(|hub| hub.backup) else {
            return Ok(());
        };
        let made = self.back_up_daily(&settings).await;
        let made = made.inspect_err(|error| warn!(%error, "the daily backup was not written"))?;
        pass.again_at(Some(made.plus_ms(HUB_BACKUP_EVERY_MS)));
        Ok(())
    }

    /// Returns when the day's backup was made.
    async fn back_up_daily(
        &self,
        BackupSettings { folder, passphrase, .. }: &BackupSettings,
    ) -> Result<Timestamp, Error> {
        let log = self.client.call(&GetEndingsState {}).await?;
        let earlier = listed(folder, &log.prefix).await?;
        let is_recent = |(at, _): &&(Timestamp, PathBuf)| {
            log.restored < Some(*at) && *at <= now() && now().since_ms(*at) < HUB_BACKUP_EVERY_MS
        };
        if let Some((made, _)) = earlier.iter().find(is_recent)
            && log.file.is_some_and(|file| file.parent() == Some(folder))
        {
            return Ok(*made);
        }
        let made = now();
        let (file, dir) = (folder.join(name_of(&log.prefix, made)), folder.clone());
        self.write_backup(&file, passphrase).await?;
        info!(file = %file.display(), "the hub is backed up");
        let rotate = move || {
            earlier.iter().skip(HUB_BACKUPS_KEPT - 1).try_for_each(|(_, old)| fs::remove_file(old))?;
            remove_partial(&dir)
        };
        in_folder(folder, rotate).await.map(|()| made)
    }

    /// The checks `hub-backup` and `hub-log`.
    pub(super) async fn diagnose_backups(&self, settings: &HubSettings) -> Result<Vec<CheckRow>, Error> {
        let log = self.client.call_if_known(&GetEndingsState {}).await?;
        let mut checks = vec![match &settings.backup {
            Some(settings) => self
                .latest_backup(settings, &log.prefix)
                .await
                .unwrap_or_else(|error| row("hub-backup", State::Wrong, error.message, error.hint)),
            None => row("hub-backup", State::Weak, "the hub does not back itself up", HINT),
        }];
        checks.extend(log.file.map(|file| match log.failure {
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

    async fn latest_backup(&self, settings: &BackupSettings, prefix: &str) -> Result<CheckRow, Error> {
        const CHECK: &str = "hub-backup";
        let BackupSettings { folder, passphrase, .. } = settings.clone();
        let Some((made, file)) = listed(&folder, prefix).await?.into_iter().next() else {
            return Ok(row(CHECK, State::Weak, "there is none yet", "the hub writes one when it starts"));
        };
        let opened = file.clone();
        let open = move || backup::open_to(&opened, &mut io::sink(), passphrase).map_err(io::Error::other);
        if let Err(error) = in_folder(&file, open).await {
            return Ok(row(
                CHECK,
                State::Wrong,
                error.message,
                "move it away and restart the hub, which writes another",
            ));
        }
        let found = format!("{} opens", file.display());
        let home = self.client.home()?.dir();
        Ok(if now().since_ms(made) > 2 * HUB_BACKUP_EVERY_MS {
            row(
                CHECK,
                State::Wrong,
                format!("{found}, but is over two days old"),
                "the hub's output says why",
            )
        } else if system::is_same_disk(&folder, home) {
            row(CHECK, State::Weak, format!("{found}, but is on the hub's own disk"), HINT)
        } else {
            good(CHECK, found)
        })
    }
}
