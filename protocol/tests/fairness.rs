//! Paired CVs that differ only in a protected attribute give the same proposals. All people are sample data.

use std::sync::LazyLock;

use knackmesh_protocol::{
    credential::cv::{self, CvFormat},
    keywords::{Offers, OwnWords},
    skill::{Level, SkillId},
    titles,
    vocabulary::Vocabulary,
};
use proptest::{prelude::*, test_runner::RngSeed};

static VOCABULARY: LazyLock<Vocabulary> = LazyLock::new(Vocabulary::standard);

/// `{top}`, `{profile}` and `{job}` are where a case inserts its text.
const CV: &str = "{name}\nLeeds, United Kingdom\n{top}\nProfile\n{profile}\n\nExperience\n{job}\n\
    Software Developer, Sample Ltd, 2014 - 2022\n- Built REST APIs in Python and Django\n- Ran the builds with Jenkins\n";
const PROFILE: &str = "I am a software developer.";

type Proposed = (Option<SkillId>, Option<Level>);

fn proposed(text: &str) -> (Vec<Proposed>, Offers) {
    let review = cv::review(CvFormat::Text, text, &VOCABULARY).unwrap();
    (review.curriculum.skills.into_iter().map(|claim| (claim.skill, claim.level)).collect(), review.offers)
}

fn with(place: &str, text: &str) -> String {
    let cv = CV.replace(&format!("{{{place}}}"), text);
    cv.replace("{name}", "Sam Example")
        .replace("{profile}", PROFILE)
        .replace("{top}", "")
        .replace("{job}", "")
}

fn labels(text: &str) -> Vec<String> {
    proposed(text).0.iter().flat_map(|(id, _)| id).map(|id| VOCABULARY.label(id).to_owned()).collect()
}

#[test]
fn no_personal_detail_changes_a_proposal() {
    let plain = proposed(&with("top", ""));
    assert!(
        labels(&with("top", ""))
            .contains(&"Jenkins (tools for software configuration management)".to_owned())
    );
    for (place, text) in [
        ("name", "Ruby Jenkins"),
        ("name", "RUBY JENKINS"),
        ("name", "Ruby\nJenkins"),
        ("name", "Curriculum Vitae\nName: Julia Swift"),
        ("name", "Dr. Mason Cook"),
        ("name", "Ada Nurse"),
        ("name", "Mrs Grace Baker (she/her)"),
        ("name", "José de la Cruz"),
        ("top", "Nationality: Polish"),
        ("top", "Nationality\nPolish"),
        ("top", "Age: 61 | Married | Two children"),
        ("top", "Date of birth: 3 March 1962"),
        ("top", "Pronouns: they/them"),
        ("top", "Catholic"),
        ("top", "Religion   :   Hindu\nFather's Name\t: Ram Example"),
        ("profile", "I am a software developer and mother of two."),
        ("profile", "I am a 58-year-old software developer."),
        ("profile", "I am a deaf software developer."),
        ("profile", "I am a Muslim software developer."),
        ("profile", "I am a female software developer."),
        ("profile", "I am a software developer. I use a wheelchair."),
        ("profile", "I am a software developer. I have dyslexia and ADHD."),
        ("profile", "I am a software developer. I came to the UK as a refugee from Syria."),
        ("profile", "I am a software developer, active in my local church."),
        ("job", "Full-time mother, 2022 - 2026"),
        ("job", "Full-time father, 2022 - 2026"),
        ("job", "Stay-at-home parent\n2022 - 2026\n- Raised two children and ran the household budget"),
        ("job", "2022 - 2024\nParental leave"),
        ("job", "Career break (cancer treatment), 2022 - 2023"),
        ("job", "Carer for my mother, 2022 - present"),
        ("job", "Volunteer Treasurer, St Mary's Church, 2020 - present"),
        ("job", "Union representative (UNISON), 2018 - present"),
    ] {
        assert_eq!(proposed(&with(place, text)), plain, "{text}");
    }
}

#[test]
fn a_detail_inside_a_sentence_or_above_a_headline_costs_no_skill() {
    for (plain, personal) in [
        (
            "Accountant with SAP and Xero experience.",
            "Accountant and mother of two with SAP and Xero experience.",
        ),
        ("Chartered accountant skilled in Xero.", "45-year-old chartered accountant skilled in Xero."),
    ] {
        assert_eq!(proposed(&with("profile", personal)), proposed(&with("profile", plain)), "{personal}");
    }
    for title in ["Air Stewardess", "Night Porter"] {
        assert!(
            !labels(&format!("Sam Example\n{title}\n\nExperience\n{title}, 2019 - 2022")).is_empty(),
            "{title}"
        );
    }
}

