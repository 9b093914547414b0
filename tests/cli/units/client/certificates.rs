//! All certificates and people are sample data.

use jiff::civil::Date;
use knackmesh_client::internals::{Reading, Source, read_certificate as read};
use knackmesh_node::files::layout::{Layout, Line};
use proptest::prelude::*;

const SAMPLES: [(&str, &str, &str, &str); 11] = [
    (
        "Wharfe Institute of Joining\nWelder Qualification Certificate\nJo Sample\nhas passed the test in tungsten \
         inert gas welding\nto ISO 9606-1 on 14 March 2025\nValid until 13 March 2028 No. WQ-20417",
        "Welder Qualification Certificate",
        "Wharfe Institute of Joining",
        "2028-03-13",
    ),
    (
        "| CERTIFICATE OF COMPLETION |\nThis is to certify that\nJo Sample\nhas successfully completed the course\n\
         Food Safety for Supervisors\nissued by Sample Training Ltd on 2 May 2026\nThis certificate is valid for \
         three (3) years",
        "Food Safety for Supervisors",
        "Sample Training Ltd",
        "2029-05-01",
    ),
    (
        "Sample Heart Association\nBasic Life Support\nJo Sample\nhas successfully completed the evaluations\n\
         Issue Date Renew By\n03/14/2025 03/2027",
        "Basic Life Support",
        "Sample Heart Association",
        "2027-03-31",
    ),
    (
        "Musterakademie GmbH\nTeilnahmebescheinigung\nJo Muster, geboren am 01.02.1990,\nhat am Lehrgang\n\
         Ladungssicherung im Straßenverkehr\nam 12.09.2026 erfolgreich teilgenommen.\nGültig bis: 11.09.2031",
        "Ladungssicherung im Straßenverkehr",
        "Musterakademie GmbH",
        "2031-09-11",
    ),
    (
        "University of Sampleton\nhas conferred upon\nJo Sample\nthe degree of\nBachelor of Science in\nNursing\n\
         on the 14th day of June, 2019",
        "Bachelor of Science in Nursing",
        "University of Sampleton",
        "",
    ),
    (
        "Liftwell\nCertificate of Training\nAwarded to Jo Sample\nfor successfully completing Counterbalance \
         Forklift Operation on June 3rd, 2026\n3 June 2026 June 2nd, 2029\nDate Expiry date",
        "Counterbalance Forklift Operation",
        "Liftwell",
        "2029-06-02",
    ),
    (
        "Diploma in Bookkeeping\nThis certifies that Jo Sample\nCertificate number 40123\nExpires 03/04/2027",
        "Diploma in Bookkeeping",
        "",
        "2027-03-04",
    ),
    ("Certificate of Achievement\nhas been awarded to\nJo Sample", "", "", ""),
    (
        "Sample Council\nImmediate Life Support (ILS)\nProvider Certificate\nJo Sample RN\nsuccessfully completed the \
         course held at\nSampleton Infirmary on 9th June 2026\nThis certificate is valid for one year",
        "Immediate Life Support (ILS)",
        "Sample Council",
        "2027-06-08",
    ),
    (
        "Sample Hospitals Trust\nCertificate of Attendance\nJo Sample\nattended the study day\nVenepuncture and \
         Cannulation\non 21 September 2026\nRenewal due: September 2029",
        "Venepuncture and Cannulation",
        "Sample Hospitals Trust",
        "2029-09-30",
    ),
    (
        "Sample Training Ltd\nCERTIFICATE OF BASIC TRAINING\nThis is to certify that\nJo Sample\nhas attended a \
         course and passed the test of basic operating skills on\nCounterbalance Lift Truck B1\nDate of test: \
         14/03/2025\nRefresher recommended by: 14/03/2028",
        "Counterbalance Lift Truck B1",
        "Sample Training Ltd",
        "2028-03-14",
    ),
];

#[test]
fn title_issuer_and_expiry_are_read_and_the_holder_is_not() {
    for (text, title, issuer, expires) in SAMPLES {
        let Reading { certificate: read, subject, .. } = read(text, Source::Picture, None).unwrap();
        let found = [read.title, read.issuer.unwrap_or_default(), read.expires.unwrap_or_default()];
        assert_eq!(found, [title, issuer, expires], "{text}");
        assert!(!subject.contains("Jo "), "{subject}");
    }
}

#[test]
fn size_and_position_tell_the_title_from_the_name_and_the_hours() {
    for (lines, title) in [
        (
            &[
                ("Certificate of Completion", 20.0),
                ("Jo Sample", 30.0),
                ("has completed 12.5 total hours of", 10.0),
                ("Spreadsheet Basics", 24.0),
            ][..],
            "Spreadsheet Basics",
        ),
        (
            &[
                ("Certificate", 12.0),
                ("Data Analysis with", 24.0),
                ("Spreadsheets", 24.0),
                ("Jo White", 34.0),
                ("Length 4 hours", 8.0),
            ],
            "Data Analysis with Spreadsheets",
        ),
    ] {
        let placed = |(&(text, size), y): (&(&str, f32), u16)| Line {
            text: text.to_owned(),
            size,
            y: f32::from(y),
            confidence: 95.0,
        };
        let layout = Layout {
            lines: lines.iter().zip((200..).step_by(60)).map(placed).collect(),
            width: 1400.0,
            height: 1000.0,
        };
        let text: Vec<&str> = lines.iter().map(|(text, _)| *text).collect();
        assert_eq!(read(&text.join("\n"), Source::Picture, Some(&layout)).unwrap().certificate.title, title);
    }
}

#[test]
fn a_guessed_or_missing_expiry_is_reported() {
    let notes = |text| read(text, Source::Picture, None).unwrap().notes.concat();
    assert_eq!(notes(SAMPLES[0].0), "");
    assert!(notes(SAMPLES[1].0).contains("36 months from 2026-05-02"));
    assert!(notes(SAMPLES[6].0).contains("2027-03-04 or 2027-04-03"));
    assert!(notes("First Aid Certificate\nValid until l3 Mrch").contains("not recognised"));
}

#[test]
fn a_cv_that_lists_certificates_is_none() {
    for text in [
        "Jo Sample\nExperience\nJo has completed an apprenticeship\nFirst Aid Certificate\nvalid until 3 May 2027",
        "Welder\nForklift licence\nvalid until 3 May 2027",
        "Jo Sample\nAnalyst\nBuilt SQL reports, which I presented to the board.",
        "Jo has completed many projects in Rust and SQL.",
    ] {
        assert!(read(text, Source::Document, None).is_none(), "{text}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: prop::test_runner::RngSeed::Fixed(1), cases: 128, ..ProptestConfig::default() })]

    #[test]
    fn any_order_of_words_gives_a_valid_draft_or_none(picks in prop::collection::vec(any::<prop::sample::Index>(), 0..40)) {
        let pieces: Vec<&str> = SAMPLES.iter().flat_map(|one| one.0.split_inclusive([' ', '\n'])).collect();
        let text: String = picks.iter().map(|pick| *pick.get(&pieces)).collect();
        if let Some(Reading { certificate, .. }) = read(&text, Source::Picture, None) {
            prop_assert!(certificate.title.split_whitespace().all(|word| text.contains(word)));
            prop_assert!(certificate.expires.is_none_or(|day| day.parse::<Date>().is_ok()));
        }
    }
}
