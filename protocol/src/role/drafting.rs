//! A role from a job's text, or from an occupation: a draft, for whoever hires to strike out and add.
//!
//! The text is read by [`extraction`](crate::extraction); this module turns its proposals into needs.

use std::collections::BTreeSet;

use crate::{
    extraction::{Extraction, Genre, Importance, Proposal, extract},
    growth::Need,
    limits::{NEED_SKILLS_MAX, ROLE_NEEDS_MAX},
    linking::Linker,
    skill::{Level, SkillId, Tier},
    stems::stems,
    titles,
    vocabulary::{Occupation, Relation, Skill, Vocabulary, licence},
};

/// The level of a skill for which an advert states none.
const USUAL_LEVEL: u8 = 3;
/// A role must require something. Where an advert has no occupation and no requirement, so many duties stand in.
const REQUIRED_MAX: usize = 5;
/// Words are compared by so many letters, which makes `nurse` and `nursing` one.
const PREFIX_LETTERS: usize = 4;
/// Without a job title, an occupation is guessed only from a text with this many skills.
const GUESS_SKILLS_MIN: usize = 5;
/// Another reading of the title is accepted too if it has this percentage of the best one's weight.
const READING_PERCENT: u32 = 70;

/// Licences without which their occupation cannot be practised in nearly any country, each with its national equivalents.
const REGULATED: [&str; 14] = [
    "rn",
    "midwife",
    "medical-licence",
    "pharmacist",
    "dentist",
    "physiotherapist",
    "veterinarian",
    "paramedic",
    "hgv cdl az heavy-rigid",
    "pcv cdl",
    "atpl",
    "cpl",
    "train-driver",
    "bar-admission solicitor",
];

/// Words of a title by which people are left out for what they are.
const EXCLUDING: [&str; 14] = [
    "young",
    "male",
    "female",
    "man",
    "woman",
    "men",
    "women",
    "girl",
    "boy",
    "native",
    "christian",
    "muslim",
    "married",
    "unmarried",
];

/// A role as far as it was found.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Draft {
    /// What the job seems to be called.
    pub title: String,
    /// What it must have.
    pub must: Vec<Drafted>,
    /// What is welcome.
    pub nice: Vec<Drafted>,
}

/// A need and why it is there.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Drafted {
    /// The need.
    pub need: Need,
    /// The line that it was read from, or the occupation.
    pub because: String,
}

/// What an advert asks for and its draft does not.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Omissions {
    /// Requirement lines in which no skill was recognised.
    pub unread: Vec<String>,
    /// Skills past the limits of a role.
    pub past_limit: Vec<SkillId>,
    /// Whether the text was too long to be read to its end.
    pub is_cut: bool,
}

/// A word of a title that leaves people out for what they are.
pub fn excluding(title: &str) -> Option<&'static str> {
    let title = format!(" {} ", title.to_lowercase().replace(|c: char| !c.is_alphanumeric(), " "));
    EXCLUDING.into_iter().find(|word| title.contains(&format!(" {word} ")))
}

impl Draft {
    /// Reads a job's text.
    pub fn from_text(text: &str, linker: &mut Linker, vocabulary: &Vocabulary) -> Draft {
        Draft::with_omissions(text, linker, vocabulary).0
    }

    /// Reads a job's text into a draft to strike out from, and reports what it leaves out: every duty is required, a skill
    /// without a level needs level 3, and without a job title the occupation is guessed.
    pub fn with_omissions(text: &str, linker: &mut Linker, vocabulary: &Vocabulary) -> (Draft, Omissions) {
        Draft::of(&extract(text, Genre::Advert, linker, vocabulary), true, vocabulary)
    }

    /// What an advert itself asks for: its requirements at the levels that it states. Its duties are welcome.
    #[doc(hidden)]
    pub fn of_advert(found: &Extraction, vocabulary: &Vocabulary) -> (Draft, Omissions) {
        Draft::of(found, false, vocabulary)
    }

