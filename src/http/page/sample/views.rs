//! Whose side of the sample network the visitor sees, and the banners that change it.

use maud::{Markup, html};

use super::{Entrances, Role};
use crate::{
    api::hub::site::JOIN_PATH,
    page::words::{Language, Translate},
};

/// The route that leads to a view.
const PATH: &str = "/sample/view";

/// A home that the visitor acts for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum View {
    /// The nurse, the recruiter or the school.
    Member(Role),
    /// The association's console.
    Operator,
}

impl View {
    pub(super) const ALL: [View; 4] =
        [View::Member(Role::Work), View::Member(Role::Hire), View::Member(Role::Issue), View::Operator];
    /// The web UI that the sample is entered by.
    pub const ENTRY: View = View::Member(Role::Hire);

    /// Its value in a query, and the end of its message's name.
    pub(super) const fn name(self) -> &'static str {
        match self {
            View::Member(role) => role.name(),
            View::Operator => "operator",
        }
    }

    fn label(self, language: Language) -> String {
        language.say(&format!("sample-as-{}", self.name()))
    }
}

/// Above each screen of a sample home.
pub(super) fn banner(language: Language, current: View, entrances: &Entrances) -> Markup {
    html! {
        section.sample-banner aria-label=(language.say("sample-data")) {
            p { b { (language.say("sample-data")) } " " (language.say("sample-invented")) " " a href=(entrances.site) { (language.say("sample-site")) } }
            form method="post" action=(PATH) {
                span { (language.say("sample-view-as")) }
                @for view in View::ALL {
                    button name="view" value=(view.name()) aria-current=[(view == current).then_some("true")] { (view.label(language)) }
                }
            }
            @if let Some(origin) = &entrances.origin {
                a href={ (origin) "/" } { (language.say("sample-leave")) }
            }
        }
    }
}

/// Above each page of the association's site. Every account of the machine can read those, so the links hold no secret: they lead
/// through the web UI at `entry`, where only the visitor's browser is signed in.
pub(super) fn site_banner(language: Language, entry: &str, has_app: bool) -> Markup {
    html! {
        section.sample-banner aria-label=(language.say("sample-data")) {
            p { b { (language.say("sample-data")) } " " (language.say("sample-site-what")) " " a href={ (entry) "/welcome" } { (language.say("tour-title")) } }
            ul {
                @if has_app { li { a.button href=(JOIN_PATH) { (language.say("sample-as-phone")) } } }
                @for view in View::ALL {
                    @let label = if has_app && view == View::Member(Role::Work) { language.say("sample-as-computer") } else { view.label(language) };
                    li { a.button href={ (entry) (PATH) "?view=" (view.name()) } { (label) } }
                }
            }
        }
    }
}
