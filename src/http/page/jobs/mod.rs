//! Job and course postings: posting them, and how a profile fits them.

pub(super) mod announcing;
pub(super) mod courses;
pub(super) mod drafting;
pub(super) mod growing;
pub(super) mod matches;

use super::{
    admin::recognising, dates, frame, parts, profile::others_see, profile::working, sent, site, words,
};

screens! { v:
    get "/announce" => announcing::show(&v.site, v.language, &maud::Markup::default()).await,
    post "/announce/courses" => courses::announce(&v.site, v.language, v.sent).await,
    post "/announce/courses/draft" => courses::draft(&v.site, v.language, v.sent).await,
    post "/announce/job" => drafting::change(&v.site, v.language, v.sent).await,
    post "/announce/job/draft" => drafting::draft(&v.site, v.language, v.sent).await,
    post "/announce/withdraw" => announcing::withdraw(&v.site, &v.sent).await,
    get "/courses" => courses::list(&v.site, v.language, v.sent).await,
    get "/grow" => growing::show(v.language, &maud::Markup::default()),
    post "/grow" => growing::find(&v.site, v.language, v.sent).await,
    get "/job" => matches::one(&v.site, v.language, v.sent).await,
    post "/job" => matches::apply(&v.site, &v.sent).await,
    get "/jobs" => matches::list(&v.site, v.language, v.sent).await,
}
