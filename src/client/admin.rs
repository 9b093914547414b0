//! The home and its node: status, backups and joining a network.

mod autostart;
mod backup;
pub mod diagnosis;
mod hub_restore;
mod network;
mod vault;

use std::{path::PathBuf, time::Duration};

use tokio::time::Instant;

pub(super) use self::backup::{partial_file, reserve};
#[doc(hidden)]
pub use self::hub_restore::{HubRestore, RestoreLoss};
use super::{Client, Connection, PATIENCE};
pub use crate::api::admin::outcome::{
    AutostartReport, BackupReport, InviteReport, JoinReport, LostCvRow, RestoreReport,
};
use crate::{
    api::{
        CheckRow, Code, DoctorReport, Error, Exit, IndexReport, State, StatusReport,
        admin::{GetCondition, GetStatus, GetTrustedTime, Stop, outcome::InitReport},
        hub::ListOverrides,
        publication::{GetPublication, state::PublicationState},
    },
    clock::now,
    home::Home,
    hub::diagnosis::Diagnosis,
    node::Node,
    partial::Partial,
    store::{Store, StoreError},
    taxonomies::german_pack,
};

/// Between two checks of whether another process still holds the home.
pub(super) const LOCK_POLL: Duration = Duration::from_millis(20);

/// The home and its node: status, backups and joining a network.
///
/// ```no_run
/// # mod knackmesh { pub use knackmesh_client::{self as client, Client}; pub use knackmesh_node::*; }
/// # async fn example() -> Result<(), knackmesh::Error> {
/// let knack = knackmesh::Client::init("ada")?;
/// println!("{}", knack.admin().status().await?.did);
/// knack.admin().backup("ada.age", "seven quiet rivers").await?;
/// # Ok(()) }
/// ```
#[derive(Clone, Copy, Debug)]
pub struct Admin<'a> {
    pub(super) client: &'a Client,
}

impl Client {
    /// Creates a home with new keys and default settings, and returns its client. An existing home stays as it is.
    ///
    /// # Errors
    /// When the folder cannot be written, or holds a damaged home.
    pub fn init(folder: impl Into<PathBuf>) -> Result<Client, Error> {
        let home = Home::find(Some(folder.into()))?;
        home.init()?;
        Client::open(home.dir())
    }
}

