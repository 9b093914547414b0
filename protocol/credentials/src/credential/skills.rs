//! The skills that a credential states, read from its alignments and results.
//!
//! Sources: Open Badges 3.0, classes Alignment, Result, ResultDescription and RubricCriterionLevel.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use super::{ALIGNMENT_BY_URL, alignment::Alignment};
use crate::{
    json::items,
    limits::ALIGNMENTS_MAX,
    skill::{Level, SkillId},
    text::shown,
    vocabulary::{Resolution, Vocabulary, licence},
};

/// One skill that a credential states, and how well it says the subject masters it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Achieved {
    /// The skill that the alignment means ([`Alignment::skill`]).
    pub skill: SkillId,
    /// The issuer's name for it, from `targetName`, fit to be shown; the URI when it gives none.
    pub name: String,
    /// The lowest level that a result states; `None` when none does, or one does in words or on another scale.
    pub level: Option<Level>,
}

impl Achieved {
    /// The skill as `vocabulary` knows it: a skill of another framework is the one that has its name there, if that is one.
    pub fn known_by(&self, vocabulary: &Vocabulary) -> SkillId {
        if vocabulary.get(&self.skill).is_some() || licence::is_exact(&self.skill) {
            return self.skill.clone();
        }
        // Frameworks say in brackets what they mean: `Python (Programming Language)`.
        let plain = self.name.split_once(" (").map(|(name, _)| name);
        let mut names = [Some(self.name.as_str()), plain].into_iter().flatten();
        let known = names.find_map(|name| match vocabulary.exact_skill(name)? {
            Resolution::Unique(skill) => Some(skill),
            _ => None,
        });
        known.unwrap_or_else(|| self.skill.clone())
    }

    /// What the issuer vouches for at least.
    pub fn proven_level(&self) -> Level {
        self.level.unwrap_or(Level::MIN)
    }
}

/// The skills among the first [`ALIGNMENTS_MAX`] alignments of the subject's achievement and of the subject
/// itself (endorsements have no achievement), each once. An alignment to something that is no skill's URI is
/// passed over: badges are aligned to courses and frameworks as well.
pub(super) fn achieved(subject: &Map<String, Value>) -> Vec<Achieved> {
    let achievements = || items(subject.get("achievement")).iter().filter_map(Value::as_object);
    let level = stated_level(subject, achievements());
    let mut seen = BTreeSet::new();
    alignments(subject)
        .take(ALIGNMENTS_MAX)
        .filter_map(|alignment| {
            let alignment = Alignment::read(alignment)?;
            let skill = alignment.skill()?;
            let name = if alignment.name.is_empty() { shown(skill.as_str()) } else { alignment.name };
            seen.insert(skill.clone()).then_some(Achieved { skill, name, level })
        })
        .collect()
}

/// The alignments of the subject's achievements, then its own. A copy under [`ALIGNMENT_BY_URL`] counts where its original
/// is withheld.
pub(super) fn alignments(subject: &Map<String, Value>) -> impl Iterator<Item = &Value> {
    let achievements = items(subject.get("achievement")).iter().filter_map(Value::as_object);
    achievements.chain([subject]).flat_map(|holder| {
        let listed = items(holder.get("alignment"));
        let copies =
            holder.get(ALIGNMENT_BY_URL).and_then(Value::as_object).into_iter().flat_map(Map::values);
        let is_new = move |copy: &&Value| listed.iter().take(ALIGNMENTS_MAX).all(|one| one != *copy);
        listed.iter().chain(copies.filter(is_new))
    })
}

/// The lowest level that the subject's results state.
fn stated_level<'a>(
    subject: &Map<String, Value>,
    achievements: impl Iterator<Item = &'a Map<String, Value>>,
) -> Option<Level> {
    let scales: Vec<Scale<'_>> =
        achievements.flat_map(|a| items(a.get("resultDescription"))).filter_map(Scale::of).collect();
    let by_id: BTreeMap<&str, &Scale<'_>> = scales.iter().map(|scale| (scale.id, scale)).collect();
    let stated = items(subject.get("result")).iter().map(|result| level_of(result, &by_id));
    let stated: Vec<Option<Level>> = stated.collect::<Result<_, Unclear>>().ok()?;
    stated.into_iter().flatten().min()
}

/// A result, or what it is measured by, is written in a form that is not read. It may state the lowest level: in JSON-LD, one
/// statement has many forms, and whoever shows a credential could choose one that is passed over.
struct Unclear;

