//! The member roll: its figures, the upload of a list, and the preview of what that changes.

use std::sync::Arc;

use knackmesh_protocol::vocabulary::licence;
use maud::{Markup, html};

use super::{Answer, Form, Outcome, Page, Translate, members};
use crate::{
    api::{Code, Error},
    batch::Expiry,
    client::{
        console::roll::{MEMBERSHIP, RollChange, RollOptions, RollPlan, RollRow, subject_label},
        lifetimes::last_day,
    },
    clock::now,
    page::{columns, parts, shown::Shown},
};

const PLACE: &str = "/console/members";
const ROWS_A_PAGE: usize = 100;
const DAY_MS: u64 = 86_400_000;

/// What became of an upload, and a warning of confirmations that lapse soon.
pub(super) async fn notices(page: &Page, form: &Form) -> Result<Markup, Error> {
    if page.site.seat().is_none() {
        return Ok(Markup::default());
    }
    let lapses = page.site.client().roll().await?.lapses().await?;
    let count: u64 = lapses.iter().map(|(_, count)| count).sum();
    Ok(html! {
        @if !form.sent.get("applied").is_empty() { p.done role="status" { (page.say("roll-applied")) } }
        @if !form.sent.get("lost").is_empty() { p.note.care { (page.say("roll-lost")) } }
        @if let Some((first, _)) = lapses.first() {
            p.note.care {
                (page.language.with("roll-lapsing", [("n", count.into()), ("day", last_day(page.language, *first).into())])) " "
                a href={ (PLACE) "#upload" } { (page.say("roll-lapsing-upload")) }
            }
        }
    })
}

/// The roll's part of the screen Members.
pub(super) async fn section(page: &Page, form: &Form) -> Result<Markup, Error> {
    if page.site.seat().is_none() {
        return Ok(Markup::default());
    }
    let (language, summary) = (page.language, page.site.client().roll().await?.summary().await?);
    // What was confirmed before comes first.
    let mut subjects: Vec<(String, String)> =
        licence::all().iter().map(|one| (one.id.to_string(), one.label.clone())).collect();
    subjects.push((MEMBERSHIP.to_owned(), page.say("roll-no-licence")));
    subjects.sort_by_cached_key(|(id, label)| {
        (summary.totals.iter().all(|(used, _)| used != id), id != MEMBERSHIP, label.clone())
    });
    subjects.insert(0, (String::new(), page.say("licence-choose")));
    let is_trial = !page.hub.hub().status().await?.trial_lacks.is_empty();
    let years = [1_u8, 2, 3, 5]
        .map(|years| (years.to_string(), language.with("roll-at-most", [("n", years.into())])));
    let graces = [summary.grace_days]
        .into_iter()
        .chain([0, 14, 30, 60, 90, 180].into_iter().filter(|days| *days != summary.grace_days));
    let graces = graces.map(|days| (days.to_string(), language.with("roll-days", [("n", days.into())])));
    Ok(html! {
        @if !summary.totals.is_empty() {
            section.box {
                h2 { (page.say("roll-heading")) }
                ul.lines {
                    @for (subject, [confirmed, collected, ended, due]) in &summary.totals {
                        li {
                            p.grow {
                                b { (subject_label(subject, language)) }
                                small {
                                    (language.with("roll-totals", [("confirmed", confirmed.into()), ("collected", collected.into()), ("ended", ended.into())]))
                                    @if *due > 0 { " · " (language.with("roll-due", [("n", due.into())])) }
                                }
                            }
                        }
                    }
                }
                p.pad { a href="/recipients" { (page.say("roll-recipients")) } }
            }
        }
        section.box #upload {
            h2 { (page.say("console-import")) }
            form.pad.flow method="post" action={ (PLACE) "/list" } enctype="multipart/form-data" {
                @if is_trial { p.note.care { (page.say("error-hub-trial-list")) " " a href="/console#trial" { (page.say("console-trial-show")) } } }
                p { (page.say("console-import-how")) }
                (form.field("licence", "licence-which").options(subjects).required())
                (form.field("list", "console-import-file").kind("file").hint("console-import-hint").required())
                (form.field("years", "roll-valid").options([(String::new(), page.say("roll-as-listed"))].into_iter().chain(years)))
                (form.field("grace", "roll-grace").hint("roll-grace-hint").options(graces))
                button.main-action { (page.say("certs-preview")) }
            }
        }
    })
}

pub(super) async fn upload(page: Page, mut form: Form) -> Outcome {
    let subject = form.required("licence").to_owned();
    let file =
        form.sent.files.iter().find(|file| file.field == "list").map(|file| Arc::from(&file.bytes[..]));
    let (Some(file), false, true) = (file, subject.is_empty(), page.site.seat().is_some()) else {
        return members::show(page, form).await;
    };
    let options = RollOptions {
        licence: if subject == MEMBERSHIP { None } else { form.sent.parsed("licence")? },
        expiry: form.sent.parsed::<u8>("years")?.map(|years| Expiry::years(years.max(1).into())),
        grace_days: form.sent.parsed("grace")?,
        ..RollOptions::default()
    };
    match preview(&page, file, options).await {
        Ok(number) => Ok(Answer::Go(format!("{PLACE}/list/{number}"))),
        Err(error) => {
            form.error("list", &error);
            members::show(page, form).await
        }
    }
}

