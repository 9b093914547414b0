//! Choosing what a restore reads: a backup, a hub's journal, and its log of endings.

use std::{
    cell::OnceCell,
    fmt,
    fs::{self, File},
    io::{self, Read},
    path::{Path, PathBuf},
    sync::Arc,
};

use knackmesh_protocol::{hub::endings::EndingLog, time::Timestamp};
use tempfile::NamedTempFile;

use super::backup::{Reach, adopt_if, decrypt, no_room};
use crate::{
    api::{Code, Error, Exit},
    home::Home,
    node::random_number,
    storage::{Destination, is_outage},
    store::replica::{Recovery, daily_backups, is_base, read_endings},
};

/// How a hub is restored. By default it goes on from the end of its journal; without one, it replays its log of endings.
#[derive(Clone, Debug, Default)]
pub struct HubRestore {
    /// The log of endings, if it is neither beside the backup nor where the hub wrote it.
    pub log: Option<PathBuf>,
    /// The journal may lack much, so the hub is restored as an old copy.
    pub is_cautious: bool,
    /// Neither journal nor log is read.
    pub is_backup_only: bool,
    /// Who is asked before anything is dropped.
    operator: Option<Operator>,
}

type Answer = dyn Fn(&RestoreLoss) -> Option<bool> + Send + Sync;

#[derive(Clone)]
struct Operator(Arc<Answer>);

impl fmt::Debug for Operator {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Operator")
    }
}

/// What a hub loses if it is restored as an old copy.
#[doc(hidden)]
#[derive(Clone, Debug, Default)]
pub struct RestoreLoss {
    /// The time that the hub returns to.
    pub reached: Option<Timestamp>,
    /// Why the journal is not applied to its end.
    pub damage: Option<String>,
    /// The end of its log of endings, if that is complete.
    pub log_until: Option<Timestamp>,
}

impl fmt::Display for RestoreLoss {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(damage) = &self.damage {
            write!(f, "{damage}, so the rest of the journal is dropped; ")?;
        }
        let reached = self.reached.map_or_else(|| "its backup".to_owned(), |time| time.to_rfc3339_seconds());
        write!(f, "the hub returns to {reached}, API tokens end, and owners must review their workspaces; ")?;
        match self.log_until {
            Some(time) => write!(f, "erasures and removals after {} are undone", time.to_rfc3339_seconds()),
            None => f.write_str(
                "without a complete log of endings, all profiles, postings, links and e-mail addresses are dropped, and later erasures and removals are undone",
            ),
        }
    }
}

impl HubRestore {
    pub fn new(log: Option<PathBuf>, is_cautious: bool, is_backup_only: bool) -> Self {
        HubRestore { log, is_cautious, is_backup_only, operator: None }
    }

    /// `answer` says whether a loss is accepted, or `None` if nobody is there. Then only a restore that names a backup's
    /// file or does without the log goes on, and no cautious one.
    #[doc(hidden)]
    #[must_use]
    pub fn asking(self, answer: impl Fn(&RestoreLoss) -> Option<bool> + Send + Sync + 'static) -> Self {
        HubRestore { operator: Some(Operator(Arc::new(answer))), ..self }
    }

    /// Whether `source` names a replica, and not one backup.
    #[doc(hidden)]
    pub fn is_replica(source: &Path) -> bool {
        source.is_dir() || source.starts_with("s3:") && source.extension().is_none_or(|end| end != "age")
    }

    /// Fills an unused home from a backup or a replica.
    pub(super) fn restore(&self, home: &Home, source: &Path, passphrase: &str) -> Result<Reach, Error> {
        let is_file = !Self::is_replica(source);
        let above = source.parent().filter(|above| *above != Path::new("")).unwrap_or(Path::new("."));
        let place = Destination::named(if is_file { above } else { source }).map_err(unreadable)?.patient();
        let file = if is_file { source.to_owned() } else { source.join(newest(&place)?) };
        let open = || -> io::Result<Box<dyn Read>> {
            Ok(match place.folder() {
                Some(_) => Box::new(File::open(&file)?),
                None => place.open()?.read(&file.file_name().unwrap_or_default().to_string_lossy())?,
            })
        };
        let plain = decrypt(home, open(), passphrase).map_err(|e| {
            let e = if !is_file && e.code == Code::WRONG_PASSPHRASE {
                Error::new(Exit::Failed, "wrong recovery secret", "try again; nothing else opens the replica")
                    .with_code(Code::WRONG_PASSPHRASE)
            } else {
                e
            };
            Error { message: format!("{}: {}", file.display(), e.message), ..e }
        })?;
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
            return self.adopt_old_copy(home, plain, place, &RestoreLoss::default(), needs_journal);
        }
        let mut recovery = Recovery::unpack(plain, home).map_err(unreadable)?;
        let rolled = match (!self.is_backup_only).then(|| recovery.find_journal(place, needs_journal)) {
            Some(Err(error)) if is_outage(&error) => return Err(unreachable(error)),
            Some(Err(error)) => Err(error),
            Some(Ok(Some(storage))) => recovery.roll_forward(&storage).map_err(unread)?,
            Some(Ok(None)) if needs_journal => recovery
                .next_segment()
                .map_or(Ok(()), |name| Err(io::Error::other(format!("{name} is missing")))),
            _ => Ok(()),
        };
        let reached = recovery.until.unwrap_or(recovery.made);
        if let (Err(error), false) = (&rolled, self.is_cautious) {
            let reached = reached.to_rfc3339_seconds();
            let hint = format!(
                "nothing was restored; if the hub still runs, run `knack hub replica --restart` there; otherwise make the journal whole and readable, or restore the hub as of {reached} with --cautious, which names what it drops and asks first"
            );
            return Err(Error::new(Exit::Failed, error.to_string(), hint).with_code(Code::BACKUP_UNREADABLE));
        }
        require_whole(&recovery, self.is_cautious)?;
        if self.is_cautious || recovery.until.is_none() {
            let damage = rolled.err().map(|error| error.to_string());
            let loss = RestoreLoss { reached: Some(reached), damage, log_until: None };
            return self.adopt_old_copy(
                home,
                recovery.archive().map_err(no_room)?,
                place,
                &loss,
                needs_journal,
            );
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
        loss: &RestoreLoss,
        is_replica: bool,
    ) -> Result<Reach, Error> {
        // Set only for a hub: the end of its log, or why that could not be read.
        let found = OnceCell::new();
        let mut find_log = |name: &str, written_at: Option<PathBuf>| {
            let log = self.find_log(name, written_at, place);
            found.get_or_init(|| log.clone().map(|log| log.map(|log| log.written)));
            log.ok().flatten()
        };
        let agree = |is_replayed: bool| -> Result<(), Error> {
            let Some(written) = found.get().cloned().transpose()? else { return Ok(()) };
            self.confirm(
                &RestoreLoss { log_until: written.filter(|_| is_replayed), ..loss.clone() },
                is_replica,
            )
        };
        let is_replayed = adopt_if(home, archive, &mut find_log, &agree)?;
        let written = found.into_inner().transpose()?.flatten();
        Ok(Reach { log_until: written.filter(|_| is_replayed), ..Reach::default() })
    }

