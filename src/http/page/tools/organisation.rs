//! An organisation in numbers: a map, or two of them side by side.

use maud::{Markup, PreEscaped, html};

use super::{
    dates, growing, parts,
    sent::Sent,
    site::{Outcome, Screen, Site},
    words::Language,
};
use crate::{
    api::{Error, Exit},
    client::workforce::{Comparison, MapReport, WhatIfReport},
};

const PLACE: &str = "/organisation";
/// Rows of a map on the screen.
const ROWS: usize = 60;

/// Where maps are chosen.
pub(crate) fn show(language: Language) -> Outcome {
    screen(language, &html! {})
}

fn screen(language: Language, found: &Markup) -> Outcome {
    let title = language.say("menu-organisation");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("organisation-why")) } }
        (found)
        section.panel {
            form.flow method="post" action=(PLACE) enctype="multipart/form-data" {
                div.field {
                    label for="maps" { (language.say("organisation-maps")) }
                    input #maps type="file" name="maps" accept=".map" multiple required;
                }
                div.field {
                    label for="role" { (language.say("organisation-role")) }
                    input #role name="role" autocomplete="off";
                }
                div.field {
                    label for="people" { (language.say("organisation-people")) }
                    input #people name="people" type="number" min="1" max="100000" value="10";
                }
                button { (language.say("organisation-look")) }
            }
            p.soft { (language.say("organisation-how")) }
        }
    };
    Screen::of(title, PLACE, body)
}

/// Shows one map, or compares two.
pub(crate) async fn look(site: &Site, language: Language, sent: Sent) -> Outcome {
    let found = site.work(move |site| compared(site, language, &sent)).await??;
    screen(language, &found)
}

fn compared(site: &Site, language: Language, sent: &Sent) -> Result<Markup, Error> {
    let (client, vocabulary) = (site.client(), site.vocabulary());
    let maps = sent.files.iter().map(|file| client.workforce().read_map(&growing::input(file)?));
    let maps = maps.collect::<Result<Vec<_>, _>>()?;
    match maps.as_slice() {
        [one] => Ok(mapped(language, &MapReport::new(one.body(), vocabulary))),
        [first, second] => {
            let mut options = Comparison::default();
            if !sent.get("role").is_empty() {
                let role = client.jobs().role_for(sent.get("role"), vocabulary)?.role.role(vocabulary)?;
                options.planned.push((role, sent.parsed("people")?.unwrap_or(1)));
            }
            Ok(both(
                language,
                &client.workforce().compare([first.body(), second.body()], options, vocabulary)?,
            ))
        }
        _ => Err(Error::new(Exit::Usage, "one map is shown, or two are compared", "choose one or two files")),
    }
}

fn mapped(language: Language, report: &MapReport) -> Markup {
    let all = report.rows.iter().filter(|row| !row.group).count();
    html! {
        section.panel {
            h2 { (report.organisation.as_str()) }
            p { (language.with("organisation-counted", [("people", report.people.into()), ("day", dates::day(language, report.issued).into())])) }
            table.table {
                thead { tr { th { (language.say("organisation-skill")) } th { (language.say("organisation-level")) } th { (language.say("organisation-least")) } } }
                tbody {
                    @for row in report.rows.iter().filter(|row| !row.group).take(ROWS) {
                        tr { td { (row.label) } td data-name=(language.say("organisation-level")) { (parts::level(language, row.level)) } td data-name=(language.say("organisation-least")) { (row.people) } }
                    }
                }
            }
            @if all > ROWS { p.soft { (language.with("organisation-listed", [("listed", ROWS.into()), ("all", all.into())])) } }
            p.soft { (language.with("organisation-rounded", [("k", report.k.into())])) }
        }
    }
}

fn both(language: Language, report: &WhatIfReport) -> Markup {
    html! {
        section.panel {
            h2 { (language.with("organisation-common", [("percent", report.overlap_percent.into())])) }
            // Every text in the drawing is escaped where it is made.
            (PreEscaped(report.svg()))
            @if !report.lacking.is_empty() {
                h2 { (language.say("organisation-lacking")) }
                table.table {
                    thead { tr { th { (language.say("organisation-skill")) } th { (language.say("organisation-wanted")) } th { (language.say("organisation-least")) } th { (language.say("organisation-most")) } } }
                    tbody {
                        @for row in &report.lacking {
                            tr { td { (row.need) } td data-name=(language.say("organisation-wanted")) { (row.wanted) } td data-name=(language.say("organisation-least")) { (row.had) } td data-name=(language.say("organisation-most")) { (row.lacking) } }
                        }
                    }
                }
            }
        }
    }
}
