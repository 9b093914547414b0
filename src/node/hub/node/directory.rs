//! What a directory means for the postings that a node holds, and the signed items of its reports.

use knackmesh_protocol::{
    hub::{cases::Reported, directory::Directory},
    id::NodeId,
    key::{Did, PublicKey},
    letter::Tidings,
    notice::NoticeItem,
    signed::Signed,
    summary::Summary,
};

use crate::{
    api::{
        Error,
        carried::Cbor,
        hub::directory::{AssociationChange, Complaint, TakeDirectories, TakeExcerpts},
    },
    clock::now,
    open_home::OpenHome,
    runtime::Node,
};

#[knackmesh_macros::operations]
impl Node {
    /// Makes a change, and applies the directories again if it says so.
    pub(crate) async fn change_directories(
        &mut self,
        change: impl FnOnce(&mut OpenHome) -> Result<bool, Error>,
    ) -> Result<(), Error> {
        let own = self.own.identity.root.did();
        let has_changed = change(&mut self.own)?;
        if has_changed {
            // The hide list may now cover the issuer of a published credential.
            self.own.reviewed = None;
        }
        let mut has_freed =
            has_changed && self.notices.set_blocklist(now(), self.own.apply_directories()?, &own);
        // They are not stored, so a node that has just started learns them here.
        let held = self.notices.count();
        has_freed |= self.notices.set_takedowns(now(), &self.own.vouching().merged.takedowns, &own);
        if !has_changed && !has_freed && held == self.notices.count() {
            return Ok(());
        }
        if has_freed {
            // A hub may have listed again what was refused meanwhile.
            self.own.forget_list_cursors()?;
        }
        self.settle_notices().await?;
        self.hide_profiles().await?;
        Ok(self.shelf.items.flush()?)
    }

    #[operation(name = ListMissingExcerpts, Internal)]
    pub(crate) fn missing_excerpts(
        &self,
        mut shown: Vec<Did>,
        all_posters: bool,
    ) -> Result<Vec<(NodeId, Vec<u16>)>, Error> {
        for item in self.notices.alive(now(), 0, if all_posters { usize::MAX } else { 0 }) {
            if let NoticeItem::Notice(notice) = item {
                shown.push(notice.body().by().clone());
            }
        }
        self.own.missing_excerpts(&shown)
    }

    /// Each with its domain and its signed directory.
    #[operation(Computer, Internal)]
    pub(crate) fn set_outside_hubs(
        &mut self,
        hubs: Cbor<Vec<(String, Signed<Directory>)>>,
    ) -> Result<(), Error> {
        if self.operated_hub()?.0.hub.set_outside_hubs(hubs.0) { self.ring_workspaces() } else { Ok(()) }
    }

    #[operation(name = GetReported, role = Staff)]
    pub(crate) fn reported(&self, about: &Complaint) -> Result<Option<Cbor<Reported>>, Error> {
        if !matches!(about, Complaint::Posting(_)) {
            self.own.require(crate::api::workspace::Access::Recruiter)?;
        }
        let item = match about {
            Complaint::Posting(key) => match self.notices.newest(key) {
                Some(NoticeItem::Notice(lease)) => Some(Reported::Posting(Box::new(lease))),
                _ => None,
            },
            Complaint::Inquiry(number) => {
                self.own.store.inquiries.get(*number)?.filter(|thread| !thread.sent).map(|thread| {
                    let mut theirs =
                        thread.letters.iter().filter(|letter| letter.body().from() == thread.other());
                    let letter =
                        theirs.rfind(|letter| matches!(letter.body().tidings(), Tidings::Wrote { .. }));
                    Reported::Request {
                        letter: letter.cloned().map(Box::new),
                        inquiry: Box::new(thread.inquiry.clone()),
                    }
                })
            }
            Complaint::Profile(view) => {
                self.summary_for_report(view)?.map(|summary| Reported::Profile(Box::new(summary)))
            }
        };
        Ok(item.map(Cbor))
    }

    /// One that the node holds, or that a search through a hub has found.
    fn summary_for_report(&self, view: &PublicKey) -> Result<Option<Signed<Summary>>, Error> {
        let last = || Some(self.own.found_at(self.own.rank_of(&view.to_string()).ok()?).ok()?.1);
        let mut found = self.shelf.items.summary(view)?.or_else(last);
        for job in self.own.saved_jobs()? {
            if found.is_none() {
                found = self
                    .own
                    .matched_summaries(job.number)?
                    .into_iter()
                    .find(|one| one.body().view() == *view);
            }
        }
        Ok(found)
    }

    #[operation(WithoutIndex, role = Anyone)]
    async fn take_directories(&mut self, params: TakeDirectories) -> Result<(), Error> {
        self.change_directories(|home| home.take_directories(params)).await
    }

    #[operation(Internal, role = Anyone)]
    async fn take_excerpts(&mut self, params: TakeExcerpts) -> Result<(), Error> {
        self.change_directories(|home| home.take_excerpts(params)).await
    }

    #[operation(WithoutIndex, role = Anyone)]
    async fn change_association(&mut self, hub: NodeId, change: AssociationChange) -> Result<(), Error> {
        self.change_directories(|home| home.change_association(&hub, change)).await
    }

    /// `None` only drops what the home has of hubs that it has left.
    #[operation(WithoutIndex, role = Anyone)]
    async fn hear_anybody(&mut self, anybody: Option<bool>) -> Result<(), Error> {
        self.change_directories(|home| home.hear_anybody(anybody)).await
    }
}
