//! New versions of credentials at their holder: whom to ask, swapping them in, and their name credentials.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    credential::{Check, Credential, copy},
    id::{Id, NodeId},
    limits::{NAME_CREDENTIAL_BYTES_MAX, REISSUE_CREDENTIALS_MAX},
    reissue::{Held, Reissue, are_versions, name_for, stated_name},
    text::shown,
    time::Timestamp,
    wire,
};

use super::copies::Fetched;
use crate::{
    api::{
        Error,
        publication::proofs::{KeepCopies, Source},
        wallet::versions::{KeepUpdates, OwnName, VersionCheck, VersionChecks},
    },
    clock::now,
    service::OpenHome,
    store::{KeptCredential, StoreError},
};

impl Fetched {
    fn name_credential(&self) -> Option<Credential> {
        Credential::parse(self.name.as_ref()?).ok()
    }
}

impl OpenHome {
    /// One request for each issuer. No credential is read while none is due.
    pub(crate) fn version_checks(&self, age_ms: u64) -> Result<VersionChecks, Error> {
        let mut all = self.fetched_copies()?;
        // A further profile does not know which of its credentials the main one collected.
        let has_copies = |one: &Fetched| one.texts.as_ref().is_some_and(|texts| !texts.is_empty());
        all.retain(|_, one| one.topic.is_some() || (self.home.is_profile() && has_copies(one)));
        let at = now();
        let later = |checked: Option<Timestamp>| {
            checked.filter(|last| *last <= at).map(|last| last.plus_ms(age_ms)).filter(|due| at < *due)
        };
        let next = all.values().filter_map(|one| later(one.checked)).min();
        let mut due = Vec::new();
        if all.values().all(|one| later(one.checked).is_some()) {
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
                if checked.iter().any(|one| later(*one).is_none()) {
                    let times = checked.iter().flatten().flat_map(|at| at.unix_ms().to_be_bytes());
                    let request = Reissue::new(held, secret(times.collect()));
                    let topic = secret(wire::encode(&(&source.node, part)));
                    due.push(VersionCheck { topic, source: source.clone(), reader, request });
                }
            }
        }
        Ok(VersionChecks { due, next })
    }

    /// Keeps only what the credential's own issuer has signed about the owner.
    pub(crate) async fn keep_updates(
        &mut self,
        KeepUpdates { request, updates }: KeepUpdates,
    ) -> Result<bool, Error> {
        let (mut updates, mut has_replaced) = (updates.into_iter(), false);
        for held in request.held {
            let update = updates.next().unwrap_or_default();
            let Some(mut current) = self.parsed(&held.version)? else { continue };
            self.recall(std::slice::from_ref(&current)).await?;
            if let Some(new) = self
                .authentic(update.credential)
                .filter(|new| new.id() != current.id() && are_versions(new, &current))
            {
                self.replace_credential(&current, &new)?;
                if !update.copies.is_empty() {
                    self.keep_copies(KeepCopies { id: new.id(), texts: update.copies }).await?;
                }
                (current, has_replaced) = (new, true);
            }
            let name = self.authentic(update.name.filter(|text| text.len() <= NAME_CREDENTIAL_BYTES_MAX));
            let name = name.filter(|one| name_for(one, &current).is_some()).map(|one| one.text().to_owned());
            self.change_copies(current.id(), |fetched| {
                fetched.name = name.or(fetched.name.take());
                fetched.checked = Some(now());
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
