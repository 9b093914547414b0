//! The issuer's transparency log, and witnessing the logs of others.

use super::Client;

/// The issuer's transparency log, and witnessing the logs of others.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Tlog<'a> {
    pub(super) client: &'a Client,
}
