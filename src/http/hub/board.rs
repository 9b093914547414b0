//! The job board: the jobs whose employers asked for it, as a list and as pages that search engines can read.
//!
//! Strangers wrote all of it. Their texts stay text, and their links say so.

use axum::{
    Router,
    extract::{self, Path, RawQuery},
    http::StatusCode,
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
};
use maud::{Markup, PreEscaped, html};
use serde_json::{Value, json};

use super::{
    State,
    frame::{Language, page},
};
use crate::{
    api::{
        hub::site::JOBS_PATH,
        jobs::{hosting::BoardJob, postings::Listing},
    },
    hub_settings::{Audience, HubSettings},
    page::{day_text, pay_text},
};

pub(super) fn routes() -> Router<State> {
    Router::new().route(JOBS_PATH, get(list)).route("/jobs/{key}", get(job))
}

pub(super) fn is_open(settings: &HubSettings) -> bool {
    settings.audience != Audience::Members
}

pub(super) fn title(language: Language) -> &'static str {
    language.pick("Jobs", "Stellenangebote")
}

/// A listing that is a job.
struct Job<'l> {
    listing: &'l Listing,
    role: &'l Role,
    details: Details,
}

async fn list(
    extract::State(state): extract::State<State>,
    language: Language,
    RawQuery(query): RawQuery,
) -> Response {
    if !is_open(&state.settings) {
        return closed(&state, language);
    }
    let after = query.and_then(|query| query.strip_prefix("after=")?.parse().ok());
    let Ok(part) = state.client.hub().board_page(after).await else { return unavailable(&state, language) };
    let body = html! {
        @if part.jobs.is_empty() {
            p { (language.pick("No job is posted here at the moment.", "Zurzeit ist hier keine Stelle ausgeschrieben.")) }
        } @else {
            ul.jobs {
                @for job in part.jobs.iter().filter_map(Job::of) {
                    li {
                        a href={ (JOBS_PATH) "/" (job.listing.key) } dir="auto" { (shown(job.role.title())) }
                        br; bdi { (job.employer()) } " · " (job.location(language))
                    }
                }
            }
            @if let Some(next) = part.next {
                p { a rel="next" href={ (JOBS_PATH) "?after=" (next) } { (language.pick("Older jobs", "Ältere Stellen")) } }
            }
            (unchecked(language))
        }
    };
    page(&state, language, title(language), body)
}

async fn job(
    extract::State(state): extract::State<State>,
    language: Language,
    Path(key): Path<String>,
) -> Response {
    if !is_open(&state.settings) {
        return closed(&state, language);
    }
    let Ok(key) = key.parse() else { return gone(&state, language) };
    let Ok(found) = state.client.hub().board_job(key).await else { return unavailable(&state, language) };
    let Some(BoardJob { listing, text }) = &found else { return gone(&state, language) };
    let Some(job) = Job::of(listing) else { return gone(&state, language) };
    let body = html! {
        script type="application/ld+json" { (script_text(&job.structured(text))) }
        (job.facts(language))
        (unchecked(language))
        div dir="auto" { (paragraphs(text)) }
        h2 { (language.pick("How to apply", "So bewerben Sie sich")) }
        (job.ways_to_apply(language))
        (all_jobs(language))
    };
    page(&state, language, &shown(job.role.title()), body)
}

impl<'l> Job<'l> {
    fn of(listing: &'l Listing) -> Option<Self> {
        let Announced::Role(role) = &listing.row.content else { return None };
        Some(Job { listing, role, details: listing.details() })
    }

    fn employer(&self) -> String {
        self.details.organisation.as_deref().map(shown).unwrap_or_default()
    }

    fn is_remote(&self) -> bool {
        self.role.terms().modes.contains(&WorkMode::Remote)
    }

    fn location(&self, language: Language) -> String {
        let german = language == Language::German;
        let region = || self.role.terms().region.as_ref().map(|region| region_name(region, german));
        let place = self.details.town.map(|town| town.label(german)).or_else(region).unwrap_or_default();
        if self.is_remote() { format!("{place} (remote)") } else { place }
    }

    fn facts(&self, language: Language) -> Markup {
        let words = language.pick(crate::page::Language::English, crate::page::Language::German);
        let hours = self.details.hours.map(|hours| match hours {
            Hours::FullTime => language.pick("Full time", "Vollzeit"),
            Hours::PartTime => language.pick("Part time", "Teilzeit"),
            Hours::Either => language.pick("Full or part time", "Voll- oder Teilzeit"),
        });
        let facts = [
            (language.pick("Employer", "Arbeitgeber"), Some(self.employer())),
            (language.pick("Location", "Ort"), Some(self.location(language))),
            (language.pick("Hours", "Arbeitszeit"), hours.map(str::to_owned)),
            (language.pick("Pay", "Gehalt"), self.role.pay().map(|pay| pay_text(pay, words))),
            (
                language.pick("Closing date", "Bewerbungsschluss"),
                self.details.closes.map(|day| day_text(day, words)),
            ),
        ];
        html! { dl { @for (name, value) in facts { @if let Some(value) = value { dt { (name) } dd { bdi { (value) } } } } } }
    }

