//! The markup of check pages. Only a credential's issuer can cause the green verdict or a tag; a holder's words are plain text.

use axum::{
    http::StatusCode,
    response::{Html, IntoResponse, Response},
};
use knackmesh_protocol::{skill::Level, time::Timestamp};
use maud::{DOCTYPE, Markup, PreEscaped, html};

use crate::{
    api::Error,
    client::{
        Client,
        issuer::PaperLanguage,
        share::{OwnWords, ShareReport, SharedCredential, Validity},
    },
    clock::now,
    public::frame::{Language, STYLE},
    qr,
};

/// One of the home's portfolios, verified now, as a self-contained page to print.
pub async fn portfolio_page(client: &Client, id: &str, is_german: bool) -> Result<String, Error> {
    let shares = client.shares();
    let report = shares.check(&shares.portfolio_text(id).await?, None).await?;
    let link =
        shares.portfolios().await?.into_iter().find(|one| one.id.starts_with(id)).and_then(|one| one.link);
    let language = if is_german { Language::German } else { Language::English };
    Ok(printable(language, &report, link.as_ref().map(|link| link.url.as_str())))
}

/// A portfolio as a self-contained page to print. `link` is where it can be checked.
fn printable(language: Language, report: &ShareReport, link: Option<&str>) -> String {
    let body = html! {
        @if let Some(words) = &report.own_words { (portfolio(language, report, words)) }
        p.note {
            (language.pick("As of ", "Stand: ")) (day(language, now())) ". "
            (language.pick(
                "Paper proves nothing by itself: check the link, or ask for the signed file.",
                "Papier allein beweist nichts: Prüfen Sie den Link, oder bitten Sie um die signierte Datei.",
            ))
        }
        @if let Some(link) = link { (scannable(link)) }
    };
    skeleton(language, "Portfolio", html! { style { (PreEscaped(STYLE)) } }, body).into_string()
}

/// The page behind a link. The personal one adds what only its recipient may do.
pub(super) fn check(language: Language, report: &ShareReport, link: &str, is_personal: bool) -> Response {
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
        @if is_personal { (personal(language, only, link)) }
        details.on-screen {
            summary { (language.pick("Check it yourself", "Selbst prüfen")) }
            p {
                (language.pick(
                    "This site has checked the signatures. If you do not want to rely on it, ",
                    "Diese Website hat die Signaturen geprüft. Wenn Sie sich nicht auf sie verlassen möchten, ",
                ))
                a href={ (link) "/file" } download { (language.pick("download the signed file", "laden Sie die signierte Datei herunter")) }
                (language.pick(" and run ", " und starten Sie ")) code { "knack verify signed.json" } "."
            }
            @if let Some(one) = only {
                dl.proof {
                    div { dt { "Format" } dd { "W3C Verifiable Credential, " (one.format) } }
                    div { dt { (language.pick("Issuer", "Aussteller")) } dd { code { (one.issuer) } } }
                }
            }
        }
        p.aside { (language.pick(
            "Checked with Knack. Anybody who has the link can see this page, and links can be forwarded.",
            "Geprüft mit Knack. Jeder, der den Link hat, sieht diese Seite, und Links lassen sich weiterleiten.",
        )) }
    };
    let title = if report.own_words.is_some() {
        "Portfolio"
    } else {
        language.pick("Certificate check", "Zertifikatsprüfung")
    };
    page(language, StatusCode::OK, title, body)
}

pub(super) fn gone(language: Language) -> Response {
    let text = language.pick(
        "Its owner may have ended it, it may be mistyped, or its issuer has yet to come online. This says nothing about the \
         certificate. Ask the person who gave it to you.",
        "Vielleicht wurde er beendet oder falsch abgetippt, oder der Aussteller war noch nicht wieder online. Über das Zertifikat \
         sagt das nichts. Fragen Sie die Person, von der Sie ihn haben.",
    );
    notice(
        language,
        StatusCode::NOT_FOUND,
        language.pick("This link does not work", "Dieser Link funktioniert nicht"),
        text,
    )
}

pub(super) fn ended(language: Language) -> Response {
    let text = language.pick(
        "Nobody can open it any more, and the QR code on the paper no longer works. If you need a link again, ask the issuer.",
        "Niemand kann ihn mehr öffnen, und der QR-Code auf dem Papier funktioniert nicht mehr. Wenn Sie wieder einen Link brauchen, \
         fragen Sie den Aussteller.",
    );
    notice(
        language,
        StatusCode::OK,
        language.pick("Your link is switched off", "Ihr Link ist abgeschaltet"),
        text,
    )
}

