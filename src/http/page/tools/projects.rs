//! Projects: contracts of teams, how each stands, and what its reader can do next.

mod completion;
pub(super) mod drafting;
pub(crate) mod invitations;
mod overview;
mod positions;
mod steps;

use knackmesh_protocol::{
    id::Id,
    team::{State, Why},
};
use maud::{Markup, html};

pub(crate) use self::overview::overview;
use self::positions::Positions;
use super::{
    super::navigation::shared_place,
    form::Form,
    parts::{self, Names},
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{
        ContractReport, ContractRow, Named, Position,
        team::{AgreeToResult, GetStaffing},
    },
    client::lifetimes::last_day,
    page::access::Access,
    system::is_browser,
};

const PLACE: &str = "/projects";

screens! { v:
    get "/projects" Recruiter => list(&v.site, Form::new(v.language)).await,
    post "/projects" Recruiter [Ending] => change(&v.site, Form::of(v.language, v.sent)).await,
    post "/projects/open" Local [Independent] => follow(&v.site, Form::of(v.language, v.sent)).await,
    get "/projects/{contract}" Recruiter => show(&v.site, &Form::new(v.language), v.segment(1)).await,
    ; computer:
    get "/projects/new" Recruiter => drafting::begin(&v.site, v.language).await,
    post "/projects/new" Recruiter [Independent] => drafting::create(&v.site, Form::of(v.language, v.sent)).await,
}

fn is_running(state: State) -> bool {
    matches!(state, State::Open | State::Active | State::Suspended)
}

/// A workspace tells an invitee only that a position is taken, and not by whom.
fn is_filled_by_others(report: &ContractReport) -> bool {
    matches!(report.row.own, Position::Invited | Position::Applicant)
        && report.places.iter().all(|seat| seat.why == Some(Why::JoinUnknown))
}

fn is_seated(report: &ContractReport, who: &Named) -> bool {
    report.places.iter().any(|seat| seat.member.as_ref() == Some(who))
}

fn place(site: &Site) -> &'static str {
    if is_browser() { "/inbox" } else { shared_place(site, PLACE) }
}

/// Every contract of the home, and a field for the line by which somebody is invited.
pub(super) async fn list(site: &Site, form: Form) -> Outcome {
    let (language, rows) = (form.language, site.client().team().list().await?);
    let title = language.say("tools-projects");
    let one = |row: &ContractRow| {
        html! {
            li {
                div.row-head { h2 { a href={ (PLACE) "/" (row.id) } { (row.title) } } (state_tag(language, row.state)) }
                p {
                    (language.with("project-filled", [("filled", row.filled.into()), ("seats", row.seats.into())]))
                    " " (language.with("project-ends", [("day", last_day(language, row.ends).into())]))
                }
            }
        }
    };
    let body = html! {
        div.row-head {
            div.head { h1 { (title) } p { (language.say("projects-why")) } }
            @if !is_browser() { a.button.main-action href={ (PLACE) "/new" } { (language.say("project-new")) } }
        }
        (form.summary())
        @if rows.is_empty() {
            div.empty { h2 { (language.say("projects-none")) } p { (language.say("projects-none-why")) } }
        } @else {
            ul.panel.ruled-list { @for row in &rows { (one(row)) } }
        }
        @if site.seat().is_none() {
            section.panel {
                h2 { (language.say("project-read")) }
                form.flow method="post" action={ (PLACE) "/open" } {
                    (form.field("line", "project-line").hint("project-line-hint").lines(2).required())
                    button { (language.say("project-read-now")) }
                }
            }
        }
    };
    Screen::with_form(title, place(site), &form, body)
}

fn state(language: Language, report: &ContractReport) -> Markup {
    state_tag(language, if is_filled_by_others(report) { State::Active } else { report.row.state })
}

