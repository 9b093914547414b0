//! Applications to posted jobs, and postings that renew until their closing date.

use std::fs;

use knackmesh::{
    Client,
    client::{inquiry::OrganisationProfile, jobs::Input},
};
use knackmesh_protocol::{place::Hours, role::Per, time::Day, vocabulary::Vocabulary};

use crate::{
    consent::holding,
    harness::{Knack, site::now, until},
    notices::titles,
    pair::{join, sees},
};
use knackmesh_node::api::inquiry::{GetStandings, KeepReply};

const ADVERT: &str = include_str!("../page/cases/job-nurse.txt");
const JOB: &str = "Registered Nurse";
const CV: &str = "Maren Okafor: nine years on surgical wards";
const APPLY: [&str; 8] =
    ["job", "apply", JOB, "--send", "--name", "Maren Okafor", "--contact", "maren@example.org"];

fn client(home: &Knack) -> Client {
    Client::open(home.home()).expect("a home")
}

fn run<T>(call: impl Future<Output = Result<T, knackmesh::api::Error>>) -> T {
    crate::harness::world::block_on(call).expect("done")
}

fn name(hospital: &Knack, contact: &str) {
    let mut profile = OrganisationProfile::default();
    (profile.name, profile.contact) = ("Roland Park Hospital".to_owned(), contact.to_owned());
    run(client(hospital).inquiry().set_organisation(profile));
}

/// Posts the advert for sixty days.
fn post(hospital: &Knack, options: &[&str]) {
    let (file, closes) = (hospital.file("advert.txt"), Day::in_utc(now().plus_ms(60 * 86_400_000)));
    fs::write(&file, ADVERT).expect("written");
    hospital.json(&[&["job", "publish", &file, "--until", &closes.to_string()], options].concat());
}

/// A nurse who is not published knows the job of a hospital that is offline.
fn offline_employer() -> (Knack, Knack) {
    let [mut hospital, mut nurse] = Knack::cast(["hospital", "nurse"]);
    name(&hospital, "jobs@rolandpark.example");
    post(&hospital, &[]);
    nurse.json(&["profile", "--claim", "carry out wound care=4"]);
    nurse.up(&[]);
    join(&mut hospital, &nurse);
    until("the nurse knows the job", || (titles(&nurse, "role") == [JOB]).then_some(()));
    hospital.stop();
    (hospital, nurse)
}

#[test]
#[virtual_time]
fn an_export_has_a_waiting_application_the_saved_reply_and_preferences() {
    let (_hospital, nurse) = offline_employer();
    let cv = nurse.file("cv.txt");
    fs::write(&cv, CV).expect("written");
    nurse.json(&[&APPLY[..], &["--cv", &cv]].concat());
    nurse.json(&["publish"]);
    let reply = knackmesh::client::inquiry::Acceptance {
        contact: "other@example.org".to_owned(),
        cv: Some(knackmesh::client::inquiry::Attachment::new("new.txt".to_owned(), "A newer CV".to_owned())),
        ..knackmesh::client::inquiry::Acceptance::default()
    };
    run(client(&nurse).call(KeepReply(reply)));

    let export = run(client(&nurse).privacy().export());
    let section =
        |title: &str| export.sections.iter().find(|one| one.title == title).expect(title).data.clone();
    for (form, contact, cv) in [
        (section("Applications")[0]["form"].clone(), "maren@example.org", CV),
        (section("Saved for my next reply"), "other@example.org", "A newer CV"),
    ] {
        assert_eq!(form["contact"], contact);
        assert_eq!(
            export.files.iter().find(|file| form["cv"] == file.name).expect("a CV").bytes,
            cv.as_bytes()
        );
    }
    assert_eq!(section("Preferences")["published_skills"], "all");
}

