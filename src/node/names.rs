//! From a typed name to the id of a skill, occupation, licence or named credential.
//!
//! An issuer's names must be exact. A holder's own claims may be approximate, and the reading is reported.

use knackmesh_protocol::{
    extraction::{
        certificates::{self, Sign},
        is_stray_acronym, phrased,
    },
    linking::{Confidence, Linker},
    skill::{Level, SkillId},
    text::shown,
    titles,
    vocabulary::{Framework, Meaning, Relation, Skill, Vocabulary, licence, worded},
};

use crate::api::{Error, Exit};

/// The overlap with a known job title, in thousandths, from which a claim is read as that title.
const TITLE_OVERLAP_MIN: u32 = 500;
/// A longer word in capitals is taken for a word.
const ACRONYM_LETTERS_MAX: usize = 4;

/// The one skill, licence or `credential:NAME` that a name means.
/// Where it means several, or something else, the answer says what to claim instead.
///
/// # Errors
/// [`Error`] where no skill is called so, or more than one.
pub fn resolve(name: &str, vocabulary: &Vocabulary) -> Result<SkillId, Error> {
    /// Skills that are offered instead.
    const OFFERED: usize = 6;
    let offered = |skills: &mut dyn Iterator<Item = &Skill>| {
        skills.take(OFFERED).map(|skill| skill.label.as_str()).collect::<Vec<_>>().join(", ")
    };
    if let Ok(id) = name.parse::<SkillId>() {
        return Ok(id);
    }
    if let Some(name) = name.strip_prefix("credential:") {
        return credential(name);
    }
    let occupation = match vocabulary.meaning(name) {
        Some(Meaning::Skill(skill)) if is_stray_acronym(name, skill, vocabulary) => None,
        Some(Meaning::Skill(skill)) => return Ok(skill.id.clone()),
        Some(Meaning::OneOf(skills)) => {
            let message = format!("`{name}` means several skills: {}", offered(&mut skills.into_iter()));
            return Err(Error::new(Exit::Usage, message, "name one of them"));
        }
        Some(Meaning::Occupation(occupation)) => Some(occupation),
        Some(Meaning::Occupations(occupations)) => occupations.first().copied(),
        None => None,
    };
    if let Some(occupation) = occupation {
        let mut skills: Vec<&Skill> = vocabulary.essential(occupation).collect();
        skills.sort_by_key(|skill| std::cmp::Reverse(skill.idf));
        return Err(Error::new(
            Exit::Usage,
            format!("`{name}` is an occupation, not a skill: name its skills"),
            format!(
                "such as {}; `knack skill show '{}'` lists all",
                offered(&mut skills.into_iter()),
                occupation.label
            ),
        ));
    }
    let about = vocabulary.about(name);
    let near =
        if about.is_empty() { vocabulary.similar(name).join(", ") } else { offered(&mut about.into_iter()) };
    let hint = match near.as_str() {
        "" => "use other words, or find a name: `knack skill search WORDS`".to_owned(),
        near => format!("did you mean {near}? `knack skill search WORDS` finds others"),
    };
    Err(Error::new(Exit::Usage, format!("no skill is called `{name}`"), hint))
}

/// As [`resolve`], or the occupation with exactly this name.
pub fn concept(name: &str, vocabulary: &Vocabulary) -> Result<SkillId, Error> {
    resolve(name, vocabulary).or_else(|refusal| match vocabulary.meaning(name) {
        Some(Meaning::Occupation(occupation)) => Ok(occupation.id.clone()),
        Some(Meaning::Occupations(several)) => {
            let labels: Vec<&str> = several.iter().map(|one| one.label.as_str()).collect();
            let message = format!("`{name}` means several occupations: {}", labels.join(", "));
            Err(Error::new(Exit::Usage, message, "name one of them"))
        }
        _ => Err(refusal),
    })
}

/// What a holder claims by `name`: its everyday meaning, the exact concept, else a named credential, the nearest occupation or the linker's skill.
pub fn claim(name: &str, vocabulary: &Vocabulary) -> Result<SkillId, Error> {
    if let Some(id) = everyday(name, vocabulary) {
        return Ok(id);
    }
    concept(name, vocabulary).or_else(|refusal| {
        let is_title = match vocabulary.meaning(name) {
            Some(Meaning::Occupations(_)) => true,
            Some(_) => return Err(refusal),
            None if licence::is_credential_name(name) && !is_misspelled_skill(name, vocabulary) => {
                return credential(name);
            }
            None => titles::is_title(name),
        };
        let found = if is_title {
            let reading = titles::read(name, None);
            reading
                .occupations
                .first()
                .filter(|_| reading.overlap >= TITLE_OVERLAP_MIN)
                .map(|(id, _)| id.clone())
        } else {
            let best = Linker::new().link(name, 1).pop();
            best.filter(|linked| linked.confidence >= Confidence::Medium).map(|linked| linked.skill)
        };
        found.ok_or(refusal)
    })
}

