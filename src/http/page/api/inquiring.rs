//! Inquiries by scripts: what commands of the same names do.

use knackmesh_protocol::time::Day;
use schemars::JsonSchema;
use serde::Deserialize;

use super::input::{Body, Path};
use crate::{
    api::{
        Error, InquiryReport, InquiryRow, InviteOrder, RulesReport,
        inquiry::{
            AgreeToExtension, BlockSearcher, GetCv, RequestExtension, Track, delivery::TrackedInquiry,
        },
        schemas,
    },
    client::{
        Client,
        inquiry::{
            Acceptance, Askers, Attachment, JobDetails, OrganisationProfile, Rules, VerificationFile,
            WebsiteCheck,
        },
    },
};

type Inquiries = Vec<TrackedInquiry<InquiryRow>>;
type Conversation = TrackedInquiry<InquiryReport>;

/// A question to people whom the last query found, by rank or by pseudonym.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Question {
    /// Ranks in the last query.
    #[serde(default)]
    ranks: Vec<usize>,
    /// In addition, pseudonyms that the last query found.
    #[serde(default)]
    people: Vec<String>,
    role: String,
    /// Where people reach you about their data; the default is the organisation's contact.
    #[serde(default)]
    contact: String,
    #[serde(default)]
    job: JobDetails,
    #[serde(default)]
    message: String,
    /// The id of a contract, to invite them to that project.
    project: Option<String>,
    purpose: Option<String>,
    reply_by_ms: Option<u64>,
    retention_days: Option<u32>,
    /// A credential by which an organisation says that you act for it.
    organisation: Option<String>,
}

impl From<Question> for InviteOrder {
    fn from(asked: Question) -> Self {
        let default = InviteOrder::new(asked.role, asked.contact);
        InviteOrder {
            ranks: asked.ranks,
            people: asked.people,
            purpose: asked.purpose.map_or(default.purpose, Into::into),
            text: asked.message,
            project: asked.project,
            retention_days: asked.retention_days.unwrap_or(default.retention_days),
            reply_by_ms: asked.reply_by_ms.unwrap_or(default.reply_by_ms),
            organisation: asked.organisation,
            ..default
        }
    }
}

#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Yes {
    number: u64,
    /// Skills to prove; when empty, all that are asked for.
    #[serde(default)]
    share: Vec<String>,
    /// Show nothing, and only agree to talk.
    #[serde(default)]
    bare: bool,
    /// Show each credential with the name that its issuer has checked. Default: if `name` is given, unless discreet.
    checked_name: Option<bool>,
    /// Answers to the screening questions, each with its question. Any may be left out.
    #[serde(default)]
    #[schemars(with = "Vec<crate::api::schemas::ScreeningAnswer>")]
    answers: Vec<knackmesh_protocol::screening::Answer>,
    /// Send it although the profile is discreet and its hub hosts the employer.
    #[serde(default)]
    host_may_know: bool,
    #[serde(default)]
    contact: String,
    #[serde(default)]
    message: String,
    #[serde(default)]
    name: String,
    /// It is sent after the acceptance.
    cv: Option<Attachment>,
}

#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct End {
    number: u64,
    /// A last message. It also reaches a candidate who has not answered.
    message: Option<String>,
}

#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct Website {
    /// A received inquiry, whose sender's website is checked; without it, the own organisation's.
    number: Option<u64>,
}

#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct No {
    number: u64,
    /// Without one, nobody is told.
    reason: Option<String>,
}

#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct Message {
    number: u64,
    text: String,
    /// The id of a contract, to invite them to that project. The text may then be empty.
    project: Option<String>,
}

#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Number {
    /// The inquiry's number in the list.
    pub number: u64,
}

#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct Block {
    /// The number of an inquiry of theirs, or their DID.
    who: String,
    #[serde(default)]
    undo: bool,
}

#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct NewRules {
    #[schemars(with = "Option<schemas::Askers>")]
    from: Option<Askers>,
    /// The most inquiries a day; 0 for no limit.
    a_day: Option<u32>,
    #[serde(default)]
    hide_from: Vec<String>,
    #[serde(default)]
    show_to: Vec<String>,
}

pub(super) async fn sent(client: Client) -> Result<Inquiries, Error> {
    list(&client, true).await
}

pub(super) async fn received(client: Client) -> Result<Inquiries, Error> {
    list(&client, false).await
}

async fn list(client: &Client, sent: bool) -> Result<Inquiries, Error> {
    client.hub().start_fetching().await;
    let rows = client.inquiry().list(sent).await?;
    let tracked = client.call(Track(rows.iter().map(|row| row.number).collect())).await?;
    Ok(rows.into_iter().map(|row| tracked.attach(row.number, row)).collect())
}

