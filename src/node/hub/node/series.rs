//! A member's series: signing it, withdrawing it, and taking note of what the hubs hold.

use knackmesh_protocol::{
    consent::{Present, Readers},
    hub::{
        HubAddress,
        audience::HideList,
        card::Card,
        request::{Action, Mailbox},
        series::{Tombstones, hub_of},
        signing::{self, Plan, SEQUENCE_SPAN, Series, SigningError},
    },
    id::NodeId,
    limits::{CLOCK_SKEW_MAX_MS, LEASE_MAX_MS, LEASE_MIN_MS, MEMBER_CLOCK_AHEAD_MAX_MS, SERIES_MAX_MS},
    peer::{Change, ClockDifference, Command, Input, Publication},
    signed::Signed,
    summary::{Content, Opening},
    time::Timestamp,
};
use tokio::sync::oneshot;

use crate::{
    api::{
        ClaimsOrder, ClockRow, Code, Error, Exit, ProofsOrder,
        carried::Cbor,
        hub::{
            membership::{self, Membership},
            series::{Duties, ForeignSeries, NoteMailbox, SeriesState, SignedAnew, SignedSeries, Withdrawal},
        },
        method::Sender,
        publication::{
            report::{PublishReport, WithdrawReport},
            visibility::Grant,
        },
    },
    clock::now,
    publication::validity::Expiries,
    runtime::{Node, requests::Wait},
    store::{Deletion, StoreError},
};

#[knackmesh_macros::operations]
impl Node {
    /// Publishes through the hubs that are in use. The client deposits the series.
    pub(crate) async fn publish_series(
        &mut self,
        lease_ms: u64,
        present: Option<Present>,
        proofs: ProofsOrder,
        claims: &ClaimsOrder,
    ) -> Result<PublishReport, Error> {
        // Before drafting uses up single-use copies.
        if lease_ms > SERIES_MAX_MS {
            return Err(unsigned(SigningError::TooLong));
        }
        let clock = self.clock_for_signing()?;
        let (draft, present) = self.own.draft_to_publish(present, proofs, claims).await?;
        let (hubs, grant) = (self.own.used_hubs()?, self.own.grant()?);
        let series = self.sign_as_chosen(draft.content, draft.openings, &hubs, grant, lease_ms)?;
        let content = series.first().content();
        Ok(PublishReport {
            view: self.peer.view().to_string(),
            published_until: series.end(),
            peers: self.peer.peers().len(),
            claims: content.claims().len(),
            present,
            bytes: series.leases[0].all()[0].encode().len(),
            announced: self.network.is_some(),
            proofs: content.proofs().len(),
            linked: draft.attached.links,
            left_out: draft.attached.left_out,
            // A clock that is ahead was corrected for.
            clock: clock.filter(|clock| clock.ahead_ms < 0 && clock.hides(lease_ms)).map(Into::into),
            placement: None,
            hubs: Vec::new(),
            ends_with: None,
            expiring: Vec::new(),
            begins: None,
            offers_new_number: false,
        })
    }

    /// Signs what the owner last approved again, for the period that she chose. False if that needs a review.
    #[operation(name = Renew)]
    pub(crate) async fn renew_series(&mut self) -> Result<bool, Error> {
        self.clock_for_signing()?;
        let Some(mut revision) = self.own.revision_for_renewal().await? else { return Ok(false) };
        let (Some(content), Some(period_ms)) = (revision.content.take(), self.own.renewal()?.period_ms)
        else {
            return Ok(false);
        };
        let Some(last) = self.series_state()?.series else { return Ok(false) };
        let mut hubs = self.own.used_hubs()?;
        hubs.retain(|one| last.hubs.contains(&one.hub.node));
        self.own.note_revision(&revision)?;
        self.sign_as_chosen(content, revision.openings, &hubs, last.grant(), period_ms).map(|_| true)
    }

    /// What a renewal would publish.
    #[operation]
    pub(crate) async fn preview_renewal(&mut self) -> Result<Option<Content>, Error> {
        Ok(self.own.revision_for_renewal().await?.and_then(|revision| revision.content))
    }

