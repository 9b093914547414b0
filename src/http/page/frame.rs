//! What stands around each screen: the bar with the state that no page may leave out, the menu, and the files of the page.

use axum::{
    http::header,
    response::{Html, IntoResponse, Response},
};
use maud::{Markup, PreEscaped, html};

use super::{
    dates,
    navigation::Role,
    seat::Seat,
    site::Screen,
    words::{Language, Translate},
};
use crate::{
    api::{Code, Error, StatusReport},
    client::issuer::papers::CERTIFICATE_STYLE,
    markup,
    system::is_browser,
};

const STYLE: &str = concat!(
    include_str!("assets/tokens.css"),
    include_str!("assets/style.css"),
    include_str!("assets/frame.css"),
    include_str!("assets/profile.css"),
    include_str!("assets/inquiry.css"),
    include_str!("assets/jobs.css"),
    include_str!("assets/hiring.css"),
    include_str!("assets/desk.css"),
    include_str!("assets/issuer.css"),
    include_str!("assets/console.css"),
    include_str!("assets/member.css"),
    include_str!("assets/app.css"),
);
const SAMPLE_STYLE: &str = include_str!("assets/sample.css");

/// What a phone shows at the bottom to somebody who looks for work.
const TABS: [(&str, &str); 4] =
    [("/jobs", "jobs"), ("/inbox", "messages"), ("/seen", "seen"), ("/profile", "profile")];

tokio::task_local! {
    /// In the phone app, the name of its hub. It stands where the program's name would.
    pub(super) static OWNER: String;
}

/// Pictures that several places of a screen use.
const ICONS: &str = include_str!("assets/icons.svg");

/// A file of the page.
pub(crate) fn asset(name: &str) -> Option<Response> {
    let (kind, text) = match name {
        "style.css" => {
            let text = [STYLE, CERTIFICATE_STYLE, SAMPLE_STYLE].concat();
            return Some(([(header::CONTENT_TYPE, "text/css; charset=utf-8")], text).into_response());
        }
        "page.js" => ("text/javascript; charset=utf-8", include_str!("assets/page.js")),
        "icon.svg" => ("image/svg+xml", include_str!("assets/icon.svg")),
        "icon-off.svg" => ("image/svg+xml", include_str!("assets/icon-off.svg")),
        _ => return None,
    };
    Some(([(header::CONTENT_TYPE, kind)], text).into_response())
}

/// What surrounds a screen.
pub(super) struct Frame<'f> {
    pub language: Language,
    /// Without the node's state nothing is said of it.
    pub state: Option<&'f StatusReport>,
    pub role: Role,
    /// The address to return to after a change of language.
    pub here: &'f str,
    /// The organisation's name.
    pub name: Option<String>,
    /// Shown above every screen.
    pub banner: Markup,
    /// The other profiles, if there are any.
    pub switcher: Markup,
    /// A further profile only looks for work.
    pub has_roles: bool,
    /// In a workspace, the account decides the menu and the bar.
    pub seat: Option<&'f Seat>,
    /// The name of the footer's message.
    pub foot: &'static str,
}

pub(super) const FOOT: &str = "foot";
const WORKSPACE_FOOT: &str = "workspace-foot";

/// A workspace's screen for somebody who is not signed in.
pub(super) fn outside(language: Language, here: &str, screen: &Screen) -> Html<String> {
    let (title, body) = (screen.title.clone(), screen.body.clone());
    Frame::of_workspace(language, here).around(&Screen { title, place: Screen::NO_MENU, body })
}

