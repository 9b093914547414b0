//! A hub's stored feeds, and its outside jobs: their keys, their postings and their renewal.

use knackmesh_protocol::{
    advert, former,
    hub::{request::Denial, rules::TrustedTime},
    id::Id,
    key::{PublicKey, SecretKey},
    limits::{ADVERT_TEXT_BYTES_MAX, LEASE_MAX_MS},
    notice::{Announced, Posting},
    posting::Details,
    role::Role,
    text::shown,
    time::Timestamp,
};
use serde::{Deserialize, Serialize};

use crate::{
    api::{
        Code, Error, Exit,
        hub::feeds::{Feed, JobOrigin, OutsideDraft, OutsideJob, SkipReason},
        jobs::PostingOptions,
        lifetimes::{Ending, Kind},
    },
    clock::{now, zone},
    jobs::postings::stated_details,
    runtime::Node,
    store::{
        Store, StoreError,
        records::{self, Prefix},
    },
};

const FEEDS: Prefix<Feed> = records::FEEDS.of();
const ORIGINS: Prefix<JobOrigin> = records::OUTSIDE_JOBS.of();
const CONTENTS: Prefix<Content> = records::OUTSIDE_CONTENTS.of();
/// Jobs in one answer.
const PAGE: usize = 100;

/// All that a new lease needs, also while its feed is down.
#[derive(Serialize, Deserialize)]
#[serde(from = "StoredContent")]
struct Content {
    posting: Announced,
    details: Details,
    text: String,
}

/// Before home format 11, the details were in the posting's URL.
#[derive(Deserialize)]
struct StoredContent {
    posting: Announced,
    details: Option<Details>,
    text: String,
}

impl From<StoredContent> for Content {
    fn from(StoredContent { posting, details, text }: StoredContent) -> Content {
        let Posting { content, details } = match details {
            Some(details) => Posting { content: posting, details },
            None => former::notice::posting_in(posting),
        };
        Content { posting: content, details, text }
    }
}

impl Content {
    fn is_expired(&self, time: TrustedTime) -> bool {
        self.details.end().is_some_and(|end| time.has_reached(end))
    }
}

#[knackmesh_macros::operations]
impl Node {
    #[operation(name = ListFeeds, Computer, WithoutIndex, role = Owner)]
    pub(crate) fn feeds(&mut self) -> Result<Vec<Feed>, Error> {
        self.operated_hub()?;
        let mut feeds = Vec::new();
        let origins = self.own.store.settings_under(ORIGINS)?;
        for (_, mut feed) in self.own.store.settings_under(FEEDS)? {
            if !self.is_source_retired(&feed.id)? {
                let own = origins.iter().filter(|(_, origin)| origin.feed.as_ref() == Some(&feed.id));
                let jobs = Vec::from_iter(own.map(|(_, origin)| origin.id));
                self.recount(&mut feed, &jobs)?;
                feeds.push(feed);
            }
        }
        feeds.sort_by(|a, b| a.url.cmp(&b.url));
        Ok(feeds)
    }

    /// Counts a feed's jobs as they are now: the operator may have decided about some since it was read.
    fn recount(&mut self, feed: &mut Feed, jobs: &[Id]) -> Result<(), Error> {
        let (read, time) = (feed.jobs + feed.skipped, self.own.trusted_time()?);
        feed.jobs = 0;
        for id in jobs {
            if self.hosted_until(&self.outside_job_key(*id).public())?.is_some() {
                feed.jobs += 1;
            } else if let Some(content) = self.own.store.get(&CONTENTS.at(*id))? {
                let reason = if content.is_expired(time) { SkipReason::Expired } else { SkipReason::Removed };
                feed.name_skipped(shown(content.posting.title()), reason);
            }
        }
        feed.skipped = read.saturating_sub(feed.jobs);
        Ok(())
    }

    /// A feed that was removed meanwhile stays so.
    #[operation(Computer, WithoutIndex, role = Owner)]
    pub(crate) fn save_feed(&mut self, feed: &Feed) -> Result<(), Error> {
        if self.is_source_retired(&feed.id)? {
            return Ok(());
        }
        self.write_feed_rows(|store| store.put(&FEEDS.at(&feed.id), feed))
    }

    /// Ends a feed or a job of the operator for good, by its id.
    #[operation(Computer, WithoutIndex, role = Owner)]
    pub(crate) fn retire_source(&mut self, id: &str) -> Result<(), Error> {
        self.moderate(|hub, table| hub.retire_source(table, id))?;
        self.write_feed_rows(|store| store.remove(&FEEDS.at(id)))
    }

