//! Minting into a folder. The register has each credential before its file is written, so a killed run is completed by the next.

use std::{
    collections::BTreeSet,
    fs,
    path::{Path, PathBuf},
};

use knackmesh_protocol::{
    credential::Credential,
    skill::{Level, Tier},
};
use serde::Serialize;

use super::{Minted, Minting};
use crate::{
    api::{
        Error,
        issuer::{FindSigned, SignOnce},
    },
    issuer::Issuer,
    jobs::inputs,
    node::id_of,
    writing::{folder, vacant, write_new},
};

/// What becomes of a skill that was signed before.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Repeat {
    /// It gets another credential.
    SignAgain,
    /// It is signed again only at a higher level.
    OnlyNew,
}

/// A credential that was written.
#[derive(Debug, Serialize)]
pub struct MintedFile {
    /// The label of its skill.
    pub skill: String,
    /// The level that the policy gives.
    pub level: Level,
    /// `evidence`; `claimed` where the attestor is the subject.
    pub tier: Tier,
    /// Its path.
    pub file: String,
    /// It was signed by an earlier run, and its file was missing.
    pub restored: bool,
}

#[knackmesh_macros::boxed]
impl Issuer<'_> {
    /// Signs, and writes a file for each credential into `dir`. No file is replaced.
    pub async fn mint_into(
        &self,
        minting: &Minting,
        dir: &Path,
        repeat: Repeat,
    ) -> Result<Vec<MintedFile>, Error> {
        folder(dir)?;
        if repeat == Repeat::SignAgain {
            let minted = self.mint(minting).await?;
            return minted.into_iter().map(|one| write(&dir.join(&one.file), one, false)).collect();
        }
        let attestor = self.attestor().await?;
        let held = held(dir);
        let mut written = Vec::new();
        for (row, level) in &minting.ticked {
            let mut names = minting.names(row, *level);
            let known = self.client.call(FindSigned { names: names.clone() }).await?;
            // The folder counts too: a CI job may start each time from a backup of the home.
            if known.iter().any(|one| held.contains(&one.id)) {
                continue;
            }
            let levels = known.into_iter().zip(level.get()..);
            let highest =
                levels.filter_map(|(one, level)| Some((one.text?, Level::try_from(level).ok()?))).last();
            let restored = highest.is_some();
            let (text, level) = match highest {
                Some(highest) => highest,
                None => {
                    let order = minting.order(&attestor, row, *level)?;
                    (self.client.call(SignOnce { name: names.remove(0), order }).await?, *level)
                }
            };
            let one = Minted::new(row, level, text, &[])?;
            written.push(write(&unused(dir, &one.file), one, restored)?);
        }
        Ok(written)
    }
}

/// The ids of the credentials in a folder. Any other file there is none of ours.
fn held(dir: &Path) -> BTreeSet<String> {
    let paths = fs::read_dir(dir).into_iter().flatten().flatten().map(|entry| entry.path());
    let files =
        paths.filter(|path| path.is_file() && path.extension().is_some_and(|extension| extension == "json"));
    let id = |path: PathBuf| {
        let text = String::from_utf8(inputs::read(&path).ok()?).ok()?;
        Some(id_of(&Credential::parse(text.trim()).ok()?))
    };
    files.filter_map(id).collect()
}

/// `rust.json`, or `rust.2.json` where a lower level or another person has that name.
fn unused(dir: &Path, file: &str) -> PathBuf {
    let (mut path, mut number) = (dir.join(file), 1);
    while vacant(&path).is_err() {
        number += 1;
        path = dir.join(file).with_extension(format!("{number}.json"));
    }
    path
}

fn write(path: &Path, one: Minted, restored: bool) -> Result<MintedFile, Error> {
    write_new(path, format!("{}\n", one.text).as_bytes())?;
    Ok(MintedFile {
        skill: one.label,
        level: one.level,
        tier: one.tier,
        file: path.display().to_string(),
        restored,
    })
}
