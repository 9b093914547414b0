//! The holder's credentials and profile.

use super::Client;
use crate::api::{
    CredentialRow, DisclosedRow, Error, ImportOrder, ImportedRow, ProfileOrder, ProfileReport, Reply,
    Request, ShowOrder, ShownRow,
};

/// The holder's credentials and profile.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Wallet<'a> {
    pub(super) client: &'a Client,
}

impl Wallet<'_> {
    /// Stores one credential.
    pub(crate) async fn store(&self, order: ImportOrder) -> Result<ImportedRow, Error> {
        reply!(self, Request::Import(order), Reply::Imported(row) => *row)
    }

    /// Changes the profile, and returns it. The default order changes nothing.
    pub async fn profile(&self, order: ProfileOrder) -> Result<ProfileReport, Error> {
        reply!(self, Request::Profile(order), Reply::Profile(profile) => profile)
    }

    /// Presents credentials to a verifier, and records that. Also returns those that were left out, each with the reason.
    pub(crate) async fn show(&self, order: ShowOrder) -> Result<(Vec<ShownRow>, Vec<String>), Error> {
        reply!(self, Request::Show(order), Reply::Shown { rows, left_out } => (rows, left_out))
    }

    /// One page of the stored credentials, or those with these ids.
    pub(crate) async fn credentials_page(
        &self,
        names: Vec<String>,
        skip: usize,
        most: Option<usize>,
    ) -> Result<Vec<CredentialRow>, Error> {
        reply!(self, Request::Credentials { names, skip, most }, Reply::Credentials(rows) => rows)
    }

    /// One page of their texts.
    pub(crate) async fn texts_page(&self, skip: usize, most: Option<usize>) -> Result<Vec<String>, Error> {
        reply!(self, Request::Texts { skip, most }, Reply::Texts(texts) => texts)
    }

    /// The newest records of presentations.
    pub async fn disclosures(&self, newest: usize) -> Result<Vec<DisclosedRow>, Error> {
        reply!(self, Request::Disclosures { newest }, Reply::Disclosures(rows) => rows)
    }
}
