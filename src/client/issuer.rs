//! Issuing and revoking credentials.

pub(crate) mod awards;
pub(crate) mod evidence;
pub(crate) mod minting;

use knackmesh_protocol::credential::Format;

use super::Client;
use crate::api::{Error, IssueOrder, IssuedPage, PublishedList, Reply, Request, SignOrder, StatusListRow};

/// Issuing and revoking credentials.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Issuer<'a> {
    pub(super) client: &'a Client,
}

impl Issuer<'_> {
    /// Signs an achievement credential, and returns its text.
    pub(crate) async fn sign_badge(&self, order: IssueOrder) -> Result<String, Error> {
        reply!(self, Request::Issue(Box::new(order)), Reply::Issued(text) => text)
    }

    /// Signs any document of the data model, and returns its text.
    pub(crate) async fn sign(&self, order: SignOrder) -> Result<String, Error> {
        reply!(self, Request::Sign(order), Reply::Issued(text) => text)
    }

    /// One page of the register.
    pub(crate) async fn issued_page(&self, from: u64) -> Result<IssuedPage, Error> {
        reply!(self, Request::Issued { from }, Reply::IssuedList(page) => page)
    }

    /// Every status list, signed now.
    pub(crate) async fn status_lists(
        &self,
        format: Format,
        published: Vec<PublishedList>,
    ) -> Result<Vec<StatusListRow>, Error> {
        reply!(self, Request::StatusLists { format, published }, Reply::StatusLists(lists) => lists)
    }
}
