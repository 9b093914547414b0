//! The switch that leaves out what a staff file holds, and what a pseudonym has shown so far.

use crate::{
    api::{Code, Error, Exit, privacy::Exposure},
    clock::now,
    service::{OpenHome, publication::state::SHARED_UNTIL},
    store::{NETWORK, StoreError},
};

pub(crate) const DISCREET: &str = "discreet";
const PUBLISHED_OPENLY: &str = "published_openly";
/// Whether the last publication was discreet.
const WAS_DISCREET: &str = "published_discreetly";

impl OpenHome {
    pub(crate) fn is_discreet(&self) -> Result<bool, StoreError> {
        Ok(self.store.setting(DISCREET)?.unwrap_or_default())
    }

    pub(crate) fn set_discreet(&self, is_on: bool) -> Result<(), StoreError> {
        self.store.set(DISCREET, &is_on)
    }

    pub(crate) fn exposure(&self) -> Result<Exposure, Error> {
        let was_published = self.store.consents.last(NETWORK)?.is_some();
        let publication = self.store.published()?.publication;
        Ok(Exposure {
            discreet: self.is_discreet()?,
            facts: Vec::new(),
            warnings: Vec::new(),
            // Earlier releases had no switch.
            published_openly: self.store.setting(PUBLISHED_OPENLY)?.unwrap_or(true) && was_published,
            returns: was_published && publication.is_none_or(|one| one.summary.body().expires() <= now()),
            direct: self.used_hubs()?.is_empty(),
        })
    }

    /// Before each publication.
    pub(super) fn note_exposure(&self) -> Result<(), Error> {
        let Exposure { discreet, published_openly, .. } = self.exposure()?;
        self.store.set(WAS_DISCREET, &discreet)?;
        Ok(self.store.set(PUBLISHED_OPENLY, &(published_openly || !discreet))?)
    }

    /// Whether the switch may have been turned on after the last publication.
    pub(super) fn has_become_discreet(&self) -> Result<bool, Error> {
        let Exposure { discreet, published_openly, .. } = self.exposure()?;
        Ok(discreet && !self.store.setting::<bool>(WAS_DISCREET)?.unwrap_or(!published_openly))
    }

    pub(crate) fn may_be_listed(&self) -> Result<bool, Error> {
        let is_shared = self.store.setting(SHARED_UNTIL)?.is_none_or(|until| now() < until);
        Ok(now() < self.stored_series()?.until
            || (now() < self.store.published()?.greatest_expiry
                && (is_shared || self.store.restored()?.is_some())))
    }
}

pub(super) fn not_discreet(what: &str) -> Error {
    let hint = "leave that option out, or turn the switch off: `knack profile --discreet no`";
    Error::new(Exit::Refused, format!("a discreet profile {what}"), hint).with_code(Code::NOT_DISCREET)
}
