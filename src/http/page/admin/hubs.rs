//! A member's hubs: in Settings, on Home, and in the first step.

use std::collections::BTreeSet;

use knackmesh_protocol::hub::request::Caveat;
use knackmesh_protocol::version::OtherVersion;
use maud::{Markup, html};

use super::{
    dates,
    form::Form,
    parts::tag,
    settings,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{
        Code, Error,
        hub::{
            employer::JoinedHub,
            membership::{HubList, HubRole, HubRow, caveat_text},
        },
    },
    client::partial::Partial,
    client::{hub::UseHub, invitation::InvitationKind},
    page::shown::Shown,
    system::is_browser,
};

/// Screens whose actions connect to other nodes directly, by the beginning of their address.
const DIRECT: [(&str, &str); 3] =
    [("/collect", "hubs-direct-school"), ("/projects", "hubs-direct-team"), ("/ask", "hubs-direct-people")];

fn done() -> Outcome {
    Ok(Answer::Go("/settings#hubs".to_owned()))
}

pub(super) fn section(form: &Form, list: &HubList) -> Markup {
    let (language, used) = (form.language, list.used().count());
    html! {
        section #hubs {
            h2 { (language.say("hubs-title")) }
            div.panel.flow { p { (language.say("hubs-why")) } (explanation(language)) }
            @if !list.hubs.is_empty() { ul.list { @for hub in &list.hubs { (entry(form, hub)) } } }
            @if used == 0 || (used < 2 && !is_browser()) || list.used().any(|hub| hub.lost) || form.is_faulty("hub-link") {
                form.panel.flow method="post" action="/settings/hubs" {
                    @let is_standby = used == 1 && !list.used().any(|hub| hub.lost);
                    @if is_standby { p { (language.say("hubs-standby-why")) } }
                    (form.field("hub-link", "hubs-link").secret().hint("hubs-link-hint").required())
                    button { (language.say(if is_standby { "hubs-add-standby" } else { "hubs-use" })) }
                }
            }
        }
    }
}

/// What a hub sees and can do.
pub(in crate::page) fn explanation(language: Language) -> Markup {
    html! {
        details {
            summary { (language.say("hubs-sees")) }
            ul { @for name in ["hubs-sees-what", "hubs-sees-not", "hubs-sees-can", "hubs-sees-member"] { li { (language.say(name)) } } }
        }
    }
}

/// Why a member cannot fully rely on a hub, if there is a reason.
pub(in crate::page) fn caveats(language: Language, caveats: &BTreeSet<Caveat>) -> Markup {
    html! {
        @if !caveats.is_empty() { div.note.care { @for one in caveats { p { (caveat_text(*one, language)) } } } }
    }
}

/// Holds a form back until the caveats of the hub that a field invites to were shown. Returns whether it may go on.
pub(in crate::page) async fn heed(site: &Site, form: &mut Form, field: &str) -> bool {
    // The phone app has shown those of its one hub.
    if is_browser() || form.sent.get(field).is_empty() || form.is_heeded(field) {
        return true;
    }
    match site.client().hub().caveats(form.sent.get(field)).await {
        Ok(found) if found.is_empty() => return true,
        Ok(found) => {
            let note = html! { div.flow { (caveats(form.language, &found)) p { (form.language.say("hubs-caveats-again")) } } };
            form.caution(field, note);
        }
        Err(error) => form.error(field, &error),
    }
    false
}

fn entry(form: &Form, hub: &HubRow) -> Markup {
    let language = form.language;
    let (kind, role) = match hub.role {
        HubRole::First => ("good", "hubs-first"),
        HubRole::Standby => ("good", "hubs-standby"),
        _ => ("none", "hubs-left"),
    };
    html! {
        li.panel.flow {
            div.row-head { h3 { (hub.name) } (tag(kind, &language.say(role))) }
            @if hub.label != hub.name { p.soft { (hub.label) } }
            @if let Some(at) = hub.closes {
                p { (language.with("hubs-left-why", [("day", dates::day(language, at).into())])) }
            } @else {
                (state(language, hub))
                (caveats(language, &hub.caveats))
                @if !hub.contact.is_empty() { p { (language.with("hubs-operator", [("contact", hub.contact.as_str().into())])) } }
                @let address = Address { node: &hub.node, mail: &hub.mail, is_confirmed: hub.mail_confirmed, ended: hub.mail_ended.as_deref(), waiting: hub.unconfirmed_mail(), can_change: true };
                @if !hub.offers_mail && hub.mail.is_empty() { p.soft { (language.say("hubs-mail-none")) } } @else if !hub.lost { (mail(form, &address, "hubs-mail-hint")) }
                @if !is_browser() {
                    p { a href={ "/settings/hubs/leave?hub=" (hub.node) } { (language.with("hubs-leave", [("hub", hub.name.as_str().into())])) } }
                }
            }
        }
    }
}

