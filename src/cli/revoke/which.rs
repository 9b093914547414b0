//! Which of the credentials that a home issued are meant: by id, file, table, holder or batch.

use std::{fs, path::Path};

use knackmesh_protocol::{credential::import::Form, limits::CSV_BYTES_MAX, text::shown};

use super::super::{Client, Screen};
use crate::{
    api::{Error, Exit, IssuedRow},
    batch::Table,
    client::issuer::awards::register,
    files,
    node::id_of,
};

/// Credentials that this home issued.
#[derive(Debug, clap::Args)]
pub(in super::super) struct Which {
    /// Their ids, which `knack issued` lists; their files; a holder's DID or address; or a table with a column `id`, `did` or `email`,
    /// such as the issued.csv of a batch
    #[arg(value_name = "ID|FILE|HOLDER", required_unless_present = "batch")]
    credentials: Vec<String>,

    /// Those of the batch with this name
    #[arg(long, value_name = "NAME")]
    batch: Option<String>,

    /// All that a holder has, where it is more than one
    #[arg(long)]
    all: bool,
}

/// What a person names.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Named {
    Id(String),
    Holder(String),
}

impl Which {
    /// Whether one thing is named.
    pub fn names_one(&self) -> bool {
        self.batch.is_none() && self.credentials.len() == 1
    }

    /// Their ids, each once.
    ///
    /// # Errors
    /// [`Error`] when one of them is none of this home's, or it is not clear which is meant.
    pub async fn ids(self, session: &Client, screen: &Screen) -> Result<Vec<String>, Error> {
        let mut named = Vec::new();
        for text in &self.credentials {
            match fs::metadata(text).is_ok_and(|file| file.is_file()) {
                true => named.extend(of_file(Path::new(text), screen)?),
                false => named.push(of_text(text)),
            }
        }
        if let ([Named::Id(id)], None) = (named.as_slice(), &self.batch) {
            return Ok(vec![id.clone()]);
        }
        let mut rows = register::issued(&mut &session.clone()).await?;
        if let Some(batch) = &self.batch {
            rows.retain(|row| row.registered.batch.as_ref() == Some(batch));
            if rows.is_empty() {
                let message = format!("nothing was issued in a batch called `{}`", shown(batch));
                return Err(Error::new(Exit::Failed, message, "`knack issued` lists what was issued"));
            }
        }
        choose(&rows, &named, self.all)
    }
}

fn is_table(path: &Path) -> bool {
    let tables = ["csv", "tsv", "txt", "xlsx", "xls", "ods"];
    path.extension().is_some_and(|own| tables.iter().any(|one| own.eq_ignore_ascii_case(one)))
}

fn of_text(text: &str) -> Named {
    let text = text.trim();
    let is_holder = text.starts_with("did:") || (text.contains('@') && !text.contains(':'));
    if is_holder { Named::Holder(text.to_owned()) } else { Named::Id(text.to_owned()) }
}

/// The credentials in a file, or those that a table names.
fn of_file(path: &Path, screen: &Screen) -> Result<Vec<Named>, Error> {
    let refuse = |message: String| {
        let message = format!("{}: {message}", path.display());
        Error::new(Exit::Failed, message, "name the credential by its id, which `knack issued` lists")
    };
    let bytes = fs::read(path).map_err(|e| refuse(e.to_string()))?;
    if is_table(path) && bytes.len() <= CSV_BYTES_MAX {
        let table = Table::read(&bytes, &["id"], None).map_err(|fault| refuse(fault.message))?;
        table.notes().iter().for_each(|note| screen.say(&format!("{}: {note}", path.display())));
        return of_table(&table, |line| {
            screen.say(&format!("{}:{line}: skipped: the row names nobody", path.display()))
        })
        .map_err(|why| refuse(why.to_owned()));
    }
    let found = files::open(&bytes).map_err(|e| refuse(format!("not a credential that knack reads: {e}")))?;
    for name in &found.passed_over {
        screen.say(&format!("{}: skipped {}: not a credential", path.display(), shown(name)));
    }
    let mut ids = Vec::new();
    for part in &found.parts {
        let place = part.place.as_deref().map_or_else(|| "it".to_owned(), shown);
        match part.opened.as_ref().map(|opened| &opened.form) {
            Ok(Form::Credential(credential)) => ids.push(Named::Id(id_of(credential))),
            Ok(_) => return Err(refuse(format!("{place} holds no credential that knack issues"))),
            Err(e) => {
                return Err(refuse(format!(
                    "{place} cannot be read, so nothing was changed: {}",
                    files::pieces::reason(e)
                )));
            }
        }
    }
    if ids.is_empty() { Err(refuse("it holds no credential that knack issues".to_owned())) } else { Ok(ids) }
}