/// Each preview has its own address, so that a button applies exactly what its page showed.
async fn preview(page: &Page, file: Arc<[u8]>, options: RollOptions) -> Result<u64, Error> {
    let _turn = match page.site.seat() {
        Some(seat) => Some(seat.place.heavy_turn().await),
        None => None,
    };
    let (plan, kept) =
        (page.site.client().roll().await?.preview(file, options).await?, &page.site.tables().rolls);
    let mut number = now().unix_ms();
    while kept.find(number).is_some() {
        number += 1;
    }
    kept.put(number, plan);
    Ok(number)
}

fn shown(page: &Page, revision: u64) -> Shown {
    Shown::new().fact("roll", &revision, page.say("error-roll-changed"))
}

/// Previews are kept in memory, and for a day: their dates are compared with the time when they were made.
fn find(page: &Page, number: u64) -> Option<Arc<RollPlan>> {
    page.site.tables().rolls.find(number).filter(|_| now().unix_ms() < number + DAY_MS)
}

fn lost() -> Outcome {
    Ok(Answer::Go(format!("{PLACE}?lost=1")))
}

pub(super) async fn show(page: Page, number: u64, form: Form) -> Outcome {
    let Some(plan) = find(&page, number) else { return lost() };
    let (language, here) = (page.language, format!("{PLACE}/list/{number}"));
    let intro = html! {
        p { b { (subject_label(plan.options.subject(), language)) } ". " (page.say("roll-not-yet")) }
    };
    let questions = html! {
        form.class-list method="post" action=(here) {
            (shown(&page, plan.revision))
            (columns::panel(language, "", &plan.reading, &plan.options.choices))
            @if plan.question.is_some() { p.actions { button.main-action { (page.say("roll-continue")) } } }
        }
    };
    if plan.question.is_some() {
        return page.screen(page.say("roll-questions"), PLACE, &form, html! { (intro) (questions) }).await;
    }
    let counted = |change: RollChange| {
        language.with(&format!("roll-count-{}", change.name()), [("n", plan.count(change).into())])
    };
    let main = [
        RollChange::New,
        RollChange::Renewed,
        RollChange::Changed,
        RollChange::Ended,
        RollChange::Missing,
        RollChange::Unsure,
    ];
    let title =
        Vec::from_iter(main.into_iter().filter(|change| plan.count(*change) > 0).map(counted)).join(", ");
    let body = html! {
        (intro)
        details { summary { (page.say("roll-answers")) } (questions) (parts::notes(&page.say("award-notes"), &plan.notes)) }
        form.class-list method="post" action=(here) {
            (shown(&page, plan.revision))
            (decision(&page, &plan, &here))
            p.actions #counts {
                @for change in plan.counts.keys() {
                    a href={ (here) "?from=" (plan.rows.partition_point(|row| row.change < *change)) "#people" } { (counted(*change)) }
                }
            }
            (people(&page, &plan, &here, form.sent.parsed("from")?.unwrap_or(0)))
        }
    };
    page.screen(if title.is_empty() { page.say("roll-no-change") } else { title }, PLACE, &form, body).await
}

/// The button, and whether the list is complete. That has no default.
fn decision(page: &Page, plan: &RollPlan, here: &str) -> Markup {
    let (missing, unsure) = (plan.count(RollChange::Missing), plan.count(RollChange::Unsure));
    let counted = |id: &str, count: usize| page.language.with(id, [("n", count.into())]);
    html! {
        div.box {
            div.pad.flow {
                @if unsure > 0 { p.note.care { a href={ (here) "#people" } { (counted("roll-unsure-first", unsure)) } } }
                @if missing > 0 {
                    fieldset #complete {
                        legend { (counted("roll-complete", missing)) }
                        @for answer in ["yes", "no"] {
                            label.pick { input type="radio" name="complete" value=(answer) required; (page.say(&format!("roll-complete-{answer}"))) }
                        }
                    }
                }
                p { @if plan.sends_mail || plan.mails == 0 { (counted("roll-mails", plan.mails)) } @else { (page.say("roll-no-relay")) } }
                p.actions {
                    button.main-action[unsure == 0] name="do" value="apply" { (page.say("roll-apply")) }
                    a href=(PLACE) { (page.say("award-not-yet")) }
                }
            }
        }
    }
}

