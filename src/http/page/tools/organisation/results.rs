//! The panels of a workforce analysis.

use maud::{Markup, PreEscaped, html};

use super::{PLACE, carried};
use crate::{
    client::workforce::{
        MapReport,
        analysis::Analysis,
        census::{Side, Source},
        departments::StaffReport,
        sources::MapView,
        training::{Booking, Optimality},
    },
    page::{
        dates,
        form::Form,
        jobs::facts::cost_text,
        labels::Labels,
        parts,
        words::{Language, Translate},
    },
};

/// Rows of a table on the screen.
const ROWS: usize = 60;

/// `columns` name messages.
fn table<const N: usize>(
    language: Language,
    columns: [&str; N],
    rows: impl Iterator<Item = [String; N]>,
) -> Markup {
    headed(language, columns.map(|name| language.say(name)), rows)
}

fn headed<const N: usize>(
    language: Language,
    columns: [String; N],
    rows: impl Iterator<Item = [String; N]>,
) -> Markup {
    let rows: Vec<_> = rows.collect();
    html! {
        table.table {
            thead { tr { @for column in &columns { th { (column) } } } }
            tbody {
                @for row in rows.iter().take(ROWS) {
                    tr { @for (at, cell) in row.iter().enumerate() { td data-name=[(at > 0).then_some(&columns[at])] { (cell) } } }
                }
            }
        }
        @if rows.len() > ROWS { p.soft { (language.with("maps-listed", [("listed", ROWS.into()), ("all", rows.len().into())])) } }
    }
}

fn source(language: Language, source: Source) -> Markup {
    match source {
        Source::Consent => parts::tag("good", &language.say("maps-source-consent")),
        Source::Employer => parts::tag("care", &language.say("maps-source-employer")),
    }
}

fn staff(language: Language, side: &Side) -> String {
    let message = if side.source == Source::Consent { "maps-counted" } else { "maps-staff" };
    language
        .with(message, [("people", side.people.into()), ("day", dates::day(language, side.issued).into())])
}

fn range(least: u32, most: u32) -> String {
    if least == most { most.to_string() } else { format!("{least}–{most}") }
}

/// The people whom the figures cannot count, and the shortfalls that they could fill.
pub(super) fn uncertainty(language: Language, analysis: &Analysis) -> Markup {
    let unsettled: u32 = analysis.titles.iter().map(|one| one.unsettled).sum();
    html! {
        @if unsettled > 0 {
            div.note.care.flow #unsettled {
                p { (language.with("maps-unsettled", [("n", unsettled.into())])) " " a href="#names" { (language.say("maps-settle")) } }
                @for row in &analysis.roles {
                    @if let Some((people, titles)) = row.candidates() {
                        p { (language.with("maps-could-fill", [
                            ("role", row.role.as_str().into()), ("range", range(row.short_by_at_least, row.short_by).into()),
                            ("n", people.into()), ("titles", titles.into()),
                        ])) }
                    }
                }
            }
        }
    }
}

/// What two staffs share and what only one has, by their occupations.
pub(super) fn usual(language: Language, labels: Labels<'_>, analysis: &Analysis) -> Markup {
    let (Some(usual), Some(second)) = (&analysis.usual, &analysis.second) else { return Markup::default() };
    let only = |side: &Side| language.with("maps-usual-only", [("name", side.organisation.clone().into())]);
    let headings = [language.say("maps-usual-both"), only(&analysis.first), only(second)];
    html! {
        section.panel {
            h2 { (language.say("maps-usual-skills")) }
            p.soft { (language.say("maps-usual-how")) }
            @for (heading, skills) in headings.iter().zip(usual.highlights()).filter(|(_, skills)| !skills.is_empty()) {
                h3 { (heading) }
                @let rows = skills.iter().map(|one| [labels.of(&one.row.skill), labels.named(&one.occupation), one.row.first.to_string(), one.row.second.to_string()]);
                (headed(language, [language.say("maps-skill"), language.say("maps-usual-for"), analysis.first.organisation.clone(), second.organisation.clone()], rows))
            }
        }
    }
}

pub(super) fn summary(language: Language, analysis: &Analysis) -> Markup {
    let overlap = if analysis.is_overlap_of_jobs { "maps-common-jobs" } else { "maps-common" };
    html! {
        section.panel {
            @if let Some(percent) = analysis.overlap_percent {
                h2 { (language.with(overlap, [("percent", percent.into())])) }
                @if let Some(usual) = &analysis.usual {
                    p { (language.with("maps-common-usual", [("percent", usual.overlap_percent.into())])) }
                }
                p.soft { (language.say("maps-common-how")) }
            }
            @for side in analysis.sides() {
                p { strong { (side.organisation) } ": " (staff(language, side)) " " (source(language, side.source)) }
            }
        }
    }
}

