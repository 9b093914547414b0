//! Titles that probably name the same work, so that one question covers them. A family decides no occupation.

use knackmesh_files::is_in;
use knackmesh_protocol::{linking::Embedding, skill::SkillId, titles, vocabulary::Vocabulary};

use super::{
    DEPUTIES, NO_WORK, RANKS, VAGUE, doubts, known, labelled, parts, readings, service, without_deputies,
};

const SUPERVISORS: &str = "supervisor manager director superintendent foreman foreperson head chief";
const HELPERS: &str = "aide assistant helper paraprofessional para";
/// Words that many unrelated titles share.
const FILLERS: &str = "of and for in service services program support technical operations";
/// The readings of a title that count as likely.
const LIKELY: usize = 4;

/// A title without its grade, rank, shift and assignment.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Family(Vec<String>);

impl Family {
    pub fn of(title: &str) -> Family {
        let parts = parts(&spaced(title));
        let whole = parts.concat();
        // What follows a complete title is an assignment. `Specialist, Payroll` is complete only with its field.
        let complete = (1..=parts.len()).map(|count| parts[..count].concat()).find_map(|mut words| {
            let end = words.iter().rposition(|word| is_person(word))? + 1;
            let has_field = words.get(end).is_some_and(|word| is_in(word, "of for"));
            words.truncate(if has_field { words.len() } else { end });
            words.iter().any(|word| is_specific(word)).then_some(words)
        });
        let mut words = without_deputies(&complete.unwrap_or(whole)).to_vec();
        let is_rank = |word: &str| is_in(word, RANKS) && word != "chief";
        match (&mut words[..], service(title)) {
            ([], _) => words.push(title.to_lowercase()),
            ([rank, _], Some(service)) if is_rank(rank) => {
                words = vec![service.to_owned(), "officer".to_owned()]
            }
            ([_, .., rank], _) if is_rank(rank) => "officer".clone_into(rank),
            _ => {}
        }
        Family(words)
    }

    /// The occupations that it may mean, best first.
    pub fn likely(&self, vocabulary: &Vocabulary) -> Vec<SkillId> {
        let words = &self.0[..];
        if let Some(labels) = doubts(words) {
            return labels.split(';').filter_map(|label| labelled(label, vocabulary)).collect();
        }
        let mut all: Vec<SkillId> = readings(words).take(LIKELY).collect();
        // The occupation of a known ending comes first if it is the whole, and else second.
        if let Some((start, id)) =
            (0..words.len()).find_map(|start| Some((start, known(&words[start..], vocabulary)?)))
            && all.first() != Some(&id)
        {
            all.retain(|other| *other != id);
            all.insert(start.min(1).min(all.len()), id);
        }
        all
    }

    /// The same in a department, where `surroundings` is the gist of its name and its other titles.
    pub fn likely_in(&self, surroundings: &Embedding) -> Vec<SkillId> {
        let all = titles::read(&self.0.join(" "), Some(surroundings)).occupations;
        all.into_iter().map(|(id, _)| id).take(LIKELY).collect()
    }

    /// Whether both have a word that names their work, and neither supervises or assists the other.
    pub fn resembles(&self, other: &Family) -> bool {
        // `Parking Enforcement Officer` and `Animal Enforcement Officer` each have a field of their own.
        let adds = |a: &Family, b: &Family| a.0.iter().any(|word| !b.0.contains(word) && is_specific(word));
        self.0.iter().any(|word| other.0.contains(word) && is_specific(word))
            && self.tier() == other.tier()
            && (self.has_same_role(other) || !(adds(self, other) && adds(other, self)))
    }

    /// Whether both end in a word that names their work, such as `caseworker`.
    pub fn has_same_role(&self, other: &Family) -> bool {
        self.0.last() == other.0.last() && self.0.last().is_some_and(|word| is_specific(word))
    }

    fn tier(&self) -> [bool; 2] {
        [SUPERVISORS, HELPERS].map(|list| self.0.iter().any(|word| is_in(word, list)))
    }
}

fn is_person(word: &str) -> bool {
    [RANKS, SUPERVISORS, HELPERS].iter().any(|list| is_in(word, list)) || titles::ends_in_person(word)
}

fn is_specific(word: &str) -> bool {
    ![VAGUE, DEPUTIES, RANKS, NO_WORK, SUPERVISORS, FILLERS].iter().any(|list| is_in(word, list))
}

/// `CommunEquipOp` as three words.
pub(super) fn spaced(title: &str) -> String {
    let (mut text, mut lower) = (String::new(), 0);
    for letter in title.chars() {
        if letter.is_uppercase() && lower >= 2 {
            text.push(' ');
        }
        lower = if letter.is_lowercase() { lower + 1 } else { 0 };
        text.push(letter);
    }
    text
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn grades_ranks_and_assignments_make_no_other_family_and_fields_do() {
        for (one, other, is_same) in [
            ("Utility Mechanic I", "Sr. Utility Mech III (Nights)", true),
            ("Teacher", "Sub Teacher - Retiree", true),
            ("EMS Captain", "EMS Lieutenant", true),
            ("MotorEquipOper II", "Motor Equipment Operator", true),
            ("Utility Mechanic", "Utility Mechanic Supervisor", false),
            ("Specialist, Payroll", "Specialist, Housing", false),
            ("Director of Nursing", "Director of Parks", false),
            ("Teacher", "Teacher Aide", false),
            ("Grade 4", "Band 7", false),
        ] {
            assert_eq!(Family::of(one) == Family::of(other), is_same, "{one}, {other}");
        }
        assert!(!Family::of("Parking Enf Ofcr").resembles(&Family::of("Animal Enforcement Officer")));
        assert!(!Family::of("Field Officer").resembles(&Family::of("Technical Officer")));
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(64))]

        #[test]
        fn every_title_has_a_family(title in "(Captain|of|Chief|Fire|[A-Za-zé2/,( -]){0,9}") {
            prop_assert!(!Family::of(&title).0.is_empty());
        }
    }
}
