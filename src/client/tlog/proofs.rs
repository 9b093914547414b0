//! The entries of single credentials: their inclusion proofs, and erasing whom they are about.

use knackmesh_protocol::{
    credential::Credential,
    id::Id,
    log::{Proof, SignedCheckpoint, Tree},
};

use super::{Tlog, entries::Entries};
use crate::{
    api::{
        Error, Exit,
        tlog::{EraseLogEntry, FindLogEntry, GetLogState},
    },
    files::Found,
    inconsistent,
    node::id_of,
    wallet::source::{File, proof_beside},
    writing::write_whole,
};

#[knackmesh_macros::boxed]
impl Tlog<'_> {
    /// Writes the proof of the credential in each file beside it. Returns the files written.
    pub async fn write_proofs(&self, files: &[String]) -> Result<Vec<String>, Error> {
        let size = self.client.call(GetLogState {}).await?.size;
        let tree = Entries::own(self, size).await?.tree;
        let mut written = Vec::new();
        for file in files {
            let id = credential(file)?.id();
            let found = self.client.call(FindLogEntry { credential: id }).await?;
            let refuse = |what: &str, hint: &str| Error::new(Exit::Failed, format!("{file}: {what}"), hint);
            let (opening, checkpoint) = found.ok_or_else(|| {
                refuse("it has no entry in the log", "issue it, then `knack issuer log publish`")
            })?;
            let checkpoint = checkpoint.ok_or_else(|| {
                refuse(
                    "too few witnesses have cosigned a checkpoint that includes it",
                    "run `knack issuer log publish` again",
                )
            })?;
            let proof = prove(opening.entry, &opening.salt, &checkpoint, &tree)?;
            let path = proof_beside(file);
            write_whole(&path, proof.to_string().as_bytes())?;
            written.push(path.display().to_string());
        }
        Ok(written)
    }

    /// Forgets to whom the credential in a file was issued. Returns whether there was anything to erase.
    pub async fn erase(&self, file: &str) -> Result<bool, Error> {
        let credential = credential(file)?;
        self.client.call(EraseLogEntry { credential: credential.id(), id: id_of(&credential) }).await
    }
}

/// The one credential in a file.
pub(super) fn credential(file: &str) -> Result<Credential, Error> {
    let Found { mut parts, .. } = File::read(file)?.open()?;
    let refuse = |why: String| {
        Error::new(Exit::Usage, format!("{file}: {why}"), "name a file with one credential that you issued")
    };
    let part = parts
        .pop()
        .filter(|_| parts.is_empty())
        .ok_or_else(|| refuse("it holds several documents".to_owned()))?;
    let opened = part.opened.map_err(|e| refuse(e.to_string()))?;
    Credential::parse(&opened.text).map_err(|e| refuse(e.to_string()))
}

/// The proof of an entry in a signed state.
pub(super) fn prove(entry: u64, salt: &Id, checkpoint: &str, tree: &Tree) -> Result<Proof, Error> {
    let checkpoint = SignedCheckpoint::parse(checkpoint).map_err(|_| inconsistent())?;
    let path = tree.inclusion(entry, checkpoint.state().size).ok_or_else(inconsistent)?;
    Ok(Proof { salt: salt.0, index: entry, path, checkpoint })
}
