//! The reader of staff exports. All people are samples.

mod departments {
    use knackmesh_client::internals::Export;
    use knackmesh_node::api::table::TableChoices;
    use knackmesh_protocol::vocabulary::Vocabulary;

    #[test]
    fn departments_have_their_names_and_no_codes() {
        for (head, rows, expected) in [
            (
                "AgencyID,Agency",
                "A99416,Police (416)|A99001,Police (001)|P04,Parks (wkly) (",
                "Police|Police|Parks (wkly)",
            ),
            ("DEPTID,DESCR", "A99416,Police|A64003,Fire", "Police|Fire"),
            ("Department,Department Name", "POL,Police|FRS,Fire", "Police|Fire"),
            ("Agency Code,Agency Desc", "POL,Police|FRS,Fire", "Police|Fire"),
            ("Department,Division", "A99416,Police|A64003,Fire", "Police|Fire"),
            ("Department,Team", "HR,Payroll|IT,Desk", "HR|IT"),
            ("Department", "410 - Police|A64-Fire|10-200 Parks", "Police|Fire|Parks"),
            ("Department", "Police - 410|Fire - 064", "Police|Fire"),
            ("Department", "911 Dispatch|Fire|Police", "911 Dispatch|Fire|Police"),
            ("Department", "Store (101)|Store (102)|Office (900)", "Store (101)|Store (102)|Office"),
            ("Department", "410 Police|411 Police|Police", "410 Police|411 Police|Police"),
            ("Department", "Ward 3|Ward 4", "Ward 3|Ward 4"),
            ("Department", "1st Shift|2nd Shift", "1st Shift|2nd Shift"),
            ("Department", "A99416|A64003", "A99416|A64003"),
        ] {
            let text = format!("Job Title,{head}\nCook,{}\n", rows.replace('|', "\nCook,"));
            let export =
                Export::read(text.as_bytes(), &TableChoices::default(), None, &Vocabulary::standard());
            let names = Vec::from_iter(export.unwrap().people.into_iter().map(|person| person.department));
            assert_eq!(names.join("|"), expected, "{text}");
        }
    }
}

mod export {
    use knackmesh_client::internals::{Export, Person};
    use knackmesh_node::{api::table::TableChoices, batch::proficiency::Rating};
    use knackmesh_protocol::vocabulary::Vocabulary;
    use proptest::{prelude::*, test_runner::RngSeed};

    fn read(text: &str) -> Result<Export, String> {
        Export::read(text.as_bytes(), &TableChoices::default(), None, &Vocabulary::standard())
    }

    #[test]
    fn every_layout_gives_the_same_people() {
        let person = |department: &str, title: &str, skills: &[(&str, u8)]| Person {
            department: department.to_owned(),
            title: title.to_owned(),
            skills: skills
                .iter()
                .map(|(name, level)| ((*name).to_owned(), Rating::Level((*level).try_into().unwrap())))
                .collect(),
            posts: None,
        };
        let staff = [
            person("Finance", "Accountant", &[("Excel", 5), ("SQL", 3)]),
            person("IT", "Analyst", &[("SQL", 5)]),
        ];
        for text in [
            "Employee ID,Department,Job Title,Skill,Proficiency\n1,Finance,Accountant,Excel,Expert\n2,IT,Analyst,SQL,Expert\n\
             1,Finance,Accountant,SQL,Intermediate\n",
            "Name,Dept,Position,Skill,Rating (1-10)\nAda Li,Finance,Accountant,Excel,10\n,,,SQL,6\nBen Ng,IT,Analyst,SQL,9\n",
            "Work Email,Title,Department,Role,Skills\na@x.example,Ms,Finance,Accountant,\"Excel (Expert), SQL: 3/5\"\n\
             b@x.example,Mr,IT,Analyst,SQL - Expert\n",
            "Skills matrix\nID,Department,Job Title,Age,Excel,SQL\n1,Finance,Accountant,4,3,2\n2,IT,Analyst,5,0,3\nTotal,,,9,3,5\n",
            "Personalnummer;Abteilung;Stellenbezeichnung;Kompetenz 1;Niveau 1;Kompetenz 2;Niveau 2;Austritt\n\
             1;Finance;Accountant;Excel;Experte;SQL;gut;\n2;IT;Analyst;SQL;Experte;;;31.12.2999\n3;IT;Analyst;SQL;gut;;;31.01.2020\n",
        ] {
            assert_eq!(read(text).unwrap().people, staff, "{text}");
        }
    }

    #[test]
    fn leavers_are_not_counted_unless_they_came_back() {
        let text = "ID,Job Title,Status\n1,Cook,Terminated\n2,Cook,Active\n3,Cook,Leaver\n3,Chef,Active\n4,Cook,On leave\n";
        let export = read(text).unwrap();
        let titles: Vec<&str> = export.people.iter().map(|person| person.title.as_str()).collect();
        assert_eq!((titles, export.leavers), (vec!["Cook", "Chef", "Cook"], 1));
        assert_eq!(
            export.notes,
            [
                "skipped as a repeated person: row 4",
                "the status `on leave` was counted as current staff: line 6"
            ]
        );
    }

