//! `knack import CODE`.

use std::process::ExitCode;

use knackmesh_protocol::text::shown;

use super::{Outcome, Screen, client, screen::GOOD};
use crate::{api::Exit, client::issuer::CollectionState, home::Home};

/// Exits with 6 while the issuer is not reached, and as a refusal while it waits for the code that it has e-mailed.
pub(super) async fn run(code: &str, pin: Option<&str>, home: &Home, screen: &Screen) -> Outcome {
    super::hub::member::warn_of_direct(home, screen, "the issuer (unless a hub carries your claim)").await;
    super::hub::trial::heed(home, code, screen).await?;
    let collect = async |pin: Option<&str>| {
        let progress = screen.progress("collecting");
        let collection = client(home).wallet().collect_with(code, pin).await;
        progress.finish_and_clear();
        collection
    };
    let mut collection = collect(pin).await?;
    if let Some(address) = collection.code_sent_to.as_ref().filter(|_| !screen.json)
        && let Some(typed) =
            super::screen::typed(&format!("The issuer is sending a code to {address}.\nCode: "))
    {
        collection = collect(Some(&typed)).await?;
    }
    let is_collected = collection.state == CollectionState::Collected;
    screen.show(&collection, || {
        let text = |text: &Option<String>| shown(text.as_deref().unwrap_or("?"));
        if is_collected {
            data!(
                "{GOOD}collected{GOOD:#} {} by {}",
                text(&collection.achievement),
                text(&collection.issuer_name)
            );
            screen.say("nothing is published until you run `knack publish`");
        } else if let Some(address) = &collection.code_sent_to {
            screen.say(&format!("not collected yet: the issuer is sending a code to {address}; run this again with --pin CODE"));
        } else if collection.at_hub {
            screen.say("not collected yet: a hub keeps your claim until the issuer is next online; `knack up` then fetches the certificate");
        } else {
            collection.error.iter().for_each(|error| screen.say(&format!("not collected yet: {error}")));
            screen.say("the code is saved, and your node tries again by itself while `knack up` runs");
        }
    });
    Ok(match collection.state {
        CollectionState::Collected => ExitCode::SUCCESS,
        CollectionState::NeedsCode => ExitCode::from(Exit::Refused as u8),
        _ => ExitCode::from(Exit::Network as u8),
    })
}
