//! One recipient: her files, her check link, a new code, a correction, revocation and erasure.

use maud::{Markup, html};

use super::{
    erasures,
    form::Form,
    mailing,
    parts::copyable,
    question::{Question, SURE},
    recipients::{PLACE, email, end, state, state_in_words, undelivered, wallet_server},
    sent::Sent,
    shown::Shown,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{
        Code, Error, Exit, Standing,
        issuer::{
            KeepRegisterEntry,
            roll::{Oversight, RollAction},
        },
    },
    client::{
        issuer::{PickupFilter, PickupRow, PickupState},
        share::LinkState,
    },
    clock::now,
    page::{access::Access, wallets::scannable},
};

/// Whether the reader's role allows a change.
pub(super) fn allows(site: &Site, oversight: Option<Oversight>, action: RollAction) -> bool {
    oversight.is_none_or(|one| !one.needs_owner(action)) || site.allows(Access::Owner)
}

/// What every form of the screen relies on.
async fn shown(site: &Site, language: Language, row: &PickupRow) -> Result<Shown, Error> {
    let (is_requested, link) = (erasures::waits(site, row.number).await?, row.check.as_ref());
    let state =
        (row.state == PickupState::Revoked, row.collected.is_some(), row.standing, row.confirmed_until);
    let person = [("name", row.name.as_str().into()), ("email", email(language, row).into())];
    Ok(Shown::new()
        .fact("state", &state, format!("{}: {}", row.name, state_in_words(language, row).1))
        .fact("person", &(&row.name, &row.email), language.with("certs-now-person", person))
        .fact("code", &(row.code_expires, row.mail.is_some()), language.say("certs-now-code"))
        .fact(
            "link",
            &link.map(|one| (&one.number, one.is_open(), one.is_barred)),
            language.say("certs-now-link"),
        )
        .fact(
            "request",
            &is_requested,
            language.say(if is_requested { "register-request" } else { "register-request-decided" }),
        ))
}

