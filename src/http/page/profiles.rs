//! My profiles: the switcher, a new profile, a fresh pseudonym, and removing one.

use knackmesh_protocol::limits::PROFILES_ACTIVE_MAX;
use maud::{Markup, html};

use super::{
    admin::hubs,
    dates,
    door::Door,
    form::Form,
    parts::{self, Names, tag},
    privacy,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{Code, CredentialRow, Error, Exit},
    client::{
        Client,
        partial::Partial,
        privacy::Recipient,
        profiles::{CreatedProfile, NewProfile, ProfileRow, Profiles},
    },
    home::{Home, MAIN_PROFILE},
};

screens! { v:
    get "/profiles" Local => show(&v.site, &blank(&v.site, v.language).await?).await,
    post "/profiles" Local [NotInSample, Independent] => create(&v.site, Form::of(v.language, v.sent)).await,
    post "/profiles/copy" Local [Independent] => copy(&v.site, &v.sent).await,
    get "/profiles/remove" Local => privacy::ask_to_remove(&v.site, &Form::of(v.language, v.sent)).await,
    post "/profiles/remove" Local => privacy::remove(&v.site, Form::of(v.language, v.sent)).await,
    get "/profiles/renew" Local => ask_to_renew(&v.site, &blank(&v.site, v.language).await?).await,
    post "/profiles/renew" Local [NotInSample, Independent] => renew(&v.site, Form::of(v.language, v.sent)).await,
    post "/profiles/switch" Local [Independent] => enter(&Profiles::find(v.site.home(), v.sent.get("name"))?).await,
}

pub(super) fn called(language: Language, name: &str) -> String {
    if name == MAIN_PROFILE { language.say("profiles-main") } else { name.to_owned() }
}

/// The switcher with unread counts, and the notice of a replaced profile. A home with one profile has neither.
pub(super) async fn switcher(site: &Site, language: Language, here: &str) -> (Markup, Markup) {
    let (own, mut others) = (site.home(), Vec::new());
    for home in own.profiles().unwrap_or_default().iter().filter(|home| *home != own) {
        let client = Client::of_socket(home);
        if here == "/inbox" {
            client.hub().start_fetching().await;
        }
        let status = client.admin().node_status().await.or_log("another profile's news").flatten();
        others.push((home.profile_file().name, status.map_or(0, |status| status.news)));
    }
    if others.is_empty() {
        return Default::default();
    }
    let unread = |count: usize| html! { @if count > 0 { " " span.count { (count) span.quiet { " " (language.say("new")) } } } };
    let switcher = html! {
        details.switcher.profiles {
            summary {
                span.quiet { (language.say("profiles-switch")) " " }
                (called(language, &own.profile_file().name)) (unread(others.iter().map(|(_, count)| count).sum()))
            }
            form method="post" action="/profiles/switch" {
                @for (name, count) in &others { button name="name" value=(name) { (called(language, name)) (unread(*count)) } }
                a href="/profiles" { (language.say("profiles-title")) }
            }
        }
    };
    let replaced =
        own.replaced_by().ok().flatten().map(|name| (name, language.say("profiles-replaced-here")));
    (switcher, pointers(language, replaced))
}

/// Leads into the web UI of a profile.
pub(super) async fn enter(home: &Home) -> Outcome {
    if crate::system::is_browser() {
        let name: String = form_urlencoded::byte_serialize(home.profile_file().name.as_bytes()).collect();
        return Ok(Answer::Go(format!("/profile/enter?name={name}")));
    }
    let stopped = || {
        Error::new(Exit::Failed, "the node of that profile does not run", "start it with `knack up`")
            .with_code(Code::NODE_STOPPED)
    };
    Ok(Answer::Leave(Door::awaited(home).await.ok_or_else(stopped)?.link()?))
}

/// The form of a new profile, which is discreet if this one is.
async fn blank(site: &Site, language: Language) -> Result<Form, Error> {
    let mut form = Form::new(language);
    if site.client().privacy().is_discreet().await? {
        form.sent.set("discreet", "yes");
    }
    Ok(form)
}

/// A notice about each of some profiles, with a button that opens it.
pub(super) fn pointers(language: Language, notices: impl IntoIterator<Item = (String, String)>) -> Markup {
    html! {
        @for (name, notice) in notices {
            form.note.care method="post" action="/profiles/switch" {
                p { (notice) }
                p { button.slim name="name" value=(name) { (language.with("profiles-open", [("name", called(language, &name).into())])) } }
            }
        }
    }
}

