//! New versions of credentials at their holder: whom to ask, swapping them in, and their name credentials.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    credential::{Check, Credential, copy},
    id::{Id, NodeId},
    limits::{NAME_CREDENTIAL_BYTES_MAX, PICKUP_CODE_TTL_MS, REISSUE_CREDENTIALS_MAX},
    reissue::{Held, Reissue, Update, are_versions, name_for, stated_name, succeeds},
    text::shown,
    time::Timestamp,
    wire,
};

use super::{copies::Fetched, successors::source_of};
use crate::{
    api::{
        Error,
        publication::proofs::Source,
        wallet::versions::{OwnName, VersionCheck, VersionChecks},
    },
    clock::now,
    open_home::OpenHome,
    store::{KeptCredential, StoreError},
};

/// How much more often a successor is asked, who may still be signing the register again.
const SUCCESSOR_FACTOR: u64 = 12;

impl Fetched {
    fn name_credential(&self) -> Option<Credential> {
        Credential::parse(self.name.as_ref()?).ok()
    }
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// The requests to issuers who have not answered within `age_ms`.
    ///
    /// One request for each issuer. No credential is read while none is due and no key was replaced.
    #[operation(name = ListVersionChecks)]
    pub(crate) fn version_checks(&self, age_ms: u64) -> Result<VersionChecks, Error> {
        let (mut all, successors) = (self.fetched_copies()?, self.successors()?);
        // A further profile does not know which of its credentials the main one collected.
        let has_copies = |one: &Fetched| one.texts.as_ref().is_some_and(|texts| !texts.is_empty());
        all.retain(|id, one| {
            one.topic.is_some() || successors.contains_key(id) || (self.home.is_profile() && has_copies(one))
        });
        let mut unasked = Vec::new();
        for (id, succession) in &successors {
            let fetched = all.entry(*id).or_default();
            let source = source_of(succession, fetched.source.clone());
            // The old node may have answered after the replacement.
            if fetched.source.as_ref().is_none_or(|last| last.node != source.node) {
                unasked.push(*id);
            }
            fetched.source = Some(source);
        }
        let at = now();
        let later = |id: &Id, checked: Option<Timestamp>| {
            let age_ms = match successors.get(id) {
                _ if unasked.contains(id) => 0,
                Some(one) if at.since_ms(one.at) < PICKUP_CODE_TTL_MS => age_ms / SUCCESSOR_FACTOR,
                _ => age_ms,
            };
            checked.filter(|last| *last <= at).map(|last| last.plus_ms(age_ms)).filter(|due| at < *due)
        };
        let next = all.iter().filter_map(|(id, one)| later(id, one.checked)).min();
        let mut due = Vec::new();
        if all.iter().all(|(id, one)| later(id, one.checked).is_some()) {
            return Ok(VersionChecks { due, next });
        }
        let (mut issuers, is_discreet) = (BTreeMap::new(), self.is_discreet()?);
        for (id, fetched) in all {
            let Some(original) = self.parsed(&id)? else { continue };
            let name = fetched.name_credential().and_then(|one| stated_name(&one).map(str::to_owned));
            let key = (!is_discreet).then(|| self.copy_key(id, &fetched).public());
            let reader = copy::issuer_key(&original, &self.knowledge.own().documents)
                .filter(|_| fetched.source.is_none());
            let by_did =
                reader.map(|key| Source { node: NodeId::of(&key), addresses: Vec::new(), hubs: Vec::new() });
            if let Some((source, held)) = fetched.source.or(by_did).zip(Held::of(&original, name, key)) {
                let (.., list) = issuers.entry(source.node.clone()).or_insert((source, reader, Vec::new()));
                list.push((held, fetched.checked));
            }
        }
        // The hub sees the topic, which must not be that of another profile.
        let secret = |bytes: Vec<u8>| {
            Id(blake3::derive_key(
                "knackmesh/1 reissue",
                &[&self.identity.view.seed()[..], &bytes[..]].concat(),
            ))
        };
        for (source, reader, list) in issuers.into_values() {
            for (part, some) in list.chunks(REISSUE_CREDENTIALS_MAX).enumerate() {
                let (held, checked): (Vec<Held>, Vec<Option<Timestamp>>) = some.iter().cloned().unzip();
                if held.iter().zip(&checked).any(|(one, at)| later(&one.version, *at).is_none()) {
                    let times = checked.iter().flatten().flat_map(|at| at.unix_ms().to_be_bytes());
                    let request = Reissue::new(held, secret(times.collect()));
                    let topic = secret(wire::encode(&(&source.node, part)));
                    due.push(VersionCheck { topic, source: source.clone(), reader, request });
                }
            }
        }
        Ok(VersionChecks { due, next })
    }

