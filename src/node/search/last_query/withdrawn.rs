//! Taking people out of the last query. The others keep their ranks.

use knackmesh_protocol::{key::PublicKey, signed::Signed, summary::Summary, wire};

use super::{Row, named, row_name};
use crate::{open_home::OpenHome, store::StoreError};

impl OpenHome {
    pub(crate) fn queried_views(&self) -> Result<Vec<PublicKey>, StoreError> {
        Ok(self.query_rows()?.into_iter().filter_map(|(_, row)| row.view).collect())
    }

    pub(crate) fn queried_summaries(&self) -> Result<Vec<Signed<Summary>>, StoreError> {
        Ok(self.query_rows()?.into_iter().filter_map(|(_, row)| row.summary()).collect())
    }

    /// Deletes a pseudonym's result up to a sequence, and says whether there was one. A presentation has a consent of its
    /// own, which a withdrawal of the profile does not end.
    pub(crate) fn drop_result_of(&self, view: &PublicKey, ceiling: u64) -> Result<bool, StoreError> {
        // Most withdrawals in the network are those of others.
        if !self.store.query_mentions(&wire::encode(view))? {
            return Ok(false);
        }
        let mut has_any = false;
        for (rank, row) in self.query_rows()?.into_iter().filter(|(_, row)| row.view == Some(*view)) {
            let is_presented = row.result("").is_some_and(|result| result.holder != result.view);
            if !is_presented && row.summary().is_none_or(|summary| summary.body().sequence() <= ceiling) {
                let name = row_name(rank);
                self.store.replace_query_values(&name, vec![named(&name, &Row::default())])?;
                has_any = true;
            }
        }
        Ok(has_any)
    }
}
