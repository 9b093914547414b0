//! Consents that follow the employee's skills: what the employee learns is sent to the surveyor too.

use knackmesh_protocol::key::{Did, PublicKey};
use serde::{Deserialize, Serialize};

use crate::{
    api::{Error, SurveyCode, workforce::FollowSurvey},
    clock::now,
    service::OpenHome,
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

impl OpenHome {
    pub(crate) fn follow_survey(
        &self,
        FollowSurvey { survey, leave_out }: FollowSurvey,
    ) -> Result<(), Error> {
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

    /// Renews each followed consent whose skills have changed, with the same end. Returns how many.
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
}
