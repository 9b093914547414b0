//! Applying to a posted job: the form, and the applications that have not become a conversation.

use knackmesh_protocol::{key::PublicKey, text::shown};
use maud::{Markup, html};

use super::{
    super::{question::Question, shown::Shown},
    cards,
    form::Form,
    inquiry::{conversation::unsent as unsent_text, reply, retention},
    list::PLACE,
    parts::{Names, tag},
    profile::{card::Card, notifying},
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{Code, Error, Exit, wallet::ListOwnNames},
    client::jobs::{ApplicationPreview, ApplicationRow, ApplicationState},
};

pub(super) async fn show(site: &Site, language: Language, asked: &Sent) -> Outcome {
    let Ok(key) = asked.get("key").parse() else { return Ok(Answer::Nothing) };
    screen(site, language, key, None).await
}

pub(super) async fn send(site: &Site, language: Language, sent: Sent) -> Outcome {
    let Ok(key) = sent.get("key").parse() else { return Ok(Answer::Nothing) };
    let mut form = Form::of(language, sent);
    let reply = reply::read(site, &mut form).await?;
    if !form.sent.get("needs-name").is_empty() {
        form.required("name");
    }
    let jobs = site.client().jobs();
    let preview = match jobs.preview_application(key, site.vocabulary()).await {
        Ok(preview) => preview,
        Err(error) => {
            form.error("", &error);
            return screen(site, language, key, Some(form)).await;
        }
    };
    form.check(&offered(language, &preview));
    if !form.has_faults() {
        let sent = match jobs.require_address(key, !reply.contact.trim().is_empty()).await {
            Ok(()) => jobs.send_application(key, reply.clone(), Some(preview.seen)).await,
            Err(error) => Err(error),
        };
        // She leaves the form to confirm an address, and finds her details again.
        if sent.as_ref().err().is_none_or(|error| error.code == Code::APPLICATION_NEEDS_ADDRESS) {
            reply::keep(site, reply).await;
        }
        match sent {
            Ok(row) => {
                let is_sent = row.state == ApplicationState::Sent || (row.at_hub && row.complete);
                return notifying::after(site, if is_sent { "applied" } else { "" }, &address(&row));
            }
            Err(error) => form.error("", &error),
        }
    }
    screen(site, language, key, Some(form)).await
}

/// The job, its terms and the profile that would be sent.
fn offered(language: Language, preview: &ApplicationPreview) -> Shown {
    Shown::new().fact(
        "application",
        &preview.seen,
        language.with("apply-now", [("day", deletion(language, preview).into())]),
    )
}

fn deletion(language: Language, preview: &ApplicationPreview) -> String {
    language.calendar_day(retention::day_from_now(preview.terms.retention_days))
}

/// Whether an application still waits.
fn progress(language: Language, row: &ApplicationRow) -> Shown {
    let now = match row.state {
        ApplicationState::Sent => "apply-now-sent",
        ApplicationState::Waiting => "apply-now-waiting",
        _ => "apply-now-failed",
    };
    Shown::new().fact("state", &(now, row.at), language.with(now, [("job", shown(&row.title).into())]))
}

pub(super) async fn cancel(site: &Site, language: Language, sent: &Sent) -> Outcome {
    let Ok(key) = sent.get("key").parse() else { return Ok(Answer::Nothing) };
    if let Some(row) = site.client().jobs().applications().await?.iter().find(|row| row.posting == key) {
        progress(language, row).check(sent, language)?;
        let result = language.with("apply-cancel-result", [("job", shown(&row.title).into())]);
        let question =
            Question::new(language.say("apply-cancel-title"), result, language.say("apply-cancel"));
        if row.state == ApplicationState::Waiting
            && let Some(asked) = question.back(address(row)).ask(language, sent, PLACE)
        {
            return asked;
        }
    }
    let row = match site.client().jobs().cancel_application(key).await {
        Err(error) if error.code == Code::APPLICATION_NOT_WAITING => {
            return Ok(Answer::Go("/inbox".to_owned()));
        }
        row => row?,
    };
    let title = language.say("apply-cancelled");
    let body = html! {
        div.head {
            h1 { (title) }
            @if row.at_hub { p { (language.say(if row.complete { "apply-cancelled-whole" } else { "apply-cancelled-at-hub" })) } }
        }
        p { a.button href=(PLACE) { (language.say("job-all")) } }
    };
    Screen::of(title, PLACE, body)
}

fn address(row: &ApplicationRow) -> String {
    row.inquiry.map_or_else(|| format!("/job?key={}", row.posting), |number| format!("/inbox/{number}"))
}

