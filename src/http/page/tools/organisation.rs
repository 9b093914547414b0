//! An organisation in numbers: a map, or two of them side by side.

use knackmesh_protocol::text::shown;
use maud::{Markup, PreEscaped, html};

use super::{
    dates,
    form::Form,
    labels::{Labels, Wanted, picker},
    parts,
    site::{Outcome, Screen, Site},
    words::Language,
};
use crate::client::{
    jobs::Input,
    workforce::{Comparison, MapReport, WhatIfReport},
};

const PLACE: &str = "/organisation";
/// Rows of a map on the screen.
const ROWS: usize = 60;

/// Where maps are chosen.
pub(super) fn show(language: Language) -> Outcome {
    let mut form = Form::new(language);
    form.sent.set("people", "10");
    screen(&form, &Markup::default())
}

fn screen(form: &Form, found: &Markup) -> Outcome {
    let language = form.language;
    let title = language.say("tools-maps");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("maps-why")) } }
        (form.summary())
        (found)
        section.panel {
            form.flow method="post" action=(PLACE) enctype="multipart/form-data" {
                (parts::file_field(form, "maps", "maps-files", ".map", true))
                (picker(form, "role", "maps-role", Wanted::Occupation))
                (form.field("people", "maps-people").kind("number"))
                button.main-action { (language.say("maps-show")) }
            }
            p.soft { (language.say("maps-how")) }
        }
    };
    Screen::with_form(title, PLACE, form, body)
}

/// Shows one map, or compares two.
pub(super) async fn look(site: &Site, mut form: Form) -> Outcome {
    site.work(move |site| {
        let found = compared(site, &mut form).unwrap_or_default();
        screen(&form, &found)
    })
    .await?
}

/// `None` when the form has faults.
fn compared(site: &Site, form: &mut Form) -> Option<Markup> {
    let (client, vocabulary, language) = (site.client(), site.vocabulary(), form.language);
    let labels = Labels::new(site, language);
    let files = std::mem::take(&mut form.sent.files);
    let maps =
        files.iter().map(|file| client.workforce().read_map(&Input::new(shown(&file.name), &*file.bytes)?));
    let maps = maps.collect::<Result<Vec<_>, _>>().map_err(|error| form.error("maps", &error)).ok()?;
    let (first, second) = match maps.as_slice() {
        [one] => return Some(mapped(language, labels, &MapReport::new(one.body(), vocabulary))),
        [first, second] => (first.body(), second.body()),
        _ => {
            form.fault("maps", language.say("maps-one-or-two"));
            return None;
        }
    };
    let mut options = Comparison::default();
    if !form.sent.get("role").is_empty() {
        let occupation = labels.read(form, "role", Wanted::Occupation)?;
        let role = client
            .jobs()
            .role_for(&occupation.label, vocabulary)
            .and_then(|noted| Ok(noted.role.role(vocabulary)?));
        let role = role.map_err(|error| form.error("role", &error)).ok()?;
        let Ok(people @ (None | Some(1..))) = form.sent.parsed("people") else {
            form.fault("people", language.say("maps-people-invalid"));
            return None;
        };
        options.planned.push((role, people.unwrap_or(1)));
    }
    let report = client.workforce().compare([first, second], options, vocabulary);
    Some(both(language, &report.map_err(|error| form.error("", &error)).ok()?))
}

fn mapped(language: Language, labels: Labels<'_>, report: &MapReport) -> Markup {
    let all = report.rows.iter().filter(|row| !row.group).count();
    html! {
        section.panel {
            h2 { (report.organisation.as_str()) }
            p { (language.with("maps-counted", [("people", report.people.into()), ("day", dates::day(language, report.issued).into())])) }
            table.table {
                thead { tr { th { (language.say("maps-skill")) } th { (language.say("maps-level")) } th { (language.say("maps-least")) } } }
                tbody {
                    @for row in report.rows.iter().filter(|row| !row.group).take(ROWS) {
                        tr { td { (labels.named(&row.label)) } td data-name=(language.say("maps-level")) { (parts::level(language, row.level)) } td data-name=(language.say("maps-least")) { (row.people) } }
                    }
                }
            }
            @if all > ROWS { p.soft { (language.with("maps-listed", [("listed", ROWS.into()), ("all", all.into())])) } }
            p.soft { (language.with("maps-rounded", [("k", report.k.into())])) }
        }
    }
}

fn both(language: Language, report: &WhatIfReport) -> Markup {
    html! {
        section.panel {
            h2 { (language.with("maps-common", [("percent", report.overlap_percent.into())])) }
            // Every text in the drawing is escaped where it is made.
            (PreEscaped(report.svg()))
            @if !report.lacking.is_empty() {
                h2 { (language.say("maps-lacking")) }
                table.table {
                    thead { tr { th { (language.say("maps-skill")) } th { (language.say("maps-wanted")) } th { (language.say("maps-least")) } th { (language.say("maps-most")) } } }
                    tbody {
                        @for row in &report.lacking {
                            tr { td { (row.need) } td data-name=(language.say("maps-wanted")) { (row.wanted) } td data-name=(language.say("maps-least")) { (row.had) } td data-name=(language.say("maps-most")) { (row.lacking) } }
                        }
                    }
                }
            }
        }
    }
}
