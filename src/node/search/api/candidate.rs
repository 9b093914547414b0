//! The results of a search.

use std::fmt;

use knackmesh_protocol::{
    credential::Shown,
    keywords::OwnWords,
    peer::{Found, Outcome, Proof, Withheld},
    place::{Area, Hours, Town},
    query::{Reading, TermMet},
    ranking::{self, Closeness, Ranker, Reason, ScoreLine, Term},
    summary::{Introduction, Particulars, Terms},
    time::Timestamp,
    vocabulary::Vocabulary,
    wire,
    wording::WordList,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{confirmation, report};
use crate::api::{
    ChecksRow, ClaimRow, ClockRow, CoverageRow, FetchedRow, WithheldRow,
    hub::search::HubSearch,
    place::{self, AreaAndHours},
    rfc3339, schemas,
};

/// How like the job an occupation, a title, or the skills of somebody without an occupation must be, in per cent.
const SAME_OCCUPATION: i32 = 60;
const SAME_TITLE: i32 = 80;
const SAME_SKILLS: i32 = 35;
/// What one proof must earn. A loosely related certificate earns less.
const PROOF_POINTS: i64 = 40_000;

/// The outcome of a search.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Results")]
pub struct SearchReport {
    /// The query's text.
    pub query: String,
    /// How the typed text was read: its terms, joined by its operators.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<schemas::Reading>")]
    pub reading: Option<Reading>,
    /// How each of its terms was understood.
    pub understood: Vec<String>,
    /// The matches, best first, and then the further people.
    pub results: Vec<Candidate>,
    /// Candidates who matched as stated but not as proven, and why they are not among the results.
    pub withheld: Vec<WithheldRow>,
    /// What was reached.
    pub coverage: CoverageRow,
    /// Whether people who match may be missing, because a part of the network was not searched.
    #[serde(default)]
    pub partial: bool,
    /// The hubs that were asked to search. They see the query.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub hubs: Vec<HubSearch>,
    /// The cards of members whose hubs did not let the searcher read their profiles. They are no results.
    #[serde(default)]
    pub cards: Vec<super::cards::HubCards>,
    /// Whether members' profiles are missing because no hub has confirmed the searcher as an employer.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub unconfirmed: bool,
    /// Whether hubs have more profiles that match than were fetched. A larger `top` fetches them.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub more_profiles: bool,
    /// Whether this is the first search in which hubs have seen the employer's name.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub first_reading: bool,
    /// From command to end, in milliseconds.
    pub elapsed_ms: u64,
    /// For how many days the searcher keeps what was presented.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub retention_days: Option<u32>,
    /// The documents that verifications needed: fetched now, cached, or missing.
    #[serde(default)]
    pub fetched: Vec<FetchedRow>,
    /// The date of the oldest status list behind the results, if it is over a minute old. A later revocation does not show.
    #[serde(default, with = "rfc3339::optional", skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub status_as_of: Option<Timestamp>,
    /// How far this machine's clock is from those of others, where that keeps people from being found.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub clock: Option<ClockRow>,
}

/// One result of a search.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Result")]
pub struct Candidate {
    /// 1 is best.
    pub rank: usize,
    /// The holder's DID when a presentation proved it, else the view's pseudonym.
    pub holder: String,
    /// The view's pseudonym.
    pub view: String,
    /// The score, the sum of the explanation.
    pub score: i64,
    /// Every skill that earned points was proven by a verified credential.
    pub verified: bool,
    /// Verified, and every issuer is on the seeker's trust list.
    pub recognised: bool,
    /// How the request for a presentation ended.
    pub presentation: String,
    /// Whether the holder decides on each inquiry, and names issuers for what is asked: `knack inquiry send` asks.
    #[serde(default)]
    pub can_be_asked: bool,
    /// Claims as they count.
    pub claims: Vec<ClaimRow>,
    /// The six checks of each credential presented.
    pub checks: Vec<ChecksRow>,
    /// Terms that sum to the score. The last ones, without points, state the area, the distance, the hours, and when
    /// a hub's member last confirmed the summary.
    #[schemars(with = "Vec<schemas::Points>")]
    pub explanation: Vec<Term>,
    /// On which terms the holder can be engaged.
    #[schemars(with = "schemas::Terms")]
    pub terms: Terms,
    /// When the lease ends.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub expires: Timestamp,
    /// The signed score statement, hexadecimal CBOR, for the candidate.
    pub statement: String,
    /// The coarse area in which they live.
    #[schemars(with = "Option<String>")]
    pub area: Option<Area>,
    /// The town that names that area, unless there is a `distance`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub near: Option<String>,
    /// How far that is from the query's town.
    pub distance: Option<Distance>,
    /// `full-time`, `part-time` or `either`.
    #[schemars(with = "Option<String>")]
    pub hours: Option<Hours>,
    /// When they last confirmed their summary, if a hub announces it for them.
    #[serde(default, with = "rfc3339::optional")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub confirmed: Option<Timestamp>,
    /// For a job: how near their work is, and how many of its requirements they state.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<schemas::Closeness>")]
    pub closeness: Option<Closeness>,
    /// The terms of the score as data. Their points sum to it.
    #[schemars(with = "Vec<schemas::ScoreLine>")]
    pub score_lines: Vec<ScoreLine>,
    /// Their own job titles and keywords.
    #[serde(default, skip_serializing_if = "OwnWords::is_empty")]
    #[schemars(with = "schemas::OwnWords")]
    pub own_words: OwnWords,
    /// The further words of their CV by which they can be found, a term on each line.
    #[serde(default, skip_serializing_if = "WordList::is_empty")]
    #[schemars(with = "String")]
    pub words: WordList,
    /// Their introduction and career stage.
    #[serde(default, skip_serializing_if = "Introduction::is_empty")]
    #[schemars(with = "schemas::Introduction")]
    pub introduction: Introduction,
    /// Their experience, education and wishes. None of them earns points.
    #[serde(default, skip_serializing_if = "Particulars::is_empty")]
    #[schemars(with = "schemas::Particulars")]
    pub particulars: Particulars,
    /// Whether the query names an occupation, and neither theirs nor their title, skills or proof is like it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub weak_match: bool,
    /// Each term of a strict search, with the claim or the words that meet it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(with = "Vec<schemas::TermMet>")]
    pub terms_met: Vec<TermMet>,
    /// Whether they do not count as a match: they have only a related skill, or do other work than the job's.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_further: bool,
    /// The credentials that this home has seen for their claims.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub proofs: Vec<super::proof::ClaimProof>,
}

/// About how far an area is from a town.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Distance {
    /// In kilometres, rounded.
    pub km: u32,
    /// In miles, if the town's country uses them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub miles: Option<u32>,
    /// The town's name.
    pub from: String,
}