    fn find_log(
        &self,
        name: &str,
        written_at: Option<PathBuf>,
        place: Option<&Destination>,
    ) -> Result<Option<EndingLog>, Error> {
        if self.is_backup_only {
            return Ok(None);
        }
        let in_parts = match place.filter(|_| self.log.is_none()) {
            Some(place) => place.open().and_then(|storage| read_endings(&storage, name)).map_err(unread)?,
            None => None,
        };
        let beside = place.and_then(Destination::folder).map(|folder| folder.join(name));
        let files = if self.log.is_some() { [self.log.clone(), None] } else { [beside, written_at] };
        let logs = files.into_iter().flatten().flat_map(fs::read);
        let logs = logs.map(|bytes| EndingLog::parse(&String::from_utf8_lossy(&bytes)));
        Ok(logs.chain(in_parts).max_by_key(|log| log.written))
    }

    fn confirm(&self, loss: &RestoreLoss, is_replica: bool) -> Result<(), Error> {
        if !self.is_cautious && loss.log_until.is_some() {
            return Ok(());
        }
        let is_named = !self.is_cautious && (self.is_backup_only || !is_replica);
        if self.operator.as_ref().and_then(|operator| (operator.0)(loss)).unwrap_or(is_named) {
            return Ok(());
        }
        let message = format!("not confirmed, so nothing was restored: {loss}");
        Err(Error::new(Exit::Usage, message, "to accept this loss without a question, add --yes"))
    }
}

/// Earlier releases replicated damage. A hub whose every backup has it in one workspace can still be restored cautiously.
fn require_whole(recovery: &Recovery, is_cautious: bool) -> Result<(), Error> {
    let mut damaged = recovery.damaged().map_err(unreadable)?;
    damaged.retain(|store| !is_cautious || !store.starts_with("workspaces"));
    if damaged.is_empty() {
        return Ok(());
    }
    let names = Vec::from_iter(damaged.iter().map(|store| store.display().to_string())).join(", ");
    let hint = "nothing was restored; name the file of an earlier backup, or add --without-log to read this backup without its journal; --cautious accepts a damaged workspace";
    Err(Error::new(Exit::Failed, format!("the backup has a damaged store: {names}"), hint)
        .with_code(Code::BACKUP_UNREADABLE))
}

/// The name of the newest backup in a replica.
fn newest(place: &Destination) -> Result<String, Error> {
    let all = place.open().and_then(|storage| daily_backups(&storage)).map_err(|e| {
        if is_outage(&e) {
            return unreachable(format!("{place}: {e}"));
        }
        let hint = match place.folder() {
            Some(_) => "check that the folder is mounted and readable",
            None => "check the bucket's name, AWS_ENDPOINT_URL and the access key, and that the server runs",
        };
        Error::new(Exit::Failed, format!("{place}: {e}"), hint).with_code(Code::BACKUP_UNREADABLE)
    })?;
    let first = all.first().ok_or_else(|| unreadable(format!("{place} holds no daily backup of a hub")))?;
    match all.iter().find(|other| other.prefix != first.prefix) {
        Some(other) => {
            Err(unreadable(format!("{place} holds several hubs: {} and {}", first.name, other.name)))
        }
        None => Ok(first.name.clone()),
    }
}

/// An outage says nothing about the replica, so the hint offers nothing that drops data.
pub(super) fn unreachable(cause: impl ToString) -> Error {
    let hint = "the network or the storage server failed, and nothing was restored or found damaged; check the connection and AWS_ENDPOINT_URL, and try again";
    Error::new(Exit::Network, cause.to_string(), hint).with_code(Code::BACKUP_UNREADABLE)
}

fn unread(error: io::Error) -> Error {
    if is_outage(&error) { unreachable(error) } else { unreadable(error) }
}

fn unreadable(cause: impl ToString) -> Error {
    let hint = "name a backup file, or the folder or bucket of one hub, and see that there is room for it";
    Error::new(Exit::Failed, cause.to_string(), hint).with_code(Code::BACKUP_UNREADABLE)
}
