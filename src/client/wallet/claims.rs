//! The skills that a CV claims.

use knackmesh_node::names;
use knackmesh_protocol::{
    credential::cv::{self, ClaimedSkill, Curriculum, CvFormat, Review},
    extraction::cv_sentences,
    keywords::Offers,
    limits::{CV_SKILLS_MAX, LANGUAGES_MAX},
    linking::Linker,
    skill::{Rating, SkillId},
    text::shown,
    vocabulary::{Vocabulary, licence},
};

use super::{
    Claim, Claims, career,
    circumstances::Circumstances,
    title::{self, Filing},
};
use crate::{
    api::{Code, Error, Exit, Label, skills::language_note},
    drafting::{self, Drafted, Genre, Model},
    readers::certificate::Reading,
    taxonomies::german,
};

/// Reads the text of a CV.
pub fn read(file: &str, format: CvFormat, text: &str, vocabulary: &Vocabulary) -> Result<Claims, Error> {
    read_in(this_year(), file, format, text, vocabulary)
}

pub fn this_year() -> Option<u16> {
    crate::clock::today().to_string().get(..4)?.parse().ok()
}

/// The same as of a year.
pub fn read_in(
    year: Option<u16>,
    file: &str,
    format: CvFormat,
    text: &str,
    vocabulary: &Vocabulary,
) -> Result<Claims, Error> {
    let review = cv::review_in(year, format, text, vocabulary)
        .map_err(|e| Error::new(Exit::NotVerified, format!("{file}: {e}"), "export the CV again"))?;
    complete(year, file, format, text, review, vocabulary)
}

/// Adds to a CV's review what needs none of the large tables.
pub(super) fn complete(
    year: Option<u16>,
    file: &str,
    format: CvFormat,
    text: &str,
    mut review: Review,
    vocabulary: &Vocabulary,
) -> Result<Claims, Error> {
    if format == CvFormat::Text && review.language == "de" {
        add_german(&mut review, text);
    }
    if format == CvFormat::Text && review.curriculum.skills.is_empty() && review.offers.titles.is_empty() {
        let note = language_note(review.language).map(|note| format!("; {note}")).unwrap_or_default();
        let message = format!("{file}: it is a text that names no skill, and no credential{note}");
        let hint = "claim skills with `knack profile --claim NAME=LEVEL`; a credential is JSON, a token, or in an image";
        return Err(Error::new(Exit::NotVerified, message, hint).with_code(Code::NO_SKILL_FOUND));
    }
    doubt_professions(&mut review, vocabulary);
    let Circumstances { town, travel_km, hours } = Circumstances::read(review.curriculum.format, text);
    let now = year.map(|year| (year, crate::clock::today().month()));
    let career = career::suggest(std::mem::take(&mut review.employment), review.education.take(), now);
    career::leave_out_employers(&mut review, &career.employers, vocabulary);
    let mut claims = Claims { town, travel_km, hours, career, ..of_review(file, review, vocabulary) };
    for language in claims.skills.iter().filter_map(|claim| claim.working_language(vocabulary)) {
        if claims.languages.len() < LANGUAGES_MAX && !claims.languages.contains(&language) {
            claims.languages.push(language);
        }
    }
    claims.career.fluency = career::fluency(&claims, vocabulary);
    Ok(claims)
}

/// A title's readings are guesses if the first is a regulated profession, and only that uncertain title speaks for it.
fn doubt_professions(review: &mut Review, vocabulary: &Vocabulary) {
    let claimed = || review.curriculum.skills.iter().filter_map(|claim| claim.skill.as_ref());
    for occupation in claimed().filter_map(|id| vocabulary.occupation(id)).filter(|_| review.language == "en")
    {
        let Some(written) = review.sentences.get(&occupation.id).filter(|title| !title.is_empty()) else {
            continue;
        };
        let readings =
            || claimed().filter(|id| id.is_occupation() && review.sentences.get(*id) == Some(written));
        if readings().next() == Some(&occupation.id)
            && !claimed().any(|id| title::supports(id, occupation, vocabulary))
            && title::needs_answer(written, &occupation.id, vocabulary)
            && !Filing::of(written, Some("en"), vocabulary).is_certain
        {
            review.guesses.extend(readings().cloned());
        }
    }
}

/// The draft of a certificate on paper, with the skills that its subject names.
pub(super) fn of_paper(file: &str, reading: Reading, vocabulary: &Vocabulary) -> Option<Claims> {
    let Reading { certificate, subject, mut notes } = reading;
    let is_expiry_uncertain = !notes.is_empty();
    let mut review = cv::review(CvFormat::Text, &format!("Skills\n{subject}"), vocabulary).ok()?;
    add_german(&mut review, &subject);
    let own = licence::credential_id(&certificate.title).filter(|id| licence::get(id).is_some());
    if let Some((named, _)) = licence::find_in(&subject).first().filter(|_| own.is_none()) {
        notes.push(format!("if it is this, use the title that employers search for: {}", named.label));
    }
    // A certificate is no work history, and a licence beside its title would outlive it.
    let is_skill = |id: &SkillId| !id.is_occupation() && !licence::is_exact(id);
    review.curriculum.skills.retain(|claim| claim.skill.as_ref().is_some_and(is_skill));
    review.curriculum.skills.iter_mut().for_each(|claim| "certificate".clone_into(&mut claim.place));
    review.curriculum.dropped.clear();
    review.unread.clear();
    (review.offers, review.ignored) = (Offers::default(), Vec::new());
    review.language = "en";
    Some(Claims {
        certificate: Some(certificate),
        is_expiry_uncertain,
        notes,
        ..of_review(file, review, vocabulary)
    })
}

