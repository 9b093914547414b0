//! Publishing and withdrawing the holder's summary, and the records of consent.

mod certified;
mod consent;
mod renewal;
pub mod review;
mod visibility;

use std::time::Duration;

use knackmesh_protocol::{
    consent::{Present, Readers},
    limits::{LEASE_DEFAULT_MS, SERIES_DEFAULT_MS},
};
use tokio::time::Instant;

pub use self::consent::RECORD_TYPE;
pub use self::consent::verify_records;
use super::Client;
pub use crate::api::{
    ClaimsOrder, ProofsOrder,
    publication::proofs::{OfferedPreview, ProofOffer},
    publication::report::{ErasureReport, PublishReport, RecordCheck, WithdrawReport},
    publication::visibility::{
        Field, HiddenMatch, HideOffer, HideReason, Outlook, Visibility, VisibilityReport, Withheld,
    },
};
use crate::api::{
    Code, Error, Exit, PlacementRow, PreviewReport,
    hub::{ListMemberships, membership::Membership, series::HubReceipt},
    publication::{
        ChooseIssuers, PreviewProofs, PublishSummary, SetVisibility, WithdrawSummary,
        proofs::Issuers,
        state::{Obstacle, PublicationState},
    },
};
use crate::partial::Partial;

/// How long nodes that keep the summary are waited for. It is published all the same, and placed while the node runs.
const PLACING: Duration = Duration::from_secs(5);

/// How long missing copies are waited for. Those that come later are added then.
const COPYING: Duration = Duration::from_secs(8);

/// A series that begins within this time is reported as begun.
const SOON_MS: u64 = 2000;

/// Publishing and withdrawing the holder's summary, and the records of consent.
///
/// ```no_run
/// # mod knackmesh { pub use knackmesh_client::{self as client, Client}; pub use knackmesh_node::*; }
/// # async fn example(client: knackmesh::Client) -> Result<(), knackmesh::api::Error> {
/// use knackmesh::client::publication::Publish;
///
/// let published = client.publication().publish(Publish::default()).await?;
/// println!("listed as {} until {}", published.view, published.published_until);
/// let withdrawn = client.publication().withdraw().await?;
/// println!("{} of {} nodes confirmed", withdrawn.acknowledged, withdrawn.asked);
/// # Ok(()) }
/// ```
#[derive(Clone, Copy, Debug)]
pub struct Publication<'a> {
    pub(super) client: &'a Client,
}

/// What to publish. The default is a lease of one day, and the policy, claims and issuers' proofs that were last chosen.
#[derive(Clone, Debug)]
pub struct Publish {
    /// For how long: seven days at most, or 90 through a hub. See [`Publication::default_lease_ms`].
    pub lease_ms: u64,
    /// Who gets a presentation at once. `None` keeps the policy of the last publication, which is `ask` at first.
    pub present: Option<Present>,
    /// Which proofs are attached.
    pub proofs: ProofsOrder,
    /// The issuers whose credentials are proven in this and later publications, by name or DID; or `all`, `proposed` or `none`.
    /// `None` keeps the last choice, which is nobody at first.
    pub proofs_from: Option<Vec<String>>,
    /// Which claims are published.
    pub claims: ClaimsOrder,
    /// Who may read this and later publications. `None` keeps the last choice, which for a member is confirmed employers at first.
    pub visibility: Option<Visibility>,
}

impl Default for Publish {
    fn default() -> Self {
        Publish {
            lease_ms: LEASE_DEFAULT_MS,
            present: None,
            proofs: ProofsOrder::default(),
            proofs_from: None,
            claims: ClaimsOrder::default(),
            visibility: None,
        }
    }
}

