//! Uploads: certificates are stored, and a CV becomes a draft for its owner to confirm.

use maud::{Markup, html};

use super::{
    form::Form,
    frame,
    labels::Labels,
    overview, paper,
    parts::{Names, tag},
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{Code, Error},
    client::wallet::{Claims, File, Import, ImportOutcome, ImportReport, draft::ProfileDraft},
};

/// What became of an upload.
pub(super) struct Received {
    pub report: ImportReport,
    draft: Option<ProfileDraft>,
}

impl Received {
    /// The refusal of a certificate that was issued to an e-mail address.
    fn email_error(&self) -> Option<&Error> {
        self.report.errors().find(|error| is_about_email(error))
    }

    /// Whether a file was read as a CV that an employer could open. An export holds far more than a CV.
    pub(super) fn is_cv_document(&self, name: &str) -> bool {
        let ending = name.rsplit('.').next().unwrap_or_default().to_ascii_lowercase();
        let is_read = |row: &ImportOutcome| matches!(row, ImportOutcome::Claims(one) if one.certificate.is_none() && one.file == name);
        ["pdf", "docx", "doc", "odt", "rtf", "txt", "md"].contains(&ending.as_str())
            && self.report.rows.iter().any(is_read)
    }

    /// Whether only its issuer's website can verify a certificate.
    fn needs_fetch(&self) -> bool {
        self.report.errors().any(|error| error.code == Code::FETCH_NEEDED)
    }

    /// Whether the files wait for an e-mail address, or for consent to ask their issuers.
    pub(super) fn needs_answer(&self) -> bool {
        self.email_error().is_some() || self.needs_fetch()
    }
}

/// Other systems' badges offer their skills in a form of their own.
fn draft_of(report: &ImportReport, site: &Site) -> Option<ProfileDraft> {
    let mut rest = report.clone();
    rest.rows.retain(|row| !matches!(row, ImportOutcome::Imported(one) if one.is_foreign()));
    ProfileDraft::of_import(&rest, site.vocabulary())
}

fn is_about_email(error: &Error) -> bool {
    error.code == Code::EMAIL_NEEDED || error.code == Code::EMAIL_MISMATCH
}

/// The field `files`. Choosing a file sends its form.
pub(super) fn drop_zone(form: &Form, label: &str, kinds: &str) -> Markup {
    let language = form.language;
    html! {
        (form.at("files"))
        div.drop {
            strong { (language.say("upload-choose")) }
            span { (language.say("upload-drop")) }
            span.hint #kinds { (language.say(kinds)) }
            input #files type="file" name="files" multiple required data-submit aria-label=(language.say(label)) aria-describedby="kinds";
            span role="status" {}
        }
    }
}

pub(super) fn show(site: &Site, language: Language) -> Outcome {
    draw(site, &Form::new(language), &Markup::default(), true)
}

fn draw(site: &Site, form: &Form, results: &Markup, is_main: bool) -> Outcome {
    let (language, title) = (form.language, form.language.say("upload-title"));
    let body = html! {
        div.head { h1 { (title) } p { (language.say("upload-what")) } }
        (form.summary())
        (results)
        (crate::page::parts::model_warning(site, language))
        form.flow.narrow method="post" action="/profile/upload" enctype="multipart/form-data" {
            (drop_zone(form, "upload-title", "upload-kinds"))
            p.actions {
                button.main-action[is_main] data-no-script { (language.say("upload-now")) }
                a href="/collect" { (language.say("collect-title")) }
                a href="/profile" { (language.say("upload-back")) }
            }
        }
        form.flow.narrow method="post" action="/profile/upload" {
            input type="hidden" name="fetch" value="yes";
            (form.field("link", "upload-link").hint("upload-link-hint").kind("url").required())
            p.actions { button { (language.say("upload-link-add")) } }
        }
    };
    Screen::with_form(title, "/profile", form, body)
}