fn price(language: Language, booking: &Booking) -> String {
    let price = cost_text(&booking.price, language);
    match (booking.groups, booking.group_size) {
        (None, _) => price,
        (_, None) => language.with("maps-per-group", [("price", price.into())]),
        (Some(groups), Some(size)) => language
            .with("maps-per-groups", [("price", price.into()), ("n", groups.into()), ("size", size.into())]),
    }
}

pub(super) fn plan(form: &Form, labels: Labels<'_>, analysis: &Analysis) -> Markup {
    let language = form.language;
    let roles = analysis.roles.iter().map(|row| {
        let in_job = row.in_job.map_or_else(|| "–".to_owned(), |people| people.to_string());
        [row.role.clone(), row.wanted.to_string(), in_job, range(row.short_by_at_least, row.short_by)]
    });
    let courses = analysis.courses.iter().map(|row| {
        let title = row
            .provider
            .as_ref()
            .map_or_else(|| row.title.clone(), |provider| format!("{} ({provider})", row.title));
        let title = match &row.doubt {
            Some(word) => {
                language.with("maps-doubt", [("course", title.into()), ("word", word.as_str().into())])
            }
            None => title,
        };
        let title = match &row.level_doubt {
            Some(word) => {
                language.with("maps-level-doubt", [("course", title.into()), ("word", word.as_str().into())])
            }
            None => title,
        };
        [
            title,
            row.roles.join(", "),
            range(row.places_at_least, row.places),
            price(language, row),
            cost_text(&row.cost, language),
        ]
    });
    let skill = |name: &str, level| match level {
        Some(level) => language.with(
            "maps-at-level",
            [("skill", labels.named(name).into()), ("level", parts::level(language, level).into())],
        ),
        None => labels.named(name),
    };
    let lacking = analysis.lacking.iter().map(|row| {
        let need = match &row.usual_for {
            Some(holders) => language.with(
                "maps-usual-mark",
                [
                    ("skill", skill(&row.skill, row.level).into()),
                    ("occupation", labels.named(&holders.occupation).into()),
                    ("n", holders.people.into()),
                    ("name", holders.organisation.as_str().into()),
                ],
            ),
            None => skill(&row.skill, row.level),
        };
        let among = if row.in_job.is_some() { "maps-of-job" } else { "maps-of-wanted" };
        let short = language.with(
            among,
            [
                ("range", range(row.lacking_at_least, row.lacking).into()),
                ("n", row.in_job.unwrap_or(row.wanted).into()),
            ],
        );
        let course = match (row.trained, row.uncovered) {
            (0, 0) => "–".to_owned(),
            (0, _) => language.say("maps-no-course"),
            _ => row.courses.join(", "),
        };
        [need, row.role.clone(), range(row.had, row.had_at_most), short, course]
    });
    let (covered, all) = analysis.coverage();
    let is_range = analysis.courses.iter().any(|row| row.places_at_least < row.places);
    let has_usual_gaps = analysis.lacking.iter().any(|row| row.is_usual);
    html! {
        @if analysis.usual.is_some() && analysis.roles.is_empty() {
            p.note { (language.say("maps-plan-no-gap")) }
        } @else if analysis.cost.is_some() && analysis.lacking.is_empty() {
            p.note { (language.say(if analysis.roles.is_empty() { "maps-plan-unwanted" } else { "maps-plan-needless" })) }
        } @else if !analysis.lacking.is_empty() {
            section.panel {
                @if let Some(cost) = analysis.cost.as_ref().filter(|_| !analysis.courses.is_empty()) {
                    h2 { (language.with(if is_range { "maps-plan-most" } else { "maps-plan" }, [("cost", cost_text(cost, language).into()), ("covered", covered.into()), ("n", all.into())])) }
                    (table(language, ["maps-course", "maps-for", "maps-places", "maps-price", "maps-cost"], courses))
                    @if is_range { p.soft { (language.say("maps-plan-upper")) } }
                    @match analysis.optimality {
                        Optimality::Proven => { p.soft { (language.say("maps-plan-proven")) } }
                        Optimality::SearchLimit => { p.note { (language.say("maps-plan-search-limit")) } }
                        Optimality::CountsOnly => { p.note { (language.say("maps-plan-counts-only")) } }
                        Optimality::UncertainLevel => { p.note { (language.say("maps-plan-uncertain-level")) } }
                    }
                } @else {
                    h2 { (language.say("maps-plan-title")) }
                    @if all > 0 { p { (language.say("maps-plan-empty")) } }
                }
                @for row in analysis.roles.iter().filter(|row| row.hires > 0) {
                    p.note.care { (language.with("maps-hires", [("role", row.role.as_str().into()), ("n", row.hires.into()), ("wanted", row.wanted.into())])) }
                }
                @if !analysis.unoffered.is_empty() {
                    div.note.care #uncovered {
                        p { (language.say("maps-unoffered")) }
                        ul {
                            @for row in analysis.uncovered().into_iter().take(ROWS) {
                                li {
                                    (skill(&row.skill, row.level)) (row.remark) ": "
                                    (language.with("maps-without-place", [("n", row.uncovered.into()), ("role", row.role.as_str().into())]))
                                }
                            }
                        }
                    }
                }
                form method="post" action=(PLACE) {
                    (carried(form))
                    button name="download" value="plan" { (language.say("maps-plan-download")) }
                }
            }
        }
        @if !analysis.roles.is_empty() {
            section.panel {
                h2 { (language.say("maps-lacking")) }
                @if has_usual_gaps { p { (language.say("maps-usual-gaps")) } }
                @if analysis.has_stated_norms() { p { (language.say("maps-usual")) } }
                @if !has_usual_gaps { (table(language, ["maps-for", "maps-wanted", "maps-in-job", "maps-short"], roles)) }
                @if analysis.roles.iter().any(|row| row.presumed > 0) { p.soft { (language.say("maps-presumed")) } }
                @if !analysis.lacking.is_empty() {
                    (table(language, ["maps-skill", "maps-for", if has_usual_gaps { "maps-have-usual" } else { "maps-have" }, "maps-most", "maps-course"], lacking))
                }
            }
        }
    }
}