    fn of(found: &Extraction, is_broad: bool, vocabulary: &Vocabulary) -> (Draft, Omissions) {
        let mut omissions =
            Omissions { unread: found.unread.clone(), past_limit: Vec::new(), is_cut: found.is_cut };
        let can_guess = is_broad && found.skills.len() >= GUESS_SKILLS_MIN;
        let because = match titles::is_title(&found.title) {
            true if found.is_title_doubtful => {
                omissions.unread.insert(0, found.title.clone());
                None
            }
            true => Some(found.title.as_str()),
            false => can_guess.then_some("guessed from the whole text"),
        };
        let must = Vec::from_iter(
            because.and_then(|because| occupation_need(&found.occupations, because, vocabulary)),
        );
        let (occupations, mut draft) =
            (must.len(), Draft { title: found.title.clone(), must, nice: Vec::new() });
        let asked = asked(found, vocabulary);
        let requires_nothing =
            occupations == 0 && asked.iter().all(|one| one.importance != Importance::Required);
        for Proposal { skill, mut alternatives, level, importance, sentence, .. } in asked {
            // One need of a role is kept for its occupation.
            let most = match importance {
                Importance::Required => ROLE_NEEDS_MAX - 1,
                _ if requires_nothing => REQUIRED_MAX,
                _ => 0,
            };
            let is_must =
                importance != Importance::Preferred && (is_broad || draft.must.len() < occupations + most);
            let list = if is_must { &mut draft.must } else { &mut draft.nice };
            if list.len() == ROLE_NEEDS_MAX {
                omissions.past_limit.extend([skill].into_iter().chain(alternatives));
                continue;
            }
            omissions.past_limit.extend(alternatives.drain(alternatives.len().min(NEED_SKILLS_MAX - 1)..));
            let level = level.map(Level::get).or(is_broad.then_some(USUAL_LEVEL));
            let level = level.filter(|_| !licence::is_exact(&skill)).unwrap_or(1);
            list.extend(drafted(skill, alternatives, level, &sentence));
        }
        (draft, omissions)
    }

    /// The occupation and the skills that it needs, without one all of whose words another one has, heaviest first; those that are of
    /// use in it are welcome.
    pub fn from_occupation(occupation: &Occupation, vocabulary: &Vocabulary) -> Draft {
        let because = format!("ESCO: {}", occupation.label);
        let heaviest = |skills: Vec<&Skill>, level: u8| {
            let words: Vec<BTreeSet<String>> =
                skills.iter().map(|skill| stems(&skill.label).into_iter().collect()).collect();
            let is_said = |at: usize| {
                let is_in = |other: usize| words[at].is_subset(&words[other]);
                // Of two with the same words the first stays.
                (0..words.len()).any(|o| o != at && is_in(o) && (words[at].len() < words[o].len() || o < at))
            };
            let mut kept: Vec<&Skill> =
                skills.iter().enumerate().filter(|(at, _)| !is_said(*at)).map(|(_, skill)| *skill).collect();
            kept.sort_by(|a, b| (b.idf, &a.id).cmp(&(a.idf, &b.id)));
            kept.truncate(ROLE_NEEDS_MAX);
            kept.into_iter()
                .filter_map(|skill| drafted(skill.id.clone(), Vec::new(), level, &because))
                .collect::<Vec<_>>()
        };
        let itself = drafted(occupation.id.clone(), Vec::new(), 1, &because);
        let essential = heaviest(vocabulary.essential(occupation).collect(), USUAL_LEVEL);
        let licence = licence_need(occupation);
        Draft {
            title: occupation.label.clone(),
            must: itself.into_iter().chain(licence).chain(essential).take(ROLE_NEEDS_MAX).collect(),
            nice: heaviest(vocabulary.optional(occupation).collect(), 2),
        }
    }
}

/// The skills without duplicates: licences, then stated requirements, then duties. A duty that restates the occupation is last.
fn asked(found: &Extraction, vocabulary: &Vocabulary) -> Vec<Proposal> {
    let prefixes = |id: &SkillId| -> Vec<String> {
        let words = vocabulary.label(id).split_whitespace();
        words.map(|word| word.to_lowercase().chars().take(PREFIX_LETTERS).collect()).collect()
    };
    let object = |id: &SkillId| Vec::from_iter(prefixes(id).into_iter().skip(1));
    let stands_in =
        |a: &SkillId, b: &SkillId| vocabulary.counts_for(a, b).is_some_and(Relation::is_substitute);
    let is_task = |id: &SkillId| vocabulary.label(id).starts_with(char::is_lowercase) && object(id).len() > 1;
    // Tasks that differ only in their verb are one: `plan nursing care`, `implement nursing care`.
    let is_same = |a: &SkillId, b: &SkillId| {
        a == b || (stands_in(a, b) && stands_in(b, a)) || (is_task(a) && is_task(b) && object(a) == object(b))
    };
    let mut asked: Vec<Proposal> = Vec::new();
    for one in &found.skills {
        match asked
            .iter_mut()
            .find(|known| known.alternatives.contains(&one.skill) || is_same(&known.skill, &one.skill))
        {
            Some(known) => {
                known.importance = known.importance.min(one.importance);
                known.alternatives.extend([&one.skill].into_iter().chain(&one.alternatives).cloned());
            }
            None => asked.push(one.clone()),
        }
    }
    let job = found.occupations.first().map(|one| prefixes(&one.skill)).unwrap_or_default();
    asked.sort_by_cached_key(|one| {
        let object = object(&one.skill);
        let restates = !object.is_empty() && object.iter().all(|word| job.contains(word));
        (one.importance == Importance::Preferred, !licence::is_exact(&one.skill), one.importance, restates)
    });
    asked
}

