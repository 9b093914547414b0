//! The names of employers and schools in tables.

use crate::{
    Client, Screen,
    api::{Error, NoticeRow, inquiry::details::Directory, party::Party},
    client::jobs::Board,
    screen::short,
};

/// Names by DID.
#[derive(Default)]
pub(crate) struct Names(Directory);

impl Names {
    pub(crate) async fn read(client: &Client) -> Result<Names, Error> {
        if client.is_home_missing() {
            return Ok(Names::default());
        }
        client.inquiry().directory().await.map(Names)
    }

    /// The name with what backs it, or else the shortened DID.
    pub(crate) fn of(&self, did: &str, stated: Option<&String>) -> String {
        text(&self.0.party(did, stated.map(String::as_str))).unwrap_or_else(|| short(did))
    }

    pub(crate) fn party_of(&self, row: &NoticeRow, board: &Board) -> Party {
        self.0.poster_of(row, &board.details(row))
    }

    /// Who posted. A posting that may be an impostor's does not get the name that its DID is known by.
    pub(crate) fn poster(&self, row: &NoticeRow, board: &Board, screen: &Screen) -> String {
        if row.own {
            return "you".to_owned();
        }
        let did = row.by.as_str();
        let name = text(&self.party_of(row, board)).unwrap_or_else(|| short(did))
            + if row.vouched { "" } else { "?" };
        if screen.verbose { format!("{name}, {did}") } else { name }
    }
}

pub(super) fn text(party: &Party) -> Option<String> {
    (party.name.is_some() || party.by.is_some()).then(|| party.to_string())
}
