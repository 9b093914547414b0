//! The delivery of outgoing items, and the events of the webhook.

use std::time::Duration;

use tokio::time::Instant;

use super::Inquiries;
use crate::api::{
    Error, InquiryReport, InquiryRow, InquiryState,
    inquiry::{
        Track,
        delivery::{Delivery, Tracked, Tracking},
    },
};

/// How long the other node is waited for before an item is reported as queued.
const DELIVERY_WAIT: Duration = Duration::from_secs(3);

/// The delivery state of what was just sent, after a short wait for the other node.
#[derive(Default)]
pub struct Dispatch {
    pub tracked: Tracked,
    pub pending: Option<Pending>,
}

/// Why an item is still queued.
#[derive(Clone, Copy)]
pub enum Pending {
    Unconfirmed,
    NoNode,
}

#[knackmesh_macros::boxed]
impl Inquiries<'_> {
    /// Waits for the delivery of inquiries that were just sent, and updates their states.
    #[doc(hidden)]
    pub async fn await_sent(&self, rows: &mut [InquiryRow]) -> Result<Dispatch, Error> {
        let dispatch = self.await_delivery(rows.iter().map(|row| row.number).collect()).await?;
        for row in rows {
            row.state = match dispatch.tracked.of(row.number).latest {
                Some(Delivery::AtHub { .. } | Delivery::Delivered { .. } | Delivery::Unconfirmed) => {
                    InquiryState::Waiting
                }
                Some(Delivery::Failed { .. }) => InquiryState::Undeliverable,
                Some(Delivery::Queued) | None => row.state,
            };
        }
        Ok(dispatch)
    }

    /// Waits for the delivery of an answer or a message. `None` after declining without a reason, which sends nothing.
    #[doc(hidden)]
    pub async fn await_answer(&self, report: &InquiryReport) -> Result<Option<Dispatch>, Error> {
        let kind = report.letters.last().map(|letter| letter.kind.as_str());
        if report.row.state == InquiryState::Declined && kind != Some("declined") {
            return Ok(None);
        }
        self.await_delivery(vec![report.row.number]).await.map(Some)
    }

    async fn await_delivery(&self, numbers: Vec<u64>) -> Result<Dispatch, Error> {
        let is_running = self.client.admin().status().await?.running;
        let end = Instant::now() + DELIVERY_WAIT;
        loop {
            let tracked = self.client.call(Track(numbers.clone())).await?;
            if !tracked.0.values().any(Tracking::is_queued) {
                return Ok(Dispatch { tracked, pending: None });
            }
            if !is_running || Instant::now() >= end {
                let pending = if is_running { Pending::Unconfirmed } else { Pending::NoNode };
                return Ok(Dispatch { tracked, pending: Some(pending) });
            }
            // If the node has stopped, another one may be starting.
            self.client.release().await;
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }
}
