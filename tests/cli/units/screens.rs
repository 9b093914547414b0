//! How the web UI reads its forms, and names what it shows.

use knackmesh_client::jobs::read_pay;
use knackmesh_http::internals::*;
use knackmesh_node::api::{Error, Exit, inquiry::details::WebsiteState, search::number::person};
use knackmesh_protocol::{
    inquiry::{Job, OrText, Purpose},
    limits::PAGE_FIELDS_MAX,
    place::Hours,
    role::{Pay, Per},
    time::Timestamp,
    vocabulary::{Vocabulary, licence},
};

#[test]
fn an_issuer_is_named_by_its_address_or_its_website() {
    let read = |text| issuer(text).map(|did| did.as_str().to_owned());
    assert_eq!(read("https://school.example/").as_deref(), Some("did:web:school.example"));
    assert_eq!(read("school.example").as_deref(), Some("did:web:school.example"));
    assert_eq!(read("did:web:school.example").as_deref(), Some("did:web:school.example"));
    assert_eq!((read(""), read("two words"), read("did:key:z6Mk")), (None, None, None));
}

#[test]
fn a_refused_form_keeps_its_values_as_text_and_names_no_command() {
    let mut form = Form::of(Language::German, Sent::of(b"town=%22%3E%3Cb%3E&phrase=secret").unwrap());
    form.error("town", &Error::new(Exit::Usage, "give --town", "run `knack profile`"));
    let field = form.field("town", "language").render().into_string();
    assert!(
        field.contains("value=\"&quot;&gt;&lt;b&gt;\"") && field.contains("aria-describedby=\"town-fault\""),
        "{field}"
    );
    assert!(!field.contains("--town") && !field.contains("knack"), "{field}");
    assert!(!form.field("phrase", "language").kind("password").render().into_string().contains("secret"));
}

#[test]
fn a_stated_name_is_marked_until_the_trust_list_or_a_domain_backs_it() {
    let mut names = Names::default();
    names.listed.insert("did:key:listed".to_owned(), "A <b>School</b>".to_owned());
    for (did, state) in [("did:key:yes", WebsiteState::Verified), ("did:key:no", WebsiteState::NotConfirmed)]
    {
        let check = serde_json::json!({ "domain": "park.example", "state": state, "at": Timestamp::EPOCH.to_string() });
        let check = serde_json::from_value(check).expect("a check");
        names.directory.websites.insert(did.to_owned(), check);
    }
    let called = |did| names.stated(Language::English, did, Some("Park"));
    assert_eq!(called("did:key:listed"), "A <b>School</b>");
    assert_eq!(called("did:key:yes"), "Park (park.example)");
    assert_eq!(called("did:key:no"), "Park (not verified)");
    assert_eq!(names.of(Language::English, "did:web:b.example"), "b.example");
    assert!(names.of(Language::English, "did:web:b.example:dean").starts_with("Unnamed organisation "));
    assert!(names.of(Language::English, "did:key:other").starts_with("Unnamed organisation "));
    assert!(names.is_taken("did:key:no", "a <b>school</b>"));
    assert!(!names.is_taken("did:key:listed", "A <b>School</b>"));
}

#[test]
fn what_knack_worded_is_translated_and_what_was_typed_stays() {
    let pay = Pay { currency: "EUR".parse().unwrap(), from: 390_000, to: 460_000, per: Per::Month };
    let (hours, words) = (Some(OrText::Value(Hours::PartTime)), pay.to_string());
    let job = Job { place: "Bonn".into(), hours, pay: Some(OrText::Value(pay)), ..Job::default() };
    assert_eq!(request(&job, Language::German), ["Bonn", "Teilzeit", "3.900 bis 4.600 EUR im Monat"]);
    let (hours, pay) = (Some("part-time".into()), Some(words.as_str().into()));
    let typed = Job { place: "remote".into(), hours, pay, ..Job::default() };
    assert_eq!(request(&typed, Language::German), ["remote", "part-time", words.as_str()]);
    assert_eq!(purpose(Some(Purpose::Application), "job application", Language::German), "Bewerbung");
    assert_eq!(purpose(None, "job application", Language::German), "job application");
}

