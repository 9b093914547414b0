//! Workforce surveys and maps.

pub(crate) mod maps;

use super::Client;

/// Workforce surveys and maps.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Workforce<'a> {
    pub(super) client: &'a Client,
}
