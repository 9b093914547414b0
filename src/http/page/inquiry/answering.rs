//! The candidate's side: a received request, and the reply to it.

use maud::{Markup, html};

pub(crate) use super::rules::rules;
use super::{
    super::labels::Labels,
    conversation::Conversation,
    dates,
    form::Form,
    inbox,
    names::Names,
    reply,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{
        InquiryReport, InquiryState,
        inquiry::{Track, delivery::Delivery},
        party::PartyStanding,
        wallet::ListOwnNames,
    },
    client::inquiry::ApplicationStatus,
    clock::now,
};

const DAY_MS: u64 = 24 * 60 * 60 * 1000;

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
        @if let Some(host) = &tracking.details.hosted_by {
            @let who = if is_suspect { language.say("hosted-sender") } else { conversation.other.clone() };
            p { (language.with("hosted-notice", [("who", who.into()), ("host", host.into())])) }
        }
        @if party.standing == PartyStanding::Confirmed { p { (super::names::badge(language, &party, &row.with)) } }
        @else if row.known_as.is_some() { p { (language.say("asks-known")) } }
        @if !is_backed { p { (language.say("asks-unknown")) } }
        @if let Some(promises) = row.promises.filter(|promises| promises.kept + promises.broken > 0) {
            @let all = promises.kept + promises.broken;
            p { (language.with("promises-kept", [("kept", promises.kept.into()), ("all", all.into())])) }
        }
    };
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
                section.panel aria-label=(language.say("request-job")) { (conversation.job()) }
                @if tracking.details.unsealed {
                    p.note.care { strong { (language.say("unsealed-mark")) } " " (language.say("unsealed-why")) }
                }
                @if row.state == InquiryState::Waiting { (choices(form, row.number, is_suspect, party.standing)) }
                @if row.state == InquiryState::Declined && report.letters.is_empty() { p.note { (language.say("said-no")) } }
                (conversation.messages(&Markup::default()))
                @if tracking.details.erasure_requested { p.note { (language.say("answer-erasure-requested")) } }
                (conversation.ending())
            }
            div.flow {
                section.stays { h2 { (language.say("request-about")) } (employer) }
                details { summary { (language.say("request-terms")) } (conversation.terms(labels)) }
                details { summary { (language.say("specialists")) } p.raw { (row.with) } }
                @if !is_suspect { (crate::page::association::report_link(language, "request", row.number)) }
            }
        }
    }
}

fn choices(form: &Form, number: u64, is_suspect: bool, standing: PartyStanding) -> Markup {
    let language = form.language;
    html! {
        form.flow method="post" action="/inbox" {
            input type="hidden" name="number" value=(number);
            p.actions {
                @if standing != PartyStanding::Barred {
                    a.button.main-action[!is_suspect] href={ "/inbox/" (number) "/reply" } { (language.say("request-yes")) }
                }
                button name="do" value="decline" { (language.say("request-no")) }
                button.as-link name="do" value="block" { (language.say("request-block")) }
            }
            p.hint { (language.say("request-no-hint")) }
        }
        details open[form.is_faulty("reason")] {
            summary { (language.say("request-reason")) }
            form.line.two method="post" action="/inbox" {
                input type="hidden" name="number" value=(number);
                (form.field("reason", "request-reason-text").required())
                button name="do" value="decline" { (language.say("request-reason-send")) }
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
    reply_screen(site, report.clone(), &reply::prefilled(site, language, &report.showable, &caution).await?)
        .await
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
    reply_screen(site, inquiries.show(number, true).await?, &form).await
}

async fn reply_screen(site: &Site, mut report: InquiryReport, form: &Form) -> Outcome {
    let (language, names, labels) =
        (form.language, Names::read(site).await?, Labels::new(site, form.language));
    report.showable.iter_mut().for_each(|row| row.label = labels.named(&row.label));
    let tracked = site.client().call(Track(vec![report.row.number])).await?;
    let details = &tracked.of(report.row.number).details;
    let other =
        inbox::who(language, &report.row, &names, Some(&details.job.clone().unwrap_or_default().employer));
    let until = dates::day(language, now().plus_ms(u64::from(report.retention_days) * DAY_MS));
    let caution = site.client().privacy().caution(&report.row.with).await?;
    let checked = site.client().call(ListOwnNames {}).await?;
    let hosted = reply::hosted(site, form, &other, details.hosted_by.as_deref(), &caution).await?;
    let title = language.with("reply-title", [("job", report.row.role.as_str().into())]);
    let body = html! {
        div.head { h1 { (title) } p { (language.say("reply-how")) } }
        (form.summary())
        form.split method="post" action="/inbox" enctype="multipart/form-data" data-draft {
            input type="hidden" name="number" value=(report.row.number);
            div.flow {
                section.shown aria-labelledby="shown" {
                    h2 #shown { (language.with("reply-to", [("who", other.into())])) }
                    (reply::fields(form, &report.showable, &checked, &names, &caution))
                }
                (hosted)
                p.actions {
                    button.main-action name="do" value="accept" { (language.say("reply-send")) }
                    a href={ "/inbox/" (report.row.number) } { (language.say("reply-back")) }
                }
            }
            section.stays {
                h2 { (language.say("reply-then")) }
                ul {
                    li { (language.with("reply-until", [("day", until.into())])) }
                    li { (language.say("reply-sooner")) }
                    li { (language.say("reply-copies")) }
                }
            }
        }
    };
    Screen::with_form(title, "/inbox", form, body)
}
