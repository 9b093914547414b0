//! `knack workforce build --from` and `knack workforce names`: maps of the employer's own data.

use std::path::PathBuf;

use knackmesh_protocol::{skill::Level, text::shown, vocabulary::Vocabulary};

use crate::{
    Screen, announced,
    api::{
        Error,
        workforce::{NameKind, SettledName, name_key},
    },
    batch::proficiency::Scale,
    client,
    client::{
        readers::staff::naming::{self, NameRow, NameState},
        workforce::{
            departments::StaffReport,
            sources::{MapView, Mapped, StaffFile},
        },
    },
    columns,
    home::Home,
    screen::{STRONG, WEAK, counted, instant, table},
    taxonomies,
    writing::write_whole,
};

/// Skills that are printed for a department, and names of one state.
const SKILLS: usize = 8;
const NAMES: usize = 40;

/// The meanings of names in exports.
#[derive(Debug, clap::Args)]
pub(super) struct Meanings {
    /// Remember what a skill name means: a skill, `own` to keep the name, or `omit`; may be repeated
    #[arg(long, value_name = "NAME=SKILL", value_parser = pair)]
    skill: Vec<(String, String)>,
    /// The same for a job title: an occupation, `own` or `omit`
    #[arg(long, value_name = "TITLE=OCCUPATION", value_parser = pair)]
    title: Vec<(String, String)>,
    /// The titles have these meanings in this department alone
    #[arg(long, value_name = "DEPARTMENT", requires = "title")]
    in_department: Option<String>,
    /// The same as --skill for a proficiency word: 1 to 5, or `omit`
    #[arg(long, value_name = "WORD=LEVEL", value_parser = pair)]
    level: Vec<(String, String)>,
}

fn pair(text: &str) -> Result<(String, String), &'static str> {
    let (name, meaning) =
        text.rsplit_once('=').ok_or("write NAME=MEANING, such as 'Security=cyber security'")?;
    Ok((name.to_owned(), meaning.to_owned()))
}

impl Meanings {
    pub fn is_empty(&self) -> bool {
        self.skill.is_empty() && self.title.is_empty() && self.level.is_empty()
    }

    fn read(&self, vocabulary: &Vocabulary) -> Result<Vec<SettledName>, Error> {
        let all =
            [(NameKind::Skill, &self.skill), (NameKind::Title, &self.title), (NameKind::Level, &self.level)];
        let pairs = all.into_iter().flat_map(|(kind, pairs)| pairs.iter().map(move |pair| (kind, pair)));
        let department = |kind| self.in_department.as_deref().filter(|_| kind == NameKind::Title);
        pairs
            .map(|(kind, (name, meaning))| {
                naming::settlement(kind, name, department(kind), meaning, vocabulary)
            })
            .collect()
    }
}

/// The options of a map from an export.
#[derive(Debug, clap::Args)]
pub(super) struct FromExport {
    /// A staff export of your HR system (CSV or a workbook): the map is marked as the employer's own data
    #[arg(long, value_name = "FILE", conflicts_with = "organisation")]
    pub from: Option<PathBuf>,
    /// Write that map to a file
    #[arg(long, value_name = "FILE", requires = "from")]
    out: Option<PathBuf>,
    /// Write it as a table for spreadsheets
    #[arg(long, value_name = "FILE", requires = "from")]
    csv: Option<PathBuf>,
    /// The organisation's name [default: that of the export]
    #[arg(long, value_name = "NAME", requires = "from")]
    name: Option<String>,
    /// The worst and the best proficiency number, such as 1-4 or 6-1 [default: from the heading or the highest number]
    #[arg(long, value_name = "WORST-BEST", requires = "from")]
    scale: Option<Scale>,
    /// Remember the listed readings as settled, so that `knack issue` uses them too
    #[arg(long, requires = "from")]
    confirm: bool,
    #[command(flatten)]
    pub meanings: Meanings,
    #[command(flatten)]
    pub choices: columns::Corrections,
}

impl FromExport {
    pub async fn build(&self, export: &std::path::Path, home: &Home, screen: &Screen) -> Result<(), Error> {
        let (vocabulary, client) = (taxonomies::vocabulary(home), client(home));
        let input = announced::input(export)?.with_choices(self.choices.read(&client).await?);
        let file = StaffFile::export(&input, self.name.as_deref(), self.scale, &vocabulary)?;
        if let Some(reading) = file.reading() {
            columns::print(&export.display().to_string(), reading, screen);
            client.remember_columns(reading).await?;
        }
        let is_export = |out: &&PathBuf| {
            out.canonicalize().is_ok_and(|out| export.canonicalize().is_ok_and(|from| from == out))
        };
        if let Some(out) = self.out.iter().chain(&self.csv).find(is_export) {
            let message = format!("{} is the export itself", out.display());
            return Err(Error::new(crate::api::Exit::Usage, message, "name another file"));
        }
        let settled = client.workforce().settle(self.meanings.read(&vocabulary)?, Vec::new()).await?;
        let Mapped { census, view, .. } = file.mapped(&settled, &vocabulary)?;
        if self.confirm {
            client.workforce().settle(view.readings(), Vec::new()).await?;
        }
        if let Some(out) = &self.out {
            write_whole(out, census.file().as_bytes())?;
        }
        super::show(&view, self.csv.as_deref(), screen)?;
        if let (Some(name), MapView::Employer(report)) = (&self.meanings.in_department, &view)
            && report.departments.iter().all(|department| name_key(&department.name) != name_key(name))
        {
            screen.say(&format!("the export has no department `{}`", shown(name)));
        }
        match &self.out {
            Some(out) => {
                screen.say(&format!("written to {}; analyse it with `knack workforce whatif`", out.display()))
            }
            None => screen.say("keep the map with --out FILE"),
        }
        Ok(())
    }
}

