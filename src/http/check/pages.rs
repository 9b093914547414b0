//! The markup of check pages. Only a credential's issuer can cause the green verdict or a tag; a holder's words are plain text.

use axum::{
    http::StatusCode,
    response::{Html, IntoResponse, Response},
};
use knackmesh_protocol::vocabulary::licence;
use maud::{Markup, PreEscaped, html};

use crate::{
    api::{Error, hub::confirmations::unchecked, party::PartyStanding, share::GetPortfolio},
    client::{
        Client,
        share::{OwnWords, ShareReport, SharedCredential, Validity},
    },
    clock::{Zone, now, zone},
    markup,
    public::frame::{STYLE, address_form},
    qr,
    words::{Language, Translate},
};

/// One of the home's portfolios, verified now, as a self-contained page to print.
pub async fn portfolio_page(client: &Client, id: &str, language: Language) -> Result<String, Error> {
    let shares = client.shares();
    let report = shares.check(&client.call(GetPortfolio { id: id.to_owned() }).await?, None).await?;
    let link =
        shares.portfolios().await?.into_iter().find(|one| one.id.starts_with(id)).and_then(|one| one.link);
    Ok(printable(language, &report, link.as_ref().map(|link| link.url.as_str())))
}

/// A portfolio as a self-contained page to print. `link` is where it can be checked.
fn printable(language: Language, report: &ShareReport, link: Option<&str>) -> String {
    let body = html! {
        @if let Some(words) = &report.own_words { (portfolio(language, report, words)) }
        p.note { (language.with("link-printed", [("day", language.day(now()).into())])) " " (language.say("link-paper")) }
        @if let Some(link) = link { (scannable(link)) }
    };
    skeleton(language, "link-portfolio", html! { style { (PreEscaped(STYLE)) } }, body)
}

/// The page behind a link. The personal one adds what only its recipient may do.
pub(super) fn check(
    language: Language,
    report: &ShareReport,
    link: &str,
    (code, takes_reports): (Option<&str>, bool),
) -> Response {
    let only = report.confirmed.iter().chain(&report.unconfirmed).next();
    let only = only.filter(|one| report.own_words.is_none() && one.validity != Validity::NotAuthentic);
    let body = html! {
        @match (&report.own_words, only) {
            (Some(words), _) => {
                (portfolio(language, report, words))
                div.on-paper { (scannable(link)) }
            }
            (None, Some(one)) => { (certificate(language, one)) }
            (None, None) => {
                div.verdict.bad { h1 { (verdict_title(language, Validity::NotAuthentic)) } }
                p { (advice(language, Validity::NotAuthentic)) }
            }
        }
        @if let Some(code) = code { (personal(language, only, link, code)) }
        details.on-screen {
            summary { (language.say("link-check-yourself")) }
            p {
                (language.say("link-check-yourself-how")) " "
                a href={ (link) "/file" } download { (language.say("link-check-yourself-download")) }
                " " (language.say("link-check-yourself-run")) " " code { "knack verify signed.json" } "."
            }
            @if let Some(one) = only {
                dl.proof {
                    div { dt { (language.say("link-format")) } dd { "W3C Verifiable Credential, " (one.format) } }
                    div { dt { (language.say("link-issuer")) } dd { code { (one.issuer) } } }
                }
            }
        }
        p.aside { (language.say("link-foot")) }
        @if takes_reports {
            p.on-screen { a href={ "/report?about=" (link.rsplit('/').next().unwrap_or_default()) } { (language.say("link-report")) } }
        }
    };
    page(
        language,
        StatusCode::OK,
        if report.own_words.is_some() { "link-portfolio" } else { "link-title" },
        body,
    )
}

/// Before the personal page, of which it shows nothing. `said` is the result of the last step.
pub(super) fn address_code(language: Language, address: &str, said: Option<&str>) -> Response {
    let body = html! { h1 { (language.say("link-prove")) } (address_form(language, address, said)) };
    page(language, StatusCode::OK, "link-prove", body)
}

pub(super) fn gone(language: Language) -> Response {
    notice(language, StatusCode::NOT_FOUND, "link-gone", "link-gone-why")
}

