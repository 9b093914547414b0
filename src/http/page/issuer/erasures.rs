//! Requests to be erased from the register, which wait for the issuer's decision.

use maud::{Markup, html};

use super::{
    recipient::allows,
    recipients::PLACE,
    shown::Shown,
    site::Site,
    words::{Language, Translate},
};
use crate::api::{
    Error,
    issuer::{ListErasureRequests, roll::RollAction},
};

/// Requests on one screen. The others follow as these are decided.
const AT_ONCE: usize = 20;

/// For a first screen.
pub(crate) async fn waiting(site: &Site, language: Language) -> Result<Markup, Error> {
    let mut rows = Vec::new();
    for number in site.client().call(ListErasureRequests {}).await? {
        let row = site.client().issuer().pickup_row(number).await?;
        rows.extend(allows(site, row.oversight, RollAction::Erase).then_some(row));
        if rows.len() == AT_ONCE {
            break;
        }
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

pub(super) async fn waits(site: &Site, number: u64) -> Result<bool, Error> {
    Ok(site.client().call(ListErasureRequests {}).await?.contains(&number))
}

/// For the screen of one recipient.
pub(super) async fn decision(
    site: &Site,
    language: Language,
    number: u64,
    shown: &Shown,
) -> Result<Markup, Error> {
    let waits = waits(site, number).await?;
    Ok(html! {
        @if waits {
            form.note.care method="post" action={ (PLACE) "/" (number) } {
                (shown)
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
