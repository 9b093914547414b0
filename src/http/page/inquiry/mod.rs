//! Messages between an employer and a candidate, and the organisation that sends them.

mod acting;
pub(super) mod answering;
pub(super) mod asking;
pub(super) mod conversation;
mod desk;
pub(super) mod inbox;
pub(super) mod interview;
pub(crate) mod names;
mod organisation;
pub(super) mod reply;
pub(super) mod retention;
mod rules;
pub(crate) mod screening;
pub(super) mod templates;

use super::{admin::recognising, dates, form, frame, parts, sent, site, words};

screens! { v:
    get "/inbox" Reviewer => inbox::show(&v.site, v.language, &v.sent).await,
    post "/inbox" Recruiter [Ending] => acting::act(&v.site, form::Form::of(v.language, v.sent)).await,
    get "/inbox/{inquiry}" Reviewer => conversation::open(&v.site, v.number(1), form::Form::of(v.language, v.sent)).await,
    get "/inbox/{inquiry}/interview.ics" Recruiter [Logs("exported")] => interview::calendar(&v.site, v.language, v.number(1)).await,
    get "/inbox/{inquiry}/reply" Local => answering::begin_reply(&v.site, v.language, v.number(1)).await,
    post "/rules" Local => rules::change(&v.site, v.language, &v.sent).await,
    post "/check-website" Recruiter [Fetches, Independent] => names::check(&v.site, &v.sent).await,
    ; computer:
    get "/ask" Recruiter => asking::show(&v.site, v.language, &v.sent).await,
    post "/ask" Recruiter => asking::send(&v.site, v.language, v.sent).await,
    get "/inbox/{inquiry}/cv" Reviewer [Logs("cv")] => conversation::cv(&v.site, v.number(1)).await,
    get "/templates" Recruiter => templates::show(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/templates" Recruiter => templates::change(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/recheck" Recruiter [Fetches, Independent] => asking::check_again(&v.site, &v.sent).await,
    get "/our-organisation" Staff => organisation::show(&v.site, v.language, &v.sent).await,
    post "/our-organisation" Staff => organisation::save(&v.site, v.language, v.sent).await,
    get "/our-organisation/logo" Staff => organisation::logo(&v.site).await,
    get "/our-organisation/verification" Staff [Logs("verification")] => organisation::verification_file(&v.site).await,
    post "/our-organisation/check" Staff [Fetches, Independent] => organisation::check(&v.site).await,
}
