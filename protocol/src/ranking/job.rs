//! How well a person fits a job: by occupation, by proof of that work, by typical skills and by requirements.
//!
//! The search index and the explained score both call [`JobScorer`], so they agree to the point.
//!
//! Specification: `spec/ranking.md`, "Jobs" and "Jobs with words".

mod ceiling;
mod closeness;
mod outline;
mod words;

use std::{cmp::Reverse, collections::BTreeMap};

pub use self::{
    ceiling::{ClaimWeights, Focus, Potential, Tally, WorkRole},
    closeness::{Band, Closeness},
    outline::{Hint, Outline},
    words::{Fit, Phrase, PhraseMeaning, WordScorer},
};
use super::{Concept, Reason, SCALE, ScoreLine, Scored, Standing, WEIGHTS_VERSION_5, points, signals};
use crate::{
    linking::Embedding,
    query::JobTerm,
    skill::{Level, SkillId, Tier},
    summary::{Content, Month},
    vocabulary::{Vocabulary, licence},
};

/// Thousandths of what the requirements leave: for the occupation, and for typical skills.
const WORK: u64 = 800;
const TYPICAL: u64 = 200;
/// Thousandths that proof of the work adds, so that with the stated quarter it earns the whole of [`WORK`].
const PROOF: u64 = WORK * (1000 - signals::BARE_WORD) / 1000;
/// Version 5: thousandths that a bare word keeps. The job's words take the rest of its quarter.
const BESIDE_WORDS: u64 = 385;
/// Version 6: of [`SCALE`] points, those for the stated work.
const FIELD: u64 = 40_000;
/// Version 6: the strength of a bare word in a requirement, at any level, and that of one whose issuer is named.
const STATED: u64 = SCALE / 8;
const NAMED: u64 = STATED * 6 / 5;
/// Typical skills that count. Listing more earns nothing.
const TYPICAL_SKILLS: usize = 12;
/// What the best three proven skills each prove of the work: one first-aid badge does not make a nurse.
const PROOF_PARTS: [u64; 3] = [200, 400, 400];
/// Cosines from which a claim begins to count, and counts in full.
const TYPICAL_RAMP: (i32, i32) = (100, 500);
const PROVEN_SKILL_RAMP: (i32, i32) = (100, 300);
const PROVEN_OCCUPATION_RAMP: (i32, i32) = (600, 950);

/// Scores people for one job term.
#[derive(Debug)]
pub struct JobScorer {
    work: Embedding,
    /// The points that the requirements leave.
    rest: u64,
    /// The part of them for the stated work.
    stated_share: u64,
    /// The points of each requirement.
    requirements: Vec<u64>,
    meeting: BTreeMap<SkillId, Vec<Meeting>>,
    asked: Level,
    words: Option<WordScorer>,
    unproven: Unproven,
}

/// What a claim without proof earns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Unproven {
    /// Versions 4 and 5: so many thousandths of its strength, in every term.
    Scaled(u64),
    /// Version 6: a fixed strength, and only in requirements.
    Flat,
}

/// How a skill meets a requirement.
#[derive(Clone, Debug)]
struct Meeting {
    requirement: usize,
    /// In thousandths.
    factor: u64,
    /// The skill that it counts for, and why; `None` where it is the one asked for.
    related: Option<(SkillId, &'static str)>,
}

/// What a skill, licence or occupation means for a job, whoever claims it.
#[derive(Clone, Debug)]
pub struct Relevance {
    concept: Concept,
    cosine: i32,
    meetings: Vec<Meeting>,
}

/// One claim of a person.
#[derive(Clone, Copy, Debug)]
pub struct JobClaim<'a> {
    relevance: &'a Relevance,
    level: u8,
    strength: u64,
    is_proven: bool,
    /// Its strength in version 6, unless it is proven.
    flat: u64,
}

/// What a claim earns points for.
#[derive(Clone, Copy)]
enum Ground<'a> {
    Occupation { cosine: i32 },
    SkillsAsWork { cosine: i32 },
    Proof,
    Typical,
    Requirement(&'a Meeting),
}

