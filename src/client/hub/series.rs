//! Keeping a member's leases and tombstones at the hubs.

use std::{collections::BTreeMap, time::Duration};

use knackmesh_protocol::{
    hub::request::{Action, Mailbox, Response},
    id::NodeId,
};
use tokio::time::Instant;

use super::Hubs;
use crate::{
    api::{
        Code, Error, Exit,
        carried::Cbor,
        hub::{
            ChangeMembership, DropEndedClaims, GetDeposit, GetDuties, GetHideList, ListMemberships,
            NoteWithdrawn, SignAnew,
            membership::{Change, Membership},
            series::{Duties, HubReceipt, NoteMailbox, SignedAnew, SignedSeries, Withdrawal},
        },
    },
    backoff::Backoff,
    clock::now,
    duties::{Pass, Place, Retry},
};

/// How often a running node compares what its hubs hold. Also the longest pause between two attempts.
const COMPARE_EVERY: Duration = Duration::from_secs(60);
const RETRY: Backoff = Backoff::new(Duration::from_secs(2), COMPARE_EVERY);
/// How often a home without hubs reviews its published claims. Any process can cache a status list that revokes one.
const REVIEW_EVERY: Duration = Duration::from_secs(15);
/// How long the first lease of a series is waited for.
const BEGINNING_MAX: Duration = Duration::from_secs(2);
/// The time that a hub is given to announce a lease that has become due.
const ANNOUNCING: Duration = Duration::from_millis(200);

/// How things stand after every hub was contacted.
#[derive(Clone, Debug, Default)]
pub(crate) struct Delivery {
    pub duties: Duties,
    troubles: BTreeMap<NodeId, String>,
}

impl Delivery {
    /// Which hubs have the current series.
    pub fn of_series(&self) -> Vec<HubReceipt> {
        let receipts = self.duties.series.iter().flat_map(|series| series.receipts(&self.duties.hubs));
        receipts.map(|receipt| self.explained(receipt)).collect()
    }

    /// Which hubs in use have the hide list, and show no more than the owner has chosen.
    pub fn of_visibility(&self) -> Vec<HubReceipt> {
        let Duties { hubs, series, withdrawal, without_hide_list, has_ended_claims, .. } = &self.duties;
        let receipt = |hub: &Membership| {
            let node = &hub.hub.node;
            let confirmed = !has_ended_claims
                && !without_hide_list.contains(node)
                && series.iter().all(|one| one.confirmed.contains(node) || !one.hubs.contains(node))
                && withdrawal.iter().all(|one| !one.is_open_at(node));
            self.explained(HubReceipt { confirmed, ..HubReceipt::of(hub, &[]) })
        };
        hubs.iter().filter(|hub| hub.is_used()).map(receipt).collect()
    }

    /// Which hubs have the tombstones.
    pub fn of_withdrawal(&self) -> Vec<HubReceipt> {
        let Some(withdrawal) = &self.duties.withdrawal else { return Vec::new() };
        self.duties
            .hubs
            .iter()
            .filter(|hub| withdrawal.concerns(&hub.hub.node))
            .map(|hub| self.explained(HubReceipt::of(hub, &withdrawal.confirmed)))
            .collect()
    }

    /// What went wrong at each hub that is in use, and not known to be `down`.
    fn problems(&self, down: &[NodeId]) -> Vec<Error> {
        let problem = |hub: &Membership| {
            let message = format!("hub {}: {}", hub.label(), self.troubles.get(&hub.hub.node)?);
            Some(Error::new(Exit::Network, message, "try again"))
        };
        self.duties
            .hubs
            .iter()
            .filter(|hub| hub.is_used() && !down.contains(&hub.hub.node))
            .filter_map(problem)
            .collect()
    }

    /// Whether every hub at which the owner could have pressed "Hide me" has answered. A new series would undo that.
    pub fn rules_out_hiding(&self) -> bool {
        let is_open = |hub: &Membership| hub.is_used() && hub.mail_confirmed && !hub.is_lost;
        !self.duties.hubs.iter().any(|hub| is_open(hub) && self.troubles.contains_key(&hub.hub.node))
    }

    /// Whether the hubs have just said that they announce the series. After its end, a "Hide me" cannot be ruled out.
    fn is_findable(&self) -> bool {
        let is_announced = |series: &SignedSeries| series.obstacle(&self.duties.hubs, now()).is_none();
        self.troubles.is_empty() && self.duties.series.as_ref().is_some_and(is_announced)
    }

    fn explained(&self, mut receipt: HubReceipt) -> HubReceipt {
        if !receipt.confirmed && receipt.trouble.is_none() {
            let trouble = self.troubles.iter().find(|(node, _)| node.to_string() == receipt.node);
            receipt.trouble = trouble.map(|(_, message)| message.clone());
        }
        receipt
    }
}

/// When a running node delivers the series next.
#[derive(Default)]
pub(crate) struct Depositing {
    retry: Retry,
    was_pending: bool,
}

