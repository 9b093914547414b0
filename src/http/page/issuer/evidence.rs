//! Certificates from uploaded reports and tables of results. Uploads stay in memory.
//!
//! A draft never changes, so a tick confirms what its screen showed. No count and no level is taken from a form.

pub(super) mod marks;
pub(super) mod review;

use std::sync::Arc;

use maud::html;

use super::{
    columns,
    form::Form,
    parts,
    sent::{Sent, Upload},
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{Error, table::TableChoices},
    client::readers::evidence::{AmbiguousDate, ClassResults, Learner, Scan},
    files::date::Order,
};

const PLACE: &str = "/work-evidence";
/// The answers about a date such as `03/04/2026`. Each names its message too.
const ORDERS: [(&str, Order); 2] =
    [("evidence-month-first", Order::MonthFirst), ("evidence-day-first", Order::DayFirst)];

/// What an upload shows.
#[derive(Debug, Default)]
pub(super) struct Draft {
    people: Vec<Learner>,
    table: Option<Arc<Table>>,
    /// The form with the table's pass marks.
    marks: Sent,
}

#[derive(Debug)]
struct Table {
    file: Upload,
    choices: TableChoices,
    /// The order of day and month, if the issuer was asked for it.
    order: Option<Order>,
    results: ClassResults,
}

impl Draft {
    /// Reads a table by the choices of columns in a form.
    async fn of_table(site: &Site, file: Upload, sent: &Sent, order: Option<Order>) -> Result<Draft, Error> {
        let choices = columns::choices(site.client(), sent).await?;
        let table = site
            .work(move |_| {
                ClassResults::read(&file.name, &file.bytes, &choices).map(|mut results| {
                    results.order = order.or(results.order);
                    Table { file, choices, order, results }
                })
            })
            .await??;
        site.client().remember_columns(&table.results.reading).await?;
        Ok(Draft { table: Some(Arc::new(table)), ..Draft::default() })
    }

    /// Keeps it, and leads to its next screen.
    fn open(self, site: &Site) -> Outcome {
        let (number, step) = (site.tables().new_number(), if self.people.is_empty() { "/marks" } else { "" });
        site.tables().evidence.put(number, self);
        Ok(Answer::Go(format!("{PLACE}/{number}{step}")))
    }
}

pub(super) fn begin(site: &Site, form: &Form) -> Outcome {
    let language = form.language;
    let title = language.say("tools-evidence");
    let kinds = [
        ("reports", "evidence-reports", "evidence-reports-hint", "evidence-reports-read"),
        ("table", "evidence-table", "evidence-table-hint", "evidence-table-read"),
    ];
    let body = html! {
        div.head { h1 { (title) } p { (language.say("evidence-upload-how")) } }
        (form.summary())
        @for (field, label, hint, button) in kinds {
            form.panel.class-form method="post" action=(PLACE) enctype="multipart/form-data" {
                (parts::file_field(form, field, label, "", field == "reports"))
                p.hint { (language.say(hint)) }
                p.actions { button { (language.say(button)) } }
            }
        }
        @if site.seat().is_none() { p.small { a href="/evidence" { (language.say("evidence-by-folder")) } } }
    };
    Screen::with_form(title, PLACE, form, body)
}

pub(super) async fn upload(site: &Site, mut form: Form) -> Outcome {
    let order = ORDERS.iter().find(|(name, _)| *name == form.sent.get("order")).map(|(_, order)| *order);
    if form.sent.files.is_empty() && order.is_some() {
        site.tables().keep_files(&mut form.sent);
    }
    let files = form.sent.files.clone();
    match files.first().cloned() {
        None if order.is_some() => return lost(site, form.language),
        None => form.fault("", form.language.say("evidence-no-file")),
        Some(file) if file.field == "table" => {
            match Draft::of_table(site, file, &Sent::default(), order).await {
                Ok(draft) => {
                    return match draft.table.as_ref().and_then(|table| table.results.ambiguous_date()) {
                        Some(date) => ask_order(site, form, date),
                        None => draft.open(site),
                    };
                }
                Err(error) => form.error("table", &error),
            }
        }
        Some(_) => {
            let read = move |site: &Site| {
                let files = Vec::from_iter(files.iter().map(|file| (file.name.as_str(), &file.bytes[..])));
                Scan::of_reports(&files, order, site.vocabulary())
            };
            return match site.work(read).await? {
                Ok(scan) => Draft { people: vec![Learner::from(scan)], ..Draft::default() }.open(site),
                Err(date) => ask_order(site, form, date),
            };
        }
    }
    begin(site, &form)
}

/// Keeps the form's files, and asks how their dates are written.
fn ask_order(site: &Site, mut form: Form, date: AmbiguousDate) -> Outcome {
    site.tables().keep_files(&mut form.sent);
    let (language, title) = (form.language, form.language.say("evidence-order"));
    let body = html! {
        div.head { h1 { (title) } p { (language.say("evidence-order-why")) } }
        form.panel method="post" action=(PLACE) {
            input type="hidden" name="upload" value=(form.sent.get("upload"));
            p.actions {
                @for (name, order) in ORDERS {
                    button name="order" value=(name) { (language.with(name, [("day", language.date(&date.day(order)).into())])) }
                }
            }
        }
    };
    Screen::of(title, PLACE, body)
}

/// After a restart, or several later uploads.
fn lost(site: &Site, language: Language) -> Outcome {
    let mut form = Form::new(language);
    form.fault("", language.say("evidence-lost"));
    begin(site, &form)
}
