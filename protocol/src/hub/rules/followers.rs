//! What a hub serves to its followers: which hubs it follows, their signed lists, and excerpts of those.

use std::collections::{BTreeMap, BTreeSet};

use super::{Failure, Hub, Result, require};
use crate::{
    hub::{
        directory::Directory,
        federation::{Update, Version},
        following::{self, Excerpt, Federation, ListedHub},
        request::{Denial, Response},
        storage::Storage,
    },
    id::Id,
    key::{Did, PublicKey},
    limits::{
        DIRECTORY_BYTES_MAX, DIRECTORY_DOMAIN_BYTES_MAX, EXCERPT_PREFIXES_MAX, OUTSIDE_DIRECTORY_BYTES_MAX,
        OUTSIDE_HUBS_MAX, PARTNERS_MAX,
    },
    signed::Signed,
    time::Timestamp,
    wire,
};

/// What a signature and its envelope add to a body, at most.
const ENVELOPE_BYTES: usize = 128;

/// What a hub keeps in memory for its followers.
#[derive(Default)]
pub(super) struct Followers {
    /// Each hub's lists, decoded once for each version.
    decoded: BTreeMap<PublicKey, Decoded>,
    /// Connected hubs that are no partners, each with its domain.
    outside: Vec<(String, Signed<Directory>)>,
}

struct Decoded {
    version: Version,
    whole: Excerpt,
    /// In the order of [`Excerpt::dids`].
    prefixes: Vec<u16>,
}

impl Hub {
    /// Sets the connected hubs that are no partners, each with a domain that has proven to be its own. Says whether they differ.
    #[doc(hidden)]
    pub fn set_outside_hubs(&mut self, mut hubs: Vec<(String, Signed<Directory>)>) -> bool {
        hubs.retain(|(domain, signed)| {
            domain.len() <= DIRECTORY_DOMAIN_BYTES_MAX
                && signed.bytes().len() <= OUTSIDE_DIRECTORY_BYTES_MAX
                && signed.body().is_legal()
        });
        hubs.truncate(OUTSIDE_HUBS_MAX);
        let earlier = std::mem::replace(&mut self.followers.outside, hubs);
        earlier != self.followers.outside
    }

    fn admit_follower(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        signer: &PublicKey,
    ) -> Result<(), Failure> {
        if !self.settings.board {
            self.require_owner(storage, signer)?;
        }
        Ok(self.tend_directory(storage, now)?)
    }

    fn listed_directory(&self, storage: &dyn Storage, hub: &PublicKey) -> Result<Option<Signed<Directory>>> {
        let mut outside = self.followers.outside.iter().map(|(_, signed)| signed);
        Ok(self.directory(storage, hub)?.or_else(|| outside.find(|one| one.body().hub == *hub).cloned()))
    }

    /// The entries of the hub's [`Federation`]. Afterwards the lists of each are decoded.
    fn listed_hubs(&mut self, storage: &dyn Storage) -> Result<Vec<ListedHub>> {
        let own = self.node.public();
        let manifest = self.manifest(storage, &own)?.map(|signed| signed.body().issued);
        let mut all: Vec<(Version, bool, Option<String>)> =
            vec![((own, self.directory_issued(storage)?, manifest), true, None)];
        for partner in self.partners(storage)?.iter().take(PARTNERS_MAX) {
            let version = partner.key().map(|key| (key, partner.issued, partner.manifest));
            all.extend(version.map(|version| (version, partner.terms.licences, None)));
        }
        for (domain, signed) in &self.followers.outside {
            let directory = signed.body();
            if all.iter().all(|(version, ..)| version.0 != directory.hub) {
                all.push(((directory.hub, Some(directory.issued), None), false, Some(domain.clone())));
            }
        }
        let (mut earlier, mut listed) = (std::mem::take(&mut self.followers.decoded), Vec::new());
        for (version, licences, outside) in all {
            let key = version.0;
            let decoded = match earlier.remove(&key).filter(|known| known.version == version) {
                Some(known) => known,
                None => {
                    let Some(signed) = self.listed_directory(storage, &key)? else { continue };
                    let successors = self.manifest(storage, &key)?.map(|one| one.body().successors.clone());
                    let whole = Excerpt::new(signed.body().clone(), successors.unwrap_or_default());
                    let prefixes = whole.dids().map(|did| following::prefix(did.as_str())).collect();
                    Decoded { version, whole, prefixes }
                }
            };
            let manifest = version.2.filter(|_| !decoded.whole.successors.is_empty());
            listed.push(ListedHub {
                key,
                directory: decoded.whole.directory.issued,
                manifest,
                licences,
                outside,
            });
            self.followers.decoded.insert(key, decoded);
        }
        Ok(listed)
    }