    fn ways_to_apply(&self, language: Language) -> Markup {
        html! {
            ul {
                // The protocol allows only `https://` here.
                @if let Some(url) = self.listing.row.page() {
                    li {
                        (language.pick("On the employer's page: ", "Auf der Seite des Arbeitgebers: "))
                        a href=(url) rel="nofollow ugc noopener noreferrer" { (url) }
                    }
                }
                @if let Some(contact) = self.details.contact.as_deref().map(shown) {
                    li {
                        (language.pick("Contact the employer: ", "Kontakt zum Arbeitgeber: "))
                        @if is_plain_address(&contact) { a href={ "mailto:" (contact) } { (contact) } } @else { bdi { (contact) } }
                    }
                }
                @if self.details.application_terms().is_some() {
                    li {
                        (language.pick(
                            "In Knack, with your profile and certificates: search the list of jobs for this title, and open it. ",
                            "In Knack, mit Profil und Zertifikaten: Suchen Sie in der Stellenliste nach diesem Titel und öffnen Sie die Stelle. ",
                        ))
                        a href="/" { (language.pick("How to join this hub", "So treten Sie diesem Hub bei")) }
                    }
                }
            }
        }
    }

    /// A schema.org `JobPosting`.
    fn structured(&self, text: &str) -> Value {
        let (details, terms, issued) = (&self.details, self.role.terms(), self.listing.issued);
        let posted = details.posted.map_or(issued, |posted| posted.min(issued));
        let ends: Timestamp = details.end().unwrap_or(self.listing.row.expires);
        let region = details.town.map(|town| town.region()).or_else(|| terms.region.clone());
        let country = region.as_ref().map(|region| region.country());
        let mut posting = json!({
            "@context": "https://schema.org",
            "@type": "JobPosting",
            "title": shown(self.role.title()),
            // Its readers take this as HTML.
            "description": paragraphs(text).into_string(),
            "datePosted": posted.to_rfc3339_seconds(),
            "validThrough": ends.to_rfc3339_seconds(),
            "identifier": { "@type": "PropertyValue", "name": "Knack", "value": self.listing.key.to_string() },
            "hiringOrganization": { "@type": "Organization", "name": self.employer() },
            "jobLocation": { "@type": "Place", "address": { "@type": "PostalAddress", "addressCountry": country } },
        });
        if let Some(town) = details.town {
            posting["jobLocation"]["address"]["addressLocality"] = json!(town.name(false));
        }
        if self.is_remote() {
            posting["jobLocationType"] = json!("TELECOMMUTE");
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
            posting["baseSalary"] = salary(pay);
        }
        posting
    }
}

fn salary(pay: &Pay) -> Value {
    let amount = |smallest: u64| smallest as f64 / f64::from(10_u32.pow(pay.currency.digits()));
    let unit = match pay.per {
        Per::Hour => "HOUR",
        Per::Day => "DAY",
        Per::Month => "MONTH",
        Per::Year => "YEAR",
    };
    let value = json!({
        "@type": "QuantitativeValue", "minValue": amount(pay.from), "maxValue": amount(pay.to), "unitText": unit,
    });
    json!({ "@type": "MonetaryAmount", "currency": pay.currency.as_str(), "value": value })
}

/// JSON that cannot end its `script` element or open a comment in it. These characters occur only inside strings.
fn script_text(value: &Value) -> Markup {
    PreEscaped(value.to_string().replace('<', "\\u003c").replace('>', "\\u003e").replace('&', "\\u0026"))
}

fn paragraphs(text: &str) -> Markup {
    html! {
        @for paragraph in text.split("\n\n") {
            p { @for (at, line) in paragraph.lines().enumerate() { @if at > 0 { br; } (line) } }
        }
    }
}

/// Whether a contact is an e-mail address that adds nothing to a `mailto:` link, such as a subject or a second recipient.
fn is_plain_address(contact: &str) -> bool {
    let is_plain = |part: &str| {
        !part.is_empty() && part.bytes().all(|b| b.is_ascii_alphanumeric() || b".-_+".contains(&b))
    };
    contact.split_once('@').is_some_and(|(name, domain)| is_plain(name) && is_plain(domain))
}

fn unchecked(language: Language) -> Markup {
    html! {
        p.note { (language.pick(
            "An employer's name is its own statement. This hub has checked neither the name nor the advert.",
            "Der Name eines Arbeitgebers ist dessen eigene Angabe. Dieser Hub hat weder den Namen noch die Anzeige geprüft.",
        )) }
    }
}

fn all_jobs(language: Language) -> Markup {
    html! { p { a href=(JOBS_PATH) { (language.pick("All jobs", "Alle Stellen")) } } }
}

fn gone(state: &State, language: Language) -> Response {
    let title = language.pick("This job is not posted here", "Diese Stelle ist hier nicht ausgeschrieben");
    let body = html! {
        p { (language.pick("It may have closed, or been withdrawn.", "Möglicherweise ist sie abgelaufen oder wurde zurückgezogen.")) }
        (all_jobs(language))
    };
    (StatusCode::NOT_FOUND, page(state, language, title, body)).into_response()
}

fn closed(state: &State, language: Language) -> Response {
    let body = html! {
        p { (language.pick(
            "This hub is for its members only, so it has no public job board. Members find jobs in Knack.",
            "Dieser Hub ist nur für seine Mitglieder da und hat deshalb keine öffentliche Stellenbörse. Mitglieder finden Stellen in Knack.",
        )) }
    };
    (StatusCode::NOT_FOUND, page(state, language, title(language), body)).into_response()
}

fn unavailable(state: &State, language: Language) -> Response {
    let body = html! {
        p { (language.pick("The jobs cannot be shown right now. Please try again.", "Die Stellen lassen sich gerade nicht anzeigen. Bitte versuchen Sie es erneut.")) }
    };
    (StatusCode::SERVICE_UNAVAILABLE, page(state, language, title(language), body)).into_response()
}
