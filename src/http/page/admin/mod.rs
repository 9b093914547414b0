//! Settings: the network, hubs, the trust list, backups, ESCO's German pack, and ending the node.

mod autostart;
mod backup;
mod german;
pub(super) mod hubs;
mod joining;
pub(crate) mod recognising;
mod restoring;
mod settings;

use super::{dates, form, inquiry::answering, labels, parts, site, words};

screens! { v:
    post "/backup" Local [Independent] => backup::save(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/recognise" Recruiter [Independent] => recognising::add(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/recognise/remove" Recruiter => recognising::remove(&v.site, v.language, &v.sent).await,
    get "/settings" Recruiter => settings::show(&v.site, form::Form::new(v.language)).await,
    post "/settings/hubs" Local [NotInSample, Independent] => hubs::add(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/settings/hubs/confirm" Local [Independent] => hubs::confirm(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/settings/hubs/mail" Local [Independent] => hubs::set_mail(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/settings/hubs/mail/end" Local => hubs::end_mail(&v.site, form::Form::of(v.language, v.sent)).await,
    ; computer:
    post "/join" Local [NotInSample, Independent] => joining::join(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/quit" Local [Independent] => Ok(settings::quit(&v.site, v.language)),
    get "/restore" Local => restoring::show(&v.site, form::Form::new(v.language)).await,
    post "/restore" Local [NotInSample, Independent] => restoring::restore(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/settings/autostart" Local [NotInSample, Independent] => autostart::change(&v.site, form::Form::of(v.language, v.sent)).await,
    get "/settings/hubs/leave" Local => hubs::ask_to_leave(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/settings/hubs/leave" Local => hubs::leave(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/settings/german" Local [Independent] => german::import(&v.site, form::Form::of(v.language, v.sent)).await,
}
