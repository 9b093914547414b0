//! The folder that a batch is issued into: a file for each credential, a journal, and at the end a list of them.
//!
//! The journal says which batch the folder is of, from before the first credential until after the last. What was
//! issued, the home itself knows; so a folder that a crash left can always be completed.
//!
//! Invariant: a file that holds a credential is never replaced by another credential. Of which credential a file is, it says
//! itself; the list is only believed on files that are gone.

use std::{
    collections::BTreeMap,
    fs::{self, File},
    io::{self, ErrorKind, Read},
    path::{Path, PathBuf},
};

use knackmesh_protocol::{credential::Credential, id::Id, limits::CREDENTIAL_BYTES_MAX};
use serde::{Deserialize, Serialize};

use crate::{
    api::{Error, Exit},
    batch::is_same_achievement,
    files::table::writer,
    home::private_dir,
    node::id_of,
    writing::{PARTIAL, write_copy, write_whole},
};

pub const JOURNAL: &str = "batch.json";

/// The list of what a batch issued.
pub const MANIFEST: &str = "issued.csv";

/// The columns of the list.
const COLUMNS: [&str; 4] = ["line", "did", "id", "file"];

/// What credentials' files end with.
const EXTENSIONS: [&str; 3] = ["json", "jwt", "sd-jwt"];

/// A folder that is of a batch, or will be.
#[derive(Debug)]
pub struct Folder {
    dir: PathBuf,
    journal: Journal,
    /// Whose file is whose, by name.
    files: BTreeMap<String, Held>,
    /// The names, by credential.
    names: BTreeMap<String, String>,
}

/// Which credential a file holds.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Held {
    id: String,
    did: String,
    /// The line of the table that is being issued; nothing when it is of another table.
    line: Option<u64>,
}

/// A name for a credential's file.
#[derive(Debug)]
pub struct Name {
    /// The name.
    pub file: String,
    /// Whether the name that it would have had is another credential's, of an earlier run.
    pub is_evaded: bool,
}

/// Which batch a folder is of.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Journal {
    /// The hash of what the template says.
    template: String,
    /// The batch and the achievement that it awards; earlier versions did not say.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    award: Option<[String; 2]>,
    /// The hash of the table that was issued last.
    table: String,
    /// How many credentials the folder has, of all tables.
    rows: usize,
    finished: bool,
}

impl Journal {
    /// Whether it is of the same batch and achievement, though words of the template were mended.
    fn awards(&self, [batch, achievement]: &[String; 2]) -> bool {
        self.award.as_ref().is_some_and(|[own, name]| own == batch && is_same_achievement(name, achievement))
    }
}

impl Folder {
    /// Looks at `dir`, whether a batch can be issued into it by this template, which awards this, and changes nothing. With `resume` it
    /// must have been begun, with the same table.
    pub fn look(
        dir: &Path,
        (template, award): (&str, &[String; 2]),
        table: Id,
        resume: bool,
    ) -> Result<Self, Error> {
        let (template, table) = (Id::of(template.as_bytes()).to_string(), table.to_string());
        let journal = Journal { template, award: Some(award.clone()), table, rows: 0, finished: false };
        let found = read(dir)?;
        let shown = dir.display();
        match &found {
            Some(found) if found.template != journal.template && !found.awards(award) => {
                return Err(Error::new(
                    Exit::Failed,
                    format!("{shown} belongs to another batch: its template awards something else"),
                    "name another folder with --out DIR",
                ));
            }
            Some(found) if resume && found.table != journal.table => {
                return Err(Error::new(
                    Exit::Failed,
                    format!("the table is not the one of the batch in {shown}"),
                    "without --resume, the rows that are new are issued as well",
                ));
            }
            None if resume => {
                return Err(Error::new(
                    Exit::Failed,
                    format!("no batch was started in {shown}"),
                    "omit --resume to start it, or name its folder with --out DIR",
                ));
            }
            None if dir.exists() && !dir.is_dir() => {
                return Err(Error::new(
                    Exit::Failed,
                    format!("{shown} is not a folder"),
                    "name a new or an empty folder with --out DIR",
                ));
            }
            None if fs::read_dir(dir).is_ok_and(|mut entries| entries.next().is_some()) => {
                return Err(Error::new(
                    Exit::Failed,
                    format!("{shown} holds other files"),
                    "name a new or an empty folder with --out DIR",
                ));
            }
            _ => {}
        }
        let mut files = listed(dir)?;
        files.extend(held(dir)?);
        let names = files.iter().map(|(file, held)| (held.id.clone(), file.clone())).collect();
        Ok(Folder { dir: dir.to_owned(), journal, files, names })
    }

    /// The name of the file of the credential `id`, which is about `did` and of a line of the table: the one that it has, or
    /// `stem` with a number where another credential has that name.
    pub fn name(&mut self, id: &str, did: &str, line: u64, stem: &str, extension: &str) -> Name {
        let holds = |line| Held { id: id.to_owned(), did: did.to_owned(), line };
        if let Some(file) = self.names.get(id) {
            self.files.insert(file.clone(), holds(Some(line)));
            return Name { file: file.clone(), is_evaded: false };
        }
        let (mut file, mut number, mut is_evaded) = (format!("{stem}.{extension}"), 1, false);
        while let Some(other) = self.files.get(&file) {
            is_evaded |= other.line.is_none();
            number += 1;
            // No stem has a tilde.
            file = format!("{stem}~{number}.{extension}");
        }
        self.names.insert(id.to_owned(), file.clone());
        self.files.insert(file.clone(), holds(Some(line)));
        Name { file, is_evaded }
    }

