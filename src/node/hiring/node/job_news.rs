//! What saved jobs remember between their searches, so that a search without news costs little. It is lost with the process.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use knackmesh_protocol::{
    id::Id,
    key::PublicKey,
    limits::{INDEX_HUBS_MAX, SEARCH_PEERS_MAX},
    peer::KnownLeads,
    retrieval::Tag,
};

/// Arrivals that are checked one by one. After more, searching the index is quicker.
const ARRIVALS_MAX: usize = 512;

#[derive(Default)]
pub(crate) struct JobNews {
    /// How many summaries were admitted, and the views of the latest.
    pub admitted: u64,
    arrivals: VecDeque<PublicKey>,
    /// Changes when an operator has ceased to hide somebody.
    pub shown_again: u64,
    jobs: BTreeMap<u64, Searched>,
}

struct Searched {
    /// The digest of what the job looked for.
    draft: Id,
    admitted: u64,
    named: KnownLeads,
    matches: BTreeSet<Tag>,
}

impl JobNews {
    pub fn note_arrival(&mut self, view: PublicKey) {
        self.admitted += 1;
        self.arrivals.push_back(view);
        if self.arrivals.len() > ARRIVALS_MAX {
            self.arrivals.pop_front();
        }
    }

    fn searched(&self, job: u64, draft: Id) -> Option<&Searched> {
        self.jobs.get(&job).filter(|searched| searched.draft == draft)
    }

    /// Who has arrived since the job was last brought up to date; `None` if that is not known.
    pub fn arrivals(&self, job: u64, draft: Id) -> Option<Vec<PublicKey>> {
        let count = usize::try_from(self.admitted - self.searched(job, draft)?.admitted).ok()?;
        Some(self.arrivals.range(self.arrivals.len().checked_sub(count)?..).copied().collect())
    }

    pub fn note_no_news(&mut self, job: u64) {
        self.jobs.entry(job).and_modify(|searched| searched.admitted = self.admitted);
    }

    /// The summaries that need not be sent again: they are matches, or were found to be none.
    pub fn known(&self, job: u64, draft: Id) -> KnownLeads {
        self.searched(job, draft).map(|searched| searched.named.clone()).unwrap_or_default()
    }

    /// Records a search: what the nodes that answered have named, and the matches that the job has now.
    pub fn note_search(&mut self, job: u64, draft: Id, mut answers: KnownLeads, matches: BTreeSet<Tag>) {
        if let Some(mut earlier) = self.jobs.remove(&job).filter(|searched| searched.draft == draft) {
            earlier.named.retain(|node, _| !answers.contains_key(node));
            let room = (SEARCH_PEERS_MAX + INDEX_HUBS_MAX).saturating_sub(answers.len());
            answers.extend(earlier.named.into_iter().take(room));
            // A match that was dropped has to be sent whole if it is named again.
            let lost = &earlier.matches - &matches;
            answers.values_mut().for_each(|tags| tags.retain(|tag| !lost.contains(tag)));
        }
        self.jobs.insert(job, Searched { draft, admitted: self.admitted, named: answers, matches });
    }

    pub fn keep_only(&mut self, open_jobs: &[u64]) {
        self.jobs.retain(|job, _| open_jobs.contains(job));
    }
}

#[cfg(test)]
mod tests {
    use knackmesh_protocol::id::NodeId;

    use super::*;

    #[test]
    fn a_dropped_match_and_a_changed_job_are_asked_for_whole() {
        let (hub, draft) = (NodeId::of(&PublicKey::from_bytes([1; 32])), Id([1; 32]));
        let tags = |numbers: &[u8]| numbers.iter().map(|n| Tag::of(&Id([*n; 32]))).collect::<BTreeSet<_>>();
        let mut news = JobNews::default();
        news.note_search(1, draft, [(hub.clone(), tags(&[1, 2, 3]))].into(), tags(&[1, 2]));
        news.note_search(1, draft, KnownLeads::new(), tags(&[1]));
        assert_eq!(news.known(1, draft), [(hub, tags(&[1, 3]))].into());
        assert_eq!((news.known(1, Id([2; 32])).len(), news.arrivals(1, Id([2; 32]))), (0, None));

        let view = PublicKey::from_bytes([2; 32]);
        news.note_arrival(view);
        assert_eq!(news.arrivals(1, draft), Some(vec![view]));
        (0..ARRIVALS_MAX).for_each(|_| news.note_arrival(view));
        assert_eq!(news.arrivals(1, draft), None);
    }
}