pub(super) async fn show(site: &Site, mut form: Form, number: u64, asked: &Sent) -> Outcome {
    let (language, here) = (form.language, format!("{PLACE}/{number}"));
    if site.seat().is_some() {
        // The duty asks only every few hours which links were switched off. It also reports a failure.
        site.client().shares().synchronise().await;
    }
    let row = match site.client().issuer().pickup_row(number).await {
        Err(error) if error.code == Code::PICKUP_NOT_FOUND => return Ok(Answer::Nothing),
        row => row?,
    };
    for (field, value) in [("email", &row.email), ("name", &row.name)] {
        if form.sent.all(field).next().is_none() {
            form.sent.set(field, value.as_str());
        }
    }
    let (is_revoked, has_left) = (row.state == PickupState::Revoked, row.has_left_roll());
    let is_waiting = row.state == PickupState::Waiting && !has_left;
    let (shown, may) = (shown(site, language, &row).await?, |action| allows(site, row.oversight, action));
    let was_sent = |action: &str| form.sent.get("do") == action;
    let has_email = !row.email.is_empty();
    let wallet = if is_waiting { site.client().issuer().wallet_links(number).await? } else { None };
    let is_served = site.client().issuer().is_status_served(&row).await?;
    let (undelivered, has_relay) =
        (undelivered(site, language).await?, site.client().issuer().relay().await?.is_some());
    let misnamed = if asked.get("corrected").is_empty() {
        Markup::default()
    } else {
        other_names(site, language, &row).await?
    };
    let consequence = match (is_revoked, row.standing) {
        _ if row.in_wallet => "wallet-revoke",
        _ if is_served => "certs-revoke-served",
        (false, None) => "certs-revoke-code",
        (false, Some(Standing::NoStatus)) => "certs-revoke-unseen",
        (false, Some(_)) => "certs-revoke-listed",
        (true, None) => "certs-revoked-code",
        (true, Some(Standing::NoStatus)) if row.check.is_some() => "certs-revoke-unseen",
        (true, Some(Standing::NoStatus)) => "certs-revoked-unseen",
        (true, Some(_)) => "certs-revoked-listed",
    };
    let is_told = has_relay && has_email && (row.mail.is_some() || row.collected.is_some());
    let body = html! {
        div.head { h1 { (row.name) } p { a href={ "/recipients?class=" (number) } { (row.achievement) } } }
        (form.summary())
        (undelivered)
        @if !asked.get("corrected").is_empty() { p.done role="status" { (language.say("certs-corrected")) } }
        @if !asked.get("unchanged").is_empty() { p role="status" { (language.say("certs-name-same")) } }
        @if asked.get("corrected") == "link" { p.note.care { (language.say("certs-corrected-link")) } }
        @if may(RollAction::Erase) { (erasures::decision(site, language, number, &shown).await?) }
        (misnamed)
        @if is_waiting && !asked.get("resent").is_empty() { p.done role="status" { (language.say(if has_email { "certs-resent" } else { "certs-resent-print" })) } }
        section.panel {
            dl.facts {
                div { dt { (language.say("award-state")) } dd { (state(language, &row)) " " (mailing::state(language, &row)) } }
                div { dt { (language.say("certs-email")) } dd { (email(language, &row)) } }
                @if let Some(end) = end(language, &row).filter(|_| !is_revoked && !has_left) {
                    div { dt { (language.say("award-until")) } dd { (end) } }
                }
                @if is_waiting { div { dt { (language.say("certs-code-until")) } dd { (language.day(row.code_expires)) } } }
            }
            @if row.state == PickupState::Restored { p.note.care { (language.say("certs-restored-why")) } }
            @if is_revoked {
                p.note.care { (language.say(consequence)) }
                @if row.standing == Some(Standing::Revoked) && !row.in_wallet && !is_served {
                    p.actions { a.button.main-action href={ "/revocation?back=" (here) } { (language.say("revocation-publish")) } }
                }
            } @else if has_left {
                p.note.care {
                    (language.say("certs-left-roll"))
                    @if site.allows(Access::Owner) { " " a href="/console/members#upload" { (language.say("roll-lapsing-upload")) } }
                }
            } @else {
                form.actions method="post" action=(here) {
                    (shown)
                    @if is_waiting && has_email && has_relay {
                        button.main-action name="do" value="send" { (language.say(if row.mail.is_some() { "mail-send-again" } else { "mail-send-one" })) }
                    }
                    @if is_waiting && has_email { a.button.main-action[!has_relay] href={ (here) "/message.eml" } download { (language.say("certs-download-email")) } }
                    a.button.main-action[is_waiting && !has_email] href={ (here) "/print" } { (language.say("certs-print")) }
                    a href={ (here) "/certificate.html" } download { (language.say("certs-download")) }
                }
            }
        }
        @if let Some(link) = &row.check {
            section.panel aria-labelledby="check" {
                h2 #check { (language.say("check-link")) }
                @if link.is_open() {
                    p { (language.say(if link.state == LinkState::Pending { "check-link-pending" } else { "check-link-what" })) }
                    (copyable(language, "check-link", &link.url, "check-link-copy"))
                } @else if link.is_barred {
                    p { (language.say("error-share-barred")) }
                } @else {
                    p { (language.say("check-link-ended")) }
                    @if !is_revoked && !has_left && row.valid_until.is_none_or(|end| now() < end.instant) { form method="post" action=(here) { (shown) button name="do" value="link" { (language.say("check-link-renew")) } } }
                }
            }
        }
        @if let Some(wallet) = &wallet {
            section.panel {
                h2 { (language.say("wallet-issue")) }
                p { (language.say("wallet-issue-how")) }
                (scannable(language, &wallet.url, &wallet.url))
                @if let Some(pin) = &wallet.pin { p { b { (language.with("wallet-issue-pin", [("pin", pin.as_str().into())])) } } }
                (wallet_server(site, language)?)
            }
        }
        @if row.resend_refusal().is_none() {
            form.panel method="post" action=(here) {
                (shown)
                h2 { (language.say("certs-resend")) }
                p { (language.say("certs-resend-why")) }
                @if may(RollAction::Correct) { (form.field("email", "certs-email").kind("email").hint("certs-email-optional")) }
                button.main-action[!is_waiting] name="do" value="resend" { (language.say("certs-resend-now")) }
            }
        }
        @if !is_revoked && may(RollAction::Correct) {
            (correction(&form, &here, &shown))
        }
        @if !is_revoked && !row.is_revocable() { p.soft { (language.say("certs-irrevocable")) } }
        @if !is_revoked && row.is_revocable() && may(RollAction::Revoke) {
            details open[was_sent("revoke")] {
                summary { (language.say(if row.standing == Some(Standing::NoStatus) { "certs-revoke-page" } else { "award-revoke" })) }
                form.panel method="post" action=(here) {
                    (shown)
                    p { (language.say(consequence)) @if is_told { " " (language.say("certs-revoke-told")) } }
                    (form.field("why", "cancel-why").hint("cancel-hint"))
                    button.grave name="do" value="revoke" { (language.say("cancel-now")) }
                }
            }
        }
        @if may(RollAction::Erase) && row.name != format!("#{number}") {
            details open[was_sent("erase")] {
                summary { (language.say("certs-erase")) }
                form.panel method="post" action=(here) {
                    (shown)
                    input type="hidden" name=(SURE) value="yes";
                    p { (language.say("certs-erase-what")) }
                    button.grave name="do" value="erase" { (language.say("certs-erase-now")) }
                }
            }
        }
        @if row.credential.is_some() && row.standing == Some(Standing::Suspended) && !has_left && may(RollAction::Reinstate) {
            form method="post" action=(here) { (shown) button name="do" value="reinstate" { (language.say("hold-end")) } }
        }
    };
    Screen::with_form(row.name.clone(), PLACE, &form, body)
}

