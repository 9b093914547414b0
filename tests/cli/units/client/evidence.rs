//! The readers of recorded work. All texts are samples.

mod uploads {
    use knackmesh_client::{
        internals::{package_skills, read_uploads},
        readers::evidence::Rules,
    };
    use knackmesh_node::node::skill_named;
    use knackmesh_protocol::vocabulary::Vocabulary;

    #[test]
    fn refused_reports_count_towards_the_bound_on_an_uploads_text() {
        use knackmesh_protocol::limits::{
            EVIDENCE_UPLOAD_TEXT_BYTES_MAX, EXTRACTION_BYTES_MAX, IMPORT_BYTES_MAX,
        };
        let (most, vocabulary) =
            (EVIDENCE_UPLOAD_TEXT_BYTES_MAX / EXTRACTION_BYTES_MAX, Vocabulary::sample());
        for (bytes, why) in [(EXTRACTION_BYTES_MAX, "reads as an invoice"), (IMPORT_BYTES_MAX, "too large")] {
            let text = format!("Invoice 2041\n{}", "x".repeat(bytes));
            let files = vec![("sample.txt", text.as_bytes()); most + 1];
            let notes = read_uploads(&files, &Rules::default(), &vocabulary, 0, None).notes;
            assert!(notes[..most].iter().all(|note| note.contains(why)), "{notes:?}");
            assert_eq!(notes[most..], ["sample.txt: skipped: the files before it have over 2 MiB of text"]);
        }
    }

    #[test]
    fn every_skill_of_the_package_table_is_a_label_of_the_vocabulary() {
        let vocabulary = Vocabulary::standard();
        for name in package_skills() {
            let skill = skill_named(name, &vocabulary).ok();
            assert_eq!(skill.as_ref().map(|skill| vocabulary.label(skill)), Some(name));
        }
    }
}

mod class {
    use knackmesh_client::readers::evidence::{ClassResults, Learner, PassMark};
    use knackmesh_node::{
        api::{Error, table::TableChoices},
        node::skill_named,
    };
    use knackmesh_protocol::{time::Timestamp, vocabulary::Vocabulary};
    use proptest::prelude::*;

    /// Each person with her days, where 6 or `B` passes and each undated assessment has its own day.
    fn days(text: &str) -> Result<Vec<String>, Error> {
        let (class, vocabulary) =
            (ClassResults::read("a.csv", text.as_bytes(), &TableChoices::default())?, Vocabulary::standard());
        let marks = class.assessments.iter().zip(19_000_u64..).map(|(one, day)| {
            let words = vec!["B".to_owned()];
            let (skill, day) =
                (skill_named("SQL", &vocabulary).ok(), Some(Timestamp::from_unix_ms(day * 86_400_000)));
            (one.name.clone(), PassMark { skill, at_least: Some(6.0), words, day, ..PassMark::default() })
        });
        let line = |one: &Learner| {
            format!("{} <{}> {}", one.name, one.email, one.scan.report.rows.first().map_or(0, |row| row.days))
        };
        Ok(class.count(&marks.collect(), &vocabulary).iter().map(line).collect())
    }

