//! The score of a summary by its claims as stated, read from columns: the same integers as
//! `ranking::score(query, summary, ranking::stated(summary, trust), ..)` gives to a seeker who lists every issuer.
//!
//! An index answers for seekers whose trust it does not know, so it counts every issuer as recognised: no seeker's score
//! is higher.

use std::{borrow::Cow, cmp::Reverse};

use knackmesh_protocol::{
    key::{Did, PublicKey},
    query::{Query, SkillTerm, Words},
    ranking::{
        Award, Evidence, JobScorer, Recognition, Relevance, SCALE, Shares, Standing, WEIGHTS_VERSION,
        likeness, signals,
    },
    skill::{Level, SkillId, Tier},
    summary::Month,
    time::Timestamp,
    vocabulary::{Vocabulary, licence},
};
use tantivy::{
    Searcher, SegmentReader,
    query::{EnableScoring, Scorer, Weight},
};

use super::{
    plan,
    schema::{ClaimColumns, Facts, Fields, Views, months_since_epoch, prefix_of},
};

/// Levels times tiers.
const GRADES: usize = 25;
/// Ages in months whose points are remembered: a century's.
const AGES_MAX: usize = 1200;
/// Not a number of points: not computed yet.
const UNKNOWN: u32 = u32::MAX;

/// What a query asks for, and the points that claims earn.
pub(super) struct Scoring<'q> {
    shape: Shape,
    skills: Vec<SkillShare<'q>>,
    texts: Vec<TextShare>,
    /// Each job with the place in `skills` that computes the strength of its claims.
    jobs: Vec<(JobScorer, usize)>,
    vocabulary: Vocabulary,
    now: Month,
    /// Months from 1970-01 until now.
    months: u32,
    /// Stands in for every issuer.
    issuer: Did,
    /// Whether the first version of the weights is in force, in which one claim alone counts.
    is_first: bool,
}

/// How the points of what is asked for make the score, as [`Shares`] has it, with places instead of terms.
enum Shape {
    Skill(usize),
    Text(usize),
    Job(usize),
    Sum(Vec<Shape>),
    Best(Vec<Shape>),
}

impl Shape {
    fn score(&self, skills: &[Evidence<u64>], texts: &[u64], jobs: &[u64]) -> u64 {
        match self {
            Shape::Skill(at) => skills.get(*at).map_or(0, Evidence::points),
            Shape::Text(at) => texts.get(*at).copied().unwrap_or(0),
            Shape::Job(at) => jobs.get(*at).copied().unwrap_or(0),
            Shape::Sum(parts) => parts.iter().map(|p| p.score(skills, texts, jobs)).sum(),
            Shape::Best(parts) => parts.iter().map(|p| p.score(skills, texts, jobs)).max().unwrap_or(0),
        }
    }
}

struct SkillShare<'q> {
    term: Cow<'q, SkillTerm>,
    share: u64,
    /// The skills that meet it, with what their claims count, in thousandths.
    skills: Vec<(SkillId, u64)>,
    /// Stands in for the claim whose points are asked for. Its skill has levels, if any of `skills` has.
    standing: Standing,
    /// Points by age in months and grade, as far as they were asked for.
    points: Vec<u32>,
}

/// What is gathered while the points are shared out.
struct Parts<'q, 'v> {
    vocabulary: &'v Vocabulary,
    skills: Vec<SkillShare<'q>>,
    texts: Vec<(&'q Words, u64)>,
    jobs: Vec<(JobScorer, usize)>,
}

impl<'q> Parts<'q, '_> {
    /// Gives every skill and text of the shares a place.
    fn shape(&mut self, shares: Shares<'q>) -> Shape {
        let is_first = self.vocabulary.weights() == WEIGHTS_VERSION;
        match shares {
            Shares::Skill(term, share) => {
                if let Some(job) = JobScorer::new(&term, share, self.vocabulary) {
                    self.jobs.push((job, self.skills.len()));
                    let head = term.any_of.iter().take(1).map(|head| (head.clone(), 0)).collect();
                    self.skill(term, SCALE, head);
                    return Shape::Job(self.jobs.len() - 1);
                }
                let factor = |skill| if is_first { 1000 } else { likeness(&term, skill, self.vocabulary) };
                let skills = term.any_of.iter().map(|skill| (skill.clone(), factor(skill))).collect();
                self.skill(term, share, skills)
            }
            Shares::Text(words, share) if is_first => self.text(words, share),
            Shares::Text(words, share) => {
                // A claim whose label has the words counts as one that was asked for; the headline as the holder's word.
                let has_words = |skill: &&knackmesh_protocol::vocabulary::Skill| words.occur_in(&skill.label);
                let found = self.vocabulary.skills().iter().filter(has_words);
                let skills = found.map(|skill| (skill.id.clone(), 1000)).collect();
                let any = SkillTerm { any_of: Vec::new(), min: Level::MIN, max: Level::MAX };
                let claims = self.skill(Cow::Owned(any), share, skills);
                Shape::Best(vec![claims, self.text(words, share * signals::BARE_WORD / 1000)])
            }
            Shares::Sum(parts) => Shape::Sum(parts.into_iter().map(|p| self.shape(p)).collect()),
            Shares::Best(parts) => Shape::Best(parts.into_iter().map(|p| self.shape(p)).collect()),
        }
    }

