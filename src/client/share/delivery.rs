//! Keeping a home's folders at hubs up to date: its shares and its status lists.

use std::time::Duration;

use futures::future::BoxFuture;
use knackmesh_protocol::{
    credential::Format,
    hub::request::{Action, Response},
    id::NodeId,
    limits::{FOLDER_BYTES_MAX, FOLDER_PAGE_MAX},
    share::FolderKey,
};
use tokio::time::Instant;

use super::Shares;
use crate::{
    api::{
        Code, Error, Exit, PublishedList,
        carried::Cbor,
        share::{
            AddFolderHub, CompareFolder, FolderHub, GetShareSite, ListDueUploads, ListFolderHubs, MoveShares,
            MovedShares, NoteUploaded, ShareSite,
        },
    },
    duties::Pass,
    hub::transport::unexpected,
    partial::Partial,
    wallet_settings::WalletSettings,
};

/// The longest pause after a failure in a workspace, whose owner waits for the lists after a restore.
const RETRY_HOSTED: Duration = Duration::from_secs(10);
/// Between two comparisons with the hubs, which find ended links and a restored hub.
const COMPARE_EVERY: Duration = Duration::from_secs(15 * 60);
/// The same in a workspace, which restarts when its hub is restored.
const COMPARE_HOSTED: Duration = Duration::from_secs(6 * 3600);
/// Pages of a folder that are read, so that a hub cannot keep a client busy.
const PAGES_MAX: u64 = FOLDER_BYTES_MAX / 256 / FOLDER_PAGE_MAX as u64;

#[knackmesh_macros::boxed]
impl<'a> Shares<'a> {
    /// Where new links and status lists are served; `None` without a site, and without a hub that keeps folders.
    /// A hub is asked once, before anything names it.
    #[doc(hidden)]
    pub async fn site(self) -> Result<Option<ShareSite>, Error> {
        let hubs = match self.client.call(GetShareSite {}).await? {
            Some(Err(hubs)) => hubs,
            site => return Ok(site.and_then(Result::ok)),
        };
        for hub in hubs {
            if let Ok(Response::Folder(_)) =
                self.order(&hub, |folder| Action::Folder { folder, after: None }).await
            {
                self.client.call(AddFolderHub { hub }).await?;
                return Ok(self.client.call(GetShareSite {}).await?.and_then(Result::ok));
            }
        }
        Ok(None)
    }

    /// Makes sure of the site before a new link names it: its hub may have another domain by now.
    pub(crate) async fn confirm_site(self) -> Result<(), Error> {
        let site = self.client.call(GetShareSite {}).await?;
        let hubs = match site {
            Some(Ok(ShareSite { hub: Some(node), .. })) => self
                .client
                .call(ListFolderHubs {})
                .await?
                .into_iter()
                .filter(|one| one.hub.node == node)
                .collect(),
            Some(Err(hubs)) => hubs,
            _ => Vec::new(),
        };
        for one in hubs {
            self.client.hub().check_site(&one.hub).await;
        }
        self.site().await.map(drop)
    }

    /// Publishes the links and status lists of the hubs that the home has left at its present site.
    ///
    /// # Errors
    /// When the home has no site. A hub that is not reached is no error: a running node delivers them.
    pub async fn move_here(self) -> Result<MovedShares, Error> {
        self.confirm_site().await?;
        let moved = self.client.call(MoveShares {}).await?;
        self.deliver().await;
        Ok(moved)
    }

