//! Exporting a witness's mirror of another log.

use std::path::Path;

use knackmesh_protocol::{
    log::{
        SignedCheckpoint, VerifierKey,
        call::{Answer, Call},
    },
    text::shown,
};

use super::{
    ExportReport, Tlog,
    entries::{Entries, published},
};
use crate::{
    api::{
        Error, Exit,
        tlog::{AnswerLog, GetMirroredCheckpoint},
    },
    inconsistent,
};

#[knackmesh_macros::boxed]
impl Tlog<'_> {
    /// Writes this home's mirror of the log with this key into the folder `out`, for any web server.
    ///
    /// # Errors
    /// When the home has no such mirror, or the folder has entries that the mirror lacks.
    pub async fn export(&self, key: &VerifierKey, out: impl AsRef<Path>) -> Result<ExportReport, Error> {
        let out = out.as_ref();
        let (log, name) = (key.to_string(), shown(key.name()));
        let Some(state) = self.client.call(GetMirroredCheckpoint { log: log.clone() }).await? else {
            let hint = "after `knack issuer log cosign VKEY --copy`, the mirror is filled with the log's next publication";
            return Err(Error::new(Exit::Failed, format!("this home has no mirror of {name}"), hint));
        };
        let state = SignedCheckpoint::parse(&state).map_err(|_| inconsistent())?;
        let (size, mut entries) = (state.state().size, Entries::default());
        while entries.size() < size {
            let call = Call::Entries { log: log.clone(), from: entries.size() };
            match self.client.call(AnswerLog(call)).await? {
                Answer::Entries(page) if !page.0.is_empty() => entries.extend(&page.0, size),
                _ => return Err(inconsistent()),
            }
        }
        let there = published(out, key)?;
        if there.as_ref().is_some_and(|there| !entries.hold(there)) {
            let message = format!("{} has entries that this mirror lacks", out.display());
            return Err(Error::new(Exit::Refused, message, "name another folder"));
        }
        entries.write(out, there.map_or(0, |there| there.state().size), &state)?;
        Ok(ExportReport { log: name, entries: size })
    }
}
