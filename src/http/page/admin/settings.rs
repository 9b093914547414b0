//! The Settings screen, with the state of the network, and ending the node.

use std::time::Duration;

use maud::{Markup, html};

use super::{
    answering, autostart, backup,
    form::Form,
    german, hubs, joining,
    parts::{copyable, fault_message, icon},
    recognising,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{
        CheckRow, ConditionReport, NetworkReport, State, StatusReport,
        admin::GetCondition,
        hub::{ListAssociations, ListOverrides},
    },
    client::Client,
    page::{app, privacy},
    system::is_browser,
};

/// How long the node goes on after Quit, so that the browser gets the last screen and its styles.
const FAREWELL: Duration = Duration::from_secs(1);

/// All forms of the screen share `form`: their fields have different names.
pub(super) async fn show(site: &Site, form: Form) -> Outcome {
    let (language, status) = (form.language, site.status().await?);
    if is_browser() {
        return on_phone(site, &form, &status).await;
    }
    let recognised = recognising::list(site).await?;
    let overrides = site.client().call(ListOverrides {}).await?;
    let has_association = !site.client().call(ListAssociations {}).await?.0.is_empty();
    let association =
        html! { @if has_association { p { a href="/association" { (language.say("association")) } } } };
    // All else here is the machine's.
    if site.seat().is_some() {
        let title = language.say("nav-settings");
        let body = html! { div.head { h1 { (title) } } (form.summary()) (association) (recognising::section(&form, &recognised, &overrides)) };
        return Screen::with_form(title, "/settings", &form, body);
    }
    let condition = site.client().call(GetCondition {}).await?;
    let checks = site.client().admin().doctor().await?.checks;
    let rules = answering::rules(site, language).await?;
    let hubs = site.client().hub().list().await?;
    let has_hub = hubs.used().next().is_some();
    let mut joined = site.client().hub().joined().await?;
    joined.retain(|one| hubs.used().all(|used| used.node != one.node));
    let title = language.say("nav-settings");
    let body = html! {
        div.head { h1 { (title) } }
        (form.summary())
        (network(language, &condition, &checks, has_hub))
        @if has_hub && !form.is_faulty("invitation") {
            p.soft #join { (language.say("hubs-network")) }
        } @else {
            (joining::section(&form, &condition))
        }
        (hubs::joined(&form, &joined))
        (hubs::section(&form, &hubs))
        (association)
        (backup::section(&form, &status))
        (rules)
        (recognising::section(&form, &recognised, &overrides))
        section #address {
            h2 { (language.say("address")) }
            div.panel {
                p { (language.say("address-why")) }
                (copyable(language, "did", &status.did, "address-copy"))
            }
        }
        section #language {
            h2 { (language.say("language")) }
            form.panel method="post" action="/language" {
                div.actions {
                    @for other in Language::ALL {
                        button.slim name="language" value=(other.tag()) lang=(other.tag()) aria-pressed=(other == language) { (other.name()) }
                    }
                }
            }
        }
        (german::section(site, &form))
        (autostart::section(site, &form))
        (privacy::section(language))
        section #quit {
            h2 { (language.say("quit")) }
            form.panel.flow method="post" action="/quit" {
                p { (language.say(if has_hub { "quit-why-hub" } else { "quit-why" })) }
                button.grave { (language.say("quit")) }
            }
        }
    };
    Screen::with_form(title, "/settings", &form, body)
}

/// The phone app has no network, disk or program to look after.
async fn on_phone(site: &Site, form: &Form, status: &StatusReport) -> Outcome {
    let (language, title) = (form.language, form.language.say("nav-settings"));
    let entries = [
        ("hubs-title", hubs::section(form, &site.client().hub().list().await?)),
        ("recovery", app::sign_in_section(site, language)),
        ("rules", answering::rules(site, language).await?),
        ("backup", backup::section(form, status)),
        ("app-move", app::move_section(language)),
        ("data-title", privacy::section(language)),
    ];
    let body = html! {
        div.head { h1 { (title) } }
        (form.summary())
        div.entries.narrow {
            @for (name, section) in entries { details open[form.has_faults()] { summary { (language.say(name)) } (section) } }
        }
        form method="post" action="/sign-out" { button { (language.say("app-sign-out")) } }
    };
    Screen::with_form(title, "/settings", form, body)
}

