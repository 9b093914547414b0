//! The employer's screen: the counts, the link for employees, and the staff table.

use knackmesh_protocol::{limits::STAFF_CONSENTS_MIN, text};
use maud::{Markup, html};

use crate::{
    api::{Error, staff_map::StaffChange, table::TableChoices},
    client::{
        jobs::Input,
        workforce::{
            live::{StaffMap, StaffMapRow, StaffRowKind, StaffSettings},
            sources::{Mapped, StaffFile},
        },
    },
    page::{
        dates,
        form::Form,
        labels::Labels,
        navigation::shared_place,
        parts,
        question::Question,
        sent::Sent,
        shown::Shown,
        site::{Answer, Outcome, Screen, Site},
        tools::organisation::names,
    },
    words::{Language, Translate},
};

const PLACE: &str = "/staff";
/// Rows of each kind before "Show all".
const LISTED: usize = 30;
const STEP: u32 = STAFF_CONSENTS_MIN as u32;
const KINDS: [(StaffRowKind, &str); 3] = [
    (StaffRowKind::Certificate, "staff-certificates"),
    (StaffRowKind::Skill, "staff-skills"),
    (StaffRowKind::Occupation, "staff-occupations"),
];
const COLUMNS: [&str; 5] =
    ["staff-in-table", "staff-issued", "staff-certified", "staff-stated", "staff-expiring"];

/// `uploaded` is a table that was just read. Only then are its notes and the names of its skills at hand.
pub(super) async fn show(site: &Site, form: Form, uploaded: Option<Mapped>) -> Outcome {
    let sources = site.client().workforce().staff_sources().await?;
    let settled = site.client().workforce().settled_names().await?;
    site.work(move |site| {
        let (map, stored) = sources.map(site.vocabulary())?;
        let (language, labels) = (form.language, Labels::new(site, form.language));
        let notes = uploaded.as_ref().map(|table| table.view.notes()).unwrap_or_default();
        let (title, table) = (language.say("tools-staff"), uploaded.or(stored));
        let body = html! {
            div.head { h1 { (title) } p { (language.say("staff-why")) } }
            (form.summary())
            (parts::notes(&language.say("staff-notes"), &notes))
            (sources_panel(language, &map))
            @for (kind, heading) in KINDS { (counts(&form, labels, &map, kind, heading)) }
            (link_panel(language, &map))
            (table_panel(&form, &map))
            (names::panel(&form, table.as_slice(), &settled, labels, site.vocabulary(), PLACE, &Markup::default()))
        };
        Screen::with_form(title, shared_place(site, PLACE), &form, body)
    })
    .await?
}

fn shown(language: Language, settings: &StaffSettings) -> Shown {
    let table = match settings.table {
        Some((at, people)) => language
            .with("staff-now-table", [("time", dates::moment(language, at).into()), ("n", people.into())]),
        None => language.say("staff-now-no-table"),
    };
    let issued =
        language.say(if settings.counts_issued { "staff-now-issued" } else { "staff-now-not-issued" });
    Shown::new()
        .fact("table", &settings.table, table)
        .fact("link", &settings.link, language.say("staff-now-link"))
        .fact("issued", &settings.counts_issued, issued)
}

pub(super) async fn upload(site: &Site, mut form: Form) -> Outcome {
    form.check(&shown(form.language, &site.client().workforce().staff_settings().await?));
    if form.has_faults() {
        return show(site, form, None).await;
    }
    let Some(file) = form.sent.files.pop() else {
        form.fault("table", form.language.say("choose-file"));
        return show(site, form, None).await;
    };
    let stored = match Input::new(text::shown(&file.name), &*file.bytes) {
        Ok(input) => store(site, input, &form.sent).await,
        Err(error) => Err(error),
    };
    let table = stored.map_err(|error| form.error("table", &error)).ok();
    show(site, form, table).await
}

async fn store(site: &Site, input: Input, sent: &Sent) -> Result<Mapped, Error> {
    let (client, scale) = (site.client(), sent.parsed("scale")?);
    let input = input.with_choices(client.table_choices(TableChoices::default()).await?);
    let (name, settled) =
        (client.inquiry().organisation_name().await?, client.workforce().settled_names().await?);
    let read = move |site: &Site| {
        StaffFile::export(&input, name.as_deref(), scale, site.vocabulary())?
            .mapped(&settled, site.vocabulary())
    };
    let table = site.work(read).await??;
    client.workforce().change_staff_map(StaffChange::Table(Some(table.file()))).await?;
    Ok(table)
}

/// Takes the answers about the table's job titles.
pub(super) async fn settle(site: &Site, mut form: Form) -> Outcome {
    let settled = site.client().workforce().settled_names().await?;
    let read = move |site: &Site| {
        let labels = Labels::new(site, form.language);
        (names::answers(&mut form, &settled, labels, site.vocabulary()), form)
    };
    let (answers, form) = site.work(read).await?;
    site.client().workforce().settle(answers, Vec::new()).await?;
    show(site, form, None).await
}