    #[test]
    fn a_master_file_gives_job_titles_and_no_personal_trait() {
        let text = "EmpID,GenderID,MarriedID,HispanicLatino,Absences,Salary,Age,Termd,Projects,Position,EmploymentStatus\n\
            1,1,0,Yes,3,50000,30,0,2,Cook,Active\n2,0,1,No,1,50000,40,1,3,Cook,Voluntarily Terminated\n\
            3,0,1,No,1,50000,40,1,3,Cook,Not active\n";
        let export = read(text).unwrap();
        assert_eq!(
            (export.people, export.leavers),
            (vec![Person { title: "Cook".to_owned(), ..Person::default() }], 2)
        );
    }

    #[test]
    fn a_joined_heading_and_a_level_before_the_name_are_read() {
        let export =
            read("Name,Skills & Qualifications\nAda Li,Advanced Excel; Advanced Life Support\n").unwrap();
        let skills = &export.people[0].skills;
        assert_eq!(skills[0], ("Excel".to_owned(), Rating::read("Advanced")));
        assert_eq!(skills[1].0, "Advanced Life Support");
    }

    #[test]
    fn what_could_change_the_headcount_is_named() {
        for (text, staff, note) in [
            ("ID,Name,Job Title\n1,Ada Li,Cook\n1,Ben Ng,Cook\n", 2, "another name"),
            ("Nome Completo,Cargo,Data de Demissão\nAda Li,Cook,\nBen Ng,Cook,2020-01-31\n", 1, ""),
            (
                "Name,Job Title,Slutdato\nAda Li,Cook,\nBen Ng,Cook,2020-01-31\n",
                2,
                "--column 'Slutdato=left'",
            ),
            (
                "ID,Job Title,Status,Exit date\n1,Cook,Active,\n2,Cook,Active,2020-01-31\n",
                1,
                "another does not",
            ),
        ] {
            let export = read(text).unwrap();
            assert_eq!(export.people.len(), staff, "{text}");
            assert!(export.notes.concat().contains(note), "{:?}", export.notes);
        }
    }

    #[test]
    fn namesakes_are_apart_unless_most_people_have_several_rows() {
        for (rows, staff, note) in [
            ("Ada Li,Cook,2019|Ada Li,Cook,2021|Ben Ng,Cook,2020", 3, "different people: line 2, 3"),
            ("Ada Li,Cook,2019|Ada Li,Cook,2019|Ben Ng,Cook,2020", 2, "repeated person: row 3"),
            ("Ada Li,Cook,2019|Ada Li,Cook,2020|Ben Ng,Cook,2019|Ben Ng,Cook,2020", 2, "repeated person"),
        ] {
            let export = read(&format!("Name,Job Title,Year\n{}\n", rows.replace('|', "\n"))).unwrap();
            assert_eq!(export.people.len(), staff, "{rows}");
            assert!(export.notes.concat().contains(note), "{:?}", export.notes);
        }
    }

    #[test]
    fn a_skipped_row_shows_no_middle_name_and_a_missing_department_is_noted() {
        let rows = "Li,Marie,Cook\nLi,Marie,Cook\nNg,Marie,Cook\n";
        let export = read(&format!("Last Name,Middle,Job Title\n{rows}")).unwrap();
        assert_eq!(export.reading.skipped[0].text, "L…, M…, Cook");
        assert!(export.notes.concat().contains("--column 'HEADING=department'"), "{:?}", export.notes);
    }

    #[test]
    fn a_column_of_counts_counts_people_and_a_working_time_does_not() {
        for (text, people, posts) in [
            (
                "Unit,Job Title,FTE,Headcount\nIT,Cook,2.5,4\nIT,Chef,1,2\nIT,Total,3.5,6\nTotal,,3.5,6\n",
                6,
                Some(6.0),
            ),
            ("Abteilung;Stelle;VZÄ\nKüche;Koch;2,5\nKüche;Bäcker;0,125\nKüche Summe;;2,625\n", 4, Some(2.63)),
            ("Job Title,Employees\nCook,12\nChef,0\nTotal Rewards Manager,N/D\n", 13, Some(13.0)),
            ("Unit,Job Title,FTE\nKitchen,,\nKitchen,Cook,2\n", 2, Some(2.0)),
            ("ID,Job Title,Headcount\nP1,Cook,12\nP2,Chef,1\n", 13, Some(13.0)),
            ("Job Title,Status,Headcount\nCook,Active,60000\nCook,Terminated,7\n", 60_000, Some(60_000.0)),
            ("Employee ID,Job Title,FTE\n1,Cook,0.5\n2,Cook,0\n", 2, None),
            ("Name,Job Title,Headcount\nAda Li,Chef,12\n", 1, None),
            ("Job Title,FTE\nCook,100\nCook,100\nChef,80\n", 3, None),
        ] {
            let export = read(text).unwrap();
            assert_eq!(
                (export.people.iter().map(Person::heads).sum::<u32>(), export.posts()),
                (people, posts),
                "{text}"
            );
        }
    }