/// The last contact, as a warning if it is long ago.
fn state(language: Language, hub: &HubRow) -> Markup {
    let at = hub.last_contact.map(|at| dates::moment(language, at)).unwrap_or_default();
    let say = |name| language.with(name, [("hub", hub.name.as_str().into()), ("at", at.as_str().into())]);
    html! {
        @if let Some(version) = hub.other_version {
            p.note.care { (say(if version == OtherVersion::Older { "hubs-older" } else { "hubs-newer" })) }
        } @else if hub.removed {
            p.note.care { (say("decision-removed")) }
        } @else if hub.lost || hub.silent {
            div.note.care {
                strong { (say(if hub.lost { "hubs-lost" } else { "hubs-silent" })) }
                p { (language.say(if hub.lost { "hubs-lost-why" } else { "hubs-silent-why" })) }
                @if is_browser() && !hub.lost { p { a href="/settings#backup" { (language.say("backup-save")) } } }
            }
        } @else {
            p { (say(if hub.role == HubRole::Standby { "hubs-contact-standby" } else { "hubs-contact" })) }
        }
        @if hub.mail_refused { p.note.care { (language.with("hubs-mail-refused", [("address", hub.mail.as_str().into())])) } }
        @if let Some(clock) = hub.clock {
            @let minutes = clock.ahead_ms.unsigned_abs() / 60_000;
            p.note.care { (language.with("hubs-clock", [("hub", hub.name.as_str().into()), ("n", minutes.into())])) }
        }
        @if let Some(at) = hub.other_computer {
            div.note.care {
                strong { (language.with("hubs-two-computers", [("at", dates::moment(language, at).into())])) }
                p { (language.say("hubs-two-computers-why")) }
            }
        }
    }
}

/// The hubs that an employer has joined, with the address that each notifies.
pub(super) fn joined(form: &Form, hubs: &[JoinedHub]) -> Markup {
    html! {
        @if !hubs.is_empty() {
            section #joined-hubs {
                h2 { (form.language.say("hubs-joined")) }
                p { (form.language.say("hubs-joined-why")) }
                ul.list {
                    @for hub in hubs {
                        @let waiting = Some(hub.mail.as_str()).filter(|mail| !mail.is_empty() && !hub.mail_confirmed);
                        @let address = Address { node: &hub.node, mail: &hub.mail, is_confirmed: hub.mail_confirmed, ended: hub.mail_ended.as_deref(), waiting, can_change: false };
                        li.panel.flow { h3 { (hub.label) } (mail(form, &address, "hubs-joined-hint")) }
                    }
                }
            }
        }
    }
}

/// An e-mail address at a hub.
struct Address<'a> {
    node: &'a str,
    mail: &'a str,
    is_confirmed: bool,
    ended: Option<&'a str>,
    /// The address to which a code was sent.
    waiting: Option<&'a str>,
    can_change: bool,
}