pub(super) async fn change(site: &Site, language: Language, sent: &Sent) -> Outcome {
    let change = match sent.get("do") {
        "replace" => StaffChange::ReplaceLink,
        "delete-table" => StaffChange::Table(None),
        "count-issued" => StaffChange::CountIssued(true),
        "omit-issued" => StaffChange::CountIssued(false),
        _ => return Ok(Answer::Nothing),
    };
    let settings = site.client().workforce().staff_settings().await?;
    shown(language, &settings).check(sent, language)?;
    if let (StaffChange::Table(None), Some((_, people))) = (&change, settings.table) {
        let result = language.with("staff-table-delete-result", [("n", people.into())]);
        let question =
            Question::new(language.say("staff-table-delete-ask"), result, language.say("staff-table-delete"));
        if let Some(asked) = question.back(PLACE).ask(language, sent, shared_place(site, PLACE)) {
            return asked;
        }
    }
    site.client().workforce().change_staff_map(change).await?;
    Ok(Answer::Go(PLACE.to_owned()))
}

fn sources_panel(language: Language, map: &StaffMap) -> Markup {
    let count = |id: &str, n: u32| language.with(id, [("n", n.into())]);
    html! {
        form.panel.flow #sources method="post" action="/staff/settings" {
            (shown(language, &map.settings()))
            ul {
                li { (count("staff-source-table", map.in_table)) }
                li {
                    @if map.consents > 0 { (count("staff-source-consents", map.consents)) } @else { (count("staff-too-few", STEP)) }
                    " " (count("staff-rounded", STEP))
                }
                li {
                    @if !map.counts_issued {
                        button.as-link name="do" value="count-issued" { (language.say("staff-count-issued")) }
                    } @else {
                        (count("staff-source-holders", map.holders)) " "
                        @if map.holders > 0 { button.as-link name="do" value="omit-issued" { (language.say("staff-omit-issued")) } }
                    }
                }
            }
            @if !map.is_status_current { p.note.care { (language.say("staff-status-old")) } }
            @if map.rows.iter().any(|row| row.at_least < row.at_most) { p.soft { (language.say("staff-ranges")) } }
            @if !map.rows.is_empty() { p { a.button href="/organisation?live=1" { (language.say("staff-plan")) } } }
        }
    }
}

fn counts(form: &Form, labels: Labels<'_>, map: &StaffMap, kind: StaffRowKind, heading: &str) -> Markup {
    let (language, rows) = (form.language, Vec::from_iter(map.rows.iter().filter(|row| row.kind == kind)));
    let most = if form.sent.get("all").is_empty() { LISTED } else { usize::MAX };
    let (people, columns) = (language.say("staff-people"), COLUMNS.map(|id| language.say(id)));
    // Rounding hides up to four consents, so their columns never claim that there is nobody.
    let rounded = |n: u32| (n, if n > 0 { format!("{n}+") } else { format!("<{STEP}") });
    let exact = |n: u32| (n, n.to_string());
    let cells = |row: &StaffMapRow| {
        [
            exact(row.in_table),
            exact(row.issued),
            rounded(row.certified),
            rounded(row.stated),
            exact(row.expiring),
        ]
    };
    let listed = rows.iter().enumerate().filter(|(at, row)| *at < most || row.expiring > 0);
    html! {
        @if !rows.is_empty() {
            section.panel id=(heading) {
                h2 { (language.say(heading)) }
                table.table {
                    thead { tr { th { (language.say("staff-name")) } th { (people) } @for column in &columns { th { (column) } } } }
                    tbody {
                        @for (_, row) in listed {
                            tr {
                                th scope="row" { (labels.named(&row.label)) }
                                td data-name=(people) { b { (row.at_least) @if row.at_most > row.at_least { "–" (row.at_most) } } }
                                @for (column, (count, text)) in columns.iter().zip(cells(row)) { td.soft[count == 0] data-name=(column) { (text) } }
                            }
                        }
                    }
                }
                @if rows.len() > most {
                    p { a href={ (PLACE) "?all=1#" (heading) } { (language.with("staff-all", [("n", rows.len().into())])) } }
                }
            }
        }
    }
}

fn link_panel(language: Language, map: &StaffMap) -> Markup {
    html! {
        section.panel.flow {
            h2 { (language.say("staff-link")) }
            @if let Some(link) = &map.link {
                p { (language.say("staff-link-why")) }
                (parts::copyable(language, "staff-link", link, "staff-link-copy"))
                details { summary { (language.say("staff-link-qr")) } div.long-link { (crate::qr::svg(link).unwrap_or_default()) } }
                details {
                    summary { (language.say("staff-link-leaked")) }
                    form.flow method="post" action="/staff/settings" {
                        (shown(language, &map.settings()))
                        p { (language.say("staff-link-replace-why")) }
                        button.grave name="do" value="replace" { (language.say("staff-link-replace")) }
                    }
                }
            } @else {
                p { (language.say("staff-link-none")) }
            }
        }
    }
}

fn table_panel(form: &Form, map: &StaffMap) -> Markup {
    let language = form.language;
    html! {
        section.panel.flow {
            h2 { (language.say("staff-table")) }
            p { (language.say("staff-table-why")) }
            @if let Some(at) = map.uploaded {
                form method="post" action="/staff/settings" {
                    (shown(language, &map.settings()))
                    (language.with("staff-table-of", [("day", dates::day(language, at).into())])) " "
                    button.as-link name="do" value="delete-table" { (language.say("staff-table-delete")) }
                }
            }
            form.flow method="post" action="/staff/table" enctype="multipart/form-data" {
                (shown(language, &map.settings()))
                (parts::file_field(form, "table", "staff-table-file", "", false))
                (form.field("scale", "maps-scale").hint("maps-scale-hint"))
                button.main-action { (language.say("staff-table-upload")) }
            }
            @if form.is_faulty("table") || map.uploaded.is_some() {
                p.soft { a href="/organisation" { (language.say("staff-table-columns")) } }
            }
        }
    }
}
