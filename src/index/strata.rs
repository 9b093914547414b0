//! The best matches of a strict search, without a look at most of them.
//!
//! Each term gives a person one of a few numbers of points. So the matches are divided term by term into *strata* of people who
//! earn the same, the best first, and a stratum is dropped whole once it cannot reach the best so far. Of thousands of equals,
//! only those of the first lots are scored. The result is that of scoring everybody.

use std::cmp::Reverse;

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
    request::{Request, Signals},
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
    let skills = (0..request.skills.len()).map(|term| steps(request, term, matches, &mut selection.signals));
    let skills: Vec<Vec<(u64, Bits)>> = skills.collect::<tantivy::Result<_>>()?;
    let texts = request.texts.iter().zip(&matches.texts).map(|((_, share), people)| vec![(*share, people)]);
    let claims = skills.iter().map(|steps| steps.iter().map(|(points, people)| (*points, people)).collect());
    let terms: Vec<Vec<(u64, &Bits)>> = claims.chain(texts).collect();
    let points = terms.iter().map(|steps| most(steps)).collect();
    Strata { selection, matches, terms: &terms, points }.divide(0, Blocks::of(&matches.documents))
}

struct Strata<'a, 'q> {
    selection: &'a mut Selection<'q>,
    matches: &'a Matches<'a>,
    /// The skill terms, then the texts: at least the points of each step, descending, and who is on it. A person counts on the first.
    terms: &'a [Vec<(u64, &'a Bits)>],
    /// For each term, the points of the stratum at hand; the most, for those by which it is not divided yet.
    points: Vec<u64>,
}

impl Strata<'_, '_> {
    fn divide(&mut self, term: usize, mut people: Blocks) -> tantivy::Result<()> {
        let terms = self.terms;
        // The further terms may make no difference: a claim earns more than its name among her words.
        let Some(steps) = terms.get(term).filter(|_| self.points_of(term) < self.ceiling()) else {
            return self.offer(&people);
        };
        let others = std::iter::once((0, None));
        for (points, step) in steps.iter().map(|(points, step)| (*points, Some(*step))).chain(others) {
            self.points[term] = points;
            if people.is_empty() || self.ceiling() < self.selection.best.floor() {
                break;
            }
            let Some(step) = step else {
                self.divide(term + 1, people)?;
                break;
            };
            let stratum = people.take(step);
            if !stratum.is_empty() {
                self.divide(term + 1, stratum)?;
            }
        }
        self.points[term] = most(steps);
        Ok(())
    }

    fn ceiling(&self) -> u64 {
        self.points_of(self.points.len())
    }

    /// The score of the stratum at hand by its first terms alone.
    fn points_of(&self, terms: usize) -> u64 {
        let request = self.selection.request;
        let (skills, texts) = self.points[..terms].split_at(terms.min(request.skills.len()));
        request.shape.score(skills, texts, &[])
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

fn most(steps: &[(u64, &Bits)]) -> u64 {
    steps.first().map_or(0, |(points, _)| *points)
}

/// The claimants of a skill term by their points, descending: exactly those of a bare claim, and a ceiling for a backed one.
fn steps(
    request: &Request<'_>,
    term: usize,
    matches: &Matches<'_>,
    signals: &mut Signals,
) -> tantivy::Result<Vec<(u64, Bits)>> {
    let ((levels, share), postings) = (request.skills[term], &matches.claims.postings);
    let bare = |level: u8| Facts { level, tier: Tier::Claimed as u8, awarded: None };
    let meetings = request.meetings.iter().flat_map(|(number, all)| all.iter().map(|met| (*number, met)));
    let asked: Vec<(u32, u64)> =
        meetings.filter(|(_, met)| met.term == term).map(|(number, met)| (number, met.factor)).collect();
    let best_word = signals.apply(share, (Level::MIN, Level::MAX), bare(Level::MAX.get()), None);
    let mut steps: Vec<(u64, Bits)> = Vec::new();
    for (number, factor) in &asked {
        let list = postings.of(request.place(*number));
        // All that the vocabulary lacks has one list, which is no guide to an id that nobody claims, such as a topic's.
        if let Some(id) =
            request.id(*number).filter(|_| request.place(*number) == UNKNOWN && !list.is_empty())
            && matches.claims.columns.number_of_skill(id)?.is_none()
        {
            continue;
        }
        let mut places = [u16::MAX; GRADES];
        for posting in list {
            let place = &mut places[posting.grade()];
            if *place == u16::MAX {
                let points = if posting.is_bare() {
                    signals.apply(share, levels, bare(posting.level()), request.id(*number)) * factor / 1000
                } else {
                    let own =
                        ((share * factor) as f32 / 1000.0 * postings.strength(*posting) * MARGIN) as u64 + 1;
                    // Beside another claim of the term, a proof adds to the better of the two.
                    let mut both = Evidence::default();
                    both.add(own, Some(0));
                    both.add(if asked.len() > 1 { own.max(best_word) } else { 0 }, Some(1));
                    both.points().next_multiple_of((share / GRID).max(1))
                };
                *place = step(&mut steps, points, matches.reader.max_doc());
            }
            steps[usize::from(*place)].1.insert(posting.doc_id());
        }
    }
    steps.sort_unstable_by_key(|(points, _)| Reverse(*points));
    Ok(steps)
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
