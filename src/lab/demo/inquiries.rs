//! The employer sends inquiries to the top three: one agrees, one declines, one does not answer.

use std::time::Duration;

use serde::Serialize;
use tokio::time::Instant;

use super::{Actor, PATIENCE, broken};
use crate::{
    api::{Error, InquiryReport, InquiryState, InviteOrder, search::candidate::SearchReport},
    client::inquiry::Accept,
};

/// For which work the employer asks.
const ROLE: &str = "Systems engineer";

/// What became of the inquiries, by the names of the demonstration.
#[derive(Clone, Debug, Serialize)]
pub struct InquiriesRow {
    /// Who agreed to talk, and is verified.
    pub accepted: String,
    /// What the person wrote.
    pub answer: String,
    /// Who declined, of which the employer learns nothing.
    pub declined: String,
    /// Who did not answer, and looks the same.
    pub ignored: String,
}

/// Asks the three best of a query.
pub(super) async fn asked(
    employer: &Actor,
    professionals: &[Actor],
    query: &SearchReport,
) -> Result<InquiriesRow, Error> {
    let mut found = query.results.iter().take(3).filter_map(|row| {
        professionals.iter().find(|actor| actor.view == row.view).map(|actor| (row.rank, actor))
    });
    let (Some((first, willing)), Some((second, busy)), Some((third, away))) =
        (found.next(), found.next(), found.next())
    else {
        return Err(broken("the employer", "found fewer than three"));
    };
    let sent =
        employer.named(employer.client.inquiry().send(invitation(vec![first, second, third], ROLE)).await)?;
    let number = arrived(willing).await?;
    let contact = "ada@example.org".to_owned();
    let text = "Gladly. When?".to_owned();
    willing.named(
        willing.client.inquiry().accept(number, Accept { contact, text, ..Accept::default() }).await,
    )?;
    let number = arrived(busy).await?;
    busy.named(busy.client.inquiry().decline(number, None).await)?;
    arrived(away).await?;
    let reports = [0, 1, 2].map(|at| sent.get(at).map_or(0, |row| row.number));
    let answer = settled(employer, reports[0], InquiryState::Accepted).await?;
    for number in &reports[1..] {
        settled(employer, *number, InquiryState::Waiting).await?;
    }
    if !answer.presented.as_ref().is_some_and(|presented| presented.verified) {
        return Err(broken(&willing.name, "agreed, and was not verified"));
    }
    Ok(InquiriesRow {
        accepted: willing.name.clone(),
        answer: answer.letters.first().map(|letter| letter.text.clone()).unwrap_or_default(),
        declined: busy.name.clone(),
        ignored: away.name.clone(),
    })
}

/// An invitation to talk about some work.
pub(super) fn invitation(ranks: Vec<usize>, role: &str) -> InviteOrder {
    InviteOrder {
        ranks,
        people: Vec::new(),
        purpose: InviteOrder::PURPOSE,
        role: role.to_owned(),
        text: String::new(),
        retention_days: 1,
        contact: "demo@example.org".to_owned(),
        reply_by_ms: 3_600_000,
        project: None,
        organisation: None,
    }
}

/// The number of the inquiry once it is in somebody's inbox.
pub(super) async fn arrived(actor: &Actor) -> Result<u64, Error> {
    let until = Instant::now() + PATIENCE;
    while Instant::now() < until {
        let rows = actor.named(actor.client.inquiry().list(false).await)?;
        if let Some(row) = rows.first() {
            return Ok(row.number);
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    Err(broken(&actor.name, "got no inquiry"))
}

/// An inquiry of the employer's once it stands so.
pub(super) async fn settled(
    employer: &Actor,
    number: u64,
    state: InquiryState,
) -> Result<InquiryReport, Error> {
    let until = Instant::now() + PATIENCE;
    while Instant::now() < until {
        let report = employer.named(employer.client.inquiry().show(number, false).await)?;
        if report.row.state == state {
            return Ok(report);
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    Err(broken("Employer", &format!("does not see that inquiry {number} is {state}")))
}
