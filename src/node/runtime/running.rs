//! The owner's hold on a node that runs.

use tokio::sync::watch;

use super::NodeError;
use crate::{network::Network, socket::Handle};

/// A node that runs in this process.
pub struct Running {
    /// For asking it.
    pub handle: Handle,
    /// Where it listens.
    pub listen: Vec<String>,
    /// How many summaries it can answer with.
    pub summaries: watch::Receiver<usize>,
    /// How many inquiries have news for the owner.
    pub news: watch::Receiver<usize>,
    /// Its network, if it has one, to be looked at.
    pub network: Option<Network>,
    pub(crate) stop: watch::Sender<bool>,
    pub(crate) task: tokio::task::JoinHandle<Result<(), NodeError>>,
    pub(crate) attached: tokio::task::JoinSet<()>,
}

impl Running {
    /// Runs `work` for as long as the node runs.
    #[doc(hidden)]
    pub fn attach(&mut self, work: impl Future<Output = ()> + Send + 'static) {
        let mut summaries = self.summaries.clone();
        self.attached.spawn(async move {
            // The node drops the sender when it ends.
            tokio::select! {
                () = work => {}
                () = async { while summaries.changed().await.is_ok() {} } => {}
            }
        });
    }

    /// Stops the node and waits until it has let go of everything.
    ///
    /// # Errors
    /// Why it had ended before, or what it could not make durable.
    pub async fn stop(self) -> Result<(), NodeError> {
        self.run_until(std::future::ready(())).await
    }

    /// Resolves when the node has ended: at a client's request, or by an error.
    #[doc(hidden)]
    pub async fn ended(&self) {
        self.stop.closed().await;
    }

    /// Lets the node run until `signal` resolves, then stops it. A client may stop it earlier.
    ///
    /// # Errors
    /// Why it ended before, or what it could not make durable.
    pub async fn run_until(self, signal: impl Future<Output = ()>) -> Result<(), NodeError> {
        let Running { stop, mut task, mut attached, .. } = self;
        let ended = tokio::select! {
            ended = &mut task => ended,
            // Without its upkeep the node would look healthy, and exchange no messages with hubs.
            Some(Err(panicked)) = attached.join_next() => {
                let _ = stop.send(true);
                task.await.and(Err(panicked))
            }
            () = signal => {
                attached.shutdown().await;
                let _ = stop.send(true);
                task.await
            }
        };
        ended.unwrap_or_else(|e| Err(NodeError::Control(std::io::Error::other(e))))
    }
}