impl Relevance {
    /// A claim of it. `strength` is what the signals leave of [`SCALE`] points.
    pub fn claimed(&self, level: u8, tier: Tier, strength: u64) -> JobClaim<'_> {
        // A credential that is too weak to prove anything counts less than the holder's word.
        let flat = if tier == Tier::Claimed { STATED } else { strength / 2 };
        JobClaim { relevance: self, level, strength, is_proven: is_proven(tier, strength), flat }
    }

    /// Whether a claim of it can earn points.
    pub(crate) fn counts(&self) -> bool {
        self.concept.is_occupation || self.cosine > TYPICAL_RAMP.0 || !self.meetings.is_empty()
    }
}

impl JobScorer {
    /// The scorer of a job term that is worth `share` points.
    pub fn new(term: &JobTerm, share: u64, vocabulary: &Vocabulary) -> JobScorer {
        let job = term.job();
        let mut meeting: BTreeMap<SkillId, Vec<Meeting>> = BTreeMap::new();
        for (requirement, (any_of, _)) in job.requirements.iter().enumerate() {
            for asked in any_of {
                for id in licence::accepted_for(asked).into_iter().chain(vocabulary.same(asked).cloned()) {
                    meeting.entry(id).or_default().push(Meeting { requirement, factor: 1000, related: None });
                }
                for (id, relation) in vocabulary.counting_for(asked) {
                    let related = Some((asked.clone(), relation.reason));
                    meeting.entry(id).or_default().push(Meeting {
                        requirement,
                        factor: relation.factor.into(),
                        related,
                    });
                }
            }
        }
        let part = |thousandths: u32| share * u64::from(thousandths) / 1000;
        let rest = part(1000 - job.requirements_share());
        let work = job.work(vocabulary);
        let words = WordScorer::new(job, &work, share, vocabulary);
        let unproven = match words {
            None => Unproven::Scaled(1000),
            Some(_) if vocabulary.weights() == WEIGHTS_VERSION_5 => Unproven::Scaled(BESIDE_WORDS),
            Some(_) => Unproven::Flat,
        };
        JobScorer {
            words,
            unproven,
            work,
            rest,
            stated_share: match unproven {
                Unproven::Scaled(kept) => rest * WORK / 1000 * signals::BARE_WORD / 1000 * kept / 1000,
                Unproven::Flat if job.occupations.is_empty() => 0,
                Unproven::Flat => share * FIELD / SCALE,
            },
            requirements: job.requirements.iter().map(|(_, weight)| part(*weight)).collect(),
            meeting,
            asked: term.claims().min,
        }
    }

    /// What `id` means for this job.
    pub fn relevance(&self, id: &SkillId, vocabulary: &Vocabulary) -> Relevance {
        self.relevance_of(&Concept::of(id, vocabulary), Some(id))
    }

    /// The same for a concept that is at hand. Its id can be left out unless it is among [`JobScorer::asked`].
    pub fn relevance_of(&self, concept: &Concept, id: Option<&SkillId>) -> Relevance {
        Relevance {
            cosine: self.work.cosine(&concept.embedding),
            concept: concept.clone(),
            meetings: id.and_then(|id| self.meeting.get(id)).cloned().unwrap_or_default(),
        }
    }

    /// Everything that meets a requirement, wholly or in part.
    pub fn asked(&self) -> impl Iterator<Item = &SkillId> {
        self.meeting.keys()
    }

    /// What scores a person's own words, if the job has words. Its points add to [`JobScorer::points`].
    pub fn words(&self) -> Option<&WordScorer> {
        self.words.as_ref()
    }

    pub(super) fn add_words(
        &self,
        content: &Content,
        vocabulary: &Vocabulary,
        is_explained: bool,
        score: &mut Scored,
    ) {
        let Some(words) = &self.words else { return };
        let phrases = Phrase::cached(content, vocabulary);
        if is_explained {
            words.lines(&phrases).for_each(|line| score.add(line));
        } else {
            score.points += points(words.points(words.fits(&phrases).into_iter()));
        }
    }

