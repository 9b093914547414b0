//! Which skills are most asked for, which rise and fall, and the upload of past job postings.

use knackmesh_protocol::{
    growth::{Coverage, Need},
    hub::trends::Scope,
    skill::SkillId,
};
use maud::{Markup, html};

use super::{
    form::Form,
    labels::Labels,
    parts, places,
    site::{Answer, Outcome, Screen, Site},
    trend_chart::{self, day, decimal, percent},
    words::{Language, Translate},
};
use crate::{
    api::{
        Code,
        jobs::{
            ForgetImported, ListHoldings,
            trends::{
                EMPLOYERS_MIN, PostingImport, SkillShare, Trend, TrendPeriod, TrendReport, TrendRow,
                TrendSource,
            },
        },
        table::TableChoices,
    },
    client::{jobs::Input, readers::posting_files::PostingFiles},
    page::access::Access,
    system::is_browser,
};

const PLACE: &str = "/trends";
const CONSOLE: &str = "/console/trends";
const PERIODS: [&str; 5] = ["13w", "26w", "1y", "2y", "5y"];
const ROWS: usize = 30;
const CHARTS: usize = 6;
/// Skills that the Jobs screen names.
const NAMED: usize = 3;

pub(super) async fn show(site: &Site, form: Form) -> Outcome {
    screen(site, PLACE, form, None).await
}

pub(in crate::page) async fn in_console(site: &Site, mut form: Form) -> Outcome {
    form.sent.set("source", TrendSource::Hub.name());
    screen(site, CONSOLE, form, None).await
}

/// What employers ask for in the occupation of her published profile. Empty unless the hub names something.
pub(super) async fn for_profile(site: &Site, language: Language) -> Markup {
    // Falling skills are among the first rows, and are not named here.
    let report = site.client().jobs().scoped_trends(PERIODS[1], None, None, Scope::Profile, 3 * NAMED).await;
    let Ok(TrendReport { occupation: Some(occupation), mut skills, .. }) = report else {
        return Markup::default();
    };
    skills.retain(|row| row.trend != Trend::Falling);
    let labels = Labels::new(site, language);
    let names = Vec::from_iter(skills.iter().take(NAMED).map(|row| match row.trend {
        Trend::Rising => language.with("trends-skill-rising", [("skill", labels.of(&row.skill).into())]),
        _ => labels.of(&row.skill),
    }));
    let query = String::from_iter(form_urlencoded::byte_serialize(occupation.as_str().as_bytes()));
    html! {
        @if !names.is_empty() {
            p.note #in-demand {
                b { (language.with("trends-in-demand", [("occupation", labels.everyday(&occupation).into())])) }
                " " (names.join(" · ")) " " br;
                a href={ (PLACE) "?occupation=" (query) } { (language.say("trends-more")) }
            }
        }
    }
}

pub(super) async fn import(site: &Site, mut form: Form) -> Outcome {
    let uploads = std::mem::take(&mut form.sent.files);
    let choices = site.client().table_choices(TableChoices::default()).await?;
    let files = site.work(move |site| {
        let mut files = PostingFiles::default();
        for upload in uploads {
            let input = Input::new(upload.name, &upload.bytes[..]);
            files.add(input.map(|input| input.with_choices(choices.clone())), site.vocabulary());
        }
        files
    });
    let imported = site.client().jobs().import_postings(files.await?).await?;
    if imported.added + imported.known == 0 {
        form.fault("files", form.language.say("trends-import-none"));
    } else {
        form.sent.set("source", TrendSource::Imported.name());
        form.sent.set("since", PERIODS[PERIODS.len() - 1]);
    }
    screen(site, PLACE, form, Some(imported)).await
}

pub(super) async fn forget(site: &Site) -> Outcome {
    site.client().call(ForgetImported {}).await?;
    Ok(Answer::Go(PLACE.to_owned()))
}

