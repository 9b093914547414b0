//! The register of issued credentials, and changes of their status.

use std::{fs, path::Path};

use knackmesh_protocol::{
    credential::{Format, import::Form, status::Purpose},
    limits::CSV_BYTES_MAX,
    text::shown,
};

use super::{Issuer, StatusChange};
use crate::{
    api::{
        Code, Error, Exit, IssuedRow, Standing, StatusOrder,
        issuer::{ListIssued, SetStatus},
    },
    batch::Table,
    files,
    node::id_of,
};

/// Which entries of the register are listed. The default lists all.
#[derive(Clone, Debug, Default)]
pub struct Filter {
    /// Text in the id, the achievement, or the holder's name, address or DID. Case is ignored.
    pub text: Option<String>,
    /// The name of a batch.
    pub batch: Option<String>,
    /// The status.
    pub standing: Option<Standing>,
}

/// Credentials that this home issued, named by id, file, table, holder or batch.
pub struct Selection {
    named: Vec<Named>,
    batch: Option<String>,
    /// Whether a holder may stand for several credentials.
    all: bool,
}

/// What a person names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Named {
    Id(String),
    Holder(String),
}

#[knackmesh_macros::boxed]
impl Issuer<'_> {
    /// The credentials that this home has issued, oldest first.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn register(&self, filter: &Filter) -> Result<Vec<IssuedRow>, Error> {
        let (mut rows, mut next) = (Vec::new(), Some(0));
        while let Some(from) = next {
            let page = self.client.call(ListIssued { from }).await?;
            rows.extend(page.rows.into_iter().filter(|row| filter.matches(row)));
            next = page.next;
        }
        Ok(rows)
    }

    /// Revokes a credential for good. `reason` is kept in the register, and not published.
    ///
    /// Verifiers learn of it once the list from [`Issuer::export_status_lists`] is published.
    ///
    /// # Errors
    /// [`Code::NOT_ISSUED`] for an unknown id; [`Code::NO_STATUS`] when the credential was issued without a status.
    pub async fn revoke(&self, id: &str, reason: Option<&str>) -> Result<StatusChange, Error> {
        self.change_status(id, (Purpose::Revocation, true), reason).await
    }

    /// Suspends a credential until it is reinstated.
    ///
    /// # Errors
    /// As [`Issuer::revoke`].
    pub async fn suspend(&self, id: &str, reason: Option<&str>) -> Result<StatusChange, Error> {
        self.change_status(id, (Purpose::Suspension, true), reason).await
    }

    /// Ends a suspension. A revoked credential stays revoked.
    ///
    /// # Errors
    /// As [`Issuer::revoke`].
    pub async fn reinstate(&self, id: &str) -> Result<StatusChange, Error> {
        self.change_status(id, (Purpose::Suspension, false), None).await
    }

    #[doc(hidden)]
    pub async fn change_status(
        &self,
        id: &str,
        (purpose, set): (Purpose, bool),
        reason: Option<&str>,
    ) -> Result<StatusChange, Error> {
        self.client
            .call(SetStatus(StatusOrder {
                id: id.to_owned(),
                purpose,
                set,
                reason: reason.map(str::to_owned),
            }))
            .await
    }

    /// The ids of a selection, each once. Fails when one is not this home's, or it is unclear which is meant.
    #[doc(hidden)]
    pub async fn select(&self, selection: &Selection) -> Result<Vec<String>, Error> {
        let Selection { named, batch, all } = selection;
        if let ([Named::Id(id)], None) = (named.as_slice(), batch) {
            return Ok(vec![id.clone()]);
        }
        let rows = self.register(&Filter { batch: batch.clone(), ..Filter::default() }).await?;
        if let (Some(batch), []) = (batch, rows.as_slice()) {
            let message = format!("nothing was issued in a batch called `{}`", shown(batch));
            return Err(Error::new(Exit::Failed, message, "`knack issuer list` lists what was issued"));
        }
        choose(&rows, named, *all)
    }

    /// Refuses while a restored home may not know of revocations: replacing a badge would undo them.
    #[doc(hidden)]
    pub async fn require_current_status(&self) -> Result<(), Error> {
        if self.status_lists(Format::Jcs, Vec::new()).await?.iter().any(|list| list.outdated) {
            return Err(Error::new(
                Exit::Refused,
                "this home was restored from a backup and does not know of later revocations",
                "read the published lists first: `knack issuer status-list export --out DIR --from DIR|URL`",
            )
            .with_code(Code::STATUS_OUTDATED));
        }
        Ok(())
    }
}