/// An ended link whose certificate is revoked or suspended. Its document is gone, so a verifier gets 404 as for any other.
pub(super) fn withdrawn(language: Language, validity: Validity) -> Response {
    let body = html! {
        div.verdict.bad { h1 { (verdict_title(language, validity)) } }
        p { (advice(language, validity)) }
        p.aside { (language.say("link-ended-nameless")) }
    };
    page(language, StatusCode::NOT_FOUND, "link-title", body)
}

pub(super) fn ended(language: Language) -> Response {
    notice(language, StatusCode::OK, "link-ended", "link-ended-why")
}

pub(super) fn unavailable(language: Language) -> Response {
    notice(language, StatusCode::SERVICE_UNAVAILABLE, "link-unavailable", "link-unavailable-why")
}

fn notice(language: Language, status: StatusCode, title: &str, text: &str) -> Response {
    page(language, status, title, html! { h1 { (language.say(title)) } p { (language.say(text)) } })
}

fn page(language: Language, status: StatusCode, title: &str, body: Markup) -> Response {
    let style = html! { link rel="stylesheet" href="/style.css"; };
    (status, Html(skeleton(language, title, style, body))).into_response()
}

/// `title` is a message, so no name is in it: previews of links show it.
fn skeleton(language: Language, title: &str, style: Markup, body: Markup) -> String {
    let head = html! { meta name="robots" content="noindex, nofollow"; (style) };
    markup::document(language, &language.say(title), head, html! { body { main { (body) } } })
}

/// Whether a hub has confirmed its issuer, or a domain is the issuer's and nothing speaks against it.
fn is_known(one: &SharedCredential) -> bool {
    match &one.party {
        Some(party) if party.is_backed() => true,
        Some(party) if party.resembles.is_some() || party.standing == PartyStanding::Barred => false,
        _ => one.domain.is_some(),
    }
}

fn is_only_seen(one: &SharedCredential) -> bool {
    one.validity == Validity::Valid && unchecked::is_title(&one.title)
}

/// Says that its holder was not checked, or which of its licences the hub has not named its issuer for.
fn licence_warning(language: Language, one: &SharedCredential) -> Option<String> {
    if is_only_seen(one) {
        return Some(language.say("link-unchecked-why"));
    }
    let names = Vec::from_iter(one.unrecognised_licences.iter().map(licence::label)).join("; ");
    [("link-licence-unverified-why", names), ("link-no-licence-why", one.mentioned_licences.join("; "))]
        .into_iter()
        .filter(|(_, names)| !names.is_empty())
        .map(|(id, names)| language.with(id, [("licences", names.into())]))
        .reduce(|first, second| format!("{first} {second}"))
}

fn certificate(language: Language, one: &SharedCredential) -> Markup {
    let is_anonymous = one.validity == Validity::Valid && !is_known(one);
    let warning = licence_warning(language, one);
    // Whoever has the old key can state any date and status.
    let is_replaced = one.party.as_ref().is_some_and(|party| party.is_replaced)
        && matches!(one.validity, Validity::Valid | Validity::StatusUnknown);
    let title = match one.validity {
        _ if is_replaced => language.say("link-key-replaced"),
        _ if is_anonymous => language.say("check-unrecognised"),
        _ if is_only_seen(one) => language.say("link-unchecked"),
        _ if !one.unrecognised_licences.is_empty() => language.say("link-licence-unverified"),
        _ if warning.is_some() => language.say("link-no-licence"),
        Validity::Valid if one.employment.is_some() => language.say("link-valid-reference"),
        other => verdict_title(language, other),
    };
    html! {
        div class={ "verdict " (if is_anonymous || warning.is_some() { "care" } else { colour(one.validity) }) } {
            h1 { (title) }
            @if !is_replaced { p { (status(language, one)) } }
        }
        @if is_replaced {
            p { (language.say("link-key-replaced-why")) }
        } @else if is_anonymous {
            p { (language.say("link-anonymous-why")) }
        } @else if one.validity != Validity::Valid { p { (advice(language, one.validity)) } }
        @if let Some(warning) = &warning { p { (warning) } }
        @match &one.recipient {
            Some(name) => {
                h2.person { (name) }
                p.award { (one.title) }
                p.aside { (language.say("link-compare-name")) }
            }
            None => {
                h2.person { (one.title) }
                p.note { (language.say("link-no-name")) }
            }
        }
        (facts(language, one))
    }
}