async fn screen(site: &Site, path: &'static str, mut form: Form, imported: Option<PostingImport>) -> Outcome {
    if form.sent.get("since").is_empty() {
        form.sent.set("since", PERIODS[1]);
    }
    let (language, region) = (form.language, places::read_country(&mut form, "region"));
    let (since, source) = (form.sent.get("since").to_owned(), form.sent.parsed("source")?);
    let occupation: Option<SkillId> = form.sent.parsed("occupation")?;
    let is_of_hub = matches!(source, None | Some(TrendSource::Hub));
    let scope = occupation.filter(|_| is_of_hub).map_or(Scope::All, Scope::Occupation);
    let (jobs, title) = (site.client().jobs(), language.say("trends-title"));
    let place = if is_browser() { super::list::PLACE } else { path };
    let head = html! { div.head { h1 { (title) } p { (language.say("trends-how")) } } };
    let has_sources = !is_browser() && path == PLACE && jobs.counts_postings();
    let report = match jobs.scoped_trends(&since, region, source, scope, ROWS).await {
        Err(error) if [Code::HUB_UNSUPPORTED, Code::HUB_NONE].contains(&error.code) => {
            let why = if error.code == Code::HUB_NONE { "trends-no-hub" } else { "trends-old-hub" };
            let body = html! {
                (head)
                p.note { (language.say(why)) }
                @if has_sources { p { a href=(PLACE) { (language.say("trends-own")) } } }
            };
            return Screen::of(title, place, body);
        }
        report => report?,
    };
    let held = if site.seat().is_none() && path == PLACE {
        site.client().call(ListHoldings {}).await?.0
    } else {
        Vec::new()
    };
    form.sent.set("source", report.source.name());
    // Reading all names takes a while the first time.
    site.work(|site| site.vocabulary().skills().len()).await?;

    let periods = PERIODS.map(|period| (period.to_owned(), language.say(&format!("trends-last-{period}"))));
    let other_period = (!PERIODS.contains(&since.as_str())).then(|| (since, day(language, &report.since)));
    let sources = TrendSource::ALL.map(|source| {
        let postings = [("postings", report.samples.of(source).postings.into())];
        (source.name().to_owned(), language.with(&format!("trends-source-{}", source.name()), postings))
    });
    let (labels, coverage) = (Labels::new(site, language), Coverage::new(&held, site.vocabulary()));
    let name = |id: &SkillId| {
        let is_held = coverage.meeting(&Need::of(id.clone())).is_some();
        html! { (labels.everyday(id)) @if is_held { " " (parts::tag("good", &language.say("trends-held"))) } }
    };
    let occupations = occupations(labels, &report);
    let body = html! {
        (head)
        (form.summary())
        @if let Some(imported) = &imported { (receipt(language, imported)) }
        form.trend-filter action=(path) {
            (form.field("since", "trends-period").options(periods.into_iter().chain(other_period)))
            @if has_sources { (form.field("source", "trends-source").options(sources)) }
            @if occupations.len() > 1 { (form.field("occupation", "trends-occupation").options(occupations)) }
            (places::country_field(&form, "region", "places-country"))
            button { (language.say("trends-show")) }
        }
        @if !form.is_faulty("region") { (results(labels, &report, &name)) }
        @if report.source == TrendSource::Hub {
            p.hint {
                (language.say("trends-hub-sample"))
                @if site.seat().is_none() && path == PLACE { " " (language.say("trends-hub-sees")) }
            }
        }
        @if has_sources && site.allows(Access::Local) { (imports(&form, &report)) }
    };
    Screen::with_form(title, place, &form, body)
}

/// The choices of the filter: all occupations, then each by name.
fn occupations(labels: Labels<'_>, report: &TrendReport) -> Vec<(String, String)> {
    let chosen = report.occupation.iter().filter(|id| !report.occupations.contains(id));
    let mut all = Vec::from_iter(
        report.occupations.iter().chain(chosen).map(|id| (id.as_str().to_owned(), labels.everyday(id))),
    );
    all.sort_by_key(|(_, name)| name.to_lowercase());
    all.insert(0, (String::new(), labels.language.say("trends-occupation-all")));
    all
}

fn imports(form: &Form, report: &TrendReport) -> Markup {
    let language = form.language;
    html! {
        form.panel method="post" action="/trends/import" enctype="multipart/form-data" {
            h2 { (language.say("trends-import")) }
            p { (language.say("trends-import-how")) }
            (parts::file_field(form, "files", "trends-files", "", true))
            button { (language.say("trends-import-do")) }
        }
        @if report.samples.imported.postings > 0 {
            details {
                summary { (language.say("trends-forget")) }
                form.flow method="post" action="/trends/forget" {
                    p { (language.say("trends-forget-what")) }
                    button.grave { (language.say("trends-forget-do")) }
                }
            }
        }
    }
}

fn receipt(language: Language, imported: &PostingImport) -> Markup {
    let counts = [("added", imported.added.into()), ("known", imported.known.into())];
    html! {
        @if imported.added + imported.known > 0 {
            div.done role="status" {
                p { (language.with("trends-imported", counts)) }
                @if imported.without_region > 0 { p { (language.with("trends-without-region", [("n", imported.without_region.into())])) } }
                @if imported.without_employer > 0 { p { (language.with("trends-without-employer", [("n", imported.without_employer.into())])) } }
            }
        }
        (parts::notes(&language.say("trends-skipped"), &imported.skipped))
    }
}

