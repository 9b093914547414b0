//! The shortlist of all jobs and searches, its exports, and the reminder to delete them.

use maud::{Markup, html};

use super::{
    dates,
    labels::Labels,
    parts::{self, tag},
    question::Question,
    sent::Sent,
    shown::Shown,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{
        Error, Exit, ListedRow,
        hiring::{ForgetExports, JobOfInquiry, ListExports, ShortlistPeople},
        inquiry::GetConversation,
    },
    client::{
        hiring::{CandidateState, Export, ExportFormat, ExportRecord},
        partial::Partial,
        workspace::Subject,
    },
    page::inquiry::retention,
};

const FORMATS: [(&str, ExportFormat); 4] = [
    ("xlsx", ExportFormat::Xlsx),
    ("html", ExportFormat::Html),
    ("json-resume", ExportFormat::JsonResume),
    ("zip", ExportFormat::Zip),
];

pub(super) async fn show(site: &Site, language: Language) -> Outcome {
    let rows = site.client().search().shortlist().await?;
    let people = site.client().call(ShortlistPeople {}).await?;
    let who = |row: &ListedRow| label(language, row, people.get(&row.number));
    let (title, files) = (language.say("hire-stage-shortlist"), site.client().call(ListExports {}).await?);
    let due: Vec<_> = files.iter().filter(|file| file.is_due).collect();
    let body = html! {
        div.head { h1 { (title) } p { (language.say("shortlist-how")) } }
        @if rows.is_empty() {
            div.empty {
                h2 { (language.say("shortlist-none")) }
                p { (language.say("shortlist-none-why")) }
                p.actions { a href="/hire" { (language.say("nav-jobs")) } a href="/inbox" { (language.say("nav-messages")) } }
            }
        } @else {
            ul.panel.ruled-list { @for row in &rows { li { (line(language, Labels::new(site, language), row, &who(row))) } } }
            p.actions { (exports(language, None)) }
            p.hint { (language.say("shortlist-file")) }
        }
        @if !files.is_empty() {
            section #exports {
                h2 { (language.say("exports-title")) }
                p.soft { (language.say("exports-how")) }
                @if due.len() > 1 {
                    form method="post" action="/shortlist/exports" {
                        @for file in &due { input type="hidden" name="deleted" value=(file.number); }
                        button { (language.with("exports-deleted-all", [("n", due.len().into())])) }
                    }
                }
                ul.panel.ruled-list { @for file in &files { li { (export_line(language, file)) } } }
            }
        }
    };
    Screen::of(title, super::JOBS, body)
}

fn label(language: Language, row: &ListedRow, person: Option<&(String, Option<String>)>) -> String {
    match person {
        Some((view, name)) => parts::candidate(language, view, name.as_deref()),
        None => parts::candidate(language, &row.holder, None),
    }
}

fn entry(language: Language, row: &ListedRow) -> Shown {
    Shown::new().fact(
        row.number,
        &(&row.holder, &row.sought, &row.note),
        language.say("shortlist-now-changed"),
    )
}

fn line(language: Language, labels: Labels<'_>, row: &ListedRow, who: &str) -> Markup {
    let until = retention::date(language, row.kept_until);
    html! {
        div.row-head {
            h2 { (who) }
            @if row.found.skills.is_empty() {
                (tag("none", &language.say("shortlist-no-certificate")))
            } @else if row.found.checks.iter().any(|checks| !checks.verified) {
                (tag("none", &language.say("shortlist-partly")))
            } @else {
                (tag("good", &language.say(if row.found.recognised { "verdict-recognised" } else { "verdict-not-all" })))
            }
        }
        p { (row.sought) }
        @if !row.found.skills.is_empty() {
            ul.skills {
                @for skill in &row.found.skills {
                    li { (labels.named(&skill.label)) @if let Some(level) = skill.shown_level() { " " small { "(" (parts::level(language, level)) ")" } } }
                }
            }
        }
        (parts::caveats(language, &row.found.checks))
        @if let Some(contact) = &row.contact { p { b { (language.say("shortlist-contact")) } " " (contact) } }
        @if !row.note.is_empty() { p { (row.note) } }
        p.hint {
            (language.with("shortlist-until", [("day", until.into())]))
            @if !row.consent { " " (language.say("shortlist-hidden")) }
        }
        form method="post" action="/shortlist/remove" {
            (entry(language, row))
            button.as-link.slim name="remove" value=(row.number) { (language.say("shortlist-remove")) span.quiet { ": " (who) } }
        }
    }
}

/// A link for each form, to the shortlist of one job or of all.
pub(super) fn exports(language: Language, job: Option<u64>) -> Markup {
    html! {
        b { (language.say("exports-as")) }
        @for (name, _) in FORMATS {
            a.button.slim href={ "/shortlist/export?as=" (name) @if let Some(job) = job { "&job=" (job) } } download {
                (language.say(&format!("exports-as-{name}")))
            }
        }
    }
}

fn export_line(language: Language, file: &ExportRecord) -> Markup {
    let (made, until) = (dates::moment(language, file.at), retention::date(language, file.delete_by));
    let state = match (file.erasure_requested, file.is_due) {
        (true, _) => tag("bad", &language.say("exports-erasure")),
        (false, true) => tag("bad", &language.say("exports-overdue")),
        (false, false) => tag("none", &language.with("exports-until", [("day", until.into())])),
    };
    html! {
        div.row-head { h3 { (file.file) } (state) }
        form.actions method="post" action="/shortlist/exports" {
            span.soft { (language.with("found", [("people", file.people.into())])) " · " (made) }
            button.slim name="deleted" value=(file.number) { (language.say("exports-deleted")) span.quiet { ": " (file.file) } }
        }
    }
}

