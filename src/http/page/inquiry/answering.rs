//! The candidate's side: a received request, and the reply to it.

use maud::{Markup, html};

pub(crate) use super::rules::rules;
use super::{
    super::labels::Labels,
    acting::Action,
    conversation::{Conversation, Records, unsent},
    form::Form,
    inbox, reply,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{InquiryState, inquiry::delivery::Delivery, party::PartyStanding, wallet::ListOwnNames},
    client::inquiry::ApplicationStatus,
};

/// A request, and the ways to answer it.
pub(super) fn asked(site: &Site, conversation: &Conversation<'_>) -> Markup {
    let Conversation { report, tracking, names, form, .. } = conversation;
    let (row, language, labels) = (&report.row, form.language, Labels::new(site, form.language));
    let website = tracking.details.job.clone().unwrap_or_default().website;
    let party = names.party(&row.with, tracking.details.name.as_deref());
    let is_suspect = party.resembles.is_some() || party.standing == PartyStanding::Barred;
    let is_backed = row.known_as.is_some()
        || party.is_backed()
        || party.domain.is_some()
        || tracking.details.website_check.as_ref().is_some_and(|check| check.verified().is_some());
    let employer = html! {
        @if !website.is_empty() { (names.check_website(language, &row.with, &website, &format!("/inbox/{}", row.number))) }
        @if party.standing != PartyStanding::Confirmed && row.known_as.is_some() { p { (language.say("asks-known")) } }
        @if !is_backed { p { (language.say("asks-unknown")) } }
        @if let Some(promises) = row.promises.filter(|promises| promises.kept + promises.broken > 0) {
            @let all = promises.kept + promises.broken;
            p { (language.with("promises-kept", [("kept", promises.kept.into()), ("all", all.into())])) }
        }
    };
    let is_waiting = row.state == InquiryState::Waiting;
    let job = html! { section.panel aria-label=(language.say("request-job")) { (conversation.job()) } };
    let is_just_sent = tracking.details.status == Some(ApplicationStatus::Applied)
        && matches!(tracking.letters[..], [Some(Delivery::Delivered { .. } | Delivery::AtHub { .. })]);
    html! {
        @if is_just_sent { (crate::page::jobs::applying::confirmation(language)) }
        div.row-head #request data-live="news" {
            div.head { h1 { (row.role) } }
            (inbox::state(language, row, tracking))
        }
        div.split {
            div.flow {
                @if is_suspect {
                    div.note.care {
                        strong { (party.text(language)) }
                        p { (language.say("request-suspect")) }
                        p { a.button.main-action href={ "/report?request=" (row.number) } { (language.say("report-request")) } }
                    }
                }
                @if is_waiting { (job) } @else { p.soft { (conversation.other) } }
                @if tracking.details.unsealed {
                    p.note.care { strong { (language.say("unsealed-mark")) } " " (language.say("unsealed-why")) }
                }
                @if is_waiting { (employer) (choices(conversation, is_suspect, party.standing)) }
                @if row.state == InquiryState::Declined && report.letters.is_empty() { p.note { (language.say("said-no")) } }
                (conversation.messages(&Markup::default()))
                @if tracking.details.erasure_requested { p.note { (language.say("answer-erasure-requested")) } }
                (conversation.ending())
            }
            div.flow {
                @if !is_waiting { details data-wide { summary { (language.say("request-job")) } div.flow { (job) (employer) } } }
                details {
                    summary { (language.say("request-terms")) }
                    div.flow {
                        @if let Some(host) = &tracking.details.hosted_by {
                            @let who = if is_suspect { language.say("hosted-sender") } else { conversation.other.clone() };
                            p { (language.with("hosted-notice", [("who", who.into()), ("host", host.into())])) }
                        }
                        @if party.standing == PartyStanding::Confirmed { p { (super::names::badge(language, &party, &row.with)) } }
                        (conversation.terms(labels))
                        details { summary { (language.say("specialists")) } p.raw { (row.with) } }
                    }
                }
                @if !is_suspect { (crate::page::association::report_link(language, "request", row.number)) }
            }
        }
    }
}

