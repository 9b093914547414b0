//! Collecting a certificate by its code, now or once its issuer is online.

use knackmesh_node::issuer::collections::find_code;
use knackmesh_protocol::{
    copies::Original,
    credential::Credential,
    hub::{
        HubAddress,
        request::{Action, Response},
    },
    limits::PICKUP_CODE_TTL_MAX_MS,
    pickup::{AddressCode, AddressProof, Collect, CollectionCode, Handover, Voucher},
    request::TypedRequest,
    text::shown,
};
use tracing::{debug, warn};

use crate::{
    Client, Connection,
    api::{
        Code, Error, Exit, ImportOrder,
        admin::JoinNetwork,
        hub::{GetNodeHubs, ListMemberships, Wake},
        issuer::{
            ListCollections, NoteCollectionAtHub,
            pickup::{
                Collection, CollectionState, KeptCollection, SetCollection, refusal_of, wrong_address_code,
            },
        },
        publication::proofs::Source,
        wallet::{ImportCredential, NoteSource},
    },
    backoff::Backoff,
    clock::now,
    duties::{Pass, Retries},
    hub::{
        outbox::{Dial, NodeRequest},
        pacing,
    },
    network::check_entry,
    settings,
    verify::status_urls,
    wallet::{Wallet, source},
    wallet_settings::STATUS_PATH,
};

const RETRY: Backoff = Backoff::seconds(10, 10 * 60).with_percent(110);
/// The pauses before an issuer that is over a rate limit is asked again within one attempt. libp2p has no `Retry-After`.
const BUSY: Backoff = Backoff::seconds(1, 9).with_percent(300);
const BUSY_RETRIES: u32 = 3;

/// What an attempt does about the certificate's e-mail address.
#[derive(Clone, Copy, Default)]
struct Asking {
    /// The code that was sent there.
    address_code: Option<AddressCode>,
    /// Whether the issuer is to send that code again, although a hub still has its answer.
    again: bool,
}

enum Fetched {
    /// With its id in the wallet.
    Certificate(Box<Credential>, String),
    AtHub,
    Unproven(String),
}