/// Two organisations side by side.
pub(super) fn skills(language: Language, labels: Labels<'_>, analysis: &Analysis) -> Markup {
    let Some(second) = &analysis.second else { return Markup::default() };
    let count = |count: u32, side: &Side| {
        if count == 0 && side.k > 1 { format!("< {}", side.k) } else { count.to_string() }
    };
    let rows = analysis.only_skills().iter().chain(&analysis.jobs);
    let rows = rows
        .map(|row| [labels.named(&row.label), count(row.first, &analysis.first), count(row.second, second)]);
    html! {
        section.panel {
            h2 { (language.say(if analysis.skills.is_empty() { "maps-both-jobs" } else { "maps-both" })) }
            // Every text in the drawing is escaped where it is made.
            (PreEscaped(analysis.svg()))
            details {
                summary { (language.say("maps-as-table")) }
                (table(language, ["maps-skill", "maps-first", "maps-second"], rows))
            }
        }
    }
}

pub(crate) fn map(language: Language, labels: Labels<'_>, view: &MapView) -> Markup {
    match view {
        MapView::Employer(report) => departments(language, labels, report),
        MapView::Consent { map, .. } => consented(language, labels, map),
    }
}

fn departments(language: Language, labels: Labels<'_>, report: &StaffReport) -> Markup {
    html! {
        section.panel {
            h2 { (language.with("maps-departments", [("name", report.side.organisation.as_str().into())])) }
            p { (source(language, Source::Employer)) }
            @if let Some(posts) = report.partial_posts() {
                @let posts = posts.to_string().replace('.', &language.say("maps-decimal-mark"));
                p { (language.with("maps-posts", [("posts", posts.into()), ("people", report.side.people.into())])) }
            }
            @for department in &report.departments {
                @let name = if department.name.is_empty() { language.say("maps-no-department") } else { department.name.clone() };
                @let jobs = department.jobs.iter().map(|job| format!("{} ({})", job.title, job.people));
                @let skills = department.skills.iter().map(|row| [labels.named(&row.label), row.people.to_string(), row.at_least[2].to_string()]);
                details {
                    summary { (name) " (" (department.people) ")" }
                    p { (jobs.collect::<Vec<_>>().join(", ")) }
                    @if !department.skills.is_empty() { (table(language, ["maps-skill", "maps-have", "maps-competent"], skills)) }
                }
            }
        }
    }
}

fn consented(language: Language, labels: Labels<'_>, report: &MapReport) -> Markup {
    let rows = report.rows.iter().filter(|row| !row.group);
    let rows =
        rows.map(|row| [labels.named(&row.label), parts::level(language, row.level), row.people.to_string()]);
    html! {
        section.panel {
            h2 { (report.organisation.as_str()) }
            p { (source(language, Source::Consent)) }
            (table(language, ["maps-skill", "maps-level", "maps-least"], rows))
            p.soft { (language.with("maps-rounded", [("k", report.k.into())])) }
        }
    }
}
