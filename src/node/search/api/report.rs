//! The parts of a search's report: claims, withheld candidates and coverage.

use knackmesh_protocol::{
    cell::Path,
    consent::Present,
    message::Replica,
    peer::{CellCoverage, Coverage, Found, Proof},
    published::{ProofState, PublishedClaim},
    skill::{Level, SkillId, Tier},
    summary::Summary,
    vocabulary::Vocabulary,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{publication::certified::title_among, schemas};

/// A claim.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Claim")]
pub struct ClaimRow {
    /// The skill's URI.
    #[schemars(with = "String")]
    pub skill: SkillId,
    /// Its label here.
    pub label: String,
    /// The level; null unless the holder or an issuer stated one.
    #[schemars(with = "Option<schemas::Level>")]
    pub level: Option<Level>,
    /// 1 or 2 for an occupation that is earlier or lesser work.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<schemas::Level>")]
    pub weight: Option<Level>,
    /// Whether the level is the holder's word, though the skill is proven: the badge states none.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub own_level: bool,
    /// The tier that counts: *claimed* until proven.
    #[schemars(with = "schemas::Tier")]
    pub tier: Tier,
    /// Whether a presentation or a published proof proved it.
    pub proven: bool,
    /// How far the published proof goes, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub published: Option<String>,
    /// The tier that the holder stated.
    #[schemars(with = "schemas::Tier")]
    pub stated_tier: Tier,
    /// The issuer, once proven.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub issuer: Option<String>,
    /// The month of award, once proven.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub awarded: Option<String>,
}

/// A candidate who is not among the results.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Withheld")]
pub struct WithheldRow {
    /// The view's pseudonym.
    pub view: String,
    /// Why.
    pub reason: String,
    /// The number by which `knack inquiry send` asks them, where they decide on each inquiry and can prove what is lacking.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rank: Option<usize>,
}

/// What a query reached.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Coverage")]
pub struct CoverageRow {
    /// Nodes asked for leads.
    pub asked: usize,
    /// Those that answered.
    pub answered: usize,
    /// Those that could not be reached in time.
    pub unreachable: usize,
    /// Those that refused.
    pub refused: usize,
    /// Seconds since the own index was last compared with another node's to the end; null when never.
    pub index_age_seconds: Option<u64>,
    /// Summaries in the own index.
    pub index_summaries: usize,
    /// The largest index among those that answered.
    pub largest_index: usize,
    /// Leads that matched as stated.
    pub matched: usize,
    /// Holders asked for a presentation.
    pub inquired: usize,
    /// Presentations that came.
    pub presented: usize,
    /// How much of the network this node keeps: `full`, `cells` or `none`.
    #[schemars(with = "schemas::Replica")]
    pub replica: Replica,
    /// How many of the nodes that answered keep everything they learn of.
    pub full_replicas: usize,
    /// What was reached of the cells that the query needs; null when it needed none.
    pub cells: Option<CellsRow>,
}

/// What a query reached of the cells that it needs.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Cells")]
pub struct CellsRow {
    /// Cells asked.
    pub asked: usize,
    /// Those for which somebody answered.
    pub answered: usize,
    /// Those for which both halves answered, so that they could be compared.
    pub compared: usize,
    /// Those of them whose halves named different people.
    pub differing: usize,
    /// Those around which more nodes crowd than chance explains, so that others were asked as well: somebody may want to hide who is
    /// there.
    pub crowded: usize,
    /// Skills, with the part of their cell where it is split, for which nobody answered.
    pub unreached: Vec<String>,
    /// Cells that were not asked, since there were too many.
    pub cut: usize,
    /// Requests that it took.
    pub requests: usize,
    /// An estimate of how many people neither half of a cell named; null where that cannot be told.
    pub missing_estimate: Option<usize>,
}

/// How the request for a presentation ended.
pub(crate) fn presentation(proof: &Proof) -> String {
    match proof {
        Proof::Presented(proven) if proven.mismatches.is_empty() => "presented".to_owned(),
        Proof::Presented(proven) => format!("presented; {}", proven.mismatches.join("; ")),
        Proof::NotAsked(reason) | Proof::Awaited(reason) => (*reason).to_owned(),
        Proof::Refused(reason) => format!("refused: {reason}"),
    }
}

/// Whether an inquiry can bring the proof that is lacking.
pub(super) fn can_be_asked(found: &Found, summary: &Summary) -> bool {
    let is_backed = |s: &knackmesh_protocol::ranking::Standing| {
        let is_void = |claim: &PublishedClaim| claim.skill == s.skill && claim.state == ProofState::Failed;
        summary.content().claim(&s.skill).is_some_and(|claim| claim.backing().is_some())
            && !found.published.claims().iter().any(is_void)
    };
    summary.present() != Present::Anyone && found.standing.iter().any(is_backed)
}

pub(super) fn claims(found: &Found, summary: &Summary, vocabulary: &Vocabulary) -> Vec<ClaimRow> {
    let stated = |skill: &SkillId| summary.content().claim(skill).map_or(Tier::Claimed, |c| c.tier());
    let published = |skill: &SkillId| {
        let claim = found.published.claims().iter().find(|claim| claim.skill == *skill)?;
        Some(claim.state.text().to_owned())
    };
    let titles: Vec<String> = match &found.proof {
        Proof::Presented(proven) => proven.credentials.iter().map(|(one, _)| one.title()).collect(),
        _ => Vec::new(),
    };
    let label = |skill: &SkillId| match title_among(skill, titles.iter().map(String::as_str)) {
        Some(title) => knackmesh_protocol::text::shown(title),
        None => summary.content().label(skill, vocabulary),
    };
    let own_level = |skill: &SkillId| match &found.proof {
        Proof::Presented(proven) => proven.leaves_level_open(skill),
        _ => false,
    };
    let row = |s: &knackmesh_protocol::ranking::Standing| ClaimRow {
        skill: s.skill.clone(),
        label: label(&s.skill),
        level: summary
            .content()
            .claim(&s.skill)
            .filter(|_| own_level(&s.skill))
            .map_or(s.level, |claim| claim.level()),
        weight: s.weight,
        own_level: own_level(&s.skill),
        tier: s.tier,
        proven: s.award.is_some(),
        published: published(&s.skill),
        stated_tier: stated(&s.skill),
        issuer: s.award.as_ref().map(|a| a.issuer.to_string()),
        awarded: s.award.as_ref().map(|a| a.awarded.to_string()),
    };
    // The holder's word beside a proof of the same skill is said in its row.
    let is_told = |s: &&knackmesh_protocol::ranking::Standing| s.award.is_some() || !own_level(&s.skill);
    found.standing.iter().filter(is_told).map(row).collect()
}

impl ClaimRow {
    /// The level with which it counts in a score. It is never shown.
    #[doc(hidden)]
    pub fn counted_level(&self) -> Level {
        Level::counted(self.level.or(self.weight))
    }
}

impl CoverageRow {
    pub(super) fn new(c: &Coverage) -> Self {
        CoverageRow {
            asked: c.asked,
            answered: c.answered,
            unreachable: c.unreachable,
            refused: c.refused,
            index_age_seconds: c.index_age_ms.map(|ms| ms / 1000),
            index_summaries: c.held,
            largest_index: c.largest_index,
            matched: c.matched,
            inquired: c.inquired,
            presented: c.presented,
            replica: c.replica,
            full_replicas: c.full_replicas,
            cells: c.cells.as_ref().map(CellsRow::new),
        }
    }
}

impl CellsRow {
    fn new(c: &CellCoverage) -> Self {
        let named = |(skill, path): &(SkillId, Path)| match path.depth() {
            0 => skill.to_string(),
            _ => format!("{skill} in {path}"),
        };
        CellsRow {
            asked: c.asked,
            answered: c.answered,
            compared: c.compared,
            differing: c.differing,
            crowded: c.crowded,
            unreached: c.unreached.iter().map(named).collect(),
            cut: c.cut,
            requests: c.requests,
            missing_estimate: c.missing,
        }
    }
}

/// Points with a sign for what takes away, in groups of three digits.
pub fn grouped(points: i64) -> String {
    let digits = points.unsigned_abs().to_string();
    let mut grouped = String::new();
    for (at, digit) in digits.chars().enumerate() {
        if at > 0 && (digits.len() - at).is_multiple_of(3) {
            grouped.push(',');
        }
        grouped.push(digit);
    }
    if points < 0 { format!("-{grouped}") } else { grouped }
}
