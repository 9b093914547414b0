//! When a hub's secret files are sealed.

use super::Store;
use crate::{home::Home, system};

impl Store {
    /// Seals what is plain, if `home` is a hub. A store that cannot be written may be of an earlier release, and stays as it is.
    ///
    /// A hub that cannot be sealed goes on, and the check `hub-secrets` reports it.
    #[doc(hidden)]
    pub fn seal(&self, home: &Home) {
        if !system::is_browser()
            && !self.is_read_only()
            && home.dir().join("hub.toml").exists()
            && let Err(error) = home.seal()
        {
            tracing::warn!(%error, hint = error.hint(), "the hub's secrets were not sealed");
        }
    }
}
