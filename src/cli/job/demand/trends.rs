//! `knack job demand --since` and `--import`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::{limits::CSV_FAULTS_MAX, place};

use crate::{
    Outcome, Screen, announced,
    api::{
        Error, Exit,
        jobs::trends::{EMPLOYERS_MIN, SampleSize, SkillShare, Trend, TrendPeriod, TrendReport, TrendSource},
        table::TableChoices,
    },
    client,
    client::readers::posting_files::PostingFiles,
    columns,
    home::Home,
    screen::{STRONG, WEAK, counted, table},
    taxonomies,
};

pub(super) async fn import(
    paths: &[PathBuf],
    choices: &columns::Corrections,
    home: &Home,
    screen: &Screen,
) -> Outcome {
    // Reading can take minutes, and is wasted on a home that is not set up.
    home.keys()?;
    let (vocabulary, mut files) = (taxonomies::vocabulary(home), PostingFiles::default());
    let paths = files.find(paths)?;
    let client = client(home);
    let choices = TableChoices { is_shared: paths.len() > 1, ..choices.read(&client).await? };
    let progress = screen.counter("reading file", paths.len());
    for path in &paths {
        files.add(announced::input(path).map(|input| input.with_choices(choices.clone())), &vocabulary);
        progress.inc(1);
    }
    progress.finish_and_clear();
    for (file, reading) in &files.tables {
        columns::print(file, reading, screen);
        client.remember_columns(reading).await?;
    }
    let report = client.jobs().import_postings(files).await?;
    report.skipped.iter().take(CSV_FAULTS_MAX).for_each(|line| screen.say(&format!("skipped {line}")));
    if report.skipped.len() > CSV_FAULTS_MAX {
        screen.say(&format!("skipped {} more; --json lists all", report.skipped.len() - CSV_FAULTS_MAX));
    }
    if report.added + report.known == 0 {
        let hint = "name files or folders with job postings: tables with a title and a date, JSON-LD, JSON Lines or saved pages";
        return Err(Error::new(Exit::Usage, "no job posting could be counted", hint));
    }
    screen.show(&report, || {
        let (known, skipped) = (report.known, report.skipped.len());
        data!("{} added, {known} already counted, {skipped} skipped", counted(report.added, "posting"));
        if report.without_region > 0 {
            data!("{} without a recognised place: left out with --region", report.without_region);
        }
        if report.without_employer > 0 {
            data!(
                "{} without an employer (hiringOrganization): counted as one employer",
                report.without_employer
            );
        }
    });
    screen.say("see the trends: `knack job demand --since 1y --source imported`");
    Ok(ExitCode::SUCCESS)
}

pub(super) fn print(report: &TrendReport, screen: &Screen) {
    if report.skills.len() < report.skills_total {
        screen.say(&format!(
            "the first {} of {} skills; --top N lists more",
            report.skills.len(),
            report.skills_total
        ));
    }
    screen.show(report, || {
        let region =
            report.region.as_ref().map(|region| format!(" in {}", place::region_name(region, false)));
        let sample = size(report.samples.of(report.source));
        data!("{}{} since {}: {sample}", source(report.source), region.unwrap_or_default(), report.since);
        if let (Some(earlier), Some(later)) = (&report.earlier, &report.later) {
            data!("earlier: {}\nlater:   {}", period(earlier), period(later));
        }
        if !report.skills.is_empty() {
            print_skills(report);
        }
        print_conclusion(report);
    });
}

fn print_skills(report: &TrendReport) {
    let mut rows = table(["skill", "earlier", "later", "change", "trend"]);
    let share =
        |share: &SkillShare| format!("{:.1} % ({}, {})", share.percent, share.postings, share.employers);
    for row in &report.skills {
        let trend = match row.trend {
            Trend::Rising => "rising",
            Trend::Falling => "falling",
            Trend::NoClearChange => "no clear change",
            _ => "too little data",
        };
        let earlier = if report.earlier.is_some() { share(&row.earlier) } else { "-".to_owned() };
        let change =
            if report.has_enough_data { format!("{:+.1} points", row.change()) } else { "-".to_owned() };
        rows.add_row([row.label.as_str(), &earlier, &share(&row.later), &change, trend]);
    }
    data!("{rows}");
    data!(
        "{WEAK}share of postings, with equal weight for each employer; in brackets: postings, employers{WEAK:#}"
    );
}

fn print_conclusion(report: &TrendReport) {
    if !report.has_enough_data {
        data!(
            "{STRONG}too little data for a trend{STRONG:#}: it takes two periods with {EMPLOYERS_MIN} employers each"
        );
    } else if !report.skills.is_empty() && !report.skills.iter().any(|row| row.trend.is_clear()) {
        data!("{STRONG}no clear trend{STRONG:#}: in a sample of this size, every change could be chance");
    }
    if report.source == TrendSource::Anyone {
        data!(
            "{STRONG}unverified{STRONG:#}: each key counts as an employer, and one person can make any number of keys"
        );
    }
    if report.incomplete_weeks > 0 {
        data!(
            "in {}, some postings were not counted for lack of room",
            counted(report.incomplete_weeks, "week")
        );
    }
    for other in TrendSource::ALL.into_iter().filter(|other| *other != report.source) {
        let sample = report.samples.of(other);
        if sample.postings > 0 {
            data!("{WEAK}--source {}: {}{WEAK:#}", other.name(), size(sample));
        }
    }
    if report.samples.hub.postings + report.samples.anyone.postings + report.samples.imported.postings == 0 {
        data!(
            "a running node counts the jobs that it sees; add past ones with `knack job demand --import FILES`"
        );
    }
}

const fn source(source: TrendSource) -> &'static str {
    match source {
        TrendSource::Trusted => "jobs of employers on your trust list",
        TrendSource::Imported => "imported jobs",
        TrendSource::Hub => "jobs at your hub",
        _ => "jobs of anyone on the network",
    }
}

fn size(SampleSize { postings, employers, .. }: SampleSize) -> String {
    format!("{} by {}", counted(postings, "posting"), counted(employers, "employer"))
}

fn period(period: &TrendPeriod) -> String {
    let sample = SampleSize { postings: period.postings, employers: period.employers };
    format!("{} to {}, {}", period.from, period.to, size(sample))
}