fn mail(form: &Form, hub: &Address<'_>, hint: &str) -> Markup {
    let language = form.language;
    let (address, code) = (format!("mail-{}", hub.node), format!("code-{}", hub.node));
    let say = |name: &str, address: &str| language.with(name, [("address", address.into())]);
    let ask = |label: &str, hint: &str| {
        html! {
            form.flow method="post" action="/settings/hubs/mail" {
                (form.field(&address, label).hint(hint).kind("email").required())
                button name="hub" value=(hub.node) { (language.say("hubs-mail-send")) }
            }
        }
    };
    html! {
        @if hub.is_confirmed { p { (say("hubs-mail-on", hub.mail)) } }
        @if let Some(waiting) = hub.waiting {
            p { (say("hubs-mail-sent", waiting)) }
            form.flow method="post" action="/settings/hubs/confirm" {
                (form.field(&code, "hubs-mail-code").required())
                button name="hub" value=(hub.node) { (language.say("hubs-mail-confirm")) }
            }
            @if hub.is_confirmed && waiting != hub.mail {
                form method="post" action="/settings/hubs/mail" {
                    input type="hidden" name=(address) value=(hub.mail);
                    button.slim name="hub" value=(hub.node) { (say("hubs-mail-keep", hub.mail)) }
                }
            }
        }
        @if !hub.mail.is_empty() {
            @if hub.can_change {
                details open[form.is_faulty(&address)] {
                    summary { (language.say("hubs-mail-change")) }
                    (ask("hubs-mail-new", if hub.is_confirmed { "hubs-mail-new-hint" } else { hint }))
                }
            }
            form method="post" action="/settings/hubs/mail/end" {
                (shown_address(language, hub.mail))
                button.slim name="hub" value=(hub.node) { (language.say("hubs-mail-end")) }
            }
        } @else {
            @if let Some(ended) = hub.ended { p { (say("hubs-mail-ended", ended)) } }
            (ask("hubs-mail", hint))
        }
    }
}

fn shown_address(language: Language, address: &str) -> Shown {
    Shown::new().fact("address", &address, language.with("hubs-mail-now", [("address", address.into())]))
}

/// For Home: the hubs that are used, and their last contact.
pub(in crate::page) fn overview(language: Language, list: &HubList) -> Markup {
    html! {
        // A phone has one hub, and has just asked it.
        @if list.used().any(|hub| !is_browser() || hub.lost || hub.silent || hub.other_version.is_some() || hub.mail_refused || hub.clock.is_some()) {
            section.narrow.flow #hubs {
                h2 { (language.say("hubs-yours")) }
                @for hub in list.used() { (state(language, hub)) }
                p { a href="/settings#hubs" { (language.say("hubs-manage")) } }
            }
        }
    }
}

/// Tells a member that what this screen does can bypass the hub.
pub(in crate::page) async fn direct_notice(site: &Site, language: Language, here: &str) -> Markup {
    let contacts = here.starts_with("/hire/") && here.contains("/contact");
    let found = DIRECT.iter().find(|(path, _)| here.starts_with(path)).map(|(_, name)| *name);
    let Some(name) = found.or(contacts.then_some("hubs-direct-people")) else { return Markup::default() };
    let is_member = site.client().hub().is_member().await.or_log("memberships").unwrap_or(false);
    html! { @if is_member && !is_browser() { p.note { (language.say(name)) } } }
}

/// Accepts a pasted invitation. What fails is marked at the field.
pub(in crate::page) async fn accept(site: &Site, form: &mut Form, field: &str, text: &str) {
    if !heed(site, form, field).await {
        return;
    }
    match site.client().hub().accept_invitation(text).await {
        Ok(None) => {}
        Ok(Some(error)) | Err(error) => form.error(field, &error),
    }
}

/// Makes a member of somebody who came for a job or a certificate, by the field `invitation`.
pub(in crate::page) async fn accept_as_visitor(site: &Site, form: &mut Form) -> Result<(), Error> {
    let text = form.sent.get("invitation").to_owned();
    match InvitationKind::of(&text) {
        InvitationKind::HubMember => {
            if let Err(error) = site.client().hub().use_hub(&UseHub::new(text)).await {
                form.error("invitation", &error);
            }
        }
        _ => form.fault("invitation", form.language.say("review-visitor")),
    }
    if !form.has_faults() && site.client().hub().is_visitor().await? {
        form.fault("invitation", form.language.say("review-visitor"));
    }
    Ok(())
}

pub(super) async fn add(site: &Site, mut form: Form) -> Outcome {
    let text = form.required("hub-link");
    if !form.has_faults() {
        accept(site, &mut form, "hub-link", &text).await;
    }
    if form.has_faults() { settings::show(site, form).await } else { done() }
}

/// Whether a form is about a hub that was joined as an employer, and not used as a member.
async fn is_joined(site: &Site, hub: &str) -> Result<bool, Error> {
    Ok(!is_browser() && site.client().hub().list().await?.used().all(|used| used.node != hub))
}