impl Frame<'_> {
    pub(super) fn of_workspace(language: Language, here: &str) -> Frame<'_> {
        let (banner, switcher) = Default::default();
        Frame {
            language,
            state: None,
            role: Role::Hire,
            here,
            name: None,
            banner,
            switcher,
            has_roles: false,
            seat: None,
            foot: WORKSPACE_FOOT,
        }
    }

    pub(super) fn around(&self, screen: &Screen) -> Html<String> {
        let language = self.language;
        let is_visible = self.state.is_some_and(|state| state.published_until.is_some());
        let count = self.state.map_or(0, |state| state.news);
        let title = if count == 0 { screen.title.clone() } else { format!("({count}) {}", screen.title) };
        let main = html! { main #main { (self.banner) (screen.body) } };
        let is_member = self.seat.is_none() && self.is_of_job_seeker();
        if screen.place == Screen::NO_MENU {
            let class = if is_browser() { "plain member" } else { "plain" };
            let body = html! { header.top { (brand(is_visible)) div.bar { (self.languages()) } } (main) };
            return document(language, &title, [class, self.foot], is_visible, &body);
        }
        let entry =
            self.seat.filter(|_| !is_browser()).map_or(screen.place, |seat| seat.entry_of(screen.place));
        let news = html! {
            @if self.seat.is_none() || self.state.is_some() {
                span.count data-news hidden[count == 0] { span { (count) } span.quiet { " " (language.say("new")) } }
            }
        };
        let body = html! {
            header.top {
                (brand(is_visible))
                @if let Some(name) = &self.name { span.home-name { (name) } }
                (self.switcher)
                @match (self.seat, self.state) {
                    (Some(_), _) => { span.connection {} }
                    (None, Some(state)) => { (self.signs(state)) }
                    (None, None) => {}
                }
                (self.bar())
                button.menu-button type="button" popovertarget="menu" { (language.say("menu")) (news) }
            }
            nav.menu #menu popover aria-label=(language.say("menu-pages")) {
                ul {
                    @for (address, name) in &self.seat.map_or_else(|| self.role.menu_at(screen.place).to_vec(), Seat::menu) {
                        li {
                            a href=(address) aria-current=[(*address == entry).then_some("page")] {
                                (language.say(name))
                                @if *address == "/inbox" { (news) }
                            }
                        }
                    }
                }
                (self.bar())
            }
            (main)
            @if is_member {
                nav.tabs aria-label=(language.say("menu-tabs")) {
                    @for (address, name) in TABS {
                        a href=(address) aria-current=[(address == screen.place).then_some("page")] {
                            svg.i aria-hidden="true" { use href={ "#tab-" (name) } {} }
                            (language.say(&format!("tab-{name}")))
                            @if address == "/inbox" { (news) }
                        }
                    }
                }
            }
        };
        document(
            language,
            &title,
            [if is_member { "framed member" } else { "framed" }, self.foot],
            is_visible,
            &body,
        )
    }

    /// The connection, and the profile's visibility for anybody who has or wants one.
    fn signs(&self, state: &StatusReport) -> Markup {
        let language = self.language;
        html! {
            @match state.peers {
                0 => { a.connection.off href="/settings#join" { (language.say("nav-not-connected")) } }
                _ => { span.connection { @if !is_browser() { (language.say("nav-connected")) } } }
            }
            @match state.published_until {
                Some(_) if state.peers == 0 => {}
                Some(until) => {
                    @let (day, time) = dates::short(language, until);
                    a.sign.on href="/home" { span { (language.with("sign-visible", [("day", day.into())])) span.time { " " (time) } } }
                }
                None if self.is_of_job_seeker() && state.peers > 0 => { a.sign href="/home" { (language.say("nav-not-visible")) } }
                None => {}
            }
        }
    }

    /// A hub's own home has no role, which counts as Find work.
    fn is_of_job_seeker(&self) -> bool {
        self.role == Role::Work && !self.here.starts_with(super::navigation::CONSOLE[0].0)
    }

    /// In the header where there is room, else below the menu.
    fn bar(&self) -> Markup {
        let language = self.language;
        let name = |role: Role| language.say(&format!("role-{}", role.name()));
        html! {
            div.bar {
                @if self.has_roles {
                    details.switcher {
                        summary { span.quiet { (language.say("role-switch")) " " } (name(self.role)) }
                        form method="post" action="/role" {
                            @for role in Role::ALL { button name="role" value=(role.name()) { (name(role)) } }
                        }
                    }
                }
                @if let Some(seat) = self.seat.filter(|_| !is_browser()) { (seat.bar(language)) } @else {
                    @if !is_browser() { a href="/tools" { (language.say("nav-tools")) } }
                    a href="/settings" { (language.say("nav-settings")) }
                }
                (self.languages())
            }
        }
    }

    fn languages(&self) -> Markup {
        html! {
            form method="post" action="/language" {
                input type="hidden" name="back" value=(self.here);
                @for other in Language::ALL.into_iter().filter(|other| *other != self.language) {
                    button.as-link name="language" value=(other.tag()) lang=(other.tag()) { (other.name()) }
                }
            }
        }
    }
}

