//! `knack workforce`.

mod staff;
pub(super) mod whatif;

use std::{
    path::{Path, PathBuf},
    process::ExitCode,
};

use knackmesh_protocol::{key::Did, text::shown, workforce::Map};

use super::{
    Outcome, Screen, announced, client,
    hub::member::send_or_say,
    lasting_ms,
    screen::{STRONG, WEAK, counted, instant, table},
    sound_did,
    writing::write_whole,
};
use crate::{
    api::{Error, Exit, JoinedReport, NotASurveyCode, SurveyCode, workforce::JoinSurvey},
    client::workforce::{
        MapReport,
        sources::{MapView, StaffFile},
    },
    home::Home,
    taxonomies,
};

/// Rows that are printed; a table has all.
const ROWS: usize = 40;

/// Map the skills of an organisation without naming anybody
///
/// Employees consent to be counted by a surveyor whom they trust, such as the works council, rather than by their
/// employer. The employer gets only the signed map. Every count is rounded down, so that it represents at least five
/// people. An employer can also map its own HR export; that map is exact, and marked as the employer's own data.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack workforce build --from staff.xlsx --out mill.json
  knack workforce survey did:web:mill.example   as the surveyor: start a survey, and print its invitation
  knack workforce consent DID@DID@PEER          as an employee: be counted
  knack workforce leave                         as an employee: stop being counted
  knack workforce build && knack workforce export --out mill.map
  knack workforce show mill.map                 as the employer")]
