//! What the owner lacks for a job, which skill opens most, and which courses close the gap. It is reckoned here, and nobody is asked.

use knackmesh_protocol::{
    growth::{By, Holding, State, has_levels},
    role::{Cost, Currency, Role},
    skill::Level,
    text::shown,
};
use maud::{Markup, html};

use super::{
    matches::ready,
    parts::{level, tag},
    sent::{Sent, Upload},
    site::{Outcome, Screen, Site},
    words::Language,
};
use crate::{
    api::{Error, Exit},
    client::jobs::{
        Catalogue, Comparable, DemandReport, GapReport, GapRow, Input, Noted, Offered, PathReport,
    },
};

type Result<T> = std::result::Result<T, Error>;

/// Skills that are listed as asked for most.
const ASKED: usize = 10;

/// What came of a question.
struct Found {
    gaps: Vec<GapReport>,
    /// Where there are several roles.
    demand: Option<DemandReport>,
    /// Where there are courses.
    path: Option<PathReport>,
    left_out: Vec<String>,
    notes: Vec<String>,
}

pub(crate) fn show(language: Language, found: &Markup) -> Outcome {
    let title = language.say("grow");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("grow-how")) } }
        form.panel method="post" action="/grow" enctype="multipart/form-data" {
            div.line.two {
                div.field {
                    label for="role" { (language.say("grow-role")) }
                    input #role name="role" data-suggest="/suggest?jobs=1" autocomplete="off";
                }
                button.main-action { (language.say("grow-now")) }
            }
            details {
                summary { (language.say("grow-more")) }
                div.flow {
                    div.field { label for="text" { (language.say("grow-text")) } textarea #text name="text" rows="5" {} }
                    div.field {
                        label for="jobs" { (language.say("grow-jobs")) }
                        input #jobs name="jobs" type="file" multiple aria-describedby="jobs-hint";
                        span.hint #jobs-hint { (language.say("grow-jobs-hint")) }
                    }
                    div.field {
                        label for="courses" { (language.say("grow-courses")) }
                        input #courses name="courses" type="file" multiple aria-describedby="courses-hint";
                        span.hint #courses-hint { (language.say("grow-courses-hint")) }
                    }
                    div.field {
                        label for="by" { (language.say("grow-by")) }
                        select #by name="by" {
                            option value="cost" { (language.say("grow-by-cost")) }
                            option value="days" { (language.say("grow-by-days")) }
                        }
                    }
                    div.field {
                        label for="currency" { (language.say("job-currency")) }
                        input #currency name="currency" maxlength="3" placeholder="EUR" autocomplete="off";
                    }
                }
            }
        }
        (found)
    };
    Screen::of(title, "/grow", body)
}

pub(crate) async fn find(site: &Site, language: Language, sent: Sent) -> Outcome {
    let (holdings, _) = site.client().jobs().holdings().await?;
    let found = site.work(move |site| reckon(site, &sent, &holdings)).await??;
    let body = html! {
        @for gap in &found.gaps { (lacking(language, &shown(&gap.title), gap, &ready(language, gap))) }
        (notes(language, &found.notes))
        @if let Some(demand) = &found.demand { (asked_for(language, demand)) }
        @if let Some(path) = &found.path { (way(language, path, &Markup::default())) }
        (left_out(language, &found.left_out))
    };
    show(language, &body)
}

/// What of a file does not count, and why.
pub(crate) fn left_out(language: Language, lines: &[String]) -> Markup {
    listed(&language.say("grow-left-out"), lines)
}

/// What was left out or assumed in reading a job.
pub(crate) fn notes(language: Language, lines: &[String]) -> Markup {
    listed(&language.say("grow-notes"), lines)
}

fn listed(heading: &str, lines: &[String]) -> Markup {
    html! {
        @if !lines.is_empty() {
            details open { summary { (heading) } ul lang="en" { @for line in lines { li { (line) } } } }
        }
    }
}

pub(crate) fn input(file: &Upload) -> Result<Input> {
    Input::new(shown(&file.name), &*file.bytes)
}

