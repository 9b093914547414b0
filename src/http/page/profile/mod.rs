//! Find work: the profile, its publication, and who has seen it.

pub(super) mod adding;
pub(super) mod badges;
pub(super) mod others_see;
pub(super) mod seen_by;
pub(super) mod visibility;
pub(super) mod working;

use super::{admin::recognising, dates, frame, inquiry::inbox, parts, sent, site, words};

screens! { v:
    get "/badges" => badges::show(&v.site, v.language, &v.sent).await,
    get "/badges/add" => adding::show(&v.site, v.language).await,
    post "/badges/add" => adding::add(&v.site, v.language, v.sent).await,
    post "/badges/claim" => badges::claim(&v.site, &v.sent).await,
    post "/badges/confirm" => adding::confirm(&v.site, &v.sent).await,
    post "/badges/remove" => badges::remove(&v.site, &v.sent).await,
    post "/badges/terms" => working::save(&v.site, &v.sent).await,
    post "/hide" => visibility::hide(&v.site).await,
    get "/others-see" => others_see::show(&v.site, v.language, &v.sent).await,
    post "/others-see" => others_see::publish(&v.site, v.language, &v.sent).await,
    get "/seen-by" => seen_by::show(&v.site, v.language).await,
    post "/seen-by" => seen_by::recall(&v.site, v.language, &v.sent).await,
    get "/seen-by/{entry}/receipt.json" => seen_by::receipt(&v.site, v.number(1)).await,
    get "/home" => visibility::show(&v.site, v.language).await,
}