/// What each row names by its id, or else its DID, or else its address.
fn of_table(table: &Table, skip: impl Fn(u64)) -> Result<Vec<Named>, &'static str> {
    let columns: Vec<_> = ["id", "did", "email"].into_iter().filter_map(|name| table.texts(name)).collect();
    if columns.is_empty() {
        return Err("it has no column `id`, `did` or `email`");
    }
    let mut named = Vec::new();
    for (row, line) in table.lines().into_iter().enumerate() {
        match columns.iter().map(|column| column[row]).find(|cell| !cell.is_empty()) {
            Some(cell) => named.push(of_text(cell)),
            None => skip(line),
        }
    }
    // An empty selection would stand for every credential.
    if named.is_empty() { Err("no row names anybody") } else { Ok(named) }
}

/// Those of `rows` that are named, or all when nobody is.
fn choose(rows: &[IssuedRow], named: &[Named], all: bool) -> Result<Vec<String>, Error> {
    let mut ids: Vec<String> = Vec::new();
    if named.is_empty() {
        ids.extend(rows.iter().map(|row| row.id.clone()));
    }
    for one in named {
        let found: Vec<&IssuedRow> = match one {
            Named::Id(id) => rows.iter().filter(|row| row.id == *id).collect(),
            Named::Holder(holder) => rows.iter().filter(|row| is_of(row, holder)).collect(),
        };
        let (Named::Id(text) | Named::Holder(text)) = one;
        match found.as_slice() {
            [] => {
                let message =
                    format!("this home has issued nothing to or called {}; nothing was changed", shown(text));
                return Err(Error::new(Exit::Failed, message, "see `knack issued`"));
            }
            [_, _, ..] if !all => {
                let held: Vec<&str> = found.iter().map(|row| row.id.as_str()).take(5).collect();
                let message = format!("{} has {} credentials: {}", shown(text), found.len(), held.join(", "));
                let hint = "name one of them, or all with --all, or those of one batch with --batch NAME";
                return Err(Error::new(Exit::Usage, message, hint));
            }
            _ => ids.extend(found.iter().map(|row| row.id.clone())),
        }
    }
    let mut seen = std::collections::BTreeSet::new();
    ids.retain(|id| seen.insert(id.clone()));
    Ok(ids)
}

fn is_of(row: &IssuedRow, holder: &str) -> bool {
    let has_address = row.registered.email.as_ref().is_some_and(|own| own.eq_ignore_ascii_case(holder));
    has_address || row.subject.as_deref() == Some(holder)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;
    use crate::{api::Standing, store::Registered};

    fn row(id: &str, subject: &str, email: &str) -> IssuedRow {
        IssuedRow {
            id: id.into(),
            name: None,
            subject: Some(subject.into()),
            issuer: "did:web:school.example".into(),
            format: "eddsa-jcs-2022".into(),
            issued: knackmesh_protocol::time::Timestamp::EPOCH,
            valid_until: None,
            standing: Standing::Good,
            registered: Registered { email: Some(email.into()), ..Registered::default() },
            status: Vec::new(),
        }
    }

    #[test]
    fn what_is_named_is_found_and_never_more() {
        let rows = [
            row("urn:uuid:1", "did:web:a.example", "ada@x.org"),
            row("urn:uuid:2", "did:web:b.example", "ben@x.org"),
            row("urn:uuid:3", "did:web:b.example", "ben@x.org"),
        ];
        let chosen = |texts: &[&str], all| {
            let named: Vec<Named> = texts.iter().map(|text| of_text(text)).collect();
            choose(&rows, &named, all)
        };
        assert_eq!(chosen(&["ADA@x.org"], false).unwrap(), ["urn:uuid:1"]);
        assert_eq!(chosen(&["did:web:a.example", "urn:uuid:3", "urn:uuid:1"], false).unwrap().len(), 2);
        assert!(chosen(&["ben@x.org"], false).unwrap_err().message.contains("2 credentials"));
        assert_eq!(chosen(&["ben@x.org"], true).unwrap(), ["urn:uuid:2", "urn:uuid:3"]);
        assert!(chosen(&["urn:uuid:1", "urn:uuid:4"], false).is_err(), "all or nothing");
        assert_eq!(chosen(&[], false).unwrap().len(), 3);
    }
}
