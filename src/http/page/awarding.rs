//! Issuing from a table: what a badge says, who gets it, faults by row, one look at all of it, and only then signatures.

use std::{
    collections::VecDeque,
    sync::{Arc, Mutex, PoisonError},
};

use knackmesh_protocol::limits::{ISSUE_AT_ONCE_MAX, PAGE_BATCHES_MAX};
use maud::{Markup, html};

use super::{
    dates, parts,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::Language,
};
use crate::{
    api::{Error, Exit, IssueOrder},
    batch::{Batch, Fault, Table, Template},
    client::issuer::awards::{Awards, Repeat, SkipReason, Skipped, ask_some},
    clock::now,
    files::pack,
};

/// People who are listed before the badges are signed.
const LISTED: usize = 100;

/// A table that was found good.
#[derive(Debug)]
struct Prepared {
    number: u64,
    /// What the node is asked for, with the name of the file, and whether it was awarded before.
    orders: Vec<(IssueOrder, String, bool)>,
    skipped: Vec<Skipped>,
    /// How the table was read.
    notes: Vec<String>,
    /// The badges in one file, once they are signed.
    signed: Mutex<Option<Arc<Vec<u8>>>>,
}

/// The last tables.
#[derive(Debug, Default)]
pub(super) struct Tables(Mutex<VecDeque<Arc<Prepared>>>);

impl Tables {
    fn find(&self, number: u64) -> Option<Arc<Prepared>> {
        let tables = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        tables.iter().find(|table| table.number == number).cloned()
    }

    fn add(&self, orders: Vec<(IssueOrder, String, bool)>, skipped: Vec<Skipped>, notes: Vec<String>) -> u64 {
        let mut tables = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let number = tables.back().map_or(1, |last| last.number + 1);
        tables.push_back(Arc::new(Prepared { number, orders, skipped, notes, signed: Mutex::new(None) }));
        while tables.len() > PAGE_BATCHES_MAX {
            tables.pop_front();
        }
        number
    }
}

/// The template that a form stands for. Braces in it are braces: only the level can come from the table.
fn template(sent: &Sent, has_status: bool) -> Result<Template, Error> {
    let plain = |name: &str| sent.get(name).replace('{', "{{").replace('}', "}}");
    let mut written = toml::Table::new();
    for (key, value) in [
        ("achievement", plain("badge")),
        ("criteria", plain("criteria")),
        ("batch", sent.get("round").to_owned()),
    ] {
        if !value.is_empty() {
            written.insert(key.to_owned(), value.into());
        }
    }
    let level = match sent.get("level") {
        "table" => "{level}",
        level => level,
    };
    written.insert("level".to_owned(), level.into());
    let skill =
        if sent.get("skill").is_empty() { format!("credential:{}", plain("badge")) } else { plain("skill") };
    written.insert("skills".to_owned(), vec![toml::Value::from(skill)].into());
    if !["", "none"].contains(&sent.get("valid")) {
        written.insert("expires".to_owned(), sent.get("valid").into());
    }
    written.insert("status".to_owned(), (has_status && !sent.get("cancel").is_empty()).into());
    let wrong = |e: String| Error::new(Exit::Usage, e, "go back, and mend what is named");
    let text = toml::to_string(&written).map_err(|e| wrong(e.to_string()))?;
    Template::read(&text).map_err(|e| wrong(e.to_string()))
}

pub(super) fn show(site: &Site, language: Language) -> Outcome {
    let has_status = site.has_status_lists()?;
    let title = language.say("award");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("award-how")) } }
        form.flow method="post" action="/award" enctype="multipart/form-data" {
            fieldset {
                legend { (language.say("award-badge")) }
                div.panel {
                    div.field { label for="badge" { (language.say("award-name")) } input #badge name="badge" required; }
                    div.field {
                        label for="skill" { (language.say("award-skill")) }
                        input #skill name="skill" data-suggest="/suggest?people=1" autocomplete="off";
                    }
                    div.field { label for="criteria" { (language.say("award-criteria")) } input #criteria name="criteria"; }
                    div.line {
                        div.field {
                            label for="level" { (language.say("word-level")) }
                            select #level name="level" {
                                (parts::levels(language, 3))
                                option value="table" { (language.say("award-level-table")) }
                            }
                        }
                        div.field {
                            label for="valid" { (language.say("award-valid")) }
                            select #valid name="valid" {
                                option value="none" { (language.say("award-no-end")) }
                                @for years in [1u8, 2, 3, 5] { option value={ (years) "y" } { (language.with("years", [("years", years.into())])) } }
                            }
                        }
                        div.field {
                            label for="round" { (language.say("award-round")) }
                            input #round name="round" value="1" aria-describedby="round-hint";
                            span.hint #round-hint { (language.say("award-round-hint")) }
                        }
                    }
                    @if has_status {
                        label { input type="checkbox" name="cancel" value="1" checked; " " (language.say("award-cancel")) }
                        label { input type="checkbox" name="award-revoked" value="1"; " " (language.say("award-revoked")) }
                    } @else { p.hint { (language.say("award-no-cancel")) } }
                }
            }
            fieldset {
                legend { (language.say("award-people")) }
                div.drop {
                    strong { (language.say("award-drop")) }
                    span { (language.say("drop-or")) }
                    span.hint #kinds { (language.say("award-kinds")) }
                    input type="file" name="table" required accept=".csv,.xlsx,.ods,.xls" aria-label=(language.say("award-choose")) aria-describedby="kinds";
                    span role="status" {}
                }
            }
            button.main-action { (language.say("award-check")) }
        }
    };
    Screen::of(title, "/award", body)
}

