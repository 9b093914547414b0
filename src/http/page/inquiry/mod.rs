//! Messages between an employer and a candidate, and the organisation that sends them.

pub(super) mod answering;
pub(super) mod asking;
mod conversation;
pub(super) mod inbox;
pub(super) mod names;
mod organisation;
pub(super) mod reply;
mod rules;

use super::{admin::recognising, dates, form, frame, parts, sent, site, words};

screens! { v:
    get "/inbox" => inbox::show(&v.site, v.language, &v.sent).await,
    post "/inbox" => conversation::act(&v.site, v.language, v.sent).await,
    get "/inbox/{inquiry}" => conversation::show(&v.site, v.number(1), &form::Form::new(v.language)).await,
    get "/inbox/{inquiry}/reply" => answering::begin_reply(&v.site, v.language, v.number(1)).await,
    post "/rules" => rules::change(&v.site, &v.sent).await,
    post "/check-website" => names::check(&v.site, &v.sent).await,
    ; computer:
    get "/ask" => asking::show(&v.site, v.language, &v.sent).await,
    post "/ask" => asking::send(&v.site, v.language, v.sent).await,
    get "/inbox/{inquiry}/cv" => conversation::cv(&v.site, v.number(1)).await,
    post "/recheck" => asking::check_again(&v.site, &v.sent).await,
    get "/our-organisation" => organisation::show(&v.site, v.language, &v.sent).await,
    post "/our-organisation" => organisation::save(&v.site, v.language, v.sent).await,
    get "/our-organisation/logo" => organisation::logo(&v.site).await,
    get "/our-organisation/verification" => organisation::verification_file(&v.site).await,
    post "/our-organisation/check" => organisation::check(&v.site).await,
}