/// The step that confirms an address and leads back to the form, if she needs one.
async fn address_step(
    site: &Site,
    language: Language,
    key: PublicKey,
    has_contact: bool,
) -> Result<Option<Markup>, Error> {
    match site.client().jobs().require_address(key, has_contact).await {
        Err(error) if error.code == Code::APPLICATION_NEEDS_ADDRESS => {}
        other => return other.map(|()| None),
    }
    let form = format!("/job/apply?key={key}");
    let next = form_urlencoded::Serializer::new(String::new()).append_pair("next", &form).finish();
    Ok(Some(html! {
        p.actions {
            a.button.main-action href={ "/notify?" (next) } { (language.say("apply-address")) }
            a href={ "/job?key=" (key) } { (language.say("apply-back")) }
        }
    }))
}

/// Why there is no form, with the message of one that was sent.
fn refusal(language: Language, form: Option<&Form>, title: &str, why: &Markup) -> Outcome {
    let body = html! {
        div.head { h1 { (language.say(title)) } (why) }
        @if let Some(form) = form { p.note.care role="alert" { (language.say("apply-refused")) } (unsent_text(form, &["text"])) }
        p { a.button href=(PLACE) { (language.say("job-all")) } }
    };
    let screen = Screen { title: language.say(title), place: PLACE, body };
    Ok(if form.is_some() { Answer::Refused(screen) } else { Answer::Screen(screen) })
}

async fn screen(site: &Site, language: Language, key: PublicKey, form: Option<Form>) -> Outcome {
    let jobs = site.client().jobs();
    let market = jobs.market_of(jobs.board_of_key(key).await?).await?;
    let (rows, names) = (market.rows(None, site.vocabulary()), Names::read(site).await?);
    let gone =
        || refusal(language, form.as_ref(), "job-gone", &html! { p { (language.say("job-gone-why")) } });
    let Some(row) = rows.iter().find(|row| row.key == key) else { return gone() };
    if matches!(row.application, Some(ApplicationState::Waiting | ApplicationState::Sent)) {
        let job = format!("/job?key={key}");
        return match &form {
            Some(form) => refusal(
                language,
                Some(form),
                "apply-twice",
                &html! { p { a href=(job) { (language.say("apply-back")) } } },
            ),
            None => Ok(Answer::Go(job)),
        };
    }
    let title = language.with("apply-title", [("job", shown(&row.title).into())]);
    let employer = cards::employer_badge(language, row, &names);
    let head = html! { div.head { h1 { (title) } p { (employer) } p { (cards::line(language, row)) } } };
    let preview = match jobs.preview_application(key, site.vocabulary()).await {
        Ok(preview) => preview,
        Err(error) if error.code == Code::POSTING_CLOSED => return gone(),
        Err(error) if error.exit == Exit::NoConsent => {
            let body = html! {
                (head)
                p { (language.say("apply-no-profile")) }
                @if let Some(form) = &form { (unsent_text(form, &["text"])) }
                p { a.button.main-action href="/start/cv" { (language.say("apply-create-profile")) } }
            };
            return Screen::of(title, PLACE, body);
        }
        Err(error) => return Err(error),
    };
    let has_contact = form.as_ref().is_none_or(|form| !form.sent.get("contact").trim().is_empty());
    let step = address_step(site, language, key, has_contact).await?;
    if let (Some(step), None) = (&step, &form) {
        return Screen::of(title, PLACE, html! { (head) p { (language.say("apply-address-why")) } (step) });
    }
    let caution = site.client().privacy().caution(&row.by.to_string()).await?;
    let form = match form {
        Some(form) => form,
        None => {
            let mut form = reply::prefilled(site, language, &preview.showable, &caution).await?;
            if form.sent.get("contact").is_empty() && !caution.applies() {
                form.sent.set("contact", notifying::confirmed_address(site).await?);
            }
            form
        }
    };
    let is_hidden = site.client().publication().hides_from(&row.by, row.organisation.as_deref()).await?;
    let has_profile = !preview.content.claims().is_empty();
    let titles = site.client().publication().titles_in(&[Some(&preview.content)]).await?;
    let (day, contact) = (deletion(language, &preview), shown(&preview.terms.contact));
    let name = names.stated(language, row.by.as_str(), row.organisation.as_deref());
    let checked = site.client().call(ListOwnNames {}).await?;
    let hosted = reply::hosted(site, &form, &name, preview.terms.host.as_deref()).await?;
    let body = html! {
        (head)
        (form.summary())
        @if is_hidden { p.note.care { (language.say("apply-hidden")) } }
        @if let Some(step) = &step { (step) }
        form.shown method="post" action="/job/apply" enctype="multipart/form-data" data-draft {
            h2 { (language.say("apply-shown")) }
            div.flow {
                input type="hidden" name="key" value=(key);
                (offered(language, &preview))
                (reply::fields(&form, &preview.showable, &checked, &names, &caution))
                (crate::page::inquiry::screening::fields(&form, &preview.questions))
                @if has_profile {
                    h3 { (language.say("apply-profile")) }
                    (Card::of(site, language, String::new(), &preview.content).with_titles(&titles).render(language))
                    (crate::page::profile::word_list::shown(language, preview.content.word_list()))
                }
                @if !has_profile || !caution.applies() { input type="hidden" name="needs-name" value="yes"; }
                p.note { (language.with("apply-terms", [("day", day.into()), ("contact", contact.into())])) }
                (hosted)
                (crate::page::profile::renewal::retention(language))
                div.actions {
                    button.main-action { (language.say("apply-send")) }
                    a href={ "/job?key=" (key) } { (language.say("apply-back")) }
                }
            }
        }
    };
    Screen::with_form(title, PLACE, &form, body)
}

