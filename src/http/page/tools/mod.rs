//! More tools: work evidence, projects, workforce maps and simulations.

pub(super) mod evidence;
pub(super) mod organisation;
pub(super) mod projects;
#[cfg(not(target_os = "wasi"))]
pub(crate) mod simulating;

use maud::html;

use super::{
    columns, dates,
    form::{self, Form},
    frame, labels, parts, sent,
    site::{self, Outcome, Screen},
    words::{self, Language, Translate},
};

/// The tools that the phone app has too.
pub(super) fn phone_screens() -> Vec<super::routes::Route> {
    projects::screens()
}

/// Each tool's address, and the name of its message.
const TOOLS: [(&str, &str); 11] = [
    ("/courses", "tools-courses"),
    ("/jobs#demand", "tools-demand"),
    ("/trends", "tools-trends"),
    ("/shortlist", "tools-shortlist"),
    ("/award", "tools-award"),
    ("/reference", "tools-reference"),
    ("/work-evidence", "tools-evidence"),
    ("/projects", "tools-projects"),
    ("/staff", "tools-staff"),
    ("/organisation", "tools-maps"),
    ("/simulations", "tools-simulations"),
];

#[cfg(not(target_os = "wasi"))]
screens! { v:
    get "/evidence" Local => evidence::show(&v.site, &Form::new(v.language), &maud::Markup::default()),
    post "/evidence" Local [Independent] => evidence::count(&v.site, Form::of(v.language, v.sent)).await,
    post "/evidence/sign" Local => evidence::sign(&v.site, Form::of(v.language, v.sent)).await,
    get "/organisation" Recruiter => organisation::show(&v.site, Form::of(v.language, v.sent)).await,
    post "/organisation" Recruiter [Independent] => organisation::look(&v.site, Form::of(v.language, v.sent)).await,
    get "/simulations" Local => simulating::show(&v.site, Form::of(v.language, v.sent)).await,
    post "/simulations" Local [Independent] => simulating::start(&v.site, Form::of(v.language, v.sent)).await,
    post "/simulations/end" Local => simulating::end(&v.site, v.language, &v.sent),
    get "/simulations/{run}" Local => simulating::one(&v.site, v.language, v.number(1)).await,
    get "/simulations/{run}/{name}" Local => simulating::file(&v.site, v.number(1), v.segment(2)).await,
    get "/tools" Staff => list(&v.site, v.language),
}

/// What is in no role's menu.
fn list(site: &site::Site, language: Language) -> Outcome {
    let tools = match site.seat() {
        Some(seat) => Vec::from_iter(
            super::navigation::PLANNING.into_iter().filter(|(address, _)| seat.may_open(address)),
        ),
        None => TOOLS.to_vec(),
    };
    let title = language.say("nav-tools");
    let body = html! {
        div.head { h1 { (title) } }
        ul.panel.ruled-list {
            @for (address, name) in tools {
                li { h2 { a href=(address) { (language.say(name)) } } p { (language.say(&format!("{name}-what"))) } }
            }
        }
    };
    Screen::of(title, "/tools", body)
}