    fn clock_for_signing(&self) -> Result<Option<ClockDifference>, Error> {
        let clock = self.own.hub_clock()?;
        // Sequences follow the clock and never go back, so this series would hold up every later one.
        if let Some(clock) =
            clock.filter(|clock| clock.ahead_ms.max(0).unsigned_abs() > MEMBER_CLOCK_AHEAD_MAX_MS)
        {
            let message =
                format!("{} that of your hub, so nobody would find you", ClockRow::from(clock).offset());
            let hint = "correct the wrong clock, then publish again while `knack up` runs";
            return Err(Error::new(Exit::Refused, message, hint));
        }
        Ok(clock)
    }

    /// Signs a series that the owner has asked for, which lifts any hold at her hubs.
    fn sign_as_chosen(
        &mut self,
        content: Content,
        openings: Vec<Opening>,
        hubs: &[Membership],
        grant: Grant,
        lease_ms: u64,
    ) -> Result<Series, Error> {
        if let Some(first) = hubs.first().filter(|first| first.is_removed()) {
            let message = format!("nothing was published: the operator of {} has removed you", first.label());
            let hint = "ask the operator to undo that; or join another hub, and leave this one";
            return Err(Error::new(Exit::Refused, message, hint).with_code(Code::HUB_NOT_MEMBER));
        }
        let previous_end = self.live_publication().map(|one| one.summary.body().expires());
        let series = self.sign_series(content, openings, hubs, grant, now().plus_ms(lease_ms))?;
        let noted = self.own.note_visible_period(lease_ms, previous_end).map_err(Error::from);
        let confirm =
            |hub: &Membership| self.own.change_membership(&hub.hub.node, membership::Change::Published);
        let confirmed = noted.and(hubs.iter().try_for_each(confirm));
        self.own.commit(confirmed).map(|()| series)
    }

    /// Signs a series and makes it durable, with the withdrawal of whatever it does not merely extend. It grants no more
    /// than `grant`, and no more than the owner has chosen now.
    pub(super) fn sign_series(
        &mut self,
        content: Content,
        openings: Vec<Opening>,
        hubs: &[Membership],
        grant: Grant,
        chosen_end: Timestamp,
    ) -> Result<Series, Error> {
        self.keep_own()?;
        let grant = grant.within(self.own.grant()?);
        let (now, mut state) = (self.agreed_time(), self.series_state()?);
        let chosen_end = chosen_end.min(now.plus_ms(SERIES_MAX_MS));
        let Expiries { stages, names: expiring, last: expiry } =
            self.own.expiries(&content, &openings, chosen_end)?;
        let nodes = hubs.iter().map(|hub| hub.hub.node.clone()).collect();
        let mut plan = Plan::new(content, nodes, expiry.as_ref().map_or(chosen_end, |(at, _)| *at));
        plan.stages = stages;
        plan.last_sequence = self.known_ceiling(&state);
        plan.greatest_expiry = self.known_until(&state)?;
        plan.readers = grant.readers;
        plan.proof_keys = self.own.proof_keys(&plan.content)?;
        let series = plan.sign(&self.own.identity.view, now).map_err(unsigned)?;

        let published = self.peer.publication().map(|one| self.own.published_content(one)).transpose()?;
        let signed_for = self.peer.publication().map(|one| one.consent.body().audience().readers());
        let is_extension = self.current_series(&state).zip(published).is_some_and(|(old, published)| {
            (&old.hubs, signed_for) == (&plan.hubs, Some(plan.readers))
                && plan.greatest_expiry <= series.end()
                && is_same_but_for_bindings(&published, &plan.content)
        });
        let is_withdrawn = state.withdrawal.as_ref().is_some_and(|old| old.ceiling >= plan.last_sequence);
        if !is_extension && !is_withdrawn && plan.greatest_expiry > now {
            state.withdrawal = Some(self.new_withdrawal(&state, plan.last_sequence, plan.greatest_expiry));
        }
        state.until = plan.greatest_expiry.max(series.end());
        state.elsewhere = None;
        state.series = Some(SignedSeries {
            signed: now,
            begins: series.first().issued(),
            end: series.end(),
            ends_with: expiry.map(|(_, name)| name),
            expiring,
            first: series.first().sequence(),
            ceiling: series.tombstones.ceiling(),
            readers: grant.readers,
            has_card: grant.has_card,
            is_reviewed: grant.is_reviewed,
            hubs: plan.hubs,
            confirmed: Vec::new(),
        });
        let change = Change::Publication {
            publication: Some(Box::new(series.publication(openings.clone()))),
            last_sequence: series.tombstones.ceiling(),
            greatest_expiry: self.peer.greatest_expiry().max(series.end()),
        };
        let written = (self.own.put_series(&state))
            .and_then(|()| self.own.store.put_leases(&series.leases))
            .and_then(|()| self.own.keep_change(&change));
        self.own.commit(written.map_err(Error::from))?;
        self.unsaved_series = None;
        self.peer.adopt_series(&series, openings);
        self.inputs.push_back(Input::Wake);
        Ok(series)
    }

