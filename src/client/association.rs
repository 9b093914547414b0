//! A member's and an employer's side of a hub's operator: following its directory, reports, licence checks and decisions.

mod lists;

use std::{collections::BTreeMap, time::Duration};

use knackmesh_node::issuer::collections::find_code;
use knackmesh_protocol::{
    hub::{
        HubAddress,
        cases::{Decision, Decisions, Ground, LicenceCheck, Outcome, Report, Submission},
        directory::Introduction,
        request::{Action, Response},
        sealed::{Body, Sealed},
    },
    id::{Id, NodeId},
    key::{PublicKey, SecretKey},
    limits::CONFIRMATION_WARNING_MS,
    skill::SkillId,
    time::Timestamp,
    vocabulary::licence,
    wire,
};
use tokio::time::Instant;
use tracing::debug;

pub use crate::api::hub::directory::{Association, Choice, Complaint, OwnCheck};
use crate::{
    Client,
    api::{
        Code, Error, Exit,
        carried::Bytes,
        hub::{
            ChangeAssociation, GetReported, HearAnybody, ListAllJoinedHubs, ListAssociations,
            directory::{AssociationChange, TakeDirectories},
            membership::UseHub,
        },
        publication::{GetPublication, proofs::Issuers},
        wallet::ListHeldBadges,
    },
    clock::{LocalTime, now},
    duties::{Pass, Place, Visit},
    files::picture,
    hub::{gateway::Gateway, transport::unexpected},
    inconsistent,
    partial::Partial,
};

/// Between two questions to a hub, unless the owner or the hub gives a reason.
const ASK_EVERY: Duration = Duration::from_secs(60);
/// The same for a hosted workspace, which its hub wakes.
const ASK_HOST: Duration = Duration::from_secs(24 * 3600);
/// The same after a failure, at most.
const ASK_RARELY: Duration = Duration::from_secs(15 * 60);
/// The same while the phone app is open.
const POLL_EVERY: Duration = Duration::from_secs(10);
/// How long a command waits for a hub before it shows what the home has.
const PATIENCE: Duration = Duration::from_secs(5);

/// The associations whose hubs this home uses or has joined.
#[derive(Clone, Copy, Debug)]
pub struct Associations<'a> {
    client: &'a Client,
}

/// When each hub is asked next, and the last fetch that the owner asked for.
#[derive(Default)]
pub(crate) struct Asking {
    next: BTreeMap<NodeId, Instant>,
    asked: u64,
    /// When hubs without partners were last asked whose lists they pass on.
    listed: Option<Instant>,
}

/// How a licence check stands.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "snake_case", tag = "state", content = "reason")]
pub enum CheckState {
    Waiting,
    Confirmed,
    Declined(String),
    /// The hub has deleted it undecided, or lost it in a restore.
    Lapsed,
}

impl Client {
    #[doc(hidden)]
    pub fn associations(&self) -> Associations<'_> {
        Associations { client: self }
    }
}

fn no_association(message: &str) -> Error {
    Error::new(Exit::Refused, message, "see `knack hub directory`").with_code(Code::ASSOCIATION_NONE)
}

pub(crate) fn unreadable_picture(error: picture::PictureError) -> Error {
    Error::new(Exit::Usage, error.to_string(), "choose a PNG or JPEG file").with_code(Code::PICTURE_INVALID)
}

