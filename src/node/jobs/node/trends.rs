//! A running node adds the postings that it holds to the weekly counts, some at a time.

use knackmesh_protocol::{key::PublicKey, notice::NoticeItem};
use tracing::warn;

use crate::{clock::today, runtime::Node};

/// Postings in one transaction, which holds up the event loop.
const BATCH: usize = 2000;

impl Node {
    /// After a start any posting may be uncounted: the last run was killed, or the owner posted without a node.
    pub(crate) fn resume_counting(&mut self) {
        self.uncounted = self.notices.ids().map(|(key, _)| key).collect();
    }

    /// Postings whose counts the disk refuses are tried again at their next renewal, or the next start.
    pub(crate) fn count_postings(&mut self) {
        // The counts would change the vault at every visit.
        if crate::system::is_browser() {
            return;
        }
        // A hosted workspace reads its hub's counts.
        if self.is_hosted {
            self.uncounted.clear();
        }
        self.count_listed_jobs();
        let keys: Vec<PublicKey> = std::iter::from_fn(|| self.uncounted.pop_first()).take(BATCH).collect();
        let notice_of = |key: &PublicKey| match NoticeItem::decode_kept(&self.notices.encoded(key)?).ok()? {
            NoticeItem::Notice(notice) => Some(notice.body().clone()),
            NoticeItem::Tombstone(_) => None,
        };
        let counted = self.own.count_notices(&keys, notice_of, today());
        if let Err(error) = self.own.commit(counted)
            && !keys.is_empty()
        {
            warn!(error = %error.message, "postings were not added to the weekly counts");
        }
    }
}
