//! The jobs that a hub picks: for a search, for a member's weekly e-mail, and for Home on her phone.
//!
//! For a member it reads only her published profile and her alert, and selects as her own device does.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    advert,
    hub::{
        alerts::{Alert, Digest, DigestJob},
        moderation::Approval,
        request::Response,
        rules::Work,
    },
    job_search::{ByText, Met},
    key::PublicKey,
    limits::{ALERT_JOBS_MAX, ALERT_MATCHES_MAX, SUGGESTED_JOBS_MAX},
    notice::NoticeItem,
    place::{Town, Within},
    summary::{Summary, Wishes},
    text::shown,
};

use crate::{
    api::{
        Error,
        jobs::{
            alerts::{DueAlerts, radius},
            postings::Listing,
            selection::{JobFilter, Seeker, Selection, text_digest},
        },
        party::{Party, PartyStanding},
    },
    clock::now,
    hiring::fit::holdings,
    jobs::index::Hit,
    runtime::Node,
};

/// Alerts in one list.
const STEP: usize = 50;
/// A member need not publish how far she travels, so she gets some jobs for each of these distances.
const SUGGESTION_KM: [Option<u32>; 3] = [Some(20), Some(60), None];

/// A posted job, and how the hub stands to it.
struct Offer {
    listing: Listing,
    party: Party,
    is_on_board: bool,
    /// Whether the hub names it in its own e-mails. Anybody in the network can post a job.
    is_endorsed: bool,
}

#[knackmesh_macros::operations]
impl Node {
    #[operation(Computer, Internal)]
    pub(crate) fn list_due_alerts(&self) -> Result<DueAlerts, Error> {
        let Some(server) = &self.hub_server else { return Ok(DueAlerts::default()) };
        let table = self.own.store.mailboxes();
        Ok(DueAlerts {
            members: server.hub.due_alerts(&table, now(), STEP)?,
            next: server.hub.next_at(&table, Work::Alerts)?,
        })
    }

    /// One step of reading the adverts for searches. Returns whether all are read.
    #[operation(Computer, Internal)]
    pub(crate) fn read_adverts(&mut self) -> Result<bool, Error> {
        self.operated_hub()?;
        let Some(server) = &self.hub_server else { return Ok(true) };
        let store = &self.own.store;
        let text = |digest| server.advert(store, digest).map(|text| advert::plain(&text));
        Ok(self.posting_index.read_texts((&self.notices, &self.own), store.board_changes(), &text))
    }

    /// The marks of the jobs that meet a search, ascending. `None` while adverts are being read: ask again.
    #[operation(Computer)]
    pub(crate) fn search_jobs(
        &mut self,
        text: String,
        town_km: u32,
    ) -> Result<Option<Vec<(u64, Met)>>, Error> {
        if !self.read_adverts()? {
            return Ok(None);
        }
        let filter = JobFilter { text, town_km: Some(town_km), ..JobFilter::default() };
        Ok(Some(self.posting_index.of(&self.notices).search(&self.own, &filter)))
    }

    /// What the adverts change about a search. `None` likewise.
    #[operation(Computer)]
    pub(crate) fn search_adverts(&mut self, text: String) -> Result<Option<ByText>, Error> {
        if !self.read_adverts()? {
            return Ok(None);
        }
        Ok(Some(self.posting_index.of(&self.notices).by_text(&self.own, &JobFilter::new(&text))))
    }

    /// Queues a member's weekly e-mail, if it has anything new.
    #[operation(Computer, Internal)]
    pub(crate) fn settle_alert(&mut self, member: PublicKey, endings: Vec<String>) -> Result<(), Error> {
        let (server, store) = self.operated_hub()?;
        let Some(subscription) = server.hub.job_alert(&store.mailboxes(), &member)? else { return Ok(()) };
        let profile = server.hub.lease(&store.mailboxes(), now(), &member)?;
        let invitations = server.hub.card_invitations(&store.mailboxes(), &member)?;
        let summary = profile.as_ref().map(|lease| lease.body());
        let selection = self.alert_selection(&subscription.alert, subscription.is_search, summary);
        let hits = selection.map(|selection| self.job_hits(&selection)).unwrap_or_default();

        let mut current = Vec::from_iter(endings.iter().map(|line| text_digest(line)));
        let mut digest = Digest { endings, ..Digest::default() };
        for invitation in invitations.iter().filter(|one| one.notifies) {
            let hash = text_digest(&format!("invited to {}", invitation.posting));
            if !subscription.reported.contains(&hash) {
                digest.invitations += 1;
                let offer = self.job_offer(&invitation.posting)?.filter(|offer| offer.is_endorsed);
                digest
                    .invited
                    .extend(offer.filter(|_| digest.invitations <= ALERT_JOBS_MAX).map(DigestJob::from));
            }
            current.push(hash);
        }
        for hit in hits {
            if current.contains(&hit.digest) {
                continue;
            }
            if !subscription.reported.contains(&hit.digest) {
                let Some(offer) = self.job_offer(&hit.key)?.filter(|offer| offer.is_endorsed) else {
                    continue;
                };
                if digest.jobs.len() < ALERT_JOBS_MAX {
                    digest.jobs.push(offer.into());
                } else {
                    digest.more += 1;
                }
            }
            current.push(hit.digest);
        }
        let (server, store) = self.operated_hub()?;
        Ok(server.transact(store, |hub, table| hub.settle_alert(table, now(), &member, current, digest))?)
    }

