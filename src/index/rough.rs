//! A rough ceiling of every match's score, without reading its claims: those would each be a cache miss.
//!
//! What the skills that are asked for can earn is summed term by term, from the posting lists. All else comes from
//! the person's outline in the forward index.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    limits::QUERY_EXPANSION_MAX,
    ranking::{Evidence, Hint, JobScorer},
    skill::Level,
};

use super::{
    ceiling::{MARGIN, join},
    concepts::UNKNOWN,
    forward::Claims,
    request::Request,
};

/// The rough ceilings of one query.
pub(super) struct Rough<'q> {
    /// The points that a claim of full strength earns, by the number of its skill and the least level.
    terms: BTreeMap<(u32, Level), u64>,
    /// The points of the skill terms that are not summed, for claims of full strength.
    assumed: f32,
    jobs: Vec<Job<'q>>,
    is_choice: bool,
    /// By document of the segment at hand.
    sums: Vec<f32>,
}

struct Job<'q> {
    scorer: &'q JobScorer,
    counts_all_levels: bool,
    /// The most that own words earn.
    words: f32,
    /// By the place in `Concepts::hinting`, from 1.
    hints: Vec<Hint>,
}

impl<'q> Rough<'q> {
    pub fn new(request: &'q Request<'q>) -> Self {
        let mut skills = vec![0; request.skills.len()];
        request.meetings.values().flatten().for_each(|met| skills[met.term] += 1);
        // Summing tells little where there is one term, and takes long for the thousand skills that have a common word.
        let is_alone = request.skills.len() == 1 && request.jobs.is_empty();
        let is_assumed = |term: usize| is_alone || skills[term] > QUERY_EXPANSION_MAX;
        let assumed = request.skills.iter().enumerate().filter(|(term, _)| is_assumed(*term));
        let assumed: u64 = assumed.map(|(term, (_, share))| most(*share, skills[term])).sum();

        let mut points: BTreeMap<(u32, Level), u64> = BTreeMap::new();
        for (number, meetings) in &request.meetings {
            for met in meetings.iter().filter(|met| !is_assumed(met.term)) {
                let ((min, _), share) = request.skills[met.term];
                *points.entry((request.place(*number), min)).or_default() +=
                    (share * met.factor).div_ceil(1000);
            }
        }
        for ((min, _), scorer) in &request.jobs {
            for id in scorer.asked() {
                let unknown = request.unknown.contains(id).then_some(UNKNOWN);
                let Some(number) = unknown.or_else(|| request.concepts.number(id)) else { continue };
                *points.entry((number, *min)).or_default() += scorer.required_points(id);
            }
        }
        let job = |(levels, scorer): &'q (_, JobScorer)| {
            let (concepts, packed) = (request.concepts, request.concepts.packed());
            let hints = concepts.hinting().iter().map(|number| scorer.packed_hint(&packed[*number as usize]));
            let hints = std::iter::once(Hint::default()).chain(hints).collect();
            let words = scorer.words().map_or(0.0, |words| words.most() as f32 * MARGIN);
            Job { scorer, words, counts_all_levels: *levels == (Level::MIN, Level::MAX), hints }
        };
        Rough {
            terms: points,
            assumed: assumed as f32,
            jobs: request.jobs.iter().map(job).collect(),
            is_choice: request.shape.is_choice(),
            sums: Vec::new(),
        }
    }

    /// For each of these documents of a segment, at least what its claims earn.
    pub fn of(&mut self, claims: &Claims, documents: &[u32]) -> Vec<f32> {
        let mut ceilings = vec![0.0; documents.len()];
        for job in &self.jobs {
            for (ceiling, document) in ceilings.iter_mut().zip(documents) {
                *ceiling = join(*ceiling, job.ceiling(claims, *document), self.is_choice);
            }
        }
        if self.assumed > 0.0 {
            for (ceiling, document) in ceilings.iter_mut().zip(documents) {
                *ceiling += self.assumed * claims.strongest(*document) * MARGIN;
            }
        }
        let Some(last) = documents.last().filter(|_| !self.terms.is_empty()) else { return ceilings };
        self.sums.clear();
        self.sums.resize(*last as usize + 1, 0.0);
        for ((number, min), points) in &self.terms {
            let full = *points as f32 * MARGIN;
            for posting in claims.postings.of(*number) {
                let Some(sum) = self.sums.get_mut(posting.doc_id() as usize) else { break };
                *sum +=
                    full * claims.postings.strength(*posting) * f32::from(u8::from(posting.reaches(*min)));
            }
        }
        for (ceiling, document) in ceilings.iter_mut().zip(documents) {
            *ceiling += self.sums[*document as usize];
        }
        ceilings
    }
}

impl Job<'_> {
    /// At least what a person earns apart from the requirements.
    #[inline]
    fn ceiling(&self, claims: &Claims, document: u32) -> f32 {
        let Some((outline, work)) = claims.outline(document) else { return f32::INFINITY };
        let hints = work.iter().map(|place| self.hints[usize::from(*place)]).fold(Hint::default(), Hint::and);
        let outline = if self.counts_all_levels { *outline } else { outline.unfocused() };
        self.scorer.rough_ceiling(outline, hints) + self.words
    }
}

/// The most that claims of full strength earn of a term with so many skills.
fn most(share: u64, skills: usize) -> u64 {
    let mut evidence = Evidence::default();
    (0..skills.min(2)).for_each(|issuer| evidence.add(share, Some(issuer)));
    // Less is lost to rounding.
    evidence.points() + 1
}
