//! What is announced in the network, as commands read, show and change it.

use std::{path::Path, process::ExitCode};

use knackmesh_protocol::{notice::Announced, role::Role, text::shown, time::Day, vocabulary::Vocabulary};

use super::{
    Outcome, Screen, client,
    inquiry::names::Names,
    screen::{WEAK, counted, instant, table},
};
use crate::{
    api::{Code, Error, Exit, NoticeRow},
    client::{
        Client,
        jobs::{HostingState, Input, Noted, Posted, PostingAtHub, PostingOptions, RoleFile},
        readers::job_file::{Review, is_file_name},
    },
    home::Home,
};

/// Reads a file; `-` is standard input.
pub(super) fn input(file: &Path) -> Result<Input, Error> {
    if file == Path::new("-") { Input::new(file, std::io::stdin().lock()) } else { Input::open(file) }
}

/// The role that `named` is: a file, an occupation, or one that is announced, by its title or the beginning of its id.
/// Its notes are for the command to print after its answer.
pub(super) async fn noted_role(
    home: &Home,
    named: &str,
    vocabulary: &Vocabulary,
    notes: &mut Vec<String>,
) -> Result<Role, Error> {
    let read = read_noted(home, named, vocabulary, &|_| Ok(())).map(|(noted, _)| noted);
    let on_note = |note: &str| notes.push(note.to_owned());
    Ok(client(home).jobs().role_or_posted(named, read, vocabulary, on_note).await?.0)
}

/// The same, and the role as it is written, after a review of an advert. Its notes are printed at once.
pub(super) async fn reviewed_role(
    home: &Home,
    named: &str,
    vocabulary: &Vocabulary,
    review: Review<'_>,
    screen: &Screen,
) -> Result<(Role, RoleFile), Error> {
    let read = read_noted(home, named, vocabulary, review).map(|(noted, _)| noted);
    client(home).jobs().role_or_posted(named, read, vocabulary, |note| screen.say(note)).await
}

/// Reads a role from a file or a job title, and prints what was read, left out or assumed.
pub(super) fn read_role(
    home: &Home,
    named: &str,
    vocabulary: &Vocabulary,
    review: Review<'_>,
    screen: &Screen,
) -> Result<(RoleFile, PostingOptions), Error> {
    let (noted, options) = read_noted(home, named, vocabulary, review)?;
    noted.notes.iter().for_each(|note| screen.say(note));
    Ok((noted.role, options))
}

fn read_noted(
    home: &Home,
    named: &str,
    vocabulary: &Vocabulary,
    review: Review<'_>,
) -> Result<(Noted, PostingOptions), Error> {
    if is_file_name(named) {
        client(home).jobs().draft_posting(&input(Path::new(named))?, vocabulary, review)
    } else {
        Ok((client(home).jobs().role_for(named, vocabulary)?, PostingOptions::default()))
    }
}

/// The options of `publish` that jobs and courses share.
#[derive(Debug, clap::Args)]
pub(super) struct Dated {
    /// The closing date (YYYY-MM-DD): your node renews the posting until then, under your organisation's name
    #[arg(long, value_name = "DATE")]
    pub until: Option<Day>,
    /// The town, which people see with its distance
    #[arg(long, value_name = "NAME", requires = "until")]
    pub town: Option<String>,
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
        let knack = client(home);
        let Some(closes) = self.until else {
            let posted = knack.jobs().post(contents, lease_ms).await?;
            return show_posted(&posted, hosting(&knack, &posted, screen).await?.as_ref(), screen);
        };
        options.town = self.town.as_deref().map(crate::api::place::town).transpose()?.or(options.town);
        (options.closes, options.lease_ms) = (Some(closes), Some(lease_ms));
        let has_text = !options.text.trim().is_empty();
        let posted = knack.jobs().post_with(contents, options).await?;
        let at_hub = hosting(&knack, &posted, screen).await?;
        let is_hosted = at_hub.as_ref().is_some_and(|hub| hub.state == HostingState::Hosted);
        let when = if is_hosted { "also while your node is stopped" } else { "while your node runs" };
        if has_text && (is_hosted || at_hub.as_ref().is_none_or(|hub| !hub.is_required)) {
            screen.say(&format!("everybody can read the advert's text {when}"));
        }
        screen.say(&format!("it is renewed until {closes} {when}"));
        show_posted(&posted, at_hub.as_ref(), screen)
    }
}

/// Reports how the worst of these postings stands at the home's hub, if it has one.
async fn hosting(knack: &Client, posted: &Posted, screen: &Screen) -> Result<Option<PostingAtHub>, Error> {
    let mut own = screen.part("the state at the hub", knack.jobs().own_listings().await).unwrap_or_default();
    own.retain(|own| posted.notices.iter().any(|row| row.id == own.row.id));
    let at_hub: Vec<PostingAtHub> = own.into_iter().filter_map(|own| own.hub).collect();
    let worst = at_hub.iter().min_by_key(|hub| (hub.error().is_none(), hub.state == HostingState::Hosted));
    let Some(worst) = worst else { return Ok(None) };
    report_hosting(worst, screen)?;
    worst.board_url.iter().for_each(|url| screen.say(&format!("on the job board: {url}")));
    Ok(Some(worst.clone()))
}

