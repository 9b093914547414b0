//! Ranking in integers: a score that the candidate can recompute, and an explanation whose terms sum to it.
//!
//! A million points are shared among the parts of a query by weight: an AND shares out what it has, an OR gives all of
//! it to the branch in which the candidate does best. A skill weighs its inverse document frequency, so that rarer skills
//! count for more. Who meets a skill earns its share, and the [`signals`] multiply it in turn by factors in thousandths,
//! rounding down. The explanation lists the share and what each signal added or took away, so the terms telescope to the
//! score exactly. No floating point, no randomness, no attribute of a person other than what the signed summary states.
//!
//! Two versions of the weights are in force: 1 for tables without occupations, which simulations and vectors use, and 4 for
//! the standard taxonomy ([`Vocabulary::weights`]). There a job with words is scored by version 6.
//! Statements of versions 2, 3 and 5 can still be recomputed.
//!
//! Specification: `spec/ranking.md`.

mod concept;
mod evidence;
mod explanation;
mod feedback;
mod job;
mod likeness;
mod shares;
pub mod signals;
mod statement;

use std::{cell::RefCell, collections::BTreeMap};

use serde::{Deserialize, Serialize};

pub use concept::{Concept, PackedConcept};
pub use evidence::Evidence;
pub use explanation::{Reason, ScoreLine};
pub use feedback::Resemblance;
pub use job::{
    Band, ClaimWeights, Closeness, Fit, Focus, Hint, JobClaim, JobScorer, Outline, Phrase, PhraseMeaning,
    Potential, Relevance, Tally, WordScorer, WorkRole,
};
pub use likeness::likeness;
pub use shares::Shares;
pub use statement::{Recomputed, ScoreStatement, StatementError, version_for, version_of};

use self::explanation::Scored;
pub use crate::credential::Recognition;
use crate::{
    credential::TrustList,
    former,
    inquiry::Proven,
    key::Did,
    published::{ProofState, Published},
    query::{ClaimFacts, Finding, JobTerm, Profile, Query, SkillTerm, Texts, Words},
    skill::{Level, SkillId, Tier},
    summary::{Claim, Month, Summary, proven_level},
    time::Timestamp,
    vocabulary::{Vocabulary, licence},
};

/// The first version of weights and signals. Any change of a figure in this module is a new version.
pub const WEIGHTS_VERSION: u32 = 1;

/// The version in which a claim counts by how like it is to what is asked for, words by the claim that they are found in,
/// and an occupation by each of its skills.
pub const WEIGHTS_VERSION_2: u32 = 2;

/// The second version with one more figure: a claim counts for more where its issuer is named and can be asked about. Statements
/// say so where there is such a claim.
pub const WEIGHTS_VERSION_3: u32 = 3;

/// The third version with jobs (titles and adverts) and the table of related skills.
pub const WEIGHTS_VERSION_4: u32 = 4;

/// The fourth version for a job with words, which also scores own job titles and keywords.
pub const WEIGHTS_VERSION_5: u32 = 5;

/// The fifth version in which two names of one job count alike, and requirements and words count more.
pub const WEIGHTS_VERSION_6: u32 = 6;

/// Points that a query has to give, before the signals.
pub const SCALE: u64 = 1_000_000;

/// A claim as it counts: what was proven, or else the holder's word.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Standing {
    /// The skill.
    pub skill: SkillId,
    /// The level that its holder or its issuer stated. Without one it counts as [`Level::UNSTATED`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub level: Option<Level>,
    /// The [weight](crate::summary::Claim::weight) of earlier or lesser work, which counts in place of a level.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub weight: Option<Level>,
    /// The tier that counts.
    pub tier: Tier,
    /// What stands behind it, when it is more than the holder's word.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub award: Option<Award>,
    /// Whether the holder names an issuer, and shows the proof to those whom the holder chooses: nobody has seen it yet.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub named: bool,
}

