//! Members' licences that wait for a person to look at them.

use axum::{http::header, response::IntoResponse};
use knackmesh_protocol::{hub::cases::Decision, text::shown, time::Timestamp};
use maud::{Markup, html};

use super::{Answer, Form, Outcome, Page, Question, Shown, Translate, concluded, part, quoted, shown_case};
use crate::{
    api::{
        Code, Error, VerificationReport,
        hub::{GetAppearance, GetDesk, ListBadgeIssuers},
    },
    batch::Expiry,
    client::{
        console::{CaseKind, Desk, LicenceFile, Method, Obstacle},
        issuer::PickupState,
        partial::Partial,
        trust::Examined,
    },
    clock::{now, zone},
    page::{access::Access, dates, frame, parts},
};

const PLACE: &str = "/console/licences";
const ISSUERS: &str = "/console/badge-issuers";
const YEARS: [u32; 4] = [1, 2, 3, 5];

pub(super) fn rows(page: &Page, desk: &Desk) -> Vec<Markup> {
    let checks = desk.cases.iter().filter(|case| case.kind == CaseKind::Licence);
    let row = |case: &crate::client::console::CaseRow| {
        let until =
            dates::day(page.language, case.at.plus_ms(knackmesh_protocol::limits::LICENCE_CHECK_TTL_MS));
        let title = page.language.with("console-check", [("n", case.number.into())]);
        page.row(
            &title,
            html! { (page.language.with("console-deleted-on", [("day", until.into())])) },
            Some(case.at),
            &format!("{PLACE}/{}", case.number),
        )
    };
    checks.map(row).collect()
}

pub(super) async fn list(page: Page, form: Form) -> Outcome {
    let (rows, more) = part(&page, rows(&page, &page.hub.call(GetDesk {}).await?), &form.sent, PLACE);
    let issuers = issuers(&page, &form).await?;
    let body = html! {
        @if !form.sent.get("accepted").is_empty() { p.note role="status" { (page.say("console-badge-accepted")) } }
        (page.list(("console-to-check", "console-no-checks"), rows)) (more) (issuers)
    };
    page.screen(page.say("console-licences"), PLACE, &form, body).await
}

async fn issuers(page: &Page, form: &Form) -> Result<Markup, Error> {
    let (all, may_change) = (page.hub.call(ListBadgeIssuers {}).await?, page.site.allows(Access::Owner));
    Ok(html! {
        section.box {
            h2 { (page.say("console-badge-issuers")) }
            p.soft.pad { (page.say("console-badge-issuers-what")) }
            @if !all.is_empty() {
                ul.lines { @for one in &all { li {
                    p.grow { b { bdi { (one.name) } } small { (one.id) } }
                    @if may_change {
                        form method="post" action={ (ISSUERS) "/remove" } { (shown_issuer(page, true)) button.slim name="remove" value=(one.id) { (page.say("profile-remove")) span.quiet { ": " (one.name) } } }
                    }
                } } }
            }
            @if may_change {
                form.pad.flow method="post" action=(ISSUERS) {
                    (form.field("url", "console-badge-url").hint("console-badge-url-hint").kind("url").required())
                    button { (page.say("console-badge-accept")) }
                }
            }
        }
    })
}

pub(super) async fn accept_issuer(page: Page, mut form: Form) -> Outcome {
    let (trust, sent) = (page.hub.trust(), &form.sent);
    let accepted = async {
        if let Some(number) = sent.parsed("case")? {
            return page.console().accept_issuer_of(number).await.map(drop);
        }
        trust.set_badge_issuer(&trust.find_badge_issuer(sent.get("url")).await?, true, &page.by).await
    };
    match accepted.await {
        Ok(()) => return Ok(Answer::Go(format!("{PLACE}?accepted=yes"))),
        Err(error) if error.code == Code::BADGE_LINK => {
            form.fault("url", page.say("console-badge-url-wrong"))
        }
        Err(error) => form.error("url", &error),
    }
    list(page, form).await
}

fn shown_issuer(page: &Page, is_accepted: bool) -> Shown {
    Shown::new().fact("accepted", &is_accepted, page.say("console-badge-gone"))
}

