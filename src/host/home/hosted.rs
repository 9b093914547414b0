//! The homes that a hub hosts as workspaces, each in `workspaces/ID/`.

use super::{Home, HomeError, erasure::entries};

pub(super) const WORKSPACES: &str = "workspaces";

#[doc(hidden)]
impl Home {
    /// The hub that hosts this home.
    pub fn host(&self) -> Option<Home> {
        let dir = self.dir.parent().filter(|above| above.ends_with(WORKSPACES))?.parent()?;
        dir.join("hub.toml").exists().then(|| Home { dir: dir.to_owned() })
    }

    /// The cache in which this hub shares the status lists that it serves with its workspaces.
    pub fn served_lists(&self) -> std::path::PathBuf {
        self.cache().join("served")
    }

    /// The homes of this hub's workspaces.
    pub fn workspaces(&self) -> Result<Vec<Home>, HomeError> {
        let dir = self.dir.join(WORKSPACES);
        let paths = if dir.is_dir() { entries(&dir)? } else { Vec::new() };
        Ok(paths.iter().filter_map(|path| self.workspace(path.file_name()?.to_str()?)).collect())
    }

    /// The home of one of this hub's workspaces. `None` if `id` is not an id.
    pub fn workspace(&self, id: &str) -> Option<Home> {
        let is_id = !id.is_empty() && id.bytes().all(|byte| byte.is_ascii_hexdigit());
        is_id.then(|| Home { dir: self.dir.join(WORKSPACES).join(id) })
    }
}
