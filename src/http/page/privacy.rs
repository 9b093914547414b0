//! Download my data, an employer's export on one candidate, and erasing a profile or everything.

use std::{collections::BTreeSet, sync::atomic::Ordering};

use maud::{Markup, html};

use super::{
    dates,
    door::Door,
    form::Form,
    frame,
    parts::Names,
    profiles::called,
    shown::Shown,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{
        Error,
        hiring::RecordCopy,
        privacy::{Custody, ListCustodians},
    },
    client::privacy::{DataExport, Erase, ErasePlan, EraseReport, Recipient, Step, Unconfirmed},
};

screens! { v:
    get "/my-data.zip" Local => download(&v.site.client().privacy().export().await?, "my-data.zip"),
    get "/erase" Local => ask_to_erase(&v.site, &Form::new(v.language)).await,
    post "/erase" Local [NotInSample] => erase(&v.site, Form::of(v.language, v.sent)).await,
    ; computer:
    get "/candidate-data.zip" Recruiter [Logs("exported")] => download_candidate(&v.site, v.sent.get("who")).await,
}

#[cfg(not(target_os = "wasi"))]
async fn download_candidate(site: &Site, who: &str) -> Outcome {
    const NAME: &str = "candidate.zip";
    let export = site.client().privacy().export_candidate(who).await?;
    site.client().call(RecordCopy { who: who.to_owned(), file: NAME.to_owned() }).await?;
    download(&export, NAME)
}

fn download(export: &DataExport, name: &str) -> Outcome {
    Ok(Answer::File("application/zip", name.to_owned(), export.archive()?))
}

/// For Privacy and Settings.
pub(super) fn section(language: Language) -> Markup {
    html! {
        section #my-data {
            h2 { (language.say("data-title")) }
            div.panel.flow {
                p { (language.say("data-what")) }
                p.actions {
                    a.button href="/my-data.zip" { (language.say("data-download")) }
                    a.button.grave href="/erase" { (language.say("erase-title")) }
                }
            }
        }
    }
}

/// The sentence on a conversation of another profile that an erasure request ends too.
pub(super) fn ends_too(language: Language, one: &Recipient, names: &Names) -> String {
    language.with(
        "erase-along",
        [("who", who(language, one, names).into()), ("name", called(language, &one.profile).into())],
    )
}

fn along(language: Language, along: &[Recipient], names: &Names) -> Markup {
    html! {
        @for one in along {
            p.note.care { (ends_too(language, one, names)) }
        }
    }
}

pub(super) fn who(language: Language, one: &Recipient, names: &Names) -> String {
    one.name.clone().unwrap_or_else(|| party(language, &one.to, names))
}

fn party(language: Language, name: &str, names: &Names) -> String {
    if name.starts_with("did:") { names.of(language, name) } else { name.to_owned() }
}

fn tick(form: &Form, name: &str, label: &str) -> Markup {
    html! {
        label.choice { input id=(name) type="checkbox" name=(name) value="yes" required; span { b { (form.language.say(label)) } } }
        (form.at(name))
    }
}

fn recipients(language: Language, all: &[Recipient], names: &Names) -> Markup {
    html! {
        @for (message, reachable) in [("erase-asks", true), ("erase-yourself", false)] {
            @let some: Vec<_> = all.iter().filter(|one| one.reachable == reachable).collect();
            @if !some.is_empty() {
                h2 { (language.say(message)) }
                ul { @for one in some { li { (who(language, one, names)) @if !one.contact.is_empty() { ": " (one.contact) } } } }
            }
        }
    }
}

/// What outlasts an erasure, and whom to ask about it.
fn remains(language: Language, issuers: &[Recipient], incomplete_hubs: &[String], names: &Names) -> Markup {
    html! {
        h2 { (language.say("erase-stays")) }
        @for (message, reachable) in [("erase-registers", true), ("erase-registers-yourself", false)] {
            @let some: Vec<_> = issuers.iter().filter(|one| one.reachable == reachable).collect();
            @if !some.is_empty() {
                p { (language.say(message)) }
                ul { @for one in some { li { (who(language, one, names)) } } }
            }
        }
        @for hub in incomplete_hubs { p.note.care { (language.with("erase-registers-incomplete", [("name", hub.as_str().into())])) } }
        p { (language.say("erase-stays-others")) }
    }
}

/// For Privacy: the schools and issuers that have her name.
pub(super) async fn schools(site: &Site, language: Language, names: &Names) -> Result<Markup, Error> {
    let mut all = site.client().call(ListCustodians { hosted: Vec::new() }).await?;
    all.retain(|one| one.custody.is_by_did() && one.recipient.reachable);
    Ok(html! {
        @if !all.is_empty() {
            section #schools {
                h2 { (language.say("seen-schools")) }
                ul.panel.ruled-list {
                    @for one in &all {
                        li {
                            h3 { (who(language, &one.recipient, names)) }
                            p { (language.say(if one.custody == Custody::Register { "seen-register" } else { "seen-enrolment" })) }
                        }
                    }
                }
            }
        }
    })
}

