//! Whether a summary matches a query: nothing but the summary is consulted, so every peer agrees.

use super::{Expr, Query, SkillTerm, Texts};
use crate::{
    key::Did,
    place::{Area, Hours},
    skill::{Level, SkillId, Tier},
    summary::Particulars,
    terms::{Language, Region, WorkMode},
    time::Day,
};

/// What a query can ask about a person.
#[derive(Clone, Debug, Default)]
pub struct Profile<'a> {
    /// The claims.
    pub claims: Vec<ClaimFacts<'a>>,
    /// The person's own words, and the labels of the claims.
    pub texts: Texts<'a>,
    /// Where the person lives.
    pub region: Option<&'a Region>,
    /// The area that the person has published.
    pub area: Option<Area>,
    /// The hours that the person wants to work.
    pub hours: Option<Hours>,
    /// Languages spoken.
    pub languages: &'a [Language],
    /// Modes of work that suit the person.
    pub modes: &'a [WorkMode],
    /// The first day on which the person can start; `None` when unstated, which matches no filter.
    pub available: Option<Day>,
    /// Experience, education and wishes.
    pub particulars: Option<&'a Particulars>,
}

/// What a query can ask about a claim.
#[derive(Clone, Copy, Debug)]
pub struct ClaimFacts<'a> {
    /// The skill.
    pub skill: &'a SkillId,
    /// The level, if one is stated.
    pub level: Option<Level>,
    /// The tier as it is established, not as it is stated: without a verified proof, `claimed`.
    pub tier: Tier,
    /// Who backs the claim.
    pub issuer: Option<&'a Did>,
}

impl Query {
    /// Whether the person is found: as a match, or by a claim that is only near a strict term.
    ///
    /// A `tier:` or `issuer:` binds every skill asked for in the AND that it stands in, also in parentheses
    /// within, but nothing under a NOT. In an AND that asks for no skill, some claim must satisfy them all.
    pub fn matches(&self, profile: &Profile<'_>) -> bool {
        holds(&self.0, profile, &Scope::default())
    }
}

/// Which claims count.
#[derive(Clone, Default)]
pub(super) struct Scope<'q> {
    tier: Option<Tier>,
    issuers: Vec<&'q [Did]>,
}

impl<'q> Scope<'q> {
    pub(super) fn narrowed_by(&self, parts: &'q [Expr]) -> Scope<'q> {
        let mut scope = self.clone();
        for part in parts {
            match part {
                Expr::Tier(tier) => scope.tier = scope.tier.max(Some(*tier)),
                Expr::Issuer(issuers) => scope.issuers.push(issuers),
                _ => {}
            }
        }
        scope
    }

    pub(super) fn admits(&self, claim: &ClaimFacts<'_>) -> bool {
        self.tier.is_none_or(|least| claim.tier >= least)
            && self.issuers.iter().all(|list| claim.issuer.is_some_and(|did| list.contains(did)))
    }
}

fn holds(expr: &Expr, profile: &Profile<'_>, scope: &Scope<'_>) -> bool {
    let is_claimed =
        |term: &SkillTerm| profile.claims.iter().any(|c| term.is_met_by(c.skill, c.level) && scope.admits(c));
    match expr {
        Expr::And(parts) => {
            let scope = scope.narrowed_by(parts);
            let constrained = parts.iter().any(Expr::constrains_claims);
            let bound = !constrained || expr.asks_for_skill();
            (bound || profile.claims.iter().any(|claim| scope.admits(claim)))
                && parts.iter().filter(|p| !p.constrains_claims()).all(|p| holds(p, profile, &scope))
        }
        Expr::Or(parts) => parts.iter().any(|part| holds(part, profile, scope)),
        Expr::Not(part) => !holds(part, profile, &Scope::default()),
        Expr::Skill(term) => is_claimed(term),
        Expr::Job(term) => is_claimed(term.claims()),
        Expr::Term(term) => {
            term.claims().is_some_and(is_claimed)
                || term.words().iter().any(|words| profile.texts.has_own(words))
        }
        Expr::NoArea => profile.area.is_none(),
        Expr::Area(area) => profile.area == Some(*area),
        Expr::Within(within) => match profile.particulars {
            Some(stated) => stated.is_near(profile.area, profile.region, *within),
            None => profile.area.is_some_and(|area| within.reaches(area)),
        },
        Expr::Condition(condition) => profile.particulars.is_none_or(|stated| condition.keeps(stated)),
        Expr::Hours(hours) => profile.hours.is_none_or(|own| Some(own) != hours.opposite()),
        Expr::Tier(_) | Expr::Issuer(_) => {
            let scope = scope.narrowed_by(std::slice::from_ref(expr));
            profile.claims.iter().any(|claim| scope.admits(claim))
        }
        Expr::Text(words) => profile.texts.has(words),
        Expr::Region(region) => profile.region.is_some_and(|home| region.contains(home)),
        Expr::Language(language) => profile.languages.contains(language),
        Expr::Mode(mode) => profile.modes.contains(mode),
        Expr::Available(day) => profile.available.is_some_and(|first| first <= *day),
    }
}
