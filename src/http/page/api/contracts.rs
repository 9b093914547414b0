//! Team contracts.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{
    input::{Body, Path, did, invalid, vocabulary},
    notes::Notes,
    wallet::note_problem,
};
use crate::{
    api::Error,
    client::{
        Client,
        jobs::Input,
        team::{self, ContractReport, ContractRow},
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
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct SeatAssignments {
    /// When empty, every vacant seat goes to an applicant who meets its requirements.
    #[serde(default)]
    seats: Vec<SeatAssignment>,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
struct SeatAssignment {
    /// The seat's name or number.
    seat: String,
    /// An applicant's DID, or `nobody` to vacate the seat.
    to: String,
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

pub(super) async fn status(client: Client, Path(at): Path<ContractId>) -> Result<ContractReport, Error> {
    client.team().status(&at.id).await
}

pub(super) async fn refresh(
    client: Client,
    Path(at): Path<ContractId>,
    notes: Notes,
) -> Result<ContractReport, Error> {
    let (texts, fetcher) =
        (client.team().credentials(&at.id).await?, source::fetcher(Some(client.home()?), false)?);
    source::fetch_all(&texts, &fetcher, &|event| note_problem(event, &notes)).await;
    client.team().status(&at.id).await
}

pub(super) async fn join(
    client: Client,
    Path(at): Path<ContractId>,
    Body(application): Body<SeatApplication>,
) -> Result<ContractReport, Error> {
    client.team().join(&at.id, &application.seat).await
}

pub(super) async fn assign(
    client: Client,
    Path(at): Path<ContractId>,
    Body(body): Body<SeatAssignments>,
) -> Result<ContractReport, Error> {
    let seat =
        |SeatAssignment { seat, to }| Ok((seat, (to != "nobody").then(|| did("to", &to)).transpose()?));
    let seats = body.seats.into_iter().map(seat).collect::<Result<_, Error>>()?;
    client.team().assign(&at.id, seats).await
}

pub(super) async fn finish(client: Client, Path(at): Path<ContractId>) -> Result<ContractReport, Error> {
    client.team().finish(&at.id).await
}

pub(super) async fn agree(client: Client, Path(at): Path<ContractId>) -> Result<ContractReport, Error> {
    client.team().agree(&at.id).await
}

pub(super) async fn forget(client: Client, Path(at): Path<ContractId>) -> Result<ForgottenContract, Error> {
    client.team().forget(&at.id).await?;
    Ok(ForgottenContract { forgotten: true })
}