    fn skill(&mut self, term: Cow<'q, SkillTerm>, share: u64, skills: Vec<(SkillId, u64)>) -> Shape {
        // A term without a skill is met by nobody.
        let graded = skills.iter().find(|(skill, _)| !licence::is_exact(skill));
        let Some((skill, _)) = graded.or(skills.first()) else { return Shape::Sum(Vec::new()) };
        let standing = Standing {
            skill: skill.clone(),
            level: term.min,
            tier: Tier::Claimed,
            award: None,
            named: false,
        };
        self.skills.push(SkillShare { term, share, skills, standing, points: Vec::new() });
        Shape::Skill(self.skills.len() - 1)
    }

    fn text(&mut self, words: &'q Words, share: u64) -> Shape {
        self.texts.push((words, share));
        Shape::Text(self.texts.len() - 1)
    }
}

struct TextShare {
    share: u64,
    weight: Box<dyn Weight>,
}

impl<'q> Scoring<'q> {
    /// Shares the points among what `query` asks for.
    pub fn new(
        query: &'q Query,
        vocabulary: &Vocabulary,
        fields: &Fields,
        searcher: &Searcher,
        now: Timestamp,
    ) -> tantivy::Result<Self> {
        let now = Month::of(now);
        let months = months_since_epoch(now);
        let mut parts = Parts { vocabulary, skills: Vec::new(), texts: Vec::new(), jobs: Vec::new() };
        let shape = parts.shape(Shares::of(query, vocabulary));
        let Parts { skills, texts, jobs, .. } = parts;
        let texts = texts.into_iter().map(|(words, share)| text_share(words, share, fields, searcher));
        let texts = texts.collect::<tantivy::Result<_>>()?;
        let issuer = PublicKey::from_bytes([0; 32]).did();
        let is_first = vocabulary.weights() == WEIGHTS_VERSION;
        Ok(Scoring {
            shape,
            skills,
            texts,
            jobs,
            vocabulary: vocabulary.clone(),
            now,
            months,
            issuer,
            is_first,
        })
    }

