//! What a hub's association vouches for: memberships and licences. Every operation that issues or changes one comes here, which
//! checks the account's role and queues the entry for the console's log.

use std::sync::LazyLock;

use knackmesh_protocol::{
    credential::Credential, limits::ROLL_AT_ONCE_MAX, skill::SkillId, vocabulary::licence,
};

use super::issuance::credential_title;
use crate::{
    api::{
        Code, Error, Exit,
        hub::confirmations::{origin, unchecked},
        issuer::roll::{Oversight, RollAction, RollLogEntry},
        workspace::Access,
    },
    clock::now,
    hub_settings::HubSettings,
    language::{Language, Translate},
    open_home::OpenHome,
    store::{
        IssuedRecord,
        pickups::{PickupRecord, Stage},
        records::{self, Prefix},
    },
};

/// Entries that the console's log lacks yet, by their time.
const OUTBOX: Prefix<RollLogEntry> = records::ROLL_LOG.of();

/// The slugs of a title of the association's in each language, without the licence that it is about.
fn title_ids(message: &str, association: &str) -> Vec<SkillId> {
    let title =
        |language: Language| language.with(message, [("hub", association.into()), ("licence", "".into())]);
    Language::ALL.into_iter().filter_map(|language| licence::slug_id(&title(language))).collect()
}

/// Whether a claim has all the words of one of these titles, in their order.
fn mentions(claim: &SkillId, titles: &[SkillId]) -> bool {
    let words = |id: &SkillId| format!("-{}-", id.as_str().rsplit(':').next().unwrap_or_default());
    licence::is_named_credential(claim) && titles.iter().any(|title| words(claim).contains(&words(title)))
}

/// Whether a claim is a licence, or worded like a confirmation under whatever name the association has or had.
fn is_confirmation(claim: &SkillId) -> bool {
    static WORDINGS: LazyLock<[Vec<SkillId>; 3]> =
        LazyLock::new(|| ["roll-title", "licence-title", "roll-membership"].map(|id| title_ids(id, "")));
    let [member_of, seen_by, membership] = &*WORDINGS;
    licence::is_exact(claim) && !licence::is_named_credential(claim)
        || licence::is_statutory(claim)
        || origin::is_origin(claim)
        || unchecked::is_claim(claim)
        || mentions(claim, member_of)
        || mentions(claim, seen_by)
        || membership.contains(claim)
}

/// The claims of a pickup's skills.
pub(super) fn claims_of(record: &PickupRecord) -> impl Iterator<Item = SkillId> {
    let claim =
        |skill: &String| credential_title(skill).map_or_else(|| skill.parse().ok(), licence::credential_id);
    record.skills.iter().filter_map(claim)
}

/// Whether the console has made it, for a member who asked.
pub(super) fn is_on_request(record: &PickupRecord) -> bool {
    record.batch.starts_with('#')
}

#[knackmesh_macros::operations]
impl OpenHome {
    pub(super) fn keeps_roll(&self) -> Result<bool, Error> {
        Ok(self.store.get(records::ROLL_KEPT)?.is_some())
    }

    /// Who may change a pickup; `None` for an ordinary certificate.
    pub(super) fn oversight_of(&self, record: &PickupRecord) -> Result<Option<Oversight>, Error> {
        if !self.keeps_roll()? {
            return Ok(None);
        }
        if self.store.roll().of_pickup(record.number)?.is_some() {
            return Ok(Some(Oversight::Roll));
        }
        let stated = self.oversight_for(Some(&record.achievement), claims_of(record).collect())?;
        Ok(stated.or(is_on_request(record).then_some(Oversight::Licence)))
    }

    /// The same for a credential that was issued to a DID.
    pub(super) fn oversight_of_direct(&self, record: &IssuedRecord) -> Result<Option<Oversight>, Error> {
        if !self.keeps_roll()? {
            return Ok(None);
        }
        match record.text.as_deref().and_then(|text| Credential::parse(text).ok()) {
            Some(credential) => self.oversight_in(&credential),
            None => self.oversight_for(record.name.as_deref(), Vec::new()),
        }
    }

    fn oversight_in(&self, credential: &Credential) -> Result<Option<Oversight>, Error> {
        if !self.keeps_roll()? {
            return Ok(None);
        }
        let skills = credential.skills().into_iter().map(|achieved| achieved.known_by(&self.vocabulary));
        self.oversight_for(credential.name().as_deref(), skills.chain(credential.name_ids()).collect())
    }

    fn oversight_for(
        &self,
        title: Option<&str>,
        mut claims: Vec<SkillId>,
    ) -> Result<Option<Oversight>, Error> {
        claims.extend(title.and_then(licence::credential_id));
        claims.retain(is_confirmation);
        if claims.iter().any(licence::is_named_credential) {
            let titles = self.membership_titles()?;
            if claims.iter().any(|claim| mentions(claim, &titles)) {
                return Ok(Some(Oversight::Roll));
            }
        }
        Ok((!claims.is_empty()).then_some(Oversight::Licence))
    }

    /// What employers ask for to find the association's members.
    pub(super) fn membership_titles(&self) -> Result<Vec<SkillId>, Error> {
        Ok(HubSettings::of_host(&self.home)?
            .map(|hub| title_ids("roll-title", &hub.name))
            .unwrap_or_default())
    }