/// Checks a table, and issues nothing.
pub(super) async fn check(mut site: &Site, language: Language, sent: Sent) -> Outcome {
    let template = template(&sent, site.has_status_lists()?)?;
    let Some(file) = sent.files.first() else {
        return Err(Error::new(Exit::Usage, "no table was chosen", "go back, and choose one"));
    };
    let bytes = file.bytes.clone();
    let read = move |_: &Site| {
        let wanted: Vec<&str> = template.columns().into_iter().collect();
        let table = Table::read(&bytes, &wanted, None).map_err(|fault| vec![fault])?;
        let (batch, rows, faults) = Batch::new(table, template, false, now());
        if faults.is_empty() { Ok((batch, rows)) } else { Err(faults) }
    };
    let (batch, rows) = match site.work(read).await? {
        Ok(good) => good,
        Err(faults) => return faulty(language, &faults),
    };
    let repeat = Repeat { reissue: false, award_revoked: !sent.get("award-revoked").is_empty() };
    let (awards, faults) = Awards::look(&mut site, &batch, &rows, repeat, drop).await?;
    if !faults.is_empty() {
        return faulty(language, &faults);
    }
    let orders = awards.granted.iter().map(|(row, award)| {
        (award.order(&batch, row), format!("{}-{}.json", row.line, row.stem), award.is_held)
    });
    let notes = batch.table().notes().iter().cloned().chain(awards.outdated()).collect();
    let number = site.tables().add(orders.collect(), awards.skipped, notes);
    Ok(Answer::Go(format!("/award/{number}")))
}

fn faulty(language: Language, faults: &[Fault]) -> Outcome {
    let title = language.with("award-faults", [("faults", faults.len().into())]);
    let body = html! {
        div.trouble role="alert" tabindex="-1" autofocus {
            h1 { (title) }
            p { (language.say("award-faults-why")) }
            ul {
                @for fault in faults {
                    li {
                        @if let Some(line) = fault.line { (language.with("award-row", [("row", line.into())])) ": " }
                        @if let Some(column) = &fault.column { (column) ": " }
                        span lang="en" { (fault.message) }
                    }
                }
            }
            a href="/award" { (language.say("award-again")) }
        }
    };
    Screen::of(language.with("trouble", [("what", title.clone().into())]), "/award", body)
}

/// A table that was found good: all of it, before and after it is signed.
pub(super) async fn look(site: &Site, language: Language, number: u64) -> Outcome {
    let Some(table) = site.tables().find(number) else { return Ok(Answer::Nothing) };
    let before = table.orders.iter().filter(|(.., before)| *before).count();
    let badges = table.orders.len() - before;
    let is_signed = table.signed.lock().unwrap_or_else(PoisonError::into_inner).is_some();
    let issuer = site.home().config()?.issuer;
    let by = match issuer.name.or(issuer.did.map(String::from)) {
        Some(name) => name,
        None => site.status().await?.did,
    };
    let title = match is_signed {
        true => language.with("award-done", [("badges", badges.into())]),
        false => language.with("award-ready", [("badges", badges.into())]),
    };
    let body = html! {
        @if is_signed {
            div.done role="status" {
                h1 { (title) }
                p { (language.say("award-done-why")) }
                p.actions {
                    a.button.main-action href={ "/award/" (number) "/badges.zip" } download="badges.zip" { (language.say("award-save")) }
                    a href="/awarded" { (language.say("menu-awarded")) }
                }
            }
        } @else {
            div.head { h1 { (title) } p { (language.say("award-ready-why")) } }
            @if let Some((first, ..)) = table.orders.first() { (reads(language, first, &by)) }
        }
        (parts::notes(&language.say("award-notes"), &table.notes))
        (skipped(language, &table.skipped))
        (people(language, &table))
        @if !is_signed && !table.orders.is_empty() {
            form method="post" action="/award/sign" {
                p.actions {
                    button.main-action name="number" value=(number) { (language.with("award-sign", [("badges", badges.into())])) }
                    a href="/award" { (language.say("award-not-yet")) }
                }
                p.hint { (language.say("award-sign-why")) }
            }
        }
        @if before > 0 { p.note { (language.with("award-before", [("badges", before.into())])) } }
    };
    Screen::of(title, "/award", body)
}

