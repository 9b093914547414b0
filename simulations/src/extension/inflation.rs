//! People who inflate their claims, and who reaches the top of a ranking.

use knackmesh_protocol::{
    skill::{Level, SkillId},
    vocabulary::Vocabulary,
};

use super::{Extension, Finished};
use crate::{attacks::Behaviour, node::Node};

pub(super) fn extensions() -> [Extension; 4] {
    [
        Extension::attack("inflate", |values| {
            Box::new(Inflate { added_skills: values.get("added_skills").try_into().unwrap_or(0) })
        })
        .parameter("added_skills", 10),
        Extension::metric("top_liars_share", "hostile people in the top results (share)", |run| {
            share(run, |node| node.is_none_or(|node| !node.is_honest()))
        }),
        Extension::metric(
            "top_provers_share",
            "honest people with a credential in the top results (share)",
            |run| {
                share(run, |node| node.is_some_and(|node| node.is_honest() && !node.person.awards.is_empty()))
            },
        ),
        Extension::metric(
            "top_others_share",
            "honest people without one in the top results (share)",
            |run| {
                share(run, |node| node.is_some_and(|node| node.is_honest() && node.person.awards.is_empty()))
            },
        ),
    ]
}

/// Claims the highest level wherever no credential says otherwise, and essential skills of its occupations that it lacks.
/// Its node follows the protocol.
struct Inflate {
    added_skills: usize,
}

impl Behaviour for Inflate {
    fn claim(&mut self, claims: &mut Vec<(SkillId, Level)>, vocabulary: &Vocabulary) {
        let occupations: Vec<_> = claims.iter().filter_map(|(id, _)| vocabulary.occupation(id)).collect();
        let most = claims.len().saturating_add(self.added_skills);
        for skill in occupations.into_iter().flat_map(|occupation| vocabulary.essential(occupation)) {
            if claims.len() < most && claims.iter().all(|(id, _)| *id != skill.id) {
                claims.push((skill.id.clone(), Level::MAX));
            }
        }
        claims.iter_mut().for_each(|(_, level)| *level = Level::MAX);
    }
}

/// Of the top results of all searches together, the share that counts.
fn share(run: &Finished<'_>, counts: fn(Option<&Node>) -> bool) -> Option<f64> {
    let places = || run.searches.iter().flat_map(|search| &search.top);
    let counted = places().filter(|node| counts(node.map(|node| run.world.node(node)))).count();
    places().next().map(|_| counted as f64 / places().count() as f64)
}