    /// What a person earns with these claims, each skill once.
    pub fn points(&self, claims: &[JobClaim<'_>]) -> u64 {
        self.stated_work(claims).map_or(0, |(points, ..)| points) + self.points_by_claim(claims)
    }

    /// What the claims earn one by one: everything but the stated work, which costs most to compute.
    fn points_by_claim(&self, claims: &[JobClaim<'_>]) -> u64 {
        self.credits(claims).iter().map(|(points, ..)| points).sum()
    }

    /// The same from claims as they stand, with the explanation if it is asked for.
    pub(super) fn score<'s>(
        &self,
        standing: impl Iterator<Item = &'s Standing>,
        relevance: impl Fn(&SkillId) -> Relevance,
        is_explained: bool,
        vocabulary: &Vocabulary,
        now: Month,
    ) -> Scored {
        let context = |standing| signals::Context { standing, asked: self.asked, now };
        let mut held: Vec<(&Standing, u64)> =
            standing.map(|s| (s, signals::apply(SCALE, &context(s)))).collect();
        // A skill that is proven without a level stands twice; the stronger entry counts.
        held.sort_by_key(|(standing, strength)| (&standing.skill, Reverse(*strength)));
        held.dedup_by_key(|(standing, _)| &standing.skill);
        let relevances: Vec<Relevance> = held.iter().map(|(s, _)| relevance(&s.skill)).collect();
        let claims = relevances.iter().zip(&held).map(|(relevance, (s, strength))| {
            let claim = relevance.claimed(s.counted_level().get(), s.tier, *strength);
            if s.named { JobClaim { flat: NAMED, ..claim } } else { claim }
        });
        let claims: Vec<JobClaim<'_>> = claims.collect();
        if !is_explained {
            return Scored { points: points(self.points(&claims)), lines: Vec::new() };
        }
        let mut score = Scored::default();
        let credits = self.stated_work(&claims).into_iter().chain(self.credits(&claims));
        for (earned, at, ground) in credits.filter(|(earned, ..)| *earned > 0) {
            let (standing, label) = (held[at].0, vocabulary.display_name(&held[at].0.skill));
            let context = context(standing);
            let is_flat = self.unproven == Unproven::Flat && standing.tier == Tier::Claimed;
            let signals = signals::with_reasons()
                .filter(|(signal, _)| signal.name == "tier" || !is_flat && (signal.factor)(&context) != 1000)
                .map(|(_, reason)| match reason(&context) {
                    Reason::Level { level, .. } => Reason::Level { level, asked: None },
                    other => other,
                });
            let earned = points(earned);
            let of_claim = |reason| ScoreLine {
                signals: signals.collect(),
                ..ScoreLine::of_claim(&standing.skill, &label, reason, earned)
            };
            score.add(match ground {
                Ground::Occupation { cosine } => {
                    let stated = held.iter().zip(&relevances).filter(|(_, r)| r.concept.is_occupation);
                    let nearest =
                        stated.clone().max_by_key(|(_, r)| r.cosine).map_or(standing, |(held, _)| held.0);
                    let reason = Reason::Occupation { percent: cosine / 10, with_others: stated.count() > 1 };
                    ScoreLine::of_claim(&nearest.skill, vocabulary.label(&nearest.skill), reason, earned)
                }
                Ground::SkillsAsWork { cosine } => {
                    ScoreLine::new("", Reason::Skills { percent: cosine / 10 }, earned)
                }
                Ground::Proof => of_claim(Reason::ProofOfWork),
                Ground::Typical => of_claim(Reason::Typical),
                Ground::Requirement(Meeting { related: None, .. }) => of_claim(Reason::AskedFor),
                Ground::Requirement(Meeting { related: Some((asked, relation)), .. }) => {
                    of_claim(Reason::CountsFor {
                        asked: vocabulary.label(asked).to_owned(),
                        relation: (*relation).to_owned(),
                    })
                }
            });
        }
        score
    }

    /// Points for proof, requirements and typical skills, the claim that earns them, and why.
    fn credits<'c>(&self, claims: &[JobClaim<'c>]) -> Vec<(u64, usize, Ground<'c>)> {
        let counted = |claim: &JobClaim<'c>| match self.unproven {
            _ if claim.is_proven => *claim,
            Unproven::Scaled(kept) => JobClaim { strength: claim.strength * kept / 1000, ..*claim },
            Unproven::Flat => JobClaim { strength: claim.flat, ..*claim },
        };
        let claims = &claims.iter().map(counted).collect::<Vec<_>>();
        let mut credits = Vec::with_capacity(PROOF_PARTS.len() + self.requirements.len() + TYPICAL_SKILLS);
        let proof = self.rest * PROOF / 1000;
        let by_skills = best(claims, PROOF_PARTS.len(), PROVEN_SKILL_RAMP, |c| {
            c.is_proven && !c.relevance.concept.names_work
        });
        let by_skills = by_skills
            .zip(PROOF_PARTS)
            .map(|((fit, at), part)| (proof * part / 1000 * fit / SCALE, at, Ground::Proof));
        let by_skills: Vec<_> = by_skills.collect();
        let by_occupation =
            best(claims, 1, PROVEN_OCCUPATION_RAMP, |c| c.is_proven && c.relevance.concept.names_work);
        match by_occupation.map(|(fit, at)| (proof * fit / SCALE, at, Ground::Proof)).next() {
            Some(credit) if credit.0 >= by_skills.iter().map(|(points, ..)| points).sum() => {
                credits.push(credit)
            }
            _ => credits.extend(by_skills),
        }

        let mut met: Vec<Option<(u64, usize, Ground<'c>)>> = vec![None; self.requirements.len()];
        for (at, claim) in claims.iter().enumerate() {
            for meeting in &claim.relevance.meetings {
                let earned =
                    self.requirements[meeting.requirement] * meeting.factor / 1000 * claim.strength / SCALE;
                if met[meeting.requirement].is_none_or(|(most, ..)| earned > most) {
                    met[meeting.requirement] = Some((earned, at, Ground::Requirement(meeting)));
                }
            }
        }
        credits.extend(met.into_iter().flatten());

        let each = self.rest * TYPICAL / 1000 / TYPICAL_SKILLS as u64;
        let typical = best(claims, TYPICAL_SKILLS, TYPICAL_RAMP, |claim| {
            !claim.relevance.concept.is_occupation && (claim.is_proven || self.unproven != Unproven::Flat)
        });
        credits.extend(typical.map(|(fit, at)| (each * fit / SCALE, at, Ground::Typical)));
        credits
    }

    /// The person's own word on what work they do. It is one direction, so that stating more dilutes each.
    fn stated_work<'c>(&self, claims: &[JobClaim<'c>]) -> Option<(u64, usize, Ground<'c>)> {
        let has_occupation = claims
            .first()
            .filter(|_| self.rest > 0)
            .map(|_| claims.iter().any(|c| c.relevance.concept.is_occupation))?;
        let parts = work_parts(claims.iter().map(|claim| (&claim.relevance.concept, claim.level)));
        let cosine = self.work.cosine(&Embedding::mixture(parts));
        let earned = self.stated_share * u64::try_from(cosine).ok()? / 1000;
        Some((
            earned,
            0,
            if has_occupation { Ground::Occupation { cosine } } else { Ground::SkillsAsWork { cosine } },
        ))
    }
}

