//! An employee's consents to live staff maps, and their delivery.

use std::{collections::BTreeSet, time::Duration};

use knackmesh_protocol::{
    hub::{HubAddress, request::Action},
    id::{Id, NodeId},
    staff_map::{Invitation, Receipt, StaffConsent},
    time::Timestamp,
    wire,
    workforce::pseudonym,
};
use tracing::debug;

use super::Workforce;
use crate::{
    api::{
        Code, Error,
        hub::ListMemberships,
        staff_map::{Countable, Participation},
        workforce::{
            EndStaffConsent, GetCountable, GiveStaffConsent, HasStaffConsents, ListStaffConsents,
            NoteStaffReceipt, RefreshStaffConsents,
        },
    },
    clock::now,
    duties::Pass,
    hub::outbox::NodeRequest,
    inconsistent,
};

/// A certificate can be revoked, and a hub restored, without a change of the store.
const RECHECK: Duration = Duration::from_secs(6 * 3600);
const WAITING: Duration = Duration::from_secs(60);

/// What hubs were found to have in one period of [`RECHECK`].
#[derive(Default)]
pub(crate) struct Delivered {
    period: u64,
    requests: BTreeSet<Id>,
    reminders: Option<Id>,
}

#[doc(hidden)]
#[knackmesh_macros::boxed]
impl Workforce<'_> {
    /// What the owner can have counted by the sender of a link.
    pub async fn countable(&self, link: &str) -> Result<Countable, Error> {
        self.client.wallet().fetch_collected_statuses().await?;
        self.client.call(GetCountable { code: link.to_owned() }).await
    }

    pub(crate) async fn renew_staff_consent(&self, employer: &str) -> Result<Timestamp, Error> {
        let all = self.client.call(ListStaffConsents {}).await?;
        let one =
            all.into_iter().find(|one| one.employer.to_string() == employer).ok_or_else(inconsistent)?;
        self.client.call(GiveStaffConsent { code: one.code.clone(), selection: one.selection }).await
    }

    /// Ends all consents before an erasure. It fails unless a hub has each withdrawal.
    pub(crate) async fn withdraw_from_staff_maps(&self) -> Result<(), Error> {
        if self.client.call(HasStaffConsents {}).await? {
            self.client.call(EndStaffConsent { employer: None }).await?;
            for (one, request) in self.client.call(RefreshStaffConsents {}).await? {
                if one.receipt != Some(Receipt::Recorded) {
                    self.tell_employer(&one, request.0).await?;
                }
            }
        }
        Ok(())
    }

    pub(crate) async fn staff_consents_pass(
        self,
        pass: &mut Pass<'_>,
        state: &mut Delivered,
    ) -> Result<(), Error> {
        if self.client.call(HasStaffConsents {}).await? {
            self.deliver_consents(pass, state).await
        } else {
            Ok(())
        }
    }

    /// A hub that has no answer to a request gets it again, which repairs a restore of the hub or of the employer.
    pub(crate) async fn deliver_consents(
        &self,
        pass: &mut Pass<'_>,
        state: &mut Delivered,
    ) -> Result<(), Error> {
        pass.again_in(RECHECK);
        let (period, mut ends) = (now().unix_ms() / 1000 / RECHECK.as_secs(), BTreeSet::new());
        if period != state.period {
            *state = Delivered { period, ..Delivered::default() };
        }
        for (mut one, request) in self.client.call(RefreshStaffConsents {}).await? {
            let id = Id::of(&request.0);
            if one.receipt.is_none() || !state.requests.contains(&id) {
                match self.tell_employer(&one, request.0).await {
                    Ok(None) => pass.again_in(WAITING),
                    Ok(receipt) => {
                        one.receipt = receipt;
                        state.requests.insert(id);
                    }
                    Err(error) => pass.problems.push(error),
                }
            }
            ends.extend(one.is_active().then_some(one.until));
        }
        let ordered = self.order_reminders(Vec::from_iter(ends), state).await;
        pass.problems.extend(ordered.err());
        Ok(())
    }

    /// The employer's answer; `None` while the request waits at its hub.
    async fn tell_employer(&self, one: &Participation, bytes: Vec<u8>) -> Result<Option<Receipt>, Error> {
        let (Invitation { key, node, hub, .. }, _) = Invitation::read(&one.code).ok_or_else(inconsistent)?;
        let from = pseudonym(&self.client.home()?.keys()?.root, key, &key.did());
        let (id, hubs) = (Id::of(&bytes), vec![HubAddress::of(NodeId::of(&hub))]);
        let request = NodeRequest::new(NodeId::of(&node), hubs, from, Id::of(b"staff"), bytes);
        let request = NodeRequest { is_quiet: true, is_anonymous: true, ..request };
        let is_final = |receipt: &Receipt| *receipt != Receipt::Unavailable;
        let receipt = match self.client.hub().ask_node::<StaffConsent>(&request, is_final, async {}).await {
            // The employer has left its hub.
            Err(error) if error.code == Code::HUB_NOT_MEMBER => Some(Receipt::Refused),
            answer => answer?.filter(is_final),
        };
        if let Some(receipt) = receipt {
            self.client.call(NoteStaffReceipt { request: id, receipt }).await?;
        }
        Ok(receipt)
    }

    /// A hub drops its reminders with an address, so a new address gets them again.
    async fn order_reminders(&self, ends: Vec<Timestamp>, state: &mut Delivered) -> Result<(), Error> {
        let mut own = self.client.call(ListMemberships {}).await?;
        own.retain(|one| one.is_used() && !one.is_lost);
        let digest = Some(Id::of(&wire::encode(&(
            &ends,
            Vec::from_iter(own.iter().map(|one| (&one.hub.node, &one.mail, one.mail_confirmed))),
        ))));
        if state.reminders == digest {
            return Ok(());
        }
        for one in &own {
            match self.client.hub().order_as_member(&one.hub, Action::Remind(ends.clone())).await {
                Err(error) if error.code == Code::HUB_NOT_MEMBER => {
                    debug!(%error, "a hub sends no reminder of a consent's end");
                }
                answer => drop(answer?),
            }
        }
        state.reminders = digest;
        Ok(())
    }
}