pub(super) async fn remove_issuer(page: Page, mut form: Form) -> Outcome {
    let issuer =
        page.hub.call(ListBadgeIssuers {}).await?.into_iter().find(|one| one.id == form.sent.get("remove"));
    form.check(&shown_issuer(&page, issuer.is_some()));
    let Some(issuer) = issuer else { return list(page, form).await };
    let result = page.language.with("console-badge-remove-result", [("name", issuer.name.as_str().into())]);
    let question = Question::new(page.say("console-badge-remove-title"), result, page.say("profile-remove"));
    if let Some(asked) = question.ask(page.language, &form.sent, PLACE) {
        return asked;
    }
    page.hub.trust().set_badge_issuer(&issuer, false, &page.by).await?;
    Ok(Answer::Go(PLACE.to_owned()))
}

/// For how long a confirmation holds.
pub(super) fn validity(form: &Form) -> Markup {
    let years =
        YEARS.map(|years| (years.to_string(), form.language.with("certs-years", [("years", years.into())])));
    html! { (form.field("years", "console-valid").options(years)) }
}

pub(super) fn until(form: &Form) -> Timestamp {
    let years = form.sent.get("years").parse().ok().filter(|years| YEARS.contains(years));
    Expiry::years(years.unwrap_or(1)).end(zone().local(now())).instant
}

fn is_visitor(file: &LicenceFile) -> bool {
    file.requester.as_ref().is_some_and(|one| one.is_visitor)
}

async fn evidence(page: &Page, number: u64, file: &LicenceFile) -> Result<Markup, Error> {
    let (language, register) = (page.language, page.hub.call(GetAppearance {}).await?.register);
    let before = page.console().confirmed_before(file).await?;
    let is_unknown = !file.check.number.is_empty() && !page.console().knows_sender(file).await?;
    let examined = page.console().examine_if_badge(file).await.or_log("a badge").flatten();
    // A bundle, or a credential without an achievement.
    let badge = if file.has_badge() && examined.is_none() {
        Some(page.console().verify_badge(file).await)
    } else {
        None
    };
    Ok(html! {
        @if is_unknown { p.note.care { (page.say("console-sender-unknown")) } }
        @if file.name_differs() { p.note.care { (page.say("badge-other-name")) } }
        dl.known {
            @for whom in file.recipient().iter().chain(examined.iter().flat_map(|badge| &badge.addresses)) {
                dt { (page.say("console-badge-recipient")) } dd { bdi { (whom) } }
            }
            dt { (page.say(if file.has_badge() { "console-badge-typed" } else { "licence-name" })) } dd { bdi { (shown(&file.check.name)) } }
            @if !file.check.number.is_empty() { dt { (page.say("licence-number")) } dd { bdi { (shown(&file.check.number)) } } }
        }
        @if !before.is_empty() {
            div.note.care {
                strong { (page.say("console-before")) }
                ul { @for (row, is_same) in before.iter().take(super::AT_ONCE) { li {
                    (page.say(if *is_same { "console-same-number" } else { "console-same-name" })) ": "
                    bdi { (row.name) } ", " (row.achievement) ", " (language.calendar_day(row.awarded.day())) ". "
                    (page.say(match &row.holder {
                        _ if row.state == PickupState::Revoked => "console-before-revoked",
                        Some(holder) if *holder == file.holder => "console-before-own",
                        Some(_) => "console-before-other",
                        None => "console-before-waiting",
                    }))
                } } }
            }
        }
        @if !register.is_empty() { p { a href=(register) target="_blank" rel="noreferrer" { (page.say("console-open-register")) } } }
        @if file.has_photo() { img.document src={ (PLACE) "/" (number) "/photo" } alt=(page.say("licence-file")); }
        @if let Some(badge) = &examined {
            p { b { (badge.checks.credential) } ", " bdi { (badge.issuer.name) } " " code { (badge.issuer.id) } }
            (parts::checks(language, &badge.checks, false, badge.until))
            @if !badge.obstacles.contains(&Obstacle::Address) { p { (parts::tag("good", &page.say("console-badge-hers"))) } }
            @for obstacle in &badge.obstacles { p.note.care { (obstacle.sentence(language)) } }
            @if badge.can_accept_issuer() && page.site.allows(Access::Owner) {
                form.flow method="post" action=(ISSUERS) {
                    p.small { (page.say("console-badge-issuers-what")) }
                    button name="case" value=(number) { (page.say("console-badge-accept")) }
                }
            }
        }
        @match badge {
            Some(Ok(report)) => {
                @for one in &report.documents {
                    @if let Examined::Report { report: VerificationReport::Document(report), .. } = one {
                        p { b { (report.checks.credential) } ", " code { (report.checks.issuer) } }
                        (parts::checks(language, &report.checks, false, None))
                    } @else { p { (parts::tag("bad", &page.say("verdict-unverified"))) } }
                }
            }
            Some(Err(error)) => { (frame::fault(language, &error)) }
            None => {}
        }
    })
}