#[test]
fn pay_is_read_back_in_both_languages() {
    let amounts = [("EUR", 390_000, 460_000), ("CHF", 1850, 1850), ("JPY", 1200, 1_500_000)];
    for (currency, from, to) in amounts {
        for per in [Per::Hour, Per::Day, Per::Month, Per::Year] {
            let pay = Pay { currency: currency.parse().unwrap(), from, to, per };
            for language in Language::ALL {
                let text = pay_text(&pay, language);
                assert_eq!(read_pay(&text).as_ref(), Some(&pay), "{text}");
            }
        }
    }
}

#[test]
fn every_replaced_label_is_an_occupation() {
    let vocabulary = Vocabulary::standard();
    for (label, _) in JOB_TITLES {
        assert!(vocabulary.occupations().iter().any(|one| one.label == label), "{label}");
    }
}

#[test]
fn common_titles_are_spelled_as_they_were_written() {
    for title in [
        "Wundexpertin für Pflegekräfte",
        "Geprüfte Fachkraft für Qualitätsmanagement",
        "Infection Control on the Ward",
        "Care of Fur Animals",
    ] {
        let spelled = licence::credential_id(title).and_then(|id| certificate_title(&id));
        assert_eq!(spelled.as_deref(), Some(title));
    }
}

const NURSE: &str = "nurse responsible for general care";

