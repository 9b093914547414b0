//! Files that users name, and how commands report that they ask others about them.

use std::path::Path;

use knackmesh_node::verify::{Asker, Question};
use knackmesh_protocol::credential::import::Opened;

use super::Screen;
pub(super) use crate::client::wallet::source::fetcher;
use crate::{
    api::Error,
    client::wallet::{
        File,
        source::{self, Fetching, Source},
    },
    fetch::{Fetcher, Kind},
};

/// Says whom a command asks, before it does.
pub(super) fn announce(question: &Question<'_>, screen: &Screen) {
    let what = match question.kind {
        Kind::Credential => "a credential",
        Kind::DidDocument => "its DID document",
        Kind::Keys if question.is_of_transaction() => "a ledger transaction",
        Kind::Keys => "its key metadata",
        Kind::DidConfiguration => "the list of its DIDs",
        Kind::StatusList => "a status list",
        Kind::Badge => "a part of a badge",
    };
    screen.say(&format!("asking {} for {what}; it learns that somebody is verifying", question.host()));
}

/// Says what happens while issuers are asked.
pub(super) fn report(event: Fetching<'_>, screen: &Screen) {
    match event {
        Fetching::Asking(question) => announce(question, screen),
        Fetching::Problem(reason) => screen.say(reason),
        Fetching::Failed(error) => screen.advise(error),
    }
}

/// Reads a text file.
pub(super) fn read(path: &Path) -> Result<String, Error> {
    File::read(path)?.text()
}

/// Opens a file, or what is served at an address, that holds one thing.
pub(super) async fn open(source: &str, asker: &Asker<'_>) -> Result<Opened, Error> {
    Source::Location(source.to_owned()).open(asker).await
}

/// Fetches what the issuers of these credentials say now, and says of whom nothing came.
pub(super) async fn fetch_all(texts: &[String], fetcher: &Fetcher, screen: &Screen) {
    source::fetch_all(texts, fetcher, &|event| report(event, screen)).await;
}