fn results(labels: Labels<'_>, report: &TrendReport, name: &dyn Fn(&SkillId) -> Markup) -> Markup {
    let language = labels.language;
    let Some(later) = &report.later else {
        let why = match report.source {
            TrendSource::Hub => "trends-none-hub",
            TrendSource::Trusted if report.samples.anyone.postings > 0 => "trends-none-trusted",
            _ => "trends-none-why",
        };
        return html! { div.empty { h2 { (language.say("trends-none")) } p { (language.say(why)) } } };
    };
    if report.source == TrendSource::Hub && !report.has_enough_data {
        return ranking(language, report, name);
    }
    let clear: Vec<&TrendRow> = report.skills.iter().filter(|row| row.trend.is_clear()).collect();
    let of = |trend| clear.iter().copied().filter(|row| row.trend == trend).take(CHARTS).collect::<Vec<_>>();
    let groups = match (report.has_enough_data, clear.is_empty()) {
        (false, _) => Vec::new(),
        (true, true) => vec![("trends-most", report.skills.iter().take(CHARTS).collect())],
        (true, false) => vec![("trends-rising", of(Trend::Rising)), ("trends-falling", of(Trend::Falling))],
    };
    let scale = trend_chart::scale(groups.iter().flat_map(|(_, rows)| rows.iter().copied()));
    html! {
        section {
            h2 { (language.say("trends-sample")) }
            dl.facts {
                @if let Some(earlier) = &report.earlier { div { dt { (language.say("trends-earlier")) } dd { (period(language, earlier)) } } }
                div { dt { (language.say("trends-later")) } dd { (period(language, later)) } }
            }
            @if report.source == TrendSource::Anyone { p.note.care { (language.say("trends-unverified")) } }
            @if report.incomplete_weeks > 0 { p.note.care { (language.with("trends-incomplete", [("n", report.incomplete_weeks.into())])) } }
            @if !report.has_enough_data {
                p.note.care { (language.with("trends-too-little", [("n", EMPLOYERS_MIN.into())])) }
            } @else if clear.is_empty() {
                p.note { (language.say("trends-no-trend")) }
            }
        }
        @for (heading, rows) in groups.iter().filter(|(_, rows)| !rows.is_empty()) {
            section {
                h2 { (language.say(heading)) }
                ul.trend-charts {
                    @for row in rows { li.panel { (trend_chart::figure(language, &labels.everyday(&row.skill), row, &report.intervals, scale)) } }
                }
            }
        }
        section {
            h2 { (language.say("trends-figures")) }
            div.panel { (table(language, report, name)) }
            @if report.source != TrendSource::Hub { (labels.pack_hint(report.skills.iter().map(|row| &row.skill))) }
        }
    }
}

/// A sample that is too small to compare: plain counts, without percentages or changes.
fn ranking(language: Language, report: &TrendReport, name: &dyn Fn(&SkillId) -> Markup) -> Markup {
    let sample = report.samples.of(report.source);
    html! {
        section.panel #ranking {
            h2 { (language.say("trends-most")) }
            p { (language.with("trends-counted", [("size", size(language, sample.postings, sample.employers).into())])) }
            @if report.skills.is_empty() { p { (language.say("trends-no-skills")) } }
            ol.trend-ranking {
                @for row in &report.skills {
                    li {
                        span { (name(&row.skill)) } " "
                        span.soft { (size(language, row.earlier.postings + row.later.postings, row.employers)) }
                    }
                }
            }
        }
        p.note { (language.with("trends-too-little", [("n", EMPLOYERS_MIN.into())])) }
    }
}

fn table(language: Language, report: &TrendReport, name: &dyn Fn(&SkillId) -> Markup) -> Markup {
    let [skill, earlier, later, change, trend] =
        ["skill", "earlier", "later", "change", "trend"].map(|name| language.say(&format!("trends-{name}")));
    let share = |share: &SkillShare| {
        html! { (percent(language, share.percent)) br; small.soft { (size(language, share.postings, share.employers)) } }
    };
    let counts = [("shown", report.skills.len().into()), ("all", report.skills_total.into())];
    html! {
        table.table {
            caption { (language.with("trends-caption", counts)) }
            thead { tr { @for name in [&skill, &earlier, &later, &change, &trend] { th scope="col" { (name) } } } }
            tbody {
                @for row in &report.skills {
                    tr {
                        th scope="row" { (name(&row.skill)) }
                        td data-name=(earlier) { @if report.earlier.is_some() { (share(&row.earlier)) } @else { "–" } }
                        td data-name=(later) { (share(&row.later)) }
                        td data-name=(change) { @if report.has_enough_data { (points(language, row.change())) } @else { "–" } }
                        td data-name=(trend) {
                            @match row.trend {
                                Trend::Rising => { b { (language.say("trends-rising")) } }
                                Trend::Falling => { b { (language.say("trends-falling")) } }
                                Trend::NoClearChange => { (language.say("trends-unclear")) }
                                _ => { (language.say("trends-little")) }
                            }
                        }
                    }
                }
            }
        }
    }
}

fn points(language: Language, change: f64) -> String {
    let sign = if change < 0.0 { "−" } else { "+" };
    language.with("trends-points", [("n", format!("{sign}{}", decimal(language, change.abs())).into())])
}

fn period(language: Language, period: &TrendPeriod) -> String {
    format!("{}: {}", trend_chart::span(language, period), size(language, period.postings, period.employers))
}

fn size(language: Language, postings: u64, employers: usize) -> String {
    language.with("trends-size", [("postings", postings.into()), ("employers", employers.into())])
}
