//! Job and course postings: posting them, how a profile fits them, and applying.

pub(super) mod alert;
mod announcing;
pub(super) mod applying;
pub(super) mod cards;
mod courses;
mod drafting;
pub(super) mod enrolling;
pub(crate) mod facts;
pub(super) mod growing;
pub(super) mod hosting;
mod job;
mod list;
mod trend_chart;
pub(super) mod trends;

use super::{
    admin::recognising, dates, form, frame, inquiry, labels, parts, places, profile, sent, site, words,
};

screens! { v:
    get "/courses" Local => courses::list(&v.site, v.language, v.sent).await,
    get "/enrol" Local => enrolling::show(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/enrol" Local => enrolling::send(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/enrol/end" Local => enrolling::end(&v.site, form::Form::of(v.language, v.sent)).await,
    get "/job" Local => job::show(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/job" Local => job::save(&v.site, v.language, &v.sent).await,
    post "/job/advert" Local [Independent] => job::fetch_advert(&v.site, v.language, v.sent).await,
    get "/job/apply" Local => applying::show(&v.site, v.language, &v.sent).await,
    post "/job/apply" Local => applying::send(&v.site, v.language, v.sent).await,
    post "/job/cancel" Local => applying::cancel(&v.site, v.language, &v.sent).await,
    get "/job/courses" Local => job::courses(&v.site, v.language, v.sent).await,
    get "/jobs" Local => list::show(&v.site, v.language, v.sent).await,
    get "/jobs/alert" Local => alert::show(&v.site, v.language, &v.sent).await,
    post "/jobs/alert" Local [Independent] => alert::save(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/jobs/alert/start" Local [Independent] => alert::start(&v.site).await,
    post "/jobs/alert/stop" Local [Independent] => alert::stop(&v.site).await,
    get "/trends" Staff => trends::show(&v.site, form::Form::of(v.language, v.sent)).await,
    ; computer:
    get "/announce" Staff => announcing::show(&v.site, &form::Form::new(v.language), &maud::Markup::default()).await,
    post "/announce/board" Recruiter => hosting::switch_board(&v.site, v.language, &v.sent).await,
    post "/announce/courses" Issuer [Independent] => courses::announce(&v.site, v.language, v.sent).await,
    post "/announce/courses/draft" Issuer [Independent] => courses::draft(&v.site, v.language, v.sent).await,
    post "/announce/job" Recruiter [Independent] => drafting::change(&v.site, v.language, v.sent).await,
    post "/announce/job/draft" Recruiter [Independent] => drafting::draft(&v.site, v.language, v.sent).await,
    post "/announce/withdraw" Staff [Ending] => announcing::withdraw(&v.site, v.language, &v.sent).await,
    get "/grow" Local => growing::show(&form::Form::new(v.language), &maud::Markup::default()),
    post "/grow" Local [Independent] => growing::find(&v.site, v.language, v.sent).await,
    post "/trends/forget" Local [Independent] => trends::forget(&v.site).await,
    post "/trends/import" Local [Independent] => trends::import(&v.site, form::Form::of(v.language, v.sent)).await,
}
