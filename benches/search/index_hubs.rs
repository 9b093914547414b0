//! Two index hubs that hold the same people, two hubs, and a laptop with default settings.

use std::{
    path::Path,
    time::{Duration, Instant},
};

use knackmesh::home::Home;
use knackmesh_protocol::{hub::request::Search, vocabulary::Vocabulary};

use super::{
    Knack, PROGRAM,
    people::{KINDS, People, TOP},
    requests::{Watch, search},
    servers, text,
    visitor::Visitor,
};

/// The members of the first hub, whom the index hubs pull.
const MEMBERS: usize = 3000;
const ROUNDS: usize = 5;
const PATIENCE: Duration = Duration::from_secs(300);

fn until(what: &str, mut is_done: impl FnMut() -> bool) {
    let began = Instant::now();
    while !is_done() {
        assert!(began.elapsed() < PATIENCE, "not in time: {what}");
        std::thread::sleep(Duration::from_millis(100));
    }
    println!("| {what} | {:.1} s |", began.elapsed().as_secs_f64());
}

/// Index hubs hold only public profiles.
const PUBLISH: &[&str] = &["publish", "--audience", "everybody"];

/// The same, from the beginning of a member's command.
fn after(member: &Knack, command: &[&str], what: &str, mut is_done: impl FnMut() -> bool) {
    let mut command = Some(command);
    until(what, || {
        command.take().into_iter().for_each(|command| drop(member.run(command)));
        is_done()
    });
}

fn held(knack: &Knack) -> usize {
    knack.json(&["hub", "status"])["index"]["summaries"].as_u64().unwrap() as usize
}

fn index_hub(folder: &Path, name: &str, people: &People) -> Knack {
    let knack = Knack::new(PROGRAM, folder.join(name));
    knack.set("hub.index.serve", "true");
    people.give_to(&knack);
    knack
}

fn found(laptop: &Knack, query: &str) -> (Vec<String>, serde_json::Value) {
    let report = laptop.json(&["query", query, "--top", &TOP.to_string()]);
    (report["results"].as_array().unwrap().iter().map(|row| text(&row["view"])).collect(), report)
}

/// The CPU time of a search of each kind, at an index hub that runs alone.
async fn costs(knack: &Knack, people: &People) -> Vec<f64> {
    let (vocabulary, mut caller, mut costs) = (Vocabulary::standard(), knack.caller().await, Vec::new());
    for kind in KINDS {
        let searches: Vec<_> =
            people.of_kind(kind).map(|case| Search::new(case.query(&vocabulary), TOP, 8000)).collect();
        for one in &searches {
            search(&mut caller, one.clone()).await.unwrap();
        }
        let (watch, count) = (Watch::on(knack), ROUNDS * searches.len());
        for one in searches.iter().cycle().take(count) {
            search(&mut caller, one.clone()).await.unwrap();
        }
        costs.push(watch.processor_ms(count));
    }
    costs
}

fn start(name: &str, knack: &mut Knack, args: &[&str]) {
    until(&format!("{name} is complete after its start"), || {
        if knack.node.is_none() {
            knack.up(&[&["--hub", "--no-page"], args].concat());
        }
        knack.json(&["hub", "status"])["index"]["complete"] == true
    });
}