    /// Refuses a new membership or licence, also on trial, unless an owner asks.
    pub(super) fn require_owner_for(&self, credential: &Credential) -> Result<(), Error> {
        self.oversight_in(credential)?.map_or(Ok(()), |_| self.require_owner())
    }

    pub(super) fn require_owner(&self) -> Result<(), Error> {
        let message = "only an owner issues or changes the association's memberships and licences";
        self.require(Access::Owner).map_err(|error| Error { message: message.to_owned(), ..error })
    }

    /// For a credential that goes to a DID at once. No list could end such a membership.
    pub(super) fn admit_direct_issue(&self, credential: &Credential) -> Result<(), Error> {
        match self.oversight_in(credential)? {
            None => Ok(()),
            Some(Oversight::Roll) => Err(needs_list()),
            Some(Oversight::Licence) => {
                let holder = credential.subject().map(|did| format!(": {did}")).unwrap_or_default();
                let subject = credential.title() + &holder;
                self.log_roll(RollLogEntry::new(self.actor_label()?, RollAction::Issue, subject, Vec::new()))
            }
        }
    }

    /// For a new pickup that is stored, and that the roll has not made.
    pub(super) fn admit_pickup(&self, record: &PickupRecord) -> Result<(), Error> {
        if !is_on_request(record) || self.actor.is_some() {
            return self.admit_change(record, RollAction::Issue, None);
        }
        // The console logs its own decision, which whoever checks licences may take.
        match self.oversight_of(record)? {
            Some(Oversight::Roll) => Err(needs_list()),
            Some(Oversight::Licence) => self.raise_roll_revision(),
            None => Ok(()),
        }
    }

    /// Checks the role for a person's change of a pickup, logs it, and outdates the previews of lists.
    pub(super) fn admit_change(
        &self,
        record: &PickupRecord,
        action: RollAction,
        reason: Option<&str>,
    ) -> Result<(), Error> {
        let Some(oversight) = self.oversight_of(record)? else { return Ok(()) };
        self.admit_overseen(oversight, action, (record.achievement.clone(), vec![record.number]), reason)
    }

    /// The same for a credential's status.
    pub(super) fn admit_status_change(
        &self,
        record: &IssuedRecord,
        action: RollAction,
        reason: Option<&str>,
    ) -> Result<(), Error> {
        match self.store.pickups().of_credential(&record.id)? {
            // `revoke_pickup` has done so.
            Some(pickup) if pickup.stage == Stage::Revoked => Ok(()),
            Some(pickup) => self.admit_change(&pickup, action, reason),
            None => {
                let Some(oversight) = self.oversight_of_direct(record)? else { return Ok(()) };
                let holder = record.subject.as_ref().map(|did| format!(": {did}")).unwrap_or_default();
                let subject = record.name.clone().unwrap_or_default() + &holder;
                self.admit_overseen(oversight, action, (subject, Vec::new()), reason)
            }
        }
    }

    fn admit_overseen(
        &self,
        oversight: Oversight,
        action: RollAction,
        (subject, recipients): (String, Vec<u64>),
        reason: Option<&str>,
    ) -> Result<(), Error> {
        if oversight.needs_owner(action) {
            self.require_owner()?;
        }
        let reason = reason.unwrap_or_default().to_owned();
        self.log_roll(RollLogEntry {
            reason,
            ..RollLogEntry::new(self.actor_label()?, action, subject, recipients)
        })?;
        self.raise_roll_revision()
    }

    pub(super) fn raise_roll_revision(&self) -> Result<(), Error> {
        let revision: u64 = self.store.get(records::ROLL_REVISION)?.unwrap_or(0);
        Ok(self.store.put(records::ROLL_REVISION, &(revision + 1))?)
    }

    /// Empty for a command at the server.
    pub(super) fn actor_label(&self) -> Result<String, Error> {
        let Some(account) = self.actor else { return Ok(String::new()) };
        Ok(self.workspace_team()?.account(account).map(|one| one.label().to_owned()).unwrap_or_default())
    }

    pub(super) fn log_roll(&self, entry: RollLogEntry) -> Result<(), Error> {
        let key = format!("{:016x}-{:016x}", now().unix_ms(), self.store.changes());
        Ok(self.store.put(&OUTBOX.at(key), &entry)?)
    }

    /// Deletes the entries that the log has now, and returns the next with its keys. Like ones in a row are merged.
    #[operation(Computer, Internal)]
    pub(crate) fn settle_roll_log(
        &self,
        done: &[String],
    ) -> Result<Option<(Vec<String>, RollLogEntry)>, Error> {
        for key in done {
            self.store.remove(&OUTBOX.at(key))?;
        }
        let mut all = self.store.settings_under(OUTBOX)?.into_iter().rev();
        let Some((key, mut first)) = all.next() else { return Ok(None) };
        let mut keys = vec![key];
        for (key, next) in all {
            let is_like = (&next.by, next.action, &next.subject, &next.reason)
                == (&first.by, first.action, &first.subject, &first.reason);
            if !is_like || first.recipients.len() + next.recipients.len() > ROLL_AT_ONCE_MAX {
                break;
            }
            first.recipients.extend(next.recipients);
            keys.push(key);
        }
        Ok(Some((keys, first)))
    }
}

fn needs_list() -> Error {
    let message = "a membership is confirmed by the member list, which can end it again";
    Error::new(Exit::Refused, message, "upload a list with this person").with_code(Code::ROLL_NEEDS_LIST)
}