pub struct Args {
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, clap::Subcommand)]
#[allow(clippy::large_enum_variant, reason = "parsed once; paths are larger on Windows")]
enum Action {
    /// Start a survey of an organisation's staff, or show how many have consented
    #[command(after_help = "Example:\n  knack workforce survey did:web:mill.example")]
    Survey {
        /// The organisation
        #[arg(value_name = "DID", value_parser = sound_did)]
        organisation: Did,
        /// Round numbers down to multiples of this many people, 5 to 1000 [default: 5]
        #[arg(short, value_name = "N", value_parser = clap::value_parser!(u32).range(5..=1000))]
        k: Option<u32>,
    },
    /// Join a survey: the surveyor gets your skills and levels, without your name, until you leave
    ///
    /// While the consent lasts, your running node also sends the skills that you add later.
    #[command(after_help = "\
Examples:
  knack workforce consent DID@DID@PEER --dry-run
  knack workforce consent DID@DID@PEER --for 180days --leave-out poker")]
    Consent {
        /// The invitation printed by `knack workforce survey`
        #[arg(value_name = "DID@DID@PEER", value_parser = invitation)]
        survey: (SurveyCode, String),
        /// For how long, two years at most
        #[arg(long = "for", value_name = "DURATION", default_value = "1y", value_parser = lasting_ms)]
        lease: u64,
        /// A skill that is not counted; may be repeated
        #[arg(long, value_name = "SKILL")]
        leave_out: Vec<String>,
        /// Count your present skills only, and send none that you add later
        #[arg(long)]
        fixed: bool,
        /// Show what would be counted, and send nothing
        #[arg(long)]
        dry_run: bool,
    },
    /// Leave a survey: the surveyor deletes your skills
    #[command(after_help = "Example:\n  knack workforce leave")]
    Leave {
        /// The organisation, if you take part in several surveys
        #[arg(value_name = "DID", value_parser = sound_did)]
        organisation: Option<Did>,
    },
    /// Build a map from your HR export, or build and sign the map of a survey
    ///
    /// With --from, the map is exact, by department, without names, and marked as the employer's own data. The export has a
    /// row for each person and skill, a list of skills for each person, a column for each skill, or job titles alone.
    /// With a column of headcounts or FTE, a row stands for so many people.
    ///
    /// A survey's map requires at least k consenting people, and a new one requires that at least k have joined, left or
    /// changed their skills since the last.
    #[command(after_help = "\
Examples:
  knack workforce build --from staff.xlsx --out mill.json
  knack workforce build --from staff.xlsx --scale 1-4 --skill 'Security=cyber security'
  knack workforce build")]
    Build {
        /// The organisation, if you run several surveys
        #[arg(long, value_name = "DID", value_parser = sound_did)]
        organisation: Option<Did>,
        #[command(flatten)]
        export: staff::FromExport,
    },
    /// List or change the remembered meanings of names in staff exports
    #[command(after_help = "\
Examples:
  knack workforce names --skill 'Security=cyber security' --skill 'Line 4 filler=own' --level 'Can teach=5'
  knack workforce names --title 'Analyst=data analyst' --in-department Research
  knack workforce names --forget Security")]
    Names {
        #[command(flatten)]
        meanings: staff::Meanings,
        /// Forget a name, in every department; may be repeated
        #[arg(long, value_name = "NAME")]
        forget: Vec<String>,
    },
    /// Show a map: a file, or the last one that you made
    #[command(
        after_help = "Examples:\n  knack workforce show\n  knack workforce show mill.map --csv mill.csv"
    )]
    Show {
        /// A map file of either kind [default: this home's last map]
        #[arg(value_name = "FILE")]
        file: Option<PathBuf>,
        /// The organisation, if you run several surveys
        #[arg(long, value_name = "DID", value_parser = sound_did, conflicts_with = "file")]
        organisation: Option<Did>,
        /// Write all rows as a table for spreadsheets
        #[arg(long, value_name = "FILE")]
        csv: Option<PathBuf>,
    },
    /// Write the signed map to a file, for the employer
    #[command(after_help = "Example:\n  knack workforce export --out mill.map")]
    Export {
        /// The file
        #[arg(long, value_name = "FILE")]
        out: PathBuf,
        /// The organisation, if you run several surveys
        #[arg(long, value_name = "DID", value_parser = sound_did)]
        organisation: Option<Did>,
    },
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let session = client(home);
        let workforce = session.workforce();
        let report_of = |map: &Map| MapView::of_map(map, &taxonomies::vocabulary(home));
        match self.action {
            Action::Survey { organisation, k } => {
                let report = workforce.survey(organisation, k).await?;
                screen.show(&report, || {
                    data!("{STRONG}{}{STRONG:#}: {} consent", report.organisation, report.people);
                    match report.until_next {
                        0 => data!("a new map can be made: knack workforce build"),
                        missing => data!("{missing} more must join, leave or change their skills before there can be a new map"),
                    }
                    data!("knack workforce consent {}", report.invitation);
                });
                screen
                    .say("send the last line to the staff; keep your node running, so that it receives their consents");
            }
            Action::Consent { survey: (survey, text), lease, leave_out, fixed, dry_run } => {
                if !dry_run {
                    session.hub().note_invitation(&text).await?;
                }
                let report = match (dry_run, fixed) {
                    (true, _) => {
                        session.call(JoinSurvey { survey, lease_ms: lease, leave_out, dry: true }).await?
                    }
                    (false, true) => workforce.join(survey, lease, leave_out).await?,
                    (false, false) => workforce.join_and_follow(survey, lease, leave_out).await?,
                };
                screen.show(&report, || print_joined(&report, dry_run));
                if !fixed {
                    screen.say("skills that you add later are counted too; `knack workforce consent --fixed` prevents that");
                }
                if !dry_run {
                    send_or_say(&session, "the surveyor is told", screen).await?;
                }
            }
            Action::Leave { organisation } => {
                let report = workforce.leave(organisation).await?;
                screen.show(&report, || {
                    data!(
                        "you are no longer counted for {}; the surveyor deletes your skills",
                        report.organisation
                    );
                });
                send_or_say(&session, "the surveyor is told", screen).await?;
            }
            Action::Build { organisation, export } => match &export.from {
                Some(file) => export.build(file, home, screen).await?,
                None if !export.meanings.is_empty() || !export.choices.is_empty() => {
                    let hint = "add --from FILE, or use `knack workforce names`";
                    return Err(Error::new(
                        Exit::Usage,
                        "a survey has no names to settle and no columns",
                        hint,
                    ));
                }
                None => show(&report_of(workforce.build(organisation).await?.body()), None, screen)?,
            },
            Action::Names { meanings, forget } => staff::names(&meanings, forget, home, screen).await?,
            Action::Show { file: Some(file), csv, .. } => {
                let vocabulary = taxonomies::vocabulary(home);
                let choices = super::client(home).table_choices(Default::default()).await?;
                let file =
                    StaffFile::read(&announced::input(&file)?.with_choices(choices), None, &vocabulary)?;
                show(
                    &file.mapped(&workforce.settled_names().await?, &vocabulary)?.view,
                    csv.as_deref(),
                    screen,
                )?;
            }
            Action::Show { file: None, organisation, csv } => {
                show(&report_of(workforce.map(organisation).await?.body()), csv.as_deref(), screen)?;
            }
            Action::Export { out, organisation } => {
                let map = workforce.map(organisation).await?;
                write_whole(&out, &map.encode())?;
                let written =
                    serde_json::json!({"file": out.display().to_string(), "people": map.body().people()});
                screen.show(&written, || data!("{}: the map, signed", out.display()));
            }
        }
        Ok(ExitCode::SUCCESS)
    }
}

