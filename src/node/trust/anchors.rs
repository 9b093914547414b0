//! The X.509 trust anchors of a home.

use knackmesh_protocol::{
    limits::{TRUST_ANCHOR_SUBJECTS_MAX, TRUST_ANCHORS_MAX},
    text::shown,
    x509::TrustAnchor,
};

use crate::{
    api::{
        Error, Exit,
        trust::anchors::{AnchorRow, Anchors},
    },
    open_home::OpenHome,
    store::{
        Store, StoreError,
        records::{self, Key},
    },
};

const SETTING: Key<Vec<AnchorRow>> = records::TRUST_ANCHORS.of();

pub(crate) fn of_store(store: &Store) -> Result<Vec<TrustAnchor>, StoreError> {
    AnchorRow::anchors(&stored(store)?).map_err(|_| StoreError::Entry("settings"))
}

fn stored(store: &Store) -> Result<Vec<AnchorRow>, StoreError> {
    Ok(store.get(SETTING)?.unwrap_or_default())
}

#[knackmesh_macros::operations]
impl OpenHome {
    #[operation]
    pub(crate) fn anchors(&mut self, order: Anchors) -> Result<Vec<AnchorRow>, Error> {
        let mut rows = stored(&self.store)?;
        match order {
            Anchors::List => return Ok(rows),
            Anchors::Add(added) => added.into_iter().try_for_each(|row| add(&mut rows, row))?,
            Anchors::Remove(digits) => drop(rows.remove(place_of(&rows, &digits)?)),
        }
        let anchors = AnchorRow::anchors(&rows)?;
        self.store.put(SETTING, &rows)?;
        self.store.flush()?;
        self.trust.for_candidates =
            std::mem::take(&mut self.trust.for_candidates).with_anchors(anchors.clone());
        self.trust.list = std::mem::take(&mut self.trust.list).with_anchors(anchors);
        Ok(rows)
    }
}

fn add(rows: &mut Vec<AnchorRow>, mut row: AnchorRow) -> Result<(), Error> {
    if let Some(at) = rows.iter().position(|old| old.fingerprint == row.fingerprint) {
        let old = rows.remove(at);
        row.any_subject |= old.any_subject;
        row.subjects.extend(old.subjects);
    }
    row.subjects.sort();
    row.subjects.dedup();
    if rows.len() >= TRUST_ANCHORS_MAX || row.subjects.len() > TRUST_ANCHOR_SUBJECTS_MAX {
        let message = format!(
            "a home has at most {TRUST_ANCHORS_MAX} trust anchors, each with at most {TRUST_ANCHOR_SUBJECTS_MAX} subjects"
        );
        return Err(Error::new(Exit::Refused, message, "add only those that you need, or remove some"));
    }
    rows.push(row);
    Ok(())
}

/// Fingerprints are copied from other programs, which print them in upper case with colons.
fn place_of(rows: &[AnchorRow], typed: &str) -> Result<usize, Error> {
    let digits = typed.replace(':', "").to_ascii_lowercase();
    let mut meant =
        (0..).zip(rows).filter(|(_, row)| !digits.is_empty() && row.fingerprint.starts_with(&digits));
    let problem = match (meant.next(), meant.next()) {
        (Some((at, _)), None) => return Ok(at),
        (None, _) => "no trust anchor has this fingerprint",
        (Some(_), Some(_)) => "several fingerprints begin with this",
    };
    Err(Error::new(Exit::Failed, format!("{}: {problem}", shown(typed)), "see `knack trust anchor list`"))
}