    /// Withdraws all that a member may have published. The client tells the hubs.
    pub(crate) fn withdraw_as_member(&mut self) -> Result<WithdrawReport, Error> {
        let (now, state) = (now(), self.series_state()?);
        let was_published = self.peer.publication().is_some_and(|one| one.summary.body().expires() > now);
        // A ceiling further ahead would delay the next series. A hub reports what another clock signed above this one.
        let ceiling = self.known_ceiling(&state).max(self.agreed_time().unix_ms() + SEQUENCE_SPAN);
        let unremembered = if was_published { now } else { now.plus_ms(SERIES_MAX_MS) };
        let until = self.known_until(&state)?.max(unremembered);
        self.retire(state, ceiling, until);
        let announced = self.network.is_some();
        Ok(WithdrawReport {
            was_published,
            asked: 0,
            acknowledged: 0,
            refused: 0,
            announced,
            hubs: Vec::new(),
            recalled: None,
        })
    }

    /// After a direct publication or withdrawal: signs tombstones for earlier series, which outlast a single tombstone.
    pub(crate) fn retire_earlier_series(&mut self) -> Result<(), Error> {
        let (now, state) = (now(), self.series_state()?);
        let until = self.known_until(&state)?;
        let (ceiling, is_needed) = match self.peer.publication() {
            Some(publication) => (publication.summary.body().sequence().saturating_sub(1), state.until > now),
            None => (self.known_ceiling(&state), state.until > now || until > now.plus_ms(LEASE_MAX_MS)),
        };
        if is_needed {
            self.retire(state, ceiling, until);
        }
        Ok(())
    }

    /// Signs tombstones and spreads them, even if the disk refuses to keep them.
    fn retire(&mut self, mut state: SeriesState, ceiling: u64, until: Timestamp) {
        let ceiling = ceiling.max(state.withdrawal.as_ref().map_or(0, |earlier| earlier.ceiling));
        let withdrawal = self.new_withdrawal(&state, ceiling, until);
        let tombstones = withdrawal.sign(&self.own.identity.view);
        state.series = None;
        state.until = state.until.max(until);
        state.elsewhere = state.elsewhere.filter(|foreign| foreign.first > ceiling);
        state.withdrawal = Some(withdrawal);
        self.peer.withdraw_series(now(), &tombstones);
        self.inputs.push_back(Input::Wake);
        self.save_series(state);
        self.take_tombstones(&tombstones);
    }

    fn new_withdrawal(&mut self, state: &SeriesState, ceiling: u64, until: Timestamp) -> Withdrawal {
        let only_at = self.sole_holders(state).unwrap_or_default();
        Withdrawal { ceiling, from: self.agreed_time(), until, confirmed: Vec::new(), only_at }
    }

    /// The hubs that may hold a lease, if it is certain that nobody else does.
    fn sole_holders(&self, state: &SeriesState) -> Option<Vec<NodeId>> {
        let is_known = state.elsewhere.is_none() && self.own.store.restored().ok()?.is_none();
        let earlier = state.withdrawal.as_ref().filter(|earlier| earlier.until > now());
        if !is_known || earlier.is_some_and(|one| one.only_at.is_empty()) || self.own.was_public().ok()? {
            return None;
        }
        let mut hubs = state.series.as_ref()?.hubs.clone();
        hubs.extend(earlier.into_iter().flat_map(|one| one.only_at.iter().cloned()));
        hubs.sort();
        hubs.dedup();
        Some(hubs)
    }