/// Who is asked to delete, or has to be asked. Somebody who is no longer among them changes nothing.
fn asked<'r>(language: Language, all: impl IntoIterator<Item = &'r Recipient>, names: &Names) -> Shown {
    all.into_iter().fold(Shown::new().part(), |shown, one| {
        let now = language.with("erase-now-holder", [("who", who(language, one, names).into())]);
        shown.fact(format!("{} {}", one.profile, one.to), &(), now)
    })
}

fn planned(language: Language, plan: &ErasePlan, names: &Names) -> Shown {
    let counted = |message, n: usize| language.with(message, [("n", n.into())]);
    asked(language, &plan.recipients, names)
        .fact("profiles", &plan.profiles, counted("erase-what", plan.profiles.len()))
        .fact("credentials", &plan.credentials, counted("erase-credentials", plan.credentials))
        .fact("issued", &plan.issued, language.with("erase-issuer", [("n", plan.issued.into())]))
}

async fn ask_to_erase(site: &Site, form: &Form) -> Outcome {
    let (language, plan) = (form.language, site.client().privacy().erase_plan().await?);
    let names = Names::read(site).await?;
    let title = language.say("erase-title");
    let body = html! {
        div.head { h1 { (title) } p { (language.with("erase-what", [("n", plan.profiles.len().into())])) } }
        (form.summary())
        form.panel.flow method="post" action="/erase" {
            (planned(language, &plan, &names))
            (recipients(language, &plan.recipients, &names))
            (remains(language, &plan.issuers, &plan.incomplete_hubs, &names))
            div.note.care {
                strong { (language.say("erase-final")) }
                @if plan.issuers.iter().any(|one| one.reachable) || !plan.incomplete_hubs.is_empty() { p { (language.say("erase-check-links")) } }
                @if plan.credentials > 0 { p { (language.with("erase-credentials", [("n", plan.credentials.into())])) } }
                p { (language.say("erase-backups")) " " a href="/my-data.zip" { (language.say("data-download")) } }
                @if plan.profiles.len() > 1 { p { (language.say("erase-together")) } }
                @if plan.runs_hub { p { (language.say("erase-hub")) } }
                @if plan.issued > 0 { p { (language.with("erase-issuer", [("n", plan.issued.into())])) } }
            }
            @if plan.refuse_dependants().is_err() { (tick(form, "force", "erase-dependants")) }
            (tick(form, "sure", "erase-sure"))
            p.actions { button.grave { (title) } a href="/seen-by" { (language.say("not-now")) } }
        }
    };
    Screen::with_form(title, "/seen-by", form, body)
}

async fn erase(site: &Site, mut form: Form) -> Outcome {
    let privacy = site.client().privacy();
    form.required("sure");
    if !is_repeated(&form) {
        form.check(&planned(form.language, &privacy.erase_plan().await?, &Names::read(site).await?));
    }
    if form.has_faults() {
        return ask_to_erase(site, &form).await;
    }
    carry_out(site, &form, "/erase", privacy.erase(order(&form))).await
}

/// Who has a profile's data, and the conversations of other profiles that end with it.
async fn concerned(site: &Site, name: &str) -> Result<(Vec<Recipient>, Vec<Recipient>), Error> {
    let profile = site.client().profiles().open(name)?;
    Ok((profile.privacy().holders().await?, profile.privacy().affected_by_erasure(None).await?))
}

pub(super) async fn ask_to_remove(site: &Site, form: &Form) -> Outcome {
    let (language, name) = (form.language, form.sent.get("name"));
    if name.is_empty() {
        return Ok(Answer::Go("/profiles".to_owned()));
    }
    let ((holders, affected), names) = (concerned(site, name).await?, Names::read(site).await?);
    let title = language.with("profiles-remove", [("name", called(language, name).into())]);
    let body = html! {
        div.head { h1 { (title) } p { (language.say("remove-what")) } }
        (form.summary())
        form.panel.flow method="post" action="/profiles/remove" {
            input type="hidden" name="name" value=(name);
            (asked(language, holders.iter().chain(&affected), &names))
            (recipients(language, &holders, &names))
            (along(language, &affected, &names))
            (tick(form, "sure", "erase-sure"))
            p.actions { button.grave { (title) } a href="/profiles" { (language.say("not-now")) } }
        }
    };
    Screen::with_form(title, "/profile", form, body)
}

