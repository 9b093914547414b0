//! Simulations: one of the scenarios that ship, or a file, at work in the background, and what came of earlier ones.
//!
//! Results are folders in the home, as `knack sim run` and `knack sim sweep` write them. One simulation runs at a time, on one thread:
//! the node has the others.

use std::{
    collections::BTreeMap,
    fs,
    path::PathBuf,
    sync::{
        Arc, Mutex, PoisonError,
        atomic::{AtomicBool, AtomicU64, Ordering},
    },
    thread::{self, JoinHandle},
};

use knackmesh_protocol::{limits::PAGE_SEEDS_MAX, time::Timestamp};
use maud::{Markup, html};

use super::{
    dates,
    form::Form,
    frame,
    parts::tag,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{Code, Error, Exit},
    page::{question::Question, shown::Shown},
    sim::{
        self, Assignment, Folder, METRICS, Metric, Named, Plan, Plot, SHIPPED, Seeds, Shipped, TOPICS,
        metrics_of, scenario,
        statistics::{Mean, mean},
        write_report,
    },
};

type Result<T> = std::result::Result<T, Error>;

/// Earlier results that are listed.
const LISTED: usize = 50;
/// A whole run, in the parts that are told apart.
const WHOLE: u64 = 1000;
/// Plots of a sweep that are shown at once.
const PLOTS: usize = 12;

/// The simulation at work.
#[derive(Debug)]
struct Going {
    number: u64,
    title: String,
    stop: Arc<AtomicBool>,
    /// Of [`WHOLE`].
    done: Arc<AtomicU64>,
    work: JoinHandle<Result<()>>,
}

/// The simulation at work, or why the last one came to nothing.
#[derive(Debug, Default)]
pub(crate) struct Runs(Mutex<(Option<Going>, Option<Error>)>);

impl Runs {
    /// Looks at them, once what has ended is put away.
    fn look<T>(&self, look: impl FnOnce(Option<&Going>, Option<&Error>) -> T) -> T {
        let mut runs = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(going) = runs.0.take_if(|going| going.work.is_finished()) {
            let broken =
                || Error::new(Exit::Failed, "the simulation ended by a fault", "report this scenario");
            runs.1 = going.work.join().unwrap_or_else(|_| Err(broken())).err();
        }
        look(runs.0.as_ref(), runs.1.as_ref())
    }

    fn begin(&self, going: Going) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = (Some(going), None);
    }

    fn stop(&self) {
        self.look(|going, _| going.inspect(|going| going.stop.store(true, Ordering::Relaxed)).is_some());
    }
}

impl Drop for Runs {
    fn drop(&mut self) {
        self.stop();
    }
}

fn place(site: &Site) -> PathBuf {
    site.home().dir().join("simulations")
}

fn folder(site: &Site, number: u64) -> Folder {
    Folder::at(place(site).join(format!("{number:04}")))
}

/// The numbers of all results, the newest first.
fn numbers(site: &Site) -> Vec<u64> {
    let entries = fs::read_dir(place(site)).into_iter().flatten().flatten();
    let mut found: Vec<u64> = entries.filter_map(|entry| entry.file_name().to_str()?.parse().ok()).collect();
    found.sort_unstable_by(|a, b| b.cmp(a));
    found
}

/// A result in the list.
struct Row {
    number: u64,
    title: String,
    at: Option<Timestamp>,
    runs: usize,
    partial: bool,
}

fn row(site: &Site, number: u64) -> Option<Row> {
    let folder = folder(site, number);
    let written = fs::metadata(folder.path().join("manifest.json")).ok()?.modified().ok()?;
    let since = written.duration_since(std::time::UNIX_EPOCH).ok()?;
    let at = u64::try_from(since.as_millis()).ok().map(Timestamp::from_unix_ms);
    let (title, runs, partial) = match folder.is_sweep().ok()? {
        true => folder.sweep().ok().map(|sweep| (sweep.title, sweep.runs.len(), sweep.partial))?,
        false => folder.manifest().ok().map(|manifest| (manifest.title, 1, manifest.partial))?,
    };
    Some(Row { number, title, at, runs, partial })
}