fn state_tag(language: Language, state: State) -> Markup {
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

/// One of them, once it has come.
pub(super) async fn show(site: &Site, form: &Form, id: &str) -> Outcome {
    let (language, team) = (form.language, site.client().team());
    if is_browser() {
        team.refresh_own().await?;
    }
    let Some(report) = team.get(id).await? else {
        let title = language.say("project-awaited");
        let body = html! {
            div.flow #project data-live="progress" {
                div.head { h1 { (title) } p { (language.say("project-awaited-why")) } }
                @if let Ok(contract) = id.parse() { (delivery(site, language, contract).await) }
                p { a.button href={ (PLACE) "/" (id) } { (language.say("project-look-again")) } }
            }
        };
        return Screen::of(title, place(site), body);
    };
    let details = team.details(report).await?;
    let (report, result) = (&details.report, details.completion.result.as_ref());
    let (row, issuers): (_, Vec<&str>) =
        (&report.row, report.issuers.iter().map(|one| one.did.as_str()).collect());
    let names = Names::read_for(site, [issuers.as_slice(), &[report.sponsor.as_str()]].concat()).await?;
    let issuers: Vec<String> = issuers.iter().map(|did| names.of(language, did)).collect();
    let staffing = site.client().call(GetStaffing { contract: row.id }).await?;
    let sponsor = names.of(language, report.sponsor.as_str());
    let disclosure = positions::disclosure(site, form, report, &staffing, &sponsor).await?;
    let awaits_award =
        (row.own, row.state) == (Position::Member, State::Complete) && report.awarded.is_empty();
    let delivery = match site.seat() {
        None => delivery(site, language, row.id).await,
        Some(_) => Markup::default(),
    };
    let positions = Positions::new(site, language, &names, &details, &staffing);
    let body = html! {
        div.flow #project data-live=[awaits_award.then_some("progress")] {
            div.row-head {
                div.head {
                    h1 { (row.title) }
                    p {
                        @if row.own != Position::Sponsor {
                            (language.with("project-sponsor", [("who", sponsor.as_str().into())])) " "
                        }
                        (language.with("project-counts", [("who", issuers.join(", ").into())]))
                        " " (language.with("project-ends", [("day", last_day(language, row.ends).into())]))
                    }
                }
                (state(language, report))
            }
            (form.summary())
            (completion::result(language, &details))
            @if let Some(award) = completion::own_award(language, &details, &staffing, &names) {
                (award)
            } @else if let Some((sentence, step)) = next(language, report, &names) {
                form.note method="post" action=(PLACE) {
                    p { (sentence) }
                    input type="hidden" name="contract" value=(row.id);
                    @if let Some(result) = result { input type="hidden" name="read" value=(result.id); }
                    @if let Some((what, name)) = step {
                        (positions.shown(what, None))
                        button.main-action name="what" value=(what) { (language.say(name)) }
                    }
                }
            }
            (completion::form(form, &positions))
            (delivery)
            (completion::awards(&positions))
            (positions.list(&disclosure))
            (options(site, &positions))
        }
    };
    Screen::with_form(row.title.clone(), place(site), form, body)
}