pub(super) fn unavailable(language: Language) -> Response {
    let text = language.pick("Nothing was checked or changed.", "Nichts wurde geprüft oder geändert.");
    let title = language.pick("Please try again later", "Bitte versuchen Sie es später wieder");
    notice(language, StatusCode::SERVICE_UNAVAILABLE, title, text)
}

fn notice(language: Language, status: StatusCode, title: &str, text: &str) -> Response {
    page(language, status, title, html! { h1 { (title) } p { (text) } })
}

fn page(language: Language, status: StatusCode, title: &str, body: Markup) -> Response {
    let style = html! { link rel="stylesheet" href="/style.css"; };
    (status, Html(skeleton(language, title, style, body).into_string())).into_response()
}

/// No name is in the title, which previews of links show.
fn skeleton(language: Language, title: &str, style: Markup, body: Markup) -> Markup {
    html! {
        (DOCTYPE)
        html lang=(language.pick("en", "de")) {
            head {
                meta charset="utf-8";
                meta name="viewport" content="width=device-width, initial-scale=1";
                meta name="robots" content="noindex, nofollow";
                title { (title) }
                (style)
            }
            body { main { (body) } }
        }
    }
}

fn certificate(language: Language, one: &SharedCredential) -> Markup {
    let is_anonymous = one.validity == Validity::Valid && one.domain.is_none();
    let title = match one.validity {
        _ if is_anonymous => language.pick("Issuer not verified", "Aussteller nicht bestätigt"),
        Validity::Valid if one.employment.is_some() => language.pick("Valid reference", "Gültiger Nachweis"),
        other => verdict_title(language, other),
    };
    html! {
        div class={ "verdict " (if is_anonymous { "care" } else { colour(one.validity) }) } {
            h1 { (title) }
            p { (status(language, one)) }
        }
        @if is_anonymous {
            p { (language.pick(
                "This is signed and unchanged, but anybody can use an organisation’s name. Ask the issuer before you rely on it.",
                "Dies ist signiert und unverändert, aber jeder kann den Namen einer Organisation verwenden. Fragen Sie den Aussteller, \
                 bevor Sie sich darauf verlassen.",
            )) }
        } @else if one.validity != Validity::Valid { p { (advice(language, one.validity)) } }
        @match &one.recipient {
            Some(name) => {
                h2.person { (name) }
                p.award { (one.title) }
                p.aside { (language.pick("Compare the name with the paper and an ID.", "Vergleichen Sie den Namen mit dem Papier und einem Ausweis.")) }
            }
            None => {
                h2.person { (one.title) }
                p.note { (language.pick("This certificate names nobody.", "Dieses Zertifikat nennt keinen Namen.")) }
            }
        }
        (facts(language, one))
    }
}

fn portfolio(language: Language, report: &ShareReport, words: &OwnWords) -> Markup {
    html! {
        h1 { "Portfolio: " (words.name) }
        p.note { (language.pick(
            "No issuer confirms this name: the certificates below belong to whoever made this portfolio, and name nobody. To confirm \
             the name, ask for a certificate’s own link or QR code, and compare it with an ID.",
            "Diesen Namen bestätigt kein Aussteller: Die Zertifikate unten gehören der Person, die dieses Portfolio erstellt hat, und \
             nennen keinen Namen. Bitten Sie dafür um den Link oder QR-Code eines Zertifikats, und vergleichen Sie mit einem Ausweis.",
        )) }
        section #confirmed aria-labelledby="confirmed-title" {
            h2 #confirmed-title { (language.pick("Confirmed by issuers", "Von Ausstellern bestätigt")) }
            @if report.confirmed.is_empty() { p { (language.pick("Nothing.", "Nichts.")) } }
            @for one in &report.confirmed {
                article.credential.good[one.domain.is_some()].care[one.domain.is_none()] {
                    h3 { (one.title) }
                    (facts(language, one))
                    p.aside { (status(language, one)) }
                }
            }
        }
        @if !report.unconfirmed.is_empty() {
            section #unconfirmed aria-labelledby="unconfirmed-title" {
                h2 #unconfirmed-title { (language.pick("Not confirmed", "Nicht bestätigt")) }
                @for one in &report.unconfirmed {
                    article class={ "credential " (colour(one.validity)) } {
                        h3 { (verdict_title(language, one.validity)) @if !one.title.is_empty() { ": " (one.title) } }
                        p { (advice(language, one.validity)) }
                    }
                }
            }
        }
        section #own-words aria-labelledby="own-words-title" {
            h2 #own-words-title { (language.pick("In their own words", "In eigenen Worten")) }
            p { (language.pick("Nobody has confirmed anything below.", "Nichts vom Folgenden hat jemand bestätigt.")) }
            blockquote.own-words {
                @for line in &words.narrative { p { (line) } }
                @for claim in &words.claims { p { (language.pick("Own claim: ", "Eigene Angabe: ")) (claim) } }
                @if words.narrative.is_empty() && words.claims.is_empty() { p { (language.pick("Nothing.", "Nichts.")) } }
            }
        }
    }
}

