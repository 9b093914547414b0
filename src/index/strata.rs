//! The best matches of a strict search, without a look at most of them.
//!
//! Each term gives a person one of a few numbers of points. So the matches are divided term by term into *strata* of people who
//! earn the same, the best first, and a stratum is dropped whole once it cannot reach the best so far. Of thousands of equals,
//! only those of the first lots are scored. The result is that of scoring everybody.

use std::{cell::OnceCell, cmp::Reverse};

use knackmesh_protocol::{
    ranking::Evidence,
    skill::{Level, Tier},
};

use super::{
    best::Match,
    bits::{Bits, Blocks},
    ceiling::MARGIN,
    concepts::UNKNOWN,
    postings::GRADES,
    request::{Levels, Request, Signals},
    schema::Facts,
    search::{Matches, Selection},
};

/// Skill terms and texts up to which strata are made. With more, most people are a stratum of their own.
const TERMS_MAX: usize = 32;
/// The ceilings of proven claims are rounded up to this part of a term's share.
const GRID: u64 = 16;
/// Steps of one term, from which on a claim joins a higher one.
const STEPS_MAX: usize = if cfg!(test) { 6 } else { 48 };
/// Reading a person's place takes as long as passing so many people in a lot.
const PLACE_COST: usize = 25;

/// Whether a query is answered by strata.
pub(super) fn suit(request: &Request<'_>) -> bool {
    request.jobs.is_empty()
        && !request.texts.is_empty()
        && request.skills.len() + request.texts.len() <= TERMS_MAX
}

/// Takes the matches of one segment into account.
pub(super) fn select(selection: &mut Selection<'_>, matches: &Matches<'_>) -> tantivy::Result<()> {
    let request = selection.request;
    let skills = (0..request.skills.len()).map(|term| Claimed::new(request, term, &mut selection.signals));
    let skills = Vec::from_iter(skills);
    let texts = request.texts.iter().zip(&matches.texts);
    let texts = texts.map(|((_, share), people)| if people.is_empty() { 0 } else { *share });
    let points = Vec::from_iter(skills.iter().map(|term| term.most(request, matches)).chain(texts));
    let mut order = Vec::from_iter((0..points.len()).filter(|term| points[*term] > 0));
    order.sort_by_key(|term| Reverse(points[*term]));
    let settled = vec![0; points.len()];
    Strata { selection, matches, skills: &skills, points, settled }
        .divide(&order, Blocks::of(&matches.documents))
}

struct Strata<'a, 'q> {
    selection: &'a mut Selection<'q>,
    matches: &'a Matches<'a>,
    skills: &'a [Claimed],
    /// For each skill term and then each text, the points of the stratum at hand; the most, for those that are still to come.
    points: Vec<u64>,
    /// The same, with nothing for those.
    settled: Vec<u64>,
}

impl<'a> Strata<'a, '_> {
    /// Divides people by the terms that are `left`.
    fn divide(&mut self, left: &[usize], mut people: Blocks) -> tantivy::Result<()> {
        if self.ceiling() < self.selection.best.floor() {
            return Ok(());
        }
        let Some((&term, left)) = left.split_first() else { return self.offer(&people) };
        let (mut most, without) = (self.points[term], self.score(&self.settled));
        self.settled[term] = most;
        // A term may make no difference: a claim earns more than its name among her words.
        if self.score(&self.settled) == without {
            self.divide(left, people)?;
        } else {
            let steps = self.steps(term)?;
            most = steps.first().map_or(0, |(points, _)| *points);
            for (points, step) in
                steps.into_iter().map(|(points, step)| (points, Some(step))).chain([(0, None)])
            {
                (self.points[term], self.settled[term]) = (points, points);
                if people.is_empty() || self.ceiling() < self.selection.best.floor() {
                    break;
                }
                let Some(step) = step else {
                    self.divide(left, people)?;
                    break;
                };
                let stratum = people.take(step);
                if !stratum.is_empty() {
                    self.divide(left, stratum)?;
                }
            }
        }
        (self.points[term], self.settled[term]) = (most, 0);
        Ok(())
    }

    /// At least the points of each step of a term, descending, and who is on it. A person counts on the first.
    fn steps(&mut self, term: usize) -> tantivy::Result<Vec<(u64, &'a Bits)>> {
        let (request, matches, skills) = (self.selection.request, self.matches, self.skills);
        let Some(claimed) = skills.get(term) else {
            let text = term - skills.len();
            return Ok(vec![(request.texts[text].1, &matches.texts[text])]);
        };
        let steps = match claimed.steps.get() {
            Some(steps) => steps,
            None => {
                let read = claimed.read(request, matches, &mut self.selection.signals)?;
                claimed.steps.get_or_init(|| read)
            }
        };
        Ok(steps.iter().map(|(points, people)| (*points, people)).collect())
    }

    fn ceiling(&self) -> u64 {
        self.score(&self.points)
    }

    fn score(&self, points: &[u64]) -> u64 {
        let (skills, texts) = points.split_at(self.skills.len());
        self.selection.request.shape.score(skills, texts, &[])
    }

    /// Offers a stratum in the order of equals, until the rest of it would come after the best.
    fn offer(&mut self, people: &Blocks) -> tantivy::Result<()> {
        let (ceiling, claims, count) = (self.ceiling(), self.matches.claims, people.count());
        let (shuffle, all) = (self.selection.best.shuffle(), self.matches.reader.max_doc());
        let placed = |document: u32| (shuffle.of(claims.views.prefix(document)), document);
        let passed = self.selection.best.limit().saturating_mul(all as usize) / count.max(1);
        if count * PLACE_COST <= passed {
            let mut few = Vec::with_capacity(count);
            people.each(|document| few.push(placed(document)));
            return self.offer_each(ceiling, few);
        }
        let people = people.to_bits(all);
        for turn in 0.. {
            let Some((least, lot)) = self.selection.best.lot(turn) else { break };
            if !self.selection.best.may_take(ceiling, least) {
                break;
            }
            let drawn = claims.lots.of(lot).iter().copied().filter(|document| people.contains(*document));
            self.offer_each(ceiling, drawn.map(placed).collect())?;
        }
        Ok(())
    }

    fn offer_each(&mut self, ceiling: u64, mut placed: Vec<(u64, u32)>) -> tantivy::Result<()> {
        placed.sort_unstable();
        for (place, document) in placed {
            if !self.selection.best.may_take(ceiling, place) {
                break;
            }
            let found = Match { ceiling: ceiling as u32, segment: self.matches.ordinal, document };
            self.selection.score(found, self.matches)?;
        }
        Ok(())
    }
}

