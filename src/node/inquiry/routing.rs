//! Which way each item of the outbox takes: directly, or through a hub's mailbox.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    application,
    hub::{HubAddress, request::Denial, series::hub_of},
    id::{Id, NodeId},
    inquiry::Inquiry,
    key::PublicKey,
    limits::{LETTER_DELIVERY_MS, RETENTION_DAYS_MAX},
    request::Request,
    signed::Signed,
    summary::Summary,
    time::Timestamp,
};

use crate::{
    api::{Error, inquiry::delivery::ErasuresAtHub},
    clock::now,
    open_home::OpenHome,
    publication::consent::kept_until,
    store::{
        Parcel, Progress, StoreError, Thread,
        hub::routes::{Location, MemberRoute, SearcherRoute},
    },
};

/// How a parcel travels.
pub(crate) enum Way {
    /// To this node.
    Direct(NodeId),
    /// Sealed, to every hub of this member.
    Put(Box<SearcherRoute>),
    /// Sealed, to these hubs of the owner, under each of the conversation keys.
    Reply { hubs: Vec<NodeId>, searcher: PublicKey, conversations: Vec<PublicKey> },
    /// It must not leave directly, and cannot go through a hub yet.
    Held,
}

fn location_of(summary: &Summary) -> Location {
    let sequence = match summary.application().is_some() {
        // When it was signed, so that only a later publication replaces it.
        true => summary.issued().unix_ms(),
        false => summary.sequence(),
    };
    let is_hub = hub_of(summary).is_some() || application::is_of_member(summary);
    Location { sequence, node: summary.reach().node().clone(), is_hub }
}

#[knackmesh_macros::operations]
impl OpenHome {
    pub(crate) fn way(&self, parcel: &Parcel) -> Result<Way, Error> {
        let inquiries = &self.store.inquiries;
        if let Some(route) = inquiries.searcher_route(parcel.inquiry)? {
            return Ok(if route.newest.is_hub {
                Way::Put(Box::new(route))
            } else {
                Way::Direct(route.newest.node)
            });
        }
        // An earlier release queued it for a hub's member, and `update_route` has yet to make its route.
        if let Some((_, thread)) = inquiries.of_inquiry(parcel.inquiry)?
            && thread.summary.is_some_and(|summary| location_of(summary.body()).is_hub)
        {
            return Ok(Way::Held);
        }
        self.way_of_answer(&self.member_routes(parcel)?, &parcel.to)
    }

    /// The route of an answer or a message. An erasure request takes those of all conversations with its recipient.
    pub(super) fn member_routes(&self, parcel: &Parcel) -> Result<Vec<MemberRoute>, StoreError> {
        let inquiries = &self.store.inquiries;
        match self.store.consents.deletion(parcel.inquiry, &parcel.to)?.and_then(|deletion| deletion.seeker) {
            Some(searcher) => inquiries.answered_routes_to(&searcher),
            None => Ok(inquiries.member_route(parcel.inquiry)?.into_iter().collect()),
        }
    }

    fn way_of_answer(&self, routes: &[MemberRoute], to: &NodeId) -> Result<Way, Error> {
        let Some(last) = routes.last() else { return Ok(Way::Direct(to.clone())) };
        let mut memberships = self.memberships()?;
        let has_hub = memberships.iter().any(|one| one.is_used());
        // A hub that was left may be the only one that the searcher knows.
        memberships.retain(|one| one.is_used() || routes.iter().any(|route| route.hub == one.hub.node));
        let hubs: Vec<NodeId> = memberships.into_iter().map(|one| one.hub.node).collect();
        // Between two hubs the owner's address stays hidden. Once it is published, there is nothing to hide.
        if hubs.is_empty() || (!has_hub && self.store.published()?.publication.is_some()) {
            return Ok(Way::Direct(to.clone()));
        }
        let conversations: Vec<PublicKey> = routes.iter().filter_map(|route| route.conversation).collect();
        Ok(if !conversations.is_empty() {
            Way::Reply { hubs, searcher: last.searcher, conversations }
        } else {
            Way::Held
        })
    }

    /// Brings the route of a sent inquiry up to date with its state and the view's `newest` summary. Returns whether
    /// anything can still come for it.
    pub(crate) fn update_route(
        &mut self,
        number: u64,
        thread: &Thread,
        newest: Option<&Summary>,
    ) -> Result<bool, StoreError> {
        let (inquiries, id) = (&self.store.inquiries, thread.inquiry.id());
        let (open_until, until) = self.expected_until(number, thread)?;
        let known = inquiries.searcher_route(id)?;
        let first = || {
            let newest = location_of(thread.summary.as_ref()?.body());
            let (view, hubs) = (thread.other(), Vec::new());
            Some(SearcherRoute { inquiry: id, view, hubs, newest, open_until, until, withdrawn: None })
        };
        let Some(mut route) = known.clone().or_else(first) else { return Ok(false) };
        let later = newest.map(location_of).filter(|later| later.sequence > route.newest.sequence);
        for location in [route.newest.clone()].into_iter().chain(later) {
            if location.is_hub && route.hubs.is_empty() {
                route.hubs.push(HubAddress::of(location.node.clone()));
            }
            route.newest = location;
        }
        (route.open_until, route.until) = (open_until, until);
        if !route.hubs.is_empty() && known.as_ref() != Some(&route) {
            inquiries.put_searcher_route(&route)?;
            self.touched.insert(id);
            // The holder has the inquiry from before, and cannot answer without its conversation key.
            if known.is_none()
                && thread.state != Progress::Underway
                && now() < open_until
                && !thread.inquiry.is_redacted()
            {
                let request = Request::Inquire(thread.inquiry.clone()).encode();
                self.post(&Parcel { to: route.newest.node, request, inquiry: id, until: open_until })?;
            }
        }
        Ok(now() < until)
    }

