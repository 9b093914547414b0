//! What a home knows for signing a series: its state, and the keys of its proofs.

use knackmesh_protocol::{key::SigningKey, published::PublishedProof, summary::Content};

use crate::{
    api::{Error, hub::series::SeriesState},
    open_home::OpenHome,
    store::{
        StoreError,
        records::{self, Key},
    },
};

const STATE: Key<SeriesState> = records::SERIES.of();

impl OpenHome {
    pub(crate) fn stored_series(&self) -> Result<SeriesState, StoreError> {
        Ok(self.store.get(STATE)?.unwrap_or_default())
    }

    pub(crate) fn put_series(&self, state: &SeriesState) -> Result<(), StoreError> {
        self.store.put(STATE, state)
    }

    /// The keys that the proofs of a content may be bound to.
    pub(crate) fn proof_keys(&self, content: &Content) -> Result<Vec<SigningKey>, Error> {
        let root = &self.identity.root;
        let mut keys = vec![SigningKey::from(root.clone())];
        for holder in proofs(content).filter_map(|proof| proof.holder()) {
            let index = self.single_use_index(&holder.did())?;
            keys.extend(index.map(|index| SigningKey::from(root.single_use(index))));
        }
        if !content.proofs().is_empty() {
            let holders: Vec<_> = proofs(content).filter_map(|proof| proof.holder()).collect();
            let fetched = self.fetched_copies()?.into_iter().map(|(id, fetched)| self.copy_key(id, &fetched));
            keys.extend(fetched.filter(|key| holders.contains(&key.public())).map(SigningKey::from));
        }
        Ok(keys)
    }
}

fn proofs(content: &Content) -> impl Iterator<Item = PublishedProof> + '_ {
    content.proofs().iter().filter_map(|text| PublishedProof::parse(text).ok())
}
