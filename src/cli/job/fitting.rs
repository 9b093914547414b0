//! The line with which a running node says that an announced job fits its owner.

use std::{collections::BTreeSet, time::Duration};

use crate::{Screen, client, client::partial::Partial, home::Home, screen::counted};

/// How often the node looks at what is new.
const EVERY: Duration = Duration::from_secs(300);

/// Says when a job is announced that fits, by what is known at home. Never ends.
pub(crate) async fn tell(home: &Home, screen: &Screen) {
    let mut seen = BTreeSet::new();
    loop {
        let is_first = seen.is_empty();
        // What cannot be answered now is asked again.
        let titles =
            client(home).jobs().new_matches(&mut seen).await.or_log("new matches").unwrap_or_default();
        match titles.as_slice() {
            [] => {}
            [title] => screen.say(&format!("a job fits you: {title}; `knack job matches` shows why")),
            titles if is_first => {
                screen.say(&format!("{} fit you: `knack job matches`", counted(titles.len(), "job")))
            }
            [title, others @ ..] => {
                screen.say(&format!(
                    "{title} and {} more fit you: `knack job matches`",
                    counted(others.len(), "job")
                ));
            }
        }
        crate::clock::poll(EVERY).await;
    }
}
