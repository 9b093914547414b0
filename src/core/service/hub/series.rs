//! What a home knows for signing a series: its state, the keys of its proofs, and when its credentials expire.

use knackmesh_protocol::{
    credential::Credential,
    key::SigningKey,
    published::PublishedProof,
    summary::{Content, Opening},
    time::Timestamp,
};

use crate::{
    api::{Error, hub::series::SeriesState},
    service::OpenHome,
    store::StoreError,
};

const STATE: &str = "series";

impl OpenHome {
    pub(crate) fn stored_series(&self) -> Result<SeriesState, StoreError> {
        Ok(self.store.setting(STATE)?.unwrap_or_default())
    }

    pub(crate) fn put_series(&self, state: &SeriesState) -> Result<(), StoreError> {
        self.store.set(STATE, state)
    }

    /// The keys that the proofs of a content may be bound to.
    pub(crate) fn proof_keys(&self, content: &Content) -> Result<Vec<SigningKey>, Error> {
        let root = &self.identity.root;
        let mut keys = vec![SigningKey::from(root.clone())];
        for holder in proofs(content).filter_map(|proof| proof.holder()) {
            let index = self.single_use_index(&holder.did())?;
            keys.extend(index.map(|index| SigningKey::from(root.single_use(index))));
        }
        Ok(keys)
    }

    /// When the first credential behind a content expires, and what to call it.
    pub(crate) fn first_expiry(
        &self,
        content: &Content,
        openings: &[Opening],
    ) -> Result<Option<(Timestamp, String)>, Error> {
        let mut expiries = Vec::new();
        for opening in openings {
            let kept = self.store.credential(&opening.credential)?;
            let credential = kept.and_then(|kept| Credential::parse(&kept.text).ok());
            expiries.extend(credential.and_then(|one| Some((one.valid_until()?, one.title()))));
        }
        // A proof hides the name of its credential.
        let of_proof = |proof: PublishedProof| {
            let skill = self.vocabulary.display_name(&proof.skills().first()?.skill).into_owned();
            Some((proof.credential().valid_until()?, skill))
        };
        Ok(expiries.into_iter().chain(proofs(content).filter_map(of_proof)).min_by_key(|(at, _)| *at))
    }
}

fn proofs(content: &Content) -> impl Iterator<Item = PublishedProof> + '_ {
    content.proofs().iter().filter_map(|text| PublishedProof::parse(text).ok())
}
