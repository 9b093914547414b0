//! Sealing a hub: the sign-in keys in its store, and the secret files of its home.

use knackmesh_protocol::{
    hub::{
        HubAddress,
        rules::{Hub, Settings},
    },
    id::NodeId,
};

use super::{Store, StoreError};
use crate::{home::Home, system};

impl Store {
    /// Seals what is plain, if `home` is a hub. A store that cannot be written may be of an earlier release, and stays as it is.
    #[doc(hidden)]
    pub fn seal(&self, home: &Home) -> Result<(), StoreError> {
        if system::is_browser() || self.is_read_only() || !home.dir().join("hub.toml").exists() {
            return Ok(());
        }
        let refused =
            |error: crate::home::HomeError| StoreError::Refused(format!("{error}; {}", error.hint()));
        // The store comes first, so sealed keys show that it is done.
        if !home.is_sealed() {
            let key = home.keys().map_err(refused)?.node;
            let settings = Settings::new(HubAddress::of(NodeId::of(&key.public())));
            let mut table = self.mailboxes();
            Hub::new(key, settings).seal_escrows(&mut table).map_err(|_| StoreError::Entry("hub_rows"))?;
            let is_changed = table.is_changed();
            table.commit()?;
            self.database.checkpoint()?;
            if is_changed {
                self.database.clear_all_slack()?;
            }
        }
        home.seal().map_err(refused)
    }
}