impl Filter {
    #[doc(hidden)]
    pub fn matches(&self, row: &IssuedRow) -> bool {
        let is_text = |text: &String| {
            row.registered
                .mentions([Some(row.id.as_str()), row.name.as_deref(), row.subject.as_deref()], text)
        };
        self.standing.is_none_or(|standing| row.standing == standing)
            && self.batch.as_ref().is_none_or(|batch| row.registered.batch.as_ref() == Some(batch))
            && self.text.as_ref().is_none_or(is_text)
    }
}

impl Selection {
    /// Each of `names` is an id, a holder, or the path of a file. `note` is told what was skipped in files.
    pub fn read(
        names: &[String],
        batch: Option<String>,
        all: bool,
        note: impl Fn(&str),
    ) -> Result<Self, Error> {
        let mut named = Vec::new();
        for text in names {
            match fs::metadata(text).is_ok_and(|file| file.is_file()) {
                true => named.extend(of_file(Path::new(text), &note)?),
                false => named.push(of_text(text)),
            }
        }
        Ok(Selection { named, batch, all })
    }
}

fn is_table(path: &Path) -> bool {
    let tables = ["csv", "tsv", "txt", "xlsx", "xls", "ods"];
    path.extension().is_some_and(|own| tables.iter().any(|one| own.eq_ignore_ascii_case(one)))
}

pub fn of_text(text: &str) -> Named {
    let text = text.trim();
    let is_holder = text.starts_with("did:") || (text.contains('@') && !text.contains(':'));
    if is_holder { Named::Holder(text.to_owned()) } else { Named::Id(text.to_owned()) }
}

/// The credentials in a file, or those that a table names.
fn of_file(path: &Path, note: &impl Fn(&str)) -> Result<Vec<Named>, Error> {
    let refuse = |message: String| {
        let message = format!("{}: {message}", path.display());
        Error::new(Exit::Failed, message, "name the credential by its id, which `knack issuer list` lists")
    };
    let bytes = fs::read(path).map_err(|e| refuse(e.to_string()))?;
    if is_table(path) && bytes.len() <= CSV_BYTES_MAX {
        let table = Table::read(&bytes, &["id"], None).map_err(|fault| refuse(fault.message))?;
        table.notes().iter().for_each(|text| note(&format!("{}: {text}", path.display())));
        return of_table(&table, |line| {
            note(&format!("{}:{line}: skipped: the row names nobody", path.display()))
        })
        .map_err(|why| refuse(why.to_owned()));
    }
    let found = files::open(&bytes).map_err(|e| refuse(format!("not a credential that knack reads: {e}")))?;
    for name in &found.passed_over {
        note(&format!("{}: skipped {}: not a credential", path.display(), shown(name)));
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
    for (row, line) in table.rows().map(|row| table.line(row)).enumerate() {
        match columns.iter().map(|column| column[row]).find(|cell| !cell.is_empty()) {
            Some(cell) => named.push(of_text(cell)),
            None => skip(line),
        }
    }
    // An empty selection would stand for every credential.
    if named.is_empty() { Err("no row names anybody") } else { Ok(named) }
}

/// Those of `rows` that are named, or all when nobody is.
pub fn choose(rows: &[IssuedRow], named: &[Named], all: bool) -> Result<Vec<String>, Error> {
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
                let message = format!(
                    "this home has issued no credential to or named {}; nothing was changed",
                    shown(text)
                );
                return Err(Error::new(Exit::Failed, message, "see `knack issuer list`"));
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