fn in_each_language(test: impl Fn(Labels<'_>)) {
    let (vocabulary, pack) = (Vocabulary::standard(), Pack::default());
    for language in Language::ALL {
        test(Labels { vocabulary: &vocabulary, pack: &pack, language });
    }
}

#[test]
fn a_name_means_the_same_in_each_language_and_its_label_means_it_again() {
    in_each_language(|labels| {
        for (typed, label) in
            [("nurse", NURSE), ("Krankenpflegerin", NURSE), ("Wundversorgung", "carry out wound care")]
        {
            let picked = labels.resolve(typed, Wanted::Either).unwrap();
            assert_eq!((picked.label.as_str(), picked.is_occupation), (label, label == NURSE));
            assert_eq!(labels.named(label), labels.of(&picked.id));
            assert_eq!(labels.resolve(&labels.of(&picked.id), Wanted::Either), Ok(picked));
        }
    });
}

#[test]
fn a_nurse_never_nurses_trees() {
    in_each_language(|labels| {
        let refused = labels.resolve("nurse", Wanted::Skill).unwrap_err();
        assert!(refused.contains("nurse") && !refused.contains("trees"), "{refused}");
        for wanted in [Wanted::Skill, Wanted::Occupation, Wanted::Either] {
            let offers = labels.offers("nurse", wanted);
            assert!(
                (1..=OFFERS).contains(&offers.len()) && offers.iter().all(|(name, _)| name != "nurse trees")
            );
        }
    });
}

#[test]
fn a_part_of_a_name_brings_up_names_in_the_readers_language() {
    in_each_language(|labels| {
        let offers = |typed: &str, name: &str| {
            labels.offers(typed, Wanted::Either).iter().any(|(offered, _)| offered == name)
        };
        match labels.language {
            Language::German => {
                assert!(offers("wundv", "Wundversorgung") && offers("Krankenpf", "Pflegefachkraft"))
            }
            _ => assert!(offers("electrici", "electrician")),
        }
        assert!(offers("cscs", "CSCS card"));
        assert!(
            labels.offers("w", Wanted::Either).is_empty()
                && labels.offers("zzzzqq", Wanted::Either).is_empty()
        );
    });
}

#[test]
fn a_list_keeps_names_with_commas_whole_and_marks_an_unknown_one() {
    in_each_language(|labels| {
        let mut form = Form::new(labels.language);
        form.sent.set(
            "skills",
            "Erste Hilfe, data extraction, transformation and loading tools;first aid\r\nSQL,",
        );
        assert_eq!(labels.read_all(&mut form, "skills", Wanted::Skill).len(), 3);
        assert!(labels.read(&mut form, "empty", Wanted::Skill).is_none() && !form.has_faults());
        form.sent.set("skill", "zzzzqq");
        assert!(labels.read(&mut form, "skill", Wanted::Skill).is_none() && form.is_faulty("skill"));
    });
}

#[test]
fn a_screen_shows_the_chosen_menu_unless_it_belongs_to_another() {
    assert!(Role::ALL.iter().all(|role| role.menu().len() <= 6));
    assert_eq!(Role::of_screen(Some(Role::Hire), "/inbox"), Role::Hire);
    assert_eq!(Role::of_screen(Some(Role::Issue), "/settings"), Role::Issue);
    assert_eq!(Role::of_screen(Some(Role::Work), "/find"), Role::Hire);
    assert_eq!(Role::of_screen(None, "/inbox"), Role::Work);
}

#[test]
fn a_person_has_a_name_that_stays_and_differs() {
    let (ada, ben) = (person("did:key:ada"), person("did:key:ben"));
    assert_eq!((ada.len(), person("did:key:ada") == ada, ada == ben), (6, true, false));
}

fn form(query: &str) -> Form {
    Form::of(Language::German, Sent::of(query.as_bytes()).unwrap())
}

#[test]
fn an_ambiguous_town_is_offered_as_a_choice_that_holds_only_for_that_name() {
    let mut asked = form("town=Frankfurt");
    assert_eq!(read_town(&mut asked, "town"), None);
    assert!(
        town_field(&asked, "town", "places-town").into_string().contains("Frankfurt (Oder), Deutschland")
    );
    let mut chosen = form("town=Frankfurt&town-choice=2925535");
    assert!(read_town(&mut chosen, "town").is_some() && !chosen.has_faults());
    assert_eq!(chosen.sent.get("town"), "Frankfurt (Oder), Deutschland");
    assert_eq!(read_town(&mut form("town=Springfield&town-choice=2925535"), "town"), None);
}

#[test]
fn an_invented_code_and_a_misspelled_language_are_questioned() {
    let mut sent = form("country=DE-BR&languages=German,+Englsch,+de+fr");
    assert_eq!(read_country(&mut sent, "country"), None);
    assert!(sent.at("country").into_string().contains("Meinten Sie Deutschland?"));
    assert_eq!(languages(Language::English, &read_languages(&mut sent, "languages")), "German, French");
    assert!(sent.at("languages").into_string().contains("Englisch"));
}

#[test]
fn fields_are_read_as_browsers_write_them() {
    let sent = Sent::of("skill=wound+care&skill=%C3%84rztin&level=&=x&lone".as_bytes()).expect("a form");
    assert_eq!(sent.all("skill").collect::<Vec<_>>(), ["wound care", "Ärztin"]);
    assert_eq!((sent.get("level"), sent.get("lone"), sent.get("none")), ("", "", ""));
    assert!(Sent::of(&b"a&".repeat(PAGE_FIELDS_MAX)).is_ok());
    assert!(Sent::of(&b"a&".repeat(PAGE_FIELDS_MAX + 1)).is_err());
}

#[tokio::test(start_paused = true)]
async fn slow_work_outlasts_the_requests_that_wait_for_it() {
    let (finish, finished) = tokio::sync::oneshot::channel();
    let slow = Slow::new(tokio::spawn(async { finished.await.ok() }));
    let look = || tokio::time::timeout(std::time::Duration::from_secs(10), slow.result(|result| *result));
    assert!(look().await.is_err() && look().await.is_err());
    finish.send("plan").expect("it still runs");
    assert_eq!([look().await.ok(), look().await.ok()], [Some(Some(Some("plan"))); 2]);
}
