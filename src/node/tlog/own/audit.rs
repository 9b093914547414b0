//! Whether a log and the records of its home say the same.

use std::collections::HashSet;

use knackmesh_protocol::{
    credential::status::Purpose,
    limits::{ISSUED_ROWS_MAX, LOG_PADDING, LOG_PAGE},
    log::{self, Frontier, tree},
    text::shown,
};

use super::{OpenHome, frontier_of, padding, signer_seed};
use crate::{api::Error, store::Placed};

#[knackmesh_macros::operations]
impl OpenHome {
    /// Returns what is wrong, and how many entries are neither padding nor recorded here.
    ///
    /// Whether the entries are those that were signed, and of what is kept with them.
    #[operation(Computer)]
    pub(crate) fn check_log(&self) -> Result<(Vec<String>, usize), Error> {
        let own = self.own_log()?;
        let signer = self.log_signer(&own)?;
        let mut wrong = Vec::new();
        if let Err(refusal) = self.check_head(&own, &signer) {
            wrong.push(refusal.message);
        }
        let last = self.last_state(&own)?;
        if self.root_of(&own, last.state().size)? != last.state().root {
            wrong.push("the entries do not match the last signed checkpoint".to_owned());
        }
        let (mut frontier, mut unrecorded) = (Frontier::default(), HashSet::new());
        while frontier.size() < own.size {
            let page = self.store.log.entries(own.number, frontier.size(), LOG_PAGE)?;
            if page.is_empty() {
                wrong.push(format!("the entry {} is missing", frontier.size()));
                break;
            }
            for Placed { entry, opening } in &page {
                if opening.as_ref().is_some_and(|o| log::entry(&o.salt, o.credential) != *entry) {
                    wrong.push(format!(
                        "the entry {} does not match the credential stored with it",
                        frontier.size()
                    ));
                }
                if opening.is_none() && frontier.size() > 0 {
                    unrecorded.insert(*entry);
                }
                frontier.push(tree::leaf(entry));
            }
        }
        if wrong.is_empty() && frontier != frontier_of(&own)? {
            wrong.push("the entries do not match those that were appended".to_owned());
        }
        // A publication begins after the first entry, or where the one before it was filled up.
        let seed = signer_seed(&self.home)?;
        for from in (0..own.size).step_by(LOG_PADDING) {
            for placed in padding(&seed, from.max(1), LOG_PADDING as u64) {
                if !unrecorded.remove(&placed.entry) {
                    break;
                }
            }
        }
        wrong.extend(self.revocations_taken_back()?);
        Ok((wrong, unrecorded.len()))
    }

    /// Credentials whose revocation has an entry, and that the status lists would call good; in words.
    fn revocations_taken_back(&self) -> Result<Vec<String>, Error> {
        let (mut wrong, mut from) = (Vec::new(), 0);
        loop {
            let records = self.store.issued.records(from, ISSUED_ROWS_MAX)?;
            let Some((last, _)) = records.last() else { return Ok(wrong) };
            from = last + 1;
            for (_, record) in records {
                if let Some(place) = record.place
                    && let Some((_, entry, _)) = self.store.log.find(&log::revocation(&record.id))?
                    && self.store.issued.mark(&Purpose::Revocation, place)?.is_none()
                {
                    let id = shown(&record.id);
                    wrong.push(format!(
                        "the entry {entry} revokes {id}, and the revocation was undone: `knack issuer revoke` it again"
                    ));
                }
            }
        }
    }
}
