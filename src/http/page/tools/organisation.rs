//! Workforce maps: one or two organisations from their maps or staff exports, with what they lack and a training plan.

pub(crate) mod names;
pub(crate) mod results;

use knackmesh_protocol::{role::Currency, text::shown};
use maud::{Markup, html};

use super::{
    columns,
    form::Form,
    labels::{self, Labels, picker},
    parts,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::Translate,
};
use crate::{
    api::{
        Error,
        table::{TableChoices, TableKind, TableReading},
        workforce::SettledName,
    },
    client::{
        jobs::{Input, Offered},
        workforce::{
            analysis::Analysis,
            census::Census,
            sources::{Mapped, Question, StaffFile, Wanted},
        },
    },
};

const PLACE: &str = "/organisation";

/// Below this share of staff with an occupation, the questions come before the results.
const SETTLED_PERCENT: u64 = 80;

#[derive(Default)]
struct Upload {
    files: Vec<Input>,
    catalogues: Vec<Input>,
}

struct Found {
    maps: Vec<Mapped>,
    analysis: Analysis,
    notes: Vec<String>,
}

/// Where files are chosen.
pub(super) async fn show(site: &Site, mut form: Form) -> Outcome {
    form.sent.set("people", "10");
    screen(&form, site.client().workforce().live_census().await?.is_some(), &Markup::default())
}

fn screen(form: &Form, has_live: bool, found: &Markup) -> Outcome {
    let language = form.language;
    let (title, upload) = (language.say("tools-maps"), form.sent.get("upload"));
    let body = html! {
        div.head { h1 { (title) } p { (language.say("maps-why")) } }
        (form.summary())
        (found)
        section.panel {
            form.flow method="post" action=(PLACE) enctype="multipart/form-data" {
                @if has_live {
                    label.choice {
                        input type="checkbox" name="live" value="1" checked[!form.sent.get("live").is_empty()];
                        span { (language.say("maps-live")) }
                    }
                }
                @if upload.is_empty() && !has_live {
                    (parts::file_field(form, "maps", "maps-files", "", true))
                } @else {
                    input type="hidden" name="upload" value=(upload);
                    (columns::carried(&form.sent))
                    div.field {
                        label for="maps" { (language.say("maps-files")) }
                        span.hint #maps-hint { (language.say(if upload.is_empty() { "maps-files-live" } else { "maps-files-kept" })) }
                        (form.at("maps"))
                        input #maps name="maps" type="file" multiple aria-describedby="maps-hint";
                    }
                }
                (form.field("catalogue", "maps-catalogue").kind("file").hint("maps-catalogue-hint"))
                (form.field("currency", "job-currency").hint("grow-currency-hint"))
                (form.field("scale", "maps-scale").hint("maps-scale-hint"))
                @for planned in form.sent.all("planned") {
                    label.choice {
                        input type="checkbox" name="planned" value=(planned) checked;
                        span { (planned.rsplit_once('=').map_or_else(String::new, |(name, people)| format!("{name}: {people}"))) }
                    }
                }
                (picker(form, "role", "maps-role", labels::Wanted::Either))
                @let people = form.field("people", "maps-people").kind("number");
                @if form.sent.get("latest").is_empty() { (people) } @else {
                    input type="hidden" name="latest" value=(form.sent.get("latest"));
                    (people.hint("maps-people-hint"))
                }
                button.main-action { (language.say("maps-show")) }
            }
            p.soft { (language.say("maps-how")) }
        }
    };
    Screen::with_form(title, PLACE, form, body)
}

