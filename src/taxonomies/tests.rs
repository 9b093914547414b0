#![allow(clippy::unwrap_used)]

use knackmesh_protocol::vocabulary::Meaning;

use super::*;

fn now(minute: u64) -> Timestamp {
    Timestamp::from_unix_ms(1_790_000_000_000 + minute * 60_000)
}

fn home() -> (tempfile::TempDir, Home) {
    let dir = tempfile::tempdir().unwrap();
    let home = Home::find(Some(dir.path().join("home"))).unwrap();
    (dir, home)
}

fn written(dir: &Path, name: &str, bytes: &[u8]) -> PathBuf {
    let path = dir.join(name);
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(&path, bytes).unwrap();
    path
}

#[test]
fn a_pack_in_another_language_gives_known_skills_further_names() {
    let (dir, home) = home();
    let folder = dir.path().join("ESCO dataset - v1.2.0 - classification - de - csv");
    let learning = "http://data.europa.eu/esco/skill/3a2d5b45-56e4-4f5a-a55a-4a4a65afdc43";
    let text = format!(
        "\u{feff}conceptType,conceptUri,skillType,preferredLabel,altLabels\n\
         KnowledgeSkillCompetence,{learning},knowledge,Lernen aus Übungsdaten,\"Entwerfen\nSkizzieren\"\n"
    );
    written(&folder, "skills_de.csv", text.as_bytes());
    written(&folder, "dictionary_de.csv", b"filename,data header\nskills_de.csv,conceptUri\n");
    let (imported, changes) = import(&home, &folder, None, None, now(0)).unwrap();
    assert_eq!((imported.name.as_str(), imported.version.as_str(), changes), ("esco-de", "1.2.0", None));
    let vocabulary = vocabulary(&home);
    let Some(Meaning::Skill(skill)) = vocabulary.meaning("lernen AUS übungsdaten") else { panic!() };
    assert_eq!(skill.id.as_str(), learning);
    assert_ne!(vocabulary.digest(), Vocabulary::standard().digest());
}

#[test]
fn the_german_pack_is_read_from_its_archive_and_a_damaged_one_keeps_nothing() {
    let (dir, home) = home();
    let learning: SkillId =
        "http://data.europa.eu/esco/skill/3a2d5b45-56e4-4f5a-a55a-4a4a65afdc43".parse().unwrap();
    let text = format!("conceptUri,preferredLabel,altLabels\n{learning},Lernen aus Übungsdaten,Anlernen\n");
    let members = [
        ("pack/skills_de.csv", text.as_str()),
        ("__MACOSX/pack/._skills_de.csv", "\0"),
        ("pack/a.pdf", "%PDF"),
    ];
    let archive =
        crate::files::pack(&members.map(|(name, text)| (name.to_owned(), text.to_owned()))).unwrap();
    let name = "ESCO dataset - v1.2.0 - classification - de - csv.zip";
    let upload = |name: &str, bytes: &[u8]| german_pack::import(&home, name, bytes, now(0), &mut Vec::new());
    for length in (0..archive.len() - 22).step_by(7) {
        assert!(upload(name, &archive[..length]).is_err(), "{length}");
    }
    assert!(upload("skills_fr.csv", text.as_bytes()).is_err() && german_pack::changed(&home).is_none());

    assert_eq!(upload(name, &archive).unwrap().version, "1.2.0");
    let names = german_pack::names(&home);
    assert_eq!(
        (names.label(&learning), names.find("anlernen")),
        (Some("Lernen aus Übungsdaten"), Some(&learning))
    );
    let (imported, changes) =
        import(&home, &written(dir.path(), name, &archive), None, None, now(1)).unwrap();
    assert_eq!((imported.name.as_str(), changes), ("esco-de", Some(Changes::default())));
}

#[test]
fn versions_stand_side_by_side_and_say_what_changed() {
    let (dir, home) = home();
    let table = |rows: &str| format!("uri,skill\n{rows}");
    let path = written(
        dir.path(),
        "press.csv",
        table("urn:p:1,Offset press A\nurn:p:2,Offset press B\n").as_bytes(),
    );
    import(&home, &path, Some("Our Plant!"), Some("1"), now(0)).unwrap();
    fs::write(&path, table("urn:p:1,Offset press A1\nurn:p:3,Offset press C\n")).unwrap();
    let (newer, changes) = import(&home, &path, Some("our plant"), Some("2"), now(1)).unwrap();
    assert_eq!(newer.name, "our-plant");
    assert_eq!(changes, Some(Changes { new: 1, renamed: 1, gone: 1, replaced: 0 }));
    let versions: Vec<String> = all(&home).into_iter().map(|known| known.version).collect();
    assert_eq!(versions, ["2", "1"]);
    let vocabulary = vocabulary(&home);
    for (name, id) in
        [("offset press a1", "urn:p:1"), ("offset press a", "urn:p:1"), ("offset press b", "urn:p:2")]
    {
        let Some(Meaning::Skill(skill)) = vocabulary.meaning(name) else { panic!("{name}") };
        assert_eq!(skill.id.as_str(), id);
    }
    assert_eq!(vocabulary.label(&"urn:p:1".parse().unwrap()), "Offset press A1");
    assert_eq!((remove(&home, "our-plant").unwrap(), all(&home).len()), (2, 0));
}

#[test]
fn a_skill_of_the_same_name_is_the_same_skill() {
    let (dir, home) = home();
    let table = "{\"data\":[{\"id\":\"KS125LS6N7WP4S6SFTCK\",\"name\":\"Python (Programming Language)\"},\
                 {\"id\":\"KS1\",\"name\":\"Machine Learning\"}]}";
    let path = written(dir.path(), "lightcast.json", table.as_bytes());
    import(&home, &path, None, None, now(0)).unwrap();
    let vocabulary = vocabulary(&home);
    let id = "https://lightcast.io/open-skills/skills/KS1".parse().unwrap();
    let Some(Meaning::Skill(skill)) = vocabulary.meaning("machine learning") else { panic!() };
    assert!(skill.id.as_str().starts_with("http://data.europa.eu/esco/"));
    assert!(vocabulary.same(&skill.id).any(|same| *same == id));
    assert_eq!(vocabulary.label(&id), "machine learning");
}

#[test]
fn what_cannot_be_read_leaves_nothing_and_says_what_to_do() {
    let (dir, home) = home();
    for (bytes, said) in [
        (&b"PK\x03\x04..."[..], "a zip archive"),
        (b"\x00\x01\xff\x02", "known encoding"),
        (b"skill,uri\nA,urn:a\nB,nowhere\n", "line 3"),
        (b"", "no skills"),
    ] {
        let path = written(dir.path(), "x.csv", bytes);
        let refused = import(&home, &path, None, None, now(0)).unwrap_err();
        assert!(refused.message.contains(said) && refused.message.contains("x.csv"), "{refused:?}");
        assert!(!refused.hint.is_empty() && all(&home).is_empty());
    }
    let utf16: Vec<u8> =
        "\u{feff}skill\nSchweißen von Rohren\n".encode_utf16().flat_map(u16::to_le_bytes).collect();
    let path = written(dir.path(), "x.csv", &utf16);
    let (imported, _) = import(&home, &path, None, None, now(0)).unwrap();
    assert_eq!(imported.taxonomy.skills.len(), 1);
}
