//! The parts of this device's copy of the vault, a file each. A change then writes only the new ones.

use std::{collections::BTreeSet, fs, io, path::Path};

use knackmesh_protocol::{
    id::Id,
    vault::{Part, Sealed, SignInKey},
    wire,
};

fn name(id: &Id) -> String {
    wire::hex(&id.0)
}

/// Makes `dir` hold exactly the parts of `copy`, and returns that without them.
pub(super) fn write(dir: &Path, copy: Option<&Sealed>) -> io::Result<Option<Sealed>> {
    fs::create_dir_all(dir)?;
    let mut unused =
        fs::read_dir(dir)?.map(|entry| Ok(entry?.path())).collect::<io::Result<BTreeSet<_>>>()?;
    for (id, part) in copy.iter().flat_map(|copy| &copy.parts) {
        let path = dir.join(name(id));
        if !unused.remove(&path) {
            fs::write(path, &part.0)?;
        }
    }
    unused.iter().try_for_each(fs::remove_file)?;
    Ok(copy.map(|copy| {
        let mut head = Sealed::default();
        head.head.clone_from(&copy.head);
        head
    }))
}

/// Completes a copy. `None` if a part is missing: the hub has the vault.
pub(super) fn read(dir: &Path, key: SignInKey, mut copy: Sealed) -> Option<Sealed> {
    let head = key.open_head(&copy.head)?;
    for id in head.parts() {
        if let std::collections::btree_map::Entry::Vacant(missing) = copy.parts.entry(id) {
            missing.insert(Part::from(fs::read(dir.join(name(&id))).ok()?));
        }
    }
    Some(copy)
}