/// What a CV means by `name`, where that may differ from the taxonomy: `chef` is no software, `Sage` no French midwife.
pub fn everyday(name: &str, vocabulary: &Vocabulary) -> Option<SkillId> {
    let occupation = vocabulary.occupations().iter().find(|one| one.label.eq_ignore_ascii_case(name));
    match (vocabulary.meaning(name), occupation) {
        (Some(Meaning::Skill(skill)), _) if skill.label == name || licence::is_exact(&skill.id) => None,
        (_, Some(occupation)) => Some(occupation.id.clone()),
        (Some(Meaning::Skill(skill)), _)
            if skill.label.eq_ignore_ascii_case(name) || skill.label.starts_with(char::is_uppercase) =>
        {
            None
        }
        (Some(Meaning::Occupation(_) | Meaning::Occupations(_)), _) => None,
        (Some(Meaning::Skill(skill)), _) => {
            phrased(name, vocabulary).map(|other| other.id.clone()).filter(|other| {
                *other != skill.id
                    && !vocabulary.counts_for(&skill.id, other).is_some_and(Relation::is_substitute)
            })
        }
        _ => phrased(name, vocabulary).map(|skill| skill.id.clone()),
    }
}

/// Whether `name` is one of ESCO's one-word alternative labels that people do not use in that sense: `reporting` is listed under
/// *journalism*, `wiring` under *battery components*, `security` under *securities*.
pub fn is_loose(name: &str, skill: &Skill, vocabulary: &Vocabulary) -> bool {
    /// Letters that make a stem. A shorter name is an abbreviation.
    const STEM: usize = 4;
    if is_stray_acronym(name, skill, vocabulary) {
        return true;
    }
    let word = name.trim().to_lowercase();
    let is_word = word.len() > STEM && word.bytes().all(|b| b.is_ascii_lowercase());
    if !is_word || skill.framework != Framework::Esco || !skill.label.starts_with(char::is_lowercase) {
        return false;
    }
    let is_mass_noun = word.strip_suffix('y').is_some_and(|stem| skill.label == format!("{stem}ies"));
    let has_stem = skill.label.to_lowercase().split([' ', '-']).any(|part| part.starts_with(&word[..STEM]));
    let is_phrase = phrased(name, vocabulary).is_some_and(|phrase| {
        phrase.id == skill.id
            || vocabulary.counts_for(&skill.id, &phrase.id).is_some_and(Relation::is_substitute)
    });
    !is_phrase && (is_mass_noun || !has_stem)
}

/// The id and level for a `name`, read as `id`, that came without a level. `None` for a skill, which needs one.
pub fn without_level(name: &str, id: SkillId) -> Option<(SkillId, Level)> {
    if id.is_occupation() {
        Some((id, Level::try_from(3).ok()?))
    } else if licence::is_exact(&id) {
        Some((id, Level::MIN))
    } else {
        licence::named(name).map(|certificate| (certificate.id.clone(), Level::MIN))
    }
}

/// The claims that meet a role's or a seat's need for `name`, the named one first. An unknown name is a credential only if
/// it is written like one and resembles no skill.
pub fn requirement(name: &str, vocabulary: &Vocabulary) -> Result<Vec<SkillId>, Error> {
    if let Some(text) = name.strip_prefix("words:") {
        return Ok(vec![words(text)?]);
    }
    let certificate = licence::named(name).map(|licence| licence.id.clone());
    // Whoever claims the same words must meet the need.
    let (exact, claimed) = (concept(name, vocabulary), everyday(name, vocabulary));
    let other = claimed.clone().filter(|id| exact.as_ref().is_ok_and(|exact| exact != id));
    Ok(match (exact.or_else(|refusal| claimed.ok_or(refusal)), certificate) {
        (Ok(id), Some(certificate)) if !id.is_occupation() => vec![id, certificate],
        (_, Some(certificate)) => vec![certificate],
        (Ok(id), None) if id.is_occupation() && licence::is_proper_name(name) => vec![id, credential(name)?],
        (Ok(id), None) => std::iter::once(id).chain(other).collect(),
        (Err(refusal), None) => {
            if let Some(title) = certificates::read(name, vocabulary) {
                return Ok(vec![title.id]);
            }
            let hint = format!("{}; for a credential with this name, write `credential:NAME`", refusal.hint);
            return Err(Error::new(Exit::Usage, refusal.message, hint));
        }
    })
}