    /// The time to sign with: that of the others, where the own clock is ahead of it.
    fn agreed_time(&mut self) -> Timestamp {
        self.note_clock();
        now().minus_ms(self.own.clock_ahead_ms)
    }

    /// The greatest sequence of the view that is known here.
    pub(super) fn known_ceiling(&self, state: &SeriesState) -> u64 {
        let foreign = state.elsewhere.map_or(0, |foreign| foreign.first.saturating_add(SEQUENCE_SPAN));
        let withdrawn = state.withdrawal.as_ref().map_or(0, |withdrawal| withdrawal.ceiling);
        self.peer.last_sequence().max(foreign).max(withdrawn)
    }

    /// The greatest expiry of the view, counting what was signed between a backup and its restore.
    fn known_until(&self, state: &SeriesState) -> Result<Timestamp, StoreError> {
        let restored = self.own.store.restored()?.map(|restored| restored.at.plus_ms(SERIES_MAX_MS));
        let foreign = state.elsewhere.map(|foreign| foreign.until);
        Ok(restored
            .into_iter()
            .chain(foreign)
            .fold(state.until.max(self.peer.greatest_expiry()), Timestamp::max))
    }

    pub(super) fn series_state(&self) -> Result<SeriesState, StoreError> {
        self.unsaved_series.clone().map_or_else(|| self.own.stored_series(), Ok)
    }

