//! Batch issuance: read a table, check every row, and only then sign.
//!
//! Whoever holds a badge of the batch gets the same one again, so an interrupted batch can be repeated.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use encoding_rs::Encoding;
use knackmesh_protocol::{
    credential::Format,
    id::Id,
    limits::{CSV_FAULTS_MAX, ISSUE_AT_ONCE_MAX},
};
use serde_json::{Map, Value};

use super::{
    BatchReport, BatchRow, Certificate, Issuer, Skipped,
    awards::{Award, Awards, Repeat},
    folder::{Folder, MANIFEST, Name},
    printed,
};
use crate::{
    api::{
        Error, Exit, IssueOrder,
        table::{TableChoices, TableReading},
    },
    batch::{Batch, Row, Table, TableFault, Template, import::Refused},
    clock::now,
    writing::absolute,
};

/// How a table is read, and what happens to people who were awarded before. The defaults are those of `knack issue batch`.
#[derive(Clone, Copy, Debug, Default)]
pub struct BatchOptions {
    /// Replace the badges that people hold of this batch, and revoke the old ones.
    pub reissue: bool,
    /// Award a new badge to people whose badge of this batch was revoked.
    pub award_revoked: bool,
    /// Bind the badge to the e-mail address of whoever has no DID.
    pub by_email: bool,
    /// The table has names and e-mail addresses. Next: [`Roster::certificates`].
    #[doc(hidden)]
    pub for_pickup: bool,
    /// The table's encoding, where it cannot be detected.
    #[doc(hidden)]
    pub encoding: Option<&'static Encoding>,
}

/// A table of people, read by a template. Next: [`Issuer::check_table`].
#[derive(Debug)]
pub struct Roster {
    batch: Arc<Batch>,
    rows: Vec<Row>,
    faults: Vec<TableFault>,
    digest: Id,
    options: BatchOptions,
}

/// A table whose rows are all good. Next: [`Issuer::issue_batch`], or [`BatchPlan::into_folder`].
#[derive(Debug)]
pub struct BatchPlan {
    batch: Arc<Batch>,
    awards: Awards,
    digest: Id,
    options: BatchOptions,
}

/// A plan with a file for each badge. Next: [`Issuer::issue_into_folder`].
#[derive(Debug)]
pub struct FolderPlan {
    plan: BatchPlan,
    out: PathBuf,
    folder: Folder,
    names: Vec<Name>,
}

