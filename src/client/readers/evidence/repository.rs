//! Read access to somebody else's Git repository.
//!
//! A repository's configuration can name commands and remotes in many ways, and each version of Git adds some. So Git never opens
//! that repository. It opens an empty bare one, whose configuration we write, with links to the objects and references alone.

use std::{
    collections::BTreeSet,
    fmt::Display,
    fs::{self, File},
    io::{self, BufRead, BufReader, Read},
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

use knackmesh_protocol::text::shown;
use tempfile::TempDir;

use crate::{
    api::{Error, Exit},
    system,
};

/// The parts of a Git directory that hold history and no settings.
const DATA: [&str; 5] = ["objects", "refs", "packed-refs", "reftable", "shallow"];
/// The storage formats that must be declared for the data to be read.
const EXTENSIONS: [(&str, &str); 2] = [("objectformat", "sha256"), ("refstorage", "reftable")];
/// The longest line that holds a path or a reference.
const LINE_BYTES_MAX: u64 = 8192;

/// A folder within a repository.
pub(super) struct Location {
    /// The working tree, or the bare repository.
    pub top: PathBuf,
    /// The folder, relative to it.
    pub folder: PathBuf,
}

impl Location {
    pub fn find(dir: &Path) -> Option<Self> {
        let dir = system::real_path(dir).ok()?;
        let top = dir.ancestors().find(|dir| is_working_tree(dir) || is_bare(dir))?;
        Some(Location { top: top.to_owned(), folder: dir.strip_prefix(top).ok()?.to_owned() })
    }

    pub fn is_top(&self) -> bool {
        self.folder.as_os_str().is_empty()
    }

    /// The directory with `HEAD`, and the one with the history. They differ for a linked working tree.
    fn git_dirs(&self) -> io::Result<(PathBuf, PathBuf)> {
        let own = match self.top.join(".git") {
            link if link.is_file() => self.top.join(first_line(&link)?.trim_start_matches("gitdir: ")),
            dir if dir.is_dir() => dir,
            _ => self.top.clone(),
        };
        let link = own.join("commondir");
        let common = if link.exists() { own.join(first_line(&link)?) } else { own.clone() };
        Ok((own, common))
    }

    fn unreadable(&self, why: impl Display, hint: &str) -> Error {
        Error::new(Exit::Failed, format!("the repository {} cannot be read: {why}", self.top.display()), hint)
    }
}

pub(super) fn is_working_tree(dir: &Path) -> bool {
    dir.join(".git").exists()
}

pub(super) fn is_bare(dir: &Path) -> bool {
    dir.join("HEAD").is_file() && dir.join("objects").is_dir()
}

pub(super) struct Repository {
    pub location: Location,
    view: TempDir,
}

impl Repository {
    pub fn open(location: Location) -> Result<Self, Error> {
        let view =
            tempfile::tempdir().map_err(|e| location.unreadable(e, "set TMPDIR to a writable folder"))?;
        let repository = Repository { location, view };
        repository.link().map_err(|e| repository.location.unreadable(e, "name a complete clone"))?;
        Ok(repository)
    }

    fn link(&self) -> io::Result<()> {
        let ((own, common), view) = (self.location.git_dirs()?, self.view.path());
        for name in DATA {
            let source = common.join(name);
            if source.is_file() || source.is_dir() {
                system::link(&source, &view.join(name))?;
            }
        }
        // Archives drop the folder when all references are packed.
        fs::create_dir_all(view.join("refs"))?;
        for (source, name) in
            [(self.location.top.join(".mailmap"), "mailmap"), (common.join("config"), "foreign")]
        {
            if source.symlink_metadata().is_ok_and(|file| file.is_file()) {
                system::link(&source, &view.join(name))?;
            }
        }
        let mut config =
            "[core]\nrepositoryformatversion = 1\nbare = true\n[mailmap]\nfile = mailmap\n[extensions]\n"
                .to_owned();
        for (name, value) in EXTENSIONS {
            let stated = self.output(&[
                "config",
                "--no-includes",
                "--file",
                "foreign",
                "--get",
                &format!("extensions.{name}"),
            ]);
            if stated.as_deref() == Some(value) {
                config += &format!("{name} = {value}\n");
            }
        }
        fs::write(view.join("config"), config)?;
        fs::write(view.join("HEAD"), first_line(&own.join("HEAD"))? + "\n")
    }

    /// The commits whose parents a shallow clone lacks.
    pub fn shallow_boundary(&self) -> BTreeSet<String> {
        let file = Some(self.view.path().join("shallow")).filter(|file| file.is_file());
        let hashes = file.and_then(|file| fs::read_to_string(file).ok()).unwrap_or_default();
        hashes.lines().map(str::to_owned).collect()
    }

    fn is_partial(&self) -> bool {
        let mut packs = fs::read_dir(self.view.path().join("objects/pack")).into_iter().flatten().flatten();
        packs.any(|pack| pack.path().extension().is_some_and(|extension| extension == "promisor"))
    }

    /// Git without the settings of the user and the system, whose drivers a committed attributes file could select.
    fn git(&self, arguments: &[&str]) -> Command {
        let mut git = Command::new("git");
        git.args(arguments).current_dir(self.view.path()).stdin(Stdio::null()).env_clear();
        git.envs(system::ESSENTIAL_VARIABLES.iter().filter_map(|name| Some((name, std::env::var_os(name)?))));
        git.envs([
            ("GIT_DIR", "."),
            ("GIT_CONFIG_NOSYSTEM", "1"),
            ("GIT_ATTR_NOSYSTEM", "1"),
            ("GIT_ALLOW_PROTOCOL", ""),
        ]);
        git
    }

    /// What a Git command prints, if it succeeds.
    pub fn output(&self, arguments: &[&str]) -> Option<String> {
        let output = self.git(arguments).output().ok().filter(|output| output.status.success())?;
        Some(String::from_utf8_lossy(&output.stdout).trim().to_owned())
    }

    /// Runs a Git command on `input`, and hands its output to `read` as it comes.
    pub fn stream(
        &self,
        arguments: &[&str],
        input: &str,
        read: impl FnOnce(&mut dyn BufRead) -> io::Result<()>,
    ) -> Result<(), Error> {
        let failed =
            |e: io::Error| self.location.unreadable(e, "install git, and name a repository of yours");
        let errors = self.view.path().join("errors");
        let stderr = File::create(&errors).map_err(failed)?;
        // From a file, so that Git never waits for us while we wait for it.
        let file = self.view.path().join("input");
        let stdin = fs::write(&file, input).and_then(|()| File::open(&file)).map_err(failed)?;
        let mut git =
            self.git(arguments).stdin(stdin).stdout(Stdio::piped()).stderr(stderr).spawn().map_err(failed)?;
        let read = git.stdout.take().map_or(Ok(()), |output| read(&mut BufReader::new(output)));
        if git.wait().map_err(failed)?.success() {
            return read.map_err(failed);
        }
        Err(match self.is_partial() {
            true => self.location.unreadable(
                "it is a partial clone that lacks the files of earlier commits, and a scan fetches nothing",
                "clone it again without --filter",
            ),
            false => self.location.unreadable(shown(&first_line(&errors).map_err(failed)?), "clone it again"),
        })
    }
}

fn first_line(file: &Path) -> io::Result<String> {
    if !file.is_file() {
        return Err(io::Error::other(format!("{} is missing", shown(&file.to_string_lossy()))));
    }
    let mut line = String::new();
    BufReader::new(File::open(file)?.take(LINE_BYTES_MAX)).read_line(&mut line)?;
    Ok(line.trim_end().to_owned())
}
