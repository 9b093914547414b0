//! Skills, licences and occupations whose names begin with what is typed.

use knackmesh_protocol::vocabulary::{Meaning, Occupation, Vocabulary};
use serde_json::json;

use super::{
    sent::Sent,
    site::{Answer, Outcome, Site},
};

/// Names that are offered at once.
const MOST: usize = 8;
/// Occupations among them, where skills are offered too.
const JOBS_MOST: usize = 2;
/// Letters from which on there is something to offer.
const LEAST: usize = 2;

/// A name, and what else people call the same.
type Offer = (String, String);

pub(super) async fn suggest(site: &Site, asked: &Sent) -> Outcome {
    let (typed, people) = (asked.get("q").to_owned(), !asked.get("people").is_empty());
    let offers = match asked.get("jobs") {
        "" => site.work(move |site| offers(site.vocabulary(), &typed, people)).await?,
        _ => site.work(move |site| jobs(site.vocabulary(), &typed)).await?,
    };
    let offers = offers.iter().map(|(name, also)| json!({ "name": name, "also": also }));
    Ok(Answer::Data(offers.collect()))
}

/// Occupations of which a name begins so.
fn jobs(vocabulary: &Vocabulary, typed: &str) -> Vec<Offer> {
    let typed = typed.to_lowercase();
    if typed.chars().count() < LEAST {
        return Vec::new();
    }
    let begins = |text: &str| text.to_lowercase().starts_with(&typed);
    let mut found: Vec<_> = vocabulary
        .occupations()
        .iter()
        .filter(|one| begins(&one.label) || one.alternatives.iter().any(begins))
        .collect();
    // What is called so comes before what is also called so, and short names before long ones.
    found.sort_by_key(|one| (!begins(&one.label), one.label.len()));
    let also = |one: &Occupation| one.alternatives.iter().take(2).collect::<Vec<_>>().join(", ");
    found.iter().take(MOST).map(|one| (one.label.clone(), also(one))).collect()
}

fn offers(vocabulary: &Vocabulary, typed: &str, people: bool) -> Vec<Offer> {
    if typed.chars().count() < LEAST {
        return Vec::new();
    }
    let offer = |label: &str, names: Vec<&str>| (label.to_owned(), names.join(", "));
    let mut found: Vec<Offer> = Vec::new();
    match vocabulary.meaning(typed) {
        Some(Meaning::Skill(skill)) => {
            found.push(offer(&skill.label, skill.alternatives.iter().take(2).collect()))
        }
        Some(Meaning::OneOf(skills)) => {
            found.extend(
                skills.iter().map(|skill| offer(&skill.label, skill.alternatives.iter().take(2).collect())),
            );
        }
        Some(Meaning::Occupation(one)) if people => {
            found.push(offer(&one.label, one.alternatives.iter().take(2).collect()))
        }
        Some(Meaning::Occupations(some)) if people => {
            found.extend(some.iter().map(|one| offer(&one.label, one.alternatives.iter().take(2).collect())));
        }
        _ => {}
    }
    if people {
        found.extend(jobs(vocabulary, typed).into_iter().take(JOBS_MOST));
    }
    let begun = vocabulary.beginning_with(typed).into_iter();
    found.extend(
        begun.take(2 * MOST).map(|skill| offer(&skill.label, skill.alternatives.iter().take(2).collect())),
    );
    let mut seen = std::collections::BTreeSet::new();
    found.retain(|(name, _)| seen.insert(name.clone()));
    found.truncate(MOST);
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_typed_brings_up_names_that_begin_so() {
        let vocabulary = Vocabulary::standard();
        let names = |typed, people| -> Vec<String> {
            offers(&vocabulary, typed, people).into_iter().map(|(name, _)| name).collect()
        };
        assert!(
            names("wound", false).iter().any(|name| name.contains("wound")),
            "{:?}",
            names("wound", false)
        );
        assert!(names("nurse", true).iter().any(|name| name.contains("nurse")), "{:?}", names("nurse", true));
        assert!(names("w", true).is_empty() && names("zzzzqq", true).is_empty());
        assert!(names("electrici", true).contains(&"electrician".to_owned()));
        assert!(names("cscs", true).contains(&"CSCS card".to_owned()));
        assert!(names("co", true).len() <= MOST);
        let found = jobs(&vocabulary, "Nurse");
        assert!(found.iter().any(|(name, _)| name.contains("nurse")) && found.len() <= MOST, "{found:?}");
        assert!(jobs(&vocabulary, "n").is_empty());
    }
}
