//! How an employer or a school is shown: the one rule for messages, jobs, the board, check pages and the command line.

pub mod caveats;
pub mod precedence;

use std::{collections::BTreeSet, fmt, sync::Arc};

use knackmesh_protocol::{key::Did, posting::Details, skill::SkillId, text::shown};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use unicode_normalization::UnicodeNormalization;

use self::precedence::Merged;

/// An employer or a school, and who stands behind its name.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Party {
    /// The name in a directory or on the trust list, or else the one that it states.
    pub name: Option<String>,
    /// What backs that name.
    pub standing: PartyStanding,
    /// The hub that has confirmed, invited or barred it.
    pub by: Option<String>,
    /// A domain that is proven to be its own.
    pub domain: Option<String>,
    /// Another organisation, which is confirmed, with the same or a similar name.
    pub resembles: Option<String>,
    /// Whether the owner's lists set it apart: it is barred, or her hub has confirmed employers and not this one.
    pub is_apart: bool,
    /// The domain from which a hub that the owner follows has this employer's job.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub source: Option<String>,
    /// The domain of a hub outside the federation that lists it under this name. That confirms nothing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub outside_hub: Option<String>,
    /// Whether this key is barred only because its organisation has a new one.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_replaced: bool,
}

/// What backs the name of a [`Party`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum PartyStanding {
    /// The owner's trust list names it.
    Listed,
    /// A hub's operator has confirmed it.
    Confirmed,
    /// It has joined a hub by an invitation, and states its name itself.
    Invited,
    /// Nobody, except its domain if it has one.
    #[default]
    Unconfirmed,
    /// A hub's operator has barred it.
    Barred,
}

/// What the directories that a home follows come to. The owner's own entries are left out, since they override.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Vouching {
    #[serde(flatten, with = "precedence")]
    pub merged: Arc<Merged>,
    /// The DIDs of those entries.
    #[serde(default)]
    overridden: BTreeSet<String>,
    /// The hub whose list of employers sets others apart, unless the owner hears from anybody.
    pub selecting: Option<String>,
}

impl Vouching {
    pub fn new(merged: Arc<Merged>, overridden: BTreeSet<String>, is_selective: bool) -> Self {
        Vouching { selecting: merged.selecting.clone().filter(|_| is_selective), merged, overridden }
    }

    fn known(&self, did: &str) -> Option<&Party> {
        self.merged.known.get(did).filter(|_| !self.overridden.contains(did)).map(|(party, _)| party)
    }

    pub fn is_empty(&self) -> bool {
        self.merged.known.keys().all(|did| self.overridden.contains(did))
    }

    /// Whether a directory names an issuer for a statutory licence.
    pub fn authorises(&self, did: &str, licence: &SkillId) -> bool {
        let entries =
            || self.merged.licensers.iter().filter(|(known, _)| known == did).map(|(_, entry)| entry);
        entries().any(|entry| entry.covers(licence)) && entries().all(|entry| !entry.distrusted)
    }

    pub fn confirmed(&self, did: &str) -> Option<&Party> {
        self.known(did).filter(|party| party.standing == PartyStanding::Confirmed)
    }

    pub fn names(&self, did: &str) -> bool {
        self.known(did).is_some_and(|party| party.name.is_some())
    }

    pub fn bars(&self, did: &str) -> bool {
        self.known(did).is_some_and(|party| party.standing == PartyStanding::Barred)
    }

    /// The barred DIDs, without keys that were only replaced.
    pub(crate) fn barred(&self) -> impl Iterator<Item = &str> {
        let known = self.merged.known.iter();
        known
            .filter(|(_, (party, _))| party.standing == PartyStanding::Barred && !party.is_replaced)
            .map(|(did, _)| did.as_str())
    }

    /// `listed` is its name on the trust list, and `domain` one that the owner has checked.
    pub fn party(
        &self,
        did: &str,
        stated: Option<&str>,
        listed: Option<&str>,
        domain: Option<&str>,
    ) -> Party {
        let mut party = self.known(did).cloned().unwrap_or_default();
        if let Some(name) =
            listed.filter(|_| matches!(party.standing, PartyStanding::Unconfirmed | PartyStanding::Invited))
        {
            party = Party { name: Some(shown(name)), standing: PartyStanding::Listed, ..Party::default() };
        }
        party.name = party.name.or(stated.map(shown)).filter(|name| !name.is_empty());
        party.domain = party.domain.or(domain.map(shown));
        if !matches!(party.standing, PartyStanding::Confirmed | PartyStanding::Listed) && !party.is_replaced {
            party.resembles = party.name.as_deref().and_then(|name| self.resembled(name));
            let is_unknown = party.standing == PartyStanding::Unconfirmed || party.resembles.is_some();
            party.is_apart |= is_unknown && self.selecting.is_some();
        }
        if party.standing == PartyStanding::Unconfirmed
            && party.resembles.is_none()
            && let Some((domain, listed)) = self.merged.outside.get(did)
            && party.name.as_deref().is_some_and(|name| skeleton(name) == *listed)
        {
            party.outside_hub = Some(domain.clone());
        }
        party
    }

    /// The employer of a job that one of these hubs lists itself is no stranger, although nobody has confirmed it.
    pub fn with_source(&self, party: Party, by: &Did, details: &Details) -> Party {
        let is_followed = details.hub_node.as_ref().is_some_and(|hub| self.merged.hubs.contains(hub));
        if party.standing != PartyStanding::Unconfirmed || !is_followed || !details.is_endorsed(by) {
            return party;
        }
        Party { source: details.source.as_deref().map(shown), resembles: None, is_apart: false, ..party }
    }