/// Whether the job's page confirms it. The employer may have fetched it before that page is shown.
pub(super) fn is_just_sent(row: &ApplicationRow) -> bool {
    const RECENT_MS: u64 = 15 * 60 * 1000;
    let is_recent = crate::clock::now().since_ms(row.at) < RECENT_MS;
    (row.at_hub && row.complete) || (row.state == ApplicationState::Sent && is_recent && !row.is_over())
}

pub(crate) fn confirmation(language: Language) -> Markup {
    html! { p.done role="status" { (tag("good", &language.say("notify-applied"))) } }
}

pub(super) fn state(language: Language, state: ApplicationState) -> Markup {
    match state {
        ApplicationState::Sent => tag("good", &language.say("apply-applied")),
        ApplicationState::Waiting => tag("care", &language.say("apply-waiting")),
        _ => tag("bad", &language.say("apply-not-sent")),
    }
}

/// The state of an application with its reason, and what can be done about it.
pub(super) fn standing(language: Language, row: &ApplicationRow) -> Markup {
    let (why, button) = match row.state {
        ApplicationState::Sent => {
            return html! {
                p { (row.status.map_or_else(|| state(language, row.state), |one| retention::status(language, one))) }
                p { a.button.main-action[!row.is_over()] href=(address(row)) { (language.say("apply-conversation")) } }
            };
        }
        ApplicationState::Waiting if row.at_hub && row.complete => ("apply-whole-why", "apply-cancel"),
        ApplicationState::Waiting if row.at_hub => ("apply-at-hub-why", "apply-cancel"),
        ApplicationState::Waiting => ("apply-waiting-why", "apply-cancel"),
        ApplicationState::Closed => ("apply-closed-why", "apply-remove"),
        ApplicationState::Changed => ("apply-changed-why", "apply-remove"),
        _ => ("apply-undeliverable-why", "apply-remove"),
    };
    html! {
        p { @if row.at_hub && row.complete { (state(language, ApplicationState::Sent)) } @else if row.at_hub { (tag("care", &language.say("apply-at-hub"))) } @else { (state(language, row.state)) } }
        p { (language.say(why)) }
        form.actions method="post" action="/job/cancel" {
            (progress(language, row))
            @if matches!(row.state, ApplicationState::Changed | ApplicationState::Undeliverable) {
                a.button.slim href={ "/job/apply?key=" (row.posting) } { (language.say("apply-again")) }
            }
            button.slim name="key" value=(row.posting) { (language.say(button)) span.quiet { ": " (shown(&row.title)) } }
        }
    }
}

/// The applications that are waiting or were refused, for a screen that has not read them.
pub(crate) async fn pending(site: &Site, language: Language, names: &Names) -> Result<Markup, Error> {
    let rows = site.client().jobs().applications().await?;
    Ok(unsent(language, &rows, names))
}

pub(super) fn unsent(language: Language, rows: &[ApplicationRow], names: &Names) -> Markup {
    let rows: Vec<&ApplicationRow> = rows.iter().filter(|row| row.state != ApplicationState::Sent).collect();
    list(language, &rows, names)
}

pub(super) fn list(language: Language, rows: &[&ApplicationRow], names: &Names) -> Markup {
    html! {
        @if !rows.is_empty() {
            section.panel {
                h2 { (language.say("apply-unsent")) }
                ul.ruled-list {
                    @for row in rows {
                        li {
                            h3 { (shown(&row.title)) }
                            p { (names.stated(language, row.by.as_str(), row.organisation.as_deref())) }
                            (standing(language, row))
                        }
                    }
                }
            }
        }
    }
}
