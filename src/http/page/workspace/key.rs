//! The organisation's key: who has downloaded it, asking for a new one, and the review that follows.

use maud::{Markup, html};

use super::team::PLACE;
use crate::{
    api::{Error, key_replacement::ListDownloads},
    client::{
        key_replacement::{Counts, KEY_PATH, KeyReport, Stage},
        workspace::Account,
    },
    page::{
        dates,
        form::Form,
        seat::Seat,
        shown::Shown,
        site::{Answer, Outcome, Screen},
    },
    words::{Language, Translate},
};

/// Leads to the replacement while somebody who is not an owner has a backup with the current key.
pub(super) async fn proposal(seat: &Seat, language: Language) -> Result<Markup, Error> {
    let names = seat.client.key_replacement().exposed_to().await?.join(", ");
    if names.is_empty() {
        return Ok(Markup::default());
    }
    let is_requested = seat.client.key_replacement().report().await?.stage == Stage::AwaitsApproval;
    Ok(html! {
        div.note.care { p { (language.with("key-exposed", [("names", names.into())])) }
            @if is_requested { p { a href=(KEY_PATH) { (language.say("key-under-way")) } } }
            @else { p { a href={ (KEY_PATH) "#replace" } { (language.say("key-replace")) } } } }
    })
}

/// Whether an owner has a backup with the current key.
pub(super) async fn is_held_by(seat: &Seat, account: &Account) -> Result<bool, Error> {
    Ok(account.roles.owner && seat.client.key_replacement().holders().await?.contains(&account.number))
}

/// Says what follows if this owner loses her role.
pub(super) async fn warning(seat: &Seat, language: Language, account: &Account) -> Result<Markup, Error> {
    Ok(html! { @if is_held_by(seat, account).await? { p.note.care { (language.say("key-held")) } } })
}

fn shown(language: Language, report: &KeyReport) -> Shown {
    let now = if report.stage == Stage::AwaitsApproval { "key-requested" } else { "key-now-replaced" };
    Shown::new().fact("key", &(&report.did, report.stage), language.say(now))
}

pub(super) fn banner(seat: &Seat, language: Language) -> Markup {
    html! { @if seat.team.awaits_review && seat.account.roles.issues() {
        div.note.care { p { (language.say("key-review-due")) }
            @if seat.account.roles.owner { p { a href=(KEY_PATH) { (language.say("key-review")) } } } }
    } }
}

pub(super) async fn show(seat: &Seat, form: Form) -> Outcome {
    let (language, replacement) = (form.language, seat.client.key_replacement());
    let (report, downloads) = (replacement.report().await?, seat.client.call(ListDownloads {}).await?);
    let title = language.say("key-title");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("key-what")) } }
        (form.summary())
        (proposal(seat, language).await?)
        @match report.stage {
            Stage::Original => {}
            Stage::AwaitsApproval => { div.note.care role="status" { p { (language.say("key-requested")) }
                @for one in &report.codes { p { (language.with("key-send-code", [("hub", one.hub.as_str().into())])) } pre.raw { (one.code) } }
                @if !report.codes.is_empty() { p { (language.say("key-after-approval")) } pre.raw { "knack node replace-key" } }
                @if seat.place.workspace.is_association { p { a href="/console" { (language.say("key-approve-own")) } } } } }
            Stage::AwaitsReview => {
                form.panel.flow.job-form method="post" action={ (KEY_PATH) "/reviewed" } {
                    (shown(language, &report))
                    h2 { (language.say("key-review")) }
                    p { (language.say("key-review-how")) }
                    p { a href="/recipients" { (language.say("nav-recipients")) } " · " a href="/activity" { (language.say("activity")) } }
                    button.main-action { (language.say("key-sign-again")) } }
            }
            Stage::Signing => { p.note role="status" { (language.say("key-signing")) " " a href=(KEY_PATH) { (language.say("key-progress")) } } }
            Stage::Replaced => { (outcome(seat, language, report.certificates)) }
        }
        @if report.stage != Stage::AwaitsApproval { (request_form(seat, &form, &shown(language, &report))) }
        section.panel.flow.job-form #downloads { h2 { (language.say("key-downloads")) }
            @if downloads.is_empty() { p.soft { (language.say("key-no-downloads")) } } @else {
                ul.ruled-list { @for one in &downloads { li {
                    p { b { (seat.team.account(one.account).map_or("", |account| account.label())) } }
                    p.soft.small { (dates::moment(language, one.at)) " · "
                        (language.say(if one.root.did() == report.did { "key-current" } else { "key-former" })) } } } }
            } }
    };
    Screen::with_form(title, PLACE, &form, body)
}

fn outcome(seat: &Seat, language: Language, counts: Counts) -> Markup {
    let figures = [
        ("key-signed", counts.signed),
        ("key-to-hand-out", counts.to_hand_out),
        ("key-to-issue-again", counts.to_issue_again),
    ];
    html! { section.panel.flow.job-form { h2 { (language.say("key-done")) }
    @for (id, count) in figures { @if count > 0 { p { (language.with(id, [("n", count.into())])) } } }
    ul {
        li { a href="/our-organisation" { (language.say("key-next-website")) } }
        li { a href="/account" { (language.say("key-next-account")) } }
        @if seat.team.provider.is_some() { li { a href="/workspace" { (language.say("key-next-provider")) } } }
    } } }
}

fn request_form(seat: &Seat, form: &Form, shown: &Shown) -> Markup {
    let language = form.language;
    html! { form.panel.flow.job-form #replace method="post" action=(KEY_PATH) {
        (shown)
        h2 { (language.say("key-replace")) }
        p { (language.say("key-effects")) }
        @if seat.place.server.hub.is_some() {
            fieldset #cause { legend { (language.say("key-cause")) } (form.at("cause"))
                @for cause in ["stolen", "lost"] {
                    label.pick { input type="radio" name="cause" value=(cause) required checked[form.sent.get("cause") == cause]; (language.say(&format!("key-{cause}"))) }
                } }
            button { (language.say("key-ask")) }
        } @else { p { (language.say("key-on-server")) } pre.raw { "knack node replace-key --request" } }
    } }
}

pub(super) async fn request(seat: &Seat, mut form: Form) -> Outcome {
    form.check(&shown(form.language, &seat.client.key_replacement().report().await?));
    let cause = form.required("cause");
    if !form.has_faults() {
        match seat.client.key_replacement().request(cause == "lost").await {
            Ok(()) => return Ok(Answer::Go(KEY_PATH.to_owned())),
            Err(error) => form.error("", &error),
        }
    }
    show(seat, form).await
}

pub(super) async fn confirm_review(seat: &Seat, mut form: Form) -> Outcome {
    form.check(&shown(form.language, &seat.client.key_replacement().report().await?));
    if !form.has_faults() {
        match seat.client.key_replacement().confirm_review().await {
            Ok(()) => return Ok(Answer::Go(KEY_PATH.to_owned())),
            Err(error) => form.error("", &error),
        }
    }
    show(seat, form).await
}
