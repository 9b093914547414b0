//! The built phone app, inside the program or in a folder. A hub serves it if it is of the program's version.

use std::{
    borrow::Cow,
    collections::BTreeMap,
    env, fmt, fs, io,
    path::{Path, PathBuf},
    sync::OnceLock,
};

use serde::Deserialize;

use crate::system::installed_program;

/// The variable that names the folder.
pub const VARIABLE: &str = "KNACK_APP_DIR";

/// What to do about a missing or outdated app.
pub const HINT: Hint = Hint;

/// Where `src/web/build --install`, an archive of an earlier release and `src/web/build` put it, from the program's folder.
const PLACES: [&str; 3] = ["../share/knackmesh/app", "app", "../web/app"];
/// The script that builds the app, in the source tree.
const SCRIPT: &str = "src/web/build";

static BUILT_IN: OnceLock<BuiltIn> = OnceLock::new();

/// What the program's `build.rs` left in it.
#[derive(Clone, Copy)]
pub enum BuiltIn {
    /// The app's folder: the path and the content of each file.
    App(&'static [(&'static str, &'static [u8])]),
    /// No app, but the path of the source tree from which the program was built.
    SourceTree(&'static str),
}

impl BuiltIn {
    /// `main` calls this, so that another app rebuilds the program's own crate alone.
    pub fn register(self) {
        BUILT_IN.get_or_init(|| self);
    }
}

/// The app, and what its `app.json` says.
#[derive(Clone, Deserialize)]
pub struct AppFiles {
    /// Its folder, or the program that contains it.
    #[serde(skip)]
    pub dir: PathBuf,
    #[serde(skip)]
    embedded: Option<&'static [(&'static str, &'static [u8])]>,
    version: String,
    /// The hash of the code, which names its folder below `files/`.
    pub build: String,
}

/// The folder of a simulation's hubs.
#[derive(Default)]
pub struct SimulatedFolder(pub Option<PathBuf>);

/// Why a hub has no phone app.
#[derive(Debug, thiserror::Error)]
pub enum Unavailable {
    #[error("the phone app is not installed, so members need a computer")]
    Missing,
    #[error("the phone app in {} is of version {version}, and is not served", .dir.display())]
    Outdated { dir: PathBuf, version: String },
}

impl AppFiles {
    pub fn find() -> Result<AppFiles, Unavailable> {
        if let Some(simulation) = crate::simulation::current() {
            let folder = simulation.with(|folder: &mut SimulatedFolder| folder.0.clone());
            return current(folder.and_then(in_folder));
        }
        let named = env::var_os(VARIABLE).map(PathBuf::from);
        choose(named, BUILT_IN.get().copied(), &installed_program().unwrap_or_default())
    }

    /// The files that a hub serves, by their paths below `files/`.
    pub fn read(&self) -> io::Result<BTreeMap<String, Cow<'static, [u8]>>> {
        let mut files = BTreeMap::new();
        match self.embedded {
            Some(table) => files.extend(table.iter().filter_map(|&(path, bytes)| {
                Some((path.strip_prefix("files/")?.to_owned(), Cow::Borrowed(bytes)))
            })),
            None => read_all(&self.dir.join("files"), "", &mut files)?,
        }
        Ok(files)
    }
}

/// A named folder comes first, then the app inside the program, and then the folders beside it. What an earlier release
/// left hides nothing. A named folder without an app turns the app off.
fn choose(
    named: Option<PathBuf>,
    built_in: Option<BuiltIn>,
    program: &Path,
) -> Result<AppFiles, Unavailable> {
    let inside = built_in.and_then(|built_in| {
        let BuiltIn::App(table) = built_in else { return None };
        let stated = serde_json::from_slice(table.iter().find(|(path, _)| *path == "app.json")?.1).ok()?;
        Some(AppFiles { dir: program.to_owned(), embedded: Some(table), ..stated })
    });
    let beside = PLACES.into_iter().filter_map(|place| in_folder(program.parent()?.join(place)));
    match named {
        Some(dir) => current([in_folder(dir).ok_or(Unavailable::Missing)?].into_iter().chain(inside)),
        None => current(inside.into_iter().chain(beside)),
    }
}

/// The first that is of the program's version.
fn current(apps: impl IntoIterator<Item = AppFiles>) -> Result<AppFiles, Unavailable> {
    let mut outdated = None;
    for app in apps {
        if app.version == env!("CARGO_PKG_VERSION") {
            return Ok(app);
        }
        outdated.get_or_insert(Unavailable::Outdated { dir: app.dir, version: app.version });
    }
    Err(outdated.unwrap_or(Unavailable::Missing))
}

fn in_folder(dir: PathBuf) -> Option<AppFiles> {
    let stated = serde_json::from_slice(&fs::read(dir.join("app.json")).ok()?).ok()?;
    Some(AppFiles { dir, ..stated })
}

fn read_all(dir: &Path, prefix: &str, files: &mut BTreeMap<String, Cow<'static, [u8]>>) -> io::Result<()> {
    for entry in fs::read_dir(dir)? {
        let (path, name) = entry.map(|entry| (entry.path(), entry.file_name()))?;
        let name = format!("{prefix}{}", name.to_string_lossy());
        if path.is_dir() {
            read_all(&path, &format!("{name}/"), files)?;
        } else {
            files.insert(name, fs::read(path)?.into());
        }
    }
    Ok(())
}

/// Names the one command that adds the app to this program.
#[derive(Clone, Copy, Debug)]
pub struct Hint;

impl fmt::Display for Hint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let quoted = |path: &Path| {
            let text = path.to_string_lossy();
            shlex::try_quote(&text).map(Cow::into_owned).unwrap_or_default()
        };
        let script = match BUILT_IN.get() {
            Some(BuiltIn::App(_)) => return write!(f, "unset {VARIABLE}, and restart the hub"),
            Some(BuiltIn::SourceTree(tree)) => Some(Path::new(tree).join(SCRIPT)),
            None => None,
        };
        let program = quoted(&installed_program().unwrap_or_else(|_| "knack".into()));
        match script.filter(|script| script.exists()) {
            Some(script) => write!(f, "add it with `{} --install {program}`", quoted(&script))?,
            None => write!(f, "add it with `{SCRIPT} --install {program}` in this version's source tree")?,
        }
        if env::var_os(VARIABLE).is_some() {
            write!(f, ", unset {VARIABLE}")?;
        }
        f.write_str(", and restart the hub")
    }
}