pub(super) async fn show(page: Page, number: u64, form: Form) -> Outcome {
    let case = page.console().case(number).await?.row;
    match &case.closed {
        _ if case.kind != CaseKind::Licence => return Ok(Answer::Nothing),
        Some((_, decision)) => return show_decided(page, number, decision, form).await,
        None => {}
    }
    let (language, opened) = (page.language, page.console().licence(number).await);
    let is_offered = |method: Method, file: &LicenceFile, is_known: bool| match method {
        Method::Register => is_known && !file.check.number.is_empty(),
        Method::Photo => file.has_photo(),
        Method::Badge => file.has_badge(),
        Method::Person => true,
        Method::Members | Method::Address => false,
    };
    let (title, shown, actions, fields): (_, _, &[&str], _) = match &opened {
        Ok(file) => {
            let is_known = page.console().knows_sender(file).await?;
            let offered = Method::ALL.into_iter().filter(|(method, _)| is_offered(*method, file, is_known));
            let mut methods = Vec::from_iter(
                offered.map(|(_, name)| (name.to_owned(), page.say(&format!("console-method-{name}")))),
            );
            // That an ID document was seen is never preselected.
            if methods.len() == 1 {
                methods.insert(0, (String::new(), page.say("console-method-none")));
            }
            let fields = html! {
                (form.field("method", "console-method").options(methods))
                @if Method::ALL.iter().any(|(one, _)| !one.checks_holder() && is_offered(*one, file, is_known)) {
                    p.small { (page.say("console-method-unchecked")) }
                }
                (validity(&form))
            };
            (file.label.clone(), evidence(&page, number, file).await?, &["accept", "refuse"], fields)
        }
        Err(error) => {
            (page.say("console-licences"), frame::fault(language, error), &["refuse"], Markup::default())
        }
    };
    let heading = if opened.as_ref().is_ok_and(is_visitor) { "console-sent-visitor" } else { "console-sent" };
    let body = html! {
        div.cols {
            section.box { h2 { (page.say(heading)) } div.pad.flow { (shown) p.soft { (page.say("console-sent-deleted")) } } }
            (page.decision(&form, &format!("{PLACE}/{number}"), actions, html! { (shown_case(&page, &case)) (fields) }))
        }
    };
    page.screen(title, PLACE, &form, body).await
}

async fn show_decided(page: Page, number: u64, decision: &Decision, form: Form) -> Outcome {
    let body = html! {
        section.box {
            h2 { (page.say(&format!("console-did-{}", decision.outcome.name()))) }
            div.pad.flow { p.soft { (dates::moment(page.language, decision.at)) } (quoted(&decision.reason)) }
        }
    };
    page.screen(page.language.with("console-check", [("n", number.into())]), PLACE, &form, body).await
}

pub(super) async fn photo(page: Page, number: u64, _: Form) -> Outcome {
    let file = page.console().licence(number).await?;
    let jpeg = page.site.work(move |_| file.photo()).await??;
    Ok(Answer::Response(
        ([(header::CONTENT_TYPE, "image/jpeg"), (header::CACHE_CONTROL, "no-store")], jpeg).into_response(),
    ))
}

pub(super) async fn decide(page: Page, number: u64, mut form: Form) -> Outcome {
    form.check(&shown_case(&page, &page.console().case(number).await?.row));
    if form.has_faults() {
        return show(page, number, form).await;
    }
    let decided = match (form.sent.get("do"), Method::named(form.sent.get("method"))) {
        ("accept", Some(method)) => {
            page.console().confirm_licence(number, method, until(&form), page.language).await
        }
        ("accept", None) => {
            form.fault("method", page.say("console-method-needed"));
            return show(page, number, form).await;
        }
        ("refuse", _) => page.console().decline_licence(number, form.sent.get("reason")).await,
        _ => return Ok(Answer::Nothing),
    };
    match concluded(decided, PLACE, &mut form) {
        Some(answer) => Ok(answer),
        None => show(page, number, form).await,
    }
}
