//! Issue certificates, and collect one.

mod awarded;
pub(super) mod awarding;
mod certificates;
mod class_list;
pub(super) mod collecting;
pub(super) mod downloads;
mod mailing;
mod publishing;
mod recipients;
mod reference;
mod revocation;

use super::{columns, dates, form, labels, parts, sent, site, words};

screens! { v:
    post "/badges/refresh" => collecting::refresh(&v.site, v.language).await,
    get "/collect" => collecting::show(&v.site, form::Form::new(v.language)).await,
    post "/collect" => collecting::collect(&v.site, v.language, v.sent.get("code")).await,
    get "/collect/{code}" => collecting::result(&v.site, v.language, v.segment(1)).await,
    post "/collect/{code}" => collecting::forget(&v.site, v.segment(1)).await,
    ; computer:
    get "/certificates" => certificates::show(&v.site, v.language, &v.sent).await,
    get "/certificates/new" => certificates::begin(&v.site, v.language, &v.sent).await,
    post "/certificates/new" => certificates::upload(&v.site, v.language, v.sent).await,
    get "/certificates/list/{draft}" => class_list::show(&v.site, v.language, v.number(2), &v.sent).await,
    post "/certificates/list/{draft}" => class_list::save(&v.site, v.number(2), &v.sent).await,
    get "/recipients" => recipients::show(&v.site, v.language, &v.sent).await,
    get "/mail-server" => mailing::settings(&v.site, v.language, &v.sent).await,
    post "/mail-server" => mailing::save(&v.site, form::Form::of(v.language, v.sent)).await,
    get "/reference" => reference::begin(&v.site, v.language).await,
    post "/reference" => reference::issue(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/recipients/send" => mailing::send_class(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/recipients/renew" => recipients::renew(&v.site, &v.sent).await,
    get "/recipients/certificates.zip" => downloads::archive(&v.site, v.language, &v.sent).await,
    get "/recipients/mail-merge.csv" => downloads::table(&v.site, v.language, &v.sent).await,
    get "/recipients/{pickup}" => recipients::person(&v.site, form::Form::new(v.language), v.number(1), &v.sent).await,
    post "/recipients/{pickup}" => recipients::change(&v.site, v.language, v.number(1), v.sent).await,
    get "/recipients/{pickup}/print" => downloads::print(&v.site, v.language, v.number(1)).await,
    get "/recipients/{pickup}/certificate.html" => downloads::certificate(&v.site, v.language, v.number(1)).await,
    get "/recipients/{pickup}/message.eml" => downloads::email(&v.site, v.language, v.number(1)).await,
    get "/revocation" => revocation::show(&v.site, v.language, v.sent).await,
    post "/revocation" => revocation::save(&v.site, v.language, v.sent).await,
    post "/revocation/check" => revocation::check(&v.site, v.language, v.sent).await,
    get "/award" => awarding::show(&v.site, v.language).await,
    post "/award" => awarding::check(&v.site, v.language, v.sent).await,
    post "/award/sign" => awarding::sign(&v.site, &v.sent).await,
    get "/award/{table}" => awarding::look(&v.site, v.language, v.number(1)).await,
    get "/award/{table}/badges.zip" => awarding::save(&v.site, v.number(1)),
    get "/awarded" => recipients::show(&v.site, v.language, &v.sent).await,
    post "/awarded" => awarded::change(&v.site, &v.sent).await,
    get "/awarded/lists/{name}" => awarded::save(&v.site, v.segment(2)).await,
    post "/awarded/look" => recipients::check_website(&v.site, v.language).await,
}
