//! Which statutory licences a hosted workspace may issue: those for which its hub has named it.
//!
//! Followers of earlier releases recognise a confirmed school for everything, so the hub does not sign the others.

use knackmesh_protocol::{credential::Credential, role::Offer, skill::SkillId, vocabulary::licence};

use crate::{
    api::{Code, Error, Exit},
    hub_settings::HubSettings,
    open_home::OpenHome,
};

impl OpenHome {
    /// The title of an employment reference is a position. It passes for a licence only from a recognised issuer.
    pub(super) fn require_authority(&self, credential: &Credential, is_reference: bool) -> Result<(), Error> {
        if self.home.host().is_none() {
            return Ok(());
        }
        self.require_owner_for(credential)?;
        let with_title = !is_reference || self.trust.list.get(&self.identity.root.did()).is_some();
        let mut stated = credential.statutory_licences(with_title, Some(&self.vocabulary));
        // A pickup's trial is issued to the workspace itself, and a self-issued credential awards no title.
        if with_title && credential.subject() == Some(&self.identity.root.did()) {
            stated.extend(credential.name().and_then(|title| licence::credential_id(&title)));
        }
        self.require_named(&stated)
    }

    /// The same for the certificate of a course, before anybody enrols.
    pub(crate) fn require_authority_for(&self, offer: &Offer) -> Result<(), Error> {
        let gains = offer.gains().iter().map(|gain| gain.skill.clone());
        self.require_named(&Vec::from_iter(gains.chain(licence::credential_id(offer.title()))))
    }

    fn require_named(&self, stated: &[SkillId]) -> Result<(), Error> {
        let Some(host) = self.home.host().filter(|_| !stated.is_empty()) else { return Ok(()) };
        let (vouching, own) = (self.vouching(), self.identity.root.did());
        let mut licences = stated.iter().filter_map(licence::statutory);
        let Some(lacking) = licences.find(|id| !vouching.authorises(own.as_str(), id)) else { return Ok(()) };
        // Until the first directory arrives, the association's workspace is known by the hub's name.
        if vouching.is_empty()
            && let (Some(hub), Some(profile)) = (HubSettings::load(&host)?, self.read_organisation(false)?)
            && hub.name == profile.name
        {
            return Ok(());
        }
        let message = format!("your hub has not named you as an issuer of {}", licence::label(lacking));
        let hint = "ask the hub's operator to allow it, or take the licence out of the title and the skills";
        Err(Error::new(Exit::Refused, message, hint).with_code(Code::LICENCE_NOT_AUTHORISED))
    }
}
