//! `knack bench soak`.

use std::{process::ExitCode, time::Duration};

use super::{Outcome, Screen};
use crate::{
    api::{Error, Exit},
    screen::table,
};
use knackmesh_lab::bench::network::{
    Mode, Settings, Transport,
    soak::{Soak, run},
};

/// Run a soak test under churn: no summary may be lost, and memory must stay flat
///
/// The timer starts when all nodes have joined and published; afterwards the contents of every node are checked.
/// Memory is that of the whole process: the second quarter of the run is compared with the last.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack bench soak --minutes 2 --nodes 16
  knack bench soak --minutes 30 --nodes 100 --mode cells

Exit code 3: summaries were lost, people not found, or memory has grown.")]
pub struct Args {
    /// Number of nodes
    #[arg(long, value_name = "N", default_value_t = 24)]
    nodes: usize,

    /// Duration of the churn
    #[arg(long, value_name = "N", default_value_t = 30)]
    minutes: u64,

    /// The replication mode of each node
    #[arg(long, value_name = "MODE", value_enum, default_value = "full")]
    mode: Mode,

    /// Seed for the skills, the churn and the queries
    #[arg(long, value_name = "SEED", default_value_t = 1)]
    seed: u64,
}

impl Args {
    pub async fn run(self, screen: &Screen) -> Outcome {
        if self.nodes < 4 || self.minutes == 0 {
            let message = "a soak test needs at least four nodes and one minute";
            return Err(Error::new(Exit::Usage, message, "raise --nodes and --minutes"));
        }
        let settings = Settings {
            nodes: self.nodes,
            mode: self.mode,
            transport: Transport::Tcp,
            seed: self.seed,
            queries: 0,
            crowd: 0,
            hostile: None,
            connections: None,
            idle_ms: 0,
        };
        let time = Duration::from_secs(60 * self.minutes);
        let soak = run(&settings, time, &|step| screen.say(&format!("- {step}"))).await?;
        screen.show(&soak, || print(&soak));
        let faults = soak.faults();
        if faults.is_empty() {
            return Ok(ExitCode::SUCCESS);
        }
        let hint = "run it again on a less busy machine; RUST_LOG=info shows the nodes' logs";
        Err(Error::new(Exit::NotVerified, faults.join("; "), hint))
    }
}

fn print(soak: &Soak) {
    let mut table = table(["WHAT", "SEEN"]);
    let mib =
        |bytes: Option<f64>| bytes.map_or("?".into(), |bytes| format!("{:.0}", bytes / 1024.0 / 1024.0));
    let growth = soak.growth().map_or("?".into(), |growth| format!("{:+.1}", 100.0 * growth));
    let rows = [
        ("nodes, mode, time", {
            format!("{}, {}, {:.0} s", soak.settings.nodes, soak.settings.mode.name(), soak.lived_seconds)
        }),
        ("all in", format!("{:.0} s", soak.seconds)),
        ("nodes stopped and started", format!("{} and {} times", soak.stops, soak.starts)),
        ("queries, people sought", format!("{}, {}", soak.queries, soak.sought)),
        ("of them not found", soak.unfound.to_string()),
        ("summaries lost in the end", soak.lost.to_string()),
        ("memory", {
            let (before, after) = (mib(soak.resident_bytes_before), mib(soak.resident_bytes_after));
            format!("{before} MiB, then {after} MiB: {growth} %, at most {:.0} %", 100.0 * soak.growth_max)
        }),
    ];
    for (what, seen) in rows {
        table.add_row([what.to_owned(), seen]);
    }
    data!("{table}");
}
