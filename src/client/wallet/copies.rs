//! Fetching the copies of the owner's credentials from their issuers, which a summary then can have as proofs.

use knackmesh_protocol::{
    copies::{Copies, GetCopies, Original},
    credential::copy,
    hub::HubAddress,
    id::{Id, NodeId},
    key::PublicKey,
    limits::COPY_SOURCES_MAX,
    request::TypedRequest,
};
use tracing::debug;

use super::Wallet;
use crate::{
    api::{
        Error, Exit,
        admin::ListPeers,
        publication::proofs::{Source, Uncopied},
        wallet::{KeepCopies, ListUncopied, NoteSource},
    },
    backoff::Backoff,
    duties::{Pass, Retries},
    hub::outbox::{DIRECT_WAIT, Dial, NodeRequest},
    partial::Partial,
};

const RETRY: Backoff = Backoff::seconds(5, 3600);
/// Credentials that are asked for in one pass.
const AT_ONCE: usize = 16;

fn is_final(copies: &Copies) -> bool {
    *copies != Copies::Unavailable
}

#[knackmesh_macros::boxed]
impl Wallet<'_> {
    /// Asks the issuers for the copies that are missing. [`Client::upkeep`](crate::Client::upkeep) does this by itself.
    /// An issuer that is not reached is asked again later.
    ///
    /// # Errors
    /// When the home cannot be read or written.
    pub async fn fetch_copies(&self) -> Result<(), Error> {
        for one in self.client.call(ListUncopied {}).await?.into_iter().take(AT_ONCE) {
            self.fetch_copies_of(&one).await?;
        }
        Ok(())
    }

    /// Whether a credential may be dialled for is part of its key, so that a choice of its issuer takes effect at once.
    pub(crate) async fn copies_pass(
        self,
        pass: &mut Pass<'_>,
        retries: &mut Retries<(Id, bool)>,
    ) -> Result<(), Error> {
        let all = self.client.call(ListUncopied {}).await?;
        let due = retries.due(pass, all, |one| (one.id, one.may_dial));
        if due.len() > AT_ONCE {
            pass.again();
        }
        for one in due.into_iter().take(AT_ONCE) {
            retries.back_off(pass, (one.id, one.may_dial), RETRY);
            self.fetch_copies_of(&one).await?;
        }
        Ok(())
    }

    /// Leaves the request for a certificate's copies at the hub, behind its claim, so that both are answered in one visit.
    /// It was answered in vain behind an earlier claim that lacked the proof of her address.
    pub(crate) async fn order_copies(
        &self,
        source: &Source,
        original: Original,
        topic: Id,
    ) -> Result<(), Error> {
        if !self.client.privacy().is_discreet().await? {
            let request = self.request(source, None, original, topic)?;
            self.client.hub().renew_request::<GetCopies>(&request, is_final).await?;
        }
        Ok(())
    }

    /// Gets the copies of a certificate that was just collected. What fails is left to the duty.
    pub(crate) async fn collect_copies(&self, note: NoteSource, original: Original) -> Result<(), Error> {
        self.client.call(note.clone()).await?;
        if self.client.call(ListUncopied {}).await?.iter().any(|one| one.id == note.id) {
            let request = self.request(&note.source, None, original, note.topic)?;
            self.ask_for_copies(note.id, request, Some(&note.source).filter(|one| one.hubs.is_empty()))
                .await?;
        }
        Ok(())
    }

    async fn fetch_copies_of(&self, one: &Uncopied) -> Result<(), Error> {
        let original = || Original::Credential(one.text.clone());
        if let Some(source) = &one.source {
            let request = self.request(source, None, original(), one.topic)?;
            if self.ask_for_copies(one.id, request, Some(source).filter(|one| one.hubs.is_empty())).await? {
                return Ok(());
            }
        }
        let Some(key) = one.issuer_key else { return Ok(()) };
        // A member dials nobody but its hubs.
        let dials = !self.client.hub().is_member().await?;
        let by_did = |hubs| Source { node: NodeId::of(&key), addresses: Vec::new(), hubs };
        let mut sources: Vec<(Source, bool)> =
            one.team.iter().map(|source| (source.clone(), dials)).collect();
        sources.extend(one.source.is_none().then(|| (by_did(Vec::new()), false)));
        for neighbour in self.neighbours(one.may_dial && one.source.is_none(), dials).await? {
            let mut hub = HubAddress::of(neighbour.node.clone());
            hub.addresses.clone_from(&neighbour.addresses);
            sources.extend([(neighbour, dials), (by_did(vec![hub]), false)]);
        }
        for (source, is_dialled) in sources {
            let request = self.request(&source, Some(key), original(), one.topic)?;
            if self.ask_for_copies(one.id, request, is_dialled.then_some(&source)).await? {
                break;
            }
        }
        Ok(())
    }

    /// The nodes that this home joined, among which are those that earlier releases collected from, and the connected ones.
    async fn neighbours(&self, are_wanted: bool, dials: bool) -> Result<Vec<Source>, Error> {
        let mut nodes = Vec::<Source>::new();
        if !are_wanted {
            return Ok(nodes);
        }
        let joined = self.client.home()?.config()?.bootstrap.into_iter().rev();
        let joined =
            joined.filter_map(|address| Some((address.rsplit_once("/p2p/")?.1.parse().ok()?, Some(address))));
        let peers = if dials {
            self.client.call(ListPeers {}).await.or_log("peers").unwrap_or_default()
        } else {
            Vec::new()
        };
        let connected = peers.into_iter().filter_map(|peer| Some((peer.peer_id.parse().ok()?, None)));
        for (node, address) in joined.chain(connected).collect::<Vec<(NodeId, Option<String>)>>() {
            match nodes.iter().position(|known| known.node == node) {
                Some(at) => nodes[at].addresses.extend(address),
                None => nodes.push(Source { node, addresses: Vec::from_iter(address), hubs: Vec::new() }),
            }
        }
        nodes.truncate(COPY_SOURCES_MAX);
        Ok(nodes)
    }

    fn request(
        &self,
        to: &Source,
        reader: Option<PublicKey>,
        original: Original,
        topic: Id,
    ) -> Result<NodeRequest, Error> {
        let keys = self.client.home()?.keys()?;
        let key = copy::key(&keys.view, topic).public();
        // The hub sees the topic, so it must not be found in a summary, or in the request of another profile.
        let topic = Id(blake3::derive_key("knackmesh/1 copy topic", &[keys.view.seed(), topic.0].concat()));
        let bytes = GetCopies::new(key, original).to_request();
        Ok(NodeRequest {
            reader,
            is_quiet: true,
            ..NodeRequest::new(to.node.clone(), to.hubs.clone(), keys.root, topic, bytes)
        })
    }

    /// Asks a node directly if one is given, and then through a hub. Returns whether the issuer's answer is final.
    async fn ask_for_copies(
        &self,
        id: Id,
        mut request: NodeRequest,
        direct: Option<&Source>,
    ) -> Result<bool, Error> {
        let hubs = self.client.hub();
        request.dial = if direct.is_some() { Dial::First } else { Dial::Never };
        let through_hub = hubs.ask_node::<GetCopies>(&request, is_final, async {});
        // Several nodes are tried in turn, so none is waited for long.
        let directly = async {
            let asking = hubs.ask_directly::<GetCopies>(
                &request,
                direct.map(|one| one.addresses.clone()).unwrap_or_default(),
            );
            tokio::time::timeout(DIRECT_WAIT, asking)
                .await
                .map_err(|e| Error::new(Exit::Network, e.to_string(), "try again"))?
        };
        let texts = match hubs.send(&request, through_hub, directly).await {
            Ok(Some(Copies::Issued(texts))) => texts,
            Ok(Some(Copies::Unprovable | Copies::Exhausted)) => Vec::new(),
            other => {
                debug!(answer = ?other, "the copies of a credential have not arrived");
                return Ok(false);
            }
        };
        self.client.call(KeepCopies { id, texts }).await.map(|()| true)
    }
}