/// The weighted parts of a person's stated work, from their claims with the levels.
pub(super) fn work_parts<'c>(
    claims: impl Iterator<Item = (&'c Concept, u8)> + Clone,
) -> impl Iterator<Item = (&'c Embedding, u32)> {
    let has_occupation = claims.clone().any(|(concept, _)| concept.is_occupation);
    let weight =
        move |concept: &Concept, level| WorkRole::of(concept.is_occupation, has_occupation).weight(level);
    let parts = claims.map(move |(concept, level)| (&*concept.embedding, weight(concept, level)));
    parts.filter(|(_, weight)| *weight > 0)
}

fn is_proven(tier: Tier, strength: u64) -> bool {
    // Only a distrusted issuer's credential is this weak.
    tier > Tier::Claimed && strength > SCALE * 170 / 1000
}

/// The `most` best of some claims with their places, by strength times how far up the ramp their cosine is.
fn best(
    claims: &[JobClaim<'_>],
    most: usize,
    (from, to): (i32, i32),
    counts: impl Fn(&JobClaim<'_>) -> bool,
) -> impl Iterator<Item = (u64, usize)> {
    let fit = |claim: &JobClaim<'_>| {
        claim.strength * (claim.relevance.cosine.min(to) - from) as u64 / (to - from) as u64
    };
    let counting =
        claims.iter().enumerate().filter(|(_, claim)| claim.relevance.cosine > from && counts(claim));
    let mut fits: Vec<(u64, usize)> = counting.map(|(at, claim)| (fit(claim), at)).collect();
    fits.sort_unstable_by_key(|(fit, at)| (Reverse(*fit), *at));
    fits.into_iter().take(most)
}
