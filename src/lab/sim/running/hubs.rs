//! The fidelity `hubs`: inquiries with and without a hub.

use knackmesh_simulations::{
    hubs::{Inquiry, Run},
    plan::Full,
};

use super::{Engine, hex, seconds};
use crate::sim::{
    metrics::{WITH_HUB, WITHOUT_HUB},
    record::{Ending, MessageLine, Record, SpreadLine},
};

pub(super) fn engine(file: &Full, seed: u64) -> impl Engine {
    Run::new(file, seed)
}

impl Engine for Run {
    fn is_over(&self) -> bool {
        Run::is_over(self)
    }

    fn now_ms(&self) -> u64 {
        Run::now_ms(self)
    }

    fn events(&self) -> u64 {
        self.requests()
    }

    /// A size is in milliseconds. It is capped at an hour, since an idle night says nothing of the cost of the next day.
    fn part(&mut self, size: u64) -> Result<(), Ending> {
        self.advance(Run::now_ms(self).saturating_add(size.min(3_600_000)));
        self.violation().map_or(Ok(()), |violation| Err(violation.clone().into()))
    }

    fn tables(&self, record: &mut Record) {
        record.manifest.nodes = self.nodes();
        record.spreading = self.inquiries().iter().flat_map(lines).collect();
        record.messages = vec![MessageLine {
            kind: "hub".to_owned(),
            sent: self.requests(),
            sent_bytes: self.request_bytes(),
            received: None,
            received_bytes: None,
        }];
        if let Some(readings) = self.readings() {
            let counts = [
                ("profiles_delivered", readings.delivered),
                ("profiles_withheld", readings.withheld),
                ("profiles_missed", readings.missed),
                ("public_profiles", readings.public),
                ("cards_announced", readings.cards),
            ];
            record.summary.extend(counts.map(|(name, count)| (name.to_owned(), Some(count as f64))));
        }
        if let Some(losses) = self.losses() {
            let counts = [
                ("hubs_ended", losses.hubs),
                ("members_moved", losses.moved),
                ("members_stranded", losses.stranded),
                ("inquiries_lost", losses.inquiries),
            ];
            record.summary.extend(counts.map(|(name, count)| (name.to_owned(), Some(count as f64))));
        }
    }

    fn trace_hash(&self) -> String {
        hex(&Run::trace_hash(self))
    }
}

/// The news is the holder's answer, and its observer the employer.
fn lines(inquiry: &Inquiry) -> [SpreadLine; 2] {
    [(WITH_HUB, inquiry.with_hub_ms), (WITHOUT_HUB, inquiry.without_hub_ms)].map(|(what, answered_ms)| {
        SpreadLine {
            what: what.to_owned(),
            node: inquiry.holder,
            observer: inquiry.employer,
            since_s: seconds(inquiry.asked_ms),
            after_s: answered_ms.map(|at| seconds(at - inquiry.asked_ms)),
        }
    })
}
