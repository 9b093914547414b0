//! The same requests to several programs, each with a home of the same people.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::Path,
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
    time::{Duration, Instant},
};

use knackmesh_protocol::{
    hub::request::{Action, Request, Response, Search},
    id::NodeId,
    limits::LEADS_MAX,
    request::TypedRequest,
    retrieval::Tag,
    signed::Signed,
    summary::Summary,
    vocabulary::Vocabulary,
};

use super::{
    Knack,
    people::People,
    servers::{Caller, random_key},
    visitor::Visitor,
};

const PEOPLE: usize = 20_000;
const ROUNDS: usize = 5;
const SCREENS: usize = 100;
const FETCHES: usize = 500;
/// The results that the CLI asks for by default.
const PAGE: usize = 20;
const DEADLINE_MS: u64 = 8000;
const CV: &str = "tests/page/cases/cv-nurse.txt";
/// Longer than the work that follows a start.
const SETTLING: Duration = Duration::from_secs(8);

/// A figure for each program, in the order in which the rows were first measured.
#[derive(Default)]
struct Table {
    rows: Vec<(String, BTreeMap<usize, f64>)>,
    column: usize,
}

impl Table {
    fn set(&mut self, name: &str, figure: f64) {
        let at = self.rows.iter().position(|(row, _)| row == name).unwrap_or_else(|| {
            self.rows.push((name.to_owned(), BTreeMap::new()));
            self.rows.len() - 1
        });
        self.rows[at].1.insert(self.column, figure);
    }
}

/// What some requests have taken since it began.
pub struct Watch<'a> {
    knack: &'a Knack,
    began: Instant,
    processor_ms: u64,
}

impl<'a> Watch<'a> {
    pub fn on(knack: &'a Knack) -> Self {
        Watch { knack, began: Instant::now(), processor_ms: knack.process().processor_ms() }
    }

    pub fn elapsed_ms(&self, requests: usize) -> f64 {
        self.began.elapsed().as_secs_f64() * 1e3 / requests as f64
    }

    pub fn processor_ms(&self, requests: usize) -> f64 {
        (self.knack.process().processor_ms() - self.processor_ms) as f64 / requests as f64
    }
}

pub async fn run(kept: &Path, folder: &Path, programs: &[&str]) {
    let (people, mut table) = (People::of(kept, PEOPLE), Table::default());
    for (column, program) in programs.iter().enumerate() {
        table.column = column;
        let mut knack = Knack::new(program, folder.join(column.to_string()));
        knack.set("keeping.replica", "full");
        people.give_to(&knack);
        knack.up(&[]);
        table.set("a start that rebuilds the index, CPU ms", knack.process().processor_ms() as f64);
        tokio::time::sleep(SETTLING).await;
        commands(&knack, &people, &mut table);
        screens(&knack, &people, &mut table);
        knack.kill();
        knack.up(&["--hub"]);
        tokio::time::sleep(SETTLING).await;
        hub(&knack, &people, &mut table).await;
    }
    println!("| {PEOPLE} people | {} |\n|---|{}", programs.join(" | "), "---|".repeat(programs.len()));
    for (name, figures) in table.rows {
        let cell = |column| figures.get(&column).map_or(String::new(), |figure| format!("{figure:.2}"));
        println!("| {name} | {} |", (0..programs.len()).map(cell).collect::<Vec<_>>().join(" | "));
    }
}

fn home_screen(knack: &Knack, visitor: &Visitor) -> f64 {
    visitor.get("/home");
    let watch = Watch::on(knack);
    (0..SCREENS).for_each(|_| assert!(visitor.get("/home").starts_with("HTTP/1.1 200")));
    watch.elapsed_ms(SCREENS)
}

fn commands(knack: &Knack, people: &People, table: &mut Table) {
    let median = |mut times: Vec<f64>| {
        times.sort_by(f64::total_cmp);
        times[times.len() / 2]
    };
    let time = |args: &[&str]| {
        let watch = Watch::on(knack);
        knack.run(args);
        watch.elapsed_ms(1)
    };
    let cv = knack.home.join("cv.txt");
    fs::copy(CV, &cv).unwrap();
    let imports = (0..ROUNDS).map(|_| time(&["import", cv.to_str().unwrap()]));
    table.set("`knack import` of a CV, ms", median(imports.collect()));
    table.set("Home before a search, ms", home_screen(knack, &Visitor::of(knack)));
    let titles = (0..ROUNDS).flat_map(|_| people.of_kind("title"));
    table.set(
        "`knack query` for a title, ms",
        median(titles.map(|case| time(&["query", &case.source])).collect()),
    );
}

