//! From a CV and an advert to a percentage, as `import --claim-all` and `gap` compute it. `NAME.cv.txt` is of somebody who
//! already does the job in `NAME.job.txt`.

use std::{collections::BTreeMap, fs, path::Path};

use knackmesh_protocol::{
    extraction::{Genre, extract},
    growth::{Coverage, Holding, Need},
    limits::ROLE_NEEDS_MAX,
    linking::Linker,
    role::Draft,
    skill::Tier,
    vocabulary::{Vocabulary, licence},
};

use super::id;

fn samples(suffix: &str) -> BTreeMap<String, String> {
    let files = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("readiness")).unwrap();
    let read = |file: fs::DirEntry| {
        Some((
            file.file_name().to_str()?.strip_suffix(suffix)?.to_owned(),
            fs::read_to_string(file.path()).unwrap(),
        ))
    };
    files.map(Result::unwrap).filter_map(read).collect()
}

#[test]
fn people_are_ready_for_their_own_job_and_for_no_other() {
    let (vocabulary, mut linker) = (Vocabulary::standard(), Linker::new());
    let mut needs = |text: &str| -> Vec<Need> {
        let (draft, _) =
            Draft::of_advert(&extract(text, Genre::Advert, &mut linker, &vocabulary), &vocabulary);
        draft.must.into_iter().map(|one| one.need).collect()
    };
    let jobs: Vec<_> = samples(".job.txt").into_iter().map(|(name, text)| (name, needs(&text))).collect();
    assert!(jobs.len() >= 17);
    let mut wrong = Vec::new();
    for (person, text) in samples(".cv.txt") {
        let mut found = extract(&text, Genre::Cv, &mut linker, &vocabulary);
        // Each of them holds the licences that the CV mentions, and ticks them.
        found
            .skills
            .iter_mut()
            .filter(|one| licence::is_exact(&one.skill))
            .for_each(|one| one.is_guess = false);
        let claims = found.claims().into_iter();
        let holdings: Vec<_> =
            claims.map(|(skill, rating)| Holding::new(skill, rating, Tier::Claimed)).collect();
        let coverage = Coverage::new(&holdings, &vocabulary);
        for (job, must) in &jobs {
            let gap = coverage.readiness(must, |_| 0).gap;
            let is_qualified = person == *job || (person == "nurse" && job == "care");
            // That advert requires nothing but a driving licence, which the mechanic's CV does not state.
            // The two occupations are neighbours.
            let meets_requirements = person == "driver" && job == "mechanic";
            let expected = match (is_qualified, meets_requirements) {
                (true, _) => 50..=100,
                (_, true) => 62..=62,
                _ => 0..=35,
            };
            println!("{person} for {job}: {} %", gap.percent());
            if !expected.contains(&gap.percent()) {
                let held: Vec<_> = holdings.iter().map(|held| vocabulary.label(&held.skill)).collect();
                wrong.push(format!("{person} for {job}: {} % with {held:?}", gap.percent()));
                for line in &gap.0 {
                    let asked: Vec<_> = line.need.any_of().iter().map(|id| vocabulary.label(id)).collect();
                    wrong.push(format!("  {asked:?}: {} of {}", line.points, line.share));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_draft_has_alternatives_licences_and_sentences_and_reports_what_it_leaves_out() {
    let tools = "Docker, Kubernetes, Terraform, Ansible, Linux, PostgreSQL, MySQL, MongoDB, Redis, GraphQL, Django, Jira, \
        GitLab, Grafana, Splunk, Tableau, PyTorch, TensorFlow, Kotlin, Haskell, RabbitMQ";
    let text = format!(
        "Software developer\n\nRequirements\n- Python or Java\n- A valid driving licence\n- Fluent in zorbling quuxes\n\n\
         Responsibilities\n- Work with {tools}\n\nNice to have\n- Figma\n"
    );
    let (draft, omissions) = Draft::with_omissions(&text, &mut Linker::new(), &Vocabulary::standard());
    let [occupation, licence, either, ..] = draft.must.as_slice() else { panic!("{draft:?}") };
    assert_eq!(*occupation.need.skill(), id("software developer"));
    assert!(licence.need.is_licence() && licence.need.level().get() == 1);
    assert_eq!(either.need.any_of(), [id("Python"), id("Java")]);
    assert_eq!(either.because, "Python or Java");
    assert_eq!(*draft.nice[0].need.skill(), id("Figma"));
    assert_eq!(omissions.unread, ["Fluent in zorbling quuxes"]);
    assert_eq!(draft.must.len(), ROLE_NEEDS_MAX);
    for tool in tools.split(", ").map(id) {
        assert_ne!(
            draft.must.iter().any(|one| *one.need.skill() == tool),
            omissions.past_limit.contains(&tool),
            "{tool}"
        );
    }
}

#[test]
fn a_requirement_is_met_by_its_equivalents_only() {
    let (vocabulary, mut linker) = (Vocabulary::standard(), Linker::new());
    for (title, line, held, is_met) in [
        ("Electrician", "CSCS card", "ECS card", true),
        ("Electrician", "NVQ Level 3 in Electrical Installation", "NVQ 3 electrical", true),
        ("Electrician", "NVQ Level 3 in Electrical Installation", "NVQ level 3 in care", false),
        ("Bookkeeper", "Accounting software", "Xero", true),
        ("Electrician - Social Housing", "Rewires", "community social worker", false),
        ("Class 2 Driver", "Cat C licence", "taxi driver", false),
    ] {
        let draft = Draft::from_text(&format!("{title}\n\nRequirements\n- {line}"), &mut linker, &vocabulary);
        let holdings =
            [Holding::new(id(held), knackmesh_protocol::skill::Level::try_from(3).unwrap(), Tier::Claimed)];
        let coverage = Coverage::new(&holdings, &vocabulary);
        assert_eq!(
            draft.must.iter().any(|one| coverage.meeting(&one.need).is_some()),
            is_met,
            "{held}: {draft:?}"
        );
    }
}

#[test]
fn a_regulated_occupation_needs_its_licence() {
    let vocabulary = Vocabulary::standard();
    for (title, licence) in [
        ("registered nurse", Some("RN")),
        ("cargo vehicle driver", Some("HGV licence")),
        ("accountant", None),
    ] {
        let draft = Draft::from_occupation(vocabulary.occupation(&id(title)).unwrap(), &vocabulary);
        assert_eq!(
            draft.must.iter().find(|one| one.need.is_licence()).map(|one| one.need.skill().clone()),
            licence.map(id)
        );
    }
}
