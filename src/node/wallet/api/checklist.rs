//! The questions of "Which of these can you do?" that the owner has answered.

use knackmesh_protocol::skill::{Level, SkillId};
use serde::{Deserialize, Serialize};

/// Whether somebody has one skill or licence. Once it is answered, a claim at its level means yes, and none means no.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Question {
    pub skill: SkillId,
    /// The level that a yes claims.
    pub level: Level,
    /// An advert's words for it.
    pub wording: Option<String>,
}

/// Records answers, and claims the skills in `yes`. With `drops_claims`, those in `no` leave the profile.
#[derive(Clone, Serialize, Deserialize)]
pub struct SaveAnswers {
    pub yes: Vec<Question>,
    pub no: Vec<Question>,
    pub drops_claims: bool,
}