    /// A page, by descending id.
    #[operation(name = ListOutsideJobs, Computer, WithoutIndex, role = Owner)]
    pub(crate) fn outside_jobs(&mut self, after: Option<Id>) -> Result<Vec<OutsideJob>, Error> {
        let to = after.map_or("~".to_owned(), |id| id.to_string());
        let mut jobs = Vec::new();
        for (_, origin) in self.own.store.settings_between(ORIGINS, "", &to, PAGE)? {
            let key = self.outside_job_key(origin.id).public();
            jobs.push(OutsideJob { origin, key, is_listed: self.hosted_until(&key)?.is_some() });
        }
        Ok(jobs)
    }

    #[operation(Computer, WithoutIndex, role = Owner)]
    pub(crate) fn put_outside_job(
        &mut self,
        draft: OutsideDraft,
    ) -> Result<Result<PublicKey, SkipReason>, Error> {
        self.own.require_trusted_clock()?;
        let (origin, id) = (draft.origin.clone(), draft.origin.id);
        if self.is_source_retired(&source_of(&origin))? {
            return Ok(Err(SkipReason::Removed));
        }
        let earlier: Option<Content> = self.own.store.get(&CONTENTS.at(id))?;
        let posted = earlier.and_then(|content| content.details.posted).unwrap_or_else(now);
        let time = self.own.trusted_time()?;
        let content = match self.outside_content(draft, posted) {
            Ok(content) if content.is_expired(time) => {
                return self.close_outside_job(id).map(|()| Err(SkipReason::Expired));
            }
            Ok(content) => content,
            Err(reason) => return Ok(Err(reason)),
        };
        let hosted = self.host_outside_job(id, &content)?;
        if hosted.is_ok() {
            self.write_feed_rows(|store| {
                store.put(&ORIGINS.at(id), &origin)?;
                store.put(&CONTENTS.at(id), &content)
            })?;
        }
        Ok(hosted)
    }

    /// Signs a new lease if one is due, or closes a job that is over.
    #[operation(Computer, WithoutIndex, Internal, role = Owner)]
    pub(crate) fn renew_outside_job(&mut self, id: Id) -> Result<(), Error> {
        let origin: Option<JobOrigin> = self.own.store.get(&ORIGINS.at(id))?;
        let content: Option<Content> = self.own.store.get(&CONTENTS.at(id))?;
        let Some((origin, content)) = origin.zip(content) else { return Ok(()) };
        let time = self.own.trusted_time()?;
        if content.is_expired(time) || self.is_source_retired(&source_of(&origin))? {
            return self.close_outside_job(id);
        }
        let is_due =
            |ends: Timestamp| ends.since_ms(now()) < LEASE_MAX_MS / 2 && Some(ends) != content.details.end();
        let key = self.outside_job_key(id).public();
        if self.hosted_until(&key)?.is_none_or(is_due)
            && let Err(reason) = self.host_outside_job(id, &content)?
        {
            tracing::debug!(?reason, "an outside job was not renewed");
        }
        Ok(())
    }

    /// When the listed jobs that the operator has posted close. A feed decides that for its own.
    #[operation(name = ListOperatorJobEndings, Computer, WithoutIndex, Internal, role = Issuer)]
    pub(crate) fn operator_job_endings(&mut self) -> Result<Vec<Ending>, Error> {
        let mut all = Vec::new();
        for (_, JobOrigin { id, feed, .. }) in self.own.store.settings_under(ORIGINS)? {
            if feed.is_none()
                && self.hosted_until(&self.outside_job_key(id).public())?.is_some()
                && let Some(content) = self.own.store.get(&CONTENTS.at(id))?
                && let Some(end) = content.details.end()
            {
                all.push(Ending::new(Kind::OperatorJob, id, shown(content.posting.title()), end));
            }
        }
        Ok(all)
    }

    /// Moves such a job's closing date to the default of a new one, and returns its end.
    #[operation(Computer, WithoutIndex, role = Owner)]
    pub(crate) fn extend_operator_job(&mut self, id: &str) -> Result<Timestamp, Error> {
        let closed = || {
            Error::new(Exit::Usage, "this job is not listed", "post it again")
                .with_code(Code::POSTING_NOT_FOUND)
        };
        let (row, usual) = (CONTENTS.at(id), PostingOptions::usual_closing_date());
        let origin: JobOrigin = self.own.store.get(&ORIGINS.at(id))?.ok_or_else(closed)?;
        let mut content = self.own.store.get(&row)?.ok_or_else(closed)?;
        let closes = content.details.closes.map_or(usual, |day| day.max(usual));
        content.details.close_on(closes, zone().offset_ending(closes));
        self.host_outside_job(origin.id, &content)?.map_err(|_| closed())?;
        self.write_feed_rows(|store| store.put(&row, &content))?;
        Ok(zone().end_of(closes))
    }