/// Says what a hub does with a posting, or fails with it.
pub(super) fn report_hosting(at_hub: &PostingAtHub, screen: &Screen) -> Result<(), Error> {
    if let Some(error) = at_hub.error() {
        return Err(error);
    }
    screen.say(&hosting_text(at_hub));
    if at_hub.is_required && at_hub.state != HostingState::Hosted {
        screen.say("nobody can read its advert or apply through Knack until the hub is upgraded");
    }
    Ok(())
}

fn hosting_text(at_hub: &PostingAtHub) -> String {
    match (at_hub.state, &at_hub.problem) {
        (HostingState::Hosted, _) if at_hub.board == crate::client::jobs::BoardState::Held => {
            format!("hosted at {}; its job board shows it once the operator has approved it", at_hub.hub)
        }
        (HostingState::Hosted, _) => format!("hosted at {}", at_hub.hub),
        (_, Some(problem)) => format!("not hosted at {}: {problem}", at_hub.hub),
        (_, None) => format!("not hosted at {} yet", at_hub.hub),
    }
}

/// Fails while a hub may still show a withdrawn posting.
pub(super) async fn confirm_withdrawals(knack: &Client) -> Result<(), Error> {
    let titles = knack.jobs().unconfirmed_withdrawals().await?;
    if titles.is_empty() {
        return Ok(());
    }
    let message = format!(
        "withdrawn here, but your hub has not confirmed it and may still show: {}",
        titles.join(", ")
    );
    let error = Error::new(Exit::Network, message, "a running node keeps trying: `knack up`");
    Err(error.with_code(Code::POSTING_STILL_HOSTED))
}

/// Says so if a list may lack postings.
pub(super) async fn warn_if_partial(knack: &Client, screen: &Screen) {
    if screen
        .part("the state of the hub's postings", knack.hub().are_postings_partial().await)
        .unwrap_or_default()
    {
        screen.say(
            "your hub's postings were not read to the end, so this list may be incomplete or out of date",
        );
    }
}

fn show_posted(posted: &Posted, at_hub: Option<&PostingAtHub>, screen: &Screen) -> Outcome {
    screen.show(&posted.notices, || print(&posted.notices, |_| ("you".to_owned(), None), screen));
    if !posted.announced && at_hub.is_none_or(|hub| hub.state != HostingState::Hosted) {
        screen.say("no node is running: the posting is sent when you start one with `knack up`");
    }
    Ok(ExitCode::SUCCESS)
}

/// Ends what was announced.
pub(super) async fn withdraw(home: &Home, names: Vec<String>, of_roles: bool, screen: &Screen) -> Outcome {
    let knack = client(home);
    let ended = knack.jobs().withdraw(names, Some(of_roles)).await?;
    confirm_withdrawals(&knack).await?;
    screen.show(&ended, || data!("withdrew {}", counted(ended.len(), "posting")));
    Ok(ExitCode::SUCCESS)
}

/// Shows what is announced.
pub(super) async fn list(home: &Home, are_roles: bool, own: bool, screen: &Screen) -> Outcome {
    let knack = client(home);
    let board = knack.jobs().postings_of_kind(are_roles, own).await?;
    let names = Names::read(&knack).await?;
    let facts = |row: &NoticeRow| (names.poster(row, &board, screen), board.details(row).closes);
    let with_party = |row: &NoticeRow| {
        let mut value = serde_json::json!(row);
        if are_roles {
            value["party"] = serde_json::json!(names.party_of(row, &board));
        }
        value
    };
    let rows: Vec<_> = board.notices.iter().filter(|_| screen.json).map(with_party).collect();
    screen.show(&rows, || print(&board.notices, facts, screen));
    if !own {
        warn_if_partial(&knack, screen).await;
        return Ok(ExitCode::SUCCESS);
    }
    for own in screen.part("the state at the hub", knack.jobs().own_listings().await).unwrap_or_default() {
        let Some(hub) = own.hub.filter(|_| own.row.content.is_role() == are_roles) else { continue };
        let board =
            hub.board_url.as_ref().map(|url| format!(", and on its job board: {url}")).unwrap_or_default();
        screen.say(&format!(
            "{}, as of the last contact: {}{board}",
            shown(own.row.content.title()),
            hosting_text(&hub)
        ));
    }
    for title in
        screen.part("the withdrawals", knack.jobs().unconfirmed_withdrawals().await).unwrap_or_default()
    {
        screen.say(&format!("{title}: withdrawn, but your hub has not confirmed it"));
    }
    Ok(ExitCode::SUCCESS)
}

/// `facts` gives a row's poster and closing date.
fn print(rows: &[NoticeRow], facts: impl Fn(&NoticeRow) -> (String, Option<Day>), screen: &Screen) {
    if rows.is_empty() {
        return data!("this home knows of no postings");
    }
    let mut lines = table(["title", "by", "until", "page", "id"]);
    for row in rows {
        let (by, closes) = facts(row);
        lines.add_row([
            shown(row.content.title()),
            by,
            closes.map_or_else(|| instant(row.expires), |day| day.to_string()),
            row.page().unwrap_or_default().to_owned(),
            row.short_id(),
        ]);
    }
    data!("{lines}");
    if rows.iter().any(|row| row.own) {
        screen.detail("a posting is renewed until its closing date, by its hub or your running node");
    }
    if rows.iter().any(|row| !row.vouched) {
        data!("{WEAK}? it is not certain that these are theirs{WEAK:#}");
    }
}
