//! The posted jobs, those within the holder's travel distance first.

use std::time::Duration;

use knackmesh_protocol::job_search::JobSearch;
use maud::{Markup, html};

use super::{
    alert, applying,
    cards::{self, AT_ONCE, Part},
    form::Form,
    growing, hosting,
    labels::Labels,
    parts::Names,
    places,
    sent::Sent,
    site::{Outcome, Screen, Site},
    trends,
    words::{Language, Translate},
};
use crate::{
    api::jobs::selection::JobFilter,
    client::{
        jobs::{JobRow, job_list::ListPart},
        partial::Partial,
    },
    job_reading,
};

pub(super) const PLACE: &str = "/jobs";

/// How long the screen waits for invitations on a computer. A phone has just asked its hub for the jobs.
const INVITATIONS_WAIT: Duration = Duration::from_secs(1);

pub(super) async fn show(site: &Site, language: Language, asked: Sent) -> Outcome {
    let (jobs, mut form) = (site.client().jobs(), Form::of(language, asked));
    let region = places::read_country(&mut form, "region");
    // Reading all names takes a while the first time.
    site.work(|site| site.vocabulary().skills().len()).await?;
    let (search, reading) = read_search(&mut form, "q");
    let is_searched = search.as_ref().is_none_or(|search| !search.is_empty());
    let wanted = if search.is_some() { jobs.filter(form.sent.get("q")).await? } else { JobFilter::default() };
    let (filter, vocabulary) = ((region.as_ref(), &wanted), site.vocabulary());
    let mut skipped = form.sent.get("from").parse().unwrap_or(0);
    let mut list = jobs.list_part(filter, skipped, AT_ONCE, vocabulary).await?;
    // The list has become shorter since the link was made.
    if skipped > 0 && skipped >= list.total {
        (skipped, list) = (0, jobs.list_part(filter, 0, AT_ONCE, vocabulary).await?);
    }
    let ListPart { rows, total, market } = list;
    let (rows, total) = if search.is_some() { (rows, total) } else { (Vec::new(), 0) };
    let demand = match total {
        0 => None,
        _ => Some(jobs.demand_for(region.as_ref(), &market.holdings, vocabulary).await?),
    };
    let (names, part) = (&Names::read(site).await?, Part { rows: &rows, skipped, all: total });
    let within = market.place.within();
    let heading = |row: &JobRow| match (within, row.is_near) {
        (Some(within), true) => {
            language.with("jobs-near", [("within", places::within(language, within).into())])
        }
        (Some(_), false) => language.say("jobs-far"),
        (None, true) => language.say("jobs-remote"),
        (None, false) => language.say("jobs-all"),
    };
    let partial = hosting::partial(site, language).await?;
    let alert = alert::link(site, language, form.sent.get("q")).await?;
    // On a computer this screen does not wait for the network.
    let in_demand = match crate::system::is_browser() && total > 0 && skipped == 0 && !is_searched {
        true => Box::pin(trends::for_profile(site, language)).await,
        false => Markup::default(),
    };
    let invited = match skipped == 0 && !is_searched {
        true => Box::pin(invitations(site)).await,
        false => Vec::new(),
    };
    let title = language.say("jobs-title");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("jobs-how")) } }
        (form.summary())
        (partial)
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
        (reading)
        @if is_searched && search.is_some() && wanted.by_text.is_none() { p.hint { (language.say("seek-no-texts")) } }
        @if !invited.is_empty() {
            section #invitations {
                h2 { (language.say("jobs-invited")) }
                p.hint { (language.say("jobs-invited-why")) }
                (cards::cards(language, &invited, names))
            }
        }
        (alert)
        (in_demand)
        @if rows.is_empty() && search.is_some() {
            div.empty {
                h2 { (language.say("jobs-none")) }
                p { (language.say(if !is_searched && region.is_none() { "jobs-none-why" } else { "jobs-none-filtered" })) }
            }
        }
        @let (apart, known): (Vec<JobRow>, Vec<JobRow>) = part.rows.iter().cloned().partition(|row| row.party.is_apart && !row.own);
        @for group in known.chunk_by(|a, b| a.is_near == b.is_near) {
            section { h2 { (heading(&group[0])) } (cards::cards(language, group, names)) }
        }
        @if !apart.is_empty() { section { h2 { (language.say("inbox-apart")) } (cards::cards(language, &apart, names)) } }
        (part.pages(language, PLACE, &form.sent, &["q", "region"]))
        @if let Some(demand) = demand {
            details { summary { (language.say("jobs-demand")) } div #demand { (growing::asked_for(language, Labels::new(site, language), &demand)) } }
        }
        p.jump {
            a href="/courses" { (language.say("courses-title")) }
            @if !crate::system::is_browser() { a href="/grow" { (language.say("grow-title")) } }
            a href="/trends" { (language.say("trends-title")) }
        }
    };
    Screen::with_form(title, PLACE, &form, body)
}

/// The search in a field with its reading; or else a fault of the field.
pub(super) fn read_search(form: &mut Form, field: &str) -> (Option<JobSearch>, Markup) {
    let (language, text) = (form.language, form.sent.get(field).to_owned());
    match JobSearch::parse(&text) {
        Ok(search) => {
            let reading = job_reading::row(language, &search);
            (Some(search), reading)
        }
        Err(error) => {
            form.mistake(field, &text, &error);
            (None, Markup::default())
        }
    }
}

/// Without an answer the list of jobs is still shown.
async fn invitations(site: &Site) -> Vec<JobRow> {
    let jobs = site.client().jobs();
    let answer = match crate::system::is_browser() {
        true => Some(jobs.invitations(site.vocabulary()).await),
        false => tokio::time::timeout(INVITATIONS_WAIT, jobs.invitations(site.vocabulary())).await.ok(),
    };
    answer.and_then(|answer| answer.or_log("invitations to apply")).unwrap_or_default()
}
