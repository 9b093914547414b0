//! What the holder did is durable before anything that follows from it leaves the node. A withdrawal is the exception:
//! a full disk must not keep anybody listed.

use knackmesh_protocol::{
    message::Item,
    peer::{Change, Failure, Input, Output, Reply},
    request::Request,
};

use super::Node;
use crate::{
    api::{Error, Exit},
    store::StoreError,
};

impl Node {
    /// Makes durable what the holder did. What the disk refuses is tried again, but for disclosures, which are not made then.
    pub(crate) fn keep_own(&mut self) -> Result<(), StoreError> {
        if self.unkept.is_empty() {
            return Ok(());
        }
        let kept = self.unkept.iter().try_for_each(|change| self.own.keep_change(change));
        let erases = self.unkept.iter().any(|change| matches!(change, Change::Recalled { .. }));
        let kept =
            kept.and_then(|()| if erases { self.own.commit_erasure() } else { self.own.store.flush() });
        self.own_refused = kept.as_ref().err().map(ToString::to_string);
        let is_from_another = |change: &Change| {
            matches!(change, Change::Invited { .. } | Change::Letter { .. } | Change::Recalled { .. })
        };
        match kept {
            Ok(()) => {
                let has_news = self.unkept.iter().any(is_from_another);
                self.unkept.clear();
                if has_news {
                    self.tell_change();
                }
            }
            Err(_) => {
                self.own.store.undo();
                // Who sent it was not told that it came, and sends it again.
                self.unkept
                    .retain(|change| !matches!(change, Change::Disclosed { .. }) && !is_from_another(change));
            }
        }
        kept
    }

    /// Says how many inquiries have news for the owner.
    pub(crate) fn tell_news(&self) {
        let news = self.own.news().unwrap_or_default();
        self.news.send_if_modified(|told| std::mem::replace(told, news) != news);
    }

    /// Wakes the webhook and open pages, even if that count is unchanged.
    pub(crate) fn tell_change(&self) {
        self.news.send_replace(self.own.news().unwrap_or_default());
    }

    /// Keeps back what follows from something that is not durable, and says so to the one who waits for it.
    pub(crate) fn withhold(&mut self, output: Output, error: &StoreError) -> Option<Output> {
        match output {
            _ if self.peer.publication().is_none() && is_withdrawal(&output) => return Some(output),
            Output::Reply(id, _) => {
                self.peer.take_trace(id);
                if let Some(wait) = self.waiting.remove(&id) {
                    wait.refuse(Error::new(Exit::Failed, error.to_string(), error.hint()));
                }
            }
            Output::Respond { channel, .. } => drop(self.channels.remove(&channel)),
            Output::Send { request, .. } => {
                self.inputs.push_back(Input::Response { request, result: Err(Failure::Unreachable) });
            }
            Output::Gossip { .. } | Output::PutRecord { .. } | Output::KeepRecord { .. } => {}
            other => return Some(other),
        }
        None
    }
}

fn is_withdrawal(output: &Output) -> bool {
    match output {
        Output::Gossip { bytes, .. } | Output::PutRecord { value: bytes, .. } => {
            matches!(Item::decode(bytes), Ok(Item::Tombstone(_)))
        }
        Output::Send { bytes, .. } => matches!(Request::decode(bytes), Ok(Request::Withdraw(_))),
        Output::Reply(_, reply) => matches!(reply, Reply::Withdrawn(_)),
        _ => false,
    }
}
