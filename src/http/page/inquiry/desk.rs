//! A recruiter's Messages: the conversations by person, beside the one that is open.

use maud::{Markup, html};

use super::{
    dates, inbox,
    names::Names,
    sent::Sent,
    site::Site,
    words::{Language, Translate},
};
use crate::{
    api::Error,
    client::{
        hiring::Stage,
        inquiry::{Conversation, DeliveryState},
    },
    page::hiring::marks::{self, stroke},
};

/// Conversations on one page.
const ROWS: usize = 50;
const TABS: [&str; 4] = ["all", "yours", "waiting", "undelivered"];

fn is_under(tab: &str, one: &Conversation) -> bool {
    match tab {
        "yours" => one.is_your_turn || one.inquiry.news,
        "waiting" => !one.is_your_turn && one.stage.is_some_and(|state| state.stage() != Stage::Closed),
        "undelivered" => matches!(one.delivery, Some(DeliveryState::Queued | DeliveryState::Failed)),
        _ => true,
    }
}

/// The list's filters as a query that is ready for one more parameter, without some of them.
pub(super) fn query(sent: &Sent, without: &[&str]) -> String {
    let kept = ["tab", "q", "job", "page"]
        .into_iter()
        .filter(|name| !without.contains(name) && !sent.get(name).is_empty());
    let query = form_urlencoded::Serializer::new(String::new())
        .extend_pairs(kept.map(|name| (name, sent.get(name))))
        .finish();
    if query.is_empty() { "?".to_owned() } else { format!("?{query}&") }
}

/// `open` is the number of a conversation, with its pane.
pub(super) async fn render(
    site: &Site,
    language: Language,
    sent: &Sent,
    all: &[Conversation],
    open: Option<(u64, Markup)>,
) -> Result<Markup, Error> {
    let (names, sought, tab) = (Names::read(site).await?, sent.get("q").to_lowercase(), sent.get("tab"));
    let mut jobs: Vec<&str> = all.iter().map(|one| one.inquiry.role.as_str()).collect();
    jobs.sort_unstable();
    jobs.dedup();
    let is_found = |one: &&Conversation| {
        let said = one.last.iter().map(|last| last.text.clone()).chain(one.note.clone());
        let mut texts =
            [names.person(language, &one.inquiry.with), one.inquiry.role.clone()].into_iter().chain(said);
        ["", &one.inquiry.role].contains(&sent.get("job"))
            && (sought.is_empty() || texts.any(|text| text.to_lowercase().contains(&sought)))
    };
    let found: Vec<&Conversation> = all.iter().filter(is_found).collect();
    let rows: Vec<&Conversation> = found.iter().copied().filter(|one| is_under(tab, one)).collect();
    let pages = rows.len().div_ceil(ROWS).max(1);
    let page = sent.parsed::<usize>("page")?.unwrap_or(1).clamp(1, pages);
    let (here, opened) = (query(sent, &[]), open.as_ref().map(|(number, _)| *number));
    let here = here.trim_end_matches(['?', '&']);
    Ok(html! {
        div.title {
            h1 { (language.say("inbox-title")) }
            form.actions.find method="get" action="/inbox" role="search" {
                input type="search" name="q" value=(sent.get("q")) placeholder=(language.say("inbox-search")) aria-label=(language.say("inbox-search"));
                select name="job" aria-label=(language.say("hire-title")) {
                    option value="" { (language.say("inbox-all-jobs")) }
                    @for job in jobs { option value=(job) selected[job == sent.get("job")] { (job) } }
                }
                button { (language.say("inbox-find")) }
            }
        }
        (super::retention::reminders(site, language, opened).await?)
        nav.stages #inbox-tabs data-live="news" aria-label=(language.say("inbox-tabs")) {
            @for name in TABS {
                @let is_current = name == tab || (name == TABS[0] && !TABS.contains(&tab));
                a href={ "/inbox" (query(sent, &["tab", "page"])) "tab=" (name) } aria-current=[is_current.then_some("page")] {
                    (language.say(&format!("inbox-tab-{name}"))) " " span { (found.iter().filter(|one| is_under(name, one)).count()) }
                }
            }
        }
        div.desk.mail.opened[open.is_some()] {
            section #inquiries data-live="news" aria-label=(language.say("inbox-open")) {
                @if rows.is_empty() { p.nothing { (language.say("inbox-none-found")) } }
                ul.talks {
                    @for one in rows.chunks(ROWS).nth(page - 1).unwrap_or_default() {
                        li { (row(language, one, &names, here, opened == Some(one.inquiry.number))) }
                    }
                }
                (inbox::pager(language, &format!("/inbox{}", query(sent, &["page"])), page, pages))
            }
            section.detail.thread aria-label=(language.say("inbox-conversation")) {
                @match open {
                    Some((_, pane)) => { a.back href={ "/inbox" (here) } { (language.say("inbox-back")) } (pane) }
                    None => { p.nothing { (language.say("inbox-choose")) } }
                }
            }
        }
    })
}

fn row(language: Language, one: &Conversation, names: &Names, query: &str, is_open: bool) -> Markup {
    let (class, symbol, message) = match one.delivery {
        _ if one.inquiry.news => ("due", "dot", "desk-unread"),
        Some(DeliveryState::Failed) => ("bad", "clock", "delivery-failed"),
        Some(DeliveryState::Queued) => ("care", "clock", "delivery-queued"),
        _ if one.is_your_turn => ("due", "dot", "inbox-tab-yours"),
        _ if one.last.as_ref().is_none_or(|last| !last.is_own) => ("", "", ""),
        Some(DeliveryState::AtHub) => ("", "hub", "delivery-at-hub"),
        _ => ("", "sent", "delivery-delivered"),
    };
    html! {
        a.talk.unread[one.inquiry.news] href={ "/inbox/" (one.inquiry.number) (query) } aria-current=[is_open.then_some("true")] {
            (marks::face(&one.inquiry.with, one.name.as_deref()))
            b { (names.person(language, &one.inquiry.with)) }
            time datetime=(one.at.to_rfc3339_seconds()) { (dates::ago(language, one.at)) }
            span.job { (one.inquiry.role) }
            @if let Some(state) = one.stage { (marks::stage(language, state)) }
            span.last { (inbox::last_words(language, one)) }
            span class={ "state " (class) } data-queued[one.delivery == Some(DeliveryState::Queued)] {
                @if !message.is_empty() { (stroke(symbol)) (language.say(message)) }
            }
        }
    }
}
