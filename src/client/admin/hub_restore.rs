//! Choosing what a restore reads: a backup, a hub's journal, and its log of endings.

use std::{
    fs::{self, File},
    io::{self, Read},
    path::{Path, PathBuf},
};

use knackmesh_protocol::{hub::endings::EndingLog, limits::HUB_BACKUP_EVERY_MS};
use tempfile::NamedTempFile;

use super::backup::{Reach, adopt, decrypt, no_room};
use crate::{
    api::{Code, Error, Exit},
    clock::now,
    home::Home,
    node::random_number,
    storage::Destination,
    store::replica::{Recovery, daily_backups, is_base},
};

/// How a hub is restored. By default it goes on from the end of its journal; without one, it replays its log of endings.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct HubRestore {
    /// The log of endings, if it is neither beside the backup nor where the hub wrote it.
    pub log: Option<PathBuf>,
    /// The journal may lack much, so the hub is restored as an old copy.
    pub is_cautious: bool,
    /// Neither journal nor log is read.
    pub is_backup_only: bool,
}

impl HubRestore {
    pub fn new(log: Option<PathBuf>, is_cautious: bool, is_backup_only: bool) -> Self {
        HubRestore { log, is_cautious, is_backup_only }
    }

    /// Fills an unused home from a backup or a replica.
    pub(super) fn restore(&self, home: &Home, source: &Path, passphrase: &str) -> Result<Reach, Error> {
        let is_replica = source.is_dir() || source.starts_with("s3:");
        let is_file = source.extension().is_some_and(|end| end == "age") && !source.is_dir() || !is_replica;
        let above = source.parent().filter(|above| *above != Path::new("")).unwrap_or(Path::new("."));
        let place = Destination::named(if is_file { above } else { source }).map_err(unreadable)?;
        let file = if is_file { source.to_owned() } else { source.join(newest(&place)?) };
        let open = || -> io::Result<Box<dyn Read>> {
            Ok(match place.folder() {
                Some(_) => Box::new(File::open(&file)?),
                None => place.open()?.read(&file.file_name().unwrap_or_default().to_string_lossy())?,
            })
        };
        let plain = decrypt(home, open(), passphrase)
            .map_err(|e| update!(Error { message: format!("{}: {}", file.display(), e.message), ..e }))?;
        self.adopt(home, plain, Some(&place), !is_file)
    }

    /// Makes a home of a decrypted backup that was in `place`. The newest of a replica `needs_journal`, and in that place.
    pub(super) fn adopt(
        &self,
        home: &Home,
        plain: NamedTempFile,
        place: Option<&Destination>,
        needs_journal: bool,
    ) -> Result<Reach, Error> {
        if !is_base(plain.path()) {
            return self.adopt_old_copy(home, plain, place);
        }
        let mut recovery = Recovery::unpack(plain, home).map_err(unreadable)?;
        let rolled = match (!self.is_backup_only).then(|| recovery.find_journal(place, needs_journal)) {
            Some(Err(error)) => Err(error),
            Some(Ok(Some(storage))) => recovery.roll_forward(&storage).map_err(unreadable)?,
            Some(Ok(None)) if needs_journal => recovery
                .next_segment()
                .map_or(Ok(()), |name| Err(io::Error::other(format!("{name} is missing")))),
            _ => Ok(()),
        };
        if let (Err(error), false) = (rolled, self.is_cautious) {
            let reached = recovery.until.unwrap_or(recovery.made).to_rfc3339_seconds();
            let hint = format!(
                "nothing was restored; if the hub still runs, run `knack hub replica --restart` there; otherwise make the journal whole and readable, or restore the hub as of {reached} with --cautious, after which owners and members must act"
            );
            return Err(Error::new(Exit::Failed, error.to_string(), hint).with_code(Code::BACKUP_UNREADABLE));
        }
        if self.is_cautious || recovery.until.is_none() {
            return self.adopt_old_copy(home, recovery.archive().map_err(no_room)?, place);
        }
        let reach = Reach { made: Some(recovery.made), log_until: None, journal_until: recovery.until };
        recovery.install(home, random_number()?).map_err(no_room)?;
        Ok(reach)
    }

    fn adopt_old_copy(
        &self,
        home: &Home,
        archive: NamedTempFile,
        place: Option<&Destination>,
    ) -> Result<Reach, Error> {
        let mut written = None;
        let is_replayed = adopt(home, archive, &mut |name, written_at| {
            let beside = place.and_then(Destination::folder).map(|folder| folder.join(name));
            let files = if self.log.is_some() { [self.log.clone(), None] } else { [beside, written_at] };
            let logs = files.into_iter().flatten().filter(|_| !self.is_backup_only).flat_map(fs::read);
            let logs = logs.map(|bytes| EndingLog::parse(&String::from_utf8_lossy(&bytes)));
            logs.max_by_key(|log| log.written).inspect(|log| written = Some(log.written))
        })?;
        Ok(Reach { log_until: written.filter(|_| is_replayed), ..Reach::default() })
    }
}

/// The name of the newest backup in a replica.
fn newest(place: &Destination) -> Result<String, Error> {
    let all = place.open().and_then(|storage| daily_backups(&storage)).map_err(|e| {
        let hint = match place.folder() {
            Some(_) => "check that the folder is mounted and readable",
            None => "check the bucket's name, AWS_ENDPOINT_URL and the access key, and that the server runs",
        };
        Error::new(Exit::Failed, format!("{place}: {e}"), hint).with_code(Code::BACKUP_UNREADABLE)
    })?;
    // One from a clock that was ahead has been superseded.
    let first = all
        .iter()
        .find(|one| one.made <= now().plus_ms(HUB_BACKUP_EVERY_MS))
        .or(all.first())
        .ok_or_else(|| unreadable(format!("{place} holds no daily backup of a hub")))?;
    match all.iter().find(|other| other.prefix != first.prefix) {
        Some(other) => {
            Err(unreadable(format!("{place} holds several hubs: {} and {}", first.name, other.name)))
        }
        None => Ok(first.name.clone()),
    }
}

fn unreadable(cause: impl ToString) -> Error {
    let hint = "name a backup file, or the folder or bucket of one hub, and see that there is room for it";
    Error::new(Exit::Failed, cause.to_string(), hint).with_code(Code::BACKUP_UNREADABLE)
}