fn of_review(file: &str, review: Review, vocabulary: &Vocabulary) -> Claims {
    let Curriculum { format, skills, is_cut, dropped } = review.curriculum;
    let claim = |ClaimedSkill { name, skill, place, level, unclear_level }| {
        let rating = skill.as_ref().map_or(Rating::from(level), |id| Rating::of_reading(id, level));
        let label = skill.as_ref().map(|skill| vocabulary.label(skill).to_owned());
        let is_label_unique =
            label.as_ref().is_some_and(|label| names::claim(label, vocabulary).ok() == skill);
        let sentence = skill.as_ref().and_then(|skill| review.sentences.get(skill)).cloned();
        Claim {
            is_guess: skill.as_ref().is_some_and(|skill| review.guesses.contains(skill)),
            name,
            skill,
            label,
            level: rating.level(),
            weight: rating.weight(),
            unclear_level,
            place,
            sentence,
            is_label_unique,
            outcome: None,
            is_drafted: false,
        }
    };
    Claims {
        file: file.to_owned(),
        format: match format {
            CvFormat::JsonResume => "json-resume",
            CvFormat::Europass | CvFormat::EuropassXml => "europass",
            CvFormat::ReactiveResume => "reactive-resume",
            CvFormat::LinkedIn => "linkedin",
            CvFormat::Text => "text",
        },
        labels: [Label::ClaimedOnly],
        skills: skills.into_iter().map(claim).collect(),
        cut: is_cut,
        dropped,
        claimed: false,
        unread: review.unread,
        offers: review.offers,
        ignored: review.ignored,
        language: review.language,
        other_work: review.other_work,
        town: None,
        travel_km: None,
        hours: None,
        languages: Vec::new(),
        career: Default::default(),
        certificate: None,
        is_expiry_uncertain: false,
        model_notes: Vec::new(),
        is_drafted: false,
        notes: Vec::new(),
    }
}

/// Adds what a model reads in a CV that is not in English. It gets no personal details.
pub(super) fn add_drafts(claims: &mut Claims, model: &Model, text: &str, vocabulary: &Vocabulary) {
    let lines: Vec<String> = cv_sentences(text).into_iter().map(|(sentence, _)| sentence).collect();
    let document = (&*lines.join("\n"), Genre::Cv);
    for Drafted { skill, passage } in
        drafting::skills(model, document, &mut Linker::new(), vocabulary, &mut claims.model_notes)
    {
        if claims.skills.len() < CV_SKILLS_MAX
            && claims.skills.iter().all(|known| known.skill.as_ref() != Some(&skill))
        {
            let label = vocabulary.label(&skill).to_owned();
            claims.skills.push(Claim {
                is_label_unique: names::claim(&label, vocabulary).is_ok_and(|id| id == skill),
                name: label.clone(),
                label: Some(label),
                skill: Some(skill),
                level: None,
                weight: None,
                unclear_level: None,
                place: format!("drafted by {model}"),
                sentence: Some(shown(&passage)),
                outcome: None,
                is_drafted: true,
                is_guess: false,
            });
        }
    }
}

/// The claims of a text in which the rules found nothing.
pub(super) fn none(file: &str, text: &str, vocabulary: &Vocabulary) -> Option<Claims> {
    Some(of_review(file, cv::review(CvFormat::Text, text, vocabulary).ok()?, vocabulary))
}

/// Adds the skills that a German CV names outside its private sections and personal details. The extractor knows only English names.
fn add_german(review: &mut Review, text: &str) {
    // They say more about the work than languages and programs do, so they follow the occupations.
    let is_title = |claim: &&ClaimedSkill| claim.skill.as_ref().is_some_and(|id| id.is_occupation());
    let mut at = review.curriculum.skills.iter().take_while(is_title).count();
    for (line, number) in cv_sentences(text) {
        for german::Mention { id, words } in german::skills_in(&line) {
            review.unread.retain(|unread| !unread.contains(&words));
            review.offers.waiting.retain(|name| !words.contains(name));
            let skills = &mut review.curriculum.skills;
            if skills.iter().any(|known| known.skill.as_ref() == Some(&id)) {
                continue;
            }
            if skills.len() == CV_SKILLS_MAX {
                review.curriculum.is_cut = true;
                return;
            }
            review.sentences.insert(id.clone(), shown(&line));
            let (name, place) = (shown(&words), format!("line {number}"));
            skills
                .insert(at, ClaimedSkill { name, skill: Some(id), place, level: None, unclear_level: None });
            at += 1;
        }
    }
}
