//! A recruiter's Messages: the conversations by person, beside the one that is open.

use maud::{Markup, html};

use super::{
    dates, inbox,
    names::candidate,
    sent::Sent,
    site::Site,
    words::{Language, Translate},
};
use crate::{
    api::{
        Error,
        inquiry::{
            PageConversations,
            inbox::{ConversationPage, ConversationQuery, Folder},
        },
    },
    client::inquiry::{Conversation, DeliveryState},
    page::hiring::marks::{self, stroke},
};

/// Conversations on one page.
const ROWS: usize = 50;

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
    open: Option<(u64, Markup)>,
) -> Result<Markup, Error> {
    let folder = Folder::ALL
        .into_iter()
        .find(|(_, name)| *name == sent.get("tab"))
        .map(|(folder, _)| folder)
        .unwrap_or_default();
    let page = sent.parsed::<u16>("page")?.map_or(1, usize::from).max(1);
    // The index has a candidate's number without the word before it.
    let (sought, label) = (
        sent.get("q").to_lowercase(),
        language.with("names-candidate", [("code", "".into())]).to_lowercase(),
    );
    let asked = ConversationQuery {
        folder,
        jobs: site.visible_jobs(),
        role: sent.get("job").to_owned(),
        words: sought.strip_prefix(&label).unwrap_or(&sought).to_owned(),
        skip: (page - 1) * ROWS,
        most: ROWS,
    };
    let ConversationPage { conversations: rows, counts, roles: jobs } =
        site.client().call(PageConversations(asked)).await?;
    let pages = counts[folder as usize].div_ceil(ROWS).max(1);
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
            @for ((other, name), count) in Folder::ALL.into_iter().zip(counts) {
                a href={ "/inbox" (query(sent, &["tab", "page"])) "tab=" (name) } aria-current=[(other == folder).then_some("page")] {
                    (language.say(&format!("inbox-tab-{name}"))) " " span { (count) }
                }
            }
        }
        div.desk.mail.opened[open.is_some()] {
            section #inquiries data-live="news" aria-label=(language.say("inbox-open")) {
                @if rows.is_empty() { p.nothing { (language.say("inbox-none-found")) } }
                ul.talks {
                    @for one in &rows {
                        li { (row(site, language, one, here, opened == Some(one.inquiry.number))) }
                    }
                }
                (inbox::pager(language, &format!("/inbox{}", query(sent, &["page"])), page.min(pages), pages))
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

fn row(site: &Site, language: Language, one: &Conversation, query: &str, is_open: bool) -> Markup {
    let (class, symbol, message) = match one.delivery {
        _ if one.inquiry.news => ("due", "dot", "desk-unread"),
        Some(DeliveryState::Failed) => ("bad", "clock", "delivery-failed"),
        Some(DeliveryState::Queued) => ("care", "clock", "delivery-queued"),
        _ if one.is_your_turn => ("due", "dot", "inbox-tab-yours"),
        _ if one.last.as_ref().is_none_or(|last| !last.is_own) => ("", "", ""),
        Some(DeliveryState::AtHub) => ("", "hub", "delivery-at-hub"),
        Some(DeliveryState::Unconfirmed) => ("", "hub", "delivery-unconfirmed"),
        _ => ("", "sent", "delivery-delivered"),
    };
    html! {
        a.talk.unread[one.inquiry.news] href={ "/inbox/" (one.inquiry.number) (query) } aria-current=[is_open.then_some("true")] {
            (marks::face(&one.inquiry.with, one.name.as_deref()))
            b { (candidate(language, &one.inquiry.with, one.name.as_deref())) }
            time datetime=(one.at.to_rfc3339_seconds()) { (dates::ago(language, one.at)) }
            span.job { (one.inquiry.role) }
            @if let Some(state) = one.stage { (marks::stage(language, state, one.milestone)) }
            span.last { (inbox::last_words(language, one, inbox::own_side(site))) }
            span class={ "state " (class) } data-queued[one.delivery == Some(DeliveryState::Queued)] {
                @if !message.is_empty() { (stroke(symbol)) (language.say(message)) }
            }
        }
    }
}
