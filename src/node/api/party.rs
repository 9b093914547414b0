//! How an employer or a school is shown: the one rule for messages, jobs, the board, check pages and the command line.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt,
};

use knackmesh_protocol::{
    credential::TrustEntry, hub::directory::Directory, id::NodeId, key::Did, posting::Details,
    skill::SkillId, text::shown,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use unicode_normalization::UnicodeNormalization;

/// An employer or a school, and who stands behind its name.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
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
}

/// What backs the name of a [`Party`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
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
    /// By DID, each with its name's skeleton.
    known: BTreeMap<String, (Party, String)>,
    /// By DID, the directories' entries that decide about statutory licences.
    #[serde(default)]
    licensers: Vec<(String, TrustEntry)>,
    /// The hubs that have signed these directories.
    #[serde(default)]
    hubs: Vec<NodeId>,
    /// The hub whose list of employers sets others apart, unless the owner hears from anybody.
    pub selecting: Option<String>,
}

impl Vouching {
    /// `own` are the directories of the home's hubs. A partner's only confirms, and only those of whom these say nothing.
    pub fn new(
        own: &[&Directory],
        partners: &[&Directory],
        overridden: &BTreeSet<String>,
        is_selective: bool,
    ) -> Self {
        let mut known = BTreeMap::new();
        let by = |directory: &Directory| Some(shown(&directory.name)).filter(|name| !name.is_empty());
        for directory in own {
            let barred = Party {
                standing: PartyStanding::Barred,
                by: by(directory),
                is_apart: true,
                ..Party::default()
            };
            known.extend(
                directory
                    .blocklist
                    .barred
                    .iter()
                    .map(|did| (did.to_string(), (barred.clone(), String::new()))),
            );
        }
        for (directory, is_confirmed) in [own, partners]
            .concat()
            .into_iter()
            .map(|one| (one, true))
            .chain(own.iter().map(|one| (*one, false)))
        {
            for one in directory.organisations.iter().filter(|one| one.confirmed == is_confirmed) {
                let standing = if is_confirmed { PartyStanding::Confirmed } else { PartyStanding::Invited };
                let (name, domain) = (Some(shown(&one.name)), one.domain.as_deref().map(shown));
                let party = Party { name, standing, by: by(directory), domain, ..Party::default() };
                known.entry(one.did.to_string()).or_insert((party, skeleton(&one.name)));
            }
        }
        known.retain(|did, _| !overridden.contains(did));
        let selecting = own.iter().find(|directory| is_selective && directory.has_employers());
        let (mut licensers, ordinary) = (Vec::new(), [TrustEntry::ordinary()]);
        for list in own.iter().chain(partners).map(|directory| directory.recognised()) {
            let deciding = list.iter().filter(|(_, entry)| entry.skills != ordinary);
            licensers.extend(deciding.map(|(did, entry)| (did.to_string(), entry.clone())));
        }
        let hubs = own.iter().chain(partners).map(|directory| NodeId::of(&directory.hub)).collect();
        Vouching { known, licensers, hubs, selecting: selecting.map(|directory| shown(&directory.name)) }
    }

    pub fn is_empty(&self) -> bool {
        self.known.is_empty()
    }

    /// Whether a directory names an issuer for a statutory licence.
    pub fn authorises(&self, did: &str, licence: &SkillId) -> bool {
        let entries = || self.licensers.iter().filter(|(known, _)| known == did).map(|(_, entry)| entry);
        entries().any(|entry| entry.covers(licence)) && entries().all(|entry| !entry.distrusted)
    }

    pub fn names(&self, did: &str) -> bool {
        self.known.get(did).is_some_and(|(party, _)| party.name.is_some())
    }

    /// `listed` is its name on the trust list, and `domain` one that the owner has checked.
    pub fn party(
        &self,
        did: &str,
        stated: Option<&str>,
        listed: Option<&str>,
        domain: Option<&str>,
    ) -> Party {
        let mut party = self.known.get(did).map(|(party, _)| party.clone()).unwrap_or_default();
        if let Some(name) =
            listed.filter(|_| matches!(party.standing, PartyStanding::Unconfirmed | PartyStanding::Invited))
        {
            party = Party { name: Some(shown(name)), standing: PartyStanding::Listed, ..Party::default() };
        }
        party.name = party.name.or(stated.map(shown)).filter(|name| !name.is_empty());
        party.domain = party.domain.or(domain.map(shown));
        if !matches!(party.standing, PartyStanding::Confirmed | PartyStanding::Listed) {
            party.resembles = party.name.as_deref().and_then(|name| self.resembled(name));
            let is_unknown = party.standing == PartyStanding::Unconfirmed || party.resembles.is_some();
            party.is_apart |= is_unknown && self.selecting.is_some();
        }
        party
    }

    /// The employer of a job that one of these hubs lists itself is no stranger, although nobody has confirmed it.
    pub fn with_source(&self, party: Party, by: &Did, details: &Details) -> Party {
        let is_followed = details.hub_node.as_ref().is_some_and(|hub| self.hubs.contains(hub));
        if party.standing != PartyStanding::Unconfirmed || !is_followed || !details.is_endorsed(by) {
            return party;
        }
        Party { source: details.source.as_deref().map(shown), resembles: None, is_apart: false, ..party }
    }

    /// The confirmed organisation that a reader could take this name for.
    pub fn resembled(&self, name: &str) -> Option<String> {
        let own = skeleton(name);
        let mut confirmed =
            self.known.values().filter(|(party, _)| party.standing == PartyStanding::Confirmed);
        confirmed.find(|(_, other)| are_alike(&own, other)).and_then(|(party, _)| party.name.clone())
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
    (short == long && !short.is_empty())
        || (short.len() >= 10 && long.contains(short))
        || (edits > 0
            && long.len() - short.len() <= edits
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
            (PartyStanding::Barred, ..) => "party-barred",
            _ if self.source.is_some() => "party-via",
            (_, Some(_), _) => "party-lookalike",
            (PartyStanding::Invited, ..) => "party-invited",
            (_, _, Some(_)) => "party-domain",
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
        let vouching = Vouching { known, selecting: Some("Sample Guild".to_owned()), ..Vouching::default() };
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
