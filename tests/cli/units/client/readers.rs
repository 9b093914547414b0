//! The readers of adverts, catalogues, contracts and prices.

mod advert_facts {
    use knackmesh_client::{
        internals::{read_advert as read, title},
        jobs::read_pay,
    };
    use knackmesh_node::api::jobs::Advert;
    use knackmesh_protocol::place::Hours;

    fn facts(text: &str) -> Advert {
        read(text.to_owned(), text, "en", &[], "2026-12-25".parse().unwrap())
    }

    #[test]
    fn a_closing_date_is_read_unless_it_is_ambiguous() {
        for (text, expected) in [
            ("Apply by 31 January to jobs@a.example.", "2027-01-31"),
            ("Closing date: December 28th, 2026", "2026-12-28"),
            ("Bewerben Sie sich bis zum 15.02.2027.", "2027-02-15"),
            ("Application deadline 2027-03-01", "2027-03-01"),
            ("Closing date:14.03.28", "2028-03-14"),
            ("Apply by 5:30 March 14, 12 noon", "2027-03-14"),
            ("Apply by 02/03/2027", ""),
            ("Location: Leeds\nApply by 02/03/2027", "2027-03-02"),
            ("Location: Dayton, OH\nApply by 02/03/2027", "2027-02-03"),
            ("Apply by 31 February", ""),
            ("Start by 1 March", ""),
        ] {
            assert_eq!(facts(text).closes, expected.parse().ok(), "{text}");
        }
    }

    #[test]
    fn a_title_is_never_cut_within_brackets() {
        for (headline, expected) in [
            ("Designer (Full-Time, San Francisco)", "Designer"),
            ("Engineer (Backend, Rust)", "Engineer (Backend, Rust)"),
            ("Engineer (Backend, Rust) - Leeds", "Engineer (Backend, Rust)"),
            ("Designer (Full-Time, San Francisco) | Sample Works", "Designer"),
            ("Staff Nurse (Band 5) - Leeds", "Staff Nurse (Band 5)"),
        ] {
            assert_eq!(title(headline, None), expected);
        }
    }

    #[test]
    fn few_weekly_hours_are_part_time() {
        for (text, expected) in [
            ("We need 15~20 hours per week from you.", Some(Hours::PartTime)),
            ("Hours: 22.5 hrs/week", Some(Hours::PartTime)),
            ("20 to 40 hours a week", None),
            ("You teach 12 hours a week.\nThe post has 37.5 hours per week.", None),
            ("You spend 16 hours a week on site.", None),
            ("Overtime is at most 10 hours a week.", None),
            ("Full time\nYou teach 20 hours a week.", Some(Hours::FullTime)),
        ] {
            assert_eq!(facts(&format!("Tutor\n{text}")).hours, expected, "{text}");
        }
    }

    #[test]
    fn pesos_without_a_period_are_not_taken_for_annual_pay() {
        let pay = |place: &str| facts(&format!("Cook\nLocation: {place}\nSalary: $22,000")).pay;
        assert!(pay("Dayton, OH").is_some() && pay("Monterrey, Mexico").is_none());
    }

    #[test]
    fn any_text_is_read_or_passed_over() {
        let pieces = Vec::from_iter("€|1|31|.|,|’| |\n|-|EUR|k|month|apply by |may|/|(m/f)|ß|٣|$|İ|Pay:|Location:|Leeds| in |PA|99999999999999999".split('|'));
        let mut state = 36_u64;
        for _ in 0..3000 {
            let mut text = String::new();
            for _ in 0..state % 11 + 1 {
                state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
                text.push_str(pieces[(state >> 33) as usize % pieces.len()]);
            }
            let advert = facts(&text);
            for pay in advert.pay.into_iter().chain(read_pay(&text)) {
                assert!(0 < pay.from && pay.from <= pay.to, "{text}");
            }
            assert!(advert.closes.is_none() || text.contains("apply"), "{text}");
            assert!(advert.title.len() <= 2 * text.len(), "{text}");
        }
    }
}

mod advert_pay {
    use knackmesh_client::jobs::read_pay;
    use knackmesh_protocol::role::Per;

