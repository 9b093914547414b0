//! `knack workforce whatif`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::{
    role::Currency,
    skill::Level,
    text::{counted, shown},
};

use crate::{
    Outcome, Screen, announced,
    api::Error,
    client,
    client::{
        readers::job_file::is_file_name,
        workforce::{
            SkillRow,
            analysis::Analysis,
            census::{Side, Source},
            sources::{Question, StaffFile, Wanted},
            training::Optimality,
        },
    },
    home::Home,
    language::Language,
    level,
    screen::{BAD, GOOD, STRONG, WEAK, table},
    taxonomies,
    writing::write_whole,
};

/// Rows that are printed; a table has all.
const ROWS: usize = 25;
const SHORTFALLS: usize = 60;
const QUESTIONS: usize = 10;

/// See what one or two organisations can do, what they lack, and what training would cost
///
/// Takes signed maps from `knack workforce export`, maps from `knack workforce build --from`, or staff exports. With
/// --want, the staff is measured against planned jobs. Without it, each job of an employer's own data is measured
/// against the skills that at least half of its holders have in one of the organisations. Two tables of job titles
/// are compared by the skills that are usual for their occupations. Posted courses count beside those of --offers.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack workforce whatif mill.map --want accountant=20 --want 'first aid=30'
  knack workforce whatif mill.map forge.map --offers courses.csv --plan training.csv
  knack workforce whatif mill.map forge.map --want 'data analyst=12' --want role.json=3 --offers courses.csv
  knack workforce whatif mill.map forge.map --plot both.svg --csv both.csv")]
pub struct Args {
    /// The organisation's map
    #[arg(value_name = "MAP")]
    first: PathBuf,

    /// A second organisation's map, for a merger
    #[arg(value_name = "MAP")]
    second: Option<PathBuf>,

    /// The planned headcount for an occupation, a job file or advert, or a skill; may be repeated
    #[arg(long, value_name = "ROLE=N", value_parser = wanted)]
    want: Vec<(String, u32)>,

    /// Compare skills at this level or above
    #[arg(long, value_name = "LEVEL", default_value = "3", value_parser = level)]
    level: Level,

    /// Courses that could teach the missing skills; may be repeated
    #[arg(long, value_name = "FILE")]
    offers: Vec<PathBuf>,

    /// Use only courses in this currency; it also applies to amounts without one [default: that of all courses, else EUR]
    #[arg(long, value_name = "CODE")]
    currency: Option<Currency>,

    /// Write a chart of the most common skills (SVG)
    #[arg(long, value_name = "FILE")]
    plot: Option<PathBuf>,

    /// Write all skills as a table for spreadsheets
    #[arg(long, value_name = "FILE")]
    csv: Option<PathBuf>,

    /// Write the training plan as a table for spreadsheets
    #[arg(long, value_name = "FILE")]
    plan: Option<PathBuf>,
}

fn wanted(text: &str) -> Result<(String, u32), String> {
    let (role, people) = text.rsplit_once('=').ok_or("write ROLE=N, such as 'data analyst=12'")?;
    let people = people.trim().parse().map_err(|_| format!("`{people}` is not a number of people"))?;
    if people == 0 { Err("the headcount is zero".to_owned()) } else { Ok((role.to_owned(), people)) }
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let vocabulary = taxonomies::vocabulary(home);
        let choices = client(home).table_choices(Default::default()).await?;
        let input = |file: &PathBuf| announced::input(file).map(|input| input.with_choices(choices.clone()));
        let read = |file: &PathBuf| StaffFile::read(&input(file)?, None, &vocabulary);
        let files =
            std::iter::once(&self.first).chain(&self.second).map(read).collect::<Result<Vec<_>, Error>>()?;
        let settled = client(home).workforce().settled_names().await?;
        let maps =
            files.iter().map(|file| file.mapped(&settled, &vocabulary)).collect::<Result<Vec<_>, Error>>()?;
        let wanted = |(name, people): (String, u32)| match is_file_name(&name) {
            true => Ok((Wanted::Described(announced::input(name.as_ref())?), people)),
            false => Ok((Wanted::Named(name), people)),
        };
        let posted = client(home).jobs().bookable_courses(Language::English).await.unwrap_or_else(|error| {
            screen.say(&format!("posted courses were not read: {error}"));
            Vec::new()
        });
        let question = Question {
            level: Some(self.level),
            wanted: self.want.into_iter().map(wanted).collect::<Result<_, Error>>()?,
            catalogues: self.offers.iter().map(input).collect::<Result<_, Error>>()?,
            currency: self.currency,
            posted,
        };
        let report = question.answer(&maps, &settled, &vocabulary, |note| screen.say(note))?;
        for (file, text) in
            [(&self.plot, report.svg()), (&self.csv, report.csv()), (&self.plan, report.plan_csv())]
        {
            if let Some(file) = file {
                write_whole(file, text.as_bytes())?;
                screen.say(&format!("written to {}", file.display()));
            }
        }
        screen.show(&report, || {
            print_staff(&report);
            print_usual(&report);
            print_needs(&report);
            print_plan(&report);
            print_unsettled(&report);
        });
        Ok(ExitCode::SUCCESS)
    }
}