    /// The series that is published now.
    pub(super) fn current_series<'s>(&self, state: &'s SeriesState) -> Option<&'s SignedSeries> {
        let summary = self.peer.publication()?.summary.body();
        state.series.as_ref().filter(|series| series.contains(summary.sequence()) && series.end > now())
    }

    /// What the disk refuses stays in memory, and is tried again with the next look at the duties.
    fn save_series(&mut self, state: SeriesState) {
        let written = self.write_series(&state);
        let saved = self.own.commit(written);
        if let (Err(error), None) = (&saved, &self.unsaved_series) {
            tracing::warn!(%error, "the state of the publication is not saved yet; retrying");
        }
        self.unsaved_series = saved.is_err().then_some(state);
    }

    fn write_series(&self, state: &SeriesState) -> Result<(), Error> {
        self.own.put_series(state)?;
        let (None, Some(withdrawal)) = (&state.series, &state.withdrawal) else { return Ok(()) };
        self.own.store.put_leases(&[])?;
        if self.peer.publication().is_some() || self.own.used_hubs()?.is_empty() {
            return Ok(());
        }
        // The rows of `knack withdraw status`.
        let (consents, id) =
            (&self.own.store.consents, withdrawal.sign(&self.own.identity.view).all()[0].id());
        let mut rows = Vec::new();
        for Membership { hub: HubAddress { node, .. }, .. } in self.own.memberships()? {
            if !withdrawal.concerns(&node) {
                continue;
            }
            let earlier = consents.deletion(id, &node)?.and_then(|row| row.confirmed);
            let confirmed = earlier.or_else(|| withdrawal.confirmed.contains(&node).then(now));
            rows.push((node, Deletion { seeker: None, since: withdrawal.from, confirmed, trouble: None }));
        }
        consents.forget_published()?;
        Ok(rows.iter().try_for_each(|(node, row)| consents.ask(id, node, row))?)
    }

    /// Until when a hub announces a series that this home does not remember as its publication.
    pub(crate) fn series_elsewhere(&self) -> Result<Option<Timestamp>, StoreError> {
        let until = self.series_state()?.elsewhere.map(|foreign| foreign.until);
        Ok(until.filter(|until| *until > now() && self.peer.publication().is_none()))
    }

    #[operation(name = GetDuties, WithoutIndex)]
    pub(crate) async fn series_duties(&mut self) -> Result<Duties, Error> {
        if let Some(state) = self.unsaved_series.clone() {
            self.save_series(state);
        }
        self.retire_abandoned_series()?;
        let has_ended_claims = self.has_ended_claims().await;
        let state = self.series_state()?;
        Ok(Duties {
            has_ended_claims,
            is_renewal_due: self.own.is_renewal_due()?,
            has_backed_claims: self.live_publication().is_some_and(|one| !one.openings.is_empty())
                || matches!(self.paused_scope(), Ok(Some(_))),
            hubs: self.own.memberships()?,
            series: self.current_series(&state).cloned(),
            withdrawal: state.withdrawal.filter(|withdrawal| withdrawal.until > now()),
            is_published_elsewhere: self.series_elsewhere()?.is_some(),
            without_hide_list: self.own.hubs_without_hide_list()?,
            is_unsaved: self.unsaved_series.is_some(),
        })
    }

    /// Signs tombstones for a series that the peer ended on news from the network, or just before a kill. A restore ends none.
    /// Her removal ends one too: the network carries no news of a series for employers.
    fn retire_abandoned_series(&mut self) -> Result<(), Error> {
        if let Some(ceiling) = self.abandoned_ceiling()? {
            let state = self.series_state()?;
            let until = self.known_until(&state)?;
            self.retire(state, ceiling, until);
        }
        Ok(())
    }

    /// The ceiling of such a series, if there is one.
    pub(crate) fn abandoned_ceiling(&self) -> Result<Option<u64>, Error> {
        let state = self.series_state()?;
        let Some(series) = state.series.as_ref().filter(|series| series.end > now()) else { return Ok(None) };
        let is_restored = self.own.store.restored()?.is_some_and(|restored| restored.at >= series.signed);
        let is_removed = self
            .own
            .used_hubs()?
            .iter()
            .any(|one| one.is_removed() && series.hubs.first() == Some(&one.hub.node));
        Ok((is_removed || (self.current_series(&state).is_none() && !is_restored)).then_some(series.ceiling))
    }

    /// The deposit for a hub, if the current series is for that hub.
    #[operation(name = GetDeposit)]
    pub(crate) fn series_deposit(&self, hub: NodeId) -> Result<Option<Cbor<Action>>, Error> {
        let state = self.series_state()?;
        let Some(series) = self.current_series(&state) else { return Ok(None) };
        if self.own.memberships()?.iter().any(|one| one.hub.node == hub && one.observed.hold.is_some()) {
            return Ok(None);
        }
        let mut leases = self.own.store.leases()?.into_iter();
        let Some(leases) = leases.find(|leases| *leases.first().reach().node() == hub) else {
            return Ok(None);
        };
        let other = series.hubs.iter().find(|other| **other != hub);
        let other = self.own.used_hubs()?.into_iter().map(|one| one.hub).find(|hub| Some(&hub.node) == other);
        let (standby, standby_for) =
            if series.hubs.first() == Some(&hub) { (other, None) } else { (None, other) };
        let grant = series.grant().within(self.own.grant()?);
        let card = grant.has_card.then(|| Card::sign(&self.own.identity.view, &leases, &self.own.vocabulary));
        // The list tells the hub that she has seen who reads her. Until then it travels alone, and first.
        let hidden = self.own.signed_hide_list()?.filter(|_| grant.is_reviewed);
        let tombstones =
            Tombstones::sign(&self.own.identity.view, series.ceiling, series.signed, state.until);
        Ok(Some(Cbor(Action::Deposit {
            leases,
            tombstones,
            standby_for,
            standby,
            partners: series.readers == Readers::Employers,
            hidden,
            card: card.flatten(),
        })))
    }

    /// The hide list, if a hub lacks it.
    #[operation(name = GetHideList, WithoutIndex)]
    pub(crate) fn missing_hide_list(&self, hub: NodeId) -> Result<Option<Cbor<Signed<HideList>>>, Error> {
        let is_missing = self.own.hubs_without_hide_list()?.contains(&hub);
        Ok(if is_missing { self.own.signed_hide_list()?.map(Cbor) } else { None })
    }

    /// Learns whether a hub has the series, and of a "Hide me" or another copy of this home.
    #[operation]
    pub(crate) fn note_mailbox(&mut self, params: NoteMailbox) -> Result<(), Error> {
        let NoteMailbox {
            hub,
            mailbox:
                Mailbox {
                    series: listed, withdrawn, mail, mail_refused, mail_stopped, is_visitor, hide_list, ..
                },
        } = params;
        self.own.note_hide_list(&hub, hide_list)?;
        if self.own.memberships()?.iter().any(|one| one.hub.node == hub && one.mail_refused != mail_refused) {
            self.own.change_membership(&hub, membership::Change::MailRefused(mail_refused))?;
        }
        if self.own.memberships()?.iter().any(|one| one.hub.node == hub && one.mail_stopped != mail_stopped) {
            self.own.change_membership(&hub, membership::Change::MailStopped(mail_stopped))?;
        }
        if self.own.memberships()?.iter().any(|one| one.hub.node == hub && one.is_visitor != is_visitor) {
            self.own.change_membership(&hub, membership::Change::Visitor(is_visitor))?;
        }
        let mut state = self.series_state()?;
        // These numbers are unsigned: a hub must not be able to use up the view's sequences.
        let latest = now().plus_ms(2 * CLOCK_SKEW_MAX_MS).unix_ms().max(self.peer.last_sequence());
        let (listed, withdrawn) = (listed.min(latest), withdrawn.min(latest));
        if let Some(series) =
            self.current_series(&state).filter(|own| withdrawn >= own.first || listed > own.ceiling)
        {
            let (ceiling, until) = (series.ceiling.max(withdrawn), self.known_until(&state)?);
            self.retire(state, ceiling, until);
            self.tell_change();
            state = self.series_state()?;
        }
        // With an address the owner could press "Hide me", which a restored hub has forgotten too.
        let is_lost = |own: &SignedSeries| own.confirmed.contains(&hub) && own.first_at(&hub) != Some(listed);
        if mail.is_empty()
            && self.current_series(&state).is_some_and(is_lost)
            && self.own.memberships()?.iter().any(|one| one.hub.node == hub && one.mail_confirmed)
        {
            self.own.change_membership(&hub, membership::Change::SeriesLost)?;
        }
        let before = state.clone();
        if self.current_series(&state).is_some() {
            confirm_series(&mut state, hub, listed);
        } else if listed > withdrawn.max(state.withdrawal.as_ref().map_or(0, |own| own.ceiling)) {
            let remembered = state.series.as_ref().filter(|series| series.contains(listed));
            let until =
                remembered.map_or(Timestamp::from_unix_ms(listed).plus_ms(SERIES_MAX_MS), |own| own.end);
            let is_newer = state.elsewhere.is_none_or(|known| known.first < listed);
            state.elsewhere =
                if is_newer { Some(ForeignSeries { first: listed, until }) } else { state.elsewhere };
        } else {
            state.elsewhere = state.elsewhere.filter(|foreign| foreign.first > withdrawn);
        }
        if state != before {
            self.save_series(state);
        }
        Ok(())
    }

    #[operation]
    pub(crate) fn note_withdrawn(&mut self, hub: NodeId, ceiling: u64) -> Result<(), Error> {
        let mut state = self.series_state()?;
        if let Some(withdrawal) = state.withdrawal.as_mut().filter(|own| own.ceiling == ceiling)
            && !withdrawal.confirmed.contains(&hub)
        {
            withdrawal.confirmed.push(hub);
            self.save_series(state);
        }
        Ok(())
    }

    /// Signs the publication for the present hubs. It keeps its content and its end, and never gains an audience.
    #[operation(name = SignAnew)]
    pub(crate) async fn sign_series_anew(&mut self) -> Result<SignedAnew, Error> {
        let mut notes = Vec::new();
        let publication = self.peer.publication().filter(|one| one.summary.body().expires() > now()).cloned();
        if let Some(publication) = publication {
            self.move_publication(publication, &mut notes).await?;
        }
        let published_until = self.peer.publication().map(|one| one.summary.body().expires());
        Ok(SignedAnew { published_until, notes, hubs: Vec::new() })
    }

    async fn move_publication(
        &mut self,
        publication: Publication,
        notes: &mut Vec<String>,
    ) -> Result<(), Error> {
        let content = self.own.published_content(&publication)?;
        let unrecorded = Grant::of(&publication);
        let Publication { summary, openings, .. } = publication;
        let (summary, state) = (summary.body(), self.series_state()?);
        let (old, mut hubs) = (self.current_series(&state).cloned(), self.own.used_hubs()?);
        let grant = old.as_ref().map_or(unrecorded, SignedSeries::grant);
        if let Some(old) = old.as_ref().filter(|old| old.readers == Readers::OwnEmployers) {
            hubs.retain(|hub| old.hubs.contains(&hub.hub.node));
        }
        let nodes: Vec<NodeId> = hubs.iter().map(|hub| hub.hub.node.clone()).collect();
        if old.as_ref().map_or(nodes.is_empty() && hub_of(summary).is_none(), |old| old.hubs == nodes) {
            return Ok(());
        }
        let earliest = now().max(Timestamp::from_unix_ms(self.known_ceiling(&state)));
        let is_over = summary.expires().since_ms(earliest) < CLOCK_SKEW_MAX_MS;
        if is_over || (grant.readers != Readers::Everybody && hubs.is_empty()) {
            let (ceiling, until) = (self.known_ceiling(&state), self.known_until(&state)?);
            self.retire(state, ceiling, until);
            let why = if is_over {
                "it was about to expire"
            } else {
                "it was for the employers of a hub that you have left"
            };
            notes.push(format!("your publication is withdrawn, since {why}: `knack publish` publishes anew"));
        } else if hubs.is_empty() {
            let left_ms = summary.expires().since_ms(now());
            self.publish_directly(
                &content,
                openings,
                Present::Ask,
                left_ms.clamp(LEASE_MIN_MS, LEASE_MAX_MS),
            )
            .await?;
            notes
                .push("your publication now names your own node, whose peers see your IP address".to_owned());
            if left_ms > LEASE_MAX_MS {
                notes.push("without a hub it ends after 7 days".to_owned());
            }
        } else {
            let series = self.sign_series(content, openings, &hubs, grant, summary.expires())?;
            if series.end() < summary.expires() {
                notes.push(
                    "your publication now ends earlier, with a credential in it that expires".to_owned(),
                );
            }
            if summary.present() != Present::Ask {
                notes.push(
                    "credentials are no longer presented automatically: each inquiry waits for you"
                        .to_owned(),
                );
            }
            if grant.readers == Readers::Everybody && series.consent.body().audience().hub().is_some() {
                notes.push("from now on only confirmed employers can read your profile".to_owned());
            }
        }
        Ok(())
    }

    pub(super) async fn publish_directly(
        &mut self,
        content: &Content,
        openings: Vec<Opening>,
        present: Present,
        lease_ms: u64,
    ) -> Result<(), Error> {
        let keys = self.own.proof_keys(content)?;
        let content = signing::rebind(content, &keys, &self.peer.view(), now()).map_err(unsigned)?;
        let (sender, mut receiver) = oneshot::channel();
        let wait = Wait::Publish { sender: Sender::new(sender), linked: false, left_out: Vec::new() };
        self.command(Command::Publish { content, openings, present, lease_ms }, wait);
        self.settle().await?;
        let unanswered =
            |_| Error::new(Exit::Failed, "the publication was not signed anew", "run `knack publish`");
        receiver.try_recv().map_err(unanswered)?.map(drop)
    }
}

