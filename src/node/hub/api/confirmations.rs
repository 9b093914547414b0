//! Confirmations that members asked for one by one, and the accepted issuers of other systems' badges.

use knackmesh_protocol::{
    id::Id, key::PublicKey, limits::SHOWN_TEXT_BYTES_MAX, skill::SkillId, time::Timestamp,
    vocabulary::licence,
};
use serde::{Deserialize, Serialize};

use crate::api::{Code, issuer::pickup::PickupRow};

impl Code {
    /// A link leads to a web page, and not to a badge or its issuer's profile.
    pub const BADGE_LINK: Code = Code::new("badge_link");
    /// A badge is revoked, expired or forged, or its issuer is not established.
    pub const BADGE_UNVERIFIED: Code = Code::new("badge_unverified");
}

/// An accepted issuer of badges that are bound to an e-mail address.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BadgeIssuer {
    /// The URL of its profile, its DID, or `https://HOST/` for every issuer at that site.
    pub id: String,
    pub name: String,
}

impl BadgeIssuer {
    pub fn is_site(&self) -> bool {
        self.id
            .strip_prefix("https://")
            .is_some_and(|rest| rest.split_once('/').is_some_and(|(_, path)| path.is_empty()))
    }

    pub fn covers(&self, issuer: &str) -> bool {
        self.id == issuer || (self.is_site() && format!("{issuer}/").starts_with(&self.id))
    }

    /// This issuer under the name that was accepted for it, or else for its site. Anybody can type any name at a site, and
    /// change it later.
    pub fn as_accepted(&self, accepted: &[BadgeIssuer]) -> Option<BadgeIssuer> {
        let entry = accepted.iter().filter(|one| one.covers(&self.id)).min_by_key(|one| one.is_site())?;
        let name = if entry.name.is_empty() { &entry.id } else { &entry.name };
        Some(BadgeIssuer { id: self.id.clone(), name: name.clone() })
    }
}

/// The owner of a mailbox at this hub.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Requester {
    pub view: PublicKey,
    /// Her confirmed e-mail address.
    pub address: Option<String>,
    pub is_visitor: bool,
}

/// What a hub keeps of a confirmation until it ends.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Confirmation {
    /// Its number in the association's workspace.
    pub pickup: u64,
    /// The pickup's class. After a restore, the number alone could mean another pickup.
    pub batch: String,
    pub view: PublicKey,
    /// The licence's name.
    pub label: String,
    /// A keyed hash of the licence number.
    pub number: Option<Id>,
    pub until: Option<Timestamp>,
    /// A badge that its issuer can revoke.
    pub badge: Option<String>,
    /// The id of the badge's issuer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub issuer: Option<String>,
    pub unverified_since: Option<Timestamp>,
    /// Whether its holder was last told that it is suspended.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_suspended: bool,
}

impl Confirmation {
    pub fn new(row: &PickupRow, view: PublicKey, label: String) -> Self {
        Confirmation {
            pickup: row.number,
            batch: row.batch.clone(),
            view,
            label,
            number: None,
            until: row.valid_until.map(|until| until.instant),
            badge: None,
            issuer: None,
            unverified_since: None,
            is_suspended: false,
        }
    }
}

/// A badge in the wallet that is bound to no DID, and not known to have ended.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct HeldBadge {
    pub id: Id,
    pub title: String,
    pub claim: SkillId,
    /// With the name that it states for itself.
    pub issuer: Option<BadgeIssuer>,
    pub until: Option<Timestamp>,
}

/// A published proof holds only claims, so a badge's issuer travels in one: `TITLE, issued by NAME`.
///
/// Specification: `spec/hub-directory.md`.
pub mod origin {
    use super::{SHOWN_TEXT_BYTES_MAX, SkillId, licence};

    const SEPARATOR: &str = "-issued-by-";

    /// The title of a badge's confirmation; `None` if it is too long for a claim.
    pub fn title(label: &str, issuer: &str) -> Option<String> {
        let title = format!("{label}, issued by {issuer}");
        (title.len() <= SHOWN_TEXT_BYTES_MAX && is_origin(&licence::slug_id(&title)?)).then_some(title)
    }

    /// The badge and its issuer, as such a title spells them.
    pub fn parts(title: &str) -> Option<(&str, &str)> {
        title.split_once(", issued by ")
    }

