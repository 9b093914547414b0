//! Messages between an employer and a candidate.

pub(super) mod answering;
pub(super) mod asking;
pub(super) mod inbox;
pub(super) mod names;

use super::{admin::recognising, dates, parts, profile::badges, sent, site, words};

screens! { v:
    get "/ask" => asking::show(&v.site, v.language, &v.sent).await,
    post "/ask" => asking::send(&v.site, &v.sent).await,
    get "/inbox" => inbox::show(&v.site, v.language).await,
    post "/inbox" => inbox::act(&v.site, &v.sent).await,
    get "/inbox/{inquiry}" => inbox::one(&v.site, v.language, v.number(1)).await,
    post "/recheck" => asking::check_again(&v.site, &v.sent).await,
    post "/rules" => answering::change_rules(&v.site, &v.sent).await,
}
