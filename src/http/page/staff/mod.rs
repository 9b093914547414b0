//! The live staff map: the employer's screen, and the employee's consent.

pub(super) mod consent;
#[cfg(not(target_os = "wasi"))]
mod map;

use super::form::Form;

screens! { v:
    get "/staff-consent" Local => consent::show(&v.site, Form::of(v.language, v.sent)).await,
    post "/staff-consent" Local [NotInSample] => consent::give(&v.site, Form::of(v.language, v.sent)).await,
    post "/staff-consent/end" Local [Independent] => consent::end(&v.site, &v.sent).await,
    ; computer:
    get "/staff" Recruiter => map::show(&v.site, Form::of(v.language, v.sent), None).await,
    post "/staff" Recruiter => map::settle(&v.site, Form::of(v.language, v.sent)).await,
    post "/staff/table" Recruiter => map::upload(&v.site, Form::of(v.language, v.sent)).await,
    post "/staff/settings" Recruiter [Ending] => map::change(&v.site, v.language, &v.sent).await,
}
