//! Links that any browser can check: a holder's portfolios, and a site's check pages.

mod delivery;

use knackmesh_protocol::{
    credential::{Credential, Format, Known, TrustList, presentation},
    limits::STATUS_AGE_DEFAULT_MS,
    share,
};

use super::{Client, wallet::source};
pub use crate::api::share::{
    CheckLink, Employment, LinkState, MovedShares, OwnWords, Portfolio, PortfolioDraft, ShareReport,
    SharedCredential, Validity, WorkEvidence,
};
use crate::api::{issuer::SignStatusList, party::PartyStanding};
use crate::{
    api::{
        Error,
        share::{
            CreatePortfolio, EndPortfolio, GetHostedStatusList, GetShareFolder, ListPortfolios,
            OpenEndedShare, OpenShare,
        },
    },
    clock::now,
    partial::Partial,
    verify::{Asker, Examination, status_of_stub, status_urls},
    wallet_settings::STATUS_PATH,
};

/// Portfolios, and the links of certificates.
///
/// ```no_run
/// # mod knackmesh { pub use knackmesh_client::{self as client, Client}; pub use knackmesh_node::*; }
/// use knackmesh::client::share::PortfolioDraft;
///
/// # async fn example(client: knackmesh::Client) -> Result<(), knackmesh::Error> {
/// let mut draft = PortfolioDraft::default();
/// draft.name = "Sample Person".to_owned();
/// draft.credentials = client.wallet().credentials().await?.into_iter().map(|row| row.checks.id).collect();
/// println!("{:?}", client.shares().create_portfolio(draft).await?.link);
/// # Ok(()) }
/// ```
#[derive(Clone, Copy, Debug)]
pub struct Shares<'a> {
    pub(super) client: &'a Client,
}

