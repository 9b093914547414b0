//! The pages for people: what a hub is, what to do with an invitation, and the privacy notice.

use axum::{
    extract,
    http::StatusCode,
    response::{IntoResponse, Response},
};
use knackmesh_protocol::{
    hub::rules::EMPLOYER_CODE_PREFIX,
    limits::{MAILBOX_ERASURE_TTL_MS, MAILBOX_IDLE_MS, MAILBOX_MESSAGE_TTL_MS, SERIES_MAX_MS, VAULT_IDLE_MS},
    vault::APP_PATH,
};
use maud::{Markup, html};

use super::{
    State,
    frame::{Language, name, page},
};
use crate::hub_settings::{Audience, HubSettings, Members};

const DAY_MS: u64 = 86_400_000;

pub(super) async fn welcome(extract::State(state): extract::State<State>, language: Language) -> Response {
    let settings = &*state.settings;
    let body = html! {
        (introduction(settings, language))
        h2 { (language.pick("How to join", "So treten Sie bei")) }
        @if settings.members == Members::Invited {
            p { (language.pick(
                "You need an invitation link. Ask the people who run this hub for one.",
                "Sie brauchen einen Einladungslink. Fragen Sie die Betreiber dieses Hubs danach.",
            )) }
        } @else {
            @if state.app.is_some() { (on_phone(settings, language)) }
            (steps(language))
        }
        @if state.app.is_some() {
            p { a href={ (APP_PATH) "/" } { (language.pick("Already a member? Sign in", "Schon Mitglied? Anmelden")) } }
        }
    };
    let title = language
        .pick("Be found while your computer is off", "Gefunden werden, auch wenn Ihr Computer aus ist");
    page(&state, language, title, body)
}

pub(super) async fn join(extract::State(state): extract::State<State>, language: Language) -> Response {
    let settings = &*state.settings;
    let body = html! {
        (introduction(settings, language))
        @if state.app.is_some() { (on_phone(settings, language)) }
        h2 { (language.pick("With Knack on a computer", "Mit Knack auf einem Computer")) }
        (steps(language))
        @if state.app.is_none() {
            p.note { (language.pick(
                "On a phone? Send the link to your computer, and continue there.",
                "Am Smartphone? Senden Sie den Link an Ihren Computer und machen Sie dort weiter.",
            )) }
        }
        details {
            summary { (language.pick("Technical details", "Technische Details")) }
            p { (language.pick("In a terminal, as a member: ", "Im Terminal, als Mitglied: ")) code { "knack hub use LINK" } }
            p { (language.pick("As an employer: ", "Als Arbeitgeber: ")) code { "knack hub join LINK" } }
        }
    };
    let title = language.pick("You are invited", "Sie sind eingeladen");
    match &state.app {
        Some(app) => app.with_script(|script| page(&state, language, title, html! { (body) (script) })),
        None => page(&state, language, title, body),
    }
}

/// The way into the phone app. The script gives its link the invitation, and hides it from employers.
fn on_phone(settings: &HubSettings, language: Language) -> Markup {
    html! {
        section #phone data-not-for=(EMPLOYER_CODE_PREFIX) {
            h2 { (language.pick("On your phone, or in any browser", "Auf dem Handy oder in jedem Browser")) }
            p {
                (language.pick("You install nothing. You trust ", "Sie installieren nichts. Dabei vertrauen Sie "))
                (name(settings))
                (language.pick(
                    ", which provides the app: a dishonest hub could read your data through it. The first visit downloads up to 20 MB.",
                    " als Anbieter der App: Ein unehrlicher Hub könnte darüber Ihre Daten lesen. Der erste Besuch lädt bis zu 20 MB.",
                ))
            }
            p { a.button href={ (APP_PATH) "/start" } { (language.pick("Continue in this browser", "In diesem Browser fortfahren")) } }
        }
    }
}

fn introduction(settings: &HubSettings, language: Language) -> Markup {
    html! {
        p {
            (name(settings))
            (language.pick(
                " runs a hub for Knack, a network in which employers find people by their skills. While you are offline, \
                 the hub keeps your profile findable and holds encrypted messages for you.",
                " betreibt einen Hub für Knack, ein Netzwerk, in dem Arbeitgeber Menschen anhand ihrer Fähigkeiten finden. \
                 Während Sie offline sind, hält der Hub Ihr Profil auffindbar und bewahrt verschlüsselte Nachrichten für Sie auf.",
            ))
        }
        p { (audience(settings, language)) }
    }
}

