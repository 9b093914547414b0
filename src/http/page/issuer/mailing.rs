//! Sending a class its e-mails through the school's own mail server, and how each delivery stands.

use std::time::Duration;

use maud::{Markup, html};

use super::{
    form::Form,
    parts::tag,
    question::Question,
    recipients::{self, PLACE},
    sent::Sent,
    shown::Shown,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::Error,
    client::issuer::{MailState, PickupFilter, PickupRow, PickupState},
    mail::MailSettings,
};

/// How long the screen waits for the outbox before it shows how far that has come.
const WAIT: Duration = Duration::from_secs(10);

/// Those of a class who have a code and an address.
pub(super) async fn addressed(site: &Site, class: &PickupFilter) -> Result<Vec<PickupRow>, Error> {
    let waiting = PickupFilter { text: None, state: Some(PickupState::Waiting), ..class.clone() };
    let mut rows = site.client().issuer().all_pickups(&waiting).await?;
    rows.retain(|row| row.has_code() && !row.email.is_empty());
    Ok(rows)
}

/// Who gets a first e-mail.
fn shown_unsent(language: Language, rows: &[PickupRow]) -> Shown {
    let unsent =
        Vec::from_iter(rows.iter().filter(|row| row.mail.is_none()).map(|row| (row.number, &row.email)));
    Shown::new().fact("unsent", &unsent, language.with("mail-now-unsent", [("n", unsent.len().into())]))
}

async fn shown_relay(site: &Site, language: Language) -> Result<Shown, Error> {
    let relay = site.client().issuer().relay().await?;
    let now = relay.as_ref().map_or_else(|| language.say("mail-now-none"), |relay| through(language, relay));
    Ok(Shown::new().fact("relay", &relay.map(|relay| (relay.server(), relay.from.clone())), now))
}

/// The button that sends, with the server's fields until those are saved. `rows` are the [`addressed`].
pub(super) async fn panel(
    site: &Site,
    language: Language,
    class: u64,
    rows: &[PickupRow],
) -> Result<Markup, Error> {
    let count = |state| rows.iter().filter(|row| row.mail.as_ref().map(|mail| mail.state) == state).count();
    let [queued, sent, unconfirmed, failed] =
        [MailState::Queued, MailState::Sent, MailState::Unconfirmed, MailState::Failed]
            .map(|state| count(Some(state)));
    let (unsent, relay) = (count(None) + failed, site.client().issuer().relay().await?);
    let waits = rows
        .iter()
        .filter_map(|row| row.mail.as_ref())
        .find_map(|mail| mail.problem.as_ref().filter(|_| mail.state == MailState::Queued));
    let counted = |name: &str, n: usize| html! { @if n > 0 { (language.with(name, [("n", n.into())])) " " } };
    let form = new_form(site, language).await?;
    Ok(html! {
        @if count(None) < rows.len() {
            p role="status" {
                (counted("mail-sent", sent)) (counted("mail-queued", queued)) (counted("mail-failed", failed))
                (counted("mail-unconfirmed", unconfirmed))
                @if queued > 0 { a href={ (PLACE) "?class=" (class) } { (language.say("collect-reload")) } }
            }
        }
        @if let Some(problem) = waits { p.note.care { (language.say("mail-waits")) " " span lang="en" { (problem) } } }
        @if (unsent > 0 || waits.is_some()) && (relay.is_some() || site.seat().is_none()) {
            form.flow method="post" action="/recipients/send" {
                input type="hidden" name="class" value=(class);
                (shown_unsent(language, rows))
                @match &relay {
                    Some(relay) if site.seat().is_some() => { p.hint { (language.with("hosted-mail-through", [("from", relay.from.as_str().into())])) } }
                    Some(relay) => { p.hint { (through(language, relay)) " " a href={ "/mail-server?class=" (class) } { (language.say("mail-change")) } } }
                    None => { (fields(&form)) }
                }
                button.main-action { (language.with("mail-send", [("n", (unsent + queued).into())])) }
            }
        }
    })
}

fn through(language: Language, relay: &MailSettings) -> String {
    language.with(
        "mail-through",
        [("from", relay.from.as_str().into()), ("server", relay.server().unwrap_or_default().into())],
    )
}

async fn new_form(site: &Site, language: Language) -> Result<Form, Error> {
    let (mut form, relay) = (Form::new(language), site.client().issuer().relay().await?);
    let contact = site.client().inquiry().organisation().await?.map(|profile| profile.contact);
    form.sent.set("server", relay.as_ref().and_then(MailSettings::server).unwrap_or_default());
    form.sent.set("sender", relay.map(|relay| relay.from).or(contact).unwrap_or_default());
    Ok(form)
}

fn fields(form: &Form) -> Markup {
    html! {
        (form.field("server", "mail-server").hint("mail-server-hint").required())
        div.line {
            (form.field("user", "mail-user"))
            (form.field("password", "mail-password").kind("password"))
        }
        (form.field("sender", "mail-sender").kind("email").hint("mail-password-hint").required())
    }
}

