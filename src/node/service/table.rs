//! The column roles that the owner chose, by the layout of the table.

use knackmesh_protocol::limits::TABLE_LAYOUTS_MAX;

use super::OpenHome;
use crate::api::{Error, table::Layout};

const SETTING: &str = "table_layouts";

impl OpenHome {
    pub(crate) fn layouts(&self) -> Result<Vec<Layout>, Error> {
        Ok(self.store.setting(SETTING)?.unwrap_or_default())
    }

    /// Past the limit, the layout that was chosen longest ago is forgotten.
    pub(crate) fn remember_layout(&self, layout: Layout) -> Result<(), Error> {
        let mut all = self.layouts()?;
        all.retain(|known| known.digest != layout.digest);
        if layout != (Layout { digest: layout.digest.clone(), ..Layout::default() }) {
            all.insert(0, layout);
        }
        all.truncate(TABLE_LAYOUTS_MAX);
        Ok(self.store.set(SETTING, &all)?)
    }
}
