//! The list of conversations, interviews, and templates for messages.

use schemars::JsonSchema;
use serde::Deserialize;

use super::input::{Body, Path, query_parameters};
use crate::{
    api::{Error, inquiry::ListConversations},
    client::{
        Client,
        inquiry::{Attachment, Conversation, Interview, Proposal, Template},
    },
    words::Language,
};

query_parameters! {
    struct Side {
        /// Those that others began, in place of those that this home did.
        received: Option<bool>,
    }
}

#[derive(Deserialize, JsonSchema)]
pub(super) struct InquiryNumber {
    /// The number of a sent or received inquiry.
    number: u64,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct InterviewProposal {
    /// Such as `2027-01-14T10:00+01:00`; without an offset it is in the node's time zone.
    at: String,
    /// 45 if it is left out.
    minutes: Option<u32>,
    /// An address or a link.
    #[serde(default)]
    place: String,
    #[serde(default)]
    message: String,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct InterviewAnswer {
    /// That of the proposal.
    round: u32,
    /// False declines it, or calls it off.
    accept: bool,
    #[serde(default)]
    message: String,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct TemplateChange {
    name: String,
    /// `{name}` stands for the other party, and `{job}` for the job title. Without a text the template is deleted.
    text: Option<String>,
}

pub(super) async fn list(client: Client, side: Side) -> Result<Vec<Conversation>, Error> {
    client.call(ListConversations { sent: side.received != Some(true) }).await
}

async fn state(client: &Client, number: u64) -> Result<Interview, Error> {
    let lost = || Error::new(crate::api::Exit::Refused, "the conversation was deleted", "send a new inquiry");
    client.inquiry().interview(number).await?.ok_or_else(lost)
}

pub(super) async fn propose(
    client: Client,
    Path(at): Path<InquiryNumber>,
    Body(asked): Body<InterviewProposal>,
) -> Result<Interview, Error> {
    let InterviewProposal { at: time, minutes, place, message } = asked;
    let proposal =
        Proposal { minutes: minutes.unwrap_or(Proposal::MINUTES), place, message, ..Proposal::at(&time)? };
    client.inquiry().propose_interview(at.number, proposal).await?;
    state(&client, at.number).await
}

pub(super) async fn answer(
    client: Client,
    Path(at): Path<InquiryNumber>,
    Body(answer): Body<InterviewAnswer>,
) -> Result<Interview, Error> {
    match answer.accept {
        true => client.inquiry().accept_interview(at.number, answer.round, &answer.message).await?,
        false => client.inquiry().cancel_interview(at.number, answer.round, &answer.message).await?,
    };
    state(&client, at.number).await
}

pub(super) async fn calendar(client: Client, Path(at): Path<InquiryNumber>) -> Result<Attachment, Error> {
    client.inquiry().calendar(at.number, Language::English).await
}

pub(super) async fn templates(client: Client) -> Result<Vec<Template>, Error> {
    client.inquiry().templates().await
}

pub(super) async fn change_template(
    client: Client,
    Body(change): Body<TemplateChange>,
) -> Result<Vec<Template>, Error> {
    match change.text {
        Some(text) => client.inquiry().set_template(Template::new(change.name, text)).await,
        None => client.inquiry().remove_template(&change.name).await,
    }
}