    /// Says whether the token belongs to an alert, and with `acts` ends that.
    #[operation(Computer)]
    pub(crate) fn stop_alert(&mut self, token: String, acts: bool) -> Result<bool, Error> {
        let (server, store) = self.operated_hub()?;
        let member = server.hub.alert_of_token(&store.mailboxes(), &token)?;
        if let Some(member) = member.filter(|_| acts) {
            server.transact(store, |hub, table| hub.end_alert(table, &member))?;
        }
        Ok(member.is_some())
    }

    /// Without a published profile these are the newest jobs, which her device then compares.
    pub(super) fn suggest_jobs(&mut self, member: &PublicKey) -> Result<Response, Error> {
        let (server, store) = self.operated_hub()?;
        let alert = server.hub.job_alert(&store.mailboxes(), member)?;
        let lease = server.hub.lease(&store.mailboxes(), now(), member)?;
        let profile = lease.as_ref().map(|lease| lease.body());
        let own = alert.and_then(|one| self.alert_selection(&one.alert, one.is_search, profile));
        let usual = SUGGESTION_KM.map(|km| self.alert_selection(&Alert::new("", None, km), true, profile));
        if matches!(own, Some(Selection::Searched { .. })) {
            self.read_adverts()?;
        }
        let mut selections = Vec::from_iter(own.into_iter().chain(usual.into_iter().flatten()));
        if profile.is_none() {
            selections.push(Selection::Searched { filter: JobFilter::default(), within: None });
        }
        self.first_jobs(&selections)
    }

    /// The first jobs of each selection, in equal shares.
    pub(super) fn first_jobs(&mut self, selections: &[Selection]) -> Result<Response, Error> {
        let mut keys = BTreeSet::new();
        for selection in selections {
            let enough = keys.len() + SUGGESTED_JOBS_MAX / selections.len();
            for hit in self.job_hits(selection) {
                if keys.len() == enough {
                    break;
                }
                if !keys.contains(&hit.key)
                    && self
                        .job_offer(&hit.key)?
                        .is_some_and(|offer| offer.is_endorsed || !offer.party.is_apart)
                {
                    keys.insert(hit.key);
                }
            }
        }
        let (server, store) = self.operated_hub()?;
        Ok(server.hub.page_of_postings(&store.mailboxes(), &Vec::from_iter(keys))?)
    }

    /// `None` for an alert without words while no profile is published.
    fn alert_selection(
        &self,
        alert: &Alert,
        is_search: bool,
        profile: Option<&Summary>,
    ) -> Option<Selection> {
        if !alert.words.is_empty() {
            let filter = JobFilter { is_former: !is_search, ..JobFilter::new(&alert.words) };
            return Some(Selection::Searched { filter, within: radius(alert) });
        }
        let content = profile?.content();
        let seeker = Seeker {
            holdings: holdings(profile?),
            listed: Vec::new(),
            wishes: Wishes::of(content),
            region: content.terms().region.clone().filter(|_| alert.town.is_none()),
            vocabulary: self.own.vocabulary.digest(),
        };
        let stated = content.particulars();
        let km = alert.km.or(stated.travel_km.filter(|_| !stated.would_move));
        let within = radius(alert).or_else(|| Some(Within::new(content.area()?.town()?, km?)));
        Some(Selection::Newest { seeker, within })
    }

    fn job_hits(&mut self, selection: &Selection) -> Vec<Hit> {
        self.posting_index.of(&self.notices).hits(selection, ALERT_MATCHES_MAX, &self.own)
    }

    /// `None` for a job that is withdrawn or taken down.
    fn job_offer(&self, key: &PublicKey) -> Result<Option<Offer>, Error> {
        let Some(server) = &self.hub_server else { return Ok(None) };
        let (table, settings) = (self.own.store.mailboxes(), server.hub.settings());
        let Response::Postings(page) = server.hub.page_of_postings(&table, &[*key])? else { return Ok(None) };
        let Some(NoticeItem::Notice(lease)) = page.items.first() else { return Ok(None) };
        let (listing, hosted) = (Listing::new(lease, false), server.hub.hosted_posting(&table, now(), key)?);
        let is_on_board = match &hosted {
            Some(hosted) => hosted.is_on_board,
            None => server.hub.partner_job(&table, now(), key)?.is_some(),
        };
        let party = self.own.poster(&listing);
        let is_known = party.standing == PartyStanding::Confirmed || (!settings.board && hosted.is_some());
        let is_endorsed = is_on_board || (is_known && settings.approval != Approval::All);
        Ok(Some(Offer { listing, party, is_on_board, is_endorsed }))
    }
}

impl From<Offer> for DigestJob {
    fn from(Offer { listing, party, is_on_board, .. }: Offer) -> Self {
        let details = &listing.details;
        DigestJob {
            key: listing.key,
            title: shown(listing.row.content.title()),
            employer: party.name,
            town: details.town().map(Town::id),
            closes: details.closes,
            is_on_board,
        }
    }
}
