//! The score of a summary by its claims as stated: the same integers as
//! `ranking::score(query, summary, ranking::stated(summary, trust), ..)` gives to a seeker who lists every issuer.
//!
//! An index answers for seekers whose trust it does not know, so it counts every issuer as recognised: no seeker's score
//! is higher.

use std::collections::{HashMap, hash_map::Entry};

use knackmesh_protocol::{
    ranking::{Concept, Evidence, JobClaim, Relevance, SCALE, WorkRole},
    skill::Tier,
};

use super::{
    best::Match,
    ceiling::Ceilings,
    concepts::UNKNOWN,
    forward::Claims,
    phrases::Wording,
    request::{Request, Signals},
    schema::ClaimColumns,
    search::Matches,
};

/// Scores the matches of one query.
pub(super) struct Scoring<'q> {
    request: &'q Request<'q>,
    /// Whether a skill meets some term, by its number.
    is_asked: Vec<bool>,
    /// For each job, what the claims that came up mean.
    relevances: Vec<HashMap<Meaning, Relevance>>,
    /// For each segment that came up, its own numbers of [`Request::unknown`].
    unknown: HashMap<u32, Vec<Option<u64>>>,
    // Of the document at hand:
    stated: Vec<Stated>,
    evidence: Vec<Evidence<u64>>,
    skills: Vec<u64>,
    texts: Vec<u64>,
}

/// The number of a skill, and whether it is an occupation: what the vocabulary does not know shares a number.
type Meaning = (u32, bool);

#[derive(Clone, Copy)]
struct Stated {
    row: u32,
    meaning: Meaning,
}

impl<'q> Scoring<'q> {
    pub fn new(request: &'q Request<'q>) -> Self {
        let mut is_asked = vec![false; request.concepts.count() + request.unknown.len()];
        request.meetings.keys().for_each(|number| is_asked[*number as usize] = true);
        Scoring {
            request,
            is_asked,
            relevances: vec![HashMap::new(); request.jobs.len()],
            unknown: HashMap::new(),
            stated: Vec::new(),
            evidence: vec![Evidence::default(); request.skills.len()],
            skills: Vec::new(),
            texts: Vec::new(),
        }
    }

    /// The score of a match; `None` if it is below `floor`.
    pub fn score(
        &mut self,
        found: Match,
        floor: u64,
        matches: &Matches<'_>,
        ceilings: &mut Ceilings<'_>,
        signals: &mut Signals,
    ) -> tantivy::Result<Option<u64>> {
        let (request, claims) = (self.request, matches.claims);
        let has = matches.texts.iter().map(|people| u64::from(people.contains(found.document)));
        self.texts.clear();
        self.texts.extend(request.texts.iter().zip(has).map(|((_, share), has)| share * has));
        self.evidence.fill(Evidence::default());
        let columns = &claims.columns;
        self.read(found, claims)?;
        self.score_skills(columns, signals);
        self.skills.clear();
        self.skills.extend(self.evidence.iter().map(Evidence::points));
        self.learn_relevances();
        let held: Vec<Vec<JobClaim<'_>>> =
            (0..request.jobs.len()).map(|job| self.job_claims(job, columns, signals)).collect();
        let scorers = || request.jobs.iter().map(|(_, scorer)| scorer).zip(&held);
        let of_words = |words: &mut Wording<'_>| words.points(claims.phrases.as_ref(), found.document);
        let words: Vec<u64> =
            ceilings.jobs.iter_mut().map(|job| job.words.as_mut().map_or(0, of_words)).collect();
        let closer = scorers().zip(&mut ceilings.jobs).zip(&words).map(|(((scorer, held), job), words)| {
            let tally = job.tally(claims.of(found.document), signals);
            scorer.closer_ceiling(held, &tally, job.focus(claims, found.document)) + words
        });
        let closer: Vec<u64> = closer.collect();
        if !held.is_empty() && request.shape.score(&self.skills, &self.texts, &closer) < floor {
            return Ok(None);
        }
        let jobs: Vec<u64> =
            scorers().zip(&words).map(|((scorer, held), words)| scorer.points(held) + words).collect();
        debug_assert!(jobs.iter().zip(&closer).all(|(points, ceiling)| points <= ceiling));
        Ok(Some(request.shape.score(&self.skills, &self.texts, &jobs)).filter(|points| *points >= floor))
    }

    /// Reads a document's claims, and tells apart those unknown to the vocabulary that are asked for.
    fn read(&mut self, found: Match, claims: &Claims) -> tantivy::Result<()> {
        let (request, columns) = (self.request, &claims.columns);
        self.stated.clear();
        for (row, claim) in claims.numbered(found.document) {
            let mut number = claim.concept();
            if number == UNKNOWN && !request.unknown.is_empty() {
                let numbers = match self.unknown.entry(found.segment) {
                    Entry::Occupied(known) => known.into_mut(),
                    Entry::Vacant(new) => {
                        let numbers = request.unknown.iter().map(|id| columns.number_of_skill(id));
                        new.insert(numbers.collect::<tantivy::Result<_>>()?)
                    }
                };
                let own = Some(columns.skill(row));
                let at = numbers.iter().position(|number| *number == own);
                number = at.map_or(UNKNOWN, |at| (request.concepts.count() + at) as u32);
            }
            self.stated.push(Stated { row, meaning: (number, claim.class().role() == WorkRole::Occupation) });
        }
        Ok(())
    }

    fn score_skills(&mut self, columns: &ClaimColumns, signals: &mut Signals) {
        let request = self.request;
        for Stated { row, meaning: (number, _) } in &self.stated {
            if !self.is_asked[*number as usize] {
                continue;
            }
            let facts = columns.facts(*row);
            let issuer = (!request.is_first && facts.awarded.is_some()).then(|| columns.issuer(*row));
            for met in request.meetings.get(number).into_iter().flatten() {
                let (levels, share) = request.skills[met.term];
                let points = signals.apply(share, levels, facts, request.id(*number));
                self.evidence[met.term].add(points * met.factor / 1000, issuer);
            }
        }
    }

    fn learn_relevances(&mut self) {
        let request = self.request;
        for ((_, scorer), known) in request.jobs.iter().zip(&mut self.relevances) {
            for Stated { meaning: meaning @ (number, is_occupation), .. } in &self.stated {
                known.entry(*meaning).or_insert_with(|| match request.concepts.meaning(*number) {
                    Some(concept) => scorer.relevance_of(concept, request.id(*number)),
                    None => scorer.relevance_of(&Concept::unknown(*is_occupation), request.id(*number)),
                });
            }
        }
    }

    fn job_claims(&self, job: usize, columns: &ClaimColumns, signals: &mut Signals) -> Vec<JobClaim<'_>> {
        let (levels, _) = self.request.jobs[job];
        let claims = self.stated.iter().filter_map(|Stated { row, meaning }| {
            let (relevance, facts) = (self.relevances[job].get(meaning)?, columns.facts(*row));
            // A level outside the term's range has no strength.
            let strength = signals.apply(SCALE, levels, facts, self.request.id(meaning.0));
            let tier = *Tier::ALL.get(usize::from(facts.tier))?;
            (strength > 0).then(|| relevance.claimed(facts.counted_level(), tier, strength))
        });
        claims.collect()
    }
}
