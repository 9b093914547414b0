//! Shards by skill beside shards by area, up to ten million people, with failed servers and with floods.
//!
//! `cargo bench --bench capacity [-- SEED]` prints the table of capacity in `simulations/results.md`.

use knackmesh_simulations::capacity::{Design, Sample, Settings, estimate};

/// People, servers, failed servers of a thousand, flooding subnets.
const NETWORKS: [(u32, u32, u32, u32); 11] = [
    (200_000, 200, 0, 0),
    (400_000, 200, 0, 0),
    (1_000_000, 200, 0, 0),
    (10_000_000, 200, 0, 0),
    (10_000_000, 200, 300, 0),
    (10_000_000, 200, 0, 400),
    (1_000_000, 2000, 0, 0),
    (10_000_000, 2000, 0, 0),
    (10_000_000, 2000, 300, 0),
    (10_000_000, 2000, 0, 400),
    (10_000_000, 2000, 300, 400),
];

fn main() {
    let seed = std::env::args().skip(1).find_map(|arg| arg.parse().ok()).unwrap_or(1);
    let sample = Sample::draw(seed, 50_000, 60, 3000);
    println!(
        "| people | servers | failed | fakes | shards by | copies | load | overloaded | recall@10 | requests |"
    );
    println!("|---|---|---|---|---|---|---|---|---|---|");
    for (people, servers, failed, subnets) in NETWORKS {
        let mut settings = Settings::new(people, servers);
        (settings.failed_permille, settings.flooding_subnets) = (failed, subnets);
        for (name, design) in [("skill", Design::BySkill), ("area", Design::ByArea)] {
            let figures = estimate(&sample, design, &settings);
            let (local, national) = (figures.local, figures.national);
            println!(
                "| {} M | {servers} | {} % | {} M | {name} | {:.0} | {:.0} k | {:.0} % | {:.2} / {:.2} | {:.0} / {:.0} |",
                f64::from(people) / 1e6,
                failed / 10,
                subnets / 20,
                figures.copies,
                figures.load / 1000.0,
                100.0 * figures.overloaded,
                local.recall,
                national.recall,
                local.requests,
                national.requests
            );
        }
    }
}
