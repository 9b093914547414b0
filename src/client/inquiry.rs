//! Inquiries between a searcher and a candidate, and their messages.

mod applicant_mail;
mod delivery;
mod inbox;
mod organisation;
mod retention;

use knackmesh_protocol::{signed::Signed, summary::Summary};

pub use self::delivery::{Dispatch, Pending};
use super::Client;
pub use crate::api::inquiry::details::normalised;
pub use crate::api::party::{Party, PartyStanding, caveats::IssuerCaveat};
pub use crate::api::{
    InviteOrder,
    inquiry::{
        Askers,
        details::{
            Acceptance, Attachment, CheckedName, JobDetails, OrganisationProfile, Standing, VerificationFile,
            WebsiteCheck, WebsiteState,
        },
        inbox::{Conversation, DeliveryState, LastMessage, MessageKind, Template},
        interview::{Interview, Proposal},
        retention::{ApplicationStatus, Retention},
    },
};
use crate::{
    api::{
        Error, InquiryReport, InquiryRow, RulesReport,
        inquiry::{
            ChangeRules, DeclineInquiry, EndInquiry, GetPresented, GetPublishedBeside, InviteToProject,
            ListInquiries, SendReply, SendRequests, ShowInquiry, Track, WriteMessage,
        },
    },
    verify::{Asker, Question, recheck},
};

/// Inquiries between a searcher and a candidate, and their messages.
///
/// Inquiries, answers and messages are queued in the outbox, and delivered while the home's node runs.
///
/// ```no_run
/// # mod knackmesh { pub use knackmesh_client::{self as client, Client}; pub use knackmesh_node::*; }
/// # async fn example(client: knackmesh::Client) -> Result<(), knackmesh::api::Error> {
/// use knackmesh::client::inquiry::InviteOrder;
///
/// // The best result of the last query.
/// let invite = InviteOrder { ranks: vec![1], ..InviteOrder::new("Night nurse", "jobs@example.org") };
/// for row in client.inquiry().send(invite).await? {
///     println!("inquiry {} is {}", row.number, row.state);
/// }
/// # Ok(()) }
/// ```
#[derive(Clone, Copy, Debug)]
pub struct Inquiries<'a> {
    pub(super) client: &'a Client,
}

/// A candidate's answer to an inquiry. The default proves the skills that were asked for, and says nothing else.
#[derive(Clone, Debug, Default)]
pub struct Accept {
    /// Skills to prove, by URI or name, instead of those that were asked for.
    pub share: Vec<String>,
    /// Agree to talk, and present no credential.
    pub bare: bool,
    /// Where the candidate is reached; may be empty.
    pub contact: String,
    /// A message; may be empty.
    pub text: String,
}

/// A change of who may send inquiries. The default changes nothing.
#[derive(Clone, Debug, Default)]
pub struct Rules {
    /// Who may ask.
    pub from: Option<Askers>,
    /// How many inquiries are accepted a day; 0 for no limit.
    pub a_day: Option<u32>,
    /// Names or domains to add to the [hide list](crate::publication::Visibility).
    pub hide_from: Vec<String>,
    /// Those to remove from it.
    pub show_to: Vec<String>,
}