    /// Whether an earlier run wrote this credential.
    pub fn has(&self, id: &str) -> bool {
        self.names.contains_key(id)
    }

    /// Begins the batch, or goes on with it.
    pub fn begin(&mut self) -> Result<(), Error> {
        // What is in it is about people.
        private_dir(&self.dir)?;
        self.journal.rows = self.files.len();
        self.write_journal()
    }

    /// Writes a credential. The home can give it out again.
    pub fn write(&self, name: &str, text: &str) -> Result<(), Error> {
        let path = self.dir.join(name);
        match fs::read(&path) {
            Ok(written) if written == text.as_bytes() => Ok(()),
            _ => write_copy(&path, text.as_bytes()),
        }
    }

    /// Ends the batch: the list of all that the folder holds, and no half-written files.
    pub fn finish(mut self) -> Result<(), Error> {
        write_whole(&self.dir.join(MANIFEST), self.manifest().as_bytes())?;
        for entry in fs::read_dir(&self.dir).into_iter().flatten().flatten() {
            if entry.file_name().to_string_lossy().starts_with(PARTIAL) {
                let _ = fs::remove_file(entry.path());
            }
        }
        self.journal.finished = true;
        self.write_journal()
    }

    /// The lines of this table first, in their order.
    fn manifest(&self) -> String {
        let mut rows: Vec<(&String, &Held)> = self.files.iter().collect();
        rows.sort_by_key(|(_, held)| held.line.unwrap_or(u64::MAX));
        let cells = |(file, Held { id, did, line }): (&String, &Held)| {
            [line.map(|line| line.to_string()).unwrap_or_default(), did.clone(), id.clone(), file.clone()]
        };
        writer::csv(std::iter::once(COLUMNS.map(String::from)).chain(rows.into_iter().map(cells)))
    }

    fn write_journal(&self) -> Result<(), Error> {
        let text = serde_json::to_string_pretty(&self.journal).unwrap_or_default();
        write_whole(&self.dir.join(JOURNAL), text.as_bytes())
    }
}

/// `None` only for a file that does not exist: one that cannot be read must not be overwritten.
fn if_present<T>(path: &Path, opened: io::Result<T>) -> Result<Option<T>, Error> {
    match opened {
        Ok(opened) => Ok(Some(opened)),
        Err(e) if matches!(e.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory) => Ok(None),
        Err(e) => Err(Error::new(
            Exit::Failed,
            format!("{} cannot be read: {e}", path.display()),
            "make it readable, or name another folder with --out DIR",
        )),
    }
}

fn read(dir: &Path) -> Result<Option<Journal>, Error> {
    let path = dir.join(JOURNAL);
    let Some(bytes) = if_present(&path, fs::read(&path))? else { return Ok(None) };
    let journal = serde_json::from_slice(&bytes).map_err(|_| {
        let message = format!("{} is not the journal of a batch", path.display());
        Error::new(Exit::Failed, message, "name another folder with --out DIR")
    })?;
    Ok(Some(journal))
}

/// What the list says that earlier runs wrote.
fn listed(dir: &Path) -> Result<BTreeMap<String, Held>, Error> {
    let path = dir.join(MANIFEST);
    let Some(bytes) = if_present(&path, fs::read(&path))? else { return Ok(BTreeMap::new()) };
    let refuse = || {
        let message = format!("{} was modified, and would be overwritten", path.display());
        Error::new(Exit::Failed, message, "move it out of the folder, and run the command again")
    };
    let mut reader = csv::Reader::from_reader(bytes.as_slice());
    if reader.headers().map_err(|_| refuse())? != COLUMNS.as_slice() {
        return Err(refuse());
    }
    let row = |record: csv::Result<csv::StringRecord>| {
        let record = record.map_err(|_| refuse())?;
        let [_, did, id, file] =
            [0, 1, 2, 3].map(|at| writer::unguarded(record.get(at).unwrap_or_default()).to_owned());
        Ok((file, Held { id, did, line: None }))
    };
    reader.records().map(row).collect()
}

/// The credentials in the folder. A file that holds none is what a crash left, and may be replaced.
fn held(dir: &Path) -> Result<Vec<(String, Held)>, Error> {
    let mut held = Vec::new();
    for entry in if_present(dir, fs::read_dir(dir))?.into_iter().flatten().flatten() {
        let path = entry.path();
        let is_meant = path.extension().is_some_and(|own| EXTENSIONS.iter().any(|one| own == *one));
        if !is_meant || path.ends_with(JOURNAL) || !path.is_file() {
            continue;
        }
        let mut bytes = Vec::new();
        // What is printed in lines is longer than what was signed.
        let read = |file: File| file.take(4 * CREDENTIAL_BYTES_MAX as u64).read_to_end(&mut bytes);
        if_present(&path, File::open(&path).and_then(read))?;
        let credential = str::from_utf8(&bytes).ok().and_then(|text| Credential::parse(text.trim()).ok());
        if let (Some(credential), Ok(file)) = (credential, entry.file_name().into_string()) {
            let did = credential.subject().map(ToString::to_string).unwrap_or_default();
            held.push((file, Held { id: id_of(&credential), did, line: None }));
        }
    }
    Ok(held)
}
