//! Issuing and revoking credentials.

mod address_codes;
pub(crate) mod awards;
mod badge;
mod batch;
mod collection;
pub mod did;
pub(crate) mod folder;
mod mailing;
pub mod minting;
mod notices;
pub mod openid4vci;
pub mod papers;
mod pickups;
pub mod reissue;
pub mod revocation;
pub mod status_lists;

pub use knackmesh_node::language::Language as PaperLanguage;
use knackmesh_protocol::credential::Format;

pub use self::{
    badge::Badge,
    batch::{BatchOptions, BatchPlan, FolderPlan, Roster},
    papers::Papers,
    pickups::PickupPlan,
    revocation::Filter,
    status_lists::StatusExport,
};

pub use self::{
    badge::{is_token, printed},
    folder::MANIFEST,
};
use super::Client;
use crate::api::{
    Error, IssueOrder, Issued, PublishedList, StatusListRow,
    issuer::{
        CheckBadges, IssueCredential, IssueMany, ListTokenStatusLists, SignStatusLists, batch::Rejection,
    },
};
pub use crate::{
    api::issuer::{
        batch::{BatchReport, BatchRow, SkipReason, Skipped},
        mailing::{MailDelivery, MailState},
        pickup::{
            Certificate, Collection, CollectionState, Pickup, PickupFilter, PickupPage, PickupRow,
            PickupState, Prepared, Verdict,
        },
        report::{ExportedList, IssuedRow, Standing, StatusChange},
    },
    api::openid4vci::WalletLinks,
    batch::{TableFault, Template},
};

/// Issuing and revoking credentials.
///
/// ```no_run
/// # mod knackmesh { pub use knackmesh_client::{self as client, Client}; pub use knackmesh_node::*; }
/// use knackmesh::{Client, client::issuer::Badge};
/// use knackmesh_protocol::{key::Did, skill::Level};
///
/// # async fn example(holder: Did, level: Level) -> Result<(), knackmesh::Error> {
/// let school = Client::open("school")?;
/// let mut badge = Badge::new(holder, "rust", level);
/// badge.achievement = Some("Rust course".to_owned());
/// println!("{}", school.issuer().issue(badge).await?);
/// # Ok(())
/// # }
/// ```
#[derive(Clone, Copy, Debug)]
pub struct Issuer<'a> {
    pub(super) client: &'a Client,
}

#[knackmesh_macros::boxed]
impl Issuer<'_> {
    /// Signs an achievement credential, and returns its text.
    #[doc(hidden)]
    pub async fn sign_badge(&self, order: IssueOrder) -> Result<String, Error> {
        self.find_site(order.status).await?;
        let text = self.client.call(IssueCredential(order)).await;
        self.client.shares().deliver().await;
        text
    }

    /// Every status list, signed now.
    #[doc(hidden)]
    pub async fn status_lists(
        &self,
        format: Format,
        published: Vec<PublishedList>,
    ) -> Result<Vec<StatusListRow>, Error> {
        let lists = self.client.call(SignStatusLists { format, published }).await?;
        Ok([lists, self.client.call(ListTokenStatusLists {}).await?].concat())
    }

    /// Issues, or with `dry` only checks, and returns a result for each order.
    async fn issue_many(
        &self,
        orders: Vec<IssueOrder>,
        dry: bool,
    ) -> Result<Vec<Result<Issued, Error>>, Error> {
        self.find_site(orders.iter().all(|order| order.status)).await?;
        let all = self.client.call(IssueMany { orders, dry }).await?;
        if !dry {
            self.client.shares().deliver().await;
        }
        Ok(all)
    }

    /// Checks each order, and issues nothing.
    async fn check_badges(&self, orders: Vec<IssueOrder>) -> Result<Vec<Result<Issued, Rejection>>, Error> {
        self.find_site(orders.iter().all(|order| order.status)).await?;
        self.client.call(CheckBadges { orders }).await
    }

    /// Status lists are served by the home's site or hub, unless an order asks for a status at a configured URL.
    async fn find_site(&self, asks_for_status: bool) -> Result<(), Error> {
        let config = self.client.home().ok().and_then(|home| home.config().ok());
        if config.is_some_and(|config| !asks_for_status || config.issuer.status_url.is_none()) {
            self.client.shares().confirm_site().await?;
        }
        Ok(())
    }
}
