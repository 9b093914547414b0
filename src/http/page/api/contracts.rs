//! Team contracts.

use knackmesh_protocol::skill::Level;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{
    input::{Body, Path, did, invalid, parsed, vocabulary},
    notes::Notes,
    wallet::note_problem,
};
use crate::{
    api::{
        Error, schemas,
        team::{AgreeToResult, ListContractCredentials},
    },
    client::{
        Client,
        jobs::Input,
        team::{self, ContractDetails, ContractReport, ContractRow, ResultOrder},
        wallet::source,
    },
};

#[derive(Deserialize, JsonSchema)]
pub(super) struct ContractId {
    /// The contract's id, or a prefix of it.
    id: String,
}

/// A contract, with the keys of the file that `knack team new` reads.
#[derive(Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct NewContract {
    title: String,
    /// A date, or how long it lasts: `2027-06-30`, `90days`.
    ends: String,
    /// How many members must agree that it succeeded. Default: a majority.
    quorum: Option<u8>,
    /// Whose credentials count: DIDs, or names on the trust list. Default: the whole list.
    #[serde(default)]
    issuers: Vec<String>,
    seats: Vec<NewSeat>,
}

#[derive(Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
struct NewSeat {
    name: String,
    /// Credentials by name and skills as `name=level`, with alternatives after `|`.
    needs: Vec<String>,
    /// The skills that its member is awarded. Default: those that it needs.
    #[serde(default)]
    gains: Vec<String>,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct ContractInvitation {
    /// `ID@PEER`, as in `invitation` of the sponsor's contract.
    invitation: String,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct SeatApplication {
    /// The seat's name or number.
    seat: String,
    /// Send it although the profile is discreet and its hub hosts the sponsor.
    #[serde(default)]
    host_may_know: bool,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct SeatAssignments {
    /// When empty, every vacant seat goes to an applicant who meets its requirements.
    #[serde(default)]
    seats: Vec<SeatAssignment>,
    /// Whether a member may be replaced after you have finished. That voids the result and the agreements to it.
    #[serde(default)]
    reopen: bool,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
struct SeatAssignment {
    /// The seat's name or number.
    seat: String,
    /// An applicant's DID, or `nobody` to vacate the seat.
    to: String,
}

/// How it went. With no field, an earlier result stays.
#[derive(Deserialize, JsonSchema)]
pub(super) struct ContractFinish {
    /// In words. An empty text without levels finishes without a result.
    result: Option<String>,
    /// The level that every member reached. Default: the contract's.
    #[schemars(with = "Option<schemas::Level>")]
    level: Option<Level>,
    /// Seats whose members reached another.
    #[serde(default)]
    seats: Vec<SeatLevel>,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
struct SeatLevel {
    /// The seat's name or number.
    seat: String,
    #[schemars(with = "schemas::Level")]
    level: Level,
}

#[derive(Deserialize, JsonSchema)]
pub(super) struct ContractAgreement {
    /// The `id` of the contract's `result`, if the sponsor has stated one.
    result: Option<String>,
}

#[derive(Serialize, JsonSchema)]
pub(super) struct ForgottenContract {
    forgotten: bool,
}

pub(super) async fn list(client: Client) -> Result<Vec<ContractRow>, Error> {
    client.team().list().await
}

pub(super) async fn create(client: Client, Body(new): Body<NewContract>) -> Result<ContractReport, Error> {
    let file = serde_json::to_vec(&new).map_err(|e| invalid("seats", e))?;
    client
        .team()
        .propose_from(&Input::new("the contract", file.as_slice())?, &vocabulary(&client)?, |_| {})
        .await
}

pub(super) async fn open(
    client: Client,
    Body(body): Body<ContractInvitation>,
) -> Result<ContractReport, Error> {
    team::invitation(&body.invitation)?;
    client.team().fetch(body.invitation.trim(), || {}).await
}

pub(super) async fn status(client: Client, Path(at): Path<ContractId>) -> Result<ContractDetails, Error> {
    client.team().details(client.team().status(&at.id).await?).await
}

pub(super) async fn refresh(
    client: Client,
    Path(at): Path<ContractId>,
    notes: Notes,
) -> Result<ContractReport, Error> {
    let (texts, fetcher) = (
        client.call(ListContractCredentials { contract: at.id.clone() }).await?,
        source::fetcher(Some(client.home()?), false)?,
    );
    source::fetch_all(&texts, &fetcher, &|event| note_problem(event, &notes)).await;
    client.team().status(&at.id).await
}

pub(super) async fn join(
    client: Client,
    Path(at): Path<ContractId>,
    Body(application): Body<SeatApplication>,
) -> Result<ContractReport, Error> {
    client.team().join_with(&at.id, &application.seat, application.host_may_know).await
}

pub(super) async fn assign(
    client: Client,
    Path(at): Path<ContractId>,
    Body(body): Body<SeatAssignments>,
) -> Result<ContractReport, Error> {
    let seat =
        |SeatAssignment { seat, to }| Ok((seat, (to != "nobody").then(|| did("to", &to)).transpose()?));
    let seats = body.seats.into_iter().map(seat).collect::<Result<_, Error>>()?;
    client.team().assign_with(&at.id, seats, body.reopen).await
}

pub(super) async fn finish(
    client: Client,
    Path(at): Path<ContractId>,
    Body(body): Body<ContractFinish>,
) -> Result<ContractDetails, Error> {
    let (team, mut order) = (client.team(), ResultOrder::default());
    if body.result.is_none() && body.level.is_none() && body.seats.is_empty() {
        return team.details(team.finish(&at.id).await?).await;
    }
    (order.text, order.level) = (body.result.unwrap_or_default(), body.level);
    order.seats = body.seats.into_iter().map(|one| (one.seat, one.level)).collect();
    team.details(team.finish_with(&at.id, order).await?).await
}

pub(super) async fn agree(
    client: Client,
    Path(at): Path<ContractId>,
    Body(body): Body<ContractAgreement>,
) -> Result<ContractDetails, Error> {
    let team = client.team();
    let report = match parsed("result", body.result)? {
        Some(result) => client.call(AgreeToResult { contract: at.id.clone(), result }).await?,
        None => team.agree(&at.id).await?,
    };
    team.details(report).await
}

pub(super) async fn forget(client: Client, Path(at): Path<ContractId>) -> Result<ForgottenContract, Error> {
    client.team().forget(&at.id).await?;
    Ok(ForgottenContract { forgotten: true })
}
