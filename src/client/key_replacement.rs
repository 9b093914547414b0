//! Replacing an organisation's key, from its own home.
//!
//! The operator's ruling decides it. Each later step is one write that follows from the previous one, so any start resumes:
//! the key file, the store's adoption of it, the owner's review, and the batches of certificates.

pub(crate) mod approval;

use std::time::Duration;

use knackmesh_protocol::{
    hub::sealed::conversation_key,
    id::Id,
    key::{Did, SecretKey},
};
use serde::Serialize;

use self::approval::Proposal;
pub use crate::api::key_replacement::{Counts, Download, KeyRequest};
use crate::{
    Client,
    api::{
        Error, Exit,
        hub::{ListAllJoinedHubs, employer::Admission},
        issuer::SignAgain,
        jobs::AdoptKeys,
        key_replacement::{
            ConfirmReview, GetConversationRoot, GetReplacement, ListDownloads, NoteAnnounced, RecordDownload,
        },
        workspace::{GetTeam, SetKeyRequest},
    },
    clock::now,
    duties::Pass,
    hub_settings::HubSettings,
    language::{Language, Translate},
    mail::Mail,
    workspace_settings::WorkspaceSettings,
};

/// The owners' screen in a workspace.
pub const KEY_PATH: &str = "/workspace/key";

/// Certificates in one transaction, during which the home answers nothing else.
const BATCH: u64 = 32;

#[derive(Clone, Copy, Debug)]
pub struct KeyReplacement<'a> {
    client: &'a Client,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Stage {
    /// The home has its first keys.
    Original,
    AwaitsApproval,
    AwaitsReview,
    Signing,
    Replaced,
}

#[derive(Debug, Serialize)]
pub struct KeyReport {
    pub stage: Stage,
    pub did: Did,
    /// Oldest first.
    pub former: Vec<Did>,
    /// What each hub's operator needs to approve the keys of a home that no hub hosts.
    pub codes: Vec<HubCode>,
    pub certificates: Counts,
}

#[derive(Debug, Serialize)]
pub struct HubCode {
    pub hub: String,
    pub code: String,
}

impl Client {
    #[doc(hidden)]
    pub fn key_replacement(&self) -> KeyReplacement<'_> {
        KeyReplacement { client: self }
    }

    /// A conversation stays with the root key that began it.
    pub(crate) async fn conversation_key(&self, inquiry: Id) -> Result<SecretKey, Error> {
        let (mut keys, former) = self.home()?.key_generations()?;
        if !former.is_empty() {
            let root = self.call(GetConversationRoot { inquiry }).await?;
            keys = former.into_iter().find(|old| old.root.public() == root).unwrap_or(keys);
        }
        Ok(conversation_key(&keys.root, inquiry))
    }
}