pub(super) async fn show(site: &Site, mut form: Form) -> Outcome {
    let language = form.language;
    if form.sent.get("runs").is_empty() {
        form.sent.set("runs", "1");
    }
    let rows = site
        .work(|site| {
            let found = numbers(site).into_iter().filter_map(|number| row(site, number));
            found.take(LISTED).collect::<Vec<_>>()
        })
        .await?;
    let (is_going, state) = site
        .runs()
        .look(|going, trouble| (going.is_some(), going_on(language, going, trouble, rows.first())));
    let title = language.say("tools-simulations");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("sim-how")) } }
        (form.summary())
        // The script looks again at all of it for as long as something goes on.
        div.flow #going data-live=[is_going.then_some("progress")] {
            (state)
            @if !is_going { (fields(&form)) }
            @if !rows.is_empty() { (earlier(language, &rows)) }
        }
    };
    Screen::with_form(title, "/simulations", &form, body)
}

/// What is going on, or has just ended.
fn going_on(
    language: Language,
    going: Option<&Going>,
    trouble: Option<&Error>,
    last: Option<&Row>,
) -> Markup {
    match (going, trouble) {
        (Some(going), _) => {
            let done = going.done.load(Ordering::Relaxed).min(WHOLE);
            html! {
                section.panel aria-labelledby="at-work" {
                    h2 #at-work lang="en" { (going.title) }
                    progress max=(WHOLE) value=(done) aria-labelledby="at-work" {}
                    p { (language.with("sim-done", [("percent", (done * 100 / WHOLE).into())])) " " span.soft { (language.say("sim-leave")) } }
                    form.actions method="post" action="/simulations/end" {
                        (shown_going(language, Some(going)))
                        button.slim name="do" value="stop" { (language.say("sim-stop")) }
                        a href="/simulations" { (language.say("tools-refresh")) }
                    }
                }
            }
        }
        (None, Some(trouble)) => frame::fault(language, trouble),
        (None, None) => html! {
            @if let Some(last) = last {
                p role="status" { (language.say("sim-last")) " " a href={ "/simulations/" (last.number) } lang="en" { (last.title) } }
            }
        },
    }
}

/// The bundled scenarios by topic. The topic of the chosen one is open.
fn scenarios(form: &Form) -> Markup {
    let chosen = Shipped::named(form.sent.get("scenario")).unwrap_or(&SHIPPED[0]).name;
    html! {
        fieldset #scenario {
            legend.label { (form.language.say("sim-what")) }
            (form.at("scenario"))
            @for topic in TOPICS {
                details open[topic.scenarios().any(|(shipped, _)| shipped.name == chosen)] {
                    summary { (form.language.say(&format!("sim-topic-{}", topic.name))) }
                    div.choices lang="en" {
                        @for (shipped, question) in topic.scenarios() {
                            label.choice {
                                input type="radio" name="scenario" value=(shipped.name) checked[shipped.name == chosen];
                                span { b { (shipped.title()) } (question) }
                            }
                        }
                    }
                }
            }
        }
    }
}

fn fields(form: &Form) -> Markup {
    let language = form.language;
    html! {
        form.panel.flow method="post" action="/simulations" enctype="multipart/form-data" {
            h2 { (language.say("sim-new")) }
            (scenarios(form))
            (form.field("runs", "sim-runs").hint("sim-runs-hint").kind("number").required())
            details open[form.is_faulty("file") || !form.sent.get("settings").is_empty()] {
                summary { (language.say("sim-change")) }
                div.flow {
                    (form.field("settings", "sim-settings").hint("sim-settings-hint").lines(3))
                    (form.field("file", "sim-file").kind("file"))
                }
            }
            button.main-action name="do" value="start" { (language.say("sim-start")) }
        }
    }
}

fn earlier(language: Language, rows: &[Row]) -> Markup {
    html! {
        section {
            h2 { (language.say("sim-earlier")) }
            ul.panel.ruled-list {
                @for row in rows {
                    li {
                        div.row-head {
                            h3 lang="en" { a href={ "/simulations/" (row.number) } { (row.title) } }
                            span.small.soft { (row.at.map(|at| dates::moment(language, at)).unwrap_or_default()) }
                        }
                        p {
                            (language.with("sim-of", [("runs", row.runs.into())])) " "
                            @if row.partial { (tag("care", &language.say("sim-partial"))) }
                        }
                    }
                }
            }
        }
    }
}

fn shown_going(language: Language, going: Option<&Going>) -> Shown {
    going.iter().fold(Shown::new(), |shown, going| {
        let now = language.with("sim-now-going", [("title", going.title.as_str().into())]);
        shown.fact("going", &(going.number, &going.title), now)
    })
}

/// The number of a removed result is used again.
fn shown_result(language: Language, row: Option<&Row>) -> Shown {
    row.iter().fold(Shown::new(), |shown, row| {
        shown.fact("result", &row.at, language.with("sim-now-result", [("title", row.title.as_str().into())]))
    })
}

