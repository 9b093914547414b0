//! An award after it was issued: its member publishes it, and its sponsor can revoke it.

use std::time::Duration;

use super::Team;
use crate::api::{Code, Error, Exit, publication::AddIssuer, wallet::ListUncopied};

/// The pauses, in seconds, before each attempt to fetch an award's copies. Copies that arrive later are added then.
const COPY_PAUSES: [u64; 3] = [0, 1, 2];

#[doc(hidden)]
#[knackmesh_macros::boxed]
impl Team<'_> {
    /// Adds the owner's awards to her published profile, as proofs. Returns false if she must review her profile first.
    pub async fn publish_awards(&self, contract: &str) -> Result<bool, Error> {
        let (report, wallet, mut awards) = (self.status(contract).await?, self.client.wallet(), Vec::new());
        for id in &report.awarded {
            awards.extend(wallet.kept(&id.to_string()).await?);
        }
        if awards.is_empty() || self.client.privacy().is_discreet().await? {
            return Ok(false);
        }
        self.client.call(AddIssuer(report.sponsor.clone())).await?;
        for pause in COPY_PAUSES {
            let uncopied = self.client.call(ListUncopied {}).await?;
            if !uncopied.iter().any(|one| report.awarded.contains(&one.id)) {
                break;
            }
            tokio::time::sleep(Duration::from_secs(pause)).await;
            wallet.fetch_copies().await?;
        }
        self.refresh_own().await?;
        self.client.publication().add_certificates(&awards).await
    }

    /// Revokes an award of this contract, and no other credential: a workspace's recruiters may do only that.
    pub async fn revoke_award(&self, contract: &str, award: &str) -> Result<(), Error> {
        let details = self.details(self.status(contract).await?).await?;
        if details.completion.awards.iter().all(|one| one.id != award) {
            let error = Error::new(Exit::Refused, "the project has no such award", "reload the page");
            return Err(error.with_code(Code::CONTRACT_STEP_REFUSED));
        }
        self.client.issuer().revoke(award, None).await?;
        // What the hub does not get now, the node delivers later.
        self.client.shares().deliver().await;
        Ok(())
    }
}