impl Standing {
    /// A claim as its holder's word alone.
    fn self_declared(claim: &Claim) -> Standing {
        Standing {
            skill: claim.skill().clone(),
            level: claim.level(),
            weight: claim.weight(),
            tier: Tier::Claimed,
            award: None,
            named: false,
        }
    }

    /// The level with which it counts in a score. It is never shown.
    pub fn counted_level(&self) -> Level {
        Level::counted(self.level.or(self.weight))
    }
}

/// Who awarded a skill and when.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Award {
    /// The credential's issuer.
    pub issuer: Did,
    /// How the seeker knows the issuer.
    pub recognition: Recognition,
    /// The month of award.
    pub awarded: Month,
}

/// Every claim as it is stated: an upper bound, by which leads are chosen before anything is proven.
pub fn stated(summary: &Summary, trust: &TrustList) -> Vec<Standing> {
    as_stated(summary, |issuer, skill| trust.recognition(issuer, skill))
}

/// Every claim as it is stated, with every issuer recognised. An index nominates by this, since it does not know who of the
/// seekers recognises whom: no seeker's score is higher.
pub fn stated_for_anyone(summary: &Summary) -> Vec<Standing> {
    as_stated(summary, |_, _| Recognition::Listed)
}

fn as_stated(summary: &Summary, recognition: impl Fn(&Did, &SkillId) -> Recognition) -> Vec<Standing> {
    let award = |claim: &Claim| {
        claim.backing().map(|b| Award {
            issuer: b.issuer.clone(),
            recognition: recognition(&b.issuer, claim.skill()),
            awarded: b.awarded,
        })
    };
    let claims = summary.content().claims().iter();
    claims.map(|c| Standing { tier: c.tier(), award: award(c), ..Standing::self_declared(c) }).collect()
}

/// Every claim as it counts: proven ones with what their credentials state, the others as *claimed*. What proves more counts,
/// be it a presentation or a published proof; of equals the presentation.
pub fn standing(
    summary: &Summary,
    proven: Option<&Proven>,
    published: &Published,
    trust: &TrustList,
) -> Vec<Standing> {
    let one = |claim: &Claim| {
        let skill = claim.skill();
        let award = |issuer: &Did, awarded| Award {
            issuer: issuer.clone(),
            recognition: trust.recognition(issuer, skill),
            awarded,
        };
        let has_level = !proven.is_some_and(|p| p.leaves_level_open(skill));
        let presented = proven.and_then(|p| p.verified_claim(skill)).map(|proof| Standing {
            level: proven_level(claim.level(), has_level.then_some(proof.level)),
            tier: claim.tier().min(proof.credential.tier()),
            award: Some(award(proof.issuer, Month::of_award(proof.credential))),
            ..Standing::self_declared(claim)
        });
        let published = published.proven(skill).map(|proof| Standing {
            level: proof.level,
            tier: proof.tier,
            award: Some(award(&proof.issuer, proof.awarded)),
            ..Standing::self_declared(claim)
        });
        match (presented, published) {
            (Some(a), Some(b)) => {
                if (b.tier, b.level) > (a.tier, a.level) {
                    b
                } else {
                    a
                }
            }
            (Some(one), None) | (None, Some(one)) => one,
            (None, None) => Standing::self_declared(claim),
        }
    };
    // Where a credential proves a skill and states no level, the level is the holder's word beside it.
    let word = |claim: &Claim| {
        let is_open = proven.is_some_and(|proven| proven.leaves_level_open(claim.skill()))
            && claim.level() > Some(Level::MIN);
        is_open.then(|| Standing::self_declared(claim))
    };
    summary
        .content()
        .claims()
        .iter()
        .flat_map(|claim| std::iter::once(one(claim)).chain(word(claim)))
        .collect()
}