/// Stops the simulation at work, or removes a result.
pub(super) fn end(site: &Site, language: Language, sent: &Sent) -> Outcome {
    if sent.get("do") == "stop" {
        // One that has ended by itself needs no stopping.
        site.runs().look(|going, _| shown_going(language, going)).part().check(sent, language)?;
        site.runs().stop();
        return Ok(Answer::Go("/simulations".to_owned()));
    }
    let number = sent.get("number").parse().unwrap_or(0);
    let is_going = site.runs().look(|going, _| going.is_some_and(|going| going.number == number));
    let found = row(site, number).filter(|_| !is_going);
    shown_result(language, found.as_ref()).check(sent, language)?;
    if let Some(found) = found {
        let result = language.with("sim-remove-result", [("title", found.title.into())]);
        let question = Question::new(language.say("sim-remove-ask"), result, language.say("sim-remove"));
        if let Some(asked) =
            question.back(format!("/simulations/{number}")).ask(language, sent, "/simulations")
        {
            return asked;
        }
        let failed =
            |e: std::io::Error| Error::new(Exit::Failed, e.to_string(), "look at the folder simulations");
        fs::remove_dir_all(folder(site, number).path()).map_err(failed)?;
    }
    Ok(Answer::Go("/simulations".to_owned()))
}

pub(super) async fn start(site: &Site, mut form: Form) -> Outcome {
    let language = form.language;
    match form.sent.get("runs").parse().ok().filter(|runs| (1..=PAGE_SEEDS_MAX).contains(runs)) {
        _ if site.runs().look(|going, _| going.is_some()) => form.fault("", language.say("sim-busy")),
        None => form.fault("runs", language.with("sim-runs-invalid", [("most", PAGE_SEEDS_MAX.into())])),
        Some(runs) => {
            let begun;
            (begun, form) = site.work(move |site| (begin(site, &form.sent, runs), form)).await?;
            match begun {
                Ok(going) => {
                    site.runs().begin(going);
                    return Ok(Answer::Go("/simulations".to_owned()));
                }
                Err(error) if error.code != Code::INVALID_SCENARIO => form.error("", &error),
                Err(error) if !form.sent.files.is_empty() => form.error("file", &error),
                Err(error) if form.sent.get("settings").is_empty() => form.error("scenario", &error),
                Err(error) => form.error("settings", &error),
            }
        }
    }
    show(site, form).await
}

/// Reads the scenario, makes a folder for it, and starts its thread.
fn begin(site: &Site, sent: &Sent, runs: u64) -> Result<Going> {
    let lines = sent.get("settings").lines().map(str::trim).filter(|line| !line.is_empty());
    let settings = lines.map(str::parse).collect::<std::result::Result<Vec<Assignment>, _>>();
    let wrong = |e: &dyn std::fmt::Display, hint: &str| Error::new(Exit::Usage, e.to_string(), hint);
    let settings =
        settings.map_err(|e| wrong(&e, "write KEY = VALUE, one a line").with_code(Code::INVALID_SCENARIO))?;
    // A file of one's own is read from a file, as on the command line.
    let file = sent.files.first().map(|file| {
        let mut kept = tempfile::Builder::new().suffix(".toml").tempfile()?;
        std::io::Write::write_all(&mut kept, &file.bytes).map(|()| kept)
    });
    let file = file.transpose().map_err(|e| wrong(&e, "free some space on this computer"))?;
    let name = match &file {
        Some(file) => file.path().display().to_string(),
        None => {
            Shipped::named(sent.get("scenario")).map(|shipped| shipped.name.to_owned()).unwrap_or_default()
        }
    };
    let (named, plan, _) =
        scenario(&name, &settings).map_err(|e| Error::from(e).with_code(Code::INVALID_SCENARIO))?;
    // What a node that ended left half done has no manifest.
    let half_done = numbers(site).into_iter().map(|number| folder(site, number));
    for folder in half_done.filter(|folder| !folder.path().join("manifest.json").exists()) {
        let _ = fs::remove_dir_all(folder.path());
    }
    let number = numbers(site).first().map_or(1, |last| last + 1);
    let folder = Folder::new(folder(site, number).path())?;
    let (stop, done) = (Arc::new(AtomicBool::new(false)), Arc::new(AtomicU64::new(0)));
    let title = plan.file.title().to_owned();
    let job = Job { named, plan, settings, seeds: Seeds((1..=runs).collect()), folder };
    let (stopping, telling) = (stop.clone(), done.clone());
    let work = thread::Builder::new().name("simulation".to_owned());
    let work = work.spawn(move || job.carry_out(&stopping, &telling));
    let work =
        work.map_err(|e| Error::new(Exit::Failed, e.to_string(), "end other programs, and try again"))?;
    Ok(Going { number, title, stop, done, work })
}

