//! From a query to the summaries of one segment that match it as stated: every term of the language is exact here, so that
//! nothing need be left out of a NOT.
//!
//! The recursion is as deep as the query, hence at most `QUERY_DEPTH_MAX`.

use std::{
    collections::{BTreeMap, btree_map::Entry},
    ops::RangeInclusive,
};

use knackmesh_protocol::{
    key::Did,
    query::{Condition, Expr, Query, SkillTerm},
    ranking::Concept,
    skill::{Level, SkillId, Tier},
};
use tantivy::{SegmentReader, Term};

use super::{
    bits::Bits,
    concepts::Concepts,
    forward::Claims,
    keys::{Dictionaries, Sought},
    schema::{ClaimColumns, Fields, available_column},
    terms,
};

/// Finds the matches in one segment.
pub(super) struct Matcher<'a> {
    segment: &'a SegmentReader,
    fields: &'a Fields,
    /// Its part of the forward index, whose lists are quicker to read than tantivy's.
    forward: Option<(&'a Concepts, &'a Claims)>,
    /// Where there is no forward index to keep them.
    dictionaries: Dictionaries,
    /// The words that came up, and whose texts have them.
    texts: BTreeMap<Sought<'a>, Bits>,
}

/// Which claims count: the meaning of `tier:` and `issuer:`, as `Query::matches` defines it.
#[derive(Clone, Default)]
struct Scope<'q> {
    tier: Option<Tier>,
    /// Those that every list in force names.
    issuers: Option<Vec<&'q Did>>,
}

impl<'q> Scope<'q> {
    fn narrowed_by(&self, parts: &'q [Expr]) -> Self {
        let mut scope = self.clone();
        for part in parts {
            match part {
                Expr::Tier(tier) => scope.tier = scope.tier.max(Some(*tier)),
                Expr::Issuer(list) => {
                    let admitted =
                        |did: &&Did| scope.issuers.as_ref().is_none_or(|known| known.contains(did));
                    scope.issuers = Some(list.iter().filter(admitted).collect());
                }
                _ => {}
            }
        }
        scope
    }

    fn is_empty(&self) -> bool {
        self.tier.is_none() && self.issuers.is_none()
    }
}

impl<'a> Matcher<'a> {
    pub fn new(
        segment: &'a SegmentReader,
        fields: &'a Fields,
        forward: Option<(&'a Concepts, &'a Claims)>,
    ) -> Self {
        Matcher { segment, fields, forward, dictionaries: Dictionaries::default(), texts: BTreeMap::new() }
    }

    /// Those of `among` that match.
    pub fn matches(&mut self, query: &'a Query, among: Bits) -> tantivy::Result<Bits> {
        self.find(query.expr(), &Scope::default(), among)
    }

    /// The documents in whose texts any of these words occur, deleted ones included.
    pub fn having_any(&mut self, any: impl Iterator<Item = Sought<'a>>) -> tantivy::Result<Bits> {
        let mut found = Bits::none(self.segment.max_doc());
        for sought in any {
            found.add(self.having(sought)?);
        }
        Ok(found)
    }

