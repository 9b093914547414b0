//! The owner's credentials whose status list at a hub is not fresh.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    credential::{Check, Credential, status::hosted_at},
    text::shown,
};

use crate::{
    api::{
        Error,
        lifetimes::{Ending, Kind},
    },
    open_home::OpenHome,
    search::proofs::safe_needs,
    verify::status_urls,
};

#[knackmesh_macros::operations]
impl OpenHome {
    /// The owner's credentials whose status at a hub is not fresh: the id, the text, and whether the hub or the issuer is one that she has chosen.
    ///
    /// One credential for each set of lists.
    #[operation(name = ListStaleCredentials, role = Anyone)]
    pub(crate) async fn stale_credentials(&mut self) -> Result<Vec<(String, String, bool)>, Error> {
        let (hubs, mut seen) = (self.hub_urls()?, BTreeSet::new());
        if hubs.is_empty() && self.has_large_wallet()? {
            return Ok(Vec::new());
        }
        let mut all: Vec<Credential> = self.own_and_copies()?.into_iter().map(|(_, one)| one).collect();
        all.retain(|one| {
            let urls = status_urls(one);
            !urls.is_empty() && urls.iter().all(|url| hosted_at(url).is_some()) && seen.insert(urls)
        });
        self.recall(&all).await?;
        let (verifier, vouching) = (self.verifier(), self.vouching());
        let own = self.identity.root.did();
        let row = |one: &Credential| {
            (
                one.id().to_string(),
                one.text().to_owned(),
                one.subject() == Some(&own) || !safe_needs(one, &verifier, &hubs, &vouching).is_empty(),
            )
        };
        Ok(all.iter().filter(|one| one.status_checks(&verifier).fresh != Check::Pass).map(row).collect())
    }

    /// When the published claims of each issuer stop verifying, if they rest on a dated status.
    pub(crate) fn status_endings(&self) -> Result<Vec<Ending>, Error> {
        let openings = self.store.published()?.publication.into_iter().flat_map(|one| one.openings);
        let mut endings = BTreeMap::new();
        for id in BTreeSet::from_iter(openings.map(|one| one.credential)) {
            if let Some(credential) = self.parsed(&id)?
                && let Some((_, until)) = credential.dated_status(&self.verifier())
                && let Some(issuer) = credential.issuer_did()
            {
                let name = shown(&credential.issuer_name().unwrap_or_else(|| issuer.to_string()));
                endings.insert(issuer.clone(), Ending::new(Kind::DatedStatus, issuer, name, until));
            }
        }
        Ok(endings.into_values().collect())
    }
}
