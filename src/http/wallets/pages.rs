//! The wallet server's pages for people. They need no script.

use axum::{
    http::StatusCode,
    response::{IntoResponse, Response},
};
use knackmesh_protocol::{credential::Format, time::Timestamp};
use maud::{Markup, html};

use super::Refusal;
use crate::{
    api::{
        Code, Error,
        openid4vci::Offered,
        openid4vp::{Ask, Outcome},
    },
    openid::{
        asking,
        issuing::{LDP, SD_JWT, offer_link},
        link, vcalm,
    },
    public::frame::{Accepted, document},
    qr,
    words::{Language, Translate},
};

fn day(language: Language, at: Timestamp) -> String {
    let text = crate::clock::zone().day_at(at).to_string();
    let mut parts = text.split('-');
    language.with(
        "date-numeric",
        ["year", "month", "day"].map(|name| (name, parts.next().unwrap_or_default().into())),
    )
}

fn page(language: Language, site: Option<&str>, title: &str, body: Markup) -> Response {
    let site = site.unwrap_or("Knack");
    let footer = language.say("offer-foot");
    document(language, site, title, [html! { (site) }, body, html! { (footer) }])
}

/// A button for a wallet on this device, and a QR code for one on another.
fn way(language: Language, [heading, button]: [&str; 2], link: &str, scanned: &str) -> Markup {
    html! {
        h2 { (language.say(heading)) }
        p { a.main-action href=(link) { (language.say(button)) } }
        details {
            summary { (language.say("offer-other-device")) }
            (qr::svg(scanned).unwrap_or_default())
        }
    }
}

fn learner_wallet(language: Language, url: &str, id: &str) -> Markup {
    way(
        language,
        ["offer-learner-wallet", "offer-open-learner-wallet"],
        &vcalm::deep_link(url, id),
        &link::interaction(url, id),
    )
}

fn for_knack(language: Language, url: &str, id: &str) -> Markup {
    html! {
        h2 { "Knack" }
        p { (language.say("offer-paste-link")) }
        p { code { (link::interaction(url, id)) } }
    }
}

pub(super) fn offer(language: Language, url: &str, id: &str, offered: &Offered) -> Response {
    let of_format = |words, configuration| {
        let link = offer_link(url, id, Some(configuration));
        way(language, words, &link, &link)
    };
    let body = html! {
        @if offered.redelivery.is_some() {
            p.note { (language.say("offer-just-collected")) }
            (learner_wallet(language, url, id))
        } @else {
            p { (language.with("offer-until", [("day", day(language, offered.expires).into())])) }
            @if offered.has_pin {
                p.note { (language.say("offer-pin")) }
            }
            @if !offered.is_evidence { (of_format(["offer-most-wallets", "offer-add"], SD_JWT)) }
            (of_format(["offer-badge-wallets", "offer-add-badge"], LDP))
            @if !offered.has_pin { (learner_wallet(language, url, id)) }
            (for_knack(language, url, id))
        }
    };
    page(language, Some(&offered.issuer_name), &offered.achievement, body)
}

/// Before the offer of a pickup whose address is not proven. `said` is the result of the last step.
pub(super) fn address_code(language: Language, offered: &Offered, said: Option<&str>) -> Response {
    let address = offered.unproven.as_deref().unwrap_or_default();
    let body = crate::public::frame::address_form(language, address, said);
    page(language, Some(&offered.issuer_name), &offered.achievement, body)
}

/// For a wallet whose connection dropped while it collected.
pub(super) fn collected(language: Language, url: &str, id: &str, offered: &Offered) -> Response {
    let formats = if offered.preferred == Format::SdJwt { [SD_JWT, LDP] } else { [LDP, SD_JWT] };
    let [link, other] = formats.map(|one| offer_link(url, id, Some(one)));
    let body = html! {
        p { (language.say("offer-collected-why")) }
        (way(language, ["offer-missing", "offer-retry"], &link, &link))
        @if !offered.is_evidence { (way(language, ["offer-rejected", "offer-exchange"], &other, &other)) }
    };
    page(language, Some(&offered.issuer_name), &language.say("offer-collected"), body)
}

pub(super) fn request(language: Language, ask: &Ask, browser: &str) -> Response {
    let words = ["offer-most-wallets", "presentation-open"];
    let body = html! {
        p { (language.say("presentation-asked")) " " b { (ask.description) } }
        p { (language.say("presentation-consent")) }
        (way(language, words, &asking::request_link(ask, Some(browser)), &asking::request_link(ask, None)))
        @if asking::allows_exchange(ask) { (learner_wallet(language, &ask.url, &ask.id)) }
        (for_knack(language, &ask.url, &ask.id))
    };
    page(language, ask.verifier.name.as_deref(), &language.say("presentation-title"), body)
}

pub(super) fn outcome(language: Language, ask: &Ask, outcome: &Outcome) -> Response {
    let title = match outcome {
        Outcome { declined: Some(_), .. } => language.say("presentation-declined"),
        Outcome { meets: true, .. } => language.say("presentation-verified"),
        _ => language.say("presentation-unmet"),
    };
    let rows = outcome.presentations.iter().flat_map(|one| &one.report.credentials);
    let body = html! {
        p { (language.say("presentation-was-asked")) " " b { (ask.description) } }
        @if outcome.declined.is_none() {
            ul { @for row in rows {
                li { (row.credential) ": " (language.say(if row.verified { "presentation-row-verified" } else { "presentation-row-unverified" })) }
            } }
        }
    };
    page(language, ask.verifier.name.as_deref(), &title, body)
}

/// The same for every browser but the one that began, whatever came of the request.
pub(super) fn not_yours(language: Language) -> Response {
    notice(language, StatusCode::FORBIDDEN, "presentation-other-browser", "presentation-other-browser-why")
}

/// Why a link leads nowhere.
pub(super) fn closed(language: Language, error: Error) -> Response {
    let (code, Refusal(status, _)) = (error.code.clone(), Refusal::not_found(error));
    let title = match code {
        _ if status.is_server_error() => "link-unavailable",
        _ if code == Code::COLLECTION_TAKEN => "offer-collected",
        _ if code == Code::COLLECTION_REVOKED => "offer-revoked",
        _ if code == Code::COLLECTION_REPLACED => "offer-replaced",
        _ if code == Code::ASK_CLOSED => "presentation-closed",
        _ => "offer-unknown",
    };
    notice(language, status, title, "offer-closed-advice")
}

pub(super) async fn not_found(Accepted(language): Accepted) -> Response {
    notice(language, StatusCode::NOT_FOUND, "offer-no-page", "offer-no-page-advice")
}

/// A page of two messages.
fn notice(language: Language, status: StatusCode, title: &str, text: &str) -> Response {
    (status, page(language, None, &language.say(title), html! { p { (language.say(text)) } })).into_response()
}