    /// Prepares to score a segment's documents.
    pub fn of_segment<'s>(&'s mut self, segment: &SegmentReader) -> tantivy::Result<SegmentScoring<'s, 'q>> {
        let columns = ClaimColumns::open(segment)?;
        let mut asked: Vec<(u64, (usize, u64, bool))> = Vec::new();
        for (i, skill) in self.skills.iter().enumerate() {
            for (id, factor) in &skill.skills {
                if let Some(number) = columns.as_ref().map(|c| c.number_of_skill(id)).transpose()?.flatten() {
                    asked.push((number, (i, *factor, licence::is_exact(id))));
                }
            }
        }
        let last = asked.iter().map(|(number, _)| *number).max();
        let mut sets = vec![Vec::new()];
        let mut set_of = vec![0; last.map_or(0, |last| last as usize + 1)];
        for (number, met) in asked {
            let at: &mut u32 = &mut set_of[number as usize];
            if *at == 0 {
                *at = sets.len() as u32;
                sets.push(Vec::new());
            }
            sets[*at as usize].push(met);
        }
        let texts = self.texts.iter().map(|t| Ok((t.weight.scorer(segment, 1.0)?, t.share)));
        let texts = texts.collect::<tantivy::Result<_>>()?;
        let best = vec![Evidence::default(); self.skills.len()];
        let skill_count = columns.as_ref().map_or(0, ClaimColumns::skill_count);
        Ok(SegmentScoring {
            relevances: self.jobs.iter().map(|_| vec![None; skill_count]).collect(),
            columns,
            set_of,
            sets,
            texts,
            best,
            found: Vec::new(),
            buffer: Vec::new(),
            scoring: self,
        })
    }

    fn points(&mut self, skill: usize, mut facts: Facts, is_licence: bool) -> u32 {
        let (now, months) = (self.now, self.months);
        let Some(SkillShare { term, share, standing, points, .. }) = self.skills.get_mut(skill) else {
            return 0;
        };
        if !(term.min.get()..=term.max.get()).contains(&facts.level) {
            return 0;
        }
        if is_licence {
            facts.level = term.min.get();
        }
        // An award of the future is as fresh as one of today.
        let age = facts.awarded.map(|month| months.saturating_sub(month));
        let slot = age.map_or(0, |age| age as usize + 1) * GRADES;
        let at = slot + usize::from(facts.tier) * 5 + usize::from(facts.level.saturating_sub(1));
        if at >= points.len() && slot <= (AGES_MAX + 1) * GRADES {
            points.resize(slot + GRADES, UNKNOWN);
        }
        let known = points.get_mut(at);
        if let Some(known) = &known
            && **known != UNKNOWN
        {
            return **known;
        }
        let awarded = age.map(|age| month(months - age).unwrap_or(now));
        let award =
            |awarded| Award { issuer: self.issuer.clone(), recognition: Recognition::Listed, awarded };
        standing.level = Level::try_from(facts.level).unwrap_or(Level::MIN);
        standing.tier = Tier::ALL.get(usize::from(facts.tier)).copied().unwrap_or(Tier::Claimed);
        standing.award = awarded.map(award);
        let context = signals::Context { standing, asked: term.min, now };
        let computed = u32::try_from(signals::apply(*share, &context)).unwrap_or(UNKNOWN - 1);
        if let Some(unknown) = known {
            *unknown = computed;
        }
        computed
    }
}

fn text_share(words: &Words, share: u64, fields: &Fields, searcher: &Searcher) -> tantivy::Result<TextShare> {
    let weight = plan::text(words, fields).weight(EnableScoring::disabled_from_searcher(searcher))?;
    Ok(TextShare { share, weight })
}

/// The month that begins so many months after 1970-01.
fn month(since_epoch: u32) -> Option<Month> {
    format!("{:04}-{:02}", 1970 + since_epoch / 12, 1 + since_epoch % 12).parse().ok()
}

/// Scores documents of one segment, in ascending order.
pub(super) struct SegmentScoring<'s, 'q> {
    scoring: &'s mut Scoring<'q>,
    columns: Option<ClaimColumns>,
    /// For each skill's number, a place in `sets`; skills above those asked for are left out.
    set_of: Vec<u32>,
    /// Requirements that a skill meets, each with what its claims count there, in thousandths, and whether it is a licence.
    sets: Vec<Vec<(usize, u64, bool)>>,
    texts: Vec<(Box<dyn Scorer>, u64)>,
    /// Points of each skill, and of each text, of the document at hand.
    best: Vec<Evidence<u64>>,
    found: Vec<u64>,
    /// For each job, the skills that came up so far, by number.
    relevances: Vec<Vec<Option<Box<Claimed>>>>,
    buffer: Vec<u64>,
}

/// What a skill means for a job.
#[derive(Clone)]
struct Claimed {
    relevance: Relevance,
    is_licence: bool,
}