fn portfolio(language: Language, report: &ShareReport, words: &OwnWords) -> Markup {
    html! {
        h1 { (language.say("link-portfolio")) ": " (words.name) }
        @if !words.narrative.is_empty() || !words.claims.is_empty() {
            section #own-words aria-labelledby="own-words-title" {
                h2 #own-words-title { (language.say("link-own-words")) }
                blockquote.own-words {
                    @for line in &words.narrative { p { (line) } }
                    @for claim in &words.claims { p { (language.say("link-own-claim")) " " (claim) } }
                }
                p.aside { (language.say("link-own-words-why")) }
            }
        }
        @if !report.confirmed.is_empty() {
            section #confirmed aria-labelledby="confirmed-title" {
                h2 #confirmed-title { (language.say("link-confirmed")) }
                @for one in &report.confirmed {
                    @let warning = licence_warning(language, one);
                    @let is_good = is_known(one) && warning.is_none();
                    article.credential.good[is_good].care[!is_good] {
                        h3 { (one.title) }
                        @if let Some(warning) = &warning { p { (warning) } }
                        (facts(language, one))
                        p.aside { (status(language, one)) }
                    }
                }
            }
            p.aside { (language.say("link-name-unconfirmed")) }
        }
        @if !report.unconfirmed.is_empty() {
            section #unconfirmed aria-labelledby="unconfirmed-title" {
                h2 #unconfirmed-title { (language.say("link-unconfirmed")) }
                @for one in &report.unconfirmed {
                    article class={ "credential " (colour(one.validity)) } {
                        h3 { (verdict_title(language, one.validity)) @if !one.title.is_empty() { ": " (one.title) } }
                        p { (advice(language, one.validity)) }
                    }
                }
            }
        }
    }
}

fn facts(language: Language, one: &SharedCredential) -> Markup {
    let name = one.issuer_name.clone().unwrap_or_else(|| language.say("link-unnamed-issuer"));
    let fact = |id: &str, value: String| html! { div { dt { (language.say(id)) } dd { (value) } } };
    html! {
        dl.proof {
            div {
                dt { (language.say("link-issued-by")) }
                @match (one.party.as_ref().filter(|party| party.is_backed() || !is_known(one)), &one.domain) {
                    (Some(party), domain) => dd {
                        span.tag.good[party.is_backed()].care[!party.is_backed()] { bdi { (party.text(language)) } }
                        @if let Some(domain) = domain { span.aside { (language.say("link-website")) " " (domain) } }
                    },
                    (None, Some(domain)) => dd {
                        bdi { (name) }
                        span.tag.good { (language.say("link-website")) " " (domain) }
                        span.aside { (language.say("link-website-why")) }
                    },
                    (None, None) => dd {
                        (language.say("link-self-named")) " " bdi { (name) }
                        span.tag.care { (language.say("link-no-website")) }
                        span.aside { (language.say("link-no-website-why")) }
                    },
                }
            }
            @if let Some(period) = one.employment { (fact("link-employed", language.period(period.from, period.until))) }
            @if let Some(hours) = one.hours { (fact("certificate-hours", language.number(&hours.to_string()))) }
            @if let Some(at) = one.awarded {
                (fact(if one.employment.is_some() { "link-issued" } else { "link-awarded" }, language.calendar_day(at.day())))
            }
            @if let Some(at) = one.valid_until { (fact("certificate-valid-until", language.calendar_day(at.day()))) }
            @if let Some(number) = &one.number { (fact("certificate-number", number.clone())) }
            @if !one.skills.is_empty() {
                div {
                    dt { (language.say("certificate-skills")) }
                    @for (skill, level) in &one.skills {
                        dd { (skill) @if let Some(level) = level { " " (language.with("link-level", [("level", level.get().into())])) } }
                    }
                }
            }
            @if !one.evidence.is_empty() {
                div {
                    dt { (language.say("link-evidence")) }
                    @for work in &one.evidence {
                        dd lang="en" { (work.skill) ": " (work.description) @for passage in &work.passages { span.aside { q { (passage) } } } }
                    }
                }
            }
        }
    }
}

