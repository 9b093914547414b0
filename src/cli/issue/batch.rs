//! `knack issue batch`.

use std::{
    path::{Path, PathBuf},
    process::ExitCode,
};

use encoding_rs::Encoding;
use knackmesh_protocol::{
    limits::{CSV_FAULTS_MAX, TEMPLATE_BYTES_MAX},
    text::shown,
};
use serde::Serialize;
use serde_json::{Map, Value};

use super::{
    super::{
        Outcome, Screen, client, columns,
        screen::{counted, short, table},
    },
    Deadline, advise_publishing, publishes_lists,
};
use crate::{
    api::{Code, Error, Exit, table::TableReading},
    batch::{TableFault, Template},
    client::issuer::{
        BatchOptions, BatchReport, Certificate, MANIFEST, PaperLanguage, Pickup, Prepared, Roster, Skipped,
        Verdict,
    },
    files::encoding,
    home::Home,
    issuer::pickup,
};

/// Issue credentials to everybody in a table
///
/// All rows are validated first, and nothing is issued if any is invalid. The command is idempotent: a person who
/// holds a badge of the batch gets no second one, even if a spreadsheet reformatted the table or the output folder
/// differs. A folder can take several tables: its files are kept, and issued.csv lists them all. People whose badge
/// is revoked or suspended are skipped and reported.
///
/// It first shows how each column is read, and which rows are skipped. A column that is not understood stops the
/// batch until --only or --everybody says who gets a certificate. Answers are remembered for tables with the same headings.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
The table has at most 50,000 people. Its header row names the columns: `did` is the credential's subject, \
`email` names the files, the others fill the template.

Examples:
  knack issuer template new 'Rust course' --out course.toml
  knack issue batch people.xlsx --template course.toml --dry-run
  knack issue batch people.csv --template course.toml --out badges
  knack issue batch people.csv --template course.toml --out badges --reissue
  knack issue batch class-list.xlsx --template course.toml --pickup
  knack issue batch results.csv --template course.toml --pickup --only 'Result=Pass,Merit'")]
pub struct Args {
    /// The people: CSV in any encoding, or a workbook (.xlsx, .ods, .xls)
    #[arg(value_name = "TABLE")]
    people: PathBuf,

    /// The credential template; `knack issuer template new` creates one
    #[arg(long, value_name = "FILE")]
    template: PathBuf,

    /// The folder to write into [default: the table's name with -issued]
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,

    /// Show what would be issued, and issue nothing
    #[arg(long)]
    dry_run: bool,

    /// Only resume a batch that was started in the folder, with the same table
    #[arg(long, conflicts_with = "dry_run")]
    resume: bool,

    /// Replace this batch's badges: each holder gets a new one with the original award date, and the old one is revoked
    #[arg(long, conflicts_with = "resume")]
    reissue: bool,

    /// Award a new badge to people whose badge of this batch was revoked
    #[arg(long)]
    award_revoked: bool,

    /// Issue to the e-mail address of people without a DID: the badge contains its hash, and the holder can prove ownership
    /// only to you
    #[arg(long)]
    by_email: bool,

    /// Issue to names and e-mail addresses, without DIDs: writes a certificate and an e-mail with a single-use collection
    /// code for each person, and a mail-merge table
    #[arg(long, conflicts_with_all = ["by_email", "reissue", "resume"])]
    pickup: bool,

    /// How long the collection codes are valid, or their last day [default: 30d]
    #[arg(long, value_name = "DURATION|DAY", value_parser = Deadline::read, requires = "pickup")]
    by: Option<Deadline>,

    /// Require a PIN besides each link for wallets, and write them to pins.csv; needs `knack node serve wallets`
    #[arg(long, requires = "pickup")]
    pin: bool,

    /// The language of the certificates and e-mails [default: en]
    #[arg(long, value_name = "LANGUAGE", value_parser = pickup::languages(), requires = "pickup")]
    language: Option<PaperLanguage>,

