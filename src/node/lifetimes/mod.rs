//! The ends that a home's own records state, and the record of warnings.

pub mod api;

use std::collections::BTreeSet;

use knackmesh_protocol::{id::Id, text::shown, time::Timestamp};

use crate::{
    api::{
        Error,
        lifetimes::{Ending, Kind},
    },
    clock::now,
    open_home::OpenHome,
    store::records,
    system::is_browser,
};

#[knackmesh_macros::operations]
impl OpenHome {
    /// The ends that the home's own records state, however distant.
    #[operation(name = ListEndings)]
    pub(crate) fn own_endings(&self) -> Result<Vec<Ending>, Error> {
        let mut all = self.status_endings()?;
        for one in self.store.shares().portfolios(now())? {
            if one.site.is_some() && one.text.is_some() {
                all.push(Ending::new(Kind::Portfolio, one.id().short(), "", one.until));
            }
        }
        if self.has_staff_consents()? {
            all.extend(self.staff_consent_endings()?);
        }
        if is_browser() {
            return Ok(all);
        }
        for own in self.own_notices()?.notices {
            let content = own.notice.body().content();
            let kind = if content.is_role() { Kind::Job } else { Kind::Course };
            if let Some((last_day, at)) = own.details().closes.zip(own.details().end()) {
                all.push(Ending { last_day, ..Ending::new(kind, own.key(), shown(content.title()), at) });
            }
        }
        all.extend(self.contract_endings()?);
        for one in self.expiring()? {
            all.push(Ending {
                person: one.name,
                last_day: knackmesh_protocol::retention::day(one.until),
                ..Ending::new(Kind::Retention, one.inquiry, one.role, one.until)
            });
        }
        for (site, at) in self.stale_lists()? {
            all.push(Ending::new(Kind::StatusList, &site, &site, at));
        }
        let link = self.store.shares().check_links_after(now(), 1)?.pop();
        all.extend(link.map(|first| Ending::new(Kind::CheckLink, "", "", first.until)));
        all.extend(self.roll_lapses()?.into_iter().map(|(at, _)| Ending::new(Kind::Roll, "", "", at)));
        all.extend(self.linkage()?.map(|(domain, at)| Ending::new(Kind::Linkage, "", domain, at)));
        Ok(all)
    }

    fn linkage(&self) -> Result<Option<(String, Timestamp)>, Error> {
        Ok(self.store.get(records::LINKAGE)?)
    }

    /// Records the domain that has the home's verification file, and the file's expiry.
    #[operation(Computer, Internal)]
    pub(crate) fn set_linkage(&self, found: Option<(String, Timestamp)>) -> Result<(), Error> {
        if found != self.linkage()? {
            found.map_or_else(
                || self.store.remove(records::LINKAGE),
                |found| self.store.set_muted(records::LINKAGE, &found),
            )?;
        }
        Ok(())
    }

    /// The digests of the warnings that were sent about what has not ended yet.
    #[operation(name = GetWarned, Computer, Internal)]
    pub(crate) fn warned(&self) -> Result<BTreeSet<Id>, Error> {
        Ok(self.store.get(records::WARNED)?.unwrap_or_default())
    }

    #[operation(Computer, Internal)]
    pub(crate) fn set_warned(&self, digests: &BTreeSet<Id>) -> Result<(), Error> {
        Ok(self.store.set_muted(records::WARNED, digests)?)
    }
}