#[knackmesh_macros::boxed]
impl Hubs<'_> {
    /// Signs the publication for the present hubs, deposits it, and withdraws the earlier one.
    pub(crate) async fn sign_anew(&self) -> Result<SignedAnew, Error> {
        let signed = self.client.call(SignAnew {}).await?;
        Ok(SignedAnew { hubs: self.deliver_series().await?.of_series(), ..signed })
    }

    /// The hubs that have not confirmed a withdrawal, and so may still announce the profile. Nobody is asked.
    #[doc(hidden)]
    pub async fn unconfirmed_withdrawal(&self) -> Result<Vec<HubReceipt>, Error> {
        let mut duties = self.client.call(GetDuties {}).await?;
        duties.withdrawal.take_if(|_| duties.series.is_some());
        let mut receipts = Delivery { duties, ..Delivery::default() }.of_withdrawal();
        receipts.retain(|receipt| !receipt.confirmed);
        Ok(receipts)
    }

    /// Brings every hub up to date. One that cannot be reached is noted in the result.
    pub(crate) async fn deliver_series(&self) -> Result<Delivery, Error> {
        let before = self.client.call(GetDuties {}).await?;
        if before.hubs.is_empty() && !before.has_ended_claims {
            return Ok(Delivery::default());
        }
        let delivery = self.contact_all(&before).await?;
        if delivery.duties.has_ended_claims && delivery.rules_out_hiding() {
            self.client.call(DropEndedClaims {}).await?;
            return self.contact_all(&self.client.call(GetDuties {}).await?).await;
        }
        let ceiling = |duties: &Duties| duties.withdrawal.as_ref().map(|withdrawal| withdrawal.ceiling);
        // One hub reported a "Hide me", which the others must learn.
        if ceiling(&delivery.duties) != ceiling(&before) {
            return self.contact_all(&delivery.duties).await;
        }
        Ok(delivery)
    }

    /// Takes the claims of revoked and expired credentials out of the publication now, as a running node does by itself.
    #[doc(hidden)]
    pub async fn drop_ended_claims(&self) -> Result<(), Error> {
        if !self.client.call(GetDuties {}).await?.has_ended_claims {
            return Ok(());
        }
        let temporary = if self.is_member().await? { self.node_for_a_while().await? } else { None };
        let delivered = self.deliver_series().await;
        if let Some(node) = temporary {
            node.stop().await?;
        }
        delivered.map(drop)
    }

    pub(crate) async fn sign_for_present_hubs(self) -> Result<(), Error> {
        let signed = self.client.call(SignAnew {}).await.map(drop);
        signed.inspect_err(
            |error| tracing::warn!(%error, "the publication was not signed for the present hubs"),
        )
    }

    /// Retries what hubs have not confirmed, and compares what they hold.
    pub(crate) async fn series_pass(self, pass: &mut Pass<'_>, state: &mut Depositing) -> Result<(), Error> {
        if !pass.repeats() {
            let down = self.client.contacts.down.get().cloned().unwrap_or_default();
            let delivery = self.deliver_series().await?;
            pass.problems.extend(delivery.problems(&down));
            if matches!(pass.place, Place::Phone(_))
                && delivery.duties.is_renewal_due
                && delivery.is_findable()
            {
                pass.problems.extend(self.client.publication().renew().await.err());
            }
            return Ok(());
        }
        let duties = self.client.call(GetDuties {}).await?;
        let is_new = !std::mem::replace(&mut state.was_pending, duties.is_pending()) && state.was_pending;
        if duties.is_unsaved {
            pass.again();
        }
        if duties.hubs.is_empty() && !duties.has_ended_claims {
            if duties.has_backed_claims {
                pass.again_in(REVIEW_EVERY);
            }
        } else if is_new || state.retry.is_due(pass) {
            let delivery = self.deliver_series().await;
            state.was_pending = delivery.as_ref().map_or(state.was_pending, |done| done.duties.is_pending());
            if !state.was_pending && delivery.is_ok_and(|done| done.troubles.is_empty()) {
                state.retry.restart_at(pass, Instant::now() + COMPARE_EVERY);
            } else {
                state.retry.back_off(pass, RETRY);
            }
        }
        Ok(())
    }

    async fn contact_all(&self, duties: &Duties) -> Result<Delivery, Error> {
        let mut contacts = Vec::new();
        for hub in &duties.hubs {
            contacts.push(self.contact_hub(hub, duties));
        }
        let outcomes = futures::future::join_all(contacts).await;
        let mut troubles = BTreeMap::new();
        for (hub, outcome) in duties.hubs.iter().zip(outcomes) {
            troubles.extend(outcome.err().map(|error| (hub.hub.node.clone(), error.message)));
        }
        Ok(Delivery { duties: self.client.call(GetDuties {}).await?, troubles })
    }

    async fn contact_hub(&self, hub: &Membership, duties: &Duties) -> Result<(), Error> {
        let (series, mut withdrawal) =
            (duties.series.as_ref(), duties.withdrawal.as_ref().filter(|own| own.concerns(&hub.hub.node)));
        let is_unconfirmed =
            withdrawal.is_some_and(|withdrawal| !withdrawal.confirmed.contains(&hub.hub.node));
        if let Some(urgent) = withdrawal.take_if(|_| is_unconfirmed && series.is_none()) {
            self.withdraw_at(hub, urgent).await?;
        }
        let mailbox = if hub.is_used() { Some(self.deposit_at(hub, series).await) } else { None };
        let is_away = matches!(&mailbox, Some(Err(e)) if e.code == Code::HUB_UNREACHABLE || e.code == Code::NODE_STOPPED || e.other_version().is_some());
        if !is_away {
            // Tombstones that came before the new lease would show the member as withdrawn in between.
            let wait = series.map(|series| series.begins.until(now()));
            if let Some(wait) = wait.filter(|wait| !wait.is_zero() && *wait <= BEGINNING_MAX) {
                tokio::time::sleep(wait + ANNOUNCING).await;
            }
            let is_lost =
                |own: &Withdrawal| matches!(&mailbox, Some(Ok(held)) if held.withdrawn < own.ceiling);
            if let Some(withdrawal) = withdrawal.filter(|own| is_unconfirmed || is_lost(own)) {
                self.withdraw_at(hub, withdrawal).await?;
            }
        }
        mailbox.transpose().map(drop)
    }

    /// Compares the hub's hide list and series with the current ones, and sends what the hub lacks: the list first.
    async fn deposit_at(&self, hub: &Membership, series: Option<&SignedSeries>) -> Result<Mailbox, Error> {
        let (node, status) = (&hub.hub.node, self.mailbox_after(hub, Action::Status).await);
        let may_resume = status.as_ref().err().is_none_or(|error| error.code == Code::HUB_NOT_MEMBER);
        let mailbox = if may_resume { self.resume(hub).await?.map_or(status, Ok) } else { status }?;
        let mailbox = match self.client.call(GetHideList { hub: node.clone() }).await? {
            Some(Cbor(list)) => {
                self.order(&hub.hub, &self.client.home()?.keys()?.view, Action::Hide(list)).await?;
                self.mailbox_after(hub, Action::Status).await?
            }
            None => mailbox,
        };
        if series.and_then(|series| series.first_at(node)).is_none_or(|first| first == mailbox.series) {
            return Ok(mailbox);
        }
        let Some(Cbor(deposit)) = self.client.call(GetDeposit { hub: node.clone() }).await? else {
            return Ok(mailbox);
        };
        self.mailbox_after(hub, deposit).await
    }

    /// Where the hub has lost the mailbox or the series, asks whether it knows that nobody ended them.
    async fn resume(&self, hub: &Membership) -> Result<Option<Mailbox>, Error> {
        let is_held =
            |one: &Membership| one.hub.node == hub.hub.node && (one.is_lost || one.observed.hold.is_some());
        if !self.client.call(ListMemberships {}).await?.iter().any(is_held) {
            return Ok(None);
        }
        let node = NodeId::of(&self.client.home()?.keys()?.node.public());
        let Ok(mailbox) = self.mailbox_after(hub, Action::Resume { node }).await else { return Ok(None) };
        self.client
            .call(ChangeMembership { hub: hub.hub.node.clone(), change: Change::Resumed })
            .await
            .map(|()| Some(mailbox))
    }

    async fn mailbox_after(&self, hub: &Membership, action: Action) -> Result<Mailbox, Error> {
        let view = self.client.home()?.keys()?.view;
        let Response::Mailbox(mailbox) = self.order(&hub.hub, &view, action).await? else {
            return Err(unexpected_answer());
        };
        self.client.call(NoteMailbox { hub: hub.hub.node.clone(), mailbox: mailbox.clone() }).await?;
        self.check_mail_address(hub, &mailbox.mail).await?;
        Ok(mailbox)
    }

    async fn withdraw_at(&self, hub: &Membership, withdrawal: &Withdrawal) -> Result<(), Error> {
        let (node, view) = (&hub.hub.node, self.client.home()?.keys()?.view);
        let tombstones = withdrawal.sign(&view);
        let first = tombstones.all()[0].id();
        let response = self.order(&hub.hub, &view, Action::Withdraw(tombstones)).await?;
        if !matches!(&response, Response::Withdrawn(word) if word.body().tombstone == first && NodeId::of(&word.body().node) == *node)
        {
            return Err(unexpected_answer());
        }
        self.client.call(NoteWithdrawn { hub: node.clone(), ceiling: withdrawal.ceiling }).await
    }
}

fn unexpected_answer() -> Error {
    Error::new(Exit::Refused, "the hub's answer is no confirmation", "tell the hub's operator")
}
