//! The screens that only the phone app has: the invitation, the sign-in link, and signing in.

use axum::{
    body::Body,
    http::{Response, StatusCode},
    response::IntoResponse,
};
use knackmesh_protocol::vault::SignInKey;
use maud::{Markup, html};

use super::{Stage, last_way::Control};
use crate::{
    api::Error,
    page::{
        form::Form,
        frame::Frame,
        navigation::Role,
        parts::{copyable, file_field},
        site::{Screen, Site},
        words::{Language, Translate},
    },
};

pub(super) fn page(form: &Form, here: &str, title: String, body: Markup) -> Response<Body> {
    let (language, banner, switcher) = (form.language, Markup::default(), Markup::default());
    let frame = Frame {
        language,
        state: None,
        role: Role::Work,
        here,
        name: None,
        banner,
        switcher,
        has_roles: false,
        seat: None,
        foot: crate::page::frame::FOOT,
    };
    let status = if form.has_faults() { StatusCode::UNPROCESSABLE_ENTITY } else { StatusCode::OK };
    (status, frame.around(&Screen { title, place: Screen::NO_MENU, body })).into_response()
}

pub(super) fn host(origin: &str) -> &str {
    origin.split_once("://").map_or(origin, |(_, host)| host)
}

/// How somebody without a profile on this device has come.
#[derive(Clone, Copy)]
pub(super) struct Arrival {
    pub lacks_invitation: bool,
}

/// Hidden unless it is wrong or missing.
fn invitation(form: &Form, arrival: Arrival) -> Markup {
    html! {
        @if arrival.lacks_invitation || form.is_faulty("invitation") { (form.field("invitation", "app-invitation").secret().hint("app-invitation-hint").required()) }
        @else { input type="hidden" name="invitation" value=(form.sent.get("invitation")); }
    }
}

/// For somebody whose invitation is missing or was refused.
pub(super) fn welcome(form: &Form) -> Response<Body> {
    let (language, title) = (form.language, form.language.say("app-welcome"));
    let (visitor, contact) = (form.sent.get("visitor"), form.sent.get("contact"));
    let body = html! {
        div.head { h1 { (title) } }
        (form.summary())
        @if !visitor.is_empty() {
            form.actions method="post" action="/sign-in/new" {
                button.main-action name="invitation" value=(visitor) { (language.say("app-link-renew")) }
            }
        }
        @if !contact.is_empty() { p { (language.with("invitation-ask", [("contact", contact.into())])) } }
        form.flow.narrow method="post" action=(if form.has_faults() { "/sign-in/new" } else { "/start" }) {
            (invitation(form, Arrival { lacks_invitation: true }))
            p.actions { button.main-action[visitor.is_empty()] { (language.say("start-continue")) } }
        }
        p.actions { a href="/sign-in" { (language.say("app-have-key")) } a href="/restore" { (language.say("restore")) } }
    };
    page(form, "/start", title, body)
}

fn trust(language: Language, origin: &str, message: &str) -> Markup {
    html! { p.hint { (language.say(message)) " " a href={ (origin) "/privacy#app" } { (language.say("nav-privacy")) } } }
}

pub(super) fn restore(form: &Form, arrival: Arrival, caveats: &Markup) -> Response<Body> {
    let (language, title) = (form.language, form.language.say("restore"));
    let body = html! {
        div.head { h1 { (title) } p { (language.say("restore-how")) } }
        (form.summary())
        (caveats)
        form.panel.flow method="post" action="/restore" enctype="multipart/form-data" {
            (file_field(form, "file", "restore-file", "", false))
            (form.field("phrase", "backup-phrase").kind("password").required())
            (invitation(form, arrival))
            p.hint { (language.say("app-restore-replaces")) }
            p.actions { button.main-action { (language.say("restore-now")) } a href="/start" { (language.say("not-now")) } }
        }
    };
    page(form, "/restore", title, body)
}

/// A password manager saves the key under the name of the hub.
fn user_name() -> Markup {
    let hub = crate::page::frame::OWNER.try_with(String::clone).unwrap_or_default();
    html! { input hidden type="text" name="user" value=(hub) autocomplete="username"; }
}

/// Why a form waits for her link.
fn reason(language: Language, waiting: Option<Control>) -> Markup {
    html! { @if let Some(control) = waiting { p.note.care { (language.say(control.reason())) } } }
}

fn way_out(language: Language, waiting: Option<Control>) -> Markup {
    html! {
        @if matches!(waiting, Some(Control::RemoveAddress | Control::BeDiscreet | Control::Leave | Control::Publish)) {
            a href="/notify" { (language.say("way-other")) }
        }
        a href=(waiting.map_or("/home", Control::back)) { (language.say("not-now")) }
    }
}

