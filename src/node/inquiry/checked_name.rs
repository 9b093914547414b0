//! The names that issuers have signed for presented credentials, compared with the name in the reply.

use knackmesh_protocol::{
    credential::{Check, Credential, Verifier},
    inquiry::Disclosure,
    reissue::{name_for, stated_name},
    skill::Tier,
    text::shown,
};

use super::presented::credentials;
use crate::{
    api::{Error, inquiry::details::CheckedName, search::proof::mentioned_licences},
    clock::now,
    language::{Language, Translate},
    open_home::OpenHome,
    store::Thread,
};

/// The name credentials in a disclosure.
pub(super) fn names_in(disclosure: &Disclosure) -> impl Iterator<Item = Credential> + use<> {
    credentials(disclosure).into_iter().filter(|one| stated_name(one).is_some())
}

/// Whether its criteria are those of a badge that a hub confirmed by e-mail address.
fn is_by_address(credential: &Credential) -> bool {
    let subject = credential.statements().get("credentialSubject");
    let criteria = subject.and_then(|one| one["achievement"]["criteria"]["narrative"].as_str());
    criteria.is_some_and(|text| {
        [Language::English, Language::German].into_iter().any(|one| one.say("badge-by-address") == text)
    })
}

impl OpenHome {
    pub(crate) fn name_differs(&self, number: u64) -> Result<bool, Error> {
        let Some(thread) = self.store.inquiries.get(number)? else { return Ok(false) };
        Ok(self.checked_names(number, &thread)?.iter().any(|one| one.differs))
    }

    /// A name counts only for the credential that it was signed for, so an own membership does not cover a borrowed licence.
    pub(super) fn checked_names(&self, number: u64, thread: &Thread) -> Result<Vec<CheckedName>, Error> {
        let disclosure = match self.store.inquiries.presented(number)? {
            Some((disclosure, _)) if thread.sent && self.is_retained(number, thread)? => disclosure,
            _ => return Ok(Vec::new()),
        };
        let (mut names, originals): (Vec<_>, Vec<_>) =
            credentials(&disclosure).into_iter().partition(|one| stated_name(one).is_some());
        if !names.is_empty() {
            let known = self.cached_for(&disclosure)?;
            let verifier = Verifier::new(now(), &self.trust.for_candidates).knowing(&known);
            names.retain(|one| one.tier() > Tier::Claimed && one.verify(&verifier).untampered == Check::Pass);
        }
        let given = thread.stated_name();
        let row = |original: &Credential| {
            let name = names.iter().find_map(|one| name_for(one, original)).map(shown);
            let differs =
                name.as_ref().zip(given.as_ref()).is_some_and(|(name, given)| words(name) != words(given));
            let entry = original.issuer_did().and_then(|did| self.trust.for_candidates.get(did));
            let stated = original.statutory_licences(true, None);
            CheckedName {
                credential: shown(&original.title()),
                issuer: shown(original.issuer()),
                name,
                differs,
                by_address: is_by_address(original),
                mentioned_licences: mentioned_licences(&original.title(), &stated, entry),
            }
        };
        Ok(originals.iter().map(row).collect())
    }
}

/// Case, punctuation and order do not make another name. Whether anything else does is for the employer to judge.
fn words(name: &str) -> Vec<String> {
    let parts = name.split(|c: char| c.is_whitespace() || c.is_ascii_punctuation() || c == '’');
    let mut words: Vec<String> = parts.filter(|word| !word.is_empty()).map(str::to_lowercase).collect();
    words.sort();
    words
}

#[cfg(test)]
mod tests {
    use super::words;

    #[test]
    fn only_case_punctuation_and_order_are_ignored() {
        assert_eq!(words("O'SAMPLE, Anne-Marie"), words("Anne Marie O’Sample"));
        for other in ["Maren", "M. Sample", "Karen Sample", "Maren Sample Other", "-"] {
            assert_ne!(words("Maren Sample"), words(other));
        }
    }
}
