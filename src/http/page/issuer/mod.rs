//! Issue certificates.

pub(super) mod awarded;
pub(super) mod awarding;
pub(super) mod publishing;

use super::{dates, parts, sent, site, words};

screens! { v:
    get "/award" => awarding::show(&v.site, v.language),
    post "/award" => awarding::check(&v.site, v.language, v.sent).await,
    post "/award/sign" => awarding::sign(&v.site, &v.sent).await,
    get "/award/{table}" => awarding::look(&v.site, v.language, v.number(1)).await,
    get "/award/{table}/badges.zip" => awarding::save(&v.site, v.number(1)),
    get "/awarded" => awarded::show(&v.site, v.language, &v.sent).await,
    post "/awarded" => awarded::change(&v.site, &v.sent).await,
    get "/awarded/lists/{name}" => awarded::save(&v.site, v.segment(2)).await,
    post "/awarded/look" => awarded::look(&v.site, v.language).await,
}