/// Settles the names that the form answers, then shows the analysis or sends its training plan.
///
/// An analysis can take a minute, so it does not wait for other forms. Only the names are compared with what the page showed.
pub(super) async fn look(site: &Site, mut form: Form) -> Outcome {
    let live = site.client().workforce().live_census().await?;
    let (has_live, live) = (live.is_some(), live.filter(|_| !form.sent.get("live").is_empty()));
    let upload = uploaded(site, &mut form, live.is_some());
    let choices = TableChoices { is_shared: true, ..columns::choices(site.client(), &form.sent).await? };
    let (kept, catalogues) = upload.map(|upload| (upload.files, upload.catalogues)).unzip();
    let (chosen, settled) = (choices.clone(), site.client().workforce().settled_names().await?);
    let (mut form, answers, files, readings) = site
        .work(move |site| {
            let labels = Labels::new(site, form.language);
            let (answers, mut readings) =
                (names::answers(&mut form, &settled, labels, site.vocabulary()), Vec::new());
            let files = kept.and_then(|inputs| read(site, &mut form, &inputs, &chosen, &mut readings));
            (form, answers, files, readings)
        })
        .await?;
    let settled = site.client().workforce().settle(answers, Vec::new()).await?;
    for (_, reading) in &readings {
        site.client().remember_columns(reading).await?;
    }
    let remembered = site.client().table_choices(TableChoices::default()).await?;
    let posted = site.client().jobs().bookable_courses(form.language).await?;
    site.work(move |site| {
        let catalogues = catalogues.into_iter().flatten().map(|input| input.with_choices(remembered.clone()));
        let catalogues: Vec<Input> = catalogues.collect();
        let found = files.and_then(|files| analysed(site, &mut form, (live, &files), (catalogues, posted), &settled));
        let columns = html! {
            @if !readings.is_empty() {
                form.flow method="post" action=(PLACE) {
                    (question(&form))
                    @for (file, reading) in &readings { (columns::panel(form.language, if readings.len() > 1 { file } else { "" }, reading, &choices)) }
                }
            }
        };
        let Some(found) = found else { return screen(&form, has_live, &columns) };
        if form.sent.get("download") == "plan" {
            let table = found.analysis.plan_csv().into_bytes();
            return Ok(Answer::File("text/csv; charset=utf-8", "training-plan.csv".to_owned(), table));
        }
        let labels = Labels::new(site, form.language);
        let names = names::panel(&form, &found.maps, &settled, labels, site.vocabulary(), PLACE, &carried(&form));
        let asks_first = found.analysis.titles.iter().any(|one| one.percent < SETTLED_PERCENT && one.unsettled > 0);
        let body = html! {
            @for (file, reading) in &readings {
                @let possible = reading.possible_departments();
                @if !possible.is_empty() {
                    form.note.care.flow method="post" action=(PLACE) {
                        (carried(&form))
                        (columns::department(form.language, file, &possible))
                    }
                }
            }
            (results::uncertainty(form.language, &found.analysis))
            @if asks_first { (names) }
            (results::summary(form.language, &found.analysis))
            (results::plan(&form, labels, &found.analysis))
            @if !found.notes.is_empty() {
                details.note.care #assumed {
                    summary { (form.language.with("maps-notes-count", [("n", found.notes.len().into())])) }
                    ul lang="en" { @for note in &found.notes { li { (note) } } }
                }
            }
            (results::usual(form.language, labels, &found.analysis))
            @if !asks_first { (names) }
            (columns)
            (results::skills(form.language, labels, &found.analysis))
            @for map in &found.maps { (results::map(form.language, labels, &map.view)) }
        };
        screen(&form, has_live, &body)
    })
    .await?
}

/// What the other forms of a result repeat, so that they show the same analysis.
fn carried(form: &Form) -> Markup {
    html! { (question(form)) (columns::carried(&form.sent)) }
}

fn question(form: &Form) -> Markup {
    html! {
        @for name in ["upload", "live", "people", "planned", "latest", "currency", "scale"] {
            @for value in form.sent.all(name) { input type="hidden" name=(name) value=(value); }
        }
    }
}

/// `None` when there is nothing to show. A planned job that cannot be read is marked, and the rest is shown.
fn analysed(
    site: &Site,
    form: &mut Form,
    (live, files): (Option<Census>, &[StaffFile]),
    (catalogues, posted): (Vec<Input>, Vec<Offered>),
    settled: &[SettledName],
) -> Option<Found> {
    let vocabulary = site.vocabulary();
    let live = live.map(|census| Ok(Mapped::of_stored(census, settled, vocabulary)));
    let maps = live
        .into_iter()
        .chain(files.iter().map(|file| file.mapped(settled, vocabulary)))
        .collect::<Result<Vec<_>, Error>>();
    let maps = maps.map_err(|error| form.error("maps", &error)).ok()?;
    let read = |text: &str| {
        let (name, people) = text.rsplit_once('=')?;
        Some((name.to_owned(), people.parse().ok()?))
    };
    let mut planned: Vec<(String, u32)> = form.sent.all("planned").filter_map(read).collect();
    let latest =
        read(form.sent.get("latest")).and_then(|latest| planned.iter().position(|one| *one == latest));
    let currency: Option<Currency> =
        form.sent.parsed("currency").map_err(|error| form.error("currency", &error)).ok()?;
    let typed = form.sent.get("role").to_owned();
    match form.sent.parsed::<u32>("people") {
        _ if typed.is_empty() && latest.is_none() => {}
        // Without a new name, the number is that of the latest one.
        Ok(people @ (None | Some(1..))) if typed.is_empty() => {
            if let Some((at, people)) = latest.zip(people) {
                planned[at].1 = people;
            }
        }
        Ok(people @ (None | Some(1..))) => {
            // The export's own names come first, then those of the reader's language.
            let translated = Labels::new(site, form.language).resolve(&typed, labels::Wanted::Either);
            let is_known = |name: &String| Question::knows(name, &maps, settled, vocabulary);
            let label = translated.as_ref().ok().map(|picked| picked.label.clone());
            match std::iter::once(typed).chain(label).find(is_known) {
                Some(name) => {
                    form.sent.set("role", "");
                    planned.push((name, people.unwrap_or(1)));
                }
                None => {
                    form.fault("role", translated.err().unwrap_or_else(|| form.language.say("error-usage")))
                }
            }
        }
        _ => form.fault("people", form.language.say("maps-people-invalid")),
    }
    keep_planned(form, planned.iter().map(|(name, people)| (name, *people)));
    let mut notes = Vec::new();
    let wanted = planned.into_iter().map(|(name, people)| (Wanted::Named(name), people)).collect();
    let question = Question { wanted, catalogues, posted, currency, ..Question::default() };
    let analysis = question.analyse(&maps, settled, vocabulary, |note| notes.push(note.to_owned()));
    let analysis = analysis.map_err(|error| form.error("catalogue", &error)).ok()?;
    // Of two names for the same work, the analysis keeps the later one.
    keep_planned(
        form,
        analysis.roles.iter().filter(|_| analysis.is_planned).map(|row| (&row.typed, row.wanted)),
    );
    Some(Found { maps, analysis, notes })
}

