//! How like a claimed skill is to the one asked for.

use crate::{
    query::SkillTerm,
    skill::SkillId,
    vocabulary::{Relation, Vocabulary, licence},
};

/// What is narrower is nearly what was asked for.
const NARROWER: u64 = 900;
/// Who knows the broader thing may know this.
const BROADER: u64 = 500;
/// The most that skills of the same occupations count.
const AKIN_MAX: u64 = 600;

/// A factor in thousandths for a claim that meets `term`: the same, narrower, broader, else by the occupations that need both.
/// Where something is asked for by a word that is no skill's name, all that it found count alike.
pub fn likeness(term: &SkillTerm, claimed: &SkillId, vocabulary: &Vocabulary) -> u64 {
    let Some(asked) = term.any_of.first() else { return 0 };
    if asked == claimed
        || term.is_topic()
        || vocabulary.same(asked).any(|id| id == claimed)
        || licence::is_exact(asked) && licence::accepted_for(asked).contains(claimed)
    {
        1000
    } else if let Some(relation) = relation(asked, claimed, vocabulary) {
        relation.factor.into()
    } else if vocabulary.is_narrower_or_equal(claimed, asked) {
        NARROWER
    } else if vocabulary.is_narrower_or_equal(asked, claimed) {
        BROADER
    } else {
        u64::from(vocabulary.kinship(asked, claimed)) * AKIN_MAX / 1000
    }
}

/// The entry of the "counts for" table, in the versions that use it.
pub(super) fn relation(asked: &SkillId, claimed: &SkillId, vocabulary: &Vocabulary) -> Option<Relation> {
    vocabulary.ranks_jobs().then(|| vocabulary.counts_for(claimed, asked))?
}
