//! What a node loads from its home: everything for one that runs, and for a command only what it needs.

#[cfg(test)]
mod tests;

use knackmesh_protocol::{
    hub::rules::has_closed_catalogue,
    limits::SERVER_SUMMARIES_MAX,
    message::Item,
    peer::{Change, Keeping, Peer},
};

use super::{Node, ShelfError, summary_store::Shelf};
use crate::{
    api::method::{Call, Flag},
    clock::now,
    open_home::OpenHome,
    store::{Items, StoreError},
};

/// Whose summaries a node has loaded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Extent {
    /// The owner's alone, and no index. Its peer can be read, but must get no input: it would judge without the others.
    Own,
    /// Everybody's.
    All,
}

impl Extent {
    /// What a typed method needs.
    pub fn of_call(call: &Call) -> Self {
        if call.has(Flag::Node) && !call.has(Flag::WithoutIndex) { Extent::All } else { Extent::Own }
    }
}

/// The shelf and the peer of a home. No public summary of another person is decoded, unless the index lacks it.
pub(crate) fn recover(own: &OpenHome, extent: Extent, seed: [u8; 32]) -> Result<(Shelf, Peer), ShelfError> {
    Items::repairing(&own.home, || {
        let (items, mut memory) = own.published()?;
        let (index, vocabulary) = (own.home.index(), own.vocabulary.clone());
        let former = own.former.iter().map(|keys| (keys.root.public(), keys.node.clone())).collect();
        if extent == Extent::Own || own.home.host().is_some() {
            let peer = Peer::new(own.identity.clone(), seed, memory, now()).with_former_keys(former);
            return Ok((Shelf::without_index(items, &index, vocabulary)?, peer));
        }
        let mut shelf = Shelf::open(items, &index, vocabulary)?;
        let (view, now) = (own.identity.view.public(), now());
        memory.items.extend(public_tombstones(own, &mut shelf)?);
        // Only a node that runs knows its capacity. A command must not evict what an index hub holds.
        let keeping = Keeping { summaries_max: SERVER_SUMMARIES_MAX, ..Keeping::default() };
        let mut peer =
            Peer::new(own.identity.clone(), seed, memory, now).keeping(keeping).with_former_keys(former);
        shelf.items.for_each_header(|header| {
            if header.view != view {
                peer.recall(header, now);
            }
        })?;
        Ok((shelf, peer))
    })
}

/// The tombstones of other views. It deletes what a members-only hub of 0.6.0 kept among them: its members' summaries and
/// withdrawals, which the peer would pass on.
fn public_tombstones(own: &OpenHome, shelf: &mut Shelf) -> Result<Vec<Item>, StoreError> {
    let is_closed = matches!(has_closed_catalogue(&own.store.mailboxes()), Ok(true));
    let others =
        shelf.items.without_header()?.into_iter().filter(|item| item.view() != own.identity.view.public());
    let (private, public): (Vec<Item>, _) = others.partition(|item| is_closed || item.summary().is_some());
    private.iter().for_each(|item| shelf.apply(&Change::Forget(item.view())));
    if is_closed {
        shelf.items.series_heads().iter().try_for_each(|head| shelf.items.forget_series(&head.id))?;
    }
    if is_closed || !private.is_empty() {
        shelf.commit();
        shelf.has_withdrawn = true;
    }
    Ok(public)
}

impl Node {
    pub(crate) fn extent(&self) -> Extent {
        if self.shelf.has_index() || self.is_hosted { Extent::All } else { Extent::Own }
    }

    /// How many summaries the peer holds, or would hold with everybody's loaded.
    pub(crate) fn summaries_held(&self) -> Result<usize, StoreError> {
        let unloaded = match self.extent() {
            Extent::Own => self.shelf.items.count_current(&self.peer.view(), now())?,
            Extent::All => 0,
        };
        Ok(self.peer.summaries().saturating_add(unloaded))
    }

    pub(crate) fn has_damaged_summaries(&self) -> bool {
        self.extent() == Extent::Own && self.summaries_held().is_err() && Items::is_damaged(&self.own.home)
    }

    /// Closes everything but the home.
    pub(crate) fn into_home(self) -> OpenHome {
        self.own
    }
}
