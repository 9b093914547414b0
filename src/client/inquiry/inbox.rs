//! The list of conversations, templates for messages, and interviews.

use knackmesh_node::inquiry::inbox::no_template;

use super::{Attachment, Inquiries};
use crate::{
    api::{
        Error, InquiryReport,
        inquiry::{
            AnswerInterview, GetCalendar, GetKeptReply, GetStandings, ListTemplates, ProposeInterview,
            SetTemplate, Track,
            inbox::Template,
            interview::{Interview, Proposal},
        },
    },
    language::{Language, Translate},
};

#[knackmesh_macros::boxed]
impl Inquiries<'_> {
    /// The home's templates for messages, by name.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn templates(&self) -> Result<Vec<Template>, Error> {
        self.client.call(ListTemplates {}).await
    }

    /// That CV with its content.
    #[doc(hidden)]
    pub async fn kept_cv(&self) -> Result<Option<super::Attachment>, Error> {
        Ok(self.client.call(GetKeptReply { only_names: None }).await?.cv)
    }

    /// Adds a template or replaces the one of its name, and returns all.
    ///
    /// # Errors
    /// [`Code::TEMPLATE_INVALID`](crate::api::Code::TEMPLATE_INVALID).
    pub async fn set_template(&self, template: Template) -> Result<Vec<Template>, Error> {
        self.client.call(SetTemplate { name: template.name, text: Some(template.text) }).await
    }

    /// Deletes a template, and returns the others.
    ///
    /// # Errors
    /// When there is none of this name.
    pub async fn remove_template(&self, name: &str) -> Result<Vec<Template>, Error> {
        self.client.call(SetTemplate { name: name.to_owned(), text: None }).await
    }

    /// The text of a template for one conversation. Nothing is sent.
    ///
    /// # Errors
    /// When there is no such template or inquiry.
    pub async fn fill_template(&self, number: u64, name: &str) -> Result<String, Error> {
        let template = self
            .templates()
            .await?
            .into_iter()
            .find(|one| one.name == name)
            .ok_or_else(|| no_template(name))?;
        let (role, other) = (
            self.show(number, true).await?.row.role,
            self.client.call(GetStandings { numbers: vec![number] }).await?.pop(),
        );
        Ok(template.filled(other.and_then(|one| one.name).as_deref(), &role))
    }

    /// The latest proposal for an interview in a conversation.
    ///
    /// # Errors
    /// When there is no such inquiry.
    pub async fn interview(&self, number: u64) -> Result<Option<Interview>, Error> {
        self.show(number, true).await?;
        Ok(self.client.call(Track(vec![number])).await?.of(number).details.interview.clone())
    }

    /// Proposes a time to the other party of an accepted inquiry. Either party can.
    ///
    /// # Errors
    /// When the time has passed, a field is out of bounds, or the conversation is not open.
    pub async fn propose_interview(&self, number: u64, proposal: Proposal) -> Result<InquiryReport, Error> {
        self.client.call(ProposeInterview { number, proposal }).await
    }

    /// Accepts the other party's proposal, which `round` names so that a later one is not accepted unseen.
    ///
    /// # Errors
    /// [`Code::INTERVIEW_NOT_OPEN`](crate::api::Code::INTERVIEW_NOT_OPEN).
    pub async fn accept_interview(
        &self,
        number: u64,
        round: u32,
        message: &str,
    ) -> Result<InquiryReport, Error> {
        self.client.call(AnswerInterview { number, round, accepts: true, message: message.to_owned() }).await
    }

    /// Declines or calls off a proposal of either party.
    ///
    /// # Errors
    /// [`Code::INTERVIEW_NOT_OPEN`](crate::api::Code::INTERVIEW_NOT_OPEN).
    pub async fn cancel_interview(
        &self,
        number: u64,
        round: u32,
        message: &str,
    ) -> Result<InquiryReport, Error> {
        self.client.call(AnswerInterview { number, round, accepts: false, message: message.to_owned() }).await
    }

    /// The interview as an iCalendar file. An employer's is recorded among the exports.
    ///
    /// # Errors
    /// When none was proposed.
    pub async fn calendar(&self, number: u64, language: Language) -> Result<Attachment, Error> {
        let (title, retention) =
            (language.say("calendar-interview"), language.say("dossier-column-delete-by"));
        let cancelled = Some(language.say("calendar-cancelled"));
        self.client.call(GetCalendar { number, title, cancelled, retention }).await
    }
}
