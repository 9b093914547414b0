//! A colleague's own account: name, password, authenticator app, provider and sessions.

use knackmesh_protocol::{
    limits::{HEADER_VALUE_BYTES_MAX, SIGN_IN_FAILURES_MAX},
    text::shown,
};
use maud::{Markup, html};

use super::{
    provider, secrets,
    sessions::{self, Who},
    sign_in::Progress,
    team::role_names,
    throttle::QUARTER,
};
use crate::{
    api::Error,
    client::workspace::{Account, AccountState},
    clock::now,
    page::{
        access::Access,
        form::Form,
        inquiry::conversation::limit,
        parts::tag,
        seat::Seat,
        site::{Answer, Outcome, Screen},
    },
    qr,
    words::Translate,
};

const PLACE: &str = "/account";

fn authenticator(seat: &Seat, form: &Form) -> Result<Markup, Error> {
    let (language, is_required) = (form.language, seat.team.requires_authenticator);
    if seat.account.authenticator.is_some() {
        return Ok(html! {
            p { (tag("good", &language.say("account-authenticator-on"))) }
            @if !is_required { button name="do" value="no-authenticator" { (language.say("account-authenticator-remove")) } }
        });
    }
    // Only the secret of a refused form is shown again: a link must not choose it.
    let secret = if form.is_faulty("code") {
        form.sent.get("secret").to_owned()
    } else {
        secrets::new_authenticator()?
    };
    let label: String = form_urlencoded::byte_serialize(seat.account.email.as_bytes()).collect();
    Ok(html! {
        details open[is_required || form.is_faulty("code")] {
            summary { (language.say("account-authenticator-add")) }
            div.flow {
                p { (language.say("account-authenticator-how")) }
                div.authenticator { (qr::svg(&format!("otpauth://totp/Knack:{label}?secret={secret}&issuer=Knack")).unwrap_or_default()) }
                p.raw #secret { (secret) }
                input type="hidden" name="secret" value=(secret);
                (form.field("code", "signin-code").complete("one-time-code").required())
                button name="do" value="authenticator" { (language.say("account-authenticator-confirm")) }
            }
        }
    })
}

pub(super) async fn show(seat: &Seat, mut form: Form) -> Outcome {
    let (language, account) = (form.language, &seat.account);
    let has_mail = seat.place.server.mail().await?.is_some();
    if !form.is_faulty("name") {
        form.sent.set("name", account.name.as_str());
    }
    let section = |name: &str, body: Markup| html! { form.panel.flow.job-form method="post" action=(PLACE) { h2 { (language.say(name)) } (body) } };
    let button =
        |action: &str, name: &str| html! { button name="do" value=(action) { (language.say(name)) } };
    let title = language.say("account");
    let body = html! {
        div.head { h1 { (title) } p { (account.email) " · " (role_names(language, &account.roles)) } }
        (form.summary())
        @if !form.sent.get("saved").is_empty() { p.done role="status" { (language.say("our-saved")) } }
        @if seat.team.requires_authenticator && account.authenticator.is_none() { p.note.care { (language.say("account-authenticator-required")) } }
        (section("account-authenticator", authenticator(seat, &form)?))
        (section("account-name", html! { (form.field("name", "signin-name").required()) (button("name", "hire-save")) }))
        @if has_mail {
            @let (state, change) = if account.is_quiet { ("account-mails-off", "account-mails-start") } else { ("account-mails-on", "account-mails-stop") };
            (section("account-mails", html! { p { (language.say(state)) } (button(if account.is_quiet { "mails" } else { "no-mails" }, change)) }))
        }
        @if account.password.is_some() {
            (section("signin-password", html! {
                (form.field("current", "account-password").kind("password").complete("current-password").required())
                (secrets::password_fields(&form))
                p.hint { (language.say("account-password-ends")) }
                (button("password", "account-password-change"))
            }))
        }
        @if seat.team.provider.is_some() {
            (section("workspace-provider", match account.identity {
                Some(_) => html! { p { (tag("good", &language.say("account-linked"))) } },
                None => button("provider", "account-link"),
            }))
        }
        (section("account-sessions", button("sessions", "account-sessions-end")))
        @if Access::Staff.admits(&account.roles) { p { a href="/account/tokens" { (language.say("tokens")) } } }
    };
    Screen::with_form(title, PLACE, &form, body)
}

pub(super) async fn change(seat: &Seat, mut form: Form) -> Outcome {
    let (account, server, language) = (&seat.account, &seat.place.server, form.language);
    let mut changed = account.clone();
    let action = form.sent.get("do").to_owned();
    match action.as_str() {
        "name" => {
            changed.name = shown(&form.required("name"));
            limit(&mut form, "name", HEADER_VALUE_BYTES_MAX);
        }
        "password" => {
            let may_try = server.throttle.take(
                &format!("own password {}", account.email),
                SIGN_IN_FAILURES_MAX,
                QUARTER,
            );
            if !may_try
                || !secrets::is_password(server, form.sent.verbatim("current"), account.password.clone())
                    .await?
            {
                form.fault(
                    "current",
                    language.say(if may_try { "account-password-wrong" } else { "signin-too-many" }),
                );
            }
            changed.password = secrets::new_password(server, &mut form, &account.email).await?;
        }
        "authenticator" if account.authenticator.is_none() => {
            let secret = form.sent.get("secret").to_owned();
            changed.authenticator =
                secrets::step_of(&secret, form.sent.get("code")).map(|step| (secret, step));
            if changed.authenticator.is_none() {
                form.fault("code", language.say("signin-wrong-code"));
            }
        }
        "no-authenticator" if !seat.team.requires_authenticator => changed.authenticator = None,
        "provider" => {
            let Some(own) = &seat.team.provider else { return Ok(Answer::Nothing) };
            let progress = Progress {
                has_authenticator: true,
                ..Progress::of(&seat.place.workspace.id, account, PLACE)
            };
            return provider::leave(server, language, own, progress, true).await.map(Answer::Response);
        }
        "mails" | "no-mails" => changed.is_quiet = action == "no-mails",
        "sessions" => {}
        _ => return Ok(Answer::Nothing),
    }
    if form.has_faults() {
        return show(seat, form).await;
    }
    // Every change to how she signs in ends her other sessions.
    changed.epoch += u32::from(!["name", "mails", "no-mails"].contains(&action.as_str()));
    let save = |own: &mut Account| {
        let is_current = own.epoch == account.epoch && own.is_active();
        if is_current {
            let Account { name, password, authenticator, epoch, .. } = changed.clone();
            (own.name, own.password, own.authenticator, own.epoch) = (name, password, authenticator, epoch);
            own.is_quiet = changed.is_quiet;
            // Whoever knew the old password could have made a token.
            if let ("password", AccountState::Active { since }) = (action.as_str(), &mut own.state) {
                *since = now().max(*since);
            }
        }
        is_current
    };
    if !seat.client.workspace().change(|team| team.account_mut(account.number).map(save)).await? {
        return Err(crate::page::seat::not_allowed());
    }
    if let Some(session) = seat.place.session.as_ref().filter(|_| changed.epoch != account.epoch) {
        sessions::renew(
            session,
            Who { workspace: seat.place.workspace.id.clone(), account: account.number, epoch: changed.epoch },
        )
        .await?;
    }
    seat.client.workspace().record("account", None, Vec::new()).await;
    Ok(Answer::Go(format!("{PLACE}?saved=1")))
}
