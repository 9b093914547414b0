//! The folder with the built phone app, which a hub serves if it is of the program's version.

use std::{env, fs, path::PathBuf};

use serde::Deserialize;

/// The variable that names the folder.
pub const VARIABLE: &str = "KNACK_APP_DIR";

/// What to do about a missing or outdated folder.
pub const HINT: &str =
    "install the package, or build it with `src/web/build` and name its folder in KNACK_APP_DIR";

/// Where a package, an archive and `src/web/build` put it, from the program's folder.
const PLACES: [&str; 3] = ["../share/knackmesh/app", "app", "../web/app"];

/// The folder, and what its `app.json` says.
#[derive(Clone, Debug, Deserialize)]
pub struct AppFiles {
    #[serde(skip)]
    pub dir: PathBuf,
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
    #[error("the phone app in {} is of version {}, and is not served", .0.dir.display(), .0.version)]
    Outdated(AppFiles),
}

impl AppFiles {
    pub fn find() -> Result<AppFiles, Unavailable> {
        let beside = |place| Some(crate::system::installed_program().ok()?.parent()?.join(place));
        let dirs = match (crate::simulation::current(), env::var_os(VARIABLE)) {
            (Some(simulation), _) => {
                Vec::from_iter(simulation.with(|folder: &mut SimulatedFolder| folder.0.clone()))
            }
            (None, Some(named)) => vec![PathBuf::from(named)],
            (None, None) => PLACES.into_iter().filter_map(beside).collect(),
        };
        let read = |dir: PathBuf| {
            let stated = serde_json::from_slice(&fs::read(dir.join("app.json")).ok()?).ok()?;
            Some(AppFiles { dir, ..stated })
        };
        match dirs.into_iter().find_map(read) {
            Some(found) if found.version == env!("CARGO_PKG_VERSION") => Ok(found),
            Some(found) => Err(Unavailable::Outdated(found)),
            None => Err(Unavailable::Missing),
        }
    }
}
