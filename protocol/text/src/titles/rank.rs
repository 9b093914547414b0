//! Words of rank in an English title. They say how senior somebody is, so a principal engineer is no school's principal.

use super::{BROAD, ENGLISH, Overlaps, Title, TitleIndex, is_among, is_head_word, language::words};

pub(super) const RANK_WORDS: &str =
    "principal staff lead chief associate head deputy acting distinguished founding graduate trainee";

/// The title as it is read so that its words of rank choose no occupation; `None` if it is read as it is written.
pub(super) fn discounted(title: &Title) -> Option<Title> {
    if title.language != ENGLISH || title.is_exact() {
        return None;
    }
    let all = Vec::from_iter(words(&title.text));
    let is_rank = |word: &str| is_among(RANK_WORDS, word);
    if !all.iter().any(|word| is_rank(word)) {
        return None;
    }
    let is_noun = |at: usize| all.get(at).is_some_and(|word| !is_rank(word) && is_head_word(ENGLISH, word));
    let is_known = |text: &str| TitleIndex::of(ENGLISH).overlaps(text).is_known;
    let is_dropped = |at: usize| match &all[at + 1..] {
        _ if !is_rank(all[at]) => false,
        [] => at > 0 && is_noun(at - 1),
        _ if is_noun(at + 1) => true,
        // A chief revenue officer is no revenue officer.
        [.., "officer"] => false,
        rest => at == 0 && is_noun(all.len() - 1) && is_known(&rest.join(" ")),
    };
    let kept = Vec::from_iter((0..all.len()).filter(|at| !is_dropped(*at)).map(|at| all[at]));
    let mut bare = Title::new(&kept.join(" "), Some(ENGLISH));
    // Chief engineers work wherever engineers do, and ESCO knows only those at sea.
    let is_vague = !bare.is_exact() && is_among(BROAD, &bare.text);
    let Overlaps { alternative, is_known, .. } = &title.overlaps;
    if !is_vague && !alternative.is_empty() && all.len() > 1 {
        return Some(settled(title));
    }
    // A noun that many occupations share is no surer for having lost its rank.
    if !bare.is_exact() {
        bare.overlaps.best = bare.overlaps.best.min(title.overlaps.best);
    }
    (kept.len() < all.len() && (!is_known || is_vague || bare.is_exact())).then_some(bare)
}

/// A title with a rank that ESCO lists, such as `Chief Mate`, means that occupation and no other chief.
fn settled(title: &Title) -> Title {
    let mut overlaps = title.overlaps.clone();
    overlaps.exact.clone_from(&overlaps.alternative);
    Title { text: title.text.clone(), language: ENGLISH, overlaps }
}

#[cfg(test)]
mod tests {
    use crate::{
        extraction::{Genre, extract_alone},
        titles::{closest, is_other_name, read},
        vocabulary::Vocabulary,
    };

    /// The expected endings of the labels are model-labelled.
    #[test]
    fn a_title_is_filed_by_its_noun_and_a_cv_states_only_its_clear_readings() {
        let vocabulary = Vocabulary::standard();
        for (title, ending, most) in [
            ("Principal Engineer", " engineer", 1),
            ("Staff Engineer", " engineer", 1),
            ("Chief Engineer", "application engineer", 1),
            ("Lead Engineer", " engineer", 1),
            ("Principal Analyst", " analyst", 1),
            ("Principal Consultant", "business consultant", 1),
            ("Associate Director", "business manager", 1),
            ("Deputy Manager", "business manager", 1),
            ("Chief Mate", "deck officer", 1),
            ("Head Teacher", "headteacher", 1),
            ("Commercial Tech", " technician", 1),
            ("Site Agent", "construction manager", 1),
            ("Game Developer", "digital games developer", 1),
            ("Teaching Assistant", "school teaching assistant", 2),
        ] {
            let cv =
                extract_alone(&format!("Experience\n{title}, 2018 - present"), Genre::Cv, None, &vocabulary);
            let stated = cv.occupations.into_iter().filter(|one| !one.is_guess);
            let mut found = Vec::from_iter(stated.map(|one| one.skill));
            assert!((1..=most).contains(&found.len()), "{title}: {found:?}");
            found.extend([read(title, None).occupations.remove(0).0, closest(title, None, 1).remove(0)]);
            let labels = Vec::from_iter(found.iter().map(|id| vocabulary.label(id)));
            assert!(labels.iter().all(|label| label.ends_with(ending)), "{title}: {labels:?}");
        }
        let cv = "Experience\nTeaching Assistant, Sample University, 2018 - present";
        let found = extract_alone(cv, Genre::Cv, None, &vocabulary).occupations;
        assert_eq!(vocabulary.label(&found[0].skill), "university teaching assistant");
    }

    #[test]
    fn a_speciality_or_another_grade_is_no_other_name_of_an_occupation() {
        let vocabulary = Vocabulary::standard();
        let is_name = |title: &str| {
            let occupation = read(title, None).occupations.remove(0).0;
            vocabulary.occupation(&occupation).is_some_and(|one| is_other_name(title, one))
        };
        for title in ["RN", "Registered Nurse", "Software Engineer", "Lorry Driver", "Warehouse Operative"] {
            assert!(is_name(title), "{title}");
        }
        for title in ["School Nurse", "Nurse Manager", "Java Developer", "Cardiologist", "Lead Technician"] {
            assert!(!is_name(title), "{title}");
        }
    }
}
