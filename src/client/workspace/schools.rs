//! Workspaces that issue certificates while their hub lists them as employers. Only the operator makes one a school.

use knackmesh_protocol::{hub::moderation::OrganisationRecord, key::Did};

use super::{Hosted, Hosting, Workspace};
use crate::api::{
    Error,
    workspace::{ListHostedEmployers, SetSchoolRequest},
};

#[knackmesh_macros::boxed]
impl Hosting<'_> {
    /// The confirmed employers that want to be listed as schools.
    pub async fn school_requests(&self) -> Result<Vec<(Hosted, OrganisationRecord)>, Error> {
        let mut employers = self.client.call(ListHostedEmployers {}).await?;
        employers.retain(|(hosted, _)| hosted.asks_as_school);
        Ok(employers)
    }

    pub async fn dismiss_school_request(&self, did: &Did) -> Result<(), Error> {
        for (hosted, record) in self.school_requests().await? {
            if record.did == *did {
                self.client.call(SetSchoolRequest { id: hosted.id, asks: false }).await?;
            }
        }
        Ok(())
    }
}

#[knackmesh_macros::boxed]
impl Workspace<'_> {
    /// Whether it has asked to be listed as a school; `None` unless its host lists it as an employer only.
    pub async fn school_request(&self) -> Result<Option<bool>, Error> {
        let Some(tenancy) = &self.client.tenancy else { return Ok(None) };
        let employers = tenancy.hub().call(ListHostedEmployers {}).await?;
        Ok(employers
            .iter()
            .find(|(one, _)| one.id == tenancy.workspace_id())
            .map(|(one, _)| one.asks_as_school))
    }

    pub async fn request_school_listing(&self) -> Result<(), Error> {
        let Some(tenancy) = &self.client.tenancy else { return Ok(()) };
        tenancy.hub().call(SetSchoolRequest { id: tenancy.workspace_id().to_owned(), asks: true }).await?;
        self.record("school-requested", None, Vec::new()).await;
        Ok(())
    }
}