    /// The confirmed organisation that a reader could take this name for.
    pub fn resembled(&self, name: &str) -> Option<String> {
        let own = skeleton(name);
        let mut confirmed =
            self.merged.known.iter().filter(|(_, (party, _))| party.standing == PartyStanding::Confirmed);
        let found =
            confirmed.find(|(did, (_, other))| are_alike(&own, other) && !self.overridden.contains(*did));
        found.and_then(|(_, (party, _))| party.name.clone())
    }
}

/// Whether a reader could take one name for the other.
#[doc(hidden)]
pub fn resembles(one: &str, other: &str) -> bool {
    are_alike(&skeleton(one), &skeleton(other))
}

fn are_alike(one: &str, other: &str) -> bool {
    let (short, long) = if one.len() < other.len() { (one, other) } else { (other, one) };
    let edits = short.len() / 8;
    // Two edits change at most four letters' presence, which rules out most of a federation's names cheaply.
    let letters = |name: &str| name.chars().fold(0_u64, |all, letter| all | (1 << (u32::from(letter) % 64)));
    (short == long && !short.is_empty())
        || (short.len() >= 10 && long.contains(short))
        || (edits > 0
            && long.len() - short.len() <= edits
            && (letters(short) ^ letters(long)).count_ones() <= 4
            && strsim::osa_distance(short, long) <= edits.min(2))
}

/// A name without what a reader overlooks: case, accents, punctuation, and letters of other scripts that look Latin.
fn skeleton(name: &str) -> String {
    const FOREIGN: &str = "аеорсухіјѕкмнтвαοριυκντβεηζ01l5";
    const LATIN: &str = "aeopcyxijskmhtbaopiukvtbehzoiis";
    let latin = |c: char| {
        FOREIGN.chars().zip(LATIN.chars()).find(|(foreign, _)| *foreign == c).map_or(c, |(_, latin)| latin)
    };
    let letters: String =
        name.nfkd().flat_map(char::to_lowercase).filter(|c| c.is_alphanumeric()).map(latin).collect();
    letters.replace("rn", "m")
}

impl Party {
    /// Whether somebody other than itself stands behind its name.
    pub fn is_backed(&self) -> bool {
        matches!(self.standing, PartyStanding::Listed | PartyStanding::Confirmed)
    }

    /// The id of the message that words it, with `name`, `by`, `domain` and `other`.
    #[doc(hidden)]
    pub fn wording(&self) -> &'static str {
        match (self.standing, &self.resembles, &self.domain) {
            (PartyStanding::Listed, ..) => "party-listed",
            (PartyStanding::Confirmed, ..) if self.name == self.by => "party-listed",
            (PartyStanding::Confirmed, ..) => "party-confirmed",
            (PartyStanding::Barred, ..) if self.is_replaced => "party-replaced",
            (PartyStanding::Barred, ..) => "party-barred",
            _ if self.source.is_some() => "party-via",
            (_, Some(_), _) => "party-lookalike",
            (PartyStanding::Invited, ..) => "party-invited",
            (_, _, Some(_)) => "party-domain",
            _ if self.outside_hub.is_some() => "party-outside",
            _ => "party-unconfirmed",
        }
    }

    /// Its name with what backs it. The verdict of one that may be an impostor comes first, where no name can push it away.
    #[doc(hidden)]
    pub fn text(&self, language: crate::language::Language) -> String {
        use crate::language::Translate;
        let text = |value: &Option<String>| value.clone().unwrap_or_else(|| "?".to_owned()).into();
        let by = self.by.clone().unwrap_or_else(|| language.say("party-hub"));
        // Its own brackets could imitate a verdict.
        let name = self.name.as_ref().map(|name| match self.is_backed() {
            true => name.clone(),
            false => name.replace(['(', ')', '[', ']', '（', '）', '“', '”', '"', '✓', '✔', '✅', '☑'], ""),
        });
        let values = [
            ("name", text(&name)),
            ("by", by.into()),
            ("domain", text(&self.domain)),
            ("source", text(&self.source)),
            ("outside", text(&self.outside_hub)),
            ("other", text(&self.resembles)),
        ];
        language.with(self.wording(), values)
    }
}

impl fmt::Display for Party {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text(crate::language::Language::English))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_that_only_looks_like_a_confirmed_one_is_pointed_out() {
        let confirmed = |name: &str| {
            let party =
                Party { name: Some(name.to_owned()), standing: PartyStanding::Confirmed, ..Party::default() };
            (name.to_owned(), (party, skeleton(name)))
        };
        let known = [confirmed("Sample Lakeside Hospital"), confirmed("Élan")].into();
        let merged = Merged { known, selecting: Some("Sample Guild".to_owned()), ..Merged::default() };
        let vouching = Vouching::new(Arc::new(merged), BTreeSet::new(), true);
        let like = [
            "SAMPLE lakeside-hospital",
            "Sаmple Lakeside Hоspital",
            "Sarnple Lakesidee Hospita1",
            "Sample Lakeside Hospital Ltd",
            "elan",
        ];
        for name in like {
            let party = vouching.party("did:key:other", Some(name), None, None);
            assert!(party.resembles.is_some() && party.is_apart, "{name}");
            assert!(party.to_string().starts_with("Unknown sender"), "{party}");
        }
        for name in ["Sample Riverside Clinic", "Elandra Care", "", "Hospital"] {
            assert_eq!(vouching.resembled(name), None, "{name}");
        }
        let posing = vouching.party("did:key:other", Some("Mercy (confirmed by Sample Guild)"), None, None);
        assert_eq!(posing.to_string(), "Mercy confirmed by Sample Guild (not verified)");
    }
}
