//! A hub's public index as its workspaces read it, in the same process. Profiles for employers they ask for by orders.

use knackmesh_protocol::{id::Id, key::PublicKey, query::Query, signed::Signed, summary::Summary};

use crate::store::StoreError;

/// Access for one search, which the hub has admitted and charged.
pub(crate) struct SharedIndex {
    pub reader: Box<dyn IndexReader>,
    /// Changes with the public summaries and with the profiles that the workspace may read, and not with a restart.
    /// `None` unless the hub holds everybody.
    pub version: Option<Id>,
}

/// The hub verified these summaries when they arrived.
pub(crate) trait IndexReader: Send + Sync {
    /// The best by their stated claims.
    fn best(&self, query: &Query, limit: usize) -> Vec<PublicKey>;
    /// The id of a view's summary, if the hub's clients may see it.
    fn id(&self, view: &PublicKey) -> Result<Option<Id>, StoreError>;
    fn summary(&self, view: &PublicKey) -> Option<Signed<Summary>>;
}
