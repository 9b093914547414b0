//! Other systems' badges: fetching one by its link, and listing those in the wallet.

use knackmesh_protocol::text::shown;

use super::{File, Wallet, source};
use crate::{
    api::{Code, Error, Exit},
    fetch::{Freshness, Kind},
};

#[knackmesh_macros::boxed]
impl Wallet<'_> {
    /// Fetches a badge by its own URL, or by the link of its page at Credly or a Moodle site.
    #[doc(hidden)]
    pub async fn download(&self, link: &str) -> Result<File, Error> {
        const HINT: &str = "open the link, download the badge as PNG, SVG or JSON, and import that file";
        let link = link.trim();
        let url = assertion_url(link).unwrap_or_else(|| link.to_owned());
        // A hub fetches only JSON and tokens for a phone.
        let kind = if crate::system::is_browser() { Kind::Badge } else { Kind::Credential };
        let fetcher = source::fetcher(Some(self.client.home()?), false)?;
        let fetched = fetcher.get(&url, kind, Freshness { max_age_ms: 0 }).await.map_err(|e| {
            let error = source::not_fetched(&e);
            Error::new(error.exit, error.message, format!("{}; or {HINT}", error.hint))
                .with_code(Code::BADGE_LINK)
        })?;
        let file = File::new(link, fetched.bytes);
        if !file.open().is_ok_and(|found| found.parts.iter().any(|part| !part.is_cv() && part.opened.is_ok()))
        {
            let message = format!("{}: there is no valid badge at this address", shown(link));
            return Err(Error::new(Exit::NotVerified, message, HINT).with_code(Code::BADGE_LINK));
        }
        Ok(file)
    }
}

/// The assertion behind the page that a platform lets people share.
pub fn assertion_url(link: &str) -> Option<String> {
    let id = |text: &str| {
        let id: String = text.chars().take_while(|c| c.is_ascii_hexdigit() || *c == '-').collect();
        (id.len() >= 32).then_some(id)
    };
    if let Some((site, hash)) = link.split_once("/badges/badge.php?hash=") {
        return Some(format!("{site}/badges/assertion.php?b={}&obversion=2", id(hash)?));
    }
    let path =
        link.strip_prefix("https://")?.trim_start_matches("www.").strip_prefix("credly.com/badges/")?;
    Some(format!("https://api.credly.com/v1/obi/v2/badge_assertions/{}", id(path)?))
}
