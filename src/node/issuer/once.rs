//! Documents that are signed once under a name.

use knackmesh_protocol::{credential::open_badge::nonce_once, wire};

use crate::{
    api::{Error, SignOrder, issuer::once::NamedCredential},
    open_home::OpenHome,
};

#[knackmesh_macros::operations]
impl OpenHome {
    /// One answer for each name, in order.
    #[operation(Computer)]
    pub(crate) fn find_signed(&self, names: &[String]) -> Result<Vec<NamedCredential>, Error> {
        names.iter().map(|name| self.signed_as(name)).collect()
    }

    /// Signs the document with the name's `id`, unless that was done before, and returns the credential.
    #[operation(Computer)]
    pub(crate) fn sign_once(&mut self, name: String, mut order: SignOrder) -> Result<String, Error> {
        let NamedCredential { id, text } = self.signed_as(&name)?;
        order.document.insert("id".into(), id.into());
        text.map_or_else(|| self.sign_document(order, true), Ok)
    }

    fn signed_as(&self, name: &str) -> Result<NamedCredential, Error> {
        let mut bytes = nonce_once(self.first_root(), name);
        // A UUID of version 8, whose bits an application chooses (RFC 9562, 5.8).
        (bytes[6], bytes[8]) = ((bytes[6] & 0x0f) | 0x80, (bytes[8] & 0x3f) | 0x80);
        let groups = [0..4, 4..6, 6..8, 8..10, 10..16].map(|group| wire::hex(&bytes[group]));
        let id = format!("urn:uuid:{}", groups.join("-"));
        Ok(NamedCredential { text: self.store.issued.get(&id)?.and_then(|record| record.text), id })
    }
}
