//! What an entry of a hide list covers, and how one is read.

use knackmesh_protocol::hub::audience::{Hidden, HiddenError};
use proptest::{prelude::*, test_runner::RngSeed};

use super::{key, typed};

#[test]
fn a_name_covers_those_that_begin_with_its_words() {
    for (entry, name, is_covered) in [
        ("lakeside", "LAKESIDE Hospital", true),
        ("Lakeside Hospital Ltd.", "The Lakeside Hospital NHS Trust", true),
        ("Lake-side", "Lakeside, Inc.", true),
        ("St Mary's", "St. Marys Sample Clinic", true),
        ("Müller GmbH & Co. KG", "Mueller Muster AG", true),
        ("Smith and Sample", "Smith & Sample LLP", true),
        ("Muster e.V.", "Muster Verein", true),
        ("Exemple", "SARL Exemple", true),
        ("J.P.Sample", "JP Sample Bank", true),
        ("Société Exemple S.A.", "Societe Exemple", true),
        ("ОБРАЗЕЦ", "Образец банк", true),
        ("Lake", "Lakeside Hospital", false),
        ("Hospital", "Lakeside Hospital", false),
        ("Lakeside Hospital", "Lakeside Bakery", false),
        ("Ltd", "Lakeside Ltd", false),
    ] {
        assert_eq!(typed(entry).covers(None, name, &[]), is_covered, "{entry} and {name}");
    }
}

#[test]
fn a_picked_organisation_covers_its_did_and_its_namesakes() {
    let picked = Hidden::Organisation { did: key(1).did(), name: "Sample Inn Ltd".to_owned() };
    assert!(picked.covers(Some(&key(1).did()), "Renamed", &[]) && picked.covers(None, "SAMPLE INN", &[]));
    assert!(!picked.covers(Some(&key(2).did()), "Sample Inn Supplies", &[]));
}

#[test]
fn a_domain_covers_those_below_and_above_it() {
    for (entry, domain, is_covered) in [
        ("https://www.Lakeside.example/jobs?x=a@b.example", "lakeside.example", true),
        ("hr@lakeside.example", "ward7.lakeside.example", true),
        ("careers.lakeside.example", "www.lakeside.example", true),
        ("lakeside.example", "notlakeside.example", false),
        ("lakeside.example", "lakeside.example.org", false),
        ("north.trust.example", "south.trust.example", false),
    ] {
        assert_eq!(typed(entry).covers(None, "", &[domain.to_owned()]), is_covered, "{entry} and {domain}");
    }
}

#[test]
fn what_names_nobody_or_too_many_is_refused() {
    for text in ["gmail.com", "boss@GMX.de", "yahoo.co.uk"] {
        assert_eq!(Hidden::parse(text), Err(HiddenError::MailProvider), "{text}");
    }
    assert_eq!(Hidden::parse("live.sample.example"), Ok(Hidden::Domain("live.sample.example".to_owned())));
    assert_eq!(Hidden::parse(" -- \u{200b}"), Err(HiddenError::Empty));
    assert_eq!(Hidden::parse(&"long ".repeat(50)), Err(HiddenError::TooLong));
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(126), cases: 2000, ..ProptestConfig::default() })]

    #[test]
    fn an_entry_is_legal_reads_back_and_covers_what_was_typed(
        text in prop_oneof!["\\PC{0,120}", any::<String>(), "(https?://|did:web:|a@|www\\.|\\*\\.)?[a-cwÄİ.:/@ &'-]{0,24}"],
    ) {
        if let Ok(entry) = Hidden::parse(&text) {
            prop_assert!(entry.is_legal());
            prop_assert_eq!(Hidden::parse(&entry.to_string()), Ok(entry.clone()));
            let is_covered = match &entry {
                Hidden::Organisation { did, .. } => entry.covers(Some(did), "", &[]),
                Hidden::Name(name) => entry.covers(None, name, &[]),
                Hidden::Domain(domain) => entry.covers(None, "", std::slice::from_ref(domain)),
            };
            prop_assert!(is_covered && !entry.covers(None, "", &[]));
        }
    }
}
