//! A link that an issuer or a verifier sent for a wallet: what it asks, and the holder's decision.

use maud::{Markup, html};

use super::{
    form::Form,
    parts::Names,
    profile::{overview, upload},
    site::{Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{Code, Error, openid4vp::SharedRow},
    client::wallet::openid::{Offering, Opened},
    openid::request::Request,
    page::issuer::collecting,
};

const PLACE: &str = "/profile";

/// Shows what the link in a text asks. Nothing about the holder is sent yet.
pub(crate) async fn open(site: &Site, language: Language, text: &str) -> Outcome {
    match site.client().wallet().open_link(text).await {
        Ok(Opened::Offer(offering)) => offer(&Form::new(language), &offering),
        Ok(Opened::Presentation(request)) => consent(site, &Form::new(language), &request).await,
        Err(error) => refused(site, language, text, &error).await,
    }
}

async fn refused(site: &Site, language: Language, text: &str, error: &Error) -> Outcome {
    let mut form = Form::new(language);
    form.sent.set("code", text);
    form.error("code", error);
    collecting::show(site, form).await
}

/// The host is authenticated, and the name is not.
fn party(language: Language, host: &str, name: Option<&str>) -> String {
    name.map_or_else(
        || host.to_owned(),
        |name| language.with("wallet-party", [("host", host.into()), ("name", name.into())]),
    )
}

fn offer(form: &Form, Offering { offer, issuer, .. }: &Offering) -> Outcome {
    let (language, title) = (form.language, form.language.say("collect-title"));
    let who = party(language, &offer.host, issuer.name.as_deref());
    let body = html! {
        div.head { h1 { (title) } p { (language.with("wallet-offers", [("who", who.into())])) } }
        (form.summary())
        form.flow.class-form method="post" action="/wallet/collect" {
            input type="hidden" name="link" value=(offer.link);
            ul.panel.ruled-list { @for one in &issuer.credentials { li { b { (one.name) } } } }
            (super::parts::notes(&language.say("wallet-skipped"), &issuer.skipped))
            @if let Some(about) = &offer.pin {
                @if !about.is_empty() { p { (about) } }
                (form.field("pin", "wallet-pin").required())
            }
            button.main-action { (language.say("collect-now")) }
            p.hint { (language.say("wallet-offer-privacy")) }
        }
    };
    Screen::with_form(title, PLACE, form, body)
}

pub(super) async fn collect(site: &Site, mut form: Form) -> Outcome {
    let (wallet, language) = (site.client().wallet(), form.language);
    let Opened::Offer(offering) = wallet.open_link(form.sent.get("link")).await? else {
        return collecting::show(site, form).await;
    };
    let report = match wallet.accept_offer(&offering, Some(form.sent.get("pin"))).await {
        Ok(report) => report,
        Err(error) => {
            form.error(
                if [Code::PIN_NEEDED, Code::PIN_WRONG].contains(&error.code) { "pin" } else { "" },
                &error,
            );
            return offer(&form, &offering);
        }
    };
    let title =
        language.say(if report.errors().next().is_none() { "collect-done" } else { "collect-refused" });
    let names = Names::read(site).await?;
    let body = html! {
        div.head { h1 { (title) } }
        h2 { (language.say("upload-results")) }
        ul.panel.ruled-list { @for outcome in &report.rows { li { (upload::row(site, language, outcome, &names)) } } }
        p.actions { a.button.main-action href=(PLACE) { (language.say("collect-to-profile")) } }
    };
    Screen::of(title, PLACE, body)
}

async fn consent(site: &Site, form: &Form, request: &Request) -> Outcome {
    let (language, title) = (form.language, form.language.say("wallet-share-title"));
    let rows = match site.client().wallet().preview_answer(request, Vec::new()).await {
        Ok(preview) => preview.rows,
        Err(error) if error.code == Code::REQUEST_UNANSWERABLE => Vec::new(),
        Err(error) => return Err(error),
    };
    let (names, who) = (Names::read(site).await?, party(language, &request.host, request.name.as_deref()));
    let body = html! {
        div.head { h1 { (title) } p { (language.with("wallet-asks", [("who", who.into())])) } }
        (form.summary())
        form.flow.class-form method="post" action="/wallet/answer" {
            input type="hidden" name="link" value=(request.link);
            @if rows.is_empty() { p.note.care { (language.say("wallet-nothing-fits")) } }
            @for row in &rows { (shared(site, language, row, &names)) }
            p.actions {
                @if !rows.is_empty() { button.main-action name="do" value="share" { (language.say("wallet-share")) } }
                button name="do" value="decline" { (language.say("wallet-decline")) }
            }
            p.hint { (language.say("wallet-share-privacy")) }
        }
    };
    Screen::with_form(title, PLACE, form, body)
}

fn shared(site: &Site, language: Language, row: &SharedRow, names: &Names) -> Markup {
    let who = names.stated(language, &row.issuer, row.issuer_name.as_deref());
    html! {
        div.panel {
            label.pick { input type="checkbox" name="agreed" value=(row.consent) checked; b { (row.credential) } }
            p { (language.with("profile-issued-by", [("who", who.into())])) }
            p.hint { (language.say(if row.whole { "wallet-whole" } else { "wallet-part" })) }
            (overview::skills(site, language, &row.skills))
            @if !row.claims.is_empty() { ul { @for claim in &row.claims { li { (claim) } } } }
        }
    }
}

pub(super) async fn answer(site: &Site, mut form: Form) -> Outcome {
    let (wallet, language) = (site.client().wallet(), form.language);
    let Opened::Presentation(request) = wallet.open_link(form.sent.get("link")).await? else {
        return collecting::show(site, form).await;
    };
    let (said, sent) = match form.sent.get("do") {
        "share" => (
            "wallet-shared",
            wallet.answer(&request, form.sent.all("agreed").map(str::to_owned).collect()).await,
        ),
        _ => ("wallet-declined", wallet.decline(&request).await),
    };
    let next = match sent {
        Ok(next) => next,
        Err(error) => {
            form.error("", &error);
            return consent(site, &form, &request).await;
        }
    };
    let title = language.with(said, [("host", request.host.as_str().into())]);
    let body = html! {
        div.done role="status" { h1 { (title) } }
        p.actions {
            @if let Some(next) = &next { a.button.main-action href=(next) rel="noreferrer" { (language.say("wallet-continue")) } }
            a href="/seen-by" { (language.say("nav-privacy")) }
        }
    };
    Screen::of(title, PLACE, body)
}