/// The level that a result states; `None` when it states none.
fn level_of(result: &Value, scales: &BTreeMap<&str, &Scale<'_>>) -> Result<Option<Level>, Unclear> {
    let name = |key| Ok(plain(result, key)?.and_then(Value::as_str));
    let scale = name("resultDescription")?.map(|id| scales.get(id).copied());
    if scale.flatten().is_some_and(|scale| !scale.is_clear) {
        return Err(Unclear);
    }
    let value = plain(result, "value")?;
    Ok(match (name("achievedLevel")?, scale) {
        (Some(achieved), Some(Some(scale))) => scale.rubric.get(achieved).copied(),
        (Some(_), _) | (None, Some(None)) => None,
        (None, Some(Some(scale))) if !scale.is_one_to_five => None,
        (None, _) => value.and_then(whole),
    })
}

/// The one text or number that a property is; `None` when it is absent.
fn plain<'a>(object: &'a Value, key: &str) -> Result<Option<&'a Value>, Unclear> {
    match items(object.get(key)) {
        [] => Ok(None),
        [value @ (Value::String(_) | Value::Number(_))] => Ok(Some(value)),
        _ => Err(Unclear),
    }
}

/// A result description: what a result is measured by.
struct Scale<'a> {
    id: &'a str,
    /// Levels by the id of their rubric criterion; empty when any of them is outside 1 to 5.
    rubric: BTreeMap<&'a str, Level>,
    /// Whether a plain value can be a level: 4 of 5 can, 4 of 100 cannot.
    is_one_to_five: bool,
    /// Whether all of it is in a form that is read.
    is_clear: bool,
}

impl<'a> Scale<'a> {
    fn of(description: &'a Value) -> Option<Self> {
        let criteria = items(description.get("rubricCriterionLevel"));
        let rubric: Option<BTreeMap<&str, Level>> = criteria
            .iter()
            .map(|criterion| {
                let level = plain(criterion, "level").ok()??;
                Some((criterion.get("id")?.as_str()?, whole(level)?))
            })
            .collect();
        let ends_at = |key, level| match plain(description, key) {
            Ok(end) => end.is_none_or(|end| whole(end) == Some(level)),
            Err(Unclear) => false,
        };
        let is_clear = criteria.iter().all(|criterion| plain(criterion, "level").is_ok())
            && ["valueMin", "valueMax"].iter().all(|key| plain(description, key).is_ok());
        Some(Scale {
            id: description.get("id")?.as_str()?,
            rubric: rubric.unwrap_or_default(),
            is_one_to_five: ends_at("valueMin", Level::MIN) && ends_at("valueMax", Level::MAX),
            is_clear,
        })
    }
}

