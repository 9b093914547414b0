//! Relevance feedback on the last query. It stays in the home, as ranks, until the next query.

use std::{cmp::Reverse, collections::BTreeMap};

use knackmesh_protocol::ranking::Resemblance;

use crate::{
    api::{
        Error, Exit,
        search::{
            candidate::Candidate,
            feedback::{Feedback, FeedbackReport, Resorted, Thumb},
        },
    },
    open_home::OpenHome,
    store::{
        StoreError,
        records::{self, Key},
    },
};

const SETTING: Key<Vec<Vec<(usize, Thumb)>>> = records::FEEDBACK.of();
/// Changes that can be undone one by one. Earlier ones are merged.
const STEPS: usize = 100;

#[knackmesh_macros::operations]
impl OpenHome {
    pub(crate) fn forget_feedback(&self) -> Result<(), StoreError> {
        self.store.put(SETTING, &Vec::new())
    }

    /// The last thumb that a result of the last query was given.
    pub(crate) fn thumb_of(&self, rank: usize) -> Result<Option<Thumb>, StoreError> {
        let steps: Vec<Vec<(usize, Thumb)>> = self.store.get(SETTING)?.unwrap_or_default();
        Ok(steps.into_iter().flatten().rfind(|(of, _)| *of == rank).map(|(_, thumb)| thumb))
    }

    /// Changes the feedback, and re-sorts the last query's results.
    #[operation(Computer)]
    pub(crate) fn give_feedback(&self, feedback: &Feedback) -> Result<FeedbackReport, Error> {
        let results = self.queried()?.results;
        let mut steps: Vec<Vec<(usize, Thumb)>> = self.store.get(SETTING)?.unwrap_or_default();
        steps.truncate(if feedback.reset { 0 } else { steps.len().saturating_sub(feedback.undo.into()) });
        let liked = feedback.like.iter().map(|rank| (*rank, Thumb::Up));
        let step: BTreeMap<usize, Thumb> =
            liked.chain(feedback.dislike.iter().map(|rank| (*rank, Thumb::Down))).collect();
        if let Some(rank) = step.keys().find(|rank| results.iter().all(|result| result.rank != **rank)) {
            let message = format!("the last query has no result with the rank {rank}");
            return Err(Error::new(Exit::Usage, message, "use the numbers in the column # of its results"));
        }
        if let Some(rank) = feedback.like.iter().find(|rank| step[rank] == Thumb::Down) {
            return Err(Error::new(
                Exit::Usage,
                format!("rank {rank} is both liked and disliked"),
                "choose one",
            ));
        }
        steps.extend((!step.is_empty()).then(|| step.into_iter().collect()));
        if steps.len() > STEPS {
            let merged: BTreeMap<usize, Thumb> = steps.drain(..2).flatten().collect();
            steps.insert(0, merged.into_iter().collect());
        }
        self.store.put(SETTING, &steps)?;
        Ok(self.resorted(results, &steps.into_iter().flatten().collect()))
    }

    fn resorted(&self, results: Vec<Candidate>, thumbs: &BTreeMap<usize, Thumb>) -> FeedbackReport {
        let resemblance = |result: &Candidate| {
            let claims: Vec<_> =
                result.claims.iter().map(|claim| (claim.skill.clone(), claim.counted_level())).collect();
            (Resemblance::of(&claims, &result.own_words, &self.vocabulary), thumbs.get(&result.rank).copied())
        };
        let people: Vec<(Resemblance, Option<Thumb>)> = results.iter().map(resemblance).collect();
        let [liked, disliked] = [Thumb::Up, Thumb::Down].map(|wanted| {
            people
                .iter()
                .filter(|(_, thumb)| *thumb == Some(wanted))
                .map(|(person, _)| person)
                .collect::<Vec<_>>()
        });
        let row = |(candidate, (person, thumb)): (Candidate, &(Resemblance, Option<Thumb>))| {
            let adjustment = if thumb.is_some() { 0 } else { person.adjustment(&liked, &disliked) };
            Resorted { candidate, thumb: *thumb, adjustment }
        };
        let mut results: Vec<Resorted> = results.into_iter().zip(&people).map(row).collect();
        let resorted = results.iter().any(|row| row.thumb.is_some());
        if resorted {
            results.sort_by_key(|row| {
                (
                    row.thumb != Some(Thumb::Up),
                    row.thumb.is_some(),
                    Reverse(row.candidate.score + row.adjustment),
                )
            });
        }
        FeedbackReport { resorted, results }
    }
}