pub(super) async fn names(
    meanings: &Meanings,
    forget: Vec<String>,
    home: &Home,
    screen: &Screen,
) -> Result<(), Error> {
    let vocabulary = taxonomies::vocabulary(home);
    let all = client(home).workforce().settle(meanings.read(&vocabulary)?, forget).await?;
    screen.show(&all, || {
        if all.is_empty() {
            data!("no name is settled");
            return;
        }
        let mut rows = table(["kind", "name", "means"]);
        for one in &all {
            rows.add_row([
                one.kind.name().to_owned(),
                naming::placed(&one.name, one.department.as_deref()),
                naming::label(&one.means, &vocabulary),
            ]);
        }
        data!("{rows}");
    });
    Ok(())
}

pub(super) fn print(report: &StaffReport) {
    let side = &report.side;
    let leavers =
        if report.leavers > 0 { format!("; leavers not counted: {}", report.leavers) } else { String::new() };
    let posts = report.partial_posts().map(|posts| format!("{posts} posts, at least ")).unwrap_or_default();
    data!(
        "{STRONG}{}{STRONG:#}: {posts}{} staff on {}{leavers}",
        side.organisation,
        side.people,
        instant(side.issued)
    );
    data!("{}", report.notice);
    let mut rows = table(["department", "staff", "jobs", "skills: people (at level 3 or above)"]);
    for department in &report.departments {
        let jobs = department.jobs.iter().map(|job| format!("{}: {}", job.title, job.people));
        let skills = department.skills.iter();
        let skills =
            skills.map(|skill| format!("{}: {} ({})", skill.label, skill.people, skill.at(Level::UNSTATED)));
        let name = if department.name.is_empty() { "(none)" } else { department.name.as_str() };
        rows.add_row([name.to_owned(), department.people.to_string(), lines(jobs), lines(skills)]);
    }
    data!("{rows}");
    if report.departments.iter().any(|department| department.skills.len().max(department.jobs.len()) > SKILLS)
    {
        data!("{WEAK}all rows: --json, or --csv FILE{WEAK:#}");
    }
    print_names(
        &report.names,
        NameState::Read,
        ["kind", "name in the export", "times", "is read as"],
        |row| row.label.clone(),
    );
    print_names(&report.names, NameState::Open, ["kind", "name to settle", "times", "may mean"], |row| {
        match row.kind {
            NameKind::Level => "a level from 1 to 5; counted as 1".to_owned(),
            _ => row.suggestions.join("; "),
        }
    });
}

fn lines(all: impl ExactSizeIterator<Item = String>) -> String {
    let more = all.len().checked_sub(SKILLS).filter(|more| *more > 0).map(|more| format!("and {more} more"));
    all.take(SKILLS).chain(more).collect::<Vec<_>>().join("\n")
}

fn print_names(
    names: &[NameRow],
    state: NameState,
    columns: [&str; 4],
    meaning: impl Fn(&NameRow) -> String,
) {
    let names: Vec<&NameRow> = names.iter().filter(|row| row.state == state).collect();
    if names.is_empty() {
        return;
    }
    let mut rows = table(columns);
    for row in names.iter().take(NAMES) {
        rows.add_row([row.kind.name().to_owned(), row.place(), row.count.to_string(), meaning(row)]);
    }
    data!("{rows}");
    if names.len() > NAMES {
        data!("{WEAK}{}: --json{WEAK:#}", counted(names.len() - NAMES, "more such name"));
    }
}

/// What was assumed, and what to do about open names.
pub(super) fn advise(view: &MapView, screen: &Screen) {
    let MapView::Employer(report) = view else { return };
    report.notes.iter().for_each(|note| screen.say(note));
    if report.names.iter().any(|row| row.state == NameState::Open) {
        screen.say(
            "names to settle are counted as they are written; add --skill 'NAME=SKILL', --title 'TITLE=OCCUPATION' or \
             --level 'WORD=LEVEL' once, and this home remembers it; --in-department NAME limits a title's meaning",
        );
    }
}
