//! When a hub's member last confirmed a summary. A lease may be announced up to 90 days after it was signed.

use knackmesh_protocol::{hub::series, ranking::Term, summary::Summary, time::Timestamp};

use crate::clock::now;

const DAY_MS: u64 = 86_400_000;

/// When a lease was signed; `None` for an ordinary summary.
pub fn of(summary: &Summary) -> Option<Timestamp> {
    series::hub_of(summary).map(|_| series::signed_at(summary))
}

pub fn days_since(at: Timestamp) -> usize {
    usize::try_from(now().since_ms(at) / DAY_MS).unwrap_or(usize::MAX)
}

/// "confirmed 12 days ago".
pub fn age(at: Timestamp) -> String {
    match days_since(at) {
        0 => "confirmed today".to_owned(),
        1 => "confirmed 1 day ago".to_owned(),
        days => format!("confirmed {days} days ago"),
    }
}

/// The line without points that ends a result's explanation. Scripts parse it.
pub(super) fn line(at: Timestamp) -> Term {
    Term { term: format!("{} ({})", age(at), at.to_rfc3339_seconds()), points: 0 }
}