#[knackmesh_macros::boxed]
impl Admin<'_> {
    /// The state of the home and its node.
    ///
    /// # Errors
    /// When the home cannot be opened, or its node does not answer.
    pub async fn status(&self) -> Result<StatusReport, Error> {
        self.client.call(GetStatus {}).await
    }

    /// Checks the home, the store, the disk, the clock, the running node and its hub, and says what to do about each fault.
    ///
    /// # Errors
    /// Only when the checks cannot run. Faults are in the report.
    pub async fn doctor(&self) -> Result<DoctorReport, Error> {
        let mut checks = self.checks(&mut Diagnosis::default()).await?;
        if checks[0].state != State::Wrong
            && self.client.hub().is_member().await.or_log("memberships").unwrap_or(false)
        {
            // A member's node listens nowhere by design.
            checks.retain(|row| {
                !["addresses", "listening", "gossip", "reachability"].contains(&row.check.as_str())
            });
            Box::pin(self.client.hub().diagnose_membership(&mut checks)).await?;
        }
        if checks[0].state != State::Wrong
            && let Some(time) = self.client.call(GetTrustedTime {}).await.or_log("the trusted time")
        {
            diagnosis::note_clock_jump(&mut checks, time);
        }
        let healthy = checks.iter().all(|check| check.state != State::Wrong);
        Ok(DoctorReport { healthy, checks })
    }

    /// The checks of the home, its node, and the hub that it runs.
    pub(crate) async fn checks(&self, state: &mut Diagnosis) -> Result<Vec<CheckRow>, Error> {
        let mut checks = self.blocking(|home| Ok(diagnosis::of_home(home))).await?;
        if checks[0].state != State::Wrong {
            checks.extend(diagnosis::of_node(&self.client.call(GetCondition {}).await));
            checks.extend(diagnosis::of_trust(
                &self.client.call(ListOverrides {}).await.or_log("overrides of trust").unwrap_or_default(),
            ));
            Box::pin(self.client.hub().diagnose(&mut checks, state)).await?;
        }
        Ok(checks)
    }

    /// Stops the home's running node gracefully, and waits until it has released the home. Returns whether one was running.
    ///
    /// # Errors
    /// When the node does not answer or end.
    pub async fn stop(&self) -> Result<bool, Error> {
        let home = self.client.home()?;
        match self.node()?.call(Stop).await {
            Ok(()) => {}
            Err(error) if error.code == Code::NODE_STOPPED => return Ok(false),
            // Its process may end before the answer is written.
            Err(_) if !home.socket().exists() => {}
            Err(error) => return Err(error),
        }
        let end = Instant::now() + PATIENCE;
        while matches!(Store::open(home), Err(StoreError::Locked(_))) {
            if Instant::now() >= end {
                let message = "the node was asked to stop, and the home is still in use";
                return Err(Error::new(Exit::Failed, message, "see `knack status`, and the node's log"));
            }
            tokio::time::sleep(LOCK_POLL).await;
        }
        Ok(true)
    }

    /// Asks the node to stop, and does not wait for it: for a caller that ends with the node.
    #[doc(hidden)]
    pub async fn request_stop(&self) -> Result<(), Error> {
        self.node()?.call(Stop).await
    }

    /// Imports German skill names from ESCO's pack, or from its file of skills. Returns what was skipped or assumed.
    #[doc(hidden)]
    pub async fn import_german_pack(
        &self,
        name: String,
        bytes: impl AsRef<[u8]> + Send + 'static,
    ) -> Result<Vec<String>, Error> {
        self.blocking(move |home| {
            let mut notes = Vec::new();
            german_pack::import(home, &name, bytes.as_ref(), now(), &mut notes).map_err(|e| {
                Error::new(Exit::Usage, e.message, e.hint).with_code(Code::INVALID_GERMAN_PACK)
            })?;
            Ok(notes)
        })
        .await
    }

    /// Sets the home up, unless it is.
    #[doc(hidden)]
    pub fn init(&self) -> Result<InitReport, Error> {
        let home = self.client.home()?;
        let created = home.init()?;
        Ok(InitReport { home: home.dir().display().to_string(), did: did(home)?, created })
    }

    /// The status, and what is published.
    #[doc(hidden)]
    pub async fn full_status(&self) -> Result<(StatusReport, PublicationState), Error> {
        Ok((self.status().await?, self.client.call(GetPublication).await?))
    }

    /// The status as the home's node reports it; `None` without one. It does not open the home.
    #[doc(hidden)]
    pub async fn node_status(&self) -> Result<Option<StatusReport>, Error> {
        match self.node()?.admin().status().await {
            Err(error) if error.code == Code::NODE_STOPPED => Ok(None),
            status => status.map(Some),
        }
    }

    /// Rebuilds the index from the store. Nobody may have the home open.
    pub fn rebuild_index(&self) -> Result<IndexReport, Error> {
        Ok(Node::rebuild_index(self.client.home()?)?)
    }

    /// A client that asks the running node alone.
    pub(crate) fn node(&self) -> Result<Client, Error> {
        Ok(match self.client.connection {
            Connection::Home(_) => Client::of_socket(self.client.home()?),
            Connection::Node(_) | Connection::Socket(_) => self.client.clone(),
        })
    }

    /// Runs slow work off the threads that serve connections.
    async fn blocking<T: Send + 'static>(
        &self,
        work: impl FnOnce(&Home) -> Result<T, Error> + Send + 'static,
    ) -> Result<T, Error> {
        let home = self.client.home()?.clone();
        let done = crate::system::spawn_blocking(move || work(&home)).await;
        done.map_err(|e| Error::new(Exit::Failed, e.to_string(), "report this"))?
    }
}

fn did(home: &Home) -> Result<String, Error> {
    Ok(home.keys()?.root.did().to_string())
}
