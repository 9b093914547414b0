//! Messages: the list of conversations, and how their states are worded.

use std::cmp::Reverse;

use knackmesh_protocol::text::shown;
use maud::{Markup, html};

use super::{
    super::{
        jobs::{applying, facts::request_pay},
        navigation::Role,
        preferences::Preferences,
    },
    dates, frame,
    names::Names,
    parts::tag,
    sent::Sent,
    site::{Outcome, Screen, Site},
    words::Language,
};
use crate::api::{
    InquiryRow, InquiryState,
    inquiry::delivery::{Delivery, Tracking},
};

/// Conversations on one page.
const PAGE: usize = 50;

/// The heading under which a conversation is listed, and its place.
fn section(row: &InquiryRow) -> (u8, &'static str) {
    match (row.state, row.sent) {
        (InquiryState::Waiting, false) => (0, "inbox-waiting"),
        (InquiryState::Accepted, _) => (1, "inbox-open"),
        (InquiryState::Waiting | InquiryState::Underway, _) => (2, "inbox-sent"),
        _ => (3, "inbox-closed"),
    }
}

pub(super) async fn show(site: &Site, language: Language, asked: &Sent) -> Outcome {
    site.client().hub().start_fetching().await;
    let inquiries = site.client().inquiry();
    let mut rows = [inquiries.list(false).await?, inquiries.list(true).await?].concat();
    rows.sort_by_key(|row| (section(row), !row.news, Reverse(row.number)));
    let pages = rows.len().div_ceil(PAGE).max(1);
    let page = asked.parsed::<usize>("page")?.unwrap_or(1).clamp(1, pages);
    let rows = rows.chunks(PAGE).nth(page - 1).unwrap_or_default();
    let tracked = inquiries.track(rows.iter().map(|row| row.number).collect()).await?;
    let names = Names::read(site).await?;
    let applications = applying::pending(site, language, &names).await?;
    let is_hiring = Preferences::read(site.home()).role == Some(Role::Hire);
    let title = language.say("inbox-title");
    let body = html! {
        div.head { h1 { (title) } p { (language.say(if is_hiring { "inbox-how-hiring" } else { "inbox-how" })) } }
        div.flow #inquiries data-live="news" {
            @if rows.is_empty() && applications.0.is_empty() {
                div.empty {
                    h2 { (language.say("inbox-none")) }
                    @if is_hiring { p { (language.say("inbox-none-hiring")) } a href="/hire" { (language.say("nav-jobs")) } }
                    @else { p { (language.say("inbox-none-why")) } a href="/profile" { (language.say("nav-profile")) } }
                }
            }
            (applications)
            @for rows in rows.chunk_by(|a, b| section(a) == section(b)) {
                section {
                    h2 { (language.say(section(&rows[0]).1)) }
                    ul.panel.ruled-list { @for row in rows { li { (line(language, row, tracked.of(row.number), &names)) } } }
                }
            }
        }
        @if pages > 1 {
            p.actions {
                @if page > 1 { a href={ "/inbox?page=" (page - 1) } { (language.say("inbox-previous")) } }
                span { (language.with("inbox-page", [("page", page.into()), ("pages", pages.into())])) }
                @if page < pages { a href={ "/inbox?page=" (page + 1) } { (language.say("inbox-next")) } }
            }
        }
        @if !is_hiring { p.actions { a href="/settings#rules" { (language.say("rules")) } } }
    };
    Screen::of(title, "/inbox", body)
}

fn line(language: Language, row: &InquiryRow, tracking: &Tracking, names: &Names) -> Markup {
    let details = &tracking.details;
    let facts = details
        .job
        .iter()
        .filter(|_| !row.sent)
        .flat_map(|job| [job.place.clone(), request_pay(&job.pay, language)]);
    let has_lost_cv = details.cv.as_ref().is_some_and(|cv| matches!(cv.delivery, Delivery::Failed { .. }));
    html! {
        div.row-head {
            h3 {
                a href={ "/inbox/" (row.number) } { (row.role) }
                @if row.news { " " span.count { (language.say("new")) } }
            }
            (state(language, row, tracking))
        }
        p {
            (who(language, row, names, details.name.as_deref()))
            @for fact in facts.filter(|fact| !fact.is_empty()) { " · " (fact) }
        }
        (delivery(language, if tracking.is_queued() { Some(&Delivery::Queued) } else { tracking.latest.as_ref() }))
        @if details.unsealed { p { (tag("care", &language.say("unsealed-mark"))) } }
        @if has_lost_cv { p { (tag("bad", &language.say("letter-cv-failed"))) } }
    }
}

/// Whether an outgoing item is queued, at the hub, delivered or failed.
pub(crate) fn delivery(language: Language, delivery: Option<&Delivery>) -> Markup {
    html! {
        @match delivery {
            Some(Delivery::Queued) => {
                p.hint data-queued { b { (language.say("delivery-queued")) } " " (language.say("delivery-queued-why")) }
            }
            Some(Delivery::AtHub { .. }) => {
                p.hint { b { (language.say("delivery-at-hub")) } " " (language.say("delivery-at-hub-why")) }
            }
            Some(Delivery::Delivered { .. }) => { p.hint { (language.say("delivery-delivered")) } }
            Some(Delivery::Failed { reason }) => {
                p { (tag("bad", &language.say("delivery-failed"))) }
                (frame::technical(language, Some(reason)))
            }
            None => {}
        }
    }
}

/// What the other party is called. `stated` is the name that an employer gives in this request.
pub(super) fn who(language: Language, row: &InquiryRow, names: &Names, stated: Option<&str>) -> String {
    match (&row.known_as, row.sent) {
        (_, true) => names.person(language, &row.with),
        (Some(name), false) => shown(name),
        (None, false) => names.stated(language, &row.with, stated),
    }
}

/// A conversation's state, for the employer or for the candidate.
pub(super) fn state(language: Language, row: &InquiryRow, tracking: &Tracking) -> Markup {
    let (kind, name) = match (row.state, row.sent) {
        _ if tracking.erased.is_some() => ("none", "state-erased"),
        _ if tracking.details.awaits_applicant => ("good", "state-applied"),
        (InquiryState::Waiting, false) => {
            let until = dates::day(language, row.reply_by);
            return html! { span.small.soft { (language.with("inbox-due", [("until", until.into())])) } };
        }
        (InquiryState::Waiting | InquiryState::Underway, _) => ("none", "state-waiting"),
        (InquiryState::Undeliverable, _) => ("care", "state-undeliverable"),
        (InquiryState::Unanswered, true) => ("none", "state-silent"),
        (InquiryState::Unanswered, false) => ("none", "state-late"),
        (InquiryState::Accepted, true) => ("good", "state-accepted"),
        (InquiryState::Accepted, false) => ("good", "state-agreed"),
        (InquiryState::Declined, true) => ("none", "state-declined"),
        (InquiryState::Declined, false) => ("none", "state-refused"),
        (InquiryState::Ended, _) => ("none", "state-ended"),
    };
    tag(kind, &language.say(name))
}