/// Links to the certificates for the same address under another name. People may share an address, so none is changed.
async fn other_names(site: &Site, language: Language, row: &PickupRow) -> Result<Markup, Error> {
    if row.email.is_empty() {
        return Ok(html! { p.note { (language.say("certs-corrected-only")) } });
    }
    let filter = PickupFilter { text: Some(row.email.clone()), ..PickupFilter::default() };
    let mut others = site.client().issuer().pickups(&filter).await?.rows;
    others.retain(|one| one.email == row.email && one.name != row.name && one.state != PickupState::Revoked);
    Ok(html! {
        @for one in &others {
            p.note.care {
                (language.with("certs-other-name", [("name", one.name.as_str().into())])) " "
                a href={ (PLACE) "/" (one.number) } { (one.achievement) }
            }
        }
    })
}

fn correction(form: &Form, here: &str, shown: &Shown) -> Markup {
    html! {
        details open[form.sent.get("do") == "correct"] {
            summary { (form.language.say("certs-correct")) }
            form.panel method="post" action=(here) {
                (shown)
                p { (form.language.say("certs-correct-what")) }
                (form.field("name", "certs-name").required())
                button name="do" value="correct" { (form.language.say("certs-correct-now")) }
            }
        }
    }
}

pub(super) async fn change(site: &Site, language: Language, number: u64, sent: Sent) -> Outcome {
    let (issuer, here, mut form) =
        (site.client().issuer(), format!("{PLACE}/{number}"), Form::of(language, sent));
    let row = issuer.pickup_row(number).await?;
    form.check(&shown(site, language, &row).await?);
    if form.has_faults() {
        return show(site, form, number, &Sent::default()).await;
    }
    let sent = &form.sent;
    if sent.get("do") == "erase" && allows(site, row.oversight, RollAction::Erase) {
        let title = language.with("certs-erase-sure", [("name", row.name.as_str().into())]);
        let question =
            Question::new(title, language.say("certs-erase-what"), language.say("certs-erase-now"));
        if let Some(asked) = question.back(here.as_str()).ask(language, sent, PLACE) {
            return asked;
        }
    }
    let (field, done) = match sent.get("do") {
        "resend" => {
            let address = sent.all("email").next().map(|_| sent.get("email").to_owned());
            ("email", issuer.resend_pickup(number, address, None).await.map(|_| "?resent=1"))
        }
        "revoke" => ("why", issuer.revoke_pickup(number, sent.parsed("why")?).await.map(|_| "")),
        "correct" => {
            let link = |row: &PickupRow| row.check.as_ref().map(|link| link.url.clone());
            let query = |after: PickupRow| match (after.name == row.name, link(&after) == link(&row)) {
                (_, false) => "?corrected=link",
                (true, true) => "?unchanged=1",
                (false, true) => "?corrected=1",
            };
            ("name", issuer.correct_name(number, sent.get("name")).await.map(query))
        }
        "erase" => ("", issuer.erase_pickup(number).await.map(|_| "")),
        "keep" => ("", site.client().call(KeepRegisterEntry { number }).await.map(|()| "")),
        "link" => ("", issuer.renew_check_link(number).await.map(|_| "")),
        "reinstate" => {
            let reinstated = issuer.reinstate(&row.credential.unwrap_or_default()).await;
            site.client().shares().deliver().await;
            ("", reinstated.map(|_| ""))
        }
        "send" => match row.resend_refusal().filter(|_| row.has_left_roll()) {
            Some(refusal) => ("", Err(refusal)),
            None => ("", mailing::send(site, language, &[number], true).await.map(|()| "")),
        },
        _ => return Ok(Answer::Nothing),
    };
    match done {
        Ok(query) => return Ok(Answer::Go(format!("{here}{query}"))),
        Err(error) if error.code == Code::NOT_ALLOWED => return Err(error),
        // A form that can no longer work has left the screen, and its field with it.
        Err(error) => form.error(if error.exit == Exit::Usage { field } else { "" }, &error),
    }
    show(site, form, number, &Sent::default()).await
}