/// What a simulation is to do.
struct Job {
    named: Named,
    plan: Plan,
    settings: Vec<Assignment>,
    seeds: Seeds,
    folder: Folder,
}

impl Job {
    fn carry_out(&self, stop: &AtomicBool, done: &AtomicU64) -> Result<()> {
        let Job { named, plan, settings, seeds, folder } = self;
        let tell = |share: f64| done.store((share * WHOLE as f64) as u64, Ordering::Relaxed);
        let written = match seeds.0.as_slice() {
            [seed] if plan.file.sweep().is_empty() => {
                let whole_ms = plan.file.duration().0.max(1) as f64;
                let record = sim::run(plan, *seed, stop, |progress| tell(progress.now_ms as f64 / whole_ms));
                folder.write_inputs(&plan.file.inputs()).and_then(|()| folder.write_record(&record))
            }
            _ => {
                let jobs = sim::jobs(named, plan, settings, seeds)?;
                let all = jobs.len().max(1) as f64;
                sim::sweep(plan, &jobs, seeds, 1, folder, stop, &|swept| tell(swept.parts / all)).map(drop)
            }
        };
        written.and_then(|()| write_report(folder)).map_err(|e| {
            // What nobody can read is not kept.
            let _ = fs::remove_dir_all(folder.path());
            e.into()
        })
    }
}

/// What a simulation came to: a line for each combination of what varied.
struct Numbers {
    keys: Vec<String>,
    metrics: Vec<Metric>,
    /// The values of the keys, and each metric's mean over the runs.
    lines: Vec<(Vec<String>, BTreeMap<String, Mean>)>,
    runs: usize,
}

impl Numbers {
    fn of(folder: &Folder) -> Result<Numbers> {
        let (keys, metrics, runs) = match folder.is_sweep()? {
            true => {
                let sweep = folder.sweep()?;
                let whole = sweep.runs.into_iter().filter(|run| !run.partial);
                (
                    sweep.keys,
                    metrics_of(&sweep.scenario),
                    whole.map(|run| (run.values, run.summary)).collect(),
                )
            }
            false => {
                (Vec::new(), metrics_of(&folder.manifest()?.scenario), vec![(Vec::new(), folder.summary()?)])
            }
        };
        let mut order: Vec<Vec<String>> = Vec::new();
        for (values, _) in &runs {
            if !order.contains(values) {
                order.push(values.clone());
            }
        }
        let line = |values: Vec<String>| {
            let of = |name: &str| -> Vec<f64> {
                let same = runs.iter().filter(|(found, _)| *found == values);
                same.filter_map(|(_, summary)| summary.get(name).copied().flatten()).collect()
            };
            let main = metrics.iter().filter(|metric| metric.is_main);
            let means =
                main.filter_map(|metric| Some((metric.name.to_owned(), mean(&of(metric.name))?))).collect();
            (values, means)
        };
        let lines = order.into_iter().map(line).collect();
        Ok(Numbers { keys, metrics, runs: runs.len(), lines })
    }
}

/// A number as people say it, by the unit at the end of the metric's name.
pub fn said(language: Language, name: &str, value: &Mean) -> String {
    let (unit, factor) = match name {
        name if name.ends_with("_share") || name.ends_with("recall_mean") => (" %", 100.0),
        name if name.ends_with("_ms") => (" s", 0.001),
        name if name.ends_with("_s") => (" s", 1.0),
        name if name.contains("bytes") => (" kB", 0.001),
        _ => ("", 1.0),
    };
    let digits = |value: f64| {
        let places = if value.abs() >= 100.0 { 0 } else { 2 - usize::from(value.abs() >= 10.0) };
        let text = format!("{value:.places$}");
        let text = if text.contains('.') { text.trim_end_matches('0').trim_end_matches('.') } else { &text };
        language.number(text)
    };
    let half = value.half_width.map_or(String::new(), |half| format!(" \u{b1} {}", digits(half * factor)));
    format!("{}{half}{unit}", digits(value.mean * factor))
}

