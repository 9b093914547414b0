//! The methods that an open home answers by itself: one call, one transaction, no network and no index.
//!
//! Each feature has a module of its noun, with methods on `OpenHome`.

use knackmesh_protocol::id::Id;

use crate::home::HomeError;
#[allow(unused_imports)]
pub(crate) use crate::open_home::{self, OpenHome, knowledge};
pub use crate::{
    admin, events, hiring, hub, inquiry, issuer, jobs, key_replacement, lifetimes, names, openid4vp, place,
    privacy, profiles, publication, search, share, table, team, tlog, trust, wallet, workforce, workspace,
};

/// Sixteen random bytes, for the id of a credential.
///
/// # Errors
/// When the system gives none.
pub fn random_id() -> Result<[u8; 16], HomeError> {
    let mut bytes = [0; 16];
    crate::system::random::fill(&mut bytes).map_err(HomeError::Random)?;
    Ok(bytes)
}

/// A credential's id in short, for messages.
pub(crate) fn short(id: Id) -> String {
    id.short()
}
