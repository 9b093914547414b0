//! Other wallets and their servers: a pasted link, and asking a candidate's phone.

mod asking;
pub(super) mod links;

use super::{admin::recognising, dates, form, labels, parts, profile, site, words};

screens! { v:
    post "/wallet/collect" Local [NotInSample, Independent] => links::collect(&v.site, form::Form::of(v.language, v.sent)).await,
    post "/wallet/answer" Local [NotInSample, Independent] => links::answer(&v.site, form::Form::of(v.language, v.sent)).await,
    get "/wallet-check" Local => asking::show(&v.site, &form::Form::new(v.language)),
    post "/wallet-check" Local [Independent] => asking::begin(&v.site, form::Form::of(v.language, v.sent), v.session).await,
    get "/wallet-check/{id}" Local => asking::result(&v.site, v.language, v.segment(1), &v.session).await,
    post "/wallet-check/{id}" Local [Independent] => asking::forget(&v.site, v.segment(1), &v.session).await,
}

/// A link as text to copy, below its QR code.
pub(super) fn scannable(language: words::Language, scanned: &str, link: &str) -> maud::Markup {
    maud::html! {
        (crate::qr::svg(scanned).unwrap_or_default())
        (parts::copyable(language, "wallet-link", link, "wallet-copy"))
    }
}