    /// Keeps an answer, and says whether a credential was replaced.
    ///
    /// Keeps only what the credential's issuer, or else its successor, has signed about the owner.
    #[operation]
    pub(crate) async fn keep_updates(
        &mut self,
        from: NodeId,
        request: Reissue,
        updates: Vec<Update>,
    ) -> Result<bool, Error> {
        let (mut updates, mut has_replaced) = (updates.into_iter(), false);
        let successors = self.successors()?;
        for held in request.held {
            let update = updates.next().unwrap_or_default();
            let Some(mut current) = self.parsed(&held.version)? else { continue };
            self.recall(std::slice::from_ref(&current)).await?;
            let succession = successors.get(&held.version);
            let is_next = |new: &Credential| match succession {
                Some(one) => succeeds(new, &current, &one.new),
                None => new.id() != current.id() && are_versions(new, &current),
            };
            if let Some(new) = self.authentic(update.credential).filter(is_next) {
                self.replace_credential(&current, &new)?;
                if let Some((one, old)) = succession.zip(current.issuer_did()) {
                    self.inherit_proof_choice(old, &one.new)?;
                }
                if !update.copies.is_empty() {
                    self.keep_copies(new.id(), update.copies).await?;
                }
                (current, has_replaced) = (new, true);
            }
            let name = self.authentic(update.name.filter(|text| text.len() <= NAME_CREDENTIAL_BYTES_MAX));
            let name = name.filter(|one| name_for(one, &current).is_some()).map(|one| one.text().to_owned());
            self.change_copies(current.id(), |fetched| {
                fetched.name = name.or(fetched.name.take());
                fetched.checked = Some(now());
                if let Some(one) =
                    succession.filter(|one| current.id() != held.version || from.key() == Some(one.node))
                {
                    fetched.source = Some(source_of(one, fetched.source.take()));
                }
            })?;
        }
        Ok(has_replaced)
    }

    fn authentic(&self, text: Option<String>) -> Option<Credential> {
        Credential::parse(&text?).ok().filter(|one| one.verify(&self.verifier()).untampered == Check::Pass)
    }

    fn replace_credential(&mut self, old: &Credential, new: &Credential) -> Result<(), Error> {
        let Fetched { topic, source, .. } = self.fetched_copies()?.remove(&old.id()).unwrap_or_default();
        self.move_claims(old, new)?;
        self.store.remove_credential(&old.id())?;
        self.change_copies(old.id(), |_| {})?;
        let kept = KeptCredential { text: new.text().to_owned(), imported: now(), badge: None, copy: None };
        self.store.put_credential(&new.id(), &kept)?;
        // The same topic gives the same key, which has a slot at the issuer already.
        self.change_copies(new.id(), |fetched| {
            (fetched.topic, fetched.source) = (topic.or(Some(old.id())), source.or(fetched.source.take()));
        })?;
        self.move_collection(old.id(), new)
    }

    /// The name credentials, by the ids of the credentials that they go with.
    pub(crate) fn name_credentials(&self) -> Result<BTreeMap<Id, Credential>, StoreError> {
        Ok(self
            .fetched_copies()?
            .into_iter()
            .filter_map(|(id, one)| Some((id, one.name_credential()?)))
            .collect())
    }

    #[operation(name = ListOwnNames)]
    pub(crate) fn own_names(&self) -> Result<Vec<OwnName>, StoreError> {
        let mut names = Vec::new();
        for (id, credential) in self.name_credentials()? {
            names.extend(self.parsed(&id)?.zip(stated_name(&credential)).map(|(original, name)| OwnName {
                id,
                name: shown(name),
                issuer: original.issuer().to_owned(),
                credential: shown(&original.title()),
            }));
        }
        Ok(names)
    }
}
