//! Erasing a home or a profile: hide, ask every recipient, close the mailboxes, delete.
//!
//! Each step before the deletion can be repeated, so nothing records how far an erasure came, except that a hub is owed it.

use std::{collections::BTreeSet, time::Duration};

use futures::future::join_all;
use tokio::time::{Instant, sleep, timeout};
use tracing::debug;

use super::{Erase, ErasePlan, EraseReport, Privacy, Recipient, Step, Unconfirmed};
use crate::{
    Client,
    admin::reserve,
    api::{
        Code, Error, Exit,
        hub::{
            ChangeMembership, ListMemberships,
            membership::{Change, Membership},
        },
        inquiry::{ListErasuresAtHub, delivery::Delivery},
        jobs::{ListEnrolments, applications::ApplicationState, enrolments::EnrolmentState},
        privacy::{Custodian, Custody, ListRecipients},
        publication::{ListDeletions, MayBeListed},
    },
    association::CheckState,
    home::{Config, Home},
    hub_settings::HubSettings,
    node::Running,
};

/// How long a node without a hub waits for a peer that could take its withdrawal.
const CONNECTING: Duration = Duration::from_secs(5);
/// How long erasure requests get to reach a hub, however briefly their confirmations are waited for.
const HANDING_OVER: Duration = Duration::from_secs(20);
const POLL: Duration = Duration::from_millis(250);
const WAIT_MAX: Duration = Duration::from_secs(24 * 3600);

/// A profile that is being erased.
struct ProfileErasure {
    name: String,
    client: Client,
    /// The node that was started for it, since none ran.
    node: Option<Running>,
    /// The custodians that can be reached, and have not confirmed.
    custodians: Vec<Custodian>,
    /// The employers who have only her summary. Anybody can write to her, so none of them may hold up her erasure.
    senders: Vec<Custodian>,
    report: EraseReport,
}