impl From<Hint> for String {
    fn from(hint: Hint) -> String {
        hint.to_string()
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    const VERSION: &str = env!("CARGO_PKG_VERSION");
    const STATED: &str = concat!(r#"{"build": "inside", "version": ""#, env!("CARGO_PKG_VERSION"), r#""}"#);
    const INSIDE: Option<BuiltIn> =
        Some(BuiltIn::App(&[("app.json", STATED.as_bytes()), ("files/inside/app.js", b"script")]));

    fn folder(dir: PathBuf, version: &str) -> Option<PathBuf> {
        fs::create_dir_all(dir.join("files/folder")).unwrap();
        fs::write(dir.join("files/folder/app.js"), "script").unwrap();
        fs::write(dir.join("app.json"), format!(r#"{{"build": "folder", "version": "{version}"}}"#)).unwrap();
        Some(dir)
    }

    fn served(app: Result<AppFiles, Unavailable>) -> Vec<String> {
        app.unwrap().read().unwrap().into_keys().collect()
    }

    #[test]
    fn an_earlier_releases_folder_hides_no_current_app() {
        let root = tempfile::tempdir().unwrap();
        let program = root.path().join("bin/knack");
        fs::create_dir(root.path().join("bin")).unwrap();
        let stale = folder(root.path().join("share/knackmesh/app"), "0.5.0");
        assert!(matches!(choose(None, None, &program), Err(Unavailable::Outdated { .. })));
        assert_eq!(served(choose(None, INSIDE, &program)), ["inside/app.js"]);
        assert_eq!(served(choose(stale, INSIDE, &program)), ["inside/app.js"]);

        folder(root.path().join("bin/app"), VERSION);
        assert_eq!(served(choose(None, None, &program)), ["folder/app.js"]);
        assert_eq!(served(choose(None, INSIDE, &program)), ["inside/app.js"]);
    }

    #[test]
    fn a_named_folder_replaces_the_app_inside_or_turns_it_off() {
        let root = tempfile::tempdir().unwrap();
        let (program, named) = (root.path().join("knack"), root.path().join("named"));
        assert!(matches!(choose(Some(named.clone()), INSIDE, &program), Err(Unavailable::Missing)));
        assert_eq!(served(choose(folder(named, VERSION), INSIDE, &program)), ["folder/app.js"]);
    }
}
