//! Several profiles of one person, each with its own pseudonym, claims, lease and inbox.

use knackmesh_protocol::{id::Id, time::Timestamp};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    api::{Code, Error, rfc3339, schemas},
    store::KeptCredential,
};

crate::api::method::operations! {
    profiles,
}

impl Code {
    /// No profile has this name.
    pub const PROFILE_NOT_FOUND: Code = Code::new("profile_not_found");
    /// The text cannot be the name of a profile.
    pub const PROFILE_NAME: Code = Code::new("profile_name");
    /// A profile has this name already.
    pub const PROFILE_EXISTS: Code = Code::new("profile_exists");
    /// The home has as many profiles as it may.
    pub const PROFILES_FULL: Code = Code::new("profiles_full");
    /// A further profile needs a hub.
    pub const PROFILE_NEEDS_HUB: Code = Code::new("profile_needs_hub");
    /// The hub opens no further mailbox without an invitation from its operator.
    pub const PROFILE_NEEDS_INVITATION: Code = Code::new("profile_needs_invitation");
    /// A fresh pseudonym has replaced this profile.
    pub const PROFILE_REPLACED: Code = Code::new("profile_replaced");
    /// Only the main profile can do this.
    pub const MAIN_PROFILE_ONLY: Code = Code::new("main_profile_only");
}

/// One of a home's profiles.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "ProfileEntry")]
pub struct ProfileRow {
    /// Its name, which is never published. The home's own profile is `main`.
    pub name: String,
    /// Its pseudonym.
    pub view: String,
    /// Until when it is published, from here or from another copy of the home; null if it is hidden.
    #[serde(with = "rfc3339::optional")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub published_until: Option<Timestamp>,
    /// Conversations with something unread.
    pub news: usize,
    /// How many credentials it has.
    pub credentials: usize,
    /// Whether it leaves out what a staff file holds.
    pub discreet: bool,
    /// The profile whose fresh pseudonym has replaced it.
    pub replaced_by: Option<String>,
    /// Of a replaced profile, when its last lease, inquiry and retention period end; null once they have.
    #[serde(with = "rfc3339::optional")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub needed_until: Option<Timestamp>,
    /// It was added after the backup that this home was restored from, and was withdrawn when it was found.
    #[serde(default)]
    pub recovered: bool,
}

/// A profile to be created.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
pub struct NewProfile {
    /// Letters and digits, with spaces, `-` or `_` between. A fresh pseudonym needs none.
    pub name: String,
    /// The credentials that it gets, by their ids or the beginnings of them. A fresh pseudonym gets all.
    pub credentials: Vec<String>,
    /// A hub's invitation or address. Without one it uses the hubs of the present profile.
    pub hub: Option<String>,
    /// Whether it leaves out what a staff file holds; by default as the present profile does.
    pub discreet: Option<bool>,
}

/// A profile that was created.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct CreatedProfile {
    /// The profile. It is not published yet.
    #[serde(flatten)]
    pub profile: ProfileRow,
    /// What failed without preventing it: a standby hub, or the withdrawal of the replaced profile.
    pub problems: Vec<Error>,
}

/// A credential on its way from one profile to another.
#[derive(Clone, Serialize, Deserialize)]
pub struct Handover {
    pub id: Id,
    pub kept: KeptCredential,
    pub log_proof: Option<String>,
}