#[test]
fn an_advert_is_read_with_its_facts_and_few_required_skills() {
    let (hospital, vocabulary) = (Knack::new("hospital"), Vocabulary::standard());
    let read = |text: &str| {
        let input = Input::new("advert.txt", text.as_bytes()).expect("a text");
        client(&hospital).jobs().read_advert(&input, &vocabulary).expect("an advert")
    };
    let advert = read(ADVERT);
    let occupation = advert.occupation.as_ref().map(|id| vocabulary.label(id));
    assert_eq!((advert.title.as_str(), occupation), (JOB, Some("nurse responsible for general care")));
    assert_eq!(advert.town.map(|town| town.name(false)), Some("Bremen"));
    let pay = advert.pay.as_ref().expect("pay");
    assert_eq!((pay.currency.as_str(), pay.from, pay.to, pay.per), ("EUR", 390_000, 460_000, Per::Month));
    assert!(advert.closes.expect("a closing date").to_string().ends_with("-01-31"));
    let required: Vec<&str> = advert.required.iter().map(|need| vocabulary.label(need.skill())).collect();
    assert_eq!(required, ["Registered Nurse licence (RN)", "infection control"]);
    let duties: Vec<&str> = advert.preferred.iter().map(|need| vocabulary.label(need.skill())).collect();
    for words in ["wound care", "medication", "vital signs"] {
        assert!(duties.iter().any(|label| label.contains(words)), "{duties:?}");
    }
    let nursing =
        advert.preferred.iter().filter(|need| vocabulary.label(need.skill()).ends_with("nursing care"));
    assert_eq!(nursing.map(|need| need.any_of().len()).collect::<Vec<_>>(), [2]);
    assert_eq!(advert.languages, ["de".parse().expect("a language")]);

    let german = read(
        "Krankenpflegerin (m/w/d) in Bremen\n\nIhre Aufgaben\n- Sie übernehmen die Wundversorgung auf der Station\n\n\
         Wir bieten eine Stelle in Teilzeit und ein Gehalt von 3.900 bis 4.600 € im Monat.\nBewerben Sie sich bis zum 31. Januar.\n",
    );
    assert_eq!((german.title.as_str(), german.hours), ("Krankenpflegerin (m/w/d)", Some(Hours::PartTime)));
    assert_eq!(
        (german.occupation, german.pay, german.closes),
        (advert.occupation, advert.pay, advert.closes)
    );
    assert_eq!(
        german.preferred.first().map(|need| vocabulary.label(need.skill())),
        Some("carry out wound care")
    );
    assert!(read("electrician").occupation.is_some());
}

