//! An issuer's batch folders, revocations and status lists.

mod folder {
    use std::{fs, path::Path};

    use knackmesh_client::internals::{Folder, JOURNAL, MANIFEST, Name};
    use knackmesh_protocol::id::Id;

    #[test]
    fn an_unreadable_journal_or_list_is_not_taken_for_none() {
        let dir = tempfile::tempdir().unwrap();
        let award = ["b".to_owned(), "First aid".to_owned()];
        let look = |dir: &Path, resume| Folder::look(dir, ("t", &award), Id::of(b""), resume);
        let refusal = |dir: &Path| look(dir, true).unwrap_err().message;
        look(dir.path(), false).unwrap().begin().unwrap();
        // A folder in a file's place is unreadable for every account.
        fs::create_dir(dir.path().join(MANIFEST)).unwrap();
        assert!(refusal(dir.path()).contains("issued.csv cannot be read"));

        let journal = dir.path().join(JOURNAL);
        fs::write(&journal, [0xff]).unwrap();
        assert!(refusal(dir.path()).contains("is not the journal of a batch"));
        assert!(look(&journal, false).unwrap_err().message.contains("is not a folder"));
        fs::remove_file(&journal).unwrap();
        assert!(refusal(dir.path()).contains("no batch was started"));
        fs::create_dir(&journal).unwrap();
        assert!(refusal(dir.path()).contains("batch.json cannot be read"));
    }

    #[test]
    fn a_name_is_one_credentials_and_stays_so() {
        let dir = tempfile::tempdir().unwrap();
        let award = ["b".to_owned(), "First aid".to_owned()];
        fs::write(dir.path().join(JOURNAL), "{\"template\":\"t\"}").unwrap();
        assert!(Folder::look(dir.path(), ("t", &award), Id::of(b""), false).is_err(), "no journal");
        fs::remove_file(dir.path().join(JOURNAL)).unwrap();
        let look = |table: &[u8]| Folder::look(dir.path(), ("t", &award), Id::of(table), false).unwrap();
        let named = |folder: &mut Folder, id: &str, line, stem: &str| {
            let Name { file, is_evaded } = folder.name(id, "did:web:a.example", line, stem, "json");
            (file, is_evaded)
        };
        let mut first = look(b"first");
        assert_eq!(named(&mut first, "urn:a", 2, "ada"), ("ada.json".to_owned(), false));
        assert_eq!(named(&mut first, "urn:b", 3, "ada"), ("ada~2.json".to_owned(), false));
        first.begin().unwrap();
        first.finish().unwrap();

        // Another table, in which others come first.
        let mut second = look(b"second");
        assert_eq!(named(&mut second, "urn:c", 2, "ada"), ("ada~3.json".to_owned(), true));
        assert_eq!(named(&mut second, "urn:b", 3, "ada"), ("ada~2.json".to_owned(), false));
        second.begin().unwrap();
        second.finish().unwrap();
        let manifest = fs::read_to_string(dir.path().join(MANIFEST)).unwrap();
        let expected = "line,did,id,file\n2,did:web:a.example,urn:c,ada~3.json\n\
                        3,did:web:a.example,urn:b,ada~2.json\n,did:web:a.example,urn:a,ada.json\n";
        assert_eq!(manifest, expected);

        fs::write(dir.path().join(MANIFEST), "line;did;id;file\n").unwrap();
        let refused = Folder::look(dir.path(), ("t", &award), Id::of(b"second"), false).err().unwrap();
        assert!(refused.message.contains("would be overwritten"), "{refused:?}");
        fs::remove_file(dir.path().join(MANIFEST)).unwrap();
        assert!(Folder::look(dir.path(), ("mended", &award), Id::of(b"second"), false).is_ok());
        let other = ["b".to_owned(), "Welding".to_owned()];
        let refused = Folder::look(dir.path(), ("mended", &other), Id::of(b"second"), false).err().unwrap();
        assert!(refused.message.contains("another batch"), "{refused:?}");
    }
}

mod revocation {
    use knackmesh_client::issuer::revocation::{Named, choose, of_text};
    use knackmesh_node::api::{IssuedRow, Registered, Standing};

    fn row(id: &str, subject: &str, email: &str) -> IssuedRow {
        IssuedRow {
            oversight: None,
            id: id.into(),
            name: None,
            subject: Some(subject.into()),
            issuer: "did:web:school.example".into(),
            format: "eddsa-jcs-2022".into(),
            issued: knackmesh_protocol::time::Timestamp::EPOCH,
            valid_until: None,
            standing: Standing::Good,
            registered: Registered { email: Some(email.into()), ..Registered::default() },
            status: Vec::new(),
        }
    }

    #[test]
    fn what_is_named_is_found_and_never_more() {
        let rows = [
            row("urn:uuid:1", "did:web:a.example", "ada@x.org"),
            row("urn:uuid:2", "did:web:b.example", "ben@x.org"),
            row("urn:uuid:3", "did:web:b.example", "ben@x.org"),
        ];
        let chosen = |texts: &[&str], all| {
            let named: Vec<Named> = texts.iter().map(|text| of_text(text)).collect();
            choose(&rows, &named, all)
        };
        assert_eq!(chosen(&["ADA@x.org"], false).unwrap(), ["urn:uuid:1"]);
        assert_eq!(chosen(&["did:web:a.example", "urn:uuid:3", "urn:uuid:1"], false).unwrap().len(), 2);
        assert!(chosen(&["ben@x.org"], false).unwrap_err().message.contains("2 credentials"));
        assert_eq!(chosen(&["ben@x.org"], true).unwrap(), ["urn:uuid:2", "urn:uuid:3"]);
        assert!(chosen(&["urn:uuid:1", "urn:uuid:4"], false).is_err(), "all or nothing");
        assert_eq!(chosen(&[], false).unwrap().len(), 3);
    }
}

mod status_lists {
    use base64::{Engine, prelude::BASE64_URL_SAFE_NO_PAD};
    use knackmesh_client::issuer::status_lists::{Health, judge};
    use knackmesh_protocol::time::Timestamp;

    #[test]
    fn a_published_list_is_told_from_one_that_is_behind_or_about_to_end() {
        let now: Timestamp = "2026-12-22T12:00:00Z".parse().expect("a time");
        let list = |bits: &str, until: &str| {
            serde_json::json!({ "credentialSubject": { "encodedList": bits }, "validUntil": until })
                .to_string()
        };
        let own = list("uAB", "2027-01-20T00:00:00Z");
        assert!(matches!(judge(&own, &own, now), Health::Good(Some(_))));
        assert!(matches!(judge(&own, &list("uAB", "2026-12-24T00:00:00Z"), now), Health::Ending(_)));
        assert!(matches!(judge(&own, &list("uAB", "2026-12-01T00:00:00Z"), now), Health::Ending(_)));
        assert_eq!(judge(&own, &list("uAA", "2027-01-20T00:00:00Z"), now), Health::Behind);
        let token = format!("e30.{}.x", BASE64_URL_SAFE_NO_PAD.encode(&own));
        assert!(matches!(judge(&own, &token, now), Health::Good(_)));
        for other in ["", "<html>", "{}", "a.b.c", "[]"] {
            assert_eq!(judge(&own, other, now), Health::Missing, "{other}");
        }
    }
}
