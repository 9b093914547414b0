//! The homes that a hub hosts as workspaces, each in `workspaces/ID/`.

use knackmesh_protocol::{hub::rules::ClockRecord, wire};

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

    /// The file in which this hub shares the record of its clock.
    pub fn clock_file(&self) -> std::path::PathBuf {
        self.cache().join("clock")
    }

    /// What that file has, for a hub or a workspace. A hub writes a missing or damaged one before its workspaces start.
    pub fn shared_clock(&self) -> Option<ClockRecord> {
        let hub = self.host().or_else(|| self.dir.join("hub.toml").exists().then(|| self.clone()))?;
        wire::decode_kept(&std::fs::read(hub.clock_file()).ok()?).ok()
    }

    /// Gives this process the time zone of this hub, or of the hub that hosts this home. Other homes change nothing.
    pub fn follow_hub_zone(&self) {
        #[derive(serde::Deserialize)]
        struct Setting {
            time_zone: Option<crate::zone::Zone>,
        }
        let file = self.host().as_ref().unwrap_or(self).dir.join("hub.toml");
        if let Some(setting) =
            std::fs::read_to_string(file).ok().and_then(|text| toml::from_str::<Setting>(&text).ok())
        {
            crate::clock::set_zone(setting.time_zone);
        }
    }

    /// How far the clock is ahead of the time that the hub trusts; 0 without a hub.
    pub fn hub_clock_ahead_ms(&self) -> u64 {
        let jump = self.shared_clock().and_then(|record| record.at(crate::clock::shown()).jump());
        jump.map_or(0, |jump| jump.ahead_ms)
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
