//! Signed scores, and checking them.

use knackmesh_protocol::{
    ranking::{Recomputed, ScoreStatement},
    signed::{Signed, Statement},
    summary::Summary,
    wire,
};

use super::{ScoreReport, Search};
use crate::{
    api::{Error, Exit, ScoreFile},
    taxonomies,
};

#[knackmesh_macros::boxed]
impl Search<'_> {
    /// Computes a signed score again from its inputs.
    ///
    /// # Errors
    /// When a signature does not verify, or the score was computed with another taxonomy or version.
    pub fn recompute(&self, file: &ScoreFile) -> Result<ScoreReport, Error> {
        let statement: Signed<ScoreStatement> = decoded(&file.statement)?;
        let summary: Signed<Summary> = decoded(&file.summary)?;
        let stated = statement.body();
        let vocabulary = taxonomies::vocabulary(self.client.home()?);
        let recomputed = stated.recompute(&summary, &vocabulary).map_err(|e| {
            Error::new(
                Exit::Failed,
                e.to_string(),
                "ask for the taxonomy and the version by which it was made",
            )
        })?;
        let computed = match recomputed {
            Recomputed::Same => i64::try_from(stated.points).unwrap_or(i64::MAX),
            Recomputed::Different { computed, .. } => computed,
        };
        Ok(ScoreReport {
            same: recomputed == Recomputed::Same,
            seeker: stated.seeker.did().to_string(),
            view: summary.body().view().to_string(),
            query: stated.query.to_string(),
            time: stated.time,
            points: stated.points,
            computed,
            terms: stated.terms.clone(),
            standing: stated.standing.clone(),
        })
    }
}

fn decoded<T: Statement>(hex: &str) -> Result<Signed<T>, Error> {
    let refuse = |why: String| Error::new(Exit::NotVerified, why, "ask for the file again");
    let bytes = wire::unhex(hex).ok_or_else(|| refuse("the file is damaged".to_owned()))?;
    Signed::decode(&bytes).map_err(|e| refuse(format!("a part of the file is not signed as it says: {e}")))
}
