//! Reading the advert of a posted job, which its employer's node and hubs keep.

use std::{collections::BTreeMap, time::Duration};

use knackmesh_protocol::{advert::GetAdvert, growth::Need, id::NodeId, key::PublicKey};
use tokio::time::timeout;

use super::{Advert, Board, Job, Jobs, PostedAdvert, postings::closed};
use crate::api::{
    Code, Error, Exit,
    jobs::{GetStoredAdvert, StoreAdvert},
};

/// How long each source is waited for.
const PATIENCE: Duration = Duration::from_secs(10);
/// How long a screen waits for an advert that nobody asked for.
const SCREEN_PATIENCE: Duration = Duration::from_secs(3);

#[knackmesh_macros::boxed]
impl Jobs<'_> {
    /// The advert of a posted job. The first call asks hubs and the employer's node; who is asked can tell that this node, or its
    /// hub, asked.
    /// The text is checked against the signed posting, and kept.
    ///
    /// # Errors
    /// [`Code::POSTING_CLOSED`], [`Code::ADVERT_NOT_POSTED`], [`Code::EMPLOYER_OFFLINE`], [`Code::ADVERT_CHANGED`]; when no
    /// node runs for this home.
    pub async fn posted_advert(&self, posting: PublicKey) -> Result<PostedAdvert, Error> {
        let board = self.board_of_key(posting).await?;
        let job = board.job_by_key(posting).ok_or_else(closed)?;
        let (title, details) = (job.role.title().to_owned(), board.details(job.notice));
        let (digest, node) =
            details.text.zip(details.node.clone().or(details.hub_node.clone())).ok_or_else(|| {
                Error::new(Exit::Refused, "this job was posted without its advert", "ask the employer for it")
                    .with_code(Code::ADVERT_NOT_POSTED)
            })?;
        if let Some(text) = self.client.call(GetStoredAdvert(digest)).await? {
            return Ok(PostedAdvert { title, text });
        }
        let text = self.fetch_advert(GetAdvert::new(digest), details.hub_node, node).await?;
        self.client.call(StoreAdvert { digest, text: text.clone() }).await?;
        Ok(PostedAdvert { title, text })
    }

    /// A job's advert, if the home or its own hubs have it, and its words for the requirements. The employer is never asked, and
    /// a discreet profile asks nobody.
    #[doc(hidden)]
    pub async fn advert_and_wording(
        &self,
        board: &Board,
        job: Job<'_>,
    ) -> Result<(Option<String>, BTreeMap<Need, String>), Error> {
        let details = board.details(job.notice);
        let Some(digest) = details.text else { return Ok(Default::default()) };
        let (mut text, hubs) = (self.client.call(GetStoredAdvert(digest)).await?, self.client.hub());
        if text.is_none()
            && !self.client.privacy().is_discreet().await?
            && let Ok(Some(fetched)) =
                timeout(SCREEN_PATIENCE, hubs.advert_at_own_hubs(GetAdvert::new(digest))).await
        {
            self.client.call(StoreAdvert { digest, text: fetched.clone() }).await?;
            text = Some(fetched);
        }
        let advert = Advert::posted(job.role, &details, text.as_deref().unwrap_or_default());
        let needs = job.role.must().iter().chain(job.role.nice());
        let wording =
            needs.filter_map(|need| Some((need.clone(), advert.wording(need)?.to_owned()))).collect();
        Ok((text, wording))
    }

    /// Asks the home's hubs, the posting's hub, the employer's node, and at last the hubs among the node's neighbours.
    async fn fetch_advert(
        &self,
        request: GetAdvert,
        hub: Option<NodeId>,
        node: NodeId,
    ) -> Result<String, Error> {
        let hubs = self.client.hub();
        if let Ok(Some(text)) = timeout(PATIENCE, hubs.advert_at_own_hubs(request)).await {
            return Ok(text);
        }
        if let Some(hub) = hub
            && let Ok(text) = self.advert_from(hub, request).await
        {
            return Ok(text);
        }
        match self.advert_from(node, request).await {
            Err(error) if error.code == Code::EMPLOYER_OFFLINE && !hubs.is_member().await? => {
                timeout(PATIENCE, hubs.advert_at_neighbours(request)).await.ok().flatten().ok_or(error)
            }
            result => result,
        }
    }

    async fn advert_from(&self, node: NodeId, request: GetAdvert) -> Result<String, Error> {
        let hubs = self.client.hub();
        let answer = match timeout(PATIENCE, hubs.forward(node, Vec::new(), &request)).await {
            Ok(Err(error)) if error.code == Code::PEER_UNREACHABLE => return Err(offline()),
            Ok(answer) => answer?,
            Err(_) => return Err(offline()),
        };
        answer.and_then(|text| request.accept(&text)).ok_or_else(|| {
            let message = "the employer has changed or withdrawn this advert";
            Error::new(Exit::Refused, message, "try again in a few minutes").with_code(Code::ADVERT_CHANGED)
        })
    }
}

fn offline() -> Error {
    Error::new(Exit::Network, "the employer's node, which keeps the advert, is offline", "try again later")
        .with_code(Code::EMPLOYER_OFFLINE)
}
