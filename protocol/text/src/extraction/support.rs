//! The check on the linker's candidates: a clause must contain the distinctive words of a skill's label.
//!
//! The linker always returns its nearest skills, so `helped residents to wash` yields `wash costumes`.

use std::{collections::BTreeSet, sync::LazyLock};

use super::{
    names::unqualified,
    patterns::{PREPOSITIONS, span},
    words::{self, Word},
};
use crate::{
    asset,
    linking::Hash,
    vocabulary::{Kind, Skill, Vocabulary},
};

/// Words of labels that do not tell skills apart.
const GENERAL: &str = "and or of about out up ict perform conduct carry execute apply use utilise provide ensure undertake implement technique principle method methodology activity type practice duty";

/// Verbs that stand for each other.
const SYNONYMS: [&str; 8] = [
    "create develop build write prepare produce design draft establish define make compile",
    "manage oversee lead supervise coordinate administer direct handle organise run",
    "analyse analysis evaluate assess review examine interpret",
    "inspect check test verify monitor track",
    "maintain maintenance repair service fix keep",
    "liaise communicate collaborate cooperate",
    "install fit mount",
    "assist help support",
];

/// Skills whose labels occur in ordinary sentences with another meaning than ESCO's.
const FALSE_FRIENDS: [&str; 27] = [
    "hybrid model",
    "application process",
    "attend meetings",
    "manage security clearance",
    "manage feedback",
    "provide technical expertise",
    "assist at check-in",
    "business ICT systems",
    "design drawings",
    "manage accounts",
    "own management skills",
    "assist community",
    "basic chemicals",
    "build networks",
    "follow work schedule",
    "manage processes",
    "manage work",
    "meet commitments",
    "personal development",
    "study topics",
    "support managers",
    "negotiate with stakeholders",
    "control production",
    "manage tests",
    "create model",
    "provide information",
    "business processes",
];

/// Other words that may stand between those of a label.
const SLACK_WORDS: usize = 2;

pub(super) fn is_false_friend(skill: &Skill) -> bool {
    FALSE_FRIENDS.contains(&skill.label.as_str())
}

/// Whether labels of skills start with this word.
pub(super) fn is_verb(word: &Word<'_>) -> bool {
    static VERBS: LazyLock<Vec<u64>> = LazyLock::new(|| asset::precomputed("verbs").unwrap_or_else(verbs));
    word.forms.iter().any(|form| VERBS.binary_search(&Hash::of(form).0).is_ok())
}

/// The hashes of those words' keys, sorted.
fn verbs() -> Vec<u64> {
    let vocabulary = Vocabulary::standard();
    let labels = vocabulary.skills().iter().filter(|skill| skill.kind == Kind::Skill);
    let verbs: BTreeSet<&str> = labels.filter_map(|skill| skill.label.split(' ').next()).collect();
    let mut hashes: Vec<u64> = verbs.into_iter().map(|verb| Hash::of(&words::key(verb)).0).collect();
    hashes.sort_unstable();
    hashes
}