/// Sharing, LinkedIn, and ending the link.
fn personal(language: Language, one: Option<&SharedCredential>, link: &str, code: &str) -> Markup {
    html! {
        section.personal.on-screen aria-labelledby="personal" {
            h2 #personal { (language.say("link-share")) }
            p { (language.say("link-share-how")) }
            (scannable(link))
            @if let Some(one) = one.filter(|one| one.validity == Validity::Valid && one.employment.is_none()) {
                p { a.main-action href=(linkedin(one, link)) rel="noreferrer" { (language.say("link-linkedin")) } }
                p.aside { (language.say("link-linkedin-why")) }
            }
            details {
                summary { (language.say("link-end")) }
                p { (language.say("link-end-why")) }
                form method="post" {
                    input type="hidden" name="code" value=(code);
                    button.main-action name="end" value="yes" { (language.say("link-end-now")) }
                }
            }
        }
    }
}

/// LinkedIn's "Add to profile" form, filled in.
fn linkedin(one: &SharedCredential, link: &str) -> String {
    let mut query = form_urlencoded::Serializer::new(String::new());
    query.extend_pairs([("startTask", "CERTIFICATION_NAME"), ("name", &one.title), ("certUrl", link)]);
    query.extend_pairs(one.issuer_name.iter().map(|name| ("organizationName", name)));
    query.extend_pairs(one.number.iter().map(|number| ("certId", number)));
    for (kind, at) in [("issue", one.awarded), ("expiration", one.valid_until)] {
        if let Some(day) = at.map(|at| at.day()) {
            query.append_pair(&format!("{kind}Year"), &day.year().to_string());
            query.append_pair(&format!("{kind}Month"), &day.month().to_string());
        }
    }
    format!("https://www.linkedin.com/profile/add?{}", query.finish())
}

fn scannable(link: &str) -> Markup {
    html! { p { a href=(link) { (link) } } (qr::svg(link).unwrap_or_default()) }
}

fn status(language: Language, one: &SharedCredential) -> String {
    let Some(at) = one.status_as_of else {
        return if one.validity == Validity::Valid {
            language.say("link-no-revocations")
        } else {
            String::new()
        };
    };
    let zone = Some(zone()).filter(|one| !matches!(one.name(), None | Some("Etc/UTC"))).unwrap_or(Zone::UTC);
    let (day, written) = (language.calendar_day(zone.day_at(at)), zone.local(at).to_rfc3339_seconds());
    let clock = written.split_once('T').and_then(|(_, time)| time.get(..5)).unwrap_or_default();
    let id = if one.validity == Validity::Valid { "link-not-revoked-as-of" } else { "link-as-of" };
    language.with(id, [("time", format!("{day}, {clock} {zone}").into())])
}

fn colour(validity: Validity) -> &'static str {
    match validity {
        Validity::Valid => "good",
        Validity::StatusUnknown => "care",
        _ => "bad",
    }
}

fn verdict_title(language: Language, validity: Validity) -> String {
    language.say(match validity {
        Validity::Valid => "link-valid",
        Validity::Revoked => "check-cancelled",
        Validity::Suspended => "check-on-hold",
        Validity::Expired => "check-ended",
        Validity::StatusUnknown => "link-status-unknown",
        Validity::NotAccepted => "link-not-accepted",
        _ => "link-not-authentic",
    })
}

fn advice(language: Language, validity: Validity) -> String {
    language.say(match validity {
        Validity::Revoked => "link-revoked-why",
        Validity::Suspended => "link-suspended-why",
        Validity::Expired => "link-expired-why",
        Validity::StatusUnknown => "link-status-unknown-why",
        Validity::NotAccepted => "link-not-accepted-why",
        _ => "link-not-authentic-why",
    })
}
