//! The platform adapter: everything that differs between Linux, macOS, Windows and a browser.
//!
//! `unix` and `windows` have the same items, and `browser` those that a member needs. No other module names a platform; `tests/architecture.rs` checks that.

pub mod autostart;
#[cfg(not(target_os = "wasi"))]
mod computer;
#[cfg(any(windows, test))]
mod handshake;
#[cfg_attr(unix, path = "unix/mod.rs")]
#[cfg_attr(windows, path = "windows/mod.rs")]
#[cfg_attr(target_os = "wasi", path = "browser/mod.rs")]
mod native;
pub mod random;

use std::{env, fs, path::PathBuf};

#[cfg(not(target_os = "wasi"))]
pub use self::computer::*;
pub use self::native::*;

use crate::simulation::{self, coroutine};

/// Whether this is the build for browsers.
pub const IS_BROWSER_BUILD: bool = cfg!(target_os = "wasi");

/// Whether this is the phone app, in a browser or a simulation. A branch on it keeps what only a computer does out of the download.
#[inline(always)]
pub fn is_browser() -> bool {
    IS_BROWSER_BUILD || simulation::current().is_some_and(|simulation| simulation.is_browser())
}

/// As [`spawn_blocking`], for work that may hang: the runtime does not wait for it when it stops.
pub fn spawn_detached(work: impl FnOnce() + Send + 'static) -> std::io::Result<()> {
    let Some(simulation) = simulation::current() else {
        return std::thread::Builder::new().spawn(work).map(drop);
    };
    coroutine::spawn(&simulation, Box::new(work));
    Ok(())
}

/// Waits for a future within the work of [`spawn_blocking`].
pub fn block_on<F: Future>(future: F) -> F::Output {
    match simulation::current() {
        Some(_) => coroutine::block_on(future),
        None => tokio::runtime::Handle::current().block_on(future),
    }
}

/// A path below Linux's `/proc`; `None` on other systems.
fn procfs(name: &str) -> Option<String> {
    cfg!(target_os = "linux").then(|| format!("/proc/{name}"))
}

/// The text of a file below Linux's `/proc`, such as `self/status`; `None` on other systems.
pub fn kernel_report(name: &str) -> Option<String> {
    fs::read_to_string(procfs(name)?).ok()
}

/// Where this program is installed. After an upgrade, the file there is of another version.
pub fn installed_program() -> std::io::Result<PathBuf> {
    let program = env::current_exe()?;
    // Linux adds this to the name of a program that an update has replaced.
    let replaced = program.to_str().and_then(|path| path.strip_suffix(" (deleted)")).map(PathBuf::from);
    Ok(replaced.unwrap_or(program))
}

/// The path that starts this program as a child. On Linux it is the running version, even if its file was replaced or deleted.
pub fn running_program() -> std::io::Result<PathBuf> {
    procfs("self/exe").map_or_else(installed_program, |path| Ok(path.into()))
}

/// How many files and sockets this process has open; `None` where the system does not say.
pub fn open_descriptors() -> Option<usize> {
    fs::read_dir(procfs("self/fd")?).ok().map(Iterator::count)
}

/// Why other accounts may be able to read a file.
pub struct Exposure {
    /// Whether they are known to.
    pub is_certain: bool,
    pub cause: String,
    pub remedy: String,
}

/// Whether two paths are on one file system, as far as the system tells.
pub fn is_same_disk(one: &std::path::Path, other: &std::path::Path) -> bool {
    #[cfg(unix)]
    let device = |path| std::fs::metadata(path).ok().map(|found| std::os::unix::fs::MetadataExt::dev(&found));
    #[cfg(not(unix))]
    let device = |_: &std::path::Path| None::<u64>;
    device(one).is_some_and(|one| Some(one) == device(other))
}

/// Whether `dir` is deleted with this container, while `volume` is not.
pub fn ends_before(dir: &std::path::Path, volume: &std::path::Path) -> bool {
    let root = std::path::Path::new("/");
    let is_container = [".dockerenv", "run/.containerenv"].iter().any(|marker| root.join(marker).exists())
        || env::var_os("KUBERNETES_SERVICE_HOST").is_some();
    is_container
        && !is_same_disk(volume, root)
        && dir.ancestors().find(|above| above.exists()).is_some_and(|above| is_same_disk(above, root))
}

/// The mode and the group of a file, on a system that has those.
pub fn permissions(file: &std::path::Path) -> Option<(u32, u32)> {
    #[cfg(unix)]
    let read = |found: fs::Metadata| {
        use std::os::unix::fs::MetadataExt;
        Some((found.mode(), found.gid()))
    };
    #[cfg(not(unix))]
    let read = |_: fs::Metadata| None;
    fs::metadata(file).ok().and_then(read)
}

/// Tesseract, where an installer left it outside `PATH`: that of Windows does not set it, and a node that macOS starts at
/// login lacks the folders of Homebrew and MacPorts. An empty `PATH` means that no program is to be found.
pub fn unlisted_tesseract() -> Option<PathBuf> {
    env::var_os("PATH").filter(|path| !path.is_empty())?;
    let windows =
        [("ProgramFiles", ""), ("ProgramFiles(x86)", ""), ("LOCALAPPDATA", "Programs"), ("LOCALAPPDATA", "")];
    let folder = |(variable, below): (&str, &str)| {
        Some(PathBuf::from(env::var_os(variable)?).join(below).join("Tesseract-OCR"))
    };
    let macos = ["/opt/homebrew/bin", "/usr/local/bin", "/opt/local/bin"].map(PathBuf::from);
    let folders = windows.into_iter().filter_map(folder).chain(macos).filter(|folder| folder.is_absolute());
    let name = format!("tesseract{}", env::consts::EXE_SUFFIX);
    folders.map(|folder| folder.join(&name)).find(|program| program.is_file())
}
