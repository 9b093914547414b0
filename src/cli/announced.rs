//! What is announced in the network, as commands read, show and change it.

use std::process::ExitCode;

use knackmesh_protocol::{notice::Announced, role::Role, text::shown, vocabulary::Vocabulary};

use super::{
    Outcome, Screen, ask, client, mismatch,
    screen::{WEAK, counted, instant, short, table},
};
use crate::{
    api::{Error, NoticeRow, Reply, Request},
    client::jobs::{
        postings::Board,
        roles::{Noted, RoleFile, read_noted},
    },
    home::Home,
};

/// Everything that is announced now, as far as this home knows.
pub(super) async fn board(home: &Home) -> Result<Board, Error> {
    if home.dir().exists() { Ok(Board::read(&client(home)).await?) } else { Ok(Board::default()) }
}

/// The role that `named` is, and the same as it is written: a file, an occupation, or one that is announced, by its title or the
/// beginning of its id.
pub(super) async fn role(
    home: &Home,
    named: &str,
    vocabulary: &Vocabulary,
    screen: &Screen,
) -> Result<(Role, RoleFile), Error> {
    let read = read_noted(named, vocabulary);
    if matches!(read, Err(_) | Ok(Noted { is_guess: true, .. })) {
        // A home that cannot be asked knows none.
        let board = board(home).await.unwrap_or_default();
        if let Some(job) = board.job(named)? {
            return Ok((job.role.clone(), RoleFile::announced(job, vocabulary)));
        }
    }
    let file = print_notes(read?, screen);
    Ok((file.role(vocabulary)?, file))
}

/// Reads a role from a file or a job title, and prints what was left out or assumed.
pub(super) fn read_role(named: &str, vocabulary: &Vocabulary, screen: &Screen) -> Result<RoleFile, Error> {
    Ok(print_notes(read_noted(named, vocabulary)?, screen))
}

fn print_notes(noted: Noted, screen: &Screen) -> RoleFile {
    noted.notes.iter().for_each(|note| screen.say(note));
    noted.role
}

/// Announces roles or offers.
pub(super) async fn publish(
    home: &Home,
    contents: Vec<Announced>,
    lease_ms: u64,
    screen: &Screen,
) -> Outcome {
    let reply = ask(home, Request::Announce { contents, lease_ms }).await?;
    let Reply::Announced { notices, announced } = reply else { return Err(mismatch()) };
    screen.show(&notices, || print(&notices));
    if !announced {
        screen.say("no node runs here: others learn of it once you start one with `knack up`");
    }
    Ok(ExitCode::SUCCESS)
}

/// Ends what was announced.
pub(super) async fn withdraw(home: &Home, names: Vec<String>, of_roles: bool, screen: &Screen) -> Outcome {
    let Reply::Notices(ended) = ask(home, Request::Unannounce { names, of_roles: Some(of_roles) }).await?
    else {
        return Err(mismatch());
    };
    screen.show(&ended, || data!("withdrew {}", counted(ended.len(), "notice")));
    Ok(ExitCode::SUCCESS)
}

/// Shows what is announced.
pub(super) async fn list(home: &Home, are_roles: bool, own: bool, screen: &Screen) -> Outcome {
    let rows = board(home).await?.notices.into_iter();
    let rows: Vec<NoticeRow> =
        rows.filter(|row| row.content.is_role() == are_roles && (row.own || !own)).collect();
    screen.show(&rows, || print(&rows));
    Ok(ExitCode::SUCCESS)
}

/// Whose a notice is, with `?` where that is not certain.
pub(super) fn by(row: &NoticeRow) -> String {
    match (row.own, row.vouched) {
        (true, _) => "you".to_owned(),
        (false, true) => short(row.by.as_str()),
        (false, false) => format!("{}?", short(row.by.as_str())),
    }
}

fn print(rows: &[NoticeRow]) {
    if rows.is_empty() {
        data!("nothing is announced, as far as this home knows");
        return;
    }
    let mut lines = table(["title", "by", "until", "page", "id"]);
    for row in rows {
        lines.add_row([
            shown(row.content.title()),
            by(row),
            instant(row.expires),
            row.content.page().map(shown).unwrap_or_default(),
            row.short_id(),
        ]);
    }
    data!("{lines}");
    if rows.iter().any(|row| !row.vouched) {
        data!("{WEAK}? it is not certain that these are theirs{WEAK:#}");
    }
}
