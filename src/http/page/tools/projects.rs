//! Projects: contracts of teams, their seats, and why somebody fits or does not.

use knackmesh_protocol::team::{State, Why};
use maud::{Markup, html};

use super::{
    dates,
    form::Form,
    parts::{self, Names},
    site::{Answer, Outcome, Screen, Site},
    words::Language,
};
use crate::{
    api::{ContractReport, ContractRow, NeedRow, Position, Seating},
    client::team::invitation,
};

const PLACE: &str = "/projects";

/// Every contract of the home, and a field for the line by which somebody is invited.
pub(super) async fn list(site: &Site, form: Form) -> Outcome {
    let (language, rows) = (form.language, site.client().team().list().await?);
    let title = language.say("tools-projects");
    let one = |row: &ContractRow| {
        html! {
            li {
                div.row-head { h2 { a href={ (PLACE) "/" (row.id) } { (row.title) } } (state(language, row.state)) }
                p {
                    (language.with("project-filled", [("filled", row.filled.into()), ("seats", row.seats.into())]))
                    " " (language.with("project-ends", [("day", dates::day(language, row.ends).into())]))
                }
            }
        }
    };
    let body = html! {
        div.head { h1 { (title) } p { (language.say("projects-why")) } }
        (form.summary())
        @if rows.is_empty() {
            div.empty { h2 { (language.say("projects-none")) } p { (language.say("projects-none-why")) } }
        } @else {
            ul.panel.ruled-list { @for row in &rows { (one(row)) } }
        }
        section.panel {
            h2 { (language.say("project-read")) }
            form.flow method="post" action=(PLACE) {
                (form.field("line", "project-line").required())
                button.main-action name="what" value="read" { (language.say("project-read-now")) }
            }
        }
    };
    Screen::with_form(title, PLACE, &form, body)
}

fn state(language: Language, state: State) -> Markup {
    let (kind, name) = match state {
        State::Open => ("none", "project-open"),
        State::Active => ("good", "project-active"),
        State::Complete => ("good", "project-complete"),
        State::Suspended => ("care", "project-suspended"),
        State::Ended => ("none", "project-ended"),
        State::Void => ("bad", "project-void"),
    };
    parts::tag(kind, &language.say(name))
}

fn because(language: Language, why: Option<Why>) -> Markup {
    let (kind, name) = match why {
        None => ("good", "project-fits"),
        Some(Why::Vacant) => ("none", "project-vacant"),
        Some(Why::Revoked) => ("bad", "project-revoked"),
        Some(Why::Expired) => ("care", "project-expired"),
        Some(Why::Suspended) => ("care", "project-on-hold"),
        Some(Why::NeedUnproven) => ("care", "project-unproven"),
        Some(Why::JoinUnknown | Why::PresentationUnknown) => ("none", "project-unheard"),
        Some(Why::JoinOtherSeat | Why::MemberTwice | Why::NotTheSubject) => ("bad", "project-misplaced"),
        Some(Why::SponsorContradicts) => ("bad", "project-void"),
        Some(Why::Ended) => ("none", "project-ended"),
    };
    parts::tag(kind, &language.say(name))
}

/// One of them, once it has come.
pub(super) async fn show(site: &Site, form: &Form, id: &str) -> Outcome {
    let language = form.language;
    let Some(report) = site.client().team().get(id).await? else {
        let title = language.say("project-awaited");
        let body = html! {
            div.head { h1 { (title) } p { (language.say("project-awaited-why")) } }
            p { a.button href={ (PLACE) "/" (id) } { (language.say("project-look-again")) } }
        };
        return Screen::of(title, PLACE, body);
    };
    let names = Names::read(site).await?;
    let row = &report.row;
    let issuers: Vec<String> =
        report.issuers.iter().map(|one| names.of(language, one.did.as_str())).collect();
    let body = html! {
        div.row-head {
            div.head {
                h1 { (row.title) }
                p {
                    (language.with("project-counts", [("who", issuers.join(", ").into())]))
                    " " (language.with("project-ends", [("day", dates::day(language, row.ends).into())]))
                }
            }
            (state(language, row.state))
        }
        (form.summary())
        @if !report.awarded.is_empty() {
            p.panel { (language.say("project-earned")) " " a href="/profile" { (language.say("nav-profile")) } }
        }
        ul.list { @for (at, seat) in report.places.iter().enumerate() { (seating(language, &report, at, seat, &names)) } }
        (next(language, &report))
        section.panel {
            details {
                summary { (language.say("project-invite")) }
                (parts::copyable(language, "invite", &report.invitation.to_string(), "invite-copy"))
            }
            details {
                summary { (language.say("project-forget")) }
                form.flow method="post" action=(PLACE) {
                    input type="hidden" name="contract" value=(row.id);
                    p { (language.say("project-forget-why")) }
                    button.slim.grave name="what" value="forget" { (language.say("project-forget-now")) }
                }
            }
        }
    };
    Screen::with_form(row.title.clone(), PLACE, form, body)
}