fn choices(conversation: &Conversation<'_>, is_suspect: bool, standing: PartyStanding) -> Markup {
    let (form, number) = (conversation.form, conversation.report.row.number);
    let language = form.language;
    html! {
        form.flow method="post" action="/inbox" {
            (conversation.hidden(Action::Decline))
            p.actions {
                @if standing != PartyStanding::Barred {
                    a.button.main-action[!is_suspect] href={ "/inbox/" (number) "/reply" } { (language.say("request-yes")) }
                }
                button name="do" value="decline" { (language.say("request-no")) }
                span.hint { (language.say("request-no-hint")) }
            }
        }
        details open[!form.sent.get("reason").is_empty()] {
            summary { (language.say("request-reason")) }
            form.line.two method="post" action="/inbox" {
                (conversation.hidden(Action::Decline))
                (form.field("reason", "request-reason-text").required())
                button name="do" value="decline" { (language.say("request-reason-send")) }
            }
            form method="post" action="/inbox" {
                (conversation.hidden(Action::Decline))
                button.as-link name="do" value="block" { (language.say("request-block")) }
            }
        }
    }
}

pub(super) async fn begin_reply(site: &Site, language: Language, number: u64) -> Outcome {
    let report = site.client().inquiry().show(number, false).await?;
    if report.row.sent || report.row.state != InquiryState::Waiting {
        return Ok(Answer::Go(format!("/inbox/{number}")));
    }
    let caution = site.client().privacy().caution(&report.row.with).await?;
    reply_screen(site, number, &reply::prefilled(site, language, &report.showable, &caution).await?).await
}

pub(super) async fn send_reply(site: &Site, number: u64, mut form: Form) -> Outcome {
    let (inquiries, reply) = (site.client().inquiry(), reply::read(site, &mut form).await?);
    if !form.has_faults() {
        match inquiries.reply(number, reply.clone()).await {
            Ok(_) => {
                reply::keep(site, reply).await;
                // On a computer, opening a project dials its sponsor, and so takes a press of its own.
                if crate::system::is_browser()
                    && let Some(invited) = inquiries.show(number, true).await?.project
                    && let Ok(Some(project)) =
                        crate::page::tools::projects::invitations::open(site, &invited.invitation).await
                {
                    return Ok(Answer::Go(project));
                }
                return Ok(Answer::Go(format!("/inbox/{number}")));
            }
            Err(error) => form.error("", &error),
        }
    }
    reply_screen(site, number, &form).await
}

async fn reply_screen(site: &Site, number: u64, form: &Form) -> Outcome {
    let Some(mut records) = Records::read(site, number, true).await? else { return Ok(Answer::Nothing) };
    let (language, labels) = (form.language, Labels::new(site, form.language));
    records.report.showable.iter_mut().for_each(|row| row.label = labels.named(&row.label));
    let conversation = records.conversation(site, form);
    let Conversation { report, tracking, names, other, .. } = &conversation;
    let title = language.with("reply-title", [("job", report.row.role.as_str().into())]);
    let back = html! { a href={ "/inbox/" (number) } { (language.say("reply-back")) } };
    if report.row.state != InquiryState::Waiting {
        let body =
            html! { div.head { h1 { (title) } } (form.summary()) (unsent(form, &["text"])) p { (back) } };
        return Screen::with_form(title, "/inbox", form, body);
    }
    let caution = site.client().privacy().caution(&report.row.with).await?;
    let checked = site.client().call(ListOwnNames {}).await?;
    let hosted = reply::hosted(site, form, other, tracking.details.hosted_by.as_deref()).await?;
    // She was told that her own hub can read her data when she joined it.
    let is_said = match tracking.details.hosted_by.as_deref() {
        Some(host) if crate::system::is_browser() && !caution.applies() => {
            site.client().hub().uses_domain(host).await?
        }
        _ => false,
    };
    let body = html! {
        div.head { h1 { (title) } }
        (form.summary())
        form.flow.narrow method="post" action="/inbox" enctype="multipart/form-data" data-draft {
            (conversation.hidden(Action::Accept))
            div.flow {
                section.shown aria-labelledby="shown" {
                    h2 #shown { (language.with("reply-to", [("who", other.as_str().into())])) }
                    (reply::fields(form, &report.showable, &checked, names, &caution))
                    @if let Some(job) = &tracking.details.stated_job { (super::screening::fields(form, &job.questions)) }
                }
                @if !is_said { (hosted) }
                p.hint { (conversation.promise()) }
                p.actions {
                    button.main-action name="do" value="accept" { (language.say("reply-send")) }
                    (back)
                }
            }
            details {
                summary { (language.say("reply-then")) }
                div.flow {
                    ul { @for name in ["reply-how", "reply-sooner", "reply-copies"] { li { (language.say(name)) } } }
                    @if is_said { (hosted) }
                }
            }
        }
    };
    Screen::with_form(title, "/inbox", form, body)
}