pub(super) fn key(
    language: Language,
    key: SignInKey,
    origin: &str,
    waiting: Option<Control>,
    has_file: bool,
) -> Response<Body> {
    let (title, link) = (language.say("app-key"), key.link(origin));
    let encoded =
        |text: &str| form_urlencoded::byte_serialize(text.as_bytes()).collect::<String>().replace('+', "%20");
    let subject = language.with("app-key-subject", [("hub", host(origin).into())]);
    let body = html! {
        div.head { h1 { (title) } p { (language.say("app-key-what")) } }
        form.flow.narrow method="post" action="/key" {
            (reason(language, waiting))
            @if has_file { p.note role="status" { (language.say("app-key-file-check")) } }
            p.actions { button.main-action[!has_file] name="do" value="file" { (language.say("app-key-file")) } }
            div.panel.flow {
                (copyable(language, "sign-in-link", &link, "app-key-copy"))
                p.actions {
                    a.button.slim href={ "mailto:?subject=" (encoded(&subject)) "&body=" (encoded(&link)) } { (language.say("app-key-mail")) }
                    button.slim type="button" data-print { (language.say("app-key-print")) }
                }
                p { (language.say("app-key-private")) }
            }
            (user_name())
            div.field {
                label for="new-key" { (language.say("app-key-manager")) }
                input #new-key type="password" name="key" value=(key) autocomplete="new-password";
            }
            p.actions { button.main-action[has_file] { (language.say("app-key-saved")) } (way_out(language, waiting)) }
        }
    };
    page(&Form::new(language), "/key", title, body)
}

/// Asks for the link that she has saved, without showing it.
pub(super) fn enter_key(form: &Form, waiting: Option<Control>) -> Response<Body> {
    let (language, title) = (form.language, form.language.say("app-key-enter"));
    let body = html! {
        div.head { h1 { (title) } p { (language.say("app-key-enter-how")) } }
        (form.summary())
        form.flow.narrow method="post" action="/key/enter" {
            (reason(language, waiting))
            (key_field(form))
            p.actions {
                button.main-action { (language.say(waiting.map_or("start-continue", Control::action))) }
                a href="/key" { (language.say("app-key-show")) }
                (way_out(language, waiting))
            }
        }
    };
    page(form, "/key/enter", title, body)
}

/// A page that holds the sign-in link, for her downloads.
pub(super) fn link_file(language: Language, key: SignInKey, origin: &str) -> String {
    let (title, link) = (language.with("app-key-subject", [("hub", host(origin).into())]), key.link(origin));
    let body = html! { body { h1 { (title) } p { a href=(link) { (link) } } p { (language.say("app-key-private")) } } };
    crate::markup::document(language, &title, Markup::default(), body)
}

/// At [`Stage::SignedIn`] it asks whether to replace the profile that is open. `registers_at` is the hub's origin if she
/// may be new.
pub(super) fn sign_in(
    form: &Form,
    stage: Stage,
    offers_mail: bool,
    registers_at: Option<&str>,
    purpose: &str,
    caveats: &Markup,
) -> Response<Body> {
    let (language, may_register) = (form.language, registers_at.is_some());
    let title = language.say(if may_register { "app-sign-in-or-register" } else { "app-sign-in" });
    if stage != Stage::New {
        let body = html! {
            div.head { h1 { (title) } p { (language.say("app-sign-in-other")) } }
            (form.summary())
            (key_form(form, true))
            p { a href="/" { (language.say("not-now")) } }
        };
        return page(form, "/sign-in", title, body);
    }
    let withholds = !form.sent.get("withhold").is_empty();
    let anonymous = html! {
        @if may_register {
            form #anonymous method="post" action="/sign-in/new" {
                button.main-action[!offers_mail].as-link[offers_mail] name="anonymous" value="yes" {
                    (language.say(if offers_mail { "app-register-anonymous" } else { "app-no-key" }))
                }
            }
        } @else { p { a href="/start" { (language.say("app-no-key")) } } }
    };
    let body = html! {
        div.head {
            h1 { (title) }
            @if may_register { p { (purpose) @if !offers_mail { " " (language.say("app-register-without-mail")) } } }
        }
        (form.summary())
        @if may_register { (caveats) }
        @if offers_mail {
            form.flow.narrow #by-mail method="post" action="/sign-in/mail" {
                (form.field("address", "hubs-mail").kind("email").complete("email").required())
                p.actions { button.main-action { (language.say("hubs-mail-send")) } }
                @if let Some(origin) = registers_at { (trust(language, origin, "app-trust")) }
            }
            details open[withholds || form.is_faulty("key") || form.is_faulty("")] {
                summary { (language.say("app-other-ways")) }
                div.flow.narrow {
                    @if may_register {
                        label.choice {
                            input form="by-mail" type="checkbox" name="withhold" value="yes" checked[withholds];
                            span { b { (language.say("app-withhold")) } small { (language.say("app-withhold-what")) } }
                        }
                    }
                    p { button.as-link form="by-mail" name="has-code" value="yes" { (language.say("app-code-have")) } }
                    (other_ways(form, false))
                    (anonymous)
                }
            }
        } @else {
            @if let Some(origin) = registers_at { (anonymous) (trust(language, origin, "app-trust-without-mail")) }
            (other_ways(form, !may_register))
            @if !may_register { (anonymous) }
        }
    };
    page(form, "/sign-in", title, body)
}

