//! The job board: the jobs whose employers asked for it, as pages that search engines can read.
//!
//! Strangers wrote all of it. Their texts stay text, and their links say so.

use axum::{
    Router,
    extract::{self, Path},
    http::{HeaderMap, Method, StatusCode, Uri},
    response::{IntoResponse, Response},
    routing::get,
};
use knackmesh_protocol::{
    notice::Announced,
    place::{Hours, region_name},
    posting::Details,
    role::{Pay, Per, Role},
    terms::WorkMode,
    text::shown,
    time::Timestamp,
    vault::APP_PATH,
};
use maud::{Markup, PreEscaped, html};
use serde_json::{Value, json};

use super::{
    State,
    frame::{Accepted, name, page, with_head},
    snapshot,
};
use crate::{
    advert_markup,
    api::{
        hub::{
            CountJobView, GetBoardJob,
            site::{JOBS_PATH, job_code},
        },
        jobs::{
            hosting::{BoardJob, PartnerBoard},
            postings::Listing,
        },
        party::{Party, PartyStanding},
    },
    client::{
        jobs::{Advert, PayBound, read_pay_bound},
        partial::Partial,
    },
    hub_settings::HubSettings,
    page::stated_pay,
    public::ClientAddress,
    words::{Language, Translate},
};

/// The `rel` of a link that an employer chose.
const OUTSIDE: &str = "nofollow ugc noopener noreferrer";

pub(super) fn routes() -> Router<State> {
    Router::new().route("/jobs/{key}", get(job))
}

pub(super) fn is_open(settings: &HubSettings) -> bool {
    settings.has_board()
}

pub(super) fn origin(state: &State) -> &str {
    state.settings.url.as_deref().unwrap_or_default()
}

/// A listing that is a job.
pub(super) struct Job<'l> {
    pub listing: &'l Listing,
    pub role: &'l Role,
    pub details: &'l Details,
    party: &'l Party,
    partner: Option<&'l PartnerBoard>,
}

