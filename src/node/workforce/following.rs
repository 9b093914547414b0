//! Consents that follow the employee's skills: what the employee learns is sent to the surveyor too.

use knackmesh_protocol::key::{Did, PublicKey};
use serde::{Deserialize, Serialize};

use crate::{
    api::{Error, SurveyCode},
    clock::now,
    open_home::OpenHome,
    store::{
        StoreError,
        records::{self, Key},
    },
};

const SETTING: Key<Vec<Followed>> = records::SURVEYS_FOLLOWED.of();

#[derive(Serialize, Deserialize)]
struct Followed {
    surveyor: PublicKey,
    organisation: Did,
    /// Skills by URI.
    leave_out: Vec<String>,
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// Lets a consent follow the owner's skills, until it ends or is replaced.
    #[operation(Computer)]
    pub(crate) fn follow_survey(&self, survey: SurveyCode, leave_out: Vec<String>) -> Result<(), Error> {
        let leave_out =
            leave_out.iter().map(|name| Ok(self.skill(name)?.to_string())).collect::<Result<_, Error>>()?;
        self.unfollow_survey(survey.surveyor, &survey.organisation)?;
        let mut all = self.followed_surveys()?;
        all.push(Followed { surveyor: survey.surveyor, organisation: survey.organisation, leave_out });
        Ok(self.store.put(SETTING, &all)?)
    }

    pub(super) fn unfollow_survey(&self, surveyor: PublicKey, organisation: &Did) -> Result<(), StoreError> {
        let mut all = self.followed_surveys()?;
        all.retain(|one| one.surveyor != surveyor || one.organisation != *organisation);
        self.store.put(SETTING, &all)
    }

    /// Sends changed skills to the surveyors. Returns the number of consents that were renewed.
    ///
    /// Renews each followed consent whose skills have changed, with the same end. Returns how many.
    #[operation(Computer, Internal)]
    pub(crate) async fn refresh_surveys(&mut self) -> Result<usize, Error> {
        let mut renewed = 0;
        for Followed { surveyor, organisation, leave_out } in self.followed_surveys()? {
            let joined = self.store.joined_surveys()?.into_iter().find(|one| {
                let body = one.survey.body();
                body.surveyor() == surveyor && *body.organisation() == organisation && body.expires() > now()
            });
            let Some(joined) = joined.filter(|one| !one.survey.body().is_leave()) else { continue };
            let (before, code) =
                (joined.survey.body(), SurveyCode { organisation, surveyor, node: joined.node.clone() });
            let claims = self.survey_claims(&leave_out).await?;
            // Without any skill there is no consent to sign; the last one stands until the employee leaves.
            if claims.is_empty() || claims == before.claims() {
                continue;
            }
            self.consent_to_survey(&code, claims, |_| before.expires(), false)?;
            renewed += 1;
        }
        Ok(renewed)
    }

    fn followed_surveys(&self) -> Result<Vec<Followed>, StoreError> {
        Ok(self.store.get(SETTING)?.unwrap_or_default())
    }

    #[operation(Computer, Internal)]
    fn has_joined_surveys(&mut self) -> Result<bool, Error> {
        Ok(!self.store.joined_surveys()?.is_empty())
    }
}