/// Who holds data that the other profiles gave them.
pub(super) async fn other_recipients(
    site: &Site,
    language: Language,
    names: &Names,
) -> Result<Markup, Error> {
    let all = site.client().privacy().recipients_of_others().await?;
    let notice = |some: &[Recipient]| {
        let who: Vec<String> = some.iter().map(|one| privacy::who(language, one, names)).collect();
        let values = [("name", called(language, &some[0].profile).into()), ("who", who.join(", ").into())];
        (some[0].profile.clone(), language.with("profiles-sent", values))
    };
    Ok(pointers(language, all.chunk_by(|a, b| a.profile == b.profile).map(notice)))
}

async fn show(site: &Site, form: &Form) -> Outcome {
    let (language, own) = (form.language, site.home().profile_file().name);
    let rows = site.client().profiles().list().await?;
    let mut held = site.client().wallet().credentials().await?;
    held.retain(|row| row.copy.is_none());
    let has_room = rows.iter().filter(|row| row.replaced_by.is_none()).count() < PROFILES_ACTIVE_MAX;
    let hub = hub_field(site, form).await?;
    let title = language.say("profiles-title");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("profiles-what")) } }
        (form.summary())
        ul.panel.ruled-list { @for row in &rows { li { (line(language, row, row.name == own, &held)) } } }
        section #new {
            h2 { (language.say("profiles-new")) }
            @if has_room {
                form.panel.flow method="post" action="/profiles" {
                    (form.field("name", "profiles-name").hint("profiles-name-hint").required())
                    (credentials(language, &held, &form.sent))
                    (discreet_tick(language, &form.sent))
                    (hub)
                    p.actions { button.main-action { (language.say("profiles-create")) } }
                }
            } @else { p.note { (language.say("error-profiles-full")) } }
        }
        (linkable(language))
    };
    Screen::with_form(title, "/profile", form, body)
}

fn line(language: Language, row: &ProfileRow, is_own: bool, held: &[CredentialRow]) -> Markup {
    let (name, named) = (called(language, &row.name), |message: &str| {
        language.with(message, [("name", called(language, &row.name).into())])
    });
    html! {
        div.row-head {
            h2 { (name) }
            @match (row.published_until, &row.replaced_by) {
                (Some(until), _) => { (tag("good", &language.with("sign-visible", [("day", dates::day(language, until).into())]))) }
                (None, Some(by)) => { (tag("none", &language.with("profiles-replaced", [("name", by.as_str().into())]))) }
                (None, None) => { (tag("none", &language.say("nav-not-visible"))) }
            }
        }
        p {
            (language.with("person", [("code", parts::person(&row.view).into())]))
            @if row.discreet { " · " (language.say("discreet-tag")) }
            @if row.news > 0 { " · " b { (language.with("profiles-unread", [("n", row.news.into())])) } }
            @if is_own { " · " (language.say("profiles-current")) }
        }
        @match row.needed_until {
            Some(until) => { p.hint { (language.with("profiles-needed", [("day", dates::day(language, until).into())])) } }
            None if row.replaced_by.is_some() => { p.hint { (language.say("profiles-unneeded")) } }
            None => {}
        }
        form.actions method="post" action="/profiles/switch" {
            @if !is_own { button.slim name="name" value=(row.name) { (named("profiles-open")) } }
            @if is_own && row.replaced_by.is_none() { a href="/profiles/renew" { (language.say("renew")) } }
            @if row.name != MAIN_PROFILE {
                button.as-link formmethod="get" formaction="/profiles/remove" name="name" value=(row.name) { (named("profiles-remove")) }
            }
        }
        @if !is_own && row.replaced_by.is_none() && !held.is_empty() {
            details {
                summary { (named("profiles-copy")) }
                form.flow method="post" action="/profiles/copy" {
                    (credentials(language, held, &Sent::default()))
                    p { button.slim name="to" value=(row.name) { (language.say("profiles-copy-now")) } }
                }
            }
        }
    }
}

