//! Items under the names that earlier releases gave them.

use std::path::PathBuf;

use crate::home::Home;

/// The VC-API server.
#[deprecated(note = "use `http::vc_api` and `http::Keeper`")]
pub mod vc_api {
    pub use crate::http::{
        Keeper,
        vc_api::{Config, ServeError, Server, start},
    };
}

impl Home {
    /// The store's folder in a home of format 1.
    #[deprecated(note = "`Store::open` takes the home; `Home::former` is this folder")]
    pub fn store(&self) -> PathBuf {
        self.former()
    }
}
