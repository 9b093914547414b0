//! Cards: what the open network sees of a member whose profile is for employers.
//!
//! A card shares no key, id or time with its profile. Its key is derived from the view's secret, and its times are midnights, UTC.
//!
//! Specification: `spec/card.md`.

use std::cmp::Reverse;

use serde::{Deserialize, Serialize};

use super::{
    series::Leases,
    signing::{LEAD_MS, SEQUENCE_SPAN},
};
use crate::{
    consent::{Consent, Present},
    key::{PublicKey, SecretKey},
    limits::{CARD_SKILLS_MAX, HUBS_MAX, LEASE_MAX_MS, SERIES_STEP_MS},
    signed::Signed,
    skill::SkillId,
    staff_map::start_of_day,
    summary::{Claim, Content, Reach, Summary, Tombstone},
    terms::Region,
    vocabulary::{Skill, Vocabulary, licence},
    wire,
};

/// What the card of a profile says. `None` for a profile without an occupation or a country.
pub fn content(profile: &Content, vocabulary: &Vocabulary) -> Option<Content> {
    let claimed = || profile.claims().iter().map(Claim::skill);
    // A further occupation has a lower weight, and comes first if a certificate backs it.
    let occupations =
        profile.claims().iter().filter_map(|claim| Some((claim, vocabulary.occupation(claim.skill())?)));
    let (_, occupation) = occupations.min_by_key(|(claim, _)| Reverse(claim.counted_level()))?;
    let is_required = |id: &&SkillId| {
        licence::get(id).is_some_and(|one| one.occupations.contains(&occupation.id))
            && licence::is_statutory(id)
    };
    // The commonest, since a rare skill could name her.
    let mut skills = Vec::from_iter(vocabulary.essential(occupation).chain(vocabulary.optional(occupation)));
    skills.retain(|skill| !licence::is_exact(&skill.id) && profile.claim(&skill.id).is_some());
    skills.sort_by_key(|skill: &&Skill| (vocabulary.idf(&skill.id), skill.id.clone()));
    skills.dedup_by_key(|skill| skill.id.clone());
    let skills = skills.into_iter().take(CARD_SKILLS_MAX).map(|skill| &skill.id);
    Some(Content::of_card(&occupation.id, &region(profile)?, claimed().filter(is_required).chain(skills)))
}

fn region(profile: &Content) -> Option<Region> {
    profile.terms().region.clone().or_else(|| Some(profile.area()?.town()?.region()))
}

/// The leases of a card at one hub.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Card {
    /// Public summaries that are marked as cards.
    pub leases: Leases,
    /// One for each lease. It withdraws no later one, so that a card returns when its group is large enough again.
    pub tombstones: Vec<Signed<Tombstone>>,
}

impl Card {
    /// Signs the card for a profile's leases at one hub. The same arguments give the same card, and the first hub and the standby
    /// get the same key. `None` for a profile without [`content`], or one that ends on the day on which it begins.
    pub fn sign(view: &SecretKey, profile: &Leases, vocabulary: &Vocabulary) -> Option<Card> {
        let first = profile.first();
        let whole = content(first.content(), vocabulary)?;
        let (occupation, country) = whole.card_group()?;
        let secret = blake3::derive_key("knackmesh/2 card", &view.seed());
        let series = wire::encode(&(first.issued(), &whole));
        let key = SecretKey::from_seed(*blake3::keyed_hash(&secret, &series).as_bytes());

        let begins = start_of_day(first.issued());
        let rank = first.sequence().saturating_add(LEAD_MS).saturating_sub(first.issued().unix_ms());
        let start = begins.minus_ms(SEQUENCE_SPAN).unix_ms() + rank;
        let sign = |(step, covered): (u64, &Signed<Summary>)| {
            // A claim leaves the card when it leaves the profile, as that of an expired licence does.
            let (covered, issued) = (covered.body(), begins.plus_ms(step * SERIES_STEP_MS));
            covered.content().claim(occupation)?;
            let others = whole.claims().iter().skip(1).map(Claim::skill);
            let others = others.filter(|id| covered.content().claim(id).is_some());
            let lease_ms = start_of_day(covered.expires()).since_ms(issued).min(LEASE_MAX_MS);
            let content = Content::of_card(occupation, country, others);
            let consent = Consent::give(key.public(), content, Present::Ask, issued, lease_ms).ok()?;
            let (consent, sequence) = (Signed::sign(consent, &key), start + step * HUBS_MAX as u64);
            let reach = Reach::Direct(first.reach().node().clone());
            let lease = Summary::new(&consent, sequence, reach, issued).and_then(Summary::into_card).ok()?;
            // Until a whole lease after its issue, since an earlier lease may end later than this one.
            let tombstone = Tombstone::new(&lease, issued.plus_ms(LEASE_MAX_MS), issued);
            Some((Signed::sign(lease, &key), Signed::sign(tombstone, &key)))
        };
        let (leases, tombstones): (Vec<_>, Vec<_>) = (0..).zip(profile.all()).map_while(sign).unzip();
        Some(Card { leases: leases.try_into().ok()?, tombstones })
    }

    /// The key under which it is announced and invited.
    pub fn key(&self) -> PublicKey {
        self.leases.first().view()
    }

    /// Whether it is a card of these leases: it says nothing that they do not, outlasts none, and has none of their times.
    pub fn is_for(&self, profile: &Leases) -> bool {
        let group = self.leases.first().content().card_group();
        // Another version may place an area at a border in the other country.
        let region = profile.first().content().terms().region.as_ref();
        let fits =
            |((lease, tombstone), covered): ((&Signed<Summary>, &Signed<Tombstone>), &Signed<Summary>)| {
                let (card, covered) = (lease.body(), covered.body());
                card.is_card()
                    && !lease.is_restricted()
                    && card.content().card_group() == group
                    && card
                        .content()
                        .claims()
                        .iter()
                        .all(|claim| covered.content().claim(claim.skill()).is_some())
                    && card.issued() == start_of_day(covered.issued())
                    && card.expires() == start_of_day(card.expires())
                    && card.expires() <= covered.expires()
                    && *tombstone.body()
                        == Tombstone::new(card, card.issued().plus_ms(LEASE_MAX_MS), card.issued())
            };
        let leases = self.leases.all();
        self.key() != profile.first().view()
            && self.leases.first().reach() == profile.first().reach()
            && group.is_some_and(|(_, country)| region.is_none_or(|region| country.contains(region)))
            && leases.len() == self.tombstones.len()
            && leases.len() <= profile.all().len()
            && leases.iter().zip(&self.tombstones).zip(profile.all()).all(fits)
    }
}