/// Whether a line of a score shows that somebody does the work, or meets another part of the query.
fn shows_fit(line: &ScoreLine) -> bool {
    match line.reason {
        Reason::Occupation { percent, .. } => percent >= SAME_OCCUPATION,
        Reason::Title { percent } => percent >= SAME_TITLE,
        Reason::Skills { percent } => percent >= SAME_SKILLS,
        Reason::ProofOfWork => line.points >= PROOF_POINTS,
        Reason::Covered | Reason::StatedText => true,
        _ => false,
    }
}

impl SearchReport {
    /// Whether people were found, and all of them are weak matches.
    pub fn has_only_weak_matches(&self) -> bool {
        !self.results.is_empty() && self.results.iter().all(|result| result.weak_match)
    }

    /// Reports an outcome.
    #[doc(hidden)]
    pub fn new(query: &str, understood: Vec<String>, outcome: &Outcome, vocabulary: &Vocabulary) -> Self {
        // Those who can be asked are numbered after the results.
        let mut last = outcome.results.len();
        let withheld = |w: &Withheld| WithheldRow {
            view: w.view.to_string(),
            reason: w.reason.clone(),
            rank: w.can_be_asked.as_ref().map(|_| {
                last += 1;
                last
            }),
        };
        SearchReport {
            query: query.to_owned(),
            reading: None,
            understood,
            results: candidates(outcome, vocabulary),
            withheld: outcome.withheld.iter().map(withheld).collect(),
            coverage: CoverageRow::new(&outcome.coverage),
            partial: false,
            hubs: Vec::new(),
            cards: Vec::new(),
            unconfirmed: false,
            more_profiles: false,
            first_reading: false,
            elapsed_ms: outcome.elapsed_ms,
            retention_days: None,
            fetched: Vec::new(),
            status_as_of: None,
            clock: None,
        }
    }

