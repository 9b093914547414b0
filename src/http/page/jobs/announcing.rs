//! What the owner announces and withdraws, and what lists of jobs and of courses have in common.

use knackmesh_protocol::text::shown;
use maud::{Markup, html};

use super::{
    dates,
    others_see::{DAY_MS, DAYS},
    parts::{Names, tag},
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::Language,
};
use crate::{
    api::{Error, Exit, NoticeRow},
    client::jobs::Board,
};

pub(crate) const PLACE: &str = "/announce";
/// Notices of others on one screen.
const AT_ONCE: usize = 20;

/// The owner's notices below what is to be `said`, and the beginnings of new ones.
pub(crate) async fn show(site: &Site, language: Language, said: &Markup) -> Outcome {
    let mut own = site.client().jobs().board().await?.notices;
    own.retain(|notice| notice.own);
    own.sort_by_cached_key(|notice| (!notice.content.is_role(), notice.content.title().to_lowercase()));
    let title = language.say("announce");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("announce-how")) } }
        (said)
        @if own.is_empty() { p.note { (language.say("announce-none")) } } @else {
            section.shown aria-labelledby="own" {
                h2 #own { (language.say("announce-own")) }
                form method="post" action="/announce/withdraw" { ul.ruled-list { @for notice in &own { (line(language, notice)) } } }
            }
        }
        form.panel method="post" action="/announce/job/draft" enctype="multipart/form-data" {
            h2 { (language.say("announce-new-job")) }
            div.field { label for="text" { (language.say("grow-text")) } textarea #text name="text" rows="5" {} }
            div.field { label for="jobs" { (language.say("announce-file")) } input #jobs name="jobs" type="file"; }
            div.field {
                label for="role" { (language.say("announce-occupation")) }
                input #role name="role" data-suggest="/suggest?jobs=1" autocomplete="off";
            }
            button { (language.say("hire-draft")) }
        }
        form.panel method="post" action="/announce/courses/draft" enctype="multipart/form-data" {
            h2 { (language.say("announce-new-courses")) }
            div.field {
                label for="courses" { (language.say("grow-courses")) }
                input #courses name="courses" type="file" multiple required aria-describedby="courses-hint";
                span.hint #courses-hint { (language.say("grow-courses-hint")) }
            }
            button { (language.say("courses-draft")) }
        }
    };
    Screen::of(title, PLACE, body)
}

fn line(language: Language, notice: &NoticeRow) -> Markup {
    let title = shown(notice.content.title());
    let kind = if notice.content.is_role() { "announce-job" } else { "announce-course" };
    html! {
        li {
            div.row-head {
                h3 { (title) }
                button.slim.grave name="id" value=(notice.id) { (language.say("announce-withdraw")) span.quiet { ": " (title) } }
            }
            p.soft {
                (language.say(kind)) ". " (language.with("notice-own", [("day", dates::moment(language, notice.expires).into())]))
                " " code { (notice.content.page().unwrap_or_default()) }
            }
        }
    }
}

pub(crate) async fn withdraw(site: &Site, sent: &Sent) -> Outcome {
    site.client().jobs().withdraw(vec![sent.get("id").to_owned()], None).await?;
    Ok(Answer::Go(PLACE.to_owned()))
}

/// The field for how long something is announced.
pub(crate) fn lease(language: Language, sent: &Sent) -> Markup {
    html! {
        div.field {
            label for="for" { (language.say("see-long")) }
            select id="for" name="for" {
                @for days in DAYS.into_iter().rev() {
                    option value=(days) selected[sent.get("for").parse() == Ok(days)] { (language.with("days", [("days", days.into())])) }
                }
            }
        }
    }
}

/// The value of that field.
pub(crate) fn lease_ms(sent: &Sent) -> Result<u64, Error> {
    let days = sent.get("for").parse().ok().filter(|days| DAYS.contains(days)).ok_or_else(damaged)?;
    Ok(days * DAY_MS)
}

/// A form came back with what it does not offer.
pub(crate) fn damaged() -> Error {
    Error::new(Exit::Usage, "the draft is damaged", "go back, and begin it again")
}

/// Whose a notice is, how sure that is, and when it ends.
pub(crate) fn whose(language: Language, notice: &NoticeRow, board: &Board, names: &Names) -> Markup {
    let (who, day) = (names.of(language, notice.by.as_str()), dates::moment(language, notice.expires));
    html! {
        p {
            (language.with(if notice.own { "notice-own" } else { "notice-by" }, [("who", who.into()), ("day", day.into())])) " "
            @if !notice.vouched { (tag("care", &language.say("notice-unvouched"))) }
            @if !notice.own && board.recognises(notice) { (tag("good", &language.say("notice-recognised"))) }
        }
    }
}

/// What one screen has of a long list.
pub(crate) struct Part<'l, T> {
    pub rows: &'l [T],
    skipped: usize,
    all: usize,
}

impl<'l, T> Part<'l, T> {
    /// From where it was asked for; from the beginning where the list has become shorter than that.
    pub(crate) fn of(list: &'l [T], asked: &Sent) -> Self {
        let all = list.len();
        let skipped = asked.get("from").parse().ok().filter(|from| *from < all).unwrap_or(0);
        Part { rows: &list[skipped..all.min(skipped + AT_ONCE)], skipped, all }
    }

    /// Leads on to the next part at `place`, with the same field to filter by.
    pub(crate) fn more(&self, language: Language, place: &str, (field, value): (&str, &str)) -> Markup {
        let to = self.skipped + self.rows.len();
        html! {
            @if self.rows.len() < self.all {
                form.actions action=(place) {
                    span.soft { (language.with("notice-listed", [("from", (self.skipped + 1).into()), ("to", to.into()), ("all", self.all.into())])) }
                    input type="hidden" name=(field) value=(value);
                    @if to < self.all { button name="from" value=(to) { (language.say("notice-more")) } }
                }
            }
        }
    }
}
