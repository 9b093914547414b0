//! What a CV suggests beside skills: the experience band, the latest role, the education and the command of languages.

use knackmesh_protocol::{
    career::{Education, Fluency},
    keywords::Offers,
    terms::Language,
    titles::Employment,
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
    let latest = latest.filter(|(title, _)| !employers.iter().any(|name| has_words(title, name)));
    Career {
        experience,
        latest_role: latest.map(|(value, line)| Suggested { value, line }),
        education: education.map(|(value, line)| Suggested { value, line }),
        fluency: Vec::new(),
        employers,
    }
}

/// Takes the titles and keywords that name an employer out of the offers. A product keeps the name of its maker.
pub(super) fn leave_out_employers(offers: &mut Offers, employers: &[String], vocabulary: &Vocabulary) {
    let names = Vec::from_iter(employers.iter().filter(|name| vocabulary.meaning(name).is_none()));
    for texts in [&mut offers.titles, &mut offers.keywords, &mut offers.further] {
        texts.retain(|text| !names.iter().any(|name| has_words(text, name)));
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
