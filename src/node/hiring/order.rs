//! The order of a job's matches. Ratings move people who resemble the rated ones.

use knackmesh_protocol::{
    ranking::{Band, Resemblance},
    vocabulary::Vocabulary,
};

use crate::{
    api::Error,
    open_home::OpenHome,
    store::{JobApplications, Match},
};

/// More than any score without proof, moved by ratings. The highest precedence still fits the key's 36 bits of points.
const PRECEDENCE_POINTS: i64 = 1_000_000;

pub(super) struct MatchOrder<'a> {
    marks: &'a JobApplications,
    vocabulary: &'a Vocabulary,
    /// The rated matches, and whether each is a good fit.
    rated: Vec<(bool, Resemblance)>,
}

pub(super) fn rating(marks: &JobApplications, view: &str) -> Option<bool> {
    marks.of(view).and_then(|mark| mark.is_good_fit)
}

impl<'a> MatchOrder<'a> {
    /// `matches` must include the rated ones.
    pub fn new<'m>(
        marks: &'a JobApplications,
        matches: impl Iterator<Item = &'m Match>,
        vocabulary: &'a Vocabulary,
    ) -> Self {
        let mut order = MatchOrder { marks, vocabulary, rated: Vec::new() };
        order.rated = matches.filter_map(|one| Some((order.rating(one)?, order.resemblance(one)))).collect();
        order
    }

    /// The sort key: the best match has the lowest.
    pub fn rank(&self, one: &Match) -> i64 {
        let (rating, mut points) = (self.rating(one), one.points);
        if rating.is_none() && !self.rated.is_empty() {
            let [liked, disliked] = [true, false].map(|wanted| {
                Vec::from_iter(
                    self.rated.iter().filter(|(is_good, _)| *is_good == wanted).map(|(_, one)| one),
                )
            });
            points += self.resemblance(one).adjustment(&liked, &disliked);
        }
        pack(
            [one.is_nearby, rating == Some(true), one.facts.is_licensed],
            one.facts.shown_band.or(one.facts.band),
            points + i64::from(one.facts.precedence) * PRECEDENCE_POINTS,
            one.facts.met,
            one.facts.km,
        )
    }

    fn rating(&self, one: &Match) -> Option<bool> {
        rating(self.marks, &one.summary.body().view().to_string())
    }

    fn resemblance(&self, one: &Match) -> Resemblance {
        let content = one.summary.body().content();
        let claims: Vec<_> =
            content.claims().iter().map(|claim| (claim.skill().clone(), claim.counted_level())).collect();
        Resemblance::of(&claims, content.own_words(), self.vocabulary)
    }
}

/// The criteria in one integer, the most significant first.
fn pack(
    [is_nearby, is_good_fit, is_licensed]: [bool; 3],
    band: Option<Band>,
    points: i64,
    met: usize,
    km: Option<u32>,
) -> i64 {
    let band = match band {
        Some(Band::Close) => 0,
        Some(Band::Partial) => 1,
        Some(Band::Distant) => 2,
        None => 3,
    };
    let fields: [(i64, u32); 7] = [
        (i64::from(!is_nearby), 1),
        (i64::from(!is_good_fit), 1),
        (band, 2),
        (i64::from(!is_licensed), 1),
        ((1_i64 << 36).saturating_sub(points), 37),
        (63 - i64::try_from(met).unwrap_or(63), 6),
        (km.map_or(i64::MAX, i64::from), 15),
    ];
    fields.into_iter().fold(0, |key, (value, bits)| key << bits | value.clamp(0, (1 << bits) - 1))
}

impl OpenHome {
    /// Orders the stored matches again after a rating.
    pub(super) fn rerank(&self, number: u64) -> Result<(), Error> {
        let jobs = self.store.saved_jobs();
        let (matches, marks) = (self.stored_matches(number)?, jobs.applications(number, None)?);
        let order = MatchOrder::new(&marks, matches.iter(), &self.vocabulary);
        for one in &matches {
            jobs.set_rank(number, &one.summary.body().view().to_string(), order.rank(one))?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_criterion_outweighs_all_later_ones() {
        let best_first = [
            pack([true, true, false], None, i64::MIN, 0, None),
            pack([true, false, false], Some(Band::Close), i64::MIN, 0, None),
            pack([true, false, true], Some(Band::Partial), i64::MAX, usize::MAX, Some(0)),
            pack([true, false, true], None, i64::MIN, 0, None),
            pack([true, false, false], None, 1, 0, None),
            pack([true, false, false], None, 0, 1, None),
            pack([true, false, false], None, 0, 0, Some(0)),
            pack([true, false, false], None, 0, 0, Some(20_000)),
            pack([true, false, false], None, 0, 0, None),
            pack([true, false, false], None, -1, usize::MAX, Some(0)),
            pack([false, true, true], Some(Band::Close), i64::MAX, usize::MAX, Some(0)),
        ];
        assert!(best_first.is_sorted_by(|a, b| a < b));
    }
}
