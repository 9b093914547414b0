//! What stands around each screen: the bar with the state that no page may leave out, the menu, and the files of the page.

use axum::{
    http::header,
    response::{Html, IntoResponse, Response},
};
use maud::{DOCTYPE, Markup, PreEscaped, html};

use super::{dates, site::Screen, words::Language};
use crate::api::{Error, StatusReport};

/// The lines of the menu: an address and the name of its words.
const HOLDER: [(&str, &str); 9] = [
    ("/", "menu-home"),
    ("/inbox", "inbox"),
    ("/badges", "menu-badges"),
    ("/others-see", "menu-others-see"),
    ("/seen-by", "menu-seen-by"),
    ("/jobs", "jobs"),
    ("/grow", "grow"),
    ("/courses", "courses"),
    ("/settings", "menu-settings"),
];
const OTHERS: [(&str, &str); 9] = [
    ("/find", "menu-find"),
    ("/shortlist", "shortlist"),
    ("/announce", "announce"),
    ("/award", "award"),
    ("/awarded", "menu-awarded"),
    ("/evidence", "evidence"),
    ("/projects", "menu-projects"),
    ("/organisation", "menu-organisation"),
    ("/simulations", "sim"),
];

/// Pictures that several places of a screen use.
const ICONS: &str = include_str!("assets/icons.svg");

/// A file of the page.
pub(super) fn asset(name: &str) -> Option<Response> {
    let (kind, text) = match name {
        "style.css" => ("text/css; charset=utf-8", include_str!("assets/style.css")),
        "page.js" => ("text/javascript; charset=utf-8", include_str!("assets/page.js")),
        "icon.svg" => ("image/svg+xml", include_str!("assets/icon.svg")),
        "icon-off.svg" => ("image/svg+xml", include_str!("assets/icon-off.svg")),
        _ => return None,
    };
    Some(([(header::CONTENT_TYPE, kind)], text).into_response())
}

/// A whole screen. Without the node's state nothing is said of it.
pub(super) fn framed(language: Language, state: Option<&StatusReport>, screen: &Screen) -> Html<String> {
    let until = state.and_then(|state| state.published_until);
    let count = state.map_or(0, |state| state.news);
    let news = html! {
        span.count data-news hidden[count == 0] { span { (count) } span.quiet { " " (language.say("new")) } }
    };
    let line = |(address, name): &(&'static str, &str)| {
        let here = (*address == screen.place).then_some("page");
        html! {
            li {
                a href=(address) aria-current=[here] {
                    (language.say(name))
                    @if *address == "/inbox" { (news) }
                }
            }
        }
    };
    let body = html! {
        header.top {
            (brand(until.is_some()))
            @match (state, until) {
                (None, _) => {}
                (Some(state), Some(_)) if state.peers == 0 => { a.sign.on href="/" { (language.say("sign-unconnected")) } }
                (_, Some(until)) => {
                    @let (day, time) = dates::short(language, until);
                    a.sign.on href="/" { span { (language.with("sign-visible", [("day", day.into())])) span.time { " " (time) } } }
                }
                (_, None) => { a.sign href="/" { (language.say("sign-hidden")) } }
            }
            button.menu-button type="button" popovertarget="menu" { (language.say("menu")) (news) }
        }
        nav.menu #menu popover aria-label=(language.say("menu-pages")) {
            ul { @for entry in &HOLDER { (line(entry)) } }
            h2 { (language.say("menu-also")) }
            ul { @for entry in &OTHERS { (line(entry)) } }
        }
        main #main { (screen.body) }
    };
    document(language, &screen.title, "framed", until.is_some(), &body)
}

/// What whoever has no link sees.
pub(super) fn locked(language: Language) -> Html<String> {
    let body = html! {
        header.top { (brand(false)) }
        main #main {
            div.head { h1 { (language.say("locked")) } p { (language.say("locked-why")) } }
            p.raw { "knack open" }
        }
    };
    document(language, &language.say("locked"), "plain", false, &body)
}

/// What a browser sees for a moment when it comes in.
pub(super) fn leading_on(language: Language) -> Html<String> {
    let body = html! { main #main { p { a href="/" { (language.say("leading-on")) } } } };
    document(language, "Knack", "plain", false, &body)
}

/// There is nothing at an address.
pub(super) fn nothing(language: Language) -> Screen {
    let title = language.say("nothing");
    let body = html! { div.head { h1 { (title) } p { a href="/" { (language.say("nothing-home")) } } } };
    Screen { title, place: "", body }
}

/// What was refused, and what to do.
pub(super) fn trouble(language: Language, refusal: &Error) -> Screen {
    let body = html! {
        div.trouble role="alert" tabindex="-1" autofocus {
            // The program's own words are English.
            h1 lang="en" { (sentence(&refusal.message)) }
            (advice(language, refusal))
            a href="/" { (language.say("nothing-home")) }
        }
    };
    Screen { title: language.with("trouble", [("what", sentence(&refusal.message).into())]), place: "", body }
}

/// What to try: in the reader's language where the error's code has advice.
pub(super) fn advice(language: Language, error: &Error) -> Markup {
    match language.advice(&error.code) {
        Some(advice) => html! { p { (advice) } },
        None => html! { p lang="en" { (language.say("trouble-try")) " " (error.hint) } },
    }
}

/// An error above a form that keeps what was entered.
pub(super) fn fault(language: Language, refusal: &Error) -> Markup {
    html! {
        div.trouble role="alert" tabindex="-1" autofocus {
            h2 lang="en" { (sentence(&refusal.message)) }
            (advice(language, refusal))
        }
    }
}

/// With a capital letter in front.
pub(super) fn sentence(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map_or_else(String::new, |first| first.to_uppercase().chain(letters).collect())
}

fn brand(is_visible: bool) -> Markup {
    let pane = if is_visible { "#ffcb3d" } else { "#5b727a" };
    html! {
        a.brand href="/" {
            svg viewBox="0 0 24 24" aria-hidden="true" {
                rect width="24" height="24" rx="2" fill="#14252b" {}
                path fill="#5b727a" d="M4 4h7v7H4zM4 13h7v7H4zM13 4h7v7h-7z" {}
                path fill=(pane) d="M13 13h7v7h-7z" {}
            }
            "Knack"
        }
    }
}

fn document(language: Language, title: &str, class: &str, is_visible: bool, body: &Markup) -> Html<String> {
    let icon = if is_visible { "/assets/icon.svg" } else { "/assets/icon-off.svg" };
    let page = html! {
        (DOCTYPE)
        html lang=(language.tag()) {
            head {
                meta charset="utf-8";
                meta name="viewport" content="width=device-width, initial-scale=1";
                title { (title) " - Knack" }
                link rel="icon" href=(icon);
                link rel="stylesheet" href="/assets/style.css";
                script src="/assets/page.js" defer {}
            }
            body class=(class) {
                a.skip href="#main" { (language.say("skip")) }
                (body)
                footer.foot { (language.say("foot")) }
                (PreEscaped(ICONS))
            }
        }
    };
    Html(page.into_string())
}
