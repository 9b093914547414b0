//! The root and node keys that replace an organisation's first ones.
//!
//! They are lines of one file, so a replacement is a single atomic write, also in a hub's journal.

use std::{io, path::PathBuf};

use knackmesh_protocol::{id::Id, key::SecretKey, wire::hex};

use super::{Home, HomeError, Keys};
use crate::system;

/// Each line has the two seeds and a checksum. The last is in use.
pub(super) const REPLACEMENTS: &str = "keys/replacements";

#[doc(hidden)]
impl Keys {
    /// The next keys. Without `secret`, whoever has these learns nothing of them.
    pub fn successor(&self, secret: &SecretKey) -> Keys {
        let material = [&secret.seed()[..], &self.root.public().as_bytes()[..]].concat();
        let [root, node] = ["knackmesh/1 successor root", "knackmesh/1 successor node"]
            .map(|context| SecretKey::from_seed(blake3::derive_key(context, &material)));
        Keys { root, node, view: self.view.clone() }
    }
}

fn line_of(keys: &Keys) -> String {
    let seeds = format!("{} {}", hex(&keys.root.seed()), hex(&keys.node.seed()));
    format!("{seeds} {}\n", hex(&Id::of(seeds.as_bytes()).0[..8]))
}

fn key_of(digits: &str) -> Option<SecretKey> {
    digits.parse::<Id>().ok().map(|seed| SecretKey::from_seed(seed.0))
}

fn parse(line: &str, view: &SecretKey) -> Option<Keys> {
    let mut seeds = line.split(' ').map(key_of);
    let keys = Keys { root: seeds.next()??, node: seeds.next()??, view: view.clone() };
    (line_of(&keys).trim_end() == line).then_some(keys)
}

#[doc(hidden)]
impl Home {
    pub fn replacements_file(&self) -> PathBuf {
        self.dir.join(REPLACEMENTS)
    }

    /// The keys in use, and the former ones, oldest first.
    pub fn key_generations(&self) -> Result<(Keys, Vec<Keys>), HomeError> {
        let (mut current, mut former) = (self.first_keys()?, Vec::new());
        for line in self.read_key_file(REPLACEMENTS)?.unwrap_or_default().lines() {
            let next =
                parse(line, &current.view).ok_or_else(|| HomeError::KeyChanged(self.replacements_file()))?;
            former.push(std::mem::replace(&mut current, next));
        }
        Ok((current, former))
    }

    /// Oldest first.
    pub fn former_keys(&self) -> Result<Vec<Keys>, HomeError> {
        if self.replacements_file().exists() { Ok(self.key_generations()?.1) } else { Ok(Vec::new()) }
    }

    /// The home's node must be stopped.
    pub fn replace_keys(&self, next: &Keys) -> Result<(), HomeError> {
        let (current, former) = self.key_generations()?;
        let text: String = former.iter().chain([&current, next]).skip(1).map(line_of).collect();
        self.write_secret(&self.replacements_file(), text.as_bytes())
    }

    /// The keys that wait for a hub's approval. No backup holds them.
    pub fn proposed_keys(&self) -> Result<Option<Keys>, HomeError> {
        let name = self.proposal()?;
        let Some(digits) = self.read_key_file(&name)? else { return Ok(None) };
        let secret = key_of(digits.trim()).ok_or_else(|| HomeError::Key(self.dir.join(name)))?;
        Ok(Some(self.keys()?.successor(&secret)))
    }

    /// Generates them, unless some wait already.
    pub fn propose_keys(&self) -> Result<(), HomeError> {
        if self.proposed_keys()?.is_some() {
            return Ok(());
        }
        let mut seed = [0; 32];
        system::random::fill(&mut seed).map_err(HomeError::Random)?;
        self.write_secret(&self.dir.join(self.proposal()?), hex(&seed).as_bytes())
    }

    fn proposal(&self) -> Result<String, HomeError> {
        Ok(format!("keys/proposal-{}", self.former_keys()?.len() + 1))
    }

    fn read_key_file(&self, name: &str) -> Result<Option<String>, HomeError> {
        match self.read_secret_text(&self.dir.join(name)) {
            Ok(text) => Ok(Some(text)),
            Err(e) if e.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(e) => Err(HomeError::Io(self.dir.join(name), e)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_is_read_back_unless_it_is_cut_or_any_character_has_changed() {
        let [root, view, node] = [1, 2, 3].map(|byte| SecretKey::from_seed([byte; 32]));
        let keys = Keys { root, view: view.clone(), node }.successor(&view);
        let line = line_of(&keys).trim_end().to_owned();
        assert_eq!(parse(&line, &view).map(|read| line_of(&read)), Some(line_of(&keys)));
        for (at, character) in line.char_indices() {
            let changed = format!("{}{}{}", &line[..at], u8::from(character == '0'), &line[at + 1..]);
            assert!(parse(&changed, &view).is_none() && parse(&line[..at], &view).is_none(), "{at}");
        }
    }
}