fn print_staff(report: &Analysis) {
    for (side, place) in report.sides().into_iter().zip(["first", "second"]) {
        let place = if report.second.is_some() { format!("{place}: ") } else { String::new() };
        let least = if side.source == Source::Consent { "at least " } else { "" };
        data!(
            "{place}{STRONG}{}{STRONG:#}, {least}{} staff ({})",
            side.organisation,
            side.people,
            side.source.words()
        );
    }
    match (report.overlap_percent, &report.second) {
        (Some(percent), _) if report.is_overlap_of_jobs => {
            data!("they have {percent} % of their jobs in common, by share of staff")
        }
        (Some(percent), _) => {
            data!("they have {percent} % in common, by share of staff, at level {} or above", report.level)
        }
        (None, Some(_)) => data!("the two have neither skills nor jobs that can be compared"),
        (None, None) => {}
    }
    print_counts("job", &report.jobs, report);
    print_counts(&format!("skill at level {} or above", report.level), report.only_skills(), report);
    if report.sides().iter().any(|side| side.source == Source::Consent) {
        data!(
            "{WEAK}the counts of a consented survey are rounded down: `<5` is up to four people, or none{WEAK:#}"
        );
    }
}

fn print_counts(heading: &str, all: &[SkillRow], report: &Analysis) {
    if all.is_empty() {
        return;
    }
    let cell = |count: u32, side: &Side| match (count, side.k) {
        (_, 1) => count.to_string(),
        (0, k) => format!("<{k}"),
        _ => format!("{count}+"),
    };
    let mut rows = match report.second {
        Some(_) => table([heading, "first", "second", "together, at least"]),
        None => table([heading, "people"]),
    };
    for row in all.iter().take(ROWS) {
        let second = report
            .second
            .iter()
            .flat_map(|side| [cell(row.second, side), row.first.saturating_add(row.second).to_string()]);
        rows.add_row([shown(&row.label), cell(row.first, &report.first)].into_iter().chain(second));
    }
    data!("{rows}");
    if all.len() > ROWS {
        data!("{WEAK}{} more: --json, or --csv FILE{WEAK:#}", all.len() - ROWS);
    }
}

fn print_usual(report: &Analysis) {
    let Some(usual) = &report.usual else { return };
    data!(
        "they have {} % of the skills in common that are usual for their occupations",
        usual.overlap_percent
    );
    let mut rows = table(["skill", "usual for", "first", "second"]);
    for one in usual.highlights().concat() {
        rows.add_row([
            shown(&one.row.label),
            shown(&one.occupation),
            one.row.first.to_string(),
            one.row.second.to_string(),
        ]);
    }
    data!("{rows}");
}

fn print_unsettled(report: &Analysis) {
    for one in report.titles.iter().filter(|one| one.with_occupation < one.people) {
        data!(
            "{}: {} % of the staff have an occupation; people with an unsettled job title: {}",
            one.organisation,
            one.percent,
            one.unsettled
        );
    }
    if report.questions.is_empty() {
        return;
    }
    let mut rows = table(["names to settle", "people", "may mean"]);
    for question in report.questions.iter().take(QUESTIONS) {
        let names: Vec<String> = question
            .names
            .iter()
            .map(|row| {
                row.place()
                    + &question.holders(row).map(|all| format!(" [{}]", shown(&all))).unwrap_or_default()
            })
            .collect();
        rows.add_row([names.join("\n"), question.people.to_string(), question.suggestions.join("; ")]);
    }
    data!("{rows}");
    data!(
        "{WEAK}settle them: knack workforce names --title 'TITLE=OCCUPATION', or --skill 'NAME=SKILL'{WEAK:#}"
    );
}

fn range(least: u32, most: u32) -> String {
    if least == most { most.to_string() } else { format!("{least} to {most}") }
}