#[knackmesh_macros::boxed]
impl Associations<'_> {
    pub async fn follow(&self, hub: &NodeId, follows: bool) -> Result<(), Error> {
        self.client
            .call(ChangeAssociation { hub: hub.clone(), change: AssociationChange::Follow(follows) })
            .await?;
        self.refresh().await;
        Ok(())
    }

    /// Whether senders that the directory does not list are in the main list, and cause e-mails.
    pub async fn hear_anybody(&self, anybody: bool) -> Result<(), Error> {
        self.client.call(HearAnybody { anybody: Some(anybody) }).await?;
        self.refresh().await;
        Ok(())
    }

    /// Notes that the owner has read the decisions up to a time.
    pub async fn mark_read(&self, until: Timestamp) -> Result<(), Error> {
        for (hub, _) in self.client.call(ListAssociations {}).await?.0 {
            self.client
                .call(ChangeAssociation { hub: hub.clone(), change: AssociationChange::Read(until) })
                .await?;
        }
        Ok(())
    }

    /// Asks every hub now. One that does not answer soon leaves what the home has.
    pub async fn refresh(&self) {
        if let Ok(Err(error)) =
            tokio::time::timeout(PATIENCE, self.ask_due(&mut Asking::default(), ASK_EVERY)).await
        {
            debug!(%error, "the hubs' directories were not renewed");
        }
    }

    pub(crate) async fn pass(self, pass: &mut Pass<'_>, state: &mut Asking) -> Result<(), Error> {
        let asked = pass.events.borrow().node.asked;
        let is_wanted = !pass.repeats() && pass.place != Place::Phone(Visit::Poll);
        if std::mem::replace(&mut state.asked, asked) != asked || is_wanted {
            state.next.clear();
            state.listed = None;
        }
        let every = match pass.place {
            Place::Workspace => ASK_HOST,
            Place::Phone(_) => POLL_EVERY,
            _ => ASK_EVERY,
        };
        self.ask_due(state, every).await?;
        self.look_up(Vec::new()).await;
        pass.again_by(state.next.values().min().copied());
        Ok(())
    }

    async fn ask_due(&self, state: &mut Asking, every: Duration) -> Result<(), Error> {
        let gateways = self.client.hub().gateways().await?;
        state.next.retain(|hub, _| gateways.iter().any(|own| own.hub.node == *hub));
        let is_due = |hub: &NodeId| {
            state.next.get(hub).is_none_or(|at| *at <= Instant::now() + every.min(ASK_EVERY) / 10)
        };
        let due: Vec<&Gateway> = gateways.iter().filter(|own| is_due(&own.hub.node)).collect();
        if due.is_empty() {
            return Ok(());
        }
        let (known, hears_anybody) = self.client.call(ListAssociations {}).await?;
        let is_thorough = state.listed.is_none_or(|at| at.elapsed() >= ASK_RARELY);
        if is_thorough {
            state.listed = Some(Instant::now());
        }
        let ask = async |own: &Gateway| match known.iter().find(|(hub, _)| *hub == own.hub.node) {
            // A guest that follows nothing has no business with the operator.
            Some((_, known)) if own.is_admitted || known.choice == Choice::Follows => {
                self.ask(own, known, hears_anybody, is_thorough).await
            }
            _ => Ok(()),
        };
        for (own, result) in due.iter().zip(futures::future::join_all(due.iter().map(|own| ask(own))).await) {
            let pause = match &result {
                Ok(()) => every,
                Err(_) => every.min(ASK_RARELY),
            };
            state.next.insert(own.hub.node.clone(), Instant::now() + pause);
            result.unwrap_or_else(|error| debug!(%error, "a hub's directory was not read"));
        }
        Ok(())
    }

    pub(crate) async fn decisions_at(&self, hub: &HubAddress, key: &SecretKey) -> Result<Decisions, Error> {
        let (known, hears_anybody) = self.client.call(ListAssociations {}).await?;
        let follows = known.iter().any(|(node, known)| *node == hub.node && known.choice == Choice::Follows);
        self.decisions(hub, key, follows && !hears_anybody).await
    }

    async fn decisions(
        &self,
        hub: &HubAddress,
        key: &SecretKey,
        selective: bool,
    ) -> Result<Decisions, Error> {
        match self.client.hub().order(hub, key, Action::Decisions { selective }).await? {
            Response::Decisions(answer) => Ok(answer),
            _ => Err(unexpected()),
        }
    }

    async fn ask(
        &self,
        own: &Gateway,
        known: &Association,
        hears_anybody: bool,
        is_thorough: bool,
    ) -> Result<(), Error> {
        let (hubs, hub, key) = (self.client.hub(), &own.hub, own.key(self.client.home()?.keys()?));
        let selective = known.choice == Choice::Follows && !hears_anybody;
        let mut answer = self.decisions(hub, &key, selective).await?;
        if !own.is_member && own.is_admitted && !answer.introduced && self.introduce(hub).await? {
            answer = self.decisions(hub, &key, selective).await?;
        } else if !own.is_member
            && own.is_admitted
            && let Some(stated) = self.client.inquiry().organisation().await?
            && answer.lacks([&stated.name, &stated.website, &stated.contact])
            && let Err(error) = self.introduce(hub).await
        {
            debug!(%error, "a hub learns of the organisation's change later");
        }
        let may_differ =
            is_thorough || answer.directories.len() > 1 || answer.directories != known.directories;
        let fetched = if may_differ && known.choice != Choice::Stopped {
            self.fetch_lists(hub, &key).await
        } else {
            Ok(())
        };
        // Before they are stored as known, so that a kill repeats this.
        let new: Vec<&Decision> =
            answer.decisions.iter().filter(|one| !known.decisions.contains(one)).collect();
        for code in new.iter().filter_map(|one| one.code.as_deref()) {
            self.client.wallet().expect_collection(code).await?;
        }
        let last = new.iter().rfind(|one| matches!(one.outcome, Outcome::Removed | Outcome::Reinstated));
        let is_reinstated = last.is_some_and(|one| one.outcome == Outcome::Reinstated);
        let is_lost =
            |id: &Id| !answer.open.contains(id) && answer.decisions.iter().all(|one| one.case != Some(*id));
        let lost: Vec<&Bytes> =
            known.reports.iter().filter(|(id, _)| is_lost(id)).map(|(_, one)| one).collect();
        self.client.call(TakeDirectories { hub: hub.node.clone(), answer }).await?;
        if is_reinstated && own.is_member {
            hubs.with_node(hubs.become_member(hub.clone(), String::new(), UseHub::new(""))).await?;
        }
        for report in lost {
            hubs.order(hub, &key, Action::Submit(report.decode()?)).await?;
        }
        fetched
    }

    /// Tells a hub that this node is the organisation's. False if the home has stated none.
    async fn introduce(&self, hub: &HubAddress) -> Result<bool, Error> {
        let Some(own) = self.client.inquiry().organisation().await? else { return Ok(false) };
        let keys = self.client.home()?.keys()?;
        let signed = Introduction::sign(
            &keys.root,
            keys.node.public(),
            hub.node.clone(),
            [&own.name, &own.website, &own.contact],
        );
        self.client.hub().order(hub, &keys.node, Action::Introduce(signed)).await.map(|_| true)
    }

    /// After the organisation or its hubs have changed: tells each hub that has admitted it, and reads their directories.
    pub(crate) async fn introduce_everywhere(&self) {
        let work = async {
            for joined in
                self.client.call(ListAllJoinedHubs {}).await?.iter().filter(|joined| !joined.is_guest)
            {
                self.introduce(&joined.hub).await?;
            }
            Ok::<_, Error>(())
        };
        if let Ok(Err(error)) = tokio::time::timeout(PATIENCE, work).await {
            debug!(%error, "a hub learns of the organisation later");
        }
        self.refresh().await;
    }

    /// Shows a member's hub that a listed organisation writes in a conversation, so that she gets an e-mail.
    pub(crate) async fn introduce_conversation(
        &self,
        hub: &HubAddress,
        conversation: &SecretKey,
    ) -> Result<(), Error> {
        let root = self.client.home()?.keys()?.root;
        if self.client.inquiry().directory().await?.vouching.names(root.did().as_str()) {
            let signed = Introduction::sign(&root, conversation.public(), hub.node.clone(), ["", "", ""]);
            self.client.hub().order(hub, conversation, Action::Introduce(signed)).await?;
        }
        Ok(())
    }

    /// The hub that takes this home's reports and licence checks.
    async fn first(&self) -> Result<(Gateway, Association), Error> {
        let own = self.client.hub().gateways().await?.into_iter().next();
        let own = own.ok_or_else(|| no_association("this home uses no hub, so nobody could look at it"))?;
        let known = self
            .client
            .call(ListAssociations {})
            .await?
            .0
            .into_iter()
            .find(|(hub, _)| *hub == own.hub.node)
            .ok_or_else(inconsistent)?;
        Ok((own, known.1))
    }

    async fn submit(&self, own: &Gateway, submission: Submission) -> Result<(), Error> {
        let (hubs, key) = (self.client.hub(), own.key(self.client.home()?.keys()?));
        let order = hubs.order(&own.hub, &key, Action::Submit(submission));
        if own.hub.url.is_some() { order.await } else { hubs.with_node(order).await }.map(drop)
    }

    /// Sends one signed item to the operator of the home's hub, and returns the association's name.
    pub async fn report(&self, about: Complaint, ground: Ground, note: &str) -> Result<String, Error> {
        Ok(self.report_with(about, ground, note, false).await?.0)
    }

    /// The same. With `passes_on`, the hub also tells the other hubs behind the item; the flag says whether it can.
    pub async fn report_with(
        &self,
        about: Complaint,
        ground: Ground,
        note: &str,
        passes_on: bool,
    ) -> Result<(String, bool), Error> {
        let invalid = |message: &str| {
            Error::new(Exit::Usage, message, "nothing was sent").with_code(Code::REPORT_INVALID)
        };
        let item = self.client.call(GetReported { about }).await?;
        let item = item.ok_or_else(|| invalid("this home holds no such posting, request or profile"))?;
        let report = Report::new(ground, note.trim().to_owned(), item.0);
        if !report.is_legal() {
            return Err(invalid("the note is too long"));
        }
        let (own, known) = self.first().await?;
        let is_shared = passes_on && own.is_admitted;
        let submission =
            if is_shared { Submission::SharedReport(report) } else { Submission::Report(report) };
        self.submit(&own, submission.clone()).await?;
        let kept = AssociationChange::AddReport(submission.id(), Bytes(wire::encode(&submission)));
        // A hub does not tell a guest which of its reports are open.
        if own.is_admitted {
            self.client.call(ChangeAssociation { hub: own.hub.node.clone(), change: kept }).await?;
        }
        Ok((known.name, is_shared))
    }

    /// The association that confirms licences, if the owner is a member of one.
    pub async fn office(&self) -> Result<Option<String>, Error> {
        if self.client.hub().gateways().await?.is_empty() {
            return Ok(None);
        }
        let first = self
            .first()
            .await
            .or_log("the association")
            .filter(|(own, known)| own.is_member && known.office.is_some());
        Ok(first.map(|(_, known)| known.name))
    }

    /// Seals a licence's name, number and photo or badge to the association's workspace. Returns the association's name.
    ///
    /// Without a number or a file, it sends the wallet's badge of that title.
    pub async fn ask_for_check(
        &self,
        licence: SkillId,
        (name, number): (&str, &str),
        file: &[u8],
    ) -> Result<String, Error> {
        // A baked badge is a picture too, and proves more as a badge.
        let parts = crate::files::open(file).map(|found| found.parts).unwrap_or_default();
        let badge = parts.into_iter().filter(|part| !part.is_cv()).find_map(|part| part.opened.ok());
        let (document, is_read) = match badge {
            Some(badge) => (badge.text.into_bytes(), true),
            None if picture::is_picture(file) => (picture::photo(file).map_err(unreadable_picture)?, true),
            None if file.is_empty() && number.trim().is_empty() => {
                let held =
                    self.client.call(ListHeldBadges {}).await?.into_iter().filter(|one| one.claim == licence);
                let longest = held.max_by_key(|one| (one.until.is_none(), one.until));
                match longest {
                    Some(badge) => {
                        (self.client.wallet().export(&badge.id.to_string()).await?.into_bytes(), true)
                    }
                    None => (Vec::new(), false),
                }
            }
            None => (Vec::new(), file.is_empty()),
        };
        let check = LicenceCheck::new(
            licence.clone(),
            name.trim().to_owned(),
            number.trim().to_owned(),
            document,
            now(),
        );
        if !is_read || !check.is_legal() || !licence::is_exact(&licence) {
            let message = "a check needs a licence, the name on it, and its number, a JPEG or PNG photo, or a digital certificate";
            return Err(
                Error::new(Exit::Usage, message, "nothing was sent").with_code(Code::LICENCE_CHECK_INVALID)
            );
        }
        self.refresh().await;
        let ((own, known), keys) = (self.first().await?, self.client.home()?.keys()?);
        let office = known
            .office
            .filter(|_| own.is_member)
            .ok_or_else(|| no_association("this hub does not confirm licences"))?;
        let sealed = Sealed::new(
            &keys.root,
            office,
            keys.view.public(),
            Vec::new(),
            Body::Request(wire::encode(&check)),
        );
        let submission = Submission::Licence(sealed.map_err(|_| inconsistent())?);
        let id = submission.id();
        self.submit(&own, submission).await?;
        for earlier in known.checks.iter().filter(|earlier| earlier.licence == licence) {
            self.withdraw_check(earlier.id).await?;
        }
        self.client
            .call(ChangeAssociation {
                hub: own.hub.node.clone(),
                change: AssociationChange::AddCheck(OwnCheck { id, licence, at: now(), publishes: false }),
            })
            .await?;
        Ok(known.name)
    }

    /// Notes the owner's consent to publish the confirmation that she has asked for.
    pub async fn publish_when_confirmed(&self, licence: SkillId) -> Result<(), Error> {
        let (own, _) = self.first().await?;
        self.client
            .call(ChangeAssociation {
                hub: own.hub.node.clone(),
                change: AssociationChange::PublishCheck(licence, true),
            })
            .await
    }

    /// Publishes those confirmations once they are collected.
    pub(crate) async fn publish_confirmed(self) -> Result<(), Error> {
        for (hub, known) in self.client.call(ListAssociations {}).await?.0 {
            for check in &known.checks {
                let decision = known.decision_on(check.id).filter(|_| check.publishes);
                let Some(code) = decision.and_then(|one| one.code.as_deref()) else { continue };
                let id = find_code(code)?.secret().id().short();
                let collection =
                    self.client.wallet().collections().await?.into_iter().find(|one| one.id == id);
                let Some(credential) = collection.and_then(|one| one.credential) else { continue };
                self.add_confirmation(&check.licence, &credential).await?;
                self.client
                    .call(ChangeAssociation {
                        hub: hub.clone(),
                        change: AssociationChange::PublishCheck(check.licence.clone(), false),
                    })
                    .await?;
            }
        }
        Ok(())
    }

    /// Only for a title that is published, and unless the owner has turned off the association's proofs.
    async fn add_confirmation(&self, title: &SkillId, id: &str) -> Result<(), Error> {
        let publication = self.client.publication();
        let Some(credential) = self.client.wallet().kept(id).await? else { return Ok(()) };
        let draft = publication.review_with(None, Vec::new(), Issuers::Proposed).await?;
        let is_refused = draft
            .iter()
            .flat_map(|draft| &draft.proof_offers)
            .any(|offer| offer.issuer.as_str() == credential.issuer() && offer.decided && !offer.chosen);
        let is_published =
            self.client.call(GetPublication).await?.published.is_some_and(|all| all.claim(title).is_some());
        if is_published && !is_refused {
            publication.add_certificate(&credential).await?;
        }
        Ok(())
    }

    /// The licence checks that the owner has asked for.
    pub async fn checks(&self) -> Result<Vec<(OwnCheck, CheckState)>, Error> {
        let mut all = Vec::new();
        for (_, known) in self.client.call(ListAssociations {}).await?.0 {
            let state = |check: &OwnCheck| match known.decision_on(check.id) {
                Some(decision) if decision.outcome == Outcome::LicenceConfirmed => CheckState::Confirmed,
                Some(decision) => CheckState::Declined(decision.reason.clone()),
                None if known.open.contains(&check.id) => CheckState::Waiting,
                None => CheckState::Lapsed,
            };
            all.extend(known.checks.iter().map(|check| (check.clone(), state(check))));
        }
        Ok(all)
    }

    /// The confirmed licences that end within a month, or have ended within one, and that nothing in the wallet outlasts.
    pub async fn expiring(&self) -> Result<Vec<(SkillId, LocalTime)>, Error> {
        let mut checks = self.checks().await?;
        checks.retain(|(_, state)| *state != CheckState::Waiting);
        let rows = if checks.is_empty() { Vec::new() } else { self.client.wallet().credentials().await? };
        let end = |(check, _): (OwnCheck, CheckState)| {
            let seen = crate::api::hub::confirmations::unchecked::claim(&check.licence);
            let is_of_it = |skill: &SkillId| *skill == check.licence || Some(skill) == seen.as_ref();
            let proofs = rows.iter().filter(|row| row.skills.iter().any(|one| is_of_it(&one.skill)));
            let until = proofs
                .map(|row| row.valid_until)
                .max_by_key(|until| (until.is_none(), until.map(|end| end.instant)))??;
            (until.instant.unix_ms().abs_diff(now().unix_ms()) <= CONFIRMATION_WARNING_MS)
                .then_some((check.licence, until))
        };
        Ok(checks.into_iter().filter_map(end).collect())
    }

    /// Has the hub delete a check with its document.
    pub async fn withdraw_check(&self, id: Id) -> Result<(), Error> {
        let (own, _) = self.first().await?;
        self.client
            .hub()
            .order(&own.hub, &self.client.home()?.keys()?.view, Action::WithdrawCase(id))
            .await?;
        self.client
            .call(ChangeAssociation { hub: own.hub.node.clone(), change: AssociationChange::RemoveCheck(id) })
            .await
    }

    /// The jobs of an owner that wait for a hub's operator.
    pub(crate) async fn held_at(&self, hub: &HubAddress, key: &SecretKey) -> Vec<PublicKey> {
        self.decisions_at(hub, key).await.or_log("held jobs").map(|answer| answer.held).unwrap_or_default()
    }
}