/// Signing in by a passkey or a link.
pub(super) fn other_ways(form: &Form, is_main: bool) -> Markup {
    let language = form.language;
    html! {
        form method="post" action="/sign-in" data-passkey hidden { button { (language.say("app-passkey-use")) } }
        (key_form(form, is_main))
        details { summary { (language.say("app-lost")) } p { (language.say("app-lost-how")) } }
    }
}

fn key_form(form: &Form, is_main: bool) -> Markup {
    html! {
        form.flow.narrow method="post" action="/sign-in" {
            (key_field(form))
            p.actions { button.main-action[is_main] { (form.language.say("app-sign-in")) } }
        }
    }
}

fn key_field(form: &Form) -> Markup {
    let fault = form.is_faulty("key").then_some("key-fault");
    html! {
        (user_name())
        div.field {
            label for="key" { (form.language.say("app-key-field")) }
            (form.at("key"))
            input #key type="password" name="key" value=(form.sent.get("key")) required autocomplete="current-password"
                aria-invalid=[fault.map(|_| "true")] aria-describedby=[fault];
        }
    }
}

pub(super) fn code(form: &Form, address: &str, is_delayed: bool) -> Response<Body> {
    let state = if is_delayed { "app-code-delayed" } else { "app-code-sent" };
    let (language, title) = (form.language, form.language.say("notify-code-title"));
    let body = html! {
        div.head { h1 { (title) } p { (language.with(state, [("address", address.into())])) } }
        (form.summary())
        form.flow.narrow method="post" action="/sign-in/code" data-code {
            (form.field("code", "hubs-mail-code").complete("one-time-code").required())
            p.actions { button.main-action { (language.say("app-sign-in")) } a href="/sign-in" { (language.say("notify-again")) } }
        }
    };
    page(form, "/sign-in/code", title, body)
}

/// The code was right, and the hub keeps no key for the address.
pub(super) fn without_key(language: Language, address: &str, has_locked: bool) -> Response<Body> {
    let (title, why) =
        if has_locked { ("app-locked", "app-locked-why") } else { ("app-unknown", "app-unknown-why") };
    let (form, title) = (Form::new(language), language.say(title));
    let body = html! {
        div.head { h1 { (title) } p { (language.with(why, [("address", address.into())])) } }
        @if has_locked { (other_ways(&form, true)) }
        form.flow.narrow method="post" action="/sign-in/new" {
            p.actions {
                a.button.main-action[!has_locked] href="/sign-in" { (language.say("app-other-address")) }
                button { (language.say("app-register")) }
            }
            p.hint { (language.say("app-register-key")) }
        }
    };
    page(&form, "/sign-in/code", title, body)
}

/// The vault has moved, or is erased.
pub(super) fn gone(language: Language, error: &Error) -> Response<Body> {
    let title = language.of_code("error", &error.code).unwrap_or_default();
    let body = html! {
        div.head { h1 { (title) } p { (language.of_code("advice", &error.code).unwrap_or_default()) } }
        form method="post" action="/sign-out" { button.main-action { (language.say("app-sign-out")) } }
    };
    page(&Form::new(language), "/", title, body)
}

/// The hub was restored without the vault, and cannot tell what became of it.
pub(super) fn lost(form: &Form, arrival: Arrival) -> Response<Body> {
    let (language, title) = (form.language, form.language.say("error-vault-lost"));
    let body = html! {
        div.head { h1 { (title) } p { (language.say("advice-vault-lost")) } }
        (form.summary())
        form.flow.narrow method="post" action="/upload" {
            (invitation(form, arrival))
            p.actions { button.main-action { (language.say("app-upload")) } }
        }
        form method="post" action="/sign-out" { button.slim { (language.say("app-upload-not")) } }
    };
    page(form, "/", title, body)
}

/// For Settings.
pub(in crate::page) fn sign_in_section(site: &Site, language: Language) -> Markup {
    let ways = site.profile().ways_in.list(language);
    html! {
        section #sign-in {
            h2 { (language.say("recovery")) }
            div.panel.flow {
                (ways)
                @if !site.home().is_profile() { p { a href="/notify?next=/settings" { (language.say("recovery-change")) } } }
                // The page's script shows the sentence that is true of this browser.
                p data-storage="lasting" hidden { (language.say("app-storage-lasting")) }
                p data-storage="evictable" { (language.say("app-storage-evictable")) }
                p { a.button href="/key" { (language.say("app-key-show")) } }
                p { (language.say("devices-why")) }
                form method="post" action="/devices" { button { (language.say("devices-title")) } }
                p.hint { (language.say("app-home-screen")) }
            }
        }
    }
}

/// For Settings.
pub(in crate::page) fn move_section(language: Language) -> Markup {
    html! {
        section #move {
            h2 { (language.say("app-move")) }
            div.panel.flow { p { (language.say("app-move-how")) } p { (language.say("app-move-then")) } }
        }
    }
}