    /// Hands the hubs the new and ended links and the changed status lists. Returns what could not be done, which
    /// [`Client::upkeep`](crate::Client::upkeep) tries again.
    pub fn deliver(self) -> BoxFuture<'a, Vec<Error>> {
        Box::pin(self.at_each_hub(false))
    }

    /// The same, after asking each hub which links were ended there and what it has lost.
    pub fn synchronise(self) -> BoxFuture<'a, Vec<Error>> {
        Box::pin(self.at_each_hub(true))
    }

    /// Whether Knack publishes the status list at a URL by itself.
    #[doc(hidden)]
    pub async fn serves_list(self, url: &str) -> Result<bool, Error> {
        let (home, hubs) = (self.client.home()?, self.client.call(ListFolderHubs {}).await?);
        let keys = home.keys()?;
        let secret = home.folder_secret(&keys.root, &keys.view);
        let own = self.client.call(GetShareSite {}).await?.and_then(Result::ok);
        let bases = hubs.iter().map(|one| FolderKey::new(secret, &one.hub.node).status_url(&one.origin));
        Ok(bases.chain(own.map(|site| site.status_url)).any(|base| url.starts_with(&base))
            || WalletSettings::load(home)?.is_some_and(|server| server.serves_list(url)))
    }

    /// Whether a hub lacks a link or a status list. Nobody is asked.
    #[doc(hidden)]
    pub async fn is_behind(self) -> Result<bool, Error> {
        for FolderHub { hub, .. } in self.client.call(ListFolderHubs {}).await? {
            let due = self.client.call(ListDueUploads { hub: hub.node }).await?;
            if !(due.uploads.is_empty() && due.outdated.is_empty()) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Whether check pages will call this home's certificates unverified, because no hub has confirmed it and it names no domain.
    #[doc(hidden)]
    pub async fn lacks_domain(self) -> Result<bool, Error> {
        let is_at_hub = self.site().await?.is_some_and(|site| site.hub.is_some());
        let has_website =
            self.client.inquiry().organisation().await?.is_some_and(|own| !own.website.is_empty());
        if !is_at_hub || has_website || self.client.home()?.config()?.issuer.did.is_some() {
            return Ok(false);
        }
        let (did, directory) =
            (self.client.home()?.keys()?.root.did(), self.client.inquiry().directory().await?);
        Ok(!directory.vouching.party(did.as_str(), None, None, None).is_backed())
    }

    /// Whether links or status lists may name the hub with this peer id.
    #[doc(hidden)]
    pub async fn has_folder_at(self, hub: &str) -> Result<bool, Error> {
        Ok(self.client.call(ListFolderHubs {}).await?.iter().any(|one| one.hub.node.to_string() == hub))
    }

    /// Uploads what is due at one hub. What fails is left to the next pass, which reports it.
    pub(crate) async fn deliver_at(self, node: &NodeId) {
        for hub in self.client.call(ListFolderHubs {}).await.or_log("hubs").unwrap_or_default() {
            if hub.hub.node == *node {
                let _ = self.upload(&hub).await;
            }
        }
    }

    /// Uploads what is due, and now and then compares with the hubs.
    pub(crate) async fn links_pass(
        self,
        pass: &mut Pass<'_>,
        compared: &mut Option<Instant>,
    ) -> Result<(), Error> {
        if pass.repeats() && self.client.call(ListFolderHubs {}).await?.is_empty() {
            return Ok(());
        }
        let is_hosted = self.client.tenancy.is_some();
        let every = if is_hosted { COMPARE_HOSTED } else { COMPARE_EVERY };
        let compares = !pass.repeats() || compared.is_none_or(|at| at.elapsed() >= every);
        let problems = self.at_each_hub(compares).await;
        if problems.is_empty() {
            *compared = compares.then(Instant::now).or(*compared);
            pass.again_by(compared.map(|at| at + every));
        } else if is_hosted {
            pass.again_in(RETRY_HOSTED);
        }
        pass.problems.extend(problems);
        Ok(())
    }

    async fn at_each_hub(self, compares: bool) -> Vec<Error> {
        let hubs = match self.client.call(ListFolderHubs {}).await {
            Ok(hubs) => hubs,
            Err(error) => return vec![error],
        };
        let mut problems = Vec::new();
        for hub in &hubs {
            let compared = if compares { self.compare(hub).await } else { Ok(()) };
            let uploaded = if compared.is_ok() { self.upload(hub).await } else { compared };
            if let Err(error) = uploaded {
                let message = format!("{} lacks links or status lists: {}", hub.origin, error.message);
                problems.push(Error { message, ..error });
            }
        }
        problems
    }

    async fn compare(self, hub: &FolderHub) -> Result<(), Error> {
        let mut after = None;
        for _ in 0..=PAGES_MAX {
            let Response::Folder(entries) =
                self.order(hub, |folder| Action::Folder { folder, after }).await?
            else {
                return Err(unexpected());
            };
            let next = entries.last().filter(|_| entries.len() >= FOLDER_PAGE_MAX).map(|last| last.id);
            self.client.call(CompareFolder { hub: hub.hub.node.clone(), after, entries }).await?;
            after = next;
            if after.is_none() {
                break;
            }
        }
        Ok(())
    }

    async fn upload(self, hub: &FolderHub) -> Result<(), Error> {
        let mut has_read = false;
        loop {
            let due = self.client.call(ListDueUploads { hub: hub.hub.node.clone() }).await?;
            if due.uploads.is_empty() {
                match (due.outdated.is_empty(), has_read) {
                    (true, _) => return Ok(()),
                    (false, false) => self.read_lists(hub, due.outdated).await?,
                    (false, true) => return Err(lists_lost()),
                }
                has_read = true;
                continue;
            }
            let uploads = due.uploads.into_iter().map(|Cbor(upload)| upload).collect();
            if self.order(hub, |folder| Action::Upload { folder, uploads }).await? != Response::Done {
                return Err(unexpected());
            }
            self.client
                .call(NoteUploaded {
                    hub: hub.hub.node.clone(),
                    shares: due.shares,
                    lists: due.lists,
                    replaced: Some(due.replaced),
                })
                .await?;
        }
    }

    /// A restored home takes over the revocations that it made after its backup.
    async fn read_lists(self, hub: &FolderHub, outdated: Vec<(String, String)>) -> Result<(), Error> {
        let mut published = Vec::new();
        for (name, url) in outdated {
            if let Response::StatusList(text @ Some(_)) =
                self.order(hub, |folder| Action::StatusList { folder, name }).await?
            {
                published.push(PublishedList { url, text });
            }
        }
        self.client.issuer().status_lists(Format::Jcs, published).await.map(drop)
    }

    async fn order(
        self,
        hub: &FolderHub,
        action: impl FnOnce(FolderKey) -> Action,
    ) -> Result<Response, Error> {
        let (home, keys) = (self.client.home()?, self.client.home()?.keys()?);
        let action = action(FolderKey::new(home.folder_secret(&keys.root, &keys.view), &hub.hub.node));
        let key = if hub.is_member { keys.view } else { keys.node };
        Box::pin(self.client.hub().order(&hub.hub, &key, action)).await
    }
}

fn lists_lost() -> Error {
    let message = "this home was restored from a backup, and the hub no longer has the lists that it would read its later revocations from";
    let hint = "revoke those again, then run `knack issuer status-list export --out DIR --allow-missing`";
    Error::new(Exit::Refused, message, hint).with_code(Code::STATUS_OUTDATED)
}
