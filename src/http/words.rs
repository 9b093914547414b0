//! The messages of pages: those of documents, those of public pages, and the web UI's.

use knackmesh_node::catalogue;

pub use crate::language::Language;
use crate::{
    api::Code,
    language::{Catalogue, DOCUMENTS, FluentValue},
    system::is_browser,
};

#[cfg(not(target_os = "wasi"))]
static PUBLIC: Catalogue = catalogue!("public/words": "check" "wallet" "hub" "board" "site" "policy" "app");
#[cfg(target_os = "wasi")]
static PUBLIC: Catalogue = catalogue!("public/words": "check");

/// A phone downloads only its own language.
#[cfg(target_os = "wasi")]
static WEB_UI: Catalogue = Catalogue::new(|language| {
    knackmesh_protocol::asset::loaded_text(&format!("{}/messages.ftl", language.tag()))
});
#[cfg(not(target_os = "wasi"))]
static WEB_UI: Catalogue = catalogue!("page/words": "frame" "common" "errors" "columns" "places" "profile" "privacy" "inquiry"
    "jobs" "trends" "hiring" "issuer" "wallets" "tools" "admin" "sample" "app" "workspace" "association" "console"
    "server"
    "staff" "projects" "member");

tokio::task_local! {
    /// Whether the screen is a workspace's, which runs on a server and not on its reader's computer.
    pub(crate) static ON_SERVER: bool;
}

/// The messages of all catalogues. An unknown id yields itself.
pub trait Translate: Copy {
    fn message(self, id: &str, values: &[(&str, FluentValue<'_>)]) -> Option<String>;

    fn with<const N: usize>(self, id: &str, values: [(&str, FluentValue<'_>); N]) -> String {
        self.message(id, &values).unwrap_or_else(|| id.to_owned())
    }

    fn say(self, id: &str) -> String {
        self.with(id, [])
    }

    /// The message of a kind, `error` or `advice`, for an error's code.
    fn of_code(self, kind: &str, code: &Code) -> Option<String> {
        self.message(&format!("{kind}-{}", code.as_str().replace('_', "-")), &[])
    }
}

impl Translate for Language {
    fn message(self, id: &str, values: &[(&str, FluentValue<'_>)]) -> Option<String> {
        // The phone app and workspaces say some things in their own way.
        let is_on_server = ON_SERVER.try_with(|is| *is).unwrap_or(false);
        let prefix = if is_browser() { Some("phone-") } else { is_on_server.then_some("server-") };
        let own = prefix.and_then(|prefix| WEB_UI.message(self, &[prefix, id].concat(), values));
        // Smallest first: a catalogue is parsed only when those before it lack a message.
        own.or_else(|| [&DOCUMENTS, &PUBLIC, &WEB_UI].iter().find_map(|one| one.message(self, id, values)))
    }
}
