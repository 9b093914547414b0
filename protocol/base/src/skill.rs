//! Skills as URIs, levels and tiers: the three things that every claim states.
//!
//! A skill is keyed by its URI, never by its name: names change between ESCO versions, URIs do not.

use std::{fmt, str::FromStr};

use serde::{Deserialize, Serialize};

use crate::limits::SKILL_ID_BYTES_MAX;

/// What an occupation's URI begins with.
#[doc(hidden)]
pub const OCCUPATION: &str = "http://data.europa.eu/esco/occupation/";

/// A skill's URI (`http`, `https` or `urn`), printable ASCII without spaces, quotes or angle brackets.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct SkillId(String);

/// Why a text is no skill id.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("not a skill's URI (http:, https: or urn:, at most {SKILL_ID_BYTES_MAX} bytes): {0}")]
pub struct NotASkillId(String);

impl SkillId {
    /// The id of a legal URI, of which our own files are full.
    #[doc(hidden)]
    pub fn known(uri: String) -> SkillId {
        SkillId(uri)
    }

    /// Whether it names an ESCO occupation.
    pub fn is_occupation(&self) -> bool {
        self.0.starts_with(OCCUPATION)
    }

    /// The URI.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl FromStr for SkillId {
    type Err = NotASkillId;

    fn from_str(s: &str) -> Result<Self, NotASkillId> {
        SkillId::try_from(s.to_owned())
    }
}

impl TryFrom<String> for SkillId {
    type Error = NotASkillId;

    fn try_from(s: String) -> Result<Self, NotASkillId> {
        let rest = ["http://", "https://", "urn:"].iter().find_map(|scheme| s.strip_prefix(scheme));
        if rest.is_some_and(|r| !r.is_empty())
            && s.len() <= SKILL_ID_BYTES_MAX
            && s.bytes().all(|b| IN_URI[usize::from(b)])
        {
            Ok(SkillId(s))
        } else {
            Err(NotASkillId(s.chars().take(80).collect()))
        }
    }
}

/// Whether an id may have each byte. A search decodes thousands of ids.
static IN_URI: [bool; 256] = {
    let (mut table, mut byte) = ([false; 256], b'!');
    while byte <= b'~' {
        table[byte as usize] = !matches!(byte, b'"' | b'<' | b'>' | b'\\' | b'^' | b'`' | b'{' | b'|' | b'}');
        byte += 1;
    }
    table
};

impl From<SkillId> for String {
    fn from(id: SkillId) -> String {
        id.0
    }
}

impl fmt::Display for SkillId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// How well a skill is mastered: 1 (novice) to 5 (expert).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "u8", into = "u8")]
pub struct Level(u8);

/// Not a level.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a level is a whole number from 1 to 5, not {0}")]
pub struct NotALevel(u8);

impl Level {
    /// Level 1, which an achievement that states no level counts as.
    pub const MIN: Level = Level(1);
    /// Level 5.
    pub const MAX: Level = Level(5);
    /// What a claim without a level counts as in a score: competent. Nobody stated it, so it is never shown or published.
    pub const UNSTATED: Level = Level(3);

    /// The level with which a claim counts in a score.
    pub fn counted(stated: Option<Level>) -> Level {
        stated.unwrap_or(Level::UNSTATED)
    }

    /// Whether a claim's level is in a range. An absent one is only in that of all levels, so it meets no `>=`.
    pub fn is_within(stated: Option<Level>, min: Level, max: Level) -> bool {
        stated.map_or((min, max) == (Level::MIN, Level::MAX), |level| (min..=max).contains(&level))
    }

    /// 1 to 5.
    pub const fn get(self) -> u8 {
        self.0
    }
}

impl TryFrom<u8> for Level {
    type Error = NotALevel;

    fn try_from(n: u8) -> Result<Self, NotALevel> {
        if (1..=5).contains(&n) { Ok(Level(n)) } else { Err(NotALevel(n)) }
    }
}

impl From<Level> for u8 {
    fn from(level: Level) -> u8 {
        level.0
    }
}

