//! Searches that collect summaries and ask no holder for a presentation.

use super::Specification;
use crate::{
    inquiry::{OrText, Undertaking},
    query::Query,
};

/// No inquiry may carry it, since it states no purpose.
const NO_UNDERTAKING: Undertaking = Undertaking {
    purpose: OrText::Text(String::new()),
    retention_days: 0,
    contact: String::new(),
    host: None,
};

impl Specification {
    /// A search that no holder learns of. It undertakes nothing, so it asks for no presentation and obtains no document.
    pub fn leads_only(query: Query, top: usize, deadline_ms: u64) -> Specification {
        Specification { query, top, deadline_ms, undertaking: NO_UNDERTAKING }
    }

    pub(super) fn is_leads_only(&self) -> bool {
        self.undertaking == NO_UNDERTAKING
    }
}
