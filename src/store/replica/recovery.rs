//! Making a hub's files of a base and its journal, in a folder of their own until they are whole.

use std::{
    fs::{self, File},
    io::{self, BufReader, Read, Seek},
    path::{Path, PathBuf},
};

use knackmesh_host::{
    backup,
    clock::now,
    storage::{Destination, Storage},
};
use knackmesh_protocol::time::Timestamp;
use tempfile::{NamedTempFile, SpooledTempFile, TempDir, TempPath};

use super::{
    DailyBackup, Replica, Target, at, daily_backups,
    damage::find_in_closed,
    entries::{Entry, MAGIC, Position, Reader},
    invalid,
    sources::{files, homes},
};
use crate::{
    Store, cv_files,
    home::{CVS, Home, PROFILES},
    pack, parts_folder, system,
};

/// Segments that are downloaded at once.
const PARALLEL: usize = 16;
/// A larger segment is decrypted to disk.
const IN_MEMORY: usize = 1 << 20;

/// Whether a decrypted backup is a base, and not an archive.
pub fn is_base(plain: &Path) -> bool {
    let mut head = [0; MAGIC.len() - 2];
    File::open(plain).and_then(|mut file| file.read_exact(&mut head)).is_ok() && MAGIC.starts_with(&head)
}

/// A hub that is being restored.
pub struct Recovery {
    _dir: TempDir,
    pub(super) staged: Home,
    pub made: Timestamp,
    journal: Option<Journal>,
    /// The time of the last segment that was applied.
    pub until: Option<Timestamp>,
}

struct Journal {
    target: Target,
    applied: Position,
    /// No segment may be applied unless this one is.
    consistent: Position,
}

impl Recovery {
    /// Unpacks a decrypted base below the folder of `home`.
    pub fn unpack(plain: NamedTempFile, home: &Home) -> io::Result<Self> {
        Self::unpack_in(plain, home.dir())
    }

    pub(super) fn unpack_in(plain: NamedTempFile, folder: &Path) -> io::Result<Self> {
        let dir = tempfile::Builder::new().prefix("restoring-").tempdir_in(folder)?;
        let (mut base, Entry::Base { made, journal }) = Reader::new(BufReader::new(plain.reopen()?))? else {
            return Err(invalid("it is one segment of a journal, not a backup"));
        };
        let journal = journal.zip(base.apply(dir.path())?);
        let journal =
            journal.map(|((target, applied), consistent)| Journal { target: *target, applied, consistent });
        let staged = Home::find(Some(dir.path().to_owned())).map_err(io::Error::other)?;
        Ok(Recovery { _dir: dir, staged, made, journal, until: None })
    }

    /// The storage with this base's journal: `beside` it, or where the hub wrote it. `None` once a later base has superseded it.
    pub fn find_journal(
        &self,
        beside: Option<&Destination>,
        only_beside: bool,
    ) -> io::Result<Option<Storage>> {
        let Some(Journal { target, applied, .. }) = &self.journal else { return Ok(None) };
        let is_absent = |folder: &Path| matches!(folder.join(target.journal()).try_exists(), Ok(false));
        for place in beside
            .into_iter()
            .chain((!only_beside).then_some(&target.destination))
            .filter(|place| !place.folder().is_some_and(is_absent))
        {
            let (storage, name) = (place.clone().patient().open()?, place.to_string());
            let first = target.segments(&storage).map_err(at(&name))?.first().copied();
            let is_later = |one: &DailyBackup| {
                one.prefix == target.prefix
                    && one.number.map_or(one.made > self.made, |number| number > applied.number)
            };
            let has_later = daily_backups(&storage).map_err(at(&name))?.iter().any(is_later);
            if first.is_some_and(|first| first <= applied.number + 1 || !has_later) {
                return Ok(Some(storage));
            }
        }
        Ok(None)
    }

    /// Applies the journal up to its first bad segment, which the inner error names.
    pub fn roll_forward(&mut self, storage: &Storage) -> io::Result<io::Result<()>> {
        let Some(Journal { target, applied, consistent }) = &mut self.journal else { return Ok(Ok(())) };
        let (target, dir) = (&*target, self.staged.dir());
        let last = target.segments(storage)?.pop().unwrap_or(0).max(consistent.number);
        let (mut head, mut checked) = (*applied, Vec::new());
        while head.number < last {
            let fetched = std::thread::scope(|scope| {
                let start = |number| scope.spawn(move || fetch(storage, target, number, dir));
                let threads = Vec::from_iter((head.number + 1..=last).take(PARALLEL).map(start));
                Vec::from_iter(
                    threads
                        .into_iter()
                        .map(|thread| thread.join().unwrap_or_else(|_| Err(invalid("it is damaged")))),
                )
            });
            for segment in fetched {
                let name = target.segment(head.number + 1);
                let (segment, position, made) = match segment {
                    Ok((segment, Entry::Segment { position, previous, at }))
                        if previous == head
                            && (position.number != consistent.number || position == *consistent) =>
                    {
                        (segment, position, at)
                    }
                    Ok(_) => {
                        return Ok(Err(invalid(format!("{name} does not continue the segment before it"))));
                    }
                    Err(e) => return damage(&name, e).map(Err),
                };
                head = position;
                checked.push(segment);
                if head.number >= consistent.number {
                    checked.drain(..).try_for_each(|mut segment| segment.apply(dir).map(drop))?;
                    (*applied, self.until) = (head, Some(made));
                }
            }
        }
        Ok(Ok(()))
    }