/// Imports the files that were sent, or else those that waited for an e-mail address. `None` comes with a fault.
pub(super) async fn receive(site: &Site, form: &mut Form, mut sent: Sent) -> Result<Option<Received>, Error> {
    let waiting = std::mem::take(&mut site.profile().upload);
    let is_retry = sent.files.is_empty() && !sent.get("retry").is_empty();
    let mut uploads = if is_retry { waiting } else { std::mem::take(&mut sent.files) };
    if !sent.get("link").is_empty() {
        match site.client().wallet().download(sent.get("link")).await {
            Ok(file) => uploads.push(super::sent::Upload {
                field: "files".to_owned(),
                name: file.name,
                bytes: file.bytes.into(),
            }),
            Err(error) => {
                form.sent = sent;
                form.error("link", &error);
                return Ok(None);
            }
        }
        sent.set("link", "");
    }
    if uploads.is_empty() {
        form.fault("files", form.language.say("upload-none"));
        return Ok(None);
    }
    if sent.get("email").is_empty() {
        sent.set("email", super::notifying::confirmed_address(site).await?);
    }
    let email = Some(sent.get("email")).filter(|email| !email.is_empty()).map(str::to_owned);
    let fetch = !sent.get("fetch").is_empty();
    form.sent = sent;
    let files = uploads.iter().map(|file| File::new(file.name.clone(), file.bytes.to_vec())).collect();
    let report =
        match site.client().wallet().import(files, Import { email, fetch, ..Import::default() }).await {
            Ok(report) => report,
            Err(error) => {
                form.error("files", &error);
                return Ok(None);
            }
        };
    let read = move |site: &Site| Received { draft: draft_of(&report, site), report };
    let received = site.work(read).await?;
    let mut memory = site.profile();
    memory.draft.clone_from(&received.draft);
    memory.changes = None;
    if received.needs_answer() {
        memory.upload = uploads;
    }
    Ok(Some(received))
}

/// Reads a line as if it were a CV, so that the tables are there when the real one is chosen.
pub(crate) async fn prepare(site: &Site) -> Outcome {
    let file = File::new(
        "cv.txt".to_owned(),
        b"Work experience\n2020-2024 Nurse, Leeds\nSkills: wound care and first aid\n".to_vec(),
    );
    let report = site.client().wallet().import(vec![file], Import::default()).await?;
    site.work(move |site| ProfileDraft::of_import(&report, site.vocabulary()).is_some())
        .await
        .map(|is_read| Answer::Data(is_read.into()))
}

pub(super) async fn add(site: &Site, language: Language, sent: Sent) -> Outcome {
    if let [one] = sent.files.as_slice()
        && let Some(text) = File::new(one.name.clone(), one.bytes.to_vec()).invitation()
    {
        return crate::page::issuer::collecting::confirm(site, language, &text).await;
    }
    let mut form = Form::new(language);
    match receive(site, &mut form, sent).await? {
        Some(received) => answer(site, &form, &received).await,
        None => draw(site, &form, &Markup::default(), true),
    }
}