#[knackmesh_macros::boxed]
impl Wallet<'_> {
    /// Collects the certificate whose code is in `text`, which may be a whole e-mail, and joins its issuer's network.
    ///
    /// While the issuer is not reached the result is [`CollectionState::Waiting`], and [`Client::upkeep`] tries again.
    /// With [`CollectionState::NeedsCode`], go on with [`Wallet::collect_with`]. Without a running node, one runs for as
    /// long as this call.
    ///
    /// # Errors
    /// [`Code::COLLECTION_INVALID`], or the issuer's refusal: [`Code::COLLECTION_EXPIRED`], [`Code::COLLECTION_TAKEN`]
    /// and their like.
    pub async fn collect(&self, text: &str) -> Result<Collection, Error> {
        self.collect_with(text, None).await
    }

    /// The same with the code that the issuer has sent to the certificate's e-mail address.
    ///
    /// # Errors
    /// As [`Wallet::collect`], and [`Code::COLLECTION_ADDRESS_CODE`], after which she can try again.
    pub async fn collect_with(&self, text: &str, address_code: Option<&str>) -> Result<Collection, Error> {
        let address_code = address_code.map(|typed| AddressCode::read(typed).ok_or_else(wrong_address_code));
        let (address_code, id) = (address_code.transpose()?, find_code(text)?.secret().id().short());
        if let Some(invitation) = crate::invitation::beside_code(text)
            && (!self.client.hub().is_member().await? || self.visits(&invitation).await?)
        {
            match self.client.hub().use_hub(&crate::hub::UseHub::new(invitation)).await {
                // The certificate does not depend on it, and its issuer replaces an expired link.
                Err(error) if error.code == Code::HUB_CODE => {
                    warn!(
                        "the invitation in this link has ended, so it does not make you a member of the hub"
                    )
                }
                joined => drop(joined?),
            }
        }
        let earlier = self.kept_collection(&id).await?;
        let asking = Asking {
            again: earlier.as_ref().is_some_and(|kept| kept.collection.state == CollectionState::NeedsCode),
            address_code: address_code.or_else(|| AddressCode::read(&earlier?.address_code?)),
        };
        let ((code, waiting), home) =
            (self.expect_with(text, asking.address_code).await?, self.client.home()?);
        let may_start = matches!(self.client.connection, Connection::Home(_));
        let collection = if may_start && self.client.admin().node_status().await?.is_none() {
            let node = self.client.start(&home.config()?).await?;
            let collection =
                Client::of_node(home, &node).wallet().collect_and_join(&code, waiting, asking).await;
            node.stop().await?;
            collection?
        } else {
            self.collect_and_join(&code, waiting, asking).await?
        };
        match collection {
            Collection { state: CollectionState::Refused, error: Some(error), id, .. } => {
                self.client.call(SetCollection { id: id.clone(), kept: None }).await?;
                Err(error)
            }
            Collection { state: CollectionState::NeedsCode, error: Some(error), .. } => Err(error),
            collection => Ok(collection),
        }
    }

    /// Whether this home is a visitor at the hub of an invitation link.
    async fn visits(&self, invitation: &str) -> Result<bool, Error> {
        let is_there =
            |url: &String| invitation.strip_prefix(url.as_str()).is_some_and(|path| path.starts_with('/'));
        let all = self.client.call(ListMemberships {}).await?;
        Ok(all
            .iter()
            .any(|own| own.is_used() && own.is_visitor && own.hub.url.as_ref().is_some_and(is_there)))
    }

    /// Goes on with a collection that needs a code. Without one, the issuer sends it again. `None` if it has ended.
    #[doc(hidden)]
    pub async fn resume_collection(
        &self,
        id: &str,
        address_code: Option<&str>,
    ) -> Result<Option<Collection>, Error> {
        let Some(code) = self.kept_collection(id).await?.and_then(|kept| kept.code) else { return Ok(None) };
        self.collect_with(&code, address_code).await.map(Some)
    }

    async fn kept_collection(&self, id: &str) -> Result<Option<KeptCollection>, Error> {
        Ok(self.client.call(ListCollections {}).await?.into_iter().find(|kept| kept.collection.id == id))
    }

    /// Keeps a code, which the duty then collects.
    pub(crate) async fn expect_collection(&self, text: &str) -> Result<(CollectionCode, Collection), Error> {
        self.expect_with(text, None).await
    }

    async fn expect_with(
        &self,
        text: &str,
        address_code: Option<AddressCode>,
    ) -> Result<(CollectionCode, Collection), Error> {
        let code = find_code(text)?;
        if let Some(e) = code.addresses().iter().find_map(|address| check_entry(address).err()) {
            let error =
                Error::new(Exit::Usage, format!("the collection code is invalid: {e}"), "ask for a new code");
            return Err(error.with_code(Code::COLLECTION_INVALID));
        }
        let waiting = Collection {
            id: code.secret().id().short(),
            state: CollectionState::Waiting,
            achievement: None,
            issuer: None,
            issuer_name: None,
            credential: None,
            at_hub: false,
            code_sent_to: None,
            error: None,
            since: now(),
        };
        self.keep_collection(&waiting, Some(&code), address_code).await?;
        Ok((code, waiting))
    }

    /// The codes that were pasted lately, oldest first.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn collections(&self) -> Result<Vec<Collection>, Error> {
        Ok(self.client.call(ListCollections {}).await?.into_iter().map(|kept| kept.collection).collect())
    }

    /// Tries the waiting codes that are due.
    pub(crate) async fn collections_pass(
        self,
        pass: &mut Pass<'_>,
        retries: &mut Retries<String>,
    ) -> Result<(), Error> {
        let all = self.client.call(ListCollections {}).await;
        let mut waiting = pass.or_retry(all);
        waiting.retain(|kept| kept.code.is_some() && kept.collection.state != CollectionState::NeedsCode);
        for KeptCollection { collection, code, address_code } in
            retries.due(pass, waiting, |kept| kept.collection.id.clone())
        {
            let Some(code) = code.and_then(|code| find_code(&code).ok()) else { continue };
            let id = collection.id.clone();
            let asking =
                Asking { address_code: address_code.as_deref().and_then(AddressCode::read), again: false };
            if let Err(error) = self.attempt(&code, collection, asking).await {
                warn!(%error, "a certificate was not collected");
            }
            retries.back_off(pass, id, RETRY);
        }
        Ok(())
    }

    /// A code that is refused adds no address to the settings.
    async fn collect_and_join(
        &self,
        code: &CollectionCode,
        waiting: Collection,
        asking: Asking,
    ) -> Result<Collection, Error> {
        let (collection, addresses) = (self.attempt(code, waiting, asking).await?, code.addresses());
        let is_relayed = addresses.iter().any(|address| address.contains("/p2p-circuit"));
        let hub =
            hub_in(code).filter(|_| collection.at_hub || collection.state == CollectionState::Collected);
        let addresses = match &hub {
            Some(hub) => hub.addresses.iter().map(|address| format!("{address}/p2p/{}", hub.node)).collect(),
            None => addresses,
        };
        match collection.state {
            CollectionState::Refused | CollectionState::NeedsCode => {}
            // Only joining dials through a relay.
            CollectionState::Waiting if is_relayed && !collection.at_hub => {
                match self.client.admin().join(&addresses.join(" ")).await {
                    Ok(_) => return self.attempt(code, collection, asking).await,
                    Err(error) if error.exit == Exit::Network || error.code == Code::HUB_MEMBER => {}
                    Err(error) => return Err(error),
                }
            }
            _ => {
                settings::add_bootstrap(self.client.home()?, &addresses)?;
                self.client.call(JoinNetwork { addresses }).await?;
            }
        }
        Ok(collection)
    }

    /// One attempt. Its result is recorded unless the code still waits.
    pub(crate) async fn try_collecting(
        &self,
        code: &CollectionCode,
        waiting: Collection,
    ) -> Result<Collection, Error> {
        self.attempt(code, waiting, Asking::default()).await
    }

    async fn attempt(
        &self,
        code: &CollectionCode,
        waiting: Collection,
        asking: Asking,
    ) -> Result<Collection, Error> {
        let is_hopeless = now().since_ms(waiting.since) > PICKUP_CODE_TTL_MAX_MS;
        let collection = match self.fetch_certificate(code, asking).await {
            Ok(Fetched::Unproven(address)) => Collection {
                state: CollectionState::NeedsCode,
                code_sent_to: Some(shown(&address)),
                error: asking.address_code.map(|_| wrong_address_code()),
                ..waiting
            },
            Ok(Fetched::AtHub) if !is_hopeless => {
                let collection = Collection { at_hub: true, error: None, ..waiting.clone() };
                if !waiting.at_hub {
                    self.client.call(NoteCollectionAtHub { id: waiting.id }).await?;
                }
                return Ok(collection);
            }
            Ok(Fetched::AtHub) => {
                let error = Some(refusal_of(&Handover::Expired));
                Collection { state: CollectionState::Refused, error, ..waiting }
            }
            Ok(Fetched::Certificate(credential, id)) => Collection {
                state: CollectionState::Collected,
                achievement: credential.name(),
                issuer: Some(credential.issuer().to_owned()),
                issuer_name: credential.issuer_name(),
                credential: Some(id),
                error: None,
                ..waiting
            },
            Err(error) if matches!(error.exit, Exit::Network | Exit::Failed) && !is_hopeless => {
                return Ok(Collection { error: Some(error), ..waiting });
            }
            Err(error) => Collection { state: CollectionState::Refused, error: Some(error), ..waiting },
        };
        let collection = Collection { at_hub: false, ..collection };
        let kept = Some(code).filter(|_| collection.state == CollectionState::NeedsCode);
        self.keep_collection(&collection, kept, None).await?;
        Ok(collection)
    }

    /// The word of the issuer's hub on the address that this home has confirmed there, which spares her a code.
    async fn voucher(&self, code: &CollectionCode) -> Result<Option<AddressProof>, Error> {
        let (named, hubs) = (self.hubs_for(code).await?, self.client.hub());
        let own =
            self.client.call(ListMemberships {}).await?.into_iter().find(|own| {
                own.is_used() && own.offers_mail && named.iter().any(|hub| hub.node == own.hub.node)
            });
        let Some(own) = own else { return Ok(None) };
        let subject = Voucher::subject(&code.secret(), &self.client.home()?.keys()?.root.public());
        match hubs.order_as_member(&own.hub, Action::Vouch(subject)).await {
            Ok(Response::Voucher(voucher)) => Ok(Some(AddressProof::Voucher(voucher))),
            Err(error) if error.exit == Exit::Network => Err(error),
            _ => Ok(None),
        }
    }

    /// The same proof admits a visitor to the issuer's hub. It goes first, since collecting ends the link's invitation.
    async fn ask_for_admission(&self, code: &CollectionCode, asking: Asking) -> Result<(), Error> {
        let (named, hubs) = (self.hubs_for(code).await?, self.client.hub());
        for own in self.client.call(ListMemberships {}).await? {
            if own.is_used() && own.is_visitor && named.iter().any(|hub| hub.node == own.hub.node) {
                let typed = asking.address_code.map(|given| given.to_string()).unwrap_or_default();
                match hubs.prove_listed_address(&own.hub, typed).await {
                    Err(error) if error.code == Code::HUB_NOT_MEMBER => {}
                    result => result?,
                }
            }
        }
        Ok(())
    }

    /// Asks the issuer and stores the credential.
    async fn fetch_certificate(&self, code: &CollectionCode, asking: Asking) -> Result<Fetched, Error> {
        self.ask_for_admission(code, asking).await?;
        let proof = match asking.address_code {
            Some(given) => Some(AddressProof::Code(given.to_string())),
            None => self.voucher(code).await?,
        };
        let claim = code.claim_with(&self.client.home()?.keys()?.root, proof);
        let mut pauses = (0..BUSY_RETRIES).map(|earlier| BUSY.pause(earlier));
        let handover = loop {
            match (self.ask_issuer(code, &claim, asking.again).await, pauses.next()) {
                (Err(error), Some(pause)) if error.code == Code::PEER_BUSY => {
                    tokio::time::sleep(pacing::jittered(pause)).await;
                }
                (answer, _) => break answer?,
            }
        };
        let source =
            Source { node: code.node(), addresses: code.addresses(), hubs: self.hubs_for(code).await? };
        let (original, topic) = (Original::Pickup(code.secret()), code.secret().id());
        // The certificate does not depend on its copies or its name credential.
        let note = |result: Result<(), Error>| {
            result.unwrap_or_else(|error| debug!(%error, "a certificate lacks its copies or its name"))
        };
        let text = match handover {
            None => {
                note(self.order_copies(&source, original, topic).await);
                return Ok(Fetched::AtHub);
            }
            Some(Handover::Issued(text)) => text,
            Some(Handover::Unproven(address)) => return Ok(Fetched::Unproven(address)),
            Some(refused) => return Err(refusal_of(&refused)),
        };
        let own = claim.0.body().holder.did();
        let credential =
            Credential::parse(&text).ok().filter(|credential| credential.subject() == Some(&own));
        let credential = credential.ok_or_else(|| {
            Error::new(Exit::NotVerified, "the issuer sent no credential about you", "tell the issuer")
        })?;
        let stored = self
            .client
            .call(ImportCredential(ImportOrder { name: "the certificate".to_owned(), text, email: None }))
            .await?;
        self.fetch_status(&credential).await?;
        note(self.collect_copies(NoteSource { id: credential.id(), topic, source }, original).await);
        note(self.fetch_updates_from(Some(&code.node())).await);
        Ok(Fetched::Certificate(Box::new(credential), stored.credential.checks.id))
    }

    /// Fetches the status of collected certificates.
    pub(crate) async fn refresh_collected(&self, pass: &mut Pass<'_>) -> Result<(), Error> {
        let collected = self.fetch_collected_statuses().await;
        let collected = pass.or_retry(collected);
        // The lists are files, so the store does not signal a revocation.
        if pass.repeats() && !collected.is_empty() {
            pass.again();
            self.client.call(Wake { conversations: Vec::new(), is_for_node: true }).await?;
        }
        Ok(())
    }

    /// Returns the ids of those certificates.
    #[doc(hidden)]
    pub async fn fetch_collected_statuses(&self) -> Result<Vec<String>, Error> {
        let collected =
            Vec::from_iter(self.collections().await?.into_iter().filter_map(|one| one.credential));
        for id in &collected {
            if let Some(credential) = self.kept(id).await?
                && let Err(error) = self.fetch_status(&credential).await
            {
                debug!(%error, "the status of a certificate was not fetched");
            }
        }
        self.refresh_stale().await?;
        Ok(collected)
    }

    /// Fetches the status lists that the issuer's own site or hub serves. Without them the certificate would prove nothing.
    pub(crate) async fn fetch_status(&self, credential: &Credential) -> Result<(), Error> {
        let is_served = |url: &String| match url.rsplit('/').skip(1).take(2).collect::<Vec<_>>()[..] {
            [folder, "status"] => folder.len() == 32,
            [folder, _] => STATUS_PATH.ends_with(&format!("/{folder}")),
            _ => false,
        };
        if status_urls(credential).iter().any(is_served) {
            let fetcher = self.status_fetcher().await?;
            source::fetch_all(&[credential.text().to_owned()], &fetcher, &|_| {}).await;
        }
        Ok(())
    }

    /// The hub that a code names. The code of an enrolment has no address, and its course has named the hub.
    async fn hubs_for(&self, code: &CollectionCode) -> Result<Vec<HubAddress>, Error> {
        match code.addresses().is_empty() {
            true => self.client.call(GetNodeHubs { node: code.node() }).await,
            false => Ok(Vec::from_iter(hub_in(code))),
        }
    }

    /// Asks at the hub that the code names. Otherwise it asks directly, and then through a hub of this home.
    async fn ask_issuer(
        &self,
        code: &CollectionCode,
        claim: &Collect,
        again: bool,
    ) -> Result<Option<Handover>, Error> {
        let hubs = self.hubs_for(code).await?;
        if crate::system::is_browser() && !code.addresses().is_empty() {
            let mut issuer = HubAddress::of(code.node());
            issuer.addresses = code.addresses();
            self.client.hub().introduce(hubs.first().unwrap_or(&issuer)).await;
        }
        let dial = if hubs.is_empty() { Dial::First } else { Dial::Fallback };
        let (from, bytes) = (self.client.home()?.keys()?.root, claim.to_request());
        let request =
            NodeRequest { dial, ..NodeRequest::new(code.node(), hubs, from, code.secret().id(), bytes) };
        let hubs = self.client.hub();
        let is_final = |answer: &Handover| match answer {
            Handover::Unavailable => false,
            Handover::Unproven(_) => !again,
            _ => true,
        };
        let through_hub = hubs.ask_node::<Collect>(&request, is_final, async {});
        hubs.send(&request, through_hub, self.client.ask_peer(code.node(), code.addresses(), claim)).await
    }

    async fn keep_collection(
        &self,
        collection: &Collection,
        code: Option<&CollectionCode>,
        address_code: Option<AddressCode>,
    ) -> Result<(), Error> {
        let (code, address_code) =
            (code.map(ToString::to_string), address_code.map(|given| given.to_string()));
        let kept = Some(KeptCollection { collection: collection.clone(), code, address_code });
        self.client.call(SetCollection { id: collection.id.clone(), kept }).await
    }
}

/// The addresses of a member's codes: through its hub, as through a relay.
pub(super) fn addresses_at(hub: &HubAddress) -> Vec<String> {
    let own = format!("/p2p/{}", hub.node);
    let through = |address: &String| format!("{}{own}/p2p-circuit", address.trim_end_matches(own.as_str()));
    hub.addresses.iter().map(through).collect()
}

/// The first relay that a code names, which may be the issuer's hub.
fn hub_in(code: &CollectionCode) -> Option<HubAddress> {
    let addresses = code.addresses();
    let relays =
        addresses.iter().filter_map(|address| address.split_once("/p2p-circuit")?.0.rsplit_once("/p2p/"));
    let (_, first) = relays.clone().next()?;
    let mut hub = HubAddress::of(first.parse().ok()?);
    hub.addresses =
        relays.filter(|(_, node)| *node == first).map(|(address, _)| address.to_owned()).collect();
    Some(hub)
}