    #[operation(Computer, WithoutIndex, role = Owner)]
    pub(crate) fn close_outside_job(&mut self, id: Id) -> Result<(), Error> {
        let key = self.outside_job_key(id);
        self.moderate(|hub, table| hub.close_outside_job(table, now(), &key))?;
        self.write_feed_rows(|store| {
            store.remove(&ORIGINS.at(id))?;
            store.remove(&CONTENTS.at(id))
        })
    }

    fn outside_content(&self, draft: OutsideDraft, posted: Timestamp) -> Result<Content, SkipReason> {
        let mut role = draft.advert.draft();
        role.terms.region = role.terms.region.or(draft.region);
        let role = Role::advertised(role).map_err(|_| SkipReason::Invalid)?;
        let mut options = draft.advert.posting_options(PostingOptions::default());
        options.text = shortened(advert::plain(&options.text));
        if options.text.is_empty() {
            return Err(SkipReason::Invalid);
        }
        let link = options.apply_url.clone().ok_or(SkipReason::Link)?;
        let posting = Announced::Role(Box::new(role)).with_page(Some(link)).map_err(|_| SkipReason::Link)?;

        let mut details = stated_details(&posting, &options, posted);
        details.endorse(&self.employer_key(&draft.employer).did(), &self.own.identity.node);
        details.organisation = Some(draft.employer).filter(|name| !name.is_empty());
        details.source = Some(draft.source).filter(|domain| !domain.is_empty());
        Ok(Content { posting, details, text: options.text })
    }

    fn host_outside_job(
        &mut self,
        id: Id,
        content: &Content,
    ) -> Result<Result<PublicKey, SkipReason>, Error> {
        let employer = self.employer_key(content.details.organisation.as_deref().unwrap_or_default());
        let posting = Posting { content: content.posting.clone(), details: content.details.clone() };
        let (key, text) = (self.outside_job_key(id), content.text.clone());
        Ok(
            match self
                .moderate(|hub, table| hub.host_outside_job(table, now(), (&employer, &key), posting, text))?
            {
                Ok(()) => Ok(key.public()),
                Err(Denial::Unsupported) => Err(SkipReason::Removed),
                Err(Denial::Full) => Err(SkipReason::Full),
                Err(_) => Err(SkipReason::Invalid),
            },
        )
    }

    fn hosted_until(&mut self, key: &PublicKey) -> Result<Option<Timestamp>, Error> {
        let (server, store) = self.operated_hub()?;
        Ok(server.hub.hosted_posting(&store.mailboxes(), now(), key)?.map(|hosted| hosted.ends))
    }

    fn is_source_retired(&mut self, id: &str) -> Result<bool, Error> {
        let (server, store) = self.operated_hub()?;
        Ok(server.hub.is_source_retired(&store.mailboxes(), id)?)
    }

    fn outside_job_key(&self, id: Id) -> SecretKey {
        self.outside_key("knackmesh/1 outside job key", &id.0)
    }

    /// Each employer has a DID of its own, so that a ruling about one leaves the others alone.
    fn employer_key(&self, name: &str) -> SecretKey {
        self.outside_key("knackmesh/1 outside employer key", name.to_lowercase().as_bytes())
    }

    fn outside_key(&self, context: &str, name: &[u8]) -> SecretKey {
        SecretKey::from_seed(blake3::derive_key(
            context,
            &[self.own.identity.root.seed().as_slice(), name].concat(),
        ))
    }

    fn write_feed_rows(&mut self, write: impl FnOnce(&Store) -> Result<(), StoreError>) -> Result<(), Error> {
        let written = write(&self.own.store).and_then(|()| self.own.store.flush());
        Ok(written.inspect_err(|_| self.own.store.undo())?)
    }
}

fn source_of(origin: &JobOrigin) -> String {
    origin.feed.clone().unwrap_or_else(|| origin.id.to_string())
}

/// The employer's page has the rest of an advert that is too long.
fn shortened(mut text: String) -> String {
    if text.len() > ADVERT_TEXT_BYTES_MAX {
        let end = (0..=ADVERT_TEXT_BYTES_MAX - '…'.len_utf8()).rfind(|at| text.is_char_boundary(*at));
        text.replace_range(end.unwrap_or(0).., "…");
    }
    text
}