    fn having(&mut self, sought: Sought<'a>) -> tantivy::Result<&Bits> {
        let dictionaries = self.forward.map_or(&self.dictionaries, |(_, claims)| &claims.dictionaries);
        Ok(match self.texts.entry(sought) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => new.insert(dictionaries.having(sought, self.segment, self.fields)?),
        })
    }

    fn find(&mut self, expr: &'a Expr, scope: &Scope<'a>, among: Bits) -> tantivy::Result<Bits> {
        if among.is_empty() {
            return Ok(among);
        }
        let (segment, fields) = (self.segment, self.fields);
        let any_of = |terms: &[Term]| terms::any_of(segment, terms);
        Ok(match expr {
            Expr::And(parts) => self.all_of(expr, parts, scope, among)?,
            Expr::Or(parts) => {
                let mut found = Bits::none(segment.max_doc());
                for part in parts {
                    found.add(&self.find(part, scope, among.clone())?);
                }
                found
            }
            Expr::Not(part) => {
                let excluded = self.find(part, &Scope::default(), among.clone())?;
                among.without(&excluded)
            }
            Expr::Skill(term) => self.claiming(term, scope, among)?,
            Expr::Job(term) => self.claiming(term.claims(), scope, among)?,
            Expr::Term(term) => {
                let mut found =
                    self.having_any(term.words().iter().map(|words| Sought { words, in_labels: false }))?;
                if let Some(claims) = term.claims() {
                    found.add(&self.claiming(claims, scope, among.clone())?);
                }
                among.and(&found)
            }
            Expr::Text(words) => among.and(self.having(Sought { words, in_labels: true })?),
            Expr::NoArea => among.without(&terms::any_between(segment, &fields.areas())?),
            Expr::Area(area) => among.and(&any_of(&[fields.area(*area)])?),
            Expr::Within(within) => among.and(&any_of(&fields.near(*within))?),
            Expr::Condition(Condition::Pay(most)) => {
                among.without(&terms::any_between(segment, &fields.wishing_more(most))?)
            }
            Expr::Condition(condition) => among.without(&any_of(&[fields.failing(condition)])?),
            Expr::Hours(hours) => {
                among.without(&any_of(hours.opposite().map(|other| fields.hours(other)).as_slice())?)
            }
            Expr::Tier(_) | Expr::Issuer(_) => {
                self.with_any_claim(&scope.narrowed_by(std::slice::from_ref(expr)), among)?
            }
            Expr::Region(region) => among.and(&any_of(&[fields.region(region.as_str())])?),
            Expr::Language(language) => among.and(&any_of(&[fields.language(language.as_str())])?),
            Expr::Mode(mode) => among.and(&any_of(&[fields.mode(mode.name())])?),
            Expr::Available(day) => {
                let days = available_column(segment)?;
                let first = |document| days.as_ref()?.first(document);
                among.filter(|document| first(document).is_some_and(|first| first <= u64::from(day.days())))
            }
        })
    }

    fn all_of(
        &mut self,
        expr: &'a Expr,
        parts: &'a [Expr],
        scope: &Scope<'a>,
        mut among: Bits,
    ) -> tantivy::Result<Bits> {
        let scope = scope.narrowed_by(parts);
        let (constraints, mut parts): (Vec<&Expr>, Vec<&Expr>) =
            parts.iter().partition(|part| matches!(part, Expr::Tier(_) | Expr::Issuer(_)));
        // It reads a column for everybody who is left.
        parts.sort_by_key(|part| matches!(part, Expr::Available(_)));
        for part in parts {
            among = self.find(part, &scope, among)?;
        }
        if constraints.is_empty() || expr.asks_for_skill() {
            Ok(among)
        } else {
            self.with_any_claim(&scope, among)
        }
    }

    fn claiming(&self, term: &SkillTerm, scope: &Scope<'_>, among: Bits) -> tantivy::Result<Bits> {
        let (mut claimants, mut others) = (Bits::none(self.segment.max_doc()), Vec::new());
        for id in &term.any_of {
            match self.forward.map(|(concepts, claims)| (concepts.number(id), concepts, claims)) {
                Some((Some(number), _, claims)) => {
                    for posting in claims.postings.of(number) {
                        claimants.insert_if(posting.doc_id(), posting.reaches(term.min));
                    }
                }
                // Nobody claims it, or it would have a number.
                Some((None, concepts, _)) if Concept::is_known(id, concepts.vocabulary()) => {}
                _ => others.push(self.fields.grade(id, term.min)),
            }
        }
        if !others.is_empty() {
            claimants.add(&terms::any_of(self.segment, &others)?);
        }
        let among = among.and(&claimants);
        if scope.is_empty() && term.max == Level::MAX {
            return Ok(among);
        }
        let is_any = Level::is_within(None, term.min, term.max);
        let levels = if is_any { 0..=u8::MAX } else { term.min.get()..=term.max.get() };
        self.bound(Some(&term.any_of), levels, scope, among)
    }

    /// Those with a claim of whatever skill.
    fn with_any_claim(&self, scope: &Scope<'_>, mut among: Bits) -> tantivy::Result<Bits> {
        if let Some(tier) = scope.tier {
            among = among.and(&terms::any_of(self.segment, &[self.fields.tier(tier)])?);
        }
        let Some(dids) = &scope.issuers else { return Ok(among) };
        let issuers = Vec::from_iter(dids.iter().map(|did| self.fields.issuer(did.as_str())));
        let among = among.and(&terms::any_of(self.segment, &issuers)?);
        if scope.tier.is_some() { self.bound(None, 0..=u8::MAX, scope, among) } else { Ok(among) }
    }

    /// Those with one claim that satisfies everything at once: skill (`None` for any), levels, tier and issuer.
    fn bound(
        &self,
        skills: Option<&[SkillId]>,
        levels: RangeInclusive<u8>,
        scope: &Scope<'_>,
        among: Bits,
    ) -> tantivy::Result<Bits> {
        let Some(columns) = ClaimColumns::open(self.segment)? else {
            return Ok(Bits::none(self.segment.max_doc()));
        };
        let skills = numbers(skills, |skill| columns.number_of_skill(skill))?;
        let issuers = numbers(scope.issuers.as_deref(), |did| columns.number_of_issuer(did.as_str()))?;
        let is_in =
            |set: &Option<Vec<u64>>, n: u64| set.as_ref().is_none_or(|set| set.binary_search(&n).is_ok());
        let (tier, mut claimed) = (scope.tier.unwrap_or(Tier::Claimed) as u8, Vec::new());
        Ok(among.filter(|document| {
            let rows = columns.rows(document);
            columns.skills(rows.clone(), &mut claimed);
            rows.zip(&claimed).any(|(row, skill)| {
                is_in(&skills, *skill) && {
                    let facts = columns.facts(row);
                    levels.contains(&facts.level)
                        && facts.tier >= tier
                        && (issuers.is_none() || is_in(&issuers, columns.issuer(row)))
                }
            })
        }))
    }
}

/// The numbers that stand for `values` in a segment, ascending; `None` for any.
fn numbers<T>(
    values: Option<&[T]>,
    number: impl Fn(&T) -> tantivy::Result<Option<u64>>,
) -> tantivy::Result<Option<Vec<u64>>> {
    let Some(values) = values else { return Ok(None) };
    let found: tantivy::Result<Vec<Option<u64>>> = values.iter().map(number).collect();
    let mut found: Vec<u64> = found?.into_iter().flatten().collect();
    found.sort_unstable();
    Ok(Some(found))
}
