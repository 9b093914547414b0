//! Find work: the profile, its publication, and who has seen it.

mod activity;
mod audience;
mod badges;
pub(super) mod card;
pub(super) mod changes;
pub(super) mod checklist;
mod editor;
mod exposure;
mod hiding;
mod introduction;
mod jobs;
mod levels;
pub(super) mod memory;
pub(super) mod notifying;
pub(super) mod overview;
mod own_words;
mod paper;
mod portfolio;
pub(super) mod renewal;
mod review;
pub(super) mod seen;
mod seen_by;
mod steps;
pub(super) mod upload;
pub(super) mod visibility;
pub(super) mod wishes;
pub(super) mod word_list;

use super::{admin::recognising, dates, form, frame, labels, parts, places, sent, site, words};

screens! { v:
    post "/badges/claim" Local [Independent] => overview::claim(&v.site, v.language, &v.sent).await,
    post "/badges/remove" Local [Independent] => overview::remove(&v.site, &v.sent).await,
    post "/hide" Local [Independent] => visibility::hide(&v.site).await,
    get "/home" Local => visibility::show(&v.site, v.language).await,
    get "/notify" Local => notifying::show(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/notify" Local [Independent] => notifying::change(&v.site, form::Form::of(v.language, v.sent)).await,
    get "/notify/code" Local => notifying::ask_for_code(&v.site, &form::Form::of(v.language, v.sent)).await,
    post "/notify/code" Local [Independent] => notifying::confirm(&v.site, form::Form::of(v.language, v.sent)).await,
    get "/others-see" Local => review::show(&v.site, v.language, v.sent).await,
    post "/others-see" Local => review::publish(&v.site, v.language, v.sent).await,
    post "/others-see/discreet" Local [Independent] => exposure::switch(&v.site, &v.sent).await,
    post "/others-see/level" Local [Independent] => levels::choose(&v.site, &v.sent).await,
    get "/portfolio" Local => portfolio::begin(&v.site, v.language).await,
    post "/portfolio" Local [Independent] => portfolio::create(&v.site, v.language, v.sent).await,
    post "/portfolio/{id}/end" Local [Independent] => portfolio::end(&v.site, v.language, v.segment(1), &v.sent).await,
    get "/portfolio/{id}/page.html" Local => portfolio::page(&v.site, v.language, v.segment(1)).await,
    get "/portfolio/{id}/signed.json" Local => portfolio::file(&v.site, v.segment(1)).await,
    get "/profile" Local => overview::show(&v.site, v.language, &v.sent).await,
    post "/profile" Local => overview::save(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/profile/badges" Local [Independent] => badges::save(&v.site, form::Form::of(v.language, v.sent)).await,
    get "/profile/checklist" Local => checklist::show(&v.site, &form::Form::of(v.language, v.sent)).await,
    post "/profile/checklist" Local [Independent] => checklist::send(&v.site, &v.sent).await,
    post "/profile/kept" Local => overview::forget_reply(&v.site, v.language, &v.sent).await,
    get "/profile/paper" Local => paper::show(&v.site, &form::Form::new(v.language)),
    post "/profile/paper" Local [Independent] => paper::save(&v.site, form::Form::of(v.language, v.sent)).await,
    get "/profile/upload" Local => upload::show(&v.site, v.language),
    post "/profile/upload" Local [Independent] => upload::add(&v.site, v.language, v.sent).await,
    get "/stay" Local => renewal::show(&v.site, &form::Form::new(v.language)).await,
    post "/stay" Local [Independent] => renewal::renew(&v.site, form::Form::of(v.language, v.sent)).await,
    get "/seen" Local => seen::show(&v.site, v.language).await,
    post "/seen" Local [Independent] => seen::hide(&v.site, &v.sent).await,
    get "/seen-by" Local => seen_by::show(&v.site, v.language, &v.sent).await,
    post "/seen-by" Local => seen_by::recall(&v.site, v.language, &v.sent).await,
    get "/seen-by/{entry}/receipt.json" Local => seen_by::receipt(&v.site, v.number(1)).await,
    get "/start/check" Local => steps::check(&v.site, v.language, &v.sent).await,
    post "/start/check" Local => steps::save(&v.site, form::Form::of(v.language, v.sent)).await,
    get "/start/cv" Local => steps::cv(&v.site, &form::Form::new(v.language)).await,
    post "/start/cv" Local [Independent] => steps::read_cv(&v.site, v.language, v.sent).await,
    get "/start/hide" Local => hiding::show(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/start/hide" Local [Independent] => hiding::save(&v.site, form::Form::of(v.language, v.sent)).await,
    get "/start/hide/names" Local => hiding::suggest(&v.site, &v.sent).await,
    get "/start/title" Local => steps::title(&v.site, &form::Form::new(v.language)).await,
    post "/start/title" Local [Independent] => steps::read_title(&v.site, form::Form::of(v.language, v.sent)).await,
    ; computer:
    get "/start" Local => steps::invitation(&v.site, &form::Form::new(v.language)).await,
    post "/start" Local [NotInSample, Independent] => steps::connect(&v.site, form::Form::of(v.language, v.sent)).await,
}
