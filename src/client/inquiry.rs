//! Inquiries between a searcher and a candidate, and their messages.

use super::Client;

/// Inquiries between a searcher and a candidate, and their messages.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Inquiries<'a> {
    pub(super) client: &'a Client,
}
