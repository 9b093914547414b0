#![allow(clippy::unwrap_used)]

use proptest::prelude::*;

use super::*;

fn read(files: &[(&str, &str)]) -> Result<Taxonomy, ImportError> {
    let files: Vec<SourceFile<'_>> = files.iter().map(|(name, text)| SourceFile { name, text }).collect();
    let read = Taxonomy::read(&files)?;
    assert_eq!(Taxonomy::from_text(&read.to_text()), read, "it reads back as it was kept");
    Ok(read)
}

fn entry<'t>(taxonomy: &'t Taxonomy, id: &str) -> &'t Entry {
    &taxonomy.skills[&id.parse().unwrap()]
}

#[test]
fn an_esco_pack_is_read_with_its_traps() {
    let skills = "\u{feff}conceptType,conceptUri,skillType,preferredLabel,altLabels,inScheme\n\
                  KnowledgeSkillCompetence,urn:e:1,skill/competence,Schweißen,\"Metall schweißen\nSchweißen\n\
                  \"\"Schweißer\"\" sein\",\"http://a,\nhttp://b\"\n\
                  KnowledgeSkillCompetence,urn:e:2,,Löten,,\n";
    let broader = "conceptType,conceptUri,broaderType,broaderUri\n\
                   KnowledgeSkillCompetence,urn:e:1,SkillGroup,urn:e:2\nKnowledgeSkillCompetence,urn:e:1,SkillGroup,urn:e:3\n";
    let read = read(&[("skills_de.csv", skills), ("broaderRelationsSkillPillar.csv", broader)]).unwrap();
    let welding = entry(&read, "urn:e:1");
    assert_eq!((welding.label.as_str(), welding.broader.len()), ("Schweißen", 2));
    assert_eq!(welding.names, ["Metall schweißen", "\"Schweißer\" sein"]);
}

#[test]
fn every_format_gives_skills() {
    let onet = "O*NET-SOC Code\tExample\tCommodity Code\n11-1011.00\tAdobe Acrobat\t43232202\n";
    let osmt = "\"Canonical URL\",\"RSD Name\",\"Keywords\"\n\"https://a.example/1\",\"Write, and read\",\"Prose; Verse\"\n";
    let case = r#"{"CFDocument":{},"CFItems":[{"uri":"https://a.example/1","fullStatement":"Adds numbers"},
        {"uri":"https://a.example/2","fullStatement":"Counts"}],"CFAssociations":[{"associationType":"isChildOf",
        "originNodeURI":{"uri":"https://a.example/1"},"destinationNodeURI":{"uri":"https://a.example/2"}}]}"#;
    let lightcast = r#"{"data":[{"id":"KS1","name":"Python","type":{"id":"ST1"}}]}"#;
    let own = "skill;names;broader\nPress A;line one|die Presse;Presses\nPresses;;\n";
    let skos = "@prefix skos: <http://www.w3.org/2004/02/skos/core#> . # why\n@prefix : <urn:s:> .\n\
                :a a skos:Concept ; skos:prefLabel \"Kochen\"@de, 'cooking'@en ; skos:altLabel \"\"\"a \\\"cook\\\"\"\"\" ;\n\
                skos:note [ skos:prefLabel \"no\" ], ( :x 1 ) ; skos:broader :b .\n:b skos:prefLabel \"food\" .\n";
    let of = |name: &str, text: &str, id: &str, label: &str| {
        let read = read(&[(name, text)]).unwrap_or_else(|e| panic!("{e}"));
        assert_eq!(entry(&read, id).label, label);
        read
    };
    of("Technology Skills.txt", onet, "urn:knackmesh:onet:43232202:adobe-acrobat", "Adobe Acrobat");
    assert_eq!(
        entry(&of("o.csv", osmt, "https://a.example/1", "Write, and read"), "https://a.example/1")
            .names
            .len(),
        2
    );
    assert_eq!(
        entry(&of("c.json", case, "https://a.example/1", "Adds numbers"), "https://a.example/1")
            .broader
            .len(),
        1
    );
    of("l.json", lightcast, "https://lightcast.io/open-skills/skills/KS1", "Python");
    let own = of("own.csv", own, "urn:knackmesh:own:press-a", "Press A");
    assert_eq!(entry(&own, "urn:knackmesh:own:press-a").broader[0].as_str(), "urn:knackmesh:own:presses");
    let cooking = of("s.ttl", skos, "urn:s:a", "cooking");
    assert_eq!(entry(&cooking, "urn:s:a").names, ["Kochen", "a \"cook\""]);
    assert_eq!(cooking.skills.len(), 2);
}

#[test]
fn faults_name_file_line_and_what_to_do() {
    let fault = |text: &str| {
        let e = read(&[("some file", text)]).unwrap_err();
        assert!(!e.hint.is_empty());
        (e.line, e.to_string())
    };
    assert_eq!(fault("skill,uri\nA,urn:a\nB,no uri\n").0, 3);
    assert_eq!(fault("skill,names\nA,x\n\"B,\n").0, 3);
    assert_eq!(fault("skill,names\nA,x\nB,C,D\n").0, 3);
    assert_eq!(fault("conceptUri,preferredLabel\nurn:a,\n").0, 2);
    assert_eq!(fault("{\"CFItems\":[\n{}]}").0, 2);
    assert_eq!(fault("# http://www.w3.org/2004/02/skos/core#\n<urn:a> x:y \"z\" .").0, 2);
    let (line, message) = fault("dear diary");
    assert!(line == 0 && message == "some file: no skills in it", "{message}");
}

proptest! {
    #[test]
    fn any_text_is_read_or_refused(
        head in prop::sample::select(&["", "skill,uri\n", "conceptUri,preferredLabel\n", "# skos/core#\n", "{\"CFItems\":", "RSD Name\n"]),
        text in "([\\PC\n]|urn:a|\"|<|>|\\[|\\(|\\.|;|,|\\\\u|@){0,40}",
    ) {
        let _ = Taxonomy::read(&[SourceFile { name: "x", text: &format!("{head}{text}") }]);
    }
}