/// A whole number from 1 to 5, as a number or, as the vocabulary has it, as text.
fn whole(value: &Value) -> Option<Level> {
    let number = match value {
        Value::String(text) => text.trim().parse().ok()?,
        other => u8::try_from(other.as_u64()?).ok()?,
    };
    Level::try_from(number).ok()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use serde_json::json;

    use super::*;

    #[track_caller]
    fn level(descriptions: Value, results: Value) -> Option<u8> {
        let alignment = json!([{"targetUrl": "urn:skill:a", "targetName": "A"}]);
        let achievement = json!({"alignment": alignment, "resultDescription": descriptions});
        let subject = json!({"achievement": achievement, "result": results});
        let skills = achieved(subject.as_object().unwrap());
        assert_eq!((skills.len(), skills[0].name.as_str()), (1, "A"));
        skills[0].level.map(Level::get)
    }

    fn rubric(levels: Value) -> Value {
        let levels = levels.as_array().unwrap().iter();
        let levels: Vec<Value> = levels.map(|l| json!({"id": format!("urn:l{l}"), "level": l})).collect();
        json!({"id": "urn:d", "rubricCriterionLevel": levels})
    }

    #[test]
    fn a_level_counts_only_on_a_scale_of_one_to_five() {
        let scale = |max: &str| json!({"id": "urn:d", "valueMin": "1", "valueMax": max});
        for (description, result, expected) in [
            (
                rubric(json!([1, 2, 3, 4, 5])),
                json!({"resultDescription": "urn:d", "achievedLevel": "urn:l4"}),
                Some(4),
            ),
            (
                rubric(json!([1, 2, 4, 8])),
                json!({"resultDescription": "urn:d", "achievedLevel": "urn:l4"}),
                None,
            ),
            (
                rubric(json!([1, 4])),
                json!({"resultDescription": "urn:other", "achievedLevel": "urn:l4"}),
                None,
            ),
            (rubric(json!([1, 4])), json!({"achievedLevel": "urn:l4"}), None),
            (scale("5"), json!({"resultDescription": "urn:d", "value": "3"}), Some(3)),
            (scale("100"), json!({"resultDescription": "urn:d", "value": "3"}), None),
            (json!([]), json!({"value": 5}), Some(5)),
            (json!([]), json!({"value": "6"}), None),
            (json!([]), json!({"value": 2.5}), None),
            (json!([]), json!([{"value": "4"}, {"value": "2"}, {"status": "Completed"}]), Some(2)),
            (json!("nonsense"), json!("nonsense"), None),
        ] {
            assert_eq!(level(description.clone(), result.clone()), expected, "{description} {result}");
        }
    }

    #[test]
    fn an_alignment_means_one_skill_however_it_is_written() {
        let uuid = "21d2f96d-35f7-4e3f-9745-c533d2dd6e97";
        let written = [
            json!({"targetUrl": format!("http://data.europa.eu/esco/skill/{uuid}"), "targetName": "Python"}),
            json!({"targetUrl": format!("https://data.europa.eu/esco/skill/{}/", uuid.to_uppercase())}),
            json!({"targetUrl": "https://a.example/python", "targetFramework": "ESCO v1.2", "targetCode": uuid}),
        ];
        let subject = json!({"achievement": {"alignment": written}});
        let skills = achieved(subject.as_object().unwrap());
        let found: Vec<_> = skills.iter().map(|s| (s.skill.as_str(), s.name.as_str())).collect();
        assert_eq!(found, [(format!("http://data.europa.eu/esco/skill/{uuid}").as_str(), "Python")]);
    }

    #[test]
    fn a_result_in_a_form_that_is_not_read_leaves_the_level_unknown() {
        let high = json!({"resultDescription": "urn:d", "achievedLevel": "urn:l5"});
        let scale = rubric(json!([1, 2, 5]));
        for low in [
            json!({"resultDescription": "urn:d", "achievedLevel": {"id": "urn:l2"}}),
            json!({"resultDescription": {"id": "urn:d"}, "achievedLevel": "urn:l2"}),
            json!({"value": {"@value": "2"}}),
            json!({"value": [["2"]]}),
        ] {
            assert_eq!(level(json!([scale]), json!([high, low])), None, "{low}");
        }
        // One in a list is one.
        let low = json!({"resultDescription": ["urn:d"], "achievedLevel": ["urn:l2"]});
        assert_eq!(level(json!([scale]), json!([high, low])), Some(2));
        let other = json!({"id": "urn:e", "valueMax": {"@value": "100"}});
        assert_eq!(
            level(json!([scale, other]), json!([high, {"resultDescription": "urn:e", "value": "4"}])),
            None
        );
    }

    #[test]
    fn a_skill_of_another_framework_is_known_by_its_name() {
        let vocabulary =
            Vocabulary::from_tsv("urn:py\tKNACK\tPython (computer programming)\t\t\t1\n").unwrap();
        let known = |id: &str, name: &str| {
            let achieved = Achieved { skill: id.parse().unwrap(), name: name.to_owned(), level: None };
            achieved.known_by(&vocabulary).to_string()
        };
        assert_eq!(known("https://lightcast.io/skills/KS1", "Python (Programming Language)"), "urn:py");
        assert_eq!(known("https://lightcast.io/skills/KS2", "Cobol"), "https://lightcast.io/skills/KS2");
        assert_eq!(known("urn:py", "Snakes"), "urn:py");
    }

    #[test]
    fn alignments_are_bounded_distinct_and_skills() {
        let many: Vec<Value> = (0..1000).map(|n| json!({"targetUrl": format!("urn:skill:{n}")})).collect();
        let subject = json!({"achievement": {"alignment": many}});
        assert_eq!(achieved(subject.as_object().unwrap()).len(), ALIGNMENTS_MAX);
        let mixed =
            json!([{"targetUrl": "urn:a"}, {"targetUrl": "not a uri"}, {"targetUrl": "urn:a"}, 7, {}]);
        let subject = json!({"alignment": mixed});
        let skills = achieved(subject.as_object().unwrap());
        assert_eq!(skills.len(), 1);
        assert_eq!(skills[0].name, "urn:a");
    }
}