#[knackmesh_macros::boxed]
impl Privacy<'_> {
    /// What [`Privacy::erase`] would affect. A restored home first looks for its lost profiles.
    ///
    /// # Errors
    /// When a profile cannot be read.
    pub async fn erase_plan(&self) -> Result<ErasePlan, Error> {
        self.client.profiles().try_to_recover().await;
        let main = self.client.home()?.main();
        let mut plan = ErasePlan { runs_hub: HubSettings::path(&main).exists(), ..ErasePlan::default() };
        let mut credentials = BTreeSet::new();
        for home in main.profiles()? {
            let client = self.client.profiles().switch_to(&home).await?;
            plan.profiles.push(home.profile_file().name);
            plan.issued += client.admin().status().await?.issued;
            plan.recipients.extend(client.call(ListRecipients {}).await?);
            let (custodians, incomplete) = client.privacy().all_custodians().await?;
            plan.incomplete_hubs.extend(incomplete.iter().map(Membership::label));
            for one in custodians {
                match one.custody {
                    Custody::Summary | Custody::Reason | Custody::Enrolment => {
                        plan.recipients.push(one.recipient)
                    }
                    Custody::Register => plan.issuers.push(one.recipient),
                }
            }
            credentials.extend(client.wallet().credentials().await?.into_iter().map(|row| row.checks.id));
        }
        let mut named = BTreeSet::new();
        plan.recipients.retain(|one| named.insert((one.to.clone(), one.reachable)));
        name_once(&mut plan.issuers, &mut plan.incomplete_hubs);
        Ok(ErasePlan { credentials: credentials.len(), ..plan })
    }

    /// Withdraws every profile and posting, asks every recipient, school and issuer to delete, ends the links of portfolios
    /// and certificates, and closes the mailboxes.
    /// Then it stops the nodes, and deletes keys and files. After a kill, calling it again finishes it.
    ///
    /// While anything is unconfirmed it deletes nothing, unless forced: without the keys no request can be repeated.
    ///
    /// # Errors
    /// [`Code::HOME_HAS_DEPENDANTS`], or when the files cannot be deleted.
    pub async fn erase(&self, erase: Erase) -> Result<EraseReport, Error> {
        let main = self.client.home()?.main();
        if !main.is_erased() {
            Privacy::check_erasable(&main, erase.force)?;
            if erase.force {
                self.client.profiles().try_to_recover().await;
            } else {
                self.erase_plan().await?.refuse_dependants()?;
            }
        }
        self.erase_homes(&main.profiles()?, &erase).await
    }

    /// A folder that is no home is never touched, and a home with a damaged key only by force.
    #[doc(hidden)]
    pub fn check_erasable(home: &Home, is_forced: bool) -> Result<(), Error> {
        if is_forced && home.is_kept() { Ok(()) } else { Ok(home.keys().map(drop)?) }
    }

    /// Erases the first of `homes`, which holds the others.
    #[doc(hidden)]
    pub async fn erase_homes(&self, homes: &[Home], erase: &Erase) -> Result<EraseReport, Error> {
        let mut report = EraseReport::default();
        if !homes[0].is_erased() {
            report = self.withdraw_and_close(homes, erase).await?;
            if !erase.force && !report.unconfirmed.is_empty() {
                return Ok(report);
            }
        }
        self.client.release().await;
        // A caller that gives up must not leave a home that is neither usable nor deleted.
        let left = tokio::spawn(delete(homes[0].clone())).await;
        let left =
            left.map_err(|e| Error::new(Exit::Failed, e.to_string(), "run `knack node erase` again"))??;
        Ok(EraseReport { erased: true, left, ..report })
    }

    async fn withdraw_and_close(&self, homes: &[Home], erase: &Erase) -> Result<EraseReport, Error> {
        let (mut all, has_survivors) = (Vec::new(), matches!(homes, [home] if home.is_profile()));
        // One after the other, so that no two profiles sign in the same instant.
        for home in homes {
            let (name, client) = (home.profile_file().name, self.client.profiles().switch_to(home).await?);
            let mut one = ProfileErasure {
                name,
                client,
                node: None,
                custodians: Vec::new(),
                senders: Vec::new(),
                report: EraseReport::default(),
            };
            let begun = one.begin(has_survivors).await;
            one.note_failure(begun);
            all.push(one);
        }
        let end = Instant::now() + Duration::from_millis(erase.wait_ms).min(WAIT_MAX);
        join_all(all.iter_mut().map(async |one| {
            let waited = one.await_confirmations(end).await;
            one.note_failure(waited);
        }))
        .await;
        // Confirmations arrive in the mailboxes.
        let may_close = erase.force || all.iter().all(|one| one.report.unconfirmed.is_empty());
        let mut report = EraseReport::default();
        for mut one in all {
            if may_close {
                let _ = timeout(HANDING_OVER, one.ask_to_forget(&one.senders)).await;
                let open = one
                    .client
                    .hub()
                    .close_mailboxes(has_survivors)
                    .await
                    .map(|open| one.note_all(Step::Mailbox, open));
                one.note_failure(open);
            }
            let owed = one.note_owed_erasures(may_close).await;
            one.note_failure(owed);
            if let Some(node) = one.node.take() {
                one.note_failure(node.stop().await.map_err(Error::from));
            }
            one.client.release().await;
            report.unconfirmed.append(&mut one.report.unconfirmed);
            report.contact_yourself.append(&mut one.report.contact_yourself);
            report.issuers.append(&mut one.report.issuers);
            report.incomplete_hubs.append(&mut one.report.incomplete_hubs);
            report.unrecorded_since = report.unrecorded_since.or(one.report.unrecorded_since);
        }
        name_once(&mut report.issuers, &mut report.incomplete_hubs);
        Ok(report)
    }
}

/// An issuer counts as reachable if any of its certificates leads there.
fn name_once(issuers: &mut Vec<Recipient>, hubs: &mut Vec<String>) {
    hubs.sort();
    hubs.dedup();
    issuers.sort_by_key(|one| (one.to.clone(), !one.reachable));
    issuers.dedup_by(|later, first| later.to == first.to);
}

impl ProfileErasure {
    fn unconfirmed(&self, step: Step, name: String) -> Unconfirmed {
        Unconfirmed { profile: self.name.clone(), step, name, contact: String::new() }
    }

    fn note_all(&mut self, step: Step, names: impl IntoIterator<Item = String>) {
        for name in names {
            let one = self.unconfirmed(step, name);
            if !self.report.unconfirmed.contains(&one) {
                self.report.unconfirmed.push(one);
            }
        }
    }