fn people(page: &Page, plan: &RollPlan, here: &str, from: usize) -> Markup {
    let all = plan.rows.len();
    let (from, end) = (from.min(all), from.saturating_add(ROWS_A_PAGE).min(all));
    let rows = &plan.rows[from..end];
    html! {
        div.panel #people {
            table.table role="table" {
                caption { (page.language.with("certs-range", [("from", (from + 1).into()), ("to", end.into()), ("all", all.into())])) }
                thead role="rowgroup" {
                    tr role="row" { @for head in ["certs-name", "roll-change", "roll-until", "certs-row"] { th scope="col" role="columnheader" { (page.say(head)) } } }
                }
                tbody role="rowgroup" { @for one in rows { (person(page, one)) } }
            }
            p.actions {
                @if rows.iter().any(|one| matches!(one.change, RollChange::Unsure | RollChange::Revoked)) {
                    button.main-action[plan.count(RollChange::Unsure) > 0] name="do" value="answer" formnovalidate { (page.say("roll-save-answers")) }
                }
                @if from > 0 { a href={ (here) "?from=" (from.saturating_sub(ROWS_A_PAGE)) "#people" } { (page.say("certs-previous")) } }
                @if end < all { a href={ (here) "?from=" (end) "#people" } { (page.say("certs-next")) } }
            }
        }
    }
}

fn person(page: &Page, one: &RollRow) -> Markup {
    let (member, language) = (&one.member, page.language);
    let email = if member.email.is_empty() { page.say("certs-no-email") } else { member.email.clone() };
    let details = Vec::from_iter(
        [&email, &member.number, &member.grade]
            .map(String::as_str)
            .into_iter()
            .filter(|text| !text.is_empty()),
    );
    let tone = match one.change {
        RollChange::Unchanged | RollChange::Expired | RollChange::Excluded => "none",
        _ if one.is_confirmed() => "good",
        _ => "care",
    };
    let answer = |kind: &str, value: &str, label: &str| {
        html! { label.pick { input type=(kind) name={ "row-" (one.row.unwrap_or(0)) } value=(value); span { (page.say(label)) span.quiet { ": " (member.name) } } } }
    };
    let before =
        |text: String| html! { small.recipient-email { (page.say("roll-before")) " " bdi { (text) } } };
    html! {
        tr role="row" {
            th scope="row" role="rowheader" { bdi { (member.name) } " " small.recipient-email { (details.join(" · ")) } }
            td role="cell" data-name=(page.say("roll-change")) {
                (parts::tag(tone, &page.say(&format!("roll-is-{}", one.change.name())))) " "
                @if let Some(earlier) = one.earlier() { (before(earlier)) }
                @if let Some(old) = one.before.as_ref().filter(|old| one.is_confirmed() && !old.grade.is_empty() && old.grade != member.grade) { (before(old.grade.clone())) }
                @if one.change == RollChange::Unsure { (answer("radio", "same", "roll-same")) (answer("radio", "as_new", "roll-other")) }
                @if one.change == RollChange::Revoked { (answer("checkbox", "as_new", "roll-as-new")) }
            }
            td role="cell" data-name=(page.say("roll-until")) {
                @if let Some(day) = one.until().map(|until| last_day(language, until)) {
                    (day) " "
                    @if let Some(old) = one.before.as_ref().map(|old| last_day(language, old.until)).filter(|old| *old != day) { (before(old)) }
                }
            }
            td role="cell" data-name=(page.say("certs-row")) { @if let Some(row) = one.row { (row) } }
        }
    }
}

/// Applies a preview, or makes another with new answers.
pub(super) async fn save(page: Page, number: u64, mut form: Form) -> Outcome {
    let Some(plan) = find(&page, number) else { return lost() };
    let (mut options, roll) = (plan.options.clone(), page.site.client().roll().await?);
    form.check(&shown(&page, roll.summary().await?.revision));
    // Answers change the preview, which is then shown before it is applied.
    match if form.sent.prefixed("row-").next().is_some() { "answer" } else { form.sent.get("do") } {
        "apply" if form.has_faults() => {}
        "apply" if plan.count(RollChange::Missing) > 0 && form.sent.get("complete").is_empty() => {
            form.fault("complete", page.say("roll-complete-open"));
            return show(page, number, form).await;
        }
        "apply" => {
            let is_complete = form.sent.get("complete") == "yes";
            match roll.apply(&plan, is_complete, page.language).await {
                Err(error) if error.code == Code::ROLL_CHANGED => form.error("", &error),
                applied => return applied.map(|()| Answer::Go(format!("{PLACE}?applied=1"))),
            }
        }
        "answer" => {
            for (row, answer) in form.sent.prefixed("row-") {
                let rows = if answer == "same" { &mut options.same } else { &mut options.as_new };
                rows.extend(row.parse::<u64>());
            }
        }
        _ => {
            options.choices = columns::choices(page.site.client(), &form.sent).await?;
            // Other columns may pair other people.
            (options.same, options.as_new) = Default::default();
        }
    }
    match preview(&page, plan.file.clone(), options).await {
        Ok(number) if form.has_faults() => show(page, number, form).await,
        Ok(number) => Ok(Answer::Go(format!("{PLACE}/list/{number}"))),
        Err(error) => {
            form.error("", &error);
            show(page, number, form).await
        }
    }
}