fn credentials(language: Language, held: &[CredentialRow], sent: &Sent) -> Markup {
    html! {
        @if !held.is_empty() {
            fieldset {
                legend.label { (language.say("profiles-credentials")) }
                ul.keep.narrow.unstruck {
                    @for row in held {
                        @let is_ticked = sent.all("credential").any(|id| id == row.checks.id);
                        li { label { input type="checkbox" name="credential" value=(row.checks.id) checked[is_ticked]; span { b { (row.checks.credential) } } } }
                    }
                }
                p.hint { (language.say("profiles-credentials-hint")) }
            }
        }
    }
}

fn discreet_tick(language: Language, sent: &Sent) -> Markup {
    html! {
        label.choice {
            input type="checkbox" name="discreet" value="yes" checked[!sent.get("discreet").is_empty()];
            span { b { (language.say("discreet")) } (language.say("discreet-what")) }
        }
    }
}

/// In the open where the owner has no hub, or it needs an invitation.
async fn hub_field(site: &Site, form: &Form) -> Result<Markup, Error> {
    let has_hub = site.client().hub().is_member().await?;
    Ok(html! {
        @if crate::system::is_browser() && !form.is_faulty("hub") {
        } @else if has_hub {
            details open[form.is_faulty("hub") || !form.sent.get("hub").is_empty()] {
                summary { (form.language.say("profiles-other-hub")) }
                (form.field("hub", "profiles-hub"))
            }
        } @else { (form.field("hub", "profiles-hub").hint("error-profile-needs-hub").required()) }
    })
}

fn linkable(language: Language) -> Markup {
    html! {
        section.note.care {
            h2 { (language.say("profiles-linkable")) }
            ul { @for name in ["profiles-linkable-hub", "profiles-linkable-did", "profiles-linkable-claims", "profiles-linkable-mail"] { li { (language.say(name)) } } }
        }
    }
}

fn read(sent: &Sent) -> NewProfile {
    NewProfile {
        name: sent.get("name").to_owned(),
        credentials: sent.all("credential").map(str::to_owned).collect(),
        hub: Some(sent.get("hub").to_owned()).filter(|hub| !hub.is_empty()),
        discreet: Some(!sent.get("discreet").is_empty()),
    }
}

/// Enters the new profile, or marks the field that the error is about.
async fn follow(site: &Site, created: Result<CreatedProfile, Error>, form: &mut Form) -> Option<Outcome> {
    let error = match created.and_then(|created| Profiles::find(site.home(), &created.profile.name)) {
        Ok(home) => return Some(enter(&home).await),
        Err(error) => error,
    };
    let field = match &error.code {
        code if [Code::PROFILE_NAME, Code::PROFILE_EXISTS].contains(code) => "name",
        code if [Code::PROFILES_FULL, Code::PROFILE_REPLACED].contains(code) => "",
        _ => "hub",
    };
    form.error(field, &error);
    None
}

async fn create(site: &Site, mut form: Form) -> Outcome {
    if !hubs::heed(site, &mut form, "hub").await {
        return show(site, &form).await;
    }
    let created = site.client().profiles().create(read(&form.sent)).await;
    match follow(site, created, &mut form).await {
        Some(entered) => entered,
        None => show(site, &form).await,
    }
}

async fn copy(site: &Site, sent: &Sent) -> Outcome {
    site.client().profiles().copy_credentials(&read(sent).credentials, sent.get("to")).await?;
    enter(&Profiles::find(site.home(), sent.get("to"))?).await
}

async fn ask_to_renew(site: &Site, form: &Form) -> Outcome {
    let (language, hub) = (form.language, hub_field(site, form).await?);
    let title = language.say("renew");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("renew-what")) } }
        (form.summary())
        form.panel.flow method="post" action="/profiles/renew" {
            p { (language.say("renew-old")) }
            p { (language.say("renew-limit")) }
            (discreet_tick(language, &form.sent))
            (hub)
            p.actions { button.main-action { (title) } a href="/others-see" { (language.say("not-now")) } }
        }
        (linkable(language))
    };
    Screen::with_form(title, "/profile", form, body)
}

async fn renew(site: &Site, mut form: Form) -> Outcome {
    if !hubs::heed(site, &mut form, "hub").await {
        return ask_to_renew(site, &form).await;
    }
    let created = site.client().profiles().renew(read(&form.sent)).await;
    match follow(site, created, &mut form).await {
        Some(entered) => entered,
        None => ask_to_renew(site, &form).await,
    }
}