    #[test]
    fn pay_is_read_as_adverts_write_it() {
        for (text, expected) in [
            ("- EUR 3,900 to 4,600 a month, and a pension", Some(("EUR", 390_000, 460_000, Per::Month))),
            ("3.900 bis 4.600 € brutto im Monat", Some(("EUR", 390_000, 460_000, Per::Month))),
            ("Stundenlohn: 18,50 Euro", Some(("EUR", 1850, 1850, Per::Hour))),
            ("A €50 voucher a month\nSalary: £35-42k", Some(("GBP", 3_500_000, 4_200_000, Per::Year))),
            ("Leeds, £38-44k, full time", Some(("GBP", 3_800_000, 4_400_000, Per::Year))),
            ("$25/hr", Some(("USD", 2500, 2500, Per::Hour))),
            ("all 30 days a year", None),
            ("EUR 4,600 to 3,900", None),
        ] {
            let pay = read_pay(text);
            assert_eq!(
                pay.as_ref().map(|pay| (pay.currency.as_str(), pay.from, pay.to, pay.per)),
                expected,
                "{text}"
            );
        }
    }
}

mod catalogue {
    use knackmesh_client::internals::{Course, read_courses};

    fn read(text: &str) -> Vec<Course> {
        read_courses(text, &mut Vec::new()).unwrap_or_default()
    }

    const COURSE: &str = r#"{"@context": "https://schema.org", "@type": "Course", "name": "SQL in a week",
        "provider": {"@type": "Organization", "name": "City college"},
        "teaches": ["SQL", {"@type": "DefinedTerm", "name": "data quality assessment"}],
        "coursePrerequisites": "use spreadsheets software", "offers": {"price": 390, "priceCurrency": "EUR"},
        "hasCourseInstance": [{"@type": "CourseInstance", "courseWorkload": "PT40H"}], "url": "https://a.example/sql"}"#;

    #[test]
    fn a_course_is_found_alone_in_a_list_and_in_a_page() {
        let list = format!(r#"{{"@graph": [{{"@type": "Organization"}}, {COURSE}]}}"#);
        let page =
            format!("<html><script type=\"application/ld+json\">{COURSE}</script><p>Welcome</p></html>");
        for text in [COURSE, &list, &page] {
            let found = read(text);
            assert_eq!(found.len(), 1, "{text}");
            let course = &found[0];
            assert_eq!(course.title, "SQL in a week");
            assert_eq!(course.teaches, ["SQL", "data quality assessment"]);
            assert_eq!(course.needs, ["use spreadsheets software"]);
            assert_eq!(
                (course.price.as_deref(), course.duration.as_deref()),
                (Some("390 EUR"), Some("PT40H"))
            );
            assert_eq!(course.provider.as_deref(), Some("City college"));
        }
    }

    #[test]
    fn a_damaged_page_is_read_as_far_as_it_goes() {
        let page = format!("<script type=\"application/ld+json\">{COURSE}</script>");
        let ends = (0..page.len()).filter(|end| page.is_char_boundary(*end));
        assert!(ends.map(|end| read(&page[..end]).len()).all(|found| found <= 1));
        let mut state = 26_usize;
        for _ in 0..5_000 {
            state = state.wrapping_mul(1_103_515_245).wrapping_add(12_345) % 0x7fff_ffff;
            let (at, with) =
                (state % page.len(), ["{", "}", "[", "\"", ":", "null", "1e9", "é"][state / 7 % 8]);
            let damaged = format!("{}{with}{}", &page[..at], &page[at + 1..]);
            assert!(read(&damaged).len() <= 1, "{damaged}");
        }
    }

    #[test]
    fn what_has_no_course_has_none_and_depth_ends() {
        let deep = format!("{}{COURSE}{}", "[".repeat(200), "]".repeat(200));
        for text in ["", "{}", "[1, null]", "<script type='application/ld+json'>{", "title,days", &deep] {
            assert!(read(text).is_empty(), "{text}");
        }
    }
}

mod contract {
    use std::path::Path;

    use knackmesh_client::readers::contract::parse;
    use knackmesh_node::api::{Error, Proposal, TrustRow};
    use knackmesh_protocol::{time::Timestamp, vocabulary::Vocabulary};