    /// The claim that `issuer` awarded `badge`.
    pub fn claim(badge: &SkillId, issuer: &str) -> Option<SkillId> {
        licence::slug_id(&title(&label(badge)?, issuer)?)
    }

    pub fn is_origin(claim: &SkillId) -> bool {
        licence::is_named_credential(claim) && claim.as_str().contains(SEPARATOR)
    }

    /// The issuer's name, if `claim` states the origin of `badge`.
    pub fn issuer(claim: &SkillId, badge: &SkillId) -> Option<String> {
        let (title, issuer) = claim.as_str().split_once(SEPARATOR)?;
        let (scheme, _) = title.rsplit_once(':')?;
        let name = licence::credential_name(&format!("{scheme}:{issuer}").parse().ok()?)?;
        (licence::slug_id(&label(badge)?)?.as_str() == title).then_some(name)
    }

    /// Whether `claim` only states the origin of one of `badges`, whose mark says the same.
    pub fn is_of_any<'a>(claim: &SkillId, mut badges: impl Iterator<Item = &'a SkillId>) -> bool {
        badges.any(|badge| issuer(claim, badge).is_some())
    }

    pub(super) fn label(badge: &SkillId) -> Option<String> {
        licence::credential_name(badge).or_else(|| Some(licence::get(badge)?.label.clone()))
    }
}

/// A confirmation whose holder nobody checked does not state the licence. Its title is its only claim, so a holder cannot
/// present the licence without the caveat.
///
/// Specification: `spec/hub-directory.md`.
pub mod unchecked {
    use super::{SHOWN_TEXT_BYTES_MAX, SkillId, licence, origin};

    /// `Holder not checked: LICENCE`, shortened until its claim can be recognised.
    pub fn title(of: &SkillId) -> String {
        let mut title =
            format!("Holder not checked: {}", origin::label(of).unwrap_or_else(|| of.to_string()));
        while (title.len() > SHOWN_TEXT_BYTES_MAX || !is_title(&title)) && title.pop().is_some() {}
        title
    }

    pub fn claim(of: &SkillId) -> Option<SkillId> {
        licence::slug_id(&title(of))
    }

    pub fn is_claim(claim: &SkillId) -> bool {
        licence::is_named_credential(claim) && claim.as_str().contains(":holder-not-checked")
    }

    pub fn is_title(title: &str) -> bool {
        licence::slug_id(title).is_some_and(|claim| is_claim(&claim))
    }

    /// The name of the licence that such a claim is about.
    pub fn label(seen: &SkillId) -> Option<String> {
        let name = licence::credential_name(seen).filter(|_| is_claim(seen))?;
        let known = licence::all().iter().find(|known| claim(&known.id).as_ref() == Some(seen));
        known.map(|known| known.label.clone()).or_else(|| Some(name.splitn(4, ' ').nth(3)?.to_owned()))
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn only_a_whole_site_covers_other_addresses() {
        let covers = |id: &str, issuer| BadgeIssuer { id: id.to_owned(), name: String::new() }.covers(issuer);
        assert!(covers("https://a.example/", "https://a.example/badges/issuer_json.php?id=7"));
        assert!(!covers("https://a.example/", "https://a.example.org/issuers/1"));
        assert!(!covers("https://a.example/issuers/1", "https://a.example/issuers/12"));
        assert!(!covers("https://a.example/issuers/1/", "https://a.example/issuers/1/../2"));
    }

    #[test]
    fn the_origin_of_every_licence_is_a_claim_of_its_own() {
        for known in licence::all() {
            let claim = licence::credential_id(&origin::title(&known.label, "State Board").unwrap()).unwrap();
            assert_eq!(origin::issuer(&claim, &known.id).as_deref(), Some("State Board"), "{claim}");
        }
    }

    proptest::proptest! {
        #![proptest_config(proptest::test_runner::Config { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..Default::default() })]

        #[test]
        fn an_origin_names_its_issuer_for_its_badge_alone(title in "Q[a-zü+#: ]{1,30}", issuer in "[A-Z][a-zé]{1,9}( [A-Z][a-z]{1,9})?") {
            let [badge, other] = [title.clone(), title + " 2"].map(|name| licence::slug_id(&name).unwrap());
            let claim = origin::claim(&badge, &issuer).unwrap();
            // An id has no accents.
            assert_eq!((origin::issuer(&claim, &badge), origin::issuer(&claim, &other)), (Some(issuer.replace('é', "e")), None));
        }
    }
}
