//! When a hub's member last confirmed a summary. A lease may be announced up to 90 days after it was signed.

use knackmesh_protocol::{hub::series, ranking::Term, summary::Summary, time::Timestamp};

use super::report::ResultRow;
use crate::clock::now;

const DAY_MS: u64 = 86_400_000;
const CONFIRMED: &str = "confirmed ";

/// When a lease was signed; `None` for an ordinary summary.
pub(crate) fn of(summary: &Summary) -> Option<Timestamp> {
    series::hub_of(summary).map(|_| series::signed_at(summary))
}

pub fn days_since(at: Timestamp) -> usize {
    usize::try_from(now().since_ms(at) / DAY_MS).unwrap_or(usize::MAX)
}

/// "confirmed 12 days ago".
pub fn age(at: Timestamp) -> String {
    match days_since(at) {
        0 => format!("{CONFIRMED}today"),
        1 => format!("{CONFIRMED}1 day ago"),
        days => format!("{CONFIRMED}{days} days ago"),
    }
}

/// A line without points for a result's explanation: result rows are released types, and cannot gain a field.
pub(super) fn line(at: Timestamp) -> Term {
    Term { term: format!("{} ({})", age(at), at.to_rfc3339_seconds()), points: 0 }
}

impl ResultRow {
    /// When the person last confirmed the summary, if a hub announces it for them.
    pub fn confirmed(&self) -> Option<Timestamp> {
        let last = self.explanation.last().filter(|line| line.points == 0)?;
        let (_, at) = last.term.strip_prefix(CONFIRMED)?.strip_suffix(')')?.split_once(" (")?;
        Timestamp::nearest(at)
    }
}
