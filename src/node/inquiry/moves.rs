//! A member's change of hubs. She tells the searchers whom she has answered; the others follow her newest summary.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    application::is_of_member,
    hub::{HubAddress, moves::Moved, request::Found},
    id::{Id, NodeId},
    key::PublicKey,
    limits::{HUB_SUMMARIES_MAX, HUBS_MAX, LETTER_DELIVERY_MS},
    signed::Signed,
    summary::Summary,
};

use crate::{
    api::{Error, carried::Cbor, hub::moves::UnconfirmedMove},
    clock::now,
    open_home::OpenHome,
    store::{
        Progress,
        hub::routes::{Location, MemberRoute, SearcherRoute},
    },
};

#[knackmesh_macros::operations]
impl OpenHome {
    /// Where this node takes requests, as a searcher names it to a member. Without addresses, a repeat keeps its bytes.
    pub(crate) fn return_hubs(&self) -> Result<Vec<HubAddress>, Error> {
        let used = self.used_hubs()?.into_iter().map(|one| one.hub.node);
        let joined = self.all_joined_hubs()?.into_iter().map(|one| one.hub.node);
        Ok(used.chain(joined).take(HUBS_MAX).map(HubAddress::of).collect())
    }

    /// The employer knows the hub that an application named, which the owner may have left since.
    pub(crate) fn note_applied_from(&self, inquiry: Id, summary: &Summary) -> Result<(), Error> {
        let route = self.store.inquiries.member_route(inquiry)?;
        if let Some(route) = route.filter(|route| route.conversation.is_none() && is_of_member(summary)) {
            let hub = summary.reach().node().clone();
            self.store.inquiries.put_member_route(&MemberRoute { hub, ..route })?;
        }
        Ok(())
    }

    /// One for each searcher who knows none of the owner's hubs, and has an open conversation or something to fetch.
    #[operation(name = ListUnconfirmedMoves, Internal)]
    pub(crate) fn unconfirmed_moves(&self) -> Result<Vec<UnconfirmedMove>, Error> {
        let (memberships, inquiries) = (self.memberships()?, &self.store.inquiries);
        let used = Vec::from_iter(memberships.iter().filter(|one| one.is_used()).map(|one| one.hub.clone()));
        let changed = memberships.iter().map(|one| one.left.unwrap_or(one.joined)).max();
        let Some(at) = changed.filter(|_| !used.is_empty()) else { return Ok(Vec::new()) };
        let mut stale = inquiries.answered_routes()?;
        stale.retain(|route| !route.is_unsealed() && used.iter().all(|hub| hub.node != route.hub));
        if stale.is_empty() {
            return Ok(Vec::new());
        }
        let mut queued = BTreeSet::new();
        for (_, parcel) in inquiries.outbox()? {
            queued.extend(self.member_routes(&parcel)?.iter().map(|route| route.inquiry));
        }
        let (moved, mut searchers) = (Moved::new(used, at), BTreeMap::new());
        // The latest conversation names the searcher's hubs.
        for route in stale.into_iter().rev() {
            let is_open = now().since_ms(at) < LETTER_DELIVERY_MS
                && route.erasure_at_hub.is_none()
                && inquiries
                    .of_inquiry(route.inquiry)?
                    .is_some_and(|(_, one)| one.state == Progress::Accepted);
            if is_open || queued.contains(&route.inquiry) {
                let hubs = match route.searcher_hubs.is_empty() {
                    true => self.hubs_of_node(&route.node)?,
                    false => route.searcher_hubs.into_iter().map(HubAddress::of).collect(),
                };
                let first =
                    UnconfirmedMove { to: route.node.clone(), hubs, moved: moved.clone(), open: Vec::new() };
                let open = route.conversation.filter(|_| is_open).map(|key| (route.searcher, key));
                searchers.entry(route.node).or_insert(first).open.extend(open);
            }
        }
        Ok(searchers.into_values().collect())
    }

    #[operation(tuple, Internal)]
    pub(crate) fn confirm_move(&mut self, confirmed: &UnconfirmedMove) -> Result<(), Error> {
        let Some(first) = confirmed.moved.hubs.first() else { return Ok(()) };
        for route in self.store.inquiries.answered_routes()? {
            if route.node == confirmed.to {
                self.store.inquiries.put_member_route(&MemberRoute { hub: first.node.clone(), ..route })?;
            }
        }
        self.has_posted = true;
        Ok(())
    }

    /// Sequences follow the clock, so a move and a summary are ordered by one number.
    pub(crate) fn take_move(
        &mut self,
        view: &PublicKey,
        Moved { mut hubs, at, .. }: Moved,
    ) -> Result<(), Error> {
        // A member must not make this node ask a web server of her choice.
        hubs.iter_mut().for_each(|hub| hub.url = None);
        let Some(first) = hubs.first() else { return Ok(()) };
        let newest = Location { sequence: at.min(now()).unix_ms(), node: first.node.clone(), is_hub: true };
        for route in self.store.inquiries.routes_to_view(view)? {
            if route.newest.sequence < newest.sequence {
                self.touched.insert(route.inquiry);
                let route = SearcherRoute { hubs: hubs.clone(), newest: newest.clone(), ..route };
                self.store.inquiries.put_searcher_route(&route)?;
                // She does not repeat what was confirmed.
                self.store.expedite();
            }
        }
        Ok(())
    }

    /// The views in conversations that go on, and whose last known hub is this one.
    #[operation(name = ListViewsAtHub, Computer, Internal)]
    pub(crate) fn views_at_hub(&self, hub: &NodeId) -> Result<Vec<PublicKey>, Error> {
        let mut routes = self.store.inquiries.searcher_routes()?;
        routes.retain(|route| route.newest.node == *hub && now() < route.until);
        Ok(Vec::from_iter(BTreeSet::from_iter(routes.iter().map(|route| route.view))))
    }

    /// Lets conversations follow the summaries that a hub has found.
    #[operation(Computer, Internal)]
    pub(crate) fn follow_summaries(&mut self, found: &Cbor<Found>) -> Result<(), Error> {
        for envelope in found.0.summaries.iter().take(HUB_SUMMARIES_MAX) {
            let Ok(summary) = Signed::<Summary>::decode(&envelope.0) else { continue };
            self.follow_summary(summary.body())?;
        }
        Ok(())
    }

    pub(crate) fn follow_summary(&mut self, summary: &Summary) -> Result<(), Error> {
        for route in self.store.inquiries.routes_to_view(&summary.view())? {
            if let Some((number, thread)) = self.store.inquiries.of_inquiry(route.inquiry)? {
                self.update_route(number, &thread, Some(summary))?;
            }
        }
        Ok(())
    }
}
