//! The posting index of a home without a node, built from the store.

use std::thread;

use knackmesh_protocol::{
    growth::Coverage,
    id::Id,
    key::PublicKey,
    notice::{Announced, NoticeItem, Outline},
    peer::Notices,
    time::Timestamp,
};
use tracing::debug;

use super::{PostingIndex, Postings};
use crate::{
    api::{
        Error,
        inquiry::details::job_of_posting,
        jobs::{
            applications::{Advertised, Vacancy},
            postings::Listing,
            selection::{DemandCounts, Seeker, SelectPostings, Selected, Selection},
        },
    },
    clock::now,
    open_home::OpenHome,
    store::{KeptPosting, StoreError},
};

/// Where a query finds the postings.
pub(crate) enum PostingSource<'a> {
    Node(&'a OpenHome, Postings<'a>),
    /// They are read at the first query.
    Store(&'a OpenHome, &'a mut Option<StoredPostings>),
}

#[knackmesh_macros::operations]
impl<'a> PostingSource<'a> {
    #[operation(name = SelectPostings)]
    pub fn select(self, asked: &SelectPostings) -> Result<Option<Selected>, Error> {
        let (home, postings) = self.open(asked.selection.seeker())?;
        postings.select(home, asked)
    }

    /// Asks for the demand of vouched jobs, and for that of recognised organisations.
    #[operation(name = CountDemand)]
    pub fn demand(self, seeker: &Seeker) -> Result<Option<[DemandCounts; 2]>, Error> {
        let (home, postings) = self.open(Some(seeker))?;
        postings.demand(home, seeker)
    }

    /// `None` if no such job is posted.
    #[operation]
    fn get_advertised(self, posting: PublicKey) -> Result<Option<Advertised>, Error> {
        let (home, postings) = self.open(None)?;
        let asked = SelectPostings { selection: Selection::Key(posting), skip: 0, most: 1 };
        let listing = postings.select(home, &asked)?.and_then(|mut page| page.listings.pop());
        let Some(Listing { row, details, .. }) = listing else { return Ok(None) };
        let page = row.page().map(str::to_owned);
        let Announced::Role(role) = row.content else { return Ok(None) };
        let terms = details.application_terms_at(now()).filter(|_| row.vouched && !row.own);
        let vacancy = terms.map(|(node, terms)| Vacancy {
            posting,
            title: role.title().to_owned(),
            by: row.by,
            organisation: details.organisation.clone(),
            node,
            terms,
            offer: job_of_posting(&role, &details),
            questions: details.questions.clone(),
        });
        let (own_hubs, is_discreet) = (home.own_hubs()?, home.is_discreet()?);
        Ok(Some(Advertised { vacancy, role: *role, page, hub: details.hub(), own_hubs, is_discreet }))
    }

    fn open(self, seeker: Option<&Seeker>) -> Result<(&'a OpenHome, Postings<'a>), StoreError> {
        match self {
            PostingSource::Node(home, postings) => Ok((home, postings)),
            PostingSource::Store(home, stored) => {
                let read = stored.take().map_or_else(|| StoredPostings::read_for(home, seeker), Ok)?;
                Ok((home, stored.insert(read).postings()))
            }
        }
    }
}

/// The postings of a home without a node.
pub(crate) struct StoredPostings {
    index: PostingIndex,
    /// By ascending key.
    kept: Vec<(PublicKey, KeptPosting)>,
}

impl StoredPostings {
    fn read_for(home: &OpenHome, seeker: Option<&Seeker>) -> Result<Self, StoreError> {
        let vocabulary = &*home.vocabulary;
        thread::scope(|scope| {
            // This loads the taxonomy and the related skills meanwhile.
            if let Some(seeker) = seeker {
                scope.spawn(move || drop(Coverage::new(&seeker.holdings, vocabulary)));
            }
            Self::read(home, now())
                .inspect_err(|error| debug!(%error, "postings were not read from the store"))
        })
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