    /// The stores that fail SQLite's check, as paths below the hub's home.
    pub fn damaged(&self) -> io::Result<Vec<PathBuf>> {
        let name =
            |home: Home| home.own().strip_prefix(self.staged.dir()).map(Path::to_owned).map_err(invalid);
        find_in_closed(&self.staged)?.into_iter().map(name).collect()
    }

    /// Moves the hub into `home`, where it continues the journal once it runs. `series` is random.
    pub fn install(self, home: &Home, series: u64) -> io::Result<()> {
        let replica = Replica::of(&self.staged);
        files(&self.staged)?.iter().try_for_each(|(file, _)| system::sync(file))?;
        if let Some(Journal { target, applied, .. }) = self.journal {
            replica.configure(Some(target))?;
            replica.with_spool(|spool| {
                spool.set_held(true)?;
                spool.begin(&replica, applied)?;
                spool.set_based(Some(self.made))
            })?;
        }
        for one in homes(&self.staged)? {
            let cvs = one.dir().join(CVS);
            cv_files::serials_in(&cvs)?
                .iter()
                .try_for_each(|file| system::sync(&cvs.join(file.to_string())))?;
            // A workspace that was being closed may lack its keys; the hub deletes it.
            if one.host().is_none() || one.keys().is_ok() {
                one.init().map_err(io::Error::other)?;
                let skip =
                    |store: Store| store.skip_lost_tail(&one, now(), series).and_then(|()| store.flush());
                Store::open(&one).and_then(skip).map_err(io::Error::other)?;
            }
        }
        drop(replica);
        // This sets the unused home's keys aside.
        self.staged.files().and_then(|files| home.put(&files)).map_err(io::Error::other)?;
        let mut entries = fs::read_dir(self.staged.dir())?.collect::<io::Result<Vec<_>>>()?;
        // With its database the home is one, so a kill before that leaves room for another restore.
        entries.sort_by_key(|entry| entry.path() == self.staged.own());
        for entry in entries {
            let to = home.dir().join(entry.file_name());
            if to.is_dir() {
                fs::remove_dir_all(&to).map_err(at(&to))?;
            }
            fs::rename(entry.path(), &to).map_err(at(&to))?;
        }
        system::sync(home.dir())
    }

    /// The first segment of the journal that continues this base, if one did.
    pub fn next_segment(&self) -> Option<String> {
        self.journal.as_ref().map(|journal| journal.target.segment(journal.applied.number + 1))
    }

    /// Makes an archive of the hub, which is restored as an old copy. It lasts as long as `self`.
    pub fn archive(&self) -> io::Result<NamedTempFile> {
        let (hub, made) = (&self.staged, self.until.unwrap_or(self.made));
        let (mut files, parts) = (hub.files().map_err(io::Error::other)?, parts_folder(&hub.own()));
        system::create_private_dir(&parts)?;
        for home in homes(hub)?.iter().skip(1) {
            pack(&home.own(), &home.files().map_err(io::Error::other)?, made, false)
                .map_err(io::Error::other)?;
            let name = home.dir().file_name().unwrap_or_default();
            if home.is_profile() {
                files.insert(format!("{PROFILES}/{}", name.to_string_lossy()), fs::read(home.own())?);
            } else {
                fs::rename(home.own(), parts.join(name))?;
            }
        }
        pack(&hub.own(), &files, made, false).map_err(io::Error::other)?;
        Ok(NamedTempFile::from_parts(
            File::options().write(true).open(hub.own())?,
            TempPath::try_from_path(hub.own())?,
        ))
    }
}

/// Decrypts a whole segment, which authenticates it.
fn fetch(
    storage: &Storage,
    target: &Target,
    number: u64,
    dir: &Path,
) -> io::Result<(Reader<SpooledTempFile>, Entry)> {
    let mut plain = tempfile::spooled_tempfile_in(IN_MEMORY, dir);
    io::copy(&mut target.key.open(storage.read(&target.segment(number))?)?, &mut plain)?;
    plain.rewind()?;
    Reader::new(plain)
}

/// What is wrong with a segment. It fails if the storage only could not be read, which another attempt may cure: a
/// [`Storage`] gives no fault of the network one of these kinds.
fn damage(name: &str, error: io::Error) -> io::Result<io::Error> {
    match error.kind() {
        io::ErrorKind::NotFound => Ok(invalid(format!("{name} is missing"))),
        io::ErrorKind::InvalidData | io::ErrorKind::UnexpectedEof => {
            Ok(invalid(format!("{name} is truncated or altered")))
        }
        _ => Err(at(name)(error)),
    }
}

/// All data in the backups and segments of a folder, for tests that search it.
#[doc(hidden)]
pub fn plaintext(folder: &Path, passphrase: &str) -> io::Result<Vec<u8>> {
    let mut all = Vec::new();
    for entry in fs::read_dir(folder)? {
        let (path, mut plain) = (entry?.path(), Vec::new());
        if path.is_dir() {
            all.extend(plaintext(&path, passphrase)?);
        } else if backup::is_age(&path)? {
            backup::open_to(&path, &mut plain, passphrase.to_owned()).map_err(io::Error::other)?;
            let (mut reader, _) = Reader::new(plain.as_slice())?;
            loop {
                match reader.entry()? {
                    (Entry::End(_), _) => break,
                    (_, bytes) => all.extend(bytes),
                }
            }
        } else {
            all.extend(fs::read(path)?);
        }
    }
    Ok(all)
}
