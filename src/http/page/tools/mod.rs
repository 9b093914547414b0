//! More tools: work evidence, projects, workforce maps and simulations.

pub(super) mod evidence;
pub(super) mod organisation;
pub(super) mod projects;
pub(super) mod simulating;

use super::{dates, frame, jobs::growing, parts, sent, site, words};

screens! { v:
    get "/evidence" => evidence::show(v.language, &sent::Sent::default(), &maud::Markup::default()),
    post "/evidence" => evidence::count(&v.site, v.language, v.sent).await,
    post "/evidence/sign" => evidence::sign(&v.site, v.language, v.sent).await,
    get "/organisation" => organisation::show(v.language),
    post "/organisation" => organisation::look(&v.site, v.language, v.sent).await,
    get "/projects" => projects::list(&v.site, v.language).await,
    post "/projects" => projects::change(&v.site, &v.sent).await,
    get "/projects/{contract}" => projects::show(&v.site, v.language, v.segment(1)).await,
    get "/simulations" => simulating::show(&v.site, v.language, &v.sent).await,
    post "/simulations" => simulating::act(&v.site, v.sent).await,
    get "/simulations/{run}" => simulating::one(&v.site, v.language, v.number(1)).await,
    get "/simulations/{run}/{name}" => simulating::file(&v.site, v.number(1), v.segment(2)).await,
}
