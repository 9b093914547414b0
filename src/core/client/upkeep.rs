//! The periodic work of a running node that spans several requests.

use super::Client;

impl Client {
    /// Does the work that `knack up` does beside its node, for as long as it is polled.
    pub async fn upkeep(&self) {
        tokio::join!(
            self.jobs().renew_postings(),
            Box::pin(self.hub().keep_series()),
            self.hub().exchange_messages(),
            self.jobs().deliver_applications(),
            self.wallet().retry_collections(),
            self.hub().tend_memberships(),
            self.workforce().keep_consents_current(),
            async { self.hub().keep_notifying().await },
            self.hiring().keep_searching()
        );
    }
}