/// Goes on to the draft if there was nothing but CVs, and otherwise says what became of each file.
pub(super) async fn answer(site: &Site, form: &Form, received: &Received) -> Outcome {
    let Received { report: ImportReport { rows, passed_over, .. }, draft } = received;
    let is_cv = |row: &ImportOutcome| matches!(row, ImportOutcome::Claims(Claims { certificate: None, .. }));
    let read = rows
        .iter()
        .filter_map(|row| if let ImportOutcome::Claims(claims) = row { Some(claims) } else { None });
    let notes: Vec<String> = read.flat_map(|claims| claims.model_notes.clone()).collect();
    if draft.is_some() && passed_over.is_empty() && notes.is_empty() && rows.iter().all(is_cv) {
        return Ok(Answer::Go("/start/check".to_owned()));
    }
    let (language, names) = (form.language, Names::read_with_badges(site).await?);
    let mut asking = Form::new(language);
    if let Some(error) = received.email_error() {
        asking.sent.set("email", form.sent.get("email"));
        if error.code == Code::EMAIL_MISMATCH {
            asking.fault("email", language.say("upload-email-other"));
        }
    }
    let (mut papers, mut others) = (Vec::new(), Vec::new());
    for row in rows {
        match row {
            ImportOutcome::Claims(claims) if claims.certificate.is_some() => papers.push(claims),
            other => others.push(other),
        }
    }
    let has_new = rows.iter().any(|row| matches!(row, ImportOutcome::Imported(_)));
    let badges = super::badges::offer(site, language, rows).await?;
    let results = html! {
        section.narrow aria-labelledby="results" {
            h2 #results { (language.say("upload-results")) }
            @if rows.is_empty() { p { (language.say("upload-nothing-read")) } }
            @if !others.is_empty() || !passed_over.is_empty() {
                ul.panel.ruled-list {
                    @for outcome in &others { li { (row(site, language, outcome, &names)) } }
                    @for left in passed_over {
                        li {
                            div.row-head { h3 { (left.file) } (tag("care", &language.say("upload-skipped"))) }
                            p lang="en" { (left.parts.join(", ")) }
                        }
                    }
                }
            }
            @if received.needs_answer() {
                form.flow method="post" action="/profile/upload" {
                    input type="hidden" name="retry" value="yes";
                    @if received.needs_fetch() || !form.sent.get("fetch").is_empty() { input type="hidden" name="fetch" value="yes"; }
                    @if received.needs_fetch() { p { (language.say("upload-fetch")) } }
                    @if received.email_error().is_some() {
                        (asking.field("email", "upload-email").hint("upload-email-hint").kind("email").required())
                    }
                    button.main-action { (language.say("upload-email-add")) }
                }
            } @else if !papers.is_empty() {
                (paper::drafts(site, language, &papers))
            } @else if let Some(badges) = &badges {
                (badges)
            } @else if draft.is_some() {
                p { a.button.main-action href="/start/check" { (language.say("upload-check")) } }
            } @else if has_new {
                p { a.button.main-action href="/others-see" { (language.say("changes-review")) } }
            }
        }
    };
    let results = html! { (crate::page::parts::notes(&language.say("model-notes"), &notes)) (results) };
    draw(site, form, &results, !received.needs_answer() && draft.is_none() && !has_new && papers.is_empty())
}

pub(crate) fn row(site: &Site, language: Language, outcome: &ImportOutcome, names: &Names) -> Markup {
    let labels = Labels::new(site, language);
    match outcome {
        ImportOutcome::Imported(imported) => {
            let credential = &imported.row.credential;
            let (verdict, _) = overview::verdict(language, credential);
            let named: Vec<String> =
                imported.row.suggestions.iter().map(|one| labels.of(&one.skill)).collect();
            html! {
                div.row-head { h3 { (credential.checks.credential) } (tag("good", &language.say("upload-added"))) }
                p { (overview::issued_by(language, credential, names)) }
                (overview::skills(site, language, &credential.skills))
                p { (verdict) }
                @if !named.is_empty() { p { (language.with("upload-mentions", [("names", named.join(", ").into())])) } }
            }
        }
        ImportOutcome::Claims(claims) => {
            let found: Vec<String> =
                claims.skills.iter().filter_map(|one| Some(labels.of(one.skill.as_ref()?))).collect();
            html! {
                h3 { (claims.file) }
                p { (language.with("upload-found", [("n", found.len().into())])) }
                @if !found.is_empty() { ul.skills { @for name in &found { li { (name) } } } }
            }
        }
        ImportOutcome::Refused { file, reason } => {
            let message =
                reason.message.trim_start_matches(file.as_str()).trim_start_matches(": ").to_owned();
            let (sentence, detail) = match is_about_email(reason) {
                true => (language.say("upload-email-needed"), None),
                false if reason.code == Code::FETCH_NEEDED => (language.say("upload-fetch-needed"), None),
                false => frame::explained(language, &Error { message, ..reason.clone() }),
            };
            html! {
                div.row-head { h3 { (file) } (tag("bad", &language.say("upload-not-added"))) }
                p { (sentence) }
                (frame::technical(language, detail.as_deref()))
            }
        }
    }
}