/// Returns the way back to the hub's entry.
async fn change_mail(site: &Site, form: &Form, address: &str) -> Outcome {
    let (hubs, hub, language) = (site.client().hub(), form.sent.get("hub"), form.language.tag());
    let (awaits_code, back) = if is_joined(site, hub).await? {
        let row = hubs.set_joined_mail(hub, address, language).await?;
        (!row.mail.is_empty() && !row.mail_confirmed, to_joined())
    } else {
        (hubs.set_mail(Some(hub), address, language).await?.unconfirmed_mail().is_some(), done())
    };
    if awaits_code { Ok(Answer::Go(format!("/settings#code-{hub}"))) } else { back }
}

fn to_joined() -> Outcome {
    Ok(Answer::Go("/settings#joined-hubs".to_owned()))
}

pub(super) async fn set_mail(site: &Site, mut form: Form) -> Outcome {
    let field = format!("mail-{}", form.sent.get("hub"));
    let address = form.required(&field);
    if !form.has_faults() {
        match change_mail(site, &form, &address).await {
            Ok(back) => return Ok(back),
            Err(error) => form.error(&field, &error),
        }
    }
    settings::show(site, form).await
}

pub(super) async fn end_mail(site: &Site, mut form: Form) -> Outcome {
    let (hubs, hub) = (site.client().hub(), form.sent.get("hub"));
    let address = match is_joined(site, hub).await? {
        true => hubs.joined().await?.into_iter().find(|one| one.node == hub).map(|one| one.mail),
        false => hubs.list().await?.used().find(|one| one.node == hub).map(|one| one.mail.clone()),
    };
    if let Some(address) = address.filter(|address| !address.is_empty()) {
        shown_address(form.language, &address).check(&form.sent, form.language)?;
    }
    match change_mail(site, &form, "").await {
        Ok(back) => return Ok(back),
        Err(error) => form.error("", &error),
    }
    settings::show(site, form).await
}

pub(super) async fn confirm(site: &Site, mut form: Form) -> Outcome {
    let field = format!("code-{}", form.sent.get("hub"));
    let code = form.required(&field);
    if !form.has_faults() {
        let confirmed = match is_joined(site, form.sent.get("hub")).await? {
            true => site.client().hub().confirm_joined_mail(&code).await.and_then(|_| to_joined()),
            false => site.client().hub().confirm_mail(&code).await.and_then(|_| done()),
        };
        match confirmed {
            Ok(back) => return Ok(back),
            Err(error) if error.code == Code::HUB_CODE => {
                form.fault(&field, form.language.say("hubs-mail-wrong"))
            }
            Err(error) => form.error(&field, &error),
        }
    }
    settings::show(site, form).await
}

/// Whether another hub remains.
fn after_leaving(language: Language, list: &HubList) -> (String, Shown) {
    let has_other = list.used().count() > 1;
    let sentence = language.say(if has_other { "hubs-leave-other" } else { "hubs-leave-last" });
    (sentence.clone(), Shown::new().fact("other", &has_other, sentence))
}

/// Says what leaving means.
pub(super) async fn ask_to_leave(site: &Site, form: Form) -> Outcome {
    let (language, list) = (form.language, site.client().hub().list().await?);
    let Some(hub) = list.used().find(|hub| hub.node == form.sent.get("hub")) else { return done() };
    let title = language.with("hubs-leave", [("hub", hub.name.as_str().into())]);
    let has_links = site.client().shares().has_folder_at(&hub.node).await?;
    let (remaining, shown) = after_leaving(language, &list);
    let body = html! {
        div.head { h1 { (title) } }
        form.flow.narrow method="post" action="/settings/hubs/leave" {
            (shown)
            p { (remaining) }
            p { (language.say("hubs-leave-drain")) }
            @if has_links { p { (language.say("hubs-leave-links")) } }
            p.actions {
                button.grave name="hub" value=(hub.node) { (language.say("hubs-leave-now")) }
                a href="/settings#hubs" { (language.say("hubs-leave-not")) }
            }
        }
    };
    Screen::of(title, "/settings", body)
}

pub(super) async fn leave(site: &Site, mut form: Form) -> Outcome {
    let hub = form.sent.get("hub").to_owned();
    after_leaving(form.language, &site.client().hub().list().await?).1.check(&form.sent, form.language)?;
    match site.client().hub().leave(Some(&hub)).await.map(|left| left.problems.into_iter().next()) {
        Ok(None) => return done(),
        Ok(Some(error)) | Err(error) => form.error("", &error),
    }
    settings::show(site, form).await
}
