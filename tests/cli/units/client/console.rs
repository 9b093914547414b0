//! What an association's console decides. All people are samples.

mod badges {
    use knackmesh_client::internals::{name_in, names_statutory};
    use knackmesh_protocol::vocabulary::licence;

    #[test]
    fn a_recipient_is_read_from_a_europass_and_an_open_badge() {
        use serde_json::json;
        let identity = |hashed: bool| json!({"identifier": [{"identityType": "name", "hashed": hashed, "identityHash": "Ana Sample"}]});
        for subject in [
            json!({"fullName": {"en": "Ana Sample"}}),
            json!({"givenName": {"es": ["Ana"]}, "familyName": "Sample"}),
            identity(false),
        ] {
            assert_eq!(name_in(&subject).as_deref(), Some("Ana Sample"));
        }
        assert_eq!(name_in(&identity(true)), None);
    }

    #[test]
    fn a_title_that_is_or_mentions_a_statutory_licence_needs_a_person() {
        let needs_person =
            |title| licence::credential_id(title).is_some_and(|id| names_statutory(title, &id));
        for title in [
            "RN",
            "Registered Nurse licence (RN)",
            "Yoga teacher with Registered Nurse licence",
            "Class A CDL",
        ] {
            assert!(needs_person(title), "{title}");
        }
        for title in ["Senior Project Lead", "AWS Certified Solutions Architect – Associate"] {
            assert!(!needs_person(title), "{title}");
        }
    }
}

mod feed_drafts {
    use knackmesh_client::internals::identify;
    use knackmesh_node::api::hub::feeds::{Feed, OutsideDraft};
    use knackmesh_protocol::{linking::Linker, terms::WorkMode, vocabulary::Vocabulary};
    use url::Url;

    fn drafts(items: &[(&str, &str, &str)]) -> Vec<OutsideDraft> {
        drafts_of(items, false)
    }

    fn drafts_of(items: &[(&str, &str, &str)], remote: bool) -> Vec<OutsideDraft> {
        let items: Vec<String> = items.iter().map(|(title, region, text)| {
            format!("<item><title>{title}</title><region>{region}</region><description>{text}</description></item>")
        }).collect();
        let rss = format!("<rss><channel><title>Sample Board</title>{}</channel></rss>", items.concat());
        let url = Url::parse("https://board.example/rss").expect("a URL");
        let entries = knackmesh_node::files::document::feed::read(rss.as_bytes()).expect("a feed");
        let all = identify(&Feed { remote, ..Feed::new("1".to_owned(), url.to_string()) }, &url, entries)
            .into_iter();
        all.map(|one| one.read(&mut Linker::new(), &Vocabulary::standard())).collect()
    }

    #[test]
    fn a_job_of_a_remote_feed_is_not_at_its_head_office() {
        let place = |remote| {
            let advert =
                drafts_of(&[("Cook", "", "Location: Boston, MA\nWe are hiring.")], remote).remove(0).advert;
            (advert.title, advert.town.map(|town| town.name(false)), advert.modes)
        };
        assert_eq!(place(false), ("Cook".to_owned(), Some("Boston"), vec![]));
        assert_eq!(place(true), ("Cook".to_owned(), None, vec![WorkMode::Remote]));
    }

    #[test]
    fn the_fields_of_a_feed_count_and_its_prose_does_not() {
        let prose = "Headquarters: Dayton, OH\nOur graduates go on to kitchens all over the country, with an average salary of USD 55,000 a year.";
        let jobs = drafts(&[
            ("Sample School: Teacher", "Europe Only", prose),
            ("Sample Inn: Cook", "Leeds", "Salary: £30,000 a year"),
        ]);
        let facts = |OutsideDraft { employer, advert, .. }: &OutsideDraft| {
            (format!("{employer}/{}", advert.title), advert.town.is_some(), advert.pay_text().is_some())
        };
        assert_eq!(facts(&jobs[0]), ("Sample School/Teacher (Europe Only)".to_owned(), false, false));
        assert_eq!(facts(&jobs[1]), ("Sample Inn/Cook".to_owned(), true, true));
        assert_eq!(drafts(&[("Cook: Nights", "", ""), ("Baker", "", "")])[0].employer, "Sample Board");
    }
}

mod feed_links {
    use knackmesh_client::internals::{public_list, typed};

    #[test]
    fn a_careers_page_leads_to_its_public_list() {
        let greenhouse = "https://boards-api.greenhouse.io/v1/boards/sample/jobs?content=true";
        for (page, expected) in [
            ("job-boards.greenhouse.io/sample/jobs/12", greenhouse),
            ("https://boards.greenhouse.io/embed/job_board?for=sample", greenhouse),
            ("https://boards-api.greenhouse.io/v1/boards/sample/jobs", greenhouse),
            (
                "https://jobs.eu.lever.co/sample/?team=Care&x=1",
                "https://api.eu.lever.co/v0/postings/sample?mode=json&team=Care",
            ),
            (
                "http://sample.jobs.personio.de/job/7?language=de",
                "https://sample.jobs.personio.de/xml?language=de",
            ),
            ("https://jobs.lever.co.example/sample", ""),
        ] {
            let list = public_list(&typed(page).expect("a URL")).map(|(_, list)| String::from(list));
            assert_eq!(list.unwrap_or_default(), expected);
        }
    }
}

