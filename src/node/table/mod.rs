//! The column roles that the owner chose, by the layout of the table.

pub mod api;

use knackmesh_protocol::limits::TABLE_LAYOUTS_MAX;

use crate::{
    api::{Error, table::Layout},
    open_home::OpenHome,
    store::records::{self, Key},
};

const SETTING: Key<Vec<Layout>> = records::TABLE_LAYOUTS.of();

#[knackmesh_macros::operations]
impl OpenHome {
    #[operation(name = ListLayouts, Computer)]
    pub(crate) fn layouts(&self) -> Result<Vec<Layout>, Error> {
        Ok(self.store.get(SETTING)?.unwrap_or_default())
    }

    /// Replaces the layout of the same digest. An empty one is forgotten.
    ///
    /// Past the limit, the layout that was chosen longest ago is forgotten.
    #[operation(Computer, role = Staff)]
    pub(crate) fn remember_layout(&self, layout: Layout) -> Result<(), Error> {
        let mut all = self.layouts()?;
        all.retain(|known| known.digest != layout.digest);
        if layout != (Layout { digest: layout.digest.clone(), ..Layout::default() }) {
            all.insert(0, layout);
        }
        all.truncate(TABLE_LAYOUTS_MAX);
        Ok(self.store.put(SETTING, &all)?)
    }
}