    fn note_failure(&mut self, result: Result<(), Error>) {
        self.note_all(Step::Failed, result.err().map(|error| error.message));
    }

    /// Signs and sends everything. Where other profiles stay, those that a request affects record it.
    async fn begin(&mut self, has_survivors: bool) -> Result<(), Error> {
        let client = self.client.clone();
        if let Some(node) = client.open_node().await? {
            let home = client.home()?;
            let config = Config { listen: Vec::new(), ..home.config()? };
            self.node = Some(Client::run_node(home, node, &config).await?);
        }
        for row in client.jobs().applications().await? {
            if row.state != ApplicationState::Waiting {
                continue;
            }
            match client.jobs().cancel_application(row.posting).await {
                Ok(row) if row.at_hub => self.note_all(Step::Application, [row.title]),
                // Otherwise it has turned out to be a conversation, which is erased as one.
                Err(error) if error.code != Code::APPLICATION_NOT_WAITING => return Err(error),
                _ => {}
            }
        }
        let postings = client.jobs().own_postings().await?;
        let is_member = client.hub().is_member().await?;
        let is_listed = client.call(MayBeListed {}).await?
            || client.admin().status().await?.published_elsewhere_until.is_some();
        let end = Instant::now() + CONNECTING;
        let needs_peer = !is_member && (is_listed || !postings.is_empty());
        while needs_peer && client.admin().status().await?.peers == 0 && Instant::now() < end {
            sleep(POLL).await;
        }
        // Nobody would hear a withdrawal, and the next attempt would not know that.
        if client.hub().gateways().await?.is_empty() && client.admin().status().await?.peers == 0 {
            self.note_all(Step::Posting, postings.into_iter().map(|posting| posting.title));
        } else {
            for posting in postings {
                client.jobs().withdraw_posting(posting.key).await?;
            }
        }
        if is_member || is_listed {
            match client.publication().withdraw().await {
                Ok(done) if done.acknowledged == 0 || done.refused > 0 => {
                    self.note_all(Step::Network, [String::new()])
                }
                Err(error) if error.code != Code::WITHDRAWAL_UNCONFIRMED => return Err(error),
                _ => {}
            }
        }
        let requested = match has_survivors {
            true => client.publication().request_erasure(None).await,
            false => client.publication().request_own_erasure(None).await,
        };
        self.report.unrecorded_since = requested?.unrecorded_since;
        for portfolio in client.shares().portfolios().await? {
            client.shares().end_portfolio(&portfolio.id).await?;
        }
        self.report.contact_yourself = client.call(ListRecipients {}).await?;
        self.report.contact_yourself.retain(|one| !one.reachable);
        self.list_custodians(has_survivors).await?;
        client.workforce().withdraw_from_staff_maps().await?;
        let associations = client.associations();
        for (check, state) in associations.checks().await? {
            if state == CheckState::Waiting {
                associations.withdraw_check(check.id).await?;
            }
        }
        Ok(())
    }

    /// Issuers know her by the DID that all profiles share, so they are asked only when none stays.
    async fn list_custodians(&mut self, has_survivors: bool) -> Result<(), Error> {
        let (mut all, incomplete) = self.client.privacy().all_custodians().await?;
        for one in incomplete.iter().filter(|_| !has_survivors) {
            self.client
                .call(ChangeMembership { hub: one.hub.node.clone(), change: Change::ErasureDue(true) })
                .await?;
            self.report.incomplete_hubs.push(one.label());
        }
        all.retain(|one| !(has_survivors && one.custody.is_by_did()));
        let issuers = all.iter().filter(|one| one.custody == Custody::Register);
        self.report.issuers = issuers.map(|one| one.recipient.clone()).collect();
        all.retain(|one| one.source.is_some());
        (self.senders, self.custodians) = all.into_iter().partition(|one| one.custody == Custody::Summary);
        for one in self.client.call(ListEnrolments {}).await? {
            // One that has not arrived yet could overtake the request.
            if one.state == EnrolmentState::Sent || (has_survivors && one.state.is_open()) {
                self.client.jobs().end_enrolment(one.request.course).await?;
            }
        }
        Ok(())
    }

