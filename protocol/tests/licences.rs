//! Licences and named credentials: the table, names, running text and queries.

use knackmesh_protocol::{
    query,
    skill::SkillId,
    time::Timestamp,
    vocabulary::{Meaning, Vocabulary, licence},
};
use proptest::{prelude::*, test_runner::RngSeed};

fn short(id: &SkillId) -> &str {
    id.as_str().rsplit(':').next().unwrap()
}

fn id(short: &str) -> SkillId {
    format!("urn:knackmesh:licence:{short}").parse().unwrap()
}

fn rows(table: &str) -> impl Iterator<Item = Vec<&str>> {
    table.lines().filter(|line| !line.starts_with('#')).map(|line| line.split('\t').chain([""; 4]).collect())
}

#[test]
fn every_name_and_reference_in_the_table_resolves() {
    let mut faults = Vec::new();
    for row in rows(include_str!("../assets/licences.tsv")) {
        let list = |column: usize| row[column].split_terminator('|');
        let licence = licence::get(&id(row[0])).unwrap();
        if (licence.occupations.len(), licence.skills.len()) != (list(5).count(), list(6).count()) {
            faults.push(format!("{}: unknown occupation or skill", row[0]));
        }
        for name in list(4).chain([row[3]]) {
            let name = name.strip_prefix('*').map_or(name.replace('?', ""), |name| format!("{name} licence"));
            if licence::named(&name.to_lowercase()) != Some(licence) {
                faults.push(format!("{}: {name}", row[0]));
            }
        }
        for included in list(7) {
            let accepted = licence::accepted_for(&licence::get(&id(included)).unwrap().id);
            assert!(licence::accepted_for(&licence.id).iter().all(|id| accepted.contains(id)), "{included}");
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
    assert!(licence::all().windows(2).all(|pair| pair[0].id < pair[1].id));
}

#[test]
fn running_text_is_read_in_context() {
    let mut faults = Vec::new();
    for row in rows(include_str!("licences.tsv")) {
        let found: Vec<&str> =
            licence::find_in(row[0]).iter().map(|(licence, _)| short(&licence.id)).collect();
        if found.join(" ") != row[1] {
            faults.push(format!("{}: {found:?}", row[0]));
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn skills_and_job_titles_keep_their_names() {
    let vocabulary = Vocabulary::standard();
    let label = |name| match vocabulary.meaning(name) {
        Some(Meaning::Skill(skill)) => skill.label.as_str(),
        Some(Meaning::Occupation(occupation)) => occupation.label.as_str(),
        other => panic!("{name}: {other:?}"),
    };
    assert_eq!(label("RN"), "Registered Nurse licence (RN)");
    assert_eq!(label("registered nurse"), "nurse responsible for general care");
    assert_eq!(label("forklift"), "operate forklift");
    assert_eq!(label("forklift license"), "Forklift licence");
    assert_eq!(label("CPR"), "resuscitation");
    assert_eq!(label("pmp"), "Project Management Professional (PMP)");
    assert_eq!(Vocabulary::sample().meaning("RN"), None);
}

#[test]
fn a_credential_is_identified_by_its_whole_name() {
    let of = |name: &str| licence::credential_id(name).unwrap();
    assert_eq!(of(" Senior  project-LEAD ").as_str(), "urn:knackmesh:credential:senior-project-lead");
    assert_eq!(of("Project Management Professional (PMP)®"), id("pmp"));
    assert_eq!(short(&of("PMP Exam Preparation")), "pmp-exam-preparation");
    assert_ne!(of("C# Developer"), of("C++ Developer"));
    assert_ne!(of(&"看".repeat(40)), of(&"看".repeat(41)));
    assert_eq!(licence::credential_name(&of("看護師 c#")).unwrap(), "看護師 C#");
    assert_eq!(licence::credential_id(" - "), None);
}

#[test]
fn queries_require_credentials_but_never_by_a_typo() {
    let vocabulary = Vocabulary::standard();
    let required = |text: &str| -> Vec<SkillId> {
        let query = query::parse(text, &vocabulary, Timestamp::EPOCH).unwrap().query;
        query.skills().into_iter().filter(|id| licence::is_exact(id)).cloned().collect()
    };
    let common = "RN|LPN|CNA|BLS|ACLS|CPR|CDL|driving licence|HGV licence|forklift licence|CPA|ACCA|CFA|PMP|\
        PRINCE2|Six Sigma Green Belt|NVQ|CSCS card|OSHA 30|NEBOSH|ServSafe|CISSP|CCNA|AWS Certified Solutions Architect|\
        SHRM-CP|QTS|TEFL|SIA licence|Gas Safe|Series 7";
    for name in common.split('|') {
        let id = &licence::named(name).unwrap().id;
        assert!(required(name).contains(id) && required(&format!("{name:?}")).contains(id), "{name}");
    }
    for name in ["Cloud Security Certification", "Senior Project Lead"] {
        // Without an issuer, a name that is also a job title finds people in that work too.
        assert!(required(&format!("{name:?}")).contains(&licence::credential_id(name).unwrap()));
        for text in [format!("{name:?} issuer:did:web:college.example"), format!("credential:{name:?}")] {
            assert_eq!(required(&text), [licence::credential_id(name).unwrap()], "{text}");
        }
    }
    assert_eq!(required("CDL-A"), [id("cdl-a")]);
    for text in ["\"Machine Lerning\"", "\"Project Management\"", "forklift"] {
        assert_eq!(required(text), [], "{text}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn any_text_gives_valid_ranges_and_ids(text in "(RN|ALS|CDL|care|forklift|certified|a|of| | |[,.+&'%]|\\PC){0,24}") {
        for (_, bytes) in licence::find_in(&text) {
            prop_assert!(text.get(bytes).is_some_and(|mention| !mention.is_empty()));
        }
        if let Some(id) = licence::credential_id(&text) {
            prop_assert!(licence::is_exact(&id.as_str().parse().unwrap()));
        }
    }
}
