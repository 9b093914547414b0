//! Messages: the list of conversations, and how their states are worded.

use std::cmp::Reverse;

use knackmesh_protocol::{limits::LATE_REPLY_MS, text::shown};
use maud::{Markup, html};

use super::{
    super::{
        jobs::{applying, facts::request},
        navigation::Role,
        preferences::Preferences,
    },
    dates, desk, frame,
    names::{self, Names},
    parts::tag,
    sent::Sent,
    site::{Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{
        InquiryRow, InquiryState,
        inquiry::{
            ListConversations, PageConversations, Track,
            delivery::{Delivery, HubRefusal, Tracking},
            inbox::ConversationQuery,
        },
        party::PartyStanding,
    },
    client::inquiry::{Conversation, MessageKind},
    page::hiring::marks,
    system::is_browser,
};

/// Conversations on one page.
const PAGE: usize = 50;

/// The heading under which a conversation is listed, and its place.
fn section(one: &Conversation) -> (u8, &'static str) {
    let row = &one.inquiry;
    match (row.state, row.sent) {
        _ if one
            .party
            .as_ref()
            .is_some_and(|party| party.standing == PartyStanding::Barred && !party.is_replaced) =>
        {
            (5, "inbox-barred")
        }
        (InquiryState::Waiting, false) if one.party.as_ref().is_some_and(|party| party.is_apart) => {
            (4, "inbox-apart")
        }
        (InquiryState::Waiting, false) => (0, "inbox-waiting"),
        (InquiryState::Accepted, _) if one.status.is_none_or(|status| !status.is_over()) => (1, "inbox-open"),
        (InquiryState::Waiting | InquiryState::Underway, _) => (2, "inbox-sent"),
        _ => (3, "inbox-closed"),
    }
}

pub(super) async fn show(site: &Site, language: Language, asked: &Sent) -> Outcome {
    site.client().hub().start_fetching().await;
    let names = Names::read(site).await?;
    if site.seat().is_some() {
        return Screen::of(
            language.say("inbox-title"),
            "/inbox",
            desk::render(site, language, asked, None).await?,
        );
    }
    let received = site.client().call(ListConversations { sent: false }).await?;
    let has_sent = !is_browser()
        && site.client().call(PageConversations(ConversationQuery::default())).await?.counts[0] > 0;
    let (role, title) = (Preferences::read(site.home()).role, language.say("inbox-title"));
    let is_hiring = role == Some(Role::Hire);
    if !is_browser() && has_sent && (received.is_empty() || (is_hiring && asked.get("tab") != "received")) {
        let body = html! {
            (desk::render(site, language, asked, None).await?)
            @if !received.is_empty() { p { a href="/inbox?tab=received" { (language.with("inbox-received", [("n", received.len().into())])) } } }
            (applying::pending(site, language, &names).await?)
        };
        return Screen::of(title, "/inbox", body);
    }
    let mut rows = if is_hiring {
        received
    } else {
        [received, site.client().call(ListConversations { sent: true }).await?].concat()
    };
    rows.sort_by_key(|one| (section(one), !one.inquiry.news, Reverse((one.at, one.inquiry.number))));
    let pages = rows.len().div_ceil(PAGE).max(1);
    let page = asked.parsed::<usize>("page")?.unwrap_or(1).clamp(1, pages);
    let rows = rows.chunks(PAGE).nth(page - 1).unwrap_or_default();
    let tracked = site.client().call(Track(rows.iter().map(|one| one.inquiry.number).collect())).await?;
    let applications = applying::pending(site, language, &names).await?;
    let projects = crate::page::tools::projects::overview(site, language, true).await?;
    let body = html! {
        div.head { h1 { (title) } p { (language.say(if is_hiring { "inbox-how-hiring" } else { "inbox-how" })) } }
        div.flow #inquiries data-live="news" {
            (projects)
            @if rows.is_empty() && applications.0.is_empty() && projects.0.is_empty() {
                div.empty {
                    h2 { (language.say("inbox-none")) }
                    @if is_hiring { p { (language.say("inbox-none-hiring")) } a href="/hire" { (language.say("nav-jobs")) } }
                    @else { p { (language.with("inbox-none-why", [("days", (LATE_REPLY_MS / 86_400_000).into())])) } a href="/profile" { (language.say("nav-profile")) } }
                }
            }
            (applications)
            @for rows in rows.chunk_by(|a, b| section(a) == section(b)) {
                @let (rank, heading) = section(&rows[0]);
                @let list = html! { ul.panel.ruled-list.apart-list[rank > 3] { @for row in rows { li { (line(language, row, tracked.of(row.inquiry.number), &names)) } } } };
                @if heading == "inbox-barred" { details { summary { (language.say(heading)) } (list) } } @else {
                    section {
                        h2 { (language.say(heading)) }
                        @if rank > 3 { p.small { (language.say("inbox-apart-why")) " " a href="/association" { (language.say("inbox-apart-change")) } } }
                        (list)
                    }
                }
            }
        }
        (pager(language, &format!("/inbox{}", desk::query(asked, &["page"])), page, pages))
        @if !is_hiring { p.actions { a href="/settings#rules" { (language.say("rules")) } a href="/association" { (language.say("association")) } } }
    };
    Screen::of(title, "/inbox", body)
}

