//! What an employer's home knows about reading profiles at hubs: which hubs to ask, and which have failed.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    id::NodeId,
    limits::{HUB_SILENCE_MS, SEARCH_CARDS_PER_HUB_MAX},
    signed::Signed,
    summary::Summary,
    text::shown,
};

use crate::{
    api::{
        Error,
        hub::{
            OwnHubs,
            membership::label_of,
            search::{HubOutcome, HubSearch, Readable},
        },
        search::cards::{CardRow, HubCards},
    },
    clock::now,
    open_home::OpenHome,
    store::{StoreError, records},
};

#[knackmesh_macros::operations]
impl OpenHome {
    /// `None` unless this home is an employer: a hub has admitted or confirmed it, or it is an organisation and a guest.
    /// Nobody else's searches show the root key to a hub.
    #[operation(name = GetReadable)]
    pub(crate) fn readable(&self) -> Result<Option<Readable>, Error> {
        let mut hubs = self.own_hubs()?;
        let is_confirmed = self.vouching().confirmed(self.identity.root.did().as_str()).is_some();
        // Otherwise a hub could confirm a DID that it has guessed, and see which member's search is signed with it.
        let is_stated = self.read_organisation(false)?.is_some();
        let is_organisation = is_confirmed && is_stated;
        let is_admitted = hubs.joined.iter().any(|joined| !joined.is_guest);
        // A guest need not follow the directory, so only the hub knows whether it is confirmed.
        let may_try = (is_confirmed || is_stated) && hubs.memberships.is_empty() && !hubs.joined.is_empty();
        hubs.memberships.retain(|one| is_organisation && one.is_used());
        if !is_admitted && !is_organisation && !may_try {
            return Ok(None);
        }
        let mut partners = self.partner_hubs()?;
        let is_joined = |hub: &NodeId| {
            hubs.joined.iter().any(|joined| joined.hub.node == *hub)
                || hubs.memberships.iter().any(|one| one.hub.node == *hub)
        };
        let mut named = BTreeSet::new();
        partners.retain(|one| is_joined(&one.via) && !is_joined(&one.node) && named.insert(one.node.clone()));
        let silent = self.silent_hubs()?.into_iter().map(|(hub, _)| hub).collect();
        Ok(Some(Readable { hubs, partners, silent }))
    }

    /// Whether none of this home's hubs lets it read profiles. `asked` are the hubs of a search.
    pub(crate) fn is_unconfirmed(&self, asked: &[HubSearch]) -> bool {
        if HubSearch::searched(asked).1 > 0 {
            return HubSearch::are_refusing(asked);
        }
        let has_hub =
            |own: OwnHubs| !own.joined.is_empty() || own.memberships.iter().any(|one| one.is_used());
        self.own_hubs().is_ok_and(has_hub) && matches!(self.readable(), Ok(None))
    }

    /// The name or domain of one of this home's hubs, or of a partner of theirs.
    fn hub_label(&self, hub: &NodeId) -> Option<String> {
        let own = self.own_hubs().ok()?;
        let used = own.memberships.iter().find(|one| one.hub.node == *hub).map(|one| shown(&one.label()));
        used.or_else(|| own.joined.iter().find(|one| one.hub.node == *hub).map(|one| one.label()))
            .or_else(|| Some(self.partner_hubs().ok()?.into_iter().find(|one| one.node == *hub)?.label))
    }

    fn silent_hubs(&self) -> Result<Vec<(NodeId, knackmesh_protocol::time::Timestamp)>, StoreError> {
        let mut silent = self.store.get(records::SILENT_HUBS)?.unwrap_or_default();
        silent.retain(|(_, at)| (*at..at.plus_ms(HUB_SILENCE_MS)).contains(&now()));
        Ok(silent)
    }

    /// It is stored, since each command is a process of its own.
    pub(super) fn note_silence(&self, hub: NodeId) -> Result<(), StoreError> {
        let (mut silent, revision) = (self.silent_hubs()?, self.store.revision());
        silent.retain(|(other, _)| *other != hub);
        silent.push((hub, now()));
        self.store.put(records::SILENT_HUBS, &silent)?;
        self.store.mute_since(revision);
        Ok(())
    }

    /// Whether the owner has yet to be told that hubs see its name and searches. True only once.
    pub(crate) fn tells_of_reading(&mut self) -> bool {
        if matches!(self.store.get(records::READING_TOLD), Ok(Some(true))) {
            return false;
        }
        let noted = self.store.put(records::READING_TOLD, &true).map_err(Error::from);
        if let Err(error) = self.commit(noted) {
            tracing::debug!(%error, "the next search tells again who sees it");
        }
        true
    }

    /// The cards of a search by their hubs, without those of hubs whose profiles it has read.
    pub(crate) fn cards_by_hub(&self, cards: &[Signed<Summary>], hubs: &[HubSearch]) -> Vec<HubCards> {
        let mut by_hub = BTreeMap::<&NodeId, Vec<CardRow>>::new();
        for card in cards.iter().map(Signed::body) {
            let (rows, content) = (by_hub.entry(card.reach().node()).or_default(), card.content());
            if rows.len() < SEARCH_CARDS_PER_HUB_MAX {
                let skills = Vec::from_iter(content.claims().iter().map(|claim| claim.skill().clone()));
                let labels = skills.iter().map(|skill| content.label(skill, &self.vocabulary)).collect();
                let region = content.terms().region.clone();
                rows.push(CardRow { card: card.view().to_string(), skills, labels, region });
            }
        }
        let mut all = Vec::new();
        for (hub, cards) in by_hub {
            let node = hub.to_string();
            let asked = hubs.iter().find(|asked| asked.node == node);
            // Beside the profiles, their number would tell an employer that somebody hides.
            if asked.is_some_and(|asked| asked.profiles.is_some_and(HubOutcome::is_of_reader)) {
                continue;
            }
            let unknown = || shown(&label_of(&knackmesh_protocol::hub::HubAddress::of(hub.clone()), ""));
            all.push(HubCards {
                label: asked
                    .map(|asked| asked.label.clone())
                    .or_else(|| self.hub_label(hub))
                    .unwrap_or_else(unknown),
                node,
                cards,
            });
        }
        all.sort_by_key(|hub| std::cmp::Reverse(hub.cards.len()));
        all
    }
}
