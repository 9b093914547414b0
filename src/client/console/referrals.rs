//! Passing reports on to other hubs, and hiding their profiles.

use futures::future::join_all;
use knackmesh_protocol::hub::{
    cases::Submission,
    moderation::{Attempt, Measure, Objection, Referral},
    request::Action,
};
use tracing::debug;

use super::{CaseRow, Console, Decided};
use crate::{
    api::{
        Code, Error, Exit,
        hub::{FindProfiles, ListReferrals, NoteReferral, referrals::OtherProfile},
        search::number::person,
    },
    duties::Pass,
    hub_settings::HubSettings,
};

/// Referrals that one pass sends.
const AT_ONCE: usize = 4;

#[knackmesh_macros::boxed]
impl Console<'_> {
    /// A profile from the network, by its pseudonym or candidate number.
    pub async fn other_profile(&self, query: &str) -> Result<OtherProfile, Error> {
        let mut found = self.client.call(FindProfiles { query: query.to_owned() }).await?;
        if found.len() > 1 {
            let views = Vec::from_iter(found.iter().map(|one| one.summary.body().view().to_string()));
            let hint = format!("name the pseudonym: {}", views.join(" or "));
            let error = Error::new(Exit::Usage, "several profiles have that number", hint);
            return Err(error.with_code(Code::MEMBER_AMBIGUOUS));
        }
        Ok(found.pop().ok_or(Objection::Unknown)?)
    }

    /// Hides such a profile from the hub's recruiters. With `tells_hub`, its hub gets the reason as a report.
    pub async fn hide_profile(&self, query: &str, tells_hub: bool, reason: &str) -> Result<Decided, Error> {
        let invalid = |message: &str, hint: &str| {
            Error::new(Exit::Usage, message, hint).with_code(Code::MODERATION_INVALID)
        };
        let OtherProfile { summary, hub, .. } = self.other_profile(query).await?;
        let view = summary.body().view().to_string();
        if self.has_member(&view).await? {
            return Err(invalid("that is a member of this hub", "warn or remove the member instead"));
        }
        if tells_hub && hub.is_none() {
            return Err(invalid("that profile is at no hub", "leave out --tell-hub"));
        }
        self.decide(Measure::Hide { profile: Box::new(summary), tells_hub }, reason, &person(&view), None)
            .await
    }

    /// What can be done about a report whose subject is at another hub, or at none.
    pub(super) async fn measures_beyond(
        &self,
        case: &CaseRow,
    ) -> Result<Vec<(&'static str, Measure)>, Error> {
        let file = self.case(case.number).await?;
        let has_hub = !file.other_hubs.is_empty();
        let mut all = Vec::from_iter(has_hub.then_some(("pass_on", Measure::PassOn(case.number))));
        if let Some(summary) = file.summary
            && !self.has_member(&summary.body().view().to_string()).await?
        {
            let hide = |tells_hub| Measure::Hide { profile: Box::new(summary.clone()), tells_hub };
            all.push(("hide", hide(false)));
            all.extend(has_hub.then(|| ("hide_and_tell", hide(true))));
        }
        Ok(all)
    }

    /// Sends the reports that are due at other hubs.
    pub(crate) async fn referrals_pass(self, pass: &mut Pass<'_>) -> Result<(), Error> {
        if !HubSettings::path(self.client.home()?).exists() {
            return Ok(());
        }
        let (due, next) = self.client.call(ListReferrals { most: AT_ONCE }).await?;
        if due.is_empty() {
            pass.again_at(next);
            return Ok(());
        }
        let sending: Vec<_> = due.iter().map(|one| self.send_referral(one)).collect();
        for (one, sent) in due.iter().zip(join_all(sending).await) {
            let attempt = sent.inspect_err(|error| debug!(%error, "a report is passed on later"));
            let note = NoteReferral { reference: one.reference, attempt: attempt.unwrap_or(Attempt::Failed) };
            self.client.call(note).await?;
        }
        pass.again();
        Ok(())
    }

    async fn send_referral(&self, referral: &Referral) -> Result<Attempt, Error> {
        let Referral { reference, to, report } = referral.clone();
        let key = self.client.home()?.keys()?.node;
        self.client
            .hub()
            .order(&to, &key, Action::Submit(Submission::Referral { reference, report }))
            .await?;
        Ok(Attempt::Delivered)
    }
}
