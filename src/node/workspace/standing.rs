//! What a hub's directory says of a workspace.

use knackmesh_protocol::hub::{
    directory::Kind,
    moderation::{OrganisationRecord, Status},
};

use crate::{
    api::{
        Error,
        workspace::{Hosted, MailStanding},
    },
    open_home::OpenHome,
    store::records,
};

#[knackmesh_macros::operations]
impl OpenHome {
    /// The workspaces that are confirmed as employers, and whose certificates the hub does not recognise.
    #[operation(name = ListHostedEmployers, Computer)]
    pub(crate) fn hosted_employers(&self) -> Result<Vec<(Hosted, OrganisationRecord)>, Error> {
        let (hub, table) = (self.hub_rules(), self.store.mailboxes());
        let (trusted, mut employers) = (self.store.get(records::TRUST)?.unwrap_or_default(), Vec::new());
        for hosted in self.hosted_workspaces()?.into_values().filter(|one| !one.is_closed) {
            if let Some(record) = hub.organisation_of_node(&table, &hosted.node)?
                && (record.status, record.kind) == (Status::Confirmed, Kind::Employer)
                && trusted.get(&record.did).is_none()
            {
                employers.push((hosted, record));
            }
        }
        Ok(employers)
    }

    /// Until the directory lists it, a workspace has the name under which it was opened.
    #[operation(name = GetMailStanding, Computer, Internal)]
    pub(crate) fn mail_standing(&self, id: &str) -> Result<(String, MailStanding), Error> {
        let Some(hosted) = self.hosted_workspaces()?.remove(id).filter(|hosted| !hosted.is_closed) else {
            return Ok((String::new(), MailStanding::Barred));
        };
        let record = self.hub_rules().organisation_of_node(&self.store.mailboxes(), &hosted.node)?;
        let standing = match record.as_ref().map(|record| &record.status) {
            _ if hosted.is_association => MailStanding::Owner,
            _ if record.as_ref().is_some_and(|record| record.is_stopped()) => MailStanding::Barred,
            Some(Status::Confirmed) => MailStanding::Confirmed,
            _ => MailStanding::Unconfirmed,
        };
        let listed = record.map(|record| record.name).filter(|name| !name.is_empty());
        Ok((listed.unwrap_or(hosted.name), standing))
    }
}
