//! Results of format 1: a credential of the sponsor about itself, among the awards. Its id was that of today's statement, so the
//! members' agreements still hold.

use crate::{credential::Credential, team::TeamResult};

/// The result that a credential carries; `None` for an award.
pub(crate) fn result_in(credential: &Credential) -> Option<serde_json::Result<TeamResult>> {
    let stated = credential.statements().get("credentialSubject")?.get("teamResult")?;
    Some(serde_json::from_value(stated.clone()))
}