/// Prints a map of either kind, and writes its table.
fn show(view: &MapView, csv: Option<&Path>, screen: &Screen) -> Result<(), Error> {
    if let Some(csv) = csv {
        let table = match view {
            MapView::Employer(report) => report.csv(),
            MapView::Consent { map, .. } => map.csv(),
        };
        write_whole(csv, table.as_bytes())?;
    }
    screen.show(view, || match view {
        MapView::Employer(report) => staff::print(report),
        MapView::Consent { map, .. } => print(map),
    });
    staff::advise(view, screen);
    csv.iter().for_each(|csv| screen.say(&format!("written to {}", csv.display())));
    Ok(())
}

fn print_joined(report: &JoinedReport, dry: bool) {
    let word = if dry { "would be counted" } else { "is counted" };
    data!(
        "for {}, by {}, until {}, this {word}:",
        report.organisation,
        report.surveyor,
        instant(report.until)
    );
    let mut rows = table(["skill", "level"]);
    for (label, claim) in &report.claims {
        rows.add_row([shown(label), claim.level.to_string()]);
    }
    data!("{rows}");
    data!("{WEAK}the surveyor learns neither your name nor your DID{WEAK:#}");
}

fn print(report: &MapReport) {
    let people = counted(report.people, "person");
    data!(
        "{STRONG}{}{STRONG:#}: at least {people} who consented, counted on {}",
        report.organisation,
        instant(report.issued)
    );
    let mut rows = table(["skill", "level", "people, at least"]);
    for row in report.rows.iter().filter(|row| !row.group).take(ROWS) {
        rows.add_row([shown(&row.label), row.level.to_string(), row.people.to_string()]);
    }
    data!("{rows}");
    let more = report.rows.len().saturating_sub(ROWS);
    if more > 0 {
        data!(
            "{WEAK}{}, groups of skills among them: --json, or --csv FILE{WEAK:#}",
            counted(more, "more row")
        );
    }
    if report.rows.len() == knackmesh_protocol::limits::MAP_ROWS_MAX {
        data!(
            "the map is full at {} rows: any skills that fewer people have were left out",
            report.rows.len()
        );
    }
    data!(
        "{WEAK}counts are rounded down to multiples of {}; a skill that is not listed has fewer people, or none{WEAK:#}",
        report.k
    );
}

/// An invitation with its text, which may name the surveyor's hub.
fn invitation(text: &str) -> Result<(SurveyCode, String), NotASurveyCode> {
    Ok((text.parse()?, text.to_owned()))
}
