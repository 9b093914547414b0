//! Filters by area and hours.
//!
//! Both are negations. Nothing under a NOT earns points, selects a shard, or is bound by `tier:` and `issuer:`.

use super::{Expr, Query, SkillTerm};
use crate::{
    limits::QUERY_EXPANSION_MAX,
    place::{Area, Hours, Within},
    skill::{Level, SkillId},
};

/// "Not outside all of these areas." A term of its own names the town, and keeps the two NOTs from cancelling.
pub(super) fn within(within: Within) -> Expr {
    let areas: Vec<SkillId> = within.areas().map(Area::id).collect();
    let lists =
        [vec![within.id()]].into_iter().chain(areas.chunks(QUERY_EXPANSION_MAX).map(<[SkillId]>::to_vec));
    Expr::Not(Box::new(Expr::And(lists.map(none_of).collect())))
}

/// Excludes people who want only the other kind of hours.
pub(super) fn hours(hours: Hours) -> Option<Expr> {
    hours.opposite().map(|other| none_of(vec![other.id()]))
}

fn none_of(any_of: Vec<SkillId>) -> Expr {
    Expr::Not(Box::new(Expr::Skill(SkillTerm { any_of, min: Level::MIN, max: Level::MAX })))
}

impl Query {
    /// The first town and radius that it filters by.
    pub fn within(&self) -> Option<Within> {
        self.0.within()
    }
}

impl Expr {
    pub(super) fn within(&self) -> Option<Within> {
        match self {
            Expr::And(parts) | Expr::Or(parts) => parts.iter().find_map(Expr::within),
            Expr::Not(outside) => {
                let Expr::And(lists) = &**outside else { return None };
                let Expr::Not(first) = lists.first()? else { return None };
                let Expr::Skill(term) = &**first else { return None };
                Within::of_id(term.any_of.first()?)
            }
            _ => None,
        }
    }
}
