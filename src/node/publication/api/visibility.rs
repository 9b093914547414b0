//! Who may read the owner's profile, and from whom she hides.

use std::{fmt, str::FromStr};

use knackmesh_protocol::{
    consent::Readers,
    hub::audience::{Hidden, Sighting},
    id::{Id, NodeId},
    key::Did,
    money::Pay,
    peer::Publication,
    summary::Particulars,
    text::shown,
    time::Timestamp,
    wording::WordList,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{Code, hub::series::HubReceipt, schemas};

impl Code {
    /// A profile for everybody cannot be hidden from anybody.
    pub const HIDING_NEEDS_EMPLOYERS: Code = Code::new("hiding_needs_employers");
    /// The audience needs a hub, or the hub announces no public profiles.
    pub const AUDIENCE_UNAVAILABLE: Code = Code::new("audience_unavailable");
    /// The hide list is too long, or an entry is no name, domain or DID.
    pub const HIDE_LIST_INVALID: Code = Code::new("hide_list_invalid");
}

/// Who may read a profile. The hide list, and any choice that shows less, apply at once; the rest with the next publication.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Visibility {
    /// The audience; `everybody` without a hub.
    #[schemars(with = "schemas::Readers")]
    pub readers: Readers,
    /// The organisations that get neither the profile nor a way to write. Without a hub, only their requests are blocked.
    #[schemars(with = "Vec<schemas::Hidden>")]
    pub hidden: Vec<Hidden>,
    /// The DIDs of organisations whose name is close to one in `hidden`, and that the owner does not mean. She is hidden from
    /// any other such employer.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(with = "Vec<String>")]
    pub not_meant: Vec<Did>,
    /// Whether agencies may read the profile although the owner hides from somebody.
    pub allows_agencies: bool,
    /// Whether strangers get a card. There is none while the owner hides from anybody.
    pub card: bool,
    /// The credentials that are published with their issuer, although the owner hides from it.
    #[schemars(with = "Vec<String>")]
    pub shown_anyway: Vec<Id>,
    /// The fields that a profile for everybody has. One for employers has all that are stated.
    pub public_fields: Vec<Field>,
}

impl Default for Visibility {
    fn default() -> Self {
        Visibility {
            readers: Readers::Employers,
            hidden: Vec::new(),
            not_meant: Vec::new(),
            allows_agencies: false,
            card: true,
            shown_anyway: Vec::new(),
            public_fields: Vec::new(),
        }
    }
}

impl Visibility {
    /// Adds an entry to the hide list. A profile for everybody becomes one for employers, if `has_hub`.
    #[doc(hidden)]
    pub fn hide(&mut self, entry: Hidden, has_hub: bool) {
        if !self.hidden.contains(&entry) {
            self.hidden.push(entry);
        }
        if has_hub && self.readers == Readers::Everybody {
            self.readers = Readers::Employers;
        }
    }

    /// Removes an entry. An organisation also becomes an exception to the similar names on the list.
    #[doc(hidden)]
    pub fn unhide(&mut self, entry: &Hidden) {
        self.hidden.retain(|one| one != entry);
        if let Hidden::Organisation { did, .. } = entry {
            self.not_meant.push(did.clone());
        }
    }

    /// Whether an employer of [`HiddenMatch::similar`] is hidden from by its similar name.
    #[doc(hidden)]
    pub fn means(&self, similar: &Hidden) -> bool {
        !matches!(similar, Hidden::Organisation { did, .. } if self.not_meant.contains(did))
    }

    /// Removes the entries and the `similar` employers that this name, domain or DID covers, and says whether there was one.
    #[doc(hidden)]
    pub fn show_to(&mut self, typed: &str, similar: &[Hidden]) -> bool {
        let all =
            Vec::from_iter(self.hidden.iter().chain(similar.iter().filter(|one| self.means(one))).cloned());
        let is_typed = |entry: &Hidden| entry.to_string().to_lowercase() == typed.trim().to_lowercase();
        // An organisation's full name means it alone, and not all whose names begin alike.
        let named = all.iter().find(|one| matches!(one, Hidden::Organisation { .. }) && is_typed(one));
        let meant = named.cloned().or_else(|| Hidden::parse(typed).ok());
        let is_covered = |entry: &Hidden| {
            meant.as_ref().is_some_and(|meant| match entry {
                Hidden::Organisation { did, name } => meant.covers(Some(did), name, &[]),
                Hidden::Name(name) => meant.covers(None, name, &[]),
                Hidden::Domain(_) => meant == entry,
            })
        };
        let gone: Vec<Hidden> = all.iter().filter(|one| is_typed(one) || is_covered(one)).cloned().collect();
        for entry in &gone {
            self.unhide(entry);
        }
        !gone.is_empty()
    }

