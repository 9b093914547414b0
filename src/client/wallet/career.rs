//! What a CV suggests beside skills: the experience band, the latest role, the education and the command of languages.

use knackmesh_protocol::{
    career::{Education, Fluency},
    credential::cv::Review,
    terms::Language,
    titles::{Employers, Employment},
    vocabulary::{Vocabulary, namesakes::has_words},
};

use super::{Career, Claims, Suggested};

/// `now` is the present year and month.
pub(super) fn suggest(
    employment: Employment,
    education: Option<(Education, String)>,
    now: Option<(u16, u8)>,
) -> Career {
    let experience = now.and_then(|now| employment.experience(now));
    let experience = experience.map(|(value, line)| Suggested { value, line: line.to_owned() });
    let Employment { latest, employers, .. } = employment;
    let latest = latest.filter(|(title, _)| !employers.names().any(|name| has_words(title, name)));
    Career {
        experience,
        latest_role: latest.map(|(value, line)| Suggested { value, line }),
        education: education.map(|(value, line)| Suggested { value, line }),
        fluency: Vec::new(),
        employers,
    }
}

/// Takes out the titles and keywords that name an employer, and the skills that were read in such a name. A product keeps the
/// name of its maker.
pub(super) fn leave_out_employers(review: &mut Review, employers: &Employers, vocabulary: &Vocabulary) {
    let Review { curriculum, sentences, offers, .. } = review;
    let names = Vec::from_iter(employers.names().filter(|name| vocabulary.meaning(name).is_none()));
    let mut parts = Vec::new();
    curriculum.skills.retain(|claim| {
        let sentence = claim.skill.as_ref().filter(|id| !id.is_occupation()).and_then(|id| sentences.get(id));
        let is_in = |name: &&String| {
            name.contains(&claim.name)
                && sentence
                    .is_some_and(|all| all.contains(*name) && !all.replace(*name, "").contains(&claim.name))
        };
        let is_part = names.iter().any(is_in);
        parts.extend(is_part.then(|| claim.name.clone()));
        !is_part
    });
    for texts in [&mut offers.titles, &mut offers.keywords, &mut offers.further] {
        texts.retain(|text| !parts.contains(text) && !names.iter().any(|name| has_words(text, name)));
    }
}

/// The working languages whose command the CV states.
pub(super) fn fluency(claims: &Claims, vocabulary: &Vocabulary) -> Vec<(Language, Fluency)> {
    let stated = |language: &Language| {
        let claim =
            claims.skills.iter().find(|one| one.working_language(vocabulary).as_ref() == Some(language))?;
        Some((language.clone(), if claim.level?.get() > 3 { Fluency::Fluent } else { Fluency::Working }))
    };
    claims.languages.iter().filter_map(stated).collect()
}