/// Searches for a title in the web UI, and waits for the page of results.
pub fn find(visitor: &Visitor, title: &str) {
    let form =
        format!("skill={}&level=0", title.trim_start_matches("title:").trim_matches('"').replace(' ', "+"));
    let begun = visitor.post("/find", &form);
    let path = begun.lines().find_map(|line| line.strip_prefix("location: ")).expect("a search begins");
    let mut pages = std::iter::repeat_with(|| visitor.get(path));
    let page = pages.find(|page| !page.contains(r#"data-live="progress""#)).unwrap();
    assert!(page.matches("<li").count() + page.matches("<tr").count() >= PAGE, "no results for {title}");
}

fn screens(knack: &Knack, people: &People, table: &mut Table) {
    let visitor = Visitor::of(knack);
    let titles: Vec<&str> = people.of_kind("title").map(|case| case.source.as_str()).collect();
    find(&visitor, "nurse");
    let (watch, searches) = (Watch::on(knack), ROUNDS * titles.len());
    titles.iter().cycle().take(searches).for_each(|title| find(&visitor, title));
    table.set("a title search in the web UI, to the page, ms", watch.elapsed_ms(searches));
    table.set("the same, CPU ms", watch.processor_ms(searches));
    table.set("Home after a search, ms", home_screen(knack, &visitor));
}

/// The tags of a hub's answer, and its bytes. `None` if the hub refuses.
pub async fn search(caller: &mut Caller, search: Search) -> Option<(BTreeSet<Tag>, usize)> {
    let bytes = caller.exchange(caller.sign(&random_key(), Action::Search(search))).await;
    let Ok(Response::Found(found)) = Request::read_response(&bytes) else { return None };
    let ids = found.summaries.iter().filter_map(|one| Signed::<Summary>::decode(&one.0).ok());
    Some((ids.map(|summary| Tag::of(&summary.id())).collect(), bytes.len()))
}

async fn hub(knack: &Knack, people: &People, table: &mut Table) {
    let (vocabulary, mut caller) = (Vocabulary::standard(), knack.caller().await);
    let of_kind = |kind, top| -> Vec<Search> {
        people.of_kind(kind).map(|case| Search::new(case.query(&vocabulary), top, DEADLINE_MS)).collect()
    };
    let (titles, mut jobs) = (of_kind("title", PAGE), of_kind("advert", LEADS_MAX));
    for job in &mut jobs {
        job.known = search(&mut caller, job.clone()).await.unwrap().0;
    }
    for (name, searches) in [("a hub's title search", &titles), ("a saved job without news", &jobs)] {
        let (watch, count, mut bytes) = (Watch::on(knack), 2 * ROUNDS * searches.len(), 0);
        for one in searches.iter().cycle().take(count) {
            bytes +=
                search(&mut caller, one.clone()).await.unwrap().1 + one.known.len() * (size_of::<Tag>() + 1);
        }
        table.set(&format!("{name}, CPU ms"), watch.processor_ms(count));
        table.set(&format!("{name}, kB"), bytes as f64 / 1e3 / count as f64);
    }

    table.set("a fetch at an idle hub, p99 ms", fetches(knack).await);
    let (is_over, mut searchers) = (Arc::new(AtomicBool::new(false)), Vec::new());
    for _ in 0..2 {
        let (is_over, titles, address) = (is_over.clone(), titles.clone(), knack.address().to_owned());
        let node: NodeId = address.rsplit('/').next().unwrap().parse().unwrap();
        searchers.push(tokio::spawn(async move {
            while !is_over.load(Ordering::Relaxed) {
                // A new caller has fresh rate limits.
                let mut caller = Caller::connect(node.clone(), address.clone()).await;
                for one in titles.iter().cycle().take(100).take_while(|_| !is_over.load(Ordering::Relaxed)) {
                    caller.exchange(caller.sign(&random_key(), Action::Search(one.clone()))).await;
                }
            }
        }));
    }
    let watch = Watch::on(knack);
    table.set("a fetch while two clients search without pause, p99 ms", fetches(knack).await);
    table.set("cores that the hub used meanwhile", watch.processor_ms(1) / watch.elapsed_ms(1));
    is_over.store(true, Ordering::Relaxed);
    for searcher in searchers {
        searcher.await.unwrap();
    }
}

/// The 99th percentile of a new member's fetches.
async fn fetches(knack: &Knack) -> f64 {
    let (mut caller, view) = (knack.caller().await, random_key());
    let open = Action::Open { code: String::new(), node: NodeId::of(&view.public()) };
    assert!(matches!(caller.ask(caller.sign(&view, open)).await, Response::Mailbox(_)));
    let mut times = Vec::new();
    for _ in 0..FETCHES {
        tokio::time::sleep(Duration::from_millis(10)).await;
        let (fetch, began) = (caller.sign(&view, Action::Fetch { member: view.public() }), Instant::now());
        assert!(matches!(caller.ask(fetch).await, Response::Messages { .. }));
        times.push(began.elapsed());
    }
    times.sort_unstable();
    times[FETCHES * 99 / 100].as_secs_f64() * 1e3
}