#[knackmesh_macros::boxed]
impl Issuer<'_> {
    /// Checks every row, and issues nothing. Returns the plan, or the faults of the table. `progress` is told how many more rows are done.
    ///
    /// # Errors
    /// When the home cannot be asked, or badges are to be replaced by a restored home that may not know all revocations.
    pub async fn check_table(
        &self,
        roster: &Roster,
        progress: impl Fn(u64),
    ) -> Result<Result<BatchPlan, Vec<TableFault>>, Error> {
        let Roster { batch, rows, digest, options, .. } = roster;
        let repeat = Repeat { reissue: options.reissue, award_revoked: options.award_revoked };
        let (awards, mut faults) = Awards::look(*self, batch, rows, repeat, progress).await?;
        faults.extend(roster.faults.iter().cloned());
        if !faults.is_empty() {
            faults.sort();
            faults.truncate(CSV_FAULTS_MAX);
            return Ok(Err(faults));
        }
        Ok(Ok(BatchPlan { batch: batch.clone(), awards, digest: *digest, options: *options }))
    }

    /// Issues the badges of a plan, and revokes those that they replace. Returns a unique file name and the text of each.
    ///
    /// # Errors
    /// When the home refuses a badge, or one was revoked after the check. What was issued until then stays issued.
    pub async fn issue_batch(
        &self,
        plan: &BatchPlan,
        progress: impl Fn(u64),
    ) -> Result<Vec<(String, String)>, Error> {
        let mut texts = Vec::new();
        let keep = |_, text| {
            texts.push(text);
            Ok(())
        };
        self.sign_rows(plan, |_| None, keep, progress).await?;
        plan.awards.revoke_replaced(*self, &mut Vec::new()).await?;
        Ok(plan.file_names().into_iter().zip(texts).collect())
    }

    /// Issues the badges of a plan into its folder, revokes those that they replace, and writes `issued.csv`.
    ///
    /// # Errors
    /// As [`Issuer::issue_batch`], and when the folder cannot be written. Repeating the batch completes it.
    pub async fn issue_into_folder(
        &self,
        plan: FolderPlan,
        progress: impl Fn(u64),
    ) -> Result<BatchReport, Error> {
        let mut report = plan.report(false);
        let FolderPlan { plan, out, mut folder, names } = plan;
        folder.begin()?;
        let file = |at: usize| Some(absolute(&out.join(&names[at].file)));
        let write = |at: usize, text: String| folder.write(&names[at].file, &(printed(&text)? + "\n"));
        self.sign_rows(&plan, file, write, progress).await?;
        report.irrevocable = plan.awards.revoke_replaced(*self, &mut report.replaced).await?;
        folder.finish()?;
        report.manifest = Some(out.join(MANIFEST).display().to_string());
        Ok(report)
    }

    /// The first new badge of a plan, unsigned.
    #[doc(hidden)]
    pub async fn sample(&self, plan: &BatchPlan) -> Result<Option<Map<String, Value>>, Error> {
        plan.awards.first_new(*self, &plan.batch).await
    }

    /// Signs the granted rows. `file` and `deliver` get the position of each.
    async fn sign_rows(
        &self,
        plan: &BatchPlan,
        file: impl Fn(usize) -> Option<String>,
        mut deliver: impl FnMut(usize, String) -> Result<(), Error>,
        progress: impl Fn(u64),
    ) -> Result<(), Error> {
        let granted = &plan.awards.granted;
        for start in (0..granted.len()).step_by(ISSUE_AT_ONCE_MAX) {
            let some = start..granted.len().min(start + ISSUE_AT_ONCE_MAX);
            let order = |at: usize| {
                let (row, award) = &granted[at];
                IssueOrder { file: file(at), ..award.order(&plan.batch, row) }
            };
            let orders = some.clone().map(order).collect();
            for (at, issued) in some.clone().zip(self.issue_many(orders, false).await?) {
                let issued = issued?;
                if issued.revoked {
                    let (row, award) = &granted[at];
                    let person = award.order(&plan.batch, row).recipient();
                    let message = format!("the badge of {person} was revoked after the table was checked");
                    return Err(Error::new(Exit::Refused, message, "check the table again"));
                }
                deliver(at, issued.text)?;
            }
            progress(some.len() as u64);
        }
        Ok(())
    }
}

impl Roster {
    /// Reads CSV in any encoding, or a workbook. A large table takes seconds.
    ///
    /// # Errors
    /// When the bytes are no table. Faults of single rows are reported by [`Issuer::check_table`].
    pub fn read(template: Template, bytes: &[u8], options: BatchOptions) -> Result<Self, TableFault> {
        Self::read_with(template, bytes, options, &TableChoices::default())
    }

    /// The same, with the owner's choices of columns and rows.
    ///
    /// # Errors
    /// Also when a choice names what the table does not have.
    pub fn read_with(
        template: Template,
        bytes: &[u8],
        options: BatchOptions,
        choices: &TableChoices,
    ) -> Result<Self, TableFault> {
        let kind = (options.by_email, options.for_pickup);
        let read = Batch::of_file((bytes, options.encoding), template, kind, choices, now());
        let (batch, rows, faults) = read.map_err(Refused::into_fault)?;
        Ok(Roster { batch: Arc::new(batch), rows, faults, digest: Id::of(bytes), options })
    }

    /// Each column with its role, and each skipped row with the reason.
    pub fn reading(&self) -> TableReading {
        self.batch.reading()
    }

    /// The certificate of each good row with its line, and the faults of the other rows.
    #[doc(hidden)]
    pub fn certificates(&self) -> (Vec<(u64, Certificate)>, Vec<TableFault>) {
        let good = self.rows.iter().filter_map(|row| Some((row.line, self.batch.certificate(row)?)));
        (good.collect(), self.faults.clone())
    }

    /// The table, with notes on how it was read.
    pub fn table(&self) -> &Table {
        self.batch.table()
    }

    /// How many rows will be checked.
    pub fn rows(&self) -> usize {
        self.rows.len()
    }
}

impl BatchPlan {
    /// People who get no badge because of an earlier one.
    pub fn skipped(&self) -> &[Skipped] {
        &self.awards.skipped
    }