#[knackmesh_macros::boxed]
impl Inquiries<'_> {
    /// Sends an inquiry to candidates whom the last query found.
    ///
    /// # Errors
    /// When a recipient is not among the results, or a field is out of bounds.
    pub async fn send(&self, invite: InviteOrder) -> Result<Vec<InquiryRow>, Error> {
        self.send_job(invite, JobDetails::default()).await
    }

    /// The same with the job's place, hours and pay. An empty employer, website or contact is the organisation's.
    ///
    /// # Errors
    /// When a recipient is not among the results, or a field is out of bounds.
    pub async fn send_job(&self, invite: InviteOrder, job: JobDetails) -> Result<Vec<InquiryRow>, Error> {
        self.client.call(SendRequests { order: invite, job: job.into(), summaries: Vec::new() }).await
    }

    /// Sends an inquiry to the holder of each summary, or to none, and returns the numbers in the same order.
    ///
    /// # Errors
    /// When a summary has expired, or a field is out of bounds.
    pub async fn send_to(
        &self,
        summaries: &[Signed<Summary>],
        invite: InviteOrder,
        job: JobDetails,
    ) -> Result<Vec<u64>, Error> {
        let order = InviteOrder { ranks: Vec::new(), people: Vec::new(), ..invite };
        let rows =
            self.client.call(SendRequests { order, job: job.into(), summaries: summaries.to_vec() }).await?;
        Ok(rows.iter().map(|row| row.number).collect())
    }

    /// Ends one conversation, with a last message if there is one.
    #[doc(hidden)]
    pub async fn end_with(&self, number: u64, last_message: Option<&str>) -> Result<InquiryReport, Error> {
        self.client.call(EndInquiry { number, message: last_message.map(str::to_owned), project: None }).await
    }

    /// Accepts a received inquiry with a name and a CV. The CV follows the acceptance through the outbox.
    ///
    /// # Errors
    /// When the inquiry is not open, a field is out of bounds, or no published credential proves the skills;
    /// [`Code::HOST_WOULD_KNOW`](crate::api::Code::HOST_WOULD_KNOW) without [`Acceptance::host_may_know`].
    pub async fn reply(&self, number: u64, reply: Acceptance) -> Result<InquiryReport, Error> {
        reply.check()?;
        self.check_default(number, reply.share.is_empty() && !reply.bare).await?;
        if !reply.host_may_know {
            let tracked = self.client.call(Track(vec![number])).await?;
            self.client.privacy().require_unexposed(tracked.of(number).details.hosted_by.as_deref()).await?;
        }
        let reply = Acceptance { text: normalised(&reply.text), ..reply };
        self.client.call(SendReply { number, reply }).await
    }

    /// The inquiries that this home sent, or those that it received, oldest first.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn list(&self, sent: bool) -> Result<Vec<InquiryRow>, Error> {
        self.client.call(ListInquiries { sent }).await
    }

    /// One inquiry with its messages. It is marked as read, unless `quietly` is set.
    ///
    /// # Errors
    /// When there is no such inquiry.
    pub async fn show(&self, number: u64, quietly: bool) -> Result<InquiryReport, Error> {
        self.client.call(ShowInquiry { number, quietly }).await
    }

    /// Accepts a received inquiry, and presents credentials to its sender.
    ///
    /// # Errors
    /// As for [`Inquiries::reply`].
    pub async fn accept(&self, number: u64, accept: Accept) -> Result<InquiryReport, Error> {
        let Accept { share, bare, contact, text } = accept;
        self.reply(number, Acceptance { share, bare, contact, text, ..Acceptance::default() }).await
    }

    /// A discreet profile, and one whose owner the sender knows from another, shows only credentials that were chosen.
    async fn check_default(&self, number: u64, is_default: bool) -> Result<(), Error> {
        let report = if is_default { Some(self.show(number, true).await?) } else { None };
        match report.filter(|report| report.showable.iter().any(|row| row.asked)) {
            Some(report) => self.client.privacy().require_choice(&report.row.with).await,
            None => Ok(()),
        }
    }

    /// Declines a received inquiry. Its sender is told only if there is a reason.
    ///
    /// # Errors
    /// When the inquiry is not open.
    pub async fn decline(&self, number: u64, reason: Option<&str>) -> Result<InquiryReport, Error> {
        self.client.call(DeclineInquiry { number, reason: reason.map(normalised) }).await
    }

    /// Writes to the other party of an accepted inquiry.
    ///
    /// # Errors
    /// When the inquiry is not accepted or was ended, or the text is too long.
    pub async fn write(&self, number: u64, text: &str) -> Result<InquiryReport, Error> {
        self.client.call(WriteMessage { number, text: normalised(text) }).await
    }

    /// Writes as [`Inquiries::write`] does, and invites to the project of one of the home's contracts, if one is named. The
    /// text may then be empty.
    ///
    /// # Errors
    /// As for [`Inquiries::write`], and when the home has no such contract.
    pub async fn write_inviting(
        &self,
        number: u64,
        text: &str,
        project: Option<&str>,
    ) -> Result<InquiryReport, Error> {
        let Some(project) = project else { return self.write(number, text).await };
        let order = InviteToProject { number, project: project.to_owned(), text: text.to_owned() };
        self.client.call(order).await
    }

    /// Ends a conversation.
    ///
    /// # Errors
    /// When there is no such inquiry, or it cannot be ended.
    pub async fn end(&self, number: u64) -> Result<InquiryReport, Error> {
        self.end_with(number, None).await
    }

    /// Changes who may send inquiries, and returns the rules.
    ///
    /// # Errors
    /// When an entry for the hide list names nobody, or the list is full.
    pub async fn rules(&self, change: Rules) -> Result<RulesReport, Error> {
        let Rules { from, a_day, hide_from, show_to } = change;
        let (publication, mut hiding) = (self.client.publication(), None);
        if !hide_from.is_empty() || !show_to.is_empty() {
            let wanted = publication.visibility_with(&hide_from, &show_to).await?;
            hiding = Some(publication.apply_visibility(wanted).await?);
        }
        Ok(RulesReport { hiding, ..self.client.call(ChangeRules { from, a_day }).await? })
    }

    /// Fetches the status lists and keys of the credentials presented for an inquiry, so that [`Inquiries::show`] verifies with them.
    ///
    /// `on_fetch` is called before a server is asked. Returns the reasons of the fetches that failed.
    ///
    /// # Errors
    /// When there is no such inquiry, or the home's fetch settings cannot be used.
    pub async fn recheck(
        &self,
        number: u64,
        on_fetch: &(dyn Fn(&Question<'_>) + Sync),
    ) -> Result<Vec<String>, Error> {
        let mut texts = self.client.call(GetPresented { inquiry: number }).await?;
        texts.extend(self.client.call(GetPublishedBeside { inquiry: number }).await?);
        let fetcher = self.client.wallet().status_fetcher().await?;
        // Slow servers must not keep the home locked.
        self.client.release().await;
        Ok(recheck(&texts, &Asker::new(&fetcher, on_fetch)).await)
    }
}
