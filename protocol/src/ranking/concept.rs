//! What a skill, licence or occupation means to the ranking of jobs, whatever the job.

use std::sync::{Arc, LazyLock};

use crate::{
    linking::{Embedding, Packed},
    skill::SkillId,
    vocabulary::{Vocabulary, licence},
};

static ZERO: LazyLock<Arc<Embedding>> = LazyLock::new(|| Arc::new(Embedding::mixture([])));

/// The meaning of a skill, licence or occupation. Cheap to clone, and worth keeping where many jobs or people are scored.
#[derive(Clone, Debug)]
pub struct Concept {
    pub(super) embedding: Arc<Embedding>,
    pub(super) is_occupation: bool,
    /// An occupation, or a licence to practise one.
    pub(super) names_work: bool,
}

/// A [`Concept`] without a pointer, for tables from which the bounds of scores are computed.
#[derive(Clone, Debug)]
pub struct PackedConcept {
    pub(super) embedding: Packed,
    pub(super) is_occupation: bool,
    pub(super) names_work: bool,
}

impl Concept {
    /// The same for a table.
    pub fn packed(&self) -> PackedConcept {
        PackedConcept {
            embedding: self.embedding.packed(),
            is_occupation: self.is_occupation,
            names_work: self.names_work,
        }
    }

    /// What `id` means.
    pub fn of(id: &SkillId, vocabulary: &Vocabulary) -> Concept {
        let licence = licence::get(id);
        let implied =
            licence.map_or(&[][..], |l| if l.occupations.is_empty() { &l.skills } else { &l.occupations });
        let implied: Vec<Embedding> =
            implied.iter().map(|id| Embedding::of_concept(id, vocabulary)).collect();
        let embedding = match implied.as_slice() {
            [] => Embedding::of_concept(id, vocabulary),
            parts => Embedding::mixture(parts.iter().map(|part| (part, 1))),
        };
        Concept {
            embedding: if embedding == **ZERO { ZERO.clone() } else { Arc::new(embedding) },
            is_occupation: id.is_occupation(),
            names_work: id.is_occupation()
                || licence.is_some_and(|l| l.is_statutory && !l.occupations.is_empty()),
        }
    }

    /// Whether `id` has a label or a meaning. A vocabulary knows a bounded number of ids, whatever people claim.
    pub fn is_known(id: &SkillId, vocabulary: &Vocabulary) -> bool {
        vocabulary.get(id).is_some()
            || vocabulary.ranks_jobs() && (Embedding::has_row(id) || licence::get(id).is_some())
    }

    /// What every id means that is not [known](Concept::is_known).
    pub fn unknown(is_occupation: bool) -> Concept {
        Concept { embedding: ZERO.clone(), is_occupation, names_work: is_occupation }
    }
}