    /// How the table was read, and which rows differ from the badges that were issued for them.
    pub fn notes(&self) -> Vec<String> {
        self.batch.table().notes().iter().cloned().chain(self.outdated()).collect()
    }

    /// Assigns each badge a file in the folder `out`, and writes nothing. With `resume`, the same table must have been begun there.
    ///
    /// # Errors
    /// When the folder holds another batch or other files.
    pub fn into_folder(mut self, out: &Path, resume: bool) -> Result<FolderPlan, Error> {
        let template = self.batch.template();
        let mut folder = Folder::look(out, (&template.content(), &template.identity()), self.digest, resume)?;
        self.awards.skip_unregistered(&self.batch, |id| !self.options.award_revoked && folder.has(id));
        let extension = extension(template.format());
        let name = |(row, award): &(Row, Award)| {
            folder.name(&award.id, &award.person, row.line, &row.stem, extension)
        };
        let names = self.awards.granted.iter().map(name).collect();
        Ok(FolderPlan { plan: self, out: out.to_owned(), folder, names })
    }

    #[doc(hidden)]
    pub fn outdated(&self) -> impl Iterator<Item = String> {
        self.awards.outdated()
    }

    /// What each granted row gets, and whether it was issued before.
    #[doc(hidden)]
    pub fn badges(&self) -> impl Iterator<Item = (IssueOrder, bool)> {
        self.awards.granted.iter().map(|(row, award)| (award.order(&self.batch, row), award.is_held))
    }

    /// The names that [`Issuer::issue_batch`] gives the badges.
    #[doc(hidden)]
    pub fn file_names(&self) -> Vec<String> {
        let extension = extension(self.batch.template().format());
        self.awards.granted.iter().map(|(row, _)| format!("{}-{}.{extension}", row.line, row.stem)).collect()
    }

    /// What is issued or would be, with a file name for each granted row, and no folder.
    #[doc(hidden)]
    pub fn report(&self, files: Vec<String>, dry_run: bool) -> BatchReport {
        let BatchPlan { batch, awards, .. } = self;
        let line = |((row, award), file): (&(Row, Award), String)| {
            let order = batch.order(row, 0, false)?;
            Some(BatchRow {
                line: row.line,
                did: order.to.map(String::from).unwrap_or_default(),
                achievement: order.achievement.unwrap_or_default(),
                skills: order.skills,
                level: award.held_level.unwrap_or(order.level),
                id: award.id.clone(),
                file,
                issued_before: award.is_held,
            })
        };
        let credentials: Vec<BatchRow> = awards.granted.iter().zip(files).filter_map(line).collect();
        let issued_before = credentials.iter().filter(|line| line.issued_before).count();
        let new = credentials.len() - issued_before;
        let (issued, would_issue) = if dry_run { (0, Some(new)) } else { (new, None) };
        BatchReport {
            out: String::new(),
            dry_run,
            issued,
            would_issue,
            issued_before,
            replaced: Vec::new(),
            irrevocable: 0,
            skipped: awards.skipped.clone(),
            notes: self.notes(),
            reading: batch.reading(),
            manifest: None,
            credentials,
        }
    }

    /// How many badges are new, and how many were issued before.
    #[doc(hidden)]
    pub fn counts(&self) -> (usize, usize) {
        let before = self.awards.granted.iter().filter(|(_, award)| award.is_held).count();
        (self.awards.granted.len() - before, before)
    }
}

impl FolderPlan {
    /// What would be issued.
    pub fn preview(&self) -> BatchReport {
        self.report(true)
    }

    #[doc(hidden)]
    pub fn plan(&self) -> &BatchPlan {
        &self.plan
    }

    /// Files whose name has a number, because a credential of an earlier run has the name without it.
    #[doc(hidden)]
    pub fn renamed(&self) -> Vec<String> {
        self.names.iter().filter(|name| name.is_evaded).map(|name| name.file.clone()).collect()
    }

    fn report(&self, dry_run: bool) -> BatchReport {
        let files = self.names.iter().map(|name| name.file.clone()).collect();
        BatchReport { out: self.out.display().to_string(), ..self.plan.report(files, dry_run) }
    }
}

fn extension(format: Format) -> &'static str {
    match format {
        Format::Jcs | Format::Rdfc => "json",
        Format::VcJwt => "jwt",
        Format::SdJwt => "sd-jwt",
    }
}