mod roll {
    use knackmesh_client::{
        console::roll::{
            RollChange::{self, *},
            RollOptions,
        },
        internals::{compare, member_of},
    };
    use knackmesh_node::api::{
        issuer::roll::{Hold, RollEntry, RollTarget},
        table::Listed,
    };
    use knackmesh_protocol::time::Timestamp;

    const DAY_MS: u64 = 86_400_000;

    fn day(number: u64) -> Timestamp {
        Timestamp::from_unix_ms(number * DAY_MS)
    }

    /// `NUMBER|NAME|ADDRESS`, paid until a day.
    fn listed(text: &str, until: u64) -> Listed {
        let cells = Vec::from_iter(text.split('|').map(str::to_owned));
        let [number, name, email] = <[String; 3]>::try_from(cells).unwrap_or_default();
        Listed {
            row: 2,
            number,
            name,
            email,
            counts: true,
            paid_until: Some(day(until)),
            ..Listed::default()
        }
    }

    fn entry(text: &str) -> RollEntry {
        let member = member_of(&listed(text, 365), &RollOptions::default(), 60, day(0));
        RollEntry { target: RollTarget::Entry(1), member, hold: None, is_collected: true }
    }

    fn changes(list: &[Listed], entries: &[RollEntry], options: &RollOptions, today: u64) -> Vec<RollChange> {
        compare(list, entries, options, 60, day(today)).iter().map(|row| row.change).collect()
    }

    const ADA: &str = "007|Ada Sample|ada@example.org";

    #[test]
    fn two_of_number_name_and_address_identify_a_person_and_one_is_a_question() {
        for (row, expected) in [
            ("7|Ada Sample|ADA@example.org", &[Renewed][..]),
            ("|Ada Sample|ada@example.org", &[Renewed]),
            ("7|Ada Sample|", &[Renewed]),
            ("9|Ada Sample|ada@example.org", &[Renewed]),
            ("7|Ada Sample|new@example.org", &[Changed]),
            ("7|Ada Other|ada@example.org", &[Changed]),
            ("7|Ben Sample|ben@example.org", &[Unsure]),
            ("7|Ben Sample|ada@example.org", &[Unsure]),
            ("|Ben Sample|ada@example.org", &[Unsure]),
            ("|Ada Sample|new@example.org", &[Unsure]),
            ("8|Ada Sample|new@example.org", &[Missing, New]),
            ("7|Ada Sample|none", &[BadAddress]),
            ("7||ada@example.org", &[BadName]),
        ] {
            assert_eq!(
                changes(&[listed(row, 730)], &[entry(ADA)], &RollOptions::default(), 300),
                expected,
                "{row}"
            );
        }
        let moved = [listed("|Ada Sample|new@example.org", 730)];
        let suspended = [Listed { counts: false, ..moved[0].clone() }];
        assert_eq!(changes(&suspended, &[entry(ADA)], &RollOptions::default(), 300), [Unsure, Missing]);
        let same = RollOptions { same: [2].into(), ..RollOptions::default() };
        assert_eq!(changes(&moved, &[entry(ADA)], &same, 300), [Changed]);
        let as_new = RollOptions { as_new: [2].into(), ..RollOptions::default() };
        assert_eq!(changes(&moved, &[entry(ADA)], &as_new, 300), [Missing, New]);
    }

    #[test]
    fn a_family_that_shares_number_and_address_is_told_apart() {
        let ben = "007|Ben Sample|ada@example.org";
        let found = changes(&[listed(ben, 730)], &[entry(ADA), entry(ben)], &RollOptions::default(), 300);
        assert_eq!(found, [Missing, Renewed]);
    }

    #[test]
    fn grace_continues_a_membership_and_neither_begins_one_nor_extends_a_licence() {
        let (options, late, known) = (RollOptions::default(), [listed(ADA, 365)], [entry(ADA)]);
        assert_eq!(changes(&late, &known, &options, 400), [Unchanged]);
        assert_eq!(changes(&late, &[], &options, 400), [Expired]);
        assert_eq!(changes(&late, &known, &options, 426), [Expired]);
        assert_eq!(
            changes(&[Listed { ends: Some(day(399)), ..listed(ADA, 730) }], &known, &options, 400),
            [Ended]
        );
        assert_eq!(changes(&[Listed { counts: false, ..listed(ADA, 730) }], &known, &options, 400), [Ended]);
    }

    #[test]
    fn a_revoked_member_is_confirmed_again_only_by_an_answer() {
        let (list, known) = ([listed(ADA, 730)], [RollEntry { hold: Some(Hold::Revoked), ..entry(ADA) }]);
        assert_eq!(changes(&list, &known, &RollOptions::default(), 300), [Revoked]);
        assert_eq!(
            changes(&list, &known, &RollOptions { as_new: [2].into(), ..RollOptions::default() }, 300),
            [New]
        );
    }
}

mod site {
    use knackmesh_client::internals::check_colour;

    #[test]
    fn a_colour_is_dark_and_no_warning() {
        for fit in ["#5A2A82", "0a3d62", "#14532d", "#222222", "#6b1a4f", "#005EB8", "#006747"] {
            assert!(check_colour(fit).is_ok(), "{fit}");
        }
        for unfit in ["#3498db", "#8b0000", "#6b4a00", "#555500", "purple", "#123", "#000;}a{", "#ääää"] {
            assert!(check_colour(unfit).is_err(), "{unfit}");
        }
    }
}
