//! An open home: all that a holder, an issuer and a verifier needs of it, and nothing of the network.
//!
//! What is done here reaches neither the network nor the index: there is no field that leads there.

pub(crate) mod clock;
pub(crate) mod knowledge;

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use knackmesh_protocol::{
    credential::Credential,
    id::{Id, NodeId},
    key::PublicKey,
    key::SigningKey,
    peer::{Change, Identity, Memory, Objection, Wallet},
    ranking::Standing,
    team::{self, Exchange},
    time::Timestamp,
    vocabulary::Vocabulary,
};

use tracing::debug;

use crate::{
    api::{Error, Exit, jobs::hosting::ListCursor, trust::witnesses::Witnesses},
    fetch::{FetchConfig, Fetcher},
    home::{FetchSettings, Home, HomeError},
    inquiry::erasure::Erasures,
    open_home::knowledge::Knowledge,
    publication::revision::Reviewed,
    store::{Items, Store, StoreError},
    system::is_browser,
    taxonomies,
    tlog::split_view::Rumours,
    trust::{anchors, list::Recognised},
};

/// One home, opened by this process alone.
pub(crate) struct OpenHome {
    /// The folder.
    pub home: Home,
    /// Its keys.
    pub identity: Identity,
    /// Those that were replaced, oldest first.
    pub former: Vec<crate::home::Keys>,
    /// The names of skills.
    pub vocabulary: Arc<Vocabulary>,
    /// What its owner did.
    pub store: Store,
    /// Whom its owner recognises.
    pub trust: Recognised,
    /// What others publish about credentials.
    pub knowledge: Knowledge,
    /// What is known of a large wallet's credentials.
    pub digests: crate::wallet::digests::Digests,
    /// What is still to be told of logs.
    pub rumours: Rumours,
    /// Whether something was written that is to be delivered.
    pub has_posted: bool,
    /// When hubs last answered over HTTPS.
    pub over_https: BTreeMap<NodeId, tokio::time::Instant>,
    /// The entry of the activity log that the running operation commits with its changes.
    pub activity: Option<crate::api::workspace::Activity>,
    /// The account of a workspace whose operation is running.
    pub actor: Option<u64>,
    /// Its roles, or at a hub those of the association's account that asks.
    pub roles: Option<crate::api::workspace::Roles>,
    /// The same for single inquiries, whose queued messages or routes have changed.
    pub touched: BTreeSet<Id>,
    /// The end of the last publication that this process had while it was connected.
    pub shared_until: Option<Timestamp>,
    /// Contracts of which the other members are to be told something.
    pub untold: BTreeSet<Id>,
    /// What erasures have left to do.
    pub erasures: Erasures,
    /// How far the own clock is ahead of those of connected nodes, if it is wrong.
    pub clock_ahead_ms: u64,
    /// The last review of the credentials behind the publication.
    pub reviewed: Option<Reviewed>,
    /// The token with which this process checks in at hubs.
    pub check_in: Option<Id>,
    /// How far a browser has read lists of postings, which it holds in memory alone.
    pub cursors: Vec<ListCursor>,
    pub vouching: crate::hub::directory::VouchingCache,
    /// What a hub is writing to its second place.
    pub backups: crate::hub::backups::Backups,
}

