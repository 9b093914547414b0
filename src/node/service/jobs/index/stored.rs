//! The posting index of a home without a node, built from the store.

use std::thread;

use knackmesh_protocol::{
    growth::Coverage,
    id::Id,
    key::PublicKey,
    notice::{NoticeItem, Outline},
    peer::Notices,
    time::Timestamp,
};
use tracing::debug;

use super::{PostingIndex, Postings};
use crate::{
    api::{
        Error,
        jobs::selection::{CountDemand, Seeker, SelectPostings},
        method::{Call, Erased},
    },
    clock::now,
    service::OpenHome,
    store::{KeptPosting, StoreError},
};

/// The postings of a home without a node.
pub(crate) struct StoredPostings {
    index: PostingIndex,
    /// By ascending key.
    kept: Vec<(PublicKey, KeptPosting)>,
}

impl StoredPostings {
    /// Answers a query of postings, and reads them into `stored` for the first. `None` for any other call, and when the store
    /// needs a repair, which is the node's work.
    pub fn answer(stored: &mut Option<Self>, home: &OpenHome, call: &Call) -> Option<Result<Erased, Error>> {
        if let Ok(asked) = call.params.get::<SelectPostings>() {
            let postings = Self::once(stored, home, asked.selection.seeker())?;
            return Some(postings.select(home, asked).map(Erased::of));
        }
        let CountDemand { seeker } = call.params.get::<CountDemand>().ok()?;
        Some(Self::once(stored, home, Some(seeker))?.demand(home, seeker).map(Erased::of))
    }

    fn once<'s>(
        stored: &'s mut Option<Self>,
        home: &OpenHome,
        seeker: Option<&Seeker>,
    ) -> Option<Postings<'s>> {
        if stored.is_none() {
            let vocabulary = &*home.vocabulary;
            let read = thread::scope(|scope| {
                // This loads the taxonomy and the related skills meanwhile.
                if let Some(seeker) = seeker {
                    scope.spawn(move || drop(Coverage::new(&seeker.holdings, vocabulary)));
                }
                Self::read(home, now())
            });
            *stored = read.inspect_err(|error| debug!(%error, "postings were not read from the store")).ok();
        }
        stored.as_ref().map(Self::postings)
    }

    /// The postings that a node of this home would hold if it started now.
    fn read(home: &OpenHome, now: Timestamp) -> Result<Self, StoreError> {
        let mut kept = KeptPosting::read_all(&home.home)?;
        // The owner's postings stand, whatever `network/` has lost.
        for own in home.own_notices()?.notices {
            let at = kept.binary_search_by_key(&own.key(), |(key, _)| *key);
            let rival = at.ok().and_then(|at| NoticeItem::decode_kept(kept[at].1.bytes()).ok());
            let mut notices = Notices::new(rival.as_slice(), now);
            notices.announce(now, &NoticeItem::Notice(own.notice.clone()));
            match (at, notices.encoded(&own.key()).map(KeptPosting::new)) {
                (Ok(at), Some(newest)) => kept[at].1 = newest,
                (Err(at), Some(newest)) => kept.insert(at, (own.key(), newest)),
                (_, None) => {}
            }
        }
        let mut index = PostingIndex { entries: Vec::with_capacity(kept.len()), ..PostingIndex::default() };
        for (key, item) in &kept {
            let entry = Outline::body(item.bytes()).and_then(|body| {
                let outline = Outline::read(body).filter(|outline| outline.is_current(now))?;
                index.entry(*key, Id::of(body), &outline)
            });
            index.entries.extend(entry);
        }
        Ok(StoredPostings { index, kept })
    }

    fn postings(&self) -> Postings<'_> {
        Postings::new(&self.index, |key| {
            let at = self.kept.binary_search_by_key(key, |(key, _)| *key).ok()?;
            Some(self.kept[at].1.bytes().to_vec())
        })
    }
}