fn print_needs(report: &Analysis) {
    if report.roles.is_empty() {
        data!("name planned jobs or skills to see what is lacking: --want 'accountant=20'");
        return;
    }
    if report.lacking.iter().any(|row| row.is_usual) {
        data!(
            "a gap is a usual skill that the other staff has over twice as often, for an occupation that can use it"
        );
    }
    if report.has_stated_norms() {
        data!(
            "each job is measured against the skills that at least half of its holders have in one organisation"
        );
    }
    let mut rows = table(["for", "wanted", "in that job", "largest shortfall"]);
    for row in report.roles.iter().take(SHORTFALLS) {
        let in_job = row.in_job.map_or_else(|| "-".to_owned(), |people| people.to_string());
        rows.add_row([
            shown(&row.role),
            row.wanted.to_string(),
            in_job,
            range(row.short_by_at_least, row.short_by),
        ]);
    }
    data!("{rows}");
    for row in &report.roles {
        if row.hires > 0 {
            data!(
                "{}: the counted staff is too small, so {} of the {} must be hired",
                shown(&row.role),
                row.hires,
                row.wanted
            );
        }
        if let Some((people, titles)) = row.candidates() {
            data!("{}: {people} with an unsettled job title could fill it: {titles}", shown(&row.role));
        }
    }
    if report.roles.iter().any(|row| row.presumed > 0) {
        data!(
            "{WEAK}people in a job are presumed to have its essential skills, unless a lower level is recorded{WEAK:#}"
        );
    }
    if report.lacking.is_empty() {
        return;
    }
    let mut rows = table(["for", "lacking", "wanted", "staff who have it", "short by", "course"]);
    for row in report.lacking.iter().take(SHORTFALLS) {
        let mut had = range(row.had, row.had_at_most);
        for (count, what) in [(row.by_title, "by job title"), (row.below_level, "more at a lower level")] {
            if count > 0 {
                had += &format!("; {count} {what}");
            }
        }
        let among = row.in_job.map(|people| format!(" of {people} in the job")).unwrap_or_default();
        let short = range(row.lacking_at_least, row.lacking) + &among;
        let need = match (&row.usual_for, row.level) {
            (Some(holders), _) => format!("{}, usual for {}", row.skill, shown(&holders.words())),
            (None, Some(level)) => format!("{}, level {level}", row.skill),
            (None, None) => row.skill.clone(),
        };
        let course = if row.courses.is_empty() { "-".to_owned() } else { shown(&row.courses.join(", ")) };
        rows.add_row([shown(&row.role), need, row.wanted.to_string(), had, short, course]);
    }
    data!("{rows}");
    if report.lacking.len() > SHORTFALLS || report.roles.len() > SHORTFALLS {
        data!("{WEAK}only the first {SHORTFALLS} rows are shown: --json, or --plan FILE{WEAK:#}");
    }
}

fn print_plan(report: &Analysis) {
    if !report.courses.is_empty() {
        let mut rows = table(["course", "at", "for", "places", "price", "cost", "days"]);
        for row in &report.courses {
            let size = row.group_size.map(|size| format!(" of up to {size}")).unwrap_or_default();
            let per = row.groups.map(|groups| format!(" per group{size}, for {}", counted(groups, "group")));
            rows.add_row([
                shown(&row.title),
                row.provider.as_deref().map(shown).unwrap_or_default(),
                shown(&row.roles.join(", ")),
                range(row.places_at_least, row.places),
                row.price.to_string() + &per.unwrap_or_default(),
                row.cost.to_string(),
                row.days.map_or_else(|| "-".to_owned(), |days| days.to_string()),
            ]);
        }
        data!("{rows}");
    }
    for row in &report.courses {
        if let Some(word) = &row.doubt {
            data!("check {}: it may be for another field ({})", shown(&row.title), shown(word));
        }
        if let Some(word) = &row.level_doubt {
            data!("check {}: it may not reach the level ({})", shown(&row.title), shown(word));
        }
    }
    let (covered, all) = report.coverage();
    match &report.cost {
        _ if all == 0 && !report.lacking.is_empty() => {
            data!("only hires are lacking, so no training is needed")
        }
        Some(_) if report.courses.is_empty() && !report.lacking.is_empty() => {
            data!("no course fits, so there is no training plan")
        }
        Some(_) if report.roles.is_empty() => data!("no training plan was made, since nothing is wanted"),
        Some(_) if report.lacking.is_empty() => data!("nothing is lacking, so no training is needed"),
        Some(cost) => data!(
            "the training plan costs {GOOD}{cost}{GOOD:#}, and covers {covered} of {all} lacking skills"
        ),
        None if !report.lacking.is_empty() => {
            data!("for a costed training plan, add a course catalogue: --offers FILE")
        }
        None => {}
    }
    if report.optimality != Optimality::Proven && !report.courses.is_empty() {
        data!("it is {}", report.optimality.words());
    }
    if !report.unoffered.is_empty() {
        data!("{BAD}no course teaches{BAD:#}");
        for row in report.uncovered().into_iter().take(SHORTFALLS) {
            data!(
                "  {}{}: {} without a place, for {}",
                row.need,
                row.remark,
                row.uncovered,
                shown(&row.role)
            );
        }
    }
}