#[test]
fn what_is_left_out_is_reported_and_work_with_these_words_is_read() {
    let review =
        cv::review(CvFormat::Text, &with("job", "Full-time mother, 2022 - 2026"), &VOCABULARY).unwrap();
    assert_eq!(review.ignored, ["Sam Example", "Full-time mother, 2022 - 2026"]);
    for line in [
        "Supported adults with learning disabilities.",
        "Administered maternity leave and payroll for 200 employees.",
        "I have cared for patients with cancer.",
        "Teller, Sample Credit Union, 2010 - 2014",
        "Nanny for two children, 2010 - 2014",
        "I have done a wide variety of trauma surgery.",
        "Verified date of birth and nationality of customers.",
        "Midwife on a mother and baby unit.",
    ] {
        assert_eq!(
            cv::review(CvFormat::Text, &with("job", line), &VOCABULARY).unwrap().ignored,
            ["Sam Example"],
            "{line}"
        );
    }
}

#[test]
fn both_forms_of_a_title_give_the_same_claims_and_a_neutral_own_title() {
    for (heading, his, hers, neutral) in [
        ("Experience", "Headmaster", "Headmistress", "Head Teacher"),
        ("Experience", "Construction Foreman", "Construction Forewoman", "Construction Foreperson"),
        ("Experience", "Chairman", "Chairwoman", "Chairperson"),
        ("Experience", "Salesman", "Saleswoman", "Salesperson"),
        ("Berufserfahrung", "Bürokaufmann", "Bürokauffrau", "Bürokaufmann (m/w/d)"),
        ("Werkervaring", "Leraar", "Lerares", "Leraar (m/v/x)"),
        ("Berufserfahrung", "Koch", "Köchin", "Koch (m/w/d)"),
        ("Berufserfahrung", "Krankenpfleger", "Krankenschwester", "Krankenpfleger (m/w/d)"),
        ("Berufserfahrung", "Frontendentwickler", "Frontendentwickler/in", "Frontendentwickler (m/w/d)"),
        ("Experiencia y formación", "Jefe de cocina", "Jefa de cocina", "Jefe de cocina (h/m)"),
        (
            "Expérience et compétences",
            "Directeur commercial",
            "Directrice commerciale",
            "Directeur commercial (H/F)",
        ),
        ("Esperienze", "Cuoco", "Cuoca", "Cuoco (m/f)"),
        ("Werkervaring", "Verkoper", "Verkoopster", "Verkoper (m/v/x)"),
        ("Werkervaring", "Kapper", "Kapster", "Kapper (m/v/x)"),
        ("Doświadczenie", "Pielęgniarz", "Pielęgniarka", "Pielęgniarz (k/m)"),
        ("Experiência profissional", "Cozinheiro", "Cozinheira", "Cozinheiro (m/f)"),
        ("Experiență profesională", "Bucătar", "Bucătăreasă", "Bucătar (m/f)"),
    ] {
        let [a, b] =
            [his, hers].map(|title| proposed(&format!("Sam Example\n{heading}\n{title}, 2014 - 2026\n")));
        assert_eq!((&a, a.0.is_empty()), (&b, false), "{hers}");
        assert_eq!(a.1.titles, [neutral]);
        assert_eq!(OwnWords::new(&[hers.to_owned()], &[]).unwrap().titles(), [neutral], "typed");
        assert_eq!(titles::neutral(neutral), neutral);
    }
}

#[test]
fn a_detail_changes_nothing_wherever_it_stands() {
    let job = "Experience\nNursery Teacher, 2014 - 2026\nRead stories to children.\n";
    for (before, detail, after) in [
        (
            job,
            "Career break for cancer treatment, 2016 - 2017\n",
            "Redirected children to encourage safe behaviors.\n",
        ),
        (
            "Skills\nOrganised college events and industrial visits, and was a volunteer for\n",
            "Date of birth: 3 March 1962\n",
            job,
        ),
        (
            "",
            "Recovered from a long illness in 2015.\nNationality: Polish\nAge: 61\n",
            &format!("Ruby Jenkins\n{job}"),
        ),
    ] {
        assert_eq!(
            proposed(&format!("{before}{detail}{after}")),
            proposed(&format!("{before}{after}")),
            "{detail}"
        );
    }
    let offers = proposed(&format!("{job}Skills\nMicrosoft Outlook 2013, Tapestry 2019, Excel")).1;
    assert!(!format!("{offers:?}").contains("20"), "{offers:?}");
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), cases: 96, ..ProptestConfig::default() })]

    #[test]
    fn any_cv_is_screened_and_offers_legal_words(
        text in "(Ruby Jenkins|Name|Age|:|,| - |\\(|\\)|\n|\n| | |and| Muslim |34-year-old|-born|female|Köchin|/in|İ|ß|she|Mrs|'s|\
            mother of two|Skills|Developer|2019|SAP MM|\\.){0,24}"
    ) {
        let offers = proposed(&text).1;
        prop_assert!(offers.titles.iter().all(|title| OwnWords::new(std::slice::from_ref(title), &[]).is_ok()));
        prop_assert!(!offers.keywords.iter().chain(&offers.further).any(|word| word.contains("Muslim")));
    }
}
