//! Settings: the network, the trust list and backups.

pub(super) mod joining;
pub(super) mod recognising;
pub(super) mod restoring;
pub(super) mod settings;

use super::{dates, inquiry::answering, parts, sent, site, words};

screens! { v:
    post "/backup" => joining::backup(&v.site, &v.sent).await,
    post "/join" => joining::join(&v.site, &v.sent).await,
    post "/recognise" => recognising::change(&v.site, &v.sent).await,
    get "/restore" => restoring::show(&v.site, v.language).await,
    post "/restore" => restoring::restore(&v.site, v.language, v.sent).await,
    get "/settings" => settings::show(&v.site, v.language).await,
}
