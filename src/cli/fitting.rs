//! The line with which a running node says that an announced job fits its owner.

use std::{collections::BTreeSet, time::Duration};

use knackmesh_protocol::{growth::Coverage, key::Did, text::shown};

use super::{Screen, announced, ask, screen::counted};
use crate::{
    api::{Error, Reply, Request},
    client::jobs::postings::Job,
    home::Home,
    taxonomies,
};

/// How often the node looks at what is new: it reads all that is announced.
const EVERY: Duration = Duration::from_secs(300);
/// A job fits from here on.
const FITTING_PERCENT: u64 = 80;

/// Says when a job is announced that fits, by what is known at home. Never ends.
pub(super) async fn tell(home: &Home, screen: &Screen) {
    let mut seen = BTreeSet::new();
    loop {
        let is_first = seen.is_empty();
        // What cannot be answered now is asked again.
        let titles = fitting(home, &mut seen).await.unwrap_or_default();
        match titles.as_slice() {
            [] => {}
            [title] => screen.say(&format!("a job fits you: {title}; `knack matches` says how")),
            titles if is_first => {
                screen.say(&format!("{} fit you: `knack matches`", counted(titles.len(), "job")))
            }
            [title, others @ ..] => {
                screen.say(&format!(
                    "{title} and {} more fit you: `knack matches`",
                    counted(others.len(), "job")
                ));
            }
        }
        tokio::time::sleep(EVERY).await;
    }
}

/// Whose a role is, and what it is called: the same when it is announced again.
type Name = (Did, String);

/// Titles of the fitting roles of others that are not `seen` yet.
async fn fitting(home: &Home, seen: &mut BTreeSet<Name>) -> Result<Vec<String>, Error> {
    let board = announced::board(home).await?;
    let mut roles = board.jobs(None);
    let name = |Job { notice, role }: &Job<'_>| (notice.by.clone(), role.title().to_owned());
    let alive: BTreeSet<Name> = roles.iter().map(name).collect();
    roles.retain(|role| !role.notice.own && !seen.contains(&name(role)));
    if roles.is_empty() {
        return Ok(Vec::new());
    }
    let Reply::Holdings { holdings, .. } = ask(home, Request::Holdings).await? else { return Ok(Vec::new()) };
    *seen = alive;
    if holdings.is_empty() {
        return Ok(Vec::new());
    }
    let vocabulary = taxonomies::vocabulary(home);
    let coverage = Coverage::new(&holdings, &vocabulary);
    roles.retain(|job| coverage.readiness(job.role.must(), |_| 0).gap.percent() >= FITTING_PERCENT);
    Ok(roles.into_iter().map(|job| shown(job.role.title())).collect())
}
