//! Moving published claims to another version of their credential.

use super::{Content, Month, Opening, Salt, SummaryError};
use crate::{credential::Credential, id::Id, key::SecretKey};

impl Content {
    /// Has the claims and `openings` of the credential `old` commit to `new`, and removes their proofs.
    ///
    /// # Errors
    /// As [`Content::with_proofs`].
    pub fn with_version(
        mut self,
        openings: &mut [Opening],
        old: Id,
        new: &Credential,
        view: &SecretKey,
    ) -> Result<Content, SummaryError> {
        let salt = Salt::of(view, new.id());
        for opening in openings.iter_mut().filter(|opening| opening.credential == old) {
            opening.credential = new.id();
            if opening.is_committed() {
                opening.salt = salt;
            }
            if let Some(claim) = self.claims.iter_mut().find(|claim| claim.skill == opening.skill)
                && let Some(backing) = &mut claim.backing
            {
                if let Some(issuer) = new.issuer_did() {
                    backing.issuer.clone_from(issuer);
                }
                backing.awarded = Month::of_award(new);
                backing.commitment = salt.commit(new.id());
                claim.proof = None;
            }
        }
        let proofs = self.proofs_of(&Vec::from_iter(self.claims()));
        self.with_proofs(proofs)
    }
}
