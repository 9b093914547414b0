//! A home after its keys were replaced: what ends with the old ones, and what they are still used for.

pub mod api;

use knackmesh_protocol::{
    decision::Decision,
    id::Id,
    key::{Did, PublicKey, SecretKey, SigningKey},
};

use crate::{
    api::{
        Code, Error, Exit,
        key_replacement::{Download, Replacement},
        workspace::{AccountState, Team},
    },
    clock::now,
    language::{Language, Translate},
    open_home::OpenHome,
    store::{
        Progress, StoreError,
        records::{self, Key, Prefix},
    },
};

pub(super) const REPLACEMENT: Key<Replacement> = records::KEY_REPLACEMENT.of();
const DOWNLOADS: Prefix<Download> = records::BACKUP_DOWNLOADS.of();

#[knackmesh_macros::operations]
impl OpenHome {
    /// Credentials' ids and copies' status indices derive from it, so that a replacement changes neither.
    pub(crate) fn first_root(&self) -> &SecretKey {
        self.former.first().map_or(&self.identity.root, |keys| &keys.root)
    }

    pub(crate) fn former_root(&self, did: &Did) -> Option<&SecretKey> {
        let mut roots = self.former.iter().map(|keys| &keys.root);
        roots.find(|root| root.did() == *did || SigningKey::p256_beside(root).did() == *did)
    }

    /// That former root key, or else the current one.
    pub(crate) fn root_for(&self, key: PublicKey) -> &SecretKey {
        self.former
            .iter()
            .map(|keys| &keys.root)
            .find(|root| root.public() == key)
            .unwrap_or(&self.identity.root)
    }

    /// The root key that signed an own inquiry.
    pub(crate) fn conversation_root(&self, inquiry: Id) -> Result<&SecretKey, StoreError> {
        let thread = if self.former.is_empty() { None } else { self.store.inquiries.of_inquiry(inquiry)? };
        Ok(thread.map_or(&self.identity.root, |(_, thread)| self.root_for(thread.inquiry.body().seeker())))
    }

    /// The current one first.
    pub(crate) fn node_keys(&self) -> impl Iterator<Item = &SecretKey> {
        std::iter::once(&self.identity.node).chain(self.former.iter().map(|keys| &keys.node))
    }

    #[operation(name = GetReplacement, Computer)]
    pub(crate) fn replacement(&self) -> Result<Replacement, StoreError> {
        Ok(self.store.get(REPLACEMENT)?.unwrap_or_default())
    }

    /// Ends all that a backup with the old keys gives access to. The caller commits.
    pub(crate) fn retire_keys(&mut self) -> Result<(), Error> {
        let at = now();
        let newest = self.store.pickups().issued_directly(u64::MAX, 1)?.pop();
        let newest_pickup = self.void_codes(at, self.replacement()?.at)?;
        let state = Replacement {
            generation: self.former.len(),
            at,
            newest_pickup,
            last_pickup: newest_pickup,
            issued_below: newest.map_or(0, |(number, _)| number + 1),
            ..Replacement::default()
        };
        let team = Team { awaits_review: !state.is_complete(), ..self.workspace_team()? };
        let language = team.owners().find_map(|owner| Language::of_tag(&owner.language));
        self.void_sign_ins(team)?;
        self.end_former_conversations(language.unwrap_or_default())?;
        self.store.remove_between(records::MOVED_FOLDERS, "", "~")?;
        self.store.remove_between(records::UPLOADED_LISTS, "", "~")?;
        self.store.remove(records::LINKAGE)?;
        self.store.expedite();
        Ok(self.store.put(REPLACEMENT, &state)?)
    }

    fn void_sign_ins(&self, mut team: Team) -> Result<(), Error> {
        for account in &mut team.accounts {
            // The identity at a provider is no secret. A new `since` ends API tokens.
            let identity = account.identity.take();
            account.reset(if account.is_active() {
                AccountState::Active { since: now() }
            } else {
                AccountState::Removed
            });
            account.identity = identity;
        }
        self.put_team(team).map(drop)
    }

    fn end_former_conversations(&mut self, language: Language) -> Result<(), Error> {
        let contact = self.read_organisation(false)?.map(|own| own.contact);
        for (number, thread) in self.store.inquiries.all(true)? {
            let asked = thread.inquiry.body();
            if asked.seeker() == self.identity.root.public() {
                continue;
            }
            let contact = contact.as_deref().unwrap_or(&asked.undertaking().contact);
            let text = language.with("key-conversation-ended", [("contact", contact.into())]);
            // A plain ending reads as a rejection.
            let is_undecided = thread.state == Progress::Accepted && thread.stated_decision().is_none();
            let decision = is_undecided.then_some(Decision::Closed);
            let is_open = thread.state == Progress::Accepted
                || now() < super::inquiry::conversation::last_reply(&thread);
            match if is_open { self.close_deciding(&[number], decision, &text) } else { Ok(Vec::new()) } {
                // It has no room for another message.
                Err(error) if error.exit == Exit::Refused => {
                    self.store
                        .inquiries
                        .put(number, &crate::store::Thread { state: Progress::Ended, ..thread })?;
                }
                ended => drop(ended?),
            }
        }
        Ok(())
    }

    #[operation(name = NoteAnnounced, Computer, socket = "note_replacement_announced")]
    pub(crate) fn note_replacement_announced(&self) -> Result<(), StoreError> {
        self.store.put(REPLACEMENT, &Replacement { is_announced: true, ..self.replacement()? })
    }

    #[operation(Computer, role = Owner, logs = "key-reviewed")]
    pub(crate) fn confirm_review(&self) -> Result<(), Error> {
        let state = self.replacement()?;
        if state.generation == 0 {
            return Err(Error::new(
                Exit::Refused,
                "the key has not been replaced yet",
                "see `knack node replace-key`",
            ));
        }
        if !self.store.issued.outdated()?.is_empty() {
            let message = "this home was restored from a backup and does not know of later revocations";
            let hint = "confirm the restore in the workspace, or read the published lists: \
                `knack issuer status-list export --out DIR --from DIR|URL`";
            return Err(Error::new(Exit::Refused, message, hint).with_code(Code::STATUS_OUTDATED));
        }
        self.put_team(Team { awaits_review: false, ..self.workspace_team()? })?;
        Ok(self.store.put(REPLACEMENT, &Replacement { is_reviewed: true, ..state })?)
    }

    #[operation(Computer, Internal, role = Owner)]
    pub(crate) fn record_download(&self, account: u64) -> Result<(), StoreError> {
        let download = Download { at: now(), account, root: self.identity.root.public() };
        self.store.expedite();
        self.store.put(&DOWNLOADS.at(format!("{:016x}-{account}", download.at.unix_ms())), &download)
    }

    /// The latest first.
    #[operation(name = ListDownloads, Computer)]
    pub(crate) fn downloads(&self) -> Result<Vec<Download>, StoreError> {
        Ok(self.store.settings_under(DOWNLOADS)?.into_iter().map(|(_, download)| download).collect())
    }

    #[operation(Computer)]
    fn get_conversation_root(&mut self, inquiry: Id) -> Result<PublicKey, Error> {
        Ok(self.conversation_root(inquiry)?.public())
    }
}
