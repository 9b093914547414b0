//! What waits for the operator, the hub's health, and the checklist.

use knackmesh_protocol::{
    hub::{directory::Kind, rules::Safeguard},
    time::Timestamp,
};
use maud::{Markup, html};

use super::{
    Form, Language, Outcome, Page, Shown, Translate, cases, checklist, jobs, licences, organisations, trial,
};
use crate::{
    api::{
        CheckRow, State,
        admin::GetHealth,
        hub::{ConfirmClock, GetDesk},
        issuer::ListErasureRequests,
    },
    client::partial::Partial,
    page::{
        dates, frame,
        issuer::recipients,
        parts::{fault_message, tag},
    },
};

/// Rows of each kind that the overview shows.
const SHOWN: usize = 5;
/// The checks of `knack doctor` that an operator looks at. Others appear when they fail.
const HEALTH: [&str; 12] = [
    "mail",
    "alerts",
    "hub-backup",
    "hub-replica",
    "hub-log",
    "workspaces",
    "certificate",
    "https",
    "hub-disk",
    "disk",
    "turned-away",
    "phone-app",
];

pub(super) async fn show(page: Page, form: Form) -> Outcome {
    page.console().settle_time_zone(dates::zone_name().parse().ok()).await.or_log("the time zone");
    let (desk, postings) = (page.hub.call(GetDesk {}).await?, page.console().postings().await?);
    let held = postings.iter().filter(|one| one.awaits_approval).map(|one| jobs::row(&page, one)).collect();
    let queues = [
        ("console-key-requests", "/console/organisations", super::keys::rows(&page).await?),
        ("console-reports", "/console/reports", cases::rows(&page, &desk)),
        ("console-to-confirm", "/console/organisations", organisations::waiting(&page, &desk)),
        ("console-school-requests", "/console/organisations", organisations::school_requests(&page).await?),
        ("console-to-approve", "/console/jobs", held),
        ("console-to-check", "/console/licences", licences::rows(&page, &desk)),
        ("console-limits-reached", super::readers::PLACE, super::readers::rows(&page).await?),
        ("console-partners", super::partners::PLACE, super::partners::rows(&page).await?),
    ];
    let mut months = page.console().statistics().await?;
    let has_had_jobs = postings.iter().any(|one| one.is_hosted) || months.iter().any(|month| month.jobs > 0);
    let month = months.pop().unwrap_or_default();
    let (checks, recovered) = match page.hub.call(GetHealth {}).await? {
        Some(health) => (health.checks.clone(), health.recovered.filter(|_| health.is_healthy())),
        None => (page.hub.admin().doctor().await?.checks, None),
    };
    let status = page.hub.hub().status().await?;
    // Until then the trial has this button.
    let is_tested = !status.trial_lacks.contains(&Safeguard::Mail);
    let test_mail = html! {
        @if is_tested && page.console().settings()?.mail.is_some() { (trial::test_mail_button(&page, &form)) }
    };
    let facts = checklist::Facts {
        desk: &desk,
        checks: &checks,
        has_members: month.members > 0,
        has_had_jobs,
        is_mail_tested: is_tested,
        is_trial: !status.trial_lacks.is_empty(),
    };
    let checklist = checklist::section(&page, &facts, &test_mail).await?;
    let health = health(&page, checks, recovered, checklist.is_none().then_some(test_mail));
    let figures = [
        ("members", month.members.into()),
        ("visitors", month.visitors.into()),
        ("findable", status.series.into()),
        ("employers", desk.confirmed(Kind::Employer).into()),
        ("schools", desk.confirmed(Kind::School).into()),
        ("jobs", postings.iter().filter(|one| one.is_on_board).count().into()),
    ];
    let erasures = page.site.client().call(ListErasureRequests {}).await?.len();
    let queued: usize = queues.iter().map(|(.., rows)| rows.len()).sum();
    let questions = usize::from(status.clock_doubt().is_some()) + trial::tasks(&page, &status)?;
    let title = page.language.with("console-waiting", [("n", (queued + erasures + questions).into())]);
    let body = html! {
        div.row-head {
            p.soft { (page.language.with("console-figures", figures)) }
            a.button href="/console/invitations" { (page.say("console-invite")) }
        }
        @if status.clock_doubt().is_some() { (clock_question(&page)) }
        (crate::page::issuer::erasures::waiting(&page.site, page.language).await?)
        (recipients::stopped_codes(&page.site, page.language).await?)
        @if postings.is_empty() { (super::feeds::actions(&page).await?) } @else { (super::feeds::failures(&page).await?) }
        (super::roll::notices(&page, &form).await?)
        div.cols {
            div.pile {
                (trial::section(&page, &status, &form)?)
                @for (name, place, rows) in queues.iter().filter(|(.., rows)| !rows.is_empty()) {
                    section.box {
                        h2 { a href=(place) { (page.say(name)) } " " span.pill { (rows.len()) } }
                        ul.lines { @for row in rows.iter().take(SHOWN) { li { (row) } } }
                    }
                }
                (super::readers::question(&page, &desk))
                (super::licensing::question(&page, &desk))
                (checklist.unwrap_or_default())
            }
            div.pile { (health) (super::statistics::this_month(page.language, &month)) }
        }
    };
    page.screen(title, "/console", &form, body).await
}

