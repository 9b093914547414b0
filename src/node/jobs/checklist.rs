//! Storing the answers to the skills checklist.

use knackmesh_protocol::{
    limits::{CHECKLIST_ANSWERS_MAX, CHECKLIST_WORDING_CHARACTERS_MAX},
    skill::Level,
};

use crate::{
    api::{
        Error, ProfileOrder,
        wallet::checklist::{Question, SaveAnswers},
    },
    open_home::OpenHome,
    store::records::{self, Key},
};

const SETTING: Key<Vec<Question>> = records::CHECKLIST.of();

#[knackmesh_macros::operations]
impl OpenHome {
    /// The answered questions, oldest first.
    #[operation(name = ListAnswered)]
    pub(crate) fn answered_questions(&self) -> Result<Vec<Question>, Error> {
        Ok(self.store.get(SETTING)?.unwrap_or_default())
    }

    #[operation]
    pub(crate) fn save_answers(&self, answers: SaveAnswers) -> Result<(), Error> {
        let (SaveAnswers { yes, no, drops_claims }, claimed) = (answers, self.claimed()?);
        // A yes lowers no level, and a no leaves a claim at a lower level alone.
        let is_claimed =
            |one: &Question| claimed.get(&one.skill).is_some_and(|own| own.counted() >= one.level);
        let added = yes.iter().filter(|one| !is_claimed(one));
        let dropped = no.iter().filter(|one| drops_claims && is_claimed(one));
        // A question names its level only above the usual one.
        let stated = |one: &Question| Some(one.level).filter(|level| *level != Level::UNSTATED);
        self.profile(&ProfileOrder {
            claim: added.map(|one| (one.skill.to_string(), stated(one).into())).collect(),
            drop: dropped.map(|one| one.skill.to_string()).collect(),
            ..ProfileOrder::default()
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
        self.store.put(SETTING, &answered)?;
        Ok(self.store.flush()?)
    }
}
