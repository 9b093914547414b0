//! The lists on Home: what waits for her, her applications, and new jobs.

use knackmesh_protocol::interview::Step;
use maud::{Markup, html};

use super::{
    dates,
    parts::Names,
    site::Site,
    words::{Language, Translate},
};
use crate::{
    api::{Error, InquiryState, inquiry::ListConversations},
    client::inquiry::Conversation,
    clock::now,
    page::{
        inquiry::retention,
        jobs::{alert, applying, cards::job_cards},
    },
    system::is_browser,
};

/// The length of each list.
const LISTED: usize = 3;
/// Jobs that are read, since those that she has applied for are left out.
const JOBS_READ: usize = 12;

/// Requests without an answer, conversations with something unread, and interviews that are to come; then her other applications.
/// A time that she has proposed waits for the employer.
pub(super) async fn waiting(site: &Site, language: Language) -> Result<Markup, Error> {
    let mut rows = site.client().call(ListConversations { sent: false }).await?;
    for row in &mut rows {
        row.interview.take_if(|one| one.state == Step::Cancelled || one.start < now());
    }
    let is_asked = |one: &Conversation| one.retention.is_some_and(|kept| kept.requested.is_some());
    let is_due = |one: &Conversation| {
        one.inquiry.news
            || is_asked(one)
            || one.inquiry.state == InquiryState::Waiting
            || one.interview.as_ref().is_some_and(|time| !(time.is_own && time.state == Step::Proposed))
    };
    rows.retain(|one| one.status.is_some() || !one.party.as_ref().is_some_and(|party| party.is_apart));
    let (rows, mut others): (Vec<_>, Vec<_>) = rows.into_iter().partition(is_due);
    others.retain(|one| one.status.is_some());
    others.sort_by_key(|one| one.status.is_some_and(|status| status.is_over()));
    let names = Names::read(site).await?;
    let applications = applying::pending(site, language, &names).await?;
    Ok(html! {
        section #waiting data-live="news" {
            @if !rows.is_empty() {
                h2 { (language.say("home-waiting")) }
                ul.panel.ruled-list {
                    @for listed in rows.iter().take(LISTED) {
                        @let (row, interview) = (&listed.inquiry, &listed.interview);
                        li {
                            h3 { a href={ "/inbox/" (row.number) } { (row.role) } }
                            p {
                                (names.of(language, &row.with)) " · "
                                @match (row.state, interview) {
                                    (_, Some(one)) => {
                                        (language.say(&format!("interview-{}", one.state.as_str()))) ": " (dates::span(language, one.start, one.minutes).0)
                                        @if row.news { " · " (language.say("home-new-message")) }
                                    }
                                    (InquiryState::Waiting, _) if row.reply_by <= now() => { (language.say("inbox-late")) }
                                    (InquiryState::Waiting, _) => { (language.with("home-reply-by", [("day", dates::day(language, row.reply_by).into())])) }
                                    _ => {
                                        @let status = listed.status.map(|status| retention::status_text(language, status));
                                        (Vec::from_iter(status.into_iter().chain(row.news.then(|| language.say("home-new-message")))).join(" · "))
                                    }
                                }
                            }
                            @if is_asked(listed) { p { (language.say("retention-is-asked")) } }
                        }
                    }
                }
                @if rows.len() > LISTED { p { a href="/inbox" { (language.with("home-waiting-all", [("n", rows.len().into())])) } } }
            }
            (applications)
            @if !others.is_empty() {
                h2 { (language.say("application-latest")) }
                ul.panel.ruled-list { @for one in others.iter().take(LISTED) { li {
                    div.row-head {
                        h3 { a href={ "/inbox/" (one.inquiry.number) } { (one.inquiry.role) } }
                        @if let Some(status) = one.status { (retention::status(language, status)) }
                    }
                    p { (names.of(language, &one.inquiry.with)) }
                } } }
                @if others.len() > LISTED { p { a href="/inbox" { (language.with("home-waiting-all", [("n", others.len().into())])) } } }
            }
        }
    })
}

/// The newest jobs for the words of her alert, then those for her profile.
pub(super) async fn jobs(site: &Site, language: Language, has_profile: bool) -> Result<Markup, Error> {
    let ((alert, offer), mut rows) = (alert::offer(site, language).await?, Vec::new());
    if let Some(alert) = alert.filter(|alert| !alert.words.is_empty()) {
        rows = site.client().jobs().newest_for_alert(&alert, JOBS_READ, site.vocabulary()).await?;
    }
    if has_profile {
        if !is_browser() {
            // Reading all names takes a while the first time.
            site.work(|site| site.vocabulary().skills().len()).await?;
        }
        let mut fitting = site.client().jobs().newest_fitting(JOBS_READ, site.vocabulary()).await?;
        fitting.retain(|one| rows.iter().all(|row| row.key != one.key));
        rows.extend(fitting);
    }
    rows.retain(|row| row.application.is_none() && row.application_status.is_none());
    rows.truncate(LISTED);
    let cards = if rows.is_empty() { None } else { Some(job_cards(site, language, &rows).await) };
    Ok(html! {
        section #new-jobs {
            h2 { (language.say("home-jobs")) }
            (offer)
            @match cards {
                Some(cards) => { (cards) }
                None => { p.soft { (language.say("home-jobs-none")) } }
            }
            p { a href="/jobs" { (language.say("home-jobs-all")) } }
        }
    })
}
