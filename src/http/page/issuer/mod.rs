//! Issue certificates, and collect one.

mod awarded;
pub(super) mod awarding;
mod certificates;
pub(super) mod class_list;
pub(super) mod collecting;
pub(super) mod downloads;
pub(super) mod erasures;
mod evidence;
mod mailing;
mod publishing;
mod recipient;
pub(super) mod recipients;
mod reference;
pub(super) mod results;
mod revocation;
mod skills;

use super::{columns, dates, form, labels, parts, question, sent, shown, site, words};

screens! { v:
    post "/badges/refresh" Local [Independent] => collecting::refresh(&v.site, v.language).await,
    get "/collect" Local => collecting::show(&v.site, form::Form::new(v.language)).await,
    post "/collect" Local [Independent] => collecting::submit(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/collected" Local [Independent] => collecting::note_seen(&v.site, &v.sent),
    get "/collect/{code}" Local => collecting::result(&v.site, v.language, v.segment(1)).await,
    post "/collect/{code}" Local => collecting::forget(&v.site, v.language, v.segment(1), &v.sent).await,
    post "/collect/{code}/code" Local [Independent] => collecting::prove(&v.site, v.segment(1), form::Form::of(v.language, v.sent.clone())).await,
    ; computer:
    get "/certificates" Issuer => certificates::show(&v.site, v.language, &v.sent).await,
    get "/certificates/new" Issuer => certificates::begin(&v.site, v.language, &v.sent).await,
    post "/certificates/new" Issuer [Independent] => certificates::upload(&v.site, v.language, v.sent).await,
    get "/certificates/list/{draft}" Issuer => class_list::show(&v.site, v.language, v.number(2), &v.sent).await,
    post "/certificates/list/{draft}" Issuer => class_list::save(&v.site, v.language, v.number(2), &v.sent).await,
    get "/work-evidence" Issuer => evidence::begin(&v.site, &form::Form::new(v.language)),
    post "/work-evidence" Issuer [Independent] => evidence::upload(&v.site, form::Form::of(v.language, v.sent)).await,
    get "/work-evidence/{draft}/marks" Issuer => evidence::marks::show(&v.site, v.language, v.number(1)),
    post "/work-evidence/{draft}/columns" Issuer [Independent] => evidence::marks::correct(&v.site, v.language, v.number(1), &v.sent).await,
    post "/work-evidence/{draft}/marks" Issuer [Independent] => evidence::marks::count(&v.site, v.language, v.number(1), v.sent).await,
    get "/work-evidence/{draft}" Issuer => evidence::review::show(&v.site, v.language, v.number(1), v.sent).await,
    post "/work-evidence/{draft}" Issuer [Independent] => evidence::review::issue(&v.site, v.language, v.number(1), v.sent).await,
    get "/results" Issuer => results::show(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/results" Issuer => results::save(&v.site, form::Form::of(v.language, v.sent)).await,
    get "/recipients" Issuer => recipients::show(&v.site, v.language, &v.sent).await,
    get "/mail-server" Local => mailing::settings(&v.site, v.language, &v.sent).await,
    post "/mail-server" Local [NotInSample] => mailing::save(&v.site, form::Form::of(v.language, v.sent)).await,
    get "/reference" Issuer => reference::begin(&v.site, v.language).await,
    post "/reference" Issuer [Independent] => reference::issue(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/recipients/send" Issuer [NotInSample] => mailing::send_class(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/recipients/renew" Issuer => recipients::renew(&v.site, v.language, &v.sent).await,
    get "/recipients/certificates.zip" Issuer [Logs("certificates-saved")] => downloads::archive(&v.site, v.language, &v.sent).await,
    get "/recipients/mail-merge.csv" Issuer [Logs("certificates-saved")] => downloads::table(&v.site, v.language, &v.sent).await,
    get "/recipients/{pickup}" Issuer => recipient::show(&v.site, form::Form::new(v.language), v.number(1), &v.sent).await,
    post "/recipients/{pickup}" Issuer [Ending] => recipient::change(&v.site, v.language, v.number(1), v.sent).await,
    get "/recipients/{pickup}/print" Issuer => downloads::print(&v.site, v.language, v.number(1)).await,
    get "/recipients/{pickup}/certificate.html" Issuer [Logs("certificates-saved")] => downloads::certificate(&v.site, v.language, v.number(1)).await,
    get "/recipients/{pickup}/message.eml" Issuer [Logs("certificates-saved")] => downloads::email(&v.site, v.language, v.number(1)).await,
    get "/revocation" Issuer => revocation::show(&v.site, v.language, v.sent).await,
    post "/revocation" Issuer => revocation::save(&v.site, v.language, v.sent).await,
    post "/revocation/check" Issuer [Independent, Fetches] => revocation::check(&v.site, v.language, v.sent).await,
    get "/award" Issuer => awarding::show(&v.site, v.language).await,
    post "/award" Issuer [Independent] => awarding::check(&v.site, v.language, v.sent).await,
    post "/award/sign" Issuer [Independent] => awarding::sign(&v.site, &v.sent).await,
    get "/award/{table}" Issuer => awarding::look(&v.site, v.language, v.number(1)).await,
    get "/award/{table}/badges.zip" Issuer [Logs("certificates-saved")] => awarding::save(&v.site, v.number(1)),
    get "/awarded" Issuer => recipients::show(&v.site, v.language, &v.sent).await,
    post "/awarded" Issuer [Ending] => awarded::change(&v.site, v.language, &v.sent).await,
    get "/awarded/lists/{name}" Issuer => awarded::save(&v.site, v.segment(2)).await,
    post "/awarded/look" Issuer [Independent, Fetches] => recipients::check_website(&v.site, v.language).await,
}