    /// Until when a sent inquiry is open, and until when a late answer or an erasure request can come.
    fn expected_until(&self, number: u64, thread: &Thread) -> Result<(Timestamp, Timestamp), StoreError> {
        let (asked, journal) = (thread.inquiry.body(), self.store.inquiries.journal(number)?);
        let retained = self.store.inquiries.retention_end(number, thread)?;
        // After an early erasure the candidate can still ask for one, and expects its confirmation.
        let promised = journal.heard.map(|heard| kept_until(heard, asked.undertaking().retention_days));
        let open_until = match thread.state {
            Progress::Underway | Progress::Delivered => asked.reply_by(),
            Progress::Accepted if journal.erased.is_none() => retained.unwrap_or(asked.reply_by()),
            _ => Timestamp::EPOCH,
        };
        let last = match thread.state {
            Progress::Underway | Progress::Delivered => super::conversation::last_reply(thread),
            _ => asked.reply_by(),
        };
        Ok((
            open_until,
            last.max(retained.max(promised).max(journal.erased).unwrap_or_default())
                .plus_ms(LETTER_DELIVERY_MS),
        ))
    }

    /// Stops repeating what a member's letter answers: the inquiry, and what was at the hub when it was written.
    pub(crate) fn drop_answered(&self, inquiry: Id, written: Timestamp) -> Result<(), StoreError> {
        let inquiries = &self.store.inquiries;
        let Some((number, _)) = inquiries.of_inquiry(inquiry)? else { return Ok(()) };
        let at_hub = inquiries.journal(number)?.at_hub;
        for (queued, parcel) in &inquiries.parcels_of(inquiry)? {
            let item = parcel.item();
            if item == inquiry || at_hub.get(&item).is_some_and(|at| *at < written) {
                inquiries.drop_parcel(*queued)?;
            }
        }
        Ok(())
    }

    /// Records that a hub has taken a parcel. It stays in the outbox, to be repeated.
    pub(crate) fn note_at_hub(&self, parcel: &Parcel) -> Result<(), StoreError> {
        let inquiries = &self.store.inquiries;
        let Some((number, thread)) = inquiries.of_inquiry(parcel.inquiry)? else {
            let deletion = self.store.consents.deletion(parcel.inquiry, &parcel.to)?;
            let at = deletion.map(|deletion| deletion.since.max(now()));
            let note = |route| inquiries.put_member_route(&MemberRoute { erasure_at_hub: at, ..route });
            return self.member_routes(parcel)?.into_iter().try_for_each(note);
        };
        if thread.state == Progress::Underway {
            inquiries.put(number, &Thread { state: Progress::Delivered, ..thread })?;
        }
        inquiries.record(number, |journal| {
            journal.at_hub.entry(parcel.item()).or_insert_with(now);
            journal.denial = None;
        })
    }

    /// Records why a hub has not taken a message of a sent inquiry.
    #[operation(Internal)]
    pub(crate) fn note_denial(&self, inquiry: Id, denial: Denial) -> Result<(), StoreError> {
        let inquiries = &self.store.inquiries;
        match inquiries.of_inquiry(inquiry)? {
            Some((number, _)) if inquiries.journal(number)?.denial != Some(denial) => {
                inquiries.record(number, |journal| journal.denial = Some(denial))
            }
            _ => Ok(()),
        }
    }

    #[operation(name = ListErasuresAtHub)]
    pub(crate) fn erasures_at_hub(&self) -> Result<ErasuresAtHub, StoreError> {
        let routes = self.store.inquiries.answered_routes()?.into_iter();
        let times: BTreeMap<_, _> =
            routes.filter_map(|route| Some((route.node.to_string(), route.erasure_at_hub?))).collect();
        Ok(ErasuresAtHub(times))
    }

    /// Whether an inquiry reached the hub unsealed.
    pub(super) fn is_unsealed(&self, thread: &Thread) -> Result<bool, StoreError> {
        Ok(self.store.inquiries.member_route(thread.inquiry.id())?.is_some_and(|route| route.came_unsealed))
    }

    /// Keeps the route of an answer for as long as the searcher may hold it.
    pub(super) fn prepare_answer(&self, thread: &Thread) -> Result<(), Error> {
        let Some(mut route) = self.store.inquiries.member_route(thread.inquiry.id())? else { return Ok(()) };
        route.kept_until = Some(kept_until(now(), RETENTION_DAYS_MAX).plus_ms(LETTER_DELIVERY_MS));
        Ok(self.store.inquiries.put_member_route(&route)?)
    }

    /// A member's answer to the inquiry that an application brought waits until the employer has written to the mailbox.
    pub(super) fn await_conversation_key(&self, inquiry: &Signed<Inquiry>) -> Result<(), Error> {
        let hub = self.used_hubs()?.into_iter().next();
        match hub.and_then(|first| MemberRoute::of(inquiry, first.hub.node)) {
            Some(route) if self.store.inquiries.member_route(inquiry.id())?.is_none() => {
                Ok(self.store.inquiries.put_member_route(&route)?)
            }
            _ => Ok(()),
        }
    }
}