/// `here` is ready for one more parameter.
pub(super) fn pager(language: Language, here: &str, page: usize, pages: usize) -> Markup {
    html! {
        @if pages > 1 {
            p.actions {
                @if page > 1 { a href={ (here) "page=" (page - 1) } { (language.say("inbox-previous")) } }
                span { (language.with("inbox-page", [("page", page.into()), ("pages", pages.into())])) }
                @if page < pages { a href={ (here) "page=" (page + 1) } { (language.say("inbox-next")) } }
            }
        }
    }
}

/// The message that names the reader's side of a conversation.
pub(super) fn own_side(site: &Site) -> &'static str {
    if site.seat().is_some() { "letter-team" } else { "letter-you" }
}

/// The last message in a line: its text, or else what it does.
pub(super) fn last_words(language: Language, one: &Conversation, own_side: &str) -> String {
    let Some(last) = &one.last else { return String::new() };
    let text = match (last.kind, &one.interview) {
        (MessageKind::Interview, Some(interview)) => {
            let state = language.say(&format!("interview-{}", interview.state.as_str()));
            return format!("{state}: {}", dates::moment(language, interview.start));
        }
        (MessageKind::Applied, _)
            if one.inquiry.sent
                && matches!(one.inquiry.state, InquiryState::Underway | InquiryState::Waiting) =>
        {
            language.say("letter-applied-only")
        }
        _ if !last.text.is_empty() => {
            let sentence = last.matter.as_ref().and_then(|matter| match matter {
                crate::api::MatterRow::Project { project } => {
                    Some(crate::page::tools::projects::invitations::sentence(language, project))
                }
                matter => super::retention::sentence(language, matter),
            });
            sentence.unwrap_or_else(|| last.text.clone())
        }
        (MessageKind::Applied, _) => language.say("letter-applied"),
        (MessageKind::Accepted, _) => language.say("letter-accepted"),
        (MessageKind::Ended, _) => language.say("letter-ended"),
        _ => language.say("letter-request"),
    };
    if last.is_own { format!("{}: {text}", language.say(own_side)) } else { text }
}

