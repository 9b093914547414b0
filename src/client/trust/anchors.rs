//! X.509 trust anchors.

use knackmesh_protocol::{
    credential::TrustList,
    x509::{Certificate, Name, TrustAnchor},
};

use super::Trust;
use crate::{
    api::{
        Error, Exit,
        trust::anchors::{AnchorRow, Anchors},
    },
    verify::listed,
    wallet::File,
};

#[knackmesh_macros::boxed]
impl Trust<'_> {
    /// The home's anchors; none where the node predates them.
    pub async fn anchors(&self) -> Result<Vec<AnchorRow>, Error> {
        self.client.call(Anchors::List).await
    }

    /// Trusts every certificate in `file`, and recognises `subjects` or any subject under each.
    pub async fn add_anchors(
        &self,
        file: &File,
        subjects: &[Name],
        any_subject: bool,
    ) -> Result<Vec<AnchorRow>, Error> {
        // Editors save PEM in UTF-16 too.
        let decoded = || Certificate::all_in(file.text().ok()?.as_bytes()).ok();
        let certificates = Certificate::all_in(&file.bytes).or_else(|e| decoded().ok_or(e)).map_err(|e| {
            let hint = match file.name.to_lowercase().rsplit_once('.') {
                Some((_, "p7b" | "p7c")) => {
                    "convert PKCS #7 first: `openssl pkcs7 -print_certs -in FILE -out authority.pem`, with `-inform DER` if it is binary"
                }
                _ => "name the certificate authority's certificate, such as a .pem, .crt or .cer file",
            };
            Error::new(Exit::Usage, format!("{}: {e}", file.name), hint)
        })?;
        let row = |certificate| {
            let mut anchor = TrustAnchor::new(certificate);
            (anchor.subjects, anchor.any_subject) = (subjects.to_vec(), any_subject);
            AnchorRow::new(&anchor)
        };
        self.client.call(Anchors::Add(certificates.into_iter().map(row).collect())).await
    }

    /// Stops trusting the anchor with this fingerprint.
    pub async fn remove_anchor(&self, fingerprint: String) -> Result<Vec<AnchorRow>, Error> {
        self.client.call(Anchors::Remove(fingerprint)).await
    }

    /// The home's trust list with its anchors, as a verifier needs it.
    #[doc(hidden)]
    pub async fn verifier_list(&self) -> Result<TrustList, Error> {
        Ok(listed(self.list().await?.entries)?.with_anchors(AnchorRow::anchors(&self.anchors().await?)?))
    }
}
