//! Hire people: searching, and the shortlist.

pub(super) mod finding;
pub(super) mod shortlist;

use super::{admin::recognising, dates, frame, parts, profile::badges, sent, site, words};

screens! { v:
    get "/find" => finding::show(v.language, &finding::Wanted::default(), None),
    post "/find" => finding::find(&v.site, v.language, &v.sent),
    get "/find/{search}" => finding::found(&v.site, v.language, v.number(1)).await,
    get "/shortlist" => shortlist::show(&v.site, v.language).await,
    post "/shortlist" => shortlist::change(&v.site, &v.sent).await,
    get "/shortlist/{name}" => shortlist::save(&v.site, v.segment(1)).await,
}