pub(super) async fn remove(site: &Site, mut form: Form) -> Outcome {
    form.required("sure");
    if !form.has_faults() && !is_repeated(&form) {
        let (holders, affected) = concerned(site, form.sent.get("name")).await?;
        form.check(&asked(form.language, holders.iter().chain(&affected), &Names::read(site).await?));
    }
    if form.has_faults() {
        return ask_to_remove(site, &form).await;
    }
    let profiles = site.client().profiles();
    carry_out(site, &form, "/profiles/remove", profiles.remove(form.sent.get("name"), order(&form))).await
}

/// Whether the form goes on with an erasure that has begun, and so is decided.
fn is_repeated(form: &Form) -> bool {
    !form.sent.get("begun").is_empty()
}

fn order(form: &Form) -> Erase {
    let wait_ms = if form.sent.get("force") == "now" { 0 } else { Erase::default().wait_ms };
    Erase { force: !form.sent.get("force").is_empty(), wait_ms }
}

/// Runs an erasure, which may end this page's node, and shows what became of it.
async fn carry_out(
    site: &Site,
    form: &Form,
    action: &str,
    erasure: impl Future<Output = Result<EraseReport, Error>>,
) -> Outcome {
    let (language, names, main) = (form.language, Names::read(site).await?, site.home().main());
    site.0.is_erasing.store(true, Ordering::Relaxed);
    let report = Box::pin(erasure).await;
    let is_gone = site.home().keys().is_err();
    site.0.is_erasing.store(is_gone, Ordering::Relaxed);
    let (report, is_whole) = (report?, action == "/erase");
    let title = language.say(match (report.erased, is_whole) {
        (false, _) => "erase-waiting",
        (true, true) if report.unrecorded_since.is_some() => "erase-done-partly",
        (true, true) if !report.issuers.is_empty() || !report.incomplete_hubs.is_empty() => {
            "erase-done-registers"
        }
        (true, true) => "erase-done",
        (true, false) => "remove-done",
    });
    let mut named = BTreeSet::new();
    let rest = html! {
        @if !report.unconfirmed.is_empty() {
            h2 { (language.say("erase-unconfirmed")) }
            ul { @for one in report.unconfirmed.iter().filter(|one| named.insert((one.step as u8, &one.name))) { li { (unconfirmed(language, one, &names)) } } }
        }
        (recipients(language, &report.contact_yourself, &names))
        @if report.erased && is_whole { (remains(language, &report.issuers, &report.incomplete_hubs, &names)) }
        @if let Some(since) = report.unrecorded_since { p { (language.with("seen-restored", [("day", dates::day(language, since).into())])) } }
        @if !report.left.is_empty() { h2 { (language.say("erase-left")) } ul { @for path in &report.left { li { (path) } } } }
    };
    if report.erased {
        let onwards = if is_gone && crate::system::is_browser() {
            (!is_whole).then(|| "/".to_owned())
        } else if is_gone {
            Door::of(&main).and_then(|door| door.link().ok())
        } else {
            Some("/profiles".to_owned())
        };
        let body = html! {
            div.done.flow role="status" {
                h1 { (title) }
                p { (language.say(if is_whole { "erase-done-why" } else { "remove-done-why" })) }
                (rest)
                @if let Some(link) = onwards { p { a.button href=(link) { (language.say("remove-onwards")) } } }
            }
        };
        let screen = Screen { title, place: "/profile", body };
        return Ok(if is_gone { Answer::Document(screen) } else { Answer::Screen(screen) });
    }
    let body = html! {
        div.head role="status" { h1 { (title) } p { (language.say("erase-waiting-why")) } }
        form.panel.flow method="post" action=(action) {
            input type="hidden" name="name" value=(form.sent.get("name"));
            input type="hidden" name="sure" value="yes";
            input type="hidden" name="begun" value="yes";
            (rest)
            p.actions { button.main-action { (language.say("erase-again")) } }
            p { (language.say("erase-force-why")) }
            p.actions { button.grave name="force" value="now" { (language.say("erase-force")) } }
        }
    };
    Screen::of(title, "/seen-by", body)
}

fn unconfirmed(
    language: Language,
    Unconfirmed { step, name, contact, .. }: &Unconfirmed,
    names: &Names,
) -> Markup {
    let message = match step {
        Step::Network => "erase-step-network",
        Step::Withdrawal => "erase-step-withdrawal",
        Step::Deletion => "erase-step-deletion",
        Step::Link => "erase-step-link",
        Step::Posting => "erase-step-posting",
        Step::Application => "erase-step-application",
        Step::Mailbox => "erase-step-mailbox",
        Step::Issuers => "erase-step-issuers",
        _ => return html! { (language.say("erase-step-failed")) (frame::technical(language, Some(name))) },
    };
    html! { (language.with(message, [("name", party(language, name, names).into())])) @if !contact.is_empty() { " " (language.say("seen-contact")) ": " (contact) } }
}
