//! Job and course postings, and how the holder fits them.

pub(crate) mod adverts;
pub(crate) mod catalogue;
pub(crate) mod courses;
pub(crate) mod inputs;
pub(crate) mod money;
pub(crate) mod offer_drafts;
pub(crate) mod offers;
pub(crate) mod postings;
pub(crate) mod report;
pub(crate) mod roles;

use knackmesh_protocol::growth::Holding;

use super::Client;
use crate::api::{Error, Reply, Request};

/// Job and course postings, and how the holder fits them.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Jobs<'a> {
    pub(super) client: &'a Client,
}

impl Jobs<'_> {
    /// Every claim of the holder, published or not, and the credentials that back none.
    pub(crate) async fn holdings(&self) -> Result<(Vec<Holding>, Vec<String>), Error> {
        reply!(self, Request::Holdings, Reply::Holdings { holdings, left_out } => (holdings, left_out))
    }
}
