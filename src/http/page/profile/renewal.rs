//! "Stay findable": where the hub's reminders lead. Opening it renews nothing.

use knackmesh_protocol::{limits::MAILBOX_KEPT_MAX_MS, summary::Content};
use maud::{Markup, html};

use super::{
    card::Card,
    changes, dates,
    form::Form,
    parts,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{
        Error,
        hub::PreviewRenewal,
        publication::{GetPublication, GetRenewal, RenewAtEveryVisit, state::Renewal},
    },
    clock::now,
    page::profiles,
    system::is_browser,
};

const DAY_MS: u64 = 86_400_000;

pub(super) async fn show(site: &Site, form: &Form) -> Outcome {
    let (language, publication) = (form.language, site.client().publication());
    let (renewal, others) = (site.client().call(GetRenewal {}).await?, publication.expiring_others().await?);
    let offer = site.client().call(PreviewRenewal {}).await?.zip(renewal.period_ms);
    if offer.is_none() && others.is_empty() {
        return Ok(Answer::Go("/others-see".to_owned()));
    }
    let (status, title) = (site.status().await?, language.say("stay-title"));
    let titles = publication.titles_in(&[offer.as_ref().map(|(content, _)| content)]).await?;
    let unpublished = match &offer {
        Some((content, _)) => unpublished(site, language, content).await?,
        None => Markup::default(),
    };
    let label = language.with("person", [("code", parts::person(&status.view).into())]);
    // An e-mail does not say which profile it is about.
    let pointer = |name: &String| {
        (name.clone(), language.with("stay-other", [("name", profiles::called(language, name).into())]))
    };
    let body = html! {
        div.head { h1 { (title) } }
        (form.summary())
        (profiles::pointers(language, others.iter().map(pointer)))
        (unpublished)
        @if let Some((content, period_ms)) = &offer {
            form.flow.narrow method="post" action="/stay" {
                p { (period(language, *period_ms)) }
                (every_visit(form, renewal))
                p.actions { button.main-action { (title) } a href="/home" { (language.say("not-now")) } }
                (retention(language))
                section.shown aria-labelledby="shown" {
                    h2 #shown { (language.say("review-card")) }
                    div.flow { (Card::of(site, language, label, content).with_titles(&titles).render(language)) }
                }
            }
        }
        p { a href="/others-see" { (language.say("stay-change")) } }
    };
    Screen::with_form(title, "/home", form, body)
}

/// What a renewal would lack, such as a certificate that was collected since. Only a review publishes it.
async fn unpublished(site: &Site, language: Language, renewed: &Content) -> Result<Markup, Error> {
    let publication = site.client().publication();
    let mut state = site.client().call(GetPublication).await?;
    state.published = Some(renewed.clone());
    let changes = publication.changes(&state).await?;
    Ok(html! {
        @if !changes.is_empty() {
            (changes::list(site, language, &state, &changes).await?)
            p { (language.say("stay-unpublished")) }
            p { a.button href="/others-see" { (language.say("stay-review")) } }
        }
    })
}

pub(super) async fn renew(site: &Site, mut form: Form) -> Outcome {
    save_every_visit(site, &form.sent).await?;
    match site.client().publication().renew().await {
        Ok(is_renewed) => return Ok(Answer::Go(if is_renewed { "/home" } else { "/others-see" }.to_owned())),
        Err(error) => form.error("", &error),
    }
    show(site, &form).await
}

/// For Home, near the end of a publication and after it.
pub(super) fn offer(language: Language, renewal: Renewal) -> Markup {
    html! {
        @match renewal.period_ms.filter(|_| renewal.is_possible) {
            Some(period_ms) => {
                form.flow method="post" action="/stay" {
                    p { (period(language, period_ms)) }
                    p { button.main-action { (language.say("stay-title")) } }
                    (retention(language))
                }
            }
            None => { p { a href="/others-see" { (language.say("home-lease-renew")) } } }
        }
    }
}

fn period(language: Language, period_ms: u64) -> String {
    let until = dates::day(language, now().plus_ms(period_ms));
    language.with("stay-period", [("days", period_ms.div_ceil(DAY_MS).into()), ("until", until.into())])
}

/// What publishing or applying in the phone app has the hub keep.
pub(crate) fn retention(language: Language) -> Markup {
    let days = MAILBOX_KEPT_MAX_MS / DAY_MS;
    html! { @if is_browser() { p.hint { (language.with("stay-retention", [("days", days.into())])) } } }
}

/// Only the phone app has visits: a computer's node runs while nobody looks.
pub(super) fn every_visit(form: &Form, renewal: Renewal) -> Markup {
    html! {
        @if is_browser() {
            input type="hidden" name="every-visit-asked" value="yes";
            label.choice {
                input type="checkbox" name="every-visit" value="yes" checked[ticked(&form.sent).unwrap_or(renewal.at_every_visit)];
                span { (form.language.say("stay-every-visit")) }
            }
        }
    }
}

pub(super) async fn save_every_visit(site: &Site, sent: &Sent) -> Result<(), Error> {
    match ticked(sent) {
        Some(is_on) => site.client().call(RenewAtEveryVisit { is_on }).await,
        None => Ok(()),
    }
}

fn ticked(sent: &Sent) -> Option<bool> {
    (!sent.get("every-visit-asked").is_empty()).then(|| !sent.get("every-visit").is_empty())
}