fn audience(settings: &HubSettings, language: Language) -> &'static str {
    if settings.audience == Audience::Members {
        language.pick(
            "Only members and invited employers can find a profile that you publish here. They can copy what they see.",
            "Nur Mitglieder und eingeladene Arbeitgeber finden ein Profil, das Sie hier veröffentlichen. Sie können kopieren, was sie sehen.",
        )
    } else {
        language.pick(
            "Anybody in the network can find a profile that you publish here, and sees that it belongs to this hub.",
            "Jeder im Netzwerk kann ein Profil finden, das Sie hier veröffentlichen, und sieht, dass es zu diesem Hub gehört.",
        )
    }
}

fn steps(language: Language) -> Markup {
    html! {
        ol {
            li { (language.pick(
                "Copy the whole link from the address bar of your browser.",
                "Kopieren Sie den ganzen Link aus der Adresszeile Ihres Browsers.",
            )) }
            li { (language.pick(
                "Open Knack on your computer. If you do not have it yet, ask the people who run this hub.",
                "Öffnen Sie Knack auf Ihrem Computer. Wenn Sie es noch nicht haben, fragen Sie die Betreiber dieses Hubs.",
            )) }
            li { (language.pick(
                "Paste the link where Knack asks for an invitation. Nothing about you is published until you agree.",
                "Fügen Sie den Link ein, wo Knack nach einer Einladung fragt. Ohne Ihre Zustimmung wird nichts über Sie veröffentlicht.",
            )) }
        }
    }
}

pub(super) async fn privacy(extract::State(state): extract::State<State>, language: Language) -> Response {
    let settings = &*state.settings;
    let body = html! {
        h2 { (language.pick("Who is responsible", "Wer verantwortlich ist")) }
        p { (name(settings)) @if !settings.contact.is_empty() { ", " (settings.contact) } }
        h2 { (language.pick("What the hub stores", "Was der Hub speichert")) }
        (stored(settings, language))
        h2 { (language.pick("What the hub sees", "Was der Hub sieht")) }
        (seen(settings, language))
        @if state.app.is_some() { (about_app(language)) }
        h2 { (language.pick("Who can find you", "Wer Sie finden kann")) }
        p { (audience(settings, language)) }
        h2 { (language.pick("Your choices", "Ihre Möglichkeiten")) }
        p { (language.pick(
            "The hub processes your data because you asked it to. In Knack you can hide your profile or leave the hub at any time. \
             After you leave, your mailbox is deleted once late replies have had time to arrive. Backups may hold data for longer.",
            "Der Hub verarbeitet Ihre Daten, weil Sie ihn darum gebeten haben. In Knack können Sie jederzeit Ihr Profil verbergen oder \
             den Hub verlassen. Danach wird Ihr Postfach gelöscht, sobald späte Antworten eintreffen konnten. Sicherungskopien können \
             Daten länger enthalten.",
        )) }
        p { (language.pick(
            "For access, correction or immediate deletion, write to the contact above. You can also complain to a data protection authority.",
            "Für Auskunft, Berichtigung oder sofortige Löschung schreiben Sie an den Kontakt oben. Sie können sich auch bei einer \
             Datenschutzbehörde beschweren.",
        )) }
    };
    page(&state, language, language.pick("Privacy notice", "Datenschutzhinweise"), body)
}