impl fmt::Display for Level {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// What a claim says besides its skill. A level is stated by its holder or an issuer, and a weight is never shown as one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "StoredRating", into = "StoredRating")]
pub enum Rating {
    /// Nothing.
    #[default]
    Unstated,
    /// A level.
    Stated(Level),
    /// Of an occupation: earlier or lesser work, with the weight 2.
    Earlier,
    /// The same with the weight 1.
    Minor,
}

/// Null, a level, or a map with a weight.
#[derive(Serialize, Deserialize)]
#[serde(transparent)]
struct StoredRating(Option<RatingNumber>);

#[derive(Serialize, Deserialize)]
#[serde(untagged)]
enum RatingNumber {
    Level(Level),
    Weight { weight: Level },
}

impl From<StoredRating> for Rating {
    fn from(stored: StoredRating) -> Rating {
        match stored.0 {
            Some(RatingNumber::Level(level)) => Rating::Stated(level),
            Some(RatingNumber::Weight { weight }) => Rating::new(None, Some(weight)),
            None => Rating::Unstated,
        }
    }
}

impl From<Rating> for StoredRating {
    fn from(rating: Rating) -> StoredRating {
        let weight = rating.weight().map(|weight| RatingNumber::Weight { weight });
        StoredRating(rating.level().map(RatingNumber::Level).or(weight))
    }
}

impl Rating {
    /// That of a claim with these fields. A level goes before a weight.
    pub fn new(level: Option<Level>, weight: Option<Level>) -> Rating {
        match (level, weight) {
            (Some(level), _) => Rating::Stated(level),
            (None, Some(Level(1))) => Rating::Minor,
            (None, Some(Level(2))) => Rating::Earlier,
            (None, _) => Rating::Unstated,
        }
    }

    /// That of a number from a CV's reader, which ranks occupations by it: 3 for the main one, and a weight for the others.
    pub fn of_reading(skill: &SkillId, number: Option<Level>) -> Rating {
        let is_rank = skill.is_occupation() && number <= Some(Level::UNSTATED);
        if is_rank { Rating::new(None, number) } else { Rating::from(number) }
    }

    /// That of a self-declared level which 0.6.0 stored or signed. It gave a 3 where none was stated, and took over the ranks
    /// of a CV's reader.
    #[doc(hidden)]
    pub fn of_former(skill: &SkillId, level: Option<Level>) -> Rating {
        Rating::of_reading(skill, level.filter(|level| *level != Level::UNSTATED))
    }

    /// The level, if one is stated.
    pub fn level(self) -> Option<Level> {
        if let Rating::Stated(level) = self { Some(level) } else { None }
    }

    /// What puts earlier or lesser work behind the main occupation.
    pub fn weight(self) -> Option<Level> {
        match self {
            Rating::Earlier => Some(Level(2)),
            Rating::Minor => Some(Level(1)),
            Rating::Stated(_) | Rating::Unstated => None,
        }
    }

    /// The level with which it counts in a score. It is never shown.
    pub fn counted(self) -> Level {
        Level::counted(self.level().or(self.weight()))
    }

    /// The same for a further occupation, which must not count as much as the `main` one.
    #[must_use]
    pub fn behind(self, main: Rating) -> Rating {
        match main.counted().0 {
            main if self.counted().0 < main.max(2) => self,
            ..=2 => Rating::Minor,
            _ => Rating::Earlier,
        }
    }
}

impl From<Option<Level>> for Rating {
    fn from(level: Option<Level>) -> Rating {
        Rating::new(level, None)
    }
}

impl From<Level> for Rating {
    fn from(level: Level) -> Rating {
        Rating::Stated(level)
    }
}

/// How well a claim is backed, weakest first. What a machine inferred is never shown as what an issuer verified.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Tier {
    /// The holder's word.
    Claimed,
    /// Derived from artefacts by a named attestor key or machine.
    Evidence,
    /// Signed by another person.
    Peer,
    /// Signed by an institution's DID.
    Issuer,
    /// Signed by an issuer whose accreditation for this skill chains to a root that the seeker trusts.
    Accredited,
}

impl Tier {
    /// Every tier, weakest first.
    pub const ALL: [Tier; 5] = [Tier::Claimed, Tier::Evidence, Tier::Peer, Tier::Issuer, Tier::Accredited];

    /// The tier's name, as queries and output write it.
    pub const fn name(self) -> &'static str {
        match self {
            Tier::Claimed => "claimed",
            Tier::Evidence => "evidence",
            Tier::Peer => "peer",
            Tier::Issuer => "issuer",
            Tier::Accredited => "accredited",
        }
    }
}

impl fmt::Display for Tier {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.name())
    }
}

impl FromStr for Tier {
    type Err = NotATier;

    fn from_str(s: &str) -> Result<Self, NotATier> {
        Tier::ALL.into_iter().find(|t| t.name().eq_ignore_ascii_case(s)).ok_or(NotATier)
    }
}

/// Not a tier's name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a tier is one of claimed, evidence, peer, issuer, accredited")]
pub struct NotATier;