/// Marks the claims that nobody has seen proven and for which the summary names an issuer.
pub fn name_issuers(standing: &mut [Standing], summary: &Summary) {
    let is_backed =
        |skill: &SkillId| summary.content().claim(skill).is_some_and(|claim| claim.backing().is_some());
    for claim in standing.iter_mut().filter(|claim| claim.award.is_none()) {
        claim.named = is_backed(&claim.skill);
    }
}

/// Takes back the credit for naming an issuer where the published proof is known to be void.
pub fn unname_void(standing: &mut [Standing], published: &Published) {
    let void = published.claims().iter().filter(|claim| claim.state == ProofState::Failed);
    for proof in void {
        standing.iter_mut().filter(|claim| claim.skill == proof.skill).for_each(|claim| claim.named = false);
    }
}

/// Counts what the holder presented earlier for the claims that nothing proves now. A higher level stays as the holder's word.
pub fn add_presented(standing: &mut Vec<Standing>, presented: &[Standing]) {
    for proof in presented {
        let Some(at) = standing.iter().position(|claim| claim.skill == proof.skill) else { continue };
        let claim = &standing[at];
        let proven =
            Standing { level: proven_level(claim.level, proof.level), weight: claim.weight, ..proof.clone() };
        if claim.award.is_none() && claim.level > proven.level {
            standing.insert(at, proven);
        } else if claim.award.is_none() {
            standing[at] = proven;
        }
    }
}

/// Whether `query` holds for a summary whose claims count as `standing`.
pub fn matches(query: &Query, summary: &Summary, standing: &[Standing], vocabulary: &Vocabulary) -> bool {
    query.matches(&profile(query, summary, standing, vocabulary))
}

/// Which terms of `query` the same summary meets and how, and whether it is a match or only near one.
pub fn finding(query: &Query, summary: &Summary, standing: &[Standing], vocabulary: &Vocabulary) -> Finding {
    query.finding(&profile(query, summary, standing, vocabulary), vocabulary)
}

fn profile<'a>(
    query: &Query,
    summary: &'a Summary,
    standing: &'a [Standing],
    vocabulary: &'a Vocabulary,
) -> Profile<'a> {
    let claims: Vec<ClaimFacts<'_>> = standing
        .iter()
        .map(|s| ClaimFacts {
            skill: &s.skill,
            level: s.level,
            tier: s.tier,
            issuer: s.award.as_ref().map(|a| &a.issuer),
        })
        .collect();
    let terms = summary.content().terms();
    Profile {
        claims,
        texts: texts_for(query.reads_texts(), summary, vocabulary),
        region: terms.region.as_ref(),
        area: summary.content().area(),
        hours: summary.content().hours(),
        languages: &terms.languages,
        modes: &terms.modes,
        available: summary.available(),
        particulars: Some(summary.content().particulars()),
    }
}

/// A person's own words: each title and keyword, each term of the word list, the title of each named credential, and the
/// label of the main occupation, which heads the profile.
pub fn own_texts<'a>(summary: &'a Summary, vocabulary: &'a Vocabulary) -> impl Iterator<Item = &'a str> {
    let content = summary.content();
    let credentials = content.claims().iter().map(Claim::skill).filter(|id| licence::is_named_credential(id));
    let titles = credentials.filter_map(|id| id.as_str().rsplit(':').next());
    let occupations = content.claims().iter().filter(|claim| claim.skill().is_occupation());
    let main = occupations.min_by_key(|claim| std::cmp::Reverse(claim.counted_level()));
    let label = main.and_then(|claim| vocabulary.occupation(claim.skill())).map(|one| one.label.as_str());
    content.own_words().iter().chain(content.word_list().terms()).chain(titles).chain(label)
}

/// The texts that `text:` looks in: the own words, the label of each claim, and the headline that labels make.
pub fn texts<'a>(summary: &'a Summary, vocabulary: &'a Vocabulary) -> Vec<&'a str> {
    own_texts(summary, vocabulary).chain(labels(summary, vocabulary)).collect()
}

