//! The screens and the API of workspaces over HTTPS: sign-in, roles, and the screens that only a workspace has.
//!
//! Invariants: the session or the token alone selects the workspace; [`gate`] builds its router from the tables of routes and leaves
//! out what is `Local`; no body is read before its sender is known, except the small forms of [`entrance`].

mod account;
mod activity;
pub(crate) mod entrance;
mod founding;
pub(super) mod gate;
mod key;
mod notifications;
mod provider;
mod secrets;
mod server;
mod sessions;
mod settings;
mod sign_in;
mod supervision;
mod team;
pub(crate) mod throttle;
mod tokens;
pub(crate) mod uploads;

pub(crate) use self::{
    server::{Place, Server},
    supervision::Workspaces,
};
use super::{
    form::Form,
    seat::{Seat, not_allowed},
    site::Site,
};
use crate::api::Error;

screens! { v:
    get "/news" Recruiter => gate::news(&v.site).await,
    post "/sign-out" Anyone [Basic, Independent] => sessions::sign_out(seat(&v.site)?).await,
    get "/account" Anyone [Basic, Recent] => account::show(seat(&v.site)?, Form::of(v.language, v.sent)).await,
    post "/account" Anyone [Basic, Recent, Independent] => account::change(seat(&v.site)?, Form::of(v.language, v.sent)).await,
    get "/account/tokens" Staff [Recent] => tokens::show(&v.site, &Form::new(v.language), None),
    post "/account/tokens" Staff [Recent, Ending, Logs("tokens")] => tokens::change(&v.site, Form::of(v.language, v.sent)),
    get "/team" Owner [Recent] => team::list(seat(&v.site)?, v.language, !v.sent.get("saved").is_empty()).await,
    post "/team" Owner [Recent, Independent] => team::invite(seat(&v.site)?, Form::of(v.language, v.sent)).await,
    get "/team/{account}" Owner [Recent] => team::colleague(seat(&v.site)?, v.number(1), Form::new(v.language)).await,
    post "/team/{account}" Owner [Recent, Ending] => team::change(seat(&v.site)?, v.number(1), Form::of(v.language, v.sent)).await,
    get "/activity" Owner [Basic] => activity::show(seat(&v.site)?, v.language, &v.sent).await,
    get "/workspace" Owner [Basic, Recent] => settings::show(seat(&v.site)?, Form::new(v.language)).await,
    post "/workspace/sign-in" Owner [Recent, Fetches, Logs("sign-in")] => settings::set_sign_in(seat(&v.site)?, Form::of(v.language, v.sent)).await,
    post "/workspace/backup" Owner [Basic, Recent, Independent, Logs("backup")] => settings::back_up(seat(&v.site)?, Form::of(v.language, v.sent)).await,
    get "/workspace/key" Owner [Basic, Recent] => key::show(seat(&v.site)?, Form::new(v.language)).await,
    post "/workspace/key" Owner [Basic, Recent, Logs("key-requested")] => key::request(seat(&v.site)?, Form::of(v.language, v.sent)).await,
    post "/workspace/key/reviewed" Owner [Basic, Recent] => key::confirm_review(seat(&v.site)?, Form::of(v.language, v.sent)).await,
    post "/workspace/stay" Owner [Basic, Recent] => settings::set_leaving(seat(&v.site)?, false, Form::of(v.language, v.sent)).await,
    post "/workspace/move" Owner [Basic, Recent] => settings::set_leaving(seat(&v.site)?, true, Form::of(v.language, v.sent)).await,
    post "/workspace/close" Owner [Basic, Recent] => settings::close(seat(&v.site)?, Form::of(v.language, v.sent)).await,
    post "/workspace/restored" Owner [Basic, Recent] => settings::confirm_restore(seat(&v.site)?, Form::of(v.language, v.sent)).await,
}

fn seat(site: &Site) -> Result<&Seat, Error> {
    site.seat().ok_or_else(not_allowed)
}