/// The claims that meet a job's requirement. Any name that is no skill, licence or certificate is required as words. So is an
/// acronym that only resembles a skill's name: a bank's `SWIFT` is not *Swift*.
pub fn requirement_or_words(name: &str, vocabulary: &Vocabulary) -> Result<Vec<SkillId>, Error> {
    let is_acronym = name.bytes().all(|letter| letter.is_ascii_uppercase());
    let is_other_case = |label: &str| is_acronym && label != name && label.eq_ignore_ascii_case(name);
    let resembled = match vocabulary.meaning(name).filter(|_| licence::named(name).is_none()) {
        Some(Meaning::Skill(skill)) => {
            let label = skill.label.split(" (").next().unwrap_or_default();
            (is_other_case(label) || is_stray_acronym(name, skill, vocabulary)).then_some(&skill.id)
        }
        // ESCO lists `CPT` under *sterile services technician*.
        Some(Meaning::Occupation(one)) => {
            let initials = String::from_iter(one.label.split(' ').filter_map(|word| word.chars().next()));
            (is_acronym
                && name.len() <= ACRONYM_LETTERS_MAX
                && !is_other_case(&initials)
                && !is_other_case(&one.label))
            .then_some(&one.id)
        }
        _ => None,
    };
    if let Some(id) = resembled {
        // A CV with this word claims its everyday meaning.
        let everyday = phrased(name, vocabulary).map(|other| other.id.clone()).filter(|other| other != id);
        return Ok([words(name)?].into_iter().chain(everyday).collect());
    }
    let known = requirement(name, vocabulary)
        .ok()
        .filter(|_| !is_mere_name(name, vocabulary) && !name.ends_with('*'));
    known.map_or_else(|| Ok(vec![words(name)?]), Ok)
}

/// Whether only its capitals suggest that an unknown name is a certificate: `Zellis ResourceLink`, unlike `Senior Project Lead`.
/// A degree is no certificate either, since hardly any profile states one under its name.
pub fn is_mere_name(name: &str, vocabulary: &Vocabulary) -> bool {
    match certificates::read(name, vocabulary).map(|title| title.sign) {
        Some(Sign::Capitals) => !titles::ends_in_person(name) && phrased(name, vocabulary).is_none(),
        Some(Sign::Document) => name.split(' ').any(|word| word.eq_ignore_ascii_case("degree")),
        _ => false,
    }
}

fn words(text: &str) -> Result<SkillId, Error> {
    worded::id(certificates::unquoted(text)).map_err(|e| {
        Error::new(Exit::Usage, format!("`{}` cannot be required: {e}", shown(text)), "write a few words")
    })
}

fn is_misspelled_skill(name: &str, vocabulary: &Vocabulary) -> bool {
    matches!(vocabulary.misspelled(name), Some(Meaning::Skill(_) | Meaning::OneOf(_)))
}

fn credential(name: &str) -> Result<SkillId, Error> {
    licence::credential_id(name).ok_or_else(|| {
        let message = format!("`{}` is not a credential's name", shown(name));
        Error::new(Exit::Usage, message, "write a name such as `credential:Senior Project Lead`")
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn claims_are_read_as_in_a_cv() {
        let vocabulary = Vocabulary::standard();
        for (name, label) in [
            ("chef", "chef"),
            ("Sage", "Sage 50 Accounting"),
            ("phlebotomy", "take blood samples"),
            ("enhanced DBS", "Enhanced DBS check"),
            ("docker", "Docker"),
            ("POS", "operate cash register"),
        ] {
            assert_eq!(claim(name, &vocabulary).ok().as_ref().map(|id| vocabulary.label(id)), Some(label));
            let accepted = requirement(name, &vocabulary).unwrap_or_default();
            assert!(accepted.iter().any(|id| vocabulary.label(id) == label), "{name}");
        }
    }

    #[test]
    fn an_acronym_that_only_resembles_a_skill_is_required_as_words() {
        let vocabulary = Vocabulary::standard();
        let read = |name: &str| {
            let shown = |id: &SkillId| match worded::text(id) {
                Some(text) => format!("\"{text}\""),
                None => vocabulary.label(id).to_owned(),
            };
            Vec::from_iter(requirement_or_words(name, &vocabulary).expect("words").iter().map(shown))
                .join(" or ")
        };
        let cases = [
            ("POS", "\"POS\" or operate cash register"),
            ("NOC", "\"NOC\""),
            ("CMM", "\"CMM\""),
            ("SWIFT", "\"SWIFT\""),
            ("CPT", "\"CPT\""),
            ("EEG", "electroencephalography"),
            ("SEO", "search engine optimisation"),
            ("SQL", "SQL"),
        ];
        assert_eq!(
            cases.map(|(name, _)| (name, read(name))),
            cases.map(|(name, read)| (name, read.to_owned()))
        );
    }
}
