//! Storing the answers to the skills checklist.

use knackmesh_protocol::limits::{CHECKLIST_ANSWERS_MAX, CHECKLIST_WORDING_CHARACTERS_MAX};

use crate::{
    api::{
        Error, ProfileOrder,
        wallet::checklist::{Question, SaveAnswers},
    },
    service::OpenHome,
};

const SETTING: &str = "checklist";

impl OpenHome {
    pub(crate) fn answered_questions(&self) -> Result<Vec<Question>, Error> {
        Ok(self.store.setting(SETTING)?.unwrap_or_default())
    }

    pub(crate) fn save_answers(&self, answers: SaveAnswers) -> Result<(), Error> {
        let (SaveAnswers { yes, no, drops_claims }, claimed) = (answers, self.claimed()?);
        // A level that the owner has chosen stays.
        let added = yes.iter().filter(|one| !claimed.contains_key(&one.skill));
        let dropped = no.iter().filter(|one| drops_claims && claimed.contains_key(&one.skill));
        self.profile(&ProfileOrder {
            terms: None,
            claim: added.map(|one| (one.skill.to_string(), one.level)).collect(),
            drop: dropped.map(|one| one.skill.to_string()).collect(),
        })?;
        let mut answered = self.answered_questions()?;
        for mut question in yes.into_iter().chain(no) {
            question.wording.take_if(|text| text.chars().count() > CHECKLIST_WORDING_CHARACTERS_MAX);
            match answered.iter_mut().find(|earlier| earlier.skill == question.skill) {
                Some(earlier) => *earlier = question,
                None => answered.push(question),
            }
        }
        answered.drain(..answered.len().saturating_sub(CHECKLIST_ANSWERS_MAX));
        self.store.set(SETTING, &answered)?;
        Ok(self.store.flush()?)
    }
}