/// Puts the planned work into the form. Its field for people then shows the number of the latest.
fn keep_planned<'p>(form: &mut Form, planned: impl Iterator<Item = (&'p String, u32)>) {
    form.sent.remove("planned");
    form.sent.remove("latest");
    for (name, people) in planned {
        form.sent.push("planned", format!("{name}={people}"));
        form.sent.set("latest", format!("{name}={people}"));
        if form.sent.get("role").is_empty() && !form.is_faulty("people") {
            form.sent.set("people", people.to_string());
        }
    }
}

/// The files of the form, and for a field without any those that it was sent with before. They are kept in memory, by account.
fn uploaded(site: &Site, form: &mut Form, is_live: bool) -> Option<Upload> {
    let (sent, mut kept) = (std::mem::take(&mut form.sent.files), Sent::default());
    kept.set("upload", form.sent.get("upload"));
    site.tables().keep_files(&mut kept);
    let is_new = !sent.is_empty();
    if !is_new && kept.files.is_empty() && !kept.get("upload").is_empty() {
        form.sent.remove("upload");
        form.fault("maps", form.language.say("maps-files-gone"));
        return None;
    }
    if sent.iter().any(|file| file.field != "catalogue") {
        columns::clear(&mut form.sent);
    }
    kept.files.retain(|old| sent.iter().all(|new| new.field != old.field));
    kept.files.extend(sent);
    kept.files.retain(|file| ["maps", "catalogue"].contains(&file.field.as_str()));
    let mut upload = Upload::default();
    for file in &kept.files {
        let input = Input::new(shown(&file.name), &*file.bytes)
            .map_err(|error| form.error(&file.field, &error))
            .ok()?;
        if file.field == "catalogue" { &mut upload.catalogues } else { &mut upload.files }.push(input);
    }
    if !(1..=2).contains(&(upload.files.len() + usize::from(is_live))) {
        form.fault("maps", form.language.say(if is_live { "maps-files-live" } else { "maps-one-or-two" }));
        return None;
    }
    if is_new {
        site.tables().keep_files(&mut kept);
        form.sent.set("upload", kept.get("upload"));
    }
    Some(upload)
}

/// The staff files, or `None` if one is refused. `readings` gets those of exports, and of a refused table.
fn read(
    site: &Site,
    form: &mut Form,
    inputs: &[Input],
    choices: &TableChoices,
    readings: &mut Vec<(String, TableReading)>,
) -> Option<Vec<StaffFile>> {
    let scale = form
        .sent
        .parsed("scale")
        .map_err(|_| form.fault("scale", form.language.say("maps-scale-hint")))
        .ok()?;
    let mut files = Vec::new();
    for input in inputs {
        let input = input.clone().with_choices(choices.clone());
        let file = StaffFile::read(&input, scale, site.vocabulary());
        let reading = file
            .as_ref()
            .map_or_else(|_| input.unread_table(TableKind::Staff), |file| file.reading().cloned());
        readings.extend(reading.map(|reading| (input.name.display().to_string(), reading)));
        files.extend(file.map_err(|error| form.error("maps", &error)));
    }
    (files.len() == inputs.len()).then_some(files)
}
