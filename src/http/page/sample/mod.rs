//! "Explore with sample data": starting the sample network, and the banner and role switch inside it.

mod launcher;
mod serving;
mod tour;
mod views;

use std::sync::{Arc, atomic::Ordering};

use axum::{
    extract::{Request, State},
    http::Method,
    middleware::Next,
    response::Response,
};
use knackmesh_protocol::pickup::CollectionCode;
use maud::{Markup, html};

use self::launcher::Launcher;
pub use self::{
    serving::{Entrances, Event, run},
    views::View,
};
pub use super::navigation::Role;
use super::{
    access::Mark,
    issuer::collecting,
    routes::{self, Visit},
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};

/// How a web UI relates to the sample network.
#[derive(Debug)]
pub(crate) enum Sample {
    /// It serves a real home, and can start the sample.
    Outside(Launcher),
    /// It serves a sample home.
    Inside(View, Arc<Entrances>),
}

impl Default for Sample {
    fn default() -> Sample {
        Sample::Outside(Launcher::default())
    }
}

screens! { v:
    get "/sample" Local => v.site.0.sample.outside(|launcher| Ok(Answer::Screen(launcher.screen(v.language)))),
    post "/sample" Local [Independent] => v.site.0.sample.outside(|launcher| launcher.start(v.site.0.door.origin())),
    get "/sample/enter" Local => v.site.0.sample.outside(|launcher| launcher.enter(v.language)),
    get "/sample/view" Local => v.site.0.sample.view(v.sent.get("view")),
    post "/sample/view" Local [Independent] => v.site.0.sample.view(v.sent.get("view")),
}

impl Sample {
    fn outside(&self, screen: impl FnOnce(&Launcher) -> Outcome) -> Outcome {
        match self {
            Sample::Outside(launcher) => screen(launcher),
            Sample::Inside(..) => Ok(Answer::Go("/".to_owned())),
        }
    }

    /// Ends a sample that was started from here.
    pub(super) async fn stop(&self) {
        if let Sample::Outside(launcher) = self {
            launcher.stop().await;
        }
    }

    /// The first screen, where it is not the role's usual one.
    pub(super) fn landing(&self) -> Option<Answer> {
        match self {
            Sample::Inside(View::ENTRY, entrances) => {
                Some(match entrances.has_begun.load(Ordering::Relaxed) {
                    true => Answer::Go(entrances.landing.clone()),
                    false => Answer::Leave(entrances.site.clone()),
                })
            }
            _ => None,
        }
    }

    /// What stands in place of the question for a role.
    pub(super) fn welcome(&self, language: Language) -> Option<Outcome> {
        matches!(self, Sample::Inside(..)).then(|| tour::show(language))
    }

    /// In the sample each role has a home of its own, so choosing a role leads there.
    pub(super) fn switch(&self, to: Role) -> Option<Outcome> {
        matches!(self, Sample::Inside(..)).then(|| self.view(to.name()))
    }

    fn view(&self, name: &str) -> Outcome {
        let to = View::ALL.into_iter().find(|view| view.name() == name);
        let (Sample::Inside(current, entrances), Some(to)) = (self, to) else { return Ok(Answer::Nothing) };
        entrances.has_begun.store(true, Ordering::Relaxed);
        if *current == to { Ok(Answer::Go("/".to_owned())) } else { entrances.link(to).map(Answer::Leave) }
    }

    pub(super) fn banner(&self, language: Language) -> Markup {
        let Sample::Inside(current, entrances) = self else { return Markup::default() };
        views::banner(language, *current, entrances)
    }
}

/// Keeps a sample home apart from real networks.
pub(super) async fn confined(State(site): State<Site>, request: Request, next: Next) -> Response {
    if request.method() != Method::POST || matches!(site.0.sample, Sample::Outside(_)) {
        return next.run(request).await;
    }
    match request.uri().path() {
        path if routes::of_computer()
            .iter()
            .any(|route| route.path == path && route.marks.contains(&Mark::NotInSample)) =>
        {
            routes::respond(site, request, |visit| Box::pin(async move { unavailable(visit.language) })).await
        }
        "/collect" => routes::respond(site, request, |visit| Box::pin(collect(visit))).await,
        _ => next.run(request).await,
    }
}

/// A real school's code would join its network, and be used up for a key that is about to be deleted.
async fn collect(Visit { site, language, sent, .. }: Visit) -> Outcome {
    let text = sent.get("code");
    if collecting::is_for_wallets(text) {
        return unavailable(language);
    }
    if let (Sample::Inside(_, entrances), Ok(code)) = (&site.0.sample, CollectionCode::find(text))
        && !entrances.has_node(code.node())?
    {
        return unavailable(language);
    }
    collecting::collect(&site, language, text).await
}

fn unavailable(language: Language) -> Outcome {
    let title = language.say("sample-unavailable");
    let body = html! { div.head { h1 { (title) } p { (language.say("sample-unavailable-why")) } } };
    Ok(Answer::Refused(Screen { title, place: "", body }))
}