fn labels<'a>(summary: &'a Summary, vocabulary: &'a Vocabulary) -> impl Iterator<Item = &'a str> {
    let content = summary.content();
    content.claims().iter().map(|claim| vocabulary.label(claim.skill())).chain([content.headline()])
}

/// Every label is looked up, which a query without words is spared.
fn texts_for<'a>(are_read: bool, summary: &'a Summary, vocabulary: &'a Vocabulary) -> Texts<'a> {
    match are_read {
        true => Texts::new(own_texts(summary, vocabulary).collect(), labels(summary, vocabulary).collect()),
        false => Texts::default(),
    }
}

/// One line of an explanation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Term {
    /// What the points are for.
    pub term: String,
    /// Points added or, when negative, taken away.
    pub points: i64,
}

/// A score and its explanation. Invariant: the terms sum to `points`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Score {
    /// The sum of all terms.
    pub points: i64,
    /// Why.
    pub terms: Vec<Term>,
}

/// Scores one candidate. A [`Ranker`] is quicker for several.
pub fn score(
    query: &Query,
    summary: &Summary,
    standing: &[Standing],
    vocabulary: &Vocabulary,
    now: Timestamp,
) -> Score {
    Ranker::new(query, vocabulary, now).score(summary, standing)
}

/// A query that is prepared once, to score many candidates as [`score`] does.
#[derive(Debug)]
pub struct Ranker<'q> {
    shares: Shares<'q>,
    jobs: Vec<PreparedJob<'q>>,
    vocabulary: &'q Vocabulary,
    now: Month,
    reads_texts: bool,
    /// Whether words are compared as in the statements of earlier releases.
    is_former: bool,
}

#[derive(Debug)]
struct PreparedJob<'q> {
    term: &'q JobTerm,
    scorer: JobScorer,
    /// Of the skills that came up so far.
    relevances: RefCell<BTreeMap<SkillId, Relevance>>,
}

impl PreparedJob<'_> {
    fn relevance(&self, skill: &SkillId, vocabulary: &Vocabulary) -> Relevance {
        let mut known = self.relevances.borrow_mut();
        if let Some(relevance) = known.get(skill) {
            return relevance.clone();
        }
        known.entry(skill.clone()).or_insert(self.scorer.relevance(skill, vocabulary)).clone()
    }
}

impl<'q> Ranker<'q> {
    /// Prepares `query` for scoring at `now`.
    pub fn new(query: &'q Query, vocabulary: &'q Vocabulary, now: Timestamp) -> Self {
        let (shares, mut jobs) = (Shares::of(query, vocabulary), Vec::new());
        let mut open = vec![&shares];
        while let Some(part) = open.pop() {
            match part {
                Shares::Job(term, share) => {
                    let scorer = JobScorer::new(term, *share, vocabulary);
                    jobs.push(PreparedJob { term, scorer, relevances: RefCell::default() });
                }
                Shares::Sum(parts) | Shares::Best(parts) => open.extend(parts),
                Shares::Skill(..) | Shares::Text(..) | Shares::Words(..) => {}
            }
        }
        Ranker {
            shares,
            jobs,
            vocabulary,
            now: Month::of(now),
            reads_texts: query.reads_texts(),
            is_former: false,
        }
    }

    /// The score of a candidate whose claims count as `standing`, with its explanation.
    pub fn score(&self, summary: &Summary, standing: &[Standing]) -> Score {
        Score::from(self.lines(summary, standing).as_slice())
    }

    /// The terms of [`Ranker::score`] as data, in the same order.
    pub fn lines(&self, summary: &Summary, standing: &[Standing]) -> Vec<ScoreLine> {
        self.scored(summary, standing, true).lines
    }

    /// The points of [`Ranker::score`]. For a job this is much quicker.
    pub fn points(&self, summary: &Summary, standing: &[Standing]) -> i64 {
        self.scored(summary, standing, false).points
    }

