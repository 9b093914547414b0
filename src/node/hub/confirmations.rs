//! The stored confirmations of a hub, and the badge issuers that a home accepts.

use knackmesh_protocol::{id::Id, limits::BADGE_ISSUERS_MAX, text::shown};

use crate::{
    api::{
        Error, Exit,
        hub::confirmations::{BadgeIssuer, Confirmation, SetBadgeIssuer, SetConfirmation},
    },
    service::OpenHome,
    store::records::{self, Key, Prefix},
};

const ISSUERS: Key<Vec<BadgeIssuer>> = records::BADGE_ISSUERS.of();
const CONFIRMATIONS: Prefix<Confirmation> = records::CONFIRMATIONS.of();

impl OpenHome {
    pub(crate) fn badge_issuers(&self) -> Result<Vec<BadgeIssuer>, Error> {
        Ok(self.store.get(ISSUERS)?.unwrap_or_default())
    }

    pub(crate) fn set_badge_issuer(&self, SetBadgeIssuer { id, name }: SetBadgeIssuer) -> Result<(), Error> {
        let mut all = self.badge_issuers()?;
        all.retain(|one| one.id != id);
        all.extend(name.map(|name| BadgeIssuer { id, name: shown(&name) }));
        if all.len() > BADGE_ISSUERS_MAX {
            let message = format!("a home accepts at most {BADGE_ISSUERS_MAX} badge issuers");
            return Err(Error::new(Exit::Refused, message, "remove one: `knack trust remove URL`"));
        }
        Ok(self.store.put(ISSUERS, &all)?)
    }

    pub(crate) fn confirmations(&self, number: Option<Id>) -> Result<Vec<Confirmation>, Error> {
        let all = self.store.settings_under(CONFIRMATIONS)?.into_iter().map(|(_, one)| one);
        Ok(all.filter(|one| number.is_none() || one.number == number).collect())
    }

    pub(crate) fn set_confirmation(
        &self,
        SetConfirmation { pickup, kept }: SetConfirmation,
    ) -> Result<(), Error> {
        let row = CONFIRMATIONS.at(pickup);
        Ok(kept.map_or_else(|| self.store.remove(&row), |kept| self.store.put(&row, &kept))?)
    }
}
