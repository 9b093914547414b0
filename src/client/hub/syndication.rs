//! A hub reads which jobs its partners' boards show.

use futures::future::join_all;
use knackmesh_protocol::{
    hub::{
        alerts::JobRequest,
        moderation::Partner,
        request::{Action, Response},
    },
    key::PublicKey,
    limits::{HUB_POSTINGS_PAGE_MAX, PARTNER_JOBS_MAX},
};

use super::Hubs;
use crate::{
    api::{
        Error,
        hub::{ListPartnerBoards, NotePartnerBoard},
    },
    clock::now,
    duties::Pass,
    partial::Partial,
};

#[knackmesh_macros::boxed]
impl Hubs<'_> {
    pub(crate) async fn partner_jobs_pass(self, pass: &mut Pass<'_>) -> Result<(), Error> {
        let mut readings = Vec::new();
        for (partner, due) in self.client.call(ListPartnerBoards {}).await? {
            pass.again_at(Some(due));
            if due <= now() {
                readings.push(self.follow_board(partner));
            }
        }
        join_all(readings).await.into_iter().collect()
    }

    async fn follow_board(&self, partner: Partner) -> Result<(), Error> {
        let Some(hub) = partner.key() else { return Ok(()) };
        let jobs = self.read_board(&partner).await;
        self.client.call(NotePartnerBoard { hub, jobs }).await
    }

    async fn read_board(&self, partner: &Partner) -> Option<Vec<PublicKey>> {
        let mut jobs: Vec<PublicKey> = Vec::new();
        loop {
            let action = Action::Jobs(JobRequest::Board { after: jobs.last().copied() });
            let Response::Board(page) =
                self.client.console("").ask_partner(partner, action).await.or_log("a partner's board")?
            else {
                return None;
            };
            let is_last = page.len() < HUB_POSTINGS_PAGE_MAX;
            jobs.extend(page.into_iter().take(HUB_POSTINGS_PAGE_MAX));
            if is_last || jobs.len() >= PARTNER_JOBS_MAX {
                return Some(jobs);
            }
        }
    }
}
