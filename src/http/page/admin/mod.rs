//! Settings: the network, the trust list, backups, ESCO's German pack, and ending the node.

mod backup;
mod german;
mod joining;
pub(super) mod recognising;
mod restoring;
mod settings;

use super::{dates, form, inquiry::answering, labels, parts, site, words};

screens! { v:
    post "/backup" => backup::save(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/join" => joining::join(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/quit" => Ok(settings::quit(&v.site, v.language)),
    post "/recognise" => recognising::change(&v.site, form::Form::of(v.language, v.sent)).await,
    get "/restore" => restoring::show(&v.site, form::Form::new(v.language)).await,
    post "/restore" => restoring::restore(&v.site, form::Form::of(v.language, v.sent)).await,
    get "/settings" => settings::show(&v.site, form::Form::new(v.language)).await,
    post "/settings/german" => german::import(&v.site, form::Form::of(v.language, v.sent)).await,
}