    /// Removes the stated fields that the audience does not get, and names them.
    pub(crate) fn remove_unticked(&self, particulars: &mut Particulars, words: &mut WordList) -> Vec<Field> {
        let is_unticked =
            |field: &Field| self.readers == Readers::Everybody && !self.public_fields.contains(field);
        Field::ALL.into_iter().filter(is_unticked).filter(|field| field.clear(particulars, words)).collect()
    }
}

/// A part of a profile which everybody reads only after a tick.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
#[schemars(rename = "ProfileField")]
pub enum Field {
    /// The years in this work.
    Experience,
    /// The title of the latest job.
    LatestRole,
    /// The highest education.
    Education,
    /// The pay wish.
    Pay,
    /// Other job titles, the travel distance, moving, and kinds of contract.
    Wishes,
    /// How soon the owner can start.
    Start,
    /// Whether she needs a sponsor for a work permit.
    Sponsor,
    /// How well she speaks her languages.
    Fluency,
    /// The words of her CV.
    Words,
}

impl Field {
    /// Every field, in the order of a profile.
    pub const ALL: [Field; 9] = [
        Field::Experience,
        Field::LatestRole,
        Field::Education,
        Field::Pay,
        Field::Wishes,
        Field::Start,
        Field::Sponsor,
        Field::Fluency,
        Field::Words,
    ];

    /// Its name in JSON, in forms and on the command line.
    pub fn name(self) -> &'static str {
        match self {
            Field::Experience => "experience",
            Field::LatestRole => "latest-role",
            Field::Education => "education",
            Field::Pay => "pay",
            Field::Wishes => "wishes",
            Field::Start => "start",
            Field::Sponsor => "sponsor",
            Field::Fluency => "fluency",
            Field::Words => "words",
        }
    }

    /// Removes it, and says whether it was stated.
    fn clear(self, all: &mut Particulars, words: &mut WordList) -> bool {
        let before = all.clone();
        match self {
            Field::Experience => all.experience = None,
            Field::LatestRole => all.latest_role = None,
            Field::Education => all.education = None,
            Field::Pay => all.pay = None,
            Field::Wishes => {
                (all.wanted_titles, all.contracts) = (Vec::new(), Vec::new());
                (all.travel_km, all.would_move) = (None, false);
            }
            Field::Start => all.start = None,
            Field::Sponsor => all.needs_sponsor = None,
            Field::Fluency => all.fluency.clear(),
            Field::Words => return !std::mem::take(words).is_empty(),
        }
        *all != before
    }
}

impl fmt::Display for Field {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.name())
    }
}

impl FromStr for Field {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let found = Field::ALL.into_iter().find(|field| field.name() == text);
        found.ok_or_else(|| format!("choose among {}", Field::ALL.map(Field::name).join(", ")))
    }
}

/// The owner's choice, and how far it is in force.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct VisibilityReport {
    /// The choice.
    pub visibility: Visibility,
    /// Whom each entry of the hide list means today; empty without a hub.
    pub matches: Vec<HiddenMatch>,
    /// Her hubs. One that has confirmed holds the hide list, and shows no more than she chose.
    pub hubs: Vec<HubReceipt>,
    /// Whether she has just begun to hide, under a pseudonym that was public. Copies may remain, so a new one is safer.
    pub offers_new_number: bool,
    /// Whether hiding has turned a profile for everybody into one for employers.
    pub was_narrowed: bool,
}

/// An entry of the hide list, held against the directories of the owner's hubs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct HiddenMatch {
    /// The entry.
    #[schemars(with = "schemas::Hidden")]
    pub entry: Hidden,
    /// The names of the listed organisations that it covers.
    pub listed: Vec<String>,
    /// The further employers with a name close to it. She is hidden from them too, unless they are `not_meant`.
    #[schemars(with = "Vec<schemas::Hidden>")]
    pub similar: Vec<Hidden>,
}

