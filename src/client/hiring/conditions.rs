//! Settling the requirements of a saved job that were not compared.

use knackmesh_protocol::growth::Need;

use super::{Hiring, SavedJob};
use crate::{
    api::{
        Error,
        hiring::ReplaceJob,
        jobs::{Advert, ConditionDecision},
    },
    jobs::inputs,
    taxonomies,
};

#[knackmesh_macros::boxed]
impl Hiring<'_> {
    /// Decides one of [`SavedJob::conditions`], which its words name. With [`ConditionDecision::Require`], `skills` are the
    /// names of what it means, of which any one is enough. A single one may list requirements as
    /// [`JobCondition::offer`](crate::jobs::JobCondition::offer) does. A name that is no skill or licence is required as words.
    /// The job's posting and matches follow.
    ///
    /// # Errors
    /// When a name has no words or too many, and as for [`Advert::settle`](crate::jobs::Advert::settle) and [`Hiring::edit`].
    pub async fn settle(
        &self,
        number: u64,
        text: &str,
        decision: ConditionDecision,
        skills: &[String],
    ) -> Result<SavedJob, Error> {
        let vocabulary = taxonomies::vocabulary(self.client.home()?);
        self.settle_with(number, text, decision, inputs::requirements(skills, &vocabulary)?).await
    }

    /// The same, with the names resolved.
    #[doc(hidden)]
    pub async fn settle_with(
        &self,
        number: u64,
        text: &str,
        decision: ConditionDecision,
        needs: Vec<Need>,
    ) -> Result<SavedJob, Error> {
        self.decide(number, |advert| advert.settle_all(text, decision, needs)).await
    }

    /// Has applicants answer `question` about one of [`SavedJob::conditions`], by yes or no. The job's posting follows.
    ///
    /// # Errors
    /// As for [`Advert::ask_applicants`] and [`Hiring::edit`].
    pub async fn ask_applicants(&self, number: u64, text: &str, question: &str) -> Result<SavedJob, Error> {
        self.decide(number, |advert| advert.ask_applicants(text, question)).await
    }

    async fn decide(
        &self,
        number: u64,
        change: impl FnOnce(&mut Advert) -> Result<(), Error> + Send,
    ) -> Result<SavedJob, Error> {
        let mut draft = self.draft(number).await?;
        let posted = |advert: &Advert| (advert.required.clone(), advert.screening_questions());
        let before = posted(&draft.advert);
        change(&mut draft.advert)?;
        // A new posting would refuse the applications that are under way.
        if posted(&draft.advert) == before {
            self.client.call(ReplaceJob { number, draft }).await
        } else {
            self.replace(number, draft).await
        }
    }
}
