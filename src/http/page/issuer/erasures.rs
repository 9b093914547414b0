//! Requests to be erased from the register, which wait for the issuer's decision.

use maud::{Markup, html};

use super::{
    recipients::PLACE,
    site::Site,
    words::{Language, Translate},
};
use crate::api::{Error, issuer::ListErasureRequests};

/// Requests on one screen. The others follow as these are decided.
const AT_ONCE: usize = 20;

/// For a first screen.
pub(crate) async fn waiting(site: &Site, language: Language) -> Result<Markup, Error> {
    let mut rows = Vec::new();
    for number in site.client().call(ListErasureRequests {}).await?.into_iter().take(AT_ONCE) {
        rows.push(site.client().issuer().pickup_row(number).await?);
    }
    Ok(html! {
        @if !rows.is_empty() {
            div.note.care #erasure-requests {
                strong { (language.say("register-requests")) }
                ul { @for row in &rows { li { a href={ (PLACE) "/" (row.number) } { bdi { (row.name) } ", " (row.achievement) } } } }
            }
        }
    })
}

/// For the screen of one recipient.
pub(super) async fn decision(site: &Site, language: Language, number: u64) -> Result<Markup, Error> {
    let waits = site.client().call(ListErasureRequests {}).await?.contains(&number);
    Ok(html! {
        @if waits {
            form.note.care method="post" action={ (PLACE) "/" (number) } {
                strong { (language.say("register-request")) }
                p { (language.say("register-request-what")) }
                p.actions {
                    button.grave name="do" value="erase" { (language.say("register-request-erase")) }
                    button name="do" value="keep" { (language.say("register-request-keep")) }
                }
            }
        }
    })
}
