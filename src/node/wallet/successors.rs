//! The credentials whose issuer has replaced its key, and where their holder gets them again.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    hub::{
        HubAddress,
        succession::{Succession, latest},
    },
    id::{Id, NodeId},
    key::Did,
};

use crate::{
    api::{Error, publication::proofs::Source},
    open_home::OpenHome,
};

impl OpenHome {
    /// By credential, its issuer's last replacement. Of a large wallet, only what was collected or copied is read.
    pub(super) fn successors(&self) -> Result<BTreeMap<Id, Succession>, Error> {
        let ids = match self.has_large_wallet()? {
            true => self.fetched_copies()?.into_keys().collect(),
            false => self.store.credential_ids_about(&self.identity.root.did())?,
        };
        let all = if ids.is_empty() { Vec::new() } else { self.successions()? };
        let mut found = BTreeMap::new();
        if all.is_empty() {
            return Ok(found);
        }
        let (own, fetched) =
            (Vec::from_iter(self.used_hubs()?.into_iter().map(|one| one.hub)), self.fetched_copies()?);
        for id in ids {
            let source = fetched.get(&id).and_then(|one| one.source.as_ref());
            let named = source.map_or(&[][..], |source| &source.hubs[..]);
            let last = self
                .parsed(&id)?
                .and_then(|credential| credible(&all, credential.issuer_did()?, &own, named));
            found.extend(last.map(|last| (id, last)));
        }
        Ok(found)
    }
}

/// The end of one hub's chain: the hub that the collection code `named`, or her `own`. If the code named none, also the only
/// hub that states one. No hub confirms a stolen key, so any partner could claim it.
fn credible(
    all: &[Succession],
    issuer: &Did,
    own: &[HubAddress],
    named: &[HubAddress],
) -> Option<Succession> {
    let claimants = BTreeSet::from_iter(all.iter().filter(|one| one.old == *issuer).map(|one| one.hub));
    let known = named.iter().chain(own).filter_map(|hub| hub.node.key()).find(|hub| claimants.contains(hub));
    let hub = known.or(claimants.first().copied().filter(|_| named.is_empty() && claimants.len() == 1))?;
    latest(&Vec::from_iter(all.iter().filter(|one| one.hub == hub).cloned()), issuer).cloned()
}

/// The successor's node at the hub that names it. The `earlier` source may have that hub's addresses.
pub(super) fn source_of(succession: &Succession, earlier: Option<Source>) -> Source {
    let hub = NodeId::of(&succession.hub);
    let known = earlier.into_iter().flat_map(|source| source.hubs).find(|known| known.node == hub);
    let hubs = vec![known.unwrap_or_else(|| HubAddress::of(hub))];
    Source { node: NodeId::of(&succession.node), addresses: Vec::new(), hubs }
}

#[cfg(test)]
mod tests {
    use knackmesh_protocol::key::SecretKey;

    use super::*;

    #[test]
    fn a_partner_cannot_take_over_the_chain_of_another_hub() {
        let key = |seed: u8| SecretKey::from_seed([seed; 32]).public();
        let all = [(20, 1, 8), (20, 2, 9), (10, 2, 3), (10, 1, 2)].map(|(hub, old, new)| {
            let mut one = Succession::new(key(old).did(), key(new).did(), key(new), String::new(), false);
            one.hub = key(hub);
            one
        });
        let (honest, old) = ([HubAddress::of(NodeId::of(&key(10)))], key(1).did());
        assert_eq!(credible(&all, &old, &[], &honest).as_ref(), Some(&all[2]));
        assert_eq!(credible(&all, &old, &honest, &[]).as_ref(), Some(&all[2]));
        assert_eq!(credible(&all[1..], &old, &[], &[]).as_ref(), Some(&all[2]));
        assert_eq!(credible(&all, &old, &[], &[]), None);
        assert_eq!(credible(&all[..2], &old, &[], &honest), None);
    }
}
