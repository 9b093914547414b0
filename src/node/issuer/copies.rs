//! Copies at their issuer: who gets them, and their entries in the status lists.

use knackmesh_protocol::{
    copies::{Copies, GetCopies, Original},
    credential::{
        Check, Credential, Known, Verifier,
        copy::{CopyLists, Template},
        status::Purpose,
        token_status::Reference,
    },
    id::Id,
    key::{Algorithm, Did, PublicKey},
    limits::{COPY_KEYS_MAX, COPY_ORIGINAL_BYTES_MAX},
};

use super::{
    issuance::id_of,
    register::{name_of, own_documents},
};
use crate::{
    api::{Error, issuer::copy_purpose},
    clock::now,
    open_home::OpenHome,
    store::{
        NETWORK,
        pickups::{PickupQuery, Stage},
        records,
    },
};

/// The setting with the digests of the keys that have copies of a credential, by slot.
pub(crate) fn slots_setting(id: &str) -> records::Entry<Vec<Option<Id>>> {
    records::COPY_SLOTS.at(Id::of(id.as_bytes()))
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// Whether this home answers requests for copies that are addressed to its DID.
    ///
    /// Whether the holders of its credentials may find this home's node by its DID. A person with a profile and no organisation
    /// stays hidden: whoever she had endorsed would learn which summary is hers.
    #[operation(name = GetIssuesCopies)]
    pub(crate) fn issues_copies(&self) -> Result<bool, Error> {
        if self.store.issued.count()? == 0 {
            return Ok(false);
        }
        Ok(self.store.consents.last(NETWORK)?.is_none() && self.store.published()?.publication.is_none()
            || self.read_organisation(false)?.is_some()
            || self.home.config()?.issuer.name.is_some()
            || self.store.pickups().list(&PickupQuery::default(), 0, 1)?.1 > 0)
    }

    /// Answers `holder`, whose control of that DID the transport has checked. The caller commits.
    pub(crate) fn copies_for(&mut self, request: &GetCopies, holder: &Did) -> Result<Copies, Error> {
        let text = match &request.original {
            Original::Credential(text) if text.len() <= COPY_ORIGINAL_BYTES_MAX => Some(text.clone()),
            Original::Pickup(secret) => match self.store.pickups().of_secret(secret)? {
                Some(record) if record.stage == Stage::Waiting => return Ok(Copies::Unavailable),
                record => match record.and_then(|record| record.collected) {
                    Some(collected) => {
                        self.store.issued.get(&collected.credential)?.and_then(|issued| issued.text)
                    }
                    None => None,
                },
            },
            _ => None,
        };
        let original =
            text.and_then(|text| Credential::parse(&text).ok()).filter(|one| one.subject() == Some(holder));
        let Some(original) = original else { return Ok(Copies::Unknown) };
        let Some(record) = self.store.issued.get(&id_of(&original))? else { return Ok(Copies::Unknown) };
        let (settings, algorithm) =
            (self.home.config()?.issuer, record.algorithm.unwrap_or(Algorithm::EdDsa));
        let Ok(signer) = self.signer(&settings, original.issuer_did(), algorithm) else {
            return Ok(Copies::Unknown);
        };
        let known = Known { documents: own_documents(&signer)?, ..Known::new() };
        let checks = original.verify(&Verifier::new(now(), &self.trust.list).knowing(&known));
        if original.issuer_did() != Some(signer.controller()) || checks.untampered != Check::Pass {
            return Ok(Copies::Unknown);
        }
        // A version with another status index than the current one was revoked when it was replaced.
        let current = record.text.as_deref().filter(|text| *text != original.text()).map(Credential::parse);
        if record.place.is_some()
            && current.and_then(Result::ok).is_some_and(|one| one.status() != original.status())
        {
            return Ok(Copies::Unprovable);
        }
        if original.valid_from().is_some_and(|from| now() < from) {
            return Ok(Copies::Unavailable);
        }
        let revocation = record.place.map(|place| self.store.issued.mark(&Purpose::Revocation, place));
        let Some(template) =
            Template::of(&original, now()).filter(|_| matches!(revocation, None | Some(Ok(None))))
        else {
            return revocation.transpose().map(|_| Copies::Unprovable).map_err(Error::from);
        };
        let Some(slot) = self.slot_of(&record.id, &request.key)? else { return Ok(Copies::Exhausted) };
        let mut status = None;
        if let Some(place) = record.place
            && let Some(page) = self.store.issued.page(place.page)?
        {
            self.note_copy_list(place.page)?;
            let list = format!("{}/{}", page.base, name_of(&copy_purpose(), place.page, &page));
            status = Some(Reference::new(list, CopyLists::of(self.first_root()).index(place.index, slot)));
        }
        Ok(template.sign(request.key, status.as_ref(), &signer).map_or(Copies::Unprovable, Copies::Issued))
    }

    /// The slot that a key has, or a free one. The search begins at a slot that the key decides, so that a restored home
    /// usually gives the same one again.
    fn slot_of(&self, id: &str, key: &PublicKey) -> Result<Option<usize>, Error> {
        let (setting, digest) = (slots_setting(id), Id::of(key.as_bytes()));
        let mut slots: Vec<Option<Id>> = self.store.get(&setting)?.unwrap_or_default();
        slots.resize(COPY_KEYS_MAX, None);
        let mut order = (0..COPY_KEYS_MAX).map(|n| (n + usize::from(digest.0[0])) % COPY_KEYS_MAX);
        let slot = order.find(|slot| slots[*slot].is_none_or(|taken| taken == digest));
        if let Some(slot) = slot.filter(|slot| slots[*slot].is_none()) {
            slots[slot] = Some(digest);
            self.store.put(&setting, &slots)?;
        }
        Ok(slot)
    }
}