pub async fn run(kept: &Path, folder: &Path, count: usize) {
    let (people, fewer) = (People::of(kept, count).indexed(), People::of(kept, count / 10).indexed());
    println!("| {count} people | |\n|---|---|");
    let mut small = index_hub(folder, "small", &fewer);
    start("an index hub of a tenth", &mut small, &[]);
    let of_tenth = costs(&small, &fewer).await;
    drop(small);
    let (mut first, mut second) = (index_hub(folder, "first", &people), index_hub(folder, "second", &people));
    start("the first index hub", &mut first, &[]);
    for ((kind, cost), of_tenth) in KINDS.iter().zip(costs(&first, &people).await).zip(of_tenth) {
        println!(
            "| {kind}: CPU time; with a tenth of the people; ratio | {cost:.1} ms; {of_tenth:.1} ms; {:.1} |",
            cost / of_tenth
        );
    }
    println!("| its resident memory | {} MB |", first.process().memory_bytes("VmRSS:") / 1_000_000);
    let entry = first.address().to_owned();
    let joining = ["--bootstrap", entry.as_str()];
    start("the second", &mut second, &joining);

    let [mut guild, mut other] = ["guild", "other"].map(|name| Knack::new(PROGRAM, folder.join(name)));
    servers::fill(&Home::find(Some(guild.home.clone())).unwrap(), MEMBERS);
    guild.set("hub.quotas.mailboxes", &(2 * MEMBERS).to_string());
    for hub in [&mut other, &mut guild] {
        hub.up(&[&["--hub", "--no-page"], &joining[..]].concat());
    }
    let mut pulled = 0;
    until("the second begins to pull a new hub's members", || {
        pulled = held(&second) - count;
        pulled > 0
    });
    second.kill();
    println!("| it is killed with | {pulled} of {MEMBERS} |");
    start("the second, killed while it pulled,", &mut second, &joining);
    until("both hold all members", || [&first, &second].iter().all(|hub| held(hub) == count + MEMBERS));

    let mut laptop = Knack::new(PROGRAM, folder.join("laptop"));
    laptop.up(&["--bootstrap", other.address()]);
    until("a new laptop searches through both", || {
        let report = found(&laptop, "nurse").1;
        let hubs = report["hubs"].as_array().into_iter().flatten();
        hubs.filter(|hub| hub["outcome"] == "complete").count() == 2
    });
    recall(&laptop, &people);
    // A node first stores its peers after half a minute. Without them the second is lost once the first is off.
    tokio::time::sleep(Duration::from_secs(30)).await;
    turnover(folder, &guild, &laptop, [&mut first, &mut second], &joining);
}

fn recall(laptop: &Knack, people: &People) {
    for kind in KINDS {
        let (mut right, mut wanted, mut asked, mut partial) = (0, 0, 0, 0);
        let (watch, searches) = (Watch::on(laptop), people.of_kind(kind).count());
        for case in people.of_kind(kind) {
            let (views, report) = found(laptop, &case.source);
            right += views.iter().filter(|view| case.best.contains(*view)).count();
            wanted += case.best.len().min(TOP);
            asked = asked.max(report["coverage"]["asked"].as_u64().unwrap());
            partial += usize::from(report["partial"] == true);
        }
        let time = watch.elapsed_ms(searches);
        println!(
            "| {kind} at the laptop: found; requests; partial; time | {right} of {wanted}; {asked}; {partial}; {time:.0} ms |"
        );
    }
    let (visitor, watch) = (Visitor::of(laptop), Watch::on(laptop));
    for case in people.of_kind("title") {
        super::requests::find(&visitor, &case.source);
    }
    println!(
        "| a title in its web UI, to the page | {:.0} ms |",
        watch.elapsed_ms(people.of_kind("title").count())
    );
}

/// Members publish and withdraw, while both index hubs run and while one is off.
fn turnover(
    folder: &Path,
    guild: &Knack,
    laptop: &Knack,
    [first, second]: [&mut Knack; 2],
    joining: &[&str],
) {
    let query = "\"wound care\">=5 AND rust>=5";
    let [ada, ben] = ["ada", "ben"].map(|name| {
        let mut member = Knack::new(PROGRAM, folder.join(name));
        member.run(&["profile", "--claim", "wound care=5", "--claim", "rust=5"]);
        member.up(&["--no-page"]);
        member.run(&["hub", "use", guild.address()]);
        member
    });
    let finds = |member: &Knack| found(laptop, query).0.contains(&text(&member.json(&["status"])["view"]));
    let before = held(first);
    after(&ada, PUBLISH, "a new profile is at both and found", || {
        held(first) > before && held(second) > before && finds(&ada)
    });
    after(&ada, &["withdraw"], "a withdrawn one is gone", || {
        held(first) == before && held(second) == before && !finds(&ada)
    });

    second.kill();
    after(&ben, PUBLISH, "with the second off, a new profile is found", || {
        held(first) > before && finds(&ben)
    });
    first.kill();
    start("the second, with the first off,", second, joining);
    until("it has that profile", || held(second) > before && finds(&ben));
    second.kill();
    ben.run(&["withdraw"]);
    start("the second, off during a withdrawal,", second, joining);
    until("that profile is gone", || held(second) == before && !finds(&ben));
}