fn line(language: Language, one: &Conversation, tracking: &Tracking, names: &Names) -> Markup {
    let (row, details) = (&one.inquiry, &tracking.details);
    let facts = details.stated_job.iter().filter(|_| !row.sent).flat_map(|job| {
        let [place, _, pay] = request(job, language);
        [place, pay]
    });
    // A stranger's row has none of the stranger's words in its heading, and no preview.
    if let Some(party) = one.party.as_ref().filter(|party| party.is_apart) {
        return html! {
            div.row-head { h3 { a href={ "/inbox/" (row.number) } { (language.say("inbox-unknown")) } } (state(language, row, tracking)) }
            p { (names::badge(language, party, &row.with)) }
        };
    }
    let has_lost_cv = details.cv.as_ref().is_some_and(|cv| matches!(cv.delivery, Delivery::Failed { .. }));
    html! {
        div.row-head {
            h3 {
                a href={ "/inbox/" (row.number) } { (row.role) }
                @if row.news { " " span.count { (language.say("new")) } }
            }
            @match one.stage { Some(stage) => { (marks::stage(language, stage, one.milestone)) } None => { (state(language, row, tracking)) } }
        }
        p {
            @match one.party.as_ref().filter(|party| party.standing == PartyStanding::Confirmed) {
                Some(party) => { (names::badge(language, party, &row.with)) }
                None => { (who(language, row, names, details.name.as_deref())) }
            }
            @for fact in facts.filter(|fact| !fact.is_empty()) { " · " (fact) }
        }
        @if one.last.is_some() { p.last-words { span { (last_words(language, one, "letter-you")) } time datetime=(one.at.to_rfc3339_seconds()) { (dates::ago(language, one.at)) } } }
        (delivery_in(language, tracking, if tracking.is_queued() { Some(&Delivery::Queued) } else { tracking.latest.as_ref() }))
        @if details.unsealed { p { (tag("care", &language.say("unsealed-mark"))) } }
        @if has_lost_cv { p { (tag("bad", &language.say("letter-cv-failed"))) } }
    }
}

/// The delivery state of an item of a conversation, with the reason if a hub has refused it.
pub(super) fn delivery_in(language: Language, tracking: &Tracking, state: Option<&Delivery>) -> Markup {
    let why = match tracking.details.hub_refusal.filter(|_| state == Some(&Delivery::Queued)) {
        Some(HubRefusal::Limit) => "delivery-refused-limit",
        Some(HubRefusal::Full) => "delivery-refused-full",
        Some(HubRefusal::Sender) => "delivery-refused-sender",
        _ => return delivery(language, state),
    };
    html! { p.hint data-queued { b { (language.say("delivery-queued")) } " " (language.say(why)) } }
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
            Some(Delivery::Unconfirmed) => {
                p.hint { b { (language.say("delivery-unconfirmed")) } " " (language.say("delivery-unconfirmed-why")) }
            }
            Some(Delivery::Failed { reason }) => {
                p { (tag("bad", &language.say("delivery-failed"))) }
                (frame::technical(language, Some(reason)))
            }
            None => {}
        }
    }
}

/// What the other party is called. `stated` is the name that it gives in this conversation.
pub(super) fn who(language: Language, row: &InquiryRow, names: &Names, stated: Option<&str>) -> String {
    match (&row.known_as, row.sent) {
        (_, true) => names::candidate(language, &row.with, stated),
        (Some(name), false)
            if !names.directory.vouching.names(&row.with) && !names.directory.vouching.bars(&row.with) =>
        {
            shown(name)
        }
        (_, false) => names.stated(language, &row.with, stated),
    }
}

/// A conversation's state for the candidate.
pub(super) fn state(language: Language, row: &InquiryRow, tracking: &Tracking) -> Markup {
    if let Some(status) = tracking.details.status {
        return super::retention::status(language, status);
    }
    let (kind, name) = match row.state {
        InquiryState::Waiting if row.reply_by <= crate::clock::now() => ("none", "inbox-late"),
        InquiryState::Waiting | InquiryState::Underway => {
            let until = dates::day(language, row.reply_by);
            return html! { span.small.soft { (language.with("inbox-due", [("until", until.into())])) } };
        }
        InquiryState::Undeliverable => ("care", "state-undeliverable"),
        InquiryState::Unanswered => ("none", "state-late"),
        InquiryState::Accepted => ("good", "state-agreed"),
        InquiryState::Declined => ("none", "state-refused"),
        InquiryState::Ended => ("none", "state-ended"),
    };
    tag(kind, &language.say(name))
}