/// The date that the operator reads, so that an old page confirms no later jump.
fn shown_date(page: &Page) -> Shown {
    let now = crate::clock::shown();
    let sentence = page.language.with("console-clock-now", [("day", page.language.day(now).into())]);
    Shown::new().fact("day", &Language::English.day(now), sentence)
}

fn clock_question(page: &Page) -> Markup {
    html! {
        section.box #clock {
            h2 { (page.say("doctor-hub-clock")) }
            form.pad method="post" action="/console/clock" {
                p { (page.language.with("console-clock", [("day", page.language.day(crate::clock::shown()).into())])) }
                (shown_date(page))
                button { (page.say("console-clock-confirm")) }
            }
        }
    }
}

pub(super) async fn confirm_clock(page: Page, mut form: Form) -> Outcome {
    form.check(&shown_date(&page));
    if !form.has_faults() {
        page.hub.call(ConfirmClock {}).await?;
    }
    show(page, form).await
}

fn health(
    page: &Page,
    mut checks: Vec<CheckRow>,
    recovered: Option<Timestamp>,
    test_mail: Option<Markup>,
) -> Markup {
    checks.retain(|one| {
        one.state == State::Wrong || (HEALTH.contains(&one.check.as_str()) && one.state != State::Skipped)
    });
    // The trial has a section of its own, which is never behind.
    checks.retain(|one| one.check != "hub-trial");
    checks.sort_by_key(|one| one.state == State::Good);
    html! {
        section.box #health {
            h2 { (page.say("console-health")) }
            ul.lines {
                @for one in &checks {
                    @let (name, is_good) = (fault_message(one), one.state == State::Good);
                    li.alarm[!is_good] {
                        div.grow {
                            b { (page.say(&if is_good { format!("{name}-good") } else { name.clone() })) }
                            @if !is_good {
                                small { (page.say(&format!("{name}-why"))) }
                                (frame::technical(page.language, Some(&format!("{}: {}", one.found, one.hint))))
                            }
                        }
                        @if is_good { (tag("good", "OK")) }
                    }
                }
            }
            @if let Some(at) = recovered {
                p.pad.soft { (page.language.with("console-recovered", [("day", page.language.day(at).into())])) }
            }
            (test_mail.unwrap_or_default())
        }
    }
}

pub(super) async fn test_mail(page: Page, mut form: Form) -> Outcome {
    let own = page.site.seat().map(|seat| seat.account.email.clone());
    match page.hub.hub().test_mail(&own.unwrap_or(page.console().settings()?.contact)).await {
        Ok(()) => form.sent.set("mailed", "yes"),
        Err(error) => form.error("", &error),
    }
    show(page, form).await
}
