//! The home's own organisation, and the names of others.

use knackmesh_protocol::{
    credential::Credential,
    limits::{CONTACT_BYTES_MAX, HEADER_VALUE_BYTES_MAX, LOGO_BYTES_MAX},
    text::shown,
};

use crate::{
    api::{
        Code, Error, Exit,
        inquiry::details::{Attachment, Directory, OrganisationProfile, WebsiteCheck, origin_of},
        workspace::{Access, Concerned, Topic},
    },
    open_home::OpenHome,
    store::records::{self, Key},
};

const PROFILE: Key<OrganisationProfile> = records::ORGANISATION.of();
/// Apart from the profile, which every screen reads.
const LOGO: Key<Option<Attachment>> = records::ORGANISATION_LOGO.of();

#[knackmesh_macros::operations]
impl OpenHome {
    pub(crate) fn organisation_profile(&self) -> Result<Option<OrganisationProfile>, Error> {
        self.read_organisation(true)
    }

    #[operation(name = GetOrganisation)]
    pub(crate) fn read_organisation(&self, with_logo: bool) -> Result<Option<OrganisationProfile>, Error> {
        let logo = if with_logo { self.store.get(LOGO)?.flatten() } else { None };
        Ok(self.store.get(PROFILE)?.map(|profile| OrganisationProfile { logo, ..profile }))
    }

    /// Whoever first needs the profile states it. After that only an owner changes it.
    #[operation(Computer, role = Staff, logs = "organisation")]
    pub(crate) fn set_organisation(
        &mut self,
        profile: OrganisationProfile,
    ) -> Result<OrganisationProfile, Error> {
        let invalid = |message: String| {
            Error::new(Exit::Usage, message, "see `knack inquiry organisation --help`")
                .with_code(Code::ORGANISATION_INVALID)
        };
        let line = |field: &str, text: &str, most: usize| {
            let line = Some(shown(text)).filter(|line| !line.is_empty() && text.trim().len() <= most);
            line.ok_or_else(|| invalid(format!("the organisation's {field} must have 1 to {most} bytes")))
        };
        if self.store.get(PROFILE)?.is_some() {
            self.require(Access::Owner)?;
        }
        self.concerns(Concerned::Named(shown(&profile.name)));
        self.note_author(&Topic::Organisation)?;
        let OrganisationProfile { name, website, contact, logo } = profile;
        if logo.as_ref().is_some_and(|logo| logo.image_type().is_none() || logo.bytes.len() > LOGO_BYTES_MAX)
        {
            return Err(invalid(format!(
                "the logo must be a PNG or JPEG of at most {} MiB",
                LOGO_BYTES_MAX >> 20
            )));
        }
        let profile = OrganisationProfile {
            name: line("name", &name, HEADER_VALUE_BYTES_MAX)?,
            website: match website.trim() {
                "" => String::new(),
                typed => line("website", origin_of(typed)?.as_str(), HEADER_VALUE_BYTES_MAX)?,
            },
            contact: line("contact", &contact, CONTACT_BYTES_MAX)?,
            logo: None,
        };
        self.store.put(PROFILE, &profile)?;
        self.store.put(LOGO, &logo)?;
        Ok(OrganisationProfile { logo, ..profile })
    }

    #[operation(name = GetDirectory)]
    pub(crate) fn directory(&self) -> Result<Directory, Error> {
        let store = &self.store;
        if !store.is_read_only()
            && store.get(records::ISSUERS_NAMED)?.is_none()
            && store.credential_count()? > 0
        {
            // A badge of Open Badges 2.0 does not parse, and states no name.
            for credential in
                store.credentials()?.iter().filter_map(|(_, kept)| Credential::parse(&kept.text).ok())
            {
                store.inquiries.remember_issuer(&credential)?;
            }
            store.put(records::ISSUERS_NAMED, &true)?;
        }
        let recognised = self.trust.list.iter().filter(|(_, entry)| !entry.distrusted);
        Ok(Directory {
            names: store.inquiries.stated_names()?,
            websites: store.inquiries.website_checks()?,
            listed: recognised
                .filter_map(|(did, entry)| Some((did.to_string(), entry.name.clone()?)))
                .collect(),
            vouching: (*self.vouching()).clone(),
        })
    }

    #[operation(role = Staff)]
    fn record_website_check(&mut self, did: String, check: WebsiteCheck) -> Result<(), Error> {
        Ok(self.store.inquiries.put_website_check(&did, &check)?)
    }
}