/// The roles of a form, one at least, each after the name of its organisation: an occupation, a text, files.
pub(crate) fn roles(site: &Site, sent: &Sent) -> Result<Vec<(String, Noted)>> {
    let (jobs, vocabulary) = (site.client().jobs(), site.vocabulary());
    let mut roles = Vec::new();
    let occupation = sent.get("role");
    if !occupation.is_empty() {
        roles.push((occupation.to_owned(), jobs.role_for(occupation, vocabulary)?));
    }
    let typed = Some(sent.get("text")).filter(|text| !text.is_empty());
    let typed = typed.map(|text| Upload {
        field: "jobs".into(),
        name: "text.txt".into(),
        bytes: text.to_owned().into(),
    });
    for job in typed.iter().chain(sent.files.iter().filter(|file| file.field == "jobs")) {
        let noted = jobs.role_in(&input(job)?, vocabulary)?;
        roles.push((noted.role.by.clone().unwrap_or_else(|| job.name.clone()), noted));
    }
    if roles.is_empty() { Err(no_job()) } else { Ok(roles) }
}

fn no_job() -> Error {
    Error::new(Exit::Usage, "no job is named", "name an occupation, or choose a file with a job's text")
}

fn reckon(site: &Site, sent: &Sent, holdings: &[Holding]) -> Result<Found> {
    let vocabulary = site.vocabulary();
    let read = roles(site, sent)?;
    let mut notes: Vec<String> = read.iter().flat_map(|(_, noted)| noted.notes.clone()).collect();
    let roles = read.into_iter().map(|(by, noted)| Ok((by, noted.role.role(vocabulary)?)));
    let roles: Vec<(String, Role)> = roles.collect::<Result<_>>()?;
    let (_, first) = roles.first().ok_or_else(no_job)?;
    let (mut catalogue, currency) = (Catalogue::default(), sent.parsed::<Currency>("currency")?);
    for file in sent.files.iter().filter(|file| file.field == "courses") {
        notes.extend(catalogue.add(&input(file)?, currency.as_ref(), vocabulary)?);
    }
    let (courses, mut left_out) = (Comparable::new(catalogue.offers, currency.as_ref())?, catalogue.left_out);
    let priced =
        |Offered { offer, .. }: &Offered| format!("{}: it costs {}", shown(offer.title()), offer.cost());
    left_out.extend(courses.others.iter().map(priced));
    let by = if sent.get("by") == "days" { By::Days } else { By::Cost };
    let path = (!courses.offers.is_empty()).then(|| courses.path(first, holdings, by, vocabulary));
    let demand = (roles.len() > 1).then(|| DemandReport::new(&roles, holdings, vocabulary));
    let gaps = roles.iter().map(|(_, role)| GapReport::new(role, holdings, vocabulary)).collect();
    Ok(Found { gaps, demand, path, left_out, notes })
}

pub(crate) fn lacking(language: Language, heading: &str, gap: &GapReport, badge: &Markup) -> Markup {
    let (have, lack): (Vec<&GapRow>, Vec<&GapRow>) = gap.must.iter().partition(|row| row.state == State::Met);
    let mut lack = lack;
    lack.sort_by_key(|row| (!row.is_missing_licence(), row.state, std::cmp::Reverse(row.share)));
    let all = gap.must.len();
    html! {
        section.panel {
            div.row-head { h2 { (heading) } (badge) }
            p { b { (language.with("grow-have", [("have", have.len().into()), ("all", all.into())])) } }
            progress max=(all.max(1)) value=(have.len()) aria-label=(language.say("grow")) {}
            @if !have.is_empty() {
                ul.skills { @for row in &have { li { (levelled(language, row)) } } }
                @for row in have.iter().filter(|row| row.is_indirect()) { p.soft lang="en" { (row.label) ": " (row.because) } }
            }
            @if !lack.is_empty() {
                h3 { (language.say("grow-lack")) }
                ul.ruled-list { @for row in &lack { li { (need(language, row)) } } }
            }
            @if !gap.nice.is_empty() {
                details {
                    summary { (language.say("grow-nice")) }
                    ul.ruled-list { @for row in &gap.nice { li { (need(language, row)) } } }
                }
            }
        }
    }
}