    /// How near a candidate's work is to the query's first job; `None` if it has none.
    pub fn closeness(&self, summary: &Summary) -> Option<Closeness> {
        let job = self.jobs.first()?;
        let relevance = |skill: &SkillId| job.relevance(skill, self.vocabulary);
        let closeness = job.scorer.closeness(summary.content(), relevance, self.vocabulary);
        let has_title =
            self.shares.titles_for(job.term).iter().any(|id| summary.content().claim(id).is_some());
        Some(if has_title { Closeness { band: Band::Close, ..closeness } } else { closeness })
    }

    fn scored(&self, summary: &Summary, standing: &[Standing], is_explained: bool) -> Scored {
        let Ranker { vocabulary, now, reads_texts, is_former, .. } = *self;
        let (jobs, texts) = (&self.jobs, texts_for(reads_texts, summary, vocabulary));
        Scorer { jobs, is_explained, is_former, standing, summary, texts, vocabulary, now }
            .score(&self.shares)
    }
}

struct Scorer<'a> {
    jobs: &'a [PreparedJob<'a>],
    is_explained: bool,
    is_former: bool,
    standing: &'a [Standing],
    summary: &'a Summary,
    texts: Texts<'a>,
    vocabulary: &'a Vocabulary,
    now: Month,
}

