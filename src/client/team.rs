//! Team contracts.

pub(crate) mod proposal;

use super::Client;

/// Team contracts.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Team<'a> {
    pub(super) client: &'a Client,
}