    /// The table's code page, such as windows-1250, if it cannot be detected
    #[arg(long, value_name = "NAME", value_parser = code_page)]
    encoding: Option<&'static Encoding>,

    #[command(flatten)]
    choices: columns::Choices,
}

/// Credentials that a dry run shows one by one.
const PREVIEW_ROWS_MAX: usize = 100;

fn code_page(name: &str) -> Result<&'static Encoding, String> {
    encoding::named(name).ok_or_else(|| "name one such as utf-8, windows-1252 or shift_jis".to_owned())
}

/// A table that will not do, as `--json` tells it.
#[derive(Serialize)]
struct Faulty<'a> {
    error: &'a Error,
    faults: &'a [TableFault],
    #[serde(skip_serializing_if = "Option::is_none")]
    reading: Option<TableReading>,
}

/// The pickups of a table, as `--json` tells them.
#[derive(Serialize)]
struct Pickups<'a> {
    out: String,
    dry_run: bool,
    pickups: &'a [Prepared],
    reading: TableReading,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let (template, bytes) = (self.template()?, columns::read_table(&self.people)?);
        let (out, has_status) = (self.out(), template.has_status());
        let Args { reissue, award_revoked, by_email, encoding, pickup: for_pickup, .. } = self;
        let options = BatchOptions { reissue, award_revoked, by_email, for_pickup, encoding };
        let client = client(home);
        let roster = match Roster::read_with(template, &bytes, options, &self.choices.read(&client).await?) {
            Ok(roster) => roster,
            Err(fault) => return Ok(self.faulty(&[fault], None, screen)),
        };
        let reading = roster.reading();
        columns::print(&self.people.display().to_string(), &reading, screen);
        if !self.dry_run {
            client.remember_columns(&reading).await?;
        }
        roster
            .table()
            .notes()
            .iter()
            .for_each(|note| screen.say(&format!("{}: {note}", self.people.display())));
        if self.pickup {
            // It may hold the store, which a second client would wait for.
            drop(client);
            return self.create_pickups(&roster, home, screen).await;
        }
        let bar = screen.counter("checking", roster.rows());
        let checked = client.issuer().check_table(&roster, |rows| bar.inc(rows)).await?;
        bar.finish_and_clear();
        let folder = match checked {
            Ok(plan) => plan.into_folder(&out, self.resume)?,
            Err(faults) => return Ok(self.faulty(&faults, Some(&roster), screen)),
        };
        let (plan, renamed) = (folder.plan(), folder.renamed());
        self.name_skipped(plan.skipped(), screen);
        plan.outdated().for_each(|note| screen.say(&note));
        if self.dry_run {
            let (report, first) = (folder.preview(), client.issuer().sample(plan).await?);
            screen.show(&report, || preview(&report, first.as_ref(), screen));
        } else {
            let (new, before) = plan.counts();
            let bar = screen.counter("issuing", new + before);
            let report = client.issuer().issue_into_folder(folder, |rows| bar.inc(rows)).await?;
            bar.finish_and_clear();
            screen.show(&report, || tell(&report, &out, screen));
            if has_status || !report.replaced.is_empty() || publishes_lists(&client).await? {
                advise_publishing(&client, screen).await?;
            }
        }
        evaded(&renamed, screen);
        Ok(ExitCode::SUCCESS)
    }

    async fn create_pickups(&self, roster: &Roster, home: &Home, screen: &Screen) -> Outcome {
        let (client, (rows, mut faults)) = (client(home), roster.certificates());
        let code_valid_for_ms = self.by.as_ref().map(|by| by.ms(home)).transpose()?;
        let (lines, rows): (Vec<u64>, Vec<Certificate>) = rows.into_iter().unzip();
        let rows =
            rows.into_iter().map(|one| Certificate { code_valid_for_ms, pin: self.pin, ..one }).collect();
        let plan = client.issuer().check_pickups(rows, self.award_revoked).await?;
        let fault = |(line, one): (&u64, &Result<Prepared, Error>)| {
            one.as_ref().err().map(|error| {
                TableFault::of_line(error.code.clone(), *line, format!("{error} ({})", error.hint))
            })
        };
        faults.extend(lines.iter().zip(plan.checked()).filter_map(fault));
        if !faults.is_empty() {
            faults.sort();
            faults.truncate(CSV_FAULTS_MAX);
            return Ok(self.faulty(&faults, Some(roster), screen));
        }
        let all = match self.dry_run {
            true => plan.checked().iter().flatten().cloned().collect(),
            false => client.issuer().create_pickups(&plan).await?,
        };
        let mut granted: Vec<Pickup> = Vec::new();
        for (line, one) in lines.iter().zip(&all) {
            let (people, name) = (self.people.display(), &one.pickup.row.name);
            match one.clone().granted() {
                Ok(pickup) => granted.push(pickup),
                Err(why) => screen.say(&format!("{people}:{line}: skipped {name}: {why}; {}", why.hint)),
            }
        }
        let (out, new) = (self.out(), all.iter().filter(|one| one.verdict == Verdict::New).count());
        if self.dry_run {
            pickup::name_those_without_email(&granted, screen);
        } else {
            client.issuer().papers(self.language.unwrap_or_default()).await?.write(&out, &granted, true)?;
            pickup::advise(&client, &granted, screen).await?;
        }
        screen.show(
            &Pickups {
                out: out.display().to_string(),
                dry_run: self.dry_run,
                pickups: &all,
                reading: roster.reading(),
            },
            || {
                let done = if self.dry_run { "would issue" } else { "issued" };
                data!("{done} {} into {}", counted(new, "certificate"), out.display());
                if let before @ 1.. = granted.len() - new {
                    screen.say(&format!("{before} more had been issued before, and stay as they were"));
                }
            },
        );
        Ok(ExitCode::SUCCESS)
    }

    fn name_skipped(&self, skipped: &[Skipped], screen: &Screen) {
        for Skipped { line, person, reason, .. } in skipped {
            let (why, advice) = reason.explain();
            screen.say(&format!("{}:{line}: skipped {person}: {why}; {advice}", self.people.display()));
        }
    }

    fn template(&self) -> Result<Template, Error> {
        let text = columns::read(&self.template, TEMPLATE_BYTES_MAX)?;
        let text = String::from_utf8(text).map_err(|_| "not UTF-8".to_owned());
        text.and_then(|text| Template::read(&text).map_err(|e| e.to_string())).map_err(|e| {
            let message = format!("{}: {e}", self.template.display());
            Error::new(
                Exit::Usage,
                message,
                "`knack issuer template new NAME` writes a template with explanations",
            )
        })
    }

    fn out(&self) -> PathBuf {
        let named = || {
            let stem = self.people.file_stem().unwrap_or_default().to_string_lossy();
            PathBuf::from(format!("{stem}-issued"))
        };
        self.out.clone().unwrap_or_else(named)
    }

    /// Tells what is wrong with the table.
    fn faulty(&self, faults: &[TableFault], roster: Option<&Roster>, screen: &Screen) -> ExitCode {
        let (people, table) = (self.people.display(), roster.map(Roster::table));
        let count = match faults.len() {
            CSV_FAULTS_MAX.. => format!("{CSV_FAULTS_MAX} faults or more"),
            n => counted(n, "fault"),
        };
        let (message, hint) = match faults.iter().filter(|fault| fault.line.is_some()).count() {
            _ if faults.iter().all(|fault| fault.code == Code::TABLE_OUTCOME_OPEN) => (
                format!("{people} has open questions; nothing was issued"),
                "add the options that answer them, and run the command again",
            ),
            0 if table.is_none() => (
                format!("{people} was not read; nothing was issued"),
                "fix the reported errors, and run the command again",
            ),
            0 => (
                format!("the template or the home's settings have {count}; nothing was issued"),
                "fix the reported errors, and run the command again",
            ),
            of_lines if of_lines < faults.len() => (
                format!("{people}, the template and the home's settings have {count}; nothing was issued"),
                "fix the reported errors, and run the command again",
            ),
            _ => (
                format!("{people} has {count}; nothing was issued"),
                "fix the reported lines, and run the command again",
            ),
        };
        let error = Error::new(Exit::Failed, message, hint);
        screen.show(&Faulty { error: &error, faults, reading: roster.map(Roster::reading) }, || {});
        for TableFault { line, column, message, .. } in faults {
            let column = column.as_ref().map_or_else(String::new, |column| format!("{column}: "));
            match line {
                Some(line) => {
                    let row = table.and_then(|table| table.row_at(*line));
                    let row = row.map_or_else(String::new, |row| format!("row {row}: "));
                    screen.say(&format!("{people}:{line}: {row}{column}{message}"));
                }
                None if table.is_some() => screen.say(&format!("every row: {message}")),
                None => screen.say(&format!("{people}: {message}")),
            }
        }
        screen.advise(&error);
        ExitCode::from(error.exit as u8)
    }
}