    /// Notes the hubs that have issuers to ask, and do not know it. Closing the mailboxes has tried to tell them.
    async fn note_owed_erasures(&mut self, has_closed: bool) -> Result<(), Error> {
        if !has_closed && let Err(error) = self.client.hub().pass_erasures_on().await {
            debug!(%error, "a hub is told of an erasure later");
        }
        let all = self.client.call(ListMemberships {}).await?;
        self.note_all(Step::Issuers, all.iter().filter(|one| one.is_erasure_due).map(Membership::label));
        Ok(())
    }

    /// Asks the custodians, and returns those that have not confirmed.
    async fn ask_custodians(&mut self) -> Vec<Unconfirmed> {
        let confirmed = self.ask_to_forget(&self.custodians).await;
        let mut confirmed = confirmed.into_iter();
        self.custodians.retain(|_| confirmed.next() != Some(true));
        let open = self.custodians.iter();
        open.map(|one| self.unconfirmed(Step::Deletion, one.recipient.label().to_owned())).collect()
    }

    async fn ask_to_forget(&self, all: &[Custodian]) -> Vec<bool> {
        let privacy = self.client.privacy();
        let asked = Vec::from_iter(all.iter().map(|one| privacy.ask_to_forget(one)));
        join_all(asked).await
    }

    async fn await_confirmations(&mut self, end: Instant) -> Result<(), Error> {
        let handed_over = Instant::now() + HANDING_OVER;
        loop {
            self.client.hub().fetch_soon().await;
            let unanswered = self.ask_custodians().await;
            let mut open = [self.open_steps().await?, unanswered].concat();
            let is_hub_up = open.iter().all(|one| one.step != Step::Withdrawal);
            let is_sending = is_hub_up && Instant::now() < handed_over && self.has_queued_requests().await?;
            if open.is_empty() || (Instant::now() >= end && !is_sending) {
                self.report.unconfirmed.append(&mut open);
                return Ok(());
            }
            sleep(POLL * 4).await;
        }
    }

    /// Whether a member has an erasure request that no hub has yet. It would be lost with the home.
    async fn has_queued_requests(&self) -> Result<bool, Error> {
        let at_hub = self.client.call(ListErasuresAtHub {}).await?;
        let waiting = self.client.call(ListDeletions {}).await?.waiting;
        let is_queued =
            waiting.iter().any(|row| row.to.is_some() && matches!(row.delivery(&at_hub), Delivery::Queued));
        Ok(is_queued && self.client.hub().is_member().await?)
    }

    async fn open_steps(&self) -> Result<Vec<Unconfirmed>, Error> {
        let client = &self.client;
        let hubs =
            client.hub().unconfirmed_withdrawal().await?.into_iter().map(|hub| (Step::Withdrawal, hub.label));
        let postings =
            client.jobs().unconfirmed_withdrawals().await?.into_iter().map(|title| (Step::Posting, title));
        let links = client
            .shares()
            .portfolios()
            .await?
            .into_iter()
            .filter_map(|one| Some((Step::Link, one.link?.url)));
        let mut open: Vec<_> =
            hubs.chain(postings).chain(links).map(|(step, name)| self.unconfirmed(step, name)).collect();
        for one in client.call(ListRecipients {}).await?.into_iter().filter(|one| one.reachable) {
            let deletion = self.unconfirmed(Step::Deletion, one.label().to_owned());
            open.push(Unconfirmed { contact: one.contact, ..deletion });
        }
        Ok(open)
    }
}

/// Passes the point of no return, stops the nodes and deletes. Returns what is left.
async fn delete(home: Home) -> Result<Vec<String>, Error> {
    let mut running = vec![home.clone()];
    if home == home.main() {
        running.splice(..0, home.profile_folders()?);
        let client = Client::of_socket(&home);
        // Not every system has login entries.
        if client.admin().autostart().is_ok_and(|entry| entry.enabled) {
            client.admin().set_autostart(false)?;
        }
    }
    home.mark_erased()?;
    for one in &running {
        // A node that does not end keeps its lock, which is reported below.
        let _ = Client::of_socket(one).admin().stop().await;
    }
    let delete = move || {
        let _locks = running.iter().map(reserve).collect::<Result<Vec<_>, Error>>()?;
        Ok(home.delete()?.iter().map(|path| path.display().to_string()).collect())
    };
    crate::system::spawn_blocking(delete)
        .await
        .map_err(|e| Error::new(Exit::Failed, e.to_string(), "report this"))?
}
