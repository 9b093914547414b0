//! Which skill or occupation counts for which: a directed table, computed offline by `assets/related.py`.
//!
//! Relations are not transitive, and licences have none. Specification: `spec/growth.md`, "Related skills".

use std::sync::{Arc, OnceLock};

use super::{Vocabulary, standard, supplement, table::Table};
use crate::{asset, lists::Lists, skill::SkillId};

/// The asset's columns, strongest first.
const RELATIONS: [Relation; 6] = [
    Relation { factor: 900, reason: "the same in other words" },
    Relation { factor: 850, reason: "a more specific form of it" },
    Relation { factor: 800, reason: "a tool for it" },
    Relation { factor: 800, reason: "closely related" },
    Relation { factor: 500, reason: "similar" },
    Relation { factor: 400, reason: "more general" },
];

/// What a supplementary skill is to its broader one.
const SPECIFIC: Relation = RELATIONS[1];

/// How far something that is held counts for something else that is asked for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Relation {
    /// Its worth in thousandths of an exact match; at most 900.
    pub factor: u32,
    /// What the held skill is to the asked one: "a tool for it".
    pub reason: &'static str,
}

impl Relation {
    /// Whether the held skill can stand in for the asked one. A weaker relation only earns partial credit.
    pub const fn is_substitute(self) -> bool {
        self.factor >= 800
    }
}

impl Vocabulary {
    /// How `held` counts for `asked`. `None` if they are unrelated or equal.
    pub fn counts_for(&self, held: &SkillId, asked: &SkillId) -> Option<Relation> {
        let mut found = self.covered_by(held);
        found.find(|(id, _)| self.aliases(asked).any(|asked| asked == *id)).map(|(_, relation)| relation)
    }

    /// Everything else that counts for `asked`: the highest factor first, then the most common skill.
    pub fn counting_for(&self, asked: &SkillId) -> Vec<(SkillId, Relation)> {
        let specific = self.supplement().iter().filter(|skill| skill.broader.contains(asked));
        let all =
            self.related(asked, |graph| &graph.by_asked).chain(specific.map(|skill| (&skill.id, SPECIFIC)));
        let mut all: Vec<_> = all.map(|(id, relation)| (id.clone(), relation)).collect();
        all.sort_by_key(|(_, relation)| std::cmp::Reverse(relation.factor));
        all
    }

    /// Everything else that `held` counts for.
    #[doc(hidden)]
    pub fn covered_by(&self, held: &SkillId) -> impl Iterator<Item = (&'static SkillId, Relation)> + use<> {
        let broader = supplement::get(held).into_iter().flat_map(|skill| &skill.broader);
        self.related(held, Graph::by_held).chain(broader.map(|id| (id, SPECIFIC)))
    }

    fn aliases<'a>(&'a self, id: &'a SkillId) -> impl Iterator<Item = &'a SkillId> {
        std::iter::once(id).chain(self.table().same(id))
    }

    fn related(
        &self,
        id: &SkillId,
        direction: fn(&Graph) -> &Lists,
    ) -> impl Iterator<Item = (&'static SkillId, Relation)> + use<> {
        // Only the standard table and its extensions have occupations.
        let graph = (!self.occupations().is_empty()).then(Graph::get);
        let edges = graph.and_then(|graph| {
            Some(direction(graph).get(self.aliases(id).find_map(|id| graph.position(id))?))
        });
        let resolve =
            move |edge: &u32| Some((graph?.id(*edge as usize >> 8)?, RELATIONS[*edge as usize % 256]));
        edges.into_iter().flatten().filter_map(resolve)
    }
}

/// The relations in both directions. Nodes are the standard table's skills, then its occupations. An edge is the other
/// node, and the column of the relation in the lowest byte.
struct Graph {
    table: Arc<Table>,
    by_asked: Lists,
    by_held: OnceLock<Lists>,
}

impl Graph {
    fn get() -> &'static Graph {
        static GRAPH: OnceLock<Graph> = OnceLock::new();
        GRAPH.get_or_init(|| {
            let table = standard::table();
            let by_asked = Lists::precomputed("related-asked").unwrap_or_else(|| Graph::read(&table));
            Graph { table, by_asked, by_held: OnceLock::new() }
        })
    }

    fn read(table: &Table) -> Lists {
        let text = asset::text(asset!("assets/related.tsv.gz", knackmesh_assets::RELATED));
        let (count, mut edges) = (table.skills.len() + table.occupations.len(), Vec::new());
        assert_eq!(text.lines().count(), count, "related.tsv.gz was generated for another taxonomy");
        for (asked, line) in (0..).zip(text.lines()) {
            for (column, cell) in (0..).zip(line.split('\t')) {
                let mut others = standard::numbers(cell);
                others.sort_by_key(|other| table.skills.get(*other as usize).map(|skill| skill.idf));
                edges.extend(others.into_iter().map(|other| (asked, other << 8 | column)));
            }
        }
        Lists::of(&edges, count)
    }

    fn by_held(&self) -> &Lists {
        self.by_held.get_or_init(|| Lists::precomputed("related-held").unwrap_or_else(|| self.reversed()))
    }

    fn reversed(&self) -> Lists {
        let mut edges = Vec::new();
        for asked in 0..self.by_asked.count() {
            edges.extend(
                self.by_asked.get(asked).iter().map(|edge| (edge >> 8, (asked as u32) << 8 | edge & 0xff)),
            );
        }
        Lists::of(&edges, self.by_asked.count())
    }

    fn position(&self, id: &SkillId) -> Option<usize> {
        let occupation = || self.table.occupations.binary_search_by(|one| one.id.cmp(id)).ok();
        self.table.position(id).or_else(|| Some(self.table.skills.len() + occupation()?))
    }

    fn id(&self, position: usize) -> Option<&SkillId> {
        match position.checked_sub(self.table.skills.len()) {
            Some(at) => self.table.occupations.get(at).map(|occupation| &occupation.id),
            None => self.table.skills.get(position).map(|skill| &skill.id),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_precomputed_graph_is_that_of_the_file() {
        let graph = Graph::get();
        Graph::read(&graph.table).assert_precomputed("related-asked");
        graph.reversed().assert_precomputed("related-held");
    }
}