    const NOW: Timestamp = Timestamp::from_unix_ms(1_800_000_000_000);

    fn read(text: &str) -> Result<Proposal, Error> {
        let school = TrustRow {
            issuer: "did:key:z6MkiTBz1ymuepAQ4HEHYSF1H8quG5GLVVQR3djdX3mDooWp".parse().unwrap(),
            name: Some("City College".to_owned()),
            distrusted: false,
            skills: Vec::new(),
            own: true,
            from: Vec::new(),
        };
        parse(text, Path::new("contract.toml"), &[school], NOW, &Vocabulary::sample())
    }

    #[test]
    fn an_employer_writes_it_by_hand() {
        let toml = "title = \"Move\"\nends = 2027-06-30\nissuers = [\"city college\"]\n\n\
                    [[seats]]\nname = \"one\"\nneeds = [\"rust=4\", \"kubernetes | nomad = 2\"]\ngains = [\"rust=5\"]\n\
                    [[seats]]\nname = \"two\"\nneeds = [\"rust\"]\n";
        let proposal = read(toml).unwrap();
        assert_eq!(proposal.ends.to_string(), "2027-06-30T23:59:59Z");
        assert_eq!((proposal.quorum, proposal.issuers.len()), (2, 1));
        let (name, needs, gains) = &proposal.seats[0];
        assert_eq!((name.as_str(), needs.len(), needs[1].any_of().len()), ("one", 2, 2));
        assert_eq!((gains[0].level.get(), proposal.seats[1].2[0].level.get()), (5, 3));
        let json = r#"{"title": "Move", "ends": "90days", "seats": [{"name": "one", "needs": ["rust"]}]}"#;
        assert_eq!(read(json).unwrap().ends, NOW.plus_ms(90 * 86_400_000));
    }

    proptest::proptest! {
        #![proptest_config(proptest::prelude::ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..proptest::prelude::ProptestConfig::with_cases(64) })]

        /// Whatever is written, it is a proposal or a refusal that says what to do.
        #[test]
        fn any_text_is_read_or_refused(needs in "[a-z|= \"0-9\\[\\]]{0,24}", ends in "[0-9a-z:-]{0,12}") {
            let text = format!("title = \"T\"\nends = \"{ends}\"\n[[seats]]\nname = \"one\"\nneeds = [\"{needs}\"]\n");
            if let Err(refusal) = read(&text) {
                assert!(!refusal.message.is_empty() && !refusal.hint.is_empty());
            }
        }
    }

    #[test]
    fn an_error_names_the_line_and_what_to_do() {
        let with = |seat: &str| format!("title = \"Move\"\nends = \"30days\"\n[[seats]]\n{seat}\n");
        for (text, line, named) in [
            (with("name = \"one\"\nneeds = [\"rsut\"]"), "line 5", "rsut"),
            (with("name = \"one\"\nneeds = [\"rust=7\"]"), "line 5", "is not a level"),
            (with("name = \"one\"\nneeds = []"), "line 4", "needs nothing"),
            (with("name = \"one\"\nneed = [\"rust\"]"), "line 5", "need"),
            (
                with("name = \"one\"\nneeds = [\"rust\"]\n[[seats]]\nname = \"One\"\nneeds = [\"rust\"]"),
                "line 4",
                "two seats",
            ),
            (
                "issuers = [\"Nobody\"]\n".to_owned() + &with("name = \"one\"\nneeds = [\"rust\"]"),
                "line 1",
                "Nobody",
            ),
            (
                "title = \"Move\"\nends = \"soon\"\nseats = []".to_owned(),
                "line 2",
                "not a date or a duration",
            ),
        ] {
            let refusal = read(&text).unwrap_err();
            assert!(refusal.message.contains(line) && refusal.message.contains(named), "{text}\n{refusal:?}");
            assert!(!refusal.hint.is_empty());
        }
    }
}

mod money {
    use knackmesh_client::internals::{days, highest_price, price, span};
    use knackmesh_protocol::role::{Cost, Currency};

    fn cost(text: &str, usual: &Currency) -> Option<Cost> {
        price(text, usual, None).ok().map(|price| price.cost)
    }

