//! The home's own organisation, the names of others, and the checks of their websites.

use knackmesh_protocol::{
    credential::Signer,
    did::{
        Documents,
        linkage::{self, Entry, Statement},
    },
    jose::{Header, Jws},
    key::Did,
    limits::LINKAGE_TTL_MS,
    text::shown,
};
use serde_json::Value;

use super::Inquiries;
use crate::{
    api::{
        Code, Error, Exit,
        inquiry::{
            GetDirectory, GetOrganisation, RecordWebsiteCheck, SetOrganisation, Track,
            details::{
                Directory, OrganisationProfile, VerificationFile, WebsiteCheck, WebsiteState, domain_of,
                origin_of,
            },
        },
    },
    clock::now,
    fetch::{FetchConfig, Fetcher},
    issuer::did::pretty,
    verify::{Asker, organisation},
};

#[knackmesh_macros::boxed]
impl Inquiries<'_> {
    /// The organisation for which this home sends requests; `None` until it is set.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn organisation(&self) -> Result<Option<OrganisationProfile>, Error> {
        self.client.call(GetOrganisation { with_logo: true }).await
    }

    /// Its name alone.
    #[doc(hidden)]
    pub async fn organisation_name(&self) -> Result<Option<String>, Error> {
        let profile = self.client.call(GetOrganisation { with_logo: false }).await?;
        Ok(profile.map(|profile| profile.name))
    }

    /// Replaces the organisation's profile. Later requests state its name and website.
    ///
    /// # Errors
    /// When the name or the contact is empty, or a field is out of bounds.
    pub async fn set_organisation(&self, profile: OrganisationProfile) -> Result<OrganisationProfile, Error> {
        let profile = self.client.call(SetOrganisation { profile }).await?;
        self.client.associations().introduce_everywhere().await;
        Ok(profile)
    }

    /// The file to put on the organisation's website, valid for a year. It keeps the home's `did:web` at that domain.
    ///
    /// # Errors
    /// When the organisation has no website.
    pub async fn verification_file(&self) -> Result<VerificationFile, Error> {
        let origin = origin_of(&self.own_website().await?)?;
        let signer = Signer::of_key(self.client.home()?.keys()?.root.into());
        let (did, valid_until) = (signer.controller().clone(), now().plus_ms(LINKAGE_TTL_MS));
        let statement = Statement { did, origin: origin.clone(), valid_from: now(), valid_until };
        let header = Header { kid: Some(signer.method().to_owned()), ..Header::default() };
        let claims = Value::Object(statement.claims()).to_string();
        let mut entries = vec![Entry::Jwt(Jws::sign(&header, claims.as_bytes(), signer.key()))];
        let web = self.client.issuer().did_web(domain_of(&origin), None, false)?;
        let of_web = web.did_configuration.content.get("linked_dids").filter(|_| web.is_configured);
        let tokens = of_web.and_then(Value::as_array).into_iter().flatten().filter_map(Value::as_str);
        entries.extend(tokens.map(|token| Entry::Jwt(token.to_owned())));
        // The entries of colleagues stay.
        let (url, did) = (origin.configuration_url(), signer.controller().clone());
        self.client.release().await;
        let fetcher = Fetcher::new(&FetchConfig::from(&self.client.home()?.config()?.fetch), None).ok();
        let mut published = None;
        if let Some(fetcher) = &fetcher {
            published =
                Asker::new(fetcher, &|_| {}).get(&url, crate::fetch::Kind::DidConfiguration, 0).await.ok();
        }
        let mut published = published.and_then(|file| String::from_utf8(file.bytes).ok());
        for old in self.client.home()?.former_keys()? {
            let without =
                published.and_then(|text| linkage::with_entries(&text, &old.root.did(), Vec::new()).ok());
            published = without.as_ref().map(pretty);
        }
        let merged = published.and_then(|text| linkage::with_entries(&text, &did, entries.clone()).ok());
        Ok(VerificationFile {
            url,
            text: pretty(&merged.unwrap_or_else(|| linkage::configuration(entries))) + "\n",
        })
    }

    /// Checks that the organisation's website has the verification file.
    ///
    /// # Errors
    /// When the organisation has no website.
    pub async fn check_own_website(&self) -> Result<WebsiteCheck, Error> {
        let did = self.client.home()?.keys()?.root.did();
        self.check_website(&did, &self.own_website().await?).await
    }

    /// Checks the website that a received inquiry states. See [`Inquiries::check_website`].
    ///
    /// # Errors
    /// When there is no such inquiry, or it states no website.
    pub async fn check_sender(&self, number: u64) -> Result<WebsiteCheck, Error> {
        let report = self.show(number, true).await?;
        let tracked = self.client.call(Track(vec![number])).await?;
        let website = tracked.of(number).details.job.clone().unwrap_or_default().website;
        match report.row.with.parse::<Did>() {
            Ok(did) if !report.row.sent && !website.is_empty() => self.check_website(&did, &website).await,
            _ => Err(no_website(
                &format!("inquiry {number} states no website of its sender"),
                "ask the sender",
            )),
        }
    }

    /// Asks a website whether a `did:key` is its own, and remembers the result. The website sees this computer's IP address.
    ///
    /// # Errors
    /// When `website` is not an address, or the home's fetch settings cannot be used.
    pub async fn check_website(&self, did: &Did, website: &str) -> Result<WebsiteCheck, Error> {
        let origin = origin_of(website)?;
        // Slow servers must not keep the home locked.
        self.client.release().await;
        // Without the cache: the file may have been uploaded a moment ago.
        let fetcher = Fetcher::new(&FetchConfig::from(&self.client.home()?.config()?.fetch), None)
            .map_err(|e| Error::new(Exit::Failed, e.to_string(), e.hint()))?;
        let row =
            organisation(did, &origin, &Documents::default(), now(), &Asker::new(&fetcher, &|_| {})).await;
        let state = match &row.reason {
            None => WebsiteState::Verified,
            Some(reason) if reason.code == "linkage-not-fetched" => WebsiteState::NotChecked,
            Some(_) => WebsiteState::NotConfirmed,
        };
        let reason = row.reason.map(|reason| shown(&reason.reason));
        let check = WebsiteCheck { domain: row.domain, state, at: now(), reason };
        self.client.call(RecordWebsiteCheck { did: did.to_string(), check: check.clone() }).await?;
        Ok(check)
    }

    /// The names that others state, and the checks of their websites.
    #[doc(hidden)]
    pub async fn directory(&self) -> Result<Directory, Error> {
        self.client.associations().look_up(Vec::new()).await;
        self.client.call(GetDirectory {}).await
    }

    async fn own_website(&self) -> Result<String, Error> {
        let profile = self.client.call(GetOrganisation { with_logo: false }).await?;
        profile.map(|profile| profile.website).filter(|website| !website.is_empty()).ok_or_else(|| {
            no_website(
                "the organisation has no website",
                "set one: `knack inquiry organisation --website DOMAIN`",
            )
        })
    }
}

fn no_website(message: &str, hint: &str) -> Error {
    Error::new(Exit::Usage, message, hint).with_code(Code::WEBSITE_INVALID)
}
