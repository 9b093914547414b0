//! Hire people: saved jobs with their candidates, Search, and the shortlist.

mod acting;
mod application;
mod cards;
mod closing;
mod conditions;
mod contacting;
mod details;
mod editing;
pub(super) mod finding;
mod hubs;
mod inviting;
pub(super) mod marks;
mod matrix;
mod notes;
mod pipeline;
mod points;
mod reading;
mod rejection;
mod requirements;
mod results;
pub(super) mod review;
mod saved;
pub(super) mod shortlist;
mod view;

use super::{
    access::Access,
    admin::recognising,
    dates, form, frame,
    jobs::{facts, hosting},
    labels, parts, places,
    profile::card,
    question, revision, sent, shown, site, words,
};

screens! { v:
    get "/hire" Reviewer => saved::list(&v.site, v.language).await,
    post "/hire" Recruiter [Independent] => saved::create(&v.site, form::Form::of(v.language, v.sent)).await,
    get "/hire/new" Recruiter => saved::new_job(&v.site, &form::Form::new(v.language)).await,
    get "/hire/review" Recruiter => review::show(&v.site, v.language, &v.sent).await,
    post "/hire/review" Recruiter [Independent] => review::save(&v.site, form::Form::of(v.language, v.sent)).await,
    get "/hire/{job}" Reviewer => pipeline::show(&v.site, v.number(1), form::Form::of(v.language, v.sent)).await,
    post "/hire/{job}/act" Reviewer => acting::act(&v.site, v.number(1), form::Form::of(v.language, v.sent)).await,
    post "/hire/{job}/search" Recruiter [Independent] => pipeline::search(&v.site, v.number(1)).await,
    post "/hire/{job}/widen" Recruiter => pipeline::widen(&v.site, v.language, v.number(1), &v.sent).await,
    get "/hire/{job}/compare" Reviewer => pipeline::compare(&v.site, v.number(1), form::Form::of(v.language, v.sent)).await,
    get "/hire/{job}/contact" Recruiter => contacting::show(&v.site, v.number(1), form::Form::of(v.language, v.sent)).await,
    post "/hire/{job}/contact" Recruiter => contacting::send(&v.site, v.number(1), form::Form::of(v.language, v.sent)).await,
    get "/hire/{job}/turn-down" Recruiter => rejection::show(&v.site, v.number(1), form::Form::of(v.language, v.sent)).await,
    post "/hire/{job}/turn-down" Recruiter [Ending] => rejection::send(&v.site, v.number(1), form::Form::of(v.language, v.sent)).await,
    get "/inbox/{inquiry}/cv-picture" Reviewer => application::cv_picture(&v.site, v.number(1)).await,
    get "/hire/{job}/edit" Recruiter => editing::show(&v.site, v.language, v.number(1)).await,
    post "/hire/{job}/edit" Recruiter => editing::save(&v.site, v.number(1), form::Form::of(v.language, v.sent)).await,
    get "/hire/{job}/requirements" Recruiter => conditions::show(&v.site, v.number(1), form::Form::new(v.language)).await,
    post "/hire/{job}/requirements" Recruiter => conditions::settle(&v.site, v.number(1), form::Form::of(v.language, v.sent)).await,
    get "/hire/{job}/post" Recruiter => editing::show_posting(&v.site, v.language, v.number(1)).await,
    post "/hire/{job}/post" Recruiter => editing::post(&v.site, v.number(1), form::Form::of(v.language, v.sent)).await,
    post "/hire/{job}/withdraw" Recruiter [Ending] => closing::withdraw(&v.site, v.language, v.number(1), &v.sent).await,
    get "/hire/{job}/fill" Recruiter => closing::show_fill(&v.site, v.language, v.number(1)).await,
    post "/hire/{job}/fill" Recruiter [Ending] => closing::fill(&v.site, v.number(1), form::Form::of(v.language, v.sent)).await,
    post "/hire/{job}/reopen" Recruiter => closing::reopen(&v.site, v.language, v.number(1), &v.sent).await,
    post "/hire/{job}/copy" Recruiter [Independent] => closing::copy(&v.site, v.number(1)).await,
    get "/hire/{job}/delete" Recruiter => closing::show_delete(&v.site, v.number(1), &form::Form::new(v.language)).await,
    post "/hire/{job}/delete" Recruiter [Ending] => closing::delete(&v.site, v.number(1), form::Form::of(v.language, v.sent)).await,

    get "/find" Recruiter => finding::show(&v.site, &form::Form::of(v.language, v.sent), None),
    post "/find" Recruiter [Independent] => finding::begin(&v.site, form::Form::of(v.language, v.sent)).await,
    get "/find/{search}" Recruiter => results::show(&v.site, v.language, v.number(1), &v.sent).await,
    get "/find/{search}/compare" Recruiter => results::compare(&v.site, v.language, v.number(1), &v.sent).await,
    post "/find/{search}/save" Recruiter [Independent] => finding::save(&v.site, v.language, v.number(1)).await,
    get "/cards/hub" Recruiter => inviting::show_hub(&v.site, &form::Form::of(v.language, v.sent)).await,
    get "/cards/invite" Recruiter => inviting::show(&v.site, &form::Form::of(v.language, v.sent)).await,
    post "/cards/invite" Recruiter [Independent] => inviting::send(&v.site, form::Form::of(v.language, v.sent)).await,
    get "/employer-hubs" Recruiter => hubs::show(&v.site, &form::Form::new(v.language)).await,
    post "/employer-hubs" Owner [Independent] => hubs::join(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/employer-hubs/leave" Owner [Independent] => hubs::leave(&v.site, form::Form::of(v.language, v.sent)).await,

    get "/shortlist" Recruiter => shortlist::show(&v.site, v.language).await,
    post "/shortlist" Recruiter [Ending] => shortlist::change(&v.site, v.language, v.sent).await,
    post "/shortlist/remove" Recruiter [Ending] => shortlist::remove(&v.site, v.language, &v.sent).await,
    post "/shortlist/exports" Recruiter [Independent, Ending] => shortlist::forget_exports(&v.site, &v.sent).await,
    get "/shortlist/export" Recruiter [Logs("exported")] => shortlist::save(&v.site, v.language, &v.sent).await,
}

/// The menu entry of all screens of saved jobs.
const JOBS: &str = "/hire";

fn to_job(number: u64) -> site::Outcome {
    Ok(site::Answer::Go(format!("/hire/{number}")))
}