/// Says which files have other names than they would have, since other credentials have those.
fn evaded(names: &[String], screen: &Screen) {
    if let [first, others @ ..] = names {
        let more = if others.is_empty() { String::new() } else { format!(" and {} more", others.len()) };
        screen.say(&format!(
            "a number was added to the name of {first}{more}: the plain name belongs to another credential, which is kept"
        ));
    }
}

fn tell(report: &BatchReport, out: &Path, screen: &Screen) {
    data!("issued {} into {}", counted(report.issued, "credential"), report.out);
    if report.issued_before > 0 {
        screen.say(&format!(
            "{} more had been issued before and were skipped; --reissue replaces them with the table's current values",
            report.issued_before
        ));
    }
    if !report.replaced.is_empty() {
        screen.say(&format!("revoked {}", counted(report.replaced.len(), "older credential")));
    }
    if let kept @ 1.. = report.irrevocable {
        screen.say(&format!(
            "{} without a status cannot be revoked: ask each holder to delete theirs",
            counted(kept, "older credential")
        ));
    }
    screen.detail(&format!("{} lists them all", out.join(MANIFEST).display()));
}

fn preview(report: &BatchReport, first: Option<&Map<String, Value>>, screen: &Screen) {
    let mut lines = table(["line", "did", "achievement", "skills", "level", "file", ""]);
    for line in report.credentials.iter().take(PREVIEW_ROWS_MAX) {
        lines.add_row([
            line.line.to_string(),
            short(&line.did),
            line.achievement.clone(),
            line.skills.join(", "),
            line.level.to_string(),
            line.file.clone(),
            if line.issued_before { "issued before" } else { "" }.to_owned(),
        ]);
    }
    data!("{lines}");
    if let Some(more @ 1..) = report.credentials.len().checked_sub(PREVIEW_ROWS_MAX) {
        data!("and {more} more, which --json lists");
    }
    if let Some(first) = first {
        let text = |value: Option<&Value>| value.and_then(Value::as_str).map(shown);
        let issuer = first.get("issuer");
        let name =
            text(issuer.and_then(|issuer| issuer.get("name"))).unwrap_or_else(|| "without a name".to_owned());
        let id = text(issuer.and_then(|issuer| issuer.get("id"))).unwrap_or_default();
        let achievement = first.get("credentialSubject").and_then(|subject| subject.get("achievement"));
        let said =
            text(achievement.and_then(|achievement| achievement.get("description"))).unwrap_or_default();
        let status = if first.contains_key("credentialStatus") {
            "can be revoked"
        } else {
            "has none, so it cannot be revoked"
        };
        data!("the first of them:");
        data!("  issuer  {name} ({})", short(&id));
        data!("  text    {said}");
        data!("  from    {}", text(first.get("validFrom")).unwrap_or_default());
        data!("  until   {}", text(first.get("validUntil")).unwrap_or_else(|| "no expiry".to_owned()));
        data!("  status  {status}");
    }
    let count = report.would_issue.unwrap_or_default();
    screen.say(&format!("{} would be issued into {}", counted(count, "credential"), report.out));
    screen.say("nothing was issued; omit --dry-run to issue them");
}
