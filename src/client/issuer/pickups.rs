//! Issuing to names and e-mail addresses: each certificate waits as a pickup until its code is used.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{id::Id, limits::ISSUE_AT_ONCE_MAX};

use super::{Issuer, WalletLinks, awards::register::Register, badge::awarded, collection::addresses_at};
use crate::{
    admin::InviteReport,
    api::{
        Code, Error, Exit, Registered, Standing,
        admin::GetCondition,
        hub::{ListAllJoinedHubs, ListMemberships},
        issuer::{
            AddCheckLinks, CheckPickups, CorrectName, GetStatusUrl, ListPickups, MarkResults, RecordResults,
            RevokePickup,
            pickup::{
                Certificate, CreatePickups, GetPickups, Pickup, PickupFilter, PickupPage, PickupRow,
                Prepared, ResendPickup, Verdict,
            },
        },
        jobs::enrolments::{NewResult, ResultReceipt},
    },
    inconsistent,
    network::{Audience, audience},
    wallet_settings::WalletSettings,
};

/// Certificates that were checked. Next: [`Issuer::create_pickups`].
#[derive(Clone, Debug)]
pub struct PickupPlan {
    certificates: Vec<Certificate>,
    checked: Vec<Result<Prepared, Error>>,
    award_revoked: bool,
}

impl PickupPlan {
    /// What becomes of each certificate, or what is wrong with it, in their order.
    pub fn checked(&self) -> &[Result<Prepared, Error>] {
        &self.checked
    }

    /// How many have this verdict.
    pub fn count(&self, verdict: Verdict) -> usize {
        self.checked.iter().flatten().filter(|one| one.verdict == verdict).count()
    }
}