#[knackmesh_macros::boxed]
impl Shares<'_> {
    /// Signs a portfolio and records the consent. It gets a link if the home has a site or a hub with one.
    ///
    /// # Errors
    /// [`Code::PORTFOLIO_INVALID`](crate::api::Code::PORTFOLIO_INVALID). A hub that is not reached is no error: the link is
    /// then [`LinkState::Pending`].
    pub async fn create_portfolio(&self, draft: PortfolioDraft) -> Result<Portfolio, Error> {
        if !draft.is_file_only {
            self.confirm_site().await?;
        }
        let created = self.client.call(CreatePortfolio { draft }).await?;
        self.deliver().await;
        Ok(self.portfolios().await?.into_iter().find(|one| one.id == created.id).unwrap_or(created))
    }

    /// The portfolios that have not ended, oldest first.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn portfolios(&self) -> Result<Vec<Portfolio>, Error> {
        self.client.call(ListPortfolios {}).await
    }

    /// Ends a portfolio's link, and says whether its site knows. Copies that readers have saved stay valid.
    ///
    /// # Errors
    /// [`Code::SHARE_NOT_FOUND`](crate::api::Code::SHARE_NOT_FOUND).
    pub async fn end_portfolio(&self, id: &str) -> Result<bool, Error> {
        self.client.call(EndPortfolio { id: id.to_owned() }).await?;
        self.deliver().await;
        Ok(!self.portfolios().await?.iter().any(|one| one.id.starts_with(id)))
    }

    /// The signed document behind a link of this home's site.
    #[doc(hidden)]
    pub async fn open(&self, key: &share::ShareKey) -> Result<Option<String>, Error> {
        let text = self.client.call(OpenShare { key: key.to_string() }).await?;
        Ok(text.filter(|text| crate::verify::belongs_at(key, text)))
    }

    /// Verifies a certificate or a portfolio for a stranger, so without the home's trust list.
    ///
    /// `origin` is that of this home's site: its lists are read here, and its own issuers are proven by its domain.
    #[doc(hidden)]
    pub async fn check(&self, text: &str, origin: Option<&str>) -> Result<ShareReport, Error> {
        self.check_with(text, origin, None).await
    }

    /// The same for a link of this home's site. Where the hub that its status list names is gone, the list beside it counts.
    #[doc(hidden)]
    pub async fn check_link(
        &self,
        key: &share::ShareKey,
        text: &str,
        origin: &str,
    ) -> Result<ShareReport, Error> {
        let report = self.check(text, Some(origin)).await?;
        if !report.unconfirmed.iter().any(|one| one.validity == Validity::StatusUnknown) {
            return Ok(report);
        }
        self.check_with(text, Some(origin), Some(&self.lists_beside(key).await?)).await
    }

    /// Whether the certificate behind an ended link of this home's site is revoked or suspended.
    #[doc(hidden)]
    pub async fn check_ended(&self, key: &share::ShareKey, origin: &str) -> Result<Option<Validity>, Error> {
        let Some(stub) = self.client.call(OpenEndedShare { key: key.to_string() }).await? else {
            return Ok(None);
        };
        let served = self.served_lists(&stub, Some(origin), Some(&self.lists_beside(key).await?)).await;
        self.client.release().await;
        let asker = Asker::new(&source::fetcher(Some(self.client.home()?), false)?, &|_| {});
        Ok(status_of_stub(&stub, &served, &asker).await)
    }

    /// The path of the status lists that this home's site serves for the owner of a link.
    async fn lists_beside(&self, key: &share::ShareKey) -> Result<String, Error> {
        Ok(match self.client.call(GetShareFolder { key: key.to_string() }).await? {
            Some(folder) => format!("{}/{folder}", share::STATUS_PATH),
            None => STATUS_PATH.to_owned(),
        })
    }

    /// The URL and the text of each status list of a document that this home's site serves.
    async fn served_lists(
        &self,
        text: &str,
        origin: Option<&str>,
        beside: Option<&str>,
    ) -> Vec<(String, String)> {
        let credentials =
            Credential::parse(text).map(|one| vec![one]).or_else(|_| presentation::credentials(text));
        let mut served = Vec::new();
        let urls = credentials
            .unwrap_or_default()
            .iter()
            .flat_map(status_urls)
            .collect::<std::collections::BTreeSet<_>>();
        for url in urls {
            // A folder's name is this hub's own, under whatever domain it had then.
            let in_folder = url.rfind(&format!("{}/", share::STATUS_PATH)).map(|at| &url[at..]);
            let in_folder = in_folder.filter(|path| origin.is_some() && path.matches('/').count() == 3);
            let own = origin.and_then(|origin| url.strip_prefix(origin)).or(in_folder).map(str::to_owned);
            let moved = beside
                .zip(in_folder.and_then(|path| path.rsplit_once('/')))
                .map(|(above, (_, name))| format!("{above}/{name}"));
            for path in own.into_iter().chain(moved) {
                if let Some(list) = self.served_list(&path).await {
                    served.push((url, list));
                    break;
                }
            }
        }
        served
    }

    async fn check_with(
        &self,
        text: &str,
        origin: Option<&str>,
        beside: Option<&str>,
    ) -> Result<ShareReport, Error> {
        let served = self.served_lists(text, origin, beside).await;
        let own = self.client.issuer().identifiers()?;
        let names = self.client.inquiry().directory().await.or_log("names").unwrap_or_default();
        // Issuers may be slow to answer.
        self.client.release().await;
        let asker = Asker::new(&source::fetcher(Some(self.client.home()?), false)?, &|_| {});
        let examination = Examination {
            now: now(),
            trust: &TrustList::default(),
            known: &Known::new(),
            status_age_max_ms: STATUS_AGE_DEFAULT_MS,
            status_lists: &[],
            expected: None,
            organisation: None,
            logs: None,
        };
        let (mut report, _) = examination.share(text, &served, &asker).await;
        for one in report.confirmed.iter_mut().chain(&mut report.unconfirmed) {
            let is_own = [&own.issuer, &own.ed25519, &own.p256].contains(&&one.issuer);
            // A site without a directory vouches for domains alone.
            let has_say = !is_own && !names.vouching.is_empty();
            one.unrecognised_licences.retain(|id| has_say && !names.vouching.authorises(&one.issuer, id));
            if one.domain.is_none() && is_own {
                one.domain = origin.and_then(|origin| Some(origin.split_once("://")?.1.to_owned()));
            }
            let party =
                names.vouching.party(&one.issuer, one.issuer_name.as_deref(), None, one.domain.as_deref());
            let says_more = party.standing != PartyStanding::Unconfirmed || party.resembles.is_some();
            one.party = Some(party).filter(|_| says_more && one.validity != Validity::NotAuthentic);
        }
        Ok(report)
    }

    async fn served_list(&self, path: &str) -> Option<String> {
        match path.rsplit_once('/')? {
            (STATUS_PATH, name) => self
                .client
                .call(SignStatusList { name: name.to_owned(), format: Format::Rdfc })
                .await
                .or_log("a status list"),
            (above, name) => {
                let folder = above.strip_prefix(share::STATUS_PATH)?.strip_prefix('/')?;
                self.client
                    .call(GetHostedStatusList { folder: folder.to_owned(), name: name.to_owned() })
                    .await
                    .or_log("a status list")?
            }
        }
    }
}