    #[test]
    fn money_is_read_as_people_write_it() {
        let euro: Currency = "EUR".parse().unwrap();
        let read =
            |text: &str| cost(text, &euro).map(|cost| (cost.amount, cost.currency.as_str().to_owned()));
        for (text, amount, currency) in [
            ("1290", 129_000, "EUR"),
            ("1,290.00 EUR", 129_000, "EUR"),
            ("€ 1.290,-", 129_000, "EUR"),
            ("1 290,50 €", 129_050, "EUR"),
            ("CHF 1'290.5", 129_050, "CHF"),
            ("12.5", 1250, "EUR"),
            ("1.290", 129_000, "EUR"),
            ("JPY 30,000", 30_000, "JPY"),
            ("free", 0, "EUR"),
        ] {
            assert_eq!(read(text), Some((amount, currency.to_owned())), "{text}");
        }
        for text in ["", "on request", "-5", "100 to 200", "99999999999999999999999", "1.2345 EUR"] {
            assert_eq!(read(text), None, "{text}");
        }
    }

    #[test]
    fn whatever_stands_in_a_cell_is_read_or_refused() {
        let euro: Currency = "EUR".parse().unwrap();
        let pieces = [
            "€", "1", "90", ".", ",", "'", " ", "\u{a0}", "-", "EUR", "zł", "P", "T", "D", "h", "week", "½",
            "٣", "ß",
        ];
        // A generator with a seed of its own: the cases are the same each time.
        let mut state = 26_u64;
        for _ in 0..20_000 {
            let mut text = String::new();
            for _ in 0..state % 7 + 1 {
                state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
                text.push_str(pieces[(state >> 33) as usize % pieces.len()]);
            }
            let has_digit = text.contains(|c: char| c.is_ascii_digit());
            assert!(cost(&text, &euro).is_none() || has_digit, "{text}");
            assert!(days(&text).or(span(&text)).is_none_or(|days| days > 0 && has_digit), "{text}");
            assert!(highest_price(&text, &euro).is_none() || has_digit, "{text}");
        }
    }

    #[test]
    fn ranges_and_sentences_give_their_upper_end() {
        let euro: Currency = "EUR".parse().unwrap();
        let read = |text: &str| {
            highest_price(text, &euro)?
                .ok()
                .map(|price| (price.cost.amount, price.cost.currency.as_str().to_owned()))
        };
        for (text, amount, currency) in [
            ("Free; certificate for $49 USD", 4900, "USD"),
            ("FREE-Add a Verified Certificate for $199 USD", 19_900, "USD"),
            ("£100-200", 20_000, "GBP"),
            ("100 to 200", 20_000, "EUR"),
            ("Members: 90 €, others: 120 €", 12_000, "EUR"),
        ] {
            assert_eq!(read(text), Some((amount, currency.to_owned())), "{text}");
        }
        for text in
            ["from £99", "£49 per month", "£50 deposit", "-5 EUR", "£90 or 120 €", "Level 2", "£450 + £50"]
        {
            assert_eq!(read(text), None, "{text}");
        }
        for (text, expected) in [
            ("1 - 3 Months", Some(90)),
            ("Approx. 20 hours to complete", Some(3)),
            ("5-10 hours per week, for 6 weeks", Some(42)),
            ("Beginner · Course · 1 - 4 Weeks", Some(28)),
            ("12.5 total hours", Some(2)),
            ("3 hours/week", None),
            ("2 days or 3 weeks", None),
            ("Self-paced", None),
        ] {
            assert_eq!(span(text), expected, "{text}");
        }
    }

    #[test]
    fn time_is_read_as_people_write_it() {
        for (text, expected) in [
            ("10", 10),
            ("2 weeks", 14),
            ("1 day", 1),
            ("40 hours", 5),
            ("3 Monate", 90),
            ("P10D", 10),
            ("PT22H", 3),
            ("P1Y2M", 425),
            ("PT90M", 1),
        ] {
            assert_eq!(days(text), Some(expected), "{text}");
        }
        for text in ["", "soon", "P", "PT", "P3", "10 moons", "99999999999999999999 years", "Px"] {
            assert_eq!(days(text), None, "{text}");
        }
    }
}