fn stored(settings: &HubSettings, language: Language) -> Markup {
    let [profile, message, erasure, idle] =
        [SERIES_MAX_MS, MAILBOX_MESSAGE_TTL_MS, MAILBOX_ERASURE_TTL_MS, MAILBOX_IDLE_MS]
            .map(|ms| ms / DAY_MS);
    html! {
        ul {
            li { (language.pick(
                format!("Your mailbox, under a pseudonym, until {idle} days after your last contact."),
                format!("Ihr Postfach, unter einem Pseudonym, bis {idle} Tage nach Ihrem letzten Kontakt."),
            )) }
            li { (language.pick(
                format!("The profile that you publish, for as long as you choose and at most {profile} days."),
                format!("Das Profil, das Sie veröffentlichen, so lange Sie wählen und höchstens {profile} Tage."),
            )) }
            li { (language.pick(
                format!("Encrypted messages, until they are fetched and at most {message} days; deletion requests at most {erasure} days."),
                format!("Verschlüsselte Nachrichten, bis sie abgeholt sind und höchstens {message} Tage; Löschanfragen höchstens {erasure} Tage."),
            )) }
            li { (language.pick(
                "Jobs and courses that you post, with their adverts, until they close or you withdraw them. They are public.",
                "Stellen und Kurse, die Sie ausschreiben, mit ihren Anzeigen, bis sie ablaufen oder Sie sie zurückziehen. Sie sind öffentlich.",
            )) }
            li { (language.pick(
                "Certificates and portfolios behind check links, encrypted, until the link is ended and at most ten years. The hub \
                 reads one whenever somebody opens its link. An issuer’s revocation lists, which name nobody, are public.",
                "Zertifikate und Portfolios hinter Prüflinks, verschlüsselt, bis der Link beendet wird und höchstens zehn Jahre. Der \
                 Hub liest sie, wenn jemand den Link öffnet. Widerrufslisten der Aussteller nennen niemanden und sind öffentlich.",
            )) }
            @if settings.mail.is_some() {
                li { (language.pick(
                    "Your e-mail address, if you ask for notifications. It tells the operator who is behind your pseudonym, and the \
                     operator's mail provider sees it. Notifications contain no content and no sender.",
                    "Ihre E-Mail-Adresse, wenn Sie Benachrichtigungen wünschen. Sie zeigt dem Betreiber, wer hinter Ihrem Pseudonym \
                     steht, und sein E-Mail-Anbieter sieht sie. Benachrichtigungen nennen weder Inhalt noch Absender.",
                )) }
            }
        }
    }
}

fn seen(settings: &HubSettings, language: Language) -> Markup {
    html! {
        p { (language.pick(
            "It sees your IP address, when you connect, your searches, who writes to your pseudonym, and whether you reply. \
             It uses IP addresses to limit abuse and does not log them. These pages set no cookies and load nothing from others.",
            "Er sieht Ihre IP-Adresse, wann Sie sich verbinden, Ihre Suchen, wer Ihrem Pseudonym schreibt und ob Sie antworten. \
             Er nutzt IP-Adressen, um Missbrauch zu begrenzen, und protokolliert sie nicht. Diese Seiten setzen keine Cookies und \
             laden nichts von Dritten.",
        )) }
        @if settings.https.as_ref().is_some_and(|https| https.behind_proxy) {
            p { (language.pick(
                "Connections pass through the operator's web server, which may keep its own log.",
                "Verbindungen laufen über den Webserver des Betreibers, der ein eigenes Protokoll führen kann.",
            )) }
        }
        p { (language.pick(
            "It has none of your keys, and cannot read encrypted messages. It can read applications that it forwards for you, \
             and messages to or from an employer with an older version of Knack.",
            "Er hat keinen Ihrer Schlüssel und kann verschlüsselte Nachrichten nicht lesen. Lesen kann er Bewerbungen, die er für Sie \
             weiterleitet, und Nachrichten an oder von Arbeitgebern mit einer älteren Version von Knack.",
        )) }
    }
}

fn about_app(language: Language) -> Markup {
    let days = VAULT_IDLE_MS / DAY_MS;
    html! {
        h2 { (language.pick("If you use the phone app", "Wenn Sie die Handy-App nutzen")) }
        p { (language.pick(
            format!("The hub stores your keys, profile, certificates and messages, encrypted with your sign-in key, until you erase them \
                     or for {days} days after your last visit. It never gets that key, but it provides the app, so a dishonest hub could \
                     take it. It sees which issuers' lists and which adverts the app asks for. Your browser keeps the key and an \
                     encrypted copy until you sign out."),
            format!("Der Hub speichert Ihre Schlüssel, Ihr Profil, Ihre Zertifikate und Nachrichten, verschlüsselt mit Ihrem \
                     Anmeldeschlüssel, bis Sie alles löschen oder bis {days} Tage nach Ihrem letzten Besuch. Diesen Schlüssel erhält er \
                     nie, aber er stellt die App bereit, sodass ein unehrlicher Hub ihn abgreifen könnte. Er sieht, welche Listen von \
                     Ausstellern und welche Anzeigen die App abruft. Ihr Browser behält den Schlüssel und eine verschlüsselte Kopie, bis \
                     Sie sich abmelden."),
        )) }
    }
}

pub(super) async fn not_found(extract::State(state): extract::State<State>, language: Language) -> Response {
    let body = html! {
        p { (language.pick("Check that you have copied the whole link.", "Prüfen Sie, ob Sie den ganzen Link kopiert haben.")) }
    };
    let title = language.pick("Page not found", "Seite nicht gefunden");
    (StatusCode::NOT_FOUND, page(&state, language, title, body)).into_response()
}
