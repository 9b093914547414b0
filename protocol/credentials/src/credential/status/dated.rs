//! Status that outlives a hub: a list that is old but still valid counts, with its date.
//!
//! Specification: `spec/status.md`, "Dated status".

use super::{Check, CheckName, Checks, Credential, StatusList, Verifier, list_urls};
use crate::time::Timestamp;

/// The reason code of a dated status.
pub const AS_OF: &str = "status-as-of";

/// The origin, the folder and the name in the URL of a status list at a hub.
pub fn hosted_at(url: &str) -> Option<(&str, &str, &str)> {
    let (origin, path) = url.rsplit_once("/status/")?;
    let (folder, name) = path.split_once('/')?;
    let is_folder = folder.len() == 32 && folder.bytes().all(|byte| byte.is_ascii_hexdigit());
    let is_name = !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    (is_folder && is_name).then_some((origin, folder, name))
}

#[doc(hidden)]
impl StatusList {
    /// The list as a hub's copy: it is as old as its signature, and speaks only for its signer's credentials.
    #[must_use]
    pub fn mirrored(self) -> Self {
        StatusList { fetched: None, is_mirrored: true, ..self }
    }

    pub fn valid_until(&self) -> Option<Timestamp> {
        self.valid_until
    }
}

impl Credential {
    /// The date of its status and the end of its lists, if these are too old to be fresh and count all the same.
    #[doc(hidden)]
    pub fn dated_status(&self, verifier: &Verifier<'_>) -> Option<(Timestamp, Timestamp)> {
        let issuer = self.issuer_did().filter(|issuer| verifier.trust.accepts_dated_status(issuer))?;
        let lists = &verifier.known.status_lists;
        let period = |url: String| {
            hosted_at(&url)?;
            // A staple alone is not enough: a holder would keep the last list before her revocation.
            let mut obtained =
                lists.0.get(&url)?.iter().filter(|one| one.fetched.is_some() || one.is_mirrored);
            obtained.find(|one| one.issuer() == Some(issuer))?;
            let list = lists.get(&url, Some(issuer)).filter(|list| list.issuer() == Some(issuer))?;
            Some((list.as_of(), list.valid_until?))
        };
        let periods: Vec<(Timestamp, Timestamp)> = list_urls(self).map(period).collect::<Option<_>>()?;
        let (as_of, until) = periods.into_iter().reduce(|a, b| (a.0.min(b.0), a.1.min(b.1)))?;
        let is_dated = verifier.now.since_ms(as_of) > verifier.status_age_max_ms && verifier.now < until;
        (is_dated && self.statutory_licences(true, verifier.vocabulary).is_empty()).then_some((as_of, until))
    }
}

pub(super) fn accept(credential: &Credential, verifier: &Verifier<'_>, checks: &mut Checks) {
    if checks.unrevoked == Check::Stale
        && let Some((as_of, _)) = credential.dated_status(verifier)
    {
        checks.state(CheckName::Unrevoked, Check::Pass, AS_OF, format!("not revoked as of {as_of}"));
        checks.date(CheckName::Unrevoked, as_of);
        checks.state(CheckName::Fresh, Check::NotChecked, AS_OF, "no later status list is known".to_owned());
    }
}
