//! The methods that an open home answers by itself: one call, one transaction, no network and no index.
//!
//! Each feature has a module of its noun, with methods on `OpenHome`.

pub(crate) mod admin;
mod clock;
mod events;
pub mod hiring;
pub mod hub;
pub mod inquiry;
pub mod issuer;
pub mod jobs;
mod key_replacement;
pub(crate) mod knowledge;
mod lifetimes;
pub mod methods;
pub mod names;
pub(crate) mod open_home;
mod openid4vp;
pub(crate) mod place;
mod privacy;
pub mod profiles;
pub mod publication;
pub(crate) mod search;
mod share;
mod table;
pub(crate) mod team;
pub(crate) mod tlog;
pub(crate) mod trust;
pub(crate) mod wallet;
pub mod workforce;
pub(crate) mod workspace;

use knackmesh_protocol::id::Id;

pub(crate) use self::open_home::OpenHome;
use crate::home::HomeError;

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
