//! Issuers of other systems' badges. A hub confirms their badges without its operator, and a contract can name them.

use knackmesh_protocol::{credential::open_badge_2::Profile, limits::SHOWN_TEXT_BYTES_MAX, text::shown};

use super::Trust;
use crate::{
    api::{
        Code, Error, Exit,
        hub::{SetBadgeIssuer, confirmations::BadgeIssuer},
    },
    fetch::{Freshness, Kind},
    hub_settings::HubSettings,
    wallet::source,
};

#[knackmesh_macros::boxed]
impl Trust<'_> {
    /// The issuer whose profile is at `url`. A URL without a path means every issuer at that site.
    #[doc(hidden)]
    pub async fn find_badge_issuer(&self, url: &str) -> Result<BadgeIssuer, Error> {
        let url = url.trim();
        let site = BadgeIssuer {
            id: format!("{}/", url.trim_end_matches('/').to_lowercase()),
            name: url.trim_start_matches("https://").trim_end_matches('/').to_owned(),
        };
        if site.is_site() {
            return crate::api::inquiry::details::origin_of(url).map(|_| site);
        }
        let fetcher = source::fetcher(Some(self.client.home()?), false)?;
        let fetched = fetcher.get(url, Kind::Badge, Freshness { max_age_ms: 0 }).await;
        let bytes = fetched.map_err(|e| source::not_fetched(&e))?.bytes;
        match Profile::parse(&String::from_utf8_lossy(&bytes)) {
            Ok(profile) if profile.id == url => {
                Ok(BadgeIssuer { id: profile.id, name: shown(&profile.name) })
            }
            _ => {
                let message = format!("{}: this is not the address of an issuer's profile", shown(url));
                let hint = "`knack verify BADGE --json` shows it as `issuer`";
                Err(Error::new(Exit::Usage, message, hint).with_code(Code::BADGE_LINK))
            }
        }
    }

    /// Accepts an issuer, or stops accepting it, which ends a hub's confirmations of its badges. A hub's log names `by`.
    #[doc(hidden)]
    pub async fn set_badge_issuer(&self, issuer: &BadgeIssuer, accepts: bool, by: &str) -> Result<(), Error> {
        // Reports cut longer addresses, so that two issuers could read the same.
        if issuer.id.len() + size_of::<char>() >= SHOWN_TEXT_BYTES_MAX {
            return Err(Error::new(Exit::Usage, "the issuer's address is too long", "accept its whole site"));
        }
        let is_hub = HubSettings::path(self.client.home()?).exists();
        // First, so that the removal can be repeated if this fails.
        if is_hub && !accepts {
            self.client.console(by).end_badges_of(issuer).await?;
        }
        self.client
            .call(SetBadgeIssuer { id: issuer.id.clone(), name: accepts.then(|| issuer.name.clone()) })
            .await?;
        if is_hub {
            self.client
                .console(by)
                .record(if accepts { "accept_issuer" } else { "remove_issuer" }, &issuer.id)
                .await?;
        }
        Ok(())
    }
}
