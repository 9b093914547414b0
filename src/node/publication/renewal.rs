//! The period that a member chose for her publication, and whether that can be renewed as it is.

use knackmesh_protocol::{
    consent::Readers,
    limits::{CLOCK_SKEW_MAX_MS, MAILBOX_KEPT_MAX_MS, SERIES_MAX_MS},
    time::Timestamp,
};
use serde::{Deserialize, Serialize};

use crate::{
    api::{Error, hub::series::SignedSeries, publication::state::Renewal},
    clock::now,
    open_home::OpenHome,
    store::{
        StoreError,
        records::{self, Key},
    },
    system::is_browser,
};

const PERIOD: Key<Period> = records::SERIES_PERIOD.of();
const DAY_MS: u64 = 86_400_000;
/// The web UI offers multiples of this.
const MONTH_MS: u64 = 30 * DAY_MS;

#[derive(Clone, Copy, Serialize, Deserialize)]
struct Period {
    began: Timestamp,
    length_ms: u64,
}

#[knackmesh_macros::operations]
impl OpenHome {
    #[operation(name = GetRenewal)]
    pub(crate) fn renewal(&self) -> Result<Renewal, Error> {
        let (state, chosen) = (self.stored_series()?, self.store.get(PERIOD)?);
        // Earlier releases recorded no choice.
        let signed_ms = |series: &SignedSeries| {
            let days_ms = series.end.since_ms(series.signed) / DAY_MS * DAY_MS;
            days_ms.next_multiple_of(MONTH_MS).clamp(MONTH_MS, SERIES_MAX_MS)
        };
        let own = state.series.as_ref().filter(|_| state.elsewhere.is_none());
        Ok(Renewal {
            period_ms: chosen.map(|period| period.length_ms).or(state.series.as_ref().map(signed_ms)),
            at_every_visit: self.store.get(records::AT_EVERY_VISIT)?.unwrap_or(false),
            is_possible: own.map_or(Ok(false), |series| self.is_renewable(series))?,
        })
    }

    /// A renewal gains no audience, and repeats nothing that she may have taken back.
    fn is_renewable(&self, series: &SignedSeries) -> Result<bool, Error> {
        let (same, new): (Vec<_>, Vec<_>) =
            self.used_hubs()?.into_iter().partition(|one| series.hubs.contains(&one.hub.node));
        // A series for the own hub's employers never moves to another hub, and is renewed without it.
        let has_same_audience =
            !same.is_empty() && (new.is_empty() || series.readers == Readers::OwnEmployers);
        Ok(has_same_audience
            && self.store.restored()?.is_none_or(|restored| restored.at < series.signed)
            && self.check_may_publish().is_ok()
            && !self.has_become_discreet()?
            && self.has_approved()?)
    }

    #[operation]
    pub(crate) fn renew_at_every_visit(&self, is_on: bool) -> Result<(), StoreError> {
        self.store.put(records::AT_EVERY_VISIT, &is_on)
    }

    /// At most once a day.
    pub(crate) fn is_renewal_due(&self) -> Result<bool, StoreError> {
        Ok(self.store.get(records::AT_EVERY_VISIT)? == Some(true)
            && self.store.get(PERIOD)?.is_none_or(|period| now().since_ms(period.began) >= DAY_MS))
    }

    /// Records a period that begins now. A publication that keeps the `previous_end` begins none.
    pub(crate) fn note_visible_period(
        &self,
        length_ms: u64,
        previous_end: Option<Timestamp>,
    ) -> Result<(), StoreError> {
        if previous_end.is_some_and(|end| end.since_ms(now()).abs_diff(length_ms) <= CLOCK_SKEW_MAX_MS) {
            return Ok(());
        }
        self.store.put(PERIOD, &Period { began: now(), length_ms })?;
        self.keep_mailbox()
    }

    /// The phone app has told her that her mailbox lasts as long as her vault.
    pub(crate) fn keep_mailbox(&self) -> Result<(), StoreError> {
        if is_browser() { self.store.put(records::KEEPS_MAILBOX, &true) } else { Ok(()) }
    }

    /// Until when an employer may keep anything that the owner has answered.
    ///
    /// Until when hubs are asked to keep the mailbox. It changes at most daily.
    #[operation(name = GetLastRetention)]
    pub(crate) fn mailbox_needed_until(&self) -> Result<Option<Timestamp>, StoreError> {
        match self.store.get(records::KEEPS_MAILBOX)? {
            Some(true) => {
                Ok(Some(Timestamp::from_unix_ms(now().unix_ms() / DAY_MS * DAY_MS + MAILBOX_KEPT_MAX_MS)))
            }
            _ => self.last_retention(),
        }
    }
}