impl Scorer<'_> {
    fn score(&self, shares: &Shares<'_>) -> Scored {
        match shares {
            Shares::Sum(parts) => {
                let mut score = Scored::default();
                for scored in parts.iter().map(|p| self.score(p)) {
                    score.points += scored.points;
                    score.lines.extend(scored.lines);
                }
                score
            }
            Shares::Best(parts) => {
                let better = |best: Scored, next: Scored| if next.points > best.points { next } else { best };
                parts.iter().map(|p| self.score(p)).fold(Scored::default(), better)
            }
            Shares::Skill(term, share) if self.vocabulary.weights() == WEIGHTS_VERSION => {
                let context = |s| signals::Context { standing: s, asked: term.min, now: self.now };
                let meets = self.standing.iter().filter(|s| term.is_met_by(&s.skill, s.level));
                let best = meets.max_by_key(|s| signals::apply(*share, &context(s)));
                best.map_or_else(Scored::default, |best| {
                    explain(*share, self.vocabulary.label(&best.skill), &context(best))
                })
            }
            Shares::Skill(term, share) => self.skill(term, *share),
            Shares::Job(term, _) => self.job(term),
            Shares::Text(words, share) if self.vocabulary.weights() == WEIGHTS_VERSION => {
                for_words(self.has_text(words), words, Reason::Text, *share)
            }
            Shares::Text(words, share) => self.text(words, *share),
            Shares::Words(words, share) => {
                for_words(self.texts.has_own(words), words, Reason::StatedText, *share)
            }
        }
    }

    fn has_text(&self, words: &Words) -> bool {
        match self.is_former {
            true => {
                texts(self.summary, self.vocabulary).iter().any(|text| former::query::has_words(text, words))
            }
            false => self.texts.has(words),
        }
    }

    fn job(&self, term: &JobTerm) -> Scored {
        // By address: the same job can stand in a query twice, with different shares.
        let Some(job) = self.jobs.iter().find(|job| std::ptr::eq(job.term, term)) else {
            return Scored::default();
        };
        let relevance = |skill: &SkillId| job.relevance(skill, self.vocabulary);
        let SkillTerm { min, max, .. } = *term.claims();
        let claims = self.standing.iter().filter(|s| Level::is_within(s.level, min, max));
        let mut score = job.scorer.score(claims, relevance, self.is_explained, self.vocabulary, self.now);
        job.scorer.add_words(self.summary.content(), self.vocabulary, self.is_explained, &mut score);
        score
    }

    /// The best claim that meets the term, by the signals and by how like it is to what was asked for; and an eighth of the
    /// best that another issuer proved.
    fn skill(&self, term: &SkillTerm, share: u64) -> Scored {
        let claims = self.standing.iter().filter(|s| term.is_met_by(&s.skill, s.level));
        self.of_claims(claims, share, term.min, term.any_of.first(), |skill| {
            likeness(term, skill, self.vocabulary)
        })
    }

    /// The best claim whose label has the words; where only the headline has them, they count as the holder's word does.
    fn text(&self, words: &Words, share: u64) -> Scored {
        let is_in = |label: &str| match self.is_former {
            true => former::query::has_words(label, words),
            false => words.occur_in(label),
        };
        let has_words =
            |s: &&Standing| self.vocabulary.get(&s.skill).is_some_and(|skill| is_in(&skill.label));
        let score = self.of_claims(self.standing.iter().filter(has_words), share, Level::MIN, None, |_| 1000);
        let bare = share * signals::BARE_WORD / 1000;
        match score.points < points(bare) && self.has_text(words) {
            true => for_words(true, words, Reason::StatedText, bare),
            false => score,
        }
    }

    fn of_claims<'s>(
        &self,
        claims: impl Iterator<Item = &'s Standing>,
        share: u64,
        asked: Level,
        wanted: Option<&SkillId>,
        likeness: impl Fn(&SkillId) -> u64,
    ) -> Scored {
        let context = |standing| signals::Context { standing, asked, now: self.now };
        let mut evidence: Evidence<&Did> = Evidence::default();
        let mut best: Option<(u64, &Standing)> = None;
        for claim in claims {
            let earned = signals::apply(share, &context(claim)) * likeness(&claim.skill) / 1000;
            evidence.add(earned, claim.award.as_ref().map(|award| &award.issuer));
            if best.is_none_or(|(most, _)| earned > most) {
                best = Some((earned, claim));
            }
        }
        let Some((earned, claim)) = best else { return Scored::default() };
        let label = self.vocabulary.label(&claim.skill);
        let mut score = explain(share, label, &context(claim));
        let alike = points(earned) - score.points;
        if alike != 0 {
            let relation =
                wanted.and_then(|wanted| likeness::relation(wanted, &claim.skill, self.vocabulary));
            let reason = match wanted.zip(relation) {
                Some((wanted, relation)) => Reason::CountsFor {
                    asked: self.vocabulary.label(wanted).to_owned(),
                    relation: relation.reason.to_owned(),
                },
                None => Reason::Related,
            };
            score.add(ScoreLine::of_claim(&claim.skill, label, reason, alike));
        }
        if evidence.further() > 0 {
            score.add(ScoreLine::of_claim(
                &claim.skill,
                label,
                Reason::FurtherIssuer,
                points(evidence.further()),
            ));
        }
        score
    }
}

fn for_words(are_there: bool, words: &Words, reason: Reason, share: u64) -> Scored {
    let mut score = Scored::default();
    if are_there {
        score.add(ScoreLine::new(words.to_string(), reason, points(share)));
    }
    score
}

/// Points as the explanation states them; a share is at most [`SCALE`].
fn points(share: u64) -> i64 {
    i64::try_from(share).unwrap_or(i64::MAX)
}

/// Lists the share and each signal's difference: they telescope to the product.
fn explain(share: u64, label: &str, context: &signals::Context<'_>) -> Scored {
    let mut score = Scored::default();
    let line = |reason, points| ScoreLine::of_claim(&context.standing.skill, label, reason, points);
    score.add(line(Reason::Covered, points(share)));
    let mut left = share;
    for (signal, reason) in signals::with_reasons() {
        let next = signal.scale(left, context);
        if next != left {
            score.add(line(reason(context), points(next) - points(left)));
        }
        left = next;
    }
    score
}

/// Orders candidates of equal score without favour: by a hash of the search's seed and the view.
pub fn tie_break(seed: &[u8; 32], summary: &Summary) -> [u8; 32] {
    *blake3::keyed_hash(seed, summary.view().as_bytes()).as_bytes()
}