/// Whether the owner can quit without holding the others up.
async fn delivery(site: &Site, language: Language, contract: Id) -> Markup {
    match site.client().hub().is_contract_at_hub(contract).await {
        Some(true) if !is_browser() => html! { p.hint #delivery { (language.say("project-at-hub")) } },
        None | Some(true) => html! { p #delivery hidden {} },
        Some(false) => {
            html! { p.hint #delivery data-live="progress" { (language.say("project-not-at-hub")) } }
        }
    }
}

fn options(site: &Site, positions: &Positions<'_>) -> Markup {
    let (language, report) = (positions.language, positions.report);
    html! {
        section.panel {
            @if is_running(report.row.state) && matches!(report.row.own, Position::Applicant | Position::Member) {
                p { a href="/seen-by" { (language.say("project-withdraw")) } }
            }
            @if is_running(report.row.state) && site.seat().is_none() && !is_browser() {
                details {
                    summary { (language.say("project-invite")) }
                    div.flow {
                        p { (language.say("project-invite-how")) " " (language.say("project-invite-why")) }
                        (parts::copyable(language, "invite", &report.invitation, "invite-copy"))
                    }
                }
            }
            details {
                summary { (language.say("project-forget")) }
                form.flow method="post" action=(PLACE) {
                    input type="hidden" name="contract" value=(report.row.id);
                    (positions.shown("forget", None))
                    p { (language.say("project-forget-why")) }
                    button.slim.grave name="what" value="forget" { (language.say("project-forget-now")) }
                }
            }
        }
    }
}

/// Where the owner stands, and the step that they can take: its value in the form and the name of its message.
fn next(
    language: Language,
    report: &ContractReport,
    names: &Names,
) -> Option<(String, Option<(&'static str, &'static str)>)> {
    let has_agreed = report.agreed.iter().any(|did| names.is_own(did.as_str()));
    // The button displaces no member, and gives nobody a second position.
    let can_assign = report.places.iter().filter(|seat| seat.why.is_some()).any(|seat| {
        let mut fitting = seat.applicants.iter().filter(|one| one.why.is_none());
        fitting
            .any(|one| seat.member.as_ref().map_or(!is_seated(report, &one.who), |member| *member == one.who))
    });
    let qualifies = report.places.iter().any(|seat| seat.needs.iter().all(|need| need.yours.is_some()));
    let has_lapsed = report.places.iter().any(|seat| {
        matches!(seat.why, Some(Why::Revoked | Why::Suspended | Why::Expired))
            && seat.member.as_ref().is_some_and(|member| names.is_own(member.did.as_str()))
    });
    let (message, step) = match (report.row.state, report.row.own, report.finished) {
        _ if is_filled_by_others(report) => ("project-next-filled", None),
        _ if has_lapsed => ("project-next-lapsed", None),
        (State::Open, Position::Invited, _) if !qualifies => ("project-next-unqualified", None),
        (State::Open | State::Suspended, Position::Sponsor, _) if can_assign => {
            ("project-next-assign", Some(("assign", "project-assign")))
        }
        (State::Open, Position::Sponsor, _) => ("project-next-invite", None),
        (State::Open, Position::Invited, _) => ("project-next-apply", None),
        (State::Open, Position::Applicant, _) => ("project-next-applied", None),
        (State::Active, Position::Sponsor, false) => ("project-next-finish", None),
        (State::Active, Position::Member, true) if !has_agreed => {
            ("project-next-agree", Some(("agree", "project-agree")))
        }
        (State::Active, _, true) => ("project-next-confirmations", None),
        (State::Open | State::Active, Position::Member, _) => ("project-next-member", None),
        (State::Suspended, ..) => ("project-next-suspended", None),
        (State::Complete, Position::Sponsor, _) => ("project-next-awarded", None),
        (State::Complete, Position::Member, _) => ("project-next-award", None),
        _ => return None,
    };
    let counts = [("agreed", report.agreed.len().into()), ("quorum", report.quorum.into())];
    Some((language.with(message, counts), step))
}

/// Does what the owner says about a contract.
pub(super) async fn change(site: &Site, mut form: Form) -> Outcome {
    let result = completion::read(&mut form);
    let (team, sent) = (site.client().team(), form.sent.clone());
    let (contract, seat) = (sent.get("contract").to_owned(), sent.get("seat"));
    let address = |report: ContractReport| format!("{PLACE}/{}", report.row.id);
    let here = format!("{PLACE}/{}", contract.replace(|c: char| !c.is_ascii_hexdigit(), ""));
    // A workspace only sponsors.
    if ["join", "agree", "publish"].contains(&sent.get("what")) {
        site.require(Access::Local)?;
    }
    let question = match steps::check(site, &mut form).await {
        Ok(question) => question,
        Err(error) => {
            form.error("", &error);
            return list(site, form).await;
        }
    };
    if form.has_faults() {
        return show(site, &form, &contract).await;
    }
    let reopens = question.is_some();
    if let Some(asked) =
        question.and_then(|one| one.back(here.clone()).ask(form.language, &sent, place(site)))
    {
        return asked;
    }
    let changed = match sent.get("what") {
        "assign" | "finish" | "revoke" if is_browser() => return Ok(Answer::Nothing),
        "publish" => {
            let published = team.publish_awards(&contract).await;
            published.map(|is_published| if is_published { here } else { "/others-see".to_owned() })
        }
        "forget" => team.forget(&contract).await.map(|_| PLACE.to_owned()),
        "join" => team.join_with(&contract, seat, !sent.get("hosted").is_empty()).await.map(address),
        "assign" if seat.is_empty() => team.assign_with(&contract, Vec::new(), reopens).await.map(address),
        "assign" => {
            let Ok(who) = sent.get("who").parse() else { return Ok(Answer::Nothing) };
            team.assign_with(&contract, vec![(seat.to_owned(), Some(who))], reopens).await.map(address)
        }
        "finish" => team.finish_with(&contract, result).await.map(address),
        "agree" => match sent.get("read").parse() {
            Ok(result) => {
                site.client().call(AgreeToResult { contract: contract.clone(), result }).await.map(address)
            }
            Err(_) => team.agree(&contract).await.map(address),
        },
        "revoke" => team.revoke_award(&contract, sent.get("award")).await.map(|()| here),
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

/// Follows the invitation in a text. A workspace follows none, since it would contact a node that somebody typed.
async fn follow(site: &Site, mut form: Form) -> Outcome {
    match invitations::open(site, form.sent.get("line")).await {
        Ok(Some(to)) => return Ok(Answer::Go(to)),
        Ok(None) => form.fault("line", form.language.say("project-line-invalid")),
        Err(error) => form.error("line", &error),
    }
    list(site, form).await
}