    #[test]
    fn names_and_addresses_stay_out() {
        let export = read("Name,Department,Skills\nAda Li,ada@x.example,SQL\nBen Ng,IT,Ada Li\n").unwrap();
        assert!(!format!("{export:?}").to_lowercase().contains("ada"), "{export:?}");
        assert!(read("Skill,Ada Li,Ben Ng\nSQL,3,4\n").unwrap_err().contains("transpose"));
    }

    #[test]
    fn what_cannot_be_read_names_its_cause() {
        for (text, cause) in [
            ("ID,Salary\n1,100\n", "no column holds skills"),
            ("ID,Skills\n1,Excel,SQL\n", "quotation marks"),
            ("ID,Skill,Level (1-4)\n1,SQL,5\n", "outside the scale 1-4"),
            ("ID,Skill,Active\n1,SQL,No\n", "no current staff"),
            ("Job Title;FTE\nCook;1,250\n", "line 2: `1,250` is"),
            ("Job Title,FTE\nCook,-2\n", "line 2: the count -2 is negative"),
            ("Job Title,FTE\nCook,99999999999\n", "is it a count?"),
        ] {
            assert!(read(text).unwrap_err().contains(cause), "{text}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { cases: 64, rng_seed: RngSeed::Fixed(40), failure_persistence: None, ..ProptestConfig::default() })]

        #[test]
        fn any_cells_give_at_most_a_person_a_row(rows in prop::collection::vec(prop::array::uniform4("[a-cé0-9 ():=/%@.;-]{0,8}"), 1..8)) {
            let lines: Vec<String> = rows.iter().map(|row| row.join(",")).collect();
            let text = format!("ID,Job Title,Skill,Proficiency\n{}\n", lines.join("\n"));
            if let Ok(export) = Export::read(text.as_bytes(), &TableChoices::default(), None, &Vocabulary::sample()) {
                prop_assert!(export.people.len() <= rows.len());
                let mut ratings = export.people.iter().flat_map(|person| &person.skills);
                prop_assert!(ratings.all(|(_, rating)| matches!(rating, Rating::Level(_) | Rating::Tick | Rating::Unknown(_))), "{export:?}");
            }
        }
    }
}

mod naming {
    use knackmesh_client::readers::staff::naming::{Namer, is_called};
    use knackmesh_node::api::workforce::{NameKind, Sense};
    use knackmesh_protocol::vocabulary::Vocabulary;

    /// The names of a dairy's export, and their model-labelled meanings. One without is the taxonomy's own.
    const NAMES: &str = "HACCP=apply HACCP|Machine operation=monitor machine operations|Food hygiene=food hygiene rules|\
        Quality control=inspect quality of products|First aid|Manual handling=lift heavy weights|\
        Stock control=manage inventory|SAP|Forklift=operate forklift|Order picking=pick orders for dispatching|\
        HGV licence|Route planning=plan transport operations|Customer service|Hydraulics|\
        Preventive maintenance=perform machine maintenance|Welding=welding techniques|\
        Wiring=install low voltage wiring|PLC=programmable logic controller|Budgeting|Payroll=manage payroll|\
        Excel=Microsoft Excel|IFRS=international financial reporting standards|Negotiation=negotiate compromises|\
        German|Salesforce|Lean=lean manufacturing|Coaching=coach employees|\
        Health and safety=health and safety in the workplace|Leadership=lead a team|SQL|Power BI|Python|\
        Project management";

    #[test]
    fn everyday_names_are_read_and_ambiguous_ones_are_asked() {
        let vocabulary = Vocabulary::standard();
        let mut namer = Namer::new(&[], &vocabulary);
        for entry in NAMES.split('|') {
            let (name, meaning) = entry.split_once('=').unwrap_or((entry, entry));
            let row = namer.read(NameKind::Skill, name, 1);
            assert!(is_called(&row.label, meaning), "{row:?}");
        }
        for name in ["Reporting", "Security"] {
            assert_eq!(namer.read(NameKind::Skill, name, 1).means, Sense::Own);
        }
        let rows = namer.rows();
        let open: Vec<&str> =
            rows.iter().flat_map(|row| row.suggestions.first()).map(String::as_str).collect();
        assert_eq!((rows.len(), open), (35, vec!["write work-related reports", "cyber security"]));
    }
}
