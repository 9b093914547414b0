//! Job titles that may mean several occupations, of which none is required until the recruiter chooses.

use knackmesh_protocol::{
    extraction::{Extraction, Proposal},
    role::{Draft, Omissions},
    skill::SkillId,
    titles,
    vocabulary::Vocabulary,
};

/// A title is ambiguous if its occupation has less of the weight of all readings.
const CLEAR_TITLE_PERCENT: u32 = 30;

/// The requirements without an occupation, for a title such as "Designer" or "Operations Specialist" that has no clear reading.
/// `None` also if no skill can stand in for it.
pub(super) fn without_title(
    found: &mut Extraction,
    draft: &Draft,
    title: &str,
    vocabulary: &Vocabulary,
) -> Option<(Draft, Omissions)> {
    let need = &draft.must.first().filter(|one| one.need.skill().is_occupation())?.need;
    // Readings of the same work support each other, but one word does not say enough for that.
    let counts = |id: &SkillId| id == need.skill() || title.contains(' ') && need.any_of().contains(id);
    let own: u32 = found.occupations.iter().filter(|one| counts(&one.skill)).map(|one| one.weight).sum();
    let total: u32 = found.occupations.iter().map(|one| one.weight).sum();
    // A plant electrician is some kind of electrician.
    let names_one =
        || title.rsplit(' ').take(1).chain([title]).any(|name| titles::is_certain(name, Some("en")));
    let rival = by_speciality(&found.title).filter(|id| !need.any_of().contains(id));
    if !titles::is_english(title)
        || rival.is_none() && (100 * own >= CLEAR_TITLE_PERCENT * total || names_one())
    {
        return None;
    }
    let readings = std::mem::take(&mut found.occupations);
    let without = Draft::of_advert(found, vocabulary);
    found.occupations = readings;
    if without.0.must.is_empty() {
        return None;
    }
    if let Some(id) = rival.or_else(|| by_ending(title)) {
        promote(id, &mut found.occupations);
    }
    Some(without)
}

/// The likeliest occupation of a preferred or everyday title.
fn named(title: &str) -> Option<SkillId> {
    titles::is_preferred(title).then(|| Some(titles::read(title, None).occupations.into_iter().next()?.0))?
}

/// "Software Engineer - Test Automation" also names a test automation engineer.
fn by_speciality(headline: &str) -> Option<SkillId> {
    let mut parts = headline.split(['–', '—', '|', ',', ':', '(', ')']).flat_map(|part| part.split(" - "));
    let noun = parts.next()?.split_whitespace().next_back()?;
    // Hours and gender markers are dropped from a title, which leaves the noun alone.
    parts.find_map(|part| named(&format!("{part} {noun}")).filter(|id| named(noun).as_ref() != Some(id)))
}

/// "Automation QA Engineer" ends in a title of its own.
fn by_ending(title: &str) -> Option<SkillId> {
    let endings = title.match_indices(' ').map(|(at, _)| &title[at + 1..]);
    endings.filter(|ending| ending.contains(' ')).find_map(named)
}

/// Makes an occupation a reading of the same weight as the best.
fn promote(id: SkillId, readings: &mut Vec<Proposal>) {
    let Some(mut reading) = readings.first().filter(|best| best.skill != id).cloned() else { return };
    readings.retain(|one| one.skill != id);
    reading.skill = id;
    readings.insert(1, reading);
}
