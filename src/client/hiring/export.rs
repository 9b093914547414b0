//! Handing a shortlist over to colleagues and other systems.

use knackmesh_protocol::{skill::SkillId, time::Timestamp};
use schemars::JsonSchema;
use serde::Serialize;

use super::{
    ExportFormat, ExportRecord, Hiring,
    dossier::{self, Dossier},
};
use crate::{
    api::{
        Code, Error, Exit, ListedRow,
        hiring::{GetBackgrounds, RecordExport},
        inquiry::{GetCv, details::Attachment},
    },
    files::{
        pack_bytes,
        table::{spreadsheet, writer},
    },
    language::Language,
    search::export as columns,
};

/// What to export. The default is the shortlist of all jobs, as an English spreadsheet.
#[derive(Clone, Debug, Default)]
pub struct Export {
    /// The form.
    pub format: ExportFormat,
    /// Only the shortlist of this saved job.
    pub job: Option<u64>,
    /// The language of the headings.
    pub language: Language,
    /// The name or path under which the file is recorded; `None` for a name with the date and a number.
    pub file: Option<String>,
}

/// An export, and its record.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct Exported {
    /// The file.
    pub file: Attachment,
    /// Null if the shortlist is empty.
    pub record: Option<ExportRecord>,
}

#[knackmesh_macros::boxed]
impl Hiring<'_> {
    /// Exports the shortlist with names, skills and their proof, contact details, notes and CVs.
    ///
    /// The file states when it must be deleted. It is recorded first, so that `ListExports` names it after an erasure request.
    ///
    /// # Errors
    /// When there is no such job, or the record cannot be written.
    pub async fn export(&self, export: Export) -> Result<Exported, Error> {
        self.export_named(export, &|_, label| label.to_owned()).await
    }

    /// The same, with a skill's name in the reader's language.
    #[doc(hidden)]
    pub async fn export_named(
        &self,
        export: Export,
        name: &(dyn Fn(&SkillId, &str) -> String + Sync),
    ) -> Result<Exported, Error> {
        let Export { format, job, language, file } = export;
        let language = if format == ExportFormat::Csv { Language::English } else { language };
        let mut backgrounds = self.client.call(GetBackgrounds { job }).await?;
        let mut rows = self.client.search().shortlist().await?;
        rows.retain(|row| backgrounds.contains_key(&row.number));
        let trusted = self.client.trust().list().await?.entries;
        let mut people = Vec::new();
        for row in &mut rows {
            let mut background = backgrounds.remove(&row.number).unwrap_or_default();
            if let Some(note) = background.note.take() {
                row.note = note;
            }
            if let Some(until) = background.kept_until {
                (row.kept_until, row.contact) = (until, background.contact.take());
            }
            background
                .issuers
                .extend(trusted.iter().filter_map(|one| Some((one.issuer.to_string(), one.name.clone()?))));
            let cv = match background.inquiry {
                Some(inquiry) => self.cv_of(inquiry).await?,
                None => None,
            };
            people.push(Dossier::new(row, background, cv, language, name));
        }
        let bytes = write(format, &rows, &people, language)
            .map_err(|e| Error::new(Exit::Failed, e.to_string(), "export one job"))?;
        let (entries, extension) =
            (rows.iter().map(|row| row.number).collect(), format.extension().to_owned());
        let delete_by = rows.iter().map(|row| row.kept_until).min();
        let order = RecordExport { entries, delete_by, file: file.clone(), extension };
        let record = if rows.is_empty() { None } else { Some(self.client.call(order.clone()).await?) };
        let name = record.as_ref().map(|record| record.file.clone()).or(file);
        Ok(Exported {
            file: Attachment::new(name.unwrap_or(format!("shortlist.{}", order.extension)), bytes),
            record,
        })
    }

    async fn cv_of(&self, inquiry: u64) -> Result<Option<Attachment>, Error> {
        match self.client.call(GetCv { number: inquiry }).await {
            Err(error) if [Code::CV_NOT_FOUND, Code::CV_DAMAGED].contains(&error.code) => Ok(None),
            cv => cv.map(Some),
        }
    }
}

fn write(
    format: ExportFormat,
    rows: &[ListedRow],
    people: &[Dossier],
    language: Language,
) -> std::io::Result<Vec<u8>> {
    let delete_by = rows.iter().map(|row| row.kept_until).min();
    let table = || {
        let columns = dossier::columns(language);
        let columns = columns.each_ref().map(|(name, width)| (name.as_str(), *width));
        spreadsheet::xlsx(&columns, &people.iter().map(|one| one.cells(language)).collect::<Vec<_>>())
    };
    let page = || dossier::html(people, language, delete_by).into_bytes();
    match format {
        ExportFormat::Json => Ok((serde_json::to_string_pretty(rows)? + "\n").into_bytes()),
        ExportFormat::Csv => Ok(csv(rows, people, language).into_bytes()),
        ExportFormat::Xlsx => table(),
        ExportFormat::Html => Ok(page()),
        ExportFormat::JsonResume => pack_bytes(&folders(people, language, delete_by)?),
        // The zip file, which has all the others.
        _ => {
            let overview = vec![("shortlist.xlsx".to_owned(), table()?), ("dossier.html".to_owned(), page())];
            pack_bytes(&[overview, folders(people, language, delete_by)?].concat())
        }
    }
}

/// The columns that scripts know, then those of a person.
fn csv(rows: &[ListedRow], people: &[Dossier], language: Language) -> String {
    let added = [
        "name",
        "title",
        "career",
        "introduction",
        "verified",
        "on_request",
        "self_declared",
        "cv",
        "particulars",
    ];
    let line = |(row, person): (&ListedRow, &Dossier)| {
        [&columns::cells(row)[..], &person.profile_cells(language), &[person.particulars(language)]].concat()
    };
    let headings = columns::COLUMNS.into_iter().chain(added).map(String::from).collect();
    writer::marked(writer::csv(std::iter::once(headings).chain(rows.iter().zip(people).map(line))))
}

/// A folder for each person, with a JSON Resume and the CV.
fn folders(
    people: &[Dossier],
    language: Language,
    delete_by: Option<Timestamp>,
) -> std::io::Result<Vec<(String, Vec<u8>)>> {
    let mut files =
        vec![("README.txt".to_owned(), format!("{}\n", dossier::notice(language, delete_by)).into_bytes())];
    for (number, person) in (1..).zip(people) {
        let words_of_name = person.name.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
        let name: String = words_of_name.collect::<Vec<_>>().join("-").chars().take(40).collect();
        let folder = format!("{number:02}-{name}");
        files.push((format!("{folder}/resume.json"), serde_json::to_vec_pretty(&person.resume(language))?));
        files.extend(person.cv.iter().map(|cv| (format!("{folder}/cv/{}", cv.name), cv.bytes.clone())));
    }
    Ok(files)
}