/// Each lease binds its proofs anew, and a renewal may have room for more labels.
fn is_same_but_for_bindings(one: &Content, other: &Content) -> bool {
    let parts = |content: &Content| {
        let unbound = content
            .proofs()
            .iter()
            .map(|proof| proof.rsplit_once('~').map(|(unbound, _)| unbound.to_owned()));
        (content.clone().without_labels().with_proofs(Vec::new()).ok(), unbound.collect::<Vec<_>>())
    };
    parts(one) == parts(other)
}

/// Notes whether the series that a hub lists is the one that was signed for it.
fn confirm_series(state: &mut SeriesState, hub: NodeId, listed: u64) {
    let Some(series) = &mut state.series else { return };
    if series.first_at(&hub) != Some(listed) {
        series.confirmed.retain(|one| *one != hub);
    } else if !series.confirmed.contains(&hub) {
        series.confirmed.push(hub);
    }
}

fn unsigned(error: SigningError) -> Error {
    let hint = match error {
        SigningError::TooLong => "choose a shorter time with --for",
        SigningError::TooShort(_) => {
            "choose a longer time with --for, or leave out a credential that expires"
        }
        _ => "see `knack preview` and `knack publish --help`",
    };
    Error::new(Exit::Refused, error.to_string(), hint)
}