fn facts(language: Language, one: &SharedCredential) -> Markup {
    let name =
        one.issuer_name.as_deref().unwrap_or(language.pick("an unnamed issuer", "ein Aussteller ohne Namen"));
    let fact = |label: &str, value: String| html! { div { dt { (label) } dd { (value) } } };
    html! {
        dl.proof {
            div {
                dt { (language.pick("Issued by", "Ausgestellt von")) }
                @match &one.domain {
                    Some(domain) => dd {
                        bdi { (name) }
                        span.tag.good { (language.pick("Website verified: ", "Website bestätigt: ")) (domain) }
                        span.aside { (language.pick("This confirms the address, not the name.", "Das bestätigt die Adresse, nicht den Namen.")) }
                    },
                    None => dd {
                        (language.pick("Says it is ", "Nach eigener Angabe ")) bdi { (name) }
                        span.tag.care { (language.pick("No verified website", "Keine bestätigte Website")) }
                        span.aside { (language.pick("The name is stated by the issuer itself.", "Den Namen gibt der Aussteller selbst an.")) }
                    },
                }
            }
            @if let Some(period) = one.employment {
                (fact(language.pick("Employed", "Beschäftigt"), match period.until {
                    Some(until) => format!("{} {} {}", day(language, period.from), language.pick("to", "bis"), day(language, until)),
                    None => format!("{} {}", language.pick("since", "seit"), day(language, period.from)),
                }))
            }
            @if let Some(at) = one.awarded {
                (fact(if one.employment.is_some() { language.pick("Issued", "Ausgestellt") } else { language.pick("Awarded", "Verliehen") }, day(language, at)))
            }
            @if let Some(at) = one.valid_until { (fact(language.pick("Valid until", "Gültig bis"), day(language, at))) }
            @if let Some(number) = &one.number { (fact(language.pick("Number", "Nummer"), number.clone())) }
            @if !one.skills.is_empty() {
                div {
                    dt { (language.pick("Skills", "Kenntnisse")) }
                    @for (skill, level) in &one.skills { dd { (skill) (level.map(|level| of_level(language, level)).unwrap_or_default()) } }
                }
            }
        }
    }
}

fn of_level(language: Language, level: Level) -> String {
    language.pick(format!(" (level {} of 5)", level.get()), format!(" (Stufe {} von 5)", level.get()))
}