    /// The query for people to read. That of an advert is a list of URIs, so its reading replaces it.
    pub(crate) fn wording(&self) -> String {
        if knackmesh_protocol::query::begins_with_job(&self.query) {
            self.understood.join("; ")
        } else {
            self.query.clone()
        }
    }
}

fn candidates(outcome: &Outcome, vocabulary: &Vocabulary) -> Vec<Candidate> {
    // All results were scored at one time.
    let Some(at) = outcome.results.first().map(|found| found.statement.body().time) else {
        return Vec::new();
    };
    let ranker = Ranker::new(&outcome.query, vocabulary, at);
    let town = outcome.query.within().map(|within| within.town);
    let names_occupation = outcome.query.skills().iter().any(|id| id.is_occupation());
    let candidate = |(rank, found): (usize, &Found)| {
        let summary = found.summary.body();
        let (view, content) = (summary.view().to_string(), summary.content());
        let (area, confirmed) = (content.area(), confirmation::of(summary));
        let score_lines: Vec<ScoreLine> = ranker.lines(summary, &found.standing);
        let finding = ranking::finding(&outcome.query, summary, &found.standing, vocabulary);
        let facts = AreaAndHours::of(content).lines(town).chain(confirmed.map(confirmation::line));
        Candidate {
            rank,
            holder: found.holder.as_ref().map_or_else(|| view.clone(), ToString::to_string),
            view,
            score: found.score.points,
            verified: found.verified,
            recognised: found.recognised,
            presentation: report::presentation(&found.proof),
            can_be_asked: !found.verified && report::can_be_asked(found, summary),
            claims: report::claims(found, summary, vocabulary),
            checks: checks(&found.proof),
            explanation: found.score.terms.iter().cloned().chain(facts).collect(),
            terms: content.terms().clone(),
            expires: summary.expires(),
            statement: wire::hex(&found.statement.encode()),
            area,
            near: area
                .filter(|_| town.is_none())
                .and_then(Area::town)
                .map(|town| town.name(false).to_string()),
            distance: area.zip(town).map(|(area, town)| Distance::between(area, town)),
            hours: content.hours(),
            confirmed,
            closeness: ranker.closeness(summary),
            weak_match: names_occupation && !score_lines.iter().any(shows_fit),
            score_lines,
            own_words: content.own_words().clone(),
            words: content.word_list().clone(),
            introduction: content.introduction().clone(),
            particulars: content.particulars().clone(),
            terms_met: finding.terms,
            is_further: !finding.is_match,
            proofs: Vec::new(),
        }
    };
    (1..).zip(&outcome.results).map(candidate).collect()
}

fn checks(proof: &Proof) -> Vec<ChecksRow> {
    let Proof::Presented(proven) = proof else { return Vec::new() };
    proven.credentials.iter().map(|(one, checks)| ChecksRow::new(one, checks, Shown::Presentation)).collect()
}

impl Distance {
    pub(crate) fn between(area: Area, town: Town) -> Distance {
        let km = area.km_from(town);
        let miles = place::uses_miles(Some(town)).then(|| place::round_miles(km));
        Distance { km, miles, from: town.name(false).to_string() }
    }

    /// As it is displayed, but in miles where these are used.
    pub fn in_local_unit(&self) -> String {
        self.miles.map_or_else(|| self.to_string(), |miles| format!("about {miles} miles from {}", self.from))
    }
}

impl fmt::Display for Distance {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "about {} km from {}", self.km, self.from)
    }
}
