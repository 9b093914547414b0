//! What one profile hands to another, and what a further or replaced profile must not do.

pub mod api;

use knackmesh_protocol::{credential::Credential, text::shown, time::Timestamp};

use crate::{
    api::{Code, Error, Exit, profiles::Handover},
    clock::now,
    home::Home,
    open_home::OpenHome,
    store::{NETWORK, PROFILE_NUMBERS, ProfileNumbers, Progress, Store, records},
};

/// The settings that every new profile starts with: who may read and write, whom the owner trusts, and the discreet switch.
const RULES: [&str; 7] = [
    records::VISIBILITY.name(),
    records::INQUIRY_RULES.name(),
    records::TRUST.name(),
    records::TRUST_FOLLOWED.name(),
    records::TRUST_ANCHORS.name(),
    records::WITNESS_POLICY.name(),
    records::DISCREET.name(),
];
/// Those that a fresh pseudonym takes over too. The words of her CV are not among them: no two people have the same, so one
/// search would lead from the old profile to the new.
const CLAIMS: [&str; 9] = [
    records::PROFILE.name(),
    records::PLACE.name(),
    records::OWN_WORDS.name(),
    records::PROFILE_DECLINED.name(),
    records::INTRODUCTION.name(),
    records::OWN_LEVELS.name(),
    records::CHOSEN_CLAIMS.name(),
    records::PAPER_CERTIFICATES.name(),
    records::CHECKLIST.name(),
];

#[knackmesh_macros::operations]
impl OpenHome {
    /// Copies settings into a profile that nobody has open.
    #[operation]
    pub(crate) fn seed_profile(&self, name: &str, with_claims: bool) -> Result<(), Error> {
        let new = self.home.profile_named(name).filter(|new| new.profile_file().is_incomplete);
        let new = Store::open(&new.ok_or_else(|| not_found(name))?)?;
        for setting in RULES.iter().chain(CLAIMS.iter().filter(|_| with_claims)) {
            self.store.copy_setting(setting, &new)?;
        }
        OpenHome::untick_words_in(&new)?;
        // Neither home counts as unused from now on, so no restore replaces it.
        [&self.store, &new].iter().try_for_each(|store| store.put(records::HAS_PROFILES, &true))?;
        Ok(new.flush()?)
    }

    pub(crate) fn profile_numbers(&self) -> Result<ProfileNumbers, Error> {
        Ok(self.store.get(PROFILE_NUMBERS)?.unwrap_or_default())
    }

    /// The numbers below `next` are used. With `has_searched`, no lost profile is left to find.
    #[operation]
    pub(crate) fn note_profiles(&self, next: u32, has_searched: bool) -> Result<(), Error> {
        let known = self.profile_numbers()?;
        let numbers = ProfileNumbers {
            next: known.next.max(next),
            lost_from: known.lost_from.filter(|_| !has_searched),
        };
        Ok(self.store.put(PROFILE_NUMBERS, &numbers)?)
    }

    #[operation(name = GetHandover)]
    pub(crate) fn handover(&self, id: &str) -> Result<Handover, Error> {
        let (id, kept) = self.named(id)?;
        if kept.copy.is_some() {
            let message = "a single-use copy would link two profiles, so it stays in its own";
            return Err(Error::new(Exit::Refused, message, "name the credential that is bound to your DID"));
        }
        Ok(Handover { log_proof: self.store.log.proof(&id)?, id, kept })
    }

    #[operation]
    pub(crate) fn take_handover(&self, handover: Handover) -> Result<(), Error> {
        let Handover { id, kept, log_proof } = handover;
        self.store.put_credential(&id, &kept)?;
        if let Ok(credential) = Credential::parse(&kept.text) {
            self.store.inquiries.remember_issuer(&credential)?;
        }
        Ok(log_proof.map_or(Ok(()), |proof| self.store.log.put_proof(&id, &proof))?)
    }

    /// When the last lease, open inquiry and retention period end.
    #[operation(name = GetNeededUntil)]
    pub(crate) fn needed_until(&self) -> Result<Option<Timestamp>, Error> {
        let mut ends = vec![self.store.published()?.greatest_expiry];
        for (_, thread) in self.store.inquiries.all(false)? {
            ends.extend((thread.state == Progress::Delivered).then(|| thread.inquiry.body().reply_by()));
        }
        let rows = self.consent_rows()?.into_iter().map(|(row, _)| row);
        ends.extend(
            rows.filter(|row| row.to != NETWORK && row.deleted.is_none()).filter_map(|row| row.until),
        );
        Ok(ends.into_iter().max().filter(|end| *end > now()))
    }

    pub(crate) fn check_may_publish(&self) -> Result<(), Error> {
        if let Some(name) = self.home.replaced_by()? {
            let message = format!("a fresh pseudonym has replaced this profile, which stays hidden: {name}");
            let hint = format!("publish that one: `knack --profile '{name}' publish`");
            return Err(Error::new(Exit::Refused, message, hint).with_code(Code::PROFILE_REPLACED));
        }
        if self.home.is_profile() && self.used_hubs()?.is_empty() { Err(needs_hub()) } else { Ok(()) }
    }

    #[operation]
    fn get_profile_numbers(&mut self) -> Result<Option<crate::store::ProfileNumbers>, Error> {
        self.profile_numbers().map(Some)
    }
}

/// Postings and status lists are numbered under the root key, so only one store may keep them.
pub(crate) fn require_main(home: &Home, what: &str) -> Result<(), Error> {
    if !home.is_profile() {
        return Ok(());
    }
    let message = format!("only the main profile can {what}");
    Err(Error::new(Exit::Refused, message, "leave out --profile").with_code(Code::MAIN_PROFILE_ONLY))
}

pub fn not_found(name: &str) -> Error {
    Error::new(Exit::Usage, format!("there is no profile `{}`", shown(name)), "see `knack profile list`")
        .with_code(Code::PROFILE_NOT_FOUND)
}

pub fn needs_hub() -> Error {
    let message = "a further profile needs a hub: without one, your IP address would link your profiles";
    Error::new(Exit::Refused, message, "use one first: `knack join LINK`").with_code(Code::PROFILE_NEEDS_HUB)
}
