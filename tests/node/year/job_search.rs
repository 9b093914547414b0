//! One search for jobs: on the board, under a member's Jobs and in her alert. The jobs are samples.

use super::{feeds::FeedSite, licensing::settle, *};

/// The title, the place and the text.
const JOBS: [(&str, &str, &str); 18] = [
    ("C# Developer", LEEDS, "Write services in C#."),
    ("C++ Engineer", LEEDS, "Write firmware in C++."),
    ("ASP.NET Programmer", LEEDS, "Maintain an ASP.NET site on .NET 8."),
    ("Network Technician", LEEDS, "Look after switches. You will enjoy it."),
    ("Infirmière de bloc", "Lyon, France", "Soins en salle, anesthésie."),
    ("Bürokauffrau", "München, Germany", "Arbeit im Büro."),
    ("Children’s Nurse", LEEDS, "Ward work with ventilators."),
    ("JavaScript Developer", LEEDS, "Browser work."),
    ("Java Developer", LEEDS, "Server work."),
    ("IT Technician", LEEDS, "Help desk."),
    ("Kitchen Porter", LEEDS, "Washing up."),
    ("Front-End Developer", LEEDS, "Browser work."),
    ("Care Assistant", LEEDS, "Personal care."),
    ("Careers Adviser", LEEDS, "Advise pupils."),
    ("RN, Night Shift", LEEDS, "Ward work."),
    ("Marketing Intern", LEEDS, "Social posts."),
    ("Café Chef", "Bristol, United Kingdom", "Cook lunches."),
    (
        "Staff Nurse",
        LEEDS,
        "Hours: 22.5 hours a week\n\nYou will look after patients on a surgical ward.\n\nRequirements:\n- NMC registration\n- Wound care",
    ),
];
const LEEDS: &str = "Leeds, United Kingdom";
const ABROAD: [&str; 2] = ["Infirmière de bloc", "Bürokauffrau"];
const NURSES: &str = "Infirmière de bloc|Children’s Nurse|RN, Night Shift|Staff Nurse";

/// Searches that find the same jobs, and those jobs in the order of [`JOBS`].
const CASES: [(&[&str], &str); 18] = [
    (&["nurses", "nursing", "registered nurse", "RN"], NURSES),
    (&["nurse Leeds"], "Children’s Nurse|RN, Night Shift|Staff Nurse"),
    (&["nurs*"], "Children’s Nurse|Staff Nurse"),
    (&["part-time nurse", "wound care", "\"staff nurse\""], "Staff Nurse"),
    (&["nurse Leeds -ventilators"], "RN, Night Shift|Staff Nurse"),
    (&["children's nurse", "childrens nurse"], "Children’s Nurse"),
    (&["IT"], "IT Technician"),
    (&[".NET"], "ASP.NET Programmer"),
    (&["java", "\"java developer\""], "Java Developer"),
    (&["infirmiere", "anesthesie"], "Infirmière de bloc"),
    (&["Burokauffrau", "Buerokauffrau", "Bu\u{308}rokauffrau"], "Bürokauffrau"),
    (&["porter OR intern", "porter, intern", "porter ODER intern"], "Kitchen Porter|Marketing Intern"),
    (&["developer -java", "developer NICHT java"], "C# Developer|JavaScript Developer|Front-End Developer"),
    (&["technicians"], "Network Technician|IT Technician"),
    (&["frontend"], "Front-End Developer"),
    (&["porter jobs"], "Kitchen Porter"),
    (&["cafe"], "Café Chef"),
    (&["porter Bristol"], ""),
];

fn named(text: &str) -> String {
    Vec::from_iter(JOBS.iter().map(|(title, ..)| *title).filter(|title| text.contains(title))).join("|")
}

fn address_of(page: &str, search: &str) -> String {
    let search = String::from_iter(search.bytes().map(|byte| format!("%{byte:02X}")));
    format!("https://localhost:8443{page}?q={search}")
}

#[test]
#[virtual_time]
fn a_search_finds_the_same_jobs_on_the_board_under_jobs_and_in_an_alert() {
    let _app = phone::install_app();
    let (guild, _console) = Association::found();
    let item = |(number, (title, place, text)): (usize, &(&str, &str, &str))| {
        format!(
            "<item><title>{title}</title><link>https://jobs.example/{number}</link><description>{text}</description>\
             <location>{place}</location></item>"
        )
    };
    let items = String::from_iter(JOBS.iter().enumerate().map(item));
    let site =
        FeedSite::start(9444, format!("<rss><channel><title>Sample Works</title>{items}</channel></rss>"));
    guild.hub.json(&["hub", "feed", "--add", &site.url]);
    settle();
    let home = guild.computer("member", &[]);
    guild.confirm_address(&home, 1);
    let searches =
        || CASES.into_iter().flat_map(|(searches, jobs)| searches.iter().map(move |one| (*one, jobs)));

    let (mut board, mut phone) = (Browser::open(&address_of("/jobs", "")), guild.join(2));
    let mut wrong = Vec::new();
    let mut check = |place: &str, (search, jobs): (&str, &str), text: String| {
        if named(&text) != jobs {
            wrong.push(format!("{place}: `{search}` finds {}", named(&text)));
        }
    };
    for case in searches() {
        let listed = |page: &mut Browser| page.text().replace(&page.text_of("reading"), "");
        check("board", case, listed(board.go(&address_of("/jobs", case.0))));
        // A phone reads only the jobs of its owner's country.
        let british = Vec::from_iter(case.1.split('|').filter(|title| !ABROAD.contains(title))).join("|");
        check("phone", (case.0, &british), listed(phone.go(&address_of("/app/jobs", case.0))));
    }
    let found = home.json(&["job", "search", "anesthesie"]).to_string();
    check("command", ("anesthesie", "Infirmière de bloc"), found);
    check(
        "feed",
        ("cafe", "Café Chef"),
        String::from_utf8_lossy(&board.file_at(&address_of("/jobs.rss", "cafe"))).into(),
    );
    for (page, path, km) in [(&mut board, "/jobs", 40), (&mut phone, "/app/jobs", 15)] {
        let reading = page.go(&address_of(path, "part-time nurses in Leeds -night")).text_of("reading");
        assert_eq!(
            reading,
            format!(
                "Read as Work like nurses These words, or that occupation Without night Words of the advert \
             Only Leeds Within {km} km of Leeds, United Kingdom Only part-time Hours"
            )
        );
    }
    // The form's distance also holds for a town among the words.
    for (km, found) in [(15, ""), (40, "Kitchen Porter")] {
        board.go(&format!("{}&within={km}", address_of("/jobs", "porter Harrogate")));
        assert_eq!(named(&board.sees(&format!("Within {km} km of Harrogate")).text()), found);
    }
    board.go(&address_of("/jobs", "java AND (spring")).sees("a mistake at character 10");
    phone.expect_refusal().go(&address_of("/app/jobs", "java AND (spring")).sees("a mistake at character 10");
    drop(phone);

    // A new alert has reported nothing, and is due after a day. That is slow, so one search stands for each row.
    for case in CASES.map(|(searches, jobs)| (searches[searches.len() - 1], jobs)) {
        home.json(&["job", "alert", "--words", case.0]);
        world::sleep(world::DAY + world::DAY / 12);
        let mail = guild.mail.unread(&address(1), "weekly update");
        check("alert", case, mail.map(|mail| mail.text).unwrap_or_default());
        home.json(&["job", "alert", "--off"]);
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