pub(crate) async fn one(site: &Site, language: Language, number: u64) -> Outcome {
    let read = site.work(move |site| {
        let folder = folder(site, number);
        let found = row(site, number)?;
        Some((found, Numbers::of(&folder), folder.plots()))
    });
    let Some((row, numbers, plots)) = read.await? else { return Ok(Answer::Nothing) };
    let (numbers, plots) = (numbers?, plots?);
    let (first, more): (Vec<&Plot>, Vec<&Plot>) = plots.iter().partition(|plot| plot.is_main);
    let (first, later) = first.split_at(first.len().min(PLOTS));
    let body = html! {
        p { a href="/simulations" { (language.say("sim-back")) } }
        div.row-head {
            div.head { h1 lang="en" { (row.title) } p { (language.with("sim-of", [("runs", numbers.runs.into())])) } }
            span.small.soft { (row.at.map(|at| dates::moment(language, at)).unwrap_or_default()) }
        }
        @if row.partial { div.note.care { strong { (language.say("sim-partial")) } p { (language.say("sim-partial-why")) } } }
        @if numbers.runs == 1 { p.note { (language.say("sim-one")) } }
        section { h2 { (language.say("sim-numbers")) } div.panel { (table(language, &numbers)) } }
        section {
            h2 { (language.say("sim-plots")) }
            div.split.even { @for plot in first { (figure(number, plot)) } }
            @if !more.is_empty() || !later.is_empty() {
                details {
                    summary { (language.say("sim-plots-more")) }
                    div.split.even { @for plot in later.iter().chain(&more) { (figure(number, plot)) } }
                }
            }
        }
        form.actions method="post" action="/simulations/end" {
            (shown_result(language, Some(&row)))
            a.button href={ "/simulations/" (number) "/report.html" } download="report.html" { (language.say("sim-save")) }
            input type="hidden" name="number" value=(number);
            button.grave name="do" value="remove" { (language.say("sim-remove")) }
        }
        p.hint { (language.say("sim-same")) }
    };
    Screen::of(row.title, "/simulations", body)
}

fn figure(number: u64, plot: &Plot) -> Markup {
    html! {
        figure.plot.panel lang="en" {
            figcaption { h3 { (plot.title) } span.hint { (plot.caption) } }
            img src={ "/simulations/" (number) "/" (plot.name) ".svg" } alt=(plot.title) loading="lazy";
        }
    }
}

fn table(language: Language, numbers: &Numbers) -> Markup {
    let metrics: Vec<&str> = numbers
        .metrics
        .iter()
        .map(|metric| metric.name)
        .filter(|name| numbers.lines.iter().any(|(_, means)| means.contains_key(*name)))
        .collect();
    let called = |name: &str| match numbers.metrics.iter().find(|metric| metric.name == name) {
        Some(added) if METRICS.iter().all(|built_in| built_in.name != name) => added.label.to_owned(),
        _ => language.say(&format!("metric-{}", name.replace('_', "-"))),
    };
    html! {
        @if let [(_, means)] = numbers.lines.as_slice() {
            dl.facts.ruled {
                @for name in &metrics { @if let Some(value) = means.get(*name) { div { dt { (called(name)) } dd { (said(language, name, value)) } } } }
            }
        } @else {
            table.table role="table" {
                caption { (language.say("sim-means")) }
                thead role="rowgroup" {
                    tr role="row" {
                        th scope="col" role="columnheader" { code { (numbers.keys.join(", ")) } }
                        @for name in &metrics { th scope="col" role="columnheader" { (called(name)) } }
                    }
                }
                tbody role="rowgroup" {
                    @for (values, means) in &numbers.lines {
                        tr role="row" {
                            th scope="row" role="rowheader" { (values.join(", ")) }
                            @for name in &metrics {
                                td role="cell" data-name=(called(name)) {
                                    (means.get(*name).map_or("-".to_owned(), |value| said(language, name, value)))
                                }
                            }
                        }
                    }
                }
            }
        }
    }
}

/// A plot, or the whole report, which needs nothing besides.
pub(crate) async fn file(site: &Site, number: u64, name: &str) -> Outcome {
    let name = name.to_owned();
    let read = site.work(move |site| {
        let folder = folder(site, number);
        // Names come from the folder's own list, so that no other file is read.
        let plot = name
            .strip_suffix(".svg")
            .filter(|name| folder.plots().is_ok_and(|plots| plots.iter().any(|plot| plot.name == *name)));
        let (kind, file) = match plot {
            Some(plot) => ("image/svg+xml", format!("plots/{plot}.svg")),
            None if name == "report.html" => ("text/html; charset=utf-8", name),
            None => return None,
        };
        let saved = file.rsplit('/').next().unwrap_or_default().to_owned();
        Some(Answer::File(kind, saved, fs::read(folder.path().join(&file)).ok()?))
    });
    Ok(read.await?.unwrap_or(Answer::Nothing))
}
