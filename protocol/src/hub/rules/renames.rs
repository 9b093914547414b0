//! The names under which organisations were confirmed before. A member who hides from one stays hidden after its renaming.
//!
//! Specification: `spec/hub-audience.md`.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::{Result, tables::Table};
use crate::{
    hub::{directory::Directory, storage::Storage},
    key::{Did, PublicKey},
    limits::FORMER_NAMES_MAX,
};

/// Those of one directory, the latest first. They are kept by the present name, which outlasts a replaced key.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct FormerNames(BTreeMap<String, Vec<String>>);

impl FormerNames {
    /// A name, and those before it.
    pub fn with(&self, name: &str) -> Vec<String> {
        [name.to_owned()].into_iter().chain(self.0.get(name).into_iter().flatten().cloned()).collect()
    }
}

fn row_key(hub: &PublicKey) -> Vec<u8> {
    Table::State.key(&[b"former names", hub.as_bytes()])
}

fn confirmed(directory: Option<&Directory>) -> BTreeMap<&Did, &String> {
    let all = directory.into_iter().flat_map(|directory| &directory.organisations);
    all.filter(|one| one.confirmed).map(|one| (&one.did, &one.name)).collect()
}

pub(super) fn load(storage: &dyn Storage, hub: &PublicKey) -> Result<FormerNames> {
    Ok(storage.read(&row_key(hub))?.unwrap_or_default())
}

/// Follows a hub's directory to its next version, or to its deletion.
pub(super) fn note(
    storage: &mut dyn Storage,
    hub: &PublicKey,
    old: Option<&Directory>,
    new: Option<&Directory>,
) -> Result<()> {
    let (known, old) = (load(storage, hub)?, confirmed(old));
    let mut all: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for (did, name) in confirmed(new) {
        let former = all.entry(name.clone()).or_default();
        for one in known.with(old.get(did).copied().unwrap_or(name)) {
            if one != *name && !former.contains(&one) && former.len() < FORMER_NAMES_MAX {
                former.push(one);
            }
        }
    }
    all.retain(|_, former| !former.is_empty());
    if all == known.0 {
        Ok(())
    } else if all.is_empty() {
        storage.remove(&row_key(hub)).map(drop)
    } else {
        storage.write(&row_key(hub), &FormerNames(all), None)
    }
}