impl SegmentScoring<'_, '_> {
    /// The score of `document`.
    pub fn score(&mut self, document: u32) -> u64 {
        self.found.clear();
        for (found, share) in &mut self.texts {
            self.found.push(if plan::holds(found, document) { *share } else { 0 });
        }
        self.best.fill(Evidence::default());
        if let Some(columns) = self.columns.as_ref().filter(|_| !self.set_of.is_empty()) {
            let rows = columns.rows(document);
            columns.skills(rows.clone(), &mut self.buffer);
            for (row, number) in rows.zip(&self.buffer) {
                let set = self.set_of.get(*number as usize).copied().unwrap_or_default();
                if set == 0 {
                    continue;
                }
                let facts = columns.facts(row);
                let is_first = self.scoring.is_first;
                let issuer = (!is_first && facts.awarded.is_some()).then(|| columns.issuer(row));
                for (skill, factor, is_licence) in &self.sets[set as usize] {
                    let points = u64::from(self.scoring.points(*skill, facts, *is_licence)) * factor / 1000;
                    self.best[*skill].add(points, issuer);
                }
            }
        }
        let jobs: Vec<u64> = (0..self.relevances.len()).map(|job| self.job_points(job, document)).collect();
        self.scoring.shape.score(&self.best, &self.found, &jobs)
    }

    fn job_points(&mut self, job: usize, document: u32) -> u64 {
        let Some(columns) = &self.columns else { return 0 };
        let (rows, known) = (columns.rows(document), &mut self.relevances[job]);
        columns.skills(rows.clone(), &mut self.buffer);
        for number in &self.buffer {
            if let Some(unknown @ None) = known.get_mut(*number as usize) {
                *unknown = columns.skill_of_number(*number).map(|skill| {
                    let relevance = self.scoring.jobs[job].0.relevance(&skill, &self.scoring.vocabulary);
                    Box::new(Claimed { relevance, is_licence: licence::is_exact(&skill) })
                });
            }
        }
        let strengths = self.scoring.jobs[job].1;
        let claims = rows.zip(&self.buffer).filter_map(|(row, number)| {
            let (claimed, facts) = (known.get(*number as usize)?.as_ref()?, columns.facts(row));
            // A level outside the term's range has no strength.
            let strength = self.scoring.points(strengths, facts, claimed.is_licence);
            let tier = *Tier::ALL.get(usize::from(facts.tier))?;
            (strength > 0).then(|| claimed.relevance.claimed(facts.level, tier, strength.into()))
        });
        let claims: Vec<_> = claims.collect();
        self.scoring.jobs[job].0.points(&claims)
    }
}

/// An order of equals, by a keyed hash of the view, so that no one is always last.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shuffle(pub(super) u64);

impl Shuffle {
    /// Where a view stands among its equals: before those with more.
    pub fn place(self, view: &PublicKey) -> u64 {
        self.of(prefix_of(view))
    }

    fn of(self, prefix: u64) -> u64 {
        mixed(prefix ^ self.0)
    }
}

/// The best documents so far.
pub(super) struct Best {
    limit: usize,
    shuffle: Shuffle,
    entries: Vec<Entry>,
    /// What is not below this cannot be among the best.
    floor: Option<Rank>,
}

type Rank = (Reverse<u64>, u64);

/// By rank, then by segment and document.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Entry {
    rank: Rank,
    segment: u32,
    document: u32,
}

impl Best {
    /// Keeps at most `limit` of them.
    pub fn new(limit: usize, shuffle: Shuffle) -> Self {
        Best { limit, shuffle, entries: Vec::with_capacity(2 * limit), floor: None }
    }

    /// Takes a document into account.
    pub fn offer(&mut self, score: u64, segment: u32, document: u32, views: &Views) {
        if self.limit == 0 || self.floor.is_some_and(|(floor, _)| Reverse(score) > floor) {
            return;
        }
        let rank = (Reverse(score), self.shuffle.of(views.prefix(document)));
        if self.floor.is_some_and(|floor| rank >= floor) {
            return;
        }
        self.entries.push(Entry { rank, segment, document });
        if self.entries.len() == 2 * self.limit {
            let (_, last, _) = self.entries.select_nth_unstable(self.limit - 1);
            self.floor = Some(last.rank);
            self.entries.truncate(self.limit);
        }
    }

    /// Their keys, best first.
    pub fn into_views(mut self, views: &[Option<Views>]) -> Vec<PublicKey> {
        self.entries.sort_unstable();
        self.entries.truncate(self.limit);
        let key = |e: &Entry| Some(views.get(e.segment as usize)?.as_ref()?.key(e.document));
        self.entries.iter().filter_map(key).collect()
    }
}

/// The finaliser of SplitMix64 (Steele, Lea, Flood 2014): every bit of the input changes half of the output.
fn mixed(n: u64) -> u64 {
    let n = (n ^ n >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let n = (n ^ n >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
    n ^ n >> 31
}
