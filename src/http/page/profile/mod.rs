//! Find work: the profile, its publication, and who has seen it.

pub(super) mod card;
pub(super) mod changes;
mod editor;
mod exposure;
mod introduction;
mod levels;
pub(super) mod memory;
pub(super) mod overview;
mod own_words;
mod paper;
mod portfolio;
mod review;
mod seen_by;
mod steps;
pub(super) mod upload;
pub(super) mod visibility;

use super::{admin::recognising, dates, form, frame, labels, parts, places, sent, site, words};

screens! { v:
    post "/badges/claim" => overview::claim(&v.site, v.language, &v.sent).await,
    post "/badges/remove" => overview::remove(&v.site, &v.sent).await,
    post "/hide" => visibility::hide(&v.site).await,
    get "/home" => visibility::show(&v.site, v.language).await,
    get "/others-see" => review::show(&v.site, v.language, v.sent).await,
    post "/others-see" => review::publish(&v.site, v.language, v.sent).await,
    post "/others-see/discreet" => exposure::switch(&v.site, &v.sent).await,
    post "/others-see/region" => exposure::use_region(&v.site, &v.sent).await,
    post "/others-see/level" => levels::choose(&v.site, &v.sent).await,
    get "/portfolio" => portfolio::begin(&v.site, v.language).await,
    post "/portfolio" => portfolio::create(&v.site, v.language, v.sent).await,
    post "/portfolio/{id}/end" => portfolio::end(&v.site, v.segment(1)).await,
    get "/portfolio/{id}/page.html" => portfolio::page(&v.site, v.language, v.segment(1)).await,
    get "/portfolio/{id}/signed.json" => portfolio::file(&v.site, v.segment(1)).await,
    get "/profile" => overview::show(&v.site, v.language, &v.sent).await,
    post "/profile" => overview::save(&v.site, form::Form::of(v.language, v.sent)).await,
    get "/profile/paper" => paper::show(&v.site, &form::Form::new(v.language)),
    post "/profile/paper" => paper::save(&v.site, form::Form::of(v.language, v.sent)).await,
    get "/profile/upload" => upload::show(&v.site, v.language),
    post "/profile/upload" => upload::add(&v.site, v.language, v.sent).await,
    get "/seen-by" => seen_by::show(&v.site, v.language, &v.sent).await,
    post "/seen-by" => seen_by::recall(&v.site, v.language, &v.sent).await,
    get "/seen-by/{entry}/receipt.json" => seen_by::receipt(&v.site, v.number(1)).await,
    get "/start/check" => steps::check(&v.site, v.language).await,
    post "/start/check" => steps::save(&v.site, form::Form::of(v.language, v.sent)).await,
    get "/start/cv" => steps::cv(&v.site, &form::Form::new(v.language)).await,
    post "/start/cv" => steps::read_cv(&v.site, v.language, v.sent).await,
    get "/start/title" => steps::title(&form::Form::new(v.language)),
    post "/start/title" => steps::read_title(&v.site, form::Form::of(v.language, v.sent)).await,
    ; computer:
    get "/badges" => overview::show(&v.site, v.language, &v.sent).await,
    get "/badges/add" => upload::show(&v.site, v.language),
    post "/badges/add" => upload::add(&v.site, v.language, v.sent).await,
    post "/badges/confirm" => upload::confirm(&v.site, &v.sent).await,
    post "/badges/terms" => overview::save_terms(&v.site, v.language, &v.sent).await,
    get "/start" => steps::invitation(&v.site, &form::Form::new(v.language)).await,
    post "/start" => steps::connect(&v.site, form::Form::of(v.language, v.sent)).await,
}
