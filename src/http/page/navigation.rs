//! Roles and their menus, and the first start, which asks for one.

use maud::html;
use serde::{Deserialize, Serialize};

use super::{
    preferences::Preferences,
    profile::visibility,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::api::Error;

/// The menu of a hub's operator.
pub(super) const CONSOLE: &[(&str, &str)] = &[
    ("/console", "console-overview"),
    ("/console/reports", "console-reports"),
    ("/console/organisations", "console-organisations"),
    ("/console/jobs", "console-jobs"),
    ("/console/members", "console-members"),
    ("/console/licences", "console-licences"),
    ("/console/invitations", "console-invitations"),
    ("/console/statistics", "console-statistics"),
    ("/console/trends", "console-trends"),
    ("/console/partners", "console-partners"),
    ("/console/site", "console-site"),
    ("/console/log", "console-log"),
];

/// The tools that a workspace has beside hiring and issuing.
pub(super) const PLANNING: [(&str, &str); 5] = [
    ("/projects", "tools-projects"),
    ("/staff", "tools-staff"),
    ("/organisation", "tools-maps"),
    ("/trends", "tools-trends"),
    ("/work-evidence", "tools-evidence"),
];

/// What the owner uses Knack for. It selects a menu, and restricts nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Role {
    Work,
    Hire,
    Issue,
}

impl Role {
    pub const ALL: [Role; 3] = [Role::Work, Role::Hire, Role::Issue];

    /// Its value in a form, and the end of its message's name.
    pub(super) const fn name(self) -> &'static str {
        match self {
            Role::Work => "work",
            Role::Hire => "hire",
            Role::Issue => "issue",
        }
    }

    /// At most six entries: an address and the name of its message. The first is the role's first screen.
    pub const fn menu(self) -> &'static [(&'static str, &'static str)] {
        match self {
            Role::Work => &[
                ("/home", "nav-home"),
                ("/profile", "nav-profile"),
                ("/jobs", "nav-jobs"),
                ("/inbox", "nav-messages"),
                ("/seen", "tab-seen"),
                ("/seen-by", "nav-privacy"),
            ],
            Role::Hire => &[
                ("/hire", "nav-jobs"),
                ("/find", "nav-search"),
                ("/inbox", "nav-messages"),
                ("/projects", "tools-projects"),
                ("/our-organisation", "nav-organisation"),
            ],
            Role::Issue => &[
                ("/certificates", "nav-certificates"),
                ("/recipients", "nav-recipients"),
                ("/announce", "nav-courses"),
                ("/our-organisation", "nav-organisation"),
            ],
        }
    }

    /// The menu around a screen.
    pub fn menu_at(self, place: &str) -> &'static [(&'static str, &'static str)] {
        if place.starts_with(CONSOLE[0].0) { CONSOLE } else { self.menu() }
    }

    /// The role whose menu a screen shows: the chosen one, unless the screen is only in another's menu.
    pub fn of_screen(chosen: Option<Role>, place: &str) -> Role {
        let has_it = |role: &Role| role.menu().iter().any(|(address, _)| *address == place);
        chosen.into_iter().chain(Role::ALL).find(has_it).or(chosen).unwrap_or(Role::Work)
    }
}

/// The place of a screen that every role uses: `entry` if the owner's menu has it, else More tools, which keeps that menu.
pub(super) fn shared_place(site: &Site, entry: &'static str) -> &'static str {
    let role = Preferences::read(site.home()).role.unwrap_or(Role::Work);
    if site.seat().is_some() || role.menu().iter().any(|(address, _)| *address == entry) {
        entry
    } else {
        "/tools"
    }
}

/// The first screen of the chosen role, or the question for one in a home that was never used.
pub(super) async fn first(site: &Site, language: Language) -> Outcome {
    if let Some(seat) = site.seat() {
        return Ok(Answer::Go(seat.menu().first().map_or("/account", |(address, _)| address).to_owned()));
    }
    if let Some(landing) = site.0.sample.landing() {
        return Ok(landing);
    }
    #[cfg(not(target_os = "wasi"))]
    if super::console::is_hub(site) && Preferences::read(site.home()).role.is_none() {
        return Ok(Answer::Go(CONSOLE[0].0.to_owned()));
    }
    if !crate::system::is_browser() {
        assume_recruiter(site).await?;
    }
    match Preferences::read(site.home()).role {
        None if site.status().await?.blank => welcome(site, language).await,
        None | Some(Role::Work) => visibility::show(site, language).await,
        Some(role) => Ok(Answer::Go(role.menu()[0].0.to_owned())),
    }
}

/// Somebody who has saved a job without choosing a role hires people.
pub(super) async fn assume_recruiter(site: &Site) -> Result<(), Error> {
    if site.seat().is_none()
        && Preferences::read(site.home()).role.is_none()
        && !site.client().hiring().list().await?.is_empty()
    {
        Preferences::change(site.home(), |preferences| preferences.role = Some(Role::Hire))?;
    }
    Ok(())
}

pub(super) async fn welcome(site: &Site, language: Language) -> Outcome {
    if let Some(tour) = site.0.sample.welcome(language) {
        return tour;
    }
    let title = language.say("welcome");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("welcome-what")) } }
        form.roles method="post" action="/role" {
            @for role in Role::ALL {
                button name="role" value=(role.name()) {
                    b { (language.say(&format!("role-{}", role.name()))) }
                    span { (language.say(&format!("role-{}-what", role.name()))) }
                }
            }
            button formaction="/sample" { b { (language.say("role-sample")) } span { (language.say("role-sample-what")) } }
        }
        @if site.status().await?.blank { p { a href="/restore" { (language.say("welcome-restore")) } } }
    };
    Screen::of(title, Screen::NO_MENU, body)
}

/// Keeps the role. Someone who looks for work from a new home begins with the first step.
pub(super) async fn choose(site: &Site, sent: &Sent) -> Outcome {
    let Some(role) = Role::ALL.into_iter().find(|role| role.name() == sent.get("role")) else {
        return Ok(Answer::Nothing);
    };
    if let Some(outcome) = site.0.sample.switch(role) {
        return outcome;
    }
    Preferences::change(site.home(), |preferences| preferences.role = Some(role))?;
    let is_new = role == Role::Work && site.status().await?.blank;
    Ok(Answer::Go(if is_new { "/start" } else { role.menu()[0].0 }.to_owned()))
}