/// What whoever is shown the badge reads.
fn reads(language: Language, order: &IssueOrder, by: &str) -> Markup {
    let until = order.valid_for_ms.map(|ms| dates::day(language, now().plus_ms(ms)));
    let facts = [
        ("award-name", order.achievement.clone().unwrap_or_default()),
        ("award-by", order.issuer_name.clone().unwrap_or_else(|| by.to_owned())),
        ("award-skill", format!("{} ({})", order.skills.join(", "), parts::level(language, order.level))),
        ("award-criteria", order.criteria.clone().unwrap_or_default()),
        ("award-until", until.unwrap_or_else(|| language.say("award-no-end"))),
        ("award-cancel", language.say(if order.status { "yes" } else { "no" })),
    ];
    html! {
        div.split {
            section.shown aria-labelledby="reads" {
                h2 #reads { (language.say("award-reads")) }
                dl.facts.ruled {
                    @for (name, value) in facts.iter().filter(|(_, value)| !value.is_empty()) {
                        div { dt { (language.say(name)) } dd { (value) } }
                    }
                }
            }
            section.stays { h2 { (language.say("stays")) } p { (language.say("award-stays")) } }
        }
    }
}

fn skipped(language: Language, skipped: &[Skipped]) -> Markup {
    html! {
        @if !skipped.is_empty() {
            div.note {
                strong { (language.say("award-skipped")) }
                ul {
                    @for one in skipped {
                        li {
                            (language.with("award-row", [("row", one.line.into())])) ": " (one.person) ": "
                            (language.say(if one.reason == SkipReason::Suspended { "award-is-suspended" } else { "award-was-revoked" }))
                        }
                    }
                }
            }
        }
    }
}

fn people(language: Language, table: &Prepared) -> Markup {
    html! {
        section {
            h2 { (language.say("award-who")) }
            div.panel {
                table.table role="table" {
                    caption { (language.with("award-listed", [("all", table.orders.len().into()), ("listed", table.orders.len().min(LISTED).into())])) }
                    thead role="rowgroup" {
                        tr role="row" {
                            th scope="col" role="columnheader" { (language.say("award-person")) }
                            th scope="col" role="columnheader" { (language.say("word-level")) }
                            th scope="col" role="columnheader" { (language.say("award-state")) }
                        }
                    }
                    tbody role="rowgroup" {
                        @for (order, _, before) in table.orders.iter().take(LISTED) {
                            tr role="row" {
                                th scope="row" role="rowheader" { (who(order)) }
                                td role="cell" data-name=(language.say("word-level")) { (parts::level(language, order.level)) }
                                td role="cell" data-name=(language.say("award-state")) {
                                    (language.say(if *before { "award-had" } else { "award-new" }))
                                }
                            }
                        }
                    }
                }
            }
        }
    }
}

/// Whom a badge is for, as the issuer's own table calls them.
fn who(order: &IssueOrder) -> String {
    let known = order.registered.name.clone().or_else(|| order.registered.email.clone());
    known.or_else(|| order.to.as_ref().map(ToString::to_string)).unwrap_or_default()
}

/// Signs all badges of a table. Whoever has one of it already gets the same again, so that what was interrupted can be begun anew.
pub(super) async fn sign(mut site: &Site, sent: &Sent) -> Outcome {
    let number = sent.get("number").parse().unwrap_or_default();
    let Some(table) = site.tables().find(number) else { return Ok(Answer::Nothing) };
    let mut badges = Vec::new();
    for some in table.orders.chunks(ISSUE_AT_ONCE_MAX) {
        let orders = some.iter().map(|(order, ..)| order.clone()).collect();
        for ((order, name, _), issued) in some.iter().zip(ask_some(&mut site, orders, false).await?) {
            let issued = issued?;
            if issued.revoked {
                let message = format!("the badge of {} was revoked after the table was checked", who(order));
                return Err(Error::new(Exit::Refused, message, "check the table again"));
            }
            badges.push((name.clone(), issued.text));
        }
    }
    let packed = site.work(move |_| pack(&badges)).await?;
    let packed =
        packed.map_err(|e| Error::new(Exit::Failed, e.to_string(), "free some memory, and sign again"))?;
    *table.signed.lock().unwrap_or_else(PoisonError::into_inner) = Some(Arc::new(packed));
    Ok(Answer::Go(format!("/award/{number}")))
}

/// The badges of a table in one file.
pub(super) fn save(site: &Site, number: u64) -> Outcome {
    let signed = site
        .tables()
        .find(number)
        .and_then(|table| table.signed.lock().unwrap_or_else(PoisonError::into_inner).clone());
    Ok(signed.map_or(Answer::Nothing, |bytes| {
        Answer::File("application/zip", "badges.zip".to_owned(), bytes.to_vec())
    }))
}
