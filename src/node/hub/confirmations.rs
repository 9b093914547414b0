//! The stored confirmations of a hub, and the badge issuers that a home accepts.

use knackmesh_protocol::{id::Id, limits::BADGE_ISSUERS_MAX, text::shown};

use crate::{
    api::{
        Error, Exit,
        hub::confirmations::{BadgeIssuer, Confirmation},
    },
    open_home::OpenHome,
    store::records::{self, Key, Prefix},
};

const ISSUERS: Key<Vec<BadgeIssuer>> = records::BADGE_ISSUERS.of();
const CONFIRMATIONS: Prefix<Confirmation> = records::CONFIRMATIONS.of();

#[knackmesh_macros::operations]
impl OpenHome {
    #[operation(name = ListBadgeIssuers, Computer)]
    pub(crate) fn badge_issuers(&self) -> Result<Vec<BadgeIssuer>, Error> {
        Ok(self.store.get(ISSUERS)?.unwrap_or_default())
    }

    /// Without a name, the issuer is removed.
    #[operation(Computer, role = Owner)]
    pub(crate) fn set_badge_issuer(&self, id: String, name: Option<String>) -> Result<(), Error> {
        let mut all = self.badge_issuers()?;
        all.retain(|one| one.id != id);
        all.extend(name.map(|name| BadgeIssuer { id, name: shown(&name) }));
        if all.len() > BADGE_ISSUERS_MAX {
            let message = format!("a home accepts at most {BADGE_ISSUERS_MAX} badge issuers");
            return Err(Error::new(Exit::Refused, message, "remove one: `knack trust remove URL`"));
        }
        Ok(self.store.put(ISSUERS, &all)?)
    }

    /// All, or those of one licence number.
    #[operation(name = ListConfirmations, Computer, role = Issuer)]
    pub(crate) fn confirmations(&self, number: Option<Id>) -> Result<Vec<Confirmation>, Error> {
        let all = self.store.settings_under(CONFIRMATIONS)?.into_iter().map(|(_, one)| one);
        Ok(all.filter(|one| number.is_none() || one.number == number).collect())
    }

    /// Without `kept`, it is deleted.
    #[operation(Computer, role = Issuer)]
    pub(crate) fn set_confirmation(&self, pickup: u64, kept: Option<Confirmation>) -> Result<(), Error> {
        let row = CONFIRMATIONS.at(pickup);
        Ok(kept.map_or_else(|| self.store.remove(&row), |kept| self.store.put(&row, &kept))?)
    }
}