/// Names the files that must be deleted now, on every screen of a recruiter but the one that lists them.
pub(crate) async fn reminder(site: &Site, language: Language, here: &str) -> Markup {
    let files = if here.starts_with("/shortlist") {
        Vec::new()
    } else {
        site.client().call(ListExports {}).await.or_log("exports").unwrap_or_default()
    };
    let due: Vec<_> = files.iter().filter(|file| file.is_due).collect();
    let names: Vec<&str> =
        due.iter().take(3).map(|file| file.file.as_str()).chain((due.len() > 3).then_some("…")).collect();
    let message =
        if due.iter().any(|file| file.erasure_requested) { "exports-due-erasure" } else { "exports-due" };
    html! {
        @if !due.is_empty() {
            p.note.bad #exports-due {
                b { (language.with(message, [("files", names.join(", ").into())])) } " "
                a href="/shortlist#exports" { (language.say("exports-title")) }
            }
        }
    }
}

/// The list as a file to be saved.
pub(super) async fn save(site: &Site, language: Language, sent: &Sent) -> Outcome {
    let Some((_, format)) = FORMATS.into_iter().find(|(name, _)| *name == sent.get("as")) else {
        return Ok(Answer::Nothing);
    };
    let kind = match format {
        ExportFormat::Csv => "text/csv; charset=utf-8",
        ExportFormat::Html => "text/html; charset=utf-8",
        ExportFormat::Xlsx => "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
        _ => "application/zip",
    };
    let export = Export { format, job: sent.parsed("job")?, language, ..Export::default() };
    let named = |skill: &_, label: &str| super::card::name(site, language, skill, label.to_owned());
    let file = site.client().hiring().export_named(export, &named).await?.file;
    Ok(Answer::File(kind, file.name, file.bytes))
}

pub(super) async fn forget_exports(site: &Site, sent: &Sent) -> Outcome {
    let numbers = sent.all("deleted").flat_map(str::parse::<u64>).collect();
    site.client().call(ForgetExports { numbers }).await?;
    Ok(Answer::Go("/shortlist#exports".to_owned()))
}

pub(super) async fn remove(site: &Site, language: Language, sent: &Sent) -> Outcome {
    let (search, number) = (site.client().search(), sent.parsed::<u64>("remove")?);
    let row = search.shortlist().await?.into_iter().find(|row| Some(row.number) == number);
    row.as_ref().map(|row| entry(language, row)).unwrap_or_default().check(sent, language)?;
    let Some(row) = row else { return Ok(Answer::Nothing) };
    let who = label(language, &row, site.client().call(ShortlistPeople {}).await?.get(&row.number));
    let title = language.with("shortlist-remove-ask", [("who", who.into())]);
    let question =
        Question::new(title, language.say("shortlist-remove-result"), language.say("shortlist-remove"));
    if let Some(asked) = question.back("/shortlist").ask(language, sent, super::JOBS) {
        return asked;
    }
    search.remove_from_shortlist(row.number).await?;
    Ok(Answer::Go("/shortlist".to_owned()))
}

/// Saving the notes on somebody who is shortlisted must not list them again after a colleague has removed them.
pub(crate) fn membership(language: Language, state: Option<CandidateState>) -> Shown {
    let is_listed = state == Some(CandidateState::Shortlisted);
    let now = if is_listed { "shortlist-now-listed" } else { "shortlist-now-unlisted" };
    Shown::new().fact("shortlisted", &is_listed, language.say(now))
}

/// Saves the notes of a conversation, and puts whoever agreed on the list, with what was proven.
pub(super) async fn change(site: &Site, language: Language, mut sent: Sent) -> Outcome {
    if let Some(number) = sent.parsed("conversation")? {
        let state = site.client().call(GetConversation { number }).await?.stage;
        membership(language, state).check(&sent, language)?;
    }
    let seen = super::notes::conflict(site, language, ("/shortlist", None), &mut sent).await?;
    if let Some(both) = seen {
        return Ok(both);
    }
    let (sent, log) = (&sent, site.client().workspace());
    let number = |name| sent.get(name).parse::<u64>().ok();
    if let Some(job) = number("noted") {
        site.client().hiring().set_note(job, sent.get("candidate"), sent.get("note")).await?;
        return Ok(Answer::Go(sent.local_path("back").unwrap_or("/inbox").to_owned()));
    }
    let Some(inquiry) = number("inquiry") else {
        return Err(Error::new(Exit::Usage, "the form is incomplete", "go back, and choose somebody"));
    };
    site.client().search().shortlist_accepted(inquiry, sent.get("note")).await?;
    if site.seat().is_some() {
        let is_noted = sent.get("note") != sent.get("note-before");
        let topics = Vec::from_iter(is_noted.then_some(super::notes::saved(site, None, sent).await?.0));
        log.record(
            if is_noted { "noted" } else { "shortlisted" },
            Some(Subject::Conversation(inquiry)),
            topics,
        )
        .await;
    }
    if let Some(back) = sent.local_path("back") {
        return Ok(Answer::Go(back.to_owned()));
    }
    let job = site.client().call(JobOfInquiry { inquiry }).await?;
    Ok(Answer::Go(job.map_or_else(|| "/shortlist".to_owned(), |job| format!("/hire/{job}?tab=shortlist"))))
}
