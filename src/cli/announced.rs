//! What is announced in the network, as commands read, show and change it.

use std::{path::Path, process::ExitCode};

use knackmesh_protocol::{
    notice::Announced, role::Role, terms::Availability, text::shown, vocabulary::Vocabulary,
};

use super::{
    Outcome, Screen, client,
    screen::{WEAK, counted, instant, short, table},
};
use crate::{
    api::{Error, NoticeRow},
    client::jobs::{Input, Noted, Posted, PostingOptions, RoleFile, job_files::is_file_name},
    home::Home,
};

/// Reads a file; `-` is standard input.
pub(super) fn input(file: &Path) -> Result<Input, Error> {
    if file == Path::new("-") { Input::new(file, std::io::stdin().lock()) } else { Input::open(file) }
}

/// The role that `named` is, and the same as it is written: a file, an occupation, or one that is announced, by its title or the
/// beginning of its id.
pub(super) async fn role(
    home: &Home,
    named: &str,
    vocabulary: &Vocabulary,
    screen: &Screen,
) -> Result<(Role, RoleFile), Error> {
    let read = read_noted(home, named, vocabulary);
    client(home).jobs().role_or_posted(named, read, vocabulary, |note| screen.say(note)).await
}

/// Reads a role from a file or a job title, and prints what was left out or assumed.
pub(super) fn read_role(
    home: &Home,
    named: &str,
    vocabulary: &Vocabulary,
    screen: &Screen,
) -> Result<RoleFile, Error> {
    let noted = read_noted(home, named, vocabulary)?;
    noted.notes.iter().for_each(|note| screen.say(note));
    Ok(noted.role)
}

fn read_noted(home: &Home, named: &str, vocabulary: &Vocabulary) -> Result<Noted, Error> {
    if is_file_name(named) {
        client(home).jobs().role_in(&input(Path::new(named))?, vocabulary)
    } else {
        client(home).jobs().role_for(named, vocabulary)
    }
}

/// The options of `publish` that jobs and courses share.
#[derive(Debug, clap::Args)]
pub(super) struct Dated {
    /// The closing date (YYYY-MM-DD): your node renews the posting until then, under your organisation's name
    #[arg(long, value_name = "DATE")]
    pub until: Option<Availability>,
    /// The town, which people see with its distance
    #[arg(long, value_name = "NAME", requires = "until")]
    town: Option<String>,
}

impl Dated {
    /// Posts with `options`, in which the flags take precedence. Without a closing date a posting has no details.
    pub async fn post(
        self,
        contents: Vec<Announced>,
        mut options: PostingOptions,
        lease_ms: u64,
        home: &Home,
        screen: &Screen,
    ) -> Outcome {
        let Some(closes) = self.until else {
            return show_posted(&client(home).jobs().post(contents, lease_ms).await?, screen);
        };
        options.town = self.town.as_deref().map(crate::api::place::town).transpose()?.or(options.town);
        (options.closes, options.lease_ms) = (Some(closes), Some(lease_ms));
        let has_text = !options.text.trim().is_empty();
        let posted = client(home).jobs().post_with(contents, options).await?;
        if has_text {
            screen.say("everybody can read the advert's text while your node runs");
        }
        screen.say(&format!("it is renewed until {closes} while your node runs"));
        show_posted(&posted, screen)
    }
}

fn show_posted(posted: &Posted, screen: &Screen) -> Outcome {
    screen.show(&posted.notices, || print(&posted.notices));
    if !posted.announced {
        screen.say("no node is running: the posting is sent when you start one with `knack up`");
    }
    Ok(ExitCode::SUCCESS)
}

/// Ends what was announced.
pub(super) async fn withdraw(home: &Home, names: Vec<String>, of_roles: bool, screen: &Screen) -> Outcome {
    let ended = client(home).jobs().withdraw(names, Some(of_roles)).await?;
    screen.show(&ended, || data!("withdrew {}", counted(ended.len(), "posting")));
    Ok(ExitCode::SUCCESS)
}

/// Shows what is announced.
pub(super) async fn list(home: &Home, are_roles: bool, own: bool, screen: &Screen) -> Outcome {
    let rows = client(home).jobs().postings_of_kind(are_roles, own).await?;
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
        data!("this home knows of no postings");
        return;
    }
    let mut lines = table(["title", "by", "until", "page", "id"]);
    for row in rows {
        lines.add_row([
            shown(row.content.title()),
            by(row),
            instant(row.expires),
            row.page().map(shown).unwrap_or_default(),
            row.short_id(),
        ]);
    }
    data!("{lines}");
    if rows.iter().any(|row| !row.vouched) {
        data!("{WEAK}? it is not certain that these are theirs{WEAK:#}");
    }
}