/// One need for all likely readings of the title, which come best first.
fn occupation_need(readings: &[Proposal], because: &str, vocabulary: &Vocabulary) -> Option<Drafted> {
    let (best, others) = readings.split_first()?;
    let likely = others.iter().filter(|other| 100 * other.weight >= READING_PERCENT * best.weight);
    let likely = likely.filter(|other| is_same_work(&best.skill, &other.skill, vocabulary));
    let others = likely.take(NEED_SKILLS_MAX - 1).map(|other| other.skill.clone()).collect();
    drafted(best.skill.clone(), others, 1, because)
}

/// Whether one occupation stands in for the other, or `b` needs most of the essential skills of `a`.
fn is_same_work(a: &SkillId, b: &SkillId, vocabulary: &Vocabulary) -> bool {
    let stands_in = |a, b| vocabulary.counts_for(a, b).is_some_and(Relation::is_substitute);
    let [own, other] = [a, b].map(|id| {
        let skills = vocabulary.occupation(id).into_iter().flat_map(|one| vocabulary.essential(one));
        skills.map(|skill| &skill.id).collect::<BTreeSet<_>>()
    });
    stands_in(a, b) || stands_in(b, a) || 2 * own.intersection(&other).count() > own.len()
}

/// The licence to practise a regulated occupation.
fn licence_need(occupation: &Occupation) -> Option<Drafted> {
    REGULATED.iter().find_map(|equivalents| {
        let mut ids = equivalents.split(' ').map(licence::uri);
        let first = licence::get(&ids.next()?).filter(|first| first.occupations.contains(&occupation.id))?;
        drafted(first.id.clone(), ids.collect(), 1, "a regulated occupation")
    })
}

fn drafted(skill: SkillId, others: Vec<SkillId>, level: u8, because: &str) -> Option<Drafted> {
    let need = Need::new(skill, others, Level::try_from(level).ok()?, Tier::Claimed).ok()?;
    Some(Drafted { need, because: because.to_owned() })
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    const JOB: &str = "\
Ward manager

You will:
- supervise nursing staff and plan shifts of employees
- very good knowledge of infection control
Nice to have:
- recruit employees
We offer
- free surgery courses and a pension";

    fn labels<'a>(list: &'a [Drafted], vocabulary: &'a Vocabulary) -> Vec<(&'a str, u8)> {
        list.iter().map(|one| (vocabulary.label(one.need.skill()), one.need.level().get())).collect()
    }

    #[test]
    fn a_text_says_what_must_be_and_how_well() {
        let vocabulary = Vocabulary::standard();
        let draft = Draft::from_text(JOB, &mut Linker::new(), &vocabulary);
        assert_eq!(draft.title, "Ward manager");
        let (must, nice) = (labels(&draft.must, &vocabulary), labels(&draft.nice, &vocabulary));
        assert!(must.contains(&("supervise nursing staff", 3)), "{must:?}");
        assert!(must.contains(&("infection control", 4)), "{must:?}");
        assert!(!must.iter().any(|(label, _)| *label == "follow clinical guidelines"), "{must:?}");
        assert_eq!(nice, [("recruit employees", 3)]);
        assert!(!must.iter().chain(&nice).any(|(label, _)| label.contains("surgery")), "{must:?} {nice:?}");
    }

    #[test]
    fn an_occupation_says_it_too_and_each_draft_is_a_role() {
        let vocabulary = Vocabulary::standard();
        for occupation in vocabulary.occupations() {
            let draft = Draft::from_occupation(occupation, &vocabulary);
            assert!(draft.must.len() <= ROLE_NEEDS_MAX && draft.nice.len() <= ROLE_NEEDS_MAX);
        }
        let welder = vocabulary.occupations().iter().find(|o| o.label == "welder").unwrap();
        assert!(Draft::from_occupation(welder, &vocabulary).must.len() > 3);
    }

    #[test]
    fn titles_that_leave_people_out_are_told() {
        assert_eq!(excluding("Young, dynamic salesman"), Some("young"));
        assert_eq!(excluding("Salesman or saleswoman"), None);
        assert_eq!(excluding("Ward manager"), None);
    }
}