    #[test]
    fn each_person_gets_her_own_results() {
        for (text, expected) in [
            (
                "First name,Last name,Student ID,Email address,Quiz 1,Quiz 2\nAda,Sample,71,a@example.org,9,8\nBen,Sample,72,b@example.org,9,-\n",
                ["Ada Sample <a@example.org> 2", "Ben Sample <b@example.org> 1"],
            ),
            (
                "Student,ID,Lab 1,Lab 2\n    Points Possible,,10,10\n\"Sample, Ada\",71,9,2\n\"Sample, Ada\",72,2,9\n",
                ["Ada Sample <> 1", "Ada Sample <> 1"],
            ),
            (
                "Name,Lab 1,Lab 1 - Max Points,Lab 1 - Submission Time,Lab 2,Lab 2 - Max Points,Lab 2 - Submission Time\n\
                 Ada Sample,9,10,2024-07-06 10:13:14 -0700,8,10,2024-07-09 10:00:00 -0700\n\
                 Ben Sample,9,10,2024-07-09 09:13:14 -0700,8,10,2024-07-09 10:00:00 -0700\n",
                ["Ada Sample <> 2", "Ben Sample <> 1"],
            ),
            (
                "Date;Trainee;Score\n15.01.2024;Ada Sample;6,5\n15.01.2024;Ben Sample;6,5\n16.01.2024;ADA SAMPLE;7\n17.01.2024;;9\n",
                ["Ada Sample <> 2", "Ben Sample <> 1"],
            ),
            (
                "Name,Lab 1,Lab 1 - Submitted,Lab 2,Lab 2 - Submitted\nAda Sample,9,3/4/2024,8,3/25/2024\nBen Sample,9,3/5/2024,2,3/26/2024\n",
                ["Ada Sample <> 2", "Ben Sample <> 1"],
            ),
            ("Name,Essay,Oral\nAda Sample,B,B\nBen Sample,F,B\n", ["Ada Sample <> 2", "Ben Sample <> 1"]),
        ] {
            assert_eq!(days(text).unwrap(), expected, "{text}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(48))]

        #[test]
        fn a_table_has_no_more_people_than_rows(
            headings in "((Name|Date|Measure|Value|Lab|Lab date|),){1,5}",
            rows in prop::collection::vec("((Ada Sample|2024-01-1[0-9]|[0-9]|-|B|),){1,6}", 0..6),
        ) {
            let people = days(&format!("{headings}\n{}", rows.join("\n"))).unwrap_or_default();
            prop_assert!(people.len() <= rows.len());
        }
    }
}

mod contents {
    use knackmesh_client::internals::correction;

    #[test]
    fn the_content_corrects_a_misleading_ending() {
        for (ending, text, expected) in [
            ("ts", "export const a = 1;", None),
            ("ts", "<?xml version=\"1.0\"?>\n<TS language=\"es\">", Some("")),
            ("ts", "G@\0\u{10}", Some("")),
            ("v", "// counter\nmodule counter;", None),
            ("v", "Require Import List.", Some("")),
            ("v", "module main\nfn main() {}", Some("")),
            ("m", "#import <UIKit/UIKit.h>", Some("mm")),
            ("m", "x = zeros(3);", None),
            ("pl", "parent(a, b).", Some("")),
            ("sol", "G04 Gerber*", Some("")),
            ("h", "namespace mill {", Some("hpp")),
            ("", "#!/usr/bin/env python3.12\n", Some("py")),
            ("", "FROM debian", None),
        ] {
            assert_eq!(correction(ending, text), expected, "{text}");
        }
    }
}

mod dates {
    use knackmesh_client::internals::{Calendar, iso};
    use proptest::{prelude::*, test_runner::RngSeed};

    /// 2026-06-30.
    const TODAY: u32 = 20_634;

    fn dated(text: &str, file_name: &str) -> Option<String> {
        Calendar::of(text, TODAY).document(text, file_name).map(iso)
    }

    #[test]
    fn a_document_is_dated_by_its_head_or_its_name() {
        for (text, name, expected) in [
            ("Report, 2024-03-08", "2020-01-01.txt", Some("2024-03-08")),
            ("Report\nDate: 8th of March 2024", "a", Some("2024-03-08")),
            ("March 8, 2024", "a", Some("2024-03-08")),
            ("Bericht vom 08.03.24", "a", Some("2024-03-08")),
            ("08/03/2024\nPaid on 25/03/2024.", "a", Some("2024-03-08")),
            ("Report for March 2024", "report_20240308.pdf", Some("2024-03-08")),
            ("Report for March 2024", "a", Some("2024-03-01")),
            ("Report", "2024-03.txt", Some("2024-03-01")),
            ("08/03/2024", "a", None),
            ("Version 1.2.3\nMarketing 2024", "a", None),
            ("Date of birth: 1980-03-08\nThe lease began on 1 May 2019.", "a", None),
            ("Plan, 2027-03-08", "a", None),
        ] {
            assert_eq!(dated(text, name).as_deref(), expected, "{text}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(40), ..ProptestConfig::with_cases(64) })]

        #[test]
        fn a_written_day_is_read_back_whatever_follows(day in 0..=TODAY, rest in "\\PC{0,40}") {
            let line = format!("{} {rest}", iso(day));
            prop_assert_eq!(Calendar::of(&line, TODAY).entry(&line), Some(day));
        }
    }
}

mod packages {
    use knackmesh_client::internals::{Syntax, uses};
    use proptest::{prelude::*, test_runner::RngSeed};

    /// A file, its content, and the first skill of each of its uses.
    const CASES: [(&str, &str, &[&str]); 27] = [
        (
            "a.py",
            "import os, torch as t\n# import flask\n\"\"\"\nimport django\n\"\"\"\nimport torchy",
            &["PyTorch"],
        ),
        ("a.py", "from fastapi.routing import X\nfrom .flask import y", &["FastAPI"]),
        ("a.ipynb", "  \"source\": [\n    \"import pandas as pd\\n\",", &["pandas"]),
        (
            "a.tsx",
            "import {\n a\n} from 'react';\n// import 'vue'\nconst e = require(\"express\")",
            &["React", "Express.js"],
        ),
        ("a.js", "/*\nimport x from 'vue'\n*/\nimport y from './react'", &[]),
        ("A.java", "import static org.junit.Assert.*;", &["JUnit"]),
        (
            "a.go",
            "import (\n\tg \"github.com/gin-gonic/gin\"\n)\nvar s = \"google.golang.org/grpc\"",
            &["Gin web framework"],
        ),
        ("a.rs", "pub use axum::{Router};\n#[tokio::main]", &["Axum", "Tokio runtime"]),
        ("a.rb", "class A < ApplicationRecord", &["Ruby on Rails"]),
        ("a.php", "use Illuminate\\Http\\Request;", &["Laravel"]),
        ("a.cs", "\u{feff}using Microsoft.AspNetCore.Mvc;", &["ASP.NET"]),
        ("a.dart", "import 'package:flutter/material.dart';", &["Flutter"]),
        ("a.ex", "  use Phoenix.Router", &["Phoenix Framework"]),
        ("a.cpp", "#include <opencv2/core.hpp>", &["OpenCV"]),
        ("a.R", "library(shiny)", &["Shiny"]),
        ("a.tf", "resource \"aws_s3_bucket\" \"b\" {", &["Amazon Web Services"]),
        ("a.yaml", "apiVersion: apps/v1", &["Kubernetes"]),
        ("requirements-dev.txt", "scikit-learn>=1\n# torch", &["scikit-learn"]),
        (
            "pyproject.toml",
            "[project]\nkeywords = ['django']\ndependencies = ['Flask[async]>=3']",
            &["Flask"],
        ),
        ("Cargo.toml", "[dependencies]\nactix-web = '4'", &["Actix Web"]),
        ("package.json", r#"{"keywords": ["vue"], "dependencies": {"react": "19"}}"#, &["React"]),
        ("composer.json", r#"{"require": {"laravel/framework": "^11"}}"#, &["Laravel"]),
        (
            "go.mod",
            "require (\n\tgithub.com/lib/pq v1\n\tgoogle.golang.org/grpc v1 // indirect\n)",
            &["PostgreSQL"],
        ),
        ("Gemfile", "gem 'rails'\n# gem 'pg'", &["Ruby on Rails"]),
        (
            "pom.xml",
            "<!-- <groupId>junit</groupId> -->\n<groupId>org.hibernate.orm</groupId>",
            &["Hibernate ORM"],
        ),
        ("a.csproj", "<Project Sdk=\"Microsoft.NET.Sdk.Web\">", &["ASP.NET"]),
        ("pubspec.yaml", "dependencies:\n  firebase_auth: ^4", &["Firebase"]),
    ];

    fn found(path: &str, text: &str) -> Vec<&'static str> {
        let uses = Syntax::of(path).map(|syntax| uses(text, syntax)).unwrap_or_default();
        uses.iter().filter_map(|one| one.skills.first().copied()).collect()
    }

    #[test]
    fn imports_and_dependencies_are_read_and_comments_are_not() {
        for (path, text, expected) in CASES {
            assert_eq!(found(path, text), expected, "{path}: {text}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(40), ..ProptestConfig::with_cases(256) })]

        #[test]
        fn a_damaged_file_yields_only_names_that_it_holds(case in 0..CASES.len(), at in 0..80_usize, noise in "[\"'<>/*#é\n ]{0,4}") {
            let (path, text, _) = CASES[case];
            let text: String = text.chars().take(at).chain(noise.chars()).chain(text.chars().skip(at)).collect();
            for one in Syntax::of(path).into_iter().flat_map(|syntax| uses(&text, syntax)) {
                prop_assert!(text.to_lowercase().replace('-', "_").contains(&one.name.replace('-', "_")));
            }
        }
    }
}

mod statements {
    use knackmesh_client::internals::{key, statements_of as of};
    use proptest::{prelude::*, test_runner::RngSeed};

    fn read(sentence: &str) -> Vec<String> {
        of(sentence).into_iter().map(|one| format!("{} {}", one.verb, one.rest)).collect()
    }

    #[test]
    fn own_finished_work_begins_with_its_verb() {
        for (sentence, expected) in [
            ("Today I have also welded the frame.", &["welded the frame"][..]),
            ("2026-03-02: Cut the pipe and welded it.", &["cut the pipe", "welded it"]),
            (
                "After the review, the consolidated accounts were reconciled.",
                &["reconciled the consolidated accounts"],
            ),
            ("The frame was cut and welded.", &["cut The frame", "welded The frame"]),
            ("We have been soldering the boards.", &["soldering the boards"]),
            ("I was finally able to flash the board.", &["flash the board"]),
            ("Catheter care completed at 14:00.", &["completed Catheter care at 14:00"]),
        ] {
            assert_eq!(read(sentence), expected, "{sentence}");
        }
    }

    #[test]
    fn everything_else_is_no_statement() {
        for sentence in [
            "The contractor cut the pipe and welded it.",
            "The frame was welded by a contractor.",
            "The accounts were not reconciled.",
            "No accounts were reconciled.",
            "The accounts should have been reconciled.",
            "The accounts will be reconciled.",
            "If we reconciled the accounts, it would show.",
            "Welded joints are stronger.",
            "Welded joints resist fatigue.",
            "Automated testing improves quality.",
            "I was trained in welding.",
            "We discussed welding.",
            "We planned to weld the frame.",
        ] {
            assert_eq!(read(sentence), [""; 0], "{sentence}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(40), ..ProptestConfig::with_cases(256) })]

        #[test]
        fn a_verb_is_a_word_of_the_sentence(sentence in "((I|was|and|by|cut|welded|the|on,|\\PC{0,3}) ){0,12}") {
            for statement in of(&sentence) {
                prop_assert!(sentence.split_whitespace().any(|word| key(word) == statement.verb));
            }
        }
    }
}

mod work {
    use std::collections::BTreeSet;

    use knackmesh_client::internals::{ACTIVITIES, Work};
    use knackmesh_protocol::vocabulary::Vocabulary;

    fn shown(text: &str) -> BTreeSet<String> {
        let vocabulary = Vocabulary::standard();
        let found = Work::new(&vocabulary).of_document(text);
        found.iter().map(|one| vocabulary.label(&one.skill).to_owned()).collect()
    }

    #[test]
    fn every_phrase_names_a_skill() {
        let vocabulary = Vocabulary::standard();
        let labels: BTreeSet<&str> = vocabulary.skills().iter().map(|skill| skill.label.as_str()).collect();
        assert_eq!(Vec::from_iter(ACTIVITIES.difference(&labels)), [&""; 0]);
    }

    #[test]
    fn a_word_of_several_trades_shows_a_skill_only_in_its_own() {
        let (front, web) = ("implement front-end website design", "web programming");
        let mut wrong = Vec::new();
        for (text, skill, expected) in [
            (
                "I rewrote the frontend of our Rust compiler, and fixed two bugs in the code of its backend.",
                front,
                false,
            ),
            ("I improved the backend that translates types to C.", web, false),
            ("I implemented the Vulkan backend and fixed the shader code.", web, false),
            ("I designed the analog frontend and measured its noise.", front, false),
            ("I repaired the front end of the truck and aligned the wheels.", front, false),
            (
                "I flushed the oil of the vacuum pump and cleaned the chamber.",
                "execute vehicle maintenance",
                false,
            ),
            ("I trained the models for the fashion show.", "machine learning", false),
            (
                "I wrote the script for the second episode and rehearsed with actors.",
                "computer programming",
                false,
            ),
            (
                "I rewrote the frontend of our shop in React and fixed the CSS of the checkout page.",
                front,
                true,
            ),
            ("I added login to the backend with Django and wrote the REST API.", web, true),
            ("I changed the oil of the Ford Transit.", "execute vehicle maintenance", true),
            ("I drew the schematic of the charger.", "circuit diagrams", true),
        ] {
            wrong.extend((shown(text).contains(skill) != expected).then_some(text));
        }
        assert_eq!(wrong, [""; 0]);
    }

    #[test]
    fn reports_show_the_work_of_their_trade() {
        for (text, expected) in [
            (
                "Job card\nCarried out a full service: changed oil, oil filter and air filter.\nDiagnosed a misfire with the scan \
                 tool.\nFitted four new tyres and balanced the wheels.",
                &["diagnose problems with vehicles", "execute vehicle maintenance", "replace tyres"][..],
            ),
            (
                "Report\nI ran the Google Ads campaign.\nI wrote and sent two newsletters with Mailchimp.\nI analysed the website \
                 traffic in Google Analytics.",
                &["online ads campaign techniques", "execute email marketing", "web analytics"],
            ),
            (
                "Objectives\n- solder the PCB\nWork I did\n- install a 48 port switch\n- troubleshoot the Linux computer",
                &["ICT networking hardware", "perform ICT troubleshooting"],
            ),
        ] {
            let found = shown(text);
            assert!(expected.iter().all(|label| found.contains(*label)), "{found:?}");
            assert!(!found.contains("wash oils") && !found.contains("solder electronics"), "{found:?}");
        }
    }
}