#[knackmesh_macros::boxed]
impl Issuer<'_> {
    /// Checks certificates, and creates nothing. With `award_revoked`, people whose earlier one was revoked get a new one.
    ///
    /// # Errors
    /// When the home cannot be asked. Faults of single certificates are in the plan.
    pub async fn check_pickups(
        &self,
        mut certificates: Vec<Certificate>,
        award_revoked: bool,
    ) -> Result<PickupPlan, Error> {
        self.client.shares().confirm_site().await?;
        for one in &mut certificates {
            let achievement = Some(one.achievement.as_str()).filter(|name| !name.is_empty());
            let (skills, level) = awarded(&one.skills, achievement, one.level, self.client)?;
            (one.skills, one.level) = (skills, Some(level));
        }
        let (register, mut seen, mut checked) = (Register::read(*self).await?, BTreeSet::new(), Vec::new());
        // For each name, whether it was listed without an address.
        let mut names = BTreeMap::new();
        for some in certificates.chunks(ISSUE_AT_ONCE_MAX) {
            for one in self.client.call(CheckPickups { certificates: some.to_vec(), award_revoked }).await? {
                let asked = certificates.get(checked.len()).ok_or_else(inconsistent)?;
                checked.push(one.and_then(|(mut prepared, has_pickups)| {
                    let row = &prepared.pickup.row;
                    let (award, has_none) =
                        ((&asked.batch, &asked.achievement, &asked.skills), row.email.is_empty());
                    let namesake = names.insert((row.name.to_lowercase(), award), has_none);
                    let is_namesake = namesake.is_some_and(|had_none| had_none || has_none);
                    if is_namesake || (!has_none && !seen.insert((row.email.clone(), award))) {
                        let (person, hint) = match is_namesake {
                            true => (&row.name, "give each person their own address, or names that differ"),
                            false => (&row.email, "give each person their own address, or leave it empty for a printed certificate"),
                        };
                        let message = format!("{person} is listed twice for this certificate");
                        return Err(Error::new(Exit::Usage, message, hint)
                        .with_code(Code::PICKUP_DUPLICATE));
                    }
                    if !has_pickups {
                        prepared.verdict = by_register(&register, row, award_revoked);
                    }
                    Ok(prepared)
                }));
            }
        }
        Ok(PickupPlan { certificates, checked, award_revoked })
    }

    /// Creates the pickups of a plan, and returns a result for each certificate. Repeating it creates no second one.
    ///
    /// # Errors
    /// The first fault of the plan, or [`Code::PICKUP_NO_ADDRESS`] unless the node runs or the home has a wallet server; then nothing is created.
    pub async fn create_pickups(&self, plan: &PickupPlan) -> Result<Vec<Prepared>, Error> {
        let mut all = plan.checked.iter().cloned().collect::<Result<Vec<_>, _>>()?;
        let addresses = self.code_addresses().await?;
        let is_due = |at: &usize| matches!(all[*at].verdict, Verdict::New | Verdict::Existing);
        let due: Vec<usize> = (0..all.len()).filter(is_due).collect();
        for some in due.chunks(ISSUE_AT_ONCE_MAX) {
            let create = CreatePickups {
                certificates: some.iter().map(|at| plan.certificates[*at].clone()).collect(),
                award_revoked: plan.award_revoked,
                addresses: addresses.clone(),
            };
            for (at, prepared) in some.iter().zip(self.client.call(create).await?) {
                all[*at] = prepared;
            }
        }
        self.client.shares().deliver().await;
        for some in due
            .chunks(ISSUE_AT_ONCE_MAX)
            .filter(|some| some.iter().any(|at| all[*at].pickup.row.check.is_some()))
            .collect::<Vec<_>>()
        {
            let numbers = some.iter().map(|at| all[*at].pickup.row.number).collect();
            for (at, pickup) in
                some.iter().zip(self.client.call(GetPickups { numbers, addresses: addresses.clone() }).await?)
            {
                all[*at].pickup = pickup;
            }
        }
        Ok(all)
    }

    /// Creates one pickup, or returns the one that the person has for this certificate.
    ///
    /// # Errors
    /// As [`Issuer::create_pickups`], and when an earlier badge of the person rules it out.
    pub async fn create_pickup(&self, certificate: Certificate) -> Result<Pickup, Error> {
        let plan = self.check_pickups(vec![certificate], false).await?;
        self.create_pickups(&plan).await?.pop().ok_or_else(inconsistent)?.granted()
    }

    /// One page of pickups, newest first.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn pickups(&self, filter: &PickupFilter) -> Result<PickupPage, Error> {
        self.client.call(ListPickups { filter: filter.clone() }).await
    }

    /// A pickup with its code, which names the node's current addresses. One from before the home had a site or a hub gets its
    /// check link now.
    ///
    /// # Errors
    /// [`Code::PICKUP_NOT_FOUND`]; [`Code::PICKUP_NO_ADDRESS`] when it waits and the node does not run.
    pub async fn pickup(&self, number: u64) -> Result<Pickup, Error> {
        let row = self.pickup_row(number).await?;
        self.with_codes(&[row]).await?.pop().ok_or_else(inconsistent)
    }

    /// Makes a new code, which voids the old one. `email` corrects the address, or if empty removes it; `valid_for_ms` defaults to 30 days.
    ///
    /// # Errors
    /// As [`Issuer::pickup`]; [`Code::PICKUP_CLOSED`] once it is collected or revoked; [`Code::SHARE_BARRED`].
    pub async fn resend_pickup(
        &self,
        number: u64,
        email: Option<String>,
        valid_for_ms: Option<u64>,
    ) -> Result<Pickup, Error> {
        let addresses = self.code_addresses().await?;
        if email.is_some() {
            // Another address gets a new link, unless its recipient or a hub's operator has switched the old one off.
            self.client.shares().synchronise().await;
        }
        self.client.call(ResendPickup { number, email, code_valid_for_ms: valid_for_ms, addresses }).await?;
        self.pickup(number).await
    }

    /// Corrects the recipient's name. The code, the check link and a collected credential stay valid; the document that was
    /// behind the link is revoked. At a hub that cannot replace it, the pickup gets a new link.
    ///
    /// # Errors
    /// [`Code::PICKUP_NOT_FOUND`], [`Code::PICKUP_NAME`]; [`Code::PICKUP_CLOSED`] once it is revoked.
    pub async fn correct_name(&self, number: u64, name: &str) -> Result<PickupRow, Error> {
        self.client.call(CorrectName { number, name: name.to_owned() }).await?;
        self.client.shares().deliver().await;
        self.pickup_row(number).await
    }

    /// Gives a pickup a new check link in place of one that its recipient has ended. Do that only when they ask for it.
    ///
    /// # Errors
    /// As [`Issuer::pickup`]; [`Code::SHARE_BARRED`] if a hub's operator has ended it.
    pub async fn renew_check_link(&self, number: u64) -> Result<Pickup, Error> {
        self.client.shares().confirm_site().await?;
        self.client.shares().synchronise().await;
        self.client.call(AddCheckLinks { numbers: vec![number], renew: true }).await?;
        self.pickup(number).await
    }

    /// Voids the code, and revokes the credential if it was collected. If [`PickupRow::standing`] is then
    /// [`Standing::NoStatus`], only its check link shows that.
    ///
    /// # Errors
    /// [`Code::PICKUP_NOT_FOUND`]; [`Code::NO_STATUS`] if it was collected without a status and has no check link.
    pub async fn revoke_pickup(&self, number: u64, reason: Option<String>) -> Result<PickupRow, Error> {
        if !self.pickup_row(number).await?.is_revocable() {
            let message = "it was collected without a status, so it would stay valid for everybody else";
            let hint =
                "join a hub, or set up revocation, before you issue; ask its holder to delete this one";
            return Err(Error::new(Exit::Refused, message, hint).with_code(Code::NO_STATUS));
        }
        let row = self.client.call(RevokePickup { number, reason }).await?;
        self.client.shares().deliver().await;
        Ok(row)
    }

    /// Revokes a pickup, ends its check link, and deletes the person's name, address and credential.
    ///
    /// # Errors
    /// [`Code::PICKUP_NOT_FOUND`].
    pub async fn erase_pickup(&self, number: u64) -> Result<PickupRow, Error> {
        let row = self.client.call(crate::api::issuer::ErasePickup { number }).await?;
        self.client.shares().deliver().await;
        Ok(row)
    }

    #[doc(hidden)]
    pub async fn pickup_row(&self, number: u64) -> Result<PickupRow, Error> {
        let mut found = self.client.call(GetPickups { numbers: vec![number], addresses: Vec::new() }).await?;
        Ok(found.pop().ok_or_else(inconsistent)?.row)
    }

    /// Whether others learn of its revocation without an export: it has a check link, and no list on another website.
    #[doc(hidden)]
    pub async fn is_status_served(&self, row: &PickupRow) -> Result<bool, Error> {
        let (true, Some(id)) = (row.check.is_some(), &row.credential) else { return Ok(row.check.is_some()) };
        match self.client.call(GetStatusUrl { id: id.clone() }).await? {
            Some(url) => self.client.shares().serves_list(&url).await,
            None => Ok(false),
        }
    }

    /// The links of a waiting pickup, if the home has a wallet server.
    #[doc(hidden)]
    pub async fn wallet_links(&self, number: u64) -> Result<Option<WalletLinks>, Error> {
        let mut found = self.client.call(GetPickups { numbers: vec![number], addresses: Vec::new() }).await?;
        Ok(found.pop().ok_or_else(inconsistent)?.wallet)
    }

    /// Every pickup that matches, oldest first.
    #[doc(hidden)]
    pub async fn all_pickups(&self, filter: &PickupFilter) -> Result<Vec<PickupRow>, Error> {
        let mut rows = Vec::new();
        loop {
            let page =
                self.pickups(&PickupFilter { skip: rows.len() as u64, most: None, ..filter.clone() }).await?;
            let is_last = page.rows.is_empty() || (rows.len() + page.rows.len()) as u64 >= page.total;
            rows.extend(page.rows);
            if is_last {
                rows.reverse();
                return Ok(rows);
            }
        }
    }

    #[doc(hidden)]
    pub async fn with_codes(&self, rows: &[PickupRow]) -> Result<Vec<Pickup>, Error> {
        let addresses = match rows.iter().any(PickupRow::has_code) {
            true => self.code_addresses().await?,
            false => Vec::new(),
        };
        let unlinked: Vec<u64> =
            rows.iter().filter(|row| row.check.is_none()).map(|row| row.number).collect();
        if !unlinked.is_empty() && self.client.shares().site().await?.is_some() {
            for some in unlinked.chunks(ISSUE_AT_ONCE_MAX) {
                self.client.call(AddCheckLinks { numbers: some.to_vec(), renew: false }).await?;
            }
        }
        self.client.shares().deliver().await;
        let mut pickups = Vec::new();
        for some in rows.chunks(ISSUE_AT_ONCE_MAX) {
            let numbers = some.iter().map(|row| row.number).collect();
            pickups.extend(self.client.call(GetPickups { numbers, addresses: addresses.clone() }).await?);
        }
        Ok(pickups)
    }

    /// Records the result of enrolled students. Those who passed get a pickup, whose numbers are returned.
    #[doc(hidden)]
    pub async fn mark_results(&self, students: &[Id], passed: bool) -> Result<Vec<u64>, Error> {
        self.client.shares().confirm_site().await?;
        let mut pickups = Vec::new();
        for some in students.chunks(ISSUE_AT_ONCE_MAX) {
            pickups.extend(self.client.call(MarkResults { students: some.to_vec(), passed }).await?);
        }
        self.client.shares().deliver().await;
        Ok(pickups)
    }

    /// The same with a result for each enrolment, and a receipt for each. Repeating it changes nothing.
    #[doc(hidden)]
    pub async fn record_results(&self, results: &[NewResult]) -> Result<Vec<ResultReceipt>, Error> {
        self.client.shares().confirm_site().await?;
        let mut receipts = Vec::new();
        for some in results.chunks(ISSUE_AT_ONCE_MAX) {
            receipts.extend(self.client.call(RecordResults(some.to_vec())).await?);
        }
        self.client.shares().deliver().await;
        Ok(receipts)
    }

    /// The addresses that codes name. Without a node there are no codes, which a home with a wallet server can do without.
    async fn code_addresses(&self) -> Result<Vec<String>, Error> {
        match self.pickup_reach().await {
            Ok(reach) => Ok(reach.addresses),
            Err(e)
                if e.code == Code::PICKUP_NO_ADDRESS
                    && WalletSettings::load(self.client.home()?)?.is_some() =>
            {
                Ok(Vec::new())
            }
            Err(e) => Err(e),
        }
    }

    /// The addresses that codes name, and for whom they work. A member's and a workspace's lead through its hub.
    #[doc(hidden)]
    pub async fn pickup_reach(&self) -> Result<InviteReport, Error> {
        let mut hubs = self.client.call(ListMemberships {}).await?;
        hubs.retain(|one| one.is_used() && !one.hub.addresses.is_empty());
        let mut joined = self.client.call(ListAllJoinedHubs {}).await?;
        let host = self.client.home()?.host().map(|host| host.keys()).transpose()?;
        joined.retain(|one| host.as_ref().is_some_and(|host| one.hub.node.key() == Some(host.node.public())));
        if let Some(hub) = hubs.first().map(|one| &one.hub).or(joined.first().map(|one| &one.hub)) {
            let widest = hub.addresses.iter().filter_map(|address| audience(address)).max();
            return Ok(InviteReport::at(widest.unwrap_or(Audience::Internet), addresses_at(hub)));
        }
        let network = self.client.call(GetCondition {}).await?.network;
        network.as_ref().and_then(InviteReport::of).ok_or_else(|| {
            let message = "a collection code names your node's address, and no node with an address runs";
            Error::new(
                Exit::Network,
                message,
                "start it with `knack up`, and keep it running while people collect",
            )
            .with_code(Code::PICKUP_NO_ADDRESS)
        })
    }
}

/// What a badge that the person got without a pickup means for a new one.
fn by_register(register: &Register, row: &PickupRow, award_revoked: bool) -> Verdict {
    let batch = Some(row.batch.clone()).filter(|batch| !batch.is_empty());
    let person = Registered { batch, name: Some(row.name.clone()), email: Some(row.email.clone()) };
    match register.latest(None, &person, &row.achievement).map(|earlier| earlier.standing) {
        None => Verdict::New,
        Some(Standing::Revoked) if award_revoked => Verdict::New,
        Some(Standing::Revoked) => Verdict::Revoked,
        Some(Standing::Suspended) => Verdict::Suspended,
        Some(Standing::Good | Standing::NoStatus) => Verdict::Held,
    }
}