/// Why a home cannot be opened.
#[derive(Debug, thiserror::Error)]
pub(crate) enum OpenError {
    #[error(transparent)]
    Home(#[from] HomeError),
    #[error(transparent)]
    Store(#[from] StoreError),
}

impl OpenHome {
    /// Opens a home.
    ///
    /// # Errors
    /// When the home is not set up, or another process has it open.
    pub fn open(home: &Home) -> Result<Self, OpenError> {
        let (keys, former) = home.key_generations()?;
        let identity = Identity {
            node_id: NodeId::of(&keys.node.public()),
            root: keys.root,
            view: keys.view,
            node: keys.node,
        };
        if let Err(error) = home.remember() {
            // On a full or a read-only disk a home is still read. What is damaged was told by now, or is told when it is needed.
            debug!(%error, "keys and settings were not saved");
        }
        let store = Store::open(home)?;
        let named = home.config().ok().and_then(|config| config.issuer.did);
        let own = [identity.root.did(), SigningKey::p256_beside(&identity.root).did()]
            .into_iter()
            .chain(named)
            .collect();
        let trust = Recognised::new(store.trusted()?, anchors::of_store(&store)?, own);
        let vocabulary = Arc::new(taxonomies::vocabulary(home));
        let mut open = OpenHome {
            home: home.clone(),
            identity,
            former,
            vocabulary,
            store,
            trust,
            knowledge: Knowledge::default(),
            digests: Default::default(),
            rumours: Rumours::default(),
            has_posted: false,
            over_https: BTreeMap::new(),
            activity: None,
            actor: None,
            roles: None,
            touched: BTreeSet::new(),
            shared_until: None,
            untold: BTreeSet::new(),
            erasures: Erasures::default(),
            clock_ahead_ms: 0,
            reviewed: None,
            check_in: None,
            cursors: Vec::new(),
            vouching: Default::default(),
            backups: Default::default(),
        };
        if !is_browser() && open.replacement()?.generation > open.former.len() {
            return Err(HomeError::KeyGone(home.replacements_file()).into());
        }
        open.take_up_store()?;
        Ok(open)
    }

    /// Opens a read-only store anew, once its disk takes writes.
    pub fn reopen_store(&mut self) -> Result<(), StoreError> {
        self.backups.close_log();
        let reopened = self.store.reopen(&self.home);
        self.take_up_store().and(reopened)
    }

    fn take_up_store(&mut self) -> Result<(), StoreError> {
        self.store.seal(&self.home);
        self.home.follow_hub_zone();
        self.share_clock();
        self.open_log()?;
        if let Err(error) = self.migrate_directories() {
            tracing::warn!(%error, "the issuers of the hubs' directories were not updated");
        }
        Ok(())
    }

    /// What the network publishes, as far as it is kept, and what the peer remembers of the owner: no item of anybody else.
    ///
    /// # Errors
    /// When the disk refuses.
    pub fn published(&self) -> Result<(Items, Memory), StoreError> {
        let (mut items, mut memory) = Items::open_unread(&self.home, &self.store.published()?)?;
        let view = self.identity.view.public();
        let (own, held) = (self.store.item()?, items.item(&view)?);
        match (&own, &held) {
            // What the owner signed last stands, whatever the network's file has lost.
            (Some(own), held) if held.as_ref() != Some(own) => {
                items.apply(&Change::Keep(own.clone()))?;
            }
            // A home of format 1 had it there alone.
            (None, Some(held)) if !self.store.is_read_only() => {
                self.store.apply(&Change::Keep(held.clone()), &view)?;
                self.store.flush()?;
            }
            _ => {}
        }
        memory.items.extend(own.or(held));
        Ok((items, memory))
    }

    /// Ends the transaction of a command: it is done as a whole, or not at all.
    pub(crate) fn commit<T>(&mut self, result: Result<T, Error>) -> Result<T, Error> {
        result.and_then(|output| Ok(self.store.flush().map(|()| output)?)).inspect_err(|_| self.store.undo())
    }

    /// A fetcher by this home's settings, as `config` has them.
    pub fn fetcher(&self, config: impl FnOnce(&FetchSettings) -> FetchConfig) -> Result<Fetcher, Error> {
        let config = config(&self.home.config()?.fetch);
        let ledgers = self.home.ledgers()?;
        let mirrors = if config.offline { Vec::new() } else { self.hub_urls()? };
        Fetcher::new(&config, Some(self.home.cache()))
            .map(|fetcher| {
                fetcher
                    .with_ledgers(ledgers)
                    .with_mirrors(mirrors)
                    .with_served_lists(self.home.host().map(|hub| hub.served_lists()))
            })
            .map_err(|e| Error::new(Exit::Failed, e.to_string(), e.hint()))
    }
}

/// Sixteen random bytes, for the id of a credential.
///
/// # Errors
/// When the system gives none.
pub fn random_id() -> Result<[u8; 16], HomeError> {
    let mut bytes = [0; 16];
    crate::system::random::fill(&mut bytes).map_err(HomeError::Random)?;
    Ok(bytes)
}

/// A credential's id in short, for messages.
pub(crate) fn short(id: Id) -> String {
    id.short()
}

impl Wallet for OpenHome {
    fn credential(&self, id: &Id) -> Option<Credential> {
        let kept = self.store.credential(id).ok().flatten()?;
        Credential::parse(&kept.text).ok().filter(|credential| !self.has_ended(credential))
    }

    fn team(&self, exchange: &Exchange) -> Option<team::Answer> {
        self.answer_member(exchange)
    }

    fn is_guarded(&self, view: &PublicKey) -> bool {
        let table = self.store.mailboxes();
        !is_browser()
            && knackmesh_protocol::hub::rules::is_member(&table, view).unwrap_or(false)
            && self.hub_rules().is_guarded(&table, view).unwrap_or(false)
    }

    fn log_proof(&self, credential: &Id) -> Option<String> {
        self.store.log.proof(credential).ok().flatten()
    }

    fn wants_log_proofs(&self) -> bool {
        matches!(self.witnesses(Witnesses::Get), Ok(Some(_)))
    }

    fn presented(&self, wanted: &dyn Fn(&PublicKey) -> bool) -> BTreeMap<PublicKey, Vec<Standing>> {
        let presented = self.presented_standings(wanted);
        presented
            .inspect_err(|error| debug!(%error, "earlier presentations were not read"))
            .unwrap_or_default()
    }

    fn objection(
        &self,
        view: &PublicKey,
        credential: &Credential,
        log_proofs: &[String],
    ) -> Option<Objection> {
        let found = self.log_row(credential, log_proofs);
        if let Ok(Some(row)) = &found {
            self.knowledge.note_finding(view, credential.id(), row.clone());
        }
        self.log_objection(credential, found)
    }
}