fn seating(language: Language, report: &ContractReport, at: usize, seat: &Seating, names: &Names) -> Markup {
    let is_sponsor = report.row.own == Position::Sponsor;
    let is_open = matches!(report.row.state, State::Open | State::Active | State::Suspended);
    let need = |need: &NeedRow| {
        html! {
            li {
                (need.need)
                @if !is_sponsor {
                    " "
                    @match &need.yours {
                        Some(credential) => { (parts::tag("good", &language.with("project-yours", [("badge", credential.into())]))) }
                        None => { (parts::tag("none", &language.say("project-not-yours"))) }
                    }
                }
            }
        }
    };
    html! {
        li.panel {
            div.row-head { h2 { (seat.name) } (because(language, seat.why)) }
            p {
                @match &seat.member {
                    Some(member) => { b { (names.of(language, member.did.as_str())) } }
                    None => { (language.say("project-nobody")) }
                }
            }
            h3 { (language.say("project-needs")) }
            ul { @for one in &seat.needs { (need(one)) } }
            h3 { (language.say("project-gives")) }
            ul.skills { @for gain in &seat.gains { li { (gain) } } }
            @if !seat.applicants.is_empty() {
                h3 { (language.say("project-asks")) }
                ul.wanted {
                    @for one in &seat.applicants {
                        li {
                            span {
                                (names.of(language, one.who.did.as_str())) " " (because(language, one.why))
                                @if !one.shows.is_empty() { " " small { (one.shows.join(", ")) } }
                            }
                            @if is_sponsor && is_open {
                                form method="post" action=(PLACE) {
                                    input type="hidden" name="contract" value=(report.row.id);
                                    input type="hidden" name="seat" value=(at + 1);
                                    input type="hidden" name="who" value=(one.who.did.as_str());
                                    button.slim name="what" value="assign" { (language.say("project-give")) }
                                }
                            }
                        }
                    }
                }
            }
            @if !is_sponsor && is_open && seat.needs.iter().all(|need| need.yours.is_some()) {
                form method="post" action=(PLACE) {
                    input type="hidden" name="contract" value=(report.row.id);
                    input type="hidden" name="seat" value=(at + 1);
                    p.soft { (language.say("project-ask-why")) }
                    button name="what" value="join" { (language.say("project-ask")) }
                }
            }
        }
    }
}

/// What the owner can do now.
fn next(language: Language, report: &ContractReport) -> Markup {
    let step = match (report.row.state, report.row.own, report.finished) {
        (State::Open, Position::Sponsor, _) => Some(("assign", "project-assign")),
        (State::Active, Position::Sponsor, false) => Some(("finish", "project-finish")),
        (State::Active, Position::Member, true) => Some(("agree", "project-agree")),
        _ => None,
    };
    html! {
        @if let Some((what, name)) = step {
            form method="post" action=(PLACE) {
                input type="hidden" name="contract" value=(report.row.id);
                button name="what" value=(what) { (language.say(name)) }
            }
        }
    }
}

/// Does what the owner says about a contract.
pub(super) async fn change(site: &Site, mut form: Form) -> Outcome {
    let (team, sent) = (site.client().team(), &form.sent);
    let (contract, seat) = (sent.get("contract").to_owned(), sent.get("seat"));
    let address = |report: ContractReport| format!("{PLACE}/{}", report.row.id);
    let changed = match sent.get("what") {
        "read" => return follow(site, form).await,
        "forget" => team.forget(&contract).await.map(|_| PLACE.to_owned()),
        "join" => team.join(&contract, seat).await.map(address),
        "assign" if seat.is_empty() => team.assign(&contract, Vec::new()).await.map(address),
        "assign" => {
            let Ok(who) = sent.get("who").parse() else { return Ok(Answer::Nothing) };
            team.assign(&contract, vec![(seat.to_owned(), Some(who))]).await.map(address)
        }
        "finish" => team.finish(&contract).await.map(address),
        "agree" => team.agree(&contract).await.map(address),
        _ => return Ok(Answer::Nothing),
    };
    match changed {
        Ok(to) => return Ok(Answer::Go(to)),
        Err(error) => form.error("", &error),
    }
    match team.get(&contract).await {
        Ok(Some(_)) => show(site, &form, &contract).await,
        _ => list(site, form).await,
    }
}

/// Follows an invitation, with or without the command before it.
async fn follow(site: &Site, mut form: Form) -> Outcome {
    let read = invitation(form.sent.get("line").rsplit(' ').next().unwrap_or_default());
    match read {
        Ok(invitation) => {
            let to = format!("{PLACE}/{}", invitation.contract);
            match site.client().team().follow(invitation).await {
                Ok(_) => return Ok(Answer::Go(to)),
                Err(error) => form.error("line", &error),
            }
        }
        Err(_) => form.fault("line", form.language.say("project-line-invalid")),
    }
    list(site, form).await
}