/// How a person's e-mail stands; nothing if Knack was not asked to send it.
pub(super) fn state(language: Language, row: &PickupRow) -> Markup {
    let Some(mail) = row.mail.as_ref().filter(|_| row.state == PickupState::Waiting && row.has_code()) else {
        return html! {};
    };
    let kind = match mail.state {
        MailState::Sent => "good",
        MailState::Failed => "bad",
        _ => "care",
    };
    html! {
        (tag(kind, &language.say(&format!("mail-state-{}", mail.state.name()))))
        @if let Some(problem) = &mail.problem { small.recipient-email lang="en" { (problem) } }
    }
}

pub(super) async fn settings(site: &Site, language: Language, asked: &Sent) -> Outcome {
    let mut form = new_form(site, language).await?;
    form.sent.set("class", asked.get("class"));
    draw(&form, "/mail-server", &shown_relay(site, language).await?)
}

fn draw(form: &Form, action: &str, shown: &Shown) -> Outcome {
    let (language, sends) = (form.language, action != "/mail-server");
    let title = language.say("mail-server");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("mail-server-what")) } }
        (form.summary())
        form.flow.class-form method="post" action=(action) {
            input type="hidden" name="class" value=(form.sent.get("class"));
            (shown)
            (fields(form))
            p.actions {
                button.main-action { (language.say(if sends { "mail-save-and-send" } else { "mail-save" })) }
                @if !sends { button.as-link name="do" value="forget" formnovalidate { (language.say("mail-forget")) } }
            }
        }
    };
    Screen::with_form(title, PLACE, form, body)
}

/// Saves the server of a form after logging in at it.
async fn save_relay(site: &Site, form: &mut Form) {
    let (server, sender) = (form.required("server"), form.required("sender"));
    let relay =
        MailSettings::of_server(&server, form.sent.get("user"), form.sent.verbatim("password"), sender);
    if !form.has_faults()
        && let Err(error) = site.client().issuer().set_relay(Some(relay)).await
    {
        form.error("server", &error);
    }
}

fn back(sent: &Sent) -> Result<Answer, Error> {
    Ok(Answer::Go(
        sent.parsed::<u64>("class")?.map_or(PLACE.to_owned(), |class| format!("{PLACE}?class={class}")),
    ))
}

pub(super) async fn save(site: &Site, mut form: Form) -> Outcome {
    let (language, shown) = (form.language, shown_relay(site, form.language).await?);
    form.check(&shown);
    if form.sent.get("do") != "forget" {
        save_relay(site, &mut form).await;
    } else if !form.has_faults() {
        let [title, result, button] =
            ["mail-forget-sure", "mail-forget-what", "mail-forget"].map(|id| language.say(id));
        // The page must not repeat a typed password.
        form.sent.remove("password");
        if let Some(asked) =
            Question::new(title, result, button).back("/mail-server").ask(language, &form.sent, PLACE)
        {
            return asked;
        }
        site.client().issuer().set_relay(None).await?;
    }
    if form.has_faults() { draw(&form, "/mail-server", &shown) } else { back(&form.sent) }
}

/// Sends to everybody of a class who has not had the e-mail.
pub(super) async fn send_class(site: &Site, mut form: Form) -> Outcome {
    if form.sent.parsed::<u64>("class")?.is_none() {
        return Ok(Answer::Nothing);
    }
    let names_server = form.sent.all("server").next().is_some();
    if names_server {
        site.require(crate::page::access::Access::Local)?;
    }
    let rows = addressed(site, &recipients::filter(site, &form.sent).await?).await?;
    let shown = shown_unsent(form.language, &rows);
    if names_server {
        form.check(&shown);
        save_relay(site, &mut form).await;
        if form.has_faults() {
            return draw(&form, "/recipients/send", &shown);
        }
    }
    shown.check(&form.sent, form.language)?;
    send(site, form.language, &Vec::from_iter(rows.iter().map(|row| row.number)), false).await?;
    back(&form.sent)
}

/// Queues e-mails, and waits briefly while the node sends them.
pub(super) async fn send(site: &Site, language: Language, numbers: &[u64], again: bool) -> Result<(), Error> {
    let issuer = site.client().issuer();
    issuer.queue_emails(numbers, language, again).await?;
    let deadline = tokio::time::Instant::now() + WAIT;
    loop {
        tokio::time::sleep(Duration::from_millis(200)).await;
        // The queue first: an e-mail leaves it before it is under way.
        let is_queued = issuer.is_sending().await?;
        let last = issuer.pickup_row(numbers.last().copied().unwrap_or(1)).await?.mail;
        let is_under_way =
            last.is_some_and(|mail| mail.state == MailState::Unconfirmed && mail.problem.is_none());
        if !(is_queued || is_under_way) || tokio::time::Instant::now() >= deadline {
            return Ok(());
        }
    }
}
