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
    client::readers::evidence::{ClassResults, Learner, Scan},
};

const PLACE: &str = "/work-evidence";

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
    results: ClassResults,
}

impl Draft {
    /// Reads a table by the choices of columns in a form.
    async fn of_table(site: &Site, file: Upload, sent: &Sent) -> Result<Draft, Error> {
        let choices = columns::choices(site.client(), sent).await?;
        let table = site
            .work(move |_| {
                ClassResults::read(&file.name, &file.bytes, &choices).map(|results| Table {
                    file,
                    choices,
                    results,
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
    let files = std::mem::take(&mut form.sent.files);
    match files.first().cloned() {
        None => form.fault("", form.language.say("evidence-no-file")),
        Some(file) if file.field == "table" => match Draft::of_table(site, file, &Sent::default()).await {
            Ok(draft) => return draft.open(site),
            Err(error) => form.error("table", &error),
        },
        Some(_) => {
            let read = move |site: &Site| {
                let files = Vec::from_iter(files.iter().map(|file| (file.name.as_str(), &file.bytes[..])));
                Learner::from(Scan::of_reports(&files, site.vocabulary()))
            };
            let person = site.work(read).await?;
            return Draft { people: vec![person], ..Draft::default() }.open(site);
        }
    }
    begin(site, &form)
}

/// After a restart, or several later uploads.
fn lost(site: &Site, language: Language) -> Outcome {
    let mut form = Form::new(language);
    form.fault("", language.say("evidence-lost"));
    begin(site, &form)
}
