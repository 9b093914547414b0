//! Pickups at their holder: the codes that were pasted, and the signed request for each.

use knackmesh_protocol::{
    credential::Credential,
    id::Id,
    limits::COLLECTIONS_MAX,
    pickup::{CodeError, CollectionCode},
};

use crate::{
    api::{
        Code, Error, Exit,
        issuer::pickup::{KeptCollection, SetCollection},
        method::not_understood,
    },
    open_home::OpenHome,
    store::{StoreError, records},
};

#[knackmesh_macros::operations]
impl OpenHome {
    #[operation(name = ListCollections)]
    pub(crate) fn collections(&self) -> Result<Vec<KeptCollection>, Error> {
        let Some(text) = self.store.get(records::COLLECTIONS)? else { return Ok(Vec::new()) };
        Ok(serde_json::from_str(&text).map_err(|_| StoreError::Entry("settings"))?)
    }

    /// Makes room by forgetting the oldest one that no longer waits.
    #[operation]
    pub(crate) fn set_collection(&self, params: SetCollection) -> Result<(), Error> {
        let mut all = self.collections()?;
        all.retain(|kept| kept.collection.id != params.id);
        if all.len() >= COLLECTIONS_MAX && params.kept.is_some() {
            let ended = all.iter().position(|kept| kept.code.is_none()).ok_or_else(|| {
                let message = format!("{COLLECTIONS_MAX} codes already wait for their issuers");
                Error::new(Exit::Refused, message, "remove some in the web UI, under /collect")
                    .with_code(Code::COLLECTIONS_FULL)
            })?;
            all.remove(ended);
        }
        all.extend(params.kept);
        Ok(self.store.put(records::COLLECTIONS, &serde_json::to_string(&all).map_err(not_understood)?)?)
    }

    /// Records that a hub has taken the claim for a waiting code.
    ///
    /// Nothing happens if the code was collected or forgotten meanwhile.
    #[operation]
    pub(crate) fn note_collection_at_hub(&self, id: &str) -> Result<(), Error> {
        let mut all = self.collections()?;
        for kept in all.iter_mut().filter(|kept| kept.collection.id == id && kept.code.is_some()) {
            kept.collection.at_hub = true;
        }
        Ok(self.store.put(records::COLLECTIONS, &serde_json::to_string(&all).map_err(not_understood)?)?)
    }

    /// Has the collection of the credential `old` name its new version.
    pub(crate) fn move_collection(&self, old: Id, new: &Credential) -> Result<(), Error> {
        let mut all = self.collections()?;
        for kept in all.iter_mut().filter(|kept| kept.collection.credential == Some(old.to_string())) {
            (kept.collection.credential, kept.collection.achievement) =
                (Some(new.id().to_string()), new.name());
        }
        Ok(self.store.put(records::COLLECTIONS, &serde_json::to_string(&all).map_err(not_understood)?)?)
    }
}

pub fn find_code(text: &str) -> Result<CollectionCode, Error> {
    CollectionCode::find(text).map_err(|e| {
        let code = if e == CodeError::Several { Code::COLLECTION_SEVERAL } else { Code::COLLECTION_INVALID };
        Error::new(Exit::Usage, e.to_string(), "paste one whole code, or the e-mail that it came in")
            .with_code(code)
    })
}
