//! Publishing and withdrawing the holder's summary, and the records of consent.

use super::Client;

/// Publishing and withdrawing the holder's summary, and the records of consent.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Publication<'a> {
    pub(super) client: &'a Client,
}
