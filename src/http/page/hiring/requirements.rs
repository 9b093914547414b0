//! Requirements with their alternatives, as they are shown and typed: `AWS or Azure`.

use knackmesh_protocol::{
    extraction::certificates,
    growth::Need,
    limits::NEED_SKILLS_MAX,
    skill::{Level, SkillId, Tier},
    text, vocabulary,
};

use super::{
    form::Form,
    labels::{Labels, Wanted},
    words::{Language, Translate},
};
use crate::client::{
    hiring::RequirementFit,
    jobs::{Advert, is_mere_name},
};

/// What a field does with a name that is close to a skill's, or means several.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum NearNames {
    Asks,
    TakesAsWords,
}

pub(super) fn joined<'s>(
    language: Language,
    labels: Labels<'_>,
    skills: impl Iterator<Item = &'s SkillId>,
) -> String {
    let or = |first: String, next: String| {
        format!("{first} {}", language.with("grow-or", [("others", next.into())]))
    };
    skills.map(|id| labels.of(id)).reduce(or).unwrap_or_default()
}

/// In the advert's own words, where it has any.
pub(super) fn worded(language: Language, labels: Labels<'_>, advert: &Advert, needs: &[Need]) -> Vec<String> {
    let name = |need: &Need| joined(language, labels, need.any_of().iter());
    needs.iter().map(|need| advert.wording(need).map_or_else(|| name(need), str::to_owned)).collect()
}

pub(super) fn names(language: Language, labels: Labels<'_>, needs: &[Need]) -> Vec<String> {
    needs.iter().map(|need| joined(language, labels, need.any_of().iter())).collect()
}

pub(super) fn fit_name(language: Language, labels: Labels<'_>, fit: &RequirementFit) -> String {
    let named = || joined(language, labels, std::iter::once(&fit.skill).chain(&fit.alternatives));
    fit.wording.clone().unwrap_or_else(named)
}

/// Reads a field with a requirement a line. One that was there before keeps its level, and an unknown name is words.
pub(super) fn read(
    form: &mut Form,
    field: &str,
    labels: Labels<'_>,
    advert: &Advert,
    near: NearNames,
) -> Vec<Need> {
    let former = &[&advert.required[..], &advert.preferred[..]].concat();
    let (typed, shown) = (form.sent.get(field).to_owned(), names(form.language, labels, former));
    let mut needs: Vec<Need> = Vec::new();
    for line in typed.split(['\n', ';']).map(str::trim) {
        let quoted = former.iter().position(|need| advert.wording(need) == Some(line));
        if let Some(at) = quoted.or_else(|| shown.iter().position(|name| name == line)) {
            needs.push(former[at].clone());
            continue;
        }
        let parts: Vec<&str> = line.split(" or ").flat_map(|part| part.split(" oder ")).collect();
        // The name of one skill may hold the word too.
        if parts.len() > 1 && labels.resolve(line, Wanted::Skill).is_err() {
            match alternatives(labels, &parts, near) {
                Ok(need) => needs.push(need),
                Err(sentence) => form.fault(field, sentence),
            }
        } else {
            for name in labels.requirement_names(line, Wanted::Skill) {
                match named(labels, &name, near) {
                    Ok(id) => needs.push(Need::of(id)),
                    Err(sentence) => {
                        form.fault(field, sentence);
                        break;
                    }
                }
            }
        }
    }
    let mut distinct: Vec<Need> = Vec::new();
    for need in needs {
        if distinct.iter().all(|known| known.any_of() != need.any_of()) {
            distinct.push(need);
        }
    }
    distinct
}

fn named(labels: Labels<'_>, name: &str, near: NearNames) -> Result<SkillId, String> {
    let (name, vocabulary) = (name.trim(), labels.vocabulary);
    let as_words = |typed: &str| {
        vocabulary::worded::id(certificates::unquoted(typed))
            .map_err(|_| labels.language.say("hire-words-wrong"))
    };
    if let Some(typed) = name.strip_prefix("words:") {
        return as_words(typed);
    }
    match labels.requirement(name, Wanted::Skill) {
        Ok(one) if labels.is_name(name) || !is_mere_name(name, vocabulary) => Ok(one.id),
        Err(sentence)
            if near == NearNames::Asks
                && vocabulary.meaning(name).or_else(|| vocabulary.misspelled(name)).is_some() =>
        {
            Err(format!(
                "{sentence} {}",
                labels.language.with("hire-words-exactly", [("name", text::shown(name).into())])
            ))
        }
        _ => as_words(name),
    }
}

fn alternatives(labels: Labels<'_>, names: &[&str], near: NearNames) -> Result<Need, String> {
    let too_many = || labels.language.with("hire-alternatives-count", [("most", NEED_SKILLS_MAX.into())]);
    let picked = names.iter().map(|name| named(labels, name, near));
    let mut skills = picked.collect::<Result<Vec<_>, _>>()?;
    Need::new(skills.remove(0), skills, Level::MIN, Tier::Claimed).map_err(|_| too_many())
}
