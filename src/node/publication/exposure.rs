//! The switch that leaves out what a staff file holds, and what a pseudonym has shown so far.

use crate::{
    api::{Code, Error, Exit, privacy::Exposure},
    clock::now,
    open_home::OpenHome,
    store::{NETWORK, StoreError, records},
};

#[knackmesh_macros::operations]
impl OpenHome {
    pub(crate) fn is_discreet(&self) -> Result<bool, StoreError> {
        Ok(self.store.get(records::DISCREET)?.unwrap_or_default())
    }

    #[operation]
    pub(crate) fn set_discreet(&self, is_on: bool) -> Result<(), StoreError> {
        self.store.put(records::DISCREET, &is_on)
    }

    /// Without the facts, which depend on a draft.
    #[operation(name = GetExposure)]
    pub(crate) fn exposure(&self) -> Result<Exposure, Error> {
        let was_published = self.store.consents.last(NETWORK)?.is_some();
        let publication = self.store.published()?.publication;
        Ok(Exposure {
            discreet: self.is_discreet()?,
            facts: Vec::new(),
            warnings: Vec::new(),
            // Earlier releases had no switch.
            published_openly: self.store.get(records::PUBLISHED_OPENLY)?.unwrap_or(true) && was_published,
            returns: was_published && publication.is_none_or(|one| one.summary.body().expires() <= now()),
            direct: self.used_hubs()?.is_empty(),
        })
    }

    /// Before each publication.
    pub(super) fn note_exposure(&self) -> Result<(), Error> {
        let Exposure { discreet, published_openly, .. } = self.exposure()?;
        self.store.put(records::WAS_DISCREET, &discreet)?;
        Ok(self.store.put(records::PUBLISHED_OPENLY, &(published_openly || !discreet))?)
    }

    /// Whether the switch may have been turned on after the last publication.
    pub(super) fn has_become_discreet(&self) -> Result<bool, Error> {
        let Exposure { discreet, published_openly, .. } = self.exposure()?;
        Ok(discreet && !self.store.get(records::WAS_DISCREET)?.unwrap_or(!published_openly))
    }

    /// Whether other nodes may hold a summary of this pseudonym that has not expired.
    #[operation]
    pub(crate) fn may_be_listed(&self) -> Result<bool, Error> {
        let is_shared = self.store.get(records::SHARED_UNTIL)?.is_none_or(|until| now() < until);
        Ok(now() < self.stored_series()?.until
            || (now() < self.store.published()?.greatest_expiry
                && (is_shared || self.store.restored()?.is_some())))
    }
}

pub(super) fn not_discreet(what: &str) -> Error {
    let hint = "leave that option out, or turn the switch off: `knack profile --discreet no`";
    Error::new(Exit::Refused, format!("a discreet profile {what}"), hint).with_code(Code::NOT_DISCREET)
}