    pub(super) fn serve_federation(
        &mut self,
        storage: &mut dyn Storage,
        now: Timestamp,
        signer: &PublicKey,
        known: Option<Id>,
    ) -> Result<Response, Failure> {
        self.admit_follower(storage, now, signer)?;
        let hubs = self.listed_hubs(storage)?;
        if known == Some(following::digest(&hubs)) {
            return Ok(Response::Done);
        }
        let federation = Federation { hub: self.node.public(), issued: now, hubs };
        Ok(Response::Federation(Box::new(Signed::sign(federation, &self.node))))
    }

    pub(super) fn serve_followed_lists(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        signer: &PublicKey,
        (directories, manifests): (&[PublicKey], &[PublicKey]),
    ) -> Result<Response, Failure> {
        self.admit_follower(storage, now, signer)?;
        require(
            directories.len().max(manifests.len()) <= 1 + PARTNERS_MAX + OUTSIDE_HUBS_MAX,
            Denial::Illegal,
        )?;
        let (mut update, mut bytes) = (Update::default(), 0);
        let mut fits = |body: &[u8]| {
            bytes += body.len() + ENVELOPE_BYTES;
            bytes <= DIRECTORY_BYTES_MAX + ENVELOPE_BYTES
        };
        for hub in directories {
            match self.listed_directory(storage, hub)? {
                Some(signed) if !fits(signed.bytes()) => {
                    return Ok(Response::Update(Update { more: true, ..update }));
                }
                signed => update.directories.extend(signed),
            }
        }
        for hub in manifests {
            match self.manifest(storage, hub)? {
                Some(signed) if !fits(signed.bytes()) => {
                    return Ok(Response::Update(Update { more: true, ..update }));
                }
                signed => update.manifests.extend(signed),
            }
        }
        Ok(Response::Update(update))
    }

    pub(super) fn serve_excerpts(
        &mut self,
        storage: &mut dyn Storage,
        now: Timestamp,
        signer: &PublicKey,
        prefixes: &BTreeSet<u16>,
    ) -> Result<Response, Failure> {
        self.admit_follower(storage, now, signer)?;
        require(prefixes.len() <= EXCERPT_PREFIXES_MAX, Denial::Illegal)?;
        let (hubs, mut dids) = (self.listed_hubs(storage)?, BTreeSet::<&Did>::new());
        for one in self.followers.decoded.values() {
            let asked = one.whole.dids().zip(&one.prefixes).filter(|(_, prefix)| prefixes.contains(*prefix));
            dids.extend(asked.map(|(did, _)| did));
            // Oldest first, so that a chain is followed to its end.
            for succession in one.whole.successors.iter().rev() {
                if dids.contains(&succession.old) {
                    dids.insert(&succession.new);
                }
            }
        }
        let further = following::split(&hubs).1.iter().filter_map(|one| self.followers.decoded.get(&one.key));
        let excerpts = further.map(|one| one.whole.about(&dids)).filter(|one| one.dids().next().is_some());
        let mut sized: Vec<(usize, Excerpt)> = excerpts.map(|one| (wire::encode(&one).len(), one)).collect();
        // A hub that inflates its own excerpt must not push out the others'.
        sized.sort_by_key(|(bytes, _)| *bytes);
        while sized.iter().map(|(bytes, _)| *bytes).sum::<usize>() > DIRECTORY_BYTES_MAX {
            sized.pop();
        }
        Ok(Response::Excerpts(sized.into_iter().map(|(_, one)| one).collect()))
    }
}
