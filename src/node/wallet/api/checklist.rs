//! The questions of "Which of these can you do?" that the owner has answered.

use knackmesh_protocol::skill::{Level, SkillId};
use serde::{Deserialize, Serialize};

use crate::api::method::methods;

/// Whether somebody has one skill or licence. Once it is answered, a claim at its level means yes, and none means no.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Question {
    pub skill: SkillId,
    /// The level that a yes claims.
    pub level: Level,
    /// An advert's words for it.
    pub wording: Option<String>,
}

methods! {
    /// The answered questions, oldest first.
    ListAnswered "profile.checklist.list" {} -> Vec<Question> => |home, _| home.answered_questions();
    /// Records answers, and claims the skills in `yes`. With `drops_claims`, those in `no` leave the profile.
    SaveAnswers "profile.checklist.save" { yes: Vec<Question>, no: Vec<Question>, drops_claims: bool } -> ()
        => |home, p| home.save_answers(p);
}