/// A script that looks leaves the news to the owner.
pub(super) async fn show(
    client: Client,
    Path(Number { number }): Path<Number>,
) -> Result<Conversation, Error> {
    client.hub().start_fetching().await;
    let report = client.inquiry().show(number, true).await?;
    Ok(client.call(Track(vec![number])).await?.attach(number, report))
}

pub(super) async fn inquire(client: Client, Body(question): Body<Question>) -> Result<Inquiries, Error> {
    if client.actor().is_some() && !question.ranks.is_empty() {
        return Err(super::input::invalid("ranks", "the last query may be a colleague's, so name `people`"));
    }
    let job = question.job.clone();
    let mut rows = client.inquiry().send_job(question.into(), job).await?;
    let dispatch = client.inquiry().await_sent(&mut rows).await?;
    Ok(rows.into_iter().map(|row| dispatch.tracked.attach(row.number, row)).collect())
}

pub(super) async fn accept(client: Client, Body(yes): Body<Yes>) -> Result<Conversation, Error> {
    let Yes { number, share, bare, contact, message, name, cv, checked_name, answers, host_may_know } = yes;
    let reply =
        Acceptance { name, contact, text: message, cv, share, bare, checked_name, answers, host_may_know };
    answered(&client, client.inquiry().reply(number, reply).await?).await
}

pub(super) async fn cv(client: Client, Path(Number { number }): Path<Number>) -> Result<Attachment, Error> {
    client.call(GetCv { number }).await
}

pub(super) async fn organisation(client: Client) -> Result<Option<OrganisationProfile>, Error> {
    client.inquiry().organisation().await
}

/// The profile that replaces the present one.
#[derive(Deserialize, JsonSchema)]
pub(super) struct NewOrganisation(OrganisationProfile);

pub(super) async fn set_organisation(
    client: Client,
    Body(NewOrganisation(profile)): Body<NewOrganisation>,
) -> Result<OrganisationProfile, Error> {
    client.inquiry().set_organisation(profile).await
}

pub(super) async fn verification_file(client: Client) -> Result<VerificationFile, Error> {
    client.inquiry().verification_file().await
}

pub(super) async fn check_website(
    client: Client,
    Body(website): Body<Website>,
) -> Result<WebsiteCheck, Error> {
    match website.number {
        Some(number) => client.inquiry().check_sender(number).await,
        None => client.inquiry().check_own_website().await,
    }
}

pub(super) async fn decline(client: Client, Body(no): Body<No>) -> Result<Conversation, Error> {
    answered(&client, client.inquiry().decline(no.number, no.reason.as_deref()).await?).await
}

pub(super) async fn message(client: Client, Body(message): Body<Message>) -> Result<Conversation, Error> {
    let Message { number, text, project } = message;
    answered(&client, client.inquiry().write_inviting(number, &text, project.as_deref()).await?).await
}

pub(super) async fn end(client: Client, Body(end): Body<End>) -> Result<Conversation, Error> {
    answered(&client, client.inquiry().end_with(end.number, end.message.as_deref()).await?).await
}

#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct RetentionExtension {
    number: u64,
    /// The last day, as `YYYY-MM-DD`. A request without it is for 180 days more; an agreement repeats the request's.
    until: Option<String>,
}

fn day(text: &str) -> Result<Day, Error> {
    text.parse().map_err(|_| super::input::invalid("until", "write a day as YYYY-MM-DD"))
}

pub(super) async fn extend(
    client: Client,
    Body(asked): Body<RetentionExtension>,
) -> Result<Conversation, Error> {
    let until = asked.until.as_deref().map(day).transpose()?;
    answered(&client, client.call(RequestExtension { number: asked.number, until }).await?).await
}

pub(super) async fn agree(
    client: Client,
    Body(asked): Body<RetentionExtension>,
) -> Result<Conversation, Error> {
    let until = day(&asked.until.unwrap_or_default())?;
    answered(&client, client.call(AgreeToExtension { number: asked.number, until }).await?).await
}

async fn answered(client: &Client, report: InquiryReport) -> Result<Conversation, Error> {
    let dispatch = client.inquiry().await_answer(&report).await?.unwrap_or_default();
    Ok(dispatch.tracked.attach(report.row.number, report))
}

pub(super) async fn block(client: Client, Body(block): Body<Block>) -> Result<RulesReport, Error> {
    client.call(BlockSearcher { who: block.who.clone(), blocked: !block.undo }).await
}

pub(super) async fn rules(client: Client) -> Result<RulesReport, Error> {
    client.inquiry().rules(Rules::default()).await
}

pub(super) async fn change_rules(client: Client, Body(rules): Body<NewRules>) -> Result<RulesReport, Error> {
    let NewRules { from, a_day, hide_from, show_to } = rules;
    client.inquiry().rules(Rules { from, a_day, hide_from, show_to }).await
}