#[knackmesh_macros::boxed]
impl KeyReplacement<'_> {
    pub async fn report(&self) -> Result<KeyReport, Error> {
        let (home, state) = (self.client.home()?, self.client.call(GetReplacement {}).await?);
        let (keys, former) = home.key_generations()?;
        let mut codes = Vec::new();
        if let Some(next) = home.proposed_keys()? {
            for joined in self.hubs().await? {
                codes.push(HubCode {
                    hub: joined.label(),
                    code: Proposal::of(&next, &joined.hub.node).code(),
                });
            }
        }
        let is_requested = match self.host()? {
            Some((hub, id)) => hub.hosting().key_requests().await?.iter().any(|(hosted, _)| hosted.id == id),
            None => !codes.is_empty(),
        };
        let stage = match () {
            () if is_requested => Stage::AwaitsApproval,
            () if former.is_empty() => Stage::Original,
            () if state.is_complete() => Stage::Replaced,
            () if state.is_reviewed => Stage::Signing,
            () => Stage::AwaitsReview,
        };
        let former = former.iter().map(|old| old.root.did()).collect();
        Ok(KeyReport { stage, did: keys.root.did(), former, codes, certificates: state.counts })
    }

    /// Asks for new keys. Nothing changes until the operator approves.
    pub async fn request(&self, is_lost: bool) -> Result<(), Error> {
        if let Some((hub, id)) = self.host()? {
            let by = self.actor_address().await?;
            let request = Some(KeyRequest { at: now(), by, is_lost });
            return hub.call(SetKeyRequest { id, request }).await;
        }
        let home = self.client.home()?;
        if HubSettings::path(home).exists() {
            let hint = "for the association's key, run `knack hub replace-key NAME`";
            return Err(Error::new(Exit::Refused, "a hub's own key cannot be replaced", hint));
        }
        let is_personal = home.profiles()?.len() > 1
            || self.client.hub().is_member().await?
            || self.client.admin().status().await?.published_until.is_some();
        if is_personal || self.hubs().await?.is_empty() {
            let message =
                "only an organisation that has joined a hub as an employer or a school can replace its key";
            let hint =
                "withdraw any profile, leave its hubs, and use an employer's invitation: `knack join LINK`";
            return Err(Error::new(Exit::Refused, message, hint));
        }
        // A restored home reads its later revocations while its folder is still its own.
        self.client.shares().synchronise().await;
        Ok(home.propose_keys()?)
    }

    /// Switches to the proposed keys once every hub has approved them. Says whether it stopped a node for that.
    pub async fn take_approval(&self) -> Result<bool, Error> {
        let (home, hubs) = (self.client.home()?, self.hubs().await?);
        let Some(next) = home.proposed_keys()?.filter(|_| !hubs.is_empty()) else { return Ok(false) };
        let associations = self.client.associations();
        for joined in hubs {
            match self.client.hub().with_node(associations.decisions_at(&joined.hub, &next.node)).await {
                Ok(answer) if answer.introduced => {}
                Err(error) if error.exit != Exit::Refused => return Err(error),
                _ => return Ok(false),
            }
        }
        self.client.release().await;
        let was_running = self.client.admin().stop().await?;
        home.replace_keys(&next)?;
        Ok(was_running)
    }

    /// The owner has revoked what the organisation did not mean to issue. All else gets the new key's signature.
    pub async fn confirm_review(&self) -> Result<(), Error> {
        self.client.call(AdoptKeys {}).await?;
        self.client.call(ConfirmReview {}).await
    }

    /// Does the next step that needs nobody, with at most so many certificates. Says whether another follows.
    pub async fn step(&self, most: u64) -> Result<bool, Error> {
        let generation = self.client.home()?.former_keys()?.len();
        if generation == 0 {
            return Ok(false);
        }
        let state = self.client.call(GetReplacement {}).await?;
        if state.generation < generation {
            return self.client.call(AdoptKeys {}).await.map(|()| true);
        }
        if !state.is_announced {
            self.tell_owners("key-replaced", "").await?;
            self.client.call(NoteAnnounced {}).await?;
        }
        Ok(state.is_reviewed && !state.is_complete() && self.client.call(SignAgain { most }).await?)
    }

    /// Does all those steps, and returns what a hub did not take. A workspace's duties deliver for it.
    pub async fn resume(&self) -> Result<Vec<Error>, Error> {
        while self.step(BATCH).await? {}
        let home = self.client.home()?;
        if home.host().is_some() || home.former_keys()?.is_empty() {
            return Ok(Vec::new());
        }
        self.client.associations().refresh().await;
        self.client.hub().deliver_postings().await?;
        Ok(self.client.shares().deliver().await)
    }

    pub(crate) async fn pass(self, pass: &mut Pass<'_>) -> Result<(), Error> {
        if self.step(BATCH).await? {
            pass.again_in(Duration::ZERO);
        }
        Ok(())
    }

    /// Records that an account gets a backup, and tells every owner. Call it before the file leaves.
    pub async fn record_download(&self, account: u64) -> Result<(), Error> {
        self.client.call(RecordDownload { account }).await?;
        self.tell_owners("key-downloaded", &self.actor_address().await?).await
    }

    /// The people who have downloaded the current keys and are not owners now.
    pub async fn exposed_to(&self) -> Result<Vec<String>, Error> {
        let (team, holders) = (self.client.call(GetTeam {}).await?, self.holders().await?);
        let is_owner = |number| team.owners().any(|owner| owner.number == number);
        let exposed =
            team.accounts.iter().filter(|one| holders.contains(&one.number) && !is_owner(one.number));
        Ok(exposed.map(|one| one.label().to_owned()).collect())
    }

    /// The accounts that have downloaded the current keys.
    pub async fn holders(&self) -> Result<Vec<u64>, Error> {
        let root = self.client.home()?.keys()?.root.public();
        Ok(self
            .client
            .call(ListDownloads {})
            .await?
            .into_iter()
            .filter(|one| one.root == root)
            .map(|one| one.account)
            .collect())
    }

    /// Asks for new keys if one of these former owners has the current ones. Their removal holds even if this fails, and the
    /// team's screen then proposes the replacement.
    pub(crate) async fn begin_without(&self, former: &[u64]) {
        let begin = async {
            if self.holders().await?.iter().any(|holder| former.contains(holder)) {
                self.request(false).await?;
                self.tell_owners("key-begun", &self.exposed_to().await?.join(", ")).await?;
            }
            Ok::<_, Error>(())
        };
        if let Err(error) = begin.await {
            tracing::warn!(%error, "a former owner has the signing key, and no new one was requested");
        }
    }

    /// In the name of the relay's owner, so that a barred workspace gets it too.
    async fn tell_owners(&self, message: &str, detail: &str) -> Result<(), Error> {
        let home = self.client.home()?;
        let (origin, mailer) = match home.host().zip(HubSettings::of_host(home)?) {
            Some((host, hub)) => (hub.workspaces_url(), crate::mail_sender::hub_mailer(&host, &hub)),
            None => (
                WorkspaceSettings::load(home)?.map(|own| own.url),
                self.client.mail_sender().await?.map(|sender| sender.owner),
            ),
        };
        let Some((origin, mailer)) = origin.zip(mailer) else { return Ok(()) };
        let owners: Vec<_> = self.client.call(GetTeam {}).await?.owners().cloned().collect();
        for owner in owners {
            let language = Language::of_tag(&owner.language).unwrap_or_default();
            let text = language.with(message, [("detail", detail.into())]);
            let subject = language.say(&format!("{message}-subject"));
            let mail = Mail::plain(&owner.email, subject, format!("{text}\n\n{origin}{KEY_PATH}\n"));
            if mailer.attempt(&mail).await.is_err_and(|error| error.is_temporary()) {
                mailer.clone().submit(mail);
            }
        }
        Ok(())
    }

    async fn actor_address(&self) -> Result<String, Error> {
        let team = self.client.call(GetTeam {}).await?;
        Ok(self
            .client
            .actor()
            .and_then(|number| team.account(number))
            .map(|one| one.email.clone())
            .unwrap_or_default())
    }

    async fn hubs(&self) -> Result<Vec<Admission>, Error> {
        Ok(self
            .client
            .call(ListAllJoinedHubs {})
            .await?
            .into_iter()
            .filter(|joined| !joined.is_guest)
            .collect())
    }

    /// The hub that hosts this home, and the home's id there.
    fn host(&self) -> Result<Option<(Client, String)>, Error> {
        let home = self.client.home()?;
        let Some(host) = home.host() else { return Ok(None) };
        let hub = match &self.client.tenancy {
            Some(tenancy) => tenancy.hub().clone(),
            None => Client::open(host.dir())?,
        };
        Ok(Some((hub, home.dir().file_name().unwrap_or_default().to_string_lossy().into_owned())))
    }
}