/// A screen with nothing around it.
pub(super) fn bare(language: Language, screen: &Screen) -> Html<String> {
    document(language, &screen.title, ["bare", FOOT], false, &html! { main #main { (screen.body) } })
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
    document(language, &language.say("locked"), ["plain", FOOT], false, &body)
}

/// The way on for a browser that may not find the host `name`, since its own error page would name no remedy.
pub(super) fn before_name(language: Language, to: &str, name: &str) -> Html<String> {
    let body = html! {
        header.top { (brand(false)) }
        main #main {
            p { a.button.main-action href=(to) target="_blank" { (language.say("leading-on")) } }
            p { (language.say("name-unresolved")) }
            p.raw { "127.0.0.1 " (name) }
        }
    };
    document(language, "Knack", ["plain", FOOT], false, &body)
}

/// What a browser sees for a moment when it comes in.
pub(super) fn leading_on(language: Language, to: &str) -> Html<String> {
    let body = html! { main #main { p { a href=(to) { (language.say("leading-on")) } } } };
    document(language, "Knack", ["plain", FOOT], false, &body)
}

/// There is nothing at an address.
pub(super) fn nothing(language: Language) -> Screen {
    let title = language.say("nothing");
    let body = html! { div.head { h1 { (title) } p { a href="/" { (language.say("nothing-home")) } } } };
    Screen { title, place: "", body }
}

/// An error that belongs to no form.
pub(super) fn trouble(language: Language, error: &Error) -> Screen {
    let (sentence, detail) = explained(language, error);
    let body = html! {
        div.trouble role="alert" tabindex="-1" autofocus {
            h1 { (sentence) }
            (technical(language, detail.as_deref()))
            p { a href="/" { (language.say("nothing-home")) } }
        }
    };
    Screen { title: language.with("trouble", [("what", sentence.into())]), place: "", body }
}

/// An error beside the item that it is about.
pub(super) fn fault(language: Language, error: &Error) -> Markup {
    let (sentence, detail) = explained(language, error);
    html! {
        div.trouble role="alert" tabindex="-1" autofocus { p { b { (sentence) } } (technical(language, detail.as_deref())) }
    }
}

/// An error and its advice in the reader's language, and the program's own message unless that is the same.
pub(super) fn explained(language: Language, error: &Error) -> (String, Option<String>) {
    if error.code == Code::FORM_STALE {
        // What has changed is in the reader's language already.
        return (format!("{} {}", language.say("error-form-stale"), error.message), None);
    }
    let general = Code::from(error.exit);
    let own = language.of_code("error", &error.code).filter(|_| error.code != general);
    let message = error.message.lines().next().unwrap_or_default();
    let is_plain =
        language == Language::English && !["`", " --", "knack "].iter().any(|mark| message.contains(mark));
    let (said, detail) = match own {
        None if is_plain => (format!("{}.", sentence(message.trim_end_matches('.'))), None),
        own => (
            own.or_else(|| language.of_code("error", &general)).unwrap_or_default(),
            Some(message.replace('`', "\"")),
        ),
    };
    (
        language
            .of_code("advice", &error.code)
            .map_or_else(|| said.clone(), |advice| format!("{said} {advice}")),
        detail,
    )
}

/// The program's own message, folded away.
pub(super) fn technical(language: Language, detail: Option<&str>) -> Markup {
    html! { @if let Some(detail) = detail { details { summary { (language.say("specialists")) } p lang="en" { (sentence(detail)) } } } }
}

/// With a capital letter in front.
pub(super) fn sentence(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map_or_else(String::new, |first| first.to_uppercase().chain(letters).collect())
}

fn brand(is_visible: bool) -> Markup {
    if let Ok(owner) = OWNER.try_with(String::clone) {
        return html! { a.brand.owner href="/" { span { (owner) } } };
    }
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

fn document(
    language: Language,
    title: &str,
    [class, foot]: [&str; 2],
    is_visible: bool,
    body: &Markup,
) -> Html<String> {
    let icon = if is_visible { "/assets/icon.svg" } else { "/assets/icon-off.svg" };
    let head = html! {
        link rel="icon" href=(icon);
        link rel="stylesheet" href="/assets/style.css";
        script src="/assets/page.js" defer {}
    };
    let body = html! {
        body class=(class) {
            a.skip href="#main" { (language.say("skip")) }
            (body)
            footer.foot { (language.say(foot)) }
            (PreEscaped(ICONS))
        }
    };
    let owner = OWNER.try_with(String::clone).unwrap_or_else(|_| "Knack".to_owned());
    Html(markup::document(language, &format!("{title} - {owner}"), head, body))
}
