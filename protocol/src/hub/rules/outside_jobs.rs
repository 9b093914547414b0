//! Jobs that the operator lists for employers who have no account. The hub holds their keys, and each key owns its posting.

use super::{Failure, Hub, Result, hosting, listing, restoration};
use crate::{
    hub::{
        postings::{Hosting, Mandate},
        request::Denial,
        storage::Storage,
    },
    key::SecretKey,
    limits::LEASE_MAX_MS,
    notice::{Notice, Posting},
    signed::Signed,
    summary::Tombstone,
    time::Timestamp,
};

fn next_sequence(storage: &dyn Storage, now: Timestamp, key: &SecretKey) -> Result<u64> {
    Ok(now.unix_ms().max(listing::sequence_of(storage, &key.public())?.saturating_add(1)))
}

fn outcome<T>(result: Result<T, Failure>) -> Result<Result<(), Denial>> {
    match result {
        Ok(_) => Ok(Ok(())),
        Err(Failure::Denied(denial)) => Ok(Err(denial)),
        Err(Failure::Storage(error)) => Err(error),
    }
}

impl Hub {
    /// Signs one lease and puts it on the board. A job that was taken down is [`Denial::Unsupported`].
    #[doc(hidden)]
    pub fn host_outside_job(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        (employer, key): (&SecretKey, &SecretKey),
        job: Posting,
        text: String,
    ) -> Result<Result<(), Denial>> {
        let end = job.details.end();
        let lease_ms = end.map_or(LEASE_MAX_MS, |end| end.since_ms(now).min(LEASE_MAX_MS));
        let sequence = next_sequence(storage, now, key)?;
        let Ok(lease) = Notice::sign(job, employer, key, sequence, lease_ms, now) else {
            return Ok(Err(Denial::Illegal));
        };
        let posting = key.public();
        let mandate = Signed::sign(Mandate { posting, owner: posting, board: true }, key);
        let signed = Hosting { mandate, leases: vec![lease.clone()], text };
        let hosted = outcome(self.keep_hosting(storage, now, posting, &signed, true))?;
        if hosted.is_ok() {
            hosting::approve(storage, lease.body(), lease.body().expires())?;
        }
        Ok(hosted)
    }

    /// Withdraws such a job from the board and the network. It may be hosted again.
    #[doc(hidden)]
    pub fn close_outside_job(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        key: &SecretKey,
    ) -> Result<()> {
        let (posting, ceiling) = (key.public(), next_sequence(storage, now, key)?);
        let tombstone = Signed::sign(Tombstone::up_to(posting, ceiling, now.plus_ms(LEASE_MAX_MS), now), key);
        // It is denied only if it is not hosted.
        let _ = outcome(self.unhost(storage, now, &posting, &posting, Some(tombstone)))?;
        hosting::disapprove(storage, &posting)
    }

    /// Logs that the operator has removed a feed or closed a job, so that a restore does not bring it back.
    #[doc(hidden)]
    pub fn retire_source(&self, storage: &mut dyn Storage, id: &str) -> Result<()> {
        let mark = self.mark("retired source", &[id.as_bytes()]);
        storage.write(&mark, &0_u64, None)?;
        restoration::record(storage, &mark, 0, u64::MAX)
    }

    #[doc(hidden)]
    pub fn is_source_retired(&self, storage: &dyn Storage, id: &str) -> Result<bool> {
        storage.contains(&self.mark("retired source", &[id.as_bytes()]))
    }
}