#[knackmesh_macros::boxed]
impl Publication<'_> {
    /// What readers would see after [`Publication::publish`]. Nothing of it is sent; a member's hub is asked who may read.
    ///
    /// # Errors
    /// When there is nothing to publish, or a chosen claim does not exist.
    pub async fn preview(&self, publish: Publish) -> Result<PreviewReport, Error> {
        Ok(self.preview_with_offers(publish).await?.preview)
    }

    /// The same, and the issuers whose credentials it can prove.
    ///
    /// # Errors
    /// As [`Publication::preview`]; [`Code::PROOF_ISSUER_UNKNOWN`].
    pub async fn preview_with_offers(&self, publish: Publish) -> Result<OfferedPreview, Error> {
        self.refresh_directories_for(&publish).await?;
        let mut offered = self.drafted(publish).await?;
        let readers = offered.preview.readers;
        // The hub counts by the list that it holds, so its number is wrong for one that is only tried out.
        if readers != Readers::Everybody && offered.preview.hidden == self.visibility().await?.hidden {
            offered.preview.employers = self.outlook(None).await?.and_then(|outlook| outlook.of(readers));
        }
        Ok(offered)
    }

    /// The preview without asking a hub.
    async fn drafted(&self, publish: Publish) -> Result<OfferedPreview, Error> {
        let Publish { present, proofs, claims, proofs_from, visibility, .. } = publish;
        let issuers = proofs_from.map_or(Issuers::Remembered, Issuers::Named);
        self.client.call(PreviewProofs { present, proofs, claims, issuers, visibility }).await
    }

    /// The directories say which issuers hire, and which of them a hide list covers.
    async fn refresh_directories_for(&self, publish: &Publish) -> Result<(), Error> {
        let visibility = match &publish.visibility {
            Some(visibility) => visibility.clone(),
            None => self.visibility().await?,
        };
        let wants_proposal = publish.proofs.attach
            || publish.proofs_from.iter().flatten().any(|name| name.trim().eq_ignore_ascii_case("proposed"));
        // The operator may have undone a removal.
        let is_removed = self.hubs().await?.iter().any(Membership::is_removed);
        if wants_proposal || is_removed || !visibility.hidden.is_empty() {
            self.client.associations().refresh().await;
        }
        Ok(())
    }

    /// How long `knack publish` publishes for unless told otherwise: one day, or 90 days through a hub.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn default_lease_ms(&self) -> Result<u64, Error> {
        Ok(if self.hubs().await?.is_empty() { LEASE_DEFAULT_MS } else { SERIES_DEFAULT_MS })
    }

    /// The hubs that a publication would go to.
    #[doc(hidden)]
    pub async fn hubs(&self) -> Result<Vec<Membership>, Error> {
        Ok(self.client.call(ListMemberships {}).await?.into_iter().filter(Membership::is_used).collect())
    }

    /// Records the holder's consent, publishes the summary, and waits up to five seconds for replicas to store it.
    ///
    /// A hub's member signs a series of leases and deposits it instead. A running node retries hubs that did not confirm.
    ///
    /// # Errors
    /// When there is nothing to publish, a chosen claim does not exist, or the lease is too long.
    pub async fn publish(&self, publish: Publish) -> Result<PublishReport, Error> {
        let report = self.announce(publish).await?;
        self.placed(report).await
    }

    async fn placed(&self, mut report: PublishReport) -> Result<PublishReport, Error> {
        if report.announced && report.peers > 0 && report.hubs.is_empty() && report.clock.is_none() {
            report.placement = self.await_placement().await?;
        }
        Ok(report)
    }

    /// The same, and its preview with the issuers whose proofs it has or could have. A member whose node is stopped gets one for as long as this
    /// takes, which first fetches the copies that are missing.
    #[doc(hidden)]
    pub async fn publish_with_offers(
        &self,
        publish: Publish,
    ) -> Result<(PublishReport, OfferedPreview), Error> {
        let wants_proofs = publish.proofs.attach || publish.proofs_from.is_some();
        let work = async {
            let offers_new_number = self.choose_audience(&publish).await?;
            if wants_proofs {
                tokio::time::timeout(COPYING, self.client.wallet().fetch_copies()).await.unwrap_or(Ok(()))?;
            }
            self.client.wallet().refresh_stale().await?;
            let offered = self.drafted(publish.clone()).await?;
            let report = PublishReport { offers_new_number, ..self.deposit(publish.clone()).await? };
            Ok((self.placed(report).await?, offered))
        };
        if self.client.hub().is_member().await? {
            self.client.hub().with_node(work).await
        } else {
            work.await
        }
    }

    /// Publishes without waiting for replicas.
    #[doc(hidden)]
    pub async fn announce(&self, publish: Publish) -> Result<PublishReport, Error> {
        let offers_new_number = self.choose_audience(&publish).await?;
        Ok(PublishReport { offers_new_number, ..self.deposit(publish).await? })
    }

    /// Records that the owner has seen who reads her, and says whether a new pseudonym is to be offered.
    async fn choose_audience(&self, publish: &Publish) -> Result<bool, Error> {
        self.refresh_directories_for(publish).await?;
        self.client.call(SetVisibility { visibility: publish.visibility.clone(), is_reviewed: true }).await
    }

    /// Publishes for the stored audience. That of an upgraded home stays unconfirmed.
    async fn deposit(&self, publish: Publish) -> Result<PublishReport, Error> {
        Box::pin(self.client.hub().observe_all()).await?;
        self.client.wallet().refresh_stale().await?;
        let mut report = self.sign(publish).await?;
        if self.hubs().await?.is_empty() {
            return Ok(report);
        }
        let delivery = self.client.hub().deliver_series().await?;
        report.hubs = delivery.of_series();
        match delivery.duties.series {
            Some(series) => {
                let clocks = delivery
                    .duties
                    .hubs
                    .iter()
                    .filter(|hub| hub.is_used())
                    .filter_map(|hub| hub.observed.wrong_clock());
                let obstacle = series.obstacle(&delivery.duties.hubs, crate::clock::now());
                report.clock = report
                    .clock
                    .or(clocks.map(Into::into).next().filter(|_| obstacle == Some(Obstacle::Clock)));
                (report.ends_with, report.expiring) = (series.ends_with, series.expiring);
                report.begins =
                    Some(series.begins).filter(|begins| begins.since_ms(crate::clock::now()) > SOON_MS);
            }
            None if report.published_until > crate::clock::now() => {
                let message =
                    "your hub holds a later publication or withdrawal, from another copy of this home";
                let error = Error::new(Exit::Refused, message, "publish again to replace it");
                return Err(error.with_code(Code::PUBLICATION_SUPERSEDED));
            }
            None => {}
        }
        Ok(report)
    }

    async fn sign(&self, publish: Publish) -> Result<PublishReport, Error> {
        let Publish { lease_ms, present, proofs, claims, proofs_from, .. } = publish;
        if let Some(named) = proofs_from {
            self.client.call(ChooseIssuers { named }).await?;
        }
        self.client.call(PublishSummary { lease_ms, present, proofs, claims }).await
    }

    /// How well the summary is placed when that is done, or has taken long enough.
    async fn await_placement(&self) -> Result<Option<PlacementRow>, Error> {
        let until = Instant::now() + PLACING;
        let is_open =
            |row: &PlacementRow| row.in_progress || row.replicated + row.under_replicated.len() == 0;
        loop {
            let placement = self.client.admin().status().await?.placement;
            if !placement.as_ref().is_some_and(is_open) || Instant::now() >= until {
                return Ok(placement);
            }
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    }

    /// Withdraws all that was published until now, and counts the nodes that confirm it.
    ///
    /// # Errors
    /// When the withdrawal can be neither saved nor delivered. Nodes that refuse it are counted in the report.
    /// [`Code::WITHDRAWAL_UNCONFIRMED`] when no hub of a member has confirmed it; a running node keeps trying.
    pub async fn withdraw(&self) -> Result<WithdrawReport, Error> {
        let mut report = self.client.call(WithdrawSummary {}).await?;
        let hubs = self.client.hub();
        let mut delivery = hubs.deliver_series().await?;
        // A hub announces what another copy of this home signed above the ceiling, which is known now.
        if delivery.duties.is_published_elsewhere {
            self.client.call(WithdrawSummary {}).await?;
            delivery = hubs.deliver_series().await?;
        }
        report.hubs = delivery.of_withdrawal();
        report.asked += report.hubs.len();
        report.acknowledged += report.hubs.iter().filter(|hub| hub.confirmed).count();
        if report.acknowledged == 0 && !report.hubs.is_empty() {
            return Err(unconfirmed(&report.hubs, delivery.duties.is_unsaved));
        }
        Ok(report)
    }

    /// Withdraws, and asks every recipient of a presentation to erase it.
    ///
    /// # Errors
    /// As [`Publication::withdraw`], or when the erasure requests cannot be queued after the withdrawal.
    pub async fn withdraw_all(&self) -> Result<WithdrawReport, Error> {
        let report = match self.withdraw().await {
            Err(error) if error.code != Code::WITHDRAWAL_UNCONFIRMED => return Err(error),
            // The erasure requests do not wait for a hub.
            report => report,
        };
        let recalled = self.request_erasure(None).await.map_err(|e| Error {
            message: format!("your listing is withdrawn, but the erasure requests failed: {}", e.message),
            hint: "fix that, then run `knack withdraw --all` again".to_owned(),
            ..e
        })?;
        Ok(WithdrawReport { recalled: Some(recalled), ..report? })
    }

    /// Whether the profile or its credentials have changed since they were published.
    #[doc(hidden)]
    pub async fn is_outdated(&self, state: &PublicationState) -> bool {
        match &state.published {
            None => return false,
            Some(published) if published.proofs().is_empty() => {}
            Some(_) => return self.edits(state).await.or_log("edits").is_some_and(|edits| !edits.is_empty()),
        }
        match self.drafted(Publish::default()).await {
            Ok(draft) => state.differs_from(&draft.preview.content),
            Err(error) => error.exit == Exit::NoConsent,
        }
    }
}

fn unconfirmed(hubs: &[HubReceipt], is_unsaved: bool) -> Error {
    let why = |hub: &HubReceipt| format!("{}: {}", hub.label, hub.trouble.as_deref().unwrap_or("no answer"));
    let reasons = hubs.iter().map(why).collect::<Vec<_>>().join("; ");
    let (state, hint) = match is_unsaved {
        true => ("the disk refused to save it", "free some space, then withdraw again"),
        false => (
            "you may still be found",
            "keep `knack up` running, which tries again; see `knack withdraw status`",
        ),
    };
    let message = format!("no hub has confirmed the withdrawal, and {state} ({reasons})");
    Error::new(Exit::Network, message, hint).with_code(Code::WITHDRAWAL_UNCONFIRMED)
}
