//! Twelve professions, each with a curriculum and a job text: the skills that these name are understood, and the job text
//! finds the person of its own profession before the others.
//!
//! Everyday names were added to the taxonomy after these texts had been read once: this shows that what was understood stays
//! understood, not how other texts fare.
//!
//! In `professions/` a line that begins with `>` names a skill of the line above it, by the labels that are right.

use std::{collections::BTreeSet, fs, path::Path, sync::LazyLock};

use knackmesh_protocol::{
    consent::{Consent, Present},
    credential::TrustList,
    id::NodeId,
    key::SecretKey,
    limits::{CLAIMS_MAX, LEASE_DEFAULT_MS},
    linking::{self, Confidence, Linker},
    query, ranking,
    signed::Signed,
    skill::{Level, SkillId},
    summary::{Content, Reach, Summary, Terms},
    time::Timestamp,
    vocabulary::Vocabulary,
};

const PROFESSIONS: [&str; 12] = [
    "nurse",
    "electrician",
    "teacher",
    "accountant",
    "welder",
    "cook",
    "carer",
    "project-manager",
    "truck-driver",
    "lawyer",
    "data-scientist",
    "machine-learning-engineer",
];

static VOCABULARY: LazyLock<Vocabulary> = LazyLock::new(Vocabulary::standard);

/// A text, and for each skill that it names the labels that are right.
struct Case {
    text: String,
    named: Vec<Vec<String>>,
}

fn case(name: &str) -> Case {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("professions").join(name);
    let file = fs::read_to_string(path).unwrap();
    let (named, text): (Vec<&str>, Vec<&str>) = file.lines().partition(|line| line.starts_with("> "));
    let labels = |line: &str| line[2..].split(" | ").map(str::to_owned).collect();
    Case { text: text.join("\n"), named: named.into_iter().map(labels).collect() }
}

/// The skills that are offered for a text, the likeliest first.
fn offered(text: &str, linker: &mut Linker) -> Vec<SkillId> {
    let named = linking::named(text, &VOCABULARY).into_iter().map(|suggestion| suggestion.skill);
    let found = linking::read(linker, text, 5, 100);
    let likely =
        found.into_iter().filter(|linked| linked.confidence > Confidence::Low).map(|linked| linked.skill);
    named.chain(likely).collect()
}

#[test]
fn nine_of_ten_skills_that_a_text_names_are_understood() {
    let mut linker = Linker::new();
    let (mut all, mut missed) = (0, Vec::new());
    for name in PROFESSIONS {
        for kind in ["cv", "job"] {
            let case = case(&format!("{name}.{kind}.txt"));
            let offered = offered(&case.text, &mut linker);
            let labels: BTreeSet<&str> = offered.iter().map(|skill| VOCABULARY.label(skill)).collect();
            all += case.named.len();
            let lacking =
                case.named.iter().filter(|right| !right.iter().any(|label| labels.contains(label.as_str())));
            missed.extend(lacking.map(|right| format!("{name}.{kind}: {}", right.join(" | "))));
        }
    }
    assert!(missed.len() * 10 <= all, "{} of {all} missed:\n{}", missed.len(), missed.join("\n"));
}

#[test]
fn a_job_text_finds_the_person_of_its_profession_first() {
    let now: Timestamp = "2026-11-23T17:00:00Z".parse().unwrap();
    let mut linker = Linker::new();
    let mut people = Vec::new();
    for (seed, name) in (1..).zip(PROFESSIONS) {
        let skills = offered(&case(&format!("{name}.cv.txt")).text, &mut linker);
        people.push(person(seed, &skills[..skills.len().min(CLAIMS_MAX)], now));
    }
    for (at, name) in PROFESSIONS.iter().enumerate() {
        let asked = offered(&case(&format!("{name}.job.txt")).text, &mut linker);
        let query = query::parse(&query::role(&asked).unwrap(), &VOCABULARY, now).unwrap().query;
        let score = |summary: &Summary| {
            let stated = ranking::stated(summary, &TrustList::default());
            ranking::score(&query, summary, &stated, &VOCABULARY, now).points
        };
        let scores: Vec<i64> = people.iter().map(score).collect();
        let best = scores.iter().enumerate().max_by_key(|(_, points)| **points).unwrap().0;
        assert_eq!(PROFESSIONS[best], *name, "{scores:?}");
        assert!(scores.iter().filter(|points| **points == scores[at]).count() == 1, "{name}: {scores:?}");
    }
}

/// Somebody who claims skills at level 3.
fn person(seed: u8, skills: &[SkillId], now: Timestamp) -> Summary {
    let key = SecretKey::from_seed([seed; 32]);
    let level = Level::try_from(3).unwrap();
    let bare: Vec<(SkillId, Level)> = skills.iter().map(|skill| (skill.clone(), level)).collect();
    let (content, _) = Content::draft(&[], &bare, Terms::default(), &VOCABULARY, &key).unwrap();
    let consent = Consent::give(key.public(), content, Present::Ask, now, LEASE_DEFAULT_MS).unwrap();
    let node = NodeId::from_bytes(vec![0; 34]).unwrap();
    Summary::new(&Signed::sign(consent, &key), 1, Reach::Direct(node), now).unwrap()
}

#[test]
fn a_browser_reads_everyday_titles_as_a_computer_does() {
    use knackmesh_protocol::titles;
    let common = "nurse, line cook, electrician, baker, staff nurse, software developer, truck driver, \
        accountant, plumber, waiter, cleaner, welder, midwife, Elektriker, Koch";
    for title in common.split(", ") {
        let [light, full] = [titles::look_up(title), titles::read(title, None)];
        assert_eq!(
            (&light.occupations[0].0, light.overlap),
            (&full.occupations[0].0, full.overlap),
            "{title}"
        );
    }
}
