//! What a hub tells its followers of other hubs.
//!
//! Specification: `spec/hub-directory.md`, "Following".

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::{
    directory::{Blocklist, Directory},
    succession::Succession,
};
use crate::{
    id::Id,
    key::{Did, PublicKey},
    limits::{
        DIRECTORY_DOMAIN_BYTES_MAX, DIRECTORY_PARTNERS_MAX, FEDERATION_BYTES_MAX, OUTSIDE_HUBS_MAX,
        PARTNERS_MAX,
    },
    notice::Notice,
    signed::Statement,
    time::Timestamp,
    wire,
};

/// The hubs whose lists a hub passes on to its followers. Its node key signs it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Federation {
    /// The hub's node key.
    pub hub: PublicKey,
    /// When it was signed.
    pub issued: Timestamp,
    /// The hub itself, then its partners, then hubs outside the federation.
    pub hubs: Vec<ListedHub>,
}

impl Statement for Federation {
    const DOMAIN: &'static str = "hub federation";
    const BYTES_MAX: usize = FEDERATION_BYTES_MAX;

    fn signer(&self) -> PublicKey {
        self.hub
    }
}

impl Federation {
    /// Whether it is within its bounds, begins with its signer, and names no hub twice.
    pub fn is_legal(&self) -> bool {
        let mut domains = self.hubs.iter().filter_map(|one| one.outside.as_ref());
        self.hubs.first().is_some_and(|own| own.key == self.hub && own.outside.is_none())
            && self.hubs.len() <= 1 + PARTNERS_MAX + OUTSIDE_HUBS_MAX
            && self.hubs.iter().map(|one| one.key).collect::<BTreeSet<_>>().len() == self.hubs.len()
            && domains.all(|domain| domain.len() <= DIRECTORY_DOMAIN_BYTES_MAX)
    }
}

/// An entry of a [`Federation`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListedHub {
    /// Its node key.
    pub key: PublicKey,
    /// When its directory was signed.
    pub directory: Timestamp,
    /// When its manifest was signed, if that names successors.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub manifest: Option<Timestamp>,
    /// Whether its issuers count for statutory licences.
    pub licences: bool,
    /// Its domain, if it is no partner. Its directory then confirms and bars nobody.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub outside: Option<String>,
}

impl ListedHub {
    /// A hub that a directory names as a partner, or that has signed it.
    pub fn new(key: PublicKey, directory: Timestamp) -> Self {
        ListedHub { key, directory, manifest: None, licences: true, outside: None }
    }
}

/// What names the entries of a [`Federation`], whenever they were signed.
pub fn digest(hubs: &[ListedHub]) -> Id {
    Id::of(&wire::encode(&hubs))
}

/// Splits those entries into the hubs that every follower reads whole, and those of which there are excerpts.
pub fn split(hubs: &[ListedHub]) -> (&[ListedHub], &[ListedHub]) {
    hubs.split_at(
        hubs.iter().take(1 + DIRECTORY_PARTNERS_MAX).take_while(|one| one.outside.is_none()).count(),
    )
}

/// The first two bytes of a DID's hash, by which a follower asks for excerpts.
pub fn prefix(did: &str) -> u16 {
    let hash = Id::of(did.as_bytes()).0;
    u16::from_be_bytes([hash[0], hash[1]])
}

/// What one hub says of some DIDs, or of all, without its signatures.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Excerpt {
    /// From its directory.
    pub directory: Directory,
    /// From its manifest.
    pub successors: Vec<Succession>,
}

impl Excerpt {
    /// All that a hub says.
    pub fn new(directory: Directory, successors: Vec<Succession>) -> Self {
        Excerpt { directory, successors }
    }

    /// The DIDs of which it says something, some of them twice.
    pub fn dids(&self) -> impl Iterator<Item = &Did> {
        let Directory { organisations, blocklist, issuers, .. } = &self.directory;
        let listed = organisations.iter().map(|one| &one.did).chain(issuers.iter().map(|(did, _)| did));
        listed.chain(&blocklist.barred).chain(self.successors.iter().map(|one| &one.old))
    }

    /// The part that is about `dids`.
    pub(crate) fn about(&self, dids: &BTreeSet<&Did>) -> Excerpt {
        let whole = &self.directory;
        let issuers = whole.issuers.iter().filter(|(did, _)| dids.contains(did));
        let issuers: std::collections::BTreeMap<_, _> =
            issuers.map(|(did, entry)| (did.clone(), entry.clone())).collect();
        let barred = whole.blocklist.barred.iter().filter(|did| dids.contains(did)).cloned().collect();
        let directory = Directory {
            hub: whole.hub,
            name: whole.name.clone(),
            issued: whole.issued,
            organisations: whole
                .organisations
                .iter()
                .filter(|one| dids.contains(&one.did))
                .cloned()
                .collect(),
            blocklist: Blocklist { barred, removed: BTreeSet::new() },
            issuers: issuers.try_into().unwrap_or_default(),
            partners: Vec::new(),
            office: None,
        };
        Excerpt::new(
            directory,
            self.successors.iter().filter(|one| dids.contains(&one.old)).cloned().collect(),
        )
    }

    /// Adds what an earlier excerpt of the same hub says of other DIDs.
    pub fn absorb(&mut self, earlier: &Excerpt) {
        let known: BTreeSet<&Did> = self.dids().collect();
        let rest = earlier.about(&earlier.dids().filter(|did| !known.contains(did)).collect());
        for (did, entry) in rest.directory.issuers.iter() {
            // Both are parts of one list, so they fit.
            let _ = self.directory.issuers.add(did.clone(), entry.clone());
        }
        self.directory.organisations.extend(rest.directory.organisations);
        self.directory.blocklist.barred.extend(rest.directory.blocklist.barred);
        self.successors.extend(rest.successors);
    }
}

/// The postings that partners have taken down. A partner decides only about the organisations that it lists.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Takedowns(Vec<(BTreeSet<Did>, BTreeSet<Id>)>);

impl Takedowns {
    /// Adds those of a partner.
    pub fn add(&mut self, directory: &Directory) {
        if !directory.blocklist.removed.is_empty() {
            let listed = directory.organisations.iter().map(|one| one.did.clone());
            self.0.push((listed.collect(), directory.blocklist.removed.clone()));
        }
    }

    /// Whether a posting is hidden.
    pub fn blocks(&self, notice: &Notice) -> bool {
        self.0.iter().any(|(listed, removed)| {
            listed.contains(notice.by()) && Blocklist::digests(notice).iter().any(|id| removed.contains(id))
        })
    }

    /// Whether it hides all that `other` does.
    pub(crate) fn covers(&self, other: &Takedowns) -> bool {
        other.0.iter().all(|(listed, removed)| {
            self.0.iter().any(|own| own.1.is_superset(removed) && own.0.is_superset(listed))
        })
    }
}
