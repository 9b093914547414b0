//! The skills to ask about where no job is posted in an occupation.

use std::cmp::Reverse;

use knackmesh_protocol::{
    linking::Embedding,
    skill::SkillId,
    vocabulary::{Kind, Vocabulary},
};

use crate::{system::is_browser, taxonomies::german};

/// What a common skill gains on its score, which is in thousandths.
const COMMON_BONUS: i32 = 400;
/// How many skills may merely repeat the job title, such as "nursing principles".
const NAMESAKES: usize = 2;

/// The most typical first. ESCO's lists are long and abstract, so common skills lead: those that ship with a German name.
pub(super) fn of(occupation: &SkillId, vocabulary: &Vocabulary) -> Vec<SkillId> {
    let Some(occupation) = vocabulary.occupation(occupation) else { return Vec::new() };
    let essential = Vec::from_iter(vocabulary.essential(occupation).map(|skill| skill.id.clone()));
    // A browser downloads no embeddings for this. It ranks by TF-IDF: usual in similar occupations, and rare in others.
    let work = (!is_browser()).then(|| Embedding::of_concept(&occupation.id, vocabulary));
    let usual = vocabulary.usual(&essential);
    let rarest = vocabulary.skills().iter().map(|skill| u64::from(skill.idf)).max().unwrap_or(1).max(1);
    let mut ranked = Vec::new();
    let own = vocabulary.essential(occupation).chain(vocabulary.optional(occupation));
    for skill in own.filter(|one| !matches!(one.kind, Kind::Group | Kind::Language)) {
        let is_common = skill.kind != Kind::Knowledge && german::label(&skill.id).is_some();
        let score = match &work {
            Some(work) => work.cosine(&Embedding::of_concept(&skill.id, vocabulary)),
            None => {
                let frequency = u64::from(usual.get(&skill.id).copied().unwrap_or_default());
                (frequency * u64::from(skill.idf) / rarest) as i32
            }
        };
        ranked.push((Reverse(score + i32::from(is_common) * COMMON_BONUS), &skill.id, &skill.label));
    }
    ranked.sort_unstable();
    let (stem, mut namesakes) = (String::from_iter(occupation.label.chars().take(4)), 0);
    ranked.retain(|(.., label)| {
        let is_namesake = label.split(' ').any(|word| word.starts_with(&stem));
        namesakes += usize::from(is_namesake);
        !is_namesake || namesakes <= NAMESAKES
    });
    ranked.into_iter().map(|(_, id, _)| id.clone()).collect()
}
