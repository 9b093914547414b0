//! The front page and the list of jobs, with their search, the sitemap and the feed.

use std::cmp::Reverse;

use axum::{
    Router,
    extract::{self, RawQuery},
    http::{StatusCode, header},
    response::{IntoResponse, Response},
    routing::get,
};
use knackmesh_protocol::{
    job_search::JobSearch,
    place::{self, Lookup, Town},
    text::shown,
};
use maud::{Markup, Render, html};

use super::{
    State, board,
    frame::{Accepted, name, wide_page},
    snapshot::{Entry, all, found},
};
use crate::{
    api::hub::site::JOBS_PATH,
    client::partial::Partial,
    job_reading,
    page::sent::Sent,
    words::{Language, Translate},
};

pub(super) const FEED_PATH: &str = "/jobs.rss";
/// Jobs on the front page, and on a page of the list.
const FIRST: usize = 6;
const AT_ONCE: usize = 50;
/// In kilometres and miles. The second is the default.
const DISTANCES: [(u32, u32); 3] = [(15, 10), (40, 25), (80, 50)];

pub(super) fn routes() -> Router<State> {
    Router::new()
        .route("/", get(front))
        .route(JOBS_PATH, get(list))
        .route("/sitemap.xml", get(sitemap))
        .route(FEED_PATH, get(feed))
        .route("/robots.txt", get(robots))
}

/// The distance of the form. It also holds for a town among the words.
fn within_km(asked: &Sent) -> u32 {
    asked.get("within").parse().unwrap_or(DISTANCES[1].0)
}

fn search_form(language: Language, asked: &Sent) -> Markup {
    let within = within_km(asked);
    let town =
        Some(asked.get("town")).filter(|town| !town.is_empty()).and_then(|town| place::find(town).found());
    let distance = |km: u32, miles: u32| match town {
        None => language.with("site-distance", [("km", km.into()), ("miles", miles.into())]),
        _ if crate::api::place::uses_miles(town) => language.with("site-miles", [("miles", miles.into())]),
        _ => format!("{km} km"),
    };
    html! {
        form.seek role="search" action=(JOBS_PATH) {
            label.ask { (language.say("site-words")) input name="q" type="search" value=(asked.get("q")); }
            label.ask { (language.say("site-town")) input name="town" value=(asked.get("town")) autocomplete="address-level2"; }
            label.ask.radius {
                (language.say("site-within"))
                select name="within" {
                    @for (km, miles) in DISTANCES { option value=(km) selected[km == within] { (distance(km, miles)) } }
                }
            }
            button.main-action { (language.say("site-search")) }
        }
    }
}

fn cards(language: Language, jobs: &[&Entry]) -> Markup {
    html! { ul.offers { @for job in jobs { li { (job.card(language)) } } } }
}

async fn front(extract::State(state): extract::State<State>, Accepted(language): Accepted) -> Response {
    let (all, look, is_open) = (
        all(&state).await.or_log("jobs").unwrap_or_default(),
        state.looks.get(),
        board::is_open(&state.settings),
    );
    let jobs: Vec<&Entry> = all.iter().take(FIRST).collect();
    let title = Some(look.appearance.headline.clone())
        .filter(|own| !own.is_empty())
        .unwrap_or_else(|| language.say("site-headline"));
    let body = html! {
        section.hero {
            div { h1 { (title) } p { (language.with("site-promise", [("hub", name(&state).into())])) } }
            @if is_open { (search_form(language, &Sent::default())) }
        }
        nav aria-label=(language.say("site-doors")) {
            ul.doors {
                @for (to, door) in [("/about", "site-found"), ("/hire", "site-hire"), ("/check", "site-check")] {
                    li { a href=(to) { b { (language.say(door)) } small { (language.say(&format!("{door}-what"))) } } }
                }
            }
        }
        @if is_open {
            section {
                h2 { (language.with("site-count", [("n", all.len().into())])) }
                (cards(language, &jobs))
                @if all.len() > FIRST { p { a href=(JOBS_PATH) { (language.say("site-more")) } } }
            }
        }
    };
    wide_page(&state, language, &title, body)
}