/// A need's label, with its level where that matters.
pub(crate) fn levelled(language: Language, row: &GapRow) -> Markup {
    html! { (row.label) @if has_levels(&row.skill) { " " small { "(" (level(language, row.level)) ")" } } }
}

fn need(language: Language, row: &GapRow) -> Markup {
    let (kind, name) = match row.state {
        _ if row.is_missing_licence() => ("care", "grow-licence"),
        State::Met => ("good", "grow-met"),
        State::Prove => ("care", "grow-prove"),
        State::Raise => ("care", "grow-raise"),
        State::Ask => ("none", "grow-ask"),
        State::Near => ("none", "grow-near"),
        State::New => ("none", "grow-new"),
    };
    html! {
        div.row-head {
            h4 {
                (row.label) @if has_levels(&row.skill) { " " small.soft { "(" (level(language, row.level)) ")" } }
                @if !row.or.is_empty() { " " small.soft { (language.with("grow-or", [("others", row.or.join(", ").into())])) } }
            }
            (tag(kind, &language.say(name)))
        }
        @if row.is_indirect() || row.is_missing_licence() { p.soft lang="en" { (row.because) } }
        @if row.state == State::Ask {
            form method="post" action="/badges/claim" {
                input type="hidden" name="skill" value=(row.skill);
                input type="hidden" name="level" value=(row.level.max(Level::MIN).get());
                button.slim { (language.say("grow-claim")) span.quiet { ": " (row.label) } }
            }
        }
    }
}

pub(crate) fn asked_for(language: Language, demand: &DemandReport) -> Markup {
    let mut rows: Vec<_> = demand.skills.iter().filter(|row| !row.held || row.opens > 0).collect();
    rows.sort_by_key(|row| std::cmp::Reverse((row.doors(), row.recognised, row.organisations)));
    if rows.is_empty() {
        return Markup::default();
    }
    html! {
        section.panel {
            h2 { (language.say("grow-most")) }
            ul.ruled-list {
                @for row in rows.iter().take(ASKED) {
                    li {
                        div.row-head {
                            h3 { (row.label) }
                            @if row.opens > 0 { (tag("good", &language.with("grow-opens", [("jobs", row.opens.into())]))) }
                        }
                        p.soft {
                            @match row.recognised {
                                Some(known) => { (language.with("jobs-wanted", [("all", row.organisations.into()), ("known", known.organisations.into())])) }
                                None => { (language.with("grow-wanted", [("jobs", row.organisations.into())])) }
                            }
                        }
                    }
                }
            }
        }
    }
}

/// A path, with `choices` of how it is found below it.
pub(crate) fn way(language: Language, path: &PathReport, choices: &Markup) -> Markup {
    let days = |days: u64| language.with("days", [("days", days.into())]);
    html! {
        section.panel {
            h2 { (language.say("grow-way")) }
            @if path.steps.is_empty() { p { (language.say("grow-way-none")) } } @else {
                p { (language.with("grow-way-sum", [("cost", cost(language, &path.cost).into()), ("days", days(path.days).into())])) }
                ol.ruled-list {
                    @for step in &path.steps {
                        li {
                            h3 { (shown(&step.title)) }
                            p {
                                @if let Some(provider) = &step.provider { (shown(provider)) ". " }
                                (cost(language, &step.cost)) ", " (days(step.days.into()))
                            }
                            @if !step.closes.is_empty() { p.soft { (language.with("grow-gives", [("skills", step.closes.join(", ").into())])) } }
                            // Schools write it, so it is a text and no link.
                            @if let Some(register) = &step.register { p.hint { (language.say("grow-register")) " " (shown(register)) } }
                        }
                    }
                }
            }
            @if !path.unoffered.is_empty() {
                p.note {
                    (language.say("grow-unoffered")) " "
                    (path.unoffered.iter().map(|row| row.label.as_str()).collect::<Vec<_>>().join(", "))
                }
            }
            @if !path.best { p.hint { (language.say("grow-way-unproven")) } }
            (choices)
        }
    }
}

/// A price.
pub(crate) fn cost(language: Language, cost: &Cost) -> String {
    if cost.amount == 0 { language.say("grow-free") } else { cost.to_string() }
}
