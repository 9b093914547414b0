//! The secrets behind a home's [passes](knackmesh_protocol::hub::pass). All profiles use the main one's.

use std::collections::BTreeMap;

use knackmesh_protocol::{hub::pass::Passes, key::SecretKey, wire};

use super::{Home, HomeError, Keys};

/// Only a home that has been in the phone app has it.
pub(super) const PASSES: &str = "keys/passes";

/// What one profile can be recognised by at a hub.
pub struct Signers {
    pub keys: Keys,
    /// The secret behind its folder.
    pub folder: SecretKey,
}

/// Changes the passes among a home's files, and returns them.
pub fn change_passes(files: &mut BTreeMap<String, Vec<u8>>, change: impl FnOnce(Passes) -> Passes) -> Passes {
    let passes = change(read(files.get(PASSES)));
    files.insert(PASSES.to_owned(), wire::encode(&passes));
    passes
}

fn read(bytes: Option<&Vec<u8>>) -> Passes {
    bytes.and_then(|bytes| wire::decode_kept(bytes).ok()).unwrap_or_default()
}

#[doc(hidden)]
impl Home {
    pub fn passes(&self) -> Passes {
        read(self.read_secret(&self.main().dir.join(PASSES)).ok().as_ref())
    }

    /// Those of every profile.
    pub fn signers(&self) -> Result<Vec<Signers>, HomeError> {
        let of_profile = |profile: &Home| -> Result<Signers, HomeError> {
            let keys = profile.keys()?;
            Ok(Signers { folder: profile.folder_secret(&keys.root, &keys.view).clone(), keys })
        };
        self.profiles()?.iter().map(of_profile).collect()
    }

    /// What [`Home::profile_keys`] derives a new profile's keys from.
    pub fn parent_keys(&self) -> Result<Keys, HomeError> {
        let Keys { root, view, node } = self.main().keys()?;
        Ok(Keys { root, view: self.passes().parent_of_profiles(view), node })
    }
}
