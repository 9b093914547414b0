//! The job alert: its offer on Home, and its form.

use knackmesh_protocol::{
    hub::alerts::Alert, job_search::JobSearch, limits::ALERT_WORDS_BYTES_MAX, place::Town,
};
use maud::{Markup, html};

use super::{
    form::Form,
    list,
    parts::tag,
    places,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{Error, hub::membership::HubRow, place::GetPlace},
    client::partial::Partial,
    job_reading,
    system::is_browser,
};

const PLACE: &str = "/jobs/alert";

async fn mailing_hub(site: &Site) -> Result<Option<HubRow>, Error> {
    Ok(site.client().hub().list().await?.used().next().filter(|hub| hub.offers_mail).cloned())
}

/// A link to the form, if her hub sends e-mails.
pub(super) async fn link(site: &Site, language: Language, words: &str) -> Result<Markup, Error> {
    let words: String = form_urlencoded::byte_serialize(words.as_bytes()).collect();
    let has_mail = mailing_hub(site).await?.is_some();
    Ok(
        html! { @if has_mail { p { a href={ (PLACE) "?words=" (words) } { (language.say("alert-title")) } } } },
    )
}

/// For Home: her alert, and its state or the offer of one. On a computer Home does not wait for the hub.
pub(crate) async fn offer(site: &Site, language: Language) -> Result<(Option<Alert>, Markup), Error> {
    let asks = is_browser() && mailing_hub(site).await?.is_some_and(|hub| hub.mail_confirmed);
    let answer = if asks { site.client().hub().job_alert().await.or_log("the job alert") } else { None };
    let is_published = site.status().await?.published_until.is_some();
    let markup = match &answer {
        Some(Some(alert)) => html! {
            p { (state(language, alert, is_published)) " " a href=(PLACE) { (language.say("alert-change")) } }
        },
        Some(None) if is_published => html! {
            form method="post" action={ (PLACE) "/start" } { button { (language.say("alert-start")) } }
        },
        _ => link(site, language, "").await?,
    };
    Ok((answer.flatten(), markup))
}

fn state(language: Language, alert: &Alert, is_published: bool) -> Markup {
    if alert.words.is_empty() && !is_published {
        tag("care", &language.say("alert-paused"))
    } else {
        tag("good", &language.say("alert-on"))
    }
}

/// The offer's one press: her published profile, within her travel distance.
pub(super) async fn start(site: &Site) -> Outcome {
    let hub = site.client().hub();
    hub.set_job_alert(&hub.draft_job_alert("", None, None).await?).await?;
    Ok(Answer::Go("/home".to_owned()))
}

pub(super) async fn stop(site: &Site) -> Outcome {
    site.client().hub().end_job_alert().await?;
    Ok(Answer::Go(PLACE.to_owned()))
}

pub(super) async fn show(site: &Site, language: Language, asked: &Sent) -> Outcome {
    let (mut form, client) = (Form::new(language), site.client());
    let alert = current(site).await?;
    let (words, town, km) = match &alert {
        Some(alert) => (alert.words.as_str(), alert.town.and_then(Town::by_id), Some(alert.km)),
        None => {
            let (place, is_discreet) = (client.call(GetPlace).await?, client.privacy().is_discreet().await?);
            ("", place.town.filter(|_| !is_discreet && !place.hide_area), place.travel_km.map(Some))
        }
    };
    form.sent.set("words", Some(asked.get("words")).filter(|typed| !typed.is_empty()).unwrap_or(words));
    form.sent.set("town", town.map(|town| places::town_value(language, town)).unwrap_or_default());
    form.sent.set("within", km.map(places::distance_value).unwrap_or_default());
    draw(site, &form, alert).await
}

pub(super) async fn save(site: &Site, mut form: Form) -> Outcome {
    if site.status().await?.published_until.is_none() {
        form.required("words");
    }
    let (town, km) = (places::read_town(&mut form, "town"), places::read_distance(&mut form, "within"));
    let words = form.sent.get("words");
    let alert = Alert::new(words, town.map(Town::id), km.filter(|_| town.is_some() || words.is_empty()));
    if alert.words.len() > ALERT_WORDS_BYTES_MAX {
        form.fault("words", form.language.with("reply-too-long", [("most", ALERT_WORDS_BYTES_MAX.into())]));
    }
    list::read_search(&mut form, "words");
    if !form.has_faults() {
        match site.client().hub().set_job_alert(&alert).await {
            Ok(()) => return Ok(Answer::Go(PLACE.to_owned())),
            Err(error) => form.error("", &error),
        }
    }
    // The form keeps her entries even if the hub is not reached.
    draw(site, &form, current(site).await.or_log("the job alert").unwrap_or_default()).await
}

async fn current(site: &Site) -> Result<Option<Alert>, Error> {
    match mailing_hub(site).await? {
        Some(hub) if hub.mail_confirmed => site.client().hub().job_alert().await,
        _ => Ok(None),
    }
}

async fn draw(site: &Site, form: &Form, alert: Option<Alert>) -> Outcome {
    let (language, hub) = (form.language, mailing_hub(site).await?);
    let (title, is_published) = (language.say("alert-title"), site.status().await?.published_until.is_some());
    let words = form.sent.get("words");
    let reading = match JobSearch::parse(words) {
        Ok(search) => job_reading::row(language, &search),
        Err(_) if form.is_faulty("words") => Markup::default(),
        Err(error) => job_reading::marked(language, words, &error),
    };
    let body = html! {
        div.head { h1 { (title) } p { (language.say("alert-what")) } }
        (form.summary())
        @match &hub {
            None => { p.note { (language.say("alert-no-mail")) } }
            Some(hub) if !hub.mail_confirmed => {
                p { a.button.main-action href={ "/notify?next=" (PLACE) } { (language.say("alert-add-address")) } }
            }
            Some(hub) => {
                p role="status" {
                    @if let Some(alert) = &alert { (state(language, alert, is_published)) } @else { (tag("none", &language.say("alert-off"))) }
                }
                form.flow.narrow method="post" action=(PLACE) {
                    (form.field("words", "alert-words").hint(if is_published { "alert-words-optional" } else { "alert-words-needed" }))
                    (reading)
                    (places::town_field(form, "town", "places-town"))
                    (places::distance_field(form, "within", "places-distance"))
                    p.hint { (language.with("alert-kept", [("address", hub.mail.as_str().into())])) }
                    p { button.main-action { (language.say(if alert.is_some() { "alert-save" } else { "alert-start" })) } }
                }
                @if alert.is_some() { form method="post" action={ (PLACE) "/stop" } { button { (language.say("alert-stop")) } } }
            }
        }
    };
    Screen::with_form(title, list::PLACE, form, body)
}
