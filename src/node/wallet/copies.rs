//! Copies at their holder: which credentials lack them, and keeping those that arrive.
//!
//! They are bound to this home's pseudonym, so every publication of it can have them again.

#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use knackmesh_protocol::{
    credential::{
        Credential,
        copy::{self, Template},
    },
    id::Id,
    key::SecretKey,
    limits::{COPIED_CREDENTIALS_MAX, COPY_ORIGINAL_BYTES_MAX, COPY_SOURCES_MAX, SUMMARY_PROOF_BYTES_MAX},
    time::Timestamp,
};
use serde::{Deserialize, Serialize};

use crate::{
    api::{
        Error,
        publication::proofs::{Source, Uncopied},
    },
    clock::now,
    open_home::OpenHome,
    publication::hiding::Withholding,
    store::{
        StoreError,
        records::{self, Key},
    },
};

const SETTING: Key<BTreeMap<Id, Fetched>> = records::FETCHED_COPIES.of();

/// What was fetched from the issuer of one credential, and from where.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Fetched {
    /// What their key derives from, if not from the credential's id.
    pub topic: Option<Id>,
    pub source: Option<Source>,
    /// `None` until the issuer has answered.
    pub texts: Option<Vec<String>>,
    /// The name credential. It is not in the wallet, so nothing can publish it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// When the issuer last said which version is current.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub checked: Option<Timestamp>,
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// By the id of the original.
    pub(crate) fn fetched_copies(&self) -> Result<BTreeMap<Id, Fetched>, StoreError> {
        Ok(self.store.get(SETTING)?.unwrap_or_default())
    }

    pub(crate) fn copy_key(&self, id: Id, fetched: &Fetched) -> SecretKey {
        copy::key(&self.identity.view, fetched.topic.unwrap_or(id))
    }

    /// Changes what is kept about a credential, and forgets the copies of those that are gone.
    pub(crate) fn change_copies(&self, id: Id, change: impl FnOnce(&mut Fetched)) -> Result<(), Error> {
        let mut all = self.fetched_copies()?;
        if all.len() < COPIED_CREDENTIALS_MAX || all.contains_key(&id) {
            change(all.entry(id).or_default());
        }
        all.retain(|id, _| !matches!(self.store.credential(id), Ok(None)));
        Ok(self.store.put(SETTING, &all)?)
    }

    /// Remembers where a credential was collected.
    #[operation]
    pub(crate) fn note_source(&self, id: Id, topic: Id, source: Source) -> Result<(), Error> {
        self.change_copies(id, |fetched| {
            if fetched.texts.is_none() {
                (fetched.topic, fetched.source) = (Some(topic), Some(source));
            }
        })
    }

    /// A discreet profile asks for none. Of a large wallet, only what backs the publication is copied. An issuer that she hides from
    /// is asked as if she had not published, since her silence would tell it.
    #[operation(name = ListUncopied)]
    pub(crate) fn uncopied(&self) -> Result<Vec<Uncopied>, Error> {
        let is_large = self.has_large_wallet()?;
        let mut ids = match is_large {
            true => self
                .store
                .published()?
                .publication
                .iter()
                .flat_map(|one| &one.openings)
                .map(|one| one.credential)
                .collect(),
            false => self.store.credential_ids_about(&self.identity.root.did())?,
        };
        let fetched = if ids.is_empty() { BTreeMap::new() } else { self.fetched_copies()? };
        ids.sort();
        ids.dedup();
        ids.retain(|id| {
            fetched.get(id).map_or(fetched.len() < COPIED_CREDENTIALS_MAX, |one| one.texts.is_none())
        });
        if ids.is_empty() || self.is_discreet()? {
            return Ok(Vec::new());
        }
        let (collections, chosen) = (self.collections()?, self.published_issuers()?);
        let (teams, hubs) = (self.store.teams.all()?, BTreeMap::from_iter(self.node_hubs()?));
        let (mut all, visibility) = (Vec::new(), self.visibility()?);
        let mut withholding = Withholding::new(&visibility);
        for id in ids {
            let Some(kept) =
                self.store.credential(&id)?.filter(|kept| kept.text.len() <= COPY_ORIGINAL_BYTES_MAX)
            else {
                continue;
            };
            let Ok(original) = Credential::parse(&kept.text) else { continue };
            let is_withheld = withholding.withholds(self, &original);
            if is_withheld && is_large {
                continue;
            }
            let Fetched { topic, source, .. } = fetched.get(&id).cloned().unwrap_or_default();
            let issuer_key = copy::issuer_key(&original, &self.knowledge.own().documents);
            if Template::of(&original, now()).is_none() || (source.is_none() && issuer_key.is_none()) {
                continue;
            }
            let team =
                teams.iter().filter(|(_, team)| team.awarded.contains(&id)).flat_map(|(_, team)| &team.nodes);
            let team =
                team.filter(|node| **node != self.identity.node_id).take(COPY_SOURCES_MAX).map(|node| {
                    Source {
                        node: node.clone(),
                        addresses: Vec::new(),
                        hubs: hubs.get(node).cloned().unwrap_or_default(),
                    }
                });
            let was_collected =
                collections.iter().any(|one| one.collection.credential == Some(id.to_string()));
            let may_dial = was_collected
                || (!is_withheld && original.issuer_did().is_some_and(|issuer| chosen.contains(issuer)));
            let (topic, team) = (topic.unwrap_or(id), team.collect());
            all.push(Uncopied { id, text: kept.text, topic, source, issuer_key, team, may_dial });
        }
        Ok(all)
    }

    /// Keeps an issuer's copies. Without any, it is not asked again.
    ///
    /// Keeps only what states exactly what a copy must, so that an issuer cannot put a name into her summary.
    #[operation]
    pub(crate) async fn keep_copies(&mut self, id: Id, mut texts: Vec<String>) -> Result<(), Error> {
        let Some(original) = self.store.credential(&id)?.and_then(|kept| Credential::parse(&kept.text).ok())
        else {
            return Ok(());
        };
        self.recall(std::slice::from_ref(&original)).await?;
        let template = Template::of(&original, now());
        texts.truncate(2);
        let is_bound = |text: &str, topic: Id| {
            let key = copy::key(&self.identity.view, topic).public();
            text.len() <= 4 * SUMMARY_PROOF_BYTES_MAX
                && template.as_ref().is_some_and(|one| one.accept(text, key, &self.verifier()).is_some())
        };
        let noted = self.fetched_copies()?.remove(&id).and_then(|one| one.topic);
        let is_valid = |text: &String| is_bound(text, noted.unwrap_or(id));
        // A request that began before the source was noted has another key. The request to the source replaces it.
        if noted.is_some() && texts.iter().any(|text| !is_valid(text) && is_bound(text, id)) {
            return Ok(());
        }
        texts.retain(is_valid);
        if let Some(issuer) = original.issuer_did().filter(|_| !texts.is_empty()) {
            self.note_new_copies(issuer)?;
        }
        self.change_copies(id, |fetched| {
            if !texts.is_empty() || fetched.texts.is_none() {
                fetched.texts = Some(texts);
            }
        })
    }
}