/// An organisation that the owner may want to hide from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HideOffer {
    /// The entry for her hide list.
    pub entry: Hidden,
    /// Why it is offered.
    pub why: HideReason,
    /// Whether a form starts with it chosen.
    pub ticked: bool,
}

/// Why an organisation is offered for the hide list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum HideReason {
    /// Her CV names it first.
    LatestEmployer,
    /// Her CV names it later.
    EarlierEmployer,
    /// It has issued one of her credentials, and hires.
    Issuer,
}

/// A credential of an issuer that the owner hides from. Its skills are published as self-declared.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "WithheldCredential")]
pub struct Withheld {
    /// Its id.
    #[schemars(with = "String")]
    pub credential: Id,
    /// Its title.
    pub title: String,
    /// Its issuer's name, or else DID.
    pub issuer: String,
    /// Whether she has chosen to show it all the same, which tells readers where she works.
    pub shown: bool,
}

/// An employer that has received the profile from a hub. It need not have opened it.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[schemars(rename = "Sighting")]
pub struct SightingRow {
    /// Its DID.
    pub did: String,
    /// Its confirmed name.
    pub name: String,
    /// The hub that has confirmed it.
    pub confirmed_by: String,
    /// The last day on which it did, as `YYYY-MM-DD` in UTC.
    pub day: String,
}

impl From<Sighting> for SightingRow {
    fn from(Sighting { did, name, confirmed_by, day }: Sighting) -> Self {
        SightingRow {
            did: did.to_string(),
            name: shown(&name),
            confirmed_by: shown(&confirmed_by),
            day: day.to_string(),
        }
    }
}

/// What a member's hub says of the audience that she can choose.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outlook {
    /// The employers that may read there, with those of its partners.
    pub employers: u32,
    /// Those that it has confirmed itself.
    pub own_employers: u32,
    /// The median pay of its jobs in her occupation, from five jobs on.
    pub pay: Option<Pay>,
}

impl Outlook {
    /// How many employers can read a profile for these readers; `None` for everybody.
    pub fn of(&self, readers: Readers) -> Option<u32> {
        match readers {
            Readers::Everybody => None,
            Readers::Employers => Some(self.employers),
            Readers::OwnEmployers => Some(self.own_employers),
        }
    }
}

/// What one act of signing grants. Signing again without the preview never grants more.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Grant {
    pub readers: Readers,
    pub has_card: bool,
    /// Whether the owner has published it from a preview that showed the audience. An earlier release had none.
    pub is_reviewed: bool,
}

impl Grant {
    /// That of a publication without a record of its series, such as a direct one.
    pub(crate) fn of(publication: &Publication) -> Grant {
        Grant {
            readers: publication.consent.body().audience().readers(),
            has_card: false,
            is_reviewed: false,
        }
    }

    /// What both grant.
    pub fn within(self, other: Grant) -> Grant {
        let readers = match (self.readers, other.readers) {
            (Readers::Everybody, readers) | (readers, Readers::Everybody) => readers,
            (Readers::Employers, readers) => readers,
            (Readers::OwnEmployers, _) => Readers::OwnEmployers,
        };
        Grant { readers, has_card: self.has_card && other.has_card, is_reviewed: self.is_reviewed }
    }
}

/// Reads the readers of a stored series. Up to 0.6.0 it only said whether its hub was members-only, and no member has more
/// readers than employers unless she asks.
pub(crate) fn stored_readers<'de, D: serde::Deserializer<'de>>(deserializer: D) -> Result<Readers, D::Error> {
    #[derive(Deserialize)]
    #[serde(untagged)]
    enum Stored {
        MembersOnly(bool),
        Chosen(Readers),
    }
    Ok(match Stored::deserialize(deserializer)? {
        Stored::MembersOnly(true) => Readers::OwnEmployers,
        Stored::MembersOnly(false) => Readers::Employers,
        Stored::Chosen(readers) => readers,
    })
}

/// The version of the hide list, and the hubs that hold it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListState {
    pub issued: Timestamp,
    pub confirmed: Vec<NodeId>,
}
