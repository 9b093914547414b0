//! Reading a feed, and bringing the hub's jobs in line with it.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    id::Id,
    limits::{FEED_EMPTY_MS, OUTSIDE_JOBS_MAX},
    linking::Linker,
};

use super::{
    Console, blocking,
    drafts::{self, Identified},
    links, no_url,
};
use crate::{
    api::{
        Code, Error, Exit,
        hub::{
            CloseOutsideJob, PutOutsideJob, SaveFeed,
            feeds::{Feed, FeedFailure, OutsideJob, SkipReason},
        },
    },
    clock::now,
    fetch::{FetchConfig, FetchError, Fetcher},
    files::document::feed,
    taxonomies,
};

/// Adverts that are read in one blocking task.
const READ_AT_ONCE: usize = 20;

#[knackmesh_macros::boxed]
impl Console<'_> {
    pub(super) async fn fetch_feed(&self, feed: Feed) -> Result<Vec<Identified>, Error> {
        let url = links::typed(&feed.url).ok_or_else(no_url)?;
        let config = FetchConfig::from(&self.client.home()?.config()?.fetch);
        let unreachable = |e: FetchError| {
            Error::new(Exit::Network, e.to_string(), e.hint()).with_code(Code::FEED_UNREACHABLE)
        };
        let bytes = Fetcher::feed(&config, url.as_str()).await.map_err(unreachable)?;
        let invalid = |why: String| {
            let hint = "ask the employer for the URL of its job feed";
            Error::new(Exit::Refused, format!("the feed cannot be read: {why}"), hint)
                .with_code(Code::FEED_INVALID)
        };
        let read = blocking(move || feed::read(&bytes).map(|entries| drafts::identify(&feed, &url, entries)));
        let entries = read.await?.map_err(|error| invalid(error.to_string()))?;
        if !entries.is_empty() && entries.iter().all(|entry| entry.title.is_empty() || entry.link.is_none()) {
            return Err(invalid("none of its jobs has a title and a link".to_owned()));
        }
        Ok(entries)
    }

    /// Applies what was fetched, and saves the result. At most `most` adverts are read; the others wait for the duty.
    pub(super) async fn import(
        &self,
        mut feed: Feed,
        fetched: Result<Vec<Identified>, Error>,
        most: usize,
    ) -> Result<Feed, Error> {
        let earlier = feed.failure.take();
        let since =
            |code: &Code| earlier.as_ref().filter(|one| one.code == *code).map_or_else(now, |one| one.since);
        let expects_jobs = feed.jobs > 0 && now().since_ms(since(&Code::FEED_EMPTY)) < FEED_EMPTY_MS;
        (feed.checked, feed.waiting) = (now(), 0);
        let failure = match fetched {
            Ok(entries) if entries.is_empty() && expects_jobs => {
                Some((Code::FEED_EMPTY, "the feed is suddenly empty".to_owned()))
            }
            Ok(entries) => {
                self.reconcile(&mut feed, entries, most).await?;
                None
            }
            Err(error) => Some((error.code, error.message)),
        };
        let is_reported = earlier.as_ref().is_some_and(|one| one.is_reported);
        feed.failure =
            failure.map(|(code, message)| FeedFailure { since: since(&code), code, message, is_reported });
        self.client.call(SaveFeed { feed: feed.clone() }).await?;
        Ok(feed)
    }

    async fn reconcile(&self, feed: &mut Feed, entries: Vec<Identified>, most: usize) -> Result<(), Error> {
        let present: BTreeSet<Id> = entries.iter().map(|entry| entry.origin.id).collect();
        let mut known = Vec::new();
        for job in self.outside_jobs().await? {
            if job.origin.feed.as_ref() == Some(&feed.id) && !present.contains(&job.origin.id) {
                self.client.call(CloseOutsideJob { id: job.origin.id }).await?;
            } else {
                known.push(job);
            }
        }
        let mut changed = select_changed(feed, entries, &known);
        feed.waiting = changed.len().saturating_sub(most);
        changed.truncate(most);
        while !changed.is_empty() {
            let some: Vec<Identified> = changed.drain(..READ_AT_ONCE.min(changed.len())).collect();
            let home = self.client.home()?.clone();
            let reading = blocking(move || {
                let (mut linker, vocabulary) = (Linker::new(), taxonomies::vocabulary(&home));
                some.into_iter().map(|entry| entry.read(&mut linker, &vocabulary)).collect::<Vec<_>>()
            });
            for draft in reading.await? {
                let title = draft.advert.title.clone();
                match self.client.call(PutOutsideJob { draft }).await? {
                    Ok(_) => feed.jobs += 1,
                    Err(reason) => skip(feed, title, reason),
                }
            }
        }
        Ok(())
    }
}

/// The entries whose adverts have to be read. The others are counted in `feed`.
fn select_changed(feed: &mut Feed, entries: Vec<Identified>, known: &[OutsideJob]) -> Vec<Identified> {
    let by_id: BTreeMap<Id, &OutsideJob> = known.iter().map(|job| (job.origin.id, job)).collect();
    let others = known.iter().filter(|job| job.origin.feed.as_ref() != Some(&feed.id));
    let elsewhere: BTreeSet<Id> = others.flat_map(|job| job.origin.fingerprints).collect();
    let (mut room, mut seen, mut changed) =
        (OUTSIDE_JOBS_MAX.saturating_sub(known.len()), BTreeSet::new(), Vec::new());
    (feed.jobs, feed.skipped, feed.skipped_jobs) = (0, 0, Vec::new());
    for entry in entries {
        let is_repeated = !seen.insert(entry.origin.id);
        let is_elsewhere = entry.origin.fingerprints.iter().any(|one| elsewhere.contains(one));
        match by_id.get(&entry.origin.id) {
            _ if entry.title.is_empty() => skip(feed, entry.title, SkipReason::Invalid),
            _ if entry.link.is_none() => skip(feed, entry.title, SkipReason::Link),
            _ if is_repeated => skip(feed, entry.title, SkipReason::Duplicate),
            Some(job) if job.is_listed && job.origin.digest == entry.origin.digest => feed.jobs += 1,
            Some(_) => changed.push(entry),
            None if is_elsewhere => skip(feed, entry.title, SkipReason::Duplicate),
            None if room == 0 => skip(feed, entry.title, SkipReason::Full),
            None => {
                room -= 1;
                changed.push(entry);
            }
        }
    }
    changed
}

fn skip(feed: &mut Feed, title: String, reason: SkipReason) {
    feed.skipped += 1;
    feed.name_skipped(title, reason);
}