async fn list(
    extract::State(state): extract::State<State>,
    Accepted(language): Accepted,
    RawQuery(query): RawQuery,
) -> Response {
    if !board::is_open(&state.settings) {
        return board::closed(&state, language);
    }
    let Ok(all) = all(&state).await else { return board::unavailable(&state, language) };
    let asked = Sent::of(query.unwrap_or_default().as_bytes()).unwrap_or_default();
    let (words, town, title) = (asked.get("q"), shown(asked.get("town")), language.say("vacancies-title"));
    let search = match JobSearch::parse(words) {
        Ok(search) => search.within(within_km(&asked)),
        Err(error) => {
            let body = html! {
                section.hero { h1 { (title) } (search_form(language, &asked)) }
                section {
                    p role="alert" { (job_reading::fault(language, words, &error)) }
                    (job_reading::marked(language, words, &error))
                }
            };
            return wide_page(&state, language, &title, body);
        }
    };
    let Ok(mut jobs) = found(&state, &all, words, search.town_km()).await else {
        return board::unavailable(&state, language);
    };
    let anywhere = jobs.len();
    let is_town_known = keep_near(&mut jobs, &asked);
    let after = asked.get("after").parse().ok();
    let from = jobs.iter().position(|job| Some(job.listing.key) == after).map_or(0, |at| at + 1);
    let part = &jobs[from..jobs.len().min(from + AT_ONCE)];
    let link = |pairs: &[(&str, &str)]| {
        let pairs = pairs.iter().filter(|(_, value)| !value.is_empty());
        format!(
            "{JOBS_PATH}?{}",
            form_urlencoded::Serializer::new(String::new()).extend_pairs(pairs).finish()
        )
    };
    let body = html! {
        section.hero { h1 { (title) } (search_form(language, &asked)) }
        section {
            h2 { (language.with("site-count", [("n", jobs.len().into())])) }
            (job_reading::row(language, &search))
            @if !town.is_empty() && !is_town_known { p.note { (language.with("site-town-unknown", [("town", town.as_str().into())])) } }
            @match (jobs.is_empty(), anywhere, all.len()) {
                (false, ..) => { (cards(language, part)) }
                (_, _, 0) => { p { (language.say("vacancies-none")) } }
                (_, 0, n) => { p { a href=(JOBS_PATH) { (language.with("site-all-jobs", [("n", n.into())])) } } }
                (_, n, _) => { p { a href=(link(&[("q", words), ("within", asked.get("within"))])) { (language.with("site-anywhere", [("n", n.into())])) } } }
            }
            @if let Some(last) = part.last().filter(|_| from + AT_ONCE < jobs.len()) {
                @let after = last.listing.key.to_string();
                p { a rel="next" href=(link(&[("after", &after), ("q", words), ("town", &town), ("within", asked.get("within"))])) { (language.say("vacancies-older")) } }
            }
        }
    };
    wide_page(&state, language, &title, body)
}

/// Keeps the jobs around the town of the form. Returns whether it names one.
fn keep_near(jobs: &mut Vec<&Entry>, asked: &Sent) -> bool {
    let towns: Vec<Town> = match Some(asked.get("town")).filter(|town| !town.is_empty()).map(place::find) {
        Some(Lookup::Found(town)) => vec![town],
        Some(Lookup::Ambiguous(towns)) => towns,
        _ => return false,
    };
    let within = within_km(asked);
    let is_near = |at: Town| towns.iter().any(|town| town.km_to(at) <= within);
    // A feed's job has an ambiguous town in its title.
    let is_named = |title: &str| towns.iter().any(|town| title.contains(town.name(false)));
    jobs.retain(|entry| {
        entry.job().is_some_and(|job| {
            job.is_remote() || job.details.town().map_or_else(|| is_named(job.role.title()), is_near)
        })
    });
    true
}

async fn sitemap(extract::State(state): extract::State<State>, Accepted(language): Accepted) -> Response {
    let Ok(all) = all(&state).await else { return board::unavailable(&state, language) };
    let origin = board::origin(&state);
    let urls = html! {
        urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9" {
            url { loc { (origin) "/" } }
            @for entry in all.iter().filter(|entry| entry.partner.is_none()).take(49_999) {
                url { loc { (origin) (JOBS_PATH) "/" (entry.code) } lastmod { (entry.edited.to_rfc3339_seconds()) } }
            }
        }
    };
    xml("application/xml", &urls)
}

/// The newest jobs as RSS, for newsletters and feed readers. It takes the search of the list.
async fn feed(
    extract::State(state): extract::State<State>,
    Accepted(language): Accepted,
    RawQuery(query): RawQuery,
) -> Response {
    if !board::is_open(&state.settings) {
        return board::closed(&state, language);
    }
    let Ok(all) = all(&state).await else { return board::unavailable(&state, language) };
    let asked = Sent::of(query.unwrap_or_default().as_bytes()).unwrap_or_default();
    if let Err(error) = JobSearch::parse(asked.get("q")) {
        return (StatusCode::BAD_REQUEST, job_reading::fault(language, asked.get("q"), &error))
            .into_response();
    }
    let Ok(mut jobs) = found(&state, &all, asked.get("q"), within_km(&asked)).await else {
        return board::unavailable(&state, language);
    };
    keep_near(&mut jobs, &asked);
    jobs.sort_by_cached_key(|entry| Reverse(entry.job().map(|job| job.posted())));
    let channel = html! {
        rss version="2.0" xmlns:dc="http://purl.org/dc/elements/1.1/" {
            channel {
                title { (name(&state)) }
                link { (board::origin(&state)) (JOBS_PATH) }
                description { (language.say("vacancies-title")) }
                @for job in jobs.iter().copied().filter_map(Entry::job).take(AT_ONCE) {
                    item {
                        title { (shown(job.role.title())) }
                        link { (job.url(&state)) }
                        guid { (job.url(&state)) }
                        dc:date { (job.posted().to_rfc3339_seconds()) }
                        // Readers take this as HTML, so it is escaped twice.
                        description { (job.summary(language).render().into_string()) }
                    }
                }
            }
        }
    };
    ([(header::VARY, "Accept-Language")], xml("application/rss+xml", &channel)).into_response()
}

fn xml(kind: &'static str, root: &Markup) -> Response {
    ([(header::CONTENT_TYPE, kind)], format!("<?xml version=\"1.0\" encoding=\"UTF-8\"?>{}", root.0))
        .into_response()
}

async fn robots(extract::State(state): extract::State<State>) -> String {
    format!(
        "User-agent: *\nDisallow: /report\nDisallow: /jobs?\nSitemap: {}/sitemap.xml\n",
        board::origin(&state)
    )
}
