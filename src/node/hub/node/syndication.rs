//! Partners' jobs on a hub's board.

use knackmesh_protocol::{hub::moderation::Partner, key::PublicKey, time::Timestamp};

use crate::{
    api::{
        Error,
        jobs::{
            hosting::{PartnerBoard, PartnerJobs},
            postings::Listing,
        },
    },
    clock::now,
    hub_settings::is_origin,
    runtime::Node,
};

/// Jobs in one answer.
const STEP: usize = 50;

/// `None` unless the URL that the partner states can be linked to.
pub(super) fn board_of(partner: &Partner) -> Option<PartnerBoard> {
    let site = partner.address.url.clone().filter(|url| is_origin(url))?;
    Some(PartnerBoard { name: partner.label(), site })
}

#[knackmesh_macros::operations]
impl Node {
    /// When each partner's board is to be read.
    #[operation(name = ListPartnerBoards, Computer, Internal)]
    pub(crate) fn partner_boards_due(&mut self) -> Result<Vec<(Partner, Timestamp)>, Error> {
        let Some(server) = &mut self.hub_server else { return Ok(Vec::new()) };
        Ok(server.transact(&self.own.store, |hub, table| hub.partner_boards_due(table))?)
    }

    /// Without `jobs`, the partner did not answer.
    ///
    /// It wakes no other duty.
    #[operation(Computer, Internal)]
    pub(crate) fn note_partner_board(
        &mut self,
        hub: PublicKey,
        jobs: Option<&[PublicKey]>,
    ) -> Result<(), Error> {
        let (server, store) = self.operated_hub()?;
        Ok(server.decide(store, |rules, table| rules.note_partner_board(table, now(), hub, jobs))?.saved?)
    }

    #[operation(name = GetPartnerJobs, Computer)]
    pub(crate) fn partner_jobs(
        &mut self,
        after: Option<(PublicKey, PublicKey)>,
    ) -> Result<PartnerJobs, Error> {
        let (server, store) = self.operated_hub()?;
        let (table, mut shown) = (store.mailboxes(), Vec::new());
        let named = server.hub.partner_postings(&table, after, STEP)?;
        for (hub, posting) in &named {
            if let Some((lease, partner)) = server.hub.partner_job(&table, now(), posting)?
                && partner.key() == Some(*hub)
            {
                shown.extend(board_of(&partner).map(|board| (Listing::new(&lease, false), board)));
            }
        }
        let jobs = shown.into_iter().map(|(listing, board)| {
            let party = self.own.poster(&listing);
            (listing, party, board)
        });
        Ok(PartnerJobs { jobs: jobs.collect(), next: named.get(STEP - 1).copied() })
    }
}