#[test]
#[virtual_time]
fn an_advert_keeps_its_musts_wishes_alternatives_and_pay() {
    let (hospital, vocabulary) = (Knack::new("hospital"), Vocabulary::standard());
    let read = |text: &str| {
        let input = Input::new("advert.txt", text.as_bytes()).expect("a text");
        let advert = client(&hospital).jobs().read_advert(&input, &vocabulary).expect("an advert");
        let [required, preferred] = [&advert.required, &advert.preferred].map(|needs| {
            let names =
                needs.iter().map(|need| need.any_of().iter().map(|id| vocabulary.label(id)).collect());
            names.map(|names: Vec<&str>| names.join(" or ")).collect::<Vec<_>>()
        });
        (required, preferred, advert.pay.map(|pay| (pay.from / 100, pay.to / 100, pay.per)))
    };
    // Model-labelled. Each case: the advert, parts of the names of its musts and of its wishes, and its pay.
    let cases: [(&str, &[&str], &[&str], _); 6] = [
        (
            "Electrician — Underhill Demo\nLeeds. £38,000 - £42,000 a year\n\nYou will need:\n\
             • Level 3 electrical installation qualification (or a recognised equivalent).\n\
             • 18th Edition wiring regulations certificate.\n\nWe would love it if you also had:\n\
             • Solar PV installation experience (2+ years).\n• Full UK driving licence.\n",
            &["18th Edition"],
            // An equivalent does as well, so the recruiter is asked before it is required.
            &["Level 3 in Electrical Installation", "photovoltaic", "Driving licence"],
            Some((38_000, 42_000, Per::Year)),
        ),
        (
            "Sparky wanted, Bradford\nMust have 2391 and an ECS gold card. EV charger experience a bonus. £22 per hour.",
            &["2391", "Gold Card"],
            &["EV chargers"],
            Some((22, 22, Per::Hour)),
        ),
        (
            "Backend developer\n\nNice to have:\n- Terraform\n\nTo succeed in this team you must know:\n\
             - Python, SQL, Docker, Kubernetes, Linux and Git\n\n£50,000 - £60,000\n",
            &["Python", "SQL", "Docker", "Kubernetes", "Linux", "Git"],
            &["Terraform"],
            Some((50_000, 60_000, Per::Year)),
        ),
        (
            "DevOps Engineer (m/w/d) in Frankfurt\nDein Profil\n\
             - Abgeschlossene Ausbildung als Fachinformatiker oder Studium\n- Erfahrung mit Kubernetes und Terraform\n\
             - AWS oder Azure\n- Sehr gute Deutschkenntnisse\n- Ansible von Vorteil\nWir bieten\n\
             - 60.000 - 70.000 € brutto, Jobrad, 30 Tage Urlaub",
            &["Kubernetes", "Amazon Web Services or Microsoft Azure"],
            &["Ansible"],
            Some((60_000, 70_000, Per::Year)),
        ),
        (
            "Pflegefachkraft (m/w/d) in Bremen\n\nDas bringen Sie mit:\n- Sie haben Erfahrung in der Wundversorgung\n\n\
             Schön wäre außerdem:\n- Kenntnisse in Erste Hilfe\n\nWir bieten\n- 3.900,- bis 4.600,- € brutto, 38 Std\n",
            &["wound care"],
            &["first aid"],
            Some((3_900, 4_600, Per::Month)),
        ),
        (
            "Project manager\n\nRequirements:\n- Jira\n- You have run projects of €50,000 to €90,000\n- Excel is a plus\n",
            &["Jira"],
            &["Excel"],
            None,
        ),
    ];
    let mut wrong = Vec::new();
    for (text, musts, wishes, pay) in cases {
        let found = read(text);
        let has = |names: &[String], parts: &[&str]| {
            parts
                .iter()
                .all(|part| names.iter().any(|name| name.to_lowercase().contains(&part.to_lowercase())))
        };
        if !(has(&found.0, musts) && has(&found.1, wishes) && found.2 == pay) {
            wrong.push((text.lines().next(), found));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
#[virtual_time]
fn an_advert_is_fetched_from_its_employer_kept_and_replaced_by_an_edit() {
    let (mut hospital, nurse) = offline_employer();
    let show = ["job", "show", JOB, "--advert"];
    assert!(nurse.run(&show).stderr.contains("is offline"));

    join(&mut hospital, &nurse);
    assert_eq!(nurse.json(&show)["text"], ADVERT.trim());
    let file = hospital.file("text.txt");
    fs::write(&file, "a".repeat(40_000)).expect("written");
    let refused = hospital.run(&["job", "publish", "welder", "--until", "2099-01-01", "--text", &file]);
    assert!(refused.stderr.contains("shorten its text"), "{refused:?}");

    fs::write(&file, "Nights\u{202e} only.\r\n").expect("written");
    post(&hospital, &["--text", &file]);
    until("she reads the new text", || nurse.run(&show).stdout.contains("Nights only.").then_some(()));
    hospital.stop();
    assert_eq!(nurse.json(&show)["text"], "Nights only.");

    post(&hospital, &["--no-text"]);
    assert!(hospital.run(&show).stderr.contains("without its advert"));
}

#[test]
fn an_application_waits_for_the_employer_and_arrives_with_name_and_cv() {
    let (mut hospital, mut nurse) = offline_employer();
    assert!(!nurse.json(&["job", "list"]).to_string().contains("knack=1"));
    Knack::new("school").award(&nurse, "infection control", 3);
    let cv = nurse.file("cv.txt");
    fs::write(&cv, CV).expect("written");
    assert_eq!(nurse.json(&[&APPLY[..], &["--cv", &cv]].concat())["state"], "waiting");
    assert!(nurse.run(&APPLY).stderr.contains("applied to this job already"));
    nurse.kill();

    hospital.up(&[]);
    join(&mut nurse, &hospital);
    let applicant = until("the application arrives", || run(client(&hospital).jobs().applicants(None)).pop());
    let standing = until("the CV arrives", || {
        run(client(&hospital).call(GetStandings { numbers: vec![applicant.inquiry] }))
            .pop()
            .filter(|standing| standing.has_cv)
    });
    assert_eq!(standing.name.as_deref(), Some("Maren Okafor"));
    assert!(!holding(hospital.home(), CV.as_bytes()).is_empty());
    let report = hospital.json(&["inquiry", "show", "1"]);
    assert_eq!(
        (&report["role"], &report["presented"]["verified"]),
        (&JOB.into(), &true.into()),
        "{report:#}"
    );
    assert_eq!(hospital.json(&["inquiry", "list"]).as_array().map(Vec::len), Some(1));
    assert_eq!(applicant.posting, run(client(&hospital).jobs().own_postings())[0].key);
    assert!(!applicant.summary.body().is_current(now()) && hospital.finds("\"wound care\"").is_empty());

    hospital.json(&["inquiry", "message", "1", "Can you come on Monday?"]);
    sees(&nurse, &["inquiry", "show", "1"], "/letters/1/text", "Can you come on Monday?");

    nurse.json(&["withdraw", "--from", &hospital.did()]);
    until("the application is erased", || {
        run(client(&hospital).jobs().applicants(None)).is_empty().then_some(())
    });
    for trace in [CV.as_bytes(), b"Maren Okafor", applicant.summary.bytes()] {
        assert_eq!(holding(hospital.home(), trace), Vec::<String>::new());
    }
}

#[test]
#[virtual_time]
fn an_application_that_is_cancelled_or_refused_gives_the_employer_nothing() {
    let (mut hospital, mut nurse) = offline_employer();
    nurse.json(&APPLY);
    nurse.json(&["job", "apply", JOB, "--cancel"]);
    assert_eq!(nurse.json(&["job", "applications"]), serde_json::json!([]));

    // She applies on terms that the employer has changed meanwhile.
    nurse.json(&APPLY);
    nurse.stop();
    name(&hospital, "agency@elsewhere.example");
    post(&hospital, &[]);
    hospital.up(&[]);
    join(&mut nurse, &hospital);
    sees(&nurse, &["job", "applications"], "/0/state", "changed");

    hospital.stop();
    nurse.json(&APPLY);
    nurse.stop();
    hospital.json(&["job", "withdraw", JOB]);
    hospital.up(&[]);
    join(&mut nurse, &hospital);
    sees(&nurse, &["job", "applications"], "/0/state", "closed");
    assert_eq!(hospital.json(&["inquiry", "list"]), serde_json::json!([]));
    assert_eq!(holding(hospital.home(), b"Maren Okafor"), Vec::<String>::new());
}

#[test]
fn a_posting_whose_lease_ran_out_while_its_node_was_stopped_is_renewed() {
    let [mut hospital, mut nurse] = Knack::cast(["hospital", "nurse"]);
    post(&hospital, &["--apply", "https://hospital.example/7", "--for", "3s"]);
    until("the lease has run out", || titles(&hospital, "role").is_empty().then_some(()));
    nurse.up(&[]);
    join(&mut hospital, &nurse);
    let posting = || nurse.json(&["job", "list"]).get(0).cloned();
    let first = until("the nurse knows the job", posting);
    assert_eq!(first["content"]["role"]["apply"], "https://hospital.example/7");
    until("she knows its next lease", || posting().filter(|next| next["id"] != first["id"]));
    let refused = nurse.run(&APPLY);
    assert!(
        refused.stderr.contains("apply at https://hospital.example/7") || refused.stderr.contains("posted"),
        "{refused:?}"
    );
}

#[test]
#[virtual_time]
fn a_refusal_names_each_way_to_apply_that_the_posting_has() {
    const PAGE: &str = "https://hospital.example/7";
    let [mut agency, mut hospital, mut nurse] = Knack::cast(["agency", "hospital", "nurse"]);
    // Without a contact it takes no applications through the network.
    post(&agency, &["--apply", PAGE]);
    name(&hospital, "jobs@rolandpark.example");
    for (title, page) in [("Ward manager", Some(PAGE)), ("Bursar", None)] {
        let role =
            serde_json::json!({ "title": title, "must": [{ "skill": "manage budgets" }], "apply": page });
        let file = hospital.file("role.json");
        fs::write(&file, role.to_string()).expect("written");
        hospital.json(&[
            "job",
            "publish",
            &file,
            "--until",
            &Day::in_utc(now().plus_ms(86_400_000)).to_string(),
        ]);
    }
    nurse.json(&["profile", "--claim", "carry out wound care=4"]);
    nurse.up(&[]);
    hospital.up(nurse.listen());
    agency.up(nurse.listen());
    until("the nurse knows the jobs", || (titles(&nurse, "role").len() == 3).then_some(()));

    for (command, hint) in [
        (&["job", "apply", JOB][..], format!("apply without one at {PAGE}")),
        (&["job", "apply", "Ward manager"][..], format!("apply without one, with `--send` or at {PAGE}")),
        (&["job", "apply", "Bursar"][..], "apply without one, with `--send`".to_owned()),
        (&APPLY[..], format!("apply at {PAGE}")),
    ] {
        let said = nurse.run(command);
        assert!(said.stderr.lines().any(|line| line.ends_with(&hint)), "{said:?}");
        assert_eq!(said.code == Some(0), !command.contains(&"--send"), "a preview does not fail: {said:?}");
    }
}
