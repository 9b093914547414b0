//! The periodic work of a running node that spans several requests.

use std::time::Duration;

use super::{Client, connection::Connection};

impl Client {
    /// The pause between two rounds of periodic work. It is longer while the node is idle.
    pub(super) async fn rest(&self, pause: Duration) {
        match &self.connection {
            Connection::Node(node) => node.rest(pause).await,
            _ => tokio::time::sleep(pause).await,
        }
    }

    /// The periodic work beside a node, for as long as it is polled. [`Client::run`] includes it.
    ///
    /// It exchanges messages with hubs, renews postings, series, memberships and survey consents, searches for saved jobs,
    /// retries applications and collections, keeps links and status lists at hubs, and sends queued e-mails.
    pub async fn upkeep(&self) {
        tokio::join!(
            self.jobs().renew_postings(),
            Box::pin(self.hub().follow_postings()),
            Box::pin(self.hub().keep_series()),
            self.hub().exchange_messages(),
            Box::pin(self.hub().carry_requests()),
            self.jobs().deliver_applications(),
            self.wallet().retry_collections(),
            self.hub().tend_memberships(),
            Box::pin(self.hub().follow_moved_hubs()),
            self.workforce().keep_consents_current(),
            async { self.hub().keep_notifying().await },
            Box::pin(self.shares().keep_delivering()),
            Box::pin(self.issuer().keep_sending()),
            Box::pin(self.wallet().follow_collected()),
            self.hiring().keep_searching()
        );
    }
}