async fn job(
    extract::State(state): extract::State<State>,
    Accepted(language): Accepted,
    Path(key): Path<String>,
    from: Result<ClientAddress, (StatusCode, &'static str)>,
    method: Method,
    headers: HeaderMap,
) -> Response {
    if !is_open(&state.settings) {
        return closed(&state, language);
    }
    let key = match key.parse() {
        Ok(key) => key,
        Err(_) => match snapshot::key_of(&state, &key).await {
            Ok(Some(key)) => key,
            Ok(None) => return gone(&state, language),
            Err(_) => return unavailable(&state, language),
        },
    };
    let Some(found) = state.client.call(GetBoardJob { posting: key }).await.or_log("a job") else {
        return unavailable(&state, language);
    };
    let Some(BoardJob { listing, text, party, partner }) = &found else { return gone(&state, language) };
    let Some(job) = Job::of(listing, party, partner.as_ref()) else { return gone(&state, language) };
    if method == Method::GET
        && state.views.is_new(&key, from.ok().map(|from| from.0), &headers)
        && let Err(error) = state.client.call(CountJobView {}).await
    {
        // The page matters more than its count.
        tracing::debug!(%error, "a view of a job was not counted");
    }
    let (title, url) = (shown(job.role.title()), job.url(&state));
    let button = job.apply_button(language, state.app.is_some());
    let ways = job.ways_to_apply(language, button.is_some());
    let host = job.details.host.as_deref();
    let outside = job.outside_link().and_then(|url| url.parse::<Uri>().ok());
    let recipient = html! {
        @if let Some(domain) = outside.as_ref().and_then(Uri::host) {
            p.aside { (language.with("outside-leaves", [("domain", domain.into())])) }
        }
        @if let Some(host) = host.filter(|_| job.details.application_terms().is_some()) {
            p.aside { (language.with("vacancies-hosted", [("host", host.into())])) }
        }
    };
    let body = html! {
        div.text.job {
            h1 dir="auto" { (title) }
            @match job.partner_mark(language) {
                Some(mark) => { p.aside { a href=(job.canonical_url(&state)) { (mark) } } }
                None => { script type="application/ld+json" { (script_text(&job.structured(text, &url))) } }
            }
            (job.facts(language))
            @if let Some(button) = &button { p.apply { (button) } } @else { (ways) }
            (recipient)
            h2 { (language.say("job-advert")) }
            (advert_markup::folded(text, language))
            @if button.is_some() { (ways) }
            p.note.aside { (job.provenance(language)) }
            p.aside { (language.say("vacancies-share")) " " a href=(url) { (url) } }
            p.onward {
                a href=(JOBS_PATH) { (language.say("job-all")) }
                a href={ "/report?about=" (listing.key) } rel="nofollow" { (language.say("report-job")) }
            }
        }
    };
    with_head(&state, language, &title, job.link_preview(&state, language), body)
}

impl<'l> Job<'l> {
    pub fn of(listing: &'l Listing, party: &'l Party, partner: Option<&'l PartnerBoard>) -> Option<Self> {
        let Announced::Role(role) = &listing.row.content else { return None };
        Some(Job { listing, role, details: &listing.details, party, partner })
    }

    pub fn card(&self, language: Language) -> Markup {
        html! {
            h3 { a href={ (JOBS_PATH) "/" (job_code(&self.listing.key)) } dir="auto" { (shown(self.role.title())) } }
            p { (self.employer(language)) }
            @let place = self.location(language);
            p.aside { (place) @if let Some(hours) = self.hours(language) { @if !place.is_empty() { " · " } (hours) } }
            @if let Some(mark) = self.partner_mark(language) { p.aside { (mark) } }
            p.last {
                @if let Some(pay) = self.pay(language) { b { (pay) } }
                span.aside { (language.day(self.posted())) }
            }
        }
    }

    fn partner_mark(&self, language: Language) -> Option<String> {
        Some(language.with("vacancies-partner", [("hub", self.partner?.name.as_str().into())]))
    }

    /// Search engines list a partner's job once, under that partner's URL.
    fn canonical_url(&self, state: &State) -> String {
        let site = self.partner.map_or(origin(state), |partner| partner.site.as_str());
        format!("{site}{JOBS_PATH}/{}", job_code(&self.listing.key))
    }

    fn employer(&self, language: Language) -> Markup {
        let Party { name, by, domain, .. } = self.party;
        html! {
            @if self.party.standing == PartyStanding::Confirmed && by.as_ref().is_some_and(|by| !by.is_empty()) {
                bdi { (name.as_deref().unwrap_or_default()) }
                span.seal { " " (language.with("party-seal", [("by", by.as_deref().unwrap_or_default().into())])) }
            } @else { bdi { (self.party.text(language)) } }
            @if let Some(domain) = domain.as_ref().filter(|_| self.party.wording() != "party-domain") {
                span.aside { " " (language.say("link-website")) " " (domain) }
            }
        }
    }

    fn pay(&self, language: Language) -> Option<String> {
        stated_pay(self.role.pay(), self.details.pay_wording.as_deref(), language)
    }

    pub fn posted(&self) -> Timestamp {
        self.details.posted.map_or(self.listing.issued, |posted| posted.min(self.listing.issued))
    }

    pub fn is_remote(&self) -> bool {
        self.role.terms().modes.contains(&WorkMode::Remote)
    }

    pub fn location(&self, language: Language) -> String {
        let german = language.is_german();
        let region = || self.role.terms().region.as_ref().map(|region| region_name(region, german));
        let place = self.details.town().map(|town| town.label(german)).or_else(region).unwrap_or_default();
        match self.is_remote() {
            true if place.is_empty() => language.say("vacancies-remote-anywhere"),
            true => language.with("vacancies-remote", [("place", place.into())]),
            false => place,
        }
    }

    pub fn hours(&self, language: Language) -> Option<String> {
        self.details.hours.map(|hours| {
            language.say(match hours {
                Hours::FullTime => "places-option-full-time",
                Hours::PartTime => "places-option-part-time",
                Hours::Either => "places-option-either",
            })
        })
    }

    fn facts(&self, language: Language) -> Markup {
        let facts = [
            (
                language.say("vacancies-location"),
                Some(self.location(language)).filter(|place| !place.is_empty()),
            ),
            (language.say("places-hours"), self.hours(language)),
            (language.say("job-pay-label"), self.pay(language)),
            (language.say("hire-closes"), self.details.closes.map(|day| language.calendar_day(day))),
        ];
        html! {
            dl {
                div { dt { (language.say("vacancies-employer")) } dd { (self.employer(language)) } }
                @for (name, value) in facts { @if let Some(value) = value { div { dt { (name) } dd { bdi { (value) } } } } }
            }
        }
    }

    /// Its short URL, which edits keep.
    pub fn url(&self, state: &State) -> String {
        format!("{}{JOBS_PATH}/{}", origin(state), job_code(&self.listing.key))
    }

    /// Employer, place, hours and pay in one line.
    pub fn summary(&self, language: Language) -> String {
        let parts = [
            Some(self.party.text(language)),
            Some(self.location(language)),
            self.hours(language),
            self.pay(language),
        ];
        Vec::from_iter(parts.into_iter().flatten().filter(|part| !part.is_empty())).join(" · ")
    }

    /// The canonical link, and Open Graph data.
    fn link_preview(&self, state: &State, language: Language) -> Markup {
        let (url, summary) = (self.url(state), self.summary(language));
        let has_logo = !state.looks.get().appearance.logo.is_empty();
        html! {
            link rel="canonical" href=(self.canonical_url(state));
            meta name="description" content=(summary);
            meta property="og:type" content="website";
            meta property="og:url" content=(url);
            meta property="og:title" content=(shown(self.role.title()));
            meta property="og:description" content=(summary);
            meta property="og:site_name" content=(name(state));
            @if has_logo { meta property="og:image" content={ (origin(state)) "/logo.png" }; }
        }
    }

    fn provenance(&self, language: Language) -> String {
        match self.party.source.as_deref() {
            Some(source) => language.with("vacancies-source", [("source", source.into())]),
            None if self.partner.is_some() && self.party.standing == PartyStanding::Confirmed => language
                .with(
                    "vacancies-confirmed-by",
                    [("hub", self.party.by.as_deref().unwrap_or_default().into())],
                ),
            None => language.say(if self.party.is_backed() {
                "vacancies-confirmed"
            } else {
                "vacancies-unchecked"
            }),
        }
    }

    fn outside_link(&self) -> Option<&str> {
        self.details.outside_link(self.listing.row.page())
    }

    fn apply_button(&self, language: Language, has_app: bool) -> Option<Markup> {
        if let Some(url) = self.outside_link() {
            return Some(html! { a.button href=(url) rel=(OUTSIDE) { (language.say("outside-apply")) } });
        }
        (has_app && self.details.application_terms().is_some()).then(|| html! {
            a.button href={ (APP_PATH) "/job/apply?key=" (self.listing.key) } rel="nofollow" { (language.say("apply-interested")) }
        })
    }

    /// Those besides the button, if there are any.
    fn ways_to_apply(&self, language: Language, has_button: bool) -> Markup {
        let contact = self.details.contact.as_deref().map(shown);
        let ways = html! {
            // The protocol allows only `https://` here.
            @if let Some(url) = self.listing.row.page().filter(|_| self.outside_link().is_none()) {
                li { (language.say("vacancies-apply-page")) " " a href=(url) rel=(OUTSIDE) { (url) } }
            }
            @if let Some(contact) = contact {
                li {
                    (language.say("vacancies-apply-contact")) " "
                    @if is_plain_address(&contact) { a href={ "mailto:" (contact) } { (contact) } } @else { bdi { (contact) } }
                }
            }
            @if self.details.application_terms().is_some() && !has_button {
                li { (language.say("vacancies-apply-with-profile")) " " a href="/about" { (language.say("vacancies-join")) } }
            }
        };
        let heading = language.say(if has_button { "apply-otherwise" } else { "vacancies-apply" });
        html! { @if !ways.0.is_empty() { h2 { (heading) } ul { (ways) } } }
    }

    /// A schema.org `JobPosting`.
    fn structured(&self, text: &str, url: &str) -> Value {
        let (details, terms, posted) = (self.details, self.role.terms(), self.posted());
        let region = details.town().map(|town| town.region()).or_else(|| terms.region.clone());
        let country = region.as_ref().map(|region| region.country());
        let mut posting = json!({
            "@context": "https://schema.org",
            "@type": "JobPosting",
            "title": shown(self.role.title()),
            // Its readers take this as HTML.
            "description": advert_markup::render(text).into_string(),
            "url": url,
            "datePosted": crate::clock::zone().local(posted).to_rfc3339_seconds(),
            "identifier": { "@type": "PropertyValue", "name": "Knack", "value": self.listing.key.to_string() },
            "hiringOrganization": { "@type": "Organization", "name": self.party.name },
        });
        // A feed's job is renewed for as long as the feed has it.
        let last_second = details.end().map(|end| end.minus_ms(1000));
        if let Some(ends) = last_second.or(details.source.is_none().then_some(self.listing.row.expires)) {
            posting["validThrough"] = json!(details.closes_offset.write(ends));
        }
        if country.is_some() {
            posting["jobLocation"] = json!({ "@type": "Place", "address": { "@type": "PostalAddress", "addressCountry": country } });
        }
        let stated = region.as_ref().and_then(|region| Some(region.as_str().split_once('-')?.1));
        if let Some(state) = details.town().and_then(|town| town.state()).or(stated) {
            posting["jobLocation"]["address"]["addressRegion"] = json!(state);
        }
        if let Some(domain) = &self.party.domain {
            posting["hiringOrganization"]["sameAs"] = json!(format!("https://{domain}"));
        }
        if let Some(town) = details.town() {
            posting["jobLocation"]["address"]["addressLocality"] = json!(town.name(false));
        }
        if self.is_remote() {
            posting["jobLocationType"] = json!("TELECOMMUTE");
        }
        if self.is_remote() && country.is_some() {
            posting["applicantLocationRequirements"] = json!({ "@type": "Country", "name": country });
        }
        if let Some(hours) = details.hours {
            posting["employmentType"] = match hours {
                Hours::FullTime => json!("FULL_TIME"),
                Hours::PartTime => json!("PART_TIME"),
                Hours::Either => json!(["FULL_TIME", "PART_TIME"]),
            };
        }
        if let Some(pay) = self.role.pay() {
            posting["baseSalary"] = salary(pay, None);
        } else if let Some((bound, pay)) =
            details.pay_wording.as_ref().and_then(|words| read_pay_bound(words, details.town()))
        {
            posting["baseSalary"] = salary(&pay, Some(bound));
        }
        let advert = Advert::posted(self.role, details, text);
        let skills: Vec<&str> = advert.required.iter().filter_map(|need| advert.wording(need)).collect();
        if !skills.is_empty() {
            posting["skills"] = json!(skills);
        }
        posting
    }
}

fn salary(pay: &Pay, bound: Option<PayBound>) -> Value {
    let amount = |smallest: u64| smallest as f64 / f64::from(10_u32.pow(pay.currency.digits()));
    let unit = match pay.per {
        Per::Hour => "HOUR",
        Per::Day => "DAY",
        Per::Month => "MONTH",
        Per::Year => "YEAR",
    };
    let mut value = json!({ "@type": "QuantitativeValue", "unitText": unit });
    if bound != Some(PayBound::Maximum) {
        value["minValue"] = json!(amount(pay.from));
    }
    if bound != Some(PayBound::Minimum) {
        value["maxValue"] = json!(amount(pay.to));
    }
    json!({ "@type": "MonetaryAmount", "currency": pay.currency.as_str(), "value": value })
}

/// JSON that cannot end its `script` element or open a comment in it. These characters occur only inside strings.
fn script_text(value: &Value) -> Markup {
    PreEscaped(value.to_string().replace('<', "\\u003c").replace('>', "\\u003e").replace('&', "\\u0026"))
}

/// Whether a contact is an e-mail address that adds nothing to a `mailto:` link, such as a subject or a second recipient.
fn is_plain_address(contact: &str) -> bool {
    let is_plain = |part: &str| {
        !part.is_empty() && part.bytes().all(|b| b.is_ascii_alphanumeric() || b".-_+".contains(&b))
    };
    contact.split_once('@').is_some_and(|(name, domain)| is_plain(name) && is_plain(domain))
}

fn gone(state: &State, language: Language) -> Response {
    let title = language.say("vacancies-gone");
    let body = html! {
        p { (language.say("vacancies-gone-why")) }
        p { a href=(JOBS_PATH) { (language.say("job-all")) } }
    };
    (StatusCode::NOT_FOUND, page(state, language, &title, body)).into_response()
}

pub(super) fn closed(state: &State, language: Language) -> Response {
    let body = html! {
        p { (language.say("vacancies-no-board")) }
    };
    (StatusCode::NOT_FOUND, page(state, language, &language.say("vacancies-title"), body)).into_response()
}

pub(super) fn unavailable(state: &State, language: Language) -> Response {
    let body = html! {
        p { (language.say("vacancies-unavailable")) }
    };
    (StatusCode::SERVICE_UNAVAILABLE, page(state, language, &language.say("vacancies-title"), body))
        .into_response()
}
