//! The posted jobs, those within the holder's travel distance first.

use maud::html;

use super::{
    applying,
    cards::{self, Part},
    form::Form,
    growing,
    labels::Labels,
    parts::Names,
    places,
    sent::Sent,
    site::{Outcome, Screen, Site},
    words::Language,
};
use crate::client::jobs::{JobRow, job_list::Market};

pub(super) const PLACE: &str = "/jobs";

pub(super) async fn show(site: &Site, language: Language, asked: Sent) -> Outcome {
    let (market, names) = (site.client().jobs().market().await?, Names::read(site).await?);
    site.work(move |site| listed(site, Form::of(language, asked), &market, &names)).await?
}

fn listed(site: &Site, mut form: Form, market: &Market, names: &Names) -> Outcome {
    let (language, vocabulary) = (form.language, site.vocabulary());
    let (region, wanted) = (places::read_country(&mut form, "region"), form.sent.get("q").to_lowercase());
    let mut rows = market.rows(region.as_ref(), vocabulary);
    rows.retain(|row| {
        let town = row.town.map(|town| places::town(language, town));
        [Some(&row.title), row.organisation.as_ref(), town.as_ref()]
            .into_iter()
            .flatten()
            .any(|text| text.to_lowercase().contains(&wanted))
    });
    let part = Part::of(&rows, &form.sent);
    let within = market.place.within();
    let heading = |row: &JobRow| match (within, row.is_near) {
        (Some(within), true) => {
            language.with("jobs-near", [("within", places::within(language, within).into())])
        }
        (Some(_), false) => language.say("jobs-far"),
        (None, true) => language.say("jobs-remote"),
        (None, false) => language.say("jobs-all"),
    };
    let title = language.say("jobs-title");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("jobs-how")) } }
        (form.summary())
        (applying::unsent(language, &market.applications, names))
        @if market.holdings.is_empty() {
            p.note { (language.say("jobs-no-skills")) " " a href="/profile" { (language.say("jobs-to-profile")) } }
        } @else if market.place.town.is_none() {
            p.note { (language.say("jobs-no-town")) " " a href="/profile" { (language.say("jobs-to-profile")) } }
        }
        form.line.three action=(PLACE) role="search" {
            (form.field("q", "jobs-search"))
            (places::country_field(&form, "region", "places-country"))
            button { (language.say("jobs-show")) }
        }
        @if rows.is_empty() {
            div.empty {
                h2 { (language.say("jobs-none")) }
                p { (language.say(if wanted.is_empty() && region.is_none() { "jobs-none-why" } else { "jobs-none-filtered" })) }
            }
        }
        @for group in part.rows.chunk_by(|a, b| a.is_near == b.is_near) {
            section { h2 { (heading(&group[0])) } (cards::cards(language, group, names)) }
        }
        (part.pages(language, PLACE, &form.sent, &["q", "region"]))
        @if !rows.is_empty() {
            @let demand = market.board.demand(region.as_ref(), &market.holdings, vocabulary);
            details { summary { (language.say("jobs-demand")) } div #demand { (growing::asked_for(language, Labels::new(site, language), &demand)) } }
        }
        p.jump { a href="/courses" { (language.say("courses-title")) } a href="/grow" { (language.say("grow-title")) } }
    };
    Screen::with_form(title, PLACE, &form, body)
}