/// The positions of the words that support a skill, if all its distinctive words stand close together.
pub(super) fn of_label(skill: &Skill, words: &[Word<'_>]) -> Option<Vec<usize>> {
    of_name(unqualified(&skill.label), skill.kind, words, SLACK_WORDS)
}

/// The same by an alternative label, word for word, if the clause also has the nouns of the preferred one.
pub(super) fn of_synonym(skill: &Skill, words: &[Word<'_>]) -> Option<Vec<usize>> {
    if !has_nouns(skill, &words.iter().flat_map(|word| word.forms.clone()).collect()) {
        return None;
    }
    skill
        .alternatives
        .iter()
        .find_map(|name| of_name(name, skill.kind, words, 0).filter(|found| found.len() > 1))
}

/// The words of a label in any order and form, within a few words: enough for a skill of the document's occupation.
pub(super) fn of_scattered(skill: &Skill, words: &[Word<'_>]) -> Option<Vec<usize>> {
    let label = words::split(unqualified(&skill.label));
    let position = |(n, own): (usize, &Word<'_>)| {
        let synonyms = SYNONYMS.iter().find(|verbs| n == 0 && skill.kind == Kind::Skill && own.is_in(verbs));
        let is_same =
            |word: &Word<'_>| word.forms.contains(&own.key) || own.key.strip_suffix('s') == Some(&word.key);
        words
            .iter()
            .position(is_same)
            .or_else(|| words.iter().position(|word| synonyms.is_some_and(|verbs| word.is_form_of(verbs))))
    };
    let found: BTreeSet<usize> = label
        .iter()
        .enumerate()
        .filter(|(_, word)| is_distinctive(word))
        .map(position)
        .collect::<Option<_>>()?;
    let found = Vec::from_iter(found);
    let is_enough = found.len() > 1 || (found.len() == 1 && skill.kind == Kind::Knowledge);
    (is_enough && span(&found).len() <= label.len() + 2 * SLACK_WORDS).then_some(found)
}

/// All words of a short list item, if the label has every one of them: `Sterilization` for `sterilization techniques`.
pub(super) fn of_item(skill: &Skill, words: &[Word<'_>]) -> Option<Vec<usize>> {
    let label = words::split(&skill.label);
    let is_in_label =
        |word: &Word<'_>| label.iter().any(|own| own.forms.iter().any(|form| word.forms.contains(form)));
    let is_most = label.iter().filter(|word| is_distinctive(word)).count() <= words.len() + 1;
    (is_most && words.iter().all(is_in_label)).then(|| (0..words.len()).collect())
}

/// Whether some base forms include every distinctive word of a label, its verb aside.
pub(super) fn has_nouns(skill: &Skill, forms: &BTreeSet<String>) -> bool {
    let label = words::split(unqualified(&skill.label));
    let mut nouns =
        label.iter().skip(usize::from(skill.kind == Kind::Skill)).filter(|word| is_distinctive(word));
    nouns.all(|word| word.forms.iter().any(|form| forms.contains(form)))
}

pub(super) fn is_distinctive(word: &Word<'_>) -> bool {
    !word.is_form_of(GENERAL) && !word.is_in(PREPOSITIONS)
}

fn of_name(name: &str, kind: Kind, words: &[Word<'_>], slack: usize) -> Option<Vec<usize>> {
    let name = words::split(name);
    let needed: Vec<(usize, &Word<'_>)> =
        name.iter().enumerate().filter(|(_, word)| is_distinctive(word)).collect();
    let is_verb = |n: usize| n == 0 && kind == Kind::Skill;
    let places = |(n, own): &(usize, &Word<'_>)| -> Vec<usize> {
        let synonyms = SYNONYMS.iter().find(|verbs| is_verb(*n) && own.is_in(verbs));
        let fits = |word: &Word<'_>| {
            word.forms.contains(&own.key)
                || (own.key.ends_with('s')
                    && own
                        .forms
                        .iter()
                        .take(4)
                        .any(|form| *form == word.key && form.len() + 3 > own.key.len()))
                || synonyms.is_some_and(|verbs| word.is_form_of(verbs))
        };
        (0..words.len()).filter(|at| fits(&words[*at])).collect()
    };
    let places: Vec<Vec<usize>> = needed.iter().map(places).collect();
    places.last()?.iter().find_map(|anchor| {
        let nearest = places.iter().map(|all| all.iter().copied().min_by_key(|at| at.abs_diff(*anchor)));
        let mut found: Vec<usize> = nearest.collect::<Option<_>>()?;
        let holds = |(own, at): (&[(usize, &Word<'_>)], &[usize])| {
            let between = words.get(at[0] + 1..at[1]).unwrap_or_default();
            match (is_verb(own[0].0), own[0].0 + 1 == own[1].0) {
                // `budget management` for `manage budgets`.
                (true, _) if at[0] > at[1] => {
                    at[0] == anchor + 1 && !words[at[0]].follows_break && !words[at[0]].key.ends_with("ed")
                }
                // A `management team` manages no team.
                (true, true)
                    if !own[0].1.key.ends_with("ment")
                        && ["ment", "tion"].iter().any(|ending| words[at[0]].key.ends_with(ending)) =>
                {
                    between.first().is_some_and(|word| word.is_in("of"))
                }
                (true, true) => {
                    !words[at[1]].follows_break
                        && !between.iter().any(|word| word.is_in(PREPOSITIONS) || word.is_in("and of"))
                        && words.get(at[0] + 1).is_none_or(|next| !next.follows_break)
                }
                // A compound keeps its order: `test equipment` is no `equipment test`.
                (false, true) => at[1] == at[0] + 1 && !words[at[1]].follows_break,
                (_, false) => true,
            }
        };
        let is_ordered = needed.windows(2).zip(found.windows(2)).all(holds);
        found.sort_unstable();
        found.dedup();
        // `manage the sales database` does not manage sales.
        let next = words.get(span(&found).end).filter(|next| !next.follows_break && is_distinctive(next));
        let is_modifier = found.len() == 2
            && is_verb(needed[0].0)
            && next.is_some_and(|next| !next.key.ends_with("ly") && !next.key.ends_with("ing"));
        (is_ordered
            && !is_modifier
            && found.len() == needed.len()
            && span(&found).len() <= name.len() + slack)
            .then_some(found)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_precomputed_verbs_are_those_of_the_labels() {
        asset::assert_precomputed("verbs", &verbs());
    }
}