/// Stops the node, as `knack down` does.
pub(super) fn quit(site: &Site, language: Language) -> Answer {
    // The nodes of all profiles end with the main one.
    let client =
        if site.home().is_profile() { Client::of_socket(&site.home().main()) } else { site.client().clone() };
    tokio::spawn(async move {
        tokio::time::sleep(FAREWELL).await;
        if let Err(error) = client.admin().request_stop().await {
            tracing::warn!(%error, "the node did not confirm that it stops");
        }
    });
    let title = language.say("quit-done");
    let body = html! { div.done role="status" { h1 { (title) } p { (language.say("quit-done-why")) } } };
    Answer::Document(Screen { title, place: Screen::NO_MENU, body })
}

/// What matters of how the node stands: each with its picture, the name of its words and a number in them.
fn lines(
    condition: &ConditionReport,
    network: &NetworkReport,
    has_hub: bool,
) -> Vec<(&'static str, &'static str, u64)> {
    let count = |count: usize| u64::try_from(count).unwrap_or(u64::MAX);
    let reach = &network.reachability;
    let minutes = network.clock.map(|clock| clock.ahead_ms.unsigned_abs() / 60_000);
    vec![
        match network.peers.len() {
            0 if has_hub => ("bad", "net-hub-alone", 0),
            0 => ("bad", "net-alone", 0),
            peers => ("good", "net-connected", count(peers)),
        },
        match (reach.serves, reach.relays.len()) {
            _ if has_hub => ("good", "net-hub", 0),
            _ if network.peers.is_empty() => ("none", "net-reach-unchecked", 0),
            (true, _) => ("good", "net-reached", 0),
            (false, 0) => ("care", "net-unreached", 0),
            (false, relays) => ("good", "net-relayed", count(relays)),
        },
        match minutes {
            None => ("none", "net-clock-unchecked", 0),
            Some(0 | 1) => ("good", "net-clock", 0),
            Some(minutes) => ("bad", "net-clock-wrong", minutes),
        },
        match condition.refused {
            Some(_) => ("bad", "net-full", 0),
            None => ("good", "net-kept", count(condition.summaries)),
        },
    ]
}

/// Checks that the lines about the network have in them already.
const TOLD: [&str; 4] = ["peers", "reachability", "time", "store"];

/// How a check stands, by its picture.
const fn kind(state: State) -> &'static str {
    match state {
        State::Good => "good",
        State::Weak => "care",
        State::Wrong => "bad",
        State::Skipped => "none",
    }
}

fn network(language: Language, condition: &ConditionReport, checks: &[CheckRow], has_hub: bool) -> Markup {
    let lines =
        condition.network.as_ref().map(|network| lines(condition, network, has_hub)).unwrap_or_default();
    let is_due = |check: &&CheckRow| matches!(check.state, State::Weak | State::Wrong);
    // Without an invitation there is nobody who fails to answer.
    let is_invited =
        !has_hub && condition.network.as_ref().is_some_and(|network| !network.bootstrap.is_empty());
    let checks: Vec<&CheckRow> =
        checks.iter().filter(|check| is_invited || check.check != "bootstrap").collect();
    let due: Vec<&CheckRow> =
        checks.iter().copied().filter(is_due).filter(|check| !TOLD.contains(&check.check.as_str())).collect();
    let works = !lines.is_empty()
        && lines.iter().all(|(kind, ..)| *kind != "bad")
        && due.iter().all(|check| check.state != State::Wrong);
    html! {
        section #network {
            h2 { (language.say("net")) }
            div.panel {
                p { b { (language.say(if works { "net-works" } else { "net-broken" })) } }
                ul.checks.wide {
                    @for (kind, name, number) in lines {
                        li class=(kind) {
                            (icon(kind)) b { (language.with(name, [("n", number.into())])) } span { (language.say(&format!("{name}-why"))) }
                        }
                    }
                    @for check in &due {
                        li class=(kind(check.state)) {
                            (icon(kind(check.state))) b { (language.say(&fault_message(check))) }
                            span { (language.say(&format!("{}-why", fault_message(check)))) }
                        }
                    }
                }
                details {
                    summary { (language.say("doctor")) }
                    ul.checks.wide {
                        @for check in &checks {
                            @let name = if is_due(check) { fault_message(check) } else { format!("doctor-{}-good", check.check) };
                            li class=(kind(check.state)) {
                                (icon(kind(check.state))) b { (language.say(&name)) }
                                @if check.state == State::Skipped { span { (language.say("doctor-skipped")) } }
                            }
                        }
                    }
                    details {
                        summary { (language.say("specialists")) }
                        p.raw lang="en" {
                            @for check in &checks {
                                (check.check) ": " (check.found) "\n"
                                @if !check.hint.is_empty() { "  try: " (check.hint) "\n" }
                            }
                        }
                    }
                }
            }
        }
    }
}