/// Sharing, LinkedIn, and ending the link.
fn personal(language: Language, one: Option<&SharedCredential>, link: &str) -> Markup {
    html! {
        section.personal.on-screen aria-labelledby="personal" {
            h2 #personal { (language.pick("Share it", "Teilen")) }
            p { (language.pick(
                "The page that you are on is for you alone. Give employers this link or QR code instead:",
                "Die Seite, auf der Sie sind, ist nur für Sie. Geben Sie Arbeitgebern stattdessen diesen Link oder QR-Code:",
            )) }
            (scannable(link))
            @if let Some(one) = one.filter(|one| one.validity == Validity::Valid && one.employment.is_none()) {
                p { a.main-action href=(linkedin(one, link)) rel="noreferrer" { (language.pick("Add to LinkedIn", "Zu LinkedIn hinzufügen")) } }
                p.aside { (language.pick(
                    "Everybody who sees your LinkedIn profile can then open the link.",
                    "Jeder, der Ihr LinkedIn-Profil sieht, kann den Link dann öffnen.",
                )) }
            }
            details {
                summary { (language.pick("Switch the link off", "Link abschalten")) }
                p { (language.pick(
                    "The link and the QR code on the paper stop working, for good. Your certificate stays valid, and so do copies that \
                     others have saved.",
                    "Der Link und der QR-Code auf dem Papier funktionieren dann endgültig nicht mehr. Ihr Zertifikat bleibt gültig, \
                     ebenso Kopien, die andere gespeichert haben.",
                )) }
                form method="post" { button.main-action { (language.pick("Switch off now", "Jetzt abschalten")) } }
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
        if let Some([year, month, ..]) = at.map(parts) {
            query.append_pair(&format!("{kind}Year"), &year.to_string());
            query.append_pair(&format!("{kind}Month"), &month.to_string());
        }
    }
    format!("https://www.linkedin.com/profile/add?{}", query.finish())
}

fn scannable(link: &str) -> Markup {
    html! { p { a href=(link) { (link) } } (PreEscaped(qr::svg(link).unwrap_or_default())) }
}

fn status(language: Language, one: &SharedCredential) -> String {
    let Some(at) = one.status_as_of else {
        let fixed = language
            .pick("Its issuer publishes no revocations", "Der Aussteller veröffentlicht keine Widerrufe");
        return if one.validity == Validity::Valid { fixed.to_owned() } else { String::new() };
    };
    let [.., hour, minute] = parts(at);
    let as_of = match one.validity {
        Validity::Valid => language.pick("Not revoked as of", "Nicht widerrufen, Stand"),
        _ => language.pick("As of", "Stand"),
    };
    format!("{as_of} {}, {hour:02}:{minute:02} UTC", day(language, at))
}

fn colour(validity: Validity) -> &'static str {
    match validity {
        Validity::Valid => "good",
        Validity::StatusUnknown => "care",
        _ => "bad",
    }
}

fn verdict_title(language: Language, validity: Validity) -> &'static str {
    match validity {
        Validity::Valid => language.pick("Valid certificate", "Gültiges Zertifikat"),
        Validity::Revoked => language.pick("Revoked", "Widerrufen"),
        Validity::Suspended => language.pick("Suspended", "Ausgesetzt"),
        Validity::Expired => language.pick("Expired", "Abgelaufen"),
        Validity::StatusUnknown => language.pick("Status unknown", "Status unbekannt"),
        Validity::NotAccepted => language.pick("Not the holder’s", "Gehört nicht dieser Person"),
        _ => language.pick("Not authentic", "Nicht echt"),
    }
}

fn advice(language: Language, validity: Validity) -> &'static str {
    match validity {
        Validity::Revoked => language.pick("Do not rely on this. Its issuer has withdrawn it.", "Verlassen Sie sich nicht darauf. Der Aussteller hat es zurückgenommen."),
        Validity::Suspended => language.pick("Do not rely on this now. Its issuer has put it on hold.", "Verlassen Sie sich derzeit nicht darauf. Der Aussteller hat es ausgesetzt."),
        Validity::Expired => language.pick("It is authentic, but not within its period of validity.", "Es ist echt, aber außerhalb seiner Gültigkeitsdauer."),
        Validity::StatusUnknown => language.pick(
            "It is authentic, but its issuer’s revocation list is missing or out of date. Ask the issuer whether it still holds.",
            "Es ist echt, aber die Widerrufsliste des Ausstellers fehlt oder ist veraltet. Fragen Sie den Aussteller, ob es noch gilt.",
        ),
        Validity::NotAccepted => language.pick("It was not issued to the key that signed this portfolio.", "Es wurde nicht für den Schlüssel ausgestellt, der dieses Portfolio signiert hat."),
        _ => language.pick(
            "Do not rely on this. It was altered, or its signature could not be checked, so its content is not shown.",
            "Verlassen Sie sich nicht darauf. Es wurde verändert, oder die Signatur ließ sich nicht prüfen; der Inhalt wird deshalb nicht gezeigt.",
        ),
    }
}

/// Year, month, day, hour and minute, in UTC.
fn parts(at: Timestamp) -> [usize; 5] {
    let text = at.to_rfc3339_seconds();
    let mut numbers = text.split(['-', 'T', ':']).map(|number| number.parse().unwrap_or_default());
    [(); 5].map(|()| numbers.next().unwrap_or_default())
}

fn day(language: Language, at: Timestamp) -> String {
    language.pick(PaperLanguage::English, PaperLanguage::German).day(at)
}