/// A skill term in one segment.
struct Claimed {
    levels: Levels,
    share: u64,
    /// The numbers of its skills, each with what it counts in thousandths.
    asked: Vec<(u32, u64)>,
    /// The most that a bare claim earns.
    best_word: u64,
    /// Read when a stratum is first divided by it. Where many people match, that is seldom so for near claims.
    steps: OnceCell<Vec<(u64, Bits)>>,
}

impl Claimed {
    fn new(request: &Request<'_>, term: usize, signals: &mut Signals) -> Claimed {
        let (levels, share) = request.skills[term];
        let meetings = request.meetings.iter().flat_map(|(number, all)| all.iter().map(|met| (*number, met)));
        let asked = meetings.filter(|(_, met)| met.term == term).map(|(number, met)| (number, met.factor));
        let best_word = signals.apply(share, (Level::MIN, Level::MAX), bare(Level::MAX.get()), None);
        Claimed { levels, share, asked: asked.collect(), best_word, steps: OnceCell::new() }
    }

    /// At least the points of its highest step.
    fn most(&self, request: &Request<'_>, matches: &Matches<'_>) -> u64 {
        let postings = &matches.claims.postings;
        let held = self.asked.iter().filter(|(number, _)| !postings.of(request.place(*number)).is_empty());
        held.map(|(_, factor)| *factor).max().map_or(0, |factor| self.ceiling(factor, postings.strongest()))
    }

    /// At least what somebody earns whose best claim has this factor and this strength.
    fn ceiling(&self, factor: u64, strength: f32) -> u64 {
        let own = ((self.share * factor) as f32 / 1000.0 * strength * MARGIN) as u64 + 1;
        // Beside another claim of the term, a proof adds to the better of the two.
        let mut both = Evidence::default();
        both.add(own, Some(0));
        both.add(if self.asked.len() > 1 { own.max(self.best_word) } else { 0 }, Some(1));
        both.points().next_multiple_of((self.share / GRID).max(1))
    }

    /// The claimants by their points, descending: exactly those of a bare claim, and a ceiling for a backed one.
    fn read(
        &self,
        request: &Request<'_>,
        matches: &Matches<'_>,
        signals: &mut Signals,
    ) -> tantivy::Result<Vec<(u64, Bits)>> {
        let postings = &matches.claims.postings;
        let mut steps: Vec<(u64, Bits)> = Vec::new();
        for (number, factor) in &self.asked {
            let (list, id) = (postings.of(request.place(*number)), request.id(*number));
            // All that the vocabulary lacks has one list, which is no guide to an id that nobody claims, such as a topic's.
            if let Some(id) = id.filter(|_| request.place(*number) == UNKNOWN && !list.is_empty())
                && matches.claims.columns.number_of_skill(id)?.is_none()
            {
                continue;
            }
            let mut places = [u16::MAX; GRADES];
            for posting in list {
                let place = &mut places[posting.grade()];
                if *place == u16::MAX {
                    let points = if posting.is_bare() {
                        signals.apply(self.share, self.levels, bare(posting.level()), id) * factor / 1000
                    } else {
                        self.ceiling(*factor, postings.strength(*posting))
                    };
                    *place = step(&mut steps, points, matches.reader.max_doc());
                }
                steps[usize::from(*place)].1.insert(posting.doc_id());
            }
        }
        steps.sort_unstable_by_key(|(points, _)| Reverse(*points));
        Ok(steps)
    }
}

fn bare(level: u8) -> Facts {
    Facts { level, tier: Tier::Claimed as u8, awarded: None }
}

/// The place of the step for so many points, which is added if need be.
fn step(steps: &mut Vec<(u64, Bits)>, points: u64, documents: u32) -> u16 {
    let above = steps.iter().map(|(own, _)| *own).zip(0..).filter(|(own, _)| *own >= points).min();
    match above {
        Some((own, place)) if own == points || steps.len() >= STEPS_MAX => place,
        _ => {
            steps.push((points, Bits::none(documents)));
            steps.len() as u16 - 1
        }
    }
}
